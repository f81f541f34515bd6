//! Expands the short addresses that authors write, and that older links have, to one script or replay for each side.
//!
//! ```text
//! raft?script=SCRIPT&b=variant=as-printed        one script, and each side's changes to its setup;
//!                                                `a` defaults to the script's own setup
//! raft?script=SCRIPT&versus=nodes=3              the script's run, beside a replay of its actions with these changes
//! raft?scenario=leader-crash&b=seed=7            one of the lab's scenarios
//! raft?witness=as-printed:1&b=variant=as-printed the variant's first witness script
//! bully-raft?story=minority-cut&seed=5           one fault scenario in two labs
//! ```

use faultline_kit::pair::Pair;
use faultline_kit::{Lab, Setup, Variant, VariantKind};
use faultline_sim::language::translate;
use faultline_sim::tr;

use super::address::{SIDE_PARAMS, is_setup_param, query_value};
use super::request::named_parts;
use super::{Alternative, ComparisonKind, ComparisonRequest, SideSetup};
use crate::script::{change_setup, choose, no_scenario, read_with};
use crate::{Halt, REPLAY_MAX, RunId, Script, Session};

pub(super) fn parse_lab_request(
    lab: &'static Lab,
    query: &[(String, String)],
) -> Result<ComparisonRequest, String> {
    let mut sides: Vec<&str> =
        SIDE_PARAMS.iter().filter_map(|side| query_value(query, side)).collect();
    if query_value(query, SIDE_PARAMS[0]).is_none() && !sides.is_empty() {
        sides.insert(0, "");
    }

    if !sides.is_empty() && sides.iter().all(|text| text.starts_with("lab ")) {
        return request_from_scripts(lab, &sides);
    }

    let mut notices = Vec::new();
    let mut script = base_script(lab, query, &mut notices)?;
    for (name, value) in query.iter().filter(|(name, _)| is_setup_param(lab, name)) {
        notices.extend(choose(&mut script.setup, name, value).err());
    }

    if let Some(words) = query_value(query, "versus") {
        let is_other = !notices.is_empty();
        return Ok(ComparisonRequest { notices, is_other, ..request_versus(&script, words)? });
    }

    let mut setups: Vec<Setup> = Vec::new();
    for words in sides {
        match changed_setup(&script.setup, words) {
            Ok(setup) => setups.push(setup),
            Err(why) => notices.push(why),
        }
    }

    add_default_setups(lab, &script.setup, &mut setups);
    let is_other = !notices.is_empty();
    Ok(ComparisonRequest { notices, is_other, ..ComparisonRequest::of_setups(&script, &setups) })
}

/// Plays a script to its end, and compares that run with other settings.
fn request_versus(script: &Script, words: &str) -> Result<ComparisonRequest, String> {
    let mut session = Session::play_script(script).map_err(|why| why.to_string())?;
    if session.follow_script(REPLAY_MAX).halt == Halt::Busy {
        return Err(tr!(
            "With `versus`, a script must end within {steps} steps",
            steps = REPLAY_MAX
        ));
    }

    let wanted = changed_setup(&session.setup_now(), words)?;
    if wanted == session.setup_now() {
        return Err(tr!("`versus` must change a setting, as in `versus=\"seed=2\"`").into());
    }
    let alternative = Alternative::of_changes(&session, &[wanted])?;
    Ok(ComparisonRequest {
        playheads: Vec::new(),
        ..ComparisonRequest::of_alternative(&session, alternative)
    })
}

/// Builds a request from one complete script per side.
fn request_from_scripts(lab: &'static Lab, sides: &[&str]) -> Result<ComparisonRequest, String> {
    let mut parts = Vec::new();
    for (index, text) in sides.iter().enumerate() {
        let name = RunId(index as u32).name();
        let script = read_with(text, &[lab]).map_err(|why| format!("{name}: {why}"))?;
        parts.push(SideSetup::new(name, String::new(), script));
    }

    if parts.iter().all(|part| part.script.setup == parts[0].script.setup) {
        return Ok(ComparisonRequest::new(ComparisonKind::Runs, parts));
    }
    Ok(ComparisonRequest::new(
        ComparisonKind::Setups,
        named_parts(parts.into_iter().map(|it| it.script).collect()),
    ))
}

/// Returns the script that all setups share.
fn base_script(
    lab: &'static Lab,
    query: &[(String, String)],
    notices: &mut Vec<String>,
) -> Result<Script, String> {
    let scenario = query_value(query, "scenario").map(|id| {
        let scenario = lab.scenario(id).map(|scenario| scenario.script.to_string());
        scenario.ok_or_else(|| no_scenario(lab, id))
    });
    let witness = query_value(query, "witness").map(|name| witness_script(lab, name));

    let own = query_value(query, "script").map(|text| Ok(text.to_string()));
    let mut text = match own.or(witness).or(scenario) {
        Some(Ok(text)) => text,
        Some(Err(why)) => {
            notices.push(why);
            String::new()
        }
        None => String::new(),
    };

    if text.is_empty() {
        text = format!("lab {}\n5s stop\n", lab.id);
    }
    read_with(&text, &[lab]).map_err(|why| tr!("The script: {why}"))
}

/// Returns a witness script by name: `as-printed:2` is the second witness of the variant `as-printed`.
fn witness_script(lab: &'static Lab, name: &str) -> Result<String, String> {
    let (variant, number) = name.split_once(':').unwrap_or((name, "1"));
    let index = number.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
    let found = lab.variant(variant).zip(index).and_then(|(v, index)| v.witnesses.get(index));
    let found = found.map(|witness| witness.script.to_string());
    found.ok_or_else(|| format!("{} has no witness `{name}`", lab.title))
}

/// Returns `base` with changes such as `seed=3 variant=as-printed heartbeat_ms=10` applied.
fn changed_setup(base: &Setup, words: &str) -> Result<Setup, String> {
    let mut setup = base.clone();
    change_setup(&mut setup, words)?;
    setup.start()?;
    Ok(setup)
}

/// Extends `setups` to at least two entries. An empty list first gets `base`. A list with a single setup then gets the
/// most instructive alternative to that setup.
fn add_default_setups(lab: &'static Lab, base: &Setup, setups: &mut Vec<Setup>) {
    if setups.is_empty() {
        setups.push(base.clone());
    }
    if setups.len() > 1 {
        return;
    }

    let mut other = setups[0].clone();
    let printed = |variant: &&Variant| variant.kind == VariantKind::AsPrinted;
    let best = lab.variants.iter().find(printed).or(lab.variants.get(1));
    let own = setups[0].variant().name;
    let wanted = best.map(|variant| variant.name).filter(|name| *name != own);
    let chosen = other.set_variant(wanted.unwrap_or(lab.variants[0].name));

    debug_assert!(chosen.is_ok(), "the variant belongs to this lab");
    if other == setups[0] {
        other.seed += 1;
    }
    setups.push(other);
}

pub(super) fn parse_pair_request(
    pair: &'static Pair,
    both: [&'static Lab; 2],
    query: &[(String, String)],
) -> Result<ComparisonRequest, String> {
    let mut notices = Vec::new();
    let wanted = query_value(query, "story");
    if let Some(id) = wanted.filter(|id| pair.story(id).is_none()) {
        let known: Vec<&str> = pair.stories.iter().map(|story| story.id).collect();
        notices
            .push(tr!("There is no scenario `{id}`; there are {names}", names = known.join(", ")));
    }

    let story = wanted.and_then(|id| pair.story(id)).unwrap_or(&pair.stories[0]);
    let own = query_value(query, "script");
    let seed = match query_value(query, "seed").map(str::parse::<u64>) {
        None => story.seed,
        Some(Ok(seed)) => seed,
        Some(Err(_)) => {
            notices.push(tr!("The seed is not a number").to_string());
            story.seed
        }
    };

    let is_other = !notices.is_empty();
    let mut scripts = Vec::new();
    for (lab, side) in both.into_iter().zip(SIDE_PARAMS) {
        let words = query_value(query, side).unwrap_or_default();
        let script = if words.starts_with("lab ") {
            read_with(words, &both).map_err(|why| format!("{}: {why}", lab.title))?
        } else {
            let setup = changed_setup(&Setup::new(lab, seed), words)?;
            parse_leniently(&setup, own.unwrap_or(story.script), &mut notices)?
        };
        scripts.push(script);
    }

    let has_scripts = ["question", "own"].iter().any(|it| query_value(query, it).is_some());
    let story = (own.is_none() && !has_scripts).then_some(story.id);
    Ok(ComparisonRequest {
        story,
        notices,
        is_other,
        ..ComparisonRequest::new(ComparisonKind::Labs(pair), named_parts(scripts))
    })
}

/// Parses script lines for a setup. Lines that are invalid in its lab are skipped, with a notice for each.
fn parse_leniently(
    setup: &Setup,
    lines: &str,
    notices: &mut Vec<String>,
) -> Result<Script, String> {
    let mut lines: Vec<&str> = lines.lines().collect();
    loop {
        let text = format!("{setup}\n{}\n", lines.join("\n"));
        match read_with(&text, &[setup.lab()]) {
            Ok(script) => return Ok(script),
            // Line numbers start at 1, and line 1 is the setup.
            Err(why) if why.line >= 2 && why.line - 2 < lines.len() => {
                let line = lines.remove(why.line - 2);
                let title = translate(setup.lab().title);
                notices.push(tr!("“{line}” is skipped in {title}: {reason}", reason = why.message));
            }
            Err(why) => return Err(why.to_string()),
        }
    }
}
