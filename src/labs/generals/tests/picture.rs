//! Tests that the picture stays true while nodes are crashed, paused or cut off.

use faultline_sim::NodeId;
use faultline_testkit::drawn::Drawn;
use faultline_testkit::moments::assert_always;

use crate::protocol::battle::Order;
use crate::view::{Facts, Outcome, Premise, State};

/// Returns the picture at the end of a script, which starts with the lab's parameters.
fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab generals seed=1 {lines}"))
}

#[test]
fn only_running_loyal_generals_are_counted() {
    let count = |lines| after(&format!("generals=4; {lines}; +1ms stop")).scene.service.total;
    assert_eq!(count("5s pause n3; +1ms resume n3"), 4);
    assert_eq!(count("5s pause n3"), 3);
    assert_eq!(count("5s crash n3; +1ms restart n3"), 4);
    assert_eq!(count("5s fault n3 tell n2 retreat"), 3);
}

#[test]
fn a_paused_general_does_not_hide_that_the_others_time_out() {
    let lines = "generals=4; 5s crash n1; +0ms pause n2; +30s stop";
    let rows = after(lines).scene.table();
    assert!(!format!("{rows:?}").to_lowercase().contains("attack"), "{rows:?}");
}

#[test]
fn no_order_is_drawn_to_or_from_a_general_who_cannot_take_part() {
    let has_order = |lines: &str| {
        let drawn = after(lines);
        let mut orders = drawn.subject::<Facts>().reports.iter().filter(|it| it.order.is_some());
        orders.any(|it| [it.ends.0, it.ends.1].contains(&NodeId::server(3)))
    };
    assert!(has_order("; 5s stop"));
    for fault in ["crash n3", "pause n3", "partition n3 | n1 n2"] {
        assert!(!has_order(&format!("; 5s {fault}; +1ms stop")), "{fault}");
    }
}

#[test]
fn after_a_fault_no_success_is_shown_until_a_new_battle_is_decided() {
    let outcome = |lines| after(lines).subject::<Facts>().outcome;
    assert!(matches!(outcome("; 5s stop"), Outcome::Together(_)));
    assert_eq!(outcome("; 2s partition n1 | n2 n3; 4200ms stop"), Outcome::Outdated);
    assert_eq!(outcome("; 5s cut n1 n2; +1ms stop"), Outcome::Outdated);
    assert_eq!(outcome("; 2s fault n3 tell n2 retreat; 3s stop"), Outcome::Outdated);
    assert_eq!(outcome("; 2s fault n3 tell n2 retreat; 4200ms stop"), Outcome::Undecided);
}

#[test]
fn a_later_fault_of_the_commander_does_not_make_a_wrong_decision_right() {
    for fault in ["crash n1", "pause n1", "crash n1; +1ms restart n1"] {
        let drawn = after(&format!("; 2s crash n3; 4800ms {fault}; +1ms stop"));
        let facts = drawn.subject::<Facts>();
        assert_eq!(facts.misled, [NodeId::server(2)], "{fault}");
        assert_eq!((facts.outcome, drawn.scene.service.failing), (Outcome::Lost, 1), "{fault}");
    }
}

#[test]
fn a_search_says_that_it_ignores_a_cut() {
    let search = |fault| {
        let drawn = after(&format!("{fault}; 2s command n1 try-every-lie; 3s stop"));
        drawn.subject::<Facts>().search.clone()
    };
    assert_ne!(search("; 1s cut n1 n2"), search(""));
}

#[test]
fn signatures_are_not_claimed_for_an_unsigned_battle() {
    let premise =
        |end| after(&format!("; 5s set signatures on; {end} stop")).subject::<Facts>().premise;
    assert_ne!(premise("6s"), Premise::Signed);
    assert_eq!(premise("8s"), Premise::Signed);
}

#[test]
fn a_battle_of_which_no_loyal_general_has_heard_is_not_counted() {
    let faults = "; 1837ms partition n1 | n2 n3 n4; 2407ms fault n1 tell n2 retreat";
    let [before, later] = ["3s", "5096ms"].map(|end| after(&format!("{faults}; {end} stop")));
    assert_eq!(before.subject::<Facts>().last_battle, later.subject::<Facts>().last_battle);
}

#[test]
fn the_tally_says_that_a_report_arrived_before_its_sender_crashed() {
    let rule = |fault| {
        let lies = "; 3380ms fault n1 tell n2 retreat; 3795ms fault n3 tell n2 retreat";
        after(&format!("{lies}{fault}; 6s stop")).subject::<Facts>().heard.rule
    };
    assert_eq!(["; 4092ms crash n2", ""].map(|it| rule(it).contains("before")), [true, false]);
}

#[test]
fn a_general_acts_as_the_tally_says() {
    assert_always(&crate::LAB, |drawn, _| {
        let Facts { heard, generals, .. } = drawn.subject();
        match (generals[usize::from(heard.general.number()) - 1].1, heard.tally) {
            (State::Decided(order), Some((attack, retreat))) => {
                (order == Order::Attack) == (attack > retreat)
            }
            _ => !heard.is_deciding || !heard.rule.contains("majority"),
        }
    });
}

#[test]
fn the_count_leaves_out_only_misled_timed_out_and_undecided_generals() {
    assert_always(&crate::LAB, |drawn, count| {
        let Facts { generals, misled, .. } = drawn.subject();
        let unserved =
            generals.iter().filter(|it| it.1 == State::TimedOut || misled.contains(&it.0));
        count.total() == 0
            || count.served + count.waiting + unserved.count() as u32 == count.total()
    });
}

#[test]
fn a_count_of_waiting_generals_includes_all_who_wait_in_the_picture() {
    assert_always(&crate::LAB, |drawn, count| {
        let Facts { generals, misled, .. } = drawn.subject();
        let waiting = generals.iter().filter(|(id, state)| {
            matches!(state, State::Waits | State::LeftOut(_)) && !misled.contains(id)
        });
        count.waiting == 0 || count.waiting == waiting.count() as u32
    });
}

#[test]
fn the_timeline_counts_no_decision_for_a_general_who_missed_the_battle() {
    let served = |end| {
        after(&format!("; 2s partition n1 | n2 n3 n4; {end} stop")).scene.requests.totals().served()
    };
    assert_eq!(served("5s") - served("3s"), 1);
}

#[test]
fn a_past_battle_shows_a_mask_only_for_those_who_lied_in_it() {
    let army = |lines| {
        let drawn = after(lines);
        let facts = drawn.subject::<Facts>();
        facts.army(facts.generals[2])
    };
    let late = "; 2245ms crash n2; 3994ms restart n2; 4692ms fault n3 tell n2 retreat; 6s stop";
    assert_eq!(army(late), State::Decided(Order::Retreat));
    assert_eq!(army("; 2s fault n3 tell n2 retreat; 5s crash n3; 6s stop"), State::Traitor);
}

#[test]
fn an_absent_army_does_not_march_in_a_battle_that_others_lost() {
    let cuts = "3409ms partition n3 | n1 n2 n4; 4750ms partition n2 | n1 n3 n4";
    for end in ["4751ms", "6751ms"] {
        let drawn = after(&format!("; {cuts}; {end} stop"));
        let facts = drawn.subject::<Facts>();
        assert_eq!((facts.outcome, facts.army(facts.generals[2])), (Outcome::Lost, State::Waits));
    }
}

#[test]
fn a_search_says_that_it_ignores_a_later_traitor() {
    let search = |liar| {
        let lines =
            format!("; 2s command n3 try-every-lie; 3s fault {liar} tell n2 retreat; 5s stop");
        after(&lines).subject::<Facts>().search.clone()
    };
    assert_ne!(search("n1"), search("n3"));
}
