//! Completes lessons and challenges by keyboard. The exhaustive run covers every lesson and challenge.
//!
//! The expected card texts of [`LESSONS_WITH_TRANSCRIPTS`] are in `narration/`. `FAULTLINE_UPDATE=1` rewrites those
//! files; review the diff afterwards.

use std::fs;
use std::path::Path;

use browser::Page;
use faultline::labs::{ALL, CHALLENGES, LESSONS};
use faultline_course::lesson::{Listed, Prompt, Task, read, text_of};
use faultline_kit::Lab;

use crate::sample::exercises_under_test;

fn activate_by_keyboard(page: &Page, name: &str) {
    page.tab_to(name);
    page.press_key("Enter");
}

/// Picks the first choice and waits for the outcome.
fn submit_first_choice(page: &Page) {
    let first = page.eval("document.querySelector('.offer > span').firstChild.textContent");
    page.tab_to(&format!("{}…", first.as_str().expect("there are choices")));
    page.press_key("Space");
    activate_by_keyboard(page, "That is my answer");
    page.wait_until("the answer", "document.querySelector('#lesson-outcome')");
}

/// Plays a task's solution at the highest speed.
fn play_solution(page: &Page) {
    for hint in ["Give me a hint", "Show me where to look"] {
        let is_next = format!("document.querySelector('.hints .button').textContent === '{hint}'");
        while page.eval(&is_next) == true {
            let revealed = "document.querySelectorAll('.hints .revealed').length";
            let before = page.eval(revealed);
            activate_by_keyboard(page, hint);
            page.wait_until("the hint", &format!("{revealed} > {before}"));
        }
    }

    activate_by_keyboard(page, "Show me how");
    // A manual network plays move by move, and has no speed.
    if page.eval("!document.querySelector('.move-track')") == true {
        activate_by_keyboard(page, "Speed: …");
        page.tab_to("1 s on screen is");
        page.press_key("End");
        page.press_key("Escape");
    }

    activate_by_keyboard(page, "Play");
    page.wait_until("the goals", "document.querySelector('.lesson-ways .main, .ending')");
}

/// A script that returns a card's text, from its heading to its last button.
const CARD_TEXT_JS: &str = "(() => {
    const card = document.querySelector('.lesson-card');
    const lines = card.innerText.split('\\n').map(line => line.trim()).filter(line => line);
    return lines.slice(lines.indexOf(card.querySelector('h2').innerText)).join('\\n    ');
})()";

/// Completes a lesson or challenge, and returns the text of all its cards.
fn complete_exercise(page: &Page, listed: &Listed) -> String {
    let mut transcript = String::new();
    let mut record_card = |key: &str| {
        let card = page.eval(CARD_TEXT_JS);
        transcript.push_str(&format!("{key}\n    {}\n", card.as_str().expect("there is a card")));
    };
    page.goto("#/about");
    page.goto(&format!("#/learn/{}", listed.id));
    page.wait_until("the first card", "document.querySelector('#lesson-heading')");

    loop {
        record_card("Next");
        let has = |part: &str| page.eval(&format!("!!document.querySelector('{part}')")) == true;
        if has(".offer") {
            submit_first_choice(page);
            record_card("That is my answer");
        } else if has(".hints .button") {
            play_solution(page);
            record_card("Show me how");
        }

        if page.has_control("Open the lab") {
            return transcript;
        }

        let card = "document.querySelector('.lesson-card').textContent";
        let before = page.eval(card).to_string();
        activate_by_keyboard(page, "Next");
        page.wait_until("the next card", &format!("{card} !== {before}"));
    }
}

fn complete_exercises(tasks: Vec<&Listed>) {
    let page = Page::blank();
    page.set_viewport_size(1440, 900);
    page.emulate_media("prefers-reduced-motion", "reduce");

    // Programming assignments have no lesson cards, so skip them. `workbench.rs` tests an assignment in the editor.
    let is_assignment = |listed: &&Listed| {
        listed.lab == "workbench"
            && text_of(listed.id).is_some_and(|it| it.contains("allow program"))
    };
    for listed in tasks.into_iter().filter(|listed| !is_assignment(listed)) {
        let transcript = complete_exercise(&page, listed);
        if LESSONS_WITH_TRANSCRIPTS.contains(&listed.id) {
            assert_matches_transcript(listed.id, &transcript);
        }
        assert_eq!(page.console_errors(), Vec::<String>::new(), "{}", listed.id);
    }
}

/// The lessons whose full text is compared with a transcript.
const LESSONS_WITH_TRANSCRIPTS: [&str; 3] =
    ["leader-in-the-minority", "the-queue-that-serves-nobody", "a-quiet-night-and-a-sale"];

fn assert_matches_transcript(id: &str, transcript: &str) {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("narration/{id}.txt"));
    if std::env::var_os("FAULTLINE_UPDATE").is_some() {
        fs::write(&file, transcript).expect("the file can be written");
    }
    let written = fs::read_to_string(&file).expect("the transcript is there");
    assert_eq!(transcript, written, "{id}: FAULTLINE_UPDATE=1 regenerates it");
}

/// Performs an action of a task's solution with the page's own controls.
fn perform_action(page: &Page, lab: &'static Lab, task: &Task, action: &str) {
    if let Some(button) = task.buttons.iter().find(|it| it.action == action) {
        return page.click(&lab.with_node_names(&button.label));
    }

    let press_on = |node: &str, key: &str| {
        page.eval(&format!(
            "(it => (it.focus(), it.click()))(document.querySelector('[data-node={node}]'))"
        ));
        page.wait_for_next_frame();
        page.press_key(key);
    };
    match action.split(' ').collect::<Vec<_>>()[..] {
        ["set", name, value] => {
            let param = lab.param(name).expect("the lab has the setting");
            let label = param.label;
            let value = value.parse().map_or(value.to_string(), |value| param.text(value));
            page.eval(&format!(
                "(it => (it.value = {value:?}, it.dispatchEvent(new Event('change', {{ bubbles: true }}))))(
                    [...document.querySelectorAll('.task-setting')]
                        .find(it => it.firstChild.textContent === {label:?}).querySelector('input, select'))"
            ));
        }
        ["crash", node] => press_on(node, "k"),
        ["pause", node] => {
            page.eval(&format!("document.querySelector('[data-node={node}]').click()"));
            page.click("Pause…");
        }
        ["heal", "all"] => page.click("Heal the network"),
        ["partition", ref nodes @ ..] => {
            nodes.iter().rev().take_while(|it| **it != "|").for_each(|node| press_on(node, "p"));
            page.press_key("Shift+P");
        }
        _ => panic!("this test does not know the control for `{action}`"),
    }
}

#[test]
fn the_first_hours_tasks_can_be_solved_by_hand_with_pauses() {
    let page = Page::open("#/about");
    let labs = ["progression", "bully", "raft", "breaker", "retry", "shed", "detectors"];
    for lab in labs {
        let listed = LESSONS.iter().find(|it| it.lab == lab).expect("the lab has a lesson");
        let lesson = read(text_of(listed.id).expect("it is built in"), ALL).expect("it is valid");
        page.goto(&format!("#/learn/{}", listed.id));

        for card in &lesson.cards {
            page.wait_for_text(&lesson.steps[card.step]);
            match &card.prompt {
                Prompt::Read => {}
                Prompt::Ask(_) => submit_first_choice(&page),
                Prompt::Try(task) => {
                    for action in &task.solution {
                        page.wait_for_control("Play");
                        assert_eq!(page.eval("!document.querySelector('#lesson-missed')"), true);
                        perform_action(&page, card.script.setup.lab(), task, &action.words);
                    }
                    page.wait_until(&task.text, "document.querySelector('.lesson-ways .main')");
                }
            }

            let text = "document.querySelector('.lesson-card').textContent";
            let before = page.eval(text).to_string();
            activate_by_keyboard(&page, "Next");
            page.wait_until("the next card", &format!("{text} !== {before}"));
        }
    }
    assert_eq!(page.console_errors(), Vec::<String>::new());
}

#[test]
fn lessons_can_be_completed_by_keyboard_on_a_desktop() {
    complete_exercises(exercises_under_test(LESSONS, &LESSONS_WITH_TRANSCRIPTS));
}

#[test]
fn challenges_can_be_solved_by_keyboard_on_a_desktop() {
    complete_exercises(exercises_under_test(CHALLENGES, &["twice-as-much", "one-crash-too-many"]));
}
