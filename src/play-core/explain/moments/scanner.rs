//! Plays a copy of a run, instant by instant, and collects its moments.

use std::collections::BTreeSet;
use std::rc::Rc;

use faultline_sim::faults::FaultStage;
use faultline_sim::{Cause, Scene, Step, Time};

use super::turns::{Kind, Rules, Turn};
use super::{INTERVAL, Moment, sentences};
use crate::Session;
use crate::explain::chain::incident_chain;
use crate::explain::faults::Fault;
use crate::explain::headline::CheckedHeadline;
use crate::explain::press::Presses;

pub(super) struct Scanner {
    copy: Session,
    /// The time of the action with which the scan began, or zero.
    pub start: Time,
    pub found: Vec<Moment>,
    presses: Presses,
    /// The claim and the chain's reached stages at the latest check.
    claim: &'static str,
    stages: Vec<FaultStage>,
    /// The claims and turning points since the last action.
    known_claims: BTreeSet<&'static str>,
    known_kinds: BTreeSet<Kind>,
    /// The latest moment's turning point, if others may still join it.
    group: Option<Turn>,
    rules: Rules,
}

impl Scanner {
    pub fn new(session: &Session, start: Time) -> Scanner {
        let mut copy = session.copy();
        copy.seek_step(copy.marks().between(start, start).start);
        let (found, presses, claim, stages, known_claims, known_kinds, group) = Default::default();
        let mut scanner = Scanner {
            copy,
            start,
            found,
            presses,
            claim,
            stages,
            known_claims,
            known_kinds,
            group,
            rules: Rules::of(session.lab()),
        };
        scanner.examine(start);
        scanner
    }

    pub fn clock(&self) -> Time {
        self.copy.clock()
    }

    /// Scans until the moments up to `limit` are final, or the first one that is wanted.
    pub fn scan(&mut self, limit: Time, is_wanted: impl Fn(&Moment) -> bool) {
        loop {
            let wanted = self.found.iter().find(|it| is_wanted(it));
            let now = self.clock();
            if now >= wanted.map_or(limit, |it| it.time) + INTERVAL {
                return;
            }
            let tick = Time((now.0 + 1).next_multiple_of(INTERVAL.us()));
            self.examine(self.copy.next_at().map_or(tick, |next| next.min(tick)));
            if self.clock() == now {
                return;
            }
        }
    }

    /// Plays the next instant, and records its moment if it has one.
    fn examine(&mut self, time: Time) {
        let first = self.copy.position();
        self.copy.play_through(time);
        let marks = self.copy.marks().range(first..self.copy.position());
        let turning = Vec::from_iter(marks.filter(|(_, it)| it.turning).map(|(index, _)| index));
        let steps = Vec::from_iter(turning.into_iter().filter_map(|it| self.copy.step_at(it)));
        let (actions, events): (Vec<_>, Vec<_>) =
            steps.iter().partition(|it| matches!(it.cause, Cause::Input { .. }));
        let action = actions.first().and_then(|step| self.begin_action(step));
        let caption = sentences::caption(&self.copy);
        let turns = events.into_iter().filter(|step| self.add_turn(step)).count();
        let turn = self
            .group
            .as_ref()
            .filter(|_| turns > 0)
            .map(|it| sentences::turning_point(&self.copy, it));
        let has_news = turn.is_some() || steps.iter().any(|it| !it.faults.is_empty());
        let is_fixed = action.is_some() || caption.is_some();
        if !is_fixed && !has_news && !time.0.is_multiple_of(INTERVAL.us()) {
            return;
        }
        let scene = self.copy.run().outline();
        let (claim, stage) = (self.new_claim(&scene), self.new_stage(&scene));
        let may_be_joined = turn.is_some() && !is_fixed;
        if let Some(headline) = caption.or(turn).or(claim).or(action).or(stage) {
            self.group.take_if(|_| !may_be_joined);
            self.found.push(Moment { time, headline });
        }
    }

    /// Forgets what has been seen, and returns the action's sentence.
    fn begin_action(&mut self, step: &Step) -> Option<CheckedHeadline> {
        if let Some(presses) = self.presses.updated(&self.copy) {
            self.presses = presses;
        }
        let inputs = &self.presses.at_step(step.index)?.inputs;
        let before = self.copy.run_before(&inputs[0]);
        self.claim = CheckedHeadline::of(self.copy.lab(), &*before, &before.outline()).id;
        (self.known_claims, self.known_kinds, self.group) = Default::default();
        Some(sentences::action(&self.copy, step, inputs))
    }

    /// Makes a step the latest turning point if its kind is new, or if it joins the latest moment.
    fn add_turn(&mut self, step: &Rc<Step>) -> bool {
        let Some(mut turn) = self.rules.turn(step, self.copy.run()) else { return false };
        if let Some(earlier) = self.group.take_if(|it| turn.joins(it)) {
            self.found.pop_if(|it| it.time == earlier.step.time);
            turn.nodes.extend(earlier.nodes);
        } else if !self.known_kinds.insert(turn.kind.clone()) {
            return false;
        }
        self.group = Some(turn);
        true
    }

    fn new_claim(&mut self, scene: &Scene) -> Option<CheckedHeadline> {
        let headline = CheckedHeadline::of(self.copy.lab(), self.copy.run(), scene);
        let has_changed = std::mem::replace(&mut self.claim, headline.id) != headline.id;
        (has_changed && headline.is_labs_own() && self.known_claims.insert(headline.id))
            .then_some(headline)
    }

    fn new_stage(&mut self, scene: &Scene) -> Option<CheckedHeadline> {
        let faults = Fault::all(self.copy.setup(), scene, &self.presses);
        let chain = incident_chain(self.copy.lab(), scene, &faults);
        let reached = chain.iter().filter(|it| it.is_reached);
        let known =
            std::mem::replace(&mut self.stages, reached.clone().map(|it| it.stage).collect());
        Some(sentences::stage(reached.rev().find(|it| !known.contains(&it.stage))?, scene))
    }
}
