//! `faultline run --moments`: prints the walk of a script.

use std::io::{self, Write};

use faultline_play::explain::names::words::format_clock;
use faultline_play::explain::walk::{Moment, Source, walk};
use faultline_play::{Limits, Script, Session, watch_script};
use faultline_sim::{NodeId, Time};
use serde::Serialize;

use super::run::{exit_status, format_problem};
use super::{ExitStatus, RunArgs, format_located_error};

/// One line of the `--json` output.
#[derive(Serialize)]
struct JsonMoment<'a> {
    #[serde(rename = "time_us")]
    time: Time,
    source: Source,
    id: &'static str,
    /// The id of each sentence, because an instant may have several.
    ids: Vec<&'static str>,
    nodes: &'a [NodeId],
    text: &'a str,
    /// The number of the story's part.
    #[serde(skip_serializing_if = "Option::is_none")]
    part: Option<usize>,
}

pub(super) fn print_walk(
    script: &Script,
    args: &RunArgs,
    out: &mut impl Write,
) -> io::Result<ExitStatus> {
    let limits = Limits { steps: args.max_steps, ..Limits::default() };
    let played = watch_script(script, limits, &mut |_, _| {})
        .and_then(|outcome| Ok((outcome, Session::play_script(script)?)));
    let (outcome, session) = match played {
        Ok(played) => played,
        Err(error) => {
            eprintln!("{}", format_located_error(&args.script, &error));
            return Ok(ExitStatus::InvalidInput);
        }
    };

    for moment in walk(&session, outcome.time) {
        print_moment(&moment, None, args.json, out)?;
    }
    for problem in &outcome.problems {
        eprintln!("{}", format_problem(problem));
    }
    Ok(exit_status(&outcome, script.setup.lab()))
}

pub(super) fn print_moment(
    moment: &Moment,
    part: Option<usize>,
    is_json: bool,
    out: &mut impl Write,
) -> io::Result<()> {
    let Moment { time, source, headline, topics, .. } = moment;
    let text = headline.claim();
    let ids: Vec<&str> = topics.iter().map(|it| it.id).collect();
    if !is_json {
        let time = format_clock(*time);
        return writeln!(out, "{time:>10}  {:<8}  {text}  [{}]", source.word(), ids.join(" "));
    }

    let line = JsonMoment {
        time: *time,
        source: *source,
        id: headline.id,
        ids,
        nodes: headline.nodes(),
        text,
        part,
    };
    serde_json::to_writer(&mut *out, &line)?;
    writeln!(out)
}
