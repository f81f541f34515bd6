//! Tests of the page in a cross-origin, sandboxed iframe, with storage blocked and a strict content security policy, in
//! Chromium and Firefox.

use browser::{Browser, Page, StoragePolicy};
use serde_json::{Value, json};
use std::io::{Read, Write};
use std::net::TcpListener;
use std::thread;
use std::time::{Duration, Instant};

const SANDBOX_ATTRIBUTE: &str = "sandbox=\"allow-scripts\"";

/// Returns the HTML of a frame.
fn iframe_html(hash: &str, attributes: &str) -> String {
    let url = format!("{}#{hash}", browser::base_url()).replace('&', "&amp;");
    format!(
        "<iframe src=\"{url}\" title=\"lab\" {attributes} width=\"100%\" height=\"600\"></iframe>"
    )
}

/// Opens a cross-origin host page that embeds a lab and records its messages. In that page, `ask` sends a request and
/// `answers` holds the replies.
fn open_host_page(page: &Page, body: &str) {
    let html = format!(
        r#"<!doctype html><title>host</title>
{body}
<script>
  const frame = (window.frame = document.querySelector("iframe"));
  // Store these on the window, so that tests can access them in every browser.
  const heard = (window.heard = []), answers = (window.answers = {{}});
  addEventListener("message", (event) => {{
    heard.push(event.data);
    answers[event.data.id] = event.data;
  }});
  window.count = (type) => heard.filter((said) => said.type === type).length;
  const post = (window.post = (message) => frame.contentWindow.postMessage(message, "*"));
  window.ask = (id, request) => post({{ ns: "faultline", v: 1, id, ...request }});
</script>"#
    );
    page.goto_url(&serve_html(html));
}

/// Serves one page on its own port, and therefore its own origin.
pub fn serve_html(html: String) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a free port can be opened");
    let url = format!("http://{}/", listener.local_addr().expect("it has an address"));
    thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let html = html.clone();
            // Use one thread per connection, because a browser opens connections before it sends requests.
            thread::spawn(move || {
                // Every request gets the same response, so the request is read and discarded.
                let _ = stream.read(&mut [0; 4096]);
                let head = "HTTP/1.1 200 OK\r\nContent-Type: text/html\r\nConnection: close\r\n";
                let _ = write!(stream, "{head}Content-Length: {}\r\n\r\n{html}", html.len());
            });
        }
    });
    url
}

/// Sends a request and waits for the reply.
fn send_request(page: &Page, id: &str, request: Value) -> Value {
    page.eval(&format!("ask('{id}', {request})"));
    page.wait_until(&format!("an answer to {request}"), &format!("!!answers['{id}']"));
    page.eval(&format!("answers['{id}']"))
}

fn perform_handshake(page: &Page) {
    page.wait_until("the lab is there", "count('ready') > 0");
    assert_eq!(send_request(page, "hello", json!({ "type": "hello" }))["type"], "done");
}

fn open_connected_frame(hash: &str) -> Page {
    let page = Page::blank();
    open_host_page(&page, &iframe_html(hash, SANDBOX_ATTRIBUTE));
    perform_handshake(&page);
    page
}

/// Waits until the value of the JavaScript expression `counter_js` has not changed for thirty consecutive polls.
fn wait_until_stable(page: &Page, counter_js: &str) {
    page.eval("(window.still = 0, window.before = -1)");
    page.wait_until(
        &format!("{counter_js} stands still"),
        &format!("(window.still = before === {counter_js} ? still + 1 : 0, window.before = {counter_js}, still >= 30)"),
    );
}

/// Waits until an expression is true in the frame.
pub fn wait_in_frame(page: &Page, expression: &str) {
    let begun = Instant::now();
    while page.eval_in_frame(expression) != true {
        assert!(begun.elapsed() < Duration::from_secs(20), "timed out waiting for `{expression}`");
        page.wait_for_next_frame();
    }
}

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
        ("e", json!({ "type": "setLang", "lang": "xx" }), "there is only en"),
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

/// Returns the distinct verbs of the xAPI statements received.
fn xapi_verbs(page: &Page) -> Value {
    page.eval(
        "[...new Set(heard.map(({ statement }) => statement?.verb.id.split('/').at(-1)).filter(Boolean))]",
    )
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
    let size = "document.querySelector('.stage-picture').style.getPropertyValue('--u')";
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

/// Drags the first action in the diagram to an earlier time.
fn drag_first_action(page: &Page) {
    page.open_diagram();
    let (x, y) = page.centre_of("document.querySelector('.point.input .reach')");
    page.send_mouse_event("mousePressed", (x, y));
    for by in [20.0, 60.0] {
        page.send_mouse_event("mouseMoved", (x, y - by));
    }
    page.send_mouse_event("mouseReleased", (x, y - 60.0));
}

/// Moves to an action in the diagram by keyboard, and opens its form.
fn open_action_form(page: &Page, node: u8) {
    page.eval("document.querySelector('[data-plot]').focus()");
    page.press_key("Home");
    for _ in 1..node {
        page.press_key("ArrowRight");
    }
    page.press_key("End");
    page.press_key("Enter");
}

#[test]
fn locked_frame_rejects_all_edits_to_the_run() {
    const LOCKED_NOTICE: &str = "open the run in its own page to change it";
    let page = Page::open("#/embed/lab/raft?seed=42&f=k1@1000~e@1100&ui=full&lock=1&t=1001");
    let before = page.timeline_actions();
    assert_eq!(before.len(), 1, "{before:?}");
    let refused = |way: &str| {
        page.wait_for_text(LOCKED_NOTICE);
        assert_eq!(page.timeline_actions(), before, "{way}");
        page.click("Dismiss");
    };
    drag_first_action(&page);
    refused("a drag in the diagram");
    open_action_form(&page, 1);
    refused("the form of the act");
    page.press_key("Control+z");
    refused("undo");
    page.eval("document.querySelector('[data-node]').focus()");
    page.press_key("3");
    page.press_key("k");
    refused("a key on the stage");

    // Controls that would change the run are not shown.
    for name in ["Raft Free play", "Settings", "Split the network", "Undo"] {
        assert!(!page.has_control(name), "{name}");
    }
    // A comparison can be opened, but its runs cannot be changed either.
    page.eval("document.querySelector('[data-node]').focus()");
    page.press_key("v");
    page.click("Compare with as-printed");
    page.wait_until("the runs", "document.querySelector('.play')?.disabled === false");
    page.eval("document.querySelector('[data-node]').focus()");
    page.press_key("k");
    page.wait_for_text(LOCKED_NOTICE);
}

#[test]
fn disabled_action_types_cannot_be_added_edited_or_deleted() {
    const DISABLED_NOTICE: &str = "ctions of the kind “cut” are switched off";
    let page = Page::open("#/embed/lab/raft?seed=42&f=x12@1000~e@1100&ui=full&actions=kill&t=1001");
    let before = page.timeline_actions();
    drag_first_action(&page);
    page.wait_for_text(DISABLED_NOTICE);
    page.click("Dismiss");
    page.eval("document.querySelector('[data-chip]').focus()");
    page.press_key("Delete");
    page.wait_for_text(DISABLED_NOTICE);
    page.click("Dismiss");
    page.choose_menu_item("Playhead…", "Add an action at…");
    page.set_value("Do", "cut n1 n3");
    page.click("Add");
    page.wait_for_text(DISABLED_NOTICE);
    assert_eq!(page.timeline_actions(), before);
    page.set_value("Do", "crash n3");
    page.click("Add");
    page.wait_for_action("crash n3");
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
fn the_url_sets_the_speed_and_stop_time() {
    let page = Page::open_with_motion("#/embed/lab/bully?seed=1&play=1&speed=500&until=1500");
    page.wait_until("it plays", "document.querySelector('.play').textContent.includes('Pause')");
    page.wait_until("it stops", "document.querySelector('.play').textContent.includes('Play')");
    let clock = page.text_of("[data-clock]");
    assert!(clock.starts_with("1.5") || clock.starts_with("1.6"), "{clock}");
    assert!(page.has_control("Speed: 2× slower"));
}

#[test]
fn a_time_beyond_the_replay_limit_shows_a_notice() {
    let page = Page::open("#/embed/lab/raft?seed=1&t=36000000");
    page.wait_for_text("The link points to a later moment: press Play.");
}

#[test]
fn the_motion_option_overrides_the_system_preference() {
    let page = Page::blank();
    page.emulate_media("prefers-reduced-motion", "reduce");
    page.goto("#/embed/lab/bully?seed=1&play=1");
    assert_eq!(
        page.eval("document.documentElement.dataset.motion ?? 'as the system says'"),
        "as the system says"
    );
    assert!(page.has_control("Play"), "no autoplay with reduced motion");
    page.goto_url("about:blank");
    page.goto("#/embed/lab/bully?seed=1&play=1&motion=full");
    page.wait_until("it plays", "document.querySelector('.play').textContent.includes('Pause')");
    page.goto_url("about:blank");
    page.goto("#/embed/lab/bully?seed=1&play=1&motion=reduce");
    page.wait_for_control("Play");
    assert_eq!(page.eval("document.documentElement.dataset.motion"), "reduce");
}

#[test]
fn the_motion_option_applies_to_css_transitions() {
    let page = Page::blank();
    let moves = "getComputedStyle(document.querySelector('.play')).transitionDuration";
    for (system, asked, duration) in [
        ("no-preference", "auto", "0.12s"),
        ("no-preference", "reduce", "0s"),
        ("reduce", "auto", "0s"),
        ("reduce", "full", "0.12s"),
    ] {
        page.goto_url("about:blank");
        page.set_viewport_size(800, 600);
        page.emulate_media("prefers-reduced-motion", system);
        page.goto(&format!("#/embed/lab/bully?seed=1&motion={asked}"));
        assert_eq!(page.eval(moves), duration, "{system}, motion={asked}");
    }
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
    let before = page.eval_in_frame("document.querySelector('.clock').textContent");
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
    click("Experiments");
    click("Compare");
    click("Compare with as-printed");
    shows("Play");
    send_request(&page, "play", json!({ "type": "play" }));
    shows("Pause");
    page.eval("scrollTo(0, 4000)");
    shows("Play");
    page.eval("scrollTo(0, 0)");
    send_request(&page, "seek", json!({ "type": "seek", "t": 100 }));
    wait_in_frame(&page, "document.querySelector('.compare .clock').textContent === '0.100 s'");
    click("Back to the lab");
    let clock = "document.querySelector('.lab:not(.compare) .clock')?.textContent";
    wait_in_frame(&page, &format!("{clock} === {before}"));
}

#[test]
fn url_from_another_app_version_shows_a_notice() {
    let page = Page::open("#/embed/lab/raft?seed=1&v=0.0.1");
    page.wait_for_text("made with Faultline 0.0.1");
    page.goto("#/about");
    page.wait_for_text("Version ");
    let about = page.text();
    let own = about.split("Version ").nth(1).and_then(|rest| rest.split_whitespace().next());
    page.goto(&format!("#/embed/lab/raft?seed=2&v={}", own.expect("it is told")));
    page.wait_for_control("Step");
    assert!(!page.text().contains("made with Faultline"));
}

#[test]
fn only_the_actions_that_are_allowed_have_buttons() {
    let page = Page::open("#/embed/lab/raft?seed=1");
    page.wait_for_control("Split the network");
    assert!(page.has_control("Kill n4, the leader"));
    page.goto("#/embed/lab/raft?seed=1&actions=kill");
    page.wait_for_control("Kill n4, the leader");
    assert!(!page.has_control("Split the network"));
    page.goto("#/embed/lab/raft?seed=1&actions=part,cut");
    page.wait_for_control("Split the network");
    assert!(!page.has_control("Kill n4, the leader"));
    page.goto("#/embed/lab/raft?seed=1&lock=1");
    page.wait_for_control("Step");
    assert!(!page.has_control("Split the network") && !page.has_control("Kill n4, the leader"));
}

#[test]
fn only_the_requested_panels_and_controls_are_shown() {
    let page = Page::open("#/embed/lab/raft?seed=1&panels=stage,log&controls=msg");
    page.wait_until("the log", "!!document.querySelector('#panel .log-row')");
    assert!(page.has_control("tab:Events") && !page.has_control("tab:State"));
    assert!(page.has_control("Step") && !page.has_control("Play"));
    assert_eq!(
        page.eval("document.querySelector('.transport .step').title"),
        "Forward by one message"
    );
    page.goto("#/embed/lab/raft?seed=1&controls=speed");
    page.wait_for_control("Speed…");
    assert!(!page.has_control("Step"));
}

#[test]
fn every_requested_panel_is_visible_at_any_frame_size() {
    let page = Page::blank();
    for (width, height) in [(1280, 800), (800, 600), (360, 640)] {
        for (options, part) in [
            ("ui=min&panels=stage,log", "#panel .log-row"),
            ("ui=none&panels=rules", "#panel .rule"),
            ("ui=min&panels=stage,space,strip", ".sequence"),
            ("panels=space,log", ".sequence"),
            ("panels=stage,metrics", "#panel .metrics"),
        ] {
            page.goto_url("about:blank");
            page.set_viewport_size(width, height);
            page.goto(&format!("#/embed/lab/bully?seed=1&{options}"));
            // If the panels do not fit beside the stage, they start closed.
            if page.eval("!document.querySelector('.side')") == true {
                page.click("Look inside");
            }
            let seen = format!(
                "(part => {{ const box = part?.getBoundingClientRect(); \
                   return !!box && part.checkVisibility({{ visibilityProperty: true }}) && box.width > 100 && box.height > 10 \
                     && box.left >= 0 && box.right <= innerWidth && box.top < innerHeight; }})(document.querySelector({part:?}))"
            );
            page.wait_until(&format!("{options} at {width} by {height}"), &seen);
        }
    }
    page.goto_url("about:blank");
    page.goto("#/embed/lab/bully?seed=1&panels=stage,space,log");
    page.open_diagram();
    page.wait_until("the diagram", "document.querySelector('.diagram-region').clientHeight > 200");
    page.goto_url("about:blank");
    page.goto("#/embed/lab/bully?seed=1&panels=stage,log");
    page.click("Look inside");
    page.wait_for_control("tab:Events");
    assert!(!page.has_control("tab:Messages"), "a hidden panel has no tab");
}

#[test]
fn selecting_a_node_does_not_open_a_disabled_inspector_panel() {
    let page = Page::open("#/embed/lab/bully?seed=1&panels=stage,log");
    page.open_tab("Script");
    page.click("Node 1…");
    let tab = "document.querySelector('.panel').dataset.tab";
    assert_eq!(page.eval(tab), "script");
    page.eval("document.querySelector('[data-node]').focus()");
    page.press_key("i");
    page.wait_for_text("This frame does not have that panel.");
    assert_eq!(page.eval(tab), "script");
}

#[test]
fn stage_and_controls_fit_the_smallest_frame_without_scrolling() {
    let smallest = crate::sample::labs_under_test().map(|lab| (lab.id, 320, 480));
    let page = Page::blank();
    for (lab, width, height) in smallest.chain([("raft", 800, 600)]) {
        page.goto_url("about:blank");
        page.set_viewport_size(width, height);
        page.goto(&format!("#/embed/lab/{lab}?seed=1"));
        page.wait_for_control("Step");
        let overflows = page.eval(
            "['.stage', '.dock', '.transport', '.play'].filter((part) => { \
               const { left, right, top, bottom, height } = document.querySelector(part).getBoundingClientRect(); \
               return left < 0 || right > innerWidth || top < 0 || bottom > innerHeight || height < 24; })",
        );
        assert_eq!(overflows, json!([]), "{lab} at {width} by {height}");
        let scrolls = "document.documentElement.scrollWidth > innerWidth || document.documentElement.scrollHeight > innerHeight";
        assert_eq!(page.eval(scrolls), false, "{lab} at {width} by {height}");
        assert_eq!(page.eval("innerWidth"), width);
        page.click("Play");
        page.click("Pause");
    }
}

#[test]
fn invalid_options_show_notices_and_the_lab_still_opens() {
    let page = Page::open("#/embed/lab/raft?seed=1&ui=huge&speed=never");
    page.wait_for_text("“ui” must be one of");
    page.wait_for_text("“speed” must be a number");
    page.click("Step");
}

#[test]
fn corrupted_url_opens_the_lab_with_a_notice() {
    let page = Page::open("#/lab/raft?seed=7&z=AAAA&colour=red");
    page.wait_for_text("damaged");
    page.wait_for_text("no “colour”");
    page.click("Step");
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
    assert!(bytes <= 9_000, "{bytes} bytes");
}

/// Maximum number of bytes that a frame may transfer before it shows its placeholder image.
const FIRST_PAINT_MAX_BYTES: f64 = 25_000.0;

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
