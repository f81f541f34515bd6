//! Raft against its paper and dissertation, and against an adversary that knows the protocol.

pub mod adversary;
mod as_printed;
mod cluster;
mod extensions;
mod figure2;
mod figures;
mod paper;

/// Three servers, n1 in the lead of term 1, nobody else around.
const THREE: &str =
    "lab raft seed=1 nodes=3 clients=0\n1ms fire n1 election\n150ms expect leader n1\n+0ms ";

/// The same with five.
const FIVE: &str =
    "lab raft seed=1 nodes=5 clients=0\n1ms fire n1 election\n150ms expect leader n1\n+0ms ";
