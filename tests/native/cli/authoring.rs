//! Tests the validation of authors' text, and its rendering in each output.

use std::path::Path;

use faultline_course::lesson::{self, LessonPlayer};
use faultline_language::markup::AuthorText;
use faultline_play::Session;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use regex::Regex;

use crate::cli::{exit_code, run_faultline, stdout_of};

pub fn rendered(markdown: &str) -> String {
    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, pulldown_cmark::Parser::new(markdown));
    html
}

#[test]
fn commands_give_their_listed_results() {
    let mut wrong = Vec::new();
    for case in include_str!("../../authoring/commands.txt").lines().skip(1) {
        let [args, input, status, pattern] = case.split('|').map(str::trim).collect::<Vec<_>>()[..]
        else {
            panic!("{case}")
        };

        let path = |arg: &str| {
            Some(format!("tests/authoring/{arg}"))
                .filter(|it| Path::new(it).exists())
                .unwrap_or(arg.into())
        };

        let args: Vec<_> = args.split(' ').map(path).collect();
        let output = run_faultline(
            &args.iter().map(String::as_str).collect::<Vec<_>>(),
            &input.replace("; ", "\n"),
        );

        let text = stdout_of(&output) + &String::from_utf8_lossy(&output.stderr);
        if exit_code(&output).to_string() != status || !Regex::new(pattern).unwrap().is_match(&text)
        {
            wrong.push(case);
        }
    }

    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_lesson_with_invalid_conditions_opens_but_does_not_pass_the_check() {
    let text = include_str!("../../authoring/comparison.txt")
        .replace("n1 term", "n1 trem")
        .replace("when agreed", "0s expect not n1 trem\nwhen agreed");
    assert_eq!(lesson::check(&text, faultline::labs::ALL).len(), 3);
    assert!(LessonPlayer::begin(lesson::read(&text, faultline::labs::ALL).unwrap(), 0).is_ok());
}

#[test]
fn a_caption_keeps_the_node_that_had_the_role_when_it_was_said() {
    let text =
        include_str!("../../authoring/caption.txt").replace("stop", "crash leader\n+1s stop");
    let mut session = Session::play_script(&text.parse().unwrap()).unwrap();
    session.follow_script(10_000);
    assert_eq!(session.caption(&[]), Some("n4 leads <b>x</b> &amp; 2*3*4"));
}

#[test]
fn asterisks_emphasize_only_whole_words() {
    let text = AuthorText::new(r"*k* **all** `a<*b*` 2*3*4, 1 * 2 * 3, \*x\* 是*幂等*的");
    assert_eq!(
        text.to_html(),
        "<em>k</em> <strong>all</strong> <code>a&lt;*b*</code> 2*3*4, 1 * 2 * 3, *x* 是<em>幂等</em>的"
    );
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Default::default() })]

    #[test]
    fn markdown_renders_as_the_page_does(text in r"[1a#>-]([1aé*_<>&#.!\[\]()\\-]| \*a\* | `<\*` |&amp;| ){0,12}a") {
        let text = AuthorText::new(&text);
        prop_assert_eq!(rendered(&text.to_markdown()), format!("<p>{}</p>\n", text.to_html()));
    }
}
