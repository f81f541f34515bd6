//! Draws how the news about a member spreads: one band for each hop of the gossip.

use faultline_kit::scene::SceneExt;
use faultline_picture::heartbeats::draw_numbered_node;
use faultline_picture::{
    Brush, Paint, Point, Rect, Sheet, Sign, Tone, bezier_points, bold, fill, palette, stroke, xy,
    xywh,
};
use faultline_sim::{Condition, NodeId, tr, trn};

use super::{Facts, Member, draw_messages, index_of, step_towards};
use crate::LAB;
use crate::protocol::message::MemberStatus;

/// The rank of the members that have not learned the news. The rank before it holds all later hops.
const UNAWARE: usize = 3;

/// The members that the news reached after the same number of hops.
struct Band<'a> {
    rank: usize,
    members: Vec<&'a Member>,
    /// Number of columns that the members need, or of rows in the upright layout.
    lines: usize,
    area: Rect,
}

pub fn draw(sheet: &mut Sheet, facts: &Facts, subject: &Member, area: Rect) {
    let origin = if sheet.is_upright() { area.offset(175.0, 26.0) } else { area.at(0.085, 0.55) };
    let size = sheet.pick(60.0, 28.0, 21.0);
    let tone = match subject.declared_by {
        _ if subject.is_running => Tone::Good,
        0 => Tone::Doubt,
        _ => Tone::Seen,
    };

    let mut seats = vec![origin; facts.members.len()];
    let mut radius = sheet.pick(32.0_f64, 19.0, 18.0);
    let bands = bands(sheet, facts, area);
    for band in bands.iter().rev() {
        if band.rank != UNAWARE {
            sheet.path(
                &wave(area, band.area, sheet.is_upright()),
                fill(palette(tone).solid).opacity(0.06),
            );
        }

        let room = Rect { top: band.area.top + sheet.pick(62.0, 58.0, 22.0), ..band.area };
        let across = band.members.len().div_ceil(band.lines);
        let grid = if sheet.is_upright() { (across, band.lines) } else { (band.lines, across) };
        for (index, member) in band.members.iter().enumerate() {
            let cell = room.cell(index, grid, 0.0);
            seats[index_of(member.node)] = cell.centre();
            radius = radius.min(cell.width().min(cell.height()) * 0.45);
        }
    }

    let aside = if sheet.is_upright() { xy(0.0, -2.0 * radius) } else { xy(-2.6 * radius, 0.0) };
    let radius_of = |node| if node == subject.node { size } else { radius };
    let path = |from: NodeId, to: NodeId| {
        route([from, to].map(|it| (seats[index_of(it)], radius_of(it))), aside)
    };

    for informed in facts.members.iter().filter_map(|it| it.informed) {
        if let Some(source) = informed.source {
            let brush =
                stroke(palette(tone).line, radius / 14.0).opacity(sheet.pick(1.0, 1.0, 0.4));
            let is_cut = sheet.scene().is_cut(source, informed.node);
            sheet.arrow(&path(source, informed.node), if is_cut { brush.dashed() } else { brush });
        } else {
            let line = path(subject.node, informed.node);
            sheet.path(&line, Brush::RESERVED);
            if !sheet.is_upright() && !informed.is_early {
                sheet.sign(step_towards(line[0], line[1], size * 0.4), size * 0.4, Sign::Wrong);
            }
        }
    }

    draw_messages(sheet, &path);
    for (member, seat) in facts.members.iter().zip(&seats) {
        let tone = match member.belief {
            Some(MemberStatus::Suspect) => Tone::Doubt,
            Some(MemberStatus::Failed) => Tone::Seen,
            Some(MemberStatus::Alive) if subject.is_running => Tone::Good,
            _ => Tone::Plain,
        };
        draw_numbered_node(sheet, member.node, *seat, radius_of(member.node), tone);
    }

    bands.iter().for_each(|band| draw_heading(sheet, facts, band, tone));
    draw_subject_name(sheet, subject.node, origin, size);
}

/// Returns the path between two discs. Within one line of members, it bends `aside` to pass those between them.
fn route([(start, first), (end, second)]: [(Point, f64); 2], aside: Point) -> Vec<Point> {
    if ((end.x - start.x) * aside.x + (end.y - start.y) * aside.y).abs() > 1.0 {
        return vec![step_towards(start, end, first + 3.0), step_towards(end, start, second + 3.0)];
    }
    let [out, back] = [start, end].map(|it| it.moved(aside.x, aside.y));
    bezier_points([step_towards(start, out, first), out, back, step_towards(end, back, second)], 12)
}

/// Divides the area beyond the subject among the ranks that have members.
fn bands<'a>(sheet: &Sheet, facts: &'a Facts, area: Rect) -> Vec<Band<'a>> {
    let mut bands: Vec<Band> = Vec::new();
    for rank in 0..=UNAWARE {
        let has_rank = |it: &&Member| {
            Some(it.node) != facts.subject
                && it.informed.map_or(UNAWARE, |it| it.hop.min(UNAWARE - 1)) == rank
        };
        let mut members: Vec<&Member> = facts.members.iter().filter(has_rank).collect();

        // Follow the order of the sources, so that few arrows cross.
        members.sort_by_key(|member| {
            let source = member.informed?.source?;
            bands.last()?.members.iter().position(|it| it.node == source)
        });
        let lines = members.len().div_ceil(sheet.pick(10, 9, 12));
        bands.extend((lines > 0).then_some(Band { rank, members, lines, area }));
    }

    let weight = |band: &Band| {
        if sheet.is_upright() { band.lines as f64 + 0.8 } else { band.lines.max(3) as f64 }
    };
    let total = bands.iter().map(weight).sum::<f64>();
    let mut share = sheet.pick(0.18, 0.18, 0.15);
    let unit = (1.0 - share) / total;
    for band in &mut bands {
        let start = area.at(share, share);
        share += weight(band) * unit;
        let end = area.at(share, share);
        band.area = if sheet.is_upright() {
            Rect { top: start.y, bottom: end.y, ..area }
        } else {
            Rect { left: start.x, right: end.x, ..area }
        };
    }
    bands
}

/// Returns the outline of everything from the subject to the curved far edge of a band.
fn wave(area: Rect, band: Rect, is_upright: bool) -> Vec<Point> {
    let (start, corner, bulge) = if is_upright {
        (band.at(0.0, 1.0), area.at(1.0, 0.0), xy(0.0, 2.0))
    } else {
        (band.at(1.0, 0.0), area.at(0.0, 1.0), xy(area.width() * 0.022, 0.0))
    };

    let at = |(share, out): (f64, f64)| {
        start.towards(band.at(1.0, 1.0), share).moved(bulge.x * out, bulge.y * out)
    };
    [
        bezier_points([(0.0, -0.8), (0.3, 1.0), (0.7, 1.0), (1.0, -0.8)].map(at), 20),
        vec![corner, area.at(0.0, 0.0)],
    ]
    .concat()
}

fn draw_heading(sheet: &mut Sheet, facts: &Facts, band: &Band, tone: Tone) {
    let all = band.members.len();
    let unaware = facts.unaware_count();
    let early = band.members.iter().filter(|it| it.informed.is_some_and(|it| it.is_early)).count();
    let (count, note, tone) = match band.rank {
        // Translators: each heading tells how a group of members learned that a node failed or is back.
        0 if tone == Tone::Good => (all, tr!("Heard from it directly"), tone),
        0 if early == all => (all, tr!("Suspected it beforehand"), tone),
        0 if early > 0 => (all, tr!("Suspected it before or since"), tone),
        0 if facts.is_all_to_all => (all, tr!("Missed its heartbeats"), tone),
        0 => (all, tr!("Suspected it first-hand"), tone),
        1 if early == all => (all, tr!("Earlier gossip"), tone),
        1 if early > 0 => (all, tr!("Gossip before or since"), tone),
        1 => (all, tr!("Heard by gossip"), tone),
        2 => (all, tr!("Two or more hops"), tone),
        _ if unaware == 0 => (all, tr!("Not running"), Tone::Bad),
        _ if facts.has_unconvinced_source() => (unaware, tr!("Not convinced"), Tone::Quiet),
        _ => (unaware, tr!("Running, unaware"), Tone::Quiet),
    };

    let title = trn!(count, "{count} member", "{count} members");
    let style = bold(sheet.pick(20.0, 13.0, 13.0), palette(tone).text);
    if sheet.is_upright() {
        let text = tr!("{label}: {value}", label = note, value = count);
        let corner = band.area.offset(2.0, 1.0);
        let label = xywh(corner.x, corner.y, sheet.text_width(&text, style) + 14.0, 19.0);
        sheet.rect(label, 9.0, fill(Paint::Surface));
        sheet.text_in(label, &text, style);
    } else {
        let at = band.area.at(0.5, 0.0).moved(-4.0, sheet.pick(28.0, 17.0, 0.0));
        sheet.caption(
            at,
            &title,
            style.centred().wrap(band.area.width().max(82.0) - 2.0),
            (note, tone),
        );
    }
}

fn draw_subject_name(sheet: &mut Sheet, node: NodeId, centre: Point, radius: f64) {
    let state = match sheet.condition(node) {
        Condition::Up => (tr!("Is back"), Tone::Good),
        Condition::Paused => (tr!("Paused"), Tone::Bad),
        Condition::Down => (tr!("Crashed"), Tone::Bad),
    };

    let at = if sheet.is_upright() {
        centre.moved(-76.0, -4.0)
    } else {
        centre.moved(0.0, radius * 1.5 + 12.0)
    };

    sheet.caption(
        at,
        &LAB.node_name(node),
        bold(sheet.pick(20.0, 13.0, 15.0), Paint::Ink).centred(),
        state,
    );
}
