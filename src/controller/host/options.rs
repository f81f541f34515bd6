//! The options of a host that never change.

use faultline_sim::{Time, tr};

use super::Host;

/// The features that a host offers or hides. The default is a host with all tabs and nothing else.
#[derive(Clone, Default)]
pub struct HostOptions {
    /// Whether the learner may restart the run with other settings.
    pub offers_setup: bool,
    /// Whether the host shows the script's captions itself, as a lesson's card does.
    pub shows_captions: bool,
    /// Whether the host is a lesson or an exercise, with its own title and menu.
    pub is_exercise: bool,
    /// The tabs that "Look inside" omits.
    pub hidden_tabs: Vec<Tab>,
    /// The time at which playback pauses.
    pub stop_time: Option<Time>,
    /// The only part of the runs that plays: its start, a moment on the way, and its end.
    pub excerpt: Option<[Time; 3]>,
}

impl HostOptions {
    /// Returns the options of a host, or else those of a standalone lab.
    pub(crate) fn of(host: Option<&dyn Host>) -> HostOptions {
        host.map_or(HostOptions { offers_setup: true, ..HostOptions::default() }, Host::options)
    }

    /// Returns the options of an exercise that replays a run, which has no script to edit.
    pub fn for_replay() -> HostOptions {
        HostOptions { is_exercise: true, hidden_tabs: vec![Tab::Script], ..HostOptions::default() }
    }

    /// Returns whether the player shows this tab.
    pub fn has_tab(&self, tab: Tab) -> bool {
        !self.hidden_tabs.contains(&tab)
    }
}

/// The tabs of the "Look inside" side panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// The message diagram.
    Diagram,
    /// The state of the selected item, or of all nodes.
    Inspector,
    /// The rules, and the last firing of each.
    Rules,
    /// The list of events.
    Log,
    /// The causal chain of an event.
    Why,
    /// The metrics.
    Charts,
    /// The run as text.
    Script,
}

impl Tab {
    /// All tabs, in their order on screen.
    pub const ALL: [Tab; 7] =
        [Tab::Diagram, Tab::Inspector, Tab::Rules, Tab::Log, Tab::Why, Tab::Charts, Tab::Script];

    /// Returns the tab's title.
    pub fn label(self) -> &'static str {
        match self {
            Tab::Diagram => tr!("Messages"),
            Tab::Inspector => tr!("State"),
            Tab::Rules => tr!("Rules"),
            Tab::Log => tr!("Events"),
            Tab::Why => tr!("Why"),
            Tab::Charts => tr!("Charts"),
            Tab::Script => tr!("Script"),
        }
    }

    /// Returns the tab's id, as used in the DOM and in links.
    pub fn id(self) -> &'static str {
        match self {
            Tab::Diagram => "diagram",
            Tab::Inspector => "inspector",
            Tab::Rules => "rules",
            Tab::Log => "log",
            Tab::Why => "why",
            Tab::Charts => "charts",
            Tab::Script => "script",
        }
    }
}
