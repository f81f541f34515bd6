//! The guard between the users and the versions. It acts as a voter or a recovery block, and checks every answer before
//! the users get it.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, exactly};

use super::config::{Config, ToleranceMethod};
use super::message::{Msg, Timer};
use super::node::{Node, USERS, VERSIONS, version_index};
use super::programs::Numbers;
use super::rules::reasons;
use super::variants::Flaw;

/// The guard's state for the latest request.
#[derive(Clone, Debug)]
pub struct Guard {
    /// Sequence number of the request.
    pub request_id: u64,
    /// The method that was configured when the request arrived. Changing the setting later does not affect this
    /// request.
    pub method: ToleranceMethod,
    /// The original input, which is the recovery block's checkpoint.
    pub checkpoint: Numbers,
    /// The working copy of the input, which each version of a recovery block modifies in place.
    pub working_copy: Numbers,
    /// The input that each version received.
    pub inputs: [Numbers; 3],
    /// The status of each version.
    pub attempts: [VersionAttempt; 3],
    pub decision: Decision,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub enum VersionAttempt {
    #[default]
    NotStarted,
    Working,
    Answered(Numbers),
    /// The acceptance test has refused this answer.
    Refused(Numbers),
    /// The version threw an exception and left the numbers in this state.
    Threw(Numbers),
    TimedOut,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Decision {
    /// No decision has been made yet.
    Pending,
    Answer(Numbers),
    /// The users get no answer.
    NoAnswer,
}

impl NodeRole<Node> for Guard {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Request(number, numbers) => self.on_request(number, numbers, cx),
            Msg::Result(number, answer) => {
                self.on_result(from, number, VersionAttempt::Answered(answer), cx)
            }
            Msg::Exception(number, left) => {
                self.on_result(from, number, VersionAttempt::Threw(left), cx)
            }
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Cx<'_, Node>) {
        self.on_timeout(cx);
    }
}

impl Guard {
    pub fn new(method: ToleranceMethod) -> Guard {
        Guard {
            request_id: 0,
            method,
            checkpoint: Numbers::default(),
            working_copy: Numbers::default(),
            inputs: Default::default(),
            attempts: Default::default(),
            decision: Decision::Pending,
        }
    }

    fn on_request(&mut self, request: u64, numbers: Numbers, cx: &mut Cx<'_, Node>) {
        if request <= self.request_id {
            return fire!(cx, OldRequest);
        }

        let method = cx.config().method();
        *self = Guard {
            request_id: request,
            checkpoint: numbers.clone(),
            working_copy: numbers,
            ..Guard::new(method)
        };

        match method {
            ToleranceMethod::Vote => {
                fire!(cx, AskAll, numbers = self.checkpoint);
                cx.handle_request(self.request_id);
                (0..VERSIONS.len()).for_each(|version| self.start_version(version, cx));
            }
            ToleranceMethod::RecoveryBlock => {
                fire!(cx, SaveNumbers, checkpoint = self.checkpoint);
                cx.handle_request(self.request_id);
                self.start_version(0, cx);
            }
        }
    }

    fn start_version(&mut self, version: usize, cx: &mut Cx<'_, Node>) {
        self.attempts[version] = VersionAttempt::Working;
        let middle = self.method == ToleranceMethod::Vote && cx.config().votes_on_median();
        let numbers = self.working_copy.clone();
        self.inputs[version] = numbers.clone();
        cx.send(VERSIONS[version], Msg::Sort { request: self.request_id, numbers, middle });
        cx.set_timer(Timer::Wait, exactly(cx.config().timeout()));
    }

    /// Handles a version's answer or exception.
    fn on_result(
        &mut self,
        from: NodeId,
        request: u64,
        result: VersionAttempt,
        cx: &mut Cx<'_, Node>,
    ) {
        cx.trust(from);
        let version = version_index(from);
        if request != self.request_id || self.attempts[version] != VersionAttempt::Working {
            return fire!(cx, LateResult, from);
        }

        self.attempts[version] = result;
        match self.method {
            ToleranceMethod::Vote if self.attempts.contains(&VersionAttempt::Working) => {
                fire!(cx, KeepVote);
            }
            ToleranceMethod::Vote => self.count_votes(cx),
            ToleranceMethod::RecoveryBlock => self.run_acceptance_test(version, cx),
        }
    }

    /// Marks the versions that are still working as timed out, and continues without them.
    fn on_timeout(&mut self, cx: &mut Cx<'_, Node>) {
        let timeout = cx.config().timeout();
        for (version, node) in VERSIONS.into_iter().enumerate() {
            if self.attempts[version] == VersionAttempt::Working {
                self.attempts[version] = VersionAttempt::TimedOut;
                fire!(cx, Silent, node, timeout);
                cx.time_out(node, timeout);
                cx.suspect(node);
                if self.method == ToleranceMethod::RecoveryBlock {
                    return self.try_next_version(version, cx);
                }
            }
        }
        self.count_votes(cx);
    }

    // ---- Voting ----

    /// Returns the number of versions that agree with `answer`.
    pub fn votes_for(&self, answer: &Numbers, config: &Config) -> usize {
        let agrees = |it: &&VersionAttempt| {
            matches!(
                it, VersionAttempt::Answered(other) if config.answers_agree(answer, other)
            )
        };
        self.attempts.iter().filter(agrees).count()
    }

    fn count_votes(&mut self, cx: &mut Cx<'_, Node>) {
        let config = cx.config();
        let answers = || self.attempts.iter().filter_map(VersionAttempt::answer);
        // Among answers that differ slightly, the answer with the middle value gets the most votes, because it is
        // within the tolerance of the most other answers. Ties go to the first version.
        let best = answers().rev().max_by_key(|answer| self.votes_for(answer, config)).cloned();
        let votes = best.as_ref().map_or(0, |answer| self.votes_for(answer, config));
        let voters =
            if config.has(Flaw::CountsPresent) { answers().count() } else { VERSIONS.len() };

        let enough = votes > voters / 2 || config.has(Flaw::TakesFirst);
        match best.filter(|_| enough) {
            Some(answer) => {
                fire!(cx, Majority, votes, voters, answer);
                cx.handle_request(self.request_id);
                self.reply(answer, cx);
            }
            None => {
                fire!(cx, NoMajority, votes, voters);
                self.reply_with_error(cx);
            }
        }

        // An outvoted version probably has a bug, so report it.
        let rejected = |node: &NodeId| self.is_rejected(version_index(*node), cx.config());
        let rejected: Vec<NodeId> = VERSIONS.into_iter().filter(rejected).collect();
        rejected.into_iter().for_each(|node| cx.doubt(node));
    }

    // ---- Recovery block ----

    /// Runs the acceptance test on a version's result.
    fn run_acceptance_test(&mut self, version: usize, cx: &mut Cx<'_, Node>) {
        let test = cx.config().test;
        let node = VERSIONS[version];
        let answer = match &self.attempts[version] {
            VersionAttempt::Answered(answer) => answer.clone(),
            VersionAttempt::Threw(left) => {
                fire!(cx, Catch, node, left);
                self.working_copy = left.clone();
                return self.try_next_version(version, cx);
            }
            VersionAttempt::NotStarted
            | VersionAttempt::Working
            | VersionAttempt::Refused(_)
            | VersionAttempt::TimedOut => {
                panic!("the version has no result to test")
            }
        };

        self.working_copy = answer.clone();
        let is_last = version + 1 == VERSIONS.len();
        if cx.config().is_printed() || is_last && cx.config().has(Flaw::TrustsLast) {
            fire!(cx, NoTest, node);
            cx.handle_request(self.request_id);
            return self.reply(answer, cx);
        }
        let Some(defect) = test.rejection_reason(&self.checkpoint, &answer) else {
            fire!(cx, Accept, answer, criterion = test.description());
            cx.handle_request(self.request_id);
            return self.reply(answer, cx);
        };

        fire!(cx, Refuse, answer, defect);
        self.attempts[version] = VersionAttempt::Refused(answer);
        self.try_next_version(version, cx);
    }

    /// Restores the input after version `failed` has failed, and tries the next version, if any.
    fn try_next_version(&mut self, failed: usize, cx: &mut Cx<'_, Node>) {
        cx.doubt(VERSIONS[failed]);
        let next = failed + 1;
        let has_next = next < VERSIONS.len();
        if cx.config().is_printed() || cx.config().has(Flaw::SkipsRestore) {
            fire!(cx, LeaveNumbers, working_copy = self.working_copy);
        } else if has_next || !cx.config().has(Flaw::LeavesMess) {
            fire!(cx, Restore, checkpoint = self.checkpoint);
            self.working_copy = self.checkpoint.clone();
        }

        if has_next {
            return self.start_version(next, cx);
        }

        fire!(cx, AllFailed);
        self.reply_with_error(cx);
    }

    // ---- Replying ----

    fn reply(&mut self, answer: Numbers, cx: &mut Cx<'_, Node>) {
        cx.cancel_timer(Timer::Wait);
        cx.send(USERS, Msg::Answer(self.request_id, answer.clone()));
        self.decision = Decision::Answer(answer);
    }

    fn reply_with_error(&mut self, cx: &mut Cx<'_, Node>) {
        cx.cancel_timer(Timer::Wait);
        cx.send(USERS, Msg::Sorry(self.request_id));
        self.decision = Decision::NoAnswer;
    }

    /// Returns whether this version was outvoted, failed the acceptance test, or threw an exception.
    pub fn is_rejected(&self, version: usize, config: &Config) -> bool {
        match (&self.attempts[version], &self.decision) {
            (VersionAttempt::Answered(own), Decision::Answer(answer)) => {
                !config.answers_agree(own, answer)
            }
            (VersionAttempt::Answered(_), Decision::NoAnswer)
            | (VersionAttempt::Refused(_) | VersionAttempt::Threw(_), _) => true,
            (VersionAttempt::Answered(_), Decision::Pending)
            | (
                VersionAttempt::NotStarted | VersionAttempt::Working | VersionAttempt::TimedOut,
                _,
            ) => false,
        }
    }
}

impl VersionAttempt {
    /// Returns the answer, unless it was refused or there is none.
    pub fn answer(&self) -> Option<&Numbers> {
        match self {
            VersionAttempt::Answered(answer) => Some(answer),
            VersionAttempt::NotStarted
            | VersionAttempt::Working
            | VersionAttempt::Refused(_)
            | VersionAttempt::Threw(_)
            | VersionAttempt::TimedOut => None,
        }
    }
}
