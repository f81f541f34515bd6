//! The client: sends one request at a time, and searches for the leader until it gets a reply (Raft §8).
//!
//! Retries use the same request number. A waiting client cannot know whether its request took effect, which is why the
//! servers track sessions.

use std::collections::VecDeque;

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, Time, exactly};

use super::config::Config;
use super::following::CommandId;
use super::kv::{Answer, Command, Key, RequestNumber};
use super::message::{ClientReply, ClientRequest, Msg, Outcome};
use super::node::{Durable, Node, ServerSet, Timer};
use super::rules::reasons;
use super::user_command::UserCommand;

/// Maximum number of queued commands. Further commands are dropped.
pub const MAX_QUEUED_COMMANDS: usize = 8;

/// The think time if both the latency and `think_ms` are zero. A client would otherwise send requests forever in one
/// instant.
const INSTANT_THINK_TIME: Span = Span::from_ms(1);

/// The keys used by automatic requests.
const WORKLOAD_KEYS: [Key; 3] =
    [Key::from_letter('x'), Key::from_letter('y'), Key::from_letter('z')];

/// The state of one client.
#[derive(Clone, Debug)]
pub struct Client {
    disk: Durable,
    /// The request in progress, if any.
    pub pending: Option<PendingRequest>,
    /// Commands from the user that have not been sent yet, each with the server to ask first, if the user named one.
    queue: VecDeque<(Command, Option<NodeId>)>,
    pub server_count: u8,
    /// The server to try first: the last one that answered a request.
    pub leader: NodeId,
    /// Servers that timed out on the last request sent to them.
    suspects: ServerSet,
    /// The last completed request.
    pub last_completed: Option<CompletedRequest>,
    /// Number of completed requests.
    pub completed_count: u64,
}

/// A request that has not been answered yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PendingRequest {
    /// The request number, which is the same in every retry.
    pub number: RequestNumber,
    pub command: Command,
    /// The server to which the request was last sent.
    pub server: NodeId,
    /// Number of attempts, across all servers.
    pub attempts: u32,
    /// Time of the first attempt, by the client's clock.
    started_at: Time,
    /// Number of consecutive redirects to another leader.
    redirects: u32,
    /// Whether the server replied to the latest attempt that it is not the leader. If so, the next timeout is only a
    /// pause, and the server is not suspected.
    got_reply: bool,
}

/// A request and its answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CompletedRequest {
    pub number: RequestNumber,
    pub command: Command,
    pub answer: Answer,
}

impl NodeRole<Node> for Client {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        if self.suspects.remove(from) {
            cx.trust(from);
        }

        match msg {
            Msg::ClientReply(reply) => self.on_reply(from, reply, cx),
            Msg::RequestVote(_)
            | Msg::RequestVoteReply(_)
            | Msg::PreVote(_)
            | Msg::PreVoteReply(_)
            | Msg::AppendEntries(_)
            | Msg::AppendEntriesReply(_)
            | Msg::InstallSnapshot(_)
            | Msg::InstallSnapshotReply(_)
            | Msg::TimeoutNow(_)
            | Msg::Printed(_)
            | Msg::Job(_)
            | Msg::ClientRequest(_) => {
                panic!("{from} sent a server message to the client {}", cx.me())
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            // The timer keeps running, so that the requests return when the user wants them.
            Timer::Think if self.pending.is_none() && cx.config().is_quiet => {
                self.schedule_next_request(true, cx)
            }
            Timer::Think if self.pending.is_none() => {
                let command = self.random_command(cx);
                self.start_request(command, None, cx);
            }
            // A command from the user is in progress. The timer is set again when that command completes.
            Timer::Think => {}
            Timer::Reply => match self.queue.pop_front_if(|(_, server)| server.is_some()) {
                Some((command, server)) => self.start_request(command, server, cx),
                None => self.retry_next_server(cx),
            },
            Timer::Election
            | Timer::Heartbeat
            | Timer::VoteCall
            | Timer::HeartbeatCall
            | Timer::Job(_) => {
                panic!("{} has a timer of a server", cx.me())
            }
        }
    }

    fn on_command(&mut self, user_command: UserCommand, cx: &mut Cx<'_, Node>) {
        let (command, server) = match user_command {
            UserCommand::Store(command, server) => (command, server),
            UserCommand::AdminCommand(_) => {
                return fire!(cx, RefuseOrder::Client);
            }
        };

        // A command for a certain server is meant for the cluster as it is now. So it replaces a request that needs a retry.
        let can_replace = server.is_some() && self.queue.is_empty();
        if self.pending.is_none_or(|request| can_replace && request.attempts > 1) {
            self.start_request(command, server, cx);
        } else if self.queue.len() < MAX_QUEUED_COMMANDS {
            self.queue.push_back((command, server));
            let ahead = self.queue.len();
            match ahead {
                1 => fire!(cx, ClientWait::BehindOne, command),
                _ => fire!(cx, ClientWait::BehindSeveral, ahead, command),
            }

            // Queued commands get the next numbers, in order.
            let last = self.disk.last_request;
            let number = RequestNumber { count: last.count + ahead as u32, ..last };
            cx.handle_request(CommandId::own(number, command, cx));
        } else {
            fire!(cx, ClientWait::QueueFull, limit = MAX_QUEUED_COMMANDS, command);
        }
    }
}

impl Client {
    pub(crate) fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Client {
        let servers = cx.all('n');
        let leader = servers[(usize::from(cx.me().number()) - 1) % servers.len()];
        let client = Client {
            disk: durable,
            pending: None,
            queue: VecDeque::new(),
            server_count: servers.len() as u8,
            leader,
            suspects: ServerSet::default(),
            last_completed: None,
            completed_count: 0,
        };
        client.schedule_next_request(false, cx);
        client
    }

    /// Returns the number of requests in the client's current session.
    pub fn request_count(&self) -> u32 {
        self.disk.last_request.count
    }

    fn on_reply(&mut self, from: NodeId, reply: ClientReply, cx: &mut Cx<'_, Node>) {
        let Some(mut request) = self.pending.filter(|request| request.number == reply.number)
        else {
            return fire!(cx, ClientIgnoreReply::OldRequest, number = reply.number);
        };

        match reply.outcome {
            Outcome::Done(answer) => self.complete_request(from, request, answer, cx),
            Outcome::NotLeader(_) if from != request.server => {
                fire!(cx, ClientIgnoreReply::OldAttempt, from, server = request.server);
            }
            Outcome::NotLeader(Some(leader))
                if leader != from
                    && !self.suspects.contains(leader)
                    && request.redirects < cx.all('n').len() as u32 =>
            {
                fire!(cx, ClientFollowHint, from, leader);
                request.redirects += 1;
                self.send_attempt(PendingRequest { server: leader, ..request }, cx);
            }
            Outcome::NotLeader(hint) => {
                match hint {
                    Some(leader) => fire!(cx, ClientPause::AlreadyTried, from, leader),
                    None => fire!(cx, ClientPause::NoLeader, from),
                }
                self.pending = Some(PendingRequest { got_reply: true, ..request });
                cx.set_timer(Timer::Reply, exactly(cx.config().heartbeat));
            }
        }
    }

    fn complete_request(
        &mut self,
        from: NodeId,
        request: PendingRequest,
        answer: Answer,
        cx: &mut Cx<'_, Node>,
    ) {
        let PendingRequest { number, command, .. } = request;
        fire!(cx, ClientAnswered, from, number, command, answer);
        cx.finish_request(CommandId::own(number, command, cx));
        cx.cancel_timer(Timer::Reply);
        self.pending = None;
        self.leader = from;
        self.last_completed = Some(CompletedRequest { number, command, answer });
        self.completed_count += 1;

        match self.queue.pop_front() {
            Some((next, server)) => self.start_request(next, server, cx),
            None => self.schedule_next_request(request.started_at == cx.now(), cx),
        }
    }

    /// Sends a new request. Its number is saved to disk first.
    fn start_request(&mut self, command: Command, server: Option<NodeId>, cx: &mut Cx<'_, Node>) {
        let last = &mut self.disk.last_request;
        if last.count == 0 {
            last.session = cx.unique();
            fire!(cx, OpenSession);
        }

        last.count += 1;
        let number = *last;
        let server = server.unwrap_or(self.leader);
        cx.save(self.disk.clone());
        fire!(cx, ClientAsk, number, command, server);
        cx.handle_request(CommandId::own(number, command, cx));

        let fresh = PendingRequest {
            number,
            command,
            server,
            attempts: 0,
            started_at: cx.now(),
            redirects: 0,
            got_reply: false,
        };
        self.send_attempt(fresh, cx);
    }

    /// "If the leader crashes, client requests will time out; clients then try again with randomly-chosen servers"
    /// (§8). This client tries the next server instead, so that it reaches all of them in turn.
    fn retry_next_server(&mut self, cx: &mut Cx<'_, Node>) {
        let Some(request) = self.pending else { return };
        let previous = request.server;
        if !request.got_reply {
            self.suspects.insert(previous);
            cx.suspect(previous);
        }

        let servers = cx.all('n');
        let slot = usize::from(previous.number()) % servers.len();
        let server = servers[slot];
        let number = request.number;
        match (request.got_reply, request.attempts) {
            (true, 1) => fire!(cx, ClientRetry::RefusedFirst, previous, number, server),
            (true, tries) => fire!(cx, ClientRetry::Refused, previous, tries, number, server),
            (false, 1) => fire!(cx, ClientRetry::TimedOutFirst, previous, number, server),
            (false, tries) => fire!(cx, ClientRetry::TimedOut, previous, tries, number, server),
        }

        self.send_attempt(PendingRequest { server, redirects: 0, ..request }, cx);
    }

    fn send_attempt(&mut self, request: PendingRequest, cx: &mut Cx<'_, Node>) {
        let PendingRequest { number, command, server, attempts, .. } = request;
        self.pending = Some(PendingRequest { attempts: attempts + 1, got_reply: false, ..request });
        cx.send(server, Msg::ClientRequest(ClientRequest { number, command }));
        cx.set_timer(Timer::Reply, exactly(cx.config().client_timeout));
    }

    /// Starts the think time. `was_instant` is whether the previous request was answered in no time.
    fn schedule_next_request(&self, was_instant: bool, cx: &mut Cx<'_, Node>) {
        let config: &Config = cx.config();
        if !config.load {
            return;
        }

        let would_stop_time = was_instant && config.think == Span::ZERO;
        let think_time =
            if would_stop_time { exactly(INSTANT_THINK_TIME) } else { config.think_time_range() };
        cx.set_timer(Timer::Think, think_time);
    }

    /// Returns a random automatic request. Every written value is unique, so a read's result identifies the write that
    /// the read observed.
    fn random_command(&self, cx: &mut Cx<'_, Node>) -> Command {
        let key = WORKLOAD_KEYS[cx.pick(WORKLOAD_KEYS.len() as u64) as usize];
        if cx.pick(100) < cx.config().reads_percent {
            return Command::Get { key };
        }
        let value = u64::from(self.request_count() + 1) * 10 + u64::from(cx.me().number());
        Command::Put { key, value }
    }
}
