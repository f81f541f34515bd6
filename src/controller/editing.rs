//! Actions, undo and redo.

use faultline_play::explain::actions::tell_last_action;
use faultline_play::explain::names::labels::{with_quotation_marks, with_setting_labels};
use faultline_play::explain::names::words::format_clock;
use faultline_play::explain::press::Press;
use faultline_play::{RunEdit, RunId};
use faultline_sim::language::join_sentences;
use faultline_sim::{Input, tr};

use crate::descriptions::describe_invalid_actions;
use crate::{Controller, Edit, Effect, Redraw};

impl Controller {
    /// Returns whether past actions can be added, moved or edited. This is not possible in a comparison, since such an
    /// edit would replay only one of the runs.
    pub fn can_edit_past(&self) -> bool {
        self.runs.has_single_side()
    }

    /// Returns whether there is an action to undo, and whether there is one to redo.
    pub fn can_undo_and_redo(&self) -> (bool, bool) {
        let runs = self.replayed_runs().unwrap_or(&self.runs);
        (runs.can_undo(), runs.can_redo())
    }

    pub(crate) fn handle_edit(&mut self, side: usize, edit: Edit) -> Option<Redraw> {
        match edit {
            Edit::ApplyInputs(inputs) => self.apply_inputs(side, &inputs),
            Edit::ApplyMainAction(inputs) => {
                self.act_and_play(|controller| controller.apply_inputs(side, &inputs));
            }
            Edit::SendCommand(node, words) => {
                self.effects.push(Effect::CloseDialog);
                self.apply_inputs(side, &[Input::Command(node, words)]);
            }
            Edit::Undo => self.edit_own_run(Controller::undo),
            Edit::Redo => self.edit_own_run(Controller::redo),
            Edit::ClearFaults => self.clear_faults(side),
            Edit::Partition(edit) => self.edit_partition(side, edit),
            Edit::Marker(message) => return self.handle_marker(side, message),
            Edit::SwitchRun(run) => self.switch_run(side, run),
            Edit::ReplayWith(name, value) => self.replay_with(|it| it.replay_with(name, value)),
            Edit::ReplayWithSetup(setup) => {
                self.effects.push(Effect::CloseDialog);
                self.replay_with(|it| it.replay_with_setup(&setup));
            }
            Edit::SetProgram(text) => self.run_program(side, &text),
            Edit::Design { text, selection } => self.run_design(&text, selection),
            Edit::NoteDesignSearch => self.design_baseline.note_search(),
            Edit::Open(run) => self.open_run(*run),
        }
        Some(Redraw::Page)
    }

    /// Applies inputs now, as a single user action. Skips inputs that have no effect, and shows an error if all are
    /// rejected.
    pub(crate) fn apply_inputs(&mut self, side: usize, inputs: &[Input]) {
        if inputs.iter().any(|it| {
            matches!(it, Input::Partition(_) | Input::Cut(..) | Input::Heal(..) | Input::HealAll)
        }) {
            self.draft_partition = None;
        }

        if !self.forward_to_own_run(side, inputs) {
            return;
        }

        let clock = format_clock(self.runs.clock());
        let earlier_run = self.session(0).run_id();
        let lab = self.session(side).lab();
        let acted = self.runs.act(side, inputs);
        self.markers.is_focus_chosen = false;
        self.notifier.toast = None;

        let what = RunEdit::of(inputs).label(lab);
        if acted.is_refused()
            && let Err(why) = &acted.told[side]
        {
            let why = with_setting_labels(lab, &why.to_string());
            return self.notifier.show_error(&if self.runs.has_single_side() {
                lab.with_node_names(&why)
            } else {
                tr!("no run accepts {what}: {why}")
            });
        }

        let refusals = self.runs.sides().iter().zip(&acted.told).filter_map(|(side, told)| {
            let why = told.as_ref().err()?;
            Some(tr!("{run} refuses {what}: {why}.", run = side.name))
        });
        let refusals =
            with_quotation_marks(&join_sentences(&refusals.into_iter().collect::<Vec<_>>()));
        let results = match self.runs.single_session().filter(|it| !it.is_network_manual()) {
            Some(session) => tell_last_action(session),
            None => self.merge_descriptions(acted.told.into_iter().map(Result::ok).collect()),
        };
        let mut announcement = join_sentences(&[&*results, &refusals]);

        let changed = tr!("You changed what happened at {clock}.");
        if acted.changed_past && self.can_edit_past() {
            let text = join_sentences(&[&*changed, tr!("The earlier run is saved.")]);
            // That the past has changed is the surprising part, so it comes first.
            announcement = join_sentences(&[&*text, &announcement]);
            self.notifier.show_toast(text, Some(earlier_run));
        } else if acted.changed_past {
            // Compared runs are simulated in advance, so most actions rewrite steps that were already simulated. That
            // is routine, so no toast is shown.
            announcement =
                join_sentences(&[&*announcement, &changed, tr!("Undo restores the earlier runs.")]);
        }
        if acted.removed_actions && !self.can_edit_past() {
            let text = [
                &*changed,
                tr!("Your later actions are gone."),
                tr!("Undo restores the earlier runs."),
            ];
            self.notifier.show_toast(join_sentences(&text), None);
        }
        if !refusals.is_empty() {
            self.notifier.show_toast(refusals, None);
        }

        self.note_edit();
        self.play_or_pause_after_action();

        // During playback, the headline follows by itself.
        if !self.playback.is_playing() && self.runs.has_single_side() && !self.plays_by_move() {
            self.refresh(false);
            let headline = &self.displays[0].headline.get().sentence.text;
            if *headline != results {
                announcement = join_sentences(&[announcement.trim(), headline]);
            }
        }
        self.notifier.announce_action(announcement.trim());
    }

    fn play_or_pause_after_action(&mut self) {
        if self.plays_by_move() {
            self.playback.pause();
        }

        self.play_action_for_host();
    }

    /// Discards what belongs to the runs as they were before an edit: the highlight, the moments, and a move to one.
    pub(crate) fn note_edit(&mut self) {
        self.selection.hovered_step = None;
        if self.playback.is_travelling() {
            self.playback.pause();
        }
        for display in &mut self.displays {
            display.headline.allow_next();
            display.moments = Default::default();
        }
        self.effects.push(Effect::RunEdited);
    }

    /// Returns the quoted label of an action or edit.
    fn action_in_words(&self, action: &RunEdit) -> String {
        let lab = self.session(0).lab();
        let is_action =
            |press: &&Press| RunEdit::of(press.inputs.iter().map(|it| &it.input)) == *action;
        match self.displays[0].presses.all().iter().rfind(is_action) {
            Some(press) => tr!("“{text}”", text = press.label(lab)),
            None => action.label(lab),
        }
    }

    fn undo(&mut self) {
        let undone = match self.runs.undo_edit() {
            Ok(undone) => undone,
            Err(refused) => return self.notifier.show_error(&refused.to_string()),
        };

        let action = self.action_in_words(&undone.what);
        match undone.kept {
            Some(run) => {
                let text = tr!("Undone: {action}. The earlier run still has it.");
                self.report_change(text, &undone.refused, run);
            }
            None => self.report_undo_or_redo(&tr!("Undone in all runs: {action}.")),
        }
    }

    fn redo(&mut self) {
        match self.runs.redo_edit() {
            Ok(redone) if redone.kept.is_some() => self.report_undo_or_redo(tr!("Redone.")),
            Ok(redone) => {
                let action = self.action_in_words(&redone.what);
                self.report_undo_or_redo(&tr!("Redone in all runs: {action}."));
            }
            Err(refused) => self.notifier.show_error(&refused.to_string()),
        }
    }

    fn report_undo_or_redo(&mut self, text: &str) {
        self.notifier.toast = None;
        self.note_edit();
        self.notifier.announce(text);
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
    pub(crate) fn report_change(
        &mut self,
        text: String,
        refused: &[(String, String)],
        kept: RunId,
    ) {
        let mut sentences = vec![text, describe_invalid_actions(self.session(0).lab(), refused)];
        if self.runs.clock() < self.displays[0].scene.time {
            let reached = format_clock(self.runs.clock());
            sentences.push(tr!("It has been replayed up to {reached}: press Play to continue."));
        }
        let text = join_sentences(&sentences);

        self.note_edit();
        self.notifier.announce(&text);
        self.notifier.show_toast(text, Some(kept));
    }

    fn switch_run(&mut self, side: usize, run: RunId) {
        // The saved runs of a replay are those of the lab.
        let is_of_lab = self.replayed_runs().is_some();
        if is_of_lab {
            self.close_any_comparison();
        }

        let side = if is_of_lab { 0 } else { side };
        let clock = self.runs.clock();
        let exists = self.runs.session(side).switch_run(run);
        // Compared runs share one playhead.
        if !self.runs.has_single_side() {
            self.runs.seek(clock, u64::MAX);
        }

        self.playback.pause();
        self.notifier.toast = None;

        if exists {
            self.note_edit();
            self.notifier.announce(&tr!("“{run}” is shown.", run = run.name()));
        }
    }
}
