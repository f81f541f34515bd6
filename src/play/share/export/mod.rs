//! Exports a run's log as text, CSV, JSON Lines or a ShiViz log, and its [metrics] as CSV.
//!
//! An [`Exporter`] receives the steps in order and formats them one at a time, so that a long run is not held in memory
//! twice.

mod archive;
mod metrics;
mod shiviz;

pub use archive::zip;
pub use metrics::metrics;

use csv::{Terminator, WriterBuilder};
use faultline_kit::Lab;
use faultline_sim::language::in_english;
use faultline_sim::{Cause, Step};

use crate::explain::narrate::Narrator;
use crate::script::Script;

use shiviz::VectorClocks;

/// An export format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// One sentence per line, with its time and position.
    Text,
    /// Comma-separated values (RFC 4180), with a header row.
    Csv,
    /// One JSON object per line, holding the complete step.
    JsonLines,
    /// The log format of ShiViz (Beschastnikh et al. 2016), with vector clocks. ShiViz's default parser reads it, both
    /// as an uploaded file and as pasted text.
    ShiViz,
}

/// All formats, with their command-line names.
pub static FORMATS: &[(&str, Format)] = &[
    ("text", Format::Text),
    ("csv", Format::Csv),
    ("json", Format::JsonLines),
    ("shiviz", Format::ShiViz),
];

impl Format {
    /// Returns the file extension, without the dot.
    pub fn extension(self) -> &'static str {
        match self {
            Format::Text => "txt",
            Format::Csv => "csv",
            Format::JsonLines => "jsonl",
            Format::ShiViz => "log",
        }
    }
}

/// Formats the steps of one run, starting with its first step.
pub struct Exporter {
    format: Format,
    narrator: Narrator,
    clocks: VectorClocks,
}

impl Exporter {
    /// Creates an exporter for a run of `lab`.
    pub fn new(format: Format, lab: &Lab) -> Exporter {
        Exporter { format, narrator: Narrator::new(lab), clocks: VectorClocks::default() }
    }

    /// Returns the text that precedes the first step.
    pub fn head(&self) -> &'static str {
        match self.format {
            Format::Csv => "step,time_us,node,cause,rules,event\r\n",
            // In an uploaded file, ShiViz reads its parser from the first line and its run separator from the second.
            // Empty lines select the defaults.
            Format::ShiViz => "\n\n",
            Format::Text | Format::JsonLines => "",
        }
    }

    /// Formats a step, including the line ending. Returns an empty string if the format omits this step.
    pub fn step(&mut self, step: &Step) -> String {
        in_english(|| match self.format {
            Format::Text => {
                let sentence = self.narrator.sentence(step);
                format!("{:>12}  @{:<5} {sentence}\n", step.time.to_string(), step.index)
            }
            Format::Csv => self.csv_row(step),
            Format::JsonLines => {
                let mut line = serde_json::to_string(step).expect("a step is plain data");
                line.push('\n');
                line
            }
            Format::ShiViz => self.clocks.format_event(step, &self.narrator),
        })
    }

    /// Returns the text that follows the last step. `script` is the script that reproduces the run.
    pub fn tail(&self, script: &Script) -> String {
        match self.format {
            Format::JsonLines => {
                let end = serde_json::json!({ "end": { "script": script.to_string() } });
                format!("{end}\n")
            }
            Format::Text | Format::Csv | Format::ShiViz => String::new(),
        }
    }

    fn csv_row(&self, step: &Step) -> String {
        let rules: Vec<&str> = step.fired.iter().map(|firing| firing.rule).collect();
        let cells = [
            step.index.to_string(),
            step.time.0.to_string(),
            step.node.map(|node| node.to_string()).unwrap_or_default(),
            cause_name(&step.cause).to_string(),
            rules.join(" "),
            self.narrator.sentence(step),
        ];

        csv_record(cells)
    }
}

fn cause_name(cause: &Cause) -> &'static str {
    match cause {
        Cause::Start => "start",
        Cause::Deliver(_) => "deliver",
        Cause::Timer(_) => "timer",
        Cause::Input { .. } => "input",
        Cause::Undelivered { .. } => "undelivered",
        Cause::Held(_) => "held",
    }
}

/// Returns one line of CSV (RFC 4180).
fn csv_record(cells: impl IntoIterator<Item = String>) -> String {
    let mut writer = WriterBuilder::new().terminator(Terminator::CRLF).from_writer(Vec::new());
    writer.write_record(cells).expect("writing to memory cannot fail");
    let bytes = writer.into_inner().expect("writing to memory cannot fail");
    String::from_utf8(bytes).expect("the cells are text")
}
