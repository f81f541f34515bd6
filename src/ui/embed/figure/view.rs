//! Renders a figure: its picture, chart, caption and controls.

use yew::prelude::{AttrValue, Context, Html, InputEvent, MouseEvent, classes, html};

use faultline_course::figure::{FigureChart, Slider};
use faultline_course::lesson::Button;
use faultline_diagrams::logs::{COLUMNS_MAX, Cell, Logs, Row, ServerState, column_label};
use faultline_kit::words::capitalized;
use faultline_play::explain::faults::lanes::Lanes;
use faultline_play::explain::names::labels;
use faultline_play::explain::names::words::{format_metric, format_span, summary_with_count};
use faultline_sim::language::translate;
use faultline_sim::{Metric, Span, Time, msg, tr};

use super::{FigureMsg, FigurePage};
use crate::browser;
use crate::number::{decimal, svg_polyline_path};
use crate::pictures::CustomStage;
use crate::stage::{RingStage, RingStageProps};
use crate::state::Selection;
use crate::timeline::{lamp_state, render_still_lamps};
use crate::widgets::{Icon, icon_button, render_prose};

/// Width and height of a chart's view box.
const CHART_SIZE: f64 = 1_000.0;

impl FigurePage {
    pub(super) fn render(&self, ctx: &Context<FigurePage>) -> Html {
        let figure = &self.figure;
        let offers = &ctx.props().block.offers;
        let (icon, name) = match (self.is_playing, figure.has_ended()) {
            (true, _) => (Icon::Pause, tr!("Pause")),
            (false, true) => (Icon::Restart, tr!("Replay")),
            (false, false) => (Icon::Play, tr!("Play")),
        };

        let toggle = ctx.link().callback(|_: MouseEvent| FigureMsg::TogglePlayback);
        let reset = ctx.link().callback(|_: MouseEvent| FigureMsg::Reset);
        let has_controls = !offers.is_empty() || !figure.sliders.is_empty();

        let preview_end = figure.preview.last().map_or(figure.scrubber.start, |scene| scene.time);
        html! {
            <main class="figure" data-playing={self.is_running().to_string()} data-changed={
                figure.is_changed().to_string()
            }
                data-lab={figure.session.lab().id} data-end={(preview_end.0 / 1_000).to_string()}>
                <h1 class="unseen">{ figure.session.lab().title }</h1>
                if figure.has_picture() { { self.render_picture() } }
                // A wide ring has the logs beside it already.
                if figure.has_logs && self.view.ring.logs.is_none() { { render_logs(&Logs::of(&self.view.scene)) } }
                if figure.has_lamps { { self.render_lamps() } }
                { figure.chart.as_ref().map(render_chart).unwrap_or_default() }
                if has_controls {
                    <div class="figure-controls">
                        <>{ for offers.iter().map(|offer| render_offer(ctx, offer)) }</>
                        <>{ for figure.sliders.iter().map(|slider| self.render_slider(ctx, slider)) }</>
                    </div>
                }
                <div class="figure-bar">
                    { icon_button("figure-play", icon, name, toggle) }
                    { self.render_scrubber(ctx) }
                    { icon_button("figure-reset", Icon::Undo, tr!("Undo my changes"), reset) }
                    { self.render_link(ctx) }
                </div>
                { self.render_caption() }
            </main>
        }
    }

    fn render_picture(&self) -> Html {
        let view = &self.view;
        let lab = self.figure.session.lab();
        let spotlight = self.channel.spotlight(&self.figure.session);
        let node_ref = view.node_refs.0.clone();

        let dispatch = self.dispatch.clone();
        let stage = match &view.picture {
            Some(picture) => html! {
                <CustomStage {lab} run_name={AttrValue::default()} scene={view.scene.clone()} picture={picture.clone()}
                    marks={view.marks.root.clone()} {spotlight} selection={Selection::Nothing} {node_ref} {dispatch} />
            },
            None => {
                let props = RingStageProps {
                    lab,
                    run_name: AttrValue::default(),
                    scene: view.scene.clone(),
                    recent: view.traced_steps.clone(),
                    streams: view.flows.clone(),
                    ring: view.ring.clone(),
                    selection: Selection::Nothing,
                    groups: None,
                    highlighted_node: None,
                    is_step_hovered: false,
                    is_playing: true,
                    spotlight,
                    named: Vec::new(),
                    is_demo: true,
                    hands: None,
                    painter: view.painter.clone(),
                    is_measured: view.measured.0,
                    node_ref,
                    dispatch,
                };

                html! { <RingStage ..props /> }
            }
        };

        let least = self.heights.0.ceil();
        let ideal = self.heights.1.ceil();
        let style =
            format!("--least:{least}px;--ideal:{ideal}px;--nodes:{}", view.scene.nodes.len());
        let class = classes!("figure-picture", view.picture.is_none().then_some("figure-ring"));
        html! { <div {class} role="img" aria-label={self.describe_picture()} ~style={style}>{ stage }</div> }
    }

    fn render_lamps(&self) -> Html {
        let lab = self.figure.session.lab();
        let lanes = Lanes { lab, scene: &self.view.scene, faults: &self.view.panel_data.faults };
        render_still_lamps(|lane| lamp_state(&lanes, lane))
    }

    /// Describes the picture for screen readers. A moving picture changes too quickly to be read out.
    fn describe_picture(&self) -> String {
        if self.is_running() {
            return tr!("A running simulation. Pause it for a description.").to_string();
        }

        let rows = self.view.scene.table().into_iter();
        let parts = rows.map(|(part, state)| tr!("{part} {state}."));
        let sentences: Vec<String> =
            [summary_with_count(&self.view.scene, &self.figure.session.run().user_count())]
                .into_iter()
                .chain(parts)
                .collect();
        self.figure.session.lab().with_node_names(&sentences.join(" "))
    }

    /// Renders the script's caption or, once the reader has changed the run, the lab's own headline. Hidden copies of
    /// all captions reserve room for the longest.
    fn render_caption(&self) -> Html {
        let session = &self.figure.session;
        let text = match &self.rejection {
            Some((why, _)) => {
                let why = session.lab().with_node_names(&labels::with_quotation_marks(why));
                let clause = capitalized(&why);
                if why.ends_with(['.', '?', '。', '？']) { clause } else { tr!("{clause}.") }
            }
            None if self.figure.is_changed() => self.headline.get().sentence.text.clone(),
            None => translate(session.caption(&[]).unwrap_or_default()).to_string(),
        };

        // A figure that plays by itself must not interrupt a screen reader.
        let live =
            if self.figure.is_changed() || self.rejection.is_some() { "polite" } else { "off" };
        html! {
            <div class="figure-captions">
                <p class={classes!("figure-say", self.rejection.is_some().then_some("is-fault"))} aria-live={live}>
                    { render_prose(&text) }
                </p>
                <>
                    { for self.figure.captions().map(|text| html! {
                        <p aria-hidden="true">{ render_prose(translate(text)) }</p>
                    }) }
                </>
            </div>
        }
    }

    fn render_slider(&self, ctx: &Context<FigurePage>, slider: &Slider) -> Html {
        let param = slider.param;
        let stops = slider.stops.clone();
        let value = self.figure.session.param(param.name);
        let last = stops.len() - 1;
        let index = stops.partition_point(|stop| *stop < value).min(last);

        let text = if param.choices.is_empty() {
            labels::setting_label(param, value)
        } else {
            labels::choice_label(self.figure.session.lab(), param, &param.text(value))
        };

        let oninput = ctx.link().callback(move |event: InputEvent| {
            let index = browser::target_value(&event).parse::<usize>().unwrap_or_default();
            FigureMsg::Act(format!("set {} {}", param.name, param.text(stops[index.min(last)])))
        });

        let filled = format!("--from:0;--to:{}", decimal(index as f64 / last.max(1) as f64, 3));
        html! {
            <div class="setting">
                <span aria-hidden="true">{ translate(param.label) }</span>
                <span class="value number" aria-hidden="true">{ text.clone() }</span>
                <div class="slider" ~style={filled}>
                    <input type="range" min="0" max={last.to_string()} value={index.to_string()}
                        aria-label={translate(param.label)} aria-valuetext={text.clone()} {oninput} />
                </div>
            </div>
        }
    }
}

fn render_offer(ctx: &Context<FigurePage>, offer: &Button) -> Html {
    let action = offer.action.clone();
    let onclick = ctx.link().callback(move |_: MouseEvent| FigureMsg::Act(action.clone()));
    html! { <button type="button" class="button figure-offer" {onclick}>{ offer.label.clone() }</button> }
}

fn render_logs(logs: &Logs) -> Html {
    let render_cell = |cell: &Cell| {
        let state = if cell.is_committed { msg!("committed") } else { msg!("uncommitted") };
        let term = cell.term.map(|term| tr!("term {term}"));
        let spoken: String = term
            .as_deref()
            .into_iter()
            .chain([translate(state)])
            .flat_map(|it| [", ", it])
            .collect();
        html! {
            <td class={state} data-odd-term={cell.term.is_some_and(|it| it % 2 == 1).then_some("")} title={term}>
                { cell.text.as_deref().unwrap_or("…") }<span class="unseen">{ spoken }</span>
            </td>
        }
    };

    let render_row = |(row, state): (&Row, &ServerState)| {
        html! {
            <tr class={(*state == ServerState::Down).then_some("down")}>
                <th scope="row">{ row.node.to_string() }</th>
                <>{ for row.cells.iter().map(render_cell) }</>
            </tr>
        }
    };

    let render_heading = |column: usize| match logs.table.columns.get(column) {
        Some(indices) => html! { <th scope="col">{ column_label(indices) }</th> },
        None => html! { <td></td> },
    };
    html! {
        <table class="figure-logs">
            <caption>{ tr!("Shade: term. Dashed: not known to be committed.") }</caption>
            <thead>
                <tr>
                    <th scope="col">{ tr!("position in a log" => "Index") }</th>
                    <>{ for (0..COLUMNS_MAX).map(render_heading) }</>
                </tr>
            </thead>
            <tbody>{ for logs.table.rows.iter().zip(&logs.states).map(render_row) }</tbody>
        </table>
    }
}

fn render_chart(chart: &FigureChart) -> Html {
    let from = chart.points.first().map_or(Time::ZERO, |(time, _)| *time);
    let position = |&(time, value): &(Time, u64)| {
        let across = time.since(from).us() as f64 / chart.window.us() as f64;
        (across * CHART_SIZE, (1.0 - value as f64 / chart.top as f64) * CHART_SIZE)
    };
    let points: Vec<(f64, f64)> = chart.points.iter().map(position).collect();
    let line = svg_polyline_path(&points);
    let area = if points.is_empty() { String::new() } else { format!("{line}V{CHART_SIZE}H0z") };
    let label = |time: Time| match time.0 {
        0 => "0 s".to_string(),
        us => format_span(Span(us)),
    };

    let top = format_metric(&Metric { value: chart.top, ..chart.metric.clone() });
    html! {
        <div class="figure-chart">
            <p>
                <span>{ capitalized(translate(chart.metric.name)) }</span>
                <b class="number">{ format_metric(&chart.metric) }</b>
            </p>
            <div class="figure-levels" aria-hidden="true"><span>{ top }</span><span>{ "0" }</span></div>
            <svg
                class="trend"
                viewBox={format!("0 0 {CHART_SIZE} {CHART_SIZE}")}
                preserveAspectRatio="none"
                aria-hidden="true"
            >
                <path class="area" d={area} />
                <path class="line" d={line} />
            </svg>
            <div class="figure-times" aria-hidden="true">
                <span>{ label(from) }</span><span>{ label(from + chart.window) }</span>
            </div>
        </div>
    }
}
