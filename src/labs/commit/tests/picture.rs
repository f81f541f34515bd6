//! Tests that the picture stays true under overlapping faults.

use faultline_testkit::drawn::Drawn;
use faultline_testkit::moments::assert_always;

use crate::LAB;

fn count(drawn: &Drawn, texts: &[&str]) -> u32 {
    drawn.texts().filter(|it| texts.contains(it)).count() as u32
}

#[test]
fn only_a_guess_wrongs_a_customer() {
    assert_always(&LAB, |drawn, _| {
        count(drawn, &["Wrong result", "Was not paid"]) == 0
            || drawn.scene.faults.iter().any(|it| it.what.contains("guess"))
    });
}

#[test]
fn the_customers_agree_with_the_served_count() {
    assert_always(&LAB, |drawn, page| {
        let harmed = count(drawn, &["Is locked out", "Could not pay", "Got no answer"]);
        (count(drawn, &["Sees the balance"])..=2 - harmed).contains(&page.served)
    });
}

#[test]
fn a_lost_answer_of_the_other_bank_is_not_shown() {
    let drawn = Drawn::after(
        "lab commit seed=1; 3550ms crash o1; +0ms cut s2 s3; 4800ms heal all; 5s stop",
    );
    // The only "Commit" is the record on the disk.
    assert_eq!(count(&drawn, &["Commit"]), 1);
}

#[test]
fn a_customer_who_counts_as_served_is_not_waiting() {
    assert_always(&LAB, |drawn, page| count(drawn, &["Is waiting"]) + page.served <= 2);
}

#[test]
fn a_bank_that_missed_an_aborted_transfer_expects_no_outcome() {
    let drawn = Drawn::after("lab commit seed=1; 2s partition o1 | s2 s3; 5s stop");
    assert_eq!(count(&drawn, &["No outcome yet"]), 0);
}

#[test]
fn the_lock_is_not_blamed_while_the_bank_is_down() {
    let drawn = Drawn::after("lab commit seed=1; 3335ms crash s3; 8s stop");
    assert_eq!(count(&drawn, &["Is locked out"]), 0);
}

#[test]
fn an_abort_is_not_shown_once_its_cause_may_have_ended() {
    let drawn = Drawn::after(
        "lab commit seed=2067; 2185ms partition s3 | o1 s2; 5248ms pause o1; 5677ms heal all; 6942ms stop",
    );
    assert_eq!(count(&drawn, &["Aborted", "No vote"]), 0);
}

#[test]
fn an_abort_that_the_locked_banks_never_heard_is_shown() {
    let drawn = Drawn::after(
        "lab commit seed=228; 1281ms cut s2 o1; 1878ms fault o1 crash-after-votes; 3586ms heal all; 6518ms stop",
    );
    assert!(drawn.texts().any(|it| it.contains("chose to abort")));
}

#[test]
fn the_empty_disk_is_explained_after_a_commit() {
    let drawn = Drawn::after("lab commit seed=1; 5s stop");
    assert!(drawn.texts().any(|it| it.contains("open commits")));
}

#[test]
fn another_repair_does_not_end_the_error_of_a_refusal() {
    let drawn = Drawn::after(
        "lab commit seed=7462; 2201ms fault s3 refuse; 2424ms crash s2; 4072ms restart s2; 5327ms stop",
    );
    assert!(drawn.scene.error.is_some());
}

#[test]
fn the_error_of_a_cut_says_only_what_its_repair_ends() {
    let drawn = Drawn::after(
        "lab commit seed=9680; 3852ms fault s3 refuse; 4430ms partition o1 s2 | s3; 6684ms stop",
    );
    assert!(!drawn.scene.error.unwrap().contains("commit"));
}

#[test]
fn an_unpaid_customer_is_harmed_even_if_the_other_one_fails_too() {
    let drawn = Drawn::after(
        "lab commit seed=2075; 3795ms partition o1 s2 | s3; 4204ms pause s2; 7158ms fault s3 guess-abort; 11631ms stop",
    );
    assert_eq!((count(&drawn, &["Was not paid"]), drawn.scene.service.failing), (1, 2));
}

#[test]
fn a_lost_confirmation_is_not_called_a_vote() {
    let drawn = Drawn::after(
        "lab commit seed=7214; 3845ms cut s2 o1; 5970ms cut s2 s3; 8347ms fault s3 refuse; 10135ms stop",
    );
    assert!(!drawn.scene.error.unwrap().contains("vote"));
}

#[test]
fn an_open_transfer_is_not_called_aborted() {
    let drawn = Drawn::after(
        "lab commit seed=4803; 3115ms crash s2; 3549ms restart s2; 4019ms slow s2 200ms; 7669ms stop",
    );
    assert!(drawn.scene.error.unwrap().contains("earlier"));
}

#[test]
fn a_vote_after_the_abort_is_not_shown_as_its_reason() {
    let drawn = Drawn::after(
        "lab commit seed=1299; 2222ms pause s2; 3488ms fault s3 refuse; 5251ms resume s2; 6389ms stop",
    );
    assert_eq!(count(&drawn, &["Voted yes"]), 0);
}

#[test]
fn the_timeline_does_not_serve_customers_who_cannot_pay() {
    let drawn = Drawn::after(
        "lab commit seed=8701; 2979ms partition o1 s2 | s3; 5466ms fault o1 crash-after-votes; 9156ms stop",
    );
    let mut bars = drawn.scene.requests.intervals().1.iter();
    assert_eq!(bars.rfind(|it| it.served() + it.harmed() > 0).unwrap().served(), 0);
}

#[test]
fn a_new_transfer_does_not_end_the_error_of_a_refusal() {
    let drawn = Drawn::after(
        "lab commit seed=5798; 2328ms fault s3 refuse; 2579ms cut o1 s2; 5632ms heal all; 6609ms stop",
    );
    assert!(drawn.scene.error.is_some());
}

#[test]
fn a_stuck_service_is_not_said_to_expect_more_votes() {
    let drawn = Drawn::after(
        "lab commit seed=3602; 3681ms cut o1 s3; 5145ms fault o1 crash-after-votes; 6313ms stop",
    );
    assert_eq!(count(&drawn, &["Waits for confirmation"]), 1);
}

#[test]
fn votes_on_two_transfers_do_not_look_like_agreement() {
    let drawn = Drawn::after(
        "lab commit seed=717; 2772ms cut o1 s2; 3482ms partition s3 | o1 s2; 5142ms pause s3; 7466ms stop",
    );
    assert_eq!(count(&drawn, &["Voted yes"]), 1);
}
