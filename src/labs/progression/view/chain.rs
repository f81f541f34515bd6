//! The captions of fault, error and failure, which light up in turn.

use faultline_picture::{
    Brush, Glyph, Paint, Point, Rect, Sheet, Sign, Tone, bold, regular, stroke, xy,
};
use faultline_sim::faults::FaultStage;
use faultline_sim::language::translate;
use faultline_sim::{Condition, Span, msg, tr, trn};

use super::areas::Areas;
use super::tank::Gauge;
use super::{FaultProgress, Outage, Shop, Spare, Visitor};
use crate::LAB;
use crate::protocol::faults::{ActivationCondition, FailureEffect};
use crate::protocol::node::{ORDER_SERVICE, PEOPLE};
use crate::protocol::website::THREAD_COUNT;
use crate::spec::history::Loss;

/// The part name, title, sign and colour of each link.
const LINKS: [(&str, &str, Sign, Paint); 3] = [
    ("fault", msg!("Fault"), Sign::Fault, Paint::BadInk),
    ("error", msg!("Error"), Sign::Alert, Paint::DoubtInk),
    ("failure", msg!("Failure"), Sign::Wrong, Paint::BadInk),
];

/// Whether a link or an arrow is lit, and its note.
type Caption = (bool, String);

pub fn draw(sheet: &mut Sheet, areas: &Areas, shop: &Shop) {
    let captions = [fault(sheet, shop), error(sheet, shop), failure(sheet, shop)];
    let arrows =
        [activation(shop, captions[0].0), propagation(shop, captions[2].0, sheet.is_revealed())];
    for (index, caption) in captions.iter().enumerate() {
        let area = areas.chain[index];
        sheet.part(&[LINKS[index].0], area, |sheet| draw_link(sheet, area, index, caption));
    }
    if sheet.is_upright() {
        return;
    }
    for ((pair, (is_lit, label)), indent) in areas.chain.windows(2).zip(arrows).zip([200.0, 246.0])
    {
        let from = if sheet.is_wide() {
            pair[0].offset(indent, 28.0)
        } else {
            pair[0].offset(100.0, 11.0)
        };
        let to = xy(pair[1].left - 16.0, from.y);
        sheet.arrow(
            &[from, to],
            if is_lit { stroke(Paint::Ink, 2.5) } else { stroke(Paint::Line, 2.0).dashed() },
        );
        if sheet.is_wide() {
            sheet.text(
                from.towards(to, 0.5).moved(0.0, -12.0),
                &label,
                sheet.note_style(Tone::Quiet).centred(),
            );
        }
    }
}

fn draw_link(sheet: &mut Sheet, area: Rect, index: usize, (is_lit, note): &Caption) {
    let (_, title, sign, paint) = LINKS[index];
    let title = translate(title);
    // On a phone, the leak is the fault's sign, and the tank carries the error's caption.
    let (radius, title_at, note_at) = match sign {
        _ if sheet.is_wide() => (26.0, area.offset(66.0, 26.0), area.offset(66.0, 51.0)),
        _ if !sheet.is_upright() => (16.0, area.offset(40.0, 17.0), area.offset(40.0, 35.0)),
        Sign::Fault => (0.0, area.offset(0.0, 18.0), area.offset(0.0, 39.0)),
        Sign::Wrong => (12.0, area.offset(30.0, 21.0), area.offset(102.0, 21.0)),
        _ => return,
    };
    if radius > 0.0 {
        draw_sign(sheet, area.at(0.0, 0.5).moved(radius, 0.0), radius, sign, *is_lit);
    }
    let (title_paint, note_paint) =
        if *is_lit { (paint, Paint::Ink) } else { (Paint::Soft, Paint::Soft) };
    sheet.text(title_at, title, bold(sheet.pick(28.0, 18.0, 19.0), title_paint));
    sheet.text(note_at, note, regular(sheet.pick(17.0, 13.0, 13.5), note_paint));
}

/// Draws a link's sign, which is dashed until it is lit.
pub fn draw_sign(sheet: &mut Sheet, at: Point, radius: f64, sign: Sign, is_lit: bool) {
    let glyph = match sign {
        _ if is_lit => return sheet.sign(at, 2.0 * radius, sign),
        Sign::Fault => Glyph::Bolt,
        Sign::Alert => Glyph::Alert,
        _ => Glyph::Cross,
    };
    sheet.circle(at, radius, Brush::RESERVED);
    sheet.glyph(at, radius * 1.15, glyph, Paint::Line);
}

fn fault(sheet: &Sheet, shop: &Shop) -> Caption {
    let faults = sheet.scene().faults.iter().filter(|it| it.present || it.harms());
    match shop.outage {
        Some(_) if faults.count() > 1 => return (true, tr!("Several faults").into()),
        Some(Outage::Earlier(Loss::Both)) => return (true, tr!("Several faults").into()),
        Some(Outage::Earlier(Loss::Crash)) => return (true, tr!("An earlier crash").into()),
        Some(Outage::Earlier(Loss::Cut)) => return (true, tr!("A link was cut").into()),
        Some(Outage::Over) => return (true, tr!("An earlier fault").into()),
        _ => {}
    }
    if let Some(defect) = shop.service.defect.filter(|_| shop.outage.is_none()) {
        let title = translate(defect.fault.kind().title);
        let (full, short) = match (defect.is_fixed, defect.is_active) {
            (true, _) => (tr!("{title}, fixed"), tr!("repaired" => "Fixed")),
            (_, false) if !sheet.is_wide() => (tr!("{title}, dormant"), title),
            _ => (title.into(), title),
        };
        let fits = sheet.is_wide() || sheet.text_width(&full, regular(13.5, Paint::Ink)) < 154.0;
        return (true, if fits { full } else { short.into() });
    }
    let scene = sheet.scene();
    let mut suspects = scene.nodes.iter().filter(|node| {
        shop.outage.is_none_or(|it| it == Outage::Stopped(node.id) || it == Outage::Slow(node.id))
    });
    let of_node = suspects.find_map(|node| {
        let name = if node.id == PEOPLE { tr!("Browser").into() } else { LAB.node_name(node.id) };
        match node.condition {
            Condition::Down => Some(tr!("{name} crashed")),
            Condition::Paused => Some(tr!("{name} paused")),
            Condition::Up => (node.slow > Span::ZERO).then(|| tr!("{name} is slow")),
        }
    });
    let mut cuts = scene.links.iter().filter(|it| it.cut).map(|it| (it.from, it.to));
    let first_cut = cuts.next();
    match of_node {
        Some(note) => (true, note),
        None if cuts.any(|(from, to)| Some((to, from)) != first_cut) => {
            (true, tr!("Links are cut").into())
        }
        None if first_cut.is_some() => (true, tr!("A link is cut").into()),
        None if shop.spare_defect.is_some() => (true, tr!("In the second server").into()),
        None => {
            (false, if scene.faults.is_empty() { tr!("None") } else { tr!("No defect") }.into())
        }
    }
}

/// Returns whether the browser has stopped, and visits have failed for that reason.
fn has_abandoned_visits(sheet: &Sheet) -> bool {
    sheet
        .scene()
        .faults_from(|it| it.stops(PEOPLE))
        .any(|it| it.present && it.has(FaultStage::Failure))
}

fn error(sheet: &Sheet, shop: &Shop) -> Caption {
    let (service, is_noticed) = (&shop.service, shop.count(Visitor::Unserved) > 0);
    let (is_lit, note) = match service.progress {
        FaultProgress::Error | FaultProgress::Failure if shop.outage.is_none() => {
            (true, Gauge::of(service).error)
        }
        _ if is_noticed && shop.outage == Some(Outage::Stopped(ORDER_SERVICE)) => {
            (true, tr!("Orders got no answer"))
        }
        _ if shop.busy_threads == THREAD_COUNT => (true, tr!("No thread is free")),
        _ if is_noticed && shop.outage.is_some() => (true, tr!("No answer in time")),
        // Nobody visits while the browser is stopped, so nothing shows that the failure is over.
        _ if has_abandoned_visits(sheet) => (true, tr!("No answer in time")),
        FaultProgress::Error => (false, tr!("Defect is not the cause")),
        _ if matches!(shop.outage, Some(Outage::Stopped(_))) => (false, ""),
        _ if is_noticed || service.stuck_threads > 0 || shop.spare_defect.is_some() => {
            (false, tr!("None in this service"))
        }
        FaultProgress::Activated => (false, tr!("Within tolerance")),
        // The tank does not measure lost or delayed messages.
        _ if shop.outage.is_some() || sheet.scene().nodes.iter().any(|it| it.slow > Span::ZERO) => {
            (false, "")
        }
        _ => (false, tr!("None")),
    };
    (is_lit, note.into())
}

fn failure(sheet: &Sheet, shop: &Shop) -> Caption {
    let sells_twice = shop.service.measured_kind().effect == FailureEffect::SellsTwice;
    let has_browsing_failed = shop.visitors.iter().step_by(2).any(|it| *it == Visitor::Unserved);
    let is_total = has_browsing_failed && shop.count(Visitor::Served) == 0;
    match (shop.count(Visitor::Unserved), shop.service.progress) {
        (1.., _) if is_total && shop.is_passable == [false; 2] => {
            (true, tr!("Nobody gets a page").into())
        }
        (_, FaultProgress::Failure) if sells_twice && shop.outage.is_none() => {
            (true, tr!("Articles sold twice").into())
        }
        (0, _) if shop.spare == Spare::TakesOver => {
            (false, tr!("state of a failure" => "Masked").into())
        }
        (0, FaultProgress::Error | FaultProgress::Failure) if sheet.scene().failures.is_empty() => {
            (false, tr!("Not yet").into())
        }
        (0, _) if sheet.condition(PEOPLE) != Condition::Up => {
            (has_abandoned_visits(sheet), tr!("No requests").into())
        }
        (0, _) if !sheet.scene().failures.is_empty() => (false, tr!("None now").into()),
        (0, _) if shop.outage.is_some() => (false, tr!("Not yet").into()),
        (0, _) => (false, tr!("None").into()),
        (count, _) => (true, trn!(count, "A visit has failed", "Visits have failed")),
    }
}

/// Says what activates a fault.
pub fn trigger(condition: ActivationCondition) -> &'static str {
    match condition {
        ActivationCondition::ManyOrders => tr!("Trigger: many orders"),
        ActivationCondition::ConcurrentOrders => tr!("Trigger: two orders at once"),
        ActivationCondition::UnusualOrder => tr!("Trigger: an unusual order"),
        ActivationCondition::Restart => tr!("Trigger: a restart"),
    }
}

fn activation(shop: &Shop, has_fault: bool) -> Caption {
    if shop.outage.is_some() {
        return (false, String::new());
    }
    let is_light = shop.service.inflow() <= shop.service.measured_kind().cleanup_per_second as f64;
    let label = match (shop.service.progress, shop.service.measured_kind().condition) {
        (FaultProgress::NoFault, _) if has_fault || shop.count(Visitor::Unserved) > 0 => "",
        (FaultProgress::NoFault, _) => tr!("has to be activated"),
        (FaultProgress::Fault, ActivationCondition::ManyOrders) if is_light => {
            tr!("is dormant at this load")
        }
        (FaultProgress::Fault, _) => tr!("is dormant"),
        (_, ActivationCondition::ManyOrders) => tr!("activated by the load"),
        (_, ActivationCondition::ConcurrentOrders) => tr!("activated by two orders"),
        (_, ActivationCondition::UnusualOrder) => tr!("activated by a rare order"),
        (_, ActivationCondition::Restart) => tr!("activated by a restart"),
    };
    (shop.service.progress > FaultProgress::Fault, label.into())
}

fn propagation(shop: &Shop, is_noticed: bool, is_revealed: bool) -> Caption {
    let (service, kind) = (&shop.service, shop.service.measured_kind());
    let growth = service.inflow() - kind.cleanup_per_second as f64;
    let has_forecast =
        is_revealed && growth > 0.0 && kind.condition == ActivationCondition::ManyOrders;
    let label = match service.progress {
        FaultProgress::Failure if is_noticed && shop.outage.is_none() => {
            let seconds =
                shop.failure_delay.map(|it| (it.us() + 500_000) / 1_000_000).filter(|it| *it > 0);
            return (
                true,
                seconds.map_or(tr!("reached the users").into(), |seconds| {
                    tr!("reached the users after {seconds} s")
                }),
            );
        }
        _ if shop.is_out_of_threads() => {
            return (true, tr!("the threads still wait for earlier orders").into());
        }
        _ if is_noticed || shop.outage.is_some() => String::new(),
        FaultProgress::Failure if shop.spare == Spare::TakesOver => {
            tr!("the second server keeps it from the users").into()
        }
        FaultProgress::Error if has_forecast => {
            let seconds = (kind.failure_threshold().saturating_sub(service.damage()) as f64
                / growth)
                .round()
                .max(1.0);
            tr!("reaches the limit in about {seconds} s")
        }
        _ => tr!("has to reach the users").into(),
    };
    (false, label)
}
