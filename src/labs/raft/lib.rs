//! Raft: only a majority can elect a leader or commit.
//!
//! Start reading in `protocol/node.rs` for a server's state, `protocol/election.rs` for votes, and
//! `protocol/replication.rs` and `protocol/append_entries.rs` for the log at the leader and at a follower.
//!
//! # What it is for
//!
//! Several servers keep copies of one store, so that the store survives the loss of some servers. The copies stay equal
//! if all servers apply the same commands in the same order. So the servers have to agree on one **log** of commands,
//! while servers crash and messages get lost. In Raft (Ongaro and Ousterhout, *In Search of an Understandable Consensus
//! Algorithm*, 2014) one **leader** decides on the order. A **majority** of the servers elects the leader, and a
//! majority has to store a command before the command takes effect.
//!
//! # Example
//!
//! When the leader crashes, the remaining servers elect a new one:
//!
//! ```
//! use faultline_kit::{Setup, run_until};
//! use faultline_sim::{Input, Span, Time};
//!
//! let mut run = Setup::new(&faultline_raft::LAB, 1).start().unwrap();
//! run_until(run.as_mut(), Time::ZERO + Span::from_secs(2));
//! let old_leader = run.find("leader").unwrap();
//!
//! run.apply(&Input::Crash(old_leader)).unwrap();
//! run_until(run.as_mut(), Time::ZERO + Span::from_secs(5));
//! assert_eq!(run.holds("agreed"), Some(true));
//! assert_ne!(run.find("leader"), Some(old_leader));
//! ```
//!
//! # How it works
//!
//! **Terms** (§5.1) are Raft's clock: numbers that only grow. Every message carries the term of its sender. A
//! server that sees a higher term adopts it and becomes a follower; it rejects messages with a lower term. A
//! term has at most one leader.
//!
//! **Elections** (§5.2). A follower that hears nothing from a leader for an *election timeout* starts a new
//! term, votes for itself and asks the others for their votes. Each server has one vote per term. A candidate
//! with the votes of more than half of *all* servers is the leader. Any two majorities share a server, so a
//! term cannot have two leaders. If the vote is split, new random timeouts decide who tries first.
//!
//! **Replication** (§5.3). The leader appends a command to its log and sends the new entry to all followers, together
//! with the index and term of the preceding entry. A follower that does not have that preceding entry rejects the
//! message. The leader then retries with earlier and earlier entries until the logs agree, and the follower deletes
//! whatever it had after that point. So two logs that share an entry share everything before it.
//!
//! **Commitment** (§5.3, §5.4). An entry that is stored on a majority is committed: every later leader will have it,
//! because a server votes only for candidates whose log is not behind its own (§5.4.1). There is one exception: an
//! entry of an *earlier* term may be on a majority and still be lost (Figure 8). So a leader commits an entry by
//! counting its copies only if the entry is from the leader's own term (§5.4.2). A new leader appends a no-op, so that
//! it has such an entry immediately (§8).
//!
//! **Clients** (§8) number their requests and repeat them until they get an answer. For each client, the
//! servers remember the last request that took effect and its answer. So a repeated request does nothing.
//!
//! # What always holds
//!
//! The five properties of Figure 3 (Election Safety, Leader Append-Only, Log Matching, Leader Completeness, State
//! Machine Safety) and several others are checked after each step (`spec/mod.rs`). For clients this means that the
//! store is **linearizable**: the answers are the same as if the requests had been executed one at a time, each at some
//! moment while its client waited.
//!
//! Two properties do *not* always hold, so they are goals rather than invariants: that there is a leader, and that only
//! one server believes it is the leader. An old leader may believe that it still leads for as long as it is cut off.
//! This does no harm, because it cannot commit.
//!
//! # What it assumes, and what happens when that fails
//!
//! * **Disks keep what was saved**: term, vote and log. A server that loses its disk may vote twice in one
//!   term, which can elect two leaders (the scenario `lost-disk`).
//! * **A majority is up and connected.** Without a majority, Raft stops, but nothing is lost.
//! * **Timing matters for progress only**: message delay ≪ election timeout ≪ time between crashes (§5.6).
//!   Safety does not depend on it.
//! * **Links work in both directions.** A leader that can send but not receive blocks the cluster (`deaf-leader`). A
//!   server that can send but does not hear the leader deposes one leader after the other (`disruptive-server`).
//!   CheckQuorum and PreVote prevent these two problems; they are not in Figure 2.
//! * **Clocks do not matter** unless leases are on. With leases, clocks must not drift by more than `drift_percent`
//!   (`lease-and-clocks`).
//!
//! # Extensions
//!
//! Each extension is a parameter, and off by default. So the lab shows what Figure 2 does by itself.
//!
//! * `pre_vote` (dissertation §9.6): a server asks whether it could win before it starts a new term.
//! * `check_quorum` (§6.2, §4.2.3): a leader without a majority steps down; servers that hear a leader do not
//!   vote.
//! * `conflict_hint` (paper §5.3, "if desired"): the leader skips a whole conflicting term at a time.
//! * `pipeline` (§10.2.2): entries are sent before the earlier ones are acknowledged.
//! * `transfer` (§3.10): after `transfer n2` the leader hands over to n2, without an election timeout.
//! * `snapshots` (paper §7, Figure 13): logs are compacted, and followers that lag behind get the snapshot in
//!   chunks.
//! * `membership` (paper §6, dissertation §4): `add n6`, `learn n6`, `remove n1`, `voters n1 n4 n5`, one
//!   server at a time or through a joint configuration. `spares` servers start outside the cluster.
//! * `reads` (§6.4): through the log, or from the leader's store after a majority has confirmed that it
//!   leads (ReadIndex), or from its store as long as its lease lasts.
//!
//! # The leader's job
//!
//! The parameter `job` gives the leader work (see `faultline_kit::jobs`): it is the primary of a database, keeps a
//! lock, hands out tasks or publishes a configuration. Each decision becomes a log entry and is answered when the entry
//! is applied (`protocol/leader_job.rs`), so a new leader knows all decisions. Bully has the same jobs without a log,
//! for comparison. Both labs show problems that a log cannot solve: a paused lock holder, a slow worker that seems
//! dead, a follower that answers reads from old state.
//!
//! # Where this lab departs from its sources
//!
//! Deviations from Figure 2, and choices that it leaves open:
//!
//! * Requests and replies are messages, not blocking calls; a reply therefore states what it
//!   refers to (the index up to which the log matches). `leaderId` and `candidateId` are the sender's address.
//! * The *conflict hint* is off by default: Figure 2 has none, and the paper doubts that it is needed in
//!   practice (§5.3). As in the paper, it contains the term of the conflicting entry and the first index of
//!   that term. etcd always sends a hint, in another form: the follower's last entry, up to the index that
//!   was checked, whose term is not later than that of the leader's entry at that index.
//! * A candidate sends each RequestVote once; if a request is lost, the candidate asks again only in the next election,
//!   as in etcd. The paper repeats the request (§5.1).
//! * A candidate that a majority has refused stays a candidate until its timeout, as in Figure 2. In etcd it
//!   becomes a follower at once.
//! * A leader saves an entry before it sends it; the dissertation (§10.2.1) and etcd save and send in parallel.
//! * A leader of an earlier term always gets an answer, as in the paper; etcd answers such a leader only with
//!   CheckQuorum or PreVote.
//! * A new command is sent at once, from `nextIndex` on; `nextIndex` moves only when the follower has answered, so an
//!   entry may be sent twice.
//! * With `pipeline`, once a follower's log is known to match, `nextIndex` may run up to `window` entries ahead of the
//!   follower's replies. A rejection suspends pipelining until the next match (dissertation §10.2.2; etcd's states
//!   Replicate and Probe). etcd's window counts messages; this lab's window counts entries.
//! * A heartbeat carries the entries that a follower has not acknowledged. In the paper heartbeats are empty,
//!   and retries are separate messages.
//! * A follower draws a new random timeout whenever it starts to wait, also after each heartbeat. The paper
//!   requires this only at each election.
//! * *Failure detector*: with `detector`, the shortest wait of a follower comes from a failure detector instead of the
//!   shortest election timeout. The random part stays as wide as before, because it keeps servers from becoming
//!   candidates at the same time (§5.2). Candidates still wait for the election timeout alone, and PreVote, CheckQuorum
//!   and leases use the shortest election timeout. A false alarm causes an unnecessary election, but never violates
//!   safety. AppendEntries with entries arrive at the rate of client requests, so a message that arrives within half a
//!   heartbeat interval of the previous heartbeat does not count as a heartbeat.
//! * An entry is applied in the step in which its server learns that it is committed. etcd and LogCabin apply
//!   at their own pace; there an entry may be committed and not yet applied for a while.
//! * A new server becomes a voter as soon as one of its catch-up rounds takes no longer than the shortest election
//!   timeout. The dissertation (§4.2.1) has a fixed number of rounds, and only the last must be that short.
//! * Followers learn what is committed from the next message, at the latest from the next heartbeat.
//! * A restarted server forgets the commit index, as in Figure 2, and resumes from the snapshot; etcd saves the commit
//!   index.
//! * **Reads go through the log** unless `reads` says otherwise. That is linearizable and slow.
//! * *Stamps*: every AppendEntries carries the time on the leader's clock, and the reply echoes that time. So a late
//!   reply is never mistaken for a fresh one, neither for a read nor for a lease. etcd numbers its reads, and counts a
//!   follower as active whenever the leader receives any message from that follower.
//! * PreVote: the request carries no term of its own, so it changes nobody's term; in etcd it carries the next term,
//!   which is ignored in comparisons. Servers that hear a leader also refuse a pre-vote (dissertation §9.6); in etcd
//!   they refuse only with CheckQuorum.
//! * CheckQuorum: servers that hear a leader ignore RequestVote and do not reply, as in etcd. In etcd a server that was
//!   restarted, or saw a higher term, votes at once. Here it waits for the shortest election timeout, because it may
//!   have answered a leader whose lease is still valid. A server whose election timer is fired by the user also waits
//!   that long.
//! * CheckQuorum: at each heartbeat, the leader checks for replies within the longest election timeout;
//!   etcd checks once per election timeout.
//! * Transfer: a leader that is handing over rejects requests without naming another server; etcd drops such requests.
//!   The leader still answers waiting reads. Once the leader has sent TimeoutNow, it no longer relies on its lease for
//!   the rest of its term, because the message may still be under way when the transfer is cancelled. The new leader
//!   needs no pre-vote, and servers that hear a leader vote for it, too.
//! * ReadIndex: the leader sends one round of heartbeats for each read; etcd and the dissertation let one round serve
//!   several reads. A follower does not forward reads. A leader that steps down drops its waiting reads, and their
//!   clients retry.
//! * Leases: counted from when the round was sent (dissertation §6.4.1), and shortened by the drift that
//!   both clocks may have. etcd's lease is the time between two checks of the quorum and allows for no
//!   drift.
//! * An impossible message (AppendEntries from another leader of the same term) is reported and dropped.
//! * A follower redirects a client to the leader (§8); in etcd the follower forwards the command.
//! * A client that gets no answer tries the next server; in the paper it picks one at random (§8).
//! * Sessions never expire, because there are at most four clients. A client that remembers no request starts a new
//!   session and chooses the session id itself; in the dissertation (§6.3) the servers assign the id.
//! * A command that is given to a server itself (`command n1 put x 1`) has no session.
//! * Snapshots: a chunk holds items of the store (a key and its value, a session) instead of bytes, and the total
//!   number of items instead of `done`. The reply says how many items have arrived, so a lost, duplicated or reordered
//!   chunk is noticed; the paper relies on every call being answered. One chunk is sent at a time, and heartbeats
//!   repeat it. etcd sends a snapshot as a whole.
//! * Snapshots: a server keeps no entries from before its snapshot, so a follower that lags by a single entry may need
//!   the whole snapshot; etcd and other implementations keep some of those entries.
//! * Membership: a configuration takes effect as soon as it is appended (Raft §6); in etcd it takes effect when it is
//!   applied. A server that is not in its newest configuration can still become a candidate while that configuration is
//!   not known to be committed (dissertation §4.2.2); etcd does not need this.
//! * Membership: a leader commits an entry of its own term before it starts a membership change. The single-server
//!   change as first published lacks this rule and is unsafe (Ongaro on raft-dev, 2015; `change-too-early`).
//! * Membership: new servers first catch up as learners, in rounds (dissertation §4.2.1). `add` then makes
//!   them voters, if the same leader still leads. Until then the only other change that is accepted is to
//!   remove the new server again. In etcd, learners are promoted by a second command. A new server that has
//!   every entry has caught up, however long its round took.
//! * Membership: the leader leaves a joint configuration as soon as that configuration is committed; etcd can also wait
//!   for a command.
//! * Membership: a leader that was removed steps down as soon as the change is committed; in etcd it steps down only
//!   with `StepDownOnRemoval`.
//! * Membership: a removed server gets no more messages and does not learn that it was removed, so it may continue to
//!   ask for votes. So `membership` needs CheckQuorum or PreVote. PreVote suffices in this lab, because a server that
//!   hears from a leader refuses pre-votes.
//!
//! In `protocol/`, each extension has its own file, and `printed/` is the course's own version.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Assumption, Definition, Lab, Promise, Run, Running, Setup, Study};
use faultline_sim::protocol::Roster;
use faultline_sim::{Latency, LinkSettings, Span, World, tr};

use protocol::config::{Changes, Config, Reads};
use protocol::node::Node;
use protocol::user_command::AdminCommand;
use protocol::{config, variants};
use spec::RaftSpec;
use spec::definitions;

/// The Raft lab.
pub static LAB: Lab = Lab {
    id: "raft",
    title: "Raft",
    section: "Leader election",
    beside_stage: &["election_ms_min", "election_ms_max", "quiet"],
    tagline: "Only a majority can elect or commit.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Only a majority can elect a leader or commit. An old leader may still think it leads, but nothing it writes is committed.",
    params: config::PARAMS,
    variants: variants::VARIANTS,
    rules: faultline_kit::join!(
        include_str!("protocol/rules.txt"),
        include_str!("protocol/extensions.txt"),
        include_str!("protocol/printed/rules.txt"),
        faultline_kit::jobs::RULES
    ),
    invariants: definitions::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "agreed",
    promises: &[
        Promise::new("Make two servers commit different values", "state-machine-safety")
            .with_failure_description("two servers commit different entries")
            .with_effect_delay(Span::from_secs(2))
            .relying_on(Assumption::DisksSurvive),
        Promise::new("Make two servers believe that they lead", "not two-believe")
            .with_failure_description("two servers believe that they lead")
            .with_min_duration(Span::from_secs(1)),
        Promise::new("Leave the cluster without a leader", "not no-leader")
            .with_failure_description("the cluster has no leader")
            .with_min_duration(Span::from_secs(2)),
    ],
    commands: &[
        Definition {
            name: "put KEY VALUE",
            means: "Write a number to a key: `put x 1`. A client can ask a certain server first: `put x 1 at n2`.",
        },
        Definition { name: "get KEY", means: "Read a key: `get x`." },
        Definition { ..AdminCommand::DEFINITIONS[0] },
        Definition { ..AdminCommand::DEFINITIONS[1] },
        Definition { ..AdminCommand::DEFINITIONS[2] },
        Definition { ..AdminCommand::DEFINITIONS[3] },
        Definition { ..AdminCommand::DEFINITIONS[4] },
    ],
    scenarios: content::SCENARIOS,
    outages: content::OUTAGES,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    labels: &[
        ("put", "{0} writes {1} = {2}"),
        ("get", "{0} reads {1}"),
        ("done=put", "{0} asks to write {1} = {2}"),
        ("done=get", "{0} asks to read {1}"),
        ("done=transfer", "{0} is asked to hand the leadership over to {1}"),
        ("done=add", "{0} is asked to add {1} to the cluster"),
        ("done=learn", "{0} is asked to add {1} as a learner without a vote"),
        ("done=remove", "{0} is asked to remove {1} from the cluster"),
        ("done=voters", "{0} is asked to make {list} the voters"),
        ("done=set heartbeat_ms", "the leader now sends a heartbeat every {1}"),
        ("done=set batch_max", "the largest number of entries in a message is now {1}"),
        ("done=set think_ms", "the clients' average pause between requests is now {1}"),
        ("done=set reads_percent", "{1} of the clients' requests are now reads"),
        ("done=set client_timeout_ms", "clients now wait {1} for an answer"),
        ("done=set snapshot_every", "the number of entries between snapshots is now {1}"),
        ("done=set chunk_items", "the number of items in a snapshot's chunk is now {1}"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    practice: include_str!("content/practice.txt"),
    notes: include_str!("content/notes.md"),
    studies: STUDIES,
    ring_only: true,
    durability: &["linearizable", "leader-completeness", "state-machine-safety", "applied-stays"],
    start,
    ..Lab::EMPTY
};

/// Measures the time without a leader after a crash, for different ranges of the election timeout.
static STUDIES: &[Study] = &[Study {
    title: "Figure 16: time without a leader after a crash",
    scenario: "time-to-a-new-leader",
    seeds: 200,
    versus: "election_ms_min=12 election_ms_max=24 heartbeat_ms=5; election_ms_max=155",
    across: "",
    measure: "last act to leader",
    against: None,
}];

fn start(setup: &Setup) -> Result<Box<dyn Run>, String> {
    setup.check_order("election_ms_min", "election_ms_max")?;
    setup.check_order("latency_ms_min", "latency_ms_max")?;
    let config = Config::new(setup);
    if config.spares >= config.nodes {
        let spares = config.spares;
        return Err(tr!(
            "with `spares` {spares} no server is left in the cluster; choose more `nodes` or fewer `spares`"
        ));
    }

    if config.reads == Reads::Lease && !config.check_quorum {
        return Err(
            tr!("reads=lease needs check_quorum=on: a lease is safe only if followers of a leader do not vote")
                .into(),
        );
    }
    if config.changes != Changes::Off && !config.check_quorum && !config.pre_vote {
        return Err(tr!("membership needs check_quorum=on or pre_vote=on: otherwise a removed server would disturb the others forever (dissertation §4.2.3)").into());
    }

    if config.is_printed() && config.jobs.job.is_some() {
        return Err(tr!("with variant=as-printed the leader has no job: choose job=none").into());
    }

    let mut kinds = vec![('n', config.nodes), ('c', config.clients)];
    kinds.extend(config.jobs.nodes(setup));
    let roster = Roster::new(&kinds);
    let latency = Latency::Uniform { min: config.latency_min, max: config.latency_max };
    let link = LinkSettings::reliable(latency);
    let warning = config.timing_warning();
    let world = World::new(setup.seed, roster, config, link).with_config_warning(warning);
    Ok(Box::new(Running::<Node, RaftSpec>::new(world)))
}
