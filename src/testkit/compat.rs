//! The released names of checks that [`random_runs`](crate::random_runs) now makes together.

macro_rules! merged {
    ($($name:ident)* => $check:ident) => {$(
        /// Runs all checks that share this check's random runs.
        #[deprecated(note = "`lab_tests!` includes this check")]
        pub fn $name(suite: &crate::Suite) {
            crate::random_runs::$check(suite);
        }
    )*};
}

merged! {
    all_views_agree_under_random_faults
    a_failure_is_reported_exactly_when_clients_are_harmed
    the_corrected_variant_survives_an_adversary_and_recovers
    => attacks_pass_every_check
}

merged! {
    headlines_are_true_under_overlapping_faults headlines_about_the_past_expire => overlapping_faults_pass_every_check
}
