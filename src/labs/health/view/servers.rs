//! Draws the servers with their levers, and the services on which they depend.

use faultline_kit::scene::SceneExt;
use faultline_picture::{
    Brush, Look, Paint, Rect, Sheet, Sign, Tone, fill, point_along, s_curve, stroke, xy,
};
use faultline_sim::tr;

use super::areas::Areas;
use super::checks::{self, is_balancer_behind};
use super::{Facts, ServerView, draw_side_card, stopped_note};
use crate::LAB;
use crate::protocol::node::{BALANCER, DATABASE, OPTIONAL_SERVICE};
use crate::spec::ServerProblem;

pub fn draw(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let count = facts.servers.len();
    let gap = if count > 6 { sheet.pick(8.0, 5.0, 2.0) } else { sheet.pick(18.0, 10.0, 8.0) };
    sheet.part(&["servers"], areas.servers, |sheet| {
        for (index, server) in facts.servers.iter().enumerate() {
            let [gate, cell] =
                [areas.gates, areas.servers].map(|it| it.cell(index, (1, count), gap));
            let card = Rect::from_centre_size(
                cell.centre(),
                cell.width(),
                cell.height().min(sheet.pick(124.0, 68.0, 68.0)),
            );

            draw_feed(sheet, facts, server, gate, areas.balancer);
            draw_query(sheet, facts, server, card, areas.database);
            sheet.part(&["gate"], gate, |sheet| draw_gate(sheet, server, gate));
            sheet.node(server.node, card, |sheet| draw_card(sheet, facts, server, card));
        }
    });

    checks::draw_headings(sheet, facts, areas.servers);
    draw_database(sheet, facts, areas.database);
    if sheet.shows("optional") {
        let note = sheet.pick(tr!("No page needs it"), "", "");
        draw_side_card(sheet, OPTIONAL_SERVICE, areas.optional, note);
    }
}

/// Draws the line from the balancer to a server's lever.
fn draw_feed(sheet: &mut Sheet, facts: &Facts, server: &ServerView, gate: Rect, balancer: Rect) {
    let pivot = gate.at(0.0, 0.5);
    let brush = stroke(Paint::Ink, sheet.pick(4.0, 2.0, 2.0));
    let path = if sheet.is_upright() {
        let start = balancer.at(0.5, 1.0);
        let branch = xy(10.0, pivot.y);
        sheet.path(&[start, start.moved(0.0, 22.0), xy(branch.x, start.y + 22.0), branch], brush);
        vec![branch, pivot]
    } else {
        s_curve(xy(balancer.right, sheet.area().centre().y - 2.0), pivot, false, 20)
    };

    let is_forwarding = stopped_note(sheet, BALANCER).is_none() && !facts.is_balancer_behind;
    // Where no pages flow, checks and held replies would look like them.
    let hides_messages = server.is_taken_out || !is_forwarding || facts.flows()[0] == 0;
    sheet.stream_lane((BALANCER, server.node), &path, brush, hides_messages.into());

    let is_reached = !sheet.scene().is_cut(BALANCER, server.node);
    if server.in_rotation && is_reached && is_forwarding {
        sheet.stream(
            &path,
            facts.flows()[0].div_ceil(facts.used_count()),
            sheet.pick(15.0, 9.0, 9.0),
            Look::Waits,
        );
    }
}

/// Draws the line from a server to the database, with a cross if the database fails its checks.
fn draw_query(sheet: &mut Sheet, facts: &Facts, server: &ServerView, card: Rect, database: Rect) {
    let start = card.at(1.0, 0.5);
    let brush = if facts.has_database { stroke(Paint::Line, 1.4) } else { Brush::RESERVED };
    let path = if sheet.is_upright() {
        let top = database.at(0.85, 0.0);
        sheet.path(&[top, xy(top.x, start.y)], brush);
        vec![start, xy(top.x, start.y)]
    } else {
        s_curve(start, database.at(0.0, 0.25 + 0.5 * start.y / sheet.area().height()), false, 20)
    };

    sheet.lane((server.node, DATABASE), &path, brush);
    if facts.has_deep_checks
        && !facts.has_database
        && server.problem.is_none()
        && server.verdicts != [true; 2]
        && server.recent_checks.as_flattened().contains(&Some(false))
    {
        sheet.sign(
            point_along(&path, sheet.pick(0.4, 0.25, 0.5)).0,
            sheet.pick(24.0, 14.0, 14.0),
            Sign::Wrong,
        );
    }
}

fn draw_gate(sheet: &mut Sheet, server: &ServerView, area: Rect) {
    let pivot = area.at(0.0, 0.5);
    let length = area.width() * 0.72;
    let contact = pivot.moved(length, 0.0);
    sheet.path(&[pivot, contact], Brush::RESERVED);
    sheet.path(&[contact, contact.moved(length * 0.5, 0.0)], stroke(Paint::Line, length * 0.05));
    sheet.circle(contact, length * 0.1, fill(Paint::Surface).edge(Paint::Line, length * 0.04));

    let raised = (area.height() * 0.34 / length).to_degrees().min(36.0);
    let (degrees, knob) =
        if server.in_rotation { (0.0, Paint::Good) } else { (-raised, Paint::Doubt) };
    if server.in_rotation || server.is_taken_out {
        sheet.lever(pivot, length, degrees, knob);
    }

    if server.is_taken_out && area.height() > sheet.pick(70.0, 50.0, 44.0) {
        let at = area.at(0.45, 0.5).moved(0.0, sheet.pick(32.0, 19.0, 19.0));
        sheet.text(
            at,
            sheet.pick(
                tr!("Taken out"),
                tr!("out of rotation" => "Out"),
                tr!("out of rotation" => "Out"),
            ),
            sheet.note_style(Tone::Doubt).centred(),
        );
    }
}

fn draw_card(sheet: &mut Sheet, facts: &Facts, server: &ServerView, card: Rect) {
    let (state, tone) = server.state();
    let is_well = tone == Tone::Good;
    let is_tall = card.height() > sheet.pick(60.0, 42.0, 42.0);
    sheet.card(card, if is_well { Tone::Plain } else { tone });

    // A balancer that has fallen behind makes the pages fail by itself.
    let is_only_ejected = is_well
        && !facts.is_balancer_behind
        && !is_balancer_behind(sheet)
        && server.is_taken_out
        && server.is_ejected
        && server.verdicts == [true; 2];

    let note = match (server.in_rotation, server.verdicts == [true; 2]) {
        _ if !is_tall => "",
        _ if server.problem == Some(ServerProblem::CutOff) => tr!("Cut off from the balancer"),
        _ if !is_well => &state,
        _ if is_cut_from_database(sheet, server) => tr!("Cut off from the database"),
        _ if is_only_ejected => tr!("Too many pages failed"),
        (true, false) if facts.floor > 0 => tr!("Kept by the panic threshold"),
        _ if server.is_taken_out && (!facts.has_database || facts.is_database_slow) => {
            tr!("Could serve cached pages")
        }
        _ if !facts.has_database => tr!("Has only cached pages"),
        _ => &state,
    };

    let tone =
        if is_only_ejected || is_cut_from_database(sheet, server) { Tone::Bad } else { tone };
    let at =
        card.at(0.0, 0.5).moved(sheet.pick(24.0, 20.0, 20.0), if is_tall { -4.0 } else { 5.5 });
    sheet.caption(at, &LAB.node_name(server.node), sheet.title_style(Tone::Plain), (note, tone));

    let row = Rect { top: at.y - sheet.pick(16.0, 13.0, 13.0), bottom: at.y + 3.0, ..card };
    if is_tall || is_well {
        // A balancer that has fallen behind times out on answers that it has not read, which says nothing about the server.
        let is_doubtful = facts.is_balancer_behind && (tone == Tone::Good || !server.is_taken_out);
        checks::draw_results(sheet, facts, server, row, is_doubtful);
    } else {
        sheet.text(xy(row.right - 8.0, at.y), &state, sheet.note_style(tone).right());
    }
}

fn draw_database(sheet: &mut Sheet, facts: &Facts, drum: Rect) {
    let (checks, usage) = if facts.has_deep_checks {
        // Translators: the second text says what these checks do.
        (tr!("Deep checks"), tr!("Query the database"))
    } else {
        (tr!("Shallow checks"), tr!("Skip the database"))
    };

    sheet.node(DATABASE, drum, |sheet| {
        sheet.drum(drum, if facts.has_database { Tone::Plain } else { Tone::Bad });
        let names_checks = sheet.is_upright() && sheet.shows("depth");
        let mut note = (if names_checks { checks } else { tr!("Available") }, Tone::Quiet);
        if !facts.has_database {
            sheet.badge(drum, Sign::Fault);
            note =
                (sheet.pick(tr!("Refuses connections"), tr!("Refuses"), tr!("Refuses")), Tone::Bad);
        } else if facts.servers.iter().all(|it| is_cut_from_database(sheet, it)) {
            note = (tr!("state of a node" => "Cut off"), Tone::Bad);
        } else if facts.is_database_slow {
            note = (tr!("Slow"), Tone::Bad);
        }

        let at =
            drum.at(0.5, 1.0).moved(sheet.pick(0.0, 0.0, -79.0), sheet.pick(28.0, 19.0, -26.0));
        sheet.caption(
            at,
            &LAB.node_name(DATABASE),
            sheet.title_style(Tone::Plain).centred(),
            stopped_note(sheet, DATABASE).unwrap_or(note),
        );
    });

    if !sheet.is_upright() && sheet.shows("depth") {
        let style = sheet.title_style(Tone::Seen).centred().wrap(drum.width() + 10.0);
        sheet.caption(
            drum.at(0.5, 0.0).moved(0.0, sheet.pick(-46.0, -34.0, 0.0)),
            checks,
            style,
            (sheet.pick(usage, "", ""), Tone::Quiet),
        );
    }
}

fn is_cut_from_database(sheet: &Sheet, server: &ServerView) -> bool {
    sheet.scene().is_cut(server.node, DATABASE) || sheet.scene().is_cut(DATABASE, server.node)
}
