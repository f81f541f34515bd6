//! The lab's parameters: how answers are checked, and how often the versions are wrong.

use faultline_kit::Param;
use faultline_kit::choices;
use faultline_kit::params;
use faultline_sim::{Span, msg};

use super::programs::Numbers;
use super::variants::Flaw;

choices! {
    /// The method that stops wrong answers from reaching the users.
    pub enum ToleranceMethod {
        /// All versions answer, and a majority decides.
        Vote,
        /// The versions run one after another, until an answer passes the acceptance test.
        RecoveryBlock,
    }
}

choices! {
    /// How a version fails when its bug is triggered.
    pub enum FailureMode {
        /// The version returns a wrong answer without any sign of an error.
        WrongAnswers,
        /// The version detects the mistake and throws an exception.
        Exceptions,
    }
}

choices! {
    /// The acceptance test of a recovery block.
    pub enum AcceptanceTest {
        /// Accepts every answer.
        Off,
        /// Requires ascending order.
        InOrder,
        /// Requires ascending order and as many numbers as in the input.
        AsMany,
        /// Requires the input's numbers in strictly ascending order, so it refuses duplicates.
        Strict,
        /// Requires the input's numbers in ascending order.
        Full,
    }
}

choices! {
    /// The result that the versions vote on.
    pub enum VoteOn {
        /// The whole sorted list.
        List,
        /// Only the median.
        Middle,
    }
}

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// A vote among all versions, or a recovery block, which tries one version after another until an answer passes
        /// the test.
        method: ToleranceMethod = Param::words("method", "Method", ToleranceMethod::WORDS, 0).live();
        /// The share of requests that trigger each version's bug.
        errs: u64 = Param::of("errs_percent", "Version error rate", "%", (0, 50), 10).live();
        /// The share of requests on which the versions can only fail together, through a bug that they have in common.
        common: u64 = Param::of("common_percent", "Shared mistakes", "%", (0, 100), 0).live();
        /// Whether a triggered bug leads to a wrong answer or to an exception.
        mistakes: FailureMode =
            Param::words("mistakes", "Mistakes become", FailureMode::WORDS, 0).live();
        /// The check that an answer must pass in a recovery block.
        test: AcceptanceTest =
            Param::words("test", "Acceptance test", AcceptanceTest::WORDS, 4).live();
        /// Whether the versions vote on the whole sorted list or only on its middle number.
        vote_on: VoteOn = Param::words("vote_on", "Vote on", VoteOn::WORDS, 0);
        /// Middle numbers that differ by no more than this count as equal.
        tolerance: u64 = Param::of("tolerance", "Tolerance", "", (0, 9), 2).live();
        /// The maximum time that a version needs for a request.
        work: Span = Param::of("work_ms", "Processing time", "ms", (1, 5_000), 500).live();
        /// The pause between an answer and the next request.
        pause: Span = Param::of("pause_ms", "Next request after", "ms", (1, 60_000), 4_000).live();
    }
}

impl Config {
    /// Returns the method in use. The variant that runs the course's code (`as-printed`) always uses a recovery block,
    /// since the course has no code for the vote.
    pub fn method(&self) -> ToleranceMethod {
        if self.is_printed() { ToleranceMethod::RecoveryBlock } else { self.method }
    }

    /// Returns the time after which a silent version counts as failed.
    pub fn timeout(&self) -> Span {
        self.work + self.work + Span::from_ms(50)
    }

    /// Returns the time after which users give up. It is long enough for all versions to run one after another.
    pub fn request_timeout(&self) -> Span {
        Span(4 * self.timeout().0)
    }

    pub fn votes_on_median(&self) -> bool {
        self.vote_on == VoteOn::Middle
    }

    /// Returns whether two answers count as the same vote.
    pub fn answers_agree(&self, one: &Numbers, other: &Numbers) -> bool {
        match (self.vote_on, one.as_slice(), other.as_slice()) {
            (VoteOn::Middle, [one], [other]) => u64::from(one.abs_diff(*other)) <= self.tolerance,
            _ => one == other,
        }
    }

    /// Returns the expected number of requests per 1,000 without a correct answer, assuming that the bugs of all three
    /// versions are enabled.
    pub fn expected_failures(&self) -> u64 {
        let errs = self.errs as f64 / 100.0;
        let common = self.common as f64 / 100.0;
        let all_err = errs * errs * errs;
        let throws = self.mistakes == FailureMode::Exceptions;
        let independent = match (self.method(), self.test) {
            (ToleranceMethod::Vote, _) => 3.0 * errs * errs - 2.0 * all_err,
            // The strict test refuses every correct answer that contains duplicates. Inputs with duplicates are those
            // that trigger the first version's bug, so they occur at the error rate.
            (ToleranceMethod::RecoveryBlock, AcceptanceTest::Strict) => errs,
            (ToleranceMethod::RecoveryBlock, AcceptanceTest::AsMany | AcceptanceTest::Full) => {
                all_err
            }
            (ToleranceMethod::RecoveryBlock, AcceptanceTest::Off | AcceptanceTest::InOrder)
                if throws =>
            {
                all_err
            }
            // The first version's wrong answer passes the test.
            (ToleranceMethod::RecoveryBlock, AcceptanceTest::Off | AcceptanceTest::InOrder) => errs,
        };

        (1_000.0 * (common * errs + (1.0 - common) * independent)).round() as u64
    }
}

impl AcceptanceTest {
    /// Returns the reason why this test refuses `answer` for `input`, or `None` if the answer passes.
    pub fn rejection_reason(self, input: &Numbers, answer: &Numbers) -> Option<&'static str> {
        let has_pair = |predicate: fn(&i16, &i16) -> bool| {
            answer.as_slice().windows(2).any(|pair| predicate(&pair[0], &pair[1]))
        };
        let as_many = input.as_slice().len() == answer.as_slice().len();

        let same = input.sorted() == answer.sorted();
        match self {
            AcceptanceTest::Off => None,
            _ if has_pair(i16::gt) => Some(msg!("not in order")),
            AcceptanceTest::AsMany | AcceptanceTest::Strict | AcceptanceTest::Full if !as_many => {
                Some(msg!("a number is missing"))
            }
            AcceptanceTest::Strict | AcceptanceTest::Full if !same => {
                Some(msg!("the numbers have changed"))
            }
            AcceptanceTest::Strict if has_pair(i16::eq) => Some(msg!("two are equal")),
            AcceptanceTest::InOrder
            | AcceptanceTest::AsMany
            | AcceptanceTest::Strict
            | AcceptanceTest::Full => None,
        }
    }

    /// Returns a short description of the answers that pass.
    pub fn description(self) -> &'static str {
        match self {
            AcceptanceTest::Off => msg!("any answer passes"),
            AcceptanceTest::InOrder => msg!("in order"),
            AcceptanceTest::AsMany => msg!("in order, same length"),
            AcceptanceTest::Strict | AcceptanceTest::Full => msg!("in order, same numbers"),
        }
    }
}
