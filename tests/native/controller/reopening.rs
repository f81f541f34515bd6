//! Every kind of task opens from the store as it was left: after a reload, and after an import in another browser.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use faultline::labs::ALL;
use faultline_controller::{Direction, Edit, LessonCommand, LessonHost, PlaybackMsg};
use faultline_course::lesson::submission::{self, LessonRef, Work};
use faultline_course::lesson::{
    self, CardView, Lesson, LessonPlayer, Move, Prompt, RoundPlayer, SavedState, Screen,
    ShiftRecord,
};
use faultline_course::outage::OnCallShift;
use faultline_course::practice::Round;
use faultline_course::store::{Assignment, Entry, Store, StoreKey, Transfer};
use faultline_sim::Span;
use faultline_testkit::effort;
use proptest::prelude::*;
use proptest::test_runner::{RngSeed, TestRunner};

use super::player::{Player, STILL};

/// The page's side of the store, for one task.
struct Browser {
    storage: SavedState,
    task: Rc<submission::LessonKey>,
}

/// A task's page in a tab.
struct Tab {
    storage: Rc<RefCell<SavedState>>,
    store: Store,
    entry: Entry,
    task: Rc<submission::LessonKey>,
}

impl Browser {
    fn new(text: &str) -> Browser {
        let lesson = lesson::read(text, ALL).unwrap();
        let task = Rc::new(submission::LessonKey::new(LessonRef::new(None, text), lesson));
        Browser { storage: SavedState::default(), task }
    }

    fn open<P: Page>(&self) -> P {
        let storage = Rc::new(RefCell::new(self.storage.clone()));
        let mut store = Store::open(Box::new(storage.clone()));
        let key = StoreKey::answers(&self.task.about.id, Assignment::Free);
        let stored = store.read_task(store.desk(), key, &self.task);
        assert_eq!(stored.change, None);

        let tab = Tab { storage, store, entry: stored.entry, task: self.task.clone() };
        P::open(tab, stored.work, stored.screen)
    }

    /// Adds the work that another browser exports.
    fn import(mut self, tab: &Tab) -> Browser {
        let text = tab.store.export().write().unwrap();
        let storage = Rc::new(RefCell::new(self.storage));
        Store::open(Box::new(storage.clone())).import(&Transfer::read(&text).unwrap().unwrap());
        self.storage = storage.take();
        self
    }
}

impl Tab {
    fn save(&mut self, work: &Work, screen: &Screen) {
        assert!(self.store.write_task(&mut self.entry, "", &self.task, work, screen));
    }

    fn browser(&self) -> Browser {
        Browser { storage: self.storage.borrow().clone(), task: self.task.clone() }
    }

    fn lesson(&self) -> &Lesson {
        &self.task.lesson
    }

    fn program_key(&self, card: usize) -> StoreKey {
        StoreKey::program(&self.task.about.id, None, card)
    }
}

/// A kind of task, as its page drives it.
trait Page {
    /// What the learner sees, and the work that they would submit.
    type State: PartialEq + std::fmt::Debug;

    fn open(tab: Tab, work: Work, screen: Screen) -> Self;
    /// Uses the control with this number, if the page offers it. `option` chooses among its variants.
    fn press(&mut self, control: usize, option: usize);
    fn state(&self) -> Self::State;
    fn tab(&self) -> &Tab;
}

const CONTROL_COUNT: usize = 16;

/// Leaves the task after each of a random series of actions. The series continues in the reopened page at times.
fn assert_reopens_as_left<P: Page>(text: &str, cases: u32) {
    let config = ProptestConfig {
        cases: effort(cases, 10 * cases),
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        max_shrink_iters: 50,
        ..ProptestConfig::default()
    };
    let empty = Browser::new(text);
    let presses = prop::collection::vec((0..CONTROL_COUNT, 0..12_usize, 0..4), 20..30);

    let result = TestRunner::new(config).run(&presses, |presses| {
        let mut page: P = empty.open();
        for (control, option, way) in presses {
            page.press(control, option);

            let browser = if way == 0 {
                Browser { storage: SavedState::default(), task: empty.task.clone() }
                    .import(page.tab())
            } else {
                page.tab().browser()
            };
            let reopened: P = browser.open();
            prop_assert_eq!(reopened.state(), page.state(), "after {:?}", (control, option));
            if way < 2 {
                page = reopened;
            }
        }
        Ok(())
    });
    result.unwrap_or_else(|why| panic!("{why:?}"));
}

// ---- lessons, challenges, programs and designs ----

struct LessonPage {
    tab: Tab,
    player: Player,
    host: Rc<LessonHost>,
    /// Whether the host has reported a card, upon which the page saves.
    has_report: Rc<Cell<bool>>,
}

#[derive(Debug, PartialEq)]
struct LessonState {
    card: CardView,
    shows_ending: bool,
    missed_questions: Vec<usize>,
    actions: Vec<String>,
    program: Option<String>,
    /// The position and the time in microseconds. A program's run always opens at its start.
    playhead: Option<(u64, u64)>,
    /// The graded work. A program is graded on its whole run.
    work: Option<Work>,
}

impl LessonPage {
    fn card(&self) -> CardView {
        self.host.lesson().card_view(self.player.session())
    }

    fn is_assignment(&self) -> bool {
        self.card().task.is_some_and(|it| it.is_assignment)
    }

    /// Performs one of the actions that the task's author has written down, or edits the program.
    fn act(&mut self, option: usize) {
        let card = &self.tab.lesson().cards[self.host.lesson().card_index()];
        let Prompt::Try(task) = &card.prompt else { return };
        if task.assignment.is_some() {
            let text = format!("{}\n# {option}\n", card.script.setup.program().unwrap());
            return self.player.send(Edit::SetProgram(text));
        }

        let actions: Vec<_> = task.solution.iter().chain(&task.attempt).collect();
        if let Ok(input) = self.player.session().input_of(&actions[option % actions.len()].words) {
            self.player.send(Edit::ApplyInputs(vec![input]));
        }
    }

    /// Finishes the test of other seeds, and saves as the page does.
    fn settle(&mut self) {
        self.player.settle();
        while !self.is_assignment() && self.host.lesson_mut().examine() {}
        self.player.send(LessonCommand::Refresh);

        let mut lesson = self.host.lesson_mut();
        if self.has_report.take() {
            self.tab.save(&lesson.record().work.clone(), &lesson.screen());
        }
        for (card, text) in lesson.programs() {
            let mut entry = self.tab.store.read(self.tab.store.desk(), self.tab.program_key(*card));
            self.tab.store.write(&mut entry, text);
        }
    }
}

impl Page for LessonPage {
    type State = LessonState;

    fn open(tab: Tab, work: Work, screen: Screen) -> LessonPage {
        let program = |card| Some((card, tab.store.get(tab.store.desk(), &tab.program_key(card))?));
        let programs: BTreeMap<_, _> = (0..tab.lesson().cards.len()).filter_map(program).collect();
        let (lesson, session) =
            LessonPlayer::resume(tab.lesson().clone(), programs, work, screen).unwrap();

        let path = format!("/lab/{}", session.lab().id);
        let has_report = Rc::new(Cell::new(false));
        let report = has_report.clone();
        let host = Rc::new(LessonHost::new(lesson, session, move |_| report.set(true), |_| {}));
        let player = Player::hosted(&path, &[], Vec::new(), Some(host.clone()), STILL);

        let mut page = LessonPage { tab, player, host, has_report };
        page.settle();
        page
    }

    fn press(&mut self, control: usize, option: usize) {
        let card = self.card();
        let shows_ending = self.host.lesson().shows_ending();
        match control {
            0..4 if shows_ending => self.host.lesson_mut().show_ending(false),
            4..12 if shows_ending => self.host.navigate(LessonPlayer::review),
            _ if shows_ending => self.host.navigate(LessonPlayer::start_over),
            0..4 if self.host.has_open_question() => {
                self.player.send(LessonCommand::Predict(option % 3));
            }
            0..4 => self.act(option),
            4..9 if self.host.has_open_question() => {
                self.player.send(LessonCommand::Predict(option % 3));
            }
            4..9 if card.is_last && card.is_done && card.steps > 1 => {
                self.host.lesson_mut().show_ending(true);
            }
            4..9 if card.is_last => self.act(option),
            4..9 => self.host.go_to_card(Move::Next),
            9 => self.host.go_to_card(Move::Back),
            10 if card.task.is_some() => self.host.go_to_card(Move::Again),
            11 if card.task.is_some() => self.host.go_to_card(Move::ShowHow),
            12 => self.host.reveal_hint(),
            _ if self.is_assignment() => {}
            13 => self.player.send(Edit::Undo),
            14 => self.player.step(Direction::Back),
            _ => {
                let time = self.player.clock() + Span::from_ms(350 * option as u64);
                self.player.send(PlaybackMsg::Seek(time));
            }
        }
        self.settle();
    }

    fn state(&self) -> LessonState {
        let session = self.player.session();
        let inputs = session.inputs().filter(|it| !it.is_scripted());
        let is_run_kept = !self.is_assignment();
        let work = self.host.lesson_mut().record().work.clone();
        LessonState {
            card: self.card(),
            shows_ending: self.host.lesson().shows_ending(),
            missed_questions: self.host.lesson().missed_questions(),
            actions: inputs.map(|it| format!("{} {}", it.time, it.input)).collect(),
            program: session.setup().program().map(|it| it.to_string()),
            playhead: is_run_kept.then(|| (session.position(), session.clock().0)),
            work: is_run_kept.then_some(work),
        }
    }

    fn tab(&self) -> &Tab {
        &self.tab
    }
}

const SHORT_LESSON: &str = "lesson Short\nlab bully seed=1\n\
    step One\nwhen agreed: ask Who leads?\nright The highest\nwrong The lowest\nwrong Nobody\n+200ms answer The highest.\n\
    step Two\ntry Crash the leader.\nallow crash\nseeds 1\ngoal not agreed: Nobody leads.\nhint It is n5.\n\
    solution crash n5\nattempt crash n1\n\
    step Three\nask Who follows?\nright The others\nwrong Nobody\nwrong All\n+0ms answer The others do.\n";

fn built_in(id: &str) -> &'static str {
    lesson::text_of(id).unwrap()
}

#[test]
fn a_lesson_reopens_as_it_was_left() {
    assert_reopens_as_left::<LessonPage>(SHORT_LESSON, 12);
    assert_reopens_as_left::<LessonPage>(built_in("leader-in-the-minority"), 2);
}

#[test]
fn a_challenge_reopens_as_it_was_left() {
    assert_reopens_as_left::<LessonPage>(built_in("nobody-leads"), 2);
    assert_reopens_as_left::<LessonPage>(built_in("a-majority-is-not-enough"), 3);
}

#[test]
fn a_program_and_a_design_reopen_as_they_were_left() {
    assert_reopens_as_left::<LessonPage>(built_in("one-recovery-per-crash"), 1);
    assert_reopens_as_left::<LessonPage>(built_in("calm-the-storm"), 1);
}

#[test]
fn a_wrong_answer_in_the_first_step_is_shown_again() {
    let mut page: LessonPage = Browser::new(SHORT_LESSON).open();
    let offers = page.card().question.unwrap().offers;
    page.press(0, offers.iter().position(|it| it.0 == "The lowest").unwrap());

    let outcome = page.tab.browser().open::<LessonPage>().card().question.unwrap().outcome.unwrap();
    assert_eq!((outcome.is_right, &*outcome.said), (false, "The lowest"));
}

#[test]
fn an_import_opens_at_its_own_step_unless_it_lacks_some_work() {
    let mut at_school: LessonPage = Browser::new(SHORT_LESSON).open();
    at_school.press(0, 0);
    let mut at_home: LessonPage = at_school.tab.browser().open();
    [4, 4, 0, 4].into_iter().for_each(|control| at_home.press(control, 0));

    let opens_at_ending = |here: &LessonPage, other: &LessonPage| {
        here.tab.browser().import(&other.tab).open::<LessonPage>().state().shows_ending
    };
    assert!(opens_at_ending(&at_school, &at_home));
    assert!(opens_at_ending(&at_home, &at_school));
}

// ---- On call ----

struct ShiftPage {
    tab: Tab,
    record: ShiftRecord,
    shift: OnCallShift,
}

impl ShiftPage {
    fn replay(tab: &Tab, record: &ShiftRecord) -> OnCallShift {
        let (orders, until) = record.current_shift();
        let outage = Rc::new(*tab.lesson().outage.clone().unwrap());
        let mut shift = OnCallShift::replay(outage, &orders).unwrap();
        while !shift.catch_up(until).unwrap() {}
        shift
    }
}

impl Page for ShiftPage {
    type State = (String, Work, [bool; 2], Option<usize>, usize);

    fn open(tab: Tab, work: Work, screen: Screen) -> ShiftPage {
        let record = ShiftRecord::resume(work, screen);
        ShiftPage { shift: ShiftPage::replay(&tab, &record), tab, record }
    }

    fn press(&mut self, control: usize, option: usize) {
        let ShiftPage { tab, record, shift } = self;
        match control {
            _ if record.chosen_cause().is_some() => {
                let outage = Rc::new(*tab.lesson().outage.clone().unwrap());
                record.restart(&OnCallShift::new(outage).unwrap());
                *shift = ShiftPage::replay(tab, record);
            }
            _ if record.is_committed() => record.name_cause(option % 2),
            0..3 => record.commit(shift),
            3..6 => record.reveal_hint(1, shift),
            _ if shift.end().is_some() => record.commit(shift),
            _ => {
                match control {
                    6..10 => _ = shift.issue_action(option % 3),
                    10 => shift.cancel_action(),
                    _ => (0..option).for_each(|_| shift.advance()),
                }
                record.follow(shift);
            }
        }
        tab.save(record.work(), record.screen());
    }

    fn state(&self) -> Self::State {
        let ShiftPage { record, shift, .. } = self;
        let run = format!("{:?} {} {:?}", shift.issued_actions(), shift.now(), shift.end());
        let flags = [record.is_committed(), record.knows_solution()];
        (run, record.work().clone(), flags, record.chosen_cause(), record.screen().hints)
    }

    fn tab(&self) -> &Tab {
        &self.tab
    }
}

const OUTAGE: &str = include_str!("../../released/f98ab79d/own/outage.txt");

#[test]
fn a_shift_reopens_as_it_was_left() {
    assert_reopens_as_left::<ShiftPage>(OUTAGE, 1);
}

#[test]
fn the_second_cause_is_shown_and_the_first_is_graded() {
    let mut page: ShiftPage = Browser::new(OUTAGE).open();
    for (control, option) in [(0, 0), (0, 1), (0, 0), (0, 0), (0, 0)] {
        page.press(control, option);
    }

    let record = page.tab.browser().open::<ShiftPage>().record;
    assert_eq!(record.chosen_cause(), Some(0));
    assert_eq!(record.work()[&1], submission::CardWork::Answered(1));
}

// ---- Be the node ----

/// A round about one mistake also has a question that is not graded.
const ROUND: &str = "practice bully adopts-lower number=1";

thread_local! {
    static GENERATED_ROUND: Round = Round::read(ROUND, ALL, None).unwrap();
}

struct RoundPage {
    tab: Tab,
    player: RoundPlayer,
}

impl Page for RoundPage {
    type State = (usize, Vec<Option<usize>>, Work);

    fn open(tab: Tab, work: Work, screen: Screen) -> RoundPage {
        RoundPage { tab, player: GENERATED_ROUND.with(|it| RoundPlayer::resume(it, work, screen)) }
    }

    fn press(&mut self, control: usize, option: usize) {
        let position = self.player.position();
        match control {
            0..3 => self.player.go_to(position.saturating_sub(1)),
            _ if self.player.chosen(position).is_some() => self.player.go_to(position + 1),
            _ => _ = self.player.answer(option % 3),
        }
        self.tab.save(self.player.work(), self.player.screen());
    }

    fn state(&self) -> Self::State {
        let answers = (0..self.player.turns().len()).map(|it| self.player.chosen(it)).collect();
        (self.player.position(), answers, self.player.work().clone())
    }

    fn tab(&self) -> &Tab {
        &self.tab
    }
}

#[test]
fn a_round_reopens_as_it_was_left() {
    assert_reopens_as_left::<RoundPage>(ROUND, 8);
}
