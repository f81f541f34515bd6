//! The dialogs of a shift: the runbook, the hints, the question about the outage's cause, and the charts as a table.

use yew::prelude::{Callback, Html, html};

use faultline_course::lesson::{Choice, Lesson, LessonQuestion, Offers, Prompt};
use faultline_course::outage::{Dashboard, Outage, translate_text};
use faultline_sim::language::join_sentences;
use faultline_sim::{tr, trn};

use super::view::on_click;
use super::{Dialog, Msg, OnCallPage, cause};
use crate::lesson::hints::{lead_in, list_steps};
use crate::lesson::{LessonMsg, submission};
use crate::widgets::{render_dialog, render_prose};

/// Returns the question about the outage's root cause, and its choices in the order in which the lesson file lists
/// them.
pub fn root_cause_question(lesson: &Lesson) -> (&LessonQuestion, &[Choice]) {
    let question = lesson.cards.iter().find_map(|card| match &card.prompt {
        Prompt::Ask(question @ LessonQuestion { offers: Offers::Choices(choices), .. }) => {
            Some((question, &choices[..]))
        }
        _ => None,
    });
    question.expect("an outage has a question with choices")
}

/// Returns the dialog that is open during a shift, if there is one.
pub fn current_dialog(state: &OnCallPage, dashboard: &Dashboard, send: &Callback<Msg>) -> Html {
    let close = send.reform(|_| Msg::SetDialog(None));
    match state.dialog {
        Some(Dialog::Runbook) => render_dialog(
            tr!("Runbook"),
            &close,
            render_runbook(&state.outage, state.lesson.par().is_some()),
        ),
        Some(Dialog::Hints) => render_dialog(
            tr!("Hints"),
            &close,
            render_hints(&state.outage, state.hints_revealed(), send),
        ),
        Some(Dialog::Table) => {
            render_dialog(tr!("The charts as a table"), &close, render_readings_table(dashboard))
        }
        Some(Dialog::Cause) => {
            render_dialog(tr!("Name the cause"), &close, cause::render_question(state, send))
        }
        Some(Dialog::Submit) | None => html! {},
    }
}

/// Returns the submission dialog, if it is open. The submission reveals whether the answer is right, so only the
/// debrief offers it.
pub fn submit_dialog(state: &OnCallPage, send: &Callback<Msg>) -> Html {
    let Some((store, work)) = state.submission() else {
        return html! {};
    };
    if state.dialog != Some(Dialog::Submit) {
        return html! {};
    }

    let on_message = send.reform(|msg| {
        if matches!(msg, LessonMsg::ClearStoredWork) {
            Msg::ClearStoredWork
        } else {
            Msg::SetDialog(None)
        }
    });
    submission::submit_dialog(store, work, on_message)
}

fn render_runbook(outage: &Outage, has_par: bool) -> Html {
    let share = outage.availability_goal.to_string().replace('%', " %");
    let minutes = outage.hold_seconds;
    let goal = trn!(
        minutes,
        "Serve at least {share} of all requests over {minutes} minute, before the error budget is gone.",
        "Serve at least {share} of all requests over {minutes} minutes, before the error budget is gone."
    );

    let rules = tr!(
        "Then name the cause. Each action takes time, and you can do one at a time. You can pause, but not go back."
    );
    html! {
        <div class="runbook">
            <h3>{ tr!("The system") }</h3>
            <>{ for outage.runbook.iter().map(|text| html! { <p>{ render_prose(&translate_text(text)) }</p> }) }</>
            <h3>{ tr!("Your job") }</h3>
            <p>{ join_sentences(&[goal.as_str(), rules]) }</p>
            <p>{ tr!("One minute on the clock is one simulated second. Rates and response times are not scaled.") }</p>
            if has_par {
                <p>
                    { tr!("Look before you act: needless actions cost points, and so does using much of the budget.") }
                </p>
            }
            <form method="dialog"><button class="button main">{ tr!("To the dashboards") }</button></form>
        </div>
    }
}

fn render_hints(outage: &Outage, revealed: usize, send: &Callback<Msg>) -> Html {
    let hints = outage.hints.iter().enumerate().map(|(index, hint)| {
        let label = if index == 0 || hint.spotlight.is_empty() {
            tr!("Give me a hint")
        } else {
            tr!("Show me where to look")
        };

        let chart = hint
            .spotlight
            .first()
            .map(|title| html! { <b>{ lead_in(&translate_text(title)) }</b> });
        (label, html! { <>{ chart }{ render_prose(&translate_text(&hint.text)) }</> })
    });

    let solution = outage.solutions.first().map(|plan| {
        let steps = list_steps(&plan.describe(outage));
        let text = join_sentences(&[steps.as_str(), tr!("This counts as shown, not as solved.")]);
        (tr!("Show me how"), html! { <><b>{ tr!("A solution.") }{ " " }</b>{ text }</> })
    });

    let rung = |(index, (label, text)): (usize, (&'static str, Html))| match index.cmp(&revealed) {
        std::cmp::Ordering::Less => {
            html! { <li class="revealed" tabindex="-1"><p>{ text }</p></li> }
        }
        std::cmp::Ordering::Equal => {
            html! {
                <li>
                    <button type="button" class="button" onclick={on_click(send, Msg::RevealHint)}>{ label }</button>
                </li>
            }
        }
        std::cmp::Ordering::Greater => html! { <li class="soft">{ label }</li> },
    };

    let rungs: Vec<Html> = hints.chain(solution).enumerate().map(rung).collect();
    html! {
        if rungs.is_empty() {
            <p>{ tr!("This outage has no hints.") }</p>
        } else {
            <ol class="hints" aria-label={tr!("Hints")}>{ for rungs }</ol>
        }
    }
}

fn render_readings_table(dashboard: &Dashboard) -> Html {
    let row = |minute: u64| {
        let cell = |series: &faultline_course::outage::ChartSeries| {
            let value = series.values[minute as usize - 1];
            html! { <td>{ value.map_or(tr!("no data").into(), |value| series.format_value(value)) }</td> }
        };
        html! {
            <tr><th scope="row">{ dashboard.time_of_day(minute) }</th>{ for dashboard.charts.iter().map(cell) }</tr>
        }
    };

    html! {
        <div class="readings" tabindex="0" role="region" aria-label={tr!("Readings, newest first")}>
            <table>
                <thead>
                    <tr>
                        <th scope="col">{ tr!("time of day" => "Time") }</th>
                        { for dashboard.charts.iter().map(|series| html! { <th scope="col">{ &series.title }</th> }) }
                    </tr>
                </thead>
                <tbody>{ for (1..=dashboard.now).rev().map(row) }</tbody>
            </table>
        </div>
    }
}
