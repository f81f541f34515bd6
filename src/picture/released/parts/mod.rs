//! Builds the frames for each kind of part. This file handles the containers.

mod cells;
mod circle;
mod curve;
mod exchange;
mod fan;
mod figure;
mod gauges;
mod grid;
mod lanes;
mod race;
mod ripples;
mod slots;
mod time;
mod unit;
mod work_strip;

use faultline_sim::stage::{
    ClickAction, Figure, Graph, Key, Part, PartKind, ResponsiveTable, Shape, Side, Sign, Size,
    Text, Tone, Unit,
};

use crate::mark::Anchor;
use crate::palette::palette;
use crate::released::frame::{Align, Frame, Table, UNLIMITED_HEIGHT_SLACK};
use crate::style::Style;

impl<'a> Style<'a> {
    /// Returns the frames of the parts that take up space in this orientation.
    pub(super) fn part_frames(self, parts: &'a [Part]) -> Vec<Frame<'a>> {
        self.visible_parts(parts)
            .map(|part| self.part_frame(part))
            .filter(|frame| !frame.is_empty())
            .collect()
    }

    fn graph_frame(self, graph: &'a Graph) -> Frame<'a> {
        let (measured, slack) = self.measure_graph(graph, |sheet| {
            sheet.frames(|_| &[]);
            sheet.lanes(|edge, _, _| edge.tone);
            sheet.cards(|_| &[]);
            sheet.labels();
        });

        Frame::fixed(measured.least_size.0, measured.least_size.1)
            .with_min_ideal_width(measured.ideal_width)
            .with_growth(1.0, slack.0)
            .with_height_slack(slack.1)
            .with_background(measured.paint)
    }

    fn visible_parts(self, parts: &'a [Part]) -> impl Iterator<Item = &'a Part> {
        parts.iter().filter_map(move |mut part| {
            while let PartKind::Only(when, inner) = &part.what {
                part = when.is_visible(self.is_upright).then_some(inner)?;
            }
            (!matches!(part.what, PartKind::Wire(_))).then_some(part)
        })
    }

    fn part_frame(self, part: &'a Part) -> Frame<'a> {
        let key = part.key;
        let frame = match &part.what {
            PartKind::Row(parts) => self.row_frame(parts),
            PartKind::Column(parts) => {
                let align = if parts.iter().all(unit::is_band_unit) {
                    Align::Stretch
                } else {
                    Align::Start
                };
                Frame::column(self.part_frames(parts), self.scaled(10.0)).with_align(align)
            }
            PartKind::Along(parts) => self.along_flow_frame(parts),
            PartKind::Across(parts) => self.across_flow_frame(parts),
            PartKind::Ranks(parts) => self.ranks_frame(parts),
            PartKind::Circle(parts) => self.circle_frame(parts),
            PartKind::Space if self.is_upright => {
                Frame::fixed(self.scaled(110.0), self.scaled(58.0).max(40.0))
                    .with_height_slack(self.scaled(50.0))
            }
            PartKind::Space => Frame::fixed(self.scaled(110.0).max(80.0), self.scaled(56.0))
                .with_min_ideal_width(self.scaled(170.0))
                .with_growth(3.0, self.scaled(260.0))
                .with_height_slack(self.scaled(90.0)),
            PartKind::Only(when, inner) if when.is_visible(self.is_upright) => {
                self.part_frame(inner)
            }
            PartKind::Only(..) | PartKind::Wire(_) => Frame::default(),
            PartKind::ResponsiveTable(rows) => self.rows_frame(rows),
            PartKind::Table { heads, rows } => self.table_frame(heads, rows),
            PartKind::Bracketed { parts, brackets } => self.row_with_bands(parts, brackets),
            PartKind::Chain(chain) => self.chain_frame(chain),
            PartKind::Text(text) => self.text_frame(text),
            PartKind::Figure(figure) => self.figure_frame(figure),
            PartKind::Unit(unit) => {
                self.unit_frame(key, unit, unit.corner.as_deref(), &unit.children)
            }
            PartKind::Machine(it) => self.unit_frame(
                key,
                &Unit::card(&it.title).note(&it.note, it.tone).tone(it.tone),
                None,
                &it.inside,
            ),
            PartKind::Card(it) => {
                let unit = Unit::card(&it.head)
                    .note(it.lines.join(" "), it.tone)
                    .tone(it.tone)
                    .sign(it.sign);
                self.unit_frame(key, &unit, None, &[])
            }
            PartKind::Users { text, note } => self.figure_frame(
                &Figure::new(Shape::Crowd).title(text, Tone::Plain).note(note, Tone::Quiet),
            ),
            PartKind::Says { says, truth, right } => {
                let (sign, tone) =
                    if *right { (Sign::Right, Tone::Good) } else { (Sign::Wrong, Tone::Bad) };
                self.figure_frame(&Figure::label(says, tone).note(truth, Tone::Quiet).sign(sign))
            }
            PartKind::Lane(lane) => self.lane_frame(lane),
            PartKind::Lever(lever, text) => self.lever_frame(*lever, text),
            PartKind::Gate { open, text } => self.gate_frame(*open, text),
            PartKind::Wall => self.wall_frame(),
            PartKind::Barrier(barrier) => self.barrier_frame(barrier),
            PartKind::Places(places) => self.slots_frame(key, places),
            PartKind::Cells(cells) => self.cells_frame(cells),
            PartKind::Coins(coins) => self.coins_frame(coins),
            PartKind::People(people) => self.people_frame(people),
            PartKind::Grid(grid) => self.grid_frame(key, grid),
            PartKind::Toggle { on, text, note } => self.toggle_frame(key, *on, text, note),
            PartKind::Tank(tank) => self.tank_frame(tank),
            PartKind::Ranges(ranges) => self.ranges_frame(ranges),
            PartKind::Plot(plot) => self.plot_frame(plot),
            PartKind::Phases(phases) => self.phases_frame(phases),
            PartKind::Ticks(ticks) => self.heartbeat_trace_frame(ticks),
            PartKind::Timeline(timeline) => self.timeline_frame(timeline),
            PartKind::Pieces(pieces) => self.work_strip_frame(*pieces),
            PartKind::Exchange(messages) => self.exchange_frame(messages),
            PartKind::Fan(fan) => self.fan_frame(fan),
            PartKind::Ripples(ripples) => self.ripples_frame(ripples),
            PartKind::Curve(curve) => self.curve_frame(curve),
            PartKind::Race(race) => self.race_frame(race),
            PartKind::Graph(graph) => self.graph_frame(graph),
        };

        with_key_and_action(self, frame, part)
    }

    fn text_frame(self, Text { text, size, tone }: &Text) -> Frame<'a> {
        let font = match size {
            Size::Small => self.note_font(*tone),
            Size::Normal => self.title_font(*tone),
            Size::Large => self.font(32.0, true, palette(*tone).text),
        };
        Frame::text(text, font, Anchor::Start).wrap_at(font.size * 40.0)
    }

    /// Returns a column whose gaps grow if there is spare height.
    pub(super) fn spaced_column(self, frames: Vec<Frame<'a>>, gap: f64) -> Frame<'a> {
        let spacer = || Frame::fixed(0.0, self.scaled(gap)).with_height_slack(self.scaled(36.0));
        Frame::column(frames.into_iter().flat_map(|frame| [spacer(), frame]).skip(1).collect(), 0.0)
    }

    /// Returns frames side by side, in as many rows of equal length as the width requires.
    pub(super) fn wrapping_row(self, frames: Vec<Frame<'a>>, gap: f64) -> Frame<'a> {
        let needed = |frame: &Frame<'_>| {
            frame.width.minimum + (frame.width.ideal - frame.width.minimum) * 0.25 + gap
        };
        let fits = |across: &usize| {
            frames
                .chunks(*across)
                .all(|row| row.iter().map(needed).sum::<f64>() - gap <= self.width)
        };

        let count = frames.len().max(1);
        let across = (1..=count).map(|rows| count.div_ceil(rows)).find(fits).unwrap_or(1);
        let mut frames = frames.into_iter();
        let rows = (0..count.div_ceil(across))
            .map(|_| Frame::row(frames.by_ref().take(across).collect(), gap));
        Frame::column(rows.collect(), gap.min(self.scaled(14.0)))
    }

    fn row_frame(self, parts: &'a [Part]) -> Frame<'a> {
        if self.is_upright {
            self.wrapping_row(self.part_frames(parts), self.scaled(16.0))
        } else {
            Frame::row(self.part_frames(parts), self.scaled(22.0))
        }
    }

    fn along_flow_frame(self, parts: &'a [Part]) -> Frame<'a> {
        let joins = |part: &Part| {
            matches!(
                part.what,
                PartKind::Lane(_)
                    | PartKind::Lever(..)
                    | PartKind::Gate { .. }
                    | PartKind::Space
                    | PartKind::Exchange(_)
            )
        };

        let mut frames = Vec::new();
        let mut needs_gap = false;
        for part in self.visible_parts(parts) {
            if needs_gap && !joins(part) {
                frames.push(if self.is_upright {
                    Frame::fixed(0.0, self.scaled(26.0)).with_height_slack(self.scaled(30.0))
                } else {
                    Frame::fixed(self.scaled(26.0), 0.0)
                        .with_min_ideal_width(self.scaled(56.0))
                        .with_growth(1.0, self.scaled(110.0))
                });
            }

            frames.push(self.part_frame(part));
            needs_gap = !joins(part);
        }

        // Stretch the two parties of a message exchange to the full height of its list of messages.
        let has_exchange = parts.iter().any(|part| matches!(part.what, PartKind::Exchange(_)));
        if self.is_upright {
            Frame::column(frames, 0.0)
        } else {
            Frame::row(frames, 0.0).with_align(if has_exchange {
                Align::Stretch
            } else {
                Align::Middle
            })
        }
    }

    fn across_flow_frame(self, parts: &'a [Part]) -> Frame<'a> {
        if self.is_upright {
            let narrow = Style {
                width: self.width / self.visible_parts(parts).count().clamp(1, 3) as f64,
                ..self
            };
            self.wrapping_row(narrow.part_frames(parts), self.scaled(12.0))
        } else {
            self.spaced_column(self.part_frames(parts), 12.0).with_align(Align::Stretch)
        }
    }

    /// Returns a row of figures whose size grows with their rank. In a portrait picture, the figures form a column with
    /// the largest figure at the top.
    fn ranks_frame(self, parts: &'a [Part]) -> Frame<'a> {
        let count = parts.len() as f64;
        let (least, most) = self.by_orientation((70.0, 150.0), (42.0, 76.0));
        let most = least + (most - least) * (5.0 / count).min(1.0);
        let frame = |(rank, part): (usize, &'a Part)| match &part.what {
            PartKind::Figure(figure) => {
                let size =
                    self.scaled(least + (most - least) * rank as f64 / (count - 1.0).max(1.0));
                with_key_and_action(self, self.sized_figure_frame(figure, size.max(28.0)), part)
            }
            _ => self.part_frame(part),
        };

        let frames = parts.iter().enumerate().map(frame);
        if self.is_upright {
            let column = self.spaced_column(frames.rev().collect(), 8.0).with_align(Align::Start);
            return column.pad([0.0, self.scaled(90.0), 0.0, self.scaled(110.0)]);
        }

        let spacer = || Frame::fixed(self.scaled(8.0), 0.0).fill_width(1.0);
        Frame::row(frames.flat_map(|frame| [spacer(), frame]).skip(1).collect(), 0.0)
            .pad([0.0, self.scaled(16.0), 0.0, self.scaled(16.0)])
            .with_min_height(self.scaled(380.0))
            .with_height_slack(UNLIMITED_HEIGHT_SLACK)
    }

    fn rows_frame(
        self,
        ResponsiveTable { headings: heads, rows, card_columns: cards }: &'a ResponsiveTable,
    ) -> Frame<'a> {
        if self.is_upright {
            return self.rows_as_paragraphs(rows);
        }

        let cell = |part: &'a Part| match &part.what {
            // Right-align the figures, so that their symbols line up regardless of the captions' lengths.
            PartKind::Figure(Figure { caption_side: Side::Left, .. }) => Frame::row(
                vec![Frame::fixed(0.1, 0.0).fill_width(0.001), self.part_frame(part)],
                0.0,
            ),
            PartKind::Unit(_) => {
                Frame::column(vec![self.part_frame(part)], 0.0).with_align(Align::Stretch)
            }
            _ => Frame::column(vec![self.part_frame(part)], 0.0).with_align(Align::Start),
        };

        let line = |parts: &'a Vec<Part>, slack: f64| {
            parts.iter().map(|part| cell(part).with_height_slack(slack)).collect()
        };
        let rows = [line(heads, 0.0)]
            .into_iter()
            .chain(rows.iter().map(|row| line(row, self.scaled(90.0))))
            .collect();
        let card = |columns: &std::ops::Range<usize>| {
            (columns.clone(), heads.get(columns.start).map_or(Key::NONE, |head| head.key))
        };

        let (gap, edge) = if cards.is_empty() {
            (self.scaled(22.0), 0.0)
        } else {
            (self.scaled(62.0), self.scaled(18.0))
        };

        Frame::table(Table {
            rows,
            gaps: (gap, self.scaled(8.0)),
            cards: cards.iter().map(card).collect(),
        })
        .pad([edge; 4])
    }

    fn table_frame(self, heads: &[&str], rows: &'a [Vec<Part>]) -> Frame<'a> {
        let heads = heads
            .iter()
            .map(|head| Frame::text(head, self.note_font(Tone::Quiet), Anchor::Middle))
            .collect();
        let rows = [heads]
            .into_iter()
            .chain(rows.iter().map(|row| row.iter().map(|part| self.part_frame(part)).collect()));

        Frame::table(Table {
            rows: rows.collect(),
            gaps: (self.scaled(14.0), self.scaled(10.0)),
            cards: Vec::new(),
        })
    }

    /// Lays out a table for a portrait picture. Each row becomes a block: its narrow parts share the first line, and
    /// each stretchable part gets its own line below.
    fn rows_as_paragraphs(self, rows: &'a [Vec<Part>]) -> Frame<'a> {
        let paragraph = |row: &'a Vec<Part>| {
            let (wide, narrow): (Vec<_>, Vec<_>) =
                self.part_frames(row).into_iter().partition(|frame| frame.width.grow_weight > 1.0);
            let spacer = || Frame::fixed(self.scaled(8.0), 0.0).fill_width(1.0);
            let first = Frame::row(
                narrow.into_iter().flat_map(|frame| [spacer(), frame]).skip(1).collect(),
                0.0,
            );
            Frame::column([first].into_iter().chain(wide).collect(), 2.0).with_align(Align::Stretch)
        };

        self.spaced_column(rows.iter().map(paragraph).collect(), 8.0).with_align(Align::Stretch)
    }
}

/// Splits a caption at its line break. A caption without one may use `: ` as the separator.
fn title_and_note(caption: &str) -> (&str, &str) {
    caption.split_once('\n').or_else(|| caption.split_once(": ")).unwrap_or((caption, ""))
}

/// Sets a frame's key and click action to those of `part`.
fn with_key_and_action<'a>(style: Style<'_>, frame: Frame<'a>, part: &Part) -> Frame<'a> {
    let frame = frame.with_key(part.key);
    let Some(touch) = &part.touch else { return frame };
    let words = match touch {
        ClickAction::Node(node) => style.describe_node(*node, part.describe()),
        _ => part.describe(),
    };
    frame.on_click(touch.clone(), words)
}
