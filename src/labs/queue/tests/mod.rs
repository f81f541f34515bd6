//! The reference figures, the challenges' solutions, and the search.

use faultline_kit::{Run, Setup};
use faultline_play::analysis::search::{Plan, Search, Target};
use faultline_play::{Limits, Script, ScriptOutcome, run_script, watch_script};
use faultline_sim::{Fact, Step};
use faultline_testkit::effort;

use crate::LAB;

faultline_testkit::lab_tests!(crate::LAB);

fn script(lines: &str) -> Script {
    format!("lab queue {lines}").replace("; ", "\n").parse().unwrap()
}

fn play(lines: &str) -> ScriptOutcome {
    let outcome = run_script(&script(lines), Limits::default()).unwrap();
    assert_eq!(outcome.problems, [], "{lines}");
    outcome
}

fn steps(lines: &str) -> Vec<Step> {
    let mut steps = Vec::new();
    watch_script(&script(lines), Limits::default(), &mut |step, _| steps.push(step.clone()))
        .unwrap();
    steps
}

fn fact(run: &dyn Run, name: &str, arguments: &[Fact]) -> Option<Fact> {
    let reading =
        LAB.readings.iter().find(|it| it.name == name && it.parameters.len() == arguments.len());
    run.read(reading.unwrap(), arguments)
}

/// Returns the times of an order's parcels in the first 20 s, in milliseconds.
fn parcels(order: u64, lines: &str) -> Vec<u64> {
    let mut times = Vec::new();
    let outcome = watch_script(
        &script(&format!("{lines}; 20s stop")),
        Limits::default(),
        &mut |step, run| {
            if fact(run, "parcels", &[order.into()]) == Some(Fact::from(times.len() + 1)) {
                times.push(step.time.0 / 1_000);
            }
        },
    );
    assert_eq!(outcome.unwrap().problems, [], "{lines}");
    times
}

#[test]
fn an_order_takes_six_messages_and_800_ms() {
    let sent = steps("; 2s stop").into_iter().flat_map(|step| step.sent);
    let kinds: Vec<_> = sent.map(|it| it.message.kind).filter(|kind| *kind != "READY").collect();
    assert_eq!(kinds, ["PUBLISH", "STORED", "DELIVER", "SHIP", "SHIPPED", "ACK"]);
    assert_eq!(parcels(3, ""), [3_800]);
}

#[test]
fn each_remedy_leaves_exactly_one_parcel() {
    let cases: [(_, _, &[u64], _); 4] = [
        ("publish=save-first", "; 3050ms crash s1; 3500ms restart s1", &[], 4_300),
        (
            "publish=save-first",
            "; 2500ms fault s1 crash-after-write; 3500ms restart s1",
            &[],
            4_300,
        ),
        ("ack=before", "; 3500ms crash holder", &[], 5_800),
        ("dedupe=off", "pause_ms=500; 2s pause holder; 4400ms resume w1", &[4_400, 4_500], 4_400),
    ];

    for (setting, faults, without_remedy, with_remedy) in cases {
        assert_eq!(parcels(3, &format!("{setting} {faults}")), without_remedy, "{faults}");
        assert_eq!(parcels(3, faults), [with_remedy], "{faults}");
    }
}

#[test]
fn poison_blocks_a_strict_queue_for_all_of_its_deliveries() {
    let fourth = |settings: &str| parcels(4, &format!("{settings}; 2500ms fault q1 poison"));
    assert!(fourth("ordering=strict deliveries=0").is_empty());
    assert_eq!(fourth("deliveries=0"), [4_800]);
    for (deliveries, visibility) in [(3, 2_000), (2, 2_000), (4, 1_200)] {
        let settings =
            format!("ordering=strict deliveries={deliveries} visibility_ms={visibility}");
        assert_eq!(fourth(&settings), [3_800 + deliveries * visibility]);
    }
}

#[test]
fn a_timeout_below_the_packing_time_plus_400_ms_repeats_messages() {
    for work in [100, 400, 1_000] {
        let ships_once = |extra| {
            play(&format!(
                "dedupe=off pause_ms=3000 work_ms={work} visibility_ms={}; 9s stop",
                work + extra
            ))
            .holds("no-duplicates")
        };
        assert_eq!([399, 401].map(ships_once), [false, true], "{work}");
    }
}

#[test]
fn only_two_deliveries_ship_every_good_order_on_time() {
    let works = |limit: &u64| {
        play(&format!("ordering=strict deliveries={limit}; 2500ms fault q1 poison; 30500ms crash holder; 40s stop")).holds("on-time")
    };
    assert_eq!((0..=10).filter(works).collect::<Vec<_>>(), [2]);
}

#[test]
fn each_bug_loses_or_duplicates_the_third_order() {
    for (variant, expected) in LAB.variants[1..].iter().zip([0_u64, 0, 2, 0, 2]) {
        let witness = variant.witnesses[0].script.parse::<Script>().unwrap();
        let outcome =
            run_script(&witness.with_variant(variant.name).unwrap(), Limits::default()).unwrap();
        let facts = ["confirmed", "parcels"].map(|name| fact(&*outcome.run, name, &[3_u64.into()]));
        assert_eq!(facts, [Some(true.into()), Some(expected.into())], "{}", variant.name);
    }
}

#[test]
fn an_overdue_order_that_is_lost_counts_once() {
    play(
        "ack=before; 3500ms pause w1; 9s expect requests unanswered 1; 9s crash w1; 10s expect requests wrong 1; 10s expect not requests unanswered; 10s stop",
    );
}

#[test]
fn a_redelivered_order_counts_once() {
    let counts = |lines: &str| {
        let service = play(&format!("dedupe=off pause_ms=3000 {lines}")).run.service();
        (service.failing, service.total)
    };
    assert_eq!(counts("visibility_ms=300; 4200ms stop"), (1, 1));
    assert_eq!(counts("; 3500ms crash holder; 6500ms stop"), (0, 1));
}

#[test]
fn a_message_whose_acknowledgement_is_in_flight_is_not_stuck() {
    play("ack=before; 3310ms crash holder; 3320ms expect not error; 4s stop");
    play("; 3310ms crash holder; 3320ms expect error; 4s stop");
}

#[test]
fn a_full_queue_and_outbox_lose_nothing() {
    let outcome = play(
        "; 1s crash w1; 1s crash w2; 140s expect q1 messages 99; 140s expect s1 unpublished 30; 140s restart w1; 140s restart w2; 260s stop",
    );
    assert!(outcome.holds("nothing-lost") && outcome.holds("caught-up"));
}

#[test]
fn the_search_finds_every_bug_and_breaks_the_promises_only_with_a_lost_disk() {
    let finish = |mut search: Search| {
        while search.advance(100_000) {}
        search
            .found()
            .map(ToString::to_string)
            .unwrap_or_else(|| panic!("{}", search.nothing_found()))
    };

    for variant in &LAB.variants[1..] {
        let target = Target::read(variant.witnesses[0].breaks, &LAB).unwrap();
        let setup = script(&format!("variant={}", variant.name)).setup;
        finish(Search::new(Plan { target, runs: 2_000, ..Plan::new(setup) }).unwrap());
    }

    for promise in &LAB.promises[..effort(0, 2)] {
        let found = finish(Search::for_promise(Setup::new(&LAB, 1), promise, 2_000).unwrap());
        assert!(found.contains("wipe"), "{found}");
    }
}

#[test]
fn the_headline_counts_the_overdue_orders() {
    let run = play("; 3369ms crash d1; 10100ms stop").run;
    // Orders 4 and 5 are overdue, and order 3 is a dead letter.
    assert_eq!(fact(&*run, "overdue-orders", &[]), Some(2_u64.into()));
}
