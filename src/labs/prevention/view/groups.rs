//! The canary and the other users, with the router and the servers that give them their versions.

use faultline_picture::{
    Brush, ClickAction, Key, Paint, Rect, Sheet, Sign, Tone, bold, fill, palette, regular, stroke,
    svg_path, xy, xywh,
};
use faultline_sim::{Condition, tr, trn};

use super::actions::release_command;
use super::{Areas, Group, Release};
use crate::LAB;
use crate::protocol::change::FeatureFlag;
use crate::protocol::node::{RELEASE_SERVICE, ROUTER, SERVERS, USERS, server_index};
use crate::protocol::release::RolloutPhase;

const NAMES: [&str; 10] = ["Anna", "Ben", "Eli", "Dev", "Gus", "Femi", "Ines", "Jun", "Mia", "Leo"];

pub fn draw(sheet: &mut Sheet, areas: &Areas, release: &Release) {
    draw_router(sheet, areas, release);
    for (index, name) in ["canary", "others"].into_iter().enumerate() {
        sheet.part(&[name], areas.groups[index], |sheet| draw_group(sheet, areas, release, index));
    }
}

fn draw_router(sheet: &mut Sheet, areas: &Areas, release: &Release) {
    let area = areas.router;
    let users = release.new_users;
    let tone = if users > 0 { release.tone() } else { Tone::Quiet };
    let brush = if users > 0 && release.groups[0].is_connected {
        stroke(palette(tone).line, sheet.pick(4.0, 2.5, 2.5))
    } else {
        Brush::RESERVED
    };

    let (text, tone) = router_status(sheet, release, tone);
    let style = bold(sheet.pick(16.0, 13.0, 13.0), palette(tone).text);
    let radius = sheet.pick(28.0, 12.0, 12.0);
    let y = area.centre().y;
    let tip = xy(area.left - sheet.pick(40.0, 24.0, 24.0), areas.groups[0].top - 4.0);
    let width = (sheet.text_width(&text, style) + 48.0).min(area.width());
    let area = Rect::from_centre_size(area.centre(), width, area.height());
    let start = xy(areas.fork - radius, areas.road.centre().y);
    let turn = y - radius;
    let inlet = format!(
        "M{} {}q{radius} 0 {radius} {radius}V{turn}q0 {radius} -{radius} {radius}H{}",
        start.x, start.y, area.right
    );

    let bend = radius * 0.6;
    let outlet = format!("M{} {y}H{}q-{bend} 0 -{bend} {bend}V{}", area.left, tip.x + bend, tip.y);
    for (ends, data) in
        [((RELEASE_SERVICE, ROUTER), inlet), ((ROUTER, release.groups[0].server), outlet)]
    {
        // The line is the version's way, so messages appear on it only while a node is selected.
        let path = svg_path(&data);
        if sheet.selected_node().is_some() {
            sheet.lane(ends, &path, brush);
        } else {
            let is_down = [ends.0, ends.1].iter().any(|it| sheet.condition(*it) == Condition::Down);
            sheet.path(&path, if is_down { Brush::RESERVED } else { brush });
            sheet.cut_mark(ends, &path);
        }
    }

    sheet.chevron(tip, xy(0.0, 1.0), brush);
    sheet.node(ROUTER, area, |sheet| {
        let paint = if sheet.condition(ROUTER) == Condition::Down {
            Paint::PaleBad
        } else {
            Paint::Surface
        };
        sheet.rect(area, area.height() / 2.0, fill(paint).edge(palette(tone).line, 1.5));
        sheet.text_in(area, &text, style);
    });
}

fn router_status(sheet: &Sheet, release: &Release, tone: Tone) -> (String, Tone) {
    if let (Condition::Up, Some(trouble)) = (sheet.condition(ROUTER), release.router_trouble) {
        return (trouble.into(), Tone::Bad);
    }

    let users = release.new_users;
    match (sheet.condition(ROUTER), users) {
        (Condition::Down, _) => (tr!("Router crashed").into(), Tone::Bad),
        (Condition::Paused, _) => (tr!("Router is paused").into(), Tone::Bad),
        _ if !sheet.is_wide() => (tr!("Router: {users} of 100"), tone),
        (_, 0) if release.stopped_at() == Some(2) => {
            (tr!("The router has moved them back").into(), Tone::Seen)
        }
        (_, 0) => (tr!("The router sends nobody this way").into(), tone),
        (_, 100) => (tr!("The router gives it to everybody").into(), tone),
        _ => (
            trn!(users, "The router lets 1 user try it", "The router lets {users} users try it"),
            tone,
        ),
    }
}

fn draw_group(sheet: &mut Sheet, areas: &Areas, release: &Release, index: usize) {
    let area = areas.groups[index];
    let group = &release.groups[index];
    let margin = areas.title.x;
    let size = group.size;
    let is_canary = index == 0;
    let has_new = group.is_server_used == is_canary;

    sheet.panel(area, if has_new { Tone::Doubt } else { Tone::Plain });
    let title = match (is_canary, sheet.is_wide() && size > 1) {
        (true, _) if release.phase == RolloutPhase::Redeploying && release.new_users < 100 => {
            tr!("Not rolled back: {size}")
        }
        (true, true) => trn!(size, "The canary: {size} users", "The canary: {size} users"),
        (true, false) => tr!("The canary: {size}"),
        (false, true) => trn!(size, "Everybody else: {size} users", "Everybody else: {size} users"),
        (false, false) => tr!("Everybody else: {size}"),
    };

    sheet.text(area.offset(margin, areas.title.y), &title, sheet.title_style(Tone::Plain));
    let label =
        xywh(area.left, area.top + areas.title.y + 4.0, area.width(), sheet.pick(30.0, 24.0, 24.0));
    let is_needed =
        release.stopped_at().map_or(matches!(release.passed(), Some(..3)), |it| it == 2);
    sheet.node(group.server, label, |sheet| draw_server(sheet, label, margin, group, is_needed));

    let mut crowd = Rect {
        top: label.bottom + sheet.pick(7.0, 2.0, 2.0),
        bottom: area.bottom - margin / 2.0,
        ..area.inset(margin * 0.85)
    };

    let is_live = is_canary && release.phase == RolloutPhase::Canary || release.passed() == Some(3);
    if is_live && release.build.flag != FeatureFlag::None {
        crowd.bottom -= sheet.pick(0.0, 22.0, 22.0);
        let place = if sheet.is_wide() {
            xywh(area.right - 146.0, area.top + 12.0, 130.0, 28.0)
        } else {
            xywh(area.left + margin, crowd.bottom + 3.0, 104.0, 24.0)
        };
        let key = Key("flag", u64::from(!is_canary));
        sheet.part(&["flag"], place, |sheet| {
            draw_flag(sheet, key, place, release.build.flag == FeatureFlag::On)
        });
    }

    let paint = if has_new { Paint::Ink } else { Paint::Line };
    if is_canary {
        draw_people(sheet, crowd, group, paint);
    } else {
        // Leave the server's label enough room to be touched.
        let area = Rect { left: area.left, top: crowd.top + 4.0, right: area.right, ..crowd };
        sheet.node(USERS, area, |sheet| draw_people(sheet, crowd, group, paint));
    }
}

fn draw_server(sheet: &mut Sheet, area: Rect, margin: f64, group: &Group, is_needed: bool) {
    let name = LAB.node_name(group.server);
    let version = group.version;
    let condition = sheet.condition(group.server);
    let gets_nothing =
        !group.is_connected || group.recent.failed > 0 && group.recent.failed == group.recent.total;
    let text = match (condition, group.is_server_used, sheet.is_wide()) {
        (Condition::Down, false, true) if !is_needed => tr!("{name} (not in use) has crashed"),
        (Condition::Paused, false, true) if !is_needed => tr!("{name} (not in use) is paused"),
        (Condition::Down, ..) => tr!("{name} has crashed"),
        (Condition::Paused, ..) => tr!("{name} is paused"),
        (_, true, true) if group.is_server_cut_off => tr!("{name} has a cut link with the router"),
        (.., true) if sheet.condition(USERS) != Condition::Up => tr!("They send nothing").into(),
        (_, true, true) if gets_nothing => tr!("{name} runs, but they are not served"),
        (_, false, true) if gets_nothing => tr!(
            "They use {used}, not {unused}",
            used = LAB.node_in_sentence(SERVERS[1 - server_index(group.server)]),
            unused = LAB.node_in_sentence(group.server)
        ),
        (.., true) if group.has_timeouts => tr!("Some requests got no answer in time").into(),
        (_, true, true) => tr!("{name} gives them version {version}"),
        (_, true, false) => tr!("Version {version} · {name}"),
        (_, false, true) => tr!("They have version {version}. {name} is idle."),
        (_, false, false) => tr!("On v{version} · {name} is idle"),
    };

    if condition == Condition::Down {
        sheet.rect(area.inset(2.0), 8.0, fill(Paint::PaleBad).edge(Paint::Bad, 1.2));
    }

    let tone = if condition == Condition::Up { Tone::Quiet } else { Tone::Bad };
    sheet.text(area.at(0.0, 0.68).moved(margin, 0.0), &text, sheet.note_style(tone));
}

fn draw_flag(sheet: &mut Sheet, key: Key, area: Rect, is_on: bool) {
    let (state, command, label) = if is_on {
        (tr!("Flag on"), "flag-off", tr!("Turn the flag off"))
    } else {
        (tr!("Flag off"), "flag-on", tr!("Turn the flag on"))
    };
    sheet.switch(xywh(area.left, area.top, area.height() * 1.7, area.height()).inset(2.0), is_on);
    sheet.text(area.at(0.42, 0.7), state, sheet.note_style(Tone::Plain));
    sheet.control(key, area, ClickAction::Do(release_command(command)), label);
}

/// Draws a group's users. The crosses show the failing share, not particular users.
fn draw_people(sheet: &mut Sheet, area: Rect, group: &Group, paint: Paint) {
    let count = group.size as usize;
    let failing = group.failing as usize;
    let has_names = sheet.is_wide() && count <= NAMES.len();
    let grid = if count == NAMES.len() { (5, 2) } else { area.grid_for(count) };

    for index in 0..count {
        let cell = area.cell(index, grid, 0.0);
        let side = (cell.width().min(cell.height()) * sheet.pick(0.98, 0.86, 0.86)).min(56.0);
        let at = cell.centre().moved(0.0, if has_names { -13.0 } else { 0.0 });
        let fails = (index * failing + count / 2) % count < failing;
        let sign = fails.then_some(Sign::Wrong).or(group.is_outage.then_some(Sign::Unknown));
        if let Some(sign) = sign
            && side < 30.0
        {
            sheet.sign(at, side * 0.88, sign);
        } else {
            sheet.person(at, side, paint, sign);
        }

        if let Some(name) = NAMES.get(index)
            && has_names
        {
            sheet.text(at.moved(0.0, 47.0), name, regular(15.0, Paint::Ink).centred());
        }
    }
}
