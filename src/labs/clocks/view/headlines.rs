//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, Condition, Input, NodeId, RequestLog, World, claim};

use crate::protocol::config::Order;
use crate::protocol::node::Phone;
use crate::protocol::post::{PHONES, Post, phone_id};
use crate::spec::history::Fate;
use crate::spec::{ClocksSpec, has_same_screens, is_down, store};

pub fn phones_where(test: impl Fn(usize) -> bool) -> Vec<NodeId> {
    (0..PHONES).filter(|phone| test(*phone)).map(phone_id).collect()
}

pub fn claims(spec: &ClocksSpec, world: &World<Phone>, requests: &RequestLog) -> Vec<Claim> {
    let config = world.config();
    let alone = phones_where(|it| spec.mistakes[it].is_some_and(|it| it.question.is_none()));
    let inverted = phones_where(|it| spec.mistakes[it].is_some_and(|it| it.question.is_some()));
    let holder = (0..PHONES)
        .rfind(|it| config.causal && !is_down(world, *it) && !store(world, *it).held.is_empty());
    let overdue = phones_where(|it| spec.expectations[it].is_overdue(world.now()));
    let is_complete = spec.readers.iter().all(|it| it.shown_at.len() == spec.history.posts.len());
    let are_all_up = world.nodes().all(|(_, condition, _)| condition == Condition::Up);
    let late = phones_where(|it| spec.is_waiting(it, world));
    let disordered = phones_where(|it| spec.is_disordered[it]);

    // A cut link explains missing posts just as well.
    let is_cut = |to| (0..PHONES).any(|from| world.is_cut(phone_id(from), phone_id(to)));
    let behind = phones_where(|it| spec.has_missed_posts(it, world) && !is_cut(it));
    let missed = phones_where(|it| spec.has_missed_posts(it, world));
    let claim = match holder {
        _ if !inverted.is_empty() && config.order == Order::Arrival => {
            claim!(overtaken, phones = inverted)
        }
        _ if !inverted.is_empty() => claim!(sorted_wrongly, screens = inverted.len()),
        _ if !alone.is_empty() => claim!(answer_alone, phones = alone),
        Some(phone) if lacks_question_of_held_answer(world, phone) => {
            claim!(answer_held, phone = phone_id(phone))
        }
        Some(phone) => claim!(post_held, phone = phone_id(phone)),
        None if !overdue.is_empty() && missed.iter().all(|it| overdue.contains(it)) => {
            claim!(post_missing, phones = overdue)
        }
        None if !disordered.is_empty()
            && config.order == Order::Arrival
            && !requests.service().failed
            && !spec.has_misled =>
        {
            claim!(arrived_late, phones = disordered)
        }
        None if !behind.is_empty() && behind == late && !requests.service().failed => {
            claim!(not_caught_up, phones = behind)
        }
        None if !requests.service().failed
            && let Some(claim) = slow_link_claim(spec, world) =>
        {
            claim
        }
        None if requests.service().failed || !are_all_up || !spec.has_questions_first(world) => {
            return Vec::new();
        }
        None if spec.history.posts.is_empty() => claim!(quiet),
        None if is_complete && spec.has_misled => claim!(in_order_again),
        None if is_complete
            // A shifted clock would be taken for the cause.
            && world.living().all(|(_, phone)| phone.shift.0 == 0)
            && !has_same_screens(world)
            && super::is_difference_visible(world) =>
        {
            claim!(screens_differ)
        }
        None if !late.is_empty() => claim!(post_delayed, phones = late),
        None => claim!(chatting),
    };
    vec![claim]
}

/// Names a slow link that delays an awaited post.
fn slow_link_claim(spec: &ClocksSpec, world: &World<Phone>) -> Option<Claim> {
    spec.history.visible_trips(world).filter(|it| it.fate == Fate::Travelling).find_map(|trip| {
        let from = phone_id(trip.from);
        let to = phone_id(trip.to);
        let changes = |it: &Input| matches!(it, Input::Link(a, b, _) if (*a, *b) == (from, to));
        let fault = world.ledger().faults_from(changes).find(|it| it.present)?.id;
        (world.reaches(from, to)
            && spec.is_waiting(trip.to, world)
            && world.now().since(trip.sent_at) > world.config().latency
            && spec.expectations[trip.to].awaits(trip.post))
        .then(|| claim!(post_in_transit, from, to, fault))
    })
}

pub fn lacks_question_of_held_answer(world: &World<Phone>, phone: usize) -> bool {
    let store = store(world, phone);
    let is_known = |answer: &Post| {
        store.held.iter().chain(store.shown.iter().rev()).any(|it| answer.answers(it))
    };
    store.held.first().is_some_and(|post| post.is_answer() && !is_known(post))
}
