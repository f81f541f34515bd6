//! Sends messages to the controller, and performs its effects.

use std::mem::replace;

use gloo_timers::callback::Timeout;

use faultline_controller::{
    self as controller, Effect, Environment, FocusTarget, Message, Preferences,
};
use faultline_play::explain::announce::Level;
use faultline_play::story::StoryProgress;

use crate::host::navigate;
use crate::keyboard_nav::{self, FIRST_ACTION_SELECTOR, TAB_STOP_SELECTOR, selection_selector};
use crate::remote::is_presenting;
use crate::state::{ComparisonMsg, Dialog, Msg};
use crate::{browser, progress};

use super::panels::Panels;
use super::{Player, Redraw, RunView};

/// The storage key that says that the hint about selecting has been shown.
const HINT_KEY: &str = "selection-hint";

pub(super) const STORY_BUTTON: &str = ".story-button";

pub fn stored_preferences() -> Preferences {
    Preferences { has_seen_hint: browser::storage_get(HINT_KEY).is_some() }
}

fn store_preferences(preferences: Preferences) {
    if preferences.has_seen_hint {
        browser::storage_set(HINT_KEY, "seen");
    }
}

pub fn environment(now_ms: f64, announcement_level: Level) -> Environment {
    Environment {
        now_ms,
        reduces_motion: browser::prefers_reduced_motion(),
        is_presenting: is_presenting(),
        announcement_level,
    }
}

impl Player {
    pub fn send(&mut self, side: usize, message: impl Into<Message>) {
        self.send_at(side, message.into(), browser::now_ms());
    }

    pub fn send_at(&mut self, side: usize, message: Message, now_ms: f64) {
        let environment = environment(now_ms, self.announcement_level);
        let text_before = self.text_before(&message);
        let stop_before = self.story_stop();
        for effect in self.controller.update(side, message, environment) {
            self.perform(effect, now_ms);
        }

        // Merely opening a link to a stop begins no work.
        if let Some(stop) = self.story_stop().filter(|it| stop_before.is_some_and(|old| old != *it))
            && !environment.is_presenting
        {
            progress::note_story_stop(self.session(0).lab().id, stop);
        }
        if let Some(before) = text_before {
            self.follow_text(&before);
        }
    }

    fn story_stop(&self) -> Option<usize> {
        self.controller.story_with_bar().map(StoryProgress::position)
    }

    pub fn perform(&mut self, effect: Effect, now_ms: f64) {
        match effect {
            Effect::Redraw(controller::Redraw::Page) => self.redraw = Redraw::All,
            Effect::Redraw(controller::Redraw::Frame { has_stepped }) => {
                self.redraw = self.redraw_for_frame(now_ms, has_stepped);
            }
            Effect::RequestFrame => {
                let dispatch = self.dispatch(0);
                let on_frame = move |now_ms| dispatch.emit(Msg::Frame(now_ms));
                self.animation_frame = Some(gloo_render::request_animation_frame(on_frame));
            }
            Effect::CancelFrame => self.animation_frame = None,
            Effect::RequestTimeSlice => {
                let dispatch = self.dispatch(0);
                let on_time = move || dispatch.emit(Msg::Comparison(ComparisonMsg::RunTimeSlice));
                self.slice_timer = Some(Timeout::new(0, on_time));
            }
            Effect::RequestLuckSlice if self.luck_timer.is_some() => {}
            Effect::RequestLuckSlice => {
                let dispatch = self.dispatch(0);
                let on_time = move || dispatch.emit(Msg::Comparison(ComparisonMsg::MeasureLuck));
                self.luck_timer = Some(Timeout::new(0, on_time));
            }
            Effect::Announce(text) => self.announcement = (self.announcement.0 + 1, text.into()),
            Effect::Focus(target) => self.focus_after_render(target),
            Effect::Navigate(route) => navigate(&route),
            Effect::Remember(preferences) => store_preferences(preferences),
            Effect::CloseDialog => self.close_dialog(),
            Effect::OpenMarkerForm(index) => self.open_dialog(Dialog::EditAction(Some(index))),
            Effect::MarkerEdited(index) => self.follow_edited_marker(index),
            Effect::Selected(selection) => self.follow_selection(selection),
            Effect::RunEdited => self.clear_causal_chains(),
            Effect::RunOpened => self.url_state.initial_hash = None,
            Effect::SessionReplaced => {
                // The stage is measured only after a render, which would show the new run at a default size.
                let earlier = replace(&mut self.views, RunView::of_each(&self.controller));
                for (view, earlier) in self.views.iter_mut().zip(earlier) {
                    view.stage_size = earlier.stage_size;
                }
                self.panels.rules_form = Panels::new(self.session(0)).rules_form;
            }
            Effect::ComparisonOpened => self.suspend_lab(),
            Effect::ComparisonClosed => self.resume_lab(),
        }
    }

    fn focus_after_render(&mut self, target: FocusTarget) {
        let selector = match target {
            FocusTarget::FirstAction => Some(FIRST_ACTION_SELECTOR.into()),
            FocusTarget::StoryButton => Some(STORY_BUTTON.into()),
            FocusTarget::StoryEnd => {
                browser::focus_is_in(STORY_BUTTON).then(|| STORY_BUTTON.into())
            }
            FocusTarget::Stage => selection_selector(self.controller.selection().selection)
                .or(Some("#region-stage".into())),
            FocusTarget::StageInsteadOfMessage(side) => keyboard_nav::is_message_focused()
                .then(|| self.scoped_selector(side, TAB_STOP_SELECTOR)),
            FocusTarget::Comparison => return self.offered_focus = Some("#region-head"),
            FocusTarget::MeasuredTable => return self.offered_focus = Some("#measured"),
        };
        self.pending_focus = selector.or(self.pending_focus.take());
    }

    fn suspend_lab(&mut self) {
        self.panels.dialog = None;
        let panels = Panels::new(self.session(0));
        let views = RunView::of_each(&self.controller);
        self.suspended_lab =
            Some((replace(&mut self.views, views), replace(&mut self.panels, panels)));
    }

    fn resume_lab(&mut self) {
        self.slice_timer = None;
        self.luck_timer = None;
        // A lab has no views if a link has opened it beneath the comparison, or if the language has changed since.
        let (views, panels) =
            self.suspended_lab.take().unwrap_or_else(|| (Vec::new(), Panels::new(self.session(0))));
        self.views = if views.is_empty() { RunView::of_each(&self.controller) } else { views };
        self.panels = panels;
    }
}
