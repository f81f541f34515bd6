//! The layout of the on-call page, with its top bar, the alert and the error budget.

use yew::prelude::{Callback, Context, Html, MouseEvent, classes, html};

use faultline_course::outage::{Dashboard, ShiftEnd, format_budget};
use faultline_kit::catalogue;
use faultline_sim::language::translate;
use faultline_sim::tr;

use super::debrief::{DebriefPage, menu_items};
use super::{Dialog, Msg, OnCallPage, board, console, dialogs, review, timeline};
use crate::bar::main_menu;
use crate::lesson::LessonProps;
use crate::route::{PAGE_ME_HASH, is_framed, learn_hash};
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, Menu, icon_button, render_logo_link};

/// Returns a click handler that sends a message.
pub fn on_click(send: &Callback<Msg>, msg: Msg) -> Callback<MouseEvent> {
    send.reform(move |_| msg.clone())
}

pub fn render_page(state: &OnCallPage, ctx: &Context<OnCallPage>) -> Html {
    let props = ctx.props();
    let send = ctx.link().callback(|msg| msg);
    let Some(dashboard) = &state.dashboard else {
        return html! {
            <div class="later" role="status">
                <p>{ tr!("Loading the dashboards…") }</p><div class="later-bar" aria-hidden="true" />
            </div>
        };
    };

    let evidence = html! {
        <>
            { render_top_bar(state, props, &send) }
            <main class="shift-board">
                { render_alert(state, dashboard, &send) }
                { board::render_board(state, dashboard, &send.reform(Msg::Focus)) }
            </main>
        </>
    };

    let footer = timeline::render_footer(state, dashboard, &send);
    let key = props.settings.language_changes;
    if let Some(debrief) = state.debrief.clone() {
        let lesson = state.lesson.clone();
        let chosen_cause = state.record.chosen_cause();
        let page = props.clone();
        let can_submit = state.submission().is_some();
        let review = review::render_review(state, dashboard, &send);

        let board = html! { <>{ evidence }{ footer }{ dialogs::current_dialog(state, dashboard, &send) }</> };
        return html! {
            <>
                <DebriefPage
                    {key}
                    {page}
                    {lesson}
                    {debrief}
                    {chosen_cause}
                    {can_submit}
                    {review}
                    {board}
                    dashboard={dashboard.clone()}
                    send={send.clone()}
                />
                { render_notice(state, &send) }
                { dialogs::submit_dialog(state, &send) }
            </>
        };
    }

    html! {
        <div {key} class="shift">
            { evidence }
            { render_status_strip(state, dashboard, &send) }
            { console::render_console(state, dashboard, props, &send) }
            { footer }
            { render_notice(state, &send) }
            { dialogs::current_dialog(state, dashboard, &send) }
        </div>
    }
}

fn render_top_bar(state: &OnCallPage, props: &LessonProps, send: &Callback<Msg>) -> Html {
    let opens = |dialog| on_click(send, Msg::SetDialog(Some(dialog)));
    let label = html! {
        <><b>{ tr!("On call") }</b>{ " " }<span>{ translate(props.exercise.title) }</span>{ Icon::Down.html() }</>
    };
    let item = |it: &'static catalogue::OutageEntry| {
        let item = MenuItem::new(Icon::Pager, translate(it.exercise.title))
            .with_description(translate(it.setting));
        item.with_current(it.exercise.id == props.exercise.id)
            .into_link(&learn_hash(it.exercise.id))
    };

    let items = html! {
        <>
            <div class="only-narrow">
                { MenuItem::new(Icon::Book, tr!("Runbook")).into_button(opens(Dialog::Runbook)) }
                { MenuItem::new(Icon::Bulb, tr!("Hint")).into_button(opens(Dialog::Hints)) }
            </div>
            { MenuItem::new(Icon::Table, tr!("The charts as a table")).into_button(opens(Dialog::Table)) }
            { menu_items(props, state.debrief.is_some() && state.submission().is_some(), send) }
            if !state.record.is_committed() {
                {
                    MenuItem::new(Icon::Reset, tr!("Start the shift again"))
                        .into_button(on_click(send, Msg::RestartShift))
                }
            }
            <hr />
        </>
    };

    let reference = html! {
        if !is_framed() {
            { crate::manual::link("outages", "item") }
            { MenuItem::new(Icon::Book, tr!("Glossary")).into_link("/glossary") }
        }
    };
    let is_over = state.is_over();
    html! {
        <header class="bar">
            if is_framed() {
                <p class="frame-title"><b>{ translate(props.exercise.title) }</b></p>
            } else {
                { render_logo_link("#/".into()) }
                <Menu class="picker" button="button" {label}>
                    {
                        MenuItem::new(Icon::Spark, tr!("Page me"))
                            .with_description(tr!("A generated incident"))
                            .into_link(PAGE_ME_HASH)
                    }
                    <>{ for catalogue::outages().into_iter().map(item) }</>
                </Menu>
            }
            <span class="spread" />
            <button type="button" class="button quiet only-roomy" onclick={opens(Dialog::Runbook)}>
                { Icon::Book.html() }{ tr!("Runbook") }
            </button>
            <button type="button" class="button quiet only-roomy" onclick={opens(Dialog::Hints)}>
                { Icon::Bulb.html() }{ tr!("Hint") }
            </button>
            { main_menu(&props.settings, &props.set_settings, items, reference) }
            if !is_over {
                <button type="button" class="button raised" onclick={opens(Dialog::Cause)}>
                    { Icon::Flag.html() }{ tr!("Name the cause") }
                </button>
            }
        </header>
    }
}

/// Returns the alert, or the result once the shift has ended.
fn render_alert(state: &OnCallPage, dashboard: &Dashboard, send: &Callback<Msg>) -> Html {
    let (paged_at, alert) = dashboard.alert.clone().unwrap_or_default();
    let now = dashboard.time_of_day(dashboard.now);
    let minutes = dashboard.now - paged_at;
    let (eyebrow, title) = match dashboard.end {
        None if state.is_over() => {
            (tr!("You ended your shift at {now}"), tr!("The incident was still open.").into())
        }
        None => (
            tr!("You were paged at {time}: {alert}", time = dashboard.time_of_day(paged_at)),
            describe_service(state, dashboard),
        ),
        Some(ShiftEnd::Restored) => {
            let is_shown = state.record.knows_solution() && state.debrief.is_none();
            (
                if is_shown {
                    tr!("Resolved at {now}, with the solution shown")
                } else {
                    tr!("Resolved at {now}")
                },
                // Translators: the page is the alert that called the engineer.
                tr!("The service is back, {minutes} min after the page."),
            )
        }
        Some(ShiftEnd::BudgetSpent) => {
            (tr!("Your shift ended at {now}"), tr!("The error budget is gone.").into())
        }
        Some(ShiftEnd::TimeUp) => (
            tr!("Your shift ended at {now}"),
            tr!("The service is still down after {minutes} min."),
        ),
        Some(ShiftEnd::NoAlert) => {
            (tr!("A quiet shift").into(), tr!("The alert never fired.").into())
        }
    };

    let is_restored = dashboard.end == Some(ShiftEnd::Restored);
    let (tone, icon) =
        if is_restored { ("is-good", Icon::Check) } else { ("is-fault", Icon::Pager) };
    html! {
        <section class={classes!("pager", is_restored.then_some("resolved"))} aria-labelledby="shift-title">
            <span class={classes!("sign", tone)}>{ icon.html() }</span>
            <div><p class="eyebrow">{ eyebrow }</p><h1 class="say" id="shift-title" tabindex="-1">{ title }</h1></div>
            <div class="budget">
                <p class="eyebrow">{ tr!("Error budget") }</p>
                <p>
                    <b>{ budget_left(state) }</b>{ " " }<small>{ budget_forecast(dashboard, state.is_over()) }</small>
                </p>
            </div>
            if state.debrief.is_none() { { render_next_step(state, send) } }
        </section>
    }
}

fn render_next_step(state: &OnCallPage, send: &Callback<Msg>) -> Html {
    let opens = |dialog| on_click(send, Msg::SetDialog(Some(dialog)));
    html! {
        if state.is_over() {
            <p class="row">
                if state.shift.end() != Some(ShiftEnd::Restored) && !state.record.is_committed() {
                    <button type="button" class="button raised" onclick={on_click(send, Msg::RestartShift)}>
                        { Icon::Reset.html() }{ tr!("Try again") }
                    </button>
                }
                <button type="button" class="button main" onclick={opens(Dialog::Cause)}>
                    { Icon::Flag.html() }{ tr!("Name the cause") }
                </button>
            </p>
        } else if !state.is_acknowledged {
            <button type="button" class="button main" onclick={opens(Dialog::Runbook)}>
                { tr!("Read the runbook") }
            </button>
        }
    }
}

/// Returns the share of the latest minute's requests that were not served, in percent.
pub fn failed_percent(dashboard: &Dashboard) -> u64 {
    dashboard.traffic.last().map_or(0, |it| (it.failed_share + 5_000) / 10_000)
}

fn describe_service(state: &OnCallPage, dashboard: &Dashboard) -> String {
    let shift = &state.shift;
    let percent = failed_percent(dashboard);
    let latest = dashboard.traffic.last().copied().unwrap_or_default();
    let away = shift.turned_away();

    let all = latest.served + latest.failed;
    if away > 0 {
        let percent_of = |count: u64, total: u64| (100 * count + total / 2).checked_div(total);
        let share = percent_of(away, all).unwrap_or(100);
        return match percent_of(latest.failed - away, all - away) {
            Some(rest) => {
                tr!("{share} % are turned away. Of the rest, {rest} % are late or fail.")
            }
            None => tr!("All requests are turned away.").into(),
        };
    }

    match (dashboard.is_failing, shift.remaining_hold()) {
        (true, _) if shift.counts_jobs() => {
            tr!("{percent} % of requests and jobs are late or fail.")
        }
        (true, _) => tr!("{percent} % of requests are late or fail."),
        (false, 0) => tr!("The goal is met. Your action has yet to finish.").into(),
        (false, minutes) => tr!("The goal is met. It must hold for another {minutes} min."),
    }
}

fn budget_left(state: &OnCallPage) -> String {
    // The used part is rounded up to a tenth first, so that it adds up with the debrief's figure.
    let spent = state.shift.budget_spent().next_multiple_of(100_000);
    format_budget((state.outage.budget_seconds * 1_000_000).saturating_sub(spent))
}

fn budget_forecast(dashboard: &Dashboard, is_over: bool) -> String {
    let total = dashboard.budget.total;
    match dashboard.budget.exhausted_at.filter(|_| dashboard.is_failing && !is_over) {
        Some(at) => {
            // Translators: follows the remaining error budget, as in “12.5 min of 30 min left”.
            tr!(
                "of {total} min left, gone by {time} at this rate",
                time = dashboard.time_of_day(at)
            )
        }
        // Translators: follows the remaining error budget, as in “12.5 min of 30 min left”.
        None => tr!("of {total} min left"),
    }
}

/// Renders the figures that stay at the top of a phone's screen.
fn render_status_strip(state: &OnCallPage, dashboard: &Dashboard, send: &Callback<Msg>) -> Html {
    html! {
        <section class="shift-status" aria-label={tr!("Status")}>
            <p>
                <b class={if dashboard.is_failing { "is-fault" } else { "is-good" }}>
                    { tr!("{percent} % not served", percent = failed_percent(dashboard)) }
                </b>
                { " " }
                <small>{ tr!("{minutes} of budget left", minutes = budget_left(state)) }</small>
            </p>
            <button type="button" class="button" onclick={on_click(send, Msg::JumpTo("#shift-title"))}>
                { tr!("Charts") }
            </button>
            <button type="button" class="button" onclick={on_click(send, Msg::JumpTo("#actions-title"))}>
                { tr!("Actions") }
            </button>
        </section>
    }
}

fn render_notice(state: &OnCallPage, send: &Callback<Msg>) -> Html {
    html! {
        <div class="toasts" role="status">
            if let Some(notice) = &state.notice {
                <div class="notice plain">
                    <p>{ notice }</p>
                    { icon_button(
                        "button small square quiet", Icon::Cross, tr!("Dismiss"), on_click(send, Msg::SetNotice(None))
                    ) }
                </div>
            }
        </div>
    }
}
