//! Properties of the catalogue as a whole.

use std::collections::BTreeSet;
use std::fs;

use faultline::labs::{ALL, LISTING, find};
use faultline_kit::{Definition, Lab, Recipients, Setup, path, run_until};
use faultline_play::diagnostics::selftest::{runs, setup};
use faultline_play::script::lab_named;
use faultline_sim::{Input, NodeId, Time};
use faultline_testkit::{Suite, declarations};

#[test]
fn parameters_shown_beside_the_stage_are_live_or_replay_a_choice() {
    for lab in ALL {
        assert!(lab.beside_stage.len() <= 4, "{}", lab.id);
        for name in lab.beside_stage {
            assert!(
                lab.param(name).is_some_and(|param| param.live || !param.choices.is_empty()),
                "{}: {name}",
                lab.id
            );
        }

        // A lab with a load parameter shows it first among the controls beside the stage.
        let rate = lab.params.iter().any(|param| param.name == path::params::RATE.name);
        assert_eq!(lab.beside_stage.first() == Some(&"rate"), rate, "{}", lab.id);
    }
}

#[test]
fn lab_lists_only_supported_commands_and_faults_for_each_node() {
    let names =
        |definitions: Vec<&Definition>| definitions.iter().map(|it| it.name).collect::<Vec<_>>();
    let lab = find("toggle").unwrap();
    let client = NodeId::client(1);
    let gateway = NodeId::new('g', 1);
    assert_eq!(names(lab.commands_of(client)), ["request", "request invalid", "batch VALUE"]);
    assert_eq!(lab.faults_of(client).len(), 0);
    assert!(
        names(lab.commands_of(gateway)).contains(&"off recommendations|reviews|delivery|wallet")
    );

    let mut run = Setup::new(lab, 1).start().unwrap();
    run_until(run.as_mut(), Time::ZERO);
    let refused = run.apply(&Input::Command(NodeId::new('s', 1), "off reviews".into()));
    assert_eq!(refused.unwrap_err().0, "s1 has no toggles; only g1 does");

    let refused = run.apply(&Input::Fault(client, "failing 100%".into()));
    assert_eq!(refused.unwrap_err().0, "c1 does no work of its own; servers do");
    assert_eq!(path::SLOW.example(), "slow 200ms");
    assert_eq!(path::CAPACITY.example(), "capacity 50%");
}

#[test]
fn test_kit_rejects_incorrect_lab_declarations() {
    fn panic_message(lab: Lab, check: fn(&Suite)) -> String {
        let suite = Suite::new(Box::leak(Box::new(lab)));
        *std::panic::catch_unwind(|| check(&suite)).unwrap_err().downcast::<String>().unwrap()
    }
    let request = find("request").unwrap();

    static WRONG_RECIPIENTS: &[Recipients] =
        &[Recipients::with_letter('s', &["pay"]), Recipients::with_letter('x', &["refund"])];
    let error = panic_message(
        Lab { targets: WRONG_RECIPIENTS, ..*request },
        declarations::targets_match_the_nodes,
    );
    for expected in [
        "s1 is a target of `pay`, but refuses it",
        "c1 acts on `pay`, but is not among its targets",
        "`refund` is not the first word",
        "matches no node",
    ] {
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn lab_lookup_accepts_an_id_or_title() {
    for lab in LISTING {
        for name in [lab.id.to_uppercase(), lab.title.to_string(), lab.title.replace(' ', "-")] {
            assert_eq!(lab_named(&name), Ok(lab), "{name}");
        }
    }
    assert!(lab_named("rafd").unwrap_err().contains("did you mean `raft`"));
    let unknown = lab_named("zookeeper").unwrap_err();
    assert!(LISTING.iter().all(|lab| unknown.contains(lab.id)), "{unknown}");
}

#[test]
fn the_selftest_covers_both_variants_of_every_python_class() {
    let programs: BTreeSet<_> = (0..runs(ALL.len()))
        .map(|n| setup(n, ALL))
        .filter(|setup| setup.lab().id == "workbench")
        .filter_map(|setup| setup.program())
        .collect();
    assert_eq!(programs.len(), 10);
}

#[test]
fn a_non_programmable_lab_rejects_a_program() {
    let lab = find("raft").unwrap();
    let refused = Setup::new(lab, 1).set_program("x = 1").unwrap_err();
    assert_eq!(refused, "the nodes of raft cannot be programmed");
}

#[test]
fn every_lab_crate_is_in_the_catalogue_once() {
    let folder = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/src/labs")).unwrap();
    let mut crates: Vec<_> = folder.map(|entry| entry.unwrap().file_name()).collect();
    let mut ids: Vec<&str> = ALL.iter().map(|lab| lab.id).collect();
    crates.sort();
    ids.sort_unstable();
    assert_eq!(crates, ids);
}

#[test]
fn metric_display_label_does_not_change_the_internal_name() {
    let lab = &faultline::labs::request::LAB;
    let metrics = faultline_kit::Setup::new(lab, 1).start().unwrap().scene().metrics;
    let shown = faultline_play::explain::names::labels::metrics(lab, &metrics);
    let names = metrics.iter().zip(&shown).map(|(metric, shown)| (metric.name, shown.name));
    assert_eq!(
        names.filter(|(name, label)| name != label).collect::<Vec<_>>(),
        [("asked again", "retries")]
    );
}

#[test]
fn another_policy_replays_the_same_actions_with_another_result() {
    use faultline_play::Session;
    use faultline_sim::Time;

    let script = "lab conflicts seed=1 policy=last-write shop_ms=0".parse().unwrap();
    let mut lossy = Session::play_script(&script).unwrap();
    let actions =
        ["partition n1 c1 | n2 c2", "command c2 add tea", "command c1 remove eggs", "heal all"];
    for (second, action) in (1..).zip(actions) {
        lossy.seek_time(Time(second * 1_000_000));
        lossy.act(lossy.input_of(action).unwrap()).unwrap();
    }
    let mut crdt = Session::play_script(&lossy.script()).unwrap();
    crdt.replay_with("policy", 3).unwrap();
    let [before, after] = [lossy, crdt].map(|mut session| {
        session.seek_time(Time(8_000_000));
        let inputs: Vec<_> = session.inputs().map(|it| (it.time, it.input.clone())).collect();
        (inputs, session.scene().damage.is_some())
    });
    assert_eq!((&before.0, before.1, after.1), (&after.0, true, false));
}
