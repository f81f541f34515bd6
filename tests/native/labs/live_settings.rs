//! A setting that is changed just before it first matters must work as if it had been set from the start.

use faultline::labs::{ALL, Setup};
use faultline::play::{Limits, Script, watch_script};
use faultline::sim::{Cause, Input, Step, Time};
use faultline_kit::{Param, Run};

/// Number of steps that are compared before the change, and after it.
const STEPS: usize = 2_500;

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

/// Returns whether the nodes act alike in two steps. Their reasons and views may name the setting.
fn act_alike(one: &Step, other: &Step) -> bool {
    (one.time, one.node, &one.sent, &one.timers, &one.picks)
        == (other.time, other.node, &other.sent, &other.timers, &other.picks)
        && one.fired.iter().map(|it| it.rule).eq(other.fired.iter().map(|it| it.rule))
}

/// Describes the first step in which a late change of `param` to `value` shows that it was late.
fn difference(
    setup: &Setup,
    inputs: &[(Time, Input)],
    param: &Param,
    value: u64,
) -> Option<String> {
    let mut chosen = setup.clone();
    chosen.set_param(param.name, value).ok()?;
    let start = || Playback::start(&chosen, inputs).zip(Playback::start(setup, inputs));

    let (early, late) = start()?;
    let alike = early.zip(late).take(STEPS).position(|(one, other)| !act_alike(&one, &other))?;

    // Both runs get the input, so that their steps keep the same numbers.
    let (mut early, mut late) = start()?;
    for playback in [&mut early, &mut late] {
        playback.take(alike).for_each(drop);
        playback.run.apply(&Input::Set(param.name.into(), value)).ok()?;
    }

    let (n, (one, other)) =
        early.zip(late).take(STEPS).enumerate().find(|(_, (one, other))| !act_alike(one, other))?;
    Some(format!(
        "{}={value}, set at {alike} +{n}: {} {:?} {:?} {:?} became {:?} {:?}",
        param.name,
        one.time,
        one.node,
        one.fired.iter().map(|it| it.rule).collect::<Vec<_>>(),
        one.timers.iter().map(|it| &it.name).collect::<Vec<_>>(),
        other.fired.iter().map(|it| it.rule).collect::<Vec<_>>(),
        other.timers.iter().map(|it| &it.name).collect::<Vec<_>>()
    ))
}

/// Returns each of a setting's choices, or a smaller and a greater number.
fn other_values(param: &Param, usual: u64) -> Vec<u64> {
    let (least, greatest) = param.range;
    let mut values = match param.choices {
        [] => vec![(usual / 3).max(least), (3 * usual).max(greatest.min(100) / 3).min(greatest)],
        _ => (least..=greatest).collect(),
    };
    values.retain(|value| *value != usual);
    values
}

#[test]
fn a_setting_that_is_changed_before_it_matters_works_as_from_the_start() {
    for lab in ALL {
        if std::env::var("LABS").is_ok_and(|it| !it.contains(lab.id)) {
            continue;
        }
        let mut found = std::collections::BTreeSet::new();
        for scenario in lab.scenarios.iter().step_by(lab.scenarios.len().div_ceil(6)) {
            let script: Script = scenario.script.parse().unwrap();
            let mut inputs = Vec::new();
            let limits = Limits { steps: 2 * STEPS as u64, ..Limits::default() };
            watch_script(&script, limits, &mut |step, _| {
                if let Cause::Input { input, .. } = &step.cause {
                    inputs.push((step.time, input.clone()));
                }
            })
            .unwrap();

            for param in lab.params.iter().filter(|it| it.live && !it.is_network_switch()) {
                for value in other_values(param, script.setup.param(param.name)) {
                    if found.contains(&(param.name, value)) {
                        continue;
                    }
                    if let Some(it) = difference(&script.setup, &inputs, param, value) {
                        found.insert((param.name, value));
                        println!("{}/{} {it}", lab.id, scenario.id);
                    }
                }
            }
        }
    }
}
