//! The description of a comparison: one script or replay for each side.

use faultline_kit::Setup;
use faultline_sim::language::translate;
use faultline_sim::{Time, tr};

use super::address::{SIDE_PARAMS, query_pair};
use super::{Alternative, ComparisonKind, OwnRun, Question, SIDES_MAX, SideSetup, Skipped};
use crate::explain::names::labels::keyword_label;
use crate::share::link::{Playhead, seal};
use crate::{RunId, Script, Session};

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
    /// The setups with which the sides repeat the learner's run, if they do.
    pub alternative: Option<Alternative>,
    /// The learner's run, if a link has described it.
    pub own: Option<OwnRun>,
    /// The actions that the scripts lack, because a side could not take them.
    pub skipped: Vec<Skipped>,
}

impl ComparisonRequest {
    pub(super) fn new(kind: ComparisonKind, parts: Vec<SideSetup>) -> ComparisonRequest {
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
            alternative: None,
            own: None,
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
            parts.push(SideSetup::new(name, what, session.script_of(id)?));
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
        let mut query = vec![query_pair("script", script.to_string())];
        let sides = setups.iter().zip(SIDE_PARAMS);
        query.extend(
            sides.map(|(setup, side)| query_pair(side, describe_changes(setup, &script.setup))),
        );

        let adapt = |setup: &Setup| Script { setup: setup.clone(), digest: None, ..script.clone() };
        let parts = named_parts(setups.iter().take(SIDES_MAX).map(adapt).collect());
        let address = (script.setup.lab().id.to_string(), seal(query));
        ComparisonRequest { address, ..ComparisonRequest::new(ComparisonKind::Setups, parts) }
    }
}

/// Names each script by its lab if the labs differ, and otherwise by what distinguishes its setup.
pub(super) fn named_parts(scripts: Vec<Script>) -> Vec<SideSetup> {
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
        SideSetup::new(name, translate(what).into(), script)
    };
    scripts.into_iter().map(part).collect()
}

/// Names a setup by what distinguishes it from the others: `as-printed`, `Heartbeat interval 10 ms`, `seed 7`.
pub(super) fn distinguishing_name(setup: &Setup, all: &[Setup]) -> String {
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
