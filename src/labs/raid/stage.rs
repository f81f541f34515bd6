//! The stage: disks with their blocks, the equation that was solved last, and how users fare beside the rebuild.

use faultline_kit::words::listed;
use faultline_sim::stage::{
    Act, Cell, Column, Grid, GridRow, Key, Part as Shown, Saying, Sign, Size, Stage, Tank, Tone,
    Touch, Weight, What,
};
use faultline_sim::{Condition, Input, NodeId, Span, World};

use super::array::{Kept, Solved};
use super::code::Code;
use super::config::Scheme;
use super::disk::Slot;
use super::message::{ARRAY, Stripe, bytes};
use super::node::{Durable, Part};
use super::spec::RaidSpec;

/// An equation is lit for so long after it was solved.
const LIT: Span = Span::from_ms(800);

/// Of more disks there are too many pairs to look at.
const PAIRS_OF: usize = 4;

pub fn stage(spec: &RaidSpec, world: &World<Part>, kept: &Kept) -> Stage {
    let view = View { spec, world, kept, disks: world.roster().all('d') };
    let mut parts = vec![Shown::new(Key("disks", 0), What::Grid(view.grid()))];
    let work = view.work().into_iter().chain(view.equation()).collect();
    parts.push(Shown::row(Key("work", 0), work));
    parts.extend(view.pairs());
    Stage { parts, acts: view.acts(), sayings: view.sayings() }
}

struct View<'a> {
    spec: &'a RaidSpec,
    world: &'a World<Part>,
    kept: &'a Kept,
    disks: &'a [NodeId],
}

/// What the next fault does to a stripe.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Safety {
    /// Any one more chunk may go.
    Safe,
    /// The next one may be one too many.
    Open,
    /// It cannot be read as things are.
    Unreadable,
}

impl View<'_> {
    fn condition(&self, disk: NodeId) -> Condition {
        self.world.condition(disk).unwrap_or(Condition::Down)
    }

    /// What a disk has of a stripe, whether it runs or not.
    fn slot(&self, disk: NodeId, stripe: Stripe) -> Option<Slot> {
        match self.world.durable(disk)? {
            Durable::Disk(slots) => slots.get(usize::from(stripe)).copied(),
            Durable::Nothing | Durable::Array(_) | Durable::Client(_) => None,
        }
    }

    /// Whether the disk has yet to get its newest chunk of a stripe.
    fn is_behind(&self, disk: NodeId, stripe: Stripe) -> bool {
        let known = &self.kept.disks[usize::from(disk.number()) - 1];
        let version = self.slot(disk, stripe).map_or(0, |slot| slot.version);
        known.stale[usize::from(stripe)] || version < known.newest[usize::from(stripe)]
    }

    /// Whether a chunk is there, up to date and as it was written.
    fn is_good(&self, disk: NodeId, stripe: Stripe) -> bool {
        let sector = self.slot(disk, stripe).and_then(|slot| slot.sector);
        let fits =
            sector.is_some_and(|it| self.world.config().sector(stripe, disk, it.chunk) == it);
        self.condition(disk) == Condition::Up && fits && !self.is_behind(disk, stripe)
    }

    fn safety(&self, stripe: Stripe) -> Safety {
        let (config, code) = (self.world.config(), self.world.config().code());
        let good = |chunk: &usize| self.is_good(config.disk(stripe, *chunk), stripe);
        let there: Vec<usize> = (0..code.chunks()).filter(good).collect();
        if !code.is_readable(&there) {
            return Safety::Unreadable;
        }
        let without = |gone: &usize| -> Vec<usize> {
            there.iter().copied().filter(|chunk| chunk != gone).collect()
        };
        match there.iter().all(|gone| code.is_readable(&without(gone))) {
            true => Safety::Safe,
            false => Safety::Open,
        }
    }

    fn worst(&self) -> Safety {
        let all: Vec<Safety> = (0..self.world.config().stripes).map(|it| self.safety(it)).collect();
        let has = |safety| all.contains(&safety);
        match (has(Safety::Unreadable), has(Safety::Open)) {
            (true, _) => Safety::Unreadable,
            (false, true) => Safety::Open,
            (false, false) => Safety::Safe,
        }
    }

    fn grid(&self) -> Grid {
        let rows = (0..self.world.config().stripes).map(|stripe| self.row(stripe));
        Grid {
            columns: self.disks.iter().map(|disk| self.column(*disk)).collect(),
            rows: rows.collect(),
        }
    }

    fn column(&self, disk: NodeId) -> Column {
        let known = &self.kept.disks[usize::from(disk.number()) - 1];
        let (note, tone) = match self.condition(disk) {
            Condition::Down => ("failed".to_string(), Tone::Gone),
            Condition::Paused => ("paused".into(), Tone::Gone),
            Condition::Up if !known.up => ("timed out".into(), Tone::Bad),
            Condition::Up if known.stale.contains(&true) => ("rebuilding".into(), Tone::Pending),
            Condition::Up => (format!("rack {}", self.world.config().rack(disk)), Tone::Special),
        };
        let (input, does) = match self.condition(disk) {
            Condition::Down => (Input::Restart(disk), "Restart"),
            Condition::Paused => (Input::Resume(disk), "Resume"),
            Condition::Up => (Input::Crash(disk), "Kill"),
        };
        Column {
            key: Key::node(disk),
            head: format!("disk {disk}"),
            note,
            tone,
            framed: true,
            touch: Some((Touch::Do(input), format!("{does} disk {disk}"))),
        }
    }

    /// The equation that was solved last, while it is new.
    fn lit(&self) -> Option<&Solved> {
        let (_, at, solved) = &self.spec.solved;
        solved.as_ref().filter(|_| self.world.now().since(*at) < LIT)
    }

    fn row(&self, stripe: Stripe) -> GridRow {
        let (sign, note) = match self.safety(stripe) {
            Safety::Safe => (Sign::Right, "safe"),
            Safety::Open => (Sign::Fault, "at risk"),
            Safety::Unreadable => (Sign::Wrong, "unreadable"),
        };
        GridRow {
            text: format!("stripe {}", stripe + 1),
            cells: self.disks.iter().map(|disk| self.cell(*disk, stripe)).collect(),
            does: format!("Flip a bit of stripe {} on", stripe + 1),
            note: note.into(),
            sign: Some(sign),
            lit: self.lit().is_some_and(|solved| solved.stripe == stripe),
        }
    }

    fn cell(&self, disk: NodeId, stripe: Stripe) -> Cell {
        let config = self.world.config();
        let sector = self.slot(disk, stripe).and_then(|slot| slot.sector);
        let up = self.condition(disk) == Condition::Up;
        let fits = sector.is_none_or(|it| config.sector(stripe, disk, it.chunk) == it);
        let (tone, sign) = match sector {
            _ if !up => (Tone::Gone, None),
            _ if self.is_behind(disk, stripe) => (Tone::Pending, None),
            None => (Tone::Bad, Some(Sign::Fault)),
            Some(_) if !fits => (Tone::Bad, Some(Sign::Fault)),
            Some(_) => (Tone::Plain, None),
        };
        let input = Input::Fault(disk, format!("flip {} 3", stripe + 1));
        Cell {
            key: Key("chunk", u64::from(disk.number()) << 8 | u64::from(stripe)),
            value: sector.map_or_else(String::new, |sector| bytes(sector.chunk)),
            computed: config.code().is_computed(config.chunk(stripe, disk)),
            tone,
            sign,
            touch: (up && sector.is_some()).then_some(Touch::Do(input)),
        }
    }

    fn equation(&self) -> Option<Shown> {
        let solved = self.lit()?;
        let text = format!("{}: {}", solved.disk, solved.in_bytes());
        Some(Shown::text(Key("equation", 0), text, Size::Normal, Tone::Plain))
    }

    /// Users, and how far the disks are.
    fn work(&self) -> Vec<Shown> {
        let took = match self.spec.took {
            Some(took) => format!("answered after {took}"),
            None => "not answered yet".into(),
        };
        let reads = format!("read every {}", self.world.config().read);
        let people = Shown::new(Key("users", 0), What::Users { text: reads, note: took });
        let (disks, stripes) = (self.disks.len() as u64, self.world.config().stripes);
        let stripe = |disk: &NodeId| (0..stripes).filter(|it| self.is_good(*disk, *it)).count();
        let good: usize = self.disks.iter().map(stripe).sum();
        let (value, max) = (good as u64, disks * u64::from(stripes));
        let tank = Tank {
            value,
            max,
            limit: None,
            text: format!("{value} of {max} chunks available"),
            tone: if value == max { Tone::Good } else { Tone::Plain },
            upright: false,
        };
        vec![people, Shown::new(Key("rebuilt", 0), What::Tank(tank))]
    }

    /// What the loss of each pair of disks would do, with this code and with two copies on as many disks.
    fn pairs(&self) -> Option<Shown> {
        let config = self.world.config();
        let code = config.code();
        if self.disks.len() > PAIRS_OF || self.disks.len() < 3 {
            return None;
        }
        let pairs: Vec<[NodeId; 2]> = (0..self.disks.len())
            .flat_map(|a| (a + 1..self.disks.len()).map(move |b| [a, b]))
            .map(|pair| pair.map(|place| self.disks[place]))
            .collect();
        let row = |name: &'static str, code: &Code| {
            let cell = |(place, pair): (usize, &[NodeId; 2])| {
                let survives = config.survives(code, pair);
                Cell {
                    key: Key(name, place as u64),
                    value: if survives { "safe" } else { "lost" }.into(),
                    computed: false,
                    tone: if survives { Tone::Good } else { Tone::Bad },
                    sign: None,
                    touch: None,
                }
            };
            let cells = pairs.iter().enumerate().map(cell).collect();
            GridRow {
                text: format!("{name}, if both fail"),
                cells,
                does: String::new(),
                note: String::new(),
                sign: None,
                lit: false,
            }
        };
        let mut rows = vec![row("this code", code)];
        let copies = Code::copies(code.data(), 2);
        if config.scheme != Scheme::Raid10 && copies.chunks() == code.chunks() {
            rows.push(row("two copies", &copies));
        }
        let column = |(place, [a, b]): (usize, &[NodeId; 2])| Column {
            key: Key("pair", place as u64),
            head: format!("{a} + {b}"),
            note: String::new(),
            tone: Tone::Quiet,
            framed: false,
            touch: None,
        };
        let columns = pairs.iter().enumerate().map(column).collect();
        let grid = Shown::new(Key("pairs", 0), What::Grid(Grid { columns, rows }));
        Some(grid)
    }

    fn acts(&self) -> Vec<Act> {
        let in_state = |condition| {
            self.disks.iter().copied().filter(move |disk| self.condition(*disk) == condition)
        };
        let (up, down): (Vec<_>, Vec<_>) =
            (in_state(Condition::Up).collect(), in_state(Condition::Down).collect());
        let mut acts = Vec::new();
        if self.condition(ARRAY) == Condition::Down {
            acts.push(Act::new("Start the array again", vec![Input::Restart(ARRAY)]));
        }
        if let Some(paused) = in_state(Condition::Paused).next() {
            acts.push(Act::new(format!("Resume disk {paused}"), vec![Input::Resume(paused)]));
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
            acts.push(Act::new(label, new.collect()));
        }
        // During a rebuild, one that others are rebuilt from.
        let whole = |disk: &&NodeId| {
            (0..self.world.config().stripes).all(|stripe| !self.is_behind(**disk, stripe))
        };
        if let Some(&disk) = up.iter().find(whole).or(up.first()) {
            let too = if down.is_empty() { "" } else { " too" };
            acts.push(Act::new(format!("Kill disk {disk}{too}"), vec![Input::Crash(disk)]));
        }
        if down.is_empty() {
            let rack = self.disks.iter().filter(|disk| self.world.config().rack(**disk) == 1);
            let burn = rack.filter(|disk| up.contains(disk)).map(|disk| Input::Crash(*disk));
            let burn: Vec<Input> = burn.collect();
            if burn.len() > 1 {
                acts.push(Act::new("Burn down rack 1", burn));
            }
        }
        if let Some(&disk) = up.last() {
            let flip = Input::Fault(disk, "flip 1 3".into());
            acts.push(Act::new(format!("Damage a block of disk {disk} silently"), vec![flip]));
        }
        acts
    }

    fn sayings(&self) -> Vec<Saying> {
        let dead: Vec<NodeId> = self
            .disks
            .iter()
            .copied()
            .filter(|it| self.condition(*it) == Condition::Down)
            .collect();
        let behind = self.disks.iter().find(|disk| {
            let known = &self.kept.disks[usize::from(disk.number()) - 1];
            self.condition(**disk) == Condition::Up && known.up && known.stale.contains(&true)
        });
        let names = disks(&dead);
        let died = if dead.len() == 1 { "has" } else { "have" };
        let lost = self.kept.lost.iter().filter(|lost| **lost).count();
        let saying = match (self.worst(), behind) {
            _ if lost > 0 => return Vec::new(),
            (Safety::Unreadable, _) if !dead.is_empty() => {
                let text = format!("{names} {died} failed, and some records can no longer be read");
                Saying::new(Weight::Point, text, "If the disks come back, so do the data.")
            }
            (Safety::Open, Some(disk)) => {
                let text = format!(
                    "Disk {disk} is being rebuilt. If another one fails now, data may be lost"
                );
                Saying::new(Weight::Point, text, "")
            }
            (Safety::Safe | Safety::Open, None) if !dead.is_empty() => {
                let text = format!("{names} {died} failed, but every record can still be read");
                let more = match self.worst() {
                    Safety::Open => "The next failure may lose data.",
                    Safety::Safe | Safety::Unreadable => "One more disk may fail.",
                };
                Saying::new(Weight::Point, text, more)
            }
            (_, Some(disk)) => {
                Saying::new(Weight::Notable, format!("Disk {disk} is being rebuilt"), "")
            }
            (_, None) => return Vec::new(),
        };
        vec![saying]
    }
}

/// "Disk d1", "Disks d1 and d2".
fn disks(disks: &[NodeId]) -> String {
    format!("{} {}", if disks.len() == 1 { "Disk" } else { "Disks" }, listed(disks))
}
