//! Quantities and states: tanks, meters, ranges, plots, switches and phases.

use std::f64::consts::{PI, TAU};

use faultline_sim::stage::{Figure, Key, Phases, Plot, Ranges, Side, Tank, Tone};

use crate::canvas::{Canvas, Pen};
use crate::mark::Anchor;
use crate::palette::{Paint, is_coloured, palette};
use crate::released::frame::{Align, Frame, Table};
use crate::shapes::arc_points;
use crate::style::Style;
use crate::{Point, Rect};

fn fraction(value: u64, max: u64) -> f64 {
    (value as f64 / max.max(1) as f64).min(1.0)
}

/// Returns the tone in which a fill level is drawn: `tone` itself if it has a colour, and blue if it is a shade of
/// grey.
fn level_tone(tone: Tone) -> Tone {
    if is_coloured(tone) { tone } else { Tone::Special }
}

impl<'a> Style<'a> {
    pub(super) fn tank_frame(self, tank: &'a Tank) -> Frame<'a> {
        let limit = tank.limit.as_ref().map_or("", |(_, text)| text);
        if tank.upright {
            let vessel = Frame::fixed(
                self.scaled(self.by_orientation(260.0, 220.0)),
                self.scaled(self.by_orientation(150.0, 96.0)),
            )
            .with_growth(1.0, self.scaled(90.0));

            let vessel = vessel
                .with_height_slack(self.scaled(90.0))
                .with_background(move |canvas, area| canvas.draw_tank(tank, area));
            return Frame::column(
                vec![vessel, Frame::text(limit, self.note_font(Tone::Quiet), Anchor::Middle)],
                self.scaled(8.0),
            );
        }

        let bar = Frame::fixed(self.scaled(90.0), self.scaled(22.0))
            .with_min_ideal_width(self.scaled(150.0))
            .with_background(move |canvas, area| canvas.draw_meter(tank, area));
        let text = Frame::text(&tank.text, self.label_font(tank.tone), Anchor::Start);
        let mut frames = vec![text, bar];
        if let Some((at, _)) = tank.limit.as_ref()
            && !limit.is_empty()
        {
            // Dividing the free space as the tick divides the bar keeps the label under the tick.
            let share = fraction(*at, tank.max).clamp(0.01, 0.99);
            let space = |weight: f64| Frame::fixed(1.0, 0.0).fill_width(weight);
            let label = Frame::text(limit, self.note_font(Tone::Quiet), Anchor::Middle);
            frames.push(Frame::row(vec![space(share), label, space(1.0 - share)], 0.0));
        }

        Frame::column(frames, self.scaled(9.0))
            .with_align(Align::Stretch)
            .round_width_up(self.scaled(40.0))
            .with_growth(2.0, self.scaled(300.0))
    }

    pub(super) fn ranges_frame(self, ranges: &'a Ranges) -> Frame<'a> {
        let rows = ranges.ranges.iter().map(|range| {
            let bar = Frame::fixed(self.scaled(160.0), self.scaled(24.0))
                .fill_width(4.0)
                .with_background(move |canvas, area| {
                    let colours = palette(level_tone(range.tone));
                    let half = area.height() / 2.0;
                    let x = |value| {
                        area.left + half + (area.width() - 2.0 * half) * fraction(value, ranges.max)
                    };
                    canvas.draw_polyline(
                        &[area.at(0.0, 0.5), area.at(1.0, 0.5)],
                        Pen::thin(Paint::Wire),
                    );

                    canvas.draw_rect(
                        Rect {
                            left: x(range.least) - half,
                            right: x(range.greatest) + half,
                            ..area
                        },
                        half,
                        colours.tint,
                        Pen::thin(colours.line),
                    );

                    canvas.draw_disc(
                        Point { x: x(range.value), ..area.centre() },
                        half * 0.6,
                        colours.solid,
                        Pen::NONE,
                    );
                });

            vec![
                Frame::text(&range.text, self.label_font(range.tone), Anchor::Start)
                    .round_width_up(self.scaled(60.0)),
                bar,
            ]
        });

        let rows = rows.chain([vec![Frame::default(), self.axis_labels(&ranges.ends)]]);
        if self.is_upright {
            Frame::column(rows.flatten().collect(), self.scaled(4.0)).with_align(Align::Stretch)
        } else {
            Frame::table(Table {
                rows: rows.collect(),
                gaps: (self.scaled(24.0), self.scaled(10.0)),
                cards: Vec::new(),
            })
        }
    }

    /// Returns the labels at the two ends of an axis.
    fn axis_labels(self, (from, to): &(String, String)) -> Frame<'a> {
        let text = |text, anchor| Frame::text(text, self.font(14.0, false, Paint::Soft), anchor);
        Frame::row(
            vec![
                text(from, Anchor::Start),
                Frame::fixed(8.0, 0.0).fill_width(1.0),
                text(to, Anchor::End),
            ],
            0.0,
        )
    }

    pub(super) fn plot_frame(self, plot: &'a Plot) -> Frame<'a> {
        let names = plot.names.into_iter().zip(plot.tones).map(|(name, tone)| {
            Frame::text(name, self.label_font(level_tone(tone)), Anchor::Start)
        });
        let mark = plot.mark.as_ref().map_or("", |(_, text)| text);
        let legend =
            names.chain([Frame::text(mark, self.label_font(Tone::Plain), Anchor::Start)]).collect();
        let area = Frame::fixed(self.scaled(200.0), self.scaled(56.0))
            .with_height_slack(self.scaled(70.0))
            .with_background(move |canvas, area| canvas.draw_plot(plot, area));
        let legend = Frame::column(vec![self.wrapping_row(legend, self.scaled(22.0))], 0.0)
            .with_align(Align::Start);

        Frame::column(vec![legend, area, self.axis_labels(&plot.ends)], self.scaled(5.0))
            .with_align(Align::Stretch)
            .fill_width(4.0)
    }

    pub(super) fn toggle_frame(self, key: Key, is_on: bool, text: &str, note: &str) -> Frame<'a> {
        let height = self.scaled(38.0).max(24.0);
        let switch = Frame::fixed(height * 1.85, height).with_background(move |canvas, area| {
            canvas.draw_rect(
                area,
                height,
                if is_on { Paint::Blue } else { Paint::Line },
                Pen::NONE,
            );

            let at = Point {
                x: if is_on { area.right - height / 2.0 } else { area.left + height / 2.0 },
                ..area.centre()
            };
            canvas.with_key(Key("knob", key.1 << 8 | key.0.len() as u64), |canvas| {
                canvas.draw_disc(at, height * 0.39, Paint::Surface, Pen::NONE)
            });
        });

        let caption = Figure::label(text, Tone::Plain)
            .note(note, if is_on { Tone::Quiet } else { Tone::Doubt })
            .caption_side(Side::Right);
        Frame::row(vec![switch, self.figure_frame(&caption)], self.scaled(14.0))
    }

    pub(super) fn phases_frame(self, phases: &'a Phases) -> Frame<'a> {
        let font = self.label_font(Tone::Plain);
        let pills = phases.names.iter().enumerate().flat_map(|(index, name)| {
            let arrow = Frame::fixed(self.scaled(self.by_orientation(44.0, 24.0)), 8.0)
                .with_background(|canvas, area| {
                    canvas.draw_arrow(
                        &[area.at(0.2, 0.5), area.at(0.8, 0.5)],
                        Pen::thin(Paint::Line),
                        4.5,
                    );
                });

            let pill = Frame::fixed(font.width(name) + font.size * 1.5, font.size * 2.1)
                .with_background(move |canvas, area| {
                    let colours =
                        palette(if phases.is_normal { Tone::Special } else { Tone::Doubt });
                    let (fill, pen, paint) = if index == phases.current {
                        (colours.tint, Pen::new(colours.line, 1.8), Paint::Ink)
                    } else {
                        (Paint::Sunken, Pen::NONE, Paint::Soft)
                    };
                    canvas.draw_rect(area, area.height(), fill, pen);
                    canvas.draw_text(area.centre(), name, font.with_paint(paint), Anchor::Middle);
                });
            [arrow, pill]
        });

        self.wrapping_row(pills.skip(1).collect(), 0.0)
    }
}

impl Canvas<'_> {
    fn draw_tank(&mut self, tank: &Tank, area: Rect) {
        self.set_symbol_area(area, false);
        let round = self.scaled(20.0);
        let colours = palette(level_tone(tank.tone));
        let corner = |x: f64, from: f64| {
            arc_points(Point { x, y: area.bottom - round }, (round, round), from, from + PI / 2.0)
        };
        let floor = [corner(area.right - round, 0.0), corner(area.left + round, PI / 2.0)].concat();
        let surface =
            (area.bottom - area.height() * fraction(tank.value, tank.max)).min(area.bottom - round);

        let phase = self.style.scene.time.0 as f64 / 1e6 * 2.0;
        let wave = (0..=32).map(|step| {
            let x = f64::from(step) / 32.0;
            Point {
                x: area.at(x, 0.0).x,
                y: (surface + self.scaled(3.0) * libm::sin(x * 2.5 * TAU + phase)).max(area.top),
            }
        });

        let fill = if tank.tone == Tone::Doubt { Paint::Doubt } else { colours.tint };
        if tank.value > 0 {
            self.draw_polygon(
                &wave.chain(floor.iter().copied()).collect::<Vec<_>>(),
                fill,
                Pen::NONE,
                1.0,
            );
        }

        let pen = Pen::new(
            if tank.tone == Tone::Bad { Paint::Bad } else { Paint::Ink },
            self.scaled(4.0),
        );
        self.draw_polyline(
            &[vec![area.at(1.0, 0.0)], floor, vec![area.at(0.0, 0.0)]].concat(),
            pen,
        );

        // The first word is the reading. The reading is written inside the liquid if the liquid is deep enough, and
        // otherwise above the liquid.
        let (figure, rest) = tank.text.split_once(' ').unwrap_or((&tank.text, ""));
        let large = self.style.font(38.0, true, Paint::Ink);
        let small = self.style.note_font(Tone::Plain);
        let lines = crate::text_metrics::wrap_lines(
            rest,
            small.size,
            false,
            area.width() - self.scaled(24.0),
        );

        let height = large.size * 1.15 + lines.len() as f64 * small.line_height();
        let is_inside = area.bottom - surface > area.height() / 2.0;
        let middle =
            if is_inside { (surface + area.bottom) / 2.0 } else { (area.top + surface) / 2.0 };
        let top = (middle - height / 2.0).clamp(area.top, (area.bottom - height).max(area.top));
        let paint = if is_inside && fill == Paint::Doubt { Paint::OnBright } else { Paint::Ink };
        let at = Point { x: area.centre().x, y: top + large.size * 0.55 };

        self.draw_text(at, figure, large.with_paint(paint), Anchor::Middle);
        for (index, line) in lines.iter().enumerate() {
            self.draw_text(
                at.moved(0.0, large.size * 0.6 + (index as f64 + 0.5) * small.line_height()),
                line,
                small.with_paint(paint),
                Anchor::Middle,
            );
        }
    }

    /// Draws a horizontal bar, which is red if it exceeds the limit.
    fn draw_meter(&mut self, tank: &Tank, area: Rect) {
        let x = |value| area.left + area.width() * fraction(value, tank.max);
        let limit = tank.limit.as_ref().map(|(at, _)| *at);
        let round = area.height();
        let is_over = limit.is_some_and(|limit| tank.value > limit);
        match tank.tone {
            Tone::Pending => {
                return self.draw_rect(
                    Rect { right: x(tank.value), ..area },
                    round,
                    Paint::None,
                    Pen::thin(Paint::DoubtLine).dashed(true),
                );
            }
            _ => self.draw_rect(area, round, Paint::Sunken, Pen::NONE),
        }

        let fill = if tank.tone == Tone::Good {
            Paint::Good
        } else {
            palette(level_tone(tank.tone)).solid
        };

        self.draw_rect(
            Rect { right: x(tank.value), ..area },
            round,
            if is_over { Paint::Bad } else { fill },
            Pen::NONE,
        );

        let Some(limit) = limit else { return };
        self.draw_rect(
            Rect::from_centre_size(
                Point { x: x(limit), ..area.centre() },
                3.0,
                area.height() + self.scaled(14.0),
            ),
            1.5,
            Paint::Ink,
            Pen::NONE,
        );
    }

    /// Draws two stacked series as steps.
    fn draw_plot(&mut self, plot: &Plot, area: Rect) {
        let count = plot.bars.len().max(1) as f64;
        let most = plot.bars.iter().map(|[low, high]| low + high).max().unwrap_or(1);
        let steps = |of: fn(&[u64; 2]) -> u64| -> Vec<Point> {
            let step = |(index, bar): (usize, &[u64; 2])| {
                [0.0, 1.0]
                    .map(|end| area.at((index as f64 + end) / count, 1.0 - fraction(of(bar), most)))
            };
            plot.bars.iter().enumerate().flat_map(step).collect()
        };

        let series = [
            (steps(|[low, high]| low + high), plot.tones[1]),
            (steps(|[low, _]| *low), plot.tones[0]),
        ];
        for (line, tone) in series {
            let colours = palette(level_tone(tone));
            self.draw_polygon(
                &[&line[..], &[area.at(1.0, 1.0), area.at(0.0, 1.0)]].concat(),
                colours.tint,
                Pen::NONE,
                1.0,
            );
            self.draw_polyline(&line, Pen::new(colours.line, 1.8));
        }

        self.draw_polyline(&[area.at(0.0, 1.0), area.at(1.0, 1.0)], Pen::thin(Paint::Line));
        if let Some((at, _)) = &plot.mark {
            let x = (*at as f64 / 100.0 / count).min(1.0);
            self.draw_polyline(&[area.at(x, 0.0), area.at(x, 1.0)], Pen::new(Paint::Ink, 2.5));
        }
    }
}
