//! The headline above the stage: the most important fact about the current state.
//!
//! A headline consists of [claims](faultline_sim::Claim), whose words and conditions are in a
//! [text file](faultline_kit::headline). The candidates are the lab's own claims and the general ones in `general.rs`.
//! The one with the highest [`Priority`] is shown. The choice depends only on the state of the run, so a given moment
//! always has the same headline, no matter how the user navigated to it.
//!
//! While users are not served, the headline says so and names the cause. A lab's sentence that leaves out either is
//! completed with general sentences, or else not shown.

mod actions;
mod audience;
mod bystanders;
mod causes;
mod caveat;
mod disturbances;
mod general;
mod leader;
mod omitted;
mod others;
mod pacer;
mod phrase;
mod served;
mod suspects;

use std::rc::Rc;

use faultline_kit::headline::{Entry, Facts, Harm, HeadlineFile, Sentence};
use faultline_kit::{Lab, Run};
use faultline_sim::language::{self, join_sentences};
use faultline_sim::stage::{Headline, Priority};
use faultline_sim::{Claim, Scene, tr};

use crate::chain::{Bearing, BlameReview, ShownFault, shown_faults};
use crate::narrate::capitalized;
use crate::press::Presses;
use causes::{Named, Sentences};
use general::Situation;

pub use actions::suggested_actions;
pub(crate) use audience::{SERVED, audience_messages, user_noun};
pub use leader::leader;
pub use pacer::HeadlinePacer;
pub use phrase::key_phrase;
pub use served::{ServedCount, has_goal_window};
pub(crate) use served::{clients, lag, swamped_client};

/// The words and conditions of the headlines that every lab has. It is a `static`, because the cache of parsed files
/// identifies a text by its address.
pub static GENERAL_HEADLINES: &str = include_str!("headlines.txt");

/// The id of a sentence that a lab wrote itself, and that has no condition.
const UNCHECKED: &str = "unchecked";

/// Maximum length in characters of a lab's headline with added sentences. A longer one gives way to a general one.
const COMPLETED_LENGTH_MAX: usize = 150;

/// The same limit for a headline that would otherwise [omit a cause](omitted).
const EXTENDED_LENGTH_MAX: usize = 180;

/// A headline whose claims are true.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct CheckedHeadline {
    /// The id of the headline's first claim.
    pub id: &'static str,
    /// The ids of the general claims that were added, to say that users are not served or to name the cause.
    pub added: Vec<&'static str>,
    /// The headline's priority over the other candidates.
    pub priority: Priority,
    /// The words, with display names.
    pub sentence: Sentence,
    /// A supporting sentence with the reason or the numbers. May be empty.
    pub more: String,
    /// Sentences that list the run's faults, if it has several.
    pub other_faults: String,
}

impl CheckedHeadline {
    /// Returns the headline of a run in its current scene, which may be an [outline](Run::outline).
    pub fn of(lab: &Lab, run: &dyn Run, scene: &Scene) -> CheckedHeadline {
        most_important(&CheckedHeadline::candidates(lab, run, scene)).clone()
    }

    /// Returns the headline that the page shows for a session's current scene, with [reviewed](BlameReview) blame.
    pub fn reviewed(
        session: &crate::Session,
        scene: &Scene,
        review: &mut BlameReview,
    ) -> CheckedHeadline {
        let faults = review.faults(session, scene, &Presses::of(session));
        most_important(&CheckedHeadline::candidates_with(
            session.lab(),
            session.run(),
            scene,
            &faults,
        ))
        .clone()
    }

    /// Returns all headlines that could be shown, from general to specific.
    pub fn candidates(lab: &Lab, run: &dyn Run, scene: &Scene) -> Vec<CheckedHeadline> {
        CheckedHeadline::candidates_with(lab, run, scene, &ledger_faults(lab, scene))
    }

    /// Like [`candidates`](CheckedHeadline::candidates), with the names and the blame of the faults that the chain shows.
    pub fn candidates_with(
        lab: &Lab,
        run: &dyn Run,
        scene: &Scene,
        faults: &[ShownFault],
    ) -> Vec<CheckedHeadline> {
        Composer::new(lab, Some(run), scene, faults).candidates()
    }

    /// Returns a notice that takes the headline's place, and claims nothing about the run.
    pub fn notice(id: &'static str, text: &str) -> CheckedHeadline {
        let (added, sentence, more) = (Vec::new(), Sentence::plain(text), String::new());
        let other_faults = String::new();
        CheckedHeadline { id, added, priority: Priority::Calm, sentence, more, other_faults }
    }
}

impl From<CheckedHeadline> for Headline {
    fn from(headline: CheckedHeadline) -> Headline {
        Headline::new(headline.priority, headline.sentence.text, headline.more)
    }
}

/// Returns the headline for a scene. Prefer [`CheckedHeadline::of`]: a scene alone does not show who is waiting.
pub fn headline(lab: &Lab, scene: &Scene) -> Headline {
    most_important(&Composer::new(lab, None, scene, &ledger_faults(lab, scene)).candidates())
        .clone()
        .into()
}

/// Checks every claim that the lab or the general code makes now, whether or not it is shown. Returns the id of each
/// false claim, with the reason.
pub fn false_claims(lab: &Lab, run: &dyn Run, scene: &Scene) -> Vec<(&'static str, String)> {
    let faults = ledger_faults(lab, scene);
    let Composer { situation, facts, general, .. } = Composer::new(lab, Some(run), scene, &faults);
    let own = HeadlineFile::cached(run.headlines());
    let all = |it: Sentences| it.optional.into_iter().chain(it.required);
    let general_claims = situation.candidates().into_iter().flat_map(all).map(|it| (&general, it));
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

/// Returns the faults as the ledger alone judges them.
fn ledger_faults(lab: &Lab, scene: &Scene) -> Vec<ShownFault> {
    shown_faults(lab, scene, &Presses::default())
}

/// Returns the headline with the highest priority. On a tie the later one wins, because it is more specific.
fn most_important(candidates: &[CheckedHeadline]) -> &CheckedHeadline {
    candidates.iter().max_by_key(|it| it.priority).expect("there is always a claim about the users")
}

/// Turns claims into headlines.
struct Composer<'a> {
    situation: Situation<'a>,
    run: Option<&'a dyn Run>,
    facts: Facts<'a>,
    general: Rc<HeadlineFile>,
    /// In another language, the English candidates. They decide which sentences fit, so every reader gets the same ones.
    english: Option<Vec<CheckedHeadline>>,
}

impl<'a> Composer<'a> {
    fn new(
        lab: &'a Lab,
        run: Option<&'a dyn Run>,
        scene: &'a Scene,
        faults: &'a [ShownFault],
    ) -> Composer<'a> {
        let facts = Facts::new(run, scene);
        let obstacles = run.and_then(Run::requests).map(|log| log.latest_obstacles().collect());
        let nodes = |name| {
            run.and_then(|run| run.fact(name, &[])).map_or(Vec::new(), |it| it.nodes().to_vec())
        };
        let holds = |name| run.and_then(|run| run.fact(name, &[])) == Some(true.into());
        let situation = Situation {
            lab,
            scene,
            faults,
            count: run.filter(|_| !faults.is_empty()).map(|run| ServedCount::new(run, scene)),
            waiting: facts.waiting(),
            is_fading: facts.is_fading(),
            has_just_stopped: run
                .and_then(Run::requests)
                .is_some_and(|log| log.is_service_fading(scene.time)),
            obstacles: obstacles.unwrap_or_default(),
            has_usual_failures: holds("usual-failures"),
            needs_no_requests: holds("unsolicited-answers"),
            optional_nodes: nodes("optional-nodes"),
            stopped_in_error: nodes("stopped-in-error"),
        };
        let english = language::current().map(|_| {
            let mut faults = faults.to_vec();
            faults.iter_mut().for_each(|it| it.label.clone_from(&it.english_label));
            language::in_english(|| Composer::new(lab, run, scene, &faults).candidates())
        });
        Composer {
            situation,
            run,
            facts,
            general: HeadlineFile::cached(GENERAL_HEADLINES),
            english,
        }
    }

    /// Returns whether a headline with its added sentences is short enough in English.
    fn fits(&self, headline: &CheckedHeadline, limit: usize) -> bool {
        match &self.english {
            Some(english) => english
                .iter()
                .any(|it| it.id == headline.id && it.added.starts_with(&headline.added)),
            None => headline.sentence.text.chars().count() <= limit,
        }
    }

    fn candidates(&self) -> Vec<CheckedHeadline> {
        let general = self.situation.candidates().into_iter().filter_map(|mut claims| {
            let first = claims.required.remove(0);
            let entry = self.general.entry(first.id)?;
            if entry.harm == Some(Harm::Added) {
                claims = self.completion(entry, &first);
            }
            let headline = self.compose(entry, &first, &claims.required, false);
            Some(self.finished(headline, entry, &first, &claims))
        });
        let mut candidates: Vec<CheckedHeadline> = general.collect();
        match self.run.filter(|run| !run.headlines().is_empty()) {
            Some(run) => candidates.extend(self.lab_candidates(run)),
            None => candidates.extend(self.sayings()),
        }
        candidates
    }

    fn lab_candidates(&self, run: &dyn Run) -> Vec<CheckedHeadline> {
        let file = HeadlineFile::cached(run.headlines());
        let candidate = |claim: &Claim| {
            let entry = file.entry(claim.id).filter(|it| it.may_be_shown(claim, &self.facts))?;
            if self.situation.is_fading && entry.priority == Priority::Failing {
                return None;
            }
            let claims = self.completion(entry, claim);
            let added = &claims.required;
            // A lasting state matters more than the third sentence about how it came about.
            let fewest = if entry.is_lasting { added.len().min(2) } else { added.len() };
            let headlines = (fewest..=added.len())
                .map(|it| self.compose(entry, claim, &added[..it], claims.comes_first));
            let headline = headlines
                .rev()
                .find(|it| it.added.is_empty() || self.fits(it, COMPLETED_LENGTH_MAX))?;
            Some(self.finished(headline, entry, claim, &claims))
        };
        run.claims().iter().filter_map(candidate).collect()
    }

    /// Returns the sentences that are in the scene itself.
    fn sayings(&self) -> impl Iterator<Item = CheckedHeadline> {
        let Situation { lab, scene, .. } = self.situation;
        scene.stage.sayings.iter().map(move |saying| {
            let mut sentence = Sentence::plain(with_full_stop(&lab.with_node_names(&saying.text)));
            sentence.emphasis = key_phrase(&sentence.text);
            let more = with_full_stop(&lab.with_node_names(&saying.more));
            CheckedHeadline {
                id: UNCHECKED,
                added: Vec::new(),
                priority: saying.weight,
                sentence,
                more,
                other_faults: String::new(),
            }
        })
    }

    /// Returns the general claims that complete a headline: that users are not served, and the causes that its own words
    /// leave out.
    fn completion(&self, entry: &Entry, claim: &Claim) -> Sentences {
        let situation = &self.situation;
        let named =
            entry.causes(claim, &self.facts).map(|nodes| Named { entry: Some(entry), nodes });
        if !situation.scene.service.failed {
            let subjects: Vec<_> =
                claim.arguments.iter().flat_map(|(_, it)| it.nodes()).copied().collect();
            let optional = named.map_or(Vec::new(), |it| situation.disturbances(&it, &subjects));
            return Sentences { optional, ..Sentences::default() };
        }
        let mut added = named.map(|it| situation.causes(&it)).unwrap_or_default();
        if entry.harm == Some(Harm::Added) {
            added.required.insert(0, situation.service());
        } else {
            situation.set_apart(entry.id, &mut added);
        }
        added
    }

    /// Appends the optional claims for as long as the headline has room, and lists the faults.
    fn finished(
        &self,
        mut headline: CheckedHeadline,
        entry: &Entry,
        first: &Claim,
        Sentences { required, optional, .. }: &Sentences,
    ) -> CheckedHeadline {
        let is_complete = headline.added.len() == required.len();
        let causes =
            self.situation.faults.iter().filter(|it| it.bearing(entry.id) == Some(Bearing::Cause));
        // One of several causes would be taken for the only one.
        let bare =
            (!self.situation.scene.service.failed && causes.count() > 1).then(|| headline.clone());
        for claim in optional.iter().filter(|_| is_complete) {
            let Some(longer) = self.extended(&headline, claim, COMPLETED_LENGTH_MAX) else {
                headline = bare.filter(|_| claim.id != "separate_fault").unwrap_or(headline);
                break;
            };
            headline = longer;
        }
        if entry.id != "no_requests" {
            let causes = entry.causes(first, &self.facts);
            let (is_open, nodes) = (causes.is_some(), causes.unwrap_or_default());
            let is_general = self.general.entry(entry.id).is_some();
            let mut named = Named { entry: (!is_general).then_some(entry), nodes };
            let mut added: Vec<&Claim> =
                required.iter().chain(optional).take(headline.added.len()).collect();
            let is_harmful = self.situation.scene.service.failed || entry.id == "waiting";
            let omitted = (is_harmful && is_open)
                .then(|| self.situation.omitted_cause(first, &named, &added))
                .flatten();
            if let Some(longer) =
                omitted.as_ref().and_then(|it| self.extended(&headline, it, EXTENDED_LENGTH_MAX))
            {
                headline = longer;
                added.extend(&omitted);
            }
            if is_general {
                added.push(first);
            } else if !is_harmful || !is_open {
                named.nodes.extend(first.arguments.iter().flat_map(|it| it.1.nodes()));
            }
            let caveats = self.situation.caveats(entry.id, &named, &added);
            headline = caveats
                .iter()
                .find_map(|it| self.extended(&headline, it, EXTENDED_LENGTH_MAX))
                .unwrap_or(headline);
        }
        headline.other_faults = self.situation.other_faults(entry, first);
        headline
    }

    /// Returns a headline with one more sentence, if that fits.
    fn extended(
        &self,
        headline: &CheckedHeadline,
        claim: &Claim,
        limit: usize,
    ) -> Option<CheckedHeadline> {
        let mut longer = headline.clone();
        longer.sentence.text = join_sentences(&[&headline.sentence.text, &self.words(claim)]);
        longer.added.push(claim.id);
        self.fits(&longer, limit).then_some(longer)
    }

    /// Returns the sentence of a general claim.
    fn words(&self, claim: &Claim) -> String {
        let words = self.general.entry(claim.id).map(|entry| entry.say(claim).text);
        sentence_case(&words.unwrap_or_default(), self.situation.lab)
    }

    /// Puts a claim into words, with general claims before or after it. Only the claim itself keeps its emphasis.
    fn compose(
        &self,
        entry: &Entry,
        claim: &Claim,
        added: &[Claim],
        is_last: bool,
    ) -> CheckedHeadline {
        let lab = self.situation.lab;
        let mut sentence = entry.say(claim).with_node_names(lab);
        let mut own = sentence_case(&sentence.text, lab);
        if entry.id == "error" && !starts_with_node(&own, self.situation.scene) {
            own = capitalized(&own);
        }
        let mut parts: Vec<String> = added.iter().map(|it| self.words(it)).collect();
        parts.insert(if is_last { parts.len() } else { 0 }, own.clone());
        sentence.text = join_sentences(&parts);
        let start = if is_last { sentence.text.len().saturating_sub(own.len()) } else { 0 };
        // A capital letter may have another length in bytes.
        let boundary = |at: usize| sentence.text.floor_char_boundary(start + at);
        sentence.emphasis = boundary(sentence.emphasis.start)..boundary(sentence.emphasis.end);
        CheckedHeadline {
            id: entry.id,
            added: added.iter().map(|claim| claim.id).collect(),
            priority: entry.priority,
            sentence,
            more: sentence_case(&entry.more(claim), lab),
            other_faults: String::new(),
        }
    }
}

/// Gives a sentence its display names and a capital first letter. A first word that may be a node's id, such as `n1`, or
/// a name from a design keeps its case.
fn sentence_case(text: &str, lab: &Lab) -> String {
    let text = lab.with_node_names(text);
    if lab.designer.is_none() { capitalized(&text) } else { text }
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
