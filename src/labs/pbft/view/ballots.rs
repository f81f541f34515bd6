//! Draws the votes that a replica has received. Clicking a vote changes the lie that its sender tells from then on.

use faultline_picture::{
    Brush, ClickAction, Emblem, Glyph, Key, Paint, Rect, Sheet, Tone, bold, fill, palette, xy,
};
use faultline_sim::language::translate;
use faultline_sim::{Input, NodeId, tr, trn};

use super::{Facts, PHASES, ReplicaFacts, Role, Vote};
use crate::LAB;
use crate::protocol::lies::Lie;
use crate::protocol::message::Digest;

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

pub fn draw(sheet: &mut Sheet, card: Rect, replica: &ReplicaFacts, facts: &Facts) {
    let ((role, role_tone), equal, quorum) = (replica.label(), replica.equal_votes, facts.quorum);
    let line = (card.height() * 0.3).clamp(19.0, sheet.pick(46.0, 28.0, 28.0));
    let (margin, size) = sheet.pick((20.0, 20.0), (10.0, 13.0), (10.0, 13.0));
    let mut body =
        Rect { top: card.top + line, bottom: card.bottom - line * 0.16, ..card.inset(margin) };
    let has_footer = card.height() > sheet.pick(180.0, 70.0, 70.0);
    let tone = match equal {
        0 => Tone::Quiet,
        _ if equal < quorum => Tone::Doubt,
        _ if replica.has_diverged => Tone::Bad,
        _ if facts.is_outdated || !replica.has_executed => Tone::Quiet,
        _ => Tone::Good,
    };
    match replica.counts_votes() {
        true => sheet.card(card, if replica.has_diverged { Tone::Bad } else { Tone::Plain }),
        false => sheet.panel(card, Tone::Bad),
    }
    let (status, status_tone) = match has_footer || matches!(role_tone, Tone::Bad | Tone::Doubt) {
        true => (role.into(), role_tone),
        false => {
            // Translators: counts votes.
            (trn!(equal, "{equal} equal, {quorum} needed", "{equal} equal, {quorum} needed"), tone)
        }
    };
    let baseline = card.top + line * 0.74;
    sheet.text(xy(body.left, baseline), &LAB.node_name(replica.id), bold(size, Paint::Ink));
    sheet.text(xy(body.right, baseline), &status, bold(size, palette(status_tone).text).right());
    if !replica.counts_votes() {
        if replica.is_liar() && card.height() > sheet.pick(180.0, 100.0, 100.0) {
            let sent = Rect { bottom: body.at(0.0, 0.44).y, ..body };
            draw_sent_votes(sheet, sent, replica.id, facts);
            body.top = sent.bottom + 22.0;
        }
        return sheet.text_in(body, conduct(replica, facts), bold(size * 1.2, Paint::BadInk));
    }
    if has_footer {
        body.bottom = card.bottom - sheet.pick(96.0, line, line);
        draw_tally(
            sheet,
            Rect { top: body.bottom, bottom: card.bottom, ..body },
            replica,
            facts,
            tone,
        );
    }
    for (index, vote) in replica.votes.iter().enumerate() {
        let tile = body.cell(index, (replica.votes.len(), 1), sheet.pick(8.0, 3.0, 3.0));
        draw_vote(sheet, tile, replica.id, vote, facts);
        if has_footer && sheet.is_wide() {
            let label = if vote.voter == replica.id {
                tr!("own vote").into()
            } else {
                tr!("from {replica}", replica = vote.voter.number())
            };
            sheet.text(
                tile.at(0.5, 1.0).moved(0.0, 20.0),
                &label,
                sheet.note_style(Tone::Quiet).centred(),
            );
        }
    }
}

/// Draws the vote that each honest replica has received from a liar.
fn draw_sent_votes(sheet: &mut Sheet, area: Rect, liar: NodeId, facts: &Facts) {
    let receivers = facts.replicas.iter().filter(|it| it.counts_votes());
    for (index, receiver) in receivers.clone().enumerate() {
        let tile = area.cell(index, (receivers.clone().count(), 1), 8.0);
        draw_tile(sheet, tile, &receiver.votes[usize::from(liar.number()) - 1], facts);
        let at = tile.at(0.5, 1.0).moved(0.0, sheet.pick(20.0, 15.0, 15.0));
        sheet.text(
            at,
            &tr!("to {replica}", replica = receiver.id.number()),
            sheet.note_style(Tone::Quiet).centred(),
        );
    }
}

/// Describes what a faulty replica does instead of voting honestly.
fn conduct(replica: &ReplicaFacts, facts: &Facts) -> &'static str {
    let others = facts.replicas.iter().filter(|it| it.id != replica.id);
    let votes = others.flat_map(|it| &it.votes).filter(|it| it.voter == replica.id);
    let has_forged = votes.clone().any(|it| it.digest == Some(Digest::Forged));
    let mut digests = votes.clone().filter_map(|it| it.digest);
    let do_votes_differ = digests.next().is_some_and(|first| digests.any(|it| it != first));
    let is_lie_hidden = replica.has_lied && votes.clone().any(|it| it.digest.is_none());
    let was_honest = !do_votes_differ
        && votes.clone().any(|it| it.was_honest && (it.is_odd || replica.has_lied));
    match votes.filter_map(|it| it.lie).find(|it| *it != Lie::Truth) {
        _ if !replica.is_liar() && replica.id == facts.primary => tr!("Primary: proposes no more"),
        _ if !replica.is_liar() => tr!("Casts no more votes"),
        Some(lie) if was_honest && lie != Lie::Silence => tr!("This vote was honest"),
        Some(Lie::Forgery) if !has_forged && replica.has_lied => tr!("Has already lied"),
        Some(Lie::Forgery) if !has_forged => tr!("Will forge its next votes"),
        Some(Lie::Forgery) => tr!("Votes for made-up requests"),
        Some(Lie::ConflictingRequest | Lie::EchoVotes) if do_votes_differ => {
            tr!("Votes for both sides")
        }
        Some(Lie::ConflictingRequest | Lie::EchoVotes) if is_lie_hidden => tr!("Has already lied"),
        Some(Lie::ConflictingRequest | Lie::EchoVotes) => tr!("May vote for both sides"),
        Some(Lie::HighSequenceNumber) => tr!("Misnumbers its proposals"),
        Some(Lie::Silence) => tr!("Withholds votes"),
        Some(Lie::Truth) | None => tr!("Lies to clients"),
    }
}

fn draw_tally(sheet: &mut Sheet, area: Rect, replica: &ReplicaFacts, facts: &Facts, tone: Tone) {
    let (equal, quorum, paint) = (replica.equal_votes, facts.quorum, palette(tone).text);
    if !sheet.is_wide() {
        return sheet.text_in(
            area,
            &tr!("Equal votes: {equal}, needed: {quorum}"),
            bold(13.0, paint),
        );
    }
    sheet.text(area.offset(0.0, 77.0), &equal.to_string(), bold(52.0, paint));
    let is_done = replica.has_executed;
    let note = match facts.phase + 1 == PHASES.len() {
        true if !is_done && equal >= quorum => tr!("Not executed here").into(),
        true if facts.is_outdated => tr!("For an earlier request").into(),
        true if is_done => trn!(quorum, "{quorum} vote was needed", "{quorum} votes were needed"),
        _ => trn!(quorum, "A decision needs {quorum} vote", "A decision needs {quorum} votes"),
    };
    // Translators: follows a number.
    let title = trn!(equal, "matching vote", "equal votes");
    sheet.caption(area.offset(44.0, 54.0), &title, sheet.title_style(tone), (&note, Tone::Quiet));
    let style =
        sheet.title_style(if replica.has_diverged { Tone::Bad } else { Tone::Plain }).right();
    sheet.caption(
        area.offset(area.width(), 54.0),
        &replica.balance.to_string(),
        style,
        (tr!("of an account" => "Balance"), Tone::Quiet),
    );
}

fn draw_tile(sheet: &mut Sheet, tile: Rect, vote: &Vote, facts: &Facts) {
    let (brush, paint) = match vote.digest {
        None => (Brush::RESERVED, Paint::Soft),
        Some(_) if vote.is_odd => (fill(Paint::PaleBad).edge(Paint::Bad, 1.6), Paint::BadInk),
        Some(_) if vote.is_in_quorum => (fill(Paint::Blue), Paint::OnBlue),
        Some(_) => (fill(Paint::PaleBlue), Paint::Blue),
    };
    let side = tile.width().min(tile.height());
    sheet.rect(tile, side * 0.2, brush);
    match vote.digest {
        Some(Digest::Request(request)) => {
            let amount = request.amount;
            let has_newer_twin = facts.replicas.iter().flat_map(|it| &it.votes).any(|other| {
    matches!(other.digest, Some(Digest::Request(it)) if it.amount == amount && it.timestamp > request.timestamp)
});
            // Translators: the older of two requests that add the same amount.
            let amount = if has_newer_twin { tr!("old +{amount}") } else { format!("+{amount}") };
            let fits = sheet.text_width(&amount, bold(12.0, paint)) <= tile.width() + 2.0;
            sheet.text_in(tile, if fits { &amount } else { "+…" }, bold(side * 0.44, paint));
        }
        Some(Digest::Null) => sheet.text_in(tile, "0", bold(side * 0.44, paint)),
        Some(Digest::Forged) => {
            sheet.glyph(tile.centre(), side * 0.7, Glyph::Emblem(Emblem::Mask), Paint::Bad)
        }
        None => {}
    }
}

fn draw_vote(sheet: &mut Sheet, tile: Rect, receiver: NodeId, vote: &Vote, facts: &Facts) {
    let voter = vote.voter;
    let key = Key("vote", u64::from(receiver.number()) << 8 | u64::from(voter.number()));
    sheet.keyed(key, |sheet| draw_tile(sheet, tile, vote, facts));
    if let Some(next) = vote.lie.filter(|_| voter != receiver).map(Lie::next_keyword) {
        let label = LAB.with_node_names(&tr!(
            "Change what {voter} tells {receiver} to “{lie}”",
            lie = translate(next)
        ));
        sheet.control(
            key,
            tile,
            ClickAction::Do(Input::Fault(voter, format!("tell {receiver} {next}"))),
            &label,
        );
    }
}
