//! What the page draws, as plain data: where things stand on the stage, the space–time diagram, charts,
//! and pictures that stand alone (SVG).
//!
//! Nothing here knows a browser. Lengths are in CSS pixels, with the origin at the top left.

mod act_form;
mod caption;
mod card;
mod chart;
mod cursor;
mod density;
mod diagram;
mod legend;
mod logs;
mod notes;
mod pictures;
mod pills;
pub mod preview;
pub mod qr;
mod reader;
mod ring;
pub mod sequence;
pub mod slides;
pub mod stage;
pub mod svg;
pub mod timeline;
mod traffic;
pub mod worksheet;

pub use act_form::{ActField, FieldKind, GROUPS, act_fields, act_words};
pub use caption::{CaptionLine, caption};
pub use card::{BeliefCrown, Newest, NodeCard, StripEntry, in_brief};
pub use chart::{
    Bar, Chart, Ink, Limit, Polyline, SAMPLE as CHART_SAMPLE, Tick, Upright, WIDTH as CHART_WIDTH,
    Words, chart, spark_line,
};
pub use cursor::{Cursor, Toward};
pub use density::{Density, Heap};
pub use diagram::{
    Diagram, Lane, LaneState, Point as LanePoint, PointKind, Slant, SlantEnd, Stretch,
};
pub use legend::{Sign, legend};
pub use logs::{LOG_COLUMNS, LogCell, LogRow, log_rows};
pub use notes::{LinkNote, link_notes};
pub use pictures::{Tank, chart_name, passages};
pub use pills::{Pill, pill_half, pills};
pub use reader::DiagramReader;
pub use ring::{Card, Detail, Point, Rect, Region, Ring, Seat, Side, Tie, jagged, line, way};
pub use traffic::{
    ARRIVED_AT, Amount, FlightPath, Flow, LABEL_SIZE, Label, Single, Traffic, flight_at, label_at,
    label_of_node, label_rect, loss_at, loss_place, stage_label, streams, tag, traffic,
};
