//! On a phone, a lesson shows either its card or its picture. `styles/lesson_phone.css` has both layouts.

use yew::prelude::{Callback, Html, MouseEvent, classes, html};

use faultline_course::lesson::CardView;
use faultline_sim::tr;

use crate::widgets::Icon;

/// The part of a lesson that has a small screen's room.
#[derive(Clone, Copy, PartialEq)]
pub enum Pane {
    Card,
    /// The picture. Of the card, only the task or the result remains.
    Stage,
}

impl Pane {
    /// Returns the name in the style sheets.
    pub fn id(self) -> &'static str {
        match self {
            Pane::Card => "card",
            Pane::Stage => "stage",
        }
    }

    /// Renders the button that leads to the other pane. It is the main one if the lesson continues there.
    pub fn render_switch(self, view: &CardView, show: &Callback<Pane>) -> Html {
        let has_missed = view.task.iter().any(|it| {
            it.missed.is_some()
                || it.trouble.is_some()
                || it.seeds.iter().any(|it| it.first_failed.is_some())
        });
        let is_playing_to_answer = view.question.iter().any(|it| it.chosen.is_some());
        let is_open = !view.is_done && !has_missed && (view.task.is_some() || is_playing_to_answer);

        let (other, label) = match self {
            Pane::Card if is_open && view.task.is_some() => (Pane::Stage, tr!("Try it")),
            Pane::Card => (Pane::Stage, tr!("Picture")),
            Pane::Stage if view.is_done || has_missed => (Pane::Card, tr!("Read on")),
            Pane::Stage if view.task.is_some() => (Pane::Card, tr!("Help")),
            Pane::Stage => (Pane::Card, tr!("Text")),
        };
        let is_main = is_open == (self == Pane::Card);

        let show = show.clone();
        let onclick = move |event: MouseEvent| {
            if event.detail() < 2 {
                show.emit(other);
            }
        };
        html! {
            <button type="button" class={classes!("button", "other-pane", is_main.then_some("leads-on"))} {onclick}>
                { label }if is_main { { Icon::Arrow.html() } }
            </button>
        }
    }
}
