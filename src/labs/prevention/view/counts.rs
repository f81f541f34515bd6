//! The gate's counts: the failure rate of each version, with its likely range.

use faultline_picture::{
    Brush, Key, Paint, Rect, Sheet, Tone, bold, fill, palette, regular, stroke, xy,
};
use faultline_sim::{tr, trn};

use super::{Areas, Release};
use crate::protocol::change::FeatureFlag;
use crate::protocol::gate::{RequestCounts, fails_significantly_more};
use crate::protocol::release::RolloutPhase;

/// The axis ends at a multiple of this, in hundredths of a percent.
const AXIS_STEP: u64 = 2_500;

impl Release {
    /// Returns the end of the axis, in hundredths of a percent.
    pub fn axis_end(&self) -> u64 {
        let counted = [self.old_counts, self.new_counts].into_iter().filter(|it| it.total > 0);
        counted.map(|it| it.confidence_interval().2).fold(1, u64::max).next_multiple_of(AXIS_STEP)
    }
}

pub fn draw(sheet: &mut Sheet, areas: &Areas, release: &Release) {
    let Areas { counts: card, title, .. } = *areas;
    sheet.card(card, Tone::Plain);
    sheet.text(
        card.offset(title.x, title.y),
        if release.passed() == Some(3) {
            tr!("Monitoring after the release")
        } else {
            tr!("What the gate has counted")
        },
        sheet.title_style(Tone::Plain),
    );

    let rows = Rect {
        top: card.top + title.y * 1.3,
        bottom: card.bottom - sheet.pick(66.0, 44.0, 42.0),
        ..card.inset(title.x)
    };

    let is_worse = fails_significantly_more(release.old_counts, release.new_counts);
    let new_tone = if is_worse { Tone::Bad } else { Tone::Doubt };

    // Switching the flag starts a new count.
    let name = match release.build.flag {
        _ if release.passed().is_none() => tr!("Next version").into(),
        FeatureFlag::Off => tr!("Flag off").into(),
        _ => tr!("Version {version}", version = release.build.version),
    };

    let end = release.axis_end();
    let row = |index| rows.cell(index, (1, 2), 0.0);
    draw_range(sheet, row(0), (&name, new_tone), (release.new_counts, false), end);
    draw_range(
        sheet,
        row(1),
        (&tr!("Version {version}", version = release.old_version), Tone::Special),
        (release.old_counts, release.failed_requests == 0),
        end,
    );

    sheet.path(&[rows.at(0.0, 1.0), rows.at(1.0, 1.0)], stroke(Paint::Wire, 1.5));
    let style = regular(sheet.pick(14.0, 12.0, 12.0), Paint::Soft);
    for (fifths, style) in [(0, style), (2, style.centred()), (4, style.centred())] {
        let at = rows.at(fifths as f64 / 5.0, 1.0);
        sheet.path(&[at, at.moved(0.0, 4.0)], stroke(Paint::Wire, 1.5));
        sheet.text(
            at.moved(0.0, sheet.pick(21.0, 15.0, 15.0)),
            &format!("{} %", end * fifths / 500),
            style,
        );
    }

    let (verdict, tone) = verdict(sheet, release, is_worse);
    let at = xy(rows.left, card.bottom - title.x * 0.7);
    sheet.text(at, &verdict, bold(sheet.pick(17.0, 13.0, 13.0), palette(tone).text));
    draw_arrows(sheet, areas, release, rows, new_tone);
}

/// Draws the way of the counts from the two groups to their rows, and on to the gate.
fn draw_arrows(sheet: &mut Sheet, areas: &Areas, release: &Release, rows: Rect, new_tone: Tone) {
    let card = areas.counts;
    let brush = |is_used: bool, tone, width| {
        if is_used { stroke(palette(tone).line, width) } else { Brush::RESERVED }
    };
    if !sheet.is_upright() && release.passed() != Some(3) {
        let path = [card.top - 5.0, areas.service.bottom + 7.0].map(|y| xy(areas.barriers[2], y));
        let is_used = release.gets_counts && release.new_users > 0 || new_tone == Tone::Bad;
        sheet.arrow(&path, brush(is_used, Tone::Seen, sheet.pick(4.0, 3.0, 3.0)));
    }

    if !sheet.is_wide() {
        return;
    }

    let sides = [
        ([card.left - 32.0, card.left - 6.0], release.new_users > 0, new_tone),
        ([card.right + 32.0, card.right + 6.0], release.new_users < 100, Tone::Special),
    ];
    for (index, (xs, has_users, tone)) in sides.into_iter().enumerate() {
        let [from, to] = xs.map(|x| xy(x, rows.cell(index, (1, 2), 0.0).at(0.0, 0.64).y));
        let is_used = has_users && release.gets_counts && release.groups[index].is_connected;
        sheet.arrow(&[from, to], brush(is_used, tone, 3.0));
        if is_used && release.stopped_at() != Some(2) {
            let at = from.towards(to, 0.8 * (sheet.seconds() * 2.0).fract());
            sheet.keyed(Key("stream", index as u64), |sheet| {
                sheet.circle(at, 4.5, fill(palette(tone).line))
            });
        }
    }
}

fn verdict(sheet: &Sheet, release: &Release, is_worse: bool) -> (String, Tone) {
    let [canary, others] = &release.groups;
    let is_wide = sheet.is_wide();
    let lags = canary.failing > 0 && !canary.has_timeouts && release.new_counts.failed == 0;

    match (release.awaited_sample(), release.failed_requests) {
        _ if is_worse && is_wide => {
            (tr!("Too large a difference to be bad luck").into(), Tone::Seen)
        }
        _ if is_worse => (tr!("Too different to be bad luck").into(), Tone::Seen),
        _ if !release.gets_counts => (tr!("No new counts arrive").into(), Tone::Bad),
        _ if lags && release.new_users > 0 => (tr!("It lacks recent failures").into(), Tone::Doubt),
        _ if others.failing > 0 && release.new_users == 0
            || others.has_timeouts && others.is_server_used =>
        {
            (tr!("It omits these timeouts").into(), Tone::Bad)
        }
        (Some(needed), _) => (
            trn!(needed, "Passing takes {needed} requests", "Passing takes {needed} requests"),
            Tone::Doubt,
        ),
        _ if release.phase == RolloutPhase::Canary => {
            (tr!("No clear difference; waits {time}", time = release.step_duration), Tone::Quiet)
        }
        (_, 0) if release.new_counts.total == 0 && !sheet.scene().failures.is_empty() => {
            (tr!("It omits earlier timeouts").into(), Tone::Quiet)
        }
        (_, 0) if release.old_counts.failed == 0 => (String::new(), Tone::Quiet),
        (_, 0) if is_wide => {
            (tr!("Normal failures; only the gate counts them").into(), Tone::Quiet)
        }
        (_, 0) => (tr!("Normal; counted only here").into(), Tone::Quiet),
        (_, failed) => (tr!("Failed with bad versions: {failed}"), Tone::Bad),
    }
}

/// Draws one version's counts. Normal failures are marked, because the timeline and the served count omit them.
fn draw_range(
    sheet: &mut Sheet,
    row: Rect,
    (name, tone): (&str, Tone),
    (counts, is_normal): (RequestCounts, bool),
    axis_end: u64,
) {
    let colours = palette(if counts.total == 0 { Tone::Quiet } else { tone });
    let at = row.at(0.0, sheet.pick(0.32, 0.36, 0.36));
    let label = sheet.text(at, name, bold(sheet.pick(16.0, 13.0, 13.0), colours.text));
    let beside = xy(label.right + 7.0, at.y);

    let track = Rect { top: row.at(0.0, 0.5).y, bottom: row.at(0.0, 0.85).y, ..row }
        .moved(0.0, sheet.pick(-2.5, 0.0, 0.0));
    if counts.total == 0 {
        sheet.text(beside, tr!("No current counts"), sheet.note_style(Tone::Quiet));
        return sheet.rect(track, 4.0, Brush::RESERVED);
    }

    let (least, value, most) = counts.confidence_interval();
    let failed = counts.failed;
    let total = counts.total;
    let is_roomy = sheet.is_wide() && (2..10_000).contains(&total);
    let text = if is_roomy && is_normal && failed > 0 {
        trn!(failed, "{failed} of {total} failed, as usual", "{failed} of {total} failed, as usual")
    } else if is_roomy {
        trn!(failed, "{failed} of {total} requests failed", "{failed} of {total} requests failed")
    } else {
        trn!(failed, "{failed} of {total} failed", "{failed} of {total} failed")
    };

    sheet.text(beside, &text, sheet.note_style(Tone::Plain));
    sheet.text_if_free(
        xy(row.right, at.y + sheet.pick(3.0, 0.0, 0.0)),
        &format!("{} %", (value + 50) / 100),
        bold(sheet.pick(28.0, 15.0, 16.0), colours.text).right(),
    );

    let place = |value: u64| track.at(value as f64 / axis_end as f64, 0.5);
    let range = Rect { left: place(least).x, right: place(most).x, ..track };
    sheet.path(&[track.at(0.0, 0.0), track.at(0.0, 1.0)], stroke(Paint::Wire, 1.5));
    sheet.rect(range, 2.0, fill(colours.tint));

    let whiskers = [(0.0, 0.0), (0.0, 1.0), (0.0, 0.5), (1.0, 0.5), (1.0, 0.0), (1.0, 1.0)];
    sheet.path(&whiskers.map(|(x, y)| range.at(x, y)), stroke(colours.line, 2.0));
    sheet.circle(place(value), track.height() * 0.28, fill(colours.line));
    if sheet.is_wide() && tone == Tone::Special && most < axis_end / 2 {
        sheet.text(place(most).moved(14.0, 5.0), tr!("likely range"), regular(14.0, Paint::Soft));
    }
}
