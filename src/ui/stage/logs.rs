//! The tail of each node's log, shown next to the ring.

use yew::prelude::{Html, Properties, classes, component, html};

use faultline_controller::Shared;
use faultline_draw::{LOG_COLUMNS, LogCell, LogRow, Rect, log_rows};
use faultline_play_core::explain::words::SceneExt;
use faultline_sim::{Scene, tr};

use crate::number::px;

/// Height of the heading, in pixels at the default text size.
const HEADING_HEIGHT: f64 = 54.0;
const ROW_HEIGHT: f64 = 38.0;
const NAME_COLUMN_WIDTH: f64 = 32.0;
const SMALL_TITLE_WIDTH: f64 = 44.0;
const TERM_COLUMN_WIDTH: f64 = 66.0;
const WIDTH_MAX: f64 = 400.0;

/// Properties of [`Logs`].
#[derive(PartialEq, Properties)]
pub struct LogsProps {
    pub scene: Shared<Scene>,
    pub area: Rect,
    pub unit: f64,
}

/// The nodes' replicated logs.
#[component]
pub fn Logs(props: &LogsProps) -> Html {
    let rows = log_rows(&props.scene);
    // A table below the ring is small. It has its title at the left, and the terms, for which the ring may lack room.
    let (is_small, unit) = (props.area.top > 0.0, props.unit);
    let (heading, gap, indent, name_width) = match is_small {
        true => (0.0, 2.0, SMALL_TITLE_WIDTH, NAME_COLUMN_WIDTH + TERM_COLUMN_WIDTH),
        false => (HEADING_HEIGHT, 8.0, 0.0, NAME_COLUMN_WIDTH),
    };
    let (width, height) = ((props.area.width() / unit).min(WIDTH_MAX), props.area.height() / unit);
    let pitch = ROW_HEIGHT.min((height - heading) / rows.len().max(1) as f64);
    let corner = props
        .area
        .centre()
        .moved(-width * unit / 2.0, -(heading + pitch * rows.len() as f64) * unit / 2.0);
    let (wide, baseline) =
        ((width - indent - name_width) / LOG_COLUMNS as f64, (pitch - gap) / 2.0 + 5.0);
    let cell = |cell: &LogCell| {
        let left = name_width + wide * cell.column as f64;
        html! {
            <g class={classes!("entry-cell", cell.is_committed.then_some("committed"))}>
                <rect x={px(left)} width={px(wide - 4.0)} height={px(pitch - gap)} rx="8" />
                <text lang="en" x={px(left + wide / 2.0 - 2.0)} y={px(baseline)}>{ &cell.text }</text>
            </g>
        }
    };
    let has_entries = rows.iter().any(|row| !row.cells.is_empty());
    let row = |(index, row): (usize, &LogRow)| {
        let term = props
            .scene
            .node(row.node)
            .and_then(|it| it.view.fields.iter().find(|it| it.name == "term"));
        let name = if !is_small && has_entries && row.cells.is_empty() {
            tr!("{node} is behind", node = row.node)
        } else {
            row.node.to_string()
        };
        html! {
            <g class={classes!("log", row.is_down.then_some("down"))} transform={format!("translate({indent} {})", px(heading + pitch * index as f64))}>
                <text y={px(baseline)}>{ name }</text>
                if let Some(term) = term.filter(|_| is_small) {
                    <text x={px(NAME_COLUMN_WIDTH - 6.0)} y={px(baseline)}>{ tr!("term {term}", term = term.value) }</text>
                }
                <>{ for row.cells.iter().map(cell) }</>
            </g>
        }
    };
    html! {
        <g class="logs" transform={format!("translate({} {}) scale({unit})", px(corner.x), px(corner.y))}>
            if is_small {
                <text class="title" y={px(baseline)}>{ tr!("Logs") }</text>
            } else {
                <text class="title" y="16">{ tr!("Latest writes in each log") }</text>
                <text y="38">{ tr!("Dashed: not known to be committed") }</text>
            }
            <>{ for rows.iter().enumerate().map(row) }</>
        </g>
    }
}
