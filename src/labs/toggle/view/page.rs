//! The shop's page in a browser window, and the users who get it.

use faultline_kit::words::capitalized;
use faultline_picture::{
    Brush, Emblem, Glyph, Paint, Rect, Sheet, Tone, bold, fill, palette, stroke,
};
use faultline_sim::language::translate;
use faultline_sim::panel::Form;
use faultline_sim::{tr, trn};

use super::{Areas, Facts, Row};
use crate::protocol::feature::{FEATURE_COUNT, Feature};

/// A phone, a camera and a watch, each about 30 high.
const PRODUCTS: [&str; 3] = [
    "M-6-15H6q3 0 3 3V12q0 3-3 3H-6q-3 0-3-3V-12q0-3 3-3zM-2 10H2",
    "M-15-7H-7l2-4H5l2 4H15V12H-15zM0-3a5 5 0 0 0 0 10a5 5 0 0 0 0-10",
    "M0-9a9 9 0 0 0 0 18a9 9 0 0 0 0-18zM-5-8V-15H5V-8M-5 8V15H5V8M0-4V0L3 2",
];

impl Facts {
    pub(super) fn draw_page(&self, sheet: &mut Sheet, areas: &Areas) {
        sheet.card(areas.page, Tone::Plain);
        let bar = Rect { bottom: areas.page.top + sheet.pick(48.0, 29.0, 27.0), ..areas.page };
        sheet.text_in(bar, tr!("What users see"), sheet.title_style(Tone::Plain));
        sheet.path(&[bar.at(0.0, 1.0), bar.at(1.0, 1.0)], stroke(Paint::Wire, 1.0));

        let radius = bar.height() * 0.1;
        let buttons =
            [6.0, 9.5, 13.0].map(|x| Rect::around(bar.at(0.0, 0.5).moved(x * radius, 0.0), radius));
        sheet.rects(&buttons, radius, fill(Paint::Wire));
        self.draw_users(sheet, areas.users);

        if let Some(area) = areas.product {
            self.draw_product(sheet, area);
        }

        let grid = if sheet.is_upright() { (2, 2) } else { (1, FEATURE_COUNT) };
        for (index, row) in self.rows.iter().enumerate() {
            let area = areas.blocks.cell(index, grid, sheet.pick(8.0, 4.0, 4.0));
            sheet.part(&["block"], area, |sheet| row.draw_block(sheet, area));
        }
    }

    fn draw_product(&self, sheet: &mut Sheet, area: Rect) {
        if !self.users.get_answers {
            sheet.panel(area, Tone::Pending);
            return sheet.text_in(area, tr!("No page loads"), sheet.title_style(Tone::Bad));
        }

        let photo = Rect { right: area.at(0.34, 0.0).x, ..area };
        let scale = area.height() / 104.0;
        sheet.panel(photo, Tone::Quiet);
        sheet.icon(
            "M-30 6V-4a30 30 0 0 1 60 0V6",
            photo.centre(),
            scale,
            stroke(Paint::Line, 7.0 * scale),
        );

        sheet.icon("M-30 10V28M30 10V28", photo.centre(), scale, stroke(Paint::Ink, 20.0 * scale));
        sheet.text(
            area.at(0.39, 0.38),
            tr!("Headphones"),
            bold(sheet.pick(26.0, 15.0, 15.0), Paint::Ink),
        );

        for (end, y) in [(0.92, 0.6), (0.7, 0.8)] {
            sheet.path(&[area.at(0.4, y), area.at(end, y)], stroke(Paint::Wire, 10.0 * scale));
        }
    }

    fn draw_users(&self, sheet: &mut Sheet, area: Rect) {
        let (label, tone) = self.users.label();
        let (note, note_tone) = match (self.double_charges, self.has_simpler_pages) {
            (count @ 1.., _) => {
                (trn!(count, "{count} charged twice", "{count} charged twice"), Tone::Bad)
            }
            (0, true) => (
                sheet
                    .pick(tr!("They get simpler pages"), tr!("Simpler pages"), tr!("Simpler pages"))
                    .into(),
                Tone::Doubt,
            ),
            (0, false) => (String::new(), Tone::Quiet),
        };

        let at = area.at(0.0, if note.is_empty() { 0.62 } else { 0.39 });
        sheet.caption(
            at,
            &label,
            bold(sheet.pick(20.0, 13.0, 13.0), palette(tone).text),
            (&note, note_tone),
        );
        let people = Rect { left: area.at(sheet.pick(0.46, 0.66, 0.48), 0.0).x, ..area };
        self.users.draw_people(sheet, people, sheet.pick(5, 2, 5));
    }
}

impl Row {
    fn draw_block(&self, sheet: &mut Sheet, area: Rect) {
        let height = area.height();
        let Some(block) = &self.block else {
            return sheet.rect(area, height * 0.22, Brush::RESERVED);
        };

        let tone = match block.form {
            Form::Full => Tone::Special,
            Form::Simple => Tone::Doubt,
            Form::Gone => Tone::Bad,
        };

        let emblem = match self.feature {
            Feature::Recommendations => Emblem::Headphones,
            Feature::Reviews => Emblem::Star,
            Feature::Delivery => Emblem::Truck,
            Feature::Wallet => Emblem::Card,
        };

        let colours = palette(tone);
        sheet.rect(area, height * 0.22, fill(colours.tint));
        sheet.glyph(
            area.offset(height * 0.52, height / 2.0),
            height * 0.52,
            Glyph::Emblem(emblem),
            colours.line,
        );

        let (note, baseline) = if block.form != Form::Full && sheet.is_wide() {
            (
                tr!("Instead of “{full}”", full = capitalized(translate(self.feature.labels().0))),
                0.43,
            )
        } else {
            (String::new(), sheet.pick(0.6, 0.62, 0.66))
        };

        let style = bold(sheet.pick(19.0, 14.0, 13.0), colours.text);
        sheet.caption(
            area.offset(height, height * baseline),
            &capitalized(translate(block.shows)),
            style,
            (&note, tone),
        );

        if sheet.is_wide() && block.form != Form::Gone {
            self.draw_contents(
                sheet,
                Rect { left: area.right - 176.0, ..area.inset(8.0) },
                block.form,
                colours.line,
            );
        }
    }

    fn draw_contents(&self, sheet: &mut Sheet, area: Rect, form: Form, paint: Paint) {
        match self.feature {
            Feature::Recommendations => {
                for (index, product) in PRODUCTS.into_iter().enumerate() {
                    let tile = area.cell(index, (PRODUCTS.len(), 1), 6.0);
                    sheet.rect(tile, 9.0, fill(Paint::Surface));
                    sheet.icon(product, tile.centre(), 1.1, stroke(paint, 2.0));
                }
            }
            Feature::Reviews => {
                for (x, paint) in
                    [(0.1, paint), (0.3, paint), (0.5, paint), (0.7, paint), (0.9, Paint::Surface)]
                {
                    sheet.glyph(area.at(x, 0.34), 26.0, Glyph::Emblem(Emblem::Star), paint);
                }

                if form == Form::Full {
                    sheet.path(
                        &[area.at(0.05, 0.85), area.at(0.95, 0.85)],
                        stroke(Paint::Surface, 7.0),
                    );
                }
            }
            Feature::Wallet if form == Form::Full => {
                sheet.rect(area.inset(5.0), 19.0, fill(paint));
                sheet.text_in(area, tr!("Buy now"), bold(17.0, Paint::OnBlue));
            }
            Feature::Wallet => sheet.rects(
                &[0, 1].map(|row| area.cell(row, (1, 2), 6.0)),
                5.0,
                fill(Paint::Surface).edge(paint, 1.0),
            ),
            Feature::Delivery => {}
        }
    }
}
