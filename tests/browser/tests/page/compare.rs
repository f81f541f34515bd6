//! Creating and viewing side-by-side comparisons of runs.

use browser::Page;

/// Returns the number of live nodes in a run that consider themselves leader.
fn leader_count(page: &Page, run: &str) -> usize {
    let is = |name: &str| name.starts_with(&format!("{run}, n")) && name.contains(", leader,");
    let up = |name: &str| !name.contains("crashed");
    page.controls().iter().filter(|control| is(&control.name) && up(&control.name)).count()
}

/// Waits until the runs have been computed and are shown.
fn wait_until_ready(page: &Page) {
    page.wait_until("the runs", "document.querySelector('[data-preparing=false]')");
    page.wait_until("the runs to be ready", "!document.querySelector('.play').disabled");
}

/// Waits until the given node is shown as crashed.
fn wait_for_crash(page: &Page, name: &str, node: u8) {
    let look = format!(
        "[...document.querySelectorAll('button[data-node]')].some(spot => \
         spot.ariaLabel.startsWith('{name}, n{node},') && spot.ariaLabel.includes('crashed'))"
    );
    page.wait_until(&format!("{name}, n{node} to be down"), &look);
}

fn clock_text(page: &Page) -> String {
    page.text_of(".compare .clock")
}

#[test]
fn four_forked_runs_are_shown_with_their_first_differences() {
    let page = Page::open("#/lab/raft?seed=5&at=20");
    let place = page.eval("document.querySelector('.scrubber').value");
    let place = place.as_str().unwrap().to_string();
    for node in [5, 4, 3, 2] {
        if node != 5 {
            // Go back to just before the previous crash.
            page.set_value("Position in the run", &place);
            page.step_to_previous_event();
        }
        page.kill(node);
        page.step_to_next_change();
        page.step_to_next_change();
    }

    page.choose_menu_item("Your runs", "Show my runs side by side");
    wait_until_ready(&page);
    for (run, node) in [("First run", 5), ("Second run", 4), ("Third run", 3), ("Fourth run", 2)] {
        wait_for_crash(&page, run, node);
    }

    page.click("Look inside");
    page.wait_until("the first events", "!!document.querySelector('.compare-parted')");
    let text = page.text();
    let told = |node: u8| text.contains(&format!("n{node} crashes."));
    assert!((2..=5).all(told), "each run says what it did at the first difference: {text}");
}

#[test]
fn playback_controls_apply_to_all_runs() {
    let page = Page::open("#/compare/bully-raft?story=leader-crash&at=2000");
    wait_until_ready(&page);
    let start = clock_text(&page);
    page.step_to_next_event();

    let next = clock_text(&page);
    assert!(next > start, "{next} after {start}");
    page.step_to_previous_event();
    assert_eq!(clock_text(&page), start);

    for run in ["Bully", "Raft"] {
        assert!(page.wait_for_control(&format!("{run}, n5,…")).name.contains("crashed"), "{run}");
        assert_eq!(leader_count(&page, run), 0, "{run}");
    }

    page.set_value("Time in all runs", "4000000");
    assert_eq!(clock_text(&page), "4.000 s");
    assert_eq!((leader_count(&page, "Bully"), leader_count(&page, "Raft")), (1, 1));

    page.click("Play");
    page.wait_until(
        "time to pass",
        "document.querySelector('.compare .clock').textContent > '4.050 s'",
    );
    page.click("Pause");
    page.set_value("Time in all runs", "2000000");
    assert_eq!(clock_text(&page), start);

    page.eval("document.querySelector('[data-side=\"1\"] [data-node=n1]').focus()");
    page.press_key(".");
    page.wait_until(
        "the keys of the stage to work",
        &format!("document.querySelector('.compare .clock').textContent === '{next}'"),
    );
    page.choose_menu_item("Side by side…", "To the start");
    assert_eq!(clock_text(&page), "0.000 s");
}

#[test]
fn the_dialog_stays_open_while_a_comparison_is_downloaded() {
    let page = Page::open("#/lab/raft?seed=5&at=20");
    page.choose_menu_item("What if…", "Faulty implementations");
    page.wait_for_control("Replay my actions: as printed");
    page.eval(
        "void (window.fetch = (fetch => (url, ...rest) => String(url).endsWith('/compare.wasm')
            ? new Promise(resolve => { window.release = resolve; }).then(() => fetch(url, ...rest))
            : fetch(url, ...rest))(window.fetch.bind(window)))",
    );

    page.click("Replay my actions: as printed");
    page.wait_until("the download to begin", "window.release");
    page.wait_for_next_frame();
    assert_eq!(page.eval("!!document.querySelector('dialog[open]')"), true);

    page.eval("release()");
    page.wait_until("the comparison", "document.activeElement.id === 'region-head'");
    assert_eq!(page.eval("!!document.querySelector('dialog[open]')"), false);
}

#[test]
fn actions_in_a_comparison_carry_over_to_the_lab() {
    let page = Page::open("#/lab/raft?seed=5&at=20");
    page.kill(5);
    page.step_to_next_change();
    page.choose_menu_item("What if…", "Faulty implementations");
    page.click("Replay my actions: as printed");
    wait_until_ready(&page);
    page.click("Look inside");
    page.wait_for_control("First difference…");
    page.wait_for_control("as-printed, n1,…");

    let text = page.text();
    assert!(text.contains("Verdicts") && text.contains("Invariants"), "{text}");
    page.click("corrected, n2,…");
    page.click("Kill n2");
    wait_for_crash(&page, "corrected", 2);

    let script = page.text_of("[aria-label=Script]");
    assert_eq!(script.matches("crash n2").count(), 2, "in each run: {script}");
    page.click("Back to one run");
    page.wait_for_text("has what you did in the comparison");
    assert_eq!(page.timeline_actions(), ["crash n5", "crash n2"]);
    page.click("Undo");
    assert_eq!(page.timeline_actions(), ["crash n5"]);
}

#[test]
fn raising_the_load_applies_to_all_runs() {
    let page = Page::open("#/compare/breaker?script=lab%20breaker%20seed%3D1&b=breaker%3Doff");
    wait_until_ready(&page);
    page.choose_menu_item("Options", "Users and load: settings");
    page.set_value("Load, requests/s", "200");
    page.wait_for_action("set rate 200");
    let script = page.text_of("[aria-label=Script]");
    assert_eq!(script.matches("set rate 200").count(), 2, "in each run: {script}");
}

#[test]
fn truncated_script_shows_the_number_of_hidden_lines() {
    // The script view shows at most 40 actions per run, so 2 of these 42 are hidden.
    let acts = "%0A%2B10ms%20cut%20n1%20n2%0A%2B10ms%20heal%20n1%20n2".repeat(21);
    let page =
        Page::open(&format!("#/compare/bully?script=lab%20bully%20seed%3D1{acts}&b=seed%3D2"));
    wait_until_ready(&page);
    let script = page.text_of("[aria-label=Script]");
    assert_eq!(script.matches("and 2 more").count(), 2, "{script}");
}

#[test]
fn the_compare_dialog_opens_a_counterexample() {
    let page = Page::open("#/lab/bully?seed=1");
    page.choose_menu_item("What if…", "Faulty implementations");
    page.wait_until("the stories", "document.querySelector('.compare-witness')");
    page.eval(
        "[...document.querySelectorAll('.compare-variant')]
            .find(it => it.textContent.startsWith('Adopts lower')).querySelector('.compare-witness').click()",
    );
    page.wait_until("the runs", "document.querySelector('.compare .play')?.disabled === false");
    page.wait_for_control("corrected, n3,…");
}

/// Waits until both runs have a link with this name and state.
fn wait_for_link_in_both_runs(page: &Page, link: &str) {
    for run in ["First run", "Second run"] {
        page.wait_for_control(&format!("{run}, {link}"));
    }
}

#[test]
fn forking_comparing_and_injecting_faults_work_by_keyboard() {
    let page = Page::open("#/lab/raft?seed=5&at=20");
    page.tab_to("n1…");
    page.press_key("5");
    page.press_key("k");
    page.press_key("u");
    page.press_key(",");
    page.press_key("4");
    page.press_key("k");
    page.press_key("v");
    wait_until_ready(&page);

    page.tab_to("First run, n1…");
    page.press_key("l");
    assert_eq!(page.focused_control().unwrap().name, "First run, link n1 to n2, open");
    page.press_key("c");
    wait_for_link_in_both_runs(&page, "link n1 to n2, cut both ways");
    page.press_key("1");
    page.press_key("n");
    page.press_key("m");
    let message = page.focused_control().unwrap().name;
    assert!(message.starts_with("First run, message "), "{message}");
    page.press_key("d");
    assert!(page.focused_control().unwrap().name.ends_with("dropped"));
    page.press_key("Control+z");
    page.wait_for_control(&message);
    page.press_key("Control+z");
    wait_for_link_in_both_runs(&page, "link n1 to n2, open");

    page.click("Look inside");
    page.tab_to("First difference…");
    let there = page.focused_control().unwrap().name;
    page.press_key("Enter");
    assert!(there.ends_with(&clock_text(&page)), "{there}: {}", clock_text(&page));
    page.press_key("Escape");
    page.wait_until("the lab", "!document.querySelector('.compare')");
    assert_eq!(
        page.focused_control().unwrap().name.split(',').next(),
        Some("n4"),
        "back where it began"
    );
}

#[test]
fn every_shortcut_in_the_help_works_in_a_comparison() {
    let page = Page::open("#/compare/bully-raft?story=leader-crash&at=1500");
    wait_until_ready(&page);
    page.tab_to("Raft, n1…");

    let focused = || page.focused_control().map(|control| control.name).unwrap_or_default();
    // Clients are numbered after the servers.
    page.press_key("6");
    assert!(focused().starts_with("Raft, c1,"), "{}", focused());

    page.press_key("ArrowRight");
    assert!(focused().starts_with("Raft, n"), "{}", focused());
    page.press_key("2");
    page.press_key("Enter");
    assert_eq!(focused(), "Kill n2");

    page.press_key("Escape");
    assert!(focused().starts_with("Raft, n2,"), "{}", focused());
    for (key, title) in [
        ("r", "Send a request, in all runs"),
        ("t", "Everything as tables"),
        ("i", "State"),
        ("y", "Why did this happen?"),
        ("?", "Keyboard, motion"),
    ] {
        page.press_key(key);
        page.wait_for_text(title);
        if key == "?" {
            let text = page.text_of("dialog");
            assert!(!text.contains("script bar") && !text.contains("Versus"), "{text}");
        }
        page.press_key("Escape");
        page.wait_until("the dialog to be closed", "!document.querySelector('dialog')");
        assert!(focused().starts_with("Raft, n2,"), "{key}: {}", focused());
    }

    let mut regions = Vec::new();
    for _ in 0..6 {
        page.press_key("F6");
        regions.push(page.eval("document.activeElement.ariaLabel").to_string());
    }

    regions.sort();
    regions.dedup();
    assert_eq!(regions.len(), 6, "{regions:?}");
}

#[test]
fn two_labs_are_inspected_and_broken_together() {
    let page = Page::open("#/compare/bully-raft?story=leader-crash&at=1500");
    menu_opens_the_table_state_and_causal_chain_dialogs(&page);
    action_applies_to_both_runs_and_rejections_are_reported_per_run(&page);
}

fn menu_opens_the_table_state_and_causal_chain_dialogs(page: &Page) {
    wait_until_ready(page);
    for (button, title) in [
        ("Everything as tables", "Everything as tables"),
        ("State of each run", "State"),
        ("Why did this happen?", "Why did this happen?"),
    ] {
        page.choose_menu_item("Menu", button);
        let shown = format!("document.querySelector('dialog h2')?.textContent === '{title}'");
        page.wait_until(title, &shown);
        page.press_key("Escape");
        page.wait_until("the dialog to be closed", "!document.querySelector('dialog')");
        assert_eq!(page.focused_control().unwrap().name, "Menu");
    }
}

#[test]
fn pointer_actions_in_dialogs_and_the_diagram_apply_to_all_runs() {
    let page = Page::open("#/compare/bully-raft?story=leader-crash&at=1500");
    wait_until_ready(&page);
    page.click("Raft, n2,…");
    page.click("More…");
    page.click("Slow n2");
    page.wait_for_text("In all runs: n2");
    page.press_key("Escape");
    page.wait_until("the dialog to be closed", "!document.querySelector('dialog')");
    assert_eq!(page.focused_control().unwrap().name, "More…");
    page.click("More…");
    page.click("Request of n2…");
    page.click("Send");
    page.wait_for_text("Bully refuses “");
    page.click("Look inside");

    // Find a point on a message's arrow that no event or other arrow covers.
    let at = page.eval(
        "(() => { for (const line of document.querySelectorAll('.slant.arrived .reach')) {
            for (let share = 0.1; share < 1; share += 0.05) {
                const at = line.getPointAtLength(line.getTotalLength() * share).matrixTransform(line.getScreenCTM());
                if (line.parentNode.contains(document.elementFromPoint(at.x, at.y))) return [at.x, at.y];
            }
        } })()",
    );
    let at = (at[0].as_f64().expect("a message arrow is unobscured"), at[1].as_f64().unwrap());
    page.send_mouse_event("mousePressed", at);
    page.send_mouse_event("mouseReleased", at);
    page.wait_for_control("Drop message…");
}

#[test]
fn each_run_shows_its_headline_and_the_menu_opens_another_scenario() {
    let page = Page::open("#/compare/bully-raft?story=minority-cut&at=4900");
    wait_until_ready(&page);
    let headlines =
        page.eval("[...document.querySelectorAll('.compare-headline')].map(it => it.textContent)");
    assert_eq!(headlines[0], "Split brain: n2 and n5 believe that they lead.");
    assert_eq!(headlines[1], "n5 can lead, because 3 of 5 servers are a majority.");
    page.click("Side by side…");
    page.eval("document.querySelector('.menu [href$=flapping-top-node]').click()");
    page.wait_for_text("Raft keeps the leader it has");
}

fn action_applies_to_both_runs_and_rejections_are_reported_per_run(page: &Page) {
    wait_until_ready(page);
    page.click("Raft, n2,…");
    page.click("Kill n2");
    for run in ["Bully", "Raft"] {
        wait_for_crash(page, run, 2);
    }

    page.click("Raft, c1,…");
    page.click("Kill c1");
    page.wait_for_text("Bully refuses “Kill c1”");
    assert!(page.wait_for_control("Raft, c1,…").name.contains("crashed"));
}

#[test]
fn compare_dialog_accepts_a_different_seed_and_parameters() {
    let page = Page::open("#/lab/raft?seed=5");
    page.click("n1…");
    page.press_key("v");
    page.wait_for_text("Change a setting or the seed first.");
    for (name, value) in [("Heartbeat interval", "100"), ("Clients", "1"), ("Seed", "9")] {
        page.eval(&format!(
            "(it => (it.value = '{value}', it.dispatchEvent(new Event('change', {{ bubbles: true }}))))
             ([...document.querySelectorAll('dialog .setting')].find(it => it.firstElementChild.textContent === '{name}')
                .querySelector('input[type=text]'))"
        ));
        page.wait_for_next_frame();
    }
    page.click("Show both runs");
    wait_until_ready(&page);
    page.wait_for_control("Clients 1, Heartbeat interval 100 ms, seed 9, n1,…");
    page.wait_for_control("Clients 2, Heartbeat interval 50 ms, seed 5, n1,…");
}

#[test]
fn results_table_is_computed_on_demand_and_links_to_runs() {
    let page = Page::open("#/compare/bully-raft");
    wait_until_ready(&page);
    assert!(!page.text().contains("two leaders in"), "nothing is claimed before it is measured");

    page.eval("document.querySelector('.compare-measured').scrollIntoView()");
    page.click("Measure it");
    page.wait_for_text("two leaders in 10 of 10");
    page.wait_until(
        "all runs",
        "(bar => bar && bar.value === bar.max)(document.querySelector('progress'))",
    );
    page.wait_for_text("“Critical consensus”");
    page.wait_for_text("Quoted from the course");
    page.eval("document.querySelectorAll('.measure details')[6].querySelector('summary').click()");

    let link =
        page.eval("document.querySelectorAll('.measure details')[6].querySelector('a').hash");
    page.goto(link.as_str().unwrap());
    page.wait_for_control("Play");
    page.wait_for_text("A scenario is ready");
}

#[test]
fn each_run_shows_request_rates_while_playing_but_not_when_paused() {
    let page = Page::open(
        "#/compare/breaker?script=lab%20breaker%20seed%3D1%20rate%3D1000%20threads%3D100&b=breaker%3Doff",
    );
    wait_until_ready(&page);
    page.click("Look inside");
    page.click("Nodes");
    page.set_speed("9");
    page.click("Play");

    let flowing = "[...document.querySelectorAll('.compare-side')].filter(side => \
         [...side.querySelectorAll('[data-part=count] text')].some(words => /\\d\\/s$/.test(words.textContent))).length";
    page.wait_until("the rates of both runs", &format!("{flowing} === 2"));
    page.click("Pause");
    page.wait_until("no rate", &format!("{flowing} === 0"));
}

#[test]
fn a_comparison_needs_no_horizontal_scrolling_at_any_size() {
    let page = Page::blank();
    for (width, height) in [(1440, 900), (1024, 768), (800, 600), (390, 844), (320, 640)] {
        page.set_viewport_size(width, height);
        page.goto("#/compare/bully-raft?story=minority-cut&at=4900");
        wait_until_ready(&page);
        let fits = page.eval("document.documentElement.scrollWidth <= innerWidth");
        assert_eq!(fits, true, "{width}");
        assert_eq!(page.eval("innerWidth"), width, "{width}");
        page.goto("#/");
    }
}

#[test]
fn an_invalid_comparison_shows_an_error() {
    let page = Page::open("#/compare/nothing");
    page.wait_for_text("There is nothing called “nothing” to compare");
    page.goto("#/compare/bully-raft?story=none");
    page.wait_for_text("There is no scenario “none”");
}

/// Checks that both pictures are wholly on the first screen at each size, with text of at least 12 pixels.
fn assert_both_pictures_fit(page: &Page) {
    for (width, height, room) in [(1440, 900, "full"), (1280, 720, "short")] {
        page.set_viewport_size(width, height);
        page.wait_until(
            &format!("two uncovered pictures and the Play button at {width} px"),
            &format!(
                "[...document.querySelectorAll('.compare[data-room={room}] :is(.parts-sheet, .play)')].filter(it => {{ \
                 const box = it.getBoundingClientRect(), margin = document.querySelector('.compare-lines') ? 12 : 2; \
                 return [box.top + margin, box.bottom - margin] \
                 .every(y => it.contains(document.elementFromPoint(box.x + box.width / 2, y))) }}).length === 3"
            ),
        );

        page.wait_until(
            &format!("no text below 12 pixels at {width} px"),
            "[...document.querySelectorAll('.parts-picture text')].every(it => \
             parseFloat(getComputedStyle(it).fontSize) * it.getScreenCTM().d > 11.99)",
        );
    }
}

#[test]
fn both_runs_show_the_labs_own_picture_on_one_screen() {
    let page = Page::blank();
    for comparison in ["breaker", "saga-commit"] {
        page.goto(&format!("#/compare/{comparison}"));
        wait_until_ready(&page);
        assert_both_pictures_fit(&page);
    }
}

#[test]
fn two_designs_fit_on_one_screen() {
    let page = Page::open("#/lab/system?seed=1");
    page.click("Start from scratch");
    page.click("Compare with my previous design");
    page.wait_for_text("Previous design");
    assert_both_pictures_fit(&page);
}

#[test]
fn the_result_of_a_story_is_withdrawn_after_an_action() {
    let page = Page::open("#/compare/saga-commit");
    let states_result = "document.querySelector('.compare-about')?.textContent.includes('$30')";
    page.wait_until("the story's result", states_result);
    page.click("Restart the transfer service");
    page.wait_until("a description without the result", &format!("!{states_result}"));
}

#[test]
fn the_link_of_a_comparison_opens_its_moment() {
    let page = Page::open("#/compare/bully-raft?story=leader-crash");
    wait_until_ready(&page);
    let opening = clock_text(&page);
    page.click("Step");
    page.click("Step");
    let shown = |page: &Page| {
        (
            clock_text(page),
            page.eval("[...document.querySelectorAll('.figure')].map((it) => it.textContent)"),
        )
    };
    let moment = shown(&page);
    assert_ne!(moment.0, opening);

    page.eval("(navigator.clipboard.writeText = async (text) => { window.copied = text; }, 0)");
    page.click("Share");
    page.click("Copy a link to this moment");
    page.wait_until("the link", "window.copied");
    let link = page.eval("copied");

    page.goto_url("about:blank");
    page.goto_url(link.as_str().expect("the link is a string"));
    wait_until_ready(&page);
    assert_eq!(shown(&page), moment);
}

/// Hangs the breaker's service for three seconds, and asks what happens without the breaker.
fn ask_about_a_hang(page: &Page, press: fn(&Page, &str)) {
    press(page, "Explore");
    press(page, "Make the service hang");
    page.set_speed("11");
    press(page, "Play");
    page.wait_until("the hang", "parseFloat(document.querySelector('.clock').textContent) > 4");
    press(page, "Pause");
    press(page, "What if…");
    press(page, "Without a breaker");
    wait_until_ready(page);
}

#[test]
fn one_question_shows_the_run_without_its_mechanism_and_survives_a_reload() {
    let page = Page::open("#/lab/breaker");
    page.set_viewport_size(1440, 900);
    ask_about_a_hang(&page, Page::click);
    let shown = (clock_text(&page), page.text_of(".compare-result"));
    assert!(
        shown.1.contains(" with a breaker and ") && shown.1.contains(" without a breaker."),
        "{shown:?}"
    );
    page.wait_for_text("No breaker");

    page.wait_until("the link", "location.hash.includes('question=no-breaker')");
    page.reload();
    wait_until_ready(&page);
    assert_eq!((clock_text(&page), page.text_of(".compare-result")), shown);

    page.click("Back to one run");
    page.wait_for_control("Resume the service");
    page.wait_for_control("What if…");
    assert_eq!(page.text_of(".clock"), shown.0);
}

#[test]
fn a_dot_shows_its_pair_and_the_browsers_back_returns_to_the_lab() {
    let page = Page::open("#/lab/raft");
    page.set_viewport_size(1366, 650);
    page.click("Explore");
    page.click("Kill n4…");
    page.click("Play");
    page.wait_until(
        "the election",
        "parseFloat(document.querySelector('.clock').textContent) > 1.8",
    );
    page.click("Pause");
    page.choose_menu_item("What if…", "With three servers");
    page.wait_until(
        "the dots",
        "document.querySelectorAll('.dots')[0]?.querySelectorAll('circle').length === 20",
    );

    let dot = page.centre_of("document.querySelector('.dots circle')");
    ["mousePressed", "mouseReleased"].into_iter().for_each(|it| page.send_mouse_event(it, dot));
    page.wait_for_text("These are your actions with the seed");
    let rank = "document.querySelector('.dots').getAttribute('aria-valuenow')";
    page.wait_until("the lowest dot", &format!("{rank} === '1'"));
    page.press_key("ArrowRight");
    page.wait_until("the next dot", &format!("{rank} === '2'"));

    page.wait_until("the link", "/draw=[1-9]/.test(location.hash)");
    page.reload();
    page.wait_for_text("These are your actions with the seed");
    page.wait_for_control("What if…");

    page.back();
    page.wait_for_control("Restart n4…");
    assert!(page.route().contains("/lab/raft"), "{}", page.route());
}

#[test]
fn a_phone_keeps_the_numbers_and_the_lanes_in_view_and_switches_the_picture() {
    let page = Page::blank();
    page.set_viewport_size(390, 664);
    page.goto("#/lab/breaker");
    ask_about_a_hang(&page, Page::touch_tap);
    assert!(!page.text().contains("No breaker"));
    page.touch_tap("Without a breaker");
    page.wait_for_text("No breaker");

    for scroll in [0, 1_000] {
        page.eval(&format!("scrollTo(0, {scroll})"));
        page.wait_until(
            "four numbers, two lamps and the way back, none of them covered",
            "[...document.querySelectorAll('.score b, .run-lamps [data-lane=failure] .sign, .leave')].filter(it => {
               const { x, y, width, height } = it.getBoundingClientRect();
               return it.contains(document.elementFromPoint(x + width / 2, y + height / 2)) }).length === 7",
        );
    }
}

#[test]
fn bully_downloads_raft_for_its_question() {
    let page = Page::open("#/lab/bully");
    page.click("Explore");
    page.click("Kill n5…");
    page.choose_menu_item("What if…", "With Raft");
    wait_until_ready(&page);
    wait_for_crash(&page, "With Bully", 5);
    wait_for_crash(&page, "With Raft", 4);
}

#[test]
fn the_link_follows_a_second_question_whose_runs_have_as_many_events() {
    let page = Page::open("#/lab/detectors");
    page.click("Explore");
    for (question, id) in [("With a shorter timeout", "shorter-timeout"), ("With phi", "phi")] {
        page.choose_menu_item("What if…", question);
        page.wait_until("the link", &format!("location.hash.includes('question={id}')"));
    }
}
