//! The `<fault-line>` element in a host page, as used by frameworks, editors and learners.

use browser::{Page, StoragePolicy};
use serde_json::json;
use std::io::{Read, Write};
use std::net::TcpListener;
use std::thread;

/// Opens a host page on its own origin. Scripts in the host page can access the `<fault-line>` element as `lab`.
fn open_host_page(element: &str) -> Page {
    let html = format!(
        "<!doctype html><title>host</title><link rel=\"icon\" href=\"data:,\">\
         <script type=\"module\" src=\"{}embed.js\"></script>\
         <button>Before</button>{element}<button>After</button><div id=\"elsewhere\"></div>\
         <script>window.lab = document.querySelector('fault-line');</script>",
        browser::base_url()
    );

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

    let page = Page::blank_in(browser::Browser::Chromium, StoragePolicy::Allowed);
    page.goto_url(&url);
    page.wait_until(
        "the element",
        "!!customElements.get('fault-line') && !!lab.querySelector('iframe')",
    );
    page
}

/// Returns the value of a promise, or its error message.
fn await_promise(page: &Page, promise: &str) -> String {
    let given = page.eval_async(&format!(
        "Promise.resolve({promise}).then(done, (error) => done(error.message));"
    ));
    given.as_str().map_or_else(|| given.to_string(), str::to_owned)
}

/// Returns the run's first action, in link syntax.
fn first_action(page: &Page) -> String {
    let state = await_promise(page, "lab.getState()");
    let (_, acts) = state.split_once("&f=").unwrap_or_default();
    acts.split(['~', '&']).next().unwrap_or_default().to_owned()
}

#[test]
fn assigning_properties_sets_attributes_without_overwriting_methods() {
    let page = open_host_page("<fault-line lab=\"bully\" run=\"seed=1\" id=\"2\"></fault-line>");
    page.eval("Object.assign(lab, { play: true, step: 9, lock: false, panels: ['stage', 'log'] })");
    assert_eq!(
        page.eval("['play', 'step', 'lock', 'panels'].map((name) => lab.getAttribute(name))"),
        json!(["", "9", null, "stage,log"])
    );
    assert_eq!(await_promise(&page, "lab.pause().then(({ type }) => type)"), "done");
    assert_eq!(await_promise(&page, "lab.step().then(({ type }) => type)"), "done");

    // The element's id (2) equals the id of a request. The element must still distinguish replies from events.
    page.eval("(window.heard = 0, lab.addEventListener('faultline-event', () => heard += 1))");
    assert_eq!(
        await_promise(
            &page,
            "lab.subscribe(['event']).then(() => lab.seek({ t: 3000 })).then(({ type }) => type)"
        ),
        "done"
    );

    page.wait_until("what it tells by itself", "heard > 5");
}

#[test]
fn moving_or_reconfiguring_the_element_preserves_the_run() {
    let page = open_host_page("<fault-line lab=\"bully\" run=\"seed=1\"></fault-line>");
    assert_eq!(await_promise(&page, "lab.inject('crash n1').then(({ type }) => type)"), "done");
    page.eval("lab.actions = 'cut'");
    page.wait_until("the option", "lab.querySelector('iframe').src.includes('actions=cut')");
    assert!(first_action(&page).starts_with("k1@"));
    assert!(await_promise(&page, "lab.inject('crash n2')").contains("switched off"));

    // The element saves the run's state once a second.
    page.eval("addEventListener('message', ({ data }) => { if (data.type === 'state') window.kept = data.state; })");
    assert_eq!(await_promise(&page, "lab.inject('cut n2 n3').then(({ type }) => type)"), "done");
    page.wait_until("the run is kept", "window.kept?.includes('x23')");
    page.eval("document.querySelector('#elsewhere').append(lab)");
    let state = await_promise(&page, "lab.getState()");
    assert!(state.contains("k1@") && state.contains("x23@"), "{state}");

    page.eval("lab.run = 'seed=2'");
    page.wait_until("another run", "lab.querySelector('iframe').src.includes('seed=2')");
    assert!(!first_action(&page).starts_with("k1@"));
}

#[test]
fn removing_the_element_during_a_download_logs_no_error() {
    // Below the fold, the frame downloads nothing yet.
    let page =
        open_host_page("<fault-line lab=\"bully\" style=\"margin-top: 200vh\"></fault-line>");
    page.wait_until("the frame's own origin", "!lab.querySelector('iframe').contentDocument");
    page.eval_in_frame(
        "void (globalThis.requested = new Promise((done) => {
            const realFetch = fetch;
            globalThis.fetch = (url, ...rest) => {
                if (!String(url).endsWith('/bully.wasm')) return realFetch(url, ...rest);
                // The download lasts until the browser cancels it. The program waits for it by the time it draws.
                const look = () => document.querySelector('.later') ? done() : setTimeout(look, 20);
                look();
                return new Promise((_, reject) => addEventListener('pagehide', () => reject(new TypeError('cancelled'))));
            };
        }))",
    );
    page.eval("lab.scrollIntoView()");
    page.eval_in_frame("requested");

    page.eval("lab.remove()");
    page.wait_for_next_frame();
    assert_eq!(page.console_errors(), [""; 0]);
}

#[test]
fn theme_height_and_title_change_without_recreating_the_iframe() {
    let page =
        open_host_page("<fault-line lab=\"bully\" run=\"seed=1\" theme=\"light\"></fault-line>");
    await_promise(&page, "lab.getState()");
    page.eval("(window.frame = lab.querySelector('iframe'), Object.assign(lab, { theme: 'dark', height: 444, title: 'Mine' }))");
    page.wait_until("height and title", "frame.clientHeight === 444 && frame.title === 'Mine'");
    await_promise(&page, "lab.getState()");
    assert_eq!(page.eval_in_frame("document.documentElement.dataset.theme"), "dark");

    page.eval("(lab.height = null, 0)");
    page.wait_until("the lab's own height", "frame.clientHeight !== 444");
    assert_eq!(page.eval("frame === lab.querySelector('iframe')"), true);
}

#[test]
fn iframe_releases_focus_on_escape_and_allows_clipboard_writes() {
    let page = open_host_page("<fault-line lab=\"bully\" run=\"seed=1\" ui=\"min\"></fault-line>");
    await_promise(&page, "lab.focusLab()");
    page.eval("(window.left = 0, lab.addEventListener('faultline-focusExit', () => left += 1))");

    // The first Escape moves from the stage to the playback controls, and the second leaves the frame.
    page.press_key("Escape");
    page.press_key("Escape");
    page.wait_until("the lab lets go", "left === 1 && document.activeElement.tagName === 'SPAN'");
    page.press_key("Tab");
    assert_eq!(page.eval("document.activeElement.textContent"), "After");
    assert_eq!(page.eval("lab.querySelector('iframe').allow"), "clipboard-write");
}

#[test]
fn focused_lab_forwards_slide_navigation_keys_to_the_host() {
    let page =
        open_host_page("<fault-line lab=\"bully\" run=\"seed=1\" keys=\"forward\"></fault-line>");
    // Record the messages that reveal.js would receive.
    page.eval("(window.heard = [], addEventListener('message', ({ data }) => typeof data === 'string' && heard.push(JSON.parse(data).method)))");
    for key in ["PageDown", "PageUp", "."] {
        await_promise(&page, "lab.focusLab()");
        page.press_key(key);
        // A key that changes the slide also returns the focus, so that the host receives the next key.
        let has_focus = "(document.activeElement.tagName === 'IFRAME')";
        page.wait_until("the focus", &format!("{has_focus} === {}", key == "."));
    }

    page.wait_until("the slides turn", "heard.join() === 'next,prev,togglePause'");
}
