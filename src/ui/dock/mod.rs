//! The dock below the stage: suggested actions and main settings. On a phone, the verbs of a selection replace them.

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
use faultline_sim::language::translate;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Input, Scene, msg, tr};

use crate::allowed::AllowedActions;
use crate::browser;
use crate::number::px;
use crate::state::{ComparisonMsg, Edit, Layout, Msg, PartitionDraft, PartitionEdit, StoryMsg};
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, Menu};

use options::MenuSettings;
pub use settings::DockSettings;
use settings::InlineSettings;
pub use story::{StoryBar, invitation};
pub use verbs::{VerbRow, Verbs};
pub use waiting::WaitingControls;
pub use what_if::WhatIf;

/// The label of the button that opens the partition editor, unless a suggested action has the same one.
const SPLIT: &str = msg!("Split the network");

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
    /// Whether the dock replaces the story's bar, and has a button that returns to it.
    pub has_story_bar: bool,
    /// Whether an action has taken over from that story. A selection then has the button too.
    pub has_left_story: bool,
    /// Whether the actions belong to a lesson's task. If so, all actions are shown and none is emphasized.
    pub is_task: bool,
    pub allowed: AllowedActions,
    pub is_playing: bool,
    /// The run, and the number of its actions before the playhead.
    pub past_actions: (RunId, usize),
    pub settings: DockSettings,
    /// Size class of the space available to the dock.
    pub layout: Layout,
    pub dispatch: Callback<Msg>,
}

/// The actions and settings below the stage.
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
    let (mode, content) = match (&props.groups, &props.verbs) {
        (Some(groups), _) => ("busy", partition::partition_editor(props, groups)),
        (None, None) => ("idle", props.render_suggestions()),
        // A task's buttons stay visible while something is selected.
        (None, Some(verbs)) if props.is_task => {
            let offers = props.buttons.iter().map(|button| props.action_button(button, false));
            ("busy", html! { <>{ verbs.render() }<>{ for offers }</>{ props.moves.clone() }</> })
        }
        (None, Some(verbs)) => ("busy", verbs.render()),
    };

    // Tall settings give way to a selection's buttons, but their height stays, so that the picture does not grow.
    let least_height = use_mut_ref(|| None);
    if mode == "idle" {
        *least_height.borrow_mut() = None;
    } else if let Some(idle) = browser::query_selector(".dock.idle") {
        *least_height.borrow_mut() = Some(idle.get_bounding_client_rect().height());
    }
    let style = least_height.borrow().map(|height| format!("min-height:{}px", px(height)));

    html! {
        <div
            class={classes!("dock", mode)}
            ~style={style.unwrap_or_default()}
            data-room={props.layout.id()}
            data-dock=""
            data-stage=""
            role="group"
            aria-label={tr!("Actions")}
            {onpointermove}
        >
            { content }
            if mode == "busy" && props.has_left_story && props.groups.is_none() { { props.story_button() } }
        </div>
    }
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
        let inputs = act.inputs.clone();
        let edit = if is_main { Edit::ApplyMainAction } else { Edit::ApplyInputs };
        self.on_click(move || Msg::from(edit(inputs.clone())))
    }

    /// Returns whether the first two actions fit side by side on a phone, each on at most two lines.
    fn two_labels_fit_phone(&self) -> bool {
        const CHARACTERS_MAX: usize = 48;
        self.actions().take(2).map(|action| action.label.chars().count()).sum::<usize>()
            <= CHARACTERS_MAX
    }

    /// Returns how many suggested actions get a button, and whether "Split the network" does.
    fn button_counts(&self) -> (usize, bool) {
        let is_ring = self.scene.shows_network();
        let has_way_back = self.has_story_bar || self.leaves_comparison;
        // "Split the network" gets its own button only if the stage shows the network.
        match self.layout {
            _ if self.is_task => (self.buttons.len(), true),
            _ if self.tools.is_some() => (usize::from(self.is_story), false),
            _ if self.moves.is_some() => (1 + usize::from(self.layout == Layout::Wide), false),
            Layout::Wide if is_ring => (3, !has_way_back || self.buttons.len() < 3),
            Layout::Wide => (2, false),
            Layout::Medium => (2, is_ring && !has_way_back),
            Layout::Phone if has_way_back || self.what_if.is_some() => (1, false),
            Layout::Phone if !self.two_labels_fit_phone() => (1, false),
            Layout::Phone => (2, is_ring && self.actions().count() < 2),
        }
    }

    /// Renders the suggested actions and the settings. Items that do not fit go into its menu.
    fn render_suggestions(&self) -> Html {
        let (count, shows_split) = self.button_counts();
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

        let (shown, others) = buttons.split_at(count.min(buttons.len()));
        let others = others.iter().filter(|it| it.is_offered).map(|it| &it.action);
        let is_main = |it: &&DockButton| {
            it.is_offered && (self.is_story || action_icon(&it.action) == Icon::Bolt)
        };
        let breaking = if !self.is_task { shown.iter().position(is_main) } else { None };
        let split = self.on_click(|| Msg::from(Edit::Partition(PartitionEdit::ToggleEditor)));
        let offers_split = self.actions().any(|act| {
            matches!(act.inputs[..], [Input::Partition(ref groups)] if groups.iter().all(|it| it.len() > 1))
        });
        let split_label = if offers_split { tr!("Choose groups") } else { translate(SPLIT) };
        let is_cut = self.scene.links.iter().any(|link| link.cut || link.settings.is_some());
        let heal = SuggestedAction::new(tr!("Heal the network"), vec![Input::HealAll]);
        let heal = (is_cut
            && self.allowed.includes(&Input::HealAll)
            && self.actions().all(|action| action.inputs != heal.inputs))
        .then_some(heal);
        let items = others.chain(&heal).map(|act| {
            html! {
                <div class={action_class(act)}>
                    { MenuItem::new(action_icon(act), act.label.clone()).into_button(self.on_action(act, false)) }
                </div>
            }
        });
        let items: Vec<Html> = items.collect();
        let is_wide = self.layout == Layout::Wide;
        let switch = self.settings.render_network_switch();
        let has_room = is_wide && self.moves.is_none() && !self.leaves_comparison;
        let in_dock = if has_room { 2 - usize::from(switch.is_some()) } else { 0 };
        let has_settings = self.settings.has_settings_for_menu(in_dock);

        html! {
            <>
                <>
                    {
                        for shown.iter()
                            .enumerate()
                            .map(|(index, act)| self.action_button(act, breaking == Some(index)))
                    }
                </>
                if let Some(tools) = &self.tools {
                    { tools.clone() }
                } else if let Some(moves) = &self.moves {
                    { moves.clone() }
                } else if shown.is_empty() && self.allowed.needs_selection() {
                    <p class="hint">{ tr!("Select something in the picture.") }</p>
                }
                if shows_split {
                    <button type="button" class={classes!("button", Action::Partition.class())} onclick={split.clone()}>
                        { Icon::Split.html() }<span>{ split_label }</span>
                    </button>
                }
                { self.what_if.as_ref().map(|it| it.render(&self.dispatch)) }
                <InlineSettings settings={self.settings.clone()} {in_dock} />
                { switch.clone().filter(|_| is_wide) }
                if has_settings || !items.is_empty() || !shows_split {
                    <Menu class="more end up" label={html! { <>{ Icon::Sliders.html() }{ tr!("Options") }</> }}>
                        <div>{ for items }</div>
                        if !shows_split {
                            <div class={Action::Partition.class()}>
                                { MenuItem::new(Icon::Split, split_label).into_button(split) }
                            </div>
                        }
                        { switch.filter(|_| !is_wide) }
                        <MenuSettings settings={self.settings.clone()} {in_dock} />
                    </Menu>
                }
                if self.has_story_bar { { self.story_button() } }
                if self.leaves_comparison {
                    <button type="button" class="button quiet to-story"
                        onclick={self.on_click(|| Msg::Comparison(ComparisonMsg::Close))}>
                        { tr!("Back to one run") }
                    </button>
                }
            </>
        }
    }

    fn story_button(&self) -> Html {
        html! {
            <button
                type="button"
                class="button quiet to-story"
                onclick={self.on_click(|| Msg::from(StoryMsg::Explore(false)))}
            >
                { tr!("Back to the story") }
            </button>
        }
    }

    fn action_button(&self, button: &DockButton, is_main: bool) -> Html {
        let act = &button.action;
        html! {
            <button type="button" class={classes!("button", "offered", is_main.then_some("break"), action_class(act))}
                disabled={!button.is_offered} onclick={self.on_action(act, is_main)}
                title={act.label.clone()} aria-label={act.label.clone()}>
                { action_icon(act).html() }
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
