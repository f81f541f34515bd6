//! Derives questions from runs. A trap is the first step at which a seeded bug changes a run, and a look-alike is a
//! similar step at which the bug's choice is right.
//!
//! A trap's choices must differ, and only the bug may lead to the harm. Two times in three, the second question is the most
//! similar look-alike. The two never follow each other: in a round with one mistake, the page puts a question about
//! another between them, which is neither graded nor printed.

use std::rc::Rc;

use faultline_kit::{Lab, Run};
use faultline_play::script::run::{PlaybackEvent, ScriptPlayer};
use faultline_play::{Limits, Script};
use faultline_sim::practice::Facts;
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{StepIndex, Time};

use super::{Book, BugEffect, Mistake, PracticeQuestion, Trap, situation};
use crate::shuffle::shuffled;

/// After this many draws without a question, the draws are fixed ones that the tests cover.
const DRAWS_MAX: usize = 20;
const STEPS_MAX: StepIndex = 20_000;

/// A decision in a correct run.
#[derive(Clone)]
struct Sighting {
    script: Rc<Script>,
    step: StepIndex,
    time: Time,
    facts: Facts,
    choice: usize,
}

pub(super) struct Deriver<'a> {
    lab: &'static Lab,
    book: &'a Book,
    rng: Rng,
    /// The candidates for look-alikes.
    seen: Vec<Sighting>,
}

impl<'a> Deriver<'a> {
    pub fn new(lab: &'static Lab, book: &'a Book, rng: Rng) -> Deriver<'a> {
        let mut deriver = Deriver { lab, book, rng, seen: Vec::new() };
        deriver.survey();
        deriver
    }

    /// Returns a trap and another question. That is sometimes a trap too, so that guessing the opposite does not pay.
    pub fn pair(&mut self, mistake: Mistake) -> Option<[PracticeQuestion; 2]> {
        let (first, trap) = self.persist(|it| it.trap(mistake))?;
        let (second, other) = match self.rng.below(3) {
            0 => self
                .persist(|it| it.trap(mistake).filter(|it| distance(&it.0.facts, &first.facts) > 0))
                .map(|(it, trap)| (it, Some(trap)))?,
            _ => (self.persist(|it| it.look_alike(&first.facts, trap.choice))?, None),
        };

        Some([(first, Some(trap)), (second, other)].map(|(it, trap)| PracticeQuestion {
            mistake,
            decision: self.book.decision(mistake.decision).clone(),
            script: Rc::unwrap_or_clone(it.script),
            step: it.step,
            time: it.time,
            facts: it.facts,
            answer: it.choice,
            trap,
        }))
    }

    fn persist<T>(&mut self, draw: impl Fn(&mut Self) -> Option<T>) -> Option<T> {
        (0..DRAWS_MAX).find_map(|_| draw(self)).or_else(|| {
            self.rng = Rng::new(0, Purpose::Outside(0), 0);
            (0..DRAWS_MAX).find_map(|_| draw(self))
        })
    }

    /// Collects the decisions in one correct run of each situation.
    fn survey(&mut self) {
        for (_, lines) in &self.book.situations {
            let script = Rc::new(situation::draw(lines, self.lab, &mut self.rng));
            let mut player = start(&script, false);
            while let Some(decision) = self.advance(&mut player, &script) {
                self.seen.extend(decision);
            }
        }
        self.seen = shuffled(self.seen.drain(..), &mut self.rng);
    }

    fn look_alike(&mut self, trap: &Facts, tempting: usize) -> Option<Sighting> {
        let fitting = self
            .seen
            .iter()
            .filter(|it| (it.facts.decision, it.choice) == (trap.decision, tempting));

        let closest = fitting.min_by_key(|it| distance(&it.facts, trap)).cloned();
        match &closest {
            Some(used) => self.seen.retain(|it| it.facts != used.facts),
            None => self.survey(),
        }
        closest
    }

    fn trap(&mut self, mistake: Mistake) -> Option<(Sighting, Trap)> {
        let (_, lines) = self.book.situations.iter().find(|it| it.0 == mistake.id)?;
        let script = Rc::new(situation::draw(lines, self.lab, &mut self.rng));
        let mut good = start(&script, false);
        let mut bad = start(&mistake.seeded_into(&script), false);
        let sighting = loop {
            let sighting = self.advance(&mut good, &script)?;
            bad.advance()?;
            let [one, other] = [good.run(), bad.run()].map(|it| (it.now(), it.last_rules()));
            if one != other {
                break sighting.filter(|it| it.facts.decision == mistake.decision)?;
            }
            self.seen.extend(sighting);
        };

        let choice =
            self.choice(mistake.decision, bad.run()).filter(|it| *it != sighting.choice)?;
        for player in [&mut good, &mut bad] {
            while player.advance().is_some() {}
        }
        Some((sighting, Trap { choice, harm: harm(mistake.measure, good.run(), bad.run())? }))
    }

    /// Plays one event or line, and returns its decision if it has one. Returns `None` at the end.
    fn advance(&self, player: &mut ScriptPlayer, script: &Rc<Script>) -> Option<Option<Sighting>> {
        let facts = player.run().next_facts();
        let step = player.run().next_step();
        let is_event = matches!(
            player.advance()?,
            PlaybackEvent::UnrecordedStep | PlaybackEvent::Step { scripted: None, .. }
        );

        Some(facts.filter(|_| is_event).and_then(|facts| {
            let choice = self.choice(facts.decision, player.run())?;
            Some(Sighting { script: script.clone(), step, time: player.run().now(), facts, choice })
        }))
    }

    fn choice(&self, decision: &str, run: &dyn Run) -> Option<usize> {
        self.book
            .decision(decision)
            .choices
            .iter()
            .position(|(rules, _)| rules.iter().any(|it| run.has_fired(it)))
    }
}

pub(super) fn start(script: &Script, is_recorded: bool) -> ScriptPlayer {
    ScriptPlayer::new(script, Limits { steps: STEPS_MAX, ..Limits::default() }, is_recorded)
        .expect("a situation has a valid setup")
}

/// Returns the harm that only the run with the bug has.
pub(super) fn harm(measure: &str, good: &dyn Run, bad: &dyn Run) -> Option<BugEffect> {
    let figure = |run: &dyn Run| Some(run.metrics().iter().find(|it| it.name == measure)?.value);
    if let Some((with, without)) = figure(bad).zip(figure(good)) {
        return (with >= without + without.div_ceil(10).max(3))
            .then_some(BugEffect::Worse { with, without });
    }

    let broken_at = |run: &dyn Run| {
        let violation = run.violations().iter().find(|it| it.invariant == measure);
        violation.map(|it| it.time).or((run.holds(measure) == Some(false)).then(|| run.now()))
    };
    if broken_at(good).is_none() { broken_at(bad).map(BugEffect::At) } else { None }
}

/// Counts the displayed values that differ.
fn distance(one: &Facts, other: &Facts) -> usize {
    let fields = one.event.iter().zip(&other.event).chain(one.memory.iter().zip(&other.memory));
    fields.filter(|(one, other)| one != other).count() + usize::from(one.panel != other.panel)
}
