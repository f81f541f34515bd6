//! The dock, in the console's row: the suggested actions, *What if…* and *Options*. Below a narrow picture, the verbs of a
//! selection replace the actions.

mod options;
mod partition;
mod settings;
mod story;
mod verbs;
mod waiting;
mod what_if;

use yew::prelude::{
    Callback, Html, MouseEvent, PointerEvent, Properties, classes, component, html, use_mut_ref,
};

use faultline_controller::{DockButton, Shared};
use faultline_play::RunId;
use faultline_play::share::embed::options::Action;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Input, Scene, tr};

use crate::allowed::AllowedActions;
use crate::browser;
use crate::state::{ComparisonMsg, Edit, Layout, Msg, PartitionDraft, PartitionEdit, StoryMsg};
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, Menu, apply_on_click};

use options::MenuSettings;
pub use settings::DockSettings;
use settings::MainSetting;
pub use story::{StoryBar, invitation};
pub use verbs::{VerbRow, Verbs};
pub use waiting::WaitingControls;
pub use what_if::WhatIf;

/// Properties of [`Dock`].
#[derive(Clone, PartialEq, Properties)]
pub struct DockProps {
    pub scene: Shared<Scene>,
    /// The verbs of the selection, if there is no room for them in the picture.
    pub verbs: Option<Verbs>,
    pub groups: Option<Shared<PartitionDraft>>,
    /// The design editor's buttons, which replace all suggested actions except the story's.
    pub tools: Option<Html>,
    /// The controls of the manual network.
    pub moves: Option<Html>,
    /// The actions that the lab suggests now, in their places.
    pub buttons: Vec<DockButton>,
    /// The menu of questions, if the learner may ask any.
    pub what_if: Option<WhatIf>,
    /// Whether the dock has a button that closes a comparison.
    pub leaves_comparison: bool,
    /// Whether the first suggested action is the next press of the lab's story.
    pub is_story: bool,
    /// Whether the actions apply to several runs.
    pub is_compared: bool,
    /// Whether the actions belong to a lesson's task. If so, all actions are shown and none is emphasized.
    pub is_task: bool,
    pub allowed: AllowedActions,
    pub is_playing: bool,
    /// The run, and the number of its actions before the playhead.
    pub past_actions: (RunId, usize),
    pub settings: DockSettings,
    /// Size class of the window.
    pub layout: Layout,
    pub dispatch: Callback<Msg>,
}

/// The actions, and beside them *Options*.
#[component]
pub fn Dock(props: &DockProps) -> Html {
    // While the pointer rests on a suggestion, only an action changes the suggestions. A touch leaves `:hover` behind.
    let shown = use_mut_ref(|| props.clone());
    let can_hover = use_mut_ref(|| false);
    // After an action, the pointer is only where it was left, and aims at nothing until it moves.
    *can_hover.borrow_mut() &= shown.borrow().past_actions == props.past_actions;
    let is_kept = props.is_playing
        && *can_hover.borrow()
        && !props.is_task
        && browser::query_selector(".dock .offered:hover").is_some();

    let mut props = props.clone();
    if is_kept {
        props.buttons.clone_from(&shown.borrow().buttons);
        props.is_story = shown.borrow().is_story;
    }

    *shown.borrow_mut() = props.clone();
    let props = &props;
    let onpointermove =
        move |event: PointerEvent| *can_hover.borrow_mut() = event.pointer_type() != "touch";
    let (shown, others) = props.divide_buttons();
    let (mode, content) = match (&props.groups, &props.verbs) {
        (Some(groups), _) => ("busy", partition::partition_editor(props, groups)),
        (None, None) => ("idle", props.render_suggestions(&shown)),
        // A task's buttons stay in reach while something is selected.
        (None, Some(verbs)) if props.is_task => {
            let offers = shown.iter().map(|button| props.action_button(button, false));
            ("busy", html! { <>{ verbs.render(offers.collect()) }{ props.moves.clone() }</> })
        }
        (None, Some(verbs)) => ("busy", verbs.render(Html::default())),
    };

    html! { <>
        <div
            class={classes!("dock", mode)}
            id={props.is_compared.then_some("region-acts")}
            tabindex={props.is_compared.then_some("-1")}
            data-dock=""
            data-stage=""
            role="group"
            aria-label={if props.is_compared { tr!("Actions in all runs") } else { tr!("Actions") }}
            {onpointermove}
        >
            { content }
        </div>
        { props.render_options(&others) }
    </> }
}

impl DockProps {
    fn on_click(&self, msg: impl Fn() -> Msg + 'static) -> Callback<MouseEvent> {
        self.dispatch.reform(move |_| msg())
    }

    /// Returns the actions that the lab suggests now.
    fn actions(&self) -> impl Iterator<Item = &SuggestedAction> {
        self.buttons.iter().filter(|it| it.is_offered).map(|it| &it.action)
    }

    fn on_action(&self, act: &SuggestedAction, is_main: bool) -> Callback<MouseEvent> {
        if self.is_story && self.actions().next() == Some(act) {
            return self.on_click(|| Msg::from(StoryMsg::Advance));
        }
        let edit = if is_main { Edit::ApplyMainAction } else { Edit::ApplyInputs };
        apply_on_click(&self.dispatch, act.inputs.clone(), edit)
    }

    /// Returns whether the first two actions fit side by side on a phone, each on at most two lines.
    fn two_labels_fit_phone(&self) -> bool {
        const CHARACTERS_MAX: usize = 48;
        self.actions().take(2).map(|action| action.label.chars().count()).sum::<usize>()
            <= CHARACTERS_MAX
    }

    /// Returns how many suggested actions get a button.
    fn button_count(&self) -> usize {
        match self.layout {
            _ if self.is_task => self.buttons.len(),
            _ if self.tools.is_some() => usize::from(self.is_story),
            _ if self.moves.is_some() => 1,
            Layout::Wide if self.scene.shows_network() && !self.leaves_comparison => 3,
            Layout::Phone if self.leaves_comparison || !self.two_labels_fit_phone() => 1,
            _ => 2,
        }
    }

    /// Returns whether the partition editor has a button in the dock. A phone has one in any lab, because a finger
    /// draws only in that editor.
    fn shows_split(&self) -> bool {
        let has_room = self.tools.is_none() && self.moves.is_none();
        self.is_task || has_room && (self.scene.shows_network() || self.layout == Layout::Phone)
    }

    /// Returns the suggested actions that get a button, and the others.
    fn divide_buttons(&self) -> (Vec<&DockButton>, Vec<&DockButton>) {
        let count = self.button_count();
        // A single place is too valuable for a disabled button.
        let mut buttons: Vec<_> =
            self.buttons.iter().filter(|it| it.is_offered || count > 1).collect();

        // A repair is in view even if its fault came from the menu.
        let is_repair = |it: &&DockButton| {
            it.is_offered && matches!(action_icon(&it.action), Icon::Check | Icon::Restart)
        };
        if let Some(index) = buttons.iter().position(is_repair)
            && (1..=index).contains(&count)
            && !self.is_story
        {
            buttons.swap(count - 1, index);
        }

        let others = buttons.split_off(count.min(buttons.len()));
        (buttons, others)
    }

    /// Returns the label of the button that opens the partition editor, and its short form.
    fn split_labels(&self) -> (&'static str, &'static str) {
        let offers_split = self.actions().any(|act| {
            matches!(act.inputs[..], [Input::Partition(ref groups)] if groups.iter().all(|it| it.len() > 1))
        });
        if offers_split {
            (tr!("Choose groups"), tr!("short for “Choose groups”" => "Groups"))
        } else {
            (tr!("Split the network"), tr!("short for “Split the network”" => "Split"))
        }
    }

    fn on_split(&self) -> Callback<MouseEvent> {
        self.on_click(|| Msg::from(Edit::Partition(PartitionEdit::ToggleEditor)))
    }

    /// Renders the suggested actions, and after them the buttons that keep their places.
    fn render_suggestions(&self, shown: &[&DockButton]) -> Html {
        let is_main = |it: &&DockButton| {
            it.is_offered && (self.is_story || action_icon(&it.action) == Icon::Bolt)
        };
        let breaking = if !self.is_task { shown.iter().position(is_main) } else { None };
        let buttons = shown
            .iter()
            .enumerate()
            .map(|(index, it)| self.action_button(it, breaking == Some(index)));

        let (split, short_split) = self.split_labels();
        let has_other_controls = self.tools.is_some() || self.moves.is_some();
        let shows_setting = self.layout == Layout::Wide
            && !has_other_controls
            && !self.shows_split()
            && !self.leaves_comparison;

        html! {
            <>
                <div class="offers">
                    <>{ for buttons }</>
                    if shown.is_empty() && !has_other_controls && self.allowed.needs_selection() {
                        <p class="hint">{ tr!("Select something in the picture.") }</p>
                    }
                </div>
                { self.tools.clone().or(self.moves.clone()) }
                if self.shows_split() {
                    <button type="button" class={classes!("button", "split", Action::Partition.class())}
                        aria-label={split} onclick={self.on_split()}>
                        <span data-short={short_split}><span>{ split }</span></span>
                    </button>
                }
                if shows_setting { <MainSetting settings={self.settings.clone()} /> }
                { self.what_if.as_ref().map(|it| it.render(&self.dispatch)) }
                if self.leaves_comparison {
                    <button type="button" class="button quiet leave"
                        onclick={self.on_click(|| Msg::Comparison(ComparisonMsg::Close))}>
                        { tr!("Back to one run") }
                    </button>
                }
            </>
        }
    }

    /// Renders *Options*: the settings, and the actions for which the dock has no room.
    fn render_options(&self, others: &[&DockButton]) -> Html {
        let is_cut = self.scene.links.iter().any(|link| link.cut || link.settings.is_some());
        let heal = SuggestedAction::new(tr!("Heal the network"), vec![Input::HealAll]);
        let heal = (is_cut
            && self.allowed.includes(&Input::HealAll)
            && self.actions().all(|action| action.inputs != heal.inputs))
        .then_some(heal);

        let actions = others.iter().filter(|it| it.is_offered).map(|it| &it.action).chain(&heal);
        let items = actions.map(|act| {
            html! {
                <div class={action_class(act)}>
                    { MenuItem::new(action_icon(act), act.label.clone()).into_button(self.on_action(act, false)) }
                </div>
            }
        });
        let items: Vec<Html> = items.collect();

        html! {
            if self.settings.has_any() || !items.is_empty() || !self.shows_split() {
                <Menu class="options" is_panel=true label={html! { <>{ Icon::Sliders.html() }{ tr!("Options") }</> }}>
                    <header>
                        <h2>{ tr!("Options") }</h2>
                        <button type="button" class="button small square quiet closes-menu" aria-label={tr!("Close")}>
                            { Icon::Cross.html() }
                        </button>
                    </header>
                    <div>{ for items }</div>
                    if !self.shows_split() {
                        <div class={Action::Partition.class()}>
                            { MenuItem::new(Icon::Split, self.split_labels().0).into_button(self.on_split()) }
                        </div>
                    }
                    <MenuSettings settings={self.settings.clone()} />
                </Menu>
            }
        }
    }

    fn action_button(&self, button: &DockButton, is_main: bool) -> Html {
        let act = &button.action;
        html! {
            <button type="button" class={classes!("button", "offered", is_main.then_some("break"), action_class(act))}
                disabled={!button.is_offered} onclick={self.on_action(act, is_main)}
                title={act.label.clone()} aria-label={act.label.clone()}>
                <span data-short={act.short_label.clone()}><span>{ act.label.clone() }</span></span>
            </button>
        }
    }
}

/// Returns the CSS class for an action's kind. An embedded page uses this class to hide forbidden actions.
fn action_class(act: &SuggestedAction) -> &'static str {
    act.inputs.first().map_or("", |input| Action::of(input).class())
}

fn action_icon(act: &SuggestedAction) -> Icon {
    match act.inputs.last() {
        // Erasing a running node's disk ends with a restart, but repairs nothing.
        _ if matches!(act.inputs[..], [Input::Crash(_), Input::Wipe(_), ..]) => Icon::Bolt,
        Some(Input::Set(..)) => Icon::Sliders,
        Some(Input::HealAll | Input::Heal(..)) => Icon::Check,
        Some(Input::Restart(_) | Input::Resume(_)) => Icon::Restart,
        Some(input) if input.is_fault() => Icon::Bolt,
        Some(_) | None => Icon::Send,
    }
}
