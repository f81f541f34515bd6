//! One run's fault chain: the stages that its current incident has reached.

use yew::prelude::{
    AttrValue, Callback, Classes, Html, MouseEvent, Properties, classes, component, html,
};

use faultline_kit::Lab;
use faultline_play::analysis::causes::Question;
use faultline_play::explain::faults::Fault;
use faultline_play::explain::faults::chain::{IncidentStep, Occurrence, incident_chain};
use faultline_play::explain::faults::strip::stage_meaning;
use faultline_play::explain::names::labels::note_with_names;
use faultline_play::explain::names::words::format_clock;
use faultline_sim::faults::FaultStage;
use faultline_sim::{Scene, UserCount, tr};

use crate::state::{Dialog, Msg, PanelMsg, PlaybackMsg, with_run_name};
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, Menu, render_count};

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

    fn render_link(&self, &Occurrence { time, step, .. }: &Occurrence) -> Html {
        let seek = self.dispatch.reform(move |_: MouseEvent| {
            Msg::from(step.map_or(PlaybackMsg::ToTime(time), |it| PlaybackMsg::ToStep(it + 1)))
        });
        MenuItem::new(Icon::Arrow, tr!("Go to {time}", time = format_clock(time))).into_button(seek)
    }

    fn render_step(&self, step: &IncidentStep) -> Html {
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

        let icon = Icon::for_fault_stage(step.stage);
        let content = html! {
            <>
                <span class={classes!("sign", tone)}>{ icon.html() }</span>
                <b>{ step.title() }</b>{ " " }<small>{ step.when().to_string() }</small>
            </>
        };

        let stage = step.stage.word().replace(' ', "-");
        let meaning = stage_meaning(step.stage);
        let Some(occurrence) = &step.reached else {
            return html! {
                <li key={step.title()} data-stage-name={stage}>
                    <span title={meaning}>{ content }<span class="unseen">{ ": " }{ tr!("not reached") }</span></span>
                </li>
            };
        };

        let name = with_run_name(&self.run_name, &format!("{} {}", step.title(), step.when()));
        let event = if self.run_name.is_empty() { occurrence.step } else { None };
        let ask = (step.stage == FaultStage::Failure).then(|| self.ask(Question::Failure));
        html! {
            <li key={step.title()} class="reached" data-stage-name={stage} data-step={event.map(|it| it.to_string())}>
                <Menu class="up" button={Classes::new()} name={AttrValue::from(name)} label={content}>
                    <p><strong>{ &occurrence.text }</strong></p>
                    <p class="soft">{ tr!("Definition: {meaning}") }</p>
                    { self.render_link(occurrence) }
                    { ask.clone().map(|it| MenuItem::new(Icon::Question, tr!("What caused this?")).into_button(it)) }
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
    html! {
        <div class="story">
            if !props.run_name.is_empty() {
                <b class="who" title={props.run_name.clone()}>{ props.run_name.clone() }</b>
            }
            <ol class="chain" aria-label={with_run_name(&props.run_name, tr!("From fault to recovery"))}>
                { for props.steps.iter().map(|step| props.render_step(step)) }
            </ol>
            if let Some(damage) = &props.damage {
                <Menu class="damage up end" button={classes!("tag", "is-fault")} name={AttrValue::from(
                    with_run_name(&props.run_name, &tr!("Lasting damage: {damage}"))
                )}
                    label={html! {
                        <>
                            <span class="roomy">{ tr!("Lasting damage") }</span>
                            <span class="compact">{ tr!("Damage") }</span>
                        </>
                    }}>
                    <p>{ tr!("Lasting damage: {damage}") }</p>
                    { MenuItem::new(Icon::Question, tr!("What caused this?")).into_button(props.ask(Question::Damage)) }
                </Menu>
            }
            { props.count.clone() }
        </div>
    }
}
