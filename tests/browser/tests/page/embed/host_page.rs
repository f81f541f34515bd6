//! A frame's effects on its host page: downloads, scrolling, keys, storage and height.

use browser::Page;
use serde_json::{Value, json};

use super::{
    SANDBOX_ATTRIBUTE, iframe_html, open_host_page, perform_handshake, send_request, serve_html,
    wait_until_stable, xapi_verbs,
};

#[test]
fn only_visible_frames_load_the_application() {
    let page = Page::blank();
    let frames: Vec<String> = ["one", "two", "three"]
        .iter()
        .map(|id| {
            let hash = format!("/embed/lab/raft?seed=1&id={id}");
            format!("<p style=\"height: 3000px\">{id}</p>{}", iframe_html(&hash, SANDBOX_ATTRIBUTE))
        })
        .collect();

    open_host_page(&page, &frames.concat());
    page.eval("(window.loaded = 0, document.querySelectorAll('iframe').forEach((frame) => frame.addEventListener('load', () => loaded += 1)))");
    page.eval(
        "document.querySelectorAll('iframe').forEach((frame) => frame.src = frame.src + '&speed=50')",
    );
    page.wait_until("the still pictures", "loaded === 3");
    assert_eq!(page.eval("heard.length"), 0, "none of the three is in view");

    page.eval("document.querySelectorAll('iframe')[1].scrollIntoView()");
    page.wait_until("the second", "count('ready') === 1");
    assert_eq!(page.eval("heard[0].id"), "two");
    wait_until_stable(&page, "heard.length");
}

#[test]
fn playback_pauses_when_the_frame_is_scrolled_offscreen() {
    let page = Page::blank();
    let hash = "/embed/lab/bully?seed=1";
    open_host_page(
        &page,
        &format!("{}<p style=\"height: 5000px\">below</p>", iframe_html(hash, SANDBOX_ATTRIBUTE)),
    );
    perform_handshake(&page);
    send_request(&page, "sub", json!({ "type": "subscribe", "to": ["event"] }));
    send_request(&page, "play", json!({ "type": "play" }));
    page.wait_until("time runs", "count('event') > 5");
    page.eval("scrollTo(0, 4000)");
    wait_until_stable(&page, "count('event')");
}

#[test]
fn the_mouse_wheel_over_a_lab_scrolls_the_host_page() {
    let page = Page::blank();
    let hash = "/embed/lab/raft?seed=1&ui=min";
    open_host_page(
        &page,
        &format!("{}<p style=\"height: 5000px\">below</p>", iframe_html(hash, SANDBOX_ATTRIBUTE)),
    );
    perform_handshake(&page);

    let wheel = json!({ "type": "mouseWheel", "x": 300, "y": 250, "deltaX": 0, "deltaY": 200 });
    page.send_cdp_command("Input.dispatchMouseEvent", wheel);
    page.wait_until("the host has scrolled", "scrollY > 100");
}

#[test]
fn the_host_receives_keys_unless_the_lab_has_the_focus() {
    let page = Page::blank();
    open_host_page(&page, &iframe_html("/embed/lab/raft?seed=1&actions=kill", ""));
    perform_handshake(&page);
    page.eval("(window.keys = [], addEventListener('keydown', ({ key }) => keys.push(key)))");
    let state = || page.eval("answers.state?.state");
    send_request(&page, "before", json!({ "type": "getState" }));
    page.press_key("k");
    page.wait_until("the host has the key", "keys.join() === 'k'");

    send_request(&page, "sub", json!({ "type": "subscribe", "to": ["xapi"] }));
    send_request(&page, "focus", json!({ "type": "focus" }));
    page.press_key("1");
    page.press_key("k");
    page.wait_until(
        "the lab has them: a node is killed",
        "(ask('state', { type: 'getState' }), /f=k1@/.test(answers.state?.state))",
    );
    assert_eq!(page.eval("keys.join()"), "k", "{}", state());
    assert_eq!(
        xapi_verbs(&page),
        json!(["initialized", "interacted"]),
        "it was the learner who did it"
    );

    // The first Escape moves from the stage to the playback controls, and the second leaves the frame.
    page.press_key("Escape");
    page.press_key("Escape");
    page.wait_until("the lab lets go", "count('focusExit') === 1");
    page.press_key("j");
    page.wait_until("the host has the keys again", "keys.at(-1) === 'j'");
}

#[test]
fn an_embedded_lab_stores_nothing_and_contacts_no_other_host() {
    let page = Page::open("#/embed/lab/raft?seed=1");
    page.click("Step");
    page.press_key("Shift+Tab");

    let kept = page.eval_async(
        "Promise.all([indexedDB.databases(), caches.keys(), navigator.serviceWorker.getRegistrations()]) \
         .then((lists) => done([localStorage.length, sessionStorage.length, document.cookie.length, ...lists.map((list) => list.length)]))",
    );
    assert_eq!(kept, json!([0, 0, 0, 0, 0, 0]));

    let asked = page.eval("performance.getEntriesByType('resource').map(({ name }) => name)");
    let asked: Vec<&str> =
        asked.as_array().into_iter().flatten().filter_map(Value::as_str).collect();
    let own = browser::base_url();
    assert!(asked.len() > 5 && asked.iter().all(|url| url.starts_with(&own)), "{asked:#?}");
}

#[test]
fn reported_frame_height_converges() {
    let page = Page::blank();
    let script = format!("{}embed.js", browser::base_url());
    let body = format!(
        "<script type=\"module\" src=\"{script}\"></script>\
         <div style=\"width: 800px\"><fault-line lab=\"raft\" run=\"seed=1\"></fault-line></div>\
         <script>window.heights = []; addEventListener('message', ({{ data }}) => data.px && heights.push(data.px));</script>"
    );

    page.goto_url(&serve_html(format!("<!doctype html><title>host</title>{body}")));
    page.wait_until("a height", "heights.length > 0");
    wait_until_stable(&page, "heights.length");

    let is_so = "document.querySelector('fault-line iframe').clientHeight === heights.at(-1)";
    assert_eq!(page.eval(is_so), true);
    let wide = page.eval("heights.at(-1)");
    page.eval("document.querySelector('div').style.width = '340px'");
    page.wait_until("another height", &format!("heights.at(-1) !== {wide}"));
    wait_until_stable(&page, "heights.length");
    assert_eq!(page.eval(is_so), true);
    assert!(page.eval("heights.length").as_u64() < Some(8), "{}", page.eval("heights"));
}

/// Maximum number of bytes that a frame may transfer before it shows its placeholder image.
const FIRST_PAINT_MAX_BYTES: f64 = 22_700.0;

#[test]
fn embedded_lab_meets_the_download_budget_for_first_paint() {
    let page = Page::blank();
    // Host the frame in a page of the same origin, so that the test can read the frame's transfer sizes. Any such page
    // will do.
    page.goto_url(&format!("{}package.json", browser::base_url()));
    for lab in faultline::labs::LISTING {
        let url = format!("{}?of={}#/embed/lab/{1}", browser::base_url(), lab.id);
        page.eval(&format!(
            "(() => {{ document.querySelector('iframe')?.remove(); const frame = document.createElement('iframe'); \
              frame.src = '{url}'; frame.style.marginTop = '99999px'; \
              window.there = false; frame.onload = () => window.there = true; document.body.append(frame); }})()"
        ));

        page.wait_until(
            "the still picture",
            "there && frames[0].document.querySelector('.poster img')?.complete",
        );

        let weight = page.eval(
            "['navigation', 'resource'].flatMap((type) => frames[0].performance.getEntriesByType(type)) \
             .reduce((sum, entry) => sum + entry.transferSize, 0)",
        );
        let weight = weight.as_f64().expect("the browser counts bytes");
        println!("{}: {weight} bytes until the first paint", lab.id);
        assert!(weight > 5_000.0 && weight <= FIRST_PAINT_MAX_BYTES, "{}: {weight} bytes", lab.id);
        assert_eq!(
            page.eval("frames[0].document.querySelector('.poster img').naturalWidth > 0"),
            true
        );
    }

    // A JSON document declares no icon, so the browser may request the default one.
    let errors = page.console_errors();
    assert!(errors.iter().all(|error| error.contains("/favicon.ico")), "{errors:#?}");
}
