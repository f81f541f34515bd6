//! The labels that name the leak, the tank and the people as fault, error and failure.
//!
//! They do not light up: the timeline's lamps show what is true.

use faultline_picture::{Paint, Rect, Sheet, bold, regular};
use faultline_sim::language::translate;
use faultline_sim::tr;

use super::areas::Areas;
use super::tank::Gauge;
use super::{FaultProgress, ServiceView};

pub fn draw(sheet: &mut Sheet, areas: &Areas, service: &ServiceView) {
    let [fault, error, failure] = areas.terms;
    sheet.part(&["fault"], fault, |sheet| {
        let note = fault_note(sheet, service);
        draw_term(sheet, fault, tr!("Fault"), &note);
    });

    // On a phone, the tank carries the error's label.
    if !sheet.is_upright() {
        sheet.part(&["error"], error, |sheet| {
            draw_term(sheet, error, tr!("Error"), error_note(service));
        });
    }

    sheet.part(&["failure"], failure, |sheet| {
        draw_term(sheet, failure, tr!("Failure"), tr!("A wrong answer, or none"));
    });
}

/// Draws a term with its note below it, or beside it in a low area.
fn draw_term(sheet: &mut Sheet, area: Rect, term: &str, note: &str) {
    let baseline = sheet.pick(24.0, 16.0, 18.0);
    let title = sheet.text(
        area.offset(0.0, baseline),
        term,
        bold(sheet.pick(24.0, 17.0, 17.0), Paint::Ink),
    );

    let at = if area.height() < 2.0 * baseline {
        area.offset(title.width() + 8.0, baseline)
    } else {
        area.offset(0.0, baseline + sheet.pick(25.0, 18.0, 20.0))
    };
    sheet.text(at, note, regular(sheet.pick(17.0, 13.0, 13.5), Paint::Soft));
}

fn fault_note(sheet: &Sheet, service: &ServiceView) -> String {
    let Some(defect) = service.defect else {
        return tr!("A defect in the system").into();
    };

    let title = translate(defect.fault.kind().title);
    let (full, short) = if defect.is_fixed {
        (tr!("{title}, fixed"), tr!("repaired" => "Fixed"))
    } else if defect.is_active {
        (title.into(), title)
    } else {
        (tr!("{title}, dormant"), title)
    };
    let fits = sheet.is_wide() || sheet.text_width(&full, regular(13.5, Paint::Ink)) < 154.0;
    if fits { full } else { short.into() }
}

fn error_note(service: &ServiceView) -> &'static str {
    let damage = Gauge::of(service).error;
    if service.progress >= FaultProgress::Error && !damage.is_empty() {
        damage
    } else {
        tr!("A wrong state inside")
    }
}
