//! Draws the users, their requests, the balancer, and the operator whom it alerts.

use faultline_picture::requests::draw_call_lane;
use faultline_picture::{
    Look, Paint, Rect, Sheet, Sign, Tone, bezier_points, bold, palette, stroke, xy,
};
use faultline_sim::{tr, trn};

use super::areas::Areas;
use super::{Facts, Traffic, draw_side_card, stopped_note};
use crate::LAB;
use crate::protocol::node::{BALANCER, CLIENT, OPERATOR};

pub fn draw(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    if !sheet.is_upright() && sheet.shows("operator") {
        sheet.link(
            (BALANCER, OPERATOR),
            &[areas.balancer.at(0.8, 1.0), areas.operator.at(0.8, 0.0)],
            stroke(Paint::Wire, 1.6),
        );
    }

    if sheet.shows("operator") {
        let alerts = tr!("Alerts: {count}", count = facts.alerts);
        draw_side_card(sheet, OPERATOR, areas.operator, &alerts);
    }
    sheet.node(BALANCER, areas.balancer, |sheet| draw_card(sheet, facts, areas.balancer));
    sheet.part(&["lane"], areas.lanes.inset(-12.0), |sheet| draw_lanes(sheet, facts, areas));
    sheet.node(CLIENT, areas.users, |sheet| draw_users(sheet, facts, areas.users));
    draw_counts(sheet, facts);
}

fn draw_card(sheet: &mut Sheet, facts: &Facts, card: Rect) {
    sheet.card(card, Tone::Plain);
    let used = facts.used_count();
    let all = facts.servers.len() as u64;
    let floor = facts.floor;
    let tone = if used < all { Tone::Bad } else { Tone::Good };
    let fault = stopped_note(sheet, BALANCER)
        .or(facts.is_balancer_behind.then(|| (tr!("Slow"), Tone::Bad)));

    let note = sheet.pick(
        String::new(),
        tr!("Uses {used} of {all}"),
        trn!(all, "Uses {used} of {all} servers", "Uses {used} of {all} servers"),
    );

    let top = card.at(0.5, 0.0);
    let style = sheet.title_style(Tone::Plain).centred();
    sheet.caption(
        top.moved(0.0, sheet.pick(32.0, 22.0, 18.0)),
        &LAB.node_name(BALANCER),
        style,
        fault.unwrap_or((&note, tone)),
    );

    if sheet.is_wide() && fault.is_none() {
        let style = bold(46.0, palette(tone).text).centred();
        sheet.caption(
            top.moved(0.0, 84.0),
            &tr!("{used} of {all}"),
            style,
            (tr!("Servers in use"), Tone::Quiet),
        );
    }

    if floor > 0 && !sheet.is_upright() && sheet.is_revealed() {
        sheet.text(
            top.moved(0.0, sheet.pick(248.0, 58.0, 0.0)),
            &tr!("Keeps at least {floor}"),
            sheet.note_style(Tone::Quiet).centred(),
        );
    }
}

fn draw_lanes(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let mut area = areas.lanes;
    if stopped_note(sheet, BALANCER).is_some() {
        area.right = areas.balancer.left - sheet.pick(20.0, 12.0, 12.0);
    }

    let width = sheet.pick(34.0, 22.0, 19.0);
    let [offered, served, failed] = facts.flows();
    let there = [area.at(0.0, 0.0), area.at(1.0, 0.0)];
    let back = [area.at(1.0, 1.0), area.at(0.0, 1.0)];

    let brush = stroke(Paint::Sunken, width);
    if facts.failure_look() == Look::Rejected {
        let [from, to] = [there[1], back[0]].map(|it| it.moved(area.height() * 0.6, 0.0));
        sheet.path(&bezier_points([there[1], from, to, back[0]], 12), brush);
    }

    sheet.path(&back, brush);
    sheet.link_target((CLIENT, BALANCER), &back);
    draw_call_lane(sheet, (CLIENT, BALANCER), &there, brush);
    sheet.chevron(there[1].moved(5.0, 0.0), xy(1.0, 0.0), stroke(Paint::Line, 1.6));
    sheet.chevron(back[1].moved(-5.0, 0.0), xy(-1.0, 0.0), stroke(Paint::Line, 1.6));
    sheet.stream(&there, offered, width * 0.55, Look::Waits);

    let (apart, size) =
        if served > 0 && failed > 0 { (width * 0.27, width * 0.52) } else { (0.0, width * 0.66) };
    sheet.stream(&back.map(|it| it.moved(0.0, -apart)), served, size, Look::Served);
    sheet.stream(&back.map(|it| it.moved(0.0, apart)), failed, size, facts.failure_look());
}

fn draw_users(sheet: &mut Sheet, facts: &Facts, area: Rect) {
    let sign = if facts.traffic.service.failed {
        (!facts.traffic.is_failure_fading).then_some(Sign::Wrong)
    } else {
        (facts.flows()[1] > 0 && facts.traffic.waiting == 0).then_some(Sign::Right)
    };

    let side = area.width() * 0.5;
    for x in [0.24, 0.76] {
        sheet.person(area.at(x, 0.26), side * 0.8, Paint::Line, None);
    }
    sheet.person(area.at(0.5, 0.48), side * 1.1, Paint::Ink, sign);

    sheet.text(
        area.at(0.5, 0.97),
        &LAB.node_name(CLIENT),
        sheet.title_style(Tone::Plain).centred(),
    );
}

fn draw_counts(sheet: &mut Sheet, facts: &Facts) {
    let Traffic { offered, waiting, ref service, .. } = facts.traffic;
    let served = facts.traffic.served();
    let failing = service.failing;
    let (demand, tone) = match stopped_note(sheet, CLIENT) {
        Some(_) => (tr!("No requests").into(), Tone::Bad),
        None if waiting > 0 => {
            (trn!(waiting, "{waiting} waiting", "{waiting} waiting"), Tone::Doubt)
        }
        // Timeouts are counted late, so the count can differ widely from the rate.
        None if 5 * offered.abs_diff(service.total.into()) > offered => {
            (String::new(), Tone::Quiet)
        }
        None if !facts.traffic.has_full_window => {
            (trn!(offered, "{offered} sent", "{offered} sent"), Tone::Special)
        }
        None => (trn!(offered, "1 page/s", "{offered} pages/s"), Tone::Special),
    };

    sheet.text(
        sheet.pick(xy(130.0, 232.0), xy(8.0, 118.0), xy(70.0, 34.0)),
        &demand,
        sheet.title_style(tone),
    );

    // After a change, the last second also has servers' errors, and timeouts of older requests.
    let is_steady = served == 0 && u64::from(failing) <= offered + 1;
    let failures = match failing {
        0 => String::new(),
        _ if is_steady && facts.failure_look() == Look::Rejected => {
            trn!(failing, "{failing} turned away", "{failing} turned away")
        }
        _ => trn!(failing, "{failing} failed", "{failing} failed"),
    };

    let tone = if service.failed {
        Tone::Bad
    } else if facts.flows()[1] > 0 {
        Tone::Good
    } else {
        Tone::Quiet
    };

    let count = match service.total + waiting {
        total if sheet.is_wide() => tr!("{served} of {total}"),
        _ if facts.flows()[1] > 0 && failing + waiting == 0 => tr!("All served").into(),
        _ => trn!(served, "{served} served", "{served} served"),
    };

    let style =
        bold(sheet.pick(46.0, 18.0, 15.0), palette(tone).text).fit(sheet.pick(264.0, 108.0, 160.0));
    sheet.text(sheet.pick(xy(8.0, 436.0), xy(6.0, 245.0), xy(70.0, 16.0)), &count, style);
    sheet.text(
        sheet.pick(xy(8.0, 494.0), xy(6.0, 263.0), xy(66.0, 106.0)),
        &failures,
        sheet.note_style(Tone::Bad),
    );

    if sheet.is_wide() {
        sheet.text(xy(8.0, 468.0), tr!("Served in the last second"), sheet.note_style(Tone::Quiet));
    }
}
