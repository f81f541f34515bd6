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
fn a_customer_who_counts_as_served_is_not_waiting() {
    assert_always(&LAB, |drawn, page| count(drawn, &["Is waiting"]) + page.served <= 2);
}

#[test]
fn the_timeline_does_not_serve_customers_who_cannot_pay() {
    let drawn = Drawn::after(
        "lab commit seed=8701; 2979ms partition o1 s2 | s3; 5466ms fault o1 crash-after-votes; 9156ms stop",
    );
    let mut bars = drawn.scene.requests.intervals().1.iter();
    assert_eq!(bars.rfind(|it| it.served() + it.harmed() > 0).unwrap().served(), 0);
}
