//! The dots under the numbers, and the words "always", "usually" and "luck".

use faultline_controller::{ComparisonMsg, PlaybackMsg};
use faultline_play::analysis::compare::Dots;
use faultline_play::script::change_setup;
use faultline_sim::Span;

use super::meaning::{play_randomly, rng};
use super::{CORE_LABS, Player, STILL, ask, explore, press, score, wait};

fn dots(player: &mut Player) -> Dots {
    player.measure_luck();
    player.controller.comparison().unwrap().dots().unwrap().clone()
}

/// Shows the pair of each dot under the first number, and checks that it has the dots' values.
fn assert_dots_equal_their_pairs(player: &mut Player) {
    let all = dots(player);
    let own = player.controller.own_session().unwrap().script();

    for dot in all.rows[0][0].iter().step_by(4) {
        player.send(ComparisonMsg::ShowDraw(dot.draw));
        assert_eq!(player.session().setup().seed, dot.seed);

        for (row, sides) in score(player).rows.iter().zip(&all.rows) {
            for (side, dots) in sides.iter().enumerate().filter(|(_, dots)| dots.len() > 1) {
                let value = dots.iter().find(|it| it.draw == dot.draw).map(|it| it.value);
                assert_eq!(
                    row.values[side], value,
                    "{}, side {side}, seed {}:\n{own}",
                    row.title, dot.seed
                );
            }
        }
    }

    player.send(ComparisonMsg::Close);
    assert_eq!(player.session().script(), own, "the learner's run stays as it was");
}

#[test]
fn each_dot_has_the_numbers_of_the_pair_that_it_shows() {
    for lab in CORE_LABS {
        let mut player = explore(lab);
        press(&mut player, 0);
        wait(&mut player, 2_000);
        let question =
            faultline_play::analysis::compare::Question::all(player.session().lab()).remove(0);
        player.send(ComparisonMsg::Ask(question));
        assert_dots_equal_their_pairs(&mut player);
    }

    for seed in 0..3 {
        let mut player = explore("raft");
        play_randomly(&mut player, &mut rng(seed), 4);
        ask(&mut player, "bully");
        assert_dots_equal_their_pairs(&mut player);
    }
}

#[test]
fn dots_that_follow_the_playhead_equal_fresh_ones() {
    let mut player = explore("raft");
    ask(&mut player, "three-servers");
    press(&mut player, 0);
    for _ in 0..3 {
        wait(&mut player, 300);
        dots(&mut player);
    }
    player.send(PlaybackMsg::Seek(player.clock() - Span::from_ms(500)));

    let mut linked = Player::open(&player.shared_route(), STILL);
    assert_eq!(dots(&mut player), dots(&mut linked));
}

#[test]
fn a_difference_holds_always_or_is_luck() {
    let mut player = explore("raft");
    for _ in 0..2 {
        player.act("crash leader");
        wait(&mut player, 1_500);
    }
    ask(&mut player, "three-servers");
    let sentence = dots(&mut player).sentence;
    assert!(
        sentence.starts_with("Time without a leader: always higher with three servers"),
        "{sentence}"
    );

    let mut player = explore("raft");
    press(&mut player, 0);
    wait(&mut player, 1_500);
    let mut other = player.session().setup().clone();
    change_setup(&mut other, "seed=101").unwrap();
    player.send(ComparisonMsg::CompareWith(other, None));
    let sentence = dots(&mut player).sentence;
    assert!(sentence.ends_with("Time without a leader: the difference is luck."), "{sentence}");
}

#[test]
fn a_seed_that_changes_nothing_gives_one_dot_and_no_word() {
    let mut player = explore("shed");
    press(&mut player, 0);
    wait(&mut player, 3_000);
    ask(&mut player, "no-limit");

    let dots = dots(&mut player);
    assert_eq!(dots.rows.iter().flatten().map(Vec::len).collect::<Vec<_>>(), [1; 4]);
    assert_eq!(dots.sentence, "");
}

#[test]
fn a_link_keeps_the_selected_dot() {
    let mut player = explore("raft");
    press(&mut player, 0);
    wait(&mut player, 1_000);
    ask(&mut player, "three-servers");
    player.send(ComparisonMsg::ShowDraw(6));
    assert_eq!(score(&player).departure, "These are your actions with the seed 7.");

    let mut linked = player.reload();
    assert_eq!(score(&linked), score(&player));
    linked.send(ComparisonMsg::ShowDraw(0));
    assert_eq!((linked.session().setup().seed, linked.crashed_nodes(0)), (1, vec!["n4".into()]));
}

#[test]
fn messages_beside_another_seed_say_whose_names_they_use() {
    let mut player = explore("raft");
    ask(&mut player, "three-servers");
    player.send(ComparisonMsg::ShowDraw(9));

    player.act("crash leader");
    player.send(faultline_controller::Edit::Undo);
    player.expect_toast("These are the names in your own run.");

    player.act("crash leader");
    player.send(ComparisonMsg::Close);
    player.expect_toast("on the nodes with the same roles");
}
