//! The goals of challenges: `design budget N` and `design withstands VERDICT`.

use faultline_kit::Setup;
use faultline_kit::design::{Audit, DesignError, DesignSearch};
use faultline_sim::tr;

use super::search::{Search, Verdict};
use crate::parse_design;
use crate::protocol::language::Design;

/// The settings that describe the workload. They belong to the problem that the learner must solve, so a challenge with
/// a thread budget does not let the learner change them.
const WORKLOAD_SETTINGS: [&str; 7] =
    ["rate", "arrivals", "work", "spread", "slowdown", "keys", "ttl"];

/// Starts checking a learner's design (`actual`) against a requirement. `given` holds the design that the learner
/// started from.
pub fn start_audit(
    requirement: &str,
    given: &Setup,
    actual: &Setup,
) -> Result<Box<dyn Audit>, DesignError> {
    let parse = |setup| parse_design(setup).map_err(DesignError::InvalidDesign);
    let verdicts =
        [Verdict::StaysDown, Verdict::SlowToRecover, Verdict::Spreads, Verdict::MissesGoal];

    match requirement.split_once(' ') {
        Some(("budget", threads)) if let Ok(threads) = threads.parse() => {
            Ok(Box::new(StaticAudit(
                check_budget(&parse(given)?, &parse(actual)?, threads)
                    .map_err(DesignError::MissedGoal),
            )))
        }
        Some(("withstands", id))
            if let Some(verdict) = verdicts.into_iter().find(|verdict| verdict.id() == id) =>
        {
            Ok(Box::new(Search::for_verdict(actual, verdict).map_err(DesignError::InvalidDesign)?))
        }
        _ => {
            let ids = verdicts.map(Verdict::id).join(", ");
            Err(DesignError::InvalidGoal(format!(
                "expected `design budget` and a number of threads, or `design withstands` and one of: {ids}"
            )))
        }
    }
}

/// An audit whose result is known without running the design.
struct StaticAudit(Result<(), DesignError>);

impl Audit for StaticAudit {
    fn poll(&mut self, _: u64) -> Option<Result<(), DesignError>> {
        Some(self.0.clone())
    }
}

impl Audit for Search {
    fn search(&self) -> Option<&dyn DesignSearch> {
        Some(self)
    }

    fn accept_run_result(&mut self, result: &[u64]) {
        self.accept(result);
    }

    fn poll(&mut self, events: u64) -> Option<Result<(), DesignError>> {
        if self.advance(events) {
            return None;
        }
        Some(if self.is_complete() && self.verdict() == Verdict::Withstands {
            Ok(())
        } else {
            Err(DesignError::MissedGoal(self.report().description))
        })
    }
}

/// Checks that `actual` solves the same problem as `given`, with at most `extra` more threads.
fn check_budget(given: &Design, actual: &Design, extra: u64) -> Result<(), String> {
    if let Some(new) = actual.parts.iter().find(|part| given.index_of(part.id).is_none()) {
        return Err(tr!("The budget does not cover the new part {part}.", part = new.name));
    }

    let mut added = 0;
    for old in &given.parts {
        let Some(new) = actual.parts.iter().find(|part| (part.id, part.kind) == (old.id, old.kind))
        else {
            return Err(tr!(
                "The design must keep `{keyword} {part}`.",
                keyword = old.kind.keyword(),
                part = old.name
            ));
        };

        for (setting, value) in
            old.values.iter().filter(|(setting, _)| WORKLOAD_SETTINGS.contains(&setting.name))
        {
            if new.values.get(setting.name) != Some(value) {
                return Err(tr!(
                    "`{setting}={value}` of {part} is part of the problem and must stay.",
                    setting = setting.name,
                    value = setting.format(value),
                    part = old.name
                ));
            }
        }

        // Removing threads from one part does not offset threads added to another.
        added += new.threads().saturating_sub(old.threads());
    }

    let calls = |design: &Design| {
        let call = |call: &crate::protocol::language::Call| {
            let clauses = &call.clauses;
            let to = &design.parts[call.to];
            let copies = if clauses.calls_each_replica { to.replicas() } else { 1 };
            (design.parts[call.from].id, to.id, clauses.is_optional, copies, clauses.share)
        };
        design.calls.iter().map(call).collect::<Vec<_>>()
    };

    let old = calls(given);
    let new = calls(actual);
    let changed = old.iter().chain(&new).filter(|it| !old.contains(it) || !new.contains(it));
    if let Some((from, to, ..)) = changed.min() {
        return Err(tr!(
            "Whether {from} needs {to} is part of the problem: change only the policies of the given calls."
        ));
    }

    let goals = |design: &Design| {
        design
            .goals
            .iter()
            .map(|goal| (design.parts[goal.part].id, goal.share, goal.time_limit))
            .collect::<Vec<_>>()
    };

    if goals(given) != goals(actual) {
        return Err(tr!("The goals are part of the problem and must stay.").into());
    }
    if added > extra {
        return Err(tr!("Threads added, counting all replicas: {added}. The budget is {extra}."));
    }
    Ok(())
}
