//! Tests of the world, using a minimal protocol.

mod inputs;
mod ledger;
mod ping;
mod steps;

use faultline_kit::{Run, Running};
use faultline_sim::faults::FaultStage;
use faultline_sim::network::{Latency, LinkSettings};
use faultline_sim::*;

use ping::{Ping, PingSpec};

const N1: NodeId = NodeId::server(1);
const N2: NodeId = NodeId::server(2);
const TEN_MS_LINK: LinkSettings = LinkSettings::reliable(Latency::Constant(Span::from_ms(10)));

fn two_node_run(seed: u64) -> Running<Ping, PingSpec> {
    Running::new(World::new(seed, Roster::new(&[('n', 2)]), 0, TEN_MS_LINK))
}

/// Runs until `ms` milliseconds and returns the steps.
fn run_until_ms(run: &mut Running<Ping, PingSpec>, ms: u64) -> Vec<Step> {
    let until = Time::ZERO + Span::from_ms(ms);
    let mut steps = Vec::new();
    while run.next_at().is_some_and(|next| next <= until) {
        steps.push(*run.step().expect("an event is due"));
    }
    run.wait_until(until);
    steps
}

fn fault_stages(run: &Running<Ping, PingSpec>) -> Vec<Vec<FaultStage>> {
    let history = |fault: &faults::FaultRecord| fault.history.iter().map(|r| r.stage).collect();
    run.faults().iter().map(history).collect()
}
