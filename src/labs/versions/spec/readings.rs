//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{NodeId, World, readings};

use super::ComparisonWithSingleVersion::{FarBetter, NoBetter};
use super::absence::Absence;
use super::{VersionsSpec, first_wrong_version, guard_state, is_correct, is_failure, users_state};
use crate::protocol::config::ToleranceMethod;
use crate::protocol::guard::VersionAttempt;
use crate::protocol::node::{Node, VERSIONS, version_index};
use crate::protocol::users::FinishedRequest;
use crate::view::headlines::has_test;

readings! {
    |spec: &VersionsSpec, world: &World<Node>|

    /// The last request got the right answer.
    goal "served" => users_state(world).is_some() && !last(world).is_some_and(|it| is_failure(it, world.config())),
    /// The last request got a wrong answer.
    goal "wrong-answer" => last(world).is_some_and(|it| it.answer.is_some() && is_failure(it, world.config())),
    /// The last request got no answer.
    goal "no-answer" => last(world).is_some_and(|it| it.answer.is_none()),
    /// All three versions have given the same answer.
    goal "unanimous" => guard_state(world).is_some_and(|guard| {
        guard.attempts[0].answer().is_some_and(|first| guard.votes_for(first, world.config()) == VERSIONS.len())
    }),
    /// Requests fail less than half as often as with a single version.
    goal "far-better" => spec.tally.compare_with_single_version(world.config()) == Some(FarBetter),
    /// Requests fail at least 80 % as often as with a single version.
    goal "no-better" => spec.tally.compare_with_single_version(world.config()) == Some(NoBetter),
    /// Users have received no wrong answer since the settings or a version last changed.
    goal "none-wrong" => spec.tally.wrong_answers == 0,
    /// At most two right answers were refused since the settings or a version last changed.
    goal "few-refused" => spec.tally.correct_but_refused <= 2,

    /// The first version whose last answer was wrong.
    selector "erring" => first_wrong_version(world),
    /// The first version whose answer was outvoted or rejected.
    selector "rejected" => guard_state(world).and_then(|guard| {
        VERSIONS.into_iter().find(|node| guard.is_rejected(version_index(*node), world.config()))
    }),

    /// The requests that have ended.
    metric count "requests" => spec.requests,
    /// The requests per 1,000 that got a wrong answer or none, in the whole run.
    metric count "without a right answer" in "of 1000" => {
        (spec.failed_requests * 1_000 + spec.requests / 2).checked_div(spec.requests).unwrap_or(0)
    },

    /// The versions for which the checker is waiting.
    fact nodes "awaited" => versions(world, |it| *it == VersionAttempt::Working)?,
    /// The pending request or its answer was lost on a cut link.
    fact flag "lost-in-cut" => spec.absences.request_loss == Some(Absence::CutOff),
    /// The pending request was lost because the checker was down.
    fact flag "lost-in-crash" => spec.absences.request_loss == Some(Absence::Down),
    /// The versions that missed the request because they were down.
    fact nodes "was-down" => absent(spec, Absence::Down),
    /// The versions that missed the request because they were paused.
    fact nodes "was-paused" => absent(spec, Absence::Paused),
    /// The versions that missed the request because they were cut off.
    fact nodes "was-cut-off" => absent(spec, Absence::CutOff),
    /// The versions that gave an answer that no test has refused.
    fact nodes "accepted" => versions(world, |it| matches!(it, VersionAttempt::Answered(_)))?,
    /// The versions whose answers the acceptance test has refused.
    fact nodes "refused" => versions(world, |it| matches!(it, VersionAttempt::Refused(_)))?,
    /// The versions that threw an exception.
    fact nodes "threw" => versions(world, |it| matches!(it, VersionAttempt::Threw(_)))?,
    /// The versions that did not answer in time.
    fact nodes "timed-out" => versions(world, |it| *it == VersionAttempt::TimedOut)?,
    /// The versions whose answers are correct for the user's last request.
    fact nodes "right" => {
        let is_right = |own| last(world).is_some_and(|last| is_correct(&last.input, own, world.config()));
        versions(world, |it| {
            matches!(it, VersionAttempt::Answered(own) | VersionAttempt::Refused(own) if is_right(own))
        })?
    },
    /// The versions whose answers agree with the one that the user received.
    fact nodes "supporters" => {
        let received = last(world)?.answer.as_ref()?;
        versions(world, |it| it.answer().is_some_and(|own| world.config().answers_agree(own, received)))?
    },
    /// The answers of at least two versions agree.
    fact flag "has-majority" => {
        let answers = guard_state(world)?.attempts.each_ref().map(VersionAttempt::answer);
        let mut pairs = [(0, 1), (0, 2), (1, 2)].into_iter().filter_map(|(a, b)| answers[a].zip(answers[b]));
        pairs.any(|(one, other)| world.config().answers_agree(one, other))
    },
    /// The recovery block has an acceptance test.
    fact flag "has-test" => has_test(world.config()),
    /// The answer that the user received passes the acceptance test.
    fact flag "passes-test" => {
        let last = last(world)?;
        world.config().test.rejection_reason(&last.input, last.answer.as_ref()?).is_none()
    },
    /// The checker takes a vote.
    fact flag "votes" => world.config().method() == ToleranceMethod::Vote,
    /// The requests per 1,000 without a correct answer since the settings or a version last changed.
    fact count "failures-per-thousand" => spec.tally.failures_per_thousand(),
    /// The configured failure rate of a version with bugs, in percent.
    fact count "error-percent" => world.config().errs,
}

/// Returns the user's last finished request.
fn last(world: &World<Node>) -> Option<&FinishedRequest> {
    users_state(world)?.last_finished.as_ref()
}

/// Returns the versions whose attempts pass a test, or `None` if the checker is down.
fn versions<'a>(
    world: &'a World<Node>,
    test: impl Fn(&'a VersionAttempt) -> bool,
) -> Option<Vec<NodeId>> {
    let attempts = VERSIONS.into_iter().zip(&guard_state(world)?.attempts);
    Some(attempts.filter(|(_, it)| test(it)).map(|(node, _)| node).collect())
}

fn absent(spec: &VersionsSpec, reason: Absence) -> impl Iterator<Item = NodeId> {
    VERSIONS.into_iter().filter(move |it| spec.absences.of(*it) == Some(reason))
}
