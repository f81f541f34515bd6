//! Tests that the picture stays true when nodes are crashed, paused, slow or cut off.

use faultline_testkit::drawn::Drawn;
use faultline_testkit::moments;

use crate::spec::history::Fate;
use crate::view::{Payment, ShopState};

fn after(lines: &str) -> Drawn {
    Drawn::after(&format!("lab request seed=1; {lines}"))
}

fn shop(lines: &str) -> ShopState {
    after(lines).subject::<Payment>().shop
}

#[test]
fn a_payment_is_confirmed_even_after_many_attempts() {
    assert_eq!(shop("1s pause s1; 8s resume s1; when all-confirmed: stop"), ShopState::Confirmed);
}

#[test]
fn the_timeout_of_a_paused_shop_does_not_run() {
    assert!(matches!(shop("1s crash s1; 5s stop"), ShopState::Waiting { .. }));
    assert_eq!(shop("1s crash s1; 4s pause c1; 5s stop"), ShopState::Stopped);
}

#[test]
fn a_request_to_a_crashed_service_is_not_blamed_on_the_link() {
    let fate = |lines| after(lines).subject::<Payment>().attempts[0].map(|it| it.request.fate);
    assert_eq!(fate("1s crash s1; 5s stop"), Some(Fate::ReceiverDown));
    assert_eq!(fate("1s cut c1 s1; 5s stop"), Some(Fate::Lost));
}

#[test]
fn replies_to_an_earlier_payment_are_not_shown_with_the_latest() {
    let drawn = after("2100ms slow s1 200ms; 4349ms cut s1 c1; 5997ms heal s1 c1; 10248ms stop");
    let payment = drawn.subject::<Payment>();
    assert_eq!((payment.charges, payment.duplicate_detected), (0, false));
    assert!(payment.attempts.iter().flatten().all(|it| it.reply.is_none()));
}

#[test]
fn a_double_charge_is_shown_with_the_attempt_that_caused_it() {
    let faults = "1s cut s1 c1; 1300ms crash s1; 1400ms restart s1";
    let drawn =
        Drawn::after(&format!("lab request seed=1 variant=memory-not-saved; {faults}; 5s stop"));
    assert_eq!(drawn.subject::<Payment>().attempts.map(|it| it?.charge), [Some(1), Some(2)]);
}

#[test]
fn the_users_agree_with_the_served_count() {
    moments::assert_always(&crate::LAB, |drawn, count| {
        count.served == 1 || drawn.texts().all(|it| it != "Is served")
    });
}

#[test]
fn old_attempts_are_not_shown_as_current() {
    let drawn = after("2495ms crash s1; 4742ms crash c1; 5584ms restart s1; 7s stop");
    assert_eq!(drawn.texts().filter(|it| it.ends_with("the shop stopped")).count(), 2);
    assert!(drawn.texts().all(|it| it != "Service crashed"));
}

#[test]
fn a_request_that_waits_at_a_slow_service_has_crossed_the_network() {
    let drawn = after("2100ms slow s1 200ms; 4349ms cut s1 c1; 5997ms heal s1 c1; 10248ms stop");
    let request = drawn.subject::<Payment>().attempts[0].unwrap().request;
    assert_eq!(request.fate, Fate::Travelling);
    assert!(request.arrives_at < drawn.scene.time);
}

#[test]
fn the_attempt_that_charged_is_shown_after_a_long_wait() {
    let drawn = after("1s partition c1 | s1; 2s pause s1; 3s heal c1 s1; 6s resume s1; 7s stop");
    assert_eq!(drawn.subject::<Payment>().attempts[0].unwrap().charge, Some(1));
}

#[test]
fn attempts_after_the_pictured_one_are_counted() {
    let faults = "2905ms crash c1; 4752ms restart c1; 6134ms slow c1 200ms";
    let drawn = Drawn::after(&format!("lab request seed=5205; {faults}; 7182ms stop"));
    assert!(drawn.texts().any(|it| it.contains("2 of 3")));
}

#[test]
fn a_reply_that_is_not_read_yet_is_not_called_lost() {
    moments::assert_always(&crate::LAB, |drawn, _| {
        let reply = drawn.subject::<Payment>().attempts[0].and_then(|it| it.reply);
        reply.is_none_or(|it| it.fate != Fate::Travelling)
            || drawn.texts().all(|it| !it.contains("no reply came"))
    });
}

#[test]
fn a_request_that_arrived_before_the_crash_did_not_find_the_service_down() {
    let drawn = Drawn::after("lab request; 1s pause s1; 2s crash s1; 3s stop");
    let fates = drawn.subject::<Payment>().attempts.map(|it| it.unwrap().request.fate);
    assert_eq!(fates.map(|it| it == Fate::ReceiverDown), [false, true]);
}

#[test]
fn a_message_that_never_left_its_crashed_sender_is_not_lost_on_the_link() {
    let drawn =
        Drawn::after("lab request seed=8025; 2505ms slow c1 200ms; 3814ms crash c1; 6955ms stop");
    assert!(drawn.texts().all(|it| !it.contains("lost")));
    let drawn = Drawn::after(
        "lab request seed=3900; 1022ms slow s1 200ms; 1281ms crash s1; 2384ms pause c1; 5892ms stop",
    );
    assert!(drawn.texts().all(|it| !it.contains("lost")));
}

#[test]
fn a_lost_or_charged_attempt_is_never_called_a_repeat() {
    for lines in [
        "1066ms cut s1 c1; 1373ms cut c1 s1; 2906ms crash c1; 3814ms heal all; 4164ms stop",
        "1535ms slow s1 200ms; 3174ms cut c1 s1; 6223ms heal all; 6520ms stop",
    ] {
        assert!(after(lines).texts().all(|it| !it.contains("Same payment")), "{lines}");
    }
    moments::assert_always(&crate::LAB, |drawn, _| {
        let attempt = drawn.subject::<Payment>().attempts[1];
        attempt.is_none_or(|it| it.charge.is_none() && it.request.fate != Fate::Lost)
            || drawn.texts().all(|it| !it.contains("Same payment"))
    });
}

#[test]
fn a_lost_attempt_does_not_hide_a_recognized_repeat() {
    let drawn =
        Drawn::after("lab request seed=2726; 3236ms cut s1 c1; 6142ms cut c1 s1; 7942ms stop");
    assert!(drawn.texts().any(|it| it.contains("earlier repeat")));
}
