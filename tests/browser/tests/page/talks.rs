//! A story or a *Present* link on a small projector, and a frame with only the picture.

use browser::Page;

const TALK: &str = "lab replication seed=1 primary=on nodes=3 write_quorum=1 read_quorum=1
0s say One primary.
1s crash primary
+2s say Another replica takes over, but some writes that the old primary had confirmed are gone for good.
+1s set write_quorum 2
+0ms say Now a write waits for a follower.
+1s stop";

fn open_talk(width: u32, height: u32) -> Page {
    let script = TALK.replace('\n', "%0A").replace('+', "%2B").replace(' ', "%20");
    let page = Page::open_with_motion("#/");
    page.set_viewport_size(width, height);
    page.goto(&format!("#/lab/replication?theme=projector&script={script}"));
    page.wait_for_text("One primary.");
    page
}

/// Presses Page Down, and again to skip the animation.
fn turn_page(page: &Page, caption: &str) {
    page.press_key("PageDown");
    page.press_key("PageDown");
    page.wait_for_text(caption);
}

#[test]
fn a_talk_opens_paused_and_keeps_its_text_and_picture_in_place() {
    let layout = "[getComputedStyle(document.querySelector('.say')).fontSize, \
        document.querySelector('.headline').offsetHeight]";
    for (width, height, size) in [(1280, 720, 28.0), (1024, 768, 24.0)] {
        let page = open_talk(width, height);
        assert_eq!(page.eval("document.querySelector('.lab').dataset.playing"), "false");
        let first = page.eval(layout);
        let first_size: f64 = first[0].as_str().unwrap().trim_end_matches("px").parse().unwrap();
        assert!(first_size >= size, "{first}");

        for caption in ["Another replica takes over", "Now a write waits"] {
            turn_page(&page, caption);
            assert_eq!(page.eval(layout), first, "{caption}");
        }
        assert!(!page.has_control("Replay with this value"));
    }
}

/// Returns the sentence of each stop of Raft's story.
pub fn raft_sentences() -> Vec<String> {
    let slides = faultline_diagrams::slides::story_series(faultline::labs::find("raft").unwrap());
    slides.unwrap().iter().map(|it| it.headline().sentence.text.clone()).collect()
}

#[test]
fn rafts_story_is_given_with_the_arrow_keys_alone() {
    let sentences = raft_sentences();
    let share = "document.querySelector('.stage').offsetHeight / innerHeight";
    for (width, height) in [(1280, 720), (1024, 768)] {
        let page = Page::open("#/teach/raft");
        page.emulate_media("prefers-reduced-motion", "reduce");
        page.set_viewport_size(width, height);
        page.tab_to("Present the story");
        page.press_key("Enter");
        page.wait_for_text("With one server, one crash stops your service.");

        let forwards = sentences.iter().map(|it| ("ArrowRight", it));
        let past_the_end = sentences.last().map(|it| ("ArrowRight", it));
        let backwards = sentences.iter().rev().skip(1).map(|it| ("ArrowLeft", it));
        for (key, sentence) in forwards.chain(past_the_end).chain(backwards) {
            page.press_key(key);
            assert_eq!(&page.text_of(".say"), sentence, "{width}: {key}");
            assert!(page.eval(share).as_f64() > Some(0.8), "{width}: {sentence}");
        }

        page.send_mouse_event("mouseMoved", (200.0, 20.0));
        page.wait_until(
            "the controls",
            "getComputedStyle(document.querySelector('.dock')).opacity === '1'",
        );

        // In the picture, the arrow keys go from node to node.
        page.eval("(document.querySelector('[data-node=n5]').focus(), 0)");
        page.press_key("ArrowRight");
        assert_eq!(page.text_of(".say"), sentences[0]);
        assert_ne!(page.eval("document.activeElement.dataset.node"), "n5");

        // After a fault injected by keyboard, the arrow keys advance the story again.
        page.press_key("k");
        page.wait_for_text("The next presses show what follows");
        let position = page.position();
        page.press_key("ArrowRight");
        assert!(page.position() > position, "{width}");
    }
}

#[test]
fn a_clicker_blanks_the_screen_without_moving_the_run() {
    let page = open_talk(1280, 720);
    let position = page.position();
    let is_blank = "getComputedStyle(document.body, '::after').position === 'fixed'";
    for (blanks, restores) in [(".", "."), ("b", "PageDown")] {
        page.press_key(blanks);
        page.wait_until("a blank screen", is_blank);
        page.press_key(restores);
        page.wait_until("the page", &format!("!({is_blank})"));
    }

    assert_eq!(page.position(), position);
    assert_eq!(page.text_of(".say"), "One primary.");
}

#[test]
fn a_frame_can_show_only_the_picture() {
    let page = Page::open("#/lab/breaker?seed=1");
    page.open_share();
    page.click("Embed");
    page.click("Only the picture, in a loop");

    let code = "document.querySelector('.share-text').value";
    let is_figure = format!("{code}.includes('<iframe') && {code}.includes('/embed/block?text=')");
    page.wait_until("the figure's frame", &is_figure);
}
