//! Draws a ring for a slide: the nodes with their roles and captions, the links, and the messages.

use std::rc::Rc;

use super::shapes::{Stroke, SvgWriter, TextStyle, literal_colour};
use crate::disc::Disc;
use crate::logs::{self, Logs, Shape};
use crate::stage::{Anchor, Paint};
use crate::{
    Detail, FlightPath, LABEL_FONT_SIZE, Point, Rect, Ring, Seat, SingleMessage, label_at,
    label_rect, line, link_notes, loss_label_and_fraction, loss_position, message_path,
    stage_label, traffic, zigzag,
};
use faultline_kit::Lab;
use faultline_picture::xywh;
use faultline_play_core::explain::words::SceneExt;
use faultline_sim::view::{Flight, SceneNode};
use faultline_sim::{Cause, Condition, Look, NodeId, Scene, Step, Time, Topic};

const WHITE: &str = "#ffffff";

/// The minimum fraction of its path at which a message is drawn. Messages that were just sent would otherwise overlap.
const MESSAGE_PROGRESS_MIN: f64 = 0.3;

fn text_style(size: f64, bold: bool, paint: Paint) -> TextStyle {
    TextStyle { size, bold, anchor: Anchor::Middle, colour: literal_colour(paint) }
}

/// Draws a scene just after a step. `ring` must be this scene's layout at the default text size.
pub(super) fn draw_ring(
    lab: &Lab,
    scene: &Scene,
    ring: &Ring,
    step: Option<&Rc<Step>>,
    out: &mut SvgWriter,
) {
    let recent: Vec<Rc<Step>> = step.into_iter().cloned().collect();
    let scene = &with_messages_advanced(scene);
    let traffic = traffic(scene, ring, None, false, None, &recent);
    draw_links(scene, ring, out);
    for flow in &traffic.flows {
        let (a, b) = message_path(ring, flow.from, flow.to);
        out.draw_line(&[a, b], (literal_colour(Paint::Special), 7.0, ""));
    }

    let mut taken = traffic.taken.clone();
    for node in &scene.nodes {
        if let Some(seat) = ring.seat_of(node.id) {
            self::draw_node(node, seat, ring, out);
            draw_caption(lab, scene, node, seat, ring, &mut taken, out);
        }
    }

    if let Some(area) = ring.logs {
        draw_logs(scene, area, out);
    }

    for pill in &traffic.pills {
        out.draw_text_with_halo(
            Point { y: pill.at.y + 4.0, ..pill.at },
            text_style(12.0, true, Paint::Ink),
            &pill.words,
        );
    }

    for single in &traffic.singles {
        if let Some(flight) = scene.messages.iter().find(|flight| flight.message.id == single.id) {
            let at = FlightPath::in_scene(flight, ring, scene).position_at(scene.time, false);
            if single.has_trail() {
                draw_trail(single, at, out);
            }
            draw_message(single, at, out);
        }
    }

    if let Some(step) = step {
        draw_arrival_or_loss(&step.cause, ring, &taken, out);
    }
}

/// Returns the scene with its messages backdated, so that each has travelled at least [`MESSAGE_PROGRESS_MIN`] of its path.
fn with_messages_advanced(scene: &Scene) -> Scene {
    let mut scene = scene.clone();
    for Flight { message, .. } in &mut scene.messages {
        let now = scene.time.0 as f64;
        let arrives = message.arrives_at.0 as f64;
        let latest =
            ((now - MESSAGE_PROGRESS_MIN * arrives) / (1.0 - MESSAGE_PROGRESS_MIN)).max(0.0);
        message.sent_at = message.sent_at.min(Time(latest as u64));
    }
    scene
}

/// Draws the ring's links, any other links that are cut, and the borders of a partition.
fn draw_links(scene: &Scene, ring: &Ring, out: &mut SvgWriter) {
    let mut pairs: Vec<(NodeId, NodeId)> = ring.ties.iter().map(|tie| (tie.a, tie.b)).collect();
    for link in scene.links.iter().filter(|link| link.cut) {
        if !pairs.contains(&(link.from, link.to)) && !pairs.contains(&(link.to, link.from)) {
            pairs.push((link.from, link.to));
        }
    }

    let fault = (literal_colour(Paint::Bad), 3.0, "");
    for (a, b) in pairs.into_iter().filter(|(a, b)| !ring.are_in_different_regions(*a, *b)) {
        let (from, to) = line(ring, a, b);
        let is_cut = scene.is_cut(a, b) || scene.is_cut(b, a);
        out.draw_line(
            &[from, to],
            (literal_colour(Paint::Wire), 1.5, if is_cut { "2 7" } else { "" }),
        );

        if is_cut {
            let middle = from.towards(to, ring.path_fraction_at_cut(a, b));
            let [start, end] =
                [-13.0, 13.0].map(|by| crate::ring::offset_sideways(middle, (from, to), by));
            out.draw_line(&zigzag(start, end, 3.5), fault);

            let is_down = |id| scene.node(id).is_some_and(|it| it.condition == Condition::Down);
            if scene.is_cut(a, b) != scene.is_cut(b, a) && !is_down(a) && !is_down(b) {
                draw_open_direction(
                    middle,
                    if scene.is_cut(a, b) { (to, from) } else { (from, to) },
                    out,
                );
            }
        }
    }

    ring.borders.iter().for_each(|&(from, to)| out.draw_line(&zigzag(from, to, 10.0), fault));
    ring.regions.iter().for_each(|it| {
        out.draw_plain_text(it.label, text_style(13.0, false, Paint::Soft), &it.text)
    });
    for note in link_notes(scene, ring) {
        out.draw_text_with_halo(note.at, text_style(12.0, false, Paint::Ink), &note.text);
    }
}

/// Draws an arrow past a one-way cut, in the direction that still works.
fn draw_open_direction(cut: Point, way: (Point, Point), out: &mut SvgWriter) {
    let [tail, tip] = [way.0, way.1].map(|end| {
        let along = cut.towards(end, 20.0 / cut.distance(end).max(20.0));
        crate::ring::offset_sideways(along, way, 22.0)
    });
    let colour = literal_colour(Paint::Good);
    out.draw_line(&[tail, tip], (colour, 2.0, ""));
    out.draw_arrowhead(tail, tip, 9.0, colour);
}

fn topic_paint(topic: Topic) -> Paint {
    if topic == Topic::Election { Paint::Doubt } else { Paint::Blue }
}

fn draw_trail(single: &SingleMessage, at: Point, out: &mut SvgWriter) {
    let paint = topic_paint(single.topic);
    out.draw_line(
        &[single.way.0, at],
        (literal_colour(paint), if single.tag.is_empty() { 1.5 } else { 3.0 }, ""),
    );
}

fn draw_message(single: &SingleMessage, at: Point, out: &mut SvgWriter) {
    let paint = topic_paint(single.topic);
    if single.tag.is_empty() {
        out.draw_circle(at, 5.5, literal_colour(paint), None);
    } else {
        let ink = if single.is_reply || paint == Paint::Doubt { Paint::Ink } else { Paint::OnBlue };
        let fill = if single.is_reply { WHITE } else { literal_colour(paint) };
        out.draw_rect(
            label_rect(at, &single.tag, 1.0),
            14.0,
            fill,
            Some((literal_colour(paint), 1.5, "")),
        );

        out.draw_plain_text(
            Point { y: at.y + 5.0, ..at },
            text_style(LABEL_FONT_SIZE, true, ink),
            &single.tag,
        );
    }

    if let Some(label) = &single.label {
        out.draw_text_with_halo(
            Point { y: at.y + label.below, ..at },
            text_style(12.0, false, Paint::Ink),
            &label.text,
        );
    }
}

/// Draws the arrival or loss of the message that triggered the step.
fn draw_arrival_or_loss(cause: &Cause, ring: &Ring, taken: &[Rect], out: &mut SvgWriter) {
    let (Cause::Deliver(message) | Cause::Undelivered { message, .. }) = cause else { return };
    let (from, to) = message_path(ring, message.from, message.to);
    let label = stage_label(message, ring);
    let end = loss_position(cause, ring).unwrap_or(to);
    let paint = literal_colour(topic_paint(label.topic));
    out.draw_line(&[from, end], (paint, 3.0, ""));

    let (at, text) = if let Cause::Undelivered { why, .. } = cause {
        out.draw_circle(end, 10.0, literal_colour(Paint::Bad), None);
        draw_cross(end, 3.6, (WHITE, 2.2, ""), out);
        (end, loss_label_and_fraction(*why).0.into())
    } else {
        out.draw_arrowhead(from, to, 10.0, paint);
        (from.towards(to, 0.5), label.text.into())
    };

    if let Some(label) = label_at(ring, at, text, taken) {
        out.draw_text_with_halo(
            Point { y: at.y + label.below, ..at },
            text_style(12.0, false, Paint::Ink),
            &label.text,
        );
    }
}

fn draw_cross(at: Point, arm: f64, edge: Stroke, out: &mut SvgWriter) {
    let corner = |x: f64, y: f64| Point { x: at.x + x * arm, y: at.y + y * arm };
    out.draw_line(&[corner(-1.0, -1.0), corner(1.0, 1.0)], edge);
    out.draw_line(&[corner(1.0, -1.0), corner(-1.0, 1.0)], edge);
}

fn draw_node(node: &SceneNode, seat: &Seat, ring: &Ring, out: &mut SvgWriter) {
    let at = seat.at;
    let r = ring.radius_of(node.id);
    let (fill, edge, ink) = match (node.condition, node.view.look) {
        (Condition::Down, _) => (Paint::PaleBad, Paint::Bad, Paint::BadInk),
        (Condition::Paused, _) => (Paint::Sunken, Paint::Bad, Paint::Ink),
        (Condition::Up, Look::Leader) => (Paint::Blue, Paint::Blue, Paint::OnBlue),
        (Condition::Up, Look::Candidate) => (Paint::Doubt, Paint::DoubtInk, Paint::Ink),
        (Condition::Up, _) => (Paint::Surface, Paint::Line, Paint::Ink),
    };

    let edge =
        (literal_colour(edge), 2.0, if node.condition == Condition::Paused { "3 4" } else { "" });
    let is_peer = matches!(node.view.look, Look::Leader | Look::Candidate | Look::Follower);
    out.draw_rect(
        Rect::around(at, r),
        if is_peer { r } else { r * 0.5 },
        literal_colour(fill),
        Some(edge),
    );

    let size = (r * 0.52).max(12.0);
    let is_crowned = node.condition == Condition::Up && node.view.look == Look::Leader;
    let base = Point { y: at.y + if is_crowned { r * 0.5 } else { 0.35 * size }, ..at };
    if is_crowned {
        draw_crown(Point { y: at.y - r * 0.4, ..at }, r * 0.28, WHITE, out);
    }

    if node.condition == Condition::Down {
        let [top, bottom] =
            [1.0, -1.0].map(|side| Point { x: at.x + side * r * 0.26, y: at.y - side * r * 0.96 });
        out.draw_line(&zigzag(top, bottom, r * 0.16), edge);
    }

    if node.condition != Condition::Down || ring.detail == Detail::Dots {
        out.draw_plain_text(base, text_style(size, true, ink), &node.id.to_string());
    }
}

fn draw_caption(
    lab: &Lab,
    scene: &Scene,
    node: &SceneNode,
    seat: &Seat,
    ring: &Ring,
    taken: &mut Vec<Rect>,
    out: &mut SvgWriter,
) {
    let disc = Disc::new(lab, scene, ring, node, seat, taken);
    for line in disc.caption_lines {
        let look =
            TextStyle { anchor: line.anchor, ..text_style(line.size, line.is_title, line.paint) };
        out.draw_text_with_halo(line.at, look, &line.text);
    }

    if let Some(label) = disc.label {
        let paint = if node.condition == Condition::Up { Paint::Ink } else { Paint::BadInk };
        out.draw_text_with_halo(
            Point { y: seat.at.y + label.below, ..seat.at },
            text_style(12.0, false, paint),
            &label.text,
        );
    }
}

fn draw_logs(scene: &Scene, area: Rect, out: &mut SvgWriter) {
    let place = |at: Point| at.moved(area.left, area.top);
    for shape in logs::shapes(&Logs::of(scene), (area.width(), area.height()), &[]) {
        match shape {
            Shape::Cell { area: cell, fill, edge } => {
                let cell =
                    xywh(area.left + cell.left, area.top + cell.top, cell.width(), cell.height());
                let edge = edge.map(|it| (literal_colour(it), 1.5, "3 3"));
                out.draw_rect(cell, 7.0, literal_colour(fill), edge);
            }
            Shape::Command { at, size, paint, text } => {
                out.draw_plain_text(place(at), text_style(size, false, paint), &text);
            }
            Shape::Text { at, size, is_bold, anchor, paint, text } => {
                let style = TextStyle { anchor, ..text_style(size, is_bold, paint) };
                out.draw_plain_text(place(at), style, &text);
            }
            Shape::Line { from, to, paint } => {
                out.draw_line(&[place(from), place(to)], (literal_colour(paint), 1.5, ""));
            }
            Shape::Crown { centre } => {
                draw_crown(place(centre), 7.0, literal_colour(Paint::Blue), out)
            }
        }
    }
}

/// Draws the leader's crown.
fn draw_crown(at: Point, half: f64, fill: &str, out: &mut SvgWriter) {
    let left = at.x - half;
    let right = at.x + half;
    let high = at.y - half * 0.67;
    let low = at.y + half * 0.67;
    let a = at.x - half / 2.0;
    let b = at.x + half / 2.0;
    let d = format!(
        "M{left:.1} {high:.1}L{a:.1} {:.1}L{:.1} {high:.1}L{b:.1} {:.1}L{right:.1} {high:.1}V{low:.1}H{left:.1}z",
        at.y, at.x, at.y
    );
    out.draw_path(&d, fill, None);
}
