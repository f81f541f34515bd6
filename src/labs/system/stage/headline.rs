//! The stage's headline, and the suggested actions.

use faultline_sim::stage::{Headline, Priority, SuggestedAction};
use faultline_sim::{Condition, Input, Protocol, Span, World};

use crate::engine::Node;
use crate::language::DesignPartKind;
use crate::spec::{Symptom, SystemSpec};

/// A failure has outlasted its fault if requests that were sent this long after the fault's end still fail.
const RECOVERY_GRACE_PERIOD: Span = Span::from_secs(3);

/// Returns the headline: whether the goal is met, and the most informative symptom.
pub fn headline(world: &World<Node>, spec: &SystemSpec) -> Headline {
    let (tracker, now) = (spec.displayed_tracker(), world.now());
    let symptom = spec.most_informative_symptom(world).map(|(symptom, node)| match symptom {
        Symptom::EjectedReplica => format!("{node} has taken a replica out of rotation"),
        Symptom::OpenBreaker => format!("{node} has opened its breaker"),
        Symptom::AbandonedRequest => format!("{node} works on abandoned requests"),
        Symptom::Redelivery => format!("{node} delivers jobs again"),
        Symptom::Fallback => format!("{node} skips an optional call"),
    });
    let window = tracker.window_tally;
    let more = format!(
        "{} of the last {} requests were served in time. The goal is {}.",
        window.served_in_time, window.total, tracker.goal
    );
    if tracker.is_met() {
        return match symptom {
            Some(symptom) => Headline::new(
                Priority::Wrong,
                format!("The goal is still met, but {symptom}"),
                more,
            ),
            None => Headline::new(
                Priority::Calm,
                format!("The design meets its goal: {}", tracker.goal),
                more,
            ),
        };
    }
    let injected =
        || world.ledger().faults().filter(|fault| fault.what != faultline_sim::faults::SETUP);
    let ended = injected()
        .filter_map(|fault| fault.ended)
        .max()
        .filter(|_| injected().all(|fault| !fault.present));
    let second = tracker.evaluated_seconds(now);
    let latest = tracker.tally(second.saturating_sub(1)..second);
    let is_failing_now = !tracker.goal.is_met_by(latest.served_in_time, latest.total);
    let symptom = symptom.unwrap_or_else(|| "requests are late or fail".into());
    match ended {
        Some(_) if !is_failing_now && now.since(ended.unwrap_or(now)) > RECOVERY_GRACE_PERIOD => {
            Headline::new(
                Priority::Failing,
                "The goal is still missed, but the latest requests are served",
                more,
            )
        }
        Some(ended) if now.since(ended) > RECOVERY_GRACE_PERIOD + tracker.goal.time_limit => {
            Headline::new(
                Priority::Failing,
                format!("The fault is over, but the system stays down: {symptom}"),
                more,
            )
        }
        _ if injected().next().is_none() => Headline::new(
            Priority::Failing,
            format!("The design misses its goal without any fault: {symptom}"),
            more,
        ),
        _ => Headline::new(Priority::Failing, format!("The goal is missed: {symptom}"), more),
    }
}

/// Returns an action that ends the active faults. If no fault is active, returns actions that each inject a fault.
pub fn suggested_actions(world: &World<Node>) -> Vec<SuggestedAction> {
    let repair = |(id, condition, node): (_, _, &Node)| match condition {
        Condition::Down => Some(Input::Restart(id)),
        Condition::Paused => Some(Input::Resume(id)),
        Condition::Up => node.has_active_fault().then(|| Input::Command(id, "mend".into())),
    };
    let repairs: Vec<Input> = world.nodes().filter_map(repair).collect();
    if !repairs.is_empty() {
        return vec![SuggestedAction::new("End the fault", repairs)];
    }
    let parts = &world.config().design.parts;
    let flush = parts.iter().find(|part| part.kind == DesignPartKind::Cache);
    let flush =
        flush.map(|part| (format!("Flush {}", part.name), Input::Fault(part.id, "flush".into())));
    let slow = parts.iter().rfind(|part| part.kind.is_server());
    let slow = slow.map(|part| {
        (format!("Slow down {}", part.name), Input::Fault(part.id, "slow 200ms".into()))
    });
    let kill = parts.iter().find(|part| part.kind.is_server()).and_then(|part| part.nodes().last());
    let kill = kill.map(|node| (format!("Kill {node}"), Input::Crash(node)));
    [flush, slow, kill]
        .into_iter()
        .flatten()
        .map(|(label, input)| SuggestedAction::new(label, vec![input]))
        .collect()
}
