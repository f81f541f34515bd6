//! "Break it for me": the page searches for a failure, using Web Workers if possible, and replays the failing run.

use browser::Page;

/// Counts the page's workers in `window.workers`, and pretends that the machine has `cores` CPU cores.
fn instrument_workers(page: &Page, cores: u32) {
    page.eval(&format!(
        "(Object.defineProperty(navigator, 'hardwareConcurrency', {{ value: {cores} }}),
          window.workers = {{ started: 0, stopped: 0, answers: 0 }},
          window.Worker = class extends Worker {{
            constructor(...given) {{ super(...given); workers.started++; this.addEventListener('message', () => workers.answers++); }}
            terminate() {{ workers.stopped++; super.terminate(); }}
          }}, true)"
    ));
}

fn run_fault_search(page: &Page) -> String {
    page.choose_menu_item("What if…", "Break it for me…");
    page.click("Break it");
    page.wait_for_control("Replay");
    page.text_of(".search-result")
}

#[test]
fn search_result_opens_at_the_failure_and_preserves_the_previous_run() {
    let page = Page::open("#/lab/raft?variant=two-votes");
    page.kill(2);
    assert!(run_fault_search(&page).contains("were both elected in term"));
    page.click("Go to the failure");
    page.wait_for_text("A promise is broken");
    assert!(!page.has_control("Break it"), "the dialog is closed");
    // The earlier run is unchanged, and can be reopened in one step.
    page.choose_menu_item("Your runs", "First run…");
    page.wait_for_action("crash n2");
}

#[test]
fn search_defaults_to_the_lab_invariant_and_replays_the_violation() {
    let page = Page::open_with_motion("#/lab/bully?seed=1");
    page.choose_menu_item("What if…", "Break it for me…");
    page.wait_for_control("Break it");
    assert_eq!(
        page.eval("document.querySelector('dialog select').selectedOptions[0].textContent"),
        "Elect two leaders at once"
    );

    page.click("Break it");
    page.wait_until(
        "the last step",
        "document.querySelector('.subtitle li:nth-child(n+2):last-child[aria-current]')",
    );
    page.wait_until(
        "the failure",
        "/Split brain/.test(document.querySelector('.headline').textContent)",
    );
}

#[test]
fn search_result_is_independent_of_the_worker_count() {
    let result = |cores: u32, script: &str| {
        let page = Page::open("#/lab/ecc?seed=1");
        instrument_workers(&page, cores);
        page.eval(script);
        (run_fault_search(&page), page.eval("workers.answers > 0"))
    };

    let (expected, has_used_workers) = result(1, "true");
    assert_eq!(has_used_workers, true);
    assert_eq!(result(3, "true"), (expected.clone(), true.into()));

    let forbid =
        "(window.Worker = class { constructor() { throw new Error('forbidden'); } }, true)";
    assert_eq!(result(3, forbid), (expected, false.into()));
}

#[test]
fn search_uses_all_cores_and_terminates_workers_when_stopped() {
    let page = Page::open("#/lab/raft?seed=1");
    instrument_workers(&page, 2);

    // Only busy workers are terminated. A worker that gets ahead of the other is idle, so no task may finish.
    page.eval("(Worker.prototype.postMessage = () => {}, true)");
    page.choose_menu_item("What if…", "Break it for me…");
    let index = page.eval("[...document.querySelectorAll('dialog option')].find(it => it.textContent === 'Violate any invariant').value");
    page.set_value("What to break", index.as_str().expect("the value is a string"));
    page.click("Break it");
    page.wait_for_text("nothing broken so far");
    page.click("Erase disks too…");
    page.wait_until(
        "the box is ticked, and the search goes on",
        "!!document.querySelector('dialog input:checked') && !!document.querySelector('dialog progress')",
    );
    page.click("Stop");
    page.wait_for_text("Nothing broke in");
    assert_eq!(page.eval("`${workers.started} ${workers.stopped}`"), "2 2");
    assert!(page.has_control("Keep searching"));
}

#[test]
fn trying_every_order_can_be_cancelled_and_replays_a_failing_run() {
    let page = Page::open("#/lab/paxos?acceptors=5");
    page.choose_menu_item("What if…", "Try every order…");
    page.set_value("Rounds", "4");
    page.click("Start the search");
    page.click("Cancel");
    page.set_value("Rounds", "2");
    page.set_value("Deliberate bug", "promise-not-saved");
    page.click("Start the search");
    page.click("Replay this run");
    page.wait_for_action("crash a");
    page.wait_until("the run with the bug", "location.hash.includes('promise-not-saved')");
}
