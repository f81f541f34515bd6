//! Tests of [`Session`], using the test lab.

mod actions;
mod causality;
mod randomized;
mod scripted;
mod seek;

use faultline_kit::Setup;
use faultline_sim::{NodeId, Time};

use crate::testing::{RING, parse_ring_script};
use crate::{Limits, Session, run_script};

fn server(number: u8) -> NodeId {
    NodeId::server(number)
}

fn new_session() -> Session {
    Session::new(Setup::new(&RING, 1)).unwrap()
}

fn position_and_clock(session: &Session) -> (u64, Time) {
    (session.position(), session.clock())
}

/// Asserts that replaying a session's recording gives the same digest.
fn assert_reproducible(session: &Session) {
    for recording in [session.script(), session.script_to_here()] {
        let text = recording.to_string();
        let read = parse_ring_script(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
        let outcome = run_script(&read, Limits::default()).unwrap();
        assert!(outcome.problems.is_empty(), "{:?}\n{text}", outcome.problems);
        assert_eq!(Some(outcome.digest), read.digest, "{text}");
    }
    assert_eq!(session.script_to_here().digest, Some(session.digest()));
}
