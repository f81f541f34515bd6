//! A small landing page for each lab, at `lab/NAME/`, for search engines, link previews and readers without JavaScript.
//! Shared links point to the landing page, which redirects a browser to the lab and to the run in the URL's fragment.
//!
//! | file | purpose |
//! |---|---|
//! | `lab/NAME/index.html` | the lab's title and description |
//! | `stub.js` | redirects to `#/lab/NAME` |
//! | `lab/NAME/poster.svg` | the still image that an embedded lab shows before it starts |
//! | `lab/NAME/preview.png` | the image in a link preview |

use anyhow::{Context, Result, anyhow, bail};
use faultline::labs;
use faultline_diagrams::slides::{self, Moments, Slide};
use faultline_diagrams::svg::{self, DiagramOptions};
use faultline_kit::Lab;
use faultline_language::markup::{AuthorText, escape_html};
use faultline_picture::text_metrics;
use faultline_play::{Script, Session};
use faultline_sim::Time;
use faultline_sim::stage::Priority;
use lol_html::html_content::ContentType;
use lol_html::{RewriteStrSettings, element, rewrite_str};
use resvg::{tiny_skia, usvg};
use std::fs;
use std::path::Path;

use faultline_build::page;
use faultline_build::site_url::SiteUrl;

/// The folder of the landing pages in the built site.
pub const LANDING_PAGES_DIR: &str = "lab";

/// Approximate maximum and minimum number of messages in a poster, the diagram that an embedded lab shows before it
/// starts.
const POSTER_MESSAGES_RANGE: (usize, usize) = (40, 5);

/// Maximum size of a poster, in uncompressed bytes. The poster must load before anything else, so the poster of a busy
/// lab shows fewer messages.
const POSTER_MAX_BYTES: usize = 20_000;

/// Maximum number of steps of a scenario that are run for a poster.
const POSTER_MAX_STEPS: u64 = 100_000;

/// Maximum number of nodes in a poster. With more nodes, the diagram is unreadable.
const POSTER_MAX_NODES: usize = 12;

/// Width and height of a link preview image, in pixels. Sites that show link previews do not crop an image of this
/// size.
const PREVIEW_SIZE: (u32, u32) = (1200, 630);

/// The script that redirects from a landing page.
pub const REDIRECT_SCRIPT: &str = "stub.js";

/// Writes all landing pages into the built site.
pub fn write_landing_pages(dist: &Path, site: Option<&SiteUrl>) -> Result<()> {
    fs::write(dist.join(REDIRECT_SCRIPT), page::read_asset(REDIRECT_SCRIPT)?)?;
    let fonts = preview_fonts();
    for lab in labs::ALL {
        let folder = dist.join(LANDING_PAGES_DIR).join(lab.id);
        fs::create_dir_all(&folder)?;
        let poster =
            poster_svg(lab).with_context(|| format!("cannot render a poster for {}", lab.title))?;
        fs::write(folder.join("preview.png"), render_png(&preview_svg(lab)?, &fonts)?)?;
        fs::write(folder.join("poster.svg"), poster)?;

        let page_path = format!("{LANDING_PAGES_DIR}/{}/", lab.id);
        fs::write(
            folder.join("index.html"),
            with_canonical_url(&landing_page_html(lab), &page_path, site)?,
        )?;
    }
    Ok(())
}

/// Returns a diagram of the time around a scenario's first fault. Uses the first of the lab's scenarios that fits into
/// a poster.
fn poster_svg(lab: &'static Lab) -> Result<String> {
    for scenario in lab.scenarios {
        let script: Script = scenario.script.parse()?;
        let mut session = Session::play_script(&script)?;
        // The scene has no nodes until the run has started.
        session.seek_time(Time::ZERO);
        if session.scene().nodes.len() <= POSTER_MAX_NODES {
            session.follow_script(POSTER_MAX_STEPS);
            let poster = render_poster(&mut session, &format!("{}: {}", lab.title, scenario.title));
            if poster.len() <= POSTER_MAX_BYTES {
                return Ok(poster);
            }
        }
    }

    bail!(
        "each of its scenarios has more than {POSTER_MAX_NODES} nodes, or too many messages for a poster"
    )
}

fn render_poster(session: &mut Session, title: &str) -> String {
    let steps = session.steps(0..session.position());
    let (mut messages, least) = POSTER_MESSAGES_RANGE;
    loop {
        let (from, to) = svg::most_informative_window(&steps, messages);
        let poster =
            svg::diagram(session, &DiagramOptions { title: title.into(), from, to, blank: false });
        if poster.len() <= POSTER_MAX_BYTES || messages <= least {
            return poster;
        }
        messages = messages * 2 / 3;
    }
}

/// Returns the fonts for previews.
fn preview_fonts() -> usvg::FontdbResolver {
    let mut fonts = usvg::fontdb::Database::new();
    fonts.load_font_data(dejavu::sans_condensed::regular().to_vec());
    fonts.load_font_data(dejavu::sans_condensed::bold().to_vec());
    fonts.set_sans_serif_family("DejaVu Sans");
    usvg::FontdbResolver::new(|| fonts)
}

fn parse_preview(preview: &str, font: &usvg::FontdbResolver) -> Result<usvg::Tree> {
    let resolvers = usvg::Resolvers { font, ..usvg::Resolvers::default() };
    Ok(usvg::Tree::from_str(preview, &usvg::Options::default(), &resolvers)?)
}

/// Returns a preview as SVG: the lab's title above its headline and stage at a key moment.
fn preview_svg(lab: &Lab) -> Result<String> {
    let (width, height) = PREVIEW_SIZE;
    let slide = preview_slide(lab)?;
    let stage = slides::stage_elements(slide.scene(), f64::from(width) - 96.0, 440.0);
    let sentence = &slide.headline().sentence.text;

    // Fit the headline into 1000 pixels rather than the image's full width, because the preview's font is wider than
    // the one that the text metrics describe.
    let size = (34.0 * 1_000.0 / text_metrics::width(sentence, 34.0, true)).min(34.0);
    Ok(format!(
        r##"<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" font-family="sans-serif" fill="#171a21">
<rect width="{width}" height="{height}" fill="#f8f7f4"/>
<text x="56" y="70" font-size="28" font-weight="700"><tspan fill="#bd340c">Faultline</tspan> · {}</text>
<text x="56" y="124" font-size="{size:.0}" font-weight="700">{}</text>
<g transform="translate(48 160)">{stage}</g>
</svg>"##,
        plain_html(lab.title),
        plain_html(sentence),
    ))
}

/// Returns the slide for a lab's link preview, taken from the lab's first scenario. This is the first slide whose
/// headline states the scenario's main point (`Priority::Point`). If there is no such slide, the last slide is used.
fn preview_slide(lab: &Lab) -> Result<Slide> {
    let script = lab.scenarios.first().context("the lab has no scenarios")?.script.parse()?;
    let (slides, _) = slides::series(&script, Moments::Sentences)?;
    let point = slides.iter().skip(1).find(|slide| slide.headline().priority == Priority::Point);
    point.or(slides.last()).cloned().context("the scenario produced no slides")
}

fn render_png(preview: &str, fonts: &usvg::FontdbResolver) -> Result<Vec<u8>> {
    let tree = parse_preview(preview, fonts)?;
    let mut picture =
        tiny_skia::Pixmap::new(PREVIEW_SIZE.0, PREVIEW_SIZE.1).context("invalid preview size")?;
    resvg::render(&tree, tiny_skia::Transform::default(), &mut picture.as_mut());
    picture.encode_png().map_err(|error| anyhow!("cannot encode the preview: {error}"))
}

fn landing_page_html(lab: &Lab) -> String {
    let title = plain_html(lab.title);
    let summary = plain_html(lab.summary);
    let id = lab.id;
    let item = |name: &str, text: &str| {
        format!("      <li><strong>{}</strong> {}</li>\n", plain_html(name), plain_html(text))
    };
    let scenario_items: String =
        lab.scenarios.iter().map(|scenario| item(scenario.title, scenario.shows)).collect();

    let invariant_items: String = lab
        .invariants
        .iter()
        .map(|claim| item(&format!("{}:", claim.name.replace('-', " ")), claim.means))
        .collect();

    format!(
        r##"<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta name="color-scheme" content="light dark">
    <title>{title} · Faultline</title>
    <meta name="description" content="{summary}">
    <meta property="og:type" content="website">
    <meta property="og:site_name" content="Faultline">
    <meta property="og:title" content="{title}: break it and watch it recover">
    <meta property="og:description" content="{summary}">
    <meta property="og:image" content="preview.png">
    <meta name="twitter:card" content="summary_large_image">
    <script src="../../{REDIRECT_SCRIPT}" data-lab="{id}"></script>
    <link rel="icon" href="../../favicon.svg" type="image/svg+xml">
  </head>
  <body>
    <main>
      <h1>{title}</h1>
      <p>{summary}</p>
      <p><a href="../../#/lab/{id}">Open the lab</a></p>
      <p><img src="poster.svg" alt="Space–time diagram of a run" width="1200"></p>
      <h2>Scenarios</h2>
      <ul>
{scenario_items}      </ul>
      <h2>What always holds</h2>
      <ul>
{invariant_items}      </ul>
      <p>Faultline runs in the browser and needs JavaScript and WebAssembly.</p>
    </main>
  </body>
</html>
"##
    )
}

/// Adds a page's canonical URL and makes its image URL absolute, because many link previews need an absolute URL.
/// Without a site URL, returns the page unchanged.
pub fn with_canonical_url(html: &str, path: &str, site: Option<&SiteUrl>) -> Result<String> {
    let Some(SiteUrl(site)) = site else { return Ok(html.to_owned()) };
    let page = format!("{site}{path}");
    let picture = element!("meta[property='og:image']", |image| {
        let file = image.get_attribute("content").unwrap_or_default();
        image.set_attribute("content", &format!("{page}{file}"))?;
        let names = format!(
            "\n    <meta property=\"og:url\" content=\"{page}\">\n    <link rel=\"canonical\" href=\"{page}\">"
        );
        image.after(&names, ContentType::Html);
        Ok(())
    });

    let settings = RewriteStrSettings::new().append_element_content_handler(picture);
    rewrite_str(html, settings).map_err(|error| anyhow!("{path}: {error}"))
}

fn plain_html(text: &str) -> String {
    escape_html(&AuthorText::new(text).to_plain())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::RefCell;

    #[test]
    fn landing_page_has_the_lab_title_and_redirects_to_the_lab() {
        for lab in labs::ALL {
            let seen = RefCell::new(Vec::new());
            let settings = RewriteStrSettings::new().append_element_content_handler(element!(
                "meta[property='og:title'], script, a[href], img[src]",
                |element| {
                    let names = ["content", "data-lab", "href", "src"];
                    let value = names.iter().find_map(|name| element.get_attribute(name));
                    seen.borrow_mut().push(value.unwrap_or_default());
                    Ok(())
                }
            ));

            rewrite_str(&landing_page_html(lab), settings).unwrap();
            let seen = seen.into_inner();
            assert!(seen[0].starts_with(lab.title), "{seen:?}");
            assert_eq!(seen[1], lab.id);
            assert_eq!(seen[2], format!("../../#/lab/{}", lab.id));
            assert!(landing_page_html(lab).contains(&plain_html(lab.scenarios[0].title)));

            assert!(
                !landing_page_html(lab).contains("<script>"),
                "{}: a policy forbids scripts inside",
                lab.id
            );
        }
    }

    #[test]
    fn with_a_site_url_the_preview_image_url_is_absolute() {
        let site: SiteUrl = "https://example.org/labs".parse().unwrap();
        let page = with_canonical_url(
            &landing_page_html(labs::find("bully").unwrap()),
            "lab/bully/",
            Some(&site),
        )
        .unwrap();

        for name in [
            "property=\"og:image\" content=\"https://example.org/labs/lab/bully/preview.png\"",
            "property=\"og:url\" content=\"https://example.org/labs/lab/bully/\"",
            "rel=\"canonical\" href=\"https://example.org/labs/lab/bully/\"",
        ] {
            assert!(page.contains(name), "{name}: {page}");
        }

        assert_eq!(with_canonical_url("<p>", "", None).unwrap(), "<p>");
        for wrong in ["example.org", "https://", "https:///x", "https://x/?a", "ftp://x/"] {
            assert!(wrong.parse::<SiteUrl>().is_err(), "{wrong}");
        }
    }

    #[test]
    fn lab_posters_and_previews_are_within_size_limits() {
        let fonts = preview_fonts();
        for lab in labs::ALL {
            let poster = poster_svg(lab).unwrap();
            let packed = compress::brotli(poster.as_bytes(), compress::BEST, false).unwrap();
            assert!(packed.len() < 2_200, "{}: {} bytes", lab.id, packed.len());

            let preview = parse_preview(&preview_svg(lab).unwrap(), &fonts).unwrap();
            let [_background, title, sentence, stage] = preview.root().children() else {
                panic!("{}: a preview has two lines and a stage", lab.id);
            };

            for part in [title, sentence, stage].map(|it| it.abs_bounding_box().unwrap()) {
                let fits =
                    part.right() <= PREVIEW_SIZE.0 as f32 && part.bottom() <= PREVIEW_SIZE.1 as f32;
                assert!(fits && part.width() > 100.0, "{}: {part:?}", lab.id);
            }
        }
    }
}
