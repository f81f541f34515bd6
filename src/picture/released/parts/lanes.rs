//! Lanes for requests, and the levers, walls and barriers that stop them.

use std::f64::consts::PI;

use faultline_sim::panel::BreakerState;
use faultline_sim::stage::{Barrier, Figure, Key, Lane, Look, Scale, Sign, Stream, Tone};

use crate::canvas::{Canvas, Pen};
use crate::cuts::Cut;
use crate::mark::{Anchor, Mark, MarkShape};
use crate::palette::Paint;
use crate::released::frame::{Align, Frame, UNLIMITED_HEIGHT_SLACK};
use crate::shapes::arc_points;
use crate::style::Style;
use crate::{Point, Rect};

/// The width of one track of a lane, at scale 1.
const TRACK_WIDTH: f64 = 32.0;
const TRACK_PITCH: f64 = 52.0;

/// Requests per second from which a stream is drawn even while single messages are on its track.
const BUSY_STREAM_RATE: u64 = 20;

/// Returns whether a stream consists of retries: failed requests that travel forward again.
fn is_retry_stream(stream: &Stream) -> bool {
    stream.look == Look::Failed && !stream.back
}

fn stream_tone(stream: &Stream) -> Tone {
    match stream.look {
        _ if stream.a_second == 0 => Tone::Quiet,
        _ if is_retry_stream(stream) => Tone::Doubt,
        Look::Waits => Tone::Special,
        Look::Abandoned => Tone::Quiet,
        Look::Served => Tone::Good,
        Look::Failed | Look::Rejected => Tone::Bad,
    }
}

impl<'a> Style<'a> {
    /// Returns a track for each stream. The first stream's label comes before the tracks, and the other labels after
    /// them.
    pub(super) fn lane_frame(self, lane: &'a Lane) -> Frame<'a> {
        let breadth =
            self.scaled(TRACK_WIDTH + TRACK_PITCH * lane.streams.len().saturating_sub(1) as f64);
        let anchors = self.by_orientation([Anchor::Start; 2], [Anchor::End, Anchor::Start]);
        let labels = |streams: &[Stream], anchor| {
            let text = |stream: &Stream| {
                Frame::text(&stream.text, self.note_font(stream_tone(stream)), anchor)
            };
            Frame::column(streams.iter().map(text).collect(), 0.0).with_align(Align::Stretch)
        };

        let (first, others) = lane.streams.split_at(lane.streams.len().min(1));
        let before = labels(first, anchors[0]);
        let after = labels(others, anchors[1]);
        let paint = move |canvas: &mut Canvas<'_>, area| canvas.draw_tracks(lane, area);
        if self.is_upright {
            let side = |labels: Frame<'a>| {
                let mut side = Frame::column(vec![labels], 0.0).with_align(Align::Stretch);
                side.width.minimum = self.scaled(110.0).max(72.0);
                side.width.ideal = (self.width - breadth) / 2.0 - self.scaled(14.0);
                side
            };

            let tracks = Frame::fixed(breadth, self.scaled(64.0))
                .with_height_slack(self.scaled(70.0))
                .with_background(paint);
            return Frame::row(vec![side(before), tracks, side(after)], self.scaled(10.0));
        }

        let line = self.note_font(Tone::Plain).line_height();
        let side = |labels: Frame<'a>| {
            labels.pad([0.0, self.scaled(10.0), 0.0, self.scaled(14.0)]).with_min_height(line)
        };
        let tracks = Frame::fixed(self.scaled(80.0), breadth).with_background(paint);
        let column = Frame::column(vec![side(before), tracks, side(after)], self.scaled(6.0));

        column
            .with_align(Align::Stretch)
            .round_width_up(self.scaled(50.0))
            .with_growth(2.0, self.scaled(240.0))
    }

    pub(super) fn lever_frame(self, lever: BreakerState, text: &str) -> Frame<'a> {
        let (title, note) = super::title_and_note(text);
        let caption = Figure::label(title, Tone::Plain).note(note, Tone::Quiet).scale(Scale::Large);
        self.knife_switch_frame(
            lever,
            self.by_orientation(290.0, 130.0),
            self.figure_frame(&caption),
        )
    }

    pub(super) fn gate_frame(self, is_open: bool, text: &str) -> Frame<'a> {
        let caption = if self.is_upright { "" } else { text };
        let caption = Frame::text(
            caption,
            self.note_font(if is_open { Tone::Quiet } else { Tone::Doubt }),
            Anchor::Middle,
        );

        self.knife_switch_frame(
            if is_open { BreakerState::Closed } else { BreakerState::Open },
            self.by_orientation(130.0, 64.0),
            caption,
        )
    }

    /// Returns the frame of a knife switch of this length. The switch is closed when its arm lies flat, and open when
    /// the arm is raised.
    fn knife_switch_frame(self, lever: BreakerState, length: f64, caption: Frame<'a>) -> Frame<'a> {
        let is_small = length < 135.0 && !(self.is_upright && length > 100.0);
        let length = self.scaled(length);
        let rise = length * 0.42;
        let paint = move |canvas: &mut Canvas<'_>, area| canvas.draw_switch(lever, area, length);
        if self.is_upright {
            let mut balance = Frame::default();
            balance.width.ideal = caption.width.ideal;
            return Frame::row(
                vec![balance, Frame::fixed(2.0 * rise, length).with_background(paint), caption],
                0.0,
            );
        }

        // Keep the wire at half height, level with the centres of the neighbouring parts.
        let (above, below) = if is_small {
            (
                Frame::fixed(length, rise * 0.9),
                caption.pad([self.scaled(12.0), 0.0, 0.0, 0.0]).with_min_height(rise * 0.9),
            )
        } else {
            (
                caption.pad([0.0, 0.0, rise + self.scaled(22.0), 0.0]),
                Frame::fixed(length, rise + self.scaled(70.0)),
            )
        };

        let wire = Frame::fixed(length, 1.0).with_background(paint);
        let column = Frame::column(vec![above, wire, below], 0.0).with_align(Align::Stretch);
        column.with_growth(1.0, if is_small { self.scaled(20.0) } else { self.scaled(110.0) })
    }

    pub(super) fn wall_frame(self) -> Frame<'a> {
        let reach = self.scaled(self.by_orientation(36.0, 18.0));
        Frame::fixed(self.scaled(40.0), self.scaled(13.0)).fill_width(0.01).with_background(
            move |canvas, area| {
                let limits = canvas.bounds.inset(-6.0);
                let wall = Rect {
                    left: (area.left - reach).max(limits.left),
                    right: (area.right + reach).min(limits.right),
                    ..area
                };
                canvas.draw_rect(wall, reach, Paint::Ink, Pen::NONE);
            },
        )
    }

    pub(super) fn barrier_frame(self, barrier: &'a Barrier) -> Frame<'a> {
        let (note, tone) = &barrier.note;
        let caption =
            self.figure_frame(&Figure::label(&barrier.title, Tone::Plain).note(note, *tone));
        let paint = move |canvas: &mut Canvas<'_>, area| canvas.draw_barrier(barrier, area);

        if self.is_upright {
            Frame::row(
                vec![
                    caption.with_min_ideal_width(self.scaled(150.0)),
                    Frame::fixed(self.scaled(200.0), self.scaled(16.0))
                        .fill_width(1.0)
                        .with_background(paint),
                ],
                self.scaled(8.0),
            )
        } else {
            Frame::column(
                vec![
                    caption,
                    Frame::fixed(self.scaled(17.0), self.scaled(170.0))
                        .with_height_slack(UNLIMITED_HEIGHT_SLACK)
                        .with_background(paint),
                ],
                self.scaled(12.0),
            )
        }
    }
}

impl Canvas<'_> {
    fn draw_tracks(&mut self, lane: &Lane, area: Rect) {
        let is_upright = self.style.is_upright;
        let half = self.scaled(TRACK_WIDTH) / 2.0;
        let (start, end) = if is_upright {
            (area.top + half * 0.3, area.bottom - half * 0.3)
        } else {
            (area.left + half * 0.5, area.right - half * 0.5)
        };

        let point = |along: f64, track: f64| {
            let across = half + self.style.scaled(TRACK_PITCH) * track;
            if is_upright {
                Point { x: area.left + across, y: along }
            } else {
                Point { x: along, y: area.top + across }
            }
        };

        let turns = lane.streams.get(1).is_some_and(|stream| stream.back) && !is_upright;
        let radius = self.scaled(TRACK_PITCH) / 2.0;
        let pen = Pen::new(Paint::Sunken, 2.0 * half);
        let turn = point(end - radius - half * 0.7, 0.5);
        let paths: Vec<[Point; 2]> = (0..lane.streams.len())
            .map(|track| {
                [
                    point(start + half * 0.5, track as f64),
                    point(
                        if turns && track == 1 { turn.x } else { end - half * 0.5 },
                        track as f64,
                    ),
                ]
            })
            .collect();

        let first_track = self.marks.len();
        if turns {
            self.draw_polyline(&arc_points(turn, (radius, radius), -PI / 2.0, PI / 2.0), pen);
        }
        paths.iter().for_each(|path| self.draw_polyline(path, pen));

        // The badge of the part before the lane may reach into it, and must stay on top.
        let is_covered = |mark: &Mark| {
            matches!(mark.ink, MarkShape::Sign { .. }) && mark.area().overlaps(&area.inset(-half))
        };
        if let Some(badge) = self.marks[..first_track].iter().rposition(is_covered) {
            self.marks[badge..].rotate_left(1);
        }
        self.draw_track_traffic(lane, paths);
    }

    /// Draws the messages, streams and cuts on a lane. `paths` has the two ends of each track.
    fn draw_track_traffic(&mut self, lane: &Lane, paths: Vec<[Point; 2]>) {
        let half = self.scaled(TRACK_WIDTH) / 2.0;
        let cut = self.record_shown_cut(lane.between, true);
        let cut = if lane.cut && !cut.is_any() { Cut::BOTH } else { cut };

        for (index, (stream, [from, to])) in lane.streams.iter().zip(paths).enumerate() {
            let reach = -half * 0.7 / from.distance(to).max(1.0);
            let path = [from.towards(to, reach), to.towards(from, reach)];
            let has_return_track = lane.streams.get(1).is_some_and(|stream| stream.back);
            let reversed = [path[1], path[0]];
            let has_messages = lane.between.is_some_and(|(caller, callee)| match index {
                0 => self.draw_messages(&path, (caller, callee), true, !has_return_track),
                _ => stream.back && self.draw_messages(&reversed, (callee, caller), true, false),
            });
            let path = if stream.back { reversed } else { path };
            let size = self.scaled(24.0);

            // With a track for each direction, a one-way cut blocks only its own track.
            let has_own_cut = has_return_track && cut.forward != cut.backward;
            let cut = if !has_own_cut {
                cut
            } else if stream.back == cut.backward {
                Cut::BOTH
            } else {
                Cut::default()
            };

            if (!has_messages || stream.a_second >= BUSY_STREAM_RATE) && !cut.is_any() {
                self.draw_stream(&path, stream.a_second, size, |canvas, at, _| {
                    if is_retry_stream(stream) {
                        canvas.draw_sign(at, size, Sign::Retry)
                    } else {
                        canvas.draw_moving_dot(at, size, stream.look, Tone::Plain)
                    }
                });
            }

            if has_own_cut || index == 0 || !stream.back {
                self.draw_cut(&[from, to], cut, if has_own_cut { 18.0 } else { 30.0 });
            }
        }
    }

    fn draw_switch(&mut self, lever: BreakerState, area: Rect, length: f64) {
        let is_upright = self.style.is_upright;
        let ends = if is_upright {
            [area.at(0.5, 0.0), area.at(0.5, 1.0)]
        } else {
            [area.at(0.0, 0.5), area.at(1.0, 0.5)]
        };

        self.set_symbol_area(
            Rect { left: ends[0].x, top: ends[0].y, right: ends[1].x, bottom: ends[1].y },
            false,
        );

        let arm = length * 0.62;
        let thick = (length * 0.05).clamp(3.0, self.scaled(14.0));
        let margin = (1.0 - arm / ends[0].distance(ends[1])) / 2.0;
        let pivot = ends[0].towards(ends[1], margin);
        let contact = ends[1].towards(ends[0], margin);

        let (raised, knob, beyond) = match lever {
            BreakerState::Closed => (0.0, Paint::Good, Paint::Ink),
            BreakerState::HalfOpen => (18.0, Paint::Doubt, Paint::Line),
            BreakerState::Open => (38.0, Paint::Doubt, Paint::Line),
        };

        self.draw_polyline(&[ends[0], pivot], Pen::new(Paint::Ink, thick * 0.55));
        self.draw_polyline(&[contact, ends[1]], Pen::new(beyond, thick * 0.55));
        self.draw_polyline(&[pivot, contact], Pen::thin(Paint::Line).dashed(true));
        self.draw_disc(contact, thick * 1.1, Paint::Surface, Pen::new(beyond, thick * 0.42));

        let degrees = if is_upright { 90.0 - raised } else { -raised };
        self.add_mark(pivot, MarkShape::Arm { length: arm, degrees, thick, knob });
        self.draw_disc(pivot, thick * 0.9, Paint::Surface, Pen::new(Paint::Ink, thick * 0.85));
    }

    fn draw_barrier(&mut self, barrier: &Barrier, area: Rect) {
        let is_upright = self.style.is_upright;
        let part = |from: f64, to: f64| {
            if is_upright {
                Rect { left: area.at(from, 0.0).x, right: area.at(to, 0.0).x, ..area }
            } else {
                Rect { top: area.at(0.0, from).y, bottom: area.at(0.0, to).y, ..area }
            }
        };

        let (fill, pen) = match barrier.tone {
            Tone::Pending | Tone::Gone => (Paint::None, Pen::thin(Paint::Line).dashed(true)),
            _ if barrier.gap.is_none() => (Paint::Ink, Pen::NONE),
            _ => (Paint::Line, Pen::NONE),
        };

        let (middle, half) = barrier.gap.map_or((0.5, 0.0), |gap| (f64::from(gap) / 100.0, 0.1));
        let pieces = if half > 0.0 {
            vec![part(0.0, middle - half), part(middle + half, 1.0)]
        } else {
            vec![area]
        };

        pieces
            .into_iter()
            .for_each(|piece| self.draw_rect(piece, area.width().min(area.height()), fill, pen));

        let centre = part(middle, middle).centre();
        // Set the area at which wires end, so that a wire passes unbroken through a gap in the barrier but stops in
        // front of a solid barrier.
        let body = Rect::around(centre, if half > 0.0 { 0.0 } else { self.scaled(20.0) });
        if let Some(spot) = self
            .part_bounds
            .iter_mut()
            .rfind(|spot| spot.key == self.current_key && self.current_key != Key::NONE)
        {
            spot.symbol_area = body;
            spot.area_with_caption = body;
        }

        if let Some(sign) = barrier.sign {
            self.draw_sign(centre, self.scaled(44.0), sign);
        }
    }
}
