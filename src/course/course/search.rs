//! Finds labs, lessons, challenges and glossary terms by their words.

use crate::glossary::{self, Term};
use faultline_kit::Listing;
use faultline_kit::catalogue::{self, Listed};
use faultline_sim::language::{is_ideographic, translate};
use faultline_sim::tr;

use super::tasks;

/// Maximum length of a query, in characters. The rest is ignored.
pub const QUERY_LENGTH_MAX: usize = 100;

/// What a query has found. In each list, matches by name come first.
#[derive(Debug, Default, PartialEq)]
pub struct Matches {
    /// The labs that match, or that demonstrate a term whose name does.
    pub labs: Vec<&'static Listing>,
    /// The lessons and challenges whose title matches, or whose lab matches by its title or by a term.
    pub tasks: Vec<&'static Listed>,
    /// The terms whose name or definition matches.
    pub terms: Vec<Term>,
}

/// Returns the entries in which each word of the query begins a word. Case, punctuation and plurals do not matter.
///
/// If there are none, synonyms are tried, and then entries that have only half of a phrase without spaces.
pub fn search(query: &str) -> Matches {
    let query: String = query.chars().take(QUERY_LENGTH_MAX).map(plain_letter).collect();
    let reworded = with_course_terms(&query);
    [(&query, 100), (&reworded, 100), (&reworded, 50)]
        .into_iter()
        .map(|(query, percent)| find(query, percent))
        .find(|it| !(it.labs.is_empty() && it.tasks.is_empty() && it.terms.is_empty()))
        .unwrap_or_default()
}

fn with_course_terms(query: &str) -> String {
    // Translators: not shown. Pairs of a word that people search for and the course's term. List your language's own.
    let synonyms =
        tr!("synonyms for the search" => "throttling=load shedding; feature flag=feature toggle");
    let synonyms: String = synonyms.chars().map(plain_letter).collect();
    let mut pairs = synonyms.split([';', '；']).filter_map(|pair| pair.split_once('='));
    let pair = pairs.find(|(word, _)| !word.trim().is_empty() && query.contains(word.trim()));
    pair.map_or(query.into(), |(word, term)| query.replacen(word.trim(), term.trim(), 1))
}

/// `percent` is the share of each ideographic phrase that an entry must contain.
fn find(query: &str, percent: usize) -> Matches {
    let letters: Vec<char> = query.chars().collect();
    // A change of script separates words, as in `raft选举`.
    let runs = letters.chunk_by(|one, next| is_ideographic(*one) == is_ideographic(*next));
    let query: String = runs.flat_map(|run| run.iter().chain(&[' '])).collect();
    let stems: Vec<String> = words(&query).map(|word| stem(&word).to_owned()).collect();
    let has = |texts: &[&str]| {
        let words: Vec<String> =
            texts.iter().flat_map(|text| [*text, translate(text)]).flat_map(words).collect();
        !stems.is_empty() && stems.iter().all(|stem| has_stem(&words, stem, percent))
    };

    let terms = glossary::chapters().into_iter().flat_map(|(_, terms)| terms);
    let terms = ranked(terms, |it| has(&[it.name]), |it| has(&[it.name, it.means]));
    let shows_term = |id| terms.iter().any(|term| term.labs.contains(&id) && has(&[term.name]));
    let labs = ranked(
        catalogue::listing().iter(),
        |it| has(&[it.id, it.title]),
        |it| has(&[it.id, it.title, it.section, it.tagline, it.summary]) || shows_term(it.id),
    );

    let title_of =
        |id| catalogue::listing().iter().find(|lab| lab.id == id).map_or("", |lab| lab.title);
    let tasks = ranked(
        tasks(),
        |it| has(&[it.title]),
        |it| has(&[it.title, it.topic, title_of(it.topic)]) || shows_term(it.topic),
    );
    Matches { labs, tasks, terms }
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
fn has_stem(words: &[String], stem: &str, percent: usize) -> bool {
    let has = |part: &str| {
        words
            .iter()
            .any(|it| it.starts_with(part) || it.contains(is_ideographic) && it.contains(part))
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
    is_found.iter().filter(|it| **it).count() * 100 >= letters.len() * percent
}

/// Removes an ending, so that `retries` finds `retry`, and `linearizability` finds `linearizable`.
pub(super) fn stem(word: &str) -> &str {
    let endings = ["ility", "ency", "ence", "ies", "ing", "es", "s", "y"];
    endings.iter().filter_map(|it| word.strip_suffix(it)).find(|it| it.len() >= 4).unwrap_or(word)
}

fn ranked<T>(
    all: impl Iterator<Item = T>,
    is_named: impl Fn(&T) -> bool,
    is_match: impl Fn(&T) -> bool,
) -> Vec<T> {
    let (mut named, others): (Vec<T>, Vec<T>) = all.filter(is_match).partition(is_named);
    named.extend(others);
    named
}
