//! *What if…*, and the playground with which *Explore* begins.

mod batches;
mod luck;
mod meaning;
mod measures;
mod memory;

use faultline::labs::{ALL, find};
use faultline_controller::{ComparisonMsg, Edit, PlaybackMsg, StoryMsg};
use faultline_play::analysis::compare::{Question, Score};
use faultline_play::story::Story;
use faultline_play::{REPLAY_MAX, Session};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Input, NodeId, Span, Time};
use faultline_testkit::{effort, questions};

use super::player::{MOVING, Player, STILL};

const CORE_LABS: [&str; 6] = ["bully", "raft", "breaker", "retry", "shed", "detectors"];

fn explore(lab: &str) -> Player {
    let mut player = Player::open(&format!("/lab/{lab}"), STILL);
    player.send(StoryMsg::Explore(true));
    player
}

fn ask(player: &mut Player, id: &str) {
    let questions = Question::all(player.controller.own_session().unwrap().lab());
    player.send(ComparisonMsg::Ask(questions.into_iter().find(|it| it.id == id).unwrap()));
}

/// Plays for about this long, in a lab or in a comparison.
fn wait(player: &mut Player, ms: u64) {
    let end = player.clock() + Span::from_ms(ms);
    if player.controller.comparison().is_none() {
        return player.send(PlaybackMsg::Seek(end));
    }

    player.send(PlaybackMsg::SetPlaying(true));
    while player.clock() < end {
        player.frame_after(100.0);
    }
    player.send(PlaybackMsg::SetPlaying(false));
}

fn press(player: &mut Player, place: usize) {
    let button = player.controller.offered_actions(0).0.remove(place);
    player.send(Edit::ApplyInputs(button.action.inputs));
}

fn labels(player: &Player) -> Vec<String> {
    player.controller.offered_actions(0).0.into_iter().map(|it| it.action.label).collect()
}

fn score(player: &Player) -> &Score {
    &player.controller.comparison().unwrap().score
}

fn names(player: &Player) -> Vec<&str> {
    player.controller.runs().sides().iter().map(|it| it.name.as_str()).collect()
}

fn leaders(player: &Player) -> [NodeId; 2] {
    [0, 1].map(|side| player.controller.session(side).find("leader").unwrap())
}

#[test]
fn every_lab_has_a_question_and_those_about_two_labs_show_their_difference() {
    for lab in ALL {
        let story = Story::of(lab);
        let least = if CORE_LABS.contains(&lab.id) { 2 } else { 1 };
        assert!((least..=4).contains(&story.questions.len()), "{}", lab.id);

        for question in story.questions.iter().filter(|it| it.sides[1].lab != lab.id) {
            assert_eq!(questions::check(lab, &story, question), Ok(()), "{}", lab.id);
        }
    }
}

#[test]
fn a_breaker_saves_requests_after_a_hang_and_costs_some_after_a_crash() {
    for (place, ms, sentence) in [
        (
            0,
            4_000,
            "Requests not served: 68 with a breaker and 155 without a breaker. Mean wait: 135 ms with a breaker and 765 ms without a breaker.",
        ),
        (
            1,
            8_000,
            "Requests not served: 101 with a breaker and 80 without a breaker. Mean wait: 129 ms with a breaker and 349 ms without a breaker.",
        ),
    ] {
        let mut player = explore("breaker");
        player.send(PlaybackMsg::Seek(Time(2_000_000)));
        press(&mut player, place);
        wait(&mut player, ms);
        press(&mut player, place);
        wait(&mut player, 20_000);

        ask(&mut player, "no-breaker");
        assert_eq!(names(&player), ["With a breaker", "Without a breaker"]);
        assert_eq!(score(&player).sentence, sentence);
    }
}

#[test]
fn a_question_replays_the_run_exactly_and_leaves_it_as_it_was() {
    for (lab, seed) in ALL.iter().flat_map(|lab| (0..effort(1, 10)).map(move |seed| (lab, seed))) {
        let mut rng = Rng::new(seed, Purpose::Link(NodeId::server(1), NodeId::server(2)), 0);
        let mut player = explore(lab.id);
        for _ in 0..4 {
            let nodes: Vec<NodeId> =
                player.session().scene().nodes.iter().map(|it| it.id).collect();
            let [one, other] = [(); 2].map(|()| nodes[rng.below(nodes.len() as u64) as usize]);
            let mut choices = vec![vec![Input::Crash(one)], vec![Input::Cut(one, other)]];
            choices.extend(
                player.controller.offered_actions(0).0.into_iter().map(|it| it.action.inputs),
            );
            player.send(Edit::ApplyInputs(
                choices.swap_remove(rng.below(choices.len() as u64) as usize),
            ));
            wait(&mut player, rng.below(700));
        }
        // The playhead may be before some of the actions.
        player.send(PlaybackMsg::Seek(player.clock() - Span::from_ms(rng.below(2) * 600)));

        let state = |player: &Player| {
            let session = player.session();
            (player.controller.address(), session.digest(), session.runs(), session.can_redo())
        };
        let before = state(&player);
        let own = player.session().script();
        for question in Question::all(player.session().lab()) {
            let case = format!("{}\n{own}", question.id);
            ask(&mut player, question.id);
            if *player.session().setup() == own.setup {
                assert_eq!(player.session().digest(), before.1, "{case}");
            } else {
                assert!(score(&player).departure.contains("on both sides"), "{case}");
            }

            for script in [0, 1].map(|side| player.controller.session(side).script()) {
                let mut again = Session::play_script(&script.to_string().parse().unwrap()).unwrap();
                again.follow_script(REPLAY_MAX);
                assert_eq!(Some(again.digest()), script.digest, "{case}");
            }

            let linked = Player::open(&player.shared_route(), STILL);
            assert_eq!(
                (names(&linked), score(&linked)),
                (names(&player), score(&player)),
                "{case}"
            );

            player.send(ComparisonMsg::Close);
            assert_eq!(state(&player), before, "{case}");
        }
    }
}

#[test]
fn killing_the_leader_of_five_servers_kills_the_leader_of_three() {
    let mut healthy = explore("raft");
    ask(&mut healthy, "three-servers");
    let [of_five, of_three] = leaders(&healthy);
    assert_ne!(of_five, of_three);

    let mut player = explore("raft");
    press(&mut player, 0);
    ask(&mut player, "three-servers");
    assert_eq!(player.crashed_nodes(0), [of_five.to_string()]);
    assert_eq!(player.crashed_nodes(1), [of_three.to_string()]);
    let note = format!("{of_five} in “With five servers” is {of_three} in “With three servers”.");
    assert!(score(&player).redirected.ends_with(&note), "{}", score(&player).redirected);
}

#[test]
fn later_actions_and_their_repairs_follow_the_role_from_either_side() {
    for (lab, question, side) in [("bully", "raft", 0), ("bully", "raft", 1), ("raft", "bully", 0)]
    {
        let mut player = explore(lab);
        ask(&mut player, question);
        let first = leaders(&player);
        assert_ne!(first[0], first[1]);

        player.send_about(side, Edit::ApplyInputs(vec![Input::Crash(first[side])]).into());
        assert_eq!([0, 1].map(|it| player.crashed_nodes(it)), first.map(|it| vec![it.to_string()]));

        wait(&mut player, 1_500);
        player.send_about(side, Edit::ApplyInputs(vec![Input::Restart(first[side])]).into());
        assert_eq!([0, 1].map(|it| player.crashed_nodes(it).len()), [0, 0]);
        assert_eq!(score(&player).skipped, "");
    }
}

#[test]
fn a_skipped_action_is_named_until_it_is_undone() {
    let mut player = explore("raft");
    player.act("crash c2");
    let mut other = player.session().setup().clone();
    other.set_param("clients", 0).unwrap();
    player.send(ComparisonMsg::CompareWith(other, None));
    let skipped =
        "“Clients 0” could not take the action “Kill c2”, so the numbers are not comparable.";
    assert_eq!(score(&player).skipped, skipped);

    player.act("restart c2");
    assert_eq!(score(&player).skipped, format!("{skipped} 1 more action was skipped."));
    player.send(Edit::Undo);
    assert_eq!(score(&player).skipped, skipped);

    // This action came before the question.
    player.send(Edit::Undo);
    assert_eq!((score(&player).skipped.as_str(), player.crashed_nodes(0).len()), ("", 0));
    assert_eq!(names(&player), ["Clients 2", "Clients 0"]);
}

#[test]
fn the_names_of_the_sides_stay_true() {
    let mut player = Player::open("/lab/breaker?breaker=off", STILL);
    ask(&mut player, "no-breaker");
    assert_eq!(names(&player), ["Without a breaker", "With a breaker"]);

    let mut player = Player::open("/lab/raft?nodes=7", STILL);
    ask(&mut player, "three-servers");
    assert_eq!(names(&player), ["In your run", "With three servers"]);

    let mut player = explore("retry");
    ask(&mut player, "no-retries");
    player.act("set attempts 3");
    player.expect_toast("the runs differ in this setting");
    assert_eq!([0, 1].map(|it| player.controller.session(it).param("attempts")), [2, 1]);
}

#[test]
fn playback_goes_on_in_both_runs_and_returns_with_the_later_actions() {
    let mut player = Player::open("/lab/breaker", MOVING);
    player.send(StoryMsg::Explore(true));
    ask(&mut player, "no-breaker");
    assert!(player.is_playing());
    assert_eq!(score(&player).sentence, "Break something: each action goes to all runs.");

    press(&mut player, 0);
    wait(&mut player, 3_000);
    let shown = (player.clock(), player.session().digest());
    player.send(ComparisonMsg::Close);
    assert_eq!((player.clock(), player.session().digest()), shown);
}

#[test]
fn a_linked_comparison_returns_to_the_learners_run() {
    let mut player = explore("breaker");
    press(&mut player, 0);
    wait(&mut player, 2_000);
    ask(&mut player, "no-breaker");

    let mut linked = Player::open(&player.shared_route(), STILL);
    linked.send(ComparisonMsg::Close);
    assert_eq!(linked.session().digest(), player.session().digest());
}

#[test]
fn the_orange_button_of_retry_starts_a_storm() {
    let mut player = explore("retry");
    press(&mut player, 0);
    assert_eq!(labels(&player)[0], "Resume the database");
    wait(&mut player, 1_000);
    press(&mut player, 0);

    wait(&mut player, 30_000);
    assert!(player.session().service().failed);
    assert_eq!(labels(&player)[..2], ["Pause the database", "Make 1 of 5 calls fail"]);
}

#[test]
fn a_faults_button_becomes_its_repair() {
    let mut player = explore("breaker");
    press(&mut player, 1);
    assert_eq!(labels(&player), ["Make the service hang", "Restart the service"]);
    press(&mut player, 1);
    assert_eq!(labels(&player)[..2], ["Make the service hang", "Kill the service"]);
}

#[test]
fn explore_has_the_playground_but_keeps_the_run_of_a_stop() {
    let compared = |player: &Player| player.session().setup().text("compare").unwrap();
    let mut player = explore("detectors");
    assert_eq!(
        (compared(&player), player.controller.can_undo_and_redo()),
        ("three".into(), (false, false))
    );
    assert_eq!(compared(&player.reload()), "three");

    player.send(StoryMsg::Explore(false));
    assert_eq!(compared(&player), "none");

    let mut player = Player::open("/lab/detectors?stop=3", STILL);
    let digest = player.session().digest();
    player.send(StoryMsg::Explore(true));
    assert_eq!(player.session().digest(), digest);

    player.send(StoryMsg::OpenPlayground);
    assert_eq!((compared(&player), player.actions().len()), ("three".into(), 0));
    assert_eq!(
        find("detectors").unwrap().param("nodes").unwrap().default,
        4,
        "scripts keep their defaults"
    );
}

#[test]
fn during_a_hang_requests_that_still_wait_are_shown_and_decide_nothing() {
    let mut player = explore("breaker");
    press(&mut player, 0);
    wait(&mut player, 10_000);
    ask(&mut player, "no-breaker");

    let row = &score(&player).rows[0];
    assert_eq!((&row.values[..], &row.waiting[..]), (&[Some(100), Some(90)][..], &[1, 11][..]));
    assert!(!row.is_highest(0));
    assert!(score(&player).sentence.starts_with("Mean wait"), "{}", score(&player).sentence);
}

#[test]
fn an_undo_of_the_learners_own_action_offers_the_earlier_run() {
    let mut player = explore("raft");
    press(&mut player, 0);
    let crashed = player.crashed_nodes(0);
    wait(&mut player, 1_000);
    ask(&mut player, "three-servers");

    player.send(Edit::Undo);
    assert_eq!(player.crashed_nodes(0), [""; 0]);
    let toast = player.controller.toast().unwrap().clone();
    player.send(Edit::SwitchRun(toast.return_to_run.unwrap()));
    assert_eq!(player.crashed_nodes(0), crashed);
}

#[test]
fn a_chosen_speed_outlasts_the_question() {
    let mut player = explore("retry");
    let speed = |player: &Player| player.controller.playback().pace.speed;
    ask(&mut player, "no-retries");
    let chosen = speed(&player) + 2;
    player.send(PlaybackMsg::SetSpeed(chosen));

    ask(&mut player, "no-retries");
    assert_eq!(speed(&player), chosen);
}
