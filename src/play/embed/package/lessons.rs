//! A package of lessons and challenges. Each is an item with a page and a result of its own, and all share one copy
//! of the program.

use super::manifests::{self, Unit};
use super::{PROGRAM, SCRIPTS, escaped, filled, name_of};
use crate::export::zip;

/// The share of the points that passes a lesson, unless the system has a pass mark. Predictions may be wrong.
const LESSON_PASS_MARK: f64 = 0.6;

const PAGE: &str = include_str!("lesson.html");

/// A lesson or a challenge in a package.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    pub title: String,
    /// What follows the `#` of its frame, as in `/embed/learn/nobody-leads?homework=1`.
    pub hash: String,
    /// A challenge is passed only with all points.
    pub is_challenge: bool,
}

/// Lessons and challenges for a learning management system.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lessons {
    pub title: String,
    pub items: Vec<Item>,
}

impl Lessons {
    /// Returns what tells this package from all others, whatever its title.
    pub fn name(&self) -> String {
        name_of("lessons", &self.items.iter().map(|item| item.hash.as_str()).collect::<String>())
    }

    /// Returns the zip. `program` is Faultline as one file.
    pub fn zip(&self, program: &[u8]) -> Vec<u8> {
        let units: Vec<Unit> = self.items.iter().enumerate().map(unit).collect();
        let [scorm, xapi, _] = SCRIPTS;
        let scripts = [scorm, xapi, ("lesson.js", include_str!("lesson.js"))];
        let shared = [scripts.map(|(name, _)| name).as_slice(), &[PROGRAM]].concat();
        let mut texts = vec![
            ("imsmanifest.xml", manifests::scorm(&self.name(), &self.title, &units, &shared)),
            ("cmi5.xml", manifests::cmi5(&self.name(), &self.title, &units)),
        ];
        if let [unit] = &units[..] {
            texts.push(("tincan.xml", manifests::tincan(unit)));
        }
        let pages = self.items.iter().zip(&units);
        texts.extend(pages.map(|(item, unit)| (unit.href.as_str(), page(item, unit))));
        let files = texts.iter().map(|(name, text)| (*name, text.as_bytes()));
        let files = files.chain(scripts.map(|(name, text)| (name, text.as_bytes())));
        zip(files.chain([(PROGRAM, program)]))
    }
}

fn unit((index, item): (usize, &Item)) -> Unit {
    let name = name_of("lesson", &item.hash);
    Unit {
        title: item.title.clone(),
        href: format!("item-{}.html", index + 1),
        ids: (name.clone(), format!("{name}-page")),
        pass_mark: Some(if item.is_challenge { 1.0 } else { LESSON_PASS_MARK }),
        name,
    }
}

fn page(item: &Item, unit: &Unit) -> String {
    let fields = [
        ("{title}", escaped(&item.title)),
        ("{name}", unit.name.clone()),
        ("{mark}", format!("{:.1}", unit.pass_mark.unwrap_or(1.0))),
        ("{hash}", escaped(&item.hash)),
    ];
    filled(PAGE, &fields)
}
