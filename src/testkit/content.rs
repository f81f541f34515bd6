//! Checks that the lab's content is complete, that its scenarios show what they claim, and that its witnesses (scripts
//! that expose a bug) distinguish the faulty variants from the corrected one.

use std::collections::BTreeSet;
use std::panic::Location;
use std::path::Path;

use faultline_diagrams::Ring;
use faultline_kit::{Lab, Setup, VariantKind, Witness};
use faultline_play::explain::narrate::Narrator;
use faultline_play::{Limits, Script, ScriptOutcome, run_script, watch_script};
use faultline_sim::{Cause, NodeId, Time};

use crate::Suite;

/// Checks that the lab has enough mutations and scenarios, defines invariants, goals and selectors, and has defaults
/// within range.
pub fn the_lab_is_complete(suite: &Suite) {
    let lab = suite.lab;
    let id = lab.id;
    let kinds: Vec<VariantKind> = lab.variants.iter().map(|variant| variant.kind).collect();
    assert_eq!(kinds[0], VariantKind::Corrected, "{id}: the default is the corrected variant");

    let mutations = kinds.iter().filter(|kind| **kind == VariantKind::Mutation).count();
    assert!(mutations >= 3, "{id} has {mutations} mutations");
    assert!(lab.scenarios.len() >= 5, "{id} has {} scenarios", lab.scenarios.len());

    let counts = [lab.invariants.len(), lab.goals().count(), lab.selectors().count()];
    assert!(!counts.contains(&0), "{id} needs invariants, goals and selectors");

    for param in lab.params {
        let (least, greatest) = param.range;
        let name = param.name;
        assert!((least..=greatest).contains(&param.default), "{id}: {name} is out of range");
    }
}

/// Checks that the names of variants, scenarios, parameters, invariants, readings and flaws are unique and not empty.
pub fn names_are_unique(suite: &Suite) {
    let lab = suite.lab;
    let id = lab.id;
    assert_distinct(id, "variant", lab.variants.iter().map(|variant| variant.name));
    assert_distinct(id, "scenario", lab.scenarios.iter().map(|scenario| scenario.id));
    assert_distinct(id, "parameter", lab.params.iter().map(|param| param.name));
    assert_distinct(id, "invariant", lab.invariants.iter().map(|claim| claim.name));
    let signature = |it: &faultline_sim::Reading| {
        format!("{}/{}", it.name.replace('-', " "), it.parameters.len())
    };
    let readings: Vec<String> = lab.readings.iter().map(signature).collect();
    assert_distinct(id, "reading", readings.iter().map(String::as_str));
    assert_distinct(id, "flaw", witnesses(lab).map(|(_, witness)| witness.flaw));
}

fn assert_distinct<'a>(lab_id: &str, kind: &str, names: impl Iterator<Item = &'a str>) {
    let mut seen = BTreeSet::new();
    for name in names {
        assert!(!name.is_empty(), "{lab_id} has a {kind} without a name");
        assert!(seen.insert(name), "{lab_id} has the {kind} {name} twice");
    }
}

/// Checks that the rules that fire in the lab's scripts are exactly those in `rules.txt`.
pub fn fired_rules_match_the_rulebook(suite: &Suite) {
    let lab = suite.lab;
    let book: BTreeSet<String> = lab.rulebook().rules.into_iter().map(|rule| rule.name).collect();
    let mut fired = BTreeSet::new();
    let mut lines = BTreeSet::new();
    for script in all_scripts(lab) {
        watch_script(&script, Limits::default(), &mut |step, run| {
            let rules = step.fired.iter().map(|firing| firing.rule);
            lines.extend(rules.zip(run.deciding_lines().iter().copied()));
            fired.extend(step.fired.iter().map(|firing| firing.rule.to_string()));
        })
        .expect("the script is valid");
    }

    let unknown: Vec<_> = fired.difference(&book).collect();
    assert!(unknown.is_empty(), "{}: not in rules.txt: {unknown:?}", lab.id);
    let unused: Vec<_> = book.difference(&fired).collect();
    assert!(unused.is_empty(), "{}: in rules.txt, but never fired: {unused:?}", lab.id);

    // A lab that is not part of Faultline has no source in the page.
    let Some(root) = Path::new("../../..").canonicalize().ok() else { return };
    if root.join("src/labs").join(lab.id).exists() {
        assert!(lines.iter().map(|(rule, _)| rule).collect::<BTreeSet<_>>().len() == book.len());
        lines.iter().for_each(|(rule, line)| assert_line_fires(&root, rule, line));
    }
}

/// Checks that the line that the page marks for a rule fires that rule, or is a marked decision of a state machine.
fn assert_line_fires(root: &Path, rule: &str, line: &Location) {
    let file = std::fs::read_to_string(root.join(line.file())).expect("the source is readable");
    let code: Vec<_> = file.lines().skip(line.line() as usize - 1).take(3).collect();
    let code: String = code.concat().chars().skip(line.column() as usize - 1).collect();
    let variant = code.strip_prefix("fire!(").and_then(|call| call.split([',', ':', ')']).nth(1));
    let is_right = match variant {
        Some(variant) => rule.replace('_', "").ends_with(&variant.trim().to_lowercase()),
        None => ["mark(", "open(", "close(", "transition("].iter().any(|it| code.starts_with(it)),
    };
    assert!(is_right, "{rule} is marked at {line}: {code}");
}

/// Checks that every rule that fires in a scenario gives a reason.
pub fn every_firing_has_a_reason(suite: &Suite) {
    let lab = suite.lab;
    for scenario in lab.scenarios {
        let script = parse_script(lab, scenario.id, scenario.script);
        watch_script(&script, Limits::default(), &mut |step, _| {
            // Only the first 100 firings of a step get a reason. A step that clears a long queue can have more.
            for firing in step.fired.iter().take(100) {
                assert!(!firing.because.is_empty(), "{}: {}", lab.id, firing.rule);
            }
        })
        .expect("the script is valid");
    }
}

/// Checks that the narration of each decision says what the node did, using either the rule's own text or the messages
/// that the node sent.
pub fn every_decision_is_narrated_as_an_action(suite: &Suite) {
    let lab = suite.lab;
    let narrator = Narrator::new(lab);
    for scenario in lab.scenarios {
        let script = parse_script(lab, scenario.id, scenario.script);
        watch_script(&script, Limits::default(), &mut |step, _| {
            let decides = matches!(step.cause, Cause::Deliver(_) | Cause::Timer(_));
            let sentence = narrator.sentence(step);
            let (action, _facts) = sentence.split_once(" (").unwrap_or((&sentence, ""));
            let names_action = [" and ", ": it ", ", "].iter().any(|word| action.contains(word));
            let idle = !decides || step.fired.is_empty();
            assert!(idle || names_action, "{}, {}: {sentence}", lab.id, scenario.id);
        })
        .expect("the script is valid");
    }
}

/// Checks that the ring draws exactly the links that carry messages, for every number of service layers.
pub fn drawn_links_match_used_links(suite: &Suite) {
    let lab = suite.lab;
    let Some(param) = lab.param("layers") else { return };

    for layers in param.range.0..=param.range.1 {
        let mut setup = Setup::new(lab, 1);
        setup.set_param(param.name, layers).expect("the value is within range");
        let mut run = setup.start().expect("the setup is valid");
        let link = |a: NodeId, b: NodeId| (a.min(b), a.max(b));

        let mut used = BTreeSet::new();
        while run.now() < Time(2_000_000)
            && let Some(step) = run.step()
        {
            used.extend(step.sent.iter().map(|it| link(it.message.from, it.message.to)));
        }

        let ring = Ring::new(&run.scene().nodes, 900.0, 400.0, 1.0);
        let drawn: BTreeSet<_> = ring.ties.iter().map(|tie| link(tie.a, tie.b)).collect();
        assert_eq!(drawn, used, "{setup}");
    }
}

/// Checks that every scenario meets its expectations, and violates only the invariants in [`Suite::expected_violations`].
pub fn every_scenario_meets_its_expectations(suite: &Suite) {
    let mut surprises = Vec::new();
    let lab = suite.lab;
    for scenario in lab.scenarios {
        let script = parse_script(lab, scenario.id, scenario.script);
        let outcome = run_script(&script, Limits::default()).expect("the script is valid");
        let label = format!("{}/{}", lab.id, scenario.id);
        assert!(scenario.script.contains("expect"), "{label} expects nothing");

        let has_picture = outcome.scene().has_picture();
        assert!(!(lab.ring_only && has_picture), "{label} has a picture: remove `ring_only`");
        let problems = outcome.problems.iter();
        surprises.extend(problems.map(|problem| format!("{label}: {problem:?}")));
        if script.setup.variant().kind != VariantKind::Corrected {
            continue;
        }

        let row = suite.expected_violations.iter().find(|(id, _)| *id == scenario.id);
        let should = row.map(|(_, invariants)| *invariants).unwrap_or_default();
        for broken in outcome.violations.iter().filter(|it| !should.contains(&it.invariant)) {
            surprises.push(format!("{label} breaks `{}`: {}", broken.invariant, broken.why));
        }

        for kept in should.iter().filter(|invariant| !outcome.has_broken(invariant)) {
            surprises.push(format!("{label} does not break `{kept}`"));
        }
    }

    assert!(surprises.is_empty(), "{}", surprises.join("\n"));
}

/// Checks that every faulty variant has a witness (a script that exposes its bug), and that each witness fails on its
/// faulty variant but not on the corrected variant.
pub fn witnesses_distinguish_every_variant(suite: &Suite) {
    let lab = suite.lab;
    for variant in &lab.variants[1..] {
        assert!(!variant.witnesses.is_empty(), "{}: {} has no witness", lab.id, variant.name);
    }

    for (variant, witness) in witnesses(lab) {
        let label = format!("{} {} {}", lab.id, variant, witness.flaw);
        let broken = play_witness(lab, witness, variant);
        assert!(
            breaks_witness_target(lab, witness, &broken),
            "{label} does not break `{}`",
            witness.breaks
        );

        let corrected = play_witness(lab, witness, lab.variants[0].name);
        let kept =
            !breaks_witness_target(lab, witness, &corrected) && corrected.violations.is_empty();
        assert!(kept, "{label}: corrected breaks {:#?}", corrected.violations);
    }
}

fn witnesses(lab: &'static Lab) -> impl Iterator<Item = (&'static str, &'static Witness)> {
    let of = |variant: &'static faultline_kit::Variant| {
        variant.witnesses.iter().map(move |witness| (variant.name, witness))
    };
    lab.variants.iter().flat_map(of)
}

fn play_witness(lab: &'static Lab, witness: &Witness, variant: &str) -> ScriptOutcome {
    let mut script = parse_script(lab, witness.flaw, witness.script);
    script.setup.set_variant(variant).expect("the lab has this variant");
    run_script(&script, Limits::default()).expect("the script is valid")
}

fn breaks_witness_target(lab: &Lab, witness: &Witness, outcome: &ScriptOutcome) -> bool {
    if lab.invariants.iter().any(|it| it.name == witness.breaks) {
        outcome.has_broken(witness.breaks)
    } else {
        assert!(
            lab.goal(witness.breaks).is_some(),
            "{}: {} is not an invariant or a goal of the lab",
            witness.flaw,
            witness.breaks
        );
        !outcome.holds(witness.breaks)
    }
}

fn parse_script(lab: &Lab, name: &str, text: &str) -> Script {
    match text.parse::<Script>() {
        Ok(script) => script,
        Err(error) => panic!("{}/{name}: {error}", lab.id),
    }
}

/// Returns all of a lab's scenario and witness scripts. Each witness appears twice: as written, and switched to the
/// faulty variant that it exposes.
pub(crate) fn all_scripts(lab: &'static Lab) -> Vec<Script> {
    let mut scripts: Vec<Script> = lab
        .scenarios
        .iter()
        .map(|scenario| parse_script(lab, scenario.id, scenario.script))
        .collect();

    for (variant, witness) in witnesses(lab) {
        let mut script = parse_script(lab, witness.flaw, witness.script);
        scripts.push(script.clone());
        script.setup.set_variant(variant).expect("the lab has this variant");
        scripts.push(script);
    }

    scripts.dedup();
    scripts
}
