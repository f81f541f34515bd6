//! Connects a lesson to the player: passes each card's run to the controller, and tracks the run's progress.

use std::cell::{Cell, Ref, RefCell, RefMut};

use faultline_course::lesson::{ActionPlayback, CardView, Guidance, LessonPlayer, Move, Screen};
use faultline_play::{ActionFilter, Rhythm, Session};
use faultline_sim::{Span, StepIndex};

use crate::{
    Environment, Host, HostOptions, LessonCommand, Message, NoticeMsg, PlaybackMsg, SPEEDS, Sender,
};

/// Approximate wall-clock time, in seconds, that playback should take to reach the moment that answers a question.
const TARGET_PLAYBACK_SECONDS: u64 = 6;

/// How far the learner has got with the current card's run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum TryStage {
    /// The run is where the card began.
    Untouched,
    /// The run has advanced without an action.
    Watched,
    /// The learner has applied this many inputs.
    Acted(usize),
    /// The learner has made this many moves in a manual network, so playing on would change nothing.
    Moved(usize),
}

/// The host of a lesson or a challenge.
pub struct LessonHost {
    lesson: RefCell<LessonPlayer>,
    /// The first card's run, held until the player is ready.
    initial_session: RefCell<Option<Session>>,
    sender: RefCell<Option<Sender>>,
    /// Whether a new run has been sent to the controller but has not replaced the previous run yet.
    is_replacing_session: Cell<bool>,
    card: RefCell<Option<CardView>>,
    /// The screen when the card was last reported.
    screen: RefCell<Screen>,
    /// Whether the next update reports the card even if it is unchanged.
    must_report_card: Cell<bool>,
    /// The position at which the card's run was loaded.
    start_position: Cell<StepIndex>,
    try_stage: Cell<TryStage>,
    /// Whether the learner has asked for the verdict since their last action.
    wants_verdict: Cell<bool>,
    can_continue: Cell<bool>,
    /// Whether the learner's last action was not played, so that the next one can come at the same instant.
    is_holding_run: Cell<bool>,
    on_card: Box<dyn Fn(CardView)>,
    on_program: Box<dyn Fn(&LessonPlayer)>,
}

impl LessonHost {
    /// Creates the host of a lesson whose current card has this run. It calls `on_card` whenever the card's contents
    /// or a paused run change, and `on_program` when the learner has run a program.
    pub fn new(
        lesson: LessonPlayer,
        session: Session,
        on_card: impl Fn(CardView) + 'static,
        on_program: impl Fn(&LessonPlayer) + 'static,
    ) -> LessonHost {
        LessonHost {
            lesson: RefCell::new(lesson),
            initial_session: RefCell::new(Some(session)),
            sender: RefCell::new(None),
            is_replacing_session: Cell::new(false),
            card: RefCell::new(None),
            screen: RefCell::default(),
            must_report_card: Cell::new(false),
            start_position: Cell::new(0),
            try_stage: Cell::new(TryStage::Untouched),
            wants_verdict: Cell::new(false),
            can_continue: Cell::new(false),
            is_holding_run: Cell::new(false),
            on_card: Box::new(on_card),
            on_program: Box::new(on_program),
        }
    }

    /// Returns the lesson.
    pub fn lesson(&self) -> Ref<'_, LessonPlayer> {
        self.lesson.borrow()
    }

    /// Returns the lesson, for work that does not change its card. Release it before sending a message.
    pub fn lesson_mut(&self) -> RefMut<'_, LessonPlayer> {
        self.lesson.borrow_mut()
    }

    /// Returns the card as it was last reported.
    pub fn card(&self) -> Ref<'_, Option<CardView>> {
        self.card.borrow()
    }

    /// Returns how far the learner has got with the card's run.
    pub fn try_stage(&self) -> TryStage {
        self.try_stage.get()
    }

    /// Returns whether further actions could still solve the task, so that starting again would discard progress.
    pub fn can_continue(&self) -> bool {
        self.can_continue.get()
    }

    /// Returns whether the run stands still at the learner's last action, because the task depends on timing.
    pub fn is_holding_run(&self) -> bool {
        self.is_holding_run.get()
    }

    /// Returns whether a question is waiting for an answer.
    pub fn has_open_question(&self) -> bool {
        let card = self.card();
        let question = card.as_ref().and_then(|card| card.question.as_ref());
        question.is_some_and(|question| question.chosen.is_none())
    }

    /// Returns whether the learner has answered any question wrongly.
    pub fn has_missed_questions(&self) -> bool {
        !self.lesson().missed_questions().is_empty()
    }

    /// Sends a message to the controller, once that is ready.
    pub fn send(&self, message: impl Into<Message>) {
        if let Some(send) = &*self.sender.borrow() {
            send(message.into());
        }
    }

    /// Plays the learner's try to its verdict, even if it could continue.
    pub fn run_to_verdict(&self) {
        self.wants_verdict.set(true);
        self.send(LessonCommand::PlayToVerdict);
    }

    /// Follows a change of language. The card is reported once the controller has translated its run.
    pub fn retranslate(&self) {
        self.must_report_card.set(true);
        let result = self.lesson_mut().retranslate();
        if let Err(why) = result {
            self.send(NoticeMsg::InputError(why));
        }
    }

    /// Reveals the next hint.
    pub fn reveal_hint(&self) {
        self.lesson_mut().reveal_hint();
        self.send(LessonCommand::Refresh);
    }

    /// Moves to another card and loads its run.
    pub fn go_to_card(&self, to: Move) {
        self.navigate(|lesson| lesson.go(to));
    }

    /// Loads the run of the card to which `go` moves the lesson.
    pub fn navigate(&self, go: impl FnOnce(&mut LessonPlayer) -> Result<Option<Session>, String>) {
        let result = go(&mut self.lesson_mut());
        match result {
            Ok(Some(session)) => self.load_session(session),
            Ok(None) => {}
            Err(why) => self.send(NoticeMsg::InputError(why)),
        }
    }

    /// Shows a run, at a speed that suits the card.
    pub fn load_session(&self, session: Session) {
        let tempo = self.lesson().tempo(&session);
        self.wants_verdict.set(false);
        self.is_holding_run.set(false);
        self.is_replacing_session.set(true);
        self.start_position.set(session.position());

        self.send(LessonCommand::Load(Box::new(session)));
        if let Some(tempo) = tempo {
            self.send(PlaybackMsg::UseAutomaticSpeed(speed_at_least(tempo)));
        }
    }

    fn stage_of(&self, session: &Session) -> TryStage {
        match session.inputs().filter(|it| !it.is_scripted()).count() {
            0 if session.end().0 == self.start_position.get() => TryStage::Untouched,
            0 => TryStage::Watched,
            moves if session.is_network_manual() => TryStage::Moved(moves),
            inputs => TryStage::Acted(inputs),
        }
    }
}

/// Returns the index of the slowest speed that advances simulated time by at least `tempo` per wall-clock second.
fn speed_at_least(tempo: Span) -> usize {
    SPEEDS.iter().position(|speed| *speed >= tempo).unwrap_or(SPEEDS.len() - 1)
}

impl Host for LessonHost {
    fn options(&self) -> HostOptions {
        HostOptions { shows_captions: true, is_exercise: true, ..HostOptions::default() }
    }

    fn action_filter(&self) -> ActionFilter {
        self.lesson().forbids()
    }

    fn on_start(&self, sender: Sender, _: &mut Session, _: Environment) {
        self.sender.replace(Some(sender));
        if let Some(session) = self.initial_session.take() {
            self.load_session(session);
        }
    }

    fn on_update(&self, session: &mut Session, is_playing: bool) {
        // Ignore the placeholder run with which the player starts, and a run that is being replaced.
        if self.sender.borrow().is_none() || self.is_replacing_session.get() {
            return;
        }

        let mut lesson = self.lesson_mut();
        let was_solved = lesson.solved_position().is_some();
        lesson.follow(session);
        match lesson.solved_position() {
            Some(_) if was_solved => {}
            Some(position) if position < session.position() => {
                self.send(LessonCommand::ShowSolved(position))
            }
            Some(_) => self.send(PlaybackMsg::SetPlaying(false)),
            None => {}
        }

        let stage = self.stage_of(session);
        let is_new_stage = self.try_stage.replace(stage) != stage;
        if is_new_stage {
            self.wants_verdict.set(false);
        }

        let mut card = lesson.card_view(session);
        self.can_continue.set(lesson.can_continue(session));
        if let Some(task) = &mut card.task {
            task.missed.take_if(|_| self.can_continue() && !self.wants_verdict.get());
        }

        let was_open = self.card().as_ref().is_some_and(|reported| !reported.is_done);
        if was_open && lesson.solved_headline().is_some() {
            // The checks often finish while the run shows its faults, during which even a right solution fails users.
            self.send(PlaybackMsg::SetPlaying(false));
            let is_program = session.lab().designer.is_none();
            if is_program {
                self.send(LessonCommand::SkipToAnswer);
            }

            let recovery = if is_program {
                lesson.program_recovery()
            } else {
                lesson.design_recovery(session)
            };
            if let Some(time) = recovery {
                self.send(PlaybackMsg::Seek(time));
            }
        }

        let is_at_action = session.inputs().last().is_some_and(|it| it.time == session.clock());
        let is_released = !is_at_action && self.is_holding_run.take();
        let is_changed = is_new_stage || is_released || self.card().as_ref() != Some(&card);
        let has_new_screen = !is_playing && *self.screen.borrow() != lesson.screen();
        if self.must_report_card.take() || is_changed || has_new_screen {
            self.screen.replace(lesson.screen());
            self.card.replace(Some(card.clone()));
            (self.on_card)(card);
        }
    }

    fn on_load(&self) {
        self.is_replacing_session.set(false);
    }

    fn commit_prediction(
        &self,
        choice: usize,
        session: &mut Session,
        environment: Environment,
    ) -> Vec<Message> {
        let Some(duration) = self.lesson_mut().choose(choice, session) else { return Vec::new() };
        let narrate = PlaybackMsg::Narrate(duration).into();
        if duration == Span::ZERO || environment.reduces_motion {
            return vec![narrate, LessonCommand::SkipToAnswer.into()];
        }

        let speed = speed_at_least(Span(duration.us() / TARGET_PLAYBACK_SECONDS));
        vec![
            narrate,
            PlaybackMsg::UseAutomaticSpeed(speed).into(),
            PlaybackMsg::SetPlaying(true).into(),
        ]
    }

    fn on_action(&self, session: &Session, tempo: Span) -> Option<ActionPlayback> {
        let playback = self.lesson().playback_after_action(session, tempo);
        self.wants_verdict.set(false);
        self.is_holding_run.set(playback == Some(ActionPlayback::Wait));
        playback
    }

    fn direct(&self, session: &Session, tempo: Span) -> Option<Rhythm> {
        if self.wants_verdict.get() {
            self.lesson().direct_finished_try(session, tempo)
        } else {
            self.lesson().direct(session, tempo)
        }
    }

    fn handles_program(&self, text: &str) -> bool {
        let result = self.lesson_mut().run_program(text);
        match result {
            Ok(session) => {
                (self.on_program)(&self.lesson());
                self.load_session(session);
                self.send(PlaybackMsg::SetPlaying(true));
            }
            Err(why) => self.send(NoticeMsg::InputError(why)),
        }
        true
    }

    fn guidance(&self) -> Option<Guidance> {
        Some(self.lesson().guidance())
    }

    fn is_narrating(&self) -> bool {
        self.lesson().is_narrating()
    }

    fn solved_headline(&self) -> Option<&'static str> {
        self.lesson().solved_headline()
    }
}
