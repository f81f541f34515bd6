//! Finds controls by their role and name in the accessibility tree.

use serde_json::Value;
use std::fmt;

/// An element that a user can operate.
#[derive(Clone, Debug, PartialEq)]
pub struct Control {
    /// The ARIA role: `button`, `link`, `slider`, …
    pub role: String,
    /// The accessible name, which a screen reader announces.
    pub name: String,
    /// Whether the control has the keyboard focus.
    pub focused: bool,
    /// Whether the control is disabled.
    pub disabled: bool,
    /// The state of a toggle, checkbox, tab or option: pressed, checked or selected.
    pub checked: Option<bool>,
    /// The browser's handle for the element.
    pub(crate) handle: ElementHandle,
}

/// A reference to an element from outside the page.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ElementHandle {
    /// Chromium's backend node id.
    BackendNodeId(u64),
    /// A WebDriver element reference.
    WebDriverReference(String),
}

/// A script that lists the operable elements, for browsers that do not expose their accessibility tree.
pub(crate) const OPERABLE_ELEMENTS_JS: &str = "\
    [...document.querySelectorAll('a[href], button, input, select, textarea, summary, [tabindex], [role=option]')]\
    .filter((element) => element.checkVisibility({ visibilityProperty: true }) && !element.closest('[inert], [aria-hidden=true]'))\
    .filter((element) => !document.querySelector('dialog:modal') || element.closest('dialog:modal'))\
    .map((element) => ({ element, focused: element === document.activeElement, \
      disabled: element.matches(':disabled, [aria-disabled=true]'), \
      on: element.matches('[type=checkbox], [type=radio]') ? element.checked : \
        ['pressed', 'checked', 'selected'].map((state) => element.getAttribute('aria-' + state)).filter(Boolean).map((on) => on === 'true')[0] ?? null }))";

impl fmt::Display for Control {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} \"{}\"", self.role, self.name)
    }
}

/// Returns whether a control matches a pattern.
///
/// `Play` matches that exact name, `n3…` matches a prefix, and `slider:Speed` also requires that role.
pub(crate) fn matches_pattern(control: &Control, pattern: &str) -> bool {
    let (role, name) = match pattern.split_once(':') {
        Some((role, name)) if CONTROL_ROLES.contains(&role) => (Some(role), name),
        _ => (None, pattern),
    };
    let named = match name.strip_suffix('…') {
        Some(beginning) => control.name.starts_with(beginning),
        None => control.name == name,
    };
    // A page's heading can have the focus, and often the name of a button.
    named && control.role != "heading" && role.is_none_or(|role| role == control.role)
}

/// The roles that count as controls. Any other focusable element counts too.
const CONTROL_ROLES: &[&str] = &[
    "button",
    "checkbox",
    "combobox",
    "gridcell",
    "link",
    "listbox",
    "menuitem",
    "menuitemcheckbox",
    "menuitemradio",
    "option",
    "radio",
    "searchbox",
    "slider",
    "spinbutton",
    "switch",
    "tab",
    "textbox",
    "treeitem",
];

/// Extracts the controls from a response to `Accessibility.getFullAXTree`, in document order.
pub(crate) fn parse_controls(tree: &Value) -> Vec<Control> {
    let nodes = tree["nodes"].as_array().expect("the accessibility tree has nodes");
    nodes.iter().filter_map(parse_control).collect()
}

fn parse_control(node: &Value) -> Option<Control> {
    if node["ignored"].as_bool() == Some(true) {
        return None;
    }

    let role = node["role"]["value"].as_str()?;
    let property = |name: &str| {
        let properties = node["properties"].as_array()?;
        properties
            .iter()
            .find(|property| property["name"] == name)
            .map(|property| &property["value"]["value"])
    };

    let is = |name: &str| property(name).is_some_and(|value| value == true || value == "true");
    if role == "RootWebArea" || !(is("focusable") || CONTROL_ROLES.contains(&role)) {
        return None;
    }

    let on = ["pressed", "checked", "selected"].into_iter().find_map(property);
    Some(Control {
        role: role.to_owned(),
        name: node["name"]["value"].as_str().unwrap_or_default().to_owned(),
        focused: is("focused"),
        disabled: is("disabled"),
        checked: on.map(|value| value == true || value == "true"),
        handle: ElementHandle::BackendNodeId(node["backendDOMNodeId"].as_u64()?),
    })
}
