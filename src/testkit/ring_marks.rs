//! The ring as marks, so that assertions can look at a lab without a picture of its own.
//!
//! Like the page, this module renders the [`Disc`]s, the traffic and the shapes of the logs that `faultline_diagrams` lays
//! out. It leaves out links, flows, status icons and the traces of delivered messages.
//!
//! | place | content |
//! |---|---|
//! | `n1`, `c1` | the node's disc, its id, crown or person, and its caption |
//! | `timer 1`, `votes 1` | the arc around n1, and a box for each vote that n1 has or needs |
//! | `message` | a box for each message in flight, and its label |
//! | `crack` | the border of a partition, and the sizes of its sides |
//! | `solid entries 1`, `dashed entries 1`, `struck entries 1` | the boxes in n1's log, and the writes in them |
//! | `terms 1` | the terms in those boxes, if they have room |
//! | `logs` | the rest of the table |

use std::f64::consts::TAU;

use faultline_diagrams::disc::{Content, Disc};
use faultline_diagrams::logs::{Logs, PART_NAME, Shape, shapes_by_row};
use faultline_diagrams::{FlightPath, LABEL_FONT_SIZE, Ring, label_rect, traffic};
use faultline_kit::Lab;
use faultline_picture::{
    Anchor, Box, Emblem, Glyph, Key, Mark, MarkShape, Paint, Point, Rect, arc_points, zigzag,
};
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Look, NodeId, Scene, Time, Topic};

/// Lays out a scene as the lab's page does.
pub(crate) fn ring(scene: &Scene, size: (f64, f64)) -> Ring {
    let empty = Ring::new(&[], 0.0, 0.0, 1.0);
    empty.relayout(scene, size, 1.0, true).expect("the size has changed")
}

/// Returns the marks of a paused scene.
pub(crate) fn marks(lab: &Lab, scene: &Scene, ring: &Ring) -> Vec<Mark> {
    let mut marks = Marks::default();
    marks.add_crack(ring);
    if let Some(area) = ring.logs {
        marks.add_logs(&Logs::of(scene), area);
    }

    let mut taken = Vec::new();
    for node in &scene.nodes {
        let Some(seat) = ring.seat_of(node.id) else { continue };
        let disc = Disc::new(lab, scene, ring, node, seat, &mut taken);
        let body = Rect::around(seat.at, ring.radius_of(node.id));
        marks.add_node(node, &disc, body);
        if disc.has_timer_arc {
            marks.add_timer_arc(node, body, scene.time);
        }
    }

    marks.add_messages(scene, ring);
    marks.0
}

/// Returns the areas that the page can highlight: the nodes and the logs.
pub(crate) fn areas(ring: &Ring) -> Vec<(Key, Rect)> {
    let nodes = ring.seats.iter().map(|seat| (Key::node(seat.id), ring.boxes(seat)[0]));
    nodes.chain(ring.logs.map(|area| (Key(PART_NAME, 0), area))).collect()
}

fn key_of(name: &'static str, node: NodeId) -> Key {
    Key(name, node.number().into())
}

#[derive(Default)]
struct Marks(Vec<Mark>);

impl Marks {
    fn add_crack(&mut self, ring: &Ring) {
        let key = Key("crack", 0);
        for &(from, to) in &ring.borders {
            self.line(key, zigzag(from, to, 11.0), Paint::Bad, 3.0);
        }
        for region in &ring.regions {
            self.centred_text(key, region.label, 14.0, Paint::Soft, &region.text);
        }
    }

    fn add_node(&mut self, node: &SceneNode, disc: &Disc, body: Rect) {
        let key = Key::node(node.id);
        let (fill, edge, ink) = match (node.condition, node.view.look) {
            (Condition::Down, _) => (Paint::PaleBad, Paint::Bad, Paint::BadInk),
            (Condition::Paused, _) => (Paint::Sunken, Paint::Line, Paint::Ink),
            (Condition::Up, Look::Leader) => (Paint::Blue, Paint::None, Paint::OnBlue),
            (Condition::Up, Look::Candidate) => (Paint::Doubt, Paint::None, Paint::OnBright),
            (Condition::Up, _) => (Paint::Surface, Paint::Line, Paint::Ink),
        };
        self.pill(key, body, fill, edge);

        let centre = body.centre();
        let radius = body.width() / 2.0;
        match disc.content {
            Content::Empty | Content::Name => {}
            Content::Person => self.icon(key, centre, radius, Emblem::Person, ink),
            Content::Crown => self.icon(key, body.at(0.5, 0.2), radius * 0.56, Emblem::Crown, ink),
            Content::CrownOnRim => {
                self.pill(key, Rect::around(body.at(0.5, 0.0), 7.0), Paint::Blue, Paint::None);
                self.icon(key, body.at(0.5, 0.0), 9.0, Emblem::Crown, Paint::OnBlue);
            }
            Content::Votes { has, needs } => {
                for vote in 0..needs {
                    let at = body.at(f64::from(vote + 1) / f64::from(needs + 1), 0.75);
                    let fill = if vote < has { ink } else { Paint::None };
                    self.pill(key_of("votes", node.id), Rect::around(at, radius * 0.1), fill, ink);
                }
            }
        }

        if !matches!(disc.content, Content::Empty | Content::Person) {
            let size = (radius * 0.52).max(12.0);
            self.centred_text(key, centre.moved(0.0, size * 0.36), size, ink, &node.id.to_string());
        }
        for line in &disc.caption_lines {
            let style = (line.size, line.is_title, line.anchor);
            self.text(key, line.at, style, line.paint, &line.text);
        }
        if let Some(label) = &disc.label {
            self.centred_text(key, centre.moved(0.0, label.below), 13.0, Paint::Ink, &label.text);
        }
    }

    fn add_timer_arc(&mut self, node: &SceneNode, body: Rect, now: Time) {
        let Some(timer) = node.timers.iter().min_by_key(|timer| timer.due) else { return };
        let whole = timer.due.since(timer.set_at).us().max(1) as f64;
        let left = timer.due.since(now).us() as f64 / whole;

        let radius = body.width() / 2.0 + 4.0;
        let arc = arc_points(body.centre(), (radius, radius), -TAU / 4.0, TAU * (left - 0.25));
        self.line(key_of("timer", node.id), arc, Paint::Special, 4.0);
    }

    fn add_messages(&mut self, scene: &Scene, ring: &Ring) {
        for single in traffic(scene, ring, None, false, None, &[]).singles {
            let flight = scene.messages.iter().find(|it| it.message.id == single.id);
            let flight = flight.expect("the traffic is the scene's");
            let at = FlightPath::in_scene(flight, ring, scene).position_at(scene.time, false);

            let key = Key("message", single.id.0);
            let is_election = single.topic == Topic::Election;
            let paint = if is_election { Paint::Doubt } else { Paint::Blue };
            let fill = if single.is_reply { Paint::Surface } else { paint };
            if single.tag.is_empty() {
                self.pill(key, Rect::around(at, 6.0), fill, paint);
                continue;
            }

            let ink = if fill == Paint::Blue { Paint::OnBlue } else { Paint::Ink };
            self.pill(key, label_rect(at, &single.tag, 1.0), fill, paint);
            self.centred_text(key, at.moved(0.0, 5.0), LABEL_FONT_SIZE, ink, &single.tag);
        }
    }

    fn add_logs(&mut self, logs: &Logs, area: Rect) {
        let rows = shapes_by_row(logs, (area.width(), area.height()), &[]);
        let owners = logs.table.rows.iter().map(|row| row.node.number().into());
        for (shapes, number) in rows.into_iter().zip([0].into_iter().chain(owners).chain([0])) {
            self.add_log_row(shapes, number, area);
        }
    }

    fn add_log_row(&mut self, shapes: Vec<Shape>, number: u64, table: Rect) {
        let place = |at: Point| at.moved(table.left, table.top);
        let rest = Key(PART_NAME, number);

        // A cell's texts follow the cell.
        let mut cell: Option<(Key, Rect)> = None;
        for shape in shapes {
            let enclosing = |at: Point| cell.filter(|it| it.1.overlaps(&Rect::around(at, 0.0)));
            match shape {
                Shape::Cell { area, fill, edge } => {
                    let name = match edge {
                        None => "solid entries",
                        Some(Paint::Bad) => "struck entries",
                        Some(_) => "dashed entries",
                    };
                    let key = Key(name, number);
                    cell = Some((key, area));

                    let plain = Box::new(area.width(), area.height(), fill, edge.unwrap_or(fill));
                    let shape = MarkShape::Box(Box { dashed: edge.is_some(), ..plain });
                    self.add(key, place(area.at(0.0, 0.0)), shape);
                }
                Shape::Command { at, size, paint, text } => {
                    let key = enclosing(at).map_or(rest, |(key, _)| key);
                    self.centred_text(key, place(at), size, paint, &text);
                }
                Shape::Text { at, size, is_bold, anchor, paint, text } => {
                    let key = enclosing(at).map_or(rest, |_| Key("terms", number));
                    self.text(key, place(at), (size, is_bold, anchor), paint, &text);
                }
                Shape::Line { from, to, paint } => {
                    let key = enclosing(from).map_or(rest, |(key, _)| key);
                    self.line(key, vec![place(from), place(to)], paint, 1.5);
                }
                Shape::Crown { centre } => {
                    self.icon(rest, place(centre), 15.0, Emblem::Crown, Paint::Blue);
                }
            }
        }
    }

    fn pill(&mut self, key: Key, area: Rect, fill: Paint, edge: Paint) {
        let plain = Box::new(area.width(), area.height(), fill, edge);
        self.add(key, area.at(0.0, 0.0), MarkShape::Box(Box { round: area.height(), ..plain }));
    }

    fn icon(&mut self, key: Key, centre: Point, size: f64, emblem: Emblem, paint: Paint) {
        let at = centre.moved(-size / 2.0, -size / 2.0);
        self.add(key, at, MarkShape::Glyph { glyph: Glyph::Emblem(emblem), size, paint });
    }

    fn line(&mut self, key: Key, through: Vec<Point>, paint: Paint, thick: f64) {
        let at = through[0];
        self.add(key, at, MarkShape::Line { through, paint, thick, dashed: false, arrow: false });
    }

    fn centred_text(&mut self, key: Key, at: Point, size: f64, paint: Paint, text: &str) {
        self.text(key, at, (size, false, Anchor::Middle), paint, text);
    }

    fn text(&mut self, key: Key, at: Point, style: (f64, bool, Anchor), paint: Paint, text: &str) {
        let (size, bold, anchor) = style;
        self.add(
            key,
            at,
            MarkShape::Text {
                text: text.into(),
                fitting: faultline_picture::Fitting::NONE,
                size,
                bold,
                paint,
                anchor,
            },
        );
    }

    fn add(&mut self, key: Key, at: Point, ink: MarkShape) {
        let index = self.0.iter().filter(|mark| mark.key.0 == key).count() as u16;
        self.0.push(Mark { key: (key, index), at, ink });
    }
}
