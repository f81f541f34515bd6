//! The page under unusual conditions: no storage, a hidden tab, larger text, reduced motion and a run of 100,000 steps.

use browser::Page;
use serde_json::json;

/// Returns a page that runs `script` before its own scripts.
fn page_with_init_script(script: &str) -> Page {
    let page = Page::blank();
    page.send_cdp_command("Page.addScriptToEvaluateOnNewDocument", json!({ "source": script }));
    page
}

#[test]
fn the_page_works_without_errors_when_storage_is_blocked() {
    let page = page_with_init_script(
        "Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('blocked', 'SecurityError'); } });",
    );
    page.goto("#/");
    page.choose_theme("Dark");
    page.wait_until("the theme", "document.documentElement.dataset.theme === 'dark'");
    page.goto("#/lab/raft?seed=1");
    page.kill(4);
    page.wait_for_control("Fault: lit");
}

#[test]
fn a_theme_persists_for_the_visit_when_storage_is_full() {
    let page = page_with_init_script(
        "Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError'); };",
    );
    page.goto("#/");
    page.choose_theme("High contrast");
    page.wait_until("the theme", "document.documentElement.dataset.theme === 'contrast'");
    page.goto("#/about");
    assert_eq!(page.eval("document.documentElement.dataset.theme"), "contrast");
}

/// A script that counts requests for animation frames and timers.
const COUNT_TIMER_REQUESTS_JS: &str = "globalThis.asked = 0;
    for (const name of ['requestAnimationFrame', 'setTimeout', 'setInterval']) {
        const own = globalThis[name];
        globalThis[name] = (...given) => { asked += 1; return own(...given); };
    }";

/// Waits until the page stops requesting frames and timers. The wait's own polling timer is not counted.
fn wait_until_idle(page: &Page) {
    page.eval("(globalThis.quiet = 0, globalThis.before = 0)");
    page.wait_until(
        "nothing is asked for any more",
        "(quiet = asked - before === 1 ? quiet + 1 : 0, before = asked, quiet >= 30)",
    );
}

#[test]
fn hidden_browser_tab_pauses_playback_with_a_notice_and_becomes_idle() {
    for route in ["#/lab/raft?seed=1", "#/compare/bully-raft?story=minority-cut&at=2000"] {
        let page = page_with_init_script(COUNT_TIMER_REQUESTS_JS);
        page.goto(route);
        page.wait_until("it to be ready", "!document.querySelector('.play')?.disabled");
        page.click("Play");
        page.wait_until("frames", "asked > 20");
        page.eval(
            "(Object.defineProperty(document, 'hidden', { value: true }),
              document.dispatchEvent(new Event('visibilitychange')))",
        );
        page.wait_for_control("Play");
        page.wait_for_text("Paused because the page was hidden");
        wait_until_idle(&page);
    }
}

#[test]
fn page_becomes_idle_without_user_input() {
    for route in
        ["#/", "#/lab/breaker", "#/compare/bully-raft?story=minority-cut&at=2000", "#/about"]
    {
        let page = page_with_init_script(COUNT_TIMER_REQUESTS_JS);
        page.goto(route);
        page.wait_until("it to be ready", "!document.querySelector('.play')?.disabled");
        wait_until_idle(&page);
    }
}

#[test]
fn front_page_shows_a_path_or_the_results_of_a_search() {
    let page = Page::open("#/");
    let tiles = "[...document.querySelectorAll('.tile[id]')].map(it => it.id.slice(7)).join()";
    assert_eq!(page.eval(tiles), "progression,bully,raft,breaker,retry,shed,detectors");

    page.click("All labs…");
    let all = faultline::labs::LISTING.iter().map(|it| it.id).collect::<Vec<_>>().join(",");
    page.wait_until("all labs", &format!("{tiles} === '{all}'"));
    page.eval("document.querySelector('.course-search input').focus()");
    page.type_text("crdt");
    page.wait_until("the lab", &format!("{tiles}.startsWith('conflicts')"));
    page.wait_until("the term", "document.querySelector('.matches [href=\"#/glossary/crdt\"]')");
    page.set_value("Search…", "exponential backoff");
    page.wait_until("a lab that has it in its text", &format!("{tiles}.includes('retry')"));
    page.set_value("Search…", "your first class");
    page.click("Your first class…");
    page.wait_until("the manual's figure", "(it => (it?.scrollIntoView(), it?.dataset.state === 'ready'))(document.querySelector('.manual fault-line'))");
    assert_eq!(page.accessibility_violations(), [""; 0]);
    page.goto("#/next/read-leaders");
    page.wait_until("the next of all labs", "location.hash.startsWith('#/lab/workbench')");
}

#[test]
fn user_can_cause_a_failure_three_clicks_from_the_front_page() {
    let page = Page::open_with_motion("#/");
    page.click("Open the Raft lab");
    page.click("Explore");
    page.click("Kill n…");
    page.wait_until("the failure", "document.querySelector('.bars [data-subject=failure]')");
}

#[test]
fn table_view_lists_nodes_links_messages_and_events_with_action_buttons() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    page.step_to_next_message();
    page.choose_menu_item("Menu", "Everything as tables");

    let text = page.text_of("dialog");
    for part in ["Nodes", "Links", "Messages in flight", "Kill n1"] {
        assert!(text.contains(part), "{part}: {text}");
    }
    page.click("Kill n1");
    page.wait_for_control("Restart n1");
    page.wait_until(
        "the event",
        "document.querySelector('dialog').innerText.includes('n1 crashes')",
    );
}

#[test]
fn the_legend_explains_the_stages_of_a_fault() {
    let page = Page::open("#/lab/raft?seed=1");
    page.choose_menu_item("Menu", "What the symbols mean");
    for word in ["latent", "masked", "false alarm", "failure", "Users notice"] {
        page.wait_for_text(word);
    }
}

#[test]
fn the_lanes_show_a_false_alarm_without_an_injected_fault() {
    let page = Page::open("#/lab/heartbeat?seed=1&threshold=1&loss_percent=20&at=2000");
    page.wait_until("a crossed eye", "document.querySelector('.bars [data-subject=false-alarm]')");
}

#[test]
fn reduced_motion_disables_message_animation_but_the_diagram_still_advances() {
    let page = Page::blank();
    page.emulate_media("prefers-reduced-motion", "reduce");
    page.goto(crate::RAFT_AFTER_ELECTION);
    page.open_diagram();

    let shift = "document.querySelector('[data-moving]').getAttribute('transform') + document.querySelector('[data-present]').getAttribute('transform')";
    page.eval(&format!("globalThis.before = {shift}"));
    page.click("Play");
    page.wait_until("the diagram to move", &format!("{shift} !== before"));

    let places =
        "[...document.querySelectorAll('[data-hit]')].map(m => [m.dataset.hit, m.style.transform])";
    page.eval(&format!("(globalThis.seen = {{}}, globalThis.moved = 0, globalThis.look = () => {{
        for (const [id, at] of {places}) {{ if (seen[id] && seen[id] !== at) moved += 1; seen[id] = at; }}
        requestAnimationFrame(look); }}, look())"));
    page.wait_until("some messages", "Object.keys(seen).length > 5");
    assert_eq!(page.eval("moved"), 0, "a message does not move while time runs");
}

#[test]
fn active_fault_bar_tracks_the_playhead_between_events() {
    let page = Page::open(crate::RAFT_AFTER_ELECTION);
    page.open_diagram();
    page.kill(4);
    page.click("Play");

    // At this speed (50 simulated ms per second), no event triggers a redraw during the measurement. A busy machine may
    // draw the fault bar and the line that marks the current time one frame apart. Therefore check the upper quartile
    // of the distance between the two, not the maximum distance.
    let off = page.eval_async(
        "const edge = (css, side) => document.querySelector(css).getBoundingClientRect()[side];
        const off = [];
        const look = () => {
            off.push(Math.abs(edge('.fault-bar .bar', 'bottom') - edge('.present-line', 'top')));
            if (off.length < 60) requestAnimationFrame(look); else done(off.sort((a, b) => a - b)[45]);
        };
        requestAnimationFrame(look);",
    );

    assert!(off.as_f64().is_some_and(|off| off < 4.0), "the bar ends {off} px from the present");
}

#[test]
fn playback_controls_are_not_sticky_at_400_percent_zoom() {
    let page = Page::blank();
    page.set_viewport_size(320, 180);
    page.goto("#/lab/raft?seed=1");
    page.wait_for_control("Play");
    let seen = "(bar => bar.top < innerHeight && bar.bottom > 0)(document.querySelector('.transport').getBoundingClientRect())";
    page.eval("document.querySelector('.stage').scrollIntoView()");
    assert_eq!(page.eval(seen), false, "the stage has the window to itself");
    page.eval("document.querySelector('.transport').scrollIntoView()");
    assert_eq!(page.eval(seen), true);
}

/// A script that lists the parts of the stage and the diagram that are missing or do not use system colours.
const NON_SYSTEM_COLOURS_JS: &str = "(() => {
    const probe = document.querySelector('.stage').appendChild(document.createElement('i'));
    const own = ['Canvas', 'CanvasText', 'GrayText', 'LinkText', 'Highlight', 'HighlightText']
        .flatMap(name => (probe.style.color = name, [name.toLowerCase(), getComputedStyle(probe).color]));
    probe.remove();
    const parts = [
        ['[data-part=node] rect', 'fill'], ['[data-part=link] path', 'stroke'], ['[data-part=node] text', 'fill'],
        ['.lane', 'stroke'], ['.slant .shaft', 'stroke'], ['.lane-id', 'color'], ['.tick-words', 'fill'],
    ];
    return parts.flatMap(([part, paint]) => {
        const colours = [...document.querySelectorAll(part)].map(one => getComputedStyle(one)[paint]);
        const all = colours.length > 0 && colours.every(colour => own.includes(colour));
        return all ? [] : [`${part}, ${paint}: ${colours}`];
    });
})()";

#[test]
fn forced_colours_apply_to_the_stage_and_the_diagram() {
    let page = Page::blank();
    page.emulate_media("forced-colors", "active");
    page.goto(crate::RAFT_AFTER_ELECTION);
    page.kill(4);
    page.step_to_next_change();
    page.open_diagram();
    assert_eq!(page.eval(NON_SYSTEM_COLOURS_JS), json!([]));
}

#[test]
fn wcag_text_spacing_clips_nothing() {
    let page = Page::blank();
    for (width, height) in [(1440, 900), (390, 844)] {
        page.set_viewport_size(width, height);
        page.goto("");
        page.goto("#/lab/raft?seed=1");
        page.kill(4);
        page.eval(
            "(() => { const sheet = new CSSStyleSheet();
                sheet.replaceSync('* { line-height: 1.5 !important; letter-spacing: 0.12em !important; word-spacing: 0.16em !important }');
                document.adoptedStyleSheets = [sheet]; })()",
        );

        page.wait_for_next_frame();
        assert_eq!(
            page.eval("document.documentElement.scrollWidth <= innerWidth"),
            true,
            "{width}"
        );

        let cut = page.eval(
            "[...document.querySelectorAll('button:not(.spot), .tab, .lamp b, h2')]
                .filter(part => part.checkVisibility() && part.scrollHeight > part.clientHeight + 4 && getComputedStyle(part).overflowY === 'hidden')
                .map(part => part.textContent)",
        );
        assert_eq!(cut, json!([]), "{width}");
    }
}

#[test]
fn a_lab_is_never_drawn_at_the_wrong_size() {
    let page = Page::open("#/about");
    page.eval(
        "(globalThis.seen = new Set(), function look() {
            for (const part of document.querySelectorAll('.stage-picture')) {
                const own = part.parentElement.clientWidth;
                seen.add(`${part.getAttribute('class')} ${Math.abs(part.getAttribute('width') - own) < 2}`);
            }
            requestAnimationFrame(look);
        }(), location.hash = '#/lab/raft')",
    );

    page.wait_until("the stage", "seen.size >= 1");
    page.wait_for_control("Play");
    let seen = page.eval("[...seen].sort()");
    assert_eq!(seen, json!(["stage-picture true"]));
}
