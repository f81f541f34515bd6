//! The settings in the dock.

use yew::prelude::{Callback, Html, MouseEvent, Properties, component, html};

use faultline_kit::{Lab, NETWORK, Param, Setup};
use faultline_play::explain::names::labels::choice_label;
use faultline_sim::language::markup::AuthorText;
use faultline_sim::language::translate;
use faultline_sim::{Input, tr};

use crate::state::{Edit, Msg, NotifyMsg};
use crate::widgets::{Icon, Setting, group_params};

#[derive(Clone, PartialEq)]
pub struct DockSettings {
    /// The lab that the settings belong to.
    pub lab: &'static Lab,
    /// The dock's parameters, with their current values.
    pub live_params: Vec<(&'static Param, u64)>,
    /// The setting that the learner has just changed, if there are earlier actions to replay with it.
    pub replayable: Option<String>,
    /// Whether the network is manual, if the learner may switch it.
    pub is_network_manual: Option<bool>,
    /// The current setup, if the learner may restart with a different setup.
    pub setup: Option<Setup>,
    pub dispatch: Callback<Msg>,
}

impl DockSettings {
    /// Returns whether *Options* has any settings.
    pub fn has_any(&self) -> bool {
        self.setup.is_some() || !self.live_params.is_empty() || self.is_network_manual.is_some()
    }

    /// Renders a setting. Changing a live parameter affects the current run. Any other parameter replays the run.
    pub(super) fn render_setting(
        &self,
        params: Vec<(&'static Param, u64)>,
        has_field: bool,
    ) -> Html {
        let can_replay = self.setup.is_some();
        let onchange = self.dispatch.reform(
            move |changed: Result<(&'static Param, u64), String>| match changed {
                Ok((param, value)) if can_replay && !param.live => {
                    Edit::ReplayWith(param.name, value).into()
                }
                Ok((param, value)) => {
                    Edit::ApplyInputs(vec![Input::Set(param.name.into(), value)]).into()
                }
                Err(why) => Msg::Notify(NotifyMsg::ShowError(why)),
            },
        );

        let key = params[0].0.name;
        let changed =
            params.iter().find(|(param, _)| self.replayable.as_deref() == Some(param.name));
        let replay = changed.map(|&(param, value)| {
            self.dispatch
                .reform(move |_: MouseEvent| Msg::from(Edit::ReplayWith(param.name, value)))
        });

        html! {
            <div {key} class="replayable" title={AuthorText::new(translate(params[0].0.meaning)).to_plain()}>
                <Setting lab={self.lab} params={params.clone()} {has_field} {onchange} />
                if let Some(onclick) = replay {
                    <button type="button" class="button small raised" {onclick}>
                        { Icon::Restart.html() }{ tr!("Replay with this value") }
                    </button>
                }
            </div>
        }
    }

    /// Renders a button for each choice, so that one click replays the run's actions under that choice.
    fn render_replay_choice(&self, param: &'static Param, chosen: u64) -> Html {
        let button = |(value, word): (u64, &&str)| {
            let onclick = self
                .dispatch
                .reform(move |_: MouseEvent| Msg::from(Edit::ReplayWith(param.name, value)));
            html! {
                <button type="button" aria-pressed={(value == chosen).to_string()} {onclick}>
                    { choice_label(self.lab, param, word) }
                </button>
            }
        };

        html! {
            <div key={param.name} class="setting choices" role="group" aria-label={translate(param.label)}>
                <span aria-hidden="true">{ translate(param.label) }</span>
                <div class="segments">{ for (0..).zip(param.choices).map(button) }</div>
            </div>
        }
    }

    /// Renders the switch between the automatic and the manual network, if there is one.
    pub fn render_network_switch(&self) -> Option<Html> {
        let is_manual = self.is_network_manual?;
        let button = |(value, word, name): (bool, &'static str, &'static str)| {
            let set = move |_: MouseEvent| {
                Msg::from(Edit::ApplyMainAction(vec![Input::Set(
                    NETWORK.name.into(),
                    value.into(),
                )]))
            };
            let onclick = (value != is_manual).then(|| self.dispatch.reform(set));
            html! {
                <button type="button" aria-label={name} aria-pressed={(value == is_manual).to_string()} {onclick}>
                    { word }
                </button>
            }
        };

        let choices = [
            (false, tr!("Automatic"), tr!("Automatic network")),
            (true, tr!("You"), tr!("You are the network")),
        ];
        Some(html! {
            <div class="setting network-switch act-load">
                <span aria-hidden="true">{ translate(NETWORK.label) }</span>
                <div class="segments">{ for choices.into_iter().map(button) }</div>
            </div>
        })
    }
}

/// Properties of [`MainSetting`].
#[derive(PartialEq, Properties)]
pub struct MainSettingProps {
    pub settings: DockSettings,
}

/// The lab's first setting, for the dock itself.
#[component]
pub fn MainSetting(MainSettingProps { settings }: &MainSettingProps) -> Html {
    let Some(params) = group_params(&settings.live_params).into_iter().next() else {
        return crate::widgets::empty_view();
    };

    let control = match params[..] {
        [(param, value)] if !param.live && !param.choices.is_empty() => {
            settings.render_replay_choice(param, value)
        }
        _ => settings.render_setting(params, false),
    };
    html! { <div class="dock-settings act-load">{ control }</div> }
}
