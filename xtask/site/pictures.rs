//! Writes one page with every lab's pictures in the three layouts, before and after a change.

use std::fs;
use std::path::Path;

use anyhow::{Result, anyhow};
use faultline::labs;
use faultline_build::{font, shell};
use faultline_diagrams::slides::stage_elements;
use faultline_kit::Lab;
use faultline_language::markup::escape_html;
use faultline_picture::{Layout, fit_to_area, svg};
use faultline_play::Session;
use faultline_play::story::{Part, Story};

const HEAD: &str = "<!doctype html><html lang=en><meta charset=utf-8><title>Pictures</title><style>\
    @font-face { font-family: Inter; font-weight: 100 900; src: url(inter.woff2) }\
    body { font-family: Inter } figure { display: grid; grid-template-columns: 1376fr 640fr 358fr; gap: 8px; margin: 8px 0 }\
    figcaption { grid-column: 1 / -1 } svg { width: 100%; height: auto }</style>";

/// The pictures of one moment of a lab.
struct Row {
    file_name: String,
    title: String,
    svg: String,
}

/// Writes `target/pictures/index.html`. With `accept`, today's pictures become those that later ones are compared with.
pub fn write_page(accept: bool) -> Result<()> {
    let folder = shell::target_dir().join("pictures");
    let mut rows = Vec::new();
    for lab in labs::ALL {
        rows.extend(rows_of(lab).map_err(|why| anyhow!("{}: {why}", lab.id))?);
    }

    let (html, changed) = compare(&rows, &folder.join("before"), accept)?;
    font::write_font(&folder)?;
    let page = folder.join("index.html");
    fs::write(&page, html)?;
    println!("{changed} of {} moments have changed: {}", rows.len(), page.display());
    Ok(())
}

/// Draws the lab as it opens, at each written stop of its story, and at the end of each part.
fn rows_of(lab: &'static Lab) -> Result<Vec<Row>, String> {
    let opening = Story::opening(lab, 1)?;
    let mut rows = vec![draw(&opening, 0, "at the start")];
    if Story::of(lab).parts.is_empty() {
        return Ok(rows);
    }

    Story::visit_stops(lab, |progress, session| {
        let caption = progress.stop().caption.as_ref().map(|it| it.text.clone());
        let part = if progress.is_at_end_of_part() { progress.part() } else { None };
        if let Some(title) = caption.or(part.map(Part::title)) {
            rows.push(draw(session, rows.len(), &title));
        }
    })?;
    Ok(rows)
}

fn draw(session: &Session, press: usize, label: &str) -> Row {
    let lab = session.lab();
    let scene = session.scene();
    let pictures = Layout::ALL.map(Layout::size).map(|size| {
        if scene.has_picture() {
            svg::document(&fit_to_area(lab, &scene, None, size), ("", ""), &[])
        } else {
            svg::wrap_in_document(&stage_elements(&scene, size.0, size.1), size, ("", ""), &[])
        }
    });

    Row {
        file_name: format!("{}-{press}.html", lab.id),
        title: format!("{}: {label}", lab.id),
        svg: pictures.concat(),
    }
}

/// Returns the page, with the changed rows first, and their number. A row that `folder` lacks is saved there.
fn compare(rows: &[Row], folder: &Path, accept: bool) -> Result<(String, usize)> {
    fs::create_dir_all(folder)?;
    let mut changed = Vec::new();
    let mut unchanged = String::new();
    for row in rows {
        let figure = |state, svg: &str| {
            format!(
                "<figure><figcaption>{}{state}</figcaption>{svg}</figure>",
                escape_html(&row.title)
            )
        };

        let file = folder.join(&row.file_name);
        match fs::read_to_string(&file) {
            Ok(before) if before != row.svg && !accept => {
                changed.push(figure(" (before)", &before) + &figure(" (after)", &row.svg))
            }
            _ => {
                fs::write(file, &row.svg)?;
                unchanged += &figure("", &row.svg);
            }
        }
    }

    Ok((
        format!("{HEAD}<h1>Changed</h1>{}<h1>Unchanged</h1>{unchanged}", changed.concat()),
        changed.len(),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_is_shown_with_its_earlier_picture_until_it_is_accepted() {
        let mut rows = rows_of(&labs::request::LAB).unwrap();
        let folder = shell::target_dir().join("pictures-test");
        let before = compare(&rows, &folder, true).unwrap().0.matches("<svg").count();
        assert_eq!(before, 3 * rows.len());
        rows[1].svg = rows[0].svg.clone();
        let pages =
            [false, false, true, false].map(|accept| compare(&rows, &folder, accept).unwrap());
        let results = pages.map(|(html, changed)| (html.matches("<svg").count() - before, changed));
        assert_eq!(results, [(3, 1), (3, 1), (0, 0), (0, 0)]);
    }
}
