//! Actions on a request that a server is processing or has queued.

use faultline_kit::Run;
use faultline_play::Script;
use faultline_play::analysis::search::run_until;
use faultline_sim::faults::FaultRecord;
use faultline_sim::stage::{Look, StagedRequest};
use faultline_sim::{Input, Span, Time};

/// Returns a run with four busy threads and a long queue.
fn overloaded_run() -> Box<dyn Run> {
    let script: Script = "lab shed seed=1 policy=none rate=200".parse().unwrap();
    let mut run = script.setup.start().unwrap();
    run_until(run.as_mut(), Time::ZERO + Span::from_secs(1));
    run
}

fn requests_on_stage(run: &dyn Run) -> Vec<(StagedRequest, Look)> {
    run.scene().drawn_requests()
}

fn inject_request_fault(
    run: &mut dyn Run,
    request: StagedRequest,
    fault: &str,
) -> Result<usize, String> {
    let input = Input::Fault(request.node, fault.replace("it", &request.number.to_string()));
    run.apply(&input).map(|step| step.sent.len()).map_err(|error| error.0)
}

#[test]
fn a_queued_or_running_request_can_be_dropped_without_a_reply() {
    let mut run = overloaded_run();
    let all = requests_on_stage(run.as_ref());
    // Queued requests are listed before the requests that a thread is processing.
    for (request, _) in [all[0], all[all.len() - 1]] {
        assert_eq!(inject_request_fault(run.as_mut(), request, "drop it"), Ok(0));
        assert!(requests_on_stage(run.as_ref()).iter().all(|(other, _)| *other != request));
        let gone = format!("request {} is not at {}", request.number, request.node);
        assert_eq!(inject_request_fault(run.as_mut(), request, "drop it"), Err(gone));
    }

    let lasts = |fault: &FaultRecord| fault.present && fault.what.contains("drop");
    assert!(!run.faults().iter().any(lasts), "{:?}", run.faults());
}

#[test]
fn delayed_request_occupies_a_thread_longer() {
    let mut run = overloaded_run();
    let (request, _) = *requests_on_stage(run.as_ref()).last().unwrap();
    assert!(inject_request_fault(run.as_mut(), request, "delay it 2s").is_ok());
    let mut there = |ms| {
        run_until(run.as_mut(), Time::ZERO + Span::from_ms(ms));
        requests_on_stage(run.as_ref()).iter().any(|(other, _)| *other == request)
    };
    assert!(there(2_900));
    assert!(!there(3_500));
}
