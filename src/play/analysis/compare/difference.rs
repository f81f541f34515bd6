//! Finds where runs diverge: the first differing step, and the first differing outcome.

use crate::explain::names::words::format_clock;
use faultline_sim::{Cause, Change, Held, NodeId, Step, StepIndex, Time, tr, trn};

use super::{Runs, Side};

/// A summary of a run's state at one point in time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ComparedState {
    /// Number of running nodes that consider themselves the leader.
    pub leaders: u32,
    /// Whether the service is failing.
    pub failed: bool,
    /// Number of invariant violations so far.
    pub broken: u32,
}

/// The first step that differs between two runs.
#[derive(Clone, Debug, PartialEq)]
pub struct Difference {
    /// Index of the step. All earlier steps match.
    pub step: StepIndex,
    /// The time of the step. If the step occurs at different times in the two runs, this is the earlier time.
    pub time: Time,
    /// Two sentences that describe what happened: one for the first run, and one for the other run.
    pub told: [String; 2],
    /// The node that handled the step in each run.
    pub node: [Option<NodeId>; 2],
    /// For each of the two runs, whether it has a step at `time`.
    pub acts: [bool; 2],
}

/// The first time at which the runs have different outcomes.
#[derive(Clone, Debug, PartialEq)]
pub struct Divergence {
    /// The simulated time of the divergence.
    pub time: Time,
    /// The outcome of each run at that time.
    pub outcomes: Vec<ComparedState>,
}

impl Difference {
    /// Describes the difference, using `first` and `other` as the names of the runs.
    pub fn sentence(&self, first: &str, other: &str) -> String {
        let [here, there] = &self.told;
        let step = self.step;
        let when = format_clock(self.time);
        tr!("First difference: step {step} at {when}. {first}: {here} {other}: {there}")
    }
}

impl ComparedState {
    /// Describes the outcome, such as `two leaders, service fails`. The number of leaders is included only if `led` is
    /// true, which means that the lab has leaders.
    pub fn words(&self, led: bool) -> String {
        let mut words = Vec::new();
        if led {
            words.push(match self.leaders {
                0 => tr!("no leader").to_string(),
                1 => tr!("one leader").to_string(),
                2 => tr!("two leaders").to_string(),
                many => trn!(many, "{many} leader", "{many} leaders"),
            });
        }

        // A run without a failure need not work: its users may be waiting.
        if self.failed {
            words.push(tr!("service fails").into());
        } else if !led && self.broken == 0 {
            words.push(tr!("no failure now").into());
        }

        match self.broken {
            0 => {}
            count => {
                words.push(trn!(count, "an invariant is broken", "{count} invariants are broken"))
            }
        }
        words.join(", ")
    }
}

impl Side {
    pub(super) fn outcome_at(&self, time: Time) -> ComparedState {
        let run = self.session.run_at_end();
        let failures = run.failures();
        let begun = failures.partition_point(|(start, _)| *start <= time);
        let is_lasting = begun == failures.len() && run.service().failed;
        let failed = failures[..begun].last().is_some_and(|(_, end)| time < *end || is_lasting);

        let sample = self.session.leadership().at(time);
        ComparedState { leaders: sample.leaders, broken: sample.broken, failed }
    }

    /// Returns the times at which the outcome may have changed, in no order.
    fn change_times(&self) -> impl Iterator<Item = Time> {
        let failures = self.session.run_at_end().failures().iter();
        self.session.leadership().change_times().chain(failures.flat_map(|it| [it.0, it.1]))
    }
}

impl Runs {
    /// Returns the first recorded time at which the runs' outcomes differ. Runs start up at different speeds, so a
    /// divergence before the first action is reported only if the runs do not diverge after that action.
    pub fn first_divergence(&self) -> Option<Divergence> {
        let known = self.sides.iter().map(Side::computed_until).min()?;
        let mut times: Vec<Time> = self.sides.iter().flat_map(Side::change_times).collect();
        times.retain(|time| *time <= known);
        times.sort();

        let divergence = |time: &Time| {
            let outcomes: Vec<ComparedState> =
                self.sides.iter().map(|it| it.outcome_at(*time)).collect();
            let differs = outcomes.iter().any(|it| *it != outcomes[0]);
            differs.then_some(Divergence { time: *time, outcomes })
        };
        let acted = times.partition_point(|time| Some(*time) < self.first_action_time());
        times[acted..].iter().chain(&times[..acted]).find_map(divergence)
    }
}

/// Searches the steps that both runs have computed so far for the first difference. Returns false if more than
/// `max_steps` remained, so that another call must continue.
pub(super) fn find_difference(first: &mut Side, other: &mut Side, max_steps: u64) -> bool {
    if other.first_difference.is_some() {
        return true;
    }

    let both = first.session.end().0.min(other.session.end().0);
    let end = both.min(other.matching_steps.saturating_add(max_steps));
    while other.matching_steps < end {
        let until = end.min(other.matching_steps + 256);
        let range = other.matching_steps..until;
        let ours = first.session.steps(range.clone());
        let theirs = other.session.steps(range.clone());
        match ours.iter().zip(&theirs).position(|(one, two)| !steps_match(one, two)) {
            Some(index) => {
                other.matching_steps += index as StepIndex;
                other.first_difference = describe_difference(first, other);
                return true;
            }
            None => other.matching_steps = until,
        }
    }

    if end == both {
        other.first_difference = describe_difference(first, other);
    }
    end == both
}

/// Describes the first step after the matching prefix, or returns `None` if a run has not reached it yet.
fn describe_difference(first: &mut Side, other: &mut Side) -> Option<Difference> {
    let step = other.matching_steps;
    let ours = first.session.step_at(step);
    let theirs = other.session.step_at(step);
    let times = [ours.as_ref().map(|step| step.time), theirs.as_ref().map(|step| step.time)];
    let time = times.into_iter().flatten().min()?;

    // A run that has not been computed up to this time may still produce the same step, so there is no difference to
    // report yet.
    let known = |own: Option<Time>, side: &Side| own.is_some() || side.computed_until() > time;
    if !known(times[0], first) || !known(times[1], other) {
        return None;
    }

    let acts = times.map(|own| own == Some(time));
    let describe = |step: Option<&Step>, side: &Side| match step {
        Some(step) if step.time == time => side.session.sentence(step),
        Some(step) => {
            let next = side.session.sentence(step);
            let when = format_clock(step.time);
            tr!("Nothing happens then. The next event is at {when}: {next}")
        }
        None => tr!("Nothing happens then.").to_string(),
    };

    let told = [describe(ours.as_deref(), first), describe(theirs.as_deref(), other)];
    let node = [ours.and_then(|step| step.node), theirs.and_then(|step| step.node)];
    Some(Difference { step, time, told, node, acts })
}

/// Returns whether two steps are externally equal: same node, time, cause, notable changes, and kinds and recipients of
/// sent messages. Rules and other state are ignored, because they differ between variants.
fn steps_match(one: &Step, two: &Step) -> bool {
    let sent = |step: &Step| {
        let sent = step.sent.iter().map(|sent| (sent.message.kind, sent.message.to));
        sent.collect::<Vec<_>>()
    };
    (one.time, one.node) == (two.time, two.node)
        && causes_match(&one.cause, &two.cause)
        && notable_changes(one).eq(notable_changes(two))
        && sent(one) == sent(two)
}

fn notable_changes(step: &Step) -> impl Iterator<Item = (&'static str, String)> {
    let counts = |change: &&Change| change.notable || change.field == "role";
    step.changes.iter().filter(counts).map(|change| (change.field, change.new.to_string()))
}

fn causes_match(one: &Cause, two: &Cause) -> bool {
    match (one, two) {
        (Cause::Start, Cause::Start) => true,
        (Cause::Deliver(one), Cause::Deliver(two)) => (one.kind, one.from) == (two.kind, two.from),
        (Cause::Timer(one), Cause::Timer(two)) => one == two,
        (Cause::Input { input: one, .. }, Cause::Input { input: two, .. }) => one == two,
        (
            Cause::Undelivered { message: one, why: lost },
            Cause::Undelivered { message: two, why },
        ) => (one.kind, one.from, lost) == (two.kind, two.from, why),
        (Cause::Held(Held::Message(one)), Cause::Held(Held::Message(two))) => one.kind == two.kind,
        (Cause::Held(Held::Timer(one)), Cause::Held(Held::Timer(two))) => one == two,
        (
            Cause::Start
            | Cause::Deliver(_)
            | Cause::Timer(_)
            | Cause::Input { .. }
            | Cause::Undelivered { .. }
            | Cause::Held(_),
            _,
        ) => false,
    }
}
