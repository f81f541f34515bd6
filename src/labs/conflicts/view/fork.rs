//! Draws the shared value, each client's changes at its replica, and the merge.

use faultline_kit::scene::SceneExt;
use faultline_picture::{
    Brush, Paint, Point, Rect, Sheet, Sign, Tone, bold, fill, palette, stroke, svg_path, xy, xywh,
    zigzag,
};
use faultline_sim::{Condition, Outcome, tr, trn};

use super::{Facts, goods};
use crate::LAB;
use crate::protocol::node::{CLIENTS, REPLICAS};

struct Areas {
    clients: [Rect; 2],
    replicas: [Rect; 2],
    captions: [Point; 2],
    /// The paths from the replicas to the merged value.
    merges: [&'static str; 2],
    merged: Rect,
    result: Point,
    /// The ends of the line that separates the two sides.
    split: [Point; 2],
}

const WIDE: Areas = Areas {
    clients: [xywh(330.0, 52.0, 230.0, 40.0), xywh(330.0, 284.0, 230.0, 40.0)],
    replicas: [xywh(620.0, 26.0, 244.0, 92.0), xywh(620.0, 258.0, 244.0, 92.0)],
    captions: [xy(882.0, 32.0), xy(882.0, 334.0)],
    merges: [
        "M872 72H960C1040 72 1010 188 1072 188H1086",
        "M872 304H960C1040 304 1010 188 1072 188H1086",
    ],
    merged: xywh(1094.0, 132.0, 274.0, 112.0),
    result: xy(1231.0, 100.0),
    split: [xy(490.0, 188.0), xy(880.0, 188.0)],
};
const COMPACT: Areas = Areas {
    clients: [xywh(10.0, 38.0, 172.0, 30.0), xywh(10.0, 138.0, 172.0, 30.0)],
    replicas: [xywh(222.0, 26.0, 176.0, 54.0), xywh(222.0, 126.0, 176.0, 54.0)],
    captions: [xy(296.0, 17.0), xy(296.0, 208.0)],
    merges: ["M402 53C432 53 412 104 438 104H448", "M402 153C432 153 412 104 438 104H448"],
    merged: xywh(452.0, 72.0, 182.0, 66.0),
    result: xy(543.0, 50.0),
    split: [xy(204.0, 103.0), xy(400.0, 103.0)],
};
const UPRIGHT: Areas = Areas {
    clients: [xywh(5.0, 23.0, 168.0, 27.0), xywh(186.0, 23.0, 168.0, 27.0)],
    replicas: [xywh(14.0, 70.0, 154.0, 54.0), xywh(199.0, 70.0, 154.0, 54.0)],
    captions: [xy(90.0, 152.0), xy(272.0, 152.0)],
    merges: ["M90 178C90 200 180 180 180 204V212", "M272 178C272 200 180 180 180 204V212"],
    merged: xywh(70.0, 218.0, 220.0, 70.0),
    result: xy(180.0, 323.0),
    split: [xy(182.0, 50.0), xy(182.0, 168.0)],
};
/// The last shared value and the paths from it, which only the wide layout shows.
const BASE: Rect = xywh(24.0, 146.0, 216.0, 84.0);
const FORKS: &str = "M242 188C292 188 262 72 330 72M242 188C292 188 262 304 330 304";

pub fn draw(facts: &Facts, sheet: &mut Sheet) {
    let areas = sheet.pick(&WIDE, &COMPACT, &UPRIGHT);
    let flow = stroke(Paint::Blue, sheet.pick(3.0, 2.0, 2.0));
    if sheet.is_wide() {
        sheet.icon(FORKS, xy(0.0, 0.0), 1.0, flow);
        sheet.part(&["shared"], BASE, |sheet| {
            goods::draw(facts, sheet, BASE, Some(&facts.fork.base), None)
        });

        let title = sheet.title_style(Tone::Plain).centred();
        sheet.caption(
            BASE.at(0.5, 1.62),
            tr!("Before"),
            title,
            (tr!("the same on both replicas"), Tone::Quiet),
        );
    }

    draw_network(facts, sheet, areas);
    for side in [0, 1] {
        let client = areas.clients[side];
        let replica = areas.replicas[side];
        let path = if sheet.is_upright() {
            [client.at(0.5, 1.0), xy(client.centre().x, replica.top)]
        } else {
            [client.at(1.0, 0.5), replica.at(0.015, 0.5)]
        };

        sheet.link((CLIENTS[side], REPLICAS[side]), &path, flow);
        sheet.arrow(
            &svg_path(areas.merges[side]),
            if facts.common.is_some() { flow } else { Brush::RESERVED },
        );
        sheet.node(CLIENTS[side], client, |sheet| draw_client(facts, sheet, client, side));

        sheet.node(REPLICAS[side], replica, |sheet| {
            draw_replica_caption(facts, sheet, areas.captions[side], side);
            goods::draw(
                facts,
                sheet,
                replica,
                Some(facts.branch(side)),
                Some(facts.fork.base.value),
            );
        });
    }

    sheet.part(&["merged"], areas.merged, |sheet| draw_merged(facts, sheet, areas));
}

fn draw_network(facts: &Facts, sheet: &mut Sheet, areas: &Areas) {
    let [first, second] = areas.replicas;
    let [one, other] = REPLICAS;
    let [from, to] = areas.split;
    let path = if sheet.is_upright() {
        [first.at(0.98, 0.5), second.at(0.02, 0.5)]
    } else {
        [first.at(0.5, 1.0), second.at(0.5, 0.0)]
    };

    sheet.link((one, other), &path, stroke(Paint::Wire, 3.0));
    let is_cut = |from, to| sheet.scene().is_cut(from, to);
    let is_across = |client, own, far| is_cut(client, own) && !is_cut(client, far);
    let is_healed = match (is_cut(one, other), is_cut(other, one)) {
        (true, true) if is_across(CLIENTS[0], one, other) || is_across(CLIENTS[1], other, one) => {
            return;
        }
        (true, true) => false,
        (false, false) if facts.fork.was_split => true,
        _ => return draw_clock_gap(facts, sheet, from),
    };

    sheet.record_rift(&[one, CLIENTS[0]], &[other, CLIENTS[1]]);
    // The line leaves a gap for the link, which marks its own cut.
    let crossing = path[0].towards(path[1], 0.5);
    for end in [from, to] {
        let near = crossing.towards(end, sheet.pick(24.0, 17.0, 17.0) / crossing.distance(end));
        sheet.path(
            &zigzag(end, near, sheet.pick(6.0, 4.0, 4.0)),
            stroke(Paint::Bad, sheet.pick(3.0, 2.2, 2.2)),
        );
    }

    let size = sheet.pick(18.0, 13.0, 13.0);
    if is_healed {
        sheet.sign(crossing, size * 1.3, Sign::Right);
    }

    if !sheet.is_upright() {
        let label = if is_healed && !sheet.is_wide() {
            tr!("Network split, now healed")
        } else {
            tr!("Network split")
        };
        sheet.text(from.moved(-12.0, 5.0), label, bold(size, Paint::BadInk).right());
    }

    if is_healed && sheet.is_wide() {
        sheet.text(to.moved(12.0, 5.0), tr!("Healed"), bold(size, Paint::GoodInk));
    }
}

fn draw_clock_gap(facts: &Facts, sheet: &mut Sheet, at: Point) {
    let replica = if facts.clock_gap > 0 { 2 } else { 1 };
    let seconds = facts.clock_gap.abs() as f64 / 10.0;
    if facts.clock_gap != 0 && !sheet.is_upright() {
        let style = bold(sheet.pick(18.0, 13.0, 13.0), Paint::BadInk).right();
        let at = at.moved(sheet.pick(220.0, 80.0, 0.0), 5.0);
        sheet.text(at, &tr!("The clock of replica {replica} is {seconds:.1} s behind"), style);
    }
}

fn draw_client(facts: &Facts, sheet: &mut Sheet, area: Rect, side: usize) {
    let count = facts.fork.counts[side];
    let height = area.height();
    let tone = match facts.failures[side] {
        Some(Outcome::Refused | Outcome::Unanswered) => Tone::Bad,
        _ if sheet.condition(CLIENTS[side]) != Condition::Up => Tone::Bad,
        _ if facts.is_request_lost[side] => Tone::Bad,
        _ if count > 0 => Tone::Special,
        _ => Tone::Plain,
    };

    let colours = palette(tone);
    sheet.rect(area, height / 2.0, fill(colours.solid).edge(colours.line, 1.2));
    let sign = facts.failures[side].map(|_| Sign::Wrong);
    sheet.person(area.offset(height * 0.58, height * 0.48), height * 0.56, colours.on_solid, sign);

    let label = Rect { left: area.left + height * 0.95, right: area.right - 2.0, ..area };
    sheet.text_in(
        label,
        &facts.client_label(side),
        bold(sheet.pick(18.0, 13.0, 13.0), colours.on_solid),
    );

    let note = match (facts.failures[side], facts.last_commands[side]) {
        _ if sheet.is_upright() || sheet.condition(CLIENTS[side]) != Condition::Up => return,
        (Some(Outcome::Unanswered), Some(it)) => tr!("Request: {command}", command = it.label()),
        _ if count > 1 && tone == Tone::Special && facts.sales == 0 => {
            trn!(count, "one of {count} changes", "one of {count} changes")
        }
        _ => return,
    };

    sheet.text(area.at(0.5, 1.55), &note, sheet.note_style(Tone::Quiet).centred());
}

fn draw_replica_caption(facts: &Facts, sheet: &mut Sheet, at: Point, side: usize) {
    let name = LAB.node_name(REPLICAS[side]);
    let room = sheet.pick(212.0, 180.0, 164.0);
    let has_names =
        sheet.text_width(&facts.replica_note(side, true), sheet.note_style(Tone::Quiet)) < room;
    let note = facts.replica_note(side, has_names);

    let name = match sheet.condition(REPLICAS[side]) {
        _ if facts.shows_past() => tr!("{name} before merge"),
        Condition::Down => tr!("{name}, crashed"),
        Condition::Paused => tr!("{name}, paused"),
        Condition::Up => name,
    };

    let style = sheet.title_style(Tone::Plain).fit(room);
    if sheet.is_wide() || sheet.is_upright() {
        sheet.caption(at, &name, sheet.pick(style, style, style.centred()), (&note, Tone::Quiet));
    } else {
        let title = sheet.text(at, &name, bold(13.0, Paint::Ink));
        sheet.text(xy(title.right + 8.0, at.y), &note, sheet.note_style(Tone::Quiet));
    }
}

fn draw_merged(facts: &Facts, sheet: &mut Sheet, areas: &Areas) {
    let area = areas.merged;
    let scene = sheet.scene();
    goods::draw(facts, sheet, area, facts.common.as_ref(), None);

    let (result, tone) = facts.result_label(scene.damage.is_some());
    let (title, rule) = facts.merge_caption();
    if sheet.is_revealed() {
        sheet.text(areas.result, &result, sheet.title_style(tone).centred().fit(area.width()));
    }

    if scene.service.failed && facts.failures == [None; 2] {
        sheet.sign(area.at(0.96, 0.0), sheet.pick(24.0, 16.0, 16.0), Sign::Wrong);
    }

    if !sheet.is_upright() {
        let rule = if sheet.is_wide() && sheet.is_revealed() { rule } else { "" };
        let style = sheet.title_style(Tone::Plain).centred().fit(area.width());
        sheet.caption(area.at(0.5, 1.5), title, style, (rule, Tone::Quiet));
    }
}
