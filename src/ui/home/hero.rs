//! The top of the front page: five Raft servers and a user, run by the real engine. The visitor can kill and split them.

use gloo_render::AnimationFrame;
use yew::prelude::*;

use faultline_controller::{Message, PacedHeadline};
use faultline_kit::{Lab, Setup};
use faultline_play::{Halt, Session};
use faultline_sim::{Condition, Input, Span, Time, tr};

use crate::browser::{self, VisibilityObserver};
use crate::chunk::AnyChunk;
use crate::labs;
use crate::pictures::Hands;
use crate::player::{RunView, ViewOptions};
use crate::route::{find_listing, lab_hash};
use crate::stage::{RingStage, RingStageProps};
use crate::state::{BrowserEvent, Edit, Msg, SPEEDS, Selection};
use crate::widgets::{Icon, apply_on_click};

/// Id of the lab that the demo runs.
pub const LAB: &str = "raft";

/// Playback speed, as an index into [`SPEEDS`]: ten times slower than real time.
const SPEED_INDEX: usize = 6;

/// Initial simulated time, by which the cluster has a leader.
const START_TIME: Time = Time(400_000);

/// The user's mean time between two requests. It is shorter than an election, so that the user has to wait for one.
const THINK_MS: u64 = 40;

/// Maximum wall-clock time by which one animation frame advances playback, in milliseconds.
const MAX_FRAME_DURATION_MS: f64 = 100.0;
const MAX_STEPS_PER_FRAME: u64 = 100;

/// Interval between renders while no events occur, in milliseconds. These renders keep the captions up to date.
const IDLE_RENDER_INTERVAL_MS: f64 = 125.0;

pub struct Hero {
    run: Option<(Session, RunView)>,
    headline: Option<PacedHeadline>,
    /// Whether playback is on. Time advances only while the demo is also visible.
    is_playing: bool,
    is_visible: bool,
    animation_frame: Option<AnimationFrame>,
    /// Timestamp of the last animation frame, in milliseconds.
    last_frame_at: Option<f64>,
    rendered_at: f64,
    root: NodeRef,
    visibility_observer: Option<VisibilityObserver>,
    dispatch: Callback<Msg>,
}

pub enum HeroMsg {
    /// The lab has been downloaded.
    Loaded,
    Frame(f64),
    Visibility(bool),
    TogglePlayback,
    Stage(Msg),
}

impl Component for Hero {
    type Message = HeroMsg;
    type Properties = ();

    fn create(ctx: &Context<Hero>) -> Hero {
        // If the download fails, the hero has no animation, and opening the lab reports the error.
        if browser::IS_BROWSER
            && let Some(lab) = labs::find(LAB)
        {
            ctx.link()
                .send_future_batch(async move { lab.fetch().await.then_some(HeroMsg::Loaded) });
        }

        Hero {
            run: None,
            headline: None,
            is_playing: browser::IS_BROWSER && !browser::prefers_reduced_motion(),
            is_visible: true,
            animation_frame: None,
            last_frame_at: None,
            rendered_at: 0.0,
            root: NodeRef::default(),
            visibility_observer: None,
            dispatch: ctx.link().callback(HeroMsg::Stage),
        }
    }

    fn update(&mut self, ctx: &Context<Hero>, msg: HeroMsg) -> bool {
        let mut has_changed = true;
        match (msg, &mut self.run) {
            (HeroMsg::Loaded, _) => {
                self.run = new_demo_session().map(|session| {
                    let view = RunView::new(&session);
                    (session, view)
                });
            }
            (HeroMsg::Frame(now), _) => has_changed = self.advance(now),
            (HeroMsg::Visibility(is_visible), _) => {
                self.is_visible = is_visible;
                self.last_frame_at = None;
            }
            (HeroMsg::TogglePlayback, _) => {
                self.is_playing = !self.is_playing;
                self.last_frame_at = None;
            }
            (
                HeroMsg::Stage(Msg::Browser(BrowserEvent::StageResized(width, height))),
                Some((_, view)),
            ) => {
                has_changed = view.resize_stage((width, height));
            }
            (
                HeroMsg::Stage(Msg::Control(Message::Edit(Edit::ApplyInputs(inputs)))),
                Some((session, _)),
            ) => {
                // The demo has no place for an error, and the picture shows that nothing has changed.
                inputs.into_iter().for_each(|input| drop(session.act(input)));
                self.headline = None;
                self.is_playing = true;
            }
            (HeroMsg::Stage(_), _) => has_changed = false,
        }

        let Some((session, view)) = &mut self.run else { return false };
        let link = ctx.link().clone();
        let runs = self.is_playing && self.is_visible;
        self.animation_frame = runs.then(|| {
            gloo_render::request_animation_frame(move |now| link.send_message(HeroMsg::Frame(now)))
        });

        if has_changed {
            view.scene.update(session.scene());
            let headline =
                self.headline.get_or_insert_with(|| PacedHeadline::new(session, &view.scene));
            headline.follow(session, &view.scene, true, browser::now_ms());

            let playing = Some((SPEED_INDEX, 0));
            view.update(
                session,
                ViewOptions {
                    keeps_logs: false,
                    playing,
                    hovered_step: None,
                    is_only_run: true,
                    shows_nodes: true,
                    window: None,
                    shows_protocol_names: false,
                    time_markers: Vec::new(),
                },
            );
        } else {
            view.paint(session.clock(), runs);
        }
        has_changed
    }

    fn view(&self, ctx: &Context<Hero>) -> Html {
        let toggle = ctx.link().callback(|_: MouseEvent| HeroMsg::TogglePlayback);
        html! {
            <section class="wrap hero" ref={self.root.clone()}>
                <div>
                    <h1>
                        <span class="is-fault">{ tr!("Break it.") }</span>{ format!(" {}", tr!("Watch it recover.")) }
                    </h1>
                    <p class="lead">
                        { tr!("Real distributed protocols, running in your browser. Crash a server, cut a link, then rewind and see why it held, or why it didn’t.") }
                    </p>
                    if find_listing(LAB).is_some() {
                        <div class="row">
                            { self.main_button() }
                            <a class="button quiet large" href={format!("#{}", lab_hash(LAB))}>
                                { tr!("Open the Raft lab") }{ Icon::Arrow.html() }
                            </a>
                        </div>
                    }
                </div>
                <div class="live">
                    if let Some((session, view)) = &self.run {
                        <RingStage ..self.stage_props(session.lab(), view) />
                        <p>
                            <button
                                type="button"
                                class="tag is-good"
                                onclick={toggle}
                                aria-label={if self.is_playing { tr!("Live. Pause") } else { tr!("Paused. Play") }}
                            >
                                { if self.is_playing { tr!("Live") } else { tr!("Paused") } }
                            </button>
                            <span role="status">
                                {
                                    if session.is_untouched() && browser::has_mouse() {
                                        tr!("Five Raft servers. Pick one to kill it, or draw a line between them.")
                                    } else if session.is_untouched() {
                                        tr!("Five Raft servers. Pick one to kill it.")
                                    } else {
                                        self.headline.as_ref().map_or("", |it| &it.get().sentence.text)
                                    }
                                }
                            </span>
                        </p>
                    }
                </div>
            </section>
        }
    }

    fn rendered(&mut self, ctx: &Context<Hero>, first: bool) {
        if first && let Some(root) = self.root.cast() {
            let seen = ctx.link().callback(HeroMsg::Visibility);
            self.visibility_observer =
                VisibilityObserver::new(&root, move |is_visible| seen.emit(is_visible));
        }
        if let Some((session, view)) = &mut self.run {
            view.attach_to_dom(0, self.dispatch.clone());
            view.paint(session.clock(), self.is_playing);
        }
    }
}

/// Starts the demo's run with the downloaded lab.
fn new_demo_session() -> Option<Session> {
    start(labs::find(LAB)?.get())
}

/// Returns the demo's run at its initial time.
pub fn start(lab: &'static Lab) -> Option<Session> {
    let mut setup = Setup::new(lab, 1);
    setup.set_param("clients", 1).ok()?;
    setup.set_param("think_ms", THINK_MS).ok()?;
    let mut session = Session::new(setup).ok()?;
    session.seek_time(START_TIME);
    Some(session)
}

impl Hero {
    /// Advances the simulation by one frame. Returns whether the stage needs rendering.
    fn advance(&mut self, now: f64) -> bool {
        let Some((session, _)) = &mut self.run else { return false };
        let elapsed = (now - self.last_frame_at.replace(now).unwrap_or(now))
            .clamp(0.0, MAX_FRAME_DURATION_MS);
        let before = session.position();
        match session
            .play_for(
                Span((SPEEDS[SPEED_INDEX].us() as f64 * elapsed / 1_000.0) as u64),
                MAX_STEPS_PER_FRAME,
            )
            .halt
        {
            Halt::Full if let Some(fresh) = new_demo_session() => *session = fresh,
            // All servers are down. Restarting a server resumes playback.
            Halt::Quiet => self.is_playing = false,
            _ => {}
        }

        let has_changed = session.position() != before
            || !self.is_playing
            || now - self.rendered_at >= IDLE_RENDER_INTERVAL_MS;
        if has_changed {
            self.rendered_at = now;
        }
        has_changed
    }

    /// Returns the button that kills the leader or repairs what the visitor has broken.
    fn main_button(&self) -> Html {
        let view = self.run.as_ref().map(|(_, view)| view);
        let down = view.and_then(|view| {
            view.scene.nodes.iter().find(|node| node.condition == Condition::Down)
        });
        let (class, icon, label, input) = match down {
            Some(node) => (
                "main",
                Icon::Restart,
                tr!("Restart {node}", node = node.id),
                Some(Input::Restart(node.id)),
            ),
            None if view.is_some_and(|it| !it.scene.links.is_empty()) => {
                ("main", Icon::Check, tr!("Heal the network").into(), Some(Input::HealAll))
            }
            None => (
                "break",
                Icon::Bolt,
                tr!("Kill the leader").into(),
                view.and_then(RunView::leader).map(Input::Crash),
            ),
        };

        let is_disabled = input.is_none().to_string();
        let onclick = apply_on_click(&self.dispatch, Vec::from_iter(input), Edit::ApplyInputs);
        html! {
            <button type="button" class={classes!("button", "large", class)} aria-disabled={is_disabled} {onclick}>
                { icon.html() }{ label }
            </button>
        }
    }

    fn stage_props(&self, lab: &'static Lab, view: &RunView) -> RingStageProps {
        RingStageProps {
            lab,
            run_name: AttrValue::default(),
            scene: view.scene.clone(),
            recent: view.traced_steps.clone(),
            streams: None,
            ring: view.ring.clone(),
            selection: Selection::Nothing,
            groups: None,
            highlighted_node: None,
            is_step_hovered: false,
            is_playing: true,
            spotlight: Default::default(),
            named: Vec::new(),
            is_demo: true,
            hands: Some(Hands::default()),
            painter: view.painter.clone(),
            is_measured: view.measured.0,
            node_ref: view.node_refs.0.clone(),
            dispatch: self.dispatch.clone(),
        }
    }
}
