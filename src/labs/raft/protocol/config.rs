//! Parameters of the lab, and the timeouts derived from them.

use std::ops::Range;

use faultline_kit::choices;
use faultline_kit::detection::phi::{Settings, Shape};
use faultline_kit::detection::watch::{ALL_DETECTORS, Detector, Thresholds, Watch};
use faultline_kit::jobs::{self, Jobs};
use faultline_kit::params;
use faultline_kit::{Param, SWITCH};
use faultline_sim::{Phrase, Span, msg, phrase, tr};

use super::node::ServerSet;
use super::variants::Flaw;

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// The number of servers that store the log. A majority is more than half of them.
        nodes: u8 = Param::of("nodes", "Servers", "", (3, 25), 5);
        /// The number of clients that read from and write to the store.
        clients: u8 = Param::of("clients", "Clients", "", (0, 4), 2).group(Param::USERS);
        /// A follower that hears nothing from a leader waits at least this long before it starts an
        /// election.
        election_min: Span = Param::of(
            "election_ms_min",
            "Shortest election timeout",
            "ms",
            (2, 60_000),
            150,
        ).live();
        /// The maximum time that a follower waits without hearing from a leader before it starts an election. Each
        /// timeout is drawn at random between the minimum and the maximum.
        election_max: Span =
            Param::of("election_ms_max", "Longest election timeout", "ms", (2, 60_000), 300).live();
        /// The time between two heartbeats of the leader.
        heartbeat: Span =
            Param::of("heartbeat_ms", "Heartbeat interval", "ms", (1, 10_000), 50).live();
        /// The minimum delay of a message.
        latency_min: Span = Param::of("latency_ms_min", "Shortest latency", "ms", (0, 10_000), 5).group(Param::LINKS);
        /// The maximum delay of a message.
        latency_max: Span = Param::of("latency_ms_max", "Longest latency", "ms", (0, 10_000), 15).group(Param::LINKS);
        /// The maximum number of entries that a leader sends in one message.
        batch_max: u64 = Param::of("batch_max", "Entries per message", "", (1, 64), 64).group(msg!("Extensions")).live();
        /// 1: clients send requests by themselves. 0: they send only what you tell them to.
        load: bool = Param::of("load", "Automatic requests", "", (0, 1), 1).group(Param::USERS);
        /// The average time between an answer and the client's next request.
        think: Span = Param::of("think_ms", "Think time", "ms", (0, 60_000), 500).group(Param::USERS).live();
        /// The share of reads among the automatic requests.
        reads_percent: u64 = Param::of("reads_percent", "Share of reads", "%", (0, 100), 50).group(Param::USERS).live();
        /// A client that gets no answer within this time tries another server.
        client_timeout: Span =
            Param::of("client_timeout_ms", "Client timeout", "ms", (1, 60_000), 300).group(Param::USERS).live();
        /// With variant=as-printed: how long a server waits for the answer to one call. It does
        /// nothing else in the meantime.
        rpc_timeout: Span =
            Param::of("rpc_timeout_ms", "Call timeout", "ms", (1, 60_000), 1_000).live();
        /// A server asks whether it could win before it starts a new term (dissertation §9.6).
        pre_vote: bool = Param::words("pre_vote", "PreVote", SWITCH, 0).group(msg!("Extensions"));
        /// A leader that no majority answers steps down, and servers that hear a leader do not vote
        /// (dissertation §6.2, §4.2.3).
        check_quorum: bool = Param::words("check_quorum", "CheckQuorum", SWITCH, 0).group(msg!("Extensions"));
        /// The command `transfer n2` makes the leader hand over to n2 (dissertation §3.10).
        transfer: bool = Param::words("transfer", "Leadership transfer", SWITCH, 0).group(msg!("Extensions"));
        /// A follower that rejects entries names the conflicting term and its first index, so that
        /// the leader can skip the whole term (Raft §5.3).
        conflict_hint: bool = Param::words("conflict_hint", "Conflict hint", SWITCH, 0).group(msg!("Extensions"));
        /// A leader sends new entries before the earlier ones are acknowledged (dissertation
        /// §10.2.2).
        pipeline: bool = Param::words("pipeline", "Pipelining", SWITCH, 0).group(msg!("Extensions"));
        /// With pipelining: the maximum number of unacknowledged entries per follower.
        window: u64 = Param::of("window", "Pipelining window", "", (1, 256), 16).group(msg!("Extensions")).live();
        /// single: servers are added and removed one at a time (dissertation §4.1). joint: any
        /// number at once, with majorities of both the old and the new cluster (Raft §6).
        changes: Changes = Param::words("membership", "Membership changes", Changes::WORDS, 0).group(msg!("Membership and snapshots"));
        /// The number of servers that start outside the cluster. They are the ones with the highest numbers.
        spares: u8 = Param::of("spares", "Spare servers", "", (0, 24), 0).group(msg!("Membership and snapshots"));
        /// Servers replace the entries that they have applied with a snapshot (Raft §7).
        snapshots: bool = Param::words("snapshots", "Snapshots", SWITCH, 0).group(msg!("Membership and snapshots"));
        /// With snapshots: how many entries a server applies before it takes the next snapshot.
        snapshot_every: u64 =
            Param::of("snapshot_every", "Entries between snapshots", "", (1, 1_000), 8).group(msg!("Membership and snapshots")).live();
        /// How many items of a snapshot (a key with its value, a client's session) are sent in one
        /// message.
        chunk_items: u64 = Param::of("chunk_items", "Items per chunk", "", (1, 64), 2).group(msg!("Membership and snapshots")).live();
        /// log: a read is a log entry, like a write. read-index: the leader first checks with a
        /// majority that it still leads. lease: it relies on clocks instead (dissertation §6.4).
        reads: Reads = Param::words("reads", "Reads", Reads::WORDS, 0).group(msg!("Extensions"));
        /// Leases are shortened, so that they are safe as long as clocks run at most this much too
        /// fast or too slow.
        drift_percent: u64 =
            Param::of("drift_percent", "Tolerated clock drift", "%", (0, 50), 20).group(msg!("Extensions"));
        /// The work that the leader coordinates.
        jobs: Jobs =
            jobs::JOB, jobs::WORKERS, jobs::LEASE, jobs::FENCING, jobs::IDEMPOTENT, jobs::MONOTONIC;
        /// How a follower decides that its leader has failed: by a fixed timeout, by the expected
        /// arrival of the next heartbeat, by phi (8), or by counting late heartbeats. A random part
        /// is added in every case. There is no probe: a follower only listens.
        detector: Detector = Param::words("detector", "Failure detector", ALL_DETECTORS, 0).group(msg!("Extensions"));
        is_manual: bool = faultline_kit::NETWORK;
        is_quiet: bool = faultline_kit::QUIET;
    }
}

choices! {
    /// The method for membership changes.
    pub enum Changes {
        Off,
        /// One server at a time (dissertation §4.1).
        Single,
        /// Any number of servers, through a joint configuration (Raft §6).
        Joint,
    }
}

choices! {
    /// The method by which a leader serves reads.
    pub enum Reads {
        /// Through a log entry, like a write.
        Log,
        /// From the store, after a majority has confirmed the leader (dissertation §6.4).
        ReadIndex,
        /// From the store, as long as no other leader can have been elected (dissertation §6.4.1).
        Lease,
    }
}

impl Config {
    /// Returns the initial voters.
    pub fn initial_voters(&self) -> ServerSet {
        ServerSet::first_n(usize::from(self.nodes - self.spares))
    }

    /// Changes a live parameter, or returns an error message.
    pub fn set_live_param(&mut self, name: &str, value: u64) -> Result<(), String> {
        if name == "election_ms_min" && self.reads == Reads::Lease {
            return Err(tr!(
                "leases depend on `election_ms_min`; with reads=lease, set it at the start"
            )
            .into());
        }
        self.set(name, value)
    }

    /// Returns a warning if the election timeout is so short that followers will suspect a healthy leader. The timeout
    /// must cover two waits: the two message delays between a follower's vote and the first heartbeat, and the
    /// heartbeat interval plus one message delay between later heartbeats.
    pub fn timing_warning(&self) -> Option<Phrase> {
        let Config { election_min: timeout, heartbeat, latency_max: latency, .. } = *self;
        let enough = (heartbeat + latency).max(latency + latency);
        (timeout <= enough).then(|| {
            phrase!(
                "the shortest election timeout is {timeout}: with heartbeats every {heartbeat} and a latency of up to \
                 {latency} it must be above {enough}"
            )
        })
    }

    /// Returns the range from which election timeouts are drawn.
    pub fn election_timeout_range(&self) -> Range<Span> {
        // The bounds are set one at a time, so the minimum may temporarily exceed the maximum.
        self.election_min..Span(self.election_max.max(self.election_min).us() + 1)
    }

    /// Returns the range from which a follower's timeout is drawn, given the heartbeats that the follower has received.
    /// An adaptive detector sets the lower bound. The range stays as wide as the range of election timeouts, because
    /// the random spread keeps servers from becoming candidates at the same time (§5.2).
    pub fn follower_timeout(&self, watch: &Watch) -> Range<Span> {
        let own = self.election_timeout_range();
        if self.detector == Detector::Timeout || watch.last().is_none() {
            return own;
        }
        let timeout = watch.timeout(self.detector, &self.thresholds());
        timeout..timeout + Span(own.end.us() - own.start.us())
    }

    /// Returns the failure detector's thresholds. The detector expects heartbeats at the configured interval, and
    /// assumes a standard deviation of at least a quarter of that interval.
    pub fn thresholds(&self) -> Thresholds {
        Thresholds {
            timeout: self.election_min,
            margin: self.election_min,
            threshold: 8.0,
            phi: Settings {
                shape: Shape::Normal,
                window: 50,
                deviation_min: Span((self.heartbeat.us() / 4).max(1)),
                pause: Span::ZERO,
                estimate: self.heartbeat,
                longest: self.election_max.max(self.heartbeat),
            },
        }
    }

    /// Returns the duration of a lease, measured on the leader's clock from the start of the heartbeat round that
    /// grants the lease. Even if the leader's clock is slow and a follower's clock is fast, the lease expires before
    /// the follower may vote again (dissertation §6.4.1).
    pub fn lease_duration(&self) -> Span {
        let drift = self.drift_percent;
        Span(self.election_min.us() * (100 - drift) / (100 + drift))
    }

    /// Returns the range from which think times are drawn: uniform between 0.5 and 1.5 times the average.
    pub fn think_time_range(&self) -> Range<Span> {
        let us = self.think.us();
        Span(us / 2)..Span(us + us / 2 + 1)
    }
}
