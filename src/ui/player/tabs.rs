//! The tabs over the panels.

use yew::prelude::{Callback, Html, KeyboardEvent, MouseEvent, classes, html};

use crate::browser;
use crate::parts::{Icon, icon_button};
use crate::piece::Piece;
use crate::state::{Msg, Show, Tab};

#[derive(PartialEq)]
pub struct Tabs {
    pub chosen: Tab,
    /// Whether they stand beside the stage, where they can be closed, and not in a dialog.
    pub beside: bool,
    pub dispatch: Callback<Msg>,
}

impl Piece for Tabs {
    fn html(&self) -> Html {
        let toggle = self.dispatch.reform(|_: MouseEvent| Msg::Show(Show::ToggleSide));
        html! {
            <div class="tabs">
                <div class="tab-list" role="tablist" aria-label="Panels">
                    { for self.tabs().map(|tab| self.tab_button(tab)) }
                </div>
                if self.beside {
                    { icon_button("button square quiet side-close", Icon::Cross, "Close the panels", toggle) }
                }
            </div>
        }
    }
}

impl Tabs {
    /// In a dialog there is no diagram: each run has its own on the page.
    fn tabs(&self) -> impl Iterator<Item = Tab> + use<> {
        let beside = self.beside;
        Tab::ALL.into_iter().filter(move |tab| beside || *tab != Tab::Diagram)
    }

    fn tab_button(&self, tab: Tab) -> Html {
        let chosen = self.chosen == tab;
        let onclick = self.dispatch.reform(move |_: MouseEvent| Msg::Show(Show::Tab(tab)));
        let dispatch = self.dispatch.clone();
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            let by = match event.key().as_str() {
                "ArrowLeft" => -1,
                "ArrowRight" => 1,
                _ => return,
            };
            event.prevent_default();
            let count = Tab::ALL.len() as isize;
            let place = Tab::ALL.iter().position(|&other| other == tab).unwrap_or(0) as isize;
            let mut others =
                (1..count).map(|far| Tab::ALL[(place + far * by).rem_euclid(count) as usize]);
            // A tab that is not to be seen cannot have the focus.
            let next = others.find(|next| {
                let tab = browser::find(&format!("#tab-{}", next.id()));
                tab.is_some_and(|tab| browser::focus_again(&tab))
            });
            next.into_iter().for_each(|next| dispatch.emit(Msg::Show(Show::Tab(next))));
        });
        html! {
            <button type="button" role="tab" id={format!("tab-{}", tab.id())} class={classes!("tab", format!("tab-{}", tab.id()))}
                aria-selected={chosen.to_string()} aria-controls="panel" {onclick} {onkeydown}
                tabindex={if chosen { "0" } else { "-1" }}>{ tab.word() }</button>
        }
    }
}
