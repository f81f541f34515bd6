//! The things that a learner does, and their order within a lab.

use faultline_kit::Listing;
use faultline_kit::catalogue::{self, Listed};
use faultline_sim::msg;

use super::{challenges_of, lessons_of};
use crate::practice;

/// A chapter in `docs/read`.
#[derive(Debug, PartialEq, Eq)]
pub struct CourseChapter {
    /// Its folder in the site's `read`.
    pub name: &'static str,
    /// The title in English.
    pub title: &'static str,
    /// One sentence about it.
    pub summary: &'static str,
    /// On a path, the chapter follows the last of these labs.
    pub(super) labs: &'static [&'static str],
}

pub(super) static CHAPTERS: [CourseChapter; 4] = [
    CourseChapter {
        name: "faults",
        title: msg!("From fault to failure"),
        summary: msg!("Why does a bug sleep for months, then take the site down?"),
        labs: &["progression"],
    },
    CourseChapter {
        name: "overload",
        title: msg!("The art of giving up"),
        summary: msg!("Timeouts, retries, circuit breakers and load shedding."),
        labs: &["retry", "breaker", "shed"],
    },
    CourseChapter {
        name: "detection",
        title: msg!("Dead or just slow?"),
        summary: msg!("How to detect a failure when all you hear is silence."),
        labs: &["heartbeat", "swim", "detectors"],
    },
    CourseChapter {
        name: "leaders",
        title: msg!("Who is in charge?"),
        summary: msg!("Electing a leader with Bully and with Raft."),
        labs: &["bully", "raft"],
    },
];

/// The expected duration of a story, in minutes.
const STORY_MINUTES: u64 = 2;

/// One stop on a path.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Item {
    /// The story of the lab with this id.
    Story(&'static str),
    /// A lesson, a challenge or an outage.
    Task(&'static Listed),
    /// *Be the node* in the lab with this id.
    Practice(&'static str),
    /// A chapter, which is a static page.
    Chapter(&'static CourseChapter),
}

impl Item {
    /// Returns a lab's sequence: story, lesson, practice and challenges.
    pub fn of_lab(lab: &'static str) -> impl Iterator<Item = Item> {
        let practice = practice::LABS.contains(&lab).then_some(Item::Practice(lab));
        [Item::Story(lab)]
            .into_iter()
            .chain(lessons_of(lab).map(Item::Task))
            .chain(practice)
            .chain(challenges_of(lab).map(Item::Task))
    }

    /// Returns whether a path requires the item, as it does each lab's story and first lesson.
    pub fn is_required(self) -> bool {
        match self {
            Item::Story(_) => true,
            Item::Task(task) => lessons_of(task.topic).next() == Some(task),
            Item::Practice(_) | Item::Chapter(_) => false,
        }
    }

    /// Returns the expected duration in minutes, if the item states one.
    pub fn minutes(self) -> Option<u64> {
        match self {
            Item::Story(_) => Some(STORY_MINUTES),
            Item::Task(task) => Some(task.minutes),
            Item::Practice(_) | Item::Chapter(_) => None,
        }
    }

    /// Returns the name under which progress is stored and exported.
    pub fn id(self) -> String {
        match self {
            Item::Story(lab) => format!("story-{lab}"),
            Item::Task(task) => task.id.into(),
            Item::Practice(lab) => format!("practice-{lab}"),
            Item::Chapter(chapter) => format!("read-{}", chapter.name),
        }
    }

    /// Returns the address, relative to the front page.
    pub fn address(self) -> String {
        match self {
            Item::Story(lab) => format!("#/lab/{lab}"),
            Item::Task(task) => format!("#/learn/{}", task.id),
            Item::Practice(lab) => format!("#/practice/{lab}"),
            Item::Chapter(chapter) => format!("read/{}/", chapter.name),
        }
    }

    /// Returns the title in English. A story has the title of its lab.
    pub fn title(self) -> &'static str {
        match self {
            Item::Story(id) => self.lab().map_or(id, |lab| lab.title),
            Item::Task(task) => task.title,
            Item::Practice(_) => msg!("Be the node"),
            Item::Chapter(chapter) => chapter.title,
        }
    }

    /// Returns the lab to whose sequence the item belongs.
    pub fn lab(self) -> Option<&'static Listing> {
        let (Item::Story(id) | Item::Practice(id) | Item::Task(&Listed { topic: id, .. })) = self
        else {
            return None;
        };
        catalogue::listing().iter().find(|lab| lab.id == id)
    }

    /// Returns whether the item asks questions, and so can be finished without being mastered.
    pub fn has_questions(self) -> bool {
        matches!(self, Item::Practice(_))
            || matches!(self, Item::Task(task) if catalogue::lessons().contains(task))
    }
}
