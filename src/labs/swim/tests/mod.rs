//! Checks suspicion timeouts against memberlist's test suite.

mod picture;

use faultline_kit::Setup;
use faultline_kit::detection::suspicion::Suspicion;
use faultline_sim::{NodeId, Span, Time};

use crate::LAB;
use crate::protocol::config::Config;

faultline_testkit::lab_tests!(crate::LAB);

/// Follows TestMemberList_ProbeNode_Suspect_Dogpile in memberlist's state_test.go: SuspicionMult 5,
/// SuspicionMaxTimeoutMult 2, ProbeInterval 100 ms.
#[test]
fn the_suspicion_timeout_matches_memberlist() {
    for (peers, confirmations, expected_ms) in [
        (1_u64, 0, 500),
        (2, 0, 500),
        (3, 0, 500),
        (4, 0, 1_000),
        (5, 0, 1_000),
        (5, 1, 750),
        (5, 2, 604),
        (5, 3, 500),
        (5, 4, 500),
    ] {
        let mut config = Config::new(&Setup::new(&LAB, 1));
        config.nodes = peers + 1;
        config.suspicion_mult = 5;
        config.most_mult = 2;
        config.period = Span::from_ms(100);

        let (least, most) = config.suspicion_range();
        let needed = config.required_confirmations();
        let mut suspicion = Suspicion::new(NodeId::server(1), Time::ZERO);
        for from in 0..confirmations {
            suspicion.confirm(NodeId::server(2 + from), needed);
        }

        let lasts = suspicion.timeout(needed, least, most).0 / 1_000;
        assert!(lasts.abs_diff(expected_ms) <= 25, "{peers} peers, {confirmations}: {lasts} ms");
    }
}

/// memberlist uses `k := m.config.SuspicionMult - 2`, or 0 if n − 2 < k.
#[test]
fn the_number_of_confirmations_matches_memberlist() {
    for (mult, members, expected) in [(4, 8, 2), (5, 8, 3), (8, 8, 6), (9, 8, 0), (1, 8, 0)] {
        let mut setup = Setup::new(&LAB, 1);
        setup.set_param("suspicion_mult", mult).unwrap();
        setup.set_param("members", members).unwrap();
        assert_eq!(
            Config::new(&setup).required_confirmations(),
            expected,
            "{mult}, {members} members"
        );
    }
}
