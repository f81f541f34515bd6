//! The timeline's lanes. Each lab's random runs check that the lamps equal the state.

use faultline::labs;
use faultline_diagrams::lanes::{BADGE_WIDTH, Bar, fault_rows, place};
use faultline_diagrams::timeline::TimeScale;
use faultline_play::Session;
use faultline_play::explain::faults::Fault;
use faultline_play::explain::faults::lanes::{Lane, Lanes};
use faultline_play::explain::press::Presses;
use faultline_play::story::{Story, StoryProgress};
use faultline_sim::requests::WINDOW;
use faultline_sim::{Span, Time};
use faultline_testkit::effort;
use faultline_testkit::walk::random_run;

use crate::sim::overlapping_faults::session_at;

const RAFT_RUN: &str =
    "raft seed=1 reads_percent=0; 1s crash n4; 3s crash n1; 4s crash n3; 6s restart n4";

fn with_lanes<T>(session: &Session, read: impl FnOnce(Lanes<'_>) -> T) -> T {
    let scene = session.run().outline();
    let faults = Fault::all(session.setup(), &scene, &Presses::of(session));
    read(Lanes { lab: session.lab(), scene: &scene, faults: &faults })
}

/// Returns the start and the end of each entry of one kind, in milliseconds.
fn periods(session: &Session, id: &str) -> Vec<(u64, Option<u64>)> {
    with_lanes(session, |lanes| {
        let entries = lanes.entries().into_iter().filter(|it| it.subject.id() == id);
        entries.map(|it| (it.start.0 / 1_000, it.end.map(|end| end.0 / 1_000))).collect()
    })
}

fn lamps(run: &str, ms: u64) -> Vec<Lane> {
    with_lanes(&session_at(run, ms), |lanes| lanes.lit())
}

#[test]
fn the_second_of_three_crashes_is_masked_and_the_restart_ends_the_long_failure() {
    let session = session_at(RAFT_RUN, 8_000);
    assert_eq!(periods(&session, "fault"), [(1_000, Some(6_000)), (3_000, None), (4_000, None)]);
    assert!(periods(&session, "error").iter().all(|it| it.1 < Some(3_000) || it.0 >= 4_000));
    assert_eq!(lamps(RAFT_RUN, 3_500), [Lane::Fault]);
    assert_eq!(lamps(RAFT_RUN, 5_500), Lane::ALL);

    let mut long = periods(&session, "failure");
    long.retain(|(start, end)| end.unwrap() - start > 1_000);
    let [(start, Some(end))] = long[..] else { panic!("{long:?}") };
    assert_eq!((start / 100, end / 100), (45, 60));
    assert_eq!(periods(&session, "recovered").last(), Some(&(end, Some(end))));
}

#[test]
fn an_overload_is_a_fault_and_a_harmless_rise_is_not() {
    assert_eq!(lamps("shed rate=30; 1s set rate 40", 6_000), []);

    let session = session_at("shed rate=30; 1s set rate 400; 5s set rate 30", 6_000);
    assert_eq!(periods(&session, "fault"), [(1_000, Some(5_000))]);

    let session =
        session_at("shed rate=30; 1s set rate 400; 3s set rate 600; 5s set rate 40", 9_000);
    assert_eq!(periods(&session, "fault"), [(1_000, Some(3_000)), (3_000, Some(5_000))]);

    // The second overload begins while users still suffer from the first.
    let run = "shed policy=none rate=30; 1s set rate 500; 4s set rate 30; 5s set rate 500";
    assert_eq!(periods(&session_at(run, 6_000), "fault"), [(1_000, Some(4_000)), (5_000, None)]);
}

#[test]
fn lost_writes_stay_visible_after_the_network_heals() {
    let run = "bully job=primary; 2s partition n1 n2 w1 | n3 n4 n5 w2; 8s heal all";
    let damage = periods(&session_at(run, 20_000), "damage");
    assert!(matches!(damage[..], [(8_000..=9_000, None)]), "{damage:?}");
    assert_eq!(lamps(run, 20_000), []);
    assert!(periods(&session_at(run, 20_000), "recovered").iter().all(|it| it.0 < damage[0].0));

    // While both bars are short, their words compete for the room after the playhead.
    with_lanes(&session_at(run, 8_500), |lanes| {
        let bars = place(&lanes, TimeScale { from: Time::ZERO, to: Time(20_000_000) }, 1_000.0);
        let labelled =
            bars.iter().filter(|it| it.subject().lane() == Lane::Failure && !it.labels.is_empty());
        assert_eq!(labelled.map(|it| it.subject().id()).collect::<Vec<_>>(), ["failure"]);
    });
}

#[test]
fn a_wrong_bit_and_leaked_memory_are_errors_before_they_have_an_effect() {
    for run in [
        "ecc read_ms=60000 scrub_ms=0 write_ms=600000; 1s fault s1 flip 1 3",
        "supervisor leak_percent=1; 1s fault w2 leak",
    ] {
        let lit = lamps(run, 3_000);
        assert!(lit.contains(&Lane::Error) && !lit.contains(&Lane::Failure), "{run}: {lit:?}");
    }
}

#[test]
fn the_words_of_a_fault_do_not_cover_the_restart_that_ends_it() {
    let run = "retry; 1s fault d1 failing 100%; 3s crash d1; +0ms restart d1";
    with_lanes(&session_at(run, 4_000), |lanes| {
        let mut bars = place(&lanes, TimeScale { from: Time::ZERO, to: Time(20_000_000) }, 1_000.0);
        bars.retain(|it| it.subject().lane() == Lane::Fault);
        assert!(bars[0].reach() <= bars[1].left, "{bars:?}");
    });
}

#[test]
fn the_first_story_introduces_one_lane_at_a_time() {
    let mut session = Story::opening(labs::find("progression").unwrap(), 1).unwrap();
    let mut progress = StoryProgress::begin(Story::of(session.lab()), &session).unwrap();
    let mut hidden = Vec::new();
    while progress.go_to_next(&mut session).unwrap() {
        hidden.push(progress.hidden_lanes().len());
    }
    assert_eq!(hidden, [3, 2, 2, 1, 1, 1, 0, 0, 0, 0, 0]);
}

#[test]
fn an_untouched_core_lab_draws_nothing() {
    for lab in ["bully", "raft", "breaker", "retry", "shed", "detectors"] {
        let mut session = Story::opening(labs::find(lab).unwrap(), 1).unwrap();
        session.play_through(Time(60_000_000));
        with_lanes(&session, |lanes| assert_eq!(lanes.entries(), [], "{lab}"));
    }
}

#[test]
fn the_failure_lane_is_the_history_of_the_service_however_the_playhead_arrives() {
    let runs =
        labs::ALL.iter().flat_map(|lab| (1..=effort(1, 8)).map(|seed| random_run(lab, seed, 2)));
    for (script, end) in runs {
        let mut played = Session::play_script(&script).unwrap();
        let mut samples = Vec::new();
        while played.clock() < end {
            let before = played.clock();
            played.play_through(before + Span::from_ms(97));
            if played.clock() == before {
                break;
            }
            let is_lit = with_lanes(&played, |lanes| lanes.ongoing(Lane::Failure).is_some());
            samples.push((played.clock(), (played.service().failed, is_lit)));
        }

        let last = played.run().outline().observations;
        for (time, (has_failed, is_lit)) in &samples {
            let bar = last.failures.iter().rfind(|it| it.start <= *time);
            let is_covered = bar.as_ref().is_some_and(|it| it.end.is_none_or(|end| *time < end));
            assert!(*has_failed || !is_covered && !is_lit, "at {time}\n{script}");

            // The verdict outlasts a bar only by its window, or while no request has an outcome.
            if *has_failed && !is_covered {
                let end = bar.and_then(|it| it.end).expect("a failure has a bar");
                let is_idle = played.run_at_time(*time).requests().last_served_at() <= Some(end);
                assert!(time.since(end) <= WINDOW || is_idle, "at {time}\n{script}");
            }
        }

        let time = samples[samples.len() * 2 / 3].0;
        let mut linked = Session::play_script(&script).unwrap();
        linked.play_through(time);
        played.play_through(time);
        let readings = |session| {
            with_lanes(session, |lanes| {
                lanes
                    .entries()
                    .iter()
                    .map(|it| (lanes.description(it), lanes.period(it)))
                    .collect::<Vec<_>>()
            })
        };
        assert_eq!(readings(&played), readings(&linked), "{script}");
    }
}

#[test]
fn merged_failures_are_counted_and_not_shown_as_one_long_failure() {
    with_lanes(&session_at("heartbeat threshold=1 loss_percent=20", 600_000), |lanes| {
        let bars = place(&lanes, TimeScale { from: Time::ZERO, to: lanes.scene.time }, 280.0);
        let failures: Vec<_> = bars.iter().filter(|it| it.subject().id() == "failure").collect();
        assert!(
            failures.iter().map(|it| it.summary().count).sum::<usize>()
                > lanes.scene.failures.len()
        );

        let labels: Vec<_> = failures.iter().flat_map(|it| &it.labels).map(|it| &it.text).collect();
        assert!(!labels.is_empty() && labels.iter().all(|it| it.contains(" fail")), "{labels:?}");
    });
}

#[test]
fn words_are_whole_and_within_their_period_and_a_continuous_error_is_one_bar() {
    for lab in ["bully", "raft", "breaker", "retry", "shed", "detectors"] {
        for seed in 1..=effort(2, 10) {
            let (script, _) = random_run(labs::find(lab).unwrap(), seed, 2);
            let mut session = Session::play_script(&script).unwrap();
            session.play_through(Time(9_000_000));

            with_lanes(&session, |lanes| {
                let scale = TimeScale { from: Time(3_000_000), to: Time(12_000_000) };
                let x = |time| scale.fraction_at(time).clamp(0.0, 1.0) * 1_000.0;
                let bars = place(&lanes, scale, 1_000.0);
                for bar in &bars {
                    for label in &bar.labels {
                        let mut subjects = bar.entries.iter().copied().chain([bar.summary()]);
                        assert!(
                            subjects.any(|it| lanes.labels(&it).contains(&label.text)),
                            "{bar:?}"
                        );
                        let end = bar.summary().end.map_or(1_000.0, x);
                        assert!(bar.left <= label.left && label.right <= end, "{bar:?}");
                    }
                }

                let errors = bars.iter().filter(|it| it.subject().id() == "error");
                let periods: Vec<_> = errors.map(Bar::summary).collect();
                assert!(periods.windows(2).all(|it| it[0].end < Some(it[1].start)), "{periods:?}");
            });
        }
    }
}

#[test]
fn an_error_that_changes_its_description_is_one_period() {
    with_lanes(
        &session_at("bully seed=1 latency_ms_min=10 latency_ms_max=10; 2s crash n5", 4_000),
        |lanes| {
            let bars = place(&lanes, TimeScale { from: Time::ZERO, to: Time(20_000_000) }, 1_000.0);
            let error = bars.iter().find(|it| it.subject().id() == "error").unwrap();
            let states: Vec<_> = error
                .readings()
                .iter()
                .map(|it| (lanes.description(it), it.start.0 / 1_000))
                .collect();
            assert_eq!(
                states,
                [("No leader.".into(), 2_000), ("Not all follow the leader.".into(), 2_436)]
            );
            assert!(lanes.period(&error.summary()).starts_with("It lasted"));
        },
    );
}

#[test]
fn a_present_error_has_words_on_a_phone() {
    for (run, words, is_wrapped) in [
        ("shed seed=1; 1s pause s1", "Requests pile up", false),
        ("breaker seed=1; 1s crash s1", "Calls do not reach the service", true),
    ] {
        let session = (4_000..6_000).step_by(250).map(|ms| session_at(run, ms)).find(|session| {
            with_lanes(session, |it| {
                it.ongoing(Lane::Error)
                    .is_some_and(|error| it.description(&error).starts_with(words))
            })
        });
        with_lanes(&session.expect(run), |lanes| {
            let to = Time(lanes.scene.time.0 * 2);
            let bars = place(&lanes, TimeScale { from: Time::ZERO, to }, 280.0);
            let label = bars
                .iter()
                .rfind(|it| it.subject().id() == "error")
                .unwrap()
                .labels
                .last()
                .unwrap();
            assert_eq!((label.text.as_str(), label.is_wrapped), (words, is_wrapped), "{run}");
        });
    }
}

#[test]
fn crowded_lanes_keep_every_bar_and_nothing_overlaps() {
    let crashes: String =
        (1..=10).map(|it| format!("; {}ms crash n{it}", 1_000 + 300 * it)).collect();
    let flapping = "heartbeat threshold=1 loss_percent=20".to_string();
    for (run, ms, rows) in [(format!("raft nodes=12{crashes}"), 6_000, 3), (flapping, 200_000, 2)] {
        with_lanes(&session_at(&run, ms), |lanes| {
            for width in [280.0, 1_000.0] {
                let bars = place(&lanes, TimeScale::for_run(lanes.scene.time, None), width);
                let drawn =
                    bars.iter().flat_map(|it| &it.entries).filter(|it| it.subject.mark().is_none());
                let all = lanes.entries().into_iter().filter(|it| it.subject.mark().is_none());
                assert_eq!((drawn.count(), fault_rows(&bars)), (all.count(), rows), "{run}");

                for (index, bar) in bars.iter().enumerate() {
                    let is_alike = |it: &&Bar<'_>| {
                        (it.subject().id(), it.row) == (bar.subject().id(), bar.row)
                    };
                    let end = if bar.subject().mark().is_some() {
                        bar.left + BADGE_WIDTH
                    } else {
                        bar.reach()
                    };
                    let next = bars[index + 1..].iter().find(is_alike);
                    assert!(
                        next.is_none_or(|it| end <= it.left + 0.01),
                        "{run}: {bar:?} and {next:?}"
                    );
                }
            }
        });
    }
}
