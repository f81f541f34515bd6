//! Names and descriptions of links and messages.

use faultline_kit::Lab;
use faultline_sim::language::{fill, translate};
use faultline_sim::view::{DeliveryOutcome, Envelope, Flight};
use faultline_sim::{LinkSettings, NodeId, Scene, msg, tr};

use super::scene::SceneExt;

/// Returns a link's accessible name: "Link n1 to n2, cut from n1 to n2".
pub fn link_name(scene: &Scene, a: NodeId, b: NodeId) -> String {
    describe_link(&Lab::EMPTY, scene, a, b)
}

/// Like [`link_name`], with the lab's display names: "Link Gateway to Database, open".
pub fn describe_link(lab: &Lab, scene: &Scene, a: NodeId, b: NodeId) -> String {
    let name = |id| lab.node_name(id);
    let state = match (scene.is_cut(a, b), scene.is_cut(b, a)) {
        (false, false) => tr!("state of a link" => "open").to_string(),
        (true, true) => tr!("cut both ways").to_string(),
        (true, false) => tr!("cut from {from} to {to}", from = name(a), to = name(b)),
        (false, true) => tr!("cut from {from} to {to}", from = name(b), to = name(a)),
    };

    let altered = scene
        .links
        .iter()
        .filter(|link| (link.from, link.to) == (a, b) || (link.from, link.to) == (b, a));
    let settings: Vec<String> = altered
        .filter_map(|link| {
            let settings = crate::explain::narrate::describe_link_settings(link.settings.as_ref()?);
            Some(tr!("{from} to {to}: {settings}", from = name(link.from), to = name(link.to)))
        })
        .collect();

    let state = [vec![state], settings].concat().join(", ");
    tr!("Link {from} to {to}, {state}", from = name(a), to = name(b))
}

/// Lists the link settings that differ from `usual`: `40ms, loss 30 %`. The result is empty if no setting differs.
pub fn link_differences(settings: &LinkSettings, usual: &LinkSettings) -> String {
    let mut parts = Vec::new();
    if settings.latency != usual.latency {
        parts.push(settings.latency.to_string());
    }

    for (template, share, usual) in [
        (msg!("loss {share}"), settings.loss, usual.loss),
        (msg!("twice {share}"), settings.duplication, usual.duplication),
        (msg!("damage {share}"), settings.corruption, usual.corruption),
    ] {
        if share != usual {
            parts.push(fill(translate(template), &|_| Some(share.to_string())));
        }
    }
    parts.join(", ")
}

/// Returns a message's accessible name: "Message 17, RequestVote from n1 to n3, in flight".
pub fn flight_name(flight: &Flight) -> String {
    let message = &flight.message;
    let fate = match flight.fate {
        // Do not reveal a loss while the message is still in flight.
        DeliveryOutcome::Travelling
        | DeliveryOutcome::Lost
        | DeliveryOutcome::Cut
        | DeliveryOutcome::Overflow => tr!("state of a message" => "in flight"),
        DeliveryOutcome::Waiting => tr!("state of a message" => "waiting at a paused node"),
        DeliveryOutcome::Dropped => tr!("state of a message" => "dropped"),
        DeliveryOutcome::Corrupted => tr!("state of a message" => "damaged"),
    };

    let number = message.id.0;
    let kind = format_kind(message).replace(message.kind, &super::kind_name(message.kind));
    tr!(
        "Message {number}, {kind} from {from} to {to}, {fate}",
        from = message.from,
        to = message.to
    )
}

/// Returns a message's kind and, if it is split, its part number: `InstallSnapshot 4/7`.
pub fn format_kind(message: &Envelope) -> String {
    match message.part {
        None => message.kind.to_string(),
        Some((part, of)) => format!("{} {part}/{of}", message.kind),
    }
}

/// Abbreviates a message kind to two or three letters: `RV` for `RequestVote`, `CRQ` and `CRP` for `ClientRequest` and
/// `ClientReply`, `ACQ` and `ATD` for `Acquire` and `Accepted`, `PIN` and `PRQ` for `PING` and `PING-REQ`.
pub fn initials(kind: &str) -> String {
    let first = |word: &str| word.chars().next();
    if let Some((start, end)) = kind.split_once('-') {
        return [first(start), first(end), end.chars().last()].into_iter().flatten().collect();
    }

    let is_uppercase = !kind.contains(|letter: char| letter.is_ascii_lowercase());
    let capitals: String = kind.chars().filter(char::is_ascii_uppercase).take(3).collect();
    if !is_uppercase && capitals.len() >= 2 {
        return match capitals.len() {
            2 if kind.ends_with("Request") => capitals + "Q",
            2 if kind.ends_with("Reply") => capitals + "P",
            _ => capitals,
        };
    }

    let short: String = match kind.strip_suffix("ed").or(kind.strip_suffix("ED")) {
        // Distinguish a past participle from its verb, such as `Stored` from `Store`.
        Some(stem) => [first(stem), stem.chars().last(), Some('d')].into_iter().flatten().collect(),
        None => kind.chars().take(if kind.len() > 3 { 3 } else { 2 }).collect(),
    };
    short.to_ascii_uppercase()
}
