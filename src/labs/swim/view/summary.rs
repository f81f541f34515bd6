//! Draws the caption, and the counts from unanswered pings to unusable nodes.

use faultline_picture::heartbeats::draw_users;
use faultline_picture::{Sheet, Tone, bold, palette, regular};
use faultline_sim::{tr, trn};

use super::areas::Areas;
use super::{Facts, Member};
use crate::LAB;
use crate::spec::trace::PingResult;

pub fn draw(sheet: &mut Sheet, facts: &Facts, areas: &Areas) {
    let (title, note, tone) = caption(facts);
    let style = sheet.title_style(tone).wrap(areas.caption.width());
    sheet.caption(areas.caption.at(0.0, 0.0), &title, style, (&note, Tone::Quiet));
    for (index, (count, label, tone)) in counts(sheet, facts).into_iter().enumerate() {
        let cell = areas.counts.cell(
            index,
            sheet.pick((1, 3), (1, 3), (3, 1)),
            sheet.pick(12.0, 6.0, 5.0),
        );

        let tone = if count > 0 { tone } else { Tone::Pending };
        let paint = palette(tone).text;
        sheet.panel(cell, tone);
        sheet.text(
            cell.at(0.5, sheet.pick(0.54, 0.46, 0.46)),
            &count.to_string(),
            bold(sheet.pick(44.0, 18.0, 18.0), paint).centred(),
        );

        sheet.text(
            cell.at(0.5, 0.85),
            label,
            regular(sheet.pick(16.0, 13.0, 13.0), paint).centred(),
        );
    }

    draw_users(sheet, areas.users, facts.service.clone());
}

/// Returns the members' opinions of the subject of the gossip, or else the progress of all probes.
fn counts(sheet: &Sheet, facts: &Facts) -> Vec<(usize, &'static str, Tone)> {
    if let Some(subject) = facts.spreading() {
        let others =
            facts.members.iter().filter(|it| it.is_running && it.node != subject.node).count();
        let alive = if subject.is_running { Tone::Good } else { Tone::Plain };
        return vec![
            (others - subject.suspected_by - subject.declared_by, tr!("“Alive”"), alive),
            (subject.suspected_by, tr!("“Suspect”"), Tone::Doubt),
            (subject.declared_by, tr!("“Failed”"), Tone::Seen),
        ];
    }

    let count = |test: fn(&&Member) -> bool| facts.members.iter().filter(test).count();
    let declared = (
        count(|it| it.declared_by > 0),
        sheet.pick(tr!("Declared failed by someone"), tr!("Declared failed"), tr!("“Failed”")),
        Tone::Seen,
    );

    if facts.is_all_to_all {
        return vec![declared];
    }

    // The indirect probe stays in the picture after its member has begun the next one.
    let has_earlier = facts.detour.as_ref().is_some_and(|it| {
        facts.members[super::index_of(it.prober)].ping != Some((it.target, PingResult::Unanswered))
    });
    let unanswered =
        count(|it| matches!(it.ping, Some((_, PingResult::Unanswered)))) + usize::from(has_earlier);
    vec![
        (
            unanswered,
            sheet.pick(tr!("Pings that are overdue now"), tr!("Timed out"), tr!("Timed out")),
            Tone::Bad,
        ),
        (
            count(|it| it.suspected_by > 0 && it.declared_by == 0),
            sheet.pick(tr!("Only suspected"), tr!("Suspected"), tr!("Suspected")),
            Tone::Doubt,
        ),
        declared,
    ]
}

fn caption(facts: &Facts) -> (String, String, Tone) {
    if let Some(subject) = facts.spreading() {
        let title = tr!("News of {name}", name = LAB.node_in_sentence(subject.node));
        return (title, tr!("What do the running members believe?").into(), Tone::Plain);
    }

    let Facts { period, load, .. } = *facts;
    let load = trn!(
        load,
        "Each has sent about {load} message per {period}.",
        "Each has sent about {load} messages per {period}."
    );
    if facts.is_all_to_all {
        return (tr!("Heartbeats to everyone").into(), load, Tone::Special);
    }
    let Some(detour) = &facts.detour else {
        return (tr!("Members ping each other").into(), load, Tone::Special);
    };

    let prober = LAB.node_name(detour.prober);
    let target = LAB.node_in_sentence(detour.target);
    let note = if detour.helpers.iter().any(|(_, has_answered)| *has_answered) {
        tr!("It asked others, and {target} answered.")
    } else {
        tr!("It asked others to ping {target}.")
    };
    (tr!("{prober} got no answer"), note, Tone::Doubt)
}
