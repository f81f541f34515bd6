//! The bar at the top: what is played, what can be opened, and the settings.

use yew::prelude::{Callback, Context, Html, MouseEvent, html};

use faultline_kit::catalogue;
use faultline_kit::{Setup, VariantKind};
use faultline_play::RunTab;
use faultline_play::compare::Kind;

use crate::parts::{Icon, icon_button, logo, place_menu, theme_menu};
use crate::piece::{Piece, piece};
use crate::route::{
    compare_hash, course_hash, lab_hash, learn_hash, scenario_hash, setup_hash, teach_hash,
};
use crate::settings::{Settings, Theme};
use crate::shared::Shared;
use crate::state::{Edit, Layout, Msg, Sheet, Show, Tab, Versus};

use super::Player;
use super::versus::Comparing;

/// The bar of a lab. It seldom changes, however often the page is drawn.
#[derive(PartialEq)]
struct Bar {
    setup: Setup,
    scenario: Option<&'static str>,
    runs: Shared<Vec<RunTab>>,
    /// Whether the panels are open, where they have no place of their own.
    panels: Option<bool>,
    /// Whether a run may be searched for that breaks something: not where somebody else sets the tasks.
    breaks: bool,
    settings: Settings,
    set_settings: Callback<Settings>,
    dispatch: Callback<Msg>,
}

impl Player {
    pub fn lab_bar(&self, ctx: &Context<Player>) -> Html {
        let props = ctx.props();
        piece(Bar {
            setup: self.session(0).setup().clone(),
            scenario: self.scenario,
            runs: self.views[0].reading.runs.clone(),
            panels: (self.screen.layout == Layout::Frame).then_some(self.panels.side_open),
            breaks: self.host.is_none(),
            settings: props.settings.clone(),
            set_settings: props.set_settings.clone(),
            dispatch: self.dispatch(0),
        })
    }

    /// The bar over several runs.
    pub fn runs_bar(&self, ctx: &Context<Player>, comparing: &Comparing) -> Html {
        let props = ctx.props();
        let dispatch = self.dispatch(0);
        let panel = |tab| move || Msg::Show(Show::Tab(tab));
        let sheet = |sheet| move || Msg::Show(Show::Open(Some(sheet)));
        html! {
            <header class="bar">
                { home("#/") }
                <span class="compare-title" aria-hidden="true">{ self.title() }</span>
                { self.stories(comparing) }
                <span class="spread" />
                { opener(&dispatch, Icon::Eye, "Inspector", panel(Tab::Inspector)) }
                { opener(&dispatch, Icon::Bolt, "Why did this happen?", panel(Tab::Why)) }
                { opener(&dispatch, Icon::Table, "Tables", sheet(Sheet::Table)) }
                { copier(&dispatch, "Copy link", "Copy link to this comparison", Icon::Copy, || Versus::CopyLink) }
                { copier(&dispatch, "Copy frame", "Copy frame with this comparison, for another page", Icon::Out, || Versus::CopyFrame) }
                { themes(&props.settings, &props.set_settings) }
                { opener(&dispatch, Icon::Question, "Keys and help", sheet(Sheet::Help)) }
                { self.way_back(comparing) }
            </header>
        }
    }

    /// The prepared scripts of a pair of labs.
    fn stories(&self, comparing: &Comparing) -> Html {
        let Kind::Labs(pair) = self.runs.kind else { return html! {} };
        let place = |id: &str| compare_hash(pair.id, &[("story".to_string(), id.to_string())]);
        let stories = pair.stories.iter().map(|story| (place(story.id), story.title)).collect();
        place_menu("Story", stories, &comparing.request.story.map(place).unwrap_or_default())
    }

    fn way_back(&self, comparing: &Comparing) -> Html {
        if self.below.is_some() {
            let onclick = self.dispatch(0).reform(|_: MouseEvent| Msg::Versus(Versus::Close));
            return html! {
                <button type="button" class="button" {onclick}>{ Icon::Back.html() }{ "Back to the lab" }</button>
            };
        }
        let Some(part) = comparing.request.parts.first() else { return html! {} };
        let lab = part.script.setup.lab();
        html! {
            <a class="button" href={format!("#{}", lab_hash(lab.id))}>{ format!("To {}", lab.title) }</a>
        }
    }
}

impl Piece for Bar {
    fn html(&self) -> Html {
        let open = |sheet: Sheet, icon: Icon, name: &'static str| {
            opener(&self.dispatch, icon, name, move || Msg::Show(Show::Open(Some(sheet))))
        };
        html! {
            <header class="bar">
                { home(&format!("#{}", course_hash(self.setup.lab().id))) }
                { self.lab_menu() }
                { self.scenario_menu() }
                { self.lesson() }
                { self.setup_button() }
                if self.setup.lab().program.is_some() { { self.program_button() } }
                if let Some((name, place)) = printed_or_corrected(&self.setup) {
                    <a class="button small other-variant" href={format!("#{place}")} title="The same settings with the other code">{ name }</a>
                }
                { open(Sheet::Compare, Icon::Twice, "Compare with…") }
                if self.breaks { { self.break_button() } }
                if self.runs.len() > 1 { { self.run_buttons() } }
                <span class="spread" />
                { self.panels.map(|open| self.panels_button(open)) }
                { open(Sheet::Seeds, Icon::Spread, "Run many seeds") }
                { open(Sheet::Share, Icon::Out, "Share") }
                { open(Sheet::Table, Icon::Table, "Tables") }
                { themes(&self.settings, &self.set_settings) }
                { open(Sheet::Help, Icon::Question, "Keys and help") }
            </header>
        }
    }
}

impl Bar {
    fn panels_button(&self, open: bool) -> Html {
        let onclick = self.dispatch.reform(|_: MouseEvent| Msg::Show(Show::ToggleSide));
        html! {
            <button type="button" class="button small" aria-expanded={open.to_string()} {onclick}>
                { "Panels" }
            </button>
        }
    }

    fn break_button(&self) -> Html {
        let open = |_: MouseEvent| Msg::Show(Show::Open(Some(Sheet::Break)));
        let onclick = self.dispatch.reform(open);
        html! {
            <button type="button" class="button quiet" {onclick} aria-label="Break it for me…"
                title="Search for a run in which something breaks">
                { Icon::Bolt.html() }<span class="setup-words">{ "Break it for me…" }</span>
            </button>
        }
    }

    fn program_button(&self) -> Html {
        let open = |_: MouseEvent| Msg::Show(Show::Open(Some(Sheet::Program)));
        let onclick = self.dispatch.reform(open);
        html! {
            <button type="button" class="button main small" {onclick} title="Read and change what the nodes run">
                { "Program" }
            </button>
        }
    }

    fn lab_menu(&self) -> Html {
        let labs = catalogue::listing().iter().map(|lab| (lab_hash(lab.id), lab.title)).collect();
        place_menu("Lab", labs, &lab_hash(self.setup.lab().id))
    }

    fn scenario_menu(&self) -> Html {
        let lab = self.setup.lab();
        if lab.scenarios.is_empty() {
            return html! {};
        }
        let mut places = vec![(lab_hash(lab.id), "Free play")];
        places.extend(lab.scenarios.iter().map(|one| (scenario_hash(lab, one), one.title)));
        let chosen = self.scenario.and_then(|id| lab.scenario(id));
        let here = chosen.map_or_else(|| lab_hash(lab.id), |chosen| scenario_hash(lab, chosen));
        place_menu("Scenario", places, &here)
    }

    /// The ways to the lab's lesson, if it has one, and to the notes for teachers.
    fn lesson(&self) -> Html {
        let way = |place: String, icon: Icon, name: String| {
            html! {
                <a class="button quiet icon-button" href={format!("#{place}")} title={name.clone()}>
                    { icon.html() }<span class="unseen">{ name }</span>
                </a>
            }
        };
        let lesson = catalogue::lessons().iter().find(|lesson| lesson.lab == self.setup.lab().id);
        html! {
            <>
                if let Some(lesson) = lesson {
                    { way(learn_hash(lesson.id), Icon::Flag, format!("Lesson: {}", lesson.title)) }
                }
                { way(teach_hash(self.setup.lab().id), Icon::Person, "Notes for teachers".into()) }
            </>
        }
    }

    fn setup_button(&self) -> Html {
        let open = |_: MouseEvent| Msg::Show(Show::Open(Some(Sheet::Setup)));
        let onclick = self.dispatch.reform(open);
        let variant = self.setup.variant().name.replace('-', " ");
        html! {
            <button type="button" class="button quiet setup" {onclick} aria-label={format!("Settings: {variant}, seed {}", self.setup.seed)}>
                { Icon::Sliders.html() }
                <span class="setup-words">{ variant }<span class="soft number">{ format!(" · seed {}", self.setup.seed) }</span></span>
            </button>
        }
    }

    /// Shows one run or another, once there are several.
    fn run_buttons(&self) -> Html {
        let compare = self.dispatch.reform(|_: MouseEvent| Msg::Versus(Versus::Runs));
        let button = |run: &RunTab| {
            let id = run.id;
            let onclick = self.dispatch.reform(move |_: MouseEvent| Msg::Edit(Edit::Switch(id)));
            let title = match &run.origin {
                Some(origin) => {
                    format!("left {} at {}: {}", origin.from.name(), origin.time, origin.what)
                }
                None => "the first run".to_string(),
            };
            html! {
                <button key={run.name.clone()} type="button" class="button small run" {onclick} {title}
                    aria-pressed={run.current.to_string()}>{ &run.name }</button>
            }
        };
        html! {
            <div class="runs" role="group" aria-label="Runs">
                <>{ for self.runs.iter().map(button) }</>
                <button type="button" class="button small main" onclick={compare} aria-label="Compare runs">
                    { "Compare" }<span class="runs-word">{ " runs" }</span>
                </button>
            </div>
        }
    }
}

/// The course's own code with the same settings; or the corrected code, if another one runs.
fn printed_or_corrected(setup: &Setup) -> Option<(&'static str, String)> {
    let variants = setup.lab().variants;
    let printed = variants.iter().find(|variant| variant.kind == VariantKind::AsPrinted)?;
    let (name, variant) = match setup.variant().kind {
        VariantKind::Corrected => ("As printed", printed),
        VariantKind::AsPrinted | VariantKind::Mutation => ("Corrected", &variants[0]),
    };
    let mut other = setup.clone();
    other.set_variant(variant.name).ok()?;
    Some((name, setup_hash(&other)))
}

/// The way to the front page, or to a place on it.
fn home(place: &str) -> Html {
    html! {
        <a class="home" href={place.to_string()} aria-label="Faultline: all labs">
            { logo() }<span class="home-word">{ "Faultline" }</span>
        </a>
    }
}

fn themes(settings: &Settings, set_settings: &Callback<Settings>) -> Html {
    let (theme, settings) = (settings.theme, settings.clone());
    let set = set_settings.reform(move |theme: Theme| Settings { theme, ..settings.clone() });
    theme_menu(theme, set)
}

fn opener(
    dispatch: &Callback<Msg>,
    icon: Icon,
    name: &'static str,
    msg: impl Fn() -> Msg + 'static,
) -> Html {
    let onclick = dispatch.reform(move |_: MouseEvent| msg());
    icon_button("button square quiet", icon, name, onclick)
}

fn copier(
    dispatch: &Callback<Msg>,
    word: &'static str,
    name: &'static str,
    icon: Icon,
    msg: fn() -> Versus,
) -> Html {
    let onclick = dispatch.reform(move |_: MouseEvent| Msg::Versus(msg()));
    html! {
        <button type="button" class="button quiet" {onclick} aria-label={name} title={name}>
            { icon.html() }<span class="word">{ word }</span>
        </button>
    }
}
