//! The lanes between a graph's groups, and their labels.

use faultline_kit::scene::SceneExt;
use faultline_sim::stage::{ClickAction, Edge, Graph, GraphSlot, Key, Tone};
use faultline_sim::{Condition, NodeId, tr};

use super::{BranchTone, PositionedSlot};
use crate::canvas::{Canvas, Pen};
use crate::cuts::Cut;
use crate::palette::{Paint, palette};
use crate::shapes::{point_along, s_curve};
use crate::{Point, Rect};

/// Maximum number of labels of one edge.
const LABELS_PER_EDGE_MAX: usize = 3;

/// Maximum number of individual messages drawn on one edge while the run is paused.
const MESSAGES_PER_EDGE_MAX: usize = 4;

/// The side of the smallest clickable area, in CSS pixels.
const MIN_CLICK_TARGET_SIZE: f64 = 24.0;

impl Canvas<'_> {
    /// Draws the lanes with their streams. Returns the path of each edge.
    pub(super) fn draw_graph_lanes(
        &mut self,
        graph: &Graph,
        placed: &[PositionedSlot<'_>],
        is_vertical: bool,
        branch_tone: BranchTone,
    ) -> Vec<Vec<Point>> {
        let port = |area: Rect, side: f64| {
            if is_vertical { area.at(0.5, side) } else { area.at(side, 0.5) }
        };
        let find = |id: NodeId| {
            placed.iter().find_map(|placed| match placed.slot {
                GraphSlot::Group(group) if group.id == id => Some((group, placed)),
                _ => None,
            })
        };

        let mut paths = Vec::new();
        for (index, edge) in graph.edges.iter().enumerate() {
            let (Some((_, from)), Some((group, to))) = (find(edge.from), find(edge.to)) else {
                paths.push(Vec::new());
                continue;
            };

            let mut trunk = vec![port(from.area, 1.0)];
            for lane in placed.iter().filter(|placed| *placed.slot == GraphSlot::Lane(index)) {
                trunk.extend(s_curve(
                    trunk[trunk.len() - 1],
                    port(lane.area, 0.0),
                    is_vertical,
                    12,
                ));
                trunk.push(port(lane.area, 1.0));
            }

            let path_to = |area: Rect| {
                [&trunk[..], &s_curve(trunk[trunk.len() - 1], port(area, 0.0), is_vertical, 16)]
                    .concat()
            };

            let is_only_edge = graph.edges.iter().filter(|other| other.to == edge.to).count() == 1;
            self.with_key(Key("edge", index as u64), |canvas| {
                // If the replicas are in a single column, draw a branch of the lane to each replica, to show how the
                // load is spread.
                if !is_vertical
                    && is_only_edge
                    && trunk.len() == 1
                    && to.columns() == 1
                    && group.cards.len() > 1
                {
                    for (index, card) in group.cards.iter().enumerate() {
                        canvas.draw_lane_between(
                            &path_to(to.card_area(index)),
                            (edge.from, card.node),
                            card.requests_per_second,
                            branch_tone(edge, &group.cards, card),
                        );
                    }
                } else {
                    canvas.draw_lane_between(
                        &path_to(to.area),
                        (edge.from, edge.to),
                        edge.calls_per_second,
                        edge.tone,
                    );
                }
            });

            paths.push(path_to(to.area));
        }
        paths
    }

    fn draw_lane_between(
        &mut self,
        path: &[Point],
        (from, to): (NodeId, NodeId),
        per_second: u64,
        tone: Tone,
    ) {
        let scene = self.style.scene;
        let replicas = |group: NodeId| scene.nodes.iter().filter(move |it| group.covers(it.id));
        // A cut that leaves some replicas connected is shown by badges on the other replicas.
        let is_cut = replicas(from).all(|caller| {
            replicas(to).all(|it| scene.is_cut(caller.id, it.id) || scene.is_cut(it.id, caller.id))
        });

        let is_down = replicas(to).all(|it| it.condition == Condition::Down);
        if is_cut || is_down && per_second == 0 {
            self.draw_polyline(path, Pen::thin(Paint::Line).dashed(true));
        } else {
            let tone = if is_down { Tone::Bad } else { tone };
            let colours = palette(tone);
            let size = self.scaled(8.5).max(5.5);
            self.draw_polyline(
                path,
                Pen::new(colours.tint, self.scaled(if per_second == 0 { 6.0 } else { 17.0 })),
            );
            self.draw_stream(path, per_second, size * 1.3, |canvas, at, _| {
                canvas.draw_disc(at, size / 2.0, colours.solid, Pen::NONE)
            });
        }

        if is_cut {
            self.draw_cut(path, Cut::between(scene, from, to), 30.0);
            // No label may hide the cut.
            self.text_areas.push(Rect::around(point_along(path, 0.5).0, self.scaled(28.0)));
        }

        let is_on_lane = |one: NodeId, other: NodeId| from.covers(one) && to.covers(other);
        let messages = scene.messages.iter().filter(|it| {
            is_on_lane(it.message.from, it.message.to) || is_on_lane(it.message.to, it.message.from)
        });
        for flight in messages.take(if self.style.is_playing { 0 } else { MESSAGES_PER_EDGE_MAX }) {
            self.draw_message(flight, path, from.covers(flight.message.from), false);
        }
    }

    /// Draws the labels of the edges, each in the free space nearest to its lane. Every edge gets a click target.
    pub(super) fn draw_graph_labels(
        &mut self,
        graph: &Graph,
        paths: &[Vec<Point>],
        is_vertical: bool,
    ) {
        // A lane may pass behind cards, where its handle would cover them. The handles are placed before any label, so
        // that they stay where they are when a label appears.
        let handle_position = |path: &Vec<Point>| {
            let points = [0.5, 0.7, 0.3, 0.85, 0.15, 0.95].map(|share| point_along(path, share).0);
            points
                .into_iter()
                .find(|at| self.is_area_free(Rect::around(*at, 4.0)))
                .unwrap_or(points[0])
        };

        let handles: Vec<Option<Point>> =
            paths.iter().map(|path| (!path.is_empty()).then(|| handle_position(path))).collect();
        for (index, (edge, middle)) in graph.edges.iter().zip(handles).enumerate() {
            let Some(middle) = middle else { continue };
            self.links.push(((edge.from, edge.to), paths[index].clone()));
            let select = ClickAction::Link(edge.from, edge.to);
            let words = tr!("Call from {from} to {to}", from = edge.from, to = edge.to);
            let mut limits =
                [LABELS_PER_EDGE_MAX, 1].into_iter().filter(|_| !edge.labels.is_empty());
            let placed = limits.find_map(|most| {
                let labels = shown_labels(edge, most);
                self.free_label_area(&labels, middle, is_vertical).map(|area| (labels, area))
            });

            let handle = Rect::around(middle, MIN_CLICK_TARGET_SIZE / 2.0);
            let has_handle = placed.as_ref().is_none_or(|(_, area)| !area.overlaps(&handle));
            if let Some((labels, area)) = placed {
                self.with_key(Key("labels", index as u64), |canvas| {
                    if has_handle {
                        let nearest = Point {
                            x: middle.x.clamp(area.left, area.right),
                            y: middle.y.clamp(area.top, area.bottom),
                        };
                        canvas.draw_polyline(&[middle, nearest], Pen::new(Paint::Line, 1.0));
                    }

                    canvas.draw_label_stack(&labels, area, edge.tone);
                    let words = if has_handle {
                        tr!("Policies from {from} to {to}", from = edge.from, to = edge.to)
                    } else {
                        words.clone()
                    };

                    canvas.add_click_target(
                        area,
                        &select,
                        format!("{words}: {}", edge.labels.join(", ")),
                    );
                });
            }

            if has_handle {
                self.with_key(Key("handle", index as u64), |canvas| {
                    canvas.draw_disc(middle, 5.5, Paint::Surface, Pen::thin(Paint::Line));
                    canvas.add_click_target(handle, &select, words);
                });
            }
        }
    }

    /// Returns the free area for a stack of labels that is nearest to a point.
    fn free_label_area(&self, labels: &[String], middle: Point, is_vertical: bool) -> Option<Rect> {
        let font = self.style.font(13.5, true, Paint::Ink);
        let width =
            labels.iter().map(|label| font.width(label)).fold(0.0, f64::max) + font.size * 1.3;
        let height = labels.len() as f64 * (font.size * 1.75 + 3.0).max(MIN_CLICK_TARGET_SIZE);
        let step = self.scaled(12.0).max(8.0);

        // In a vertical graph, search further sideways, because a label must move past half of a card's width.
        let reach = if is_vertical { 20 } else { 13 };
        let offsets = (0..=reach)
            .flat_map(|distance| [-1.0, 1.0].map(|side| side * step * f64::from(distance)));
        let shifted = offsets
            .flat_map(|across| [0.0, -2.0, 2.0, -4.0, 4.0].map(|along| (along * step, across)));
        let centres = shifted.map(|(along, across)| {
            if is_vertical {
                middle.moved(across, along / 4.0)
            } else {
                middle.moved(along, across)
            }
        });

        centres
            .map(|centre| Rect::from_centre_size(centre, width, height))
            .find(|area| self.is_area_free(*area))
    }

    fn draw_label_stack(&mut self, labels: &[String], area: Rect, tone: Tone) {
        let tone = if tone == Tone::Special { Tone::Plain } else { tone };
        let font = self.style.font(13.5, true, palette(tone).text);
        let pitch = area.height() / labels.len() as f64;
        for (index, label) in labels.iter().enumerate() {
            let at = Point { x: area.centre().x, y: area.top + (index as f64 + 0.5) * pitch };
            self.draw_rect(
                Rect::from_centre_size(at, font.width(label) + font.size * 1.3, pitch - 3.0),
                pitch,
                Paint::Surface,
                Pen::new(palette(tone).line, 1.2),
            );
            self.draw_text(at, label, font, crate::mark::Anchor::Middle);
        }

        self.text_areas.push(area.inset(-2.0));
    }
}

/// Returns at most `most` of an edge's labels. If any are left out, the count of omitted labels is appended to the last
/// label.
fn shown_labels(edge: &Edge, most: usize) -> Vec<String> {
    let mut labels: Vec<String> = edge.labels.iter().take(most).cloned().collect();
    if let Some(last) = labels.last_mut()
        && edge.labels.len() > most
    {
        *last = format!("{last} +{}", edge.labels.len() - most);
    }
    labels
}
