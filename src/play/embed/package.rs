//! A lab as a package for a learning management system: one zip that holds everything, for SCORM 1.2
//! and, by the same files, for systems that launch xAPI content, by cmi5 or by its forerunner ("tin can").
//!
//! | file | what it is |
//! |---|---|
//! | `imsmanifest.xml` | SCORM 1.2's list of what is in the package (ADL SCORM 1.2 CAM §2.3) |
//! | `cmi5.xml` | the same for cmi5: its course structure (cmi5 §13) |
//! | `tincan.xml` | the same for an xAPI launch without cmi5 |
//! | `index.html` | the page that the system opens: the task, the goals, and the lab in a frame |
//! | `lms.js` | shows which goals are met, and records what the learner reaches |
//! | `scorm.js`, `xapi.js` | how it is recorded in such a system |
//! | `faultline.html` | the whole of Faultline in one file |
//!
//! The score is the share of the goals that are met: of the link's expectations (`expect …` lines). Where there
//! are none, there is no score, and the lab is completed when its script has ended. Without a script, it is
//! completed when the learner has let time run. [`Lessons`] is a package of lessons and challenges.

mod lessons;
mod manifests;

use std::hash::Hasher;

use crate::export::zip;
use crate::link::pairs;
use faultline_sim::trace::Digest;
pub use lessons::{Item, Lessons};
use manifests::Unit;

/// What a package is made of.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Package<'a> {
    /// What the course shows as its name.
    pub title: &'a str,
    /// The name of the lab: letters, digits and dashes.
    pub id: &'a str,
    /// The embedded lab: what stands behind the `#`, as in `/embed/lab/raft?seed=4`.
    pub hash: &'a str,
    /// Faultline as one file.
    pub page: &'a [u8],
    /// Whether the learner has to pass. Where nothing is expected, the run has only to be seen to its end.
    pub graded: bool,
}

/// What a learner is asked to do, in sight above the lab.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Task {
    /// The teacher's words; there may be none.
    pub text: String,
    /// A sentence for each expectation of the script, in the order in which they are tried
    /// ([`goals`](super::goals())).
    pub goals: Vec<String>,
}

/// The names in a link that say what happens in the run.
const STORY: [&str; 4] = ["f", "z", "script", "scenario"];

const SCRIPTS: [(&str, &str); 3] = [
    ("scorm.js", include_str!("package/scorm.js")),
    ("xapi.js", include_str!("package/xapi.js")),
    ("lms.js", include_str!("package/lms.js")),
];

/// The file with all of Faultline.
const PROGRAM: &str = "faultline.html";

const INDEX: &str = include_str!("package/index.html");

impl Package<'_> {
    /// The bytes of the zip, without a task above the lab. The same package gives the same bytes.
    pub fn zip(&self) -> Vec<u8> {
        self.zip_with(&Task::default())
    }

    /// The bytes of the zip.
    pub fn zip_with(&self, task: &Task) -> Vec<u8> {
        let units = [Unit {
            name: self.name(),
            title: self.title.into(),
            href: "index.html".into(),
            ids: ("lab".into(), "page".into()),
            pass_mark: self.graded.then_some(1.0),
        }];
        let shared = [SCRIPTS.map(|(name, _)| name).as_slice(), &[PROGRAM]].concat();
        let texts = [
            ("imsmanifest.xml", manifests::scorm(&self.name(), self.title, &units, &shared)),
            ("cmi5.xml", manifests::cmi5(&self.name(), self.title, &units)),
            ("tincan.xml", manifests::tincan(&units[0])),
            ("index.html", self.index(task)),
        ];
        let files = texts.iter().map(|(name, text)| (*name, text.as_bytes()));
        let files = files.chain(SCRIPTS.map(|(name, text)| (name, text.as_bytes())));
        zip(files.chain([(PROGRAM, self.page)]))
    }

    /// What tells this exercise from all others, whatever its title: `raft-1b2f09c7`.
    pub fn name(&self) -> String {
        name_of(self.id, self.hash)
    }

    fn index(&self, task: &Task) -> String {
        let is_free = !pairs(self.hash.split_once('?').map_or("", |(_, query)| query))
            .iter()
            .any(|(name, _)| STORY.contains(&name.as_str()));
        let goal = |goal: &String| format!("        <li><b></b> {}</li>\n", escaped(goal));
        let goals: String = task.goals.iter().map(goal).collect();
        let fields = [
            ("{title}", escaped(self.title)),
            ("{name}", escaped(&self.name())),
            ("{free}", if is_free { " data-free".into() } else { String::new() }),
            ("{hash}", escaped(self.hash)),
            ("{task}", escaped(&task.text)),
            ("{goals}", goals),
        ];
        filled(INDEX, &fields)
    }
}

/// Returns an id with a digest of what it stands for.
fn name_of(id: &str, content: &str) -> String {
    let mut digest = Digest::default();
    digest.write(content.as_bytes());
    format!("{id}-{}", &digest.text()[..8])
}

/// A template with each of its fields replaced, in one pass: what is filled in may look like a field.
fn filled(template: &str, fields: &[(&str, String)]) -> String {
    let mut text = String::new();
    let mut rest = template;
    loop {
        let next = fields.iter().filter_map(|(name, value)| Some((rest.find(name)?, name, value)));
        let Some((at, name, value)) = next.min_by_key(|(at, ..)| *at) else {
            return text + rest;
        };
        text.push_str(&rest[..at]);
        text.push_str(value);
        rest = &rest[at + name.len()..];
    }
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;")
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::{Cursor, Read};

    fn package() -> Package<'static> {
        Package {
            title: "Raft & the <leader>",
            id: "raft-1",
            hash: "/embed/lab/raft?seed=4&lock=1",
            page: b"<!doctype html>",
            graded: true,
        }
    }

    fn file(name: &str) -> String {
        file_of(&package(), name)
    }

    fn file_of(package: &Package<'_>, name: &str) -> String {
        let mut zip = zip::ZipArchive::new(Cursor::new(package.zip())).unwrap();
        let mut text = String::new();
        zip.by_name(name).unwrap().read_to_string(&mut text).unwrap();
        text
    }

    #[test]
    fn the_manifest_lists_every_file_of_the_package_and_no_other() {
        let manifest = file("imsmanifest.xml");
        let document = roxmltree::Document::parse(&manifest).unwrap();
        let files = document.descendants().filter(|node| {
            node.has_tag_name(("http://www.imsproject.org/xsd/imscp_rootv1p1p2", "file"))
        });
        let mut listed: Vec<&str> = files.filter_map(|file| file.attribute("href")).collect();
        listed.extend(["cmi5.xml", "imsmanifest.xml", "tincan.xml"]);
        listed.sort_unstable();
        let zip = zip::ZipArchive::new(Cursor::new(package().zip())).unwrap();
        let mut there: Vec<&str> = zip.file_names().collect();
        there.sort_unstable();
        assert_eq!(listed, there);
        assert!(document.descendants().any(|node| node.text() == Some("Raft & the <leader>")));
    }

    #[test]
    fn the_course_of_cmi5_has_one_unit_which_the_learner_has_to_pass() {
        let structure = file("cmi5.xml");
        let document = roxmltree::Document::parse(&structure).unwrap();
        let name = |name| ("https://w3id.org/xapi/profiles/cmi5/v1/CourseStructure.xsd", name);
        let the = |wanted: &'static str| {
            let mut found = document.descendants().filter(|node| node.has_tag_name(name(wanted)));
            let only = found.next().expect(wanted);
            assert_eq!(found.next(), None, "{wanted}");
            only
        };
        assert_eq!(document.root_element().tag_name().name(), "courseStructure");
        let id = format!("urn:faultline:{}", package().name());
        assert_eq!(the("course").attribute("id"), Some(&*format!("{id}:course")));
        assert_eq!(the("au").attribute("id"), Some(&*id));
        assert_eq!(the("au").attribute("moveOn"), Some("Passed"));
        assert_eq!(the("au").attribute("masteryScore"), Some("1.0"));
        assert_eq!(the("url").text(), Some("index.html"));
        let titles = document.descendants().filter(|node| node.has_tag_name(name("langstring")));
        assert!(
            titles.clone().count() == 4
                && titles.clone().all(|it| it.text() == Some("Raft & the <leader>"))
        );
    }

    #[test]
    fn where_nothing_is_expected_the_learner_has_only_to_complete_the_unit() {
        let package = Package { graded: false, ..package() };
        let structure = file_of(&package, "cmi5.xml");
        let document = roxmltree::Document::parse(&structure).unwrap();
        let unit = document.descendants().find(|node| node.tag_name().name() == "au").unwrap();
        assert_eq!(unit.attribute("moveOn"), Some("Completed"));
        assert_eq!(unit.attribute("masteryScore"), None);
    }

    #[test]
    fn a_system_gets_no_pass_mark_to_fail_those_by_who_leave_halfway() {
        assert!(!file("imsmanifest.xml").contains("masteryscore"));
    }

    #[test]
    fn two_exercises_of_one_lab_are_two_activities_whatever_their_titles() {
        let named = |hash: &'static str| Package { hash, ..package() }.name();
        let name = named("/embed/lab/raft?seed=4");
        assert_ne!(name, named("/embed/lab/raft?seed=5"));
        assert_eq!(
            name,
            Package { title: "Other", hash: "/embed/lab/raft?seed=4", ..package() }.name()
        );
        let (lab, hash) = name.rsplit_once('-').unwrap();
        assert_eq!((lab, hash.len()), ("raft-1", 8));
        let id = format!("urn:faultline:{}\"", package().name());
        assert!(
            ["cmi5.xml", "tincan.xml", "index.html"].iter().all(|name| file(name).contains(&id))
        );
    }

    #[test]
    fn task_and_goals_stand_above_the_lab_as_they_were_written() {
        let task = Task { text: "Kill {goals} & <b>".into(), goals: vec!["a < b".into()] };
        let mut zip = zip::ZipArchive::new(Cursor::new(package().zip_with(&task))).unwrap();
        let mut page = String::new();
        zip.by_name("index.html").unwrap().read_to_string(&mut page).unwrap();
        assert!(page.contains("<p>Kill {goals} &amp; &lt;b></p>"), "{page}");
        assert!(page.contains("<li><b></b> a &lt; b</li>"), "{page}");
    }

    #[test]
    fn only_a_lab_without_a_script_is_completed_by_playing_with_it() {
        let is_free = |hash: &str| {
            file_of(&Package { hash, ..package() }, "index.html").contains("data-free")
        };
        assert!(is_free("/embed/lab/raft?seed=4&lock=1") && is_free("/embed/lab/raft"));
        for story in ["f=k1@1000", "z=AAAA", "scenario=minority-cut", "script=lab%20raft"] {
            assert!(!is_free(&format!("/embed/lab/raft?seed=4&{story}")), "{story}");
        }
    }

    #[test]
    fn the_page_that_the_system_opens_shows_the_lab() {
        let page = file("index.html");
        assert!(
            page.contains("src=\"faultline.html#/embed/lab/raft?seed=4&amp;lock=1\""),
            "{page}"
        );
        assert!(roxmltree::Document::parse(&file("tincan.xml")).is_ok());
        assert_eq!(file("faultline.html"), "<!doctype html>");
    }

    #[test]
    fn the_same_package_gives_the_same_bytes() {
        assert_eq!(package().zip(), package().zip());
    }
}
