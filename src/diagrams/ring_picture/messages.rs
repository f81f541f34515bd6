//! The messages in flight, and the traces of those that were just delivered or lost.

use faultline_picture::{ClickAction, Glyph, Key, Paint, Point};
use faultline_sim::view::{DeliveryOutcome, Envelope};
use faultline_sim::{Cause, Step, Topic};

use super::links::link_key;
use super::motion::Motion;
use super::{NOTE_SIZE, Painter};
use crate::marks::{Font, Pen};
use crate::traffic::{arrival_label, label_at, loss_label_and_fraction, loss_position};
use crate::{
    Amount, Flow, LABEL_FONT_SIZE, Label, SingleMessage, label_rect, message_path, stage_label,
};

impl Painter<'_> {
    /// Draws the flows, the trails and the traces, which lie beneath the nodes.
    pub(super) fn draw_lines_of_messages(&mut self) {
        self.traffic.flows.iter().for_each(|flow| self.draw_flow(flow));

        for single in self.traffic.singles.iter().filter(|it| it.has_trail()) {
            let from = single.way.0;
            self.marks.part(Key("trail", single.id.0)).line(&[from], trail_pen(single.topic));
            self.add_motion(Motion::Trail {
                mark: self.marks.all.len() - 1,
                from,
                path: single.path,
            });
        }

        let view = self.view;
        view.recent.iter().for_each(|step| self.draw_trace(step));
        for sent in view.recent.iter().filter(|_| view.traces_sending).flat_map(|step| &step.sent) {
            self.draw_arrow(Key("sending", sent.message.id.0), &sent.message, true);
        }
    }

    pub(super) fn draw_messages(&mut self) {
        for (number, pill) in (0..).zip(&self.traffic.pills) {
            let area = pill.rect(self.unit);
            let fill = if pill.losing { Paint::Bad } else { Paint::Blue };
            self.marks.part(Key("count", number)).rect(area, area.height(), fill, Pen::NONE);
            self.marks.centred_text(
                pill.at,
                &pill.words,
                Font::bold(12.0 * self.unit, Paint::OnBlue),
            );
        }

        for single in &self.traffic.singles {
            let first = self.marks.all.len();
            let at = single.path.position_at(self.view.scene.time, false);
            self.draw_message(single, at);
            self.add_motion(Motion::Message {
                marks: first..self.marks.all.len(),
                path: single.path,
                at,
            });
        }
    }

    /// Draws a stroke whose width grows with the number of messages.
    fn draw_flow(&mut self, flow: &Flow) {
        let (from, to) = message_path(self.view.ring, flow.from, flow.to);
        let (Amount::Now(count) | Amount::Rate { arrived: count, .. }) = flow.amount;
        let width = self.unit * (3.0 + f64::from(count.max(1).ilog2() * 2)).min(16.0);

        let marks = self.marks.part(link_key("flow", flow.from, flow.to));
        marks.line(&[from, to], Pen::new(Paint::Special, width).faded(0.6));
        marks.line(&[from, to], Pen::new(Paint::Blue, 3.0).dashed(true));
    }

    fn draw_message(&mut self, single: &SingleMessage, at: Point) {
        let unit = self.unit;
        let area = label_rect(at, &single.tag, unit);
        if self.view.is_selected(ClickAction::Message(single.id)) {
            let marks = self.marks.part(Key("message glow", single.id.0));
            marks.rect(
                area.inset(-5.0 * unit),
                area.height(),
                Paint::PaleBlue,
                Pen::new(Paint::Blue, 1.5),
            );
        }

        let (fill, edge, ink) = message_style(single);
        let marks = self.marks.part(Key("message", single.id.0));
        if single.tag.is_empty() {
            marks.circle(at, if single.is_reply { 4.5 } else { 6.0 } * unit, fill, edge);
        } else {
            // The arrow is at the label's leading end.
            let (from, to) = single.way;
            let side = if to.x < from.x { -1.0 } else { 1.0 };
            let middle = at.moved(side * (area.width() / 2.0 - 15.0 * unit), 0.0);
            let share = 5.0 * unit / from.distance(to).max(1.0);
            let [tail, tip] =
                [-share, share].map(|by| middle.moved((to.x - from.x) * by, (to.y - from.y) * by));

            marks.rect(area, area.height(), fill, edge);
            marks.centred_text(
                at.moved(-side * 7.0 * unit, 0.0),
                &single.tag,
                Font::bold(LABEL_FONT_SIZE * unit, ink),
            );
            marks.line(&[tail, tip], Pen::new(ink, 1.8 * unit));
            marks.arrowhead((tail, tip), 4.5 * unit, Pen::new(ink, 1.8 * unit));
        }
        self.draw_note(at, single.label.clone());
    }

    fn draw_trace(&mut self, step: &Step) {
        let view = self.view;
        let (Cause::Deliver(message) | Cause::Undelivered { message, .. }) = &step.cause else {
            return;
        };
        let (from, to) = message_path(view.ring, message.from, message.to);
        let topic = stage_label(message, view.ring).topic;

        let (at, text) = match (&step.cause, loss_position(&step.cause, view.ring)) {
            (Cause::Undelivered { why, .. }, Some(end)) => {
                let marks = self.marks.part(Key("loss", message.id.0));
                marks.line(&[from, end], trail_pen(topic).dashed(true));
                marks.badge(end, 10.0 * self.unit, Glyph::Cross, Paint::Bad);
                (end, loss_label_and_fraction(*why).0.into())
            }
            _ if view.is_playing && topic == Topic::Routine => return,
            _ => {
                self.draw_arrow(Key("arrival", message.id.0), message, false);
                (from.towards(to, 0.5), arrival_label(message, view.ring, step.time))
            }
        };

        // During playback, a label would only flicker.
        if !view.is_playing && view.recent.len() == 1 {
            self.draw_note(at, label_at(view.ring, at, text, &self.traffic.taken));
        }
    }

    fn draw_arrow(&mut self, key: Key, message: &Envelope, is_dashed: bool) {
        let way = message_path(self.view.ring, message.from, message.to);
        let pen = trail_pen(stage_label(message, self.view.ring).topic).dashed(is_dashed);
        self.marks.part(key).line(&[way.0, way.1], pen);
        self.marks.arrowhead(way, 6.0, pen);
    }

    fn draw_note(&mut self, at: Point, label: Option<Label>) {
        if let Some(Label { below, text }) = label {
            self.marks.text(
                at.moved(0.0, below),
                text,
                Font::note(NOTE_SIZE * self.unit, Paint::Ink),
            );
        }
    }
}

fn trail_pen(topic: Topic) -> Pen {
    match topic {
        Topic::Routine => Pen::new(Paint::BlueLine, 2.0),
        Topic::Work => Pen::new(Paint::Blue, 3.0),
        Topic::Election => Pen::new(Paint::Doubt, 3.0),
    }
}

/// Returns the fill, the edge and the text's colour of a message. A reply is outlined.
fn message_style(single: &SingleMessage) -> (Paint, Pen, Paint) {
    let (solid, line, on_solid) = match single.topic {
        Topic::Routine => (Paint::Blue, Paint::BlueLine, Paint::OnBlue),
        Topic::Work => (Paint::Blue, Paint::Blue, Paint::OnBlue),
        Topic::Election => (Paint::Doubt, Paint::DoubtLine, Paint::OnBright),
    };
    let (fill, edge, ink) = if single.is_reply {
        (Paint::Surface, Pen::new(line, 1.5), Paint::Ink)
    } else {
        (solid, Pen::NONE, on_solid)
    };

    match single.outcome {
        DeliveryOutcome::Waiting => (fill, Pen::new(Paint::Ink, 1.5).dashed(true), ink),
        DeliveryOutcome::Corrupted => (fill, Pen::new(Paint::Bad, 3.0).dashed(true), ink),
        DeliveryOutcome::Dropped => (Paint::Sunken, Pen::new(Paint::Line, 1.5), Paint::Soft),
        _ => (fill, edge, ink),
    }
}
