//! Active-passive: the primary, the standby that listens to its heartbeats, and the storage that both can write to.

use faultline_picture::{
    Brush, ClickAction, Emblem, Glyph, Key, Paint, Point, Rect, Sheet, Sign, Tone, bold, fill,
    palette, s_curve, stroke, xywh,
};
use faultline_sim::{Condition, Input, tr};

use super::{Health, PAIR_SERVERS, Server, SharedStorage};
use crate::LAB;
use crate::protocol::message::Timer;
use crate::protocol::node::{BALANCER, STORAGE};

const HEART: &str = "M0 9C-16-2-7-14 0-5C7-14 16-2 0 9z";

struct Areas {
    servers: [Rect; 2],
    storage: Rect,
    switches: [Rect; 2],
}

const WIDE: Areas = Areas {
    servers: [xywh(500.0, 4.0, 380.0, 176.0), xywh(500.0, 354.0, 380.0, 176.0)],
    storage: xywh(1090.0, 110.0, 260.0, 250.0),
    switches: [xywh(1080.0, 452.0, 290.0, 32.0), xywh(1080.0, 496.0, 290.0, 32.0)],
};

const COMPACT: Areas = Areas {
    servers: [xywh(244.0, 4.0, 180.0, 96.0), xywh(244.0, 218.0, 180.0, 96.0)],
    storage: xywh(496.0, 76.0, 130.0, 124.0),
    switches: [xywh(490.0, 260.0, 146.0, 26.0), xywh(490.0, 290.0, 146.0, 26.0)],
};

const UPRIGHT: Areas = Areas {
    servers: [xywh(4.0, 134.0, 150.0, 96.0), xywh(204.0, 134.0, 150.0, 96.0)],
    storage: xywh(109.0, 272.0, 140.0, 110.0),
    switches: [xywh(20.0, 416.0, 150.0, 26.0), xywh(196.0, 416.0, 150.0, 26.0)],
};

pub fn draw(sheet: &mut Sheet, balancer: Rect, servers: &[Server], storage: &SharedStorage) {
    let areas = sheet.pick(WIDE, COMPACT, UPRIGHT);
    let is_upright = sheet.is_upright();
    let side = |area: Rect, along, across| {
        if is_upright { area.at(across, along) } else { area.at(along, across) }
    };

    let (width, dot) = sheet.pick((26.0, 17.0), (14.0, 10.0), (14.0, 10.0));
    for ((server, area), across) in servers.iter().zip(areas.servers).zip([0.35, 0.65]) {
        let is_stale = server.epoch.zip(storage.epoch).is_some_and(|(own, newest)| own < newest);
        let tone = if is_stale { Tone::Bad } else { Tone::Special };
        let written = if server.is_writing { server.answered } else { 0 };
        for (ends, from, to, rate) in [
            (
                (BALANCER, server.id),
                side(balancer, 1.0, across),
                side(area, 0.0, 0.5),
                server.arriving,
            ),
            ((server.id, STORAGE), side(area, 1.0, 0.5), side(areas.storage, 0.0, across), written),
        ] {
            let path = s_curve(from, to, is_upright, 24);
            let colours = palette(if ends.1 == STORAGE { tone } else { Tone::Special });
            sheet.lane(
                ends,
                &path,
                if rate > 0 { stroke(colours.tint, width) } else { Brush::RESERVED },
            );

            sheet.stream_of(&path, rate, dot, &|sheet, at| {
                sheet.circle(at, dot * 0.4, fill(colours.solid))
            });
        }

        sheet.node(server.id, area, |sheet| draw_server(sheet, area, server, storage, tone));
    }

    draw_heartbeats(
        sheet,
        [side(areas.servers[0], 0.5, 1.0), side(areas.servers[1], 0.5, 0.0)],
        servers,
    );

    sheet.node(STORAGE, areas.storage, |sheet| draw_storage(sheet, areas.storage, storage));
    let settings = [
        ("fencing", tr!("Storage checks the epoch"), tr!("Epoch check")),
        ("vote", tr!("Storage has a vote"), tr!("Storage vote")),
    ];

    for (index, is_on) in storage.switches.into_iter().flatten().enumerate() {
        let (param, label, short) = settings[index];
        let area = areas.switches[index];
        if !sheet.shows(param) {
            continue;
        }

        sheet.part(&["toggle"], area, |sheet| {
            let knob = xywh(area.left, area.top, area.height() * 1.7, area.height());
            sheet.switch(knob.inset(2.0), is_on);
            sheet.text(
                knob.at(1.1, 0.68),
                sheet.pick(label, short, short),
                sheet.note_style(Tone::Plain),
            );
        });

        let label = if is_on { tr!("{label}: turn off") } else { tr!("{label}: turn on") };
        sheet.control(
            Key("toggle", index as u64),
            area,
            ClickAction::Do(Input::Set(param.into(), u64::from(!is_on))),
            &label,
        );
    }
}

fn draw_server(
    sheet: &mut Sheet,
    area: Rect,
    server: &Server,
    storage: &SharedStorage,
    primary_tone: Tone,
) {
    let (role, tone) = match (server.health, server.epoch) {
        (Health::Crashed { .. }, _) => (tr!("Crashed"), Tone::Bad),
        (_, Some(_)) => (tr!("Primary"), primary_tone),
        (_, None) => (tr!("Standby"), Tone::Quiet),
    };
    sheet.card(area, tone);

    let inner = area.inset(sheet.pick(24.0, 14.0, 14.0));
    let paint = palette(tone).text;
    sheet.text(inner.at(0.0, 0.11), &LAB.node_name(server.id), sheet.title_style(Tone::Plain));
    sheet.text(inner.at(0.0, 0.52), role, bold(sheet.pick(46.0, 22.0, 22.0), paint));
    if server.epoch.is_some() {
        sheet.glyph(
            inner.at(0.88, 0.36),
            sheet.pick(64.0, 28.0, 26.0),
            Glyph::Emblem(Emblem::Crown),
            paint,
        );
    }

    let scene = sheet.scene();
    let timeout = storage.failover_timeout;
    let mut timers = scene.nodes.iter().filter(|it| it.id == server.id).flat_map(|it| &it.timers);
    let note = match (server.health, server.epoch) {
        (Health::Crashed { .. }, _) => return,
        (Health::Paused, _) => tr!("Is paused").into(),
        (_, Some(epoch)) if tone == Tone::Bad => tr!("Has old epoch {epoch}"),
        (_, Some(epoch)) => tr!("Has epoch {epoch}"),
        (_, None) if server.is_claiming => tr!("Asked to take over").into(),
        (_, None) => {
            if let Some(timer) = timers.find(|it| it.name == Timer::Silence.to_string()) {
                let share = scene.time.since(timer.set_at).us() as f64
                    / timer.due.since(timer.set_at).us().max(1) as f64;
                sheet.meter(
                    Rect { top: inner.at(0.0, 0.92).y, ..inner }.moved(0.0, 4.0),
                    share,
                    Paint::Doubt,
                    Some(1.0),
                );
            }

            if sheet.is_wide() {
                tr!("Asks to take over after {timeout} of silence")
            } else {
                tr!("Silence limit: {timeout}")
            }
        }
    };

    sheet.text(inner.at(0.0, 0.81), &note, sheet.note_style(tone));
}

fn draw_heartbeats(sheet: &mut Sheet, path: [Point; 2], servers: &[Server]) {
    let [one, other] = PAIR_SERVERS;
    sheet.lane((one, other), &path, stroke(Paint::Wire, 3.0));
    let mut is_heard = false;
    for (server, (to, path)) in servers.iter().zip([(other, path), (one, [path[1], path[0]])]) {
        let is_cut =
            sheet.scene().links.iter().any(|it| it.cut && (it.from, it.to) == (server.id, to));
        if server.epoch.is_some()
            && !is_cut
            && PAIR_SERVERS.iter().all(|it| sheet.condition(*it) == Condition::Up)
        {
            is_heard = true;
            let at = path[0].towards(path[1], 0.15 + 0.7 * (sheet.seconds() * 2.0).fract());
            sheet.icon(HEART, at, sheet.pick(1.6, 1.0, 0.9), fill(Paint::Blue));
        }
    }

    if !sheet.is_upright() {
        let (text, tone) = if is_heard {
            (tr!("Heartbeats"), Tone::Quiet)
        } else {
            (tr!("No heartbeats"), Tone::Bad)
        };

        sheet.text(
            path[0].towards(path[1], 0.5).moved(sheet.pick(30.0, 21.0, 0.0), 5.0),
            text,
            sheet.title_style(tone),
        );
    }
}

fn draw_storage(sheet: &mut Sheet, area: Rect, storage: &SharedStorage) {
    sheet.drum(area, Tone::Plain);
    sheet.text(
        area.at(0.5, 0.52),
        &LAB.node_name(STORAGE),
        sheet.title_style(Tone::Plain).centred(),
    );

    let epoch = storage.epoch.map_or(tr!("Crashed").into(), |epoch| tr!("Epoch {epoch}"));
    sheet.text(
        area.at(0.5, 0.76),
        &epoch,
        bold(sheet.pick(46.0, 23.0, 23.0), Paint::Ink).centred().fit(area.width() - 20.0),
    );

    let (note, tone, sign) = match (storage.overwritten, storage.refused) {
        (0, None) => return,
        (0, Some((from, epoch))) => (
            tr!("Refused {server}: epoch {epoch} is old", server = LAB.node_in_sentence(from)),
            Tone::Seen,
            Sign::Seen,
        ),
        (count, _) => (tr!("Confirmed requests overwritten: {count}"), Tone::Bad, Sign::Wrong),
    };

    sheet.badge(area, sign);
    let style = sheet.title_style(tone).centred().wrap(sheet.pick(230.0, 148.0, 340.0));
    sheet.text(area.at(0.5, 1.0).moved(0.0, sheet.pick(32.0, 22.0, 22.0)), &note, style);
}
