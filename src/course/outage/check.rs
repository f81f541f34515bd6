//! Checks an outage by playing it. The alert must fire, each solution must restore the service, and the other plans
//! that are tried must not restore it.

use std::rc::Rc;

use faultline_play::script::ScriptError;

use super::shift::ALERT_DEADLINE_SECONDS;
use super::{OnCallShift, Outage, Par, Plan, PlanStep, ShiftEnd};

/// A solution must also work if it begins this many seconds after the alert, since a learner needs time to think.
pub(crate) const THINKING_TIME_SECONDS: u64 = 10;

/// Checks the outage with its own seed and then with its [`extra_seeds`](Outage::extra_seeds). Returns the errors of
/// the first seed that fails.
pub fn check(outage: &Outage) -> Vec<ScriptError> {
    check_graded(outage, None, outage.extra_seeds)
}

/// Like [`check`], for an outage that may have a par. With a par, guessing may restore the service, since it loses points.
pub(crate) fn check_graded(
    outage: &Outage,
    par: Option<Par>,
    extra_seeds: u64,
) -> Vec<ScriptError> {
    let mut errors = (0..=extra_seeds).map(|offset| {
        let seed = outage.setup.seed.wrapping_add(offset);
        let mut errors = find_errors(&Rc::new(outage.clone().with_seed(seed)), par)
            .unwrap_or_else(|message| vec![error_at_line(1, message)]);
        for error in errors.iter_mut().filter(|_| offset > 0) {
            error.message.insert_str(0, &format!("with seed={seed}, "));
        }
        errors
    });

    errors.find(|errors| !errors.is_empty()).unwrap_or_default()
}

/// Returns the errors of an outage, using only its own seed.
pub fn check_seed(outage: &Outage) -> Vec<ScriptError> {
    check_graded(outage, None, 0)
}

fn find_errors(outage: &Rc<Outage>, par: Option<Par>) -> Result<Vec<ScriptError>, String> {
    let idle_shift = OnCallShift::play(outage.clone(), &Plan::default())?;
    let fault = outage.hidden_lines.first().map_or(1, |line| line.number);
    let refused = idle_shift.rejected_hidden_lines().map(|line| {
        error_at_line(line.number, format!("`{}` cannot be applied at that time", line.act))
    });

    let mut errors: Vec<ScriptError> = refused.chain(empty_chart_errors(&idle_shift)).collect();
    match idle_shift.end {
        Some(ShiftEnd::NoAlert) => {
            let message = format!(
                "the alert does not fire within {ALERT_DEADLINE_SECONDS}s: make the fault worse, or the `goal` stricter"
            );
            return Ok([errors, vec![error_at_line(fault, message)]].concat());
        }
        Some(ShiftEnd::Restored) => {
            errors.push(error_at_line(fault, "the service recovers without any action"));
        }
        _ => {}
    }

    if alert_fires(outage.without_fault(), idle_shift.now())? {
        errors.push(error_at_line(fault, "the alert fires even without the fault"));
    }

    if outage.has_counterfactual()
        && alert_fires(outage.with_counterfactual_design(), idle_shift.now())?
    {
        errors.push(error_at_line(outage.counterfactual.line, "this design has an outage, too"));
    }

    errors.extend(failing_solution_errors(outage)?);
    if let Some((par, solution)) = par.zip(outage.solutions.first())
        && errors.is_empty()
        && par.goals_reached(&OnCallShift::play(outage.clone(), solution)?).contains(&false)
    {
        errors.push(error_at_line(
            solution.line,
            "the first solution uses more than `par` allows: raise `par`",
        ));
    }

    for (plan, message) in plans_that_must_fail(outage, par) {
        if OnCallShift::play(outage.clone(), &plan)?.end == Some(ShiftEnd::Restored) {
            errors.push(error_at_line(plan.line, message));
        }
    }
    Ok(errors)
}

fn alert_fires(outage: Outage, until: u64) -> Result<bool, String> {
    let mut shift = OnCallShift::new(Rc::new(outage))?;
    while shift.alert.is_none() && shift.end.is_none() && shift.now() < until {
        shift.advance();
    }
    Ok(shift.alert.is_some())
}

fn empty_chart_errors(shift: &OnCallShift) -> impl Iterator<Item = ScriptError> {
    let charts = shift.outage.charts.iter().zip(&shift.metric_samples);
    let empty = charts.filter(|(_, reading)| reading.values.iter().all(Option::is_none));
    empty.map(|(chart, _)| error_at_line(chart.line, "this chart never has a value"))
}

fn failing_solution_errors(outage: &Rc<Outage>) -> Result<Vec<ScriptError>, String> {
    if outage.solutions.is_empty() {
        return Ok(vec![error_at_line(1, "this outage has no `solution`")]);
    }

    let mut errors = Vec::new();
    for solution in &outage.solutions {
        for delay in [0, THINKING_TIME_SECONDS] {
            let steps = [&[PlanStep::Wait(delay)], &solution.steps[..]].concat();
            let end = OnCallShift::play(outage.clone(), &Plan { line: 0, steps })?.end;
            let why = match end {
                Some(ShiftEnd::Restored) => continue,
                Some(ShiftEnd::BudgetSpent) => "before the `budget` runs out",
                _ => "before the shift ends",
            };

            let message = format!(
                "if started {delay}s after the alert, this solution does not restore the service {why}"
            );
            errors.push(error_at_line(solution.line, message));
            break;
        }
    }
    Ok(errors)
}

/// Returns the plans that must not restore the service. These are each single action that is not itself a solution, the
/// sequence of all actions in order, and the plans in the file's `attempt` lines. With a par, only the attempts must fail.
fn plans_that_must_fail(outage: &Outage, par: Option<Par>) -> Vec<(Plan, &'static str)> {
    let is_solution =
        |action| outage.solutions.iter().any(|plan| plan.action_indexes().eq([action]));
    let on_line_of = |action: usize, plan| Plan { line: outage.actions[action].line, ..plan };
    let single = (0..outage.actions.len()).filter(|action| !is_solution(*action)).map(|action| {
        let message =
            "this action alone restores the service: list it as a `solution`, or change it";
        (on_line_of(action, Plan::from_actions([action])), message)
    });

    let all = (
        on_line_of(0, Plan::from_actions(0..outage.actions.len())),
        "pressing every button in turn restores the service: add a `par` line so that guessing loses points, or lower the `budget`",
    );
    let attempts = outage.failing_plans.iter().cloned();
    let attempts = attempts.map(|plan| (plan, "this attempt must fail, but restores the service"));
    single.chain([all]).filter(|_| par.is_none()).chain(attempts).collect()
}

fn error_at_line(line: usize, message: impl Into<String>) -> ScriptError {
    ScriptError::new(line, 1, message)
}
