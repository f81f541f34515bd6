//! The panel's "Charts" tab: the metrics of one part over time, and the requests of one second.

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use faultline_play::analysis::tracing::{Part, Recorder};
use faultline_sim::tracing::TraceId;
use faultline_sim::{NodeId, tr};

use super::chart::{Charts, CursorMove};
use super::waterfall::render_requests;
use super::{DesignContext, RunSoFar};
use crate::browser;
use crate::chunk::chunk;
use crate::state::Selection;

chunk! {
    /// Renders the tab. It is downloaded, with the recorder, when the user first opens it.
    pub CHARTS: fn(DesignContext, RunSoFar) -> Html = |editor, run| html! { <ChartsTab {editor} {run} /> }, in charts
}

/// The replay lets the page render after this many milliseconds.
const SLICE_MS: f64 = 25.0;
/// Number of steps between two looks at the clock.
const STEPS_PER_CHECK: u64 = 200;

#[derive(Properties, PartialEq)]
struct ChartsTabProps {
    editor: DesignContext,
    run: RunSoFar,
}

struct ChartsTab {
    recorder: Result<Recorder, String>,
    /// The timer for the next slice, while the replay is behind the playhead.
    slice_timer: Option<Timeout>,
    /// The part or replica that is shown. The default is the first group of users.
    node: Option<NodeId>,
    /// The second that the user has chosen. Otherwise the cursor follows the playhead.
    pinned: Option<usize>,
    /// The second under the pointer.
    hovered: Option<usize>,
    trace: Option<TraceId>,
}

enum ChartsMsg {
    Replay,
    ShowNode(NodeId),
    MoveCursor(CursorMove),
    ShowTrace(usize, TraceId),
}

impl Component for ChartsTab {
    type Message = ChartsMsg;
    type Properties = ChartsTabProps;

    fn create(ctx: &Context<ChartsTab>) -> ChartsTab {
        let editor = &ctx.props().editor;
        let mut tab = ChartsTab {
            recorder: Recorder::new(&editor.setup),
            slice_timer: None,
            node: selected_node(editor.selection),
            pinned: None,
            hovered: None,
            trace: None,
        };
        tab.replay(ctx);
        tab
    }

    fn changed(&mut self, ctx: &Context<ChartsTab>, old: &ChartsTabProps) -> bool {
        let selection = ctx.props().editor.selection;
        if selection != old.editor.selection {
            self.node = selected_node(selection).or(self.node);
        }
        self.replay(ctx);
        true
    }

    fn update(&mut self, ctx: &Context<ChartsTab>, msg: ChartsMsg) -> bool {
        match msg {
            ChartsMsg::Replay => self.replay(ctx),
            ChartsMsg::ShowNode(node) => self.node = Some(node),
            ChartsMsg::MoveCursor(CursorMove::Hover(second)) => {
                return std::mem::replace(&mut self.hovered, second) != second;
            }
            ChartsMsg::MoveCursor(CursorMove::Pin(second)) => {
                self.pinned = second;
                self.hovered = None;
            }
            ChartsMsg::ShowTrace(second, id) => {
                self.pinned = Some(second);
                self.trace = Some(id);
            }
        }
        true
    }

    fn view(&self, ctx: &Context<ChartsTab>) -> Html {
        let recorder = match &self.recorder {
            Ok(recorder) => recorder,
            Err(why) => return html! { <p role="alert">{ why }</p> },
        };
        let parts = recorder.parts();
        let chosen = parts.iter().find(|part| Some(part.id) == self.node.map(NodeId::group));
        let Some(part) = chosen.or(parts.first()) else { return crate::widgets::empty_view() };

        let node = self.node.filter(|node| part.replicas.contains(node)).unwrap_or(part.id);
        let button = |id: NodeId, label: String, is_chosen: bool| {
            let onclick = ctx.link().callback(move |_| ChartsMsg::ShowNode(id));
            html! { <button type="button" aria-pressed={is_chosen.to_string()} {onclick}>{ label }</button> }
        };

        html! {
            <div class="design-charts" aria-busy={self.slice_timer.is_some().to_string()}>
                <header>
                    <div class="segments" role="group" aria-label={tr!("Part")}>
                        { for parts.iter().map(|it| button(it.id, it.id.to_string(), it.id == part.id)) }
                    </div>
                    if part.replicas.len() > 1 {
                        <div class="segments" role="group" aria-label={tr!("Replica")}>
                            { button(part.id, tr!("replicas" => "All").into(), node == part.id) }
                            <>{ for part.replicas.iter().map(|it| button(*it, it.to_string(), *it == node)) }</>
                        </div>
                    }
                </header>
                { self.render_seconds(ctx, recorder, part, node) }
            </div>
        }
    }
}

impl ChartsTab {
    /// Replays the run towards the playhead for one slice of time, and schedules the next slice if one is needed.
    fn replay(&mut self, ctx: &Context<ChartsTab>) {
        let ChartsTabProps { editor, run } = ctx.props();
        self.slice_timer = None;
        let Ok(recorder) = &mut self.recorder else { return };
        if let Err(why) = recorder.follow(&editor.setup, &run.inputs, run.clock) {
            self.recorder = Err(why);
            return;
        }

        let deadline = browser::now_ms() + SLICE_MS;
        while !recorder.advance(STEPS_PER_CHECK) {
            if browser::now_ms() > deadline {
                let link = ctx.link().clone();
                self.slice_timer =
                    Some(Timeout::new(0, move || link.send_message(ChartsMsg::Replay)));
                return;
            }
        }
    }

    fn render_seconds(
        &self,
        ctx: &Context<ChartsTab>,
        recorder: &Recorder,
        part: &Part,
        node: NodeId,
    ) -> Html {
        let Some(last) = recorder.seconds().checked_sub(1) else {
            return html! {
                <p class="soft">{ tr!("The charts begin after the first second. Play the run to see them.") }</p>
            };
        };

        let second = self.pinned.unwrap_or(last).min(last);
        let on_move = ctx.link().callback(ChartsMsg::MoveCursor);
        let follow = on_move.reform(|_: MouseEvent| CursorMove::Pin(None));
        let on_choose = ctx.link().callback(move |id| ChartsMsg::ShowTrace(second, id));

        let cursor = self.hovered.unwrap_or(second).min(last);
        html! {
            <>
                {
                    Charts {
                        recorder, part, node, cursor, format_time: &|second| format!("{second} s"), on_move
                    }.render()
                }
                <section class="traces" aria-labelledby="traces-title">
                    <header>
                        <h3 id="traces-title">
                            { tr!("Traces that ended between {second} s and {end} s", end = second + 1) }
                        </h3>
                        if self.pinned.is_some() {
                            <button type="button" class="link" onclick={follow}>{ tr!("Show the latest") }</button>
                        } else {
                            <span class="soft">{ tr!("Choose another second in a chart.") }</span>
                        }
                    </header>
                    { render_requests(recorder, second, self.trace, &on_choose, None) }
                </section>
            </>
        }
    }
}

/// Returns the node whose charts a selection in the picture asks for. For a call, that is the callee.
fn selected_node(selection: Selection) -> Option<NodeId> {
    match selection {
        Selection::Node(node) | Selection::Link(_, node) => Some(node),
        _ => None,
    }
}
