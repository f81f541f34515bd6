//! Tests that the stage stays true when nodes are crashed, paused or cut off.

use faultline_sim::stage::{Key, Part, PartKind, Stage, Tone};
use faultline_testkit::played_script::play_script;

fn stage_after(lines: &str) -> Stage {
    play_script("lab prevention seed=1\n", lines).scene.stage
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

/// Starts a canary of a good version with 10 % of the users.
const CANARY: &str = "1s command r1 release";

/// Returns the size and the number of failing users of the canary group and of the other group.
fn groups(lines: &str) -> Vec<(usize, usize)> {
    let count = |part: &Part| match &part.what {
        PartKind::People(it) => Some((it.outcomes.len(), it.outcomes.iter().flatten().count())),
        _ => None,
    };
    parts(&stage_after(lines)).into_iter().filter_map(count).collect()
}

#[test]
fn the_crosses_mark_the_users_whose_requests_fail() {
    for (fault, expected) in [
        ("crash r1", [(10, 0), (90, 0)]),
        ("crash s1", [(10, 0), (90, 90)]),
        ("pause s2", [(10, 10), (90, 0)]),
        ("crash g1", [(10, 10), (90, 90)]),
    ] {
        assert_eq!(groups(&format!("{CANARY}; 4s {fault}; 5300ms stop")), expected, "{fault}");
    }
}

#[test]
fn the_gate_watches_only_while_it_gets_counts() {
    for (fault, expected) in
        [("expect not failure", Tone::Doubt), ("pause r1", Tone::Bad), ("cut g1 r1", Tone::Bad)]
    {
        let stage = stage_after(&format!("{CANARY}; 4s {fault}; 5s stop"));
        let tone = parts(&stage).into_iter().find_map(|part| match &part.what {
            PartKind::Barrier(gate) if part.key == Key("gate", 0) => Some(gate.note.1),
            _ => None,
        });
        assert_eq!(tone, Some(expected), "{fault}");
    }
}

#[test]
fn the_old_version_is_current_after_a_release_is_abandoned() {
    let stage = stage_after(&format!("{CANARY}; 4s command r1 mend; 5s stop"));
    let is_first = |part: &&Part| matches!(&part.what, PartKind::Figure(it) if it.name == "v1");
    assert!(parts(&stage).iter().any(is_first));
}

#[test]
fn every_node_has_a_part() {
    let scene = play_script("lab prevention seed=1\n", "2s stop").scene;
    for node in &scene.nodes {
        assert!(parts(&scene.stage).iter().any(|it| it.key == Key::node(node.id)), "{}", node.id);
    }
}

#[test]
fn the_axis_includes_a_high_failure_rate() {
    let stage =
        stage_after(&format!("1s set step_percent 25; 1s fault r1 load-bug; {CANARY}; 41s stop"));
    let fits = |part: &&Part| matches!(&part.what, PartKind::Ranges(it) if (4_000..=it.max).contains(&it.ranges[1].value));
    assert!(parts(&stage).iter().any(fits));
}
