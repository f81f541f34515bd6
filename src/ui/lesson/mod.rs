//! The lesson page: a card next to the stage that guides the learner through a run, step by step.
//!
//! ```text
//! click ─▶ LessonMsg ─▶ LessonPlayer (lesson state) ─▶ Msg::Lesson ─▶ the player's session
//!                          ▲                                             │
//!                          └─────── Host::on_update ◀────────────────────┘
//! ```

mod assign;
mod assignment;
mod card;
mod classroom;
mod custom;
mod ending;
mod grade;
mod grade_batch;
mod grade_keys;
mod grade_tables;
mod gradebook;
mod guide;
mod hints;
mod packages;
mod pane;
mod practice;
mod report;
mod shift;
mod submission;
mod task_page;
mod task_store;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use yew::prelude::{Callback, Component, Context, Html, Properties, classes, html};

use faultline_controller::{LessonCommand, Shared};
use faultline_course::course::Item;
use faultline_course::lesson::{
    self, CardView, GoalExplanations, LessonCheck, LessonPlayer, LessonSource, Listed, MissedGoal,
    Move, Screen, TaskView,
};
use faultline_course::practice::is_request;
use faultline_kit::{Lab, Setup};
use faultline_play::Session;
use faultline_play::jobs::run_serialized;
use faultline_play::script::values;
use faultline_sim::{Input, StepIndex, tr};

use super::browser;
use super::chunk::{chunk, lazy_render};
use super::focus;
use super::host::HostRef;
use super::jobs::{JobRunner, TaskFn, TaskKind};
use super::labs;
use super::player::{self, PlayerUrl};
use super::program;
use super::progress;
use super::settings::Settings;
use super::state::{Edit, Msg, NoticeMsg, NotifyMsg, PanelMsg, PlaybackMsg, Tab};
use super::widgets::Icon;
use super::widgets::menu::MenuItem;
use crate::route::{Entrance, is_framed, teach_hash};

use classroom::{Classroom, ClassroomMsg, PresenterAction};
use custom::lesson_text;
pub use grade::GRADE;
use guide::Guide;
use pane::Pane;
use report::ScoreReport;
pub use shift::SHIFT;
use submission::WorkStore;
use task_page::{Learner, TaskPage};
use task_store::TaskStore;

chunk! {
    /// The chunk with the lesson player and the lessons' texts.
    pub LESSON: LessonChunk = LessonChunk {
        page, load_custom, run_task: |task| run_serialized::<LessonCheck>(task).ok()
    }, in lesson
}

#[derive(Clone, Copy)]
pub struct LessonChunk {
    /// Renders a lesson, given its first lab, the settings and a callback that changes them.
    pub page: fn(&'static Listed, &'static Lab, Settings, Callback<Settings>) -> Html,
    /// Returns the catalogue entry for a user-written lesson, or the error that prevents it from starting. The
    /// [lesson's labs](labs::of_lesson) must have been downloaded.
    pub load_custom: fn(&str) -> Result<&'static Listed, String>,
    pub run_task: TaskFn,
}

/// Parses and starts a user-written lesson before it is shown, so that its author sees any error.
fn load_custom(text: &str) -> Result<&'static Listed, String> {
    // The page of a round reports its own errors, so that the round is generated only once.
    if !is_request(text) {
        let lesson = lesson::read(text, &labs::loaded_labs()).map_err(|why| why.to_string())?;
        if lesson.outage.is_none() {
            LessonPlayer::begin(lesson, 0)?;
        }
    }
    custom::catalogue_entry(text).ok_or_else(|| tr!("it names no lab").to_string())
}

fn page(
    exercise: &'static Listed,
    lab: &'static Lab,
    settings: Settings,
    set_settings: Callback<Settings>,
) -> Html {
    // Keying on the URL restarts the lesson when an option such as classroom mode changes.
    let (key, _) = classroom::split_address();
    html! { <TaskPage {key} {exercise} {lab} {settings} {set_settings} render={render_exercise} /> }
}

/// Renders a lesson, a challenge, an outage or a round of *Be the node*.
fn render_exercise((key, props): (String, LessonProps)) -> Html {
    if lesson::outline(lesson_text(props.exercise)).is_outage {
        lazy_render(&SHIFT, |chunk| chunk.outage, (key, props))
    } else if is_request(lesson_text(props.exercise)) {
        lazy_render(&practice::PRACTICE, |page| page.0, (key, props))
    } else {
        html! { <Lesson {key} ..props /> }
    }
}

#[derive(Clone, Properties, PartialEq)]
pub struct LessonProps {
    exercise: &'static Listed,
    lab: &'static Lab,
    settings: Settings,
    set_settings: Callback<Settings>,
    /// The learner's name, if there is one.
    name: Option<String>,
    /// The learner, if the task requires a name.
    learner: Option<Learner>,
    store: Shared<TaskStore>,
    /// Whether the work outlasts the page.
    can_store: bool,
    /// Called when the user wants to change the name.
    on_not_you: Callback<()>,
}

pub struct Lesson {
    guide: Rc<Guide>,
    work_store: Rc<WorkStore>,
    /// Whether the submission dialog is open.
    is_submitting: bool,
    /// The current card's contents.
    card: CardView,
    pane: Pane,
    /// The recap for a class, which need not solve the last task.
    recap: Vec<String>,
    /// The first mistake in the conditions of a teacher's lesson.
    invalid_condition: Option<faultline_play::ScriptError>,
    /// Whether the next card is the current one in another language.
    awaits_translation: bool,
    explanations: GoalExplanations,
    /// The reason of the failure that the learner watched last, and the clients' history in that run.
    failure_figure: Option<(String, Html)>,
    /// The selected answer, before the learner commits to it.
    selected_answer: Option<usize>,
    /// Selector of the element to focus after the next render.
    pending_focus: Option<&'static str>,
    /// Timer for the next time slice of the check that runs the solution with other seeds.
    slice_timer: Option<Timeout>,
    runner: JobRunner<LessonCheck>,
    source: LessonSource,
    /// Classroom state, if classroom mode is on.
    classroom: Option<Classroom>,
    /// The score being computed for the embedding page.
    score_report: Option<Rc<RefCell<ScoreReport>>>,
    _key_listener: Option<EventListener>,
}

pub enum LessonMsg {
    /// The card's contents have changed.
    CardChanged(Box<CardView>),
    SelectAnswer(usize),
    /// Commits the selected answer.
    CommitAnswer,
    /// Skips to the question's outcome.
    SkipToOutcome,
    Navigate(Move),
    /// Asks the missed questions again.
    Review,
    /// Returns to the first step, and clears all cards.
    StartOver,
    /// Moves from the last card to the summary, or back.
    ShowEnding(bool),
    ShowPane(Pane),
    /// Plays the learner's try to its verdict.
    RunToVerdict,
    /// Reveals the next hint.
    RevealHint,
    /// Continues checking the solution with other seeds.
    AdvanceChecks,
    /// Sets a parameter from the text that the learner typed.
    SetParam(&'static str, String),
    /// Seeks to the step that decided the outcome.
    SeekToStep(StepIndex),
    /// Shows a run in which the program fails the check with this index.
    ShowFailingRun(usize),
    /// Opens or closes the submission dialog.
    SetSubmitDialogOpen(bool),
    Classroom(ClassroomMsg),
    /// Deletes stored work that has no name, and restarts the lesson.
    ClearStoredWork,
}

impl Lesson {
    fn shows_ending(&self) -> bool {
        self.guide.host.lesson().shows_ending()
    }

    /// Returns the pane that a phone shows. A class and an assignment have layouts of their own.
    fn pane(&self) -> Option<Pane> {
        let is_assignment = self.card.task.as_ref().is_some_and(|it| it.is_assignment);
        let has_panes = self.classroom.is_none() && !is_assignment && !self.guide.offers_editor();
        has_panes.then(|| if self.shows_ending() { Pane::Card } else { self.pane })
    }

    /// Returns the lesson's explanation of the goal with this index, or else of the missed goal.
    fn explanation(&self, goal: Option<usize>) -> Option<String> {
        let text = self.explanations.get(&self.guide.host.lesson().goal_line(goal)?)?;
        Some(self.guide.lab().with_node_names(faultline_sim::language::translate(text)))
    }
}

impl Component for Lesson {
    type Message = LessonMsg;
    type Properties = LessonProps;

    fn create(ctx: &Context<Lesson>) -> Lesson {
        let LessonProps { exercise, store, .. } = ctx.props();
        let text = lesson_text(exercise);
        let lesson = lesson::read_with_explanations(text, &labs::loaded_labs());
        let (mut lesson, explanations) =
            lesson.unwrap_or_else(|why| panic!("{}: {why}", exercise.id));
        let about = task_page::lesson_ref(ctx.props());
        if let Some(seed) = about.seed {
            lesson = lesson.with_seed(seed);
        }
        let with_solutions = lesson.clone();
        if task_page::is_homework(exercise) {
            lesson = lesson.without_solutions();
        }
        let recap = lesson.recap.clone();
        let invalid_condition = lesson
            .cards
            .iter()
            .filter(|_| custom::is_custom(exercise))
            .flat_map(lesson::condition_errors)
            .next();

        let source = LessonSource { text: text.into(), seed: about.seed };
        let work_store = WorkStore::new(ctx.props(), about, lesson.clone());
        let (work, mut screen) = work_store.load();
        if classroom::is_enabled() {
            let last = lesson.cards.len() - 1;
            screen = match classroom::stored_position(lesson.cards[last].step) {
                (_, true) => Screen { card: last, shows_ending: true, ..Screen::default() },
                (step, false) => Screen::default().at_step(&lesson, step),
            };
        } else if let Some(entrance) = Entrance::take() {
            screen = work_store.enter(entrance, &work, screen);
        }

        let programs = load_programs(ctx.props(), &lesson.cards);
        let (mut playing, session) = LessonPlayer::resume(lesson, programs, work, screen)
            .unwrap_or_else(|why| panic!("{}: {why}", exercise.id));
        playing.pace_like(with_solutions);
        let view = playing.card_view(&session);
        let class = classroom::is_enabled().then(|| Classroom::resume(playing.card_index()));
        let link = ctx.link().clone();
        let on_change =
            Callback::from(move |view| link.send_message(LessonMsg::CardChanged(Box::new(view))));
        let items = menu_items(ctx);
        let guide =
            Rc::new(Guide::new(exercise, store.clone(), items, playing, session, on_change));
        let _key_listener = class.is_some().then(|| {
            let guide = guide.clone();
            classroom::listen_for_presenter_keys(
                move || guide.host.has_open_question(),
                ctx.link().callback(LessonMsg::Classroom),
            )
        });
        Lesson {
            guide,
            work_store: Rc::new(work_store),
            is_submitting: false,
            card: view,
            pane: Pane::Card,
            awaits_translation: false,
            explanations,
            recap,
            invalid_condition,
            failure_figure: None,
            selected_answer: None,
            pending_focus: None,
            slice_timer: None,
            runner: JobRunner::new(
                TaskKind::Lesson,
                ctx.link().callback(|()| LessonMsg::AdvanceChecks),
            ),
            source,
            classroom: class,
            score_report: None,
            _key_listener,
        }
    }

    fn update(&mut self, ctx: &Context<Lesson>, msg: LessonMsg) -> bool {
        match msg {
            LessonMsg::CardChanged(view) => self.show_card(ctx, *view),
            LessonMsg::AdvanceChecks if !self.card.task.as_ref().is_some_and(is_being_checked) => {
                self.runner.cancel();
                self.slice_timer = None;
                return false;
            }
            LessonMsg::AdvanceChecks => {
                self.slice_timer = self
                    .guide
                    .advance_checks(&mut self.runner, &self.source)
                    .then(|| schedule_slice(ctx));
                return false;
            }
            LessonMsg::SelectAnswer(choice) => self.selected_answer = Some(choice),
            LessonMsg::CommitAnswer => {
                if let Some(choice) = self.selected_answer {
                    self.pane = Pane::Stage;
                    self.guide.host.send(LessonCommand::Predict(choice));
                }
            }
            LessonMsg::SkipToOutcome => self.guide.host.send(LessonCommand::SkipToAnswer),
            LessonMsg::Navigate(to) => {
                self.selected_answer = None;
                let shows_run = matches!(to, Move::Again | Move::ShowHow | Move::Failed);
                self.pane = if shows_run { Pane::Stage } else { Pane::Card };
                self.guide.host.go_to_card(to);
                if to == Move::ShowHow && !browser::prefers_reduced_motion() {
                    self.guide.host.send(PlaybackMsg::SetPlaying(true));
                }
            }
            LessonMsg::ShowEnding(shows) => {
                self.guide.show_ending(shows);
                self.pending_focus = Some(HEADING_SELECTOR);
            }
            LessonMsg::ShowPane(pane) => {
                self.pane = pane;
                let results = ["#lesson-outcome", "#lesson-reached", "#lesson-missed"];
                self.pending_focus =
                    results.into_iter().find(|it| browser::query_selector(it).is_some());
            }
            LessonMsg::Review => self.leave_ending(LessonPlayer::review),
            LessonMsg::StartOver => self.leave_ending(LessonPlayer::start_over),
            LessonMsg::RunToVerdict => self.guide.host.run_to_verdict(),
            LessonMsg::RevealHint => self.guide.host.reveal_hint(),
            LessonMsg::SetParam(name, typed) => {
                let setup = self.guide.host.lesson().setup().clone();
                let settings = self.card.task.as_ref().map_or(&[][..], |it| &it.settings);
                self.guide.send(match read_setting(setup, settings, name, &typed) {
                    Ok(value) => Edit::ApplyInputs(vec![Input::Set(name.into(), value)]).into(),
                    Err(why) => Msg::Notify(NotifyMsg::ShowError(why)),
                });
            }
            LessonMsg::SeekToStep(step) => {
                self.pane = Pane::Stage;
                self.guide.host.send(PlaybackMsg::ToStep(step + 1));
            }
            LessonMsg::ClearStoredWork => {
                self.work_store.start_over();
                browser::reload();
                return false;
            }
            LessonMsg::SetSubmitDialogOpen(open) => self.is_submitting = open,
            LessonMsg::Classroom(msg) => self.handle_classroom_message(msg),
            LessonMsg::ShowFailingRun(goal) => assignment::show_failing_run(self, goal),
        }
        true
    }

    fn changed(&mut self, ctx: &Context<Lesson>, old: &LessonProps) -> bool {
        if ctx.props().settings.language_changes != old.settings.language_changes {
            self.runner.cancel();
            self.guide.retranslate(menu_items(ctx));

            self.awaits_translation = true;
        }
        true
    }

    fn view(&self, ctx: &Context<Lesson>) -> Html {
        let LessonProps { lab, settings, set_settings, .. } = ctx.props();
        let what = lab.id.to_string();
        let query = classroom::display_params();
        let at = PlayerUrl { id: what, query, labs: vec![*lab], notices: Vec::new() };
        let host = Some(HostRef(self.guide.clone()));
        let player = player::render_lab(at, settings.clone(), set_settings.clone(), host);
        html! {
            <div
                class={classes!(
                    "lesson", self.classroom.as_ref().map(Classroom::css_classes), is_framed().then_some("framed")
                )}
                data-pane={self.pane().map(Pane::id)}
            >
                { card::render_card(ctx.props(), self, ctx.link()) }
                <div class={card::player_classes(&self.card)}>{ player }</div>
                if self.is_submitting {
                    { submission::submit_program_dialog(
                        &self.work_store, self.guide.work_to_submit(), ctx.link().callback(|msg| msg)
                    ) }
                }
                if self.classroom.as_ref().is_some_and(|class| class.shows_qr_code) {
                    { classroom::qr_code_dialog(&ctx.link().callback(LessonMsg::Classroom)) }
                }
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Lesson>, _first: bool) {
        if self.slice_timer.is_none() && self.card.task.as_ref().is_some_and(is_being_checked) {
            self.slice_timer = Some(schedule_slice(ctx));
        }
        if self.classroom.is_some() {
            classroom::fit_card_text();
            classroom::store_position((!self.shows_ending()).then_some(self.card.step));
        }

        if let Some(selector) = self.pending_focus.take() {
            if !focus::offer(selector) {
                self.guide.host.send(NoticeMsg::Report(card::spoken_text(selector)));
            }
            card::scroll_to(selector);
        }
        focus::settle();
        if let Some(dialog) = browser::query_selector(".wall dialog") {
            browser::open_dialog(&dialog);
        }
    }
}

impl Lesson {
    /// Shows a changed card, and moves the focus to what has changed.
    fn show_card(&mut self, ctx: &Context<Lesson>, view: CardView) {
        let was = std::mem::replace(&mut self.card, view);
        if std::mem::take(&mut self.awaits_translation) {
            return;
        }

        let focus = focus_target_after_change(&was, &self.card);
        if focus == Some(HEADING_SELECTOR) {
            self.pane = Pane::Card;
        }
        match &mut self.classroom {
            Some(class) => class.go_to(self.guide.host.lesson().card_index()),
            // Save work only outside classroom mode: a class's answers belong to no learner.
            None => self.save_progress(ctx.props()),
        }

        if let Some(panel) = self.card.panel
            && focus == Some(HEADING_SELECTOR)
        {
            let tab =
                lesson::PANELS.into_iter().zip(Tab::ALL).find(|it| it.0 == panel).map(|it| it.1);
            tab.into_iter().for_each(|tab| self.guide.send(Msg::Panel(PanelMsg::SelectTab(tab))));
        }

        // Pause when an attempt fails, so that the failure stays on screen.
        if has_failed(&self.card) && !has_failed(&was) {
            self.guide.host.send(PlaybackMsg::SetPlaying(false));
            // Focus the missed goal to scroll it into view, because on a phone it is off screen. In a
            // programming assignment, the focus stays in the editor.
            self.pending_focus = (!self.guide.offers_editor()).then_some("#lesson-missed");
        }
        self.pending_focus = focus.or(self.pending_focus);
    }

    fn leave_ending(&mut self, go: fn(&mut LessonPlayer) -> Result<Option<Session>, String>) {
        self.selected_answer = None;
        self.pending_focus = Some(HEADING_SELECTOR);
        self.guide.host.navigate(go);
    }

    /// Stores the work and the screen, and starts to report the score.
    fn save_progress(&mut self, props: &LessonProps) {
        let screen = self.guide.host.lesson().screen();
        let work = self.guide.learner_work();
        self.work_store.save(&work, &screen);
        let task = if self.card.steps == 1 { self.card.task.as_ref() } else { None };
        self.score_report = ScoreReport::start(
            || self.work_store.replay(self.guide.learner_work()),
            self.card.ending.is_some(),
            task.is_some_and(|task| task.missed.is_some()),
        );

        if work.is_empty() && !screen.is_finished {
            return;
        }

        let item = Item::Task(props.exercise);
        progress::note(
            item,
            screen.is_finished,
            item.has_questions()
                && self.card.ending.as_ref().is_some_and(|it| it.solved_tasks == it.task_count)
                && !self.guide.host.has_missed_questions(),
        );
    }

    /// Handles a message in classroom mode.
    fn handle_classroom_message(&mut self, msg: ClassroomMsg) {
        let shows_ending = self.shows_ending();
        let Some(class) = &mut self.classroom else { return };
        let question = self.card.question.as_ref();
        let open = question.filter(|question| question.chosen.is_none());

        match msg {
            ClassroomMsg::Back if shows_ending => self.guide.show_ending(false),
            ClassroomMsg::Back => self.guide.host.go_to_card(Move::Back),
            ClassroomMsg::Next => match classroom::next_action(&self.card, class, shows_ending) {
                Some(PresenterAction::Discuss) => class.discuss(),
                Some(PresenterAction::Reveal) => {
                    self.guide.host.send(LessonCommand::Predict(class.most_voted()))
                }
                Some(PresenterAction::SkipToOutcome) => {
                    self.guide.host.send(LessonCommand::SkipToAnswer)
                }
                Some(PresenterAction::ShowSolution) => {
                    self.guide.host.go_to_card(Move::ShowHow);
                    self.guide.host.send(PlaybackMsg::SetPlaying(true));
                }
                Some(PresenterAction::NextCard) if self.card.is_last => {
                    self.guide.show_ending(true)
                }
                Some(PresenterAction::NextCard) => self.guide.host.go_to_card(Move::Next),
                None => {}
            },
            msg => class.handle(msg, open),
        }
    }
}

/// Selector of the card's heading.
const HEADING_SELECTOR: &str = "#lesson-heading";
const LAST_HINT_SELECTOR: &str = ".hints > :nth-last-child(1 of .revealed) > h3";
const PENDING_SELECTOR: &str = "#lesson-pending";

fn is_being_checked(task: &TaskView) -> bool {
    task.is_auditing
        || task.seeds.as_ref().is_some_and(|seeds| seeds.first_failed.is_none())
        || task.checks.as_ref().is_some_and(|checks| checks.finished_runs < checks.total_runs)
}

/// Returns whether the run on display has missed a goal.
fn has_failed(view: &CardView) -> bool {
    view.task.as_ref().is_some_and(|task| {
        let judges_design =
            |it: &MissedGoal| task.is_assignment && it.reason.is_some() && it.event.is_none();
        task.missed.as_ref().is_some_and(|it| !judges_design(it))
    })
}

/// Returns the learner's stored programs that are safe to start, by card index.
fn load_programs(props: &LessonProps, cards: &[lesson::Card]) -> BTreeMap<usize, String> {
    let LessonProps { exercise, store, .. } = props;
    let mut programs = store.read_programs(cards.len(), !task_page::is_homework(exercise));
    programs.retain(|card, text| {
        cards[*card].script.setup.lab().id != program::LAB
            || program::watchdog::try_start_program(text)
    });
    programs
}

/// Renders the items that a lesson adds to the player's menu.
fn menu_items(ctx: &Context<Lesson>) -> Html {
    let exercise = ctx.props().exercise;
    let hand_in = MenuItem::new(Icon::Send, tr!("Submit"))
        .into_button(ctx.link().callback(|_| LessonMsg::SetSubmitDialogOpen(true)));
    let share = MenuItem::new(Icon::Share, tr!("Share, embed or package"))
        .into_link(&assign_hash(exercise));
    let notes = MenuItem::new(Icon::Presentation, tr!("Notes for teachers"))
        .into_link(&teach_hash(exercise.topic));
    let is_teacher = !is_framed() && !task_page::is_homework(exercise);

    html! { <>{ hand_in } if is_teacher { { share }{ classroom::menu_item() }{ notes } }</> }
}

fn schedule_slice(ctx: &Context<Lesson>) -> Timeout {
    let link = ctx.link().clone();
    Timeout::new(0, move || link.send_message(LessonMsg::AdvanceChecks))
}

/// Reads a typed value, which must agree with the task's other `settings`.
fn read_setting(
    mut setup: Setup,
    settings: &[(&str, u64)],
    name: &str,
    typed: &str,
) -> Result<u64, String> {
    let lab = setup.lab();
    let param = lab.param(name).ok_or_else(|| format!("{} has no `{name}`", lab.title))?;
    let value = values::param(param, typed)?;
    for (name, value) in settings.iter().chain([&(name, value)]) {
        setup.set_param(name, *value)?;
    }
    setup.start().map(|_| value)
}

/// Returns the selector of the element to focus after the card has changed.
fn focus_target_after_change(was: &CardView, is: &CardView) -> Option<&'static str> {
    let answered =
        |view: &CardView| view.question.as_ref().is_some_and(|question| question.outcome.is_some());
    let card = |view: &CardView| {
        (view.step, view.texts.clone(), view.question.as_ref().map(|it| it.text.clone()))
    };

    let is_committed = |view: &CardView| view.question.iter().any(|it| it.chosen.is_some());
    let help =
        |view: &CardView| view.task.as_ref().map(|it| (it.hints.len(), it.solution.is_some()));

    if card(was) != card(is) {
        Some(HEADING_SELECTOR)
    } else if !answered(was) && answered(is) {
        Some("#lesson-outcome")
    } else if !was.is_done && is.is_done && is.task.as_ref().is_some_and(|it| !it.is_assignment) {
        Some("#lesson-reached")
    } else if !is_committed(was) && is_committed(is) {
        Some(PENDING_SELECTOR)
    } else if help(was) < help(is) {
        Some(LAST_HINT_SELECTOR)
    } else {
        None
    }
}

/// Returns the route of the form with which a teacher assigns this lesson.
fn assign_hash(exercise: &Listed) -> String {
    if custom::is_custom(exercise) {
        format!("/grade?script={}", browser::percent_encode(lesson_text(exercise)))
    } else {
        format!("/grade?task={}", exercise.id)
    }
}
