//! The manifests that describe a package's items to a learning management system (LMS).

use faultline_sim::language::markup::escape_html;

/// An item that a learner can launch, with its own result.
pub struct LaunchableUnit {
    /// Unique name: letters, digits and dashes.
    pub name: String,
    pub title: String,
    /// Path of the unit's launch page within the package.
    pub href: String,
    /// The identifiers of the unit's SCORM item and SCORM resource. An LMS uses these identifiers to retain results
    /// when a package is replaced.
    pub scorm_ids: (String, String),
    /// The share of points needed to pass. If `None`, the unit only has to be completed.
    pub pass_mark: Option<f64>,
}

/// Returns `imsmanifest.xml`. It has one item, so that every grading method of an LMS gives the same grade.
pub(crate) fn scorm_manifest(
    name: &str,
    title: &str,
    unit: &LaunchableUnit,
    shared: &[&str],
) -> String {
    let name = escape_html(name);
    let title = escape_html(title);
    let LaunchableUnit { scorm_ids: (item, resource), href, .. } = unit;
    let item_title = escape_html(&unit.title);
    let files: String =
        shared.iter().map(|name| format!("      <file href=\"{name}\"/>\n")).collect();

    // Omit `masteryscore`: some systems use it to fail learners who leave halfway. The package reports the status
    // itself.
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="faultline-{name}" version="1.2"
    xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
    xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>{title}</title>
      <item identifier="{item}" identifierref="{resource}">
        <title>{item_title}</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="{resource}" type="webcontent" adlcp:scormtype="sco" href="{href}">
      <file href="{href}"/>
      <dependency identifierref="program"/>
    </resource>
    <resource identifier="program" type="webcontent" adlcp:scormtype="asset">
{files}    </resource>
  </resources>
</manifest>
"#
    )
}

/// Returns `cmi5.xml`.
pub(crate) fn cmi5_manifest(name: &str, title: &str, units: &[LaunchableUnit]) -> String {
    let words = |title: &str| {
        let title = escape_html(title);
        format!(
            r#"<title><langstring lang="en">{title}</langstring></title>
    <description><langstring lang="en">{title}</langstring></description>"#
        )
    };

    let unit = |unit: &LaunchableUnit| {
        let done = match unit.pass_mark {
            Some(mark) => format!(r#"moveOn="Passed" masteryScore="{mark:.1}""#),
            None => r#"moveOn="Completed""#.into(),
        };
        format!(
            r#"  <au id="urn:faultline:{}" {done} launchMethod="AnyWindow"
      activityType="http://adlnet.gov/expapi/activities/simulation">
    {}
    <url>{}</url>
  </au>
"#,
            escape_html(&unit.name),
            words(&unit.title),
            unit.href
        )
    };

    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<courseStructure xmlns="https://w3id.org/xapi/profiles/cmi5/v1/CourseStructure.xsd">
  <course id="urn:faultline:{}:course">
    {}
  </course>
{}</courseStructure>
"#,
        escape_html(name),
        words(title),
        units.iter().map(unit).collect::<String>()
    )
}

/// Returns `tincan.xml`, which can launch only one unit.
pub(crate) fn tincan_manifest(unit: &LaunchableUnit) -> String {
    let name = escape_html(&unit.name);
    let title = escape_html(&unit.title);
    let href = &unit.href;
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<tincan xmlns="http://projecttincan.com/tincan.xsd">
  <activities>
    <activity id="urn:faultline:{name}" type="http://adlnet.gov/expapi/activities/simulation">
      <name>{title}</name>
      <description lang="en">{title}</description>
      <launch lang="en">{href}</launch>
    </activity>
  </activities>
</tincan>
"#
    )
}
