//! Which arrangement there is room for.

use std::f64::consts::TAU;

use faultline_sim::view::SceneNode;
use faultline_sim::{Look, NodeId};

use super::boxes::{self, Buttons, Card, Side};
use super::{Detail, Point, Ring, Seat, Tie};

/// The least and the largest radius of a node, at the usual text size, with words and without.
const RADII: (f64, f64) = (17.0, 40.0);
const RADIUS_OF_DOTS: f64 = 12.0;
/// The radius where there is not enough room for all.
const RADIUS_OF_MANY: f64 = 11.0;
/// How much room is between the rims of two nodes at least.
const BETWEEN: f64 = 22.0;
/// How much larger the nodes of the second arrangement must be to take the place of the first.
const MUCH: f64 = 1.1;
/// How many times as wide as high the ring is at most, unless the stage is so flat that it needs all of
/// its width.
const FLAT: f64 = 2.4;
/// With more peers than this, a link is drawn only when something is the matter with it.
const MANY: usize = 20;
/// Of more nodes than these, one link in so many may lead over a third node.
const FEW: usize = 9;
const MANY_RUN_OVER: usize = 8;
/// How far the line of a link keeps from a node that is not at its ends, beyond that node's rim.
const CLEAR: f64 = 3.0;
/// How far apart the handles of two links stand at least, where there is room.
const APART: f64 = 30.0;

/// Who stands where, roughly.
#[derive(Clone, Debug, PartialEq)]
pub struct Cast {
    /// On the ring, in order; or all of the columns.
    members: Vec<NodeId>,
    clients: Vec<NodeId>,
    /// From those who ask to those who keep; empty if the nodes are peers.
    columns: Vec<Vec<NodeId>>,
    /// Those who call only some of the next column, or others.
    calls: Vec<(NodeId, Vec<NodeId>)>,
}

impl Cast {
    pub fn new(nodes: &[SceneNode]) -> Cast {
        let mut columns: [Vec<NodeId>; 4] = Default::default();
        for node in nodes {
            columns[rank(node.view.look)].push(node.id);
        }
        let [clients, relays, servers, stores] = &columns;
        let members: Vec<NodeId> = nodes
            .iter()
            .filter(|node| node.view.look != Look::Client)
            .map(|node| node.id)
            .collect();
        let ranks = [relays, servers, stores].iter().filter(|rank| !rank.is_empty()).count();
        let peers = |node: &SceneNode| {
            matches!(node.view.look, Look::Leader | Look::Candidate | Look::Follower)
        };
        let chain = ranks > 1 || !clients.is_empty() && members.len() <= 3;
        let chain = chain && !nodes.iter().any(peers);
        let clients = clients.clone();
        let columns = columns.into_iter().filter(|column| chain && !column.is_empty()).collect();
        let calls = nodes.iter().filter_map(|node| Some((node.id, node.calls.clone()?))).collect();
        Cast { members, clients, columns, calls }
    }
}

/// How far from those who ask.
fn rank(look: Look) -> usize {
    match look {
        Look::Client => 0,
        Look::Relay => 1,
        Look::Leader | Look::Candidate | Look::Follower | Look::Server => 2,
        Look::Store => 3,
    }
}

/// The ways to arrange nodes, the better ones first.
#[derive(Clone, Copy, PartialEq)]
enum Style {
    /// On a ring.
    Around(Words, Spread),
    /// Columns, from left to right.
    Across,
    /// The same, and a column of many beside itself.
    Folded,
    /// Rows, from top to bottom.
    Down,
}

/// Where the words of the nodes on a ring stand.
#[derive(Clone, Copy, PartialEq)]
enum Words {
    /// Beside the nodes, away from its middle; those of the nodes at its top and bottom over and under them
    /// if they are one line.
    Capped,
    /// All beside the nodes.
    Beside,
    /// The same, beyond their buttons: on a low, wide stage.
    Beyond,
    /// Above and below the nodes.
    Under,
}

/// How nodes stand on a ring.
#[derive(Clone, Copy, PartialEq)]
enum Spread {
    /// By the same angle from each other, on one that is at most [`FLAT`].
    Round,
    /// The same way along it from each other, on one that is as wide as the stage.
    Wide,
    /// By the same angle, on the same one.
    Flat,
}

const AROUND: [Style; 9] = [
    Style::Around(Words::Capped, Spread::Round),
    Style::Around(Words::Beside, Spread::Round),
    Style::Around(Words::Beyond, Spread::Round),
    Style::Around(Words::Under, Spread::Round),
    Style::Around(Words::Beside, Spread::Wide),
    Style::Around(Words::Under, Spread::Wide),
    Style::Around(Words::Beside, Spread::Flat),
    Style::Around(Words::Beyond, Spread::Wide),
    Style::Around(Words::Beyond, Spread::Flat),
];

/// The arrangement that shows most and has the largest nodes of all that fit.
pub fn seated(nodes: &[SceneNode], size: (f64, f64), unit: f64) -> Ring {
    let cast = Cast::new(nodes);
    let styles: &[Style] = if cast.columns.is_empty() {
        &AROUND
    } else {
        &[Style::Across, Style::Folded, Style::Down]
    };
    // A link that leads over a third node is no good; among many nodes a few such ones are.
    let members = cast.members.len();
    let pairs = members * members.saturating_sub(1) / 2;
    let few = if members > FEW { pairs / MANY_RUN_OVER } else { 0 };
    let mut found = Vec::new();
    for detail in [Detail::Full, Detail::Belief, Detail::Words, Detail::Bare, Detail::Dots] {
        let fitting = styles.iter().map(|&style| largest(&cast, style, detail, size, unit));
        found.push(fitting.flatten().collect::<Vec<_>>());
        if let Some(ring) = best(&found, few) {
            return ring.tied().turned();
        }
    }
    let fewest = found.iter().flatten().map(|(_, over)| *over).min().unwrap_or_default();
    let ring = best(&found, fewest).unwrap_or_else(|| {
        let (style, radius) = (styles[styles.len() - 1], RADIUS_OF_MANY * unit);
        arranged(&cast, style, Detail::Dots, size, unit, radius)
    });
    ring.tied().turned()
}

/// Of what was found, detail by detail, in which no more than so many links lead over a third node: the
/// first style that has any, unless another has much larger nodes.
fn best(found: &[Vec<(Ring, usize)>], over: usize) -> Option<Ring> {
    found
        .iter()
        .find_map(|styles| {
            let fitting = styles.iter().filter(|(_, run)| *run <= over).map(|(ring, _)| ring);
            fitting.reduce(|best, ring| if ring.radius > best.radius * MUCH { ring } else { best })
        })
        .cloned()
}

/// With the largest radius at which nothing overlaps and the fewest links lead over a third node, if there
/// is one; and how many do.
fn largest(
    cast: &Cast,
    style: Style,
    detail: Detail,
    size: (f64, f64),
    unit: f64,
) -> Option<(Ring, usize)> {
    let least = match detail {
        Detail::Full => RADII.0 + 6.0,
        Detail::Belief => RADII.0 + 2.0,
        Detail::Words | Detail::Bare => RADII.0,
        Detail::Dots => RADIUS_OF_DOTS,
    };
    let mut best: Option<(Ring, usize)> = None;
    let mut radius = RADII.1;
    while radius >= least {
        let ring = arranged(cast, style, detail, size, unit, radius * unit);
        if ring.is_sound() {
            let over = ring.run_over();
            if best.as_ref().is_none_or(|(_, fewest)| over < *fewest) {
                best = Some((ring, over));
            }
            if over == 0 {
                break;
            }
        }
        radius -= 1.0;
    }
    best
}

fn arranged(
    cast: &Cast,
    style: Style,
    detail: Detail,
    (width, height): (f64, f64),
    unit: f64,
    radius: f64,
) -> Ring {
    let (seats, ties, cast) = (Vec::new(), Vec::new(), cast.clone());
    let beyond = matches!(style, Style::Around(Words::Beyond, _));
    let buttons = if beyond { Buttons::Between } else { Buttons::Over };
    let mut ring = Ring { width, height, unit, radius, detail, seats, ties, cast, buttons };
    let cast = &ring.cast.clone();
    match style {
        Style::Across => ring.columns(&cast.columns),
        Style::Folded => ring.columns(&folded(&cast.columns)),
        Style::Down => ring.rows(&cast.columns),
        Style::Around(words, spread) => ring.around(cast, words, spread),
    }
    ring
}

/// At most so many stand under each other in a folded column.
const FOLD: usize = 3;

/// Columns of which none is long.
fn folded(columns: &[Vec<NodeId>]) -> Vec<Vec<NodeId>> {
    let parts = columns.iter().flat_map(|column| {
        let each = column.len().div_ceil(column.len().div_ceil(FOLD));
        column.chunks(each).map(<[NodeId]>::to_vec)
    });
    parts.collect()
}

/// The members alone, on an ellipse, or all in their columns.
pub fn small(nodes: &[SceneNode], (width, height): (f64, f64)) -> Ring {
    let cast = Cast::new(nodes);
    let radius = (height / (cast.members.len() as f64 + 6.0)).max(8.0);
    let (seats, ties, detail) = (Vec::new(), Vec::new(), Detail::Dots);
    let (unit, buttons) = (1.0, Buttons::Over);
    let mut ring =
        Ring { width, height, unit, radius, detail, seats, ties, cast: cast.clone(), buttons };
    if cast.columns.is_empty() {
        let margin = radius + 12.0;
        ring.ellipse(&cast.members, (width, height), (margin, margin), Spread::Round, |_, _| {
            Side::Below
        });
    } else {
        ring.columns(&cast.columns);
    }
    ring.tied()
}

/// The direction after this share of a turn, clockwise from the top.
fn direction(share: f64) -> (f64, f64) {
    let cosine = |share: f64| libm::cos(TAU * share);
    (cosine(share - 0.25), -cosine(share))
}

/// So many directions, the first to the top, whose points on the ellipse are equally far apart along it.
fn apart_on(half_width: f64, half_height: f64, count: usize) -> Vec<(f64, f64)> {
    const PARTS: usize = 240;
    let place = |part: usize| {
        let (dx, dy) = direction(part as f64 / PARTS as f64);
        Point { x: dx * half_width, y: dy * half_height }
    };
    let mut gone = vec![0.0; PARTS + 1];
    for part in 1..=PARTS {
        gone[part] = gone[part - 1] + place(part - 1).distance(place(part));
    }
    let whole = gone[PARTS].max(1.0);
    let directions = (0..count).map(|own| {
        let way = whole * own as f64 / count as f64;
        let part = gone.partition_point(|&gone| gone <= way).clamp(1, PARTS);
        let (before, after) = (gone[part - 1], gone[part]);
        let share = (way - before) / (after - before).max(0.001);
        direction((part as f64 - 1.0 + share) / PARTS as f64)
    });
    directions.collect()
}

/// How far a point is from a line between two others.
fn distance_to(point: Point, (a, b): (Point, Point)) -> f64 {
    let (dx, dy) = (b.x - a.x, b.y - a.y);
    let along = (point.x - a.x) * dx + (point.y - a.y) * dy;
    let share = along / (dx * dx + dy * dy).max(1.0);
    point.distance(a.towards(b, share.clamp(0.0, 1.0)))
}

impl Ring {
    fn sit(&mut self, id: NodeId, at: Point, side: Side, outside: bool) {
        let (card, button) = self.words(side, at, outside);
        self.seats.push(Seat { id, at, outside, card, button });
    }

    /// Where the words and the button of a node at this place stand, if they are on this side of it.
    fn words(&self, side: Side, at: Point, outside: bool) -> (Card, Option<Point>) {
        let Ring { detail, buttons, radius, unit, .. } = *self;
        boxes::card(detail, buttons, side, at, radius, unit, outside)
    }

    /// Nodes evenly on an ellipse, the first at the top, then clockwise; clients outside: at the right
    /// of a wide stage, at the bottom of a narrow one.
    fn around(&mut self, cast: &Cast, words: Words, spread: Spread) {
        let beside = words != Words::Under;
        let rim = self.radius + boxes::ARC * self.unit + 2.0;
        let probe = |side, outside| {
            let (card, button) = self.words(side, Point { x: 0.0, y: 0.0 }, outside);
            (card.rect(), button)
        };
        let (right, below) = (probe(Side::Right, false).0, probe(Side::Below, false).0);
        let one_line = matches!(self.detail, Detail::Words | Detail::Bare);
        let capped = one_line && words == Words::Capped;
        let margin = if beside {
            let high = if capped { below.bottom } else { right.bottom };
            (right.right.max(rim), high.max(rim))
        } else {
            (below.right.max(rim + (boxes::BUTTON + 2.0) * self.unit), below.bottom.max(rim))
        };
        let narrow = self.width < 560.0 * self.unit;
        let of_clients = match words {
            Words::Capped | Words::Beside => Side::Right,
            Words::Beyond | Words::Under => Side::Below,
        };
        let (card, button) = probe(of_clients, true);
        let own = self.radius + boxes::BARE_RIM * self.unit;
        let button = button.map_or(0.0, |at| at.x + (boxes::BUTTON / 2.0 + 6.0) * self.unit);
        let (aside, high) = match (cast.clients.is_empty(), narrow) {
            (true, _) => (0.0, 0.0),
            (false, false) => (own + card.right.max(button).max(own) + 12.0 * self.unit, 0.0),
            (false, true) => (0.0, own + card.bottom.max(own)),
        };
        let room = (self.width - aside, self.height - high);
        self.ellipse(&cast.members, room, margin, spread, |dx, dy| match beside {
            true if capped && dx.abs() < 0.1 && dy < 0.0 => Side::Above,
            true if capped && dx.abs() < 0.1 => Side::Below,
            // Away from the clients, who ask across the right half.
            true if dx < -0.1 || dx < 0.1 && aside > 0.0 => Side::Left,
            true => Side::Right,
            false if dy < -0.1 => Side::Above,
            false => Side::Below,
        });
        let count = cast.clients.len() as f64;
        for (place, &id) in cast.clients.iter().enumerate() {
            // One alone, or the middle one of three, would stand right under the nodes at top and bottom.
            let share =
                if narrow { (place as f64 + 0.3) / count } else { (place as f64 + 0.5) / count };
            let (x, y) = (self.width - aside + 12.0 * self.unit + own, self.height - high + own);
            if narrow {
                let at = Point { x: self.width * share - card.left.max(0.0) / 2.0, y };
                self.sit(id, at, of_clients, true);
            } else {
                let middle = (card.top.min(-own) + card.bottom.max(own)) / 2.0;
                self.sit(id, Point { x, y: self.height * share - middle }, of_clients, true);
            }
        }
    }

    /// Seats nodes on an ellipse in so much room, this far from its edges at least, with their words on the
    /// side that their direction asks for.
    fn ellipse(
        &mut self,
        members: &[NodeId],
        room: (f64, f64),
        margin: (f64, f64),
        spread: Spread,
        side: impl Fn(f64, f64) -> Side,
    ) {
        let middle = Point { x: room.0 / 2.0, y: room.1 / 2.0 };
        let half_height = (middle.y - margin.1).max(0.0);
        let half_width = (middle.x - margin.0).max(0.0);
        let half_width = match spread {
            Spread::Round => half_width.min(half_height * FLAT),
            Spread::Flat | Spread::Wide => half_width,
        };
        let count = members.len();
        let directions = match (count, spread) {
            (1, _) => vec![(0.0, 0.0)],
            (many, _) if spread == Spread::Wide || many > MANY => {
                apart_on(half_width, half_height, count)
            }
            (_, _) => (0..count).map(|place| direction(place as f64 / count as f64)).collect(),
        };
        // By itself an odd number does not reach the bottom, where height is scarce.
        let lowest = directions.iter().map(|(_, dy)| *dy).fold(0.0, f64::max);
        let flat = count > 2 && half_width > half_height;
        let stretch = if flat { 2.0 / (1.0 + lowest) } else { 1.0 };
        for (&id, (dx, dy)) in members.iter().zip(directions) {
            let down = (dy + 1.0) * stretch - 1.0;
            let at = Point { x: middle.x + dx * half_width, y: middle.y + down * half_height };
            let side = side(dx, dy);
            self.sit(id, at, side, false);
        }
    }

    /// The nodes of each rank under each other, from left to right.
    fn columns(&mut self, columns: &[Vec<NodeId>]) {
        let wide = self.width / columns.len() as f64;
        for (place, column) in columns.iter().enumerate() {
            let high = self.height / column.len() as f64;
            for (row, &id) in column.iter().enumerate() {
                let below = self.below();
                let at = Point {
                    x: wide * (place as f64 + 0.5),
                    y: high * (row as f64 + 0.5) - below / 2.0,
                };
                self.sit(id, at, Side::Below, id.letter() == 'c');
            }
        }
    }

    /// The nodes of each rank beside each other, from top to bottom.
    fn rows(&mut self, rows: &[Vec<NodeId>]) {
        let high = self.height / rows.len() as f64;
        for (place, row) in rows.iter().enumerate() {
            let wide = self.width / row.len() as f64;
            for (column, &id) in row.iter().enumerate() {
                let below = self.below();
                let at = Point {
                    x: wide * (column as f64 + 0.5),
                    y: high * (place as f64 + 0.5) - below / 2.0,
                };
                self.sit(id, at, Side::Below, id.letter() == 'c');
            }
        }
    }

    /// How far the words reach below a node's rim, if there are any.
    fn below(&self) -> f64 {
        if self.detail == Detail::Dots {
            return 0.0;
        }
        let (card, _) = self.words(Side::Below, Point { x: 0.0, y: 0.0 }, false);
        card.rect().bottom.max(self.radius) - self.radius
    }

    /// Whether all is on the stage and nothing overlaps.
    fn is_sound(&self) -> bool {
        let all: Vec<_> = self.seats.iter().map(|seat| self.boxes(seat)).collect();
        // Words beyond the buttons make a ring narrow; messages still need a way on which one sees them.
        let between = if self.buttons == Buttons::Between { 2.0 * BETWEEN } else { BETWEEN };
        let apart = 2.0 * self.radius + between * self.unit;
        all.iter().enumerate().all(|(place, own)| {
            own.iter().all(|rect| rect.is_within(self.width, self.height))
                && all[place + 1..].iter().enumerate().all(|(next, others)| {
                    let other = &self.seats[place + 1 + next];
                    (other.outside || self.seats[place].at.distance(other.at) >= apart)
                        && own.iter().all(|rect| others.iter().all(|other| !rect.meets(other)))
                })
        })
    }

    /// How many nodes have a link under them that is not theirs.
    fn run_over(&self) -> usize {
        let members = &self.cast.members;
        if !self.cast.columns.is_empty() || members.len() > MANY {
            return 0;
        }
        let apart = self.radius + CLEAR * self.unit;
        let over = |a: NodeId, b: NodeId| {
            let line = (self.at(a), self.at(b));
            let others = members.iter().filter(|&&id| id != a && id != b);
            others.filter(|&&id| distance_to(self.at(id), line) < apart).count()
        };
        let pairs = members.iter().enumerate();
        pairs
            .map(|(place, &a)| members[place + 1..].iter().map(|&b| over(a, b)).sum::<usize>())
            .sum()
    }

    /// With the words of every node on the side on which the fewest links run through them.
    fn turned(mut self) -> Ring {
        if !self.cast.columns.is_empty() || self.detail == Detail::Dots {
            return self;
        }
        for place in 0..self.seats.len() {
            let mut least = self.struck(&self.seats[place].card);
            for side in [Side::Above, Side::Below, Side::Right, Side::Left] {
                if least == 0 {
                    break;
                }
                let old = self.seats[place];
                let (card, button) = self.words(side, old.at, old.outside);
                let struck = self.struck(&card);
                if struck >= least {
                    continue;
                }
                self.seats[place] = Seat { card, button, ..old };
                if self.is_sound() {
                    least = struck;
                } else {
                    self.seats[place] = old;
                }
            }
        }
        self
    }

    /// How many links run through words that stand here.
    fn struck(&self, card: &Card) -> usize {
        let rect = card.rect();
        let crossed = |a: NodeId, b: NodeId| rect.is_crossed(self.at(a), self.at(b));
        let ties = self.ties.iter().filter(|tie| crossed(tie.a, tie.b)).count();
        let Cast { clients, members, .. } = &self.cast;
        let asks = clients.iter().flat_map(|&a| members.iter().map(move |&b| (a, b)));
        // What clients ask crosses words, too, but less often.
        2 * ties + asks.filter(|&(a, b)| crossed(a, b)).count()
    }

    fn tied(mut self) -> Ring {
        let cast = self.cast.clone();
        if cast.columns.is_empty() && cast.members.len() <= MANY {
            self.tie_all(&cast.members);
        }
        for pair in cast.columns.windows(2) {
            for &a in &pair[0] {
                for &b in &pair[1] {
                    if !cast.calls.iter().any(|(caller, _)| *caller == a) {
                        self.tie(a, b);
                    }
                }
            }
        }
        for (caller, called) in &cast.calls {
            called.iter().for_each(|&called| self.tie(*caller, called));
        }
        self
    }

    /// The same with the links of this client, if it is one on a ring, and of no other: with those of all
    /// clients nobody could tell one link from the next.
    pub fn reaching(&self, client: Option<NodeId>) -> Ring {
        let mut ring = self.clone();
        let Cast { clients, members, columns, .. } = &self.cast;
        if columns.is_empty() {
            // They come after all others.
            while ring.ties.pop_if(|tie| clients.contains(&tie.a)).is_some() {}
            if let Some(client) = client.filter(|client| clients.contains(client)) {
                members.iter().for_each(|&member| ring.tie(client, member));
            }
        }
        ring
    }

    fn tie_all(&mut self, members: &[NodeId]) {
        for (place, &a) in members.iter().enumerate() {
            for &b in &members[place + 1..] {
                self.tie(a, b);
            }
        }
    }

    fn tie(&mut self, a: NodeId, b: NodeId) {
        let handle = self.handle(a, b);
        self.ties.push(Tie { a, b, handle });
    }

    /// The first place along the link that is far from all handles so far and from all nodes; the best
    /// of all if none is far enough.
    fn handle(&self, a: NodeId, b: NodeId) -> Point {
        let (from, to) = (self.at(a), self.at(b));
        let room = |point: Point| {
            let handles = self.ties.iter().map(|tie| tie.handle.distance(point));
            let nodes = self.seats.iter().map(|seat| seat.at.distance(point) - self.radius);
            handles.chain(nodes).fold(f64::MAX, f64::min)
        };
        let shares = [0.5, 0.44, 0.56, 0.38, 0.62, 0.32, 0.68, 0.27, 0.73];
        let mut best = from.towards(to, shares[0]);
        for point in shares.map(|share| from.towards(to, share)) {
            if room(point) >= APART * self.unit {
                return point;
            }
            if room(point) > room(best) {
                best = point;
            }
        }
        best
    }
}
