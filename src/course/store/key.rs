//! The keys of stored work. They are part of the released format, as are the values under them.

use std::hash::Hasher;

use faultline_sim::Digest;

/// The beginnings of the keys of each kind.
const NOTES: [&str; 5] = ["lesson-", "done-", "mastered-", "practice-", "last setup "];
const TEXTS: [&str; 2] = ["draft ", "last text "];
const VERSIONS: &str = "versions of ";

/// Names one stored value on a desk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoreKey {
    name: String,
    kind: Kind,
}

/// Decides what happens when two tabs have changed a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// A mark or a position. The later one counts.
    Note,
    /// An unfinished submission. The first answers stand.
    Answers,
    /// Something that was typed. Both texts are kept.
    Text,
    /// The other versions of a text.
    Versions,
}

/// How a task was opened. Each way has its own answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Assignment {
    /// The task needs no name.
    Free,
    /// It needs a name.
    Homework,
    /// Its seed comes from the name.
    Seeded,
}

impl Assignment {
    pub(super) const ALL: [Assignment; 3] =
        [Assignment::Free, Assignment::Homework, Assignment::Seeded];

    fn suffix(self) -> &'static str {
        match self {
            Assignment::Free => "-work",
            Assignment::Homework => "-homework",
            Assignment::Seeded => "-named",
        }
    }
}

/// One text of a teacher's own lesson, as the key of its answers names it.
pub(super) struct Edition<'a> {
    lesson: &'a str,
    sum: &'a str,
    assignment: Assignment,
}

impl Edition<'_> {
    pub fn is_of_same_lesson(&self, other: &Edition) -> bool {
        (self.lesson, self.assignment) == (other.lesson, other.assignment)
    }

    /// Returns the id of the task.
    pub fn task(&self) -> String {
        format!("{}-{}", self.lesson, self.sum)
    }
}

impl StoreKey {
    /// The path that the learner follows.
    pub fn path() -> StoreKey {
        StoreKey::new(Kind::Note, "path".into())
    }

    /// The item on which the learner worked last.
    pub fn latest() -> StoreKey {
        StoreKey::new(Kind::Note, "latest".into())
    }

    /// The mark of a finished item.
    pub fn done(item: &str) -> StoreKey {
        StoreKey::new(Kind::Note, format!("done-{item}"))
    }

    /// The mark of a mastered item.
    pub fn mastered(item: &str) -> StoreKey {
        StoreKey::new(Kind::Note, format!("mastered-{item}"))
    }

    /// Whether the learner avoided a mistake in the last round that asked about it.
    pub fn practice(lab: &str, mistake: &str) -> StoreKey {
        StoreKey::new(Kind::Note, format!("practice-{lab}-{mistake}"))
    }

    /// The route of the round of *Be the node* that the learner has begun in a lab, until it is finished.
    pub fn unfinished_round(lab: &str) -> StoreKey {
        StoreKey::new(Kind::Note, format!("practice-{lab}"))
    }

    /// The name that a frame's last submission had.
    pub fn submitted_name() -> StoreKey {
        StoreKey::new(Kind::Note, "name".into())
    }

    /// The learner's answers and actions in a task.
    pub fn answers(task: &str, assignment: Assignment) -> StoreKey {
        StoreKey::new(Kind::Answers, format!("lesson-{task}{}", assignment.suffix()))
    }

    /// The screen with which a task resumes.
    pub fn position(task: &str, assignment: Assignment) -> StoreKey {
        StoreKey::answers(task, assignment).position_of_answers()
    }

    /// The program or design that last ran on a card. An assigned task has its own, under the learner's name.
    pub fn program(task: &str, learner: Option<&str>, card: usize) -> StoreKey {
        let learner = learner.map(|name| format!("@{}", name.to_lowercase())).unwrap_or_default();
        StoreKey::new(Kind::Text, format!("lesson-{task}{learner}-program-{card}"))
    }

    /// The edits of the text `base`. `subject` is the id of its lab, or another word for its kind.
    pub fn draft(subject: &str, base: &str) -> StoreKey {
        StoreKey::new(Kind::Text, format!("draft {subject} {}", checksum(base)))
    }

    /// The program or design that last ran in a lab, in place of the text `initial`.
    pub fn last_text(lab: &str, initial: &str) -> StoreKey {
        StoreKey::new(Kind::Text, format!("last text {lab} {}", checksum(initial)))
    }

    /// The settings with which a lab's last text ran.
    pub fn last_setup(lab: &str) -> StoreKey {
        StoreKey::new(Kind::Note, format!("last setup {lab}"))
    }

    fn new(kind: Kind, name: String) -> StoreKey {
        StoreKey { name, kind }
    }

    /// Recognizes a key of work. The browser's storage also has preferences, and the keys of other applications.
    pub(super) fn parse(name: &str) -> Option<StoreKey> {
        let starts_with_any = |prefixes: &[&str]| prefixes.iter().any(|it| name.starts_with(it));
        let kind = if let Some(text) = name.strip_prefix(VERSIONS) {
            (is_text(text) || is_answers(text)).then_some(Kind::Versions)?
        } else if is_text(name) {
            Kind::Text
        } else if is_answers(name) {
            Kind::Answers
        } else if starts_with_any(&NOTES) || ["path", "latest"].contains(&name) {
            Kind::Note
        } else {
            return None;
        };

        Some(StoreKey::new(kind, name.into()))
    }

    pub(super) fn name(&self) -> &str {
        &self.name
    }

    pub(super) fn kind(&self) -> Kind {
        self.kind
    }

    /// Returns the key of the same program under another name, if this key has a name and `owner` returns one.
    pub(super) fn with_owner(&self, owner: impl FnOnce() -> Option<String>) -> Option<StoreKey> {
        let program = self.name.strip_prefix(VERSIONS).unwrap_or(&self.name);
        let (_, name) = before_program(program)?.split_once('@')?;
        let name =
            self.name.replacen(&format!("@{name}"), &format!("@{}", owner()?.to_lowercase()), 1);
        Some(StoreKey::new(self.kind, name))
    }

    /// Returns the text to which answers belong, unless their task is built in.
    pub(super) fn edition(&self) -> Option<Edition<'_>> {
        Assignment::ALL.into_iter().find_map(|assignment| {
            let task = self.name.strip_circumfix("lesson-", assignment.suffix())?;
            let (lesson, sum) = task.rsplit_once('-')?;
            let is_checksum = sum.len() == 8 && sum.bytes().all(|it| it.is_ascii_hexdigit());
            is_checksum.then_some(Edition { lesson, sum, assignment })
        })
    }

    pub(super) fn position_of_answers(&self) -> StoreKey {
        let free = self.name.strip_suffix(Assignment::Free.suffix());
        StoreKey::new(Kind::Note, free.map_or_else(|| format!("{}-step", self.name), String::from))
    }

    pub(super) fn versions(&self) -> StoreKey {
        StoreKey::new(Kind::Versions, format!("{VERSIONS}{}", self.name))
    }

    pub(super) fn text_of_versions(&self) -> StoreKey {
        StoreKey::new(Kind::Text, self.name[VERSIONS.len()..].into())
    }
}

fn is_answers(name: &str) -> bool {
    name.starts_with("lesson-") && Assignment::ALL.iter().any(|it| name.ends_with(it.suffix()))
}

fn is_text(name: &str) -> bool {
    TEXTS.iter().any(|it| name.starts_with(it)) || before_program(name).is_some()
}

/// Returns the part of a program's key that names the task and the learner.
pub(super) fn before_program(name: &str) -> Option<&str> {
    let (task, card) = name.strip_prefix("lesson-")?.rsplit_once("-program-")?;
    // The checksum that ends the id of a teacher's lesson may consist of eight digits.
    if card.len() < 8 { card.parse::<u16>().ok().map(|_| task) } else { None }
}

/// Returns a checksum that ignores trailing white space.
pub(super) fn checksum(text: &str) -> String {
    let mut digest = Digest::default();
    digest.write(text.trim_end().as_bytes());
    digest.text()
}
