//! The picture without a primary: a write enters its replicas from above, and a read leaves its replicas below.

use faultline_kit::scene::SceneExt;
use faultline_picture::{Paint, Point, Rect, Sheet, Tone, bold, fill, palette, stroke, xy, xywh};
use faultline_sim::{NodeId, tr, trn};

use super::{
    ClientState, Exchange, Facts, Quorums, ReplicaFacts, Role, clients, has_newer, message_between,
};
use crate::LAB;

struct Areas {
    clients: [Rect; 2],
    replicas: Rect,
    /// The corners at which the paths of writes and of reads turn towards the replicas.
    corners: [Point; 2],
    captions: [Point; 2],
    rule: Rect,
}

const WIDE: Areas = Areas {
    clients: [xywh(8.0, 66.0, 190.0, 190.0), xywh(8.0, 280.0, 190.0, 190.0)],
    replicas: xywh(266.0, 120.0, 850.0, 288.0),
    corners: [xy(226.0, 78.0), xy(244.0, 460.0)],
    captions: [xy(266.0, 32.0), xy(266.0, 496.0)],
    rule: xywh(1_146.0, 120.0, 222.0, 288.0),
};
const COMPACT: Areas = Areas {
    clients: [xywh(6.0, 24.0, 112.0, 116.0), xywh(6.0, 152.0, 112.0, 116.0)],
    replicas: xywh(154.0, 58.0, 480.0, 162.0),
    corners: [xy(134.0, 36.0), xy(144.0, 248.0)],
    captions: [xy(154.0, 22.0), xy(154.0, 270.0)],
    rule: xywh(6.0, 284.0, 628.0, 30.0),
};
const UPRIGHT: Areas = Areas {
    clients: [xywh(32.0, 6.0, 320.0, 54.0), xywh(32.0, 332.0, 320.0, 54.0)],
    replicas: xywh(22.0, 120.0, 331.0, 146.0),
    corners: [xy(16.0, 98.0), xy(9.0, 294.0)],
    captions: [xy(26.0, 86.0), xy(26.0, 316.0)],
    rule: xywh(6.0, 396.0, 346.0, 44.0),
};

#[derive(Clone, Copy, PartialEq)]
enum Operation {
    Write,
    Read,
}

impl Areas {
    fn seat(&self, facts: &Facts, id: NodeId) -> Rect {
        self.replicas.cell(usize::from(id.number()) - 1, (facts.replicas.len(), 1), 0.0)
    }

    /// Returns the path from a client to a replica's seat.
    fn path(&self, operation: Operation, client: NodeId, seat: Rect) -> [Point; 5] {
        let card = self.clients[usize::from(client.number()) - 1];
        let corner = self.corners[operation as usize];
        let side = f64::from(operation as u8);
        let start = card.at(f64::from(card.left < corner.x), 0.35 + 0.3 * side);
        let end = seat.at(0.5, side);
        [start, xy(corner.x, start.y), corner, xy(end.x, corner.y), end]
    }
}

pub fn draw(sheet: &mut Sheet, facts: &Facts, quorums: &Quorums) {
    let areas = sheet.pick(&WIDE, &COMPACT, &UPRIGHT);
    draw_links(sheet, areas, facts);
    for (area, client) in areas.clients.into_iter().zip(facts.clients) {
        clients::draw(sheet, area, client);
    }

    let captions = [write_caption(facts, quorums), read_caption(quorums)];
    sheet.part(&["quorums"], areas.replicas, |sheet| {
        for (operation, exchange) in
            [(Operation::Write, &quorums.write), (Operation::Read, &quorums.read)]
        {
            if let Some(exchange) = exchange {
                draw_exchange(sheet, areas, facts, operation, exchange);
            }
        }

        for replica in &facts.replicas {
            draw_replica(sheet, areas.seat(facts, replica.id), replica, facts, quorums.conflict);
        }
        for (at, (title, note, tone)) in areas.captions.into_iter().zip(captions) {
            let style = sheet.title_style(tone).fit(areas.replicas.right - at.x);
            sheet.caption(at, &title, style, (sheet.pick(note.as_str(), "", ""), Tone::Quiet));
        }
    });

    sheet.part(&["rule"], areas.rule, |sheet| draw_rule(sheet, areas.rule, facts, quorums));
}

/// Draws the usual paths and those with messages. The paths overlap, so a cut appears as badges on its nodes instead.
fn draw_links(sheet: &mut Sheet, areas: &Areas, facts: &Facts) {
    let wire = stroke(Paint::Wire, 1.4);
    for ((client, _), usual) in facts.clients.into_iter().zip([Operation::Write, Operation::Read]) {
        for id in facts.replicas.iter().map(|it| it.id) {
            let seat = areas.seat(facts, id);
            let path = areas.path(usual, client, seat);
            sheet.path(&path, wire);
            sheet.link_target((client, id), &path);

            let Some(kind) = message_between(sheet, client, id) else { continue };
            let operation =
                if matches!(kind, "READ" | "VALUE") { Operation::Read } else { Operation::Write };
            let mut path = areas.path(operation, client, seat);
            for (from, to) in [(client, id), (id, client)] {
                if !sheet.scene().is_cut(from, to) {
                    sheet.one_way_link((from, to), &path, wire);
                }
                path.reverse();
            }
        }
    }
}

fn draw_exchange(
    sheet: &mut Sheet,
    areas: &Areas,
    facts: &Facts,
    operation: Operation,
    exchange: &Exchange,
) {
    let is_read = operation == Operation::Read;
    let tone = match operation {
        _ if exchange.has_failed => Tone::Bad,
        _ if !exchange.is_current => Tone::Quiet,
        Operation::Write => Tone::Special,
        Operation::Read => Tone::Doubt,
    };

    let colours = palette(tone);
    for (id, version) in &exchange.answers {
        let seat = areas.seat(facts, *id);
        let mut path = areas.path(operation, exchange.client, seat);
        if is_read {
            let at = path[3].towards(path[4], 0.5).moved(6.0, 5.0);
            let number = version.number;
            let has_changed =
                facts.replicas.iter().any(|it| it.id == *id && it.newest.number != number);

            let has_room = seat.width() > 140.0;
            sheet.text_if_free(
                at,
                &if has_changed && has_room { tr!("had #{number}") } else { format!("#{number}") },
                bold(sheet.pick(20.0, 13.0, 13.0), colours.text),
            );
            path.reverse();
        }

        if !exchange.is_current {
            sheet.path(&path, stroke(colours.line, 1.4));
            continue;
        }

        // The bands are staggered, so that both remain visible around a replica that is in both quorums.
        let (margin, stagger) = sheet.pick((4.0, 20.0), (2.0, 9.0), (1.0, 9.0));
        let top = seat.top + if is_read { stagger } else { 0.0 };
        let band =
            xywh(seat.left + margin, top, seat.width() - 2.0 * margin, seat.height() - stagger);
        sheet.rect(band, stagger, fill(colours.tint).edge(colours.line, 1.6));
        sheet.arrow(&path, stroke(colours.line, sheet.pick(4.0, 2.4, 2.4)));
    }
}

fn draw_replica(
    sheet: &mut Sheet,
    seat: Rect,
    replica: &ReplicaFacts,
    facts: &Facts,
    conflict: Option<u64>,
) {
    let number = replica.newest.number;
    let confirmed = facts.confirmed;
    let (tone, note) = match replica.role {
        Role::Down => (Tone::Bad, tr!("is down").into()),
        Role::Paused => (Tone::Quiet, tr!("is paused").into()),
        _ if conflict == Some(number) => {
            (Tone::Bad, tr!("by client {client}", client = replica.newest.client))
        }
        _ if number > confirmed => (Tone::Doubt, tr!("stored #{number}")),
        _ if number < confirmed => (Tone::Quiet, tr!("lacks #{confirmed}")),
        _ if has_newer(&facts.replicas, number) => (Tone::Special, String::new()),
        _ => (Tone::Special, tr!("up to date").into()),
    };

    let width = (seat.width() * 0.8).min(seat.height() * 0.6);
    let height = seat.height() * 0.54;
    let drum = Rect::from_centre_size(seat.at(0.5, 0.39), width, height);
    let fits = |sheet: &Sheet, text: &str, room: f64| {
        sheet.text_width(text, bold(12.0, Paint::Ink)) <= room
    };

    sheet.node(replica.id, drum, |sheet| {
        sheet.drum(drum, Tone::Plain);
        let name = LAB.node_name(replica.id);
        let room = seat.width() - sheet.pick(10.0, 5.0, 5.0);
        let name = if fits(sheet, &name, room) { name } else { replica.id.number().to_string() };
        let has_note = sheet.text_width(&note, sheet.note_style(tone)) <= room - 8.0;
        let style = sheet
            .title_style(Tone::Plain)
            .centred()
            .fit((room - 8.0).max(sheet.text_width(&name, bold(12.0, Paint::Ink)) + 0.1));

        sheet.caption(seat.at(0.5, 0.77), &name, style, (if has_note { &note } else { "" }, tone));
        if replica.role != Role::Down {
            let tile =
                Rect::from_centre_size(drum.at(0.5, 0.62), (width * 0.72).max(27.0), height * 0.46);
            sheet.rect(tile, width * 0.12, fill(palette(tone).solid));
            let labels = [format!("#{number}"), number.to_string(), format!("…{}", number % 100)];
            if let Some(label) = labels.iter().find(|it| fits(sheet, it, tile.width() - 2.0)) {
                sheet.text_in(tile, label, bold(width * 0.34, palette(tone).on_solid));
            }
        }
    });
}

fn write_caption(facts: &Facts, quorums: &Quorums) -> (String, String, Tone) {
    let Some(write) = &quorums.write else {
        // A client that begins its next write at once no longer knows who confirmed the last one.
        let title = match facts.confirmed {
            0 if matches!(facts.clients[0].1, ClientState::Down | ClientState::Paused) => {
                String::new()
            }
            0 => tr!("No write is confirmed yet").into(),
            number => tr!("Write #{number} is confirmed"),
        };
        return (title, String::new(), Tone::Quiet);
    };

    let number = write.number;
    let count = write.answers.len();
    let needed = facts.write_quorum;
    if write.has_failed {
        let title = trn!(
            needed,
            "Write #{number} is stuck at {count} of {needed} replies",
            "Write #{number} is stuck at {count} of {needed} replies"
        );
        return (title, String::new(), Tone::Bad);
    }

    if let Some(number) = quorums.conflict {
        return (
            tr!("Two writes were confirmed as #{number}"),
            tr!("Only one of them will be kept").into(),
            Tone::Bad,
        );
    }

    let lacks_more =
        facts.replicas.iter().any(|it| it.role != Role::Down && it.newest.number + 1 < number);
    let note = match facts.replicas.iter().filter(|it| it.newest.number < number).count() {
        // A replica with a newer write may have skipped this one.
        _ if has_newer(&facts.replicas, number) => String::new(),
        0 => tr!("It has reached every replica").into(),
        _ if quorums.is_propagation_pending && !lacks_more => {
            tr!("The client has not sent it to the rest yet").into()
        }
        _ => String::new(),
    };

    let tone = if write.is_current { Tone::Special } else { Tone::Quiet };
    (tr!("A quorum of {count} confirmed write #{number}"), note, tone)
}

fn read_caption(quorums: &Quorums) -> (String, String, Tone) {
    let Some(read) = &quorums.read else {
        return (tr!("No read has finished yet").into(), String::new(), Tone::Quiet);
    };

    let number = read.number;
    let client = read.client.number();
    let later = quorums.write.as_ref().filter(|it| !it.has_failed).map_or(0, |it| it.number);
    let (title, tone) = match read.answers.len() {
        // The highlighted quorum is not the one that the read has missed.
        _ if let Some(missed) = read.missed.filter(|it| *it < later) => {
            (tr!("A read before write #{later} missed #{missed}"), Tone::Bad)
        }
        count if read.has_failed => (
            trn!(
                count,
                "One lagging replica answered the read",
                "{count} lagging replicas answered the read"
            ),
            Tone::Bad,
        ),
        _ if !read.is_current => (tr!("Client {client} read #{number} earlier"), Tone::Quiet),
        count => (
            trn!(
                count,
                "Client {client} read #{number}, using one answer",
                "Client {client} read #{number}, using {count} answers"
            ),
            Tone::Doubt,
        ),
    };

    let note = if read.answers.len() < quorums.sizes.1 {
        tr!("It used fewer answers than the present read quorum").into()
    } else if read.has_failed {
        tr!("It got #{number}, although a newer write was already confirmed")
    } else {
        tr!("A read takes the newest answer").into()
    };
    (title, note, tone)
}

/// Draws W + R beside N, or the number of running replicas beside W if they are too few.
fn draw_rule(sheet: &mut Sheet, area: Rect, facts: &Facts, quorums: &Quorums) {
    let (write, read) = quorums.sizes;
    let all = facts.replicas.len();
    let running = facts.running_replicas();
    let needed = facts.write_quorum;

    let relation = if write + read == all { '=' } else { '<' };
    let (sum, verdict, tone) = if running < needed {
        (format!("{running} < {needed}"), tr!("Too few replicas run to confirm a write"), Tone::Bad)
    } else if !sheet.is_revealed() {
        (tr!("{write} and {read}"), tr!("Replicas per write and per read"), Tone::Plain)
    } else if write + read > all {
        (
            format!("{write} + {read} > {all}"),
            tr!("Reads overlap every confirmed write"),
            Tone::Good,
        )
    } else {
        (
            format!("{write} + {read} {relation} {all}"),
            tr!("Too few to be sure of an overlap"),
            Tone::Doubt,
        )
    };

    let large = bold(sheet.pick(48.0, 22.0, 24.0), palette(tone).text);
    let title = sheet.title_style(tone);
    if !sheet.is_wide() {
        sheet.text_in(Rect { right: area.left + 120.0, ..area }, &sum, large);
        sheet.text(area.offset(148.0, 19.0), verdict, title.wrap(area.width() - 148.0));
        return;
    }

    sheet.text(area.offset(0.0, 44.0), &sum, large.fit(area.width()));
    sheet.text(area.offset(0.0, 80.0), verdict, title.wrap(area.width()));

    // The rows show whether the quorums must overlap, which a lesson asks.
    if !sheet.is_revealed() {
        return;
    }

    let rows = [
        (tr!("A write waits for {write}"), 0..write, Tone::Special, 174.0, 162.0),
        (tr!("A read asks {read}"), all - read..all, Tone::Doubt, 214.0, 274.0),
    ];
    for (label, taken, tone, top, baseline) in rows {
        sheet.text(area.offset(0.0, baseline), &label, bold(17.0, palette(tone).text));
        for index in 0..all {
            let slot =
                xywh(area.left, area.top + top, area.width(), 35.0).cell(index, (all, 1), 5.0);
            sheet.rect(
                slot,
                8.0,
                fill(if taken.contains(&index) { palette(tone).solid } else { Paint::Sunken }),
            );
        }
    }
}
