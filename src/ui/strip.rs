//! The fault strip: how far one fault has come, from the ledger of the run.

use yew::prelude::{Callback, Html, MouseEvent, classes, html};

use crate::piece::Piece;

use faultline_play::narrate::capitalized;
use faultline_play::strip::{Cell, CellState, stage_meaning, strip_faults, strip_row};
use faultline_sim::faults::{FaultRecord, Stage};
use faultline_sim::{Scene, Service};

use super::parts::Icon;
use super::state::{Msg, Play, Sheet, Show};

#[derive(PartialEq)]
pub struct Strip {
    /// The faults that are shown, each with its place among all.
    faults: Vec<(FaultRecord, usize)>,
    /// The one that was chosen, or else the newest.
    first: usize,
    count: usize,
    service: Service,
    error: Option<String>,
    dispatch: Callback<Msg>,
}

impl Strip {
    /// The strip of a few faults, a chosen one among them.
    pub fn new(scene: &Scene, chosen: Option<usize>, dispatch: Callback<Msg>) -> Strip {
        let faults = &scene.faults;
        let chosen = chosen.filter(|&place| place < faults.len());
        let places = strip_faults(faults, chosen);
        let shown = places.into_iter().map(|place| (faults[place].clone(), place));
        Strip {
            faults: shown.collect(),
            first: chosen.unwrap_or(faults.len().saturating_sub(1)),
            count: faults.len(),
            service: scene.service.clone(),
            error: faultline_play::strip::concern(scene),
            dispatch,
        }
    }
}

impl Piece for Strip {
    fn html(&self) -> Html {
        view(self)
    }
}

fn view(props: &Strip) -> Html {
    let class = match props.faults.len() {
        0 => "nothing",
        1 => "something",
        _ => "something many",
    };
    // Without a fault one row stands there as well, so that the first fault only changes some of its cells.
    let rows: Vec<_> = match props.faults.is_empty() {
        true => vec![None],
        false => props.faults.iter().map(Some).collect(),
    };
    let is_first = |row: Option<&(_, usize)>| row.is_none_or(|(_, place)| *place == props.first);
    html! {
        <section class={classes!("strip", class)} id="region-strip" tabindex="-1" aria-label="Fault strip">
            <div class="strip-rows">
                { for rows.into_iter().map(|row| html! {
                    <div class={classes!("strip-row", is_first(row).then_some("first"))}>
                        { row.map_or_else(|| nothing(props), |(fault, place)| which(props, fault, *place)) }
                        { stages(props, row.map(|(fault, _)| fault)) }
                    </div>
                }) }
            </div>
            { service(&props.service, props.error.as_deref()) }
        </section>
    }
}

fn stages(props: &Strip, fault: Option<&FaultRecord>) -> Html {
    let row = strip_row(fault);
    html! {
        <ol class="stages">
            <>{ for row.cells.iter().map(|cell| stage(props, cell)) }</>
            if let Some(exit) = &row.exit { { stage(props, exit) } }
        </ol>
    }
}

/// In place of a fault. It leads to what the words mean.
fn nothing(props: &Strip) -> Html {
    let open = props.dispatch.reform(|_: MouseEvent| Msg::Show(Show::Open(Some(Sheet::Faults))));
    html! {
        <button type="button" class="strip-which soft" onclick={open} title="What the words mean">
            { "No fault yet." }
        </button>
    }
}

/// A fault, and the way to all of them.
fn which(props: &Strip, fault: &FaultRecord, place: usize) -> Html {
    let count = props.count;
    let number = format!("fault {} of {count}", place + 1);
    let open = props.dispatch.reform(|_: MouseEvent| Msg::Show(Show::Open(Some(Sheet::Faults))));
    html! {
        <button type="button" class="strip-which" onclick={open} title="Show all faults">
            <span class="strip-icon">{ Icon::Bolt.html() }</span>
            <span class="strip-words">
                <span class="strip-what">{ fault.what.clone() }</span>
                <span class="small soft number">
                    { number }
                    { if fault.present { "" } else { ", over" } }
                </span>
            </span>
        </button>
    }
}

fn stage(props: &Strip, cell: &Cell) -> Html {
    let word = cell.stage.word();
    let state = match cell.state {
        CellState::Ahead => "ahead",
        CellState::Done => "done",
        CellState::Now => "now",
    };
    let exit = matches!(cell.stage, Stage::Latent | Stage::Masked | Stage::FalseAlarm);
    let class = classes!("stage-cell", state, exit.then_some("exit"), word.replace(' ', "-"));
    let Some(reached) = &cell.reached else {
        return html! {
            <li {class}>
                <span class="stage-body" title={stage_meaning(cell.stage)}>
                    <span class="stage-icon">{ Icon::of_stage(cell.stage).html() }</span>
                    <span class="stage-word">{ word }<span class="unseen">{ ": not reached" }</span></span>
                </span>
            </li>
        };
    };
    let position = cell.shown_at.unwrap_or(reached.step) + 1;
    let seek = props.dispatch.reform(move |_: MouseEvent| Msg::Play(Play::ToStep(position)));
    html! {
        <li {class}>
            <button type="button" class="stage-body" onclick={seek} data-step={reached.step.to_string()}
                title={format!("{} {}", stage_meaning(cell.stage), reached.note)}>
                <span class="stage-icon">{ Icon::of_stage(cell.stage).html() }</span>
                <span class="stage-text">
                    <span class="stage-word">{ word }</span>
                    <span class="stage-when number">{ cell.when() }</span>
                    <span class="unseen">{ format!(". {}. Go there", reached.note) }</span>
                </span>
            </button>
        </li>
    }
}

fn service(service: &Service, error: Option<&str>) -> Html {
    let (icon, class) = match (service.failed, error) {
        (true, _) => (Icon::Failure, "failing"),
        (false, Some(_)) => (Icon::Warning, "error"),
        (false, None) => (Icon::Check, "well"),
    };
    html! {
        <p class={classes!("service", class)}>
            <span class="stage-icon">{ icon.html() }</span>
            <span>
                <span class="service-users">{ capitalized(service.users) }{ ": " }<strong>{ service.served() }</strong></span>
                <span class="small soft service-error">{ error.map_or("System: healthy".to_string(), capitalized) }</span>
            </span>
        </p>
    }
}
