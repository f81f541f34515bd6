//! Checks a lab's declared targets and placeholders.

use std::collections::{BTreeMap, BTreeSet};

use faultline_kit::{Definition, Lab, Placeholder, Run, Setup, VariantKind};
use faultline_sim::{Input, NodeId, Step, Time};

use crate::Suite;

/// Limits of the search for a request in progress: the number of steps to run, and the number of request ids to try
/// after each step.
const REQUEST_SEARCH_LIMITS: (usize, u64) = (200, 20);

/// Checks that [`Lab::targets`] matches the nodes' behaviour. A node that is declared as a target of a command or fault
/// must accept that input in at least one setup. Every other node must always refuse or ignore the input.
pub fn targets_match_the_nodes(suite: &Suite) {
    let errors = target_errors(suite.lab);
    assert!(errors.is_empty(), "{}: correct `targets`:\n{}", suite.lab.id, errors.join("\n"));
}

/// Checks that the examples, the adversary and the fault search leave no placeholder in a command or a fault.
pub fn every_placeholder_is_filled(suite: &Suite) {
    let is_unfilled = |word: &str| {
        let is_own_value =
            [Placeholder::Pattern, Placeholder::Word].iter().any(|it| it.example() == word);
        !is_own_value && word.contains(|c: char| c.is_ascii_uppercase() || c == '|')
    };

    let last = &mut |n: u64| n - 1;
    for syntax in suite.lab.commands.iter().chain(suite.lab.faults) {
        for text in [
            syntax.example(),
            Placeholder::fill(syntax, &mut |it| it.arbitrary_value(3, last).unwrap_or_default()),
            Placeholder::fill(syntax, &mut |it| it.round_value(&[NodeId::server(1)], last)),
        ] {
            assert!(
                !text.split(' ').any(is_unfilled),
                "{}: `{text}` still has a placeholder; use one that `Placeholder` lists",
                suite.lab.id
            );
        }
    }
}

/// A node's reaction to a command or a fault.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Reaction {
    Refuses,
    /// The node accepts the input, but does not send a message, write to its disk, set a timer or change its visible
    /// state.
    Ignores,
    Acts,
}

impl Reaction {
    fn from_step(step: &Step) -> Reaction {
        let is_idle = step.sent.is_empty() && step.changes.is_empty() && step.timers.is_empty();
        if is_idle && !step.saved { Reaction::Ignores } else { Reaction::Acts }
    }
}

type MakeInput = fn(NodeId, String) -> Input;

/// Returns one sentence for each mismatch between the lab's targets and its runs.
fn target_errors(lab: &'static Lab) -> Vec<String> {
    let commands = lab.commands.iter().map(|command| (command, Input::Command as MakeInput));
    let faults = lab.faults.iter().map(|fault| (fault, Input::Fault as MakeInput));
    let inputs: Vec<_> = commands.chain(faults).collect();
    let mut errors = Vec::new();
    for keyword in lab.targets.iter().flat_map(|target| target.keywords) {
        if !inputs.iter().any(|(definition, _)| definition.keyword() == *keyword) {
            errors.push(format!("`{keyword}` is not the first word of a command or a fault"));
        }
    }

    let runs = start_representative_runs(lab);
    // The kind of a named node depends on the learner's design, so a lab cannot declare it.
    let nodes: BTreeSet<NodeId> =
        runs.iter().flat_map(|run| node_ids(&**run)).filter(|node| !node.is_named()).collect();
    if nodes.is_empty() {
        return errors;
    }

    for target in lab.targets {
        if !nodes.iter().any(|node| target.includes(*node)) {
            errors.push(format!("{target:?} matches no node"));
        }
    }

    for (definition, input) in inputs {
        let name = definition.name;
        let reactions = if definition.needs_request() {
            reactions_during_requests(&*runs[0], definition, input)
        } else {
            reactions_at_the_start(&runs, definition, input)
        };

        if reactions.values().all(|reaction| *reaction == Reaction::Refuses) {
            errors.push(format!("no node accepts `{name}`"));
            continue;
        }

        for (node, reaction) in reactions {
            match (lab.is_target(node, definition), reaction) {
                // Some inputs apply to a request in progress. Even a declared target refuses such an input if no
                // request has reached the target, so that refusal is not an error.
                (true, Reaction::Refuses) if !definition.needs_request() => {
                    errors.push(format!("{node} is a target of `{name}`, but refuses it"));
                }
                (false, Reaction::Acts) => {
                    errors.push(format!("{node} acts on `{name}`, but is not among its targets"));
                }
                _ => {}
            }
        }
    }
    errors
}

/// Returns each node's strongest reaction over all runs: acting is stronger than ignoring, which is stronger than
/// refusing. If the input takes another node as an argument, every node is tried as that argument.
fn reactions_at_the_start(
    runs: &[Box<dyn Run>],
    definition: &Definition,
    input: MakeInput,
) -> BTreeMap<NodeId, Reaction> {
    let mut reactions = BTreeMap::new();
    for run in runs {
        let nodes = node_ids(&**run);
        let example = definition.example();
        let texts: BTreeSet<String> =
            nodes.iter().map(|other| example.replace(" n2", &format!(" {other}"))).collect();
        for &node in &nodes {
            for text in &texts {
                record_reaction(&mut reactions, &**run, node, &input(node, text.clone()));
            }
        }
    }
    reactions
}

/// Returns each node's strongest reaction while the first requests pass through it.
fn reactions_during_requests(
    run: &dyn Run,
    definition: &Definition,
    input: MakeInput,
) -> BTreeMap<NodeId, Reaction> {
    let mut run = run.snapshot();
    let mut reactions = BTreeMap::new();
    let (steps, ids) = REQUEST_SEARCH_LIMITS;
    let example = definition.example();
    for _ in 0..steps {
        let Some(node) = run.step().and_then(|step| step.node) else { continue };
        for id in 1..=ids {
            let text = example.replacen(" 1", &format!(" {id}"), 1);
            record_reaction(&mut reactions, &*run, node, &input(node, text));
        }
    }
    reactions
}

/// Applies `input` to a copy of the run, and records the reaction if it is the node's strongest so far.
fn record_reaction(
    reactions: &mut BTreeMap<NodeId, Reaction>,
    run: &dyn Run,
    node: NodeId,
    input: &Input,
) {
    let strongest = reactions.entry(node).or_insert(Reaction::Refuses);
    if *strongest != Reaction::Acts
        && let Ok(step) = run.snapshot().apply(input)
    {
        *strongest = Reaction::from_step(&step).max(*strongest);
    }
}

fn node_ids(run: &dyn Run) -> Vec<NodeId> {
    run.outline().nodes.iter().map(|node| node.id).collect()
}

/// Returns runs in which every node has just started. The first run uses the defaults. There is one more run for each
/// other variant that is not a mutation, and one for each non-default value of each choice parameter, because these
/// setups may add other kinds of node.
fn start_representative_runs(lab: &'static Lab) -> Vec<Box<dyn Run>> {
    let mut setups = Vec::new();
    for variant in lab.variants.iter().filter(|variant| variant.kind != VariantKind::Mutation) {
        let mut setup = Setup::new(lab, 1);
        setup.set_variant(variant.name).expect("the lab has this variant");
        setups.push(setup);
    }

    for param in lab.params {
        let values = (param.range.0..).take(param.choices.len());
        for value in values.filter(|value| *value != param.default) {
            let mut setup = Setup::new(lab, 1);
            setup.set_param(param.name, value).expect("the value is within range");
            setups.push(setup);
        }
    }

    let mut runs: Vec<_> = setups.iter().filter_map(|setup| setup.start().ok()).collect();
    for run in &mut runs {
        while run.next_at() == Some(Time::ZERO) {
            run.skip();
        }
    }
    runs
}
