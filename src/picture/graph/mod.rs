//! A sheet for a picture that fits no fixed layout, because the learner decides which nodes there are.
//!
//! The sheet positions the groups of a [`Graph`], and a lab draws its layers.

mod cards;
mod edges;
mod ranks;

use std::any::Any;
use std::rc::Rc;

use faultline_sim::stage::{DrawingContent, Edge, Graph, GraphSlot, NodeCard, NodeGroup};
use faultline_sim::{NodeId, Scene};

use crate::canvas::Canvas;
use crate::fluid::Measured;
use crate::style::Style;
use crate::{Drawing, Point, Rect, Tone};
use cards::GroupSize;

/// Polylines with coordinates from 0 to 12. An empty icon takes no room in a heading.
pub type Icon = &'static [&'static [(u8, u8)]];

/// Returns the tone of an edge's branch, given all of the called replicas and the one that it leads to.
pub type BranchTone = fn(&Edge, &[NodeCard], &NodeCard) -> Tone;

/// A slot of the graph with its area.
struct PositionedSlot<'a> {
    slot: &'a GraphSlot,
    area: Rect,
    size: GroupSize,
}

/// A drawing surface on which a graph has been positioned. Later layers cover earlier ones.
pub struct GraphSheet<'a, 'scene> {
    canvas: &'a mut Canvas<'scene>,
    graph: &'a Graph,
    placed: &'a [PositionedSlot<'a>],
    is_vertical: bool,
    /// The path of each edge, once the lanes are drawn.
    paths: Vec<Vec<Point>>,
}

impl GraphSheet<'_, '_> {
    /// Draws a frame with a heading behind each group of replicas.
    pub fn frames(&mut self, icon: fn(&NodeGroup) -> Icon) {
        for placed in self.placed {
            if let GraphSlot::Group(group) = placed.slot {
                self.canvas.draw_group_frame(group, placed, icon(group));
            }
        }
    }

    /// Draws the edges with their streams, messages and cuts.
    pub fn lanes(&mut self, branch_tone: BranchTone) {
        self.paths =
            self.canvas.draw_graph_lanes(self.graph, self.placed, self.is_vertical, branch_tone);
    }

    /// Draws the nodes. Only a node without replicas gets an icon.
    pub fn cards(&mut self, icon: fn(&NodeGroup) -> Icon) {
        for placed in self.placed {
            if let GraphSlot::Group(group) = placed.slot {
                self.canvas.draw_group_cards(group, placed, icon(group));
            }
        }
    }

    /// Labels the lanes in the space that is still free, and makes them selectable.
    pub fn labels(&mut self) {
        self.canvas.draw_graph_labels(self.graph, &self.paths, self.is_vertical);
    }
}

struct GraphDrawing {
    graph: Graph,
    draw: fn(&mut GraphSheet<'_, '_>),
}

/// Wraps a graph and the function that draws it, for [`Spec::drawing`](faultline_sim::Spec::drawing).
pub fn drawing(graph: Graph, draw: fn(&mut GraphSheet<'_, '_>)) -> Drawing {
    Drawing::new(Rc::new(GraphDrawing { graph, draw }))
}

impl DrawingContent for GraphDrawing {
    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref::<GraphDrawing>().is_some_and(|other| self.graph == other.graph)
    }

    fn table(&self) -> Vec<(String, String)> {
        self.graph.table_rows().collect()
    }
}

/// Returns the graph of a scene's drawing.
pub fn graph_of(scene: &Scene) -> Option<&Graph> {
    Some(&scene.drawn::<GraphDrawing>()?.graph)
}

/// Gives an edge of a scene's graph those of `labels` that it does not have yet.
pub fn add_edge_labels(scene: &mut Scene, from: NodeId, to: NodeId, mut labels: Vec<String>) {
    let Some(GraphDrawing { graph, draw }) = scene.drawn() else { return };
    let mut graph = graph.clone();
    if let Some(edge) = graph.edges.iter_mut().find(|it| (it.from, it.to) == (from, to)) {
        labels.retain(|label| !edge.labels.contains(label));
        edge.labels.append(&mut labels);
    }

    scene.drawing = Some(drawing(graph, *draw));
}

pub(crate) fn measure(style: Style<'_>) -> Measured<'_> {
    match style.scene.drawn() {
        Some(GraphDrawing { graph, draw }) => style.measure_graph(graph, *draw).0,
        None => Measured { least_size: (0.0, 0.0), ideal_width: 0.0, paint: Box::new(|_, _| ()) },
    }
}
