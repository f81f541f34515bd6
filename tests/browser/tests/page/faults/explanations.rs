//! The page explains a violation, and why nothing is happening.

use browser::Page;

/// A server that loses its vote in a crash votes twice. The causal chain must lead from the violation to the crash.
#[test]
fn why_tab_shows_the_root_cause_of_a_violation() {
    let script = "lab%20raft%20seed%3D1%20nodes%3D3%20clients%3D0%20variant%3Dvote-not-saved%0A\
                  0s%20cut%20n1%20n3%0A%2B1ms%20fire%20n1%20election%0A\
                  when%20sent%20RequestVoteReply%20n2%20n1%3A%20crash%20n2%0A\
                  %2B1ms%20restart%20n2%0A%2B1ms%20fire%20n3%20election%0A%2B100ms%20stop";
    let page = Page::open(&format!("#/lab/raft?script={script}"));
    page.open_tab("State");

    let broken = "document.querySelector('#panel .notice')?.textContent.includes('is broken')";
    for _ in 0..30 {
        if page.eval(broken) == true {
            break;
        }
        page.step_to_next_change();
    }

    assert_eq!(page.eval(broken), true, "the inspector reports it");
    page.eval("document.querySelector('#panel .notice button').click()");
    page.wait_until(
        "the crash in the chain",
        "[...document.querySelectorAll('#panel li')].some(step => step.textContent.includes('n2'))
            && document.querySelector('[role=tab][aria-selected=true]').textContent.includes('Why')",
    );
}

#[test]
fn page_suggests_a_restart_when_all_nodes_are_down() {
    let page = Page::open("#/lab/raft?seed=1&nodes=3&clients=1");
    (1..=3).for_each(|node| page.kill(node));
    page.choose_menu_item("c1,…", "Kill c1");
    page.click("Deselect");
    page.click("Play");
    page.wait_for_text("All nodes are down. Nothing can happen. Restart one");
    page.press_key("Escape");
    page.tab_to("n1…");
    page.press_key("k");
    assert!(page.wait_for_control("n1,…").name.contains(", up"));
}

#[test]
fn why_tab_traces_bully_split_brain_to_the_partition() {
    let page = Page::open("#/lab/bully?seed=1");
    page.click("Split the network");
    page.click("Halves");
    page.click("Apply partition");

    let leaders = || {
        page.controls()
            .iter()
            .filter(|c| c.name.contains(", leader,") || c.name.contains(", coordinator,"))
            .count()
    };

    for _ in 0..12 {
        if leaders() >= 2 {
            break;
        }
        page.step_to_next_change();
    }

    assert!(leaders() >= 2, "each side has a leader of its own");
    page.open_tab("Why");
    page.wait_until(
        "the cut at the end of the chain",
        "[...document.querySelectorAll('#panel li')].at(-1)?.textContent.includes('partition')",
    );
    page.open_diagram();
    let drawn = page.eval("document.querySelectorAll(':is(.slant, .point).chain').length");
    assert!(drawn.as_u64().unwrap() >= 1, "the chain is drawn in the diagram");
}
