//! "Look inside": the tabbed panels next to the stage.

use yew::prelude::{Html, classes, html};

use faultline_kit::VariantKind;
use faultline_play::analysis::compare::Move;
use faultline_sim::{msg, tr};

use crate::diagram::SequenceView;
use crate::panels::{
    Charts, LastRule, Log, Overview, Rules, Script, SelectionDetails, SelectionDetailsProps, Why,
};
use crate::state::{Msg, PanelMsg, PlaybackMsg, Tab};
use crate::widgets::Icon;
use crate::widgets::menu::{render_switch, segmented_control};

use super::Player;
use super::tabs::Tabs;

impl Player {
    pub fn side_panel(&self) -> Html {
        let tab = self.panels.tab;
        let tabs: Vec<_> = Tab::ALL.into_iter().filter(|tab| self.has_tab(*tab)).collect();
        let event_button = |to: Move, class: &'static str, icon: Icon, label: &str| {
            let onclick = self.dispatch(0).reform(move |_| Msg::from(PlaybackMsg::Navigate(to)));
            html! {
                <button type="button" class={classes!("button", "small", "quiet", class)} {onclick}>
                    { icon.html() }{ label }
                </button>
            }
        };

        html! {
            <aside class="side inspector" id="region-side" tabindex="-1" aria-label={tr!("Look inside")}>
                <Tabs {tabs} selected={tab} dispatch={self.dispatch(0)} />
                // The key recreates the element for each tab, which resets its scroll position.
                <div key={tab.id()} class="panel" role="tabpanel" id="panel" tabindex="0" data-tab={tab.id()}
                    aria-labelledby={format!("tab-{}", tab.id())}>
                    { self.with_lazy_views(|inside| (inside.panel)(self, 0)) }
                </div>
                <div class="panel-tools events">
                    { event_button(Move::Back, "step-back", Icon::Back, tr!("Previous event")) }
                    { event_button(Move::Step, "next-event", Icon::Step, tr!("Next event")) }
                    <span class="spread" />
                    { self.render_nodes_button() }
                </div>
            </aside>
        }
    }

    fn messages_panel(&self) -> Html {
        let view = &self.views[0];
        let show = self.dispatch(0).reform(Msg::Panel);
        let data = &view.panel_data;
        let dispatch = self.dispatch(0);

        html! {
            <>
                <div class="panel-tools">
                    if !self.panels.is_to_scale {
                        { render_switch(
                            tr!("Fold heartbeats"), self.panels.folds_routine_rounds, &show.reform(PanelMsg::FoldRounds)
                        ) }
                    }
                    { segmented_control(
                        tr!("Diagram"),
                        [(false, msg!("In order")), (true, msg!("To scale"))],
                        &self.panels.is_to_scale,
                        &show.reform(PanelMsg::DrawToScale)
                    ) }
                </div>
                if self.panels.is_to_scale {
                    { self.diagram_region() }
                } else {
                    <SequenceView
                        sequence={data.sequence.clone()}
                        scene={data.scene.clone()}
                        event={data.event.clone()}
                        dispatch={dispatch.clone()}
                    />
                    if self.has_tab(Tab::Rules) {
                        <LastRule lab={self.session(0).lab()} event={data.event.clone()} {dispatch} />
                    }
                }
            </>
        }
    }

    /// Renders the open panel for one run.
    pub fn render_open_panel(&self, side: usize) -> Html {
        let dispatch = self.dispatch(side);
        let session = self.session(side);
        let data = &self.views[side].panel_data;
        let selection = self.controller.selection().selection_in(side);
        let lab = session.lab();

        let scene = data.scene.clone();
        match self.panels.tab {
            Tab::Diagram => self.messages_panel(),
            Tab::Inspector if SelectionDetailsProps::has_details(&scene, selection) => {
                html! { <SelectionDetails {scene} {selection} {lab} {dispatch} /> }
            }
            Tab::Inspector => html! {
                <Overview
                    {scene}
                    details={self.controller.display(side).headline.get().more.clone()}
                    history={data.client_history.clone()}
                    {lab}
                    {dispatch}
                />
            },
            Tab::Charts => {
                html! { <Charts metrics={data.metrics.clone()} series={data.metric_series.clone()} /> }
            }
            Tab::Rules => html! {
                <Rules
                    {lab}
                    fired={data.last_firings.clone()}
                    clock={scene.time}
                    event={data.event.clone()}
                    format={self.panels.rules_form}
                    runs_as_printed={session.setup().variant().kind == VariantKind::AsPrinted}
                    variant={session.setup().variant().name}
                    decisions={data.decisions.clone()}
                    sources={self.panels.rule_sources.clone()}
                    {dispatch}
                />
            },
            Tab::Log => html! {
                <Log
                    {lab}
                    rows={data.log.clone()}
                    filter={self.panels.log_filter.clone()}
                    searching={data.is_searching}
                    nodes={scene.nodes.iter().map(|node| node.id).collect::<Vec<_>>()}
                    highlighted_step={self.controller.selection().hovered_step_in(side)}
                    event={data.event.clone()}
                    {dispatch}
                />
            },
            Tab::Why => html! {
                <Why
                    chain={data.causal_chain.clone()}
                    position={session.position()}
                    is_user_selected={self.panels.explained_step.is_some()}
                    {dispatch}
                />
            },
            Tab::Script => html! {
                <Script
                    {lab}
                    script={data.script.clone()}
                    chips={data.markers.clone()}
                    {dispatch}
                />
            },
        }
    }
}
