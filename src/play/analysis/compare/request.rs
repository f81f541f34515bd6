//! Comparison requests, parsed from a URL or built from a session or the learner's choices.
//!
//! ```text
//! raft?a=SCRIPT&b=SCRIPT                         complete scripts of forked runs
//! raft?script=SCRIPT&b=variant=as-printed        one script, and each side's changes to its setup;
//!                                                `a` defaults to the script's own setup
//! raft?script=SCRIPT&versus=nodes=3              the script's run, beside a replay of its actions with these changes
//! raft?scenario=leader-crash&b=seed=7            one of the lab's scenarios
//! raft?witness=as-printed:1&b=variant=as-printed the variant's first witness script
//! bully-raft?story=minority-cut&seed=5           one fault scenario in two labs
//! bully-raft?a=SCRIPT&b=SCRIPT                   a complete script for each of two labs
//! ```
//!
//! `at=1250` is the time to open at, in milliseconds, and `at=54@1250,61@1250` has the [`Playhead`] of each side.
//! `question=ID` names the sides and the measures, and each `skipped=b 2000000 crash n5` has a side, the microsecond
//! and an action that this side could not take.
//! An unknown parameter produces a notice and stays in the URL.

use crate::analysis::compare::pairs::{PAIRS, Pair, PairScenario, find_pair};
use crate::explain::names::labels::keyword_label;
use crate::script::{change_setup, choose, no_scenario, read_with, values};
use crate::session::{KnownRun, PastActions};
use crate::share::embed::Embed;
use crate::share::link::{Arrival, CUT, Playhead, seal, unseal};
use crate::{Halt, REPLAY_MAX, RunId, Script, Session};
use faultline_kit::{Lab, Setup, Variant, VariantKind, catalogue};
use faultline_sim::language::translate;
use faultline_sim::{Time, tr};

use super::{ComparisonKind, Question, Runs, SIDES_MAX, SideSetup, Skipped};

/// The query parameters that hold the sides.
const SIDE_PARAMS: [&str; SIDES_MAX] = ["a", "b", "c", "d"];

/// The other query parameters of a comparison, apart from the [display options](Embed::knows).
const COMPARISON_PARAMS: [&str; 11] = [
    "script", "scenario", "witness", "story", "seed", "at", "sum", "end", "versus", "question",
    "skipped",
];

/// Maximum number of skipped actions in a link.
const SKIPPED_MAX: usize = 100;

/// Query parameters that the page accepts on every route.
const GLOBAL_PARAMS: [&str; 5] = ["v", "view", "fuzz", "fuzzboard", "fail"];

/// A description of the runs to compare.
#[derive(Clone, PartialEq)]
pub struct ComparisonRequest {
    /// How the sides are related.
    pub kind: ComparisonKind,
    /// The sides, in display order.
    pub parts: Vec<SideSetup>,
    /// The time to open at. Defaults to where the runs diverge.
    pub at: Option<Time>,
    /// The exact moment of each side, if the request names it.
    pub playheads: Vec<Playhead>,
    /// The id of the pair's scenario, if one is used.
    pub story: Option<&'static str>,
    /// One message for each invalid part of the request.
    pub notices: Vec<String>,
    /// Whether part of the request could not be satisfied, so that a fallback comparison is shown.
    pub is_other: bool,
    /// The request as a URL: the path before the `?`, and the query parameters.
    pub address: (String, Vec<(String, String)>),
    /// The question that names the sides and chooses the measures.
    pub question: Option<Question>,
    /// The sides that replay the actions of another run, instead of following their scripts.
    pub replays: Vec<(usize, PastActions)>,
    /// The run of the first side, if it has been computed already.
    pub known_run: Option<KnownRun>,
    /// The actions that the scripts lack, because a side could not take them.
    pub skipped: Vec<Skipped>,
}

impl ComparisonRequest {
    fn new(kind: ComparisonKind, parts: Vec<SideSetup>) -> ComparisonRequest {
        ComparisonRequest {
            kind,
            parts,
            at: None,
            playheads: Vec::new(),
            story: None,
            notices: Vec::new(),
            is_other: false,
            address: Default::default(),
            question: None,
            replays: Vec::new(),
            known_run: None,
            skipped: Vec::new(),
        }
    }

    /// Returns a request whose sides have names and setups, but no actions.
    pub(super) fn of_names(setups: &[Setup]) -> ComparisonRequest {
        let script =
            |setup: &Setup| Script { setup: setup.clone(), lines: Vec::new(), digest: None };
        let parts = named_parts(setups.iter().map(script).collect());
        let address = (setups[0].lab().id.into(), Vec::new());
        ComparisonRequest { address, ..ComparisonRequest::new(ComparisonKind::Setups, parts) }
    }

    /// Returns the sides with their names in the current language.
    pub fn renamed_parts(&self) -> Vec<SideSetup> {
        named_parts(self.parts.iter().map(|it| it.script.clone()).collect())
    }

    /// Parses a URL whose path `id` names a lab or a pair from `labs`. If the name is unknown, the error lists the
    /// valid names.
    pub fn read(
        id: &str,
        query: &[(String, String)],
        labs: &[&'static Lab],
    ) -> Result<ComparisonRequest, String> {
        let (opened, arrival) = unseal(query);
        let address = (id.to_string(), query.to_vec());
        let query = &opened[..];
        let lab = labs.iter().copied().find(|lab| lab.id == id);
        let mut request = match (find_pair(id), lab) {
            (Some(pair), _) => parse_pair_request(pair, query, labs)?,
            (None, Some(lab)) => parse_lab_request(lab, query)?,
            (None, None) => return Err(unknown_name_error(id)),
        };

        if let Some(at) = query_value(query, "at") {
            let playheads =
                at.split(',').map(|it| Playhead::read(it).filter(|it| it.time.is_some()));
            request.playheads = playheads.collect::<Option<_>>().unwrap_or_default();
            request.at = request.playheads.iter().filter_map(|it| it.time).max();
            request.at = request.at.or(values::time(at, "ms").ok());
            if request.at.is_none() {
                request.notices.push(format!("`at={at:.30}` is not a time in ms"));
            }
        }

        if let Some(id) = query_value(query, "question") {
            let session = Session::new(request.parts[0].script.setup.clone())?;
            request.question = Question::all(session.lab()).into_iter().find(|it| it.id == id);
            if request.kind == ComparisonKind::Runs {
                request.kind = ComparisonKind::Setups;
            }
        }
        let skipped = query.iter().filter(|(name, _)| name == "skipped").take(SKIPPED_MAX);
        let skipped = skipped.filter_map(|(_, text)| parse_skipped(text));
        request.skipped = skipped.filter(|it| it.side < request.parts.len()).collect();

        if arrival == Arrival::Cut {
            request.notices.push(translate(CUT).to_string());
        }

        let is_choice = |name: &str| lab.is_some_and(|lab| is_setup_param(lab, name));
        let unknown = query.iter().filter(|(name, _)| !is_known_param(name) && !is_choice(name));
        request.notices.extend(unknown.map(|(name, _)| {
            format!("a comparison has no `{name:.30}`; to change a side's setup, write for example `b=nodes=7`")
        }));
        request.address = address;
        Ok(request)
    }

    /// Compares up to [`SIDES_MAX`] of a session's runs: the current run, its parent, and the newest of the remaining
    /// runs. The runs are shown in creation order, and the comparison opens at the earliest fork. Returns `None` if the
    /// session has only one run.
    pub fn of_runs(session: &mut Session) -> Option<ComparisonRequest> {
        let mut tabs = session.runs();
        if tabs.len() < 2 {
            return None;
        }

        let shown = tabs.iter().find(|tab| tab.id == session.run_id());
        let left = shown.and_then(|tab| Some(tab.origin.as_ref()?.from));
        let mut chosen: Vec<RunId> = [session.run_id()].into_iter().chain(left).collect();
        for tab in tabs.iter().rev() {
            if chosen.len() < SIDES_MAX && !chosen.contains(&tab.id) {
                chosen.push(tab.id);
            }
        }

        tabs.retain(|tab| chosen.contains(&tab.id));
        let at = tabs.iter().filter_map(|tab| Some(tab.origin.as_ref()?.time)).min();
        let ids: Vec<(RunId, String, String)> = tabs
            .into_iter()
            .map(|tab| {
                let origin = tab.origin.as_ref();
                let what = origin.map_or(tr!("as the lab was opened").to_string(), |origin| {
                    tr!(
                        "forked from “{run}” at {time}: {change}",
                        run = origin.from.name(),
                        time = origin.time,
                        change = translate(&origin.what)
                    )
                });
                (tab.id, tab.name, what)
            })
            .collect();

        let mut parts = Vec::new();
        for (id, name, what) in ids {
            parts.push(SideSetup { name, what, script: session.script_of(id)? });
        }

        let query = parts
            .iter()
            .zip(SIDE_PARAMS)
            .map(|(part, side)| query_pair(side, part.script.to_string()));

        let address = (session.lab().id.to_string(), seal(query.collect()));
        Some(ComparisonRequest {
            at,
            address,
            ..ComparisonRequest::new(ComparisonKind::Runs, parts)
        })
    }

    /// Compares one script under several setups of its lab.
    pub fn of_setups(script: &Script, setups: &[Setup]) -> ComparisonRequest {
        ComparisonRequest::of_sides(script, setups, &|setup| Script {
            setup,
            digest: None,
            ..script.clone()
        })
    }

    /// Like [`ComparisonRequest::of_setups`], with a function that adapts the script to each setup.
    pub(super) fn of_sides(
        script: &Script,
        setups: &[Setup],
        adapt: &dyn Fn(Setup) -> Script,
    ) -> ComparisonRequest {
        let mut query = vec![query_pair("script", script.to_string())];
        let sides = setups.iter().zip(SIDE_PARAMS);
        query.extend(
            sides.map(|(setup, side)| query_pair(side, describe_changes(setup, &script.setup))),
        );

        let parts = named_parts(setups.iter().take(SIDES_MAX).cloned().map(adapt).collect());
        // A program cannot be expressed as a `name=value` change to the setup, so each side needs its whole script in
        // the URL.
        if setups.iter().any(|setup| setup.program() != script.setup.program())
            && script.setup.lab().designer.is_some()
        {
            query = parts
                .iter()
                .zip(SIDE_PARAMS)
                .map(|(part, side)| query_pair(side, part.script.to_string()))
                .collect();
        }

        let address = (script.setup.lab().id.to_string(), seal(query));
        ComparisonRequest { address, ..ComparisonRequest::new(ComparisonKind::Setups, parts) }
    }
}

impl Runs {
    /// Returns the query parameters that reproduce the current runs at these playheads. Until the learner acts, the
    /// runs have the shorter parameters that the comparison was `opened` with.
    pub fn query(
        &self,
        opened: &[(String, String)],
        playheads: &[Playhead],
    ) -> Vec<(String, String)> {
        let at = playheads.iter().map(Playhead::to_string).collect::<Vec<_>>();
        let at = query_pair("at", at.join(","));
        if !self.has_actions() && !opened.is_empty() {
            let (mut query, _) = unseal(opened);
            query.retain(|(name, _)| name != "at");
            query.push(at);
            return if query_value(opened, "sum").is_some() { seal(query) } else { query };
        }

        // Keep the scenario or script that a pair of labs shares, and any unknown parameters.
        let is_preserved = |(name, value): &&(String, String)| {
            let is_own =
                SIDE_PARAMS.contains(&name.as_str()) || COMPARISON_PARAMS.contains(&name.as_str());
            name == "story" || name == "script" && !value.starts_with("lab ") || !is_own
        };

        let scripts = self.sides().iter().zip(SIDE_PARAMS).map(|(side, name)| {
            let session = side.session();
            let left = session.waits_for().is_some();
            let script = if left { session.resumable() } else { session.script() };
            query_pair(name, script.to_string())
        });

        let question = self.question().map(|it| query_pair("question", it.id.into()));
        let skipped =
            self.skipped().take(SKIPPED_MAX).map(|Skipped { side, time, action, .. }| {
                query_pair("skipped", format!("{} {} {action}", SIDE_PARAMS[*side], time.0))
            });

        let kept = opened.iter().filter(is_preserved).cloned();
        seal(kept.chain(scripts).chain(question).chain(skipped).chain([at]).collect())
    }
}

fn parse_skipped(text: &str) -> Option<Skipped> {
    let mut words = text.splitn(3, ' ');
    let name = words.next()?;
    let side = SIDE_PARAMS.iter().position(|it| *it == name)?;
    let time = Time(words.next()?.parse().ok()?);
    Some(Skipped { side, time, action: words.next()?.into(), number: None })
}

/// Returns the pair's scenario with this id, or its first scenario as a fallback.
pub fn story_for(pair: &'static Pair, id: Option<&str>) -> &'static PairScenario {
    id.and_then(|id| pair.story(id)).unwrap_or(&pair.stories[0])
}

/// Returns whether a query parameter changes the base setup of all sides.
fn is_setup_param(lab: &Lab, name: &str) -> bool {
    name == "seed" || name == "variant" || lab.param(name).is_some()
}

fn is_known_param(name: &str) -> bool {
    SIDE_PARAMS.contains(&name)
        || COMPARISON_PARAMS.contains(&name)
        || GLOBAL_PARAMS.contains(&name)
        || Embed::knows(name)
}

fn unknown_name_error(id: &str) -> String {
    let pairs = PAIRS.iter().map(|pair| pair.id);
    let all: Vec<&str> = catalogue::listing().iter().map(|lab| lab.id).chain(pairs).collect();
    tr!("There is nothing called “{id}” to compare. There are: {names}.", names = all.join(", "))
}

fn query_value<'a>(query: &'a [(String, String)], name: &str) -> Option<&'a str> {
    query.iter().find(|(own, _)| own == name).map(|(_, value)| value.as_str())
}

fn query_pair(name: &str, value: String) -> (String, String) {
    (name.to_string(), value)
}

// ---- one lab ----

fn parse_lab_request(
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
    Ok(ComparisonRequest {
        playheads: Vec::new(),
        ..ComparisonRequest::of_change(&session, &wanted)?
    })
}

/// Builds a request from one complete script per side.
fn request_from_scripts(lab: &'static Lab, sides: &[&str]) -> Result<ComparisonRequest, String> {
    let mut parts = Vec::new();
    for (index, text) in sides.iter().enumerate() {
        let name = RunId(index as u32).name();
        let script = read_with(text, &[lab]).map_err(|why| format!("{name}: {why}"))?;
        parts.push(SideSetup { name, what: String::new(), script });
    }

    if parts.iter().all(|part| part.script.setup == parts[0].script.setup) {
        return Ok(ComparisonRequest::new(ComparisonKind::Runs, parts));
    }
    Ok(ComparisonRequest::new(
        ComparisonKind::Setups,
        named_parts(parts.into_iter().map(|it| it.script).collect()),
    ))
}

/// Names each script by its lab if the labs differ, and otherwise by what distinguishes its setup.
fn named_parts(scripts: Vec<Script>) -> Vec<SideSetup> {
    let setups: Vec<Setup> = scripts.iter().map(|it| it.setup.clone()).collect();
    let differs = |of: fn(&Setup) -> &str| setups.iter().any(|it| of(it) != of(&setups[0]));

    let part = |script: Script| {
        let setup = &script.setup;
        let (name, what) = if differs(|it| it.lab().id) {
            (translate(setup.lab().title).into(), setup.lab().summary)
        } else {
            let what = if differs(|it| it.variant().name) { setup.variant().what } else { "" };
            (distinguishing_name(setup, &setups), what)
        };
        SideSetup { name, what: translate(what).into(), script }
    };
    scripts.into_iter().map(part).collect()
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

/// Names a setup by what distinguishes it from the others: `as-printed`, `Heartbeat interval 10 ms`, `seed 7`.
fn distinguishing_name(setup: &Setup, all: &[Setup]) -> String {
    let mut words = Vec::new();
    if setup.lab().designer.is_some() && all.iter().any(|other| other.program() != setup.program())
    {
        words.push(
            match (
                all.len(),
                all.iter().position(|other| other.program() == setup.program()).unwrap_or(0),
            ) {
                (2, 0) => tr!("Previous design").to_string(),
                (2, _) => tr!("This design").to_string(),
                (_, index) => tr!("Design {number}", number = index + 1),
            },
        );
    }

    if all.iter().any(|other| other.variant().name != setup.variant().name) {
        words.push(keyword_label(setup.variant().name));
    }

    for param in setup.lab().params {
        let value = setup.param(param.name);
        if all.iter().any(|other| other.param(param.name) != value) {
            let text = format!(
                "{} {} {}",
                translate(param.label),
                value_label(&param.text(value)),
                crate::explain::names::labels::unit_label(param, value)
            );
            words.push(text.trim_end().to_string());
        }
    }

    if words.is_empty() || all.iter().any(|other| other.seed != setup.seed) {
        words.push(tr!("seed {seed}", seed = setup.seed));
    }
    words.join(", ")
}

/// Returns the label of a setting's value. Two values are words that mean something else on other pages.
fn value_label(value: &str) -> String {
    match value {
        "middle" => tr!("the median" => "middle").into(),
        "closed" => tr!("arrivals in a closed loop" => "closed").into(),
        _ => keyword_label(value),
    }
}

/// Returns the changes that turn `base` into `setup`, in script syntax.
fn describe_changes(setup: &Setup, base: &Setup) -> String {
    let mut words = Vec::new();
    if setup.seed != base.seed {
        words.push(format!("seed={}", setup.seed));
    }
    if setup.variant().name != base.variant().name {
        words.push(format!("variant={}", setup.variant().name));
    }

    for param in setup.lab().params {
        let value = setup.param(param.name);
        if value != base.param(param.name) {
            words.push(format!("{}={}", param.name, param.text(value)));
        }
    }
    words.join(" ")
}

// ---- two labs ----

fn parse_pair_request(
    pair: &'static Pair,
    query: &[(String, String)],
    labs: &[&'static Lab],
) -> Result<ComparisonRequest, String> {
    let mut notices = Vec::new();
    let wanted = query_value(query, "story");
    if let Some(id) = wanted.filter(|id| pair.story(id).is_none()) {
        let known: Vec<&str> = pair.stories.iter().map(|story| story.id).collect();
        notices
            .push(tr!("There is no scenario `{id}`; there are {names}", names = known.join(", ")));
    }

    let story = story_for(pair, wanted);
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
    let both = pair
        .both(labs)
        .ok_or_else(|| tr!("“{pair}” needs a lab that is not available", pair = pair.id))?;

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

    let has_scripts = query_value(query, "question").is_some();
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
