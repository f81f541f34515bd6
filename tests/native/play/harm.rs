//! Harm is drawn when it happens: users wait before they fail, and every failure follows an error.

use faultline::labs;
use faultline_play::Session;
use faultline_play::explain::faults::Fault;
use faultline_play::explain::faults::lanes::Lanes;
use faultline_play::explain::press::Presses;
use faultline_sim::{Fact, Span, Time, UserCount};
use faultline_testkit::effort;
use faultline_testkit::walk::random_run;

use crate::sim::overlapping_faults::session_at;

pub(super) const BULLY: &str = "bully seed=1 latency_ms_min=10 latency_ms_max=10 job=primary";
pub(super) const SHED: &str =
    "shed seed=3 arrivals=constant rate=50 threads=4 work=constant work_ms=40 policy=bounded";
pub(super) const DETECTORS: &str =
    "detectors seed=4 nodes=1 detector=timeout jitter_ms=0 latency_ms_min=0 latency_ms_max=0";

/// An entry of a lane. One under the playhead ends there.
#[derive(Debug, PartialEq)]
pub(super) struct Drawn {
    pub start: Time,
    pub end: Time,
    pub is_ongoing: bool,
    pub words: String,
}

impl Drawn {
    fn covers(&self, time: Time) -> bool {
        (self.start..=self.end).contains(&time)
    }

    pub fn milliseconds(&self) -> (u64, u64) {
        (self.start.0 / 1_000, self.end.0 / 1_000)
    }
}

/// Returns the entries of one kind, such as `waiting`.
pub(super) fn drawn(session: &Session, id: &str) -> Vec<Drawn> {
    let scene = session.run().outline();
    let faults = Fault::all(session.setup(), &scene, &Presses::of(session));
    let lanes = Lanes { lab: session.lab(), scene: &scene, faults: &faults };
    let entries = lanes.entries().into_iter().filter(|it| it.subject.id() == id);
    entries
        .map(|it| Drawn {
            start: it.start,
            end: it.end.unwrap_or(scene.time),
            is_ongoing: it.end.is_none(),
            words: lanes.description(&it),
        })
        .collect()
}

fn is_ongoing(session: &Session, id: &str) -> bool {
    drawn(session, id).last().is_some_and(|it| it.is_ongoing)
}

fn downtime(session: &Session) -> Fact {
    let reading = session.lab().reading("downtime").unwrap();
    session.run().read(reading, &[]).unwrap()
}

#[test]
fn every_failure_follows_an_error_and_no_held_up_user_is_served() {
    let runs =
        labs::ALL.iter().flat_map(|lab| (1..=effort(2, 12)).map(|seed| random_run(lab, seed, 2)));
    for (script, end) in runs {
        let mut session = Session::play_script(&script).unwrap();
        let mut previous_downtime = downtime(&session);
        let mut middle = None;
        for time in (0..end.0.min(16_000_000)).step_by(193_000).map(Time) {
            session.play_through(time);
            let count = session.run().user_count();
            let now = session.clock();

            let is_waiting = is_ongoing(&session, "waiting");
            assert!(!is_waiting || count.waiting + count.failed > 0, "at {now}\n{script}");

            // A healthy request of a core lab takes far less time.
            let is_core = ["bully", "raft", "breaker", "retry", "shed"].contains(&session.lab().id);
            let has_old_request = session.run().requests().waiting_for(Span::from_ms(600), now) > 0;
            if is_core && has_old_request && is_ongoing(&session, "fault") {
                assert!(is_waiting && count.waiting > 0, "{count:?} at {now}\n{script}");
            }

            let total = downtime(&session);
            assert!(
                total.amount().unwrap() >= previous_downtime.amount().unwrap(),
                "at {now}\n{script}"
            );
            previous_downtime = total;
            if is_waiting {
                middle = Some((now, session.run().outline().observations));
            }
        }

        let errors = drawn(&session, "error");
        let waits = drawn(&session, "waiting");
        for failure in drawn(&session, "failure") {
            let wait = waits.iter().find(|it| it.covers(failure.start));
            let since = wait.map_or(failure.start, |it| it.start);
            let has_error = errors.iter().any(|it| it.start <= failure.start && since <= it.end);
            assert!(has_error, "{failure:?} follows none of {errors:?}\n{script}");
        }

        if let Some((time, played)) = middle {
            session.seek_time(time);
            assert_eq!(session.run().outline().observations, played, "at {time}\n{script}");

            let mut linked = Session::play_script(&session.shared()).unwrap();
            linked.seek_time(time);
            assert_eq!(linked.run().outline().observations, played, "at {time}\n{script}");
        }
    }
}

#[test]
fn the_clients_of_a_dead_leader_wait_before_the_election() {
    let run = format!("{BULLY}; 2s crash n5");
    let before = session_at(&run, 2_300);
    assert_eq!(before.find("leader"), None);
    assert!(matches!(before.run().user_count(), UserCount { served: 0, waiting: 2, .. }));
    assert!(is_ongoing(&before, "waiting") && drawn(&before, "failure").is_empty());

    let after = session_at(&run, 4_000);
    let [wait] = &drawn(&after, "waiting")[..] else { panic!("one wait") };
    let [failure] = &drawn(&after, "failure")[..] else { panic!("one failure") };
    assert_eq!(wait.words, "w1 and w2 have to wait for an answer.");
    assert!(wait.start < Time(2_100_000) && wait.covers(failure.start), "{wait:?} {failure:?}");
    assert!(drawn(&after, "error")[0].covers(wait.start));
}

#[test]
fn a_delay_that_harms_nobody_stays_pale() {
    let session = session_at(&format!("{SHED}; 3s pause s1; 3300ms resume s1"), 6_000);
    assert_eq!((drawn(&session, "waiting").len(), drawn(&session, "failure").len()), (1, 0));
    assert_eq!(downtime(&session), Span::ZERO.into());
}

#[test]
fn requests_pile_up_at_a_paused_service() {
    let session = session_at(&format!("{SHED}; 3s pause s1"), 5_000);
    let [error] = &drawn(&session, "error")[..] else { panic!("one error") };
    assert_eq!(error.words, "Requests pile up at the service, which is paused.");
    assert!(error.is_ongoing && error.start < Time(3_100_000), "{error:?}");

    // A second of requests is open, and all but the newest wait, although others have already failed.
    let count = session.run().user_count();
    assert!(count.failed > 0 && (44..=50).contains(&count.waiting), "{count:?}");
}

#[test]
fn the_requests_of_a_cut_off_client_are_lost() {
    let session = session_at("raft seed=1; 2s partition c1 | n1 n2 n3 n4 n5 c2", 5_000);
    let errors = drawn(&session, "error");
    assert_eq!(errors.last().unwrap().words, "A cut link blocks the requests of c1.");
    assert_eq!(drawn(&session, "waiting")[0].words, "c1 has to wait for an answer.");
    assert_eq!(session.run().user_count().served, 1);
}

#[test]
fn a_cut_off_leader_is_an_error_before_its_followers_notice() {
    let session = session_at("raft seed=1; 2s partition n4 | n1 n2 n3 n5 c1 c2", 2_050);
    let [error] = &drawn(&session, "error")[..] else { panic!("one error") };
    assert_eq!(
        (error.milliseconds(), &*error.words),
        ((2_000, 2_050), "No leader with a majority.")
    );
}

#[test]
fn a_suspected_node_is_crashed_or_alive_but_silent() {
    let error = |fault: &str| {
        let session = session_at(&format!("{DETECTORS}; 3s {fault} n1"), 5_000);
        drawn(&session, "error").pop().filter(|it| it.is_ongoing).map(|it| it.words)
    };
    assert_eq!(error("pause").unwrap(), "Node 1 is suspected: it is alive, but silent.");
    assert_eq!(error("crash").unwrap(), "Node 1 is not running.");
}

#[test]
fn a_failure_ends_with_its_last_harmed_request() {
    let run = format!("{SHED}; 3s crash s1; 5s restart s1");
    for ms in [6_100, 9_000] {
        let session = session_at(&run, ms);
        let [failure] = &drawn(&session, "failure")[..] else { panic!("one failure") };
        assert_eq!((failure.milliseconds(), failure.is_ongoing), ((3_960, 5_980), false));
        assert_eq!(downtime(&session), failure.end.since(failure.start).into());
        assert_eq!(session.run().user_count().failed, 0);
        assert_eq!(drawn(&session, "error").last().unwrap().end, failure.end);
    }
}

#[test]
fn a_failure_does_not_flicker_while_some_calls_fail() {
    let run = format!("{SHED}; 2s fault s1 failing 20%");
    assert!((30..80).all(|tenth| is_ongoing(&session_at(&run, tenth * 100), "failure")));
    assert_eq!(drawn(&session_at(&run, 8_000), "failure").len(), 1);
}
