//! A run that somebody brings along: a script, or the JSON lines of a run.

use serde::Deserialize;

use faultline_kit::Lab;

use super::script::{Reviewed, ScriptError, TEXT_MAX, TEXT_MAX_IN_WORDS, lab_of, review};

/// No file is larger than this, in bytes: what a run of a few hundred thousand steps takes as JSON.
pub const FILE_MAX: usize = 256 << 20;

/// What was brought along.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Import {
    /// The id of the lab that it is for. There is such a lab.
    pub lab: &'static str,
    /// The script, not yet checked against the lab: see [`Import::review`].
    pub script: String,
}

impl Import {
    /// Reads the script once its lab is here, and finds what of it cannot happen as it is written: to be told
    /// before it is played. What is to be played is the script that comes back.
    pub fn review(&self, lab: &'static Lab) -> Result<Reviewed, ScriptError> {
        review(&self.script, &[lab])
    }
}

/// Reads a file's text, or a pasted one. What is wrong with it is told in one sentence that says what would be
/// right.
pub fn import(text: &str) -> Result<Import, String> {
    if text.len() > FILE_MAX {
        return Err("the file is too large: at most 256 MiB".into());
    }
    let script = match text.trim_start_matches(['\u{feff}', ' ', '\n', '\r', '\t']).starts_with('{')
    {
        true => of_json_lines(text)?,
        false => text.to_string(),
    };
    if script.len() > TEXT_MAX {
        return Err(format!("the script is too long: at most {TEXT_MAX_IN_WORDS}"));
    }
    let lab = lab_of(&script)?.id;
    Ok(Import { lab, script })
}

/// The last line of a run as JSON, as far as it is needed.
#[derive(Deserialize)]
struct LastLine {
    end: End,
}

#[derive(Deserialize)]
struct End {
    script: String,
}

fn of_json_lines(text: &str) -> Result<String, String> {
    let last = text.lines().rev().find(|line| !line.trim().is_empty()).unwrap_or_default();
    let read = serde_json::from_str::<LastLine>(last);
    read.map(|last| last.end.script).map_err(|_| {
        "this is not a whole run as JSON lines: the last line should be like \
         {\"end\": {\"script\": …}}"
            .into()
    })
}
