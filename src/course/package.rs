//! Packages a lab for a learning management system (LMS). The same self-contained zip supports both SCORM 1.2 and xAPI.
//! With xAPI, the package is launched through cmi5 or its predecessor, Tin Can.
//!
//! | file | purpose |
//! |---|---|
//! | `imsmanifest.xml` | the SCORM 1.2 manifest (ADL SCORM 1.2 CAM §2.3) |
//! | `cmi5.xml` | the cmi5 course structure (cmi5 §13) |
//! | `tincan.xml` | the manifest for an xAPI launch without cmi5 |
//! | `index.html` | the launch page: the task, the goals, and the lab in a frame |
//! | `lms.js` | shows which goals are met and records the learner's result |
//! | `scorm.js`, `xapi.js` | the adapters that send results to the LMS |
//! | `faultline.html` | the single-file build of Faultline |
//! | `licences.txt` | the licences of that build, if the caller supplies them |
//!
//! The score is the share of the link's expectations (`expect …` lines) that are met. A lab without expectations has no
//! score, and is completed when its script ends. A lab without a script is completed once the learner has let time run.
//! [`Lessons`] packages lessons and challenges instead.

mod lessons;
mod manifests;
mod texts;

use std::hash::Hasher;

use faultline_play::share::export::zip;
use faultline_play::share::link::pairs;
use faultline_sim::language::markup::escape_html;
use faultline_sim::trace::Digest;

use manifests::LaunchableUnit;

pub use lessons::{Item, Lessons};

/// The contents of a lab package.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Package<'a> {
    /// The title shown in the LMS.
    pub title: &'a str,
    /// The lab's id: letters, digits and dashes.
    pub id: &'a str,
    /// The URL fragment of the embedded lab, without the `#`: `/embed/lab/raft?seed=4`.
    pub hash: &'a str,
    /// The single-file build of Faultline.
    pub page: &'a [u8],
    /// Whether the learner must pass. Otherwise it is enough to watch the run to its end.
    pub graded: bool,
}

/// The instructions shown above the lab.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Task {
    /// The teacher's text. May be empty.
    pub text: String,
    /// One sentence per expectation of the script, in the order in which they are checked
    /// ([`goals`](faultline_play::share::embed::goals())).
    pub goals: Vec<String>,
}

/// The link parameters that supply a script.
const SCRIPT_PARAMS: [&str; 4] = ["f", "z", "script", "scenario"];

const JS_FILES: [(&str, &str); 3] = [
    ("scorm.js", include_str!("package/scorm.js")),
    ("xapi.js", include_str!("package/xapi.js")),
    ("lms.js", include_str!("package/lms.js")),
];

/// File name of the single-file build within a package.
const PROGRAM_FILE: &str = "faultline.html";

/// File name of the licence notices, in a package and next to the page.
pub const LICENCES_FILE: &str = "licences.txt";

const INDEX_TEMPLATE: &str = include_str!("package/index.html");

impl Package<'_> {
    /// Builds the zip without instructions. The output is deterministic.
    pub fn zip(&self) -> Vec<u8> {
        self.zip_with(&Task::default())
    }

    /// Builds the zip, with `task` shown above the lab.
    pub fn zip_with(&self, task: &Task) -> Vec<u8> {
        self.build_zip(task, &[(PROGRAM_FILE, self.page)])
    }

    /// Builds the zip like [`zip_with`](Self::zip_with), and adds the site's [`LICENCES_FILE`].
    pub fn zip_with_licences(&self, task: &Task, licences: &[u8]) -> Vec<u8> {
        self.build_zip(task, &[(PROGRAM_FILE, self.page), (LICENCES_FILE, licences)])
    }

    fn build_zip(&self, task: &Task, site_files: &[(&str, &[u8])]) -> Vec<u8> {
        let units = [LaunchableUnit {
            name: self.name(),
            title: self.title.into(),
            href: "index.html".into(),
            scorm_ids: ("lab".into(), "page".into()),
            pass_mark: self.graded.then_some(1.0),
        }];

        let mut shared: Vec<&str> = JS_FILES.map(|(name, _)| name).into();
        shared.extend(site_files.iter().map(|(name, _)| *name));
        let texts = [
            (
                "imsmanifest.xml",
                manifests::scorm_manifest(&self.name(), self.title, &units[0], &shared),
            ),
            ("cmi5.xml", manifests::cmi5_manifest(&self.name(), self.title, &units)),
            ("tincan.xml", manifests::tincan_manifest(&units[0])),
            ("index.html", self.launch_page(task)),
        ];

        let files = texts.iter().map(|(name, text)| (*name, text.as_bytes()));
        let files = files.chain(JS_FILES.map(|(name, text)| (name, text.as_bytes())));
        zip(files.chain(site_files.iter().copied()))
    }

    /// Returns a unique name for this exercise that does not depend on its title: `raft-1b2f09c7`.
    pub fn name(&self) -> String {
        name_with_digest(self.id, self.hash)
    }

    fn launch_page(&self, task: &Task) -> String {
        let is_free = !pairs(self.hash.split_once('?').map_or("", |(_, query)| query))
            .iter()
            .any(|(name, _)| SCRIPT_PARAMS.contains(&name.as_str()));
        let goal = |goal: &String| format!("        <li><b></b> {}</li>\n", escape_html(goal));
        let goals: String = task.goals.iter().map(goal).collect();
        let fields = [
            ("{title}", escape_html(self.title)),
            ("{name}", escape_html(&self.name())),
            ("{free}", if is_free { " data-free".into() } else { String::new() }),
            ("{hash}", escape_html(self.hash)),
            ("{task}", escape_html(&task.text)),
            ("{goals}", goals),
        ];

        fill_template(INDEX_TEMPLATE, &fields)
    }
}

/// Returns `id` followed by a short digest of `content`.
fn name_with_digest(id: &str, content: &str) -> String {
    let mut digest = Digest::default();
    digest.write(content.as_bytes());
    format!("{id}-{}", &digest.text()[..8])
}

/// Replaces the placeholders in a template. It makes a single pass, because a value may itself look like a placeholder.
fn fill_template(template: &str, fields: &[(&str, String)]) -> String {
    let fields = [fields, &texts::fields()].concat();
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

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::{Cursor, Read};

    fn sample_package() -> Package<'static> {
        Package {
            title: "Raft & the <leader>",
            id: "raft-1",
            hash: "/embed/lab/raft?seed=4&lock=1",
            page: b"<!doctype html>",
            graded: true,
        }
    }

    fn packaged_file(name: &str) -> String {
        read_packaged_file(&sample_package(), name)
    }

    fn read_packaged_file(package: &Package<'_>, name: &str) -> String {
        let mut zip = zip::ZipArchive::new(Cursor::new(package.zip())).unwrap();
        let mut text = String::new();
        zip.by_name(name).unwrap().read_to_string(&mut text).unwrap();
        text
    }

    #[test]
    fn manifest_lists_exactly_the_packaged_files() {
        let manifest = packaged_file("imsmanifest.xml");
        let document = roxmltree::Document::parse(&manifest).unwrap();
        let files = document.descendants().filter(|node| {
            node.has_tag_name(("http://www.imsproject.org/xsd/imscp_rootv1p1p2", "file"))
        });
        let mut listed: Vec<&str> = files.filter_map(|file| file.attribute("href")).collect();

        listed.extend(["cmi5.xml", "imsmanifest.xml", "tincan.xml"]);
        listed.sort_unstable();
        let zip = zip::ZipArchive::new(Cursor::new(sample_package().zip())).unwrap();
        let mut there: Vec<_> = zip.file_names().map(Result::unwrap).collect();
        there.sort_unstable();
        assert_eq!(listed, there);
        assert!(document.descendants().any(|node| node.text() == Some("Raft & the <leader>")));
    }

    #[test]
    fn both_kinds_of_package_contain_and_list_the_licences() {
        let item = Item { title: "A".into(), hash: "/embed/learn/a".into(), is_challenge: false };
        let lessons = Lessons { title: "Week 1".into(), items: vec![item] };
        for bytes in [
            sample_package().zip_with_licences(&Task::default(), b"notices"),
            lessons.zip_with_licences(b"<!doctype html>", b"notices"),
        ] {
            let mut zip = zip::ZipArchive::new(Cursor::new(bytes)).unwrap();
            let mut read = |name| std::io::read_to_string(zip.by_name(name).unwrap()).unwrap();
            assert_eq!(read("licences.txt"), "notices");
            assert_eq!(read("faultline.html"), "<!doctype html>");
            assert!(read("imsmanifest.xml").contains("<file href=\"licences.txt\""));
        }
    }

    #[test]
    fn the_cmi5_course_has_one_unit_that_must_be_passed() {
        let structure = packaged_file("cmi5.xml");
        let document = roxmltree::Document::parse(&structure).unwrap();
        let name = |name| ("https://w3id.org/xapi/profiles/cmi5/v1/CourseStructure.xsd", name);
        let the = |wanted: &'static str| {
            let mut found = document.descendants().filter(|node| node.has_tag_name(name(wanted)));
            let only = found.next().expect(wanted);
            assert_eq!(found.next(), None, "{wanted}");
            only
        };

        assert_eq!(document.root_element().tag_name().name(), "courseStructure");
        let id = format!("urn:faultline:{}", sample_package().name());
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
    fn an_ungraded_unit_only_has_to_be_completed() {
        let package = Package { graded: false, ..sample_package() };
        let structure = read_packaged_file(&package, "cmi5.xml");
        let document = roxmltree::Document::parse(&structure).unwrap();
        let unit = document.descendants().find(|node| node.tag_name().name() == "au").unwrap();
        assert_eq!(unit.attribute("moveOn"), Some("Completed"));
        assert_eq!(unit.attribute("masteryScore"), None);
    }

    #[test]
    fn the_scorm_manifest_has_no_mastery_score() {
        assert!(!packaged_file("imsmanifest.xml").contains("masteryscore"));
    }

    #[test]
    fn the_activity_id_depends_on_the_link_but_not_the_title() {
        let named = |hash: &'static str| Package { hash, ..sample_package() }.name();
        let name = named("/embed/lab/raft?seed=4");
        assert_ne!(name, named("/embed/lab/raft?seed=5"));
        assert_eq!(
            name,
            Package { title: "Other", hash: "/embed/lab/raft?seed=4", ..sample_package() }.name()
        );

        let (lab, hash) = name.rsplit_once('-').unwrap();
        assert_eq!((lab, hash.len()), ("raft-1", 8));
        let id = format!("urn:faultline:{}\"", sample_package().name());
        assert!(
            ["cmi5.xml", "tincan.xml", "index.html"]
                .iter()
                .all(|name| packaged_file(name).contains(&id))
        );
    }

    #[test]
    fn task_and_goals_are_shown_verbatim() {
        let task = Task { text: "Kill {goals} & <b>".into(), goals: vec!["a < b".into()] };
        let mut zip = zip::ZipArchive::new(Cursor::new(sample_package().zip_with(&task))).unwrap();
        let mut page = String::new();
        zip.by_name("index.html").unwrap().read_to_string(&mut page).unwrap();
        assert!(page.contains("<p>Kill {goals} &amp; &lt;b&gt;</p>"), "{page}");
        assert!(page.contains("<li><b></b> a &lt; b</li>"), "{page}");
    }

    #[test]
    fn only_a_lab_without_a_script_is_marked_as_free_play() {
        let is_free = |hash: &str| {
            read_packaged_file(&Package { hash, ..sample_package() }, "index.html")
                .contains("data-free")
        };
        assert!(is_free("/embed/lab/raft?seed=4&lock=1") && is_free("/embed/lab/raft"));
        for story in ["f=k1@1000", "z=AAAA", "scenario=minority-cut", "script=lab%20raft"] {
            assert!(!is_free(&format!("/embed/lab/raft?seed=4&{story}")), "{story}");
        }
    }

    #[test]
    fn the_launch_page_embeds_the_lab() {
        let page = packaged_file("index.html");
        assert!(
            page.contains("src=\"faultline.html#/embed/lab/raft?seed=4&amp;lock=1\""),
            "{page}"
        );
        assert!(roxmltree::Document::parse(&packaged_file("tincan.xml")).is_ok());
        assert_eq!(packaged_file("faultline.html"), "<!doctype html>");
    }

    #[test]
    fn package_zip_is_byte_for_byte_reproducible() {
        assert_eq!(sample_package().zip(), sample_package().zip());
    }
}
