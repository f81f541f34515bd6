//! The lab's node type, which dispatches events to the users, the router, the servers and the release service.

use faultline_kit::roles;
use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Protocol, msg, tr};

use super::change::{Build, Change};
use super::config::Config;
use super::message::{Command, Msg, Timer};
use super::release::{ReleaseService, Rollout};
use super::router::{Router, TrafficSplit};
use super::rules::Rule;
use super::server::Server;
use super::users::Users;

pub const USERS: NodeId = NodeId::new('c', 1);
pub const ROUTER: NodeId = NodeId::new('g', 1);
/// The two servers. One runs the old version, and the new version is installed on the other.
pub const SERVERS: [NodeId; 2] = [NodeId::new('s', 1), NodeId::new('s', 2)];
pub const RELEASE_SERVICE: NodeId = NodeId::new('r', 1);

/// Returns the index of a server in [`SERVERS`].
pub fn server_index(server: NodeId) -> usize {
    usize::from(server == SERVERS[1])
}

#[derive(Clone, Debug)]
pub enum Node {
    Users(Users),
    Router(Router),
    Server(Server),
    ReleaseService(ReleaseService),
}

/// State that survives a crash.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Durable {
    #[default]
    Empty,
    TrafficSplit(TrafficSplit),
    Build(Build),
    Rollout(Rollout),
}

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Change;
    type Durable = Durable;
    type Rule = Rule;

    fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Node {
        match (cx.me(), durable) {
            (USERS, _) => Node::Users(Users::start(cx)),
            (ROUTER, Durable::TrafficSplit(share)) => Node::Router(Router::new(share)),
            (ROUTER, _) => Node::Router(Router::default()),
            (RELEASE_SERVICE, Durable::Rollout(plan)) => {
                Node::ReleaseService(ReleaseService::start(plan, cx))
            }
            (RELEASE_SERVICE, _) => {
                Node::ReleaseService(ReleaseService::start(Rollout::default(), cx))
            }
            (_, Durable::Build(build)) => Node::Server(Server { build, excess_failures: 0 }),
            (_, _) => Node::Server(Server { build: Build::default(), excess_failures: 0 }),
        }
    }

    roles!(Users, Router, Server, ReleaseService);

    fn accepts_command(me: NodeId, _command: &Command) -> Result<(), String> {
        match me {
            RELEASE_SERVICE => Ok(()),
            _ => Err(tr!("{me} accepts no commands; send them to the release service \
                              {RELEASE_SERVICE}")),
        }
    }

    fn accepts_fault(me: NodeId, _change: &Change) -> Result<(), String> {
        match me {
            RELEASE_SERVICE => Ok(()),
            _ => Err(tr!("{me} cannot have this fault; inject it into the release service \
                              {RELEASE_SERVICE}")),
        }
    }

    fn is_dormant(_change: &Change) -> bool {
        true
    }

    fn view(&self) -> NodeView {
        match self {
            Node::Users(users) => {
                let recent = users.recent_counts();
                let fields =
                    vec![Field::new("requests", recent.total), Field::new("failed", recent.failed)];
                NodeView {
                    role: msg!("users"),
                    look: Look::Client,
                    badge: msg!("field" => "failed"),
                    fields,
                }
            }
            Node::Router(router) => {
                let fields =
                    vec![Field::notable("percent", router.traffic_split.new_version_percent)];
                NodeView {
                    role: msg!("router"),
                    look: Look::Relay,
                    badge: msg!("field" => "percent"),
                    fields,
                }
            }
            Node::Server(Server { build, .. }) => {
                let fields = vec![
                    Field::notable("version", build.version),
                    Field::notable("flag", build.flag.label()),
                ];
                NodeView {
                    role: msg!("server"),
                    look: Look::Server,
                    badge: msg!("field" => "version"),
                    fields,
                }
            }
            Node::ReleaseService(release) => {
                let fields = vec![
                    Field::notable("change", release.rollout.phase.label()),
                    Field::new("percent", release.rollout.traffic_split.new_version_percent),
                ];
                NodeView {
                    role: msg!("release service"),
                    look: Look::Leader,
                    badge: msg!("field" => "change"),
                    fields,
                }
            }
        }
    }

    fn calls(&self) -> Option<Vec<NodeId>> {
        Some(match self {
            Node::Users(_) => vec![ROUTER],
            Node::Router(_) => SERVERS.to_vec(),
            Node::Server(_) => Vec::new(),
            Node::ReleaseService(_) => vec![ROUTER, SERVERS[0], SERVERS[1]],
        })
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}
