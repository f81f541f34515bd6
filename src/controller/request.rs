//! The meaning of a lab's URL.

use std::ops::RangeInclusive;

use faultline_kit::{Lab, Setup};
use faultline_play::Script;
use faultline_play::script::read_with;
use faultline_play::share::link::{
    Link, Look, ParsedLink, Playhead, Reader, other_version, read_actions,
};
use faultline_play::story::StoryAddress;
use faultline_sim::StepIndex;

use crate::{SavedRun, Shared};

/// The part that a lab's story has in an address.
#[derive(Clone, Copy, PartialEq)]
pub enum StoryRequest {
    /// The address describes a run of its own.
    None,
    /// The address names only the lab, and perhaps display options.
    Begin,
    /// The address names the lab and the number of a stop. Zero is the opening.
    BeginAt(usize),
    /// The address has a run, and the story's position.
    Resume(StoryAddress),
}

impl StoryRequest {
    /// Returns whether the address has no run of its own.
    pub(crate) fn is_bare(self) -> bool {
        matches!(self, StoryRequest::Begin | StoryRequest::BeginAt(_))
    }
}

/// The valid parts of a lab's URL, and a notice for each invalid part.
#[derive(Clone, PartialEq)]
pub struct LabRequest {
    /// The lab and its settings.
    pub setup: Setup,
    /// Whether and where the story begins.
    pub story: StoryRequest,
    /// Whether *Explore* has put the story aside.
    pub is_explored: bool,
    /// The scenario's id.
    pub scenario: Option<&'static str>,
    /// The script to follow: the actions in the URL, or the scenario's script if the URL has no actions.
    pub script: Option<Shared<Script>>,
    /// The moment to open at.
    pub position: Option<Playhead>,
    /// The script's actions that were the learner's.
    pub own_actions: Vec<RangeInclusive<usize>>,
    /// The list of runs from before a reload, which is not part of the URL.
    pub saved_runs: Vec<SavedRun>,
    /// Display options.
    pub display_options: Look,
    /// Position at which to panic deliberately, for testing the crash screen.
    pub panic_at: Option<StepIndex>,
    /// Warning for a link that was created by another version of Faultline.
    pub version_warning: Option<String>,
    /// One message for each invalid part of the URL. Defaults replace those parts.
    pub notices: Vec<String>,
}

impl LabRequest {
    /// Parses the query of a lab's URL.
    pub fn read(lab: &'static Lab, query: &[(String, String)]) -> LabRequest {
        let (own, run): (Vec<_>, Vec<_>) = query.iter().cloned().partition(|(name, _)| {
            // These parameters do not describe the run, so they are handled separately.
            ["fail", "theme", "v", "fuzz", "fuzzboard"].contains(&name.as_str())
        });
        let reader = Reader { acts: read_actions, script: read_with };
        let ParsedLink { link, notices } = Link::read_by(reader, lab, &run).startable();
        let script = link.script().or_else(|| link.scenario_script(reader, &run));
        let fail = own.iter().find(|(name, _)| name == "fail");

        let is_bare = run.iter().all(|(name, _)| {
            ["lang", "speed", "view"].contains(&name.as_str())
                || StoryAddress::PARAMS.contains(&name.as_str())
        });

        LabRequest {
            story: match link.story {
                Some(StoryAddress::Stop(number)) if is_bare => StoryRequest::BeginAt(number),
                Some(address) => StoryRequest::Resume(address),
                None if is_bare => StoryRequest::Begin,
                None => StoryRequest::None,
            },
            is_explored: link.is_explored,
            script: script.map(Shared::new),
            setup: link.setup,
            scenario: link.scenario,
            position: link.at,
            own_actions: link.own_actions,
            saved_runs: Vec::new(),
            display_options: link.look,
            panic_at: fail.and_then(|(_, step)| step.parse().ok()),
            version_warning: other_version(query),
            notices,
        }
    }
}
