//! Navigation: stepping, playing and seeking, forwards and backwards.

use std::ops::Range;
use std::rc::Rc;

use faultline_sim::{Cause, Look, NodeId, Span, Step, StepIndex, Time, tr};

use super::{Halt, MoveResult, SavedRun, Session};
use crate::MarkKind;
use crate::script::run::{PlaybackEvent, Recording, ScriptedInput, process_next_due};
use crate::script::{Action, TIME_MAX};
use crate::session::history::Recorded;

/// Maximum simulated time to advance when looking for the next turning point.
pub const CHANGE_MAX: Span = Span::from_secs(10);

/// Maximum number of steps in a single move.
pub const STEPS_PER_MOVE_MAX: u64 = 50_000;

/// Maximum number of steps computed at once after editing the past, or when opening a run at a later position.
/// Computing this many steps takes less than a second on a slow machine.
pub const REPLAY_MAX: u64 = 150_000;

/// Maximum number of steps in a run.
pub const STEPS_MAX: StepIndex = 1_000_000;

/// Number of steps that a browser plays in less than a tenth of a second. At a high load, it ends a lab's warm-up, the
/// look-ahead after an action, and a *Step* that finds no news.
pub(crate) const STEPS_PER_PRESS: StepIndex = 15_000;

/// Time for which a cluster serves its clients before its lab opens.
const CLUSTER_WARM_UP: Span = Span::from_ms(1_200);

impl Session {
    /// Takes one step forward.
    pub fn step(&mut self) -> MoveResult {
        self.step_forward_while(STEPS_PER_MOVE_MAX, |_| SeekControl::Stop)
    }

    /// Like [`Session::steps`], for a view that shows no text: the steps may be only
    /// [outlines](faultline_kit::Run::step_outline).
    pub fn outlines(&mut self, range: Range<StepIndex>) -> Vec<Rc<Step>> {
        self.history_mut().outlines(range)
    }

    /// Goes back by one step.
    pub fn step_back(&mut self) -> MoveResult {
        self.seek_step(self.position().saturating_sub(1))
    }

    /// Advances to the next delivery or loss of a message. If `node` is given, stops only at a delivery to `node`, or at
    /// the loss of a message to or from `node`.
    pub fn step_to_delivery(&mut self, node: Option<NodeId>) -> MoveResult {
        self.step_forward_while(STEPS_PER_MOVE_MAX, |step| {
            if is_delivery(step, node) { SeekControl::Stop } else { SeekControl::Continue }
        })
    }

    /// Seeks back to the previous [delivery or loss](Session::step_to_delivery), or to the start if there is none.
    pub(crate) fn back_to_delivery(&mut self, node: Option<NodeId>) -> MoveResult {
        let met = self.last_delivery(0..self.position().saturating_sub(1), node);
        self.seek_step(met.map_or(0, |step| step + 1))
    }

    /// Returns the last [delivery or loss](Session::step_to_delivery) among `steps`.
    pub fn last_delivery(
        &mut self,
        steps: Range<StepIndex>,
        node: Option<NodeId>,
    ) -> Option<StepIndex> {
        steps.rev().find(|&step| {
            let kind = self.marks().get(step).map(|mark| mark.kind);
            let delivery = matches!(kind, Some(MarkKind::Deliver | MarkKind::Undelivered));
            delivery && self.step_at(step).is_some_and(|step| is_delivery(&step, node))
        })
    }

    /// Advances to the next event of `node`.
    pub(crate) fn step_to_event_of(&mut self, node: NodeId) -> MoveResult {
        self.step_forward_while(STEPS_PER_MOVE_MAX, |step| {
            if step.node == Some(node) { SeekControl::Stop } else { SeekControl::Continue }
        })
    }

    /// Advances to the next turning point, by at most [`CHANGE_MAX`].
    pub fn step_to_change(&mut self) -> MoveResult {
        self.step_to_change_within(CHANGE_MAX)
    }

    /// Advances to the next turning point, by at most `span`.
    pub(crate) fn step_to_change_within(&mut self, span: Span) -> MoveResult {
        let until = self.clock() + span;
        if let Some(known) = self.marks().turning_from(self.position())
            && self.marks().get(known).is_some_and(|mark| mark.time <= until)
        {
            return self.seek_step(known + 1);
        }

        let mut changed = false;
        let moved = self.step_forward_until(until, STEPS_PER_MOVE_MAX, |step| {
            changed = step.is_turning_point();
            if changed { SeekControl::Stop } else { SeekControl::Continue }
        });
        let unchanged = moved.halt == Halt::There && !changed;
        MoveResult { halt: if unchanged { Halt::Unchanged } else { moved.halt }, ..moved }
    }

    /// Advances the clock by `span`, running at most `max_steps` steps.
    pub fn play_for(&mut self, span: Span, max_steps: u64) -> MoveResult {
        let until = self.clock() + span;
        self.step_forward_until(until, max_steps, |_| SeekControl::Continue)
    }

    /// Plays until the followed script stops or has no lines left, running at most `max_steps` steps.
    pub fn follow_script(&mut self, max_steps: u64) -> MoveResult {
        let from = self.current_position();
        let (end, _) = self.end();
        self.move_to_step(end);

        let mut left = max_steps;
        let halt = loop {
            if self.waits_for().is_none() {
                break Halt::There;
            }
            if left == 0 {
                break Halt::Busy;
            }

            left -= 1;
            match self.step().halt {
                Halt::There | Halt::Unchanged => {}
                halt @ (Halt::Quiet | Halt::Busy | Halt::Stop | Halt::Full) => break halt,
            }
        };

        MoveResult { from, to: self.current_position(), halt }
    }

    /// Seeks to `time`, processing all events due by then. Computes new steps if necessary.
    pub fn seek_time(&mut self, time: Time) -> MoveResult {
        let from = self.current_position();
        let known = self.marks().after(time);
        self.move_to_computed(known, time);
        let moved = self.step_forward_until(time, STEPS_PER_MOVE_MAX, |_| SeekControl::Continue);
        MoveResult { from, ..moved }
    }

    /// Like [`seek_time`](Session::seek_time), however many steps that takes. Fails if the run reaches its size limit
    /// before that time.
    pub fn seek_time_fully(&mut self, time: Time) -> Result<(), String> {
        loop {
            match self.seek_time(time).halt {
                Halt::Busy => {}
                Halt::Full => {
                    return Err(tr!(
                        "the run reaches its size limit at {time}: choose an earlier time",
                        time = self.clock()
                    ));
                }
                Halt::There | Halt::Unchanged | Halt::Quiet | Halt::Stop => return Ok(()),
            }
        }
    }

    /// Moves to `time` in either direction, past any `stop` that does not end the run.
    pub fn play_through(&mut self, time: Time) -> Halt {
        if time < self.clock() {
            return self.seek_time(time).halt;
        }
        loop {
            match self.step_forward_until(time, STEPS_MAX, |_| SeekControl::Continue).halt {
                Halt::Stop if !self.is_over() => {}
                halt => return halt,
            }
        }
    }

    /// Takes the next step if it is due by `time`, like [`play_through`](Session::play_through). Otherwise moves the
    /// clock there, and returns false.
    pub(crate) fn step_if_due(&mut self, time: Time) -> bool {
        let position = self.position();
        loop {
            let halt = self.step_forward_until(time, 1, |_| SeekControl::Stop).halt;
            if halt != Halt::Stop || self.is_over() || self.position() > position {
                return self.position() > position;
            }
        }
    }

    /// Restores a saved position and clock. The clock may be later than the last step.
    pub fn back_to(&mut self, (position, clock): (StepIndex, Time)) {
        self.seek_step(position);
        if self.clock() < clock {
            self.seek_time(clock);
        }
    }

    /// Seeks to a position, computing new steps if necessary.
    pub fn seek_step(&mut self, position: StepIndex) -> MoveResult {
        let from = self.current_position();
        self.move_to_step(position.min(self.end().0));
        if self.position() == position {
            return MoveResult { from, to: self.current_position(), halt: Halt::There };
        }
        let moved = self.step_forward_while(STEPS_PER_MOVE_MAX, |step| {
            if step.index + 1 == position { SeekControl::Stop } else { SeekControl::Continue }
        });
        MoveResult { from, ..moved }
    }

    /// Seeks to `position`, at which a run is being opened. Ignores any `stop` on the way, and computes at most
    /// [`REPLAY_MAX`] new steps. A `stop` at the destination itself is consumed, so that playback can continue.
    pub fn seek_far(&mut self, position: StepIndex) {
        let position = position.min(self.end().0 + REPLAY_MAX);
        while matches!(self.seek_step(position).halt, Halt::Busy | Halt::Stop) {}
        let stops = self.waits_for().is_some_and(|line| line.act == Action::Stop);
        let due = self
            .script_progress()
            .and_then(|following| following.runner.next_due_time(self.run.as_ref()));
        if self.is_at_end() && stops && due.is_some() {
            self.process_next(&mut |_| SeekControl::Continue);
        }
    }

    /// Like [`seek_far`](Session::seek_far), and then moves the clock as near to `time` as it gets without a step.
    pub fn seek_exactly(&mut self, (position, time): (StepIndex, Time)) {
        self.seek_far(position);
        if self.position() != position {
            return;
        }

        let time = time.max(self.marks().time_at(position));
        self.move_to_computed(position, time);
        if self.step_if_due(time) {
            let due = self.clock();
            self.move_to_step(position);
            self.run.wait_until(due);
        }
    }

    /// Advances until the system works and every server's beliefs are correct, so that the user first sees a working system
    /// to break. A system that works from the start is advanced by one second. So that a lab's own picture is not
    /// empty, its run is also advanced to the first answer, by at most ten seconds. A cluster with clients runs a little
    /// longer, so that its logs hold their first few requests.
    pub fn run_until_healthy(&mut self) {
        self.seek_time(Time::ZERO);
        if self.is_network_manual() {
            return;
        }

        let goal = self.lab().recovers_to;
        let works = |session: &Session| {
            let scene = session.scene();
            let own = scene.nodes.iter().filter(|node| node.view.look != Look::Client);
            let know = own.flat_map(|node| &node.beliefs).all(|belief| belief.right);
            know && scene.error.is_none()
                && scene.service.failing == 0
                && session.holds(goal) != Some(false)
        };

        for _ in 0..200 {
            if works(self) || self.clock() > Time(20_000_000) || self.position() > STEPS_PER_PRESS {
                break;
            }
            self.step_to_change_within(Span::from_ms(250));
        }

        if self.clock() == Time::ZERO {
            self.play_for(Span::from_secs(1), 10_000);
        }

        let has_no_answer =
            |session: &Session| session.run.outline().requests.totals().served() == 0;
        let scene = self.scene();
        let has_picture = scene.has_picture();
        if !has_picture && scene.nodes.iter().any(|node| node.view.look == Look::Client) {
            self.play_for(CLUSTER_WARM_UP, 10_000);
        }

        for _ in 0..100 {
            if self.position() > STEPS_PER_PRESS {
                break;
            } else if has_picture && (self.clock() < Time(1_000_000) || has_no_answer(self)) {
                self.play_for(Span::from_ms(100), 10_000);
            } else if !has_picture && has_no_answer(self) && works(self) {
                // A cluster without clients counts its first answers in a step after its start-up.
                self.step();
            } else {
                break;
            }
        }
    }

    // ---- internals ----

    fn step_forward_while(
        &mut self,
        max: u64,
        on_step: impl FnMut(&Step) -> SeekControl,
    ) -> MoveResult {
        self.step_forward_until(Time(u64::MAX), max, on_step)
    }

    /// Steps until `on_step` returns `Stop`, the next event is later than `until`, or `max` steps have run. Unless the
    /// move stops early, the clock ends at `until`.
    pub(super) fn step_forward_until(
        &mut self,
        until: Time,
        max: u64,
        mut on_step: impl FnMut(&Step) -> SeekControl,
    ) -> MoveResult {
        let from = self.current_position();
        let end = until.min(TIME_MAX);
        let mut left = max;
        let halt = loop {
            if self.is_over() {
                break Halt::Stop;
            }
            if self.next_at().is_none_or(|due| due > end) {
                break self.advance_idle_clock(end, until);
            }
            if left == 0 {
                break Halt::Busy;
            }

            if self.position() >= STEPS_MAX {
                break Halt::Full;
            }

            match self.process_next(&mut on_step) {
                AdvanceResult::Step(SeekControl::Continue) => left -= 1,
                AdvanceResult::Step(SeekControl::Stop) => break Halt::There,
                AdvanceResult::NoStep => {}
                // Do not pause playback for a `stop` at time zero.
                AdvanceResult::ScriptStop if self.clock() == Time::ZERO => {}
                AdvanceResult::ScriptStop => break Halt::Stop,
            }
        };

        MoveResult { from, to: self.current_position(), halt }
    }

    /// Advances the clock to `end`. No event may be due before `end`. If the move has no time limit, that is, `until`
    /// is the maximum time, the clock is left unchanged.
    fn advance_idle_clock(&mut self, end: Time, until: Time) -> Halt {
        let quiet = self.next_at().is_none();
        if until < Time(u64::MAX) {
            self.run.wait_until(end);
            if self.is_at_end() {
                let clock = self.clock();
                self.history_mut().extend_to(clock);
            }
        }

        match (quiet, end < until) {
            (true, _) => Halt::Quiet,
            (false, true) => Halt::Full,
            (false, false) => Halt::There,
        }
    }

    /// Processes the next event or script line. `on_step` may receive only the step's outline.
    fn process_next(&mut self, on_step: &mut impl FnMut(&Step) -> SeekControl) -> AdvanceResult {
        let Session { runs, current_index, run, .. } = self;
        let SavedRun { history, script_progress, .. } = &mut runs[*current_index];

        // A recorded step is replayed without the script, whose lines are already in the history.
        if run.next_step() < history.len() {
            let step = history.replay_outline(run.as_mut());
            let control = on_step(&step);
            history.remember(step.into());
            return AdvanceResult::Step(control);
        }

        // A step's text is costly and can only be written while the step runs, so decide beforehand whether to write it.
        let runner = script_progress.as_mut().map(|script_progress| &mut script_progress.runner);
        let needs_text = history.is_being_read()
            || runner.as_ref().is_some_and(|runner| runner.needs_step_records());
        let recording = if needs_text { Recording::Full } else { Recording::Outline };
        let effect = match process_next_due(run.as_mut(), runner, TIME_MAX, recording) {
            PlaybackEvent::Step { step, scripted } => {
                let go = on_step(&step);
                let recorded =
                    scripted.map(|ScriptedInput { line, input, has_event_due: crowded }| {
                        Recorded {
                            step: step.index,
                            time: step.time,
                            input,
                            crowded,
                            line: Some(line),
                            joined: false,
                        }
                    });

                match recording {
                    Recording::Full => history.push(step, recorded, run.as_ref()),
                    Recording::Outline | Recording::Off => {
                        history.push_outline(step.into(), recorded, run.as_ref())
                    }
                }
                AdvanceResult::Step(go)
            }
            PlaybackEvent::Problem(problem) => {
                if let Some(progress) = script_progress {
                    progress.add_problem(problem.clone());
                }
                AdvanceResult::NoStep
            }
            PlaybackEvent::Stop => {
                if let Some(script_progress) = script_progress
                    && let Some(problem) = script_progress.runner.final_problem(run.as_ref())
                {
                    script_progress.add_problem(problem);
                }
                AdvanceResult::ScriptStop
            }
            PlaybackEvent::UnrecordedStep | PlaybackEvent::NoEffect | PlaybackEvent::Idle => {
                AdvanceResult::NoStep
            }
        };

        // A script's line can move the clock or the runner without a step, so both are recorded in every case.
        history.extend_to(run.now());
        if let Some(script_progress) = script_progress {
            script_progress.record_state(run.as_ref());
        }
        effect
    }
}

/// Returns whether a step delivers or loses a message. If `node` is given, only messages sent to `node`, and lost
/// messages sent by `node`, count.
fn is_delivery(step: &Step, node: Option<NodeId>) -> bool {
    match &step.cause {
        Cause::Deliver(message) => node.is_none_or(|node| node == message.to),
        Cause::Undelivered { message, .. } => {
            node.is_none_or(|node| node == message.to || node == message.from)
        }
        Cause::Start | Cause::Timer(_) | Cause::Input { .. } | Cause::Held(_) => false,
    }
}

/// The effect of processing one event or script line.
enum AdvanceResult {
    Step(SeekControl),
    NoStep,
    ScriptStop,
}

/// Whether a move continues after a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SeekControl {
    Continue,
    Stop,
}
