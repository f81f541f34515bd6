//! The editor of the program that the nodes run, in a lab where learners write it.

mod drafts;

use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::{
    Callback, Component, Context, Html, InputEvent, KeyboardEvent, MouseEvent, Properties, classes,
    html,
};

use faultline_kit::Setup;
use faultline_play::program::{Place, indent, new_line, outdent};

use super::browser;
use super::chunk::chunk;
use super::state::{Edit, Msg};

#[derive(Properties, PartialEq)]
pub struct ProgramProps {
    pub setup: Setup,
    /// Where each node is in the text that runs.
    pub places: Vec<Place>,
    pub dispatch: Callback<Msg>,
}

chunk! {
    /// Fetched when the dialog is first opened.
    pub PROGRAM: fn(Setup, Vec<Place>, Callback<Msg>) -> Html = view, in program
}

fn view(setup: Setup, places: Vec<Place>, dispatch: Callback<Msg>) -> Html {
    html! { <Program {setup} {places} {dispatch} /> }
}

/// The dialog's body.
pub struct Program {
    text: String,
    /// Whether Tab leads on, as everywhere else, and does not indent.
    tab_leaves: bool,
}

pub enum ProgramMsg {
    Write(String),
    /// The text of the run takes the place of what was written.
    Again,
    Run,
    TabLeaves(bool),
}

impl Component for Program {
    type Message = ProgramMsg;
    type Properties = ProgramProps;

    /// What was written and not run yet is still there.
    fn create(ctx: &Context<Program>) -> Program {
        let runs = running(ctx.props());
        let text = drafts::of(&ctx.props().setup).unwrap_or(runs);
        Program { text, tab_leaves: false }
    }

    fn update(&mut self, ctx: &Context<Program>, msg: ProgramMsg) -> bool {
        let ProgramProps { setup, dispatch, .. } = ctx.props();
        match msg {
            ProgramMsg::Write(text) => self.text = text,
            ProgramMsg::Again => self.text = running(ctx.props()),
            ProgramMsg::TabLeaves(leaves) => {
                let changed = self.tab_leaves != leaves;
                self.tab_leaves = leaves;
                return changed;
            }
            ProgramMsg::Run => {
                // A text that runs is in the address. One that is refused stays a draft.
                if setup.clone().set_program(&self.text).is_ok() {
                    drafts::forget(setup);
                }
                dispatch.emit(Msg::Edit(Edit::Program(self.text.clone())));
                return false;
            }
        }
        drafts::keep(setup, &self.text);
        true
    }

    /// One begins to read at the top, where the browser would put the cursor behind the last line.
    fn rendered(&mut self, _ctx: &Context<Program>, first: bool) {
        let area = browser::find(".program textarea").filter(|_| first);
        if let Some(area) = area.and_then(|area| area.dyn_into::<HtmlTextAreaElement>().ok()) {
            let _ = area.set_selection_range(0, 0);
        }
    }

    fn view(&self, ctx: &Context<Program>) -> Html {
        let places = &ctx.props().places;
        let is_run = self.text.trim_end() == running(ctx.props()).trim_end();
        let run = ctx.link().callback(|_: MouseEvent| ProgramMsg::Run);
        let again = ctx.link().callback(|_: MouseEvent| ProgramMsg::Again);
        let wrong = places.iter().filter_map(|place| place.error.as_ref().map(|why| (place, why)));
        html! {
            <div class="stack">
                <ul class="program-errors" role="status">
                    { for wrong.map(|(place, why)| html! { <li>{ format!("{} stopped: {why}", place.node) }</li> }) }
                </ul>
                { self.editor(ctx, is_run) }
                <div class="row">
                    <button type="button" class="button main" onclick={run}>{ "Run this program" }</button>
                    if !is_run { <button type="button" class="button" onclick={again}>{ "Back to the text that runs" }</button> }
                    <span class="soft small">{ "Ctrl+Enter runs it, with the same acts at the same times. Tab indents; after Escape it leads on." }</span>
                </div>
                <details class="program-help">
                    <summary>{ "What a program can use" }</summary>
                    <dl>{ for NAMES.iter().map(|(name, means)| html! { <><dt><code>{ *name }</code></dt><dd>{ *means }</dd></> }) }</dl>
                </details>
            </div>
        }
    }
}

/// What the world gives a program, and what it calls in it.
const NAMES: [(&str, &str); 9] = [
    ("me, nodes", "The number of this node, and the numbers of all that run the program."),
    ("send(node, kind, value)", "Sends a message and goes on."),
    (
        "call(node, kind, value, timeout)",
        "Sends a message and returns the answer, or raises TimeoutError.",
    ),
    ("time, random, signal", "The node's clock, its seeded random numbers and its alarm."),
    ("save(value), saved", "Writes to the disk. After a restart, saved is the last value written."),
    ("print(…)", "Writes into Events."),
    ("def start()", "Runs when the node starts."),
    (
        "def receive(sender, kind, value)",
        "Runs for each message, whenever the program waits. Its result answers a call.",
    ),
    ("def show()", "Returns a dictionary with the leader, term or state for the stage."),
];

impl Program {
    /// The text, with the numbers of its lines and the nodes that are there.
    fn editor(&self, ctx: &Context<Program>, is_run: bool) -> Html {
        let lines = self.text.lines().count().max(1) + 1;
        let oninput =
            ctx.link().callback(|event: InputEvent| ProgramMsg::Write(browser::value_of(&event)));
        let number = |line: usize| {
            let here = ctx.props().places.iter().filter(|place| is_run && place.line == Some(line));
            let nodes: Vec<String> = here.clone().map(|place| place.node.to_string()).collect();
            let wrong = here.clone().any(|place| place.error.is_some());
            let class =
                classes!("line", (!nodes.is_empty()).then_some("here"), wrong.then_some("wrong"));
            html! { <span {class}><span class="nodes">{ nodes.join(" ") }</span>{ line.to_string() }</span> }
        };
        html! {
            <div class="program">
                <div class="lines" aria-hidden="true">{ for (1..lines).map(number) }</div>
                <textarea aria-label="Program" rows={(lines + 1).to_string()} wrap="off" spellcheck="false" autocapitalize="off"
                    autocomplete="off" autofocus=true value={self.text.clone()} {oninput} onkeydown={self.keys(ctx)} />
            </div>
        }
    }

    fn keys(&self, ctx: &Context<Program>) -> Callback<KeyboardEvent> {
        let link = ctx.link().clone();
        let tab_leaves = self.tab_leaves;
        Callback::from(move |event: KeyboardEvent| {
            let area = event.target().and_then(|it| it.dyn_into::<HtmlTextAreaElement>().ok());
            let Some(area) = area else { return };
            let text = area.value();
            let marked = marked(&area);
            let change = match event.key().as_str() {
                "Enter" if event.ctrl_key() || event.meta_key() => {
                    event.prevent_default();
                    return link.send_message(ProgramMsg::Run);
                }
                "Escape" if !tab_leaves => {
                    event.prevent_default();
                    return link.send_message(ProgramMsg::TabLeaves(true));
                }
                "Tab" if tab_leaves => return,
                "Enter" => new_line(&text, marked),
                "Tab" if event.shift_key() => outdent(&text, marked),
                "Tab" => indent(&text, marked),
                _ => return link.send_message(ProgramMsg::TabLeaves(false)),
            };
            event.prevent_default();
            // As if it had been typed, so that the browser can undo it.
            browser::type_over(&area, change.replaced, &change.new, change.marked);
        })
    }
}

/// What is marked in a field, in characters as the browser counts them.
fn marked(area: &HtmlTextAreaElement) -> std::ops::Range<usize> {
    let place = |place: Result<Option<u32>, _>| place.ok().flatten().unwrap_or_default() as usize;
    place(area.selection_start())..place(area.selection_end())
}

fn running(props: &ProgramProps) -> String {
    props.setup.program().map(|text| text.to_string()).unwrap_or_default()
}
