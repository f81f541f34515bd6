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
use faultline_course::lesson::Lesson;
use faultline_course::lesson::submission::{CardWork, LessonRef, Work};
use faultline_course::practice::{Book, MISTAKES_MAX, Mistake, Question, Round, Turn, Wording};
use faultline_sim::tr;

use super::classroom::{self, Classroom, ClassroomMsg};
use super::custom::lesson_text;
use super::report::ScoreReport;
use super::submission::{WorkStore, submit_dialog};
use super::{HEADING_SELECTOR, LessonMsg, LessonProps, assign_hash};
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

/// Generates the round. An address that names only the lab first moves on to a round with the mistakes that are due.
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

        let mut due = Book::of(lab).mistakes;
        due.sort_by_cached_key(|it| match progress::practice_result(lab.id, it.id) {
            Some(false) => 0,
            None => 1,
            Some(true) => 2 + random(),
        });

        let ids: String = due.iter().take(MISTAKES_MAX).flat_map(|it| ["/", it.id]).collect();
        let route = format!("{path}{ids}/number={}{query}", random());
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
    /// The first answer to each question, by its index in the round.
    work: Work,
    /// The answer to the question that is not graded, if the round has one. It is not stored.
    ungraded_answer: Option<usize>,
    turns: Vec<Turn>,
    /// The question's position in `turns`, or the number of questions at the end.
    position: usize,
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
        let PracticeProps { page: LessonProps { exercise, learner, .. }, round } = ctx.props();
        let about = LessonRef {
            seed: learner.as_ref().and_then(|it| it.seed),
            ..LessonRef::new(None, lesson_text(exercise))
        };
        let store = Rc::new(WorkStore::new(&ctx.props().page, about, Lesson::from_round(round)));
        let classroom = classroom::is_enabled().then(Classroom::default);

        let work = if classroom.is_some() { Work::new() } else { store.load() };
        let turns = round.turns();
        let position = match classroom {
            Some(_) => classroom::stored_position(turns.len()).0,
            None => {
                let order = round.asking_order();
                let answered = order.iter().take_while(|index| work.contains_key(index)).count();
                let stored = store.task.position().and_then(|it| it.parse().ok()).unwrap_or(0);

                let mut graded = (0..turns.len()).filter(|it| turns[*it].index.is_some());
                graded.nth(answered.min(stored)).unwrap_or(turns.len())
            }
        };

        let _keys = classroom::listen_for_presenter_keys(|| true, ctx.link().callback(Msg::Press));
        let mut practice = Practice {
            round: round.clone(),
            store,
            work,
            ungraded_answer: None,
            turns,
            position,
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
            (Msg::Press(ClassroomMsg::Back), _) => self.go_to(self.position.saturating_sub(1)),
            (Msg::Press(ClassroomMsg::Next), _) if open.is_none() => self.go_to(self.position + 1),
            (Msg::Press(ClassroomMsg::Next), Some(class))
                if class.has_voted(0) && !class.has_discussed =>
            {
                class.has_discussed = true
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
                    && question.trap.map(|it| it.choice) == self.chosen(self.position);
                let key =
                    format!("{} {shows_mistake} {}", self.position, page.settings.language_changes);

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
                    { submit_dialog(&self.store, self.work.clone(), link.callback(Msg::Submission)) }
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
    fn question(&self) -> Option<&Question> {
        self.turns.get(self.position).map(|it| &it.question)
    }

    fn chosen(&self, position: usize) -> Option<usize> {
        let Some(index) = self.turns.get(position)?.index else { return self.ungraded_answer };
        let CardWork::Answered(choice) = self.work.get(&index)? else { return None };
        Some(*choice)
    }

    /// Returns whether each answer so far about a mistake was right.
    fn results(&self, mistake: &Mistake) -> Vec<bool> {
        let questions = self.turns.iter().map(|it| &it.question);
        let asked = questions.enumerate().filter(|(_, it)| it.mistake == *mistake);
        asked.filter_map(|(position, it)| Some(self.chosen(position)? == it.answer)).collect()
    }

    /// Returns the stage that follows from the answer. A class sees the mistake even if most have avoided it.
    fn stage_of_answer(&self) -> Stage {
        match (self.chosen(self.position), self.question().and_then(|it| it.trap)) {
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
        let Some((question, choice)) = self.question().zip(self.chosen(self.position)) else {
            return false;
        };
        let has_run =
            question.trap.is_some_and(|it| it.choice == choice || self.classroom.is_some());
        choice != question.answer && !has_run
    }

    fn answer(&mut self, choice: usize) {
        let is_open = |it: &&Question| {
            choice < it.decision.choices.len() && self.chosen(self.position).is_none()
        };
        let Some(mistake) = self.question().filter(is_open).map(|it| it.mistake) else { return };

        if let Some(index) = self.turns[self.position].index {
            self.work.insert(index, CardWork::Answered(choice));
        } else {
            self.ungraded_answer = Some(choice);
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
                self.work.len() == self.round.questions.len(),
                is_mastered,
            );
        }
        self.show_and_save();
    }

    fn go_to(&mut self, position: usize) {
        self.position = position.min(self.turns.len());
        self.wording = self.question().map(|it| Shared::new(it.wording()));
        self.classroom = self.classroom.as_ref().map(|_| Classroom::default());
        self.show_and_save();
    }

    fn show_and_save(&mut self) {
        self.stage = self.stage_of_answer();
        self.shows_rules = false;
        self.needs_focus = true;
        if self.classroom.is_some() {
            return classroom::store_position(Some(self.position + 1));
        }

        // The stored position, like the stored work, counts only graded questions.
        let passed = self.turns[..self.position].iter().filter(|it| it.index.is_some()).count();
        self.store.save(&self.work, &passed.to_string());
        let is_finished = self.work.len() == self.round.questions.len();
        self._report =
            ScoreReport::start(|| self.store.replay(self.work.clone()), is_finished, false);
    }
}
