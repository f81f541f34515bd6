//! Edits of past actions, through their markers on the timeline and in the diagram.

use faultline_play::explain::names::labels::action_label;
use faultline_play::explain::names::words::format_clock;
use faultline_play::{Chip, ChipEdit, EditResult};
use faultline_sim::language::join_sentences;
use faultline_sim::{Span, StepIndex, Time, tr};

use crate::{Controller, Effect, MarkerMsg, Redraw};

/// Minimum pointer movement, in pixels, that counts as a drag rather than a click.
const DRAG_MIN_PX: i64 = 5;

/// The marker that has the focus, and the one that is being dragged.
#[derive(Default)]
pub struct Markers {
    /// The index of the marker that keyboard commands apply to.
    pub focused: usize,
    /// Whether the user has focused or edited that marker since their last action.
    pub is_focus_chosen: bool,
    /// The index and the current time of the marker being dragged.
    pub drag: Option<(usize, Time)>,
    /// The marker under a pressed pointer: its index, the pointer's initial x, and the marker's original time.
    pressed: Option<(usize, i32, Time)>,
    /// Whether the pointer has dragged the marker, in which case the final click is ignored.
    has_dragged: bool,
}

impl Markers {
    fn choose(&mut self, index: usize) {
        self.focused = index;
        self.is_focus_chosen = true;
    }
}

impl Controller {
    /// Returns the state of the markers.
    pub fn markers(&self) -> &Markers {
        &self.markers
    }

    pub(crate) fn handle_marker(&mut self, side: usize, message: MarkerMsg) -> Option<Redraw> {
        match message {
            MarkerMsg::Press(..)
            | MarkerMsg::Change(..)
            | MarkerMsg::Move(..)
            | MarkerMsg::Add(..)
                if !self.can_edit_past() => {}
            MarkerMsg::Focus(index) => {
                self.markers.choose(index);
                self.keep_marker_focus_in_range();
            }
            MarkerMsg::Press(index, x) => {
                self.markers.has_dragged = false;
                self.markers.pressed = self.chip(side, index).map(|chip| (index, x, chip.time));
            }
            MarkerMsg::Drag(x, us_per_pixel) => self.drag_marker(x, us_per_pixel),
            MarkerMsg::Release => {
                self.markers.pressed = None;
                if let Some((index, time)) = self.markers.drag.take() {
                    self.drop_marker(side, index, time);
                }
            }
            MarkerMsg::Click(_) if self.markers.has_dragged => self.markers.has_dragged = false,
            MarkerMsg::Click(index) => self.open_marker_form(side, index),
            MarkerMsg::Change(index, edit) => self.edit_marker(side, index, edit),
            MarkerMsg::Move(index, by) => self.nudge_marker(side, index, by),
            MarkerMsg::GoTo(index) => self.seek_to_marker(side, index),
            MarkerMsg::Add(time, words) => self.add_marker(side, time, &words),
            MarkerMsg::StartDiagramDrag(step) => self.start_diagram_drag(side, step),
            MarkerMsg::EndDiagramDrag => {
                let (index, time) = self.markers.drag.take()?;
                self.end_diagram_drag(side, index, time);
            }
        }
        Some(Redraw::Page)
    }

    pub(crate) fn keep_marker_focus_in_range(&mut self) {
        if self.markers.focused > 0 {
            let last = self.session(0).chips().len().saturating_sub(1);
            self.markers.focused = self.markers.focused.min(last);
        }
    }

    fn chip(&self, side: usize, index: usize) -> Option<Chip> {
        self.session(side).chips().into_iter().nth(index)
    }

    /// Returns the index of the marker that belongs to a step, if any.
    pub(crate) fn marker_of_step(&self, side: usize, step: StepIndex) -> Option<usize> {
        self.session(side).chips().iter().position(|chip| chip.step == Some(step))
    }

    fn seek_to_marker(&mut self, side: usize, index: usize) {
        let Some(chip) = self.chip(side, index) else { return };
        self.effects.push(Effect::CloseDialog);
        match chip.step {
            Some(step) => self.go_to_step(side, step + 1),
            None => self.go_to_time(chip.time),
        }
    }

    /// Opens a marker's form, if it may be edited. In a comparison, seeks to the marker instead.
    pub(crate) fn open_marker_form(&mut self, side: usize, index: usize) {
        if !self.can_edit_past() {
            return self.seek_to_marker(side, index);
        }
        match self.session(side).permit_chip(index) {
            Ok(()) => self.effects.push(Effect::OpenMarkerForm(index)),
            Err(why) => self.notifier.show_error(&why.to_string()),
        }
    }

    fn add_marker(&mut self, side: usize, time: Time, words: &str) {
        match self.runs.session(side).add_chip(time, words) {
            Ok(changed) => {
                self.effects.push(Effect::CloseDialog);
                let label = action_label(self.session(side).lab(), words);
                self.report_replay(&tr!("{label} at {time}.", time = format_clock(time)), changed);
            }
            Err(why) => self.notifier.show_error(&why.to_string()),
        }
    }

    /// Moves a marker by a fortieth of the diagram's time span.
    fn nudge_marker(&mut self, side: usize, index: usize, by: i8) {
        let Some(Chip { time, words, .. }) = self.chip(side, index) else { return };
        let increment = Span(self.playback.pace.diagram_span().us() / 40);
        let time = if by < 0 { time - increment } else { time + increment };
        self.edit_marker(side, index, ChipEdit::Change { time, words });
    }

    fn edit_marker(&mut self, side: usize, index: usize, edit: ChipEdit) {
        self.playback.pause();
        let Some(old) = self.chip(side, index) else { return };

        let session = self.runs.session(side);
        let display = &mut self.displays[side];
        display.update_presses(session);
        let press = old.step.and_then(|step| display.presses.at_step(step));
        let (edited, text) = match (&edit, press) {
            (ChipEdit::Change { time, words }, Some(press))
                if *words == old.words && press.inputs.len() > 1 =>
            {
                let label = press.label(session.lab());
                let text = tr!("{label} at {time}.", time = format_clock(*time));
                (session.move_press(press, *time), text)
            }
            (ChipEdit::Change { time, words }, _) => {
                let label = action_label(session.lab(), words);
                let text = tr!("{label} at {time}.", time = format_clock(*time));
                (session.edit_chip(index, &edit), text)
            }
            (ChipEdit::Delete, _) => {
                let label = action_label(session.lab(), &old.words);
                (session.edit_chip(index, &edit), tr!("Without “{label}”."))
            }
        };

        match edited {
            Ok(changed) => self.report_replay(&text, changed),
            Err(why) => self.notifier.show_error(&why.to_string()),
        }
    }

    /// Reports the result of a script edit, and keeps the focus on the edited marker.
    fn report_replay(&mut self, text: &str, changed: EditResult) {
        let previous = self.markers.focused.saturating_sub(1);
        self.markers.choose(changed.chip.unwrap_or(previous));

        let sentences = [text, tr!("The run was replayed."), tr!("The earlier run is saved.")];
        self.report_change(join_sentences(&sentences), &changed.refused, changed.kept);
        self.effects.push(Effect::MarkerEdited(changed.chip));
    }

    /// Starts dragging a step's action. In a comparison, or if the step is no action, seeks to the step instead.
    fn start_diagram_drag(&mut self, side: usize, step: StepIndex) {
        self.playback.pause();
        match self.marker_of_step(side, step) {
            Some(index) if self.can_edit_past() => {
                self.markers.choose(index);
                self.markers.drag = self.chip(side, index).map(|chip| (index, chip.time));
            }
            _ => self.go_to_step(side, step + 1),
        }
    }

    /// Moves the dragged action, or seeks to it if the pointer barely moved.
    fn end_diagram_drag(&mut self, side: usize, index: usize, time: Time) {
        let Some(chip) = self.chip(side, index) else { return };
        if time.0.abs_diff(chip.time.0) <= self.playback.pace.diagram_span().us() / 200 {
            self.seek_to_marker(side, index);
        } else {
            self.drop_marker(side, index, time);
        }
    }

    fn drop_marker(&mut self, side: usize, index: usize, time: Time) {
        let Some(Chip { words, .. }) = self.chip(side, index) else { return };
        // Round down to whole milliseconds, which are easier to read.
        let time = Time(time.0 / 1_000 * 1_000);
        self.edit_marker(side, index, ChipEdit::Change { time, words });
    }

    /// Moves a marker along the timeline with the pointer.
    fn drag_marker(&mut self, x: i32, us_per_pixel: f64) {
        let Some((index, pressed_x, time)) = self.markers.pressed else { return };
        let distance = i64::from(x) - i64::from(pressed_x);
        if !self.markers.has_dragged && distance.abs() < DRAG_MIN_PX {
            return;
        }

        self.markers.has_dragged = true;
        self.playback.pause();
        let by = Span((distance.unsigned_abs() as f64 * us_per_pixel) as u64);
        self.markers.drag = Some((index, if distance < 0 { time - by } else { time + by }));
    }
}
