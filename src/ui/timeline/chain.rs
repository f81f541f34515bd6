//! One run's fault chain: the stages that a fault has reached, and the state of the service.

use web_sys::Element;
use yew::prelude::{
    AttrValue, Callback, Classes, Html, MouseEvent, Properties, classes, component, html,
    use_effect_with, use_node_ref, use_state_eq,
};

use faultline_draw::chain::{FONT_SIZE, fit_captions};
use faultline_kit::Lab;
use faultline_play::chain::{ShownFault, TimedStep, chain_in_order, most_relevant_fault};
use faultline_play::headline::ServedCount;
use faultline_play::labels::note_with_names;
use faultline_play::narrate::capitalized;
use faultline_play::strip::{concern, stage_meaning};
use faultline_play::words::format_clock;
use faultline_sim::faults::FaultStage;
use faultline_sim::language::translate;
use faultline_sim::{Scene, tr};

use crate::browser::{self, SizeObserver};
use crate::state::{Dialog, Msg, PanelMsg, PlaybackMsg, with_run_name};
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, Menu};

/// Properties of [`Chain`].
#[derive(PartialEq, Properties)]
pub struct ChainProps {
    /// The name of the run, if there are several runs.
    run_name: AttrValue,
    steps: [TimedStep; 5],
    /// The 1-based number of the fault shown, and the total number of faults.
    fault: (usize, usize),
    served: ServedCount,
    is_failing: bool,
    /// The reason why the system is not healthy, if any.
    concern: Option<String>,
    damage: Option<String>,
    /// Whether the fault that is shown has no failure, whereas another one has.
    is_damage_foreign: bool,
    dispatch: Callback<Msg>,
}

impl ChainProps {
    /// Returns the chain of the chosen fault, or else of the most relevant one.
    pub fn new(
        run_name: &str,
        lab: &Lab,
        scene: &Scene,
        faults: &[ShownFault],
        served: &ServedCount,
        chosen: Option<usize>,
        dispatch: Callback<Msg>,
    ) -> ChainProps {
        let chosen = chosen.filter(|&index| index < faults.len());
        let index = chosen.or_else(|| most_relevant_fault(faults)).unwrap_or_default();
        let has_failed = |it: &ShownFault| it.record.has(FaultStage::Failure);
        ChainProps {
            is_damage_foreign: faults.iter().any(has_failed) && !has_failed(&faults[index]),
            run_name: run_name.to_string().into(),
            steps: chain_in_order(lab, scene, faults.get(index)),
            fault: (index + 1, faults.len()),
            served: served.clone(),
            is_failing: scene.service.failed,
            concern: concern(scene).map(|concern| note_with_names(lab, &concern)),
            damage: scene.damage.as_ref().map(|damage| note_with_names(lab, damage)),
            dispatch,
        }
    }

    fn status_tone(&self) -> &'static str {
        let ServedCount { served, total, predates_fault, .. } = self.served;
        match () {
            () if self.is_failing => "is-fault",
            () if served < total || total == 0 || predates_fault => "is-doubt",
            () => "is-good",
        }
    }

    fn render_step(
        &self,
        TimedStep { step, time, is_unclear, .. }: &TimedStep,
        caption: &str,
    ) -> Html {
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
        let icon = if *is_unclear { Icon::Question } else { Icon::for_fault_stage(step.stage) };
        let content = html! {
            <>
                <span class={classes!("sign", tone)}>{ icon.html() }</span>
                <b>{ step.title }</b>{ " " }<small>{ caption.to_string() }</small>
            </>
        };
        let (stage, meaning) = (step.stage.word().replace(' ', "-"), stage_meaning(step.stage));
        let Some(((event, position), time)) = step.reached.zip(*time) else {
            let (meaning, state) = match is_unclear {
                true => (
                    tr!(
                        "With several faults, the run does not show whether this fault has reached this stage."
                    ),
                    tr!("unclear"),
                ),
                false => (meaning, tr!("not reached")),
            };
            return html! { <li key={step.title} data-stage-name={stage}><span title={meaning}>{ content }<span class="unseen">{ ": " }{ state }</span></span></li> };
        };
        let seek =
            self.dispatch.reform(move |_: MouseEvent| Msg::Playback(PlaybackMsg::ToStep(position)));
        // Voice control needs the visible words in the name, also when the caption is shortened.
        let spoken = if caption.is_empty() { step.detail.as_str() } else { caption };
        let name = with_run_name(&self.run_name, &format!("{} {spoken}", step.title));
        let is_quoted = step.stage == FaultStage::Introduced || step.detail == step.note;
        html! {
            <li key={step.title} class="reached" data-stage-name={stage} data-step={self.run_name.is_empty().then(|| event.to_string())}>
                <Menu class="up" button={Classes::new()} name={AttrValue::from(name)} label={content}>
                    <p><strong>{ step.title }</strong>if !is_quoted { { " " }{ &step.detail } }</p>
                    <p>{ tr!("At {time}: {event}", time = format_clock(time), event = if step.note.is_empty() { translate(step.stage.word()) } else { &step.note }) }</p>
                    <p class="soft">{ tr!("Definition: {meaning}") }</p>
                    { MenuItem::new(Icon::Arrow, tr!("Go to this moment")).into_button(seek) }
                </Menu>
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
    let which = tr!("Fault {number} of {count}");
    // The list's width does not depend on its content. It is stored in pixels at the font size that `fit_captions` assumes.
    let (list, width) = (use_node_ref(), use_state_eq(|| 0.0));
    use_effect_with((), {
        let (list, width) = (list.clone(), width.setter());
        move |_| {
            let observer = list.cast::<Element>().map(|list| {
                let measured = list.clone();
                SizeObserver::new(&list, move |pixels, _| {
                    let size = browser::style_number(&measured, "font-size").unwrap_or(FONT_SIZE);
                    width.set(pixels * FONT_SIZE / size);
                })
            });
            move || drop(observer)
        }
    });
    let damage_label = match props.is_damage_foreign {
        true => tr!("Damage from another fault"),
        false => tr!("Lasting damage"),
    };
    let captions = fit_captions(&props.steps, *width);
    html! {
        <div class="story">
            if !props.run_name.is_empty() {
                <b class="who" title={props.run_name.clone()}>{ props.run_name.clone() }</b>
            }
            <ol class="chain" ref={list} aria-label={with_run_name(&props.run_name, tr!("From fault to recovery"))}>
                { for props.steps.iter().zip(captions).map(|(step, caption)| props.render_step(step, caption)) }
            </ol>
            if count > 1 {
                <button type="button" class="button quiet small which" onclick={open} aria-label={with_run_name(&props.run_name, &which)}>
                    <span class="roomy">{ which.clone() }</span><span class="compact">{ format!("{number}/{count}") }</span>
                </button>
            }
            if let Some(damage) = &props.damage {
                <Menu class="damage up end" button={classes!("tag", "is-fault")} name={AttrValue::from(with_run_name(&props.run_name, &tr!("Lasting damage: {damage}")))}
                    label={html! { <><span class="roomy">{ damage_label }</span><span class="compact">{ tr!("Damage") }</span></> }}>
                    <p>{ tr!("Lasting damage: {damage}") }</p>
                </Menu>
            }
            <p class={classes!("status", props.status_tone())} title={props.concern.clone()}
                data-period={props.served.period}>
                { Icon::Person.html() }{ &props.served.text }
                <span class="unseen">{ props.concern.as_ref().map(|concern| format!(". {}", capitalized(concern))) }</span>
            </p>
        </div>
    }
}
