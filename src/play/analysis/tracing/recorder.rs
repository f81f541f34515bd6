//! Replays a run, and records its metrics and a sample of its traces.

use std::cmp::Reverse;
use std::mem;

use faultline_kit::design::GoalStatus;
use faultline_kit::{Run, Setup};
use faultline_sim::tracing::SpanEvent;
use faultline_sim::{Look, NodeId, Span, Time};

use super::metrics::Meter;
use super::sample::Sample;
use super::{SecondMetrics, Trace, TraceLog};
use crate::Recorded;

/// A part of a system, with its replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    /// The id that stands for all replicas.
    pub id: NodeId,
    /// The part's nodes. An unreplicated part is its own only replica.
    pub replicas: Vec<NodeId>,
    /// Whether the part is a group of users.
    pub is_users: bool,
    /// The time within which the part's requests or jobs must be served, if it has a goal.
    pub time_limit: Option<Span>,
}

/// The metrics and the sampled traces of each whole second so far.
#[derive(Default)]
pub(super) struct Recording {
    log: TraceLog,
    seconds: Vec<(Vec<(NodeId, SecondMetrics)>, Sample)>,
    meter: Meter,
    sample: Sample,
}

impl Recording {
    pub fn record(&mut self, now: Time, node: NodeId, event: SpanEvent) {
        self.finish_seconds_before(now);
        let mut discarded = Vec::new();
        self.log.record(now, node, event, &mut |live| {
            if live.is_traced {
                self.meter.count(&live.span);
            }
            if let (Some((key, 0)), Some(_)) = (live.place, live.span.end) {
                discarded.extend(self.sample.offer(key, live.span));
            }
        });

        discarded.into_iter().for_each(|key| self.log.discard(key));
    }

    pub(crate) fn finish_seconds_before(&mut self, now: Time) {
        while start_of(self.seconds.len() + 1) <= now {
            let end = start_of(self.seconds.len() + 1);
            let metrics = mem::take(&mut self.meter).finish(end, self.log.open_spans());
            self.seconds.push((metrics, mem::take(&mut self.sample)));
        }
    }

    pub fn metrics(&self, node: NodeId, second: usize) -> SecondMetrics {
        let nodes = self.seconds.get(second).map_or(&[][..], |(nodes, _)| nodes);
        nodes.iter().find(|(id, _)| *id == node).map(|(_, metrics)| *metrics).unwrap_or_default()
    }

    pub fn traces(&self, second: usize) -> Vec<&Trace> {
        let keys = self.seconds.get(second).into_iter().flat_map(|(_, sample)| sample.keys());
        keys.filter_map(|key| self.log.get(key)).collect()
    }

    #[cfg(test)]
    pub(crate) fn kept_traces(&self) -> usize {
        self.log.traces().count()
    }
}

fn start_of(second: usize) -> Time {
    Time::ZERO + Span::from_secs(second as u64)
}

/// Follows a session by replaying its inputs on a separate run, so that a session without charts pays nothing for
/// them. It shows only the whole seconds before the playhead.
pub struct Recorder {
    setup: Setup,
    run: Box<dyn Run>,
    parts: Vec<Part>,
    /// The inputs before `target`.
    inputs: Vec<Recorded>,
    /// Number of inputs that have been replayed.
    applied: usize,
    /// The furthest playhead so far, in seconds.
    target: usize,
    /// The playhead, in seconds.
    playhead: usize,
    recording: Recording,
}

impl Recorder {
    /// Returns a recorder at the start of a run. Fails if the setup is invalid.
    pub fn new(setup: &Setup) -> Result<Recorder, String> {
        let run = setup.start()?;
        Ok(Recorder {
            setup: setup.clone(),
            parts: parts_of(run.as_ref()),
            run,
            inputs: Vec::new(),
            applied: 0,
            target: 0,
            playhead: 0,
            recording: Recording::default(),
        })
    }

    /// Moves the playhead to `clock` in the run with this setup and these inputs. Starts again if the run's past
    /// differs from the recorded one. Fails if the setup is invalid.
    pub fn follow(
        &mut self,
        setup: &Setup,
        inputs: &[Recorded],
        clock: Time,
    ) -> Result<(), String> {
        fn before(inputs: &[Recorded], second: usize) -> &[Recorded] {
            &inputs[..inputs.partition_point(|it| it.time < start_of(second))]
        }

        let playhead = (clock.0 / start_of(1).0) as usize;
        let shared = playhead.min(self.target);
        if *setup != self.setup || before(inputs, shared) != before(&self.inputs, shared) {
            *self = Recorder::new(setup)?;
        }

        if playhead > self.target {
            self.target = playhead;
            self.inputs = before(inputs, playhead).to_vec();
        }
        self.playhead = playhead;
        Ok(())
    }

    /// Replays at most `max_steps` steps. Returns whether the recording has reached the playhead.
    pub fn advance(&mut self, max_steps: u64) -> bool {
        let until = start_of(self.playhead);

        for _ in 0..max_steps {
            let input = self.inputs.get(self.applied);
            let input = input.filter(|it| it.step <= self.run.next_step());
            let next = input.map(|it| it.time).or_else(|| self.run.next_at());
            if next.is_none_or(|next| next >= until) {
                self.recording.finish_seconds_before(until);
                return true;
            }

            let has_stepped = match input {
                Some(recorded) => {
                    self.applied += 1;
                    self.run.wait_until(recorded.time);
                    self.run.apply(&recorded.input).is_ok()
                }
                None => self.run.skip(),
            };

            if has_stepped && let Some(designer) = self.setup.lab().designer {
                let now = self.run.now();
                (designer.report_spans)(&*self.run, &mut |node, event| {
                    self.recording.record(now, node, event)
                });
            }
        }
        false
    }

    /// Returns the parts of the system: the users, and then the others by name.
    pub fn parts(&self) -> &[Part] {
        &self.parts
    }

    /// Returns the number of recorded seconds before the playhead.
    pub fn seconds(&self) -> usize {
        self.recording.seconds.len().min(self.playhead)
    }

    /// Returns the end of the last of these [seconds](Recorder::seconds).
    pub fn now(&self) -> Time {
        start_of(self.seconds())
    }

    /// Returns the metrics of a node or a part in a second, counted from 0.
    pub fn metrics(&self, node: NodeId, second: usize) -> SecondMetrics {
        let is_shown = second < self.seconds();
        if is_shown { self.recording.metrics(node, second) } else { SecondMetrics::default() }
    }

    /// Returns a sample of the traces whose request or job ended in a second, as they were [now](Recorder::now).
    /// The traces of users come first, and within each source the failed and then the slow ones.
    pub fn traces(&self, second: usize) -> Vec<Trace> {
        let now = self.now();
        let clip = |trace: &Trace| {
            let mut trace = trace.clone();
            trace.spans.retain(|span| span.start < now);
            trace.spans.iter_mut().for_each(|it| it.end = it.end.filter(|(end, _)| *end < now));
            trace
        };

        let mut traces = self.recording.traces(second);
        traces.sort_by_key(|trace| {
            let root = trace.root();
            (root.id.kind, root.node, !root.has_failed(), Reverse(root.duration()))
        });
        traces.into_iter().filter(|_| second < self.seconds()).map(clip).collect()
    }
}

fn parts_of(run: &dyn Run) -> Vec<Part> {
    // A node appears in the scene only once it has started.
    let mut started = run.snapshot();
    while started.next_at() == Some(Time::ZERO) && started.skip() {}
    let scene = started.scene();
    let goals = GoalStatus::from_scene(&scene);
    let rank = |part: &Part| (!part.is_users, part.id.to_string());

    let mut parts: Vec<Part> = Vec::new();
    for node in &scene.nodes {
        let id = node.id.group();
        if let Some(part) = parts.iter_mut().find(|part| part.id == id) {
            part.replicas.push(node.id);
            continue;
        }
        let time_limit = goals.iter().find(|goal| goal.part == id).map(|goal| goal.time_limit);
        let is_users = node.view.look == Look::Client;
        let part = Part { id, replicas: vec![node.id], is_users, time_limit };
        parts.insert(parts.partition_point(|other| rank(other) < rank(&part)), part);
    }
    parts
}
