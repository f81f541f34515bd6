//! The tests that every lab must pass. A lab's `lib.rs` ends with:
//!
//! ```text
//! #[cfg(test)]
//! faultline_testkit::lab_tests!(LAB);
//! ```
//!
//! Fields of [`Suite`] may follow: `lab_tests!(LAB, recovers_within: Span::from_secs(600))`.

pub mod adversary;
pub mod consistency;
pub mod content;
pub mod coverage;
pub mod pictures;
pub mod ranges;
pub mod setups;
pub mod story;
pub mod verdicts;

use faultline_kit::{Lab, Setup};
use faultline_sim::Span;

/// A lab under test, and the ways in which it differs from a typical one.
#[derive(Clone, Copy)]
pub struct Suite {
    /// The lab.
    pub lab: &'static Lab,
    /// Scenarios that remove an assumption of the corrected variant, each with the invariants that then break.
    pub broken_on_purpose: &'static [(&'static str, &'static [&'static str])],
    /// The text of the lab's `verdicts.txt`: what a student tries first, with the expected verdicts.
    pub first_tries: &'static str,
    /// Maximum time from the end of the last fault to a lasting recovery.
    pub recovers_within: Span,
    /// How often the goal must hold after a recovery, in percent of how often it holds without faults.
    pub steady_percent: u64,
    /// Changes further parameters of the adversary's setups, depending on their seed.
    pub vary: fn(&mut Setup),
    /// Selects the choices whose combinations the adversary enumerates. It draws the others at random.
    pub is_enumerated: fn(&str) -> bool,
}

impl Suite {
    /// Returns the suite of a typical lab.
    pub const fn new(lab: &'static Lab) -> Suite {
        Suite {
            lab,
            broken_on_purpose: &[],
            first_tries: "",
            recovers_within: Span::from_secs(120),
            steady_percent: 75,
            vary: |_| {},
            is_enumerated: |_| false,
        }
    }
}

/// The number of seeds in `cargo xtask test --full`.
pub const FULL_SEEDS: u64 = 2_000;

/// Returns `full` in `cargo xtask test --full`, which sets `FAULTLINE_FULL`, and `default` otherwise.
pub fn effort<T>(default: T, full: T) -> T {
    if std::env::var_os("FAULTLINE_FULL").is_some() { full } else { default }
}

/// Returns the number of seeds for the adversary. `FAULTLINE_SEEDS` overrides it.
pub fn seeds() -> u64 {
    let Ok(text) = std::env::var("FAULTLINE_SEEDS") else { return effort(200, FULL_SEEDS) };
    let seeds = text.parse().ok().filter(|seeds| *seeds >= 10);
    seeds.unwrap_or_else(|| panic!("FAULTLINE_SEEDS must be a number of at least 10, not `{text}`"))
}

/// Registers a catalogue with this lab alone, and declares `SUITE` and the module `conformance` with the tests.
#[macro_export]
macro_rules! lab_tests {
    ($lab:path $(, $field:ident: $value:expr)* $(,)?) => {
        faultline_kit::register_catalogue!(faultline_kit::catalogue!($lab));

        static SUITE: $crate::Suite = $crate::Suite {
            first_tries: include_str!("verdicts.txt"),
            $($field: $value,)*
            ..$crate::Suite::new(&$lab)
        };

        mod conformance {
            $crate::tests! { content:
                the_lab_is_complete
                every_name_is_used_once
                every_goal_and_selector_is_answered
                every_rule_of_the_book_fires_somewhere_and_every_rule_that_fires_is_in_the_book
                every_because_has_something_to_say
                every_step_is_told_as_something_that_is_done
                the_links_that_are_drawn_are_those_that_carry_requests_however_many_services_stand_in_a_row
                every_scenario_shows_what_it_says_and_breaks_an_invariant_only_where_that_is_its_point
                every_variant_is_told_from_the_corrected_one_by_its_witnesses
            }
            $crate::tests! { coverage:
                every_claim_fails_somewhere_and_the_lab_has_an_error_a_failure_and_a_detection
            }
            $crate::tests! { consistency:
                all_that_is_said_of_a_run_agrees_in_every_story
                all_that_is_said_of_a_run_agrees_whatever_is_done
                the_service_has_failed_for_as_long_as_the_diagram_shades
            }
            $crate::tests! { ranges:
                with_nothing_done_and_nothing_lost_nobody_raises_an_alarm
                whatever_is_done_the_strip_says_how_users_fare
            }
            $crate::tests! { adversary:
                the_corrected_variant_survives_an_adversary_and_recovers_when_it_has_gone
                the_corrected_variant_survives_servers_that_are_slow_that_fail_and_that_are_short_of_threads
                an_adversary_finds_mutations_by_chance_and_shrinks_what_it_finds
            }
            $crate::tests! { verdicts:
                what_a_student_tries_first_has_the_written_verdicts
                every_scenario_states_its_verdicts
                no_goal_or_selector_hides_a_verdict
                whatever_is_done_there_is_a_failure_if_and_only_if_clients_were_harmed
            }
            $crate::tests! { pictures:
                every_scenario_has_a_readable_and_truthful_picture
                under_attack_the_picture_stays_readable_and_truthful
            }
            $crate::tests! { setups:
                the_adversary_plays_every_pair_of_choices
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
