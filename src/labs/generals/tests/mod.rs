//! Tests of the lab's claims: which lies work, that the same lies also work in a run with a simulated network, and how
//! many messages are sent.

mod picture;

use std::collections::BTreeSet;

use faultline_kit::{Run, Setup, run_until};
use faultline_sim::{Input, NodeId, Span, Time};

use crate::LAB;
use crate::protocol::battle::{BattleSettings, COMMANDER, LieTable, Order};
use crate::protocol::lies::{
    LieSearchResult, LiesByGeneral, misled_generals, simulate_battle, try_every_lie,
};

faultline_testkit::lab_tests!(crate::LAB);

fn battle_settings(generals: u8, reports: u8, signed: bool) -> BattleSettings {
    BattleSettings {
        battle_id: 1,
        general_count: generals,
        report_rounds: reports,
        uses_signatures: signed,
    }
}

fn search_lies(plan: BattleSettings, liars: &[u8]) -> LieSearchResult {
    try_every_lie(plan, liars.iter().copied().map(NodeId::server).collect(), None)
}

#[test]
fn tolerating_f_traitors_requires_over_3f_generals_and_f_relay_rounds() {
    let rows: [(u8, u8, &[u8], u64, bool); 13] = [
        (3, 1, &[3], 4, true),
        (4, 0, &[1], 8, true),
        (4, 1, &[1], 8, false),
        (4, 1, &[4], 8, false),
        (4, 1, &[3, 4], 8, true),
        (4, 2, &[3, 4], 8, true),
        (4, 2, &[1, 4], 16, true),
        (6, 2, &[5, 6], 128, true),
        (7, 1, &[1, 7], 1_024, true),
        (7, 2, &[1, 7], 1_024, false),
        (7, 2, &[6, 7], 512, false),
        (7, 2, &[1], 64, false),
        (5, 1, &[5], 16, false),
    ];

    for (generals, reports, liars, battles, works) in rows {
        let tried = search_lies(battle_settings(generals, reports, false), liars);
        let found = (
            tried.battle_count,
            tried.battles_lost.len() as u64,
            tried.first_successful_lie.is_some(),
        );
        assert_eq!(found, (battles, battles, works), "{generals} {reports} {liars:?}");
    }
}

#[test]
fn signed_messages_tolerate_f_traitors_with_f_relay_rounds() {
    let rows: [(u8, u8, &[u8], bool); 6] = [
        (3, 1, &[1], false),
        (3, 1, &[3], false),
        (3, 0, &[1], true),
        (4, 2, &[1, 4], false),
        (4, 2, &[3, 4], false),
        (4, 1, &[1, 4], true),
    ];

    for (generals, reports, liars, works) in rows {
        let tried = search_lies(battle_settings(generals, reports, true), liars);
        assert_eq!(tried.battles_lost.len() as u64, tried.battle_count);
        assert_eq!(tried.first_successful_lie.is_some(), works, "{generals} {reports} {liars:?}");
    }
}

/// Returns every combination of beliefs about a speaker that traitors can induce in the loyal generals. `direct_orders`
/// has the order that each loyal general received directly from the speaker. This function is an independent
/// implementation of OM(m) that evaluates all possible lies at once. Here a traitor may say something different in
/// every message.
fn inducible_beliefs(direct_orders: &[bool], traitors: u32, reports: u32) -> BTreeSet<Vec<bool>> {
    let count = direct_orders.len();
    let mut votes =
        BTreeSet::from([direct_orders.iter().map(|it| i32::from(*it) * 2 - 1).collect::<Vec<_>>()]);
    if reports == 0 {
        return BTreeSet::from([direct_orders.to_vec()]);
    }

    let mut add = |reported: BTreeSet<Vec<Option<bool>>>| {
        let sum = |votes: &Vec<i32>, said: &Vec<Option<bool>>| {
            let vote = |said: &Option<bool>| said.map_or(0, |it| i32::from(it) * 2 - 1);
            votes.iter().zip(said).map(|(votes, said)| votes + vote(said)).collect::<Vec<_>>()
        };
        votes =
            votes.iter().flat_map(|votes| reported.iter().map(move |it| sum(votes, it))).collect();
    };

    for (speaker, said) in direct_orders.iter().enumerate() {
        let others = vec![*said; count - 1];
        let with_gap = |mut believed: Vec<Option<bool>>| {
            believed.insert(speaker, None);
            believed
        };
        let believed = inducible_beliefs(&others, traitors, reports - 1).into_iter();
        add(believed.map(|it| with_gap(it.into_iter().map(Some).collect())).collect());
    }

    for _ in 0..traitors {
        let said = (0..1_u32 << count).map(|bits| (0..count).map(move |it| bits >> it & 1 == 1));
        let believed = said
            .flat_map(|it| inducible_beliefs(&it.collect::<Vec<_>>(), traitors - 1, reports - 1));
        add(believed.map(|it| it.into_iter().map(Some).collect()).collect());
    }
    votes.into_iter().map(|votes| votes.into_iter().map(|it| it > 0).collect()).collect()
}

#[test]
fn seven_generals_tolerate_two_liars_with_arbitrary_messages() {
    for order in [false, true] {
        assert_eq!(inducible_beliefs(&[order; 4], 2, 2), BTreeSet::from([vec![order; 4]]));
    }

    // With six generals, only three lieutenants are loyal, and two traitors can mislead them.
    assert!(inducible_beliefs(&[true; 3], 2, 2).len() > 1);
    for bits in 0..1 << 5 {
        let told: Vec<bool> = (0..5).map(|general| bits >> general & 1 == 1).collect();
        let believed = inducible_beliefs(&told, 1, 2);
        assert!(believed.iter().all(|it| it.iter().all(|other| *other == it[0])), "{told:?}");
    }
}

fn start_run(generals: u8, reports: u8, order: Order) -> Box<dyn Run> {
    let mut setup = Setup::new(&LAB, 1);
    for (name, value) in
        [("generals", generals.into()), ("reports", reports.into()), ("order", order as u64)]
    {
        setup.set_param(name, value).unwrap();
    }
    let mut run = setup.start().unwrap();
    run_until(run.as_mut(), Time(1));
    run
}

#[test]
fn networked_runs_match_the_offline_model_for_every_traitor_strategy() {
    let mut lost = 0;
    for (generals, liars) in [(3, [3, 3]), (4, [1, 1]), (4, [3, 4]), (4, [1, 3])] {
        let liars = liars.map(NodeId::server);
        for number in 0..1_u32 << 8 {
            let mut run = start_run(generals, 1, Order::Attack);
            let mut lies = LiesByGeneral::default();
            for (index, liar) in liars.into_iter().enumerate() {
                for to in 2..=generals {
                    let says = [Order::Attack, Order::Retreat]
                        [(number >> (index * 4 + usize::from(to) - 2) & 1) as usize];
                    let fault = Input::Fault(liar, format!("tell n{to} {}", says.as_str()));
                    if run.apply(&fault).is_ok() {
                        let lie = crate::protocol::battle::Lie::Order(says);
                        lies[usize::from(liar.number()) - 1].set(NodeId::server(to), Some(lie));
                    }
                }
            }

            run_until(run.as_mut(), Time(3_000_000));
            let mut decided =
                simulate_battle(battle_settings(generals, 1, false), Order::Attack, &lies, None);
            decided.retain(|(general, _)| !liars.contains(general));

            let together = misled_generals(&decided).is_empty();
            assert_eq!(run.holds("together"), Some(together), "{generals} {liars:?} {number}");
            lost += u32::from(!together);
        }
    }

    assert!(lost > 100, "{lost}");
}

#[test]
fn message_counts_grow_with_generals_and_report_rounds() {
    for (generals, reports, messages) in [(3, 1, 4), (4, 1, 9), (7, 1, 36), (7, 2, 156)] {
        let mut run = start_run(generals, reports, Order::Attack);
        run_until(run.as_mut(), Time(3_000_000));
        let sent = run.scene().metrics.iter().find(|it| it.name == "messages").unwrap().value;
        assert_eq!(sent, messages, "{generals} generals, {reports} rounds");
    }
}

#[test]
fn lies_to_invalid_receivers_are_rejected() {
    let mut run = start_run(3, 1, Order::Attack);
    let n3 = NodeId::server(3);
    for (fault, why) in [
        ("tell n1 retreat", "nobody reports to the commander n1; name another general"),
        ("tell n3 retreat", "n3 cannot lie to itself; name another general"),
        ("tell n5 retreat", "there is no n5; the last general is n4"),
        ("tell c1 retreat", "c1 is not a general"),
    ] {
        assert_eq!(run.apply(&Input::Fault(n3, fault.into())).unwrap_err().0, why);
    }

    let more = run.apply(&Input::Set("generals".into(), 5)).unwrap_err().0;
    assert!(more.contains("start it with generals=5"), "{more}");
    assert!(LieTable::default().is_empty() && COMMANDER == NodeId::server(1));
    assert!(run.now() < Time::ZERO + Span::from_secs(1));
}

#[test]
fn a_general_who_has_forgotten_its_decision_waits_for_the_next_battle() {
    let mut run = Setup::new(&LAB, 1).start().unwrap();
    let count = |run: &dyn Run| {
        (Some(faultline_sim::Fact::from(run.user_count().waiting)), run.scene().service.total)
    };
    run_until(&mut *run, Time(5_000_000));
    run.apply(&Input::Crash(NodeId::server(3))).unwrap();
    run.apply(&Input::Restart(NodeId::server(3))).unwrap();
    run_until(&mut *run, Time(5_010_000));
    assert_eq!(count(&*run), (Some(1_u32.into()), 3));
    run_until(&mut *run, Time(12_000_000));
    assert_eq!(count(&*run), (Some(0_u32.into()), 3));
}
