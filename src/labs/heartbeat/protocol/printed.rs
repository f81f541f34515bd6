//! A port of the course's heartbeat monitor, flaws included.
//!
//! The original leaves several things undefined. This port supplies them as follows:
//!
//! * `time.time()` is the monitor's clock, minus any `clock-back` faults.
//! * `initiate_recovery` tells the spare to take over (m1 only), and returns after `recovery_ms`. It runs on the loop's
//!   thread, so it blocks the loop.
//! * `receive_heartbeat` runs on a separate thread, so heartbeats are received while the loop is blocked. The counters
//!   have no lock (the fault `race`).
//! * An exception ends the loop, as it would end a Python thread.

use faultline_kit::detection::beat::{Beat, BeatStatus};
use faultline_kit::detection::pairs::Opinion;
use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, Time, exactly};

use super::message::{Command, Fault, Msg, Timer};
use super::node::{Node, SPARE};
use super::rules::reasons;

/// The course's `HeartbeatMonitor` class.
#[derive(Clone, Debug)]
pub struct PrintedMonitor {
    pub me: NodeId,
    /// The nodes to monitor (`self.nodes` in the course's code).
    pub nodes: Vec<NodeId>,
    /// One entry per node, which combines the course's `last_heartbeat` and `failure_count` dictionaries.
    pub entries: Vec<NodeEntry>,
    /// The exception that ended the loop, if any.
    pub fatal_exception: Option<&'static str>,
    /// The loop's state while `initiate_recovery` blocks it: the index of the next node, and `current_time`.
    blocked_loop_state: Option<(usize, i64)>,
    /// How far the wall clock was set back.
    wall_clock_offset: Span,
    /// Whether the next late heartbeat and the monitor's loop update the node's `failure_count` concurrently (the fault
    /// `race`).
    is_race_pending: bool,
}

/// One node's entries in the monitor's dictionaries.
#[derive(Clone, Debug)]
pub struct NodeEntry {
    pub node: NodeId,
    /// Wall-clock time of the last heartbeat, in microseconds.
    pub last_heartbeat_wall_time: i64,
    pub failure_count: u64,
    /// Whether the count has reached the threshold, so that the node is considered failed.
    pub suspected: bool,
    /// The last heartbeat received. Only the spec uses it.
    pub last_beat: Option<Beat>,
    /// Arrival time of the last heartbeat, on the monotonic clock. Only the spec uses it.
    pub last_beat_at: Time,
}

impl NodeRole<Node> for PrintedMonitor {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        // The course's monitor expects no reply to its takeover message.
        if let Msg::Heartbeat(beat) = msg {
            self.receive_heartbeat(from, beat, cx);
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Tick => self.check_heartbeats(cx),
            Timer::Recovered => self.resume_after_recovery(cx),
            _ => panic!("this node never sets this timer"),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match command {
            Command::Add(node) => self.add_node(node, cx),
            _ => fire!(cx, NotItsBusiness::Unsupported),
        }
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        match fault {
            Fault::ClockBack(span) => {
                self.wall_clock_offset += span;
                fire!(cx, PrintedClockBack, span);
            }
            Fault::Race => {
                self.is_race_pending = true;
                fire!(cx, PrintedRace);
            }
        }
    }
}

impl PrintedMonitor {
    /// Models `__init__` and the first lines of `start_monitoring`.
    pub fn start(cx: &mut Cx<'_, Node>) -> PrintedMonitor {
        let me = cx.me();
        let now = cx.now();
        let listed = cx.all('n').len().saturating_sub(cx.config().unlisted as usize);
        let nodes = cx.all('n')[..listed].to_vec();
        let entry = |&node: &NodeId| NodeEntry {
            node,
            last_heartbeat_wall_time: now.0 as i64,
            failure_count: 0,
            suspected: false,
            last_beat: None,
            last_beat_at: now,
        };

        let entries = nodes.iter().map(entry).collect();
        fire!(cx, BeginListening);
        cx.set_timer(Timer::Tick, exactly(cx.config().interval));
        PrintedMonitor {
            me,
            nodes,
            entries,
            fatal_exception: None,
            blocked_loop_state: None,
            wall_clock_offset: Span::ZERO,
            is_race_pending: false,
        }
    }

    pub fn find_entry(&self, node: NodeId) -> Option<&NodeEntry> {
        self.entries.iter().find(|entry| entry.node == node)
    }

    fn add_node(&mut self, node: NodeId, cx: &mut Cx<'_, Node>) {
        fire!(cx, PrintedAdd, node);
        self.nodes.push(node);
    }

    /// Records a heartbeat. Models the course's `receive_heartbeat`.
    fn receive_heartbeat(&mut self, from: NodeId, beat: Beat, cx: &mut Cx<'_, Node>) {
        let time = self.wall_time(cx);
        let now = cx.now();
        if self.find_entry(from).is_none() {
            fire!(cx, PrintedUnknown, from);
            self.entries.push(NodeEntry {
                node: from,
                last_heartbeat_wall_time: time,
                failure_count: 0,
                suspected: false,
                last_beat: None,
                last_beat_at: now,
            });
        }

        let index = self.entries.iter().position(|entry| entry.node == from);
        let entry = &mut self.entries[index.expect("the entry was just added")];
        let late = time - entry.last_heartbeat_wall_time > cx.config().interval.0 as i64;
        if self.is_race_pending && late {
            // Simulate the race: the loop read `last_heartbeat` and `failure_count` before this heartbeat arrived, so
            // the heartbeat's reset of the count is lost: the loop overwrites it with the old count plus one.
            self.is_race_pending = false;
            entry.last_beat = Some(beat);
            entry.last_beat_at = now;
            entry.last_heartbeat_wall_time = time;
            fire!(cx, PrintedLostReset, from);

            let declared = entry.increment_failure_count(cx);
            self.initiate_recovery(declared, from, cx);
            return;
        }

        entry.last_heartbeat_wall_time = time;
        entry.failure_count = 0;
        let old = beat.classify(entry.last_beat) == BeatStatus::Old;
        entry.last_beat = Some(beat);
        entry.last_beat_at = now;

        if old {
            fire!(cx, PrintedOldBeat, from)
        } else {
            fire!(cx, PrintedReceive, from)
        }
        entry.clear_suspicion(cx);
    }

    /// Models `check_heartbeats` and the `time.sleep` that follows it.
    fn check_heartbeats(&mut self, cx: &mut Cx<'_, Node>) {
        let current = self.wall_time(cx);
        self.check_nodes_from(0, current, cx);
    }

    /// Resumes the loop after `initiate_recovery` returns. The loop keeps using the `current_time` that it read before
    /// the call, which is now outdated.
    fn resume_after_recovery(&mut self, cx: &mut Cx<'_, Node>) {
        let (index, current) =
            self.blocked_loop_state.take().expect("the loop is blocked during a recovery");
        fire!(cx, PrintedGoesOn);
        self.check_nodes_from(index, current, cx);
    }

    fn check_nodes_from(&mut self, first: usize, current: i64, cx: &mut Cx<'_, Node>) {
        let interval = cx.config().interval.0 as i64;
        for index in first..self.nodes.len() {
            let node = self.nodes[index];
            let Some(entry) = self.entries.iter_mut().find(|entry| entry.node == node) else {
                self.fatal_exception = Some("KeyError");
                return fire!(cx, PrintedKeyError, node);
            };

            if current - entry.last_heartbeat_wall_time > interval {
                let declared = entry.increment_failure_count(cx);
                if self.initiate_recovery(declared, node, cx) {
                    self.blocked_loop_state = Some((index + 1, current));
                    return cx.set_timer(Timer::Recovered, exactly(cx.config().recovery));
                }
            } else {
                entry.failure_count = 0;
                entry.clear_suspicion(cx);
            }
        }

        fire!(cx, PrintedCheck);
        cx.set_timer(Timer::Tick, exactly(cx.config().interval));
    }

    /// Models `initiate_recovery`. Returns whether the call blocks the loop.
    fn initiate_recovery(&self, declared: bool, node: NodeId, cx: &mut Cx<'_, Node>) -> bool {
        if !declared {
            return false;
        }
        if self.me.number() == 1 {
            fire!(cx, PrintedRecover, spare = SPARE, node);
            cx.send(SPARE, Msg::TakeOver { shard: node, token: 0 });
        }
        cx.config().recovery > Span::ZERO
    }

    fn wall_time(&self, cx: &Cx<'_, Node>) -> i64 {
        cx.now().0 as i64 - self.wall_clock_offset.0 as i64
    }
}

impl NodeEntry {
    pub fn opinion(&self) -> Opinion {
        Opinion { suspected: self.suspected, newest: self.last_beat }
    }

    /// Models `self.failure_count[node] += 1`. Returns whether the node is declared failed, which happens on every
    /// increment once the count has reached the threshold.
    fn increment_failure_count(&mut self, cx: &mut Cx<'_, Node>) -> bool {
        self.failure_count += 1;
        let node = self.node;
        let count = self.failure_count;
        if count < cx.config().threshold {
            fire!(cx, PrintedCount, node, count);
            return false;
        }

        let again = std::mem::replace(&mut self.suspected, true);
        cx.suspect(node);
        if again {
            fire!(cx, PrintedDeclareAgain, node, count)
        } else {
            fire!(cx, PrintedDeclare, node, count)
        }
        true
    }

    fn clear_suspicion(&mut self, cx: &mut Cx<'_, Node>) {
        if std::mem::take(&mut self.suspected) {
            let node = self.node;
            cx.trust(node);
            fire!(cx, TrustAgain::Printed, node);
        }
    }
}
