//! Searches for the best arrangement of nodes that fits the stage.

mod links;
mod overlaps;
mod placement;

use faultline_sim::NodeId;
use faultline_sim::view::SceneNode;

use super::boxes::{Rect, Side};
use super::structure::LayoutStructure;
use super::{Detail, Ring};

/// The minimum and maximum radius of a node that has a caption, at the default text size.
const RADIUS_RANGE_WITH_CAPTION: (f64, f64) = (17.0, 53.0);
const MIN_RADIUS_WITHOUT_CAPTION: f64 = 12.0;
/// The radius used when no arrangement fits.
const FALLBACK_RADIUS: f64 = 11.0;
/// A less preferred arrangement is chosen only if its nodes are larger than those of the preferred arrangement by more
/// than this factor.
const RADIUS_GAIN_TO_SWITCH_ARRANGEMENT: f64 = 1.2;
/// A less preferred round ring is chosen if its nodes are further apart by more than this factor: with the same
/// captions, and with shorter ones.
const SPACING_GAINS_TO_SWITCH_RING: (f64, f64) = (1.1, 1.22);
/// The maximum ratios of a round ring's width to its height, and of its height to its width.
const ROUND_RATIOS_MAX: (f64, f64) = (1.08, 1.08);
/// The same for a large cluster, and for one side of a partition.
const CROWDED_RATIOS_MAX: (f64, f64) = (1.22, 1.6);

/// With more peers than this, only links that are cut or altered are drawn.
const MAX_PEERS_WITH_ALL_LINKS_DRAWN: usize = 20;
/// Maximum number of nodes in a small cluster. The table of logs is shown only for a small cluster. The layout of a
/// small cluster also avoids any link that crosses a third node.
const SMALL_CLUSTER_NODES_MAX: usize = 9;
const LINKS_PER_ALLOWED_CROSSING: usize = 8;

/// The arrangements of nodes, in order of preference.
#[derive(Clone, Copy, PartialEq)]
enum Arrangement {
    /// All members on an ellipse.
    Ring(CaptionPlacement, RingShape),
    /// Like `Ring`, with the clients in the two lower corners instead of a row of their own.
    RingBetweenClients(RingShape),
    /// One column for each tier, from left to right.
    Columns,
    /// Like `Columns`, with long columns split into several.
    FoldedColumns,
    /// One row for each tier, from top to bottom.
    Rows,
}

/// The placement of the captions on a ring.
#[derive(Clone, Copy, PartialEq)]
enum CaptionPlacement {
    /// Captions are above or below the leftmost and rightmost nodes, and beside all other nodes. The ring can then be
    /// almost as wide as the stage.
    BesideExceptAtSides,
    /// Captions are beside the nodes, on the outside of the ring. One-line captions of the top and bottom nodes go
    /// above and below those nodes instead.
    BesideExceptAtPoles,
    /// All captions are beside their nodes.
    Beside,
    /// All captions are above or below their nodes.
    AboveOrBelow,
}

/// The shape of the ring, and the spacing of the nodes on it.
#[derive(Clone, Copy, PartialEq)]
enum RingShape {
    /// Equal angles, on an ellipse within [`ROUND_RATIOS_MAX`].
    Round,
    /// Equal arc lengths, on an ellipse as wide as the stage.
    Wide,
    /// Equal angles, on an ellipse as wide as the stage.
    Flat,
}

const ROUND_RINGS: [Arrangement; 4] = [
    Arrangement::Ring(CaptionPlacement::BesideExceptAtSides, RingShape::Round),
    Arrangement::Ring(CaptionPlacement::BesideExceptAtPoles, RingShape::Round),
    Arrangement::Ring(CaptionPlacement::Beside, RingShape::Round),
    Arrangement::Ring(CaptionPlacement::AboveOrBelow, RingShape::Round),
];
const FLAT_RINGS: [Arrangement; 4] = [
    Arrangement::Ring(CaptionPlacement::Beside, RingShape::Flat),
    Arrangement::Ring(CaptionPlacement::AboveOrBelow, RingShape::Flat),
    Arrangement::Ring(CaptionPlacement::Beside, RingShape::Wide),
    Arrangement::Ring(CaptionPlacement::AboveOrBelow, RingShape::Wide),
];

/// Returns the arrangement with the most detail and the largest nodes among those that fit.
pub fn best_layout(structure: &LayoutStructure, size: (f64, f64), unit: f64) -> Ring {
    // If there is no space to separate the sides of a partition, each cut link is marked instead.
    let whole = LayoutStructure { partition_sides: Vec::new(), ..structure.clone() };
    let apart = (!structure.partition_sides.is_empty())
        .then(|| fitting_layout(structure, size, unit))
        .flatten();
    let ring = apart.or_else(|| fitting_layout(&whole, size, unit)).unwrap_or_else(|| {
        let style = candidate_arrangements(structure, size, unit).pop().expect("there are styles");
        layout_with_radius(&whole, style, Detail::Dots, size, unit, FALLBACK_RADIUS * unit)
    });
    let ring = ring.with_links().with_captions_moved().with_walls_shortened();
    Ring { structure: structure.clone(), ..ring }
}

fn candidate_arrangements(
    structure: &LayoutStructure,
    size: (f64, f64),
    unit: f64,
) -> Vec<Arrangement> {
    if !structure.columns.is_empty() {
        return vec![Arrangement::Columns, Arrangement::FoldedColumns, Arrangement::Rows];
    }

    // A narrow stage has little height for a row of clients.
    let uses_corners = placement::has_clients_below(structure, size, unit)
        && structure.partition_sides.is_empty()
        && (1..=2).contains(&structure.clients.len());
    let [round, flat] = [RingShape::Round, RingShape::Flat]
        .map(|shape| uses_corners.then_some(Arrangement::RingBetweenClients(shape)));
    round.into_iter().chain(ROUND_RINGS).chain(flat).chain(FLAT_RINGS).collect()
}

fn fitting_layout(structure: &LayoutStructure, size: (f64, f64), unit: f64) -> Option<Ring> {
    // No link should cross a third node, but a few crossings are acceptable in a large cluster.
    let members = structure.members.len();
    let pairs = members * members.saturating_sub(1) / 2;
    let few =
        if members > SMALL_CLUSTER_NODES_MAX { pairs / LINKS_PER_ALLOWED_CROSSING } else { 0 };

    // A large round ring is worth shorter captions, so the two levels with two lines compete.
    let levels: [&[Detail]; 4] =
        [&[Detail::Full, Detail::Belief], &[Detail::Words], &[Detail::Bare], &[Detail::Dots]];
    let styles = candidate_arrangements(structure, size, unit);
    let mut found = Vec::new();
    for details in levels {
        let fitting = details.iter().flat_map(|detail| {
            styles.iter().filter_map(|style| largest_layout(structure, *style, *detail, size, unit))
        });
        found.push(fitting.collect::<Vec<_>>());
        if let Some(ring) = choose_layout(&found, few) {
            return Some(ring);
        }
    }

    let fewest = found.iter().flatten().map(|it| it.crossings).min()?;
    choose_layout(&found, fewest)
}

/// A layout without overlaps.
struct Candidate {
    ring: Ring,
    style: Arrangement,
    /// How many times a link crosses a third node.
    crossings: usize,
}

impl Candidate {
    /// Returns whether this layout is better than a preferred one: it is a larger round ring, or has much larger nodes
    /// with the same captions.
    fn outdoes(&self, preferred: &Candidate) -> bool {
        let gain = self.ring.radius / preferred.ring.radius;
        let has_same_captions = self.ring.detail == preferred.ring.detail;
        let (same, shorter) = SPACING_GAINS_TO_SWITCH_RING;
        let spacing = preferred.spacing() * if has_same_captions { same } else { shorter };

        let is_larger_ring = self.is_round() && gain > 0.9 && self.spacing() > spacing;
        is_larger_ring || has_same_captions && gain > RADIUS_GAIN_TO_SWITCH_ARRANGEMENT
    }

    /// Returns whether all members are on one round ring.
    fn is_round(&self) -> bool {
        let (Arrangement::Ring(_, shape) | Arrangement::RingBetweenClients(shape)) = self.style
        else {
            return false;
        };
        shape == RingShape::Round && self.ring.structure.partition_sides.is_empty()
    }

    /// Returns the least distance between two consecutive members.
    fn spacing(&self) -> f64 {
        let members = &self.ring.seats[..self.ring.structure.members.len()];
        members.array_windows().map(|[a, b]| a.at.distance(b.at)).fold(f64::MAX, f64::min)
    }
}

/// Chooses among the layouts with at most `max_crossings` crossings. The highest level of detail wins. Within that
/// level, the first arrangement wins, unless a later one outdoes it.
fn choose_layout(found: &[Vec<Candidate>], max_crossings: usize) -> Option<Ring> {
    let best = found.iter().find_map(|candidates| {
        let fitting = candidates.iter().filter(|it| it.crossings <= max_crossings);
        fitting.reduce(|best, next| if next.outdoes(best) { next } else { best })
    });
    best.map(|it| it.ring.clone())
}

/// Among the layouts without overlaps, finds the layout in which the fewest links cross a third node. Larger nodes win
/// a tie.
fn largest_layout(
    structure: &LayoutStructure,
    style: Arrangement,
    detail: Detail,
    size: (f64, f64),
    unit: f64,
) -> Option<Candidate> {
    let least = match detail {
        Detail::Full => RADIUS_RANGE_WITH_CAPTION.0 + 20.0,
        Detail::Belief => RADIUS_RANGE_WITH_CAPTION.0 + 4.0,
        Detail::Words | Detail::Bare => RADIUS_RANGE_WITH_CAPTION.0,
        Detail::Dots => MIN_RADIUS_WITHOUT_CAPTION,
    };

    let mut best: Option<Candidate> = None;
    // Limit the radius according to the stage's size: on a small stage, large nodes would hide the messages between
    // them.
    let logs_below = placement::log_area(structure, size, unit).filter(|it| it.top > 0.0);
    let height = logs_below.map_or(size.1, |logs| logs.top);
    let mut radius =
        (size.0.min(height) / unit * 0.097).clamp(least, RADIUS_RANGE_WITH_CAPTION.1).floor();
    while radius >= least {
        let ring = layout_with_radius(structure, style, detail, size, unit, radius * unit);
        if ring.is_valid() {
            let crossings = ring.node_crossings();
            if best.as_ref().is_none_or(|it| crossings < it.crossings) {
                best = Some(Candidate { ring, style, crossings });
            }
            if crossings == 0 {
                break;
            }
        }

        radius -= if radius > 25.0 { 2.0 } else { 1.0 };
    }
    best
}

fn layout_with_radius(
    structure: &LayoutStructure,
    style: Arrangement,
    detail: Detail,
    (width, height): (f64, f64),
    unit: f64,
    radius: f64,
) -> Ring {
    let mut ring = Ring::empty(structure, detail, (width, height), unit, radius);
    match style {
        Arrangement::Columns => ring.place_in_columns(&structure.columns),
        Arrangement::FoldedColumns => ring.place_in_columns(&fold_columns(&structure.columns)),
        Arrangement::Rows => ring.place_in_rows(&structure.columns),
        Arrangement::RingBetweenClients(shape) => ring.place_between_clients(structure, shape),
        Arrangement::Ring(placement, spacing) => ring.place_on_ring(structure, placement, spacing),
    }
    ring
}

/// Maximum number of nodes in a folded column.
const NODES_PER_COLUMN_MAX: usize = 3;

/// Splits long columns into several shorter ones.
fn fold_columns(columns: &[Vec<NodeId>]) -> Vec<Vec<NodeId>> {
    let parts = columns.iter().flat_map(|column| {
        let each = column.len().div_ceil(column.len().div_ceil(NODES_PER_COLUMN_MAX));
        column.chunks(each).map(<[NodeId]>::to_vec)
    });
    parts.collect()
}

/// Returns a thumbnail layout. A system of peers shows only its members, on an ellipse. A system with tiers shows all
/// its nodes, in columns.
pub(crate) fn thumbnail_layout(nodes: &[SceneNode], (width, height): (f64, f64)) -> Ring {
    let structure = LayoutStructure::new(nodes);
    let rows = structure.columns.iter().map(|column| column.len()).max().unwrap_or(1);
    let radius_in_column = height / (2.0 * rows as f64) - 3.0;
    let radius = (height / (structure.members.len() as f64 + 6.0)).min(radius_in_column).max(8.0);
    let mut ring = Ring::empty(&structure, Detail::Dots, (width, height), 1.0, radius);
    if structure.columns.is_empty() {
        let margin = radius + 12.0;
        ring.place_on_ellipse(
            &structure.members,
            ring.bounds(),
            (margin, margin),
            RingShape::Round,
            |_, _| Side::Below,
        );
    } else {
        ring.place_in_columns(&structure.columns);
    }
    ring.with_links()
}

impl Ring {
    fn empty(
        structure: &LayoutStructure,
        detail: Detail,
        (width, height): (f64, f64),
        unit: f64,
        radius: f64,
    ) -> Ring {
        let (seats, ties, regions, borders, logs, protocol_names) = Default::default();
        let structure = structure.clone();
        Ring {
            width,
            height,
            unit,
            radius,
            detail,
            seats,
            ties,
            regions,
            borders,
            logs,
            protocol_names,
            structure,
        }
    }

    fn bounds(&self) -> Rect {
        Rect { left: 0.0, top: 0.0, right: self.width, bottom: self.height }
    }
}
