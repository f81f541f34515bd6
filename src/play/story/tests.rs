use proptest::prelude::{ProptestConfig, proptest};
use proptest::test_runner::RngSeed;

use super::Story;
use crate::testing::RING;

fn parse(text: &'static str) -> Result<Story, String> {
    Story::parse(text, &RING)
}

#[test]
fn a_caption_has_the_spotlight_and_the_evidence_below_it() {
    let text = "\u{feff}problem: P.\r\nlab ring\r\npress: A: b\n1s crash n1\n2s say Down: *n1*.\n  \
                spotlight n1, queue\nshows \"a: b\"\nnever box\nresult : R\n\
                lab ring seed=2\n# Why: so.\npress: C\nwhen down: say E.\n";
    let story = parse(text).unwrap();
    let [first, second] = &story.parts[..] else { panic!("{story:?}") };

    let caption = &first.captions[0];
    assert_eq!((first.label, first.result), ("A: b", Some("R")));
    assert_eq!((caption.line, caption.text.as_str()), (5, "Down: *n1*."));
    assert_eq!(caption.spotlight, ["n1", "queue"]);
    assert_eq!(caption.evidence, ["shows \"a: b\"", "never box"]);
    assert_eq!((second.captions[0].line, story.scripts[1].setup.seed), (13, 2));
}

#[test]
fn a_mistake_in_a_written_story_is_located() {
    let cases = [
        ("lab ring\n1s crash n1", "line 2: add a `press:`"),
        ("lab ring\npress: A\nshows box", "line 3: move this line"),
        ("# Why.\nlab ring\npress: A\n1s crsh n1", "line 4, column 4"),
        ("lab ring\npress: A\ndo: crash n1", "line 3: expected `press:`"),
        ("lab ring\npress: A\n1s say {nobody} leads.", "line 3: `{nobody}` is not a role"),
        ("lab ring\npress: A\n1s crash n1", "“A” needs a `say` line"),
        ("lab ring\nlab ring\npress: A\n1s say B.", "line 1: add a `press:`"),
        ("press: A\nlab ring\n", "line 1: add a line such as `lab raft"),
    ];
    for (text, expected) in cases {
        let error = parse(text).unwrap_err();
        assert!(error.starts_with(expected), "{text}: {error}");
    }
}

proptest! {
    #![
        proptest_config(
            ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() }
        )
    ]

    #[test]
    fn an_accepted_story_loses_no_caption_and_no_evidence(text in "lab ring\n(press: A\n1s say é\n((lab ring|press: B|1s say C|shows box|spotlight n1|result: R|é:)?\r?\n){0,3}){1,2}") {
        let text = &*text.leak();
        if let Ok(story) = parse(text) {
            let captions: Vec<_> = story.parts.iter().flat_map(|part| &part.captions).collect();
            assert_eq!(captions.len(), text.matches(" say ").count());
            assert_eq!(captions.iter().flat_map(|it| &it.evidence).count(), text.matches("shows").count());
            assert!(captions.iter().all(|it| text.lines().nth(it.line - 1).unwrap().ends_with(&it.text)));
        }
    }
}
