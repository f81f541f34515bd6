//! Compares the check of a whole history with the check at each response, and verifies the orders that it finds.

use super::*;

/// Returns a history of three clients with arbitrary answers, up to its first violation.
fn arbitrary_store(seed: u64) -> Store<char> {
    let mut rng = Rng::new(seed, Purpose::Outside(1), 0);
    let mut store = Store::default();
    let mut open = [None; 3];
    for number in 0..20 {
        store.now = Time(number);
        let client = rng.below(3) as usize;
        match open[client].take() {
            None => {
                let op = OpId { client: NodeId::client(client as u8 + 1), number };
                let act = [Get, Put(0), Put(1)][rng.below(3) as usize];
                store.invoke(op, 'x', act);
                open[client] = Some((op, act));
            }
            Some((op, _)) if rng.below(5) == 0 => store.abandon(op, 'x'),
            Some((op, Get)) => _ = store.respond(op, 'x', Value(Some(rng.below(2)))),
            Some((op, _)) => _ = store.respond(op, 'x', Done),
        }
    }
    store
}

fn assert_explains(order: &[&Operation<Register>]) {
    let mut value = None;
    for (index, operation) in order.iter().enumerate() {
        let (next, expected) = Register::apply(&value, &operation.act);
        value = next;
        if let Some((answer, ended)) = operation.answered {
            assert_eq!(answer, expected);
            assert!(order[..index].iter().all(|earlier| earlier.begun < ended));
        }
    }
}

#[test]
fn the_search_agrees_with_the_online_checker() {
    let mut orders = 0;
    let mut contradicted_replies = 0;
    for seed in 0..2_000 {
        let store = arbitrary_store(seed);
        let all: Vec<_> = store.operations(&'x').collect();
        let find = |op: &OpId| *all.iter().find(|it| it.op == *op).unwrap();
        match (ClientHistory::check(all.clone(), &|_| String::new()).finding, store.verdict(&'x')) {
            (Finding::Order(order), Verdict::Explained) => {
                assert!(all.iter().all(|it| it.answered.is_none() || order.contains(&it.op)));
                assert_explains(&order.iter().map(find).collect::<Vec<_>>());
                orders += 1;
            }
            (Finding::Contradiction { answer, since }, Verdict::Broken) => {
                assert_eq!(answer, all.last().unwrap().op, "seed {seed}");
                assert!(since.is_none_or(|op| find(&op).answered.unwrap().1 < find(&answer).begun));
                contradicted_replies += u32::from(since.is_some());
            }
            other => panic!("seed {seed}: {other:?}"),
        }
    }

    assert!(orders > 500 && contradicted_replies > 30, "{orders}, {contradicted_replies}");
}

#[test]
fn a_long_history_keeps_its_evidence_first() {
    let mut store = Store::default();
    for number in 0..=500 {
        let op = OpId { client: NodeId::client(1), number };
        let (act, answer) = if number < 500 { (Put(number), Done) } else { (Get, Value(Some(7))) };
        store.invoke(op, 'x', act);
        store.now = Time(number + 1);
        assert_eq!(store.respond(op, 'x', answer).is_ok(), number < 500);
    }

    store.invoke(OpId { client: NodeId::client(2), number: 0 }, 'y', Get);
    let bars = store.client_history().unwrap().bars;
    assert_eq!(bars[..4].iter().map(|it| it.op.number).collect::<Vec<_>>(), [500, 8, 7, 499]);
}

#[test]
fn a_key_with_an_answer_is_preferred_to_one_with_a_pending_request() {
    let mut store = Store::default();
    let [first, second] = [0, 1].map(|number| OpId { client: NodeId::client(1), number });
    store.invoke(first, 'x', Put(1));
    store.now = Time(1);
    assert!(store.respond(first, 'x', Done).is_ok());
    store.invoke(second, 'y', Get);
    assert_eq!(store.client_history().unwrap().key.as_deref(), Some("x"));
}
