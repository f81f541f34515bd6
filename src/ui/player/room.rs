//! Shares the window's height between the picture and the lanes. The picture gets what it needs first.

use crate::route::is_framed;
use crate::state::Layout;
use crate::timeline::{LaneHeights, LaneRoom};
use crate::{browser, remote};

use super::Player;
use super::comparison::ComparisonRoom;

/// In a lower window the page scrolls, and so has room for everything. In `rem`, as in `lab.css`.
const SCROLLING_HEIGHT: f64 = 32.0;
/// On a lower projector, the picture needs all the room that it can get. In `rem`.
const SMALL_PROJECTOR_HEIGHT: f64 = 54.0;

impl Player {
    /// Returns how much of the lanes to show.
    pub fn lane_room(&self) -> LaneRoom {
        let height = self.window_state.height;
        if remote::is_presenting() && height < SMALL_PROJECTOR_HEIGHT {
            let is_story = self.controller.followed_story().is_some();
            let most = if is_story { LaneRoom::Lamps } else { LaneRoom::Short };
            return self.window_state.fitting_lanes.min(most);
        }

        // A fitted frame takes its height from its content. Beside a panel, the picture may be small.
        let is_fitted = browser::root_attribute("data-fitted").is_some_and(|it| it == "true");
        let has_editor = self.offers_editor() && self.session(0).setup().program().is_some();
        let has_panel = self.panels.is_side_panel_open || has_editor && !self.is_within_story();
        let least = match () {
            () if is_fitted && self.window_state.layout != Layout::Phone => LaneRoom::Full,
            () if is_framed() || has_panel || height < SCROLLING_HEIGHT => LaneRoom::Short,
            () => LaneRoom::Lamps,
        };
        self.window_state.fitting_lanes.max(least)
    }

    pub fn lane_heights(&self, room: LaneRoom) -> LaneHeights {
        let is_cramped =
            room < LaneRoom::Full || self.window_state.comparison_room != ComparisonRoom::Full;
        LaneHeights {
            room,
            run_count: self.views.len(),
            is_compact: self.views.len() > 1 && is_cramped,
            has_own_faults: self.controller.comparison().is_some_and(|it| it.have_different_faults),
        }
    }

    /// Chooses the highest lanes that leave a stage the height that its picture needs. The two share a fixed height, so
    /// the choice does not depend on the previous one.
    pub fn fit_lanes(&mut self, side: usize) {
        let Some(band) = browser::query_selector(".lab .band") else { return };
        let view = &self.views[side];
        let spare = view.stage_size.1 + browser::client_size(&band).1 - view.needed_height();

        let fits =
            |room: &LaneRoom| self.lane_heights(*room).total() * browser::text_scale() <= spare;
        self.window_state.fitting_lanes =
            [LaneRoom::Full, LaneRoom::Short].into_iter().find(fits).unwrap_or(LaneRoom::Lamps);
    }
}
