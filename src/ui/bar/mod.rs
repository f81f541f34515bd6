//! The top bar: the title and the menus. In a small window, items that do not fit move into the main menu.

mod main_menu;
mod picker;

use yew::prelude::{Callback, Html, MouseEvent, Properties, component, html};

use faultline_controller::join_phrases;
use faultline_course::course::lessons_of;
use faultline_kit::catalogue::Listed;
use faultline_kit::{Lab, Setup};
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::route::{course_hash, is_framed, learn_hash, talk_hash, teach_hash};
use crate::settings::Settings;
use crate::state::{Dialog, Layout, Msg, NotifyMsg, PanelMsg, PlaybackMsg, StoryMsg, Tab};
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, Menu, render_logo_link};

pub use main_menu::main_menu;
pub use picker::Picker;

/// The content that the player shows: a lab, a lesson or a comparison.
#[derive(PartialEq)]
pub enum PlayerContent {
    Lab {
        setup: Setup,
        scenario: Option<&'static str>,
        /// Whether the learner has left the lab's story, and can return to it.
        has_left_story: bool,
    },
    /// A lesson, with its own items for the menu.
    Lesson(&'static Listed, Html),
    Comparison {
        title: String,
        /// Title and URL of each scenario, and whether it is the current scenario.
        scenarios: Vec<(&'static str, String, bool)>,
        /// Whether the comparison replays the learner's run, which can be started again.
        is_own_run: bool,
    },
}

/// Properties of [`Bar`].
#[derive(PartialEq, Properties)]
pub struct BarProps {
    pub lab: &'static Lab,
    pub subject: PlayerContent,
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
    // The way back to the story takes the place of the link to the lesson.
    let has_left_story = matches!(props.subject, PlayerContent::Lab { has_left_story: true, .. });
    let has_room = props.layout > Layout::Phone && !has_left_story;
    let is_wide = props.layout == Layout::Wide;
    let lesson = lessons_of(props.lab.id)
        .next()
        .filter(|_| matches!(props.subject, PlayerContent::Lab { .. }));

    let share = props.share_items();
    let moved = [
        lesson
            .filter(|_| !has_room)
            .map(|it| MenuItem::new(Icon::Book, tr!("Lesson")).into_link(&learn_hash(it.id))),
        share.clone().filter(|_| !is_wide),
        props.page_specific_items(),
    ];

    let first = html! { for items in moved.into_iter().flatten() { { items }<hr /> } };
    html! {
        <header class="bar">
            if !(is_framed() && matches!(props.subject, PlayerContent::Lesson(..))) {
                { render_logo_link(format!("#{}", course_hash(props.lab.id))) }
            }
            { props.render_title() }
            <span class="spread" />
            if let Some(lesson) = lesson.filter(|_| has_room) {
                <a class="button quiet" href={format!("#{}", learn_hash(lesson.id))} title={translate(lesson.title)}>
                    { Icon::Book.html() }{ tr!("Lesson") }
                </a>
            }
            if has_left_story {
                <button type="button" class="button quiet to-story" aria-label={tr!("Back to the story")}
                    onclick={props.dispatch_on_click(|| Msg::from(StoryMsg::Explore(false)))}>
                    { Icon::Book.html() }{ tr!("Story") }
                </button>
            }
            { share.filter(|_| is_wide).map(|items| menu(Icon::Share, tr!("Share"), items)) }
            { main_menu(&props.settings, &props.set_settings, first, props.reference_items()) }
            <button type="button" class="button raised look-inside" aria-pressed={props.is_inside_open.to_string()}
                onclick={props.dispatch_on_click(|| Msg::Panel(PanelMsg::ToggleSidePanel))}>
                { Icon::Panel.html() }<span class="word">{ tr!("Look inside") }</span>
            </button>
        </header>
    }
}

impl BarProps {
    fn dispatch_on_click(&self, msg: impl Fn() -> Msg + 'static) -> Callback<MouseEvent> {
        self.dispatch.reform(move |_| msg())
    }

    fn open_dialog_callback(&self, dialog: Dialog) -> Callback<MouseEvent> {
        self.dispatch_on_click(move || Msg::Panel(PanelMsg::SetDialog(Some(dialog))))
    }

    fn render_title(&self) -> Html {
        let label = |title: &str, detail: &str| {
            html! { <><b>{ title.to_string() }</b>{ " " }<span>{ detail.to_string() }</span>{ Icon::Down.html() }</> }
        };
        let (label, items) = match &self.subject {
            PlayerContent::Lab { setup, scenario, .. } => {
                let chosen = scenario.and_then(|id| self.lab.scenario(id));
                let variant = Some(setup.variant().name)
                    .filter(|it| *it != self.lab.variants[0].name)
                    .map(|it| it.replace('-', " "));
                let parts = chosen.map(|it| it.title).into_iter().chain(variant.as_deref());
                let detail = join_phrases(&parts.map(translate).collect::<Vec<_>>());
                let restart = self.dispatch_on_click(|| Msg::from(PlaybackMsg::Reset));
                let current_scenario = Some(scenario.unwrap_or_default());

                (
                    label(translate(self.lab.title), &detail),
                    html! { <Picker lab={self.lab} {current_scenario} {restart} /> },
                )
            }
            PlayerContent::Lesson(listed, _) if is_framed() => {
                return html! { <h1 class="frame-title">{ translate(listed.title) }</h1> };
            }
            PlayerContent::Lesson(listed, _) => {
                let detail = tr!(
                    "{lab}, {minutes} min",
                    lab = translate(self.lab.title),
                    minutes = listed.minutes
                );
                (label(translate(listed.title), &detail), html! { <Picker lab={self.lab} /> })
            }
            PlayerContent::Comparison { title, scenarios, is_own_run } => {
                let chosen = scenarios.iter().find(|(.., is_chosen)| *is_chosen);
                let detail = chosen.map_or(title.clone(), |(name, ..)| {
                    tr!("{label}: {value}", label = title, value = translate(name))
                });
                let items = html! {
                    <>
                        for (name, hash, is_chosen) in scenarios {
                            { MenuItem::new(Icon::Play, translate(name)).with_current(*is_chosen).into_link(hash) }
                        }
                        {
                            MenuItem::new(Icon::Reset, tr!("To the start")).into_button(
                                self.dispatch_on_click(|| Msg::from(PlaybackMsg::ToTime(Default::default())))
                            )
                        }
                        if *is_own_run {
                            {
                                MenuItem::new(Icon::Reset, tr!("Start this run again"))
                                    .into_button(self.dispatch_on_click(|| Msg::from(PlaybackMsg::Reset)))
                            }
                        }
                    </>
                };

                (label(tr!("Side by side"), &detail), items)
            }
        };

        html! { <Menu class="picker" button="button" {label}>{ items }</Menu> }
    }

    fn share_items(&self) -> Option<Html> {
        let (link, more) = match self.subject {
            PlayerContent::Lab { .. } => (
                self.dispatch_on_click(|| Msg::Notify(NotifyMsg::CopyLink)),
                self.lab_share_items(),
            ),
            PlayerContent::Comparison { .. } => (
                self.dispatch_on_click(|| Msg::Notify(NotifyMsg::CopyComparisonLink)),
                MenuItem::new(Icon::Code, tr!("Copy the embed code")).into_button(
                    self.dispatch_on_click(|| Msg::Notify(NotifyMsg::CopyComparisonFrame)),
                ),
            ),
            PlayerContent::Lesson(..) => return None,
        };

        Some(
            html! { <>{ MenuItem::new(Icon::Share, tr!("Copy a link to this moment")).into_button(link) }{ more }</> },
        )
    }

    fn lab_share_items(&self) -> Html {
        let talk = MenuItem::new(Icon::Play, tr!("Present the story"))
            .with_description(tr!("Large text, for a projector and a clicker"))
            .into_link(&talk_hash(self.lab.id));
        let slides = MenuItem::new(Icon::Presentation, tr!("Slides"))
            .with_description(tr!("For PowerPoint, or as a PDF"))
            .into_button(self.open_dialog_callback(Dialog::Slides));
        let more = MenuItem::new(Icon::Code, tr!("Embed, QR code, present, file"))
            .into_button(self.open_dialog_callback(Dialog::Share));
        html! { <>{ talk }{ slides }{ more }</> }
    }

    /// Returns the menu items that are specific to a lesson or a comparison, or `None` for a lab.
    fn page_specific_items(&self) -> Option<Html> {
        let panel = |icon, word, tab| {
            MenuItem::new(icon, word)
                .into_button(self.dispatch_on_click(move || Msg::Panel(PanelMsg::SelectTab(tab))))
        };
        match &self.subject {
            PlayerContent::Lab { .. } => None,
            PlayerContent::Lesson(_, items) => Some(items.clone()),
            PlayerContent::Comparison { .. } => Some(html! {
                <>
                    { panel(Icon::Eye, tr!("State of each run"), Tab::Inspector) }
                    { panel(Icon::Question, tr!("Why did this happen?"), Tab::Why) }
                </>
            }),
        }
    }

    fn reference_items(&self) -> Html {
        let page = match self.lab.id {
            id @ ("system" | "workbench") => id,
            _ => "learning",
        };
        html! {
            <>
                { crate::manual::link(page, "item") }
                {
                    MenuItem::new(Icon::Bulb, tr!("What the symbols mean"))
                        .into_button(self.open_dialog_callback(Dialog::Legend))
                }
                { MenuItem::new(Icon::Book, tr!("Glossary")).into_link("/glossary") }
                {
                    MenuItem::new(Icon::Table, tr!("Everything as tables"))
                        .into_button(self.open_dialog_callback(Dialog::Table))
                }
                // The notes lead to the answer keys, so a lesson decides for itself.
                if !matches!(self.subject, PlayerContent::Lesson(..)) {
                    { MenuItem::new(Icon::Presentation, tr!("Notes for teachers")).into_link(&teach_hash(self.lab.id)) }
                }
                {
                    MenuItem::new(Icon::Keyboard, tr!("Keyboard, motion and screen reader"))
                        .into_button(self.open_dialog_callback(Dialog::Help))
                }
            </>
        }
    }
}
