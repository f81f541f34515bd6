//! Varies the times and target nodes of an assignment's faults from seed to seed, so that a program cannot pass by
//! hard-coding them.

use faultline_play::script::{Trigger, read_condition, read_line, values};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{NodeId, Span, Time};

use crate::lesson::{Assignment, Criterion, Task};

/// A `vary` line of an assignment.
#[derive(Clone, Debug, PartialEq)]
pub enum Variation {
    /// Delays everything from this time on, including the goals. The seed selects the delay, which is at most this
    /// span.
    Delay(Time, Span),
    /// These nodes exchange their roles in the script and the goals.
    Nodes(Vec<NodeId>),
}

impl Variation {
    /// Returns each node with the node that takes its role. `below` draws a random number.
    pub(crate) fn swaps(&self, mut below: impl FnMut(u64) -> u64) -> Vec<(NodeId, NodeId)> {
        let Variation::Nodes(nodes) = self else { return Vec::new() };
        let mut left = nodes.clone();
        nodes.iter().map(|node| (*node, left.remove(below(left.len() as u64) as usize))).collect()
    }

    /// Parses the words after `vary`: `5s by 3s`, or `n1 n2 n3`.
    pub(crate) fn parse(words: &str) -> Result<Variation, String> {
        if let Some((time, span)) = words.to_lowercase().split_once(" by ") {
            return Ok(Variation::Delay(values::time(time, "")?, values::span(span, "")?));
        }

        let names = words.split([' ', ',']).filter(|name| !name.is_empty());
        let mut nodes: Vec<NodeId> =
            names.map(values::node).collect::<Result<_, _>>().unwrap_or_default();
        nodes.sort();
        nodes.dedup();

        if nodes.len() < 2 {
            return Err(
                "expected `vary 5s by 3s`, or two or more nodes as in `vary n1 n2 n3`".into()
            );
        }
        Ok(Variation::Nodes(nodes))
    }
}

/// Returns the task with an assignment's variations applied. The task's seed selects the delays and the node swaps.
pub(crate) fn apply_variations(mut task: Task, assignment: &Assignment) -> Task {
    let seed = task.background_script.setup.seed;
    let lab = task.background_script.setup.lab();
    let mut draws = 0;
    let mut below = |limit: u64| {
        draws += 1;
        Rng::new(seed, Purpose::Outside(46), draws).below(limit)
    };
    let mut delays = Vec::new();

    let mut swaps = Vec::new();
    for (index, variation) in assignment.variations.iter().enumerate() {
        // A `recover` line uses up a draw. The marks of submitted programs depend on that.
        if assignment.recovery.is_some_and(|it| it.variations_before == index) {
            below(1);
        }

        match variation {
            Variation::Delay(from, most) => {
                delays.push((*from, Span::from_ms(below(most.us() / 1_000 + 1))));
            }
            Variation::Nodes(_) => swaps.extend(variation.swaps(&mut below)),
        }
    }

    let delay = |time: &mut Time| {
        let delays = delays.iter().filter(|(from, _)| from <= time);
        *time = delays.fold(*time, |time, (_, delay)| time + *delay);
    };

    // Returns `None` for a text that names none of the nodes.
    let swap = |text: String| {
        let word = |word: &str| {
            let name = word.trim_end_matches(':');
            let swapped = swaps.iter().find(|(old, _)| old.to_string() == name);
            swapped.map_or(word.to_string(), |(_, new)| word.replace(name, &new.to_string()))
        };
        Some(text.split(' ').map(word).collect::<Vec<_>>().join(" ")).filter(|new| *new != text)
    };

    for line in &mut task.background_script.lines {
        if let Some(Ok(swapped)) = swap(line.to_string()).map(|text| read_line(&text, lab)) {
            line.trigger = swapped.trigger;
            line.act = swapped.act;
        }
        if let Trigger::At(time) = &mut line.trigger {
            delay(time);
        }
    }

    for goal in &mut task.goals {
        if let Criterion::Holds(condition, _) | Criterion::During(condition, ..) =
            &mut goal.criterion
            && let Some(Ok(swapped)) =
                swap(condition.to_string()).map(|it| read_condition(&it, lab))
        {
            *condition = swapped;
        }

        match &mut goal.criterion {
            Criterion::During(_, begin, end) => [begin, end].into_iter().for_each(delay),
            Criterion::Unviolated(end) | Criterion::Upheld(_, end) => delay(end),
            _ => {}
        }
    }

    task.time =
        task.time.map(|limit| delays.iter().fold(limit, |limit, (_, delay)| limit + *delay));
    task
}
