//! Imports a run from a script or from a JSON Lines export.

use serde::Deserialize;

use faultline_kit::Lab;
use faultline_sim::tr;

use crate::script::{Reviewed, ScriptError, TEXT_MAX, TEXT_MAX_LABEL, lab_of, review};

/// Maximum file size in bytes, enough for the JSON export of a few hundred thousand steps.
pub const FILE_MAX: usize = 256 << 20;

/// An imported script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Import {
    /// The id of the script's lab, which is known to exist.
    pub lab: &'static str,
    /// The script, not yet checked against the lab: see [`Import::review`].
    pub script: String,
}

impl Import {
    /// Parses the script once its lab is loaded, and finds lines that cannot run as written, so that they can be
    /// reported before playback. The caller should play the script that this method returns.
    pub fn review(&self, lab: &'static Lab) -> Result<Reviewed, ScriptError> {
        review(&self.script, &[lab])
    }
}

/// Imports the text of a file or the clipboard. The error is one sentence that says what was expected.
pub fn import(text: &str) -> Result<Import, String> {
    if text.len() > FILE_MAX {
        return Err(tr!("the file is too large: at most 256 MiB").into());
    }

    let script = if text.trim_start_matches(['\u{feff}', ' ', '\n', '\r', '\t']).starts_with('{') {
        script_from_json_lines(text)?
    } else {
        text.to_string()
    };

    if script.len() > TEXT_MAX {
        return Err(tr!("the script is too long: at most {TEXT_MAX_LABEL}"));
    }

    let lab = lab_of(&script)?.id;
    Ok(Import { lab, script })
}

/// The last line of a JSON Lines export, with only the fields that the import needs.
#[derive(Deserialize)]
struct LastLine {
    end: ExportEnd,
}

#[derive(Deserialize)]
struct ExportEnd {
    script: String,
}

fn script_from_json_lines(text: &str) -> Result<String, String> {
    let last = text.lines().rev().find(|line| !line.trim().is_empty()).unwrap_or_default();
    let read = serde_json::from_str::<LastLine>(last);
    read.map(|last| last.end.script).map_err(|_| {
        "this is not a complete JSON Lines export: the last line should look like {\"end\": {\"script\": \
         …}}"
            .into()
    })
}
