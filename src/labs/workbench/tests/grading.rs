//! Tests that the assignments reject wrong programs and accept a variety of correct programs.

use std::collections::BTreeSet;

use faultline_course::lesson::{AssignmentChecks, Card, CheckReport, Failure, read, text_of};
use faultline_testkit::effort;

use super::feedback::named_nodes;
use super::parse_cases;
use crate::LAB;

/// Returns an assignment's card, with `lines` inserted into its source before the closing `say` line.
pub(super) fn assignment_card(id: &str, lines: &str) -> Card {
    let text = text_of(id).unwrap().replace("\nsay ", &format!("\n{lines}\nsay "));
    read(&text, &[&LAB]).unwrap_or_else(|why| panic!("{id}: {why}")).cards.remove(0)
}

fn first_failure(card: &Card, program: &str, seeds: u64) -> Option<Failure> {
    AssignmentChecks::new(&card.with_program(program).unwrap())
        .unwrap()
        .fail_fast(0..=seeds)
        .first_failure()
}

fn check_programs(id: &str) {
    let (_, more) =
        parse_cases(include_str!("programs.txt")).find(|(title, _)| *title == id).unwrap();
    let kinds = more.lines().filter(|line| line.starts_with(['w', 'r']));
    let is_right: Vec<bool> = kinds.map(|line| line.starts_with("right ")).collect();
    let lines =
        format!("\n{more}").replace("\nwrong ", "\nattempt ").replace("\nright ", "\nattempt ");
    let card = assignment_card(id, &lines);
    let assignment = card.assignment().unwrap();
    let mut right = vec![assignment.solution.as_ref().unwrap()];
    let mut wrong = Vec::new();

    let extra_count = is_right.len();
    let shipped = vec![false; assignment.attempts.len() - extra_count];
    for (version, is_right) in assignment.attempts.iter().zip([shipped, is_right].concat()) {
        if is_right { &mut right } else { &mut wrong }.push(version);
    }

    assert!(right.len() >= 2 && wrong.len() >= 5);
    // By default, only the assignment's own attempts are played.
    wrong.truncate(effort(assignment.attempts.len() - extra_count, usize::MAX));
    for version in right {
        let failure = first_failure(&card, &version.text, effort(1, 20));
        assert_eq!(failure.map(|it| it.summary()), None, "line {}", version.line);
    }

    let initial = card.script.setup.program().unwrap();
    for text in wrong.iter().map(|version| &*version.text).chain([&*initial]) {
        let failure =
            first_failure(&card, text, 20).unwrap_or_else(|| panic!("this passes:\n{text}"));
        // A headline, which ends with a full stop, would describe the moment instead of the reason.
        let (_, event) = failure.missed.event.as_ref().unwrap();
        let is_about_run = failure.missed.goal == CheckReport::RUN_CHECK;
        assert!(
            !event.ends_with('.') && (is_about_run || !named_nodes(event).is_empty()),
            "{event}"
        );

        // A typo in a deliberately wrong program would make it fail for the wrong reason.
        let error = failure.error.map(|it| it.to_string()).unwrap_or_default();
        assert!(!error.contains("SyntaxError") && !error.contains("NameError"), "{error}");
    }
}

macro_rules! assignments {
    ($($name:ident)*) => {
        $(#[test] fn $name() { check_programs(&stringify!($name).replace('_', "-")); })*

        #[test]
        fn every_assignment_is_tested() {
            let assignments = LAB.challenges.iter().filter(|it| assignment_card(it.id, "").assignment().is_some());
            let names: Vec<String> = assignments.map(|it| it.id.replace('-', "_")).collect();
            assert_eq!(names, [$(stringify!($name)),*]);
        }
    };
}

assignments! {
    survive_a_lost_coordinator retry_without_harm one_recovery_per_crash open_at_eighty_percent one_leader_per_term
    reliable_broadcast two_phase_commit linearizable_store
}

#[test]
fn the_seed_varies_the_crash_time_and_the_crashed_node() {
    let card = assignment_card("one-recovery-per-crash", "").with_program("1 / 0").unwrap();
    let crash = |offset: u64| {
        let failure = AssignmentChecks::new(&card)
            .unwrap()
            .fail_fast(4 * offset..=4 * offset)
            .first_failure()
            .unwrap();

        let line = failure
            .script
            .lines
            .iter()
            .map(ToString::to_string)
            .filter(|it| it.contains("crash"))
            .nth(1);

        line.unwrap()
            .split_once(" crash ")
            .map(|(time, node)| (time.to_string(), node.to_string()))
            .unwrap()
    };

    let (times, victims): (BTreeSet<_>, BTreeSet<_>) = (0..=20).map(crash).unzip();
    assert!(times.len() > 15, "{times:?}");
    assert_eq!(victims.into_iter().collect::<Vec<_>>(), ["n2", "n3", "n4"]);
}

#[test]
fn a_scripted_fault_that_cannot_be_injected_fails_the_run() {
    let text = "challenge Lead\nlab workbench nodes=1\ntry Lead.\nallow program\n1s crash leader\n\
        goal runs-on until 2s: No errors.\nsolution variant corrected\n";
    let card = read(text, &[&LAB]).unwrap().cards.remove(0);
    let summary = first_failure(&card, "pass", 0).unwrap().summary();
    assert!(summary.contains("a scripted fault could not happen"), "{summary}");
    assert_eq!(first_failure(&card, "def show():\n    return {'leader': 1}", 0), None);
}

#[test]
fn a_warning_from_several_nodes_is_reported_once() {
    let mut setup = faultline_kit::Setup::new(&LAB, 1);
    setup.set_param("nodes", 4).unwrap();
    // Neighbouring nodes make different mistakes.
    setup.set_program("def show():\n    return {'leader' if me % 2 else 'term': 'x'}\n").unwrap();
    assert_eq!(faultline_play::program::warnings(&setup).len(), 2);
}
