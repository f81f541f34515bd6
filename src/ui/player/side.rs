//! The panels beside the stage, and what each is given.

use yew::prelude::{Html, html};

use faultline_kit::VariantKind;

use crate::panels::{Log, Overview, Rules, Script, Selected, Why};
use crate::piece::piece;
use crate::state::Tab;

use super::Player;
use super::tabs::Tabs;

impl Player {
    pub fn side(&self) -> Html {
        let tab = self.panels.tab;
        html! {
            <aside class="side" id="region-side" tabindex="-1" aria-label="Panels">
                { piece(Tabs { chosen: tab, beside: true, dispatch: self.dispatch(0) }) }
                // Each panel begins at its top: with another key it is another element.
                <div key={tab.id()} class="panel" role="tabpanel" id="panel" tabindex="0" aria-labelledby={format!("tab-{}", tab.id())}>
                    if self.sees_side() { { self.panel(0) } }
                </div>
            </aside>
        }
    }

    /// The panel that is open, as it is for one of the runs.
    pub fn panel(&self, side: usize) -> Html {
        let reading = &self.views[side].reading;
        let inspects = self.host.as_ref().is_none_or(|host| host.0.inspects())
            && Selected::has(&reading.scene, self.choice.selection_in(side));
        match self.panels.tab {
            Tab::Diagram | Tab::Inspector if !inspects => piece(Overview {
                scene: reading.scene.clone(),
                metrics: reading.metrics.clone(),
                lab: self.session(side).lab(),
                dispatch: self.dispatch(side),
            }),
            _ => self.asked_panel(side),
        }
    }

    /// Any panel but the overview.
    pub fn asked_panel(&self, side: usize) -> Html {
        let dispatch = self.dispatch(side);
        let session = self.session(side);
        let reading = &self.views[side].reading;
        match self.panels.tab {
            Tab::Diagram | Tab::Inspector => piece(Selected {
                scene: reading.scene.clone(),
                selection: self.choice.selection_in(side),
                lab: session.lab(),
                dispatch,
            }),
            Tab::Rules => piece(Rules {
                lab: session.lab(),
                fired: reading.fired.clone(),
                clock: reading.scene.time,
                event: reading.told.clone(),
                form: self.panels.rules_as,
                printed: session.setup().variant().kind == VariantKind::AsPrinted,
                sources: self.panels.sources.clone(),
                dispatch,
            }),
            Tab::Log => piece(Log {
                rows: reading.log.clone(),
                filter: self.panels.filter.clone(),
                searching: reading.is_searching,
                nodes: reading.scene.nodes.iter().map(|node| node.id).collect(),
                lit: self.choice.lit_in(side),
                event: reading.told.clone(),
                dispatch,
            }),
            Tab::Why => piece(Why {
                chain: reading.why.clone(),
                position: session.position(),
                chosen: self.panels.why_of.is_some(),
                dispatch,
            }),
            Tab::Script => piece(Script { script: reading.script.clone(), dispatch }),
        }
    }
}
