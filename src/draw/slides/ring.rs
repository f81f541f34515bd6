//! Nodes on a ring as a picture: who they are, what they believe, and the messages between them.

use std::rc::Rc;

use super::shapes::{Edge, Letters, Shapes};
use crate::stage::Anchor;
use crate::{
    ARRIVED_AT, Detail, Newest, NodeCard, Point, Rect, Ring, Seat, Side, StripEntry, flight_at,
    in_brief, label_at, label_of_node, line, link_notes, loss_at, pill_half, tag, traffic, way,
};
use faultline_play::words::{SceneExt, cropped, kind_words, role_badge};
use faultline_sim::view::{Envelope, Flight, SceneNode};
use faultline_sim::{Cause, Condition, Look, NodeId, Scene, Step, Time};

const INK: &str = "#1a1a1a";
const SOFT: &str = "#4b5159";
const WHITE: &str = "#ffffff";
const LINK: &str = "#b4bac3";
const FAULT: &str = "#d55e00";
const LEADER: &str = "#0072b2";
const ACCENT: &str = "#0a5f96";
const DOWN: &str = "#d9dce0";

const WORDS: Letters = Letters { size: 12.5, bold: false, anchor: Anchor::Middle, colour: INK };

/// The width of an entry of a log.
const CELL: f64 = 14.0;

/// A message has come at least so far on its way. Those that were sent just now would lie on each other.
const GONE: f64 = 0.3;

/// A scene as it is after a step. The ring is made for it, at the usual text size.
pub(super) fn draw(scene: &Scene, ring: &Ring, step: Option<&Rc<Step>>, out: &mut Shapes) {
    let recent: Vec<Rc<Step>> = step.into_iter().cloned().collect();
    let sent = scene;
    let scene = &on_their_way(scene);
    let traffic = traffic(scene, ring, None, false, None, &recent);
    links(scene, ring, out);
    for flow in &traffic.flows {
        let (a, b) = way(ring, flow.from, flow.to);
        out.line(&[a, b], ("#bcd3e3", 7.0, ""));
    }
    let mut taken = traffic.taken.clone();
    for node in &scene.nodes {
        if let Some(seat) = ring.seat_of(node.id) {
            self::node(scene, node, seat, ring, &mut taken, out);
        }
    }
    for it in &traffic.pills {
        let (fill, ink) = if it.losing { (WHITE, INK) } else { (INK, WHITE) };
        pill(it.at, it.half, &it.words, (fill, ink), out);
    }
    // Of what was sent to several at once, one bears the name.
    let mut named: Vec<(NodeId, &'static str, Time)> = Vec::new();
    for single in &traffic.singles {
        let is_it = |flight: &&Flight| flight.message.id == single.id;
        let flights = (scene.messages.iter().find(is_it), sent.messages.iter().find(is_it));
        let (Some(flight), Some(Flight { message, .. })) = flights else { continue };
        let at = flight_at(flight, ring, scene.time, false);
        match single.tag.is_empty() {
            true => out.circle(at, 5.0, INK, None),
            false => pill(at, pill_half(&single.tag), &single.tag, (INK, WHITE), out),
        }
        let name = (message.from, message.kind, message.sent_at);
        if let Some(label) = &single.label
            && !named.contains(&name)
        {
            out.clear_text(Point { y: at.y + label.below, ..at }, WORDS, &label.text);
            named.push(name);
        }
    }
    match step.map(|step| &step.cause) {
        Some(Cause::Deliver(message)) => arrival(message, ring, &taken, out),
        Some(Cause::Undelivered { message, why }) => {
            let (word, share) = loss_at(*why);
            let (from, to) = way(ring, message.from, message.to);
            let at = from.towards(to, share);
            out.circle(at, 12.0, WHITE, Some((FAULT, 2.5, "")));
            cross(at, 5.0, (FAULT, 3.0, ""), out);
            if let Some(label) =
                label_at(ring, at, format!("{} {word}", kind_words(message)), &taken)
            {
                out.clear_text(Point { y: at.y + label.below, ..at }, WORDS, &label.text);
            }
        }
        Some(Cause::Start | Cause::Timer(_) | Cause::Input { .. } | Cause::Held(_)) | None => {}
    }
}

/// The scene with messages that were sent earlier, so that each is [`GONE`] so far.
fn on_their_way(scene: &Scene) -> Scene {
    let mut scene = scene.clone();
    for Flight { message, .. } in &mut scene.messages {
        let (now, arrives) = (scene.time.0 as f64, message.arrives_at.0 as f64);
        let latest = ((now - GONE * arrives) / (1.0 - GONE)).max(0.0);
        message.sent_at = message.sent_at.min(Time(latest as u64));
    }
    scene
}

// ---- links and messages ----

/// The links of the ring, and every other one that is cut.
fn links(scene: &Scene, ring: &Ring, out: &mut Shapes) {
    let mut pairs: Vec<(NodeId, NodeId)> = ring.ties.iter().map(|tie| (tie.a, tie.b)).collect();
    for link in scene.links.iter().filter(|link| link.cut) {
        if !pairs.contains(&(link.from, link.to)) && !pairs.contains(&(link.to, link.from)) {
            pairs.push((link.from, link.to));
        }
    }
    for (a, b) in pairs {
        let (from, to) = line(ring, a, b);
        let cut = (scene.is_cut(a, b), scene.is_cut(b, a));
        if cut != (true, true) {
            out.line(&[from, to], (LINK, 1.5, if cut == (false, false) { "" } else { "5 6" }));
        }
        if cut.0 {
            stump(from, to, out);
        }
        if cut.1 {
            stump(to, from, out);
        }
    }
    for note in link_notes(scene, ring) {
        out.clear_text(note.at, WORDS, &note.text);
    }
}

/// What is left of a direction that is cut: it ends at a bar, halfway.
fn stump(from: Point, to: Point, out: &mut Shapes) {
    let length = from.distance(to).max(1.0);
    let end = from.towards(to, 0.5 - (5.0 / length).min(0.1));
    let (x, y) = ((to.y - from.y) / length * 9.0, (from.x - to.x) / length * 9.0);
    out.line(&[from, end], (FAULT, 2.5, ""));
    let bar = [Point { x: end.x + x, y: end.y + y }, Point { x: end.x - x, y: end.y - y }];
    out.line(&bar, (FAULT, 5.0, ""));
}

fn arrival(message: &Envelope, ring: &Ring, taken: &[Rect], out: &mut Shapes) {
    let (from, to) = way(ring, message.from, message.to);
    let at = from.towards(to, ARRIVED_AT);
    out.line(&[from, at], ("#9dbfd5", 2.5, ""));
    let tag = tag(message);
    pill(at, pill_half(&tag), &tag, (ACCENT, WHITE), out);
    if let Some(label) = label_at(ring, at, kind_words(message), taken) {
        out.clear_text(Point { y: at.y + label.below, ..at }, WORDS, &label.text);
    }
}

fn pill(
    at: Point,
    half: f64,
    words: &str,
    (fill, ink): (&'static str, &'static str),
    out: &mut Shapes,
) {
    let area = Rect { left: at.x - half, top: at.y - 9.5, right: at.x + half, bottom: at.y + 9.5 };
    out.rect(area, 9.5, fill, (fill == WHITE).then_some((FAULT, 2.0, "3 2")));
    let letters = Letters { size: 11.0, bold: true, colour: ink, ..WORDS };
    out.text(Point { y: at.y + 4.0, ..at }, letters, words);
}

fn cross(at: Point, arm: f64, edge: Edge, out: &mut Shapes) {
    let corner = |x: f64, y: f64| Point { x: at.x + x * arm, y: at.y + y * arm };
    out.line(&[corner(-1.0, -1.0), corner(1.0, 1.0)], edge);
    out.line(&[corner(1.0, -1.0), corner(-1.0, 1.0)], edge);
}

// ---- nodes ----

fn node(
    scene: &Scene,
    node: &SceneNode,
    seat: &Seat,
    ring: &Ring,
    taken: &mut Vec<Rect>,
    out: &mut Shapes,
) {
    let (at, r) = (seat.at, ring.radius);
    let (fill, ink) = match (node.condition, node.view.look) {
        (Condition::Down | Condition::Paused, _) => (DOWN, INK),
        (Condition::Up, Look::Leader) => (LEADER, WHITE),
        (Condition::Up, Look::Candidate) => ("#e69f00", INK),
        (Condition::Up, Look::Follower) => ("#8ccbf0", INK),
        (Condition::Up, Look::Client) => ("#e3e6ea", INK),
        (Condition::Up, Look::Server | Look::Store | Look::Relay) => ("#d5e8f5", INK),
    };
    let edge = match (node.condition, node.view.look) {
        (Condition::Down, _) => ("#6b6b6b", 2.0, ""),
        (Condition::Paused, _) => (INK, 2.0, "3 4"),
        (Condition::Up, Look::Candidate) => (INK, 3.0, "6 4"),
        (Condition::Up, _) => (INK, 2.0, ""),
    };
    match node.view.look {
        Look::Leader | Look::Candidate | Look::Follower => out.circle(at, r, fill, Some(edge)),
        // Who asks and who answers is no peer: a square.
        Look::Client | Look::Server | Look::Store | Look::Relay => {
            out.rect(Rect::around(at, r * 0.88), r * 0.2, fill, Some(edge));
        }
    }
    let badge = role_badge(node).and_then(|badge| in_brief(&badge));
    let size = (r * 0.5).max(13.0);
    let id = Letters { size, bold: true, colour: ink, ..WORDS };
    let roomy = r >= 22.0;
    let middle = if roomy || badge.is_none() { 0.35 * size } else { 0.0 };
    out.text(Point { y: at.y + middle, ..at }, id, &node.id.to_string());
    if let Some(badge) = &badge {
        let letters = Letters { size: (r * 0.31).clamp(9.5, 13.0), colour: ink, ..WORDS };
        out.text(Point { y: at.y + if roomy { r * 0.7 } else { 11.0 }, ..at }, letters, badge);
    }
    if node.condition == Condition::Up && node.view.look == Look::Leader {
        let half = if roomy { r * 0.28 } else { 8.0 };
        let high = if roomy { at.y - r * 0.55 } else { at.y - r - 4.0 };
        crown(Point { y: high, ..at }, half, if roomy { WHITE } else { LEADER }, out);
    }
    if node.condition == Condition::Down {
        cross(at, r * 0.7, ("#8a3d00", 2.5, ""), out);
        out.clear_text(Point { y: at.y + middle, ..at }, id, &node.id.to_string());
    }
    let card = NodeCard::new(scene, node);
    if ring.detail == Detail::Dots {
        let matter = match node.condition {
            Condition::Up => card.states.first(),
            Condition::Paused | Condition::Down => Some(&card.role),
        };
        if let Some(label) = matter.and_then(|words| label_of_node(ring, seat, words, taken)) {
            out.clear_text(Point { y: at.y + label.below, ..at }, WORDS, &label.text);
        }
        return;
    }
    words(node, seat, ring.detail, &card, out);
}

/// What stands beside a node.
fn words(node: &SceneNode, seat: &Seat, detail: Detail, card: &NodeCard, out: &mut Shapes) {
    let room = &seat.card;
    let (x, anchor) = match room.side {
        Side::Left => (room.left + room.width, Anchor::End),
        Side::Right => (room.left, Anchor::Start),
        Side::Above | Side::Below => (room.left + room.width / 2.0, Anchor::Middle),
    };
    let letters = (room.width / 7.5) as usize;
    let mut line = |y: f64, look: Letters, text: &str| {
        let look = Letters { anchor, ..look };
        out.clear_text(Point { x, y: room.top + y }, look, &cropped(text, letters));
    };
    let told = card.crown.is_some() || card.strip != Newest::Nothing;
    let third = match detail {
        Detail::Full => {
            line(13.0, Letters { size: 14.0, bold: true, ..WORDS }, &card.role);
            let third = told && room.height > 40.0;
            line(if third { 50.0 } else { 28.0 }, WORDS, &card.states.join(", "));
            third.then_some(18.0)
        }
        Detail::Belief => {
            line(13.0, WORDS, &card.word(node));
            (told && room.height > 30.0).then_some(18.0)
        }
        Detail::Words | Detail::Bare | Detail::Dots => {
            line(13.0, WORDS, &card.word(node));
            None
        }
    };
    let Some(below) = third else { return };
    let belief = card.crown.as_ref();
    let first = belief.map_or(0.0, |belief| 36.0 + belief.believes.len().min(6) as f64 * 8.4);
    let entries: &[StripEntry] = match &card.strip {
        Newest::Log(entries) => {
            let fitting = ((room.width - first) / CELL).max(1.0) as usize;
            &entries[entries.len().saturating_sub(fitting)..]
        }
        Newest::Nothing | Newest::Level { .. } | Newest::Levels(_) | Newest::State(_) => &[],
    };
    let whole = first + entries.len() as f64 * CELL;
    let left = match room.side {
        Side::Left => x - whole,
        Side::Right => x,
        Side::Above | Side::Below => x - whole / 2.0,
    };
    let top = room.top + below;
    if let Some(belief) = belief {
        let at = Point { x: left, y: top };
        believes(at, first - 4.0, &cropped(&belief.believes, 6), belief.right, out);
    }
    log(entries, Point { x: left + first, y: top }, out);
}

/// Whom a node takes for its leader, with a tick if that is so and a cross if it is not.
fn believes(at: Point, width: f64, whom: &str, right: bool, out: &mut Shapes) {
    let area = Rect { left: at.x, top: at.y, right: at.x + width, bottom: at.y + 18.0 };
    let edge = if right { ("#767d87", 1.2, "") } else { (FAULT, 2.0, "3 2") };
    out.rect(area, 9.0, WHITE, Some(edge));
    crown(Point { x: at.x + 10.0, y: at.y + 9.0 }, 5.0, INK, out);
    let letters = Letters { size: 11.0, bold: true, anchor: Anchor::Start, ..WORDS };
    out.text(Point { x: at.x + 18.0, y: at.y + 13.0 }, letters, whom);
    let (x, y) = (at.x + width - 9.0, at.y + 9.0);
    match right {
        true => {
            let tick = [(-4.0, 0.0), (-1.0, 3.0), (4.0, -3.5)];
            let tick = tick.map(|(along, down)| Point { x: x + along, y: y + down });
            out.line(&tick, ("#00714f", 2.2, ""));
        }
        false => cross(Point { x, y }, 3.5, ("#a84300", 2.2, ""), out),
    }
}

/// The last entries of a log by their terms: full if they are committed.
fn log(entries: &[StripEntry], at: Point, out: &mut Shapes) {
    for (place, entry) in entries.iter().enumerate() {
        let left = at.x + place as f64 * CELL;
        let area = Rect { left, top: at.y + 1.0, right: left + CELL - 1.0, bottom: at.y + 17.0 };
        let fill = if entry.committed { "#8ccbf0" } else { WHITE };
        out.rect(area, 0.0, fill, Some((SOFT, 1.0, "")));
        let letters = Letters { size: 11.0, ..WORDS };
        let middle = Point { x: left + (CELL - 1.0) / 2.0, y: at.y + 13.0 };
        out.text(middle, letters, &entry.term.to_string());
    }
}

/// The sign of who is in charge.
fn crown(at: Point, half: f64, fill: &str, out: &mut Shapes) {
    let (left, right, high, low) =
        (at.x - half, at.x + half, at.y - half * 0.67, at.y + half * 0.67);
    let (a, b) = (at.x - half / 2.0, at.x + half / 2.0);
    let d = format!(
        "M{left:.1} {high:.1}L{a:.1} {:.1}L{:.1} {high:.1}L{b:.1} {:.1}L{right:.1} {high:.1}V{low:.1}H{left:.1}z",
        at.y, at.x, at.y
    );
    out.path(&d, fill, None);
}
