//! Measures the time and memory needed to simulate a run, record it, seek in it and show its final scene.

use std::hint::black_box;
use std::time::Instant;

use faultline::labs::{Lab, Setup};
use faultline::play::search::{Attack, attack, run_until};
use faultline::play::{Halt, Session};
use faultline::sim::{Input, NodeId, Span, Time};

use crate::counting;

/// The length of a baseline run, unless the run reaches [`BASELINE_STEPS`] earlier.
const BASELINE_LENGTH: Span = Span::from_secs(10);
const BASELINE_STEPS: u64 = 2_000;

/// Number of seeks per run.
const SEEKS_PER_RUN: u64 = 16;

/// The names of the entries of [`RunCost::phases`].
pub const PHASE_NAMES: [&str; 4] = ["run", "record", "seek", "show"];

/// A run of the baseline length, which can be repeated to make a longer run.
pub struct Workload {
    /// Name in the report.
    pub name: String,
    setup: Setup,
    length: Span,
    /// The actions with their times. Each repetition applies them again, and skips any that the simulation rejects.
    actions: Vec<(Time, Input)>,
}

/// The cost of one phase.
#[derive(Clone, Copy)]
pub struct PhaseCost {
    pub seconds: f64,
    /// Bytes allocated, including those that were freed again.
    pub allocated_bytes: usize,
}

/// The cost of a run.
pub struct RunCost {
    pub steps: u64,
    /// The cost of each phase: simulating the run, recording it in a session, seeking in it, and building its last
    /// scene and its timeline's data.
    pub phases: [PhaseCost; 4],
    /// Bytes that the session holds at the end.
    pub retained_bytes: usize,
}

/// Returns a lab's workloads. The first has no actions, and the second has random actions. Each of the others
/// permanently crashes, pauses or slows down a node, for every kind of node.
pub fn workloads(lab: &'static Lab) -> Vec<Workload> {
    let setup = Setup::new(lab, 42);
    let mut run = setup.start().expect("the default setup is valid");
    let end = Time::ZERO + BASELINE_LENGTH;
    while run.next_step() < BASELINE_STEPS && run.next_at().is_some_and(|next| next <= end) {
        run.skip();
    }
    let length = if run.next_step() < BASELINE_STEPS { BASELINE_LENGTH } else { Span(run.now().0) };
    let load = |name, actions| Workload { name, setup: setup.clone(), length, actions };

    let plan = Attack { time: length, pace: Span(length.0 / 40), wipe: false };
    let random = attack(&setup, 1, plan).expect("the default setup is valid").acts;
    let random = random.into_iter().map(|action| (action.at, action.input)).collect();
    let mut loads = vec![load("no action".into(), vec![]), load("random actions".into(), random)];

    let mut kinds: Vec<NodeId> = run.outline().nodes.iter().map(|node| node.id).collect();
    kinds.dedup_by_key(|node| (node.letter(), node.is_named().then(|| node.group())));
    for node in kinds {
        for input in [Input::Crash(node), Input::Pause(node), Input::Slow(node, Span::from_ms(300))]
        {
            loads.push(load(input.to_string(), vec![(Time(length.0 / 20), input)]));
        }
    }
    loads
}

impl Workload {
    /// Measures the cost of a run that repeats this workload `repetitions` times.
    pub fn measure(&self, repetitions: u64) -> RunCost {
        let end = Time(self.length.0 * repetitions);
        let actions = || {
            let offsets = (0..repetitions).map(|round| Span(self.length.0 * round));
            offsets.flat_map(|offset| self.actions.iter().map(move |(at, it)| (*at + offset, it)))
        };
        let running = measure_cost(|| {
            let mut run = self.setup.start().expect("the setup is valid");
            for (time, input) in actions() {
                run_until(&mut *run, time);
                run.apply(input).ok();
            }
            run_until(&mut *run, end);
        });

        let before = counting::bytes_in_use();
        let mut session = Session::new(self.setup.clone()).expect("the setup is valid");
        let recording = measure_cost(|| {
            for (time, input) in actions() {
                play_until(&mut session, time);
                session.act(input.clone()).ok();
            }
            play_until(&mut session, end);
        });
        let (steps, kept) = (session.position(), counting::bytes_in_use() - before);

        let showing = measure_cost(|| drop(black_box((session.scene(), session.chips()))));
        let seeking = measure_cost(|| {
            for seek in 0..SEEKS_PER_RUN {
                session.seek_step(steps * seek / SEEKS_PER_RUN);
            }
        });
        RunCost { steps, phases: [running, recording, seeking, showing], retained_bytes: kept }
    }
}

fn play_until(session: &mut Session, time: Time) {
    while session.seek_time(time).halt == Halt::Busy {}
}

fn measure_cost(work: impl FnOnce()) -> PhaseCost {
    let (start, before) = (Instant::now(), counting::total_allocated_bytes());
    work();
    PhaseCost {
        seconds: start.elapsed().as_secs_f64(),
        allocated_bytes: counting::total_allocated_bytes() - before,
    }
}

/// Returns the cost of the long run divided by the cost of the baseline run, which is a tenth as long. If the long run
/// has more than ten times as many steps, the ratio is scaled down to compensate for the excess steps.
pub fn growth_factor(
    baseline: &RunCost,
    long: &RunCost,
    quantity: impl Fn(&RunCost) -> f64,
) -> f64 {
    let excess = (long.steps as f64 / (10 * baseline.steps) as f64).max(1.0);
    quantity(long) / quantity(baseline) / excess
}
