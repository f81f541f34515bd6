//! The panels: log filters, a node's mailbox, the table view and the load setting.

use browser::Page;
use serde_json::json;

/// Returns the text of each element that matches `css`.
fn element_texts(page: &Page, css: &str) -> Vec<String> {
    let all =
        page.eval(&format!("[...document.querySelectorAll({css:?})].map(it => it.textContent)"));
    all.as_array().unwrap().iter().map(|text| text.as_str().unwrap().to_string()).collect()
}

#[test]
fn the_log_is_filtered_by_kind_node_and_text() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    page.kill(4);
    (0..4).for_each(|_| page.step_to_next_change());
    page.open_tab("Events");
    page.wait_until("the log", "document.querySelector('.log-row')");

    let all = element_texts(&page, ".log-text");
    page.set_value("Filter by kind", "Actions");
    assert_eq!(
        element_texts(&page, ".log-text"),
        ["n4 crashes. Error: no leader with a majority."]
    );

    page.set_value("Filter by kind", "");
    page.set_value("Filter by node", "n3");
    let of_one = element_texts(&page, ".log-text");
    assert!(of_one.len() < all.len() && of_one.iter().all(|text| text.starts_with("n3")));

    page.set_value("Filter by node", "");
    page.set_value("Find an event", "TERM 2");
    let found = element_texts(&page, ".log-text");
    assert!(!found.is_empty() && found.len() < all.len(), "{found:#?}");
    assert!(found.iter().all(|text| text.contains("term 2")), "{found:#?}");
}

#[test]
fn message_can_be_selected_from_the_incoming_messages_list() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    let to = "[...document.querySelectorAll('[data-hit]')].map(it => it.getAttribute('aria-label').match(/to n(\\d)/)?.[1])[0]";
    let to = page.eval(to);
    page.open_tab("State");
    page.click(&format!("n{}…", to.as_str().unwrap()));
    page.wait_for_text("Incoming messages");
    page.eval("[...document.querySelectorAll('.node-line')].find(it => it.textContent.includes('from n')).click()");
    page.wait_for_text("Why was it sent?");
}

#[test]
fn table_view_shows_links_node_state_timers_faults_and_metrics() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    page.click("Link n1 to n2…");
    page.click("Lose 30 %");
    page.click("Deselect");
    page.kill(4);
    page.choose_menu_item("Menu", "Everything as tables");
    page.wait_for_text("Everything as tables");

    let tables = page.text_of("dialog");
    for expected in
        ["open, loss 30%", "leader n4 (wrong)", "election in", "n4 crashed", "elections"]
    {
        assert!(tables.contains(expected), "{expected}: {tables}");
    }

    let diagram =
        "document.querySelector('.on-paper .diagram-picture').getBoundingClientRect().height > 50";
    assert_eq!(page.eval(diagram), false, "on the screen it has its own place");
    page.send_cdp_command("Emulation.setEmulatedMedia", serde_json::json!({ "media": "print" }));
    assert_eq!(page.eval(diagram), true, "in print it appears below the tables");
}

#[test]
fn the_load_can_be_raised_during_a_run() {
    let page = Page::open("#/lab/breaker?seed=1&rate=50");
    page.choose_menu_item("Options", "Users and load: settings");
    page.set_value("Load, requests/s", "200");
    page.wait_for_action("set rate 200");
    page.click("Close");
    page.click("Undo");
    let value = "document.querySelector('.dock .setting .value').textContent";
    assert_eq!(page.eval(value), "50 requests/s");
    page.eval("(slider => { slider.value = slider.max; slider.dispatchEvent(new Event('change', { bubbles: true })) })(document.querySelector('.dock .setting [type=range]'))");
    assert_eq!(page.eval(value), "5000 requests/s");
}

#[test]
fn mobile_diagram_shows_the_causal_chain_until_the_selection_changes() {
    let page = Page::blank();
    page.set_viewport_size(390, 844);
    page.goto(crate::RAFT_AFTER_ELECTION);
    page.kill(4);
    page.step_to_next_change();
    page.open_tab("Why");
    page.wait_until("the causes", "document.querySelector('.why-first')");
    page.open_diagram();

    let chain = "document.querySelector(':is(.slant, .point).chain')";
    page.wait_until("the chain in the diagram", chain);
    page.touch_tap("n1…");
    page.wait_until("the chain to be gone", &format!("!{chain}"));
}

#[test]
fn switching_tabs_resets_the_panel_scroll_position() {
    let page = Page::open("#/lab/raft?seed=1");
    let panel = "document.querySelector('#panel')";
    page.click("n1,…");
    page.open_tab("State");
    page.eval(&format!("{panel}.scrollTo(0, 400)"));
    page.wait_until("it to be scrolled", &format!("{panel}.scrollTop > 100"));
    page.open_tab("Script");
    page.open_tab("State");
    assert_eq!(page.eval(&format!("{panel}.scrollTop")), 0);
}

/// A script that lists the headers of the tables that are clipped in the open panel.
const CLIPPED_TABLES_JS: &str = "[...document.querySelectorAll('#panel .scroll')]
    .filter(table => table.scrollWidth > table.clientWidth + 1)
    .map(table => `${table.querySelector('thead').textContent}: ${table.scrollWidth - table.clientWidth}`)";

#[test]
fn no_table_in_the_side_panel_is_clipped() {
    let page = Page::blank();
    page.set_viewport_size(1440, 900);
    let mut cut = Vec::new();
    for lab in crate::sample::labs_under_test() {
        page.goto("#/");
        page.goto(&format!("#/lab/{}?scenario={}&at=1500", lab.id, lab.scenarios[0].id));
        page.open_tab("State");
        let tables = page.eval(CLIPPED_TABLES_JS);
        if tables != json!([]) {
            cut.push(format!("{}: {tables}", lab.id));
        }
    }

    assert!(cut.is_empty(), "{}", cut.join("\n"));
}

#[test]
fn the_search_finds_an_event_thousands_of_steps_back() {
    let page = Page::open("#/lab/raft?seed=1&at=12000");
    page.open_tab("Events");
    page.set_value("Find an event", "n1 starts");
    page.wait_until(
        "the first event",
        "document.querySelector('.log-text')?.textContent.startsWith('n1 starts')",
    );
}

#[test]
fn the_state_panel_shows_the_clients_history_as_bars_and_as_a_list() {
    let page = Page::open("#/lab/replication?seed=12&read_quorum=1&at=400");
    page.open_tab("State");
    page.wait_until(
        "the dashed line",
        "document.querySelector('.history-bars path[stroke-dasharray]')",
    );
    page.eval("document.querySelector('.client-history summary').click()");
    page.wait_until("the list", "document.querySelectorAll('.client-history li').length >= 2");
    let rows = element_texts(&page, ".client-history li").concat();
    assert!(element_texts(&page, ".history-bars text").iter().all(|label| rows.contains(label)));
}
