//! The seam between the player and whoever leads it: the page of somebody else in whose frame it may stand, or a
//! lesson.

use std::cell::Cell;
use std::rc::Rc;

use yew::prelude::Callback;

use faultline_play::{Forbids, Session};

use super::browser;
use super::state::{Heard, Layout, Msg, Tab};

/// Whoever has the page in a frame, or leads a learner through the run. Nobody, in a lab of its own.
pub trait Host {
    /// The player is there: what it can be told, and its session, which may be sent to another place.
    fn begins(&self, player: Callback<Msg>, session: &mut Session);

    /// What a message of the host asks of the player, to be done in this order. What it asks of the session
    /// alone is answered at once.
    fn hear(&self, heard: &Heard, session: &mut Session) -> Vec<Msg>;

    /// Something was done, or time has passed: the host is told what it wants to know.
    fn after(&self, session: &mut Session, playing: bool);

    /// Whether the panels lie over the stage when they are asked for, in a frame of this kind.
    fn has_drawer(&self, layout: Layout) -> bool;

    /// Whether the frame has this panel.
    fn has_tab(&self, tab: Tab) -> bool;

    /// Whether its inspector tells of what is selected.
    fn inspects(&self) -> bool;

    /// What may not be done to the runs in the frame.
    fn forbids(&self) -> Forbids;

    /// Offers the host a program that the learner wants to run. True if the host takes care of it.
    fn takes_program(&self, _text: &str) -> bool {
        false
    }

    /// Whether the captions of the script stand elsewhere, as on the card of a lesson.
    fn tells_story(&self) -> bool {
        false
    }

    /// The layout where there is room for this one.
    fn layout(&self, fitting: Layout) -> Layout {
        fitting
    }
}

/// A host, compared by identity.
#[derive(Clone)]
pub struct HostRef(pub Rc<dyn Host>);

impl PartialEq for HostRef {
    fn eq(&self, other: &HostRef) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

thread_local! {
    /// What leads to another place in the same frame.
    static GO: Cell<Option<fn(&str)>> = const { Cell::new(None) };
}

/// From now on, [`go`] stays in the frame.
pub fn stay_in_frame(go: fn(&str)) {
    GO.set(Some(go));
}

/// Goes to another place, as a menu or a dialog of the page asks. What stands in somebody else's page stays in
/// its frame.
pub fn go(place: &str) {
    let framed = browser::hash().starts_with("/embed/");
    match GO.get().filter(|_| framed) {
        Some(go) => go(place),
        None => browser::go(place),
    }
}
