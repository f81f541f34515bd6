//! `faultline shift`: plays an outage according to a plan, and prints what its operator would see.

use std::io::{self, Write};
use std::path::Path;
use std::rc::Rc;

use clap::Args;
use faultline_course::lesson;
use faultline_course::outage::{Dashboard, OnCallShift, Plan, Strategy, review_actions};
use faultline_kit::catalogue;
use faultline_play::ScriptError;

use super::{ExitStatus, format_located_error, read_text};

#[derive(Args)]
pub(super) struct ShiftArgs {
    /// An outage's file, or the id of a built-in one: `outage-1`
    outage: String,
    /// The actions after the alert: "wait 5s > Restart the database". An action's number works too
    #[arg(long, default_value = "")]
    plan: String,
    /// Use this seed instead of the file's
    #[arg(long)]
    seed: Option<u64>,
    /// Play the `otherwise` design
    #[arg(long)]
    otherwise: bool,
}

/// Plays the on-call shift and prints its dashboard. The exit status is 0 whatever the outcome of the shift, and 2 if
/// the shift cannot be played.
pub(super) fn run_shift_command(args: &ShiftArgs, out: &mut impl Write) -> io::Result<ExitStatus> {
    let shift = match play_shift(args) {
        Ok(shift) => shift,
        Err(error) => {
            eprintln!("{error}");
            return Ok(ExitStatus::InvalidInput);
        }
    };

    let dashboard = shift.dashboard();
    let summary = shift.summary();
    print_dashboard(&dashboard, out)?;
    for review in review_actions(&shift).finish().unwrap_or_default() {
        writeln!(
            out,
            "{} {}. {}",
            dashboard.time_of_day(review.at),
            review.label,
            review.effect.describe()
        )?;
    }

    let result = summary.describe_result();
    let budget = dashboard.budget.total;
    writeln!(out, "{result}; {} of {budget} min of the error budget used", summary.budget_spent)?;
    Ok(ExitStatus::Success)
}

fn play_shift(args: &ShiftArgs) -> Result<OnCallShift, String> {
    let built_in =
        if !Path::new(&args.outage).exists() { lesson::text_of(&args.outage) } else { None };
    let text = built_in.map_or_else(|| read_text(&args.outage), |text| Ok(text.into()))?;
    let lesson = lesson::read(&text, &catalogue::labs())
        .map_err(|it| format_located_error(&args.outage, &it))?;
    let outage =
        lesson.outage.ok_or("this is not an outage: its first line must be `outage TITLE`")?;
    if args.otherwise && !outage.has_counterfactual() {
        return Err("--otherwise: this outage has no `otherwise` line".into());
    }

    let outage = if args.otherwise { outage.with_counterfactual_design() } else { *outage };
    let plan = Plan::read(&args.plan, &outage.actions).map_err(|why| format!("--plan: {why}"))?;
    let seed = args.seed.unwrap_or(outage.setup.seed);
    Ok(OnCallShift::play(Rc::new(outage.with_seed(seed)), &plan)?)
}

/// Prints a row of readings for each minute, followed by that minute's messages.
fn print_dashboard(dashboard: &Dashboard, out: &mut impl Write) -> io::Result<()> {
    let width = |title: &str| title.chars().count().max(8);
    write!(out, "time ")?;
    for series in &dashboard.charts {
        write!(out, "  {:>1$}", series.title, width(&series.title))?;
    }

    writeln!(out)?;
    for minute in 1..=dashboard.now {
        write!(out, "{}", dashboard.time_of_day(minute))?;
        for series in &dashboard.charts {
            let value =
                series.values[minute as usize - 1].map_or("-".into(), |it| series.format_value(it));
            write!(out, "  {value:>0$}", width(&series.title))?;
        }

        writeln!(out)?;
        if let Some((_, text)) = dashboard.alert.as_ref().filter(|(at, _)| *at == minute) {
            writeln!(out, "       alert: {text}")?;
        }

        for (kind, messages) in [("log", &dashboard.logs), ("channel", &dashboard.incident_channel)]
        {
            for message in messages.iter().filter(|message| message.at.max(1) == minute) {
                let from = if message.from.is_empty() {
                    String::new()
                } else {
                    format!("{}: ", message.from)
                };
                writeln!(out, "       {kind}: {from}{}", message.text)?;
            }
        }
    }
    Ok(())
}

/// Returns a warning for each strategy that meets an outage's par without a diagnosis.
pub(super) fn guessing_warnings(lesson: &lesson::Lesson) -> Vec<ScriptError> {
    let Some((outage, par)) = lesson.outage.as_ref().zip(lesson.par()) else { return Vec::new() };
    let meets_par = |strategy: &&Strategy| {
        strategy.play(outage).is_ok_and(|shift| !par.goals_reached(&shift).contains(&false))
    };
    let warning = |strategy: &Strategy| {
        let message = format!(
            "the strategy “{}” meets par without a diagnosis: add or reorder actions, or lower `par`",
            strategy.name()
        );
        ScriptError::new(1, 1, message)
    };

    Strategy::ALL.iter().filter(meets_par).map(warning).collect()
}
