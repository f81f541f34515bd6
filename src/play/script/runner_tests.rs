//! Tests of script execution, using the test lab.

use crate::testing::{ms, parse_ring_script};
use crate::{Limits, ProblemKind, ScriptOutcome, watch_script};
use faultline_sim::{Cause, Step, Time};

use std::rc::Rc;

use super::runner::{FIRINGS_MAX, ScriptRunner};
use crate::script::run::{PlaybackEvent, process_next_due, start_run};

/// Plays a script. Returns its inputs with their step and time, all steps, and the outcome.
fn play_script(text: &str) -> (Vec<(u64, Time, String)>, Vec<Step>, ScriptOutcome) {
    let script = parse_ring_script(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let mut inputs = Vec::new();
    let mut steps = Vec::new();
    let outcome = watch_script(&script, Limits::default(), &mut |step, _| {
        if let Cause::Input { input, .. } = &step.cause {
            inputs.push((step.index, step.time, input.to_string()));
        }
        steps.push(step.clone());
    });

    (inputs, steps, outcome.expect("the setup is valid"))
}

#[test]
fn absolute_time_trigger_fires_after_all_earlier_events() {
    let (inputs, steps, _) = play_script("lab ring\n500ms crash n1\n200ms crash n2\n1s stop\n");
    let (at, time, _) = inputs[0];
    assert_eq!(time, ms(500));
    assert!(steps[..at as usize].iter().all(|step| step.time <= ms(500)));
    assert!(steps[at as usize..].iter().all(|step| step.time >= ms(500)));
    assert_eq!((inputs[1].0, inputs[1].1), (at + 1, ms(500)), "an overdue action runs immediately");
}

#[test]
fn a_relative_delay_counts_from_the_previous_line() {
    let (inputs, ..) = play_script("lab ring\nwhen first: crash n1\n+250ms crash n2\n+1s stop\n");
    assert_eq!(inputs[1].1.since(inputs[0].1), faultline_sim::Span::from_ms(250));
}

#[test]
fn step_index_trigger_fires_without_advancing_the_clock() {
    let (inputs, steps, outcome) =
        play_script("lab ring\n@17 cut n1 n2\n@18 cut n2 n1\n@25 stop\n");
    let step_indexes: Vec<u64> = inputs.iter().map(|(at, ..)| *at).collect();
    assert_eq!((step_indexes, outcome.steps), (vec![17, 18], 25));
    assert!(inputs.iter().all(|(_, time, _)| *time == steps[16].time));
    assert_eq!(outcome.time, steps[24].time);
}

#[test]
fn conditional_trigger_fires_as_soon_as_the_condition_holds() {
    let (inputs, steps, _) = play_script("lab ring\nwhen first n2: crash n2\n+1s stop\n");
    let (at, ..) = inputs[0];
    let last = &steps[at as usize - 1];
    assert!(last.changes.iter().any(|change| change.field == "answers"), "{last:?}");
}

#[test]
fn recurring_trigger_fires_repeatedly_without_blocking_later_lines() {
    let text = "lab ring\nevery not first: command n3 add 1\n\
                200ms fault n1 forget\n+0ms fault n2 forget\n+0ms fault n3 forget\n1s stop\n";
    let (inputs, ..) = play_script(text);
    let added: Vec<&Time> =
        inputs.iter().filter(|(.., act)| act == "command n3 add 1").map(|(_, t, _)| t).collect();
    // The first firing is rejected because the nodes have not started, and `every` does not report rejections.
    assert_eq!(added, [&ms(200)]);
}

#[test]
fn message_placeholder_resolves_to_the_triggering_message() {
    let text = "lab ring\nevery sent Hi * n1: drop it\n2s stop\n";
    let (inputs, steps, outcome) = play_script(text);
    let sent = steps.iter().flat_map(|step| &step.sent).map(|sent| &sent.message);
    let his = sent.filter(|message| message.kind == "Hi" && message.to.number() == 1);
    let dropped: Vec<String> = his.map(|message| format!("drop {}", message.id)).collect();
    assert!(dropped.len() > 10);
    assert_eq!(inputs.iter().map(|(.., act)| act.clone()).collect::<Vec<_>>(), dropped);
    let view = &outcome.scene().nodes[0].view;
    assert_eq!(view.fields[0].value, faultline_sim::Value::Number(0));
}

#[test]
fn duplicated_messages_do_not_retrigger_the_duplicate_action() {
    let (inputs, steps, _) = play_script("lab ring\nevery sent Hello * *: duplicate it\n1s stop\n");
    let hellos = |step: &&Step| step.sent.iter().any(|sent| sent.message.kind == "Hello");
    let own = steps.iter().filter(hellos).filter(|step| matches!(step.cause, Cause::Timer(_)));
    assert_eq!(inputs.len(), own.count());
}

#[test]
fn sent_message_fires_at_most_one_conditional_trigger() {
    let text = "lab ring\n\
                when sent Hello n1 *: delay it 1s\nwhen sent Hello n1 *: drop it\n1s stop\n";
    let (inputs, ..) = play_script(text);
    let message = |act: &str| act.split(' ').nth(1).map(str::to_string);
    assert_eq!(inputs.len(), 2);
    assert_ne!(message(&inputs[0].2), message(&inputs[1].2));
}

#[test]
fn a_failed_expectation_reports_the_actual_state() {
    let text = "lab ring\n500ms crash n1\n+0ms crash n2\n+0ms crash n3\n\
                +1s expect first\n+0ms expect first n2\n+0ms expect not first\n+0ms expect warm\n";
    let (.., outcome) = play_script(text);
    let messages: Vec<_> = outcome.problems.iter().map(|p| (p.line, p.message.as_str())).collect();
    assert_eq!(
        messages,
        [
            (5, "expected `first`, but there is no `first`"),
            (6, "expected `first n2`, but there is no `first`"),
            (8, "expected `warm`, but it does not hold"),
        ]
    );

    assert!(outcome.problems.iter().all(|p| p.kind == ProblemKind::Expectation));
}

#[test]
fn a_rejected_action_is_reported_and_the_script_continues() {
    let (inputs, _, outcome) =
        play_script("lab ring\n1s restart n1\n1s crash first\n2s pause first\n");
    assert_eq!(inputs.len(), 2);
    let [problem] = &outcome.problems[..] else { panic!("{:?}", outcome.problems) };
    assert_eq!((problem.kind, problem.line), (ProblemKind::Refused, 2));
    assert_eq!(problem.message, "`restart n1` was refused: n1 is not down");
}

#[test]
fn trigger_that_never_fires_times_out_and_is_reported() {
    let (.., outcome) = play_script("lab ring\nwhen sent Bye * *: stop\n");
    let [problem] = &outcome.problems[..] else { panic!("{:?}", outcome.problems) };
    assert_eq!((problem.kind, problem.line), (ProblemKind::NeverReached, 2));
    assert_eq!(outcome.time, Time::ZERO + Limits::default().wait);
}

#[test]
fn mutually_triggering_lines_stop_at_the_firing_limit() {
    let text = "lab ring\nevery first n1: fault n1 forget\nevery not first n1: command n1 add 50\n\
                1s stop\n";
    let (inputs, _, outcome) = play_script(text);
    let bound = FIRINGS_MAX as usize;
    assert!((bound - 10..=bound).contains(&inputs.len()), "{}", inputs.len());
    assert_eq!(outcome.time, ms(1_000));
}

#[test]
fn runner_state_stops_changing_after_the_firing_limit() {
    let script =
        parse_ring_script("lab ring greet_ms=1\nevery sent Hello * *: delay it 1ms\n").unwrap();
    let mut run = start_run(&script).unwrap();
    let mut runner = ScriptRunner::new(Rc::new(script), run.as_ref());

    let mut sent = 0;
    while sent < 2 * FIRINGS_MAX {
        let turn = process_next_due(
            run.as_mut(),
            Some(&mut runner),
            Time(u64::MAX),
            crate::script::run::Recording::Full,
        );
        if let PlaybackEvent::Step { step, .. } = turn {
            sent += step.sent.iter().filter(|sent| sent.message.kind == "Hello").count() as u32;
        }
    }

    let version = runner.state().version();
    assert!(version <= 3 * FIRINGS_MAX, "{version}");
}

#[test]
fn a_digest_mismatch_is_reported() {
    let (.., outcome) = play_script("lab ring\n1s stop\ndigest 0123456789abcdef\n");
    let [problem] = &outcome.problems[..] else { panic!("{:?}", outcome.problems) };
    assert_eq!(problem.kind, ProblemKind::Digest);
    let good = format!("lab ring\n1s stop\ndigest {}\n", outcome.digest);
    assert!(play_script(&good).2.problems.is_empty());
}

#[test]
fn passing_script_violates_an_invariant_on_the_buggy_variant() {
    let good = parse_ring_script("lab ring\n1s stop\n").unwrap();
    let bad = good.with_variant("double").unwrap();
    let run = |script| crate::run_script(script, Limits::default()).unwrap();
    assert!(run(&good).is_success() && run(&bad).has_broken("even-handed"));
    assert!(good.with_variant("none").is_err());
}
