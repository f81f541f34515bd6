//! The page's side of a lesson's host: its menu, its stored programs, and the checks that run in the background.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::{Callback, Html, html};

use faultline_controller::{Host, LessonCommand, LessonHost, Shared};
use faultline_course::lesson::submission::{CardWork, Work};
use faultline_course::lesson::{
    CardView, LessonCheck, LessonPlayer, LessonSource, Listed, SolutionCheckJob, Spotlight,
};
use faultline_kit::Lab;
use faultline_play::Session;

use super::task_store::TaskStore;
use crate::allowed::AllowedActions;
use crate::browser;
use crate::host::PageHost;
use crate::jobs::{JobRunner, SLICE_MS};
use crate::program;
use crate::state::{Edit, Msg};
use crate::store::OtherVersion;

pub struct Guide {
    pub host: Rc<LessonHost>,
    lesson: &'static Listed,
    store: Shared<TaskStore>,
    menu_items: RefCell<Html>,
    player: RefCell<Callback<Msg>>,
}

impl Guide {
    pub fn new(
        lesson: &'static Listed,
        store: Shared<TaskStore>,
        menu_items: Html,
        playing: LessonPlayer,
        session: Session,
        on_change: Callback<CardView>,
    ) -> Guide {
        let store_programs = {
            let store = store.clone();
            move |playing: &LessonPlayer| store.save_programs(playing.programs())
        };

        let host =
            LessonHost::new(playing, session, move |card| on_change.emit(card), store_programs);
        Guide {
            host: Rc::new(host),
            lesson,
            store,
            menu_items: RefCell::new(menu_items),
            player: RefCell::default(),
        }
    }

    /// Sends a message to the player, once that is ready.
    pub fn send(&self, msg: Msg) {
        self.player.borrow().emit(msg);
    }

    /// Follows a change of language.
    pub fn retranslate(&self, menu_items: Html) {
        *self.menu_items.borrow_mut() = menu_items;
        self.host.retranslate();
    }

    /// Shows the summary in place of the last card, or returns to that card.
    pub fn show_ending(&self, is_shown: bool) {
        self.host.lesson_mut().show_ending(is_shown);
        self.host.send(LessonCommand::Refresh);
    }

    /// Returns the lab of the current card. A lesson may use several.
    pub fn lab(&self) -> &'static Lab {
        self.host.lesson().lab()
    }

    /// Returns whether the present task is to edit a Python program.
    pub fn offers_editor(&self) -> bool {
        self.is_assignment() && self.lab().id == program::LAB
    }

    /// Continues checking the learner's solution. Returns `true` if work remains for the page's own thread. Otherwise,
    /// `runner` wakes the lesson when a result arrives.
    pub fn advance_checks(
        &self,
        runner: &mut JobRunner<LessonCheck>,
        source: &LessonSource,
    ) -> bool {
        let is_auditing = self.host.lesson().is_auditing();
        let end = browser::now_ms() + SLICE_MS;
        let more = loop {
            let player = &mut self.host.lesson_mut();
            if runner.drive(&mut SolutionCheckJob { player, source }) || !player.examine() {
                break false;
            }
            if browser::now_ms() > end {
                break true;
            }
        };

        if is_auditing || self.offers_editor() {
            // The learner's own run keeps playing during the checks.
            self.host.send(LessonCommand::Poll);
        } else {
            self.host.send(LessonCommand::Refresh);
        }
        more
    }

    /// Loads a run in which the learner's program misses a goal, positioned at the step where the goal is missed.
    /// Returns a figure of the clients' history, if that is not linearizable.
    pub fn show_failing_run(&self, goal: usize) -> Option<yew::Html> {
        let session = self.host.lesson_mut().failing_run(goal)?;
        let figure = crate::panels::contradiction_figure(&session);
        self.host.load_session(session);
        figure
    }

    /// Returns the learner's answers and actions so far.
    pub fn learner_work(&self) -> Work {
        self.host.lesson_mut().record().work.clone()
    }

    /// Returns the work to submit, which has the program in the editor even if that has not been run. If this replaces a
    /// program that has earned points, the work with that program is returned too.
    pub fn work_to_submit(&self) -> (Work, Option<Work>) {
        let recorded = self.learner_work();
        let Some(text) = program::editor_text().filter(|_| self.offers_editor()) else {
            return (recorded, None);
        };

        let work = self.host.lesson().work_with_program(&text);
        let replaces_points = recorded.iter().any(|(card, done)| {
            matches!(done, CardWork::Tried(it) if it.was_reached && !it.was_shown || it.points > 0)
                && work.get(card) != Some(done)
        });
        (work, replaces_points.then_some(recorded))
    }

    /// Offers another version of the current card's program or design, if one is kept.
    pub fn render_other_version(self: &Rc<Guide>) -> Html {
        let lesson = self.host.lesson();
        let Some(text) = lesson.programs().get(&lesson.card_index()) else { return html! {} };

        let keys = vec![self.store.program_key(lesson.card_index())];
        let guide = self.clone();
        let on_switch = move |text| guide.send(Edit::SetProgram(text).into());
        html! { <OtherVersion {keys} text={text.clone()} {on_switch} class="notice plain small" /> }
    }
}

impl PageHost for Guide {
    fn behaviour(self: Rc<Self>) -> Rc<dyn Host> {
        self.host.clone()
    }

    fn on_connect(&self, player: Callback<Msg>) {
        self.player.replace(player);
    }

    fn allowed_actions(&self) -> AllowedActions {
        let allowed =
            self.host.card().as_ref().and_then(|it| Some(it.task.as_ref()?.allowed.clone()));
        AllowedActions::only(&allowed.unwrap_or_default())
    }

    fn is_assignment(&self) -> bool {
        let card = self.host.card();
        card.as_ref().and_then(|card| card.task.as_ref()).is_some_and(|task| task.is_assignment)
    }

    fn spotlight(&self, _session: &Session) -> Spotlight {
        self.host.lesson().guidance().spotlight
    }

    fn lesson(&self) -> Option<(&'static Listed, Html)> {
        Some((self.lesson, self.menu_items.borrow().clone()))
    }
}
