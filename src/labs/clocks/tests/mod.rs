//! The reference figures, and the clocks compared with the true causal order.

use std::collections::{BTreeMap, BTreeSet};

use faultline_kit::{Run, Setup, run_until};
use faultline_play::analysis::search::{Attack, Plan, Search, Target, attack, heal_everything};
use faultline_play::{Limits, Script, ScriptOutcome, run_script};
use faultline_sim::rng::mix;
use faultline_sim::{Input, Span};
use faultline_testkit::drawn::Drawn;
use faultline_testkit::effort;

use crate::LAB;
use crate::protocol::node::Shift;
use crate::protocol::post::{PHONES, Post, is_within, phone_id};
use crate::spec::store;

faultline_testkit::lab_tests!(crate::LAB);

fn play(lines: &str) -> ScriptOutcome {
    let script = format!("lab clocks talk_ms=0 {lines}").replace("; ", "\n");
    run_script(&script.parse().unwrap(), Limits::default()).unwrap()
}

/// Plays a busy chat under random faults and repairs it. Returns the order in which each phone showed the posts.
fn random_chat(seed: u64, causal: u64) -> [Vec<Post>; PHONES] {
    let setup = format!("lab clocks seed={seed} talk_ms=0 causal={causal}")
        .parse::<Script>()
        .unwrap()
        .setup;
    let plan = Attack { time: Span::from_secs(6), pace: Span::from_ms(200), wipe: false };

    let mut run = crate::start(&setup).unwrap();
    for act in attack(&setup, seed, plan)
        .unwrap()
        .acts
        .iter()
        .filter(|it| !matches!(it.input, Input::Set(..)))
    {
        run_until(&mut run, act.at);
        // Either input is refused if its target is gone.
        _ = run.apply(&act.input);
        _ = run.apply(&Input::Command(phone_id((mix(act.at.0) % 3) as usize), "ask".into()));
    }

    heal_everything(&mut run, &setup);
    let end = run.now() + Span::from_secs(40);
    run_until(&mut run, end);
    std::array::from_fn(|phone| store(run.world(), phone).shown.iter().copied().collect())
}

/// Returns the causes of each post, as the transitive closure of "its author had seen it".
fn true_causes(screens: &[Vec<Post>; PHONES]) -> BTreeMap<u64, BTreeSet<u64>> {
    let mut causes: BTreeMap<u64, BTreeSet<u64>> = BTreeMap::new();
    let authors: BTreeMap<u64, usize> =
        screens.iter().flatten().map(|it| (it.id, it.author)).collect();
    for (id, author) in authors {
        let seen = screens[author].iter().take_while(|it| it.id != id);
        causes.insert(
            id,
            seen.flat_map(|it| causes[&it.id].iter().copied().chain([it.id])).collect(),
        );
    }
    causes
}

#[test]
fn vectors_match_the_causal_order_and_lamport_clocks_only_respect_it() {
    let mut has_converse_failed = false;
    for seed in 0..effort(30, 600) {
        let screens = random_chat(seed, seed % 2);
        let causes = true_causes(&screens);
        for (a, b) in screens[0].iter().flat_map(|a| screens[0].iter().map(move |b| (a, b))) {
            let is_before = causes[&b.id].contains(&a.id);
            assert_eq!(
                a.vector != b.vector && is_within(a.vector, b.vector),
                is_before,
                "seed {seed}"
            );
            assert!(!is_before || a.lamport < b.lamport, "seed {seed}");
            has_converse_failed |= !is_before && a.lamport < b.lamport;
        }
    }

    assert!(has_converse_failed);
}

#[test]
fn causal_delivery_shows_everything_and_never_an_effect_first() {
    for seed in 0..effort(30, 600) {
        let screens = random_chat(seed, 1);
        let causes = true_causes(&screens);
        for screen in screens {
            let mut shown = BTreeSet::new();
            assert!(
                screen.iter().all(|it| causes[&it.id].is_subset(&shown) && shown.insert(it.id)),
                "seed {seed}"
            );
            assert_eq!(shown.len(), causes.len(), "seed {seed}");
        }
    }
}

#[test]
fn arrival_order_tolerates_a_link_of_1400_ms_and_wall_order_a_lag_of_1000_ms() {
    let is_right =
        |start: String| play(&format!("{start}; 1s command n1 ask; 3s stop")).holds("never-misled");
    assert_eq!(
        [1_400, 1_401].map(|ms| is_right(format!("; 500ms link n1 n3 latency={ms}ms"))),
        [true, false]
    );
    assert_eq!(
        [1_000, 1_001].map(|ms| is_right(format!("order=wall; 500ms fault n2 clock -{ms}ms"))),
        [true, false]
    );
}

#[test]
fn only_lamport_order_with_causal_delivery_is_right_and_the_same() {
    let chat = "500ms link n1 n3 latency=2s; 500ms fault n2 clock -2s; 1s command n1 ask; 2200ms command n3 say; 5s stop";
    for (order, causal) in
        ["arrival", "wall", "lamport"].into_iter().flat_map(|it| [(it, "off"), (it, "on")])
    {
        let outcome = play(&format!("order={order} causal={causal}; {chat}"));
        assert_eq!(
            outcome.holds("same-screens") && outcome.run.failures().is_empty(),
            (order, causal) == ("lamport", "on")
        );
    }
}

#[test]
fn only_one_pair_of_cuts_keeps_the_answer_held() {
    let links = ["n1 n2", "n1 n3", "n2 n1", "n2 n3", "n3 n1", "n3 n2"];
    let pairs = links
        .into_iter()
        .flat_map(|one| links.map(|other| (one, other)))
        .filter(|(one, other)| one < other);

    let is_stuck = |(one, other): &(&str, &str)| {
        !play(&format!(
            "causal=on; 500ms cut {one}; 500ms cut {other}; 1s command n1 ask; 8400ms stop"
        ))
        .holds("nothing-held")
    };
    assert_eq!(pairs.filter(is_stuck).collect::<Vec<_>>(), [("n1 n3", "n3 n2")]);
}

#[test]
fn a_shift_is_signed_and_limited() {
    for shift in (0..200).map(|seed| Shift(mix(seed) as i64 % 3_600_000_000)) {
        assert_eq!(shift.to_string().parse(), Ok(shift));
    }
    assert!(
        ["", "-", "--2s", "3601s", "-99999999999999999999s"]
            .iter()
            .all(|it| it.parse::<Shift>().is_err())
    );
}

#[test]
fn a_wiped_phone_recovers_the_chat_unless_it_posts_first() {
    let wiped = "; 1s command n1 ask; 3s crash n1; 3s wipe n1; 3s restart n1";
    assert!(play(&format!("{wiped}; 10s stop")).holds("same-screens"));
    assert!(play(&format!("{wiped}; 4s command n1 say; 10s stop")).has_broken("clock-condition"));
}

#[test]
fn the_search_finds_every_bug_and_breaks_the_promise() {
    let for_bugs = LAB.variants[1..].iter().map(|variant| {
        let witness = &variant.witnesses[0];
        let script = witness.script.parse::<Script>().unwrap().with_variant(variant.name).unwrap();
        let target = Target::read(witness.breaks, &LAB).unwrap();
        Search::new(Plan { target, runs: 2_000, ..Plan::new(script.setup) })
    });

    let for_promise = Search::for_promise(Setup::new(&LAB, 1), &LAB.promises[0], 2_000);
    for (index, mut search) in for_bugs.chain([for_promise]).map(Result::unwrap).enumerate() {
        while search.advance(100_000) {}
        let found = search.found().unwrap_or_else(|| panic!("search {index} finds nothing"));
        assert_ne!(found.is_survived, Some(false), "{found}");
        assert!(!found.why.contains(". "), "{found}");
    }
}

#[test]
fn a_clock_change_is_not_noted_beside_an_earlier_post() {
    let drawn = Drawn::after(
        "lab clocks seed=25; 2866ms cut n1 n2; 4738ms cut n2 n1; 7310ms fault n2 clock -2s; 10956ms stop",
    );
    let place =
        |text| drawn.marks().iter().find(|it| format!("{it:?}").contains(text)).unwrap().area();
    assert!(place("set back").left > place("Answer first").right);
}
