//! The lab's node type, which dispatches events to the users, the balancer, the servers and the storage.

use faultline_kit::fire;
use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Protocol};

use super::balancer::Balancer;
use super::config::Config;
use super::message::{HalfSpeedFault, Msg, RepairCommand, Timer};
use super::pair_member::PairMember;
use super::rules::{Rule, reasons};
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
    type Command = RepairCommand;
    type Fault = HalfSpeedFault;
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

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match (self, msg) {
            (Node::Users(users), Msg::Answers { server, group }) => {
                users.on_answers(server, group, cx);
            }
            (Node::Balancer(balancer), Msg::Requests(group)) => balancer.on_requests(group, cx),
            (Node::Balancer(balancer), Msg::Answers { server, group }) => {
                balancer.on_answers(server, group, cx);
            }
            (Node::Balancer(balancer), Msg::Ready(wants)) => balancer.on_ready(from, wants, cx),
            (Node::Worker(worker), Msg::Check) => worker.on_health_check(cx),
            (Node::Worker(worker), Msg::Requests(group)) => worker.on_requests(group, cx),
            (Node::Member(member), Msg::Check) => cx.send(from, Msg::Ready(member.is_primary)),
            (Node::Member(member), Msg::Requests(group)) => member.on_requests(group, cx),
            (Node::Member(member), Msg::Heartbeat { epoch }) => {
                member.on_heartbeat(from, epoch, cx)
            }
            (Node::Member(member), Msg::Epoch { claim, epoch, last }) => {
                member.on_epoch_granted(claim, epoch, last, cx);
            }
            (Node::Member(member), Msg::Busy) => member.on_claim_denied(cx),
            (Node::Member(member), Msg::Stored(write)) => member.on_write_stored(write, cx),
            (Node::Member(member), Msg::Refused { seen }) => member.on_write_refused(seen, cx),
            (Node::Storage(storage), Msg::Claim { number, replaced }) => {
                storage.on_claim(from, number, replaced, cx);
            }
            (Node::Storage(storage), Msg::Write(write)) => storage.on_write(from, write, cx),
            (_, msg) => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match (self, timer) {
            (Node::Users(users), Timer::Send) => users.send_request_group(cx),
            (Node::Balancer(balancer), Timer::Check) => balancer.check_servers(cx),
            (Node::Worker(worker), Timer::Work) => worker.finish_request_group(cx),
            (Node::Worker(worker), Timer::Start) => worker.finish_restart(cx),
            (Node::Member(member), Timer::Heartbeat) => member.send_heartbeat(cx),
            (Node::Member(member), Timer::Silence) => member.on_heartbeat_timeout(cx),
            (_, timer) => panic!("{} has no timer {timer}", cx.me()),
        }
    }

    fn on_command(&mut self, RepairCommand: RepairCommand, cx: &mut Cx<'_, Node>) {
        match self {
            Node::Worker(worker) if worker.is_half_speed => {
                worker.is_half_speed = false;
                fire!(cx, Mend);
            }
            _ => fire!(cx, NothingToMend),
        }
    }

    fn on_fault(&mut self, HalfSpeedFault: HalfSpeedFault, cx: &mut Cx<'_, Node>) {
        let Node::Worker(worker) = self else { panic!("only workers accept this fault") };
        worker.is_half_speed = true;
        let speed = worker.requests_per_second(cx.config().capacity);
        fire!(cx, SlowDown, speed);
    }

    fn accepts_command(me: NodeId, _command: &RepairCommand) -> Result<(), String> {
        require_server(me)
    }

    fn accepts_fault(me: NodeId, _fault: &HalfSpeedFault) -> Result<(), String> {
        require_server(me)
    }

    fn accepts_fault_now(&self, _fault: &HalfSpeedFault) -> Result<(), String> {
        match self {
            Node::Worker(_) => Ok(()),
            _ => Err("in active-passive, a server can handle any load even at half speed; this \
                      fault needs arrangement=active-active"
                .into()),
        }
    }

    fn has_active_fault(&self) -> bool {
        matches!(self, Node::Worker(worker) if worker.is_half_speed)
    }

    fn overloaded(&self) -> bool {
        matches!(self, Node::Worker(worker) if worker.is_restarting)
    }

    fn is_latent(_: &HalfSpeedFault) -> bool {
        true
    }

    fn view(&self) -> NodeView {
        let view = |role, look, badge, fields| NodeView { role, look, badge, fields };
        match self {
            Node::Users(users) => {
                let failed = Field::new("not answered", users.recent_counts().failed);
                view("users", Look::Client, "not answered", vec![failed])
            }
            Node::Balancer(balancer) => {
                let used = (1..=SERVERS_MAX as u8)
                    .filter(|it| balancer.is_in_rotation(server_id(*it)))
                    .count();
                let used = Field::notable("servers in use", used as u64);
                view("load balancer", Look::Relay, "servers in use", vec![used])
            }
            Node::Worker(worker) => {
                let role = if worker.is_restarting { "server, starting" } else { "server" };
                let fields = vec![
                    Field::new("requests that wait", worker.queued_requests),
                    Field::notable("out of memory", worker.is_restarting),
                    Field::notable("at half speed", worker.is_half_speed),
                ];
                view(role, Look::Server, "requests that wait", fields)
            }
            Node::Member(member) => {
                let (role, look) = match member.is_primary {
                    true => ("primary", Look::Leader),
                    false => ("standby", Look::Follower),
                };
                let is_primary = Field::notable("leads", member.is_primary);
                view(role, look, "epoch", vec![Field::notable("epoch", member.epoch), is_primary])
            }
            Node::Storage(storage) => {
                let epoch = Field::notable("newest epoch", storage.disk.epoch);
                let refused =
                    Field::notable("refused", storage.last_refusal.map(|refusal| refusal.from));
                view("storage", Look::Store, "newest epoch", vec![epoch, refused])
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
        _ => Err(format!("{me} is not a server; choose one such as {}", server_id(1))),
    }
}
