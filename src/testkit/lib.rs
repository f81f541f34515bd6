//! The tests that every lab must pass. A lab's `lib.rs` ends with:
//!
//! ```text
//! #[cfg(test)]
//! faultline_testkit::lab_tests!(LAB);
//! ```
//!
//! Fields of [`Suite`] may follow: `lab_tests!(LAB, recovers_within: Span::from_secs(600))`.
//!
//! A lab's own tests can use [`played_script`] to inspect the steps of a script, [`drawn`] to inspect its picture, and
//! [`effort`] to do more work in a full test run:
//!
//! ```
//! let runs = faultline_testkit::effort(10, 1_000);
//! let is_full = std::env::var_os("FAULTLINE_FULL").is_some();
//! assert_eq!(runs, if is_full { 1_000 } else { 10 });
//! ```

pub mod adversary;
pub mod cases;
pub mod consistency;
pub mod content;
pub mod coverage;
pub mod declarations;
pub mod drawn;
pub mod evidence;
pub mod explanation;
pub mod headlines;
pub mod languages;
pub mod manual;
pub mod moments;
pub mod orders;
pub mod pictures;
pub mod played_script;
pub mod questions;
pub mod random_runs;
pub mod ranges;
pub mod setups;
pub mod story;
pub mod verdicts;
pub mod walk;

use faultline_kit::{Lab, Setup};
use faultline_sim::Span;

/// A lab under test, and the ways in which it differs from a typical lab.
#[derive(Clone, Copy)]
pub struct Suite {
    /// The lab under test.
    pub lab: &'static Lab,
    /// Scenarios that remove an assumption of the corrected variant, each with the invariants that then break.
    pub expected_violations: &'static [(&'static str, &'static [&'static str])],
    /// The text of the lab's `verdicts.txt`: the faults that a student tries first, with the expected verdicts.
    pub expected_verdicts: &'static str,
    /// Maximum time from the end of the last fault to a lasting recovery.
    pub recovers_within: Span,
    /// How much of the time the goal must hold after a recovery, at least. It is a percentage of the time for which the
    /// goal holds in a run without faults.
    pub min_recovered_goal_percent: u64,
    /// Hook that changes further parameters of each setup that the adversary attacks, depending on the setup's seed.
    pub vary: fn(&mut Setup),
    /// Returns whether the adversary systematically tries every value of the choice parameter with this name. The other
    /// choice parameters are drawn at random.
    pub is_enumerated: fn(&str) -> bool,
    /// Whether the lab has an error budget: a share of the clients may be harmed before the harm counts as a failure.
    pub has_error_budget: bool,
}

impl Suite {
    /// Returns the suite of a typical lab.
    pub const fn new(lab: &'static Lab) -> Suite {
        Suite {
            lab,
            expected_violations: &[],
            expected_verdicts: "",
            recovers_within: Span::from_secs(120),
            min_recovered_goal_percent: 75,
            vary: |_| {},
            is_enumerated: |_| false,
            has_error_budget: false,
        }
    }
}

/// The number of seeds in `cargo xtask test --full`.
pub const FULL_TEST_SEED_COUNT: u64 = 2_000;

/// Returns `full` in `cargo xtask test --full`, which sets `FAULTLINE_FULL`, and `default` otherwise.
pub fn effort<T>(default: T, full: T) -> T {
    if std::env::var_os("FAULTLINE_FULL").is_some() { full } else { default }
}

/// Returns the number of seeds for the adversary. `FAULTLINE_SEEDS` overrides it.
pub fn seed_count() -> u64 {
    let Ok(text) = std::env::var("FAULTLINE_SEEDS") else {
        return effort(50, FULL_TEST_SEED_COUNT);
    };
    let seeds = text.parse().ok().filter(|seeds| *seeds >= 10);
    seeds.unwrap_or_else(|| panic!("FAULTLINE_SEEDS must be a number of at least 10, not `{text}`"))
}

/// Registers a catalogue that contains only this lab. Also declares `SUITE` and the module `conformance`, which
/// contains the tests.
#[macro_export]
macro_rules! lab_tests {
    ($lab:path $(, $field:ident: $value:expr)* $(,)?) => {
        faultline_kit::register_catalogue!(faultline_kit::catalogue!($lab));

        static SUITE: $crate::Suite = $crate::Suite {
            expected_verdicts: include_str!("verdicts.txt"),
            $($field: $value,)*
            ..$crate::Suite::new(&$lab)
        };

        mod conformance {
            $crate::tests! { content:
                the_lab_is_complete
                names_are_unique
                fired_rules_match_the_rulebook
                every_firing_has_a_reason
                every_decision_is_narrated_as_an_action
                drawn_links_match_used_links
                every_scenario_meets_its_expectations
                witnesses_distinguish_every_variant
            }
            $crate::tests! { cases:
                cases_have_their_expected_results
            }
            $crate::tests! { declarations:
                targets_match_the_nodes
                every_placeholder_is_filled
            }
            $crate::tests! { coverage:
                scripts_exercise_every_check_and_fault_stage
            }
            $crate::tests! { consistency:
                all_views_agree_in_every_script
                downtime_equals_the_shaded_time
            }
            $crate::tests! { ranges:
                no_alarm_is_raised_without_faults
                the_fault_strip_matches_the_service_under_random_faults
            }
            $crate::tests! { random_runs:
                attacks_pass_every_check
                overlapping_faults_pass_every_check
            }
            $crate::tests! { adversary:
                the_corrected_variant_survives_server_faults
                the_adversary_finds_mutations_and_shrinks_the_failures
            }
            $crate::tests! { manual:
                random_moves_break_nothing_and_can_be_replayed
            }
            $crate::tests! { verdicts:
                common_faults_have_the_expected_verdicts
                every_scenario_states_its_verdicts
                no_goal_or_selector_shadows_a_verdict
            }
            $crate::tests! { questions:
                each_question_shows_its_difference
            }
            $crate::tests! { story:
                each_press_of_the_story_makes_its_point
            }
            $crate::tests! { evidence:
                lessons_and_challenges_are_valid
                every_answer_of_a_lesson_has_true_evidence
            }
            $crate::tests! { walk:
                no_moment_is_trace_text_or_too_long
            }
            $crate::tests! { pictures:
                every_scenario_has_a_readable_and_accurate_picture
                the_picture_is_readable_at_the_limits_of_each_parameter
                the_picture_stays_readable_and_accurate_under_random_faults
            }
            $crate::tests! { headlines:
                headlines_are_true_in_every_script_and_all_are_shown
            }
            $crate::tests! { setups:
                adversary_seeds_cover_every_pair_of_choices
            }
        }
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! tests {
    ($module:ident: $($name:ident)*) => {$(
        #[test]
        fn $name() {
            $crate::$module::$name(&super::SUITE);
        }
    )*};
}
