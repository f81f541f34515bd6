//! The result tables, by submission and by question, and their CSV export.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{DateTime, SecondsFormat};
use faultline_sim::language::fill;
use faultline_sim::language::markup::AuthorText;
use serde::{Deserialize, Serialize};

use crate::intake::uploader::Uploader;
use crate::names::name_key;
use faultline_course::lesson::submission::replay::{FirstAnswer, Fraction, Score};
use faultline_course::practice::PracticeLine;

/// The grading result for one submission.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Row {
    /// The student's name. Empty if unknown.
    pub name: String,
    /// The title of the lesson or challenge.
    pub task: String,
    /// The seed, if it was derived from the name.
    pub seed_of_name: Option<u64>,
    /// The score from the replay, or `None` if the submission could not be replayed.
    #[serde(flatten)]
    pub score: Option<Score>,
    /// The number of tasks whose solution the student viewed.
    pub shown_how: usize,
    /// Whether the submission's stated score matches the replay.
    pub is_as_claimed: bool,
    /// Up to 20 students who have the same actions at the same times.
    pub equal_to: Vec<String>,
    /// Up to 20 students who share at least half of the actions.
    pub nearly_equal_to: Vec<String>,
    /// Description of any problem with the submission.
    pub note: String,
    /// The file that the submission came from, and its location in that file.
    pub file: String,
    /// The student's platform id or email address. Empty if neither is known.
    pub id: String,
    /// The grade: see [`Replay::points`](faultline_course::lesson::submission::Replay::points). `None` if the teacher has to decide it.
    pub points: Option<Fraction>,
    /// The points that the replay earns, even if the submission gets no grade.
    pub replay_points: Option<Fraction>,
    /// Whether the submission was made with another version of the lesson or of Faultline, so that its digest cannot be
    /// verified.
    pub is_other_version: bool,
    /// A group number, starting at 1, shared by all rows with equal actions.
    pub group: Option<usize>,
    /// The student's answers to the questions.
    pub answers_given: Vec<FirstAnswer>,
    /// Whether the file is a readable text without any submission.
    #[serde(skip)]
    pub is_other_text: bool,
}

/// Returns the number of rows that lack a grade. A text that accompanies a student's graded work, such as a greeting or
/// the source of a program, needs none.
pub fn count_ungraded(rows: &[Row]) -> usize {
    let graded = rows.iter().filter(|row| row.points.is_some() && !row.id.is_empty());
    let senders: BTreeSet<&str> = graded.map(|row| row.id.as_str()).collect();

    let is_attachment = |row: &Row| row.is_other_text && senders.contains(row.id.as_str());
    rows.iter().filter(|row| row.points.is_none() && !is_attachment(row)).count()
}

impl Row {
    /// Returns the digest's status: `right`, `wrong` or `other version`, or an empty string if there was no replay.
    pub fn digest_status(&self) -> &'static str {
        match &self.score {
            None => "",
            Some(_) if self.is_as_claimed => "right",
            Some(_) if self.is_other_version => "other version",
            Some(_) => "wrong",
        }
    }

    /// Returns what one student's rows share: the platform's id, or else the name. An email address is not used,
    /// because several students' work may be forwarded from it.
    pub(crate) fn student(&self) -> String {
        match Uploader::with_number(&self.file, &self.id) {
            Some(uploader) => format!("{} {}", uploader.number, uploader.name),
            None => name_key(&self.name),
        }
    }
}

pub(crate) fn add_note(row: &mut Row, note: &str) {
    row.note = if row.note.is_empty() { note.into() } else { format!("{}; {note}", row.note) };
}

/// Takes a row's grade away, and notes the reason and the points that its replay earns.
pub(crate) fn withhold(row: &mut Row, why: &str) {
    row.answers_given.clear();
    match row.points.take() {
        Some(Fraction { got, of }) => {
            add_note(row, &format!("no grade, although its replay earns {got} of {of}: {why}"));
        }
        None => add_note(row, why),
    }
}

const SUBMISSION_COLUMNS: [&str; 19] = [
    "name",
    "task",
    "seed of the name",
    "right answers",
    "questions",
    "goals reached",
    "goals",
    "seeds passed",
    "seeds",
    "tasks shown how",
    "digest",
    "equal acts",
    "nearly equal acts",
    "note",
    "file",
    "id",
    "points",
    "out of",
    "group",
];

/// Returns the table of submissions as CSV, with a last column for the [time](crate::Grading::times) of each row.
pub fn csv(rows: &[Row], times: &[Option<i64>]) -> String {
    let mut table = submission_table(rows);
    table[0].push("time".into());
    for (index, cells) in table[1..].iter_mut().enumerate() {
        cells.push(time_of_row(times, index).unwrap_or_default());
    }
    write_csv(b',', table)
}

/// Returns when a row's submission says that it was made, as in `2027-01-03T09:30:00Z`.
pub fn time_of_row(times: &[Option<i64>], index: usize) -> Option<String> {
    let time = DateTime::from_timestamp_secs((*times.get(index)?)?)?;
    Some(time.to_rfc3339_opts(SecondsFormat::Secs, true))
}

/// Returns the header, and the cells of each row.
fn submission_table(rows: &[Row]) -> Vec<Vec<String>> {
    let number = |number: Option<u64>| number.map_or_else(String::new, |it| it.to_string());
    let share =
        |share: Option<Fraction>| [number(share.map(|it| it.got)), number(share.map(|it| it.of))];
    let cells = |row: &Row| {
        let score = row.score.as_ref();
        let mut cells =
            vec![escape_formula(&row.name), escape_formula(&row.task), number(row.seed_of_name)];
        cells.extend(share(score.map(|it| it.answers)));
        cells.extend(
            share(score.map(|it| it.goals)).into_iter().chain(share(score.map(|it| it.seeds))),
        );
        cells.extend([number(score.map(|_| row.shown_how as u64)), row.digest_status().into()]);

        cells.extend(
            [
                &row.equal_to.join(", "),
                &row.nearly_equal_to.join(", "),
                &row.note,
                &row.file,
                &row.id,
            ]
            .map(|it| escape_formula(it)),
        );

        cells.extend(share(row.points).into_iter().chain([number(row.group.map(|it| it as u64))]));
        cells
    };

    let header = SUBMISSION_COLUMNS.map(String::from).to_vec();
    std::iter::once(header).chain(rows.iter().map(cells)).collect()
}

/// How a class answered one question.
#[derive(Clone, Debug, PartialEq)]
pub struct QuestionRow {
    /// The title of the lesson or challenge.
    pub task: String,
    /// The text of the question.
    pub question: String,
    /// The number of answers.
    pub answered: usize,
    /// The number of wrong answers.
    pub wrong: usize,
    /// The most frequent wrong answer, or empty if there was none.
    pub most_common_wrong_answer: String,
}

/// Returns statistics for each answered question, sorted by descending share of wrong answers. Of a student's
/// several submissions, the first that answers a question counts.
pub fn questions(rows: &[Row]) -> Vec<QuestionRow> {
    /// The number of answers to a question, and how often each wrong answer was given.
    type AnswerCounts<'a> = (usize, BTreeMap<&'a str, usize>);

    let mut counts: BTreeMap<(String, &str), AnswerCounts<'_>> = BTreeMap::new();
    let mut seen = BTreeSet::new();
    for row in rows.iter().filter(|row| !row.answers_given.is_empty()) {
        // All rounds of a lab ask about the same mistakes.
        let task = PracticeLine::read(&row.task)
            .map_or(row.task.clone(), |it| format!("practice {}", it.lab));
        let student = row.student();

        // One submission may answer several questions with the same text.
        let answers = row.answers_given.iter();
        let answers = answers.map(|it| ((student.clone(), task.clone(), &it.question), it));
        let first: Vec<_> = answers.filter(|(key, _)| !seen.contains(key)).collect();
        for (key, answer) in first {
            let (answered, mistakes) = counts.entry((task.clone(), &answer.question)).or_default();
            *answered += 1;
            if !answer.is_right {
                *mistakes.entry(&answer.choice).or_default() += 1;
            }
            seen.insert(key);
        }
    }

    let mut questions: Vec<QuestionRow> = counts
        .into_iter()
        .map(|((task, question), (answered, mistakes))| QuestionRow {
            task,
            question: as_plain_text(question),
            answered,
            wrong: mistakes.values().sum(),
            most_common_wrong_answer: mistakes
                .iter()
                .max_by_key(|(_, count)| **count)
                .map_or(String::new(), |(choice, _)| AuthorText::new(choice).to_plain()),
        })
        .collect();
    questions.sort_by(|one, other| (other.wrong * one.answered).cmp(&(one.wrong * other.answered)));
    questions
}

/// Removes a question's markup. A role such as `{leader}` is named as one, because its node may differ between students.
fn as_plain_text(question: &str) -> String {
    let text = fill(question, &|role| Some(format!("the {}", role.replace('-', " "))));
    let text = AuthorText::new(&text).to_plain();
    if question.starts_with('{') { faultline_kit::words::capitalized(&text) } else { text }
}

/// Returns [`questions`] as CSV.
pub fn questions_csv(rows: &[Row]) -> String {
    let header =
        ["task", "question", "answered", "wrong", "commonest mistake"].map(String::from).to_vec();
    let cells = |it: QuestionRow| {
        vec![
            escape_formula(&it.task),
            escape_formula(&it.question),
            it.answered.to_string(),
            it.wrong.to_string(),
            escape_formula(&it.most_common_wrong_answer),
        ]
    };

    write_csv(b',', std::iter::once(header).chain(questions(rows).into_iter().map(cells)))
}

/// Formats rows as CSV (RFC 4180) in UTF-8, with a byte order mark so that Excel detects the encoding.
pub(crate) fn write_csv(separator: u8, rows: impl IntoIterator<Item = Vec<String>>) -> String {
    let mut builder = csv::WriterBuilder::new();
    let mut writer = builder
        .delimiter(separator)
        .flexible(true)
        .terminator(csv::Terminator::CRLF)
        .from_writer("\u{feff}".as_bytes().to_vec());

    rows.into_iter()
        .for_each(|row| writer.write_record(row).expect("writing to memory cannot fail"));
    String::from_utf8(writer.into_inner().expect("writing to memory cannot fail"))
        .expect("the cells are text")
}

/// Escapes a cell so that no spreadsheet treats it as a formula. Text after each `;` is escaped too, because in locales
/// with a decimal comma, spreadsheets treat `;` as the cell separator.
pub(crate) fn escape_formula(cell: &str) -> String {
    let formula = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];
    let part = |part: &str| {
        if part.trim_start().starts_with(formula) { format!("'{part}") } else { part.to_string() }
    };
    cell.split(';').map(part).collect::<Vec<_>>().join(";")
}
