//! Plays a copy of a run, instant by instant, and collects its moments.
//!
//! A later decision can add an earlier cause, so news becomes moments only at the next action or after a long silence.

use std::collections::BTreeSet;

use faultline_sim::decision::Decision;
use faultline_sim::faults::FaultStage;
use faultline_sim::{Input, NodeId, Scene, StepIndex, Time};

use super::decisions::Decisions;
use super::news::{News, into_moments};
use super::{INTERVAL, Moment, OUTCOME_DELAY, Source, sentences};
use crate::explain::headline::CheckedHeadline;
use crate::{CHANGE_MAX, Mark, MarkKind, Recorded, STEPS_PER_MOVE_MAX, Session};

pub(super) struct Scanner {
    copy: Session,
    /// The time of the action with which the scan began, or zero.
    pub start: Time,
    /// The time beyond which the run is not played, if any.
    end: Option<Time>,
    /// The moments that are final, in order.
    pub found: Vec<Moment>,
    /// The news that is not final, except for the decisions.
    news: Vec<News>,
    /// The time and the position of the latest news, until that is final.
    latest_news: Option<(Time, StepIndex)>,
    decisions: Decisions,
    since_action: SinceAction,
}

/// The state of the walk since the last action.
#[derive(Default)]
struct SinceAction {
    time: Time,
    /// The node that the action has restarted or given a command, if it did nothing else.
    addressee: Option<NodeId>,
    /// The id of the headline at the latest check.
    headline: &'static str,
    /// The ids of the claims and of the facts about users.
    ids: BTreeSet<&'static str>,
    /// The rules of each notable change, in a lab without sentences.
    traced: BTreeSet<Vec<&'static str>>,
}

/// A step that has just been played.
struct Event {
    step: StepIndex,
    mark: Mark,
    decisions: Vec<Decision>,
}

impl Scanner {
    pub fn new(session: &Session, start: Time, end: Option<Time>) -> Scanner {
        let mut copy = session.copy();
        copy.seek_step(copy.marks().between(start, start).start);

        let mut scanner = Scanner {
            copy,
            start,
            end,
            found: Vec::new(),
            news: Vec::new(),
            latest_news: None,
            decisions: Decisions::new(session.lab()),
            since_action: SinceAction { time: start, ..SinceAction::default() },
        };
        scanner.examine(start);
        scanner
    }

    pub fn clock(&self) -> Time {
        self.copy.clock()
    }

    /// Scans until the moments up to `limit` are final, or until the latest final one is enough.
    pub fn scan(&mut self, limit: Time, is_enough: impl Fn(&Moment) -> bool) {
        while !self.found.last().is_some_and(&is_enough) && !self.is_final(limit) {
            let now = self.clock();
            let tick = Time((now.0 + 1).next_multiple_of(INTERVAL.us()));
            let next = [self.copy.next_at(), self.end].into_iter().flatten().fold(tick, Time::min);
            if next > now {
                self.examine(next);
            }

            // The run has ended.
            if self.clock() == now {
                self.check_users(&self.copy.run().outline(), None);
                return self.finish(None);
            }
        }
    }

    /// Returns whether no moment up to `time` can be added any more.
    fn is_final(&self, time: Time) -> bool {
        let is_quiet =
            self.latest_news.is_none() && self.clock() >= time + OUTCOME_DELAY + INTERVAL;
        is_quiet || self.since_action.time > time
    }

    /// Returns the state at a time that has been scanned.
    pub fn outcome_at(&self, time: Time) -> Moment {
        let run = self.copy.run_at_time(time);
        Moment::new(time, Source::Outcome, CheckedHeadline::outcome(self.copy.lab(), &*run))
    }

    /// Plays the next instant, and records its news.
    fn examine(&mut self, time: Time) {
        let events = self.play(time);
        if self.clock() != time {
            return;
        }

        let inputs = events.iter().filter_map(|it| self.copy.input_at(it.step));
        let inputs: Vec<Recorded> = inputs.cloned().collect();
        if !inputs.is_empty() {
            self.begin_action(&inputs);
        }

        let mut has_decision = false;
        for event in &events {
            has_decision |= self.decisions.observe(event.step, &event.mark, &event.decisions);
            self.trace(event);
        }
        if has_decision {
            self.note_news(time);
        }
        if let Some(caption) = sentences::caption(&self.copy) {
            self.add(News::new(time, Source::Caption, caption));
        }

        let is_tick = time.0.is_multiple_of(INTERVAL.us());
        if inputs.is_empty() && (is_tick || has_decision) {
            let scene = self.copy.run().outline();
            self.check_users(&scene, None);
            self.check_claim(&scene, has_decision);
        }
        if is_tick {
            self.finish_if_quiet();
        }
    }

    fn play(&mut self, time: Time) -> Vec<Event> {
        let mut events = Vec::new();
        while self.copy.step_if_due(time) {
            let step = self.copy.position() - 1;
            let mark = *self.copy.marks().get(step).expect("the step has just been played");
            let decisions = if self.decisions.has_sentences() {
                self.copy.run().decisions()
            } else {
                Vec::new()
            };
            events.push(Event { step, mark, decisions });
        }
        events
    }

    /// Ends the walk of the previous action, and begins that of these simultaneous inputs.
    fn begin_action(&mut self, inputs: &[Recorded]) {
        let time = inputs[0].time;
        let before = self.copy.run_before(&inputs[0]);
        let scene = before.outline();
        self.check_users(&scene, Some(time));
        self.finish(Some(time));

        let headline = CheckedHeadline::wordless(self.copy.lab(), &*before, &scene).id;
        let addressee = match inputs {
            [Recorded { input: Input::Restart(node) | Input::Command(node, _), .. }] => Some(*node),
            _ => None,
        };
        self.since_action = SinceAction { time, addressee, headline, ..SinceAction::default() };
        self.decisions.begin_action(inputs.iter().map(|it| (it.step, &it.input)));

        let steps: Vec<_> = inputs.iter().filter_map(|it| self.copy.step_at(it.step)).collect();
        let news = News::joinable(time, Source::Action, || sentences::action(&self.copy, &steps));
        self.add(news);
    }

    /// Tells the first notable change of each kind, in a lab without sentences.
    fn trace(&mut self, Event { step, mark, .. }: &Event) {
        if self.decisions.has_sentences() || !mark.turning || mark.kind == MarkKind::Input {
            return;
        }
        let Some(step) = self.copy.step_at(*step) else { return };

        let rules = step.fired.iter().map(|it| it.rule).collect();
        if step.changes.iter().any(|it| it.notable) && self.since_action.traced.insert(rules) {
            self.add(News::new(step.time, Source::Trace, sentences::trace(&self.copy, &step)));
        }
    }

    /// Tells the first harm and the first recovery since the last action. Only those before `limit` count, if it is set.
    fn check_users(&mut self, scene: &Scene, limit: Option<Time>) {
        let Some(incident) = scene.incident() else { return };
        let lab = self.copy.lab();
        let start = self.since_action.time;
        let is_due = |time: Time| start <= time && limit.is_none_or(|limit| time < limit);

        if let Some((milestone, harm)) = &incident.failure
            && is_due(milestone.time)
            && self.since_action.ids.insert("harmed")
        {
            let say = || sentences::harm_sentence(lab, scene, harm);
            self.add(News::joinable(milestone.time, Source::Users, say));
        }
        if let Some(ending) = incident.ending.filter(|it| it.stage == FaultStage::Recovered)
            && is_due(ending.confirmed.0)
            && self.since_action.ids.insert("served_again")
        {
            let say = || sentences::served_again(lab, scene);
            self.add(News::joinable(ending.confirmed.0, Source::Users, say));
        }
    }

    /// Tells a claim of the lab when it first holds, unless a decision has just brought it about.
    fn check_claim(&mut self, scene: &Scene, has_decision: bool) {
        let headline = CheckedHeadline::wordless(self.copy.lab(), self.copy.run(), scene);
        let previous = std::mem::replace(&mut self.since_action.headline, headline.id);

        let is_new = previous != headline.id
            && headline.is_labs_own()
            && self.since_action.ids.insert(headline.id);
        if is_new && !has_decision {
            let headline = CheckedHeadline::of(self.copy.lab(), self.copy.run(), scene);
            self.add(News::new(scene.time, Source::Claim, headline));
        }
    }

    fn add(&mut self, news: News) {
        self.note_news(news.time);
        self.news.push(news);
    }

    fn note_news(&mut self, time: Time) {
        self.latest_news = self.latest_news.max(Some((time, self.copy.position())));
    }

    /// Finishes after a long silence. In a very busy run, a number of steps counts as long too.
    fn finish_if_quiet(&mut self) {
        let now = self.clock();
        let Some((time, position)) = self.latest_news else {
            return self.decisions.forget_before(now - OUTCOME_DELAY);
        };

        let is_busy = self.copy.position() - position >= STEPS_PER_MOVE_MAX;
        if now.since(time) >= if is_busy { OUTCOME_DELAY + INTERVAL } else { CHANGE_MAX } {
            self.finish(None);
        }
    }

    /// Makes the news final, and adds the outcome unless the next action comes first.
    fn finish(&mut self, next_action: Option<Time>) {
        if self.latest_news.take().is_none() {
            return;
        }
        let mut news = std::mem::take(&mut self.news);
        news.extend(self.decisions.take_news(&self.copy));
        self.replace_action_by_decision(&mut news);
        let mut moments = into_moments(news);
        let Some(last) = moments.last().map(|it| it.time) else { return };

        let time = self.clock().min(last + OUTCOME_DELAY);
        if last < time && next_action.is_none_or(|action| time < action) {
            let outcome = self.outcome_at(time);
            moments
                .pop_if(|it| it.source == Source::Claim && it.headline.id == outcome.headline.id);
            moments.push(outcome);
        }
        self.found.append(&mut moments);
    }

    /// A node's reaction to a restart or a command describes that action better than its own words do.
    fn replace_action_by_decision(&self, news: &mut Vec<News>) {
        let SinceAction { time, addressee, .. } = self.since_action;
        let is_reaction = |it: &&mut News| {
            (it.time, it.topic.source) == (time, Source::Decision)
                && !it.precedes_action
                && it.headline.nodes().first().copied() == addressee
        };

        let has_action = news.first().is_some_and(|it| it.topic.source == Source::Action);
        if let Some(reaction) = news.iter_mut().find(is_reaction)
            && has_action
        {
            reaction.topic.source = Source::Action;
            news.remove(0);
        }
    }
}
