//! The sequence diagram: one row per event, with the current position marked.

use yew::prelude::{
    Callback, Html, KeyboardEvent, MouseEvent, Properties, classes, component, html,
};

use faultline_controller::{Shared, join_phrases};
use faultline_diagrams::sequence::{EventKind, RowContent, Sequence, SequenceRow};
use faultline_play::explain::names::words::{SceneExt, format_clock};
use faultline_sim::{Condition, Look, NodeId, Scene, Topic, tr};

use crate::browser;
use crate::number::decimal;
use crate::panels::EventDescription;
use crate::state::{Msg, PanelMsg, PlaybackMsg};
use crate::widgets::Icon;

/// Properties of [`SequenceView`].
#[derive(PartialEq, Properties)]
pub struct SequenceViewProps {
    pub sequence: Shared<Sequence>,
    pub scene: Shared<Scene>,
    /// The most recent event.
    pub event: Shared<EventDescription>,
    pub dispatch: Callback<Msg>,
}

/// The message diagram as a sequence of rows.
#[component]
pub fn SequenceView(props: &SequenceViewProps) -> Html {
    let Sequence { columns, rows } = &*props.sequence;
    let (past, future) =
        rows.split_at(rows.partition_point(|row| row.step < props.scene.next_step));
    let times = |rows: &[SequenceRow], is_ahead| {
        let row = |(index, row): (usize, &SequenceRow)| {
            props.render_row(row, index == 0 || rows[index - 1].time != row.time, is_ahead)
        };
        rows.iter().enumerate().map(row).collect::<Html>()
    };

    let onkeydown = Callback::from(|event: KeyboardEvent| {
        if let (key @ ("ArrowDown" | "ArrowUp"), Some(list)) =
            (event.key().as_str(), browser::closest(&event, "ol"))
        {
            event.prevent_default();
            event.stop_propagation();
            browser::focus_next(&list, "[tabindex]", key == "ArrowDown");
        }
    });

    html! {
        <div class="sequence" ~style={format!("--columns:{}", columns.len().max(1))}>
            <div class="heads" aria-hidden="true">
                { for columns.iter().map(|id| props.render_column_heading(*id)) }
            </div>
            <ol aria-label={tr!("Messages and events, in order. The arrow keys go from row to row.")} {onkeydown}>
                { times(past, false) }
                <li class="present" tabindex="0" data-here={props.scene.next_step.to_string()}>
                    <time>{ format_clock(props.event.time) }</time><span>{ &props.event.sentence }</span>
                </li>
                { times(future, true) }
            </ol>
        </div>
    }
}

impl SequenceViewProps {
    fn render_column_heading(&self, id: NodeId) -> Html {
        let state = self.scene.node(id).map(|node| match (node.condition, node.view.look) {
            (Condition::Down | Condition::Paused, _) => "down",
            (Condition::Up, Look::Leader) => "leader",
            (Condition::Up, Look::Candidate) => "candidate",
            (Condition::Up, _) => "",
        });
        html! { <span class={state}>{ id.to_string() }</span> }
    }

    /// Returns the position of a node's lifeline, in percent of the width.
    fn lifeline_position_percent(&self, id: NodeId) -> f64 {
        let columns = &self.sequence.columns;
        let index = columns.iter().position(|other| *other == id).unwrap_or_default();
        (index as f64 + 0.5) * 100.0 / columns.len().max(1) as f64
    }

    fn render_row(&self, row: &SequenceRow, shows_time: bool, is_ahead: bool) -> Html {
        let step = row.step;
        let is_folded = matches!(row.content, RowContent::Folded { .. });
        let onclick = self.dispatch.reform(move |_: MouseEvent| {
            if is_folded {
                Msg::Panel(PanelMsg::UnfoldRow(step))
            } else {
                Msg::from(PlaybackMsg::ToStep(step + 1))
            }
        });

        let content = match &row.content {
            RowContent::Message { from, to, label, name, travelled } => {
                let class = classes!(topic_class(label.topic), travelled.map(|_| "flying"));
                self.render_arrow(
                    (*from, *to),
                    class,
                    travelled.unwrap_or(1.0),
                    &label.text,
                    name.as_deref(),
                )
            }
            RowContent::Loss { from, to, text } => {
                self.render_arrow((*from, *to), classes!("lost"), 0.8, text, None)
            }
            RowContent::Event { node, kind, text } => self.render_event(*node, *kind, text),
            RowContent::Folded { text } => {
                html! { <span class="fold">{ Icon::Right.html() }{ text }<b>{ tr!("Unfold") }</b></span> }
            }
        };

        let name = join_phrases(&[&format_clock(row.time), &row.description()]);
        let name = if is_folded { tr!("{row}. Unfold", row = name) } else { name };
        html! {
            <li class={is_ahead.then_some("ahead")}>
                <button type="button" tabindex="-1" data-step={step.to_string()} {onclick}>
                    <span class="unseen">{ name }</span>
                    <time aria-hidden="true">{ shows_time.then(|| format_clock(row.time)) }</time>
                    <span class="lanes" aria-hidden="true">{ content }</span>
                </button>
            </li>
        }
    }

    /// Renders an arrow, labelled at the sender. `travelled` is the fraction of the arrow that is drawn solid.
    fn render_arrow(
        &self,
        (from, to): (NodeId, NodeId),
        class: yew::Classes,
        travelled: f64,
        text: &str,
        name: Option<&str>,
    ) -> Html {
        let start = self.lifeline_position_percent(from);
        let end = self.lifeline_position_percent(to);
        let style = format!(
            "left:{}%;width:{}%;--travelled:{}%",
            decimal(start.min(end), 2),
            decimal((end - start).abs(), 2),
            decimal(travelled * 100.0, 0)
        );

        html! {
            <span class={classes!("arrow", class, (end < start).then_some("leftward"))} ~style={style}>
                <i />
                <span>
                    { text.to_string() }if let Some(name) = name { <small lang="en">{ format!(" {name}") }</small> }
                </span>
            </span>
        }
    }

    fn render_event(&self, node: Option<NodeId>, kind: EventKind, text: &str) -> Html {
        let (tone, icon) = match kind {
            EventKind::Fault => ("is-fault", Icon::Bolt),
            EventKind::Action => ("is-good", Icon::Restart),
            EventKind::Detection => ("is-seen", Icon::Eye),
            EventKind::Change => ("is-work", Icon::Flag),
        };

        // Put the label on the side with more space.
        let x = node.map_or(3.0, |node| self.lifeline_position_percent(node));
        let (side, gap) = if x > 50.0 { ("right", 100.0 - x) } else { ("left", x) };
        html! {
            <span
                class={classes!("happening", tone, side)}
                ~style={format!("--gap:{}%", decimal(gap, 2))}
                title={text.to_string()}
            >
                <span class={classes!("sign", tone)}>{ icon.html() }</span><b>{ text.to_string() }</b>
            </span>
        }
    }
}

/// Returns the class that colours a message.
fn topic_class(topic: Topic) -> &'static str {
    match topic {
        Topic::Routine => "routine",
        Topic::Work => "work",
        Topic::Election => "election",
    }
}
