//! Completing lessons by keyboard, on a desktop and on a phone.

use browser::Page;

fn activate_by_keyboard(page: &Page, name: &str) {
    page.tab_to(name);
    page.press_key("Enter");
}

/// Picks the choice with this text, and waits for the feedback `verdict`.
fn submit_answer(page: &Page, text: &str, verdict: &str) {
    let index = page.eval(&format!(
        "[...document.querySelectorAll('.offer')].findIndex(it => it.textContent === '{text}')"
    ));
    let index = index.as_u64().expect("it is offered");
    let first = page.eval("document.querySelector('.offer').textContent");
    page.tab_to(first.as_str().expect("there are choices"));
    page.press_key("Space");

    for _ in 0..index {
        page.press_key("ArrowDown");
    }
    assert!(!page.text().contains(verdict), "nobody sees the answer before they have chosen");
    activate_by_keyboard(page, "That is my answer");
    page.wait_for_text(verdict);
}

#[test]
fn a_lesson_can_be_completed_by_keyboard_on_a_desktop() {
    let page = Page::blank();
    page.set_viewport_size(1440, 900);
    page.emulate_media("prefers-reduced-motion", "reduce");
    page.goto("#/learn");
    page.wait_for_text("The course");
    page.goto("#/learn/leader-in-the-minority");
    page.wait_for_text("How many can fail?");

    // Crash three followers, then write.
    page.tab_to("n1…");
    for follower in ["2", "3", "4"] {
        page.press_key(follower);
        page.press_key("k");
    }
    assert!(page.focused_control().is_some_and(|node| node.name.contains("crashed")));
    activate_by_keyboard(&page, "Give me a hint");
    page.wait_for_text("A write needs a majority");
    activate_by_keyboard(&page, "Show me where to look");
    page.wait_until(
        "the spotlight",
        "document.querySelectorAll('[data-part=glow] > [fill*=doubt]').length === 3",
    );
    activate_by_keyboard(&page, "Show me how");
    activate_by_keyboard(&page, "Play");
    page.wait_for_text("Three. A leader's new entry is safe");
    activate_by_keyboard(&page, "Next");

    page.wait_for_text("Two sides");
    let lamps = "getComputedStyle(document.querySelector('.lamps')).visibility";
    assert_eq!(
        (page.eval(lamps), page.text_of(".say")),
        ("hidden".into(), "The run is paused, so make your prediction.".into())
    );
    submit_answer(&page, "Only n1", "Not quite");
    assert_eq!(page.eval(lamps), "visible");
    page.wait_for_text("Both n1 and n5");
    let clock = page.text_of(".clock");
    activate_by_keyboard(&page, "Show me the moment");
    page.wait_until(
        "the run is at another moment",
        &format!("document.querySelector('.clock').textContent !== '{clock}'"),
    );
    activate_by_keyboard(&page, "Next");

    page.wait_for_text("Your own cut");
    page.tab_to("n1…");
    for node in ["3", "4"] {
        page.press_key(node);
        page.press_key("p");
    }
    page.press_key("Shift+P");
    page.wait_for_text("it can never collect three votes");
    activate_by_keyboard(&page, "Next");

    for (step, answer) in [
        ("Four servers", "Neither half"),
        ("A short log", "Two, too few to lead"),
        ("Equal timeouts", "Nobody, although four are up"),
    ] {
        page.wait_for_text(step);
        submit_answer(&page, answer, "You were right");
        activate_by_keyboard(&page, "Next");
    }

    page.wait_for_text("Break the tie");
    assert_eq!(page.eval("document.querySelector('.undo > button').disabled"), true);
    page.set_value("Shortest election timeout ms", "400");
    page.wait_for_text("must not be greater than");
    page.set_value("Longest election timeout ms", "400");
    page.wait_for_text("one server usually asks first");
    assert_eq!(page.eval("!document.querySelector('.ending')"), true, "it is a step of its own");
    activate_by_keyboard(&page, "Next");
    page.wait_for_text("3 of 4 predictions right, 2 of 3 tasks solved, 1 shown");
    activate_by_keyboard(&page, "Previous");
    page.wait_until("the last card", "!document.querySelector('.ending')");
    page.wait_for_text("one server usually asks first");
    activate_by_keyboard(&page, "Next");
    page.wait_for_text("2 of 3 tasks solved");
    assert_eq!(page.eval("document.querySelector('[rel=next]').hash"), "#/lab/breaker");
    activate_by_keyboard(&page, "Faultline: all labs");
    page.wait_for_control("Raft Lesson Finished");
    assert_eq!(page.console_errors(), Vec::<String>::new());
}

#[test]
fn a_task_plays_each_action_and_waits_for_the_next_without_a_verdict() {
    let page = Page::open_with_motion("#/learn/leader-in-the-minority");
    page.wait_for_control("c1 writes x = 5");
    let clock = "document.querySelector('.clock').textContent";
    let act = |name: &str| {
        assert_eq!(page.eval("!document.querySelector('#lesson-missed, .lesson-ask .main')"), true);
        let before = page.eval(clock);
        page.click(name);
        page.wait_until("the effect", &format!("{clock} !== {before}"));
        page.wait_for_control("Play");
    };

    for follower in ["n4", "n3", "n2"] {
        page.eval(&format!("document.querySelector('[data-node={follower}]').click()"));
        act(&format!("Kill {follower}"));
        act("c1 writes x = 5");
    }
    page.wait_for_text("Goal reached: ");
    assert_eq!(page.console_errors(), Vec::<String>::new());
}

#[test]
fn challenge_solution_is_accepted_after_passing_with_other_seeds() {
    let page = Page::open("#/learn/what-goes-first");
    page.wait_for_text("all features stay on");
    page.set_value("Turns off first", "worth-per-ms");
    page.wait_for_text("with other random seeds");
    page.wait_for_text("what gives the least value for the time it takes");
    page.goto("#/");
    page.click("All labs…");
    page.click("Practice and challenges: Graceful degradation");
    page.wait_until(
        "the mark",
        "document.querySelector('.menu [href$=what-goes-first]').innerText.includes('Finished')",
    );
    assert_eq!(page.console_errors(), Vec::<String>::new());
}

#[test]
fn classroom_mode_supports_two_voting_rounds_with_a_presentation_remote() {
    let page = Page::open_on_website("#/learn/leader-in-the-minority");
    page.emulate_media("prefers-reduced-motion", "reduce");
    page.choose_menu_item("Menu", "In class…");
    page.wait_until("the wall", "document.documentElement.dataset.theme === 'projector'");
    // The first press shows the task's solution, and the second shows the next question.
    page.press_key("PageDown");
    page.wait_for_text("Three. A leader's new entry is safe");
    page.press_key("ArrowRight");
    page.wait_for_text("Which is it? Raise your hands.");
    let hands = "[...document.querySelectorAll('.hands input')].map(input => input.value).join()";
    page.press_key("1");
    page.press_key("2");
    page.press_key("2");
    assert_eq!(page.eval(hands), "1,2,");
    page.press_key("PageDown");
    page.wait_for_text("Talk about it with your neighbour");
    page.press_key("3");
    page.set_value("Votes for answer 3", "17");
    page.reload();
    page.wait_for_text("Talk about it with your neighbour");
    assert!(!page.text().contains("Both n1 and n5"), "nobody sees the answer yet");
    page.eval("(document.querySelector('.hands input').focus(), 0)");
    page.press_key("ArrowRight");
    page.wait_for_text("Both n1 and n5");
    let votes = "[...document.querySelectorAll('.hands')].map(hands => hands.textContent).join()";
    assert_eq!(page.eval(votes), "before 1after 0,before 2after 0,before 0after 17");
    assert_eq!(page.eval("document.querySelectorAll('.vote.reached').length"), 1);

    page.press_key("b");
    let has_tick = "document.querySelector('.vote .icon').getClientRects().length > 0";
    page.wait_until("that no indent gives the answer away", &format!("!({has_tick})"));
    page.press_key("b");
    page.wait_until("the tick", has_tick);

    page.press_key("PageDown");
    page.wait_for_text("Your own cut");
    page.press_key("PageUp");
    page.wait_for_text("Both n1 and n5");
    assert_eq!(page.eval(votes), "before 1after 0,before 2after 0,before 0after 17");

    // The outcome can be hidden, but the question stays visible.
    let is_seen = "getComputedStyle(document.querySelector('.result')).visibility";
    page.press_key("B");
    assert_eq!(page.eval(is_seen), "hidden");
    assert!(page.text().contains("Two sides"));
    page.press_key(".");
    assert_eq!(page.eval(is_seen), "visible");

    page.click("QR code");
    page.wait_until("the code", "document.querySelector('.wall .qr')?.clientHeight > 400");
    page.press_key("Escape");
    for _ in 0..40 {
        if page.route().ends_with("slide=end") {
            break;
        }
        page.press_key("PageDown");
    }
    page.reload();
    page.wait_until("the recap", "document.querySelector('.in-class .ending li')");
    page.press_key("PageUp");
    page.wait_until("the last step", "location.hash.endsWith('slide=7')");
    page.click("End");
    page.wait_for_text("Step 1 of 7");
    assert_eq!(page.console_errors(), Vec::<String>::new());

    page.eval("location.hash = '#/'");
    page.wait_until("the usual theme", "!document.documentElement.dataset.theme");
}

#[test]
fn looking_changes_no_path_and_a_double_click_skips_nothing() {
    let page = Page::open("#/learn/no-answer");
    page.wait_until("the card", "document.querySelector('#lesson-heading')");
    page.goto("#/");
    page.wait_for_control("Start the course…");
    assert!(page.text_of(".paths [aria-current]").starts_with("A first hour"));

    page.click("Recap and practice");
    page.wait_for_text("Randomized election timeouts keep split votes from repeating.");
    page.wait_for_text("Be the node");

    page.goto("#/learn/leader-in-the-minority?card=2");
    page.wait_for_text("Two sides");
    submit_answer(&page, "Only n1", "Not quite");
    let (x, y) = page.centre_of("document.querySelector('.lesson-ways .main')");
    for (kind, count) in [1, 2].into_iter().flat_map(|it| [("Pressed", it), ("Released", it)]) {
        let event = serde_json::json!({
            "type": format!("mouse{kind}"), "x": x, "y": y, "button": "left", "clickCount": count
        });
        page.send_cdp_command("Input.dispatchMouseEvent", event);
        page.wait_for_next_frame();
    }
    assert_eq!(page.text_of("#lesson-heading"), "Your own cut");

    page.goto("#/lab/paxos?stop=1");
    page.click("Next");
    page.wait_until("the next stop", "location.hash.endsWith('stop=2')");
    page.goto("#/");
    page.wait_until("the story", "document.querySelector('.way').hash === '#/lab/paxos?stop=2'");
    assert!(page.text_of(".paths [aria-current]").starts_with("A first hour"));
    assert!(page.text_of("#course-raft").contains("Begun"));

    page.click("Recap and practice");
    page.wait_for_text("1 wrong first answer, 1 task skipped");
    page.click("The leader in the minority Raft…");
    page.wait_for_text("How many can fail?");
    page.click("Skip…");
    submit_answer(&page, "n1 and a new leader", "You were right");
}

#[test]
fn lesson_cards_fit_a_small_projector_in_classroom_mode() {
    let page = Page::blank();
    page.set_viewport_size(1024, 768);
    let all = faultline::labs::LESSONS.iter().map(|lesson| lesson.id);
    for id in all.filter(|id| crate::sample::is_full_run() || *id == "who-has-the-newest") {
        page.goto(&format!("#/learn/{id}?class=on&theme=projector"));
        page.wait_until("the card", "document.querySelector('.in-class .lesson-card')");
        for press in 0..12 {
            page.wait_for_next_frame();
            let hidden = page.eval("(card => card.scrollHeight - card.clientHeight)(document.querySelector('.lesson-card'))");
            assert!(
                hidden.as_i64() <= Some(1),
                "{id}, after {press} presses: {hidden} px are cut off"
            );
            page.press_key("PageDown");
        }
    }
}
