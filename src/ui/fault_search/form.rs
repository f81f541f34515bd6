//! The form that chooses what a search tries to break.

use yew::prelude::{Callback, Component, Context, Event, Html, Properties, SubmitEvent, html};

use faultline_kit::{Lab, Promise, Setup};
use faultline_play::analysis::search::{
    DEFAULT_FAILURE_DURATION, Plan, RUNS_MAX, Search, Target, applicable_promises,
};
use faultline_play::script::values;
use faultline_sim::language::translate;
use faultline_sim::{msg, tr};

use crate::browser;

/// The headings of the option groups in the "What to break" list, in order.
const GROUP_HEADINGS: [&str; 5] = [
    msg!("The lab’s promises"),
    msg!("Anything"),
    msg!("Disrupt normal operation"),
    msg!("Cause a lasting state"),
    msg!("Violate an invariant"),
];

#[derive(Properties, PartialEq)]
pub struct SearchFormProps {
    pub setup: Setup,
    /// Receives the new search, or the reason why it cannot start.
    pub on_start: Callback<Result<Box<Search>, String>>,
}

#[derive(Clone, Copy, PartialEq)]
enum SearchObjective {
    Promise(&'static Promise),
    Target(Target),
}

pub struct SearchForm {
    choices: Vec<SearchObjective>,
    chosen: SearchObjective,
    /// Whether the search may also erase disks.
    may_wipe_disks: bool,
}

pub enum SearchFormMsg {
    Choose(usize),
    SetWipeDisks(bool),
    /// Starts a search. Holds the text of the duration field.
    Submit(String),
}

impl Component for SearchForm {
    type Message = SearchFormMsg;
    type Properties = SearchFormProps;

    fn create(ctx: &Context<SearchForm>) -> SearchForm {
        let setup = &ctx.props().setup;
        let targets = Target::offered(setup).expect("the current run's setup is valid");
        let choices = applicable_promises(setup)
            .into_iter()
            .map(SearchObjective::Promise)
            .chain(targets.into_iter().map(SearchObjective::Target));
        let chosen = Search::default_promise(setup).map_or_else(
            || SearchObjective::Target(Target::likely(setup)),
            SearchObjective::Promise,
        );
        SearchForm { choices: choices.collect(), chosen, may_wipe_disks: false }
    }

    fn update(&mut self, ctx: &Context<SearchForm>, msg: SearchFormMsg) -> bool {
        match msg {
            SearchFormMsg::Choose(index) => {
                self.chosen = self.choices.get(index).copied().unwrap_or(self.chosen)
            }
            SearchFormMsg::SetWipeDisks(wipe) => self.may_wipe_disks = wipe,
            SearchFormMsg::Submit(duration) => {
                ctx.props()
                    .on_start
                    .emit(self.create_search(ctx.props().setup.clone(), &duration).map(Box::new));
            }
        }
        true
    }

    fn view(&self, ctx: &Context<SearchForm>) -> Html {
        let link = ctx.link();
        let lab = ctx.props().setup.lab();
        let onsubmit = link.callback(|event: SubmitEvent| {
            event.prevent_default();
            SearchFormMsg::Submit(browser::field_value(&event, "lasts"))
        });
        let choose = link.callback(|event: Event| {
            SearchFormMsg::Choose(browser::target_value(&event).parse().unwrap_or(0))
        });

        let wipe =
            link.callback(|event: Event| SearchFormMsg::SetWipeDisks(browser::is_checked(&event)));
        html! {
            <form class="stack" {onsubmit}>
                <p>
                    { tr!("The search injects faults in run after run with your settings, and keeps the mildest ones that succeed.") }
                </p>
                <div class="row seeds-fields">
                    <label class="field grow search-target">
                        <span>{ tr!("What to break") }</span>
                        <select onchange={choose} autofocus=true>
                            { for (0..GROUP_HEADINGS.len()).map(|group| self.render_option_group(group, lab)) }
                        </select>
                    </label>
                    if matches!(self.chosen, SearchObjective::Target(target) if target.lasts()) {
                        <label class="field">
                            <span>{ tr!("For at least") }</span>
                            <input
                                class="number"
                                type="text"
                                name="lasts"
                                autocomplete="off"
                                ~defaultValue={DEFAULT_FAILURE_DURATION.to_string()}
                            />
                        </label>
                    }
                    <button type="submit" class="button main">{ tr!("Break it") }</button>
                </div>
                if matches!(self.chosen, SearchObjective::Target(_)) {
                    <label class="choice">
                        <input type="checkbox" checked={self.may_wipe_disks} onchange={wipe} />
                        <span>{ tr!("Erase disks too. Most protocols do not claim to survive that.") }</span>
                    </label>
                }
            </form>
        }
    }
}

impl SearchForm {
    fn create_search(&self, setup: Setup, duration: &str) -> Result<Search, String> {
        let target = match self.chosen {
            SearchObjective::Promise(promise) => {
                return Search::for_promise(setup, promise, RUNS_MAX);
            }
            SearchObjective::Target(target) => target,
        };

        let lasts = if target.lasts() {
            values::span(duration, "s").map_err(|why| tr!("for at least: {why}"))?
        } else {
            DEFAULT_FAILURE_DURATION
        };
        Search::new(Plan { setup, target, lasts, wipe: self.may_wipe_disks, runs: RUNS_MAX })
    }

    fn render_option_group(&self, group: usize, lab: &Lab) -> Html {
        let option = |(index, choice): (usize, &SearchObjective)| {
            let (own, label) = choice.group_and_label(lab);
            (own == group).then(|| html! {
                <option value={index.to_string()} selected={*choice == self.chosen}>{ label }</option>
            })
        };
        let options: Vec<Html> = self.choices.iter().enumerate().filter_map(option).collect();
        html! {
            if !options.is_empty() { <optgroup label={translate(GROUP_HEADINGS[group])}>{ for options }</optgroup> }
        }
    }
}

impl SearchObjective {
    /// Returns the index of this option's group in [`GROUP_HEADINGS`], and the option's label.
    fn group_and_label(self, lab: &Lab) -> (usize, String) {
        let meaning = |english| translate(english).trim_end_matches(['.', '。']).replace('`', "");
        match self {
            SearchObjective::Promise(promise) => (0, translate(promise.challenge).into()),
            SearchObjective::Target(Target::Users) => (1, tr!("Leave users unserved").into()),
            SearchObjective::Target(Target::Invariants) => (1, tr!("Violate any invariant").into()),
            SearchObjective::Target(Target::Goal(goal)) => {
                (2, tr!("Break the goal “{goal}”", goal = meaning(goal.means)))
            }
            SearchObjective::Target(Target::Not(goal)) => {
                (3, tr!("Cause the state “{state}”", state = meaning(goal.means)))
            }
            SearchObjective::Target(Target::Invariant(name)) => {
                let means =
                    lab.invariants.iter().find(|it| it.name == name).map_or(name, |it| it.means);
                (4, tr!("Break the rule “{rule}”", rule = meaning(means)))
            }
        }
    }
}
