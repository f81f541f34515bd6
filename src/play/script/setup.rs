//! Parses the first line of a script: the lab and its settings.

use faultline_kit::catalogue;
use faultline_kit::{Lab, Listing, Setup};

use super::action::{ParseResult, Word, locate_error_at_word};
use super::parse::{end_column, error_at_column, parse_timed_trigger, require_words};
use super::{clean, design, normalize, suggest, values};

/// Returns the catalogue entry of a script's lab, which need not be loaded.
pub(super) fn lab_of(text: &str) -> Result<&'static Listing, String> {
    if design::lacks_lab_line(text) {
        return suggest::lab_named(design::LAB_ID);
    }

    let names: Vec<(&str, &'static str)> = catalogue::listing()
        .iter()
        .flat_map(|lab| [(lab.id, lab.id), (lab.title, lab.id)])
        .collect();
    let first = clean::lines(text).find(|line| !line.words().is_empty());
    let normalized = first.as_ref().map(|line| normalize::normalize_setup(&line.words(), &names));

    let words = normalized.as_ref().map(normalize::NormalizedLine::words).unwrap_or_default();
    match &words[..] {
        [first, name, ..] if first.text == "lab" => suggest::lab_named(name.text),
        _ => Err(suggest::diagnose_first_line(&words).unwrap_or_else(|| {
            "this is not a script: its first line should be like `lab raft seed=42`".into()
        })),
    }
}

/// Parses the first line as written, or else in its normalized form.
pub fn parse_first_line(words: &[Word<'_>], labs: &[&'static Lab]) -> ParseResult<Setup> {
    parse_setup(words, labs).or_else(|_| {
        let names: Vec<(&str, &'static str)> =
            labs.iter().flat_map(|lab| [(lab.id, lab.id), (lab.title, lab.id)]).collect();
        let normalized = normalize::normalize_setup(words, &names);
        let normalized = normalized.words();
        require_words(&normalized, "expected a first line such as `lab raft seed=42`")?;
        parse_setup(&normalized, labs)
    })
}

/// Applies settings such as `nodes=5 variant=as-printed`. On error, the setup is unchanged.
pub(super) fn change_setup(setup: &mut Setup, text: &str) -> Result<(), String> {
    let line = clean::clean_line(text);
    let words = line.words();
    let mut changed = setup.clone();
    let done = apply_settings(&mut changed, &words).or_else(|_| {
        changed = setup.clone();
        apply_settings(&mut changed, &normalize::normalize_setup(&words, &[]).words())
    });

    done.map_err(|error| error.message)?;
    *setup = changed;
    Ok(())
}

fn parse_setup(words: &[Word<'_>], labs: &[&'static Lab]) -> ParseResult<Setup> {
    if words[0].text != "lab" {
        let message = suggest::diagnose_first_line(words);
        let message = message.unwrap_or("expected a first line such as `lab raft seed=42`".into());
        return error_at_column(words[0].column, message);
    }

    let known = || labs.iter().map(|lab| lab.id).collect::<Vec<_>>().join(", ");
    let Some(name) = words.get(1) else {
        return error_at_column(end_column(words), format!("expected a lab: {}", known()));
    };
    let Some(lab) = labs.iter().copied().find(|lab| lab.id == name.text) else {
        let ids = labs.iter().map(|lab| lab.id);
        return error_at_column(
            name.column,
            match suggest::did_you_mean(name.text, ids) {
                suggestion if suggestion.is_empty() => {
                    format!("there is no lab `{}`; there are {}", name.text, known())
                }
                suggestion => format!("there is no lab `{}`{suggestion}", name.text),
            },
        );
    };

    let mut setup = Setup::new(lab, 1);
    apply_settings(&mut setup, &words[2..])?;
    Ok(setup)
}

/// Applies `name=value` words, and rejects duplicate names.
fn apply_settings(setup: &mut Setup, words: &[Word<'_>]) -> ParseResult<()> {
    let mut seen: Vec<&str> = Vec::new();

    for &word in words {
        let Some((name, value)) = word.text.split_once('=') else {
            return error_at_column(
                word.column,
                match parse_timed_trigger(word.text) {
                    Ok(_) => {
                        format!("`{}` begins an action, which needs a line of its own", word.text)
                    }
                    Err(_) => format!("expected name=value, not `{}`", word.text),
                },
            );
        };

        if seen.contains(&name) {
            return error_at_column(word.column, format!("`{name}` is given twice"));
        }

        seen.push(name);
        locate_error_at_word(word, apply_setting(setup, name, value))?;
    }
    Ok(())
}

/// Sets a parameter, the `seed` or the `variant`.
pub(super) fn apply_setting(setup: &mut Setup, name: &str, value: &str) -> Result<(), String> {
    let lab = setup.lab();
    match name {
        "variant" => setup.set_variant(&value.to_ascii_lowercase()).map_err(|why| {
            let names = lab.variants.iter().map(|variant| variant.name);
            match suggest::did_you_mean(value, names) {
                suggestion if suggestion.is_empty() => why,
                suggestion => format!("{} has no variant `{value}`{suggestion}", lab.id),
            }
        }),
        "seed" => {
            setup.seed = values::whole(value).map_err(|why| format!("the seed: {why}"))?;
            Ok(())
        }
        _ => match lab.param(name) {
            Some(param) => setup.set_param(name, values::param(param, value)?),
            None => {
                let names = || {
                    ["seed", "variant"].into_iter().chain(lab.params.iter().map(|param| param.name))
                };
                Err(match suggest::did_you_mean(name, names()) {
                    suggestion if suggestion.is_empty() => {
                        let names: Vec<&str> = names().collect();
                        format!("{} has no `{name}`; it has {}", lab.id, names.join(", "))
                    }
                    suggestion => format!("{} has no `{name}`{suggestion}", lab.id),
                })
            }
        },
    }
}
