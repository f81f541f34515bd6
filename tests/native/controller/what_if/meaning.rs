//! A replayed action means the same on both sides: it reaches the same role, and a repair follows its fault.

use std::mem::discriminant;

use faultline_controller::{ComparisonMsg, Edit, PlaybackMsg};
use faultline_play::script::run::{PlaybackEvent, ScriptPlayer};
use faultline_play::{Limits, Script, Session};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Condition, Input, LinkSettings, Look, NodeId, Ppm, Span, Time};
use faultline_testkit::effort;

use super::{Player, ask, explore, leaders, score, wait};
use crate::controller::gestures::press_on_crack;

/// An input, and the roles just before it.
#[derive(Debug)]
struct Taken {
    time: Time,
    input: Input,
    leader: Option<NodeId>,
    /// The running nodes that do not consider themselves the leader.
    followers: Vec<NodeId>,
}

fn taken(script: &Script) -> Vec<Taken> {
    let mut player = ScriptPlayer::new(script, Limits::default(), false).unwrap();
    let mut steps = Vec::new();
    while let Some(event) = player.advance() {
        if let PlaybackEvent::Step { step, scripted: Some(scripted) } = event {
            steps.push((step.index, step.time, scripted.input));
        }
    }

    let mut run = script.setup.start().unwrap();
    let observe = |(index, time, input): (u64, Time, Input)| {
        while run.next_step() < index {
            run.skip();
        }
        run.wait_until(time);

        let nodes = run.outline().nodes;
        let followers = nodes.iter().filter(|it| {
            it.id.is_member() && it.condition == Condition::Up && it.view.look != Look::Leader
        });
        let followers = followers.map(|it| it.id).collect();
        let leader = run.find("leader");
        run.apply(&input).unwrap();
        Taken { time, input, leader, followers }
    };
    steps.into_iter().map(observe).collect()
}

fn is_repair_of(repair: &Input, fault: &Input) -> bool {
    match (repair, fault) {
        (Input::Restart(one), Input::Crash(other))
        | (Input::Resume(one), Input::Pause(other))
        | (Input::Slow(one, Span::ZERO), Input::Slow(other, _)) => one == other,
        (Input::Heal(from, to), _) => fault.cuts(*from, *to),
        (Input::Link(from, to, now), Input::Link(sender, receiver, _)) => {
            now.loss == Ppm::NEVER && (from, to) == (sender, receiver)
        }
        _ => false,
    }
}

/// Checks the actions of a replay against the original ones, without those that it has skipped.
#[track_caller]
pub fn assert_same_meaning(original: &Script, replay: &Script, skipped: &[Time]) {
    let case = format!("\n{original}\n{replay}");
    let mut ours = taken(original);
    ours.retain(|it| !skipped.contains(&it.time));
    let theirs = taken(replay);
    assert_eq!(ours.len(), theirs.len(), "an action has vanished{case}");

    let mut delay = Span::ZERO;
    for (index, (our, their)) in ours.iter().zip(&theirs).enumerate() {
        let case = format!("{our:?}\n{their:?}{case}");
        assert_eq!(discriminant(&our.input), discriminant(&their.input), "{case}");
        assert!(their.time >= our.time + delay, "a gap has shrunk: {case}");
        delay = their.time.since(our.time);

        if let Some(fault) =
            ours[..index].iter().rposition(|it| is_repair_of(&our.input, &it.input))
        {
            assert!(is_repair_of(&their.input, &theirs[fault].input), "a repair misses: {case}");
        } else if let [Input::Partition(one), Input::Partition(other)] = [&our.input, &their.input]
        {
            let side = |groups: &[Vec<NodeId>], leader: Option<NodeId>| {
                leader.and_then(|leader| groups.iter().position(|it| it.contains(&leader)))
            };
            if our.leader.is_some() {
                assert_eq!(side(one, our.leader), side(other, their.leader), "{case}");
            }
        } else {
            for (node, other) in our.input.nodes().into_iter().zip(their.input.nodes()) {
                if our.leader == Some(node) {
                    assert_eq!(their.leader, Some(other), "the leader is missed: {case}");
                } else if our.followers.contains(&node) {
                    assert_ne!(their.leader, Some(other), "the leader is hit: {case}");
                }
            }
        }
    }
}

/// Chooses one of the page's verbs. A repair is likelier than a fault, so that the cluster keeps working.
pub fn random_action(session: &Session, rng: &mut Rng) -> Input {
    let scene = session.scene();
    let mut pick = |count: usize| rng.below(count as u64) as usize;
    let present = scene.faults.iter().filter(|it| it.present);
    let present: Vec<&Input> = present.filter_map(|it| scene.fault_input(it.id)).collect();
    let lossy = LinkSettings { loss: Ppm(500_000), ..scene.default_link };

    if let Some(fault) = present.get(pick(present.len() + 1)) {
        match (*fault, pick(2)) {
            (Input::Crash(node), _) => return Input::Restart(*node),
            (Input::Pause(node), _) => return Input::Resume(*node),
            (Input::Slow(node, _), _) => return Input::Slow(*node, Span::ZERO),
            (Input::Cut(from, to), 0) => return Input::Heal(*from, *to),
            (Input::Link(from, to, it), 0) if *it == lossy => {
                return Input::Link(*from, *to, scene.default_link);
            }
            (Input::Cut(..) | Input::Link(..) | Input::Partition(_), _) => return Input::HealAll,
            _ => {}
        }
    }

    let is_healthy = |node: &NodeId| {
        let mut own = present.iter().filter(|it| it.node() == Some(*node));
        node.is_member() && own.next().is_none()
    };
    let mut servers: Vec<NodeId> = scene.nodes.iter().map(|it| it.id).filter(is_healthy).collect();
    let leader = servers.iter().position(|it| Some(*it) == session.find("leader"));
    if servers.len() < 2 {
        return Input::HealAll;
    }
    let one = leader.filter(|_| pick(3) > 0).unwrap_or_else(|| pick(servers.len()));
    let one = servers.remove(one);
    let other = servers[pick(servers.len())];

    match pick(8) {
        0..3 => Input::Crash(one),
        3 => Input::Pause(one),
        4 => Input::Slow(one, Span::from_ms(20)),
        5 => Input::Cut(one, other),
        6 => Input::Link(one, other, lossy),
        _ => {
            let rest = scene.nodes.iter().map(|it| it.id).filter(|it| ![one, other].contains(it));
            Input::Partition(vec![vec![one, other], rest.collect()])
        }
    }
}

pub fn rng(seed: u64) -> Rng {
    Rng::new(seed, Purpose::Link(NodeId::server(1), NodeId::server(2)), 0)
}

pub fn play_randomly(player: &mut Player, rng: &mut Rng, count: usize) {
    for _ in 0..count {
        let input = random_action(player.session(), rng);
        player.send(Edit::ApplyInputs(vec![input]));
        wait(player, 100 + rng.below(700));
    }
}

/// Returns the times of the actions that the second side has skipped.
fn skipped_times(player: &Player) -> Vec<Time> {
    let (_, query) = player.controller.comparison_address().unwrap();
    let skipped = query.iter().filter(|(name, _)| name == "skipped");
    skipped.map(|(_, text)| Time(text.split(' ').nth(1).unwrap().parse().unwrap())).collect()
}

fn assert_totals_never_fall(player: &mut Player) {
    let end = player.clock();
    let mut before: Vec<Option<u64>> = Vec::new();
    for time in (0..=end.0).step_by(250_000) {
        player.send(PlaybackMsg::Seek(Time(time)));
        let rows = score(player).rows.iter().filter(|it| it.title != "Mean wait");
        let now: Vec<_> = rows.flat_map(|it| it.values.clone()).collect();
        let script = player.session().script();
        assert!(now.iter().zip(&before).all(|(now, before)| now >= before), "at {time}: {script}");
        before = now;
    }
    player.send(PlaybackMsg::Seek(end));
}

#[test]
fn random_actions_mean_the_same_on_both_sides() {
    let questions = [("raft", "three-servers"), ("bully", "raft"), ("bully", "majority")];
    for (lab, question) in questions {
        for seed in 0..effort(8, 100) {
            let rng = &mut rng(seed);
            let mut player = explore(lab);
            play_randomly(&mut player, rng, 8);

            ask(&mut player, question);
            let [own, other] = [0, 1].map(|side| player.controller.session(side).script());
            assert_same_meaning(&own, &other, &skipped_times(&player));
            assert_totals_never_fall(&mut player);
        }
    }
}

#[test]
fn random_actions_in_a_comparison_mean_the_same_back_in_one_run() {
    for seed in 0..effort(8, 100) {
        let rng = &mut rng(seed);
        let mut player = explore("raft");
        ask(&mut player, "bully");
        play_randomly(&mut player, rng, 3);

        let shown = player.session().script();
        player.send(ComparisonMsg::Close);
        let mut own = player.session().script();
        own.digest = None;
        assert_same_meaning(&shown, &own, &[]);
    }
}

#[test]
fn after_a_healed_cut_each_side_still_loses_its_leader() {
    let mut player = explore("raft");
    player.send(PlaybackMsg::Seek(Time(2_000_000)));
    player.act("cut n4 n1");
    wait(&mut player, 1_000);
    player.act("heal all");
    ask(&mut player, "three-servers");

    for _ in 0..2 {
        wait(&mut player, 1_000);
        let before = leaders(&player);
        player.act("crash leader");
        assert_eq!([0, 1].map(|it| player.crashed_nodes(it)), before.map(|it| [it.to_string()]));

        wait(&mut player, 1_000);
        player.act("restart down");
    }
    assert_eq!(score(&player).skipped, "");
}

#[test]
fn back_in_one_run_the_leader_is_the_node_that_died() {
    let mut player = explore("raft");
    player.act("crash leader");
    wait(&mut player, 1_000);
    player.act("restart down");
    wait(&mut player, 1_000);
    let own_leader = player.session().find("leader").unwrap();

    ask(&mut player, "bully");
    assert_ne!(leaders(&player)[0], own_leader);
    player.act("crash leader");
    player.send(ComparisonMsg::Close);
    assert_eq!(player.crashed_nodes(0), [own_leader.to_string()]);
}

#[test]
fn any_follower_of_five_stands_for_a_follower_of_three() {
    for follower in ["n5", "n2"] {
        let mut player = explore("raft");
        player.act(&format!("crash {follower}"));
        ask(&mut player, "three-servers");

        assert_eq!((score(&player).skipped.as_str(), player.crashed_nodes(1).len()), ("", 1));
        assert!(player.controller.session(1).find("leader").is_some());
    }
}

#[test]
fn a_split_is_one_way_with_three_servers_too() {
    let mut player = explore("raft");
    player.act("partition n4 n5 | n1 n2 n3");
    for label in ["One way: only from n4, n5", "One way: only to n4, n5"] {
        wait(&mut player, 100);
        press_on_crack(&mut player, label);
    }
    wait(&mut player, 100);
    ask(&mut player, "three-servers");
    assert_eq!(score(&player).skipped, "");

    // The smaller side has one server, which hears both others and reaches neither.
    let scene = player.controller.session(1).scene();
    let senders: Vec<_> = scene.links.iter().filter(|it| it.cut).map(|it| it.from).collect();
    assert_eq!(senders, [senders[0]; 2]);
}

#[test]
fn bully_and_raft_have_the_same_clients() {
    for (lab, question) in [("bully", "raft"), ("raft", "bully")] {
        let mut player = explore(lab);
        ask(&mut player, question);

        let clients = [0, 1].map(|side| {
            let nodes = player.controller.session(side).scene().nodes;
            nodes
                .iter()
                .filter(|it| !it.id.is_member())
                .map(|it| it.id.to_string())
                .collect::<Vec<_>>()
        });
        assert_eq!(clients, [(); 2].map(|()| vec!["w1".to_string(), "w2".into()]));
    }
}

#[test]
fn an_action_waits_for_a_leader_and_its_repair_keeps_the_gap() {
    let mut player = explore("raft");
    player.act("crash leader");
    wait(&mut player, 700);
    player.act("restart down");

    let mut slow = player.session().setup().clone();
    faultline_play::script::change_setup(&mut slow, "election_ms_min=2000 election_ms_max=4000")
        .unwrap();
    player.send(ComparisonMsg::CompareWith(slow, None));

    let other = taken(&player.controller.session(1).script());
    let [crash, restart] = &other[..] else { panic!("{other:?}") };
    assert_eq!(crash.input.node(), crash.leader);
    assert_eq!(restart.input.node(), crash.leader);
    assert_eq!(restart.time.since(crash.time), Span::from_ms(700));
}
