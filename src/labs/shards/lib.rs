//! Shards: failover moves customers, and with them whatever killed their server.
//!
//! Start reading in `protocol/placement.rs`, which assigns customers to servers.
//!
//! # What it is for
//!
//! A router spreads 840 customers over eight servers. When a server fails, its customers need another one. The
//! *placement* decides who moves where, and therefore how far an overload or a poisonous request spreads.
//!
//! | placement | a customer's server | when a server fails |
//! |---|---|---|
//! | modulo | its hash modulo the number of live servers | seven of eight customers move |
//! | ring | the owner of the next live point on a ring | only that server's customers move |
//! | pairs | either server of one of four fixed pairs | the partner gets twice the load |
//! | shuffle | any server of its own small set | all other servers share the load |
//!
//! # How it works
//!
//! Every 100 ms, the router sends each server a `BATCH` of requests, and the server replies with `DONE`. The router
//! suspects a server that misses three rounds. A server answers only customers whose data it has loaded, and loads a
//! few more in each round. It crashes after ten consecutive batches above its capacity, or on a poisonous request, and
//! stays down until it is restarted. A customer is harmed after one second without an answer.
//!
//! # What always holds
//!
//! On a ring, a customer moves only from a server that has left, or to one that was added.
//! With modulo or a ring, every customer has a server while
//! any server is trusted. With pairs or shuffle, a shard has distinct servers, and its customers never leave it.
//!
//! # Where this lab departs from its sources
//!
//! The ring follows Karger et al., *Consistent Hashing and Random Trees* (1997), and shuffle follows MacCárthaigh,
//! *Workload isolation using shuffle-sharding*. Here a customer's hash is its number, and the servers' first points are
//! evenly spaced, so that shares are exact.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use faultline_kit::{Lab, Promise, Recipients, Run, Running, Setup};
use faultline_sim::{Latency, LinkSettings, Roster, Span, World};
use protocol::{config, node, variants};

/// The shards lab.
pub static LAB: Lab = Lab {
    id: "shards",
    title: "Shards",
    section: "Time and data",
    tagline: "One server crashes. Who else goes down?",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Failover moves customers, and with them whatever killed their server. Consistent hashing and shuffle sharding decide how far the harm spreads.",
    params: config::PARAMS,
    beside_stage: &["placement", "points", "shard_size"],
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "survivors-serve",
    promises: &[Promise::new("Harm a bystander", "bystanders-unharmed")
        .with_failure_description("a customer of an untouched server gets no answer")
        .with_actions(&["crash", "hot", "poison"])],
    commands: node::Command::DEFINITIONS,
    faults: node::Fault::DEFINITIONS,
    targets: &[Recipients::node(node::ROUTER, &["hot", "poison", "block", "mend"])],
    scenarios: content::SCENARIOS,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    labels: &[
        ("hot", "Make customer {1} hot"),
        ("done=hot", "customer {1} is hot"),
        ("poison", "Poison customer {1}"),
        ("done=poison", "customer {1} sends poison"),
        ("block", "Block the harmful requests of customer {1}"),
        ("done=block", "{0} blocks the harmful requests of customer {1}"),
        ("mend", "Block all harmful requests"),
        ("placement=pairs", "Fixed pairs"),
        ("node=r1", "Router | the router"),
        ("done=mend", "{0} blocks all harmful requests"),
        ("done=set points", "the number of points per server is now {1}"),
        ("done=set loads_per_round", "the number of customers loaded per round is now {1}"),
        ("done=set missed_rounds", "the number of missed rounds before a failover is now {1}"),
        ("done=set servers", "the number of servers in use is now {1}"),
    ],
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    tempo: Some(Span::from_ms(500)),
    notes: include_str!("content/notes.md"),
    start: |setup| Ok(Box::new(start(setup)) as Box<dyn Run>),
    ..Lab::EMPTY
};

fn start(setup: &Setup) -> Running<node::Node, spec::ShardsSpec> {
    let roster = Roster::new(&[('n', 8), ('r', 1)]);
    let link = LinkSettings::reliable(Latency::Constant(Span::from_ms(10)));
    Running::new(World::new(setup.seed, roster, config::Config::new(setup), link))
}
