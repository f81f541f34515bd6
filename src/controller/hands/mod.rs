//! Breaking a run by hand. Each verb and each gesture is a list of ordinary [`Input`]s, as in a script.
//!
//! | module | concern |
//! |---|---|
//! | `verbs`, `row` | the actions on a selection; the place of their row |
//! | `gesture`, `preview` | what a drag on the picture means; how that is shown before the release |
//! | `network` | the sides of a split, and the inputs that change them |

mod gesture;
pub(crate) mod network;
mod preview;
mod row;
mod verbs;

use std::rc::Rc;

use faultline_play::{ActionFilter, Session};
use faultline_sim::Input;

pub use gesture::{Board, Gesture, NetworkChange};
pub use row::place_row;
pub use verbs::{Verb, VerbKind, verbs};

/// What a task or a frame forbids. The default forbids nothing.
#[derive(Clone, Default)]
pub struct Limits(Option<ActionFilter>);

impl Limits {
    /// Returns the limits of a session.
    pub fn of(session: &Session) -> Limits {
        Limits(session.action_filter().cloned())
    }

    /// Returns why some inputs are forbidden, if they are.
    fn refusal(&self, inputs: &[Input]) -> Option<String> {
        self.0.as_ref().and_then(|filter| inputs.iter().find_map(|input| filter(input)))
    }

    /// Returns the first allowed way to make a change, or else the first way. A task allows actions by their words, so
    /// it may allow only one of several that have the same effect.
    fn choose(&self, ways: Vec<Vec<Input>>) -> Vec<Input> {
        let allowed = ways.iter().position(|way| self.refusal(way).is_none());
        ways.into_iter().nth(allowed.unwrap_or_default()).unwrap_or_default()
    }
}

impl PartialEq for Limits {
    fn eq(&self, other: &Limits) -> bool {
        match (&self.0, &other.0) {
            (Some(one), Some(other)) => Rc::ptr_eq(one, other),
            (one, other) => one.is_none() && other.is_none(),
        }
    }
}
