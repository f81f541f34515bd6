//! Packages lessons and challenges, which share one copy of the program.
//!
//! With cmi5, each has its own page and result. With SCORM, one page lists them all and reports their total.

use faultline_play::share::export::zip;
use faultline_sim::language::markup::escape_html;
use faultline_sim::tr;

use super::manifests::{self, LaunchableUnit};
use super::{JS_FILES, LICENCES_FILE, PROGRAM_FILE, fill_template, name_with_digest};

/// The share of points needed to pass a lesson, unless the LMS sets its own pass mark. The share is below 1, so that a
/// learner can pass despite some wrong predictions.
const LESSON_PASS_MARK: f64 = 0.6;

/// The share of points for restoring the service over par and naming the cause. `lesson.js` requires both.
const OUTAGE_PASS_MARK: f64 = 0.4;

const PAGE_TEMPLATE: &str = include_str!("lesson.html");

/// A lesson or a challenge in a package.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    /// The title shown in the LMS.
    pub title: String,
    /// The URL fragment of the embedded lesson or challenge, without the `#`: `/embed/learn/nobody-leads?homework=1`.
    pub hash: String,
    /// Whether the item is a challenge. To pass a challenge, the learner must earn all points, unless it is an
    /// outage.
    pub is_challenge: bool,
}

impl Item {
    fn pass_mark(&self) -> f64 {
        let (path, query) = self.hash.split_once('?').unwrap_or((&self.hash, ""));
        let is_outage = query.split('&').any(|it| it.starts_with("outage="))
            || path.starts_with("/embed/learn/outage-");
        match (is_outage, self.is_challenge) {
            (true, _) => OUTAGE_PASS_MARK,
            (_, true) => 1.0,
            _ => LESSON_PASS_MARK,
        }
    }
}

/// Lessons and challenges for a learning management system.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lessons {
    /// The package's title in the LMS.
    pub title: String,
    /// The lessons and challenges, in display order.
    pub items: Vec<Item>,
}

impl Lessons {
    /// Returns a unique name for this package that does not depend on its title.
    pub fn name(&self) -> String {
        name_with_digest(
            "lessons",
            &self.items.iter().map(|item| item.hash.as_str()).collect::<String>(),
        )
    }

    /// Builds the zip. `program` is the single-file build of Faultline.
    pub fn zip(&self, program: &[u8]) -> Vec<u8> {
        self.build_zip(&[(PROGRAM_FILE, program)])
    }

    /// Builds the zip like [`zip`](Self::zip), and adds the site's [`LICENCES_FILE`].
    pub fn zip_with_licences(&self, program: &[u8], licences: &[u8]) -> Vec<u8> {
        self.build_zip(&[(PROGRAM_FILE, program), (LICENCES_FILE, licences)])
    }

    fn build_zip(&self, site_files: &[(&str, &[u8])]) -> Vec<u8> {
        let units: Vec<LaunchableUnit> = self.items.iter().enumerate().map(manifest_unit).collect();
        let [scorm, xapi, _] = JS_FILES;
        let scripts = [
            scorm,
            xapi,
            ("course.js", include_str!("course.js")),
            ("lesson.js", include_str!("lesson.js")),
        ];
        let mut shared: Vec<&str> = scripts.map(|(name, _)| name).into();
        shared.extend(site_files.iter().map(|(name, _)| *name));

        let mut texts =
            vec![("cmi5.xml", manifests::cmi5_manifest(&self.name(), &self.title, &units))];
        let total = self.total_unit();
        let scorm_unit = if let [unit] = &units[..] {
            texts.push(("tincan.xml", manifests::tincan_manifest(unit)));
            unit
        } else {
            texts.push((&total.href, launch_page(&total, "", self.task_list())));
            shared.extend(units.iter().map(|unit| unit.href.as_str()));
            &total
        };
        texts.push((
            "imsmanifest.xml",
            manifests::scorm_manifest(&self.name(), &self.title, scorm_unit, &shared),
        ));

        let pages = self.items.iter().zip(&units);
        texts.extend(pages.map(|(item, unit)| {
            (unit.href.as_str(), launch_page(unit, &item.hash, String::new()))
        }));
        let files = texts.iter().map(|(name, text)| (*name, text.as_bytes()));
        let files = files.chain(scripts.map(|(name, text)| (name, text.as_bytes())));
        zip(files.chain(site_files.iter().copied()))
    }

    /// Returns the unit that contains all items.
    fn total_unit(&self) -> LaunchableUnit {
        let name = self.name();
        LaunchableUnit {
            title: self.title.clone(),
            href: "index.html".into(),
            scorm_ids: (name.clone(), format!("{name}-page")),
            pass_mark: None,
            name,
        }
    }

    /// Returns the markup with which the learner chooses an item.
    fn task_list(&self) -> String {
        let option = |item: &Item| {
            format!(
                "        <option value=\"{title}\" data-mark=\"{:.1}\" data-src=\"{PROGRAM_FILE}#{}\">{title}</option>\n",
                item.pass_mark(),
                escape_html(&item.hash),
                title = escape_html(&item.title)
            )
        };
        format!(
            "      <select aria-label=\"{}\">\n{}      </select>\n      <p role=\"status\" id=\"total\"></p>\n",
            escape_html(tr!("Task")),
            self.items.iter().map(option).collect::<String>()
        )
    }
}

fn manifest_unit((index, item): (usize, &Item)) -> LaunchableUnit {
    let name = name_with_digest("lesson", &item.hash);
    LaunchableUnit {
        title: item.title.clone(),
        href: format!("item-{}.html", index + 1),
        scorm_ids: (name.clone(), format!("{name}-page")),
        pass_mark: Some(item.pass_mark()),
        name,
    }
}

/// Returns the page that opens the task with this `hash`, or else one from `task_list`.
fn launch_page(unit: &LaunchableUnit, hash: &str, task_list: String) -> String {
    let fields = [
        ("{title}", escape_html(&unit.title)),
        ("{name}", unit.name.clone()),
        ("{mark}", format!("{:.1}", unit.pass_mark.unwrap_or(1.0))),
        ("{hash}", escape_html(hash)),
        ("{tasks}", task_list),
    ];
    fill_template(PAGE_TEMPLATE, &fields)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_outage_needs_fewer_points_than_another_challenge() {
        let mark = |end| {
            Item { title: String::new(), hash: format!("/embed/learn{end}"), is_challenge: true }
                .pass_mark()
        };
        assert_eq!(
            ["/outage-1?homework=1", "?outage=abc", "/nobody-leads"].map(mark),
            [0.4, 0.4, 1.0]
        );
    }
}
