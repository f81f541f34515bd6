//! Collects a node's local knowledge for the decisions of `practice.txt`.

use faultline_kit::budget::{BudgetKind, TOKEN};
use faultline_kit::path::{Msg, PathNode, Timer};
use faultline_sim::language::translate;
use faultline_sim::practice::{Facts, Viewpoint, ms};
use faultline_sim::tr;

use super::retrier::Retrier;

/// More keys do not fit on a phone.
const KEYS_MAX: usize = 8;

pub fn facts(view: &Viewpoint<PathNode<Retrier>>) -> Option<Facts> {
    let Viewpoint { node, config, .. } = view;
    let keys = &node.mech.store.keys_in_insertion_order;

    match (view.message, view.timer) {
        (Some((_, Msg::Reply(reply))), _) if !reply.outcome.is_good() => {
            let job = node.jobs.get(node.calls.get(reply.call)?.job_id)?;
            let budget = match config.budget_kind {
                BudgetKind::None => tr!("no limit").into(),
                _ => (node.mech.budget.tokens() / TOKEN).to_string(),
            };

            Some(
                view.facts("failure")
                    .event(tr!("Result"), translate(reply.outcome.word()))
                    .event(tr!("Retry-After"), reply.pushback.map_or("–".into(), ms))
                    .memory(tr!("Attempts made"), job.calls)
                    .memory(tr!("Attempts allowed"), config.attempts)
                    .memory(tr!("Retries left in the budget"), budget)
                    .memory(tr!("Backoff"), ms(config.base)),
            )
        }
        (_, Some(Timer::Work)) if node.jobs.len() == 1 && keys.len() <= KEYS_MAX => {
            let job = node.jobs.values().next()?;
            let tiles =
                keys.iter().map(|key| [key.serial().to_string(), String::new(), String::new()]);
            Some(
                view.facts("execute")
                    .event(tr!("Idempotency key"), job.key.serial().to_string())
                    .event(tr!("Attempt"), job.attempt)
                    .panel(tr!("Keys of the requests that you have executed"), tiles),
            )
        }
        _ => None,
    }
}
