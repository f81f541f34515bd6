//! The names in a lab that only its runs reveal: nodes, fields, messages, timers and metrics.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

use faultline_kit::{Lab, Setup};
use faultline_play::script::{self, Term, comparison};
use faultline_play::{Limits, watch_script};
use faultline_sim::{FieldType, NodeId, ReadingKind, view::SceneNode};
use serde::Serialize;

/// How much of each scenario is played to find its timers.
const STEPS_PER_SCENARIO: u64 = 2_000;

#[derive(Serialize)]
pub(super) struct Vocabulary {
    nodes: Vec<NodeEntry>,
    messages: &'static [&'static str],
    /// The unit of each metric.
    metrics: BTreeMap<&'static str, &'static str>,
}

#[derive(Serialize)]
struct NodeEntry {
    id: NodeId,
    name: String,
    /// The valid values of each field.
    fields: BTreeMap<&'static str, String>,
    timers: BTreeSet<String>,
}

impl Vocabulary {
    /// Describes the default setup, with the timers that the lab's scenarios set on nodes of the same kind.
    pub fn of(lab: &'static Lab) -> Vocabulary {
        let run = script::started_run(&Setup::new(lab, 1)).expect("the default setup is valid");
        let kind = |id: NodeId| id.to_string().replace(char::is_numeric, "");
        let mut timers = BTreeMap::<_, BTreeSet<String>>::new();
        let limits = Limits { steps: STEPS_PER_SCENARIO, ..Limits::default() };
        for script in lab.scenarios.iter().filter_map(|it| it.script.parse().ok()) {
            let _ = watch_script(&script, limits, &mut |step, _| {
                timers.entry(step.node.map(kind)).or_default().extend(step.timers.iter().map(
                    |it| match it.name.trim_end_matches(char::is_numeric) {
                        stem if stem == it.name => stem.into(),
                        stem => format!("{stem}NUMBER"),
                    },
                ));
            });
        }

        let entry = |SceneNode { id, view, .. }| {
            let types = view
                .fields
                .iter()
                .map(|it| (it.name, FieldType::of(it.name, &it.value, run.field_types())));

            let fields = types.map(|(name, it)| (name, comparison::valid_values(it))).collect();
            NodeEntry {
                id,
                name: lab.node_name(id),
                fields,
                timers: timers.get(&Some(kind(id))).cloned().unwrap_or_default(),
            }
        };

        let metrics = lab
            .all_readings()
            .filter(|it| it.kind == ReadingKind::Metric && Term::from(*it).check(&*run).is_ok());
        Vocabulary {
            nodes: run.outline().nodes.into_iter().map(entry).collect(),
            messages: run.kinds(),
            metrics: metrics.map(|it| (it.name, it.unit.symbol())).collect(),
        }
    }

    pub fn print(&self, out: &mut impl Write) -> io::Result<()> {
        writeln!(
            out,
            "\nNodes and their fields, with the default parameters (`expect NODE FIELD VALUE`):"
        )?;
        for group in self.nodes.chunk_by(|a, b| (&a.fields, &a.timers) == (&b.fields, &b.timers)) {
            let names = group.iter().map(|NodeEntry { id, name, .. }| {
                if id.to_string() == *name { name.clone() } else { format!("{id} ({name})") }
            });
            writeln!(out, "  {}", names.into_iter().collect::<Vec<_>>().join(", "))?;
            for (field, values) in &group[0].fields {
                writeln!(out, "    {field:<22} {values}")?;
            }

            if !group[0].timers.is_empty() {
                writeln!(
                    out,
                    "    Timers in the scenarios: {}",
                    group[0].timers.clone().into_iter().collect::<Vec<_>>().join(", ")
                )?;
            }
        }

        writeln!(out, "\nMessages (`drop KIND FROM TO`):\n  {}", self.messages.join(", "))
    }
}
