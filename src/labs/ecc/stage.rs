//! The stage: one record bit by bit, the checks that cover the bits, and the code's conclusion.

use std::ops::Range;

use faultline_kit::records::Number;
use faultline_sim::stage::{
    Cell, Cells, ClickAction, Column, Figure, Grid, GridRow, Key, Part, PartKind, Scale, Shape,
    Sign, Stage, Stroke, SuggestedAction, Tone, Unit, VisibilityCondition, Wire,
};
use faultline_sim::{Condition, Input, NodeId, World};

use super::bits::Bits;
use super::code::{DecodeResult, RecordLabel};
use super::config::Config;
use super::hamming;
use super::node::{Node, SERVER};
use super::server::StoredRecord;
use super::spec::{EccSpec, TrackedRecord};

const CLIENT: NodeId = NodeId::client(1);

/// Maximum length of a record, in bits, for which the stage draws a row for each parity check.
const MAX_BITS_WITH_CHECK_ROWS: usize = 22;
/// Maximum number of digits that fit in a tile or a cell.
const MAX_DIGITS_PER_TILE: usize = 5;

const BITS_KEY: Key = Key("bits", 0);
const VERDICT_KEY: Key = Key("verdict", 0);

pub fn stage(spec: &EccSpec, world: &World<Node>, records: &[StoredRecord]) -> Stage {
    let config = world.config();
    let number = spec.focused_record_index + 1;
    let record = &spec.records[spec.focused_record_index];
    let StoredRecord { bits: now, write_number: write, .. } = &records[spec.focused_record_index];
    let shown = RecordView { number, record, config, current_bits: now, write_number: *write };
    let title = Part::heading(format!("Record {number} in memory: {}", config.describe_code()));
    let grid = shown.bit_grid();
    let odd = grid.rows.iter().enumerate().filter(|(_, row)| row.lit);
    let wire = |(index, _)| {
        Wire::new(Grid::row_key(BITS_KEY, index), VERDICT_KEY, Stroke::Line, Tone::Seen)
            .into_part()
            .only(VisibilityCondition::Wide)
    };
    let mut parts: Vec<Part> = odd.map(wire).collect();
    let legend = Part::note(
        match now.len() > config.width.0 {
            true => {
                "Squares: data, lowest bit first. Circles: check bits. Red: wrong. Press to flip."
            }
            false => "Lowest bit first. Red: wrong. Press to flip.",
        },
        Tone::Quiet,
    );
    let bits = Part::stacked(vec![
        title,
        Part::new(BITS_KEY, PartKind::Grid(grid)),
        legend.only(VisibilityCondition::Wide),
    ]);
    let beside = [shown.value_tiles(read_obstacle(world)), shown.verdict_card()].into_iter().chain(
        all_record_values(spec, config, records).map(|it| it.only(VisibilityCondition::Wide)),
    );
    parts.insert(0, Part::along(vec![bits, Part::across(beside.collect())]));
    let acts = match world.condition(SERVER) {
        Some(Condition::Down) => {
            vec![SuggestedAction::new("Restart the server", vec![Input::Restart(SERVER)])]
        }
        Some(Condition::Paused) => {
            vec![SuggestedAction::new("Resume the server", vec![Input::Resume(SERVER)])]
        }
        Some(Condition::Up) | None => shown.suggested_actions(),
    };
    Stage { parts, acts, sayings: Vec::new() }
}

/// Returns why the client cannot read at the moment, if it cannot.
fn read_obstacle(world: &World<Node>) -> Option<String> {
    let stopped = [(CLIENT, "client"), (SERVER, "server")].into_iter().find_map(|(node, name)| {
        let condition = world.condition(node).filter(|it| *it != Condition::Up)?;
        Some(format!("{name} is {}", condition.word()))
    });
    let is_cut = world.is_cut(CLIENT, SERVER) || world.is_cut(SERVER, CLIENT);
    stopped.or_else(|| is_cut.then(|| "link is cut".into()))
}

/// The record that the stage shows.
struct RecordView<'a> {
    number: usize,
    record: &'a TrackedRecord,
    config: &'a Config,
    /// The record's current bits in memory.
    current_bits: &'a Bits,
    /// Number of the record's latest write, which the server stores separately from the bits.
    write_number: Number,
}

impl RecordView<'_> {
    /// Returns the range of bits in each column. A long checksum is shown as one byte per column.
    fn column_bit_ranges(&self) -> Vec<Range<usize>> {
        let (length, data) = (self.current_bits.len(), self.config.width.0);
        if self.config.can_correct() || length <= data + 1 {
            return (0..length).map(|position| position..position + 1).collect();
        }
        let bits = (0..data).map(|position| position..position + 1);
        bits.chain((data..length).step_by(8).map(|position| position..position + 8)).collect()
    }

    /// Returns the damaged record's bits as they were when the server read them, or the current bits if the record has
    /// not been read since it was damaged.
    fn bits_as_read(&self) -> &Bits {
        self.record.damaged_read.as_ref().map_or(self.current_bits, |found| &found.bits)
    }

    /// Returns a row of bits. Bits that differ from the written bits are drawn in red.
    fn bit_row(&self, name: &'static str, bits: &Bits) -> GridRow {
        let cell = |(index, columns): (usize, Range<usize>)| {
            let value = bits.to_number(columns.start, columns.end);
            let tone = if value == self.record.expected_bits.to_number(columns.start, columns.end) {
                Tone::Plain
            } else {
                Tone::Bad
            };
            let text = if columns.len() > 1 { format!("{value:02x}") } else { value.to_string() };
            let touch = (bits == self.current_bits)
                .then(|| ClickAction::Do(self.flip_input(columns.start)));
            Cell {
                computed: self.config.is_check_bit(columns.start),
                touch,
                ..Cell::new(Key(name, index as u64), text, tone)
            }
        };
        let cells = self.column_bit_ranges().into_iter().enumerate().map(cell).collect();
        GridRow {
            text: name.into(),
            cells,
            does: "Flip bit".into(),
            note: String::new(),
            sign: None,
            lit: false,
        }
    }

    /// Returns the grid row of the bits that a parity check covers. Check 0, the overall parity, covers all bits.
    fn parity_check_row(&self, check: usize) -> GridRow {
        let bits = self.bits_as_read();
        let covers = |position: &usize| check == 0 || position & check != 0;
        let bit = |position: usize| bits.to_number(position, position + 1);
        let is_odd = (0..bits.len()).filter(covers).map(bit).sum::<u64>() % 2 == 1;
        let cell = |position: usize| {
            let (value, tone) = match (covers(&position), bit(position)) {
                (false, _) => ("", Tone::Quiet),
                (true, 0) => ("0", Tone::Plain),
                (true, _) => ("1", if is_odd && check > 0 { Tone::Seen } else { Tone::Quiet }),
            };
            Cell::new(Key("check", (check << 8 | position) as u64), value, tone)
        };
        // The checks run only when the record is read. Until then, show a failing check as a warning rather than as a
        // detected error.
        let (note, sign) = match (is_odd, &self.record.damaged_read) {
            (true, Some(_)) => ("odd", Sign::Seen),
            (true, None) => ("odd", Sign::Alert),
            (false, _) => ("even", Sign::Right),
        };
        GridRow {
            text: if check == 0 { "All bits".into() } else { format!("Check {check}") },
            cells: (0..bits.len()).map(cell).collect(),
            does: String::new(),
            note: note.into(),
            sign: Some(sign),
            lit: is_odd && check > 0,
        }
    }

    /// Returns a grid of the record's bits, the parity checks, and the bits after a correction. The bit that the checks
    /// identify as wrong is outlined.
    fn bit_grid(&self) -> Grid {
        let (read, corrects) = (self.bits_as_read(), self.config.can_correct());
        let suspect = (corrects && read.has_odd_parity()).then(|| hamming::syndrome(read));
        let column = |(index, bits): (usize, Range<usize>)| Column {
            key: Key("place", index as u64),
            head: bits.start.to_string(),
            note: String::new(),
            tone: if suspect == Some(bits.start) { Tone::Bad } else { Tone::Quiet },
            framed: false,
            touch: None,
        };
        let mut rows =
            vec![self.bit_row(if read == self.current_bits { "Stored" } else { "Read" }, read)];
        if corrects && read.len() <= MAX_BITS_WITH_CHECK_ROWS {
            rows.extend(
                (1..read.len())
                    .filter(|position| hamming::is_check_bit(*position))
                    .chain([0])
                    .map(|check| self.parity_check_row(check)),
            );
        } else if read.len() <= MAX_BITS_WITH_CHECK_ROWS {
            rows.insert(0, self.bit_row("Written", &self.record.expected_bits));
            rows[0].cells.iter_mut().for_each(|cell| cell.touch = None);
        }
        let outcome = if self.record.wrong_bit_count == 0 { "Repaired" } else { "Now" };
        rows.extend((read != self.current_bits).then(|| self.bit_row(outcome, self.current_bits)));
        Grid {
            columns: self.column_bit_ranges().into_iter().enumerate().map(column).collect(),
            rows,
        }
    }

    fn flip_input(&self, bit: usize) -> Input {
        Input::Fault(SERVER, format!("flip {} {bit}", self.number))
    }

    /// Returns tiles for the value written, the damaged value in memory (until it is read), and the value that the
    /// reader gets.
    fn value_tiles(&self, obstacle: Option<String>) -> Part {
        let TrackedRecord { value, damaged_read: found, .. } = self.record;
        let (got, tone, note) = match found.as_ref().map(|found| found.decode_result.value()) {
            _ if let Some(obstacle) = &obstacle => ("?".into(), Tone::Pending, obstacle.as_str()),
            None => ("?".into(), Tone::Pending, "next read"),
            Some(None) => ("error".into(), Tone::Seen, "read refused"),
            Some(Some(got)) if got == *value => (got.to_string(), Tone::Good, "read correctly"),
            Some(Some(got)) => (got.to_string(), Tone::Bad, "wrong value read"),
        };
        let tile = |name: String, tone, note: &str| {
            Part::from(match name.len() <= MAX_DIGITS_PER_TILE {
                true => Figure::new(Shape::Tile).name(name).tone(tone).note(note, tone),
                false => Figure::label(elide_digits(&name), tone).note(note, tone),
            })
        };
        let stored = self.config.unchecked_value(self.current_bits);
        let is_corrupt = found.is_none() && stored != *value;
        let corrupt = is_corrupt.then(|| {
            tile(stored.to_string(), Tone::Bad, "now stored").only(VisibilityCondition::Wide)
        });
        let written = tile(value.to_string(), Tone::Plain, "written");
        let read = tile(got, tone, note).for_node(CLIENT);
        Part::side_by_side([written].into_iter().chain(corrupt).chain([read]).collect())
    }

    /// Returns a card with the code's verdict on the bits: no error, a located error, or uncorrectable damage.
    fn verdict_card(&self) -> Part {
        let bits = self.bits_as_read();
        let (title, note, tone) = match self.config.can_correct() {
            true if self.record.wrong_bit_count > 0 && self.record.damaged_read.is_none() => {
                let (finding, ..) = self.hamming_verdict(bits);
                (
                    "Not read yet".into(),
                    format!("The next read will conclude: {}", finding.to_lowercase()),
                    Tone::Pending,
                )
            }
            true => match self.record.damaged_read.as_ref().map(|read| read.decode_result) {
                Some(DecodeResult::Corrected(_, bit)) if self.record.wrong_bit_count > 0 => {
                    ("Miscorrected".into(), format!("The checks blamed only bit {bit}"), Tone::Bad)
                }
                Some(DecodeResult::Corrected(_, bit)) => {
                    let (_, reason, tone) = self.hamming_verdict(bits);
                    (format!("Repaired bit {bit}"), reason, tone)
                }
                _ => self.hamming_verdict(bits),
            },
            false => {
                let note = self.config.describe_checksum(
                    bits,
                    RecordLabel {
                        record_number: self.number as u8,
                        write_number: self.write_number,
                    },
                );
                match self.record.damaged_read.as_ref().map(|found| found.decode_result) {
                    _ if bits.len() == self.config.width.0 => {
                        ("No check".into(), note, Tone::Plain)
                    }
                    Some(DecodeResult::Damaged) => ("Mismatch".into(), note, Tone::Seen),
                    Some(_) => ("Checksum matches".into(), note, Tone::Plain),
                    None => ("Checksum".into(), note, Tone::Plain),
                }
            }
        };
        let text = Figure::label(title, tone).note(note, Tone::Plain).scale(Scale::Large);
        Unit::default().tone(tone).children(vec![text.into()]).into_part(VERDICT_KEY)
    }

    fn hamming_verdict(&self, bits: &Bits) -> (String, String, Tone) {
        let syndrome = hamming::syndrome(bits);
        let odd: Vec<String> = (0..usize::BITS)
            .map(|it| 1_usize << it)
            .filter(|it| syndrome & it != 0)
            .map(|it| it.to_string())
            .collect();
        let sum = if odd.len() > 1 {
            format!("{} = {syndrome}", odd.join(" + "))
        } else {
            format!("check {syndrome}")
        };
        match (bits.has_odd_parity(), syndrome) {
            (false, 0) => ("All even".into(), "No error detected".into(), Tone::Plain),
            (false, _) => (
                "Several flips".into(),
                "Checks are odd, but all bits together are even".into(),
                Tone::Seen,
            ),
            (true, 0) => ("Flip bit 0 back".into(), "Only “All bits” is odd".into(), Tone::Seen),
            (true, position) if position >= bits.len() => (
                "Cannot be corrected".into(),
                format!("{sum}, but there is no such bit"),
                Tone::Seen,
            ),
            (true, position) => (
                format!("Flip bit {position} back"),
                format!("The odd checks located the error: {sum}"),
                Tone::Seen,
            ),
        }
    }

    fn suggested_actions(&self) -> Vec<SuggestedAction> {
        let TrackedRecord { value, wrong_bit_count: wrong, damaged_read: found, .. } = self.record;
        let number = self.number;
        let read = Input::Command(CLIENT, format!("read {number}"));
        let misled = found.as_ref().is_some_and(|it| it.decode_result.value() != Some(*value));
        if *wrong > 0 || misled {
            let rewrite = Input::Command(CLIENT, format!("write {number} {value}"));
            return vec![SuggestedAction::new(format!("Rewrite record {number}"), vec![rewrite])];
        }
        let flips = |positions: &[usize]| {
            positions
                .iter()
                .map(|position| self.flip_input(*position))
                .chain([read.clone()])
                .collect()
        };
        if self.config.can_correct() {
            return vec![
                SuggestedAction::new("Flip three bits at once", flips(&[1, 3, 5])),
                SuggestedAction::new("Flip two bits at once", flips(&[3, 5])),
                SuggestedAction::new("Flip one bit", flips(&[5])),
            ];
        }
        let other = if *value == 13 { 6 } else { 13 };
        let tamper = Input::Fault(SERVER, format!("tamper {number} {other}"));
        let lost = Input::Fault(SERVER, "lose-write".into());
        let write = Input::Command(CLIENT, format!("write {number} {other}"));
        vec![
            SuggestedAction::new("Let an attacker change it", vec![tamper, read.clone()]),
            SuggestedAction::new("Lose a write", vec![lost, write]),
            SuggestedAction::new("Flip two bits at once", flips(&[0, 1])),
        ]
    }
}

/// Leaves out the middle digits of a long number: `12…688`. The table of records has the whole value.
fn elide_digits(number: &str) -> String {
    match number.len() {
        ..=MAX_DIGITS_PER_TILE => number.into(),
        length => format!("{}…{}", &number[..2], &number[length - 3..]),
    }
}

/// Returns the values of all records, or `None` if there is only one record.
fn all_record_values(spec: &EccSpec, config: &Config, records: &[StoredRecord]) -> Option<Part> {
    let cell = |(position, (known, stored)): (usize, (&TrackedRecord, &StoredRecord))| {
        let value = config.unchecked_value(&stored.bits);
        let harmed = known.wrong_bit_count > 0;
        Cell {
            key: Key("record", position as u64),
            value: elide_digits(&value.to_string()),
            computed: false,
            tone: if position == spec.focused_record_index { Tone::Special } else { Tone::Plain },
            sign: harmed.then_some(Sign::Fault),
            touch: None,
        }
    };
    let both = spec.records.iter().zip(records);
    let cells: Vec<Cell> = both.enumerate().map(cell).collect();
    let text = format!("Values of all {} records", cells.len());
    (cells.len() > 1)
        .then(|| Part::new(Key("records", 0), PartKind::Cells(Cells { cells, across: 0, text })))
}
