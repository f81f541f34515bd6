//! The labs about services: what their scenarios show, and how soon they start.

use faultline::labs::find;
use faultline_kit::Lab;
use faultline_play::{Limits, Script, ScriptOutcome, Session, run_script};
use faultline_sim::faults::FaultStage;
use faultline_sim::{Cause, Latency, Span, Step, Time};
use faultline_testkit::played_script;

/// The labs about services and their callers.
const SERVICE_LAB_IDS: [&str; 7] =
    ["breaker", "retry", "bulkhead", "shed", "toggle", "health", "supervisor"];

fn service_labs() -> impl Iterator<Item = &'static Lab> {
    SERVICE_LAB_IDS.into_iter().map(|id| find(id).expect("there is such a lab"))
}

fn play_script_text(text: &str) -> ScriptOutcome {
    let script: Script = text.parse().unwrap_or_else(|error| panic!("{error}\n{text}"));
    let outcome = run_script(&script, Limits::default()).expect("the script is valid");
    assert_eq!(outcome.problems, [], "{text}");
    outcome
}

// ---- scenarios ----

/// The playback speed is chosen so that a viewer can follow the first messages.
#[test]
fn scenario_actions_start_within_6s_and_playback_ends_within_120s() {
    let mut slow = Vec::new();
    for lab in service_labs() {
        for scenario in lab.scenarios {
            let script: Script = scenario.script.parse().expect("the script parses");
            let session = Session::new(script.setup.clone()).expect("the setup is valid");
            // If no client sends requests automatically, the page derives the playback speed from the link latency.
            let latency = match session.scene().default_link.latency {
                Latency::Constant(span) | Latency::LogNormal { median: span, .. } => span,
                Latency::Uniform { min, .. } | Latency::Pareto { min, .. } => min,
            };
            let tempo = session.tempo().unwrap_or(Span(latency.us() * 4));
            let first =
                scenario.script.lines().find(|line| line.starts_with(|c: char| c.is_ascii_digit()));
            let first: Span = match first.and_then(|line| line.split(' ').next()) {
                Some(time) => time.parse().expect("the scenario starts with a time"),
                None => Span::ZERO,
            };

            let end =
                run_script(&script, Limits::default()).expect("the script is valid").run.now();
            let on_screen = |span: Span| span.us() / tempo.us().max(1);
            if on_screen(first) > 6 || on_screen(end.since(Time::ZERO)) > 120 {
                slow.push(format!(
                    "{}/{}: begins after {} s, ends after {} s",
                    lab.id,
                    scenario.id,
                    on_screen(first),
                    on_screen(end.since(Time::ZERO))
                ));
            }
        }
    }

    assert!(slow.is_empty(), "{}", slow.join("\n"));
}

/// A comparison with other settings must apply the same actions at the same times. An action that waits for a condition
/// could happen at a different time in each run.
#[test]
fn no_scenario_action_waits_for_a_condition() {
    for lab in service_labs() {
        for scenario in lab.scenarios {
            let acts = scenario.script.lines().filter(|line| line.starts_with("when "));
            let acts: Vec<&str> = acts.filter(|line| !line.contains(": expect ")).collect();
            assert!(acts.is_empty(), "{}/{}: {acts:?}", lab.id, scenario.id);
        }
    }
}

/// Continues the run for the longest trouble-free period that is needed to confirm a recovery, and returns the scene.
fn scene_after_quiet_period(outcome: &faultline_play::ScriptOutcome) -> faultline_sim::Scene {
    let mut run = outcome.run.snapshot();
    let end = outcome.time + faultline_sim::faults::HOLD_MAX;
    while run.next_at().is_some_and(|next| next <= end) {
        run.skip();
    }
    run.wait_until(end);
    run.scene()
}

/// Once all clients are served again, the ledger has the recovery.
#[test]
fn all_failures_are_marked_recovered_when_a_scenario_ends_healthy() {
    for lab in service_labs() {
        for scenario in lab.scenarios {
            let outcome = play_script_text(scenario.script);
            let scene = scene_after_quiet_period(&outcome);
            if scene.failures.last().is_some_and(|(_, until)| *until >= outcome.time) {
                continue;
            }

            for fault in &scene.faults {
                let last = |stage| fault.history.iter().rposition(|it| it.stage == stage);
                let over = last(FaultStage::Recovered) >= last(FaultStage::Failure);
                assert!(over, "{}/{}: {}: {:?}", lab.id, scenario.id, fault.what, fault.history);
            }
        }
    }
}

/// Too much load, a changed setting, a leak and a bad configuration go through the same stages as a crash.
#[test]
fn harmful_load_settings_and_leaks_are_reported_as_faults() {
    use FaultStage::{Activated, Detected, Error, Failure, Introduced, Recovered};
    for (lab, scenario, what) in [
        ("shed", "bounded", "set rate 40"),
        ("breaker", "more-than-it-can-take", "set rate 75"),
        ("bulkhead", "too-small", "set rate 45"),
        ("retry", "nobody-waits", "set rate 40"),
        ("supervisor", "a-leak-is-lived-with", "fault w1 leak"),
        ("supervisor", "a-bad-configuration-is-not", "fault w2 bad-config"),
    ] {
        let scene = scene_after_quiet_period(&play_script_text(
            find(lab).unwrap().scenario(scenario).unwrap().script,
        ));
        let fault = scene.faults.iter().find(|fault| fault.what == what);
        let fault = fault.unwrap_or_else(|| panic!("{lab}/{scenario}: {:?}", scene.faults));

        // Restarts keep the leak under control, so users barely notice it.
        let worst = if scenario == "a-leak-is-lived-with" { Detected } else { Failure };
        for stage in [Introduced, Activated, Error, worst, Recovered] {
            let reached = fault.history.iter().any(|it| it.stage == stage);
            assert!(reached, "{lab}/{scenario}: no {stage:?} in {:?}", fault.history);
        }
    }
}

// ---- health checks ----

#[test]
fn a_slow_start_or_a_slow_clock_causes_no_restart() {
    for text in [
        "lab health seed=1 start_ms=1000\n10s expect no-restart\n+0ms expect all-well\n+0ms stop\n",
        "lab health seed=1 start_ms=1000\n3s skew s1 -500000ppm\n+0ms crash s1\n+0ms restart s1\n\
         +60s expect no-restart\n+0ms expect all-well\n+0ms stop\n",
    ] {
        let outcome = play_script_text(text);
        assert_eq!(outcome.violations, [], "{text}");
        assert_eq!(outcome.scene().false_alarms, [], "{text}");
    }
}

#[test]
fn restart_is_counted_even_when_the_step_violates_an_invariant() {
    let text = "lab health seed=1 variant=no-thresholds start_ms=1000 down_after=3\n\
                2s crash s1\n+2s expect not no-restart\n+0ms stop\n";
    let outcome = play_script_text(text);
    assert!(outcome.has_broken("thresholds-kept"), "{:?}", outcome.violations);
}

/// The liveness check also checks the database, which refuses connections, so restarting the server never helps. The
/// wait between restarts doubles each time.
#[test]
fn repeated_restarts_back_off_exponentially() {
    let text = "1s fault d1 refuse\n+60s stop";
    let story = played_script::play_script(
        "lab health seed=1 liveness=deep backoff_ms=1000\n",
        &text.replace('\n', "; "),
    );
    let orders =
        |step: &&Step| played_script::recipients(step, "RESTART").iter().any(|to| to == "s1");
    let times: Vec<Time> = story.steps.iter().filter(orders).map(|step| step.time).collect();
    let waits: Vec<u64> =
        times.windows(2).map(|pair| pair[1].since(pair[0]).us() / 1_000_000).collect();

    assert!(waits.len() >= 4, "{waits:?}");
    for (wait, least) in waits.iter().zip([1, 2, 4, 8, 16, 30]) {
        // Allow one more second, because each restart also waits for the server to start and for a check to fail.
        assert!((least..=least + 1).contains(wait), "{waits:?}");
    }
}

// ---- retries and a breaker ----

/// Simulates a two-second outage. Returns the number of calls that reached the service, the time at which the breaker
/// opened, and the number of rejections.
fn simulate_outage(settings: &str) -> (usize, Option<Time>, usize) {
    let start = format!(
        "lab breaker seed=1 arrivals=constant rate=10 window=count size=10 attempts=3 retry_ms=100 {settings}\n"
    );
    let story = played_script::play_script(&start, "1s fault s1 failing 100%; +2s stop");
    let reaches = |step: &&Step| {
        let request = matches!(&step.cause, Cause::Deliver(message) if message.kind == "Request");
        request && step.time > Time(1_000_000) && step.node.is_some_and(|id| id.to_string() == "s1")
    };

    let rules = find("breaker").unwrap().rulebook();
    let fired = |rule: &str| -> Vec<Time> {
        assert!(rules.get(rule).is_some(), "the lab has no rule {rule}");
        let fires = |step: &&Step| step.fired.iter().any(|firing| firing.rule == rule);
        story.steps.iter().filter(fires).map(|step| step.time).collect()
    };

    let opened = fired("trip_failures").first().copied();
    (story.steps.iter().filter(reaches).count(), opened, fired("refuse_open").len())
}

#[test]
fn breaker_counts_attempts_inside_retries_and_requests_outside_retries() {
    let (inside, opened_inside, rejected) = simulate_outage("outermost=retries open_ms=60000");
    let (outside, opened_outside, _) = simulate_outage("outermost=breaker open_ms=60000");
    // When the breaker is inside the retry loop, it counts each attempt. It opens at the fifth failed attempt, when the
    // last ten results are five successes and five failures.
    assert_eq!((inside, rejected > 10), (5, true));
    // When the breaker is outside the retry loop, it counts whole requests. It opens when the fifth request has failed.
    // Seven requests had started by then, and each makes three attempts.
    assert_eq!(outside, 21);
    assert!(opened_inside < opened_outside, "{opened_inside:?}, {opened_outside:?}");
}

#[test]
fn retrying_rejected_calls_causes_more_rejections() {
    let (_, _, once) = simulate_outage("outermost=retries open_ms=60000");
    let (_, _, thrice) = simulate_outage("outermost=retries open_ms=60000 retry_rejected=on");
    // The number of rejections grows by a factor of less than three, because requests that are still waiting to retry
    // at the end are not counted.
    assert!(thrice * 2 > once * 3, "{once} and {thrice}");
}

// ---- bulkheads ----

/// Service A becomes ten seconds slower, and calls to it time out after 200 ms.
#[test]
fn timeout_frees_the_thread_only_when_configured() {
    let busy = |after: &str| {
        let text = format!(
            "lab bulkhead seed=1 arrivals=constant work=constant call_timeout_ms=200 after_timeout={after}\n\
             1s fault s1 slow 10s\n+5s stop\n"
        );
        let scene = play_script_text(&text).scene();
        let gateway = scene.nodes.iter().find(|node| node.id.to_string() == "g1").unwrap();
        let field = gateway.view.fields.iter().find(|field| field.name == "threads").unwrap();
        field.value.to_string().parse::<u64>().unwrap()
    };

    // Service A gets twenty calls per second. Each call holds a thread for 200 ms if the timeout frees the thread, and
    // for the full ten seconds otherwise.
    let freed = busy("is-free");
    let stays = busy("stays-busy");
    assert!(freed <= 9 && stays >= 10, "{freed} and {stays} threads are busy");
}

// ---- load shedding ----

/// Netflix's Gradient2 concurrency limiter eventually treats a sustained overload as normal. The Vegas limiter does
/// not.
#[test]
fn vegas_limiter_handles_sustained_overload_but_gradient2_does_not() {
    let served = |limit: &str| {
        let text = format!(
            "lab shed seed=1 policy=none limit={limit} bound=500 work=constant rate=125\n60s stop\n"
        );
        let scene = play_script_text(&text).scene();
        (scene.service.failing, scene.service.total)
    };

    let (failing, total) = served("gradient2");
    assert_eq!(failing, total, "all are served too late");
    let (failing, total) = served("vegas");
    assert!(failing * 2 < total, "{failing} of {total}");
}
