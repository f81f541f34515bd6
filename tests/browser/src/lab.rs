//! Helpers for operations on a lab page that take more than one click.

use std::fmt::Display;

use crate::Page;

impl Page {
    /// Opens a route in a browser that does not ask for reduced motion.
    pub fn open_with_motion(route: &str) -> Page {
        let page = Page::blank();
        page.emulate_media("prefers-reduced-motion", "no-preference");
        page.goto(route);
        page
    }

    /// Opens a menu and clicks one of its items.
    pub fn choose_menu_item(&self, menu: &str, item: &str) {
        self.click(menu);
        self.click(item);
    }

    /// Kills a node, and leaves nothing selected.
    pub fn kill(&self, node: impl Display) {
        self.act_on_node("Kill", node);
    }

    /// Restarts a node, and leaves nothing selected.
    pub fn restart(&self, node: impl Display) {
        self.act_on_node("Restart", node);
    }

    fn act_on_node(&self, verb: &str, node: impl Display) {
        self.click(&format!("n{node},…"));
        self.click(&format!("{verb} n{node}"));
        self.click("Deselect");
    }

    /// Returns whether the selection has a verb with this name.
    pub(crate) fn has_verb(&self, name: &str) -> bool {
        self.eval(&format!(
            "[...document.querySelectorAll('.verbs button')].some(it => it.ariaLabel === {name:?})"
        )) == true
    }

    /// Steps forward to the next state change.
    pub fn step_to_next_change(&self) {
        self.press_on_stage("u", "KeyU");
    }

    /// Steps forward to the next message delivery.
    pub fn step_to_next_message(&self) {
        self.press_on_stage("n", "KeyN");
    }

    /// Steps forward by a single event.
    pub fn step_to_next_event(&self) {
        self.press_on_stage(".", "Period");
    }

    /// Steps back by a single event.
    pub fn step_to_previous_event(&self) {
        self.press_on_stage(",", "Comma");
    }

    fn press_on_stage(&self, key: &str, code: &str) {
        self.wait_until("the player", "document.querySelector('.transport .step:enabled')");
        self.eval(&format!(
            "(document.activeElement.blur(), document.body.dispatchEvent(new KeyboardEvent('keydown', {{ key: '{key}', code: '{code}', bubbles: true }})))"
        ));
        self.wait_for_next_frame();
        self.wait_until_settled();
    }

    /// Sets the speed by its position on the slider.
    pub fn set_speed(&self, position: &str) {
        self.click("Speed: …");
        self.set_value("1 s on screen is", position);
        self.press_key("Escape");
    }

    /// Chooses a theme by its name in the menu.
    pub fn choose_theme(&self, name: &str) {
        self.choose_menu_item("Menu", name);
        self.press_key("Escape");
    }

    /// Opens a tab of the "Look inside" panel.
    pub fn open_tab(&self, name: &str) {
        self.wait_until("the lab", "!!document.querySelector('.look-inside')");
        if self.eval("!document.querySelector('.side')") == true {
            self.click("Look inside");
        }
        self.click(&format!("tab:{name}"));
    }

    /// Shows the message diagram to scale.
    pub fn open_diagram(&self) {
        self.open_tab("Messages");
        self.click("To scale");
    }

    /// Opens the share dialog. The window's width determines which menu has the item that opens the dialog.
    pub fn open_share(&self) {
        self.wait_for_control("Menu");
        self.choose_menu_item(
            if self.has_control("Share") { "Share" } else { "Menu" },
            "Embed, QR code, present, file",
        );
    }

    /// Returns the index of the run's current event.
    pub fn position(&self) -> u64 {
        let number =
            "Number(document.querySelector('.scrubber').ariaValueText.match(/event (\\d+)/)[1])";
        self.eval(number).as_u64().expect("the slider names an event")
    }

    /// Returns the actions on the timeline, in script syntax.
    pub fn timeline_actions(&self) -> Vec<String> {
        serde_json::from_value(self.eval(ACTIONS_JS)).expect("the values are strings")
    }

    /// Waits until the timeline has an action whose script text starts with the given prefix.
    pub fn wait_for_action(&self, prefix: &str) {
        self.wait_until(prefix, &format!("{ACTIONS_JS}.some((it) => it.startsWith({prefix:?}))"));
    }

    /// Returns the time of the first action, in milliseconds.
    pub fn first_action_ms(&self) -> f64 {
        let time = "Math.round(document.querySelector('[data-chip=\"0\"]').ariaLabel.match(/ at ([\\d.]+) s/)[1] * 1000)";
        self.eval(time).as_f64().expect("the marker names a time")
    }
}

const ACTIONS_JS: &str = "[...document.querySelectorAll('[data-actions]')].flatMap((it) => it.dataset.actions.split('\\n')).filter(Boolean)";
