//! The evidence of a shift: its dashboards, and the charts and traces of the part that is selected on the map.

use yew::prelude::{Callback, Html, html};

use faultline_course::outage::{Dashboard, MapPart, SystemMap, translate_text};
use faultline_kit::Setup;
use faultline_kit::design::{Control, FormSubject};
use faultline_play::analysis::tracing::Recorder;
use faultline_sim::language::translate;
use faultline_sim::{NodeId, tr, trn};

use super::focus::FocusMsg;
use super::map::MapView;
use super::{OnCallPage, charts, page_me};
use crate::design::chart::{Charts, CursorMove};
use crate::design::waterfall::{render_request_list, render_requests};

pub fn render_board(state: &OnCallPage, dashboard: &Dashboard, look: &Callback<FocusMsg>) -> Html {
    let briefing = &state.briefing;
    let open = state.focus.dashboard;
    let has_only_map =
        state.system.is_some() && matches!(&dashboard.charts[..], [chart] if chart.shows_failures);
    let mut names = vec![tr!("Overview")];
    names.extend(briefing.dashboards.iter().map(|(name, _)| translate(name)));
    names.extend(state.system.as_ref().map(|_| tr!("Map and traces")));

    let body = match &state.system {
        Some((map, recorder)) if has_only_map || open + 1 == names.len() => {
            Investigation { state, dashboard, map, recorder, look }.render()
        }
        _ => {
            let mut hints = state.outage.hints.iter().take(state.hints_revealed()).rev();
            let shown: Vec<usize> = (0..dashboard.charts.len())
                .filter(|it| briefing.dashboard_of(*it) == open)
                .collect();
            Some(charts::render_chart_grid(
                dashboard,
                &shown,
                hints.find_map(|hint| hint.spotlight.first()).map(|it| translate_text(it)).as_ref(),
            ))
        }
    };

    let tab = |(index, name): (usize, &&str)| {
        render_segment(name, index == open, FocusMsg::Dashboard(index), look)
    };
    html! {
        <>
            if names.len() > 1 && !has_only_map {
                <div class="segments dashboards" role="group" aria-label={tr!("Dashboard")}>
                    { for names.iter().enumerate().map(tab) }
                </div>
            }
            { body }
        </>
    }
}

fn render_segment(label: &str, is_chosen: bool, msg: FocusMsg, look: &Callback<FocusMsg>) -> Html {
    html! {
        <button type="button" aria-pressed={is_chosen.to_string()} onclick={look.reform(move |_| msg)}>
            { label }
        </button>
    }
}

impl OnCallPage {
    /// Returns the part or replica that is selected on the map. At first, that is the first group of users.
    pub(super) fn selected_node(&self) -> Option<NodeId> {
        self.focus.node.or_else(|| Some(self.system.as_ref()?.0.parts.first()?.id))
    }
}

struct Investigation<'a> {
    state: &'a OnCallPage,
    dashboard: &'a Dashboard,
    map: &'a SystemMap,
    recorder: &'a Recorder,
    look: &'a Callback<FocusMsg>,
}

impl Investigation<'_> {
    fn render(&self) -> Option<Html> {
        let Investigation { state, dashboard, map, recorder, look } = *self;
        let node = state.selected_node()?;
        let last = recorder.seconds().checked_sub(1)?;
        let part = recorder.parts().iter().find(|part| part.id == node.group())?;
        let minute = state.focus.pinned.unwrap_or(last).min(last);
        let cursor = state.focus.hovered.unwrap_or(minute).min(last);
        let format_time = &|minute: usize| dashboard.time_of_day(minute as u64);
        let replica =
            |id: NodeId, label: &str| render_segment(label, id == node, FocusMsg::Node(id), look);

        let description = describe_part(map.part(node)?, &state.outage.setup);
        Some(html! {
            <>
                { MapView { map, recorder, dashboard, selected: part.id, look }.render() }
                <section class="card design-charts drill" aria-labelledby="part-title">
                    <header>
                        <h2 id="part-title">{ part.id.to_string() }</h2>
                        <p class="soft">{ description }</p>
                        if part.replicas.len() > 1 {
                            <div class="segments" role="group" aria-label={tr!("Server")}>
                                { replica(part.id, tr!("all servers" => "All")) }
                                <>{ for part.replicas.iter().map(|id| replica(*id, &id.to_string())) }</>
                            </div>
                        }
                    </header>
                    {
                        Charts {
                            recorder, part, node, cursor, format_time, on_move: look.reform(FocusMsg::Cursor)
                        }.render()
                    }
                    if minute < last {
                        <p class="chart-note is-doubt">
                            { tr!(
                                "You have chosen {chosen}. It is now {now}.",
                                chosen = format_time(minute + 1),
                                now = format_time(last + 1)
                            ) }
                        </p>
                    } else {
                        <p class="chart-note soft">
                            { tr!("A request counts when it arrives, and its error and latency when it ends. The alert also counts late requests that are still waiting.") }
                        </p>
                    }
                </section>
                { self.render_traces(minute) }
            </>
        })
    }

    fn render_traces(&self, minute: usize) -> Html {
        let Investigation { state, dashboard, recorder, look, .. } = *self;
        let on_choose = look.reform(move |id| FocusMsg::Trace(minute, id));
        let traces = recorder.traces(minute);
        let is_open = page_me::opens_first_trace()
            || traces.is_empty()
            || traces.iter().any(|it| Some(it.id) == state.focus.trace);

        let requests = if is_open {
            render_requests(
                recorder,
                minute,
                state.focus.trace,
                &on_choose,
                Some(&dashboard.time_of_day(dashboard.now)),
            )
        } else {
            html! {
                <>
                    { render_request_list(recorder, &traces, None, &on_choose) }
                    <div class="soft">{ tr!("Select a request to see its trace.") }</div>
                </>
            }
        };

        html! {
            <div class="card design-charts requests">
                <section class="traces" aria-labelledby="traces-title">
                    <header>
                        <h2 id="traces-title">
                            { tr!("Requests at {time}", time = dashboard.time_of_day(minute as u64 + 1)) }
                        </h2>
                        if state.focus.pinned.is_some() {
                            <button
                                type="button"
                                class="link"
                                onclick={look.reform(|_| FocusMsg::Cursor(CursorMove::Pin(None)))}
                            >
                                { tr!("Show the latest") }
                            </button>
                        } else {
                            <span class="soft">{ tr!("Choose another minute in a chart.") }</span>
                        }
                    </header>
                    { requests }
                </section>
            </div>
        }
    }
}

/// Describes a part and its outgoing calls as they were designed, without the changes of this shift.
fn describe_part(part: &MapPart, setup: &Setup) -> String {
    let mut facts = Vec::new();
    if part.is_server() {
        let threads = part.threads;
        let work = part.work;
        facts.push(trn!(
            threads,
            "{threads} thread per server, {work} of work per request",
            "{threads} threads per server, {work} of work per request"
        ));
    }

    let form = setup
        .lab()
        .designer
        .zip(setup.program())
        .map(|(designer, text)| (designer.form)(&text, FormSubject::Whole));

    for control in form.unwrap_or_default().sections.into_iter().flat_map(|it| it.controls) {
        if let Control::Link { label, detail, subject: FormSubject::Call(from, _) } = control
            && from == part.id
        {
            facts.push(tr!("{label} ({detail})"));
        }
    }
    tr!("As designed: {facts}", facts = facts.join(" · "))
}
