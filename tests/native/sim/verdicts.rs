//! Regression tests of verdicts and narration.

use faultline_play::explain::narrate::Narrator;
use faultline_play::{Limits, Script, ScriptOutcome, watch_script};

use crate::diagrams::picture_says;

/// Plays a script, and returns its outcome and the narration of its notable steps.
fn play_and_narrate(text: &str) -> (ScriptOutcome, Vec<String>) {
    let script: Script = text.replace("; ", "\n").parse().unwrap();
    let narrator = Narrator::new(script.setup.lab());
    let mut sentences = Vec::new();
    let outcome = watch_script(&script, Limits::default(), &mut |step, _| {
        sentences.extend(step.is_turning_point().then(|| narrator.sentence(step)));
    });
    (outcome.unwrap(), sentences)
}

fn count_sentences_with(sentences: &[String], words: &str) -> usize {
    sentences.iter().filter(|sentence| sentence.contains(words)).count()
}

#[test]
fn affected_user_count_grows_sublinearly_with_canary_size() {
    let median = |percent: u64| {
        let hurt = |seed: u64| {
            let text = format!(
                "lab prevention seed={seed} step_percent={percent}; 1s fault r1 bug; +0ms command r1 release; \
                 when stopped: say stopped; +2s stop"
            );
            play_and_narrate(&text).0.scene().metrics[0].value
        };

        let mut all: Vec<u64> = (1..=15).map(hurt).collect();
        all.sort_unstable();
        all[all.len() / 2]
    };

    let [small, medium, large] = [1, 10, 50].map(median);
    assert!(small < medium && medium < large && large < 50 * small, "{small}, {medium}, {large}");
}

#[test]
fn the_narration_omits_false_or_redundant_sentences() {
    let all = |verb| ["n1", "n2", "n3", "n4"].map(|node| format!("+0ms {verb} {node}; ")).concat();
    let restarted =
        format!("lab pbft; 3s say go; {}+5s say go; {}+60s stop", all("crash"), all("restart"));
    let cases = [
        (restarted.as_str(), "n1 suspects n1"),
        (
            "lab prevention; 1s fault r1 bug; +0ms command r1 release; when failure: crash g1; +5s stop",
            "Recovered",
        ),
        ("lab checkpoint; 40s fault w1 die; +60s stop", "repeated 2"),
    ];

    for (script, words) in cases {
        let (outcome, sentences) = play_and_narrate(script);
        assert_eq!(
            (outcome.problems, count_sentences_with(&sentences, words)),
            (vec![], 0),
            "{script}"
        );
    }
}

#[test]
fn stage_labels_agree_with_the_breaker_and_fault_state() {
    let says = |lab: &str, scenario: &str, until: &str, words: &str| {
        let lab = faultline::labs::find(lab).unwrap();
        let mut script: Script = lab.scenario(scenario).unwrap().script.parse().unwrap();
        script.lines.retain(|line| {
            line.act.to_string().starts_with(['f', 'p']) || line.act.to_string().starts_with("set")
        });
        picture_says(lab, &play_and_narrate(&format!("{script}{until} stop")).0.scene(), words)
    };

    assert!(says("breaker", "outage-with-a-breaker", "1136ms", "5 of 10"));
    let is_dormant = |until: &str| says("progression", "the-day-of-the-sale", until, "dormant");
    assert!(is_dormant("5001ms") && !is_dormant("7s"));
}

#[test]
fn no_picture_counts_users_as_served_at_the_start() {
    for id in ["detectors", "phi", "swim"] {
        let shows_all_served = |until: &str| {
            let scene = play_and_narrate(&format!("lab {id}\n{until} stop")).0.scene();
            let all = format!("{total} of {total}", total = scene.service.total);
            picture_says(faultline::labs::find(id).unwrap(), &scene, &all)
        };
        assert!(!shows_all_served("0ms"), "{id}");
        // The wide picture of `detectors` shows its users only while a suspicion harms them.
        assert_eq!(shows_all_served("1s"), id != "detectors", "{id}");
    }
}

#[test]
fn system_is_not_reported_healthy_while_many_clients_wait() {
    let script = faultline::labs::find("retry").unwrap().scenario("herd").unwrap().script;
    let (start, _) = script.split_once("+500ms").unwrap();
    let (outcome, _) = play_and_narrate(&format!("{start}550ms expect not recovered\n+0ms stop"));
    let retry = faultline::labs::find("retry").unwrap();
    let headline = faultline_play::explain::headline::CheckedHeadline::of(
        retry,
        &*outcome.run,
        &outcome.scene(),
    );
    assert_eq!(outcome.problems, []);
    assert!(headline.priority > faultline_sim::stage::Priority::Calm, "{}", headline.sentence.text);
}
