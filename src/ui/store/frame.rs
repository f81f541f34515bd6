//! The work in an embedded task whose host page keeps it, as one short string.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_course::lesson::SavedState;
use faultline_course::store::Store;
use faultline_play::share::embed::messages::{Progress, ProgressScore};

use crate::browser;
use crate::route::{is_framed, is_task, query_param};

thread_local! {
    /// The storage, initialized from the URL's `state` parameter.
    static STATE: Rc<RefCell<SavedState>> = Rc::new(RefCell::new(
        query_param("state").and_then(|text| SavedState::decode(&text)).unwrap_or_default(),
    ));
}

/// Returns whether this is a task whose host page decides what is kept, and knows the learner. Any other frame uses the
/// browser's store, as a link does.
pub fn is_hosted() -> bool {
    let has_host = || query_param("origin").or_else(|| query_param("state")).is_some();
    is_framed() && is_task() && (has_host() || is_forgetful())
}

fn is_forgetful() -> bool {
    query_param("remember").as_deref() == Some("off")
}

/// Returns whether the host is told of the work, and keeps it.
pub(super) fn is_kept() -> bool {
    query_param("origin").is_some() && !is_forgetful()
}

pub(super) fn open() -> Store {
    Store::for_one_learner(Box::new(STATE.with(Rc::clone)))
}

/// Returns the origin to which a hosted task reports.
pub fn host_origin() -> Option<String> {
    query_param("origin").filter(|_| is_hosted())
}

/// Posts the state and the score to the host, if there is one.
pub fn report(score: Option<ProgressScore>) {
    let Some(origin) = host_origin() else { return };
    let message = Progress { state: STATE.with(|it| it.borrow().encode()), score }.write();
    if let (Ok(message), Ok(Some(parent))) =
        (js_sys::JSON::parse(&message), browser::window().parent())
    {
        // Fails only if the origin is malformed.
        let _ = parent.post_message(&message, &origin);
    }
}
