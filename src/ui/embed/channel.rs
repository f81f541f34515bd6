//! The `postMessage` channel to the host page.

use std::cell::RefCell;

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::MessageEvent;

use faultline_controller::HostMessage;
use faultline_course::lesson::Spotlight;
use faultline_course::prose::Prose;
use faultline_play::Session;
use faultline_play::share::embed::messages::{NAMESPACE, Public, Topic};

use crate::browser;

/// The reason for rejecting a request before the handshake.
pub const HELLO_FIRST: &str = "send `hello` first; the page then replies only to your origin";

/// The connection to the host: its origin and the topics it subscribed to.
pub struct Channel {
    /// The only origin allowed to send requests, if the URL specifies an origin.
    allowed_origin: Option<String>,
    /// The origin that sent `hello`.
    host_origin: RefCell<Option<String>>,
    pub topics: RefCell<Vec<Topic>>,
    /// The frame's id, included in outgoing messages.
    frame_id: String,
    prose: RefCell<Prose>,
}

impl Channel {
    pub fn new(allowed_origin: Option<String>, name: String) -> Channel {
        Channel {
            allowed_origin,
            host_origin: RefCell::new(None),
            topics: RefCell::new(Vec::new()),
            frame_id: name,
            prose: RefCell::default(),
        }
    }

    /// Returns whether this channel has the given origin restriction and frame id, and so can be reused.
    pub fn has_config(&self, allowed_origin: Option<&str>, name: &str) -> bool {
        self.allowed_origin.as_deref() == allowed_origin && self.frame_id == name
    }

    /// Returns whether to accept messages from `origin`. If the URL specifies an origin, only that origin is allowed.
    /// Otherwise, the first origin to send `hello` becomes the only allowed origin.
    pub fn accepts_origin(&self, origin: &str) -> bool {
        let host = self.host_origin.borrow();
        self.allowed_origin.as_deref().or(host.as_deref()).is_none_or(|known| known == origin)
    }

    /// Records `origin`, which has sent `hello`, as the host's origin.
    pub fn set_host_origin(&self, origin: &str) {
        *self.host_origin.borrow_mut() = Some(origin.to_string());
    }

    pub fn has_host(&self) -> bool {
        self.host_origin.borrow().is_some()
    }

    pub fn wants_steps(&self) -> bool {
        let topics = self.topics.borrow();
        topics.contains(&Topic::Event) || topics.contains(&Topic::Stage)
    }

    /// Sends a public message to the parent, whatever its origin.
    pub fn broadcast(&self, public: Public) {
        post_to_parent(&public.write(&self.frame_id), "*");
    }

    /// Returns the frame's id.
    pub fn frame_id(&self) -> &str {
        &self.frame_id
    }

    /// Answers the host's `watch` or `spotlight` request. Returns false for any other message.
    pub fn answer_prose(&self, message: &HostMessage) -> bool {
        if !self.has_host() {
            return false;
        }
        let Some(answer) = self.prose.borrow_mut().answer(&message.text) else { return false };
        reply(&answer, &message.origin);
        true
    }

    /// Sends the values that the host watches, if any has changed.
    pub fn report_values(&self, session: &Session) {
        if let Some(message) = self.prose.borrow_mut().report(session, &self.frame_id) {
            self.send_to_host(&message);
        }
    }

    /// Returns the parts that the host highlights.
    pub fn spotlight(&self, session: &Session) -> Spotlight {
        self.prose.borrow().spotlight(session)
    }

    /// Sends a JSON message to the host. Does nothing before `hello`.
    pub fn send_to_host(&self, text: &str) {
        if let Some(host) = &*self.host_origin.borrow() {
            reply(text, host);
        }
    }
}

/// Sends a JSON reply to the origin of a request.
pub fn reply(text: &str, origin: &str) {
    // An opaque origin, such as a local file or a sandboxed page, can only be addressed with `*`.
    post_to_parent(text, if origin == "null" { "*" } else { origin });
}

/// Posts a JSON message to the parent window, if its origin matches `target`.
fn post_to_parent(text: &str, target: &str) {
    let Ok(message) = js_sys::JSON::parse(text) else { return };
    if let Some(parent) = parent_window() {
        // Ignore errors: if the host's origin has changed, the message should not be delivered.
        let _ = parent.post_message(&message, target);
    }
}

/// Returns the parent window, if the page is in a frame.
fn parent_window() -> Option<web_sys::Window> {
    let window = browser::window();
    let parent = window.parent().ok()??;
    (!js_sys::Object::is(&parent, &window)).then_some(parent)
}

/// Returns the focus to the parent window.
pub fn focus_parent() {
    let focused = browser::focused_element()
        .and_then(|element| element.dyn_into::<web_sys::HtmlElement>().ok());
    // Both calls may fail harmlessly: there may be no focused element, and the parent may refuse the focus.
    let _ = focused.map(|element| element.blur());
    let _ = parent_window().map(|parent| parent.focus());
}

/// Listens for messages from the parent window that mention Faultline's namespace. The caller validates them.
pub fn listen_to_parent(on_message: impl Fn(HostMessage) + 'static) -> EventListener {
    EventListener::new(&browser::window(), "message", move |event| {
        let Some(event) = event.dyn_ref::<MessageEvent>() else { return };
        let from_parent = parent_window().is_some_and(|parent| {
            event.source().is_some_and(|source| js_sys::Object::is(&source, &parent))
        });

        let text = js_sys::JSON::stringify(&event.data()).ok().and_then(|text| text.as_string());
        if from_parent
            && let Some(text) = text
            && text.contains(NAMESPACE)
        {
            on_message(HostMessage { text, origin: event.origin() });
        }
    })
}
