//! Connects a lesson to the player: passes each card's run to the player, and tracks the run's progress.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use yew::prelude::{Callback, Html};

use faultline_course::lesson::submission::{CardWork, Work};
use faultline_course::lesson::{
    CardView, Guidance, LessonCheck, LessonPlayer, LessonSource, Listed, Move, SolutionCheckJob,
};
use faultline_play_core::{ActionFilter, Rhythm, Session};
use faultline_sim::{Span, StepIndex};

use super::store;
use crate::allowed::AllowedActions;
use crate::browser;
use crate::host::Host;
use crate::jobs::{JobRunner, SLICE_MS};
use crate::program;
use crate::settings::lesson_key;
use crate::state::{HostMessage, LessonCommand, Msg, NotifyMsg, PlaybackMsg, SPEEDS, Tab};

/// Approximate wall-clock time, in seconds, that playback should take to reach the moment that answers a question, or
/// to play through the period for which a goal must hold.
const TARGET_PLAYBACK_SECONDS: u64 = 6;

/// How far the learner has got with the current card's run.
#[derive(Clone, Copy, PartialEq)]
pub enum TryStage {
    Untouched,
    /// The run has advanced without an action.
    Watched,
    /// The learner has applied this many inputs.
    Acted(usize),
    /// The learner has made this many moves in a manual network, so playing on would change nothing.
    Moved(usize),
}

pub struct LessonHost {
    lesson: &'static Listed,
    /// The id under which the learner's programs are stored.
    program_storage_id: String,
    /// The lesson's menu items.
    menu_items: RefCell<Html>,
    lesson_player: RefCell<LessonPlayer>,
    /// The first card's run, held until the player is ready.
    initial_session: RefCell<Option<Session>>,
    player: RefCell<Option<Callback<Msg>>>,
    /// Whether a new run has been sent to the player but has not replaced the previous run yet.
    is_replacing_session: Cell<bool>,
    card: RefCell<Option<CardView>>,
    /// Whether the next update reports the card even if it is unchanged.
    must_report_card: Cell<bool>,
    /// The position at which the card's run was loaded.
    start_position: Cell<StepIndex>,
    try_stage: Cell<TryStage>,
    /// Whether the learner has asked for the verdict since their last action.
    wants_verdict: Cell<bool>,
    /// Called whenever the card's contents change.
    on_change: Callback<CardView>,
}

impl LessonHost {
    /// See [`LessonPlayer::goal_line`].
    pub fn goal_line(&self, index: Option<usize>) -> Option<usize> {
        self.lesson_player.borrow().goal_line(index)
    }

    pub fn new(
        lesson: &'static Listed,
        programs_id: String,
        items: Html,
        playing: LessonPlayer,
        session: Session,
        on_change: Callback<CardView>,
    ) -> LessonHost {
        LessonHost {
            lesson,
            program_storage_id: programs_id,
            menu_items: RefCell::new(items),
            lesson_player: RefCell::new(playing),
            initial_session: RefCell::new(Some(session)),
            player: RefCell::new(None),
            is_replacing_session: Cell::new(false),
            card: RefCell::new(None),
            must_report_card: Cell::new(false),
            start_position: Cell::new(0),
            try_stage: Cell::new(TryStage::Untouched),
            wants_verdict: Cell::new(false),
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
        let view = self.card.borrow();
        let question = view.as_ref().and_then(|view| view.question.as_ref());
        question.is_some_and(|question| question.chosen.is_none())
    }

    /// Commits the learner's prediction and plays the run to the outcome.
    pub fn commit_prediction(&self, choice: usize) {
        self.send_command(LessonCommand::Predict(choice));
    }

    pub fn is_pointing_hint(&self, index: usize) -> bool {
        self.lesson_player.borrow().is_pointing_hint(index)
    }

    pub fn try_stage(&self) -> TryStage {
        self.try_stage.get()
    }

    /// Plays the learner's try to its verdict, even if it has fewer actions than a solution needs.
    pub fn run_to_verdict(&self) {
        self.wants_verdict.set(true);
        self.send_command(LessonCommand::PlayToVerdict);
    }

    /// Follows a change of language. The card is reported once the player has translated its run.
    pub fn retranslate(&self, menu_items: Html) {
        *self.menu_items.borrow_mut() = menu_items;
        self.must_report_card.set(true);
        let result = self.lesson_player.borrow_mut().retranslate();
        if let Err(why) = result {
            self.send(Msg::Notify(NotifyMsg::ShowError(why)));
        }
    }

    /// Reveals the next hint.
    pub fn reveal_hint(&self) {
        self.lesson_player.borrow_mut().reveal_hint();
        self.send_command(LessonCommand::Refresh);
    }

    /// Skips to the question's outcome.
    pub fn skip_to_outcome(&self) {
        self.send_command(LessonCommand::SkipToAnswer);
    }

    /// Continues checking the learner's solution. Returns `true` if work remains for the page's own thread. Otherwise,
    /// `runner` wakes the lesson when a result arrives.
    pub fn advance_checks(
        &self,
        runner: &mut JobRunner<LessonCheck>,
        source: &LessonSource,
    ) -> bool {
        let is_auditing = self.lesson_player.borrow().is_auditing();
        let end = browser::now_ms() + SLICE_MS;
        let more = loop {
            let player = &mut self.lesson_player.borrow_mut();
            if runner.drive(&mut SolutionCheckJob { player, source }) || !player.examine() {
                break false;
            }
            if browser::now_ms() > end {
                break true;
            }
        };
        if is_auditing || self.offers_editor() {
            // The learner's own run keeps playing during the checks.
            self.send_command(LessonCommand::Poll);
        } else {
            self.send_command(LessonCommand::Refresh);
        }
        more
    }

    /// Loads a run in which the learner's program misses a goal, positioned at the step where the goal is missed.
    /// Returns a figure of the clients' history, if that is not linearizable.
    pub fn show_failing_run(&self, goal: usize) -> Option<yew::Html> {
        let session = self.lesson_player.borrow_mut().failing_run(goal)?;
        let figure = crate::panels::contradiction_figure(&session);
        self.load_session(session);
        figure
    }

    /// Returns the learner's answers and actions so far.
    pub fn learner_work(&self) -> Work {
        self.lesson_player.borrow_mut().record().work.clone()
    }

    /// Returns the work to submit, which has the program in the editor even if that has not been run. If this replaces a
    /// program that has passed the checks, the work with that program is returned too.
    pub fn work_to_submit(&self) -> (Work, Option<Work>) {
        let recorded = self.learner_work();
        let Some(text) = program::editor_text().filter(|_| self.offers_editor()) else {
            return (recorded, None);
        };
        let work = self.lesson_player.borrow().work_with_program(&text);
        let replaces_success = recorded.iter().any(|(card, done)| {
            matches!(done, CardWork::Tried(it) if it.was_reached && !it.was_shown)
                && work.get(card) != Some(done)
        });
        (work, replaces_success.then_some(recorded))
    }

    pub fn delete_stored_programs(&self) {
        for card in self.lesson_player.borrow().programs().keys() {
            // An empty entry keeps `adopt_programs` from filling the gap.
            store::set(&program_key(&self.program_storage_id, *card), "");
        }
    }

    /// Moves to another card and loads its run.
    pub fn go_to_card(&self, to: Move) {
        self.navigate(|player| player.go(to));
    }

    pub fn has_missed_questions(&self) -> bool {
        !self.lesson_player.borrow().missed_questions().is_empty()
    }

    /// Loads the run of the card to which `go` moves the lesson.
    pub fn navigate(&self, go: impl FnOnce(&mut LessonPlayer) -> Result<Option<Session>, String>) {
        let went = go(&mut self.lesson_player.borrow_mut());
        match went {
            Ok(Some(session)) => self.load_session(session),
            Ok(None) => {}
            Err(why) => self.send(Msg::Notify(NotifyMsg::ShowError(why))),
        }
    }

    fn load_session(&self, session: Session) {
        let needed =
            Some(Span(self.lesson_player.borrow().time_scale().us() / TARGET_PLAYBACK_SECONDS));
        let speed = session.tempo().max(needed.filter(|span| *span > Span::ZERO));
        self.is_replacing_session.set(true);
        self.start_position.set(session.position());
        self.send_command(LessonCommand::Load(Box::new(session)));
        if let Some(speed) = speed {
            self.send(Msg::Playback(PlaybackMsg::UseAutomaticSpeed(speed_index_for(speed))));
        }
    }

    fn send_command(&self, command: LessonCommand) {
        self.send(Msg::Lesson(command));
    }
}

/// Returns the storage key of the program that the learner most recently ran in a programming assignment.
fn program_key(lesson: &str, card: usize) -> String {
    format!("{}-program-{card}", lesson_key(lesson))
}

/// Copies the programs that earlier versions stored under a `shared` id to a learner who has none.
pub fn adopt_programs(shared: &str, own: &str, cards: usize) {
    for (card, text) in stored_programs(shared, cards) {
        if store::get(&program_key(own, card)).is_none() {
            store::set(&program_key(own, card), &text);
        }
    }
}

/// Loads the stored programs of a lesson with `cards` cards, by card index.
pub fn stored_programs(lesson: &str, cards: usize) -> BTreeMap<usize, String> {
    let kept = |card| Some((card, store::get(&program_key(lesson, card))?));
    (0..cards).filter_map(kept).filter(|(_, text)| !text.is_empty()).collect()
}

/// Returns the index of the slowest speed that advances simulated time by at least `wanted` per wall-clock second.
fn speed_index_for(wanted: Span) -> usize {
    SPEEDS.iter().position(|speed| *speed >= wanted).unwrap_or(SPEEDS.len() - 1)
}

impl Host for LessonHost {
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
        if self.player.borrow().is_none() || self.is_replacing_session.get() {
            return;
        }
        let mut playing = self.lesson_player.borrow_mut();
        let was_solved = playing.solved_position().is_some();
        playing.follow(session);
        if let Some(position) = playing.solved_position().filter(|_| !was_solved) {
            self.send(Msg::Playback(match position < session.position() {
                true => PlaybackMsg::ToStep(position),
                false => PlaybackMsg::SetPlaying(false),
            }));
        }
        let view = playing.card_view(session);
        if view.is_done
            && self.card.borrow().as_ref().is_some_and(|card| !card.is_done)
            && let Some(time) = playing.design_recovery(session)
        {
            self.send(Msg::Playback(PlaybackMsg::Seek(time)));
        }
        let stage = match session.inputs().filter(|it| !it.is_scripted()).count() {
            0 if session.end().0 == self.start_position.get() => TryStage::Untouched,
            0 => TryStage::Watched,
            moves if session.is_network_manual() => TryStage::Moved(moves),
            inputs => TryStage::Acted(inputs),
        };
        let is_new_stage = self.try_stage.replace(stage) != stage;
        if is_new_stage {
            self.wants_verdict.set(false);
        }
        if self.must_report_card.take()
            || is_new_stage
            || self.card.borrow().as_ref() != Some(&view)
        {
            *self.card.borrow_mut() = Some(view.clone());
            self.on_change.emit(view);
        }
    }

    fn has_tab(&self, _tab: Tab) -> bool {
        true
    }

    fn action_filter(&self) -> ActionFilter {
        self.lesson_player.borrow().forbids()
    }

    fn allowed_actions(&self) -> AllowedActions {
        let allowed =
            self.card.borrow().as_ref().and_then(|it| Some(it.task.as_ref()?.allowed.clone()));
        AllowedActions(Some(allowed.unwrap_or_default()))
    }

    fn on_load(&self) {
        self.is_replacing_session.set(false);
    }

    fn commit_prediction(&self, choice: usize, session: &mut Session) -> Vec<Msg> {
        match self.lesson_player.borrow_mut().choose(choice, session) {
            Some(took) if took > Span::ZERO && !browser::prefers_reduced_motion() => {
                let speed = speed_index_for(Span(took.us() / TARGET_PLAYBACK_SECONDS));
                vec![
                    Msg::Playback(PlaybackMsg::UseAutomaticSpeed(speed)),
                    Msg::Playback(PlaybackMsg::SetPlaying(true)),
                ]
            }
            Some(_) => vec![Msg::Lesson(LessonCommand::SkipToAnswer)],
            None => Vec::new(),
        }
    }

    fn plays_after_action(&self, session: &Session) -> bool {
        self.lesson_player.borrow().plays_after_action(session)
    }

    fn direct(&self, session: &Session, tempo: Span) -> Option<Rhythm> {
        match self.wants_verdict.get() {
            true => self.lesson_player.borrow().direct_finished_try(session, tempo),
            false => self.lesson_player.borrow().direct(session, tempo),
        }
    }

    fn handles_program(&self, text: &str) -> bool {
        let run = self.lesson_player.borrow_mut().run_program(text);
        match run {
            Ok(session) => {
                for (card, text) in self.lesson_player.borrow().programs() {
                    store::set(&program_key(&self.program_storage_id, *card), text);
                }
                self.load_session(session);
                self.send(Msg::Playback(PlaybackMsg::SetPlaying(true)));
            }
            Err(why) => self.send(Msg::Notify(NotifyMsg::ShowError(why))),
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
            .and_then(|view| view.task.as_ref())
            .is_some_and(|task| task.is_assignment)
    }

    fn lesson(&self) -> Option<(&'static Listed, Html)> {
        Some((self.lesson, self.menu_items.borrow().clone()))
    }

    fn guidance(&self) -> Option<Guidance> {
        Some(self.lesson_player.borrow().guidance())
    }

    fn shows_captions(&self) -> bool {
        true
    }
}
