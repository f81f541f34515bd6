//! The users, their load and the balancer, which both arrangements share.

use faultline_picture::{
    Brush, Paint, Point, Rect, Sheet, Sign, Tone, bold, fill, regular, stroke, xy, xywh,
};
use faultline_sim::{Condition, Service, tr, trn};

use super::pool::{SLOTS, port};
use super::{Cluster, Health, Server};
use crate::LAB;
use crate::protocol::node::{BALANCER, USERS};

/// Maximum number of lines between the users and the balancer.
const LINES_MAX: u64 = 18;

struct Areas {
    users: Rect,
    balancer: Rect,
    rate: Point,
    harm: Point,
}

const WIDE: Areas = Areas {
    users: xywh(1.0, 170.0, 130.0, 184.0),
    balancer: xywh(196.0, 170.0, 136.0, 184.0),
    rate: xy(1.0, 52.0),
    harm: xy(1.0, 384.0),
};

const COMPACT: Areas = Areas {
    users: xywh(4.0, 104.0, 70.0, 104.0),
    balancer: xywh(98.0, 104.0, 92.0, 104.0),
    rate: xy(4.0, 36.0),
    harm: xy(4.0, 94.0),
};

const UPRIGHT: Areas = Areas {
    users: xywh(124.0, 4.0, 76.0, 80.0),
    balancer: xywh(4.0, 4.0, 96.0, 80.0),
    rate: xy(212.0, 36.0),
    harm: xy(212.0, 78.0),
};

pub fn balancer_area(sheet: &Sheet) -> Rect {
    sheet.pick(WIDE, COMPACT, UPRIGHT).balancer
}

pub fn draw(sheet: &mut Sheet, cluster: &Cluster) {
    let Areas { users, balancer, rate, harm } = sheet.pick(WIDE, COMPACT, UPRIGHT);
    let style = bold(sheet.pick(52.0, 34.0, 34.0), Paint::Blue);
    sheet.text(rate, &cluster.sent.to_string(), style);
    sheet.text(
        rate.moved(0.0, sheet.pick(28.0, 20.0, 20.0)),
        tr!("requests per second"),
        regular(sheet.pick(18.0, 13.0, 13.0), Paint::Ink),
    );

    let ends = if sheet.is_upright() {
        [users.left, balancer.right]
    } else {
        [users.right, balancer.left]
    };

    // A bundle of lines would hide the mark of a cut.
    let most = if cluster.is_entrance_cut { 0 } else { LINES_MAX };
    let lines = (cluster.sent * SLOTS as u64).div_ceil(cluster.capacity).min(most) as usize;
    for line in 0..lines {
        let y = users.at(0.0, port(line, lines)).y;
        sheet.path(&ends.map(|x| xy(x, y)), stroke(Paint::Blue, sheet.pick(3.0, 1.8, 1.6)));
    }

    let brush = if lines == 0 { Brush::RESERVED } else { fill(Paint::None) };
    let path = ends.map(|x| xy(x, users.centre().y));
    if lines > 0 && cluster.storage.is_none() && sheet.selected_node().is_none() {
        sheet.cut_mark((USERS, BALANCER), &path)
    } else {
        sheet.lane((USERS, BALANCER), &path, brush)
    }

    let title = sheet.title_style(Tone::Plain).centred();
    let Service { failing, total, failed, .. } = cluster.service;
    sheet.node(USERS, users, |sheet| {
        sheet.card(users, if failed { Tone::Bad } else { Tone::Plain });
        let at = users.at(0.5, 0.49);
        let side = sheet.pick(64.0, 34.0, 32.0);
        for shift in [-0.41, 0.41] {
            sheet.person(at.moved(side * shift, -side * 0.5), side * 0.7, Paint::Line, None);
        }
        sheet.person(at, side, Paint::Ink, failed.then_some(Sign::Wrong));
        sheet.text(users.at(0.5, sheet.pick(0.87, 0.89, 0.89)), &LAB.node_name(USERS), title);
    });

    let waiting = cluster.waiting;
    let failed_style = bold(sheet.pick(20.0, 13.0, 13.0), Paint::BadInk);
    let count = match (failing, waiting) {
        (0, 0) => None,
        (0, _) => Some((tr!("{count} waiting", count = waiting), sheet.title_style(Tone::Doubt))),
        (_, 0) => Some((tr!("{failing} of {total} failed"), failed_style)),
        _ => Some((tr!("{failing} failed, {waiting} wait"), failed_style)),
    };
    if let Some((text, style)) = count {
        sheet.text(harm, &text, style);
    }

    let explains_count = failing == 0 || failing + waiting == total && !cluster.counts_past_outage;
    if let Some(trouble) = cluster.entrance_trouble
        && sheet.is_wide()
        && explains_count
    {
        sheet.text(harm.moved(0.0, 25.0), trouble, sheet.note_style(Tone::Bad).wrap(190.0));
    }
    draw_balancer(sheet, cluster, balancer);
}

fn draw_balancer(sheet: &mut Sheet, cluster: &Cluster, balancer: Rect) {
    let title = sheet.title_style(Tone::Plain).centred();
    let used = cluster.used_count();
    let all = cluster.servers.len();
    let (note, tone) = match sheet.condition(BALANCER) {
        Condition::Up => (tr!("Uses {used} of {all}"), Tone::Quiet),
        Condition::Paused => (tr!("Paused").into(), Tone::Bad),
        Condition::Down => (tr!("Crashed").into(), Tone::Bad),
    };

    sheet.node(BALANCER, balancer, |sheet| {
        sheet.card(balancer, Tone::Plain);
        sheet.caption(balancer.at(0.5, 0.46), &LAB.node_name(BALANCER), title, (&note, tone));
    });
}

/// Writes what the working servers can answer together, and the scale of the lines.
pub fn draw_totals(sheet: &mut Sheet, cluster: &Cluster) {
    let working = cluster
        .servers
        .iter()
        .filter(|it| matches!(it.health, Health::Working | Health::HalfSpeed));
    let has_excess = working.clone().any(|it| it.excess() > 0);
    let (count, limit) = working.fold((0, 0), |(count, sum), it| (count + 1, sum + it.limit));
    let is_short = limit < cluster.sent
        && (count == 0 || has_excess)
        && cluster.entrance_trouble.is_none()
        && !cluster.counts_past_outage;

    let text = match (count, is_short) {
        (0, _) if cluster.servers.iter().all(|it| it.health != Health::Slow) => {
            tr!("No server is available").into()
        }
        (0, _) => tr!("No server works normally").into(),
        _ if cluster.servers.iter().any(|it| it.health == Health::Slow) => {
            // Translators: In this file, a number without a unit is requests per second.
            tr!("Servers without a delay can answer {limit}")
        }
        (1, _) => tr!("One server can answer {limit}"),
        (2, true) if sheet.is_wide() && cluster.servers.len() == 3 => {
            // Requests are counted in groups, so one second's count can exceed the limit.
            tr!("Two can answer only about {limit}")
        }
        (2, false) if sheet.is_wide() && cluster.servers.len() == 3 => {
            tr!("Two can answer {limit}")
        }
        (_, true) => trn!(
            count,
            "{count} servers can answer only {limit}",
            "{count} servers can answer only {limit}"
        ),
        (_, false) => {
            trn!(count, "{count} servers can answer {limit}", "{count} servers can answer {limit}")
        }
    };

    let paint = if is_short { Paint::BadInk } else { Paint::Soft };
    sheet.text(
        sheet.pick(xy(1.0, 504.0), xy(4.0, 306.0), xy(74.0, 106.0)),
        &text,
        bold(sheet.pick(18.0, 13.0, 13.0), paint),
    );

    if !sheet.is_wide() {
        return;
    }

    let all = cluster.servers.len() as u64;
    let each = cluster.capacity / SLOTS as u64;
    if count < all && cluster.servers.iter().all(|it| !it.is_slow) {
        let limit = cluster.servers.iter().map(|it| it.limit).sum::<u64>();
        sheet.text(
            xy(1.0, 478.0),
            &match all {
                3 => tr!("Three could answer {limit}"),
                _ => trn!(
                    all,
                    "{all} servers could answer {limit}",
                    "{all} servers could answer {limit}"
                ),
            },
            bold(18.0, Paint::Soft),
        );
    }

    let is_to_scale = |it: &Server| {
        it.limit == each * SLOTS as u64
            && it.load.is_multiple_of(each)
            && it.load <= it.limit + each
            && (it.arriving == 0 || it.arriving.abs_diff(it.received) < each)
    };

    if !cluster.is_entrance_cut
        && cluster.sent.is_multiple_of(each * all)
        && (1..=each * LINES_MAX).contains(&cluster.sent)
        && cluster.servers.iter().all(is_to_scale)
    {
        sheet.text(xy(1.0, 103.0), &tr!("Each line carries {each}"), sheet.note_style(Tone::Quiet));
    }
}
