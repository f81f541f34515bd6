//! Connects a lesson to the player: passes each card's run to the player, and tracks the run's progress.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use yew::prelude::{Callback, Html};

use faultline_play::lesson::submission::Work;
use faultline_play::lesson::{
    CardView, Examination, Guidance, LessonCheck, LessonPlayer, LessonSource, Listed, Move,
};
use faultline_play::{ActionFilter, Session};
use faultline_sim::Span;

use super::store;
use crate::browser;
use crate::host::Host;
use crate::jobs::{Runner, SLICE_MS};
use crate::program;
use crate::settings::lesson_key;
use crate::state::{HostMessage, LessonCommand, Msg, NotifyMsg, PlaybackMsg, SPEEDS, Tab};

/// Approximate wall-clock time, in seconds, for playing to a question's answer or through a goal's required duration.
const PLAYBACK_SECONDS: u64 = 6;

pub struct Guide {
    lesson: &'static Listed,
    /// The id under which the learner's programs are stored.
    programs_id: String,
    /// The lesson's menu items.
    menu_items: Html,
    lesson_player: RefCell<LessonPlayer>,
    /// The first card's run, held until the player is ready.
    initial_session: RefCell<Option<Session>>,
    player: RefCell<Option<Callback<Msg>>>,
    /// Whether a run has been sent to the player, which still shows the previous one.
    is_replacing: Cell<bool>,
    card: RefCell<Option<CardView>>,
    /// Called whenever the card's contents change.
    on_change: Callback<CardView>,
}

impl Guide {
    pub fn new(
        lesson: &'static Listed,
        programs_id: String,
        items: Html,
        playing: LessonPlayer,
        session: Session,
        on_change: Callback<CardView>,
    ) -> Guide {
        Guide {
            lesson,
            programs_id,
            menu_items: items,
            lesson_player: RefCell::new(playing),
            initial_session: RefCell::new(Some(session)),
            player: RefCell::new(None),
            is_replacing: Cell::new(false),
            card: RefCell::new(None),
            on_change,
        }
    }

    pub fn send(&self, msg: Msg) {
        if let Some(player) = &*self.player.borrow() {
            player.emit(msg);
        }
    }

    /// Returns whether a question is waiting for an answer.
    pub fn has_open_question(&self) -> bool {
        let shown = self.card.borrow();
        let question = shown.as_ref().and_then(|shown| shown.question.as_ref());
        question.is_some_and(|question| question.chosen.is_none())
    }

    /// Commits the learner's prediction and plays the run to the outcome.
    pub fn commit_prediction(&self, choice: usize) {
        self.command(LessonCommand::Predict(choice));
    }

    /// Reveals the next hint.
    pub fn reveal_hint(&self) {
        self.lesson_player.borrow_mut().hint();
        self.command(LessonCommand::Refresh);
    }

    /// Skips to the question's outcome.
    pub fn skip_to_outcome(&self) {
        self.command(LessonCommand::SkipToAnswer);
    }

    /// Continues checking the learner's solution. Returns `true` if work remains for the page's own thread; otherwise
    /// the runner wakes the lesson when a result arrives.
    pub fn advance_checks(&self, runner: &mut Runner<LessonCheck>, source: &LessonSource) -> bool {
        let is_auditing = self.lesson_player.borrow().is_auditing();
        let end = browser::now_ms() + SLICE_MS;
        let more = loop {
            let player = &mut self.lesson_player.borrow_mut();
            if runner.drive(&mut Examination { player, source }) || !player.examine() {
                break false;
            }
            if browser::now_ms() > end {
                break true;
            }
        };
        if is_auditing || self.offers_editor() {
            // The learner's own run keeps playing during the checks.
            self.command(LessonCommand::Poll);
        } else {
            self.command(LessonCommand::Refresh);
        }
        more
    }

    /// Loads a run in which the learner's program misses a goal, at the step that decides it.
    pub fn show_failing_run(&self, goal: usize) {
        let session = self.lesson_player.borrow_mut().failing_run(goal);
        session.into_iter().for_each(|session| self.load_session(session));
    }

    /// Returns the learner's answers and actions so far.
    pub fn work(&self) -> Work {
        self.lesson_player.borrow_mut().record().work.clone()
    }

    pub fn forget_programs(&self) {
        for card in self.lesson_player.borrow().programs().keys() {
            store::remove(&program_key(&self.programs_id, *card));
        }
    }

    /// Moves to another card and loads its run.
    pub fn go(&self, to: Move) {
        let went = self.lesson_player.borrow_mut().go(to);
        match went {
            Ok(Some(session)) => self.load_session(session),
            Ok(None) => {}
            Err(why) => self.send(Msg::Say(NotifyMsg::ShowError(why))),
        }
    }

    fn load_session(&self, session: Session) {
        let needed = Some(Span(self.lesson_player.borrow().time_scale().us() / PLAYBACK_SECONDS));
        let speed = session.tempo().max(needed.filter(|span| *span > Span::ZERO));
        self.is_replacing.set(true);
        self.command(LessonCommand::Load(Box::new(session)));
        if let Some(speed) = speed {
            self.send(Msg::Play(PlaybackMsg::Speed(speed_for(speed))));
        }
    }

    fn command(&self, command: LessonCommand) {
        self.send(Msg::Lesson(command));
    }
}

/// Returns the storage key of the program last run in a programming assignment.
fn program_key(lesson: &str, card: usize) -> String {
    format!("{}-program-{card}", lesson_key(lesson))
}

/// Loads the stored programs of a lesson with `cards` cards, by card index.
pub fn stored_programs(lesson: &str, cards: usize) -> BTreeMap<usize, String> {
    let kept = |card| Some((card, store::get(&program_key(lesson, card))?));
    (0..cards).filter_map(kept).filter(|(_, text)| !text.is_empty()).collect()
}

/// Returns the index of the slowest speed that simulates at least `wanted` per wall-clock second.
fn speed_for(wanted: Span) -> usize {
    SPEEDS.iter().position(|speed| *speed >= wanted).unwrap_or(SPEEDS.len() - 1)
}

impl Host for Guide {
    fn on_start(&self, player: Callback<Msg>, _session: &mut Session) {
        *self.player.borrow_mut() = Some(player);
        if let Some(session) = self.initial_session.take() {
            self.load_session(session);
        }
    }

    fn handle_host_message(&self, _message: &HostMessage, _session: &mut Session) -> Vec<Msg> {
        Vec::new()
    }

    fn on_update(&self, session: &mut Session, _playing: bool) {
        // Ignore the placeholder run with which the player starts, and a run that is being replaced.
        if self.player.borrow().is_none() || self.is_replacing.get() {
            return;
        }
        let mut playing = self.lesson_player.borrow_mut();
        playing.follow(session);
        let shown = playing.card_view(session);
        if self.card.borrow().as_ref() != Some(&shown) {
            *self.card.borrow_mut() = Some(shown.clone());
            self.on_change.emit(shown);
        }
    }

    fn has_tab(&self, _tab: Tab) -> bool {
        true
    }

    fn action_filter(&self) -> ActionFilter {
        self.lesson_player.borrow().forbids()
    }

    fn on_load(&self) {
        self.is_replacing.set(false);
    }

    fn predict(&self, choice: usize, session: &mut Session) -> Vec<Msg> {
        match self.lesson_player.borrow_mut().choose(choice, session) {
            Some(took) if took > Span::ZERO && !browser::prefers_reduced_motion() => {
                let speed = speed_for(Span(took.us() / PLAYBACK_SECONDS));
                vec![Msg::Play(PlaybackMsg::Speed(speed)), Msg::Play(PlaybackMsg::Run(true))]
            }
            Some(_) => vec![Msg::Lesson(LessonCommand::SkipToAnswer)],
            None => Vec::new(),
        }
    }

    fn handles_program(&self, text: &str) -> bool {
        let run = self.lesson_player.borrow_mut().run_program(text);
        match run {
            Ok(session) => {
                for (card, text) in self.lesson_player.borrow().programs() {
                    store::set(&program_key(&self.programs_id, *card), text);
                }
                self.load_session(session);
                self.send(Msg::Play(PlaybackMsg::Run(true)));
            }
            Err(why) => self.send(Msg::Say(NotifyMsg::ShowError(why))),
        }
        true
    }

    fn offers_editor(&self) -> bool {
        self.is_assignment() && self.lesson.lab == program::LAB
    }

    fn is_assignment(&self) -> bool {
        self.card
            .borrow()
            .as_ref()
            .and_then(|shown| shown.task.as_ref())
            .is_some_and(|task| task.is_assignment)
    }

    fn lesson(&self) -> Option<(&'static Listed, Html)> {
        Some((self.lesson, self.menu_items.clone()))
    }

    fn guidance(&self) -> Option<Guidance> {
        Some(self.lesson_player.borrow().guidance())
    }

    fn shows_captions(&self) -> bool {
        true
    }
}
