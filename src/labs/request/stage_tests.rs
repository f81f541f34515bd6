//! Tests that the stage stays true when nodes are crashed, paused or cut off.

use faultline_sim::stage::{Figure, Part, PartKind, Shape, Sign, Stage};
use faultline_testkit::played_script::play_script;

fn stage_after(lines: &str) -> Stage {
    play_script("lab request seed=1\n", lines).scene.stage
}

/// Returns all parts of the wide picture.
fn parts(stage: &Stage) -> Vec<&Part> {
    let (mut found, mut open) = (Vec::new(), Vec::from_iter(stage.parts.iter().rev()));
    while let Some(part) = open.pop() {
        found.push(part);
        open.extend(part.children(false).into_iter().rev());
    }
    found
}

fn shop(lines: &str) -> Figure {
    let stage = stage_after(lines);
    let found = parts(&stage).into_iter().find_map(|part| match &part.what {
        PartKind::Figure(figure) if figure.shape == Shape::Disc => Some(figure.clone()),
        _ => None,
    });
    found.expect("the shop is drawn as a disc")
}

#[test]
fn a_payment_is_confirmed_even_if_only_replies_are_in_view() {
    let lines = "1s pause s1; 8s resume s1; when all-confirmed: stop";
    assert_eq!(shop(lines).sign, Some(Sign::Right));
}

#[test]
fn the_timeout_of_a_paused_shop_does_not_run() {
    assert!(shop("1s crash s1; 5s stop").timer.is_some());
    assert!(shop("1s crash s1; 4s pause c1; 5s stop").timer.is_none());
}

#[test]
fn a_request_to_a_crashed_service_is_not_blamed_on_the_link() {
    let loss = |lines: &str| {
        let stage = stage_after(lines);
        let found = parts(&stage).into_iter().find_map(|part| match &part.what {
            PartKind::Exchange(messages) => messages[0].loss.clone(),
            _ => None,
        });
        found.expect("the oldest request is lost")
    };
    assert_ne!(loss("1s crash s1; 5s stop"), loss("1s cut c1 s1; 5s stop"));
}
