//! The picture, the headline and the settings describe the same moment in the same way.

use faultline_picture::{MarkShape, picture};
use faultline_play::explain::headline::CheckedHeadline;
use faultline_play::{Script, Session};
use faultline_sim::stage::Sign;
use faultline_sim::{Look, Scene, Time};

fn session_at(script: &str, ms: u64) -> Session {
    let script: Script = script.parse().expect("the script is valid");
    let mut session = Session::play_script(&script).expect("the setup is valid");
    session.seek_time(Time(ms * 1_000));
    session
}

fn scene_at(script: &str, ms: u64) -> Scene {
    session_at(script, ms).scene()
}

fn headline(session: &Session) -> CheckedHeadline {
    CheckedHeadline::of(session.lab(), session.run(), &session.scene())
}

/// Returns the texts of the desktop picture, each followed by a space.
fn picture_texts(scene: &Scene) -> String {
    let marks = picture(&faultline_kit::Lab::EMPTY, scene, 1_376.0, 520.0).marks;
    let texts = marks.into_iter().filter_map(|mark| match mark.ink {
        MarkShape::Text { text, .. } => Some(text + " "),
        _ => None,
    });
    texts.collect()
}

#[test]
fn bit_flip_is_shown_as_detected_only_after_a_read() {
    let script = "lab ecc seed=1 read_ms=60000 write_ms=600000 scrub_ms=0\n\
                  1s fault s1 flip 1 5\n2s command c1 read 1";
    let shows_detection = |scene: &Scene| {
        let marks = picture(&faultline_kit::Lab::EMPTY, scene, 1_376.0, 520.0).marks;
        marks.iter().any(|mark| matches!(mark.ink, MarkShape::Sign { sign: Sign::Seen, .. }))
    };
    let unread = scene_at(script, 1_500);
    let read = scene_at(script, 2_100);

    assert!(picture_texts(&unread).contains("Not read yet"), "{}", picture_texts(&unread));
    assert!(picture_texts(&read).contains("Repaired bit 5"), "{}", picture_texts(&read));
    assert_eq!((shows_detection(&unread), shows_detection(&read)), (false, true));
}

#[test]
fn steady_load_label_shows_the_configured_rate() {
    for (lab, label) in [("shed", "40 calls per second"), ("retry", "40 first tries per second")] {
        for ms in [3_000, 3_090, 4_990] {
            let script = format!("lab {lab} seed=1 rate=40 arrivals=constant");
            let texts = picture_texts(&scene_at(&script, ms));
            assert!(texts.contains(label), "{lab} at {ms} ms: {texts}");
        }
    }

    let texts = picture_texts(&scene_at("lab health seed=1", 5_600));
    assert!(texts.contains("Users 40 pages/s"), "{texts}");
    let overloaded =
        session_at("lab shed seed=1 policy=bounded threads=1 work_ms=50 rate=40", 4_990);
    let more = headline(&overloaded).more;
    assert!(more.starts_with("The average load is 40 calls/s, and the capacity is 20."), "{more}");
}

#[test]
fn headline_names_the_first_leader_immediately_after_the_election() {
    let mut crowned = 0;
    for ms in 195..215 {
        let session = session_at("lab raft seed=1", ms);
        let has_crown = session.scene().nodes.iter().any(|node| node.view.look == Look::Leader);
        let text = headline(&session).sentence.text;
        assert_eq!(text == "n4 is the leader (term 1).", has_crown, "at {ms} ms: {text}");
        crowned += u32::from(has_crown);
    }
    assert_eq!(crowned, 14);
}

#[test]
fn retry_storm_shows_the_retry_label_on_a_mobile_viewport() {
    let storm = faultline::labs::system::LAB.scenario("retry-storm").expect("the scenario exists");
    let marks =
        picture(&faultline_kit::Lab::EMPTY, &scene_at(storm.script, 12_000), 358.0, 272.0).marks;
    let is_label =
        |ink: &MarkShape| matches!(ink, MarkShape::Text { text, .. } if text.contains("2 retries"));
    assert!(marks.iter().any(|mark| is_label(&mark.ink)));
}
