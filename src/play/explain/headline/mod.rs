//! The headline above the stage: the most important fact about the current state.
//!
//! The headline is the true [claim](faultline_sim::Claim) of highest [`Priority`], among the lab's own and those in
//! `general.rs`. Without a claim, it is the service sentence. Words and conditions are in
//! [text files](faultline_kit::headline). In a lab without requests, the service sentence says what the nodes lack, and
//! follows only general claims.
//!
//! During playback, a headline stays for 1.5 s unless it becomes false. After an action of the learner, it is a claim that
//! the action has made true, or else the action's own sentence.
//!
//! The emphasis is red only if the sentence says nothing but that there is a failure. It is blue for a `calm` claim, and
//! otherwise yellow, so a decision or a cure is never red.

mod acted;
mod actions;
mod audience;
mod count;
mod general;
mod leader;
mod need;
mod pacer;

use std::rc::Rc;

use faultline_kit::condition::Facts;
use faultline_kit::headline::{Entry, HarmWording, HeadlineFile, Sentence};
use faultline_kit::{Lab, Run};
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::stage::Priority;
use faultline_sim::{Claim, NodeId, Scene, Violation, tr};

use crate::explain::narrate::capitalized_unless_name;

pub use actions::suggested_actions;
pub(crate) use audience::{audience_messages, user_noun};
pub use count::CountText;
pub(crate) use leader::has_leaders;
pub use leader::leader;
pub(crate) use need::{WORKS_AGAIN, note_without_requests, state_without_requests, unmet_need};
pub use pacer::HeadlinePacer;

/// The words and conditions of the headlines that every lab has. It is a `static`, because the cache of parsed files
/// identifies a text by its address.
pub static GENERAL_HEADLINES: &str = include_str!("headlines.txt");

/// The id of the sentence about the first harm of an incident.
pub(crate) const HARMED: &str = "harmed";

/// The colour of a headline's emphasis. It follows from what the sentence says, and not from the state of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Emphasis {
    /// The system works normally.
    Calm,
    /// A decision, a fault or a state of the mechanism, which may be the cure.
    Notable,
    /// The sentence says only that there is a failure.
    Failure,
}

/// A headline whose claims are true.
#[derive(Clone, Debug, PartialEq)]
pub struct CheckedHeadline {
    /// The id of the headline's claim.
    pub id: &'static str,
    /// The id of the service sentence, if it follows the claim.
    pub added: Vec<&'static str>,
    /// The headline's priority over the other candidates.
    pub priority: Priority,
    /// The words for a place without a count. Beside the count, use [`claim`](CheckedHeadline::claim).
    pub sentence: Sentence,
    /// A supporting sentence with the reason or the numbers. May be empty.
    pub more: String,
    nodes: Vec<NodeId>,
    claim_length: usize,
    is_service_sentence: bool,
    is_from_lab: bool,
}

impl CheckedHeadline {
    /// Returns the headline of a run in its current scene, which may be an [outline](Run::outline).
    pub fn of(lab: &Lab, run: &dyn Run, scene: &Scene) -> CheckedHeadline {
        most_important(&CheckedHeadline::candidates(lab, run, scene)).clone()
    }

    /// Returns all headlines that could be shown, from general to specific.
    pub fn candidates(lab: &Lab, run: &dyn Run, scene: &Scene) -> Vec<CheckedHeadline> {
        true_claims(lab, run, scene, &|entry, claim| in_words(lab, scene, entry, claim))
    }

    /// Returns the headline that tells a violation, unless the lab does not define its invariant.
    pub(crate) fn violation(
        lab: &Lab,
        scene: &Scene,
        violation: &Violation,
    ) -> Option<CheckedHeadline> {
        let claim = general::broken_promise(lab, violation)?;
        let general = HeadlineFile::cached(GENERAL_HEADLINES, lab.readings);
        Some(in_words(lab, scene, general.entry(claim.id)?, &claim))
    }

    /// Like [`of`](Self::of), but never a violation, which the walk tells once, when it happens.
    pub(crate) fn state(lab: &Lab, run: &dyn Run, scene: &Scene) -> CheckedHeadline {
        present_state(&CheckedHeadline::candidates(lab, run, scene)).clone()
    }

    /// Like [`state`](Self::state), but without any words, which take most of the time.
    pub(crate) fn wordless(lab: &Lab, run: &dyn Run, scene: &Scene) -> CheckedHeadline {
        let without_words = |entry: &Entry, _: &Claim| {
            CheckedHeadline::new(entry.id, entry.priority, Sentence::plain(""), String::new())
        };
        present_state(&true_claims(lab, run, scene, &without_words)).clone()
    }

    /// Returns the claim without the service sentence that may follow it.
    pub fn claim(&self) -> &str {
        self.sentence.text.get(..self.claim_length).unwrap_or(&self.sentence.text)
    }

    /// Returns a notice that takes the headline's place, and claims nothing about the run.
    pub fn notice(id: &'static str, text: &str) -> CheckedHeadline {
        CheckedHeadline::new(id, Priority::Calm, Sentence::plain(text), String::new())
    }

    pub(crate) fn new(
        id: &'static str,
        priority: Priority,
        sentence: Sentence,
        more: String,
    ) -> CheckedHeadline {
        let (added, is_service_sentence, is_from_lab) = Default::default();
        let claim_length = sentence.text.len();
        CheckedHeadline {
            id,
            added,
            priority,
            sentence,
            more,
            nodes: Vec::new(),
            claim_length,
            is_service_sentence,
            is_from_lab,
        }
    }

    /// Returns the colour of the emphasis.
    pub fn emphasis(&self) -> Emphasis {
        match (self.id, self.priority) {
            (HARMED | "none_served" | "some_not_served", _) => Emphasis::Failure,
            ("fault_present", _) => Emphasis::Notable,
            (_, Priority::Calm) => Emphasis::Calm,
            _ => Emphasis::Notable,
        }
    }

    /// Translates an English clause, and makes a sentence of it that is emphasized as a whole.
    pub(crate) fn stating(id: &'static str, priority: Priority, clause: &str) -> CheckedHeadline {
        let mut sentence =
            Sentence::plain(with_full_stop(&capitalized_unless_name(translate(clause))));
        sentence.emphasis = 0..sentence.text.len();
        CheckedHeadline::new(id, priority, sentence, String::new())
    }

    /// Returns the nodes that the sentence is about.
    pub fn nodes(&self) -> &[NodeId] {
        &self.nodes
    }

    /// Returns the ordinary headline. A general one gains the service sentence, so that it says whether the system works.
    pub(crate) fn outcome(lab: &Lab, run: &dyn Run) -> CheckedHeadline {
        let all = CheckedHeadline::candidates(lab, run, &run.scene());
        let mut headline = present_state(&all);

        // Prevents "n5 has crashed" as the last word on a later election. A fault is told again only while it does harm.
        // Case: bully `the-outcome-is-not-an-older-fault`.
        if all[0].priority == Priority::Calm && headline.priority <= Priority::Notable {
            let own = all.iter().filter(|it| it.is_from_lab).max_by_key(|it| it.rank());
            headline = own.unwrap_or(headline);
        }

        if headline.is_labs_own() || headline.is_service_sentence {
            return headline.clone();
        }
        headline.among(&[headline, &all[0]])
    }

    /// Fills a translated template with a claim's arguments.
    pub(crate) fn filled(
        lab: &Lab,
        priority: Priority,
        template: &str,
        claim: &Claim,
    ) -> CheckedHeadline {
        let sentence = Sentence::fill(template, claim).with_node_names(lab);
        CheckedHeadline::new(claim.id, priority, sentence, String::new()).about(nodes_of(claim))
    }

    /// Adds nodes that the sentence is about.
    pub(crate) fn about(mut self, nodes: impl IntoIterator<Item = NodeId>) -> CheckedHeadline {
        for node in nodes {
            if !self.nodes.contains(&node) {
                self.nodes.push(node);
            }
        }
        self
    }

    /// Joins the claims of some headlines, of which this is one. The result keeps its id and its emphasis.
    pub(crate) fn among(&self, parts: &[&CheckedHeadline]) -> CheckedHeadline {
        if parts.len() == 1 {
            return self.clone();
        }

        let text = join_sentences(&parts.iter().map(|it| it.claim()).collect::<Vec<_>>());
        let offset = text.find(self.claim());
        let emphasis = &self.sentence.emphasis;
        let mut sentence = Sentence::plain(text);
        sentence.emphasis = offset.map_or(0..0, |at| at + emphasis.start..at + emphasis.end);

        let nodes = [self].into_iter().chain(parts.iter().copied()).flat_map(|it| it.nodes.clone());
        CheckedHeadline::new(self.id, self.priority, sentence, self.more.clone()).about(nodes)
    }

    /// Returns whether the claim is about the lab's own mechanism.
    pub(crate) fn is_labs_own(&self) -> bool {
        self.is_from_lab || self.priority == Priority::Point
    }

    /// Any claim ranks above the service sentence.
    fn rank(&self) -> Option<Priority> {
        (!self.is_service_sentence).then_some(self.priority)
    }
}

/// Checks every claim that the lab or the general code makes now, whether or not it is shown. Returns the id of each
/// false claim, with the reason.
pub fn false_claims(lab: &Lab, run: &dyn Run, scene: &Scene) -> Vec<(&'static str, String)> {
    let facts = Facts::new(run, scene);
    let [general, own] =
        [GENERAL_HEADLINES, lab.headlines].map(|text| HeadlineFile::cached(text, lab.readings));
    let service = general::service(scene, &run.user_count());
    let general_claims = general::claims(lab, scene).chain([service]).map(|it| (&general, it));
    let claims = general_claims.chain(run.claims().into_iter().map(|it| (&own, it)));

    let check = |(file, claim): (&Rc<HeadlineFile>, Claim)| {
        let Some(entry) = file.entry(claim.id) else {
            return Some((claim.id, "headlines.txt has no such entry".into()));
        };
        let why = entry.check(&claim, &facts).err()?;
        Some((claim.id, format!("“{}” {why}, with {:?}", entry.say(&claim).text, claim.arguments)))
    };
    claims.filter_map(check).collect()
}

/// Returns the headline with the highest priority. On a tie the later one wins, because it is more specific.
fn most_important(candidates: &[CheckedHeadline]) -> &CheckedHeadline {
    candidates.iter().max_by_key(|it| it.rank()).expect("there is always a service sentence")
}

fn present_state(candidates: &[CheckedHeadline]) -> &CheckedHeadline {
    let states = candidates.iter().filter(|it| it.id != "violation");
    states.max_by_key(|it| it.rank()).expect("there is always a service sentence")
}

fn true_claims(
    lab: &Lab,
    run: &dyn Run,
    scene: &Scene,
    say: &dyn Fn(&Entry, &Claim) -> CheckedHeadline,
) -> Vec<CheckedHeadline> {
    let general = HeadlineFile::cached(GENERAL_HEADLINES, lab.readings);
    let entry_of = |claim: &Claim| general.entry(claim.id).expect("headlines.txt has it");
    let count = run.user_count();
    let service = general::service(scene, &count);
    let service =
        CheckedHeadline { is_service_sentence: true, ..say(entry_of(&service), &service) };
    let service = reworded_without_requests(service, scene);
    let completed = |entry: &Entry, claim: &Claim| {
        let mut headline = say(entry, claim);
        if service.priority > Priority::Calm && entry.harm != Some(HarmWording::Stated) {
            headline.sentence.text = join_sentences(&[headline.claim(), service.claim()]);
            headline.added.push(service.id);
        }
        headline
    };

    let mut all = vec![service.clone()];
    all.extend(general::claims(lab, scene).map(|it| completed(entry_of(&it), &it)));

    let file = HeadlineFile::cached(lab.headlines, lab.readings);
    let facts = Facts::new(run, scene);
    all.extend(run.claims().iter().filter_map(|claim| {
        let entry = file.entry(claim.id).filter(|it| it.may_be_shown(claim, &facts))?;
        // A failure that is over still counts for a moment in the lab's conditions.
        if entry.harm == Some(HarmWording::Stated) && scene.service.failed && count.failed == 0 {
            return None;
        }

        // Without requests, the lab's claim is already about what the service sentence would say.
        let has_requests = scene.service.has_requests();
        let headline = if has_requests { completed(entry, claim) } else { say(entry, claim) };
        Some(CheckedHeadline { is_from_lab: true, ..headline })
    }));
    all
}

/// Gives the service sentence other words if there are no requests. Its id stays the same.
fn reworded_without_requests(service: CheckedHeadline, scene: &Scene) -> CheckedHeadline {
    let clause = match (service.id, state_without_requests(scene)) {
        ("starting", _) | (_, None) => return service,
        ("waiting", _) => need::UNDECIDED,
        (_, Some(state)) => state,
    };
    let reworded = CheckedHeadline::stating(service.id, service.priority, clause);
    CheckedHeadline { is_service_sentence: true, ..reworded }
}

fn in_words(lab: &Lab, scene: &Scene, entry: &Entry, claim: &Claim) -> CheckedHeadline {
    // The names in a design keep their case.
    let sentence_case = |text: &str| {
        if lab.designer.is_some() && starts_with_node(text, scene) {
            text.into()
        } else {
            capitalized_unless_name(text)
        }
    };

    let mut sentence = entry.say(claim).with_node_names(lab);
    sentence.text = sentence_case(&sentence.text);

    // A capital letter may have another length in bytes.
    let boundary = |at: usize| sentence.text.floor_char_boundary(at);
    sentence.emphasis = boundary(sentence.emphasis.start)..boundary(sentence.emphasis.end);
    let more = sentence_case(&lab.with_node_names(&entry.more(claim)));
    CheckedHeadline::new(entry.id, entry.priority, sentence, more).about(nodes_of(claim))
}

fn nodes_of(claim: &Claim) -> impl Iterator<Item = NodeId> {
    claim.arguments.iter().flat_map(|(_, fact)| fact.nodes()).copied()
}

/// Returns whether the first word is the id of a node or of its group.
fn starts_with_node(text: &str, scene: &Scene) -> bool {
    let mut ids = scene.nodes.iter().flat_map(|it| [it.id, it.id.group()]);
    ids.any(|id| {
        text.strip_prefix(&id.to_string()).is_some_and(|rest| !rest.starts_with(char::is_lowercase))
    })
}

/// Appends a full stop unless the text is empty or already ends a sentence.
fn with_full_stop(text: &str) -> String {
    let is_complete =
        text.is_empty() || text.trim_end_matches('"').ends_with(['.', '!', '?', '。', '！', '？']);
    if is_complete { text.into() } else { tr!("{clause}.", clause = text) }
}
