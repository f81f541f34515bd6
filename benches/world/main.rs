//! Native benchmarks of speed and memory. `cargo xtask bench` also runs the same workloads in a browser.

mod counting;

use std::hint::black_box;

use criterion::{Criterion, Throughput};
use faultline::labs;
use faultline_play::diagnostics::bench::{LAB, LONG_RUN, WORKLOADS, long_session};
use faultline_play::{Session, explain::walk::walk};
use faultline_sim::{Span, Time};

fn main() {
    let mut criterion = Criterion::default().configure_from_args();
    for workload in WORKLOADS {
        let (group, name) = workload.id.split_once('/').expect("an id is group/name");
        let mut group = criterion.benchmark_group(group);
        group.throughput(Throughput::Elements(workload.elements));
        group.sample_size(20);
        let mut iteration = (workload.prepare)(find_lab(workload.lab));
        group.bench_function(name, |bencher| bencher.iter(&mut iteration));
        group.finish();
    }

    bench_walks(&mut criterion);
    criterion.final_summary();
    print_session_memory_usage();
}

/// Walks a run whose leader keeps crashing. Both lengths should have the same throughput.
fn bench_walks(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("walk");
    group.sample_size(10);

    let runs = [
        ("faults", "lab raft seed=1\nevery agreed: crash leader\nevery down: restart down"),
        ("backlog", "lab shed seed=1\n4s slow s1 30ms"),
    ];
    for (name, lines) in runs {
        for seconds in [24, 240] {
            let script = format!("{lines}\n{seconds}s stop").parse().expect("the script is valid");
            let session = Session::play_script(&script).expect("the script starts");
            let end = Time::ZERO + Span::from_secs(seconds);

            group.throughput(Throughput::Elements(seconds));
            let id = format!("{name}/{seconds}s");
            group.bench_function(id, |it| it.iter(|| walk(&session, end)));
        }
    }
    group.finish();
}

fn find_lab(id: &str) -> &'static faultline_kit::Lab {
    labs::find(id).expect("it is in the catalogue")
}

fn print_session_memory_usage() {
    let before = counting::bytes_in_use();
    let session = black_box(long_session(find_lab(LAB)));
    let bytes = counting::bytes_in_use() - before;
    drop(session);
    let mib = bytes as f64 / (1 << 20) as f64;
    let each = bytes as u64 / LONG_RUN;
    println!("history of {LONG_RUN} steps: {mib:.1} MiB, {each} bytes a step");
}
