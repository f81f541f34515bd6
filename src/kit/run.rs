//! [`Run`], a started lab with its types erased.

use std::any::Any;

use faultline_sim::faults::FaultRecord;
use faultline_sim::reading::COMMON;
use faultline_sim::{
    Claim, Fact, Input, InputError, Metric, NodeId, Reading, ReadingKind, RequestLog, Scene,
    Service, Step, StepIndex, Time, UserCount, Violation,
};

/// A running lab with its types erased. It takes and returns only plain data.
pub trait Run: Any {
    /// Returns the current simulated time.
    fn now(&self) -> Time;

    /// Returns the time of the next event, or `None` if no event is pending.
    fn next_at(&self) -> Option<Time>;

    /// Returns the index that the next step will have.
    fn next_step(&self) -> StepIndex;

    /// Processes the next event and returns its record, or `None` if no event is pending.
    fn step(&mut self) -> Option<Box<Step>>;

    /// Like [`step`](Run::step), but may omit all text, as [`World::step_outline`](faultline_sim::World::step_outline)
    /// does. The returned record is still enough to place the step on the timeline. To show the step's details, replay
    /// the step.
    fn step_outline(&mut self) -> Option<Box<Step>>;

    /// Processes the next event without recording it, which is several times faster. Returns false if no event is
    /// pending.
    fn skip(&mut self) -> bool;

    /// Advances the clock to `time`. Panics if an event is due before then.
    fn wait_until(&mut self, time: Time);

    /// Applies an input at the current time. A refused input changes nothing.
    fn apply(&mut self, input: &Input) -> Result<Box<Step>, InputError>;

    /// Returns the complete visible state.
    fn scene(&self) -> Scene;

    /// Returns a cheaper scene for callers that do not draw it. Messages, panels, beliefs, metrics and the stage may be
    /// missing, so its cost does not grow with a backlog.
    fn outline(&self) -> Scene;

    /// Like [`outline`](Run::outline), but with the messages.
    fn outline_with_messages(&self) -> Scene;

    /// Returns whether the named invariant or goal applies to a run with these settings.
    fn applies(&self, claim: &str) -> bool;

    /// Returns the declarations of the lab's own readings.
    fn readings(&self) -> &'static [Reading];

    /// Returns the value of one of the lab's own readings or of [`COMMON`], or `None` if it has none now.
    /// [`Facts::value`](crate::condition::Facts::value) also reads the common facts.
    fn read(&self, reading: &Reading, arguments: &[Fact]) -> Option<Fact>;

    /// Returns how users are currently served. This is much cheaper than building a scene.
    fn service(&self) -> Service;

    /// Returns the intervals in which users were not served. The last one may be ongoing.
    fn failures(&self) -> &[(Time, Time)];

    /// Returns the log of the clients' requests.
    fn requests(&self) -> &RequestLog;

    /// Counts the users by the fate of their latest requests.
    fn user_count(&self) -> UserCount;

    /// See [`Spec::verbs`](faultline_sim::Spec::verbs).
    fn verbs(&self, node: NodeId) -> Vec<faultline_sim::stage::SuggestedAction>;

    /// See [`Protocol::speed_change`](faultline_sim::Protocol::speed_change).
    fn speed_change(&self, node: NodeId) -> Option<faultline_sim::SpeedChange>;

    /// See [`Spec::timeout`](faultline_sim::Spec::timeout).
    fn timeout(&self) -> faultline_sim::Span;

    /// Returns the lab's candidates for the headline.
    fn claims(&self) -> Vec<Claim>;

    /// Returns the first violation of each invariant that has been violated.
    fn violations(&self) -> &[Violation];

    /// Returns the faults so far, oldest first. At most 256 are kept.
    fn faults(&self) -> Vec<FaultRecord>;

    /// Returns the digest of everything that has happened.
    fn digest(&self) -> String;

    /// Returns every kind of message that the lab can send, or an empty list if that is unknown.
    fn kinds(&self) -> &'static [&'static str];

    /// Returns whether `name` in a script matches messages of this kind.
    fn is_kind(&self, kind: &str, name: &str) -> bool;

    /// Returns whether the timer with this name expires when a call is not answered in time.
    fn is_timeout(&self, timer: &str) -> bool;

    /// Returns what the node of the next event knows, if `practice.txt` asks about that event.
    fn next_facts(&self) -> Option<faultline_sim::practice::Facts>;

    /// Returns whether the last step fired the rule with this name.
    fn has_fired(&self, rule: &str) -> bool;

    /// Returns the rules that the last step fired, in order.
    fn decisions(&self) -> Vec<faultline_sim::decision::Decision>;

    /// Returns the clients' requests, and why they are or are not linearizable. Each call checks all of them.
    fn client_history(&self) -> Option<faultline_sim::linearizability::ClientHistory>;

    /// Returns whether a node may gain a field of this name during the run.
    fn may_gain_field(&self, name: &str) -> bool;

    /// Returns whether the check of an invariant or a goal has reached a limit, and so has no verdict.
    fn is_undecided(&self, claim: &str) -> bool;

    /// Returns all requests of the clients' history, in a lab that checks it.
    fn request_records(&self) -> Option<Vec<faultline_sim::linearizability::RequestRecord>>;

    /// See [`Spec::FIELD_TYPES`](faultline_sim::Spec::FIELD_TYPES).
    fn field_types(&self) -> faultline_sim::FieldTypes;

    /// Returns the system to explore, in a lab that offers to [try every order](faultline_sim::orders).
    fn order_search(&self) -> Option<faultline_sim::orders::System>;

    /// Returns the state of the nodes' programs, in a lab where learners write them in Python.
    fn program(&self) -> Option<faultline_sim::program::ProgramState>;

    /// Returns the node of the last step and a hash of the rules that it fired, or `None` if no rule fired.
    fn last_rules(&self) -> Option<(NodeId, u64)>;

    /// Returns the line of source code that decided each rule of the last step, if that step was recorded with its text.
    fn deciding_lines(&self) -> &[&'static std::panic::Location<'static>];

    /// Like [`deciding_lines`](Self::deciding_lines), but returns the lines that reported the decisions.
    fn firing_lines(&self) -> &[&'static std::panic::Location<'static>];

    /// Returns whether the network is [manual](faultline_sim::manual).
    fn is_network_manual(&self) -> bool;

    /// Returns the number of messages in flight or waiting.
    fn messages_in_flight(&self) -> usize;

    /// Returns an estimate of the memory that a snapshot takes, expressed as a number of messages.
    fn snapshot_weight(&self) -> usize;

    /// Returns an independent copy of the run.
    fn snapshot(&self) -> Box<dyn Run>;

    /// Declares the initial value of each parameter, so that an input that changes nothing is never blamed.
    fn declare_settings(&mut self, settings: Vec<(&'static str, u64)>);
}

impl dyn Run {
    /// Returns whether a goal holds now.
    pub fn is_met(&self, goal: &Reading) -> bool {
        self.read(goal, &[]) == Some(Fact::Flag(true))
    }

    /// Returns the node that a selector refers to now, if any.
    pub fn selected(&self, selector: &Reading) -> Option<NodeId> {
        self.read(selector, &[])?.node()
    }

    /// Like [`is_met`](Self::is_met), but looks up the name first. Returns `None` if the lab has no such flag.
    pub fn holds(&self, name: &str) -> Option<bool> {
        let goal = self
            .readings()
            .iter()
            .find(|it| it.name == name && it.unit == faultline_sim::Unit::Flag)?;
        Some(self.is_met(goal))
    }

    /// Like [`selected`](Self::selected), but looks up the name first. The name may also be that of a design's part.
    pub fn find(&self, name: &str) -> Option<NodeId> {
        let mut all = self.readings().iter().chain(COMMON);
        match all.find(|it| it.kind == ReadingKind::Selector && it.name == name) {
            Some(selector) => self.selected(selector),
            None => NodeId::named(name)
                .filter(|part| self.outline().nodes.iter().any(|it| part.covers(it.id))),
        }
    }

    /// Returns the lab's own metrics that have a value in this run.
    pub fn metrics(&self) -> Vec<Metric> {
        let metrics = self.readings().iter().filter(|it| it.kind == ReadingKind::Metric);
        metrics.filter_map(|it| it.metric(&self.read(it, &[])?)).collect()
    }
}

/// Runs until `time`, or until an invariant is violated.
pub fn run_until(run: &mut dyn Run, time: Time) {
    while run.next_at().is_some_and(|next| next <= time) {
        if !run.violations().is_empty() {
            return;
        }
        run.skip();
    }
    run.wait_until(time);
}
