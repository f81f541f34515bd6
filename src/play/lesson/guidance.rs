//! The help that a lesson gives: spotlights, hints, buttons and the ending.

use faultline_kit::Run;
use faultline_sim::NodeId;
use faultline_sim::stage::{Key, Part};

/// The first words of the lines that give help. They change no mark, so they do not count in a lesson's checksum.
pub(super) const WORDS: [&str; 6] = ["hint", "look", "offer", "spotlight", "open", "recap"];

/// The panels of Look inside that a card can open.
pub const PANELS: [&str; 7] = ["messages", "state", "rules", "events", "why", "charts", "script"];

/// A rung of a task's hint ladder. The solution is the rung after the last.
#[derive(Clone, Debug, PartialEq)]
pub struct Hint {
    pub line: usize,
    pub text: String,
    /// What it points at, as in [`Card::spotlight`](super::Card::spotlight).
    pub spotlight: Vec<String>,
}

/// An action that a task offers in plain words.
#[derive(Clone, Debug, PartialEq)]
pub struct Button {
    pub line: usize,
    pub label: String,
    /// The action as a script has it.
    pub action: String,
}

/// What is highlighted in the picture.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Spotlight {
    pub nodes: Vec<NodeId>,
    /// Links, whose ends are also among the nodes.
    pub links: Vec<(NodeId, NodeId)>,
    /// The names in the [`Key`]s of other parts.
    pub parts: Vec<String>,
}

/// What a lesson asks of the player that shows its run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Guidance {
    pub spotlight: Spotlight,
    /// The only actions that the dock offers while nothing is selected.
    pub buttons: Vec<Button>,
    /// Whether a question is open, so that the sentence, the chain and some parts must be hidden.
    pub is_concealed: bool,
}

/// The recap and the score at the end of a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Ending {
    pub recap: Vec<String>,
    pub questions: usize,
    /// The number of questions whose first answer was right.
    pub right: usize,
    pub tasks: usize,
    /// The numbers of tasks that the learner solved, and that were only shown.
    pub solved: usize,
    pub shown: usize,
}

impl Spotlight {
    /// Resolves each target to a node or the one with this role now, to a link between two (`n1-leader`), or else to the name of a part.
    pub fn new(targets: &[String], run: &dyn Run) -> Spotlight {
        let mut spotlight = Spotlight::default();
        let node = |word: &str| word.parse().ok().or_else(|| run.find(word));
        for target in targets {
            let link = target.split_once('-').and_then(|(a, b)| node(a).zip(node(b)));
            match (node(target), link) {
                (Some(node), _) => spotlight.nodes.push(node),
                (None, Some((a, b))) => {
                    spotlight.nodes.extend([a, b]);
                    spotlight.links.push((a, b));
                }
                (None, None) => spotlight.parts.push(target.clone()),
            }
        }
        spotlight
    }

    /// Returns whether the part with this key is highlighted.
    pub fn covers(&self, key: Key) -> bool {
        self.nodes.iter().any(|node| Key::node(*node) == key)
            || self.parts.iter().any(|name| name == key.0)
    }

    /// Returns a message for the first target that the run's picture does not have.
    pub(super) fn unknown(&self, run: &dyn Run) -> Option<String> {
        let scene = run.scene();
        if let Some(node) =
            self.nodes.iter().find(|node| scene.nodes.iter().all(|it| it.id != **node))
        {
            return Some(format!("there is no {node} here"));
        }
        let mut names = Vec::new();
        scene.stage.parts.iter().for_each(|part| collect_names(part, &mut names));
        names.sort_unstable();
        names.dedup();
        let part = self.parts.iter().find(|part| !names.contains(&part.as_str()))?;
        Some(format!(
            "`{part}` is no node, role or part of the picture here; its parts are: {}",
            names.join(", ")
        ))
    }
}

fn collect_names(part: &Part, names: &mut Vec<&'static str>) {
    names.extend(Some(part.key.0).filter(|name| !name.is_empty() && *name != "node"));
    part.inner(false).into_iter().for_each(|part| collect_names(part, names));
}
