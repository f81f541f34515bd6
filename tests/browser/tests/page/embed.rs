//! Tests of the page in a cross-origin, sandboxed iframe, with storage blocked and a strict content security policy, in
//! Chromium and Firefox.

mod host_page;
mod options;
mod protocol;

use browser::Page;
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

/// Returns the distinct verbs of the xAPI statements received.
fn xapi_verbs(page: &Page) -> Value {
    page.eval(
        "[...new Set(heard.map(({ statement }) => statement?.verb.id.split('/').at(-1)).filter(Boolean))]",
    )
}
