//! Side-by-side comparison of runs on a shared clock.
//!
//! [`Runs`] plays up to four [`SideSetup`]s together. It can compare runs that were forked from each other by
//! acting in the past, one script under several setups (variant, parameter or seed), or one script in two labs. Each
//! side has its own session. Time advances in all sessions together, and the learner's actions apply to all sessions.
//! The results are computed from the runs: the first [difference](Difference), the [outcome](Outcome) over time, the
//! [score](Score), its [`Luck`] and the [metrics](Figure). An [`Alternative`] compares the learner's own run with its
//! replays, and a [`Question`] is a lab's written alternative.

mod actions;
mod address;
mod alternative;
mod designs;
mod difference;
mod luck;
mod metrics;
mod playback;
mod question;
mod rehearsal;
mod request;
mod score;
mod shorthand;
mod table;
mod undo;

use faultline_kit::pair::Pair;
use faultline_sim::{NodeId, SharedSort, Span, StepIndex, Time, tr};

use crate::replay::PastActions;
use crate::script::{Action, Line, Script, TIME_MAX, Trigger};
use crate::session::KnownRun;
use crate::{ActionFilter, CHANGE_MAX, Halt, STEPS_MAX, Session};

pub use actions::ActionResults;
pub use address::OwnRun;
pub use alternative::Alternative;
pub use designs::DesignBaseline;
pub use difference::{ComparedState, Difference, Divergence};
pub use luck::{DRAWS, Dot, Dots, Luck};
pub use metrics::{Figure, FigureCell, NOT_APPLICABLE};
pub use playback::Move;
pub use question::{ExpectedChange, Question, QuestionSide};
pub use rehearsal::Skipped;
pub use request::ComparisonRequest;
pub use score::{Score, ScoreRow};
pub use table::{AspectRow, Measured, MeasuredRun, Sweep};
pub use undo::Reversal;

use rehearsal::Rehearsal;
use score::WindowStart;

/// Maximum number of runs in a comparison.
pub const SIDES_MAX: usize = 4;

/// Simulated time for which runs are precomputed beyond the end of their scripts, so that they can settle.
const SETTLE_TIME: Span = Span::from_secs(3);

/// The simulated time at which precomputing a run stops. The limit does not apply while the run's script is waiting for
/// a later, fixed time.
const PRECOMPUTE_TIME_MAX: Time = Time(60_000_000);

/// Step limit for precomputing a run beyond [`PRECOMPUTE_TIME_MAX`].
const PRECOMPUTE_STEPS_MAX: StepIndex = 200_000;

/// The name and script of one side of a comparison.
#[derive(Clone, PartialEq)]
pub struct SideSetup {
    /// Display name, such as `First run`, `as-printed` or `Bully`.
    pub name: String,
    /// Short description of how this side differs from the first. It is empty if the name is enough.
    pub what: String,
    /// The script that this side plays, including its setup.
    pub script: Script,
    source: SideSource,
}

/// The origin of a side's run.
#[derive(Clone, PartialEq)]
enum SideSource {
    /// The side's script.
    Script,
    /// The same, in a run that has been computed already.
    Known(KnownRun),
    /// The actions of another run. The script has only the setup.
    Replay(PastActions),
}

impl SideSetup {
    /// Creates a side that follows a script.
    pub fn new(name: String, what: String, script: Script) -> SideSetup {
        SideSetup { name, what, script, source: SideSource::Script }
    }
}

/// How the sides of a comparison are related.
#[derive(Clone, Copy, PartialEq)]
pub enum ComparisonKind {
    /// The same setup with different actions.
    Runs,
    /// The same script with different setups of one lab.
    Setups,
    /// The same script in two labs.
    Labs(&'static Pair),
}

/// One to four runs that share a clock.
pub struct Runs {
    /// How the sides are related.
    pub kind: ComparisonKind,
    sides: Vec<Side>,
    /// Number of actions applied so far. Actions are numbered from 1, so this is also the latest action's number.
    action_count: u32,
    /// The time up to which the runs are precomputed, once it is known.
    precompute_target: Option<Time>,
    /// The setups with which the runs repeat one that the learner has made. They then end where that ends.
    alternative: Option<Alternative>,
    /// The replays that must still become the scripts of their sides.
    rehearsals: Vec<Rehearsal>,
    /// The question that names the sides and chooses the measures.
    question: Option<Question>,
    /// The actions that a side could not take.
    skipped: Vec<Skipped>,
    /// For each side, the time at which its measures begin, and its totals then.
    window_starts: Vec<(Time, WindowStart)>,
}

/// One run in a comparison.
pub struct Side {
    /// Display name, from [`SideSetup::name`].
    pub name: String,
    /// Short description, from [`SideSetup::what`].
    pub what: String,
    session: Session,
    /// Number of initial steps known to match the first side.
    matching_steps: StepIndex,
    first_difference: Option<Difference>,
}

impl Runs {
    /// Starts a run for each side. Fails if there are fewer than two sides or a setup is invalid.
    pub fn new(kind: ComparisonKind, parts: &[SideSetup]) -> Result<Runs, String> {
        if parts.len() < 2 {
            return Err(tr!("A comparison needs at least two runs").into());
        }
        let parts = &parts[..parts.len().min(SIDES_MAX)];
        let sides = parts.iter().map(Side::new).collect::<Result<Vec<Side>, String>>()?;

        let mut rehearsals = Vec::new();
        for (side, part) in parts.iter().enumerate() {
            if let SideSource::Replay(actions) = &part.source {
                rehearsals.push(Rehearsal::new(side, &part.script.setup, actions.clone())?);
            }
        }
        Ok(Runs { rehearsals, ..Runs::of_sides(kind, sides) })
    }

    /// Starts the runs of a request. Fails like [`Runs::new`].
    pub fn open(request: &ComparisonRequest) -> Result<Runs, String> {
        let mut runs = Runs {
            alternative: request.alternative.clone(),
            question: request.question.clone(),
            skipped: request.skipped.clone(),
            ..Runs::new(request.kind, &request.parts)?
        };
        runs.name_sides();
        Ok(runs)
    }

    /// Wraps a single session as a comparison with one side.
    pub fn of_one(session: Session) -> Runs {
        Runs::of_sides(
            ComparisonKind::Runs,
            vec![Side::from_session(String::new(), String::new(), session)],
        )
    }

    fn of_sides(kind: ComparisonKind, sides: Vec<Side>) -> Runs {
        Runs {
            kind,
            sides,
            action_count: 0,
            precompute_target: None,
            alternative: None,
            rehearsals: Vec::new(),
            question: None,
            skipped: Vec::new(),
            window_starts: Vec::new(),
        }
    }

    /// Puts all runs into the current language, and takes their new names from `parts`.
    pub fn retranslate(&mut self, parts: &[SideSetup]) {
        for (side, part) in self.sides.iter_mut().zip(parts) {
            side.name = part.name.clone();
            side.what = part.what.clone();
        }
        self.sides.iter_mut().for_each(|side| side.session.retranslate());
        self.name_sides();

        let Some((first, others)) = self.sides.split_first_mut() else { return };
        for other in others {
            if other.first_difference.take().is_some() {
                difference::find_difference(first, other, u64::MAX);
            }
        }
    }

    /// Returns the sides in display order.
    pub fn sides(&self) -> &[Side] {
        &self.sides
    }

    /// Returns a side's session for inspection. The reference is mutable because full step records are computed on
    /// demand.
    pub fn session(&mut self, side: usize) -> &mut Session {
        &mut self.sides[side].session
    }

    /// Returns the current playback time, which all sides share.
    pub fn clock(&self) -> Time {
        self.sides.iter().map(|side| side.session.clock()).max().unwrap_or(Time::ZERO)
    }

    /// Returns the latest time that any side has computed.
    pub fn end(&self) -> Time {
        self.sides.iter().map(|side| side.session.end().1).max().unwrap_or(Time::ZERO)
    }

    /// Precomputes all runs until shortly after their scripts end, so that they can be shown in full. Each call runs
    /// about `max_steps` steps. Returns true when finished, with the clock at the end.
    pub fn prepare(&mut self, max_steps: u64) -> bool {
        let mut left = max_steps;
        if !self.rehearse(&mut left) {
            return false;
        }
        for side in self.sides.iter_mut().filter(|side| !side.is_precomputed()) {
            if !side.advance_until(TIME_MAX, &mut left, Side::is_precomputed) {
                return false;
            }
        }
        self.name_sides();

        let settle = if self.is_replay() || self.kind == ComparisonKind::Runs {
            Span::ZERO
        } else {
            SETTLE_TIME
        };
        let through = self.sides.iter().map(|side| side.script_end()).max().unwrap_or(Time::ZERO);

        // Compute the target time only once. Otherwise every later call would add the settling time again.
        let end = self.end().max(self.design_end().unwrap_or(Time::ZERO));
        let ready_at = *self.precompute_target.get_or_insert((through + settle).max(end));
        self.advance(ready_at, &mut left)
    }

    /// Returns the share of the preparation that is done, if the request names the time at which it ends.
    pub fn progress(&self, request: &ComparisonRequest) -> Option<f64> {
        let end = request.at?.0.max(1) as f64;
        let share = |time: Time| (time.0 as f64 / end).min(1.0);
        let parts = request.parts.iter().zip(&self.sides);
        let pending = parts.filter(|(part, _)| !matches!(part.source, SideSource::Known(_)));

        let shares: Vec<f64> = pending.map(|(_, side)| share(side.computed_until())).collect();
        Some(shares.iter().sum::<f64>() / shares.len().max(1) as f64)
    }

    /// Returns the time at which the last of the scripts has stopped, if each has a `stop`.
    pub fn stop_time(&self) -> Option<Time> {
        let stop = |side: &Side| {
            let lines = &side.session.followed()?.lines;
            side.session.line_completed_at(lines.iter().position(|it| it.act == Action::Stop)?)
        };
        self.sides.iter().map(stop).try_fold(Time::ZERO, |last, time| Some(last.max(time?)))
    }

    /// Returns whether the runs have had different actions, or have different faults of their setups.
    pub fn have_different_faults(&self) -> bool {
        let actions = |side: &Side| {
            let inputs = side.session.inputs();
            inputs.map(|it| (it.time, std::mem::discriminant(&it.input))).collect::<Vec<_>>()
        };
        let flaws = |side: &Side| {
            side.session.run_at_end().faults().iter().filter(|it| it.flaw.is_some()).count()
        };

        let [first, others @ ..] = &self.sides[..] else { return false };
        others.iter().any(|it| {
            self.kind == ComparisonKind::Runs
                || actions(it) != actions(first)
                || flaws(it) != flaws(first)
        })
    }

    /// Returns the time of the first action in any run.
    fn first_action_time(&self) -> Option<Time> {
        self.sides.iter().filter_map(|side| Some(side.session.inputs().next()?.time)).min()
    }

    // ---- navigation ----

    /// Seeks all runs to `time`, computing at most about `max_steps` new steps. Returns true once all runs have reached
    /// `time`.
    pub fn seek(&mut self, time: Time, max_steps: u64) -> bool {
        let mut left = max_steps;
        self.advance(time, &mut left)
    }

    /// Returns the time of the next event in any run, or `None` if no events remain.
    pub fn next_at(&self) -> Option<Time> {
        self.sides.iter().filter_map(|side| side.session.next_at()).min()
    }

    /// Advances to the next event in any run. Returns false if no events remain.
    pub fn step(&mut self) -> bool {
        let Some(next) = self.next_at() else { return false };
        self.seek(next, u64::MAX);
        true
    }

    /// Seeks back to the latest event before the current time.
    pub fn back(&mut self) {
        let now = self.clock();
        let last = self.sides.iter().filter_map(|side| side.last_event_before(now)).max();
        self.seek(last.unwrap_or(Time::ZERO), u64::MAX);
    }

    /// Advances to the next turning point in any run. The clock advances by at most [`CHANGE_MAX`].
    pub fn next_change(&mut self) -> Halt {
        let changed = self.step_until(|_, session, from| {
            let turning = session.marks().turning_from(from);
            turning.is_some_and(|step| step < session.position())
        });
        if changed { Halt::There } else { Halt::Unchanged }
    }

    /// Advances to the next delivery or loss of a message in any run. The clock advances by at most [`CHANGE_MAX`]. If
    /// `node` is given, only two kinds of message count: messages addressed to `node`, and messages that `node` sent
    /// and that were lost.
    pub fn next_message(&mut self, node: Option<NodeId>) {
        self.step_until(|_, session, from| {
            session.last_delivery(from..session.position(), node).is_some()
        });
    }

    /// Seeks back to the previous delivery or loss of a message, or to the start if there is none.
    pub fn last_message(&mut self, node: Option<NodeId>) {
        let Some(before) = self.clock().0.checked_sub(1).map(Time) else { return };
        let last = self.sides.iter_mut().filter_map(|Side { session, .. }| {
            let past = 0..session.marks().after(before);
            let step = session.last_delivery(past, node)?;
            Some(session.marks().get(step)?.time)
        });
        let last = last.max().unwrap_or(Time::ZERO);
        self.seek(last, u64::MAX);
    }

    /// Advances to the next event of `node` on the given side. The clock advances by at most [`CHANGE_MAX`].
    pub(crate) fn next_event_of(&mut self, side: usize, node: NodeId) {
        self.step_until(|index, session, from| {
            let mut passed = session.marks().range(from..session.position());
            index == side && passed.any(|(_, mark)| mark.node == Some(node))
        });
    }

    /// Steps until `is_met` returns true for some side. The closure receives the side's index, its session and its
    /// position before the step. Returns false if no side meets the condition within [`CHANGE_MAX`].
    fn step_until(&mut self, is_met: impl Fn(usize, &mut Session, StepIndex) -> bool) -> bool {
        let until = self.clock() + CHANGE_MAX;
        while self.clock() < until {
            let from: Vec<StepIndex> =
                self.sides.iter().map(|side| side.session.position()).collect();
            if !self.step() {
                return false;
            }
            let mut sides = self.sides.iter_mut().zip(from).enumerate();
            if sides.any(|(index, (side, from))| is_met(index, &mut side.session, from)) {
                return true;
            }
        }
        false
    }

    fn advance(&mut self, time: Time, left: &mut u64) -> bool {
        // Start with the side that is furthest behind, so that every side makes progress even if the step budget runs
        // out on every call.
        let mut order: Vec<usize> = (0..self.sides.len()).collect();
        let clock = |side: &usize| self.sides[*side].session.clock();
        order.shared_sort_by_key(clock);

        let max_steps = *left;
        let mut has_reached = true;
        for side in order {
            has_reached &= self.sides[side].advance(time, left);
        }
        self.find_differences(max_steps) && has_reached
    }

    /// Applies an action filter to all runs from now on.
    pub fn forbid(&mut self, forbids: &ActionFilter) {
        self.sides.iter_mut().for_each(|side| side.session.forbid(forbids.clone()));
    }

    // ---- internals ----

    /// Compares up to `max_steps` of each side's newly computed steps with those of the first side. Returns whether
    /// that was enough.
    fn find_differences(&mut self, max_steps: u64) -> bool {
        // A question is answered by its measures, and this search needs the text of every step.
        self.question.is_some() || self.find_first_differences(max_steps)
    }

    /// Looks for the [first difference](Side::differs) of each side in up to `max_steps` further steps, unless the labs
    /// differ. Returns whether that was enough.
    pub fn find_first_differences(&mut self, max_steps: u64) -> bool {
        if matches!(self.kind, ComparisonKind::Labs(_)) {
            return true;
        }

        let [first, others @ ..] = self.sides.as_mut_slice() else { return true };
        let mut is_finished = true;
        for other in others {
            is_finished &= difference::find_difference(first, other, max_steps);
        }
        is_finished
    }
}

impl Side {
    fn new(part: &SideSetup) -> Result<Side, String> {
        let SideSetup { name, what, script, source } = part;
        let session = match source {
            SideSource::Known(run) => run.session(),
            SideSource::Script | SideSource::Replay(_) => {
                Session::play_script(script).map_err(|why| format!("{name}: {why}"))?
            }
        };
        Ok(Side::from_session(name.clone(), what.clone(), session))
    }

    fn from_session(name: String, what: String, session: Session) -> Side {
        Side { name, what, session, matching_steps: 0, first_difference: None }
    }

    /// Returns this side's session.
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// Returns the run's outcome at the current time.
    pub fn outcome(&self) -> ComparedState {
        self.outcome_at(self.session.clock())
    }

    fn computed_until(&self) -> Time {
        self.session.end().1
    }

    /// Returns the first step that differs from the first side, if one has been found.
    pub fn differs(&self) -> Option<&Difference> {
        self.first_difference.as_ref()
    }

    /// Returns whether precomputation is finished, because the script has ended or a limit was reached.
    fn is_precomputed(&self) -> bool {
        let is_in_reach = |next| next <= self.precompute_limit();
        self.session.waits_for().is_none()
            || !self.session.next_at().is_some_and(is_in_reach)
            || self.session.position() >= STEPS_MAX
    }

    /// Returns the time limit for precomputation. If the script is waiting for a fixed time, precomputation may
    /// continue until that time, however late it is. If the script is waiting for a condition, the normal limit
    /// applies, because the condition may never become true.
    fn precompute_limit(&self) -> Time {
        let timed = |line: &Line| matches!(line.trigger, Trigger::At(_) | Trigger::After(_));
        let is_timed_line_pending = self.session.waits_for().is_some_and(timed);
        if is_timed_line_pending && self.session.position() < PRECOMPUTE_STEPS_MAX {
            TIME_MAX
        } else {
            PRECOMPUTE_TIME_MAX
        }
    }

    fn script_end(&self) -> Time {
        self.session.end().1.min(PRECOMPUTE_TIME_MAX)
    }

    /// Advances the run to `time`. Returns false if the step budget `left` ran out.
    fn advance(&mut self, time: Time, left: &mut u64) -> bool {
        if time < self.computed_until() {
            self.session.seek_time(time);
            return true;
        }

        let has_arrived =
            self.advance_until(time, left, |side| side.session.position() >= STEPS_MAX);
        if has_arrived && self.session.position() < STEPS_MAX {
            // A request's deadline may pass after the last step, which changes the outcome without any step.
            self.session.seek_time(time);
        }
        has_arrived
    }

    /// Processes the new events up to `time`, or until `is_done`. Returns false if the step budget `left` ran out.
    fn advance_until(&mut self, time: Time, left: &mut u64, is_done: fn(&Side) -> bool) -> bool {
        if self.session.clock() < self.computed_until() {
            self.session.seek_time(self.computed_until());
        }

        let next =
            |side: &Side| side.session.next_at().filter(|due| *due <= time && !is_done(side));
        while let Some(due) = next(self).filter(|_| *left > 0) {
            let before = self.session.position();
            self.session.play_through(due);
            *left = left.saturating_sub((self.session.position() - before).max(1));
        }
        next(self).is_none()
    }

    fn last_event_before(&self, now: Time) -> Option<Time> {
        let before = Time(now.0.checked_sub(1)?);
        let last = self.session.marks().after(before).checked_sub(1)?;
        Some(self.session.marks().get(last)?.time)
    }
}
