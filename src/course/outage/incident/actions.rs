//! The actions of a generated incident. All parts of a kind offer the same ones, whatever the cause.

use faultline_sim::{NodeId, msg};

use super::story::has_policies;
use super::wording::{self, english};
use crate::outage::{MapPart, SystemMap};

/// The most threads that a design allows for a replica.
const THREADS_MAX: u64 = 200;

/// An action on a part, on a replica or on all users.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Operation {
    Drain(NodeId),
    Undrain(NodeId),
    Restart(NodeId),
    Move(NodeId),
    RollBack(NodeId),
    AddThreads(NodeId),
    StopRetries(NodeId),
    HalveTimeouts(NodeId),
    RestoreSettings(NodeId),
    Reroute(NodeId),
    /// Admits this percentage of the users.
    Admit(u8),
}

use Operation::*;

/// Returns the actions that a design offers: those of whole parts, then those of replicas, then admission.
pub(super) fn operations(map: &SystemMap) -> Vec<Operation> {
    let mut all = Vec::new();
    for part in &map.parts {
        let offers = [
            (Restart(part.id), !part.is_users()),
            (RollBack(part.id), part.is_server()),
            (AddThreads(part.id), part.is_server() && part.threads < THREADS_MAX),
            (Move(part.id), part.is_server() && part.replicas.len() == 1),
            (StopRetries(part.id), part.retries),
            (HalveTimeouts(part.id), has_policies(part)),
            (Reroute(part.id), !part.is_users()),
            (RestoreSettings(part.id), has_policies(part)),
        ];

        all.extend(offers.into_iter().filter_map(|(it, is_offered)| is_offered.then_some(it)));
    }

    for part in map.parts.iter().filter(|part| part.replicas.len() > 1) {
        for &replica in &part.replicas {
            if !part.is_sharded {
                all.extend([Drain(replica), Undrain(replica)]);
            }
            all.extend([Restart(replica), Move(replica)]);
        }
    }

    all.extend([25, 60, 100].map(Admit));
    all
}

impl Operation {
    pub fn label(self) -> String {
        match self {
            Drain(node) => english(wording::DRAIN, &[&node]),
            Undrain(node) => english(wording::UNDRAIN, &[&node]),
            Restart(node) => english(wording::RESTART, &[&node]),
            Move(node) => english(wording::MOVE, &[&node]),
            RollBack(node) => english(wording::ROLL_BACK, &[&node]),
            AddThreads(node) => english(wording::ADD_THREADS, &[&node]),
            StopRetries(node) => english(wording::STOP_RETRIES, &[&node]),
            HalveTimeouts(node) => english(wording::HALVE_TIMEOUTS, &[&node]),
            RestoreSettings(node) => english(wording::RESTORE_SETTINGS, &[&node]),
            Reroute(node) => english(wording::REROUTE, &[&node]),
            Admit(100) => msg!("Admit all users").into(),
            Admit(percent) => english(wording::ADMIT, &[&percent]),
        }
    }

    /// Returns the action's target, its duration in seconds, and its description.
    fn details(self) -> (Option<NodeId>, u64, &'static str) {
        match self {
            Drain(node) => {
                (Some(node), 3, msg!("Its callers send their new calls to the other servers."))
            }
            Undrain(node) => (
                Some(node),
                3,
                msg!("Undoes taking it out of rotation. Health checks still apply."),
            ),
            Restart(node) => (
                Some(node),
                3,
                msg!(
                    "It is down for half a minute, and loses all that it holds in memory. Its release and its host stay the same."
                ),
            ),
            Move(node) => (
                Some(node),
                8,
                msg!(
                    "It moves to other hardware without a restart, and keeps its release and its queue."
                ),
            ),
            RollBack(node) => (
                Some(node),
                6,
                msg!("All of its servers return to yesterday's release, without a restart."),
            ),
            AddThreads(node) => (
                Some(node),
                5,
                msg!(
                    "Each of its servers gets twice its usual number of threads, but at most 200."
                ),
            ),
            StopRetries(node) => (
                Some(node),
                2,
                msg!("It tries each of its calls only once, until its settings are restored."),
            ),
            HalveTimeouts(node) => (
                Some(node),
                2,
                msg!(
                    "It waits half as long for each of its calls, until its settings are restored."
                ),
            ),
            RestoreSettings(node) => (
                Some(node),
                4,
                msg!("Its timeouts, retries and health checks return to those of the design."),
            ),
            Reroute(node) => (
                Some(node),
                5,
                msg!("The calls to it and from it take another path through the network."),
            ),
            Admit(100) => (None, 1, msg!("No user is turned away.")),
            Admit(_) => {
                (None, 1, msg!("The other users are turned away. Their requests count as failed."))
            }
        }
    }

    fn commands(self, map: &SystemMap) -> Vec<String> {
        let change = |node: NodeId, setting: &str| format!("command {node} change {setting}");
        let at_callers = |node: NodeId, name: &str| {
            map.callers(node.group()).map(|it| change(it.id, &format!("{name}={node}"))).collect()
        };
        let declared = |node, setting: fn(&MapPart) -> String| {
            change(node, &map.part(node).map(setting).unwrap_or_default())
        };

        match self {
            Drain(node) => at_callers(node, "drain"),
            Undrain(node) => at_callers(node, "undrain"),
            Restart(node) => vec![format!("crash {node}"), format!("+500ms restart {node}")],
            Move(node) => vec![change(node, "stall=0ms")],
            RollBack(node) => vec![
                declared(node, |part| format!("work={}", part.work.to_script())),
                change(node, "errors=0%"),
            ],
            AddThreads(node) => vec![declared(node, |part| {
                format!("threads={}", THREADS_MAX.min(2 * part.threads))
            })],
            StopRetries(node) => vec![change(node, "retries=off")],
            HalveTimeouts(node) => vec![change(node, "timeouts=half")],
            RestoreSettings(node) => vec![change(node, "policies=designed")],
            Reroute(node) => {
                let calls =
                    map.parts.iter().flat_map(|from| from.callees.iter().map(|to| [from.id, *to]));
                calls
                    .filter(|ends| ends.contains(&node))
                    .map(|[from, to]| format!("link {from} {to} loss=0%"))
                    .collect()
            }
            Admit(percent) => {
                let users = map.parts.iter().filter(|part| part.is_users());
                users.map(|part| format!("command {} admit {percent}%", part.id)).collect()
            }
        }
    }

    /// Returns the action's lines in an outage file.
    pub fn lines(self, map: &SystemMap) -> Vec<String> {
        let (target, seconds, about) = self.details();
        let mut lines = vec![String::new(), format!("action {}", self.label())];
        lines.extend(target.map(|node| format!("on {node}")));
        lines.extend([format!("about {about}"), format!("takes {seconds}s")]);
        lines.extend(matches!(self, Drain(_) | Undrain(_) | Admit(_)).then(|| "par free".into()));
        lines.extend(self.commands(map).iter().map(|command| format!("do {command}")));
        lines
    }
}
