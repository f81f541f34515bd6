//! Text descriptions of the stage, for screen readers and the table view.

use crate::language::translate;
use crate::{msg, tr};

use super::{
    Cell, Cells, Figure, Grid, Lane, Machine, Part, PartKind, Pieces, Places, Plot,
    ResponsiveTable, Ripples, Shape, Ticks, Timeline,
};
use crate::stage::{Look, Sign, Stage};

impl Look {
    /// Returns the state's description as shown to users, such as `rejected at once`.
    pub fn word(self) -> &'static str {
        match self {
            Look::Waits => msg!("waiting"),
            Look::Abandoned => msg!("abandoned by the caller"),
            Look::Served => msg!("served"),
            Look::Failed => msg!("failed"),
            Look::Rejected => msg!("rejected at once"),
        }
    }

    /// Every state, in the order in which descriptions list them.
    pub const ALL: [Look; 5] =
        [Look::Waits, Look::Abandoned, Look::Served, Look::Failed, Look::Rejected];
}

impl Sign {
    /// Returns the text that replaces the badge for screen readers.
    pub fn word(self) -> &'static str {
        match self {
            Sign::Fault => tr!("state of a node" => "faulty"),
            Sign::Wrong => tr!("state of a node" => "wrong"),
            Sign::Right => tr!("state of a node" => "right"),
            Sign::Unknown => tr!("state of a node" => "not known yet"),
            Sign::Liar => tr!("state of a node" => "lies"),
            Sign::Alert => tr!("state of a node" => "has an error"),
            Sign::Seen => tr!("state of a node" => "detected"),
            Sign::Retry => tr!("state of a node" => "tried again"),
            Sign::Paused => tr!("state of a node" => "paused"),
            Sign::Cut => tr!("state of a node" => "cut off"),
        }
    }
}

impl Stage {
    /// Returns one row for each part that has content: its name and its state.
    pub fn table(&self) -> Vec<(String, String)> {
        let mut rows = Vec::new();
        for part in &self.parts {
            part.append_table_rows("", &mut rows);
        }
        rows
    }
}

impl Part {
    /// Describes the part in one sentence without a full stop. Returns an empty string for a mere container.
    pub fn describe(&self) -> String {
        match &self.what {
            PartKind::Row(_)
            | PartKind::Column(_)
            | PartKind::Table { .. }
            | PartKind::Bracketed { .. }
            | PartKind::Grid(_)
            | PartKind::Graph(_)
            | PartKind::Chain(_)
            | PartKind::Along(_)
            | PartKind::Across(_)
            | PartKind::Ranks(_)
            | PartKind::Circle(_)
            | PartKind::ResponsiveTable(_)
            | PartKind::Space => String::new(),
            PartKind::Only(_, part) => part.describe(),
            PartKind::Figure(figure) => {
                let Figure { name, title: (title, _), note: (note, _), sign, shape, .. } = figure;
                let name = if title.contains(name.as_str()) { "" } else { name };
                let sign = sign.filter(|_| *shape == Shape::Sign).map_or("", Sign::word);
                join_non_empty(&[name, title, note, sign])
            }
            PartKind::Unit(unit) => join_non_empty(&[&unit.title, &unit.note.0]),
            PartKind::Wire(wire) => match wire.link {
                Some((from, to)) if !wire.label.is_empty() => {
                    format!("{from} to {to}: {}", wire.label)
                }
                _ => wire.label.clone(),
            },
            PartKind::People(people) => {
                match people.outcomes.iter().filter(|it| **it == Some(Sign::Wrong)).count() {
                    0 if people.outcomes.len() == 1 => "1 person".into(),
                    1 if people.outcomes.len() == 1 => "1 person, not served".into(),
                    0 => format!("{} people", people.outcomes.len()),
                    failing => format!("{} people, {failing} not served", people.outcomes.len()),
                }
            }
            PartKind::Coins(coins) => format!(
                "{} {} of {}",
                coins.ids.len(),
                if coins.ids.len() == 1 { "coin" } else { "coins" },
                coins.value
            ),
            PartKind::Barrier(barrier) => join_non_empty(&[&barrier.title, &barrier.note.0]),
            PartKind::Fan(fan) => join_items(
                fan.layers
                    .iter()
                    .map(|layer| format!("calls at {}: {}", layer.title, layer.calls.len())),
            ),
            PartKind::Ripples(Ripples { subject, hops, rest }) => {
                let subject = subject.iter().map(|(_, text)| text.clone());
                join_items(
                    subject.chain(hops.iter().map(|hop| hop.title.clone())).chain([rest.1.clone()]),
                )
            }
            PartKind::Curve(curve) => {
                let timeout = curve.timeout.as_ref().map_or("", |(_, text)| text);
                join_non_empty(&[
                    &curve.now_text.0,
                    &curve.now_text.1,
                    &curve.intervals_text,
                    timeout,
                ])
            }
            PartKind::Race(race) => join_items(race.runners.iter().map(|it| {
                format!(
                    "{}: {} false {} {}",
                    it.name,
                    it.mistakes,
                    if it.mistakes == 1 { "alarm" } else { "alarms" },
                    it.time_text
                )
                .trim_end()
                .to_string()
            })),
            PartKind::Pieces(Pieces { saved, done, most }) => {
                format!(
                    "{done} {} done, {saved} saved, {} lost",
                    if *done == 1 { "piece" } else { "pieces" },
                    most.saturating_sub(*done)
                )
            }
            PartKind::Exchange(messages) => join_items(
                messages.iter().map(|it| it.loss.clone().unwrap_or_else(|| it.label.clone())),
            ),
            PartKind::Wall => "a wall".into(),
            PartKind::Text(text) => text.text.clone(),
            PartKind::Users { text, note } => join_non_empty(&["users", text, note]),
            PartKind::Lane(lane) => lane.describe(),
            PartKind::Places(places) => places.describe(),
            PartKind::Cells(cells) => cells.describe(),
            PartKind::Machine(Machine { title, note, .. }) => join_non_empty(&[title, note]),
            PartKind::Lever(lever, text) => join_non_empty(&[lever.word(), text]),
            PartKind::Gate { open, text } => {
                join_non_empty(&[if *open { "gate open" } else { "gate closed" }, text])
            }
            PartKind::Toggle { on, text, note } => {
                join_non_empty(&[text.as_str(), if *on { "on" } else { "off" }, note])
            }
            PartKind::Tank(tank) => {
                let limit = tank.limit.as_ref().map_or("", |(_, words)| words);
                join_non_empty(&[&tank.text, limit])
            }
            PartKind::Card(card) => {
                let mut words = vec![card.head.as_str()];
                words.extend(card.sign.map(Sign::word));
                words.extend(card.lines.iter().map(String::as_str));
                join_non_empty(&words)
            }
            PartKind::Ticks(ticks) => ticks.describe(),
            PartKind::Timeline(timeline) => timeline.describe(),
            PartKind::Plot(plot) => plot.describe(),
            PartKind::Ranges(ranges) => {
                join_non_empty(&ranges.ranges.iter().map(|range| &range.text).collect::<Vec<_>>())
            }
            PartKind::Phases(phases) => format!("now: {}", phases.names[phases.current]),
            PartKind::Says { says, truth, .. } => format!("reports {says}; actually {truth}"),
        }
    }

    /// Appends this part's table rows. `parent_title` is the title of the enclosing machine or unit.
    fn append_table_rows(&self, parent_title: &str, rows: &mut Vec<(String, String)>) {
        match &self.what {
            PartKind::Row(_)
            | PartKind::Column(_)
            | PartKind::Along(_)
            | PartKind::Across(_)
            | PartKind::Ranks(_)
            | PartKind::Circle(_)
            | PartKind::Only(..) => self
                .children(false)
                .into_iter()
                .for_each(|part| part.append_table_rows(parent_title, rows)),
            PartKind::Unit(unit) => {
                let title = if unit.title.is_empty() { parent_title } else { &unit.title };
                rows.extend(
                    (!unit.title.is_empty()).then(|| (unit.title.clone(), unit.note.0.clone())),
                );
                self.children(false)
                    .into_iter()
                    .for_each(|part| part.append_table_rows(title, rows));
            }
            PartKind::Bracketed { parts, brackets } => {
                parts.iter().for_each(|part| part.append_table_rows(parent_title, rows));
                rows.extend(brackets.iter().map(|it| (parent_title.to_string(), it.text.clone())));
            }
            PartKind::Table { rows: lines, .. }
            | PartKind::ResponsiveTable(ResponsiveTable { rows: lines, .. }) => {
                for line in lines {
                    let words = line.iter().map(Part::describe).filter(|words| !words.is_empty());
                    let mut words = words.collect::<Vec<_>>();
                    if !words.is_empty() {
                        rows.push((words.remove(0), words.join("; ")));
                    }
                }
            }
            PartKind::Grid(grid) => grid.append_table_rows(rows),
            PartKind::Graph(graph) => rows.extend(graph.table_rows()),
            PartKind::Chain(chain) => {
                for step in &chain.steps {
                    let inside = step.inside.iter().map(Part::describe);
                    let words: Vec<String> = step
                        .sign
                        .map(|sign| sign.word().into())
                        .into_iter()
                        .chain(inside)
                        .collect();
                    rows.push((step.head.clone(), join_non_empty(&words)));
                }
            }
            PartKind::Machine(machine) => {
                rows.push((machine.title.clone(), machine.note.clone()));
                machine.inside.iter().for_each(|part| part.append_table_rows(&machine.title, rows));
            }
            _ => {
                let words = self.describe();
                if !words.is_empty() {
                    rows.push((parent_title.to_string(), words));
                }
            }
        }
    }
}

impl Lane {
    fn describe(&self) -> String {
        let mut words: Vec<&str> = self.streams.iter().map(|stream| stream.text.as_str()).collect();
        if self.cut {
            words.push(tr!("the link is cut"));
        }
        join_non_empty(&words)
    }
}

impl Places {
    /// Returns the caption, followed by the number of requests in each state.
    fn describe(&self) -> String {
        let mut words = vec![self.text.clone()];
        for look in Look::ALL {
            let state = translate(look.word());
            match self.dots.iter().filter(|dot| dot.look == look).count() as u64 {
                0 => {}
                // Translators: the number of requests in a state such as "waiting". "{state}: {count}" avoids agreement.
                count if self.each == 1 => words.push(tr!("{count} {state}")),
                count => words.push(tr!("about {count} {state}", count = count * self.each)),
            }
        }

        if let Some((_, text)) = &self.limit {
            words.push(text.clone());
        }
        join_non_empty(&words)
    }
}

impl Cell {
    fn describe(&self) -> String {
        match self.sign {
            Some(sign) => format!("{} {}", self.value, sign.word()),
            None => self.value.clone(),
        }
    }
}

impl Cells {
    fn describe(&self) -> String {
        let values = self.cells.iter().map(Cell::describe).filter(|value| !value.is_empty());
        join_non_empty(&[&self.text, &values.collect::<Vec<_>>().join(" ")])
    }
}

impl Grid {
    /// Appends a row for each column that has a status, and then the values of each grid row.
    fn append_table_rows(&self, rows: &mut Vec<(String, String)>) {
        let columns = self.columns.iter().filter(|column| !column.note.is_empty());
        rows.extend(columns.map(|column| (column.head.clone(), column.note.clone())));
        for row in &self.rows {
            let values = row.cells.iter().map(Cell::describe).filter(|value| !value.is_empty());
            let values = values.collect::<Vec<_>>().join(" ");
            let sign = row.sign.map_or("", Sign::word);
            rows.push((row.text.clone(), join_non_empty(&[&values, row.note.as_str(), sign])));
        }
    }
}

impl Ticks {
    fn describe(&self) -> String {
        let count = |ages: &[crate::Span]| ages.iter().filter(|ago| **ago < self.span).count();
        let heard = count(&self.heard);
        let lost = match count(&self.lost) {
            0 => String::new(),
            lost => format!("{lost} lost"),
        };

        join_non_empty(&[
            &format!(
                "{} {} received in {}",
                heard,
                if heard == 1 { "heartbeat" } else { "heartbeats" },
                self.span
            ),
            &lost,
            &self.silence,
        ])
    }
}

impl Timeline {
    fn describe(&self) -> String {
        let stretches = self.stretches.iter().filter(|stretch| !stretch.text.is_empty());
        let mut words: Vec<String> = stretches
            .map(|stretch| format!("{} from {} to {}", stretch.text, stretch.from, stretch.until))
            .collect();
        let posts = self.posts.iter().filter(|post| !post.text.is_empty());
        words.extend(posts.map(|post| format!("{} at {}", post.text, post.at)));
        join_non_empty(&words)
    }
}

impl Plot {
    fn describe(&self) -> String {
        // The bars have no unit, so their values would mean nothing without the picture.
        let mut words = vec![format!("chart: {}", join_non_empty(&self.names))];
        words.extend(self.mark.iter().map(|(_, text)| text.clone()));
        join_non_empty(&words)
    }
}

fn join_non_empty(words: &[impl AsRef<str>]) -> String {
    let words = words.iter().map(AsRef::as_ref).filter(|words| !words.is_empty());
    words.collect::<Vec<&str>>().join(", ")
}

fn join_items(items: impl Iterator<Item = String>) -> String {
    join_non_empty(&items.collect::<Vec<_>>())
}
