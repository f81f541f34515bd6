//! Measures the time and memory needed to simulate a run, record it, seek in it and show its final scene.

use std::hint::black_box;
use std::time::Instant;

use faultline_kit::{Lab, Setup};
use faultline_play::analysis::search::{Attack, attack};
use faultline_play::{Halt, Session};
use faultline_sim::{Input, Span, Time};

use crate::counting;
use crate::faults::{self, Fault, advance_to};

/// The length of a baseline run, unless the run reaches [`BASELINE_STEPS`] earlier.
const BASELINE_LENGTH: Span = Span::from_secs(10);
const BASELINE_STEPS: u64 = 2_000;

/// Number of seeks per run.
const SEEKS_PER_RUN: u64 = 16;

/// The names of the entries of [`RunCost::phases`].
pub const PHASE_NAMES: [&str; 4] = ["run", "record", "seek", "show"];

/// A run of the baseline length, which can be repeated to make a longer run.
#[derive(Clone)]
pub struct Workload {
    /// Name in the report.
    pub name: String,
    pub setup: Setup,
    pub length: Span,
    /// The actions with their times. Each repetition applies them again, and skips any that the simulation rejects.
    actions: Vec<(Time, Input)>,
}

/// The cost of one phase.
#[derive(Clone, Copy, Default)]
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

/// Returns a lab's workloads with its default settings: no actions, random actions, for every kind of node a permanent
/// crash, pause or slowdown, and each fault that the page offers, repeated and repaired.
pub fn workloads(lab: &'static Lab) -> Vec<Workload> {
    let idle = Workload::with_defaults(lab);
    let mut loads = vec![idle.clone(), idle.with_random_actions("random actions".into())];

    let at = |twentieths: u64| Time(idle.length.0 * twentieths / 20);
    let mut run = idle.setup.start().expect("the default is valid");
    advance_to(&mut *run, at(1));
    for node in faults::targets(lab, &*run) {
        for input in [Input::Crash(node), Input::Pause(node), Input::Slow(node, Span::from_ms(300))]
        {
            let name = input.to_string();
            loads.push(Workload { name, actions: vec![(at(1), input)], ..idle.clone() });
        }
    }

    for Fault { name, inputs, repair } in faults::offered(&idle.setup, &*run) {
        let mut actions = Vec::new();
        for start in [1, 6, 11, 16] {
            actions.extend(inputs.iter().map(|input| (at(start), input.clone())));
            actions.extend(repair.iter().map(|input| (at(start + 1), input.clone())));
        }
        loads.push(Workload { name: format!("{name}, repeated"), actions, ..idle.clone() });
    }
    loads
}

/// Returns two workloads for each of a lab's [`modes`]: without actions, and with random actions.
pub fn mode_workloads(lab: &'static Lab) -> Vec<Workload> {
    let both =
        |idle: Workload| [idle.with_random_actions(format!("{}, random actions", idle.name)), idle];
    modes(lab).into_iter().flat_map(both).collect()
}

/// Returns a workload without actions for each other value of each parameter that selects a mode. A value that is
/// invalid with the other defaults is skipped.
pub fn modes(lab: &'static Lab) -> Vec<Workload> {
    let mut loads = Vec::new();
    for param in lab.params {
        let values = (param.range.0..).zip(param.choices);
        for (value, word) in values.filter(|(value, _)| *value != param.default) {
            let mut setup = Setup::new(lab, 42);
            setup.set_param(param.name, value).expect("it is one of the choices");
            loads.extend(Workload::idle(format!("{}={word}", param.name), setup).ok());
        }
    }
    loads
}

impl Workload {
    /// Returns the workload with a lab's default settings and no actions.
    pub fn with_defaults(lab: &'static Lab) -> Workload {
        Workload::idle("no action".into(), Setup::new(lab, 42)).expect("the default is valid")
    }

    /// Returns the workload without actions. Fails if the setup is invalid.
    fn idle(name: String, setup: Setup) -> Result<Workload, String> {
        let mut run = setup.start()?;
        let end = Time::ZERO + BASELINE_LENGTH;
        while run.next_step() < BASELINE_STEPS && run.next_at().is_some_and(|next| next <= end) {
            run.skip();
        }

        let is_short = run.next_step() >= BASELINE_STEPS;
        let length = if is_short { Span(run.now().0) } else { BASELINE_LENGTH };
        Ok(Workload { name, setup, length, actions: Vec::new() })
    }

    fn with_random_actions(&self, name: String) -> Workload {
        // A wipe may violate an invariant, which would end the attack early. Wipes have workloads of their own.
        let plan = Attack { time: self.length, pace: Span(self.length.0 / 40), wipe: false };
        let random = attack(&self.setup, 1, plan).expect("the setup is valid").acts;
        let actions = random.into_iter().map(|action| (action.at, action.input)).collect();
        Workload { name, actions, ..self.clone() }
    }

    fn repeated_actions(&self, repetitions: u64) -> impl Iterator<Item = (Time, &Input)> {
        let offsets = (0..repetitions).map(|round| Span(self.length.0 * round));
        offsets.flat_map(|offset| self.actions.iter().map(move |(at, it)| (*at + offset, it)))
    }

    /// Like [`Workload::measure`], but only simulates the run. The other costs are zero.
    pub fn measure_simulation(&self, repetitions: u64) -> RunCost {
        let mut steps = 0;
        let mut phases = [PhaseCost::default(); 4];
        phases[0] = measure_cost(|| {
            let mut run = self.setup.start().expect("the setup is valid");
            for (time, input) in self.repeated_actions(repetitions) {
                advance_to(&mut *run, time);
                run.apply(input).ok();
            }
            advance_to(&mut *run, Time(self.length.0 * repetitions));
            steps = run.next_step();
        });

        RunCost { steps, phases, retained_bytes: 0 }
    }

    /// Measures the cost of a run that repeats this workload `repetitions` times.
    pub fn measure(&self, repetitions: u64) -> RunCost {
        let end = Time(self.length.0 * repetitions);
        let running = self.measure_simulation(repetitions).phases[0];

        let before = counting::bytes_in_use();
        let mut session = Session::new(self.setup.clone()).expect("the setup is valid");
        let recording = measure_cost(|| {
            for (time, input) in self.repeated_actions(repetitions) {
                play_until(&mut session, time);
                session.act(input.clone()).ok();
            }
            play_until(&mut session, end);
        });
        let steps = session.position();
        let retained_bytes = counting::bytes_in_use() - before;

        let showing = measure_cost(|| drop(black_box((session.scene(), session.chips()))));
        let seeking = measure_cost(|| {
            for seek in 0..SEEKS_PER_RUN {
                session.seek_step(steps * seek / SEEKS_PER_RUN);
            }
        });
        RunCost { steps, phases: [running, recording, seeking, showing], retained_bytes }
    }
}

fn play_until(session: &mut Session, time: Time) {
    while session.seek_time(time).halt == Halt::Busy {}
}

fn measure_cost(work: impl FnOnce()) -> PhaseCost {
    let start = Instant::now();
    let before = counting::total_allocated_bytes();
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
