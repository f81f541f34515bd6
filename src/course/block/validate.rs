//! Checks a block, and the prose that refers to it, against its lab.

use faultline_kit::{Lab, catalogue};
use faultline_play::STEPS_MAX;
use faultline_play::analysis::compare;
use faultline_play::script::{self, ScriptError};

use super::{Block, BlockKind, buttons, error_in_line};
use crate::figure::Figure;
use crate::lesson;
use crate::prose::param_of_field;

/// Returns the errors in a block's options and text. The block's first line is line 1. A script's `expect` lines are
/// not evaluated.
pub fn check(text: &str, labs: &[&'static Lab]) -> Vec<ScriptError> {
    let first = text.lines().take_while(|line| line.trim().is_empty()).count() + 1;
    let errors = find_errors(text, labs).unwrap_or_else(|error| vec![error]);
    // An error of the whole block belongs to its first line with text.
    errors.into_iter().map(|error| ScriptError { line: error.line.max(first), ..error }).collect()
}

/// Checks the value of a `data-act`, `data-value` or `data-spotlight` attribute that refers to the block `text`.
pub fn check_reference(
    text: &str,
    labs: &[&'static Lab],
    attribute: &str,
    value: &str,
) -> Result<(), String> {
    let (block, lab) = read_with_lab(text, labs).map_err(|error| error.message)?;
    if !block.has_script() {
        return Err(format!("`{attribute}` needs a script, not a lesson or a comparison"));
    }

    let figure = Figure::new(&block, lab).map_err(|error| error.message)?;
    match attribute {
        // An input field appends its own value.
        "data-act" if param_of_field(lab, value).is_some_and(|it| it.live) => Ok(()),
        "data-act" => {
            figure.check_actions(value)?;
            buttons::check(value, &block.script(lab).map_err(|error| error.message)?)
        }
        "data-value" => figure.check_value(value),
        "data-spotlight" => figure.check_spotlight(value),
        _ => Err(format!("there is no attribute `{attribute}`")),
    }
}

fn find_lab(id: &str, labs: &[&'static Lab]) -> Option<&'static Lab> {
    labs.iter().copied().find(|lab| lab.id == id)
}

fn read_with_lab(text: &str, labs: &[&'static Lab]) -> Result<(Block, &'static Lab), ScriptError> {
    let block = Block::read(text)?;
    let id = block.lab_id()?;
    let missing = || error_in_line(1, format!("the lab `{id}` is not available"));
    Ok((block, find_lab(id, labs).ok_or_else(missing)?))
}

fn find_errors(text: &str, labs: &[&'static Lab]) -> Result<Vec<ScriptError>, ScriptError> {
    let (block, lab) = read_with_lab(text, labs)?;
    let mut errors: Vec<ScriptError> = match (block.kind, block.content()) {
        (BlockKind::Lesson, _) => lesson::check(&block.text, labs),
        (BlockKind::Script, _) => {
            script::review(&block.text, labs)?.findings.into_iter().map(|it| it.error).collect()
        }
        (BlockKind::BuiltIn, Some(("compare", id))) => {
            let compared: Vec<&'static Lab> = match catalogue::pair(id) {
                Some(pair) => pair.labs.iter().filter_map(|id| find_lab(id, labs)).collect(),
                None => vec![lab],
            };
            let request = compare::ComparisonRequest::read(id, &block.run, &compared);
            let notices = request.map_or_else(|why| vec![why], |request| request.notices);
            notices.into_iter().map(|notice| block.error_in("run", notice)).collect()
        }
        (BlockKind::BuiltIn, Some(("lab", _))) => block.script(lab).err().into_iter().collect(),
        (BlockKind::BuiltIn, _) => Vec::new(),
    };

    if errors.is_empty() && block.option("versus").is_some() {
        let request = compare::ComparisonRequest::read(lab.id, &block.content_query(), &[lab]);
        let problems = request.and_then(|it| pair_problems(&it)).unwrap_or_else(|why| vec![why]);
        errors.extend(problems.into_iter().map(|why| block.error_in("versus", why)));
    }

    if errors.is_empty() && block.is_figure() {
        Figure::new(&block, lab)?;
        let script = block.script(lab)?;
        for offer in &block.offers {
            let result = buttons::check(&offer.action, &script);
            errors.extend(result.err().map(|why| error_in_line(offer.line, why)));
        }
    }
    Ok(errors)
}

/// Plays both runs of a pair. An action that only one of them can take, or a run that ends early, would make the figure
/// unfair.
fn pair_problems(request: &compare::ComparisonRequest) -> Result<Vec<String>, String> {
    let mut runs = compare::Runs::open(request)?;
    while !runs.prepare(u64::MAX) {}

    let score = runs.score();
    let is_cut = runs.sides().iter().any(|it| it.session().position() >= STEPS_MAX);
    let problems =
        [Some(score.skipped).filter(|it| !it.is_empty()), is_cut.then_some(score.sentence)];
    Ok(request.notices.iter().cloned().chain(problems.into_iter().flatten()).collect())
}
