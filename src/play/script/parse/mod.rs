//! The script parser. This file divides a script into its setup, program, lines and digest.

mod condition;
mod line;
mod names;
#[cfg(test)]
mod tests;
mod words;

use faultline_kit::{Lab, Setup};

use crate::script::action::{ParseError, ParseResult, Word};
use crate::script::setup::parse_first_line;
use crate::script::{
    LINES_MAX, Line, Script, ScriptError, TEXT_MAX, TEXT_MAX_LABEL, clean, design, normalize,
};
pub use condition::parse_condition_leniently;
pub(super) use condition::parse_single_condition;
pub use line::{match_text_statement, parse_line_leniently};
pub(super) use line::{
    parse_representative_input, parse_single_action, parse_single_line, parse_timed_trigger,
};
pub use names::parse_node_id;
pub(super) use names::parse_party;
pub use words::{end_column, error_at_column, join_prose, join_words};
pub(super) use words::{reject_extra_words, require_words, without_slash_comment};

pub(super) fn parse_script(text: &str, labs: &[&'static Lab]) -> Result<Script, ScriptError> {
    let too_long = || {
        let message =
            format!("the script is too long: at most {LINES_MAX} lines and {TEXT_MAX_LABEL}");
        error_at_start(message)
    };

    if text.len() > TEXT_MAX {
        return Err(too_long());
    }

    let design_lab =
        labs.iter().find(|lab| lab.id == design::LAB_ID && design::lacks_lab_line(text));
    let mut script =
        design_lab.map(|lab| Script { setup: Setup::new(lab, 1), lines: Vec::new(), digest: None });

    // The first invalid action in a script with a design.
    let mut action_error: Option<ScriptError> = None;
    let mut program = ProgramLines::default();
    for line in clean::lines(text) {
        if line.number > LINES_MAX {
            return Err(too_long());
        }

        let has_program = |script: &Script| script.setup.lab().program.is_some();
        if script.as_ref().is_some_and(has_program)
            && let Some(source) = line.program_line()
        {
            let indent = line.original().chars().count() - source.chars().count();
            program.push(source, line.number, indent);
            continue;
        }

        let has_design = script.as_ref().is_some_and(|it| it.setup.lab().designer.is_some());
        let mut add_to_design = || program.push(line.text.to_string(), line.number, 0);
        if has_design && design::is_statement(&line) {
            add_to_design();
            continue;
        }

        let number = line.number;
        let words = line.words();
        let code = without_slash_comment(&words);
        let Some(first) = code.first() else { continue };

        let on = |parse_error: ParseError| parse_error.on_line(number);
        match &mut script {
            None => {
                let setup = parse_first_line(code, labs).map_err(on)?;
                script = Some(Script { setup, lines: Vec::new(), digest: None });
            }
            Some(Script { digest: Some(_), .. }) => {
                let message = "nothing may follow the digest".to_string();
                return Err(ScriptError::new(number, first.column, message));
            }
            Some(script) => {
                // Look for `digest` in the first two words, because a list marker such as `-` may precede it.
                if let Some(index) = code.iter().take(2).position(is_digest_keyword) {
                    script.digest = Some(parse_digest(&code[index..]).map_err(on)?);
                    continue;
                }

                let lab = script.setup.lab();
                match parse_line_leniently(&words, lab) {
                    Ok((trigger, act)) => script.lines.push(Line { number, trigger, act }),
                    Err(error) if !has_design => return Err(on(error)),
                    Err(_) if design::may_begin_statement(first.text, lab) => add_to_design(),
                    Err(error) => action_error = action_error.or(Some(on(error))),
                }
            }
        }
    }

    let script = script
        .ok_or_else(|| error_at_start("expected a first line such as `lab raft seed=42`".into()))?;
    finish_script(script, &program, action_error)
}

/// Adds the program to a script. An error in the program takes precedence over `action_error`, which it may have caused.
fn finish_script(
    mut script: Script,
    program: &ProgramLines,
    action_error: Option<ScriptError>,
) -> Result<Script, ScriptError> {
    if !program.lines.is_empty() {
        let text = program.lines.join("\n");
        if let Some(designer) = script.setup.lab().designer
            && let Err(error) = (designer.check)(&text)
        {
            let (line, indent) = program.origins[error.line.clamp(1, program.origins.len()) - 1];
            return Err(ScriptError::new(line, indent + error.column, error.message));
        }

        script.setup.set_program(&text).map_err(error_at_start)?;
    }

    let Some(error) = action_error else { return Ok(script) };
    let message = design::fill_in_part(&error.message, &script.setup).unwrap_or(error.message);
    Err(ScriptError::new(error.line, error.column, message))
}

/// The lines of a script that belong to its program or design.
#[derive(Default)]
struct ProgramLines {
    lines: Vec<String>,
    /// For each line: its number in the script, and the number of characters that precede the program text.
    origins: Vec<(usize, usize)>,
}

impl ProgramLines {
    fn push(&mut self, text: String, number: usize, indent: usize) {
        self.lines.push(text);
        self.origins.push((number, indent));
    }
}

fn error_at_start(message: String) -> ScriptError {
    ScriptError::new(1, 1, message)
}

impl ParseError {
    /// Adds the line number.
    pub fn on_line(self, line: usize) -> ScriptError {
        ScriptError::new(line, self.column, self.message)
    }
}

fn is_digest_keyword(word: &Word<'_>) -> bool {
    word.text.trim_matches(normalize::is_quote).eq_ignore_ascii_case("digest")
}

fn parse_digest(words: &[Word<'_>]) -> ParseResult<String> {
    let expected = "expected 16 hexadecimal digits";
    let Some(hex) = words.get(1) else { return error_at_column(end_column(words), expected) };
    let digits = hex.text.trim_matches(|c: char| c == '.' || normalize::is_quote(c));
    if digits.len() != 16 || !digits.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        return error_at_column(hex.column, expected);
    }
    reject_extra_words(words, 2)?;
    Ok(digits.to_ascii_lowercase())
}
