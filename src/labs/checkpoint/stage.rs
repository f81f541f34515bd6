//! The stage of the worker: its time, what the disk has of its checkpoints, and what each interval costs. The branches
//! of a bank stand in a ring.

use faultline_sim::stage::{
    Act, Card, Cell, Column, Grid, GridRow, Key, Part as Shown, Plot, Post, Saying, Sign, Stage,
    Stretch, Timeline, Tone, Touch, Weight, What,
};
use faultline_sim::{Condition, Input, NodeId, Span, Time, World};

use super::bank::{self, judge};
use super::config::Config;
use super::disk::Name;
use super::life::{self, What as Fate};
use super::node::Part;
use super::spec::{CheckpointSpec, WORKER};
use super::worker::Worker;
use super::writer::{BLOCKS, newest_file, whole};

/// So much time is always shown.
const SHOWN_LEAST: Span = Span::from_secs(20);

/// Of more files the newest are shown.
const FILES: usize = 6;

// ---- the worker ----

pub fn worker(spec: &CheckpointSpec, world: &World<Part>, worker: Option<&Worker>) -> Stage {
    let config = world.config();
    let mut parts = vec![Shown::row(Key("life", 0), vec![process(worker), time(spec, world)])];
    if let Some(worker) = worker {
        parts.push(files(worker, config));
    }
    parts.extend(costs(config));
    let sayings = saying(spec, world, worker).into_iter().collect();
    Stage { parts, acts: acts(world, worker), sayings }
}

/// The process, which a click kills.
fn process(worker: Option<&Worker>) -> Shown {
    let card = |head: &str, line: String, tone| {
        What::Card(Card { sign: None, head: head.into(), lines: vec![line], tone })
    };
    let (what, input) = match worker.map(|worker| worker.process) {
        None => {
            (card("No power", "click to restart w1".into(), Tone::Gone), Input::Restart(WORKER))
        }
        Some(None) => {
            let line = "restarting".into();
            return Shown::new(Key::node(WORKER), card("No process", line, Tone::Bad));
        }
        Some(Some(process)) => {
            let doing =
                if process.writing.is_some() { "Worker w1 saves" } else { "Worker w1 works" };
            let line = format!("{} pieces done; click to kill it", process.done);
            (card(doing, line, Tone::Special), Input::Fault(WORKER, "die".into()))
        }
    };
    Shown::new(Key::node(WORKER), what).touch(Touch::Do(input))
}

/// Some rounds of working and saving up to now; at first all there was, as large as it can be.
fn time(spec: &CheckpointSpec, world: &World<Part>) -> Shown {
    let config = world.config();
    let round = config.interval.us() + config.save.us();
    let shown = Span(round * 7 / 2).max(SHOWN_LEAST);
    let until = world.now().max(Time::ZERO + SHOWN_LEAST);
    let from = Time(until.0.saturating_sub(shown.us()));
    let stretch = |it: life::Stretch| {
        let (text, tone) = match it.what {
            Fate::Work => ("not saved yet", Tone::Pending),
            Fate::Saved => ("saved", Tone::Special),
            Fate::Lost => ("lost", Tone::Bad),
            Fate::Saving => ("", Tone::Quiet),
            Fate::Down => ("", Tone::Gone),
        };
        Stretch { from: it.from.max(from), until: it.until, text: text.into(), tone }
    };
    let life = || spec.life.stretches(world.now()).filter(|it| it.until > from);
    let crash =
        |it: life::Stretch| Post { at: it.from, sign: Some(Sign::Fault), text: "crash".into() };
    let crashes =
        life().filter(|it| it.what == Fate::Down && it.from >= from && it.from > Time::ZERO);
    let timeline = Timeline {
        from,
        until,
        stretches: life().map(stretch).collect(),
        posts: crashes.map(crash).collect(),
    };
    Shown::new(Key("time", 0), What::Timeline(timeline))
}

/// What the disk has of each checkpoint: a dashed block may be gone after a power failure.
fn files(worker: &Worker, config: &Config) -> Shown {
    let disk = &worker.machine.disk;
    let found = disk.files();
    let found = &found[found.len().saturating_sub(FILES)..];
    // As printed, the newest is taken, whatever is in it.
    let next = match config.is_printed() {
        true => found.last().map(|(name, _)| *name),
        false => newest_file(disk).map(|(name, _)| name),
    };
    let column = |(place, (name, blocks)): (usize, &(Name, &[Option<super::disk::Block>]))| {
        let (_, named) = disk.certain(*name);
        let (note, tone) = match whole(blocks) {
            _ if *name == Name::Temporary => ("temporary", Tone::Pending),
            _ if !named => ("name not on disk", Tone::Pending),
            None => ("incomplete", Tone::Bad),
            Some(_) if next == Some(*name) => ("loads next", Tone::Good),
            Some(_) => ("complete", Tone::Plain),
        };
        Column {
            key: Key("file", place as u64),
            head: name.to_string(),
            note: note.into(),
            tone,
            framed: true,
            touch: None,
        }
    };
    let row = |block: usize| {
        let cell = |(place, (name, blocks)): (usize, &(Name, &[Option<super::disk::Block>]))| {
            let (synced, _) = disk.certain(*name);
            let (value, tone, sign) = match blocks.get(block) {
                None => (String::new(), Tone::Pending, None),
                Some(None) => (String::new(), Tone::Bad, Some(Sign::Wrong)),
                Some(Some(kept)) => {
                    let tone = if block < synced { Tone::Plain } else { Tone::Pending };
                    (kept.version.read(kept.done).to_string(), tone, None)
                }
            };
            let key = Key("block", (place * BLOCKS + block) as u64);
            Cell { key, value, computed: false, tone, sign, touch: None }
        };
        GridRow {
            text: format!("block {}", block + 1),
            cells: found.iter().enumerate().map(cell).collect(),
            does: String::new(),
            note: String::new(),
            sign: None,
            lit: false,
        }
    };
    if found.is_empty() {
        let card = Card {
            sign: None,
            head: "The disk is empty".into(),
            lines: vec!["There is no checkpoint yet.".into()],
            tone: Tone::Pending,
        };
        return Shown::new(Key("files", 0), What::Card(card));
    }
    let grid = Grid {
        columns: found.iter().enumerate().map(column).collect(),
        rows: (0..BLOCKS).map(row).collect(),
    };
    Shown::new(Key("files", 0), What::Grid(grid))
}

/// The time that is lost at each interval, if the process fails now and then.
fn costs(config: &Config) -> Option<Shown> {
    if config.failures == Span::ZERO {
        return None;
    }
    const BARS: u64 = 24;
    // From a tenth of the best interval to ten times as much, each by the same factor longer.
    let best = config.best().us() as f64;
    let interval = |bar: u64| best * libm::pow(10.0, 2.0 * bar as f64 / (BARS - 1) as f64 - 1.0);
    let bars = (0..BARS).map(|bar| {
        let (saving, again) = config.losses(Span(interval(bar) as u64));
        // More than all time cannot be lost.
        [saving, again.min(10_000_u64.saturating_sub(saving))]
    });
    let along = (libm::log10(config.interval.us().max(1) as f64 / best) + 1.0) / 2.0;
    let at = (along.clamp(0.0, 1.0) * (BARS - 1) as f64 * 100.0) as u64 + 50;
    let seconds = |span: Span| span.us() / 1_000_000;
    let (now, best) = (seconds(config.interval), seconds(config.best()));
    let plot = Plot {
        bars: bars.collect(),
        tones: [Tone::Plain, Tone::Bad],
        names: ["saving", "repeated work"],
        mark: Some((at, format!("now {now} s; optimum √(2·C·M) = {best} s"))),
        ends: ("too often".into(), "too rarely".into()),
        dotted: false,
    };
    Some(Shown::new(Key("costs", 0), What::Plot(plot)))
}

fn acts(world: &World<Part>, worker: Option<&Worker>) -> Vec<Act> {
    let Some(worker) = worker else {
        return vec![Act::new("Restore the power of w1", vec![Input::Restart(WORKER)])];
    };
    let cut = vec![Input::Crash(WORKER)];
    let paused = world.condition(WORKER) == Some(Condition::Paused);
    if paused {
        return vec![Act::new("Resume w1", vec![Input::Resume(WORKER)])];
    }
    match worker.process {
        None => vec![Act::new("Cut the power", cut)],
        Some(process) if process.writing.is_some() => {
            vec![
                Act::new("Cut the power while it saves", cut),
                Act::new("Kill the process", vec![Input::Fault(WORKER, "die".into())]),
            ]
        }
        Some(_) => vec![
            Act::new("Kill the process", vec![Input::Fault(WORKER, "die".into())]),
            Act::new("Save now", vec![Input::Command(WORKER, "save".into())]),
            Act::new("Cut the power", cut),
        ],
    }
}

fn saying(spec: &CheckpointSpec, world: &World<Part>, worker: Option<&Worker>) -> Option<Saying> {
    let worker = worker?;
    let files = worker.machine.disk.files();
    let torn = files.iter().any(|(_, blocks)| whole(blocks).is_none());
    let Some(process) = worker.process else {
        let text = match world.config().is_printed() && torn {
            true => "The newest file is incomplete, and the program cannot start",
            false => "The process has failed, and what it had in memory is lost",
        };
        return Some(Saying::new(Weight::Point, text, ""));
    };
    if process.done < spec.most {
        let text = match newest_file(&worker.machine.disk) {
            None => "There was no checkpoint, so the worker starts from scratch",
            Some(_) if spec.life.died_saving() => {
                "It failed while saving. That file is incomplete, so the one before it is used"
            }
            Some(_) => "It continues from its last checkpoint and repeats the work since then",
        };
        let pieces = match spec.most - process.done {
            1 => "1 piece of work has".to_string(),
            lost => format!("{lost} pieces of work have"),
        };
        return Some(Saying::new(Weight::Point, text, format!("{pieces} to be repeated.")));
    }
    process.writing.map(|_| {
        Saying::new(Weight::Calm, "The worker writes a checkpoint and does no other work", "")
    })
}

// ---- the bank ----

pub fn bank(world: &World<Part>) -> Stage {
    let condition = |id: &NodeId| world.condition(*id);
    let branches = world.roster().all('b');
    let down = branches.iter().find(|id| condition(id) == Some(Condition::Down));
    let last = branches.last().copied().unwrap_or(bank::FIRST);
    let save = Act::new(
        "Take a snapshot of all branches",
        vec![Input::Command(bank::FIRST, "save".into())],
    );
    let acts = match down {
        Some(id) => vec![Act::new(format!("Start {id} again"), vec![Input::Restart(*id)])],
        None => vec![save, Act::new(format!("Crash {last}"), vec![Input::Crash(last)])],
    };
    Stage { parts: Vec::new(), acts, sayings: last_cut(world).into_iter().collect() }
}

/// What the last common checkpoint has, beside what there is.
fn last_cut(world: &World<Part>) -> Option<Saying> {
    let lost = judge::lost(world);
    if let Some(id) = lost.iter().find(|id| world.condition(**id) == Some(Condition::Up)) {
        let text = format!("{id} has lost its memory. All branches return to their last snapshot");
        return Some(Saying::new(Weight::Point, text, ""));
    }
    let cut = judge::branch(world, bank::FIRST)?.kept.complete;
    let shares = judge::shares(world, cut).filter(|_| cut > 0 && lost.is_empty())?;
    let (money, total) = (judge::money(&shares), judge::total(world));
    let under_way: u64 = shares.iter().map(|(_, share)| share.all() - share.money).sum();
    if money != total {
        let text = format!("The last snapshot contains {money}, but the bank has {total}");
        return Some(Saying::new(Weight::Point, text, "The branches must not return to it."));
    }
    let text = format!("The last snapshot contains all {total}");
    let more = format!("{under_way} of them were in transit.");
    Some(Saying::new(Weight::Point, text, more))
}
