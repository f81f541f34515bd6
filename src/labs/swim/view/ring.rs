//! Draws the members in a ring, with each one's latest probe.

use std::f64::consts::{FRAC_PI_2, PI};

use faultline_kit::scene::SceneExt;
use faultline_picture::heartbeats::draw_numbered_node;
use faultline_picture::{
    Brush, Paint, Point, Rect, Sheet, Sign, Tone, arc_points, bezier_points, bold, path_length,
    point_along, stroke,
};
use faultline_sim::{Condition, NodeId, tr, trn};

use super::{Facts, Member, draw_messages, index_of, step_towards};
use crate::LAB;
use crate::spec::trace::{IndirectProbe, PingResult};

/// Maximum number of members for which every link is drawn.
const SMALL_CLUSTER: usize = 12;
/// Maximum number of members that fit on an ellipse. More need the corners of the area too.
const ELLIPSE_MEMBERS_MAX: usize = 32;
/// Maximum number of cut directions that are drawn as links. Beyond that, members with many cuts get badges.
const CUTS_MAX: usize = 6;

struct Ring {
    centre: Point,
    seats: Vec<Point>,
    radius: f64,
    /// The areas that a label or a sign must not cover.
    taken: Vec<Rect>,
}

pub fn draw(sheet: &mut Sheet, facts: &Facts, area: Rect) {
    let mut ring = Ring::new(area, facts.members.len(), sheet.pick(40.0, 22.0, 22.0));
    ring.draw_links(sheet, facts);
    let width = if facts.members.len() > SMALL_CLUSTER { 1.2 } else { sheet.pick(3.0, 2.0, 2.0) };
    let pings = || facts.members.iter().filter_map(|it| Some((it.node, it.ping?)));
    for (from, (to, result)) in pings() {
        let brush = match result {
            PingResult::Unanswered => stroke(Paint::Bad, width * 0.7).dashed(),
            _ if facts.detour.is_some() => stroke(Paint::Special, 1.0),
            _ => stroke(Paint::Blue, width).opacity(width.min(2.0) / 2.0),
        };
        sheet.arrow(&ring.path(from, to), brush);
    }

    draw_messages(sheet, &|from, to| ring.path(from, to));
    if let Some(detour) = &facts.detour {
        ring.draw_detour(sheet, detour);
    }

    // An isolated member declares all others failed. Small layouts label only the verdicts with the most support.
    let most = facts.members.iter().map(|it| it.declared_by).max().unwrap_or_default();
    for member in &facts.members {
        let has_label = member.declared_by * 2 >= most || sheet.is_wide();
        ring.draw_member(sheet, member, has_label || !member.is_running);
    }

    if facts.detour.is_none() && facts.members.len() <= SMALL_CLUSTER {
        for (from, (to, result)) in pings() {
            ring.mark_ping(sheet, &ring.path(from, to), result);
        }
    }
}

impl Ring {
    fn new(area: Rect, count: usize, largest: f64) -> Ring {
        let radius = ((area.width() + area.height()) * 0.55 / count as f64).clamp(11.5, largest);
        let track = area.inset(radius + 2.0);
        let (x, y) = (track.width() / 2.0, track.height() / 2.0);
        let radii = if count > ELLIPSE_MEMBERS_MAX { (radius * 3.5, radius * 3.5) } else { (x, y) };
        let corner = |(side, level, angle): (f64, f64, f64)| {
            arc_points(
                track.centre().moved(side * (x - radii.0), level * (y - radii.1)),
                radii,
                angle,
                angle + FRAC_PI_2,
            )
        };

        let mut outline =
            [(-1.0, -1.0, PI), (1.0, -1.0, -FRAC_PI_2), (1.0, 1.0, 0.0), (-1.0, 1.0, FRAC_PI_2)]
                .map(corner)
                .concat();
        outline.push(outline[0]);

        let seats: Vec<Point> =
            (0..count).map(|index| point_along(&outline, index as f64 / count as f64).0).collect();
        Ring {
            centre: track.centre(),
            taken: seats.iter().map(|it| Rect::around(*it, radius)).collect(),
            seats,
            radius,
        }
    }

    /// Returns the path between two members. It bends inwards, away from the members between them.
    fn path(&self, from: NodeId, to: NodeId) -> Vec<Point> {
        let from = self.seats[index_of(from)];
        let to = self.seats[index_of(to)];
        let bend = from
            .towards(to, 0.5)
            .towards(self.centre, if self.seats.len() > SMALL_CLUSTER { 0.6 } else { 0.1 });
        let [from, to] = [from, to].map(|it| step_towards(it, bend, self.radius + 4.0));
        bezier_points([from, from.towards(bend, 0.67), to.towards(bend, 0.67), to], 12)
    }

    fn draw_links(&mut self, sheet: &mut Sheet, facts: &Facts) {
        let scene = sheet.scene();
        let cuts = || scene.links.iter().filter(|it| it.cut);
        let has_few_cuts = cuts().count() <= CUTS_MAX;
        let is_connected = |id| cuts().filter(|it| it.from == id || it.to == id).count() < CUTS_MAX;
        let is_small = facts.members.len() <= SMALL_CLUSTER;
        let mut mesh = Vec::new();

        let paint = if facts.is_all_to_all { Paint::Blue } else { Paint::Wire };
        for (index, one) in facts.members.iter().enumerate() {
            for other in &facts.members[..index] {
                let from = one.node;
                let to = other.node;
                let is_cut = || scene.is_cut(from, to) || scene.is_cut(to, from);

                if (has_few_cuts || is_small && is_connected(from) && is_connected(to)) && is_cut()
                {
                    let path = self.path(from, to);
                    sheet.link((from, to), &path, Brush::RESERVED);
                    self.taken.push(Rect::around(point_along(&path, 0.5).0, 10.0));
                } else if (is_small || facts.is_all_to_all)
                    && one.is_running
                    && other.is_running
                    && !is_cut()
                {
                    if is_small {
                        sheet.link_target((from, to), &self.path(from, to));
                    }
                    // Going out and back makes all links of a member one mark.
                    let seat = self.seats[index];
                    let path =
                        if is_small { self.path(from, to) } else { vec![self.seats[index_of(to)]] };
                    mesh.extend([&seat].into_iter().chain(&path).chain(path.iter().rev()).copied());
                }
            }

            sheet.path(
                &std::mem::take(&mut mesh),
                stroke(paint, 1.0).opacity(if is_small { 0.6 } else { 0.2 }),
            );
        }
    }

    fn draw_detour(&mut self, sheet: &mut Sheet, detour: &IndirectProbe) {
        let width = sheet.pick(3.5, 2.4, 2.4);
        let direct = self.path(detour.prober, detour.target);
        sheet.arrow(&direct, stroke(Paint::Bad, width).dashed());

        let mut requests = Vec::new();
        let mut answers = Vec::new();
        for &(helper, has_answered) in &detour.helpers {
            let request = self.path(detour.prober, helper);
            let ping = self.path(helper, detour.target);
            sheet.arrow(&request, stroke(Paint::DoubtLine, width));
            sheet.arrow(
                &ping,
                if has_answered { stroke(Paint::Good, width) } else { Brush::RESERVED },
            );
            requests.push(request);
            answers.extend(has_answered.then_some(ping));
        }

        self.label(sheet, &[direct], tr!("No answer"), Tone::Bad);
        self.label(sheet, &requests, tr!("Ping it for me"), Tone::Doubt);
        self.label(sheet, &answers, tr!("It answers"), Tone::Good);
    }

    fn draw_member(&mut self, sheet: &mut Sheet, member: &Member, has_label: bool) {
        let seat = self.seats[index_of(member.node)];
        let name = LAB.node_name(member.node);
        let accuser = member.accuser.map(|it| LAB.node_name(it)).unwrap_or_default();
        let (text, tone) =
            match (sheet.condition(member.node), member.declared_by, member.suspected_by) {
                (Condition::Down, ..) => (tr!("{name} crashed"), Tone::Bad),
                (_, 0, 0) if member.has_refuted => (tr!("Said “I am alive”").into(), Tone::Good),
                (_, 0, 0) => (String::new(), Tone::Plain),
                (_, 0, 1) if sheet.is_wide() => (tr!("{accuser} suspects it"), Tone::Doubt),
                (_, 0, _) => (tr!("Suspected").into(), Tone::Doubt),
                (_, 1, _) if sheet.is_wide() => (tr!("{accuser} says “failed”"), Tone::Seen),
                (_, count, _) => {
                    (trn!(count, "One says “failed”", "{count} say “failed”"), Tone::Seen)
                }
            };

        draw_numbered_node(sheet, member.node, seat, self.radius, tone);
        if !text.is_empty() && has_label && self.seats.len() <= SMALL_CLUSTER {
            let size = pill_area(sheet, seat, &text);
            let below = self.radius + size.height() / 2.0 + 1.0;
            let beside = self.radius + size.width() / 2.0 + 1.0;
            let places = [
                seat.moved(0.0, below.copysign(self.centre.y - seat.y)),
                seat.moved(beside.copysign(self.centre.x - seat.x), 0.0),
            ];

            if let Some(at) = places.into_iter().find(|at| self.take(pill_area(sheet, *at, &text)))
            {
                sheet.pill(at, &text, tone);
            }
        }
    }

    fn mark_ping(&mut self, sheet: &mut Sheet, path: &[Point], result: PingResult) {
        let size = sheet.pick(26.0, 16.0, 16.0);
        let at = point_along(path, (size * 1.6 / path_length(path)).min(0.3)).0;
        if result != PingResult::Pending && self.take(Rect::around(at, size / 2.0)) {
            sheet.sign(
                at,
                size,
                if result == PingResult::Answered { Sign::Right } else { Sign::Wrong },
            );
        }
    }

    /// Writes a label in the first free place on one of the paths.
    fn label(&mut self, sheet: &mut Sheet, paths: &[Vec<Point>], text: &str, tone: Tone) {
        let mut places = [0.5, 0.3, 0.7]
            .into_iter()
            .flat_map(|share| paths.iter().map(move |it| point_along(it, share).0));
        if let Some(at) = places.find(|at| self.take(pill_area(sheet, *at, text))) {
            sheet.outlined_pill(at, text, tone);
        }
    }

    /// Reserves an area within the ring's width. Returns false if it is not free.
    fn take(&mut self, area: Rect) -> bool {
        let is_free = area.left > 4.0
            && area.right < 2.0 * self.centre.x - 4.0
            && !self.taken.iter().any(|it| it.overlaps(&area));
        self.taken.extend(is_free.then_some(area));
        is_free
    }
}

fn pill_area(sheet: &Sheet, at: Point, text: &str) -> Rect {
    let height = sheet.pick(35.0, 27.0, 27.0);
    Rect::from_centre_size(
        at,
        sheet.text_width(text, bold(sheet.pick(16.0, 13.0, 13.0), Paint::Ink)) + height * 0.8,
        height,
    )
}
