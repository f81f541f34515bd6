//! The console: every line that the programs have printed so far, by time and node.

use yew::prelude::{Component, Context, Html, MouseEvent, Properties, html};

use faultline_play::explain::names::words::format_clock;
use faultline_sim::program::OutputLine;
use faultline_sim::{SharedVec, tr, trn};

/// Number of lines that are drawn at first. Each time the user asks for more lines, the limit is multiplied by ten.
const INITIAL_LINE_LIMIT: usize = 100;

#[derive(Clone, Properties)]
pub struct ConsoleProps {
    pub lines: SharedVec<OutputLine>,
    /// Number of older output lines that the run has discarded.
    pub omitted: usize,
}

/// Lines are only appended, so comparing the last one is enough.
impl PartialEq for ConsoleProps {
    fn eq(&self, other: &ConsoleProps) -> bool {
        (self.omitted, self.lines.len(), self.lines.last())
            == (other.omitted, other.lines.len(), other.lines.last())
    }
}

pub struct Console {
    /// The maximum number of lines that are drawn.
    line_limit: usize,
}

impl Component for Console {
    type Message = ();
    type Properties = ConsoleProps;

    fn create(_: &Context<Console>) -> Console {
        Console { line_limit: INITIAL_LINE_LIMIT }
    }

    fn update(&mut self, _: &Context<Console>, (): ()) -> bool {
        self.line_limit *= 10;
        true
    }

    fn view(&self, ctx: &Context<Console>) -> Html {
        let ConsoleProps { lines, omitted } = ctx.props();
        let hidden = lines.len().saturating_sub(self.line_limit);
        let row = |(index, line): (usize, &OutputLine)| {
            html! {
                <li key={omitted + index} class={line.is_error.then_some("is-error")}>
                    <span>{ format_clock(line.time) }</span><b>{ line.node.to_string() }</b><span>{ &*line.text }</span>
                </li>
            }
        };

        html! {
            <div class={if lines.is_empty() && *omitted == 0 { "console is-empty" } else { "console" }}>
                <h2 id="console-title">{ tr!("Print output") }</h2>
                <div class="console-lines" role="group" tabindex="0" aria-labelledby="console-title"><div>
                    if hidden > 0 {
                        <button
                            type="button"
                            class="button small quiet"
                            onclick={ctx.link().callback(|_: MouseEvent| ())}
                        >
                            { tr!("Show earlier lines ({hidden})") }
                        </button>
                    } else if *omitted > 0 {
                        <p>
                            { trn!(
                                *omitted,
                                "To see the first {omitted} lines, go back in time.",
                                "To see the first {omitted} lines, go back in time."
                            ) }
                        </p>
                    } else if lines.is_empty() {
                        <p>{ tr!("Nothing has been printed yet.") }</p>
                    }
                    <ol lang="en">{ for lines.iter().enumerate().skip(hidden).map(row) }</ol>
                </div></div>
            </div>
        }
    }
}
