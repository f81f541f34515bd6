//! The footer of a shift: the lamps, as far as the operator knows them, and a timeline that only moves forward.

use yew::prelude::{Callback, Html, classes, html};

use faultline_course::outage::Dashboard;
use faultline_play::explain::faults::lanes::Lane;
use faultline_sim::tr;

use super::charts::{position_style, tick_minutes};
use super::view::on_click;
use super::{Msg, OnCallPage, SKIP_MINUTES, speeds};
use crate::number::decimal;
use crate::timeline::render_still_lamps;
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, Menu};

/// The timeline grows in steps of this many minutes. Its minimum length is two steps.
const LENGTH_STEP_MINUTES: u64 = 30;

/// Height of the tallest traffic bar, in the track's SVG units.
const BAR_HEIGHT_MAX: f64 = 14.0;

pub fn render_footer(state: &OnCallPage, dashboard: &Dashboard, send: &Callback<Msg>) -> Html {
    let is_over = state.is_over();
    let is_playing = state.ticker.is_some();
    let pace = state.ms_per_minute;
    let (icon, word) =
        if is_playing { (Icon::Pause, tr!("Pause")) } else { (Icon::Play, tr!("Play")) };
    let skip = match dashboard.issued_actions.last().filter(|_| dashboard.is_action_in_progress) {
        Some(order) => order.done_at - dashboard.now,
        None => SKIP_MINUTES,
    };

    let pace_item = |(ms, name): (u32, &'static str)| {
        let item = MenuItem::new(Icon::Clock, name)
            .with_note(tr!("a minute in {seconds} s", seconds = decimal(f64::from(ms) / 1e3, 1)));
        item.with_current(ms == pace).into_button(on_click(send, Msg::SetSpeed(ms)))
    };

    let pace_name = speeds().into_iter().find(|(ms, _)| *ms == pace).map_or("", |(_, name)| name);
    html! {
        <footer class="timeline">
            if state.system.is_none() && state.debrief.is_none() {
                { render_known_state(dashboard, state.shift.counts_jobs()) }
            }
            <div class="playback" data-playing={is_playing.to_string()}>
                <div class="transport">
                    <button
                        type="button"
                        class="button main play"
                        disabled={is_over}
                        onclick={on_click(send, Msg::SetPlaying(!is_playing))}
                    >
                        { icon.html() }{ word }
                    </button>
                    <button
                        type="button"
                        class="button quiet"
                        disabled={is_over}
                        onclick={on_click(send, Msg::Skip(skip))}
                    >
                        { Icon::Step.html() }{ tr!("Skip {skip} min") }
                    </button>
                </div>
                <div class="band" aria-hidden="true">
                    <p class="band-names"><span>{ tr!("served") }</span><span>{ tr!("not served") }</span></p>
                    { render_traffic_track(dashboard) }
                </div>
                <Menu
                    class="pace end up"
                    name={tr!("Pace: {pace_name}")}
                    label={html! { <>{ pace_name }{ Icon::Down.html() }</> }}
                >
                    { for speeds().map(pace_item) }
                </Menu>
            </div>
        </footer>
    }
}

fn render_known_state(dashboard: &Dashboard, counts_jobs: bool) -> Html {
    let since = dashboard.failing_since.filter(|_| dashboard.is_failing);
    let lamp = |lane| match (lane, since) {
        (Lane::Fault | Lane::Error, _) => (false, tr!("unknown").into()),
        (Lane::Failure, Some(minute)) => {
            (true, tr!("since {time}", time = dashboard.time_of_day(minute)))
        }
        (Lane::Failure, None) => (false, String::new()),
    };

    let latest = dashboard.traffic.last().copied().unwrap_or_default();
    let served = latest.served;
    let all = latest.served + latest.failed;
    let status = if counts_jobs {
        tr!("{served} of {all} requests and jobs served")
    } else {
        tr!("{served} of {all} requests served")
    };

    html! {
        <div class="known-state">
            { render_still_lamps(lamp) }
            <p class={classes!("status", if dashboard.is_failing { "is-fault" } else { "is-good" })}>
                { Icon::Person.html() }{ status }
            </p>
        </div>
    }
}

/// Returns the length of the timeline.
pub fn track_minutes(dashboard: &Dashboard) -> u64 {
    let last = dashboard.now.max(dashboard.traffic.len() as u64);
    (last / LENGTH_STEP_MINUTES + 1).max(2) * LENGTH_STEP_MINUTES
}

pub fn render_traffic_track(dashboard: &Dashboard) -> Html {
    let end = track_minutes(dashboard);
    let across = |minute: u64| position_style(minute as f64 / end as f64);
    let most =
        dashboard.traffic.iter().map(|it| it.served.max(it.failed)).max().unwrap_or(0).max(1);
    let mut served = String::new();

    let mut failed = String::new();
    for (minute, traffic) in dashboard.traffic.iter().enumerate() {
        for (bars, count, sign) in
            [(&mut served, traffic.served, -1.0), (&mut failed, traffic.failed, 1.0)]
        {
            if count > 0 {
                let height = (count as f64 / most as f64 * BAR_HEIGHT_MAX).max(1.0);
                *bars += &format!("M{minute}.2 {sign}h.6v{}h-.6z", decimal(sign * height, 1));
            }
        }
    }

    html! {
        <div class="shift-track">
            <svg viewBox={format!("0 -16 {end} 32")} preserveAspectRatio="none">
                <path class="future" d={format!("M{} 0H{end}", dashboard.now)} />
                <path class="served" d={served} /><path class="unserved" d={failed} />
            </svg>
            for minute in tick_minutes(dashboard, end - 1).filter(|it| it.abs_diff(dashboard.now) * 7 > end) {
                <time ~style={across(minute)}>{ dashboard.time_of_day(minute) }</time>
            }
            if let Some((minute, _)) = &dashboard.alert {
                <span class="marker paged" ~style={across(*minute)}>{ Icon::Pager.html() }{ tr!("Paged") }</span>
            }
            for (index, order) in dashboard.issued_actions.iter().enumerate() {
                <span
                    class={classes!("marker", (order.done_at > dashboard.now).then_some("ahead"))}
                    ~style={across(order.done_at.min(end - 1))}
                    title={dashboard.actions[order.action].0.clone()}
                >
                    { index + 1 }
                    if index + 1 == dashboard.issued_actions.len()
                        && order.done_at * 4 < end * 3 { <span>{ &dashboard.actions[order.action].0 }</span> }
                </span>
            }
            <b class="present" ~style={across(dashboard.now)}><span>{ dashboard.time_of_day(dashboard.now) }</span></b>
        </div>
    }
}
