//! Compares a lab's picture with the page's served count, at random moments of runs with overlapping faults.

use faultline_kit::{Lab, Setup};
use faultline_play::analysis::search;
use faultline_play::explain::headline::suggested_actions;
use faultline_play::{STEPS_PER_MOVE_MAX, Session};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Input, Span, UserCount};

use crate::drawn::Drawn;
use crate::effort;

/// Number of moments that are checked after each fault or repair.
const MOMENTS_PER_ROUND: usize = 5;

/// Asserts that `holds` is true at 1,000 seeded moments (4,000 in a full run). A failure shows the first few scripts.
#[track_caller]
pub fn assert_always(lab: &'static Lab, mut holds: impl FnMut(&Drawn, &UserCount) -> bool) {
    let mut problems = Vec::new();
    for seed in 0..effort(50, 200) {
        let mut rng = Rng::new(seed, Purpose::Outside(41), 0);
        let mut session = Session::new(Setup::new(lab, seed)).expect("the setup is valid");
        session.play_for(Span::from_ms(1_000 + rng.below(1_000)), STEPS_PER_MOVE_MAX);
        for round in 0..4 {
            disturb(&mut session, &mut rng, round >= 2);
            for _ in 0..MOMENTS_PER_ROUND {
                session.play_for(Span::from_ms(1 + rng.below(800)), STEPS_PER_MOVE_MAX);
                let drawn = Drawn::of(&session);
                let count = session.run().user_count();
                if !holds(&drawn, &count) {
                    let script = session.script_to_here().to_string().replace('\n', "; ");
                    let texts = drawn.texts().collect::<Vec<_>>().join(" | ");
                    problems.push(format!("{script}\n  count: {count:?}\n  picture: {texts}"));
                    break;
                }
            }
        }
    }

    let first = problems[..problems.len().min(5)].join("\n");
    assert!(problems.is_empty(), "{} moments disagree:\n{first}", problems.len());
}

/// Asserts that every text of one of these forms has the numbers of the page's count, and that each form is drawn at
/// some moment. The placeholders are `{served}`, `{failed}`, `{waiting}` and `{total}`.
#[track_caller]
pub fn assert_counts_agree(lab: &'static Lab, forms: &[&str]) {
    let words = |text: &str| text.replace(|it: char| it.is_ascii_digit(), "");
    let mut unseen = forms.to_vec();
    assert_always(lab, |drawn, count| {
        let values = [
            ("{served}", count.served),
            ("{failed}", count.failed),
            ("{waiting}", count.waiting),
            ("{total}", count.total()),
        ];

        // Without a running client, the page shows no numbers.
        count.total() == 0
            || forms.iter().all(|form| {
                let expected = values
                    .iter()
                    .fold(form.to_string(), |text, (name, it)| text.replace(name, &it.to_string()));
                let texts = drawn.texts().map(|it| it.replace(',', ""));
                texts.filter(|it| words(it) == words(&expected)).all(|it| {
                    unseen.retain(|other| other != form);
                    it == expected
                })
            })
    });

    assert!(unseen.is_empty(), "never drawn: {unseen:?}");
}

/// Injects a fault into any node, presses one of the lab's buttons, or repairs everything.
fn disturb(session: &mut Session, rng: &mut Rng, may_repair: bool) {
    let mut below = |count: usize| rng.below(count as u64) as usize;
    let scene = session.scene();
    let mut others: Vec<_> = scene.nodes.iter().map(|it| it.id).collect();
    let node = others.remove(below(others.len()));

    let buttons = suggested_actions(session.lab(), &scene);
    let inputs = match below(if may_repair { 14 } else { 8 }) {
        0..2 if !buttons.is_empty() => buttons[below(buttons.len())].inputs.to_vec(),
        0..3 => vec![Input::Crash(node)],
        3 => vec![Input::Pause(node)],
        4 => vec![Input::Cut(node, others[below(others.len())])],
        5 => vec![Input::Partition(vec![vec![node], others])],
        6 | 7 => session.input_of(&format!("slow {node} 200ms")).into_iter().collect(),
        _ => search::healing(session.run(), session.setup()),
    };

    for input in inputs {
        // An input that does not apply, such as pausing a crashed node, is refused.
        let _ = session.act(input);
    }
}
