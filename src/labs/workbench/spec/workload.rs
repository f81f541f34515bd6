//! Checks the broadcast, commit and store classes: whether their clients' requests are served, and whether the answers
//! are correct.

use std::collections::BTreeSet;

use faultline_sim::linearizability::Store;
use faultline_sim::program::ProgramError;
use faultline_sim::stage::{Stage, SuggestedAction};
use faultline_sim::world::StepKind;
use faultline_sim::{
    Audience, Broken, Condition, Input, NodeId, Outcome, Phrase, Request, RequestLog, Span, Time,
    World, phrase, tr,
};

use super::broadcast::BroadcastChecker;
use super::commit::CommitChecker;
use super::store::StoreChecker;
use super::{ClassChecker, live_computers};
use crate::protocol::client::{Client, ClientRequest, Operation, REQUEST_TIMEOUT};
use crate::protocol::config::ProgramClass;
use crate::protocol::message::format_truncated;
use crate::protocol::node::{COMPUTER_PREFIX, Node, USER_PREFIX};
use crate::protocol::rules::Rule;

/// How long a system may take to adapt to a fault or a repair before its availability counts again.
const GRACE_PERIOD: Span = Span::from_secs(2);

/// The last step's effect on a client's request.
#[derive(Clone, Copy, PartialEq)]
pub enum RequestProgress {
    Sent,
    Served,
    Failed,
}

/// The checker for the selected workload: broadcast, commit or store.
#[derive(Clone)]
enum CorrectnessChecker {
    Broadcast(BroadcastChecker),
    Commit(CommitChecker),
    Store(StoreChecker),
}

#[derive(Clone)]
struct FailedRequest {
    failed_at: Time,
    node: NodeId,
    /// The line in which the node's program was waiting for a call, if any.
    line: Option<usize>,
    why: Phrase,
}

impl FailedRequest {
    fn to_error(&self) -> ProgramError {
        let message = self.why.to_string();
        match self.line {
            Some(line) => ProgramError::at(line, message),
            None => ProgramError { message, frames: Vec::new() },
        }
    }
}

#[derive(Clone)]
pub struct WorkloadChecker {
    checker: CorrectnessChecker,
    pub served: u64,
    pub failed: u64,
    /// Whether the last step gave a client an incorrect answer.
    last_answer_is_wrong: bool,
    /// The time of the latest fault, repair or start.
    last_disturbance_at: Time,
    /// The last request that failed although the system was required to serve it.
    last_unavailable: Option<FailedRequest>,
    /// Whether a client has been told that a put, a broadcast or a transaction has taken effect.
    has_confirmed_write: bool,
}

impl WorkloadChecker {
    pub fn new(class: ProgramClass) -> WorkloadChecker {
        let checker = match class {
            ProgramClass::Broadcast => CorrectnessChecker::Broadcast(BroadcastChecker::default()),
            ProgramClass::Commit => CorrectnessChecker::Commit(CommitChecker::default()),
            _ => CorrectnessChecker::Store(StoreChecker::default()),
        };

        WorkloadChecker {
            checker,
            served: 0,
            failed: 0,
            last_answer_is_wrong: false,
            last_disturbance_at: Time::ZERO,
            last_unavailable: None,
            has_confirmed_write: false,
        }
    }

    pub fn is_available(&self, now: Time) -> bool {
        !matches!(&self.checker, CorrectnessChecker::Store(it) if !it.checks_all_keys())
            && self.served > 0
            && self.recent_failure(now).is_none()
    }

    pub fn is_delivered(&self, world: &World<Node>) -> bool {
        matches!(&self.checker, CorrectnessChecker::Broadcast(it) if it.are_all_values_delivered(world))
    }

    pub fn is_settled(&self, world: &World<Node>) -> bool {
        matches!(&self.checker, CorrectnessChecker::Commit(it) if it.describe_blocked_participant(world).is_none())
    }

    /// Returns the failed request that currently makes the system count as unavailable.
    fn recent_failure(&self, now: Time) -> Option<&FailedRequest> {
        self.last_unavailable.as_ref().filter(|it| now.since(it.failed_at) <= GRACE_PERIOD)
    }

    /// Returns whether `node` is required to serve requests under the current faults: it is up, and can reach as many
    /// nodes as the workload needs.
    fn must_serve(&self, node: NodeId, world: &World<Node>) -> bool {
        let nodes = world.roster().all(COMPUTER_PREFIX);
        let connected = |other: &&NodeId| {
            **other == node || world.reaches(node, **other) && world.reaches(**other, node)
        };
        let needed = match self.checker {
            CorrectnessChecker::Broadcast(_) => 1,
            CorrectnessChecker::Commit(_) => nodes.len(),
            CorrectnessChecker::Store(_) => nodes.len() / 2 + 1,
        };
        world.condition(node) == Some(Condition::Up)
            && nodes.iter().filter(connected).count() >= needed
    }
}

/// If the last step started or finished a client's request, returns that client and the request's progress.
fn last_step_progress(world: &World<Node>) -> Option<(NodeId, &Client, RequestProgress)> {
    let id = world.last().node?;
    let Node::Client(client) = world.node(id)? else { return None };
    let progress = world.fired().find_map(|rule| match rule {
        Rule::Request => Some(RequestProgress::Sent),
        Rule::Served => Some(RequestProgress::Served),
        Rule::NotServed => Some(RequestProgress::Failed),
        _ => None,
    })?;
    Some((id, client, progress))
}

/// Explains why the request of the client `id` has just failed.
fn explain_failure(
    id: NodeId,
    client: &Client,
    request: &ClientRequest,
    world: &World<Node>,
) -> FailedRequest {
    let node = request.to;
    let asked = request.to_message().to_string();
    let computer = world.node(node).and_then(Node::computer);
    let calls = computer.map_or(0, |it| it.unfinished_calls());
    let why = match &client.answer {
        Some(answer) => {
            let answer = format_truncated(answer.value(), 40);
            phrase!(
                "{id} asked {node} for `{asked}` and got `{answer}`, although {node} could have served it"
            )
        }
        None if calls > 1 => phrase!(
            "{id} asked {node} for `{asked}` and got no answer within {REQUEST_TIMEOUT}: {calls} handlers of {node} wait in call(), \
             and each is blocked until the later ones return; use send() and defer() instead"
        ),
        None => {
            phrase!("{id} asked {node} for `{asked}` and got no answer within {REQUEST_TIMEOUT}")
        }
    };

    let line = computer.and_then(|it| it.current_line()).filter(|_| calls > 0);
    FailedRequest { failed_at: world.now(), node, line, why }
}

fn clients(world: &World<Node>) -> impl Iterator<Item = &Client> {
    world.living().filter_map(|(_, node)| if let Node::Client(it) = node { Some(it) } else { None })
}

impl ClassChecker for WorkloadChecker {
    fn observe(&mut self, world: &World<Node>) -> Vec<Broken> {
        if matches!(world.last().happening, StepKind::Disturbed | StepKind::Start) {
            self.last_disturbance_at = world.now();
        }

        let progress = last_step_progress(world);
        if let Some((id, client @ Client { request: Some(request), .. }, progress)) = progress {
            self.has_confirmed_write |= progress == RequestProgress::Served
                && !matches!(request.operation, Operation::Read | Operation::Get(_))
                && client.answer.as_ref().is_some_and(|it| !it.eq_ignore_case("aborted"));
            self.served += u64::from(progress == RequestProgress::Served);
            self.failed += u64::from(progress == RequestProgress::Failed);

            let is_due = request.sent_at >= self.last_disturbance_at + GRACE_PERIOD
                && self.must_serve(request.to, world);
            if progress == RequestProgress::Failed && is_due {
                self.last_unavailable = Some(explain_failure(id, client, request, world));
            }
        }

        let result = match (&mut self.checker, progress) {
            (CorrectnessChecker::Commit(checker), _) => checker.observe(progress, world),
            (CorrectnessChecker::Broadcast(checker), Some((_, client, it))) => {
                checker.observe(client, it, world)
            }
            (CorrectnessChecker::Store(checker), Some((id, client, it))) => {
                checker.observe(id, client, it, world)
            }
            (_, None) => Ok(()),
        };
        self.last_answer_is_wrong = result.is_err();
        result.err().into_iter().collect()
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        let lagging = match &self.checker {
            CorrectnessChecker::Broadcast(checker) => checker.describe_lagging_node(world),
            CorrectnessChecker::Commit(checker) => checker.describe_blocked_participant(world),
            CorrectnessChecker::Store(_) => None,
        };
        let failed = || clients(world).any(|client| client.was_served == Some(false));
        lagging.or_else(|| failed().then_some(phrase!("a request has failed")))
    }

    fn audience(&self, world: &World<Node>) -> Audience {
        Audience::Clients("clients", world.roster().all(USER_PREFIX).len())
    }

    fn record(&self, world: &World<Node>, log: &mut RequestLog) {
        let Some(node) = world.last().node.filter(|node| node.letter() == USER_PREFIX) else {
            return;
        };

        let index = usize::from(node.number()) - 1;
        match last_step_progress(world) {
            None if world.node(node).is_none() => log.withdraw_all(index),
            None => {}
            Some((_, _, RequestProgress::Sent)) => log.send(Request::of(index, REQUEST_TIMEOUT)),
            Some((_, client, progress)) => log.answer(
                index as u64,
                match progress {
                    _ if self.last_answer_is_wrong => Outcome::Wrong,
                    RequestProgress::Served => Outcome::Correct,
                    _ if client.answer.is_some() => Outcome::Refused,
                    _ => Outcome::Unanswered,
                },
            ),
        }
    }

    fn is_working(&self, world: &World<Node>) -> bool {
        self.served > 0 && clients(world).all(|it| it.was_served == Some(true))
    }

    fn has_served(&self, _: &World<Node>) -> bool {
        self.has_confirmed_write
    }

    fn explain(&self, condition: &str, world: &World<Node>) -> Option<String> {
        match (condition, &self.checker) {
            ("available", CorrectnessChecker::Store(checker)) if !checker.checks_all_keys() => {
                Some(
                    tr!("so many puts got no answer that the history can no longer be checked")
                        .into(),
                )
            }
            ("available" | "served", _) if self.served == 0 => {
                Some(tr!("no client has been served yet").into())
            }
            ("available", _) => Some(self.recent_failure(world.now())?.to_error().to_string()),
            ("delivered", CorrectnessChecker::Broadcast(checker)) => checker.explain(world),
            ("settled", CorrectnessChecker::Commit(checker)) => checker.explain(world),
            _ => None,
        }
    }

    fn warning(&self, world: &World<Node>) -> Option<(NodeId, ProgramError)> {
        self.recent_failure(world.now()).map(|it| (it.node, it.to_error()))
    }

    fn store(&self) -> Option<&Store<char>> {
        let CorrectnessChecker::Store(checker) = &self.checker else { return None };
        Some(&checker.history)
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        let nodes = world.roster().all(COMPUTER_PREFIX);
        let is_cut = |from: &NodeId| nodes.iter().any(|to| from != to && world.is_cut(*from, *to));
        let running: BTreeSet<NodeId> = live_computers(world).map(|(node, _)| node).collect();
        let mut acts = Vec::new();
        acts.extend(match (world.longest_down(), running.first()) {
            (Some(down), _) => {
                Some(SuggestedAction::new(tr!("Restart {down}"), vec![Input::Restart(down)]))
            }
            (None, first) => {
                first.map(|it| SuggestedAction::new(tr!("Kill {it}"), vec![Input::Crash(*it)]))
            }
        });

        if nodes.iter().any(is_cut) {
            acts.push(SuggestedAction::new(tr!("Heal the network"), vec![Input::HealAll]));
        } else if let [rest @ .., last] = nodes
            && !rest.is_empty()
        {
            let partition = Input::Partition(vec![rest.to_vec(), vec![*last]]);
            acts.push(SuggestedAction::new(tr!("Isolate {last}"), vec![partition]));
        }

        Stage { acts }
    }
}
