//! Failure detectors compared, on the same heartbeats and the same faults.
//!
//! Start reading in `src/kit/detection`, which has the detectors. `protocol/monitor.rs` runs them.
//!
//! Every failure detector either detects failures slowly or raises false alarms, and has a setting that trades speed
//! for accuracy. A fair comparison needs identical input. Here one monitor `m1` receives the heartbeats of `n1`, `n2`,
//! … and feeds them to seven detectors, each with eight settings from fast to slow: 56 combinations in all. Their
//! suspicions are compared with the true state of the nodes, which the monitor cannot see.
//!
//! | detector | suspects when | its setting |
//! |---|---|---|
//! | `loop` | the course's loop has counted enough late ticks | the number of ticks |
//! | `timeout` | no heartbeat has arrived for a fixed time | the timeout |
//! | `expected-arrival` | the mean interval plus a margin has passed (Chen et al. 2002) | the margin |
//! | `phi-logistic` | phi reaches a threshold, as in Akka and Pekko | the threshold |
//! | `phi-normal` | phi reaches a threshold, as in the paper (Hayashibara et al. 2004) | the threshold |
//! | `phi-exponential` | phi reaches a threshold, as in Cassandra | the threshold |
//! | `probe` | neither a direct nor an indirect ping is answered, as in SWIM (Das et al. 2002) | periods of suspicion |
//!
//! The setting can be changed during a run. All settings are evaluated all the time, so the table immediately shows how
//! the new setting would have performed.
//!
//! With `compare=none`, the picture and its sentences have only the selected detector, and `compare=timeout` adds the
//! fixed timeout. The run and the panels stay the same. A row's time is the length of the silence at its alarm, whereas
//! a *detection time* counts from the fault.
//!
//! # Example
//!
//! On a network that loses 40 % of its messages, the detectors still find a crash, but they also raise false alarms:
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Span, Time};
//!
//! let mut setup = Setup::new(&faultline_detectors::LAB, 1);
//! setup.set_param("loss_percent", 40)?;
//! setup.set_param("setting", 4)?;
//! let mut run = setup.start()?;
//!
//! let n3 = NodeId::new('n', 3);
//! run_until(&mut *run, Time::ZERO + Span::from_ms(20_001));
//! run.apply(&Input::Crash(n3)).unwrap();
//! run_until(&mut *run, Time::ZERO + Span::from_ms(27_002));
//! run.apply(&Input::Restart(n3)).unwrap();
//! assert_eq!(run.holds("all-complete"), Some(true));
//! assert_eq!(run.holds("no-false-alarm"), Some(false));
//! # Ok::<(), String>(())
//! ```
//!
//! # The curve
//!
//! The panel *Detection time and false alarms* plots each detector's mean detection time against its rate of false
//! alarms. At the same height, the detector further to the left is better. One run gives a rough curve. Many seeds give
//! a reliable curve, with a line for each detector and a median for each setting:
//!
//! ```sh
//! faultline run src/labs/detectors/content/scenarios/the-curve.txt --seeds 100 --across setting=1,2,3,4,5,6,7,8 \
//!   --measure "false alarms" --against "mean detection" \
//!   --versus detector=timeout --versus detector=loop --versus detector=probe
//! ```
//!
//! On the page, *Run many seeds* draws the same plot (*Against*). `tests/native/labs/detectors/comparison.rs` measures all 56
//! combinations over 100 seeds.
//!
//! # Trade-offs
//!
//! Chandra and Toueg (1996) classify detectors by *completeness* (every crashed node is eventually suspected
//! permanently) and *accuracy* (no other node is suspected):
//!
//! | class | complete | accurate |
//! |---|---|---|
//! | perfect (P) | yes | always |
//! | strong (S) | yes | always, about at least one node that is up |
//! | eventually perfect (◇P) | yes | eventually |
//! | eventually strong (◇S) | yes | eventually, about at least one node that is up |
//!
//! **Consensus** needs only ◇S and a majority of nodes that are up: eventually there must be one node that no other
//! node suspects, so that it can lead. That is all that Raft and Paxos require of their timeouts.
//!
//! In a network with unbounded delays, P and S are impossible. If the delays never stabilize, ◇P is impossible too. All
//! seven detectors are complete, and each loses accuracy under different conditions:
//!
//! | detector | is wrong when |
//! |---|---|
//! | `loop`, `timeout` | silences become longer than expected, because these two do not adapt |
//! | `expected-arrival` | a heartbeat is late by more than the margin, however often that happens |
//! | the three phi detectors | the intervals change, until they have adapted |
//! | `probe` | the node can be reached neither directly nor through a helper |
//!
//! The table *Completeness and accuracy* shows, for the selected setting, which classes the run has not contradicted
//! *so far*; a finite run cannot show more. The table says nothing about completeness until a node has been down for a
//! long time. A node that is paused or cut off has not crashed, so suspecting it counts against accuracy in this table.
//! In the curve, which measures detection time, the same suspicion counts as a detection.
//!
//! # Assumptions
//!
//! The monitor does not fail, and nothing monitors it.
//!
//! # Differences from the sources
//!
//! * The phi detectors and `expected-arrival` share one window of 60 intervals, which excludes intervals longer than
//!   four times the configured heartbeat interval (Cassandra's rule). Pekko excludes intervals that end a suspicion,
//!   which would require a separate window for each detector.
//! * In SWIM, each member probes *one* other member per period and gossips the result. Here one monitor probes all
//!   nodes in each period and does not gossip, so that it gets evidence as often as the other detectors do. The SWIM
//!   lab covers dissemination.
//! * If a node has never sent a heartbeat, its silence counts from the time at which its first heartbeat was due
//!   (Pekko's rule).

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Lab, Promise, Recipients, Run, Running, Setup, Study};
use faultline_sim::{Roster, World};

use protocol::config::Config;
use protocol::message::Command;
use protocol::node::Node;
use protocol::{config, variants};
use spec::DetectorsSpec;

/// The lab that compares failure detectors.
pub static LAB: Lab = Lab {
    id: "detectors",
    title: "Detectors compared",
    section: "Failure detection",
    tagline: "Seven detectors watch the same crash.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Seven detectors get the same heartbeats: compare their detection times and false \
              alarms.",
    params: config::PARAMS,
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "all-judged-right",
    promises: &[Promise::new("Make the detector raise a false alarm", "no-false-alarm")
        .with_failure_description("the detector suspects a node that works")],
    commands: Command::DEFINITIONS,
    targets: &[Recipients::with_letter('n', &["beat"])],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("beat", "{0} sends a heartbeat"),
        ("detector=loop", "counting loop"),
        ("detector=timeout", "fixed timeout"),
        ("detector=probe", "ping and ask others"),
        ("compare=all", "all other detectors"),
        ("compare=none", "no other detector"),
        ("compare=timeout", "the fixed timeout"),
        ("node=m1", "Monitor | the monitor"),
        ("node=n", "Node {0} | node {0}"),
        ("done=set setting", "the detectors' patience is now {1}, on a scale from 1 to 8"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    studies: STUDIES,
    beside_stage: &["setting"],
    start,
    ..Lab::EMPTY
};

static STUDIES: &[Study] = &[Study {
    title: "Detection time against false alarms: all detectors, all settings",
    scenario: "the-curve",
    seeds: 10,
    versus: "detector=loop; detector=timeout; detector=expected-arrival; detector=phi-normal; \
             detector=phi-exponential; detector=probe",
    across: "setting=1,2,3,4,5,6,7,8",
    measure: "false alarms",
    against: Some("mean detection"),
}];

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    setup.check_order("latency_ms_min", "latency_ms_max")?;
    setup.check_order("jitter_ms", "interval_ms")?;
    let config = Config::new(setup);
    let link = config.network.link();
    let warning = config.warning();
    let roster = Roster::new(&[('n', config.nodes), ('m', 1)]);
    let world = World::<Node>::new(setup.seed, roster, config, link).with_config_warning(warning);
    Ok(Box::new(Running::<Node, DetectorsSpec>::new(world)))
}
