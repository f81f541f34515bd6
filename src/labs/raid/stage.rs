//! Draws the lab's stage: the disks with their chunks, the array's reconstructions, and the client. Data blocks are
//! labelled A, B, C and so on.

use faultline_kit::detection::stage::brief;
use faultline_kit::words::format_list;
use faultline_sim::stage::{
    Cell, Cells, ClickAction, Column, Figure, Grid, GridRow, Key, Part, PartKind, Route, Scale,
    Shape, Sign, Stage, Stroke, SuggestedAction, Tone, Unit, VisibilityCondition, Wire,
};
use faultline_sim::{Condition, Input, NodeId, RequestLog, Span, World};

use super::array::{ArrayDurable, Reconstruction};
use super::code::Code;
use super::config::RedundancyScheme;
use super::health::{ArrayHealth, StripeSafety};
use super::message::{ARRAY, Stripe};
use super::node::{Durable, Node};
use super::spec::RaidSpec;

const DISK_GRID_KEY: Key = Key("disks", 0);
/// How long a reconstruction stays highlighted.
const HIGHLIGHT_DURATION: Span = Span::from_ms(800);

/// Maximum number of disks for which the table of failure pairs is shown.
const MAX_DISKS_FOR_FAILURE_PAIRS_TABLE: usize = 4;

pub fn build_stage(
    spec: &RaidSpec,
    world: &World<Node>,
    durable: &ArrayDurable,
    requests: &RequestLog,
) -> Stage {
    let health = ArrayHealth { world, durable };
    let view = StageBuilder { spec, world, health, disks: world.roster().all('d') };
    let client = NodeId::client(1);
    let reader = Part::side_by_side(vec![
        view.array_card(),
        Part::space().only(VisibilityCondition::Wide),
        view.client_figure(client, requests),
    ]);
    let pairs = view
        .failure_pairs_table()
        .map(|pairs| pairs.only(VisibilityCondition::Wide).only(VisibilityCondition::Revealed));
    let beside = Part::stacked([reader].into_iter().chain(pairs).collect());
    let mut parts =
        vec![Part::along(vec![Part::new(DISK_GRID_KEY, PartKind::Grid(view.disk_grid())), beside])];
    let code = world.config().code();
    if (0..code.chunk_count()).any(|chunk| code.is_parity(chunk)) {
        let legend = "Squares are data. Circles are parity, computed from the data in their row.";
        parts.push(Part::note(legend, Tone::Quiet).only(VisibilityCondition::Wide));
    }
    let (stroke, tone) = match view.is_connected(client) {
        true => (Stroke::Arrow, Tone::Special),
        false => (Stroke::Dashed, Tone::Quiet),
    };
    parts.push(
        Wire::new(ARRAY, client, stroke, tone)
            .link(ARRAY, client)
            .route(Route::AxisAligned)
            .into_part(),
    );
    let read = |solved: &Reconstruction| {
        Wire::new(
            Grid::row_key(DISK_GRID_KEY, solved.stripe.into()),
            ARRAY,
            Stroke::Arrow,
            Tone::Special,
        )
    };
    parts.extend(
        view.highlighted_reconstruction()
            .map(|solved| read(solved).into_part().only(VisibilityCondition::Wide)),
    );
    Stage { parts, acts: view.suggested_actions(), sayings: Vec::new() }
}

struct StageBuilder<'a> {
    spec: &'a RaidSpec,
    world: &'a World<Node>,
    health: ArrayHealth<'a>,
    disks: &'a [NodeId],
}

impl StageBuilder<'_> {
    /// Returns whether the array and `node` are both running and can exchange messages.
    fn is_connected(&self, node: NodeId) -> bool {
        self.world.reaches(ARRAY, node) && self.world.reaches(node, ARRAY)
    }

    fn disk_grid(&self) -> Grid {
        let rows = (0..self.world.config().stripes).map(|stripe| self.stripe_row(stripe));
        Grid {
            columns: self.disks.iter().map(|disk| self.disk_column(*disk)).collect(),
            rows: rows.collect(),
        }
    }

    fn disk_column(&self, disk: NodeId) -> Column {
        let known = self.health.disk_state(disk);
        let (note, tone) = match self.health.disk_condition(disk) {
            Condition::Down => ("is down".to_string(), Tone::Bad),
            Condition::Paused => ("is paused".into(), Tone::Bad),
            Condition::Up if self.health.is_cut_off(disk) => ("cut off".into(), Tone::Bad),
            Condition::Up if !known.is_up => ("not in use".into(), Tone::Bad),
            Condition::Up if known.stale_stripes.contains(&true) => {
                let can_rebuild = self.is_connected(disk)
                    && self.health.worst_stripe_safety() != StripeSafety::Unreadable;
                (if can_rebuild { "rebuilds" } else { "has gaps" }.into(), Tone::Doubt)
            }
            Condition::Up => (format!("rack {}", self.world.config().rack_of(disk)), Tone::Plain),
        };
        let note = if self.disks.len() > 6 && tone == Tone::Plain { String::new() } else { note };
        let touch = Some((ClickAction::Node(disk), format!("Disk {disk}, {note}")));
        Column { key: Key::node(disk), head: disk.to_string(), note, tone, framed: true, touch }
    }

    /// Returns the label of a data block, which is a letter such as `A`. If there are more than 26 blocks, the label
    /// also includes the stripe number, as in `A2`.
    fn block_name(&self, stripe: Stripe, block: usize) -> String {
        let config = self.world.config();
        match config.record_count() {
            ..=26 => char::from(
                b'A' + (usize::from(stripe) * config.code().data_block_count() + block) as u8,
            )
            .into(),
            _ => format!("{}{}", char::from(b'A' + block as u8), stripe + 1),
        }
    }

    /// Returns the formula of a disk's chunk, such as `A` or `3A+2B`. A formula of more than five characters is
    /// replaced by a short name such as `P1`.
    fn chunk_formula(&self, stripe: Stripe, disk: NodeId) -> String {
        let (code, chunk) =
            (self.world.config().code(), self.world.config().chunk_index(stripe, disk));
        let term = |(block, factor): (usize, &u8)| match factor {
            0 => None,
            1 => Some(self.block_name(stripe, block)),
            _ => Some(format!("{factor}{}", self.block_name(stripe, block))),
        };
        let sum =
            code.factors(chunk).iter().enumerate().filter_map(term).collect::<Vec<_>>().join("+");
        if sum.len() > 5 { format!("P{}", chunk + 1 - code.data_block_count()) } else { sum }
    }

    /// Returns the latest reconstruction if it happened within the last [`HIGHLIGHT_DURATION`], and the array can still
    /// use its sources.
    fn highlighted_reconstruction(&self) -> Option<&Reconstruction> {
        let (_, at, solved) = &self.spec.reconstruction_count_and_latest;
        solved.as_ref().filter(|solved| {
            self.world.now().since(*at) < HIGHLIGHT_DURATION
                && self.health.disk_condition(ARRAY) == Condition::Up
                && solved
                    .terms
                    .iter()
                    .all(|term| self.health.has_usable_chunk(term.1, solved.stripe))
        })
    }

    fn stripe_row(&self, stripe: Stripe) -> GridRow {
        let config = self.world.config();
        let has_data = |disk: &NodeId| {
            !config.code().is_parity(config.chunk_index(stripe, *disk))
                && self.health.has_usable_chunk(*disk, stripe)
        };
        let (sign, note) = match self.health.stripe_safety(stripe) {
            StripeSafety::Safe => (Sign::Right, "safe"),
            StripeSafety::AtRisk => (Sign::Alert, "at risk"),
            StripeSafety::Unreadable if self.disks.iter().any(has_data) => {
                (Sign::Wrong, "incomplete")
            }
            StripeSafety::Unreadable => (Sign::Wrong, "unreadable"),
        };
        GridRow {
            text: String::new(),
            cells: self.disks.iter().map(|disk| self.chunk_cell(*disk, stripe)).collect(),
            does: format!("Flip a bit of stripe {} on", stripe + 1),
            note: note.into(),
            sign: Some(sign),
            lit: self.highlighted_reconstruction().is_some_and(|solved| solved.stripe == stripe),
        }
    }

    fn chunk_cell(&self, disk: NodeId, stripe: Stripe) -> Cell {
        let config = self.world.config();
        let sector = self.health.sector_slot(disk, stripe).and_then(|slot| slot.sector);
        let up = self.health.disk_condition(disk) == Condition::Up;
        let is_intact =
            sector.is_none_or(|it| config.checksummed_sector(stripe, disk, it.chunk) == it);
        let (tone, sign) = match sector {
            _ if self.health.disk_condition(disk) == Condition::Down => (Tone::Gone, None),
            _ if self.health.has_stale_chunk(disk, stripe) => (Tone::Pending, None),
            None => (Tone::Bad, Some(Sign::Fault)),
            Some(_) if !is_intact => (Tone::Bad, Some(Sign::Fault)),
            Some(_) if !self.health.has_usable_chunk(disk, stripe) => (Tone::Pending, None),
            Some(_)
                if self.highlighted_reconstruction().is_some_and(|it| {
                    it.stripe == stripe && it.terms.iter().any(|term| term.1 == disk)
                }) =>
            {
                (Tone::Special, None)
            }
            Some(_) => (Tone::Plain, None),
        };
        let input = Input::Fault(disk, format!("flip {} 3", stripe + 1));
        Cell {
            key: Key("chunk", u64::from(disk.number()) << 8 | u64::from(stripe)),
            value: self.chunk_formula(stripe, disk),
            computed: config.code().is_parity(config.chunk_index(stripe, disk)),
            tone,
            sign,
            touch: (up && sector.is_some()).then_some(ClickAction::Do(input)),
        }
    }

    fn array_card(&self) -> Part {
        let (condition, stripes) = (self.health.disk_condition(ARRAY), self.world.config().stripes);
        let is_complete =
            |disk: &NodeId| (0..stripes).all(|it| self.health.has_usable_chunk(*disk, it));
        let empty = Cell::new(Key("solved", 0), "", Tone::Pending);
        let (note, tone, cell) = match self.highlighted_reconstruction() {
            Some(solved) => {
                let sources: Vec<NodeId> = solved.terms.iter().map(|term| term.1).collect();
                let cell = Cell::new(
                    Key("solved", 0),
                    self.chunk_formula(solved.stripe, solved.disk),
                    Tone::Good,
                );
                (
                    format!(
                        "{}'s chunk, from {}",
                        solved.disk,
                        if sources.len() > 3 { "the others".into() } else { format_list(&sources) }
                    ),
                    Tone::Special,
                    cell,
                )
            }
            None if condition != Condition::Up => {
                (format!("Is {}", condition.word()), Tone::Bad, empty)
            }
            None if self.health.worst_stripe_safety() == StripeSafety::Unreadable => (
                "Too few usable chunks".into(),
                Tone::Bad,
                Cell::new(Key("solved", 0), "?", Tone::Gone),
            ),
            None if self.disks.iter().all(is_complete) => {
                ("Nothing to compute".into(), Tone::Quiet, empty)
            }
            None => ("Computes on demand".into(), Tone::Quiet, empty),
        };
        let cell = Cells::part(Key("result", 0), vec![cell]);
        let unit = Unit::card("Array")
            .note(note, tone)
            .corner(cell.clone().only(VisibilityCondition::Upright));
        unit.children(vec![cell.only(VisibilityCondition::Wide)]).into_node_part(ARRAY)
    }

    fn client_figure(&self, client: NodeId, requests: &RequestLog) -> Part {
        let service = requests.service();
        let condition = self.health.disk_condition(client);
        let (note, tone, sign) = match self.spec.last_latency {
            _ if condition != Condition::Up => {
                (format!("is {}", condition.word()), Tone::Bad, None)
            }
            _ if service.failed => (
                format!("{} of {} failed so far", service.failing, service.total),
                Tone::Bad,
                Some(Sign::Wrong),
            ),
            _ if !self.is_connected(client) => ("cannot reach the array".into(), Tone::Bad, None),
            Some(took) if requests.waiting(self.world.now()) == 0 => {
                (format!("answered in {}", brief(took)), Tone::Good, Some(Sign::Right))
            }
            Some(_) | None => ("waits".into(), Tone::Quiet, None),
        };
        Figure::person()
            .title("Client", Tone::Plain)
            .note(note, tone)
            .sign(sign)
            .into_node_part(client)
    }

    /// Returns a table of which pairs of disk failures this code survives, compared with storing two copies of each
    /// block on the same number of disks.
    fn failure_pairs_table(&self) -> Option<Part> {
        let config = self.world.config();
        let code = config.code();
        if self.disks.len() > MAX_DISKS_FOR_FAILURE_PAIRS_TABLE || self.disks.len() < 3 {
            return None;
        }
        let pairs: Vec<[NodeId; 2]> = (0..self.disks.len())
            .flat_map(|a| (a + 1..self.disks.len()).map(move |b| [a, b]))
            .map(|pair| pair.map(|index| self.disks[index]))
            .collect();
        let row = |name: &str, code: &Code| {
            let sign = |pair: &[NodeId; 2]| {
                if config.survives_loss_of(code, pair) { Sign::Right } else { Sign::Wrong }
            };
            let signs = pairs
                .iter()
                .map(|pair| Figure::new(Shape::Sign).scale(Scale::Small).sign(sign(pair)).into());
            [Part::note(name, Tone::Plain)].into_iter().chain(signs).collect()
        };
        let names = pairs
            .iter()
            .map(|[a, b]| Part::note(format!("{},{}", a.number(), b.number()), Tone::Quiet));
        let mut rows = vec![
            [Part::note("Disks", Tone::Quiet)].into_iter().chain(names).collect(),
            row("This code", code),
        ];
        let copies = Code::mirrored(code.data_block_count(), 2);
        if config.scheme != RedundancyScheme::Raid10 && copies.chunk_count() == code.chunk_count() {
            rows.push(row("Two copies", &copies));
        }
        Some(Part::stacked(vec![
            Part::heading("If two disks fail"),
            Part::new(Key("pairs", 0), PartKind::Table { heads: Vec::new(), rows }),
        ]))
    }

    fn suggested_actions(&self) -> Vec<SuggestedAction> {
        let in_state = |condition| {
            self.disks
                .iter()
                .copied()
                .filter(move |disk| self.health.disk_condition(*disk) == condition)
        };
        let (up, down): (Vec<_>, Vec<_>) =
            (in_state(Condition::Up).collect(), in_state(Condition::Down).collect());
        let mut actions = Vec::new();
        if self.health.disk_condition(ARRAY) == Condition::Down {
            actions.push(SuggestedAction::new("Restart the array", vec![Input::Restart(ARRAY)]));
        }
        if let Some(paused) = in_state(Condition::Paused).next() {
            actions.push(SuggestedAction::new(
                format!("Resume disk {paused}"),
                vec![Input::Resume(paused)],
            ));
        }
        if !down.is_empty() {
            let is_used =
                |disk: &NodeId| matches!(self.world.durable(*disk), Some(Durable::Disk(_)));
            let new = down.iter().flat_map(|disk| {
                let wiped = is_used(disk).then_some(Input::Wipe(*disk));
                wiped.into_iter().chain([Input::Restart(*disk)])
            });
            let label = match down[..] {
                [disk] => format!("Replace disk {disk} with an empty one"),
                _ => "Replace the failed disks with empty ones".to_string(),
            };
            actions.push(SuggestedAction::new(label, new.collect()));
        }
        // During a rebuild, offer to kill a disk that the rebuild reads from.
        let whole = |disk: &&NodeId| {
            (0..self.world.config().stripes)
                .all(|stripe| !self.health.has_stale_chunk(**disk, stripe))
        };
        if let Some(&disk) = up.iter().find(whole).or(up.first()) {
            let too = if down.is_empty() { "" } else { " too" };
            actions.push(SuggestedAction::new(
                format!("Kill disk {disk}{too}"),
                vec![Input::Crash(disk)],
            ));
        }
        if down.is_empty() {
            let rack = self.disks.iter().filter(|disk| self.world.config().rack_of(**disk) == 1);
            let burn = rack.filter(|disk| up.contains(disk)).map(|disk| Input::Crash(*disk));
            let burn: Vec<Input> = burn.collect();
            if burn.len() > 1 {
                actions.push(SuggestedAction::new("Burn down rack 1", burn));
            }
        }
        if let Some(&disk) = up.last() {
            let flip = Input::Fault(disk, "flip 1 3".into());
            actions.push(SuggestedAction::new(
                format!("Damage a block of disk {disk} silently"),
                vec![flip],
            ));
        }
        actions
    }
}
