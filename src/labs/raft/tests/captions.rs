//! Tests that the captions on the stage agree with the served count.

use faultline_kit::Setup;
use faultline_sim::{Input, Span, Time};

use crate::LAB;

#[test]
fn a_client_is_shown_in_trouble_exactly_while_it_counts_as_failing() {
    let mut run = Setup::new(&LAB, 1).start().unwrap();
    faultline_kit::run_until(&mut *run, Time::ZERO + Span::from_secs(1));
    let leader = run.find("leader").unwrap();
    run.apply(&Input::Crash(leader)).unwrap();

    let mut has_failed = false;
    while run.now() < Time::ZERO + Span::from_secs(3) && run.skip() {
        let scene = run.scene();
        let captions = scene.nodes.iter().filter_map(|node| node.caption.as_ref());
        let troubled = captions.filter(|caption| caption.is_trouble).count() as u32;
        assert_eq!(troubled, scene.service.failing, "at {}", scene.time);
        has_failed |= troubled > 0;
    }
    assert!(has_failed);
}
