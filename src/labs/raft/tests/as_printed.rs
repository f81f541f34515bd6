//! Checks that the witness script for each flaw of the course's Raft code fires that flaw's rule, and that the
//! corrected variant passes the same script.

use faultline_kit::{Lab, Setup, Witness};
use faultline_play::analysis::search::{Attack, TimedInput, attack, heal_everything};
use faultline_play::{Limits, Script, ScriptOutcome, watch_script};
use faultline_sim::Span;

/// The rule of each flaw, RF-1 to RF-14.
const FLAW_RULES: [&str; 14] = [
    "printed_count_regardless",
    "printed_forget_everything",
    "printed_acknowledge_unread",
    "printed_keep_old_clock",
    "printed_ignore_term_of_vote",
    "printed_ignore_term_of_ack",
    "printed_lead_minority",
    "printed_half_is_enough",
    "printed_wait_for_silent",
    "printed_give_up_at_once",
    "printed_skip_new_draw",
    "printed_commit_old_term",
    "printed_leader_follows_equal",
    "printed_no_first_heartbeat",
];

fn raft_lab() -> &'static Lab {
    &crate::LAB
}

fn witnesses() -> &'static [Witness] {
    raft_lab().variant("as-printed").unwrap().witnesses
}

fn is_invariant(name: &str) -> bool {
    raft_lab().invariants.iter().any(|claim| claim.name == name)
}

/// Runs a witness with the given variant. Returns the outcome and the rules that fired.
fn run_witness(witness: &Witness, variant: &str) -> (ScriptOutcome, Vec<&'static str>) {
    let mut script: Script = witness.script.parse().expect("a witness parses");
    script.setup.set_variant(variant).unwrap();
    let mut fired: Vec<&str> = Vec::new();
    let outcome = watch_script(&script, Limits::default(), &mut |step, _| {
        fired.extend(step.fired.iter().map(|firing| firing.rule));
    });
    (outcome.expect("a witness can be played"), fired)
}

#[test]
fn every_flaw_triggers_the_expected_rule_and_property_violation() {
    assert_eq!(witnesses().len(), FLAW_RULES.len());
    let book = raft_lab().rulebook();
    for (number, (witness, rule)) in witnesses().iter().zip(FLAW_RULES).enumerate() {
        let flaw = format!("RF-{}", number + 1);
        assert_eq!(witness.flaw, flaw);
        let cite = &book.get(rule).unwrap().cite;
        assert!(cite.starts_with(&format!("course, {flaw};")), "{rule} is cited as {cite}");

        let (outcome, fired) = run_witness(witness, "as-printed");
        assert!(outcome.problems.is_empty(), "{flaw}: {:?}", outcome.problems);
        let breaks = if is_invariant(witness.breaks) {
            outcome.has_broken(witness.breaks)
        } else {
            !outcome.holds(witness.breaks)
        };
        assert!(breaks, "{flaw} breaks {}, not {:?}", witness.breaks, outcome.violations);
        assert!(fired.contains(&rule), "{flaw} fires {rule}");
    }
}

#[test]
fn the_corrected_variant_passes_every_witness() {
    for witness in witnesses() {
        let (outcome, fired) = run_witness(witness, "corrected");
        assert!(outcome.is_success(), "{}: {:?}", witness.flaw, outcome.violations);
        let reached = is_invariant(witness.breaks) || outcome.holds(witness.breaks);
        assert!(reached, "{}: {} at the end", witness.flaw, witness.breaks);
        assert!(!fired.iter().any(|rule| rule.starts_with("printed_")), "{}", witness.flaw);
    }
}

#[test]
fn witness_scripts_cover_every_as_printed_rule() {
    let plays = witnesses().iter().map(|witness| run_witness(witness, "as-printed").1);
    let fired: Vec<&str> = plays.flatten().collect();
    for rule in raft_lab().rulebook().rules {
        if rule.name.starts_with("printed_") {
            assert!(fired.contains(&rule.name.as_str()), "{} never fires", rule.name);
        }
    }
}

/// Records the adversary's actions against the corrected servers, then replays them against the as-printed servers.
#[test]
fn as_printed_servers_keep_running_under_attack() {
    let adversary = Attack { time: Span::from_secs(20), pace: Span::from_ms(200), wipe: true };
    for seed in 0..20 {
        let mut setup = Setup::new(raft_lab(), seed);
        let acts = attack(&setup, seed, adversary).unwrap().acts;
        setup.set_variant("as-printed").unwrap();

        let mut run = setup.start().unwrap();
        for TimedInput { at, input } in acts {
            while run.next_at().is_some_and(|due| due <= at) {
                run.skip();
            }
            run.wait_until(at);
            // An action may be invalid in this run, in which case it has no effect.
            let _ = run.apply(&input);
        }

        let before = run.next_step();
        heal_everything(&mut *run, &setup);
        let end = run.now() + Span::from_secs(2);
        while run.next_at().is_some_and(|due| due <= end) {
            run.skip();
        }
        assert!(run.next_step() > before + 100, "seed {seed} has stalled");
    }
}
