//! Many hand-ins, replayed one after the other into a table.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use serde::Serialize;

use crate::export::quoted;
use crate::lesson::{is_lesson, listed, outline, read, text_of};
use faultline_kit::Lab;

use super::About;
use super::names::{gives, is_same_name};
use super::replay::{Key, Replay, Score, Share};
use super::text::{Broken, HandIn, find, none_in};

/// A line of the table: what became of one hand-in.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Row {
    pub name: String,
    /// The title of the lesson or challenge.
    pub task: String,
    /// The seed, if the name has given it.
    pub seed_of_name: Option<u64>,
    /// What the replay gives; `None` if there is nothing to replay.
    #[serde(flatten)]
    pub score: Option<Score>,
    /// In how many tasks the page has shown how they are done.
    pub shown_how: usize,
    /// Whether the text says what the replay gives.
    pub is_as_claimed: bool,
    /// Whose acts are the same at the same moments.
    pub equal_to: Vec<String>,
    /// With whom at least half of the acts are.
    pub nearly_equal_to: Vec<String>,
    /// What is wrong with it.
    pub note: String,
    pub file: String,
}

/// Hand-ins on their way into the table, to be continued by [`Grading::go_on`].
#[derive(Default)]
pub struct Grading {
    /// Lessons that somebody wrote.
    own: Vec<(About, String)>,
    keys: BTreeMap<(String, Option<u64>), Rc<Key>>,
    waiting: VecDeque<(String, HandIn)>,
    now: Option<(Row, HandIn, Replay)>,
    /// Those whose lesson is not here yet.
    orphans: Vec<(String, HandIn)>,
    rows: Vec<Row>,
    /// Of each row, which lesson it is about and what was done at which moment.
    acts: Vec<(String, Vec<String>)>,
}

impl Grading {
    /// Takes in the text of a file: hand-ins, whatever stands around them, or a lesson that some are about.
    pub fn add(&mut self, file: &str, text: &str) {
        let found = find(text);
        if found.is_empty() && is_lesson(text) {
            self.add_lesson(text);
        } else if found.is_empty() {
            self.cannot(file, String::new(), none_in(text).into());
        }
        for hand_in in found {
            match hand_in {
                Ok(hand_in) => self.waiting.push_back((file.to_string(), hand_in)),
                Err(Broken { name, why }) => self.cannot(file, name, why),
            }
        }
    }

    /// Takes in a lesson that somebody wrote. Hand-ins about it may have come before.
    pub fn add_lesson(&mut self, text: &str) {
        self.own.push((About::new(None, text), text.to_string()));
        self.waiting.extend(self.orphans.drain(..));
    }

    /// Tells of a file that cannot be graded.
    pub fn cannot(&mut self, file: &str, name: String, why: String) {
        let file = file.to_string();
        self.keep(Row { name, note: why, file, ..Row::default() }, (String::new(), Vec::new()));
    }

    /// The next hand-in cannot be replayed, for this reason.
    pub fn give_up(&mut self, why: &str) {
        if let Some((file, hand_in)) = self.waiting.pop_front() {
            self.cannot(&file, hand_in.name, why.into());
        }
    }

    /// How many are done, of how many.
    pub fn progress(&self) -> (usize, usize) {
        let done = self.rows.len() + self.orphans.len();
        (done, done + self.waiting.len() + usize::from(self.now.is_some()))
    }

    /// The labs that the next hand-in needs. They are to be given to [`Grading::go_on`].
    pub fn needs(&self) -> Vec<&'static str> {
        let next = self.waiting.front().filter(|_| self.now.is_none());
        let Some((_, HandIn { about, .. })) = next else { return Vec::new() };
        match self.lesson_of(about) {
            Some((_, text)) => outline(text).labs,
            // The text of a built-in lesson is loaded with its lab.
            None => listed(&about.id).map(|listed| listed.lab).into_iter().collect(),
        }
    }

    /// Goes on for a moment. Whether there is more to do.
    pub fn go_on(&mut self, labs: &[&'static Lab]) -> bool {
        match self.now.take() {
            Some((row, hand_in, mut replay)) => match replay.go_on() {
                None => self.now = Some((row, hand_in, replay)),
                Some(Ok(score)) => {
                    let acts = (hand_in.about.id.clone(), replay.into_moments());
                    let note = self.difference(&hand_in, &score);
                    let (is_as_claimed, note) = (note.is_none(), note.unwrap_or_default());
                    self.keep(Row { score: Some(score), is_as_claimed, note, ..row }, acts);
                }
                Some(Err(why)) => self.cannot(&row.file, row.name, why),
            },
            None => {
                let Some((file, hand_in)) = self.waiting.pop_front() else { return false };
                if self.lesson_of(&hand_in.about).is_none() {
                    self.orphans.push((file, hand_in));
                    return true;
                }
                match self.begin(&hand_in, labs) {
                    Ok((task, replay)) => {
                        let row = Row {
                            name: hand_in.name.clone(),
                            task,
                            seed_of_name: hand_in.about.seed,
                            shown_how: hand_in.shown_how(),
                            file,
                            ..Row::default()
                        };
                        self.now = Some((row, hand_in, replay));
                    }
                    Err(why) => self.cannot(&file, hand_in.name, why),
                }
            }
        }
        true
    }

    /// The table, with whose acts are equal.
    pub fn rows(&self) -> Vec<Row> {
        let mut rows = self.rows.clone();
        for (place, row) in rows.iter_mut().enumerate() {
            for (other, (of, theirs)) in self.acts.iter().enumerate() {
                let (about, own) = &self.acts[place];
                let name = &self.rows[other].name;
                if about != of || own.is_empty() || is_same_name(name, &row.name) {
                    continue;
                }
                let common = own.iter().filter(|act| theirs.contains(act)).count();
                let all = own.len().max(theirs.len());
                let list = match common {
                    _ if common == all => &mut row.equal_to,
                    _ if common * 2 >= all => &mut row.nearly_equal_to,
                    _ => continue,
                };
                if !list.contains(name) {
                    list.push(name.clone());
                }
            }
        }
        rows.extend(self.orphans.iter().map(|(file, hand_in)| Row {
            name: hand_in.name.clone(),
            note: format!(
                "its lesson, `{}`, did not come with Faultline: the text of that lesson is needed, too",
                hand_in.about.id
            ),
            file: file.clone(),
            ..Row::default()
        }));
        rows
    }

    // ---- inside ----

    fn keep(&mut self, row: Row, acts: (String, Vec<String>)) {
        self.rows.push(row);
        self.acts.push(acts);
    }

    /// Returns the lesson that a submission is about: the text that it was made with if that is known, else today's.
    fn lesson_of(&self, about: &About) -> Option<(About, &str)> {
        let same_text = self.own.iter().find(|(own, _)| own.sum == about.sum);
        let own = same_text.or_else(|| self.own.iter().find(|(own, _)| own.id == about.id));
        if let Some((own, text)) = own {
            return Some((own.clone(), text));
        }
        let (listed, text) = (listed(&about.id)?, about.earlier_text().or(text_of(&about.id))?);
        Some((About::new(Some(listed.id), text), text))
    }

    fn begin(
        &mut self,
        hand_in: &HandIn,
        labs: &[&'static Lab],
    ) -> Result<(String, Replay), String> {
        let key = self.key(&hand_in.about, labs)?;
        let work = hand_in.work(&key.lesson)?;
        Ok((key.lesson.title.clone(), Replay::new(key, work)))
    }

    fn key(&mut self, about: &About, labs: &[&'static Lab]) -> Result<Rc<Key>, String> {
        let (found, text) = self.lesson_of(about).ok_or("its lesson is not here")?;
        let name = (found.sum.clone(), about.seed);
        if let Some(key) = self.keys.get(&name) {
            return Ok(key.clone());
        }
        let lesson = read(text, labs).map_err(|why| format!("the lesson `{}`: {why}", about.id))?;
        let lesson = about.seed.map_or(lesson.clone(), |seed| lesson.with_seed(seed));
        let key = Rc::new(Key::new(About { seed: about.seed, ..found }, lesson));
        self.keys.insert(name, key.clone());
        Ok(key)
    }

    /// How a hand-in differs from its replay, if it does.
    fn difference(&self, hand_in: &HandIn, score: &Score) -> Option<String> {
        let HandIn { name, claims, about, version, .. } = hand_in;
        let wants_name =
            self.lesson_of(about).is_some_and(|(_, text)| outline(text).seed_from_name);
        match about.seed {
            Some(seed) if !gives(name, seed) => {
                return Some("it was changed: its seed comes from another name".into());
            }
            None if wants_name => return Some("its seed does not come from the name".into()),
            Some(_) | None => {}
        }
        if claims == score {
            return None;
        }
        if self.lesson_of(about).is_some_and(|(found, _)| found.sum != about.sum) {
            return Some("it was made with another version of this lesson".into());
        }
        if version != env!("CARGO_PKG_VERSION") {
            return Some(format!(
                "it was made with Faultline {version}, which may play differently"
            ));
        }
        let shares = [
            ("right answers", claims.answers, score.answers),
            ("goals", claims.goals, score.goals),
            ("seeds", claims.seeds, score.seeds),
        ];
        let differ = shares.into_iter().find(|(_, claimed, real)| claimed != real);
        Some(match differ {
            Some((what, claimed, real)) => format!(
                "it was changed: it says {what}: {} of {}; the replay gives {} of {}",
                claimed.got, claimed.of, real.got, real.of
            ),
            None => "it was changed: what it says was done gives another digest".into(),
        })
    }
}

// ---- the table as a file ----

const COLUMNS: [&str; 15] = [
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
];

/// The table for a spreadsheet: comma-separated values (RFC 4180) in UTF-8, with the mark by which Excel knows that.
pub fn csv(rows: &[Row]) -> String {
    let mut text = format!("\u{feff}{}\r\n", COLUMNS.join(","));
    for row in rows {
        let seed = row.seed_of_name.map_or_else(String::new, |seed| seed.to_string());
        let mut cells = vec![as_text(&row.name), as_text(&row.task), seed];
        match &row.score {
            Some(Score { answers, goals, seeds, .. }) => {
                for Share { got, of } in [answers, goals, seeds] {
                    cells.extend([got.to_string(), of.to_string()]);
                }
                cells.push(row.shown_how.to_string());
                cells.push(if row.is_as_claimed { "right" } else { "wrong" }.into());
            }
            None => cells.extend(std::iter::repeat_n(String::new(), 8)),
        }
        let people = [&row.equal_to, &row.nearly_equal_to];
        cells.extend(people.map(|people| as_text(&people.join(", "))));
        cells.extend([as_text(&row.note), as_text(&row.file)]);
        text.push_str(&cells.join(","));
        text.push_str("\r\n");
    }
    text
}

/// A cell that no spreadsheet takes for a formula. Where a comma is part of numbers, they split lines at `;`.
fn as_text(cell: &str) -> String {
    let formula = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];
    let part = |part: &str| match part.trim_start().starts_with(formula) {
        true => format!("'{part}"),
        false => part.to_string(),
    };
    quoted(&cell.split(';').map(part).collect::<Vec<_>>().join(";"))
}
