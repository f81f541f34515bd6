//! The chunk with the panels, the dialogs and the manual network, which are initially hidden and so load after the lab.

use yew::prelude::{Callback, Context, Html, Properties, component, html, use_effect_with};

use faultline_play::Session;

use crate::chunk::{AnyChunk, chunk, lazy_view, loading_view};
use crate::state::{BrowserEvent, Dialog, Msg};

use super::Player;
use super::panel_data::{PanelData, PanelNeeds};

#[derive(Clone, Copy)]
pub struct LazyViews {
    pub update_open_panels: fn(&mut PanelData, &mut Session, &PanelNeeds),
    pub panel: fn(&Player, usize) -> Html,
    pub dialog: fn(&Player, &Context<Player>, Dialog) -> Html,
    pub diagram: fn(&Player) -> Html,
    pub move_track: fn(&Player) -> Html,
    pub move_controls: fn(&Player) -> Html,
    pub network_line: fn(&Player) -> Html,
}

chunk! {
    pub INSIDE: LazyViews = LazyViews {
        update_open_panels: PanelData::update_open_panels,
        panel: Player::render_open_panel,
        dialog: Player::dialog_body,
        diagram: Player::diagram_region,
        move_track: Player::render_move_track,
        move_controls: Player::render_move_controls,
        network_line: Player::render_network_line,
    }, in inside
}

impl Player {
    /// Calls `draw` with the lazily loaded views, or shows a loading indicator until they are available.
    pub fn with_lazy_views(&self, draw: impl FnOnce(LazyViews) -> Html) -> Html {
        if INSIDE.is_loaded() {
            return draw(INSIDE.get());
        }
        let dispatch = self.dispatch(0);
        lazy_view(vec![&INSIDE], move || html! { <ChunkLoaded dispatch={dispatch.clone()} /> })
    }
}

#[derive(Properties, PartialEq)]
struct ChunkLoadedProps {
    dispatch: Callback<Msg>,
}

/// Makes the player render again once the chunk has loaded.
#[component]
fn ChunkLoaded(props: &ChunkLoadedProps) -> Html {
    use_effect_with(props.dispatch.clone(), |dispatch| {
        dispatch.emit(Msg::Browser(BrowserEvent::PanelsLoaded))
    });
    loading_view()
}
