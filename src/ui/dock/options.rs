//! The settings under *Options*: those of the lab's mechanism, the other groups, the faulty implementations, and the seed.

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
use crate::widgets::{Icon, explain_course, render_prose};

use super::DockSettings;

/// Properties of [`MenuSettings`].
#[derive(PartialEq, Properties)]
pub struct MenuSettingsProps {
    pub settings: DockSettings,
}

/// The settings under *Options*.
#[component]
pub fn MenuSettings(MenuSettingsProps { settings }: &MenuSettingsProps) -> Html {
    let is_other = |param: &&Param| {
        !param.is_network_switch() && settings.live_params.iter().all(|(live, _)| live != param)
    };
    let others = settings.setup.iter().flat_map(|setup| {
        setup.lab().params.iter().filter(is_other).map(|param| (param, setup.param(param.name)))
    });
    let all: Vec<_> = settings.live_params.iter().copied().chain(others).collect();

    let mut groups: Vec<&'static str> = Vec::new();
    for (param, _) in &all {
        if !groups.contains(&param.group) {
            groups.insert(if param.group.is_empty() { 0 } else { groups.len() }, param.group);
        }
    }

    let render_group = |(index, group): (usize, &&'static str)| {
        let summary = translate(if group.is_empty() { settings.lab.title } else { group });
        html! {
            <Collapsible key={*group} {summary} subject={tr!("settings")} starts_open={index == 0}>
                for setting in all.iter().filter(|(param, _)| param.group == *group) {
                    <div key={setting.0.name}>
                        { settings.render_setting(vec![*setting], true) }
                        <p class="meaning">{ render_prose(translate(setting.0.meaning)) }</p>
                    </div>
                }
            </Collapsible>
        }
    };

    html! { <>
        { settings.render_network_switch() }
        <div class="setting-groups">{ for groups.iter().enumerate().map(render_group) }</div>
        if let Some(setup) = &settings.setup {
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
