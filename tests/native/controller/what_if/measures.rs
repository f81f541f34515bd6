//! The numbers of a comparison, and the sentence that states them.

use faultline::labs::ALL;
use faultline_controller::{ComparisonMsg, PlaybackMsg};
use faultline_play::Script;
use faultline_play::script::change_setup;
use faultline_play::share::link::Link;
use faultline_sim::Time;

use super::{Player, STILL, ask, explore, press, score, wait};

/// Opens a script at its `stop`.
fn played(text: &str, seconds: u64) -> Player {
    let script: Script = text.parse().unwrap();
    let mut player = Player::open(&Link::of_script(&script, None).share_route(), STILL);
    player.send(PlaybackMsg::Seek(Time(seconds * 1_000_000)));
    player
}

fn compare_with(player: &mut Player, changes: &str) {
    let mut setup = player.session().setup_now();
    change_setup(&mut setup, changes).unwrap();
    player.send(ComparisonMsg::CompareWith(setup, None));
}

fn values(player: &Player, title: &str) -> [u64; 2] {
    let row = score(player).rows.iter().find(|it| it.title == title).unwrap();
    [0, 1].map(|side| row.values[side].unwrap())
}

#[test]
fn a_side_that_never_worked_says_so_and_has_no_number() {
    let mut player = played(include_str!("cases/equal-timeouts-never-had-a-leader.txt"), 10);
    compare_with(&mut player, "election_ms_max=150");

    let sentence = &score(&player).sentence;
    assert!(sentence.contains("has never worked"), "{sentence}");
    assert!(score(&player).rows.iter().all(|it| it.values[1].is_none() && !it.is_highest(0)));
}

#[test]
fn a_leader_that_no_majority_can_reach_does_not_count() {
    let mut player = played(include_str!("cases/cut-off-leader-counts-as-leader.txt"), 9);
    ask(&mut player, "three-servers");

    let [of_five, _] = values(&player, "Time without a leader");
    assert!((110_000..150_000).contains(&of_five), "{of_five}");
}

#[test]
fn a_limit_gets_no_credit_for_dropping_late_calls() {
    let mut player = played(include_str!("cases/limit-gets-the-credit.txt"), 12);
    ask(&mut player, "no-limit");

    for side in [0, 1] {
        let session = player.controller.session_for_reading(side);
        let steps = session.steps(0..session.position());
        let drops = steps.iter().filter(|it| format!("{:?}", it.sent).contains("expired"));
        assert_eq!(drops.count(), 0, "side {side}");
    }
}

#[test]
fn a_long_queue_serves_fewer_users_than_a_short_one() {
    let mut player = explore("shed");
    press(&mut player, 0);
    wait(&mut player, 10_000);
    ask(&mut player, "longer-queue");

    let [short, long] = values(&player, "Requests not served");
    assert!(long > short * 3 / 2, "{short}, {long}");
}

#[test]
fn lost_writes_stay_lost_while_nobody_leads() {
    let mut player = explore("bully");
    player.act("partition n1 n2 w1 | n3 n4 n5 w2");
    wait(&mut player, 2_000);
    player.act("heal all");
    wait(&mut player, 2_000);
    ask(&mut player, "majority");

    let [lost, _] = values(&player, "Writes lost");
    player.act("crash leader");
    assert!(lost > 0);
    assert_eq!(values(&player, "Writes lost")[0], lost);
}

#[test]
fn requests_not_served_never_fall_when_the_load_drops() {
    let mut player = explore("shed");
    press(&mut player, 0);
    wait(&mut player, 3_000);
    press(&mut player, 0);
    let start = player.clock();
    wait(&mut player, 5_000);
    ask(&mut player, "no-limit");

    let mut before = [0, 0];
    for tenth in 0..50 {
        player.send(PlaybackMsg::Seek(Time(start.0 + tenth * 100_000)));
        let now = values(&player, "Requests not served");
        assert!(now[0] >= before[0] && now[1] >= before[1], "{before:?}, then {now:?}");
        before = now;
    }
}

#[test]
fn the_sentence_tells_a_cost_together_with_its_gain() {
    let mut player = explore("breaker");
    press(&mut player, 1);
    wait(&mut player, 8_000);
    press(&mut player, 1);
    wait(&mut player, 20_000);
    ask(&mut player, "no-breaker");

    let sentence = &score(&player).sentence;
    assert!(
        sentence.contains("Requests not served") && sentence.contains("Mean wait"),
        "{sentence}"
    );
}

#[test]
fn the_sentence_names_the_only_side_that_still_fails() {
    let mut player = explore("retry");
    press(&mut player, 0);
    wait(&mut player, 2_000);
    press(&mut player, 0);
    wait(&mut player, 15_000);
    ask(&mut player, "budget");

    let sentence = &score(&player).sentence;
    assert!(sentence.ends_with("Only “Without a retry budget” is still failing."), "{sentence}");
}

#[test]
fn the_detectors_numbers_are_those_of_their_pictures() {
    let mut player = explore("detectors");
    player.act("crash n1");
    wait(&mut player, 3_000);
    ask(&mut player, "shorter-timeout");

    for side in [0, 1] {
        let scene = player.controller.session(side).scene();
        let metric = |name| scene.metrics.iter().find(|it| it.name == name).map(|it| it.value);
        let numbers: Vec<_> = score(&player).rows.iter().map(|it| it.values[side]).collect();
        assert_eq!(numbers, [metric("false alarms"), metric("mean detection")]);
        assert_eq!(player.controller.session(side).setup().text("compare").unwrap(), "none");
    }
}

#[test]
fn a_figure_whose_second_side_reaches_the_limit_is_refused() {
    let page = include_str!("cases/versus-second-side-too-long.md");
    let block = page.split("```").nth(1).unwrap().strip_prefix("faultline\n").unwrap();

    let errors = faultline_course::block::check(block, ALL);
    assert!(errors.iter().any(|it| it.message.contains("limit")), "{errors:?}");
}

#[test]
fn a_majority_rule_does_not_save_the_writes_that_a_returning_leader_overwrites() {
    let mut player = played(include_str!("cases/bully-majority.txt"), 6);
    ask(&mut player, "majority");
    assert_eq!(values(&player, "Writes lost"), [9, 9]);
}

#[test]
fn a_queue_counts_as_waiting_although_only_the_other_side_fails() {
    let mut player = explore("shed");
    player.act("set rate 200");
    wait(&mut player, 500);
    ask(&mut player, "no-limit");

    let row = &score(&player).rows[0];
    assert!(row.values[0] > row.values[1] && row.waiting[1] > row.waiting[0], "{row:?}");
    assert!(!row.is_highest(0), "{row:?}");
    assert!(
        score(&player)
            .sentence
            .ends_with("More requests still wait in “Without a limit”, so play on.")
    );
}

#[test]
fn the_sentence_tells_a_measure_that_only_one_side_has() {
    let mut player = explore("detectors");
    player.act("pause n1");
    wait(&mut player, 300);
    ask(&mut player, "shorter-timeout");

    let sentence = &score(&player).sentence;
    assert!(
        sentence.starts_with("Mean time to notice: none yet with a longer timeout and "),
        "{sentence}"
    );
}
