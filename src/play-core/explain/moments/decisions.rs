//! Chooses the decisions to tell: the first firing of each sentence, its causes, and like firings on other nodes.

use std::collections::{BTreeMap, BTreeSet};

use faultline_kit::Lab;
use faultline_rulebook::sentences::{self, SentenceLine};
use faultline_sim::decision::Decision;
use faultline_sim::language::{translate, translate_plural};
use faultline_sim::stage::Priority;
use faultline_sim::{Cause, Claim, Fact, Input, NodeId, StepIndex, Time};

use super::news::News;
use super::{INTERVAL, Source};
use crate::explain::headline::CheckedHeadline;
use crate::{Mark, MarkKind, Session};

type Arguments = Vec<(&'static str, Fact)>;

/// The firings to tell. Each has the step of the first told decision that it has caused, if any.
type Told = BTreeMap<usize, Option<StepIndex>>;

/// Returns a lab's `moment` and `routine` lines. Those of shared mechanisms count only if the lab has some of its own.
pub(crate) fn sentence_lines(lab: &Lab) -> Vec<SentenceLine<'static>> {
    let lines = sentences::parse(lab.rules);
    let shared = [faultline_kit::path::RULES, faultline_kit::jobs::RULES].map(sentences::parse);
    let is_shared = |line: &SentenceLine| shared.iter().any(|it| it.contains(line));
    if lines.iter().all(is_shared) { Vec::new() } else { lines }
}

/// A firing of a rule that has a sentence.
struct Firing {
    step: StepIndex,
    /// The position among the step's firings.
    position: usize,
    time: Time,
    node: NodeId,
    rule: &'static str,
    reason: Option<&'static str>,
    /// The sentence for one node and for several. Firings with the same sentence are of one kind.
    forms: [&'static str; 2],
    is_first: bool,
}

/// Like firings on different nodes, which one sentence tells.
struct Group {
    /// Indices of the firings, in order.
    firings: Vec<usize>,
    arguments: Arguments,
}

/// The decisions since the last action.
pub(super) struct Decisions {
    lines: Vec<SentenceLine<'static>>,
    /// The firings that may still be told, in order.
    firings: Vec<Firing>,
    known: BTreeSet<&'static str>,
    request: Option<LearnersRequest>,
    /// The first step of the last action.
    action_step: StepIndex,
}

/// The steps that work on a request that the learner has sent.
struct LearnersRequest {
    /// The node that got the command.
    origin: NodeId,
    steps: BTreeSet<StepIndex>,
    /// The nodes that the request has reached. A timer of theirs may carry it on, as a heartbeat does.
    nodes: BTreeSet<NodeId>,
}

impl LearnersRequest {
    /// Adds a step if it continues the request, and returns whether it does.
    fn follow(&mut self, step: StepIndex, mark: &Mark, node: NodeId) -> bool {
        // One commit may answer several clients.
        if node != self.origin && node.letter() == 'c' {
            return false;
        }

        let continues = self.steps.contains(&step)
            || mark.parent.is_some_and(|parent| self.steps.contains(&parent))
            || mark.kind == MarkKind::Timer && self.nodes.contains(&node);
        if continues {
            self.steps.insert(step);
            self.nodes.insert(node);
        }
        continues
    }
}

impl Decisions {
    pub fn new(lab: &Lab) -> Decisions {
        let lines = sentence_lines(lab);
        Decisions {
            lines,
            firings: Vec::new(),
            known: BTreeSet::new(),
            request: None,
            action_step: 0,
        }
    }

    pub fn has_sentences(&self) -> bool {
        !self.lines.is_empty()
    }

    /// Makes every sentence new again. `inputs` are those of the action, each with its step.
    pub fn begin_action<'a>(&mut self, inputs: impl Iterator<Item = (StepIndex, &'a Input)>) {
        self.known.clear();
        self.firings.clear();

        let mut inputs = inputs.peekable();
        self.action_step = inputs.peek().map_or(0, |(step, _)| *step);

        let mut requests = inputs.filter_map(|(step, input)| match input {
            Input::Command(node, _) => Some(LearnersRequest {
                origin: *node,
                steps: [step].into(),
                nodes: BTreeSet::new(),
            }),
            _ => None,
        });
        let has_routine_rules = self.lines.iter().any(|it| it.is_routine);
        self.request = requests.next().filter(|_| has_routine_rules);
    }

    /// Records the decisions of a step, and returns whether any of their sentences is new.
    pub fn observe(&mut self, step: StepIndex, mark: &Mark, decisions: &[Decision]) -> bool {
        let Some(node) = mark.node else { return false };
        if mark.kind == MarkKind::Start {
            return false;
        }
        let is_requested = self.request.as_mut().is_some_and(|it| it.follow(step, mark, node));

        let mut has_news = false;
        for (position, Decision { rule, reason, .. }) in decisions.iter().enumerate() {
            let line = sentences::line_for(&self.lines, rule, reason);
            let Some(line) = line.filter(|it| is_requested || !it.is_routine) else { continue };
            let Some(forms) = line.forms else { continue };

            // The request is over when the node that sent it has its result.
            if line.is_routine && mark.kind != MarkKind::Input {
                self.request.take_if(|it| it.origin == node);
            }

            let is_first = self.known.insert(forms[0]);
            has_news |= is_first;
            let reason = line.name_of(reason);
            let time = mark.time;
            self.firings.push(Firing { step, position, time, node, rule, reason, forms, is_first });
        }
        has_news
    }

    /// Forgets the firings before `time`, so that none of them is told as a cause.
    pub fn forget_before(&mut self, time: Time) {
        self.firings.retain(|it| it.time >= time);
    }

    /// Returns the sentences of the first firings and of their causes, in order, and forgets all firings.
    pub fn take_news(&mut self, session: &Session) -> Vec<News> {
        let mut subjects: BTreeSet<usize> =
            (0..self.firings.len()).filter(|it| self.firings[*it].is_first).collect();

        // A sentence may name more nodes than its subject. Their causes are told too.
        let mut groups = loop {
            let told = self.told(session, &subjects);
            let (groups, merged) = self.groups(session, &told);

            let named = groups.iter().flat_map(|it| &it.firings);
            subjects.extend(named.filter(|it| !told.contains_key(it)));
            if self.told(session, &subjects).keys().all(|it| merged.contains(it)) {
                break groups;
            }
        };

        groups.sort_by_key(|it| it.firings.last().copied());
        let say = |group: Group| self.say(session.lab(), &group.firings, group.arguments);
        let news = groups.into_iter().map(say).collect();

        self.firings.clear();
        self.request = None;
        news
    }

    /// Returns one group for each sentence, and all firings that those sentences stand for. No sentence is repeated
    /// word for word.
    fn groups(&self, session: &Session, told: &Told) -> (Vec<Group>, BTreeSet<usize>) {
        let mut groups = Vec::new();
        let mut merged = BTreeSet::new();
        let mut said = Vec::new();
        for &index in told.keys() {
            if merged.contains(&index) {
                continue;
            }
            let arguments = self.arguments(session, index);
            let firings = self.group(session, index, &arguments, told, &merged);
            merged.extend(&firings);

            let words = (self.firings[index].forms, self.nodes_of(&firings), arguments.clone());
            if !said.contains(&words) {
                said.push(words);
                groups.push(Group { firings, arguments });
            }
        }
        (groups, merged)
    }

    /// Returns these firings and their causes.
    fn told(&self, session: &Session, subjects: &BTreeSet<usize>) -> Told {
        let mut told = Told::new();

        for &index in subjects {
            let subject = &self.firings[index];
            told.entry(index).or_insert(None);

            let mut rules = vec![subject.rule];
            let mut effect = subject.step;
            let parent = |step: &StepIndex| session.marks().get(*step)?.parent;
            let ancestors = std::iter::successors(parent(&subject.step), parent);
            for step in ancestors.take_while(|it| *it >= self.firings[0].step) {
                let causes = self.firings_of(step);
                if causes.is_empty() {
                    continue;
                }
                if causes.clone().any(|it| rules.contains(&self.firings[it].rule)) {
                    break;
                }

                for cause in causes {
                    rules.push(self.firings[cause].rule);
                    let known = told.entry(cause).or_insert(None);
                    *known = Some(known.map_or(effect, |it: StepIndex| it.min(effect)));
                }
                effect = step;
                if session.marks().get(step).is_some_and(|it| it.kind == MarkKind::Timer) {
                    break;
                }
            }
        }
        told
    }

    fn firings_of(&self, step: StepIndex) -> std::ops::Range<usize> {
        self.firings.partition_point(|it| it.step < step)
            ..self.firings.partition_point(|it| it.step <= step)
    }

    /// Returns a firing and the like ones on other nodes, in order. None of them follows an effect of the group.
    fn group(
        &self,
        session: &Session,
        index: usize,
        arguments: &Arguments,
        told: &Told,
        merged: &BTreeSet<usize>,
    ) -> Vec<usize> {
        let firing = &self.firings[index];
        let mut group = vec![index];
        if firing.forms[0] == firing.forms[1] {
            return group;
        }

        let mut effect = told[&index];
        let start = self.firings.partition_point(|it| it.time + INTERVAL < firing.time);
        for (other, candidate) in self.firings.iter().enumerate().skip(start) {
            let is_too_late = candidate.time > firing.time + INTERVAL
                || effect.is_some_and(|effect| candidate.step >= effect);
            if is_too_late {
                break;
            }

            let is_alike = candidate.forms == firing.forms
                && !merged.contains(&other)
                && group.iter().all(|it| self.firings[*it].node != candidate.node)
                && self.arguments(session, other) == *arguments;
            if is_alike {
                group.push(other);
                effect = effect.into_iter().chain(told.get(&other).copied().flatten()).min();
            }
        }
        group.sort_unstable();
        group
    }

    /// Replays a firing, and returns the values that its sentence shows.
    fn arguments(&self, session: &Session, index: usize) -> Arguments {
        let firing = &self.firings[index];
        let (step, run) = session.replayed_step(firing.step);
        let scene = run.outline();

        let node_or_text = |value: String| {
            let node = scene.nodes.iter().map(|it| it.id).find(|id| id.to_string() == value);
            node.map_or(Fact::Text(value), Fact::from)
        };
        let of_reason = run.decisions().swap_remove(firing.position).arguments.into_iter();
        let mut all: Arguments = of_reason.map(|(name, it)| (name, node_or_text(it))).collect();

        if let Cause::Deliver(message) = &step.cause {
            all.push(("sender", message.from.into()));
        }
        let node = scene.nodes.iter().find(|it| it.id == firing.node);
        for field in node.into_iter().flat_map(|it| &it.view.fields) {
            if all.iter().all(|(name, _)| *name != field.name) {
                all.push((field.name, field.value.clone().into()));
            }
        }

        all.retain(|(name, _)| firing.forms[0].contains(&format!("{{{name}}}")));
        all
    }

    fn nodes_of(&self, group: &[usize]) -> Vec<NodeId> {
        let mut nodes: Vec<NodeId> = group.iter().map(|it| self.firings[*it].node).collect();
        nodes.sort();
        nodes
    }

    fn say(&self, lab: &Lab, group: &[usize], mut arguments: Arguments) -> News {
        let latest = &self.firings[group[group.len() - 1]];
        arguments.insert(0, ("nodes", self.nodes_of(group).into()));

        let claim = Claim::new(latest.rule, arguments);
        let [one, several] = latest.forms;
        let mut news = News::joinable(latest.time, Source::Decision, || {
            let count = group.len() as u64;
            let template =
                if one == several { translate(one) } else { translate_plural(one, several, count) };
            CheckedHeadline::filled(lab, Priority::Notable, template, &claim)
        });
        news.topic.reason = latest.reason;
        news.precedes_action = latest.step < self.action_step;
        news
    }
}
