//! Changes to the runs: actions, the partition editor, undo and redo, and editing the timeline's markers.

use faultline_play::link::Link;
use faultline_play::script::Action;
use faultline_play::words::format_clock;
use faultline_play::{ChipEdit, EditResult, RunId};
use faultline_sim::{Input, Span, StepIndex, Time};

use crate::groups::{self, EditOutcome, ONE_GROUP_ERROR};
use crate::host::navigate;
use crate::keyboard_nav;
use crate::route::setup_hash;
use crate::shared::Shared;
use crate::state::{ChipMsg, Dialog, Edit, GroupEdit, Groups, Selection};

use super::notifier::to_sentence;
use super::{Player, Redraw};

/// Minimum pointer movement, in pixels, that counts as a drag rather than a click.
const DRAG_MIN_PX: i64 = 5;

pub struct EditState {
    /// The draft partition, while the partition editor is open.
    pub groups: Option<Shared<Groups>>,
    /// Index of the marker that keyboard commands apply to.
    pub chip: usize,
    /// Index and current time of the marker being dragged.
    pub drag: Option<(usize, Time)>,
    /// The marker under a pressed pointer: its index, the pointer's initial x, and the marker's original time.
    pressed_marker: Option<(usize, i32, Time)>,
    /// Whether the pointer has dragged the marker, in which case the final click is ignored.
    has_dragged: bool,
}

impl EditState {
    pub fn new() -> EditState {
        let (groups, drag, held) = (None, None, None);
        EditState { groups, chip: 0, drag, pressed_marker: held, has_dragged: false }
    }

    pub fn is_dragging(&self) -> bool {
        self.drag.is_some()
    }

    pub fn drag_to(&mut self, time: Time) {
        if let Some((_, at)) = &mut self.drag {
            *at = time;
        }
    }
}

impl Player {
    pub fn handle_edit(&mut self, side: usize, msg: Edit) -> Redraw {
        match msg {
            Edit::Act(inputs) => self.act(side, &inputs),
            Edit::Ask(node, words) => {
                self.close_dialog();
                self.act(side, &[Input::Command(node, words)]);
            }
            Edit::Undo => self.undo(),
            Edit::Redo => self.redo(),
            Edit::ClearFaults => self.clear_faults(side),
            Edit::Groups(edit) => self.edit_groups(side, edit),
            Edit::Chip(msg) => self.edit_chips(side, msg),
            Edit::Grab(step) => self.start_drag(side, step),
            Edit::Release if self.editing.drag.is_none() => return Redraw::Nothing,
            Edit::Release => self.end_drag(side),
            Edit::Switch(run) => self.switch_run(side, run),
            Edit::Load(setup) => {
                self.panels.dialog = None;
                navigate(&setup_hash(&setup));
            }
            Edit::Program(text) => self.run_program(side, &text),
            Edit::Design { text, selection, source } => self.run_design(&text, selection, source),
            Edit::Open(run) => self.open_run(*run),
        }
        Redraw::All
    }

    /// Restarts the run with a new program. Drops the script's expectations, which applied to the old program.
    fn run_program(&mut self, side: usize, text: &str) {
        if self.host.as_ref().is_some_and(|host| host.0.handles_program(text)) {
            return;
        }
        let mut script = self.session(side).timed_story();
        if let Err(why) = script.setup.set_program(text) {
            return self.notifier.show_error(&why);
        }
        script.lines.retain(|line| !matches!(line.act, Action::Expect(_)));
        navigate(&Link::of_script(&script, None).hash());
    }

    /// Applies inputs now, as a single user action. Skips inputs that have no effect, and shows an error if all are
    /// rejected.
    pub fn act(&mut self, side: usize, inputs: &[Input]) {
        let (clock, run) = (format_clock(self.runs.clock()), self.session(0).run_id());
        let acted = self.runs.act(side, inputs);
        self.notifier.toast = None;
        let what: Vec<String> = inputs.iter().map(Input::to_string).collect();
        let what = what.join(", ");
        if let (true, Err(why)) = (acted.is_refused(), &acted.told[side]) {
            return self.notifier.show_error(&match self.runs.is_alone() {
                true => why.to_string(),
                false => format!("no run accepts “{what}”: {why}"),
            });
        }
        let sides = self.runs.sides().iter().zip(&acted.told);
        let refusals = sides.filter_map(|(side, told)| {
            let why = told.as_ref().err()?;
            Some(format!("{} refuses “{what}”: {why}.", side.name))
        });
        let refusals = refusals.collect::<Vec<_>>().join(" ");
        let results = self.merge_descriptions(acted.told.into_iter().map(Result::ok).collect());
        let mut said = format!("{results} {refusals}");
        let changed = format!("You changed what happened at {clock}.");
        if acted.changed_past && self.can_edit_past() {
            let text = format!("{changed} The earlier run is saved as {}.", run.name());
            // Announce the surprising part first, since a long announcement may be truncated.
            said = format!("{text} {said}");
            self.notifier.show_toast(text, Some(run));
        } else if acted.changed_past {
            // Compared runs are simulated in advance, so most actions change their past.
            said = format!("{said} {changed} Undo restores the earlier runs.");
        }
        self.notifier.announce(said.trim());
        if !refusals.is_empty() {
            self.notifier.show_toast(refusals, None);
        }
        self.after_edit();
    }

    /// Resets view state after an edit: clears the highlight and the causal chain, and makes the timeline follow the
    /// newest fault.
    pub fn after_edit(&mut self) {
        self.selection_state.fault = None;
        self.selection_state.hovered_step = None;
        self.panels.explained_step = None;
        for view in &mut self.views {
            view.panel_data.clear_causal_chain();
            view.release_headline();
        }
    }

    fn undo(&mut self) {
        match self.runs.undo_last() {
            Ok(undone) => match undone.kept {
                Some(run) => {
                    let text = format!("Undone: {}. {} still has it.", undone.what, run.name());
                    self.report_change(text, &undone.refused, run);
                }
                None => self.report_reversal(format!("Undone in all runs: {}.", undone.what)),
            },
            Err(refused) => self.notifier.show_error(&refused.to_string()),
        }
    }

    fn redo(&mut self) {
        match self.runs.redo_last() {
            Ok(redone) => self.report_reversal(match redone.kept {
                Some(run) => format!("Redone. {} is shown.", run.name()),
                None => format!("Redone in all runs: {}.", redone.what),
            }),
            Err(refused) => self.notifier.show_error(&refused.to_string()),
        }
    }

    fn report_reversal(&mut self, text: String) {
        self.notifier.toast = None;
        self.after_edit();
        self.notifier.announce(&text);
    }

    fn clear_faults(&mut self, side: usize) {
        match self.runs.session(side).clear_faults() {
            Ok(changed) => {
                let text = format!(
                    "Your faults are cleared: this is the same run without them. {} still has them.",
                    changed.kept.name()
                );
                self.report_change(text, &changed.refused, changed.kept);
            }
            Err(refused) => self.notifier.show_error(&refused.to_string()),
        }
    }

    /// Reports that an edit has replayed the run. `kept` is the saved original.
    fn report_change(&mut self, mut text: String, refused: &[(String, String)], kept: RunId) {
        text.push_str(&describe_invalid_actions(refused));
        if self.runs.clock() < self.views[0].scene.time {
            let reached = format_clock(self.runs.clock());
            text.push_str(&format!(
                " It has been replayed up to {reached}: press Play to continue."
            ));
        }
        self.after_edit();
        self.notifier.announce(&text);
        self.notifier.show_toast(text, Some(kept));
    }

    fn switch_run(&mut self, side: usize, run: RunId) {
        let there = self.runs.session(side).switch_run(run);
        self.playback.pause();
        self.notifier.toast = None;
        if there {
            self.after_edit();
            self.notifier.announce(&format!("{} is shown.", run.name()));
        }
    }

    pub fn edit_groups(&mut self, side: usize, edit: GroupEdit) {
        match groups::edit(&mut self.editing.groups, &self.views[side].scene, edit) {
            EditOutcome::Changed => {}
            EditOutcome::NodeMoved(words) => self.notifier.announce(&words),
            EditOutcome::Apply(inputs) if inputs.is_empty() => {
                self.notifier.show_error(ONE_GROUP_ERROR)
            }
            EditOutcome::Apply(inputs) => self.act(side, &inputs),
        }
    }

    /// Opens the dialog that sends a command to the selected node.
    pub fn open_command_dialog(&mut self, side: usize) {
        match keyboard_nav::command_target(self.selection_state.selection, self.session(side).lab())
        {
            Ok(node) => self.open_dialog(Dialog::Ask(node)),
            Err(why) => self.notifier.show_error(why),
        }
    }

    // ---- markers ----

    /// Returns whether past actions can be added, moved or edited. In a comparison they cannot, since such an edit
    /// replays only one run.
    pub fn can_edit_past(&self) -> bool {
        self.runs.is_alone()
    }

    pub fn edit_chips(&mut self, side: usize, msg: ChipMsg) {
        match msg {
            ChipMsg::Hold(..) | ChipMsg::Change(..) | ChipMsg::Move(..) | ChipMsg::Add(..)
                if !self.can_edit_past() => {}
            ChipMsg::Focus(index) => self.editing.chip = index,
            ChipMsg::Hold(index, x) => {
                self.editing.has_dragged = false;
                let chip = self.views[side].panel_data.chips.get(index);
                self.editing.pressed_marker = chip.map(|chip| (index, x, chip.time));
            }
            ChipMsg::Drag(x, per_pixel) => self.drag_chip(x, per_pixel),
            ChipMsg::Drop => {
                self.editing.pressed_marker = None;
                if let Some((index, time)) = self.editing.drag.take() {
                    self.move_chip(side, index, time);
                }
            }
            ChipMsg::Click(index) => {
                if !std::mem::take(&mut self.editing.has_dragged) {
                    self.open_chip(side, index);
                }
            }
            ChipMsg::Change(index, edit) => self.edit_chip(side, index, edit),
            ChipMsg::Move(index, by) => {
                if let Some(chip) = self.views[side].panel_data.chips.get(index) {
                    let step = self.nudge_span();
                    let time = if by < 0 { chip.time - step } else { chip.time + step };
                    let words = chip.words.clone();
                    self.edit_chip(side, index, ChipEdit::Change { time, words });
                }
            }
            ChipMsg::GoTo(index) => self.go_to_chip(side, index),
            ChipMsg::Add(time, words) => match self.runs.session(side).add_chip(time, &words) {
                Ok(changed) => {
                    self.close_dialog();
                    self.report_replay(format!("{words} at {}.", format_clock(time)), changed);
                }
                Err(why) => self.notifier.show_error(&why.to_string()),
            },
        }
    }

    fn go_to_chip(&mut self, side: usize, index: usize) {
        let Some(chip) = self.views[side].panel_data.chips.get(index) else { return };
        let (step, time) = (chip.step, chip.time);
        self.close_dialog();
        match step {
            Some(step) => self.go_to_step(side, step + 1),
            None => self.go_to(time),
        }
    }

    /// Opens a marker's form, if it may be edited. In a comparison, seeks to the marker instead.
    fn open_chip(&mut self, side: usize, index: usize) {
        if !self.can_edit_past() {
            return self.go_to_chip(side, index);
        }
        match self.session(side).permit_chip(index) {
            Ok(()) => self.open_dialog(Dialog::Chip(Some(index))),
            Err(why) => self.notifier.show_error(&why.to_string()),
        }
    }

    /// Like `open_chip`, for the marker of a step.
    pub fn open_chip_of(&mut self, side: usize, step: StepIndex) {
        let chips = self.session(side).chips();
        if let Some(index) = chips.iter().position(|chip| chip.step == Some(step)) {
            self.open_chip(side, index);
        }
    }

    /// Returns the increment by which a key or a button moves a marker: 1/40 of the diagram's time span.
    fn nudge_span(&self) -> Span {
        Span(self.playback.span().us() / 40)
    }

    fn edit_chip(&mut self, side: usize, index: usize, edit: ChipEdit) {
        self.playback.pause();
        let Some(old) = self.session(side).chips().get(index).cloned() else { return };
        match self.runs.session(side).edit_chip(index, &edit) {
            Ok(changed) => {
                let text = match &edit {
                    ChipEdit::Delete => format!("Without {}.", old.words),
                    ChipEdit::Change { time, words } => {
                        format!("{words} at {}.", format_clock(*time))
                    }
                };
                self.report_replay(text, changed);
            }
            Err(why) => self.notifier.show_error(&why.to_string()),
        }
    }

    /// Reports the result of a script edit, and keeps the focus on the edited marker.
    fn report_replay(&mut self, text: String, changed: EditResult) {
        let text = format!("{text} The run was replayed. {} is unchanged.", changed.kept.name());
        self.editing.chip = changed.chip.unwrap_or(self.editing.chip.saturating_sub(1));
        self.report_change(text, &changed.refused, changed.kept);
        match self.panels.dialog {
            Some(Dialog::Chip(_)) => match changed.chip {
                Some(index) => self.panels.dialog = Some(Dialog::Chip(Some(index))),
                None => self.close_dialog(),
            },
            _ if crate::browser::focus_is_in("#region-script") => self.focus_chip(),
            _ => {}
        }
    }

    pub fn next_chip(&mut self, by: i8) {
        let last = self.views[0].panel_data.chips.len().saturating_sub(1);
        let next = self.editing.chip.saturating_add_signed(isize::from(by));
        self.editing.chip = next.min(last);
        self.focus_chip();
    }

    /// Focuses the current marker after the next render, or the marker track if there are no markers.
    pub fn focus_chip(&mut self) {
        let none = self.session(0).chips().is_empty();
        self.pending_focus = Some(match none {
            true => "#region-script".to_string(),
            false => format!("[data-chip=\"{}\"]", self.editing.chip),
        });
    }

    // ---- dragging ----

    /// Starts dragging a step's action in the diagram. In a comparison, seeks to the step instead.
    fn start_drag(&mut self, side: usize, step: StepIndex) {
        self.playback.pause();
        let chips = self.session(side).chips();
        let index = chips.iter().position(|chip| chip.step == Some(step));
        match index.filter(|_| self.can_edit_past()) {
            Some(index) => {
                self.editing.chip = index;
                self.editing.drag = Some((index, chips[index].time));
            }
            None => self.go_to_step(side, step + 1),
        }
    }

    /// Ends a drag in the diagram. Moves the action, or seeks to it if the pointer barely moved.
    fn end_drag(&mut self, side: usize) {
        let Some((index, time)) = self.editing.drag.take() else { return };
        let Some(chip) = self.views[side].panel_data.chips.get(index) else { return };
        let least = Span(self.playback.span().us() / 200);
        if time.0.abs_diff(chip.time.0) <= least.us() {
            return self.go_to_chip(side, index);
        }
        self.move_chip(side, index, time);
    }

    fn move_chip(&mut self, side: usize, index: usize, time: Time) {
        let Some(chip) = self.views[side].panel_data.chips.get(index) else { return };
        let words = chip.words.clone();
        // Round down to whole milliseconds, which are easier to read.
        let time = Time(time.0 / 1_000 * 1_000);
        self.edit_chip(side, index, ChipEdit::Change { time, words });
    }

    /// Moves a marker along the timeline with the pointer.
    fn drag_chip(&mut self, x: i32, per_pixel: f64) {
        let Some((index, from, time)) = self.editing.pressed_marker else { return };
        let far = i64::from(x) - i64::from(from);
        if !self.editing.has_dragged && far.abs() < DRAG_MIN_PX {
            return;
        }
        self.editing.has_dragged = true;
        self.playback.pause();
        let by = Span((far.unsigned_abs() as f64 * per_pixel) as u64);
        self.editing.drag = Some((index, if far < 0 { time - by } else { time + by }));
    }

    /// Applies a shortcut's action to the selection, or shows why it does not apply.
    pub fn act_on_selection(
        &mut self,
        inputs_for: impl Fn(&faultline_sim::Scene, Selection) -> keyboard_nav::KeyAction,
    ) {
        let side = self.selection_state.side;
        match inputs_for(&self.views[side].scene, self.selection_state.selection) {
            Ok(inputs) => self.act(side, &inputs),
            Err(why) => self.notifier.show_error(why),
        }
    }

    /// Merges the runs' descriptions into one text. Runs with the same description are grouped.
    pub fn merge_descriptions(&self, descriptions: Vec<Option<String>>) -> String {
        let sides = self.runs.sides();
        let mut groups: Vec<(Vec<&str>, String)> = Vec::new();
        for (side, descriptions) in sides.iter().zip(descriptions) {
            let Some(descriptions) = descriptions else { continue };
            match groups.iter_mut().find(|(_, known)| *known == descriptions) {
                Some((names, _)) => names.push(&side.name),
                None => groups.push((vec![&side.name], descriptions)),
            }
        }
        let text = |(names, descriptions): (Vec<&str>, String)| match names.len() == sides.len() {
            _ if sides.len() == 1 => descriptions,
            true => format!("In all runs: {descriptions}"),
            false => format!("{}: {descriptions}", names.join(", ")),
        };
        groups.into_iter().map(text).collect::<Vec<_>>().join(" ")
    }

    /// Announces what happened at the current time. In a comparison with no event at this time, announces each run's
    /// outcome.
    pub fn announce_current_events(&mut self) {
        let (clock, alone) = (self.runs.clock(), self.runs.is_alone());
        let mut told = Vec::new();
        for side in 0..self.views.len() {
            let session = self.runs.session(side);
            let last = session.position().checked_sub(1).and_then(|last| session.step_at(last));
            let now = last.filter(|step| alone || step.time == clock);
            told.push(now.map(|step| session.sentence(&step)));
        }
        if told.iter().all(Option::is_none) {
            if alone {
                return;
            }
            let led = self.runs.is_led();
            let sides = self.runs.sides().iter();
            told = sides.map(|side| Some(to_sentence(&side.outcome().words(led)))).collect();
        }
        let moment = format_clock(clock);
        let told = self.merge_descriptions(told);
        self.notifier.announce(&if alone {
            format!("{moment}: {told}")
        } else {
            format!("{moment}. {told}")
        });
    }
}

/// Returns a sentence, with the reason, for each action that an edit has made invalid.
pub fn describe_invalid_actions(refused: &[(String, String)]) -> String {
    let told = |(words, why): &(String, String)| format!(" “{words}” no longer applies: {why}.");
    refused.iter().map(told).collect()
}
