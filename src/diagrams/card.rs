//! A summary of a node for the stage: its role, its problems, its belief and its latest data.

use faultline_sim::language::translate;
use faultline_sim::view::SceneNode;
use faultline_sim::{Belief, Condition, Look, Panel, Scene, Span, Standing, Value, tr};

use faultline_play::explain::names::words::{SceneExt, impairments};

/// Number of entries shown in the miniature of a log.
const LOG_ENTRIES_SHOWN: usize = 4;

/// Maximum number of characters in a fill level's text, such as `4/10`. If the text is longer, only the value is shown.
const LEVEL_TEXT_CHARS_MAX: usize = 6;

/// The texts and miniatures that summarize one node.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeCard {
    /// The node's role, or its condition if it is down or paused.
    pub role: String,
    /// Any other unusual states, the most important first.
    pub states: Vec<String>,
    /// During a membership change, the configuration in which the node votes: `old`, `new` or `both`. The value is
    /// `out` for a leader or candidate that is no longer a member.
    pub half: Option<&'static str>,
    /// The node's main belief, if it has one and is not down.
    pub crown: Option<BeliefCrown>,
    /// A miniature of the node's data.
    pub strip: DataMiniature,
}

/// A node's belief, and whether it is correct.
#[derive(Clone, Debug, PartialEq)]
pub struct BeliefCrown {
    /// The subject of the belief, such as `leader`.
    pub about: &'static str,
    /// The believed value in brief, such as `n5`.
    pub believes: String,
    /// Whether the belief is correct.
    pub right: bool,
    /// The full description, for a tooltip or a screen reader.
    pub note: String,
}

/// A miniature of a node's latest data.
#[derive(Clone, Debug, PartialEq)]
pub enum DataMiniature {
    /// The node has no suitable panel.
    Nothing,
    /// The last few entries of a log, oldest first.
    Log(Vec<StripEntry>),
    /// The fill level of a gauge or a pool.
    Level {
        /// The level, from 0 to 100.
        percent: u64,
        /// The reading, such as `4/10`.
        text: String,
    },
    /// The name and the fill level in percent of each of several pools.
    Levels(Vec<(&'static str, u64)>),
    /// The state of a circuit breaker.
    State(&'static str),
}

/// One log entry in a miniature.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StripEntry {
    /// The entry's index in the log, starting at 1.
    pub index: u64,
    /// The term in which the entry was created.
    pub term: u64,
    /// Whether the node knows that the entry is committed.
    pub committed: bool,
}

impl NodeCard {
    /// Summarizes a node of a scene.
    pub fn new(scene: &Scene, node: &SceneNode) -> NodeCard {
        let role = match node.condition {
            Condition::Down => tr!("crashed").to_string(),
            Condition::Paused if node.waiting > 0 => {
                tr!("paused, {count} waiting", count = node.waiting)
            }
            Condition::Paused => tr!("paused").to_string(),
            Condition::Up => match (node.standing, node.view.look) {
                (Some(Standing::Learns), Look::Follower) => {
                    tr!("node without a vote" => "learner").to_string()
                }
                (Some(Standing::Outside), Look::Follower) => tr!("outside").to_string(),
                _ => translate(node.view.role).to_string(),
            },
        };

        let mut states = Vec::new();
        match &scene.suspected_by(node.id)[..] {
            [] => {}
            [monitor] => states.push(tr!("suspected by {monitor}")),
            several => states.push(tr!("suspected by {count} nodes", count = several.len())),
        }

        states.extend(impairments(node));
        NodeCard {
            role,
            states,
            half: membership_label(node),
            crown: main_belief(node),
            strip: data_miniature(node),
        }
    }

    /// Returns the shortest summary of a node: its problem, such as "crashed" or "slow", or otherwise its role.
    pub fn word(&self, node: &SceneNode) -> String {
        match node.condition {
            Condition::Down | Condition::Paused => self.role.clone(),
            Condition::Up => match self.states.first() {
                // A suspicion is the only state that is not an impairment.
                Some(_) if self.states.len() > impairments(node).len() => {
                    tr!("suspected").to_string()
                }
                Some(_) if node.slow > Span::ZERO => tr!("slow").to_string(),
                Some(_) | None => self.role.clone(),
            },
        }
    }
}

/// Returns the membership label on a node's rim; see `NodeCard::half`.
fn membership_label(node: &SceneNode) -> Option<&'static str> {
    match node.standing? {
        Standing::VotesInBoth => {
            Some(tr!("configuration in which a node votes, at most 5 letters" => "both"))
        }
        Standing::VotesInNew => {
            Some(tr!("configuration in which a node votes, at most 5 letters" => "new"))
        }
        Standing::VotesInOld => {
            Some(tr!("configuration in which a node votes, at most 5 letters" => "old"))
        }
        Standing::Outside if node.view.look != Look::Follower => {
            Some(tr!("configuration in which a node votes, at most 5 letters" => "out"))
        }
        Standing::Votes | Standing::Learns | Standing::Outside => None,
    }
}

/// Returns a node's main belief. A node that is down has none.
fn main_belief(node: &SceneNode) -> Option<BeliefCrown> {
    let belief = node.beliefs.first()?;
    if node.condition == Condition::Down {
        return None;
    }
    if node.beliefs.len() > 1 && belief.about != "leader" {
        return Some(monitor_summary(node));
    }

    let (believes, whom) = match &belief.believes {
        // The stage has only enough space for a node's name, so it shows the short word `none`. The tooltip says
        // "nobody".
        Value::None => ("none".to_string(), "nobody".to_string()),
        value => (value.to_string(), value.to_string()),
    };

    let verdict = if belief.right { "which is correct" } else { "which is wrong" };
    let mut note = format!("believes {}: {whom}, {verdict}", belief.about);
    if !belief.note.is_empty() {
        note = format!("{note}; {}", belief.note);
    }
    Some(BeliefCrown { about: belief.about, believes, right: belief.right, note })
}

/// Summarizes a monitor's beliefs about many nodes by naming the first node that the monitor is wrong about.
fn monitor_summary(node: &SceneNode) -> BeliefCrown {
    let mut wrong = node.beliefs.iter().filter(|belief| !belief.right);
    let Some(first) = wrong.next() else {
        let note = format!("is right about all {} nodes", node.beliefs.len());
        return BeliefCrown { about: "all", believes: "all".into(), right: true, note };
    };

    let more = wrong.count();
    let believes = match more {
        0 => first.about.to_string(),
        more => format!("{} +{more}", first.about),
    };

    let Belief { about, believes: opinion, truth, .. } = first;
    let note = format!(
        "is wrong about {} of {} nodes: believes that {about} is {opinion}, but it is {truth}",
        more + 1,
        node.beliefs.len()
    );
    BeliefCrown { about, believes, right: false, note }
}

fn data_miniature(node: &SceneNode) -> DataMiniature {
    node.panels.iter().find_map(panel_miniature).unwrap_or(DataMiniature::Nothing)
}

/// Returns the miniature of a panel, or `None` if that kind of panel is unreadable at such a size.
fn panel_miniature(panel: &Panel) -> Option<DataMiniature> {
    Some(match panel {
        Panel::Log { first, entries, committed, .. } => {
            let entry = |(index, entry): (u64, &faultline_sim::panel::LogEntry)| StripEntry {
                index,
                term: entry.term,
                committed: index <= *committed,
            };
            let all: Vec<StripEntry> = (*first..).zip(entries).map(entry).collect();
            DataMiniature::Log(all[all.len().saturating_sub(LOG_ENTRIES_SHOWN)..].to_vec())
        }
        Panel::Gauge { scale, value, max, .. } => {
            level_miniature(*value, *max, scale.digits(*value), scale.digits(*max))
        }
        Panel::Pools { pools, .. } => match pools.as_slice() {
            [only] => {
                let busy = only.busy();
                let places = only.places;
                level_miniature(busy, places, busy.to_string(), places.to_string())
            }
            several => DataMiniature::Levels(
                several
                    .iter()
                    .map(|pool| (pool.name, fill_percent(pool.busy(), pool.places)))
                    .collect(),
            ),
        },
        Panel::Switch { lever, .. } => DataMiniature::State(lever.word()),
        Panel::Queue { .. }
        | Panel::Page { .. }
        | Panel::Table { .. }
        | Panel::Histogram { .. }
        | Panel::Series { .. }
        | Panel::Curve { .. } => return None,
    })
}

fn level_miniature(value: u64, max: u64, short: String, most: String) -> DataMiniature {
    let both = format!("{short}/{most}");
    let text = if both.len() > LEVEL_TEXT_CHARS_MAX { short } else { both };
    DataMiniature::Level { percent: fill_percent(value, max), text }
}

fn fill_percent(value: u64, max: u64) -> u64 {
    (value * 100).checked_div(max).unwrap_or(0).min(100)
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_sim::NodeId;
    use faultline_sim::fixtures::scene;
    use faultline_sim::panel::{LogEntry, Pool};

    fn leader_belief(right: bool) -> Belief {
        let believes = NodeId::server(5).into();
        Belief { about: "leader", believes, truth: Value::None, right, note: "n5 is down".into() }
    }

    #[test]
    fn belief_summary_names_the_first_misjudged_node() {
        let mut scene = scene(2);
        let opinion = |about, right| Belief { about, ..leader_belief(right) };
        scene.nodes[0].beliefs = vec![opinion("n2", true), opinion("n3", true)];

        let crown = main_belief(&scene.nodes[0]).expect("the node has beliefs");
        assert_eq!((crown.believes.as_str(), crown.right), ("all", true));
        scene.nodes[0].beliefs.extend([opinion("n4", false), opinion("n5", false)]);

        let crown = super::main_belief(&scene.nodes[0]).expect("the node has beliefs");
        assert_eq!((crown.believes.as_str(), crown.right), ("n4 +1", false));
        assert!(
            crown.note.starts_with("is wrong about 2 of 4 nodes: believes that n4 is n5"),
            "{}",
            crown.note
        );
    }

    #[test]
    fn card_shows_a_fault_status_instead_of_the_role() {
        let mut scene = scene(3);
        scene.nodes[0].suspects = vec![NodeId::server(2)];
        scene.nodes[1].slow = Span::from_ms(50);

        let card = NodeCard::new(&scene, &scene.nodes[1]);
        assert_eq!(card.states, ["suspected by n1", "slow by 50 ms"]);
        assert_eq!(card.word(&scene.nodes[1]), "suspected");
        assert_eq!(NodeCard::new(&scene, &scene.nodes[2]).word(&scene.nodes[2]), "follower");

        scene.nodes[1].condition = Condition::Down;
        let card = NodeCard::new(&scene, &scene.nodes[1]);
        assert_eq!(card.word(&scene.nodes[1]), "crashed");
    }

    #[test]
    fn card_shows_membership_for_non_voters_and_role_for_voters() {
        let mut scene = scene(6);
        let all = [
            Standing::Votes,
            Standing::VotesInBoth,
            Standing::VotesInNew,
            Standing::VotesInOld,
            Standing::Learns,
            Standing::Outside,
        ];

        for (node, standing) in scene.nodes.iter_mut().zip(all) {
            node.standing = Some(standing);
        }

        let drawn = scene.nodes.iter().map(|node| {
            let card = NodeCard::new(&scene, node);
            (card.role, card.half)
        });
        let wanted = [
            ("follower", None),
            ("follower", Some("both")),
            ("follower", Some("new")),
            ("follower", Some("old")),
            ("learner", None),
            ("outside", None),
        ];

        assert_eq!(drawn.collect::<Vec<_>>(), wanted.map(|it| (it.0.to_string(), it.1)));
        // A leader that removes itself briefly continues to lead as a non-member.
        scene.nodes[5].view.look = Look::Leader;
        scene.nodes[5].view.role = "leader";
        let card = NodeCard::new(&scene, &scene.nodes[5]);
        assert_eq!((card.role.as_str(), card.half), ("leader", Some("out")));
    }

    #[test]
    fn leader_badge_shows_the_believed_leader_and_flags_a_wrong_belief() {
        let mut scene = scene(3);
        scene.nodes[0].beliefs = vec![leader_belief(false)];
        let crown = NodeCard::new(&scene, &scene.nodes[0]).crown.unwrap();
        assert_eq!((crown.believes.as_str(), crown.right), ("n5", false));
        assert_eq!(crown.note, "believes leader: n5, which is wrong; n5 is down");
        scene.nodes[0].condition = Condition::Down;
        assert_eq!(NodeCard::new(&scene, &scene.nodes[0]).crown, None);
    }

    #[test]
    fn card_shows_multiple_pools_as_labelled_utilization_levels() {
        let mut scene = scene(1);
        let pool = |name, busy| Pool {
            name,
            places: 10,
            taken: vec![(name, busy)],
            waiting: 0,
            demand: None,
        };

        let mut strip = |pools| {
            scene.nodes[0].panels = vec![Panel::Pools { title: "Threads", pools }];
            NodeCard::new(&scene, &scene.nodes[0]).strip
        };
        let full = strip(vec![pool("A", 10), pool("B", 1)]);
        assert_eq!(full, DataMiniature::Levels(vec![("A", 100), ("B", 10)]));
        let one = DataMiniature::Level { percent: 40, text: "4/10".into() };
        assert_eq!(strip(vec![pool("Threads", 4)]), one);
    }

    #[test]
    fn log_preview_shows_the_newest_entries_with_commit_status() {
        let mut scene = scene(1);
        let entries: Vec<LogEntry> =
            (1..=6).map(|term| LogEntry { term, text: "x".into() }).collect();
        scene.nodes[0].panels =
            vec![Panel::Log { title: "log", first: 3, entries, committed: 6, applied: 5 }];

        let DataMiniature::Log(entries) = NodeCard::new(&scene, &scene.nodes[0]).strip else {
            panic!("no log")
        };

        let marks: Vec<_> = entries.iter().map(|e| (e.index, e.term, e.committed)).collect();
        assert_eq!(marks, [(5, 3, true), (6, 4, true), (7, 5, false), (8, 6, false)]);
    }

    #[test]
    fn the_ring_does_not_single_out_one_of_several_suspects() {
        let mut scene = scene(3);
        scene.nodes[1].beliefs = vec![leader_belief(true)];
        scene.nodes[2].view.look = faultline_sim::Look::Leader;
        scene.nodes[0].suspects = vec![NodeId::server(2), NodeId::server(3)];
        assert!(!crate::shows_suspicion(&scene, &scene.nodes[2]));
        scene.nodes[1].condition = Condition::Down;
        assert!(crate::shows_suspicion(&scene, &scene.nodes[2]));
    }
}
