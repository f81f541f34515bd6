//! Text for the elements of the stage, used in accessible names and tooltips.

use crate::labels::has_name;
use crate::narrate::capital;
use crate::script::values;
use faultline_kit::Lab;
use faultline_kit::words::format_list;

use faultline_sim::view::{DeliveryOutcome, Envelope, Flight, SceneNode};
use faultline_sim::{Broken, Condition, LinkSettings, Metric, NodeId, Scene, Span, Time};

/// Scene queries shared by several views.
pub trait SceneExt {
    /// Returns the node with this id.
    fn node(&self, id: NodeId) -> Option<&SceneNode>;
    /// Returns whether the link from `from` to `to` is cut.
    fn is_cut(&self, from: NodeId, to: NodeId) -> bool;
    /// Returns the nodes that suspect node `id` of having failed. Suspicions held by crashed nodes are excluded.
    fn suspected_by(&self, id: NodeId) -> Vec<NodeId>;
}

impl SceneExt for Scene {
    fn node(&self, id: NodeId) -> Option<&SceneNode> {
        self.nodes.iter().find(|node| node.id == id)
    }

    fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.links.iter().any(|link| link.cut && from.covers(link.from) && to.covers(link.to))
    }

    fn suspected_by(&self, id: NodeId) -> Vec<NodeId> {
        let suspects =
            |node: &&SceneNode| node.condition != Condition::Down && node.suspects.contains(&id);
        self.nodes.iter().filter(suspects).map(|node| node.id).collect()
    }
}

/// Returns each node of the latest active partition, together with the letter of the node's group. The groups are
/// derived from the links that are currently cut. A single cut link does not count as a partition.
pub fn partition_groups(scene: &Scene) -> Vec<(NodeId, char)> {
    let active = scene.faults.iter().rev().filter(|fault| fault.present);
    let mut partitions = active.filter_map(|fault| values::partition(&fault.what));
    let Some(partition) = partitions.find(|groups| groups.concat().len() > 2) else {
        return Vec::new();
    };
    let joined = |a: NodeId, b: NodeId| !scene.is_cut(a, b) || !scene.is_cut(b, a);
    // Each group is represented by its first node.
    let mut firsts: Vec<NodeId> = Vec::new();
    let mut groups = Vec::new();
    let members =
        |name: NodeId| scene.nodes.iter().map(|node| node.id).filter(move |id| name.covers(*id));
    for node in partition.into_iter().flatten().flat_map(members) {
        let known = firsts.iter().position(|&first| joined(first, node));
        let index = known.unwrap_or(firsts.len());
        if known.is_none() {
            firsts.push(node);
        }
        groups.push((node, char::from(b'A' + index as u8)));
    }
    groups
}

/// Returns a node's spoken name: `node 3` or `client 1`.
pub fn spoken_name(id: NodeId) -> String {
    let word = if id.letter() == 'c' { "client" } else { "node" };
    match id.letter() {
        'n' | 'c' => format!("{word} {}", id.number()),
        _ if id.is_named() => id.to_string(),
        _ => format!("node {id}"),
    }
}

/// Returns a node's display name within a sentence, or its [spoken name](spoken_name) if the lab gives it none.
pub fn spoken_name_in(lab: &Lab, id: NodeId) -> String {
    if has_name(lab, id) { lab.node_in_sentence(id) } else { spoken_name(id) }
}

/// Returns a node's display name, or its [short name](short) if the lab gives it none.
pub fn short_in(lab: &Lab, id: NodeId) -> String {
    if has_name(lab, id) { lab.node_name(id) } else { short(id) }
}

/// Returns the invariant whose violation `error` reports, if it reports one of the scene's violations.
pub(crate) fn violated_invariant(scene: &Scene, error: &str) -> Option<&'static str> {
    // The facts differ from one violation of an invariant to the next, so compare only the text that precedes them.
    let reports = |invariant: &&'static str| {
        let report = Broken { invariant, why: "\0".into() }.to_string();
        report.split_once('\0').is_some_and(|(before_facts, _)| error.starts_with(before_facts))
    };
    scene.violations.iter().map(|violation| violation.invariant).find(reports)
}

/// Returns the name and value of the node's badge field: `term 4`.
pub fn role_badge(node: &SceneNode) -> Option<String> {
    let field = node.view.fields.iter().find(|field| field.name == node.view.badge)?;
    Some(format!("{} {}", field.name, field.value))
}

/// Returns a short label for each abnormal state of a node: `paused`, `slow by 50 ms`.
pub fn node_states(node: &SceneNode) -> Vec<String> {
    let mut states = Vec::new();
    match node.condition {
        Condition::Up => {}
        Condition::Paused => states.push("paused".to_string()),
        Condition::Down => states.push("crashed".to_string()),
    }
    states.extend(impairments(node));
    states
}

/// Returns the [states](node_states) of a node other than being paused or crashed.
pub fn impairments(node: &SceneNode) -> Vec<String> {
    let mut states = Vec::new();
    if node.ails {
        states.push("has a fault".to_string());
    }
    if node.slow > Span::ZERO {
        states.push(format!("slow by {}", node.slow));
    }
    if node.slow_disk > Span::ZERO {
        states.push(format!("slow disk, {}", node.slow_disk));
    }
    if node.skew_ppm != 0 {
        states.push(format!("clock {}", format_percent(node.skew_ppm)));
    }
    states
}

/// Formats parts per million as a percentage: 5000 is "+0.5 %". Avoids floats, whose formatting code is large.
pub(crate) fn format_percent(ppm: i32) -> String {
    let (sign, parts) = (if ppm < 0 { '-' } else { '+' }, ppm.unsigned_abs());
    let text = format!("{sign}{}.{:04}", parts / 10_000, parts % 10_000);
    format!("{} %", text.trim_end_matches('0').trim_end_matches('.'))
}

/// Returns a node's accessible name: "Node 3, candidate, term 4, up, cut from n1 and n2".
pub fn node_name(scene: &Scene, node: &SceneNode) -> String {
    describe_node(&Lab::EMPTY, scene, node)
}

/// Like [`node_name`], with the lab's display names: "Database, store, up, cut from the gateway".
pub fn describe_node(lab: &Lab, scene: &Scene, node: &SceneNode) -> String {
    let list = |nodes: &[NodeId]| {
        format_list(&nodes.iter().map(|id| lab.node_in_sentence(*id)).collect::<Vec<_>>())
    };
    let mut name = match has_name(lab, node.id) {
        true => lab.node_name(node.id),
        false => capital(&spoken_name(node.id)),
    };
    let mut add = |part: &str| {
        name.push_str(", ");
        name.push_str(part);
    };
    // A crashed node has no role.
    if node.condition != Condition::Down {
        add(node.view.role);
    }
    if let Some(badge) = role_badge(node) {
        add(&badge);
    }
    if let Some(standing) = node.standing {
        add(standing.word());
    }
    match node.condition {
        Condition::Up => add("up"),
        Condition::Paused => add("paused"),
        Condition::Down => add("crashed"),
    }
    for state in &impairments(node) {
        add(state);
    }
    let others = scene.nodes.iter().map(|other| other.id).filter(|&id| id != node.id);
    let cut: Vec<NodeId> =
        others.filter(|&id| scene.is_cut(node.id, id) && scene.is_cut(id, node.id)).collect();
    if !cut.is_empty() {
        add(&format!("cut from {}", list(&cut)));
    }
    let suspecting = scene.suspected_by(node.id);
    if !suspecting.is_empty() {
        add(&format!("suspected by {}", list(&suspecting)));
    }
    name
}

/// Returns a link's accessible name: "Link 1 to 2, cut from 1 to 2".
pub fn link_name(scene: &Scene, a: NodeId, b: NodeId) -> String {
    describe_link(&Lab::EMPTY, scene, a, b)
}

/// Like [`link_name`], with the lab's display names: "Link Gateway to Database, open".
pub fn describe_link(lab: &Lab, scene: &Scene, a: NodeId, b: NodeId) -> String {
    let short = |id| short_in(lab, id);
    let state = match (scene.is_cut(a, b), scene.is_cut(b, a)) {
        (false, false) => "open".to_string(),
        (true, true) => "cut both ways".to_string(),
        (true, false) => format!("cut from {} to {}", short(a), short(b)),
        (false, true) => format!("cut from {} to {}", short(b), short(a)),
    };
    let altered = scene
        .links
        .iter()
        .filter(|link| (link.from, link.to) == (a, b) || (link.from, link.to) == (b, a));
    let settings: Vec<String> = altered
        .filter_map(|link| {
            let settings = link.settings.as_ref()?;
            Some(format!(", {} to {}: {settings}", short(link.from), short(link.to)))
        })
        .collect();
    format!("Link {} to {}, {state}{}", short(a), short(b), settings.concat())
}

/// Lists the link settings that differ from `usual`: `40ms, loss 30 %`. The result is empty if no setting differs.
pub fn link_differences(settings: &LinkSettings, usual: &LinkSettings) -> String {
    let mut parts = Vec::new();
    if settings.latency != usual.latency {
        parts.push(settings.latency.to_string());
    }
    for (name, share, usual) in [
        ("loss", settings.loss, usual.loss),
        ("twice", settings.duplication, usual.duplication),
        ("damage", settings.corruption, usual.corruption),
    ] {
        if share != usual {
            parts.push(format!("{name} {share}"));
        }
    }
    parts.join(", ")
}

/// Formats a metric's value with its unit.
pub fn format_metric(metric: &Metric) -> String {
    let Metric { name, unit, value } = *metric;
    match unit {
        "µs" if value == 0 => "0 ms".to_string(),
        "µs" => format_span(Span(value)),
        // The name already includes the unit, as in "elections" or "messages".
        unit if unit.is_empty() || name.contains(unit) => value.to_string(),
        unit if value == 1 => format!("1 {}", unit.trim_end_matches('s')),
        unit => format!("{value} {unit}"),
    }
}

/// Returns a node's short name, as in "Cut link 1 to 2": `3` for a server, `c1` for a client.
pub fn short(id: NodeId) -> String {
    if id.letter() == 'n' { id.number().to_string() } else { id.to_string() }
}

/// Returns a message's accessible name: "Message 17, RequestVote from n1 to n3, in flight".
pub fn flight_name(flight: &Flight) -> String {
    let message = &flight.message;
    let fate = match flight.fate {
        // Do not reveal a loss while the message is still in flight.
        DeliveryOutcome::Travelling
        | DeliveryOutcome::Lost
        | DeliveryOutcome::Cut
        | DeliveryOutcome::Overflow => "in flight",
        DeliveryOutcome::Waiting => "waiting at a paused node",
        DeliveryOutcome::Dropped => "dropped",
        DeliveryOutcome::Corrupted => "damaged",
    };
    let number = message.id.0;
    let kind = format_kind(message);
    format!("Message {number}, {kind} from {} to {}, {fate}", message.from, message.to)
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

/// Truncates a text to at most `max_chars` characters, ending in `…` if it was shortened.
pub fn cropped(text: &str, max_chars: usize) -> String {
    match text.char_indices().nth(max_chars) {
        None => text.to_string(),
        Some(_) => {
            let kept: String = text.chars().take(max_chars.saturating_sub(1)).collect();
            format!("{}…", kept.trim_end())
        }
    }
}

/// Summarizes the scene in two or three sentences, for the screen reader's "Where am I".
pub fn summary(scene: &Scene) -> String {
    let up = scene.nodes.iter().filter(|node| node.condition == Condition::Up).count();
    let service = &scene.service;
    let error = match &scene.error {
        Some(error) => format!(" Error: {error}."),
        None => String::new(),
    };
    let flying = match scene.messages.len() {
        0 => "No message is in flight".to_string(),
        1 => "1 message is in flight".to_string(),
        count => format!("{count} messages are in flight"),
    };
    format!(
        "{}: {up} of {} nodes up, {service}.{error} {flying}.",
        format_clock(scene.time),
        scene.nodes.len()
    )
}

/// Formats a time in seconds with three decimals: `0.407 s`.
pub fn format_clock(time: Time) -> String {
    format!("{}.{:03} s", time.0 / 1_000_000, time.0 / 1_000 % 1_000)
}

/// Formats a duration with at most three digits: `199 ms`, `1.2 s`, or `at once` for zero.
pub fn format_span(span: Span) -> String {
    match span.us() {
        0 => "at once".to_string(),
        us if us < 1_000 => format!("{us} µs"),
        us if us < 10_000 => format!("{}.{} ms", us / 1_000, us % 1_000 / 100),
        us if us < 1_000_000 => format!("{} ms", us / 1_000),
        us if us < 100_000_000 => format!("{}.{} s", us / 1_000_000, us % 1_000_000 / 100_000),
        us => format!("{} s", us / 1_000_000),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_sim::FaultId;
    use faultline_sim::faults::FaultRecord;
    use faultline_sim::fixtures::*;

    fn cut_link(scene: &mut Scene, from: u8, to: u8) {
        let (from, to) = (NodeId::server(from), NodeId::server(to));
        scene.links.push(faultline_sim::view::SceneLink { from, to, cut: true, settings: None });
    }

    #[test]
    fn node_label_includes_role_and_faults() {
        let mut scene = scene(3);
        cut_link(&mut scene, 3, 1);
        cut_link(&mut scene, 1, 3);
        scene.nodes[2].condition = Condition::Paused;
        scene.nodes[2].skew_ppm = 5_000;
        scene.nodes[0].suspects = vec![NodeId::server(3)];
        assert_eq!(
            node_name(&scene, &scene.nodes[2]),
            "Node 3, follower, term 4, paused, clock +0.5 %, cut from n1, suspected by n1"
        );
        assert_eq!(node_name(&scene, &scene.nodes[1]), "Node 2, follower, term 4, up");
        scene.nodes[1].condition = Condition::Down;
        assert_eq!(node_name(&scene, &scene.nodes[1]), "Node 2, term 4, crashed");
    }

    #[test]
    fn link_label_states_which_directions_are_cut() {
        let mut scene = scene(3);
        let (a, b) = (NodeId::server(1), NodeId::server(2));
        assert_eq!(link_name(&scene, a, b), "Link 1 to 2, open");
        cut_link(&mut scene, 2, 1);
        assert_eq!(link_name(&scene, a, b), "Link 1 to 2, cut from 2 to 1");
        cut_link(&mut scene, 1, 2);
        assert_eq!(link_name(&scene, a, b), "Link 1 to 2, cut both ways");
    }

    /// Partitions the first `first` nodes from the others, and records the fault as `what`.
    fn add_partition(scene: &mut Scene, what: &str, first: u8) {
        for (one, other) in (1..=first).flat_map(|one| (first + 1..=5).map(move |two| (one, two))) {
            cut_link(scene, one, other);
            cut_link(scene, other, one);
        }
        let (id, what) = (FaultId(1), what.to_string());
        scene.faults.push(FaultRecord {
            id,
            what,
            present: true,
            ended: None,
            history: vec![],
            known: 0,
        });
    }

    #[test]
    fn partition_group_labels_update_when_links_heal() {
        let mut scene = scene(5);
        add_partition(&mut scene, "partition n3 n4 n5 | n1 n2", 2);
        let letters = |scene: &Scene| {
            let groups = partition_groups(scene);
            groups.iter().map(|(node, letter)| format!("{node}{letter}")).collect::<String>()
        };
        assert_eq!(letters(&scene), "n3An4An5An1Bn2B");
        scene.links.retain(|link| link.from != NodeId::server(1) && link.to != NodeId::server(1));
        assert_eq!(letters(&scene), "n3An4An5An1An2B", "n1 is in their group again");
        scene.faults[0].present = false;
        assert_eq!(letters(&scene), "");
    }

    #[test]
    fn cutting_a_single_link_creates_no_partition_groups() {
        let mut scene = scene(5);
        add_partition(&mut scene, "partition n1 | n2", 1);
        assert!(partition_groups(&scene).is_empty());
    }

    #[test]
    fn formatted_times_omit_insignificant_digits() {
        let brief = |us| format_span(Span(us));
        assert_eq!(brief(0), "at once");
        assert_eq!(brief(198_690), "198 ms");
        assert_eq!(brief(8_420), "8.4 ms");
        assert_eq!(brief(1_250_000), "1.2 s");
        assert_eq!(format_clock(Time(407_274)), "0.407 s");
    }

    #[test]
    fn long_text_is_truncated_with_an_ellipsis() {
        assert_eq!(cropped("suspected by 2", 14), "suspected by 2");
        assert_eq!(cropped("suspected by 12", 14), "suspected by…");
        assert_eq!(cropped("größer", 4), "grö…");
    }

    #[test]
    fn message_kind_abbreviations_are_short_and_unique_within_a_lab() {
        // The message kinds of each lab. The list for Raft includes the message kinds of the jobs that run on Raft.
        let labs = [
            "RequestVote RequestVoteReply PreVote PreVoteReply Heartbeat AppendEntries AppendEntriesReply \
             InstallSnapshot InstallSnapshotReply TimeoutNow ClientRequest ClientReply \
             Write Acquire Release Take Finish Publish Read Accepted Granted Busy Task Version NotLeader \
             Copy Store Stored Fenced",
            "REQUEST REPLY CHECK CHECKED QUERY ROWS HEALTH STATUS USAGE USED RESTART ALERT",
            "HEARTBEAT WRITE REFUSED FENCE FENCED TAKE-OVER TOOK DO-YOU-HEAR OPINION",
            "START STOP SPAWNED READY EXITED ALIVE ESCALATE NOTED REQUEST REPLY CALL ANSWER",
            "PING ACK PING-REQ HEARTBEAT",
        ];
        for kinds in labs {
            let short: Vec<String> = kinds.split(' ').map(initials).collect();
            let distinct: std::collections::BTreeSet<&String> = short.iter().collect();
            assert_eq!(distinct.len(), short.len(), "{short:?}");
            assert!(short.iter().all(|letters| (2..=3).contains(&letters.len())), "{short:?}");
        }
        assert_eq!(initials("RequestVote"), "RV");
        assert_eq!(initials("Heartbeat"), "HEA");
        assert_eq!(initials("ok"), "OK");
        assert_eq!(initials("ELECTION"), "ELE");
        assert_eq!(initials("PING-REQ"), "PRQ");
    }
}
