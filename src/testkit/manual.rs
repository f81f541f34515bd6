//! Plays random moves in a lab that offers the [manual network](faultline_sim::manual).

use faultline_kit::{NETWORK, Param, run_until};
use faultline_play::analysis::search::healing;
use faultline_play::explain::headline::false_claims;
use faultline_play::{REPLAY_MAX, Session};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Condition, Input, Scene, Span};

use crate::{Suite, effort};

const MOVES_PER_RUN: u64 = 80;

/// Checks that, under random moves, faults and switches of the network, no invariant breaks, every claim is true and
/// nothing happens by itself. The run's script must reproduce it, and the lab must recover with an automatic network.
pub fn random_moves_break_nothing_and_can_be_replayed(suite: &Suite) {
    if !suite.lab.params.iter().any(Param::is_network_switch) {
        return;
    }

    for seed in 0..effort(12, 300) {
        let mut setup = suite.setup(seed);
        setup.set_param(NETWORK.name, u64::from(seed % 3 == 0)).expect("the lab has the switch");
        let mut session = Session::new(setup).expect("the setup is valid");
        for turn in 0..MOVES_PER_RUN {
            make_random_move(&mut session, &mut Rng::new(seed, Purpose::Outside(400), turn));
            let run = session.run();
            let scene = session.scene();
            assert_eq!(scene.violations, [], "{}", session.script());
            assert_eq!(false_claims(suite.lab, run, &scene), [], "{}", session.script());
            assert!(!run.is_network_manual() || run.next_at().is_none(), "{}", session.script());
        }

        let script = session.script().to_string().parse().expect("a recording is valid");
        let mut replay = Session::play_script(&script).expect("the setup is valid");
        replay.follow_script(REPLAY_MAX);
        assert_eq!(replay.digest(), session.digest(), "{script}");
        assert!(recovers(suite, &session), "no recovery after:\n{script}");
    }
}

fn make_random_move(session: &mut Session, rng: &mut Rng) {
    session.begin_move();
    let input = if session.is_network_manual() {
        random_input(&session.run().outline_with_messages(), rng)
    } else {
        session.play_for(Span::from_ms(rng.below(1_500)), REPLAY_MAX);
        Input::Set(NETWORK.name.into(), 1)
    };

    let must_be_accepted = input.message().is_some() || matches!(input, Input::FireTimer(..));
    let refusal = if must_be_accepted { session.act(input).err() } else { None };
    assert_eq!(refusal, None, "{}", session.script());
    session.finish_move();
}

fn random_input(scene: &Scene, rng: &mut Rng) -> Input {
    let mut below = |count: usize| rng.below(count.max(1) as u64) as usize;
    let message = scene.waiting_messages().nth(below(scene.waiting_messages().count()));
    let timer = scene.waiting_timers().get(below(scene.waiting_timers().len()));
    let [node, other] = [(); 2].map(|()| &scene.nodes[below(scene.nodes.len())]);
    match (below(50), message, timer, node.condition) {
        (..25, _, _, Condition::Down) => Input::Restart(node.id),
        (..25, _, _, Condition::Paused) => Input::Resume(node.id),
        (0, ..) => Input::Crash(node.id),
        (1, ..) => Input::Pause(node.id),
        (2, ..) => Input::Slow(node.id, Span::from_ms(3)),
        (3, ..) => Input::Cut(node.id, other.id),
        (4, ..) => Input::Skew(node.id, 500),
        (5..7, Some(message), ..) => Input::Drop(message.id),
        (7..9, Some(message), ..) => Input::Duplicate(message.id),
        (9..43, Some(message), ..) => Input::Hurry(message.id),
        (..49, _, Some(timer), _) => timer.fire(),
        _ => Input::Set(NETWORK.name.into(), 0),
    }
}

/// Returns whether the lab reaches its goal once the network is automatic and every fault has ended.
fn recovers(suite: &Suite, session: &Session) -> bool {
    let mut run = session.snapshot();
    run.apply(&Input::Set(NETWORK.name.into(), 0)).expect("the switch is live");
    for repair in healing(&*run, session.setup()) {
        // A repair is refused if there is nothing to repair.
        let _ = run.apply(&repair);
    }

    let deadline = run.now() + suite.recovers_within;
    while run.now() < deadline && run.violations().is_empty() {
        let later = run.now() + Span::from_ms(497);
        run_until(&mut *run, later);
        if run.holds(suite.lab.recovers_to) == Some(true) {
            return run.violations().is_empty();
        }
    }
    false
}
