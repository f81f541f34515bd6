//! The submission format. It is readable by humans, and can be parsed even after email clients or word processors have
//! altered it.

use std::collections::BTreeMap;
use std::fmt;

use chrono::{DateTime, SecondsFormat};
use faultline_play::script::{clean, read_line, values};
use faultline_play::share::link::packed::{Unpacked, pack, unpack};
use faultline_sim::Time;
use serde::{Deserialize, Serialize};

use super::LessonRef;
use super::replay::{Fraction, LessonKey, Score};
use super::revision::ChoiceText;
use super::work::{CardWork, TaskWork, TimedAction, Work, without_points};
use crate::lesson::{Lesson, Prompt, Release};
use crate::outage::IssuedAction;

/// Maximum length of a name, in characters.
const NAME_CHARS_MAX: usize = 100;

/// Maximum length of the text between a pair of square brackets, in bytes. It is enough for any action.
const FIELD_BYTES_MAX: usize = 4_000;

/// Maximum number of earlier submissions with which a submission is compared, to detect a duplicate such as a quoted
/// copy. Only submissions with the same name and digest are compared.
const DUPLICATE_LOOKBACK: usize = 16;

/// Line length of a packed program, in characters. The lines are short enough that email clients do not wrap them.
const PACKED_LINE_LENGTH: usize = 60;

/// The version that this build writes.
pub const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Stands for the name in saved work that has none.
pub(super) const NO_NAME: &str = "?";

/// The text before and after the version in a submission's header.
const VERSION_DELIMITERS: (&str, &str) = ("faultline ", " hand-in");

/// A submission parsed from text. Its actions are parsed later, once the lesson is known: see [`Submission::work`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Submission {
    /// The learner's name.
    pub name: String,
    /// The version of Faultline that wrote the submission.
    pub version: String,
    /// The lesson that the submission belongs to.
    pub about: LessonRef,
    /// The score stated in the submission, which grading verifies by replay.
    pub claims: Score,
    pub(super) done: Vec<WorkEntry>,
    /// When it was made, in seconds since 1970, by the learner's clock.
    pub time: Option<i64>,
    /// The text after each answer, which begins with the words of the choice.
    pub choice_texts: Vec<ChoiceText>,
    /// The checksum that follows the digest, or an empty string.
    pub(super) seal: String,
}

/// A submission that could not be parsed.
#[derive(Clone, Debug, PartialEq)]
pub struct InvalidSubmission {
    /// The learner's name, or empty if unknown.
    pub name: String,
    /// The reason why parsing failed.
    pub why: String,
}

/// One bracketed statement about the learner's work. Questions and tasks are numbered from 1.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) enum WorkEntry {
    Answer {
        question: usize,
        choice: usize,
    },
    Task {
        number: usize,
        was_reached: bool,
        was_shown: bool,
        /// The points of an unfinished attempt. Only saved work has them.
        points: u64,
    },
    Act {
        words: String,
        joined: bool,
    },
    /// The learner's program, compressed and encoded as base64.
    Program(String),
    /// An operator's action in an outage.
    Order(IssuedAction),
    Until(Time),
}

// ---- writing ----

impl fmt::Display for WorkEntry {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        match self {
            WorkEntry::Answer { question, choice } => {
                write!(out, "[question {question}: answer {choice}]")
            }
            WorkEntry::Task { number, was_reached, was_shown, points } => {
                let reached = if *was_reached { ", reached" } else { "" };
                let shown = if *was_shown { ", shown how" } else { "" };
                let points = if *points > 0 { format!(", points {points}") } else { String::new() };
                write!(out, "[task {number}{reached}{shown}{points}]")
            }
            WorkEntry::Act { words, joined } => {
                write!(out, "[{}{words}]", if *joined { "and " } else { "" })
            }
            WorkEntry::Program(packed) => {
                // Avoid `-` and `_`, which editors turn into dashes and italics.
                let packed = packed.replace('-', "+").replace('_', "/");
                let line = |bytes| format!("[program {}]", String::from_utf8_lossy(bytes));
                let lines: Vec<_> =
                    packed.as_bytes().chunks(PACKED_LINE_LENGTH).map(line).collect();
                out.write_str(&lines.join("\n"))
            }
            WorkEntry::Order(IssuedAction { action, at }) => {
                write!(out, "[action {} at {at}s]", action + 1)
            }
            WorkEntry::Until(time) => write!(out, "[until {}]", time.to_script()),
        }
    }
}

/// Normalizes a name for a submission: one line, without square brackets.
pub fn normalize_name(name: &str) -> String {
    let cleaned: Vec<String> = clean::lines(name).map(|line| line.text.into_owned()).collect();
    let words: Vec<String> = cleaned.join(" ").split_whitespace().map(without_brackets).collect();
    words.join(" ").chars().take(NAME_CHARS_MAX).collect::<String>().trim().to_string()
}

/// Replaces square brackets with parentheses, so that the text cannot be parsed as a bracketed field.
pub(super) fn without_brackets(text: &str) -> String {
    text.replace(['[', '［'], "(").replace([']', '］'], ")")
}

/// Returns the text to submit. `score` must be the result of replaying `work`.
pub fn write(name: &str, key: &LessonKey, work: &Work, score: &Score) -> String {
    let LessonKey { about, lesson, .. } = key;
    let feedback = |card_index: usize, choice: usize| {
        let (words, right) = key.choice(card_index, choice).unwrap_or_default();
        format!(" {}: {}", if right { "Right" } else { "Wrong" }, without_brackets(words))
    };
    let mut text = format_header(VERSION, name, about, &lesson.title)
        + &format_work(lesson, &without_points(work), &feedback)
        + "\n";

    let Score { answers, goals, seeds, digest } = score;
    for (what, Fraction { got, of }) in
        [("right answers", answers), ("goals", goals), ("seeds", seeds)]
    {
        if *of > 0 {
            text.push_str(&format!("[{what}: {got} of {of}]\n"));
        }
    }

    let unsealed = find_in_plain(&format!("{text}[digest: {digest}]")).pop().and_then(Result::ok);
    let seal = unsealed.map(|it| it.expected_seal()).unwrap_or_default();
    text.push_str(&format!("[digest: {digest} {seal}]\n"));

    for done in work.values() {
        if let CardWork::Tried(TaskWork { program: Some(program), .. }) = done {
            text.push_str("\nA copy of the program to read. The packed one above is graded.\n");
            text.extend(program.lines().map(|line| format!("| {line}\n")));
        }
    }
    text
}

/// Adds the time at which it is made, in seconds since 1970, to a submission.
pub fn with_time(text: &str, seconds: i64) -> String {
    let time = DateTime::from_timestamp_secs(seconds).unwrap_or_default();
    text.replacen(
        "\n[lesson:",
        &format!("\n[time: {}]\n[lesson:", time.to_rfc3339_opts(SecondsFormat::Secs, true)),
        1,
    )
}

/// Serializes unfinished work for the browser's storage. [`find_in_plain`] parses the result.
pub fn saved_work(name: &str, about: &LessonRef, lesson: &Lesson, work: &Work) -> String {
    let name = if name.is_empty() { NO_NAME } else { name };
    format_header(VERSION, name, about, &lesson.title)
        + &format_work(lesson, work, &|_, _| String::new())
        + "[digest]\n"
}

pub(super) fn format_header(version: &str, name: &str, about: &LessonRef, title: &str) -> String {
    let name = normalize_name(name);
    let LessonRef { id, sum, seed, earlier_name } = about;
    let title = without_brackets(title);
    let mut text =
        format!("[Faultline {version} hand-in]\n[name: {name}]\n[lesson: {id} {sum}] {title}\n");
    if let Some(seed) = seed {
        text.push_str(&format!("[seed: {seed}] It comes from the name.\n"));
    }
    if let Some(earlier) = earlier_name {
        text.push_str(&format!("[earlier name: {}]\n", normalize_name(earlier)));
    }
    text
}

/// Formats the work card by card. `feedback` returns the text that follows an answer.
fn format_work(lesson: &Lesson, work: &Work, feedback: &dyn Fn(usize, usize) -> String) -> String {
    let mut text = String::new();
    let mut questions = 0;
    let mut tasks = 0;

    for (card_index, card) in lesson.cards.iter().enumerate() {
        match card.prompt {
            Prompt::Read => continue,
            Prompt::Ask(_) => questions += 1,
            Prompt::Try(_) => tasks += 1,
        }

        let Some(done) = work.get(&card_index) else { continue };
        text.push('\n');
        if lesson.steps.len() > 1 {
            text.push_str(&format!("{}\n", without_brackets(&lesson.steps[card.step])));
        }

        match done {
            CardWork::Answered(choice) => {
                let answer = WorkEntry::Answer { question: questions, choice: choice + 1 };
                text.push_str(&format!("{answer}{}\n", feedback(card_index, *choice)));
            }
            CardWork::Tried(tried) => text.push_str(&format_task_work(tasks, tried, lesson)),
        }
    }
    text
}

fn format_task_work(number: usize, tried: &TaskWork, lesson: &Lesson) -> String {
    let TaskWork { was_reached, was_shown, points, .. } = *tried;
    let mut text = format!("{}\n", WorkEntry::Task { number, was_reached, was_shown, points });
    if let Some(program) = &tried.program {
        // Pack the program, because email loses indentation.
        text.push_str(&format!("{}\n", WorkEntry::Program(pack(program))));
    }

    for TimedAction { line, joined } in &tried.acts {
        let act = WorkEntry::Act { words: line.to_string(), joined: *joined };
        text.push_str(&format!("{act}\n"));
    }

    for order in &tried.orders {
        let label = lesson.outage.as_ref().and_then(|outage| outage.actions.get(order.action));
        let label = label.map(|it| without_brackets(&it.label)).unwrap_or_default();
        text.push_str(&format!("{} {label}\n", WorkEntry::Order(*order)));
    }

    text.push_str(&format!("{}\n", WorkEntry::Until(tried.until)));
    text
}

// ---- reading ----

/// Returns the advice to update, if a submission was made with a newer version than this one.
pub fn newer_version_note(submission: &Submission) -> Option<String> {
    let release = submission.release().filter(|it| *it > Release::current())?;
    Some(format!(
        "it was made with Faultline {release}, which is newer than this version, {VERSION}: update Faultline and grade again"
    ))
}

/// Returns whether a plain text contains at least the header of a submission.
pub fn has_submission(text: &str) -> bool {
    !find_in_plain(text).is_empty()
}

/// Returns every submission in a plain text. Quoted duplicates are skipped.
pub fn find_in_plain(text: &str) -> Vec<Result<Submission, InvalidSubmission>> {
    let mut found: Vec<Result<Submission, InvalidSubmission>> = Vec::new();
    let mut by_name: BTreeMap<(String, String), Vec<usize>> = BTreeMap::new();
    let mut open: Option<SubmissionParser> = None;
    let mut keep = |reader: Option<SubmissionParser>| {
        let Some(reader) = reader else { return };
        let alike = by_name
            .entry((reader.submission.name.clone(), reader.submission.claims.digest.clone()))
            .or_default();
        let read = reader.finish();
        if alike.iter().rev().take(DUPLICATE_LOOKBACK).all(|index| found[*index] != read) {
            alike.push(found.len());
            found.push(read);
        }
    };

    for (fact, after) in bracketed_fields(&strip_quoting(text)) {
        let lower = fact.to_ascii_lowercase().replace(['–', '—', '‑'], "-");
        if let Some(version) = lower
            .strip_prefix(VERSION_DELIMITERS.0)
            .and_then(|rest| rest.strip_suffix(VERSION_DELIMITERS.1))
        {
            keep(open.take());
            open = Some(SubmissionParser::new(version));
        } else if let Some(reader) = &mut open {
            if let Err(why) = reader.parse_field(&fact, &lower, after) {
                reader.error.get_or_insert(why);
            }
            if reader.has_seen_digest {
                keep(open.take());
            }
        }
    }

    keep(open);
    found
}

/// Returns the contents of each pair of square brackets, with whitespace collapsed, and the text after it.
fn bracketed_fields(text: &str) -> impl Iterator<Item = (String, &str)> {
    let inside = text.split('[').skip(1).filter_map(|rest| rest.split_once(']'));
    let short = inside.filter(|(fact, _)| fact.len() <= FIELD_BYTES_MAX);
    short.map(|(fact, after)| (fact.split_whitespace().collect::<Vec<_>>().join(" "), after))
}

/// Joins the lines of a text, removing email quote markers and Markdown escapes.
fn strip_quoting(text: &str) -> String {
    let mut joined = String::with_capacity(text.len());
    for line in clean::lines(text) {
        let line = line.text.trim_start_matches(|c: char| c == '>' || c.is_whitespace());
        joined.extend(line.split('\\').chain([" "]));
    }
    joined
}

/// Parses one submission, one bracketed field at a time.
#[derive(Default)]
struct SubmissionParser {
    submission: Submission,
    has_seen_digest: bool,
    /// The first error found.
    error: Option<String>,
}

impl SubmissionParser {
    fn new(version: &str) -> SubmissionParser {
        let submission = Submission { version: version.to_string(), ..Submission::default() };
        SubmissionParser { submission, ..SubmissionParser::default() }
    }

    fn parse_field(&mut self, fact: &str, lower: &str, after: &str) -> Result<(), String> {
        let Submission { name, about, claims, done, time, choice_texts, seal, .. } =
            &mut self.submission;
        let value = |what: &str| {
            let rest = lower.strip_prefix(what)?.trim_start();
            Some(rest.strip_prefix(':').unwrap_or(rest).trim())
        };

        let unknown = || format!("`[{fact}]` is not recognized: was it changed?");
        if value("name").is_some() {
            let (_, typed) = fact.split_at(4);
            *name = normalize_name(typed.trim_start_matches([':', ' ']));
        } else if value("earlier name:").is_some() {
            about.earlier_name = Some(normalize_name(&fact["earlier name:".len()..]));
        } else if let Some(of) = value("lesson") {
            let (id, sum) = of.rsplit_once(' ').ok_or_else(unknown)?;
            about.id = id.replace(' ', "-");
            about.sum = sum.to_string();
        } else if let Some(typed) = value("time:") {
            *time = DateTime::parse_from_rfc3339(typed).ok().map(|it| it.timestamp());
        } else if let Some(seed) = value("seed:") {
            about.seed = Some(values::whole(seed)?);
        } else if let Some(rest) = value("question") {
            let (question, choice) = rest.split_once("answer").ok_or_else(unknown)?;
            let question = parse_positive_integer(question)?;
            let choice = parse_positive_integer(choice)?;
            done.push(WorkEntry::Answer { question, choice });
            choice_texts.push(ChoiceText::after_answer(after));
        } else if let Some(rest) = value("task") {
            let was_reached = rest.contains("reached");
            let was_shown = rest.contains("shown how");
            let number = parse_positive_integer(rest.split(',').next().unwrap_or_default())?;
            let points = rest.split_once("points").map(|(_, it)| parse_positive_integer(it));
            let points = points.transpose()?.unwrap_or_default() as u64;
            done.push(WorkEntry::Task { number, was_reached, was_shown, points });
        } else if value("program").is_some() {
            let line = fact["program".len()..].replace(' ', "").replace('+', "-").replace('/', "_");
            match done.last_mut() {
                Some(WorkEntry::Program(packed)) => packed.push_str(&line),
                _ => done.push(WorkEntry::Program(line)),
            }
        } else if let Some(rest) = value("action") {
            let (action, at) = rest.split_once("at").ok_or_else(unknown)?;
            done.push(WorkEntry::Order(IssuedAction {
                action: parse_positive_integer(action)? - 1,
                at: parse_positive_integer(at)? as u64,
            }));
        } else if let Some(time) = value("until") {
            done.push(WorkEntry::Until(values::time(time, "")?));
        } else if let Some(share) = value("right answers") {
            claims.answers = parse_fraction(share).ok_or_else(unknown)?;
        } else if let Some(share) = value("goals") {
            claims.goals = parse_fraction(share).ok_or_else(unknown)?;
        } else if let Some(share) = value("seeds") {
            claims.seeds = parse_fraction(share).ok_or_else(unknown)?;
        } else if let Some(digest) = value("digest") {
            let (digest, checksum) = digest.split_once(' ').unwrap_or((digest, ""));
            claims.digest = digest.to_string();
            *seal = checksum.to_string();
            self.has_seen_digest = true;
        } else if lower.starts_with(|c: char| c.is_ascii_digit() || c == '@') {
            done.push(WorkEntry::Act { words: fact.to_string(), joined: false });
        } else if lower.starts_with("and ") {
            done.push(WorkEntry::Act { words: fact[4..].to_string(), joined: true });
        } else {
            return Err(unknown());
        }
        Ok(())
    }

    fn finish(self) -> Result<Submission, InvalidSubmission> {
        let Submission { name, about, .. } = &self.submission;
        let missing = match () {
            () if !self.has_seen_digest => Some("its end is missing: ask for the whole text"),
            () if name.is_empty() => Some("it has no name"),
            () if about.sum.is_empty() => Some("it does not say which lesson it is about"),
            () => None,
        };

        match self.error.or(missing.map(str::to_string)) {
            Some(why) => {
                let why = newer_version_note(&self.submission).unwrap_or(why);
                Err(InvalidSubmission { name: name.clone(), why })
            }
            None => Ok(self.submission),
        }
    }
}

/// Parses a positive integer, ignoring surrounding punctuation.
fn parse_positive_integer(text: &str) -> Result<usize, String> {
    let digits = text.trim_matches(|c: char| !c.is_ascii_digit());
    let number = digits.parse::<usize>().ok().filter(|number| *number > 0);
    number.ok_or_else(|| format!("`{}` is not a positive number", text.trim()))
}

fn parse_fraction(text: &str) -> Option<Fraction> {
    let (got, of) = text.split_once("of")?;
    Some(Fraction { got: got.trim().parse().ok()?, of: of.trim().parse().ok()? })
}

impl Submission {
    /// Returns the version in the header, if it is a version number.
    pub fn release(&self) -> Option<Release> {
        self.version.parse().ok()
    }

    /// Returns the number of tasks whose solution the learner viewed.
    pub fn shown_how(&self) -> usize {
        let is_shown = |fact: &&WorkEntry| matches!(fact, WorkEntry::Task { was_shown: true, .. });
        self.done.iter().filter(is_shown).count()
    }

    /// Parses the recorded work against `lesson`, which must have the same questions and tasks.
    pub fn work(&self, lesson: &Lesson) -> Result<Work, String> {
        let card_indexes = |of: fn(&Prompt) -> bool| {
            let cards = lesson.cards.iter().enumerate().filter(move |(_, card)| of(&card.prompt));
            cards.map(|(card_index, _)| card_index).collect::<Vec<usize>>()
        };
        let questions = card_indexes(|then| matches!(then, Prompt::Ask(_)));
        let tasks = card_indexes(|then| matches!(then, Prompt::Try(_)));
        let card_index = |card_indexes: &[usize], what: &str, number: usize| {
            let card_index = card_indexes.get(number - 1).copied();
            card_index.ok_or_else(|| format!("the lesson has no {what} {number}"))
        };

        let mut work = Work::new();
        let mut task = None;
        for fact in &self.done {
            if let WorkEntry::Answer { question, choice } = fact {
                work.insert(
                    card_index(&questions, "question", *question)?,
                    CardWork::Answered(choice - 1),
                );
                continue;
            }
            if let WorkEntry::Task { number, was_reached, was_shown, points } = *fact {
                let here = card_index(&tasks, "task", number)?;
                let tried = TaskWork { was_reached, was_shown, points, ..TaskWork::default() };
                work.insert(here, CardWork::Tried(tried));
                task = Some(here);
                continue;
            }

            let Some(CardWork::Tried(tried)) = task.and_then(|task| work.get_mut(&task)) else {
                return Err("it has an action outside any task".into());
            };

            match fact {
                WorkEntry::Act { words, joined } => {
                    let line =
                        read_line(words, lesson.cards[task.unwrap_or_default()].script.setup.lab());
                    let line = line.map_err(|why| format!("`[{words}]`: {why}"))?;
                    tried.acts.push(TimedAction { line, joined: *joined });
                }
                WorkEntry::Program(packed) => match unpack(packed) {
                    Unpacked::Complete(program) => tried.program = Some(program),
                    Unpacked::Truncated(_) | Unpacked::Damaged => {
                        return Err("its program is damaged: ask for the text again".into());
                    }
                },
                WorkEntry::Order(order) => tried.orders.push(*order),
                WorkEntry::Until(time) => tried.until = *time,
                WorkEntry::Answer { .. } | WorkEntry::Task { .. } => {}
            }
        }
        Ok(work)
    }
}
