//! The faults that the page offers, each with its repair.

use std::collections::BTreeSet;

use faultline_kit::{Definition, Lab, Placeholder, Run, Setup};
use faultline_play::analysis::search::healing;
use faultline_play::explain::headline::suggested_actions;
use faultline_sim::{Input, Latency, LinkSettings, NodeId, Ppm, Span, Time};

/// The delay of a slow node or disk.
const SLOWDOWN: Span = Span::from_ms(300);

/// The greatest clock skew, in parts per million.
const SKEW: i32 = 500_000;

/// Something that a learner can do to a running lab.
pub struct Fault {
    /// Name in reports.
    pub name: String,
    pub inputs: Vec<Input>,
    /// The inputs that end it. The simulation rejects those that have nothing to repair.
    pub repair: Vec<Input>,
}

impl Fault {
    fn new(input: Input, repair: Input) -> Fault {
        Fault { name: input.to_string(), inputs: vec![input], repair: vec![repair] }
    }
}

/// Advances a run to `time`. Like the page, and unlike a search, it continues after a violation.
pub fn advance_to(run: &mut dyn Run, time: Time) {
    while run.next_at().is_some_and(|next| next <= time) {
        run.skip();
    }
    run.wait_until(time);
}

/// Returns the first and the last node of each kind, and the node of the lab's first selector, such as the leader.
pub fn targets(lab: &Lab, run: &dyn Run) -> BTreeSet<NodeId> {
    let nodes: Vec<NodeId> = run.outline().nodes.iter().map(|node| node.id).collect();
    let kind = |node: &NodeId| (node.letter(), node.is_named().then(|| node.group()));
    let kinds = nodes.chunk_by(|a, b| kind(a) == kind(b));

    let selected = lab.selectors().next().and_then(|selector| run.find(selector.name));
    kinds.flat_map(|nodes| [nodes[0], nodes[nodes.len() - 1]]).chain(selected).collect()
}

/// Returns the faults that the page offers in the present state of `run`: those of each target and its links, the lab's
/// suggested actions, and the limits of each live parameter. The random workloads cover faults of single messages.
pub fn offered(setup: &Setup, run: &dyn Run) -> Vec<Fault> {
    let lab = setup.lab();
    let mut faults = Vec::new();
    for node in targets(lab, run) {
        faults.extend(node_faults(node));
        faults.extend(link_faults(node, run));
        faults.extend(own_faults(lab, node));
    }

    for action in suggested_actions(lab, &run.scene()) {
        let repair = healing(run, setup);
        faults.push(Fault { name: action.label, inputs: action.inputs, repair });
    }

    for param in lab.params.iter().filter(|param| param.live) {
        let set = |value| Input::Set(param.name.into(), value);
        let usual = setup.param(param.name);
        let limits = [param.range.0, param.range.1].into_iter().filter(|value| *value != usual);
        faults.extend(limits.map(|value| Fault::new(set(value), set(usual))));
    }
    faults
}

fn node_faults(node: NodeId) -> [Fault; 7] {
    let wipe = Fault {
        inputs: vec![Input::Crash(node), Input::Wipe(node)],
        ..Fault::new(Input::Wipe(node), Input::Restart(node))
    };
    [
        wipe,
        Fault::new(Input::Crash(node), Input::Restart(node)),
        Fault::new(Input::Pause(node), Input::Resume(node)),
        Fault::new(Input::Slow(node, SLOWDOWN), Input::Slow(node, Span::ZERO)),
        Fault::new(Input::SlowDisk(node, SLOWDOWN), Input::SlowDisk(node, Span::ZERO)),
        Fault::new(Input::Skew(node, SKEW), Input::Skew(node, 0)),
        Fault::new(Input::Skew(node, -SKEW), Input::Skew(node, 0)),
    ]
}

/// Returns the faults that affect all links of a node.
fn link_faults(node: NodeId, run: &dyn Run) -> [Fault; 9] {
    let scene = run.outline();
    let others = || scene.nodes.iter().map(|other| other.id).filter(|other| *other != node);
    let fault = |name: &str, inputs: Vec<Input>| Fault {
        name: format!("{name} {node}"),
        inputs,
        repair: vec![Input::HealAll],
    };
    let with_settings = |name: &str, settings: LinkSettings| {
        let both = |other| [Input::Link(node, other, settings), Input::Link(other, node, settings)];
        fault(name, others().flat_map(both).collect())
    };

    let usual = scene.default_link;
    let latency = Latency::Uniform { min: Span::from_ms(20), max: Span::from_secs(1) };
    let late_copies = LinkSettings {
        latency: Latency::Uniform { min: Span::from_ms(20), max: Span::from_ms(200) },
        duplication: Ppm::percent(50),
        ..usual
    };
    [
        fault("isolate", vec![Input::Partition(vec![vec![node], others().collect()])]),
        fault("cut from", others().map(|other| Input::Cut(node, other)).collect()),
        fault("cut to", others().map(|other| Input::Cut(other, node)).collect()),
        with_settings("loss at", LinkSettings { loss: Ppm::percent(30), ..usual }),
        with_settings("duplication at", LinkSettings { duplication: Ppm::percent(100), ..usual }),
        with_settings("corruption at", LinkSettings { corruption: Ppm::percent(30), ..usual }),
        with_settings("latency at", LinkSettings { latency, ..usual }),
        with_settings("late copies at", late_copies),
        with_settings(
            "no latency at",
            LinkSettings { latency: Latency::Constant(Span::ZERO), ..usual },
        ),
    ]
}

/// Returns the lab's own faults and commands for a node, with typical arguments.
fn own_faults(lab: &Lab, node: NodeId) -> Vec<Fault> {
    let words = |form: &Definition| Placeholder::fill(form, &mut |it| it.example().into());
    let faults = lab.faults_of(node).into_iter().map(|form| Input::Fault(node, words(form)));
    let commands = lab.commands_of(node).into_iter().map(|form| Input::Command(node, words(form)));
    let repair = Input::Command(node, "mend".into());
    let inputs = faults.chain(commands).filter(|input| *input != repair);
    inputs.map(|input| Fault::new(input, repair.clone())).collect()
}
