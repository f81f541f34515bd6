use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::*;

const TIMEOUT: Span = Span::from_ms(100);

fn advance_to(log: &mut RequestLog, ms: u64) -> &mut RequestLog {
    log.advance(Time::ZERO + Span::from_ms(ms), false);
    log
}

fn outcome_count(log: &RequestLog, outcome: Outcome) -> u64 {
    log.history().totals()[outcome]
}

#[test]
fn timed_out_client_counts_as_failing_until_the_response_arrives() {
    let mut log = RequestLog::new(Audience::Clients("clients", 2));
    log.send(Request::of(1, TIMEOUT));
    assert!(!advance_to(&mut log, 100).service().failed);
    assert_eq!(advance_to(&mut log, 101).service().to_string(), "clients: 1 of 2 served");
    assert_eq!(outcome_count(&log, Outcome::Unanswered), 1);
    advance_to(&mut log, 300).answer(1, Outcome::Correct);
    assert!(!log.service().failed);
    assert_eq!([Outcome::Late, Outcome::Unanswered].map(|it| outcome_count(&log, it)), [1, 0]);
    assert!(!log.has_served_all_since(Time::ZERO), "a late answer does not prove a recovery");
}

#[test]
fn only_wrong_and_refused_responses_count_as_service_failures() {
    let outcomes = [Outcome::Correct, Outcome::Degraded, Outcome::Wrong, Outcome::Refused];
    for audience in [Audience::Clients("", 1), Audience::Items("", 1), Audience::Crowd("")] {
        let failed = outcomes.map(|outcome| {
            let mut log = RequestLog::new(audience);
            log.send(Request::of(0, TIMEOUT));
            log.answer(0, outcome);
            log.service().failed
        });
        assert_eq!(failed, [false, false, true, true], "{audience:?}");
    }
}

#[test]
fn a_new_failure_replaces_one_that_was_kept_beyond_the_window() {
    let mut log = RequestLog::new(Audience::Crowd(""));
    for ms in [0, 2_000] {
        advance_to(&mut log, ms).send(Request::of(0, TIMEOUT));
        log.answer(0, Outcome::Refused);
    }
    assert_eq!(log.service().failing, 1);
}

#[test]
fn a_retry_does_not_move_the_deadline() {
    let mut log = RequestLog::new(Audience::Clients("clients", 1));
    log.send(Request::of(0, TIMEOUT));
    advance_to(&mut log, 90).send(Request::of(0, TIMEOUT));
    assert!(advance_to(&mut log, 101).service().failed);
}

#[test]
fn anonymous_traffic_recovers_after_a_success_and_a_failure_free_window() {
    let mut log = RequestLog::new(Audience::Crowd("requests"));
    log.send(Request::new(1, TIMEOUT).count(10).gives_up());
    log.answer_some(1, 7, Outcome::Correct);
    assert_eq!(advance_to(&mut log, 101).service().to_string(), "requests: 7 of 10 served");
    assert!(advance_to(&mut log, 5_000).service().failed, "nothing shows that it works again");
    log.send(Request::new(2, TIMEOUT));
    log.answer(2, Outcome::Correct);
    assert!(!advance_to(&mut log, 5_001).service().failed);
}

#[test]
fn failure_status_is_tracked_separately_for_each_item() {
    let mut log = RequestLog::new(Audience::Items("records", 3));
    for (item, outcome, failing) in
        [(0, Outcome::Wrong, 1), (1, Outcome::Correct, 1), (0, Outcome::Correct, 0)]
    {
        log.send(Request::new(0, TIMEOUT).client(item));
        log.answer(0, outcome);
        assert_eq!(log.service().failing, failing);
    }

    log.send(Request::new(0, TIMEOUT));
    assert_eq!(advance_to(&mut log, 101).service().failing, 3);
    log.send(Request::new(1, TIMEOUT).client(1));
    log.answer(1, Outcome::Correct);
    assert_eq!(log.service().failing, 1, "only the item of the stuck request fails");
}

#[test]
fn data_loss_causes_a_brief_service_failure_and_remains_reported() {
    let mut log = RequestLog::new(Audience::Clients("clients", 1));
    let lost = Phrase::verbatim("3 writes are lost");
    log.set_damage(3, || lost.clone());
    assert!(log.service().failed);
    assert!(!advance_to(&mut log, 1_000).service().failed);
    assert_eq!((log.damage(), outcome_count(&log, Outcome::Wrong)), (Some(&lost), 3));
}

#[test]
fn request_timeouts_are_suspended_during_startup() {
    let mut log = RequestLog::new(Audience::Clients("clients", 1));
    log.advance(Time::ZERO, true);
    log.send(Request::of(0, TIMEOUT));
    assert!(!advance_to(&mut log, 500).service().failed);
    assert!(advance_to(&mut log, 601).service().failed);
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Default::default() })]

    /// Each step waits, sends a request, and perhaps answers an earlier one.
    #[test]
    fn every_request_ends_with_exactly_one_outcome(
        steps in prop::collection::vec((0..2_000_u64, 1..5_u64, any::<bool>(), 0..40_u64, 0..4_usize), 1..40),
    ) {
        let mut log = RequestLog::new(Audience::Crowd("requests"));
        let mut now = 0;
        let mut sent = 0;
        for (id, (wait, size, gives_up, answered, outcome)) in (0..).zip(steps) {
            now += wait;
            let request = Request::new(id, Span::from_secs(1)).count(size);
            advance_to(&mut log, now).send(if gives_up { request.gives_up() } else { request });
            sent += size;
            log.answer_some(answered, 2, Outcome::ALL[outcome]);
        }
        let history = advance_to(&mut log, now + 2_000).history();
        let all = |counts: &OutcomeCounts| counts.harmed() + counts.served();
        prop_assert_eq!(all(&history.totals()), sent);
        prop_assert_eq!(history.intervals().1.iter().map(all).sum::<u64>(), sent);
        prop_assert!(history.intervals().1.len() <= INTERVALS_MAX);
    }
}

#[test]
fn outcomes_are_outdated_from_the_crash_of_the_client_until_its_next_answer() {
    let mut log = RequestLog::new(Audience::Clients("clients", 1));
    log.withdraw_all(0);
    log.send(Request::of(0, TIMEOUT));
    assert!(log.are_outcomes_outdated() && !log.service().failed);
    log.answer(0, Outcome::Correct);
    assert!(!log.are_outcomes_outdated());
}
