//! The interface between a protocol and the world. A protocol is a deterministic state machine without I/O.

mod roster;

use std::borrow::Cow;
use std::fmt::{Debug, Display};
use std::hash::Hash;
use std::ops::Range;
use std::panic::Location;
use std::str::FromStr;

use super::Phrase;
use super::decision::{Detail, Explanation, HandledRequest};
use super::id::{NodeId, StepIndex};
use super::network::LinkSettings;
use super::panel::Panel;
use super::rng::{Purpose, Rng};
use super::time::{Span, Time};
use super::trace::Digest;
use super::view::NodeView;
use super::world::LinkOverride;

pub use roster::Roster;

/// A node of a distributed protocol.
///
/// A handler receives one event and pushes the resulting effects into [`Cx`]. The handler has no other access to time,
/// randomness or other nodes. The world applies the effects, so a run can be replayed, rewound and forked. Cloning a
/// node must be cheap, because every keyframe clones all nodes.
pub trait Protocol: Clone + Debug + 'static {
    /// The parameters and the variant, shared by all nodes.
    type Config: Clone + 'static;
    /// The messages that nodes send each other.
    type Msg: Message;
    /// The kinds of timer. A node has at most one pending timer of each kind. `Display` gives the one-word name that
    /// scripts use, such as `election`.
    type Timer: Copy + Ord + Display + Debug + Hash;
    /// A command that a client or the learner can send to a node.
    type Command: FromStr<Err = String> + Debug;
    /// A lab-specific fault, such as a flipped bit, a memory leak or a lie.
    type Fault: FromStr<Err = String> + Debug;
    /// The state that survives a crash. It must be cheap to clone, so share large data.
    type Durable: Clone + Debug + Default + PartialEq;
    /// The rules of the protocol, named as in the lab's `rules.txt`.
    type Rule: Copy + Debug + PartialEq + Hash + Into<&'static str>;

    /// The names, or the beginnings of the names, of the timers that expire when a call is not answered in time. From
    /// such a timer, the "why?" trace leads to the call's outcome.
    const TIMEOUTS: &'static [&'static str] = &["timeout", "answer"];

    /// Creates the node, at the start of the run or after a crash. `durable` is the state that it last saved.
    fn start(durable: Self::Durable, cx: &mut Cx<'_, Self>) -> Self;
    /// Handles a message from another node.
    fn on_message(&mut self, from: NodeId, msg: Self::Msg, cx: &mut Cx<'_, Self>);
    /// Handles a timer that has expired or was fired manually.
    fn on_timer(&mut self, timer: Self::Timer, cx: &mut Cx<'_, Self>);
    /// Handles a command that [`Protocol::accepts_command`] has accepted.
    fn on_command(&mut self, command: Self::Command, cx: &mut Cx<'_, Self>);
    /// Handles the injection of a lab-specific fault.
    fn on_fault(&mut self, fault: Self::Fault, cx: &mut Cx<'_, Self>);

    /// Checks whether a command applies to this node. An error refuses the command with that reason, and nothing
    /// happens.
    fn accepts_command(_me: NodeId, _command: &Self::Command) -> Result<(), String> {
        Ok(())
    }

    /// Checks whether a command applies in the node's current state.
    fn accepts_command_now(&self, _command: &Self::Command) -> Result<(), String> {
        Ok(())
    }

    /// Checks whether a fault applies to this node. An error refuses the fault with that reason, and nothing happens.
    fn accepts_fault(_me: NodeId, _fault: &Self::Fault) -> Result<(), String> {
        Ok(())
    }

    /// Checks whether a fault applies in the node's current state. For example, the request that the fault targets may
    /// already have left the node.
    fn accepts_fault_now(&self, _fault: &Self::Fault) -> Result<(), String> {
        Ok(())
    }

    /// Returns whether a lab-specific fault still affects the node, for example by making it slow. While this is true,
    /// the ledger counts the node's lab-specific faults as present. A crash ends those that are not [stored](Protocol::is_stored).
    fn has_active_fault(&self) -> bool {
        false
    }

    /// Returns whether a fault is dormant: it has no effect until its trigger condition occurs, and it survives
    /// crashes. The node reports when the fault [activates](Cx::activate_dormant_fault) and when the fault is
    /// [cured](Cx::cure_dormant_fault). A node may have several dormant faults at once.
    fn is_dormant(_fault: &Self::Fault) -> bool {
        false
    }

    /// Returns whether a fault stays latent until the node [activates](Cx::activate_fault) it. Unlike a
    /// [dormant](Protocol::is_dormant) fault, a latent fault lasts only while [`Protocol::has_active_fault`] is true.
    fn is_latent(_fault: &Self::Fault) -> bool {
        false
    }

    /// Returns whether a fault damages stored data, and therefore outlasts a crash.
    fn is_stored(_fault: &Self::Fault) -> bool {
        false
    }

    /// Returns how much longer each request takes, if that is all that a fault does. The ledger does not blame a
    /// failure on a tiny delay.
    fn added_delay(_fault: &Self::Fault) -> Option<Span> {
        None
    }

    /// Returns whether a fault overwrites the node's earlier fault with the same keyword, as a new delay does. The
    /// ledger then ends the earlier fault.
    fn replaces_same_kind(_fault: &Self::Fault) -> bool {
        false
    }

    /// Returns whether a command can cause an error or a failure, like an operator's restart or a burst of load. An
    /// ordinary request cannot cause either, and is never listed as a fault.
    fn can_harm(_command: &Self::Command) -> bool {
        false
    }

    /// Returns whether the node is too overloaded to answer in time. Other nodes are then right to suspect this node,
    /// although it has no fault of its own.
    fn overloaded(&self) -> bool {
        false
    }

    /// Returns the input behind the verb *Slow*, for a server with threads. Without one, that verb delays each event of
    /// the node beyond the [timeout](crate::Spec::timeout).
    fn speed_change(&self, _me: NodeId, _config: &Self::Config) -> Option<crate::SpeedChange> {
        None
    }

    /// Returns the node's state for display. The protocol never reads the view. This method is called before and after
    /// each recorded step, so keep it cheap: prefer numbers and names to formatted text.
    fn view(&self) -> NodeView;

    /// Returns the downstream nodes that this node calls, or `None` if it may call any of them. Links to the other
    /// downstream nodes carry no traffic and are not drawn.
    fn calls(&self) -> Option<Vec<NodeId>> {
        None
    }

    /// Returns the node's tables and charts. Called only to draw a scene.
    fn panels(&self) -> Vec<Panel> {
        Vec::new()
    }

    /// Returns the default link settings, if they depend on a parameter that can change during the run.
    fn network(_config: &Self::Config) -> Option<LinkSettings> {
        None
    }

    /// Returns whether the network is [manual](crate::manual). The answer may change during the run.
    fn is_network_manual(_config: &Self::Config) -> bool {
        false
    }

    /// Returns whether a message waits in the manual network. Any other message arrives at once.
    fn message_waits(_msg: &Self::Msg) -> bool {
        true
    }

    /// Returns whether a timer waits in the manual network. Any other timer expires at once, so a periodic one must wait.
    fn timer_waits(_timer: Self::Timer) -> bool {
        true
    }

    /// Returns whether a timer stands for a user's ordinary request, so that firing it is never listed as a fault.
    fn is_request_timer(_name: &str) -> bool {
        false
    }

    /// Returns what the node does when a timer fires, for the list of waiting timers: "Start an election".
    fn timer_label(_timer: Self::Timer) -> Option<&'static str> {
        None
    }

    /// Checks whether a live parameter may still change, given this node's latest state. Any node can refuse.
    fn accepts_param_now(&self, _name: &str) -> Result<(), String> {
        Ok(())
    }

    /// Changes a parameter during the run. The error is a sentence that states the allowed values.
    fn set_param(config: &mut Self::Config, name: &str, value: u64) -> Result<(), String>;
}

/// Maximum number of rule explanations formatted in one step. A restarting node reapplies its whole log and fires a
/// rule for each entry, so the number would otherwise grow with the length of the run.
const RULE_REASONS_PER_STEP_MAX: usize = 100;

/// A protocol message. `Display` formats its content in one line.
pub trait Message: Clone + Debug + Display + PartialEq + Hash {
    /// Every possible [`kind`](Message::kind), used to reject scripts that wait for an unknown kind. Leave the list
    /// empty to skip that check.
    const KINDS: &'static [&'static str] = &[];

    /// Returns the message's type as the literature names it, such as `RequestVote`.
    fn kind(&self) -> &'static str;

    /// Returns the progress of a transfer that spans several messages: `(4, 7)` for piece 4 of 7.
    fn part(&self) -> Option<(u32, u32)> {
        None
    }

    /// Appends the text of `Display` to `out`. If recording is too slow, override this method with an implementation
    /// that uses [`append!`](crate::append!).
    fn append_text(&self, out: &mut String) {
        crate::text::append_display(out, self);
    }

    /// Returns a plain-language label for the stage. If there is no label, the stage spells out the
    /// [kind](Message::kind).
    fn label(&self) -> Option<crate::MessageLabel> {
        None
    }
}

/// A point in the handling of a request, from which a later step can [resume](Cx::resume) it. It serves only to explain
/// a run, and has no influence on it.
#[derive(Clone, Copy, Debug)]
pub struct RequestTrace {
    pub(super) step: StepIndex,
    /// The world time at which the user's request began.
    pub(super) origin: Time,
}

/// A handler's only access to the world. A handler pushes its effects into this context rather than returning them, so
/// no effect can be dropped by accident.
pub struct Cx<'a, P: Protocol> {
    pub(super) me: NodeId,
    /// The node's own clock.
    pub(super) now: Time,
    pub(super) roster: &'a Roster,
    pub(super) default_link: &'a LinkSettings,
    pub(super) link_overrides: &'a [LinkOverride],
    pub(super) slot: usize,
    pub(super) config: &'a P::Config,
    pub(super) seed: u64,
    /// Total number of random values that this node has drawn.
    pub(super) draw_count: &'a mut u64,
    pub(super) restart_count: u64,
    pub(super) step: StepIndex,
    pub(super) world_time: Time,
    /// The origin of the request that the triggering message or timer belongs to.
    pub(super) origin: Time,
    pub(super) effects: &'a mut Effects<P>,
    /// Whether the step is being recorded. Explanations are formatted only for recorded steps.
    pub(super) is_recording: bool,
}

impl<P: Protocol> Cx<'_, P> {
    /// Returns this node's id.
    pub fn me(&self) -> NodeId {
        self.me
    }

    /// Returns the time on this node's clock, which may drift from the world's.
    pub fn now(&self) -> Time {
        self.now
    }

    /// Returns the other nodes with the same letter as this one, sorted.
    pub fn peers(&self) -> &[NodeId] {
        &self.roster.peers[self.slot]
    }

    /// Returns all nodes with this letter, sorted. The result includes this node if it has that letter.
    pub fn all(&self, letter: char) -> &[NodeId] {
        self.roster.all(letter)
    }

    /// Returns the current configuration, which all nodes share.
    pub fn config(&self) -> &P::Config {
        self.config
    }

    /// Returns the median time on the network for a request and its reply, which a real node would measure.
    pub fn round_trip(&self, one: NodeId, other: NodeId) -> Span {
        let trip = |from, to| {
            let slots = self.roster.slot(from).zip(self.roster.slot(to));
            let link = slots.map(|(from, to)| from * self.roster.ids().len() + to);
            let own = self.link_overrides.iter().find(|it| Some(it.link) == link);
            own.map_or(self.default_link, |it| &it.settings).latency.median()
        };
        trip(one, other) + trip(other, one)
    }

    /// Sends a message. `to` must be another node of this world; otherwise the step panics.
    pub fn send(&mut self, to: NodeId, msg: P::Msg) {
        self.effects.sends.push((to, msg));
    }

    /// Sends a message to every peer, in id order.
    pub fn broadcast(&mut self, msg: P::Msg) {
        for &peer in &self.roster.peers[self.slot] {
            self.effects.sends.push((peer, msg.clone()));
        }
    }

    /// Sets a timer, replacing it if it is already pending. The world draws the delay uniformly from `after`, and
    /// measures the delay on this node's clock. Use [`exactly`] for a fixed delay.
    pub fn set_timer(&mut self, timer: P::Timer, after: Range<Span>) {
        self.effects.timers.push(TimerEffect::Set(timer, after));
    }

    /// Cancels a timer. Does nothing if it is not pending.
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.effects.timers.push(TimerEffect::Cancel(timer));
    }

    /// Writes to the node's disk. The write completes before any message of this step is sent.
    pub fn save(&mut self, durable: P::Durable) {
        self.effects.saved_state = Some(durable);
    }

    /// Returns a random number in `0..n`, drawn by the world and recorded in the step.
    pub fn pick(&mut self, n: u64) -> u64 {
        let position = *self.draw_count;
        *self.draw_count += 1;
        self.draw(Purpose::Node(self.me), position, n)
    }

    /// Like [`Cx::pick`], for the behaviour of the node's users: when they send requests, and which ones. Users have a
    /// separate random stream, so the node's own draws do not change their behaviour. `position` is the index into that
    /// stream, and is incremented.
    pub fn pick_for_users(&mut self, position: &mut u64, n: u64) -> u64 {
        *position += 1;
        self.draw(Purpose::Users(self.me), *position, n)
    }

    fn draw(&mut self, purpose: Purpose, position: u64, n: u64) -> u64 {
        let drawn = Rng::new(self.seed, purpose, position).below(n);
        if self.is_recording {
            self.effects.random_picks.push(drawn);
        }
        drawn
    }

    /// Returns a number that is unique to this step. Use it where a real node would draw a random nonce. Calling this
    /// method does not advance the node's random stream.
    pub fn unique(&self) -> u64 {
        self.step
    }

    /// Returns how often this node has been restarted. Use it where a real node would read its boot id.
    pub fn restart_count(&self) -> u64 {
        self.restart_count
    }

    /// Returns the current point in the handling of the request that this step works for.
    pub fn trace(&self) -> RequestTrace {
        let origin = self.effects.resumed.map_or(self.origin, |trace| trace.origin);
        RequestTrace { step: self.step, origin }
    }

    /// Reports that a user's request begins in this step, and returns its first [trace](Cx::trace).
    pub fn begin_request(&mut self) -> RequestTrace {
        self.effects.latest_origin = Some(self.world_time);
        *self.effects.resumed.insert(RequestTrace { step: self.step, origin: self.world_time })
    }

    /// Reports that this step continues a request from `trace`. A node that uses one timer for many requests calls this
    /// when the timer expires, so that faults and the "why?" trace follow the right request. Those follow the first
    /// request of a step, and each rule belongs to the latest.
    pub fn resume(&mut self, trace: RequestTrace) {
        self.effects.resumed.get_or_insert(trace);
        self.effects.latest_origin = Some(trace.origin);
    }

    /// Reports that a rule has fired. `because` describes the facts that triggered the rule, and is called only if the
    /// step's text is needed. A lab uses `faultline_kit::fire!`, which takes the words from its `rules.txt`.
    #[track_caller]
    pub fn fire(&mut self, rule: P::Rule, because: impl FnOnce() -> String) {
        if self.record_rule(rule) {
            self.record_reason(because());
        }
    }

    /// Records the rule and the calling line, and returns whether [`Cx::record_reason`] should follow.
    #[track_caller]
    #[inline(never)]
    pub fn record_rule(&mut self, rule: impl Into<P::Rule>) -> bool {
        self.effects.fired_rules.push(rule.into());
        if self.is_recording {
            self.effects.deciding_lines.push(Location::caller());
            self.effects.firing_lines.push(Location::caller());
        }
        self.is_recording && self.effects.reasons.len() < RULE_REASONS_PER_STEP_MAX
    }

    /// Records which reason the last rule had. Only a rule with a sentence needs that.
    #[inline(never)]
    pub fn record_reason_name(&mut self, reason: &'static str) {
        let firing = self.effects.fired_rules.len() - 1;
        let origin = self.effects.latest_origin.unwrap_or(self.origin);
        self.effects.details.push(Detail { firing, reason, origin, arguments: Vec::new() });
    }

    /// Records why the latest rule fired. The code that `rules!` generates calls this.
    #[inline(never)]
    pub fn record_reason(&mut self, because: impl Explanation) {
        let text = because.into_text(|arguments| {
            if let Some(detail) = self.effects.details.last_mut() {
                detail.arguments = arguments;
            }
        });
        self.effects.reasons.push(text);
    }

    /// Reports that the rule which has just fired handles a request. `id` must be the same on every node, and differ
    /// between requests. If the step of a learner's command reports it too, the walk tells the rule's `routine` line.
    pub fn handle_request(&mut self, id: impl Hash) {
        self.record_request(id, false);
    }

    /// Like [`Cx::handle_request`], for the rule that answers or abandons the request. The walk then stops following it.
    pub fn finish_request(&mut self, id: impl Hash) {
        self.record_request(id, true);
    }

    fn record_request(&mut self, id: impl Hash, is_finished: bool) {
        let Some(firing) = self.effects.fired_rules.len().checked_sub(1) else { return };

        let mut digest = Digest::default();
        id.hash(&mut digest);
        self.effects.requests.push((firing, HandledRequest { id: digest.value(), is_finished }));
    }

    /// Attributes the rule that has just fired to another line. Use it to report the decision of a state machine that
    /// has no access to this context.
    pub fn decided_at(&mut self, line: &'static Location<'static>) {
        if let Some(last) = self.effects.deciding_lines.last_mut() {
            *last = line;
        }
    }

    /// Reports that this node now considers `node` failed. A node that finds a fault in itself passes its own id. The
    /// world compares the suspicion with the actual state of `node`, and records a detection or a false alarm.
    /// Repeating the call has no effect.
    pub fn suspect(&mut self, node: NodeId) {
        self.effects.reports().suspicions.push((node, true));
    }

    /// Reports that a [dormant](Protocol::is_dormant) fault in this node has an effect now. `injected_in` is the value of
    /// [`unique`](Cx::unique) in the step that injected the fault. Only the first call counts.
    pub fn activate_dormant_fault(&mut self, injected_in: StepIndex) {
        self.effects.reports().dormant_changes.push((injected_in, false));
    }

    /// Reports that the dormant fault injected in step `injected_in` is gone from this node.
    pub fn cure_dormant_fault(&mut self, injected_in: StepIndex) {
        self.effects.reports().dormant_changes.push((injected_in, true));
    }

    /// Reports that [latent](Protocol::is_latent) faults of this node have an effect now. This applies to the faults
    /// whose text starts with `prefix`, or to all of the node's latent faults if `prefix` is empty. Only the first call
    /// counts.
    pub fn activate_fault(&mut self, prefix: impl Into<Cow<'static, str>>) {
        self.effects.reports().activations.push(prefix.into());
    }

    /// Reports that a check has found one of this node's faults. `injected_in` selects a
    /// fault by the step that injected it, and `description` describes the check.
    pub fn detect_fault(&mut self, injected_in: Option<StepIndex>, description: Phrase) {
        self.effects.reports().detections.push((injected_in, description));
    }

    /// Reports that this node has noticed a problem without knowing the problem's source. This counts as detecting the
    /// fault that is doing harm now, if there is one, unless a [doubt](Cx::doubt) in the same step is correct.
    pub fn report_detection(&mut self, description: Phrase) {
        self.effects.reports().unattributed_detection = Some(description);
    }

    /// Reports that a request to `node` has had no answer for `waited`.
    ///
    /// If a fault explains the missing answer, the timeout counts as detecting that fault, even if the fault has
    /// already ended. Unlike a [suspicion](Cx::suspect), a timeout is never a false alarm.
    pub fn time_out(&mut self, node: NodeId, waited: Span) {
        self.effects.reports().timeouts.push((node, waited));
    }

    /// Reports that this node tentatively suspects `node`, which still has time to refute the suspicion. A correct
    /// suspicion counts as a detection. A wrong suspicion becomes a false alarm only if this node later calls
    /// [`suspect`](Cx::suspect) for `node`.
    pub fn doubt(&mut self, node: NodeId) {
        self.effects.reports().tentative_suspicions.push(node);
    }

    /// Reports that this node rejects or reduces work because it is overloaded. This counts as detecting the fault that
    /// is doing harm now, if there is one.
    pub fn report_overload(&mut self) {
        self.effects.reports().reports_overload = true;
    }

    /// Crashes this node at the end of the step, as when it runs out of memory. It stays down until it is restarted.
    /// The ledger treats the crash as an effect of the fault that is doing harm, not as a new fault.
    pub fn crash(&mut self) {
        self.effects.reports().crashes = true;
    }

    /// Reports that this node considers `node` alive, which withdraws any suspicion.
    pub fn trust(&mut self, node: NodeId) {
        self.effects.reports().suspicions.push((node, false));
    }
}

/// Returns a range that contains only `span`, for a timer with a fixed delay.
pub fn exactly(span: Span) -> Range<Span> {
    span..Span(span.0.saturating_add(1))
}

/// The effects of one handler call, in the order in which the world applies them.
pub(super) struct Effects<P: Protocol> {
    pub saved_state: Option<P::Durable>,
    pub sends: Vec<(NodeId, P::Msg)>,
    pub timers: Vec<TimerEffect<P::Timer>>,
    /// The handler's reports about faults and suspicions. Most steps have no reports, so the reports are boxed.
    /// Clearing the field then writes only one machine word.
    pub reports: Option<Box<Reports>>,
    pub fired_rules: Vec<P::Rule>,
    /// The explanations of the first rules in `fired_rules`. Empty unless the step is being recorded.
    pub reasons: Vec<String>,
    pub details: Vec<Detail>,
    /// The handled requests, each with the position of its rule in `fired_rules`.
    pub requests: Vec<(usize, HandledRequest)>,
    /// The line of source code that decided each rule. Empty unless the step is being recorded.
    pub deciding_lines: Vec<&'static Location<'static>>,
    /// The line that fired each rule. It differs from the deciding line after [`Cx::decided_at`].
    pub firing_lines: Vec<&'static Location<'static>>,
    pub random_picks: Vec<u64>,
    /// The request that the handler has begun or resumed.
    pub resumed: Option<RequestTrace>,
    /// The origin of the request that the handler has begun or resumed last.
    pub latest_origin: Option<Time>,
}

impl<P: Protocol> Effects<P> {
    pub fn new() -> Effects<P> {
        Effects {
            saved_state: None,
            sends: Vec::new(),
            timers: Vec::new(),
            reports: None,
            fired_rules: Vec::new(),
            reasons: Vec::new(),
            details: Vec::new(),
            requests: Vec::new(),
            deciding_lines: Vec::new(),
            firing_lines: Vec::new(),
            random_picks: Vec::new(),
            resumed: None,
            latest_origin: None,
        }
    }

    #[inline(always)]
    pub fn clear(&mut self) {
        self.saved_state = None;
        self.sends.clear();
        self.timers.clear();
        self.reports = None;
        self.fired_rules.clear();
        self.reasons.clear();
        self.details.clear();
        self.requests.clear();
        self.deciding_lines.clear();
        self.firing_lines.clear();
        self.random_picks.clear();
        self.resumed = None;
        self.latest_origin = None;
    }

    fn reports(&mut self) -> &mut Reports {
        self.reports.get_or_insert_default()
    }
}

/// A handler's reports about faults and suspicions, in the order in which the world applies them.
#[derive(Default)]
pub(super) struct Reports {
    pub activations: Vec<Cow<'static, str>>,
    pub detections: Vec<(Option<StepIndex>, Phrase)>,
    pub unattributed_detection: Option<Phrase>,
    pub timeouts: Vec<(NodeId, Span)>,
    pub tentative_suspicions: Vec<NodeId>,
    pub suspicions: Vec<(NodeId, bool)>,
    /// Whether the node reported an overload.
    pub reports_overload: bool,
    /// Whether the node crashes itself.
    pub crashes: bool,
    /// Changes to dormant faults. Each entry holds the step that injected the fault, and whether the fault was cured
    /// (`true`) or activated (`false`).
    pub dormant_changes: Vec<(StepIndex, bool)>,
}

pub(super) enum TimerEffect<T> {
    Set(T, Range<Span>),
    Cancel(T),
}
