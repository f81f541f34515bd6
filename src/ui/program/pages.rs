//! The editor's other two tabs: the learner's changes, and the reference.

use yew::prelude::{Html, html};

use faultline_play::program::{self, DiffLine};
use faultline_sim::language::translate;
use faultline_sim::{msg, tr};

/// The names that a program can call and define.
const API_REFERENCE: [(&str, &str); 15] = [
    (
        "me, nodes",
        msg!("The number of this node, and the numbers of all nodes that run the program."),
    ),
    ("def start()", msg!("Runs when the node starts or restarts.")),
    (
        "def receive(sender, kind, value)",
        msg!("Runs for each message, whenever the program waits. Its result answers a call."),
    ),
    (
        "def show()",
        msg!(
            "Returns a dictionary of fields for the stage and the inspector. The checks read leader, term and state."
        ),
    ),
    (
        "send(node, kind, value=None)",
        msg!(
            "Sends a message and continues. The kind is any word; scripts can name it. A node can send to itself."
        ),
    ),
    (
        "call(node, kind, value=None, timeout=None)",
        msg!(
            "Sends a message and returns the answer, or raises TimeoutError. If another handler waits meanwhile, this call returns only after that handler."
        ),
    ),
    (
        "request = defer(), reply(request, value)",
        msg!("In receive, postpones the answer to a call. Any node can send it later."),
    ),
    (
        "set_timer(name, seconds, action=None, repeat=False)",
        msg!(
            "Calls action(), or else on_timer(name), after that time. Setting a name again restarts its timer."
        ),
    ),
    ("cancel_timer(name)", msg!("Stops a timer.")),
    (
        "save(value), saved",
        msg!("Writes to the disk. After a restart, saved is the last value written."),
    ),
    (
        "time.sleep, time.monotonic, time.time, random",
        msg!(
            "The node's clock and its seeded random numbers. Messages and timers are handled during a sleep."
        ),
    ),
    (
        "def invariant_name(shown)",
        msg!(
            "Receives the show() result of each running node, by node. It fails the run with an assert or by returning False."
        ),
    ),
    (
        "call(\"s1\", \"charge\", order)",
        msg!(
            "With a breaker or retries: returns the receipt, or raises ValueError, OSError or TimeoutError."
        ),
    ),
    (
        "database.prepare(tx), commit(tx), abort(tx), in_doubt()",
        msg!("With two-phase commit: the participant's durable database."),
    ),
    ("print(…)", msg!("Writes to the console below.")),
];

pub fn render_reference() -> Html {
    let entry = |(name, meaning): &(&'static str, &'static str)| {
        html! {
            <><dt><code lang="en">{ *name }</code></dt><dd>{ translate(meaning) }</dd></>
        }
    };
    html! {
        <div class="editor-help">
            <dl>{ for API_REFERENCE.iter().map(entry) }</dl>
            <p>{ tr!("Classes, inheritance, exceptions, enums, dataclasses, match and the common modules work. yield, threads and files do not. \
                  A program that uses too much time or memory is stopped.") }</p>
            <p>{ tr!("Ctrl+Enter runs the program, Ctrl+/ comments lines out, and Tab indents. Press Escape and then Tab to leave the editor. \
                  You can drop a .py file on the page.") }</p>
        </div>
    }
}

/// Renders the differences between the `initial` program and the learner's `text`.
pub fn render_changes(initial: &str, text: &str) -> Html {
    let changes = program::changes(initial, text);
    let row = |line: &DiffLine<'_>| match *line {
        DiffLine::Same(number, text) => {
            html! { <li><span>{ number }</span>{ format!("  {text}") }</li> }
        }
        DiffLine::Added(number, text) => {
            html! { <li><span>{ number }</span><ins>{ format!("+ {text}") }</ins></li> }
        }
        DiffLine::Removed(text) => html! { <li><span /><del>{ format!("− {text}") }</del></li> },
        DiffLine::Gap => html! { <li><span>{ "⋮" }</span></li> },
    };

    html! {
        <div class="editor-changes">
            if changes.is_empty() {
                <p class="soft">{ tr!("You have not changed the program yet.") }</p>
            } else {
                <ol lang="en">{ for changes.iter().map(row) }</ol>
            }
        </div>
    }
}
