//! Draws the clients' history as a bar for each request. The ends of the bars keep their order, but not their distances.
//!
//! A linearizable history gets a dot on each bar, joined in the order that explains the answers. Otherwise a dashed line
//! marks the response that a later answer contradicts.

use faultline_kit::Lab;
use faultline_sim::linearizability::{Bar, ClientHistory, Finding, OpId};
use faultline_sim::{NodeId, Scene, Time, tr};

use crate::{
    Layout, Mark, Paint, Rect, Sheet, TextStyle, Tone, bold, fill, palette, regular, stroke, xy,
    xywh,
};

/// The least distance between two ends of bars.
const GAP: f64 = 7.0;
/// The height of a row in a panel.
const ROW_HEIGHT: f64 = 38.0;
/// The greatest factor by which a few bars are stretched to fill their area.
const STRETCH_MAX: f64 = 1.5;
/// The number of bars that a panel shows even if it must grow: the evidence for a contradiction.
const PANEL_BARS_MIN: usize = 4;

/// A history that is drawn by itself.
#[derive(Clone, Debug, PartialEq)]
pub struct HistoryPanel {
    /// The shapes, in drawing order.
    pub marks: Vec<Mark>,
    /// The width and the height.
    pub size: (f64, f64),
    /// The number of bars that are drawn.
    pub shown: usize,
}

impl HistoryPanel {
    /// Draws a history at this width, or wider if the evidence needs it.
    pub fn new(lab: &Lab, scene: &Scene, history: &ClientHistory, width: f64) -> HistoryPanel {
        let mut sheet = Sheet::blank(lab, scene, Layout::Compact, 1.0, false);
        let least = Plan::new(&sheet, history, PANEL_BARS_MIN, &[]);
        let width = width.max(least.names_width + least.length + 1.0);
        let plan = Plan::fitted(&sheet, history, &[], (width, f64::INFINITY));
        let height = plan.rows.len() as f64 * ROW_HEIGHT;
        let shown = sheet.history(xywh(0.0, 0.0, width, height), history, &[]);
        HistoryPanel { marks: sheet.canvas.marks, size: (width, height), shown }
    }
}

/// Returns the result of the check, and sentences that explain the drawing.
pub fn explanation(lab: &Lab, history: &ClientHistory) -> (&'static str, String) {
    let named = |op: OpId| Some((lab.node_in_sentence(op.client), &history.bar(op)?.label));
    match history.finding {
        Finding::Order(_) => (
            tr!("Linearizable"),
            tr!("A single copy that executes each request at its dot gives the same answers.")
                .into(),
        ),
        Finding::Contradiction { answer, since } => {
            let why = match (named(answer), since.and_then(named)) {
                (Some((client, late)), Some((other, early))) => tr!(
                    "At the dashed line, {other} completed “{early}”. A single copy could not answer a later \
                     request from {client} with “{late}”."
                ),
                (Some((client, late)), None) => {
                    tr!("No order of the requests explains why {client} got “{late}”.")
                }
                (None, _) => tr!("No order of the requests explains all answers.").into(),
            };

            (tr!("Not linearizable"), why)
        }
        _ => (tr!("Not checked"), tr!("Too many requests overlap to check every order.").into()),
    }
}

/// Returns sentences that say which requests a drawing with `shown` bars covers.
pub fn scope(history: &ClientHistory, shown: usize) -> Vec<String> {
    let total = history.total;
    let mut sentences = vec![match &history.key {
        Some(key) => tr!("Checked requests for the key {key}: {shown} of {total} shown."),
        None => tr!("Checked requests: {shown} of {total} shown."),
    }];
    if matches!(history.finding, Finding::Contradiction { .. }) {
        sentences.push(tr!("The check stops at the first violation.").into());
    }
    sentences
}

/// The places of the most important bars, before they are stretched.
struct Plan<'h> {
    /// Each bar with its row, and its left and right end.
    bars: Vec<(&'h Bar, usize, [f64; 2])>,
    /// The client of each row. A client whose requests overlap has several rows.
    rows: Vec<NodeId>,
    names_width: f64,
    length: f64,
}

impl<'h> Plan<'h> {
    fn fitted(
        sheet: &Sheet,
        history: &'h ClientHistory,
        clients: &[NodeId],
        (width, height): (f64, f64),
    ) -> Plan<'h> {
        let fits = |plan: &Plan| {
            plan.names_width + plan.length <= width
                && plan.rows.len() as f64 * sheet.pick(34.0, 25.0, 25.0) <= height
        };
        let plan = |count| Plan::new(sheet, history, count, clients);
        (1..=history.bars.len()).map(plan).take_while(fits).last().unwrap_or_else(|| plan(1))
    }

    fn new(
        sheet: &Sheet,
        history: &'h ClientHistory,
        count: usize,
        clients: &[NodeId],
    ) -> Plan<'h> {
        let bars = &history.bars[..count.min(history.bars.len())];
        let mut ends = Vec::new();
        for (index, bar) in bars.iter().enumerate() {
            ends.extend([(bar.interval().0, 0, index), (drawn_end(bar, history), 1, index)]);
        }

        ends.sort_unstable();
        let mut places = vec![[0.0; 2]; bars.len()];
        let mut x = 0.0;
        for tied in ends.chunk_by(|one, next| (one.0, one.1) == (next.0, next.1)) {
            x += GAP;
            for &(_, _, index) in tied.iter().filter(|(_, side, _)| *side == 1) {
                let label = sheet.text_width(&bars[index].label, label_style(sheet, Paint::Ink));
                x = f64::max(x, places[index][0] + label + sheet.pick(24.0, 10.0, 10.0));
            }
            tied.iter().for_each(|&(_, side, index)| places[index][side] = x);
        }

        let mut plan =
            Plan { bars: Vec::new(), rows: Vec::new(), names_width: 0.0, length: x + GAP };
        let mut clients: Vec<NodeId> =
            bars.iter().map(|bar| bar.op.client).chain(clients.iter().copied()).collect();
        clients.sort_unstable();
        clients.dedup();

        for client in clients {
            let first_row = plan.rows.len();
            plan.rows.push(client);
            for &(_, _, index) in
                ends.iter().filter(|(_, side, it)| *side == 0 && bars[*it].op.client == client)
            {
                let is_free = |row: &usize| {
                    plan.bars
                        .iter()
                        .all(|(_, other, [_, right])| other != row || *right < places[index][0])
                };
                let row = (first_row..plan.rows.len()).find(is_free).unwrap_or(plan.rows.len());
                plan.rows.resize(plan.rows.len().max(row + 1), client);
                plan.bars.push((&bars[index], row, places[index]));
            }

            let name = sheet.canvas.style.lab.node_name(client);
            plan.names_width =
                plan.names_width.max(sheet.text_width(&name, name_style(sheet)) + GAP);
        }
        plan
    }
}

/// Returns the position at which a bar ends. Without a response, that is the client's next request, unless the order
/// needs the request to take effect later.
fn drawn_end(bar: &Bar, history: &ClientHistory) -> u64 {
    let (start, end) = bar.interval();
    if bar.ended.is_some() {
        return end;
    }

    let own = history.bars.iter().filter(|it| it.op.client == bar.op.client);
    let next = own.map(|it| it.interval().0).filter(|it| *it > start).min().unwrap_or(end) - 1;
    match &history.finding {
        Finding::Order(order) if order.contains(&bar.op) => {
            let before =
                order.iter().take_while(|op| **op != bar.op).filter_map(|op| history.bar(*op));
            before.map(|it| it.interval().0 + 1).fold(next, u64::max)
        }
        _ => next,
    }
}

fn label_style(sheet: &Sheet, paint: Paint) -> TextStyle {
    bold(sheet.pick(15.0, 12.0, 12.0), paint)
}

fn name_style(sheet: &Sheet) -> TextStyle {
    regular(sheet.pick(16.0, 13.0, 13.0), Paint::Ink)
}

impl Sheet<'_> {
    /// Draws as many bars as fit into an area, and returns their number. `clients` get a row even if they have no bar.
    pub fn history(&mut self, area: Rect, history: &ClientHistory, clients: &[NodeId]) -> usize {
        self.history_with_endings(area, history, clients, &[])
    }

    /// Like [`history`](Sheet::history), with the times at which clients stopped waiting. A bar without a response ends
    /// there, unless the order needs its request to take effect.
    pub fn history_with_endings(
        &mut self,
        area: Rect,
        history: &ClientHistory,
        clients: &[NodeId],
        endings: &[(OpId, Time)],
    ) -> usize {
        let mut closed = history.clone();
        for bar in &mut closed.bars {
            if !matches!(&history.finding, Finding::Order(order) if order.contains(&bar.op)) {
                bar.ended = bar.ended.or(endings.iter().find(|it| it.0 == bar.op).map(|it| it.1));
            }
        }

        let plan = Plan::fitted(self, &closed, clients, (area.width(), area.height()));
        let track = Rect { left: area.left + plan.names_width, ..area };
        let stretch = (track.width() / plan.length).min(STRETCH_MAX);
        let pitch = area.height() / plan.rows.len().max(1) as f64;
        let middle = |row: usize| area.top + (row as f64 + 0.5) * pitch;
        let place = |&(_, row, [left, right]): &(&Bar, usize, [f64; 2])| {
            xywh(
                track.left + left * stretch,
                middle(row) - pitch * 0.36,
                (right - left) * stretch,
                pitch * 0.72,
            )
        };

        let place_of = |op: &OpId| plan.bars.iter().find(|(bar, ..)| bar.op == *op).map(place);
        if let Finding::Contradiction { since: Some(since), .. } = &history.finding
            && let Some(Rect { right: x, .. }) = place_of(since)
        {
            self.rect(Rect { left: x, ..area }, 6.0, fill(Paint::Ground));
            // The line passes behind the bars that are in its way.
            let mut top = area.top;
            let crossed =
                plan.bars.iter().map(place).filter(|bar| bar.left < x && x < bar.right - 1.0);
            for bar in crossed.chain([area.moved(0.0, area.height())]) {
                self.path(&[xy(x, top), xy(x, bar.top)], stroke(Paint::Ink, 1.6).dashed());
                top = bar.bottom;
            }
        }

        for (row, client) in plan.rows.iter().enumerate() {
            self.rect(
                xywh(track.left, middle(row) - 0.75, track.width(), 1.5),
                0.0,
                fill(Paint::Wire),
            );
            let name = self.canvas.style.lab.node_name(*client);
            self.text(xy(area.left, middle(row) + 5.0), &name, name_style(self));
        }

        let dots = match &history.finding {
            Finding::Order(order) => {
                dots(&order.iter().filter_map(place_of).collect::<Vec<_>>(), area.centre().y)
            }
            _ => Vec::new(),
        };

        if dots.len() > 1 {
            self.path(
                &dots.iter().map(Rect::centre).collect::<Vec<_>>(),
                stroke(Paint::GoodInk, 1.6),
            );
        }

        for placed in &plan.bars {
            self.history_bar(place(placed), history.bar(placed.0.op).unwrap_or(placed.0));
        }
        dots.iter().for_each(|dot| self.rect(*dot, 3.5, fill(Paint::GoodInk)));
        plan.bars.len()
    }

    fn history_bar(&mut self, area: Rect, bar: &Bar) {
        let colours = palette(bar.tone);
        let (brush, text) = match bar.tone {
            _ if bar.ended.is_none() => {
                (fill(Paint::Surface).edge(colours.line, 1.4).dashed(), colours.text)
            }
            Tone::Bad | Tone::Plain => {
                (fill(colours.solid).edge(colours.line, 1.4), colours.on_solid)
            }
            _ => (fill(colours.tint).edge(colours.line, 1.4), colours.text),
        };
        self.rect(area, 7.0, brush);
        self.text_in(area, &bar.label, label_style(self, text));
    }
}

/// Returns a dot on each bar, from left to right. A dot lies on the edge that faces `middle`, clear of the label.
fn dots(ordered: &[Rect], middle: f64) -> Vec<Rect> {
    let dot = |(index, bar): (usize, &Rect)| {
        let earliest = ordered[..index].iter().map(|it| it.left).fold(bar.left, f64::max);
        let latest = ordered[index..].iter().map(|it| it.right).fold(bar.right, f64::min);
        let share = 0.3 + 0.4 * (index as f64 + 0.5) / ordered.len() as f64;
        let y = if bar.centre().y < middle { bar.bottom } else { bar.top };
        Rect::around(xy(earliest + (latest - earliest) * share, y), 3.5)
    };
    ordered.iter().enumerate().map(dot).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dots_stay_on_their_bars_and_follow_the_order() {
        let bars = [(60.0, 30.0), (0.0, 100.0), (10.0, 70.0), (120.0, 20.0)]
            .map(|(x, width)| xywh(x, 0.0, width, 9.0));
        let places: Vec<f64> = dots(&bars, 0.0).iter().map(|dot| dot.centre().x).collect();
        assert!(places.is_sorted_by(|a, b| a < b));
        assert!(bars.iter().zip(places).all(|(bar, x)| bar.left < x && x < bar.right));
    }
}
