//! Writes a deck as a PowerPoint file, in the format of ECMA-376.
//!
//! Every slide has the same three shapes, so the file is a few fixed XML texts in a zip archive. A library would need
//! about as much code to load and call.

use faultline_play::share::export::zip;
use faultline_sim::language::markup::escape_html;

use super::deck::{Page, link_text};
use super::image::{FOOTER, SMALL_TEXT, STAGE, TITLE, TITLE_SIZES};
use super::{HEIGHT, WIDTH};
use crate::Rect;

/// The file's media type.
pub const MEDIA_TYPE: &str =
    "application/vnd.openxmlformats-officedocument.presentationml.presentation";

/// The format's units of length and of font size in one unit of a slide.
const EMU: f64 = 7_620.0;
const CENTIPOINTS: f64 = 60.0;

const DECLARATION: &str = "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n";
const PACKAGE: &str = "http://schemas.openxmlformats.org/package/2006";
const RELATIONSHIPS: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
const NAMESPACES: &str = r#"xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main"
    xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"
    xmlns:p="http://schemas.openxmlformats.org/presentationml/2006/main""#;
const RECTANGLE: &str = r#"<a:prstGeom prst="rect"><a:avLst/></a:prstGeom>"#;
const NO_INSETS: &str = r#"lIns="0" tIns="0" rIns="0" bIns="0""#;

/// Returns the file. Each page comes with its picture as PNG, the only format that all slide programs show. `language`
/// is a tag such as `en`.
pub fn write(pages: &[(&Page, Vec<u8>)], language: &str) -> Vec<u8> {
    let master_link = ("slideMaster", "/ppt/slideMasters/slideMaster1.xml".to_string());
    let layout_link = ("slideLayout", "/ppt/slideLayouts/slideLayout1.xml".to_string());
    let theme_link = ("theme", "/ppt/theme/theme1.xml".to_string());

    let mut package = Package::default();
    let mut slide_links = Vec::new();
    for (number, (page, png)) in (1..).zip(pages) {
        let path = format!("/ppt/slides/slide{number}.xml");
        let image = format!("/ppt/media/image{number}.png");
        let mut links = vec![layout_link.clone(), ("image", image.clone())];
        links.extend(page.url.clone().map(|url| ("hyperlink", url)));

        package.files.push((image, png.clone()));
        package.add_part(&path, "presentationml.slide", &slide(page, language), &links);
        slide_links.push(("slide", path));
    }

    let master_links = [layout_link.clone(), theme_link.clone()];
    package.add_part(&master_link.1, "presentationml.slideMaster", &master(), &master_links);
    let layout_links = [master_link.clone()];
    package.add_part(&layout_link.1, "presentationml.slideLayout", &layout(), &layout_links);
    package.add_part(&theme_link.1, "theme", include_str!("theme.xml"), &[]);

    let properties_link = ("presProps", "/ppt/presProps.xml".to_string());
    let properties =
        r#"<presentationPr xmlns="http://schemas.openxmlformats.org/presentationml/2006/main"/>"#;
    package.add_part(&properties_link.1, "presentationml.presProps", properties, &[]);

    let main = "/ppt/presentation.xml";
    let links = [slide_links, vec![master_link, theme_link, properties_link]].concat();
    package.add_part(main, "presentationml.presentation.main", &presentation(pages.len()), &links);
    package.add_links("/", &[("officeDocument", main.into())]);
    package.finish()
}

/// A relationship's type, and its target: the path of a part, or a URL. Relationships get the ids `rId1`, `rId2`, ….
type Relationship = (&'static str, String);

#[derive(Default)]
struct Package {
    files: Vec<(String, Vec<u8>)>,
    content_types: String,
}

impl Package {
    fn add_xml(&mut self, path: &str, xml: &str) {
        self.files.push((path.into(), [DECLARATION, xml].concat().into_bytes()));
    }

    fn add_part(&mut self, path: &str, kind: &str, xml: &str, links: &[Relationship]) {
        self.content_types += &format!(
            r#"<Override PartName="{path}" ContentType="application/vnd.openxmlformats-officedocument.{kind}+xml"/>"#
        );
        self.add_xml(path, xml);
        if !links.is_empty() {
            self.add_links(path, links);
        }
    }

    fn add_links(&mut self, source: &str, links: &[Relationship]) {
        let (folder, name) = source.rsplit_once('/').expect("paths are absolute");
        let mut xml = String::new();
        for (id, (kind, target)) in (1..).zip(links) {
            let (target, mode) = if *kind == "hyperlink" {
                (escape_html(target), r#" TargetMode="External""#)
            } else {
                (relative_path(folder, target), "")
            };
            xml += &format!(
                r#"<Relationship Id="rId{id}" Type="{RELATIONSHIPS}/{kind}" Target="{target}"{mode}/>"#
            );
        }

        let xml =
            format!(r#"<Relationships xmlns="{PACKAGE}/relationships">{xml}</Relationships>"#);
        self.add_xml(&format!("{folder}/_rels/{name}.rels"), &xml);
    }

    fn finish(mut self) -> Vec<u8> {
        let types = format!(
            r#"<Types xmlns="{PACKAGE}/content-types">
              <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
              <Default Extension="xml" ContentType="application/xml"/>
              <Default Extension="png" ContentType="image/png"/>
              {}
            </Types>"#,
            self.content_types
        );
        self.add_xml("/[Content_Types].xml", &types);

        // Programs recognize the format by the first file, which must be the list of types.
        zip(self.files.iter().rev().map(|(path, bytes)| (&path[1..], bytes.as_slice())))
    }
}

/// Returns a path as seen from a folder. The format allows absolute targets, but not every reader does.
fn relative_path(folder: &str, path: &str) -> String {
    match path.strip_prefix(folder).and_then(|it| it.strip_prefix('/')) {
        Some(rest) => rest.into(),
        None => {
            let (parent, _) = folder.rsplit_once('/').unwrap_or_default();
            format!("../{}", relative_path(parent, path))
        }
    }
}

fn presentation(count: usize) -> String {
    let slide = |number| format!(r#"<p:sldId id="{}" r:id="rId{number}"/>"#, 255 + number);
    let slides: String = (1..=count).map(slide).collect();
    let master = count + 1;
    let width = WIDTH * EMU;
    let height = HEIGHT * EMU;
    format!(
        r#"<p:presentation {NAMESPACES}>
          <p:sldMasterIdLst><p:sldMasterId id="2147483648" r:id="rId{master}"/></p:sldMasterIdLst>
          <p:sldIdLst>{slides}</p:sldIdLst>
          <p:sldSz cx="{width}" cy="{height}"/>
          <p:notesSz cx="6858000" cy="9144000"/>
        </p:presentation>"#
    )
}

fn master() -> String {
    let body = format!(r#"<a:bodyPr {NO_INSETS} anchor="t"><a:normAutofit/></a:bodyPr><a:p/>"#);
    let shapes = shape_tree(&title_shape(&[&place(TITLE), RECTANGLE].concat(), &body));
    let size = font_size(TITLE_SIZES[0]);
    format!(
        r#"<p:sldMaster {NAMESPACES}>
          <p:cSld><p:bg><p:bgRef idx="1001"><a:schemeClr val="bg1"/></p:bgRef></p:bg>{shapes}</p:cSld>
          <p:clrMap bg1="lt1" tx1="dk1" bg2="lt2" tx2="dk2" accent1="accent1" accent2="accent2" accent3="accent3"
            accent4="accent4" accent5="accent5" accent6="accent6" hlink="hlink" folHlink="folHlink"/>
          <p:sldLayoutIdLst><p:sldLayoutId id="2147483649" r:id="rId1"/></p:sldLayoutIdLst>
          <p:txStyles>
            <p:titleStyle><a:lvl1pPr algn="l"><a:defRPr sz="{size}" b="1">
              <a:solidFill><a:schemeClr val="tx1"/></a:solidFill><a:latin typeface="+mj-lt"/>
            </a:defRPr></a:lvl1pPr></p:titleStyle>
            <p:bodyStyle/><p:otherStyle/>
          </p:txStyles>
        </p:sldMaster>"#
    )
}

fn layout() -> String {
    let shapes = shape_tree(&title_shape("", "<a:bodyPr/><a:p/>"));
    format!(
        r#"<p:sldLayout {NAMESPACES} type="titleOnly"><p:cSld name="Title Only">{shapes}</p:cSld></p:sldLayout>"#
    )
}

fn slide(page: &Page, language: &str) -> String {
    // A title of the usual size follows the master, which the teacher may change.
    let is_shrunk = page.title_size < TITLE_SIZES[0];
    let size =
        if is_shrunk { format!(r#"sz="{}""#, font_size(page.title_size)) } else { String::new() };
    let text = escape_html(&page.title);
    let title = title_shape(
        "",
        &format!(
            r#"<a:bodyPr/><a:p><a:r><a:rPr lang="{language}" {size}/><a:t>{text}</a:t></a:r></a:p>"#
        ),
    );

    let shapes = shape_tree(&[title, picture(page), footer(page, language)].concat());
    format!("<p:sld {NAMESPACES}><p:cSld>{shapes}</p:cSld></p:sld>")
}

fn shape_tree(shapes: &str) -> String {
    format!(
        r#"<p:spTree>
          <p:nvGrpSpPr><p:cNvPr id="1" name=""/><p:cNvGrpSpPr/><p:nvPr/></p:nvGrpSpPr><p:grpSpPr/>{shapes}
        </p:spTree>"#
    )
}

fn title_shape(geometry: &str, body: &str) -> String {
    format!(
        r#"<p:sp>
          <p:nvSpPr><p:cNvPr id="2" name="Title"/><p:cNvSpPr/><p:nvPr><p:ph type="title"/></p:nvPr></p:nvSpPr>
          <p:spPr>{geometry}</p:spPr><p:txBody>{body}</p:txBody>
        </p:sp>"#
    )
}

fn picture(page: &Page) -> String {
    let description = escape_html(&page.description);
    let place = place(STAGE);
    format!(
        r#"<p:pic>
          <p:nvPicPr>
            <p:cNvPr id="3" name="Picture" descr="{description}"/>
            <p:cNvPicPr><a:picLocks noChangeAspect="1"/></p:cNvPicPr><p:nvPr/>
          </p:nvPicPr>
          <p:blipFill><a:blip r:embed="rId2"/><a:stretch><a:fillRect/></a:stretch></p:blipFill>
          <p:spPr>{place}{RECTANGLE}</p:spPr>
        </p:pic>"#
    )
}

/// Returns the text box with the time and the link.
fn footer(page: &Page, language: &str) -> String {
    let size = font_size(SMALL_TEXT);
    let run = |text: &str, link: &str| {
        let text = escape_html(text);
        format!(
            r#"<a:r><a:rPr lang="{language}" sz="{size}">{link}</a:rPr><a:t>{text}</a:t></a:r>"#
        )
    };

    let mut runs = run(&page.time, "");
    if page.url.is_some() {
        runs += &run(" · ", "");
        runs += &run(link_text(), r#"<a:hlinkClick r:id="rId3"/>"#);
    }

    let place = place(FOOTER);
    format!(
        r#"<p:sp>
          <p:nvSpPr><p:cNvPr id="4" name="Link"/><p:cNvSpPr txBox="1"/><p:nvPr/></p:nvSpPr>
          <p:spPr>{place}{RECTANGLE}</p:spPr>
          <p:txBody><a:bodyPr {NO_INSETS} wrap="square"/><a:p>{runs}</a:p></p:txBody>
        </p:sp>"#
    )
}

fn place(area: Rect) -> String {
    let [x, y, width, height] =
        [area.left, area.top, area.width(), area.height()].map(|it| it * EMU);
    format!(r#"<a:xfrm><a:off x="{x}" y="{y}"/><a:ext cx="{width}" cy="{height}"/></a:xfrm>"#)
}

/// Converts a size, and rounds it to whole points.
fn font_size(size: f64) -> f64 {
    (size * CENTIPOINTS / 100.0).round() * 100.0
}
