//! The same setup and inputs give the same run. The browser tests check this for the WebAssembly build.

use faultline::labs::ALL;
use faultline_kit::{Run, Setup};
use faultline_play::analysis::search::{Attack, TimedInput, attack, replay};
use faultline_play::diagnostics::selftest;
use faultline_sim::{Span, Time};

#[test]
fn the_same_setup_gives_the_same_run() {
    for n in 0..20 {
        assert_eq!(selftest::run(n, ALL), selftest::run(n, ALL));
    }
}

#[test]
fn different_seeds_produce_different_digests() {
    assert_ne!(selftest::run(0, ALL).digest, selftest::run(ALL.len() as u64 * 100, ALL).digest);
}

#[test]
fn replaying_the_inputs_reproduces_a_run() {
    for lab in ALL {
        for seed in 0..faultline_testkit::effort(6, 20) {
            let setup = Setup::new(lab, seed);
            let plan = Attack { time: Span::from_secs(3), pace: Span::from_ms(60), wipe: true };
            let attacked = attack(&setup, seed, plan).expect("the setup is valid");

            // The adversary acts only after all due events have been processed. An action's time is therefore enough to
            // replay the action at the same point in the run.
            let acts: Vec<TimedInput> = attacked.acts;
            let end = attacked.run.now();
            let again = replay(&setup, &acts, end).expect("the setup is valid");
            assert_eq!(again.digest(), attacked.run.digest(), "{setup}");
            assert_eq!(again.scene(), attacked.run.scene(), "{setup}");
            assert!(end > Time::ZERO);
        }
    }
}

#[test]
fn step_recording_does_not_affect_the_final_state_in_any_variant() {
    for lab in ALL {
        let mut setup = Setup::new(lab, 5);
        // Without wiped disks the corrected variant survives, so the attack runs to its end.
        let plan = Attack { time: Span::from_secs(15), pace: Span::from_ms(150), wipe: false };
        let attacked = attack(&setup, 7, plan).expect("the defaults are valid");
        assert!(attacked.acts.len() > 30, "{}", lab.id);

        for variant in lab.variants {
            setup.set_variant(variant.name).expect("the variant exists");
            let skipped = replay_with(&setup, &attacked.acts, |run| assert!(run.skip()));
            let recorded = replay_with(&setup, &attacked.acts, |run| {
                run.step().expect("an event is due");
                if run.next_step().is_multiple_of(50) {
                    *run = run.snapshot();
                }
            });

            let seen = (skipped.digest(), skipped.scene());
            assert_eq!(seen, (recorded.digest(), recorded.scene()), "{} {}", lab.id, variant.name);
        }
    }
}

/// Replays the actions on a new run and continues for one more second. `process_event` is called for each event.
fn replay_with(
    setup: &Setup,
    acts: &[TimedInput],
    process_event: impl Fn(&mut Box<dyn Run>),
) -> Box<dyn Run> {
    let mut run = setup.start().expect("the defaults are valid");
    let go_to = |run: &mut Box<dyn Run>, time: Time| {
        while run.next_at().is_some_and(|next| next <= time) {
            process_event(run);
        }
        run.wait_until(time);
    };

    for act in acts {
        go_to(&mut run, act.at);
        // An action that is valid in one variant may be rejected in another.
        let _ = run.apply(&act.input);
    }

    let end = run.now() + Span::from_secs(1);
    go_to(&mut run, end);
    run
}
