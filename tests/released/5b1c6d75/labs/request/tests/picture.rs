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
fn the_users_agree_with_the_served_count() {
    moments::assert_always(&crate::LAB, |drawn, count| {
        count.served == 1 || drawn.texts().all(|it| it != "Is served")
    });
}

#[test]
fn a_request_that_waits_at_a_slow_service_has_crossed_the_network() {
    let drawn = after("2100ms slow s1 200ms; 4349ms cut s1 c1; 5997ms heal s1 c1; 10248ms stop");
    let request = drawn.subject::<Payment>().attempts[0].unwrap().request;
    assert_eq!(request.fate, Fate::Travelling);
    assert!(request.arrives_at < drawn.scene.time);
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
