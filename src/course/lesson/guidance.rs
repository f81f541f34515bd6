//! The help that a lesson gives: spotlights, hints, buttons and the ending.

use faultline_kit::Run;
use faultline_picture::excerpt::part_keys;
use faultline_sim::stage::Key;
use faultline_sim::{NodeId, Panel};

/// Keywords of the lines that give help, or evidence for the tests. They do not affect grading, so they are excluded from a lesson's checksum.
pub(super) const HELP_KEYWORDS: [&str; 9] =
    ["missed", "hint", "look", "offer", "spotlight", "open", "recap", "shows", "never"];

/// The "Look inside" panels that a card can open, in the order of their tabs.
pub const PANELS: [&str; 7] = ["messages", "state", "rules", "events", "why", "charts", "script"];

/// A button that performs one of a task's actions.
#[derive(Clone, Debug, PartialEq)]
pub struct Button {
    /// Line number in the lesson.
    pub line: usize,
    /// The button's text.
    pub label: String,
    /// The action in script syntax.
    pub action: String,
}

/// The elements to highlight on the stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Spotlight {
    /// The highlighted nodes.
    pub nodes: Vec<NodeId>,
    /// The highlighted links. Their endpoints are also in `nodes`.
    pub links: Vec<(NodeId, NodeId)>,
    /// Other highlighted stage elements, by the name in their [`Key`].
    pub element_names: Vec<String>,
}

/// Instructions from a lesson to the player component that displays the lesson's run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Guidance {
    /// The elements to highlight.
    pub spotlight: Spotlight,
    /// The actions that the action bar offers while nothing is selected. They replace the bar's usual buttons.
    pub buttons: Vec<Button>,
    /// Whether a question is awaiting an answer. If so, everything that would reveal the answer must be hidden: the
    /// headline, the lanes and some stage elements.
    pub conceals_outcome: bool,
}

/// The recap and the score at the end of a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LessonSummary {
    /// The summary, one point per entry.
    pub recap: Vec<String>,
    /// The number of questions in the lesson.
    pub question_count: usize,
    /// The number of questions whose first answer was right.
    pub right_answers: usize,
    /// The number of tasks in the lesson.
    pub task_count: usize,
    /// The number of tasks that the learner solved.
    pub solved_tasks: usize,
    /// The number of tasks that were completed by showing the solution.
    pub solutions_shown: usize,
    /// The card's index and the heading of each task whose goals have not been reached.
    pub skipped_tasks: Vec<(usize, String)>,
}

impl Spotlight {
    /// The name of the table of logs, which is drawn beside the ring if the nodes have logs.
    pub const LOGS: &str = "logs";

    /// Resolves each target. A target can be a node id, a role (meaning the node that currently has this role), or a
    /// link such as `n1-leader`. Any other target is taken as the name of a stage element.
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
                (None, None) => spotlight.element_names.push(target.clone()),
            }
        }
        spotlight
    }

    /// Returns whether the stage element with this key is highlighted.
    pub fn is_highlighted(&self, key: Key) -> bool {
        self.nodes.iter().any(|node| Key::node(*node) == key)
            || self.element_names.iter().any(|name| name == key.0)
    }

    /// Returns an error message for the first target that is not on the run's stage.
    pub(super) fn unknown_target_error(&self, run: &dyn Run) -> Option<String> {
        let scene = run.scene();
        if let Some(node) =
            self.nodes.iter().find(|node| scene.nodes.iter().all(|it| it.id != **node))
        {
            return Some(format!("there is no {node} here"));
        }

        let mut names: Vec<&str> = part_keys(&scene).iter().map(|key| key.0).collect();
        let mut panels = scene.nodes.iter().flat_map(|node| &node.panels);
        if panels.any(|panel| matches!(panel, Panel::Log { .. })) {
            names.push(Spotlight::LOGS);
        }

        names.retain(|name| !["", "node"].contains(name));
        names.sort_unstable();
        names.dedup();

        let part = self.element_names.iter().find(|part| !names.contains(&part.as_str()))?;
        Some(format!(
            "`{part}` is not a node, role or part of the picture here; its parts are: {}",
            names.join(", ")
        ))
    }
}
