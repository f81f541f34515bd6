//! Stills: prerendered HTML that the site shows until the program starts. `assets/stills.js` selects the still that
//! matches the route. The program replaces them, because hydration code would enlarge the download. A still needs only
//! the smaller of two style sheets, and a local font.
//!
//! | file | content |
//! |---|---|
//! | `index.html` | the front page, without pictures because every embedded frame also downloads this file |
//! | `still-front.html` | the front page with its pictures |
//! | `still-NAME.html` | a lab's title, headline and first picture |

use anyhow::{Context, Result, anyhow};
use faultline::labs;
use faultline_ui::prerender;
use lol_html::html_content::{ContentType, Element};
use lol_html::{RewriteStrSettings, element, rewrite_str};
use std::fs;
use std::path::Path;

/// The name that identifies the prerendered front page, in place of a lab id.
pub const FRONT_PAGE_NAME: &str = "front";

/// Returns the file name of a prerendered page, given a lab id or [`FRONT_PAGE_NAME`].
pub fn file_name(name: &str) -> String {
    format!("still-{name}.html")
}

/// Writes the prerendered pages of the front page and of each lab into the program's folder.
pub fn write_prerendered_pages(folder: &Path) -> Result<()> {
    fs::write(folder.join(file_name(FRONT_PAGE_NAME)), front_page_with_pictures()?)?;
    for lab in labs::ALL {
        let still = prerender::lab_page(lab).map_err(|why| anyhow!("{}: {why}", lab.title))?;
        fs::write(folder.join(file_name(lab.id)), still)?;
    }
    Ok(())
}

/// Returns `index.html` with the prerendered front page inserted after the `#loading` element.
pub fn with_front_page(index: &str) -> Result<String> {
    let front = rewrite_elements(&prerender::front_page(), ".thumb", |thumbnail| {
        thumbnail.set_inner_content("", ContentType::Html);
    })?;
    let still = format!("\n    <div id=\"still\">{front}</div>");
    rewrite_elements(index, "#loading", |loading| loading.after(&still, ContentType::Html))
}

fn front_page_with_pictures() -> Result<String> {
    let picture = prerender::demo_picture().context("the front page's demo does not start")?;
    rewrite_elements(&prerender::front_page(), ".live", |demo| {
        demo.append(&picture, ContentType::Html)
    })
}

/// Applies `change` to each element that matches a selector.
fn rewrite_elements(
    html: &str,
    selector: &str,
    mut change: impl FnMut(&mut Element),
) -> Result<String> {
    let handler = element!(selector, |element| {
        change(element);
        Ok(())
    });
    rewrite_str(html, RewriteStrSettings::new().append_element_content_handler(handler))
        .map_err(|error| anyhow!("{selector}: {error}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_course::course::PATHS;

    fn count_elements(html: &str, selector: &str) -> usize {
        let mut count = 0;
        rewrite_elements(html, selector, |_| count += 1).unwrap();
        count
    }

    fn compressed_size(text: &str) -> usize {
        compress::brotli(text.as_bytes(), compress::BEST, false).unwrap().len()
    }

    /// Selects everything that the Content Security Policy would block.
    const CSP_BLOCKED_SELECTOR: &str = "[style], style, script";

    #[test]
    fn the_index_links_the_first_path_and_has_no_pictures() {
        let index = with_front_page("<body><div id=\"loading\"></div></body>").unwrap();
        assert_eq!(count_elements(&index, "body > #still > .front h1"), 1);
        for lab in PATHS[0].labs() {
            let link = format!("#course-{0} a[href='#/lab/{0}']", lab.id);
            assert_eq!(count_elements(&index, &link), 1, "{}", lab.id);
        }

        assert!(index.contains("Watch it recover.") && index.contains(PATHS[0].labs()[0].tagline));
        assert_eq!(
            (count_elements(&index, ".thumb *"), count_elements(&index, CSP_BLOCKED_SELECTOR)),
            (0, 0)
        );
        assert!(compressed_size(&index) < 3_500, "{} bytes", compressed_size(&index));
    }

    #[test]
    fn the_prerendered_front_page_fills_every_thumbnail_slot() {
        let index = with_front_page("<div id=\"loading\"></div>").unwrap();
        let front = front_page_with_pictures().unwrap();
        assert_eq!(count_elements(&index, ".thumb"), PATHS[0].labs().len());
        assert_eq!(count_elements(&front, ".thumb > svg"), count_elements(&index, ".thumb"));
        assert_eq!(count_elements(&front, ".live > .still-stage > [data-for]"), 3);
        assert_eq!(count_elements(&front, CSP_BLOCKED_SELECTOR), 0);
    }

    #[test]
    fn every_prerendered_lab_page_is_small_and_uses_theme_colours() {
        for lab in labs::ALL {
            assert_ne!(lab.id, FRONT_PAGE_NAME);
            let still = prerender::lab_page(lab).unwrap();
            assert!(still.contains(&format!("<h1 class=\"unseen\">{}</h1>", lab.title)), "{still}");

            for layout in ["wide", "medium", "phone"] {
                let labels = format!("[data-shown=default] [data-for={layout}] text");
                assert!(count_elements(&still, &labels) > 0, "{}: {layout}", lab.id);
            }
            assert_eq!(count_elements(&still, "[data-shown=custom] .thumb > svg"), 1, "{}", lab.id);

            assert_eq!(
                count_elements(&still, "[fill^='#'], [stroke^='#']"),
                0,
                "{}: {still}",
                lab.id
            );

            assert_eq!(count_elements(&still, CSP_BLOCKED_SELECTOR), 0, "{}", lab.id);
            assert!(compressed_size(&still) < 13_100, "{}: {}", lab.id, compressed_size(&still));
        }
    }
}
