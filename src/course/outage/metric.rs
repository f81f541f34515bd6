//! The metrics that an outage's charts and log rules can watch.

use faultline_kit::condition::Facts;
use faultline_kit::design::PART_METRICS_TITLE;
use faultline_kit::{Run, Setup};
use faultline_play::analysis::measure::{Measure, Window};
use faultline_play::script::parse::parse_node_id;
use faultline_play::script::suggest;
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, NodeId, Panel, Scene, Value};

use super::Traffic;
use super::shift::MILLION;

/// A metric that is sampled once a second, such as `failed` or `d1 in the queue`.
#[derive(Clone, Debug, PartialEq)]
pub struct OutageMetric {
    source: MetricSource,
    /// Whether the source is a counter, and the metric is its increase per second.
    is_rate: bool,
    unit: String,
}

#[derive(Clone, Debug, PartialEq)]
enum MetricSource {
    /// The share of the users' requests that failed, in percent.
    FailedPercent,
    /// The number of the users' requests that were served.
    ServedRequests,
    /// The number of the users' requests that ended, including rejected ones.
    Demand,
    /// How many of these nodes are running.
    RunningNodes(Vec<NodeId>),
    /// The sum of a field over those of the listed nodes that are running.
    NodeField(Vec<NodeId>, &'static str),
    /// A column of the per-component metrics table of a designed system, summed over these nodes. Columns of durations
    /// are averaged instead.
    PartsTableColumn(Vec<NodeId>, &'static str),
    /// A numeric reading of the lab.
    Reading(Measure),
}

/// The samples of a metric so far.
#[derive(Clone, Debug, Default)]
pub(super) struct MetricSamples {
    /// One value per second, or `None` while the node is down.
    pub values: Vec<Option<u64>>,
    /// The source's value one second ago.
    previous_value: Option<u64>,
}

impl OutageMetric {
    /// Parses `SOURCE [per second] [in UNIT]`. `scene` shows which nodes, fields and metrics exist.
    pub(super) fn read(text: &str, setup: &Setup, scene: &Scene) -> Result<OutageMetric, String> {
        let (text, unit) = match text.rsplit_once(" in ") {
            Some((text, unit)) if read_source(text, setup, scene).is_ok() => (text, Some(unit)),
            _ => (text, None),
        };
        let source = read_source(text, setup, scene)?;

        let is_rate = text.to_lowercase().ends_with(PER_SECOND_SUFFIX);
        let usual_unit = match source {
            MetricSource::FailedPercent => "%",
            MetricSource::ServedRequests | MetricSource::Demand => "/s",
            MetricSource::PartsTableColumn(_, "calls" | "served" | "errors" | "hits") => "/s",
            MetricSource::PartsTableColumn(_, column) => {
                column.split_once(", ").map_or("", |(_, unit)| unit)
            }
            _ if is_rate => "/s",
            _ => "",
        };

        let is_rate =
            is_rate && matches!(source, MetricSource::NodeField(..) | MetricSource::Reading(_));
        Ok(OutageMetric { source, is_rate, unit: unit.unwrap_or(usual_unit).trim().into() })
    }

    /// Returns the unit of the metric's values. The unit may be empty.
    pub fn unit(&self) -> &str {
        &self.unit
    }

    /// Returns whether this metric is the share of failed requests.
    pub fn shows_failures(&self) -> bool {
        self.source == MetricSource::FailedPercent
    }

    fn value(&self, run: &dyn Run, scene: &Scene, traffic: Traffic) -> Option<u64> {
        let running = |nodes: &[NodeId]| {
            let is_running = |node: &&SceneNode| node.condition == Condition::Up;
            scene
                .nodes
                .iter()
                .filter(is_running)
                .filter(|it| nodes.contains(&it.id))
                .collect::<Vec<_>>()
        };

        match &self.source {
            MetricSource::FailedPercent => {
                Some((traffic.failed_share * 100 + MILLION / 2) / MILLION)
            }
            MetricSource::ServedRequests => Some(traffic.served),
            MetricSource::Demand => Some(traffic.served + traffic.failed),
            MetricSource::RunningNodes(nodes) => Some(running(nodes).len() as u64),
            MetricSource::NodeField(nodes, name) => {
                let fields = running(nodes).into_iter().flat_map(|node| &node.view.fields);
                let values = fields.filter(|field| field.name == *name).map(|field| &field.value);
                values.filter_map(as_number).reduce(u64::saturating_add)
            }
            MetricSource::PartsTableColumn(nodes, name) => {
                let (columns, rows) = parts_table(scene)?;
                let index = columns.iter().position(|column| column == name)?;
                let is_chosen =
                    |row: &&Vec<Value>| nodes.iter().any(|id| row[0] == Value::Node(*id));
                let values: Vec<u64> = rows
                    .iter()
                    .filter(is_chosen)
                    .filter_map(|row| as_number(&row[index]))
                    .collect();

                let divisor = if name.ends_with(", ms") { values.len() as u64 } else { 1 };
                (!values.is_empty()).then(|| values.iter().sum::<u64>() / divisor)
            }
            MetricSource::Reading(measure) => measure.value(&Facts::new(run, scene)),
        }
    }
}

impl MetricSamples {
    /// Samples a metric at the end of a second.
    pub fn record(
        &mut self,
        metric: &OutageMetric,
        run: &dyn Run,
        scene: &Scene,
        traffic: Traffic,
    ) {
        let value = metric.value(run, scene, traffic);
        let before = std::mem::replace(&mut self.previous_value, value);
        // A counter that has gone down was reset by a restart.
        let increase = value.zip(before).and_then(|(now, before)| now.checked_sub(before));
        self.values.push(if metric.is_rate { increase } else { value });
    }

    pub fn latest(&self) -> Option<u64> {
        self.values.last().copied().flatten()
    }
}

const PER_SECOND_SUFFIX: &str = " per second";

fn read_source(text: &str, setup: &Setup, scene: &Scene) -> Result<MetricSource, String> {
    let text = text.to_lowercase();
    let text = text.trim().trim_end_matches(PER_SECOND_SUFFIX);
    let measure = Measure::read(text, setup.lab()).ok().filter(|it| it.window == Window::Run);
    match (text, measure) {
        ("failed", _) => return Ok(MetricSource::FailedPercent),
        ("served", _) => return Ok(MetricSource::ServedRequests),
        ("demand", _) => return Ok(MetricSource::Demand),
        (_, Some(measure)) => return Ok(MetricSource::Reading(measure)),
        (_, None) => {}
    }

    let (names, field) = text.split_once(' ').unwrap_or((text, ""));
    let nodes = read_nodes(names, setup, scene).ok_or_else(|| {
        let metrics: String = scene.metrics.iter().map(|it| format!("`{}`, ", it.name)).collect();
        format!("`{text}` is not a metric; expected `failed`, `served`, `demand`, {metrics}or a node with one of its fields")
    })?;

    if field == "up" {
        return Ok(MetricSource::RunningNodes(nodes));
    }

    let shown = scene.nodes.iter().filter(|node| node.id == nodes[0]);
    let fields = || shown.clone().flat_map(|node| &node.view.fields).map(|field| field.name);
    let columns = parts_table(scene).map_or(&[][..], |(columns, _)| &columns[1..]);
    let without_unit = |column: &'static str| column.split(", ").next().unwrap_or(column);
    if let Some(column) = columns.iter().find(|column| without_unit(column) == field) {
        return Ok(MetricSource::PartsTableColumn(nodes, column));
    }
    if let Some(name) = fields().find(|name| name.eq_ignore_ascii_case(field)) {
        return Ok(MetricSource::NodeField(nodes, name));
    }

    let mut known: Vec<&str> =
        columns.iter().copied().map(without_unit).chain(fields()).chain(["up"]).collect();
    known.sort_unstable();
    known.dedup();
    Err(match suggest::nearest_match(field, known.iter().copied()) {
        Some(near) => format!("{names} has no `{field}`; did you mean `{near}`?"),
        None => format!("{names} has no `{field}`; it has {}", known.join(", ")),
    })
}

/// Parses node names separated by `+`. The name of a replicated component selects all of its replicas.
fn read_nodes(text: &str, setup: &Setup, scene: &Scene) -> Option<Vec<NodeId>> {
    let mut nodes = Vec::new();
    for name in text.split('+') {
        let id = parse_node_id(setup.lab(), name).ok()?;
        let covered: Vec<NodeId> =
            scene.nodes.iter().map(|node| node.id).filter(|node| id.covers(*node)).collect();
        covered.first()?;
        nodes.extend(covered);
    }
    Some(nodes)
}

/// Returns the columns and rows of a designed system's table of metrics. The first column is the node.
fn parts_table(scene: &Scene) -> Option<(&[&'static str], &[Vec<Value>])> {
    scene.panels.iter().find_map(|panel| match panel {
        Panel::Table { title: PART_METRICS_TITLE, columns, rows } => {
            Some((&columns[..], &rows[..]))
        }
        _ => None,
    })
}

/// Returns a value as a number. A flag counts as 0 or 1, and a list of nodes as its length.
fn as_number(value: &Value) -> Option<u64> {
    match value {
        Value::Number(number) => Some(*number),
        Value::Flag(flag) => Some(u64::from(*flag)),
        Value::Nodes(nodes) => Some(nodes.len() as u64),
        Value::None | Value::Word(_) | Value::Node(_) | Value::Text(_) => None,
    }
}
