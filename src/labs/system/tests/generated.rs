//! Properties of generated designs and of arbitrary text.

use faultline_kit::design::{Control, Form, FormSubject};
use faultline_kit::{Run, Setup};
use faultline_play::analysis::search::{Attack, attack};
use faultline_sim::Span;
use faultline_testkit::{effort, pictures};
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::RngSeed;

use super::setup_with_design;
use crate::protocol::language::{Design, DesignPartKind};
use crate::view::forms::{edit, form};

pub fn fixed_seed_config(cases: u32) -> ProptestConfig {
    ProptestConfig {
        cases,
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        max_shrink_iters: 30,
        ..ProptestConfig::default()
    }
}

/// Generates a random subset of a kind's settings, with values at and between their limits.
fn arb_settings(kind: DesignPartKind) -> impl Strategy<Value = String> {
    let choices: &[&[&str]] = match kind {
        DesignPartKind::Users => &[&["rate=1", "rate=30", "rate=100"], &["arrivals=constant"]],
        DesignPartKind::Balancer => &[
            &["pick=least"],
            &["probe=none", "probe=work", "probe=deep"],
            &["every=100ms"],
            &["down=1 up=1"],
            &["panic=100%"],
            &["scale=30% lag=1s"],
        ],
        DesignPartKind::Cache => &[&["keys=1", "keys=2000"], &["ttl=1s", "ttl=600s"]],
        DesignPartKind::Queue => {
            &[&["limit=1", "limit=20"], &["redeliver=100ms"], &["deliveries=1"], &["order=newest"]]
        }
        DesignPartKind::Service | DesignPartKind::Database => &[
            &["replicas=2", "replicas=3", "replicas=7"],
            &["threads=1", "threads=200"],
            &["queue=0", "queue=1000"],
            &["work=1ms", "work=300ms"],
            &["spread=lognormal"],
            &["slowdown=100%"],
            &["shed=late", "shed=20ms"],
            &["order=newest"],
        ],
    };

    let each: Vec<_> = choices.iter().map(|choices| prop::option::of(select(*choices))).collect();
    each.prop_map(|chosen| chosen.into_iter().flatten().collect::<Vec<_>>().join(" "))
}

fn arb_clauses() -> impl Strategy<Value = Vec<&'static str>> {
    let all = vec![
        "timeout 30ms",
        "timeout 1s",
        "retry attempts=2 backoff=0ms",
        "retry budget=10%",
        "breaker window=3 open=100ms",
        "bulkhead 2",
        "deadline",
        "hedge 20ms",
        "optional",
        "each",
        "share 50%",
    ];

    prop::sample::subsequence(all, 0..6).prop_shuffle()
}

/// Generates valid designs. Parts are added in reverse call order, beginning with the last callee and ending with the
/// users. Lines that would make the design invalid are left out.
fn arb_design() -> impl Strategy<Value = String> {
    const NAMES: [&str; 11] = [
        "store",
        "a",
        "recommendationservice",
        "api",
        "n",
        "c",
        "mail",
        "search",
        "x",
        "auth",
        "web",
    ];

    let kind = prop_oneof![Just(DesignPartKind::Service), select(&DesignPartKind::ALL[..])];
    let part = kind.prop_flat_map(|kind| {
        (
            Just(kind),
            arb_settings(kind),
            any::<bool>(),
            prop::collection::vec((any::<Index>(), arb_clauses()), 1..4),
        )
    });

    prop::collection::vec(part, 0..=NAMES.len() - 1).prop_map(|parts| {
        let mut lines = String::from("database store\n");
        let mut names = vec!["store"];
        let whole = |lines: &str, last: &str| {
            format!("users people rate=40 # the crowd\n{lines}people -> {last}\n")
        };

        for ((kind, settings, is_together, calls), name) in parts.into_iter().zip(&NAMES[1..]) {
            let last = if kind == DesignPartKind::Users { names[names.len() - 1] } else { name };
            let together =
                if is_together && kind == DesignPartKind::Service { " calls=together" } else { "" };
            let mut longer = format!("{lines}{} {name} {settings}{together}\n", kind.keyword());
            for (callee, clauses) in calls {
                let call = |count: usize| {
                    format!(
                        "{longer}{name} -> {}{} {}\n",
                        callee.get(&names),
                        if count > 0 { ":" } else { "" },
                        clauses[..count].join(", ")
                    )
                };

                longer = (0..=clauses.len())
                    .rev()
                    .map(call)
                    .find(|text| Design::parse(&whole(text, last)).is_ok())
                    .unwrap_or(longer);
            }

            if Design::parse(&whole(&longer, last)).is_ok() {
                lines = longer;
                names.extend((kind != DesignPartKind::Users).then_some(*name));
            }
        }

        whole(&lines, names[names.len() - 1])
    })
}

fn form_subjects(text: &str) -> Vec<FormSubject> {
    let design = Design::parse(text).unwrap();
    let calls = design
        .calls
        .iter()
        .map(|call| FormSubject::Call(design.parts[call.from].id, design.parts[call.to].id));

    design
        .parts
        .iter()
        .map(|part| FormSubject::Part(part.id))
        .chain(calls)
        .chain([FormSubject::Whole])
        .collect()
}

fn all_controls(form: Form) -> Vec<Control> {
    let body = form.sections.into_iter().flat_map(|section| section.controls);
    body.chain(form.header_buttons)
        .chain(form.add_part_buttons)
        .chain(form.load_slider.map(Control::Slider))
        .collect()
}

/// Returns a control's key, its current value, and all values that it can take. A button has no current value.
fn control_values(control: Control) -> Option<(String, Option<String>, Vec<String>)> {
    Some(match control {
        Control::Slider(slider) => (
            slider.key,
            Some(slider.steps[slider.position].0.clone()),
            slider.steps.into_iter().map(|(value, _)| value).collect(),
        ),
        Control::Choice { key, options, chosen, .. } => {
            (key, Some(chosen.into()), options.iter().map(|(value, _)| value.to_string()).collect())
        }
        Control::Switch { key, is_on, .. } => {
            (key, Some(if is_on { "on" } else { "off" }.into()), vec!["on".into(), "off".into()])
        }
        Control::Name { key, value, .. } => (key, Some(value), vec!["renamed".into()]),
        Control::Button { key, .. } => (key, None, vec![String::new()]),
        _ => return None,
    })
}

fn digest_after_one_second(setup: &Setup) -> String {
    let mut run = crate::start_run(setup).unwrap();
    crate::spec::search::play_until(&mut run, 1, &mut { u64::MAX });
    run.digest().to_string()
}

proptest! {
    #![proptest_config(fixed_seed_config(effort(24, 200)))]

    #[test]
    fn generated_designs_satisfy_invariants_and_render_correctly_under_random_faults(
        text in arb_design(), seed in 0..1_000_u64
    ) {
        let setup = setup_with_design(&text, seed);
        let attacked = attack(
            &setup, seed, Attack { time: Span::from_secs(4), pace: Span::from_ms(300), wipe: false }
        ).unwrap();
        prop_assert_eq!(attacked.run.violations(), []);
        prop_assert_eq!(pictures::picture_problems(&attacked.run.scene(), false), [""; 0]);
    }

    #[test]
    fn resubmitting_current_form_values_does_not_change_the_run(text in arb_design()) {
        let mut written = text.clone();
        for subject in form_subjects(&text) {
            for (key, value, _) in all_controls(form(&text, subject)).into_iter().filter_map(control_values) {
                if let Some(value) = value {
                    written = edit(&written, subject, &key, &value).unwrap_or_else(|why| panic!("{key}={value}: {why}")).text;
                }
            }
        }
        prop_assert!(written.contains("# the crowd"));
        prop_assert_eq!(
            digest_after_one_second(&setup_with_design(&written, 1)),
            digest_after_one_second(&setup_with_design(&text, 1)),
            "{}",
            written
        );
    }

    #[test]
    fn an_edit_is_either_rejected_or_reflected_in_the_form(
        mut text in arb_design(), edits in prop::collection::vec(any::<[Index; 3]>(), 30)
    ) {
        for [subject, control, value] in edits {
            let subject = *subject.get(&form_subjects(&text));
            let all: Vec<_> = all_controls(form(&text, subject)).into_iter().filter_map(control_values).collect();
            let (key, present, choices) = control.get(&all);
            let Ok(edited) = edit(&text, subject, key, &choices[value.index(choices.len())]) else { continue };
            prop_assert!(Design::parse(&edited.text).is_ok());
            let shown = all_controls(form(&edited.text, edited.subject))
                .into_iter()
                .filter_map(control_values)
                .find(|(other, ..)| other == key);
            // The "Call every replica" switch disappears when it is turned off for a callee that has only one replica.
 if present.is_some() && (shown.is_some() || key != "switch each") {
                prop_assert_eq!(
                    shown.and_then(|(_, value, _)| value), Some(value.get(choices).clone()), "{}: {}", key, edited.text
                );
            }
            text = edited.text;
        }
    }
}

proptest! {
    #![proptest_config(fixed_seed_config(effort(500, 5_000)))]

    #[test]
    fn invalid_design_text_gives_an_error_with_a_source_position(
        text in arb_design(),
        place in any::<Index>(),
        removed in 0..12_usize,
        inserted in "[ -~\n→é\u{200b}]{0,6}|\\PC{0,4}|[0-9]{1,24}(ms|s|%|min)?"
    ) {
        let at = place.index(text.len());
        let text = format!("{}{inserted}{}", &text[..at], &text[text.len().min(at + removed)..]);
        match Design::parse(&text) {
            Ok(_) => prop_assert!(setup_with_design(&text, 1).start().is_ok()),
            Err(error) => {
                let line = text.lines().nth(error.line - 1).unwrap();
                prop_assert!((1..=line.chars().count() + 2).contains(&error.column), "{}", error);
                prop_assert!((10..300).contains(&error.message.len()), "{}", error);
            }
        }
    }
}
