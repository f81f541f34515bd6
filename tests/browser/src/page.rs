//! A browser page, with methods for user input and for inspecting the result.

use crate::controls::{self, Control, ElementHandle};
use crate::driver::{Browser, StoragePolicy, WEBSITE_HOST};
use crate::pool::{BrowserInstance, SessionCommand};
use crate::{base_url, keys, repo_root};
use fantoccini::Client;
use fantoccini::actions::{
    InputSource, MOUSE_BUTTON_LEFT, MouseActions, PointerAction, TouchActions,
};
use fantoccini::elements::{Element, ElementRef};
use fantoccini::error::CmdError;
use fantoccini::wd::WindowHandle;
use serde_json::{Value, json};
use std::cell::{Cell, RefCell};
use std::fs;
use std::path::Path;
use std::sync::Arc;
use std::thread;
use std::time::{Duration, Instant};

/// Default timeout when waiting for a control or a condition.
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(45);

/// An expression that is true when the page is not loading any code.
const IS_SETTLED_JS: &str =
    "!document.querySelector('#loading, .later[role=status], [aria-busy=true]')";

/// An expression that keeps the page from saving an offline copy.
const NO_OFFLINE_COPY_JS: &str =
    "void (navigator.serviceWorker && (navigator.serviceWorker.register = () => Promise.reject()))";

/// A page in a browser that no other test uses at the same time.
///
/// Dropping the page fails an otherwise passing test if the console has errors and [`Page::console_errors`] was never
/// called. If the test has already failed, dropping the page saves a screenshot.
pub struct Page {
    /// The WebDriver client of `instance`.
    client: Client,
    instance: Arc<BrowserInstance>,
    timeout: Cell<Duration>,
    logged_errors: RefCell<Vec<String>>,
    errors_were_checked: Cell<bool>,
    browser: Browser,
    /// Whether the mouse's left button is down.
    is_mouse_down: Cell<bool>,
    /// The name under which [`Page::goto`] reaches the server.
    host: &'static str,
}

/// Startup and navigation.
impl Page {
    /// Opens a route (`"#/lab/raft"`; `""` is the catalogue) in a new browser and waits until it has loaded.
    pub fn open(route: &str) -> Self {
        let page = Self::blank();
        page.goto(route);
        page
    }

    /// Like [`Page::open`], under a name that is not this computer's. The page then has links for learners and QR codes,
    /// but is no secure context.
    pub fn open_on_website(route: &str) -> Self {
        let mut page = Self::blank();
        page.host = WEBSITE_HOST;
        page.goto(route);
        page
    }

    /// Returns an empty page, for tests that first call [`Page::set_viewport_size`], [`Page::set_color_scheme`] or [`Page::send_cdp_command`].
    pub fn blank() -> Self {
        Self::blank_in(Browser::Chromium, StoragePolicy::Allowed)
    }

    /// Like [`Page::blank`], with a choice of browser and storage policy.
    pub fn blank_in(browser: Browser, storage: StoragePolicy) -> Self {
        let instance = BrowserInstance::acquire(browser, storage);
        let page = Self {
            client: instance.client.clone(),
            instance,
            timeout: Cell::new(DEFAULT_TIMEOUT),
            logged_errors: RefCell::default(),
            errors_were_checked: Cell::new(false),
            browser,
            is_mouse_down: Cell::new(false),
            host: "127.0.0.1",
        };

        page.set_timeout(DEFAULT_TIMEOUT);
        page
    }

    /// Navigates to a route and waits until it has loaded. Unlike with [`Page::goto_url`], the page saves no offline
    /// copy, which would download the whole site during every long test.
    pub fn goto(&self, route: &str) {
        // On a busy machine, the copy begins before a script can be run from outside. Only Chromium runs one earlier.
        let early_script = self.browser.is_chromium().then(|| {
            let script = json!({ "source": NO_OFFLINE_COPY_JS });
            self.send_cdp_command("Page.addScriptToEvaluateOnNewDocument", script)
        });
        self.goto_url(&format!("{}{route}", base_url().replace("127.0.0.1", self.host)));
        if let Some(id) = early_script {
            self.send_cdp_command("Page.removeScriptToEvaluateOnNewDocument", id);
        }

        self.eval(NO_OFFLINE_COPY_JS);
        self.wait_until_settled();
    }

    /// Navigates to any URL, without waiting for the application to load.
    pub fn goto_url(&self, url: &str) {
        self.run_or_panic(self.client.goto(url));
    }

    /// Reloads the page.
    pub fn reload(&self) {
        self.run_or_panic(self.client.refresh());
        self.wait_until_settled();
    }

    /// Presses the browser's back button.
    pub fn back(&self) {
        self.run_or_panic(self.client.back());
    }

    /// Switches to a new, empty tab of the same browser. Returns the previous one.
    pub fn open_second_tab(&self) -> WindowHandle {
        self.switch_to_tab(self.run_or_panic(self.client.new_window(true)).handle)
    }

    /// Switches to a tab, and returns the previous one.
    pub fn switch_to_tab(&self, tab: WindowHandle) -> WindowHandle {
        let previous = self.run_or_panic(self.client.window());
        self.run_or_panic(self.client.switch_to_window(tab));
        previous
    }

    /// Returns the URL's fragment, such as `#/lab/raft`.
    pub fn route(&self) -> String {
        self.eval("location.hash").as_str().unwrap_or_default().to_owned()
    }
}

/// User input. Each method returns once the page has handled the input, including any download that the input triggers.
impl Page {
    /// Waits for the control with this name, and clicks it.
    ///
    /// `"Play"` is an exact name, `"n3…"` is a prefix, and `"tab:Events"` also requires a role. This is a real
    /// mouse click at the element's centre, so it fails if the element is covered.
    pub fn click(&self, name: &str) {
        self.with_element(name, |element| {
            // A link's button only marks its place. The band beneath it takes the click.
            if self.block_on(element.attr("data-link"))?.is_none() {
                return self.block_on(element.click());
            }

            let click = MouseActions::new("mouse".into())
                .then(PointerAction::MoveToElement { element, duration: None, x: 0.0, y: 0.0 })
                .then(PointerAction::Down { button: MOUSE_BUTTON_LEFT })
                .then(PointerAction::Up { button: MOUSE_BUTTON_LEFT });
            self.block_on(self.client.perform_actions(click))
        });
        self.wait_until_settled();
    }

    /// Taps the control with this name, using touch input.
    pub fn touch_tap(&self, name: &str) {
        self.with_element(name, |element| {
            let into_view = "arguments[0].scrollIntoView({ block: 'nearest' })";
            self.execute_script(into_view, vec![json!(element)])?;
            let touch = TouchActions::new("finger".into())
                .then(PointerAction::MoveToElement { element, duration: None, x: 0.0, y: 0.0 })
                .then(PointerAction::Down { button: MOUSE_BUTTON_LEFT })
                .then(PointerAction::Pause { duration: Duration::from_millis(30) })
                .then(PointerAction::Up { button: MOUSE_BUTTON_LEFT });
            self.block_on(self.client.perform_actions(touch))
        });

        self.wait_until_settled();
    }

    /// Returns the viewport coordinates of the centre of an element. `element` is a JavaScript expression that
    /// evaluates to that element.
    pub fn centre_of(&self, element: &str) -> (f64, f64) {
        let at = self.eval(&format!(
            "(box => [box.x + box.width / 2, box.y + box.height / 2])(({element}).getBoundingClientRect())"
        ));
        (at[0].as_f64().unwrap_or_default(), at[1].as_f64().unwrap_or_default())
    }

    /// Sends one mouse event: `mousePressed`, `mouseMoved` or `mouseReleased`. The left button stays down between the
    /// press and the release.
    pub fn send_mouse_event(&self, kind: &str, (x, y): (f64, f64)) {
        self.is_mouse_down.set(match kind {
            "mousePressed" => true,
            "mouseReleased" => false,
            _ => self.is_mouse_down.get(),
        });

        let buttons = i32::from(self.is_mouse_down.get());
        let button = match (kind, buttons) {
            ("mouseMoved", 0) => "none",
            _ => "left",
        };
        let event = json!({ "type": kind, "x": x, "y": y, "button": button, "buttons": buttons, "clickCount": 1 });
        self.send_cdp_command("Input.dispatchMouseEvent", event);
        self.wait_until_settled();
    }

    /// Sends one touch event: `touchStart`, `touchMove` or `touchEnd`.
    pub fn send_touch_event(&self, kind: &str, fingers: &[(f64, f64)]) {
        let points: Vec<_> = fingers.iter().map(|(x, y)| json!({ "x": x, "y": y })).collect();
        self.send_cdp_command(
            "Input.dispatchTouchEvent",
            json!({ "type": kind, "touchPoints": points }),
        );
        self.wait_until_settled();
    }

    /// Drags files or folders from the disk onto the centre of an element, as a user does from a file manager.
    pub fn drop_files(&self, css: &str, paths: &[&Path]) {
        let element = format!("document.querySelector({})", json!(css));
        self.wait_until(css, &element);
        self.eval(&format!("{element}.scrollIntoView({{ block: 'center' }})"));

        let (x, y) = self.centre_of(&element);
        let data = json!({ "items": [], "files": paths, "dragOperationsMask": 1 });
        for kind in ["dragEnter", "dragOver", "drop"] {
            let event = json!({ "type": kind, "x": x, "y": y, "data": data });
            self.send_cdp_command("Input.dispatchDragEvent", event);
        }
    }

    /// Chooses a file from the disk in the input with this name.
    pub fn choose_file(&self, name: &str, path: &Path) {
        self.with_element(name, |input| self.block_on(input.send_keys(&path.to_string_lossy())));
    }

    /// Presses a key or chord on the focused element: `"k"`, `"Space"`, `"Shift+Tab"`. Keys have their
    /// `KeyboardEvent.key` names.
    pub fn press_key(&self, chord: &str) {
        self.run_or_panic(self.client.perform_actions(keys::chord_actions(chord)));
        self.wait_until_settled();
    }

    /// Types a text into the focused element.
    pub fn type_text(&self, text: &str) {
        self.run_or_panic(self.client.perform_actions(keys::typing_actions(text)));
        self.wait_until_settled();
    }

    /// Presses Tab until the control of this name has the focus; fails after 200 presses.
    pub fn tab_to(&self, name: &str) {
        let element = self.with_element(name, |element| Ok(json!(element)));
        let script = "return document.activeElement === arguments[0]";
        for _ in 0..200 {
            self.run_or_panic(self.client.perform_actions(keys::chord_actions("Tab")));
            // Re-rendering replaces a control's element. If the original element is gone, compare the focused control's
            // name instead.
            let has_focus = match self.execute_script(script, vec![element.clone()]) {
                Ok(answer) => answer == true,
                Err(_) => self
                    .focused_control()
                    .is_some_and(|control| controls::matches_pattern(&control, name)),
            };

            if has_focus {
                return self.wait_until_settled();
            }
        }

        panic!("200 presses of Tab do not lead to \"{name}\"");
    }

    /// Sets the value of a field, slider or select element, as if the user had entered it.
    pub fn set_value(&self, name: &str, value: &str) {
        let script = "const [element, value] = arguments;
            const prototype = Object.getPrototypeOf(element);
            Object.getOwnPropertyDescriptor(prototype, 'value').set.call(element, value);
            element.dispatchEvent(new Event('input', { bubbles: true }));
            element.dispatchEvent(new Event('change', { bubbles: true }));";
        self.with_element(name, |element| {
            self.execute_script(script, vec![json!(element), json!(value)])
        });
        self.wait_until_settled();
    }

    /// Calls `act` on the control with this name. Retries if the element was re-rendered in the meantime.
    fn with_element<T>(&self, name: &str, act: impl Fn(Element) -> Result<T, CmdError>) -> T {
        let deadline = Instant::now() + self.timeout.get();
        loop {
            let control = self.wait_for_control(name);
            match self.resolve_element(&control).and_then(&act) {
                Ok(done) => return done,
                Err(error) if is_stale_element(&error) && Instant::now() < deadline => {}
                Err(error) => panic!("{control}: the browser refused: {error}"),
            }
        }
    }
}

/// Returns whether a WebDriver or DevTools error means that the element has left the page.
fn is_stale_element(error: &CmdError) -> bool {
    error.is_stale_element_reference()
        || error.is_no_such_element()
        || error.to_string().contains("No node with given id")
}

/// Inspection.
impl Page {
    /// Returns all controls, in document order.
    pub fn controls(&self) -> Vec<Control> {
        match self.browser {
            Browser::Chromium | Browser::ChromiumWithOldZoom => controls::parse_controls(
                &self.send_cdp_command("Accessibility.getFullAXTree", json!({})),
            ),
            Browser::Firefox | Browser::WebKit => self.computed_controls(),
        }
    }

    /// Lists the controls with their computed roles and names, for browsers that do not expose an accessibility tree.
    fn computed_controls(&self) -> Vec<Control> {
        let found = loop {
            // An element that is removed during the listing causes an error, so retry.
            match self
                .execute_script(&format!("return ({});", controls::OPERABLE_ELEMENTS_JS), vec![])
            {
                Err(error) if is_stale_element(&error) => {}
                found => {
                    break found.unwrap_or_else(|error| panic!("the browser refused: {error}"));
                }
            }
        };

        let found = found.as_array().into_iter().flatten();
        let control = |entry: &Value| {
            let element = entry["element"].as_object()?.values().next()?.as_str()?.to_owned();
            // Skip an element that has been removed since it was listed.
            let computed = |what: &str| {
                let path = format!("element/{element}/computed{what}");
                let asked = self
                    .block_on(self.client.issue_cmd(SessionCommand { path, body: None }))
                    .ok()?;
                Some(asked.as_str()?.to_owned())
            };

            Some(Control {
                role: computed("role")?,
                name: computed("label")?,
                focused: entry["focused"] == true,
                disabled: entry["disabled"] == true,
                checked: entry["on"].as_bool(),
                handle: ElementHandle::WebDriverReference(element),
            })
        };

        found.filter_map(control).collect()
    }

    /// Waits for the control with this name (see [`Page::click`]) and returns it. Panics unless exactly one control
    /// matches.
    pub fn wait_for_control(&self, name: &str) -> Control {
        let deadline = Instant::now() + self.timeout.get();
        loop {
            let controls = self.controls();
            let mut found =
                controls.iter().filter(|control| controls::matches_pattern(control, name));
            match (found.next(), found.next()) {
                (Some(control), None) => return control.clone(),
                // The dock may suggest what a verb of the selection does.
                (Some(one), Some(other)) if one.name == other.name && self.has_verb(&one.name) => {
                    return one.clone();
                }
                (Some(one), Some(other)) => {
                    panic!("\"{name}\" is the name of both {one} and {other}")
                }
                (None, _) if Instant::now() < deadline => self.wait_for_next_frame(),
                (None, _) => {
                    let there: Vec<_> = controls.iter().map(Control::to_string).collect();
                    panic!("no control is called \"{name}\"; there are:\n  {}", there.join("\n  "));
                }
            }
        }
    }

    /// Returns whether a control with this name exists now.
    pub fn has_control(&self, name: &str) -> bool {
        self.controls().iter().any(|control| controls::matches_pattern(control, name))
    }

    /// Returns the control that has the keyboard focus.
    pub fn focused_control(&self) -> Option<Control> {
        self.controls().into_iter().find(|control| control.focused)
    }

    /// Returns the visible text of the whole page.
    pub fn text(&self) -> String {
        self.eval("document.body.innerText").as_str().unwrap_or_default().to_owned()
    }

    /// Returns the visible text of the first element that matches a CSS selector.
    pub fn text_of(&self, css: &str) -> String {
        let text = self.eval(&format!("document.querySelector({}).innerText", json!(css)));
        text.as_str().unwrap_or_default().to_owned()
    }

    /// Returns the console errors so far, including failed loads and policy violations. The caller must check them:
    /// after this call, console errors no longer fail the test.
    pub fn console_errors(&self) -> Vec<String> {
        self.errors_were_checked.set(true);
        self.read_console().expect("the console log is readable");
        self.logged_errors.borrow().clone()
    }

    /// Saves a screenshot of the viewport.
    pub fn screenshot(&self, path: impl AsRef<Path>) {
        let picture = self.run_or_panic(self.client.screenshot());
        fs::write(path.as_ref(), picture)
            .unwrap_or_else(|error| panic!("{}: {error}", path.as_ref().display()));
    }
}

/// Waiting for conditions, with a timeout.
impl Page {
    /// Waits until a JavaScript expression is true. Polls every 20 ms rather than every frame, because a hidden page
    /// has no frames. `description` names the condition in the failure message.
    pub fn wait_until(&self, description: &str, expression: &str) {
        let script = format!(
            "const [timeout, done] = arguments;
             const end = performance.now() + timeout;
             let failed = null;
             const look = () => {{
               try {{ failed = null; if ({expression}) return done(true); }} catch (error) {{ failed = String(error); }}
               if (performance.now() > end) return done(failed ?? false);
               setTimeout(look, 20);
             }};
             look();"
        );

        let timeout = self.timeout.get();
        let result = self.run_or_panic(
            self.client.execute_async(&script, vec![json!(timeout.as_millis() as u64)]),
        );
        if result != json!(true) {
            let console = self.read_console().map(|()| self.logged_errors.borrow().join("\n  "));
            panic!(
                "timed out after {timeout:?} waiting for {description}: `{expression}` is {result}\nconsole: {}\ntext: {}",
                console.unwrap_or_default(),
                self.text()
            );
        }
    }

    /// Waits until the page shows this text anywhere.
    pub fn wait_for_text(&self, text: &str) {
        self.wait_until(
            &format!("the text \"{text}\""),
            &format!("document.body.innerText.includes({})", json!(text)),
        );
    }

    /// Waits until the page has handled the input and loaded the code that it needs. Every input method ends with this
    /// wait.
    pub(crate) fn wait_until_settled(&self) {
        // After a slow render, Yew leaves the next messages to a timer, which Chromium holds back until the frame after
        // an input. Timers fire in order, so this one fires after Yew's. The script fails if the input leaves the
        // document, and then there is no timer to wait for.
        let timer = "const [done] = arguments; setTimeout(() => done(), 0);";
        let _ = self.block_on(self.client.execute_async(timer, vec![]));

        self.wait_until("the program, or a part of it", IS_SETTLED_JS);
    }

    /// Starts measuring the CPU time of the page's thread.
    pub fn enable_cpu_metrics(&self) {
        self.send_cdp_command("Performance.enable", json!({ "timeDomain": "threadTicks" }));
    }

    /// Returns a value from `Performance.getMetrics`, such as `TaskDuration` in seconds.
    pub fn performance_metric(&self, name: &str) -> f64 {
        let metrics = self.send_cdp_command("Performance.getMetrics", json!({}));
        let all = metrics["metrics"].as_array().expect("a list of metrics");
        let found = all.iter().find(|metric| metric["name"] == name);
        found.and_then(|metric| metric["value"].as_f64()).expect("a metric of this name")
    }

    /// Sets the timeout of this page's waits. The driver waits longer, so that a wait can say what it has waited for.
    pub fn set_timeout(&self, timeout: Duration) {
        self.timeout.set(timeout);
        let timeouts = json!({ "script": timeout.as_millis() as u64 + 20_000 });
        self.run_or_panic(self.client.issue_cmd(SessionCommand::new("timeouts", timeouts)));
    }

    /// Waits until the next frame has been painted.
    pub fn wait_for_next_frame(&self) {
        let script =
            "const [done] = arguments; requestAnimationFrame(() => setTimeout(() => done()));";
        self.run_or_panic(self.client.execute_async(script, vec![]));
    }
}

/// Browser settings and direct script access.
impl Page {
    /// Evaluates a JavaScript expression in the page.
    pub fn eval(&self, expression: &str) -> Value {
        let value = self.execute_script(&format!("return ({expression});"), vec![]);
        value.unwrap_or_else(|error| panic!("the browser refused `{expression}`: {error}"))
    }

    fn execute_script(&self, script: &str, arguments: Vec<Value>) -> Result<Value, CmdError> {
        self.block_on(self.client.execute(script, arguments))
    }

    /// Evaluates a JavaScript expression in the page's first iframe, even if that iframe has a different origin.
    pub fn eval_in_frame(&self, expression: &str) -> Value {
        self.run_or_panic(self.client.enter_frame(0));
        let value = self.eval(expression);
        self.run_or_panic(self.client.enter_parent_frame());
        value
    }

    /// Runs a script, and returns the value that it passes to `done`.
    pub fn eval_async(&self, script: &str) -> Value {
        let script = format!("const [done] = arguments; {script}");
        self.run_or_panic(self.client.execute_async(&script, vec![]))
    }

    /// Sets the viewport size in CSS pixels. A width below 600 emulates a phone, with touch input and a mobile
    /// viewport.
    pub fn set_viewport_size(&self, width: u32, height: u32) {
        let phone = width < 600;
        let metrics =
            json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": phone });
        self.send_cdp_command("Emulation.setDeviceMetricsOverride", metrics);
        self.send_cdp_command("Emulation.setTouchEmulationEnabled", json!({ "enabled": phone }));
    }

    /// Emulates the system's colour scheme: `light` or `dark`.
    pub fn set_color_scheme(&self, theme: &str) {
        self.emulate_media("prefers-color-scheme", theme);
    }

    /// Emulates a media feature: `emulate_media("prefers-reduced-motion", "reduce")`. Each call replaces the previous one.
    pub fn emulate_media(&self, feature: &str, value: &str) {
        let features = json!({ "features": [{ "name": feature, "value": value }] });
        self.send_cdp_command("Emulation.setEmulatedMedia", features);
    }

    /// Slows the CPU down by this factor.
    pub fn throttle_cpu(&self, factor: f64) {
        self.send_cdp_command("Emulation.setCPUThrottlingRate", json!({ "rate": factor }));
    }

    /// Sends a Chrome DevTools Protocol command. Works only in Chromium.
    pub fn send_cdp_command(&self, command: &str, params: Value) -> Value {
        self.try_send_cdp_command(command, params)
            .unwrap_or_else(|error| panic!("{command}: {error}"))
    }

    fn try_send_cdp_command(&self, command: &str, params: Value) -> Result<Value, CmdError> {
        self.block_on(self.instance.send_cdp_command(command, params))
    }

    /// Returns the WebDriver element of a control. The accessibility tree identifies elements by node id, but WebDriver
    /// needs a reference returned by a script, so the element is passed through a global variable.
    fn resolve_element(&self, control: &Control) -> Result<Element, CmdError> {
        let element = |reference: String| {
            Element::from_element_id(self.client.clone(), ElementRef::from(reference))
        };
        let number = match &control.handle {
            ElementHandle::BackendNodeId(number) => number,
            ElementHandle::WebDriverReference(reference) => return Ok(element(reference.clone())),
        };
        let object =
            self.try_send_cdp_command("DOM.resolveNode", json!({ "backendNodeId": number }))?;
        let keep = "function () { globalThis.controlOfTest = this; }";
        let params =
            json!({ "objectId": object["object"]["objectId"], "functionDeclaration": keep });

        self.try_send_cdp_command("Runtime.callFunctionOn", params)?;
        let kept = self.execute_script("return globalThis.controlOfTest", vec![])?;
        let reference = kept.as_object().and_then(|kept| kept.values().next()?.as_str());
        Ok(element(reference.unwrap_or_else(|| panic!("{control} is not an element")).to_owned()))
    }

    /// Collects the console errors logged since the last read.
    fn read_console(&self) -> Result<(), CmdError> {
        if !self.browser.is_chromium() {
            self.logged_errors.borrow_mut().extend(self.instance.driver.take_console_errors());
            return Ok(());
        }

        let entries = self.block_on(self.instance.take_console_log())?;
        let errors =
            entries.as_array().into_iter().flatten().filter(|entry| entry["level"] == "SEVERE");
        let messages = errors.map(|entry| entry["message"].as_str().unwrap_or_default().to_owned());
        self.logged_errors.borrow_mut().extend(messages);
        Ok(())
    }

    fn block_on<T>(&self, command: impl Future<Output = T>) -> T {
        self.instance.runtime.block_on(command)
    }

    fn run_or_panic<T>(&self, command: impl Future<Output = Result<T, CmdError>>) -> T {
        self.block_on(command).unwrap_or_else(|error| panic!("the browser refused: {error}"))
    }

    /// Saves a screenshot and prints the console errors of a failed test.
    fn save_failure_artifacts(&self) {
        let folder = repo_root().join("target/browser");
        let name = thread::current().name().unwrap_or("test").replace("::", "-");
        let file = folder.join(name).with_extension("png");
        let picture = self.block_on(self.client.screenshot());
        if let Ok(picture) = picture
            && fs::create_dir_all(&folder).and_then(|()| fs::write(&file, picture)).is_ok()
        {
            eprintln!("what the page looked like: {}", file.display());
        }

        if self.read_console().is_ok() {
            eprintln!("its console's errors: {:#?}", self.logged_errors.borrow());
        }
    }
}

impl Drop for Page {
    fn drop(&mut self) {
        if thread::panicking() {
            self.save_failure_artifacts();
        }

        let console = self.read_console();
        self.instance.release(console.is_ok() && !thread::panicking());
        if !thread::panicking() {
            console.expect("the console log is readable");
            let errors = self.logged_errors.borrow();
            assert!(
                self.errors_were_checked.get() || errors.is_empty(),
                "the console has errors: {errors:#?}"
            );
        }
    }
}
