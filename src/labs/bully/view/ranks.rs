//! Draws the members, with the leaders' arrows on one side and the last election on the other.

use faultline_kit::scene::SceneExt;
use faultline_picture::boxes::{self, Place};
use faultline_picture::{
    Brush, Emblem, Glyph, Key, Paint, Point, Rect, Sheet, Sign, Tone, palette, point_along, stroke,
    xywh, zigzag,
};
use faultline_sim::view::DeliveryOutcome;
use faultline_sim::{Condition, NodeId, tr, trn};

use super::{Facts, Layout, MemberFacts, State};

/// With more members, the arcs of an election would overlap, so only those of its lowest sender are drawn.
const MAX_MEMBERS_WITH_ALL_ARCS: usize = 6;

/// With more members, only the links of the selected one are drawn.
const MAX_MEMBERS_WITH_ALL_LINKS: usize = 8;

pub fn draw(sheet: &mut Sheet, layout: &Layout, facts: &Facts) {
    sheet.keyed(Key("leaders", 0), |sheet| draw_leader_count(sheet, facts));
    sheet.keyed(Key("legend", 0), |sheet| draw_legend(sheet, facts));
    sheet.keyed(Key("camps", 0), |sheet| draw_camps(sheet, layout, facts));
    sheet.keyed(Key("messages", 0), |sheet| draw_message_paths(sheet, layout));
    if facts.job.is_none() {
        sheet.keyed(Key("election", 0), |sheet| draw_election(sheet, layout, facts));
    }

    sheet.keyed(Key("cuts", 0), |sheet| draw_links(sheet, layout));
    sheet.keyed(Key("orders", 0), |sheet| draw_leader_arrows(sheet, layout, facts));
    sheet.part(&["nodes"], layout.members, |sheet| {
        for member in &facts.members {
            draw_member(sheet, layout, member, facts);
        }
    });
}

fn draw_leader_count(sheet: &mut Sheet, facts: &Facts) {
    let (title, tone) = match facts.leader_count() {
        0 => (tr!("No leader").into(), Tone::Bad),
        1 => (tr!("1 leader").into(), Tone::Special),
        count => (trn!(count, "{count} leader", "{count} leaders"), Tone::Bad),
    };

    let head = xywh(8.0, 7.0, sheet.area().width() - 12.0, sheet.pick(49.0, 26.0, 26.0));
    let count = sheet.write(head, Place::Left, &[boxes::figure(title, tone)]);
    if facts.leader_count() != 1 {
        let explains_count = facts.leader_count() > 1 && facts.job.is_none() && sheet.is_wide();
        let rule = if explains_count {
            tr!("Only the highest running node should lead")
        } else {
            tr!("There must be exactly one")
        };
        sheet.write(head.after(count, sheet.gap()), Place::Left, &[boxes::note(rule, Tone::Quiet)]);
    }
}

/// Explains the warning sign on a member. If no member has one, gives the cost of the election that is shown.
fn draw_legend(sheet: &mut Sheet, facts: &Facts) {
    let area = sheet.pick(
        xywh(1_000.0, 14.0, 368.0, 36.0),
        xywh(410.0, 10.0, 224.0, 20.0),
        xywh(28.0, 32.0, 324.0, 16.0),
    );
    let place = sheet.pick(Place::Right, Place::Right, Place::Left);

    if facts.members.iter().any(|it| it.is_failing) {
        let text = match facts.members.iter().rfind(|it| it.state == State::Leader) {
            Some(leader) => tr!("Running, but not led by {leader}", leader = leader.id),
            None => tr!("Running, but without a leader").into(),
        };
        let words = sheet.write(area, place, &[boxes::note(text, Tone::Bad)]);
        let size = sheet.pick(24.0, 14.0, 14.0);
        sheet.sign(words.at(0.0, 0.5).moved(-0.85 * size, 0.0), size, Sign::Alert);
    } else if let Some(count) = facts.message_count
        && !facts.is_electing
        && !facts.asked.is_empty()
        && facts.job.is_none()
    {
        let text =
            trn!(count, "The election took {count} message", "The election took {count} messages");
        sheet.write(area, place, &[boxes::note(text, Tone::Plain)]);
    }
}

/// Returns the tone of a leader and its followers: blue for the highest acting leader, and orange for a rival.
fn camp_tone(facts: &Facts, leader: NodeId) -> Tone {
    let acting = facts.members.iter().rev().filter(|it| it.state == State::Leader);
    match acting.map(|it| it.id).position(|id| id == leader) {
        Some(0) => Tone::Special,
        Some(_) => Tone::Bad,
        None => Tone::Doubt,
    }
}

/// Tints neighbours that follow the same leader, and draws a rift between neighbours that a partition separates.
fn draw_camps(sheet: &mut Sheet, layout: &Layout, facts: &Facts) {
    let members =
        layout.order.iter().filter_map(|(id, _)| facts.members.iter().find(|it| it.id == *id));
    for camp in members.into_iter().collect::<Vec<_>>().chunk_by(|a, b| a.camp == b.camp) {
        let area = layout.cell(camp[0].id).union(&layout.cell(camp[camp.len() - 1].id));
        sheet.panel(area.inset(1.0), camp[0].camp.map_or(Tone::Quiet, |it| camp_tone(facts, it)));
    }

    let ids: Vec<_> = layout.order.iter().map(|it| it.0).collect();
    for (index, pair) in layout.order.windows(2).enumerate() {
        if pair[0].1.zip(pair[1].1).is_some_and(|(one, other)| one != other) {
            sheet.record_rift(&ids[..=index], &ids[index + 1..]);
            let cell = layout.cell(ids[index]);
            let ends = if sheet.is_upright() {
                [cell.at(0.0, 0.0), cell.at(1.0, 0.0)]
            } else {
                [cell.at(1.0, 0.0), cell.at(1.0, 1.0)]
            };

            let width = sheet.pick(7.0, 3.0, 3.0);
            let rift = zigzag(layout.across(ends[0], -3.0 * width), ends[1], width);
            let area =
                Rect::around(rift[0], 2.0 * width).union(&Rect::around(ends[1], 2.0 * width));
            sheet.crack_target(area);
            sheet.part(&["partition"], area, |sheet| {
                sheet.path(&rift, stroke(Paint::Ground, width * 3.0));
                sheet.path(&rift, stroke(Paint::Bad, width * 0.7));
            });

            let [lower, higher] = [pair[0].0, pair[1].0];
            if !sheet.scene().is_severed(lower, higher) {
                draw_crossing(sheet, ends, !sheet.scene().is_cut(lower, higher));
            }

            if sheet.is_wide() {
                write_above(sheet, rift[0], boxes::label(tr!("Network split"), Tone::Bad));
            }
        }
    }
}

/// Draws the arrow of a one-way split across its rift. It points to the later places if it `is_forward`.
fn draw_crossing(sheet: &mut Sheet, [start, end]: [Point; 2], is_forward: bool) {
    let reach = sheet.pick(34.0, 18.0, 14.0) * if is_forward { 1.0 } else { -1.0 };
    let (x, y) = if sheet.is_upright() { (0.0, -reach) } else { (reach, 0.0) };
    let middle = start.towards(end, sheet.pick(0.4, 0.4, 0.94));
    let way = [middle.moved(-x, -y), middle.moved(x, y)];
    sheet.keyed(Key("one way", 0), |sheet| {
        sheet.arrow(&way, stroke(Paint::Good, sheet.pick(5.0, 3.0, 3.0)));
    });
}

/// Gives each message between members a path. Across a partition, only an ELECTION that is being lost has one.
fn draw_message_paths(sheet: &mut Sheet, layout: &Layout) {
    let scene = sheet.scene();
    let mut drawn = Vec::new();
    for (message, fate) in scene.messages.iter().map(|it| (&it.message, it.fate)) {
        let ends @ (from, to) = (message.from, message.to);
        let is_election = message.kind == "ELECTION";
        let is_lost_election = is_election && fate == DeliveryOutcome::Cut;
        let is_stopped = !is_lost_election && scene.is_cut(from, to) && scene.is_cut(to, from);
        if from.is_member() && to.is_member() && !is_stopped && !drawn.contains(&ends) {
            drawn.push(ends);
            let path = if is_election {
                layout.election_arc(from, to)
            } else {
                layout.leader_arc(from, to)
            };
            sheet.one_way_link(ends, &path, stroke(Paint::Wire, 1.2));
        }
    }
}

/// Draws the links that no rift shows, so that they can be cut and healed.
fn draw_links(sheet: &mut Sheet, layout: &Layout) {
    for (index, &(one, side)) in layout.order.iter().enumerate() {
        for &(other, _) in layout.order[..index].iter().filter(|it| it.1 == side) {
            let is_cut = sheet.scene().is_cut(one, other) || sheet.scene().is_cut(other, one);
            let is_running = [one, other].iter().all(|id| sheet.condition(*id) != Condition::Down);
            let has_room = layout.count <= MAX_MEMBERS_WITH_ALL_LINKS
                || sheet.selected_node().is_some_and(|id| id == one || id == other);

            if is_cut || is_running && has_room {
                let path = layout.leader_arc(one, other);
                sheet.path(&path, if is_cut { Brush::RESERVED } else { stroke(Paint::Wire, 1.0) });
                sheet.cut_mark((one, other), &path);
            }
        }
    }
}

fn draw_election(sheet: &mut Sheet, layout: &Layout, facts: &Facts) {
    let Some(lowest) = facts.asked.iter().map(|(from, ..)| *from).min() else { return };
    let (tone, paint) = if facts.is_electing {
        (Tone::Doubt, Paint::DoubtLine)
    } else {
        (Tone::Quiet, Paint::Wire)
    };

    let shows_all = layout.count <= MAX_MEMBERS_WITH_ALL_ARCS;
    for &(from, to, was_reachable) in facts.asked.iter().filter(|it| shows_all || it.0 == lowest) {
        let path = layout.election_arc(from, to);
        let brush = stroke(paint, sheet.pick(2.2, 1.5, 1.5));
        sheet.link_target((from, to), &path);
        if was_reachable {
            sheet.arrow(&path, brush);
        } else if sheet.condition(to) == Condition::Paused && !sheet.scene().is_cut(from, to) {
            sheet.path(&path, brush.dashed());
        } else {
            sheet.path(&path, brush.dashed());
            sheet.glyph(
                point_along(&path, 0.7).0,
                sheet.pick(24.0, 15.0, 15.0),
                Glyph::Cross,
                Paint::Bad,
            );
        }
    }

    let has_won_unheard = |it: &&MemberFacts| {
        let mut asked = facts.asked.iter().filter(|(from, ..)| *from == it.id).peekable();
        it.camp == Some(it.id)
            && asked.peek().is_some()
            && asked.all(|(_, to, reached)| !reached && sheet.condition(*to) != Condition::Paused)
    };

    let mut winners = facts.members.iter().filter(has_won_unheard);
    let text = match winners.next().filter(|_| winners.next().is_none()) {
        _ if facts.is_electing => tr!("Election: each candidate asks “Anyone higher?”").into(),
        Some(winner) => {
            tr!("Last election: {winner} reached no higher node, and won", winner = winner.id)
        }
        None => tr!("Last election: candidates asked “Anyone higher?”").into(),
    };

    sheet.write(sheet.area().inset(6.0), Place::Bottom, &[boxes::label(text, tone)]);
}

fn draw_leader_arrows(sheet: &mut Sheet, layout: &Layout, facts: &Facts) {
    for member in &facts.members {
        let (State::Follows(leader) | State::CutOffFrom(leader) | State::StillFollows(leader)) =
            member.state
        else {
            continue;
        };

        let path = layout.leader_arc(leader, member.id);
        let colours = palette(camp_tone(facts, leader));
        if member.camp.is_none() {
            sheet.link((leader, member.id), &path, Brush::RESERVED);
            continue;
        }

        let brush = stroke(colours.line, sheet.pick(3.0, 2.0, 2.0));
        let (tip, direction) = point_along(&path, 1.0);
        sheet.link((leader, member.id), &path, brush);
        sheet.chevron(tip, direction, brush);

        // The label is above the leader's outermost arc, where no message of that leader passes.
        if !sheet.is_upright()
            && facts.members.iter().find(|it| it.camp == member.camp) == Some(member)
        {
            let may_lead = !facts
                .members
                .iter()
                .any(|it| it.id == leader && it.state == State::WithoutMajority);
            let claim =
                if may_lead { tr!("{leader}: “I lead”") } else { tr!("{leader}: “I won”") };
            write_above(
                sheet,
                point_along(&path, 0.5).0,
                boxes::label(claim, camp_tone(facts, leader)),
            );
        }
    }
}

fn write_above(sheet: &mut Sheet, at: Point, text: boxes::Text) {
    let area = Rect::from_centre_size(at, 200.0, 2.0 * sheet.gap()).above(2.0 * sheet.gap());
    sheet.write_if_free(area, Place::Bottom, &[text]);
}

pub fn caption(member: &MemberFacts, facts: &Facts) -> (&'static str, String, Tone) {
    let majority = facts.members.len() / 2 + 1;
    let support =
        // Translators: counts the nodes that support a leader.
        member.support.map(|count| tr!("has {count}, needs {majority}")).unwrap_or_default();
    match member.state {
        State::Down => (tr!("Down"), String::new(), Tone::Bad),
        State::Paused => (tr!("Paused"), String::new(), Tone::Bad),
        State::Leader => (tr!("Leader"), support, camp_tone(facts, member.id)),
        State::WithoutMajority => (tr!("Elected"), support, Tone::Doubt),
        State::Candidate => (tr!("Candidate"), tr!("in an election").into(), Tone::Doubt),
        State::Outranked(higher) => (tr!("Gave way"), tr!("{higher} answered"), Tone::Doubt),
        State::Stuck => (tr!("Candidate"), tr!("sends nothing").into(), Tone::Bad),
        State::Follows(leader) => (tr!("Follower"), tr!("follows {leader}"), Tone::Plain),
        State::CutOffFrom(leader) => (tr!("Follower"), tr!("cut link with {leader}"), Tone::Bad),
        State::StillFollows(leader) => (tr!("Follower"), tr!("still follows {leader}"), Tone::Bad),
        State::Leaderless => (tr!("No leader"), String::new(), Tone::Bad),
    }
}

/// Returns what a member's messages in an election say while they travel. Crowded messages have no labels of their own.
fn speech(sheet: &Sheet, member: &MemberFacts) -> Option<&'static str> {
    let sends = |kind| {
        sheet
            .scene()
            .messages
            .iter()
            .any(|it| it.message.from == member.id && it.message.kind == kind)
    };

    match member.state {
        State::Candidate if sends("OK") => Some(tr!("“I am higher”")),
        State::Candidate if sends("ELECTION") => Some(tr!("“Anyone higher?”")),
        State::Leader if sends("COORDINATOR") => Some(tr!("“I lead now”")),
        _ => None,
    }
}

fn draw_member(sheet: &mut Sheet, layout: &Layout, member: &MemberFacts, facts: &Facts) {
    let id = member.id;
    let (title, note, tone) = caption(member, facts);
    let note = speech(sheet, member).map_or(note, String::from);
    let (centre, radius) = layout.disc(id);
    let area = layout.caption(id);

    let is_leader = member.state == State::Leader;
    sheet.node(id, Rect::around(centre, radius), |sheet| {
        let holds_crown = is_leader && radius > 21.0;
        let name = id.to_string();
        sheet.process(
            centre,
            radius,
            if is_leader || tone == Tone::Doubt { tone } else { Tone::Plain },
            if holds_crown { "" } else { &name },
        );

        if holds_crown {
            sheet.glyph(
                centre.moved(0.0, -0.38 * radius),
                radius * 0.62,
                Glyph::Emblem(Emblem::Crown),
                Paint::OnBlue,
            );
            let [_, lower] = Rect::around(centre, 0.6 * radius).rows([1, 1], 0.0);
            sheet.write(lower, Place::Centre, &[boxes::figure(&name, tone).paint(Paint::OnBlue)]);
        } else if is_leader {
            let at = centre.moved(0.0, -radius - 5.0);
            sheet.glyph(at, 17.0, Glyph::Emblem(Emblem::Crown), palette(tone).line);
        }

        let title = if member.state == State::Down { tr!("{id} down") } else { title.into() };
        let texts = [
            boxes::title(title, tone),
            boxes::note(&note, if tone == Tone::Plain { Tone::Quiet } else { tone }),
        ];

        let fits = sheet.width_of(&texts[1]) <= area.width() - 8.0;
        sheet.write(
            area.inset(2.0),
            sheet.pick(Place::Top, Place::Top, Place::Centre),
            &texts[..=usize::from(fits)],
        );

        let is_suspected = facts.job.is_some() && !sheet.scene().suspected_by(id).is_empty();
        if member.is_failing || is_suspected {
            let sign = if member.is_failing { Sign::Alert } else { Sign::Seen };
            sheet.sign(
                centre.moved(radius * 0.8, -radius * 0.75),
                sheet.pick(28.0, 16.0, 16.0),
                sign,
            );
        }
    });
}
