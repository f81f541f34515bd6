//! The winding lane, with the people who arrive, wait, give up or are turned away.

use std::f64::consts::{FRAC_PI_2, PI};

use faultline_kit::detection::stage::brief;
use faultline_picture::boxes::{self, Place};
use faultline_picture::requests::{CLIENT, Call, draw_call_lane, draw_calls};
use faultline_picture::{
    Brush, Emblem, Glyph, Look, Paint, Point, Rect, Sheet, Tone, arc_points, fill, stroke, xy, xywh,
};
use faultline_sim::language::grouped;
use faultline_sim::{Condition, tr, trn};

use super::{Areas, Facts, PEOPLE_MAX};
use crate::protocol::config::{LOWEST_IMPORTANT_CLASS, SheddingPolicy};
use crate::protocol::shedder::SERVICE;

/// A person 34 high, as a single outline, which halves the marks of a full queue.
const PERSON: &str = "M0-6a5.5 5.5 0 0 0 0-11a5.5 5.5 0 0 0 0 11v2a7.5 7 0 0 1 7.5 7v11q0 3-3 3h-9q-3 0-3-3v-11a7.5 7 0 0 1 7.5-7z";
/// A lane with at most this many places has fewer rows and larger people.
const SHORT_LANE_MAX: usize = 48;

/// The geometry of the lane. Its top row leads to the right, and place 0 is at the end of its bottom row.
struct Lane {
    /// The rectangle through the outermost places.
    bounds: Rect,
    columns: usize,
    rows: usize,
    /// The distance between rows.
    pitch: f64,
    person_height: f64,
}

impl Lane {
    fn new(sheet: &Sheet, area: Rect, places: usize) -> Lane {
        let rows =
            if places <= SHORT_LANE_MAX { sheet.pick(3, 3, 6) } else { sheet.pick(5, 7, 10) };
        let columns = places.div_ceil(rows).max(2);
        let pitch = area.height() / rows as f64;
        let turn = pitch * 0.92;
        let gaps = (columns - 1) as f64;

        let step = ((area.width() - 2.0 * turn) / gaps).min(sheet.pick(36.0, 20.0, 22.0));
        let bounds = xywh(
            area.right - turn - step * gaps,
            area.top + pitch / 2.0,
            step * gaps,
            area.height() - pitch,
        );

        Lane {
            bounds,
            columns,
            rows,
            pitch,
            person_height: (step * 1.8).min(pitch * sheet.pick(0.72, 0.72, 0.78)),
        }
    }

    fn place(&self, index: usize) -> Point {
        let row = (self.rows - 1).saturating_sub(index / self.columns);
        let along = (index % self.columns) as f64 / (self.columns - 1) as f64;
        self.bounds.at(
            if row.is_multiple_of(2) { 1.0 - along } else { along },
            row as f64 / (self.rows - 1) as f64,
        )
    }

    /// Returns the half circle from a point up to the row above.
    fn turn(&self, from: Point, is_right: bool) -> Vec<Point> {
        let radius = self.pitch / 2.0;
        arc_points(
            from.moved(0.0, -radius),
            (radius, radius),
            FRAC_PI_2,
            FRAC_PI_2 + if is_right { -PI } else { PI },
        )
    }

    /// Returns the line from the exit back to a place.
    fn path_to(&self, exit: Point, place: usize) -> Vec<Point> {
        let ends = (1..=place / self.columns).map(|row| self.place(row * self.columns - 1));
        let turns = ends.flat_map(|end| self.turn(end, end.x > self.bounds.centre().x));
        [exit].into_iter().chain(turns).chain([self.place(place)]).collect()
    }

    fn brush(&self, paint: Paint) -> Brush {
        stroke(paint, self.pitch * 0.83)
    }

    fn draw_walkers(&self, sheet: &mut Sheet, path: &[Point], per_second: u64, paint: Paint) {
        let height = self.person_height;
        sheet.stream_of(path, per_second, height * 0.8, &|sheet, at| {
            sheet.icon(PERSON, at, height / 34.0, fill(paint))
        });
    }
}

impl Facts {
    /// Returns the number of places in the queue, if each of them can be drawn.
    fn places(&self) -> Option<u64> {
        self.pool.bound.filter(|bound| (self.pool.waiting()..=PEOPLE_MAX).contains(bound))
    }

    pub(super) fn draw_queue(&self, sheet: &mut Sheet, areas: &Areas) {
        let lane = Lane::new(sheet, areas.queue, self.places().unwrap_or(PEOPLE_MAX) as usize);
        let exit = xy(
            if sheet.is_upright() { areas.queue.left + 20.0 } else { areas.threads.left },
            lane.bounds.bottom,
        );
        sheet.path(&lane.path_to(exit, lane.columns * lane.rows - 1), lane.brush(Paint::Sunken));

        let right = lane.bounds.left - lane.person_height * 0.35;
        let way = Rect { left: 4.0, right, ..areas.queue };
        sheet.part(&["way"], way, |sheet| self.draw_entrance(sheet, &lane, areas));
        sheet.part(&["queue"], areas.queue, |sheet| {
            let gone = self.pool.queue_marks().take_while(|call| call.is_abandoned).count();
            if gone > 0 {
                // A full row includes the turn behind it.
                let next = if gone.is_multiple_of(lane.columns) && gone < lane.columns * lane.rows {
                    gone
                } else {
                    gone - 1
                };
                sheet.path(&lane.path_to(exit, next), lane.brush(Paint::PaleBad));

                if next == gone {
                    sheet.circle(lane.place(next), lane.pitch * 0.42, fill(Paint::Sunken));
                }
            }

            for row in (1..lane.rows).filter(|_| lane.pitch > 30.0) {
                let end = lane.place(row * lane.columns - 1);
                let is_late = row * lane.columns < gone;
                let side = (end.x - lane.bounds.centre().x).signum();
                sheet.chevron(
                    end.moved(side * lane.pitch * 0.52, 4.0 - lane.pitch / 2.0),
                    xy(0.0, 1.0),
                    stroke(if is_late { Paint::Bad } else { Paint::Line }, 2.5),
                );
            }

            let place = |index| {
                Rect::from_centre_size(
                    lane.place(index),
                    lane.person_height * 0.5,
                    lane.person_height,
                )
            };

            let people: Vec<_> = (0..).map(place).zip(self.pool.queue_marks()).collect();
            draw_calls(
                sheet,
                areas.queue,
                &people,
                &self.pool.queue_label().0,
                &|sheet, place, call| self.draw_person(sheet, place, call),
            );

            self.draw_given_up(sheet, &lane, gone);
        });
        if sheet.is_upright() {
            sheet.arrow(
                &[xy(exit.x, areas.queue.bottom + 2.0), xy(exit.x, areas.threads.top)],
                stroke(Paint::Line, 1.8),
            );
        }
    }

    pub(super) fn draw_person(&self, sheet: &mut Sheet, place: Rect, call: Call) {
        let scale = place.height() / 34.0;
        let brush = if call.is_abandoned {
            fill(Paint::Surface).edge(Paint::Bad, (scale * 1.25).clamp(0.8, 1.5))
        } else {
            fill(Paint::Blue)
        };

        sheet.icon(PERSON, place.centre(), scale, brush);
        if self.policy == Some(SheddingPolicy::Priority) && call.class >= LOWEST_IMPORTANT_CLASS {
            sheet.glyph(
                place.at(0.5, 0.68),
                scale * 12.0,
                Glyph::Emblem(Emblem::Star),
                Paint::Doubt,
            );
        }
    }

    /// Returns whether people walk along the top row straight to the threads.
    fn is_direct(&self) -> bool {
        self.pool.waiting() < self.pool.threads
            && self.backlog.is_some()
            && !self.pool.is_stuck()
            && !self.is_rejecting()
            && self.door.answers > 0
    }

    /// Returns whether calls are still arriving and being rejected.
    pub fn is_rejecting(&self) -> bool {
        let is_full = self.pool.busy() >= self.pool.threads && !self.pool.is_paused;
        self.door.rejections > 0
            && self.door.flow() > 0
            && (is_full || matches!(self.door.returning, Some((Look::Rejected, _))))
    }

    /// Draws the people who arrive, and those who turn back.
    fn draw_entrance(&self, sheet: &mut Sheet, lane: &Lane, areas: &Areas) {
        let start = xy(sheet.pick(1.0, 4.0, 12.0) + lane.pitch * 0.42, lane.bounds.top);
        let gate = xy(lane.bounds.left - lane.person_height * 0.5, start.y);
        let is_direct = self.is_direct();
        let end =
            if is_direct { xy(areas.threads.left.max(lane.bounds.right), start.y) } else { gate };
        self.draw_rejected(sheet, lane, areas, start);

        let ends = [start, gate];
        let half = lane.pitch * 0.415;
        let right = if is_direct { end.x + sheet.pick(24.0, 12.0, 0.0) } else { lane.bounds.left };
        sheet.circle(start, half, fill(Paint::Sunken));
        sheet.rect(
            xywh(start.x, start.y - half, right - start.x, 2.0 * half),
            0.0,
            fill(Paint::Sunken),
        );

        let radius = lane.person_height * 0.17;
        // People who walk over free places would seem to wait in them.
        let is_crossed = is_direct && self.door.flow() > 0;
        let free = (self.pool.waiting()..self.places().unwrap_or(0))
            .map(|index| Rect::around(lane.place(index as usize), radius))
            .filter(|place| !is_crossed || place.top > start.y);
        sheet.rects(&free.collect::<Vec<_>>(), radius, stroke(Paint::Line, 1.0));
        sheet.link_target((CLIENT, SERVICE), &[start, end]);

        // The walkers stand for the calls, so single messages appear only on request.
        if self.door.flow() > 0 && sheet.selected_node().is_none() {
            sheet.cut_mark((CLIENT, SERVICE), &ends.map(|at| at.moved(0.0, half)))
        } else {
            draw_call_lane(sheet, (CLIENT, SERVICE), &ends, stroke(Paint::None, 30.0))
        }

        let has_arrow =
            sheet.is_wide() && !is_direct && self.door.rejections == 0 && self.door.flow() > 0;
        if has_arrow {
            sheet.chevron(gate.moved(-18.0, 0.0), xy(1.0, 0.0), stroke(Paint::Line, 2.5));
        }

        lane.draw_walkers(
            sheet,
            &[
                start.moved(-lane.pitch * 0.3, 0.0),
                end.moved(if has_arrow { -30.0 } else { 0.0 }, 0.0),
            ],
            self.door.flow(),
            Paint::Blue,
        );

        if self.is_rejecting() {
            sheet.rect(
                Rect::from_centre_size(gate, lane.pitch * 0.09, lane.pitch * 0.9),
                3.0,
                fill(Paint::Ink),
            );
        }
    }

    fn draw_rejected(&self, sheet: &mut Sheet, lane: &Lane, areas: &Areas, start: Point) {
        if self.door.rejections > 0 && self.door.flow() > 0 && !self.pool.is_paused {
            let bend = xy((lane.bounds.left - lane.pitch * 1.9).max(start.x), start.y + lane.pitch);
            let back =
                [lane.turn(bend, true).into_iter().rev().collect(), vec![xy(start.x, bend.y)]]
                    .concat();
            let rate = self
                .door
                .returning
                .filter(|(look, _)| *look != Look::Served)
                .map_or(0, |_| self.door.rejections);

            // Rejections of users who left long ago would not add up with the goodput.
            let label = if (1..self.door.rejections).contains(&self.users.failed) {
                tr!("Rejections").into()
            } else {
                trn!(
                    self.door.rejections,
                    "1 rejected",
                    "{count} rejected",
                    count = grouped(self.door.rejections)
                )
            };

            if bend.x > start.x || !sheet.is_upright() {
                sheet.path(&back, lane.brush(Paint::PaleBad));
                lane.draw_walkers(sheet, &back[back.len() / 2..], rate, Paint::Bad);
                let area = xywh(
                    sheet.pick(4.0, 4.0, 20.0),
                    bend.y + lane.pitch / 2.0,
                    areas.load.width(),
                    2.0 * sheet.gap(),
                );
                sheet.write(area, Place::Left, &[boxes::title(label, Tone::Bad)]);
            } else {
                sheet.write(areas.load, Place::Right, &[boxes::title(label, Tone::Bad)]);
            }
        }
    }

    /// Counts the users who have left, and marks the row in which they leave. They fill the first `gone` places.
    fn draw_given_up(&self, sheet: &mut Sheet, lane: &Lane, gone: usize) {
        let count = self.pool.abandoned();
        if count == 0 {
            return;
        }

        let has_crashed = self.users.condition == Condition::Down;
        let patience = brief(self.patience);
        if sheet.is_upright() {
            let label = if has_crashed {
                trn!(count, "1 user is gone", "{count} users are gone")
            } else {
                trn!(
                    count,
                    "1 user has given up after {patience}",
                    "{count} users have given up after {patience}"
                )
            };

            // The callout stays above the users whom it counts.
            let y = (lane.place(gone).y - lane.pitch * 1.5).max(lane.bounds.top + lane.pitch * 0.5);
            let centre = xy(179.0, y);
            let label = boxes::label(label, Tone::Bad);
            let width = (sheet.width_of(&label) + 32.0).min(300.0);
            let callout = Rect::from_centre_size(centre, width, 28.0);
            sheet.rect(callout, 14.0, fill(Paint::Surface).edge(Paint::Bad, 1.5));
            sheet.write(callout, Place::Centre, &[label]);
            return;
        }

        let rows_above = if lane.rows == 3 { 2.2 } else { lane.rows as f64 - 1.8 };
        let area = xywh(
            3.0,
            lane.bounds.top + lane.pitch * rows_above - 14.0,
            sheet.pick(140.0, 108.0, 0.0),
            130.0,
        );

        let title = trn!(count, "1 user", "{count} users", count = grouped(count));
        let note = if has_crashed {
            // Translators: Continues "80 users".
            trn!(
                count,
                "is gone, but the call stays in the queue",
                "are gone, but their calls stay in the queue"
            )
        } else {
            // Translators: Continues "80 users".
            trn!(
                count,
                "has given up, but the call stays in the queue",
                "have given up, but their calls stay in the queue"
            )
        };

        let texts = [boxes::title(title, Tone::Bad), boxes::note(note, Tone::Quiet)];
        sheet.write(area, Place::TopLeft, &texts);
        if sheet.is_wide() && lane.rows > 3 && gone > lane.columns {
            let from = area.offset(sheet.width_of(&texts[0]) + 10.0, 10.0);
            sheet.arrow(
                &[from, xy(lane.bounds.left - lane.pitch * 0.9, from.y)],
                stroke(Paint::Bad, 2.0),
            );
        }

        let is_punctual = self.users.condition == Condition::Up && !self.users.is_client_slow;
        if sheet.is_wide() && is_punctual && gone > 0 && count < self.pool.waiting() {
            let y = (lane.place(gone - 1).y + lane.place(gone).y) / 2.0;
            sheet.stopwatch(xy(lane.bounds.right + 34.0, y), 22.0, &patience);
        }
    }
}
