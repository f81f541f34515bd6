//! How a story is played: slow where something happens, quick in between, and neither too short nor too long.

use crate::runner::{Limits, Player, Turn};
use faultline_sim::{Cause, Span, Time};

use super::Session;

/// A story is on screen for so long, in microseconds.
const LEAST: u64 = 20_000_000;
const MOST: u64 = 50_000_000;
/// After so much of that something is done, at the latest.
const PRELUDE: u64 = 4_000_000;
/// After each event that matters, time runs for so long as slowly as an eye can follow.
const SLOW: u64 = 1_200_000;
/// What is then left until the next event takes no longer than this.
const QUICK: u64 = 1_300_000;
/// A story with more steps takes too long to look through before it is shown.
const STEPS_MAX: u64 = 60_000;

/// How much time on screen each part of a run gets.
#[derive(Clone, Debug, PartialEq)]
pub struct Rhythm {
    parts: Vec<Part>,
    /// The script's actions, each with its time.
    actions: Vec<(Time, String)>,
}

/// A part of a run, and its time on screen in microseconds.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Part {
    from: Time,
    until: Time,
    on_screen: u64,
}

impl Rhythm {
    /// Returns when the script ends.
    pub fn end(&self) -> Time {
        self.parts.last().map_or(Time::ZERO, |part| part.until)
    }

    /// Returns the script's actions in its own words, each with its time.
    pub fn actions(&self) -> &[(Time, String)] {
        &self.actions
    }

    /// The simulated time that passes from `now` on while so much time passes on screen. Nothing when the story is
    /// over.
    pub fn passes(&self, now: Time, on_screen: Span) -> Option<Span> {
        let to_come = self.parts.partition_point(|part| part.until <= now);
        let (mut at, mut left) = (now, on_screen.us());
        for part in &self.parts[to_come..] {
            let rest = part.on_screen - part.on_screen_until(at);
            if rest > left {
                return Some((at + part.passes(left)).since(now));
            }
            (at, left) = (part.until, left - rest);
        }
        (at > now).then(|| at.since(now))
    }

    /// The simulated time that passes in a second on screen, on average.
    pub fn mean(&self) -> Span {
        let until = self.end();
        let seconds = self.on_screen(until).us().div_ceil(1_000_000);
        Span(until.since(Time::ZERO).us() / seconds.max(1))
    }

    /// The time on screen from the beginning to this moment.
    pub fn on_screen(&self, until: Time) -> Span {
        let begun = self.parts.iter().filter(|part| part.from < until);
        Span(begun.map(|part| part.on_screen_until(until.min(part.until))).sum())
    }
}

impl Part {
    fn on_screen_until(&self, time: Time) -> u64 {
        self.on_screen * time.since(self.from).us() / self.until.since(self.from).us()
    }

    fn passes(&self, on_screen: u64) -> Span {
        Span(self.until.since(self.from).us() * on_screen / self.on_screen.max(1))
    }
}

impl Session {
    /// How to play the script that is followed, from the beginning to its end. Nothing, if none is, or if it is very
    /// long. It is played ahead to see.
    pub fn rhythm(&self) -> Option<Rhythm> {
        let limits = Limits { steps: STEPS_MAX, ..Limits::default() };
        let mut player = Player::new(self.followed()?, limits, true).ok()?;
        let (mut moments, mut first_act) = (Vec::new(), None);
        let mut actions = Vec::new();
        while let Some(turn) = player.turn() {
            let Turn::Step { step, .. } = turn else { continue };
            if let Cause::Input { input, .. } = &step.cause {
                actions.push((step.time, input.to_string()));
            }
            if step.time > Time::ZERO && step.is_turning_point() {
                moments.push(step.time);
                if first_act.is_none() && matches!(step.cause, Cause::Input { .. }) {
                    first_act = Some(step.time);
                }
            }
        }
        if player.run().next_step() == STEPS_MAX {
            return None;
        }
        let end = player.run().now();
        moments.push(end);
        let spread = Span(end.since(Time::ZERO).us() * 1_000_000 / LEAST);
        let mut parts = parts(&moments, self.tempo().unwrap_or(spread));
        let acts = parts.partition_point(|part| Some(part.until) <= first_act);
        let (before, after) = parts.split_at_mut(acts);
        stretch(before, 0, PRELUDE);
        let begun = lasts(before);
        stretch(after, LEAST - begun, MOST - begun);
        (!parts.is_empty()).then_some(Rhythm { parts, actions })
    }
}

/// What lies between the moments, with `tempo` as the simulated time that an eye can follow in a second.
fn parts(moments: &[Time], tempo: Span) -> Vec<Part> {
    let tempo = tempo.us().max(1);
    let mut parts = Vec::new();
    let mut from = Time::ZERO;
    for &until in moments.iter().filter(|time| **time > Time::ZERO) {
        let on_screen = until.since(from).us() * 1_000_000 / tempo;
        if on_screen > SLOW + QUICK {
            let slow = from + Span(tempo * SLOW / 1_000_000);
            parts.push(Part { from, until: slow, on_screen: SLOW });
            parts.push(Part { from: slow, until, on_screen: QUICK });
        } else if until > from {
            parts.push(Part { from, until, on_screen });
        }
        from = until;
    }
    parts
}

fn lasts(parts: &[Part]) -> u64 {
    parts.iter().map(|part| part.on_screen).sum()
}

/// Gives these parts together at least and at most so much time on screen, each its share.
fn stretch(parts: &mut [Part], least: u64, most: u64) {
    let all = lasts(parts);
    let wanted = all.clamp(least, most);
    for part in parts {
        part.on_screen = part.on_screen * wanted / all.max(1);
    }
}
