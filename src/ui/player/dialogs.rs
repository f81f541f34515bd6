//! The player's dialogs, for a lab or for a comparison.

use yew::prelude::{Context, Html, NodeRef, html};

use faultline_draw::legend;
use faultline_kit::Scenario;
use faultline_play::Chip;
use faultline_play::link::{Link, Look};
use faultline_play::script::read_with;

use crate::chunk::{lazy_render, lazy_view};
use crate::fault_search::FAULT_SEARCH;
use crate::number::decimal;
use crate::seeds::SEEDS;
use crate::settings::Theme;
use crate::share::{SHARE, ShareData};
use crate::stage::Legend;
use crate::state::{Dialog, SPEEDS, Tab};
use crate::widgets::{
    ChipForm, CommandDialog, CompareDialog, FaultList, Help, MoreActions, SetupDialog, TableDialog,
    stage_definitions,
};

use super::Player;
use super::tabs::Tabs;

impl Player {
    pub fn dialog(&self, ctx: &Context<Player>) -> Html {
        let Some(dialog) = self.panels.dialog else { return html! {} };
        let body = self.with_lazy_views(|inside| (inside.dialog)(self, ctx, dialog));
        crate::widgets::dialog(
            self.dialog_title(dialog),
            &self.dispatch(0),
            html! { <>{ body }{ self.toasts() }</> },
        )
    }

    fn dialog_title(&self, dialog: Dialog) -> &'static str {
        let alone = self.runs.is_alone();
        match dialog {
            Dialog::Help => "Keyboard, motion and screen reader",
            Dialog::Share => "Share",
            Dialog::Setup => "Settings",
            Dialog::Table => "Everything as tables",
            Dialog::Panels if self.panels.tab == Tab::Why => "Why did this happen?",
            Dialog::Panels => self.panels.tab.label(),
            Dialog::Ask(_) if alone => "Send a request",
            Dialog::Ask(_) => "Send a request, in all runs",
            Dialog::Compare => "Compare with",
            Dialog::Seeds => "Many seeds",
            Dialog::Break => "Break it for me",
            Dialog::Faults => "Faults of this run",
            Dialog::Legend => "What the symbols mean",
            Dialog::More if alone => "More actions",
            Dialog::More => "More actions, in all runs",
            Dialog::Chip(place) if self.chip_at(place).is_some() => "Change an action",
            Dialog::Chip(_) => "Add an action",
        }
    }

    fn chip_at(&self, index: Option<usize>) -> Option<&Chip> {
        self.views[self.selection_state.side].panel_data.chips.get(index?)
    }

    pub fn dialog_body(&self, ctx: &Context<Player>, dialog: Dialog) -> Html {
        let side = self.selection_state.side;
        let (dispatch, session) = (self.dispatch(side), self.session(side));
        let (scene, lab, setup) =
            (self.views[side].scene.clone(), session.lab(), session.setup().clone());
        match dialog {
            Dialog::Help => {
                let props = ctx.props();
                let (settings, set_settings) = (props.settings.clone(), props.set_settings.clone());
                html! { <Help {settings} {set_settings} several={!self.runs.is_alone()} /> }
            }
            Dialog::Share => lazy_render(&SHARE, |share| share.draw, self.share_data(ctx, side)),
            Dialog::Setup => html! { <SetupDialog {setup} {dispatch} /> },
            Dialog::Table => self.for_each_run(Player::run_tables),
            Dialog::Panels => html! { <>
                <Tabs tabs={self.comparison_tabs()} chosen={self.panels.tab} {dispatch} />
                <div role="tabpanel" id="panel" aria-labelledby={format!("tab-{}", self.panels.tab.id())}>
                    { self.for_each_run(Player::panel) }
                </div>
            </> },
            Dialog::Ask(node) => html! { <CommandDialog {lab} {node} {dispatch} /> },
            Dialog::Compare => html! { <CompareDialog {setup} {dispatch} /> },
            Dialog::Seeds => {
                let story = session.story().to_string();
                lazy_view(vec![&SEEDS], move || {
                    (SEEDS.get().view)(story.clone(), lab, dispatch.clone())
                })
            }
            Dialog::Break => {
                let (setup, run) = (session.setup_now(), session.run_id().name());
                let draw =
                    move || (FAULT_SEARCH.get().view)(setup.clone(), run.clone(), dispatch.clone());
                lazy_view(vec![&FAULT_SEARCH], draw)
            }
            Dialog::Legend => html! {
                <>
                    if self.shows_nodes(side) {
                        <h3>{ "In the picture" }</h3>
                        <Legend signs={legend(&scene)} />
                    }
                    <h3>{ "From fault to recovery" }</h3>
                    { stage_definitions() }
                </>
            },
            Dialog::Faults => html! { <FaultList {scene} {dispatch} /> },
            Dialog::More => {
                html! { <MoreActions {scene} selection={self.selection_state.selection} {lab} {dispatch} /> }
            }
            Dialog::Chip(place) => {
                let nodes: Vec<_> = scene.nodes.iter().map(|node| node.id.to_string()).collect();
                let chip = place.zip(self.chip_at(place).cloned());
                html! { <ChipForm {chip} {nodes} now={self.runs.clock()} {lab} {dispatch} /> }
            }
        }
    }

    /// Returns the tabs available in a comparison. The diagram tab is omitted, since each run's diagram is on the page.
    fn comparison_tabs(&self) -> Vec<Tab> {
        Tab::ALL.into_iter().filter(|tab| *tab != Tab::Diagram && self.has_tab(*tab)).collect()
    }

    /// Renders the same view for each run, side by side if there is space.
    fn for_each_run(&self, draw: fn(&Player, usize) -> Html) -> Html {
        if self.runs.is_alone() {
            return draw(self, 0);
        }
        html! {
            <div class="compare-each">
                { for self.runs.sides().iter().enumerate().map(|(side, run)| html! {
                    <section class="stack" aria-label={run.name.clone()}>
                        <h2>{ &run.name }</h2>
                        { draw(self, side) }
                    </section>
                }) }
            </div>
        }
    }

    fn run_tables(&self, side: usize) -> Html {
        let view = &self.views[side];
        let (scene, log) = (view.scene.clone(), view.panel_data.recent_events.clone());
        let tables = html! { <TableDialog {scene} {log} dispatch={self.dispatch(side)} /> };
        let (width, height) = view.diagram_size;
        let size = format!("width:{}px;height:{}px", decimal(width, 0), decimal(height, 0));
        html! { <>
            { tables }
            <div class="on-paper" ~style={size}>{ self.diagram(side, true, NodeRef::default()) }</div>
        </> }
    }

    /// Collects the share dialog's data for a run.
    fn share_data(&self, ctx: &Context<Player>, side: usize) -> ShareData {
        let session = self.session(side);
        let lab = session.lab();
        let scenario = self.scenario.and_then(|id| lab.scenario(id));
        // A link to the scenario is enough only if the run still uses the scenario's setup.
        let is_own = |scenario: &&Scenario| {
            let own = read_with(scenario.script, &[lab]);
            own.is_ok_and(|own| own.setup == *session.setup())
        };
        let begun = match (scenario.filter(is_own), session.followed()) {
            (Some(scenario), _) => Link::of_scenario(lab, scenario),
            (None, Some(script)) => Link::of_script(script, None),
            (None, None) => Link::new(session.setup().clone()),
        };
        let theme = ctx.props().settings.theme;
        let window = self.playback.window;
        ShareData {
            full_link: Link::of_script(&session.shared(), None),
            look: Look {
                theme: (theme != Theme::Auto).then(|| theme.id().to_string()),
                speed: (!self.follows_rhythm()).then(|| SPEEDS[self.playback.speed]),
                view: self.is_side_visible().then(|| self.panels.tab.id().to_string()),
            },
            position: session.position(),
            window: (window, window + self.playback.span()),
            initial_link: begun,
            title: match scenario {
                Some(scenario) => format!("{}: {}", lab.title, scenario.title),
                None => lab.title.to_string(),
            },
            dispatch: self.dispatch(side),
        }
    }
}
