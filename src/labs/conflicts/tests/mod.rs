//! The reference figures, the merge laws, and the search for the seeded bugs.

use faultline_kit::Setup;
use faultline_picture::MarkShape;
use faultline_picture::history::scope;
use faultline_play::analysis::search::{DEFAULT_FAILURE_DURATION, Plan, RUNS_MAX, Search, Target};
use faultline_play::explain::headline::CheckedHeadline;
use faultline_play::{Limits, Script, ScriptOutcome, Session, run_script};
use faultline_sim::Time;
use faultline_sim::linearizability::{Finding, Object};
use faultline_testkit::drawn::Drawn;
use faultline_testkit::effort;
use faultline_testkit::played_script::play_script;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use crate::LAB;
use crate::protocol::config::{Config, Data, Policy};
use crate::protocol::node::REPLICAS;
use crate::protocol::shop::Item::{Eggs, Jam, Milk, Tea};
use crate::protocol::shop::{Answer, Call, Cart, Command, Shop};
use crate::protocol::state::State;
use crate::view::Facts;

faultline_testkit::lab_tests!(crate::LAB);

const CONFLICT: &str = "2s command c2 add tea; 3s command c1 remove eggs; 4s command c2 read; 4800ms heal all; 6s command c1 read";

fn after_split(settings: &str, lines: &str) -> String {
    format!(
        "lab conflicts seed=1 shop_ms=0 {settings}; 1s partition n1 c1 | n2 c2; {lines}; +2s stop"
    )
}

fn run(lines: &str) -> ScriptOutcome {
    let outcome =
        run_script(&lines.replace("; ", "\n").parse().unwrap(), Limits::default()).unwrap();
    assert!(
        outcome.problems.is_empty() && outcome.violations.is_empty(),
        "{lines}: {:?}",
        outcome.problems
    );
    outcome
}

#[test]
fn no_policy_is_available_and_linearizable_in_a_partition() {
    for policy in Policy::WORDS {
        let outcome =
            run(&after_split(&format!("policy={policy} contract=linearizable"), CONFLICT));
        assert!(!outcome.run.failures().is_empty(), "{policy}");
        assert_eq!(outcome.holds("single-copy"), *policy == "refuse");
    }
}

#[test]
fn five_purchases_are_counted_as_3_2_3_and_5() {
    let purchases =
        [1, 1, 1, 2, 2].map(|client| format!("+700ms command c{client} buy")).join("; ");
    for (policy, count) in Policy::WORDS.iter().zip([3, 2, 3, 5]) {
        let lines =
            format!("{purchases}; +1s heal all; +2s expect converged; +0ms expect n1 sold {count}");
        run(&after_split(&format!("policy={policy} data=tickets stock=10"), &lines));
    }
}

#[test]
fn the_stale_read_contradicts_the_removal() {
    let history = run(&after_split("policy=crdt", CONFLICT)).run.client_history().unwrap();
    let Finding::Contradiction { answer, since: Some(since) } = history.finding else {
        panic!("{history:?}")
    };
    assert_eq!(
        [since, answer].map(|op| history.bar(op).unwrap().begun),
        [Time(3_000_000), Time(4_000_000)]
    );
}

const TIE: &str = "2s command c2 add tea; 2s command c1 remove eggs";

#[test]
fn of_two_simultaneous_changes_a_stale_read_contradicts_the_one_that_it_missed() {
    for reader in ["c1", "c2"] {
        let lines = after_split("", &format!("{TIE}; 3s command {reader} read"));
        let history = run(&lines).run.client_history().unwrap();
        let Finding::Contradiction { answer, since: Some(since) } = history.finding else {
            panic!("{history:?}")
        };
        assert_ne!(answer.client, since.client);
    }
}

#[test]
fn the_scope_of_a_history_has_a_caveat_after_a_violation() {
    let sentences =
        |lines| scope(&run(&after_split("", lines)).run.client_history().unwrap(), 1).len();
    assert_eq!([TIE, CONFLICT].map(sentences), [1, 2]);
}

#[test]
fn the_picture_names_the_winner_of_equal_timestamps() {
    let winner =
        |lines: &str| Drawn::after(&after_split("", lines)).subject::<Facts>().tie_winner();
    assert_eq!([winner(&format!("{TIE}; 3s heal all")), winner(CONFLICT)], [Some(1), None]);
}

#[test]
fn a_conflict_can_be_replayed_under_every_policy() {
    let mut session = Session::new(Setup::new(&LAB, 1)).unwrap();
    let split = ["partition n1 c1 | n2 c2", "command c2 add tea", "command c1 remove eggs"];
    for (time, actions) in [(2_500_000, &split[..]), (9_000_000, &["heal all"])] {
        session.seek_time(Time(time));
        for action in actions {
            session.act_from_text(action).unwrap();
        }
    }

    let results = [
        ("change_refused", vec![Milk, Jam]),
        ("removal_lost", vec![Milk, Eggs, Tea, Jam]),
        ("item_returned", vec![Milk, Eggs, Tea, Jam]),
        ("merged_intact", vec![Milk, Tea, Jam]),
    ];

    for (policy, (headline, items)) in (0..).zip(results) {
        session.replay_with("policy", policy).unwrap();
        session.seek_time(Time(30_000_000));
        assert_eq!(CheckedHeadline::of(&LAB, session.run(), &session.scene()).id, headline);
        let cart = Shop { cart: Cart::of(items), sold: 0 }.read(Data::Cart).to_string();
        let stored = LAB.readings.iter().find(|it| it.name == "stored").unwrap();
        assert_eq!(session.run().read(stored, &[REPLICAS[0].into()]), Some(cart.into()));
        assert!(session.inputs().all(|it| !it.is_scripted()));
    }
}

#[test]
fn three_requests_in_a_split_are_sequentially_consistent() {
    let commands = ["read", "remove eggs", "add tea", "add eggs", "remove tea"];
    let choices: usize = 2 * effort(3, commands.len());
    for case in 0..choices.pow(3) {
        let line =
            |choice: usize| format!("+200ms command c{} {}", 1 + choice % 2, commands[choice / 2]);
        let lines = [0, 1, 2].map(|digit| line(case / choices.pow(digit) % choices)).join("; ");
        assert!(run(&after_split("policy=crdt", &lines)).holds("sequential"), "{lines}");
    }
}

#[test]
fn a_crdt_loses_a_change_only_with_its_last_copy() {
    for (heal, is_intact) in [("2500ms heal all; ", true), ("", false)] {
        let lines = format!("2s command c2 add tea; {heal}4s crash n2; 4s wipe n2; 4s restart n2");
        assert_eq!(run(&after_split("policy=crdt", &lines)).holds("intact"), is_intact);
    }
}

#[test]
fn a_duplicated_purchase_sells_one_ticket() {
    let lines = "when sent REQUEST c1 n1: duplicate it; +500ms expect n1 sold 1";
    assert_eq!(
        play_script("lab conflicts data=tickets\n", lines).firings("n1", "ignore_old").len(),
        1
    );
}

#[test]
fn the_picture_does_not_show_a_stopped_replica_at_work() {
    let note = |fault| {
        Drawn::after(&after_split("policy=refuse", fault)).subject::<Facts>().replica_note(0, true)
    };
    assert_eq!(note("2s crash n1"), note("2s pause n1"));
    assert_ne!(note("2s crash n1"), note("2s crash n2"));
}

#[test]
fn the_search_finds_every_seeded_bug() {
    for variant in &LAB.variants[1..] {
        let witness = &variant.witnesses[0];
        let mut setup = witness.script.parse::<Script>().unwrap().setup;
        setup.set_variant(variant.name).unwrap();

        let target = Target::read(witness.breaks, &LAB).unwrap();
        let wipe = witness.script.contains(" wipe ");
        let mut search = Search::new(Plan {
            setup,
            target,
            lasts: DEFAULT_FAILURE_DURATION,
            wipe,
            runs: RUNS_MAX,
        })
        .unwrap();

        while search.advance(1_000) {
            if search.effort() >= 500_000 {
                search.stop_exploring();
            }
        }
        assert!(search.found().is_some(), "{}", variant.name);
    }
}

fn merged(one: &State, other: &State) -> State {
    let mut state = one.clone();
    state.merge(other, None);
    state
}

/// Returns three replicas after steps that each execute a command or merge another replica. Their clocks often tie.
fn replicas_after(policy: Policy, steps: &[(usize, usize)], commands: [Command; 5]) -> [State; 3] {
    let mut states = [policy; 3].map(State::new);
    let config = Config::new(&Setup::new(&LAB, 1));
    for (time, &(replica, choice)) in (4..).zip(steps) {
        let Some(&command) = commands.get(choice) else {
            states[replica] = merged(&states[replica], &states[choice % 3]);
            continue;
        };
        if let (result, Answer::Done) =
            Shop::apply(&states[replica].value(), &Call::new(command, &config))
        {
            states[replica].write(command, result, (Time(time / 4), (replica as u8 + 1, 0)));
        }
    }
    states
}

proptest! {
    #![
        proptest_config(
            ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() }
        )
    ]

    #[test]
    fn merges_are_commutative_associative_and_idempotent(
        steps in prop::collection::vec((0..3_usize, 0..8_usize), 0..24)
    ) {
        let commands = [
            Command::Add(Tea), Command::Remove(Tea), Command::Add(Eggs), Command::Remove(Eggs), Command::Buy
        ];
        for policy in [Policy::LastWrite, Policy::Siblings, Policy::Crdt] {
            let [a, b, c] = replicas_after(policy, &steps, commands);
            prop_assert_eq!(merged(&a, &b), merged(&b, &a));
            prop_assert_eq!(merged(&merged(&a, &b), &c), merged(&a, &merged(&b, &c)));
            prop_assert_eq!(merged(&a, &a), a);
        }
    }

    #[test]
    fn siblings_never_lose_an_addition(steps in prop::collection::vec((0..3_usize, 0..8_usize), 0..24)) {
        let commands = [
            Command::Add(Tea), Command::Remove(Tea), Command::Add(Eggs), Command::Remove(Eggs), Command::Remove(Milk)
        ];
        let [siblings, exact] = [Policy::Siblings, Policy::Crdt].map(|policy| {
            let [a, b, c] = replicas_after(policy, &steps, commands);
            merged(&merged(&a, &b), &c).value().cart
        });
        prop_assert!(exact.items().all(|item| siblings.has(item)));
    }
}

#[test]
fn the_picture_shows_no_copying_to_a_paused_replica() {
    let is_copying = |fault| {
        let lines = format!("lab conflicts shop_ms=0; 1s {fault}; 1s command c1 add tea");
        let drawn = Drawn::after(&format!("{lines}; 1075ms stop"));
        format!("{:?}", drawn.marks()).contains("Copying")
    };
    assert_eq!(["pause c2", "pause n2"].map(is_copying), [true, false]);
}

#[test]
fn the_picture_shows_a_refusal_as_past_once_the_network_is_healed() {
    let split = "lab conflicts policy=refuse shop_ms=0; 1s cut n2 n1; 1s command c2 add tea";
    let table = |end| Drawn::after(&format!("{split}; {end} stop")).scene.table();
    assert_ne!(table("3001ms"), table("3s heal all; 3001ms"));
}

#[test]
fn the_picture_shows_identical_replicas_as_merged() {
    let drawn = Drawn::after("lab conflicts; 5s cut n2 n1; 9s stop");
    assert!(drawn.subject::<Facts>().common.as_ref().is_some_and(|it| it.is_damaged()));
    faultline_testkit::moments::assert_always(&LAB, |drawn, _| {
        let Facts { replicas: [one, other], fork, .. } = drawn.subject();
        one.state != other.state || fork.merged.is_some()
    });
}

#[test]
fn the_picture_ends_a_bar_when_its_client_gives_up() {
    let drawn = Drawn::after("lab conflicts; 3s cut n1 c1; 7s stop");
    let place = |label: &str| {
        let mut marks = drawn.marks().iter();
        let mark =
            marks.find(|it| matches!(&it.ink, MarkShape::Text { text, .. } if text == label));
        mark.unwrap().area()
    };
    assert!(place("read: timeout").right < place("remove milk").left);
}

#[test]
fn the_picture_blames_the_merged_value_only_after_damage() {
    faultline_testkit::moments::assert_always(&LAB, |drawn, _| {
        let is_client_marked = drawn.subject::<Facts>().failures != [None; 2];
        !drawn.scene.service.failed || is_client_marked || drawn.scene.damage.is_some()
    });
}

#[test]
fn the_picture_tells_a_lost_request_from_a_late_one() {
    for (faults, is_lost) in [
        ("3576ms crash n2; 5837ms slow n2 200ms; 6262ms restart n2", true),
        ("6s cut c2 n2; 6400ms heal all", true),
        ("6s cut n2 c2", false),
        ("6s pause n2", false),
        ("6s slow n2 900ms", false),
        ("6s slow c2 900ms", false),
    ] {
        let drawn = Drawn::after(&format!("lab conflicts seed=1776; {faults}; 6611ms stop"));
        assert_eq!(drawn.texts().any(|it| it == "Ben: request lost"), is_lost, "{faults}");
    }
}
