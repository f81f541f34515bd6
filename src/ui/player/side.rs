//! "Look inside": the tabbed panels next to the stage.

use yew::prelude::{Html, html};

use faultline_kit::VariantKind;

use crate::diagram::SequenceView;
use crate::panels::{
    Charts, LastRule, Log, Overview, Rules, Script, SelectionDetails, SelectionDetailsProps, Why,
};
use crate::state::{Msg, PanelMsg, Tab};
use crate::widgets::menu::{segmented_control, switch};

use super::Player;
use super::tabs::Tabs;

impl Player {
    pub fn side_panel(&self) -> Html {
        let tab = self.panels.tab;
        let tabs: Vec<_> = Tab::ALL.into_iter().filter(|tab| self.has_tab(*tab)).collect();
        html! {
            <aside class="side" id="region-side" tabindex="-1" aria-label="Look inside">
                <Tabs {tabs} chosen={tab} dispatch={self.dispatch(0)} />
                // The key recreates the element for each tab, which resets its scroll position.
                <div key={tab.id()} class="panel" role="tabpanel" id="panel" tabindex="0" data-tab={tab.id()}
                    aria-labelledby={format!("tab-{}", tab.id())}>
                    { self.with_lazy_views(|inside| (inside.panel)(self, 0)) }
                </div>
            </aside>
        }
    }

    fn messages_panel(&self) -> Html {
        let (view, show) = (&self.views[0], self.dispatch(0).reform(Msg::Show));
        let (reading, dispatch) = (&view.panel_data, self.dispatch(0));
        html! {
            <>
                <div class="panel-tools">
                    if !self.panels.is_to_scale {
                        { switch("Fold heartbeats", self.panels.folds_routine_rounds, &show.reform(PanelMsg::Fold)) }
                    }
                    { segmented_control("Diagram", [(false, "In order"), (true, "To scale")], &self.panels.is_to_scale, &show.reform(PanelMsg::ToScale)) }
                </div>
                if self.panels.is_to_scale {
                    { self.diagram_region() }
                } else {
                    <SequenceView
                        sequence={reading.sequence.clone()}
                        scene={reading.scene.clone()}
                        event={reading.event.clone()}
                        dispatch={dispatch.clone()}
                    />
                    if self.has_tab(Tab::Rules) {
                        <LastRule lab={self.session(0).lab()} event={reading.event.clone()} {dispatch} />
                    }
                }
            </>
        }
    }

    /// Renders the open panel for one run.
    pub fn panel(&self, side: usize) -> Html {
        let (dispatch, session) = (self.dispatch(side), self.session(side));
        let (reading, selection, lab) =
            (&self.views[side].panel_data, self.selection_state.selection_in(side), session.lab());
        let scene = reading.scene.clone();
        match self.panels.tab {
            Tab::Diagram => self.messages_panel(),
            Tab::Inspector if SelectionDetailsProps::has_details(&scene, selection) => {
                html! { <SelectionDetails {scene} {selection} {lab} {dispatch} /> }
            }
            Tab::Inspector => html! {
                <Overview
                    {scene}
                    more={self.views[side].headline.more.clone()}
                    {lab}
                    {dispatch}
                />
            },
            Tab::Charts => html! { <Charts {scene} metrics={reading.metrics.clone()} /> },
            Tab::Rules => html! {
                <Rules
                    {lab}
                    fired={reading.fired.clone()}
                    clock={scene.time}
                    event={reading.event.clone()}
                    form={self.panels.rules_form}
                    printed={session.setup().variant().kind == VariantKind::AsPrinted}
                    sources={self.panels.sources.clone()}
                    {dispatch}
                />
            },
            Tab::Log => html! {
                <Log
                    rows={reading.log.clone()}
                    filter={self.panels.filter.clone()}
                    searching={reading.is_searching}
                    nodes={scene.nodes.iter().map(|node| node.id).collect::<Vec<_>>()}
                    lit={self.selection_state.hovered_step_in(side)}
                    event={reading.event.clone()}
                    {dispatch}
                />
            },
            Tab::Why => html! {
                <Why
                    chain={reading.causal_chain.clone()}
                    position={session.position()}
                    chosen={self.panels.explained_step.is_some()}
                    {dispatch}
                />
            },
            Tab::Script => html! {
                <Script
                    {lab}
                    script={reading.script.clone()}
                    chips={reading.chips.clone()}
                    {dispatch}
                />
            },
        }
    }
}
