//! The facts of the picture: the input, each version's answer, the vote or the test, and the user's result. When requests
//! are too fast to follow, the last hundred results are shown instead.

pub mod actions;
pub mod headlines;
mod single;
mod statistics;
mod tiles;

use faultline_picture::{Sheet, Subject, Tone};
use faultline_sim::language::translate;
use faultline_sim::{Condition, NodeId, RequestLog, Span, World, tr};

use crate::LAB;
use crate::protocol::config::{AcceptanceTest, Config, ToleranceMethod};
use crate::protocol::guard::{Decision, Guard, VersionAttempt};
use crate::protocol::node::{GUARD, Node, USERS, VERSIONS, initial_program, version_index};
use crate::protocol::programs::{Numbers, Program};
use crate::spec::absence::{Absence, Absences, is_in_flight};
use crate::spec::{Tally, VersionsSpec, guard_state, is_correct, users_state, version_state};

/// If the pause between requests is shorter than this, single requests are too fast to follow, and the stage shows
/// statistics instead.
pub const MAX_PAUSE_FOR_STATISTICS_VIEW: Span = Span::from_ms(200);

/// Everything that the picture shows.
#[derive(PartialEq)]
pub struct Ballot {
    input: Numbers,
    wants_median: bool,
    /// Whether the request was decided before the latest fault or change of method.
    pub is_outdated: bool,
    is_method_replaced: bool,
    /// Whether the checker has called a version, and lost its record of that in a crash.
    is_forgotten: bool,
    pub versions: [VersionView; 3],
    /// The acceptance test of a recovery block, or `None` for a vote.
    test: Option<AcceptanceTest>,
    decision: Decision,
    pub received: Received,
    is_user_connected: bool,
    /// Whether the user is neither in a long pause nor waiting for a lost request.
    has_traffic: bool,
    /// The percentage of mistakes that come from the shared library.
    shared_percent: u64,
    /// The statistics, if they replace the single request.
    pub tally: Option<Tally>,
    /// The failures per 1,000 requests that one faulty version is set to have, once the sample allows a comparison.
    failures_alone: Option<u64>,
}

#[derive(PartialEq)]
pub struct VersionView {
    id: NodeId,
    program: Program,
    has_bug: bool,
    answer: Option<Numbers>,
    /// The checker's verdict on the answer. It is good if the answer counts, even if it is wrong.
    pub verdict: (String, Tone),
    /// The input that an earlier version left behind, if it differs from the user's.
    damaged_input: Option<Numbers>,
    is_asked: bool,
    /// Whether messages get from the checker to this version, and whether they get back.
    pub open_ways: [bool; 2],
    /// Whether the user's requests can reach this version, and its answers can return.
    pub is_connected: bool,
}

/// What the user has received.
#[derive(Debug, PartialEq)]
pub enum Received {
    Idle,
    Waiting,
    NoAnswer,
    Right(Numbers),
    Wrong(Numbers),
}

impl Ballot {
    pub fn new(world: &World<Node>, requests: &RequestLog, spec: &VersionsSpec) -> Ballot {
        let tally = &spec.tally;
        let latest_input = users_state(world).and_then(|users| match &users.pending {
            Some((_, input)) => Some(input),
            None => users.last_finished.as_ref().map(|last| &last.input),
        });

        // If the checker has crashed or has not received the user's latest request, show that request without results.
        let mut idle = Guard::new(world.config().method());
        if let Some(input) = latest_input {
            idle.checkpoint.clone_from(input);
        }

        let guard = guard_state(world)
            .filter(|guard| guard.request_id == spec.absences.request_id)
            .unwrap_or(&idle);
        let config = world.config();
        let is_vote = guard.method == ToleranceMethod::Vote;
        let versions = VERSIONS.map(|id| VersionView::new(world, guard, id, spec.absences));

        let has_bugs = versions.iter().any(|it| it.has_bug);
        Ballot {
            input: guard.checkpoint.clone(),
            wants_median: is_vote && config.votes_on_median(),
            is_outdated: is_outdated(world, requests, guard),
            is_method_replaced: guard.method != config.method(),
            is_forgotten: !versions[0].is_asked && spec.absences.was_called.contains(&true),
            versions,
            test: (!is_vote).then_some(if config.is_printed() {
                AcceptanceTest::Off
            } else {
                config.test
            }),
            decision: guard.decision.clone(),
            received: received(world, requests, guard),
            is_user_connected: is_connected(world, USERS),
            has_traffic: world.now().since(spec.last_result_at) < MAX_PAUSE_FOR_STATISTICS_VIEW
                || spec.absences.request_loss.is_none()
                    && users_state(world).is_some_and(|it| it.pending.is_some()),
            shared_percent: config.common,
            tally: (config.pause < MAX_PAUSE_FOR_STATISTICS_VIEW).then_some(*tally),
            failures_alone: if has_bugs {
                tally.compare_with_single_version(config).map(|_| config.errs * 10)
            } else {
                None
            },
        }
    }

    /// Returns the caption of the checker.
    fn checker_note(&self, sheet: &Sheet) -> (&'static str, Tone) {
        let job = match self.test {
            _ if self.is_method_replaced => "",
            None => tr!("Takes the majority"),
            Some(AcceptanceTest::Off) => tr!("Only catches exceptions"),
            Some(_) => tr!("Tests each answer in turn"),
        };
        stopped_note(sheet, GUARD).unwrap_or((job, Tone::Quiet))
    }
}

impl Subject for Ballot {
    fn draw(&self, sheet: &mut Sheet) {
        match &self.tally {
            Some(tally) => statistics::draw(sheet, self, tally),
            None => single::draw(sheet, self),
        }
    }

    fn table(&self) -> Vec<(String, String)> {
        if let Some(tally) = &self.tally {
            return vec![(
                tr!("Failures per 1000 requests").into(),
                tally.failures_per_thousand().to_string(),
            )];
        }

        let row = |id, answer: Option<&Numbers>| {
            (LAB.node_name(id), answer.map_or(tr!("no answer").into(), Numbers::to_string))
        };
        let mut rows = vec![(tr!("Input").into(), self.input.to_string())];
        rows.extend(self.versions.iter().map(|it| row(it.id, it.answer.as_ref())));
        rows.push(row(USERS, self.received.answer()));
        rows
    }
}

impl Received {
    fn answer(&self) -> Option<&Numbers> {
        let (Received::Right(answer) | Received::Wrong(answer)) = self else { return None };
        Some(answer)
    }
}

impl VersionView {
    fn new(world: &World<Node>, guard: &Guard, id: NodeId, absences: Absences) -> VersionView {
        let index = version_index(id);
        let state = version_state(world, id);
        let attempt = &guard.attempts[index];
        let input = &guard.inputs[index];

        let is_asked = *attempt != VersionAttempt::NotStarted;
        VersionView {
            id,
            program: state.map_or(initial_program(id), |it| it.program),
            has_bug: state.is_some_and(|it| it.bugs_injected_at.is_some()),
            answer: match attempt {
                VersionAttempt::Answered(it)
                | VersionAttempt::Refused(it)
                | VersionAttempt::Threw(it) => Some(it.clone()),
                _ => None,
            },
            verdict: match absences.of(id).filter(|_| is_asked) {
                Some(Absence::Down) => (tr!("No answer: it was down").into(), Tone::Bad),
                Some(Absence::Paused) => (tr!("No answer: it was paused").into(), Tone::Bad),
                Some(Absence::CutOff) => (tr!("No answer: it was cut off").into(), Tone::Bad),
                None if *attempt == VersionAttempt::Working
                    && is_in_flight(world, id, GUARD)
                    && !world.is_prompt(GUARD) =>
                {
                    (tr!("Answer waits at the checker").into(), Tone::Quiet)
                }
                None => verdict(guard, world.config(), index),
            },
            damaged_input: (is_asked
                && guard.method != ToleranceMethod::Vote
                && *input != guard.checkpoint)
                .then(|| input.clone()),
            is_asked,
            open_ways: [
                world.reaches(GUARD, id)
                    && (absences.of(id).is_none() || absences.was_called[index]),
                world.reaches(id, GUARD),
            ],
            is_connected: is_connected(world, USERS) && is_connected(world, id),
        }
    }

    /// Describes the version's program. `is_sign_bug` is whether the shared library's bug is the one that matters.
    fn note(&self, sheet: &Sheet, is_sign_bug: bool) -> (String, Tone) {
        match stopped_note(sheet, self.id) {
            Some((note, tone)) => (note.into(), tone),
            None if self.has_bug && is_sign_bug => {
                (tr!("Bug: drops minus signs").into(), Tone::Bad)
            }
            None if self.has_bug => {
                (tr!("Bug: {behaviour}", behaviour = self.program.bug_description()), Tone::Bad)
            }
            None => (tr!("Has no bug").into(), Tone::Quiet),
        }
    }
}

fn stopped_note(sheet: &Sheet, node: NodeId) -> Option<(&'static str, Tone)> {
    match sheet.condition(node) {
        Condition::Up => None,
        Condition::Paused => Some((tr!("Is paused"), Tone::Bad)),
        Condition::Down => Some((tr!("Has crashed"), Tone::Bad)),
    }
}

/// Returns whether the checker and `node` are both running and can exchange messages.
pub fn is_connected(world: &World<Node>, node: NodeId) -> bool {
    world.reaches(GUARD, node) && world.reaches(node, GUARD)
}

/// Returns whether the decided request on the stage involved a node that has since stopped or been cut off, or
/// used a method that has since been replaced.
fn is_outdated(world: &World<Node>, requests: &RequestLog, guard: &Guard) -> bool {
    let attempts = VERSIONS.into_iter().zip(&guard.attempts);
    let mut answered = attempts.filter(|(_, attempt)| {
        !matches!(attempt, VersionAttempt::NotStarted | VersionAttempt::TimedOut)
    });

    let has_result =
        guard.decision != Decision::Pending || received(world, requests, guard).answer().is_some();
    has_result
        && received(world, requests, guard) != Received::Waiting
        && (guard.method != world.config().method()
            || !is_connected(world, USERS)
            || world
                .ledger()
                .faults()
                .any(|it| requests.served_as_of().is_some_and(|at| at < it.introduced().time))
            || answered.any(|(node, _)| !is_connected(world, node)))
}

fn verdict(guard: &Guard, config: &Config, index: usize) -> (String, Tone) {
    let is_vote = guard.method == ToleranceMethod::Vote;

    let (text, tone) = match &guard.attempts[index] {
        // A checker that has crashed no longer knows whom it called.
        _ if guard.attempts[0] == VersionAttempt::NotStarted => ("", Tone::Quiet),
        VersionAttempt::NotStarted => (tr!("Not called"), Tone::Quiet),
        VersionAttempt::Working => (tr!("No answer yet"), Tone::Quiet),
        VersionAttempt::TimedOut => (tr!("No answer in time"), Tone::Bad),
        VersionAttempt::Threw(_) => (tr!("Threw an exception"), Tone::Bad),
        VersionAttempt::Refused(answer) => {
            match config.test.rejection_reason(&guard.checkpoint, answer) {
                Some(reason) => {
                    return (tr!("Refused: {reason}", reason = translate(reason)), Tone::Bad);
                }
                None => (tr!("Refused by an earlier test"), Tone::Bad),
            }
        }
        VersionAttempt::Answered(answer) => match guard.decision {
            Decision::Pending => (tr!("Has voted"), Tone::Quiet),
            Decision::NoAnswer => (tr!("No majority"), Tone::Bad),
            _ if guard.is_rejected(index, config)
                && is_correct(&guard.checkpoint, answer, config) =>
            {
                (tr!("Right, but outvoted"), Tone::Bad)
            }
            _ if guard.is_rejected(index, config) => (tr!("Outvoted"), Tone::Bad),
            _ if is_vote => (tr!("In the majority"), Tone::Good),
            _ if config.is_printed() => (tr!("Accepted: no exception"), Tone::Good),
            _ => {
                return (
                    tr!("Accepted: {criterion}", criterion = translate(config.test.description())),
                    Tone::Good,
                );
            }
        },
    };
    (text.into(), tone)
}

fn received(world: &World<Node>, requests: &RequestLog, guard: &Guard) -> Received {
    let Some(users) = users_state(world) else { return Received::Idle };
    // The checker's decision counts only once the user has received it.
    match users.last_finished.as_ref().and_then(|last| last.answer.clone()) {
        _ if users.pending.is_some() => Received::Waiting,
        None if requests.service().failed => Received::NoAnswer,
        None => Received::Idle,
        Some(answer) if is_correct(&guard.checkpoint, &answer, world.config()) => {
            Received::Right(answer)
        }
        Some(answer) => Received::Wrong(answer),
    }
}
