//! The picture: a row for each node, from its true state through the monitor's verdict to its shard in the store.

mod actions;
mod areas;
pub mod headlines;
mod monitor;
mod recovery;

use faultline_kit::detection::stage::Beats;
use faultline_picture::heartbeats::{NodeState, draw_numbered_node};
use faultline_picture::{Paint, Point, Rect, Sheet, Subject, Tone, stroke, xy};
use faultline_sim::view::DeliveryOutcome::{Travelling, Waiting};
use faultline_sim::{NodeId, Service, Span, World, tr};

use crate::LAB;
use crate::protocol::message::{FencingToken, Msg};
use crate::protocol::node::{Node, SPARE, STORE, token_of};
use crate::spec::opinion_of;
use areas::Areas;

pub use actions::suggested_actions;

/// The monitor whose point of view the picture shows.
pub const MONITOR: NodeId = NodeId::new('m', 1);

/// The least height of a row that has room for notes.
const TALL_ROW: f64 = 70.0;

#[derive(PartialEq)]
pub struct Facts {
    pub rows: Vec<Row>,
    /// The other monitors, each with its state and the nodes that it suspects.
    pub peers: Vec<(NodeId, NodeState, Vec<NodeId>)>,
    /// The cut links from nodes to the other monitors, which the caption counts.
    pub peer_cuts: Vec<(NodeId, NodeId)>,
    monitor: NodeState,
    spare: NodeState,
    store: NodeState,
    interval: Span,
    timeout: Span,
    service: Service,
}

/// A node, the monitor's view of it, and its shard.
#[derive(PartialEq)]
pub struct Row {
    node: NodeId,
    state: NodeState,
    /// The ages of the received heartbeats, oldest first.
    pub heard: Vec<Span>,
    lost: Vec<Span>,
    /// The monitor's verdict, if it has one.
    pub is_suspected: Option<bool>,
    /// The silence after which the present suspicion began. The monitor may have been late.
    pub suspected_after: Option<Span>,
    /// The node that has written to the shard, and still can.
    pub writer: Option<NodeId>,
    is_served: bool,
    /// Whether the store would refuse that node's next write.
    is_locked_out: bool,
    /// Whether the spare owns the shard, even if none of its writes has been accepted lately.
    pub is_taken_over: bool,
    /// Whether valid writes are bound for a slow store, or the owner is too slow to serve the shard.
    has_late_writes: bool,
    /// Whether the node owns its shard or is trusted, but its link to a working store is cut.
    is_cut_from_store: bool,
    token: FencingToken,
}

pub fn owns(world: &World<Node>, owner: NodeId, shard: NodeId) -> bool {
    matches!(world.node(owner), Some(Node::Owner(it)) if it.tokens.iter().any(|token| token.shard == shard))
}

/// Returns whether a node owns a shard and reaches the store.
pub fn can_write(world: &World<Node>, owner: NodeId, shard: NodeId) -> bool {
    owns(world, owner, shard) && world.reaches(owner, STORE)
}

impl Row {
    /// `recent_writer` is the node that last wrote to the shard, if the shard still counts as served.
    pub fn new(
        world: &World<Node>,
        node: NodeId,
        beats: &Beats,
        suspected_after: Option<Span>,
        recent_writer: Option<NodeId>,
    ) -> Row {
        // A stopped monitor receives no heartbeats and judges no node.
        let monitor = if NodeState::of(world, MONITOR, MONITOR).is_running() {
            world.node(MONITOR)
        } else {
            None
        };

        let is_suspected = monitor.and_then(|it| opinion_of(it, node)).map(|it| it.suspected);
        let (heard, lost) = monitor.map(|_| beats.ages(node, world.now())).unwrap_or_default();

        let token = world.durable(STORE).map_or(0, |it| token_of(&it.tokens, node));
        // An owner keeps a fenced token until a refusal reaches it.
        let is_fenced = |owner| match world.node(owner) {
            Some(Node::Owner(it)) => token_of(&it.tokens, node) < token,
            _ => false,
        };

        let is_owner = |id| owns(world, id, node) && (recent_writer == Some(id) || !is_fenced(id));
        let is_late = |id| {
            is_owner(id)
                && world.reaches(id, STORE)
                && (!world.is_prompt(STORE) || !world.is_prompt(id) && recent_writer.is_none())
        };

        let has_backlog = !world.is_prompt(STORE) && NodeState::of(world, STORE, STORE).is_running()
&& world.flights().any(|(flight, message)| {
matches!(flight.fate, Travelling | Waiting)
&& matches!(*message, Msg::Write { shard, token: it } if shard == node && it >= token)
});

        Row {
            node,
            state: NodeState::of(world, node, MONITOR),
            heard,
            lost,
            is_suspected,
            suspected_after: if is_suspected == Some(true) { suspected_after } else { None },
            writer: recent_writer.filter(|it| can_write(world, *it, node)),
            is_served: recent_writer.is_some(),
            is_locked_out: recent_writer.is_some_and(is_fenced),
            is_taken_over: is_owner(SPARE),
            has_late_writes: has_backlog || is_late(node) || is_late(SPARE),
            is_cut_from_store: (is_owner(node) || is_suspected == Some(false))
                && world.is_cut(node, STORE)
                && world.is_prompt(STORE),
            token,
        }
    }

    fn verdict(&self) -> (&'static str, Tone) {
        match self.is_suspected {
            Some(true) => (tr!("Suspected"), Tone::Seen),
            Some(false) => (tr!("Trusted"), Tone::Good),
            None => (tr!("No verdict"), Tone::Quiet),
        }
    }

    fn writer_label(&self) -> String {
        match self.writer {
            _ if self.has_late_writes => tr!("Writes lag").into(),
            Some(_) if self.is_locked_out => tr!("a shard of the store" => "Locked").into(),
            Some(writer) => tr!("{name} writes", name = LAB.node_name(writer)),
            None => tr!("No writes").into(),
        }
    }
}

impl Facts {
    pub fn new(world: &World<Node>, rows: Vec<Row>, service: Service) -> Facts {
        let peer = |&monitor: &NodeId| {
            let is_suspected = |node: &NodeId| {
                world
                    .node(monitor)
                    .and_then(|it| opinion_of(it, *node))
                    .is_some_and(|it| it.suspected)
            };

            (
                monitor,
                NodeState::of(world, monitor, MONITOR),
                rows.iter().map(|it| it.node).filter(is_suspected).collect(),
            )
        };

        let peers: Vec<_> = world.roster().all('m').iter().skip(1).map(peer).collect();
        let links = peers.iter().flat_map(|peer| rows.iter().map(move |row| (row.node, peer.0)));
        let peer_cuts = links.filter(|(from, to)| world.is_cut(*from, *to)).collect();
        Facts {
            peers,
            peer_cuts,
            rows,
            monitor: NodeState::of(world, MONITOR, MONITOR),
            spare: NodeState::of(world, SPARE, STORE),
            store: NodeState::of(world, STORE, STORE),
            interval: world.config().interval,
            timeout: world.config().suspicion_timeout(),
            service,
        }
    }

    /// Returns each row with its part of a column.
    fn rows_in(&self, column: Rect) -> impl Iterator<Item = (&Row, Rect)> {
        self.rows
            .iter()
            .enumerate()
            .map(move |(index, row)| (row, column.cell(index, (1, self.rows.len()), 0.0)))
    }
}

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        let areas = sheet.pick(&areas::WIDE, &areas::COMPACT, &areas::UPRIGHT);
        monitor::draw(sheet, self, areas);
        recovery::draw(sheet, self, areas);

        let style = sheet.title_style(Tone::Plain).centred();
        sheet.text(
            xy(areas.nodes.centre().x, sheet.pick(38.0, 25.0, 25.0)),
            sheet.pick(tr!("What is true"), tr!("What is true"), tr!("Nodes")),
            style,
        );

        for (index, (row, cell)) in self.rows_in(areas.nodes).enumerate() {
            if let Some((peer, ..)) = self.peers.first() {
                let share = (index + 1) as f64 / (self.rows.len() + 1) as f64;
                draw_link_to_peer(sheet, (row.node, *peer), cell, share, areas);
            }
            draw_node(sheet, row, cell, areas);
        }
    }

    fn table(&self) -> Vec<(String, String)> {
        let row = |it: &Row| {
            let state = it.state.label().0;
            let verdict = it.verdict().0;
            let shard = it.writer_label();
            (LAB.node_name(it.node), tr!("{state}. Verdict: {verdict}. Shard: {shard}"))
        };
        self.rows.iter().map(row).collect()
    }
}

/// Returns the centre and the radius of a node's disc.
fn disc(sheet: &Sheet, cell: Rect) -> (Point, f64) {
    let radius = (cell.height() * 0.46).min(sheet.pick(46.0, 19.0, 21.0));
    (cell.at(1.0, 0.5).moved(sheet.pick(-46.0, -17.0, -27.0), 0.0), radius)
}

/// Draws a node's link to the second monitor. It runs down beside the first, at a share of the space between.
fn draw_link_to_peer(
    sheet: &mut Sheet,
    ends: (NodeId, NodeId),
    cell: Rect,
    share: f64,
    areas: &Areas,
) {
    let (centre, radius) = disc(sheet, cell);
    let start = centre.moved(0.8 * radius, 0.6 * radius);
    let x = areas.monitor.left - share * sheet.pick(56.0, 26.0, 24.0);
    let end = if sheet.is_upright() { xy(x, areas.peers.top) } else { areas.peers.at(0.0, share) };
    sheet.link(ends, &[start, xy(x, start.y), xy(x, end.y), end], stroke(Paint::Line, 1.4));
}

fn draw_node(sheet: &mut Sheet, row: &Row, cell: Rect, areas: &Areas) {
    let (centre, radius) = disc(sheet, cell);
    let link = [centre.moved(radius + 3.0, 0.0), xy(areas.monitor.left, centre.y)];
    sheet.link((row.node, MONITOR), &link, stroke(Paint::Line, 1.4));
    draw_numbered_node(sheet, row.node, centre, radius, Tone::Plain);

    let (state, tone) = row.state.label();
    let left = cell.at(0.0, 0.5);
    match (sheet.is_upright(), cell.height() >= TALL_ROW) {
        (false, true) => sheet.caption(
            left.moved(0.0, -3.0),
            &LAB.node_name(row.node),
            sheet.title_style(Tone::Plain),
            (state, tone),
        ),
        (false, false) => sheet.text(left.moved(0.0, 5.0), state, sheet.note_style(tone)),
        (true, true) => {
            sheet.text(centre.moved(0.0, radius + 17.0), state, sheet.note_style(tone).centred())
        }
        (true, false) => return,
    };
}
