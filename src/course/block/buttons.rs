//! Finds the buttons of a figure that can never work. The figure itself still plays, so only `check` reports them.

use std::collections::BTreeSet;

use faultline_kit::Setup;
use faultline_play::analysis::search::{self, Attack};
use faultline_play::script::message_pattern::check_messages;
use faultline_play::script::{self, Action, Script, suggest};
use faultline_play::{Limits, watch_script};
use faultline_sim::Span;

/// Number of runs with random actions in which a timer is sought.
const RANDOM_RUNS: u64 = 4;
/// Maximum number of steps of each run in which a timer is sought.
const STEPS_MAX: u64 = 20_000;

/// Checks the messages and the timers that a button's actions name. `figure` is the script of the button's figure.
pub fn check(actions: &str, figure: &Script) -> Result<(), String> {
    let lab = figure.setup.lab();
    let run = script::started_run(&figure.setup)?;
    let lines: String = actions.split(';').map(|action| format!("0s {action}\n")).collect();
    let text = format!("{}\n{lines}", figure.setup);
    let button = script::read_with(&text, &[lab]).map_err(|error| error.message)?;

    for line in &button.lines {
        let Action::Input(action) = &line.act else { continue };
        check_messages(action, lab, &*run)?;
        if let Some(timer) = action.timer() {
            check_timer(&timer, figure)?;
        }
    }
    Ok(())
}

/// Fails if no node sets this timer. Labs do not declare their timers, so they are collected from runs.
fn check_timer(timer: &str, figure: &Script) -> Result<(), String> {
    let default_setup = Setup::new(figure.setup.lab(), figure.setup.seed);
    let setups = [&figure.setup, &default_setup];
    let random_runs = (0..RANDOM_RUNS).flat_map(|seed| setups.map(|setup| (setup, seed)));
    let random_runs = random_runs.filter_map(|(setup, seed)| random_script(setup, seed));

    let mut known = BTreeSet::new();
    for script in std::iter::once(figure.clone()).chain(random_runs) {
        let limits = Limits { steps: STEPS_MAX, ..Limits::default() };
        let outcome = watch_script(&script, limits, &mut |step, _| {
            known.extend(step.timers.iter().map(|it| without_number(&it.name).to_string()));
        });
        outcome.map_err(|error| error.message)?;
        if known.contains(without_number(timer)) {
            return Ok(());
        }
    }

    let hint = suggest::did_you_mean(timer, known.iter().map(String::as_str));
    let known: Vec<String> = known.into_iter().collect();
    Err(format!("no node sets a timer `{timer}`; the timers are {}{hint}", known.join(", ")))
}

fn random_script(setup: &Setup, seed: u64) -> Option<Script> {
    let plan = Attack { time: Span::from_secs(20), pace: Span::from_ms(500), wipe: false };
    let attack = search::attack(setup, seed, plan).ok()?;
    let text = search::script(setup, &attack.acts, attack.run.now());
    script::read_with(&text, &[setup.lab()]).ok()
}

/// Removes the number by which timers of one kind differ, as in `deadline-7`.
fn without_number(timer: &str) -> &str {
    timer.trim_end_matches(|c: char| c.is_ascii_digit() || c == '-')
}
