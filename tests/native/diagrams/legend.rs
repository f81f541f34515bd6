//! The legend of the stage.

use faultline_diagrams::*;

use faultline_play::Session;
use faultline_sim::{Span, Time};

#[test]
fn the_legend_explains_exactly_what_is_on_the_stage() {
    let script = "lab raft seed=1\n300ms crash leader\n2s stop\n".parse().unwrap();
    let mut session = Session::play_script(&script).unwrap();
    let means = |session: &Session| -> Vec<String> {
        legend(&session.scene()).into_iter().map(|(_, means)| means).collect()
    };
    session.seek_time(Time::ZERO + Span::from_ms(290));

    let before = means(&session);
    assert!(before.contains(&"leader".to_string()) && !before.contains(&"crashed".to_string()));
    session.follow_script(100_000);
    assert!(means(&session).contains(&"crashed".to_string()));
}
