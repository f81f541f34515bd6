//! Changes to the runs: actions, the partition editor, undo and redo, and editing the timeline's markers.

use faultline_kit::Lab;
use faultline_play_core::explain::labels::{
    action_label, note_with_names, with_quotation_marks, with_setting_labels,
};
use faultline_play_core::explain::press::Press;
use faultline_play_core::explain::words::format_clock;
use faultline_play_core::script::Action;
use faultline_play_core::share::link::Link;
use faultline_play_core::{ChipEdit, EditResult, RunEdit, RunId};
use faultline_sim::language::join_sentences;
use faultline_sim::{Input, Span, StepIndex, Time, tr};

use crate::browser;
use crate::groups::{self, EditOutcome, ONE_GROUP_ERROR};
use crate::host::navigate;
use crate::keyboard_nav;
use crate::route::setup_hash;
use crate::shared::Shared;
use crate::state::{ChipMsg, Dialog, Edit, PartitionDraft, PartitionEdit, Selection};
use crate::text::join_phrases;

use super::notifier::to_sentence;
use super::{Player, Redraw};

/// Minimum pointer movement, in pixels, that counts as a drag rather than a click.
const DRAG_MIN_PX: i64 = 5;

pub struct EditState {
    /// The draft partition, while the partition editor is open.
    pub draft_partition: Option<Shared<PartitionDraft>>,
    /// Index of the marker that keyboard commands apply to.
    pub focused_marker: usize,
    /// Whether the user has focused or edited that marker since their last action.
    pub is_marker_chosen: bool,
    /// Index and current time of the marker being dragged.
    pub drag: Option<(usize, Time)>,
    /// The marker under a pressed pointer: its index, the pointer's initial x, and the marker's original time.
    pressed_marker: Option<(usize, i32, Time)>,
    /// Whether the pointer has dragged the marker, in which case the final click is ignored.
    has_dragged: bool,
}

impl EditState {
    fn choose_marker(&mut self, index: usize) {
        (self.focused_marker, self.is_marker_chosen) = (index, true);
    }

    pub fn new() -> EditState {
        let (groups, drag, held) = (None, None, None);
        EditState {
            draft_partition: groups,
            focused_marker: 0,
            is_marker_chosen: false,
            drag,
            pressed_marker: held,
            has_dragged: false,
        }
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
            Edit::ApplyInputs(inputs) => self.apply_inputs(side, &inputs),
            Edit::ApplyMainAction(inputs) => {
                self.act_and_show_result(|player| player.apply_inputs(side, &inputs));
            }
            Edit::SendCommand(node, words) => {
                self.close_dialog();
                self.apply_inputs(side, &[Input::Command(node, words)]);
            }
            Edit::Undo => self.undo(),
            Edit::Redo => self.redo(),
            Edit::ClearFaults => self.clear_faults(side),
            Edit::Partition(edit) => self.edit_groups(side, edit),
            Edit::Chip(msg) => self.handle_marker_msg(side, msg),
            Edit::StartDrag(step) => self.start_drag(side, step),
            Edit::EndDrag if self.editing.drag.is_none() => return Redraw::Nothing,
            Edit::EndDrag => self.end_drag(side),
            Edit::SwitchRun(run) => self.switch_run(side, run),
            Edit::LoadSetup(setup) => {
                self.panels.dialog = None;
                navigate(&setup_hash(&setup));
            }
            Edit::ReplayWith(name, value) => self.replay_with(name, value),
            Edit::SetProgram(text) => self.run_program(side, &text),
            Edit::Design { text, selection } => self.run_design(&text, selection),
            Edit::Open(run) => self.open_run(*run),
        }
        Redraw::All
    }

    /// Replays the run's actions with another setting, up to the current time. The earlier run is kept.
    fn replay_with(&mut self, name: &str, value: u64) {
        if let Err(why) = self.runs.session(0).replay_with(name, value) {
            return self.notifier.show_error(&why);
        }
        self.reset_for_new_run();
        self.notifier.announce(tr!("The same actions were replayed with the new setting."));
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
    pub fn apply_inputs(&mut self, side: usize, inputs: &[Input]) {
        let (clock, run) = (format_clock(self.runs.clock()), self.session(0).run_id());
        let acted = self.runs.act(side, inputs);
        self.editing.is_marker_chosen = false;
        self.notifier.toast = None;
        let what = RunEdit::of(inputs).label(self.session(side).lab());
        if let (true, Err(why)) = (acted.is_refused(), &acted.told[side]) {
            let why = with_setting_labels(self.session(side).lab(), &why.to_string());
            return self.notifier.show_error(&match self.runs.has_single_side() {
                true => self.session(side).lab().with_node_names(&why),
                false => tr!("no run accepts {what}: {why}"),
            });
        }
        let sides = self.runs.sides().iter().zip(&acted.told);
        let refusals = sides.filter_map(|(side, told)| {
            let why = told.as_ref().err()?;
            Some(tr!("{run} refuses {what}: {why}.", run = side.name))
        });
        let refusals = with_quotation_marks(&join_sentences(&refusals.collect::<Vec<_>>()));
        let results = self.merge_descriptions(acted.told.into_iter().map(Result::ok).collect());
        let mut announcement = join_sentences(&[&*results, &refusals]);
        let changed = tr!("You changed what happened at {clock}.");
        if acted.changed_past && self.can_edit_past() {
            let text = join_sentences(&[&*changed, tr!("The earlier run is saved.")]);
            // Announce first that the past has changed, which is the surprising part, since a long announcement may be
            // truncated.
            announcement = join_sentences(&[&*text, &announcement]);
            self.notifier.show_toast(text, Some(run));
        } else if acted.changed_past {
            // Compared runs are simulated in advance, so most actions rewrite steps that were already simulated. That
            // is routine, so no toast is shown.
            announcement =
                join_sentences(&[&*announcement, &changed, tr!("Undo restores the earlier runs.")]);
        }
        if !refusals.is_empty() {
            self.notifier.show_toast(refusals, None);
        }
        self.reset_view_after_edit();
        if self.plays_by_move() {
            self.playback.pause();
        }
        let starts = self.runs.has_single_side()
            && self.host.as_ref().is_some_and(|host| host.0.plays_after_action(self.session(0)));
        if starts && !self.playback.is_playing() && !browser::prefers_reduced_motion() {
            self.toggle_play();
        }
        // During playback the headline follows, so the action's name is enough.
        if self.playback.is_playing() && self.runs.has_single_side() && !acted.changed_past {
            let session = self.session(0);
            let presses = self.views[0].panel_data.presses.updated(session).unwrap_or_default();
            let pressed =
                presses.all().last().map(|press| to_sentence(&press.label(session.lab())));
            announcement = pressed.unwrap_or(announcement);
        }
        self.notifier.announce(announcement.trim());
    }

    /// Resets view state after an edit: clears the highlight and the causal chain, and makes the timeline follow the
    /// newest fault.
    pub fn reset_view_after_edit(&mut self) {
        self.selection_state.hovered_step = None;
        self.panels.explained_step = None;
        // The destination of a move belongs to the run before the edit.
        if self.playback.travel.is_some() {
            self.playback.pause();
        }
        for view in &mut self.views {
            view.panel_data.clear_causal_chain();
            view.allow_next_headline();
            view.moments = Default::default();
        }
    }

    /// Returns the quoted label of an action or edit.
    fn action_in_words(&self, action: &RunEdit) -> String {
        let is_action =
            |press: &&Press| RunEdit::of(press.inputs.iter().map(|it| &it.input)) == *action;
        match self.views[0].panel_data.presses.all().iter().rfind(is_action) {
            Some(press) => tr!("“{text}”", text = press.label(self.session(0).lab())),
            None => action.label(self.session(0).lab()),
        }
    }

    fn undo(&mut self) {
        match self.runs.undo_edit() {
            Ok(undone) => match undone.kept {
                Some(run) => {
                    let text = tr!(
                        "Undone: {action}. The earlier run still has it.",
                        action = self.action_in_words(&undone.what)
                    );
                    self.report_change(text, &undone.refused, run);
                }
                None => self.report_undo_or_redo(tr!(
                    "Undone in all runs: {action}.",
                    action = self.action_in_words(&undone.what)
                )),
            },
            Err(refused) => self.notifier.show_error(&refused.to_string()),
        }
    }

    fn redo(&mut self) {
        match self.runs.redo_edit() {
            Ok(redone) => self.report_undo_or_redo(match redone.kept {
                Some(_) => tr!("Redone.").into(),
                None => tr!(
                    "Redone in all runs: {action}.",
                    action = self.action_in_words(&redone.what)
                ),
            }),
            Err(refused) => self.notifier.show_error(&refused.to_string()),
        }
    }

    fn report_undo_or_redo(&mut self, text: String) {
        self.notifier.toast = None;
        self.reset_view_after_edit();
        self.notifier.announce(&text);
    }

    fn clear_faults(&mut self, side: usize) {
        match self.runs.session(side).clear_faults() {
            Ok(changed) => {
                let text = tr!(
                    "Your faults are cleared: this is the same run without them. The earlier run still has them."
                );
                self.report_change(text.into(), &changed.refused, changed.kept);
            }
            Err(refused) => self.notifier.show_error(&refused.to_string()),
        }
    }

    /// Reports that an edit has caused the run to be replayed. `kept` identifies the saved copy of the run before the
    /// edit.
    fn report_change(&mut self, mut text: String, refused: &[(String, String)], kept: RunId) {
        text = join_sentences(&[text, describe_invalid_actions(self.session(0).lab(), refused)]);
        if self.runs.clock() < self.views[0].scene.time {
            let reached = format_clock(self.runs.clock());
            text = join_sentences(&[
                text,
                tr!("It has been replayed up to {reached}: press Play to continue."),
            ]);
        }
        self.reset_view_after_edit();
        self.notifier.announce(&text);
        self.notifier.show_toast(text, Some(kept));
    }

    fn switch_run(&mut self, side: usize, run: RunId) {
        let there = self.runs.session(side).switch_run(run);
        self.playback.pause();
        self.notifier.toast = None;
        if there {
            self.reset_view_after_edit();
            self.notifier.announce(&tr!("“{run}” is shown.", run = run.name()));
        }
    }

    pub fn edit_groups(&mut self, side: usize, edit: PartitionEdit) {
        match groups::apply_group_edit(
            &mut self.editing.draft_partition,
            &self.views[side].scene,
            edit,
        ) {
            EditOutcome::Changed => {}
            EditOutcome::NodeMoved(words) => {
                let words = self.session(side).lab().with_node_names(&words);
                self.notifier.announce(&words);
            }
            EditOutcome::Apply(inputs) if inputs.is_empty() => {
                self.notifier.show_error(ONE_GROUP_ERROR)
            }
            EditOutcome::Apply(inputs) => self.apply_inputs(side, &inputs),
        }
    }

    /// Opens the dialog that sends a command to the selected node.
    pub fn open_command_dialog(&mut self, side: usize) {
        match keyboard_nav::command_target(self.selection_state.selection, self.session(side).lab())
        {
            Ok(node) => self.open_dialog(Dialog::SendCommand(node)),
            Err(why) => self.notifier.show_error(why),
        }
    }

    // ---- markers ----

    /// Returns whether past actions can be added, moved or edited. This is not possible in a comparison, since such an
    /// edit would replay only one of the runs.
    pub fn can_edit_past(&self) -> bool {
        self.runs.has_single_side()
    }

    pub fn handle_marker_msg(&mut self, side: usize, msg: ChipMsg) {
        match msg {
            ChipMsg::Press(..) | ChipMsg::Change(..) | ChipMsg::Move(..) | ChipMsg::Add(..)
                if !self.can_edit_past() => {}
            ChipMsg::Focus(index) => self.editing.choose_marker(index),
            ChipMsg::Press(index, x) => {
                self.editing.has_dragged = false;
                let chip = self.views[side].panel_data.markers.get(index);
                self.editing.pressed_marker = chip.map(|chip| (index, x, chip.time));
            }
            ChipMsg::Drag(x, per_pixel) => self.drag_marker(x, per_pixel),
            ChipMsg::Release => {
                self.editing.pressed_marker = None;
                if let Some((index, time)) = self.editing.drag.take() {
                    self.move_marker(side, index, time);
                }
            }
            ChipMsg::Click(index) => {
                if !std::mem::take(&mut self.editing.has_dragged) {
                    self.open_marker_form(side, index);
                }
            }
            ChipMsg::Change(index, edit) => self.edit_marker(side, index, edit),
            ChipMsg::Move(index, by) => {
                if let Some(chip) = self.views[side].panel_data.markers.get(index) {
                    let step = self.marker_move_increment();
                    let time = if by < 0 { chip.time - step } else { chip.time + step };
                    let words = chip.words.clone();
                    self.edit_marker(side, index, ChipEdit::Change { time, words });
                }
            }
            ChipMsg::GoTo(index) => self.seek_to_marker(side, index),
            ChipMsg::Add(time, words) => match self.runs.session(side).add_chip(time, &words) {
                Ok(changed) => {
                    self.close_dialog();
                    let label = action_label(self.session(side).lab(), &words);
                    self.report_replay(
                        tr!("{label} at {time}.", time = format_clock(time)),
                        changed,
                    );
                }
                Err(why) => self.notifier.show_error(&why.to_string()),
            },
        }
    }

    fn seek_to_marker(&mut self, side: usize, index: usize) {
        let Some(chip) = self.views[side].panel_data.markers.get(index) else { return };
        let (step, time) = (chip.step, chip.time);
        self.close_dialog();
        match step {
            Some(step) => self.go_to_step(side, step + 1),
            None => self.go_to_time(time),
        }
    }

    /// Opens a marker's form, if it may be edited. In a comparison, seeks to the marker instead.
    fn open_marker_form(&mut self, side: usize, index: usize) {
        if !self.can_edit_past() {
            return self.seek_to_marker(side, index);
        }
        match self.session(side).permit_chip(index) {
            Ok(()) => self.open_dialog(Dialog::EditAction(Some(index))),
            Err(why) => self.notifier.show_error(&why.to_string()),
        }
    }

    /// Opens the form of the timeline marker that belongs to a step, if the step has a marker.
    pub fn open_marker_form_for_step(&mut self, side: usize, step: StepIndex) {
        let chips = self.session(side).chips();
        if let Some(index) = chips.iter().position(|chip| chip.step == Some(step)) {
            self.open_marker_form(side, index);
        }
    }

    /// Returns the increment by which a key or a button moves a marker: 1/40 of the diagram's time span.
    fn marker_move_increment(&self) -> Span {
        Span(self.playback.diagram_span().us() / 40)
    }

    fn edit_marker(&mut self, side: usize, index: usize, edit: ChipEdit) {
        self.playback.pause();
        let Some(old) = self.session(side).chips().get(index).cloned() else { return };
        let (presses, session) =
            (self.views[side].panel_data.presses.clone(), self.runs.session(side));
        let press =
            old.step.and_then(|step| presses.at_step(step)).filter(|it| it.inputs.len() > 1);
        let (edited, text) = match (&edit, press) {
            (ChipEdit::Change { time, words }, Some(press)) if *words == old.words => {
                let text = tr!(
                    "{label} at {time}.",
                    label = press.label(session.lab()),
                    time = format_clock(*time)
                );
                (session.move_press(press, *time), text)
            }
            (ChipEdit::Change { time, words }, _) => {
                let label = action_label(session.lab(), words);
                (
                    session.edit_chip(index, &edit),
                    tr!("{label} at {time}.", time = format_clock(*time)),
                )
            }
            (ChipEdit::Delete, _) => {
                let label = action_label(session.lab(), &old.words);
                (session.edit_chip(index, &edit), tr!("Without “{label}”."))
            }
        };
        match edited {
            Ok(changed) => self.report_replay(text, changed),
            Err(why) => self.notifier.show_error(&why.to_string()),
        }
    }

    /// Reports the result of a script edit, and keeps the focus on the edited marker.
    fn report_replay(&mut self, text: String, changed: EditResult) {
        let text = join_sentences(&[
            &*text,
            tr!("The run was replayed."),
            tr!("The earlier run is saved."),
        ]);
        let previous = self.editing.focused_marker.saturating_sub(1);
        self.editing.choose_marker(changed.chip.unwrap_or(previous));
        self.report_change(text, &changed.refused, changed.kept);
        match self.panels.dialog {
            Some(Dialog::EditAction(_)) => match changed.chip {
                Some(index) => self.panels.dialog = Some(Dialog::EditAction(Some(index))),
                None => self.close_dialog(),
            },
            _ if crate::browser::focus_is_in("#region-script") => self.focus_marker(),
            _ => {}
        }
    }

    pub fn focus_adjacent_marker(&mut self, by: i8) {
        let last = self.views[0].panel_data.markers.len().saturating_sub(1);
        let next = self.editing.focused_marker.saturating_add_signed(isize::from(by));
        self.editing.focused_marker = next.min(last);
        self.focus_marker();
    }

    /// Focuses the current marker after the next render, or the marker track if there are no markers.
    pub fn focus_marker(&mut self) {
        self.editing.is_marker_chosen = true;
        let none = self.session(0).chips().is_empty();
        self.pending_focus = Some(match none {
            true => "#region-script".to_string(),
            false => format!("[data-chip=\"{}\"]", self.editing.focused_marker),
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
                self.editing.choose_marker(index);
                self.editing.drag = Some((index, chips[index].time));
            }
            None => self.go_to_step(side, step + 1),
        }
    }

    /// Ends a drag in the diagram. Moves the action, or seeks to it if the pointer barely moved.
    fn end_drag(&mut self, side: usize) {
        let Some((index, time)) = self.editing.drag.take() else { return };
        let Some(chip) = self.views[side].panel_data.markers.get(index) else { return };
        let least = Span(self.playback.diagram_span().us() / 200);
        if time.0.abs_diff(chip.time.0) <= least.us() {
            return self.seek_to_marker(side, index);
        }
        self.move_marker(side, index, time);
    }

    fn move_marker(&mut self, side: usize, index: usize, time: Time) {
        let Some(chip) = self.views[side].panel_data.markers.get(index) else { return };
        let words = chip.words.clone();
        // Round down to whole milliseconds, which are easier to read.
        let time = Time(time.0 / 1_000 * 1_000);
        self.edit_marker(side, index, ChipEdit::Change { time, words });
    }

    /// Moves a marker along the timeline with the pointer.
    fn drag_marker(&mut self, x: i32, per_pixel: f64) {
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
        let side = self.selection_state.selected_run;
        match inputs_for(&self.views[side].scene, self.selection_state.selection) {
            Ok(inputs) => self.apply_inputs(side, &inputs),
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
            true => tr!("In all runs: {descriptions}"),
            false => tr!("{label}: {value}", label = join_phrases(&names), value = descriptions),
        };
        join_sentences(&groups.into_iter().map(text).collect::<Vec<_>>())
    }

    /// Announces what happened at the current time. In a comparison with no event at this time, announces each run's
    /// outcome.
    pub fn announce_current_events(&mut self) {
        let (clock, alone) = (self.runs.clock(), self.runs.has_single_side());
        let mut descriptions = Vec::new();
        for side in 0..self.views.len() {
            let session = self.runs.session(side);
            let last = session.position().checked_sub(1).and_then(|last| session.step_at(last));
            let now = last.filter(|step| alone || step.time == clock);
            descriptions.push(now.map(|step| session.sentence(&step)));
        }
        if descriptions.iter().all(Option::is_none) {
            if alone {
                return;
            }
            let led = self.runs.has_leaders();
            let sides = self.runs.sides().iter();
            descriptions =
                sides.map(|side| Some(to_sentence(&side.outcome().words(led)))).collect();
        }
        let moment = format_clock(clock);
        let descriptions = self.merge_descriptions(descriptions);
        self.notifier.announce(&if alone {
            tr!("{label}: {value}", label = moment, value = descriptions)
        } else {
            join_sentences(&[to_sentence(&moment), descriptions])
        });
    }
}

/// Returns a sentence, with the reason, for each action that an edit has made invalid.
pub fn describe_invalid_actions(lab: &Lab, refused: &[(String, String)]) -> String {
    let describe = |(words, why): &(String, String)| {
        let why = with_quotation_marks(&note_with_names(lab, &with_setting_labels(lab, why)));
        tr!("“{action}” no longer applies: {why}.", action = action_label(lab, words))
    };
    join_sentences(&refused.iter().map(describe).collect::<Vec<_>>())
}
