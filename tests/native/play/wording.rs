//! The words for actions and failures, and their colours.

use faultline::labs::ALL;
use faultline_kit::Lab;
use faultline_play::explain::actions::tell_inputs;
use faultline_play::explain::faults::Fault;
use faultline_play::explain::faults::lanes::Lanes;
use faultline_play::explain::headline::{CheckedHeadline, CountText, Emphasis, suggested_actions};
use faultline_play::explain::names::words::summary_with_count;
use faultline_play::explain::press::Presses;
use faultline_play::explain::walk::{Moment, Source, walk};
use faultline_play::{Script, Session};
use faultline_sim::{Input, Time};
use faultline_testkit::explanation::session_after;

fn script(lines: &str) -> Script {
    lines.replace("; ", "\n").parse().unwrap()
}

fn walk_of(lines: &str) -> Vec<Moment> {
    let script = script(lines);
    let end: Time = session_after(&script).clock();
    walk(&Session::play_script(&script).unwrap(), end)
}

/// Returns the inputs of each suggested action, command, fault and value of a live setting. Of numbers, it has the limits.
fn offered_actions(lab: &'static Lab) -> Vec<Vec<Input>> {
    let scene = session_after(&script(&format!("lab {}; 100ms stop", lab.id))).scene();
    let mut actions: Vec<Vec<Input>> =
        suggested_actions(lab, &scene).into_iter().map(|it| it.inputs).collect();

    let target = |definition| {
        let mut nodes = scene.nodes.iter().map(|it| it.id);
        nodes.find(|it| lab.is_target(*it, definition)).unwrap_or(scene.nodes[0].id)
    };
    actions.extend(lab.commands.iter().map(|it| vec![Input::Command(target(it), it.example())]));
    actions.extend(lab.faults.iter().map(|it| vec![Input::Fault(target(it), it.example())]));

    for param in lab.params.iter().filter(|it| it.live) {
        let (min, max) = param.range;
        let values = if param.choices.is_empty() { vec![min, max] } else { (min..=max).collect() };
        actions.extend(values.into_iter().map(|it| vec![Input::Set(param.name.into(), it)]));
    }
    actions
}

/// Returns whether a text has a word that can be a verb in the present tense, other than its first.
fn has_verb(text: &str) -> bool {
    const PLURAL_VERBS: [&str; 13] = [
        "reach", "are", "have", "wait", "send", "carry", "use", "get", "back", "may", "will",
        "crash", "need",
    ];
    let mut words = text.trim_end_matches('.').split(' ').skip(1);
    words.any(|it| it.trim_end_matches([',', ':']).ends_with('s') || PLURAL_VERBS.contains(&it))
}

#[test]
fn every_action_of_every_lab_is_a_sentence() {
    // Script syntax, an unfilled label, and the general form of a setting with a label that is no singular noun.
    const MISTAKES: [&str; 11] = [
        "the input “",
        "{",
        "_",
        ") is now",
        " for is now",
        " after is now",
        " every is now",
        " to is now",
        " by changes to",
        "ts is now",
        "ds is now",
    ];

    let mut wrong = Vec::new();
    for lab in ALL {
        for inputs in offered_actions(lab) {
            let text = tell_inputs(lab, &inputs);
            let is_mistake = |it: &&str| {
                // In "the number of threads is now 4", the plural is not the subject.
                let has_other_subject = text.contains(" of ") || text.contains(" between ");
                text.contains(it) && !(it.ends_with("s is now") && has_other_subject)
            };
            if !text.ends_with('.') || !has_verb(&text) || MISTAKES.iter().any(is_mistake) {
                wrong.push(format!("{}: {inputs:?}: {text}", lab.id));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_sentence_for_a_setting_belongs_to_a_live_setting() {
    for lab in ALL {
        for key in lab.labels.iter().filter_map(|(key, _)| key.strip_prefix("done=set ")) {
            let (name, word) = key.split_once(' ').map_or((key, None), |it| (it.0, Some(it.1)));
            let param = lab.param(name).filter(|it| it.live);
            let param = param.unwrap_or_else(|| panic!("{}: {key}", lab.id));

            let value = word.map_or(param.default, |it| param.read(it).unwrap());
            assert!((param.range.0..=param.range.1).contains(&value), "{}: {key}", lab.id);
        }
    }
}

#[test]
fn every_action_of_an_instant_is_told_or_summed_up() {
    for (lines, told) in [
        (
            "lab raft load=0; 1s partition n4 n1 c1 | n2 n3 n5 c2; +0ms command c1 put x 1; +0ms command c2 put x 2",
            "n4, n1 and c1 are cut off from n2, n3, n5 and c2. c1 sends “put x 1” to n1. c2 sends “put x 2” to n2.",
        ),
        (
            "lab raft; 1s crash n1; +0ms wipe n1; +0ms crash n2; +0ms wipe n2; +0ms restart n1; +0ms restart n2",
            "n1 and n2 crash. n1 and n2 lose the data on their disks. n2 restarts. n1 restarts with an empty disk",
        ),
        (
            "lab raft; 1s pause n1; +0ms resume n1; +0ms pause n1",
            "n1 is paused. n1 resumes, and handles whatever has waited for it. n1 is paused.",
        ),
        (
            "lab raft; 1s link n1 n2 loss=20%; +0ms link n2 n1 loss=20%",
            "The link between n1 and n2 now loses 20% of its messages.",
        ),
        (
            "lab breaker; 1s command c1 request; +0ms command c1 request; +0ms command c1 request",
            "A user sends a request. 2 similar actions follow.",
        ),
        (
            "lab progression; 1s fault s1 memory-leak; +0ms fault s1 deadlock; +0ms fault s1 overheating; \
             +0ms fault s1 bad-sector; +0ms fault s1 bit-flip; +0ms fault s1 bad-config; +0ms fault s1 design-flaw",
            "The order service has a memory leak. The order service has a defect that can cause a deadlock. \
             The order service has a broken fan. 4 more actions follow.",
        ),
        (
            "lab retry; 1s set budget none; +0ms set timeout_ms 200",
            "No budget limits the retries any more. The call timeout is now 200 ms.",
        ),
    ] {
        let walk = walk_of(&format!("{lines}; +1ms stop"));
        let action = walk.iter().find(|it| it.source == Source::Action).unwrap().headline.claim();
        assert!(action.starts_with(told), "{action}");
    }
}

#[test]
fn a_present_fault_is_a_sentence() {
    let session = session_after(&script("lab breaker; 1s fault s1 slow 100ms; +1ms stop"));
    let all = CheckedHeadline::candidates(session.lab(), session.run(), &session.scene());
    let fault = all.iter().find(|it| it.id == "fault_present").unwrap();
    assert_eq!(fault.claim(), "The service takes 100 ms longer for each request.");
}

#[test]
fn without_requests_nobody_is_served_or_counted() {
    for lines in [
        "lab bully; 1s crash n5",
        "lab raft clients=0; 1s crash leader",
        "lab heartbeat; 1s crash n1",
        "lab generals generals=3; 1s fault n3 tell n2 retreat",
    ] {
        let lines = format!("{lines}; 8s stop");
        let mut texts: Vec<String> =
            walk_of(&lines).into_iter().map(|it| it.headline.sentence.text).collect();

        let mut session = session_after(&script(&lines));
        for time in [8_000_000, 1_050_000] {
            session.seek_time(Time(time));
            let (lab, run, scene) = (session.lab(), session.run(), session.scene());
            assert_eq!(CountText::new(&run.user_count(), &scene.service), None, "{lines}");

            let faults = Fault::all(session.setup(), &scene, &Presses::of(&session));
            let lanes = Lanes { lab, scene: &scene, faults: &faults };
            texts.extend(
                lanes
                    .entries()
                    .iter()
                    .flat_map(|it| [lanes.description(it), lanes.labels(it).concat()]),
            );
            let headlines = CheckedHeadline::candidates(lab, run, &scene);
            texts.extend(headlines.into_iter().map(|it| it.sentence.text));
            texts.push(summary_with_count(&scene, &run.user_count()));
        }

        texts.retain(|it| ["served", "user", "request"].iter().any(|word| it.contains(word)));
        assert_eq!(texts, [""; 0], "{lines}");
    }
}

#[test]
fn the_name_of_a_fault_calls_one_cut_link_a_link() {
    for (action, name) in [
        ("partition n1 | n2", "link between n1 and n2 cut"),
        ("partition n1 | n2 n3", "n1 cut off from n2 and n3"),
    ] {
        let session = session_after(&script(&format!("lab raft; 1s {action}; 2s stop")));
        let faults = Fault::all(session.setup(), &session.scene(), &Presses::of(&session));
        let names: Vec<_> = faults.iter().map(|it| it.description(session.lab())).collect();
        assert_eq!(names, [name]);
    }
}

#[test]
fn only_the_failure_is_red_and_it_is_not_called_an_error() {
    let walk = walk_of("lab breaker; 1s fault s1 failing 100%; 3s command s1 mend; 8s stop");
    let red = walk.iter().filter(|it| it.headline.emphasis() == Emphasis::Failure);
    assert_eq!(red.map(|it| it.headline.id).collect::<Vec<_>>(), ["harmed"]);
    assert!(walk.iter().all(|it| !it.headline.claim().contains("an error")));

    let decisions: Vec<_> = walk.iter().filter(|it| it.source == Source::Decision).collect();
    assert!(decisions.len() > 2);
    assert!(decisions.iter().all(|it| it.headline.emphasis() == Emphasis::Notable));
}
