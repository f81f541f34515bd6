//! The player's keyboard commands, for both labs and comparisons.

use web_sys::KeyboardEvent;

use faultline_play_core::ChipEdit;
use faultline_play_core::WhySubject;
use faultline_play_core::analysis::compare::Move;
use faultline_sim::Input;

use crate::keys::{self, Command, FocusRegion, KeyPress};
use crate::state::{ChipMsg, ComparisonMsg, Dialog, Direction, PartitionEdit, Selection, Tab};
use crate::{browser, keyboard_nav};

use super::Player;

/// Selectors of the regions that F6 cycles through in a lab, in order.
const LAB_REGIONS: [&str; 6] = [
    "#region-stage",
    "#region-side",
    "#region-diagram",
    "#region-strip",
    "#region-transport",
    "#region-script",
];
const COMPARISON_REGIONS: [&str; 8] = [
    "#region-head",
    "[data-side=\"0\"]",
    "[data-side=\"1\"]",
    "[data-side=\"2\"]",
    "[data-side=\"3\"]",
    "#region-acts",
    "#region-tables",
    "#region-transport",
];

/// Selector of the elements that handle PageUp and PageDown themselves while focused.
const SCROLLABLE_SELECTOR: &str = "[type=range], select, textarea, .panel, .scroll, .code";

/// Returns the command for a key event, given the current focus.
pub fn command_for_event(event: &KeyboardEvent, character_keys_enabled: bool) -> Option<Command> {
    if event.is_composing() {
        return None;
    }
    let press = KeyPress {
        key: &event.key(),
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
    // Enter activates an unselected stage element. If the element is already selected, Enter moves the focus to the
    // element's actions.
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
    if browser::focus_is_in("[data-stage], #region-stage:focus, [data-side]:focus")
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
        let side = self.current_run_index();
        if applies_to_selected_node(command) {
            self.select_focused_node(side);
        }
        match command {
            Command::PlayPause => self.toggle_play(),
            Command::Reset => {
                self.handle_playback_msg(side, crate::state::PlaybackMsg::Reset);
            }
            Command::Undo => drop(self.handle_edit(side, crate::state::Edit::Undo)),
            Command::Redo => drop(self.handle_edit(side, crate::state::Edit::Redo)),
            Command::Help => self.open_dialog(Dialog::Help),
            Command::Leave => self.handle_escape(),
            Command::NextRegion => keyboard_nav::focus_next_region(self.regions(), 1),
            Command::PreviousRegion => keyboard_nav::focus_next_region(self.regions(), -1),
            Command::Step => self.apply_move(Move::Step),
            Command::StepBack => self.apply_move(Move::Back),
            Command::NextMessage => self.apply_move(Move::NextMessage),
            Command::PreviousMessage => self.apply_move(Move::LastMessage),
            Command::NextChange => self.apply_move(Move::NextChange),
            Command::PreviousChange => self.apply_move(Move::LastChange),
            Command::NextPage => self.turn_page(Direction::Forward),
            Command::PreviousPage => self.turn_page(Direction::Back),
            Command::Slower => self.set_speed(self.playback.speed.saturating_sub(1)),
            Command::Faster => self.set_speed(self.playback.speed + 1),
            Command::Kill => self.act_on_selection(keyboard_nav::kill_or_restart),
            Command::PauseNode => self.act_on_selection(keyboard_nav::pause_or_resume),
            Command::CutLink => self.act_on_selection(keyboard_nav::cut_or_heal),
            Command::DropMessage => {
                self.act_on_selection(|_, selection| keyboard_nav::drop_message(selection));
            }
            Command::MoveToNextGroup => {
                match keyboard_nav::selected_node(self.selection_state.selection) {
                    Some(node) => self.edit_groups(side, PartitionEdit::MoveToNextGroup(node)),
                    None => self.notifier.show_error(keyboard_nav::NO_NODE_FOR_GROUP_ERROR),
                }
            }
            Command::ApplyPartition => self.edit_groups(side, PartitionEdit::Apply),
            Command::HealAll => self.apply_inputs(side, &[Input::HealAll]),
            Command::SendRequest => self.open_command_dialog(side),
            Command::OpenInspector => self.show_and_focus_tab(Tab::Inspector),
            Command::Why => self.explain_selection(side),
            Command::AnnouncePosition => self.announce_selection(side),
            Command::ShowTables => self.open_dialog(Dialog::Table),
            Command::SelectNode(number) => {
                let node = keyboard_nav::node_by_number(&self.views[side].scene, number);
                node.into_iter().for_each(|node| self.select_and_focus(side, node));
            }
            Command::Compare => {
                self.handle_comparison(ComparisonMsg::CompareSavedRuns);
            }
            Command::CycleLinks => {
                let (selection, around) =
                    (self.selection_state.selection, self.selection_state.last_selected_node);
                let next = keyboard_nav::next_link(&self.views[side].ring, selection, around);
                self.select_or_show_error(side, next, keyboard_nav::NO_LINK_ERROR);
            }
            Command::CycleMessages => {
                let selection = self.selection_state.selection_in(side);
                let next = keyboard_nav::next_message(&self.views[side].scene, selection);
                self.select_or_show_error(side, next, keyboard_nav::NO_MESSAGE_ERROR);
            }
            Command::MoveSelection(x, y) => {
                let selection = self.selection_state.selection_in(side);
                let ring = &self.views[side].ring;
                let next = keyboard_nav::nearest_node(ring, selection, (x.into(), y.into()));
                next.into_iter().for_each(|node| self.select_and_focus(side, node));
            }
            Command::FocusActions => {
                self.pending_focus = Some(keyboard_nav::FIRST_ACTION_SELECTOR.into());
            }
            Command::MoveCursor(toward) => self.move_cursor(side, toward),
            Command::FocusCursorActions => self.select_at_cursor(side),
            Command::FocusMarker(by) => self.focus_adjacent_marker(by),
            Command::MoveMarker(by) => {
                self.handle_marker_msg(side, ChipMsg::Move(self.editing.focused_marker, by))
            }
            Command::DeleteMarker => {
                self.handle_marker_msg(
                    side,
                    ChipMsg::Change(self.editing.focused_marker, ChipEdit::Delete),
                );
            }
        }
    }

    /// Selects the node that has the focus, unless something is selected already.
    fn select_focused_node(&mut self, side: usize) {
        let node =
            browser::focused_element().and_then(|it| it.get_attribute("data-node")?.parse().ok());
        if let (Selection::Nothing, Some(node)) = (self.selection_state.selection, node) {
            self.select(side, Selection::Node(node));
        }
    }

    fn regions(&self) -> &'static [&'static str] {
        if self.runs.has_single_side() { &LAB_REGIONS } else { &COMPARISON_REGIONS }
    }

    /// Returns the index of the run that has the focus, or, if no run has the focus, the index of the run in which
    /// something was last selected.
    fn current_run_index(&self) -> usize {
        let here =
            browser::focused_element().and_then(|focused| focused.closest("[data-side]").ok()?);
        let side = here.and_then(|side| side.get_attribute("data-side")?.parse().ok());
        side.filter(|side| *side < self.views.len()).unwrap_or(self.selection_state.selected_run)
    }

    /// Selects and focuses `to`. If `to` is `None`, shows the text in `nothing` as an error.
    fn select_or_show_error(&mut self, side: usize, to: Option<Selection>, nothing: &str) {
        match to {
            Some(to) => self.select_and_focus(side, to),
            None => self.notifier.show_error(nothing),
        }
    }

    /// Shows the causal chain of the selected message or request, or else of the last event.
    fn explain_selection(&mut self, side: usize) {
        let about = match self.selection_state.selection_in(side) {
            Selection::Message(id) => Some(WhySubject::Message(id)),
            Selection::Request(request) => Some(WhySubject::Arrival(request.node, request.came)),
            Selection::Nothing | Selection::Node(_) | Selection::Link(..) => None,
        };
        self.show_causal_chain(side, about);
        self.show_and_focus_tab(Tab::Why);
    }

    fn show_and_focus_tab(&mut self, tab: Tab) {
        self.show_tab(tab);
        if self.runs.has_single_side() {
            self.pending_focus = Some(format!("#tab-{}", tab.id()));
        }
    }

    /// Handles Escape by doing the first of these that applies: cancel a drag, dismiss the toast, discard the draft
    /// partition, leave the focused region, or close the comparison.
    fn handle_escape(&mut self) {
        if self.editing.drag.take().is_some()
            || self.notifier.toast.take().is_some()
            || self.editing.draft_partition.take().is_some()
        {
            return;
        }
        if browser::focus_is_in("[data-dock]")
            && let Some(spot) = self.selected_button_selector()
        {
            browser::focus(&spot);
            return;
        }
        if browser::focus_is_in("[data-stage], [data-plot], [data-chip]") {
            self.select(self.selection_state.selected_run, Selection::Nothing);
            browser::focus("#region-transport");
            return;
        }
        if browser::focus_is_in("#region-side") && self.host.is_none() {
            self.set_side_panel_open(false);
            browser::focus(".look-inside");
        }
        self.handle_comparison(ComparisonMsg::Close);
    }
}
