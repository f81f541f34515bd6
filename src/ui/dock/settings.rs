//! The settings in the dock and in its menu.

use yew::prelude::{Callback, Html, MouseEvent, Properties, component, html};

use faultline_kit::{Lab, NETWORK, Param, Setup, VariantKind};
use faultline_play::explain::names::labels::choice_label;
use faultline_sim::language::translate;
use faultline_sim::{Input, msg, tr};

use crate::state::{Dialog, Edit, Msg, NotifyMsg, PanelMsg};
use crate::widgets::menu::{MenuItem, segmented_control};
use crate::widgets::{Icon, Setting, group_params};

/// Maximum number of settings in the dock and its menu combined. The rest are under "All settings".
const MAX_VISIBLE_SETTINGS: usize = 6;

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
    /// Returns whether any settings are left for the menu when the dock shows `count` of them.
    pub fn has_settings_for_menu(&self, count: usize) -> bool {
        self.setup.is_some() || group_params(&self.live_params).len() > count
    }

    /// Renders a setting. Changing a live parameter affects the current run. Any other parameter replays the run.
    fn render_setting(&self, params: Vec<(&'static Param, u64)>) -> Html {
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
            <div {key} class="replayable">
                <Setting lab={self.lab} {params} {onchange} />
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
            <div key={param.name} class="setting replays" role="group" aria-label={translate(param.label)}>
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

    fn open_setup_dialog_callback(&self) -> Callback<MouseEvent> {
        self.dispatch.reform(|_| Msg::Panel(PanelMsg::SetDialog(Some(Dialog::Setup))))
    }

    /// Renders the variant selector. "With a bug" opens the setup dialog, which explains each bug.
    fn variant_selector(&self, setup: &Setup) -> Html {
        let variants = setup.lab().variants;
        let kinds = [
            (VariantKind::Corrected, msg!("Corrected")),
            (VariantKind::AsPrinted, msg!("As printed")),
            (VariantKind::Mutation, msg!("With a bug")),
        ];

        let kinds = kinds
            .into_iter()
            .filter(|(kind, _)| variants.iter().any(|variant| variant.kind == *kind));
        let present = setup.clone();
        let choose = self.dispatch.reform(move |kind| {
            let mut setup = present.clone();
            let variant = variants
                .iter()
                .find(|variant| variant.kind == kind && kind != VariantKind::Mutation);
            match variant
                .map(|variant| setup.set_variant(variant.name).and_then(|()| setup.start()))
            {
                Some(Ok(_)) => Msg::from(Edit::ReplayWithSetup(setup)),
                Some(Err(why)) => Msg::Notify(NotifyMsg::ShowError(why)),
                None => Msg::Panel(PanelMsg::SetDialog(Some(Dialog::Setup))),
            }
        });

        html! {
            <>
                <p class="eyebrow">{ tr!("program code" => "Code") }</p>
                { segmented_control(tr!("program code" => "Code"), kinds, &setup.variant().kind, &choose) }
                <hr />
            </>
        }
    }
}

/// Properties of [`InlineSettings`].
#[derive(PartialEq, Properties)]
pub struct InlineSettingsProps {
    pub settings: DockSettings,
    pub in_dock: usize,
}

/// The settings shown directly in the dock: of the settings that can change during a run, the first `in_dock` are
/// shown.
#[component]
pub fn InlineSettings(props: &InlineSettingsProps) -> Html {
    let shown: Vec<Html> = group_params(&props.settings.live_params)
        .into_iter()
        .take(props.in_dock)
        .map(|params| match params[..] {
            [(param, value)] if !param.live && !param.choices.is_empty() => {
                props.settings.render_replay_choice(param, value)
            }
            _ => props.settings.render_setting(params),
        })
        .collect();

    if shown.is_empty() {
        return crate::widgets::empty_view();
    }
    html! { <div class="dock-settings act-load">{ for shown }</div> }
}

/// Properties of [`MenuSettings`].
#[derive(PartialEq, Properties)]
pub struct MenuSettingsProps {
    pub settings: DockSettings,
    pub in_dock: usize,
}

/// The contents of the dock's menu: the variant, the seed, and the remaining settings. `in_dock` is the number of
/// settings that the dock itself shows.
#[component]
pub fn MenuSettings(props: &MenuSettingsProps) -> Html {
    let MenuSettingsProps { settings, in_dock } = props;
    let others = settings
        .setup
        .iter()
        .flat_map(|setup| setup.lab().params.iter().map(|param| (param, setup.param(param.name))));
    let others = others
        .filter(|(param, _)| !param.is_network_switch())
        .filter(|(param, _)| settings.live_params.iter().all(|(live, _)| live.name != param.name));
    let all: Vec<_> = settings.live_params.iter().copied().chain(others).collect();
    let shown = group_params(&all)
        .into_iter()
        .take(MAX_VISIBLE_SETTINGS)
        .skip(group_params(&settings.live_params).len().min(*in_dock));

    let reseed = |setup: &Setup| {
        let setup = setup.clone();
        settings.dispatch.reform(move |_: MouseEvent| {
            let mut setup = setup.clone();
            setup.seed = (js_sys::Math::random() * 10_000.0) as u64;
            Msg::from(Edit::ReplayWithSetup(setup))
        })
    };

    html! {
        <>
            { settings.setup.as_ref().map(|setup| settings.variant_selector(setup)) }
            <div>{ for shown.map(|params| settings.render_setting(params)) }</div>
            if let Some(setup) = &settings.setup {
                { MenuItem::new(Icon::Sliders, tr!("All settings")).into_button(settings.open_setup_dialog_callback()) }
                <hr />
                {
                    MenuItem::new(Icon::Restart, tr!("New random seed"))
                        .with_note(tr!("now {seed}", seed = setup.seed))
                        .into_button(reseed(setup))
                }
            }
        </>
    }
}
