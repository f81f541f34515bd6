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
    let rows = after(lines).scene.stage.table();
    assert!(!format!("{rows:?}").to_lowercase().contains("attack"), "{rows:?}");
}

#[test]
fn a_general_who_lied_in_a_battle_does_not_count_as_loyal_in_it() {
    let lines = "; 1s fault n1 tell n2 retreat; 4s command n1 mend; 5s stop";
    let service = after(lines).scene.service;
    assert_eq!((service.failing, service.total), (0, 2));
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
fn an_old_decision_is_not_shown_beside_new_orders() {
    let drawn = after("; 1293ms fault n1 tell n2 retreat; 4179ms stop");
    assert_eq!(drawn.subject::<Facts>().generals[1].1, State::Waits);
}

#[test]
fn an_arrow_shows_what_a_loyal_general_said_even_if_others_outvote_it() {
    let drawn = after(
        "generals=7 reports=2; 2s fault n5 tell n2 retreat; 2s crash n4; 2s crash n6; 6s stop",
    );
    let (facts, speaker) = (drawn.subject::<Facts>(), NodeId::server(3));
    let report = facts.reports.iter().find(|it| it.ends == (speaker, facts.heard.general)).unwrap();
    assert_eq!(report.order, Some(Order::Attack));
    assert!(facts.heard.orders.contains(&(speaker, Some(Order::Retreat))));
}

#[test]
fn a_general_who_missed_a_battle_is_shown_with_an_old_order() {
    let drawn =
        after("generals=4; 2s partition n1 n2 | n3 n4; 2s fault n1 tell n2 retreat; 6s stop");
    let facts = drawn.subject::<Facts>();
    assert_eq!(facts.generals[1].1, State::Decided(Order::Retreat));
    assert_eq!(facts.generals[2].1, State::LeftOut(Order::Attack));
    assert_eq!(facts.premise, Premise::CutLinks);
}

#[test]
fn a_general_who_is_cut_off_is_shown_with_an_old_order() {
    let drawn = after("generals=3; 1924ms crash n3; 3050ms partition n2 | n1 n3 n4; 6787ms stop");
    assert_eq!(drawn.subject::<Facts>().generals[1].1, State::LeftOut(Order::Attack));
}

#[test]
fn a_general_who_decides_from_reports_alone_has_no_old_order() {
    let drawn = after("generals=4; 2s cut n1 n2; 6s stop");
    assert_eq!(drawn.subject::<Facts>().generals[1].1, State::Decided(Order::Attack));
}

#[test]
fn a_restarted_general_has_not_heard_the_lie_yet() {
    let drawn = after(
        "signatures=on; 2s fault n3 tell n2 retreat; 5s crash n2; 5200ms restart n2; 5500ms stop",
    );
    let facts = drawn.subject::<Facts>();
    assert!(facts.reports.iter().any(|it| it.is_lie && it.is_planned));
    assert_eq!(facts.premise, Premise::Signed);
}

#[test]
fn crashes_do_not_rewrite_the_last_battle() {
    let drawn = after("; 3s crash n2; 3s crash n3; 3100ms stop");
    let facts = drawn.subject::<Facts>();
    assert_eq!(facts.army(facts.generals[1]), State::Decided(Order::Attack));
    assert_eq!(facts.heard.orders, []);
}

#[test]
fn the_tally_is_that_of_the_misled_general() {
    let drawn = after("; 2500ms partition n2 | n1 n3; 5500ms stop");
    assert_eq!(drawn.subject::<Facts>().heard.general, NodeId::server(3));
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
fn the_last_battle_stays_until_a_lieutenant_has_the_new_order() {
    let drawn = after("; 2034ms crash n1; 7080ms restart n1; 7584ms stop");
    let facts = drawn.subject::<Facts>();
    assert_eq!(facts.generals[1].1, State::Decided(Order::Retreat));
    assert_eq!(facts.outcome, Outcome::Superseded);
}

#[test]
fn a_general_who_was_cut_off_after_the_latest_order_has_no_old_order() {
    let drawn = after("; 6766ms partition n2 | n1 n3 n4; 8698ms stop");
    assert_eq!(drawn.subject::<Facts>().generals[1].1, State::Decided(Order::Retreat));
}

#[test]
fn no_report_comes_from_a_general_who_has_forgotten_the_order() {
    let drawn = after("; 2s crash n2; 2500ms restart n2; 3s stop");
    let mut reports = drawn.subject::<Facts>().reports.iter();
    assert!(reports.all(|it| it.ends.0 != NodeId::server(2) || it.order.is_none()));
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
fn a_traitor_who_never_lied_has_a_decision_after_the_repair() {
    let drawn = after("; 4041ms fault n3 tell n2 retreat; 4537ms command n3 mend; 6s stop");
    assert_eq!(drawn.subject::<Facts>().generals[2].1, State::Decided(Order::Attack));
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
fn a_timeout_is_not_shown_as_a_vote() {
    assert_eq!(after("; 2s pause n1; 8s crash n3; 9s stop").subject::<Facts>().heard.tally, None);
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
fn a_general_who_is_late_for_a_battle_does_not_act_in_it() {
    let drawn = after("; 2s cut n1 n2; 3900ms stop");
    assert_eq!(drawn.subject::<Facts>().generals[1].1, State::Waits);
}

#[test]
fn a_lie_that_was_lost_is_not_drawn_as_delivered() {
    let drawn = after("; 2s fault n3 tell n2 retreat; 2s cut n3 n2; 5s heal all; 6s stop");
    assert!(drawn.subject::<Facts>().reports.iter().all(|it| it.is_lie == it.is_planned));
}

#[test]
fn stopping_every_general_does_not_undo_the_decision() {
    let drawn = after("; 2s crash n1; 2s pause n2; 2s pause n3; 3s stop");
    assert_eq!(drawn.subject::<Facts>().outcome, Outcome::Outdated);
}

#[test]
fn the_count_leaves_out_only_misled_timed_out_and_undecided_generals() {
    assert_always(&crate::LAB, |drawn, count| {
        let Facts { generals, misled, .. } = drawn.subject();
        let unserved =
            generals.iter().filter(|it| it.1 == State::TimedOut || misled.contains(&it.0));
        count.total == 0 || count.served + count.waiting + unserved.count() as u32 == count.total
    });
}

#[test]
fn an_army_with_an_old_plan_does_not_march_in_a_new_battle() {
    let drawn = after("; 2s partition n2 | n1 n3 n4; 3800ms stop");
    let facts = drawn.subject::<Facts>();
    assert_eq!(facts.army(facts.generals[1]), State::Waits);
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
fn a_battle_that_a_general_missed_is_not_dated_before_the_fault() {
    let drawn = after("; 2s partition n1 | n2 n3 n4; 5s stop");
    assert_eq!(drawn.subject::<Facts>().outcome, Outcome::Incomplete);
}

#[test]
fn a_missed_battle_stays_missed_when_the_next_order_is_given() {
    let drawn = after("; 2726ms partition n1 | n2 n3 n4; 6s crash n4; 6788ms stop");
    let facts = drawn.subject::<Facts>();
    assert_eq!(facts.generals[1].1, State::LeftOut(Order::Attack));
    assert_eq!(facts.army(facts.generals[1]), State::Waits);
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
fn a_lie_is_dated_once_its_hearer_has_timed_out() {
    let is_dated = |end| {
        let lines = format!("; 1569ms fault n3 tell n2 retreat; 3854ms pause n1; {end} stop");
        after(&lines).scene.error.unwrap().contains("earlier")
    };
    assert_eq!(["5s", "11s"].map(is_dated), [false, true]);
}

#[test]
fn a_fault_of_the_unused_general_does_not_outdate_the_battle() {
    let drawn = Drawn::after(
        "lab generals seed=1936; 1923ms crash n3; 3060ms restart n3; 4464ms crash n4; 6354ms stop",
    );
    assert_eq!(drawn.subject::<Facts>().outcome, Outcome::Together(Order::Attack));
}

#[test]
fn a_lie_is_dated_once_its_hearer_has_restarted() {
    let drawn = Drawn::after(
        "lab generals seed=5633; 2427ms fault n1 tell n2 retreat; 5511ms crash n2; 8159ms restart n2; 9171ms stop",
    );
    assert!(drawn.scene.error.unwrap().contains("earlier"));
}

#[test]
fn a_general_who_was_added_later_is_not_in_the_tally() {
    let drawn = Drawn::after("lab generals seed=1; 2s cut n2 n3; 5s set generals 4; 6s stop");
    assert_eq!(drawn.subject::<Facts>().heard.tally, Some((1, 1)));
}

#[test]
fn a_general_who_has_timed_out_does_not_wait() {
    let drawn = Drawn::after(
        "lab generals seed=3704; 1254ms partition n2 | n1 n3 n4; 3371ms crash n4; 6232ms crash n1; 8521ms stop",
    );
    assert_ne!(drawn.subject::<Facts>().generals[1].1, State::Waits);
}

#[test]
fn traitors_take_part_in_a_battle() {
    let drawn = Drawn::after(
        "lab generals seed=1; 2s fault n1 tell n2 retreat; 2s fault n3 tell n2 retreat; 5s stop",
    );
    assert_ne!(drawn.subject::<Facts>().outcome, Outcome::Incomplete);
}

#[test]
fn the_error_dates_a_lie_once_no_traitor_is_left() {
    let drawn = Drawn::after(
        "lab generals seed=4515; 2789ms fault n1 tell n2 retreat; 5218ms crash n1; 6022ms restart n1; 6779ms stop",
    );
    assert!(drawn.scene.error.unwrap().contains("earlier"));
}

#[test]
fn a_general_who_gave_up_waiting_retreats() {
    let drawn = Drawn::after(
        "lab generals seed=2680; 2377ms partition n1 | n2 n3 n4; 4116ms pause n4; 5736ms fault n3 tell n2 retreat; 6631ms heal all; 7452ms stop",
    );
    assert!(drawn.texts().any(|it| it == "retreats"));
}

#[test]
fn the_error_dates_a_lie_once_another_battle_has_begun() {
    let drawn = Drawn::after(
        "lab generals seed=6418; 2364ms fault n3 tell n2 retreat; 4014ms partition n1 | n2 n3 n4; 6008ms pause n2; 6766ms heal all; 8157ms stop",
    );
    assert!(drawn.scene.error.unwrap().contains("earlier"));
}

#[test]
fn a_search_with_one_loyal_general_shows_no_won_battles() {
    let drawn = Drawn::after(
        "lab generals seed=9260; 2170ms fault n1 tell n2 retreat; 4547ms fault n1 tell n2 retreat; 4547ms fault n3 tell n2 retreat; 5326ms command n3 try-every-lie; 8433ms stop",
    );
    assert!(drawn.subject::<Facts>().search.as_ref().is_some_and(|it| it.1.is_empty()));
}

#[test]
fn a_lost_battle_stays_lost_after_a_crash() {
    let drawn = Drawn::after(
        "lab generals seed=9743; 2484ms crash n3; 5039ms crash n2; 6085ms crash n1; 8623ms stop",
    );
    assert_eq!(drawn.subject::<Facts>().outcome, Outcome::Lost);
}

#[test]
fn outvoted_silence_does_not_explain_an_attack() {
    let drawn = Drawn::after(
        "lab generals seed=7503; 3518ms pause n3; 4599ms set generals 4; 6053ms slow n4 200ms; 9124ms stop",
    );
    assert_eq!(drawn.subject::<Facts>().heard.rule, "The majority decides");
}

#[test]
fn a_traitor_is_not_drawn_among_the_loyal_armies() {
    let drawn = Drawn::after(
        "lab generals seed=5985; 3581ms partition n3 | n1 n2 n4; 5480ms fault n3 tell n2 retreat; 7552ms crash n1; 11027ms stop",
    );
    let facts = drawn.subject::<Facts>();
    assert_eq!(facts.army(facts.generals[2]), State::Traitor);
}

#[test]
fn reports_of_an_earlier_battle_have_no_arrows() {
    let drawn = Drawn::after(
        "lab generals seed=4577; 1177ms slow n4 200ms; 2853ms partition n1 | n2 n3 n4; 3393ms slow n3 200ms; 4695ms heal all; 4900ms stop",
    );
    assert!(drawn.subject::<Facts>().reports.iter().all(|it| it.order.is_none()));
}

#[test]
fn a_missed_order_counts_as_retreat_at_once() {
    let drawn = after("; 2118ms cut n1 n2; 3510ms fault n3 tell n2 retreat; 4021ms stop");
    assert_eq!(drawn.subject::<Facts>().heard.tally, Some((0, 2)));
    assert!(!drawn.texts().any(|it| it == "not yet"));
}

#[test]
fn a_battle_whose_orders_were_lost_does_not_predate_the_cut() {
    let drawn = Drawn::after(
        "lab generals seed=3257; 1895ms crash n4; 3525ms partition n1 | n2 n3 n4; 6777ms stop",
    );
    assert_eq!(drawn.subject::<Facts>().outcome, Outcome::Incomplete);
}

#[test]
fn a_lost_lie_is_not_drawn_as_delivered() {
    let drawn = Drawn::after(
        "lab generals seed=9474; 1654ms fault n1 tell n2 retreat; 4020ms partition n2 | n1 n3 n4; 5050ms cut n3 n4; 6941ms heal all; 7162ms stop",
    );
    let report = &drawn.subject::<Facts>().reports[0];
    assert!(report.is_lie && report.order.is_none());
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

#[test]
fn a_lost_order_is_not_drawn_as_delivered() {
    let drawn = Drawn::after(
        "lab generals seed=8882; 3484ms partition n1 | n2 n3 n4; 3711ms cut n3 n2; 3994ms heal all; 4245ms stop",
    );
    let facts = drawn.subject::<Facts>();
    assert!(facts.reports[..2].iter().all(|it| it.order.is_none()));
    assert_ne!(facts.outcome, Outcome::Superseded);
}

#[test]
fn the_tally_dates_an_order_whose_sender_has_restarted() {
    let drawn = Drawn::after(
        "lab generals seed=648; 2345ms slow n4 200ms; 2651ms crash n4; 3506ms crash n1; 4407ms restart n1; 4729ms stop",
    );
    assert!(drawn.subject::<Facts>().heard.rule.contains("before"));
}

#[test]
fn counted_orders_are_dated_once_their_link_is_cut() {
    for (fault, count) in [("partition n2 | n1 n3 n4", 1), ("cut n3 n2", 0)] {
        let drawn = Drawn::after(&format!("lab generals seed=3767; 3826ms {fault}; 6350ms stop"));
        assert_eq!(drawn.texts().filter(|it| *it == "arrived earlier").count(), count, "{fault}");
    }
}
