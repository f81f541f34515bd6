//! Randomized tests: after any sequence of operations, the recording reproduces the run.

use crate::testing::{RING, parse_ring_script};
use crate::{ChipEdit, Session};
use faultline_kit::Setup;
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Span, Time};

use super::{assert_reproducible, server};

/// Performs one random operation that a learner could perform.
fn random_operation(session: &mut Session, rng: &mut Rng) {
    let node = server(1 + rng.below(3) as u8);
    let other = server(1 + (u64::from(node.number()) % 3) as u8);
    let message = session.scene().messages.first().map(|flight| flight.message.id);
    let acts = [
        format!("crash {node}"),
        format!("restart {node}"),
        format!("pause {node}"),
        format!("resume {node}"),
        format!("cut {node} {other}"),
        format!("heal {node} {other}"),
        "heal all".to_string(),
        format!("partition {node} | {other}"),
        format!("slow {node} {}ms", rng.below(40)),
        format!("skew {node} {:+}ppm", rng.below(100_000)),
        format!("link {node} {other} loss=20%"),
        format!("command {node} add {}", rng.below(5)),
        format!("fault {node} forget"),
        format!("fire {node} greet"),
        format!("set greet_ms {}", 50 + rng.below(100)),
        message.map_or("crash first".to_string(), |message| format!("hurry {message}")),
        message.map_or("crash n1".to_string(), |message| format!("duplicate {message}")),
    ];

    let (end, end_time) = session.end();
    match rng.below(12) {
        0 => drop(session.seek_time(Time(rng.below(end_time.0 + 1)))),
        1 => drop(session.seek_step(rng.below(end + 1))),
        2 => drop(session.seek_step(end)),
        3 => drop(session.step_back()),
        4 => drop(session.step()),
        5 => drop(session.step_to_change()),
        6 => match rng.below(4) {
            0 => drop(session.undo()),
            1 => drop(session.redo()),
            2 => drop(session.clear_faults()),
            _ => edit_random_chip(session, rng, &acts),
        },
        7 => {
            let tabs = session.runs();
            session.switch_run(tabs[rng.below(tabs.len() as u64) as usize].id);
        }
        8 | 9 => drop(session.play_for(Span(rng.below(400_000)), 10_000)),
        _ => {
            let act = &acts[rng.below(acts.len() as u64) as usize];
            let _ = session.act_from_text(act);
        }
    }
}

fn edit_random_chip(session: &mut Session, rng: &mut Rng, acts: &[String]) {
    let words = acts[rng.below(acts.len() as u64) as usize].clone();
    let time = Time(rng.below(session.end().1.0 + 1));
    match session.chips().len() as u64 {
        0 => drop(session.add_chip(time, &words)),
        count => {
            let index = rng.below(count) as usize;
            let edit = match rng.below(3) {
                0 => ChipEdit::Delete,
                1 => ChipEdit::Change { time, words: session.chips()[index].words.clone() },
                _ => ChipEdit::Change { time: session.chips()[index].time, words },
            };
            session.edit_chip(index, &edit).unwrap();
        }
    }
}

#[test]
fn the_recording_reproduces_any_sequence_of_operations() {
    for seed in 0..30 {
        let mut rng = Rng::new(seed, Purpose::Outside(1), 0);
        let mut session = Session::new(Setup::new(&RING, seed)).unwrap();
        for _ in 0..60 {
            random_operation(&mut session, &mut rng);
        }
        assert_reproducible(&session);
    }
}

#[test]
fn recording_reproduces_a_scenario_modified_by_random_operations() {
    let story = parse_ring_script(
        "lab ring seed=5\nevery sent Hi n1 *: delay it 3ms\n200ms crash n2\n+300ms restart n2\n\
         when first: cut first n3\nevery first n1: command n1 add 1\n+100ms heal all\n+1s expect warm\n",
    )
    .unwrap();

    for seed in 0..30 {
        let mut rng = Rng::new(seed, Purpose::Outside(2), 0);
        let mut session = Session::play_script(&story).unwrap();
        for _ in 0..60 {
            random_operation(&mut session, &mut rng);
        }
        assert_reproducible(&session);
    }
}
