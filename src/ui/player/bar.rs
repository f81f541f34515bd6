//! Builds the properties of the top bar.

use yew::prelude::{Context, Html, html};

use faultline_controller::ComparisonState;
use faultline_play::analysis::compare::ComparisonKind;
use faultline_sim::language::translate;

use crate::bar::{Bar, PlayerContent};
use crate::route::compare_hash;

use super::Player;

impl Player {
    pub fn render_top_bar(&self, ctx: &Context<Player>, subject: PlayerContent) -> Html {
        html! {
            <Bar
                lab={self.session(0).lab()}
                {subject}
                layout={self.window_state.layout}
                is_inside_open={self.panels.is_side_panel_open}
                settings={ctx.props().settings.clone()}
                set_settings={ctx.props().set_settings.clone()}
                dispatch={self.dispatch(0)}
            />
        }
    }

    pub fn lab_bar_content(&self) -> PlayerContent {
        match self.host.as_ref().and_then(|host| host.0.lesson()) {
            Some((lesson, items)) => PlayerContent::Lesson(lesson, items),
            None => PlayerContent::Lab {
                setup: self.session(0).setup().clone(),
                scenario: self.controller.scenario_id(),
                has_left_story: self.controller.has_left_story(),
            },
        }
    }

    pub fn comparison_bar_content(&self, comparison_state: &ComparisonState) -> PlayerContent {
        let scenarios = match self.controller.runs().kind {
            ComparisonKind::Labs(pair) => {
                let hash =
                    |id: &str| compare_hash(pair.name.id, &[("story".to_string(), id.to_string())]);
                let is_chosen = |id| comparison_state.request.story == Some(id);
                pair.stories
                    .iter()
                    .map(|it| (translate(it.title), hash(it.id), is_chosen(it.id)))
                    .collect()
            }
            ComparisonKind::Setups | ComparisonKind::Runs => Vec::new(),
        };

        PlayerContent::Comparison {
            title: self.comparison_title(),
            scenarios,
            is_own_run: self.controller.has_suspended_lab() && self.controller.runs().is_replay(),
        }
    }
}
