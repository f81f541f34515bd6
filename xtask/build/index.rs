//! Reads and rewrites `index.html`.
//!
//! The `data-trunk` links in `index.html` are the only list of the page's files. Trunk reads the same links, so
//! `trunk serve` works too. This module supports the kinds of link that the page uses, with Trunk's semantics, and
//! rejects the others.

use anyhow::{Context, Result, anyhow, bail};
use lol_html::html_content::{ContentType, Element};
use lol_html::{RewriteStrSettings, element, rewrite_str};
use std::path::PathBuf;

/// One `<link data-trunk …>`; paths are relative to `index.html`.
#[derive(Clone, Debug, PartialEq)]
pub enum TrunkLink {
    /// `rel="css"`: a style sheet, and the bundle that it goes into.
    Css(PathBuf, CssBundle),
    /// `rel="icon"`: the favicon and its MIME type. The file is copied into the site and linked from the page.
    Icon(PathBuf, String),
    /// `rel="copy-file"`: copied, not linked.
    CopyFile(PathBuf),
    /// `rel="copy-dir"`: a folder, copied recursively.
    CopyDir(PathBuf),
    /// `rel="rust"`: the name of the program's binary.
    Rust(String),
}

/// The two bundles of style sheets, in the order of the cascade.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd)]
pub enum CssBundle {
    /// Links with `data-first`: the styles of the first paint.
    FirstPaint,
    /// The other styles, which are downloaded with the program.
    Rest,
}

/// Returns the links in document order.
pub fn parse_links(html: &str) -> Result<Vec<TrunkLink>> {
    let mut links = Vec::new();
    rewrite_links(html, |link| {
        links.push(link.clone());
        String::new()
    })?;

    if !links.iter().any(|link| matches!(link, TrunkLink::Rust(_))) {
        bail!(
            "index.html has no <link data-trunk rel=\"rust\" …>, so there is no program to build"
        );
    }

    let sheets = links.iter().filter_map(|link| match link {
        TrunkLink::Css(_, sheet) => Some(sheet),
        _ => None,
    });
    if !sheets.is_sorted() {
        bail!("index.html must list the style sheets with `data-first` before the others");
    }
    Ok(links)
}

/// Returns the document with each link replaced by the HTML that `replacement` returns for it.
pub fn rewrite_links(
    html: &str,
    mut replacement: impl FnMut(&TrunkLink) -> String,
) -> Result<String> {
    let settings = RewriteStrSettings::new().append_element_content_handler(element!(
        "[data-trunk]",
        |element| {
            element.replace(&replacement(&parse_link(element)?), ContentType::Html);
            Ok(())
        }
    ));
    rewrite_str(html, settings).map_err(|error| anyhow!("index.html: {error}"))
}

fn parse_link(element: &Element) -> Result<TrunkLink> {
    if element.tag_name() != "link" {
        bail!("<{} data-trunk> is not supported here; use <link data-trunk …>", element.tag_name());
    }

    let rel = element.get_attribute("rel").context("a <link data-trunk> has no `rel`")?;
    let href = || {
        let href = element
            .get_attribute("href")
            .with_context(|| format!("rel=\"{rel}\" has no `href`"))?;
        anyhow::Ok(PathBuf::from(href))
    };

    Ok(match rel.as_str() {
        "css" if element.has_attribute("data-first") => {
            TrunkLink::Css(href()?, CssBundle::FirstPaint)
        }
        "css" => TrunkLink::Css(href()?, CssBundle::Rest),
        "icon" => TrunkLink::Icon(
            href()?,
            element.get_attribute("type").unwrap_or_else(|| "image/svg+xml".into()),
        ),
        "copy-file" => TrunkLink::CopyFile(href()?),
        "copy-dir" => TrunkLink::CopyDir(href()?),
        "rust" => TrunkLink::Rust(
            element.get_attribute("data-bin").context("rel=\"rust\" has no `data-bin`")?,
        ),
        other => bail!(
            "rel=\"{other}\" is not supported here; use css, icon, copy-file, copy-dir or rust"
        ),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_are_read_in_order_and_replaced_in_place() {
        let html = r#"<head><link rel="canonical" href="x"><link data-trunk rel="css" href="a/b.css"><link data-trunk rel="rust" data-bin="page"></head>"#;
        assert_eq!(
            parse_links(html).unwrap(),
            [TrunkLink::Css("a/b.css".into(), CssBundle::Rest), TrunkLink::Rust("page".into())]
        );

        let out = rewrite_links(html, |link| format!("<!--{link:?}-->")).unwrap();
        assert_eq!(
            out,
            r#"<head><link rel="canonical" href="x"><!--Css("a/b.css", Rest)--><!--Rust("page")--></head>"#
        );
    }

    #[test]
    fn first_paint_style_sheets_must_be_listed_first() {
        let first = r#"<link data-trunk rel="css" href="a.css" data-first>"#;
        let rest = r#"<link data-trunk rel="css" href="b.css">"#;
        let program = r#"<link data-trunk rel="rust" data-bin="page">"#;
        let ordered = parse_links(&[first, rest, program].concat()).unwrap();
        assert_eq!(ordered[0], TrunkLink::Css("a.css".into(), CssBundle::FirstPaint));
        let error = parse_links(&[rest, first, program].concat()).unwrap_err();
        assert!(error.to_string().contains("`data-first` before the others"), "{error}");
    }

    #[test]
    fn an_unsupported_rel_is_rejected_and_named_in_the_error() {
        let error = parse_links(r#"<link data-trunk rel="sass" href="a.scss">"#).unwrap_err();
        assert!(error.to_string().contains("rel=\"sass\" is not supported"), "{error}");
    }
}
