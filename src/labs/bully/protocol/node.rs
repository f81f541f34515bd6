//! The lab's nodes: cluster members and, if the leader has a job, its clients and storage.

use faultline_kit::jobs::{JobClient, JobMsg, JobView, Jobs, LeaderState, Storage};
use faultline_kit::{NodeRole, roles};
use faultline_sim::{Cx, NodeId, NodeView, Protocol, tr};

use super::config::Config;
use super::fields;
use super::member::{Durable, Member, Role};
use super::message::{Command, Fault, Kind, Msg, Timer};
use super::rules::Rule;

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

    roles!(Member, JobClient, Storage);

    fn can_harm(_: &Command) -> bool {
        true
    }

    fn is_latent(fault: &Fault) -> bool {
        matches!(fault, Fault::SendError | Fault::AskAll)
    }

    fn view(&self) -> NodeView {
        match self {
            Node::Member(node) => fields::member_view(node),
            Node::JobClient(job_client) => job_client.view(),
            Node::Storage(storage) => storage.view(),
        }
    }

    fn is_network_manual(config: &Config) -> bool {
        config.is_manual
    }

    fn timer_label(timer: Timer) -> Option<&'static str> {
        Some(match timer {
            Timer::Heartbeat => tr!("Send heartbeats"),
            Timer::Silence => tr!("Stop waiting for a heartbeat"),
            Timer::Ok => tr!("Stop waiting for an OK"),
            Timer::Coordinator => tr!("Stop waiting for a COORDINATOR"),
            Timer::Job(_) => return None,
        })
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}

impl NodeRole<Node> for JobClient {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        JobClient::on_message(self, from, job_message(msg), cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        let Timer::Job(timer) = timer else { panic!("{} has the timer {timer}", cx.me()) };
        JobClient::on_timer(self, timer, cx);
    }
}

impl NodeRole<Node> for Storage {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        Storage::on_message(self, from, job_message(msg), cx);
    }
}

fn job_message(msg: Msg) -> JobMsg {
    let Kind::Job(job) = msg.kind else { panic!("only members receive election messages") };
    job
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
