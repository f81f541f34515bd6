//! The form that chooses what a search tries to break.

use yew::prelude::{Callback, Component, Context, Event, Html, Properties, SubmitEvent, html};

use faultline_kit::{Definition, Lab, Promise, Setup};
use faultline_play::script::values;
use faultline_play::search::{DEFAULT_FAILURE_DURATION, Plan, RUNS_MAX, Search, Target, promises};

use crate::browser;

/// The headings of the menu, in order.
const GROUP_HEADINGS: [&str; 5] = [
    "The lab’s promises",
    "Anything",
    "Make this false",
    "Keep this true",
    "Violate this invariant",
];

#[derive(Properties, PartialEq)]
pub struct SearchFormProps {
    pub setup: Setup,
    /// Receives the new search, or the reason why it cannot start.
    pub on_start: Callback<Result<Box<Search>, String>>,
}

#[derive(Clone, Copy, PartialEq)]
enum Choice {
    Promise(&'static Promise),
    Target(Target),
}

pub struct SearchForm {
    choices: Vec<Choice>,
    chosen: Choice,
    /// Whether the search may also erase disks.
    wipe: bool,
}

pub enum SearchFormMsg {
    Choose(usize),
    Wipe(bool),
    /// Starts a search, given the text of the duration field.
    Submit(String),
}

impl Component for SearchForm {
    type Message = SearchFormMsg;
    type Properties = SearchFormProps;

    fn create(ctx: &Context<SearchForm>) -> SearchForm {
        let setup = &ctx.props().setup;
        let targets = Target::offered(setup).expect("the current run's setup is valid");
        let choices = promises(setup)
            .into_iter()
            .map(Choice::Promise)
            .chain(targets.into_iter().map(Choice::Target));
        let chosen = Search::default_promise(setup)
            .map_or_else(|| Choice::Target(Target::likely(setup)), Choice::Promise);
        SearchForm { choices: choices.collect(), chosen, wipe: false }
    }

    fn update(&mut self, ctx: &Context<SearchForm>, msg: SearchFormMsg) -> bool {
        match msg {
            SearchFormMsg::Choose(index) => {
                self.chosen = self.choices.get(index).copied().unwrap_or(self.chosen)
            }
            SearchFormMsg::Wipe(wipe) => self.wipe = wipe,
            SearchFormMsg::Submit(lasts) => {
                ctx.props()
                    .on_start
                    .emit(self.search(ctx.props().setup.clone(), &lasts).map(Box::new));
            }
        }
        true
    }

    fn view(&self, ctx: &Context<SearchForm>) -> Html {
        let (link, lab) = (ctx.link(), ctx.props().setup.lab());
        let onsubmit = link.callback(|event: SubmitEvent| {
            event.prevent_default();
            SearchFormMsg::Submit(browser::field_value(&event, "lasts"))
        });
        let choose = link.callback(|event: Event| {
            SearchFormMsg::Choose(browser::target_value(&event).parse().unwrap_or(0))
        });
        let wipe = link.callback(|event: Event| SearchFormMsg::Wipe(browser::is_checked(&event)));
        html! {
            <form class="stack" {onsubmit}>
                <p>{ "The search injects faults in run after run with your settings, and keeps the mildest ones that succeed." }</p>
                <div class="row seeds-fields">
                    <label class="field grow search-target">
                        <span>{ "What to break" }</span>
                        <select onchange={choose} autofocus=true>{ for (0..GROUP_HEADINGS.len()).map(|group| self.group(group, lab)) }</select>
                    </label>
                    if matches!(self.chosen, Choice::Target(target) if target.lasts()) {
                        <label class="field">
                            <span>{ "For at least" }</span>
                            <input class="number" type="text" name="lasts" autocomplete="off" ~defaultValue={DEFAULT_FAILURE_DURATION.to_string()} />
                        </label>
                    }
                    <button type="submit" class="button main">{ "Break it" }</button>
                </div>
                if matches!(self.chosen, Choice::Target(_)) {
                    <label class="choice">
                        <input type="checkbox" checked={self.wipe} onchange={wipe} />
                        <span>{ "Erase disks too. Most protocols do not claim to survive that." }</span>
                    </label>
                }
            </form>
        }
    }
}

impl SearchForm {
    fn search(&self, setup: Setup, lasts: &str) -> Result<Search, String> {
        let target = match self.chosen {
            Choice::Promise(promise) => return Search::for_promise(setup, promise, RUNS_MAX),
            Choice::Target(target) => target,
        };
        let lasts = match target.lasts() {
            true => values::span(lasts, "s").map_err(|why| format!("for at least: {why}"))?,
            false => DEFAULT_FAILURE_DURATION,
        };
        Search::new(Plan { setup, target, lasts, wipe: self.wipe, runs: RUNS_MAX })
    }

    fn group(&self, group: usize, lab: &Lab) -> Html {
        let option = |(index, choice): (usize, &Choice)| {
            let (own, label) = choice.entry(lab);
            (own == group).then(|| html! { <option value={index.to_string()} selected={*choice == self.chosen}>{ label }</option> })
        };
        let options: Vec<Html> = self.choices.iter().enumerate().filter_map(option).collect();
        html! { if !options.is_empty() { <optgroup label={GROUP_HEADINGS[group]}>{ for options }</optgroup> } }
    }
}

impl Choice {
    /// Returns its index in [`GROUP_HEADINGS`], and its label.
    fn entry(self, lab: &Lab) -> (usize, String) {
        let meaning = |definitions: &[Definition], name: &str| {
            let definition = definitions.iter().find(|definition| definition.name == name);
            definition
                .map_or(name, |definition| definition.means)
                .trim_end_matches('.')
                .replace('`', "")
        };
        match self {
            Choice::Promise(promise) => (0, promise.challenge.into()),
            Choice::Target(Target::Users) => (1, "Leave users unserved".into()),
            Choice::Target(Target::Invariants) => (1, "Violate any invariant".into()),
            Choice::Target(Target::Goal(name)) => {
                (2, format!("No longer true: {}", meaning(lab.goals, name)))
            }
            Choice::Target(Target::Not(name)) => (3, meaning(lab.goals, name)),
            Choice::Target(Target::Invariant(name)) => {
                (4, format!("Violate: {}", meaning(lab.invariants, name)))
            }
        }
    }
}
