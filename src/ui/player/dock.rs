//! Builds the properties of the dock.

use yew::prelude::{Html, html};

use faultline_course::lesson::Button;
use faultline_kit::Param;
use faultline_sim::language::translate;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Input, tr};

use crate::dock::{Dock, DockSettings, WhatIf};
use crate::state::Dialog;

use super::Player;

impl Player {
    /// Renders the dock. In a comparison, the dock acts on the run in which something was last selected.
    pub fn render_dock(&self) -> Html {
        let side = self.controller.selection().selected_run;
        let view = &self.views[side];
        let session = self.session(side);

        let (mut actions, is_story) = self.controller.offered_actions(side);
        if let Some(node) = view.scene.nodes.first()
            && actions.is_empty()
            && self.controller.are_all_nodes_down()
        {
            let label = tr!("Restart {name}", name = session.lab().node_in_sentence(node.id));
            actions.push(SuggestedAction::new(label, vec![Input::Restart(node.id)]).into());
        }

        let moves = self.manual_view(|views| views.move_controls);
        // In a lesson, replace the lab's suggestions, which could mislead or give away the solution.
        let guidance = self.controller.guidance();
        if let Some(guidance) = &guidance {
            let offered = |button: &Button| {
                let input = session.input_of(&button.action).ok()?;
                Some(SuggestedAction::new(translate(&button.label), vec![input]).into())
            };
            // The manual network has its own button for this action.
            let is_needed = |it: &&Button| moves.is_none() || it.action != "deliver oldest";
            actions = guidance.buttons.iter().filter(is_needed).filter_map(offered).collect();
        }

        actions.retain(|it| it.action.inputs.iter().all(|input| session.permits(input)));

        let may_ask = self.controller.options().offers_setup && guidance.is_none();
        let what_if = self.controller.own_session().filter(|_| may_ask);
        let what_if =
            what_if.map(|it| WhatIf::new(it, self.controller.runs().question(), self.searches()));
        let leaves_comparison = self.controller.has_suspended_lab()
            || self.controller.comparison().is_some() && self.host.is_none();
        html! {
            <Dock
                scene={view.scene.clone()}
                verbs={self.has_verbs_in_dock().then(|| self.verbs())}
                groups={self.controller.draft_partition().cloned()}
                tools={self.design_tools()}
                buttons={actions}
                {what_if}
                {leaves_comparison}
                {is_story}
                is_compared={!self.has_lab_page()}
                past_actions={self.controller.past_actions()}
                is_task={guidance.is_some()}
                allowed={self.allowed_actions()}
                is_playing={self.controller.playback().is_playing()}
                {moves}
                settings={self.dock_settings(side)}
                layout={self.window_state.layout}
                dispatch={self.dispatch(side)}
            />
        }
    }

    fn dock_settings(&self, side: usize) -> DockSettings {
        let session = self.session(side);
        let is_compared = self.controller.comparison().is_some();

        // A lesson shows the permitted settings on its card instead.
        let is_lesson = self.controller.options().is_exercise;
        let offers_setup = !is_compared && self.controller.options().offers_setup;
        let live = session
            .lab()
            .tunable_params()
            .filter(|param| {
                let set = Input::Set(param.name.into(), 0);
                let is_shared = !self.controller.runs().would_erase_difference(&set);
                !is_lesson
                    && is_shared
                    && !param.is_network_switch()
                    && (param.live || offers_setup)
            })
            .map(|param| (param, session.param(param.name)));

        let has_switch =
            !is_lesson && !is_compared && session.lab().params.iter().any(Param::is_network_switch);
        DockSettings {
            lab: session.lab(),
            live_params: live.collect(),
            replayable: match session
                .inputs()
                .skip(1)
                .last()
                .filter(|it| offers_setup && !it.joined && !it.is_scripted())
                .map(|it| &it.input)
            {
                Some(Input::Set(name, _)) => Some(name.clone()),
                _ => None,
            },
            is_network_manual: has_switch.then(|| session.is_network_manual()),
            setup: offers_setup.then(|| session.setup_now()),
            dispatch: self.dispatch(side),
        }
    }

    /// Returns the dialogs that try many runs. A host page sets its own task, so it has no search for faults.
    fn searches(&self) -> Vec<Dialog> {
        let is_free = self.host.is_none();
        let searches = [
            // A design has its own button for this.
            (Dialog::FaultSearch, is_free && self.design_tools().is_none()),
            (Dialog::OrderSearch, is_free && self.session(0).run().order_search().is_some()),
            (Dialog::Seeds, true),
        ];
        let offered =
            searches.into_iter().filter(|(_, is_offered)| *is_offered && self.has_lab_page());
        offered.map(|(dialog, _)| dialog).collect()
    }
}
