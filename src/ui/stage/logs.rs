//! The servers' logs, shown next to the ring.

use yew::prelude::{Html, Properties, component, html};

use faultline_diagrams::Rect;
use faultline_diagrams::logs::{Logs, Shape, describe_row, entries_area, shapes_by_row};
use faultline_picture::{Anchor, Paint};
use faultline_sim::{NodeId, Scene, tr};

use crate::number::px;
use crate::widgets::Icon;

/// Properties of [`LogPicture`].
#[derive(PartialEq, Properties)]
pub struct LogPictureProps {
    pub logs: Logs,
    pub area: Rect,
    pub unit: f64,
    /// The servers that the headline is about.
    pub named: Vec<NodeId>,
    /// Whether a spotlight points at the logs.
    pub is_highlighted: bool,
}

/// The replicated logs, by index and term.
#[component]
pub fn LogPicture(props: &LogPictureProps) -> Html {
    let LogPictureProps { logs, area, unit, named, is_highlighted } = props;
    let size = (area.width() / unit, area.height() / unit);
    let rows = shapes_by_row(logs, size, named);
    let glow = is_highlighted.then(|| {
        let it = entries_area(logs, size).inset(-3.0);
        html! {
            <rect class="glow" x={px(it.left)} y={px(it.top)} width={px(it.width())} height={px(it.height())} rx="9" />
        }
    });

    html! {
        <g class="logs" transform={format!("translate({} {}) scale({unit})", px(area.left), px(area.top))}>
            { glow }
            <>{ for rows.into_iter().map(|shapes| html! { <LogRow {shapes} /> }) }</>
        </g>
    }
}

#[derive(PartialEq, Properties)]
struct LogRowProps {
    shapes: Vec<Shape>,
}

/// One row. In a single list, a new entry would move the text of all later rows to other elements.
#[component]
fn LogRow(LogRowProps { shapes }: &LogRowProps) -> Html {
    html! { <g>{ for shapes.iter().cloned().map(render_shape) }</g> }
}

fn render_shape(shape: Shape) -> Html {
    match shape {
        Shape::Cell { area, fill, edge } => {
            let style = format!("fill:{};stroke:{}", fill.css(), edge.unwrap_or(Paint::None).css());
            html! {
                <rect
                    x={px(area.left)}
                    y={px(area.top)}
                    width={px(area.width())}
                    height={px(area.height())}
                    rx="7"
                    ~style={style}
                />
            }
        }
        Shape::Text { at, size, is_bold, anchor, paint, text } => {
            let anchor = match anchor {
                Anchor::Start => "start",
                Anchor::Middle => "middle",
                Anchor::End => "end",
            };
            let weight = if is_bold { 650 } else { 450 };
            let style = format!("fill:{};font-size:{size}px;font-weight:{weight}", paint.css());
            html! { <text x={px(at.x)} y={px(at.y)} text-anchor={anchor} ~style={style}>{ text }</text> }
        }
        Shape::Command { at, size, paint, text } => {
            let style = format!("fill:{};font-size:{size}px;font-weight:450", paint.css());
            html! { <text lang="en" x={px(at.x)} y={px(at.y)} text-anchor="middle" ~style={style}>{ text }</text> }
        }
        Shape::Line { from, to, paint } => html! {
            <line
                x1={px(from.x)}
                y1={px(from.y)}
                x2={px(to.x)}
                y2={px(to.y)}
                ~style={format!("stroke:{}", paint.css())}
            />
        },
        Shape::Crown { centre } => Icon::Crown.svg_at(centre.x, centre.y, 15.0),
    }
}

/// Renders one sentence about each log, for screen readers.
pub fn describe(scene: &Scene, logs: &Logs) -> Html {
    let rows = logs.table.rows.iter().map(|row| html! { <li>{ describe_row(scene, row) }</li> });
    html! { <ul class="unseen" aria-label={tr!("Logs")}>{ for rows }</ul> }
}
