//! A thumbnail of the stage without text, for the catalogue.
//!
//! The output is the content of an `svg` element of [`WIDTH`] by [`HEIGHT`]. It uses the colours of the surrounding
//! page, and falls back to the light theme. Roles are also shown by shape and outline, not only by colour.

use std::fmt::Write;

use crate::{Point, Ring};
use faultline_kit::{Lab, Setup};
use faultline_play_core::Session;
use faultline_sim::{Condition, Look, Scene, Time};

/// The width of the thumbnail's view box.
pub const WIDTH: i64 = 320;
/// The height of the thumbnail's view box.
pub const HEIGHT: i64 = 180;

/// The simulated time at which a lab is shown.
pub const BEGIN: Time = Time(600_000);

/// Maximum number of messages drawn.
const MESSAGES_MAX: usize = 12;

/// Returns the thumbnail of a lab at [`BEGIN`], or an empty string if the lab cannot start.
pub fn initial_picture(lab: &'static Lab) -> String {
    let Ok(mut session) = Session::new(Setup::new(lab, 1)) else { return String::new() };
    session.seek_time(BEGIN);
    picture(&session.scene())
}

/// Returns the thumbnail as an SVG file. A page can reference the file's content by the id `card`.
pub fn file(lab: &'static Lab) -> String {
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {WIDTH} {HEIGHT}\"><g id=\"card\">{}</g></svg>\n",
        initial_picture(lab)
    )
}

/// Draws a scene's links, messages and nodes.
pub fn picture(scene: &Scene) -> String {
    let ring = Ring::small(&scene.nodes, WIDTH as f64, HEIGHT as f64);
    let mut svg = String::from("<path stroke=\"var(--wire,#d3d1ca)\" d=\"");
    for tie in &ring.ties {
        let (x1, y1) = to_pixels(ring.at(tie.a));
        let (x2, y2) = to_pixels(ring.at(tie.b));
        append(&mut svg, format_args!("M{x1} {y1}L{x2} {y2}"));
    }

    svg.push_str("\"/>");
    for flight in scene.messages.iter().take(MESSAGES_MAX) {
        let message = &flight.message;
        let way = message.arrives_at.since(message.sent_at).us().max(1) as f64;
        let gone = scene.time.since(message.sent_at).us() as f64 / way;
        let at = ring.at(message.from).towards(ring.at(message.to), gone.clamp(0.15, 0.85));
        let (x, y) = to_pixels(at);
        let (x, y) = (x - 6, y - 4);
        append(
            &mut svg,
            format_args!(
                "<rect fill=\"var(--ink,#171a21)\" x=\"{x}\" y=\"{y}\" width=\"12\" height=\"8\" rx=\"4\"/>"
            ),
        );
    }

    let size = ring.radius as i64;
    for node in &scene.nodes {
        let fill = match (node.condition, node.view.look) {
            (Condition::Down, _) => "var(--sunken,#efede8)",
            (_, Look::Leader) => "var(--work,#2450d8)",
            (_, Look::Candidate) => "var(--doubt-fill,#f7bb3c)",
            (_, Look::Follower) => "var(--work-soft,#e4ebfe)",
            (_, Look::Client) => "var(--surface,#fff)",
            (_, Look::Server | Look::Store | Look::Relay) => "var(--surface,#fff)",
        };

        // Peers are round, while clients and servers are square.
        let round = match node.view.look {
            Look::Leader | Look::Candidate | Look::Follower => size,
            Look::Client | Look::Server | Look::Store | Look::Relay => size / 3,
        };
        let (x, y) = to_pixels(ring.at(node.id));
        let left = x - size;
        let top = y - size;

        let wide = 2 * size;
        append(
            &mut svg,
            format_args!(
                "<rect fill=\"{fill}\" stroke=\"var(--edge,#828792)\" stroke-width=\"1.5\" x=\"{left}\" y=\"{top}\" width=\"{wide}\" height=\"{wide}\" rx=\"{round}\""
            ),
        );

        svg.push_str(match node.view.look {
            Look::Candidate => " stroke-dasharray=\"4 3\"/>",
            Look::Leader
            | Look::Follower
            | Look::Client
            | Look::Server
            | Look::Store
            | Look::Relay => "/>",
        });

        if node.view.look == Look::Leader {
            draw_crown(&mut svg, x, y, size / 2);
        }
    }
    svg
}

/// Draws the leader's crown.
fn draw_crown(svg: &mut String, x: i64, y: i64, half: i64) {
    let left = x - half;
    let right = x + half;
    let high = y - half * 2 / 3;
    let low = y + half * 2 / 3;
    let a = x - half / 2;

    let b = x + half / 2;
    append(
        svg,
        format_args!(
            "<path fill=\"var(--on-solid,#fff)\" d=\"M{left} {high}L{a} {y}L{x} {high}L{b} {y}L{right} {high}V{low}H{left}Z\"/>"
        ),
    );
}

fn to_pixels(at: Point) -> (i64, i64) {
    (at.x as i64, at.y as i64)
}

fn append(svg: &mut String, part: std::fmt::Arguments<'_>) {
    // Writing to a `String` cannot fail.
    let _ = svg.write_fmt(part);
}
