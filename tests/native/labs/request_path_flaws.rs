//! Reproduces the numbers quoted for the flaws of the course's code, in the labs about circuit breakers, retries,
//! timeouts, feature toggles and load shedding. Each number is measured by playing the flaw's witness (a script that
//! exposes the flaw) on the `as-printed` variant, which runs the course's code.

use faultline::labs;
use faultline_play::{Limits, Script, ScriptOutcome, watch_script};
use faultline_sim::trace::Cause;
use faultline_sim::view::Value;
use faultline_sim::{Input, Span, Step, Time};

/// The run of a flaw's witness script on the `as-printed` variant, which has the course's original code.
struct WitnessRun {
    steps: Vec<Step>,
    outcome: ScriptOutcome,
}

fn play_witness(lab: &str, flaw: &str) -> WitnessRun {
    let as_printed = labs::find(lab).unwrap().variant("as-printed").unwrap();
    let witness = as_printed.witnesses.iter().find(|witness| witness.flaw == flaw).unwrap();
    let mut script: Script = witness.script.parse().expect("the witness parses");
    script.setup.set_variant("as-printed").unwrap();
    let mut steps = Vec::new();
    let mut keep = |step: &Step, _: &dyn faultline_kit::Run| steps.push(step.clone());
    let outcome = watch_script(&script, Limits::default(), &mut keep).expect("it can be played");
    WitnessRun { steps, outcome }
}

impl WitnessRun {
    /// Returns the times at which requests reached this node.
    fn request_times(&self, node: &str) -> Vec<Time> {
        let request = |step: &&Step| {
            matches!(&step.cause, Cause::Deliver(message) if message.kind == "Request")
                && step.node.is_some_and(|id| id.to_string() == node)
        };
        self.steps.iter().filter(request).map(|step| step.time).collect()
    }

    fn firing_times(&self, rule: &str) -> Vec<Time> {
        let mut rules = labs::ALL.iter().flat_map(|lab| lab.rulebook().rules);
        assert!(rules.any(|known| known.name == rule), "no lab has a rule {rule}");
        let fires = |step: &&Step| step.fired.iter().any(|firing| firing.rule == rule);
        self.steps.iter().filter(fires).map(|step| step.time).collect()
    }

    /// Returns the time and new value of each change of a node's field.
    fn field_changes(&self, node: &str, field: &str) -> Vec<(Time, u64)> {
        let of_node = |step: &&Step| step.node.is_some_and(|id| id.to_string() == node);
        let changes = self.steps.iter().filter(of_node).flat_map(|step| {
            step.changes
                .iter()
                .filter(|change| change.field == field)
                .map(|it| (step.time, &it.new))
        });

        let number = |(time, value): (Time, &Value)| match value {
            Value::Number(number) => (time, *number),
            other => panic!("{field} is {other}"),
        };
        changes.map(number).collect()
    }

    /// Returns how long the first user waited for a successful reply.
    fn first_reply_latency(&self) -> Span {
        let asked = self.firing_times("send_request")[0];
        self.field_changes("c1", "served")[0].0.since(asked)
    }
}

/// The latency that the links add to a measurement, at 2 ms per message.
const LINK_LATENCY: Span = Span::from_ms(8);

fn assert_duration_near(span: Span, ms: u64) {
    let least = Span::from_ms(ms);
    assert!((least..=least + LINK_LATENCY).contains(&span), "{span} rather than {ms} ms");
}

// ---- the circuit breaker ----

#[test]
fn cb_7_the_fifth_invalid_request_opens_the_breaker() {
    let played = play_witness("breaker", "CB-7");
    assert_eq!(played.firing_times("printed_callers_error").len(), 5);
    assert_eq!(
        played.firing_times("printed_open"),
        played.firing_times("printed_callers_error")[4..]
    );
}

#[test]
fn cb_9_cancelled_probe_leaves_breaker_half_open_admitting_all_calls() {
    let played = play_witness("breaker", "CB-9");
    assert!(played.outcome.holds("half-open"));
    // The service receives five calls that open the breaker, then the probe call, and then five more calls.
    assert_eq!(played.request_times("s1").len(), 11);
}

#[test]
fn cb_10_calls_that_hang_are_never_counted() {
    let played = play_witness("breaker", "CB-10");
    assert!(played.field_changes("g1", "failures counted").is_empty());
    assert_eq!(played.field_changes("g1", "threads").iter().map(|(_, busy)| busy).max(), Some(&50));
}

// ---- retries ----

#[test]
fn rt_3_negative_retry_count_never_calls_the_function() {
    let played = play_witness("retry", "RT-3");
    assert_eq!(played.request_times("d1").len(), 0);
    assert!(played.field_changes("c1", "not served").len() > 50);
}

#[test]
fn rt_4_invalid_and_non_idempotent_calls_are_executed_four_times() {
    assert_eq!(play_witness("retry", "RT-4").request_times("d1").len(), 4);
    let played = play_witness("retry", "RT-4, done again");
    assert_eq!(played.firing_times("do_it").len() + played.firing_times("do_twice").len(), 4);
}

#[test]
fn rt_5_three_nested_layers_make_64_calls() {
    assert_eq!(play_witness("retry", "RT-5").request_times("d1").len(), 64);
}

#[test]
fn rt_6_a_retry_after_header_of_three_seconds_is_ignored() {
    let played = play_witness("retry", "RT-6");
    let asked = played.firing_times("ask_for_peace")[0];
    let back = *played.request_times("d1").iter().find(|time| **time > asked).unwrap();
    assert!(back.since(asked) < Span::from_ms(1_100) + LINK_LATENCY, "{}", back.since(asked));
}

// ---- timeouts ----

#[test]
fn to_1_and_to_6_leftover_alarm_fires_in_unrelated_code() {
    for flaw in ["TO-1", "TO-6"] {
        let played = play_witness("retry", flaw);
        let asked = played.firing_times("send_request");
        let rings = played.firing_times("time_out");
        assert_eq!((asked.len(), rings.len()), (2, 1), "{flaw}");
        assert_eq!(rings[0].since(asked[0]), Span::from_secs(1), "{flaw}");
        assert!(rings[0].since(asked[1]) < Span::from_secs(1), "{flaw}");
    }
}

#[test]
fn to_6_leftover_handler_raises_timeout_on_an_unrelated_alarm() {
    let played = play_witness("retry", "TO-6, the old handler");
    let set = played.firing_times("set_alarm");
    let rings = played.firing_times("printed_handler_stays");
    assert_eq!((rings.len(), rings[0].since(set[0])), (1, Span::from_ms(500)));
    assert_eq!(played.firing_times("time_out"), rings, "a call without any limit ends of it");
}

#[test]
fn to_2_nested_call_overruns_the_outer_timeout() {
    assert_duration_near(play_witness("retry", "TO-2").first_reply_latency(), 2_500);
}

#[test]
fn to_3_zero_timeout_never_expires() {
    assert_duration_near(play_witness("retry", "TO-3").first_reply_latency(), 1_500);
}

#[test]
fn to_4_timeout_raises_if_fractional_or_on_a_worker_thread() {
    for (flaw, error) in [("TO-4", "an integer is required"), ("TO-4, in a thread", "ValueError")] {
        let played = play_witness("retry", flaw);
        assert_eq!(played.request_times("d1").len(), 0, "{flaw}");
        let raised = played.steps.iter().flat_map(|step| &step.fired);
        let raised: Vec<_> = raised.filter(|it| it.rule == "printed_type_error").collect();
        assert!(raised[0].because.contains(error), "{flaw}: {}", raised[0].because);
    }
}

#[test]
fn to_5_swallowed_timeout_lets_the_call_succeed_past_the_deadline() {
    let took = play_witness("retry", "TO-5").first_reply_latency();
    assert_eq!(took.us() / 10_000, 239, "{took}");
}

// ---- feature toggles ----

#[test]
fn ft_3_the_original_error_is_lost() {
    assert!(play_witness("toggle", "FT-3").firing_times("printed_cause_lost").len() == 1);
}

#[test]
fn ft_5_fallback_after_primary_failure_causes_a_double_charge() {
    let played = play_witness("toggle", "FT-5");
    let fired: Vec<_> = played.steps.iter().flat_map(|step| &step.fired).collect();
    let again = fired.iter().find(|it| it.rule == "printed_charge_again").unwrap();
    let (_, first) = again.because.split_once("was first charged at ").unwrap();
    assert!(played.firing_times("charge").iter().any(|time| time.to_string() == first), "{first}");
}

#[test]
fn ft_6_a_slow_primary_never_falls_back() {
    let played = play_witness("toggle", "FT-6, slow");
    assert!(played.firing_times("printed_fallback").is_empty());
}

// ---- load shedding ----

#[test]
fn ls_1_a_limit_of_three_admits_four_concurrent_requests() {
    let busy = play_witness("shed", "LS-1").field_changes("s1", "threads");
    assert_eq!(busy.iter().map(|(_, busy)| busy).max(), Some(&4));
}

#[test]
fn ls_2_waiting_requests_are_not_counted() {
    // Sixty requests arrive at once, and two get a thread.
    assert_eq!(play_witness("shed", "LS-2").firing_times("printed_not_seen").len(), 58);
}

#[test]
fn ls_5_server_oscillates_between_serving_and_shedding_all_requests() {
    let played = play_witness("shed", "LS-5");
    let served = played.firing_times("answer");
    let by_second: Vec<usize> = (1..20)
        .map(|second| served.iter().filter(|time| time.0 / 1_000_000 == second).count())
        .collect();
    let turns = by_second.windows(2).filter(|two| two[0].abs_diff(two[1]) > 50).count();

    assert!(turns > 12, "{by_second:?}");
    // A load balancer's health check is shed like any other request.
    let asks = |step: &&Step| matches!(&step.cause, Cause::Input { input: Input::Command(..), .. });
    let asked = played.steps.iter().rfind(asks).expect("a request is sent");
    assert!(asked.fired.iter().any(|firing| firing.rule == "printed_everything"), "{asked:?}");
}

#[test]
fn ls_7_one_request_is_counted_twice() {
    let played = play_witness("shed", "LS-7");
    let counted = played.outcome.violations.iter().find(|it| it.invariant == "counted-once");
    assert_eq!(counted.unwrap().why.to_string(), "2 requests were counted, and 1 arrived");
}

#[test]
fn ls_8_expired_requests_are_served() {
    assert!(!play_witness("shed", "LS-8").firing_times("printed_no_age").is_empty());
}
