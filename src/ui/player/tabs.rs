//! The tab list of the panels.

use yew::prelude::{Callback, Html, KeyboardEvent, MouseEvent, Properties, component, html};

use faultline_sim::tr;

use crate::browser;
use crate::state::{Msg, PanelMsg, Tab};
use crate::widgets::filter_map_callback;

/// Properties of [`Tabs`].
#[derive(PartialEq, Properties)]
pub struct TabsProps {
    pub tabs: Vec<Tab>,
    pub selected: Tab,
    pub dispatch: Callback<Msg>,
}

/// The tab list of the panels.
#[component]
pub fn Tabs(props: &TabsProps) -> Html {
    let tabs = props.tabs.iter().enumerate().map(|(index, tab)| props.render_tab(index, *tab));
    html! { <div class="tab-list" role="tablist" aria-label={tr!("Look inside")}>{ for tabs }</div> }
}

impl TabsProps {
    fn render_tab(&self, index: usize, tab: Tab) -> Html {
        let is_selected = self.selected == tab;
        let count = self.tabs.len();
        let onclick =
            self.dispatch.reform(move |_: MouseEvent| Msg::Panel(PanelMsg::SelectTab(tab)));
        let before = self.tabs[(index + count - 1) % count];

        let after = self.tabs[(index + 1) % count];
        let onkeydown = filter_map_callback(&self.dispatch, move |event: KeyboardEvent| {
            let next = match event.key().as_str() {
                "ArrowLeft" => before,
                "ArrowRight" => after,
                _ => return None,
            };
            event.prevent_default();
            browser::focus(&format!("#tab-{}", next.id()));
            Some(Msg::Panel(PanelMsg::SelectTab(next)))
        });

        html! {
            <button type="button" role="tab" id={format!("tab-{}", tab.id())} class="tab" aria-controls="panel"
                aria-selected={is_selected.to_string()} tabindex={if is_selected { "0" } else { "-1" }}
                {onclick}
                {onkeydown}>
                { tab.label() }
            </button>
        }
    }
}
