//! Checks that the witness script of each flaw fires the rule that cites the flaw, and that the corrected variant does
//! not fire that rule.

use faultline_kit::{Lab, Variant, VariantKind, Witness};
use faultline_play::{Limits, Script, ScriptOutcome, watch_script};

fn bully_lab() -> &'static Lab {
    &crate::LAB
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

/// Returns the first rule whose source citation mentions the bug that `witness` demonstrates.
fn rule_that_cites_flaw(witness: &Witness, kind: VariantKind) -> String {
    let cite = match kind {
        VariantKind::AsPrinted => format!("{}, ", witness.flaw),
        VariantKind::Mutation => format!("the mutation {}", witness.flaw),
        VariantKind::Corrected => panic!("the corrected variant has no witness"),
    };
    let rules = bully_lab().rulebook().rules;
    let own = rules.into_iter().find(|rule| rule.cite.starts_with(&cite));
    own.unwrap_or_else(|| panic!("no rule is cited as `{cite}`")).name
}

#[test]
fn every_flaw_and_mutation_triggers_the_corresponding_rule() {
    // `takes-any-token` mutates the storage, which takes no part in elections.
    let affects_elections = |variant: &&Variant| variant.name != "takes-any-token";
    for variant in bully_lab().variants[1..].iter().filter(affects_elections) {
        for witness in variant.witnesses {
            let context = format!("{} {}", variant.name, witness.flaw);
            let rule = rule_that_cites_flaw(witness, variant.kind);
            let (outcome, fired) = run_witness(witness, variant.name);
            assert!(outcome.problems.is_empty(), "{context}: {:?}", outcome.problems);
            assert!(fired.contains(&rule.as_str()), "{context} does not fire {rule}");

            let (outcome, fired) = run_witness(witness, "corrected");
            assert!(
                outcome.is_success(),
                "{context}: {:?} {:?}",
                outcome.problems,
                outcome.violations
            );
            assert!(!fired.contains(&rule.as_str()), "{context}: corrected fires {rule}");
        }
    }
}

#[test]
fn the_as_printed_variant_has_nine_flaws() {
    let as_printed = bully_lab().variant("as-printed").unwrap();
    let flaws: Vec<&str> = as_printed.witnesses.iter().map(|witness| witness.flaw).collect();
    let expected: Vec<String> = (1..=9).map(|number| format!("BU-{number}")).collect();
    assert_eq!(flaws, expected);
}

/// In plain Bully a partition leads to two leaders. With a quorum this must not happen at any step.
#[test]
fn quorum_requirement_prevents_two_leaders_during_a_partition() {
    for seed in 0..100 {
        for (groups, leader) in [("n1 n2 | n3 n4 n5", "n5"), ("n1 n2 n3 | n4 n5", "n3")] {
            let script = format!(
                "lab bully seed={seed} nodes=5 quorum=1\n1s partition {groups}\n\
                 +3s expect leader {leader}\n+1ms stop\n"
            );
            let script: Script = script.parse().unwrap();
            let mut two = false;
            let outcome = watch_script(&script, Limits::default(), &mut |_, run| {
                two |= run.holds("one-leader") == Some(false);
            });
            assert!(outcome.unwrap().is_success(), "seed {seed}, {groups}");
            assert!(!two, "seed {seed}, {groups}: two leaders at some moment");
        }
    }
}
