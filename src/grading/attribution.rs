//! Decides which students of a class list a submission belongs to.
//!
//! There are two kinds of evidence: the name in the submission, which a student types, and its sender, which a platform
//! or an email records. If they point to different students, the submission belongs to nobody. The decision depends
//! only on the submission and the class list, never on other submissions.

use crate::class_list::{ClassList, group_key};
use crate::intake::uploader::{Platform, Uploader};
use crate::names::{authors, bare_name, is_name_in_file_name, name_key, squash};
use crate::tables::{Row, add_note};

/// The [squashed](squash) name that Moodle gives every folder of an anonymous assignment.
const MOODLE_ANONYMOUS_NAME: &str = "participant";

/// The students that a submission belongs to. Students are indexes into the class list.
#[derive(Default)]
pub(crate) struct Attribution {
    /// The students who get the mark.
    pub credited: Vec<usize>,
    /// The students whom some evidence points to, but who do not get the mark.
    pub disputed: Vec<usize>,
    /// The student who sent it, if that is known.
    pub sender: Option<usize>,
    /// Whether only its sender connects it to the class list, and none of its authors.
    pub has_unlisted_author: bool,
    notes: Vec<String>,
}

/// The sender of a submission, as far as the class list identifies them.
enum Sender<'a> {
    Unknown,
    Student(usize),
    /// The number in the file name is this student's, but the name beside it is not.
    Doubtful(usize, &'a str),
    /// A Moodle group, with its name and its members.
    Group(&'a str, &'a [usize]),
    /// The file name has this number, of the class list's kind, but no student has it.
    Unlisted(&'a str),
    /// The file name has this name, which is none of the authors', and identifies no single student.
    Stranger(&'a str),
}

impl ClassList {
    /// Adds a note to each row that cannot be assigned to a student on the class list. Also adds a row for each listed
    /// student who has no submission.
    pub fn note_unlisted_students(&self, rows: &mut Vec<Row>) {
        let mut has_row = vec![false; self.students.len()];
        let mut is_disputed = has_row.clone();
        let mut unlisted = Vec::new();
        for (row_index, row) in rows.iter_mut().enumerate() {
            let Attribution { credited, disputed, notes, .. } = self.attribute(row);
            if credited.is_empty() && disputed.is_empty() {
                unlisted.push(row_index);
            }

            credited.iter().for_each(|index| has_row[*index] = true);
            disputed.iter().for_each(|index| is_disputed[*index] = true);
            notes.iter().for_each(|note| add_note(row, note));
            if let [index] = &credited[..]
                && row.name.is_empty()
            {
                row.name = self.students[*index].name.clone();
            }
        }

        let lookalikes = self.lookalikes((0..has_row.len()).filter(|index| !has_row[*index]));
        for row_index in unlisted {
            let row = &mut rows[row_index];
            if let Some(index) = lookalikes.find(&row.name) {
                is_disputed[index] = true;
                let reading = self.describe_reading(index);
                add_note(row, &format!("if this is the same student, correct the list: {reading}"));
            }
        }

        let students = self.students.iter().enumerate();
        let missing = students.filter(|(index, it)| !has_row[*index] && !it.is_doubtful);
        rows.extend(missing.map(|(index, student)| Row {
            name: student.name.clone(),
            id: student.id.clone(),
            note: if is_disputed[index] {
                "a submission may be this student's, but was not assigned".into()
            } else {
                "nothing was submitted".into()
            },
            ..Row::default()
        }));
    }

    pub(crate) fn attribute(&self, row: &Row) -> Attribution {
        let named = |name| (name, self.students_named(name));
        let authors: Vec<(&str, &[usize])> = match named(row.name.as_str()) {
            whole @ (_, [_, ..]) => vec![whole],
            _ => authors(&row.name).into_iter().map(named).collect(),
        };

        let listed: Vec<usize> = authors.iter().flat_map(|(_, all)| *all).copied().collect();
        let refuse = |sender: &[usize], why: String| Attribution {
            disputed: [&listed[..], sender].concat(),
            notes: vec![format!("no mark was assigned: {why}")],
            ..Attribution::default()
        };

        let author = &row.name;
        let sender = match self.sender(row) {
            Sender::Unknown => None,
            Sender::Unlisted(_) | Sender::Stranger(_) if listed.is_empty() => None,
            Sender::Student(index) | Sender::Doubtful(index, _) if listed.contains(&index) => {
                Some(index)
            }
            Sender::Student(index) if listed.is_empty() => Some(index),
            Sender::Student(index) => {
                let sender = &self.students[index].name;
                let why = format!("it comes from {sender}, but its author is {author}");
                return refuse(&[index], why);
            }
            Sender::Doubtful(index, name) => {
                let owner = &self.students[index].name;
                let number = &row.id;
                let why = format!(
                    "the file name says “{name}”, but its number, {number}, is that of {owner}"
                );
                return refuse(&[index], why);
            }
            Sender::Unlisted(number) => {
                let why = format!("nobody on the class list has the file name's number, {number}");
                return refuse(&[], why);
            }
            Sender::Stranger(name) => {
                return refuse(&[], format!("it comes from {name}, but its author is {author}"));
            }
            Sender::Group(group, members) => {
                let is_outsider = |(_, all): &&(&str, &[usize])| {
                    !all.is_empty() && !all.iter().any(|index| members.contains(index))
                };
                return match authors.iter().find(is_outsider) {
                    Some((name, _)) => refuse(
                        members,
                        format!("it comes from {group}, but {name} is not in that group"),
                    ),
                    None => Attribution { credited: members.to_vec(), ..Attribution::default() },
                };
            }
        };

        self.credit(sender, &authors)
    }

    /// Credits the sender and the authors, once it is known that they do not contradict each other.
    fn credit(&self, sender: Option<usize>, authors: &[(&str, &[usize])]) -> Attribution {
        let mut found = Attribution {
            credited: sender.into_iter().collect(),
            sender,
            has_unlisted_author: authors.iter().all(|(_, students)| students.is_empty()),
            ..Attribution::default()
        };

        let is_joint = authors.len() > 1;
        for &(name, students) in authors {
            let note = match students {
                _ if sender.is_some_and(|it| !is_joint || students.contains(&it)) => continue,
                _ if is_joint && !self.allows_teams => format!(
                    "{name} gets no mark: the submission has several authors, but teams are not allowed without “Allow teams” or --teams"
                ),
                [index] => {
                    found.credited.push(*index);
                    let listed = &self.students[*index].name;
                    let spellings = [name_key(listed), name_key(&bare_name(listed))];
                    if !spellings.contains(&name_key(name)) {
                        found.notes.push(format!("“{name}” was taken to be {listed}, the only similar name on the class list"));
                    }
                    continue;
                }
                [] if is_joint => format!("{name} is not on the class list"),
                [] => "not on the class list".into(),
                _ if is_joint => format!("{name} matches several students on the class list"),
                _ => "the name matches several students on the class list".into(),
            };

            found.disputed.extend(students);
            found.notes.push(note);
        }
        found
    }

    fn sender<'a>(&'a self, row: &'a Row) -> Sender<'a> {
        let only = |students: &[usize]| match students {
            [index] => Sender::Student(*index),
            _ => Sender::Unknown,
        };
        let Some(Uploader { platform, name, number }) = Uploader::with_number(&row.file, &row.id)
        else {
            return only(self.by_id.get(&row.id));
        };
        if self.platform != Some(platform) {
            let mut students = self.by_file_name.get(&squash(name));
            if let owner @ [index] = self.by_id.get(number)
                && platform == Platform::Sakai
                && students.contains(index)
            {
                students = owner;
            }

            // Any file name may look like one from Canvas, and an anonymous one from Moodle names nobody.
            let is_a_name = !students.is_empty()
                || platform != Platform::Canvas && squash(name) != MOODLE_ANONYMOUS_NAME;
            return match only(students) {
                Sender::Unknown if is_a_name && !is_name_in_file_name(&row.name, name) => {
                    Sender::Stranger(name)
                }
                sender => sender,
            };
        }

        if let members @ [_, ..] = self.by_group.get(&group_key(name)) {
            return Sender::Group(name, members);
        }

        match *self.by_id.get(number) {
            [index] if self.by_file_name.get(&squash(name)).contains(&index) => {
                Sender::Student(index)
            }
            [index] => Sender::Doubtful(index, name),
            // A name such as `homework_3_2026_ann.txt` only looks like one from Canvas.
            _ if platform == Platform::Canvas && !is_name_in_file_name(&row.name, name) => {
                Sender::Unknown
            }
            _ => Sender::Unlisted(number),
        }
    }
}
