//! Replays a run of the debrief in the player, over a timeline with the clock and the actions of the shift.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

use faultline_controller::{Environment, Host, HostOptions, Sender};
use faultline_course::outage::{Dashboard, RunSummary, Traffic};
use faultline_kit::catalogue::Listed;
use faultline_play::{REPLAY_MAX, Session};
use faultline_sim::{Span, Time, tr};

use super::timeline::{render_traffic_track, track_minutes};
use crate::allowed::AllowedActions;
use crate::browser;
use crate::host::{HostRef, PageHost};
use crate::lesson::LessonProps;
use crate::player::{self, PlayerUrl};
use crate::route::script_hash;
use crate::state::{Msg, PlaybackMsg};
use crate::widgets::Icon;

/// The player's host. It allows no action, so that the run stays the one that the timeline shows.
struct ReplayHost {
    exercise: &'static Listed,
    menu: Html,
    player: RefCell<Callback<Msg>>,
    /// Receives the player's minute, and whether it is playing.
    playback: UseStateSetter<(u64, bool)>,
}

impl Host for ReplayHost {
    fn options(&self) -> HostOptions {
        HostOptions::for_replay()
    }

    fn on_start(&self, _: Sender, session: &mut Session, _: Environment) {
        // Run the script to its end once and seek back, so that every minute can be chosen.
        let opening = (session.position(), session.clock());
        session.follow_script(REPLAY_MAX);
        session.back_to(opening);
    }

    fn on_update(&self, session: &mut Session, is_playing: bool) {
        self.playback.set((session.clock().0.div_ceil(1_000_000), is_playing));
    }
}

impl PageHost for ReplayHost {
    fn behaviour(self: Rc<Self>) -> Rc<dyn Host> {
        self
    }

    fn on_connect(&self, player: Callback<Msg>) {
        *self.player.borrow_mut() = player;
    }

    fn allowed_actions(&self) -> AllowedActions {
        AllowedActions::NONE
    }

    fn lesson(&self) -> Option<(&'static Listed, Html)> {
        Some((self.exercise, self.menu.clone()))
    }
}

/// Returns the link that opens a run in its lab, at the alert.
pub fn lab_link(run: &RunSummary, cause: &str) -> String {
    let hash = script_hash(run.script.setup.lab(), &run.script_with_cause(cause).to_string());
    format!("#{hash}&at={}", run.alert_step.unwrap_or_default())
}

#[derive(Properties, PartialEq)]
pub struct RunReplayProps {
    pub page: LessonProps,
    pub run: RunSummary,
    pub cause: String,
    /// The dashboard of the learner's shift.
    pub dashboard: Dashboard,
    /// Whether the run includes the learner's actions.
    pub has_actions: bool,
    pub menu: Html,
}

#[component]
pub fn RunReplay(props: &RunReplayProps) -> Html {
    let RunReplayProps { page, run, cause, menu, .. } = props;
    let playback = use_state_eq(|| (run.alert_second().unwrap_or(0), false));
    let host = use_memo((), |()| ReplayHost {
        exercise: page.exercise,
        menu: menu.clone(),
        player: RefCell::default(),
        playback: playback.setter(),
    });

    let mut query = vec![
        ("script".to_string(), run.script_with_cause(cause).to_string()),
        ("speed".into(), "1s".into()),
    ];
    query.extend(run.alert_step.map(|step| ("at".to_string(), step.to_string())));

    let at = PlayerUrl { id: page.lab.id.into(), query, labs: vec![page.lab], notices: Vec::new() };
    let player = player::render_lab(
        at,
        page.settings.clone(),
        page.set_settings.clone(),
        Some(HostRef(host.clone())),
    );

    let control = Callback::from(move |msg| host.player.borrow().emit(Msg::from(msg)));
    let (minute, is_playing) = *playback;
    let end = run.failed_percent.len() as u64;
    let oninput = control.reform(move |event: InputEvent| {
        let minute = browser::target_value(&event).parse().unwrap_or(0);
        PlaybackMsg::Seek(Time::ZERO + Span::from_secs(end.min(minute)))
    });
    let (icon, word) =
        if is_playing { (Icon::Pause, tr!("Pause")) } else { (Icon::Play, tr!("Play")) };
    let dashboard = dashboard_at(props, minute);

    let time = dashboard.time_of_day(minute);
    html! {
        <div class="lesson-player shift-replay">
            { player }
            <footer class="timeline">
                <p>
                    <b>{ tr!("{time}: what you could not see") }</b>{ " " }
                    {
                        minute.checked_sub(1)
                            .and_then(|it| run.failed_percent.get(it as usize))
                            .map(|percent| tr!("{percent} % not served"))
                    }
                </p>
                <button type="button" class="button main" onclick={control.reform(|_| PlaybackMsg::Toggle)}>
                    { icon.html() }{ word }
                </button>
                <div>
                    <div aria-hidden="true">{ render_traffic_track(&dashboard) }</div>
                    <input
                        type="range"
                        min="0"
                        max={track_minutes(&dashboard).to_string()}
                        value={minute.to_string()}
                        aria-label={tr!("Time of the replay")}
                        aria-valuetext={time}
                        {oninput}
                    />
                </div>
            </footer>
        </div>
    }
}

/// Returns the data for the run's timeline, whose bars are percentages.
fn dashboard_at(props: &RunReplayProps, now: u64) -> Dashboard {
    let bar =
        |&failed: &u64| Traffic { served: 100 - failed, failed, failed_share: failed * 10_000 };
    let mut dashboard = Dashboard {
        now,
        alert: props.run.alert_second().map(|at| (at, String::new())),
        traffic: props.run.failed_percent.iter().map(bar).collect(),
        ..props.dashboard.clone()
    };
    dashboard.issued_actions.retain(|_| props.has_actions);
    dashboard
}
