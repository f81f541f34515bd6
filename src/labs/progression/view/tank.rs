//! The tank in which a defect's damage accumulates, and the rates at which it fills and drains.

use faultline_picture::{
    Brush, Glyph, Paint, Point, Rect, Sheet, Tone, bold, fill, palette, regular, stroke, svg_path,
    xy,
};
use faultline_sim::language::translate;
use faultline_sim::tr;

use super::areas::Areas;
use super::{FaultProgress, ServiceView, pipe};
use crate::protocol::faults::{ActivationCondition, FailureEffect};

const TAP: &str = "M0 0H-36q-18 0-18 18v10h18v-10h36z";
const TAP_HANDLE: &str = "M-22 0v-9M-31-9h18";
/// The share of the tank's height that normal use takes.
const NORMAL_SHARE: f64 = 0.22;

/// The tank's labels for one kind of fault.
pub struct Gauge {
    reading: String,
    note: String,
    /// The reading and its limit in one line.
    pub summary: String,
    limit: String,
    normal: String,
    /// The error that the damage amounts to.
    pub error: &'static str,
}

impl Gauge {
    pub fn of(service: &ServiceView) -> Gauge {
        let kind = service.measured_kind();
        let damage = service.damage() / 1_000;
        let base = kind.base_reading;
        let value = base + damage;
        let most = base + kind.damage_limit;

        let state = |reading: &str, note: &str, summary: &str, error| Gauge {
            reading: reading.into(),
            note: note.into(),
            summary: summary.into(),
            limit: String::new(),
            normal: String::new(),
            error,
        };

        let count = |note, summary: String, error| Gauge {
            limit: match kind.effect {
                FailureEffect::Hangs => tr!("It hangs at {most}"),
                FailureEffect::RefusesWhenFull => tr!("It refuses at {most}"),
                _ => String::new(),
            },
            ..state(&tr!("{value} of {most}"), note, &summary, error)
        };

        match (kind.name, kind.condition) {
            _ if service.is_down => state(tr!("Stopped"), "", tr!("Stopped"), ""),
            ("memory-leak", _) => Gauge {
                reading: tr!("{value} MB"),
                note: if service.progress > FaultProgress::Fault {
                    tr!("{damage} MB has leaked")
                } else {
                    tr!("of memory is in use").into()
                },
                summary: if value == most {
                    tr!("Memory full: {most} MB")
                } else {
                    tr!("Memory: {value} MB")
                },
                limit: tr!("It hangs at {most} MB"),
                normal: tr!("Normal use: {base} MB"),
                error: if value == most {
                    tr!("Memory is full")
                } else if service.inflow() > kind.cleanup_per_second as f64 {
                    tr!("Memory is filling up")
                } else {
                    tr!("Memory has leaked")
                },
            },
            ("overheating", _) => Gauge {
                limit: tr!("It hangs at {most} °C"),
                normal: tr!("Normal: {base} °C"),
                ..state(
                    &format!("{value} °C"),
                    tr!("in the processor"),
                    &tr!("Processor: {value} °C"),
                    tr!("The processor is hot"),
                )
            },
            ("deadlock", _) => {
                count(tr!("locks stuck"), tr!("Stuck locks: {value}"), tr!("Locks are stuck"))
            }
            ("race-condition", _) => {
                // Sales continue after the tank is full.
                let count = if value == most { tr!("{value} or more") } else { value.to_string() };
                state(
                    &count,
                    tr!("articles sold twice"),
                    &tr!("Sold twice: {count}"),
                    tr!("The stock is wrong"),
                )
            }
            (_, ActivationCondition::Restart) if damage > 0 => state(
                tr!("Loaded"),
                tr!("at the last start"),
                tr!("Bad files are loaded"),
                tr!("Bad files are loaded"),
            ),
            (_, ActivationCondition::Restart) => {
                state(tr!("Not loaded"), tr!("until the next start"), tr!("Not loaded yet"), "")
            }
            (_, ActivationCondition::ManyOrders) => count(
                tr!("list entries used"),
                tr!("List entries: {value}"),
                tr!("Open orders pile up"),
            ),
            _ => count(
                tr!("price lists damaged"),
                tr!("Bad price lists: {value} of {most}"),
                tr!("Prices are damaged"),
            ),
        }
    }
}

pub fn draw(sheet: &mut Sheet, areas: &Areas, service: &ServiceView) {
    let Areas { tank, scale, .. } = *areas;
    let kind = service.measured_kind();
    let gauge = Gauge::of(service);
    let floor = tank.at(0.0, if gauge.normal.is_empty() { 1.0 } else { 1.0 - NORMAL_SHARE }).y;
    let share = if service.is_down {
        0.0
    } else {
        service.damage() as f64 / kind.failure_threshold() as f64
    };

    let level = floor - share * (floor - tank.top);
    let wave = if share < 1.0 && service.order_rate > 0.0 { 3.0 * scale } else { 0.0 };
    let is_shallow = floor - level < 2.0 * wave;
    if share > 0.0 {
        draw_liquid(sheet, areas, (level, wave), Paint::Doubt);
    }

    if !gauge.normal.is_empty() {
        draw_liquid(sheet, areas, (floor, if is_shallow { wave } else { 0.0 }), Paint::PaleBlue);
        sheet.text_in(Rect { top: floor, ..tank }, &gauge.normal, sheet.note_style(Tone::Special));
    }
    sheet.path(&walls(areas, tank.top - 8.0 * scale), stroke(Paint::Ink, 1.0 + 4.0 * scale));

    if !service.hangs && !gauge.limit.is_empty() {
        sheet.path(&[tank.at(0.03, 0.0), tank.at(0.97, 0.0)], Brush::RESERVED);
        let at = tank.at(1.0, 0.0).moved(-10.0 * scale, -13.0 * scale);
        sheet.text(at, &gauge.limit, sheet.note_style(Tone::Quiet).right());
    }

    // The reading is either entirely above the liquid or entirely within it.
    let (room, paint) = if share < 0.5 {
        (Rect { bottom: level, ..tank }, Paint::Ink)
    } else {
        (Rect { top: level, bottom: floor, ..tank }, Paint::OnBright)
    };

    let (title, note) = if !sheet.is_upright() {
        (gauge.reading.as_str(), &gauge.note)
    } else if service.is_down {
        (tr!("Stopped"), &gauge.note)
    } else if service.progress >= FaultProgress::Error {
        (tr!("Error"), &gauge.summary)
    } else {
        (tr!("No error"), &gauge.summary)
    };

    let spare = (room.height() / (floor - tank.top) * 2.0 - 1.0).max(0.0);
    let at = room.centre().moved(0.0, sheet.pick(7.0 - 10.0 * spare, 1.0, -1.0 - 2.0 * spare));
    let mut title_at = at;
    if sheet.is_upright() && service.progress >= FaultProgress::Error && !service.is_down {
        title_at.x += 13.0;
        let centre = title_at.moved(-39.0, -6.5);
        sheet.circle(centre, 10.0, fill(Paint::OnBright));
        sheet.glyph(centre, 15.0, Glyph::Alert, Paint::Doubt);
    }

    sheet.text(
        title_at,
        title,
        bold(sheet.pick(52.0, 25.0, 18.0), paint).centred().fit(tank.width() * 0.9),
    );

    sheet.text(
        at.moved(0.0, sheet.pick(27.0 + 3.0 * spare, 17.0, 16.0 + 7.0 * spare)),
        note,
        regular(sheet.pick(18.0, 13.0, 13.0), paint).centred(),
    );
}

/// Returns the tank's outline below the height `top`, from left to right.
fn walls(areas: &Areas, top: f64) -> Vec<Point> {
    let Rect { left, right, bottom, .. } = areas.tank;
    let radius = 26.0 * areas.scale;
    let side = top.max(bottom - radius);
    let start = left + radius;
    let end = right - radius;
    svg_path(&format!(
        "M{left} {top}V{side}Q{left} {bottom} {start} {bottom}H{end}Q{right} {bottom} {right} {side}V{top}"
    ))
}

fn draw_liquid(sheet: &mut Sheet, areas: &Areas, (level, wave): (f64, f64), paint: Paint) {
    let wave = wave.min(areas.tank.bottom - level);
    let surface = (0..=48).rev().map(|step| {
        let share = f64::from(step) / 48.0;
        let phase = (share * 4.0 + sheet.seconds() * 0.4).fract() * 2.0 - 1.0;
        xy(areas.tank.at(share, 0.0).x, level + wave * 4.0 * phase * (1.0 - phase.abs()))
    });
    let outline: Vec<Point> = walls(areas, level).into_iter().chain(surface).collect();
    sheet.path(&outline, fill(paint));
}

/// Returns the label and the amount of what fills the tank in a second, and of what can drain from it.
fn rate_labels(service: &ServiceView, is_wide: bool) -> [(String, String); 2] {
    let kind = service.measured_kind();
    let added = (service.inflow() / 100.0).round() / 10.0;
    let freed = kind.cleanup_per_second as f64 / 1e3;

    match kind.name {
        "memory-leak" => {
            let (leak, cleanup) = if !is_wide && service.hangs {
                (tr!("of memory" => "Leaked"), tr!("of memory" => "Freed"))
            } else if !is_wide {
                (tr!("Leak"), tr!("Clean-up"))
            } else if !service.has_unfixed_defect() {
                (tr!("Nothing leaks"), tr!("A clean-up can free"))
            } else if service.hangs {
                (tr!("Each order leaked 1 MB"), tr!("A clean-up freed only"))
            } else if added > freed {
                (tr!("Each order leaks 1 MB"), tr!("A clean-up frees only"))
            } else {
                (tr!("Each order leaks 1 MB"), tr!("A clean-up can free"))
            };

            [(leak.into(), tr!("{added} MB")), (cleanup.into(), tr!("{freed} MB"))]
        }
        "overheating" => [
            (tr!("Heating").into(), format!("{added} °C")),
            (tr!("Cooling").into(), format!("{freed} °C")),
        ],
        _ => [
            (tr!("New entries").into(), added.to_string()),
            (tr!("Clean-up").into(), freed.to_string()),
        ],
    }
}

/// Says what activates a fault.
fn trigger(condition: ActivationCondition) -> &'static str {
    match condition {
        ActivationCondition::ManyOrders => tr!("Trigger: many orders"),
        ActivationCondition::ConcurrentOrders => tr!("Trigger: two orders at once"),
        ActivationCondition::UnusualOrder => tr!("Trigger: an unusual order"),
        ActivationCondition::Restart => tr!("Trigger: a restart"),
    }
}

pub fn draw_rates(sheet: &mut Sheet, areas: &Areas, service: &ServiceView) {
    let Areas { rates, scale, .. } = areas;
    let kind = service.measured_kind();
    let label_style = regular(sheet.pick(18.0, 13.0, 13.0), Paint::Ink).wrap(rates.width());
    if kind.condition != ActivationCondition::ManyOrders {
        let trigger = trigger(kind.condition);
        sheet.text(
            rates.at(0.0, 0.0),
            sheet.pick(translate(kind.description), trigger, trigger),
            label_style,
        );

        if sheet.is_wide() {
            sheet.text(
                rates.at(0.0, 0.8),
                trigger,
                bold(22.0, Paint::DoubtInk).wrap(rates.width()),
            );
        }
        return;
    }

    let rows = [
        (
            rates.top,
            if service.progress > FaultProgress::Fault && service.inflow() > 0.0 {
                Tone::Doubt
            } else {
                Tone::Quiet
            },
        ),
        (rates.bottom - sheet.pick(38.0, 24.0, 0.0), Tone::Good),
    ];

    // The service cleans up only when it takes an order.
    let is_stagnant = service.is_down || service.order_rate == 0.0 && service.damage() > 0;
    let rows = rows.into_iter().take(if is_stagnant { 1 } else { 2 });
    for ((label, amount), (y, tone)) in rate_labels(service, sheet.is_wide()).into_iter().zip(rows)
    {
        let at = xy(rates.left, y);
        let paint = palette(tone).text;
        if sheet.is_upright() {
            sheet.text(at, &tr!("{label}: {amount}/s"), regular(13.0, paint));
            continue;
        }

        sheet.text(at, &label, label_style);
        if sheet.is_wide() {
            let number = sheet.text(at.moved(0.0, 39.0), &amount, bold(36.0, paint));
            sheet.text(
                xy(number.right + 7.0, y + 39.0),
                tr!("per second"),
                regular(18.0, Paint::Soft),
            );
        } else {
            sheet.text(at.moved(0.0, 24.0), &format!("{amount}/s"), bold(22.0, paint));
        }
    }

    if sheet.is_upright() {
        return;
    }

    let tap = areas.tank.at(0.0, 1.0).moved(0.0, -50.0 * scale);
    sheet.icon(TAP, tap, *scale, fill(Paint::Ink));
    sheet.icon(TAP_HANDLE, tap, *scale, stroke(Paint::Ink, 5.0 * scale));
    if service.damage() > 0 && service.order_rate > 0.0 && !service.hangs {
        let fall = 42.0 + 16.0 * (sheet.seconds() * 2.0).fract();
        pipe::draw_drop(
            sheet,
            (tap.moved(-45.0 * scale, fall * scale), xy(0.0, 1.0)),
            0.75 * scale,
        );
    }
}
