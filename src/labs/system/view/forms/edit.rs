//! Applies a change made in a form control to the design's text.

use faultline_kit::design::{FormEdit, FormSubject};
use faultline_sim::language::translate;
use faultline_sim::{NodeId, msg, tr};

use super::document::{Document, assign_setting, call_between};
use super::{BLANK_DESIGN, structure};
use crate::protocol::language::settings::{BULKHEAD, HEDGE, TIMEOUT};
use crate::protocol::language::syntax::{self, Clause, Statement, Token};
use crate::protocol::language::{Call, Design, DesignPartKind};

/// The error for a control that no longer exists in the form for the current text.
const OUTDATED_CONTROL_ERROR: &str =
    msg!("the design has changed; select the part or the call again");

/// Sets the control `key` to `value`, and returns the design's updated text. `subject` identifies the form that
/// contains the control.
///
/// The returned text is always a valid design. A change that would make it invalid is rejected with an error.
pub fn edit(text: &str, subject: FormSubject, key: &str, value: &str) -> Result<FormEdit, String> {
    let design = Design::parse(text).map_err(|error| error.to_string())?;
    let value = parse_value(key, value)?;
    let mut document = Document::new(text);
    let words = key.split(' ').collect::<Vec<_>>();
    let (part, call) = match subject {
        FormSubject::Whole => (None, None),
        FormSubject::Part(node) => (design.index_of(node), None),
        FormSubject::Call(from, to) => (None, call_between(&design, from, to)),
    };

    let mut subject = subject;
    match (&words[..], part, call) {
        (["blank"], ..) => {
            return Ok(FormEdit { text: BLANK_DESIGN.into(), subject: FormSubject::Whole });
        }
        (["add", kind], ..) => {
            subject = structure::add_part(
                &design,
                &mut document,
                DesignPartKind::from_keyword(kind).ok_or(translate(OUTDATED_CONTROL_ERROR))?,
                part,
            )?
        }
        (["load"], ..) => {
            let users = design
                .parts
                .iter()
                .find(|part| part.kind == DesignPartKind::Users)
                .ok_or(translate(OUTDATED_CONTROL_ERROR))?;
            set_part_setting(&mut document, users.line, "rate", &value);
        }
        (["goal", index, name], ..) => edit_goal(
            &design,
            &mut document,
            index.parse().map_err(|_| translate(OUTDATED_CONTROL_ERROR))?,
            name,
            &value,
        )?,
        (["set", name], Some(part), _) => {
            set_part_setting(&mut document, design.parts[part].line, name, &value)
        }
        (["add-goal"], Some(part), _) => {
            write_default_goal(&design, &mut document);
            document.append(format!("goal {} 95% within 1s", design.parts[part].name));
            subject = FormSubject::Whole;
        }
        (["rename"], Some(part), _) => {
            structure::rename_part(&mut document, &design.parts[part].name, &value);
            subject = NodeId::named(&value).map_or(subject, FormSubject::Part);
        }
        (["connect", name], Some(part), _) => {
            subject = structure::connect_parts(&design, &mut document, part, name)?
        }
        (["remove"], Some(part), _) => {
            structure::remove_part(&design, &mut document, part)?;
            subject = FormSubject::Whole;
        }
        (["remove"], _, Some(call)) => {
            document.remove(call.line);
            subject = FormSubject::Whole;
        }
        (words, _, Some(call)) => edit_call(&mut document, call, words, &value)?,
        _ => return Err(translate(OUTDATED_CONTROL_ERROR).into()),
    }

    let text = document.text();
    Design::parse(&text).map_err(|error| error.message)?;
    Ok(FormEdit { text, subject })
}

fn set_part_setting(document: &mut Document, line: usize, name: &str, value: &str) {
    document.edit_statement(line, |statement| {
        if let Statement::Part { settings, .. } = statement {
            assign_setting(settings, name, value);
        }
    });
}

fn write_default_goal(design: &Design, document: &mut Document) {
    if design.goals[0].line.is_none() {
        document.append("goal 99% within 500ms".into());
    }
}

fn edit_goal(
    design: &Design,
    document: &mut Document,
    index: usize,
    name: &str,
    value: &str,
) -> Result<(), String> {
    let line = design.goals.get(index).ok_or(translate(OUTDATED_CONTROL_ERROR))?.line;
    if line.is_none() {
        write_default_goal(design, document);
        *document = Document::new(&document.text());
    }

    let line = line.unwrap_or_else(|| document.text().lines().count());
    match name {
        "remove" => document.remove(line),
        _ => document.edit_statement(line, |statement| {
            if let Statement::Goal { share, within, .. } = statement {
                *(if name == "goal" { share } else { within }) = Token::new(value);
            }
        }),
    }
    Ok(())
}

fn new_clause(keyword: &str, argument: Option<&str>) -> Clause {
    Clause {
        keyword: Token::new(keyword),
        argument: argument.map(Token::new),
        settings: Vec::new(),
    }
}

fn edit_call(
    document: &mut Document,
    call: &Call,
    key: &[&str],
    value: &str,
) -> Result<(), String> {
    let mut clauses = document.clauses(call.line);
    let find = |clauses: &[Clause], word: &str| {
        clauses.iter().rposition(|clause| clause.keyword.text == word)
    };
    if matches!(key, ["policy", ..] | ["add-deadline"]) && find(&clauses, "timeout").is_none() {
        clauses.push(new_clause("timeout", Some(TIMEOUT[0].default)));
    }

    let is_policy = |clause: &Clause| {
        !matches!(
            clause.keyword.text.as_str(),
            "optional" | "each" | "share" | "hedge" | "deadline"
        )
    };

    let policies: Vec<usize> =
        (0..clauses.len()).filter(|index| is_policy(&clauses[*index])).collect();
    match *key {
        ["switch", word] if value == "off" => clauses.retain(|clause| clause.keyword.text != word),
        ["switch", word] if find(&clauses, word).is_none() => {
            // The usual order is retry, breaker, bulkhead, timeout. Insert the new policy before the first existing
            // policy that comes later in that order.
            let inner: &[&str] = match word {
                "retry" => &["breaker", "bulkhead", "timeout"],
                "breaker" => &["bulkhead", "timeout"],
                "bulkhead" => &["timeout"],
                _ => &[],
            };

            let fallback = if inner.is_empty() { 0 } else { clauses.len() };
            let position =
                inner.iter().filter_map(|word| find(&clauses, word)).min().unwrap_or(fallback);
            let argument = [&BULKHEAD[0], &HEDGE[0]].into_iter().find(|it| it.name == word);
            clauses.insert(position, new_clause(word, argument.map(|it| it.default)));
        }
        ["switch", _] => {}
        [word @ ("share" | "hedge")] => match find(&clauses, word) {
            Some(index) => clauses[index].argument = Some(Token::new(value)),
            None => clauses.insert(0, new_clause(word, Some(value))),
        },
        ["add-deadline"] => {
            let is_inside = find(&clauses, "timeout") > find(&clauses, "retry");
            clauses.insert(
                if is_inside { policies[0] } else { clauses.len() },
                new_clause("timeout", Some("2s")),
            );
        }
        ["policy", index, name] => {
            let index: usize = index
                .parse()
                .ok()
                .filter(|index| *index < policies.len())
                .ok_or(translate(OUTDATED_CONTROL_ERROR))?;

            match name {
                "remove" => drop(clauses.remove(policies[index])),
                "outward" => clauses.swap(policies[index.saturating_sub(1)], policies[index]),
                "timeout" | "bulkhead" => {
                    clauses[policies[index]].argument = Some(Token::new(value))
                }
                _ => assign_setting(&mut clauses[policies[index]].settings, name, value),
            }
        }
        _ => return Err(translate(OUTDATED_CONTROL_ERROR).into()),
    }

    document.edit_clauses(call.line, |old| *old = clauses);
    Ok(())
}

/// Returns the single, normalized word that the user entered in the control `key`.
fn parse_value(key: &str, value: &str) -> Result<String, String> {
    match &syntax::tokenize(value)[..] {
        _ if !syntax::split_comment(value).1.trim().is_empty() => {
            Err(tr!("a value cannot contain `#` or `//`").into())
        }
        [] if key.starts_with("set ") || key == "rename" => Err(tr!("the field is empty").into()),
        [] => Ok(String::new()),
        [word] => Ok(word.text.clone()),
        _ => Err(tr!(
            "expected a single value, not `{text}`",
            text = crate::protocol::language::settings::truncate_word(value)
        )),
    }
}
