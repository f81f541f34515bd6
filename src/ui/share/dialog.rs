//! The share dialog: its tabs, and the choice of what to share.

mod embed_tab;

use faultline_play::share::embed::options::{Action, Part, Theme};
use faultline_play::share::embed::{Embed, Ui};
use faultline_play::share::link::{Link, Look};
use faultline_sim::language::translate;
use faultline_sim::{msg, tr};
use yew::prelude::{Component, Context, Event, Html, MouseEvent, Properties, html};

use super::widgets::{
    copy_button, length_notice, qr_code, qr_code_or_text, render_readonly_text, with_url,
};
use super::{ShareData, file, public_share_url, share_url};
use crate::state::Copied;
use crate::{browser, state};
use embed_tab::theme_label;

/// Default height of a frame, in pixels.
const DEFAULT_FRAME_HEIGHT: u32 = 600;

pub(super) fn draw(share: ShareData) -> Html {
    html! { <ShareDialog {share} /> }
}

#[derive(Properties, PartialEq)]
struct ShareDialogProps {
    share: ShareData,
}

/// How much of the run a link includes.
#[derive(Clone, Copy, PartialEq)]
enum LinkTarget {
    CurrentMoment,
    WithActions,
    WithoutActions,
    SetupOnly,
}

impl LinkTarget {
    const ALL: [(LinkTarget, &'static str); 4] = [
        (
            LinkTarget::CurrentMoment,
            msg!("This moment: the run with all actions, opened at the current time"),
        ),
        (LinkTarget::WithActions, msg!("With my actions: the same run, opened at the start")),
        (LinkTarget::WithoutActions, msg!("From the start: the scenario without my actions")),
        (LinkTarget::SetupOnly, msg!("Empty: the same settings, without any actions")),
    ];

    fn link(self, share: &ShareData) -> Link {
        match self {
            LinkTarget::CurrentMoment => share.moment_link.clone(),
            LinkTarget::WithActions => share.full_link.clone(),
            LinkTarget::WithoutActions => share.initial_link.clone(),
            LinkTarget::SetupOnly => Link::new(share.setup.clone()),
        }
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Tab {
    Link,
    Embed,
    Qr,
    Present,
    File,
}

impl Tab {
    fn all() -> [(Tab, &'static str); 5] {
        [
            (Tab::Link, tr!("web address" => "Link")),
            (Tab::Embed, tr!("Embed")),
            (Tab::Qr, tr!("QR code")),
            (Tab::Present, tr!("verb" => "Present")),
            (Tab::File, tr!("File")),
        ]
    }
}

/// The dialog and its current choices.
struct ShareDialog {
    tab: Tab,
    target: LinkTarget,
    /// Which display options the link includes, in the order of [`display_option_labels`].
    includes_option: [bool; 3],
    embed: Embed,
    /// The platform to embed the frame in, as an index into `SNIPPETS` followed by `GENERATORS`.
    snippet_index: usize,
    /// Whether the frame or code block shows a small figure instead of the lab.
    is_figure: bool,
    /// The frame's height, as typed.
    height: String,
    /// Title of the packaged exercise, if the user has entered a title. Otherwise the run's title is used.
    title: Option<String>,
    task: String,
}

enum ShareMsg {
    ShowTab(Tab),
    SetTarget(LinkTarget),
    IncludeOption(usize, bool),
    Ui(usize),
    Theme(usize),
    TogglePanel(usize, bool),
    ToggleAction(usize, bool),
    Lock(bool),
    SetPlatform(usize),
    Figure(bool),
    Height(String),
    Title(String),
    Task(String),
}

impl Component for ShareDialog {
    type Message = ShareMsg;
    type Properties = ShareDialogProps;

    fn create(_ctx: &Context<ShareDialog>) -> ShareDialog {
        ShareDialog {
            tab: Tab::Link,
            target: LinkTarget::CurrentMoment,
            includes_option: [false; 3],
            embed: Embed::default(),
            snippet_index: 0,
            is_figure: false,
            height: DEFAULT_FRAME_HEIGHT.to_string(),
            title: None,
            task: String::new(),
        }
    }

    fn update(&mut self, ctx: &Context<ShareDialog>, msg: ShareMsg) -> bool {
        match msg {
            ShareMsg::ShowTab(tab) => {
                // A talk begins at the start of its run, or at the story's stop.
                let is_at_stop = ctx.props().share.moment_link.stop().is_some();
                if tab == Tab::Present && self.target == LinkTarget::CurrentMoment && !is_at_stop {
                    self.target = LinkTarget::WithActions;
                }
                self.tab = tab;
            }
            ShareMsg::SetTarget(what) => self.target = what,
            ShareMsg::IncludeOption(index, on) => self.includes_option[index] = on,
            ShareMsg::Ui(index) => {
                let usual = Embed::of(Ui::ALL[index].0);
                self.embed = Embed {
                    ui: usual.ui,
                    panels: usual.panels,
                    controls: usual.controls,
                    ..self.embed.clone()
                };
            }
            ShareMsg::Theme(index) => self.embed.theme = Theme::ALL[index].0,
            ShareMsg::TogglePanel(index, on) => {
                set_membership(&mut self.embed.panels, Part::ALL, index, on)
            }
            ShareMsg::ToggleAction(index, on) => {
                set_membership(&mut self.embed.actions, Action::ALL, index, on)
            }
            ShareMsg::Lock(on) => self.embed.lock = on,
            ShareMsg::SetPlatform(index) => self.snippet_index = index,
            ShareMsg::Figure(on) => self.is_figure = on,
            ShareMsg::Height(height) => self.height = height,
            ShareMsg::Title(title) => self.title = Some(title).filter(|title| !title.is_empty()),
            ShareMsg::Task(task) => self.task = task,
        }
        true
    }

    fn view(&self, ctx: &Context<ShareDialog>) -> Html {
        let share = &ctx.props().share;
        html! {
            <div class="share stack">
                <div class="tab-list" role="tablist" aria-label={tr!("Ways to share")}>
                    { for Tab::all().into_iter().map(|(tab, word)| {
                        let onclick = ctx.link().callback(move |_: MouseEvent| ShareMsg::ShowTab(tab));
                        html! {
                            <button
                                type="button"
                                role="tab"
                                class="tab"
                                aria-selected={(tab == self.tab).to_string()}
                                {onclick}
                            >
                                { word }
                            </button>
                        }
                    }) }
                </div>
                if self.tab == Tab::Link {
                    { self.render_link_tab(share) }
                }
                if self.tab != Tab::File {
                    { self.target_choice(ctx) }
                }
                if !matches!(self.tab, Tab::File | Tab::Present) {
                    { self.display_option_checkboxes(ctx, &share.display_options) }
                }
                { match self.tab {
                    Tab::Link => html! {},
                    Tab::Embed => self.render_embed_tab(ctx, share),
                    Tab::Qr => self.render_qr_tab(share),
                    Tab::Present => self.presenter_view(share),
                    Tab::File => file::render_file_tab(share),
                } }
            </div>
        }
    }
}

/// Adds `all[index]` to `list` if `on` is true, and removes it otherwise. `list` keeps the same order as `all`.
fn set_membership<T: Copy + PartialEq>(
    list: &mut Vec<T>,
    all: &[(T, &str)],
    index: usize,
    on: bool,
) {
    let value = all[index].0;
    let wanted = |other: &T| if *other == value { on } else { list.contains(other) };
    let kept: Vec<T> = all.iter().map(|(value, _)| *value).filter(wanted).collect();
    *list = kept;
}

impl ShareDialog {
    fn target_choice(&self, ctx: &Context<ShareDialog>) -> Html {
        html! {
            <fieldset class="stack">
                <legend>{ tr!("What to share") }</legend>
                <>{ for LinkTarget::ALL.into_iter().map(|(what, words)| {
                    let onchange = ctx.link().callback(move |_: Event| ShareMsg::SetTarget(what));
                    html! {
                        <label class="check">
                            <input type="radio" name="what" checked={what == self.target} {onchange} />
                            { translate(words) }
                        </label>
                    }
                }) }</>
            </fieldset>
        }
    }

    /// Renders a checkbox for each display option that the link can include.
    fn display_option_checkboxes(&self, ctx: &Context<ShareDialog>, look: &Look) -> Html {
        // Omit the theme checkbox on the Embed tab, because an embedded frame has its own theme option.
        let there = |index: &usize| *index != THEME_OPTION_INDEX || self.tab != Tab::Embed;
        let parts =
            display_option_labels(look).into_iter().enumerate().filter(|(index, _)| there(index));
        html! {
            <fieldset class="row">
                <legend>{ tr!("Keep the current view") }</legend>
                <>{ for parts.filter_map(|(index, words)| Some((index, words?))).map(|(index, words)| {
                    let onchange = ctx.link().callback(
                        move |event: Event| ShareMsg::IncludeOption(index, browser::is_checked(&event))
                    );
                    html! {
                        <label class="check">
                            <input type="checkbox" checked={self.includes_option[index]} {onchange} />{ words }
                        </label>
                    }
                }) }</>
            </fieldset>
        }
    }

    /// Returns the link to the chosen target, with the chosen display options.
    fn chosen_link(&self, share: &ShareData) -> Link {
        let [theme, speed, view] = self.includes_option;
        let Look { theme: colours, speed: tempo, view: panel } = share.display_options.clone();
        let look = Look {
            theme: colours.filter(|_| theme && self.tab != Tab::Embed),
            speed: if speed { tempo } else { None },
            view: if view { panel } else { None },
        };
        Link { look, ..self.target.link(share) }
    }

    fn render_link_tab(&self, share: &ShareData) -> Html {
        with_url(share_url(&self.chosen_link(share)), |url| {
            html! {
                <>
                    <div class="row">{ copy_button(share, url.clone(), Copied::Link) }{ length_notice(&url) }</div>
                    { render_readonly_text(tr!("web address" => "Link"), &url) }
                </>
            }
        })
    }

    fn render_qr_tab(&self, share: &ShareData) -> Html {
        with_url(public_share_url(&self.chosen_link(share)), |url| match qr_code(&url) {
            Some(code) => html! { <>{ code }{ length_notice(&url) }</> },
            None => html! {
                <p role="status">
                    { tr!(
                        "This link is too long for a QR code. Share only the scenario or the settings, or save a file."
                    ) }
                </p>
            },
        })
    }

    /// Renders a link for the presenter and a QR code for the audience.
    fn presenter_view(&self, share: &ShareData) -> Html {
        let link = self.target.link(share);
        let run = public_share_url(&link);
        let theme = Some("projector".to_string());
        let talk = Link { look: Look { theme, ..share.display_options.clone() }, ..link };
        let url = share_url(&talk);
        let href = url.clone().unwrap_or_else(|_| format!("#{}", talk.share_route()));

        html! {
            <>
                <p>
                    { tr!("The link opens this run paused, with large text. The right arrow key or a clicker goes to the next caption or moment, and B blanks the screen.") }
                </p>
                { with_url(url.clone(), |url| render_readonly_text(tr!("web address" => "Link"), &url)) }
                <div class="row">
                    if let Ok(url) = url { { copy_button(share, url, Copied::Link) } }
                    <a class="button" {href} target="_blank" rel="noopener">{ tr!("Open it") }</a>
                </div>
                if run.is_ok() {
                    <details class="wall">
                        <summary>{ tr!("Full-screen QR code") }</summary>
                        { qr_code_or_text(run) }
                    </details>
                }
            </>
        }
    }
}

/// Index of the theme in the result of [`display_option_labels`].
const THEME_OPTION_INDEX: usize = 0;

/// Returns a label for each display option that is set.
fn display_option_labels(look: &Look) -> [Option<String>; 3] {
    let named = |id: &String| Theme::ALL.iter().find(|(_, word)| word == id);
    [
        look.theme
            .as_ref()
            .and_then(named)
            .map(|(theme, _)| tr!("Colours: {theme}", theme = theme_label(*theme))),
        look.speed.map(|speed| tr!("Speed: {speed} per second")),
        state::Tab::ALL
            .into_iter()
            .find(|tab| look.view.as_deref() == Some(tab.id()))
            .map(|tab| tr!("Panel: {panel}", panel = tab.label())),
    ]
}
