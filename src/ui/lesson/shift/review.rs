//! The debrief's account of what the learner did: the cost against par, and the effect of each action.

use std::collections::BTreeSet;

use gloo_timers::callback::Timeout;
use yew::html::Scope;
use yew::prelude::{Callback, Html, html};

use faultline_course::lesson::submission::Replay;
use faultline_course::outage::{
    ActionEffect, ActionReview, Dashboard, Par, ShiftError, Sliced, format_budget, post_mortem,
    review_actions, translate_text,
};
use faultline_kit::words::format_list;
use faultline_sim::language::in_english;
use faultline_sim::tr;

use super::cause::{right_cause, split_choice};
use super::dialogs::root_cause_question;
use super::replay::lab_link;
use super::view::on_click;
use super::{Msg, OnCallPage, SLICE_MS};
use crate::lesson::hints::list_steps;
use crate::route::is_framed;
use crate::widgets::Icon;
use crate::{browser, files};

/// The replays that measure the effect of each action.
pub struct Review {
    replays: Sliced<Result<Vec<ActionReview>, ShiftError>>,
    /// The replay that grades the saved work, until it has ended.
    grading: Option<Replay>,
    /// The points earned, and the points possible.
    points: Option<(u64, u64)>,
    slice_timer: Option<Timeout>,
    actions: Option<Vec<ActionReview>>,
}

impl Review {
    pub fn start(state: &OnCallPage, link: &Scope<OnCallPage>) -> Review {
        let grading = state.submission().map(|(store, work)| store.replay(work));
        let mut review = Review {
            replays: review_actions(&state.shift),
            grading,
            points: None,
            slice_timer: None,
            actions: None,
        };
        review.advance(link);
        review
    }

    /// Works for one slice of time, and schedules the next. Returns whether the review is complete.
    pub fn advance(&mut self, link: &Scope<OnCallPage>) -> bool {
        let link = link.clone();
        let deadline = browser::now_ms() + SLICE_MS;
        while let Some(grading) = self.grading.as_mut().filter(|_| browser::now_ms() <= deadline) {
            if let Some(result) = grading.advance() {
                self.points = result.ok().map(|_| (grading.points().got, grading.points().of));
                self.grading = None;
            }
        }

        if self.grading.is_none() {
            self.actions = self
                .replays
                .advance(|| browser::now_ms() > deadline)
                .map(Result::unwrap_or_default);
        }

        self.slice_timer =
            self.actions.is_none().then(|| Timeout::new(0, move || link.send_message(Msg::Review)));
        self.slice_timer.is_none()
    }
}

fn reviewed_actions(state: &OnCallPage) -> Option<&[ActionReview]> {
    state.review.as_ref()?.actions.as_deref()
}

/// Copies the post-mortem, or downloads it if the browser denies access to the clipboard.
pub fn copy_post_mortem(state: &OnCallPage, link: &Scope<OnCallPage>) {
    let (question, _) = root_cause_question(&state.lesson);
    let text = in_english(|| {
        post_mortem(
            &state.lesson.title,
            &question.answer,
            &state.shift,
            reviewed_actions(state).unwrap_or_default(),
        )
    });

    let link = link.clone();
    browser::copy_to_clipboard(&text.clone(), move |is_copied| {
        if is_copied {
            link.send_message(Msg::SetNotice(Some(tr!("Post-mortem copied as Markdown.").into())))
        } else {
            files::download_text("post-mortem.md", "text/markdown", &text)
        }
    });
}

pub fn render_review(state: &OnCallPage, dashboard: &Dashboard, send: &Callback<Msg>) -> Html {
    let row = |review: &ActionReview| {
        let tone = match review.effect {
            ActionEffect::Helped(_) => "is-good",
            ActionEffect::Harmed(_) => "is-fault",
            _ => "soft",
        };
        html! {
            <li>
                <time>{ dashboard.time_of_day(review.at) }</time>
                { " " }
                <b>{ translate_text(&review.label) }</b>
                { " " }
                <span class={tone}>{ review.describe(dashboard.start_minute) }</span>
            </li>
        }
    };

    let actions = match reviewed_actions(state) {
        None => {
            html! { <p class="soft" aria-busy="true">{ tr!("Replaying your shift without each action…") }</p> }
        }
        Some([]) => html! { <p>{ tr!("You took no action.") }</p> },
        Some(reviews) => html! {
            <>
                <ol class="reviews">{ for reviews.iter().map(row) }</ol>
                <p class="soft small">
                    { tr!(
                        "These replays continue for up to 10 min after your shift, so they can cost more than it did."
                    ) }
                </p>
            </>
        },
    };

    let lab = state.outage.setup.lab();
    let idle_run = if lab.designer.is_some() && !is_framed() {
        state.debrief.as_ref().map(|it| &it.without_action)
    } else {
        None
    };

    html! {
        <>
            <p class="row">
                if let Some(run) = idle_run {
                    <a class="button" href={lab_link(run, right_cause(&state.lesson))}>
                        { Icon::Sliders.html() }{ tr!("Fix the design and replay") }
                    </a>
                }
                <button
                    type="button"
                    class="button"
                    disabled={reviewed_actions(state).is_none()}
                    onclick={on_click(send, Msg::CopyPostMortem)}
                >
                    { Icon::Copy.html() }{ tr!("Copy post-mortem") }
                </button>
            </p>
            <h3>
                { tr!("What you did") }
                if let Some((points, all)) = state.review.as_ref().and_then(|it| it.points) {
                    { " " }<span class="points">{ tr!("Recorded score: {points} of {all}") }</span>
                }
            </h3>
            { render_par(state) }
            { render_first_look(state, dashboard) }
            { actions }
            if let Some(plan) = state.outage.solutions.first() {
                <p><b>{ tr!("A solution.") }{ " " }</b>{ list_steps(&plan.describe(&state.outage)) }</p>
            }
        </>
    }
}

fn render_par(state: &OnCallPage) -> Option<Html> {
    let par = state.lesson.par()?;
    let shift = &state.shift;
    let reached = par.goals_reached(shift);
    let texts = [
        if reached[0] {
            tr!("You restored the service.")
        } else {
            tr!("You did not restore the service, so par is missed.")
        }
        .into(),
        // Translators: par is the result of a good solution, as in golf.
        tr!(
            "Budget used: {used}. Par is {par} min.",
            used = format_budget(shift.budget_spent()),
            par = par.budget_seconds
        ),
        tr!(
            "Actions that count: {count}. Par is {par}.",
            count = par.counted_actions(shift),
            par = par.actions
        ),
    ];

    let goal = |(is_reached, text): (bool, String)| {
        let (icon, tone) =
            if is_reached { (Icon::Check, "is-good") } else { (Icon::Cross, "is-fault") };
        html! { <li><span class={tone}>{ icon.html() }</span>{ text }</li> }
    };

    let free = free_actions(state, par);
    Some(html! {
        <>
            <ul class="goals">{ for reached.into_iter().zip(texts).map(goal) }</ul>
            if !free.is_empty() {
                <p class="soft small">
                    { tr!("These actions do not count: {actions}.", actions = format_list(&free)) }
                </p>
            }
        </>
    })
}

/// Returns the quoted labels of the actions in the shift and in the solution that do not count against par.
fn free_actions(state: &OnCallPage, par: Par) -> Vec<String> {
    let issued = state.shift.issued_actions().iter().map(|it| it.action);
    let in_solution = state.outage.solutions.iter().take(1).flat_map(|plan| plan.action_indexes());
    let free: BTreeSet<usize> = issued.chain(in_solution).filter(|it| par.is_free(*it)).collect();
    let quote = |action: usize| {
        tr!("“{label}”", label = translate_text(&state.outage.actions[action].label))
    };
    free.into_iter().map(quote).collect()
}

/// Says when the learner selected the part that the right answer names.
fn render_first_look(state: &OnCallPage, dashboard: &Dashboard) -> Option<Html> {
    let (part, _) = split_choice(right_cause(&state.lesson), &state.system.as_ref()?.0)?;
    let time = dashboard.time_of_day(*state.focus.opened_at.get(&part)?);
    Some(html! { <p>{ tr!("You opened the charts of {part} at {time}.") }</p> })
}
