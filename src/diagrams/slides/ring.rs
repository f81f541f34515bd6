//! Draws a ring for a slide: the nodes with their roles and captions, the links, and the messages.

use std::f64::consts::TAU;
use std::rc::Rc;

use super::shapes::{Stroke, SvgWriter, TextStyle, literal_colour};
use crate::disc::{Content, Disc};
use crate::logs::{self, Logs, Shape};
use crate::{
    FlightPath, LABEL_FONT_SIZE, Point, Rect, Ring, Seat, SingleMessage, label_at, label_rect,
    line, link_notes, loss_label_and_fraction, loss_position, message_path, stage_label, traffic,
    zigzag,
};
use faultline_course::lesson::Spotlight;
use faultline_kit::Lab;
use faultline_picture::{Anchor, Paint, xywh};
use faultline_play::explain::names::words::SceneExt;
use faultline_sim::view::{Flight, SceneNode};
use faultline_sim::{Cause, Condition, Look, NodeId, Scene, Step, Time, Topic};

const WHITE: &str = "#ffffff";

/// The minimum fraction of its path at which a message is drawn. Messages that were just sent would otherwise overlap.
const MESSAGE_PROGRESS_MIN: f64 = 0.3;

fn text_style(size: f64, bold: bool, paint: Paint) -> TextStyle {
    TextStyle { size, bold, anchor: Anchor::Middle, colour: literal_colour(paint) }
}

/// Draws a scene just after a step, in an area of this size.
pub(super) fn draw_ring(
    lab: &Lab,
    scene: &Scene,
    size: (f64, f64),
    step: Option<&Rc<Step>>,
    spotlight: &Spotlight,
    out: &mut SvgWriter,
) {
    let ring = &Ring::with_logs(scene, size);
    let recent: Vec<Rc<Step>> = step.into_iter().cloned().collect();
    let scene = &with_messages_advanced(scene);
    let traffic = traffic(scene, ring, None, false, None, &recent);
    for &(a, b) in &spotlight.links {
        let (from, to) = line(ring, a, b);
        out.draw_line(&[from, to], (literal_colour(Paint::Doubt), 7.0, ""));
    }
    draw_links(scene, ring, out);
    for flow in &traffic.flows {
        let (a, b) = message_path(ring, flow.from, flow.to);
        out.draw_line(&[a, b], (literal_colour(Paint::Special), 7.0, ""));
    }

    let mut taken = traffic.taken.clone();
    for node in &scene.nodes {
        if let Some(seat) = ring.seat_of(node.id) {
            let disc = Disc::new(lab, scene, ring, node, seat, &mut taken);
            let radius = ring.radius_of(node.id);
            if spotlight.nodes.contains(&node.id) {
                let area = Rect::around(seat.at, radius + 9.0);
                out.draw_spotlight(area, corner_radius(node, radius + 9.0));
            }
            if disc.has_timer_arc {
                draw_timer(node, scene.time, seat.at, radius + (radius * 0.2).min(5.0), out);
            }
            draw_node(node, disc.content, seat.at, radius, out);
            draw_caption(node, seat, disc, out);
        }
    }

    if let Some(area) = ring.logs {
        draw_logs(scene, area, spotlight, out);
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

/// Returns the corner radius of a node's outline: a peer is a circle, and any other node a rounded square.
fn corner_radius(node: &SceneNode, radius: f64) -> f64 {
    let is_peer = matches!(node.view.look, Look::Leader | Look::Candidate | Look::Follower);
    if is_peer { radius } else { radius * 0.5 }
}

/// Draws the time left on a node's next timer, clockwise from the top.
fn draw_timer(node: &SceneNode, now: Time, at: Point, r: f64, out: &mut SvgWriter) {
    let Some(timer) = node.timers.iter().min_by_key(|it| it.due) else { return };
    let share = timer.due.since(now).us() as f64 / timer.due.since(timer.set_at).us().max(1) as f64;
    let angle = share.min(0.995) * TAU;
    let end = at.moved(r * libm::sin(angle), -r * libm::cos(angle));
    let is_large = u8::from(share > 0.5);
    let paint = if node.view.look == Look::Candidate { Paint::DoubtLine } else { Paint::Blue };

    out.draw_circle(at, r, "none", Some((literal_colour(Paint::Wire), 1.5, "")));
    out.draw_path(
        &format!(
            "M{:.1} {:.1}A{r:.1} {r:.1} 0 {is_large} 1 {:.1} {:.1}",
            at.x,
            at.y - r,
            end.x,
            end.y
        ),
        "none",
        Some((literal_colour(paint), 3.5, "")),
    );
}

fn draw_node(node: &SceneNode, content: Content, at: Point, r: f64, out: &mut SvgWriter) {
    let (fill, edge, ink) = match (node.condition, node.view.look) {
        (Condition::Down, _) => (Paint::PaleBad, Paint::Bad, Paint::BadInk),
        (Condition::Paused, _) => (Paint::Sunken, Paint::Bad, Paint::Ink),
        (Condition::Up, Look::Leader) => (Paint::Blue, Paint::Blue, Paint::OnBlue),
        (Condition::Up, Look::Candidate) => (Paint::Doubt, Paint::DoubtInk, Paint::Ink),
        (Condition::Up, _) => (Paint::Surface, Paint::Line, Paint::Ink),
    };

    let edge =
        (literal_colour(edge), 2.0, if node.condition == Condition::Paused { "3 4" } else { "" });
    out.draw_rect(Rect::around(at, r), corner_radius(node, r), literal_colour(fill), Some(edge));

    if node.condition == Condition::Down {
        let [top, bottom] =
            [1.0, -1.0].map(|side| Point { x: at.x + side * r * 0.26, y: at.y - side * r * 0.96 });
        out.draw_line(&zigzag(top, bottom, r * 0.16), edge);
    }

    let name_y = match content {
        Content::Empty => return,
        Content::Name | Content::Person => at.y,
        Content::Crown => {
            draw_crown(at.moved(0.0, -r * 0.4), r * 0.28, WHITE, out);
            at.y + r * 0.28
        }
        Content::CrownOnRim => {
            let centre = at.moved(0.0, -r - 1.0);
            out.draw_circle(centre, 7.0, literal_colour(Paint::Blue), Some((WHITE, 1.0, "")));
            draw_crown(centre, 4.0, WHITE, out);
            at.y
        }
        Content::Votes { has, needs } => {
            draw_votes(at.moved(0.0, r * 0.42), r, (has, needs), out);
            at.y - r * 0.14
        }
    };
    let size = (r * 0.52).max(12.0);
    let base = Point { y: name_y + 0.35 * size, ..at };
    out.draw_plain_text(base, text_style(size, true, ink), &node.id.to_string());
}

/// Draws a dot for each vote that a node of radius `r` needs, filled if it has that vote.
fn draw_votes(at: Point, r: f64, (has, needs): (u32, u32), out: &mut SvgWriter) {
    let ink = literal_colour(Paint::Ink);
    let pitch = r * (1.4 / f64::from(needs)).min(0.32);
    for index in 0..needs {
        let x = pitch * (f64::from(index) - f64::from(needs - 1) / 2.0);
        let fill = if index < has { ink } else { "none" };
        out.draw_circle(at.moved(x, 0.0), pitch * 0.34, fill, Some((ink, 1.0, "")));
    }
}

fn draw_caption(node: &SceneNode, seat: &Seat, disc: Disc, out: &mut SvgWriter) {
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

fn draw_logs(scene: &Scene, area: Rect, spotlight: &Spotlight, out: &mut SvgWriter) {
    let logs = Logs::of(scene);
    let size = (area.width(), area.height());
    if spotlight.element_names.iter().any(|name| name == Spotlight::LOGS) {
        let entries = logs::entries_area(&logs, size).inset(-3.0);
        out.draw_spotlight(entries.moved(area.left, area.top), 9.0);
    }

    let place = |at: Point| at.moved(area.left, area.top);
    for shape in logs::shapes(&logs, size, &spotlight.nodes) {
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
