//! Reads the lines that arrange an outage's charts and actions on the page.

use faultline_play::script::ScriptError;
use faultline_sim::NodeId;

use super::{KeywordLine, OutageFile, missing_parent_error, push_within_limit};

const DASHBOARDS_MAX: usize = 5;
const CHARTS_PER_DASHBOARD_MAX: usize = 6;

/// Maximum number of actions of one part, and of actions that belong to no part.
const ACTIONS_PER_TARGET_MAX: usize = 9;

impl OutageFile {
    pub(super) fn read_layout_line(&mut self, entry: &KeywordLine) -> Result<(), String> {
        let briefing = &mut self.briefing;
        let text = entry.text.clone();
        let note = briefing.actions.last_mut().ok_or_else(|| missing_parent_error(entry, "action"));

        match entry.keyword {
            "show" if !text.eq_ignore_ascii_case("map") => return Err("expected `show map`".into()),
            "show" if self.outage.setup.lab().designer.is_none() => {
                return Err("only a design has a map: use `lab system`".into());
            }
            "show" => briefing.shows_map = true,
            "dashboard" => {
                let first = self.outage.charts.len();
                if first == briefing.dashboards.last().map_or(0, |(_, first)| *first) {
                    return Err("the overview or dashboard above this line needs a `chart`".into());
                }

                push_within_limit(
                    &mut briefing.dashboards,
                    (text, first),
                    DASHBOARDS_MAX,
                    "dashboards",
                )?;
            }
            "on" if !briefing.shows_map => return Err("`on` needs `show map` above it".into()),
            "on" => {
                let exists = |id: &NodeId| self.scene.nodes.iter().any(|node| id.covers(node.id));
                let target = NodeId::named(&text.to_lowercase()).filter(exists);
                note?.target = Some(
                    target.ok_or_else(|| format!("the design has no part or replica `{text}`"))?,
                );
            }
            _ => note?.description = text,
        }
        Ok(())
    }

    /// Checks that each dashboard and each list of actions fits on the page.
    pub(super) fn check_layout(&self) -> Result<(), ScriptError> {
        let briefing = &self.briefing;
        let error = |line, message| Err(ScriptError::new(line, 1, message));
        for (index, chart) in self.outage.charts.iter().enumerate().skip(CHARTS_PER_DASHBOARD_MAX) {
            if briefing.dashboard_of(index)
                == briefing.dashboard_of(index - CHARTS_PER_DASHBOARD_MAX)
            {
                return error(
                    chart.line,
                    format!(
                        "a dashboard has at most {CHARTS_PER_DASHBOARD_MAX} charts: begin another with `dashboard NAME`"
                    ),
                );
            }
        }

        for (index, note) in briefing.actions.iter().enumerate() {
            let earlier = briefing.actions[..index].iter().filter(|it| it.target == note.target);
            if earlier.count() == ACTIONS_PER_TARGET_MAX {
                return error(
                    self.outage.actions[index].line,
                    format!(
                        "a list has at most {ACTIONS_PER_TARGET_MAX} actions: move some to another part with `on PART`"
                    ),
                );
            }
        }
        Ok(())
    }
}
