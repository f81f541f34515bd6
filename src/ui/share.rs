//! The share dialog: exports a run as a link, an embedded frame, a QR code or a file.

mod file;
mod png;
mod slides;

use web_sys::File;
use yew::prelude::{
    Callback, Component, Context, Event, Html, InputEvent, MouseEvent, Properties, html,
};

use faultline_draw::qr;
use faultline_draw::slides::{Slide, caption_series, has_captions, series};
use faultline_play::Session;
use faultline_play::embed::generators::{GENERATORS, block_text};
use faultline_play::embed::options::{Action, Part, Theme};
use faultline_play::embed::package::Lessons;
use faultline_play::embed::{Embed, Frame, SNIPPETS, Ui};
use faultline_play::link::{HASH_MAX, Link, Look};
use faultline_play::script::values;
use faultline_sim::{StepIndex, Time};

use super::browser;
use super::chunk::chunk;
use super::state::{self, Export, Msg, NotifyMsg};

/// URLs shorter than this many characters work everywhere.
const SHORT_URL_CHARS: usize = 500;

/// Default height of a frame, in pixels.
const DEFAULT_FRAME_HEIGHT: u32 = 600;

chunk! {
    pub SHARE: ShareChunk = ShareChunk { draw, export, import: file::open_imported, route: Link::share_route, share_url, print_view, qr_code: qr_code_or_text, save_lessons: file::save_lessons }, in share
}

/// Entry points of the chunk that exports and imports runs.
#[derive(Clone, Copy)]
pub struct ShareChunk {
    /// Renders the dialog.
    pub draw: fn(ShareData) -> Html,
    /// Answers an export request from a run.
    pub export: fn(&mut Session, Export),
    /// Opens an imported run. On failure, passes an error message to the callback.
    pub import: fn(Imported, Callback<String>),
    /// Returns the shortest route for a link.
    pub route: fn(&Link) -> String,
    /// Returns the absolute URL to share for a link.
    pub share_url: fn(&Link) -> String,
    /// Renders a link as a QR code for printing.
    pub print_view: fn(&Link) -> Html,
    /// Renders a URL as a QR code, or as text if it is too long.
    pub qr_code: fn(&str) -> Html,
    /// Saves a package of lessons. On failure, passes an error message to the callback.
    pub save_lessons: fn(Lessons, Callback<String>),
}

/// Data that the user has dropped, pasted or chosen: a script, a run as JSON lines, or a link.
pub enum Imported {
    File(File),
    Text(String),
}

/// The share dialog's input.
#[derive(Clone, PartialEq)]
pub struct ShareData {
    /// A link to the whole run, with its past and future actions and its expectations.
    pub full_link: Link,
    /// The current display options that differ from the defaults.
    pub display_options: Look,
    /// The run's current position.
    pub position: StepIndex,
    /// The time range that the diagram shows.
    pub window: (Time, Time),
    /// A link to the run without the user's actions.
    pub initial_link: Link,
    /// The titles of the lab and the scenario.
    pub title: String,
    pub dispatch: Callback<Msg>,
}

fn draw(share: ShareData) -> Html {
    html! { <ShareDialog {share} /> }
}

/// Returns the run's script. A recording has no `say` lines, so the followed script is used if it has some.
fn script_for_slides(session: &Session) -> faultline_play::Script {
    let followed = session.followed().filter(|it| session.is_untouched() && has_captions(it));
    followed.cloned().unwrap_or_else(|| session.shared())
}

fn export(session: &mut Session, request: Export) {
    match request {
        Export::File(file) => file::save_run(session, &file),
        Export::Slide(reply) => reply.emit(Slide::now(session)),
        Export::Slides(moments, reply) => {
            reply.emit(series(&script_for_slides(session), moments).map_err(|why| why.to_string()));
        }
        Export::CaptionSlides(reply) => {
            reply.emit(match caption_series(&script_for_slides(session)) {
                Ok((_, 0)) => Err("this run has no captions: add `say` lines to its script".into()),
                found => found.map_err(|why| why.to_string()),
            })
        }
        Export::Url(_) if session.is_untouched() => {}
        Export::Url(reply) => {
            let here = Link::of_script(&session.shared(), Some(session.position()));
            reply.emit(browser::absolute_url(&here.share_route()));
        }
    }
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
            "This moment: the run with all actions, opened at the current time",
        ),
        (LinkTarget::WithActions, "With my actions: the same run, opened at the start"),
        (LinkTarget::WithoutActions, "From the start: the scenario without my actions"),
        (LinkTarget::SetupOnly, "Empty: the same settings, without any actions"),
    ];

    fn link(self, share: &ShareData) -> Link {
        match self {
            LinkTarget::CurrentMoment => {
                Link { at: Some(share.position), ..share.full_link.clone() }
            }
            LinkTarget::WithActions => share.full_link.clone(),
            LinkTarget::WithoutActions => share.initial_link.clone(),
            LinkTarget::SetupOnly => Link::new(share.full_link.setup.clone()),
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
    const ALL: [(Tab, &'static str); 5] = [
        (Tab::Link, "Link"),
        (Tab::Embed, "Embed"),
        (Tab::Qr, "QR code"),
        (Tab::Present, "Present"),
        (Tab::File, "File"),
    ];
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
    /// Whether a code block shows a small figure instead of the lab.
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

    fn update(&mut self, _ctx: &Context<ShareDialog>, msg: ShareMsg) -> bool {
        match msg {
            ShareMsg::ShowTab(tab) => self.tab = tab,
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
                <div class="tab-list" role="tablist" aria-label="Ways to share">
                    { for Tab::ALL.into_iter().map(|(tab, word)| {
                        let onclick = ctx.link().callback(move |_: MouseEvent| ShareMsg::ShowTab(tab));
                        html! {
                            <button type="button" role="tab" class="tab" aria-selected={(tab == self.tab).to_string()} {onclick}>{ word }</button>
                        }
                    }) }
                </div>
                if self.tab == Tab::Link {
                    { self.render_link_tab(share) }
                }
                if self.tab != Tab::File {
                    { self.target_choice(ctx) }
                }
                if !matches!(self.tab, Tab::File | Tab::Present) { { self.display_option_checkboxes(ctx, &share.display_options) } }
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

/// Returns the URL to share. On the full site it points to the lab's landing page, which provides a link preview and
/// redirects to the run. Elsewhere the URL points to the current page.
fn share_url(link: &Link) -> String {
    let route = link.share_route();
    if !browser::is_full_site() {
        return browser::absolute_url(&route);
    }
    let (lab, run) = route.split_once('?').unwrap_or((&route, ""));
    let run = if run.is_empty() { String::new() } else { format!("#{run}") };
    browser::resolve_url(&format!("{}/{run}", lab.trim_start_matches('/')))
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
                <legend>{ "What to share" }</legend>
                <>{ for LinkTarget::ALL.into_iter().map(|(what, words)| {
                    let onchange = ctx.link().callback(move |_: Event| ShareMsg::SetTarget(what));
                    html! {
                        <label class="check">
                            <input type="radio" name="what" checked={what == self.target} {onchange} />{ words }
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
                <legend>{ "Keep the current view" }</legend>
                <>{ for parts.filter_map(|(index, words)| Some((index, words?))).map(|(index, words)| {
                    let onchange = ctx.link().callback(move |event: Event| ShareMsg::IncludeOption(index, browser::is_checked(&event)));
                    html! {
                        <label class="check"><input type="checkbox" checked={self.includes_option[index]} {onchange} />{ words }</label>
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
            speed: tempo.filter(|_| speed),
            view: panel.filter(|_| view),
        };
        Link { look, ..self.target.link(share) }
    }

    fn render_link_tab(&self, share: &ShareData) -> Html {
        let url = share_url(&self.chosen_link(share));
        html! {
            <>
                <div class="row">{ copy_button(share, url.clone(), "The link") }{ length_notice(&url) }</div>
                { render_readonly_text("Link", &url) }
            </>
        }
    }

    fn render_qr_tab(&self, share: &ShareData) -> Html {
        let url = share_url(&self.chosen_link(share));
        match qr_code(&url) {
            Some(code) => html! { <>{ code }{ length_notice(&url) }</> },
            None => html! {
                <p role="status">{ "This link is too long for a QR code. Share only the scenario or the settings, or save a file." }</p>
            },
        }
    }

    /// Renders a link for the presenter and a QR code for the audience.
    fn presenter_view(&self, share: &ShareData) -> Html {
        let link = self.target.link(share);
        let (run, theme) = (share_url(&link), Some("projector".to_string()));
        let url =
            share_url(&Link { look: Look { theme, ..share.display_options.clone() }, ..link });
        html! {
            <>
                <p>{ "Large text for a projector, with the current speed and panel. A presenter remote steps from change to change." }</p>
                { render_readonly_text("Link", &url) }
                <div class="row">
                    { copy_button(share, url.clone(), "The link") }
                    <a class="button" href={url} target="_blank" rel="noopener">{ "Open it" }</a>
                </div>
                <details class="wall">
                    <summary>{ "Full-screen QR code" }</summary>
                    { qr_code_or_text(&run) }
                </details>
            </>
        }
    }

    fn render_embed_tab(&self, ctx: &Context<ShareDialog>, share: &ShareData) -> Html {
        let link = self.chosen_link(share);
        let mut hash = format!("/embed{}", link.share_route());
        for (name, value) in self.embed.query() {
            hash.push_str(&format!("&{name}={}", browser::percent_encode(&value)));
        }
        let generator =
            self.snippet_index.checked_sub(SNIPPETS.len()).map(|index| &GENERATORS[index]);
        let (url, how, code, copied) = match generator {
            Some(generator) => {
                let text = block_text(&link, &self.embed, self.is_figure);
                let route = format!("/embed/block?text={}%0A", browser::percent_encode(&text));
                (browser::absolute_url(&route), generator.how, generator.wrap(&text), "The code")
            }
            None => {
                let (url, snippet) = (browser::absolute_url(&hash), &SNIPPETS[self.snippet_index]);
                let frame =
                    Frame { url: url.clone(), title: share.title.clone(), height: self.height() };
                (url, snippet.how, (snippet.write)(&frame), "The frame")
            }
        };
        let figure =
            ctx.link().callback(|event: Event| ShareMsg::Figure(browser::is_checked(&event)));
        let height = ctx
            .link()
            .callback(|event: InputEvent| ShareMsg::Height(browser::target_value(&event)));
        let lock = ctx.link().callback(|event: Event| ShareMsg::Lock(browser::is_checked(&event)));
        html! {
            <>
                <div class="share-options">
                    { render_select(ctx, "How much of the page", (Ui::ALL, ui_label), self.embed.ui, ShareMsg::Ui) }
                    { render_select(ctx, "Colours", (Theme::ALL, theme_label), self.embed.theme, ShareMsg::Theme) }
                    <label class="field"><span>{ "Height in pixels" }</span>
                        <input type="text" inputmode="numeric" class="number" value={self.height.clone()} oninput={height} />
                    </label>
                </div>
                { checkboxes(ctx, "Parts", (Part::ALL, part_label), &self.embed.panels, ShareMsg::TogglePanel) }
                { checkboxes(ctx, "Allowed actions", (Action::ALL, action_label), &self.embed.actions, ShareMsg::ToggleAction) }
                <label class="check">
                    <input type="checkbox" checked={self.embed.lock} onchange={lock} />{ "View only" }
                </label>
                { self.platform_menu(ctx) }
                <p class="soft small">{ how }</p>
                if let Some(generator) = generator {
                    <label class="check">
                        <input type="checkbox" checked={self.is_figure} onchange={figure} />{ "Only the picture, in a loop" }
                    </label>
                    { render_readonly_text("Set-up", &generator.setup(&browser::resolve_url("embed.js"))) }
                }
                { render_readonly_text("Code to paste", &code) }
                if generator.is_none() { { length_notice(&url) } }
                <div class="row">{ copy_button(share, code, copied) }</div>
                { self.render_exercise_form(ctx, share, link, hash) }
                <iframe class="share-preview" title="Preview" src={url} loading="lazy" />
            </>
        }
    }

    /// Returns the frame's height in pixels: the typed value, clamped to the allowed range.
    fn height(&self) -> u32 {
        let typed = values::whole(&self.height).ok().and_then(|height| u32::try_from(height).ok());
        typed.unwrap_or(DEFAULT_FRAME_HEIGHT).clamp(480, 2_000)
    }

    /// Renders the form that exports the frame as a course package, with a title and a task.
    fn render_exercise_form(
        &self,
        ctx: &Context<ShareDialog>,
        share: &ShareData,
        link: Link,
        hash: String,
    ) -> Html {
        let title = self.title.clone().unwrap_or_else(|| share.title.clone());
        let task = self.task.clone();
        let set_title =
            ctx.link().callback(|event: InputEvent| ShareMsg::Title(browser::target_value(&event)));
        let set_task =
            ctx.link().callback(|event: InputEvent| ShareMsg::Task(browser::target_value(&event)));
        html! {
            <fieldset class="stack">
                <legend>{ "In a course" }</legend>
                <label class="field"><span>{ "Title" }</span>
                    <input placeholder={share.title.clone()} value={self.title.clone()} oninput={set_title} />
                </label>
                <label class="field"><span>{ "Task for the learner" }</span>
                    <input value={task.clone()} oninput={set_task} />
                </label>
                <div class="row">{ file::render_package_button(share, file::Exercise { title, task, link, hash }) }</div>
            </fieldset>
        }
    }

    fn platform_menu(&self, ctx: &Context<ShareDialog>) -> Html {
        let onchange = ctx.link().callback(|event: Event| {
            ShareMsg::SetPlatform(browser::target_value(&event).parse().unwrap_or_default())
        });
        let names = SNIPPETS.iter().map(|it| it.place).chain(GENERATORS.iter().map(|it| it.name));
        html! {
            <label class="field"><span>{ "Paste into" }</span>
                <select {onchange}>
                    { for names.enumerate().map(|(index, name)| html! {
                        <option value={index.to_string()} selected={index == self.snippet_index}>{ name }</option>
                    }) }
                </select>
            </label>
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
            .map(|(theme, _)| format!("Colours: {}", theme_label(*theme))),
        look.speed.map(|speed| format!("Speed: {speed} per second")),
        state::Tab::ALL
            .into_iter()
            .find(|tab| look.view.as_deref() == Some(tab.id()))
            .map(|tab| format!("Panel: {}", tab.label())),
    ]
}

/// An option's values with their URL keywords, and the function that returns their labels.
type LabelledChoices<T> = (&'static [(T, &'static str)], fn(T) -> &'static str);

// The following functions give the dialog's label for each URL keyword.

fn ui_label(ui: Ui) -> &'static str {
    match ui {
        Ui::Std => "Standard",
        Ui::Full => "Everything",
        Ui::Min => "Stage and controls",
        Ui::None => "Stage only",
    }
}

fn theme_label(theme: Theme) -> &'static str {
    match theme {
        Theme::Auto => "System default",
        Theme::Light => "Light",
        Theme::Dark => "Dark",
        Theme::Projector => "Projector",
        Theme::Contrast => "High contrast",
    }
}

fn part_label(part: Part) -> &'static str {
    match part {
        Part::Stage => "Stage",
        Part::Space => "Message diagram",
        Part::Strip => "Fault chain",
        Part::Rules => "Rules",
        Part::State => "State",
        Part::Log => "Events",
        Part::Metrics => "Charts",
    }
}

fn action_label(action: Action) -> &'static str {
    match action {
        Action::Kill => "Nodes",
        Action::Cut => "Links",
        Action::Partition => "Partitions",
        Action::Message => "Messages and timers",
        Action::Load => "Requests and parameters",
    }
}

fn render_select<T: Copy + PartialEq + 'static>(
    ctx: &Context<ShareDialog>,
    name: &'static str,
    (all, words): LabelledChoices<T>,
    chosen: T,
    msg: fn(usize) -> ShareMsg,
) -> Html {
    let onchange = ctx.link().callback(move |event: Event| {
        msg(browser::target_value(&event).parse().unwrap_or_default())
    });
    html! {
        <label class="field"><span>{ name }</span>
            <select {onchange}>
                { for all.iter().enumerate().map(|(index, (value, _))| html! {
                    <option value={index.to_string()} selected={*value == chosen}>{ words(*value) }</option>
                }) }
            </select>
        </label>
    }
}

fn checkboxes<T: Copy + PartialEq + 'static>(
    ctx: &Context<ShareDialog>,
    name: &'static str,
    (all, words): LabelledChoices<T>,
    chosen: &[T],
    msg: fn(usize, bool) -> ShareMsg,
) -> Html {
    html! {
        <fieldset class="row">
            <legend>{ name }</legend>
            <>{ for all.iter().enumerate().map(|(index, (value, _))| {
                let onchange = ctx.link().callback(move |event: Event| msg(index, browser::is_checked(&event)));
                html! {
                    <label class="check"><input type="checkbox" checked={chosen.contains(value)} {onchange} />{ words(*value) }</label>
                }
            }) }</>
        </fieldset>
    }
}

fn render_readonly_text(name: &'static str, text: &str) -> Html {
    html! {
        <label class="field"><span>{ name }</span>
            <textarea class="share-text" readonly=true rows="3" value={text.to_string()} />
        </label>
    }
}

/// Renders a URL's length, with advice and a colour that show whether the URL works for other people.
fn length_notice(url: &str) -> Html {
    let length = url.len();
    let (words, style) = match length {
        _ if url.starts_with("file:") => {
            ("this link points to your own disk, so it works only for you", "color:var(--fault)")
        }
        0..SHORT_URL_CHARS => ("short enough to work everywhere", "color:var(--good)"),
        SHORT_URL_CHARS..HASH_MAX => {
            ("some programs cut off links this long", "color:var(--fault)")
        }
        _ => (
            "too long for most programs: share a file instead",
            "color:var(--fault);font-weight:700",
        ),
    };
    html! {
        <p class="small number" role="status" ~style={style}>{ format!("{length} characters: {words}.") }</p>
    }
}

fn copy_button(share: &ShareData, text: String, what: &'static str) -> Html {
    let onclick = share
        .dispatch
        .reform(move |_: MouseEvent| Msg::Notify(NotifyMsg::Copy(text.clone(), what)));
    html! { <button type="button" class="button main" {onclick}>{ "Copy" }</button> }
}

/// Renders text as a QR code. Returns `None` if the text is too long.
fn qr_code(text: &str) -> Option<Html> {
    let (size, path) = qr::code(text)?;
    Some(html! {
        <svg class="qr" role="img" aria-label="QR code of the link" viewBox={format!("-4 -4 {0} {0}", size + 8)}>
            <rect x="-4" y="-4" width="100%" height="100%" fill="#ffffff" />
            <path d={path} fill="#000000" />
        </svg>
    })
}

/// Renders a link for printing: as a QR code, or as text if it is too long.
fn print_view(link: &Link) -> Html {
    html! {
        <section class="paper-link"><h2>{ "The same run" }</h2>{ qr_code_or_text(&share_url(link)) }</section>
    }
}

fn qr_code_or_text(url: &str) -> Html {
    qr_code(url).unwrap_or_else(|| html! { <p>{ url }</p> })
}
