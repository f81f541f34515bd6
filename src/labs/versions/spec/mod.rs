//! The observer of a run. Unlike the nodes, it knows the correct answer to each request.

pub mod absence;
mod readings;

use faultline_kit::Definition;
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::{
    Audience, Belief, Broken, Claim, FieldType, FieldTypes, NodeId, Outcome, Phrase, Request,
    RequestLog, Span, Spec, Time, World, phrase,
};

use crate::protocol::config::{AcceptanceTest, Config, FailureMode, ToleranceMethod};
use crate::protocol::guard::{Decision, Guard, VersionAttempt};
use crate::protocol::message::Msg;
use crate::protocol::node::{GUARD, Node, USERS, VERSIONS};
use crate::protocol::programs::Numbers;
use crate::protocol::rules::Rule;
use crate::protocol::users::{FinishedRequest, Users};
use crate::protocol::version::Version;
use crate::view::{self, headlines};
use absence::{Absences, is_in_flight};
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "two-agree",
        means: "A vote returns only an answer on which at least two of the three versions agree.",
    },
    Definition {
        name: "tested-only",
        means: "A recovery block returns only an answer that passes its acceptance test.",
    },
    Definition {
        name: "same-start",
        means: "In a recovery block, every version starts from the original input.",
    },
    Definition {
        name: "as-it-was",
        means: "If all versions of a recovery block fail, the input is left unchanged.",
    },
];

/// Observer that checks the invariants and counts the requests without a correct answer.
#[derive(Clone)]
pub struct VersionsSpec {
    pub tally: Tally,
    /// When the user's latest request ended.
    pub last_result_at: Time,
    pub absences: Absences,
    /// The settings under which `tally` was counted.
    settings: ErrorRateSettings,
    /// Number of finished requests in the whole run.
    requests: u64,
    failed_requests: u64,
}

/// Number of recent requests whose individual results are kept.
pub const RECENT_RESULTS_MAX: usize = 100;
/// Minimum number of requests for a rate, so that a few unlucky ones do not decide it.
pub const SAMPLE_SIZE_MIN: u64 = 200;

/// The result of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestResult {
    Correct,
    Wrong,
    NoAnswer,
}

/// How the failure rate of all versions combined compares with the failure rate of a single version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ComparisonWithSingleVersion {
    /// The versions together fail less than half as often as a single version.
    FarBetter,
    Better,
    /// The versions together fail at least 80 % as often as a single version.
    NoBetter,
}

/// Statistics since the last change to the settings or to a version.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Tally {
    pub requests: u64,
    pub wrong_answers: u64,
    pub unanswered: u64,
    /// Ring buffer of the latest results, indexed by request count.
    pub recent_results: [Option<RequestResult>; RECENT_RESULTS_MAX],
    /// Number of correct answers that the acceptance test has refused.
    correct_but_refused: u64,
}

impl Tally {
    const EMPTY: Tally = Tally {
        requests: 0,
        wrong_answers: 0,
        unanswered: 0,
        recent_results: [None; RECENT_RESULTS_MAX],
        correct_but_refused: 0,
    };

    /// Returns the index of the newest of the recent results.
    pub fn newest_index(&self) -> Option<usize> {
        Some(self.requests.checked_sub(1)? as usize % RECENT_RESULTS_MAX)
    }

    fn add(&mut self, result: RequestResult) {
        self.recent_results[self.requests as usize % RECENT_RESULTS_MAX] = Some(result);
        self.requests += 1;
        self.wrong_answers += u64::from(result == RequestResult::Wrong);
        self.unanswered += u64::from(result == RequestResult::NoAnswer);
    }

    /// Compares the users' failure rate with that of a single version. Returns `None` if the sample is too small or no
    /// version can fail.
    pub fn compare_with_single_version(
        &self,
        config: &Config,
    ) -> Option<ComparisonWithSingleVersion> {
        let is_significant = self.requests >= SAMPLE_SIZE_MIN && config.errs > 0;
        let tenths = self.failures_per_thousand() / config.errs.max(1);
        is_significant.then_some(match tenths {
            0..5 => ComparisonWithSingleVersion::FarBetter,
            5..8 => ComparisonWithSingleVersion::Better,
            _ => ComparisonWithSingleVersion::NoBetter,
        })
    }

    /// Returns the number of requests per 1,000 that got no correct answer.
    pub fn failures_per_thousand(&self) -> u64 {
        ((self.wrong_answers + self.unanswered) * 1_000 + self.requests / 2)
            .checked_div(self.requests)
            .unwrap_or(0)
    }
}

/// The settings that affect how many answers are wrong.
type ErrorRateSettings = (u64, u64, u64, ToleranceMethod, FailureMode, AcceptanceTest);

fn error_rate_settings(config: &Config) -> ErrorRateSettings {
    (config.errs, config.common, config.tolerance, config.method(), config.mistakes, config.test)
}

impl Spec<Node> for VersionsSpec {
    const FIELD_TYPES: FieldTypes = &[
        ("decision", FieldType::Words(&["none yet", "an answer", "no answer"])),
        ("sorts", FieldType::Words(&["with a set", "as text", "by swapping"])),
    ];

    fn new(world: &World<Node>) -> VersionsSpec {
        let settings = error_rate_settings(world.config());
        VersionsSpec {
            tally: Tally::EMPTY,
            last_result_at: Time::ZERO,
            absences: Absences::default(),
            settings,
            requests: 0,
            failed_requests: 0,
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        self.absences.observe(world);
        for rule in world.fired() {
            match rule {
                Rule::GetAnswer | Rule::GetNothing | Rule::GiveUp => self.count_result(world),
                Rule::Refuse => self.count_refused(world),
                Rule::NewProgram | Rule::Mend => self.tally = Tally::EMPTY,
                _ => {}
            }
        }

        match guard_state(world) {
            Some(guard) if world.last().node == Some(GUARD) => check_guard_messages(guard, world),
            Some(_) | None => Ok(()),
        }
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        let is_erring = |node: &NodeId| {
            version_state(world, *node)
                .is_some_and(|it| it.last_answer_was_wrong && it.bugs_injected_at.is_some())
        };
        match VERSIONS.into_iter().find(is_erring) {
            Some(erring) => Some(phrase!("{erring}'s last answer was wrong")),
            None if is_in_flight(world, USERS, GUARD) => None,
            None => self.absences.request_loss.map(|_| phrase!("a request or its answer is lost")),
        }
    }

    /// Returns whether bugs keep failing a share of a fast stream of requests. The gaps between such failures are longer
    /// than the settling time, but they are not recoveries.
    fn is_repairing(&self, world: &World<Node>) -> bool {
        let config = world.config();
        let has_bugs = |node: &NodeId| {
            version_state(world, *node).is_some_and(|it| it.bugs_injected_at.is_some())
        };
        config.pause < view::MAX_PAUSE_FOR_STATISTICS_VIEW
            && config.errs > 0
            && match config.method() {
                ToleranceMethod::Vote => VERSIONS.into_iter().filter(has_bugs).count() > 1,
                ToleranceMethod::RecoveryBlock => {
                    VERSIONS.iter().any(has_bugs) && self.tally.wrong_answers > 0
                }
            }
    }

    fn audience(&self, _: &World<Node>) -> Audience {
        Audience::Clients("users", 1)
    }

    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        let Some(users) = users_state(world) else { return log.withdraw_all(0) };
        let is_wrong =
            || users.last_finished.as_ref().is_some_and(|last| is_failure(last, world.config()));
        for rule in world.fired() {
            match rule {
                Rule::Ask => {
                    // A manual request replaces the pending request. It gets a new deadline, unless no answer can come.
                    if view::is_connected(world, USERS) {
                        log.withdraw(0);
                    }
                    log.send(Request::of(0, world.config().request_timeout()));
                }
                Rule::GetAnswer if is_wrong() => log.answer(0, Outcome::Wrong),
                Rule::GetAnswer => log.answer(0, Outcome::Correct),
                Rule::GetNothing => log.answer(0, Outcome::Refused),
                Rule::GiveUp => log.answer(0, Outcome::Unanswered),
                _ => {}
            }
        }
    }

    /// Returns the time within which the next request is sent and answered: the pause plus the request timeout. A bug
    /// that has had no effect by then is considered to have no effect at all.
    fn settle(&self, world: &World<Node>) -> Span {
        world.config().pause + world.config().request_timeout()
    }

    /// Compares the answer that the guard has returned with the correct answer.
    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        let (Some(guard), GUARD) = (guard_state(world), node) else { return Vec::new() };
        let Decision::Answer(answer) = &guard.decision else { return Vec::new() };
        vec![Belief {
            about: "the answer",
            believes: answer.to_string().into(),
            truth: guard.checkpoint.sorted().to_string().into(),
            right: is_correct(&guard.checkpoint, answer, world.config()),
            note: format!("the input was {}", guard.checkpoint),
        }]
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claim(world, requests, self).into_iter().collect()
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: view::actions::suggested_actions(world) }
    }

    fn drawing(&self, world: &World<Node>, requests: &RequestLog) -> Option<Drawing> {
        Some(faultline_picture::drawing(view::Ballot::new(world, requests, self)))
    }
}

impl VersionsSpec {
    fn count_result(&mut self, world: &World<Node>) {
        let Some(last) = users_state(world).and_then(|users| users.last_finished.as_ref()) else {
            return;
        };

        self.reset_tally_if_settings_changed(world);
        let result = match &last.answer {
            None => RequestResult::NoAnswer,
            Some(answer) if is_correct(&last.input, answer, world.config()) => {
                RequestResult::Correct
            }
            Some(_) => RequestResult::Wrong,
        };

        self.requests += 1;
        self.failed_requests += u64::from(result != RequestResult::Correct);
        self.tally.add(result);
        self.last_result_at = world.now();
    }

    fn count_refused(&mut self, world: &World<Node>) {
        self.reset_tally_if_settings_changed(world);
        let Some(guard) = guard_state(world) else { return };
        // Versions run in order, so the most recent refusal is the last refused attempt in the list.
        let refused = guard.attempts.iter().rev().find_map(|it| match it {
            VersionAttempt::Refused(answer) => Some(answer),
            _ => None,
        });
        let right = refused.is_some_and(|answer| *answer == guard.checkpoint.sorted());
        self.tally.correct_but_refused += u64::from(right);
    }

    /// Resets the tally if the settings have changed.
    fn reset_tally_if_settings_changed(&mut self, world: &World<Node>) {
        let now = error_rate_settings(world.config());
        if now != self.settings {
            self.settings = now;
            self.tally = Tally::EMPTY;
        }
    }
}

/// Checks that the messages that the guard has just sent are consistent with the request's input and with the results
/// that the guard has received.
fn check_guard_messages(guard: &Guard, world: &World<Node>) -> Result<(), Broken> {
    let config = world.config();
    let broken = |invariant, why| Err(Broken { invariant, why });

    for (_, msg) in world.last_sent() {
        match (guard.method, msg) {
            (ToleranceMethod::Vote, Msg::Answer(_, answer))
                if guard.votes_for(answer, config) < 2 =>
            {
                return broken(
                    "two-agree",
                    phrase!("{answer} has only one vote", answer = answer.to_string()),
                );
            }
            (ToleranceMethod::RecoveryBlock, Msg::Answer(_, answer))
                if config.test.rejection_reason(&guard.checkpoint, answer).is_some() =>
            {
                let why = phrase!(
                    "{answer} was returned for {input}",
                    answer = answer.to_string(),
                    input = guard.checkpoint.to_string()
                );
                return broken("tested-only", why);
            }
            (ToleranceMethod::RecoveryBlock, Msg::Sort { numbers, .. })
                if *numbers != guard.checkpoint =>
            {
                let why = phrase!(
                    "a version starts from {numbers} instead of {input}",
                    numbers = numbers.to_string(),
                    input = guard.checkpoint.to_string()
                );
                return broken("same-start", why);
            }
            (ToleranceMethod::RecoveryBlock, Msg::Sorry(_))
                if guard.working_copy != guard.checkpoint =>
            {
                let why = phrase!(
                    "the numbers are left as {numbers} instead of {input}",
                    numbers = guard.working_copy.to_string(),
                    input = guard.checkpoint.to_string()
                );
                return broken("as-it-was", why);
            }
            _ => {}
        }
    }
    Ok(())
}

/// Returns whether `answer` is the sorted input or, when voting on the median, an acceptable median.
pub fn is_correct(input: &Numbers, answer: &Numbers, config: &Config) -> bool {
    *answer == input.sorted() || config.votes_on_median() && answer.is_median_of(input)
}

/// Returns whether a request got a wrong answer or no answer.
fn is_failure(last: &FinishedRequest, config: &Config) -> bool {
    last.answer.as_ref().is_none_or(|answer| !is_correct(&last.input, answer, config))
}

pub fn first_wrong_version(world: &World<Node>) -> Option<NodeId> {
    VERSIONS
        .into_iter()
        .find(|node| version_state(world, *node).is_some_and(|it| it.last_answer_was_wrong))
}

pub fn users_state(world: &World<Node>) -> Option<&Users> {
    match world.node(USERS)? {
        Node::Users(users) => Some(users),
        Node::Guard(_) | Node::Version(_) => None,
    }
}

pub fn guard_state(world: &World<Node>) -> Option<&Guard> {
    match world.node(GUARD)? {
        Node::Guard(guard) => Some(guard),
        Node::Users(_) | Node::Version(_) => None,
    }
}

pub fn version_state(world: &World<Node>, node: NodeId) -> Option<&Version> {
    match world.node(node)? {
        Node::Version(version) => Some(version),
        Node::Users(_) | Node::Guard(_) => None,
    }
}
