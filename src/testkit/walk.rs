//! Checks that every moment of a lab's walks is a short, written sentence.

use faultline_kit::Lab;
use faultline_play::explain::walk::{Moment, Source, walk};
use faultline_play::story::Story;
use faultline_play::{Script, Session};
use faultline_sim::Time;
use faultline_sim::rng::{Purpose, Rng};

use crate::cases::describe_moment;
use crate::{Suite, effort};

/// Maximum number of words in a sentence of a walk.
pub const WORDS_MAX: usize = 20;

/// Checks the walks of runs with one random fault.
pub fn no_moment_is_trace_text_or_too_long(suite: &Suite) {
    let mut wrong = Vec::new();
    for seed in 1..=effort(2, 12) {
        let (script, end) = random_run(suite.lab, seed, 1);
        let session = Session::play_script(&script).expect("the script is valid");
        wrong.extend(ill_formed(&walk(&session, end)));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Returns the moments that are trace text, are too long, or lack a value.
pub fn ill_formed(moments: &[Moment]) -> impl Iterator<Item = String> {
    let is_ill_formed = |moment: &&Moment| {
        let text = moment.headline.claim();
        moment.source == Source::Trace
            || has_long_sentence(moment)
            || text.contains(['{', '*'])
            || text.contains("  ")
            || text.contains(" .")
            || text.starts_with(' ')
    };

    moments.iter().filter(is_ill_formed).map(describe_moment)
}

/// Returns whether a sentence of the moment has more than [`WORDS_MAX`] words.
pub fn has_long_sentence(moment: &Moment) -> bool {
    let mut sentences = moment.headline.claim().split_inclusive(". ");
    let is_quotation = |it: &str| it.starts_with("A promise is broken");
    sentences.any(|it| !is_quotation(it) && it.split_whitespace().count() > WORDS_MAX)
}

/// Returns a script with `count` random faults and their repairs, and its end. Different faults may overlap.
pub fn random_run(lab: &'static Lab, seed: u64, count: usize) -> (Script, Time) {
    let mut rng = Rng::new(seed, Purpose::Outside(count as u64), 0);
    let mut lines = Vec::new();
    for _ in 0..count {
        let (fault, repair) = random_fault(lab, &mut rng);
        let start = 1_500 + rng.below(3_000);
        lines.extend([(start, fault), (start + 1 + rng.below(8_000), repair)]);
    }
    lines.sort();

    let end = lines[lines.len() - 1].0 + 25_000;
    let lines: String = lines.iter().map(|(ms, action)| format!("{ms}ms {action}\n")).collect();
    let script = format!("lab {} seed={seed}\n{lines}{end}ms stop\n", lab.id);
    (script.parse().expect("the script is valid"), Time(end * 1_000))
}

/// Returns a random fault of one node, and its repair.
fn random_fault(lab: &'static Lab, rng: &mut Rng) -> (String, String) {
    let scene = Story::opening(lab, 1).expect("the lab starts").scene();
    let mut nodes: Vec<_> = scene.nodes.iter().map(|it| it.id.to_string()).collect();
    let node = nodes.remove(rng.below(nodes.len() as u64) as usize);
    let other = nodes.remove(rng.below(nodes.len() as u64) as usize);

    match rng.below(6) {
        0 | 1 => (format!("crash {node}"), format!("restart {node}")),
        2 => (format!("pause {node}"), format!("resume {node}")),
        3 => (format!("slow {node} 400ms"), format!("slow {node} 0s")),
        4 if nodes.len() > 1 => {
            (format!("partition {node} {other} | {}", nodes.join(" ")), "heal all".into())
        }
        _ => (format!("partition {node} | {other} {}", nodes.join(" ")), "heal all".into()),
    }
}
