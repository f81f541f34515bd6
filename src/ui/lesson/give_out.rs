//! The link to a task, as a teacher gives it out. The learner's name may decide about its seed.

use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::{Component, Context, Event, Html, MouseEvent, html};

use faultline_kit::catalogue;
use faultline_play::lesson::hand_in::{SEEDS_TRIED, why_not_with};
use faultline_play::lesson::{Listed, listed, read, text_of};

use crate::browser::{self, checked, value_of};
use crate::chunk::{MISSING, Part};
use crate::labs;
use crate::parts::Icon;
use crate::route::learn_hash;

pub struct GiveOut {
    task: &'static Listed,
    names: Names,
    said: &'static str,
    /// The next seed is tried soon.
    next: Option<Timeout>,
}

/// Whether names give the seeds.
#[derive(Clone, PartialEq)]
enum Names {
    No,
    /// The task is being tried with other seeds: so many are done.
    Trying(usize),
    Yes,
    /// The task makes no sense with some seed.
    Refused(String),
}

pub enum GiveOutMsg {
    Choose(String),
    Names(bool),
    /// The lab is here, or not.
    Fetched(bool),
    Try,
    Copy,
    Copied(bool),
}

impl Component for GiveOut {
    type Message = GiveOutMsg;
    type Properties = ();

    fn create(_ctx: &Context<GiveOut>) -> GiveOut {
        GiveOut { task: &catalogue::lessons()[0], names: Names::No, said: "", next: None }
    }

    fn update(&mut self, ctx: &Context<GiveOut>, msg: GiveOutMsg) -> bool {
        self.said = "";
        match msg {
            GiveOutMsg::Choose(id) => {
                (self.task, self.names) = (listed(&id).unwrap_or(self.task), Names::No);
            }
            GiveOutMsg::Names(false) => self.names = Names::No,
            GiveOutMsg::Names(true) => {
                self.names = Names::Trying(0);
                let (link, lab) = (ctx.link().clone(), labs::find(self.task.lab));
                spawn_local(async move {
                    let is_here = match lab {
                        Some(lab) => lab.is_here() || lab.fetch().await,
                        None => false,
                    };
                    link.send_message(GiveOutMsg::Fetched(is_here));
                });
            }
            GiveOutMsg::Fetched(true) => self.next = Some(soon(ctx)),
            GiveOutMsg::Fetched(false) => self.names = Names::Refused(MISSING.into()),
            GiveOutMsg::Try => {
                let Names::Trying(done) = self.names else { return false };
                self.names = match (self.refusal(SEEDS_TRIED[done]), done + 1 == SEEDS_TRIED.len())
                {
                    (Some(why), _) => Names::Refused(why),
                    (None, true) => Names::Yes,
                    (None, false) => Names::Trying(done + 1),
                };
                if let Names::Trying(_) = self.names {
                    self.next = Some(soon(ctx));
                }
            }
            GiveOutMsg::Copy => {
                let link = ctx.link().clone();
                browser::copy(&self.address(), move |done| {
                    link.send_message(GiveOutMsg::Copied(done))
                });
            }
            GiveOutMsg::Copied(true) => self.said = "Copied.",
            GiveOutMsg::Copied(false) => {
                self.said = "The browser did not allow it: select the link and copy it by hand.";
            }
        }
        true
    }

    fn view(&self, ctx: &Context<GiveOut>) -> Html {
        let choose = ctx.link().callback(|event: Event| GiveOutMsg::Choose(value_of(&event)));
        let names = ctx.link().callback(|event: Event| GiveOutMsg::Names(checked(&event)));
        let copy = ctx.link().callback(|_: MouseEvent| GiveOutMsg::Copy);
        let options = |kind: &'static str, list: &'static [Listed]| {
            let option = move |listed: &'static Listed| {
                html! { <option value={listed.id} selected={listed == self.task}>{ format!("{kind}: {}", listed.title) }</option> }
            };
            list.iter().map(option).collect::<Vec<Html>>()
        };
        let is_on = !matches!(self.names, Names::No | Names::Refused(_));
        html! {
            <div class="stack">
                <label class="field"><span>{ "Task" }</span>
                    <select onchange={choose}>
                        <>{ for options("Lesson", catalogue::lessons()) }</>
                        <>{ for options("Challenge", catalogue::challenges()) }</>
                    </select>
                </label>
                <label class="check">
                    <input type="checkbox" checked={is_on} onchange={names} />
                    { "Each learner's name gives the seed: everybody has another run, and what was copied need not work" }
                </label>
                if let Names::Trying(done) = &self.names { <p role="status">{ format!("Trying the task with other seeds: {done} of {}", SEEDS_TRIED.len()) }</p> }
                if let Names::Refused(why) = &self.names { <p class="notice" role="alert">{ format!("Not with this task: {why}.") }</p> }
                <label class="field"><span>{ "The link for your learners" }</span>
                    <input type="text" readonly=true value={self.address()} />
                </label>
                <p class="row">
                    <button type="button" class="button" onclick={copy} disabled={matches!(self.names, Names::Trying(_))}>{ Icon::Copy.html() }{ "Copy the link" }</button>
                    <span role="status">{ self.said }</span>
                </p>
            </div>
        }
    }
}

impl GiveOut {
    fn address(&self) -> String {
        let names = if self.names == Names::Yes { "?seed=name" } else { "" };
        browser::address(&format!("{}{names}", learn_hash(self.task.id)))
    }

    /// Why the task cannot be done with this seed.
    fn refusal(&self, seed: u64) -> Option<String> {
        let lab = labs::find(self.task.lab)?.get();
        let lesson = read(text_of(self.task.id)?, &[lab]).ok()?;
        why_not_with(&lesson, seed).map(|why| why.message)
    }
}

/// Lets the page be drawn before the next seed is tried.
fn soon(ctx: &Context<GiveOut>) -> Timeout {
    let link = ctx.link().clone();
    Timeout::new(0, move || link.send_message(GiveOutMsg::Try))
}
