//! Keyboard navigation on the stage and keyboard actions on the selection, shared by all pages with a stage.

use faultline_controller::hands::{VerbKind, verbs};
use faultline_controller::{Message, is_split};
use faultline_diagrams::{Ring, Seat};
use faultline_kit::Lab;
use faultline_play::Session;
use faultline_play::explain::names::words::{SceneExt, describe_link, describe_node};
use faultline_sim::stage::StagedRequest;
use faultline_sim::{Condition, Input, NodeId, Scene, msg, tr};

use super::browser;
use super::state::{Msg, Selection, SelectionMsg};

/// Returns the inputs of the selection's verb of this kind, or else what to select.
pub fn inputs_for_key(
    session: &Session,
    scene: &Scene,
    selection: Selection,
    kind: VerbKind,
) -> Result<Vec<Input>, &'static str> {
    if let Some(verb) = verbs(session, scene, selection).into_iter().find(|it| it.kind == kind) {
        return Ok(verb.inputs);
    }

    let are_all_down = scene.nodes.iter().all(|node| node.condition == Condition::Down);
    match (kind, scene.nodes.first()) {
        (VerbKind::Kill, Some(first)) if are_all_down => Ok(vec![Input::Restart(first.id)]),
        (VerbKind::Kill, _) => Err(tr!("select the node to kill first")),
        // The refusal says that the node is down.
        (VerbKind::Pause, _) if let Some(node) = selection.node() => Ok(vec![Input::Pause(node)]),
        (VerbKind::Pause, _) => Err(tr!("select the node to pause first")),
        (VerbKind::Cut, _) => Err(tr!("select the link to cut first (L cycles through them)")),
        _ => Err(tr!("select the message to drop first (M cycles through them)")),
    }
}

/// Returns the node to send a command to. Fails if no node is selected or the lab has no commands.
pub fn command_target(selection: Selection, lab: &Lab) -> Result<NodeId, &'static str> {
    let node = selection.node().ok_or(tr!("first select the node to send the request to"))?;
    if lab.commands.is_empty() {
        return Err(tr!("the nodes of this lab accept no requests"));
    }
    Ok(node)
}

/// Returns the selected node, or the first end of the selected link.
pub fn anchor_node(selection: Selection) -> Option<NodeId> {
    match selection {
        Selection::Node(node) | Selection::Link(node, _) => Some(node),
        _ => None,
    }
}

// ---- moving the selection ----

/// Returns the next link of the selected node. If a link is selected, cycles through the links of `around`, the most
/// recently selected node. A crack comes last.
pub fn next_link(
    scene: &Scene,
    ring: &Ring,
    selection: Selection,
    around: Option<NodeId>,
) -> Option<Selection> {
    let of_node = match selection {
        Selection::Node(node) => Some(node),
        Selection::Link(a, b) => around.filter(|node| [a, b].contains(node)).or(Some(a)),
        _ => None,
    };
    let links = ring.ties.iter().filter(|tie| of_node.is_none_or(|n| tie.a == n || tie.b == n));
    let crack = is_split(scene).then_some(Selection::Crack);
    next_after(links.map(|tie| Selection::Link(tie.a, tie.b)).chain(crack), selection)
}

/// Returns the next message in flight. After the last message come the requests held by servers.
pub fn next_message(scene: &Scene, selection: Selection) -> Option<Selection> {
    let ids = scene.messages.iter().map(|flight| Selection::Message(flight.message.id));
    let requests = scene.drawn_requests().into_iter().map(|(it, _)| Selection::Request(it));
    next_after(ids.chain(requests), selection)
}

/// Returns the item that follows `selection` in `all`. Returns the first item if `selection` is the last item or is not
/// in the list.
fn next_after(all: impl Iterator<Item = Selection>, selection: Selection) -> Option<Selection> {
    let all: Vec<Selection> = all.collect();
    let next = all.iter().position(|&one| one == selection).map_or(0, |here| here + 1);
    all.get(next).or(all.first()).copied()
}

/// Returns the node nearest to the selection in the direction `(x, y)`. Returns the first node if no node or link is
/// selected.
pub fn nearest_node(ring: &Ring, selection: Selection, (x, y): (f64, f64)) -> Option<Selection> {
    let Some(from) = anchor_node(selection) else {
        return ring.seats.first().map(|seat| Selection::Node(seat.id));
    };

    let at = ring.at(from);
    let cost = |seat: &Seat| {
        let (dx, dy) = (seat.at.x - at.x, seat.at.y - at.y);
        let along = dx * x + dy * y;
        let aside = (dx * y - dy * x).abs();
        (along > 8.0).then_some(along + 2.0 * aside)
    };

    let best = ring.seats.iter().filter_map(|seat| Some((cost(seat)?, seat.id)));
    best.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, id)| Selection::Node(id))
}

/// Returns the node with this 1-based number. Clients come after the servers.
pub fn node_by_number(scene: &Scene, number: u8) -> Option<Selection> {
    scene.nodes.get(usize::from(number) - 1).map(|node| Selection::Node(node.id))
}

/// Returns the node, the crack or the link whose button has the focus.
pub fn focused_part() -> Option<Selection> {
    let button = browser::focused_element()?;
    if let Some(node) = button.get_attribute("data-node") {
        return node.parse().ok().map(Selection::Node);
    }

    if button.has_attribute("data-crack") {
        return Some(Selection::Crack);
    }

    let link = button.get_attribute("data-link")?;
    let (a, b) = link.split_once('-')?;
    Some(Selection::Link(a.parse().ok()?, b.parse().ok()?))
}

/// Returns the CSS selector of the selection's button on any stage.
pub fn selection_selector(selection: Selection) -> Option<String> {
    match selection {
        Selection::Node(node) => Some(format!("[data-node=\"{node}\"]")),
        Selection::Link(a, b) => {
            Some(format!(":is([data-link=\"{a}-{b}\"], [data-link=\"{b}-{a}\"])"))
        }
        Selection::Message(id) => Some(format!("[data-hit=\"{id}\"]")),
        Selection::Request(_) => Some("[data-request]".to_string()),
        Selection::Crack => Some("[data-crack]".to_string()),
        Selection::Nothing => None,
    }
}

/// Describes the selection in a sentence. Empty if nothing is selected.
pub fn describe_selection(lab: &Lab, scene: &Scene, selection: Selection) -> String {
    match selection {
        Selection::Nothing => String::new(),
        Selection::Node(id) => scene.node(id).map_or_else(String::new, |node| {
            tr!("{clause}.", clause = describe_node(lab, scene, node))
        }),
        Selection::Link(a, b) => tr!("{clause}.", clause = describe_link(lab, scene, a, b)),
        Selection::Crack => tr!("{clause}.", clause = tr!("Network split")),
        Selection::Message(id) => tr!("Message {number} is selected.", number = id.0),
        Selection::Request(StagedRequest { node, number, .. }) => {
            tr!("Request {number} at {node} is selected.", node = lab.node_in_sentence(node))
        }
    }
}

/// Error message for the partition shortcut when no node is selected.
pub const NO_NODE_FOR_GROUP_ERROR: &str = msg!("select the node to put into a group first");
pub const NO_LINK_ERROR: &str = msg!("there are no links here");
pub const NO_MESSAGE_ERROR: &str = msg!("no message is in flight");

/// Selector of the first verb of the selection, or else of the dock's first button.
pub const FIRST_ACTION_SELECTOR: &str = "[data-dock] button:not(:disabled, .done)";

/// Returns whether the focus is in the dock, where the next render may remove the focused button.
pub fn is_dock_focused() -> bool {
    browser::focus_is_in("[data-dock]")
}

/// Returns whether `msg` clears the selection while the keyboard focus is in the dock. The focus should then stay in
/// the dock, because moving it to the stage would select something again.
pub fn deselects_in_dock(msg: &Msg) -> bool {
    matches!(msg, Msg::Control(Message::Selection(SelectionMsg::Select(Selection::Nothing))))
        && browser::focus_is_in("[data-dock] :focus-visible")
}

/// Restores the focus after a clicked button was removed, so that the stage's keys work. The focus moves to the dock's first action if something is
/// selected, and otherwise to the stage.
pub fn restore_focus(selection: Selection) {
    if browser::focus_is_lost() {
        browser::focus(if selection == Selection::Nothing {
            "#region-stage"
        } else {
            FIRST_ACTION_SELECTOR
        });
    }
}

/// Moves the focus to the next (`by` = 1) or previous (`by` = -1) region.
pub fn focus_next_region(regions: &[&str], by: isize) {
    let here = regions.iter().rposition(|region| browser::focus_is_in(region));
    let count = regions.len() as isize;
    let first = if by > 0 { -1 } else { count };
    let mut at = here.map_or(first, |here| here as isize);

    // Skip hidden regions, which cannot take the focus.
    for _ in 0..count {
        at = (at + by).rem_euclid(count);
        let region = regions[at as usize];
        if browser::focus(region) && browser::focus_is_in(region) {
            return;
        }
    }
}

/// Selector of the stage's tab stop.
pub const TAB_STOP_SELECTOR: &str = ".spot[tabindex=\"0\"]";

/// Returns whether a message has the keyboard focus. The focus must be moved when that message disappears.
pub fn is_message_focused() -> bool {
    browser::focus_is_in("[data-hit]:focus-visible")
}
