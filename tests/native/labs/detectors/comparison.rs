//! All detectors on the same heartbeats and faults, over many seeds.

use faultline_sim::Panel;
use faultline_sim::panel::Curve;

use super::run_with_seed;

/// Returns the curves of the panel "Detection time and false alarms" at the end of a run. Each detector has one point
/// per setting, in order of increasing timeout: the mean detection time in ms, and the false alarms per 100,000
/// heartbeats. Returns `None` if any setting detected nothing.
fn tradeoff_curves(text: &str, seed: u64) -> Option<Vec<Curve>> {
    let scene = run_with_seed(text, seed).run.scene();
    let Some(Panel::Curve { curves, .. }) = scene.panels.first() else {
        panic!("the lab shows a curve");
    };
    let whole = curves.len() == 7 && curves.iter().all(|curve| curve.points.len() == 8);
    whole.then(|| curves.clone())
}

/// A script that loses 20 % of messages and crashes all nodes. The nodes stay down for longer than the longest timeout.
const CRASH_ALL_SCRIPT: &str = "lab detectors seed=1 nodes=4 loss_percent=20\n\
    4s crash n1\n4.1s crash n2\n4.2s crash n3\n4.3s crash n4\n8s stop\n";

/// For every detector, a longer timeout gives slower detection and fewer false alarms.
///
/// The claim about false alarms holds in every run, not only on average. All settings receive the same heartbeats, and
/// in any silence a longer timeout expires after a shorter one. No node restarts here, so whenever a longer timeout
/// raises a false alarm, a shorter timeout has already raised one. The claim about detection times holds only on
/// average, because no detection is recorded for a setting that already suspects a node when that node crashes.
#[test]
fn longer_timeout_slows_detection_and_never_increases_false_alarms() {
    let mut runs = 0_u64;
    let mut times: Vec<(&str, [u64; 8])> = Vec::new();
    for seed in 0..100 {
        let Some(curves) = tradeoff_curves(CRASH_ALL_SCRIPT, seed) else { continue };
        runs += 1;
        for (index, Curve { name, points }) in curves.iter().enumerate() {
            assert!(points.is_sorted_by(|a, b| a.1 >= b.1), "seed {seed}, {name}: {points:?}");
            if times.len() <= index {
                times.push((name, [0; 8]));
            }
            times[index].1.iter_mut().zip(points).for_each(|(sum, (took, _))| *sum += took);
        }
    }

    assert!(runs > 90, "only {runs} runs have all points");
    for (name, sums) in times {
        assert!(sums.is_sorted_by(|a, b| a < b), "{name}: {sums:?}");
    }
}

/// With loss rate p and exact intervals, a detector that tolerates k − 1 consecutive losses raises an alarm for each
/// burst of k or more losses: p^k(1 − p) alarms per heartbeat (flaw HB-7). The `loop` detector with threshold m has k =
/// m. For a fixed timeout of t intervals, k is the smallest integer with k + 1 > t. The timeouts here are 1.25, 2.75
/// and 3.5 intervals.
///
/// No burst can start during another one, so the number of alarms varies less than it would for independent events. The
/// standard deviation of that number is therefore below the square root of the expected number.
#[test]
fn polling_and_timeout_detectors_match_the_analytical_false_alarm_rate() {
    let text = "lab detectors seed=1 nodes=1 loss_percent=20 jitter_ms=0 latency_ms_min=2 \
                latency_ms_max=2\n60s crash n1\n+5s stop\n";
    let wanted = [("loop", 0, 1), ("loop", 1, 2), ("loop", 2, 3), ("timeout", 0, 1)];
    let wanted = [&wanted[..], &[("timeout", 2, 2), ("timeout", 3, 3)]].concat();
    let mut sums = vec![0; wanted.len()];

    let mut runs = 0;
    for seed in 0..140 {
        let Some(curves) = tradeoff_curves(text, seed) else { continue };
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
        // Allow four standard deviations, plus 0.2 % for the ends of the runs and for rounding.
        let band = 4.0 * expected.sqrt() + 0.002 * expected;
        let off = (alarms - expected).abs();
        assert!(off <= band, "{name} {setting}: {alarms} alarms, not {expected} ± {band}");
    }
}

/// n1 is alive but cut off from the monitor, so it stays suspected, as does the crashed n2. Only the probe detector is
/// accurate, because it asks other nodes that can reach n1.
#[test]
fn detector_that_suspects_a_partitioned_node_is_classified_as_inaccurate() {
    let text = "lab detectors seed=1 jitter_ms=5 latency_ms_max=3 setting=4\n2s cut n1 m1\n\
                +1s crash n2\n+20s stop\n";
    let panels = run_with_seed(text, 1).run.scene().panels;
    let classes = panels.iter().find(|panel| panel.title() == "Completeness and accuracy");
    let rows = classes.expect("the lab shows them").table().rows;
    assert_eq!(rows.len(), 7);

    for row in rows {
        let [name, class] = [&row[0], &row[1]].map(|value| value.to_string());
        let expected = if name == "probe" { "perfect (P)" } else { "strong (S)" };
        assert_eq!(class, expected, "{name}");
    }
}

/// At first only the monitor cannot reach n1, and later no node can.
#[test]
fn probe_detector_does_not_suspect_an_indirectly_reachable_node() {
    let text = "lab detectors seed=1 detector=probe setting=3\n3s cut n1 m1\n\
                +5s expect all-judged-right\n+1ms partition n1 | n2 n3 n4 m1\n\
                +2s expect suspected n1\n+1ms expect all-judged-right\n+1ms stop\n";
    for seed in 0..20 {
        let outcome = run_with_seed(text, seed);
        assert!(
            outcome.is_success(),
            "seed {seed}: {:?} {:?}",
            outcome.problems,
            outcome.violations
        );
    }
}

/// The corrected probe detector detects n1's second crash within its time limit. The `watches-once` mutation never
/// detects that crash.
#[test]
fn probe_detector_violates_completeness_only_if_crash_detection_is_late() {
    let crashes = "2s crash n1\n+2s restart n1\n+1s crash n1\n+5s stop\n";
    for (variant, late) in [("corrected", false), ("watches-once", true)] {
        let text = format!("lab detectors seed=1 detector=probe variant={variant}\n{crashes}");
        assert_eq!(run_with_seed(&text, 1).has_broken("suspects-the-dead"), late, "{variant}");
    }
}

#[test]
fn stage_offers_to_stop_heartbeat_loss_only_if_a_link_loses_messages() {
    let offers_to_stop_loss = |change: &str| {
        let script = format!("lab detectors\n1s link n1 m1 {change}\n2s stop");
        let actions = super::run_with_seed(&script, 1).run.scene().stage.acts;
        actions.iter().any(|action| action.label == "Stop losing heartbeats")
    };
    assert!(offers_to_stop_loss("loss=20%"));
    assert!(!offers_to_stop_loss("latency=50ms"));
}
