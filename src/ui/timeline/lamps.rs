//! The lanes' lamps. A lamp is lit while a bar of its lane is under the playhead.

use yew::prelude::{AttrValue, Classes, Html, Properties, classes, component, html};

use faultline_play::explain::faults::lanes::{Entry, Lane, Lanes, Subject};
use faultline_play::explain::names::words::format_clock;
use faultline_sim::tr;

use crate::state::with_run_name;
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, Menu, render_count};

use super::RunLanes;

/// Maximum number of bars and marks in a lamp's menu.
const LISTED_MAX: usize = 6;

/// Renders the lamps of all runs. Runs with the same faults share the first lamp.
pub fn render_lamps(runs: &[RunLanes]) -> Html {
    html! {
        <div class="lamps" id="region-strip" tabindex="-1" ~style={runs[0].heights.style()}
            role="group" aria-label={tr!("From fault to recovery")}>
            if !runs[0].heights.has_own_faults { { render_lamp(&runs[0], Lane::Fault) } }
            for run in runs {
                if run.name.is_empty() {
                    { render_lamp(run, Lane::Error) }{ render_lamp(run, Lane::Failure) }
                } else {
                    <div class={classes!("run-lamps", run.heights.has_own_faults.then_some("own-faults"))}>
                        <div class="who">
                            <b title={run.name.clone()}>{ run.name.clone() }</b>
                            { render_count(&run.count, &run.scene.service) }
                        </div>
                        if run.heights.has_own_faults { { render_lamp(run, Lane::Fault) } }
                        { render_lamp(run, Lane::Error) }{ render_lamp(run, Lane::Failure) }
                    </div>
                }
            }
        </div>
    }
}

/// Renders three lamps that have no menus.
pub fn render_still_lamps(lamp: impl Fn(Lane) -> (bool, String)) -> Html {
    let item = |lane: Lane| {
        let (is_lit, words) = lamp(lane);
        html! {
            <li class={classes!("lamp", is_lit.then_some("lit"))} data-lane={lane.id()}>
                { render_face(lane) }{ " " }<small>{ words }</small><span class="unseen">{ state_word(is_lit) }</span>
            </li>
        }
    };
    html! { <ol class="still-lamps" aria-label={tr!("From fault to recovery")}>{ for Lane::ALL.map(item) }</ol> }
}

/// Returns whether a lamp is lit, and the words of the bar that lights it.
pub fn lamp_state(lanes: &Lanes<'_>, lane: Lane) -> (bool, String) {
    let ongoing = lanes.ongoing(lane);
    (ongoing.is_some(), ongoing.map(|it| lanes.labels(&it).remove(0)).unwrap_or_default())
}

fn state_word(is_lit: bool) -> &'static str {
    if is_lit { tr!("lamp" => "lit") } else { tr!("lamp" => "dark") }
}

fn render_face(lane: Lane) -> Html {
    html! {
        <>
            <span class="sign">{ Icon::for_fault_stage(lane.stage()).html() }</span>
            <b>{ lane.title() }</b>
        </>
    }
}

fn render_lamp(run: &RunLanes, lane: Lane) -> Html {
    let (is_lit, mut words) = lamp_state(&run.lanes(), lane);
    let mut name = tr!("{label}: {value}", label = lane.title(), value = state_word(is_lit));

    let has_damage = lane == Lane::Failure && run.scene.damage.is_some() && !run.scene.is_concealed;
    if has_damage && !is_lit {
        words = tr!("Damage").into();
        name = faultline_controller::join_phrases(&[&name, &words]);
    }

    html! {
        <div class={classes!("lamp", is_lit.then_some("lit"), has_damage.then_some("damaged"))} data-lane={lane.id()}>
            <Menu class="up" button={Classes::new()} name={AttrValue::from(with_run_name(&run.name, &name))}
                label={render_face(lane)}>
                <LaneList run={run.clone()} {lane} />
            </Menu>
            <small aria-hidden="true">{ words }</small>
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct LaneListProps {
    run: RunLanes,
    lane: Lane,
}

/// Defines a lane's term, and lists its latest bars and marks. It renders only while its menu is open.
#[component]
fn LaneList(LaneListProps { run, lane }: &LaneListProps) -> Html {
    let lanes = run.lanes();
    let mut entries = lanes.entries();
    entries.retain(|it| it.subject.lane() == *lane && it.subject != Subject::Recovery);

    let damage =
        entries.iter().rfind(|it| matches!(it.subject, Subject::Damage(_)) && it.end.is_none());
    let failure = entries.iter().rfind(|it| matches!(it.subject, Subject::Failure(_)));
    let item = |entry: &Entry<'_>| {
        let icon = Icon::for_fault_stage(entry.subject.mark().unwrap_or(lane.stage()));
        let start = format_clock(entry.start);
        let period = match entry.end {
            None => tr!("since {start}"),
            Some(end) if end == entry.start => start,
            Some(end) => tr!("{start} to {end}", end = format_clock(end)),
        };
        MenuItem::new(icon, lanes.description(entry)).with_note(period).into_button(run.seek(entry))
    };

    html! {
        <>
            <p class="soft">{ lane.stage().meaning() }</p>
            <>{ for entries[entries.len().saturating_sub(LISTED_MAX)..].iter().map(item) }</>
            { failure.filter(|it| it.end.is_none()).or(damage).or(failure).and_then(|it| run.render_question(it)) }
        </>
    }
}
