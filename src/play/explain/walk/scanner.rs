//! Plays a copy of a run, instant by instant, and collects its moments.
//!
//! A later decision can add an earlier cause, so news becomes moments only at the next action or after a long silence.

use std::collections::BTreeSet;

use faultline_sim::stage::Priority;
use faultline_sim::{Input, Scene, StepIndex, Time};

use super::decisions::{Decisions, Event, OUTAGE_MEMORY};
use super::news::{News, into_moments};
use super::{INTERVAL, Moment, OUTCOME_DELAY, Source, Topic, outcome, sentences};
use crate::explain::actions::tell_steps;
use crate::explain::headline::CheckedHeadline;
use crate::session::STEPS_PER_PRESS;
use crate::{CHANGE_MAX, MarkKind, Recorded, STEPS_PER_MOVE_MAX, Session};

pub(super) struct Scanner {
    copy: Session,
    /// Whether the script's captions replace the news of their instants.
    tells_captions: bool,
    /// The time of the action with which the scan began, or zero.
    pub start: Time,
    /// The time beyond which the run is not played, if any.
    end: Option<Time>,
    /// The next step to [recall](Scanner::recall), until the scan has begun.
    unrecalled: Option<StepIndex>,
    /// The number of steps after which the scan is interrupted.
    pub steps_left: u64,
    /// The moments that are final, in order.
    pub found: Vec<Moment>,
    /// The news that is not final, except for the decisions.
    news: Vec<News>,
    /// The time and the position of the latest news, until that is final.
    latest_news: Option<(Time, StepIndex)>,
    decisions: Decisions,
    /// The time since which the harmed users have been served, until that is certain to be their recovery.
    recovering_since: Option<Time>,
    since_action: SinceAction,
}

/// The state of the walk since the last action.
#[derive(Default)]
struct SinceAction {
    time: Time,
    /// The inputs of the action, until it is told.
    inputs: Vec<Recorded>,
    /// The id of the headline at the latest check.
    headline: &'static str,
    /// A grave claim, if it held at the latest check, but that instant had other news.
    untold_point: Option<News>,
    /// The ids of the claims and of the facts about users.
    ids: BTreeSet<&'static str>,
    /// The rules of each notable change, in a lab without sentences.
    traced: BTreeSet<Vec<&'static str>>,
}

impl Scanner {
    pub fn new(session: &Session, start: Time, end: Option<Time>, tells_captions: bool) -> Scanner {
        Scanner {
            copy: session.copy(),
            tells_captions,
            start,
            end,
            unrecalled: Some(0),
            steps_left: u64::MAX,
            found: Vec::new(),
            news: Vec::new(),
            latest_news: None,
            decisions: Decisions::new(session.lab()),
            recovering_since: None,
            since_action: SinceAction { time: start, ..SinceAction::default() },
        }
    }

    /// Replays the steps before the start that affect the walk after it: those of the learner's requests, and the last
    /// ones before the action. A scan then finds the same moments, wherever it starts.
    fn recall(&mut self, mut next: StepIndex) {
        let first_step = |time| self.copy.marks().between(time, time).start;
        let start = first_step(self.start);
        let recent = first_step(Time(self.start.0.saturating_sub(OUTAGE_MEMORY.us())));
        let commands = self.copy.inputs().filter(|it| matches!(it.input, Input::Command(..)));
        let commands: Vec<StepIndex> =
            commands.map(|it| it.step).filter(|it| *it < recent).collect();

        while next < start {
            if self.steps_left == 0 {
                self.unrecalled = Some(next);
                return;
            }
            if !self.decisions.is_following_request() {
                next = commands.iter().copied().find(|it| *it >= next).unwrap_or(recent.max(next));
            }
            if self.copy.position() != next {
                self.copy.seek_step(next);
            }
            if next == start || !self.copy.step_if_due(self.start) {
                break;
            }

            self.decisions.observe(&self.last_event());
            self.steps_left -= 1;
            next += 1;
        }

        self.copy.seek_step(start);
        self.examine(self.start);
    }

    pub fn clock(&self) -> Time {
        if self.unrecalled.is_some() { self.start } else { self.copy.clock() }
    }

    /// Returns the latest time to which a *Step* from `now` may go. It is known once the scan has passed it.
    pub fn horizon(&self, now: Time) -> Time {
        let marks = self.copy.marks();
        let last = marks.get(marks.after(now) + STEPS_PER_PRESS);
        let busy = last.map(|it| Time(it.time.0.next_multiple_of(INTERVAL.us())));
        busy.into_iter().fold(now + CHANGE_MAX, Time::min)
    }

    /// Scans until the moments up to `limit` are final, until the latest final one is enough, or until no steps are left.
    pub fn scan(&mut self, limit: impl Fn(&Scanner) -> Time, is_enough: impl Fn(&Moment) -> bool) {
        if let Some(next) = self.unrecalled.take() {
            self.recall(next);
        }

        while self.steps_left > 0
            && !self.found.last().is_some_and(&is_enough)
            && !self.is_final(limit(self))
        {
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
        // A recovery is dated back to when it happened, once it is certain.
        let may_recover =
            self.recovering_since.is_some_and(|it| it <= time && self.clock() < it + CHANGE_MAX);
        let is_quiet = self.latest_news.is_none()
            && !may_recover
            && self.clock() >= time + OUTCOME_DELAY + INTERVAL;
        is_quiet || self.since_action.time > time
    }

    /// Returns the moment for a scanned period that has none.
    pub(crate) fn moment_without_news(&self, start: Time, limit: Time) -> Moment {
        outcome::without_news(&self.copy, start, limit.min(self.clock()).max(start))
    }

    /// Plays the next instant, and records its news.
    fn examine(&mut self, time: Time) {
        let violations = self.copy.run().violations().len();
        let mut events = Vec::new();
        while self.copy.step_if_due(time) {
            events.push(self.last_event());
        }
        self.steps_left = self.steps_left.saturating_sub(events.len() as u64);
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
            has_decision |= self.decisions.observe(event);
            self.trace(event);
        }
        if has_decision {
            self.note_news(time);
        }
        self.tell_violations(violations);
        if self.tells_captions
            && let Some(caption) = sentences::caption(&self.copy)
        {
            self.add(News::new(time, Source::Caption, caption));
        }

        let is_tick = time.0.is_multiple_of(INTERVAL.us());
        if !inputs.is_empty() {
            self.check_claim(&self.copy.run().outline(), Some(Source::Action));
        } else if is_tick || has_decision {
            let scene = self.copy.run().outline();
            self.check_users(&scene, None);
            self.check_claim(&scene, has_decision.then_some(Source::Decision));
        }
        if is_tick {
            self.finish_if_quiet();
        }
    }

    fn last_event(&self) -> Event {
        let step = self.copy.position() - 1;
        let mark = *self.copy.marks().get(step).expect("the step has just been played");
        let command = match self.copy.input_at(step) {
            Some(Recorded { input: Input::Command(_, words), .. }) => Some(words.as_str().into()),
            _ => None,
        };

        let decisions =
            if self.decisions.has_sentences() { self.copy.run().decisions() } else { Vec::new() };
        let changes_rival_leaders = self.copy.leadership().changes_rivals(step);
        Event { step, mark, command, decisions, changes_rival_leaders }
    }

    /// Ends the walk of the previous action, and begins that of these simultaneous inputs.
    fn begin_action(&mut self, inputs: &[Recorded]) {
        let time = inputs[0].time;
        let before = self.copy.run_before(&inputs[0]);
        let scene = before.outline();
        self.check_users(&scene, Some(time));
        self.finish(Some(time));

        let headline = CheckedHeadline::wordless(self.copy.lab(), &*before, &scene).id;
        self.since_action =
            SinceAction { time, inputs: inputs.to_vec(), headline, ..SinceAction::default() };
        self.copy.set_bookmark(before);

        let present = |scene: &Scene| scene.faults.iter().filter(|it| it.present).count();
        let is_repair = present(&self.copy.run().outline()) < present(&scene);
        self.decisions.begin_action(time, is_repair);
        self.note_news(time);
    }

    /// Tells the violations from this index on. A run records only the first one of each invariant.
    fn tell_violations(&mut self, first: usize) {
        for index in first..self.copy.run().violations().len() {
            let scene = self.copy.run().outline();
            let violation = &self.copy.run().violations()[index];
            if let Some(headline) = CheckedHeadline::violation(self.copy.lab(), &scene, violation) {
                self.add(News::new(scene.time, Source::Claim, headline));
            }
        }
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
        let lab = self.copy.lab();
        let start = self.since_action.time;
        let told_until = self.found.last().map(|it| it.time);
        let is_due = |time: Time| {
            start <= time && told_until < Some(time) && limit.is_none_or(|limit| time < limit)
        };

        let failures = &scene.observations.failures;
        if let Some(first) = failures.iter().find(|it| is_due(it.start))
            && self.since_action.ids.insert("harmed")
        {
            self.add(News::new(
                first.start,
                Source::Users,
                sentences::harm_sentence(lab, first.detail),
            ));
        }

        // A pause in a failure is no recovery, so the ledger must confirm it.
        let latest = scene.observations.latest_recovery();
        let is_confirmed = !scene.faults.iter().any(|it| it.has_open_failure());
        self.recovering_since = latest.map(|(_, end)| end).filter(|_| !is_confirmed);

        if let Some((begin, end)) = latest.filter(|_| is_confirmed)
            && is_due(end)
            // A failure and its end never share a moment. Case: detectors `a-failure-without-duration-has-no-recovery`.
            && begin < end
            && scene.time <= end + CHANGE_MAX
            && self.since_action.ids.insert("served_again")
        {
            self.add(News::new(
                end,
                Source::Users,
                sentences::served_again(lab, &*self.copy.run_at_time(end)),
            ));
        }
    }

    /// Tells a claim of the lab when it first holds. `beside` is the source of the instant's other news, if any.
    fn check_claim(&mut self, scene: &Scene, beside: Option<Source>) {
        let headline = CheckedHeadline::wordless(self.copy.lab(), self.copy.run(), scene);
        let news = |scanner: &Scanner, time| {
            let headline = CheckedHeadline::state(scanner.copy.lab(), scanner.copy.run(), scene);
            News::new(time, Source::Claim, headline)
        };

        // A grave claim, such as two leaders, gets a moment of its own: at the next check, or else while it lasted.
        // Cases: raft `two-leaders-are-named-during-the-split`, bully `two-leaders-after-a-pause`.
        let has_ended = |it: &mut News| it.topic.id != headline.id && it.time < scene.time;
        let ended = self.since_action.untold_point.take_if(has_ended);
        if let Some(point) = ended.filter(|it| self.since_action.ids.insert(it.topic.id)) {
            self.add(point);
        }
        let is_point =
            headline.priority == Priority::Point || self.since_action.untold_point.is_some();
        if beside == Some(Source::Action) || beside.is_some() && is_point {
            let time = Time(scene.time.0 + 1);
            let is_new = self.since_action.headline != headline.id && headline.is_labs_own();
            let is_told = is_new && headline.priority >= Priority::Failing;
            self.since_action.untold_point = is_told.then(|| news(self, time));
            return;
        }

        let previous = std::mem::replace(&mut self.since_action.headline, headline.id);
        let is_new = previous != headline.id
            && headline.is_labs_own()
            && self.since_action.ids.insert(headline.id);

        // Prevents "n3 wins the election. n3 is the new leader.", because the decision has brought the claim about.
        // Case: raft `a-claim-does-not-repeat-its-decision`.
        if is_new && beside.is_none() {
            self.add(news(self, scene.time));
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
            // A cause must not appear at a time that is already final.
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
        self.tell_action(&mut news);
        let mut moments = into_moments(news);
        let Some(last) = moments.last().map(|it| it.time) else { return };

        let until = next_action.map_or(self.clock(), |action| Time(action.0.saturating_sub(1)));
        let time = self.clock().min(last + OUTCOME_DELAY);
        if last < time && time <= until {
            let outcome = outcome::after_news(&self.copy, time, until);

            // Prevents "n4 is the new leader" as the last claim, and again as the outcome.
            // Case: raft `the-outcome-does-not-repeat-a-claim`.
            let previous = moments.iter().rposition(|it| it.source == Source::Claim);
            let is_repeated = |it: &usize| {
                moments[*it].topics == [Topic { source: Source::Claim, ..outcome.topics[0] }]
            };
            if let Some(index) = previous.filter(is_repeated) {
                moments.remove(index);
            }
            moments.push(outcome);
        }
        self.found.append(&mut moments);
    }

    /// Adds the action to the news that follows it, unless it has been told.
    fn tell_action(&mut self, news: &mut Vec<News>) {
        let mut inputs = std::mem::take(&mut self.since_action.inputs);
        let Some(first_step) = inputs.first().map(|it| it.step) else { return };
        for it in news.iter_mut() {
            it.precedes_action = it.steps.last().is_some_and(|step| *step < first_step);
        }

        // A node's reaction to a restart or a command describes that input. This prevents "n1 restarts. n1 restarts as a
        // follower." Case: raft `a-command-is-told-by-its-effect`.
        let reaction = |input: &Recorded| {
            let has_addressee = matches!(input.input, Input::Restart(_) | Input::Command(..));
            news.iter().position(|it| has_addressee && it.steps.contains(&input.step))
        };
        let first_reaction = inputs.iter().find_map(reaction);
        inputs.retain(|it| reaction(it).is_none());

        if let Some(index) = first_reaction.filter(|_| inputs.is_empty()) {
            news[index].topic.source = Source::Action;
        } else {
            let steps: Vec<_> =
                inputs.iter().map(|it| self.copy.replayed_step(it.step, None).0.into()).collect();
            news.push(News::new(
                self.since_action.time,
                Source::Action,
                tell_steps(self.copy.lab(), &steps),
            ));
        }
    }
}
