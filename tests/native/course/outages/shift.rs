//! Tests of the rules of an on-call shift.

use faultline_course::outage::{
    Debrief, IssueActionError, IssuedAction, OnCallShift, ShiftEnd, ShiftLink,
};
use faultline_play::share::link::pairs;
use faultline_play::{Limits, Script, run_script};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};

use super::{FIXING_ACTION, example_text, parse_outage, play_shift, shift_at_alert};

#[test]
fn the_alert_fires_after_sustained_failures_at_a_seed_dependent_time() {
    let alert = |seed: &str| {
        let dashboard =
            shift_at_alert(&parse_outage(&example_text().replace("seed=1", seed))).dashboard();
        (dashboard.alert.unwrap().0, dashboard.failing_since.unwrap())
    };
    let (at, since) = alert("seed=1");
    let (later, _) = alert("seed=4");
    assert!(since > 16 && (since + 2..=since + 4).contains(&at), "since {since}, paged at {at}");
    assert_eq!(later, at + 3);
}

#[test]
fn action_in_progress_blocks_other_actions() {
    let outage = parse_outage(example_text());
    assert_eq!(
        OnCallShift::new(outage.clone()).unwrap().issue_action(0),
        Err(IssueActionError::OffDuty)
    );

    let mut shift = shift_at_alert(&outage);
    assert_eq!(shift.issue_action(3), Err(IssueActionError::UnknownAction));
    shift.issue_action(1).unwrap();

    let has_reply = |shift: &OnCallShift| {
        shift.dashboard().incident_channel.iter().any(|it| it.from == "Release")
    };
    for _ in 0..15 {
        assert_eq!(
            (shift.issue_action(2), has_reply(&shift)),
            (Err(IssueActionError::Busy), false)
        );
        shift.advance();
    }

    assert_eq!((shift.issue_action(2), has_reply(&shift)), (Ok(()), true));
}

#[test]
fn without_action_the_error_budget_runs_out_at_the_forecast_time() {
    let outage = parse_outage(example_text());
    let mut shift = shift_at_alert(&outage);
    (0..5).for_each(|_| shift.advance());
    let forecast = shift.dashboard().budget.exhausted_at.unwrap();
    let ended = play_shift(&outage, "");
    assert_eq!((ended.end(), ended.dashboard().budget.remaining), (Some(ShiftEnd::BudgetSpent), 0));
    assert!(ended.now().abs_diff(forecast) <= 1, "forecast {forecast}, gone at {}", ended.now());
}

#[test]
fn rejected_users_count_as_failed() {
    let shedding = parse_outage(&example_text().replace("do +7s set rate 20\n", ""));
    let shift = play_shift(&shedding, FIXING_ACTION);
    assert_eq!(shift.end(), Some(ShiftEnd::BudgetSpent));
    let last = *shift.dashboard().traffic.last().unwrap();
    assert_eq!((last.served, last.failed), (1, 19));
}

#[test]
fn dashboard_shows_downtime_as_chart_gaps_and_omits_rejected_inputs() {
    let text =
        example_text().replace("do +500ms restart d1", "do +1s crash d1\ndo +1500ms restart d1");
    let shift = play_shift(&parse_outage(&text), "Restart the database");
    let dashboard = shift.dashboard();
    let gaps = dashboard.charts[1].values.iter().filter(|value| value.is_none()).count();
    assert_eq!((gaps, dashboard.incident_channel.len()), (3, 2));
    assert_eq!(shift.summary().script.to_string().matches("crash d1").count(), 1);
}

#[test]
fn log_lines_include_the_current_metric_value() {
    let outage = parse_outage(example_text());
    let dashboard = play_shift(&outage, "").dashboard();
    let first = &dashboard.logs[0];
    let waiting = dashboard.charts[1].values[first.at as usize - 1].unwrap();
    assert!(waiting > 20 && dashboard.logs[1].at == first.at + 6);
    assert_eq!((&*first.from, &first.text), ("database", &format!("{waiting} calls are waiting")));
}

#[test]
fn debrief_compares_three_runs_and_includes_a_replay_script() {
    let shift = play_shift(&parse_outage(example_text()), &format!("wait 3s > {FIXING_ACTION}"));
    let Debrief { learner_run: own, without_action: nothing, counterfactual: otherwise } =
        Debrief::new(&shift).unwrap();
    assert_eq!(own.describe_result(), format!("Restored in {} min", own.duration.unwrap()));
    assert!(
        nothing.describe_result().starts_with("Still down after")
            && own.budget_spent < nothing.budget_spent
    );
    assert_eq!(otherwise.describe_result(), "No outage");

    let script: Script = own.script.to_string().parse().unwrap();
    let outcome = run_script(&script, Limits::default()).unwrap();
    assert_eq!((outcome.problems, outcome.digest), (Vec::new(), shift.digest()));
}

proptest! {
    #![proptest_config(Config { cases: 12, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

    #[test]
    fn a_shift_link_restores_the_same_dashboard(presses in prop::collection::vec((0..3_usize, 0..6_u64, any::<bool>()), 0..5)) {
        let outage = parse_outage(example_text());
        let mut shift = shift_at_alert(&outage);
        for (action, wait, cancels) in presses {
            _ = shift.issue_action(action);
            (0..wait).for_each(|_| shift.advance());
            if cancels {
                shift.cancel_action();
            }
        }
        let link = ShiftLink { seed: 1, issued_actions: shift.issued_actions().to_vec(), now: shift.now() };
        let link = ShiftLink::read(&pairs(&link.query())).unwrap().unwrap();
        let mut again = OnCallShift::replay(outage, &link.issued_actions).unwrap();
        while !again.catch_up(link.now).unwrap() {}
        prop_assert_eq!((again.dashboard(), again.digest()), (shift.dashboard(), shift.digest()));
    }
}

#[test]
fn replay_rejects_off_duty_overlapping_and_unknown_actions() {
    let outage = parse_outage(example_text());
    let now = shift_at_alert(&outage).now();
    let error = |orders: &[(usize, u64)]| {
        let orders: Vec<IssuedAction> =
            orders.iter().map(|&(action, at)| IssuedAction { action, at }).collect();
        let mut shift = OnCallShift::replay(outage.clone(), &orders).unwrap();
        std::iter::repeat_with(|| shift.catch_up(0)).find(|it| *it != Ok(false)).unwrap().err()
    };

    assert_eq!(error(&[(2, now)]), None);
    assert_eq!(error(&[(2, now - 1)]), Some(IssueActionError::OffDuty));
    assert_eq!(error(&[(2, 10_000)]), Some(IssueActionError::OffDuty));
    assert_eq!(error(&[(0, now), (2, now + 1)]), Some(IssueActionError::Busy));
    assert_eq!(error(&[(7, now)]), Some(IssueActionError::UnknownAction));
}
