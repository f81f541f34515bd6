//! Tests of which failures each scheme tolerates.

mod picture;

use faultline_kit::{Run, Running, Setup};
use faultline_sim::{Input, NodeId, Time};

use crate::protocol::node::Node;
use crate::spec::RaidSpec;
use crate::{LAB, new_run};

faultline_testkit::lab_tests!(crate::LAB);

fn start_with(params: &[(&str, &str)]) -> Running<Node, RaidSpec> {
    let mut setup = Setup::new(&LAB, 1);
    for (name, word) in params {
        let value = LAB.param(name).unwrap().read(word).unwrap();
        setup.set_param(name, value).unwrap();
    }
    let mut run = new_run(&setup).unwrap();
    run_for(&mut run, 2_000);
    run
}

fn run_for(run: &mut Running<Node, RaidSpec>, ms: u64) {
    let end = Time(run.now().0 + ms * 1_000);
    while run.next_at().is_some_and(|next| next <= end) {
        run.skip();
    }
    run.wait_until(end);
}

/// Crashes each pair of disks in turn. Returns two counts: the pairs whose loss leaves every record readable, and all
/// pairs.
fn count_survived_disk_pair_failures(scheme: &str) -> (u32, u32) {
    let mut survived = 0;
    let mut all = 0;
    let disks = start_with(&[("scheme", scheme)]).world().roster().all('d').len() as u8;
    for a in 1..=disks {
        for b in a + 1..=disks {
            let mut run = start_with(&[("scheme", scheme), ("read_ms", "20")]);
            for disk in [a, b] {
                run.apply(&Input::Crash(NodeId::new('d', disk))).unwrap();
            }
            run_for(&mut run, 3_000);
            assert_eq!(run.violations(), []);
            survived += u32::from(run.as_dyn().holds("served") == Some(true));
            all += 1;
        }
    }
    (survived, all)
}

#[test]
fn raid6_and_reed_solomon_survive_any_two_disk_failures_unlike_raid10() {
    assert_eq!(count_survived_disk_pair_failures("reed-solomon"), (6, 6));
    assert_eq!(count_survived_disk_pair_failures("raid6"), (6, 6));
    // The placement rotates with each stripe, but a block's two copies are always two disks apart.
    assert_eq!(count_survived_disk_pair_failures("raid10"), (4, 6));
    assert_eq!(count_survived_disk_pair_failures("raid5"), (0, 3));
}

/// Returns, for each rack, whether every record can be read after all of that rack's disks have crashed.
fn survives_each_rack_failure(params: &[(&str, &str)]) -> Vec<bool> {
    let racks = start_with(params).world().config().racks;
    let without = |rack| {
        let mut run = start_with(&[params, &[("read_ms", "20")]].concat());
        let disks = run.world().roster().all('d').to_vec();
        let burns = |disk: &NodeId| run.world().config().rack_of(*disk) == rack;
        let burning: Vec<NodeId> = disks.into_iter().filter(burns).collect();
        burning.into_iter().for_each(|disk| _ = run.apply(&Input::Crash(disk)).unwrap());
        run_for(&mut run, 3_000);
        run.as_dyn().holds("served") == Some(true)
    };

    (1..=racks).map(without).collect()
}

#[test]
fn rack_failure_is_tolerated_only_with_at_most_two_disks_per_rack() {
    assert_eq!(survives_each_rack_failure(&[]), [true, true]);
    let large = [("data_blocks", "4"), ("stripes", "2")];
    assert_eq!(
        survives_each_rack_failure(&[&large[..], &[("racks", "2")]].concat()),
        [false, false]
    );
    assert_eq!(
        survives_each_rack_failure(&[&large[..], &[("racks", "3")]].concat()),
        [true, true, true]
    );
}

#[test]
fn reads_stay_correct_despite_corruption_lost_sectors_or_a_slow_disk() {
    let disk = NodeId::new('d', 1);
    let lie = || Input::Fault(disk, "lie".into());
    let lost = Input::Fault(disk, "lose-sector 1".into());
    let flip = Input::Fault(disk, "flip 1 3".into());

    let slow = Input::Slow(disk, faultline_sim::Span::from_ms(500));
    for fault in [lie(), lost, flip, slow] {
        let mut run = start_with(&[("read_ms", "20")]);
        run.apply(&fault).unwrap();
        run.apply(&lie()).unwrap();
        run_for(&mut run, 3_000);
        assert_eq!(run.violations(), [], "{fault}");
        assert_eq!(run.as_dyn().holds("served"), Some(true), "{fault}");
    }
}
