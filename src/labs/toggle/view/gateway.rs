//! The gateway: its threads beside the demand for them, and a switch for each feature.

use faultline_kit::words::capitalized;
use faultline_picture::requests::{Trouble, draw_dot};
use faultline_picture::{
    ClickAction, Key, Paint, Rect, Sheet, Tone, bold, fill, palette, stroke, xy,
};
use faultline_sim::language::{grouped, translate};
use faultline_sim::{Input, tr, trn};

use super::{Areas, Facts, Row};
use crate::protocol::feature::{FEATURE_COUNT, Feature};
use crate::protocol::shop::GATEWAY;

impl Facts {
    pub(super) fn draw_gateway(&self, sheet: &mut Sheet, areas: &Areas) {
        let (note, tone) = match self.gateway.trouble {
            Some(Trouble::Shrunk) => (
                trn!(
                    self.pool.lost,
                    "1 thread lost",
                    "{count} threads lost",
                    count = grouped(self.pool.lost)
                ),
                Tone::Bad,
            ),
            _ => self.gateway.note_or(
                &trn!(
                    self.pool.threads,
                    "1 thread",
                    "{count} threads",
                    count = grouped(self.pool.threads)
                ),
                Tone::Quiet,
            ),
        };

        let at = xy(areas.demand.left, sheet.pick(39.0, 25.0, 25.0));
        sheet.caption(at, &self.gateway.name, sheet.title_style(Tone::Plain), (&note, tone));
        self.pool.draw_threads(sheet, areas.threads, 1.0, &draw_dot);

        let is_up = self.gateway.trouble != Some(Trouble::Crashed);
        if is_up {
            self.draw_demand(sheet, areas.demand);
        }

        for (index, row) in self.rows.iter().enumerate() {
            let area = areas.switches.cell(index, (1, FEATURE_COUNT), sheet.pick(8.0, 4.0, 4.0));
            sheet.part(&["feature"], area, |sheet| row.draw_switch(sheet, area, is_up));
            let cost = Rect {
                left: area.right - sheet.pick(210.0, 60.0, 44.0),
                ..area.inset(sheet.pick(12.0, 4.0, 3.0))
            };
            sheet.part(&["cost"], cost, |sheet| row.draw_cost(sheet, cost, is_up));
        }

        let (label, tone) = self.pool.queue_label();
        sheet.text(xy(at.x, areas.queue.centre().y + 5.0), &label, sheet.note_style(tone));
        self.pool.draw_queue(sheet, areas.queue, &draw_dot);
    }

    /// Explains the number of busy threads.
    pub fn busy_label(&self) -> String {
        let busy = self.pool.busy();
        trn!(busy, "1 thread holds a call", "{count} threads hold a call", count = grouped(busy))
    }

    /// Compares the threads that are needed, or else those that are busy, with those that the gateway has.
    fn draw_demand(&self, sheet: &mut Sheet, mut area: Rect) {
        let threads = self.pool.threads as f64;
        let busy = self.pool.busy() as f64;
        let (needed, with_all) = self.demand.unwrap_or((busy, busy));
        let tone = if needed > threads
            || self.pool.is_stuck()
            || self.door.rejections > 0 && busy >= threads
        {
            Tone::Bad
        } else {
            Tone::Special
        };

        let (number, title) = match self.demand {
            Some(_) => (format!("{needed:.1}"), tr!("Needs about {needed:.1} threads")),
            None => (busy.to_string(), self.busy_label()),
        };
        if sheet.is_wide() {
            sheet.text(area.offset(0.0, 56.0), &number, bold(50.0, palette(tone).text).fit(90.0));
            area.left += 102.0;
        }

        sheet.text(
            area.at(0.0, 0.26),
            &title,
            bold(sheet.pick(17.0, 13.0, 13.0), palette(tone).text),
        );

        let bar = Rect { top: area.at(0.0, 0.42).y, bottom: area.at(0.0, 0.62).y, ..area };
        let scale = ((self.pool.threads + self.pool.lost) as f64 * 1.1).max(with_all);
        sheet.meter(bar, needed / scale, palette(tone).solid, Some(threads / scale));

        let limit = if with_all > needed {
            sheet.rect(
                Rect { right: bar.at(with_all / scale, 0.0).x, ..bar },
                bar.height() / 2.0,
                stroke(Paint::DoubtLine, 1.5).dashed(),
            );
            tr!("Has {threads}; all features need {with_all:.1}")
        } else if self.demand.is_none() && busy > threads {
            // Lost threads still finish their calls.
            return;
        } else {
            trn!(
                self.pool.threads,
                "Has 1 thread",
                "Has {count} threads",
                count = grouped(self.pool.threads)
            )
        };

        let style = sheet.note_style(Tone::Quiet);
        let x = (bar.at(threads / scale, 0.0).x - 20.0)
            .max(bar.left)
            .min(bar.right - sheet.text_width(&limit, style));
        sheet.text(xy(x, area.bottom - 1.0), &limit, style);
    }
}

impl Row {
    fn draw_switch(&self, sheet: &mut Sheet, area: Rect, is_up: bool) {
        if is_up && !self.is_on {
            sheet.rect(area, area.height() * 0.22, fill(Paint::Lit));
        }

        let (width, margin) = sheet.pick((72.0, 14.0), (36.0, 6.0), (30.0, 4.0));
        let switch = Rect::from_centre_size(
            area.at(0.0, 0.5).moved(margin + width / 2.0, 0.0),
            width,
            width * 0.56,
        );

        sheet.switch(switch, self.is_on);
        let name = self.feature.name();
        let style = bold(sheet.pick(20.0, 13.0, 13.0), Paint::Ink);
        let (note, baseline) = if self.is_on { ("", 0.61) } else { (self.status.as_str(), 0.41) };
        sheet.caption(
            xy(switch.right + margin, area.at(0.0, baseline).y),
            &capitalized(translate(name)),
            style,
            (note, Tone::Doubt),
        );

        if is_up {
            let (command, label) = if self.is_allowed {
                (format!("off {name}"), tr!("Turn off {feature}", feature = translate(name)))
            } else {
                (format!("on {name}"), tr!("Turn on {feature}", feature = translate(name)))
            };
            let key = Key("feature", self.feature.index() as u64);
            let action = ClickAction::Do(Input::Command(GATEWAY, command));
            sheet.control(key, Rect { right: area.at(0.6, 0.0).x, ..area }, action, &label);
        }
    }

    /// Draws the thread time that the feature normally uses, or saves while it is off.
    fn draw_cost(&self, sheet: &mut Sheet, area: Rect, is_up: bool) {
        let time = self.feature.work_time();
        let is_usual =
            self.service.trouble.is_none() && self.is_deliverable && self.block.is_some();
        let label = if !(sheet.is_wide() && is_up) {
            time.to_string()
        } else if !is_usual {
            tr!("Normally {time}")
        } else if !self.is_on {
            // Translators: Thread time that is not spent.
            tr!("{time} saved")
        } else {
            tr!("{time} of thread time")
        };

        let (tone, brush) = if self.is_on {
            (Tone::Quiet, fill(Paint::Blue))
        } else {
            (Tone::Doubt, stroke(Paint::DoubtLine, 1.3).dashed())
        };
        sheet.text(area.at(1.0, 0.38), &label, sheet.note_style(tone).right());

        let corner = area
            .at(1.0 - time.us() as f64 / Feature::Recommendations.work_time().us() as f64, 0.62);
        sheet.rect(Rect { left: corner.x, top: corner.y, ..area }, 4.0, brush);
    }
}
