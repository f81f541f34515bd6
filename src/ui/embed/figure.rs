//! A small figure in a frame. It plays while it is visible, and has none of the player's panels, keys or downloads.

mod requests;
mod scrubber;
mod view;

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_render::AnimationFrame;
use yew::prelude::{AttrValue, Callback, Component, Context, Html, Properties};

use faultline_controller::{HostMessage, PacedHeadline, Shared};
use faultline_course::block::Block;
use faultline_course::figure::Figure;
use faultline_picture::height_range;
use faultline_play::share::embed::Public;
use faultline_sim::{Span, Time};

use super::channel::{self, Channel};

use crate::browser::{self, VisibilityObserver};
use crate::player::RunView;
use crate::settings::{Settings, Theme};
use crate::state::{BrowserEvent, Msg, SPEEDS};

/// Maximum real time by which one animation frame advances the run, in milliseconds.
const FRAME_MAX_MS: f64 = 100.0;
/// Interval between renders of a ring in which no event occurs, in milliseconds.
const IDLE_RENDER_INTERVAL_MS: f64 = 125.0;
/// Real time for which a loop shows its last picture, in milliseconds.
const LOOP_REST_MS: f64 = 2_000.0;
/// Real time for which the reason for a rejected action replaces the caption, in milliseconds.
const REJECTION_MS: f64 = 4_000.0;

#[derive(PartialEq, Properties)]
pub struct FigureProps {
    pub block: Rc<Block>,
    /// The started figure, which the component takes when it is created.
    pub figure: Shared<RefCell<Option<Figure>>>,
}

pub struct FigurePage {
    figure: Figure,
    view: RunView,
    headline: PacedHeadline,
    channel: Channel,
    /// The address of the run in the lab.
    link: AttrValue,
    /// Whether playback is on. Time advances only while the figure is also visible.
    is_playing: bool,
    is_visible: bool,
    /// The least and the ideal height of the picture over the whole run, in pixels.
    heights: (f64, f64),
    /// The reason why the reader's last action was rejected, and the timestamp until which it is shown.
    rejection: Option<(String, f64)>,
    /// Real time since the run ended, in milliseconds.
    rested_ms: f64,
    last_frame_at: Option<f64>,
    rendered_at: f64,
    animation_frame: Option<AnimationFrame>,
    dispatch: Callback<Msg>,
    _visibility_observer: Option<VisibilityObserver>,
    _host_listener: EventListener,
}

pub enum FigureMsg {
    Frame(f64),
    Visibility(bool),
    Resized(f64, f64),
    TogglePlayback,
    /// Pauses at this time.
    Scrub(Time),
    /// The reader is about to follow the link to the lab, which must lead to this moment.
    UpdateLink,
    Reset,
    /// Performs actions in script syntax.
    Act(String),
    FromHost(HostMessage),
}

impl Component for FigurePage {
    type Message = FigureMsg;
    type Properties = FigureProps;

    fn create(ctx: &Context<FigurePage>) -> FigurePage {
        let FigureProps { block, figure } = ctx.props();
        let figure = figure.borrow_mut().take().expect("each page gets its own figure");
        let embed = block.embed();
        let theme = Theme::from_id(embed.theme.word()).unwrap_or(Theme::Auto);
        Settings { theme, motion: embed.motion, ..Settings::defaults() }.apply();

        let on_visibility = ctx.link().callback(FigureMsg::Visibility);
        let on_message = ctx.link().callback(FigureMsg::FromHost);
        let mut page = FigurePage {
            view: RunView::new(&figure.session),
            headline: PacedHeadline::new(&figure.session, &figure.session.scene()),
            link: address_in_lab(&figure),
            figure,
            channel: Channel::new(embed.origin, embed.id.unwrap_or_default()),
            is_playing: block.option("play") != Some("0") && !browser::prefers_reduced_motion(),
            is_visible: false,
            heights: (0.0, 0.0),
            rejection: None,
            rested_ms: 0.0,
            last_frame_at: None,
            rendered_at: 0.0,
            animation_frame: None,
            dispatch: ctx.link().batch_callback(|msg: Msg| match msg {
                Msg::Browser(BrowserEvent::StageResized(width, height)) => {
                    Some(FigureMsg::Resized(width, height))
                }
                _ => None,
            }),
            _visibility_observer: VisibilityObserver::new(&browser::body(), move |is_visible| {
                on_visibility.emit(is_visible)
            }),
            _host_listener: channel::listen_to_parent(move |message| on_message.emit(message)),
        };
        page.update_view();
        page
    }

    fn update(&mut self, ctx: &Context<FigurePage>, msg: FigureMsg) -> bool {
        let mut needs_render = true;
        match msg {
            FigureMsg::Frame(now) => {
                self.animation_frame = None;
                needs_render = self.advance(now);
            }
            FigureMsg::Visibility(is_visible) => self.is_visible = is_visible,
            FigureMsg::Resized(width, height) => needs_render = self.resize(width, height),
            FigureMsg::TogglePlayback => self.set_playing(!self.is_playing),
            FigureMsg::Scrub(time) => {
                self.figure.scrub(time);
                self.is_playing = false;
            }
            FigureMsg::UpdateLink => self.link = address_in_lab(&self.figure),
            FigureMsg::Reset => self.reset(),
            // The figure itself shows why an action was rejected.
            FigureMsg::Act(actions) => drop(self.act(&actions)),
            FigureMsg::FromHost(message) => self.handle_host_message(&message),
        }

        if !self.is_running() {
            self.animation_frame = None;
            self.last_frame_at = None;
        } else if self.animation_frame.is_none() {
            let on_frame = ctx.link().callback(FigureMsg::Frame);
            let request = gloo_render::request_animation_frame(move |now| on_frame.emit(now));
            self.animation_frame = Some(request);
        }

        if needs_render {
            self.update_view();
        } else {
            self.view.paint(self.figure.session.clock(), self.is_running());
        }
        needs_render
    }

    fn view(&self, ctx: &Context<FigurePage>) -> Html {
        self.render(ctx)
    }

    fn rendered(&mut self, _ctx: &Context<FigurePage>, is_first: bool) {
        self.view.attach_to_dom(0, self.dispatch.clone());
        self.view.paint(self.figure.session.clock(), self.is_running());

        // A browser reports no resizes to a frame that is out of view.
        if !self.is_visible
            && let Some(stage) = self.view.node_refs.0.cast::<web_sys::Element>()
        {
            let (width, height) = browser::client_size(&stage);
            self.dispatch.emit(Msg::Browser(BrowserEvent::StageResized(width, height)));
        }

        if is_first {
            let version = env!("CARGO_PKG_VERSION");
            let lab = self.figure.session.lab().id;
            self.channel.broadcast(Public::Ready { version, lab });
        }
    }
}

fn address_in_lab(figure: &Figure) -> AttrValue {
    format!("#{}", figure.link().hash()).into()
}

impl FigurePage {
    fn is_running(&self) -> bool {
        self.is_playing && self.is_visible
    }

    fn set_playing(&mut self, is_playing: bool) {
        if is_playing && self.figure.has_ended() {
            self.figure.restart();
        }
        self.is_playing = is_playing;
    }

    fn reset(&mut self) {
        self.figure.reset();
        self.rejection = None;
    }

    /// Performs the reader's actions, and plays to show their effect.
    fn act(&mut self, actions: &str) -> Result<(), String> {
        let result = self.figure.act(actions);
        self.rejection = result.clone().err().map(|why| (why, browser::now_ms() + REJECTION_MS));
        self.is_playing |= result.is_ok();
        self.headline.allow_next();
        result
    }

    /// Advances the run to the animation frame at `now`. Returns whether the figure needs rendering.
    fn advance(&mut self, now: f64) -> bool {
        let elapsed = now - self.last_frame_at.replace(now).unwrap_or(now);
        let elapsed = elapsed.clamp(0.0, FRAME_MAX_MS);
        self.rejection.take_if(|(_, until)| *until < now);
        if self.figure.has_ended() {
            self.rested_ms += elapsed;
            if self.rested_ms >= LOOP_REST_MS {
                self.figure.restart();
            }
            return !self.figure.has_ended();
        }

        self.rested_ms = 0.0;
        let before = self.figure.session.position();
        self.figure.advance(Span((self.figure.speed.us() as f64 * elapsed / 1_000.0) as u64));
        self.is_playing = self.figure.is_looping || !self.figure.has_ended();

        let needs_render = self.view.picture.is_some()
            || self.figure.has_ended()
            || (self.figure.session.position() != before && self.view.flows.is_none())
            || now - self.rendered_at >= IDLE_RENDER_INTERVAL_MS;
        if needs_render {
            self.rendered_at = now;
        }
        needs_render
    }

    /// Fits the picture to the whole run, so that it keeps its size while it plays. Returns whether the size changed.
    fn resize(&mut self, width: f64, height: f64) -> bool {
        let has_new_width = !self.view.measured.0 || self.view.stage_size.0 != width;
        if !self.view.resize_stage((width, height)) {
            return false;
        }
        if self.view.picture.take().is_none() {
            return true;
        }

        let lab = self.figure.session.lab();
        let unit = browser::drawing_scale();
        if has_new_width {
            let heights =
                self.figure.preview.iter().map(|scene| height_range(lab, scene, width / unit));
            self.heights = heights.fold((0.0, 0.0), |most: (f64, f64), (least, ideal)| {
                (most.0.max(least * unit), most.1.max(ideal * unit))
            });
        }

        // A picture keeps the smallest scale that it has needed so far.
        for scene in self.figure.preview.iter().step_by(2) {
            self.view.show_scene(lab, scene.clone());
        }
        true
    }

    fn update_view(&mut self) {
        let scene = self.figure.sample();
        self.view.show_scene(self.figure.session.lab(), scene);
        if let Some(picture) = self.view.picture.as_ref()
            && self.view.measured.0
        {
            // The reader's actions can lead to a taller picture than the script does.
            self.heights.0 = self.heights.0.max(picture.needed_height * browser::drawing_scale());
        }

        if self.view.picture.is_none() && self.figure.has_picture() {
            let speed = SPEEDS.partition_point(|speed| *speed < self.figure.speed);
            self.view.show_traces(&mut self.figure.session, speed.min(SPEEDS.len() - 1));
        }
        if self.figure.has_lamps {
            self.view.panel_data.update_presses(&self.figure.session);
            self.view.panel_data.update_faults(&self.figure.session, &self.view.scene);
        }

        if self.figure.is_changed() {
            let is_playing = self.is_playing && !self.figure.has_ended();
            self.headline.follow(
                &self.figure.session,
                &self.view.scene,
                is_playing,
                browser::now_ms(),
            );
        }

        self.channel.report_values(&self.figure.session);
    }
}
