//! The outcome of a walk explains a failure in terms of the lab's mechanism.

use faultline::labs;
use faultline_kit::Setup;
use faultline_kit::headline::HeadlineFile;
use faultline_play::explain::headline::false_claims;
use faultline_play::explain::walk::{Source, walk};
use faultline_play::{Script, Session};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{NodeId, Time};
use faultline_testkit::cases::describe_moment;
use faultline_testkit::effort;
use faultline_testkit::walk::WORDS_MAX;

const CORE_LABS: [&str; 6] = ["bully", "raft", "breaker", "retry", "shed", "detectors"];

const END: Time = Time(8_000_000);

fn pick<T: Copy>(rng: &mut Rng, choices: &[T]) -> T {
    choices[rng.below(choices.len() as u64) as usize]
}

/// Returns one fault of each kind that the lab has, with a random place and strength.
fn random_faults(lab: &str, seed: u64) -> Vec<String> {
    let mut rng = Rng::new(seed, Purpose::Outside(127), 0);
    let mut run = Setup::new(labs::find(lab).unwrap(), seed).start().unwrap();
    faultline_kit::run_until(&mut *run, Time(2_000_000));
    let nodes: Vec<NodeId> = run.scene().nodes.iter().map(|it| it.id).collect();

    // Most faults between two followers harm nobody, so each link has the leader or the monitor at one end.
    let hub = run.find("leader").or(nodes.iter().copied().find(|it| it.letter() == 'm'));
    let one = hub.unwrap_or_else(|| pick(&mut rng, &nodes));
    let others: Vec<NodeId> = nodes.iter().copied().filter(|it| *it != one).collect();
    let link = |rng: &mut Rng| {
        let other = pick(rng, &others);
        if rng.below(2) == 0 { format!("{one} {other}") } else { format!("{other} {one}") }
    };

    let rng = &mut rng;
    let shares = [10, 30, 50, 80, 100];
    let delays = [20, 100, 400, 1_500];
    let mut faults = vec![
        format!("crash {}", pick(rng, &nodes)),
        format!("pause {}", pick(rng, &nodes)),
        format!("slow {} {}ms", pick(rng, &nodes), pick(rng, &delays)),
        format!("cut {}", link(rng)),
        format!("link {} loss={}%", link(rng), pick(rng, &shares)),
        format!("link {} latency={}ms", link(rng), pick(rng, &delays)),
    ];

    let servers: Vec<NodeId> =
        nodes.iter().copied().filter(|it| "gsd".contains(it.letter())).collect();
    if !servers.is_empty() {
        faults.extend([
            format!("fault {} failing {}%", pick(rng, &servers), pick(rng, &shares)),
            format!("fault {} slow {}ms", pick(rng, &servers), pick(rng, &delays)),
            format!("fault {} capacity {}%", pick(rng, &servers), pick(rng, &[10, 25, 50])),
            format!("set rate {}", pick(rng, &[100, 200, 400])),
        ]);
    }
    faults
}

/// Checks that the walk's last outcome is one of the lab's own claims, and is short enough.
/// Returns `None` if no user fails.
fn check_outcome(script: &Script) -> Option<Result<(), String>> {
    let mut session = Session::play_script(script).unwrap();
    let outcome = walk(&session, END).into_iter().rfind(|it| it.source == Source::Outcome)?;
    session.play_through(outcome.time);

    let run = session.run();
    let scene = run.outline();
    assert_eq!(false_claims(session.lab(), run, &scene), [], "{script}");

    let id = outcome.headline.id;
    let is_explained =
        HeadlineFile::cached(session.lab().headlines, session.lab().readings).entry(id).is_some()
            && outcome.headline.claim().split(". ").all(|it| it.split(' ').count() <= WORDS_MAX);
    let result = if is_explained { Ok(()) } else { Err(describe_moment(&outcome)) };
    scene.service.failed.then_some(result)
}

#[test]
fn while_users_fail_the_outcome_is_a_claim_of_the_lab() {
    let mut wrong = Vec::new();
    for lab in CORE_LABS {
        let mut failures = 0;
        for seed in 1..=effort(3, 40) {
            for fault in random_faults(lab, seed) {
                let text = format!("lab {lab} seed={seed}\n2s {fault}\n{}ms stop\n", END.0 / 1_000);
                let Some(result) = check_outcome(&text.parse().unwrap()) else { continue };

                failures += 1;
                wrong.extend(result.err().map(|outcome| format!("{text}{outcome}")));
            }
        }
        assert!(failures > 0, "no fault has harmed the users of {lab}");
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}
