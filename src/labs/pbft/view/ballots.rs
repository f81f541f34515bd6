//! Draws the votes that a replica has received. Clicking a prepare vote changes the lie that its sender tells from then on.

use faultline_picture::boxes::{self, Place};
use faultline_picture::{
    Brush, ClickAction, Emblem, Glyph, Key, Paint, Rect, Sheet, Sign, Tone, fill, palette,
};
use faultline_sim::language::translate;
use faultline_sim::{Input, tr, trn};

use super::{Ballot, Facts, PHASES, ReplicaFacts, Role, Vote};
use crate::LAB;
use crate::protocol::lies::Lie;
use crate::protocol::message::Digest;

/// A narrower vote is too small to click. The replica's own actions offer the same lies.
const CONTROL_WIDTH_MIN: f64 = 30.0;

impl ReplicaFacts {
    pub(super) fn label(&self) -> (&'static str, Tone) {
        match self.role {
            Role::Down => (tr!("is down"), Tone::Bad),
            Role::Paused => (tr!("is paused"), Tone::Bad),
            Role::Liar => (tr!("Liar"), Tone::Bad),
            Role::LyingPrimary => (tr!("Lying primary"), Tone::Bad),
            _ if self.has_diverged => (tr!("history differs"), Tone::Bad),
            Role::ChangingView => (tr!("wants new primary"), Tone::Doubt),
            Role::JoiningView => (tr!("awaits new primary"), Tone::Doubt),
            Role::Behind => (tr!("has fallen behind"), Tone::Doubt),
            Role::Primary if self.is_behind => (tr!("has fallen behind"), Tone::Doubt),
            Role::Primary => (tr!("Primary"), Tone::Special),
            Role::OldPrimary => (tr!("Old primary"), Tone::Doubt),
            Role::Backup => (tr!("role of a replica" => "Backup"), Tone::Quiet),
        }
    }
}

/// Returns the boxes of a row: the replica's name, and one for each phase. On a phone, the name has a line of its own.
fn columns(sheet: &Sheet, row: Rect) -> (Rect, [Rect; 4]) {
    let inside = row.column_at(row.centre().x, row.width() - 1.5 * sheet.gap());
    let [name, phases] = if sheet.is_upright() {
        inside.rows([2, 3], 0.0)
    } else {
        inside.columns([sheet.pick(6, 8, 0), 25], 0.0)
    };

    (
        name,
        phases.columns(
            sheet.pick([4, 11, 11, 4], [4, 9, 9, 4], [5, 7, 7, 4]),
            sheet.pick(22.0, 8.0, 5.0),
        ),
    )
}

pub fn draw_phases(sheet: &mut Sheet, head: Rect, facts: &Facts) {
    let [pills, notes] = head.rows([6, 5], 0.0);
    let (_, phases) = columns(sheet, head);
    for (index, (name, column)) in PHASES.into_iter().zip(phases).enumerate() {
        let pill = pills.column_at(column.centre().x, column.width() + 3.0);
        let colours = palette(if index == facts.phase && !facts.is_outdated {
            Tone::Special
        } else {
            Tone::Quiet
        });

        sheet.rect(pill, 8.0, fill(colours.solid));
        sheet.write(
            pill,
            Place::Centre,
            &[boxes::label(translate(name), Tone::Plain).paint(colours.on_solid)],
        );
    }

    let quorum = facts.quorum;
    let rule = if facts.is_outdated && facts.phase + 1 == PHASES.len() {
        tr!("For an earlier request").into()
    } else {
        trn!(quorum, "Each round needs {quorum} vote", "Each round needs {quorum} equal votes")
    };

    sheet.write(
        Rect { left: phases[0].left, ..notes },
        Place::Centre,
        &[boxes::label(rule, Tone::Plain)],
    );
}

/// Names the columns of the table, so that a spotlight can point at one phase.
pub fn name_columns(sheet: &mut Sheet, table: Rect) {
    let (_, phases) = columns(sheet, table);
    for (name, column) in ["proposals", "prepare", "commit", "balances"].into_iter().zip(phases) {
        sheet.part(
            &[name],
            Rect { top: table.top + 6.0, bottom: table.bottom - 6.0, ..column },
            |_| {},
        );
    }
}

pub fn draw_row(sheet: &mut Sheet, card: Rect, replica: &ReplicaFacts, facts: &Facts) {
    let (role, tone) = replica.label();
    let (name, phases) = columns(sheet, card);
    if replica.counts_votes() {
        sheet.card(card, if replica.has_diverged { Tone::Bad } else { Tone::Plain })
    } else {
        sheet.panel(card, Tone::Bad)
    }

    let texts = [boxes::title(LAB.node_name(replica.id), Tone::Plain), boxes::note(role, tone)];
    sheet.write(name, Place::Left, &texts[sheet.pick(0, 1, 1)..]);
    let height = (phases[0].height() - sheet.gap()).min(sheet.pick(54.0, 30.0, 30.0));
    let [proposal, prepare, commit, reply] =
        phases.map(|it| Rect::from_centre_size(it.centre(), it.width(), height));
    if !replica.counts_votes() {
        sheet.write(
            if sheet.is_wide() { commit } else { proposal.union(&reply) },
            Place::Centre,
            &[boxes::title(conduct(replica, facts), Tone::Bad)],
        );
        return;
    }

    draw_tile(sheet, proposal, replica.proposal, Tone::Quiet, facts);
    for (round, area) in [prepare, commit].into_iter().enumerate() {
        draw_ballot(sheet, area, replica, round, facts);
    }

    let tone = match () {
        () if replica.has_diverged => Tone::Bad,
        () if replica.has_executed => Tone::Good,
        () => Tone::Quiet,
    };

    let caption =
        if replica.has_executed { tr!("of an account" => "Balance") } else { tr!("Old balance") };
    sheet.write(
        reply,
        Place::Centre,
        &[
            boxes::heading(replica.balance, tone),
            boxes::note(sheet.pick(caption, "", ""), Tone::Quiet),
        ],
    );
}

/// Describes what a faulty replica does instead of voting honestly.
fn conduct(replica: &ReplicaFacts, facts: &Facts) -> &'static str {
    let others = facts.replicas.iter().filter(|it| it.id != replica.id);
    let votes = others.flat_map(|it| &it.ballots[0].votes).filter(|it| it.voter == replica.id);
    match votes.filter_map(|it| it.lie).find(|it| *it != Lie::Truth) {
        _ if !replica.is_liar() && replica.id == facts.primary => tr!("Primary: proposes no more"),
        _ if !replica.is_liar() => tr!("Casts no more votes"),
        Some(Lie::Forgery) if !replica.has_lied => tr!("Will forge its next votes"),
        Some(Lie::Forgery) => tr!("Forges its votes"),
        Some(Lie::ConflictingRequest | Lie::EchoVotes) if replica.has_lied => {
            tr!("Votes for both sides")
        }
        Some(Lie::ConflictingRequest | Lie::EchoVotes) => tr!("May vote for both sides"),
        Some(Lie::HighSequenceNumber) => tr!("Misnumbers its proposals"),
        Some(Lie::Silence) => tr!("Withholds votes"),
        Some(Lie::Truth) | None => tr!("Lies to clients"),
    }
}

/// Draws a tile for each voter, and the number of equal votes.
fn draw_ballot(sheet: &mut Sheet, area: Rect, replica: &ReplicaFacts, round: usize, facts: &Facts) {
    let Ballot { votes, equal_votes } = &replica.ballots[round];
    let receiver = replica.id;
    let has_quorum = *equal_votes >= facts.quorum;
    let [tiles, count] = area.columns([7, 1], 2.0);
    let tone = match equal_votes {
        0 => Tone::Quiet,
        _ if has_quorum => Tone::Good,
        _ => Tone::Doubt,
    };

    sheet.write(count, Place::Centre, &[boxes::heading(equal_votes, tone)]);
    for (index, vote @ Vote { voter, .. }) in votes.iter().enumerate() {
        let tile = tiles.cell(index, (votes.len(), 1), sheet.pick(4.0, 2.0, 1.5));
        let key = Key(
            "vote",
            u64::from(u32::from_le_bytes([voter.number(), receiver.number(), round as u8, 0])),
        );

        let tone = match () {
            () if vote.is_odd => Tone::Bad,
            () if has_quorum => Tone::Special,
            () => Tone::Quiet,
        };
        sheet.keyed(key, |sheet| {
            draw_tile(sheet, tile, vote.digest, tone, facts);
            if vote.is_from_liar && vote.digest.is_some_and(|it| it != Digest::Forged) {
                sheet.sign(tile.at(0.5, 0.0), sheet.pick(24.0, 12.0, 12.0), Sign::Liar);
            }
        });

        let is_control = round == 0 && *voter != receiver && tile.width() >= CONTROL_WIDTH_MIN;
        if let Some(next) = vote.lie.filter(|_| is_control).map(Lie::next_keyword) {
            let label =
                tr!("Change what {voter} tells {receiver} to “{lie}”", lie = translate(next));
            let input = Input::Fault(*voter, format!("tell {receiver} {next}"));
            sheet.control(key, tile, ClickAction::Do(input), &LAB.with_node_names(&label));
        }
    }
}

fn draw_tile(sheet: &mut Sheet, tile: Rect, digest: Option<Digest>, tone: Tone, facts: &Facts) {
    let (brush, paint) = match tone {
        _ if digest.is_none() => (Brush::RESERVED, Paint::Soft),
        Tone::Bad => (fill(Paint::PaleBad).edge(Paint::Bad, 1.6), Paint::BadInk),
        Tone::Special => (fill(Paint::Blue), Paint::OnBlue),
        _ => (fill(Paint::PaleBlue), Paint::Blue),
    };

    let side = tile.width().min(tile.height());
    sheet.rect(tile, side * 0.2, brush);
    let text = match digest {
        Some(Digest::Request(request)) => {
            let amount = request.amount;
            let is_newer_twin = |other| {
                matches!(
                    other, Some(Digest::Request(it)) if it.amount == amount && it.timestamp > request.timestamp
                )
            };
            // Translators: the older of two requests that add the same amount.
            if facts.replicas.iter().any(|it| is_newer_twin(it.proposal)) {
                tr!("old +{amount}")
            } else {
                format!("+{amount}")
            }
        }
        Some(Digest::Null) => "0".into(),
        Some(Digest::Forged) => {
            return sheet.glyph(tile.centre(), side * 0.8, Glyph::Emblem(Emblem::Mask), Paint::Bad);
        }
        None => return,
    };

    let text = boxes::label(text, tone).paint(paint);
    // The amount alone decides, so that the longer label of an older request wraps instead of vanishing.
    if sheet.width_of(&boxes::label("+0", tone)) + sheet.gap() / 2.0 < tile.width() {
        sheet.write(tile.inset(sheet.gap() / 4.0), Place::Centre, &[text]);
    }
}
