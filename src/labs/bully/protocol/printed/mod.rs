//! The node as printed in the course, flaws included.
//!
//! The course's code makes blocking calls: `send_election_message` is a remote call whose *return value* is compared
//! with `"OK"`, and the remote handler runs a whole election of its own before it returns. A simulated node handles one
//! event at a time, so each running `start_election` is modelled as a [`Thread`] that records its position in the code,
//! the reply that it waits for, and the call that it must answer. The threads of a node share `leader_id` and
//! `election_in_progress`, as in the original.
//!
//! The course leaves some parts undefined. They are modelled as follows:
//!
//! * `send_election_message`, `send_coordinator_message`: a request and a `RETURN`. A call that has not returned within
//!   the OK timeout raises `NodeUnavailableError`, like a call to a node that is down.
//! * `send_ok_response`: a separate `OK` message. No method in the course's code receives that message; only the call's
//!   return value is used.
//! * A handler that raises an exception sends no reply. Calls run in threads, so that a node can be called while it
//!   waits for a call of its own; otherwise two nodes that call each other would deadlock.
//! * `election_timeout` is the lab's COORDINATOR timeout (5 s in the course). `time.sleep(0.1)` is a timer. The `print`
//!   statements become rules.
//! * [`Round`] tags each call, like a trace id. No decision depends on it.

mod message;

use faultline_kit::fire;
use faultline_sim::{Cx, NodeId, NodeView, Protocol, Span, Time, exactly};

use super::config::Config;
use super::fields;
use super::message::{Command, Fault};
use super::rules::{Rule, reasons};
pub use message::{CallId, Msg, Round, Timer};

/// Maximum number of concurrent threads per node. Calls beyond this limit get no reply.
const THREADS_MAX: usize = 64;

/// Polling interval of `wait_for_coordinator`: `time.sleep(0.1)`.
const POLL_INTERVAL: Span = Span::from_ms(100);

/// A node that runs the course's code: one instance of its `BullyElection` class, and the threads that execute its
/// methods.
#[derive(Clone, Debug)]
pub struct PrintedNode {
    pub me: NodeId,
    pub leader_id: Option<NodeId>,
    pub election_in_progress: bool,
    pub threads: Vec<Thread>,
    /// Round of the latest election that this node started.
    pub round: Round,
    next_call_id: u32,
    next_round: u32,
    /// Whether this node treats all peers as higher (the fault `ask-all`).
    treats_all_as_higher: bool,
    /// Whether the next send raises an `OSError` (the fault `send-error`).
    next_send_fails: bool,
}

/// A running `start_election`, including its final call to `become_leader`.
#[derive(Clone, Debug)]
pub struct Thread {
    info: ThreadInfo,
    blocked_at: BlockedAt,
}

/// A thread's identity and origin, set when it starts.
#[derive(Clone, Copy, Debug)]
struct ThreadInfo {
    /// Unique among the node's running threads. Identifies the thread's timers.
    id: u8,
    /// The call to answer when the thread ends, if it was started by a remote call.
    caller: Option<(NodeId, CallId)>,
    round: Round,
}

/// The statement at which a thread is blocked.
#[derive(Clone, Debug)]
enum BlockedAt {
    /// Waiting for `self.send_election_message(node)` to return.
    Calling { to: NodeId, call: CallId, remaining: Vec<NodeId>, ok_count: u32 },
    /// Sleeping in `time.sleep(0.1)`, inside `wait_for_coordinator`.
    Waiting { since: Time },
    /// Waiting for `self.send_coordinator_message(node)` to return, inside `become_leader`.
    Announcing { to: NodeId, call: CallId, remaining: Vec<NodeId> },
}

/// `OSError`: the operating system refused to send.
struct OsError;

impl Protocol for PrintedNode {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Fault;
    type Durable = ();
    type Rule = Rule;

    /// Models the course's constructor, `__init__`, which initializes the fields but starts no election.
    fn start((): (), cx: &mut Cx<'_, PrintedNode>) -> PrintedNode {
        let me = cx.me();
        fire!(cx, PrintedIdleStart);
        PrintedNode {
            me,
            leader_id: None,
            election_in_progress: false,
            threads: Vec::new(),
            round: Round::default(),
            next_call_id: 1,
            next_round: 1,
            treats_all_as_higher: false,
            next_send_fails: false,
        }
    }

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, PrintedNode>) {
        cx.trust(from);
        match msg {
            Msg::Election { call, round } => self.handle_election(from, call, round, cx),
            Msg::Ok => fire!(cx, PrintedOkUnheard, from),
            Msg::Coordinator { call, leader } => self.handle_coordinator(from, call, leader, cx),
            Msg::Return { call, ok } => self.handle_return(from, call, ok, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, PrintedNode>) {
        let (Timer::Deadline(id) | Timer::Sleep(id)) = timer;
        let index = self.threads.iter().position(|thread| thread.info.id == id);
        let thread = self.threads.remove(index.expect("a timer belongs to a thread"));
        match thread.blocked_at {
            BlockedAt::Calling { to, remaining, ok_count, .. } => {
                self.on_unavailable(to, cx);
                self.call_next_higher(thread.info, remaining, ok_count, cx);
            }
            BlockedAt::Announcing { to, remaining, .. } => {
                self.on_unavailable(to, cx);
                self.notify_next_lower(thread.info, remaining, cx);
            }
            BlockedAt::Waiting { since } => self.resume_coordinator_wait(thread.info, since, cx),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, PrintedNode>) {
        match command {
            Command::Election => {
                let Some(id) = self.unused_thread_id() else { return };
                let round = self.allocate_round();
                self.start_election(ThreadInfo { id, caller: None, round }, cx);
            }
        }
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, PrintedNode>) {
        let me = self.me;
        match fault {
            Fault::SendError => self.next_send_fails = true,
            Fault::AskAll => {
                self.treats_all_as_higher = true;
                fire!(cx, AskEverybody);
            }
            Fault::Claim => {
                fire!(cx, ClaimLeadership);
                self.leader_id = Some(me);
                let Some(id) = self.unused_thread_id() else { return };
                let info = ThreadInfo { id, caller: None, round: self.allocate_round() };
                self.notify_next_lower(info, cx.peers().to_vec(), cx);
            }
        }
    }

    fn has_active_fault(&self) -> bool {
        self.treats_all_as_higher || self.next_send_fails
    }

    fn is_latent(fault: &Fault) -> bool {
        matches!(fault, Fault::SendError | Fault::AskAll)
    }

    fn view(&self) -> NodeView {
        fields::as_printed_node_view(self)
    }

    fn is_network_manual(config: &Config) -> bool {
        config.is_manual
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}

impl PrintedNode {
    /// Models the course's `start_election`. Note that `wait_for_coordinator` calls it recursively while
    /// `election_in_progress` is still set.
    fn start_election(&mut self, info: ThreadInfo, cx: &mut Cx<'_, PrintedNode>) {
        let me = self.me;
        if self.election_in_progress {
            self.report_election_in_progress(cx);
            return self.finish_thread(info, cx);
        }

        self.election_in_progress = true;
        self.round = info.round;
        fire!(cx, PrintedStartElection);
        if let Some(leader) = self.leader_id {
            fire!(cx, PrintedKeepLeader, leader);
        }

        let all = self.treats_all_as_higher;
        cx.activate_fault("ask-all");
        let higher: Vec<NodeId> =
            cx.peers().iter().copied().filter(|&peer| all || peer > me).collect();
        self.call_next_higher(info, higher, 0, cx);
    }

    /// Fires the rule for the course's early return, `if self.election_in_progress: return`. Which rule fires depends
    /// on whether an election is really running or the flag was left set by an earlier election.
    fn report_election_in_progress(&self, cx: &mut Cx<'_, PrintedNode>) {
        if self.threads.iter().any(Thread::is_electing) {
            fire!(cx, PrintedInProgress);
        } else {
            fire!(cx, PrintedStuck);
        }
    }

    /// Runs the next iteration of the loop that calls the higher nodes one at a time.
    fn call_next_higher(
        &mut self,
        info: ThreadInfo,
        mut remaining: Vec<NodeId>,
        oks: u32,
        cx: &mut Cx<'_, PrintedNode>,
    ) {
        if remaining.is_empty() {
            return if oks == 0 {
                self.become_leader(info, cx)
            } else {
                self.wait_for_coordinator(info, cx)
            };
        }

        let to = remaining.remove(0);
        let call = self.allocate_call_id();
        let round = info.round;
        fire!(cx, PrintedAsk, to);
        match self.send(to, Msg::Election { call, round }, cx) {
            Ok(()) => self.block_on_call(
                info,
                BlockedAt::Calling { to, call, remaining, ok_count: oks },
                cx,
            ),
            Err(OsError) => self.raise_os_error(cx),
        }
    }

    /// Models the course's `handle_election_message`.
    fn handle_election(
        &mut self,
        from: NodeId,
        call: CallId,
        round: Round,
        cx: &mut Cx<'_, PrintedNode>,
    ) {
        let me = self.me;
        if from > me {
            fire!(cx, PrintedOkToHigher, from);
            return self.return_ok(from, call, cx);
        }
        if let Err(OsError) = self.send(from, Msg::Ok, cx) {
            return self.raise_os_error(cx);
        }
        if self.election_in_progress {
            fire!(cx, PrintedOkAtOnce);
            return self.return_ok(from, call, cx);
        }

        let Some(id) = self.unused_thread_id() else { return };
        fire!(cx, PrintedNestedElection, from);
        self.start_election(ThreadInfo { id, caller: Some((from, call)), round }, cx);
    }

    /// Models the course's `become_leader`.
    fn become_leader(&mut self, info: ThreadInfo, cx: &mut Cx<'_, PrintedNode>) {
        let me = self.me;
        self.leader_id = Some(me);
        self.election_in_progress = false;
        fire!(cx, PrintedBecomeLeader);
        let lower = cx.peers().iter().copied().filter(|&peer| peer < me).collect();
        self.notify_next_lower(info, lower, cx);
    }

    /// Runs the next iteration of the loop that notifies the lower nodes.
    fn notify_next_lower(
        &mut self,
        info: ThreadInfo,
        mut remaining: Vec<NodeId>,
        cx: &mut Cx<'_, PrintedNode>,
    ) {
        if remaining.is_empty() {
            return self.finish_thread(info, cx);
        }

        let to = remaining.remove(0);
        let call = self.allocate_call_id();
        let leader = self.me;
        fire!(cx, PrintedAnnounce, leader, to);
        match self.send(to, Msg::Coordinator { call, leader }, cx) {
            Ok(()) => self.block_on_call(info, BlockedAt::Announcing { to, call, remaining }, cx),
            Err(OsError) => self.raise_os_error(cx),
        }
    }

    /// Models the course's `handle_coordinator_message`.
    fn handle_coordinator(
        &mut self,
        from: NodeId,
        call: CallId,
        leader: NodeId,
        cx: &mut Cx<'_, PrintedNode>,
    ) {
        let me = self.me;
        if leader < me {
            fire!(cx, PrintedAdoptLower, leader);
        } else {
            fire!(cx, PrintedAdopt, leader);
        }

        self.leader_id = Some(leader);
        self.election_in_progress = false;
        if let Err(OsError) = self.send(from, Msg::Return { call, ok: false }, cx) {
            self.raise_os_error(cx);
        }
    }

    /// Enters `wait_for_coordinator`.
    fn wait_for_coordinator(&mut self, info: ThreadInfo, cx: &mut Cx<'_, PrintedNode>) {
        if !self.election_in_progress {
            return self.end_coordinator_wait(info, cx);
        }
        fire!(cx, PrintedWait);
        let since = cx.now();
        self.sleep(info, since, cx);
    }

    /// Resumes `wait_for_coordinator` after a sleep: checks the timeout first, then `election_in_progress`.
    fn resume_coordinator_wait(
        &mut self,
        mut info: ThreadInfo,
        since: Time,
        cx: &mut Cx<'_, PrintedNode>,
    ) {
        if cx.now().since(since) >= cx.config().coordinator_timeout {
            if !self.election_in_progress {
                info.round = self.allocate_round();
            }
            return self.start_election(info, cx);
        }
        if !self.election_in_progress {
            return self.end_coordinator_wait(info, cx);
        }

        self.sleep(info, since, cx);
    }

    fn end_coordinator_wait(&mut self, info: ThreadInfo, cx: &mut Cx<'_, PrintedNode>) {
        fire!(cx, PrintedWaitOver);
        self.finish_thread(info, cx);
    }

    /// Resumes the thread whose call has returned.
    fn handle_return(
        &mut self,
        from: NodeId,
        call: CallId,
        ok: bool,
        cx: &mut Cx<'_, PrintedNode>,
    ) {
        let Some(index) = self.threads.iter().position(|thread| thread.waits_for(from, call))
        else {
            return fire!(cx, PrintedLateReturn, from);
        };

        let Thread { info, blocked_at: at } = self.threads.remove(index);
        cx.cancel_timer(Timer::Deadline(info.id));
        match at {
            BlockedAt::Calling { remaining, ok_count, .. } => {
                fire!(cx, PrintedCountOk, from);
                self.call_next_higher(info, remaining, ok_count + u32::from(ok), cx);
            }
            BlockedAt::Announcing { remaining, .. } => self.notify_next_lower(info, remaining, cx),
            BlockedAt::Waiting { .. } => panic!("a sleeping thread has no pending call"),
        }
    }

    /// Ends a thread. If the thread was started by a remote call, the reply to that call is sent only now.
    fn finish_thread(&mut self, info: ThreadInfo, cx: &mut Cx<'_, PrintedNode>) {
        let Some((caller, call)) = info.caller else { return };
        fire!(cx, PrintedAnswerLast, caller);
        self.return_ok(caller, call, cx);
    }

    fn return_ok(&mut self, to: NodeId, call: CallId, cx: &mut Cx<'_, PrintedNode>) {
        if let Err(OsError) = self.send(to, Msg::Return { call, ok: true }, cx) {
            self.raise_os_error(cx);
        }
    }

    /// Suspects a node whose call timed out. Models the course's `except NodeUnavailableError: continue`.
    fn on_unavailable(&mut self, node: NodeId, cx: &mut Cx<'_, PrintedNode>) {
        cx.suspect(node);
        fire!(cx, PrintedUnavailable, node, waited = cx.config().ok_timeout);
    }

    /// Ends the current thread with an uncaught exception, without any cleanup.
    fn raise_os_error(&mut self, cx: &mut Cx<'_, PrintedNode>) {
        fire!(cx, PrintedErrorEscapes, flag = self.election_in_progress);
    }

    // ---- helpers ----

    fn send(&mut self, to: NodeId, msg: Msg, cx: &mut Cx<'_, PrintedNode>) -> Result<(), OsError> {
        if std::mem::take(&mut self.next_send_fails) {
            cx.activate_fault("send-error");
            return Err(OsError);
        }
        cx.send(to, msg);
        Ok(())
    }

    /// Blocks a thread until its call returns or times out.
    fn block_on_call(&mut self, info: ThreadInfo, at: BlockedAt, cx: &mut Cx<'_, PrintedNode>) {
        cx.set_timer(Timer::Deadline(info.id), exactly(cx.config().ok_timeout));
        self.threads.push(Thread { info, blocked_at: at });
    }

    fn sleep(&mut self, info: ThreadInfo, since: Time, cx: &mut Cx<'_, PrintedNode>) {
        cx.set_timer(Timer::Sleep(info.id), exactly(POLL_INTERVAL));
        self.threads.push(Thread { info, blocked_at: BlockedAt::Waiting { since } });
    }

    /// Returns the lowest unused thread id, or `None` if the thread limit is reached.
    fn unused_thread_id(&self) -> Option<u8> {
        let taken = |id: &u8| self.threads.iter().any(|thread| thread.info.id == *id);
        (1..=THREADS_MAX as u8).find(|id| !taken(id))
    }

    fn allocate_call_id(&mut self) -> CallId {
        let call = CallId(self.next_call_id);
        self.next_call_id = self.next_call_id.wrapping_add(1);
        call
    }

    fn allocate_round(&mut self) -> Round {
        let round = Round(u64::from(self.next_round) << 8 | u64::from(self.me.number()));
        self.next_round = self.next_round.wrapping_add(1);
        round
    }
}

impl Thread {
    /// Returns whether the thread is still electing, rather than announcing the result.
    fn is_electing(&self) -> bool {
        match self.blocked_at {
            BlockedAt::Calling { .. } | BlockedAt::Waiting { .. } => true,
            BlockedAt::Announcing { .. } => false,
        }
    }

    fn waits_for(&self, from: NodeId, number: CallId) -> bool {
        match self.blocked_at {
            BlockedAt::Calling { to, call, .. } | BlockedAt::Announcing { to, call, .. } => {
                (to, call) == (from, number)
            }
            BlockedAt::Waiting { .. } => false,
        }
    }

    /// Returns the node whose reply the thread waits for, if any.
    pub fn blocked_on(&self) -> Option<NodeId> {
        match self.blocked_at {
            BlockedAt::Calling { to, .. } | BlockedAt::Announcing { to, .. } => Some(to),
            BlockedAt::Waiting { .. } => None,
        }
    }
}
