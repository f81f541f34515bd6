//! A port of the course's phi accrual detector, flaws included.
//!
//! The original leaves several things undefined. This port supplies them as follows:
//!
//! * `time.time()` is the monitor's clock plus the parameter `epoch_s`.
//! * If the parameter `cdf` is on, the method `cdf` is the normal distribution's CDF, computed with `erf`. If the
//!   parameter is off, the call raises an AttributeError, as in the original.
//! * Nothing in the original calls `is_available`. Here a loop calls it for every node once per interval. An exception
//!   ends the loop, as it would end a Python thread.
//! * Python's exceptions, for a division by zero or the logarithm of zero, are returned as error values.

use std::collections::VecDeque;
use std::f64::consts::SQRT_2;

use faultline_kit::detection::pairs::Opinion;
use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, exactly};

use super::config::Config;
use super::message::{Command, Fault, Heartbeat, Timer};
use super::node::Node;
use super::rules::reasons;

/// The course's `PhiAccrualFailureDetector`, and the loop that polls it.
#[derive(Clone, Debug)]
pub struct PrintedMonitor {
    /// One entry per node. Models the course's `arrival_intervals` dictionary.
    pub entries: Vec<NodeEntry>,
    /// The exception that ended the loop, if any.
    pub exception: Option<&'static str>,
}

/// One node's entry in `arrival_intervals`.
#[derive(Clone, Debug)]
pub struct NodeEntry {
    pub node: NodeId,
    /// Whether the node has a key in `arrival_intervals` yet. Its first heartbeat creates the key.
    pub is_in_dictionary: bool,
    /// The recorded intervals, in seconds as in the original.
    pub intervals: VecDeque<f64>,
    pub suspected: bool,
    /// The phi value computed at the last poll.
    pub last_phi: f64,
}

impl NodeRole<Node> for PrintedMonitor {
    fn on_message(&mut self, from: NodeId, _: Heartbeat, cx: &mut Cx<'_, Node>) {
        self.on_heartbeat(from, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        let Timer::Poll = timer else { panic!("this node never sets this timer") };
        self.poll(cx);
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        fire!(cx, OnlyListens);
    }

    fn on_fault(&mut self, _: Fault, cx: &mut Cx<'_, Node>) {
        fire!(cx, OnlyListens);
    }
}

impl PrintedMonitor {
    pub fn start(cx: &mut Cx<'_, Node>) -> PrintedMonitor {
        let entry = |&node: &NodeId| NodeEntry {
            node,
            is_in_dictionary: false,
            intervals: VecDeque::new(),
            suspected: false,
            last_phi: 0.0,
        };

        let entries = cx.all('n').iter().map(entry).collect();
        fire!(cx, BeginListening);
        cx.set_timer(Timer::Poll, exactly(cx.config().interval));
        PrintedMonitor { entries, exception: None }
    }

    pub fn find_entry(&self, node: NodeId) -> Option<&NodeEntry> {
        self.entries.iter().find(|entry| entry.node == node)
    }

    fn on_heartbeat(&mut self, from: NodeId, cx: &mut Cx<'_, Node>) {
        let now = wall_clock_seconds(cx);
        let window = cx.config().configured_phi_settings().window;
        let entry = self.entries.iter_mut().find(|entry| entry.node == from);
        let entry = entry.expect("only listed nodes send heartbeats");
        if !entry.is_in_dictionary {
            entry.is_in_dictionary = true;
            return fire!(cx, PrintedFirst, from);
        }

        let (last_time, interval) = entry.record_arrival(now, window);
        fire!(
            cx,
            PrintedInterval,
            now = format_seconds(now),
            last_time = format_seconds(last_time),
            interval = format_seconds(interval)
        );
    }

    /// Calls `is_available` for every node.
    fn poll(&mut self, cx: &mut Cx<'_, Node>) {
        let now = wall_clock_seconds(cx);
        for entry in &mut self.entries {
            let phi = match entry.phi(now, cx.config()) {
                Ok(phi) => phi,
                Err(exception) => {
                    self.exception = Some(exception);
                    return if cx.config().cdf {
                        fire!(cx, PrintedLogOfZero, node = entry.node, exception)
                    } else {
                        fire!(cx, PrintedNoCdf, node = entry.node, exception)
                    };
                }
            };

            if entry.is_in_dictionary && entry.intervals.len() < 2 {
                fire!(cx, PrintedNoOpinion, node = entry.node);
            }
            entry.last_phi = phi;

            let suspected = phi >= cx.config().threshold;
            if suspected != entry.suspected {
                entry.suspected = suspected;
                let node = entry.node;
                if suspected {
                    cx.suspect(node);
                    fire!(cx, Suspect::Printed, node);
                } else {
                    cx.trust(node);
                    fire!(cx, TrustAgain::Printed, node);
                }
            }
        }

        fire!(cx, PrintedPoll);
        cx.set_timer(Timer::Poll, exactly(cx.config().interval));
    }
}

impl NodeEntry {
    pub fn opinion(&self) -> Opinion {
        Opinion { suspected: self.suspected, newest: None }
    }

    /// Records a heartbeat as the course's `heartbeat` does. Returns the value that the course's code mistakes for the
    /// previous arrival time, and the interval computed from that value.
    fn record_arrival(&mut self, now: f64, window: usize) -> (f64, f64) {
        // The flaw: the last entry is an interval, but is read as a time stamp.
        let last_time = self.intervals.back().copied().unwrap_or(now);
        let interval = now - last_time;
        self.intervals.push_back(interval);
        if self.intervals.len() > window {
            self.intervals.pop_front();
        }
        (last_time, interval)
    }

    /// Models the course's method `phi`. Returns that method's result, or the name of the exception that the method
    /// raises.
    pub fn phi(&self, now: f64, config: &Config) -> Result<f64, &'static str> {
        if self.intervals.len() < 2 {
            return Ok(0.0);
        }

        let count = self.intervals.len() as f64;
        let mean = self.intervals.iter().sum::<f64>() / count;
        let variance = self.intervals.iter().map(|x| (x - mean) * (x - mean)).sum::<f64>() / count;
        let std_dev = variance.sqrt();
        let last_heartbeat = self.intervals.back().copied().unwrap_or(now);
        let time_since_last = now - last_heartbeat;

        if !config.cdf {
            return Err("AttributeError: no attribute 'cdf'");
        }
        phi_value(time_since_last, mean, std_dev)
    }
}

/// Computes `-math.log10(1 - self.cdf(time_since_last, mean, std_dev))`.
fn phi_value(time_since_last: f64, mean: f64, std_dev: f64) -> Result<f64, &'static str> {
    let survives = 1.0 - cdf(time_since_last, mean, std_dev)?;
    if survives <= 0.0 {
        return Err("ValueError: math domain error");
    }
    Ok(-libm::log10(survives))
}

/// The normal distribution's CDF, which the original calls but does not define.
fn cdf(x: f64, mean: f64, std_dev: f64) -> Result<f64, &'static str> {
    if std_dev == 0.0 {
        return Err("ZeroDivisionError");
    }
    Ok(0.5 * (1.0 + libm::erf((x - mean) / (std_dev * SQRT_2))))
}

/// Models `time.time()`, in seconds.
fn wall_clock_seconds(cx: &Cx<'_, Node>) -> f64 {
    (cx.config().epoch.0 + cx.now().0) as f64 / 1e6
}

/// Formats seconds with three decimals.
fn format_seconds(seconds: f64) -> String {
    let ms = libm::round(seconds * 1_000.0) as i64;
    format!("{}.{:03}", ms / 1_000, (ms % 1_000).abs())
}

/// Checks the numbers that the lab quotes for the flaws of the course's code.
#[cfg(test)]
mod tests {
    use super::*;
    use faultline_kit::Setup;

    const WALL_CLOCK_START: f64 = 1_700_000_000.0;

    /// Returns an entry after `count` heartbeats, one second apart, starting at `from`.
    fn entry_after_beats(from: f64, count: usize) -> NodeEntry {
        let node = NodeId::server(1);
        let intervals = VecDeque::new();
        let mut entry =
            NodeEntry { node, is_in_dictionary: true, intervals, suspected: false, last_phi: 0.0 };
        // The first heartbeat only creates the key.
        for second in 1..count {
            entry.record_arrival(from + second as f64, 1_000);
        }
        entry
    }

    #[test]
    fn ph_1_recorded_intervals_alternate_with_unix_timestamps() {
        let expected = [0.0, 1_700_000_002.0, 1.0, 1_700_000_003.0, 2.0];
        assert_eq!(entry_after_beats(WALL_CLOCK_START, 6).intervals, expected);
    }

    #[test]
    fn ph_2_phi_stays_constant_for_a_day_after_a_crash() {
        let config = Config::new(&Setup::new(&crate::LAB, 1));
        for (count, expected) in [(12, 0.8644), (11, 0.075)] {
            let entry = entry_after_beats(WALL_CLOCK_START, count);
            for silence in [60.0, 3_600.0, 86_400.0] {
                let phi = entry.phi(WALL_CLOCK_START + count as f64 + silence, &config).unwrap();
                assert!((phi - expected).abs() < 0.001, "{count} beats, {silence} s: {phi}");
            }
        }
    }

    #[test]
    fn ph_5_phi_raises_a_domain_error_beyond_about_8_standard_deviations() {
        assert!((phi_value(8.0, 0.0, 1.0).unwrap() - 15.18).abs() < 0.01);
        assert_eq!(phi_value(8.3, 0.0, 1.0), Err("ValueError: math domain error"));
    }
}
