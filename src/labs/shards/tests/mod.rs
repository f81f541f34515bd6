//! The reference figures, and the properties of the placements.

use faultline_kit::{Run, Running};
use faultline_play::Script;
use faultline_play::analysis::search::{Plan, Search, Target};

use faultline_sim::{Input, Span, Time};
use faultline_testkit::drawn::Drawn;
use faultline_testkit::pictures::picture_problems;

use crate::protocol::customers::{CUSTOMERS, Customers};
use crate::protocol::node::{Fault, Node, ROUTER, server_id};
use crate::protocol::placement::{ALL_SERVERS, Routes, SERVERS, Scheme, members, ring_points};
use crate::protocol::variants::Flaw;
use crate::spec::ShardsSpec;
use crate::view::Cluster;

faultline_testkit::lab_tests!(crate::LAB);

const RING: Scheme = Scheme::Ring { points: 100 };

struct Aftermath {
    run: Running<Node, ShardsSpec>,
    /// The round of each crash that followed the faults.
    crashes: Vec<u64>,
    harmed: u32,
}

/// Injects faults after round 10, and runs for ten more seconds.
fn after(settings: &str, faults: &[Input]) -> Aftermath {
    let mut run = crate::start(&format!("lab shards {settings}").parse::<Script>().unwrap().setup);
    while run.next_at() < Some(Time(1_050_000)) && run.skip() {}
    for fault in faults {
        run.apply(fault).unwrap();
    }

    let mut crashes = Vec::new();
    while run.now() < Time(11_000_000) {
        let before = run.spec().down;
        run.skip();
        crashes.extend((run.spec().down != before).then_some(run.now().0 / 100_000));
    }
    Aftermath { harmed: run.spec().requests.ever_harmed.len(), run, crashes }
}

fn crash(number: usize) -> Input {
    Input::Crash(server_id(number - 1))
}

fn customer(fault: &str) -> [Input; 1] {
    [Input::Fault(ROUTER, format!("{fault} 400"))]
}

#[test]
fn losing_one_of_n_servers_keeps_one_nth_of_the_keys_in_place_under_modulo() {
    for count in 2..=SERVERS {
        let live = ALL_SERVERS >> (SERVERS - count);
        for lost in members(live) {
            let [before, now] =
                [live, live & !(1 << lost)].map(|it| Scheme::Modulo.table(it, None));
            assert_eq!(
                Customers::matching(|it| before[it] == now[it]).len() as usize,
                CUSTOMERS / count
            );
        }
    }
}

#[test]
fn exactly_the_keys_of_the_lost_server_move_on_any_ring() {
    for live in 1..=ALL_SERVERS {
        let points = 1 + u64::from(live) * 37 % 100;
        let before = Scheme::Ring { points }.table(live, None);
        for key in [0, usize::from(live) * 3, CUSTOMERS - 1] {
            let distance = |point: &(f64, usize)| (point.0 - key as f64).rem_euclid(840.0);
            let next =
                ring_points(points, live, None).min_by(|a, b| distance(a).total_cmp(&distance(b)));
            assert_eq!(before[key], 1 << next.unwrap().1);
        }

        for lost in members(live) {
            let now = Scheme::Ring { points }.table(live & !(1 << lost), None);
            assert!((0..CUSTOMERS).all(|it| (before[it] != now[it]) == (before[it] == 1 << lost)));
        }
    }
}

#[test]
fn the_default_ring_absorbs_a_crash() {
    let routes = Routes::new(RING, ALL_SERVERS, ALL_SERVERS, None);
    assert_eq!(
        std::array::from_fn(|it| routes.customers_of(it, 0).len()),
        [95, 125, 95, 98, 121, 93, 105, 108]
    );
    let Aftermath { run, harmed, .. } = after("", &[crash(4)]);
    assert_eq!((run.spec().routes.moved.len(), run.spec().peak_load, harmed), (98, 139, 0));
}

#[test]
fn modulo_harms_about_half_of_the_customers_while_they_are_loaded() {
    let Aftermath { run, harmed, .. } = after("placement=modulo", &[crash(4)]);
    assert!(harmed.abs_diff(420) <= 35, "{harmed}");
    assert!(run.failures().last().unwrap().1.since(Time(1_000_000)) <= Span::from_ms(2_600));
}

#[test]
fn a_crash_cascades_with_one_point_but_not_with_sixteen() {
    assert_eq!(after("points=1", &[crash(4)]).crashes, [23, 35, 47, 59, 71, 83, 95]);
    assert!(after("points=16", &[crash(4)]).crashes.is_empty());
}

#[test]
fn a_hot_key_takes_down_a_ring_but_no_shuffled_shard() {
    let crashes = after("", &customer("hot")).crashes;
    assert_eq!((crashes[0], crashes[7]), (20, 68));
    let shuffled = after("placement=shuffle", &customer("hot"));
    assert_eq!((shuffled.run.spec().peak_load, shuffled.harmed), (155, 0));
}

#[test]
fn the_placement_decides_how_many_customers_the_poison_harms() {
    let poisoned = |settings: &str| after(settings, &customer("poison"));
    let by_size =
        [1, 2, 3, 4].map(|size| poisoned(&format!("placement=shuffle shard_size={size}")).harmed);
    assert_eq!(by_size, [105, 30, 15, 840]);
    assert_eq!(
        ["pairs", "modulo"].map(|it| poisoned(&format!("placement={it}")).harmed),
        [210, 840]
    );
    assert_eq!(poisoned("placement=shuffle").run.spec().peak_load, 135);
    assert_eq!(poisoned("").crashes[7], 29);
}

#[test]
fn only_two_pairs_of_crashes_take_down_the_default_ring() {
    let pairs = (1..=SERVERS).flat_map(|one| (one + 1..=SERVERS).map(move |other| [one, other]));
    let fatal: Vec<_> =
        pairs.filter(|pair| after("", &pair.map(crash)).crashes.len() == 6).collect();
    assert_eq!(fatal, [[2, 7], [2, 8]]);
}

#[test]
fn one_fault_harms_no_bystander_of_shuffled_pairs() {
    for fault in (1..=SERVERS).map(|it| [crash(it)]).chain(["hot", "poison"].map(customer)) {
        assert_eq!(
            after("placement=shuffle", &fault).run.as_dyn().holds("bystanders-unharmed"),
            Some(true)
        );
    }
}

#[test]
fn each_bug_has_its_expected_reach() {
    assert_eq!(
        Routes::new(RING, ALL_SERVERS, ALL_SERVERS << 1, Some(Flaw::PointsByIndex)).moved.len(),
        824
    );
    assert_eq!(after("points=1 variant=no-wraparound", &[crash(8)]).harmed, 105);
    assert_eq!(
        after("placement=shuffle variant=refills-shard", &customer("poison")).crashes.len(),
        8
    );
    assert_eq!(after("placement=shuffle variant=same-server-twice", &[crash(4)]).harmed, 24);
}

#[test]
fn restarting_a_poisoned_server_does_not_end_the_fault() {
    let mut run = after("placement=shuffle", &customer("poison")).run;
    run.apply(&Input::Restart(server_id(2))).unwrap();
    assert_eq!(run.faults().iter().map(|fault| fault.present).collect::<Vec<_>>(), [true]);
}

#[test]
fn only_existing_customers_can_have_a_fault() {
    assert_eq!(
        ["hot 839", "hot 840", "hot -1", "hot"].map(|it| it.parse::<Fault>().is_ok()),
        [true, false, false, false]
    );
}

#[test]
fn the_search_finds_every_bug_and_breaks_the_promise() {
    let lab = &crate::LAB;
    let for_bugs = lab.variants[1..].iter().map(|variant| {
        let witness = &variant.witnesses[0];
        let script = witness.script.parse::<Script>().unwrap().with_variant(variant.name).unwrap();
        let target = Target::read(witness.breaks, lab).unwrap();
        Search::new(Plan { target, runs: 300, ..Plan::new(script.setup) })
    });

    let for_promise = Search::for_promise(faultline_kit::Setup::new(lab, 1), &lab.promises[0], 300);
    for (index, mut search) in for_bugs.chain([for_promise]).map(Result::unwrap).enumerate() {
        while search.advance(100_000) {}
        let found = search.found().unwrap_or_else(|| panic!("search {index} finds nothing"));
        assert_ne!(found.is_survived, Some(false), "{found}");
        assert!(!found.why.contains(". "), "{found}");
    }
}

#[test]
fn the_picture_stays_readable_while_it_shows_the_heirs_of_a_server() {
    for settings in ["points=1", "points=100", "placement=modulo", "placement=shuffle"] {
        for server in 0..SERVERS {
            let mut scene =
                Drawn::after(&format!("lab shards {settings}; 50ms crash n4; 450ms stop")).scene;
            scene.select_in_drawing(server_id(server));
            assert_eq!(picture_problems(&scene, true), [""; 0], "{settings}, server {server}");
        }
    }
}

#[test]
fn blocking_a_customer_ends_only_its_fault_and_a_restart_ends_none() {
    let faults = ["hot 100", "poison 400"].map(|it| Input::Fault(ROUTER, it.into()));
    let mut run = after("placement=shuffle", &faults).run;
    for input in
        [Input::Command(ROUTER, "block 400".into()), Input::Crash(ROUTER), Input::Restart(ROUTER)]
    {
        run.apply(&input).unwrap();
        assert_eq!([0, 1].map(|index| run.faults()[index].present), [true, false], "{input}");
    }

    let router = crate::spec::router(run.world()).unwrap();
    assert_eq!((router.hot.len(), router.poisonous.len()), (1, 0));
}

#[test]
fn the_picture_of_a_paused_router_names_no_avoided_server() {
    let mentions = |event: &str| {
        let picture =
            Drawn::after(&format!("lab shards; 50ms crash n4; 950ms {event}; 960ms stop"));
        format!("{:?}", picture.marks()).matches(" n4\"").count()
    };
    assert!(mentions("pause r1") < mentions("pause n1"));
}

#[test]
fn a_slow_server_shows_no_outdated_percentage() {
    let picture = Drawn::after("lab shards; 450ms slow n3 200ms; 650ms stop");
    assert_eq!(format!("{:?}", picture.marks()).matches("%\"").count(), SERVERS - 1);
}

#[test]
fn the_tank_of_a_slow_server_shows_what_the_router_sends_it() {
    let load = |events: &str| {
        Drawn::after(&format!("lab shards missed_rounds=30; {events}; 1450ms stop"))
            .subject::<Cluster>()
            .loads
            .map(|load| load.total)
    };
    assert_eq!(load("450ms slow n3 600ms"), load("450ms slow n1 1ms"));
}

#[test]
fn a_customer_is_drawn_as_served_only_after_an_answer() {
    let served = |end: &str| {
        Drawn::after(&format!("lab shards; {end} stop")).subject::<Cluster>().served.len()
    };
    assert_eq!(["0ms", "500ms"].map(served), [0, 840]);
}

#[test]
fn customers_are_harmed_at_their_deadline_even_if_every_node_has_stopped() {
    let mut run = crate::start(&"lab shards".parse::<Script>().unwrap().setup);
    faultline_play::analysis::search::run_until(&mut run, Time(1_050_000));
    for input in (1..=SERVERS).map(crash).chain([Input::Crash(ROUTER)]) {
        run.apply(&input).unwrap();
    }
    for (time, harmed) in [(1_950_000, 0), (2_060_000, 840)] {
        faultline_play::analysis::search::run_until(&mut run, Time(time));
        assert_eq!(run.service().failing, harmed, "{time}");
    }
}

#[test]
fn page_and_picture_serve_nobody_once_the_last_server_has_crashed() {
    let mut run = crate::start(&"lab shards seed=1".parse::<Script>().unwrap().setup);
    faultline_play::analysis::search::run_until(&mut run, Time(1_050_000));
    for server in [2, 7] {
        run.apply(&crash(server)).unwrap();
    }
    while run.spec().down != ALL_SERVERS && run.now() < Time(9_000_000) && run.skip() {}
    let count = run.user_count();
    assert_eq!((count.served, count.waiting, count.total()), (0, 613, 840));
    assert!(Cluster::new(run.spec(), run.world()).served.is_empty());
}

#[test]
fn missing_data_explains_the_harm_beyond_the_excess_load() {
    let picture = Drawn::after("lab shards seed=1 points=1; 1050ms crash n4; 3400ms stop");
    assert_eq!(picture.subject::<Cluster>().loads[5].unloaded, picture.scene.service.failing);
}

#[test]
fn the_picture_does_not_count_a_paused_server_as_a_survivor() {
    let drawn = Drawn::after("lab shards placement=shuffle; 1s crash n1; 1s pause n2; 3s stop");
    assert!(format!("{:?}", drawn.marks()).contains("450 still have both"));
}

#[test]
fn a_late_answer_from_a_slow_server_does_not_end_the_wait() {
    let drawn = Drawn::after("lab shards; 1209ms pause n6; 2737ms slow n3 200ms; 7264ms stop");
    let cluster = drawn.subject::<Cluster>();
    assert_eq!(cluster.served.len(), 840 - cluster.loads[2].total);
}

#[test]
fn the_picture_serves_nobody_across_a_broken_path() {
    let served = |fault| {
        let drawn = Drawn::after(&format!("lab shards; 1050ms {fault}; 1200ms stop"));
        drawn.subject::<Cluster>().served.len()
    };
    assert_eq!(["cut r1 n4", "cut n4 r1", "pause r1"].map(served), [742, 742, 0]);
}

#[test]
fn a_paused_server_is_not_overloaded() {
    let drawn = Drawn::after("lab shards; 1s fault r1 hot 400; 1550ms pause n8; 1600ms stop");
    assert_eq!(drawn.scene.error, None);
}

#[test]
fn the_picture_predicts_a_crash_only_while_the_rounds_go_on() {
    let predicts = |fault| {
        Drawn::after(&format!("lab shards; 1s fault r1 hot 400; 1550ms {fault}; 1650ms stop"))
            .texts()
            .any(|it| it.contains("until it crashes"))
    };
    assert!(predicts("cut n1 n2"));
    assert_eq!(["pause n8", "slow n8 200ms", "cut n8 r1", "pause r1"].map(predicts), [false; 4]);
}

#[test]
fn a_restart_ends_the_crash_of_the_router_but_not_a_hot_customer() {
    let drawn = Drawn::after(
        "lab shards; 1s fault r1 hot 400; 1200ms crash r1; 1500ms restart r1; 2s stop",
    );
    assert_eq!(drawn.scene.faults.iter().map(|it| it.present).collect::<Vec<_>>(), [true, false]);
}

#[test]
fn the_picture_counts_no_heirs_while_a_dead_server_has_a_share() {
    let counts = |end| {
        Drawn::after(&format!("lab shards; 1s crash n4; 3s crash n6; {end} stop"))
            .texts()
            .any(|it| it.contains("inherited"))
    };
    assert_eq!(["3150ms", "5s"].map(counts), [false, true]);
}

#[test]
fn the_picture_shows_no_unloaded_customer_as_served() {
    let drawn = Drawn::after("lab shards; 1s crash n4; 3031ms restart n4; 3309ms stop");
    let cluster: &crate::view::Cluster = drawn.subject();
    assert!(cluster.loads[3].unloaded > 0);
    assert_eq!(cluster.served.len() + cluster.loads[3].unloaded, 840);
}

#[test]
fn the_picture_gives_no_moved_total_that_its_bars_contradict() {
    let counts = |end| {
        Drawn::after(&format!("lab shards; 1s crash n4; 3s crash n6; {end} stop"))
            .texts()
            .any(|it| it.ends_with(" moved"))
    };
    assert_eq!(["3150ms", "5s"].map(counts), [false, true]);
}

#[test]
fn the_picture_does_not_blame_a_hot_customer_for_the_wait_at_a_restarted_server() {
    let drawn = Drawn::after(
        "lab shards; 1s crash n4; 3s fault r1 hot 400; 3200ms restart n4; 3750ms stop",
    );
    assert!(drawn.texts().any(|it| it.contains("not loaded")));
}

fn assert_headline_contains(lines: &str, words: &str) {
    let script = lines.replace("; ", "\n").parse().unwrap();
    let mut session = faultline_play::Session::play_script(&script).unwrap();
    session.follow_script(faultline_play::STEPS_PER_MOVE_MAX);
    let headline = faultline_play::explain::headline::CheckedHeadline::of(
        &crate::LAB,
        session.run(),
        &session.scene(),
    );
    assert!(format!("{headline:?}").contains(words), "{headline:?}");
}

#[test]
fn the_headline_lists_a_slow_server_that_is_overloaded() {
    assert_headline_contains(
        "lab shards seed=8854; 1394ms pause n2; 1747ms pause n7; 3064ms slow n4 200ms; 4616ms resume n2; 4874ms stop",
        "n1, n2, n4 and n6",
    );
}

#[test]
fn the_headline_lists_an_overloaded_server_that_is_loading() {
    assert_headline_contains(
        "lab shards seed=6152; 1723ms fault r1 hot 400; 3835ms partition r1 | n1 n2 n3 n4 n5 n6 n7 n8; 5782ms heal all; 6149ms stop",
        "n3 and 4 others",
    );
}
