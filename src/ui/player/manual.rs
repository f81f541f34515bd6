//! The manual network: the views that only this mode has.

use yew::prelude::{Html, html};

use faultline_sim::{Input, MsgId, tr, trn};

use crate::chunk::AnyChunk;
use crate::dock::WaitingControls;
use crate::timeline::MoveTrack;

use super::Player;
use super::lazy::{INSIDE, LazyViews};

impl Player {
    /// Renders a view if the selected run's network is manual, and the view has loaded.
    pub fn manual_view(&self, view: fn(LazyViews) -> fn(&Player) -> Html) -> Option<Html> {
        let is_manual = self.session(self.controller.selection().selected_run).is_network_manual();
        (is_manual && INSIDE.is_loaded()).then(|| view(INSIDE.get())(self))
    }

    pub fn render_move_track(&self) -> Html {
        html! { <MoveTrack clock={self.clock.clone()} markers={self.timeline_markers()} /> }
    }

    pub fn render_move_controls(&self) -> Html {
        let side = self.controller.selection().selected_run;
        let session = self.session(side);
        let scene = &*self.views[side].scene;
        WaitingControls { session, scene, dispatch: self.dispatch(side) }.render()
    }

    /// Renders the line below the headline. It suggests only moves that are allowed.
    pub fn render_network_line(&self) -> Html {
        let session = self.session(0);
        let scene = &self.views[0].scene;
        let may_fire = scene.waiting_timers().iter().any(|timer| session.permits(&timer.fire()));
        let [may_deliver, may_drop] =
            [Input::Hurry, Input::Drop].map(|input| session.permits(&input(MsgId(1))));
        let state = match (scene.waiting_messages().count(), may_deliver, may_drop) {
            (0, true, _) if session.next_at().is_some() && self.controller.guidance().is_none() => {
                tr!("No message is waiting: press Play or Step to see the next move.").into()
            }
            (0, ..) if may_fire => {
                tr!("No message is waiting: fire a timer in the “Waiting” list.").into()
            }
            (0, ..) => tr!("No message is waiting.").into(),
            (count, true, true) => trn!(
                count,
                "One message is waiting: deliver it, or drop it.",
                "{count} messages are waiting: deliver them in any order, or drop them."
            ),
            (count, true, false) => trn!(
                count,
                "One message is waiting: select it to deliver it.",
                "{count} messages are waiting: select one to deliver it."
            ),
            (count, false, _) => {
                trn!(count, "One message is waiting.", "{count} messages are waiting.")
            }
        };

        html! { <p class="network-line">if may_deliver { { tr!("You are the network.") }{ " " } }{ state }</p> }
    }
}
