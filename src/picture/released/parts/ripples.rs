//! The members of a cluster, and the spread of an update about one member, drawn as one ripple per hop.

use std::f64::consts::{PI, TAU};

use faultline_kit::scene::{SceneExt, partition_groups};
use faultline_sim::stage::{Key, Ripples, Route, Sign, Stroke, Tone, Wire};
use faultline_sim::{Condition, NodeId, Scene, Value};

use crate::canvas::{Canvas, Pen};
use crate::mark::Anchor;
use crate::palette::Paint;
use crate::released::frame::{Frame, UNLIMITED_HEIGHT_SLACK};
use crate::style::Style;
use crate::text_metrics;
use crate::{Point, Rect, zigzag};

/// Maximum number of members that are arranged in a circle while no update is spreading.
const MAX_MEMBERS_IN_CIRCLE: usize = 14;
/// Maximum number of messages that are drawn.
const DRAWN_MESSAGES_MAX: usize = 16;
/// Maximum number of members that fit into a portrait picture without crowding.
const MAX_MEMBERS_WITHOUT_CROWDING: usize = 24;
/// Width of the captions beside the groups of an upright picture, in pixels.
const CAPTION_GUTTER_WIDTH: f64 = 88.0;

/// Returns each member's side of a partition, or nothing if any link between two sides is intact.
fn separated_sides(scene: &Scene) -> Vec<(NodeId, char)> {
    let sides = partition_groups(scene);
    let is_separated =
        |a: &(NodeId, char)| sides.iter().all(|b| a.1 == b.1 || scene.is_cut(a.0, b.0));
    if sides.len() == scene.nodes.len() && sides.iter().all(is_separated) {
        sides
    } else {
        Vec::new()
    }
}

/// Returns whether any running member considers `member` failed.
fn is_declared_failed(scene: &Scene, member: NodeId) -> bool {
    let name = member.to_string();
    let running = scene.nodes.iter().filter(|it| it.condition == Condition::Up);
    running
        .flat_map(|it| &it.beliefs)
        .any(|it| it.about == name && matches!(it.believes, Value::Word("failed")))
}

/// Returns whether `member` is suspected by a running member that has not itself been declared failed.
fn is_suspected(scene: &Scene, member: NodeId) -> bool {
    let running = scene.nodes.iter().filter(|it| it.condition == Condition::Up);
    running.filter(|it| !is_declared_failed(scene, it.id)).flat_map(|it| &it.view.fields).any(
        |it| {
            it.name == "suspects"
                && matches!(&it.value, Value::Nodes(nodes) if nodes.contains(&member))
        },
    )
}

impl<'a> Style<'a> {
    pub(super) fn ripples_frame(self, ripples: &'a Ripples) -> Frame<'a> {
        let (width, height) = self
            .by_orientation((self.scaled(900.0), self.scaled(380.0)), (self.scaled(400.0), 340.0));
        Frame::fixed(width, height)
            .fill_width(8.0)
            .with_height_slack(UNLIMITED_HEIGHT_SLACK)
            .with_background(move |canvas, area| {
                match &ripples.subject {
                    Some(subject) => canvas.draw_spreading_update(ripples, subject, area),
                    None => canvas.draw_idle_cluster(&ripples.rest, area),
                }
                canvas.draw_gossip();
            })
    }
}

impl Canvas<'_> {
    /// Returns whether the members are so close together that signs and messages would cover them.
    fn is_crowded(&self) -> bool {
        self.style.is_upright && self.style.scene.nodes.len() > MAX_MEMBERS_WITHOUT_CROWDING
    }

    /// Returns the slice of an area between the fractions `from` and `to` of its length, measured in the direction in
    /// which the update spreads.
    fn slice_along_flow(&self, area: Rect, from: f64, to: f64) -> Rect {
        if self.style.is_upright {
            Rect { top: area.at(0.0, from).y, bottom: area.at(0.0, to).y, ..area }
        } else {
            Rect { left: area.at(from, 0.0).x, right: area.at(to, 0.0).x, ..area }
        }
    }

    /// Writes a caption at the top of an area, and returns the remaining area.
    fn draw_caption(&mut self, text: &str, tone: Tone, area: Rect) -> Rect {
        let font = self.style.label_font(tone);
        let lines = text_metrics::wrap_lines(text, font.size, true, area.width() - 8.0);
        let rows = if area.width() > font.size * 16.0 { lines.len() } else { lines.len().max(2) };
        let top = area.top + self.scaled(6.0);
        for (index, line) in lines.iter().enumerate() {
            self.try_draw_text(
                Point { y: top + (index as f64 + 0.5) * font.line_height(), ..area.centre() },
                line,
                font,
                area,
            );
        }

        Rect { top: top + rows as f64 * font.line_height(), ..area }
    }

    /// Writes the caption of a group of members, and returns the area for the members. In an upright picture the caption
    /// is beside the group, because the wires come from above.
    fn draw_group_caption(&mut self, text: &str, tone: Tone, area: Rect) -> Rect {
        if !self.style.is_upright {
            return self.draw_caption(text, tone, area);
        }
        let edge = area.left + CAPTION_GUTTER_WIDTH;
        self.draw_caption(text, tone, Rect { right: edge, ..area });
        Rect { left: edge, ..area }
    }

    /// Draws the members while no update is spreading. Each side of a partition is drawn separately.
    fn draw_idle_cluster(&mut self, (nodes, text): &(Vec<NodeId>, String), area: Rect) {
        let area = self.draw_caption(text, Tone::Quiet, area);
        let sides = separated_sides(self.style.scene);
        let side =
            |node: &NodeId| sides.iter().find(|(id, _)| id == node).map(|(_, letter)| *letter);
        let mut nodes = nodes.clone();
        nodes.sort_by_key(side);

        let groups: Vec<&[NodeId]> = nodes.chunk_by(|a, b| side(a) == side(b)).collect();
        for (index, group) in groups.iter().enumerate() {
            let room = self.slice_along_flow(
                area,
                index as f64 / groups.len() as f64,
                (index + 1) as f64 / groups.len() as f64,
            );

            if index > 0 {
                let end = if self.style.is_upright { room.at(1.0, 0.0) } else { room.at(0.0, 1.0) };
                self.draw_polyline(
                    &zigzag(room.at(0.0, 0.0), end, self.scaled(7.0)),
                    Pen::new(Paint::Bad, 3.0),
                );
            }

            if group.len() > MAX_MEMBERS_IN_CIRCLE {
                self.scatter_members(group, room, Tone::Plain, nodes.len());
                continue;
            }

            let radius = self
                .scaled(40.0)
                .min(room.width().min(room.height()) * 1.1 / group.len().max(6) as f64)
                .max(12.0);
            let ry = room.height() / 2.0 - radius - 6.0;
            let rx = (room.width() / 2.0 - radius - 10.0).min(ry * 2.0);
            let centre = |index: usize| {
                let angle = TAU * index as f64 / group.len() as f64 - PI / 2.0;
                room.centre().moved(rx * libm::cos(angle), ry * libm::sin(angle))
            };

            let scene = self.style.scene;
            for (index, &node) in group.iter().enumerate() {
                let at = centre(index);
                let tone = if is_declared_failed(scene, node) {
                    Tone::Seen
                } else if is_suspected(scene, node) {
                    Tone::Doubt
                } else {
                    Tone::Plain
                };

                self.draw_member(node, at, radius, tone);
                if !self.style.is_upright {
                    // Keep the labels of the probes off the member.
                    self.text_areas.push(Rect::around(at, radius * 0.9));
                }

                if tone == Tone::Seen {
                    self.draw_sign(at.moved(radius * 0.7, radius * 0.7), radius * 0.7, Sign::Seen);
                }
            }

            self.draw_cuts_between_members(group);
        }
    }

    /// Draws the cut links between members that have already been placed.
    fn draw_cuts_between_members(&mut self, members: &[NodeId]) {
        let scene = self.style.scene;
        for (index, &node) in members.iter().enumerate() {
            let is_cut = |it: &&NodeId| scene.is_cut(node, **it) || scene.is_cut(**it, node);
            for &other in members[index + 1..].iter().filter(is_cut) {
                let spots = [node, other].map(|it| self.bounds_of(Key::node(it)));
                let [Some(from), Some(to)] = spots else { continue };

                let a = from.symbol_area.centre();
                let b = to.symbol_area.centre();
                let gap = |spot: Rect| spot.width() / 2.0 / a.distance(b).max(1.0);
                let line = [a.towards(b, gap(from.symbol_area)), b.towards(a, gap(to.symbol_area))];
                self.paint_underneath(|canvas| {
                    canvas.draw_polyline(&line, Pen::thin(Paint::Bad).dashed(true))
                });

                // The label of a probe takes the middle of a link.
                let at = a.towards(b, 0.3);
                if self.is_area_free(Rect::around(at, 8.0)) {
                    self.draw_sign(at, 16.0, Sign::Cut);
                }
            }
        }
    }

    fn draw_spreading_update(
        &mut self,
        ripples: &Ripples,
        (subject, text): &(NodeId, String),
        area: Rect,
    ) {
        let all = self.style.scene.nodes.len();
        let is_upright = self.style.is_upright;
        // In a portrait picture, each group needs at least the height of its two-line caption, even if it has few
        // members.
        let least = if is_upright { 2.2 } else { 1.0 };
        let weight = |count: usize| if count == 0 { 0.0 } else { least + count as f64 / 9.0 };
        let first = if is_upright { 0.14 } else { 0.13 };
        let total = ripples.hops.iter().map(|hop| weight(hop.members.len())).sum::<f64>()
            + weight(ripples.rest.0.len());
        let ends = ripples.hops.iter().scan(first, |end, hop| {
            *end += (1.0 - first) * weight(hop.members.len()) / total;
            Some(*end)
        });
        let ends: Vec<f64> = ends.collect();

        ends.iter().rev().for_each(|end| self.draw_ripple(area, *end));
        self.draw_update_subject(*subject, text, self.slice_along_flow(area, 0.0, first));
        let mut start = first;
        let is_crowded = self.is_crowded();
        for (hop, end) in ripples.hops.iter().zip(ends) {
            let room = self.draw_group_caption(
                &hop.title,
                Tone::Seen,
                self.slice_along_flow(area, start, end),
            );

            self.scatter_members(
                &hop.members.iter().map(|(node, _)| *node).collect::<Vec<_>>(),
                room,
                Tone::Seen,
                all,
            );

            let arrow = |(node, from): &(NodeId, Option<NodeId>)| {
                let wire = match from {
                    Some(from) => Wire::new(*from, *node, Stroke::Arrow, Tone::Seen),
                    None => Wire::new(*node, *subject, Stroke::Dashed, Tone::Quiet)
                        .sign((!is_crowded).then_some(Sign::Wrong)),
                };
                (wire.route(Route::Straight), None)
            };
            self.wires.extend(hop.members.iter().map(arrow));
            start = end;
        }

        if !ripples.rest.0.is_empty() {
            let room = self.draw_group_caption(
                &ripples.rest.1,
                Tone::Quiet,
                self.slice_along_flow(area, start, 1.0),
            );
            self.scatter_members(&ripples.rest.0, room, Tone::Plain, all);
        }

        if all <= MAX_MEMBERS_IN_CIRCLE && separated_sides(self.style.scene).is_empty() {
            let members: Vec<NodeId> = self.style.scene.nodes.iter().map(|it| it.id).collect();
            self.draw_cuts_between_members(&members);
        }
    }

    /// Draws the member that an update is about, with its caption.
    fn draw_update_subject(&mut self, subject: NodeId, text: &str, area: Rect) {
        let radius = (area.width().min(area.height()) * 0.38).min(self.scaled(60.0));
        self.draw_member(subject, area.centre(), radius, Tone::Plain);
        let tone =
            if self.style.is_node_down(Key::node(subject)) { Tone::Bad } else { Tone::Plain };
        if self.style.is_upright {
            let font = self.style.label_font(tone);
            self.draw_text(area.centre().moved(radius + 8.0, 0.0), text, font, Anchor::Start);
        } else {
            self.draw_caption(text, tone, Rect { top: area.centre().y + radius, ..area });
        }
    }

    /// Tints an area from its start up to a curved edge at the fraction `end`. The ripples overlap, so the innermost
    /// one is the darkest.
    fn draw_ripple(&mut self, area: Rect, end: f64) {
        let is_upright = self.style.is_upright;
        let point = |along: f64, across: f64| {
            if is_upright { area.at(across, along) } else { area.at(along, across) }
        };
        let front = (0..=20).map(|step| {
            let across = f64::from(step) / 20.0;
            point(
                if end > 0.999 { 1.0 } else { end + 0.012 - 0.1 * (across - 0.5) * (across - 0.5) },
                across,
            )
        });

        let outline: Vec<Point> =
            [point(0.0, 1.0), point(0.0, 0.0)].into_iter().chain(front).collect();
        self.draw_polygon(&outline, Paint::Seen, Pen::NONE, 0.055);
    }

    /// Distributes members evenly over an area, in staggered lines perpendicular to the direction in which the update
    /// spreads.
    fn scatter_members(&mut self, nodes: &[NodeId], area: Rect, tone: Tone, all: usize) {
        let is_upright = self.style.is_upright;
        let (depth, breadth) =
            if is_upright { (area.height(), area.width()) } else { (area.width(), area.height()) };
        let largest = self
            .scaled(if all > 30 {
                22.0
            } else if all > 12 {
                26.0
            } else {
                34.0
            })
            .max(12.0);

        let count = nodes.len().max(1);
        let size = |lines: usize| {
            (depth / lines as f64).min(breadth / (count.div_ceil(lines) as f64 + 0.5)) * 0.44
        };

        let best = (1..=count).max_by(|a, b| size(*a).total_cmp(&size(*b))).unwrap_or(1);
        let lines = if tone == Tone::Plain {
            best
        } else {
            (1..=count).find(|lines| size(*lines) >= largest).unwrap_or(best)
        };

        let each = count.div_ceil(lines);
        for (index, node) in nodes.iter().enumerate() {
            let line = index % lines;
            let stagger = if lines > 1 { 0.5 } else { 0.0 };
            let across = ((index / lines) as f64 + 0.5 + stagger * (line % 2) as f64)
                / (each as f64 + stagger);
            let along = (line as f64 + 0.5) / lines as f64;
            let at = if is_upright { area.at(across, along) } else { area.at(along, across) };
            self.draw_member(*node, at, size(lines).min(largest), tone);
        }
    }

    /// Draws the newest messages between the members.
    fn draw_gossip(&mut self) {
        let most = if self.is_crowded() { DRAWN_MESSAGES_MAX / 4 } else { DRAWN_MESSAGES_MAX };
        for flight in self.style.scene.messages.iter().rev().take(most) {
            let spots = [flight.message.from, flight.message.to]
                .map(|node| self.bounds_of(Key::node(node)));
            let [Some(from), Some(to)] = spots else { continue };

            let a = from.symbol_area.centre();
            let b = to.symbol_area.centre();
            let distance = a.distance(b).max(1.0);
            let path = [
                a.towards(b, from.symbol_area.width() / 2.0 / distance),
                b.towards(a, to.symbol_area.width() / 2.0 / distance),
            ];

            self.with_key(Key("trail", flight.message.id.0), |canvas| {
                canvas.paint_underneath(|canvas| {
                    canvas.draw_polyline(&path, Pen::new(Paint::Wire, 1.2))
                })
            });
            self.draw_message(flight, &path, true, false);
        }
    }
}
