mod bars;

use super::*;
use crate::rng::{Purpose, Rng};

/// An event in the history of one key.
#[derive(Clone, Copy, Debug)]
enum Event {
    Invoke(u8, RegisterOp),
    Respond(u8, Answer),
    Abandon(u8),
}

use Answer::{Done, Swapped, Value};
use Event::{Abandon, Invoke, Respond};
use RegisterOp::{Cas, Get, Put};

/// Replays a history of the key `x`. Each client has at most one pending operation.
fn replay_history(events: &[Event]) -> (Store<char>, Result<(), String>) {
    let mut store = Store::default();
    let mut numbers = [0; 256];

    for event in events {
        let outcome = match *event {
            Invoke(client, act) => {
                numbers[usize::from(client)] += 1;
                store.invoke(current_op_id(client, &numbers), 'x', act);
                Ok(())
            }
            Respond(client, answer) => store.respond(current_op_id(client, &numbers), 'x', answer),
            Abandon(client) => {
                store.abandon(current_op_id(client, &numbers), 'x');
                Ok(())
            }
        };

        if outcome.is_err() {
            return (store, outcome.map_err(|why| why.to_string()));
        }
    }
    (store, Ok(()))
}

fn current_op_id(client: u8, numbers: &[u64; 256]) -> OpId {
    OpId { client: NodeId::client(client), number: numbers[usize::from(client)] }
}

#[track_caller]
fn assert_linearizable(events: &[Event]) {
    let (store, outcome) = replay_history(events);
    assert_eq!(outcome, Ok(()));
    assert_eq!(store.verdict(&'x'), Verdict::Explained);
}

#[track_caller]
fn expect_violation(events: &[Event]) -> String {
    let (store, outcome) = replay_history(events);
    assert_eq!(store.verdict(&'x'), Verdict::Broken);
    outcome.unwrap_err()
}

fn completed_put(client: u8, value: u64) -> [Event; 2] {
    [Invoke(client, Put(value)), Respond(client, Done)]
}

fn completed_get(client: u8, value: u64) -> [Event; 2] {
    [Invoke(client, Get), Respond(client, Value(Some(value)))]
}

#[test]
fn a_sequential_history_is_linearizable() {
    assert_linearizable(
        &[completed_put(1, 1), completed_get(2, 1), completed_put(2, 2), completed_get(1, 2)]
            .concat(),
    );
}

#[test]
fn read_during_a_write_may_return_the_old_or_new_value() {
    for seen in [1, 2] {
        let read = [Invoke(1, Put(2)), Invoke(2, Get), Respond(2, Value(Some(seen)))];
        assert_linearizable(&[&completed_put(1, 1)[..], &read, &[Respond(1, Done)]].concat());
    }
}

#[test]
fn a_read_that_spans_a_write_may_return_the_old_value() {
    let events = [Invoke(2, Get), Respond(2, Value(Some(1)))];
    assert_linearizable(
        &[&completed_put(1, 1)[..], &events[..1], &completed_put(1, 2), &events[1..]].concat(),
    );
}

#[test]
fn a_stale_read_is_reported() {
    let why =
        expect_violation(&[completed_put(1, 1), completed_put(1, 2), completed_get(2, 1)].concat());
    assert_eq!(
        why,
        "no order of the operations on x explains that c2's get answered 1: it could only answer 2"
    );
}

#[test]
fn a_lost_write_is_reported() {
    expect_violation(&[completed_put(1, 1), [Invoke(2, Get), Respond(2, Value(None))]].concat());
}

#[test]
fn two_successful_cas_operations_expecting_the_same_value_violate_linearizability() {
    let swap = |client, new| [Invoke(client, Cas { expected: Some(1), new })];
    let won = |client| [Respond(client, Swapped(true))];
    let asked = [&completed_put(1, 1)[..], &swap(1, 2), &swap(2, 3)].concat();
    assert_linearizable(&[&asked[..], &won(1), &[Respond(2, Swapped(false))]].concat());
    let why = expect_violation(&[&asked[..], &won(1), &won(2)].concat());
    assert!(
        why.contains("c2's cas 1 3 answered swapped: it could only answer not swapped"),
        "{why}"
    );
}

#[test]
fn reading_the_new_value_then_the_old_value_violates_linearizability() {
    let begin = [completed_put(1, 1).to_vec(), vec![Invoke(1, Put(2))]].concat();
    assert_linearizable(
        &[&begin[..], &completed_get(2, 1), &completed_get(3, 2), &completed_get(2, 2)].concat(),
    );
    expect_violation(&[&begin[..], &completed_get(2, 2), &completed_get(3, 1)].concat());
}

#[test]
fn reads_must_observe_concurrent_writes_in_the_same_order() {
    let writes = [Invoke(1, Put(1)), Invoke(2, Put(2))];
    assert_linearizable(&[&writes[..], &completed_get(3, 1), &completed_get(4, 2)].concat());
    expect_violation(
        &[&writes[..], &completed_get(3, 1), &completed_get(4, 2), &completed_get(3, 1)].concat(),
    );
}

#[test]
fn abandoned_write_may_take_effect_later_but_at_most_once() {
    let begin = [&completed_put(1, 1)[..], &[Invoke(2, Put(2)), Abandon(2)]].concat();
    assert_linearizable(
        &[
            &begin[..],
            &completed_get(1, 1),
            &completed_put(1, 3),
            &completed_get(1, 3),
            &completed_get(1, 2),
        ]
        .concat(),
    );

    assert_linearizable(
        &[
            &begin[..],
            &completed_get(1, 1),
            &completed_put(1, 3),
            &completed_get(1, 3),
            &completed_get(1, 3),
        ]
        .concat(),
    );

    expect_violation(
        &[&begin[..], &completed_get(1, 2), &completed_put(1, 3), &completed_get(1, 2)].concat(),
    );
}

#[test]
fn abandoned_read_does_not_affect_linearizability() {
    let history = [
        &completed_put(1, 1)[..],
        &[Invoke(2, Get), Abandon(2)],
        &completed_put(1, 2),
        &completed_get(2, 2),
    ]
    .concat();

    assert_linearizable(&history);
    let (store, _) = replay_history(&history);
    assert_eq!(store.histories[0].1.width(), (0, 1));
}

#[test]
fn keys_are_checked_independently() {
    let mut store = Store::default();
    let op = |number| OpId { client: NodeId::client(1), number };
    store.invoke(op(1), 'x', Put(1));
    store.respond(op(1), 'x', Done).unwrap();
    store.invoke(op(2), 'y', Get);
    store.respond(op(2), 'y', Value(None)).unwrap();
    store.invoke(op(3), 'y', Get);
    store.respond(op(3), 'y', Value(Some(1))).unwrap_err();
    assert_eq!((store.verdict(&'x'), store.verdict(&'y')), (Verdict::Explained, Verdict::Broken));
}

#[test]
fn duplicate_invocations_and_responses_are_ignored() {
    let mut store = Store::default();
    let op = OpId { client: NodeId::client(1), number: 1 };
    store.invoke(op, 'x', Put(1));
    store.invoke(op, 'x', Put(1));
    store.respond(op, 'x', Done).unwrap();
    store.respond(op, 'x', Value(Some(9))).unwrap();
    assert_eq!(store.verdict(&'x'), Verdict::Explained);
}

#[test]
fn verdict_is_unknown_when_too_many_operations_are_pending() {
    let give_up = |client| [Invoke(client, Put(u64::from(client))), Abandon(client)];
    let most: Vec<Event> = (1..=PENDING_MAX as u8 + 1).flat_map(give_up).collect();
    let (store, _) = replay_history(&most[2..]);
    assert_eq!(store.verdict(&'x'), Verdict::Explained);
    let (store, outcome) =
        replay_history(&[&most[..], &completed_get(200, 99), &completed_get(200, 98)].concat());
    assert_eq!((store.verdict(&'x'), outcome), (Verdict::Unknown, Ok(())));
    assert_eq!(store.given_up().collect::<Vec<_>>(), [&'x']);
}

#[test]
fn unread_abandoned_writes_do_not_grow_the_search_space() {
    let give_up = |client| [Invoke(client, Put(u64::from(client))), Abandon(client)];
    let mut events: Vec<Event> = (1..30).flat_map(give_up).collect();
    for value in 100..200 {
        events.extend([completed_put(50, value), completed_get(51, value)].concat());
    }

    let (store, outcome) = replay_history(&events);
    assert_eq!((outcome, store.histories[0].1.width()), (Ok(()), (29, 1)));

    // A write whose value was read has taken effect, and is no longer pending.
    let (store, outcome) =
        replay_history(&[&events[..], &completed_get(51, 7), &completed_get(51, 9)].concat());
    assert_eq!((outcome, store.histories[0].1.width()), (Ok(()), (27, 1)));
}

#[test]
fn concurrent_reads_after_sixty_unanswered_writes_are_decided() {
    for distinct in [3, 60] {
        let give_up = |client| [Invoke(client, Put(u64::from(client) % distinct)), Abandon(client)];
        let mut events: Vec<Event> = (1..=60).flat_map(give_up).collect();
        events.extend([71, 72, 73].map(|client| Invoke(client, Get)));
        events.extend([completed_put(70, 100), completed_put(70, 101)].concat());
        events.extend([71, 72, 73].map(|it| Respond(it, Value(Some(u64::from(it) % 3)))));
        assert_linearizable(&events);
        expect_violation(&[&events[..], &completed_get(71, 100)].concat());
    }
}

// ---- against an exhaustive search ----

/// One operation of a history, with the times of its invocation and of its response, if any.
#[derive(Clone, Copy, Debug)]
struct RecordedOp {
    operation: RegisterOp,
    invoked_at: usize,
    response: Option<(usize, Answer)>,
}

fn to_operations(events: &[Event]) -> Vec<RecordedOp> {
    let mut all: Vec<(u8, RecordedOp)> = Vec::new();
    for (time, event) in events.iter().enumerate() {
        match *event {
            Invoke(client, act) => {
                all.push((client, RecordedOp { operation: act, invoked_at: time, response: None }));
            }
            Respond(client, answer) => {
                let newest = all.iter_mut().rfind(|(of, _)| *of == client).unwrap();
                newest.1.response = Some((time, answer));
            }
            Abandon(_) => {}
        }
    }

    all.into_iter().map(|(_, recorded)| recorded).collect()
}

/// Tries every order (Wing & Gong 1993). The next operation can be any operation that began before the earliest
/// remaining response. Operations without a response may be left out.
fn is_linearizable_by_brute_force(state: Option<u64>, left: &[RecordedOp]) -> bool {
    if left.iter().all(|recorded| recorded.response.is_none()) {
        return true;
    }

    let first_answer =
        left.iter().filter_map(|recorded| recorded.response).map(|(time, _)| time).min();
    left.iter().enumerate().any(|(index, recorded)| {
        let (next, gives) = Register::apply(&state, &recorded.operation);
        let fits = recorded.response.is_none_or(|(_, answer)| answer == gives);
        let in_time = first_answer.is_none_or(|first| recorded.invoked_at < first);
        let rest = [&left[..index], &left[index + 1..]].concat();
        fits && in_time && is_linearizable_by_brute_force(next, &rest)
    })
}

/// Generates a history of a few clients on one key. Most operations take effect at the time of their response, and some
/// at the time of their invocation. A few responses are falsified.
fn random_history(seed: u64) -> Vec<Event> {
    let mut rng = Rng::new(seed, Purpose::Outside(17), 0);
    let mut state = None;
    let mut pending: [Option<(RegisterOp, Option<Answer>)>; 4] = [None; 4];
    let mut events = Vec::new();

    let clients = 2 + rng.below(3);
    while events.len() < 14 {
        let at = rng.below(clients) as usize;
        let client = at as u8 + 1;

        match pending[at] {
            None => {
                let act = match rng.below(6) {
                    0 | 1 => Put(rng.below(3)),
                    2 | 3 => Get,
                    4 => RegisterOp::Delete,
                    _ => Cas { expected: Some(rng.below(3)), new: rng.below(3) },
                };

                let early = rng.below(3) == 0;
                let answer = early.then(|| apply_to_register(&mut state, act));
                pending[at] = Some((act, answer));
                events.push(Invoke(client, act));
            }
            Some(_) if rng.below(2 + seed % 8) == 0 => {
                events.push(Abandon(client));
                pending[at] = None;
            }
            Some((act, answer)) => {
                let answer = answer.unwrap_or_else(|| apply_to_register(&mut state, act));
                let made_up = rng.below(12) == 0;
                let answer = match answer {
                    Value(_) if made_up => Value(Some(rng.below(3))),
                    Swapped(swapped) if made_up => Swapped(!swapped),
                    Value(_) | Done | Swapped(_) => answer,
                };
                events.push(Respond(client, answer));
                pending[at] = None;
            }
        }
    }
    events
}

fn apply_to_register(state: &mut Option<u64>, act: RegisterOp) -> Answer {
    let (next, answer) = Register::apply(state, &act);
    *state = next;
    answer
}

#[test]
fn checker_agrees_with_brute_force_on_every_history_prefix() {
    let mut linearizable = 0;
    let mut not = 0;
    for seed in 0..4_000 {
        let events = random_history(seed);
        for end in 1..=events.len() {
            let prefix = &events[..end];
            let (store, outcome) = replay_history(prefix);
            let expected = is_linearizable_by_brute_force(None, &to_operations(prefix));
            assert_eq!(outcome.is_ok(), expected, "seed {seed}: {prefix:?}");
            assert_ne!(store.verdict(&'x'), Verdict::Unknown, "seed {seed}");
            if outcome.is_err() {
                not += 1;
                break;
            }
        }

        linearizable += u32::from(replay_history(&events).1.is_ok());
    }

    assert!(linearizable > 500 && not > 500, "{linearizable} and {not}");
}
