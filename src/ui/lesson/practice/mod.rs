//! The page of *Be the node*: a question with only what one node knows, and then the runs that follow from the answer.

mod card;
mod consequence;
mod knowledge;

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use faultline_controller::Shared;
use faultline_course::course::Item;
use faultline_course::lesson::{Lesson, RoundPlayer};
use faultline_course::practice::{
    Book, MISTAKES_MAX, Mistake, PracticeQuestion, Round, Wording, line_of,
};
use faultline_kit::Lab;
use faultline_sim::tr;

use super::classroom::{self, Classroom, ClassroomMsg};
use super::custom::lesson_text;
use super::report::ScoreReport;
use super::submission::{WorkStore, submit_dialog};
use super::{HEADING_SELECTOR, LessonMsg, LessonProps, assign_hash, task_page};
use crate::chunk::chunk;
use crate::route::{is_framed, practice_hash};
use crate::widgets::Icon;
use crate::widgets::menu::MenuItem;
use crate::{browser, progress};
use consequence::Consequence;

chunk! {
    /// The chunk with the page of a round.
    pub PRACTICE: PracticeChunk = PracticeChunk(|(key, props)| html! { <Opening {key} ..props /> }), in practice
}

#[derive(Clone, Copy)]
pub struct PracticeChunk(pub fn((String, LessonProps)) -> Html);

/// Generates the round. An address that names only the lab first moves on to the learner's unfinished round,
/// or else to a new one with the mistakes that are due.
#[component]
fn Opening(page: &LessonProps) -> Html {
    let round = use_memo((), |()| {
        let hash = browser::hash();
        let lab = page.lab;
        let (path, query) = hash.split_at(hash.find('?').unwrap_or(hash.len()));
        if practice_hash(lab.id).as_deref() != Some(path) || page.learner.is_some() {
            return Some(
                Round::read(
                    lesson_text(page.exercise),
                    &[lab],
                    page.learner.as_ref().and_then(|it| it.seed),
                )
                .map(Shared::new),
            );
        }

        let is_valid = |route: &String| {
            let line = route.strip_prefix('/').and_then(line_of).unwrap_or_default();
            !classroom::is_enabled() && Round::read(&line, &[lab], None).is_ok()
        };
        let unfinished = progress::unfinished_round(lab.id).filter(is_valid);
        let route = unfinished.unwrap_or_else(|| new_round_route(lab, path)) + query;
        Timeout::new(0, move || browser::redirect(&route)).forget();
        None
    });

    match &*round {
        None => html! {},
        Some(Ok(round)) => html! { <Practice page={page.clone()} round={round.clone()} /> },
        Some(Err(why)) => crate::chunk::lazy_render(
            &crate::home::FRONT,
            |front| front.not_found,
            tr!("This lesson cannot begin yet: {why}."),
        ),
    }
}

fn new_round_route(lab: &'static Lab, path: &str) -> String {
    let mut due = Book::of(lab).mistakes;
    due.sort_by_cached_key(|it| match progress::practice_result(lab.id, it.id) {
        Some(false) => 0,
        None => 1,
        Some(true) => 2 + random(),
    });

    let ids: String = due.iter().take(MISTAKES_MAX).flat_map(|it| ["/", it.id]).collect();
    format!("{path}{ids}/number={}", random())
}

fn random() -> u32 {
    (js_sys::Math::random() * 100_000.0) as u32
}

#[derive(Properties, PartialEq)]
struct PracticeProps {
    page: LessonProps,
    round: Shared<Round>,
}

struct Practice {
    round: Shared<Round>,
    store: Rc<WorkStore>,
    player: RoundPlayer,
    /// The round's route, unless it is assigned, embedded or played by a class.
    free_route: Option<String>,
    /// The words of the question, or `None` at the end.
    wording: Option<Shared<Wording>>,
    stage: Stage,
    shows_rules: bool,
    is_submitting: bool,
    needs_focus: bool,
    classroom: Option<Classroom>,
    _report: Option<Rc<RefCell<ScoreReport>>>,
    _keys: EventListener,
}

/// The view beside the card.
#[derive(Clone, Copy, PartialEq)]
enum Stage {
    Question,
    CorrectRun,
    BothRuns,
}

enum Msg {
    Answer(usize),
    Show(Stage),
    ToggleRules,
    /// A key, a presenter's remote or a button that does the same.
    Press(ClassroomMsg),
    Submission(LessonMsg),
}

impl Component for Practice {
    type Message = Msg;
    type Properties = PracticeProps;

    fn create(ctx: &Context<Practice>) -> Practice {
        let PracticeProps { page: LessonProps { learner, .. }, round } = ctx.props();
        let about = task_page::lesson_ref(&ctx.props().page);
        let store = Rc::new(WorkStore::new(&ctx.props().page, about, Lesson::from_round(round)));
        let classroom = classroom::is_enabled().then(|| Classroom::resume(0));

        let (work, screen) = if classroom.is_some() { Default::default() } else { store.load() };
        let player = RoundPlayer::resume(round, work, screen);
        let position = match classroom {
            Some(_) => classroom::stored_position(player.turns().len()).0,
            None => player.position(),
        };

        let path = browser::hash().split('?').next().unwrap_or_default().to_string();
        let is_free = learner.is_none() && classroom.is_none() && path.starts_with("/practice/");

        let _keys = classroom::listen_for_presenter_keys(|| true, ctx.link().callback(Msg::Press));
        let mut practice = Practice {
            round: round.clone(),
            store,
            player,
            free_route: is_free.then_some(path),
            wording: None,
            stage: Stage::Question,
            shows_rules: false,
            is_submitting: false,
            needs_focus: false,
            classroom,
            _report: None,
            _keys,
        };

        practice.go_to(position);
        // A frame must not take the focus from its page.
        practice.needs_focus = !is_framed();
        practice
    }

    fn update(&mut self, ctx: &Context<Practice>, msg: Msg) -> bool {
        let open = card::class_question(self).filter(|it| it.chosen.is_none());

        match (msg, &mut self.classroom) {
            (Msg::Answer(choice), _) | (Msg::Press(ClassroomMsg::AddVote(choice)), None) => {
                self.answer(choice)
            }
            (Msg::Show(stage), _) => {
                self.stage = stage;
                self.needs_focus = true;
            }
            (Msg::ToggleRules, _) => self.shows_rules = !self.shows_rules,
            (Msg::Press(ClassroomMsg::Back), _) => {
                self.go_to(self.player.position().saturating_sub(1))
            }
            (Msg::Press(ClassroomMsg::Next), _) if open.is_none() => {
                self.go_to(self.player.position() + 1)
            }
            (Msg::Press(ClassroomMsg::Next), Some(class))
                if class.has_voted(0) && !class.has_discussed() =>
            {
                class.discuss()
            }
            (Msg::Press(ClassroomMsg::Next), Some(class)) => {
                ctx.link().send_message(Msg::Answer(class.most_voted()))
            }
            (Msg::Press(msg), Some(class)) => class.handle(msg, open.as_ref()),
            (Msg::Press(_), None) => return false,
            (Msg::Submission(LessonMsg::ClearStoredWork), _) => {
                self.store.start_over();
                browser::reload();
            }
            (Msg::Submission(msg), _) => {
                self.is_submitting = matches!(msg, LessonMsg::SetSubmitDialogOpen(true))
            }
        }
        true
    }

    fn changed(&mut self, _: &Context<Practice>, _: &PracticeProps) -> bool {
        self.wording = self.question().map(|it| Shared::new(it.wording()));
        true
    }

    fn view(&self, ctx: &Context<Practice>) -> Html {
        let page = &ctx.props().page;
        let link = ctx.link();
        let menu = html! {
            <>
                {
                    MenuItem::new(Icon::Send, tr!("Submit"))
                        .into_button(link.callback(|_| Msg::Submission(LessonMsg::SetSubmitDialogOpen(true))))
                }
                if !is_framed() && page.learner.is_none() {
                    {
                        MenuItem::new(Icon::Share, tr!("Share, embed or package"))
                            .into_link(&assign_hash(page.exercise))
                    }
                    { classroom::menu_item() }
                }
            </>
        };

        let shown = self.question().zip(self.wording.as_ref());
        let beside = match shown.filter(|_| self.stage != Stage::Question) {
            None => knowledge::render(
                page,
                shown.map(|(question, wording)| (question, &**wording)),
                menu,
            ),
            Some((question, wording)) => {
                let shows_mistake = self.stage == Stage::BothRuns;
                let is_own = self.classroom.is_none()
                    && question.trap.map(|it| it.choice)
                        == self.player.chosen(self.player.position());
                let key = format!(
                    "{} {shows_mistake} {}",
                    self.player.position(),
                    page.settings.language_changes
                );

                html! {
                    <Consequence
                        {key}
                        page={page.clone()}
                        question={question.clone()}
                        end={wording.end}
                        {shows_mistake}
                        {is_own}
                        {menu}
                    />
                }
            }
        };

        html! {
            <div
                class={classes!(
                    "lesson",
                    "practice",
                    shown.is_none().then_some("ended"),
                    self.classroom.as_ref().map(Classroom::css_classes),
                    is_framed().then_some("framed")
                )}
            >
                { card::render(self, page, link) }
                <div class="lesson-player locked">{ beside }</div>
                if self.is_submitting {
                    { submit_dialog(&self.store, self.player.work().clone(), link.callback(Msg::Submission)) }
                }
                if self.classroom.as_ref().is_some_and(|it| it.shows_qr_code) {
                    { classroom::qr_code_dialog(&link.callback(Msg::Press)) }
                }
            </div>
        }
    }

    fn rendered(&mut self, _: &Context<Practice>, _: bool) {
        classroom::fit_card_text();
        if std::mem::take(&mut self.needs_focus) {
            browser::focus(HEADING_SELECTOR);
        }
        if let Some(dialog) = browser::query_selector(".wall dialog") {
            browser::open_dialog(&dialog);
        }
    }
}

impl Practice {
    fn question(&self) -> Option<&PracticeQuestion> {
        self.player.turns().get(self.player.position()).map(|it| &it.question)
    }

    /// Returns whether each answer so far about a mistake was right.
    fn results(&self, mistake: &Mistake) -> Vec<bool> {
        let questions = self.player.turns().iter().map(|it| &it.question);
        let asked = questions.enumerate().filter(|(_, it)| it.mistake == *mistake);
        asked
            .filter_map(|(position, it)| Some(self.player.chosen(position)? == it.answer))
            .collect()
    }

    /// Returns the stage that follows from the answer. A class sees the mistake even if most have avoided it.
    fn stage_of_answer(&self) -> Stage {
        match (self.player.chosen(self.player.position()), self.question().and_then(|it| it.trap)) {
            (None, _) => Stage::Question,
            (Some(choice), Some(trap)) if choice == trap.choice || self.classroom.is_some() => {
                Stage::BothRuns
            }
            _ if self.is_harmless_mistake() => Stage::Question,
            _ => Stage::CorrectRun,
        }
    }

    /// Returns whether the answer is wrong, but no run shows what follows from it.
    fn is_harmless_mistake(&self) -> bool {
        let Some((question, choice)) =
            self.question().zip(self.player.chosen(self.player.position()))
        else {
            return false;
        };
        let has_run =
            question.trap.is_some_and(|it| it.choice == choice || self.classroom.is_some());
        choice != question.answer && !has_run
    }

    fn answer(&mut self, choice: usize) {
        let Some(mistake) = self.question().map(|it| it.mistake) else { return };
        if !self.player.answer(choice) {
            return;
        }

        if let [first, second] = self.results(&mistake)[..]
            && self.classroom.is_none()
            && !is_framed()
        {
            let lab = self.round.questions[0].script.setup.lab();
            progress::set_practice_result(lab.id, mistake.id, first && second);
            let is_mastered = Book::of(lab)
                .mistakes
                .iter()
                .all(|it| progress::practice_result(lab.id, it.id) == Some(true));

            progress::note(
                Item::Practice(lab.id),
                self.player.work().len() == self.round.questions.len(),
                is_mastered,
            );
        }
        self.show_and_save();
    }

    fn go_to(&mut self, position: usize) {
        self.player.go_to(position);
        self.wording = self.question().map(|it| Shared::new(it.wording()));
        self.classroom.iter_mut().for_each(|class| class.go_to(self.player.position()));
        self.show_and_save();
    }

    fn show_and_save(&mut self) {
        self.stage = self.stage_of_answer();
        self.shows_rules = false;
        self.needs_focus = true;
        if self.classroom.is_some() {
            return classroom::store_position(Some(self.player.position() + 1));
        }

        self.store.save(self.player.work(), self.player.screen());
        if let Some(route) = self.free_route.as_ref().filter(|_| !self.player.work().is_empty()) {
            progress::note_round(self.round.request.lab, route, self.question().is_none());
        }

        let is_finished = self.player.work().len() == self.round.questions.len();
        self._report = ScoreReport::start(
            || self.store.replay(self.player.work().clone()),
            is_finished,
            false,
        );
    }
}
