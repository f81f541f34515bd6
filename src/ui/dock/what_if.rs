//! The menu *What if…*: the lab's questions, the dialogs for any other comparison, and the searches.

use yew::prelude::{Callback, Html, classes, html};

use faultline_kit::{Lab, catalogue};
use faultline_play::Session;
use faultline_play::analysis::compare::Question;
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::route::{compare_hash, find_listing};
use crate::state::{ComparisonMsg, Dialog, Msg, PanelMsg};
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, Menu};

/// The contents of the menu.
#[derive(Clone, PartialEq)]
pub struct WhatIf {
    lab: &'static Lab,
    /// Each question that applies to the run, with its title.
    questions: Vec<(String, Question)>,
    /// The id of the question that the page is answering.
    current: Option<&'static str>,
    /// The dialogs that try many runs.
    searches: Vec<Dialog>,
}

impl WhatIf {
    pub fn new(session: &Session, current: Option<&Question>, searches: Vec<Dialog>) -> WhatIf {
        let mut questions: Vec<(String, Question)> = Vec::new();
        for question in Question::all(session.lab()).into_iter().filter(|it| it.applies_to(session))
        {
            let title = question.title(session);
            if questions.iter().all(|(other, _)| *other != title) {
                questions.push((title, question));
            }
        }
        WhatIf { lab: session.lab(), questions, current: current.map(|it| it.id), searches }
    }

    pub fn render(&self, dispatch: &Callback<Msg>) -> Html {
        let question = |(title, question): &(String, Question)| {
            let item = MenuItem::new(Icon::Columns, title.clone());
            let item = item.with_current(self.current == Some(question.id));
            let question = question.clone();
            item.into_button(
                dispatch.reform(move |_| Msg::Comparison(ComparisonMsg::Ask(question.clone()))),
            )
        };
        let open = |dialog| dispatch.reform(move |_| Msg::Panel(PanelMsg::SetDialog(Some(dialog))));
        let dialog =
            |icon, text: &'static str, dialog| MenuItem::new(icon, text).into_button(open(dialog));
        let search = |dialog: &Dialog| {
            let (icon, text, description) = match dialog {
                Dialog::FaultSearch => (
                    Icon::Bolt,
                    tr!("Break it for me"),
                    tr!("Find the smallest fault that does harm"),
                ),
                Dialog::OrderSearch => {
                    (Icon::Shield, tr!("Try every order"), tr!("Check all runs of a small setup"))
                }
                _ => (Icon::BarChart, tr!("Run many seeds"), tr!("See typical and rare outcomes")),
            };
            MenuItem::new(icon, text).with_description(description).into_button(open(*dialog))
        };

        html! {
            <Menu class="what-if end up" button={classes!("button")} label={html! { { tr!("What if…") } }}>
                <div>
                    <p class="eyebrow">{ tr!("Your actions, side by side") }</p>
                    <div class="questions">{ for self.questions.iter().map(question) }</div>
                    { self.render_pairs() }
                    { dialog(Icon::Sliders, tr!("Change any setting"), Dialog::ChangeSettings) }
                    if self.lab.variants.len() > 1 {
                        { dialog(Icon::Code, tr!("Faulty implementations"), Dialog::Variants) }
                    }
                </div>
                if !self.searches.is_empty() {
                    <div class="searches">
                        <p class="eyebrow">{ tr!("Many runs") }</p>
                        <>{ for self.searches.iter().map(search) }</>
                    </div>
                }
            </Menu>
        }
    }

    /// Links to the prepared comparisons with another lab, unless a question leads there.
    fn render_pairs(&self) -> Html {
        let mut sides = self.questions.iter().flat_map(|(_, question)| &question.sides);
        let has_question = sides.any(|it| it.lab != self.lab.id);
        let pairs = catalogue::pairs().filter(|it| it.labs.contains(&self.lab.id) && !has_question);

        html! {
            for pair in pairs {
                {{
                    let titles = pair.labs.map(|id| find_listing(id).map_or(id, |it| translate(it.title)));
                    MenuItem::new(Icon::Columns, titles.join(" | ")).into_link(&compare_hash(pair.id, &[]))
                }}
            }
        }
    }
}
