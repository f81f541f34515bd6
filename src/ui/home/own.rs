//! The learner's own way through the course: what they have done, what comes next, and a text to take it along.

use yew::prelude::{Callback, Component, Context, Html, InputEvent, MouseEvent, Properties, html};

use faultline_kit::Listing;
use faultline_kit::catalogue;
use faultline_play::course::{Progress, challenges_of, lessons_of, tasks, tasks_of};
use faultline_play::lesson::Listed;
use faultline_play::narrate::capital;

use crate::browser::{copy, value_of};
use crate::parts::Icon;
use crate::progress;
use crate::route::learn_hash;

/// How much of the course is done.
pub fn way(progress: &Progress, changed: Callback<Progress>) -> Html {
    let done = |list: &[Listed]| list.iter().filter(|task| progress.is_done(task.id)).count();
    let (lessons, challenges) = (done(catalogue::lessons()), done(catalogue::challenges()));
    html! {
        <section class="own-way" aria-label="What you have done">
            <p>{ format!("You have done {lessons} of {} lessons and {challenges} of {} challenges.", catalogue::lessons().len(), catalogue::challenges().len()) }</p>
            <progress max={tasks().count().to_string()} value={(lessons + challenges).to_string()} aria-hidden="true" />
            { html! { <Along progress={progress.clone()} {changed} /> } }
        </section>
    }
}

/// What the tasks of a section take, and how many of them are done.
pub fn of_section(labs: &[Listing], progress: &Progress) -> String {
    let minutes: u64 = tasks_of(labs).map(|task| task.minutes).sum();
    let done = tasks_of(labs).filter(|task| progress.is_done(task.id)).count();
    format!(" {minutes} minutes, {done} of {} done", tasks_of(labs).count())
}

/// The lesson and the challenges of a lab.
pub fn to_learn(lab: &Listing, progress: &Progress) -> Html {
    let task = |kind: &'static str, task: &'static Listed| {
        let done = progress.is_done(task.id);
        let words = if done { " · done" } else { "" };
        html! {
            <li>
                <a href={format!("#{}", learn_hash(task.id))}>{ kind }{ ": " }{ task.title }</a>
                <span class="soft small">if done { { Icon::Check.html() } }{ format!("{} minutes{words}", task.minutes) }</span>
            </li>
        }
    };
    html! {
        <ul class="to-learn">
            <>{ for lessons_of(lab.id).map(|it| task("Lesson", it)) }</>
            <>{ for challenges_of(lab.id).map(|it| task("Challenge", it)) }</>
        </ul>
    }
}

/// What was done as a text, to be kept or brought to another computer.
struct Along {
    /// What stands in the field, once somebody has typed there.
    typed: Option<String>,
    /// What has come of the last button.
    told: String,
}

#[derive(Properties, PartialEq)]
struct AlongProps {
    progress: Progress,
    changed: Callback<Progress>,
}

enum AlongMsg {
    Type(String),
    Copy,
    Copied(bool),
    Add,
}

impl Component for Along {
    type Message = AlongMsg;
    type Properties = AlongProps;

    fn create(_ctx: &Context<Along>) -> Along {
        Along { typed: None, told: String::new() }
    }

    fn update(&mut self, ctx: &Context<Along>, msg: AlongMsg) -> bool {
        match msg {
            AlongMsg::Type(text) => self.typed = Some(text),
            AlongMsg::Copy => {
                let done = ctx.link().callback(AlongMsg::Copied);
                copy(&ctx.props().progress.to_string(), move |copied| done.emit(copied));
                return false;
            }
            AlongMsg::Copied(true) => self.told = "Copied.".into(),
            AlongMsg::Copied(false) => {
                self.told = "The browser does not allow that. Select the text and copy it.".into();
            }
            AlongMsg::Add => match Progress::read(self.typed.as_deref().unwrap_or_default()) {
                Ok(more) => {
                    ctx.props().changed.emit(progress::add(&more));
                    *self = Along { typed: None, told: "Added. Nothing was lost.".into() };
                }
                Err(why) => self.told = format!("{}.", capital(&why)),
            },
        }
        true
    }

    fn view(&self, ctx: &Context<Along>) -> Html {
        let text = self.typed.clone().unwrap_or_else(|| ctx.props().progress.to_string());
        let oninput = ctx.link().callback(|event: InputEvent| AlongMsg::Type(value_of(&event)));
        let copy = ctx.link().callback(|_: MouseEvent| AlongMsg::Copy);
        let add = ctx.link().callback(|_: MouseEvent| AlongMsg::Add);
        html! {
            <details class="along">
                <summary>{ "Take it to another computer" }</summary>
                <div class="stack">
                    <p class="soft">{ "Only this browser knows what you have done. Keep this text, and paste it here on the other computer." }</p>
                    <label class="field"><span>{ "What you have done" }</span>
                        <textarea rows="6" value={text} {oninput} />
                    </label>
                    <div class="row">
                        <button type="button" class="button" onclick={copy}>{ Icon::Copy.html() }{ "Copy" }</button>
                        <button type="button" class="button" onclick={add} disabled={self.typed.is_none()}>{ Icon::Plus.html() }{ "Add what stands here" }</button>
                        <span role="status">{ &self.told }</span>
                    </div>
                </div>
            </details>
        }
    }
}
