//! The lab's nodes: cluster members and, if the leader has a job, its clients and storage.

use faultline_kit::jobs::{JobClient, JobView, Jobs, LeaderState, Storage};
use faultline_sim::{Cx, NodeId, NodeView, Protocol};

use super::config::Config;
use super::member::{Durable, Member, Role};
use super::message::{Command, Fault, Kind, Msg, Timer};
use super::rules::Rule;
use super::view;

/// A node of the lab: `n1`, `n2`, … are members, `w1`, `w2`, … are job clients, and `s1` is the storage.
#[derive(Clone, Debug)]
pub enum Node {
    Member(Member),
    JobClient(JobClient),
    Storage(Storage),
}

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Fault;
    type Durable = Durable;
    type Rule = Rule;

    fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Node {
        match cx.me().letter() {
            'n' => Node::Member(Member::start(durable, cx)),
            'w' => Node::JobClient(JobClient::start(cx)),
            _ => Node::Storage(Storage::default()),
        }
    }

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match (self, msg.kind) {
            (Node::Member(node), _) => node.on_message(from, msg, cx),
            (Node::JobClient(job_client), Kind::Job(job)) => job_client.on_message(from, job, cx),
            (Node::Storage(storage), Kind::Job(job)) => storage.on_message(from, job, cx),
            (
                Node::JobClient(_) | Node::Storage(_),
                Kind::Election | Kind::Ok | Kind::Coordinator | Kind::Heartbeat | Kind::Ack,
            ) => panic!("{from} sent an election message to the non-member {}", cx.me()),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match (self, timer) {
            (Node::Member(node), _) => node.on_timer(timer, cx),
            (Node::JobClient(job_client), Timer::Job(timer)) => job_client.on_timer(timer, cx),
            (Node::JobClient(_) | Node::Storage(_), _) => {
                panic!("{} has the timer {timer} of a member", cx.me())
            }
        }
    }

    /// Only members hold elections; other nodes ignore commands.
    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        if let Node::Member(node) = self {
            node.on_command(command, cx);
        }
    }

    /// The lab's faults apply only to members.
    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        if let Node::Member(node) = self {
            node.on_fault(fault, cx);
        }
    }

    fn has_active_fault(&self) -> bool {
        match self {
            Node::Member(node) => node.has_active_fault(),
            Node::JobClient(_) | Node::Storage(_) => false,
        }
    }

    fn can_harm(_: &Command) -> bool {
        true
    }

    fn is_latent(fault: &Fault) -> bool {
        matches!(fault, Fault::SendError | Fault::AskAll)
    }

    fn view(&self) -> NodeView {
        match self {
            Node::Member(node) => view::member_view(node),
            Node::JobClient(job_client) => job_client.view(),
            Node::Storage(storage) => storage.view(),
        }
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}

impl JobView for Node {
    fn jobs(config: &Config) -> &Jobs {
        &config.jobs
    }

    fn in_charge(&self) -> Option<(u64, &LeaderState)> {
        match self {
            Node::Member(Member {
                role: Role::Leader { may_lead: true, .. }, job_state, ..
            }) => Some((0, job_state)),
            Node::Member(_) | Node::JobClient(_) | Node::Storage(_) => None,
        }
    }

    fn outsider(&self) -> Option<&JobClient> {
        match self {
            Node::JobClient(job_client) => Some(job_client),
            Node::Member(_) | Node::Storage(_) => None,
        }
    }

    fn storage(&self) -> Option<&Storage> {
        match self {
            Node::Storage(storage) => Some(storage),
            Node::Member(_) | Node::JobClient(_) => None,
        }
    }
}
