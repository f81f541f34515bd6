//! The lab's node type, which dispatches events to the users, the balancer, the servers and the storage.

use faultline_kit::roles;
use faultline_sim::{Cx, Field, Input, Look, NodeId, NodeView, Protocol, SpeedChange, msg, tr};

use super::balancer::Balancer;
use super::config::Config;
use super::message::{Command, Fault, Msg, Timer};
use super::pair_member::PairMember;
use super::rules::Rule;
use super::storage::{Storage, StorageDurable};
use super::users::Users;
use super::worker::Worker;

/// The node that simulates all users.
pub const USERS: NodeId = NodeId::new('c', 1);
pub const BALANCER: NodeId = NodeId::new('b', 1);
/// The storage that both servers of a pair write to.
pub const STORAGE: NodeId = NodeId::new('d', 1);

/// Maximum number of servers.
pub const SERVERS_MAX: usize = 6;

pub fn server_id(number: u8) -> NodeId {
    NodeId::new('s', number)
}

/// Returns the zero-based index of a server.
pub fn server_index(server: NodeId) -> usize {
    usize::from(server.number()) - 1
}

#[derive(Clone, Debug)]
pub enum Node {
    Users(Users),
    Balancer(Balancer),
    /// A server in the active-active arrangement.
    Worker(Worker),
    /// A server in the active-passive arrangement.
    Member(PairMember),
    Storage(Storage),
}

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Fault;
    /// Only the storage has durable state.
    type Durable = StorageDurable;
    type Rule = Rule;

    fn start(disk: StorageDurable, cx: &mut Cx<'_, Node>) -> Node {
        match cx.me() {
            USERS => Node::Users(Users::start(cx)),
            BALANCER => Node::Balancer(Balancer::start(cx)),
            STORAGE => Node::Storage(Storage::start(disk)),
            _ if cx.config().is_active_passive() => Node::Member(PairMember::start(cx)),
            _ => Node::Worker(Worker::default()),
        }
    }

    roles!(Users, Balancer, Worker, Member, Storage);

    fn accepts_command(me: NodeId, _command: &Command) -> Result<(), String> {
        require_server(me)
    }

    fn accepts_fault(me: NodeId, _fault: &Fault) -> Result<(), String> {
        require_server(me)
    }

    fn accepts_fault_now(&self, _fault: &Fault) -> Result<(), String> {
        match self {
            Node::Worker(_) => Ok(()),
            _ => Err(tr!(
                "in active-passive, a server can handle any load even at half speed; this \
                      fault needs arrangement=active-active"
            )
            .into()),
        }
    }

    fn speed_change(&self, me: NodeId, _: &Config) -> Option<SpeedChange> {
        let Node::Worker(worker) = self else { return None };
        Some(if worker.is_half_speed {
            SpeedChange::Restore(Input::Command(me, "mend".into()))
        } else {
            SpeedChange::Halve(Input::Fault(me, "half-speed".into()))
        })
    }

    fn is_latent(_: &Fault) -> bool {
        true
    }

    fn view(&self) -> NodeView {
        let view = |role, look, badge, fields| NodeView { role, look, badge, fields };
        match self {
            Node::Users(users) => {
                let failed = Field::new("not answered", users.recent_counts().failed);
                view(msg!("users"), Look::Client, msg!("field" => "not answered"), vec![failed])
            }
            Node::Balancer(balancer) => {
                let used = (1..=SERVERS_MAX as u8)
                    .filter(|it| balancer.is_in_rotation(server_id(*it)))
                    .count();
                let used = Field::notable("servers in use", used as u64);
                view(
                    msg!("load balancer"),
                    Look::Relay,
                    msg!("field" => "servers in use"),
                    vec![used],
                )
            }
            Node::Worker(worker) => {
                let role =
                    if worker.is_restarting { msg!("server, starting") } else { msg!("server") };
                let fields = vec![
                    Field::new("requests that wait", worker.queued_requests),
                    Field::notable("out of memory", worker.is_restarting),
                    Field::notable("at half speed", worker.is_half_speed),
                ];
                view(role, Look::Server, msg!("field" => "requests that wait"), fields)
            }
            Node::Member(member) => {
                let (role, look) = if member.is_primary {
                    (msg!("primary"), Look::Leader)
                } else {
                    (msg!("standby"), Look::Follower)
                };
                let is_primary = Field::notable("leads", member.is_primary);
                view(role, look, "epoch", vec![Field::notable("epoch", member.epoch), is_primary])
            }
            Node::Storage(storage) => {
                let epoch = Field::notable("newest epoch", storage.disk.epoch);
                let refused =
                    Field::notable("refused", storage.last_refusal.map(|refusal| refusal.from));
                view(
                    msg!("storage"),
                    Look::Store,
                    msg!("field" => "newest epoch"),
                    vec![epoch, refused],
                )
            }
        }
    }

    fn calls(&self) -> Option<Vec<NodeId>> {
        let servers = || (1..=SERVERS_MAX as u8).map(server_id).collect();
        Some(match self {
            Node::Users(_) => vec![BALANCER],
            Node::Balancer(_) => servers(),
            Node::Worker(_) => Vec::new(),
            Node::Member(_) => vec![server_id(1), server_id(2), STORAGE],
            Node::Storage(_) => Vec::new(),
        })
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}

fn require_server(me: NodeId) -> Result<(), String> {
    match me.letter() {
        's' => Ok(()),
        _ => Err(tr!("{me} is not a server; choose one such as {server}", server = server_id(1))),
    }
}
