//! The outages that ship with Faultline.

use std::rc::Rc;

use faultline::labs::ALL;
use faultline_course::lesson::{Offers, Prompt, giveaway_warnings, read, text_of};
use faultline_course::outage::{OnCallShift, ShiftLink, check_seed};
use faultline_kit::catalogue::{self, OutageEntry};
use faultline_play::script::{Action, Trigger};
use faultline_testkit::effort;

use super::{parse_outage, play_shift};

fn outage_text(entry: &OutageEntry) -> &'static str {
    text_of(entry.exercise.id).expect("the outage has a text")
}

/// Checks every second outage, starting at index `first`. Doing nothing must fail, and so must each wrong action on its
/// own. Performing all of the offered actions in turn must also fail. The solutions must succeed, and the improved
/// design must have no outage. Two tests share the work, so that it runs on two cores.
fn check_every_second_outage(first: usize) {
    for entry in catalogue::outages().into_iter().skip(first).step_by(2) {
        for seed in 1..=effort(1, 20) {
            let errors = check_seed(&(*parse_outage(outage_text(entry))).clone().with_seed(seed));
            assert_eq!(errors, [], "{} with seed {seed}", entry.exercise.id);
        }
    }
}

#[test]
fn odd_numbered_outages_are_resolved_only_by_the_declared_solutions() {
    check_every_second_outage(0);
}

#[test]
fn even_numbered_outages_are_resolved_only_by_the_declared_solutions() {
    check_every_second_outage(1);
}

#[test]
fn outage_catalogue_matches_the_outage_files_and_simulation_results() {
    let entries = catalogue::outages();
    let ids: Vec<String> = entries.iter().map(|entry| entry.exercise.id.to_string()).collect();
    assert_eq!(ids, (1..=8).map(|number| format!("outage-{number}")).collect::<Vec<_>>());

    let mut cards = Vec::new();
    let mut expected = Vec::new();
    for entry in entries {
        let lesson = read(outage_text(entry), ALL).unwrap();
        let outage = parse_outage(outage_text(entry));
        let failed = play_shift(&outage, "").summary().failed_percent;
        let digit =
            |pair: &[u64; 2]| char::from(b'0' + (((pair[0] + pair[1]) * 9 + 100) / 200) as u8);
        let failures: String = failed.as_chunks().0.iter().take(24).map(digit).collect();

        let OutageEntry { exercise: listed, .. } = entry;
        cards.push((
            listed.title.into(),
            listed.minutes,
            listed.lab,
            entry.failure_rate_digits.to_string(),
        ));
        expected.push((lesson.title, lesson.minutes, outage.setup.lab().id, failures));
    }

    assert_eq!(cards, expected);
}

#[test]
fn every_outage_has_a_citation_an_unbiased_question_and_progressive_hints() {
    for entry in catalogue::outages() {
        let id = entry.exercise.id;
        let lesson = read(outage_text(entry), ALL).unwrap();
        assert_eq!(giveaway_warnings(&lesson), [], "{id}");

        let Prompt::Ask(question) = &lesson.cards[1].prompt else { panic!("{id} has no question") };
        assert!(matches!(&question.offers, Offers::Choices(choices) if choices.len() >= 4), "{id}");
        let outage = lesson.outage.unwrap();
        let report = &outage.report;
        assert!(report.source.as_ref().is_some_and(|(_, url)| url.starts_with("https://")), "{id}");

        assert!(
            !report.facts.is_empty()
                && !report.model_differences.is_empty()
                && !report.labs.is_empty(),
            "{id}"
        );
        assert!(outage.hints.len() >= 2 && outage.actions.len() >= 5, "{id}");
    }
}

#[test]
fn dashboard_and_link_match_a_healthy_run_before_the_fault() {
    for entry in catalogue::outages() {
        let outage = parse_outage(outage_text(entry));
        let fault = outage.hidden_lines.iter().find(|line| matches!(line.act, Action::Input(_)));
        let Some(Trigger::At(time)) = fault.map(|line| &line.trigger) else { panic!("no fault") };

        let mut shifts = [outage.clone(), Rc::new(outage.without_fault())]
            .map(|it| OnCallShift::new(it).unwrap());
        for _ in 0..time.0 / 1_000_000 {
            shifts.iter_mut().for_each(OnCallShift::advance);
        }

        let [faulty, healthy] = shifts.each_ref().map(|shift| {
            let link = ShiftLink {
                seed: 1,
                issued_actions: shift.issued_actions().to_vec(),
                now: shift.now(),
            };
            (shift.dashboard(), link.query())
        });

        assert_eq!(faulty, healthy, "{}", entry.exercise.id);
    }
}

#[test]
fn dashboard_never_reveals_the_script_root_cause_or_company_name() {
    for entry in catalogue::outages() {
        let lesson = read(outage_text(entry), ALL).unwrap();
        let outage = parse_outage(outage_text(entry));
        let every_action = (1..=outage.actions.len()).map(|number| format!("{number} >"));
        let dashboard = play_shift(&outage, &every_action.collect::<String>()).dashboard();
        let hints: Vec<&String> = outage.hints.iter().map(|hint| &hint.text).collect();
        let seen = format!(
            "{dashboard:?} {:?} {hints:?} {} {}",
            outage.runbook, entry.exercise.title, entry.setting
        );

        let Prompt::Ask(question) = &lesson.cards[1].prompt else { panic!("no question") };
        let inputs = outage.hidden_lines.iter().filter(|line| matches!(line.act, Action::Input(_)));
        let (source, _) = outage.report.source.as_ref().unwrap();
        let organization = source.split([',', ':']).next().unwrap().to_string();
        let secrets = inputs.map(|line| line.act.to_string()).chain([organization]);
        for secret in secrets.chain(question.answer.clone()).chain(outage.report.facts.clone()) {
            assert!(!seen.contains(&secret), "{} reveals `{secret}`", entry.exercise.id);
        }
    }
}
