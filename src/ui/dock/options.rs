//! The settings under *Options*: the basic ones first, then the others, the faulty implementations, and the seed.

use yew::prelude::{Event, Html, MouseEvent, Properties, component, html};

use faultline_kit::words::capitalized;
use faultline_kit::{Param, Setup, Variant};
use faultline_play::script::values;
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::browser;
use crate::collapsible::Collapsible;
use crate::state::{Edit, Msg, NotifyMsg};
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, explain_course, group_params, render_prose};

use super::DockSettings;

/// Number of basic settings, in the dock and its menu together.
const BASIC_SETTINGS: usize = 5;

/// Properties of [`MenuSettings`].
#[derive(PartialEq, Properties)]
pub struct MenuSettingsProps {
    pub settings: DockSettings,
    /// Number of settings that the dock itself shows.
    pub in_dock: usize,
}

/// The settings in the dock's menu.
#[component]
pub fn MenuSettings(MenuSettingsProps { settings, in_dock }: &MenuSettingsProps) -> Html {
    let is_other = |param: &&Param| {
        !param.is_network_switch() && settings.live_params.iter().all(|(live, _)| live != param)
    };
    let others = settings.setup.iter().flat_map(|setup| {
        setup.lab().params.iter().filter(is_other).map(|param| (param, setup.param(param.name)))
    });
    let all = group_params(&settings.live_params.iter().copied().chain(others).collect::<Vec<_>>());
    let in_dock = group_params(&settings.live_params).len().min(*in_dock);
    let basic = all.iter().take(BASIC_SETTINGS).skip(in_dock);

    // The ends of a range are repeated one by one, because its slider has no fields and reaches only the usual values.
    let more = all
        .iter()
        .enumerate()
        .filter(|(index, params)| *index >= BASIC_SETTINGS || params.len() > 1);
    let more: Vec<Html> = more
        .flat_map(|(_, params)| params)
        .map(|setting| {
            html! { <>
                { settings.render_setting(vec![*setting]) }
                <p class="meaning">{ render_prose(translate(setting.0.meaning)) }</p>
            </> }
        })
        .collect();

    html! { <>
        <div>{ for basic.map(|params| settings.render_setting(params.clone())) }</div>
        if let Some(setup) = &settings.setup {
            if !more.is_empty() {
                <Collapsible summary={tr!("More settings")}>{ for more }</Collapsible>
            }
            if setup.lab().variants.len() > 1 {
                <Collapsible summary={tr!("Faulty implementations")}>
                    <>{ for setup.lab().variants.iter().map(|it| render_variant(settings, setup, it)) }</>
                    { explain_course(setup.lab()) }
                </Collapsible>
            }
            <hr />
            { render_seed(settings, setup) }
        }
    </> }
}

fn render_variant(settings: &DockSettings, setup: &Setup, variant: &'static Variant) -> Html {
    let is_current = setup.variant().name == variant.name;
    let setup = setup.clone();
    let onclick = settings.dispatch.reform(move |_: MouseEvent| {
        let mut setup = setup.clone();
        match setup.set_variant(variant.name).and_then(|()| setup.start()) {
            Ok(_) => Msg::from(Edit::ReplayWithSetup(setup)),
            Err(why) => Msg::Notify(NotifyMsg::ShowError(why)),
        }
    });

    html! {
        <button type="button" class="item" aria-current={is_current.then_some("true")} {onclick}>
            <span>
                { capitalized(translate(&variant.name.replace('-', " "))) }
                <small>{ render_prose(translate(variant.what)) }</small>
            </span>
        </button>
    }
}

fn render_seed(settings: &DockSettings, setup: &Setup) -> Html {
    let replay = {
        let setup = setup.clone();
        move |seed| {
            let mut setup = setup.clone();
            setup.seed = seed;
            Msg::from(Edit::ReplayWithSetup(setup))
        }
    };
    let onchange = settings.dispatch.reform({
        let replay = replay.clone();
        move |event: Event| match values::whole(&browser::target_value(&event)) {
            Ok(seed) => replay(seed),
            Err(why) => Msg::Notify(NotifyMsg::ShowError(tr!("seed: {why}"))),
        }
    });
    let reseed = settings
        .dispatch
        .reform(move |_: MouseEvent| replay((js_sys::Math::random() * 10_000.0) as u64));

    let seed = setup.seed.to_string();
    html! { <>
        <label class="setting" title={tr!("Seed: the same seed and the same actions give the same run")}>
            <span>{ tr!("Seed") }</span>
            <span class="value">
                <input type="text" inputmode="numeric" maxlength="40" ~style={format!("--digits:{}", seed.len() + 2)}
                    value={seed.clone()} {onchange} />
            </span>
        </label>
        { MenuItem::new(Icon::Restart, tr!("New random seed")).into_button(reseed) }
    </> }
}
