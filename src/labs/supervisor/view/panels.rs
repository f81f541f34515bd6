//! Charts and tables of the restart attempts and the incarnations.

use faultline_sim::panel::{Line, Scale, format_time};
use faultline_sim::{NodeId, Panel, Span, Time, Value, World};

use crate::protocol::message::Incarnation;
use crate::protocol::node::Node;
use crate::spec::{EndedIncarnation, SupervisorSpec, WorkerHistory, process_name};

impl SupervisorSpec {
    /// Returns a step chart of the cumulative number of restart attempts over time. A steep slope shows that restarts
    /// are not helping.
    pub(crate) fn attempts_chart(&self, now: Time) -> Option<Panel> {
        let first = *self.displayed_attempt_times.first()?;
        let mut number = self.total_attempts - self.displayed_attempt_times.len() as u64;
        let mut points = vec![(first, number)];
        for &at in self.displayed_attempt_times.iter() {
            points.push((at, number));
            number += 1;
            points.push((at, number));
        }

        points.push((now, number));
        Some(Panel::Series {
            title: "Restart attempts",
            scale: Scale::whole("attempts"),
            lines: vec![Line { name: "attempts", points, every: None }],
            marks: Vec::new(),
        })
    }

    /// Returns a chart with one line per process. The line shows the process's incarnation number while the process is
    /// ready, and 0 otherwise.
    pub(crate) fn uptime_chart(&self, now: Time) -> Panel {
        let line = |worker: &WorkerHistory| {
            let mut points = Vec::new();
            let mut before = 0;
            for &(at, incarnation) in worker.readiness_changes.iter() {
                points.extend([(at, before), (at, incarnation)]);
                before = incarnation;
            }
            points.push((now, before));
            Line { name: process_name(worker.node), points, every: None }
        };

        Panel::Series {
            title: "Uptime of each incarnation",
            scale: Scale::whole(""),
            lines: self.workers.iter().map(line).collect(),
            marks: Vec::new(),
        }
    }

    /// Returns a table of the running incarnations, followed by the incarnations that have ended, newest first.
    pub(crate) fn incarnation_table(&self, world: &World<Node>) -> Panel {
        let mut rows = Vec::new();
        for worker in &self.workers {
            if let Some((incarnation, from, ready)) = worker.running_incarnation {
                let lasts = world.now().since(from);
                rows.push(incarnation_row(
                    worker.node,
                    incarnation,
                    from,
                    lasts,
                    if ready { "runs" } else { "starts" },
                ));
            }
        }

        for EndedIncarnation {
            node: of,
            incarnation,
            started_at: from,
            ended_at: until,
            was_ready: ready,
        } in self.ended_incarnations.iter().rev()
        {
            let end = if *ready { "ended" } else { "never ready" };
            rows.push(incarnation_row(*of, *incarnation, *from, until.since(*from), end));
        }

        let columns = vec!["process", "incarnation", "from", "lasts", "state"];
        Panel::Table { title: "Incarnations", columns, rows }
    }
}

fn incarnation_row(
    node: NodeId,
    incarnation: Incarnation,
    from: Time,
    duration: Span,
    end: &'static str,
) -> Vec<Value> {
    vec![
        node.into(),
        incarnation.into(),
        format_time(from).into(),
        duration.to_string().into(),
        end.into(),
    ]
}
