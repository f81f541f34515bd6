//! The board: one row per acceptor and one column per round, with walls for promises and brackets for quorums.

use faultline_picture::{
    Brush, Key, Paint, Rect, Sheet, Tone, bold, fill, palette, stroke, svg_path, xy, xywh,
};
use faultline_sim::{NodeId, tr};

use super::{Areas, Sale, agents, cell};
use crate::protocol::acceptor::Acceptor;
use crate::protocol::message::{Name, Vote};
use crate::spec::history::Round;

pub struct Board<'a> {
    sale: &'a Sale,
    areas: &'a Areas,
    /// The visible rounds, lowest first.
    rounds: Vec<Round>,
    /// The latest visible round whose agent is still proposing a reported name, with the report.
    report: Option<(u64, NodeId, Vote)>,
}

impl<'a> Board<'a> {
    pub fn new(sale: &'a Sale, areas: &'a Areas) -> Board<'a> {
        let mut rounds: Vec<Round> = sale.rounds.iter().take(areas.columns).copied().collect();
        rounds.sort_by_key(|round| round.number);
        let latest = rounds
            .iter()
            .rfind(|round| sale.agent_in(round.number).is_some_and(|it| it.proposal().is_some()));
        let report =
            latest.and_then(|round| round.report.map(|(from, vote)| (round.number, from, vote)));
        let report = report.filter(|(_, from, vote)| {
            !rounds.iter().any(|it| it.number == vote.round && it.erased.contains(*from))
        });
        Board { sale, areas, rounds, report }
    }

    pub fn row(&self, acceptor: NodeId) -> Rect {
        self.areas.board.cell(
            usize::from(acceptor.number()) - 1,
            (1, self.sale.acceptors.len()),
            self.areas.board.width() / 120.0,
        )
    }

    fn column(&self, index: usize) -> Rect {
        self.areas.board.cell(index, (self.rounds.len().max(2), 1), 0.0)
    }

    /// Returns a cell's share of a bracket, which leaves room for a wall on the left and a report on the right.
    fn frame(&self, index: usize, acceptor: NodeId) -> Rect {
        let column = self.column(index);
        let row = self.row(acceptor);
        let width = (column.width() * 0.88).min(300.0);
        Rect::from_centre_size(xy(column.centre().x, row.centre().y), width, row.height())
    }

    fn cell(&self, sheet: &Sheet, index: usize, acceptor: NodeId) -> Rect {
        self.frame(index, acceptor).inset(sheet.pick(9.0, 3.0, 3.0))
    }

    pub fn draw(&self, sheet: &mut Sheet) {
        for (id, acceptor) in &self.sale.acceptors {
            sheet.keyed(Key("row", id.number().into()), |sheet| {
                self.draw_row(sheet, *id, acceptor.promised)
            });
            self.draw_acceptor(sheet, *id, acceptor);
        }

        for (index, round) in self.rounds.iter().enumerate() {
            sheet.keyed(Key("round", round.number), |sheet| {
                self.draw_quorum(sheet, index, round);
                for acceptor in &self.sale.acceptors {
                    let area = self.cell(sheet, index, acceptor.0);
                    cell::draw(sheet, self.sale, (round, acceptor), area);
                }
            });
        }

        let count = self.sale.rounds_started - self.rounds.len() as u64;
        if count > 0 && (sheet.is_wide() || self.report.is_none()) {
            let at = xy(6.0, self.areas.board.top - sheet.pick(6.0, 23.0, 27.0));
            sheet.text_if_free(
                at,
                &tr!("Rounds not shown: {count}"),
                sheet.note_style(Tone::Quiet),
            );
        }

        for index in self.rounds.len()..2 {
            let cells: Vec<Rect> = self
                .sale
                .acceptors
                .iter()
                .map(|(id, _)| self.cell(sheet, index, *id).inset(3.0))
                .collect();
            sheet.rects(&cells, 12.0, Brush::RESERVED);
        }
    }

    /// Draws a row, in which a wall closes the hatched rounds below the promised one.
    fn draw_row(&self, sheet: &mut Sheet, id: NodeId, promised: u64) {
        let row = self.row(id);
        sheet.panel(row, Tone::Plain);
        let closed = self.rounds.iter().filter(|round| round.number < promised).count();
        if closed == 0 {
            return;
        }

        let width = sheet.pick(10.0, 6.0, 6.0);
        let wall = (self.frame(closed.min(self.rounds.len().max(2) - 1), id).left - width - 2.0)
            .max(self.column(closed - 1).right)
            .min(row.right - width);
        let hatched = Rect { right: wall, ..row }.inset(6.0);

        let step = sheet.pick(18.0, 14.0, 14.0);
        for line in 1..=((hatched.width() + hatched.height()) / step) as u32 {
            let reach = f64::from(line) * step;
            let across = reach.min(hatched.width());
            let down = reach.min(hatched.height());
            sheet.path(
                &[hatched.offset(across, reach - across), hatched.offset(reach - down, down)],
                stroke(Paint::Wire, 1.2),
            );
        }

        sheet.rect(xywh(wall, row.top, width, row.height()), width / 2.0, fill(Paint::Ink));
    }

    fn draw_acceptor(&self, sheet: &mut Sheet, id: NodeId, acceptor: &Acceptor) {
        let area = Rect { left: 4.0, right: self.areas.board.left - 2.0, ..self.row(id) };
        let radius = (area.height() * 0.46).min(sheet.pick(38.0, 19.0, 19.0));
        let hidden_vote =
            acceptor.accepted.filter(|vote| self.rounds.iter().all(|it| it.number != vote.round));
        let has_room_below = !sheet.is_wide() && area.height() > 60.0;
        let centre = area.at(0.0, 0.5).moved(radius + 1.0, if has_room_below { -8.0 } else { 0.0 });

        sheet.node(id, area, |sheet| {
            sheet.process(centre, radius, Tone::Plain, &id.to_string());
            if sheet.is_wide() {
                let (note, tone) = self.acceptor_note(sheet, id, acceptor);
                sheet.caption(
                    centre.moved(radius + 12.0, -5.0),
                    tr!("Acceptor"),
                    bold(18.0, Paint::Ink),
                    (&note, tone),
                );
            } else if let Some(vote) = hidden_vote
                && has_room_below
            {
                sheet.text(
                    centre.moved(0.0, radius + 16.0),
                    vote.name.text(),
                    bold(13.0, Paint::Blue).centred(),
                );
            }
        });
    }

    fn acceptor_note(&self, sheet: &Sheet, id: NodeId, acceptor: &Acceptor) -> (String, Tone) {
        let is_link = sheet.is_revealed()
            && self.report.is_some_and(|(round, from, vote)| {
                from == id && self.sale.choices == [vote] && Name::of_round(round) != vote.name
            });
        match acceptor.accepted {
            None if self.sale.erased.contains(&id) => (tr!("disk erased").into(), Tone::Bad),
            None => (tr!("accepted nothing").into(), Tone::Quiet),
            Some(_) if is_link && self.sale.has_majority_quorums => {
                (tr!("in both majorities").into(), Tone::Good)
            }
            Some(_) if is_link => (tr!("in both quorums").into(), Tone::Good),
            Some(Vote { name, round })
                if self.rounds.iter().all(|it| it.number != round)
                    && self
                        .rounds
                        .iter()
                        .any(|it| it.erased.contains(id) && it.vote_of(id) == Some(name)) =>
            {
                (tr!("holds {name} again"), Tone::Quiet)
            }
            Some(Vote { name, .. }) => (tr!("accepted {name}"), Tone::Quiet),
        }
    }

    /// Draws a round's title, and brackets the acceptors that got furthest in it.
    fn draw_quorum(&self, sheet: &mut Sheet, index: usize, round: &Round) {
        let column = self.column(index);
        let total = self.sale.acceptors.len();
        let number = round.number;
        let title = tr!("{client}'s round {number}", client = Name::of_round(number));
        sheet.text(
            column.at(0.5, 0.0).moved(0.0, -6.0),
            &title,
            sheet.note_style(Tone::Quiet).centred(),
        );

        let [anna, ben] = round.accepted;
        let voters = if anna.count() > ben.count() { anna } else { ben };
        let members = [voters, round.rejected]
            .into_iter()
            .find(|it| it.count() > 0)
            .unwrap_or(round.promised);

        let count = members.count();
        let (label, tone) = match round.chosen.filter(|_| sheet.is_revealed()) {
            None if round.has_timed_out && voters.count() == 0 => {
                (tr!("Timed out").into(), Tone::Quiet)
            }
            _ if count == 0 => return,
            Some(name) => {
                (tr!("Chosen: {count} of {total}"), cell::name_tone(sheet, self.sale, name))
            }
            None if voters.count() > 0 => (tr!("Accepted: {count} of {total}"), Tone::Special),
            None if round.rejected.count() > 0 => {
                (tr!("Rejected: {count} of {total}"), Tone::Quiet)
            }
            None => (tr!("Promised: {count} of {total}"), Tone::Special),
        };

        let colours = palette(tone);
        let groups =
            self.sale.acceptors.chunk_by(|a, b| members.contains(a.0) == members.contains(b.0));
        for group in groups.filter(|group| members.contains(group[0].0)) {
            let area =
                self.frame(index, group[0].0).union(&self.frame(index, group[group.len() - 1].0));
            sheet.rect(
                area,
                sheet.pick(20.0, 13.0, 13.0),
                fill(colours.tint).edge(colours.line, 1.5),
            );
        }

        let size = sheet.pick(18.0, 13.0, 13.0);
        sheet.text(
            column.at(0.5, 1.0).moved(0.0, size + 2.0),
            &label,
            bold(size, colours.text).centred(),
        );
    }

    /// Draws the path of a name from an earlier vote to the agent that has to propose it.
    pub fn draw_report(&self, sheet: &mut Sheet) {
        let Some((number, from, Vote { round, name })) = self.report else { return };
        let client = Name::of_round(number);
        let tone = cell::name_tone(sheet, self.sale, name);
        let lane = self.areas.report_lane;
        let tip = agents::proposal_area(sheet, self.areas.agents[client as usize], name != client)
            .at(0.5, 1.0)
            .moved(0.0, 3.0);
        let side = if client == Name::Anna { 1.0 } else { -1.0 };
        let label = tip.x + side * sheet.pick(150.0, 66.0, 66.0);
        let x = tip.x;

        let paint = palette(tone).line;
        let width = sheet.pick(4.0, 2.4, 2.4);
        let bend = sheet.pick(12.0, 7.0, 7.0);
        if let Some(index) = self.rounds.iter().position(|it| it.number == round) {
            let start = self.cell(sheet, index, from).at(1.0, 0.5);
            let rise = self.column(index).right - width - 1.0;
            let turn = bend * (label - rise).signum();
            let path = format!(
                "M{} {y}Q{rise} {y} {rise} {}V{}q0 -{bend} {turn} -{bend}H{label}",
                start.x,
                start.y - (rise - start.x).min(30.0),
                lane + bend,
                y = start.y
            );
            sheet.path(&svg_path(&path), stroke(paint, width));
            sheet.circle(start, width * 1.6, fill(Paint::Surface).edge(paint, width * 0.7));
        }

        let path =
            format!("M{label} {lane}H{}Q{x} {lane} {x} {}V{}", x + side * bend, lane - bend, tip.y);
        sheet.arrow(&svg_path(&path), stroke(paint, width));

        let text = if sheet.is_wide() {
            tr!("{from}: “I accepted {name}”")
        } else {
            // Translators: {from} is an acceptor, and "reports" is a verb.
            tr!("{from} reports")
        };
        sheet.outlined_pill(xy(label, lane), &text, tone);
    }
}
