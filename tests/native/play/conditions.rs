//! Every name and value that a run shows makes a valid condition, and every misspelling of it is an error.

use std::collections::BTreeSet;

use faultline::labs::ALL;
use faultline_kit::{Lab, Run, Setup};
use faultline_play::script::{Predicate, read_condition, started_run};
use faultline_play::{Limits, ProblemKind, Script, watch_script};
use faultline_sim::{FieldType, Value};

fn checked(text: &str, lab: &'static Lab, run: &dyn Run) -> Result<Predicate, String> {
    let predicate = Predicate::new(&read_condition(text, lab)?, lab);
    predicate.check(run).map(|()| predicate)
}

/// Returns a true condition for each field that is not free text. A crashed node has no fields.
fn field_conditions(run: &dyn Run) -> Vec<String> {
    let mut all = Vec::new();
    let nodes = run.outline().nodes.into_iter();
    for node in nodes.filter(|it| it.condition != faultline_sim::Condition::Down) {
        for field in node.view.fields {
            match FieldType::of(field.name, &field.value, run.field_types()) {
                FieldType::Text => {}
                // A learner's program may show anything.
                FieldType::Any if run.program().is_some() => {}
                _ => all.push(format!("{} {} {}", node.id, field.name, field.value)),
            }
        }
    }
    all
}

#[test]
fn misspelling_any_name_is_an_error() {
    let mut wrong = Vec::new();
    for lab in ALL {
        let run = &*started_run(&Setup::new(lab, 1)).unwrap();
        let mut valid = field_conditions(run);
        let dashed = |name: &str| name.replace("not ", "not-");
        valid.extend(run.metrics().iter().map(|it| format!("{} >= 0", dashed(it.name))));
        let common = faultline_sim::reading::COMMON.iter().filter(|it| it.is_numeric());
        valid.extend(common.map(|it| format!("{} >= 0", dashed(it.name))));
        valid.extend(lab.goals().chain(lab.all_selectors()).map(|it| it.name.into()));
        valid.extend(lab.invariants.iter().map(|it| it.name.into()));

        valid.extend(run.kinds().iter().map(|kind| format!("sent {kind} * *")));
        for text in valid {
            wrong.extend(checked(&text, lab, run).err());
            for (at, _) in text.match_indices(char::is_alphabetic) {
                for not in ["", "not "] {
                    let misspelt = format!("{not}{}qq{}", &text[..at], &text[at + 1..]);
                    wrong.extend(
                        checked(&misspelt, lab, run)
                            .ok()
                            .map(|_| format!("{}: {misspelt}", lab.id)),
                    );
                }
            }
        }
    }

    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn every_value_in_a_scenario_is_valid_from_the_start() {
    let mut wrong = BTreeSet::new();
    for lab in ALL {
        let witnesses = lab.variants.iter().flat_map(|it| it.witnesses).map(|it| it.script);
        for text in lab.scenarios.iter().map(|it| it.script).chain(witnesses) {
            let script: Script = text.parse().unwrap();
            let start = started_run(&script.setup).unwrap();
            let mut seen = BTreeSet::new();
            let limits = Limits { steps: 2_000, ..Limits::default() };
            let played = watch_script(&script, limits, &mut |step, run| {
                let is_news = step
                    .changes
                    .iter()
                    .any(|it| !matches!(it.new, Value::Number(_) | Value::Text(_)));

                let texts =
                    if is_news && step.time.0 > 0 { field_conditions(run) } else { Vec::new() };
                for text in
                    texts.into_iter().filter(|it| seen.insert(it.replace(char::is_numeric, "")))
                {
                    let result = checked(&text, lab, &*start).and_then(|it| it.expect(run));
                    wrong.extend(result.err().map(|why| format!("{}: {why}", lab.id)));
                }
            });
            assert!(played.is_ok());
        }
    }

    assert!(wrong.is_empty(), "{wrong:#?}");
}

fn problem_kinds(text: &str) -> Vec<ProblemKind> {
    let script: Script = text.parse().unwrap();
    let outcome = watch_script(&script, Limits::default(), &mut |_, _| {}).unwrap();
    outcome.problems.iter().map(|problem| problem.kind).collect()
}

#[test]
fn no_field_of_a_crashed_node_has_a_value() {
    for lab in ALL {
        let mut run = started_run(&Setup::new(lab, 1)).unwrap();
        let conditions = field_conditions(&*run);
        for node in run.outline().nodes {
            run.apply(&faultline_sim::Input::Crash(node.id)).unwrap();
        }

        for text in conditions {
            assert!(
                !checked(&text, lab, &*run).is_ok_and(|it| it.holds(&*run)),
                "{}: {text}",
                lab.id
            );
        }
    }

    let text = "lab raft seed=1\nwhen leader n4: crash n4\n+3s expect n4 leader n4\n+0s stop";
    assert_eq!(problem_kinds(text), [ProblemKind::Expectation]);
}

#[test]
fn an_expectation_whose_time_has_passed_fails() {
    let text = "lab breaker seed=1 rate=20\n1s fault s1 failing 100%\nwhen open: say It opens.\n";
    assert_eq!(problem_kinds(&format!("{text}1100ms expect open\n+0s stop")), [ProblemKind::Late]);
    assert_eq!(problem_kinds(&format!("{text}+0s expect open\n+0s stop")), []);
}

#[test]
fn and_holds_only_while_each_of_its_parts_does() {
    let problems = |condition: &str| {
        let script: faultline_play::Script =
            format!("lab raft seed=1\n1s expect {condition}\n").parse().unwrap();
        assert!(script.to_string().contains(condition));
        faultline_play::run_script(&script, faultline_play::Limits::default()).unwrap().problems
    };

    assert_eq!(problems("agreed and not no-leader and n4 term 1").len(), 0);
    assert!(problems("agreed and leader n1")[0].message.contains("`leader n1` does not hold"));
    assert_eq!(problems("not agreed and leader n1").len(), 1);
    for invalid in ["agreed and", "and agreed", "agreed and sent vote * *"] {
        let text = format!("lab raft\n1s expect {invalid}");
        assert!(text.parse::<faultline_play::Script>().is_err(), "{invalid}");
    }
}
