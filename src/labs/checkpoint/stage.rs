//! The lab's two stages. The worker's stage shows the worker's progress, its disk and its customer. The bank's stage
//! shows the branches and their snapshot.

use faultline_sim::stage::{
    Cell, Cells, Coins, Emblem, Figure, Key, Part, PartKind, Pieces, Plot, Route, Scale, Shape,
    Side, Sign, Size, Stage, Stroke, SuggestedAction, Tone, Unit, VisibilityCondition, Wire,
};
use faultline_sim::{Condition, Input, NodeId, Span, World};

use super::bank::{self, audit};
use super::config::Config;
use super::disk::{Block, Disk, FileName};
use super::node::{Durable, Node};
use super::spec::{CheckpointSpec, WORKER};
use super::worker::{CUSTOMER, Worker};
use super::writer::{BLOCKS_PER_CHECKPOINT, newest_checkpoint_file, parse_complete_checkpoint};

/// Maximum number of files that are shown.
const MAX_FILES_SHOWN: usize = 3;

const DISK_KEY: Key = Key("disk", 0);

// ---- The worker ----

pub fn worker_stage(spec: &CheckpointSpec, world: &World<Node>, worker: Option<&Worker>) -> Stage {
    let config = world.config();
    let process = worker.and_then(|worker| worker.process);
    let machine = match world.durable(WORKER) {
        Some(Durable::Machine(machine)) => Some(machine),
        _ => None,
    };
    let disk = worker.map(|worker| &worker.machine).or(machine).map(|machine| &machine.disk);
    let saved = disk.and_then(newest_checkpoint_file).map_or(0, |(_, found)| found.pieces_done);
    // A file has its final name before it is safe from a power failure.
    let saved = match process.is_some_and(|it| it.pending_checkpoint.is_some()) {
        true => saved.min(spec.pieces_saved.max(spec.recovery.restored_pieces)),
        false => saved,
    };
    let pieces = Pieces {
        saved,
        done: process.map_or(saved, |process| process.pieces_done),
        most: spec.max_pieces_done,
    };
    let is_repeating = process.is_some_and(|process| process.pieces_done < spec.max_pieces_done);
    let (disk, unit, customer) = (
        disk_part(disk, config),
        worker_card(world, worker, is_repeating),
        customer_figure(world, spec),
    );
    let wide = vec![disk.clone(), Part::space(), unit.clone(), Part::space(), customer.clone()];
    let mut parts = vec![
        Part::new(Key("pieces", 0), PartKind::Pieces(pieces)),
        Part::along(wide).only(VisibilityCondition::Wide),
    ];
    parts.extend(
        [unit, Part::side_by_side(vec![disk, customer])]
            .map(|part| part.only(VisibilityCondition::Upright)),
    );
    let running = process.filter(|_| world.condition(WORKER) == Some(Condition::Up));
    let storage = match running {
        Some(process) if process.pending_checkpoint.is_some() => {
            Wire::new(WORKER, DISK_KEY, Stroke::Arrow, Tone::Special).label("Saves")
        }
        Some(_) if is_repeating && saved > 0 => {
            Wire::new(DISK_KEY, WORKER, Stroke::Arrow, Tone::Good).label("Restored")
        }
        _ => Wire::new(WORKER, DISK_KEY, Stroke::Dashed, Tone::Quiet),
    };
    let works = running.is_some_and(|it| it.pending_checkpoint.is_none() || config.is_printed());
    let results = Wire::track(WORKER, CUSTOMER, if works { 5 } else { 0 }).link(WORKER, CUSTOMER);
    parts
        .extend([storage, results].map(|wire| {
            wire.route(Route::AxisAligned).into_part().only(VisibilityCondition::Wide)
        }));
    parts.extend(time_lost_plot(config).map(|costs| costs.only(VisibilityCondition::Revealed)));
    Stage { parts, acts: suggested_actions(world, worker), ..Stage::default() }
}

fn worker_card(world: &World<Node>, worker: Option<&Worker>, is_repeating: bool) -> Part {
    let unit = Unit::card("Worker");
    let Some(process) = worker.and_then(|worker| worker.process) else {
        let note = if worker.is_some() { "The process has died" } else { "Has no power" };
        return unit.note(note, Tone::Bad).tone(Tone::Bad).sign(Sign::Fault).into_node_part(WORKER);
    };
    let is_saving = process.pending_checkpoint.is_some();
    let unit = match () {
        () if world.condition(WORKER) == Some(Condition::Paused) => {
            unit.note("Is paused", Tone::Bad)
        }
        () if is_saving && world.config().is_printed() => {
            unit.note("Saves while it works", Tone::Special)
        }
        () if is_saving => unit.note("Stops to save", Tone::Special),
        () if is_repeating => unit.note("Repeats work", Tone::Doubt),
        () if !world.is_prompt(WORKER) => unit.note("Is slowed down", Tone::Bad),
        () => unit.note("Works", Tone::Quiet),
    };
    let piece =
        Part::text(Key::NONE, format!("Piece {}", process.pieces_done), Size::Large, Tone::Plain);
    unit.corner(piece.clone().only(VisibilityCondition::Upright))
        .children(vec![piece.only(VisibilityCondition::Wide)])
        .into_node_part(WORKER)
}

fn customer_figure(world: &World<Node>, spec: &CheckpointSpec) -> Part {
    let figure = Figure::person().title("Customer", Tone::Plain);
    match world.node(CUSTOMER) {
        _ if world.condition(CUSTOMER) == Some(Condition::Down) => {
            figure.note("has crashed", Tone::Bad)
        }
        _ if world.condition(CUSTOMER) == Some(Condition::Paused) => {
            figure.note("is paused", Tone::Bad)
        }
        _ if world.ledger().service().is_some_and(|service| service.failed) => {
            let note =
                if spec.skipped_results > 0 { "has missed results" } else { "gets no new results" };
            figure.note(note, Tone::Bad).sign(Sign::Wrong)
        }
        Some(Node::Customer(customer)) if customer.duplicates > 0 => {
            figure.note(format!("duplicates: {}", customer.duplicates), Tone::Quiet)
        }
        _ => figure.note(format!("has result {}", spec.newest_delivered_piece), Tone::Quiet),
    }
    .into_node_part(CUSTOMER)
}

/// Returns the disk with its newest files. The file that a restart would load is drawn in blue.
fn disk_part(disk: Option<&Disk>, config: &Config) -> Part {
    let mut found = disk.map(Disk::files).unwrap_or_default();
    // The directory lists the temporary file first, although it is the newest.
    if matches!(found.first(), Some((FileName::Temporary, _))) {
        found.rotate_left(1);
    }
    let found = &found[found.len().saturating_sub(MAX_FILES_SHOWN)..];
    // The course's code loads the newest file even if it is incomplete.
    let next = match config.is_printed() {
        true => found.last().map(|(name, _)| *name),
        false => disk.and_then(newest_checkpoint_file).map(|(name, _)| name),
    };
    let cell = |(index, (name, blocks)): (usize, &(FileName, &[Option<Block>]))| {
        let is_synced = disk
            .is_some_and(|disk| matches!(disk.sync_state(*name), (BLOCKS_PER_CHECKPOINT.., true)));
        let (value, tone, sign) = match parse_complete_checkpoint(blocks) {
            None if *name == FileName::Temporary => (String::new(), Tone::Pending, None),
            None => (String::new(), Tone::Gone, Some(Sign::Wrong)),
            Some(file) if !is_synced => (file.pieces_done.to_string(), Tone::Pending, None),
            Some(file) => (
                file.pieces_done.to_string(),
                if next == Some(*name) { Tone::Special } else { Tone::Plain },
                None,
            ),
        };
        Cell { sign, ..Cell::new(Key("file", index as u64), value, tone) }
    };
    let mut cells: Vec<Cell> = found.iter().enumerate().map(cell).collect();
    let has_all_blocks =
        found.last().is_some_and(|(_, it)| it.iter().flatten().count() == BLOCKS_PER_CHECKPOINT);
    let (note, tone) = match cells.last().map(|cell| (cell.tone, cell.value.is_empty())) {
        None => ("No checkpoint yet", Tone::Quiet),
        Some((_, true)) if has_all_blocks => ("The newest file mixes states", Tone::Bad),
        Some((Tone::Gone, _)) => ("The newest file is incomplete", Tone::Bad),
        Some((Tone::Pending, true)) => ("A temporary file is incomplete", Tone::Doubt),
        Some((Tone::Pending, false)) => ("The newest file is not synced", Tone::Doubt),
        Some(_) => ("Holds the checkpoints", Tone::Quiet),
    };
    cells.extend(
        (cells.len()..MAX_FILES_SHOWN)
            .map(|index| Cell::new(Key("file", index as u64), "", Tone::Pending)),
    );
    Unit::drum("Disk")
        .note(note, tone)
        .children(vec![Cells::part(Key("files", 0), cells)])
        .into_part(DISK_KEY)
}

/// Returns a plot of the time lost at each checkpoint interval, or `None` if random failures are off.
fn time_lost_plot(config: &Config) -> Option<Part> {
    if config.failures == Span::ZERO {
        return None;
    }
    const BARS: u64 = 24;
    // The bars range from a tenth of the optimal interval to ten times the optimal interval, on a logarithmic scale.
    let best = config.optimal_interval().us() as f64;
    let interval = |bar: u64| best * libm::pow(10.0, 2.0 * bar as f64 / (BARS - 1) as f64 - 1.0);
    let bars = (0..BARS).map(|bar| {
        let (saving, repeated) = config.expected_time_losses(Span(interval(bar) as u64));
        // Cap the total loss at 100 %.
        [saving, repeated.min(10_000_u64.saturating_sub(saving))]
    });
    let along = (libm::log10(config.interval.us().max(1) as f64 / best) + 1.0) / 2.0;
    let at = (along.clamp(0.0, 1.0) * (BARS - 1) as f64 * 100.0) as u64 + 50;
    let seconds = |span: Span| span.us() / 1_000_000;
    let (now, best) = (seconds(config.interval), seconds(config.optimal_interval()));
    let plot = Plot {
        bars: bars.collect(),
        tones: [Tone::Plain, Tone::Bad],
        names: ["Time spent saving", "Repeated work"],
        mark: Some((at, format!("| Now {now} s; best √(2·C·M) = {best} s"))),
        ends: ("too often".into(), "too rarely".into()),
        dotted: false,
    };
    Some(Part::new(Key("costs", 0), PartKind::Plot(plot)))
}

fn suggested_actions(world: &World<Node>, worker: Option<&Worker>) -> Vec<SuggestedAction> {
    let Some(worker) = worker else {
        return vec![SuggestedAction::new("Restore the power", vec![Input::Restart(WORKER)])];
    };
    let cut = vec![Input::Crash(WORKER)];
    let paused = world.condition(WORKER) == Some(Condition::Paused);
    if paused {
        return vec![SuggestedAction::new("Resume the worker", vec![Input::Resume(WORKER)])];
    }
    match worker.process {
        None => vec![SuggestedAction::new("Cut the power", cut)],
        Some(process) if process.pending_checkpoint.is_some() => {
            vec![
                SuggestedAction::new("Cut the power while it saves", cut),
                SuggestedAction::new("Kill the process", vec![Input::Fault(WORKER, "die".into())]),
            ]
        }
        Some(_) => vec![
            SuggestedAction::new("Kill the process", vec![Input::Fault(WORKER, "die".into())]),
            SuggestedAction::new("Save now", vec![Input::Command(WORKER, "save".into())]),
            SuggestedAction::new("Cut the power", cut),
        ],
    }
}

// ---- The bank ----

pub fn bank_stage(world: &World<Node>) -> Stage {
    let condition = |id: &NodeId| world.condition(*id);
    let branches = world.roster().all('b');
    let down = branches.iter().find(|id| condition(id) == Some(Condition::Down));
    let last = branches.last().copied().unwrap_or(bank::INITIATOR);
    let save = SuggestedAction::new(
        "Take a snapshot of all branches",
        vec![Input::Command(bank::INITIATOR, "save".into())],
    );
    let acts = match down {
        Some(id) => vec![SuggestedAction::new(
            format!("Restart branch {}", id.number()),
            vec![Input::Restart(*id)],
        )],
        None => vec![
            save,
            SuggestedAction::new(
                format!("Kill branch {}", last.number()),
                vec![Input::Crash(last)],
            ),
        ],
    };
    let mut parts = vec![Part::unkeyed(PartKind::Ranks(
        branches.iter().map(|id| branch_card(world, *id)).collect(),
    ))];
    for (index, &one) in branches.iter().enumerate() {
        let routes = [Route::AxisAligned, Route::ArcAbove, Route::ArcBelow, Route::ArcAbove];
        parts.extend(
            branches[index + 1..]
                .iter()
                .zip(routes)
                .map(|(other, route)| Wire::between(one, *other).route(route).into_part()),
        );
    }
    parts.push(snapshot_label(world));
    Stage { parts, acts, ..Stage::default() }
}

fn branch_card(world: &World<Node>, id: NodeId) -> Part {
    let unit = Unit::card(format!("Branch {}", id.number()));
    let Some(branch) = audit::live_branch(world, id) else {
        return unit.note("Has crashed", Tone::Bad).into_node_part(id);
    };
    let Some(live) = &branch.volatile else {
        return unit.note("Lost its memory", Tone::Bad).sign(Sign::Alert).into_node_part(id);
    };
    let unit = match (&live.recording, branch.durable.snapshots.last()) {
        _ if world.condition(id) == Some(Condition::Paused) => unit.note("Is paused", Tone::Bad),
        (Some(recording), _) => unit
            .note(format!("Saved ${}; waits for markers", recording.snapshot.balance), Tone::Doubt)
            .tone(Tone::Doubt),
        (None, Some(share)) => unit.note(format!("Last saved ${}", share.balance), Tone::Quiet),
        (None, None) => unit,
    };
    let money = Part::text(Key::NONE, format!("${}", live.balance), Size::Large, Tone::Plain);
    let coins = Coins {
        ids: (0..live.balance / 10).map(|coin| u64::from(id.number()) << 16 | coin).collect(),
        empty_slots: 0,
        value: 10,
        tone: Tone::Special,
    };
    let is_roomy = world.roster().all('b').len() <= 3;
    unit.corner(money)
        .children(
            is_roomy
                .then(|| Part::unkeyed(PartKind::Coins(coins)).only(VisibilityCondition::Wide))
                .into_iter()
                .collect(),
        )
        .into_node_part(id)
}

/// Returns a label with the total of the latest complete snapshot.
fn snapshot_label(world: &World<Node>) -> Part {
    // The snapshot is on the branches' disks, so it survives their crashes.
    let cut = match world.durable(bank::INITIATOR) {
        Some(Durable::Branch(durable)) => durable.last_complete_snapshot,
        _ => 0,
    };
    let flag = Figure::new(Shape::Emblem)
        .emblem(Emblem::Flag)
        .scale(Scale::Small)
        .caption_side(Side::Right);
    let Some(shares) = audit::local_snapshots(world, cut).filter(|_| cut > 0) else {
        let title = if cut == 0 { "No snapshot yet" } else { "No complete snapshot" };
        return flag.tone(Tone::Quiet).title(title, Tone::Quiet).into();
    };
    let (all, total) = (audit::snapshot_total(&shares), audit::expected_bank_total(world));
    let saved: u64 = shares.iter().map(|(_, share)| share.balance).sum();
    let title = format!("Snapshot {cut}: ${all} of ${total}");
    let note = format!("${saved} saved, ${} in transit", all - saved);
    Part::from(
        flag.title(title, if all == total { Tone::Good } else { Tone::Bad })
            .note(note, Tone::Quiet),
    )
    .only(VisibilityCondition::Revealed)
}
