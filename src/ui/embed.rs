//! Embedding: the page inside an iframe, its URL options, and communication with the host page.
//!
//! `assets/frame` does what all kinds of frame share: it reports the height, adopts the host's colours and turns slides.

mod block;
mod channel;
mod figure;
mod protocol;

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlAnchorElement};
use yew::prelude::{Callback, FocusEvent, Html, MouseEvent, PointerEvent, html};

use faultline_controller::{
    Environment, FrameHost, Host, HostMessage, HostMsg, HostOptions, Message, Sender,
};
use faultline_course::lesson::Spotlight;
use faultline_play::share::embed::messages::Grade;
use faultline_play::share::embed::options::{Action, Control, LOCKED, Part};
use faultline_play::share::embed::{Embed, Keys, ParsedOptions, Public, Ui};
use faultline_play::{ActionFilter, ExpectationResult, Recorded, Session};
use faultline_sim::language::translate;
use faultline_sim::{Input, StepIndex, tr};

use super::browser::{self, VisibilityObserver};
use super::chunk::{AnyChunk as _, chunk};
use super::host::{HostRef, PageHost, set_frame_navigator};
use super::player::{self, COMPARE, PlayerUrl};
use super::route::{Query, compare_hash, query_hash};
use super::settings::{Settings, Theme};
use super::share::SHARE;
use super::state::{Msg, NotifyMsg, PanelMsg, PlaybackMsg};
use super::widgets::Icon;

pub use block::BLOCK;
use channel::Channel;

chunk! {
    /// The chunk for embedded pages.
    pub EMBED: EmbedChunk = EmbedChunk { render_lab, render_comparison, open_route }, in embed
}

/// Entry points of the embedding chunk.
#[derive(Clone, Copy)]
pub struct EmbedChunk {
    pub render_lab: fn(PlayerUrl, Settings, Callback<Settings>) -> Html,
    /// Renders an embedded comparison, or returns why it cannot start.
    pub render_comparison: fn(PlayerUrl, Settings, Callback<Settings>) -> Result<Html, String>,
    /// Navigates to another run within the frame. The function is called through this pointer, because a direct call
    /// would link it into the main Wasm file.
    open_route: fn(&str),
}

/// Selector of the regions that handle Escape themselves. While one of them has the focus, the key is not forwarded to
/// the host page.
const ESCAPE_HANDLING_SELECTOR: &str = "[data-stage], [data-plot], [data-chip], [data-dock]";

/// Selector of the links that would navigate the frame away from its run.
const INTERNAL_LINK_SELECTOR: &str = ".frame a[href^='#/']:not([target])";

fn render_lab(at: PlayerUrl, mut settings: Settings, set_settings: Callback<Settings>) -> Html {
    let lab = at.labs[0];
    let query = at.query;
    let mut notices = at.notices;
    let content =
        FrameContent { id: lab.id, title: translate(lab.title).to_string(), is_comparison: false };
    let (frame, options) = Frame::from_query(content, &query, &mut settings);

    notices.extend(options.notices);
    let route = query_hash(lab, &options.rest);
    let at = PlayerUrl { query: options.rest, notices, ..at };
    let page = player::render_lab(at, settings, set_settings, Some(HostRef(frame.clone())));
    frame.render_with_header(&route, page)
}

fn render_comparison(
    at: PlayerUrl,
    mut settings: Settings,
    set_settings: Callback<Settings>,
) -> Result<Html, String> {
    let titles: Vec<&str> = at.labs.iter().map(|lab| translate(lab.title)).collect();
    let id = faultline_kit::catalogue::pair(&at.id)
        .map(|pair| pair.id)
        .or(at.labs.first().map(|lab| lab.id));
    let content =
        FrameContent { id: id.unwrap_or_default(), title: titles.join(" | "), is_comparison: true };
    let (frame, options) = Frame::from_query(content, &at.query, &mut settings);
    let route = compare_hash(&at.id, &options.rest);
    let notices = [at.notices, options.notices].concat();
    let at = PlayerUrl { query: options.rest, notices, ..at };
    let page = (COMPARE.get().open)(at, settings, set_settings, Some(HostRef(frame.clone())))?;
    Ok(frame.render_with_header(&route, page))
}

/// Opens another run in the current frame, on behalf of a menu, a dialog or a link.
fn open_route(route: &str) {
    if let Some(frame) = current_frame() {
        frame.open_route(route);
    }
}

/// Navigates to a route, keeping the given frame options.
fn navigate(embed: &Embed, route: &str) {
    browser::navigate(&embed.around(route));
}

/// Returns whether a frame shows any of these panels.
fn has_any_panel(embed: &Embed, parts: &[Part]) -> bool {
    parts.iter().any(|part| embed.panels.contains(part))
}

/// The panels that are tabs of "Look inside".
const SIDE_PANELS: [Part; 5] = [Part::Space, Part::Rules, Part::State, Part::Log, Part::Metrics];

/// Returns the CSS classes that select the frame's UI level and hide its disabled panels, controls and actions.
fn frame_css_classes(embed: &Embed) -> String {
    let mut classes = format!("frame frame-{}", embed.ui.word());
    if !has_any_panel(embed, &SIDE_PANELS) {
        classes.push_str(" no-side");
    }

    let parts = Part::ALL.iter().filter(|(part, _)| !embed.panels.contains(part));
    let controls = Control::ALL.iter().filter(|(control, _)| !embed.controls.contains(control));
    let actions =
        Action::ALL.iter().filter(|(action, _)| embed.lock || !embed.actions.contains(action));
    for (kind, words) in [
        ("part", parts.map(|(_, word)| *word).collect::<Vec<_>>()),
        ("control", controls.map(|(_, word)| *word).collect()),
        ("action", actions.map(|(_, word)| *word).collect()),
    ] {
        for word in words {
            classes.push_str(&format!(" no-{kind}-{word}"));
        }
    }

    if embed.lock {
        classes.push_str(" locked");
    }
    classes
}

/// The lab or comparison that a frame shows.
#[derive(Clone, Debug, PartialEq)]
struct FrameContent {
    /// The id of the lab or comparison, as used in URLs.
    id: &'static str,
    title: String,
    /// Whether the frame shows a comparison of several runs rather than one lab.
    is_comparison: bool,
}

/// State of an embedded page.
struct Frame {
    options: Embed,
    host: FrameHost,
    /// The theme from the URL, unless the host has since set another theme.
    theme: Cell<Theme>,
    content: FrameContent,
    channel: Rc<Channel>,
    /// Host messages received before the player was ready.
    queued_messages: RefCell<Vec<HostMessage>>,
    player: RefCell<Option<Callback<Msg>>>,
    /// Index of the first step not yet reported to the host.
    first_unreported_step: Cell<StepIndex>,
    /// The expectation results already reported to the host.
    reported_checks: RefCell<Vec<ExpectationResult>>,
    /// The final grade reported to the host, if the script has ended.
    reported_grade: Cell<Option<Grade>>,
    /// Number of actions in the run that did not come from the script.
    action_count: Cell<usize>,
    /// The latest input that the host injected. It is remembered so that it is not reported as an interaction by the
    /// learner.
    last_injected_input: RefCell<Option<Input>>,
    listeners: RefCell<Vec<EventListener>>,
    /// Pauses the frame while it is scrolled out of view, just as playback pauses in a hidden tab.
    visibility_observer: RefCell<Option<VisibilityObserver>>,
    is_visible: Cell<bool>,
}

thread_local! {
    /// The current frame. It is kept when the user navigates within the frame. Its channel to the host is kept even if
    /// the frame's options change, so that the host needs to send `hello` only once.
    static CURRENT_FRAME: RefCell<Option<Rc<Frame>>> = const { RefCell::new(None) };
}

/// Returns the current frame, if the page is embedded.
fn current_frame() -> Option<Rc<Frame>> {
    CURRENT_FRAME.with(|here| here.borrow().clone())
}

impl Frame {
    /// Reads the frame options from `query` and applies them. Returns the frame and the parse result, which includes
    /// the query parameters that are not frame options.
    fn from_query(
        content: FrameContent,
        query: &Query,
        settings: &mut Settings,
    ) -> (Rc<Frame>, ParsedOptions) {
        let options = Embed::read(query);
        let frame = Frame::get_or_create(content, options.embed.clone());
        settings.theme = frame.theme.get();
        settings.character_keys_enabled = frame.options.keys != Keys::Off;
        settings.motion = frame.options.motion;
        settings.apply();
        (frame, options)
    }

    fn get_or_create(content: FrameContent, embed: Embed) -> Rc<Frame> {
        let known = current_frame();
        if let Some(frame) = &known
            && frame.content == content
            && frame.options == embed
        {
            return frame.clone();
        }

        let name = embed.id.clone().unwrap_or_default();
        let same = known.as_ref().filter(|frame| frame.options.theme == embed.theme);
        let theme = same.map(|frame| frame.theme.get()).or(Theme::from_id(embed.theme.word()));
        let channel = known.map(|frame| frame.channel.clone());
        let channel = channel.filter(|channel| channel.has_config(embed.origin.as_deref(), &name));
        let channel = channel.unwrap_or_else(|| Rc::new(Channel::new(embed.origin.clone(), name)));
        let frame = Rc::new(Frame {
            host: FrameHost::new(embed.clone(), content.is_comparison),
            options: embed,
            theme: Cell::new(theme.unwrap_or(Theme::Auto)),
            content,
            channel,
            queued_messages: RefCell::new(Vec::new()),
            player: RefCell::new(None),
            first_unreported_step: Cell::new(0),
            reported_checks: RefCell::new(Vec::new()),
            reported_grade: Cell::new(None),
            action_count: Cell::new(0),
            last_injected_input: RefCell::new(None),
            listeners: RefCell::new(Vec::new()),
            visibility_observer: RefCell::new(None),
            is_visible: Cell::new(true),
        });

        *frame.listeners.borrow_mut() = frame.clone().create_listeners();
        CURRENT_FRAME.with(|here| *here.borrow_mut() = Some(frame.clone()));
        set_frame_navigator(EMBED.get().open_route);
        frame
    }

    /// Wraps a page in the frame's header. `route` is the route that opens the same run outside the frame.
    fn render_with_header(self: &Rc<Frame>, route: &str, page: Html) -> Html {
        let open = format!("#{route}");
        let drawer = self.options.ui != Ui::Full;
        let frame = self.clone();
        let open_drawer = Callback::from(move |_: MouseEvent| {
            frame.send_to_player(Msg::Panel(PanelMsg::ToggleSidePanel))
        });

        // Update the link just before it is followed, so that it includes the user's actions.
        let frame = self.clone();
        let onpointerdown =
            Callback::from(move |event: PointerEvent| frame.update_open_link(&event));
        let frame = self.clone();
        let onfocus = Callback::from(move |event: FocusEvent| frame.update_open_link(&event));
        html! {
            <div class={frame_css_classes(&self.options)}>
                <header class="frame-bar">
                    <strong>{ self.content.title.clone() }</strong>
                    <span class="spread" />
                    if drawer {
                        <button type="button" class="button quiet look-inside" onclick={open_drawer}>
                            { Icon::Panel.html() }{ tr!("Look inside") }
                        </button>
                    }
                    <a class="button quiet" href={open} target="_blank" rel="noopener" {onpointerdown} {onfocus}>
                        { tr!("verb" => "Open") }
                        { " " }
                        { Icon::ExternalLink.html() }
                        <span class="unseen">{ tr!("after the link Open" => "on its own page") }</span>
                    </a>
                </header>
                { page }
            </div>
        }
    }

    /// Points the "Open" link at the run's current state, if the user has changed the run.
    fn update_open_link(&self, event: &Event) {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let link = target.and_then(|target| target.closest("a").ok().flatten());
        let Some(link) = link.filter(|_| !self.content.is_comparison && SHARE.is_loaded()) else {
            return;
        };
        self.send_to_player(Msg::Notify(NotifyMsg::RequestLink(Callback::from(move |moment| {
            let url = format!("#{}", (SHARE.get().route)(&moment));
            // Cannot fail: `href` is a valid attribute name.
            let _ = link.set_attribute("href", &url);
        }))));
    }

    /// Passes a host message to the player, or queues it until the player is ready.
    fn forward_host_message(&self, message: HostMessage) {
        match &*self.player.borrow() {
            Some(page) => page.emit(Msg::Control(HostMsg::Request(message).into())),
            None => self.queued_messages.borrow_mut().push(message),
        }
    }

    fn send_to_player(&self, msg: Msg) {
        if let Some(page) = &*self.player.borrow() {
            page.emit(msg);
        }
    }

    fn create_listeners(self: Rc<Frame>) -> Vec<EventListener> {
        let messages = Rc::downgrade(&self);
        let keys = messages.clone();
        let links = messages.clone();
        let options = EventListenerOptions::enable_prevent_default();

        vec![
            channel::listen_to_parent(move |message| {
                if let Some(frame) = Weak::upgrade(&messages)
                    && frame.channel.accepts_origin(&message.origin)
                {
                    frame.forward_host_message(message);
                }
            }),
            // Runs before the player's key handler, which may move the focus.
            EventListener::new_with_options(
                &browser::document(),
                "keydown",
                options,
                move |event| {
                    let key =
                        event.dyn_ref::<web_sys::KeyboardEvent>().map(crate::remote::key_name);
                    if let (Some(frame), Some(key)) = (Weak::upgrade(&keys), key)
                        && frame.forward_key(&key)
                    {
                        event.stop_immediate_propagation();
                    }
                },
            ),
            EventListener::new_with_options(&browser::document(), "click", options, move |event| {
                if let Some(frame) = Weak::upgrade(&links) {
                    frame.handle_link_click(event);
                }
            }),
        ]
    }

    /// Handles a click on a link. Links to runs open in the frame; all others open in a new tab.
    fn handle_link_click(&self, event: &Event) {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let link = target.and_then(|target| target.closest(INTERNAL_LINK_SELECTOR).ok().flatten());
        let Some(link) = link.and_then(|link| link.dyn_into::<HtmlAnchorElement>().ok()) else {
            return;
        };

        let route = link.hash();
        let route = route.trim_start_matches('#');
        if route.starts_with("/lab/") || route.starts_with("/compare/") {
            event.prevent_default();
            self.open_route(route);
        } else {
            link.set_target("_blank");
        }
    }

    /// Opens another run in this frame, unless the frame is locked.
    fn open_route(&self, route: &str) {
        if self.options.lock {
            return self.send_to_player(Msg::Notify(NotifyMsg::ShowError(LOCKED.to_string())));
        }
        navigate(&Embed { until: None, ..self.options.clone() }, route);
    }

    /// Forwards keys to the host: slide navigation keys, and Escape if nothing in the page handles Escape. Escape also
    /// returns the focus to the host, even if the host does not listen for messages. Returns `true` if the player
    /// should ignore the key.
    fn forward_key(&self, key: &str) -> bool {
        let forwarded = ["PageUp", "PageDown", "b", "B", "."].contains(&key);
        let forwarded = self.options.keys == Keys::Forward && forwarded && !browser::is_typing();
        let leaves = key == "Escape"
            && !browser::dialog_is_open()
            && !browser::focus_is_in(ESCAPE_HANDLING_SELECTOR);

        if forwarded || leaves {
            protocol::report_key(self, key);
        }
        if leaves {
            channel::focus_parent();
        }

        // A key that changes the host's slide must not also step the run.
        forwarded && key.starts_with("Page")
    }
}

impl Host for Frame {
    fn options(&self) -> HostOptions {
        self.host.options()
    }

    fn action_filter(&self) -> ActionFilter {
        self.host.action_filter()
    }

    fn on_start(&self, sender: Sender, session: &mut Session, environment: Environment) {
        self.first_unreported_step.set(0);
        self.reported_checks.take();
        self.reported_grade.set(None);
        self.action_count.set(unscripted_actions(session).count());
        *self.visibility_observer.borrow_mut() =
            browser::document().document_element().and_then(|root| {
                VisibilityObserver::new(&root, |is_visible| {
                    let Some(frame) = current_frame() else { return };
                    frame.is_visible.set(is_visible);
                    if !is_visible {
                        frame.send_to_player(PlaybackMsg::PageHidden.into());
                    }
                })
            });

        self.host.on_start(sender, session, environment);
        let version = env!("CARGO_PKG_VERSION");
        self.channel.broadcast(Public::Ready { version, lab: self.content.id });
        for message in self.queued_messages.take() {
            self.forward_host_message(message);
        }
        protocol::on_start(self);
    }

    fn handle_request(&self, request: &HostMessage, session: &mut Session) -> Vec<Message> {
        protocol::handle_host_message(self, request, session)
    }

    fn on_update(&self, session: &mut Session, playing: bool) {
        protocol::report_changes(self, session);
        if playing && !self.is_visible.get() {
            self.send_to_player(PlaybackMsg::PageHidden.into());
        }
    }
}

impl PageHost for Frame {
    fn behaviour(self: Rc<Self>) -> Rc<dyn Host> {
        self
    }

    fn on_connect(&self, player: Callback<Msg>) {
        *self.player.borrow_mut() = Some(player);
    }

    /// Returns whether the "Look inside" side panel starts open. The URL must explicitly select at least one of its
    /// tabs. In addition, the frame must be wide enough, or the stage must be hidden.
    fn opens_side_panel(&self) -> bool {
        let is_picked = self.options.panels != Embed::of(self.options.ui).panels;
        is_picked
            && has_any_panel(&self.options, &SIDE_PANELS)
            && (browser::viewport_rem().0 >= 45.0 || !has_any_panel(&self.options, &[Part::Stage]))
    }

    fn spotlight(&self, session: &Session) -> Spotlight {
        self.channel.spotlight(session)
    }
}

/// Returns the run's actions that did not come from the script.
fn unscripted_actions(session: &Session) -> impl Iterator<Item = &Recorded> {
    session.inputs().filter(|made| !made.is_scripted())
}
