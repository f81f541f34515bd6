//! The breaker as a lever, and its three states.

use faultline_picture::boxes::{self, Place};
use faultline_picture::requests::draw_call_lane;
use faultline_picture::{
    Brush, Look, Paint, Rect, Sheet, Tone, arc_points, fill, palette, s_curve, stroke, xy,
};
use faultline_sim::language::grouped;
use faultline_sim::{Span, tr, trn};

use super::{Areas, Facts};
use crate::protocol::guard::{GATEWAY, SERVICE};
use crate::protocol::printed::StateKind;

impl Facts {
    pub fn lever_caption(&self) -> (&'static str, &'static str) {
        let (title, effect) = match self.state {
            Some(StateKind::Closed) => (tr!("Breaker is closed"), tr!("It lets calls through")),
            Some(StateKind::HalfOpen) => {
                (tr!("Breaker is half-open"), tr!("It lets trial calls through"))
            }
            Some(StateKind::Open) if self.open_for == Some(Span::ZERO) => {
                (tr!("Breaker is open"), tr!("Its wait is over"))
            }
            Some(StateKind::Open) => (tr!("Breaker is open"), tr!("No call gets through")),
            None if self.has_breaker => {
                return (tr!("Breaker is down"), tr!("It runs in the gateway"));
            }
            None => return (tr!("No breaker"), ""),
        };

        // Under an open breaker, a pause or a cut would read as the reason why it opened.
        let is_open = self.state == Some(StateKind::Open);
        match () {
            () if self.gateway_pool.is_paused && is_open => (title, ""),
            () if self.gateway_pool.is_paused => (title, tr!("The gateway is paused")),
            () if self.is_link_cut && !is_open => (title, tr!("The link behind it is cut")),
            () => (title, effect),
        }
    }

    pub(super) fn draw_lever(&self, sheet: &mut Sheet, areas: &Areas) {
        let area = areas.lever;
        let (title, note) = self.lever_caption();
        sheet.write(
            area.inset(0.7 * sheet.gap()),
            Place::Top,
            &[boxes::heading(title, Tone::Plain), boxes::note(note, Tone::Quiet)],
        );

        let start = area.at(0.0, 1.0);
        let pivot = area.at(0.16, 1.0);
        let contact = area.at(0.76, 1.0);
        let length = contact.x - pivot.x;

        let mut exit = vec![contact, area.at(1.0, 1.0)];
        if self.services.len() > 1 {
            exit = s_curve(contact, areas.services.at(0.0, 0.92), false, 10);
        }

        let wire =
            stroke(if self.state.is_some() { Paint::Ink } else { Paint::Line }, length * 0.035);
        if sheet.is_upright() {
            let from = areas.gateway.at(0.1, 1.0);
            let y = area.top - 10.0;
            let path = [from, xy(from.x, y), xy(start.x, y), start];
            sheet.path(&path, wire);
            sheet.link_target((GATEWAY, SERVICE), &path);
        }

        sheet.path(&[start, pivot], wire);
        sheet.link_target((GATEWAY, SERVICE), &[start, contact]);
        sheet.path(&[pivot, contact], if self.has_breaker { Brush::RESERVED } else { wire });
        draw_call_lane(sheet, (GATEWAY, SERVICE), &exit, stroke(Paint::Line, length * 0.035));
        if let Some(state) = self.state {
            let (degrees, knob) = match state {
                StateKind::Closed => (0.0, Paint::Good),
                StateKind::HalfOpen => (-14.0, Paint::Doubt),
                StateKind::Open => (-38.0, Paint::Doubt),
            };

            sheet.path(&arc_points(pivot, (length, length), -0.66, 0.0), Brush::RESERVED);
            sheet.circle(
                contact,
                length * 0.07,
                fill(Paint::Surface).edge(Paint::Line, length * 0.025),
            );

            sheet.lever(pivot, length, degrees, knob);
            sheet.circle(
                pivot,
                length * 0.055,
                fill(Paint::Surface).edge(Paint::Ink, length * 0.05),
            );
        }

        if self.state.is_none() {
            let knob = pivot.moved(length * 0.79, length * -0.62);
            sheet.path(&[pivot, pivot.towards(knob, 0.9)], Brush::RESERVED);
            sheet.circle(knob, length * 0.1, Brush::RESERVED);
        }

        if self.state != Some(StateKind::Open) {
            let drop = if self.has_breaker { length * 0.18 } else { 0.0 };
            let path = [start.moved(0.0, drop), area.at(1.0, 1.0).moved(0.0, drop)];
            sheet.stream(&path, self.onward.flow(), sheet.pick(24.0, 15.0, 11.0), Look::Waits);
        }
    }

    pub(super) fn draw_outlook(&self, sheet: &mut Sheet, area: Rect) {
        let [head, row, foot] = area.rows([3, 4, 3], 0.7 * sheet.gap());
        sheet.write(head, Place::Left, &[boxes::title(tr!("What happens next"), Tone::Plain)]);
        let gap = area.width() * 0.08;
        let states = [
            (StateKind::Closed, tr!("state of a breaker" => "Closed"), Tone::Good),
            (StateKind::Open, tr!("state of a breaker" => "Open"), Tone::Doubt),
            (StateKind::HalfOpen, tr!("state of a breaker" => "Half-open"), Tone::Doubt),
        ];

        for (index, (state, name, tone)) in states.into_iter().enumerate() {
            let pill = row.cell(index, (3, 1), gap);
            let is_current = self.state == Some(state);
            let colours = palette(if is_current { tone } else { Tone::Quiet });
            sheet.rect(
                pill,
                pill.height() / 2.0,
                fill(colours.tint).edge(if is_current { colours.line } else { Paint::None }, 2.0),
            );

            sheet.write(
                pill.inset(3.0),
                Place::Centre,
                &[boxes::label(name, tone).paint(colours.text)],
            );

            if index > 0 {
                sheet.arrow(
                    &[-0.8, -0.2].map(|share| pill.at(0.0, 0.5).moved(gap * share, 0.0)),
                    stroke(Paint::Line, 1.5),
                );
            }
        }

        if sheet.is_revealed() {
            sheet.write(foot, Place::Left, &[boxes::note(self.next_step(), Tone::Quiet)]);
        }
    }

    fn next_step(&self) -> String {
        match (self.state, self.open_for, self.permits) {
            (None, ..) => tr!("After a restart, the breaker is closed").into(),
            _ if self.gateway_pool.is_paused => tr!("Nothing, until the gateway resumes").into(),
            (Some(StateKind::Closed), ..) => tr!("It opens when too many calls fail").into(),
            (_, Some(Span::ZERO), _) => tr!("The next call tests the service").into(),
            (_, Some(time), _) => tr!("Within {time}, it allows trial calls"),
            (Some(StateKind::Open), ..) => tr!("After a wait, it tests the service again").into(),
            (.., Some(trials)) => trn!(
                trials,
                "It decides after 1 trial call",
                "It decides after at most {count} trial calls",
                count = grouped(trials.into())
            ),
            (.., None) => tr!("All calls test the service").into(),
        }
    }
}
