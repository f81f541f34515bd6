//! Inputs that are huge or deeply nested get a quick and short error.

use faultline::labs::{self, ALL};
use faultline_course::lesson;
use faultline_play::script::{self, Script};
use faultline_play::share::link::{self, Link};

const SCRIPT: &str = "lab raft seed=1 nodes=5\n1s crash n1\nwhen agreed: command c1 put x 1\n\
    +1s link n1 n2 latency=1s\nwhen sent AppendEntries n1 n2: drop it\n+1s expect n2 term > 1";
const DESIGN: &str =
    "lab system\nusers people rate=10\nservice web\npeople -> web timeout 1s\n1s crash web";
const CHALLENGE: &str = "challenge C\nminutes 3\nlab request\ntry T\nallow cut\nlimit 1 act\n\
    goal fired pay c1: G\ngoal in-doubt for 1s: G\nsolution cut s1 c1";
const QUERY: &str = "seed=1&nodes=5&variant=corrected&scenario=leader-crash&f=k1@1000&at=3";

/// Returns the messages about `text` with each of its words replaced by a long one, or by many.
fn messages_about_long_inputs(text: &str, read: impl Fn(&str) -> Vec<String>) -> Vec<String> {
    let mut messages = Vec::new();
    for word in text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()) {
        for long in ["ж".repeat(2_000), "жж ".repeat(1_000)] {
            messages.extend(read(&text.replacen(word, &long, 1)));
        }
    }
    messages
}

#[test]
fn no_message_repeats_more_than_a_line_of_its_input() {
    let script = |text: &str| script::check(text).iter().map(ToString::to_string).collect();
    let lesson =
        |text: &str| lesson::read(text, ALL).err().iter().map(ToString::to_string).collect();
    let link = |query: &str| Link::read(labs::find("raft").unwrap(), &link::pairs(query)).notices;
    let outage = lesson::text_of("outage-5").unwrap();

    for messages in [
        messages_about_long_inputs(SCRIPT, script),
        messages_about_long_inputs(DESIGN, script),
        messages_about_long_inputs(CHALLENGE, lesson),
        messages_about_long_inputs(&outage[..outage.len().min(300)], lesson),
        messages_about_long_inputs(QUERY, link),
    ] {
        let longest = messages.iter().max_by_key(|it| it.matches('ж').count()).unwrap();
        // A message may quote a word and its correction.
        assert!((1..=200).contains(&longest.matches('ж').count()), "{longest}");
    }
}

#[test]
fn a_long_chain_of_not_is_refused_at_the_second() {
    let text = format!("lab bully seed=1\n1s expect {}agreed\n", "not ".repeat(100_000));
    let error = text.parse::<Script>().unwrap_err();
    assert_eq!((error.line, error.column), (2, 15));
    assert_eq!(error.message, "expected a goal or a selector after `not`");
}

#[test]
fn a_lesson_that_runs_for_a_day_is_refused_at_the_step_limit() {
    let text =
        "lesson Big\nlab raft seed=1\nstep S\nask Q?\nright Yes\nwrong Noo\n+86000s answer A.";
    let errors = lesson::check(text, ALL);
    assert!(errors[0].message.contains("limit of 1000000 steps"), "{errors:?}");
}
