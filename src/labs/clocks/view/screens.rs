//! The phones' screens, each with three posts.

use faultline_picture::{
    Brush, Glyph, Paint, Rect, Sheet, Sign, Tone, bezier_points, bold, fill, palette, stroke, xy,
};
use faultline_sim::language::translate;
use faultline_sim::{Condition, tr, trn};

use super::{Chat, DUE_NOTE, Row, SCREEN_ROWS, Screen, selected_phone};
use crate::protocol::post::{Kind, NAMES, PHONES, Post, Vector, phone_id};

pub fn text_size(sheet: &Sheet) -> f64 {
    sheet.pick(17.0, 12.5, 13.0)
}

pub fn bubble_width(sheet: &Sheet, text: &str) -> f64 {
    sheet.text_width(text, bold(text_size(sheet), Paint::Ink)) + sheet.pick(24.0, 14.0, 14.0)
}

pub fn post_colours(post: &Post) -> (Brush, Paint) {
    match post.kind {
        Kind::Question => (fill(Paint::Blue), Paint::OnBlue),
        Kind::Answer(_) => (fill(Paint::Surface).edge(Paint::Blue, 1.5), Paint::Blue),
        Kind::Remark => (fill(Paint::Sunken).edge(Paint::Wire, 1.0), Paint::Ink),
    }
}

pub fn draw_bubble(sheet: &mut Sheet, area: Rect, text: &str, (brush, ink): (Brush, Paint)) {
    sheet.rect(area, area.height() * 0.4, brush);
    sheet.text_in(area, text, bold(text_size(sheet), ink));
}

pub fn draw_vector(sheet: &mut Sheet, area: Rect, vector: Vector) {
    for (author, count) in vector.into_iter().enumerate() {
        let cell = area.cell(author, (PHONES, 1), 1.5);
        let colours = palette(if count > 0 { Tone::Special } else { Tone::Quiet });
        sheet.rect(cell, 4.0, fill(Paint::Surface).edge(colours.line, 1.0));
        sheet.text_in(cell.inset(-2.0), &count.to_string(), bold(text_size(sheet), colours.text));
    }
}

impl Chat {
    pub(super) fn draw_screens(&self, sheet: &mut Sheet, area: Rect) {
        if sheet.is_upright() {
            let troubled = (0..PHONES)
                .max_by_key(|it| (self.screens[*it].is_failing, self.screens[*it].held.is_some()));
            let phone = selected_phone(sheet).or(troubled).unwrap_or(0);
            let screen = &self.screens[phone];
            screen.draw(sheet, area, phone);

            // The other screens are hidden, so the learner cannot compare them.
            if let Some(other) = self.screens.iter().position(|it| it.has_other_order(screen)) {
                let note = tr!("Differs from {name}'s screen", name = NAMES[other]);
                let style = sheet.note_style(Tone::Quiet).right();
                sheet.text_if_free(xy(area.right - 36.0, area.top + 21.0), &note, style);
            }
            return;
        }
        for (phone, screen) in self.screens.iter().enumerate() {
            screen.draw(sheet, area.cell(phone, (1, PHONES), sheet.pick(14.0, 6.0, 6.0)), phone);
        }
    }
}

impl Screen {
    /// Returns whether the posts that both screens show are in a different order.
    pub(super) fn has_other_order(&self, other: &Screen) -> bool {
        let shared = |own: &Screen, other: &Screen| -> Vec<Row> {
            let is_shared = |row: &Row| matches!(row, Row::Shown(_)) && other.rows.contains(row);
            own.rows.iter().copied().filter(is_shared).collect()
        };
        shared(self, other) != shared(other, self)
    }

    fn draw(&self, sheet: &mut Sheet, card: Rect, phone: usize) {
        let condition = sheet.condition(phone_id(phone));
        let name = NAMES[phone];
        let tone = match condition {
            Condition::Down => Tone::Pending,
            _ if self.is_failing => Tone::Bad,
            _ if self.is_waiting || self.held.is_some() || condition == Condition::Paused => {
                Tone::Doubt
            }
            _ => Tone::Plain,
        };

        let title = match tone {
            Tone::Bad if self.mistake.is_none() && self.is_waiting => tr!("{name} is behind"),
            _ => tr!("{name}'s screen"),
        };
        let (padding, header, size) =
            sheet.pick((14.0, 38.0, 22.0), (7.0, 24.0, 15.0), (10.0, 30.0, 18.0));

        sheet.card(card, tone);
        sheet.text(
            card.offset(padding + 2.0, header * 0.7),
            &title,
            bold(text_size(sheet), palette(tone).text),
        );

        let corner = xy(card.right - padding - size / 2.0, card.top + header * 0.53);
        match tone {
            _ if self.is_failing => sheet.sign(corner, size, Sign::Wrong),
            Tone::Doubt
                if condition == Condition::Paused
                    || self.held.is_some() && !self.rows.contains(&Row::Due) =>
            {
                sheet.glyph(corner, size, Glyph::Pause, Paint::DoubtLine)
            }
            Tone::Doubt => sheet.clock(corner, size / 2.0, Paint::DoubtLine),
            Tone::Plain if !self.rows.is_empty() && !self.is_disordered => {
                sheet.sign(corner, size, Sign::Right)
            }
            _ => {}
        }

        if self.omitted > 0 && sheet.is_wide() && condition != Condition::Down {
            let style = sheet.note_style(Tone::Quiet).right();
            sheet.text_if_free(corner.moved(-size, 6.0), &self.more_posts(self.omitted), style);
        }

        let body = Rect { top: card.top + header, ..card.inset(padding) };
        match condition {
            Condition::Down => {
                sheet.text_in(body, tr!("The phone is off"), sheet.note_style(Tone::Bad));
                if sheet.is_wide() && self.is_excused && !self.is_failing {
                    let note = tr!("Its missed posts do not count as failures");
                    sheet.text_in(body.cell(2, (1, 3), 0.0), note, sheet.note_style(Tone::Quiet));
                }
            }
            _ if self.rows.is_empty() => {
                sheet.text_in(body, tr!("No posts yet"), sheet.note_style(Tone::Quiet))
            }
            _ => self.draw_rows(sheet, body, phone),
        }
    }

    fn draw_rows(&self, sheet: &mut Sheet, body: Rect, phone: usize) {
        let mut misplaced = Vec::new();
        for (index, row) in self.rows.iter().enumerate() {
            let area = body.cell(index, (1, SCREEN_ROWS), sheet.pick(6.0, 2.5, 4.0));
            match *row {
                Row::Gap(count) => {
                    sheet.text_in(area, &self.more_posts(count), sheet.note_style(Tone::Quiet))
                }
                Row::Due => sheet.text_in(area, translate(DUE_NOTE), sheet.note_style(Tone::Quiet)),
                Row::Counts { needs, has } => draw_counts(sheet, area, needs, has),
                Row::Held(post) => {
                    let bubble = draw_post(
                        sheet,
                        area,
                        &post,
                        (fill(Paint::Lit).edge(Paint::DoubtLine, 1.4).dashed(), Paint::DoubtInk),
                    );

                    annotate(
                        sheet,
                        Rect { left: bubble.right, ..area },
                        tr!("not shown"),
                        Tone::Doubt,
                    );
                }
                Row::Shown(post) => match self.mistake {
                    Some(it) if it.answer == post => misplaced.push(draw_post(
                        sheet,
                        area,
                        &post,
                        (fill(Paint::Bad), Paint::OnBlue),
                    )),
                    Some(it) if it.question == Some(post) => {
                        misplaced.push(draw_post(sheet, area, &post, post_colours(&post)))
                    }
                    _ if post.author == phone => {
                        let left = area.right - bubble_width(sheet, &post.label());
                        draw_bubble(
                            sheet,
                            Rect { left, ..area },
                            &post.label(),
                            post_colours(&post),
                        );
                    }
                    _ => _ = draw_post(sheet, area, &post, post_colours(&post)),
                },
            }
        }

        match misplaced[..] {
            [answer, question] if question.top - answer.bottom < answer.height() => {
                let [from, to] = [answer, question].map(|it| it.at(1.0, 0.5).moved(5.0, 0.0));
                let bend = from.x.max(to.x) + 30.0;
                sheet.arrow(
                    &bezier_points([from, xy(bend, from.y), xy(bend, to.y), to], 14),
                    stroke(Paint::Bad, 1.6),
                );

                annotate(
                    sheet,
                    Rect { left: bend - 20.0, right: body.right + 4.0, ..answer },
                    tr!("verb on an arrow from an answer to its question" => "answers"),
                    Tone::Bad,
                );
            }
            [answer, ..] => annotate(
                sheet,
                Rect { left: answer.right, right: body.right, ..answer },
                tr!("too early"),
                Tone::Bad,
            ),
            [] => {}
        }
    }

    fn more_posts(&self, count: usize) -> String {
        if self.is_waiting && self.mistake.is_none() {
            trn!(count, "{count} post above", "{count} posts above")
        } else {
            trn!(count, "{count} more post", "{count} more posts")
        }
    }
}

/// Writes a note at the left of an area, if it fits.
fn annotate(sheet: &mut Sheet, area: Rect, text: &str, tone: Tone) {
    let style = sheet.note_style(tone);
    if sheet.text_width(text, style) + 8.0 <= area.width() {
        sheet.text(area.at(0.0, 0.5).moved(8.0, 5.0), text, style);
    }
}

/// Draws a post, after its author's name if both fit. Returns the area of the bubble.
fn draw_post(sheet: &mut Sheet, row: Rect, post: &Post, colours: (Brush, Paint)) -> Rect {
    let width = bubble_width(sheet, &post.label()).min(row.width());
    let left = (row.left + sheet.pick(52.0, 39.0, 42.0)).min(row.right - width);
    annotate(
        sheet,
        Rect { left: row.left - 6.0, right: left, ..row },
        NAMES[post.author],
        Tone::Quiet,
    );

    let bubble = Rect { left, right: left + width, ..row };
    draw_bubble(sheet, bubble, &post.label(), colours);
    bubble
}

fn draw_counts(sheet: &mut Sheet, row: Rect, needs: Vector, has: Vector) {
    for (column, (label, vector)) in
        [(tr!("Needs"), needs), (tr!("Has"), has)].into_iter().enumerate()
    {
        let half = row.cell(column, (2, 1), 0.0).inset(sheet.pick(3.0, 1.0, 2.0));
        let cells = Rect { left: half.left + sheet.pick(60.0, 46.0, 56.0), ..half };
        sheet.text(
            cells.at(0.0, 0.5).moved(-5.0, 5.0),
            label,
            sheet.note_style(Tone::Quiet).right(),
        );
        draw_vector(sheet, cells, vector);
    }
}
