//! The loop from the database back to the users, with the timeout that closes it.

use faultline_kit::detection::stage::brief;
use faultline_picture::boxes::{self, Place};
use faultline_picture::requests::CLIENT;
use faultline_picture::{
    Brush, Key, Paint, Rect, Sheet, Tone, bold, fill, stroke, svg_path, xy, xywh,
};
use faultline_sim::{Span, tr, trn};

use super::Facts;

impl Facts {
    pub(super) fn draw_feedback(&self, sheet: &mut Sheet, database_top: f64) {
        let own = self.hops.iter().chain(&self.replica).filter(|hop| hop.caller == CLIENT);
        let is_retrying =
            own.map(|hop| hop.calls).any(|calls| calls.is_calling && calls.retries > 0);
        let width = sheet.pick(6.0, 4.0, 4.0);
        let brush = if !is_retrying {
            Brush::RESERVED
        } else if self.is_storm() {
            stroke(Paint::Bad, width)
        } else {
            stroke(Paint::DoubtLine, width * 0.6)
        };

        let path = sheet.pick(
            "M860 127V110q0-44-44-44H140q-44 0-44 44V187",
            "M420 62V56q0-18-18-18H86q-20 0-20 20V90",
            "M42 300H36q-16 0-16-16V57q0-16 14-16H40",
        );

        let from_stopwatch =
            sheet.pick("M420 66H140q-44 0-44 44V187", "M130 38H86q-20 0-20 20V90", path);
        let points = svg_path(if self.is_database_in_loop { path } else { from_stopwatch });
        sheet.keyed(Key("loop", 0), |sheet| sheet.arrow(&points, brush));

        let timeout = format!("{seconds} s", seconds = self.timeout.us() as f64 / 1e6);
        let radius = sheet.pick(40.0, 21.0, 20.0);
        let half =
            sheet.text_width(&timeout, bold(f64::min(radius * 0.7, 21.0), Paint::Seen)) / 2.0 + 6.0;
        let centre = sheet.pick(
            xy(460.0 - half.max(radius), 66.0),
            xy(150.0 - half, 38.0),
            // Place the stopwatch below the services, so that it cannot overlap their fault icons.
            xy(half.max(20.0), database_top + 40.0),
        );
        let face = Rect::from_centre_size(centre, 2.0 * half.max(radius), 2.0 * radius);
        sheet.part(&["timeout"], face, |sheet| sheet.stopwatch(centre, radius, &timeout));

        if sheet.is_upright() {
            return;
        }
        if self.is_storm() && sheet.is_revealed() {
            return self.draw_storm_steps(sheet);
        }

        let (title, tone) = match self.attempts {
            _ if self.is_budget_empty => {
                (tr!("Users give up when the retry budget is empty").into(), Tone::Doubt)
            }
            _ if is_retrying && self.is_hedging => {
                (tr!("Users send slow or failed calls again").into(), Tone::Doubt)
            }
            _ if is_retrying => {
                (tr!("Users try again if a call fails or times out").into(), Tone::Doubt)
            }
            0 | 1 => (tr!("Users do not try again").into(), Tone::Quiet),
            attempts => (
                trn!(
                    attempts,
                    "Users may try up to {attempts} times",
                    "Users may try up to {attempts} times"
                ),
                Tone::Quiet,
            ),
        };

        let area = if sheet.is_wide() {
            xywh(480.0, 16.0, 880.0, 42.0)
        } else {
            xywh(168.0, 6.0, 466.0, 28.0)
        };
        sheet.write(area, Place::Left, &[boxes::title(title, tone)]);
    }

    fn draw_storm_steps(&self, sheet: &mut Sheet) {
        let calls = self.database().calls;
        let rounded = match self.backlog().us() {
            us @ 3_000_000.. => Span::from_secs((us + 500_000) / 1_000_000),
            us => Span(us),
        };
        let wait = tr!("A new call waits about {time}", time = brief(rounded));

        let doubles = 10 * calls.retries.abs_diff(calls.first_tries) <= calls.first_tries;
        let steps = [
            (tr!("The queue makes every answer late"), wait.as_str()),
            (tr!("Users time out and try again"), ""),
            (
                if doubles { tr!("The load doubles") } else { tr!("Retries add load") },
                if calls.rejections > 0 {
                    tr!("so the queue stays full")
                } else {
                    // Translators: Continues "The load doubles" or "Retries add load".
                    tr!("so the queue grows")
                },
            ),
        ];

        let (radius, places) = if sheet.is_wide() {
            (14.0, [(902.0, 62.0, 440.0), (490.0, 30.0, 360.0), (222.0, 160.0, 240.0)])
        } else {
            (10.0, [(446.0, 28.0, 170.0), (174.0, 18.0, 230.0), (142.0, 84.0, 74.0)])
        };

        for (((title, note), (x, y, width)), number) in
            steps.into_iter().zip(places).zip(["1", "2", "3"])
        {
            sheet.circle(xy(x, y), radius, fill(Paint::Ink));
            let disc = Rect::around(xy(x, y), radius);
            sheet.write(
                disc,
                Place::Centre,
                &[boxes::label(number, Tone::Plain).paint(Paint::Surface)],
            );

            let area = xywh(disc.right + 0.7 * radius, y - 0.7 * radius, width, 4.0 * radius);
            sheet.write(
                area,
                Place::TopLeft,
                &[
                    boxes::title(title, Tone::Plain),
                    boxes::note(sheet.pick(note, "", ""), Tone::Quiet),
                ],
            );
        }
    }
}
