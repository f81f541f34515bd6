//! The space-time diagram: a line per phone, the posts between them, and the past and future of one post.

use faultline_picture::{
    Glyph, Paint, Point, Rect, Sheet, Sign, Tone, bezier_points, bold, fill, stroke, xy,
};
use faultline_sim::{Span, Time};

use super::{Chat, Screen, selected_phone};
use crate::protocol::post::{Kind, NAMES, is_within, phone_id};
use crate::spec::history::{Fate, Trip, Written};

/// The shortest time that the diagram covers, and the time that it leaves free at each end.
const WINDOW_MIN: Span = Span::from_ms(2_600);
const MARGIN: Span = Span::from_ms(300);
/// Posts that precede the focus by less than this are shown with it.
const CONTEXT: Span = Span::from_ms(1_500);

pub struct Diagram<'a> {
    pub chat: &'a Chat,
    pub area: Rect,
    /// The rectangle between the outer phones' lines.
    pub lines: Rect,
    is_upright: bool,
    pub start: Time,
    pub end: Time,
    pub now: Time,
    /// The post whose past and future are tinted: the selected phone's latest, one in trouble, or the latest of all.
    pub focus: Option<&'a Written>,
}

impl<'a> Diagram<'a> {
    pub fn new(chat: &'a Chat, sheet: &Sheet, area: Rect) -> Diagram<'a> {
        let selected = chat.posts.iter().rfind(|it| Some(it.post.author) == selected_phone(sheet));
        let troubled =
            chat.screens.iter().filter_map(Screen::troubled_post).map(|post| post.id).max();
        let last = chat.posts.last();
        let missing =
            chat.missing.as_ref().filter(|it| Some(it.at + CONTEXT) < last.map(|it| it.at));
        let focus = selected.or(troubled.and_then(|id| chat.written(id))).or(missing).or(last);
        let first = focus.and_then(|focus| {
            chat.posts.iter().find(|it| focus.post.answers(&it.post) || it.at + CONTEXT >= focus.at)
        });

        let now = sheet.scene().time;
        let start = Time(
            first.map_or(now, |it| it.at).0.saturating_sub(MARGIN.0 * sheet.pick(3, 2, 4) / 2),
        );

        // The diagram stands still while nothing happens.
        let events = chat.screens.iter().filter_map(|it| it.shown.first()).map(|(_, at)| *at);
        let latest = chat.trips.iter().map(|trip| trip.ends_at).chain(events).max().unwrap_or(now);
        let end = (start + WINDOW_MIN).max(latest.min(now) + MARGIN);
        let [left, top, right, bottom] =
            sheet.pick([136.0, 80.0, 10.0, 76.0], [84.0, 44.0, 6.0, 44.0], [48.0, 62.0, 48.0, 6.0]);
        let lines = Rect {
            left: area.left + left,
            top: area.top + top,
            right: area.right - right,
            bottom: area.bottom - bottom,
        };

        Diagram { chat, area, lines, is_upright: sheet.is_upright(), start, end, now, focus }
    }

    /// Returns the place of an instant. The phones' lines are at the levels 0, 1 and 2.
    pub fn place(&self, time: Time, level: f64) -> Point {
        let along =
            (time.since(self.start).0 as f64 / self.end.since(self.start).0 as f64).min(1.0);
        if self.is_upright {
            self.lines.at(level / 2.0, along)
        } else {
            self.lines.at(along, level / 2.0)
        }
    }

    pub fn posts(&self) -> impl DoubleEndedIterator<Item = &'a Written> {
        self.chat.posts.iter().filter(|it| it.at >= self.start)
    }

    pub fn trips(&self) -> impl Iterator<Item = &'a Trip> {
        self.chat
            .trips
            .iter()
            .filter(|trip| (self.start..=self.now.min(trip.ends_at)).contains(&trip.sent_at))
    }

    pub fn is_slow(&self, trip: &Trip) -> bool {
        trip.fate != Fate::Lost && trip.ends_at.since(trip.sent_at).0 > self.chat.latency.0 * 3 / 2
    }

    /// Returns the place of a post after a share of its trip. A slow post lingers between the lines.
    pub fn place_on(&self, trip: &Trip, share: f64) -> Point {
        let across = if self.is_slow(trip) {
            0.75 * (1.0 - libm::pow(1.0 - share, 14.0)) + 0.25 * libm::pow(share, 12.0)
        } else {
            share
        };
        let time = trip.sent_at + Span((trip.ends_at.since(trip.sent_at).0 as f64 * share) as u64);
        self.place(time, trip.from as f64 + (trip.to as f64 - trip.from as f64) * across)
    }

    /// Returns the share of a trip that is drawn.
    pub fn progress(&self, trip: &Trip) -> f64 {
        let share = self.now.since(trip.sent_at).0 as f64
            / trip.ends_at.since(trip.sent_at).0.max(1) as f64;
        share.min(match trip.fate {
            Fate::Lost => 0.75,
            // On the receiver's line, it would seem delivered.
            Fate::Travelling if trip.was_receiver_paused => 0.9,
            _ => 1.0,
        })
    }

    pub fn path_of(&self, trip: &Trip) -> Vec<Point> {
        let progress = self.progress(trip);
        let steps = if self.is_slow(trip) { 64 } else { 1 };
        (0..=steps)
            .map(|step| self.place_on(trip, progress * f64::from(step) / f64::from(steps)))
            .collect()
    }

    pub fn draw(&self, sheet: &mut Sheet) {
        if let Some(focus) = self.focus
            && sheet.is_revealed()
        {
            self.draw_past_and_future(sheet, focus);
        }

        for level in [0.0, 1.0, 2.0] {
            let [start, now, end] =
                [self.start, self.now, self.end].map(|time| self.place(time, level));
            sheet.arrow(&[start, end], stroke(Paint::Wire, 1.4).dashed());
            sheet.path(&[start, now], stroke(Paint::Line, 1.6));
        }

        self.draw_phones(sheet);
        self.trips().for_each(|trip| self.draw_trip(sheet, trip));
        self.draw_events(sheet);
        self.draw_labels(sheet);
    }

    /// Returns, for one phone, the last instant in the past of a post and the first in its future.
    fn horizon(&self, focus: &Written, phone: usize) -> (Time, Time) {
        let effects = self.posts().filter(|it| is_within(focus.past, it.past));
        let effect = effects.filter_map(|it| self.chat.screens[phone].shown_at(it.post.id)).min();
        (self.chat.last_cause(focus, phone).max(self.start), effect.unwrap_or(self.now))
    }

    fn draw_past_and_future(&self, sheet: &mut Sheet, focus: &Written) {
        let corners = [(0, -0.1), (0, 0.0), (1, 1.0), (2, 2.0), (2, 2.1)];
        for (is_past, edge, paint) in
            [(true, self.start, Paint::PaleBlue), (false, self.now, Paint::Sunken)]
        {
            let border = corners.map(|(phone, level)| {
                let (past, future) = self.horizon(focus, phone);
                self.place(if is_past { past } else { future }, level)
            });
            sheet.path(
                &[&border[..], &[self.place(edge, 2.1), self.place(edge, -0.1)]].concat(),
                fill(paint),
            );
        }
    }

    fn draw_phones(&self, sheet: &mut Sheet) {
        let (width, height, x, y) = sheet.pick(
            (80.0, 84.0, -50.0, 0.0),
            (52.0, 56.0, -30.0, 0.0),
            (80.0, 28.0, 0.0, -18.0),
        );

        let cards = [0.0, 1.0, 2.0].map(|level| {
            Rect::from_centre_size(self.place(self.start, level).moved(x, y), width, height)
        });
        let side = |phone: usize, along, across| {
            if self.is_upright {
                cards[phone].at(across, along)
            } else {
                cards[phone].at(along, across)
            }
        };

        let (x, y) = sheet.pick((-38.0, 0.0), (-20.0, 0.0), (0.0, -22.0));
        let first = side(0, 0.0, 0.5);
        let last = side(2, 0.0, 0.5);
        for (from, to, path) in [
            (0, 1, vec![side(0, 0.5, 1.0), side(1, 0.5, 0.0)]),
            (1, 2, vec![side(1, 0.5, 1.0), side(2, 0.5, 0.0)]),
            (0, 2, bezier_points([first, first.moved(x, y), last.moved(x, y), last], 24)),
        ] {
            let ends = (phone_id(from), phone_id(to));
            let is_altered = sheet.scene().links.iter().any(|it| {
                it.settings.is_some() && [(it.from, it.to), (it.to, it.from)].contains(&ends)
            });
            sheet.lane(ends, &path, stroke(if is_altered { Paint::Bad } else { Paint::Wire }, 2.0));
        }

        for (phone, card) in cards.into_iter().enumerate() {
            let is_failing = self.chat.screens[phone].is_failing;
            sheet.node(phone_id(phone), card, |sheet| {
                sheet.card(card, Tone::Plain);
                if !self.is_upright {
                    sheet.person(
                        card.at(0.5, 0.36),
                        height * 0.4,
                        Paint::Ink,
                        is_failing.then_some(Sign::Wrong),
                    );
                }

                let at = xy(
                    card.centre().x + sheet.pick(0.0, 2.0, 3.0),
                    card.bottom - sheet.pick(12.0, 7.0, 9.0),
                );
                sheet.text(
                    at,
                    NAMES[phone],
                    bold(
                        sheet.pick(18.0, 13.0, 14.0),
                        if is_failing { Paint::BadInk } else { Paint::Ink },
                    )
                    .centred(),
                );
            });
        }
    }

    fn draw_trip(&self, sheet: &mut Sheet, trip: &Trip) {
        let is_remark = self.chat.written(trip.post).is_none_or(|it| it.post.kind == Kind::Remark);
        let (paint, width) = match trip.fate {
            Fate::Lost => (Paint::Bad, 1.4),
            _ if self.is_slow(trip) => (Paint::Bad, sheet.pick(3.0, 2.0, 2.0)),
            fate if is_remark || fate == Fate::Duplicate => (Paint::Line, 1.2),
            _ => (Paint::Blue, sheet.pick(2.4, 1.6, 1.6)),
        };

        let path = self.path_of(trip);
        let brush = stroke(paint, width);
        let tip = path[path.len() - 1];
        match trip.fate {
            Fate::Travelling => {
                sheet.path(&path, brush);
                // On the middle phone's line, a passing post would seem delivered.
                if trip.from + trip.to != 2 || tip.distance(self.place(self.now, 1.0)) > 10.0 {
                    sheet.circle(tip, sheet.pick(7.0, 4.5, 4.5), fill(paint));
                }
            }
            Fate::Lost => {
                sheet.path(&path, brush.dashed());
                sheet.glyph(tip, sheet.pick(22.0, 16.0, 16.0), Glyph::Cross, paint);
            }
            Fate::Delivered | Fate::Held | Fate::Duplicate => sheet.arrow(&path, brush),
        }
    }

    fn draw_events(&self, sheet: &mut Sheet) {
        let radius = sheet.pick(9.0, 6.0, 6.0);
        for trip in self.trips().filter(|trip| trip.fate == Fate::Held) {
            let until = self.chat.screens[trip.to].shown_at(trip.post).unwrap_or(self.now);
            let wait = [trip.ends_at, until].map(|time| self.place(time, trip.to as f64));
            sheet.path(&wait, stroke(Paint::Doubt, radius * 0.8));
            sheet.circle(wait[0], radius * 1.4, fill(Paint::Doubt));
            sheet.glyph(wait[0], radius * 1.8, Glyph::Pause, Paint::OnBright);
        }

        for Written { post, at, .. } in self.posts() {
            let brush = match post.kind {
                Kind::Question => fill(Paint::Blue),
                Kind::Answer(_) => fill(Paint::Surface).edge(Paint::Blue, radius / 3.0),
                Kind::Remark => fill(Paint::Line),
            };
            sheet.circle(self.place(*at, post.author as f64), radius, brush);
        }

        for (phone, screen) in self.chat.screens.iter().enumerate() {
            if let Some(at) = screen
                .mistake
                .and_then(|it| screen.shown_at(it.answer.id))
                .filter(|at| *at >= self.start)
            {
                sheet.sign(self.place(at, phone as f64), radius * 2.8, Sign::Wrong);
            }
        }
    }
}
