//! The stage: one record bit by bit, what the code makes of it, and what is so.

use std::ops::Range;

use faultline_kit::records::Number;
use faultline_sim::stage::{
    Act, Card, Cell, Cells, Column, Grid, GridRow, Key, Part as Drawn, Saying, Sign, Size, Stage,
    Tone, Touch, Weight, What,
};
use faultline_sim::{Condition, Input, NodeId, World};

use super::bits::Bits;
use super::code::{Label, Reading};
use super::config::Config;
use super::hamming;
use super::node::{Part, SERVER};
use super::server::Kept;
use super::spec::{EccSpec, Found, Record};

const CLIENT: NodeId = NodeId::client(1);

/// A record that is longer is shown as it is now, and not also as it was written.
const SHORT: usize = 20;

pub fn stage(spec: &EccSpec, world: &World<Part>, records: &[Kept]) -> Stage {
    let config = world.config();
    let number = spec.focus + 1;
    let record = &spec.records[spec.focus];
    let Kept { bits: now, write, .. } = &records[spec.focus];
    let shown = Shown { number, record, config, now, write: *write };
    let title = format!("Record {number}, {}", config.code_in_words());
    let title = Drawn::text(Key("title", 0), title, Size::Normal, Tone::Plain);
    let mut beside = vec![shown.verdict()];
    beside.extend(others(spec, config, records));
    let top = vec![
        Drawn::new(Key("bits", 0), What::Grid(shown.grid())),
        Drawn::column(Key("beside", 0), beside),
    ];
    let parts = vec![title, Drawn::row(Key("all", 0), top), shown.checks()];
    let acts = match world.condition(SERVER) {
        Some(Condition::Down) => {
            vec![Act::new("Start the server again", vec![Input::Restart(SERVER)])]
        }
        Some(Condition::Paused) => vec![Act::new("Resume the server", vec![Input::Resume(SERVER)])],
        Some(Condition::Up) | None => shown.acts(),
    };
    Stage { parts, acts, sayings: shown.saying().into_iter().collect() }
}

/// The record that is looked at.
struct Shown<'a> {
    number: usize,
    record: &'a Record,
    config: &'a Config,
    /// Its bits in memory.
    now: &'a Bits,
    /// The number of its last write, which the server keeps apart from it.
    write: Number,
}

impl Shown<'_> {
    /// The bits that each column stands for. Of a long checksum a column has eight.
    fn columns(&self) -> Vec<Range<usize>> {
        let (length, data) = (self.now.len(), self.config.width.0);
        if self.config.corrects() || length <= data + 1 {
            return (0..length).map(|place| place..place + 1).collect();
        }
        let bits = (0..data).map(|place| place..place + 1);
        bits.chain((data..length).step_by(8).map(|place| place..place + 8)).collect()
    }

    /// A row with these bits. `sign` marks those that are not as they were written.
    fn row(&self, name: &'static str, bits: &Bits, sign: Option<Sign>) -> GridRow {
        let cell = |(place, columns): (usize, Range<usize>)| {
            let value = bits.number(columns.start, columns.end);
            let long = columns.len() > 1;
            let right = value == self.record.bits.number(columns.start, columns.end);
            Cell {
                key: Key(name, place as u64),
                value: if long { format!("{value:02x}") } else { value.to_string() },
                computed: self.config.is_check(columns.start),
                tone: if right || sign.is_none() { Tone::Plain } else { Tone::Bad },
                sign: sign.filter(|_| !right),
                touch: None,
            }
        };
        let cells = self.columns().into_iter().enumerate().map(cell).collect();
        let note = format!("= {}", self.config.value(bits));
        let text = name.to_string();
        GridRow { text, cells, does: String::new(), note, sign: None, lit: false }
    }

    /// As it was written, as it was read, and as it was "corrected". What is in memory now can be flipped.
    fn grid(&self) -> Grid {
        let column = |(place, bits): (usize, Range<usize>)| Column {
            key: Key("place", place as u64),
            head: bits.start.to_string(),
            note: String::new(),
            tone: Tone::Quiet,
            framed: false,
            touch: None,
        };
        let columns = self.columns();
        let mut rows = Vec::new();
        if self.now.len() <= SHORT {
            rows.push(self.row("written", &self.record.bits, None));
        }
        match &self.record.found {
            Some(Found { bits, .. }) if bits != self.now => {
                rows.push(self.row("read", bits, Some(Sign::Fault)));
                rows.push(self.row("corrected", self.now, Some(Sign::Wrong)));
            }
            Some(_) | None => rows.push(self.row("in memory", self.now, Some(Sign::Fault))),
        }
        let memory = rows.last_mut().expect("memory has its row");
        memory.does = "Flip bit".into();
        for (cell, bits) in memory.cells.iter_mut().zip(&columns) {
            cell.touch = Some(Touch::Do(self.flip(bits.start)));
        }
        Grid { columns: columns.into_iter().enumerate().map(column).collect(), rows }
    }

    fn flip(&self, bit: usize) -> Input {
        Input::Fault(SERVER, format!("flip {} {bit}", self.number))
    }

    /// What the code says, beside what is so.
    fn verdict(&self) -> Drawn {
        let Record { value, wrong, found, .. } = self.record;
        let key = Key("verdict", 0);
        let Some(found) = found else {
            let (sign, head, line) = match wrong {
                0 => (Sign::Right, "Unchanged", format!("Its value is {value}.")),
                _ => (
                    Sign::Unknown,
                    "Not read since the error",
                    format!("The correct value is {value}."),
                ),
            };
            let card =
                Card { sign: Some(sign), head: head.into(), lines: vec![line], tone: Tone::Plain };
            return Drawn::new(key, What::Card(card));
        };
        let says = match found.reading {
            Reading::Clean(_) => "The code says: no error",
            Reading::Corrected(..) => "The code says: 1 bit corrected",
            Reading::Damaged => "The code says: damaged",
        };
        let (truth, right) = match found.reading.value() {
            None => (format!("the correct value was {value}"), true),
            Some(told) if told == *value => (format!("correct: it is {value}"), true),
            Some(told) => (format!("wrong: {value} became {told}"), false),
        };
        Drawn::new(key, What::Says { says: says.into(), truth, right })
    }

    /// How the code comes to its verdict.
    fn checks(&self) -> Drawn {
        let bits = self.record.found.as_ref().map_or(self.now, |found| &found.bits);
        if !self.config.corrects() {
            let label = Label { record: self.number as u8, write: self.write };
            let text = self.config.reckoning(bits, label);
            return Drawn::text(Key("sum", 0), text, Size::Normal, Tone::Plain);
        }
        let syndrome = hamming::syndrome(bits);
        let odd: Vec<usize> =
            (0..usize::BITS).map(|it| 1 << it).filter(|it| syndrome & it != 0).collect();
        let cell = |number: usize, name: String, odd: bool| Cell {
            key: Key("check", number as u64),
            value: format!("{name}: {}", if odd { "odd" } else { "even" }),
            computed: true,
            tone: if odd { Tone::Bad } else { Tone::Plain },
            sign: None,
            touch: None,
        };
        let places = (1..bits.len()).filter(|place| hamming::is_check(*place));
        let mut cells: Vec<Cell> =
            places.map(|place| cell(place, place.to_string(), odd.contains(&place))).collect();
        cells.push(cell(0, "all".into(), bits.is_odd()));
        let sum = odd.iter().map(usize::to_string).collect::<Vec<_>>().join(" + ");
        let text = match (bits.is_odd(), syndrome) {
            (false, 0) => "Every check is even: no error detected.".to_string(),
            (true, 0) => "Only the check of all bits is odd: the code flips bit 0.".into(),
            (true, place) if place >= bits.len() => {
                format!("{sum} = {place}, but there is no such bit.")
            }
            (true, place) if odd.len() == 1 => format!("Check {place} is odd: the code flips bit {place}."),
            (true, place) => format!("{sum} = {place}: the code flips bit {place}."),
            (false, _) => "Checks are odd, but all bits together are even: two bits are wrong, and the code cannot locate them.".into(),
        };
        let cells = Cells { cells, across: 0, text: "Checks of the bits read".into() };
        let text = Drawn::text(Key("sum", 0), text, Size::Normal, Tone::Plain);
        Drawn::row(
            Key("reckoning", 0),
            vec![Drawn::new(Key("checks", 0), What::Cells(cells)), text],
        )
    }

    fn acts(&self) -> Vec<Act> {
        let Record { value, wrong, found, .. } = self.record;
        let number = self.number;
        let read = Input::Command(CLIENT, format!("read {number}"));
        let misled = found.as_ref().is_some_and(|it| it.reading.value() != Some(*value));
        if *wrong > 0 || misled {
            let anew = Input::Command(CLIENT, format!("write {number} {value}"));
            return vec![Act::new(format!("Rewrite record {number}"), vec![anew])];
        }
        let flips = |places: &[usize]| {
            places.iter().map(|place| self.flip(*place)).chain([read.clone()]).collect()
        };
        if self.config.corrects() {
            return vec![
                Act::new("Flip three bits at once", flips(&[1, 3, 5])),
                Act::new("Flip two bits at once", flips(&[3, 5])),
                Act::new("Flip one bit", flips(&[5])),
            ];
        }
        let other = if *value == 13 { 6 } else { 13 };
        let tamper = Input::Fault(SERVER, format!("tamper {number} {other}"));
        let lost = Input::Fault(SERVER, "lose-write".into());
        let write = Input::Command(CLIENT, format!("write {number} {other}"));
        vec![
            Act::new("Let an attacker change it", vec![tamper, read.clone()]),
            Act::new("Lose a write", vec![lost, write]),
            Act::new("Flip two bits at once", flips(&[0, 1])),
        ]
    }

    /// What has become of the record.
    fn saying(&self) -> Option<Saying> {
        let Record { value, found, replaced, tampered, .. } = self.record;
        let Found { bits, reading } = found.as_ref()?;
        let flips = bits.differences(&self.record.bits).len();
        let number = self.number;
        let what = match flips {
            _ if *tampered => format!("An attacker has changed record {number}"),
            // What a wrong correction leaves is a good record of another value.
            _ if *replaced && !matches!(reading, Reading::Corrected(..)) => {
                format!("Record {number} does not contain its last write")
            }
            0 | 1 => "One bit was flipped".into(),
            2 => "Two bits were flipped".into(),
            3 => "Three bits were flipped".into(),
            _ => format!("{flips} bits were flipped"),
        };
        let (weight, text) = match *reading {
            Reading::Damaged if self.config.corrects() => {
                (Weight::Point, format!("{what}. The code detects the error but cannot correct it"))
            }
            Reading::Damaged => (Weight::Point, format!("{what}. The checksum does not match")),
            Reading::Clean(told) if told == *value => return None,
            Reading::Clean(told) => {
                (Weight::Point, format!("{what}, but the checks match: {value} became {told}"))
            }
            Reading::Corrected(told, _) if told == *value => {
                (Weight::Notable, format!("{what}, and the code has corrected it"))
            }
            Reading::Corrected(told, _) => {
                let text = format!(
                    "{what}. The code \"corrected\" another one, and {value} became {told}"
                );
                (Weight::Point, text)
            }
        };
        Some(Saying::new(weight, text, ""))
    }
}

/// What all records say, if there are several.
fn others(spec: &EccSpec, config: &Config, records: &[Kept]) -> Option<Drawn> {
    let cell = |(place, (known, kept)): (usize, (&Record, &Kept))| {
        let value = config.value(&kept.bits);
        let harmed = known.wrong > 0;
        Cell {
            key: Key("record", place as u64),
            value: value.to_string(),
            computed: false,
            tone: if place == spec.focus { Tone::Special } else { Tone::Plain },
            sign: harmed.then_some(Sign::Fault),
            touch: None,
        }
    };
    let both = spec.records.iter().zip(records);
    let cells: Vec<Cell> = both.enumerate().map(cell).collect();
    let text = "All records".into();
    (cells.len() > 1)
        .then(|| Drawn::new(Key("records", 0), What::Cells(Cells { cells, across: 0, text })))
}
