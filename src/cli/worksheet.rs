//! `faultline worksheet`: writes a lesson as a printable worksheet or as its answer key.

use std::io::{self, Write};

use faultline_course::lesson::{self, paper};
use faultline_diagrams::worksheet::{Edition, document, worksheet as written};
use faultline_kit::catalogue;
use faultline_play::ScriptError;

use super::{ExitStatus, WorksheetArgs, format_located_error, read_text, reject_errors};

pub(super) fn write_worksheet(
    args: &WorksheetArgs,
    out: &mut impl Write,
) -> io::Result<ExitStatus> {
    match render_worksheet(args) {
        Ok(html) => {
            out.write_all(html.as_bytes())?;
            Ok(ExitStatus::Success)
        }
        Err(message) => {
            eprintln!("{message}");
            Ok(ExitStatus::InvalidInput)
        }
    }
}

fn render_worksheet(args: &WorksheetArgs) -> Result<String, String> {
    let name = &args.lesson;
    let known = lesson::text_of(name);
    let text =
        known.map_or_else(|| read_text(name), |text| Ok(text.to_string())).map_err(|why| {
            format!(
                "{why}; no lesson has that name either; try one such as `leader-in-the-minority`"
            )
        })?;

    if known.is_none() {
        reject_errors(name, &lesson::check(&text, &catalogue::labs()))?;
    }

    let lesson = lesson::read(&text, &catalogue::labs())
        .map_err(|error| format_located_error(name, &error))?;
    let link = args.site.as_ref().map(|site| {
        let route = match known {
            Some(_) => format!("/learn/{name}"),
            None if let Ok(round) = faultline_course::practice::PracticeLine::read(&text) => {
                format!("/{}", round.id())
            }
            None => paper::link_of(&lesson).share_route(),
        };
        format!("{}/#{route}", site.trim_end_matches('/'))
    });

    let edition = if args.key { Edition::Key } else { Edition::Sheet };
    let body = written(&lesson, link.as_deref(), edition).map_err(|(line, message)| {
        format_located_error(name, &ScriptError::new(line, 1, message))
    })?;
    Ok(document(&lesson, &body))
}
