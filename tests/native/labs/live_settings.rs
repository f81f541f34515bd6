//! A mechanism that is switched on during a run must not take longer to act, the longer it was off.

use std::collections::BTreeMap;

use faultline::labs::ALL;
use faultline_kit::{Run, Setup};
use faultline_play::{Limits, Script, watch_script};
use faultline_sim::{Cause, Input, Span, Step, Time};

/// The two times at which a setting is changed.
const EARLY: Time = Time(3_000_000);
const LATE: Time = Time(15_000_000);

/// How long a run is watched after a change.
const WATCHED: Span = Span(16_000_000);

/// Maximum number of steps in a run.
const STEPS_MAX: usize = 80_000;

/// A run that applies a scenario's inputs at their times.
struct Playback<'a> {
    run: Box<dyn Run>,
    inputs: &'a [(Time, Input)],
}

impl<'a> Playback<'a> {
    fn start(setup: &Setup, inputs: &'a [(Time, Input)]) -> Option<Playback<'a>> {
        Some(Playback { run: setup.start().ok()?, inputs })
    }
}

impl Iterator for Playback<'_> {
    type Item = Box<Step>;

    fn next(&mut self) -> Option<Box<Step>> {
        match self.inputs {
            [(time, input), rest @ ..] if self.run.next_at().is_none_or(|next| next > *time) => {
                self.inputs = rest;
                self.run.wait_until(*time);
                self.run.apply(input).ok()
            }
            _ => self.run.step(),
        }
    }
}

/// Returns how long after `since` each rule first fires. Returns `None` if the run is invalid or too busy.
fn delays(
    setup: &Setup,
    inputs: &[(Time, Input)],
    since: Time,
) -> Option<BTreeMap<&'static str, Span>> {
    let mut steps = Playback::start(setup, inputs)?.take(STEPS_MAX);
    let mut delays = BTreeMap::new();
    loop {
        let step = steps.next()?;
        if step.time > since + WATCHED {
            return Some(delays);
        }
        for firing in step.fired.iter().filter(|_| step.time > since) {
            delays.entry(firing.rule).or_insert(step.time.since(since));
        }
    }
}

/// Returns the inputs of a scenario that precede both changes.
fn early_inputs(script: &Script) -> Vec<(Time, Input)> {
    let mut inputs = Vec::new();
    let limits = Limits { steps: STEPS_MAX as u64, ..Limits::default() };
    watch_script(script, limits, &mut |step, _| {
        if let Cause::Input { input, .. } = &step.cause {
            inputs.push((step.time, input.clone()));
        }
    })
    .unwrap();

    inputs.retain(|(time, _)| *time < EARLY);
    inputs
}

/// Returns how long a change of a setting takes to show, when it is made early and late. Returns `None` if the change
/// shows in no rule of its own, or if the run is still changing by itself.
fn times_to_act(
    setup: &Setup,
    inputs: &[(Time, Input)],
    name: &str,
    value: u64,
) -> Option<(Span, Span)> {
    let usual = delays(setup, inputs, LATE)?;
    let mut chosen = setup.clone();
    chosen.set_param(name, value).ok()?;

    let mut own = delays(&chosen, inputs, LATE)?;
    own.retain(|rule, delay| !usual.contains_key(rule) && *delay < Span::from_secs(1));
    if own.is_empty() || delays(setup, inputs, EARLY)?.keys().ne(usual.keys()) {
        return None;
    }

    let time_to_act = |time: Time| {
        let inputs = [inputs, &[(time, Input::Set(name.into(), value))]].concat();
        let delays = delays(setup, &inputs, time)?;
        own.keys().map(|rule| *delays.get(rule).unwrap_or(&WATCHED)).min()
    };
    time_to_act(EARLY).zip(time_to_act(LATE))
}

/// Each scenario chooses the settings that matter in it. The test takes each away, and sets it again during the run.
#[test]
fn a_mechanism_that_is_switched_on_late_acts_as_soon_as_one_that_is_switched_on_early() {
    let mut slow = Vec::new();
    for scenario in ALL.iter().flat_map(|lab| lab.scenarios) {
        let script: Script = scenario.script.parse().unwrap();
        let lab = script.setup.lab();
        for param in lab.params.iter().filter(|it| it.live && !it.choices.is_empty()) {
            let value = script.setup.param(param.name);
            let mut without = script.setup.clone();
            if value == param.default || without.set_param(param.name, param.default).is_err() {
                continue;
            }

            let times = times_to_act(&without, &early_inputs(&script), param.name, value);
            if let Some((early, late)) = times.filter(|it| it.1 > it.0 + Span::from_secs(5)) {
                slow.push(format!("{}/{} {}: {early}, {late}", lab.id, scenario.id, param.name));
            }
        }
    }

    assert!(slow.is_empty(), "{}", slow.join("\n"));
}
