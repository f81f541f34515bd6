//! The cards of a graph's nodes, and the frame around replicas.

use faultline_sim::language::translate;
use faultline_sim::stage::{
    ClickAction, GraphSlot, Key, Look, NodeCard, NodeGroup, Tone, WaitingRequests,
};

use super::{Icon, PositionedSlot};
use crate::canvas::{Canvas, Pen};
use crate::mark::{Anchor, MarkShape};
use crate::palette::{Paint, palette};
use crate::style::{Font, Style};
use crate::{Point, Rect};

/// Maximum number of replicas with detailed cards. In a larger group, each card has only a name and a gauge.
const DETAILED_REPLICAS_MAX: usize = 3;

/// Maximum number of slots in a column whose cards still have a line for details.
const DETAILED_SLOTS_MAX: usize = 4;

/// Maximum factor by which a card grows to use spare height.
const CARD_STRETCH_MAX: f64 = 1.25;

/// The size of a graph slot, which holds a group of replicas, and the grid in which their cards are arranged.
#[derive(Clone, Copy, Default)]
pub(super) struct GroupSize {
    pub width: f64,
    pub height: f64,
    card_size: (f64, f64),
    /// The number of cards side by side.
    columns: usize,
    /// The padding of the frame around the replicas, and the height of the frame's heading.
    padding_and_heading_height: (f64, f64),
    /// Whether a single card puts its contents side by side, which saves height.
    has_horizontal_contents: bool,
    /// The number of lines of text under a card's name.
    note_lines: usize,
    /// The factor by which the rows of a card are spread.
    card_stretch: f64,
}

impl GroupSize {
    /// Returns the size with up to `factor` times the height. The cards grow a little, and the gaps between replicas
    /// take the rest.
    pub(crate) fn stretched(mut self, factor: f64) -> GroupSize {
        self.card_stretch = factor.min(CARD_STRETCH_MAX);
        self.card_size.1 *= self.card_stretch;
        self.height *= if self.note_lines == 1 && self.padding_and_heading_height.0 > 0.0 {
            factor
        } else {
            self.card_stretch
        };
        self
    }
}

impl PositionedSlot<'_> {
    /// Returns the area of the card with this index.
    pub(crate) fn card_area(&self, index: usize) -> Rect {
        let GroupSize {
            card_size: (width, height),
            columns: across,
            padding_and_heading_height: (pad, heading),
            ..
        } = self.size;

        let column = (index % across) as f64;
        let row = (index / across) as f64;
        let last_row = match self.slot {
            GraphSlot::Group(group) => (group.cards.len() - 1) / across,
            GraphSlot::Lane(_) => 0,
        };

        let pitch = (self.area.height() - heading - 2.0 * pad - height) / last_row.max(1) as f64;
        Rect::from_origin_size(
            self.area.left + pad + column * (width + pad),
            self.area.top + pad + heading + row * pitch,
            width,
            height,
        )
    }

    /// Returns the number of cards side by side.
    pub fn columns(&self) -> usize {
        self.size.columns
    }
}

/// Returns a text that is shortened to fit. Trailing digits, such as a replica's number, are kept.
fn shorten_to_fit(text: &str, font: Font, max_width: f64) -> String {
    if font.width(text) <= max_width + 0.5 {
        return text.into();
    }
    let (name, number) =
        text.split_at(text.trim_end_matches(|letter: char| letter.is_ascii_digit()).len());
    let mut shortened =
        name.char_indices().rev().map(|(end, _)| format!("{}…{number}", &name[..end]));
    shortened.find(|text| font.width(text) <= max_width).unwrap_or_default()
}

impl Style<'_> {
    fn card_title_font(self) -> Font {
        self.font(17.5, true, Paint::Ink)
    }

    fn card_note_font(self) -> Font {
        self.font(15.0, false, Paint::Soft)
    }

    fn card_padding(self) -> f64 {
        self.scaled(15.0).max(8.0)
    }

    /// Returns the height that a gauge takes, with the gaps around it.
    fn gauge_row_height(self) -> f64 {
        self.scaled(18.0)
    }

    /// Returns the width that an icon takes, with the gap after it.
    fn icon_width(self) -> f64 {
        self.card_title_font().size * 1.3
    }

    /// Returns the size of a slot. `slot_count` is the number of slots in its column of the graph.
    pub(super) fn slot_size(
        self,
        slot: &GraphSlot,
        is_vertical: bool,
        slot_count: usize,
    ) -> GroupSize {
        let GraphSlot::Group(group) = slot else {
            // The slot holds no nodes, only a lane that passes through it. The lane needs space for its click handle
            // and for the badge that marks a cut link.
            let side = self.scaled(44.0).max(24.0);
            return GroupSize { width: side, height: side, ..GroupSize::default() };
        };

        let count = group.cards.len();
        let note = self.card_note_font().line_height();
        let is_flat = self.is_upright && slot_count == 1 && count == 1;
        let is_crowded = slot_count > if is_vertical { 1 } else { DETAILED_SLOTS_MAX };
        let note_lines = match count {
            1 if is_flat || slot_count > DETAILED_SLOTS_MAX => 1,
            1 => 2,
            _ => usize::from(count <= DETAILED_REPLICAS_MAX && !is_crowded),
        };

        let frame =
            if count > 1 { (self.scaled(12.0), note + self.scaled(6.0)) } else { (0.0, 0.0) };
        let card = self.node_card_size(group, note_lines, is_vertical, is_flat);
        let across = if is_vertical {
            let room = self.width / if is_crowded { 2.0 } else { 1.0 } - frame.0;
            count.div_ceil(count.div_ceil(((room / (card.0 + frame.0)) as usize).max(2)))
        } else if note_lines == 0 {
            count.div_ceil(6).max(2)
        } else {
            1
        };

        let width = across as f64 * (card.0 + frame.0);
        let height = count.div_ceil(across) as f64 * (card.1 + frame.0);
        GroupSize {
            width: width + frame.0,
            height: height + frame.0 + frame.1,
            card_size: card,
            columns: across,
            padding_and_heading_height: frame,
            has_horizontal_contents: is_flat,
            note_lines,
            card_stretch: 1.0,
        }
    }

    /// Returns the width and height of each card in a group. A flat card has its contents side by side.
    fn node_card_size(
        self,
        group: &NodeGroup,
        note_lines: usize,
        is_vertical: bool,
        is_flat: bool,
    ) -> (f64, f64) {
        let title = self.card_title_font();
        let note = self.card_note_font().line_height();
        let pad = self.card_padding();
        let count = group.cards.len();
        let name = group
            .cards
            .last()
            .map_or(0.0, |card| title.width(&card.node.to_string()))
            .min(self.scaled(170.0));

        let usual = self.scaled(if is_vertical && count > 1 { 120.0 } else { 162.0 }).max(
            if is_vertical && count == 1 {
                124.0
            } else if count == 1 {
                92.0
            } else {
                84.0
            },
        );

        let head = 1.5 * pad
            + title.line_height()
            + if group.has_gauge { self.gauge_row_height() } else { 0.0 };

        // On a phone, a wider card would leave no room for the labels of the node's calls.
        let flat_width = self.scaled(280.0).max(186.0).min(self.width);
        let height = head + note_lines as f64 * note;
        match count {
            _ if is_flat && group.is_crowd => {
                (flat_width, (title.line_height() + note).max(self.scaled(62.0)))
            }
            _ if is_flat => (flat_width, height),
            _ if group.is_crowd => (
                name.max(self.scaled(100.0)).max(66.0),
                self.scaled(66.0) + title.line_height() + 2.0 * note,
            ),
            1 => (usual.max(name + self.icon_width() + 2.0 * pad), height),
            _ if note_lines == 0 => (self.scaled(75.0).max(44.0), height - 0.5 * pad),
            _ => (usual.max(name + 2.0 * pad), height),
        }
    }
}

impl Canvas<'_> {
    /// Draws the frame around several replicas.
    pub(super) fn draw_group_frame(
        &mut self,
        group: &NodeGroup,
        placed: &PositionedSlot<'_>,
        icon: Icon,
    ) {
        if group.cards.len() == 1 {
            return;
        }

        let area = placed.area;
        let (pad, heading) = placed.size.padding_and_heading_height;
        let font = self.style.card_note_font();
        self.with_key(Key("group", Key::node(group.id).1), |canvas| {
            canvas.draw_rect(area, canvas.scaled(22.0), Paint::Sunken, Pen::NONE);
            let y = area.top + (pad + heading) / 2.0;
            let count = format!("× {}", group.cards.len());
            let bold = Font { bold: true, paint: Paint::Ink, ..font };
            let at = Point { x: area.left + pad + 2.0, y };
            let icon = canvas.draw_kind_icon(at, icon);
            let room = area.width() - 2.0 * pad - icon - font.width(&count) - 8.0;
            let name = shorten_to_fit(&group.id.to_string(), bold, room);
            canvas.draw_text(at.moved(icon, 0.0), &name, bold, Anchor::Start);
            canvas.draw_text(Point { x: area.right - pad - 2.0, y }, &count, font, Anchor::End);
        });
    }

    /// Draws an icon to the right of `at`, and returns the width that it takes.
    fn draw_kind_icon(&mut self, at: Point, icon: Icon) -> f64 {
        let unit = self.style.card_title_font().size / 13.5;
        let point = |&(x, y): &(u8, u8)| at.moved(unit * f64::from(x), unit * (f64::from(y) - 6.0));
        for stroke in icon {
            let points: Vec<Point> = stroke.iter().map(point).collect();
            self.draw_polyline(&points, Pen::new(Paint::Soft, 1.4));
        }
        if icon.is_empty() { 0.0 } else { self.style.icon_width() }
    }

    /// Draws the nodes of a group, and reserves their area so that no label covers them.
    pub(super) fn draw_group_cards(
        &mut self,
        group: &NodeGroup,
        placed: &PositionedSlot<'_>,
        icon: Icon,
    ) {
        for (index, card) in group.cards.iter().enumerate() {
            let area = placed.card_area(index);
            self.with_key(Key::node(card.node), |canvas| {
                canvas.add_part_bounds(area);
                canvas.set_symbol_area(area, false);
                if group.is_crowd {
                    canvas.draw_crowd(card, area, placed.size.has_horizontal_contents);
                } else {
                    canvas.draw_node_card(group, card, area, placed.size, icon);
                }

                canvas.add_click_target(
                    area,
                    &ClickAction::Node(card.node),
                    format!("{}, {}", card.node, card.describe(translate(group.kind))),
                );
            });
        }

        self.text_areas.push(placed.area.inset(-3.0));
    }

    /// Draws the first of `texts` that fits into `max_width`. Returns the width of that text, or 0 if none fits.
    fn draw_first_fitting_text(
        &mut self,
        at: Point,
        texts: &[String],
        font: Font,
        max_width: f64,
        anchor: Anchor,
    ) -> f64 {
        let Some(text) = texts.iter().find(|text| font.width(text) <= max_width + 0.5) else {
            return 0.0;
        };
        self.draw_text(at, text, font, anchor);
        font.width(text)
    }

    fn draw_crowd(&mut self, card: &NodeCard, area: Rect, is_flat: bool) {
        let title = self.style.card_title_font();
        let note = self.style.card_note_font();
        let size = self.scaled(70.0);
        let symbol =
            Rect::from_origin_size(area.centre().x - size / 2.0, area.top, size, size * 0.88);
        if self.style.is_node_down(self.current_key) {
            self.draw_cracked_disc(symbol.centre(), size * 0.42);
        } else {
            self.add_mark(symbol.at(0.0, 0.0), MarkShape::Users { size });
        }

        if let Some(sign) = card.sign {
            self.draw_badge(symbol, true, sign);
        }

        if is_flat {
            // The name goes to the left of the symbol, and the notes to its right.
            let offset = size / 2.0 + 8.0;
            let line = note.line_height() / 2.0;
            let left = area.centre().moved(-offset, 0.0);
            let right = area.centre().moved(offset, 0.0);

            let max_width = area.width() / 2.0 - offset;
            self.draw_text(
                left,
                &shorten_to_fit(&card.node.to_string(), title, max_width),
                title,
                Anchor::End,
            );

            let shift = if card.details.is_empty() { 0.0 } else { line };
            self.draw_first_fitting_text(
                right.moved(0.0, -shift),
                &card.notes,
                note,
                max_width,
                Anchor::Start,
            );

            self.draw_first_fitting_text(
                right.moved(0.0, line),
                &card.details,
                note,
                max_width,
                Anchor::Start,
            );
            return;
        }

        let at = area.at(0.5, 0.0).moved(0.0, self.scaled(66.0) + title.line_height() / 2.0);
        self.draw_text(
            at,
            &shorten_to_fit(&card.node.to_string(), title, area.width()),
            title,
            Anchor::Middle,
        );

        let at = at.moved(0.0, (title.line_height() + note.line_height()) / 2.0);
        self.draw_first_fitting_text(at, &card.notes, note, area.width(), Anchor::Middle);
        self.draw_first_fitting_text(
            at.moved(0.0, note.line_height()),
            &card.details,
            note,
            area.width() + 16.0,
            Anchor::Middle,
        );
    }

    fn draw_node_card(
        &mut self,
        group: &NodeGroup,
        card: &NodeCard,
        area: Rect,
        size: GroupSize,
        icon: Icon,
    ) {
        let GroupSize { has_horizontal_contents: is_flat, note_lines, card_stretch, .. } = size;
        let note = self.style.card_note_font();
        let pad = self.style.card_padding();
        let is_down = self.style.is_node_down(self.current_key);
        let pad = if note_lines == 0 { pad * 0.7 } else { pad };
        let left = area.left + pad;
        let room = area.width() - 2.0 * pad;
        let mut top = area.top + pad * 0.75 * card_stretch;
        let mut next_row = |height: f64| {
            top += height * card_stretch;
            Point { x: left, y: top - height * card_stretch / 2.0 }
        };

        self.draw_card(area, if card.tone == Tone::Pending { card.tone } else { Tone::Plain });
        let at = next_row(self.style.card_title_font().line_height());
        let indent = if group.cards.len() == 1 { self.draw_kind_icon(at, icon) } else { 0.0 };
        self.draw_card_title(group, card, at.moved(indent, 0.0), room - indent, note_lines == 0);
        if note_lines > 0 {
            let paint =
                if card.tone == Tone::Special { Paint::Soft } else { palette(card.tone).text };
            let at = next_row(note.line_height());
            let used = self.draw_first_fitting_text(
                at,
                &card.notes,
                note.with_paint(paint),
                room,
                Anchor::Start,
            );

            if is_flat && !is_down {
                self.draw_first_fitting_text(
                    at.moved(room, 0.0),
                    &card.details,
                    note,
                    room - used - 10.0,
                    Anchor::End,
                );
            }
        }

        if let Some((level, most)) = card.gauge {
            let at = next_row(self.style.gauge_row_height());
            if card.queue.all > 0 {
                self.draw_card_queue(at, room, card.queue);
            } else {
                self.draw_card_gauge(at, room, level as f64 / most.max(1) as f64, card.tone);
            }
        }

        if note_lines == 2 {
            self.draw_first_fitting_text(
                next_row(note.line_height()),
                &card.details,
                note,
                room,
                Anchor::Start,
            );
        }

        if is_down {
            let radius = self.scaled(13.0).max(8.0);
            // On a small card, the disc straddles the corner so that the name stays visible.
            let inset = if note_lines == 0 { 3.0 } else { radius + 4.0 };
            self.draw_cracked_disc(area.at(1.0, 1.0).moved(-inset - 1.0, -inset), radius);
        } else if let Some(sign) = card.sign {
            self.draw_sign(area.at(1.0, 0.0).moved(-4.0, 2.0), self.scaled(24.0).max(15.0), sign);
        }
    }

    /// Draws a queue whose front is on the right. In a long one, each dot stands for several requests.
    fn draw_card_queue(&mut self, at: Point, room: f64, queue: WaitingRequests) {
        let pitch = self.style.gauge_row_height() - 1.0;
        let shown = queue.all.min((room / pitch) as usize);
        let abandoned = (queue.abandoned * shown).div_ceil(queue.all);
        for index in 0..shown {
            let look = if index < abandoned { Look::Abandoned } else { Look::Waits };
            let centre = at.moved(room - (index as f64 + 0.5) * pitch, 0.0);
            self.draw_request_dot(centre, pitch - 2.0, look, None);
        }
    }

    /// Draws a node's name in a row that starts at `at` and is `room` wide. A single node leads with its kind, if both fit.
    fn draw_card_title(
        &mut self,
        group: &NodeGroup,
        card: &NodeCard,
        at: Point,
        room: f64,
        is_small: bool,
    ) {
        let is_down = self.style.is_node_down(self.current_key);
        let name = card.node.to_string();
        let count = group.cards.len();
        let title = self.style.card_title_font().with_paint(if is_down {
            Paint::BadInk
        } else {
            Paint::Ink
        });

        // The frame's heading names the group, so a small card needs only the replica's number.
        let is_numbered = is_small && title.width(&format!("{}{count}", group.id)) > room;
        let name = if is_numbered { name.trim_start_matches(char::is_alphabetic) } else { &name };
        let name = shorten_to_fit(name, title, room);
        let kind = faultline_kit::words::capitalized(translate(group.kind));

        let small = self.style.font(14.0, false, Paint::Soft);
        if count == 1 && name != group.kind && title.width(&kind) + small.width(&name) + 6.0 <= room
        {
            self.draw_text(at, &kind, title, Anchor::Start);
            self.draw_text(at.moved(room, 0.5), &name, small, Anchor::End);
        } else {
            self.draw_text(at, &name, title, Anchor::Start);
        }
    }

    fn draw_card_gauge(&mut self, at: Point, room: f64, fraction: f64, tone: Tone) {
        let thick = self.scaled(8.0);
        let bar = |width: f64| Rect::from_origin_size(at.x, at.y - thick / 2.0, width, thick);
        self.draw_rect(bar(room), thick, Paint::Sunken, Pen::NONE);
        self.draw_rect(bar(room * fraction.min(1.0)), thick, palette(tone).solid, Pen::NONE);
    }
}
