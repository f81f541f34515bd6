//! Random schedules of the faults that an assignment's script contains.
//!
//! A schedule is a series of rounds, in each of which a few faults overlap. Every round ends with everything repaired.

use std::collections::VecDeque;
use std::mem::discriminant;

use faultline_kit::Run;
use faultline_play::script::{Action, values};
use faultline_sim::rng::{Purpose, Rng, mix};
use faultline_sim::{Cause, Input, NodeId, Span, Step, Time};

use crate::lesson::judging::judge::latest_goal_deadline;
use crate::lesson::{Criterion, Task, Variation};

/// The lab's goals that must hold once the faults are over.
pub(crate) const RECOVERY_GOALS: [&str; 7] =
    ["agreed", "available", "covered", "delivered", "served", "settled", "working"];
/// How long they must then hold.
const RECOVERED_FOR: Span = Span::from_secs(2);
/// The longest short fault.
const SHORT: Span = Span::from_ms(1_500);
/// The longest schedule.
const STORY_MAX: Span = Span::from_secs(600);
/// How much earlier a fault may strike, and how soon after the answer.
const HASTE_MAX: Span = Span::from_ms(400);
const REACTION_MS_MAX: u64 = 80;
/// One run in this many plays the script.
const RUNS_PER_SCRIPTED_RUN: u64 = 4;
/// How often in a row a node crashes between a `send` and the `save` that follows it.
const INTERRUPTED_SAVES_MAX: u32 = 12;

/// Returns whether one of the lab's goals must hold even during this fault.
fn holds_during(goal: &str, fault: &Input) -> bool {
    match goal {
        "available" => !matches!(fault, Input::Link(..) | Input::Pause(_)),
        // An extra order holds up a handler that is waiting.
        "answered" if let Input::Command(node, _) = fault => !node.is_client(),
        "answered" => !matches!(fault, Input::Crash(_) | Input::Pause(_)),
        goal => goal == "tolerant",
    }
}

/// The line `recover within 5s`, which may end in `from run 15`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Recovery {
    /// How soon after the last fault the goals must hold.
    pub within: Span,
    /// All runs before this one play the script. They are counted from 1.
    pub first_run: u64,
    /// The number of `vary` lines above this line.
    pub variations_before: usize,
}

impl Recovery {
    /// Parses the words after `recover within`.
    pub fn parse(words: &str, variations_before: usize) -> Result<Recovery, String> {
        let words = words.to_lowercase();
        let (span, run) = words.split_once(" from run ").unwrap_or((&words, "1"));
        Ok(Recovery {
            within: values::span(span, "")?,
            first_run: values::whole(run)?,
            variations_before,
        })
    }

    /// Returns whether the run with this offset from the assignment's seed has a random schedule.
    pub fn applies_to(&self, offset: u64) -> bool {
        offset + 1 >= self.first_run && !offset.is_multiple_of(RUNS_PER_SCRIPTED_RUN)
    }
}

/// The inputs of one run that have not been applied yet.
#[derive(Default)]
pub struct RandomFaults {
    inputs: VecDeque<(Time, Input)>,
    /// Nodes that crash whenever they are saving: during which time, and how many more times.
    fragile: Vec<(NodeId, std::ops::Range<Time>, u32)>,
}

impl RandomFaults {
    /// Replaces a task's script, after its first `kept` lines, with a schedule that starts at `begin`, and adapts its
    /// goals. The schedule's length grows with `offset`, so that most mistakes show in a short run.
    pub(crate) fn replace_script(
        task: &mut Task,
        variations: &[Variation],
        (kept, begin): (usize, Time),
        recovery: Recovery,
        offset: u64,
    ) -> RandomFaults {
        let mut rng = Rng::new(task.background_script.setup.seed, Purpose::Outside(47), 0);
        let lines = task.background_script.lines.split_off(kept);
        let inputs: Vec<_> = lines
            .iter()
            .filter_map(|line| match &line.act {
                Action::Input(template) => template.fixed(),
                _ => None,
            })
            .collect();

        let mut kinds = fault_kinds(&inputs);
        // One kind of fault can hide the effect of another, as a restart does for a stuck timer.
        while kinds.len() > 2 && rng.below(3) > 0 {
            kinds.remove(rng.below(kinds.len() as u64) as usize);
        }

        let story = latest_goal_deadline(task)
            .map_or(SHORT, |end| end.max(begin).since(begin))
            .min(STORY_MAX);
        let end = begin + SHORT + Span(story.us() / (task.seeds + 1) * offset);

        // The program starts undisturbed.
        let mut schedule = RandomFaults::default();
        let mut now = begin + SHORT;
        while now < end && !kinds.is_empty() {
            let start = now + HASTE_MAX + brief(&mut rng);
            let long = Span(story.us() / 10) + up_to(Span(story.us() / 10), &mut rng);
            // A schedule has short faults that overlap, long faults alone, or long faults with short ones during them.
            let (length, others) = match offset % RUNS_PER_SCRIPTED_RUN {
                1 => (brief(&mut rng), rng.below(4)),
                2 => (long, 0),
                _ => (long, rng.below(4 + long.us() / HASTE_MAX.us())),
            };

            for index in 0..=others {
                let kind = pick(&kinds, &mut rng);
                let fault = with_other_nodes(pick(kind, &mut rng), variations, &mut rng);

                // The first fault lasts for the whole round.
                let from = if index == 0 { start } else { start + up_to(length, &mut rng) };
                let to = from + if index == 0 { length } else { brief(&mut rng) };
                if let Input::Crash(node) = fault {
                    schedule.fragile.push((node, start..to + SHORT, INTERRUPTED_SAVES_MAX));
                }

                // A short fault must not end the round's first one.
                let is_new = |it: &Input| {
                    !schedule.inputs.iter().any(|(time, other)| *time > to && other == it)
                };
                let repair = repair(&fault, &inputs).filter(is_new).map(|it| (to, it));
                schedule.inputs.extend([(from, fault)].into_iter().chain(repair));
                now = now.max(to);
            }
        }

        schedule.inputs.make_contiguous().sort_by_key(|(time, _)| *time);
        schedule.fragile.iter_mut().for_each(|(_, during, _)| during.end = during.end.min(now));
        schedule.adapt_goals(task, now + recovery.within);
        schedule
    }

    /// Extends the invariants to the whole run, and drops the goals that depend on the script's story.
    fn adapt_goals(&self, task: &mut Task, recovered: Time) {
        let end = recovered + RECOVERED_FOR;
        task.time = None;
        for goal in &mut task.goals {
            let name = goal.criterion.lab_goal().unwrap_or_default();
            let is_lasting =
                !self.inputs.is_empty() && self.inputs.iter().all(|(_, it)| holds_during(name, it));
            goal.criterion = match goal.criterion.clone() {
                Criterion::Unviolated(_) => Criterion::Unviolated(end),
                Criterion::Upheld(names, _) => Criterion::Upheld(names, end),
                Criterion::During(it, from, _) if is_lasting => {
                    Criterion::During(it, from.min(recovered), end)
                }
                Criterion::During(it, ..) if RECOVERY_GOALS.contains(&name) => {
                    Criterion::During(it, recovered, end)
                }
                _ => Criterion::Given(true),
            };
        }
    }

    /// Brings the next fault forward if its node has just answered a message, because that is when a fault does harm.
    pub fn observe(&mut self, step: &Step) {
        if let Some((time, fault)) = self.inputs.front_mut()
            && *time < step.time + HASTE_MAX
            && matches!(step.cause, Cause::Deliver(_))
            && !step.sent.is_empty()
            && fault.is_fault()
            && nodes_of(fault).first().map(|it| **it) == step.node
        {
            *time = (*time).min(step.time + Span::from_ms(mix(step.index) % REACTION_MS_MAX));
        }
    }

    pub(crate) fn next_time(&self) -> Option<Time> {
        self.inputs.front().map(|(time, _)| *time)
    }

    /// Returns the input that is due now. `is_idle` says that no event is left at this instant.
    pub(crate) fn take_due(&mut self, run: &dyn Run, is_idle: bool) -> Option<Input> {
        let now = run.now();
        if is_idle {
            return self.inputs.pop_front_if(|(time, _)| *time <= now).map(|(_, input)| input);
        }

        let mut fragile =
            self.fragile.iter_mut().filter(|(_, during, left)| *left > 0 && during.contains(&now));
        let (node, _, left) = fragile.find(|(node, ..)| run.find("saving") == Some(*node))?;
        *left -= 1;
        self.inputs.push_front((now, Input::Restart(*node)));
        Some(Input::Crash(*node))
    }
}

/// Returns the distinct faults among the inputs, grouped by their kind. The clients stay active.
fn fault_kinds(inputs: &[&Input]) -> Vec<Vec<Input>> {
    let mut kinds: Vec<Vec<Input>> = Vec::new();
    let is_fault = |input: &&Input| match input {
        Input::Crash(node) | Input::Pause(node) | Input::Link(node, ..) => !node.is_client(),
        Input::Command(node, _) => node.is_client(),
        _ => matches!(
            input,
            Input::Cut(..) | Input::Partition(_) | Input::Fault(..) | Input::Skew(..)
        ),
    };

    for input in inputs.iter().copied().filter(is_fault) {
        match kinds.iter_mut().find(|kind| discriminant(&kind[0]) == discriminant(input)) {
            Some(kind) if kind.contains(input) => {}
            Some(kind) => kind.push(input.clone()),
            None => kinds.push(vec![input.clone()]),
        }
    }
    kinds
}

/// Returns the input that ends a fault. A lab's own fault ends with the script's command to the same node, if any.
fn repair(fault: &Input, inputs: &[&Input]) -> Option<Input> {
    Some(match *fault {
        Input::Crash(node) => Input::Restart(node),
        Input::Pause(node) => Input::Resume(node),
        Input::Cut(from, to) => Input::Heal(from, to),
        Input::Partition(_) | Input::Link(..) => Input::HealAll,
        Input::Fault(node, _) => {
            (*inputs.iter().find(|it| matches!(it, Input::Command(to, _) if *to == node))?).clone()
        }
        _ => return None,
    })
}

/// Moves a fault to other nodes, as far as the `vary` lines allow.
fn with_other_nodes(fault: &Input, variations: &[Variation], rng: &mut Rng) -> Input {
    let swaps: Vec<_> =
        variations.iter().flat_map(|it| it.swaps(|limit| rng.below(limit))).collect();
    let mut fault = fault.clone();
    for node in nodes_of(&mut fault) {
        *node = swaps.iter().find(|(old, _)| old == node).map_or(*node, |(_, new)| *new);
    }
    fault
}

fn nodes_of(fault: &mut Input) -> Vec<&mut NodeId> {
    match fault {
        Input::Crash(it)
        | Input::Pause(it)
        | Input::Skew(it, _)
        | Input::Fault(it, _)
        | Input::Command(it, _) => vec![it],
        Input::Cut(from, to) | Input::Link(from, to, _) => vec![from, to],
        Input::Partition(sides) => sides.iter_mut().flatten().collect(),
        _ => Vec::new(),
    }
}

fn pick<'a, T>(items: &'a [T], rng: &mut Rng) -> &'a T {
    &items[rng.below(items.len() as u64) as usize]
}

/// Draws a positive span in whole milliseconds.
fn up_to(most: Span, rng: &mut Rng) -> Span {
    Span::from_ms(1 + rng.below(1 + most.us() / 1_000))
}

/// Draws a span up to [`SHORT`], most often a small one.
fn brief(rng: &mut Rng) -> Span {
    up_to(up_to(SHORT, rng), rng)
}
