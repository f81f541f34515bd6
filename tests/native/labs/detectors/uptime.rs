//! The uptime of supervised processes shows that a restart removes the error, but not the fault.

use faultline_sim::Panel;

use super::run_with_seed;

/// Returns the incarnations in which w1 was ready, in order, with a 0 for each period in which w1 was not ready.
fn ready_incarnations(script_lines: &str) -> Vec<u64> {
    let setup = "lab supervisor seed=1 leak_percent=1 backoff_ms=10 start_ms=20";
    let panels =
        run_with_seed(&format!("{setup}\n{script_lines}\n30s stop\n"), 1).run.scene().panels;
    let uptime = panels.iter().find(|panel| panel.title().starts_with("Uptime"));
    let Some(Panel::Series { lines, .. }) = uptime else { panic!("the lab shows it") };
    let line = lines.iter().find(|line| line.name == "w1").expect("there is a w1");
    let mut numbers: Vec<u64> = line.points.iter().map(|(_, incarnation)| *incarnation).collect();
    numbers.dedup();
    numbers
}

#[test]
fn memory_leak_causes_repeated_restarts_and_bad_config_prevents_recovery() {
    // The leak exhausts the memory after 95 heartbeats of 50 ms, so there are six incarnations in half a minute.
    let leak = ready_incarnations("1s fault w1 leak");
    let (gaps, ready): (Vec<u64>, Vec<u64>) =
        leak.iter().partition(|incarnation| **incarnation == 0);
    assert!(ready.len() >= 5 && gaps.len() >= 5, "{leak:?}");
    assert!(ready.is_sorted_by(|a, b| a < b), "{leak:?}");
    let bad = ready_incarnations("1s fault w1 bad-config\n+1ms fault w1 exit");
    assert!(bad.len() == 3 && bad[0] == 0 && bad[2] == 0, "{bad:?}");
}
