//! The host's requests, and the frame's notifications.

use browser::{Browser, Page, StoragePolicy};
use serde_json::json;

use super::{
    SANDBOX_ATTRIBUTE, iframe_html, open_connected_frame, open_host_page, perform_handshake,
    send_request, serve_html, wait_in_frame, wait_until_stable, xapi_verbs,
};

/// Exercises the host's requests and the frame's notifications in one session.
fn assert_host_protocol_works(browser: Browser, storage: StoragePolicy, attributes: &str) {
    let page = Page::blank_in(browser, storage);
    let acts = "k5@1000~3s_expect_not_agreed~5s_expect_agreed~6s_stop";
    open_host_page(
        &page,
        &iframe_html(&format!("/embed/lab/bully?seed=1&f={acts}&ui=min&id=one"), attributes),
    );
    perform_handshake(&page);
    assert_eq!(page.eval("heard[0].id"), "one");
    page.wait_until("its height", "heard.some((said) => said.type === 'height' && said.px > 300)");

    send_request(
        &page,
        "sub",
        json!({ "type": "subscribe", "to": ["event", "stage", "check", "xapi"] }),
    );
    send_request(&page, "play", json!({ "type": "play" }));
    page.wait_until("time runs", "count('event') > 5");
    send_request(&page, "pause", json!({ "type": "pause" }));
    wait_until_stable(&page, "count('event')");

    assert_eq!(
        send_request(&page, "act", json!({ "type": "inject", "act": "crash n4" }))["type"],
        "done"
    );
    page.wait_until(
        "it is told",
        "heard.some(({ type, text }) => type === 'event' && /crash/.test(text))",
    );
    page.wait_until("the fault, too", "heard.some((said) => said.stage === 'introduced')");

    let state = send_request(&page, "out", json!({ "type": "getState" }))["state"].clone();
    let state = state.as_str().expect("the state is a string").to_string();
    assert!(state.starts_with("/lab/bully?sum=") && state.contains("&seed=1&f="), "{state}");
    send_request(&page, "step", json!({ "type": "step" }));
    send_request(&page, "back", json!({ "type": "back" }));
    send_request(&page, "in", json!({ "type": "setState", "state": state }));
    page.wait_until("it begins anew", "count('ready') === 2");
    let again = send_request(&page, "out again", json!({ "type": "getState" }))["state"].clone();
    let run = |state: &str| state.split("&at=").next().map(str::to_string);
    assert_eq!(again.as_str().and_then(run), run(&state));

    page.eval(&format!(
        "frame.src = {}",
        page.eval("JSON.stringify(frame.src + '&keys=off')").as_str().unwrap_or_default()
    ));
    page.wait_until("the exercise anew", "count('ready') === 3");
    let grade = send_request(&page, "none yet", json!({ "type": "getGrade" }));
    assert_eq!((&grade["met"], &grade["of"]), (&json!(0), &json!(2)));
    send_request(&page, "sub again", json!({ "type": "subscribe", "to": ["check", "xapi"] }));
    send_request(&page, "seek", json!({ "type": "seek", "t": 7000 }));
    let grade = send_request(&page, "graded", json!({ "type": "getGrade" }));
    assert_eq!(
        (&grade["met"], &grade["of"]),
        (&json!(1), &json!(2)),
        "all nodes agree well before 3 s"
    );
    page.wait_until(
        "the end is told",
        "heard.some(({ type, met }) => type === 'completed' && met === 1)",
    );
    let tried = page.eval(
        "heard.filter(({ type }) => type === 'check').map(({ line, pass, met, of }) => [line, pass, met, of])",
    );
    assert_eq!(tried, json!([[3, false, 0, 2], [4, true, 1, 2]]), "each expectation with its line");
    page.wait_until(
        "and as statements without an actor",
        "heard.some(({ statement }) => statement?.verb.id.endsWith('/failed') && !statement.actor)",
    );
    assert_eq!(
        xapi_verbs(&page),
        json!(["initialized", "completed", "failed"]),
        "the host alone has acted"
    );

    for (id, request, reason) in [
        ("a", json!({ "type": "explode" }), "unknown variant `explode`"),
        ("b", json!({ "type": "seek" }), "`seek` takes `t`"),
        ("c", json!({ "type": "inject", "act": "crash everybody" }), "everybody"),
        ("d", json!({ "type": "setState", "state": "https://example.org" }), "begins with"),
        ("e", json!({ "type": "setLang", "lang": "xx" }), "use one of en"),
        ("f", json!({ "type": "inject", "act": "crash n5" }), "n5 is already down"),
    ] {
        let answer = send_request(&page, id, request);
        let why = answer["why"].as_str().unwrap_or_default();
        assert!(answer["type"] == "error" && why.contains(reason), "{answer}");
    }
    // Messages from other protocols are silently ignored.
    page.eval("(post('hello'), post({ ns: 'other', type: 'play' }), post(null))");
    let count = page.eval("heard.length");
    send_request(&page, "last", json!({ "type": "getGrade" }));
    assert_eq!(page.eval("heard.length"), json!(count.as_u64().map(|count| count + 1)));
    assert_eq!(page.console_errors(), [""; 0]);
}

#[test]
fn a_sandboxed_frame_handles_host_requests() {
    assert_host_protocol_works(Browser::Chromium, StoragePolicy::Blocked, SANDBOX_ATTRIBUTE);
}

#[test]
fn a_sandboxed_frame_handles_host_requests_in_firefox() {
    assert_host_protocol_works(Browser::Firefox, StoragePolicy::Blocked, SANDBOX_ATTRIBUTE);
}

#[test]
fn a_frame_with_blocked_storage_handles_host_requests() {
    let page = Page::blank_in(Browser::Chromium, StoragePolicy::Blocked);
    page.goto("#/embed/lab/bully?seed=1");
    let blocked = page.eval(
        "(() => { try { return localStorage.length } catch (error) { return error.name } })()",
    );
    assert_eq!(blocked, "SecurityError", "storage is blocked");
    drop(page);
    assert_host_protocol_works(Browser::Chromium, StoragePolicy::Blocked, "");
}

#[test]
fn the_same_state_can_be_restored_repeatedly() {
    let page = open_connected_frame("/embed/lab/bully?seed=1");
    let state = send_request(&page, "out", json!({ "type": "getState" }))["state"].clone();
    for ready in 2..5 {
        send_request(
            &page,
            &format!("act {ready}"),
            json!({ "type": "inject", "act": "crash n1" }),
        );

        let set = json!({ "type": "setState", "state": state });
        assert_eq!(send_request(&page, &format!("in {ready}"), set)["type"], "done");
        page.wait_until("it begins anew", &format!("count('ready') === {ready}"));

        let again = send_request(&page, &format!("out {ready}"), json!({ "type": "getState" }));
        let again = again["state"].as_str().unwrap_or_default();
        assert!(again.starts_with("/lab/bully?") && !again.contains("k1@"), "{again}");
    }
}

#[test]
fn host_receives_results_when_subscribing_after_the_run_ends() {
    let acts = "k5@1000~3s_expect_not_agreed~5s_expect_agreed~6s_stop";
    let page = open_connected_frame(&format!("/embed/lab/bully?seed=1&f={acts}&t=7000"));
    let grade = send_request(&page, "grade", json!({ "type": "getGrade" }));
    assert_eq!(grade["met"], 1, "the run is at its end");
    assert_eq!(page.eval("count('check') + count('completed') + count('xapi')"), 0);

    for id in ["first", "again"] {
        send_request(&page, id, json!({ "type": "subscribe", "to": ["check", "xapi"] }));
        // Pending notifications are sent before the next reply.
        send_request(&page, &format!("after {id}"), json!({ "type": "getGrade" }));
        assert_eq!(page.eval("[count('check'), count('completed')]"), json!([2, 1]), "{id}");
    }

    assert_eq!(page.eval("heard.find(({ type }) => type === 'completed').met"), 1);
    assert_eq!(xapi_verbs(&page), json!(["initialized", "completed", "failed"]));
}

#[test]
fn theme_set_by_the_host_applies_immediately_and_persists_across_runs() {
    let page = Page::blank();
    page.set_viewport_size(1280, 800);
    open_host_page(&page, &iframe_html("/embed/lab/raft?seed=1", SANDBOX_ATTRIBUTE));
    perform_handshake(&page);

    let theme = "document.documentElement.dataset.theme";
    let size = "document.querySelector('[data-part=node] [paint-order]').getAttribute('font-size')";
    let before = page.eval_in_frame(size);
    send_request(&page, "theme", json!({ "type": "setTheme", "theme": "projector" }));
    wait_in_frame(&page, &format!("{size} !== {before}"));

    let state = send_request(&page, "out", json!({ "type": "getState" }))["state"].clone();
    send_request(&page, "in", json!({ "type": "setState", "state": state }));
    page.wait_until("it begins anew", "count('ready') === 2");
    assert_eq!(page.eval_in_frame(theme), "projector");
}

#[test]
fn a_forbidden_action_is_rejected_with_the_reason() {
    let page = open_connected_frame("/embed/lab/raft?seed=42&lock=1");
    let answer = send_request(&page, "a", json!({ "type": "inject", "act": "crash n1" }));
    assert!(answer["why"].as_str().is_some_and(|why| why.contains("open the run in its own page")));

    let page = open_connected_frame("/embed/lab/raft?seed=42&actions=cut,msg");
    let answer = send_request(&page, "a", json!({ "type": "inject", "act": "crash n1" }));
    assert!(answer["why"].as_str().is_some_and(|why| why.contains("“kill” are switched off")));

    let answer = send_request(&page, "b", json!({ "type": "inject", "act": "cut n1 n2" }));
    assert_eq!(answer["type"], "done");
    let answer = send_request(&page, "c", json!({ "type": "inject", "act": "partition n1 | n2" }));
    assert_eq!(answer["type"], "done", "two nodes cut off from each other are a cut link");
}

#[test]
fn frame_sends_only_ready_and_height_messages_before_the_handshake() {
    let page = Page::blank();
    open_host_page(
        &page,
        &iframe_html("/embed/lab/bully?seed=1&origin=https://lms.example.org", SANDBOX_ATTRIBUTE),
    );
    page.wait_until("its height", "count('height') > 0");
    page.eval("(ask('x', { type: 'hello' }), ask('y', { type: 'getState' }))");

    // Messages arrive in order, so the reloaded frame's `ready` comes after any reply from the first frame.
    page.eval("frame.src = frame.src + '&id=second'");
    page.wait_until("the second", "heard.some((said) => said.id === 'second')");
    let types = page.eval("[...new Set(heard.map((said) => said.type))].sort()");
    assert_eq!(types, json!(["height", "ready"]));
}

#[test]
fn host_requests_before_the_handshake_return_an_error() {
    let page = Page::blank();
    open_host_page(&page, &iframe_html("/embed/lab/bully?seed=1", SANDBOX_ATTRIBUTE));
    page.wait_until("the lab is there", "count('ready') > 0");
    for (id, request) in [
        ("a", json!({ "type": "getState" })),
        ("b", json!({ "type": "subscribe", "to": ["event"] })),
        ("c", json!({ "type": "inject", "act": "crash n1" })),
    ] {
        let answer = send_request(&page, id, request);
        let why = answer["why"].as_str().unwrap_or_default();
        assert!(answer["type"] == "error" && why.contains("send `hello` first"), "{answer}");
    }

    // Sending a request without `hello` does not enable notifications either.
    send_request(&page, "malformed", json!({ "type": "explode" }));
    page.eval("frame.focus()");
    page.press_key("Escape");
    assert_eq!(send_request(&page, "hello", json!({ "type": "hello" }))["type"], "done");

    let state = send_request(&page, "state", json!({ "type": "getState" }))["state"].clone();
    assert!(!state.as_str().unwrap_or_default().contains("f=k1"), "nothing was done: {state}");
    assert_eq!(page.eval("count('focusExit') + count('event')"), 0);
}

#[test]
fn navigation_inside_the_frame_preserves_options_and_the_host_connection() {
    let page = Page::blank();
    open_host_page(
        &page,
        &iframe_html("/embed/lab/bully?seed=1&ui=full&theme=dark&t=500&id=one", ""),
    );
    perform_handshake(&page);
    send_request(&page, "sub", json!({ "type": "subscribe", "to": ["xapi"] }));

    let inside = |script: &str| page.eval_in_frame(script);
    inside("document.querySelector('.picker > button').click()");
    inside(
        "(field => { field.value = 'raft'; field.dispatchEvent(new InputEvent('input', { bubbles: true })); })(document.querySelector('.search input'))",
    );
    inside("document.querySelector('.menu [href=\"#/lab/raft\"]').click()");
    page.wait_until(
        "the other lab",
        "heard.some(({ type, lab }) => type === 'ready' && lab === 'raft')",
    );
    assert_eq!(inside("location.hash"), "#/embed/lab/raft?ui=full&theme=dark&id=one");

    let state = send_request(&page, "again", json!({ "type": "getState" }));
    assert_eq!(state["type"], "state", "the greeting is sent only once");
    assert_eq!(inside("localStorage.length"), 0);

    inside("document.querySelector('.brand').click()");
    assert_eq!(
        inside("document.querySelector('.brand').target"),
        "_blank",
        "other routes open as separate pages"
    );
}

#[test]
fn custom_element_works_in_a_page_with_an_opaque_origin() {
    let script = format!("{}embed.js", browser::base_url());
    let sandboxed = serve_html(format!(
        "<!doctype html><title>host</title><script type=\"module\" src=\"{script}\"></script>\
         <fault-line lab=\"bully\" run=\"seed=1\" id=\"one\"></fault-line>\
         <script type=\"module\">\
           document.getElementById('one').getState().then((state) => parent.postMessage(state, '*'));\
         </script>"
    ));

    let page = Page::blank();
    page.goto_url(&serve_html(format!(
        "<!doctype html><title>page</title>\
         <script>addEventListener('message', ({{ data }}) => (window.state = data));</script>\
         <iframe src=\"{sandboxed}\" {SANDBOX_ATTRIBUTE} width=\"900\" height=\"700\"></iframe>"
    )));
    page.wait_until("a state", "/^\\/lab\\/bully\\?sum=\\w+&seed=1/.test(window.state)");
}

#[test]
fn an_embedded_comparison_handles_host_requests() {
    let page = Page::blank();
    let place = "/embed/compare/bully-raft?story=minority-cut&id=both&lock=1";
    open_host_page(&page, &iframe_html(place, SANDBOX_ATTRIBUTE));
    perform_handshake(&page);
    assert_eq!(page.eval("heard.find(({ type }) => type === 'ready')")["lab"], "bully-raft");

    page.wait_until("its height", "heard.some((said) => said.type === 'height' && said.px > 600)");
    for (id, request, answer) in [
        ("play", json!({ "type": "play" }), "done"),
        ("pause", json!({ "type": "pause" }), "done"),
        ("seek", json!({ "type": "seek", "t": 100 }), "done"),
        ("step", json!({ "type": "step" }), "done"),
        ("act", json!({ "type": "inject", "act": "crash n1" }), "error"),
        ("state", json!({ "type": "getState" }), "error"),
    ] {
        assert_eq!(send_request(&page, id, request)["type"], answer, "{id}");
    }

    let page = Page::open("#/compare/bully-raft?story=minority-cut");
    page.eval(
        "navigator.clipboard.writeText = (text) => (window.copied = text, Promise.resolve())",
    );
    page.choose_menu_item("Share", "Copy the embed code");
    page.wait_until("the frame", "window.copied?.startsWith('<iframe')");

    let copied = page.eval("copied");
    let copied = copied.as_str().unwrap_or_default();
    assert!(copied.contains("#/embed/compare/bully-raft?story=minority-cut"), "{copied}");
}

#[test]
fn comparison_opened_from_a_lab_handles_host_requests_and_pauses_offscreen() {
    let page = Page::blank();
    let lab = iframe_html("/embed/lab/raft?seed=1&ui=full", SANDBOX_ATTRIBUTE);
    open_host_page(&page, &format!("{lab}<p style=\"height: 5000px\">below</p>"));
    perform_handshake(&page);

    let click = |name: &str| {
        let named = format!("(button.ariaLabel ?? button.textContent.trim()).startsWith('{name}')");
        wait_in_frame(
            &page,
            &format!(
                "[...document.querySelectorAll('button')].some((button) => {named} && (button.click(), true))"
            ),
        );
    };

    let shows = |word: &str| {
        let play = "document.querySelector('.compare .play:enabled')";
        wait_in_frame(&page, &format!("{play}?.textContent.includes('{word}') === true"));
    };
    click("What if…");
    click("With three servers");
    shows("Play");
    send_request(&page, "play", json!({ "type": "play" }));
    shows("Pause");
    page.eval("scrollTo(0, 4000)");
    shows("Play");
    page.eval("scrollTo(0, 0)");
    send_request(&page, "seek", json!({ "type": "seek", "t": 100 }));
    wait_in_frame(&page, "document.querySelector('.compare .clock').textContent === '0.100 s'");
    click("Back to one run");
    wait_in_frame(
        &page,
        "document.querySelector('.lab:not(.compare) .clock')?.textContent === '0.100 s'",
    );
}

#[test]
fn custom_element_methods_return_promises_and_embed_js_is_small() {
    let page = Page::blank();
    let script = format!("{}embed.js", browser::base_url());
    let body = format!(
        "<script type=\"module\" src=\"{script}\"></script>\
         <fault-line lab=\"bully\" run=\"seed=1\" ui=\"min\" actions=\"kill\" title=\"Bully\" id=\"one\"></fault-line>"
    );

    page.goto_url(&serve_html(format!("<!doctype html><title>host</title>{body}")));
    page.wait_until("the element", "!!document.querySelector('fault-line iframe')");
    let told = page.eval_async(
        "const lab = document.getElementById('one'); \
         const crashed = new Promise((keep) => lab.addEventListener('faultline-event', ({ detail }) => /crash/.test(detail.text) && keep(detail.text))); \
         lab.subscribe(['event']) \
           .then(() => lab.inject('crash n1')) \
           .then(() => Promise.all([lab.getState(), crashed, lab.inject('cut n1 n2').catch((error) => error.message)])) \
           .then(done, (error) => done(String(error)));",
    );

    assert!(told[0].as_str().is_some_and(|state| state.contains("f=k1@")), "{told}");
    assert!(told[2].as_str().is_some_and(|why| why.contains("switched off")), "{told}");
    assert_eq!(
        page.eval_async(
            "document.getElementById('one').setLang('en').then(({ type }) => done(type))"
        ),
        "done"
    );

    let packed = browser::dist_dir().join("embed.js.br");
    let bytes = std::fs::metadata(packed).expect("it was compressed").len();
    assert!(bytes <= 9_500, "{bytes} bytes");
}
