//! The lines of an outage file that arrange the page, and do not affect the run.

use faultline_kit::Lab;
use faultline_play::script::ScriptError;
use faultline_sim::NodeId;

/// Messages from this author appear in the list of changes instead of the incident channel.
pub const CHANGE_AUTHOR: &str = "Change";

/// The arrangement of an outage's charts and actions.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Briefing {
    /// Whether the operator has the map of the design, with the charts and traces of each part.
    pub shows_map: bool,
    /// The name of each dashboard after the overview, and the index of its first chart.
    pub dashboards: Vec<(String, usize)>,
    /// One note for each action.
    pub actions: Vec<ActionNote>,
}

/// What the operator knows about an action before starting it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ActionNote {
    /// The part or replica that offers the action, or `None` if it is always offered.
    pub target: Option<NodeId>,
    /// What the action does. It may be empty.
    pub description: String,
}

impl Briefing {
    /// Parses the briefing of an outage file that uses any of `labs`.
    pub fn read(text: &str, labs: &[&'static Lab]) -> Result<Briefing, ScriptError> {
        super::read(text, labs).map(|file| file.briefing)
    }

    /// Returns the dashboard of a chart: 0 for the overview, and 1 for the first named dashboard.
    pub fn dashboard_of(&self, chart: usize) -> usize {
        self.dashboards.partition_point(|(_, first)| *first <= chart)
    }
}
