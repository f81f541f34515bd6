//! The runner of the labs' `tests/cases`.

use faultline::sim::rng::{Purpose, Rng};
use faultline_testkit::cases::with_actual_results;

const HEAD: &str = "# Why.\nlab request variant=forgets-numbers\n1s cut s1 c1\n2s stop\n";

#[test]
fn a_violation_is_listed_although_no_section_asks_for_it() {
    let updated = with_actual_results(&format!("{HEAD}--- headline\nstale\n")).unwrap();
    assert!(updated.ends_with("--- violations\ncharged-once\n") && !updated.contains("stale"));
}

#[test]
fn an_update_accepts_no_failed_expectation_unknown_section_or_missing_reason() {
    let failing = HEAD.replace("2s stop", "2s expect not failure\n2s stop");
    for case in [failing, format!("{HEAD}--- colours\n"), HEAD.replace("# Why.\n", "")] {
        assert!(with_actual_results(&case).is_err(), "{case}");
    }
}

#[test]
fn an_update_keeps_the_script_and_a_second_one_changes_nothing() {
    let sections = ["violations", "faults", "headline", "users", "picture"];
    for seed in 0..20 {
        let (mut rng, mut case) = (Rng::new(seed, Purpose::Outside(1), 0), HEAD.to_owned());
        for _ in 0..rng.below(4) {
            case += &format!("--- {}\r\nstale\n", sections[rng.below(5) as usize]);
        }
        let updated = with_actual_results(&case).unwrap();
        assert!(updated.starts_with(HEAD), "{updated}");
        assert_eq!(with_actual_results(&updated).unwrap(), updated);
    }
}
