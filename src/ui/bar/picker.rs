//! The menu under a lab's name: its lesson, challenges and scenarios, and a search across the labs.

use yew::prelude::*;

use faultline_course::course::Item;
use faultline_kit::{Lab, Scenario, catalogue};
use faultline_sim::language::translate;
use faultline_sim::{tr, trn};

use crate::route::{lab_hash, scenario_hash};
use crate::widgets::Icon;
use crate::widgets::menu::MenuItem;
use crate::{browser, progress};

/// Number of scenarios listed until the user expands the list.
const SCENARIOS_SHOWN: usize = 4;

#[derive(Properties, PartialEq)]
pub struct PickerProps {
    pub lab: &'static Lab,
    /// The id of the scenario that is being played, or `Some("")` if there is none.
    #[prop_or_default]
    pub current_scenario: Option<&'static str>,
    #[prop_or_default]
    pub restart: Option<Callback<MouseEvent>>,
}

#[component]
pub fn Picker(&PickerProps { lab, current_scenario, ref restart }: &PickerProps) -> Html {
    let query = use_state(String::new);
    let shows_all = use_state(|| false);

    // On a touch screen, the focus would open a keyboard over the menu.
    use_effect_with((), |()| _ = browser::has_mouse() && browser::focus(".menu .search input"));
    let oninput = {
        let query = query.clone();
        move |event: InputEvent| query.set(browser::target_value(&event))
    };
    let show_all = {
        let shows_all = shows_all.clone();
        move |_| shows_all.set(!*shows_all)
    };

    let scenario = |it: &Scenario| {
        MenuItem::new(Icon::Play, translate(it.title))
            .with_current(current_scenario == Some(it.id))
            .into_link(&scenario_hash(lab, it))
    };

    let progress = progress::load();
    let wanted = query.trim().to_lowercase();
    let matches =
        |texts: &[&str]| texts.iter().any(|text| translate(text).to_lowercase().contains(&wanted));
    let found = || {
        let labs = catalogue::listing().iter().filter(|it| matches(&[it.title, it.section, it.id]));
        let labs = labs
            .map(|it| MenuItem::new(Icon::Flask, translate(it.title)).into_link(&lab_hash(it.id)));
        let scenarios = lab
            .scenarios
            .iter()
            .filter(|it| matches(&[it.title, it.shows, it.group]))
            .map(scenario);
        labs.chain(scenarios).collect::<Vec<_>>()
    };

    let story = Item::Story(lab.id);
    let labs = progress::path().through(story).labs();
    let place = labs.iter().position(|it| it.id == lab.id);
    let neighbours =
        [(-1, Icon::Back, tr!("lab" => "previous")), (1, Icon::Arrow, tr!("lab" => "next"))];
    let neighbours = neighbours.into_iter().filter_map(|(by, icon, note)| {
        let other = labs.get(place?.checked_add_signed(by)?)?;
        Some(
            MenuItem::new(icon, translate(other.title))
                .with_note(note)
                .into_link(&lab_hash(other.id)),
        )
    });

    let count = lab.scenarios.len().min(if *shows_all { usize::MAX } else { SCENARIOS_SHOWN });
    html! {
        <>
            <label class="search">
                { Icon::Search.html() }
                <input
                    type="search"
                    maxlength="100"
                    placeholder={tr!("Find a lab or a scenario")}
                    aria-label={tr!("Find a lab or a scenario")}
                    {oninput}
                />
            </label>
            <hr />
            if wanted.is_empty() {
                <div>
                    { crate::sequence::menu_items(lab.id, &progress, (current_scenario == Some("")).then_some(story)) }
                </div>
                <div>
                    for group in lab.scenarios[..count].chunk_by(|one, next| one.group == next.group) {
                        <p class="eyebrow">
                            { if *shows_all && !group[0].group.is_empty() { translate(group[0].group) } else { tr!("Scenarios") } }
                        </p>
                        <div>{ for group.iter().map(scenario) }</div>
                    }
                </div>
                if lab.scenarios.len() > SCENARIOS_SHOWN {
                    <button type="button" class="item stays" aria-expanded={shows_all.to_string()} onclick={show_all}>
                        { Icon::Down.html() }
                        { trn!(
                            lab.scenarios.len(),
                            "All {count} scenarios",
                            "All {count} scenarios",
                            count = lab.scenarios.len()
                        ) }
                    </button>
                }
                <p class="eyebrow">{ tr!("Other labs") }</p>
                <div>{ for neighbours }</div>
                if let Some(restart) = restart {
                    <hr />
                    { MenuItem::new(Icon::Reset, tr!("Start this run again")).into_button(restart.clone()) }
                }
            } else {
                { match found() {
                    found if found.is_empty() => html! {
                        <p class="eyebrow" role="status">{ tr!("No lab or scenario matches your search.") }</p>
                    },
                    found => html! { <div>{ for found }</div> },
                } }
            }
        </>
    }
}
