//! The dialog "What caused this?": runs the experiment in slices, and shows each replay as a row.

use std::cell::Cell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::prelude::{Callback, Component, Context, Html, MouseEvent, Properties, html};

use faultline_controller::Shared;
use faultline_diagrams::timeline::TimeScale;
use faultline_kit::words::format_list;
use faultline_play::analysis::causes::{CauseAnswer, CauseQuestion, Experiment, Row};
use faultline_play::explain::names::words::format_span;
use faultline_play::jobs::RunningTask;
use faultline_play::{Script, Session};
use faultline_sim::{Time, tr};

use crate::browser;
use crate::jobs::SLICE_MS;
use crate::number::px;
use crate::state::{Edit, Msg, NewRun, StartPosition};
use crate::timeline::render_requests;
use crate::widgets::{Icon, render_fault_number};

/// The width of a row's strip of requests, in the units of the timeline.
const STRIP_WIDTH: f64 = 260.0;

/// Renders the dialog's body. With `open`, each row opens as a run.
pub fn render(session: &Session, question: CauseQuestion, open: Option<Callback<Msg>>) -> Html {
    // The host of a frame can move the run while the dialog is open.
    let key = format!("{} {}", session.digest(), session.clock().0);
    html! {
        <div class="causes">
            { match Experiment::new(session, question) {
                Ok(it) => html! {
                    <Replays {key} experiment={Shared::new(Rc::new(it))} {question} now={session.clock()} {open} />
                },
                Err(why) => html! { <p>{ why }</p> },
            } }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct ReplaysProps {
    experiment: Shared<Rc<Experiment>>,
    question: CauseQuestion,
    now: Time,
    open: Option<Callback<Msg>>,
}

/// Removing this component cancels the experiment.
struct Replays {
    task: RunningTask<Result<CauseAnswer, String>>,
    finished: Rc<Cell<usize>>,
    answer: Option<Result<CauseAnswer, String>>,
    next_slice: Option<Timeout>,
}

impl Component for Replays {
    type Message = ();
    type Properties = ReplaysProps;

    fn create(ctx: &Context<Replays>) -> Replays {
        let finished = Rc::new(Cell::new(0));
        let progress = finished.clone();
        let task =
            RunningTask::new(Rc::clone(&ctx.props().experiment).run(move |it| progress.set(it)));
        ctx.link().send_message(());
        Replays { task, finished, answer: None, next_slice: None }
    }

    fn update(&mut self, ctx: &Context<Replays>, (): ()) -> bool {
        let end = browser::now_ms() + SLICE_MS;
        let link = ctx.link().clone();
        while self.answer.is_none() && browser::now_ms() < end {
            self.answer = self.task.advance();
        }
        self.next_slice =
            self.answer.is_none().then(|| Timeout::new(0, move || link.send_message(())));
        true
    }

    fn view(&self, ctx: &Context<Replays>) -> Html {
        let props = ctx.props();
        let experiment = &ctx.props().experiment;
        let (sentence, details) = match &self.answer {
            Some(Ok(answer)) => (props.render_sentence(answer), props.render_rows(answer)),
            Some(Err(why)) => (html! { why.clone() }, html! {}),
            None => (
                html! { tr!("The replays are running.") },
                html! {
                    <div class="row">
                        <progress
                            aria-labelledby="causes-answer"
                            max={experiment.replay_count().to_string()}
                            value={self.finished.get().to_string()}
                        />
                        <button
                            type="button"
                            class="button"
                            onclick={|event: MouseEvent| browser::close_dialog(&event)}
                        >
                            { tr!("Cancel") }
                        </button>
                    </div>
                },
            ),
        };

        html! {
            <>
                <p id="causes-answer" role="status">{ sentence }</p>
                <ul class="causes-faults">
                    for fault in experiment.fixed.iter().chain(&experiment.varied) {
                        <li>{ render_fault_number(fault) }{ " " }{ experiment.describe(fault) }</li>
                    }
                </ul>
                { details }
            </>
        }
    }
}

impl ReplaysProps {
    /// Renders the answer, with a chip for each number.
    fn render_sentence(&self, answer: &CauseAnswer) -> Html {
        let characters: Vec<_> = answer.verdict.sentence(self.question).chars().collect();
        let parts = characters.chunk_by(|one, next| one.is_ascii_digit() == next.is_ascii_digit());
        let render = |part: String| {
            let fault = self.experiment.varied.iter().find(|it| it.number == part.parse().ok());
            fault.map_or_else(|| html! { part }, render_fault_number)
        };
        parts.map(String::from_iter).map(render).collect()
    }

    fn render_rows(&self, answer: &CauseAnswer) -> Html {
        let time = format_span(self.experiment.period.1.since(Time::ZERO));
        let (harm, note) = match self.question {
            CauseQuestion::Failure => (tr!("Failed"), tr!("Only the shaded second counts.")),
            _ => ("", tr!("Only the damage at the end counts.")),
        };

        html! {
            <>
                <div class="replays">
                    <div aria-hidden="true">
                        <span>{ tr!("Replay with") }</span>
                        <span>{ tr!("Requests up to {time}") }</span>
                        <span>{ harm }</span>
                    </div>
                    for row in &answer.rows { { self.render_row(row) } }
                </div>
                <p>{ note }</p>
            </>
        }
    }

    fn render_row(&self, row: &Row) -> Html {
        let (from, to) = self.experiment.period;
        let scale = TimeScale { from: Time::ZERO, to };
        let name = match format_list(&row.faults) {
            faults if faults.is_empty() => tr!("Replay with none of these faults").into(),
            faults => tr!("Replay with {faults}"),
        };
        let harm = row.harm.describe(self.question);

        let x = |time| px(scale.fraction_at(time) * STRIP_WIDTH);
        let failures = row.end.observations.failures.iter();
        let failures =
            failures.map(|it| format!("M{} 4H{}v9H{0}z", x(it.start), x(it.end.unwrap_or(to))));

        // Without its `stop`, the run can go on. Undo keeps the clock, so the clock moves only if the period is over.
        let mut script = Script { digest: None, ..row.script.clone() };
        script.lines.pop();
        let start =
            StartPosition::PausedAtTime(if self.now <= to { self.now } else { row.worst_at.1 });
        let run = NewRun { script, name, start, finding: None };
        let onclick = self
            .open
            .as_ref()
            .map(|it| it.reform(move |_: MouseEvent| Msg::from(Edit::Open(Box::new(run.clone())))));

        html! {
            <button
                type="button"
                class={(row.harm.failing > 0).then_some("harmful")}
                disabled={onclick.is_none()}
                {onclick}
            >
                <span>
                    <span class="unseen">{ tr!("Replay with") }</span>
                    if row.faults.is_empty() { { tr!("None of these") } } else {
                        for fault in &self.experiment.varied {
                            if fault.number.is_some_and(|it| row.faults.contains(&it)) {
                                { render_fault_number(fault) }
                            } else {
                                <span class="fault-number absent" />
                            }
                        }
                    }
                </span>
                <svg
                    class="track-picture"
                    viewBox={format!("0 0 {STRIP_WIDTH} 38")}
                    preserveAspectRatio="none"
                    aria-hidden="true"
                >
                    <path
                        class="period"
                        d={format!("M{} 0H{STRIP_WIDTH}v38H{0}z", px(scale.fraction_at(from) * STRIP_WIDTH))}
                    />
                    <path class="failing" d={failures.collect::<String>()} />
                    { render_requests(&row.end, scale, STRIP_WIDTH, 34.0, 18.0) }
                </svg>
                <span>
                    <span class="unseen">{ ": " }</span>{ harm }if self.open.is_some() { { Icon::Arrow.html() } }
                </span>
            </button>
        }
    }
}
