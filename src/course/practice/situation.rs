//! Turns a situation and random draws into a script.

use faultline_kit::Lab;
use faultline_play::script::{Script, read_with};
use faultline_sim::rng::Rng;

use crate::shuffle::shuffled;

/// The placeholders for different nodes. A situation that goes up to the third has the nodes n1 to n3.
const NODES: [&str; 5] = ["{a}", "{b}", "{c}", "{d}", "{e}"];

pub(super) fn draw(lines: &[&str], lab: &'static Lab, rng: &mut Rng) -> Script {
    let mut text = lines.join("\n");
    let count = NODES.iter().rposition(|it| text.contains(it)).map_or(0, |last| last + 1);
    for (name, number) in NODES.iter().zip(shuffled(1..=count, rng)) {
        text = text.replace(name, &format!("n{number}"));
    }

    let text = replace(&text, |range| {
        let (low, high) = range.split_once("..")?;
        let low: u64 = low.parse().ok()?;
        let high: u64 = high.parse().ok()?;
        Some(low + rng.below(high - low + 1))
    });

    let repeated = text.lines().map(|line| {
        let repetition =
            line.split_once("x ").and_then(|(count, rest)| Some((count.parse().ok()?, rest)));
        let (count, line) = repetition.unwrap_or((1, line));
        (line.replace("; ", "\n") + "\n").repeat(count)
    });

    let mut counter = 1..;
    let text = replace(&repeated.into_iter().collect::<String>(), |_| counter.next());
    let mut script = read_with(&text, &[lab]).unwrap_or_else(|why| panic!("{why}:\n{text}"));
    script.setup.seed = rng.below(1_000_000);
    script
}

/// Replaces each placeholder for which `value` has a number.
fn replace(text: &str, mut value: impl FnMut(&str) -> Option<u64>) -> String {
    let filled = text.split_inclusive('}').map(|piece| {
        let number = piece
            .split_once('{')
            .and_then(|(before, name)| Some((before, value(name.trim_end_matches('}'))?)));
        number.map_or(piece.into(), |(before, number)| format!("{before}{number}"))
    });
    filled.collect()
}
