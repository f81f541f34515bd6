//! Stills: prerendered HTML that the site shows until the program starts. `assets/stills.js` selects one by the route.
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

/// The name of the front page's still.
pub const FRONT: &str = "front";

/// Returns the file name of a lab's still, or of [`FRONT`].
pub fn file_name(name: &str) -> String {
    format!("still-{name}.html")
}

/// Writes the stills into the program's folder.
pub fn write(folder: &Path) -> Result<()> {
    fs::write(folder.join(file_name(FRONT)), front_with_pictures()?)?;
    for lab in labs::ALL {
        let still = prerender::lab_page(lab).map_err(|why| anyhow!("{}: {why}", lab.title))?;
        fs::write(folder.join(file_name(lab.id)), still)?;
    }
    Ok(())
}

/// Returns `index.html` with the front page after its loading screen.
pub fn with_front_page(index: &str) -> Result<String> {
    let front = rewrite_elements(&prerender::front_page(), ".thumb", |thumbnail| {
        thumbnail.set_inner_content("", ContentType::Html);
    })?;
    let still = format!("\n    <div id=\"still\">{front}</div>");
    rewrite_elements(index, "#loading", |loading| loading.after(&still, ContentType::Html))
}

fn front_with_pictures() -> Result<String> {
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

    fn count(html: &str, selector: &str) -> usize {
        let mut count = 0;
        rewrite_elements(html, selector, |_| count += 1).unwrap();
        count
    }

    fn compressed_size(text: &str) -> usize {
        let (mut packed, params) = (Vec::new(), brotli::enc::BrotliEncoderParams::default());
        brotli::BrotliCompress(&mut text.as_bytes(), &mut packed, &params).unwrap()
    }

    /// Selects everything that the Content Security Policy would block.
    const CSP_BLOCKED_SELECTOR: &str = "[style], style, script";

    #[test]
    fn the_index_links_every_lab_and_has_no_pictures() {
        let index = with_front_page("<body><div id=\"loading\"></div></body>").unwrap();
        assert_eq!(count(&index, "body > #still > .front h1"), 1);
        for lab in labs::LISTING {
            let link = format!("#course-{0} a[href='#/lab/{0}']", lab.id);
            assert_eq!(count(&index, &link), 1, "{}", lab.id);
        }
        assert!(index.contains("Watch it recover.") && index.contains(labs::LISTING[0].tagline));
        assert_eq!((count(&index, ".thumb *"), count(&index, CSP_BLOCKED_SELECTOR)), (0, 0));
        assert!(compressed_size(&index) < 6_000, "{} bytes", compressed_size(&index));
    }

    #[test]
    fn the_front_still_has_a_picture_for_every_slot_of_the_index() {
        let index = with_front_page("<div id=\"loading\"></div>").unwrap();
        let front = front_with_pictures().unwrap();
        assert!(count(&index, ".thumb") > labs::LISTING.len());
        assert_eq!(count(&front, ".thumb > svg"), count(&index, ".thumb"));
        assert_eq!(count(&front, ".live > .still-stage > [data-for]"), 3);
        assert_eq!(count(&front, CSP_BLOCKED_SELECTOR), 0);
    }

    #[test]
    fn every_lab_has_a_small_still_that_follows_the_theme() {
        for lab in labs::ALL {
            assert_ne!(lab.id, FRONT);
            let still = prerender::lab_page(lab).unwrap();
            assert!(still.contains(&format!("<h1 class=\"unseen\">{}</h1>", lab.title)), "{still}");
            for layout in ["wide", "medium", "phone"] {
                let labels = format!("[data-shown=default] [data-for={layout}] text");
                assert!(count(&still, &labels) > 0, "{}: {layout}", lab.id);
            }
            assert_eq!(count(&still, "[data-shown=custom] .thumb > svg"), 1, "{}", lab.id);
            assert_eq!(count(&still, "[fill^='#'], [stroke^='#']"), 0, "{}: {still}", lab.id);
            assert_eq!(count(&still, CSP_BLOCKED_SELECTOR), 0, "{}", lab.id);
            assert!(compressed_size(&still) < 12_000, "{}: {}", lab.id, compressed_size(&still));
        }
    }
}
