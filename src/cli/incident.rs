//! `faultline incident`: generates an outage file for a design, or surveys many incidents.

use std::io::{self, Write};
use std::path::Path;
use std::time::Instant;

use clap::Args;
use faultline_course::outage::incident::{DESIGNS, LAB_ID, Level, built_in_design, generate};
use faultline_kit::{Setup, catalogue};
use faultline_play::script::read_with;

use super::{ExitStatus, format_located_error, read_text};

#[derive(Args)]
pub(super) struct IncidentArgs {
    /// A design's file, `photos`, `tickets`, `shop`, `meals`, or a scenario of the lab `system`
    design: String,
    /// The difficulty: 1, 2 or 3
    #[arg(long, default_value = "1")]
    level: Level,
    /// The incident's number. The same design, level and number give the same incident
    #[arg(long, default_value_t = 1)]
    number: u32,
    /// Instead of a file, list this many incidents with their causes and the guessing strategies that win them
    #[arg(long, value_name = "COUNT", value_parser = clap::value_parser!(u32).range(1..=10_000))]
    survey: Option<u32>,
}

/// Prints the incident. The exit status is 1 if the design has no fair incident, and 2 if it cannot be read.
pub(super) fn run_incident_command(
    args: &IncidentArgs,
    out: &mut impl Write,
) -> io::Result<ExitStatus> {
    let design = match read_design(&args.design) {
        Ok(design) => design,
        Err(error) => {
            eprintln!("{error}");
            return Ok(ExitStatus::InvalidInput);
        }
    };

    if args.survey.is_some() {
        writeln!(out, "number\tms\tcause\twinning strategies")?;
    }

    let mut status = ExitStatus::Success;
    for number in (args.number..=u32::MAX).take(args.survey.unwrap_or(1) as usize) {
        out.flush()?;
        let start = Instant::now();

        match generate(&design, args.level, number).finish() {
            Ok(incident) if args.survey.is_some() => {
                let winners: Vec<_> =
                    incident.winning_strategies.iter().map(|it| it.name()).collect();
                writeln!(
                    out,
                    "{number}\t{}\t{}\t{}",
                    start.elapsed().as_millis(),
                    incident.cause,
                    winners.join(", ")
                )?;
            }
            Ok(incident) => write!(out, "{}", incident.text)?,
            Err(why) => {
                eprintln!("incident {number}: {why}");
                status = ExitStatus::Failed;
            }
        }
    }
    Ok(status)
}

fn read_design(name: &str) -> Result<Setup, String> {
    let lab = catalogue::find(LAB_ID).ok_or("this program was built without the lab `system`")?;
    if name != "-" && !Path::new(name).exists() {
        let ids: Vec<_> = DESIGNS.iter().map(|(id, _)| *id).collect();
        return built_in_design(lab, name).ok_or_else(|| {
            format!(
                "there is no file or design `{name}`; the built-in designs are {}",
                ids.join(", ")
            )
        });
    }

    let script = read_with(&read_text(name)?, &catalogue::labs())
        .map_err(|it| format_located_error(name, &it))?;
    Some(script.setup)
        .filter(|it| it.lab().id == LAB_ID)
        .ok_or_else(|| format!("{name}: an incident needs a design of the lab `system`"))
}
