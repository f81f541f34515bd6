//! Finds labs, lessons, challenges and glossary terms by their words.

use std::cmp::Reverse;

use crate::glossary::{self, Term};
use faultline_kit::Listing;
use faultline_kit::catalogue::{self, Listed};
use faultline_sim::language::{is_ideographic, translate};
use faultline_sim::{SharedSort, tr};

use super::item::CHAPTERS;
use super::{Item, tasks};

/// Maximum length of a query, in characters. The rest is ignored.
pub const QUERY_LENGTH_MAX: usize = 100;

/// Maximum number of definitions above the other results.
const DEFINITIONS_MAX: usize = 2;

/// Words that join the parts of a question, and select nothing.
const FILLERS: &str =
    "a an and are between difference do does how in is of or the to v versus vs what why";

/// The results of a query, in the order of the page. In each list, matches by name come first.
#[derive(Debug, Default, PartialEq)]
pub struct Matches {
    /// The chapters, lessons and challenges whose whole title is the query.
    pub titled: Vec<Item>,
    /// The terms that the query names.
    pub definitions: Vec<Term>,
    /// The labs that match, or that demonstrate a term whose name does.
    pub labs: Vec<&'static Listing>,
    /// The lessons and challenges whose title matches, or whose lab matches by its title or by a term.
    pub tasks: Vec<&'static Listed>,
    /// The other terms whose name or definition matches.
    pub terms: Vec<Term>,
}

/// Returns the entries that have each word of the query, or whose whole name is in the query. The order of the words,
/// case, punctuation, plurals, and spaces within a compound do not matter.
///
/// If there are none, an entry needs only half of a phrase without spaces, and a word may have a typo. If there are
/// still none, the first word that finds something decides.
pub fn search(query: &str) -> Matches {
    let stems = stems(query);
    let whole = [false, true].map(|is_lenient| Query { stems: stems.clone(), is_lenient });
    let words = stems.iter().map(|it| Query { stems: vec![it.clone()], is_lenient: false });

    let mut found = whole.into_iter().chain(words).map(|query| find(&query));
    found.find(|it| *it != Matches::default()).unwrap_or_default()
}

/// Returns the stems of a query's words, in the course's terms and without fillers.
pub(super) fn stems(query: &str) -> Vec<String> {
    let query: String = query.chars().take(QUERY_LENGTH_MAX).map(plain_letter).collect();
    let letters: Vec<char> = with_course_terms(&query).chars().collect();
    // A change of script separates words, as in `raft选举`.
    let runs = letters.chunk_by(|one, next| is_ideographic(*one) == is_ideographic(*next));
    let query: String = runs.flat_map(|run| run.iter().chain(&[' '])).collect();
    significant_words(&query).map(|word| stem(&word).to_owned()).collect()
}

fn significant_words(text: &str) -> impl Iterator<Item = String> {
    words(text).filter(|word| FILLERS.split(' ').all(|it| it != word))
}

fn with_course_terms(query: &str) -> String {
    let english =
        "2pc=two-phase commit; 3pc=three-phase commit; pbft=pbft; bft=byzantine; quiz=be the node";
    // Translators: not shown. Pairs of a word that people search for and the course's term. List your language's own.
    let own =
        tr!("synonyms for the search" => "throttling=load shedding; feature flag=feature toggle");
    let synonyms: String = [own, english].join(";").chars().map(plain_letter).collect();
    let mut pairs = synonyms.split([';', '；']).filter_map(|pair| pair.split_once('='));
    let pair = pairs.find(|(word, _)| !word.trim().is_empty() && query.contains(word.trim()));
    pair.map_or(query.into(), |(word, term)| query.replacen(word.trim(), term.trim(), 1))
}

struct Query {
    stems: Vec<String>,
    is_lenient: bool,
}

impl Query {
    /// Returns whether these texts, in English or translated, have each word of the query.
    fn is_in(&self, texts: &[&str]) -> bool {
        let texts = texts.iter().flat_map(|text| [*text, translate(text)]);
        !self.stems.is_empty()
            && self.covers(&texts.flat_map(words).collect::<Vec<_>>(), &self.stems)
    }

    /// Returns the number of words of a name if the query has them all, and otherwise zero.
    fn length_of_name(&self, name: &str) -> usize {
        let length = |name| {
            let name: Vec<_> = significant_words(name).map(|it| stem(&it).to_owned()).collect();
            if self.covers(&self.stems, &name) { name.len() } else { 0 }
        };
        length(name).max(length(translate(name)))
    }

    /// Returns whether each stem begins one of the words. Two neighbours may be written as one, on either side.
    fn covers(&self, words: &[String], stems: &[String]) -> bool {
        let words: Vec<_> =
            words.iter().cloned().chain(words.windows(2).map(<[_]>::concat)).collect();
        let has = |stem: &str| has_stem(&words, stem, self.is_lenient);
        let is_joined =
            |index: usize| stems.get(index..index + 2).is_some_and(|it| has(&it.concat()));
        (0..stems.len()).all(|it| has(&stems[it]) || is_joined(it) || it > 0 && is_joined(it - 1))
    }

    /// Returns how well a name matches: 2 if it has the query's words and no others, 1 if one contains the other.
    fn rank(&self, name: &str) -> usize {
        usize::from(self.is_in(&[name])) + usize::from(self.length_of_name(name) > 0)
    }
}

fn find(query: &Query) -> Matches {
    let all = glossary::chapters().into_iter().flat_map(|(_, terms)| terms);
    let rank_of = |it: &Term| 10 * query.rank(it.name) + query.length_of_name(it.name);
    let mut terms = ranked(all, rank_of, |it| query.is_in(&[it.name, it.means]));

    // If the query is one term, the terms within it are no answer.
    let best = terms.first().map_or(0, |it| query.rank(it.name));
    let named: Vec<Term> =
        terms.iter().copied().filter(|it| query.rank(it.name) >= best.max(1)).collect();
    let definitions = terms.drain(..named.len().min(DEFINITIONS_MAX)).collect();

    let shows_term = |id| named.iter().any(|term| term.labs.contains(&id));
    let labs = ranked(
        catalogue::listing().iter(),
        |it| query.rank(it.title).max(query.rank(it.id)),
        |it| {
            query.is_in(&[it.id, it.title, it.section, it.tagline, it.summary]) || shows_term(it.id)
        },
    );

    let items = CHAPTERS.iter().map(Item::Chapter).chain(tasks().map(Item::Task));
    let titled = items.filter(|it| query.rank(it.title()) == 2).collect();

    let title_of =
        |id| catalogue::listing().iter().find(|lab| lab.id == id).map_or("", |lab| lab.title);
    let tasks = ranked(
        tasks(),
        |it| usize::from(query.is_in(&[it.title])),
        |it| query.is_in(&[it.title, it.topic, title_of(it.topic)]) || shows_term(it.topic),
    );
    Matches { titled, definitions, labs, tasks, terms }
}

pub(super) fn words(text: &str) -> impl Iterator<Item = String> {
    let words = text.split(|it: char| {
        it.is_whitespace() || it.is_ascii_punctuation() || "’“”¿¡«»，。、：；？！（）".contains(it)
    });
    words.filter(|word| !word.is_empty()).map(|word| word.chars().map(plain_letter).collect())
}

/// Returns a letter in lower case and without its accent, which people often leave out of a query.
fn plain_letter(letter: char) -> char {
    let mut accented = "áéíóúüñÁÉÍÓÚÜÑ".chars().zip("aeiouunaeiouun".chars());
    accented.find(|(it, _)| *it == letter).map_or(letter.to_ascii_lowercase(), |(_, plain)| plain)
}

/// Ideographic scripts have no spaces between words, so a match can begin anywhere in them, and a phrase is looked up
/// by its pairs of characters.
fn has_stem(words: &[String], stem: &str, is_lenient: bool) -> bool {
    let is_typo = |word: &str| {
        is_lenient && stem.len() > 5 && strsim::osa_distance(self::stem(word), stem) == 1
    };
    let has = |part: &str| {
        let is_within = |word: &str| word.contains(is_ideographic) && word.contains(part);
        words.iter().any(|it| it.starts_with(part) || is_within(it) || is_typo(it))
    };

    let letters: Vec<char> = stem.chars().filter(|it| is_ideographic(*it)).collect();
    if letters.len() < 3 {
        return has(stem);
    }

    let mut is_found = vec![false; letters.len()];
    for (index, pair) in letters.windows(2).enumerate() {
        if has(&pair.iter().collect::<String>()) {
            is_found[index..index + 2].fill(true);
        }
    }
    is_found.iter().filter(|it| **it).count() * if is_lenient { 2 } else { 1 } >= letters.len()
}

/// Removes an ending, so that `retries` finds `retry`, and `linearizability` finds `linearizable`.
fn stem(word: &str) -> &str {
    let endings = ["ility", "ency", "ence", "ies", "ing", "es", "s", "y"];
    endings.iter().filter_map(|it| word.strip_suffix(it)).find(|it| it.len() >= 4).unwrap_or(word)
}

/// Returns the items that have a rank, the highest first, and then the other matches.
fn ranked<T>(
    all: impl Iterator<Item = T>,
    rank: impl Fn(&T) -> usize,
    is_match: impl Fn(&T) -> bool,
) -> Vec<T> {
    let mut found: Vec<_> =
        all.map(|it| (rank(&it), it)).filter(|it| it.0 > 0 || is_match(&it.1)).collect();
    found.shared_sort_by_key(|it| Reverse(it.0));
    found.into_iter().map(|it| it.1).collect()
}
