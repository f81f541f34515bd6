//! Properties of walks under random actions: commits, violations and recurring failures are reported correctly.

use faultline::labs;
use faultline_play::Session;
use faultline_play::explain::walk::{Moment, Moments, Source, walk};
use faultline_play::story::Story;
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Span, Time};
use faultline_testkit::cases::describe_moment;
use faultline_testkit::effort;

const CORE_LABS: [&str; 6] = ["bully", "raft", "breaker", "retry", "shed", "detectors"];

/// The end of each run. All actions come before 6 s.
const END: Time = Time(14_000_000);

/// A random script, played to its end, and its walk.
struct Played {
    script: String,
    session: Session,
    moments: Vec<Moment>,
}

impl Played {
    /// Plays random faults, some of them with a repair, and one more action if there is one.
    fn new(lab: &str, settings: &str, seed: u64, action: Option<&str>) -> Played {
        let mut rng = Rng::new(seed, Purpose::Outside(0), 0);
        let mut lines = Vec::new();
        for _ in 0..=rng.below(3) {
            let (fault, repair) = random_fault(lab, &mut rng);
            let start = 1_000 + rng.below(2_000);
            lines.push((start, fault));
            if rng.below(2) == 0 {
                lines.push((start + 1 + rng.below(3_000), repair));
            }
        }
        lines.extend(action.map(|it| (1_000 + rng.below(3_000), it.into())));
        lines.sort();

        let lines: String = lines.iter().map(|(ms, action)| format!("{ms}ms {action}\n")).collect();
        let script = format!("lab {lab} seed={seed} {settings}\n{lines}14s stop\n");
        let mut session = Session::play_script(&script.parse().unwrap()).unwrap();
        let moments = walk(&session, END);
        session.play_through(END);
        Played { script, session, moments }
    }

    fn count(&self, id: &str) -> usize {
        self.moments.iter().flat_map(|it| &it.topics).filter(|it| it.id == id).count()
    }

    fn context(&self) -> String {
        let moments: Vec<_> = self.moments.iter().map(describe_moment).collect();
        format!("{}\n{}", self.script, moments.join("\n"))
    }
}

/// Returns a fault of a server or of its links, and its repair.
fn random_fault(lab: &str, rng: &mut Rng) -> (String, String) {
    let scene = Story::opening(labs::find(lab).unwrap(), 1).unwrap().scene();
    let mut nodes: Vec<_> = scene.nodes.iter().map(|it| it.id).collect();
    let servers: Vec<_> = nodes.iter().copied().filter(|it| !it.is_client()).collect();
    let node = servers[rng.below(servers.len() as u64) as usize];
    nodes.retain(|it| *it != node);
    let other = nodes.remove(rng.below(nodes.len() as u64) as usize);
    let rest = nodes.iter().map(|it| it.to_string()).collect::<Vec<_>>().join(" ");

    match (rng.below(8), lab) {
        (0, _) => (format!("crash {node}"), format!("restart {node}")),
        (1, _) => (format!("crash {node}\n+0ms wipe {node}"), format!("restart {node}")),
        (2, _) => (format!("pause {node}"), format!("resume {node}")),
        (3, _) => (format!("link {node} {other} loss=50%"), "heal all".into()),
        (4, _) => (format!("link {node} {other} latency=600ms"), "heal all".into()),
        (5, "breaker" | "retry" | "shed") => ("set rate 150".into(), "set rate 10".into()),
        (5 | 6, "raft" | "bully") => {
            (format!("partition {node} {other} | {rest}"), "heal all".into())
        }
        _ => (format!("slow {node} 400ms"), format!("slow {node} 0s")),
    }
}

#[test]
fn a_learners_write_is_told_as_committed_exactly_if_it_is() {
    let mut outcomes = [0, 0];
    for seed in 1..=effort(40, 400) {
        let target = ["c1", "c2", "n4", "n1"][seed as usize % 4];
        let load = format!("load={}", seed / 4 % 2);
        let mut played = Played::new("raft", &load, seed, None);
        if played.script.contains(&format!(" {target}")) {
            // A stopped server takes no command.
            continue;
        }
        played = Played::new("raft", &load, seed, Some(&format!("command {target} put w 7")));

        // A server applies an entry only once it is committed.
        let is_applied = (0..played.session.position()).any(|step| {
            let step = played.session.step_at(step).unwrap();
            step.fired.iter().any(|it| it.rule == "apply" && it.because.contains("put w 7"))
        });
        assert_eq!(played.count("commit") > 0, is_applied, "{}", played.context());
        outcomes[usize::from(is_applied)] += 1;
    }
    assert!(outcomes.iter().all(|it| *it > 0), "{outcomes:?}");
}

#[test]
fn every_violation_is_told_when_it_happens() {
    let mut total = 0;
    for lab in CORE_LABS {
        for (index, variant) in
            labs::find(lab).unwrap().variants.iter().enumerate().step_by(effort(3, 1) as usize)
        {
            let played = Played::new(lab, &format!("variant={}", variant.name), index as u64, None);
            let times = played.session.run().violations().iter().map(|it| it.time);
            let told = played.moments.iter().flat_map(|moment| {
                moment.topics.iter().filter(|it| it.id == "violation").map(|_| moment.time)
            });

            assert!(told.eq(times), "{}", played.context());
            total += played.count("violation");
        }
    }
    assert!(total > 0);
}

#[test]
fn a_walk_does_not_end_calmly_while_users_go_on_failing() {
    let mut returning = 0;
    for (lab, seed) in
        CORE_LABS.into_iter().flat_map(|lab| (1..=effort(6, 60)).map(move |seed| (lab, seed)))
    {
        let mut played = Played::new(lab, "", seed, None);
        let outcome = played.moments.last().unwrap().clone();
        let failures = played.session.run().failures().to_vec();
        let is_soon = |time: Time| outcome.time < time && time < outcome.time + Span::from_secs(5);
        if outcome.source != Source::Outcome || !failures.iter().any(|(start, _)| is_soon(*start)) {
            continue;
        }

        played.session.play_through(outcome.time);
        assert!(played.session.run().service().failed, "{}", played.context());
        assert!(outcome.topics.iter().any(|it| it.id == "keeps_happening"), "{}", played.context());
        returning += 1;
    }
    assert!(returning > 0);
}

#[test]
fn stepping_back_finds_the_moments_of_the_whole_walk() {
    for seed in 1..=effort(8, 80) {
        let mut played = Played::new("raft", "", seed, Some("command c1 put w 7"));

        // The whole walk stops with the script, so its last outcome may have been cut short.
        played.moments.pop_if(|it| it.source == Source::Outcome);
        for moment in played.moments.iter().rev() {
            played.session.play_through(Time(moment.time.0 + 1));
            let found = Moments::default().previous(&played.session);
            assert_eq!(found.as_ref(), Some(moment), "{}", played.context());
        }
    }
}

/// Returns the sentences of a script's walk, with their times.
fn sentences(script: &str) -> Vec<(Time, String)> {
    let session = Session::play_script(&script.parse().unwrap()).unwrap();
    walk(&session, END).iter().map(|it| (it.time, it.headline.claim().to_string())).collect()
}

#[test]
fn a_walk_states_what_has_been_checked() {
    let cases = [
        // 29 heartbeats are still on their way.
        (
            "detectors nodes=1 detector=timeout compare=none\n2s link n1 m1 latency=3s..3s\n8s crash n1",
            "Node 1 cannot send heartbeats to the monitor, and no detector suspects it yet.",
        ),
        ("detectors\n2s link n1 m1 latency=3s..3s", "to the monitor now takes 3 s."),
        ("breaker seed=9\n3s pause s1", "the share of failed calls, 1 of "),
        ("raft\n2s skew n1 -300000ppm", "The clock of n1 runs 30% too slow."),
        (
            "raft seed=4\n2s pause n2\n5s resume n2",
            "n2 resumes, and handles whatever has waited for it. n2 sees a newer term",
        ),
    ];

    for (script, words) in cases {
        let told = sentences(&format!("lab {script}\n14s stop"));
        assert!(told.iter().any(|(_, it)| it.contains(words)), "{words} in {told:#?}");
    }
}

#[test]
fn a_restarted_monitor_counts_the_silence_from_its_restart() {
    for seed in 1..=effort(5, 20) {
        let script = "3s crash m1\n4s crash n2\n6s restart m1\n14s stop";
        let told = sentences(&format!("lab detectors seed={seed}\n{script}"));
        let (time, sentence) = told.iter().find(|it| it.1.contains("suspect node 2,")).unwrap();

        let silence = time.since(Time(6_000_000)).us() / 1_000;
        assert!(sentence.contains(&format!("after {silence} ms of silence")), "{sentence}");
    }
}

#[test]
fn a_walk_tells_every_opening_of_a_breaker_or_says_that_more_follow() {
    let mut flapping = 0;
    for seed in 1..=effort(8, 40) {
        let settings = "window=count size=10";
        let mut played = Played::new("breaker", settings, seed, Some("fault s1 failing 40%"));
        let action = played.session.inputs().last().map(|it| (it.time, it.step)).unwrap();
        played.moments.retain(|it| it.time >= action.0);

        let steps = action.1..played.session.position();
        let steps = steps.filter_map(|step| played.session.step_at(step));
        let openings =
            steps.filter(|it| it.fired.iter().any(|it| it.rule == "trip_failures")).count();
        if openings > played.count("trip_failures") {
            assert!(played.count("more_changes") > 0, "{}", played.context());
            flapping += 1;
        }
    }
    assert!(flapping > 0);
}
