//! The history of one run: its inputs, and caches that make seeking fast.
//!
//! The inputs alone define the history. A past step is recomputed from the nearest **keyframe**, a snapshot of the
//! world. Keyframes are evenly spaced; when there are too many, every second keyframe is dropped and the interval
//! doubles. This bounds the memory that keyframes use, while a seek still replays only a small fraction of the run.
//! Runs with a common past share the keyframes, marks and recorded steps of that past.

use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;
use std::rc::Rc;

use faultline_kit::{Run, Setup};
use faultline_sim::{Input, SharedVec, Span, Step, StepIndex, Time};

use super::leadership::Leadership;
use super::marks::{Marks, StepMark};

/// Maximum number of keyframes. A run of 100,000 steps has a keyframe every 512 steps.
const KEYFRAMES_MAX: usize = 256;

/// Maximum weight of all keyframes of a run combined. An in-flight message weighs one. Messages dominate a keyframe's
/// size when a paused or slow node has thousands of them waiting.
const KEYFRAME_WEIGHT_MAX: usize = 300_000;

/// The nodes and the statistics remember recent requests, so a keyframe's size also grows with the load. The steps of
/// this period add one to its weight for every [`RECENT_STEPS_PER_WEIGHT`].
const RECENT_PERIOD: Span = Span::from_secs(1);
const RECENT_STEPS_PER_WEIGHT: usize = 3;

/// Number of in-flight messages that all keyframes together may hold at the start of a run. The allowance grows by a
/// constant with each step. Without this limit, a growing backlog of messages would make the keyframes' memory grow
/// quadratically, up to [`KEYFRAME_WEIGHT_MAX`].
const KEYFRAME_BACKLOG_ALLOWANCE: usize = 2_000;
const BACKLOG_ALLOWANCE_PER_STEP: usize = 2;

/// Initial distance between keyframes, in steps.
const INITIAL_KEYFRAME_INTERVAL: StepIndex = 64;

/// Maximum number of cursors.
const CURSORS_MAX: usize = 4;

/// Number of recorded steps per cache block.
const STEPS_PER_BLOCK: StepIndex = 256;

/// Maximum number of cached blocks. The least recently used one is evicted first.
const MAX_CACHED_BLOCKS: usize = 32;

/// Number of steps that are recorded with their text after a reader has asked for the newest step. A view that shows
/// every step, such as the log, then needs no replay.
const STEPS_FORMATTED_AHEAD: StepIndex = 128;

/// Number of the most recently played steps whose outlines are kept.
const RECENT_OUTLINES: usize = 2_048;

/// An input that was applied to a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Recorded {
    /// Index of the step that applied the input.
    pub step: StepIndex,
    /// The simulated time at which the input was applied.
    pub time: Time,
    /// The input, with any selectors resolved to nodes.
    pub input: Input,
    /// Whether another event was due at the same time, so that the time alone does not determine the order.
    pub crowded: bool,
    /// Zero-based index of the script line that issued the input, or `None` if the learner issued it.
    pub line: Option<usize>,
    /// Whether this input and the previous input form a single action of the learner.
    pub joined: bool,
}

impl Recorded {
    /// Returns whether the input came from the script rather than the learner.
    pub fn is_scripted(&self) -> bool {
        self.line.is_some()
    }
}

/// A run from its start to the latest time reached so far.
#[derive(Clone)]
pub(crate) struct History {
    setup: Rc<Setup>,
    inputs: SharedVec<Recorded>,
    marks: Marks,
    pub leadership: Leadership,
    keyframes: Vec<Keyframe>,
    keyframe_interval: StepIndex,
    /// Snapshots between the keyframes from which a replay is likely to start, oldest first: the run's end, the end of
    /// the last block that was read, and the start of a walk's next moment.
    cursors: Vec<Rc<dyn Run>>,
    /// The latest time reached.
    end: Time,
    cached_blocks: BTreeMap<StepIndex, StepBlock>,
    /// Access counter for evicting the least recently used block.
    access_counter: u64,
    /// New steps are recorded with their text up to this position.
    formats_until: StepIndex,
    /// The most recently played steps, which are consecutive and may lack their text.
    recent: VecDeque<Rc<Step>>,
}

#[derive(Clone)]
struct Keyframe {
    /// Position of the snapshot.
    position: StepIndex,
    /// An estimate of the snapshot's size.
    weight: usize,
    run: Rc<dyn Run>,
}

/// Consecutive recorded steps starting at a multiple of [`STEPS_PER_BLOCK`]. A block may be incomplete.
#[derive(Clone, Default)]
struct StepBlock {
    steps: Vec<Rc<Step>>,
    last_used: u64,
}

impl Keyframe {
    fn capture(run: &dyn Run, marks: &Marks) -> Keyframe {
        let position = run.next_step();
        let recent = position - marks.after(run.now() - RECENT_PERIOD).min(position);
        let weight = run.snapshot_weight() + recent as usize / RECENT_STEPS_PER_WEIGHT;
        Keyframe { position, weight, run: Rc::from(run.snapshot()) }
    }
}

impl History {
    /// Creates an empty history. `run` must be freshly started from `setup`.
    pub fn new(setup: Setup, run: &dyn Run) -> History {
        let start = Keyframe::capture(run, &Marks::default());
        History {
            setup: Rc::new(setup),
            inputs: SharedVec::default(),
            marks: Marks::default(),
            leadership: Leadership::default(),
            keyframes: vec![start],
            keyframe_interval: INITIAL_KEYFRAME_INTERVAL,
            cursors: Vec::new(),
            end: Time::ZERO,
            cached_blocks: BTreeMap::new(),
            access_counter: 0,
            formats_until: 0,
            recent: VecDeque::new(),
        }
    }

    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    pub fn marks(&self) -> &Marks {
        &self.marks
    }

    pub fn inputs(&self) -> &SharedVec<Recorded> {
        &self.inputs
    }

    /// Returns the number of steps.
    pub fn len(&self) -> StepIndex {
        self.marks.len()
    }

    pub fn end(&self) -> Time {
        self.end
    }

    /// Returns the snapshots in the keyframes, oldest first.
    pub fn snapshots(&self) -> impl Iterator<Item = &dyn Run> {
        self.keyframes.iter().map(|keyframe| keyframe.run.as_ref())
    }

    /// Extends the end of the run to `time`, if that is later.
    pub(crate) fn extend_to(&mut self, time: Time) {
        self.end = self.end.max(time);
    }

    /// Returns the input applied at this step, if any.
    pub(crate) fn input_at(&self, step: StepIndex) -> Option<&Recorded> {
        let index = self.inputs.partition_point(|recorded| recorded.step < step);
        self.inputs.get(index).filter(|recorded| recorded.step == step)
    }

    /// Appends the step that `run` has just taken, with the input that caused it, if any.
    pub fn push(&mut self, step: Box<Step>, input: Option<Recorded>, run: &dyn Run) {
        let step = Rc::from(step);
        self.push_outline(Rc::clone(&step), input, run);
        self.cache_step(step);
    }

    /// Returns whether a view has recently requested the text of the newest step.
    pub(crate) fn is_being_read(&self) -> bool {
        self.len() < self.formats_until
    }

    /// Keeps a step that has just been played, for [`History::outlines`].
    pub fn remember(&mut self, step: Rc<Step>) {
        if self.recent.back().is_some_and(|last| last.index + 1 != step.index) {
            self.recent.clear();
        } else if self.recent.len() == RECENT_OUTLINES {
            self.recent.pop_front();
        }
        self.recent.push_back(step);
    }

    /// Like [`History::steps`], but the steps may lack their text. Those that were just played need no replay.
    pub fn outlines(&mut self, range: Range<StepIndex>) -> Vec<Rc<Step>> {
        let kept = self.recent.iter().filter(|step| range.contains(&step.index));
        let kept: Vec<_> = kept.cloned().collect();
        match (kept.first(), kept.last()) {
            (Some(first), Some(last)) if last.index + 1 == range.end => {
                let mut steps = self.steps(range.start..first.index);
                steps.extend(kept);
                steps
            }
            _ => self.steps(range),
        }
    }

    /// Like [`History::push`], but does not cache the step's full record. [`History::steps`] replays the step when it
    /// is requested.
    pub(crate) fn push_outline(&mut self, step: Rc<Step>, input: Option<Recorded>, run: &dyn Run) {
        debug_assert_eq!(step.index, self.len(), "a run grows at its end");
        if let Some(input) = input {
            self.inputs.push(input);
        }
        self.marks.push(StepMark::of(&step));
        self.leadership.observe(&step, run);
        self.end = step.time;
        self.cursors.retain(|it| it.now() <= step.time);
        self.remember(step);

        if self.len().is_multiple_of(self.keyframe_interval) {
            self.keyframes.push(Keyframe::capture(run, &self.marks));
            self.thin_keyframes();
        }
    }

    /// Marks the last input as part of the same action as the preceding input.
    pub(crate) fn join_last_input(&mut self) {
        if let Some(mut last) = self.inputs.last().cloned() {
            last.joined = true;
            self.inputs.pop();
            self.inputs.push(last);
        }
    }

    /// Attributes each input to the line with its index, in a script that has one line for each.
    pub(crate) fn attribute_inputs_to_lines(&mut self) {
        for (line, input) in std::mem::take(&mut self.inputs).iter().enumerate() {
            self.inputs.push(Recorded { line: Some(line), joined: false, ..input.clone() });
        }
    }

    /// Attributes the inputs to the learner. Each range has the numbers of one action's inputs, from 1.
    pub(crate) fn attribute_inputs_to_learner(
        &mut self,
        actions: &[std::ops::RangeInclusive<usize>],
    ) {
        let are_joined =
            actions.iter().flat_map(|it| it.clone().map(|number| number > *it.start()));
        for (input, joined) in std::mem::take(&mut self.inputs).iter().zip(are_joined) {
            self.inputs.push(Recorded { line: None, joined, ..input.clone() });
        }
    }

    /// Saves `run` as the snapshot of the history's end, provided that `run` is positioned at that end. Called before
    /// seeking elsewhere.
    pub(crate) fn save_tip(&mut self, run: Box<dyn Run>) {
        if run.next_step() == self.len() {
            self.add_cursor(run);
        }
    }

    /// Keeps a state of this run, in place of the oldest cursor that is not the [tip](History::tip).
    pub fn add_cursor(&mut self, run: Box<dyn Run>) {
        self.cursors.push(run.into());
        if self.cursors.len() > CURSORS_MAX {
            let is_tip = self.tip().is_some_and(|tip| std::ptr::addr_eq(tip, &*self.cursors[0]));
            self.cursors.remove(usize::from(is_tip));
        }
    }

    /// Returns the latest saved snapshot of the run's end, if there is one.
    pub fn tip(&self) -> Option<&dyn Run> {
        let at_end = self.cursors.iter().filter(|it| it.next_step() == self.len());
        at_end.max_by_key(|it| it.now()).map(Rc::as_ref)
    }

    /// Reconstructs the run at `position`. Its clock is between the previous step's time and `time`.
    pub(crate) fn run_at(&self, position: StepIndex, time: Time) -> Box<dyn Run> {
        self.run_from(None, position, time)
    }

    /// Like [`History::run_at`], but continues `known`, a state of this run, unless a snapshot is nearer.
    pub(crate) fn run_from(
        &self,
        known: Option<Box<dyn Run>>,
        position: StepIndex,
        time: Time,
    ) -> Box<dyn Run> {
        let nearest = self.nearest_snapshot(position, time);
        let known = known.filter(|it| (nearest.next_step()..=position).contains(&it.next_step()));
        let mut run = known.unwrap_or_else(|| nearest.snapshot());
        while run.next_step() < position {
            self.replay_without_recording(run.as_mut());
        }
        run
    }

    /// Forgets the cached steps, whose explanations are translated. Snapshots hold no translated text.
    pub fn retranslate(&mut self) {
        self.cached_blocks.clear();
        self.recent.clear();
    }

    /// Returns the history up to `position` and `time`, as the start of a new run.
    pub fn fork(&self, position: StepIndex, time: Time) -> History {
        let mut fork = self.clone();
        fork.marks = self.marks.truncated_to(position);
        fork.leadership.truncate(position);
        let kept = self.inputs.partition_point(|recorded| recorded.step < position);
        fork.inputs.truncate(kept);
        fork.keyframes.retain(|keyframe| keyframe.position <= position);
        fork.cursors.clear();
        fork.formats_until = 0;
        fork.recent.retain(|step| step.index < position);
        fork.end = time;
        fork.cached_blocks.retain(|&start, _| start < position);

        if let Some((&start, block)) = fork.cached_blocks.last_key_value()
            && start + block.steps.len() as StepIndex > position
        {
            let block = fork.cached_blocks.get_mut(&start).expect("the last block exists");
            block.steps.truncate((position - start) as usize);
        }
        fork
    }

    /// Returns the full records of the steps in `range`, clamped to the length of the run.
    pub fn steps(&mut self, range: Range<StepIndex>) -> Vec<Rc<Step>> {
        let end = range.end.min(self.len());
        if end == self.len() {
            self.formats_until = end + STEPS_FORMATTED_AHEAD;
        }

        let mut steps = Vec::new();
        let mut next = range.start;
        while next < end {
            let start = next - next % STEPS_PER_BLOCK;
            let until = end.min(start + STEPS_PER_BLOCK);
            let block = self.load_block(start, until);
            steps.extend_from_slice(&block[(next - start) as usize..(until - start) as usize]);
            next = until;
        }
        steps
    }

    /// Returns the total weight of all keyframes.
    pub(crate) fn keyframe_weight(&self) -> usize {
        self.keyframes.iter().map(|keyframe| keyframe.weight).sum()
    }

    /// Returns the number of keyframes and of cached blocks.
    #[cfg(test)]
    pub(crate) fn cache_sizes(&self) -> (usize, usize) {
        (self.keyframes.len(), self.cached_blocks.len())
    }

    /// Replays the next step of `run`, which must be in the recorded past.
    pub fn replay(&self, run: &mut dyn Run) -> Box<Step> {
        match self.input_at(run.next_step()) {
            Some(recorded) => {
                run.wait_until(recorded.time);
                let again = run.apply(&recorded.input);
                again.unwrap_or_else(|why| panic!("it was accepted the first time: {why}"))
            }
            None => run.step().expect("there was a step here the first time"),
        }
    }

    /// Like [`History::replay`], but may omit the step's text.
    pub(crate) fn replay_outline(&self, run: &mut dyn Run) -> Box<Step> {
        match self.input_at(run.next_step()) {
            Some(_) => self.replay(run),
            None => run.step_outline().expect("there was a step here the first time"),
        }
    }

    fn replay_without_recording(&self, run: &mut dyn Run) {
        if self.input_at(run.next_step()).is_some() {
            self.replay(run);
        } else {
            let stepped = run.skip();
            assert!(stepped, "there was a step here the first time");
        }
    }

    /// Returns the latest snapshot at or before both `position` and `time`.
    fn nearest_snapshot(&self, position: StepIndex, time: Time) -> &dyn Run {
        let after = self.keyframes.partition_point(|keyframe| keyframe.position <= position);
        let keyframe = &self.keyframes[after - 1].run;

        let earlier =
            self.cursors.iter().filter(|run| run.next_step() <= position && run.now() <= time);
        let latest = [keyframe].into_iter().chain(earlier).max_by_key(|run| run.next_step());
        latest.unwrap_or(keyframe).as_ref()
    }

    fn thin_keyframes(&mut self) {
        let backlog_max =
            KEYFRAME_BACKLOG_ALLOWANCE + BACKLOG_ALLOWANCE_PER_STEP * self.len() as usize;
        let too_heavy = |history: &History| {
            history.keyframes.len() > KEYFRAMES_MAX
                || history.keyframe_weight() > KEYFRAME_WEIGHT_MAX
                || history.snapshots().map(|run| run.messages_in_flight()).sum::<usize>()
                    > backlog_max
        };

        while too_heavy(self) && self.keyframes.len() > 2 {
            self.keyframe_interval *= 2;
            let interval = self.keyframe_interval;
            self.keyframes.retain(|keyframe| keyframe.position.is_multiple_of(interval));
        }
    }

    /// Caches a new step, but only if all earlier steps of the same block are already cached.
    fn cache_step(&mut self, step: Rc<Step>) {
        let start = step.index - step.index % STEPS_PER_BLOCK;
        let before = (step.index - start) as usize;
        if before == 0 {
            self.evict_if_full();
            self.cached_blocks.insert(start, StepBlock::default());
        }

        if let Some(block) = self.cached_blocks.get_mut(&start)
            && block.steps.len() == before
        {
            self.access_counter += 1;
            block.last_used = self.access_counter;
            block.steps.push(step);
        }
    }

    /// Returns the block that begins at `start`, replaying steps as needed to fill it up to `until`.
    fn load_block(&mut self, start: StepIndex, until: StepIndex) -> &[Rc<Step>] {
        let wanted = (until - start) as usize;
        let have = self.cached_blocks.get(&start).map_or(0, |block| block.steps.len());
        if have < wanted {
            let first = start + have as StepIndex;
            let mut run = self.run_at(first, self.marks.time_at(first));
            let fresh: Vec<Rc<Step>> =
                (have..wanted).map(|_| Rc::new(*self.replay(run.as_mut()))).collect();
            self.add_cursor(run);
            if have == 0 {
                self.evict_if_full();
            }
            self.cached_blocks.entry(start).or_default().steps.extend(fresh);
        }

        self.access_counter += 1;
        let block = self.cached_blocks.get_mut(&start).expect("the block was just filled");
        block.last_used = self.access_counter;
        &block.steps
    }

    fn evict_if_full(&mut self) {
        if self.cached_blocks.len() >= MAX_CACHED_BLOCKS {
            let oldest = self.cached_blocks.iter().min_by_key(|(_, block)| block.last_used);
            let oldest = oldest.map(|(&start, _)| start);
            self.cached_blocks.remove(&oldest.expect("there are blocks"));
        }
    }
}
