//! The player's keyboard commands, for both labs and comparisons.

use web_sys::KeyboardEvent;

use faultline_controller::Message;
use faultline_controller::hands::VerbKind;
use faultline_play::ChipEdit;
use faultline_play::WhySubject;
use faultline_play::analysis::compare::Move;
use faultline_sim::Input;

use crate::diagram::is_vertical;
use crate::keys::{self, Command, FocusRegion, KeyPress};
use crate::state::{
    ComparisonMsg, Dialog, Direction, Edit, MarkerMsg, PartitionEdit, PlaybackMsg, Selection,
    SelectionMsg, Tab,
};
use crate::{browser, keyboard_nav, remote};

use super::effects::STORY_BUTTON;
use super::{Player, Redraw};

/// Selectors of the regions that F6 cycles through in a lab, in order.
const LAB_REGIONS: [&str; 6] = [
    "#region-stage",
    "#region-side",
    "#region-diagram",
    "#region-transport",
    "#region-strip",
    "#region-script",
];
const COMPARISON_REGIONS: [&str; 8] = [
    "#region-head",
    "[data-side=\"0\"]",
    "[data-side=\"1\"]",
    "[data-side=\"2\"]",
    "[data-side=\"3\"]",
    "#region-tables",
    "#region-transport",
    "#region-acts",
];

/// Selector of the elements that handle PageUp and PageDown themselves while focused.
const SCROLLABLE_SELECTOR: &str =
    "[type=range], select, textarea, .panel, .scroll, .code, .lesson-card";

/// Returns the command for a key event, given the current focus.
pub fn command_for_event(event: &KeyboardEvent, character_keys_enabled: bool) -> Option<Command> {
    if event.is_composing() {
        return None;
    }

    let press = KeyPress {
        key: &remote::key_name(event),
        code: &event.code(),
        shift: event.shift_key(),
        // On macOS, Command has the role of Control.
        control: event.ctrl_key() || event.meta_key(),
        alt: event.alt_key(),
        region: focus_region(),
        is_typing: browser::is_typing(),
        character_keys_enabled,
    };

    let native = matches!(press.key, " " | "Enter") || press.key.starts_with("Arrow");
    let scrolls = press.key.starts_with("Page") && browser::focus_is_in(SCROLLABLE_SELECTOR);

    // A picture's button may apply an input instead of selecting something.
    let presses_part =
        press.key == "Enter" && browser::focus_is_in(".part-spot[aria-pressed=false]");
    if scrolls || presses_part || native && browser::focus_is_in("[data-dock]") {
        return None;
    }

    let command = keys::command_for_key(&press)?;
    // Dialogs and menus handle their own keys, including Escape.
    (!browser::dialog_is_open() && !browser::focus_is_in(".menu")).then_some(command)
}

fn focus_region() -> FocusRegion {
    // F6 puts the focus on the container of a region, or of one run in a comparison, so these containers must match
    // too. Keys also go to the stage if the focused element was removed, which can happen to a button after a click.
    if browser::focus_is_in("[data-stage], #region-stage:focus, [data-side]:focus, .lab h1:focus")
        || browser::focus_is_lost()
    {
        FocusRegion::Stage
    } else if browser::focus_is_in("[data-plot], #region-diagram:focus") {
        FocusRegion::Diagram
    } else if browser::focus_is_in("[data-chip]") {
        FocusRegion::Timeline
    } else {
        FocusRegion::Elsewhere
    }
}

fn applies_to_selected_node(command: Command) -> bool {
    matches!(
        command,
        Command::Kill
            | Command::PauseNode
            | Command::CutLink
            | Command::MoveToNextGroup
            | Command::SendRequest
            | Command::OpenInspector
            | Command::AnnouncePosition
            | Command::CycleLinks
            | Command::MoveSelection(..)
            | Command::FocusActions
    )
}

impl Player {
    pub fn handle_key(&mut self, command: Command) {
        self.redraw = Redraw::All;
        let side = self.current_run_index();
        if applies_to_selected_node(command) {
            self.select_focused_part(side);
        }

        let actions_before = self.controller.past_actions();
        let speed = self.controller.playback().pace.speed;
        let marker = self.controller.markers().focused;
        let selection = self.controller.selection().selection;
        let own_selection = self.controller.selection().selection_in(side);
        match command {
            Command::PlayPause => self.send(side, PlaybackMsg::Toggle),
            Command::Reset => self.send(side, PlaybackMsg::Reset),
            Command::Undo => self.send(side, Edit::Undo),
            Command::Redo => self.send(side, Edit::Redo),
            Command::Help => self.open_dialog(Dialog::Help),
            Command::Leave => self.handle_escape(),
            Command::NextRegion => keyboard_nav::focus_next_region(self.regions(), 1),
            Command::PreviousRegion => keyboard_nav::focus_next_region(self.regions(), -1),
            Command::Step => self.send(side, PlaybackMsg::Navigate(Move::Step)),
            Command::StepBack => self.send(side, PlaybackMsg::Navigate(Move::Back)),
            Command::NextMessage => self.send(side, PlaybackMsg::Navigate(Move::NextMessage)),
            Command::PreviousMessage => self.send(side, PlaybackMsg::Navigate(Move::LastMessage)),
            Command::NextChange => self.send(side, PlaybackMsg::Navigate(Move::NextChange)),
            Command::PreviousChange => self.send(side, PlaybackMsg::Navigate(Move::LastChange)),
            Command::NextPage => self.send(side, PlaybackMsg::TurnPage(Direction::Forward)),
            Command::PreviousPage => self.send(side, PlaybackMsg::TurnPage(Direction::Back)),
            Command::Slower => self.send(side, PlaybackMsg::SetSpeed(speed.saturating_sub(1))),
            Command::Faster => self.send(side, PlaybackMsg::SetSpeed(speed + 1)),
            Command::Kill => self.act_on_selection(VerbKind::Kill),
            Command::PauseNode => self.act_on_selection(VerbKind::Pause),
            Command::CutLink => self.act_on_selection(VerbKind::Cut),
            Command::DropMessage => self.act_on_selection(VerbKind::Drop),
            Command::MoveToNextGroup => match selection.node() {
                Some(node) => {
                    self.send(side, Edit::Partition(PartitionEdit::MoveToNextGroup(node)))
                }
                None => self.show_error(keyboard_nav::NO_NODE_FOR_GROUP_ERROR),
            },
            Command::ApplyPartition => self.send(side, Edit::Partition(PartitionEdit::Apply)),
            Command::HealAll => self.send(side, Edit::ApplyInputs(vec![Input::HealAll])),
            Command::SendRequest => {
                match keyboard_nav::command_target(selection, self.session(side).lab()) {
                    Ok(node) => self.open_dialog(Dialog::SendCommand(node)),
                    Err(why) => self.show_error(why),
                }
            }
            Command::OpenInspector => self.show_and_focus_tab(Tab::Inspector),
            Command::Why => self.explain_selection(side),
            Command::AnnouncePosition => self.announce_selection(side),
            Command::ShowTables => self.open_dialog(Dialog::Table),
            Command::SelectNode(number) => {
                let node = keyboard_nav::node_by_number(&self.views[side].scene, number);
                if let Some(node) = node {
                    self.select_and_focus(side, node);
                }
            }
            Command::Compare => self.handle_comparison(ComparisonMsg::CompareSavedRuns),
            Command::CycleLinks => {
                let around = self.controller.selection().last_selected_node;
                let view = &self.views[side];
                let next = keyboard_nav::next_link(&view.scene, &view.ring, selection, around);
                self.select_or_show_error(side, next, keyboard_nav::NO_LINK_ERROR);
            }
            Command::CycleMessages => {
                let next = keyboard_nav::next_message(&self.views[side].scene, own_selection);
                self.select_or_show_error(side, next, keyboard_nav::NO_MESSAGE_ERROR);
            }
            Command::MoveSelection(x, y) => {
                let ring = &self.views[side].ring;
                let next = keyboard_nav::nearest_node(ring, own_selection, (x.into(), y.into()));
                if let Some(node) = next {
                    self.select_and_focus(side, node);
                }
            }
            Command::FocusActions => {
                self.pending_focus = Some(keyboard_nav::FIRST_ACTION_SELECTOR.into());
            }
            Command::MoveCursor(direction) => {
                let is_turned = is_vertical(self.views[side].diagram_size);
                let direction = if is_turned { direction.turned() } else { direction };
                self.send(side, SelectionMsg::MoveCursor(direction));
            }
            Command::FocusCursorActions => self.send(side, SelectionMsg::SelectAtCursor),
            Command::FocusMarker(by) => self.focus_marker(by),
            Command::MoveMarker(by) => self.send(side, MarkerMsg::Move(marker, by)),
            Command::DeleteMarker => self.send(side, MarkerMsg::Change(marker, ChipEdit::Delete)),
        }

        // In the picture, the arrow keys move between nodes. In a talk, they must advance the story.
        let has_acted = self.controller.past_actions() != actions_before;
        if has_acted && remote::is_presenting() && browser::focus_is_in(".stage") {
            self.pending_focus = Some("#region-stage".into());
        }
    }

    /// Applies a shortcut's action to the selection, or shows why it does not apply.
    fn act_on_selection(&mut self, kind: VerbKind) {
        let side = self.controller.selection().selected_run;
        let selection = self.controller.selection().selection;
        match keyboard_nav::inputs_for_key(
            self.session(side),
            &self.views[side].scene,
            selection,
            kind,
        ) {
            Ok(inputs) => self.send(side, Edit::ApplyInputs(inputs)),
            Err(why) => self.show_error(why),
        }
    }

    /// Selects the node or the link that has the focus, unless the selection is one without a button of its own.
    fn select_focused_part(&mut self, side: usize) {
        let has_button = match self.selected_button_selector() {
            Some(selector) => browser::query_selector(&selector).is_some(),
            None => true,
        };
        if let Some(part) = keyboard_nav::focused_part().filter(|_| has_button) {
            self.send(side, SelectionMsg::Select(part));
        }
    }

    fn regions(&self) -> &'static [&'static str] {
        if self.controller.runs().has_single_side() { &LAB_REGIONS } else { &COMPARISON_REGIONS }
    }

    /// Returns the index of the run that has the focus, or, if no run has the focus, the index of the run in which
    /// something was last selected.
    fn current_run_index(&self) -> usize {
        let here =
            browser::focused_element().and_then(|focused| focused.closest("[data-side]").ok()?);
        let side = here.and_then(|side| side.get_attribute("data-side")?.parse().ok());
        side.filter(|side| *side < self.views.len())
            .unwrap_or(self.controller.selection().selected_run)
    }

    /// Selects and focuses `to`. If `to` is `None`, shows the text in `nothing` as an error.
    fn select_or_show_error(&mut self, side: usize, to: Option<Selection>, nothing: &str) {
        match to {
            Some(to) => self.select_and_focus(side, to),
            None => self.show_error(nothing),
        }
    }

    /// Shows the causal chain of the selected message or request, or else of the last event.
    fn explain_selection(&mut self, side: usize) {
        let about = match self.controller.selection().selection_in(side) {
            Selection::Message(id) => Some(WhySubject::Message(id)),
            Selection::Request(request) => Some(WhySubject::Arrival(request.node, request.came)),
            _ => None,
        };
        self.show_causal_chain(side, about);
        self.show_and_focus_tab(Tab::Why);
    }

    fn show_and_focus_tab(&mut self, tab: Tab) {
        self.show_tab(tab);
        if self.controller.runs().has_single_side() {
            self.pending_focus = Some(format!("#tab-{}", tab.id()));
        }
    }

    /// Handles Escape by doing the first of these that applies: cancel a drag, dismiss the toast, discard the draft
    /// partition, leave the focused region, or close the comparison.
    fn handle_escape(&mut self) {
        if self.controller.can_cancel() {
            return self.send(0, Message::Cancel);
        }
        if browser::focus_is_in("[data-dock]")
            && let Some(spot) = self.selected_button_selector()
        {
            browser::focus(&spot);
            return;
        }

        if browser::focus_is_in("[data-stage], [data-plot], [data-chip]") {
            self.send(
                self.controller.selection().selected_run,
                SelectionMsg::Select(Selection::Nothing),
            );
            if self.controller.story_bar().is_some() {
                self.pending_focus = Some(STORY_BUTTON.into());
            } else {
                browser::focus("#region-transport");
            }
            return;
        }

        if browser::focus_is_in("#region-side") && self.host.is_none() {
            self.set_side_panel_open(false);
            browser::focus(".look-inside");
        }
        self.handle_comparison(ComparisonMsg::Close);
    }
}
