//! The top bar: the title and the menus. In a small window, items that do not fit move into the main menu.

mod main_menu;
mod picker;

use yew::prelude::{Callback, Html, MouseEvent, Properties, component, html};

use faultline_kit::catalogue::Listed;
use faultline_kit::{Lab, Setup};
use faultline_play::RunTab;
use faultline_play::course::lessons_of;

use crate::route::{course_hash, is_framed, lab_hash, learn_hash, teach_hash};
use crate::settings::Settings;
use crate::shared::Shared;
use crate::state::{
    ComparisonMsg, Dialog, Edit, Layout, Msg, NotifyMsg, PanelMsg, PlaybackMsg, Tab,
};
use crate::widgets::menu::Item;
use crate::widgets::{Icon, Menu, brand};

pub use main_menu::main_menu;
use picker::Picker;
pub use picker::exercise_item;

/// The content that the player shows: a lab, a lesson or a comparison.
#[derive(PartialEq)]
pub enum Subject {
    Lab {
        setup: Setup,
        scenario: Option<&'static str>,
        /// The session's saved runs.
        runs: Shared<Vec<RunTab>>,
        /// Whether "Break it for me" is offered. It is hidden where a lesson or a host page sets the task.
        offers_search: bool,
    },
    /// A lesson, with its own items for the menu.
    Lesson(&'static Listed, Html),
    Comparison {
        title: String,
        /// Title and URL of each scenario, and whether it is the current one.
        scenarios: Vec<(&'static str, String, bool)>,
        /// Whether the comparison was opened from a lab, to which closing it returns.
        is_opened_from_lab: bool,
    },
}

/// Properties of [`Bar`].
#[derive(PartialEq, Properties)]
pub struct BarProps {
    pub lab: &'static Lab,
    pub subject: Subject,
    pub layout: Layout,
    pub is_inside_open: bool,
    pub settings: Settings,
    pub set_settings: Callback<Settings>,
    pub dispatch: Callback<Msg>,
}

/// The top bar and its menus.
#[component]
pub fn Bar(props: &BarProps) -> Html {
    let menu = |icon: Icon, word: &'static str, items: Html| {
        html! { <Menu class="end" label={html! { <>{ icon.html() }{ word }</> }}>{ items }</Menu> }
    };
    let (has_room, is_wide) = (props.layout > Layout::Phone, props.layout == Layout::Wide);
    let lesson =
        lessons_of(props.lab.id).next().filter(|_| matches!(props.subject, Subject::Lab { .. }));
    let (experiments, share) = (props.experiment_items(), props.share_items());
    let moved = [
        lesson
            .filter(|_| !has_room)
            .map(|it| Item::new(Icon::Book, "Lesson").link(&learn_hash(it.id))),
        experiments.clone().filter(|_| !has_room),
        share.clone().filter(|_| !is_wide),
        props.page_specific_items(),
    ];
    let first = html! { for items in moved.into_iter().flatten() { { items }<hr /> } };
    html! {
        <header class="bar">
            if !(is_framed() && matches!(props.subject, Subject::Lesson(..))) {
                { brand(format!("#{}", course_hash(props.lab.id))) }
            }
            { props.title() }
            <span class="spread" />
            if let Some(lesson) = lesson.filter(|_| has_room) {
                <a class="button quiet" href={format!("#{}", learn_hash(lesson.id))} title={lesson.title}>
                    { Icon::Book.html() }{ "Lesson" }
                </a>
            }
            { props.back_button().filter(|_| has_room) }
            { experiments.filter(|_| has_room).map(|items| menu(Icon::Flask, "Experiments", items)) }
            { share.filter(|_| is_wide).map(|items| menu(Icon::Share, "Share", items)) }
            { main_menu(&props.settings, &props.set_settings, first, props.reference_items()) }
            <button type="button" class="button raised look-inside" aria-pressed={props.is_inside_open.to_string()}
                onclick={props.dispatch_on_click(|| Msg::Show(PanelMsg::ToggleSide))}>
                { Icon::Panel.html() }{ "Look inside" }
            </button>
        </header>
    }
}

impl BarProps {
    fn dispatch_on_click(&self, msg: impl Fn() -> Msg + 'static) -> Callback<MouseEvent> {
        self.dispatch.reform(move |_| msg())
    }

    fn open_dialog_callback(&self, dialog: Dialog) -> Callback<MouseEvent> {
        self.dispatch_on_click(move || Msg::Show(PanelMsg::Open(Some(dialog))))
    }

    fn title(&self) -> Html {
        let label = |title: &str, detail: &str| {
            html! { <><b>{ title.to_string() }</b>{ " " }<span>{ detail.to_string() }</span>{ Icon::Down.html() }</> }
        };
        let (label, items) = match &self.subject {
            Subject::Lab { setup, scenario, .. } => {
                let chosen = scenario.and_then(|id| self.lab.scenario(id));
                let mut detail = chosen.map_or("Free play", |it| it.title).to_string();
                if setup.variant().name != self.lab.variants[0].name {
                    detail = format!("{detail}, {}", setup.variant().name.replace('-', " "));
                }
                let restart = self.dispatch_on_click(|| Msg::Play(PlaybackMsg::Reset));
                let here = Some(scenario.unwrap_or_default());
                (
                    label(self.lab.title, &detail),
                    html! { <Picker lab={self.lab} {here} {restart} /> },
                )
            }
            Subject::Lesson(listed, _) if is_framed() => {
                return html! { <h1 class="frame-title">{ listed.title }</h1> };
            }
            Subject::Lesson(listed, _) => {
                let detail = format!("{}, {} min", self.lab.title, listed.minutes);
                (label(listed.title, &detail), html! { <Picker lab={self.lab} /> })
            }
            Subject::Comparison { title, scenarios, .. } => {
                let chosen = scenarios.iter().find(|(.., is_chosen)| *is_chosen);
                let detail = chosen.map_or(title.clone(), |(name, ..)| format!("{title}: {name}"));
                let items = html! {
                    <>
                        for (name, hash, is_chosen) in scenarios {
                            { Item::new(Icon::Play, *name).current(*is_chosen).link(hash) }
                        }
                        { Item::new(Icon::Reset, "To the start").button(self.dispatch_on_click(|| Msg::Play(PlaybackMsg::ToTime(Default::default())))) }
                    </>
                };
                (label("Side by side", &detail), items)
            }
        };
        html! { <Menu class="picker" button="button" {label}>{ items }</Menu> }
    }

    fn back_button(&self) -> Option<Html> {
        let Subject::Comparison { is_opened_from_lab, .. } = self.subject else { return None };
        Some(match is_opened_from_lab {
            true => html! {
                <button type="button" class="button quiet" onclick={self.dispatch_on_click(|| Msg::Versus(ComparisonMsg::Close))}>
                    { Icon::Back.html() }{ "Back to the lab" }
                </button>
            },
            false => {
                html! { <a class="button quiet" href={format!("#{}", lab_hash(self.lab.id))}>{ format!("To {}", self.lab.title) }</a> }
            }
        })
    }

    fn experiment_items(&self) -> Option<Html> {
        let Subject::Lab { runs, offers_search: searches, .. } = &self.subject else { return None };
        let run = |run: &RunTab| {
            let id = run.id;
            let origin = run
                .origin
                .as_ref()
                .map(|origin| format!("from {} at {}", origin.from.name(), origin.time));
            let item = Item::new(Icon::Play, run.name.clone()).note(origin.unwrap_or_default());
            item.current(run.current)
                .button(self.dispatch_on_click(move || Msg::Edit(Edit::Switch(id))))
        };
        Some(html! {
            <>
                if *searches {
                    { Item::new(Icon::Bolt, "Break it for me").description("Find the smallest fault that does harm").button(self.open_dialog_callback(Dialog::Break)) }
                }
                { Item::new(Icon::Columns, "Compare").description("The same faults, other code or settings").button(self.open_dialog_callback(Dialog::Compare)) }
                { Item::new(Icon::BarChart, "Run many seeds").description("See typical and rare outcomes").button(self.open_dialog_callback(Dialog::Seeds)) }
                if runs.len() > 1 {
                    <p class="eyebrow">{ "Your runs" }</p>
                    <div class="runs">{ for runs.iter().map(run) }</div>
                    { Item::new(Icon::Columns, "Show my runs side by side").button(self.dispatch_on_click(|| Msg::Versus(ComparisonMsg::Runs))) }
                }
            </>
        })
    }

    fn share_items(&self) -> Option<Html> {
        let (link, more) = match self.subject {
            Subject::Lab { .. } => (
                self.dispatch_on_click(|| Msg::Say(NotifyMsg::CopyLink)),
                Item::new(Icon::Code, "Embed, QR code, present, file")
                    .button(self.open_dialog_callback(Dialog::Share)),
            ),
            Subject::Comparison { .. } => (
                self.dispatch_on_click(|| Msg::Versus(ComparisonMsg::CopyLink)),
                Item::new(Icon::Code, "Copy the embed code")
                    .button(self.dispatch_on_click(|| Msg::Versus(ComparisonMsg::CopyFrame))),
            ),
            Subject::Lesson(..) => return None,
        };
        Some(
            html! { <>{ Item::new(Icon::Share, "Copy a link to this moment").button(link) }{ more }</> },
        )
    }

    /// Returns the items that only this kind of page has.
    fn page_specific_items(&self) -> Option<Html> {
        let panel = |icon, word, tab| {
            Item::new(icon, word)
                .button(self.dispatch_on_click(move || Msg::Show(PanelMsg::Tab(tab))))
        };
        match &self.subject {
            Subject::Lab { .. } => None,
            Subject::Lesson(_, items) => Some(items.clone()),
            Subject::Comparison { is_opened_from_lab, .. } => Some(html! {
                <>
                    if *is_opened_from_lab && self.layout == Layout::Phone {
                        { Item::new(Icon::Back, "Back to the lab").button(self.dispatch_on_click(|| Msg::Versus(ComparisonMsg::Close))) }
                    }
                    { panel(Icon::Eye, "State of each run", Tab::Inspector) }
                    { panel(Icon::Question, "Why did this happen?", Tab::Why) }
                </>
            }),
        }
    }

    fn reference_items(&self) -> Html {
        html! {
            <>
                { Item::new(Icon::Bulb, "What the symbols mean").button(self.open_dialog_callback(Dialog::Legend)) }
                { Item::new(Icon::Book, "Glossary").link("/glossary") }
                { Item::new(Icon::Table, "Everything as tables").button(self.open_dialog_callback(Dialog::Table)) }
                { Item::new(Icon::Board, "Notes for teachers").link(&teach_hash(self.lab.id)) }
                { Item::new(Icon::Keyboard, "Keyboard, motion and screen reader").button(self.open_dialog_callback(Dialog::Help)) }
            </>
        }
    }
}
