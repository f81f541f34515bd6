//! The player's dialogs, for a lab or for a comparison.

use std::rc::Rc;

use yew::prelude::{Context, Html, NodeRef, html};

use faultline_diagrams::legend;
use faultline_kit::Scenario;
use faultline_play::Chip;
use faultline_play::script::read_with;
use faultline_play::share::link::{Link, Look};
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::chunk::{lazy_render, lazy_view};
use crate::fault_search::FAULT_SEARCH;
use crate::number::decimal;
use crate::order_search::ORDER_SEARCH;
use crate::seeds::{OpenedRun, SEEDS};
use crate::settings::Theme;
use crate::share::{DeckSources, SHARE, ShareData, script_for_slides};
use crate::stage::Legend;
use crate::state::{Dialog, SPEEDS, Tab};
use crate::widgets::{
    ChangeSettings, ChipForm, CommandDialog, Help, MoreActions, TableDialog,
    render_stage_definitions, render_variants,
};

use super::Player;
use super::tabs::Tabs;

impl Player {
    pub fn render_dialog(&self, ctx: &Context<Player>) -> Html {
        let Some(dialog) = self.panels.dialog else { return html! {} };
        let body = self.with_lazy_views(|inside| (inside.dialog)(self, ctx, dialog));
        let page = match dialog {
            Dialog::FaultSearch | Dialog::OrderSearch => Some("search"),
            Dialog::Causes(_) => Some("verdicts"),
            Dialog::Share => Some("embedding"),
            Dialog::Slides => Some("talks"),
            _ => None,
        };

        let manual = page.map(|it| crate::manual::link(it, "button small quiet manual-link"));
        crate::widgets::render_dialog(
            self.dialog_title(dialog),
            &self.dispatch(0),
            html! { <>{ body }{ manual }{ self.render_toasts() }</> },
        )
    }

    fn dialog_title(&self, dialog: Dialog) -> &'static str {
        let alone = self.controller.runs().has_single_side();
        match dialog {
            Dialog::Help => tr!("Keyboard, motion and screen reader"),
            Dialog::Share => tr!("Share"),
            Dialog::Slides => tr!("Slides"),
            Dialog::Table => tr!("Everything as tables"),
            Dialog::ComparisonPanels if self.panels.tab == Tab::Why => tr!("Why did this happen?"),
            Dialog::ComparisonPanels => self.panels.tab.label(),
            Dialog::SendCommand(_) if alone => tr!("Send a request"),
            Dialog::SendCommand(_) => tr!("Send a request, in all runs"),
            Dialog::ChangeSettings => tr!("Change any setting"),
            Dialog::Variants => tr!("Faulty implementations"),
            Dialog::Seeds => tr!("Many seeds"),
            Dialog::FaultSearch => tr!("Break it for me"),
            Dialog::OrderSearch => tr!("Try every order"),
            Dialog::Causes(_) => tr!("What caused this?"),
            Dialog::Legend => tr!("What the symbols mean"),
            Dialog::MoreActions if alone => tr!("More actions"),
            Dialog::MoreActions => tr!("More actions, in all runs"),
            Dialog::EditAction(index) if self.marker_at(index).is_some() => tr!("Change an action"),
            Dialog::EditAction(_) => tr!("Add an action"),
        }
    }

    fn marker_at(&self, index: Option<usize>) -> Option<&Chip> {
        self.views[self.controller.selection().selected_run].panel_data.markers.get(index?)
    }

    pub fn dialog_body(&self, ctx: &Context<Player>, dialog: Dialog) -> Html {
        let side = self.controller.selection().selected_run;
        let dispatch = self.dispatch(side);
        let session = self.session(side);
        let scene = self.views[side].scene.clone();
        let lab = session.lab();

        let own_setup = || self.controller.own_session().unwrap_or(session).setup_now();
        match dialog {
            Dialog::Help => {
                let props = ctx.props();
                let settings = props.settings.clone();
                let set_settings = props.set_settings.clone();
                html! { <Help {settings} {set_settings} is_comparison={!self.controller.runs().has_single_side()} /> }
            }
            Dialog::Share => lazy_render(&SHARE, |share| share.draw, self.share_data(ctx, side)),
            Dialog::Slides => {
                let run = Some(Rc::new(script_for_slides(session)));
                let is_idle = session.followed().is_none() && session.inputs().len() == 0;
                let prefers_story = is_idle || self.controller.followed_story().is_some();
                lazy_render(&SHARE, |share| share.deck, DeckSources { lab, run, prefers_story })
            }
            Dialog::Table => self.render_for_each_run(Player::render_run_tables),
            Dialog::ComparisonPanels => html! { <>
                <Tabs tabs={self.comparison_tabs()} selected={self.panels.tab} {dispatch} />
                <div role="tabpanel" id="panel" aria-labelledby={format!("tab-{}", self.panels.tab.id())}>
                    { self.render_for_each_run(Player::render_open_panel) }
                </div>
            </> },
            Dialog::SendCommand(node) => {
                html! { <CommandDialog {lab} {node} allowed={self.allowed_actions()} {dispatch} /> }
            }
            Dialog::ChangeSettings => html! { <ChangeSettings setup={own_setup()} {dispatch} /> },
            Dialog::Variants => render_variants(&own_setup(), &dispatch),
            Dialog::Seeds => {
                let run = OpenedRun(Rc::new(session.copy()));
                let is_manual = session.is_network_manual();
                lazy_view(vec![&SEEDS], move || {
                    html! { <>
                        if is_manual {
                            <p class="notice">
                                { tr!("You are the network, so every run repeats the same moves and then waits. To see what chance does, set the network to “Automatic” first.") }
                            </p>
                        }
                        { (SEEDS.get().view)(run.clone(), lab, dispatch.clone()) }
                    </> }
                })
            }
            Dialog::FaultSearch => {
                let setup = session.setup_now();
                let draw =
                    move || (FAULT_SEARCH.get().render_dialog)(setup.clone(), dispatch.clone());
                lazy_view(vec![&FAULT_SEARCH], draw)
            }
            Dialog::OrderSearch => {
                let setup = session.setup_now();
                let draw = move || ORDER_SEARCH.get()(setup.clone(), dispatch.clone());
                lazy_view(vec![&ORDER_SEARCH], draw)
            }
            Dialog::Legend => html! {
                <>
                    if self.shows_nodes(side) {
                        <h3>{ tr!("In the picture") }</h3>
                        <Legend entries={legend(&scene)} />
                    }
                    <h3>{ tr!("From fault to recovery") }</h3>
                    { render_stage_definitions() }
                </>
            },
            Dialog::Causes(question) => {
                let may_open = self.controller.runs().has_single_side()
                    && self.controller.options().offers_setup;
                crate::causes::render(session, question, may_open.then_some(dispatch))
            }
            Dialog::MoreActions => {
                html! {
                    <MoreActions
                        allowed={self.allowed_actions()}
                        {scene}
                        selection={self.controller.selection().selection}
                        {lab}
                        {dispatch}
                    />
                }
            }
            Dialog::EditAction(index) => {
                let nodes: Vec<_> = scene.nodes.iter().map(|node| node.id.to_string()).collect();
                let chip = index.zip(self.marker_at(index).cloned());
                html! { <ChipForm {chip} {nodes} now={self.controller.runs().clock()} {lab} {dispatch} /> }
            }
        }
    }

    /// Returns the tabs available in a comparison. The diagram tab is omitted, since each run's diagram is on the page.
    fn comparison_tabs(&self) -> Vec<Tab> {
        Tab::ALL.into_iter().filter(|tab| *tab != Tab::Diagram && self.has_tab(*tab)).collect()
    }

    /// Renders the same view for each run, side by side if there is space.
    fn render_for_each_run(&self, draw: fn(&Player, usize) -> Html) -> Html {
        if self.controller.runs().has_single_side() {
            return draw(self, 0);
        }

        html! {
            <div class="compare-each">
                { for self.controller.runs().sides().iter().enumerate().map(|(side, run)| html! {
                    <section class="stack" aria-label={run.name.clone()}>
                        <h2>{ &run.name }</h2>
                        { draw(self, side) }
                    </section>
                }) }
            </div>
        }
    }

    fn render_run_tables(&self, side: usize) -> Html {
        let view = &self.views[side];
        let scene = view.scene.clone();
        let log = view.panel_data.recent_events.clone();
        let tables = html! {
            <TableDialog
                {scene}
                summary={view.panel_data.summary.clone()}
                lab={self.session(side).lab()}
                faults={view.panel_data.faults.clone()}
                metrics={view.panel_data.metrics.clone()}
                {log}
                dispatch={self.dispatch(side)}
            />
        };
        let (width, height) = view.diagram_size;
        let size = format!("width:{}px;height:{}px", decimal(width, 0), decimal(height, 0));

        html! { <>
            { tables }
            <div class="on-paper" ~style={size}>{ self.render_diagram(side, true, NodeRef::default()) }</div>
        </> }
    }

    /// Collects the share dialog's data for a run.
    fn share_data(&self, ctx: &Context<Player>, side: usize) -> ShareData {
        let session = self.session(side);
        let lab = session.lab();
        let scenario = self.controller.scenario_id().and_then(|id| lab.scenario(id));

        // A link to the scenario is enough only if the run still uses the scenario's setup.
        let is_own = |scenario: &&Scenario| {
            let own = read_with(scenario.script, &[lab]);
            own.is_ok_and(|own| own.setup == *session.setup())
        };
        let initial_link = match (scenario.filter(is_own), session.followed()) {
            (Some(scenario), _) => Link::of_scenario(lab, scenario),
            (None, Some(script)) => Link::of_script(script, None),
            (None, None) => Link::new(session.setup().clone()),
        };

        // A story's run has its sentences only as a part of the story.
        let moment_link = self.controller.link(side);
        let is_in_story =
            moment_link.stop().is_some() || self.controller.followed_story().is_some();
        let story_link = is_in_story.then(|| Link::of_stop(lab, 0));

        let theme = ctx.props().settings.theme;
        let window = self.controller.playback().pace.window_start;
        ShareData {
            moment_link,
            full_link: story_link
                .clone()
                .unwrap_or_else(|| Link::of_script(&session.shared(), None)),
            display_options: Look {
                theme: (theme != Theme::Auto).then(|| theme.id().to_string()),
                speed: (self.controller.has_automatic_speed() != Some(true))
                    .then(|| SPEEDS[self.controller.playback().pace.speed]),
                view: self.is_side_panel_visible().then(|| self.panels.tab.id().to_string()),
            },
            setup: session.setup().clone(),
            window: (window, window + self.controller.playback().pace.diagram_span()),
            initial_link: story_link.unwrap_or(initial_link),
            title: match scenario {
                Some(scenario) => tr!(
                    "{label}: {value}",
                    label = translate(lab.title),
                    value = translate(scenario.title)
                ),
                None => translate(lab.title).to_string(),
            },
            dispatch: self.dispatch(side),
        }
    }
}
