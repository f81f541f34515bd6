//! Bully: the node with the highest id leads.
//!
//! Start reading in `protocol/member.rs`, which holds the election.
//!
//! # What it is for
//!
//! Many clusters need one node that decides: the primary of a database, the owner of the locks, the node that
//! hands out tasks. When that node fails, the others have to agree on a new one. Bully (Garcia-Molina 1982)
//! uses the simplest possible rule: **of all nodes that are up, the one with the highest id leads.** All that
//! remains is to find out which nodes are up.
//!
//! # Example
//!
//! When the highest of five nodes crashes, the second highest takes over:
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, NodeId, Span, Time};
//!
//! let mut run = Setup::new(&faultline_bully::LAB, 1).start().unwrap();
//! run_until(run.as_mut(), Time::ZERO + Span::from_secs(5));
//! assert_eq!(run.holds("agreed"), Some(true));
//!
//! run.apply(&Input::Crash(NodeId::server(5))).unwrap();
//! run_until(run.as_mut(), Time::ZERO + Span::from_secs(10));
//! assert_eq!(run.find("leader"), Some(NodeId::server(4)));
//! ```
//!
//! # How it works
//!
//! The textbook form (Coulouris, Dollimore, Kindberg and Blair, *Distributed Systems*, §15.3) has three
//! messages:
//!
//! * `ELECTION`, to all higher ids: are you there?
//! * `OK`, to a lower id: I am, so you will not lead.
//! * `COORDINATOR`, to all lower ids: I lead.
//!
//! A node **holds an election** when it starts, when it hears nothing from its leader for too long, and when it learns
//! of a leader with a lower id. It asks all higher nodes. If none answers in time, it leads and announces itself. If a
//! higher node answers, the asking node drops out. Each node that answered `OK` then holds an election of its own, and
//! the highest of them wins and announces itself. If no announcement arrives, the asking node tries again.
//!
//! A node that recovers takes over from a leader with a lower id, even if that leader works well. Hence the name.
//!
//! The course's text assumes a failure detector but does not print one. Here it is a **heartbeat**: the leader sends a
//! heartbeat to all nodes at a fixed interval. A follower suspects the leader if no heartbeat arrives within a randomly
//! chosen timeout. The parameter `detector` selects another detector: expected arrival, phi accrual, or the course's
//! loop. Bully only requires that silence leads to a suspicion, so any of them works. They differ in how fast they are,
//! and in how often they raise a false alarm.
//!
//! **Epochs** number the elections, and every message carries its sender's epoch. All elections that follow from one
//! suspicion share an epoch, and a node holds at most one election per epoch. This limits the number of messages. If
//! the node `i` notices that the leader `n` is dead, and `h` is the highest node that is up, then the message counts
//! are:
//!
//! | message | how many | n = 5, n1 notices | n = 5, n4 notices |
//! |---|---|---|---|
//! | `ELECTION` | Σ (n − j) for j = i … h | 10 | 1 |
//! | `OK` | (h − i)(h − i + 1) / 2 | 6 | 0 |
//! | `COORDINATOR` | h − 1 | 3 | 3 |
//!
//! # What it assumes, and what happens when that fails
//!
//! * **A synchronous network**: every node that is up answers before the timeout. If an `OK` is late, a live
//!   node is ignored, and there are two leaders (the scenario `answers-come-too-late`).
//! * **No partitions.** On each side of a partition some node has the highest id. Bully never checks how many
//!   nodes can hear it, so **it elects a leader on each side** (`two-bosses`), whatever the timeouts are. That
//!   is why `one-leader` is a goal here and not an invariant.
//! * **Reliable links.** A lost message costs a timeout. A link that is cut in one direction causes one
//!   election after another (`one-way-cut`).
//! * **One list of members for all nodes**, and nodes that do not lie about who they are. Two faults of this
//!   lab break these assumptions: `ask-all` and `claim`.
//!
//! # What always holds
//!
//! No node follows a lower one, holds two elections in one epoch, follows a leader while it holds an election,
//! or waits without a timer. Once the network is connected, and quiet for longer than all timeouts together,
//! every node follows the highest node that is up.
//!
//! # Where this lab departs from its sources
//!
//! * Garcia-Molina's own protocol polls (`AreYouUp`), halts the lower nodes first and has them
//!   acknowledge. This is the shorter form that textbooks and the course teach.
//! * Epochs are an addition. The textbook form says only that a node begins an election "unless it has begun one
//!   already". A node with a higher id is followed regardless of its epoch, because it may have been down for several
//!   epochs.
//! * A leader that receives an `ELECTION` does not hold an election, but repeats its `COORDINATOR`. The leader need not
//!   ask the higher nodes, because any higher node that had restarted would have announced itself.
//! * Two leaders that hear each other's heartbeats resolve the conflict (`meet_rival`, `outrank_rival`), so
//!   that the cluster recovers when a partition heals. The textbook form keeps both leaders, as the mutation
//!   `deaf-to-rivals` shows.
//! * Only the epoch is stored on disk. A restarted node rediscovers everything else.
//! * The parameter `quorum` is not part of Bully. With it, a leader acts only while a majority of *all* nodes,
//!   including itself, has recently acknowledged it. The minority side of a partition then has no leader (BU-6). This
//!   is not a complete fix: a paused leader still acts as leader when it resumes. That stale leader can only be stopped
//!   if the resource that it uses checks a fencing token.
//!
//! # The leader's job
//!
//! The parameter `job` gives the leader work (see `faultline_kit::jobs`): it is the primary of a database, keeps a
//! lock, hands out tasks or publishes a configuration. The leader keeps its decisions in memory and sends copies to the
//! other nodes, but does not wait for acknowledgements (`protocol/leader_job.rs`). This is fast, but decisions can be
//! lost, and two leaders decide independently. Raft has the same jobs with a log, for comparison. With `as-printed` the
//! leader has no job.
//!
//! # The variants
//!
//! `corrected` is in `protocol/member.rs`, and each mutation in `protocol/mutations.rs` breaks one of its decisions.
//! `as-printed` is the course's Python code, whose blocking calls require a different state machine. It is in
//! `protocol/printed/mod.rs`, which also describes how the parts that the course omits are modelled. Its flaws are BU-1
//! to BU-9 in `protocol/rules.txt`.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Lab, Promise, Recipients, Run, Running, Setup, VariantKind};
use faultline_sim::{Protocol, Roster, Span, World, tr};

use protocol::config::Config;
use protocol::node::Node;
use protocol::printed::PrintedNode;
use protocol::{config, message, variants};
use spec::BullySpec;

/// The Bully lab.
pub static LAB: Lab = Lab {
    id: "bully",
    title: "Bully",
    section: "Leader election",
    tagline: "The highest id wins, until the network splits.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "The node with the highest id wins. A partition gives you two leaders.",
    params: config::PARAMS,
    variants: variants::VARIANTS,
    rules: faultline_kit::join!(include_str!("protocol/rules.txt"), faultline_kit::jobs::RULES),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "agreed",
    promises: &[Promise::new("Elect two leaders at once", "one-leader")
        .with_failure_description("two nodes both consider themselves the leader")
        .with_min_duration(Span::from_secs(1))
        .with_actions(&["crash", "pause", "cut", "partition", "link"])],
    commands: message::Command::DEFINITIONS,
    faults: message::Fault::DEFINITIONS,
    targets: &[Recipients::with_letter('n', &["election", "send-error", "claim", "ask-all"])],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("election", "{0} holds an election"),
        ("ask-all", "{0} treats all nodes as higher"),
        ("claim", "Make {0} claim to lead"),
        ("done=claim", "{0} claims to lead"),
        ("send-error", "A send by {0} fails"),
        ("done=election", "{0} starts an election"),
        ("done=send-error", "the next message that {0} tries to send will fail"),
        ("done=ask-all", "{0} now treats all other nodes as higher"),
        ("done=set heartbeat_ms", "the leader now sends a heartbeat every {1}"),
        ("done=set timeout_ms_min", "followers now wait at least {1} for a heartbeat"),
        ("done=set timeout_ms_max", "followers now wait at most {1} for a heartbeat"),
        ("done=set ok_timeout_ms", "a candidate now waits {1} for a higher node to answer"),
        (
            "done=set coordinator_timeout_ms",
            "a node that gave way now waits {1} to hear from the winner",
        ),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    practice: include_str!("content/practice.txt"),
    notes: include_str!("content/notes.md"),
    pair: Some(&content::pair::PAIR),
    start,
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    setup.check_order("timeout_ms_min", "timeout_ms_max")?;
    setup.check_order("latency_ms_min", "latency_ms_max")?;
    if setup.variant().kind == VariantKind::AsPrinted {
        if setup.param("job") > 0 {
            return Err(
                tr!("with variant=as-printed the leader has no job: choose job=none").to_string()
            );
        }
        return Ok(Box::new(as_printed_cluster(setup)));
    }

    Ok(Box::new(corrected_cluster(setup)))
}

/// Builds a cluster that runs the corrected algorithm or one of its mutations.
fn corrected_cluster(setup: &Setup) -> Running<Node, BullySpec> {
    Running::new(build_world(setup))
}

/// Builds a cluster that runs the algorithm exactly as the course prints it, including its bugs.
fn as_printed_cluster(setup: &Setup) -> Running<PrintedNode, BullySpec> {
    Running::new(build_world(setup))
}

fn build_world<P: Protocol<Config = Config>>(setup: &Setup) -> World<P> {
    let config = Config::new(setup);
    let mut kinds = vec![('n', config.nodes)];
    kinds.extend(config.jobs.nodes(setup));
    let link = config.link_settings();
    let warning = config.timing_warning();
    World::new(setup.seed, Roster::new(&kinds), config, link).with_config_warning(warning)
}
