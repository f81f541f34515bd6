//! The editor component: saves drafts, runs the program, and marks errors and the lines at which nodes are waiting.

use std::cell::RefCell;
use std::sync::Arc;

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo_timers::callback::Interval;
use wasm_bindgen::JsCast;
use web_sys::{DragEvent, Element, File, HtmlInputElement};
use yew::prelude::{
    Callback, Component, Context, Event, Html, KeyboardEvent, MouseEvent, NodeRef, Properties,
    TargetCast, html,
};

use faultline_course::lesson::learner_program;
use faultline_kit::Setup;
use faultline_play::program::{LineMark, MarkKind, marks, marks_at_start};
use faultline_sim::program::ProgramState;
use faultline_sim::tr;

use super::codemirror::{self, CodeMirror};
use super::console::{Console, ConsoleProps};
use super::divider::{Divider, Edge};
use super::{EDITOR_TEXT, pages, watchdog};
use crate::state::{Edit, Msg, NotifyMsg};
use crate::store::{self, Draft, OtherVersion};
use crate::text::is_same_text;
use crate::widgets::Icon;
use crate::{browser, files, last_text};

thread_local! {
    /// The setup whose draft was last submitted to run. It is stored outside the editor component, because starting a
    /// run may recreate that component.
    static SUBMITTED_SETUP: RefCell<Option<Setup>> = const { RefCell::new(None) };
}

pub fn view(setup: &Setup, state: &ProgramState, dispatch: &Callback<Msg>) -> Html {
    let console = ConsoleProps { lines: state.output.clone(), omitted: state.omitted_lines };
    let mut setup = setup.clone();
    // Hide the lines that an assignment has appended to the learner's program.
    if let Some(own) = setup.written_program().map(learner_program)
        && setup.written_program() != Some(own.as_str())
    {
        _ = setup.set_program(&own);
    }

    html! { <>
        <Editor {setup} marks={marks(state)} dispatch={dispatch.clone()} />
        <Divider edge={Edge::Bottom} />
        <Console ..console />
        <Divider edge={Edge::Side} />
    </> }
}

#[derive(Properties, PartialEq)]
struct EditorProps {
    setup: Setup,
    marks: Vec<LineMark>,
    dispatch: Callback<Msg>,
}

#[derive(Clone, Copy, PartialEq)]
enum Tab {
    Code,
    Changes,
    Reference,
}

struct Editor {
    text: String,
    draft: Draft,
    /// Whether the browser has stored the latest edit.
    is_saved: bool,
    tab: Tab,
    container: NodeRef,
    codemirror: Option<CodeMirror>,
    /// Whether CodeMirror's script could not be downloaded.
    has_load_failed: bool,
    /// Whether the program in the editor has crashed the page before. If so, that program was not started.
    has_crashed: bool,
    /// Errors that the program raises at startup. They are shown before the run reaches them.
    start_errors: Vec<LineMark>,
    /// The marks that CodeMirror shows.
    shown_marks: Option<Vec<LineMark>>,
    _listeners: [EventListener; 3],
    _store_listeners: [EventListener; 4],
    _heartbeat: Interval,
}

enum EditorMsg {
    Load,
    Loaded(bool),
    Edited(String),
    /// Another version of the text was chosen.
    Switched(String),
    StoreChanged,
    Run,
    /// Replaces the text with the running program.
    Revert,
    ShowTab(Tab),
    Indent(bool),
    Open(File),
    Opened(Result<String, String>),
    Download,
    PageHidden(bool),
}

impl Component for Editor {
    type Message = EditorMsg;
    type Properties = EditorProps;

    fn create(ctx: &Context<Editor>) -> Editor {
        let link = ctx.link().clone();
        let mut editor = Editor {
            text: String::new(),
            draft: Draft::of(&ctx.props().setup),
            is_saved: !store::with(|store| store.has_unsaved_work()),
            tab: Tab::Code,
            container: NodeRef::default(),
            codemirror: None,
            has_load_failed: false,
            has_crashed: false,
            start_errors: Vec::new(),
            shown_marks: None,
            _listeners: create_listeners(ctx),
            _store_listeners: store::on_change(move || link.send_message(EditorMsg::StoreChanged)),
            _heartbeat: watchdog::start_heartbeat(),
        };

        editor.load_program(&ctx.props().setup);
        if let Some(text) = watchdog::take_crashed() {
            editor.text = text;
            editor.has_crashed = true;
            editor.is_saved = editor.draft.save(&editor.text);
        }

        if !codemirror::is_loaded() {
            ctx.link().send_message(EditorMsg::Load);
        }
        editor
    }

    fn changed(&mut self, ctx: &Context<Editor>, old: &EditorProps) -> bool {
        if ctx.props().setup.program() != old.setup.program() {
            self.load_program(&ctx.props().setup);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Editor>, msg: EditorMsg) -> bool {
        let EditorProps { setup, dispatch, .. } = ctx.props();

        match msg {
            EditorMsg::Load => {
                ctx.link().send_future(async { EditorMsg::Loaded(codemirror::load().await) })
            }
            EditorMsg::Loaded(is_loaded) => self.has_load_failed = !is_loaded,
            EditorMsg::Edited(text) => {
                self.is_saved = self.draft.save(&text);
                self.text = text;
            }
            EditorMsg::Switched(text) => self.replace_text(text),
            EditorMsg::StoreChanged if self.draft.take_up() => self.show_draft(),
            EditorMsg::StoreChanged => return false,
            EditorMsg::Run => {
                // Do not delete the draft yet. The draft is deleted once the new run has started and the run's setup
                // contains the draft's text.
                SUBMITTED_SETUP.set(Some(setup.clone()));
                watchdog::set_running(Some(&self.text));
                self.codemirror.iter().for_each(CodeMirror::save_view_state);
                self.tab = Tab::Code;
                self.has_crashed = false;
                self.shown_marks = None;
                dispatch.emit(Msg::from(Edit::SetProgram(self.text.clone())));
            }
            EditorMsg::Revert => self.replace_text(setup.program().unwrap_or_default().to_string()),
            EditorMsg::ShowTab(tab) => self.tab = tab,
            EditorMsg::Indent(is_deeper) => {
                self.codemirror.iter().for_each(|it| it.indent(is_deeper))
            }
            EditorMsg::Open(file) => {
                ctx.link().send_future(async move {
                    EditorMsg::Opened(files::read_program(&file).await)
                });
            }
            EditorMsg::Opened(Ok(text)) => {
                self.replace_text(text);
                ctx.link().send_message(EditorMsg::Run);
            }
            EditorMsg::Opened(Err(why)) => dispatch.emit(Msg::Notify(NotifyMsg::ShowError(why))),
            EditorMsg::Download => {
                files::download_text(&file_name(setup), "text/x-python", &self.text)
            }
            EditorMsg::PageHidden(is_hidden) => {
                watchdog::set_running(setup.written_program().filter(|_| !is_hidden))
            }
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Editor>, _first: bool) {
        if EDITOR_TEXT.with_borrow(|it| it.as_ref() != Some(&self.text)) {
            EDITOR_TEXT.set(Some(self.text.clone()));
        }

        if self.codemirror.is_none()
            && let Some(parent) = self.container.cast::<Element>()
            && codemirror::is_loaded()
        {
            let typed = ctx.link().callback(EditorMsg::Edited);
            let run = ctx.link().callback(|()| EditorMsg::Run);
            self.codemirror = Some(CodeMirror::attach(&parent, &self.text, typed, run));
        }

        let marks = self.marks(ctx);
        let is_running = self.matches_running_program(&ctx.props().setup);
        // While the text differs from the running program, existing marks move with the edits. Keep these marks only if
        // they include an error, because the learner is then fixing that error.
        let is_editing_errors = |shown: &Vec<LineMark>| {
            !is_running && shown.iter().any(|it| it.kind != MarkKind::Waiting)
        };

        let marks = if is_running { marks.to_vec() } else { Vec::new() };
        if let Some(codemirror) = &self.codemirror
            && !self
                .shown_marks
                .as_ref()
                .is_some_and(|shown| *shown == marks || is_editing_errors(shown))
        {
            codemirror.set_marks(&marks);
            let error = |marks: &[LineMark]| {
                marks.first().filter(|it| it.kind == MarkKind::Error).map(|it| it.line)
            };
            if let Some(line) = error(&marks)
                .filter(|line| self.shown_marks.as_deref().and_then(error) != Some(*line))
            {
                codemirror.scroll_to_line(line);
            }

            self.shown_marks = Some(marks);
        }
    }

    fn destroy(&mut self, ctx: &Context<Editor>) {
        EDITOR_TEXT.set(None);
        watchdog::clear_running_program(ctx.props().setup.written_program());
    }

    fn view(&self, ctx: &Context<Editor>) -> Html {
        let setup = &ctx.props().setup;
        let on = |msg: fn() -> EditorMsg| ctx.link().callback(move |_: MouseEvent| msg());
        let problem = self.marks(ctx).first().filter(|mark| mark.kind != MarkKind::Waiting);

        html! { <>
            { self.render_toolbar(ctx) }
            <p id="editor-keys" class="unseen">
                { tr!("Control+Enter runs the program. Tab indents; press Escape and then Tab to leave.") }
            </p>
            // CodeMirror shows problems inline. This text is for screen readers, and for problems that have no line
            // number.
            <p role="status" class={if problem.is_some_and(|it| it.line == 0) { "editor-notice" } else { "unseen" }}>
                { for problem.map(
                    |it| match it.line {
                        0 => it.message.clone(), line => tr!("Line {line}: {message}", message = it.message)
                    }
                ) }
            </p>
            <div role="alert" class={(self.has_crashed || self.has_load_failed).then_some("editor-notice")}>
                if self.has_load_failed {
                    <span>{ tr!("The editor could not be downloaded.") }</span>
                    <button type="button" class="button small" onclick={on(|| EditorMsg::Load)}>
                        { tr!("Try again") }
                    </button>
                } else if self.has_crashed {
                    <span>
                        { tr!("The page stopped while this program was running, so it has not been started again.") }
                    </span>
                }
            </div>
            <div
                class="editor-page"
                id="editor-code"
                lang="en"
                role="tabpanel"
                aria-labelledby="editor-tab-0"
                hidden={self.tab != Tab::Code}
                ref={self.container.clone()}
            />
            <div
                class="editor-page"
                id="editor-other"
                role="tabpanel"
                tabindex="0"
                aria-labelledby={format!("editor-tab-{}", self.tab as usize)}
                hidden={self.tab == Tab::Code}
            >
                { match self.tab {
                    Tab::Code => html! {},
                    Tab::Changes => pages::render_changes(&initial_text(setup), &self.text),
                    Tab::Reference => pages::render_reference(),
                } }
            </div>
            <OtherVersion keys={last_text::keys_of_editor(&self.draft, setup)} text={self.text.clone()}
                on_switch={ctx.link().callback(EditorMsg::Switched)} class="editor-notice" />
            if !self.matches_running_program(setup) {
                <p class={if self.is_saved { "editor-notice is-draft" } else { "editor-notice is-unsaved" }}>
                    if self.is_saved {
                        <span>{ tr!("Your edits are saved, but not running yet.") }</span>
                    } else {
                        <span role="alert">
                            { tr!("This browser cannot store your edits here. Use Save to keep a copy.") }
                        </span>
                    }
                    <button type="button" class="button small quiet" onclick={on(|| EditorMsg::Revert)}>
                        { tr!("Discard edits") }
                    </button>
                </p>
            }
        </> }
    }
}

impl Editor {
    /// Shows the draft of a newly started program, or the program itself if there is no draft.
    fn load_program(&mut self, setup: &Setup) {
        if let Some(submitted) = SUBMITTED_SETUP.take() {
            let mut draft = Draft::of(&submitted);
            if is_same_text(draft.text(), &setup.program().unwrap_or_default()) {
                draft.remove();
            }
        }

        watchdog::set_running(setup.written_program());
        self.start_errors =
            setup.written_program().map(|_| marks_at_start(setup)).unwrap_or_default();
        self.draft = Draft::of(setup);
        self.show_draft();
    }

    fn show_draft(&mut self) {
        self.text = self.draft.text().into();
        self.codemirror.iter().for_each(|codemirror| codemirror.set_text(&self.text));
        self.shown_marks = None;
    }

    fn replace_text(&mut self, text: String) {
        self.is_saved = self.draft.save(&text);
        self.codemirror.iter().for_each(|codemirror| codemirror.set_text(&text));
        self.text = text;
        self.has_crashed = false;
        self.shown_marks = None;
    }

    fn matches_running_program(&self, setup: &Setup) -> bool {
        is_same_text(&self.text, &setup.program().unwrap_or_default())
    }

    fn marks<'a>(&'a self, ctx: &'a Context<Editor>) -> &'a [LineMark] {
        let live = &ctx.props().marks;
        let has_error = live.iter().any(|mark| mark.kind == MarkKind::Error);
        if has_error || self.start_errors.is_empty() { live } else { &self.start_errors }
    }

    /// Returns the visible tabs. The "Your changes" tab is visible while the text differs from the initial program, or
    /// while that tab is open.
    fn tabs(&self, setup: &Setup) -> Vec<Tab> {
        if self.tab != Tab::Changes && is_same_text(&self.text, &initial_text(setup)) {
            vec![Tab::Code, Tab::Reference]
        } else {
            vec![Tab::Code, Tab::Changes, Tab::Reference]
        }
    }

    fn render_toolbar(&self, ctx: &Context<Editor>) -> Html {
        let link = ctx.link();
        let on = |msg: fn() -> EditorMsg| link.callback(move |_: MouseEvent| msg());
        let tab = |tab: Tab| {
            let label = match tab {
                Tab::Code => file_name(&ctx.props().setup),
                Tab::Changes => tr!("Your changes").into(),
                Tab::Reference => tr!("What you can call").into(),
            };

            html! {
                <button type="button" class="tab" role="tab" key={tab as usize} id={format!(
                    "editor-tab-{}", tab as usize
                )}
                    translate={(tab == Tab::Code).then_some("no")}
                    aria-controls={if tab == Tab::Code { "editor-code" } else { "editor-other" }}
                    aria-selected={(tab == self.tab).to_string()} tabindex={if tab == self.tab { "0" } else { "-1" }}
                    onclick={link.callback(move |_: MouseEvent| EditorMsg::ShowTab(tab))}>{ label }</button>
            }
        };

        let tabs = self.tabs(&ctx.props().setup);
        let current = tabs.iter().position(|tab| *tab == self.tab).unwrap_or_default();
        let neighbours = [1, tabs.len() - 1].map(|step| tabs[(current + step) % tabs.len()]);
        let onkeydown = link.batch_callback(move |event: KeyboardEvent| {
            let arrow = ["ArrowRight", "ArrowLeft"].iter().position(|key| *key == event.key())?;
            let next = neighbours[arrow];
            event.stop_propagation();
            browser::focus(&format!("#editor-tab-{}", next as usize));
            Some(EditorMsg::ShowTab(next))
        });

        let onchange = link.batch_callback(|event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let file = input.files()?.get(0);
            // Reset the input, so that choosing the same file again fires another change event.
            input.set_value("");
            file.map(EditorMsg::Open)
        });

        html! {
            <div class="editor-bar">
                <div class="tab-list" role="tablist" aria-label={tr!("Program")} {onkeydown}>
                    { for tabs.into_iter().map(tab) }
                </div>
                <button
                    type="button"
                    class="button small quiet indent"
                    aria-label={tr!("Indent less")}
                    onclick={on(|| EditorMsg::Indent(false))}
                >
                    { "⇤" }
                </button>
                <button
                    type="button"
                    class="button small quiet indent"
                    aria-label={tr!("Indent more")}
                    onclick={on(|| EditorMsg::Indent(true))}
                >
                    { "⇥" }
                </button>
                <label class="button small quiet" title={tr!("Open a .py file")}>
                    { tr!("verb: open a file" => "Open") }
                    <input
                        type="file"
                        class="unseen"
                        accept=".py,text/x-python,text/plain"
                        aria-label={tr!("Open a .py file")}
                        {onchange}
                    />
                </label>
                <button
                    type="button"
                    class="button small quiet"
                    title={tr!("Save as a .py file")}
                    onclick={on(|| EditorMsg::Download)}
                >
                    { tr!("Save") }
                </button>
                <button
                    type="button"
                    class="button small main"
                    title={tr!("Ctrl+Enter")}
                    onclick={on(|| EditorMsg::Run)}
                >
                    { Icon::Play.html() }{ tr!("Run my code") }
                </button>
            </div>
        }
    }
}

/// Returns the program that the lab starts with, before any edit.
fn initial_text(setup: &Setup) -> Arc<str> {
    setup.lab().program.map(|text| text(setup)).unwrap_or_default()
}

fn file_name(setup: &Setup) -> String {
    format!("{}.py", setup.text("class").unwrap_or_else(|| "program".into()))
}

/// Listens for a program file that is dropped onto the page, and for the page being hidden or left.
fn create_listeners(ctx: &Context<Editor>) -> [EventListener; 3] {
    let dropped = ctx.link().callback(EditorMsg::Open);
    let hidden = ctx.link().callback(EditorMsg::PageHidden);

    // Listen in the capture phase, so that neither CodeMirror nor the player handles the file.
    let first = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    let drop = EventListener::new_with_options(&browser::window(), "drop", first, move |event| {
        let file = event.dyn_ref::<DragEvent>().and_then(|it| it.data_transfer()?.files()?.get(0));
        if let Some(file) = file.filter(files::is_program) {
            event.prevent_default();
            event.stop_propagation();
            dropped.emit(file);
        }
    });

    // Ignore these events after a crash, when the editor is no longer in the document. Handling them would clear the
    // watchdog's record of the crashed program.
    let hidden = move |is_hidden| {
        if watchdog::is_page_alive() {
            hidden.emit(is_hidden);
        } else {
            watchdog::clear_heartbeat();
        }
    };

    let left = hidden.clone();
    [
        drop,
        browser::on_visibility_change(hidden),
        EventListener::new(&browser::window(), "pagehide", move |_| left(true)),
    ]
}
