//! `faultline run LAB/story`: prints the stops of a lab's story.

use std::io::{self, Write};

use faultline_kit::Lab;
use faultline_play::story::Story;

use super::walk::print_moment;
use super::{ExitStatus, RunArgs};

pub(super) fn print_stops(
    lab: &'static Lab,
    args: &RunArgs,
    out: &mut impl Write,
) -> io::Result<ExitStatus> {
    if let Some(option) = unusable_option(args) {
        eprintln!("a story has fixed runs and prints only its stops: omit {option}");
        return Ok(ExitStatus::InvalidInput);
    }

    let mut stops = Vec::new();
    let played = Story::visit_stops(lab, |progress, session| {
        let moment = progress.moment(session);
        let title = progress.part().map(|it| it.title()).unwrap_or_default();
        stops.extend(moment.map(|moment| (progress.stop().part, title, moment)));
    });
    if let Err(why) = played {
        eprintln!("{why}");
        return Ok(ExitStatus::InvalidInput);
    }

    for part in stops.chunk_by(|one, next| one.0 == next.0) {
        let (number, title, _) = &part[0];
        if !args.json {
            writeln!(out, "Part {number}: {title}")?;
        }
        for (.., moment) in part {
            print_moment(moment, Some(*number), args.json, out)?;
        }
    }
    Ok(ExitStatus::Success)
}

/// Returns an option that would change a run, or print something other than moments.
fn unusable_option(args: &RunArgs) -> Option<&'static str> {
    let options = [
        ("--seed", args.seed.is_some()),
        ("--seeds", args.seeds.is_some()),
        ("--set", !args.set.is_empty()),
        ("--variant", args.variant.is_some()),
        ("--program", args.program.is_some()),
        ("--export", args.export.is_some()),
        ("--changes", args.changes),
    ];
    options.into_iter().find_map(|(name, is_given)| is_given.then_some(name))
}
