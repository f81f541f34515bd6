//! "Try every order": the dialog of the exhaustive search.
//!
//! The search keeps one large table of states, so it cannot be split into tasks for workers. It runs on the page's
//! thread, in short time slices.

use std::ops::RangeInclusive;

use gloo_timers::callback::Timeout;
use yew::prelude::{
    Callback, Component, Context, Event, Html, MouseEvent, Properties, classes, html,
};

use faultline_kit::{Setup, VariantKind};
use faultline_play::analysis::orders::{self, Conclusion, FailingOrder, OrderSearch, Report};
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::orders::{Bounds, CRASHES_MAX, Scope};
use faultline_sim::{Time, tr};

use crate::browser;
use crate::chunk::chunk;
use crate::jobs::SLICE_MS;
use crate::state::{Edit, Msg, NewRun, NotifyMsg, StartPosition};
use crate::widgets::{Icon, render_prose};

chunk! {
    /// Renders the dialog's body, given a setup whose lab offers the search.
    pub ORDER_SEARCH: RenderDialog = |setup, dispatch| html! { <OrderDialog {setup} {dispatch} /> }, in orders
}

type RenderDialog = fn(Setup, Callback<Msg>) -> Html;

#[derive(Properties, PartialEq)]
struct OrderDialogProps {
    setup: Setup,
    dispatch: Callback<Msg>,
}

struct OrderDialog {
    /// The lab's settings, with the variant that is chosen in the dialog.
    setup: Setup,
    scope: Scope,
    bounds: Bounds,
    status: Status,
    slice_timer: Option<Timeout>,
}

enum Status {
    Idle,
    Running(Box<OrderSearch>),
    Cancelled,
    Done(Box<Report>),
}

enum OrderMsg {
    SetVariant(String),
    SetRounds(u8),
    SetCrashes(u8),
    Start,
    Advance,
    Cancel,
}

impl Component for OrderDialog {
    type Message = OrderMsg;
    type Properties = OrderDialogProps;

    fn create(ctx: &Context<OrderDialog>) -> OrderDialog {
        let setup = ctx.props().setup.clone();
        let scope = orders::scope(&setup).expect("only a lab with a model offers this dialog");
        OrderDialog { setup, scope, bounds: scope.default, status: Status::Idle, slice_timer: None }
    }

    fn update(&mut self, ctx: &Context<OrderDialog>, msg: OrderMsg) -> bool {
        if let Err(why) = self.handle(msg) {
            ctx.props().dispatch.emit(Msg::Notify(NotifyMsg::ShowError(why)));
        }
        let link = ctx.link().clone();
        self.slice_timer = matches!(self.status, Status::Running(_))
            .then(|| Timeout::new(0, move || link.send_message(OrderMsg::Advance)));
        true
    }

    fn view(&self, ctx: &Context<OrderDialog>) -> Html {
        let is_running = matches!(self.status, Status::Running(_));
        let is_done = matches!(self.status, Status::Done(_));

        // One button starts and cancels, so that it keeps the focus.
        let onclick =
            ctx.link().callback(
                move |_: MouseEvent| if is_running { OrderMsg::Cancel } else { OrderMsg::Start },
            );
        html! {
            <div class="stack">
                <p>
                    { tr!("The search tries every order of deliveries, losses, timers and crashes with your settings, up to these bounds.") }
                </p>
                { self.render_fields(ctx) }
                <p class="soft small">{ render_prose(translate(self.setup.variant().what)) }</p>
                <div class="row">
                    <button type="button" class={classes!("button", (!is_done).then_some("main"))} {onclick}>
                        { if is_running { tr!("Cancel") } else { tr!("Start the search") } }
                    </button>
                    if let Status::Running(search) = &self.status {
                        <progress aria-label={tr!("Searching")} />
                        <span class="number">{ search.progress() }</span>
                    }
                </div>
                <div role="status">
                    if let Status::Done(report) = &self.status { { render_report(report, &ctx.props().dispatch) } }
                    if matches!(self.status, Status::Cancelled) {
                        <p>{ tr!("The search was cancelled before it had tried every order.") }</p>
                    }
                </div>
            </div>
        }
    }
}

impl OrderDialog {
    /// Any change of a choice discards the search and its result, which would no longer match the fields.
    fn handle(&mut self, msg: OrderMsg) -> Result<(), String> {
        match (msg, std::mem::replace(&mut self.status, Status::Idle)) {
            (OrderMsg::SetVariant(name), _) => self.setup.set_variant(&name)?,
            (OrderMsg::SetRounds(rounds), _) => self.bounds.rounds = rounds,
            (OrderMsg::SetCrashes(crashes), _) => self.bounds.crashes = crashes,
            (OrderMsg::Start, _) => {
                self.status = Status::Running(Box::new(OrderSearch::new(&self.setup, self.bounds)?))
            }
            (OrderMsg::Advance, Status::Running(search)) => self.status = run_slice(search)?,
            (OrderMsg::Cancel, Status::Running(_)) => self.status = Status::Cancelled,
            (OrderMsg::Advance | OrderMsg::Cancel, status) => self.status = status,
        }
        Ok(())
    }

    fn render_fields(&self, ctx: &Context<OrderDialog>) -> Html {
        let link = ctx.link();
        let onchange =
            link.callback(|event: Event| OrderMsg::SetVariant(browser::target_value(&event)));
        let variants = self.setup.lab().variants.iter().map(|variant| {
            let name = variant.name.replace('-', " ");
let label = if variant.kind == VariantKind::Corrected { tr!("no deliberate bug" => "none") } else { translate(&name) };
            html! {
                <option value={variant.name} selected={variant.name == self.setup.variant().name}>{ label }</option>
            }
        });

        html! {
            <div class="row seeds-fields">
                <label class="field grow search-target">
                    <span>{ tr!("Deliberate bug") }</span>
                    <select {onchange} autofocus=true>{ for variants }</select>
                </label>
                { render_bound(
                    translate(self.scope.rounds_label),
                    1..=self.scope.rounds_max,
                    self.bounds.rounds,
                    link.callback(OrderMsg::SetRounds)
                ) }
                { render_bound(
                    tr!("Crashes"), 0..=CRASHES_MAX, self.bounds.crashes, link.callback(OrderMsg::SetCrashes)
                ) }
            </div>
        }
    }
}

fn run_slice(mut search: Box<OrderSearch>) -> Result<Status, String> {
    let end = browser::now_ms() + SLICE_MS;
    while browser::now_ms() < end {
        if let Some(report) = search.advance() {
            return Ok(Status::Done(Box::new(report?)));
        }
    }
    Ok(Status::Running(search))
}

fn render_bound(
    label: &'static str,
    range: RangeInclusive<u8>,
    chosen: u8,
    on_choose: Callback<u8>,
) -> Html {
    let onchange = on_choose
        .reform(move |event: Event| browser::target_value(&event).parse().unwrap_or(chosen));
    let options = range.map(|value| html! {
        <option value={value.to_string()} selected={value == chosen}>{ value.to_string() }</option>
    });
    html! { <label class="field"><span>{ label }</span><select {onchange}>{ for options }</select></label> }
}

fn render_report(report: &Report, dispatch: &Callback<Msg>) -> Html {
    html! {
        <div class="stack search-result">
            <p><strong>{ report.summary() }</strong></p>
            if let Conclusion::Broken(run) = &report.conclusion { { render_failing_run(run, dispatch) } }
            <p class="soft small">{ render_prose(&join_sentences(&report.remarks)) }</p>
        </div>
    }
}

fn render_failing_run(found: &FailingOrder, dispatch: &Callback<Msg>) -> Html {
    let run = NewRun {
        script: found.script.clone(),
        name: tr!("found by “Try every order”").into(),
        start: StartPosition::PlayingFrom(Time::ZERO),
        finding: None,
    };

    let onclick =
        dispatch.reform(move |_: MouseEvent| Msg::from(Edit::Open(Box::new(run.clone()))));
    html! { <>
        if let Some(harm) = &found.harm { <p>{ tr!("The result: {harm}.") }</p> }
        <div class="row">
            <button type="button" class="button main" {onclick}>{ Icon::Play.html() }{ tr!("Replay this run") }</button>
        </div>
        <details>
            <summary>{ tr!("Steps of this run") }</summary>
            <ol class="found-steps">{ for found.steps.iter().map(|step| html! { <li>{ step }</li> }) }</ol>
        </details>
    </> }
}
