//! One run's fault chain: the stages that a fault has reached, and the state of the service.

use yew::prelude::{AttrValue, Callback, Html, MouseEvent, Properties, classes, component, html};

use faultline_kit::Lab;
use faultline_play::chain::{ChainStep, chain, service_status};
use faultline_play::narrate::capitalized;
use faultline_play::strip::{concern, stage_meaning};
use faultline_sim::Scene;
use faultline_sim::faults::FaultStage;

use crate::state::{Dialog, Msg, PanelMsg, PlaybackMsg, with_run_name};
use crate::widgets::Icon;

/// Properties of [`Chain`].
#[derive(PartialEq, Properties)]
pub struct ChainProps {
    /// The name of the run, if there are several runs.
    run_name: AttrValue,
    steps: [ChainStep; 5],
    /// The 1-based number of the fault shown, and the total number of faults.
    fault: (usize, usize),
    status: String,
    is_failing: bool,
    /// The reason why the system is not healthy, if any.
    concern: Option<String>,
    damage: Option<String>,
    dispatch: Callback<Msg>,
}

impl ChainProps {
    /// Returns the chain of the chosen fault. If no fault is chosen, uses the newest harmful fault, or the newest fault
    /// if none is harmful.
    pub fn new(
        run_name: &str,
        lab: &Lab,
        scene: &Scene,
        chosen: Option<usize>,
        dispatch: Callback<Msg>,
    ) -> ChainProps {
        let faults = &scene.faults;
        let chosen = chosen.filter(|&index| index < faults.len());
        let index = chosen
            .or_else(|| faults.iter().rposition(|fault| fault.harms()))
            .unwrap_or(faults.len().saturating_sub(1));
        ChainProps {
            run_name: run_name.to_string().into(),
            steps: chain(lab, faults.get(index)),
            fault: (index + 1, faults.len()),
            status: service_status(&scene.service),
            is_failing: scene.service.failed,
            concern: concern(scene),
            damage: scene.damage.clone(),
            dispatch,
        }
    }

    fn render_step(&self, step: &ChainStep) -> Html {
        let tone = match step.stage {
            _ if step.reached.is_none() => "pending",
            FaultStage::Introduced
            | FaultStage::Activated
            | FaultStage::Latent
            | FaultStage::Failure => "is-fault",
            FaultStage::Error => "is-doubt",
            FaultStage::Detected | FaultStage::FalseAlarm => "is-seen",
            FaultStage::Recovered | FaultStage::Masked => "is-good",
        };
        let content = html! {
            <>
                <span class={classes!("sign", tone)}>{ Icon::for_fault_stage(step.stage).html() }</span>
                <b>{ step.title }</b>{ " " }<small>{ &step.detail }</small>
            </>
        };
        let (stage, meaning) = (step.stage.word().replace(' ', "-"), stage_meaning(step.stage));
        let Some((event, position)) = step.reached else {
            return html! { <li data-stage-name={stage}><span title={meaning}>{ content }<span class="unseen">{ ": not reached" }</span></span></li> };
        };
        let onclick =
            self.dispatch.reform(move |_: MouseEvent| Msg::Playback(PlaybackMsg::ToStep(position)));
        let name =
            with_run_name(&self.run_name, &format!("{} {}. Go there", step.title, step.detail));
        html! {
            <li class="reached" data-stage-name={stage}>
                <button type="button" {onclick} data-step={self.run_name.is_empty().then(|| event.to_string())}
                    aria-label={name} title={format!("{meaning} {}", capitalized(&step.note))}>{ content }</button>
            </li>
        }
    }
}

/// Shows the stages that a fault has reached, from its introduction to recovery, and the status of the service.
#[component]
pub fn Chain(props: &ChainProps) -> Html {
    let (number, count) = props.fault;
    let open = props
        .dispatch
        .reform(|_: MouseEvent| Msg::Panel(PanelMsg::SetDialog(Some(Dialog::Faults))));
    let which = format!("Fault {number} of {count}");
    html! {
        <div class="story">
            if !props.run_name.is_empty() {
                <b class="who" title={props.run_name.clone()}>{ props.run_name.clone() }</b>
            }
            <ol class="chain" aria-label={with_run_name(&props.run_name, "From fault to recovery")}>
                { for props.steps.iter().map(|step| props.render_step(step)) }
            </ol>
            if count > 1 {
                <button type="button" class="button quiet small which" onclick={open} aria-label={with_run_name(&props.run_name, &which)}>
                    { which }
                </button>
            }
            if let Some(damage) = &props.damage {
                <p class="tag is-fault damage" title={damage.clone()}>{ format!("Lasting damage: {damage}") }</p>
            }
            <p class={classes!("status", if props.is_failing { "is-fault" } else { "is-good" })} title={props.concern.clone()}>
                { Icon::Person.html() }{ &props.status }
                <span class="unseen">{ props.concern.as_ref().map(|concern| format!(". {}", capitalized(concern))) }</span>
            </p>
        </div>
    }
}
