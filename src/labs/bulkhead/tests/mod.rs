//! Tests that measure how well bulkheads isolate dependencies.

mod picture;

use faultline_kit::path::PathNode;
use faultline_kit::{Run, Running, Setup};
use faultline_sim::panel::Pool;
use faultline_sim::{Input, NodeId, Panel, Span, Time, Value};

use crate::protocol::gate::Bulkheads;
use crate::spec::BulkheadSpec;
use crate::{LAB, build_run};

faultline_testkit::lab_tests!(crate::LAB);

const SERVICE_A: NodeId = NodeId::new('s', 1);
const CLIENT: NodeId = NodeId::client(1);

fn setup(seed: u64, params: &[(&str, &str)]) -> Setup {
    let mut setup = Setup::new(&LAB, seed);
    for (name, text) in params {
        let value = LAB.param(name).unwrap().read(text).unwrap();
        setup.set_param(name, value).unwrap();
    }
    setup
}

fn run_for(run: &mut dyn Run, span: Span) {
    let end = run.now() + span;
    while run.next_at().is_some_and(|next| next <= end) {
        run.skip();
    }
    run.wait_until(end);
}

/// Runs for a minute. Returns the latency of each served request for B, and the number of requests for B that were not
/// served. If `slow` is true, each call to A takes ten seconds longer.
fn measure_b_for_a_minute(walls: &str, slow: bool) -> (Vec<Span>, u64) {
    let params = [("call_timeout_ms", "60000"), ("rate", "15"), ("arrivals", "constant")];
    let mut run = build_run(&setup(7, &[&[("walls", walls)], &params[..]].concat()));
    if slow {
        run_for(&mut run, Span::from_ms(1));
        run.apply(&Input::Fault(SERVICE_A, "slow 10s".into())).unwrap();
    }

    let mut waits = Vec::new();
    while run.now() < Time(60_000_000) {
        run.skip();
        let client = run.world().node(CLIENT).unwrap();
        if client.mech.outcomes.good[1] > waits.len() as u64 {
            waits.push(client.waits.last);
        }
    }

    (waits, run.world().node(CLIENT).unwrap().mech.outcomes.bad[1])
}

#[test]
fn bulkheads_keep_a_slow_dependency_from_affecting_other_latencies() {
    for walls in ["pools", "semaphores"] {
        let (waits, bad) = measure_b_for_a_minute(walls, true);
        assert!(waits.len() > 200 && bad == 0, "{walls}: {} served, {bad} not", waits.len());
        assert_eq!(measure_b_for_a_minute(walls, false), (waits, 0), "{walls}");
    }
    let (waits, bad) = measure_b_for_a_minute("shared", true);
    assert!(bad * 2 > waits.len() as u64, "shared: {} served, {bad} not", waits.len());
    let (waits, bad) = measure_b_for_a_minute("shared", false);
    assert!(waits.len() > 200 && bad == 0, "shared, and A is healthy: {bad} not served");
}

#[test]
fn slow_service_at_any_depth_does_not_affect_other_call_chains() {
    for number in [1, 4, 7] {
        let steady = [("rate", "30"), ("arrivals", "constant"), ("call_timeout_ms", "60000")];
        let mut run = build_run(&setup(1, &[&steady[..], &[("layers", "3")]].concat()));
        run_for(&mut run, Span::from_secs(2));
        run.apply(&Input::Fault(NodeId::new('s', number), "slow 10s".into())).unwrap();
        run_for(&mut run, Span::from_secs(10));
        let served = ["a-served", "b-served"].map(|goal| run.as_dyn().holds(goal));
        assert_eq!(served, [Some(false), Some(true)], "s{number} is slow");
    }
}

#[test]
fn queued_requests_are_rejected_after_the_queue_timeout() {
    let mut run = build_run(&setup(1, &[("arrivals", "by-hand")]));
    run_for(&mut run, Span::from_ms(1));
    run.apply(&Input::Fault(SERVICE_A, "slow 10s".into())).unwrap();

    // Ten requests get a thread, and the other five wait in the queue for 500 ms. Calls time out only after two
    // seconds.
    (0..15).for_each(|_| _ = run.apply(&Input::Command(CLIENT, "request 0".into())).unwrap());
    let refused = |run: &mut Running<PathNode<Bulkheads>, BulkheadSpec>, ms: u64| {
        run_for(run, Span::from_ms(ms));
        run.world().node(CLIENT).unwrap().mech.outcomes.bad[0]
    };
    assert_eq!(refused(&mut run, 500), 0);
    assert_eq!(refused(&mut run, 10), 5);
}

#[test]
fn busy_thread_count_is_the_product_of_arrival_rate_and_duration() {
    // 30 requests per second × (100 ms of work + 4 ms round trip) = 3.1 threads.
    let params =
        [("walls", "shared"), ("rate", "30"), ("arrivals", "constant"), ("work", "constant")];
    let mut run = build_run(&setup(1, &params));
    run_for(&mut run, Span::from_ms(10_500));

    let [pool] = &gateway_pools(&run)[..] else { panic!("expected one shared pool") };
    let demand = pool.demand.expect("ten seconds have passed");
    assert_eq!(
        (demand.in_ten_seconds, demand.held, demand.tenths()),
        (300, Span::from_ms(104), 31)
    );
    assert!((3..=4).contains(&pool.busy()), "{pool:?}");
}

#[test]
fn littles_law_holds_for_every_pool_and_queue() {
    // Slow A down by one second so that its pool fills up. Requests then queue, and Little's law can be checked on the
    // queue too.
    let mut run = build_run(&setup(1, &[("rate", "30"), ("threads_a", "8"), ("waiting", "100")]));
    run_for(&mut run, Span::from_ms(1));
    run.apply(&Input::Fault(SERVICE_A, "slow 1s".into())).unwrap();
    run_for(&mut run, Span::from_secs(60));

    let panels = run.scene().panels;
    let law = panels.iter().find(|panel| panel.title().starts_with("Little's law")).unwrap();
    let last =
        |value: &Value| value.to_string().rsplit(' ').next().unwrap().parse::<f64>().unwrap();
    let rows: Vec<(String, f64, f64)> = law
        .table()
        .rows
        .iter()
        .map(|row| (row[0].to_string(), last(&row[1]), last(&row[2])))
        .collect();

    assert_eq!(rows.len(), 6, "threads and a queue for each dependency");
    for (label, product, inside) in &rows {
        assert!((product - inside).abs() <= 0.1 + inside / 10.0, "{label}: {product}, {inside}");
    }
    assert!(rows[0].2 > 7.0 && rows[1].2 > 2.0 && rows[3].2 < 0.1, "{rows:?}");
}

/// Returns the gateway's pools, as shown when no node is selected.
fn gateway_pools(run: &Running<PathNode<Bulkheads>, BulkheadSpec>) -> Vec<Pool> {
    match run.scene().panels.swap_remove(0) {
        Panel::Pools { pools, .. } => pools,
        other => panic!("{other:?}"),
    }
}

#[test]
fn the_panel_shows_how_many_threads_a_slow_dependency_needs() {
    // A needs 5 requests per second × 10 s = 50 threads, but only 30 (shared pool) or 10 (separate pools) are
    // available.
    let busy = |walls: &str| {
        let mut run = build_run(&setup(
            1,
            &[
                ("walls", walls),
                ("rate", "15"),
                ("arrivals", "constant"),
                ("call_timeout_ms", "60000"),
                ("work", "constant"),
            ],
        ));

        run_for(&mut run, Span::from_ms(1));
        run.apply(&Input::Fault(SERVICE_A, "slow 10s".into())).unwrap();
        run_for(&mut run, Span::from_secs(25));
        gateway_pools(&run)
    };

    let pools = busy("pools");
    let taken: Vec<(&str, u64)> = pools.iter().map(|pool| (pool.name, pool.busy())).collect();
    assert_eq!(taken[0], ("A", 10));
    assert!(taken[1].1 <= 2 && taken[2].1 <= 2, "{taken:?}");

    let needed = pools[0].demand.unwrap().tenths();
    assert!((400..=600).contains(&needed), "{needed} tenths");
    let shared = busy("shared");
    assert_eq!(shared.len(), 1);
    let of_a = shared[0].taken.iter().find(|(class, _)| *class == "A").unwrap().1;
    assert!(shared[0].busy() == 30 && of_a >= 25, "{shared:?}");
}
