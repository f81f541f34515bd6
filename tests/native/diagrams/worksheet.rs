//! Worksheets and their answer keys.

use faultline::labs::ALL;
use faultline_course::lesson::{read, text_of};
use faultline_diagrams::worksheet::*;

fn worksheet_and_key(text: &str) -> [String; 2] {
    let lesson = read(text, ALL).expect("it is a lesson");
    [Edition::Sheet, Edition::Key]
        .map(|copy| worksheet(&lesson, None, copy).expect("it has answers"))
}

#[test]
fn worksheet_hides_events_shown_in_the_answer_key() {
    let [sheet, key] = worksheet_and_key(text_of("leader-in-the-minority").unwrap());
    // The partition happens at the time of the first question, so the worksheet's first diagram must not show it.
    let first = sheet.split("class=\"turn\"").next().unwrap();
    assert!(first.contains(">now</text>") && first.contains("command c1 put x 1"), "{first}");
    assert!(!first.contains("partition n1") && !first.contains("RequestVote n3"), "{first}");
    assert!(key.contains("partition n1 n2 c1 | n3 n4 n5 c2") && !key.contains(">now</text>"));
    assert_eq!((sheet.matches('✔').count(), key.matches('✔').count()), (0, 4));
    assert!(key.contains("✔ n1 and a new leader"));

    let answer = "Both n1 and n5, in different terms";
    assert!(key.contains(answer) && !sheet.contains(answer));
    assert!(key.contains("<li>partition n1 n2 n5 | n3 n4</li>"), "one way to do a task");
}

#[test]
fn lesson_text_is_escaped() {
    let text = "lesson A <b>bold</b> & new one\nlab raft seed=1 load=0\nstep One\n\
        when agreed: ask Is 1 < 2?\nif agreed: <script>yes</script>\nif not agreed: No\n\
        +1s answer {leader} & all\n";
    for html in worksheet_and_key(text) {
        assert!(html.contains("A &lt;b&gt;bold&lt;/b&gt; &amp; new one"), "{html}");
        assert!(html.contains("&lt;script&gt;yes") && !html.contains("<script"), "{html}");
    }
}

#[test]
fn worksheet_shows_the_initial_state_and_answer_key_shows_the_outcome() {
    let text = "lesson T\nlab raid seed=1\nstep A\n1s ask Is it served?\n\
        if served: Yes\nif not served: No\n+0ms crash d1\n+1s answer It crashed.\n";
    let [sheet, key] = worksheet_and_key(text);
    assert!(sheet.contains(">Disk 1</text>") && !sheet.contains("is down"), "{sheet}");
    assert!(key.contains(">is down</text>"), "{key}");
}
