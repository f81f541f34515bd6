//! Running one script with many seeds in the page.

use browser::Page;

/// A script that measures the time from a leader's crash to the next leader.
const LEADER_CRASH_SCRIPT: &str = "lab raft seed=1 clients=0 latency_ms_min=2 latency_ms_max=3\n\
                     when agreed: crash leader\nwhen leader: stop\n";

/// A script in which 10 % of messages are lost and one node crashes.
const DETECTORS_SCRIPT: &str =
    "lab detectors seed=1 loss_percent=10\n6s crash n1\n+7s restart n1\n14s stop\n";

/// Returns a row of the summary: the setup, the number of runs, the number of runs without a result, and the
/// distribution.
fn summary_row(page: &Page, index: usize) -> Vec<String> {
    let cells = format!(
        "[...document.querySelectorAll('.spread-table tbody tr')[{index}].cells].map(c => c.innerText.trim())"
    );
    let cells = page.eval(&cells);
    cells.as_array().unwrap().iter().map(|cell| cell.as_str().unwrap().to_string()).collect()
}

/// Parses a displayed time into milliseconds.
fn parse_ms(text: &str) -> f64 {
    let (number, unit) = text.split_once(' ').unwrap();
    number.parse::<f64>().unwrap() * if unit == "s" { 1_000.0 } else { 1.0 }
}

#[test]
fn two_hundred_leader_crashes_reproduce_figure_16_of_the_raft_paper() {
    let page = Page::open("#/lab/raft?seed=1");
    page.choose_menu_item("What if…", "Run many seeds…");
    page.set_value("Script to run with each seed", LEADER_CRASH_SCRIPT);
    page.set_value("Seeds", "200");

    let others = "election_ms_min=12 election_ms_max=24 heartbeat_ms=5; election_ms_max=155";
    page.click("Advanced");
    page.set_value("Other settings with…", others);
    page.click("Run them");
    page.wait_for_text("All 600 runs are finished.");

    let medians: Vec<f64> = (0..3).map(|index| parse_ms(&summary_row(&page, index)[4])).collect();
    assert_eq!(
        (summary_row(&page, 0)[1].as_str(), summary_row(&page, 0)[2].as_str()),
        ("200", "0")
    );

    // With the narrow timeout range, most first elections end in a split vote, and the second election takes another
    // 150 ms.
    assert!(medians[1] * 5.0 < medians[0] && medians[2] >= 290.0, "{medians:?}");
    let lines = page.eval("document.querySelectorAll('.spread-line').length");
    assert_eq!(lines.as_u64(), Some(3));
}

#[test]
fn batch_replays_user_actions_across_seeds_and_links_to_each_run() {
    let page = Page::open("#/lab/raft?seed=1");
    let controls = page.controls();
    let leader = controls.iter().find(|control| control.name.contains(", leader,")).unwrap();
    let number = leader.name.trim_start_matches('n').split(',').next().unwrap().to_string();
    page.kill(&number);
    page.choose_menu_item("What if…", "Run many seeds…");
    page.set_value("Seeds", "20");
    page.click("Run them");
    page.wait_for_text("All 20 runs are finished.");

    let script = page.eval("document.querySelector('[name=script]').value");
    assert!(script.as_str().unwrap().contains(&format!("crash n{number}")), "{script}");
    assert_eq!(summary_row(&page, 0)[2], "0", "every run elects a new leader");

    page.eval("document.querySelector('.runs-list').closest('details').open = true");
    page.click("Seed 7");
    page.click("Options");
    page.wait_until(
        "the seed",
        "document.querySelector('.menu > label.setting input')?.value === '7'",
    );
}

#[test]
fn a_batch_can_be_stopped_and_reports_invalid_settings() {
    let page = Page::open("#/lab/raft?seed=1");
    page.choose_menu_item("What if…", "Run many seeds…");
    page.set_value("Seeds", "50000");
    page.click("Run them");
    page.click("Stop");
    page.wait_for_text("Stopped after");
    page.click("Advanced");
    page.set_value("Other settings with…", "colour=red");
    page.click("Run them");
    page.wait_for_text("no “colour”");
}

/// Each chart of "Exponential backoff and jitter" on AWS's architecture blog can be reproduced with one click.
#[test]
fn one_click_plots_the_jitter_experiment() {
    let page = Page::open("#/lab/retry?seed=1");
    page.choose_menu_item("What if…", "Run many seeds…");

    // Runs an experiment and returns its last row, which is for 120 writers. The columns are full jitter, no backoff,
    // no jitter, equal jitter and decorrelated jitter.
    let most = |experiment: &str, figure: fn(&String) -> f64| -> Vec<f64> {
        page.click(experiment);
        page.wait_for_text("All 500 runs are finished.");
        assert_eq!(page.eval("document.querySelectorAll('.spread-line').length"), 5);
        let cells = summary_row(&page, 4);
        assert_eq!(cells[0], "120");
        cells[1..].iter().map(figure).collect()
    };

    let calls = most("Jitter: calls by number of clients", |cell| cell.parse().unwrap());
    page.wait_for_text("Calls to the database: medians over");
    let [full, no_backoff, no_jitter, equal, decorrelated] = calls[..] else { panic!("{calls:?}") };

    assert!(no_backoff > no_jitter && no_jitter > 1.5 * equal && equal > full, "{calls:?}");
    assert!(no_jitter > 1.5 * decorrelated, "{calls:?}");
    let times = most("Jitter: time until all writes are done", |cell| parse_ms(cell));
    assert!(times[2] > 1.5 * times[0], "{times:?}");
}

/// For each of two detectors, varying the setting shows the trade-off between detection time and false alarms.
#[test]
fn batch_compares_detectors_across_a_parameter_sweep_and_multiple_seeds() {
    let page = Page::open("#/lab/detectors?seed=1");
    page.choose_menu_item("What if…", "Run many seeds…");
    page.set_value("Script to run with each seed", DETECTORS_SCRIPT);
    page.set_value("Seeds", "10");
    page.click("Advanced");
    page.set_value("Other settings with…", "detector=timeout");
    page.set_value("Sweep a parameter", "setting=2,4,6");
    page.click("Run them");
    page.wait_for_text("All 60 runs are finished.");

    let measure = |name: &str| -> Vec<Vec<f64>> {
        let measures =
            "[...document.querySelector('figure.spread').parentElement.querySelectorAll('option')]";
        let index = page.eval(&format!("{measures}.findIndex(it => it.textContent === '{name}')"));
        page.set_value("Measure", &index.to_string());
        page.wait_for_text(&format!("{name}: medians over"));
        let figure =
            |cell: &String| if cell.contains('s') { parse_ms(cell) } else { cell.parse().unwrap() };
        (0..3).map(|index| summary_row(&page, index)[1..].iter().map(figure).collect()).collect()
    };

    let slow = measure("Mean time to notice");
    let wrong = measure("False alarms");
    for detector in 0..2 {
        let of = |figures: &[Vec<f64>]| figures.iter().map(|row| row[detector]).collect::<Vec<_>>();
        assert!(of(&slow).is_sorted_by(|a, b| a < b), "{slow:?}");
        assert!(of(&wrong).is_sorted_by(|a, b| a >= b) && of(&wrong)[0] > 0.0, "{wrong:?}");
    }

    // Plot one measure against the other: a line for each detector, with a cross for each setting.
    let options = "[...document.querySelector('figure.spread').parentElement.querySelector('select').options]";
    let index =
        page.eval(&format!("{options}.findIndex(it => it.textContent === 'Mean time to notice')"));
    page.set_value("Against", &index.to_string());
    page.wait_for_text("False alarms: medians over mean time to notice");
    let crosses = "[...document.querySelectorAll('.spread-line')].map(it => it.getAttribute('d').split('v').length - 1)";
    assert_eq!(page.eval(crosses), serde_json::json!([3, 3]));
}
