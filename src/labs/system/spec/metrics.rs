//! A run's measurements, as tables and charts.

use faultline_kit::design::{GoalStatus, PART_METRICS_TITLE};
use faultline_sim::panel::{Line, Scale};
use faultline_sim::{NodeId, Panel, Span, Time, Value, World};

use super::goals::{GoalTracker, Tally};
use crate::protocol::{Node, RequestCounts, Role};
use crate::spec::SystemSpec;

/// The chart of the first goal covers at most this many seconds.
const CHART_SECONDS: u64 = 120;

/// Returns a node's request counts for the last complete second, as measured by the node's own clock.
pub fn last_second_counts(world: &World<Node>, id: NodeId, node: &Node) -> RequestCounts {
    node.base.meter.last_second(world.clock(id).unwrap_or_default())
}

/// Returns the panels: the goals, a table of per-node metrics, and the charts.
pub fn panels(world: &World<Node>, spec: &SystemSpec) -> Vec<Panel> {
    let design = &world.config().design;
    let status = |tracker: &GoalTracker, tally: Tally| GoalStatus {
        part: design.parts[tracker.goal.part].id,
        required_fraction: tracker.goal.share,
        time_limit: tracker.goal.time_limit,
        total_requests: tally.total,
        served_in_time: tally.served_in_time,
    };

    let goals = spec.trackers.iter().map(|it| status(it, it.window_tally));
    let totals = spec.trackers.iter().map(|it| status(it, it.total_tally()));
    let parts = Panel::Table {
        title: PART_METRICS_TITLE,
        columns: vec![
            "node",
            "calls",
            "served",
            "errors",
            "latency, ms",
            "busy",
            "threads",
            "waiting",
            "hits",
            "in rotation",
        ],
        rows: world.living().map(|(id, node)| node_row(world, id, node)).collect(),
    };

    let [latency, _] = spec.latencies.panels(world.now());
    vec![
        GoalStatus::to_table_panel(goals),
        parts,
        request_rate_chart(world, spec),
        latency,
        GoalStatus::to_whole_run_panel(totals),
    ]
}

fn node_row(world: &World<Node>, id: NodeId, node: &Node) -> Vec<Value> {
    let counts = last_second_counts(world, id, node);
    let latency = counts.mean_latency().map(|latency| (latency.us() + 500) / 1_000);
    let count = |count: usize| Some(count as u64);
    let own = match &node.role {
        Role::Server(server) => [
            count(server.busy_threads()),
            count(server.usable_threads()),
            count(server.waiting.len()),
            None,
            None,
        ],
        Role::Queue(queue) => [None, None, count(queue.backlog()), None, None],
        Role::Cache(_) => [None, None, None, Some(counts.hits), None],
        Role::Balancer(_) => {
            [None, None, None, None, count(node.base.caller.routes[0].rotation.healthy_count())]
        }
        Role::Users(_) => [None; 5],
    };

    let numbers = [Some(counts.calls), Some(counts.served), Some(counts.errors), latency]
        .into_iter()
        .chain(own);
    [Value::Node(id)]
        .into_iter()
        .chain(numbers.map(|number| number.map_or(Value::None, Value::Number)))
        .collect()
}

fn request_rate_chart(world: &World<Node>, spec: &SystemSpec) -> Panel {
    let tracker = &spec.trackers[0];
    let end = tracker.evaluated_seconds(world.now());
    let line = |name, is_demand: bool| {
        let point = |second: u64| {
            let tally = tracker.tally(second..second + 1);
            (
                Time((second + 1) * 1_000_000),
                if is_demand { tally.total } else { tally.served_in_time },
            )
        };

        Line {
            name,
            points: (end.saturating_sub(CHART_SECONDS)..end).map(point).collect(),
            every: Some(Span::from_secs(1)),
        }
    };

    let lines = vec![line("sent", true), line("served in time", false)];
    Panel::Series {
        title: "Requests per second",
        scale: Scale::whole("requests/s"),
        lines,
        marks: Vec::new(),
    }
}
