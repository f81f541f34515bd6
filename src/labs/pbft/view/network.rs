//! Draws the clients, the replicas and the links between them. Each node has its card on its outer side.

use faultline_kit::scene::SceneExt;
use faultline_picture::{
    Brush, Emblem, Glyph, Paint, Point, Rect, Sheet, Sign, Tone, bezier_points, bold, fill,
    palette, point_along, stroke, xy, xywh,
};
use faultline_sim::language::translate;
use faultline_sim::{NodeId, tr};

use super::{ClientState, Facts, PHASES, ReplicaFacts, Role, ballots};
use crate::LAB;
use crate::protocol::lies::Lie;

struct Areas {
    clients: Rect,
    replicas: Rect,
    phases: Rect,
    columns: usize,
    card_width: f64,
    /// The radius of a replica's disc, if its row is high enough.
    radius: f64,
}

const WIDE: Areas = Areas {
    clients: xywh(8.0, 28.0, 1_360.0, 60.0),
    replicas: xywh(8.0, 100.0, 1_360.0, 426.0),
    phases: xywh(448.0, 20.0, 480.0, 34.0),
    columns: 2,
    card_width: 410.0,
    radius: 52.0,
};
const COMPACT: Areas = Areas {
    clients: xywh(6.0, 24.0, 628.0, 38.0),
    replicas: xywh(6.0, 68.0, 628.0, 220.0),
    phases: xywh(147.0, 294.0, 346.0, 22.0),
    columns: 2,
    card_width: 214.0,
    radius: 23.0,
};
const UPRIGHT: Areas = Areas {
    clients: xywh(6.0, 24.0, 346.0, 38.0),
    replicas: xywh(6.0, 88.0, 346.0, 324.0),
    phases: xywh(6.0, 419.0, 346.0, 23.0),
    columns: 1,
    card_width: 236.0,
    radius: 21.0,
};

struct Seat {
    id: NodeId,
    card: Rect,
    /// The centre of the disc at which the node's links end.
    centre: Point,
    radius: f64,
    /// 1 if the links leave to the right, and -1 if they leave to the left.
    facing: f64,
}

impl Areas {
    fn seat(&self, id: NodeId, replicas: usize) -> Seat {
        let (index, is_client) = (usize::from(id.number()) - 1, id.letter() == 'c');
        let (area, count) = if is_client { (self.clients, 2) } else { (self.replicas, replicas) };
        let columns = if is_client { 2 } else { self.columns };
        let rows = count.div_ceil(columns);
        let cell = area.cell(index, (columns, rows), area.height() * 0.08 / rows as f64);
        let radius = if is_client { 0.0 } else { self.radius.min(cell.height() * 0.36) };
        let (left, facing) = match index % self.columns {
            0 => (cell.left, 1.0),
            _ => (cell.right - self.card_width, -1.0),
        };
        let card = xywh(left, cell.top, self.card_width.min(cell.width()), cell.height());
        let edge = card.at(0.5 + facing / 2.0, if is_client { 0.8 } else { 0.5 });
        // Above a single column, links leave from beneath the clients.
        let edge =
            if columns > self.columns { card.at(0.9 - 0.3 * index as f64, 1.0) } else { edge };
        Seat { id, card, centre: edge.moved(facing * radius * 1.3, 0.0), radius, facing }
    }
}

pub fn draw(sheet: &mut Sheet, facts: &Facts) {
    let areas = sheet.pick(&WIDE, &COMPACT, &UPRIGHT);
    let seat = |id| areas.seat(id, facts.replicas.len());
    for (client, state) in &facts.clients {
        for replica in &facts.replicas {
            let ends = [(*client, replica.id), (replica.id, *client)];
            let has_message = sheet
                .scene()
                .messages
                .iter()
                .any(|it| ends.contains(&(it.message.from, it.message.to)));
            if has_message || matches!(replica.role, Role::Primary | Role::LyingPrimary) {
                sheet.link(
                    ends[0],
                    &path(&seat(*client), &seat(replica.id)),
                    stroke(Paint::Wire, 1.4),
                );
            }
        }
        draw_client(sheet, &seat(*client), *state, facts);
    }
    for (index, one) in facts.replicas.iter().enumerate() {
        for other in &facts.replicas[index + 1..] {
            draw_link(sheet, [one, other], [&seat(one.id), &seat(other.id)]);
        }
    }
    for replica in &facts.replicas {
        let seat = seat(replica.id);
        sheet.part(&["votes", "vote"], seat.card, |sheet| {
            ballots::draw(sheet, seat.card, replica, facts)
        });
        draw_disc(sheet, &seat, replica);
    }
    sheet.part(&["phases"], areas.phases, |sheet| {
        for (index, name) in PHASES.into_iter().enumerate() {
            let step = areas.phases.cell(index, (PHASES.len(), 1), 16.0);
            let is_current = index == facts.phase && !facts.is_outdated;
            let colours = palette(if is_current { Tone::Special } else { Tone::Quiet });
            sheet.rect(step, step.height() / 2.0, fill(colours.solid));
            sheet.text_in(
                step,
                translate(name),
                bold(sheet.pick(16.0, 13.0, 13.0), colours.on_solid),
            );
            if index > 0 {
                sheet.chevron(
                    step.at(0.0, 0.5).moved(-5.0, 0.0),
                    xy(1.0, 0.0),
                    stroke(Paint::Line, 1.2),
                );
            }
        }
    });
}

/// Returns the path between two discs. Within a column, it bends around the discs in between.
fn path(from: &Seat, to: &Seat) -> Vec<Point> {
    let (start, end) = (from.centre, to.centre);
    let is_next = start.distance(end) < 1.5 * to.card.height();
    let reach = from.facing * (to.radius * 2.0 + start.distance(end) * 0.16);
    let bulge = if from.facing != to.facing || is_next { 0.0 } else { reach };
    let controls = [0.15, 0.85].map(|share| start.towards(end, share).moved(bulge, 0.0));
    let mut points = bezier_points([start, controls[0], controls[1], end], 60);
    points.retain(|at| {
        at.distance(start) >= from.radius * 1.08 && at.distance(end) >= to.radius * 1.08
    });
    points
}

/// Draws the link between two replicas, as an orange arrow if it has carried a liar's vote.
fn draw_link(sheet: &mut Sheet, [one, other]: [&ReplicaFacts; 2], [from, to]: [&Seat; 2]) {
    let mut path = path(from, to);
    let [forward, backward] = [(one, other), (other, one)].map(|(voter, hearer)| {
        let vote = &hearer.votes[usize::from(voter.id.number()) - 1];
        let is_false = !vote.was_honest
            && vote.lie != Some(Lie::Truth)
            && (vote.is_odd || hearer.has_diverged);
        let is_shown = vote.digest.is_some() && (is_false || !vote.is_odd);
        (vote.is_connected && is_shown && hearer.counts_votes()).then_some(is_false)
    });
    let width = sheet.pick(14.0, 9.0, 9.0) / one.votes.len() as f64;
    let brush = match (forward, backward) {
        (Some(true), _) | (_, Some(true)) => stroke(Paint::Bad, width),
        (Some(false), Some(false)) => stroke(Paint::Special, width),
        _ => stroke(Paint::Wire, 1.4),
    };
    if from.facing != to.facing && from.centre.y != to.centre.y {
        draw_diagonal(sheet, (one.id, other.id), &path, brush);
    } else {
        sheet.link((one.id, other.id), &path, brush);
    }
    for vote in [forward, backward] {
        if vote == Some(true) {
            let (tip, direction) = point_along(&path, 1.0);
            sheet.chevron(tip, direction, brush);
        }
        path.reverse();
    }
}

/// Draws a link with its cut near one end. In the middle, the cut would seem to belong to the crossing link too.
fn draw_diagonal(sheet: &mut Sheet, (from, to): (NodeId, NodeId), path: &[Point], brush: Brush) {
    match (sheet.scene().is_cut(from, to), sheet.scene().is_cut(to, from)) {
        (false, false) => return sheet.link((from, to), path, brush),
        (false, true) => sheet.one_way_link((from, to), path, brush),
        (true, false) => {
            sheet.one_way_link((to, from), &Vec::from_iter(path.iter().rev().copied()), brush)
        }
        (true, true) => sheet.path(path, Brush::RESERVED),
    }
    sheet.cut_mark((from, to), &path[..path.len() / 2]);
}

fn draw_disc(sheet: &mut Sheet, seat: &Seat, replica: &ReplicaFacts) {
    let (tone, emblem) = match replica.role {
        Role::Liar | Role::LyingPrimary => (Tone::Bad, Some(Emblem::Mask)),
        Role::Primary => (Tone::Special, Some(Emblem::Crown)),
        Role::ChangingView | Role::JoiningView => (Tone::Doubt, None),
        _ => (Tone::Plain, None),
    };
    sheet.node(seat.id, Rect::around(seat.centre, seat.radius), |sheet| {
        let number = if emblem.is_none() { seat.id.number().to_string() } else { String::new() };
        sheet.process(seat.centre, seat.radius, tone, &number);
        if let Some(emblem) = emblem {
            sheet.glyph(seat.centre, seat.radius * 1.15, Glyph::Emblem(emblem), Paint::OnBlue);
        }
    });
}

impl ClientState {
    pub(super) fn note(self) -> (String, Tone, Option<Sign>) {
        let wrong = |note: &str| (note.into(), Tone::Bad, Some(Sign::Wrong));
        match self {
            ClientState::Down => (tr!("is down").into(), Tone::Bad, None),
            ClientState::Paused => (tr!("is paused").into(), Tone::Bad, None),
            ClientState::CutOff => (tr!("is cut off").into(), Tone::Doubt, None),
            ClientState::Idle => (tr!("is idle").into(), Tone::Quiet, None),
            ClientState::Deceived => wrong(tr!("got a false result")),
            ClientState::Unanswered => wrong(tr!("answer is overdue")),
            ClientState::Doubtful => wrong(tr!("result is unsafe")),
            ClientState::Asks(amount) => (tr!("asks to add {amount}"), Tone::Quiet, None),
            ClientState::Served(result) => {
                (tr!("got balance {result}"), Tone::Good, Some(Sign::Right))
            }
        }
    }
}

fn draw_client(sheet: &mut Sheet, seat: &Seat, state: ClientState, facts: &Facts) {
    let (_, bars) = sheet.scene().requests.intervals();
    let has_harm_followed =
        bars.iter().rfind(|it| it.served() + it.harmed() > 0).is_some_and(|it| it.served() == 0);
    let is_old = |sum| facts.replicas.iter().any(|it| it.role == Role::Behind && it.balance == sum);
    let (note, tone, sign) = match state {
        ClientState::Served(result) if has_harm_followed || !facts.can_decide || is_old(result) => {
            (tr!("got {result} earlier"), Tone::Quiet, None)
        }
        _ => state.note(),
    };
    let height = seat.card.height();
    sheet.node(seat.id, seat.card, |sheet| {
        sheet.panel(seat.card, tone);
        sheet.person(
            seat.card.offset(height * 0.65, height * 0.46),
            height * 0.7,
            Paint::Ink,
            sign,
        );
        let style = bold(sheet.pick(20.0, 13.0, 13.0), Paint::Ink);
        sheet.caption(
            seat.card.offset(height * 1.2, height * 0.4),
            &LAB.node_name(seat.id),
            style,
            (&note, tone),
        );
    });
}
