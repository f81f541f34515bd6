//! Combines a protocol's world and its spec into a [`Run`].

use faultline_sim::faults::{FaultRecord, Findings};
use faultline_sim::reading::Observers;
use faultline_sim::{
    Audience, Broken, Claim, Fact, Input, InputError, NodeId, Protocol, Reading, ReadingKind,
    RequestLog, Scene, Service, Span, Spec, Step, StepIndex, Time, UserState, Violation, World,
};

use super::Run;

/// How often an error is assessed again in the settling time after a step, if no other step comes first. An error that
/// depends on a time window therefore ends with that window, even in an idle system.
const ERROR_CHECKS: u64 = 30;

/// A world, together with the spec that checks it after every step.
#[derive(Clone)]
pub struct Running<P: Protocol, S: Spec<P>> {
    world: World<P>,
    spec: S,
    /// The first violation of each invariant.
    violations: Vec<Violation>,
    requests: RequestLog,
    /// The next deadline of a request or a fault, at which a verdict may change even though no step happens.
    next_deadline: Option<Time>,
}

impl<P: Protocol, S: Spec<P>> Running<P, S> {
    /// Starts checking a new world.
    pub fn new(mut world: World<P>) -> Running<P, S> {
        let spec = S::new(&world);
        if let Some(weakness) = spec.weakness(&world) {
            world.set_weakness(weakness);
        }
        let requests = RequestLog::new(spec.audience(&world));
        Running { world, spec, violations: Vec::new(), requests, next_deadline: None }
    }

    /// Returns the world, with the protocol's own types.
    pub fn world(&self) -> &World<P> {
        &self.world
    }

    /// Returns the spec, with everything that it has observed so far.
    pub fn spec(&self) -> &S {
        &self.spec
    }

    /// Returns the run with its types erased, for the methods that find a reading by its name.
    pub fn as_dyn(&self) -> &dyn Run {
        self
    }

    /// Runs the spec on the last step and updates the record of faults and failures. Returns a violation only if it is
    /// the first violation of its invariant.
    fn check_last_step(&mut self) -> Option<Violation> {
        // The spec updates its own state here, and all its other methods read that state.
        let broken = self.spec.observe(&self.world).err();
        let known = |broken: &Broken| {
            self.violations.iter().any(|known| known.invariant == broken.invariant)
        };
        let broken = broken.filter(|broken| !known(broken));

        // Advance the log before recording, so that this step's requests and answers get this step's time. Freeze only
        // afterwards, because the time that has just passed belongs to the network's earlier mode.
        let Running { spec, world, requests, .. } = self;
        let now = world.now();
        let settle = spec.settle(world);
        requests.advance(now, world.ledger().is_starting(now, settle));
        requests.freeze_deadlines(world.is_network_manual());
        spec.record(world, requests);

        // The assessment blames faults for harm, so the log must first know both the obstructions and the damage.
        world.trace_requests(requests);
        if let Some(broken) = broken.as_ref().filter(|broken| spec.is_damage(broken.invariant)) {
            requests.add_damage(broken.why.clone());
        }

        let error = spec.current_error(world);
        let violated = broken.clone();
        let is_repairing = spec.is_repairing(world);
        let error_check = error.as_ref().and_then(|_| next_error_check(now, now, settle));
        let latent_error = spec.latent_error(world);
        report_waiting_dependents(spec, world, requests);
        world.assess_last_step(Findings {
            error,
            latent_error,
            violated,
            requests,
            is_repairing,
            settle,
        });

        // The assessment may have started a fault's settling time, which is one of the deadlines.
        self.update_next_deadline(now, error_check);

        let first = self.violations.len();
        let last = self.world.last();
        let broken = broken?;
        let further = self.spec.interpreter().map_or(&[][..], |it| it.further_violations());
        let all = std::iter::once(broken).chain(further.iter().cloned());
        self.violations.extend(all.map(|Broken { invariant, why }| Violation {
            invariant,
            why,
            step: last.index,
            time: last.time,
        }));
        self.violations.get(first).cloned()
    }

    fn update_next_deadline(&mut self, now: Time, error_check: Option<Time>) {
        let of_faults = self.world.ledger().next_change(now, &self.requests);
        let of_faults = Time::earliest(of_faults, error_check);
        let of_spec = self.spec.next_client_deadline(&self.world).filter(|due| *due > now);
        let of_requests = Time::earliest(of_spec, self.requests.next_change());
        self.next_deadline = Time::earliest(of_faults, of_requests);
    }

    /// Processes each deadline up to `time` at the exact instant at which that deadline expires. The verdicts therefore
    /// do not depend on how often the clock is advanced, and a client that waits in an idle system is still counted as
    /// failed.
    fn apply_deadlines_until(&mut self, time: Option<Time>) {
        while let Some(due) = self.next_deadline.filter(|due| Some(*due) <= time) {
            let Running { spec, world, requests, .. } = self;
            world.wait_until(due);
            let settle = spec.settle(world);
            requests.advance(due, world.ledger().is_starting(due, settle));
            if spec.next_client_deadline(world) == Some(due) {
                spec.record_deadline(due, requests);
            }

            let error = spec.current_error(world);
            let is_repairing = spec.is_repairing(world);
            let error_check =
                error.as_ref().and_then(|_| next_error_check(world.last().time, due, settle));
            let latent_error = spec.latent_error(world);
            report_waiting_dependents(spec, world, requests);
            let findings =
                Findings { error, latent_error, violated: None, requests, is_repairing, settle };
            world.assess_at(findings, due);
            self.update_next_deadline(due, error_check);
        }
    }

    fn with_requests(&self, mut scene: Scene) -> Scene {
        scene.requests = self.requests.history().clone();
        scene.damage = self.requests.damage().cloned();
        scene.service = self.service();
        scene.observations = self.world.ledger().observations_at(scene.time, &self.requests);
        scene
    }

    /// Returns the record of the step that has just run. Any invariant violation, and any progress that faults made in
    /// the step, is added to the record first.
    fn finish_recorded_step(&mut self) -> Box<Step> {
        let violation = self.check_last_step();
        let mut step = self.world.take_record().expect("the step was recorded");
        step.faults = self.world.ledger().fresh().to_vec();
        step.violation = violation;
        step
    }
}

/// Tells the log whether any of the users wait that a lab follows by itself.
fn report_waiting_dependents<P: Protocol>(
    spec: &impl Spec<P>,
    world: &World<P>,
    requests: &mut RequestLog,
) {
    if requests.audience() == Audience::Dependents
        && world.ledger().service().is_some_and(Service::has_requests)
        && let Some(count) = spec.dependents_in(UserState::Waiting, world)
    {
        requests.set_dependents_waiting(count > 0);
    }
}

/// Returns when to assess an error again. See [`ERROR_CHECKS`].
fn next_error_check(last_step: Time, now: Time, settle: Span) -> Option<Time> {
    let interval = Span(settle.us().div_ceil(ERROR_CHECKS));
    (now < last_step + settle).then_some(now + interval)
}

impl<P: Protocol, S: Spec<P>> Run for Running<P, S> {
    fn now(&self) -> Time {
        self.world.now()
    }

    fn next_at(&self) -> Option<Time> {
        self.world.next_at()
    }

    fn next_step(&self) -> StepIndex {
        self.world.next_step()
    }

    fn step(&mut self) -> Option<Box<Step>> {
        self.apply_deadlines_until(self.world.next_at());
        self.world.step(true).then(|| self.finish_recorded_step())
    }

    fn step_outline(&mut self) -> Option<Box<Step>> {
        self.apply_deadlines_until(self.world.next_at());
        self.world.step_outline().then(|| self.finish_recorded_step())
    }

    fn skip(&mut self) -> bool {
        self.apply_deadlines_until(self.world.next_at());
        let stepped = self.world.step(false);
        if stepped {
            self.check_last_step();
        }
        stepped
    }

    fn wait_until(&mut self, time: Time) {
        self.apply_deadlines_until(Some(time));
        self.requests.move_window(time);
        self.world.wait_until(time);
    }

    fn apply(&mut self, input: &Input) -> Result<Box<Step>, InputError> {
        self.world.apply(input, true)?;
        Ok(self.finish_recorded_step())
    }

    fn scene(&self) -> Scene {
        let world = &self.world;
        let spec = &self.spec;
        let mut scene = self.with_requests(world.scene(&self.violations, self.service()));
        let waiting = world.waiting_clients(&self.requests);
        for node in &mut scene.nodes {
            node.beliefs = spec.beliefs(world, node.id);
            node.standing = spec.standing(world, node.id);
            node.panels.extend(spec.node_panels(world, node.id));
            node.caption = spec.caption(world, node);
            if waiting.contains(&node.id) {
                node.caption = node.caption.take().map(faultline_sim::NodeCaption::waiting);
            }
        }

        scene.metrics = <dyn Run>::metrics(self);
        scene.panels = spec.panels(world);
        scene.stage = spec.stage(world);
        scene.drawing = spec.drawing(world, &self.requests);
        scene
    }

    fn outline(&self) -> Scene {
        self.with_requests(self.world.outline(&self.violations, self.service()))
    }

    fn outline_with_messages(&self) -> Scene {
        let mut scene = self.outline();
        scene.messages = self.world.scene_messages();
        scene
    }

    fn applies(&self, claim: &str) -> bool {
        self.spec.applies(claim, &self.world)
    }

    fn readings(&self) -> &'static [Reading] {
        S::list()
    }

    fn read(&self, reading: &Reading, arguments: &[Fact]) -> Option<Fact> {
        if let Some(index) = S::list().element_offset(reading) {
            let value = self.spec.read_at(index, arguments, &self.world);
            // A selector always has a value, which may be no node.
            return value.or_else(|| {
                (reading.kind == ReadingKind::Selector).then(|| Fact::Nodes(Vec::new()))
            });
        }

        let violations = self.violations.len();
        Observers { requests: &self.requests, violations }.read_common(reading, &self.world)
    }

    fn service(&self) -> Service {
        let judged = self.world.ledger().service().map(|it| match self.requests.audience() {
            // The window may have moved since the last assessment.
            Audience::Crowd(_) => Service { failed: it.failed, ..self.requests.service() },
            _ => it.clone(),
        });

        judged.unwrap_or_else(|| match self.spec.audience(&self.world) {
            Audience::Dependents => self.spec.service(&self.world),
            Audience::Clients(..) | Audience::Items(..) | Audience::Crowd(_) => {
                self.requests.service()
            }
        })
    }

    fn failures(&self) -> &[(Time, Time)] {
        self.world.ledger().failures()
    }

    fn requests(&self) -> &RequestLog {
        &self.requests
    }

    fn user_count(&self) -> faultline_sim::UserCount {
        let mut count = self.world.user_count(&self.requests);
        // The log does not see the users that a lab follows by itself.
        for (state, number) in
            [(UserState::Idle, &mut count.idle), (UserState::Waiting, &mut count.waiting)]
        {
            if self.requests.audience() == Audience::Dependents
                && let Some(reported) = self.spec.dependents_in(state, &self.world)
            {
                *number = count.served.min(reported);
                count.served -= *number;
            }
        }
        count
    }

    fn verbs(&self, node: NodeId) -> Vec<faultline_sim::stage::SuggestedAction> {
        self.spec.verbs(&self.world, node)
    }

    fn speed_change(&self, node: NodeId) -> Option<faultline_sim::SpeedChange> {
        self.world.speed_change(node)
    }

    fn timeout(&self) -> Span {
        self.spec.timeout(&self.world)
    }

    fn claims(&self) -> Vec<Claim> {
        self.spec.claims(&self.world, &self.requests)
    }

    fn violations(&self) -> &[Violation] {
        &self.violations
    }

    fn faults(&self) -> Vec<FaultRecord> {
        self.world.ledger().faults().cloned().collect()
    }

    fn digest(&self) -> String {
        self.world.digest().text()
    }

    fn kinds(&self) -> &'static [&'static str] {
        self.spec.kinds(&self.world)
    }

    fn is_kind(&self, kind: &str, name: &str) -> bool {
        kind == name || self.spec.interpreter().is_some_and(|it| it.is_generic_name(name, kind))
    }

    fn is_timeout(&self, timer: &str) -> bool {
        P::TIMEOUTS.iter().any(|name| timer.starts_with(name))
    }

    fn next_facts(&self) -> Option<faultline_sim::practice::Facts> {
        S::facts(&self.world.next_viewpoint()?)
    }

    fn has_fired(&self, rule: &str) -> bool {
        self.world.fired().any(|it| it.into() == rule)
    }

    fn decisions(&self) -> Vec<faultline_sim::decision::Decision> {
        self.world.decisions(self.requests.audience())
    }

    fn client_history(&self) -> Option<faultline_sim::linearizability::ClientHistory> {
        self.spec.client_history()
    }

    fn may_gain_field(&self, name: &str) -> bool {
        self.spec.may_gain_field(name, &self.world)
    }

    fn is_undecided(&self, claim: &str) -> bool {
        self.spec.is_undecided(claim)
    }

    fn request_records(&self) -> Option<Vec<faultline_sim::linearizability::RequestRecord>> {
        self.spec.request_records()
    }

    fn field_types(&self) -> faultline_sim::FieldTypes {
        S::FIELD_TYPES
    }

    fn order_search(&self) -> Option<faultline_sim::orders::System> {
        self.spec.order_search(&self.world)
    }

    fn program(&self) -> Option<faultline_sim::program::ProgramState> {
        Some(self.spec.interpreter()?.state(&self.world))
    }

    fn snapshot_weight(&self) -> usize {
        let programs = self.spec.interpreter().map_or(0, |it| it.snapshot_weight(&self.world));
        // Peers keep a record of each other, of about a message's size.
        let records = self.world.roster().ids().len().pow(2);
        self.world.in_flight() + programs + records
    }

    fn last_rules(&self) -> Option<(NodeId, u64)> {
        let mut rules = self.world.fired().peekable();
        let node = rules.peek().and(self.world.last().node)?;
        let mut digest = faultline_sim::Digest::default();
        // Hashing zeros leaves the empty digest unchanged, so prefix each rule with 1. Otherwise an enum's first
        // variant, whose discriminant is zero, would not change the digest.
        for rule in rules {
            std::hash::Hash::hash(&(1u8, rule), &mut digest);
        }
        Some((node, digest.value()))
    }

    fn deciding_lines(&self) -> &[&'static std::panic::Location<'static>] {
        self.world.deciding_lines()
    }

    fn firing_lines(&self) -> &[&'static std::panic::Location<'static>] {
        self.world.firing_lines()
    }

    fn is_network_manual(&self) -> bool {
        self.world.is_network_manual()
    }

    fn messages_in_flight(&self) -> usize {
        self.world.in_flight()
    }

    fn declare_settings(&mut self, settings: Vec<(&'static str, u64)>) {
        self.world.declare_settings(settings);
    }

    fn snapshot(&self) -> Box<dyn Run> {
        Box::new(self.clone())
    }
}
