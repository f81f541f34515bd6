//! The map of a design during a shift. Its cards show the measurements of the latest minute, and never a fault.

use yew::prelude::{Callback, Html, classes, html};

use faultline_course::outage::{Dashboard, MapPart, SystemMap, has_failed_call, silent_replicas};
use faultline_play::analysis::tracing::{Recorder, format_duration};
use faultline_sim::language::{number, translate};
use faultline_sim::{NodeId, tr};

use super::focus::FocusMsg;

/// The width and the height of a cell, in SVG units.
const CELL: usize = 100;

/// The space between two columns, in SVG units. `oncall.css` gives a card the rest of its cell.
const GAP: usize = 20;

pub struct MapView<'a> {
    pub map: &'a SystemMap,
    pub recorder: &'a Recorder,
    pub dashboard: &'a Dashboard,
    pub selected: NodeId,
    pub look: &'a Callback<FocusMsg>,
}

impl MapView<'_> {
    pub fn render(&self) -> Html {
        let parts = &self.map.parts;
        let columns = parts.iter().map(|part| part.depth + 1).max().unwrap_or(1);
        let rows = parts.iter().map(|part| self.row(part) + 1).max().unwrap_or(1);
        let calls = parts.iter().flat_map(|to| self.map.callers(to.id).map(move |from| (from, to)));
        html! {
            <div
                class="system-map"
                role="group"
                aria-label={tr!("The system. Select a part to see its charts and actions.")}
            >
                <div
                    class={classes!((rows > 1 && columns <= 4).then_some("compact"))}
                    ~style={format!("--columns:{columns};--rows:{rows}")}
                >
                    <svg
                        viewBox={format!("0 0 {} {}", columns * CELL - GAP, rows * CELL)}
                        preserveAspectRatio="none"
                        aria-hidden="true"
                    >
                        { for calls.map(|(from, to)| self.render_call(from, to)) }
                    </svg>
                    <>{ for parts.iter().map(|part| self.render_card(part)) }</>
                </div>
            </div>
        }
    }

    fn row(&self, part: &MapPart) -> usize {
        self.map
            .parts
            .iter()
            .take_while(|it| it.id != part.id)
            .filter(|it| it.depth == part.depth)
            .count()
    }

    fn render_call(&self, from: &MapPart, to: &MapPart) -> Html {
        let left = (from.depth + 1) * CELL - GAP;
        let right = to.depth * CELL;
        let [start, end] = [from, to].map(|part| self.row(part) * CELL + CELL / 2);
        let out = left + GAP / 2;

        let into = right - GAP / 2;
        let d = if out == into {
            format!("M{left} {start}C{out} {start} {into} {end} {right} {end}")
        } else {
            // A call that skips a column runs between two rows of cards.
            format!("M{left} {start}L{out} {}H{into}L{right} {end}", end + CELL / 2)
        };

        let is_troubled = self.status(to).1
            || has_failed_call(from, to.id, self.recorder, self.recorder.seconds() - 1);
        html! {
            <g class={classes!(is_troubled.then_some("troubled"))}><path d={d.clone()} /><path class="dots" {d} /></g>
        }
    }

    /// Returns the most important measurement of a part, and whether it is bad.
    fn status(&self, part: &MapPart) -> (String, bool) {
        let with_goal = self.recorder.parts().iter().filter(|it| it.time_limit.is_some());
        if with_goal.map(|it| it.id).eq([part.id]) {
            return (
                tr!(
                    "{percent} % not served",
                    percent = super::view::failed_percent(self.dashboard)
                ),
                self.dashboard.is_failing,
            );
        }

        let metrics = self.recorder.metrics(part.id, self.recorder.seconds() - 1);
        let silent = silent_replicas(part, self.recorder, self.recorder.seconds() - 1);
        match (metrics.errors, metrics.p99) {
            (errors @ 2.., _) => (tr!("{errors} errors/s"), true),
            (_, Some(_)) if silent > 0 => {
                // Translators: servers that give no answer.
                (tr!("{silent} of {servers} silent", servers = part.replicas.len()), true)
            }
            (_, Some(p99)) => {
                (format!("p99 {}", number(format_duration(p99))), p99 > self.map.time_limit)
            }
            (_, None) if metrics.requests == 0 => (tr!("no new requests").into(), false),
            (_, None) => (tr!("no answers").into(), true),
        }
    }

    fn render_card(&self, part: &MapPart) -> Html {
        let id = part.id;
        let (status, is_bad) = self.status(part);
        let requests = self.recorder.metrics(id, self.recorder.seconds() - 1).requests;
        let callees: Vec<String> = part.callees.iter().map(NodeId::to_string).collect();
        let kind = if part.replicas.len() > 1 {
            format!("× {}", part.replicas.len())
        } else {
            translate(part.kind.keyword()).into()
        };

        html! {
            <button type="button" aria-pressed={(id == self.selected).to_string()} onclick={self.look.reform(
                move |_| FocusMsg::Node(id)
            )}
                ~style={format!("--column:{};--row:{}", part.depth, self.row(part))}>
                <b>{ id.to_string() }</b>{ " " }<small>{ kind }</small>{ " " }
                <span>{ tr!("{requests} req/s") }</span>{ " " }
                <span class={classes!(is_bad.then_some("is-fault"))}>{ status }</span>
                // Translators: a verb: this part calls those parts.
                if !callees.is_empty() {
                    { " " }<span class="callees">{ tr!("calls {parts}", parts = callees.join(", ")) }</span>
                }
            </button>
        }
    }
}
