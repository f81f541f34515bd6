//! Turns firings into sentences: chooses the new ones and their causes, and merges like ones on several nodes.

use std::cell::{Cell, LazyCell};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Index;
use std::rc::Rc;

use faultline_kit::words::comma_list;
use faultline_kit::{Lab, Run};
use faultline_sim::language::{translate, translate_plural};
use faultline_sim::stage::Priority;
use faultline_sim::{Cause, Claim, Fact, NodeId, StepIndex, Time, tr};

use super::news::News;
use super::{INTERVAL, Source};
use crate::Session;
use crate::explain::headline::CheckedHeadline;

type Arguments = Vec<(&'static str, Fact)>;

/// A firing of a rule that has a sentence.
pub(super) struct Firing {
    pub step: StepIndex,
    /// The position among the step's decisions.
    pub position: usize,
    pub time: Time,
    pub node: NodeId,
    /// See [`Decision::origin`](faultline_sim::decision::Decision::origin).
    pub origin: Option<Time>,
    pub rule: &'static str,
    pub reason: Option<&'static str>,
    /// The sentence for one node and for several. Firings with the same sentence are alike.
    pub forms: [&'static str; 2],
    /// The learner's commands that the rule has handled.
    pub commands: Vec<Rc<str>>,
    /// Whether the firing is told for its own sake, and not only as a cause.
    pub is_new: bool,
    pub changes_state: bool,
    /// Whether the node's state has changed, and a node has decided the same before, since the last action.
    pub repeats_change: bool,
}

/// Firings in the order in which they happened.
#[derive(Default)]
pub(super) struct Firings {
    all: Vec<Firing>,
    /// The run after the firing that was replayed last.
    replayed: Cell<Option<Box<dyn Run>>>,
}

/// A position in [`Firings`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct FiringId(usize);

/// The firings to tell. Each has the step of its first chosen effect, if it is a cause.
type Chosen = BTreeMap<FiringId, Option<StepIndex>>;

/// Like firings on different nodes, which one sentence tells.
struct Group {
    /// The firings, in order.
    members: Vec<FiringId>,
    arguments: Arguments,
}

impl Index<FiringId> for Firings {
    type Output = Firing;

    fn index(&self, id: FiringId) -> &Firing {
        &self.all[id.0]
    }
}

impl Firings {
    pub fn push(&mut self, firing: Firing) {
        self.all.push(firing);
    }

    pub(crate) fn forget_before(&mut self, time: Time) {
        self.all.retain(|it| it.time >= time);
    }

    /// Returns the sentences, in order.
    pub(crate) fn into_news(self, session: &Session) -> Vec<News> {
        let mut subjects: BTreeSet<FiringId> = self.ids(0).filter(|it| self[*it].is_new).collect();

        // A group may include firings that were not chosen, and their causes must be told too. This prevents "n2 and n4
        // win the election" when only n4 was said to stand. Case: bully `each-winner-has-stood-for-election`.
        // The loop ends, because each round adds a firing to `subjects`.
        let mut groups = loop {
            let chosen = self.with_causes(session, &subjects);
            let groups = self.groups(session, &chosen);

            let grouped: BTreeSet<_> = groups.iter().flat_map(|it| &it.members).copied().collect();
            subjects.extend(grouped.iter().filter(|it| !chosen.contains_key(it)));
            if self.with_causes(session, &subjects).keys().all(|it| grouped.contains(it)) {
                break groups;
            }
        };

        // Prevents a sentence as news, and again as a cause. Case: retry `a-cause-is-not-repeated`.
        let mut sentences = Vec::new();
        groups.retain(|group| {
            let sentence =
                (self[group.members[0]].forms, self.nodes_of(group), group.arguments.clone());
            let is_repeated = sentences.contains(&sentence);
            sentences.push(sentence);
            !is_repeated
        });

        // Prevents "The breaker closes. The breaker is open.": the first repeated change stands for all later ones.
        // Case: breaker `a-breaker-that-flaps-is-told`.
        let told: BTreeSet<_> = groups.iter().flat_map(|it| &it.members).copied().collect();
        let mut skipped = self.ids(0).filter(|it| self[*it].repeats_change && !told.contains(it));
        let mut remark = None;
        if let Some(id) = skipped.next() {
            let group = self.group(session, id, &Chosen::from([(id, None)]), &told);
            let time = self[group.members[group.members.len() - 1]].time;
            let text = CheckedHeadline::notice("more_changes", tr!("More such changes follow."));
            let has_more = skipped.any(|it| self[it].time > time);
            remark = has_more.then(|| News::new(time, Source::Claim, text));
            groups.push(group);
        }

        // A sentence is true only once its last node has decided.
        groups.sort_by_key(|it| it.members.last().copied());

        // Prevents "The client gives up. The client tries again.", so a cause or a change of state displaces the news of
        // other requests in its instant. Case: retry `a-moment-follows-one-request`.
        let request = |it: &Group| {
            Some(&self[*it.members.last()?]).and_then(|it| Some((it.time, it.origin?)))
        };
        let followed: BTreeMap<Time, Time> = groups.iter().filter_map(request).collect();
        groups.retain(|it| request(it).is_none_or(|(time, origin)| followed[&time] == origin));
        groups.iter().map(|it| self.sentence(session.lab(), it)).chain(remark).collect()
    }

    /// Returns these firings, and those in the steps that led to them.
    fn with_causes(&self, session: &Session, subjects: &BTreeSet<FiringId>) -> Chosen {
        let mut chosen = Chosen::new();
        let parent = |step: &StepIndex| session.marks().get(*step)?.parent;

        for &subject in subjects {
            chosen.entry(subject).or_insert(None);

            let mut rules = vec![self[subject].rule];
            let mut effect = self[subject].step;
            let ancestors = std::iter::successors(parent(&effect), parent);
            for step in ancestors.take_while(|it| *it >= self.all[0].step) {
                let causes = self.of_step(step);
                if causes.is_empty() {
                    continue;
                }

                // Prevents "n4's log is too short" once more for each round of a loop.
                // Case: raft `a-loop-is-told-once`.
                if causes.iter().any(|it| rules.contains(&self[*it].rule)) {
                    break;
                }

                for cause in causes {
                    rules.push(self[cause].rule);
                    let first_effect = chosen.entry(cause).or_insert(None);
                    *first_effect = Some(first_effect.map_or(effect, |it| it.min(effect)));
                }
                effect = step;
            }
        }
        chosen
    }

    /// Returns groups that contain each chosen firing once.
    fn groups(&self, session: &Session, chosen: &Chosen) -> Vec<Group> {
        let mut groups = Vec::new();
        let mut grouped = BTreeSet::new();
        for &id in chosen.keys() {
            if !grouped.contains(&id) {
                let group = self.group(session, id, chosen, &grouped);
                grouped.extend(&group.members);
                groups.push(group);
            }
        }
        groups
    }

    /// Returns a firing, and the like ones on other nodes within [`INTERVAL`] that are not `grouped` yet.
    fn group(
        &self,
        session: &Session,
        id: FiringId,
        chosen: &Chosen,
        grouped: &BTreeSet<FiringId>,
    ) -> Group {
        let firing = &self[id];
        let mut group = Group { members: vec![id], arguments: self.arguments(session, id) };
        if firing.forms[0] == firing.forms[1] {
            return group;
        }

        let mut effect = chosen[&id];
        let start = self.all.partition_point(|it| it.time + INTERVAL < firing.time);
        for other in self.ids(start).take_while(|it| self[*it].time <= firing.time + INTERVAL) {
            // Prevents "n1 commits the entry" before "n2 and n3 store it", because a group has the time of its last node.
            // Case: raft `an-entry-is-stored-before-it-is-committed`.
            // Nor may a member have moved on. Case: bully `a-node-that-follows-no-longer-gives-way`.
            let is_own = |it: &FiringId| {
                self[*it].node == self[other].node && self[*it].step < self[other].step
            };
            let has_moved_on =
                self[other].changes_state && other > id && group.members.iter().any(is_own);
            if has_moved_on || effect.is_some_and(|effect| self[other].step >= effect) {
                break;
            }

            let is_alike = self[other].forms == firing.forms
                && !grouped.contains(&other)
                && group.members.iter().all(|it| self[*it].node != self[other].node)
                && self.arguments(session, other) == group.arguments;
            if is_alike {
                group.members.push(other);
                effect = effect.into_iter().chain(chosen.get(&other).copied().flatten()).min();
            }
        }

        group.members.sort_unstable();
        group
    }

    fn ids(&self, start: usize) -> impl Iterator<Item = FiringId> + use<> {
        (start..self.all.len()).map(FiringId)
    }

    fn of_step(&self, step: StepIndex) -> Vec<FiringId> {
        let start = self.all.partition_point(|it| it.step < step);
        self.ids(start).take_while(|it| self[*it].step == step).collect()
    }

    fn nodes_of(&self, group: &Group) -> Vec<NodeId> {
        BTreeSet::from_iter(group.members.iter().map(|it| self[*it].node)).into_iter().collect()
    }

    /// Replays a firing, and returns the values that its sentence shows.
    fn arguments(&self, session: &Session, id: FiringId) -> Arguments {
        let firing = &self[id];
        let is_shown = |name: &str| firing.forms[0].contains(&format!("{{{name}}}"));
        let count = firing.forms[0].replace("{nodes}", "").matches('{').count();
        if count == 0 {
            return Arguments::new();
        }

        let (step, run) = session.replayed_step(firing.step, self.replayed.take());
        let scene = LazyCell::new(|| run.outline());
        let node_or_text = |value: String| {
            // The scene is costly, and a number needs none.
            let nodes = if value.starts_with(char::is_numeric) { &[] } else { &scene.nodes[..] };
            let node = nodes.iter().map(|it| it.id).find(|id| id.to_string() == value);
            node.map_or(Fact::Text(value), Fact::from)
        };
        let of_reason = run.decisions().swap_remove(firing.position).arguments.into_iter();
        let of_reason = of_reason.filter(|(name, _)| is_shown(name));
        let mut all: Arguments = of_reason.map(|(name, it)| (name, node_or_text(it))).collect();

        if let Cause::Deliver(message) = &step.cause
            && is_shown("sender")
        {
            all.push(("sender", message.from.into()));
        }
        if all.len() < count {
            let asked = [("asked", Fact::Text(comma_list(&firing.commands)))].into_iter();
            let node = scene.nodes.iter().find(|it| it.id == firing.node);
            let fields = node.into_iter().flat_map(|it| &it.view.fields);
            for (name, value) in asked.chain(fields.map(|it| (it.name, it.value.clone().into()))) {
                if is_shown(name) && all.iter().all(|(known, _)| *known != name) {
                    all.push((name, value));
                }
            }
        }

        drop(scene);
        self.replayed.set(Some(run));
        all
    }

    fn sentence(&self, lab: &Lab, group: &Group) -> News {
        let count = group.members.len();
        let latest = &self[group.members[count - 1]];
        let mut arguments = group.arguments.clone();
        arguments.insert(0, ("nodes", self.nodes_of(group).into()));

        let template = match latest.forms {
            [one, several] if one == several => translate(one),
            [one, several] => translate_plural(one, several, count as u64),
        };
        let claim = Claim::new(latest.rule, arguments);
        let headline = CheckedHeadline::filled(lab, Priority::Notable, template, &claim);

        let mut news = News::new(latest.time, Source::Decision, headline);
        news.topic.reason = latest.reason;
        news.steps = group.members.iter().map(|it| self[*it].step).collect();
        news
    }
}
