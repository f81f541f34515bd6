//! What the player shows only when it is asked for: dialogs, and the panels behind the first one. A lab begins
//! without them, and fetches them once it is drawn.

use yew::prelude::{Context, Html};

use faultline::play::Session;

use crate::ui::chunk::{Part, chunk, later};
use crate::ui::state::{Msg, Screen, Sheet};

use super::Player;
use super::reading::{Reading, Wanted};

chunk! {
    pub DIALOGS: Dialogs = Dialogs {
        read: Reading::read_open,
        body: Player::sheet_body,
        panel: Player::asked_panel,
    }, in dialogs
}

#[derive(Clone, Copy)]
pub struct Dialogs {
    /// Reads what they show from a run.
    pub read: fn(&mut Reading, &mut Session, &Wanted),
    /// What stands in a dialog.
    pub body: fn(&Player, &Context<Player>, Sheet) -> Html,
    /// The open panel of one of the runs, unless it is the overview.
    pub panel: fn(&Player, usize) -> Html,
}

impl Player {
    /// Draws a dialog or a panel. Until their code has arrived it shows "Loading…", and then redraws the page.
    pub fn when_fetched(&self, draw: impl FnOnce(Dialogs) -> Html) -> Html {
        if DIALOGS.is_here() {
            return draw(DIALOGS.get());
        }
        let dispatch = self.dispatch(0);
        later(vec![&DIALOGS], move || {
            dispatch.emit(Msg::Screen(Screen::Fetched));
            Html::default()
        })
    }
}
