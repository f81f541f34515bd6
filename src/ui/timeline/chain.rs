//! One run's fault chain: the stages that its current incident has reached.

use web_sys::Element;
use yew::prelude::{
    AttrValue, Callback, Classes, Html, MouseEvent, Properties, classes, component, html,
    use_effect_with, use_node_ref, use_state_eq,
};

use faultline_draw::chain::{FONT_SIZE, fit_captions};
use faultline_draw::stage::text_metrics;
use faultline_kit::Lab;
use faultline_play_core::analysis::causes::Question;
use faultline_play_core::explain::chain::{IncidentStep, Occurrence, incident_chain};
use faultline_play_core::explain::faults::Fault;
use faultline_play_core::explain::labels::note_with_names;
use faultline_play_core::explain::strip::stage_meaning;
use faultline_play_core::explain::words::format_clock;
use faultline_sim::faults::FaultStage;
use faultline_sim::language::translate;
use faultline_sim::{Scene, UserCount, tr};

use crate::browser::{self, SizeObserver};
use crate::state::{Dialog, Msg, PanelMsg, PlaybackMsg, with_run_name};
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, Menu, render_count};

/// The width of the button "What caused this?" without its text, in pixels.
const BUTTON_PADDING: f64 = 26.0;

/// Properties of [`Chain`].
#[derive(PartialEq, Properties)]
pub struct ChainProps {
    /// The name of the run, if there are several runs.
    run_name: AttrValue,
    steps: [IncidentStep; 5],
    /// The count of a compared run, which has no headline.
    count: Option<Html>,
    damage: Option<String>,
    dispatch: Callback<Msg>,
}

impl ChainProps {
    pub fn new(
        run_name: &str,
        lab: &Lab,
        scene: &Scene,
        faults: &[Fault],
        count: &UserCount,
        dispatch: Callback<Msg>,
    ) -> ChainProps {
        ChainProps {
            run_name: run_name.to_string().into(),
            steps: incident_chain(lab, scene, faults),
            count: (!run_name.is_empty()).then(|| render_count(count, &scene.service)),
            damage: scene.damage.as_ref().map(|damage| note_with_names(lab, damage)),
            dispatch,
        }
    }

    fn ask(&self, question: Question) -> Callback<MouseEvent> {
        self.dispatch
            .reform(move |_| Msg::Panel(PanelMsg::SetDialog(Some(Dialog::Causes(question)))))
    }

    fn render_occurrence(
        &self,
        stage: FaultStage,
        &Occurrence { time, step, ref text, .. }: &Occurrence,
    ) -> Html {
        let seek = self.dispatch.reform(move |_: MouseEvent| {
            Msg::from(step.map_or(PlaybackMsg::ToTime(time), |it| PlaybackMsg::ToStep(it + 1)))
        });
        let event = if text.is_empty() { translate(stage.word()) } else { text };
        MenuItem::new(Icon::Arrow, tr!("At {time}: {event}", time = format_clock(time)))
            .into_button(seek)
    }

    fn render_step(&self, step: &IncidentStep, caption: &str) -> Html {
        let tone = match step.stage {
            _ if !step.is_reached => "pending",
            FaultStage::Introduced
            | FaultStage::Activated
            | FaultStage::Latent
            | FaultStage::Failure => "is-fault",
            FaultStage::Error => "is-doubt",
            FaultStage::Detected | FaultStage::FalseAlarm => "is-seen",
            FaultStage::Recovered | FaultStage::Masked => "is-good",
        };
        let icon = Icon::for_fault_stage(step.stage);
        let content = html! {
            <>
                <span class={classes!("sign", tone)}>{ icon.html() }</span>
                <b>{ step.title() }</b>{ " " }<small>{ caption.to_string() }</small>
            </>
        };
        let (stage, meaning) = (step.stage.word().replace(' ', "-"), stage_meaning(step.stage));
        if !step.is_reached {
            return html! { <li key={step.title()} data-stage-name={stage}><span title={meaning}>{ content }<span class="unseen">{ ": " }{ tr!("not reached") }</span></span></li> };
        }
        // Voice control needs the visible words in the name, also when the caption is shortened.
        let spoken = if caption.is_empty() { step.caption() } else { caption };
        let name = with_run_name(&self.run_name, &format!("{} {spoken}", step.title()));
        let event = step
            .occurrences
            .iter()
            .find(|it| Some(it.time) == step.time && self.run_name.is_empty());
        let ask = (step.stage == FaultStage::Failure).then(|| self.ask(Question::Failure));
        html! {
            <li key={step.title()} class="reached" data-stage-name={stage} data-step={event.and_then(|it| it.step).map(|it| it.to_string())}>
                <Menu class="up" button={Classes::new()} name={AttrValue::from(name)} label={content}>
                    <p><strong>{ step.title() }</strong>{ " " }{ step.caption() }</p>
                    <p class="soft">{ tr!("Definition: {meaning}") }</p>
                    { ask.clone().map(|it| MenuItem::new(Icon::Question, tr!("What caused this?")).into_button(it)) }
                    <>{ for step.occurrences.iter().map(|it| self.render_occurrence(step.stage, it)) }</>
                </Menu>
                if let Some(onclick) = ask.filter(|_| self.run_name.is_empty()) {
                    <button type="button" class="ask-causes" {onclick}>{ tr!("What caused this?") }</button>
                }
            </li>
        }
    }
}

/// Shows the stages that the current incident has reached, and any lasting damage.
#[component]
pub fn Chain(props: &ChainProps) -> Html {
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
    let has_button = props.run_name.is_empty()
        && props.steps.iter().any(|it| it.stage == FaultStage::Failure && it.is_reached);
    let button = text_metrics::width(tr!("What caused this?"), FONT_SIZE, true) + BUTTON_PADDING;
    let captions = fit_captions(&props.steps, *width - if has_button { button } else { 0.0 });
    html! {
        <div class="story">
            if !props.run_name.is_empty() {
                <b class="who" title={props.run_name.clone()}>{ props.run_name.clone() }</b>
            }
            <ol class="chain" ref={list} aria-label={with_run_name(&props.run_name, tr!("From fault to recovery"))}>
                { for props.steps.iter().zip(captions).map(|(step, caption)| props.render_step(step, caption)) }
            </ol>
            if let Some(damage) = &props.damage {
                <Menu class="damage up end" button={classes!("tag", "is-fault")} name={AttrValue::from(with_run_name(&props.run_name, &tr!("Lasting damage: {damage}")))}
                    label={html! { <><span class="roomy">{ tr!("Lasting damage") }</span><span class="compact">{ tr!("Damage") }</span></> }}>
                    <p>{ tr!("Lasting damage: {damage}") }</p>
                    { MenuItem::new(Icon::Question, tr!("What caused this?")).into_button(props.ask(Question::Damage)) }
                </Menu>
            }
            { props.count.clone() }
        </div>
    }
}
