//! Turns the result of a search into a description and a script that reproduces it.

use faultline_kit::design::{DesignSearch, SearchReport};
use faultline_kit::words::{capitalized, format_list, format_share};
use faultline_sim::language::join_sentences;
use faultline_sim::{tr, trn};

use super::faults::{FaultKind, TimedFault};
use super::judge::Weakness;
use super::measure::{HOLD_SECONDS, start_of_second};
use super::runs::{BASELINE_SECONDS, LONG_TRIAL_SECONDS, Plan, TRIAL_SECONDS};
use super::{SEEDS, Search, Verdict};
use crate::protocol::language::DesignPartKind;
use crate::spec::goals::Tally;

pub fn format_served(tally: Tally) -> String {
    format_share(tally.served_in_time * 1_000_000 / tally.total.max(1))
}

/// Returns the report of a search, which may still be in progress.
pub fn build_report(search: &Search) -> SearchReport {
    let verdict = search.verdict();
    let (title, mut description, mut script) = match (search.weakness, search.finding) {
        (Some(weakness), _) => describe_weakness(search, weakness),
        (None, Some((verdict, fault))) => {
            let (title, description) = describe_finding(search, verdict, fault);
            (title, description, Some(replay_script(search, fault)))
        }
        (None, None) if search.is_complete => (
            tr!("No fault that was tried breaks it"),
            tr!("No single fault that was tried made it miss a goal in four of five runs, except complete failures of parts that every request needs.").into(),
            None,
        ),
        (None, None) => (tr!("Nothing found so far"), tr!("The search stopped before it had a result.").into(), None),
    };

    let mut title = title;
    // The findings that neither the verdict nor the advice is about.
    let mut details = Vec::new();
    // Goals do not count dropped jobs unless the queue has a goal of its own, so the verdict stays as it is.
    if let Some((timed, count)) = search.most_dropped_jobs() {
        let fault = timed.describe(&search.candidates);
        let damage = trn!(
            count,
            "There is lasting damage when {fault}: 1 job is dropped.",
            "There is lasting damage when {fault}: {count} jobs are dropped."
        );

        if search.is_complete && verdict >= Verdict::MissesGoal {
            // The damage is the worst finding, and it contradicts a description of a full recovery.
            description = damage;
            title = if verdict == Verdict::Withstands {
                tr!("Meets its goal, but drops jobs")
            } else {
                tr!("Drops jobs")
            };
            script = Some(replay_script(search, timed));
        } else {
            details.push(damage);
        }
    }

    if let Some((node, run)) = search.lost_replicas().first()
        && search.weakness.is_none()
    {
        let (share, requests) = search.describe_served(&[*run]);
        let (goal, tally) = search.served(&[*run]);
        if search.design.goals[goal].is_met_by(tally.served_in_time, tally.total) {
            details.push(tr!(
                "If one of several replicas stays down, at least {share} of {requests} are still served in time."
            ));
        } else {
            let loss = tr!(
                "If one of several replicas stays down, the worst case is {node}: {share} of {requests} are served in time."
            );
            description = join_sentences(&[description, loss]);
        }
    }
    details.push(describe_scope(search));

    let name = |part: &usize| match &search.design.parts[*part] {
        part if part.replicas() == 1 => part.name.clone(),
        part => tr!("every replica of {part}", part = part.name),
    };
    SearchReport {
        verdict: if verdict == Verdict::Withstands && !search.is_complete {
            "incomplete"
        } else {
            verdict.id()
        },
        is_broken: verdict <= Verdict::Spreads,
        title: title.into(),
        description,
        advice: general_hint(verdict),
        search_scope: join_sentences(&details),
        single_points_of_failure: search
            .single_points_of_failure
            .iter()
            .flatten()
            .map(name)
            .collect(),
        script,
        runs: search.runs(),
        events: search.events_processed,
    }
}

/// Returns the hint for users of the library. The page and the command line show only advice that a rerun has tested.
fn general_hint(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::MissesWithoutFault => {
            "Look for a part whose threads are all busy, or for a call whose slowest answers exceed the goal."
        }
        Verdict::StaysDown | Verdict::SlowToRecover => {
            "Look for what keeps the load high after the fault: a backlog, retries or cache misses."
        }
        Verdict::Spreads => {
            "Contain the fault: shorten the timeout of the call, limit its calls in flight, or leave more spare capacity."
        }
        Verdict::MissesGoal => {
            "To find its limit, raise the load or give a call retries, and search again."
        }
        Verdict::Withstands => "",
    }
}

impl Search {
    /// Returns the offset of the first seed with which a goal is missed without a fault, or 0.
    pub(super) fn failing_seed(&self) -> u8 {
        let Some(Weakness::MissedGoal(goal, _)) = self.weakness else { return 0 };
        let is_failing = |seed: &u8| {
            let tally = self.measurements[&Plan::Baseline.with_seed(*seed)]
                .tally(goal, 0..BASELINE_SECONDS);
            !self.design.goals[goal].is_met_by(tally.served_in_time, tally.total)
        };
        (0..SEEDS).find(is_failing).unwrap_or(0)
    }

    /// Names what a goal counts: "the requests of people" or "the jobs".
    pub(super) fn counted_by(&self, goal: usize) -> String {
        let part = &self.design.parts[self.design.goals[goal].part];
        let count = |kind| self.design.parts.iter().filter(|it| it.kind == kind).count();
        match part.kind {
            DesignPartKind::Queue if count(part.kind) > 1 => {
                tr!("the jobs in {queue}", queue = part.name)
            }
            DesignPartKind::Queue => tr!("the jobs").into(),
            _ if count(part.kind) > 1 => tr!("the requests of {users}", users = part.name),
            _ => tr!("the requests").into(),
        }
    }
}

fn describe_weakness(
    search: &Search,
    weakness: Weakness,
) -> (&'static str, String, Option<String>) {
    let mut setup = search.setup.clone();
    setup.seed = setup.seed.wrapping_add(search.failing_seed().into());
    let script = Some(format!("{setup}\n{BASELINE_SECONDS}s stop\n"));

    match weakness {
        Weakness::MissedGoal(index, tally) => {
            let share = format_served(tally);
            let requests = search.counted_by(index);
            let goal = search.design.goals[index].describe();
            // Translators: In this file, {requests} is "the requests" or "the jobs", {fault} is a clause, and "it" is the design.
            let description = tr!(
                "It misses its goal without a fault: over {SEEDS} runs, {share} of {requests} are served in time, and the goal is {goal}."
            );
            (tr!("Misses its goal without a fault"), description, script)
        }
        Weakness::GrowingBacklog(index) => {
            let part = &search.design.parts[index].name;
            let size = search.measurements[&Plan::Baseline.with_seed(0)].backlogs[index][3];
            let description = tr!(
                "It is overloaded without a fault: the backlog of {part} keeps growing, and is {size} after {BASELINE_SECONDS} s."
            );
            (tr!("Overloaded without a fault"), description, script)
        }
    }
}

fn describe_finding(
    search: &Search,
    verdict: Verdict,
    timed: TimedFault,
) -> (&'static str, String) {
    let key = search.decisive_run(timed);
    let judged = search.judgements[&key];
    let run = &search.measurements[&key];
    let fault = timed.describe(&search.candidates);
    let requests = search.counted_by(judged.goal);
    let goal = search.design.goals[judged.goal].describe();
    let last = run.tally(judged.goal, run.seconds() - HOLD_SECONDS..run.seconds());
    let share = format_served(last);

    let minutes = LONG_TRIAL_SECONDS / 60;
    match (verdict, judged.recovery_seconds) {
        (Verdict::StaysDown, _) if last.served_in_time == 0 => (
            tr!("Stays down"),
            tr!(
                "It stays down: {fault}, and {minutes} minutes later none of {requests} are served in time."
            ),
        ),
        (Verdict::StaysDown, _) => (
            tr!("Stays down"),
            tr!(
                "It stays down: {fault}, and {minutes} minutes later it has not recovered. By then {share} of {requests} are served in time, and the goal is {goal}."
            ),
        ),
        (_, None) => (
            tr!("Does not always recover"),
            tr!(
                "It does not always recover: {fault}, and in this run it has not recovered {minutes} minutes later."
            ),
        ),
        (Verdict::SlowToRecover, Some(seconds)) => (
            tr!("Slow to recover"),
            tr!(
                "It is slow to recover: {fault}, and {requests} meet their goal again for good only if they begin at least {seconds} s after the fault."
            ),
        ),
        (Verdict::Spreads, _) if judged.verdict == Verdict::Spreads => {
            let faults = timed.candidates(&search.candidates);
            let either = |first, second| tr!("{first} or {second}");
            let parts = faults.map(|it| it.target.to_string()).reduce(either).unwrap_or_default();
            let share = format_share(judged.collateral_ppm);
            (
                tr!("Spreads"),
                tr!(
                    "The fault spreads: {fault}, and {share} of {requests} are lost although they do not need {parts}."
                ),
            )
        }
        (_, Some(seconds)) if judged.verdict == Verdict::SlowToRecover => (
            tr!("Is sometimes slow to recover"),
            tr!(
                "It is sometimes slow to recover: {fault}, and in this run {requests} meet their goal again only if they begin at least {seconds} s after the fault."
            ),
        ),
        _ if !search.is_complete => (
            tr!("Nothing worse found so far"),
            tr!(
                "The search stopped early. So far, {requests} miss their goal for a moment when {fault}."
            ),
        ),
        _ => {
            let is_slow = |(key, it): &(&super::RunKey, &super::Judgement)| {
                key.cure.is_none() && it.verdict <= Verdict::SlowToRecover
            };
            match search.judgements.iter().filter(is_slow).count() {
                0 => (
                    tr!("Recovers from everything tried"),
                    tr!(
                        "It recovered from everything tried. {requests} miss their goal for a moment when {fault}.",
                        requests = capitalized(&requests)
                    ),
                ),
                _ => (
                    tr!("Usually recovers"),
                    tr!(
                        "It recovered late or not at all in some runs, but with no fault in four of five. {requests} miss their goal for a moment when {fault}.",
                        requests = capitalized(&requests)
                    ),
                ),
            }
        }
    }
}

fn describe_scope(search: &Search) -> String {
    let is_tried = |index: &usize| {
        search.measurements.contains_key(&TimedFault::single(*index, &search.candidates).trial(0))
    };
    let tried: Vec<FaultKind> = (0..search.candidates.len())
        .filter(is_tried)
        .map(|it| search.candidates[it].kind)
        .collect();

    let mut kinds: Vec<&str> = Vec::new();
    for kind in tried.iter().map(|kind| kind.plural()) {
        if !kinds.contains(&kind) {
            kinds.push(kind);
        }
    }

    let pairs = search.measurements.keys().filter_map(|key| match key.plan {
        Plan::Trial(TimedFault { first, second: Some(second), .. }) => Some((first, second)),
        _ => None,
    });
    let mut pairs: Vec<(u8, u8)> = pairs.collect();
    pairs.dedup();

    let mut sentences = vec![match tried.len() {
        0 => tr!("No temporary fault was tried.").into(),
        count => {
            trn!(
                count,
                "Tried {count} faults of up to 8 s, one at a time: {kinds}.",
                "Tried {count} faults of up to 8 s, one at a time: {kinds}.",
                kinds = format_list(&kinds)
            )
        }
    }];

    sentences.extend(match pairs.len() {
        0 => None,
        1 => Some(tr!("The most harmful faults of two parts were also tried as a pair.").into()),
        count => Some(trn!(
            count,
            "The most harmful faults of the parts were also tried in {count} pairs.",
            "The most harmful faults of the parts were also tried in {count} pairs."
        )),
    });

    sentences.extend(match search.single_points_of_failure {
        Some(_) if search.weakness.is_some() => Some(
            tr!("A design that fails without a fault can hide its single points of failure.").into(),
        ),
        Some(_) => Some(
            tr!("To find the single points of failure, one replica of each part was crashed for good.")
                .into(),
        ),
        None => search
            .audited_verdict
            .is_none()
            .then(|| tr!("The single points of failure are not known yet.").into()),
    });

    sentences.extend(
        (!search.is_complete).then(|| {
            tr!("The search stopped early, so a milder or a worse fault may exist.").into()
        }),
    );

    sentences.extend((!tried.is_empty()).then(|| {
        tr!("This is not a proof: other severities and combinations were not tried.").into()
    }));
    join_sentences(&sentences)
}

fn replay_script(search: &Search, fault: TimedFault) -> String {
    let key = if search.judgements.contains_key(&search.decisive_run(fault)) {
        search.decisive_run(fault)
    } else {
        fault.trial(0)
    };

    let judged = search.judgements[&key];
    let run = &search.measurements[&key];
    let inputs = fault.inputs(&search.candidates).into_iter();
    let mut lines: Vec<(u64, String)> =
        inputs.map(|(second, it)| (second, it.to_string())).collect();
    let limit = search.design.goals[judged.goal].time_limit.us().div_ceil(1_000_000);

    let missed_at = run
        .missed_at
        .iter()
        .copied()
        .find(|at| judged.missed_from.is_some_and(|from| *at > from + 4));

    let end = fault.end_second(&search.candidates)
        + judged.recovery_seconds.map_or(TRIAL_SECONDS, |it| it + 12)
        + limit;
    lines.extend(missed_at.map(|second| (second, "expect not goal-met".into())));
    lines.push((end.max(missed_at.unwrap_or(0)), "stop".into()));
    lines.sort_by_key(|(second, _)| *second);
    lines.into_iter().fold(format!("{}\n", search.setup), |script, (second, action)| {
        format!("{script}{} {action}\n", start_of_second(second).to_script())
    })
}
