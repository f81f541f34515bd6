//! Decides what a drag on a picture means.

use faultline_kit::scene::SceneExt;
use faultline_picture::{
    ClickAction, DrawnLink, Key, Picture, Point, Rect, crossing_share, path_length,
};
use faultline_sim::{Input, NodeId, Scene};

use super::Limits;
use super::network::{cut_link, separate, sides_of, tidied, with_node_moved};

/// The length of the shortest stroke, in pixels.
const STROKE_LENGTH_MIN: f64 = 20.0;
/// A stroke is a loop if the gap between its ends is less than this share of its length.
const LOOP_GAP_MAX: f64 = 0.25;
/// A distance that leads out of any picture.
const FAR: f64 = 1e5;

/// The parts of a picture that a drag can affect.
#[derive(Clone, PartialEq)]
pub struct Board {
    /// The picture's width and height.
    pub size: (f64, f64),
    /// The area of each node that is drawn.
    pub nodes: Vec<(NodeId, Rect)>,
    pub(super) links: Vec<DrawnLink>,
    cracks: Vec<Rect>,
}

/// What a drag would do on its release.
#[derive(Clone, Debug, PartialEq)]
pub struct Gesture {
    /// The change to the network.
    pub change: NetworkChange,
    /// The inputs that make the change, or why they are forbidden.
    pub inputs: Result<Vec<Input>, String>,
}

/// A change to the network.
#[derive(Clone, Debug, PartialEq)]
pub enum NetworkChange {
    /// Cuts one link in both directions.
    Cut(NodeId, NodeId),
    /// Splits the network into these sides.
    Split(Vec<Vec<NodeId>>),
    /// Moves a node across a crack, which gives these sides.
    Move(NodeId, Vec<Vec<NodeId>>),
}

impl Board {
    /// Collects the nodes, links and cracks of a picture.
    pub fn of(picture: &Picture) -> Board {
        let nodes = picture.touches.iter().filter_map(|target| match target.action {
            ClickAction::Node(node) if target.key == Key::node(node) => Some((node, target.area)),
            _ => None,
        });
        let cracks = picture.touches.iter().filter(|it| it.action == ClickAction::Crack);

        Board {
            size: (picture.width, picture.height),
            nodes: nodes.collect(),
            links: picture.links.clone(),
            cracks: cracks.map(|it| it.area).collect(),
        }
    }

    /// Returns the topmost node at a point.
    pub fn node_at(&self, point: Point) -> Option<NodeId> {
        let point = Rect::around(point, 0.0);
        self.nodes.iter().rfind(|(_, area)| area.overlaps(&point)).map(|(node, _)| *node)
    }

    /// Returns whether the picture shows the crack of a split.
    pub fn has_crack(&self) -> bool {
        !self.cracks.is_empty()
    }

    /// Returns the node that a drag from a point picks up. Only a picture of the network has sides to carry it to.
    /// Elsewhere the nodes are cards, on which a stroke may begin.
    pub fn pick(&self, scene: &Scene, point: Point) -> Option<NodeId> {
        self.node_at(point).filter(|_| scene.shows_network())
    }

    /// Returns what a drag along a path does, if anything. It moves the node that it has `picked` up, or else it cuts.
    pub fn read(
        &self,
        scene: &Scene,
        limits: &Limits,
        picked: Option<NodeId>,
        path: &[Point],
    ) -> Option<Gesture> {
        let change = match picked {
            Some(node) => self.read_move(scene, node, *path.last()?)?,
            None => self.read_stroke(scene, path)?,
        };

        let inputs = limits.choose(match &change {
            NetworkChange::Cut(a, b) => cut_link(scene, *a, *b),
            NetworkChange::Split(sides) => separate(scene, sides, None),
            NetworkChange::Move(node, sides) => separate(scene, sides, Some(*node)),
        });
        Some(Gesture { change, inputs: limits.refusal(&inputs).map_or(Ok(inputs), Err) })
    }

    fn read_stroke(&self, scene: &Scene, path: &[Point]) -> Option<NetworkChange> {
        if path.len() < 2 || path_length(path) < STROKE_LENGTH_MIN {
            return None;
        }

        let crossed = self.crossed_links(scene, path);
        if let [(a, b)] = crossed[..] {
            return Some(NetworkChange::Cut(a, b));
        }

        let border = border_along(path);
        let outside = Point { x: -FAR / 2.0, y: -FAR / 3.0 };
        let is_inside =
            |node: &NodeId| crossings(&border, (self.centre_of(*node), outside)) % 2 == 1;
        let halves: Vec<(Vec<NodeId>, Vec<NodeId>)> = self
            .sides(scene)
            .into_iter()
            .map(|side| side.into_iter().partition(is_inside))
            .collect();

        // The stroke itself must pass between two nodes. Its extension alone, from a chart or a margin, cuts nothing.
        let passes_between = |a: NodeId, b: NodeId| {
            crossed.contains(&(a, b))
                || crossed.contains(&(b, a))
                || crossings(path, (self.centre_of(a), self.centre_of(b))) > 0
        };
        let divides = halves
            .iter()
            .any(|(one, other)| one.iter().any(|a| other.iter().any(|b| passes_between(*a, *b))));
        divides.then(|| {
            NetworkChange::Split(tidied(halves.into_iter().flat_map(<[_; 2]>::from).collect()))
        })
    }

    /// Returns each working link that a path crosses, once.
    fn crossed_links(&self, scene: &Scene, path: &[Point]) -> Vec<(NodeId, NodeId)> {
        let mut crossed = Vec::new();
        for &((a, b), ref wire) in &self.links {
            if !crossed.contains(&(a, b))
                && !crossed.contains(&(b, a))
                && wire.windows(2).any(|part| crossings(path, (part[0], part[1])) > 0)
                && !scene.is_severed(a, b)
            {
                crossed.push((a, b));
            }
        }
        crossed
    }

    /// Moves a node to the side of the nearest node. A node behind a crack counts only if all are.
    fn read_move(&self, scene: &Scene, node: NodeId, to: Point) -> Option<NetworkChange> {
        let distance = |area: &Rect| {
            let is_behind =
                |crack: &Rect| crossing_share(middle_line(crack), (to, area.centre())).is_some();
            to.distance(area.centre()) + if self.cracks.iter().any(is_behind) { FAR } else { 0.0 }
        };
        let (nearest, _) =
            self.nodes.iter().min_by(|a, b| distance(&a.1).total_cmp(&distance(&b.1)))?;

        let sides = self.sides(scene);
        let side = sides.iter().position(|side| side.contains(nearest) && !side.contains(&node))?;
        Some(NetworkChange::Move(node, with_node_moved(sides, node, Some(side))))
    }

    fn sides(&self, scene: &Scene) -> Vec<Vec<NodeId>> {
        let mut nodes: Vec<NodeId> = self.nodes.iter().map(|(node, _)| *node).collect();
        nodes.sort();
        nodes.dedup();
        sides_of(scene, &nodes)
    }

    fn centre_of(&self, node: NodeId) -> Point {
        self.area_of(node).centre()
    }

    pub(super) fn area_of(&self, node: NodeId) -> Rect {
        let (_, area) =
            self.nodes.iter().find(|it| it.0 == node).expect("the node is on the board");
        *area
    }
}

/// Returns the line that divides the picture: a loop is closed, and any other path is extended at both ends.
fn border_along(path: &[Point]) -> Vec<Point> {
    let start = path[0];
    let end = path[path.len() - 1];
    let gap = start.distance(end);
    if gap < LOOP_GAP_MAX * path_length(path) {
        return [path, &[start]].concat();
    }
    [&[start.towards(end, -FAR / gap)], path, &[end.towards(start, -FAR / gap)]].concat()
}

fn crossings(path: &[Point], line: (Point, Point)) -> usize {
    path.windows(2).filter(|part| crossing_share((part[0], part[1]), line).is_some()).count()
}

/// Returns the line along a crack, beyond both of its ends.
fn middle_line(crack: &Rect) -> (Point, Point) {
    let (x, y) = if crack.width() > crack.height() { (FAR, 0.0) } else { (0.0, FAR) };
    (crack.centre().moved(-x, -y), crack.centre().moved(x, y))
}
