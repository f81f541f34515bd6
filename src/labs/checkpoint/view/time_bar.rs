//! Draws the worker's recent time as a bar: work that was kept or lost, saving and restarting.

use faultline_kit::detection::stage::brief;
use faultline_picture::{Brush, Paint, Rect, Sheet, Sign, Tone, bold, fill, xy};
use faultline_sim::{Span, tr};

use super::Facts;
use crate::spec::history::{Activity, Phase};

const FLAG: &str = "M-1.5 0V-34H24l-6 8 6 8H1.5V0z";

pub fn draw(sheet: &mut Sheet, facts: &Facts, bar: Rect) {
    let mut phases: Vec<&Phase> = facts.finished_phases.iter().chain([&facts.phase]).collect();
    phases.dedup_by(|next, phase| next.activity.is_down() && phase.activity.is_down());
    let start = phases[0].from;
    let now = sheet.scene().time;
    let total = now.since(start).us().max(1) as f64;
    let x_of = |phase: &Phase| bar.at(phase.from.since(start).us() as f64 / total, 0.0).x;
    let (size, icon) = sheet.pick((17.0, 30.0), (13.0, 19.0), (13.0, 19.0));
    let marker_size = sheet.pick(16.0, 13.0, 13.0);
    let baseline = bar.top - icon / 2.0;

    let title = match facts.useful_percent.filter(|_| sheet.is_revealed()) {
        Some(percent) => tr!("Useful time in the whole run: {percent} %"),
        None if start.0 > 0 => tr!("The last {time}", time = brief(now.since(start))),
        None => tr!("Where the time went").into(),
    };

    let title = sheet.text(xy(bar.left, baseline), &title, sheet.title_style(Tone::Plain));
    // Markers are placed from right to left, so that the newest ones get the room.
    let mut until = now;
    let mut right = bar.right + 2.0;
    let mut free_until = bar.right;
    for (index, phase) in phases.iter().enumerate().rev() {
        let left = x_of(phase);
        let area = Rect { left, right: (right - 2.0).max(left + 1.0), ..bar };
        let (brush, ink, labels) = appearance(facts, phase, until.since(phase.from));
        sheet.rect(area, icon / 4.0, brush);

        let style = bold(size, ink);
        if let Some(label) =
            labels.iter().find(|it| sheet.text_width(it, style) + 8.0 < area.width())
        {
            sheet.text_in(area, label, style);
        }

        until = phase.from;
        right = left;
        let is_crash = phase.activity.is_down() && index > 0;
        let at = xy(left.min(bar.right - icon), baseline - icon * 0.2);
        if !(is_crash || phase.follows_checkpoint)
            || at.x < title.right + icon
            || at.x + icon > free_until
        {
            continue;
        }

        let (label, style) = if is_crash {
            sheet.sign(at, icon, Sign::Fault);
            (tr!("noun on a timeline" => "Crash"), bold(marker_size, Paint::BadInk))
        } else {
            sheet.icon(FLAG, xy(at.x - 1.0, bar.top), icon / 30.0, fill(Paint::Ink));
            (tr!("Checkpoint"), bold(marker_size, Paint::Ink))
        };

        let width = sheet.text_width(label, style) + icon;
        let before = left - x_of(phases[index.saturating_sub(1)]).max(title.right);
        if is_crash && before > width + 5.0 * icon {
            sheet.text(xy(at.x - icon * 0.8, baseline), label, style.right());
        } else if at.x + width < free_until {
            sheet.text(xy(at.x + icon, baseline), label, style);
        }
        free_until = at.x - icon / 2.0;
    }

    if bar.right - free_until < 1.0 || bar.right - x_of(&facts.phase) > 4.0 * icon {
        sheet.text_if_free(
            xy(bar.right - 2.0, baseline),
            tr!("Now"),
            bold(marker_size, Paint::Ink).right(),
        );
    }
}

/// Returns the colours of a phase, and a long and a short label.
fn appearance(facts: &Facts, phase: &Phase, duration: Span) -> (Brush, Paint, [String; 2]) {
    let time = brief(duration);
    let is_saved = phase.last_piece <= facts.saved;
    let (paint, ink, long, short) = match phase.activity {
        Activity::Saving => (Paint::Ink, Paint::Ground, tr!("{time} of saving"), tr!("Saving")),
        Activity::Paused => (Paint::Wire, Paint::Ink, tr!("Paused for {time}"), tr!("Paused")),
        Activity::Restarting | Activity::Unpowered => {
            (Paint::Wire, Paint::Ink, tr!("Down for {time}"), tr!("noun on a timeline" => "Down"))
        }
        _ if phase.is_lost || facts.phase.activity.is_down() && !is_saved => {
            let brush = fill(Paint::PaleBad).edge(Paint::Bad, 1.3).dashed();
            return (brush, Paint::BadInk, [tr!("{time} of work, lost"), tr!("Lost").into()]);
        }
        _ if is_saved => (Paint::Blue, Paint::OnBlue, tr!("{time} of work, kept"), tr!("Kept")),
        Activity::Repeating => {
            (Paint::Doubt, Paint::OnBright, tr!("{time} of repeated work"), tr!("Repeating"))
        }
        Activity::Working => {
            (Paint::Doubt, Paint::OnBright, tr!("{time} of work, not saved yet"), tr!("Unsaved"))
        }
    };

    (fill(paint), ink, [long, short.into()])
}
