//! All detectors on the same heartbeats and faults, over many seeds.

use faultline::sim::Panel;
use faultline::sim::panel::Curve;

use super::run;

/// The points of the panel "Detection time and false alarms" at the end of a run: for every detector, from its least patient
/// setting to its most patient one, the mean time to detection in ms and the false alarms in 100,000
/// heartbeats. Nothing if some setting has detected nothing.
fn curves(text: &str, seed: u64) -> Option<Vec<Curve>> {
    let scene = run(text, seed).run.scene();
    let Some(Panel::Curve { curves, .. }) = scene.panels.first() else {
        panic!("the lab shows a curve");
    };
    let whole = curves.len() == 7 && curves.iter().all(|curve| curve.points.len() == 8);
    whole.then(|| curves.clone())
}

/// A fifth of all messages is lost, and all nodes crash, for long enough for the most patient.
const ALL_CRASH: &str = "lab detectors seed=1 nodes=4 loss_percent=20\n\
    4s crash n1\n4.1s crash n2\n4.2s crash n3\n4.3s crash n4\n8s stop\n";

/// The knob of every detector: whoever waits longer is slower, and wrong less often.
///
/// *Less often* holds in each run and not only on average. All settings hear the same, and in each silence a
/// more patient one suspects after a less patient one. So for each false alarm of the more patient one, the
/// less patient one has suspected earlier in the same silence, when the node was up as well: here nobody
/// comes back, so who is up now was up before. *Slower* holds on average only: a setting that suspects a node
/// already when it crashes detects nothing then.
#[test]
fn whoever_waits_longer_is_slower_and_in_no_run_more_often_wrong() {
    let mut runs = 0_u64;
    let mut times: Vec<(&str, [u64; 8])> = Vec::new();
    for seed in 0..100 {
        let Some(curves) = curves(ALL_CRASH, seed) else { continue };
        runs += 1;
        for (place, Curve { name, points }) in curves.iter().enumerate() {
            assert!(points.is_sorted_by(|a, b| a.1 >= b.1), "seed {seed}, {name}: {points:?}");
            if times.len() <= place {
                times.push((name, [0; 8]));
            }
            times[place].1.iter_mut().zip(points).for_each(|(sum, (took, _))| *sum += took);
        }
    }
    assert!(runs > 90, "only {runs} runs have all points");
    for (name, sums) in times {
        assert!(sums.is_sorted_by(|a, b| a < b), "{name}: {sums:?}");
    }
}

/// With a loss of p and heartbeats that are exactly an interval apart, a detector that bears k − 1 losses in
/// a row and no more raises an alarm at each row of k or more: p^k(1 − p) for each heartbeat (HB-7). The loop
/// with threshold m bears m − 1. A fixed timeout of t intervals bears as many as leave a silence of less
/// than t: k is the least number with k + 1 > t. The timeouts are 1.25, 2.75 and 3.5 intervals.
///
/// A row that begins at one heartbeat keeps others from beginning at the next ones, so the count varies
/// less than that of independent draws, whose deviation is below the root of what is expected.
#[test]
fn the_loop_and_the_timeout_are_as_often_wrong_as_the_closed_form_says() {
    let text = "lab detectors seed=1 nodes=1 loss_percent=20 jitter_ms=0 latency_ms_min=2 \
                latency_ms_max=2\n60s crash n1\n+5s stop\n";
    let wanted = [("loop", 0, 1), ("loop", 1, 2), ("loop", 2, 3), ("timeout", 0, 1)];
    let wanted = [&wanted[..], &[("timeout", 2, 2), ("timeout", 3, 3)]].concat();
    let mut sums = vec![0; wanted.len()];
    let mut runs = 0;
    for seed in 0..140 {
        let Some(curves) = curves(text, seed) else { continue };
        runs += 1;
        for (sum, (name, setting, _)) in sums.iter_mut().zip(&wanted) {
            let curve = curves.iter().find(|curve| curve.name == *name).expect("it is there");
            *sum += curve.points[*setting].1;
        }
    }
    assert!(runs >= 100, "only {runs} runs have all points");
    // 600 heartbeats in each run.
    let beats = 600.0 * f64::from(runs);
    for (sum, (name, setting, k)) in sums.into_iter().zip(wanted) {
        let alarms = sum as f64 / 100_000.0 * 600.0;
        let expected = beats * 0.2_f64.powi(k) * 0.8;
        // Four deviations, and two of a thousand for the ends of the runs and for rounding.
        let band = 4.0 * expected.sqrt() + 0.002 * expected;
        let off = (alarms - expected).abs();
        assert!(off <= band, "{name} {setting}: {alarms} alarms, not {expected} ± {band}");
    }
}

/// n1 lives, and is suspected for as long as nothing comes from it; nobody else is but n2, which has crashed.
/// The probe asks others, which hear n1.
#[test]
fn a_node_that_is_cut_off_has_not_crashed_and_whoever_suspects_it_is_not_accurate() {
    let text = "lab detectors seed=1 jitter_ms=5 latency_ms_max=3 setting=4\n2s cut n1 m1\n\
                +1s crash n2\n+20s stop\n";
    let panels = run(text, 1).run.scene().panels;
    let classes = panels.iter().find(|panel| panel.title() == "Completeness and accuracy");
    let rows = classes.expect("the lab shows them").table().rows;
    assert_eq!(rows.len(), 7);
    for row in rows {
        let [name, class] = [&row[0], &row[1]].map(|value| value.to_string());
        let expected = if name == "probe" { "perfect (P)" } else { "strong (S)" };
        assert_eq!(class, expected, "{name}");
    }
}

/// Others hear n1 when the monitor does not; then nobody does.
#[test]
fn a_probe_that_trusts_whom_others_hear_is_right() {
    let text = "lab detectors seed=1 detector=probe setting=3\n3s cut n1 m1\n\
                +5s expect all-judged-right\n+1ms partition n1 | n2 n3 n4 m1\n\
                +2s expect suspected n1\n+1ms expect all-judged-right\n+1ms stop\n";
    for seed in 0..20 {
        let outcome = run(text, seed);
        assert!(outcome.is_well(), "seed {seed}: {:?} {:?}", outcome.problems, outcome.violations);
    }
}

/// The second crash of n1 is noticed within the stated time, or never.
#[test]
fn a_probe_is_held_to_its_time_to_detection() {
    let crashes = "2s crash n1\n+2s restart n1\n+1s crash n1\n+5s stop\n";
    for (variant, late) in [("corrected", false), ("watches-once", true)] {
        let text = format!("lab detectors seed=1 detector=probe variant={variant}\n{crashes}");
        assert_eq!(run(&text, 1).has_broken("suspects-the-dead"), late, "{variant}");
    }
}
