//! The facts that a condition in `headlines.txt` can ask for in every lab.

use faultline_sim::faults::{FaultRecord, FaultStage};
use faultline_sim::view::SceneNode;
use faultline_sim::{Claim, Condition, Fact, Look, NodeId, Outcome, Scene, Span};

use super::condition::Expression;
use super::obstacle::Obstacle;
use crate::Run;

/// The state against which claims are checked: the nodes, the network, the ledger, the request log and the lab's goals.
#[derive(Clone, Copy)]
pub struct Facts<'a> {
    run: &'a dyn Run,
    scene: &'a Scene,
}

impl<'a> Facts<'a> {
    /// Returns the facts of a run, whose scene may be an [outline](Run::outline).
    pub fn new(run: &'a dyn Run, scene: &'a Scene) -> Facts<'a> {
        Facts { run, scene }
    }

    /// Returns the number of [waiting users](faultline_sim::RequestLog::waiting).
    pub fn waiting(&self) -> u32 {
        self.run.requests().map_or(0, |log| log.waiting(self.scene.time))
    }

    /// Returns whether the failure is [fading](faultline_sim::RequestLog::is_failure_fading).
    pub(crate) fn is_fading(&self) -> bool {
        self.is_failing() && self.run.requests().is_some_and(|log| log.is_failure_fading())
    }

    /// Evaluates an expression, given the values of its placeholders.
    pub fn evaluate(
        &self,
        text: &'static str,
        arguments: Vec<(&'static str, Fact)>,
    ) -> Result<Fact, String> {
        Expression::parse(text)?.evaluate(&Claim::new("", arguments), self)
    }

    pub(super) fn is_failing(&self) -> bool {
        self.scene.service.failed
    }

    /// Returns a fact, or `None` if there is no fact with this name and such arguments. The lab's own facts come first.
    pub(super) fn get(&self, name: &str, arguments: &[Fact]) -> Option<Fact> {
        self.run.fact(name, arguments).or_else(|| match arguments {
            [] => self.of_service(name).or_else(|| self.of_run(name)),
            [Fact::Nodes(nodes)] => self.of_nodes(name, nodes),
            [id @ Fact::Number(_)] => self.of_faults(name, |it| Fact::from(it.id) == *id),
            [Fact::Text(text)] => self.of_text(name, text),
            [Fact::Nodes(nodes), Fact::Text(text)] => self.of_nodes_and_text(name, nodes, text),
            [Fact::Nodes(from), Fact::Nodes(to)] => self.of_pairs(name, from, to),
            _ => None,
        })
    }

    fn of_service(&self, name: &str) -> Option<Fact> {
        let Scene { service, failures, requests, time, .. } = self.scene;
        Some(match name {
            "failed" => service.failed.into(),
            "fading" => self.is_fading().into(),
            "latest-served" => self.were_latest_requests_served().into(),
            "failing" => service.failing.into(),
            "total" => service.total.into(),
            "users" => service.users.into(),
            "waiting" => self.waiting().into(),
            "served" => (self.is_in_use() && service.failing == 0 && self.waiting() == 0).into(),
            "counted-waiting" => self.run.user_count().waiting.into(),
            "counted-served" => self.run.user_count().served.into(),
            "unused-since-harm" => self.run.user_count().is_unused_since_harm.into(),
            "counted" => self.run.user_count().total().into(),
            "answered" => requests.totals().served().into(),
            "failures" => failures.len().into(),
            "since-served" => {
                let served_at = self.run.requests().and_then(|it| it.last_served_at());
                served_at.map_or(FOREVER, |it| time.since(it)).into()
            }
            "since-failure" if service.failed => Span::ZERO.into(),
            "since-failure" => failures.last().map_or(FOREVER, |(_, end)| time.since(*end)).into(),
            _ => return None,
        })
    }

    /// Returns whether the timeline's last bar has served requests, and the bars of the last 250 ms have no harmed ones.
    fn were_latest_requests_served(&self) -> bool {
        let (width, bars) = self.scene.requests.intervals();
        let since = self.scene.time.0.saturating_sub(Span::from_ms(250).0);
        let mut recent = bars.iter().skip((since / width.0) as usize + 1);
        bars.last().is_some_and(|bar| bar.served() > 0) && recent.all(|bar| bar.harmed() == 0)
    }

    /// Returns whether any user has had an answer, and the service has users now.
    fn is_in_use(&self) -> bool {
        self.scene.service.total > 0 && self.scene.requests.totals().served() > 0
    }

    fn of_run(&self, name: &str) -> Option<Fact> {
        let Scene { faults, error, damage, links, time, .. } = self.scene;
        let count =
            |counts: fn(&FaultRecord) -> bool| faults.iter().filter(|it| counts(it)).count();

        Some(match name {
            "now" => Span(time.0).into(),
            "error" => error.as_deref().unwrap_or_default().into(),
            "damage" => damage.as_deref().unwrap_or_default().into(),
            "faults" => faults.len().into(),
            "present-faults" => count(|it| it.present).into(),
            "active-faults" => count(|it| it.present && it.has(FaultStage::Activated)).into(),
            "harmful-faults" => count(FaultRecord::harms).into(),
            "since-fault" => {
                let changes = faults.iter().map(|it| it.ended.unwrap_or(it.introduced().time));
                changes.max().map_or(FOREVER, |latest| time.since(latest)).into()
            }
            "cut-links" => links.iter().filter(|link| link.cut).count().into(),
            "all" => self.nodes_where(|_| true),
            "clients" => self.nodes_where(|node| node.view.look == Look::Client),
            "leaders" => self.nodes_where(|node| node.view.look == Look::Leader),
            "candidates" => self.nodes_where(|node| node.view.look == Look::Candidate),
            _ => return None,
        })
    }

    /// Returns `down(nodes)`, which holds if there are nodes and all of them are down, or `down-among(nodes)`, which
    /// lists those that are; and likewise for the other states of a node.
    fn of_nodes(&self, name: &str, nodes: &[NodeId]) -> Option<Fact> {
        let state = name.strip_suffix("-among");
        let test: fn(&SceneNode) -> bool = match state.unwrap_or(name) {
            "count" => return Some(nodes.len().into()),
            "up" => |node| node.condition == Condition::Up,
            "down" => |node| node.condition == Condition::Down,
            "paused" => |node| node.condition == Condition::Paused,
            "stopped" => |node| node.condition != Condition::Up,
            "slow" => is_slow,
            "slow-disk" => |node| node.slow_disk > Span::ZERO,
            "faulty" => |node| node.ails,
            "healthy" => |node| node.condition == Condition::Up && !node.ails && !is_slow(node),
            _ => return None,
        };

        let among = self.nodes_where(|node| nodes.contains(&node.id) && test(node));
        let is_all = !nodes.is_empty() && among.nodes().len() == nodes.len();
        Some(if state.is_some() { among } else { is_all.into() })
    }

    fn of_text(&self, name: &str, text: &str) -> Option<Fact> {
        let violation = self.scene.violations.iter().find(|it| it.invariant == text);
        Some(match name {
            "nodes" => self.nodes_where(|node| text.contains(node.id.letter())),
            "role" => self.nodes_where(|node| node.view.role == text),
            "goal" => self.run.holds(text)?.into(),
            "find" => self.run.find(text).into(),
            "metric" => match self.scene.metrics.iter().find(|it| it.name == text)? {
                metric if metric.unit == "µs" => Span(metric.value).into(),
                metric => metric.value.into(),
            },
            "obstacle" => Obstacle::is_in_scene(text, self.scene).into(),
            "violated" => violation.is_some().into(),
            "since-violation" => {
                violation.map_or(FOREVER, |it| self.scene.time.since(it.time)).into()
            }
            "outcomes" => {
                let outcome = Outcome::ALL.into_iter().find(|outcome| outcome.word() == text)?;
                self.scene.requests.totals()[outcome].into()
            }
            // Any other argument is the script line of a fault.
            _ => return self.of_faults(name, |it| it.what == text),
        })
    }

    fn of_faults(&self, name: &str, is_meant: impl Fn(&FaultRecord) -> bool) -> Option<Fact> {
        let faults = || self.scene.faults.iter().filter(|it| is_meant(it));
        Some(match name {
            "present" => faults().any(|fault| fault.present).into(),
            "blamed" => faults().any(|it| it.harms() && it.has(FaultStage::Failure)).into(),
            _ => return None,
        })
    }

    fn of_nodes_and_text(&self, name: &str, nodes: &[NodeId], text: &str) -> Option<Fact> {
        match (name, nodes) {
            ("field", [id]) => {
                let field = self.node(*id)?.view.fields.iter().find(|field| field.name == text)?;
                Some(field.value.clone().into())
            }
            ("has-fault", [_, ..]) => {
                let has_fault = |node: &NodeId| {
                    self.scene.faults_from(|it| it.injects(*node, text)).any(|it| it.present)
                };
                Some(nodes.iter().all(has_fault).into())
            }
            _ => None,
        }
    }

    /// Returns `cut(from, to)`, which holds for every pair of two different nodes, or `cut-among(from, to)`, which lists
    /// the nodes of `to` for which it holds; and likewise for the other relations.
    fn of_pairs(&self, name: &str, from: &[NodeId], to: &[NodeId]) -> Option<Fact> {
        let is_cut =
            |from, to| self.scene.links.iter().any(|it| it.cut && (it.from, it.to) == (from, to));
        let is_up = |id| self.node(id).is_some_and(|node| node.condition == Condition::Up);
        let relation = name.strip_suffix("-among");
        let holds = |one: NodeId, other: NodeId| match relation.unwrap_or(name) {
            "cut" => Some(is_cut(one, other)),
            "reaches" => {
                Some(is_up(one) && is_up(other) && !is_cut(one, other) && !is_cut(other, one))
            }
            "suspects" => Some(self.node(one).is_some_and(|node| node.suspects.contains(&other))),
            _ => None,
        };

        // Reject an unknown name even if a list is empty.
        holds(NodeId::server(1), NodeId::server(1))?;
        let holds_for = |other: &NodeId| {
            from.iter().all(|one| one == other || holds(*one, *other) == Some(true))
        };
        Some(match relation {
            Some(_) => Fact::Nodes(to.iter().copied().filter(holds_for).collect()),
            None => (!from.is_empty() && !to.is_empty() && to.iter().all(holds_for)).into(),
        })
    }

    fn node(&self, id: NodeId) -> Option<&SceneNode> {
        self.scene.nodes.iter().find(|node| node.id == id)
    }

    fn nodes_where(&self, test: impl Fn(&SceneNode) -> bool) -> Fact {
        Fact::Nodes(self.scene.nodes.iter().filter(|node| test(node)).map(|node| node.id).collect())
    }
}

/// The time since something that has never happened.
const FOREVER: Span = Span(u64::MAX);

fn is_slow(node: &SceneNode) -> bool {
    node.slow > Span::ZERO || node.slow_disk > Span::ZERO
}
