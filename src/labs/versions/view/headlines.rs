//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, NodeId, RequestLog, Span, World, claim, msg};

use super::{MAX_PAUSE_FOR_STATISTICS_VIEW, is_connected};
use crate::protocol::config::{AcceptanceTest, Config, ToleranceMethod};
use crate::protocol::guard::{Decision, Guard, VersionAttempt};
use crate::protocol::node::{GUARD, Node, USERS, VERSIONS, version_index};
use crate::protocol::programs::Numbers;
use crate::protocol::variants::Flaw;
use crate::spec::absence::{Absence, Absences};
use crate::spec::{
    ComparisonWithSingleVersion, Tally, VersionsSpec, first_wrong_version, guard_state, is_correct,
    users_state, version_state,
};

pub fn claim(world: &World<Node>, requests: &RequestLog, spec: &VersionsSpec) -> Option<Claim> {
    let is_connected = |node| is_connected(world, node);
    if is_connected(USERS)
        && let Some(loss) = spec.absences.request_loss
    {
        return Some(if loss == Absence::Down {
            claim!(request_lost_in_crash)
        } else {
            claim!(request_lost)
        });
    }

    if !is_connected(USERS) || requests.waiting(world.now()) > 0 {
        return None;
    }

    let guard = guard_state(world)?;
    let config = world.config();
    let is_complete = VERSIONS.into_iter().all(is_connected);
    let is_sporadic = requests.service().failed
        && can_answer(world)
        && requests.last_served_at().is_some_and(|at| world.now().since(at) < Span::from_ms(500));

    let can_compare = is_complete && spec.tally.compare_with_single_version(config).is_some();
    let specific = if config.pause < MAX_PAUSE_FOR_STATISTICS_VIEW {
        if spec.tally.requests == 0
            && requests.service().failed
            && users_state(world)?.pending.is_none()
        {
            // The user is still in the long pause that followed a single request.

            request_claim(world, guard, spec.absences, true)
                .filter(|it| ["no_tiebreaker", "too_few_answers"].contains(&it.id))
                .or_else(|| Some(claim!(last_request_failed)))
        } else if is_sporadic && !can_compare {
            Some(claim!(some_requests_fail))
        } else {
            if is_complete && world.roster().ids().iter().all(|it| world.is_prompt(*it)) {
                statistics_claim(world, &spec.tally)
            } else {
                None
            }
        }
    } else if requests.service().failed {
        request_claim(world, guard, spec.absences, true)
            .or_else(|| can_answer(world).then(|| claim!(last_request_failed)))
    } else {
        request_claim(world, guard, spec.absences, false).or_else(|| wait_claim(world, guard))
    };

    let is_calm = is_complete
        && requests.serves_everybody(world.now())
        && world.ledger().faults().all(|fault| !fault.present);
    specific.or_else(|| match guard.method {
        _ if !is_calm || guard.method != config.method() => None,
        ToleranceMethod::Vote => Some(claim!(voting)),
        ToleranceMethod::RecoveryBlock => has_test(config).then(|| claim!(testing)),
    })
}

/// Returns whether the checker is connected to the user, and to enough versions for an answer.
fn can_answer(world: &World<Node>) -> bool {
    let needs_two = world.config().method() == ToleranceMethod::Vote
        && ![Flaw::CountsPresent, Flaw::TakesFirst].into_iter().any(|it| world.config().has(it));
    let connected = VERSIONS.into_iter().filter(|it| is_connected(world, *it)).count();
    is_connected(world, USERS) && connected > usize::from(needs_two)
}

pub fn has_test(config: &Config) -> bool {
    !config.is_printed() && config.test != AcceptanceTest::Off
}

fn statistics_claim(world: &World<Node>, tally: &Tally) -> Option<Claim> {
    let config = world.config();
    let failures = tally.failures_per_thousand();
    let alone = config.errs * 10;
    let method = match config.method() {
        ToleranceMethod::Vote => msg!("vote"),
        ToleranceMethod::RecoveryBlock => msg!("recovery block"),
    };

    (count_buggy(world) == VERSIONS.len()).then(|| {
        match tally.compare_with_single_version(config) {
            None => claim!(all_have_bugs),
            Some(ComparisonWithSingleVersion::FarBetter) => {
                claim!(far_better, method, failures, alone)
            }
            Some(ComparisonWithSingleVersion::Better) => claim!(better, method, failures, alone),
            Some(ComparisonWithSingleVersion::NoBetter) => {
                claim!(no_better, method, failures, alone)
            }
        }
    })
}

/// Replaces the general headline about a wrong answer, which would seem to be why the user waits.
fn wait_claim(world: &World<Node>, guard: &Guard) -> Option<Claim> {
    first_wrong_version(world)?;
    let is_awaited = |it: &NodeId| guard.attempts[version_index(*it)] == VersionAttempt::Working;
    let versions: Vec<NodeId> = VERSIONS.into_iter().filter(is_awaited).collect();
    let is_delayed =
        |it: &NodeId| !(is_connected(world, *it) && world.is_prompt(*it) && world.is_prompt(GUARD));
    versions.iter().any(is_delayed).then(|| claim!(checker_waits, versions))
}

/// Counts the versions that have a bug and are not down.
fn count_buggy(world: &World<Node>) -> usize {
    VERSIONS.into_iter().filter_map(|it| version_state(world, it)?.bugs_injected_at).count()
}

/// Describes the latest request, once the user has received the guard's decision.
fn request_claim(
    world: &World<Node>,
    guard: &Guard,
    absences: Absences,
    is_failing: bool,
) -> Option<Claim> {
    let users = users_state(world).filter(|it| it.pending.is_none())?;
    let last = users.last_finished.as_ref()?;
    let config = world.config();
    let answer = match &guard.decision {
        Decision::Pending => return None,
        Decision::Answer(answer) => Some(answer),
        Decision::NoAnswer => None,
    };

    let is_right = answer.is_some_and(|answer| is_correct(&guard.checkpoint, answer, config));
    // A result says nothing about the present once a version that took part in it is gone.
    let is_gone = |node| !world.reaches(GUARD, node) || !world.reaches(node, GUARD);
    let mut attempts = VERSIONS.into_iter().zip(&guard.attempts);
    let lacked_a_vote = answer.is_none() && guard.attempts.contains(&VersionAttempt::TimedOut);
    if !lacked_a_vote && attempts.any(|(node, it)| it.answer().is_some() && is_gone(node)) {
        return (is_failing && !is_right).then(|| claim!(last_request_failed));
    }
    if guard.method != config.method()
        || absences.request_id != guard.request_id
        || last.answer.as_ref() != answer
        || is_right == is_failing
    {
        return None;
    }

    match guard.method {
        ToleranceMethod::Vote => vote_claim(guard, absences, config, answer, is_right),
        // The general headline would report the wrong answer of a version that this request did not use.
        ToleranceMethod::RecoveryBlock
            if is_right && matches!(guard.attempts[0], VersionAttempt::Answered(_)) =>
        {
            first_wrong_version(world).map(|_| claim!(first_suffices))
        }
        ToleranceMethod::RecoveryBlock => recovery_block_claim(guard, config, answer, is_right),
    }
}

fn vote_claim(
    guard: &Guard,
    absences: Absences,
    config: &Config,
    answer: Option<&Numbers>,
    is_right: bool,
) -> Option<Claim> {
    let answers = || guard.attempts.iter().filter_map(VersionAttempt::answer);
    let Some(answer) = answer else {
        return match answers().count() {
            0 | 1 => Some(claim!(too_few_answers)),
            // The tolerance has changed since the vote.
            _ if answers().any(|it| guard.votes_for(it, config) > 1) => None,
            3 if answers().all(|it| is_correct(&guard.checkpoint, it, config)) => {
                Some(claim!(right_but_different))
            }
            3 => Some(claim!(no_majority)),
            _ => {
                let is_missing =
                    |it: &NodeId| guard.attempts[version_index(*it)].answer().is_none();
                VERSIONS.into_iter().find(is_missing).map(|version| claim!(no_tiebreaker, version))
            }
        };
    };

    let own_answer = |node: &NodeId| guard.attempts[version_index(*node)].answer();
    let disagrees =
        |node: &NodeId| own_answer(node).is_none_or(|own| !config.answers_agree(own, answer));
    let dissenter = VERSIONS.into_iter().find(disagrees);
    let is_outvoted = dissenter.is_some_and(|node| own_answer(&node).is_some());
    match (is_right, guard.votes_for(answer, config)) {
        (_, 0 | 1) => (answers().count() == 1).then(|| claim!(single_version)),
        (true, _) if is_outvoted => Some(claim!(outvoted, version = dissenter)),
        (true, _) => dissenter.map(|version| match absences.of(version) {
            Some(Absence::Down) => claim!(voted_while_down, version),
            Some(Absence::Paused) => claim!(voted_while_paused, version),
            Some(Absence::CutOff) => claim!(voted_while_cut_off, version),
            None => claim!(two_suffice, version),
        }),
        (false, _) if config.votes_on_median() => Some(claim!(vote_is_wrong)),
        (false, 3) => Some(claim!(mistake_shared_by_all)),
        (false, _) if is_outvoted => Some(claim!(mistake_shared_by_two)),
        (false, _) => Some(claim!(vote_is_wrong)),
    }
}

fn recovery_block_claim(
    guard: &Guard,
    config: &Config,
    answer: Option<&Numbers>,
    is_right: bool,
) -> Option<Claim> {
    let version = VERSIONS[0];
    match answer {
        Some(_) if is_right => match guard.attempts[0] {
            VersionAttempt::Refused(_) => {
                let is_refused = |node: &NodeId| {
                    matches!(guard.attempts[version_index(*node)], VersionAttempt::Refused(_))
                };
                let versions: Vec<NodeId> = VERSIONS.into_iter().filter(is_refused).collect();
                Some(claim!(rejected_then_right, versions))
            }
            VersionAttempt::Threw(_) => Some(claim!(exception_then_right, version)),
            VersionAttempt::TimedOut => Some(claim!(timeout_then_right, version)),
            VersionAttempt::NotStarted | VersionAttempt::Working | VersionAttempt::Answered(_) => {
                None
            }
        },
        Some(_) if !has_test(config) => Some(claim!(wrong_and_untested)),
        Some(answer) => {
            let rejection = config.test.rejection_reason(&guard.checkpoint, answer);
            rejection.is_none().then(|| claim!(wrong_answer_passed))
        }
        None if guard.attempts.contains(&VersionAttempt::Refused(guard.checkpoint.sorted())) => {
            Some(claim!(right_answer_rejected))
        }
        None => Some(claim!(all_failed)),
    }
}
