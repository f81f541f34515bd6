//! Records the firings of the rules that have a sentence, and marks those that are new.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use faultline_kit::Lab;
use faultline_rulebook::sentences::{self, SentenceLine};
use faultline_sim::decision::Decision;
use faultline_sim::{NodeId, Span, StepIndex, Time};

use super::INTERVAL;
use super::firings::{Firing, Firings};
use super::news::News;
use super::requests::OpenRequests;
use crate::{MarkKind, Session, StepMark};

/// The time before a repair whose decisions belong to the outage.
pub(super) const OUTAGE_MEMORY: Span = Span::from_secs(1);

/// Returns a lab's `moment` and `routine` lines. Those of shared mechanisms count only if the lab has some of its own.
pub(crate) fn sentence_lines(lab: &Lab) -> Vec<SentenceLine<'static>> {
    let lines = sentences::parse(lab.rules);
    let shared = [faultline_kit::path::RULES, faultline_kit::jobs::RULES].map(sentences::parse);
    let is_shared = |line: &SentenceLine| shared.iter().any(|it| it.contains(line));
    if lines.iter().all(is_shared) { Vec::new() } else { lines }
}

/// A step that has just been played.
pub(super) struct Event {
    pub step: StepIndex,
    pub mark: StepMark,
    /// The command that the step has applied, if any.
    pub command: Option<Rc<str>>,
    pub decisions: Vec<Decision>,
    pub changes_rival_leaders: bool,
}

/// The decisions of a run, up to the scanner's clock.
#[derive(Default)]
pub(super) struct Decisions {
    lines: Vec<SentenceLine<'static>>,
    requests: OpenRequests,
    /// The firings that may still be told.
    firings: Firings,
    /// The sentences since the last action. Each of the learner's requests has its own.
    seen: BTreeSet<(&'static str, Option<u64>)>,
    /// The latest time of each sentence on each node.
    latest: BTreeMap<(&'static str, NodeId), Time>,
    /// The time and the [origin](Decision::origin) of the latest new firing.
    followed: (Time, Option<Time>),
    /// The time of the latest input.
    input_time: Time,
    /// The sentences that each node had just before the last action, if that was a repair.
    outage: BTreeSet<(&'static str, NodeId)>,
}

impl Decisions {
    pub fn new(lab: &Lab) -> Decisions {
        Decisions { lines: sentence_lines(lab), ..Decisions::default() }
    }

    pub(crate) fn has_sentences(&self) -> bool {
        !self.lines.is_empty()
    }

    /// Returns whether a request of the learner is still on its way, and has sentences.
    pub(crate) fn is_following_request(&self) -> bool {
        !self.requests.is_empty() && self.lines.iter().any(|it| it.is_routine)
    }

    /// Makes the sentences new again.
    pub(crate) fn begin_action(&mut self, time: Time, is_repair: bool) {
        self.seen.clear();
        self.firings = Firings::default();

        // A repair is not to blame for the outage's last calls. Case: retry `an-outage-is-not-told-again-after-its-repair`.
        let is_of_outage = |it: Time| it >= self.input_time && time.since(it) <= OUTAGE_MEMORY;
        let recent = self.latest.iter().filter(|(_, it)| is_repair && is_of_outage(**it));
        self.outage = recent.map(|(key, _)| *key).collect();
    }

    /// Records the decisions of a step, and returns whether any of them is new.
    pub fn observe(&mut self, event: &Event) -> bool {
        let Event { step, mark, command, decisions, changes_rival_leaders } = event;
        if mark.kind == MarkKind::Input {
            self.input_time = mark.time;
        }
        let Some(node) = mark.node else { return false };

        // A node starts and restarts with the same rule. Case: raft `the-first-start-is-no-restart`.
        if mark.kind == MarkKind::Start {
            return false;
        }
        if let Some(command) = command {
            self.requests.open(command, decisions);
        }

        let mut has_news = false;
        for (position, decision) in decisions.iter().enumerate() {
            let requests = self.requests.handled_by(decision);
            let Some(&line) = sentences::line_for(&self.lines, decision.rule, decision.reason)
            else {
                continue;
            };
            let Some(forms) = line.forms else { continue };

            // "n2 commits it" must be the learner's write. Case: raft `a-write-in-the-minority-is-never-committed`.
            if line.is_routine && requests.is_empty() && command.is_none() {
                continue;
            }

            let sentence = forms[0];
            let previous_time = self.latest.insert((sentence, node), mark.time);

            // Prevents "n1 adds … to its log" six times in one moment. Case: raft `a-burst-of-writes-is-told-together`.
            if command.is_some() && previous_time == Some(mark.time) {
                continue;
            }

            // Another request waits for a moment of its own. Case: breaker `the-opening-is-told-under-heavy-load`.
            let is_other = self.followed.0 == mark.time
                && self.followed.1.is_some_and(|it| Some(it) != decision.origin);
            let is_new = if is_other && decision.origin.is_some() && !mark.turning {
                false
            } else if requests.is_empty() {
                // Each rival's rise and fall is news. Case: bully `a-second-winner-is-told`.
                let own = changes_rival_leaders.then_some(node.number().into());
                !self.outage.contains(&(sentence, node)) && self.seen.insert((sentence, own))
            } else {
                requests.iter().filter(|it| self.seen.insert((sentence, Some(it.id)))).count() > 0
            };
            has_news |= is_new;
            if is_new {
                self.followed = (mark.time, decision.origin);
            }

            let mut commands: Vec<_> = requests.into_iter().map(|it| it.command).collect();
            commands.extend(command.clone().filter(|_| commands.is_empty()));
            let is_earlier = |it: Time| self.input_time <= it && it + INTERVAL < mark.time;
            self.firings.push(Firing {
                step: *step,
                position,
                time: mark.time,
                node,
                origin: decision.origin,
                rule: line.rule,
                reason: line.name_of(decision.reason),
                forms,
                commands,
                is_new,
                changes_state: mark.turning,
                repeats_change: mark.turning && previous_time.is_some_and(is_earlier),
            });
        }
        has_news
    }

    /// Forgets the firings before `time`, so that none of them is told as a cause.
    pub(crate) fn forget_before(&mut self, time: Time) {
        self.firings.forget_before(time);
    }

    /// Returns the sentences of the new firings and of their causes, in order, and forgets all firings.
    pub(crate) fn take_news(&mut self, session: &Session) -> Vec<News> {
        std::mem::take(&mut self.firings).into_news(session)
    }
}
