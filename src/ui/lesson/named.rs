//! A lesson whose seed comes from the learner's name: the name is asked for before it begins.

use yew::prelude::{Callback, Component, Context, Html, Properties, SubmitEvent, html};

use faultline_kit::Lab;
use faultline_play::lesson::hand_in::{for_name, tidy_name};
use faultline_play::lesson::{Listed, outline, read};
use faultline_play::link::pairs;

use crate::browser;
use crate::settings::Settings;

use super::hand_in::kept_name;
use super::written::text_of;
use super::{Lesson, Luck};

/// Whether the link, or the lesson itself, asks for names.
pub fn is_asked_for(listed: &Listed) -> bool {
    let hash = browser::hash();
    let query = hash.split_once('?').map_or("", |(_, query)| query);
    let by_link = pairs(query).iter().any(|(name, value)| name == "seed" && value == "name");
    by_link || outline(text_of(listed)).seed_from_name
}

#[derive(Properties, PartialEq)]
pub struct NamedProps {
    pub listed: &'static Listed,
    pub lab: &'static Lab,
    pub settings: Settings,
    pub set_settings: Callback<Settings>,
}

pub struct Named {
    luck: Option<Luck>,
    /// Why the lesson cannot begin with the name that was given.
    why: Option<String>,
}

impl Component for Named {
    /// The name that was given.
    type Message = String;
    type Properties = NamedProps;

    fn create(ctx: &Context<Named>) -> Named {
        let luck = kept_name(ctx.props().listed.id).map(|(name, seed)| Luck { name, seed });
        Named { luck, why: None }
    }

    fn update(&mut self, ctx: &Context<Named>, name: String) -> bool {
        let NamedProps { listed, lab, .. } = ctx.props();
        let name = tidy_name(&name);
        let lesson = read(text_of(listed), &[lab]).map_err(|why| why.to_string());
        match lesson.and_then(|lesson| for_name(&lesson, &name)) {
            Ok((seed, _)) => self.luck = Some(Luck { name, seed }),
            Err(why) => self.why = Some(why),
        }
        true
    }

    fn view(&self, ctx: &Context<Named>) -> Html {
        let NamedProps { listed, lab, settings, set_settings } = ctx.props();
        if let Some(luck) = self.luck.clone() {
            let (settings, set_settings) = (settings.clone(), set_settings.clone());
            return html! { <Lesson listed={*listed} lab={*lab} {settings} {set_settings} {luck} /> };
        }
        let onsubmit = ctx.link().callback(|event: SubmitEvent| {
            event.prevent_default();
            browser::field(&event, "name")
        });
        html! {
            <main class="page lost">
                <h1>{ listed.title }</h1>
                <p>{ "Your name decides about chance in this task: everybody gets another run. Write it as your course knows it. You hand your work in under this name." }</p>
                <form class="row name-form" {onsubmit}>
                    <label class="field"><span>{ "Your name" }</span>
                        <input type="text" name="name" autocomplete="name" autofocus=true />
                    </label>
                    <button type="submit" class="button main">{ "Begin" }</button>
                </form>
                if let Some(why) = &self.why { <p class="notice" role="alert">{ format!("It cannot begin: {why}.") }</p> }
                <p class="soft small">{ "The name stays in this browser and in what you hand in." }</p>
            </main>
        }
    }
}
