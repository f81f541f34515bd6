//! Classroom mode: large text, support for a presenter remote, and a show of hands before and after peer discussion.

use std::collections::BTreeMap;

use gloo_events::EventListener;
use serde::{Deserialize, Serialize};
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::{Callback, Html, MouseEvent, classes, html};

use faultline_course::lesson::{CardView, QuestionView};
use faultline_play::share::link::pairs;
use faultline_sim::tr;

use super::hints::lead_in;
use crate::browser;
use crate::chunk::lazy_view;
use crate::share::SHARE;
use crate::state::Msg;
use crate::widgets::{Icon, render_dialog, render_prose};

use super::card::code_lines;

/// Query parameters that turn on classroom mode.
const CLASSROOM_PARAMS: &str = "class=on&theme=projector";

/// The query parameter with the class's position: the number of a step, or [`ENDING`].
const POSITION_PARAM: &str = "slide=";
const ENDING: &str = "end";

/// The show of hands on one question.
#[derive(Clone, Default, Serialize, Deserialize)]
struct Poll {
    /// Votes per answer, before and after the discussion.
    votes: [Vec<u32>; 2],
    has_discussed: bool,
}

/// The state of classroom mode.
#[derive(Default)]
pub struct Classroom {
    /// Index of the current card.
    card: usize,
    poll: Poll,
    /// The polls of the other cards, by index.
    other_polls: BTreeMap<usize, Poll>,
    /// Whether the run and its outcome are hidden.
    pub is_run_hidden: bool,
    /// Whether the QR code of the lesson's link is shown.
    pub shows_qr_code: bool,
}

pub enum ClassroomMsg {
    /// Performs the lesson's next presenter action. A presenter remote has a single button for this.
    Next,
    Back,
    /// Hides the run, or shows it again.
    ToggleHidden,
    /// Adds one vote for an answer.
    AddVote(usize),
    /// Sets the number of votes for an answer.
    SetVotes(usize, u32),
    ShowQrCode(bool),
}

/// Returns the URL's query parameters.
fn query_params() -> Vec<(String, String)> {
    let hash = browser::hash();
    pairs(hash.split_once('?').map_or("", |(_, query)| query))
}

/// Returns whether the URL turns on classroom mode.
pub fn is_enabled() -> bool {
    query_params().iter().any(|(name, value)| name == "class" && value == "on")
}

/// Returns the URL's display parameters, currently only the theme.
pub fn display_params() -> Vec<(String, String)> {
    query_params().into_iter().filter(|(name, _)| name == "theme").collect()
}

/// Returns the address without the class's position, which is always its last parameter, and that position.
pub fn split_address() -> (String, String) {
    let hash = browser::hash();
    let (route, position) = hash.rsplit_once(&format!("&{POSITION_PARAM}")).unwrap_or((&hash, ""));
    (route.into(), position.into())
}

/// Returns the index of the step at which a class resumes, and whether it has reached the ending.
pub fn stored_position(last_step: usize) -> (usize, bool) {
    match split_address().1.as_str() {
        ENDING => (last_step, true),
        number => (number.parse().unwrap_or(1).clamp(1, last_step + 1) - 1, false),
    }
}

/// Writes the class's position to the address, because the start button of many clickers reloads the page.
pub fn store_position(step: Option<usize>) {
    let position = step.map_or(ENDING.into(), |it| it.to_string());
    let (route, stored) = split_address();
    if is_enabled() && stored != position {
        browser::replace_hash(&format!("{route}&{POSITION_PARAM}{position}"));
    }
}

/// Returns this lesson's route, with or without classroom mode.
fn lesson_route(for_class: bool) -> String {
    let (hash, _) = split_address();
    let (path, query) = hash.split_once('?').unwrap_or((&hash, ""));
    let is_own =
        |part: &&str| !part.is_empty() && !CLASSROOM_PARAMS.split('&').any(|own| own == *part);
    let mut parts: Vec<&str> = query.split('&').filter(is_own).collect();
    if for_class {
        parts.push(CLASSROOM_PARAMS);
    }
    if parts.is_empty() { path.to_string() } else { format!("{path}?{}", parts.join("&")) }
}

/// Listens for a presenter remote's keys, and for the digit keys that count votes. `has_open_question` returns whether a question is
/// open.
pub fn listen_for_presenter_keys(
    has_open_question: impl Fn() -> bool + 'static,
    handler: Callback<ClassroomMsg>,
) -> EventListener {
    browser::on_keydown(move |event| {
        if let Some(msg) = message_for_key(&event, has_open_question()) {
            event.prevent_default();
            event.stop_immediate_propagation();
            handler.emit(msg);
        }
    })
}

fn message_for_key(event: &KeyboardEvent, has_open_question: bool) -> Option<ClassroomMsg> {
    if event.ctrl_key() || event.meta_key() || event.alt_key() || browser::dialog_is_open() {
        return None;
    }

    match crate::remote::page_key_name(event).as_str() {
        "PageDown" => Some(ClassroomMsg::Next),
        "PageUp" => Some(ClassroomMsg::Back),
        _ if browser::is_typing() => None,
        "b" | "B" | "." => Some(ClassroomMsg::ToggleHidden),
        key if has_open_question => match key.parse::<usize>() {
            Ok(answer @ 1..=9) => Some(ClassroomMsg::AddVote(answer - 1)),
            Ok(_) | Err(_) => None,
        },
        _ => None,
    }
}

impl Classroom {
    /// Opens a card with the votes from before a reload.
    pub fn resume(card: usize) -> Classroom {
        let stored = browser::history_state().and_then(|it| it.as_string());
        let mut other_polls: BTreeMap<usize, Poll> =
            stored.and_then(|it| serde_json::from_str(&it).ok()).unwrap_or_default();

        let poll = other_polls.remove(&card).unwrap_or_default();
        Classroom { card, poll, other_polls, ..Classroom::default() }
    }

    /// Stores the votes in the browser's history entry. They survive a reload, but a newly opened link has none.
    fn store_votes(&self) {
        let mut polls = self.other_polls.clone();
        polls.insert(self.card, self.poll.clone());
        let json = serde_json::to_string(&polls).expect("all keys are numbers");
        browser::set_history_state(&json.into());
    }

    /// Follows the class to a card, which shows the votes with which it was left.
    pub fn go_to(&mut self, card: usize) {
        if card != self.card {
            let poll = self.other_polls.remove(&card).unwrap_or_default();
            self.other_polls.insert(self.card, std::mem::replace(&mut self.poll, poll));
            self.card = card;
            self.is_run_hidden = false;
        }
    }

    /// Starts the discussion and the second round of voting.
    pub fn discuss(&mut self) {
        self.poll.has_discussed = true;
        self.store_votes();
    }

    pub fn has_discussed(&self) -> bool {
        self.poll.has_discussed
    }

    /// Returns the CSS classes for classroom mode.
    pub fn css_classes(&self) -> &'static str {
        if self.is_run_hidden { "in-class hushed" } else { "in-class" }
    }

    /// Handles a message that does not move through the lesson. `open` is the question that awaits an answer.
    pub fn handle(&mut self, msg: ClassroomMsg, open: Option<&QuestionView>) {
        match (msg, open) {
            (ClassroomMsg::ToggleHidden, _) => self.is_run_hidden = !self.is_run_hidden,
            (ClassroomMsg::ShowQrCode(shows), _) => self.shows_qr_code = shows,
            (ClassroomMsg::AddVote(answer), Some(it)) => self.record_votes(it, answer, None),
            (ClassroomMsg::SetVotes(answer, hands), Some(it)) => {
                self.record_votes(it, answer, Some(hands))
            }
            _ => {}
        }
    }

    /// Sets an answer's vote count in the current round to `hands`, or adds one vote if `hands` is `None`. Ignores
    /// answers that do not exist.
    fn record_votes(&mut self, question: &QuestionView, answer: usize, hands: Option<u32>) {
        let round = &mut self.poll.votes[usize::from(self.poll.has_discussed)];
        round.resize(question.offers.len(), 0);
        if let Some(counted) = round.get_mut(answer) {
            *counted = hands.unwrap_or(counted.saturating_add(1));
        }
        self.store_votes();
    }

    fn votes(&self, round: usize, answer: usize) -> u32 {
        self.poll.votes[round].get(answer).copied().unwrap_or(0)
    }

    pub fn has_voted(&self, round: usize) -> bool {
        self.poll.votes[round].iter().any(|hands| *hands > 0)
    }

    /// Returns the index of the answer with the most votes in the latest round.
    pub fn most_voted(&self) -> usize {
        let round = &self.poll.votes[usize::from(self.has_voted(1))];
        let most = round.iter().max().copied().unwrap_or(0);
        round.iter().position(|hands| *hands == most).unwrap_or(0)
    }
}

type Link = Callback<ClassroomMsg>;

/// Renders a question with the votes for each answer.
pub fn question_view(question: &QuestionView, class: &Classroom, link: &Link) -> Html {
    let outcome = question.outcome.as_ref();
    let is_open = question.chosen.is_none();
    let offers = question.offers.iter().enumerate().map(|(answer, (text, code))| {
        let is_correct = outcome.is_some_and(|outcome| outcome.so == *text);
        html! {
            <li class={classes!("vote", is_correct.then_some("reached"))}>
                <span>
                    if is_correct {
                        { Icon::Check.html() }<span class="unseen">{ lead_in(tr!("Correct answer")) }</span>
                    }
                    { render_prose(text) }{ code_lines(code) }
                </span>
                { vote_counts(class, answer, is_open, link) }
            </li>
        }
    });

    let now = match (outcome, is_open, class.has_discussed()) {
        (Some(_), ..) => "",
        (None, false, _) => tr!("Now watch what happens."),
        (None, true, false) => tr!("Which is it? Raise your hands."),
        (None, true, true) => {
            tr!("Talk about it with your neighbour. Then raise your hands again.")
        }
    };

    html! {
        <div class="lesson-ask">
            <p class="asked-of">{ render_prose(&question.text) }</p>
            <ol class="votes">{ for offers }</ol>
            <p role="status">{ now }</p>
            <>
                { for outcome.into_iter().flat_map(|it| &it.answer).map(|text| html! {
                    <p class="result">{ render_prose(text) }</p>
                }) }
            </>
        </div>
    }
}

/// Renders an answer's votes: the counts of finished rounds, and an input field for the current round.
fn vote_counts(class: &Classroom, answer: usize, is_open: bool, link: &Link) -> Html {
    let now = usize::from(class.has_discussed());
    let oninput = link.reform(move |event: yew::InputEvent| {
        ClassroomMsg::SetVotes(answer, browser::target_value(&event).trim().parse().unwrap_or(0))
    });

    let counted = (0..2).filter(|round| class.has_voted(*round) && !(is_open && *round == now));
    html! {
        <span class="hands number">
            <>{ for counted.map(|round| html! {
                <span>
                    <span class="soft">
                        { [tr!("the discussion" => "before"), tr!("the discussion" => "after")][round] }{ " " }
                    </span>
                    { class.votes(round, answer).to_string() }
                </span>
            }) }</>
            if is_open {
                <input type="number" min="0" placeholder="0" value={
                    Some(class.votes(now, answer)).filter(|it| *it > 0).map_or(String::new(), |it| it.to_string())
                }
                {oninput}
                    aria-label={tr!("Votes for answer {number}", number = answer + 1)} />
            }
        </span>
    }
}

/// The action of the remote's forward button.
#[derive(Clone, Copy)]
pub enum PresenterAction {
    /// Starts the discussion and the second round of voting.
    Discuss,
    /// Commits the class's answer and plays the run to its outcome.
    Reveal,
    SkipToOutcome,
    ShowSolution,
    NextCard,
}

impl PresenterAction {
    fn label(self) -> &'static str {
        match self {
            PresenterAction::Discuss => tr!("Talk about it"),
            PresenterAction::Reveal => tr!("See what happens"),
            PresenterAction::SkipToOutcome => tr!("Go to the answer"),
            PresenterAction::ShowSolution => tr!("Show how"),
            PresenterAction::NextCard => tr!("Next"),
        }
    }
}

/// Returns the forward button's current action, or `None` at the end of the lesson.
pub fn next_action(
    view: &CardView,
    class: &Classroom,
    shows_ending: bool,
) -> Option<PresenterAction> {
    match &view.question {
        _ if shows_ending => None,
        Some(question) if question.chosen.is_none() => {
            // The class discusses a question only once, and only after the first round of voting.
            let talks = !class.has_discussed() && class.has_voted(0);
            Some(if talks { PresenterAction::Discuss } else { PresenterAction::Reveal })
        }
        Some(question) if question.outcome.is_none() => Some(PresenterAction::SkipToOutcome),
        _ if !view.is_done
            && view.task.iter().any(|it| it.has_solution && it.solution.is_none()) =>
        {
            Some(PresenterAction::ShowSolution)
        }
        _ => Some(PresenterAction::NextCard),
    }
}

/// Renders the lesson's recap. A class has no score.
pub fn render_recap(recap: &[String]) -> Html {
    html! {
        <section class="ending">
            <h2 id="lesson-heading" tabindex="-1">{ tr!("Summary") }</h2>
            <ul>{ for recap.iter().map(|line| html! { <li>{ render_prose(line) }</li> }) }</ul>
        </section>
    }
}

/// Renders the presenter's navigation buttons.
pub fn render_navigation(
    view: &CardView,
    class: &Classroom,
    shows_ending: bool,
    link: &Link,
) -> Html {
    let button = |class: &'static str, msg: fn(MouseEvent) -> ClassroomMsg, body: Html| {
        html! { <button type="button" class={classes!("button", class)} onclick={link.reform(msg)}>{ body }</button> }
    };
    let hide = if class.is_run_hidden { tr!("Show") } else { tr!("Hide") };
    html! {
        <nav class="lesson-ways" aria-label={tr!("Lesson navigation")}>
            if !view.is_first || shows_ending {
                { button("quiet", |_| ClassroomMsg::Back, tr!("previous step" => "Back").into()) }
            }
            { button("quiet", |_| ClassroomMsg::ToggleHidden, hide.into()) }
            <span class="spread" />
            if let Some(next) = next_action(view, class, shows_ending) {
                { button("main", |_| ClassroomMsg::Next, next.label().into()) }
            }
        </nav>
    }
}

/// Returns the menu item that opens this lesson in classroom mode.
pub fn menu_item() -> Html {
    let item = crate::widgets::menu::MenuItem::new(Icon::Presentation, tr!("In class"));
    item.with_description(tr!("Large text, clicker support and vote counts"))
        .into_link(&lesson_route(true))
}

/// Renders the buttons that show the QR code and end classroom mode.
pub fn header_buttons(link: &Link) -> Html {
    let code = link.reform(|_: MouseEvent| ClassroomMsg::ShowQrCode(true));
    html! {
        <>
            <button type="button" class="button quiet small" onclick={code}>{ tr!("QR code") }</button>
            <a class="button quiet small" href={format!("#{}", lesson_route(false))}>
                { tr!("leave the class mode" => "End") }
            </a>
        </>
    }
}

/// Renders a full-screen QR code of the lesson's link.
pub fn qr_code_dialog(link: &Link) -> Html {
    let url = browser::public_url(&format!("#{}", lesson_route(false)));
    let close = link.reform(|_: Msg| ClassroomMsg::ShowQrCode(false));
    let code = lazy_view(vec![&SHARE], move || (SHARE.get().qr_code)(url.clone()));
    html! { <div class="wall">{ render_dialog(tr!("Take this lesson yourself"), &close, code) }</div> }
}

/// Makes the card's text as large as it can be without overflowing the card, because a presenter remote cannot scroll.
pub fn fit_card_text() {
    let card = browser::query_selector(".in-class .lesson-card");
    let Some(card) = card.and_then(|card| card.dyn_into::<web_sys::HtmlElement>().ok()) else {
        return;
    };

    for factor in ["1", ".92", ".84", ".77", ".7", ".64", ".58"] {
        // Setting a custom property cannot fail.
        let _ = card.style().set_property("--fit", factor);
        if card.scroll_height() <= card.client_height() + 1 {
            break;
        }
    }
}
