//! A link opens its moment: the same time, numbers and sentence.

use faultline::labs::{ALL, find};
use faultline_controller::{ComparisonMsg, Direction, Edit, PlaybackMsg, StoryMsg};
use faultline_course::block::{self, Block};
use faultline_diagrams::slides::deck;
use faultline_play::RunId;
use faultline_play::analysis::compare::{Figure, Move};
use faultline_play::share::embed::Embed;
use faultline_play::share::embed::generators::block_text;
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Input, Scene, Span, Time};
use faultline_testkit::effort;

use super::player::{MOVING, Player, STILL};

const TURNS: usize = 10;

fn sentence(player: &Player) -> &str {
    player.controller.display(0).headline.get().claim()
}

/// Returns the time, the sentence and the digest of each run.
fn summary(player: &Player) -> Vec<(Time, String, String)> {
    let controller = &player.controller;
    let of_side = |side| {
        let session = controller.session(side);
        (session.clock(), controller.display(side).headline.get().claim().into(), session.digest())
    };
    (0..controller.runs().sides().len()).map(of_side).collect()
}

/// Returns each run's scene, and a comparison's table.
fn numbers(player: &Player) -> (Vec<Scene>, Vec<Figure>) {
    let controller = &player.controller;
    let sides = 0..controller.runs().sides().len();
    let scenes = sides.map(|side| Scene::clone(&controller.display(side).scene)).collect();
    (scenes, controller.comparison().map(|it| it.metrics.clone()).unwrap_or_default())
}

fn pick<T: Clone>(rng: &mut Rng, choices: &[T]) -> T {
    choices[rng.below(choices.len() as u64) as usize].clone()
}

fn random_inputs(player: &Player, rng: &mut Rng) -> Vec<Input> {
    let mut choices = vec![vec![Input::HealAll]];
    for node in &player.controller.display(0).scene.nodes {
        choices.push(vec![pick(rng, &[Input::Crash(node.id), Input::Restart(node.id)])]);
    }

    choices.extend(player.controller.offered_actions(0).0.into_iter().map(|it| it.action.inputs));
    choices.retain(|inputs| !inputs.is_empty());
    pick(rng, &choices)
}

/// Moves the playhead or acts, and leaves the run paused. Returns what it did.
fn take_turn(player: &mut Player, rng: &mut Rng) -> String {
    let direction = pick(rng, &[Direction::Forward, Direction::Forward, Direction::Back]);
    let time = Time(rng.below(player.clock().0 + 500_000));
    let moves = [Move::Step, Move::Back, Move::NextMessage, Move::NextChange];
    let story = [StoryMsg::Advance, StoryMsg::Advance, StoryMsg::Explore(rng.below(2) == 0)];
    let playback = [
        PlaybackMsg::Step(direction),
        PlaybackMsg::Step(direction),
        PlaybackMsg::TurnPage(direction),
        PlaybackMsg::Navigate(pick(rng, &moves)),
        PlaybackMsg::Seek(time),
        PlaybackMsg::Toggle,
    ];

    let (name, message) = match rng.below(12) {
        0..=2 => {
            let inputs = random_inputs(player, rng);
            (format!("{inputs:?}"), Edit::ApplyInputs(inputs).into())
        }
        3 => ("undo".into(), Edit::Undo.into()),
        4..=6 if player.controller.story_with_bar().is_some() => {
            let message = pick(rng, &story);
            (format!("{message:?}"), message.into())
        }
        _ => {
            let message = pick(rng, &playback);
            (format!("{message:?}"), message.into())
        }
    };
    player.send_about(0, message);

    let frames = pick(rng, &[3, 16, 16]);
    (0..frames).for_each(|_| player.frame_after(170.0));
    player.send(PlaybackMsg::Interrupt);
    format!("{name}, {frames} frames")
}

/// Takes random turns, and returns the first after which a link or a reload shows something else.
fn find_difference(route: &str, seed: u64) -> Option<String> {
    let mut player = Player::open(route, MOVING);
    let mut rng = Rng::new(seed, Purpose::Outside(1), 0);
    let mut log = Vec::new();

    for _ in 0..TURNS {
        log.push(take_turn(&mut player, &mut rng));
        let link = player.shared_route();
        let reloaded = player.controller.comparison().is_none().then(|| player.reload());

        for opened in [Player::open(&link, MOVING)].into_iter().chain(reloaded) {
            let is_same =
                summary(&opened) == summary(&player) && numbers(&opened) == numbers(&player);
            if !is_same || opened.is_playing() || opened.controller.toast().is_some() {
                let [ours, theirs] = [&player, &opened].map(|it| format!("{:#?}", numbers(it)));
                let line = theirs.lines().zip(ours.lines()).find(|(one, other)| one != other);
                return Some(format!(
                    "{route}, seed {seed}, after {log:?}:\n{link}\nopens {:?} {:?}\n  not {:?}\n{line:?}",
                    summary(&opened),
                    opened.controller.toast(),
                    summary(&player)
                ));
            }
        }
    }
    None
}

fn assert_links_open_their_moments(routes: impl IntoIterator<Item = impl AsRef<str>>) {
    let mut failures = Vec::new();
    for (route, first_seed) in routes.into_iter().zip((0..).step_by(100)) {
        let seeds = first_seed..first_seed + effort(1, 10);
        failures.extend(seeds.filter_map(|seed| find_difference(route.as_ref(), seed)));
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

#[test]
fn a_link_to_a_lab_opens_its_moment_after_random_moves() {
    assert_links_open_their_moments(ALL.iter().map(|lab| format!("/lab/{}?seed=2", lab.id)));
}

#[test]
fn a_link_to_a_scenario_or_a_manual_network_opens_its_moment_after_random_moves() {
    assert_links_open_their_moments([
        "/lab/raft?scenario=leader-crash",
        "/lab/raft?scenario=leader-in-the-minority&seed=7",
        "/lab/bully?f=1s_say_Look.~k5@1000~2s_say_Again.~r5@2500~e@4000",
        "/lab/paxos?network=manual",
        "/lab/commit?network=manual",
    ]);
}

#[test]
fn a_link_into_a_story_opens_its_moment_after_random_moves() {
    let labs = ["progression", "bully", "raft", "breaker", "retry", "detectors"];
    let routes = labs.map(|id| [format!("/lab/{id}"), format!("/lab/{id}?stop=3")]);
    assert_links_open_their_moments(routes.concat());
}

#[test]
fn a_link_to_a_comparison_opens_its_moment_after_random_moves() {
    assert_links_open_their_moments([
        "/compare/bully-raft",
        "/compare/bully-raft?story=minority-cut&at=2000",
        "/compare/bully?b=variant=as-printed",
        "/compare/raft?scenario=leader-crash&b=seed=7",
    ]);
}

#[test]
fn a_link_names_a_time_between_two_events() {
    let mut player = Player::open("/lab/bully?seed=1", STILL);
    player.act("crash n5");
    player.step(Direction::Forward);
    player.send(PlaybackMsg::Seek(Time(1_300_000)));

    assert_eq!(Player::open(&player.shared_route(), STILL).clock(), Time(1_300_000));
}

#[test]
fn a_link_has_the_sentence_of_a_step_that_found_no_news() {
    let mut player = Player::open("/lab/bully?seed=1", STILL);
    (0..3).for_each(|_| player.step(Direction::Forward));

    let opened = Player::open(&player.shared_route(), STILL);
    assert!(sentence(&opened).contains("No new kind of event"), "{}", sentence(&opened));
    assert_eq!(summary(&opened), summary(&player));
}

#[test]
fn a_comparison_of_own_runs_opens_beyond_its_prepared_end() {
    let mut player = Player::open("/lab/bully?seed=1", STILL);
    player.crash_and_advance("n5");
    player.send(Edit::Undo);
    player.send(ComparisonMsg::CompareSavedRuns);

    let time = player.controller.runs().end() + Span::from_secs(1);
    player.send(PlaybackMsg::Toggle);
    while player.clock() < time {
        player.frame_after(100.0);
    }
    player.send(PlaybackMsg::Interrupt);

    assert_eq!(summary(&Player::open(&player.shared_route(), STILL)), summary(&player));
}

#[test]
fn a_reload_keeps_the_earlier_run_and_whose_each_action_is() {
    let mut player = Player::open("/lab/bully?seed=1&f=k1@500", STILL);
    player.send(PlaybackMsg::Seek(Time(1_000_000)));
    player.crash_and_advance("n5");
    player.send(PlaybackMsg::Seek(Time(800_000)));
    let cuts = ["cut n2 n3", "cut n3 n2"].map(|it| player.session().input_of(it).unwrap());
    player.send(Edit::ApplyInputs(cuts.into()));
    player.expect_toast("The earlier run is saved");

    let mut reloaded = player.reload();
    let scripted: Vec<_> = reloaded.session().chips().iter().map(|it| it.scripted).collect();
    assert_eq!(scripted, [true, false, false]);
    assert_eq!(reloaded.session().runs(), player.session().runs());

    reloaded.send(Edit::Undo);
    assert_eq!(reloaded.actions(), ["crash n1"]);
    reloaded.send(Edit::SwitchRun(RunId(0)));
    assert_eq!(reloaded.actions(), ["crash n1", "crash n5"]);
}

#[test]
fn the_receiver_of_a_link_keeps_its_actions_after_a_reset() {
    let mut player = Player::open("/lab/bully?seed=1", STILL);
    player.crash_and_advance("n5");

    let mut receiver = Player::open(&player.shared_route(), STILL);
    receiver.send(PlaybackMsg::Reset);
    assert_eq!(summary(&receiver)[0].2, summary(&player)[0].2);

    let mut reloaded = player.reload();
    reloaded.send(PlaybackMsg::Reset);
    assert_eq!(reloaded.actions(), [""; 0]);
}

#[test]
fn a_frame_and_a_block_of_a_stop_have_its_sentence() {
    let player = Player::open("/lab/raft?stop=5", STILL);
    let link = player.controller.link(0);
    assert_eq!(link.share_route(), "/lab/raft?stop=5");

    let text = block_text(&link, &Embed::default(), false);
    assert_eq!(block::check(&text, ALL), []);
    for route in
        [Embed::default().around(&link.share_route()), Block::read(&text).unwrap().route().unwrap()]
    {
        assert_eq!(summary(&Player::open(&route, STILL)), summary(&player), "{route}");
    }

    let figure = block_text(&link, &Embed::default(), true);
    assert_eq!(block::check(&figure, ALL), []);
    assert!(figure.replace('*', "").contains(sentence(&player)), "{figure}");
}

#[test]
fn a_block_opens_the_moment_of_its_link() {
    let mut player = Player::open("/lab/bully?seed=1", STILL);
    player.act("crash n5");
    player.step(Direction::Forward);

    let text = block_text(&player.controller.link(0), &Embed::default(), false);
    let route = Block::read(&text).unwrap().route().unwrap();
    assert_eq!(summary(&Player::open(&route, STILL)), summary(&player));
}

#[test]
fn each_slide_links_to_its_time_and_sentence() {
    let url_of = |route: &str| Some(route.to_string());
    let mut pages = deck::of_story(find("bully").unwrap(), &url_of).unwrap();
    assert_eq!(pages.remove(0).url.unwrap(), "/lab/bully?stop=0");
    for lines in ["1s crash n5\n3s stop", "1s crash n5\n1.3s say Nobody knows.\n2s stop"] {
        let script = format!("lab bully seed=1\n{lines}").parse().unwrap();
        pages.extend(deck::of_run(&script, &url_of).unwrap().split_off(1));
    }

    for page in pages {
        let player = Player::open(&page.url.unwrap(), STILL);
        let time = faultline_play::explain::names::words::format_clock(player.clock());
        let text = &player.controller.display(0).headline.get().sentence.text;
        assert_eq!((time, text), (page.time, &page.title));
    }
}
