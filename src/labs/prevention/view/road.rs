//! The release service: the road, its three barriers, and the version that travels along it.

use faultline_picture::{
    Brush, ClickAction, Glyph, Key, Paint, Rect, Sheet, Tone, bold, fill, palette, regular, stroke,
    svg_path, xy, xywh,
};
use faultline_sim::language::translate;
use faultline_sim::{Condition, Input, msg, tr};

use super::{Areas, Release};
use crate::LAB;
use crate::protocol::change::{Change, FeatureFlag};
use crate::protocol::gate::RequestCounts;
use crate::protocol::node::RELEASE_SERVICE;
use crate::protocol::release::RolloutPhase;

const FILE: &str = "M-13-26H12L21-17V19q0 8-8 8H-13q-8 0-8-8V-18q0-8 8-8zM12-26v9h9";
const BUG: &str = "M0-6a6 8 0 0 0 0 16a6 8 0 0 0 0-16zM0-11a3 3 0 0 0 0 6a3 3 0 0 0 0-6z\
    M-6-2l-5-4M6-2l5-4M-6 3h-6M6 3h6M-5 7l-5 5M5 7l5 5M-2-11l-3-3M2-11l3-3";
/// The parameter, title and purpose of the first two barriers.
const CHECKS: [(&str, &str, &str); 2] = [
    ("validation", msg!("Validation"), msg!("Finds syntax errors")),
    ("review", msg!("Review"), msg!("Finds wrong values")),
];

pub fn draw(sheet: &mut Sheet, areas: &Areas, release: &Release) {
    let Areas { service, road, title, .. } = *areas;
    sheet.card(service, Tone::Plain);
    let at = service.offset(title.x, title.y);
    let name = sheet.text(at, &LAB.node_name(RELEASE_SERVICE), sheet.title_style(Tone::Plain));
    let tone = release.passed().map_or(Tone::Quiet, |_| release.tone());

    // The labels of the barriers that missed a bug already name it.
    let is_named = release.build.change == Change::Bug
        && release.stopped_at() == Some(2)
        && release.checks.contains(&true);
    if !(is_named && sheet.is_wide()) {
        sheet.text(
            xy(name.right + title.x, at.y),
            &describe_version(release),
            sheet.note_style(tone),
        );
    }

    let y = road.centre().y;
    let right = road.right;
    let radius = road.height();
    let course = |from: f64, bottom: f64| {
        svg_path(&format!("M{from} {y}H{}q{radius} 0 {radius} {radius}V{bottom}", right - radius))
    };
    let end = areas.groups[1].top;

    sheet.path(&course(road.left, end + 8.0), stroke(Paint::Sunken, road.height()));
    let tile = version_area(sheet, areas, release);
    let trail = stroke(palette(tone).line, sheet.pick(4.0, 3.0, 3.0));
    if release.passed() == Some(3) && release.new_users == 100 {
        sheet.arrow(&course(road.left, end - 4.0), trail);
    } else {
        let from = release
            .stopped_at()
            .map_or(tile.left, |it| areas.barriers[it] + sheet.pick(43.0, 12.0, 12.0));
        let ahead = stroke(Paint::Line, sheet.pick(2.5, 1.6, 1.6)).dashed();
        sheet.path(&course(from.clamp(road.left, right - radius), end - 6.0), ahead);
        sheet.path(&[xy(road.left, y), xy(tile.centre().x, y)], trail);
    }

    if release.stopped_at().is_some() && !sheet.is_upright() {
        sheet.pill(
            xy((areas.barriers[2] + right) / 2.0 - 6.0, y),
            tr!("Never gets this far"),
            Tone::Quiet,
        );
    }

    (0..CHECKS.len()).for_each(|index| draw_check(sheet, areas, release, index));
    let gate = barrier_area(sheet, areas, 2);
    sheet.part(&["gate"], gate, |sheet| draw_gate(sheet, areas, release));
    sheet.part(&["version"], tile, |sheet| {
        sheet.keyed(Key("runner", 0), |sheet| draw_version(sheet, tile, release))
    });
}

fn describe_version(release: &Release) -> String {
    let version = release.build.version;
    match release.build.change {
        _ if release.phase == RolloutPhase::Idle && release.has_unreleased_fault => {
            tr!("A fault awaits release").into()
        }
        _ if release.phase == RolloutPhase::Idle => tr!("No release is under way").into(),
        _ if release.passed().is_none() && release.new_users > 0 => {
            tr!("Version {version} is still in use")
        }
        _ if release.passed().is_none() => match release.phase {
            RolloutPhase::RollingBack(_) => tr!("Withdrawing version {version}"),
            _ => tr!("Version {version} was withdrawn"),
        },
        _ if release.build.flag == FeatureFlag::Off => tr!("Version {version} is turned off"),
        Change::Good => tr!("Version {version} is good"),
        Change::Typo => tr!("Version {version} has a syntax error"),
        Change::WrongValue => tr!("Version {version} has a wrong value"),
        Change::Bug => tr!("Version {version} has a bug"),
        Change::LoadBug if release.is_harmless => tr!("Version {version} has a dormant bug"),
        Change::LoadBug => tr!("Version {version} fails under load"),
    }
}

fn version_area(sheet: &Sheet, areas: &Areas, release: &Release) -> Rect {
    let passed = release.passed().unwrap_or(0);
    let right = match areas.barriers.get(passed) {
        Some(x) => x - sheet.pick(if passed < 2 { 17.0 } else { 23.0 }, 9.0, 9.0),
        None => areas.road.right + sheet.pick(-70.0, -40.0, 10.0),
    };

    let (width, height) = sheet.pick(
        if passed < 2 { (64.0, 72.0) } else { (112.0, 104.0) },
        (52.0, 36.0),
        (50.0, 36.0),
    );

    xywh(
        right - width,
        areas.road.bottom + sheet.pick(if passed < 2 { 8.0 } else { 14.0 }, 2.0, 2.0) - height,
        width,
        height,
    )
}

fn draw_version(sheet: &mut Sheet, tile: Rect, release: &Release) {
    let radius = tile.height() * 0.22;
    let version = release.build.version;
    if release.passed().is_none() {
        sheet.rect(tile, radius, fill(Paint::Surface).edge(Paint::Line, 1.4).dashed());
        return sheet.text_in(
            tile,
            tr!("the next version" => "Next"),
            regular(sheet.pick(16.0, 13.0, 13.0), Paint::Soft),
        );
    }

    sheet.rect(tile, radius, fill(palette(release.tone()).solid));
    let (icon, label) = if sheet.is_wide() {
        (tile.at(0.5, 0.37), tile.at(0.5, 0.87))
    } else {
        (tile.at(0.27, 0.52), tile.at(0.73, 0.63))
    };

    let scale = tile.height() / 51.0;
    match release.build.change {
        Change::Good => sheet.glyph(icon, 24.0 * scale, Glyph::Check, Paint::OnBlue),
        _ => sheet.icon(BUG, icon, scale, fill(Paint::OnBlue).edge(Paint::OnBlue, 1.7 * scale)),
    }

    let text = if tile.width() > 100.0 { tr!("Version {version}") } else { format!("v{version}") };
    sheet.text(label, &text, bold(sheet.pick(18.0, 13.0, 13.0), Paint::OnBlue).centred());
}

/// Returns the area of a barrier and its title.
fn barrier_area(sheet: &Sheet, areas: &Areas, index: usize) -> Rect {
    let x = areas.barriers[index];
    if sheet.is_wide() {
        xywh(
            x - 30.0,
            if index < 2 { 54.0 } else { 34.0 },
            240.0,
            if index < 2 { 142.0 } else { 162.0 },
        )
    } else {
        xywh(x - 40.0, 34.0, 80.0, 80.0)
    }
}

fn draw_barrier(sheet: &mut Sheet, areas: &Areas, index: usize, is_shut: bool, brush: Brush) {
    let (width, height) = sheet.pick((18.0, 80.0), (10.0, 40.0), (10.0, 40.0));
    let bar =
        Rect::from_centre_size(xy(areas.barriers[index], areas.road.centre().y), width, height);
    if is_shut && index == 2 && sheet.is_wide() {
        return sheet.rect(Rect { top: bar.top - 16.0, ..bar.inset(-2.0) }, 11.0, brush);
    }
    let posts = [0, 1].map(|post| bar.cell(post, (1, 2), height * 0.4));
    sheet.rects(if is_shut { std::slice::from_ref(&bar) } else { &posts }, width * 0.42, brush);
}

fn draw_check(sheet: &mut Sheet, areas: &Areas, release: &Release, index: usize) {
    let (param, title, purpose) = CHECKS[index];
    let is_on = release.checks[index];
    let title = translate(title);
    let purpose = translate(purpose);
    let (status, tone) = match release.passed() {
        _ if release.stopped_at() == Some(index) => (tr!("Stopped it"), Tone::Seen),
        _ if !is_on => (tr!("Turned off"), Tone::Quiet),
        Some(passed) if passed > index && release.tone() == Tone::Bad => {
            let is_bug = matches!(release.build.change, Change::Bug | Change::LoadBug);
            (
                if is_bug && sheet.is_wide() { tr!("Missed the bug") } else { tr!("Missed it") },
                Tone::Bad,
            )
        }
        Some(passed) if passed > index => (tr!("Passed"), Tone::Special),
        _ if sheet.condition(RELEASE_SERVICE) != Condition::Up => (tr!("Inactive"), Tone::Bad),
        Some(passed) if passed == index => (tr!("Checking"), Tone::Doubt),
        _ => (tr!("Ready"), Tone::Quiet),
    };

    let area = barrier_area(sheet, areas, index);
    let x = areas.barriers[index];
    let paint = match tone {
        Tone::Seen => Paint::Seen,
        _ if is_on => Paint::Ink,
        _ => Paint::Soft,
    };

    sheet.part(&[param], area, |sheet| {
        draw_barrier(
            sheet,
            areas,
            index,
            matches!(tone, Tone::Seen | Tone::Doubt),
            if is_on { fill(paint) } else { Brush::RESERVED },
        );

        if !sheet.is_wide() {
            sheet.caption(xy(x, 47.0), title, bold(14.0, paint).centred(), (status, tone));
            return;
        }

        let purpose = if sheet.is_revealed() { purpose } else { "" };
        sheet.caption(xy(x + 40.0, 80.0), title, bold(20.0, paint), (purpose, Tone::Quiet));
        sheet.outlined_pill(xy(x + 110.0, areas.road.centre().y), status, tone);
        if index == 0 {
            sheet.icon(FILE, xy(x, 83.0), 1.0, fill(Paint::Surface).edge(paint, 2.5));
            sheet.text(xy(x, 94.0), "{ }", bold(20.0, paint).centred());
        } else {
            sheet.person(xy(x, 82.0), 58.0, paint, None);
        }
    });

    let label = if is_on { tr!("{title}: turn off") } else { tr!("{title}: turn on") };
    sheet.control(
        Key(param, 0),
        area,
        ClickAction::Do(Input::Set(param.into(), u64::from(!is_on))),
        &label,
    );
}

fn draw_gate(sheet: &mut Sheet, areas: &Areas, release: &Release) {
    let is_open = release.passed() == Some(3);
    let x = areas.barriers[2];
    let (title, status, tone) = match release.phase {
        _ if release.stopped_at() == Some(2) => {
            (tr!("The gate stops it"), tr!("Stopped it"), Tone::Seen)
        }
        _ if is_open => (tr!("The gate is open"), tr!("state of a gate" => "Open"), Tone::Plain),
        _ if sheet.condition(RELEASE_SERVICE) != Condition::Up => {
            (tr!("The gate is halted"), tr!("Inactive"), Tone::Bad)
        }
        _ if !release.gets_counts => (tr!("The gate gets no data"), tr!("Gets no data"), Tone::Bad),
        RolloutPhase::Canary if release.new_users > 0 && release.groups[1].is_connected => {
            (tr!("The gate compares both versions"), tr!("Comparing"), Tone::Doubt)
        }
        _ => (tr!("Gate"), tr!("Ready"), Tone::Plain),
    };

    let paint = palette(tone).text;
    draw_barrier(sheet, areas, 2, !is_open, fill(paint));
    if !sheet.is_wide() {
        sheet.caption(xy(x, 47.0), tr!("Gate"), bold(14.0, paint).centred(), (status, tone));
        return;
    }

    let share = |counts: RequestCounts| counts.failed as f64 / counts.total as f64;
    let factor = (share(release.new_counts) / share(release.old_counts)).round();

    // The factor must agree with the rounded percentages below it.
    let old_percent = 100.0 * share(release.old_counts);
    let agrees = (old_percent.round() - old_percent).abs() < 0.2 * old_percent;
    let new = release.build.version;
    let old = release.old_version;

    let is_at_gate = matches!(release.phase, RolloutPhase::Installing | RolloutPhase::Canary);
    let note = match tone {
        Tone::Seen if release.has_mostly_timeouts => {
            tr!("Most failures were timeouts, not errors of version {new}")
        }
        Tone::Seen if agrees && factor >= 2.0 => {
            tr!("Version {new} failed {factor} times as often as version {old}")
        }
        // The gate may have been opened by hand, before it could see anything.
        _ if is_open => String::new(),
        _ if is_at_gate && release.new_users == 0 => tr!("The canary has not started yet").into(),
        Tone::Plain if is_at_gate => String::new(),
        _ if !sheet.is_revealed() || tone == Tone::Bad => String::new(),
        _ => tr!("Stops a version once bad luck is ruled out").into(),
    };

    sheet.circle(xy(x, 66.0), 28.0, fill(paint));
    sheet.glyph(xy(x, 66.0), 40.0, Glyph::Eye, Paint::OnBlue);
    sheet.caption(xy(x + 41.0, 62.0), title, bold(20.0, paint), (&note, Tone::Quiet));
}
