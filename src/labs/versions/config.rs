//! What may be chosen: how answers are guarded, and how often versions err.

use faultline_kit::Param;
use faultline_kit::choices;
use faultline_kit::params;
use faultline_sim::Span;

use super::programs::Numbers;
use super::variants::Flaw;

choices! {
    /// How wrong answers are kept from the users.
    pub enum Method {
        /// All versions answer, and a majority decides.
        Vote,
        /// One after the other, until an answer passes a test.
        RecoveryBlock,
    }
}

choices! {
    /// What becomes of a mistake.
    pub enum Mistakes {
        /// A wrong answer that looks like any other.
        WrongAnswers,
        /// The version notices that something is wrong, and throws an exception.
        Exceptions,
    }
}

choices! {
    /// What an answer must be to pass the acceptance test.
    pub enum Test {
        /// Anything.
        Off,
        /// In order.
        InOrder,
        /// In order, and as many numbers as before.
        AsMany,
        /// The same numbers as before, each greater than the one before it.
        Strict,
        /// In order, and the same numbers as before.
        Full,
    }
}

choices! {
    /// What a vote is about.
    pub enum VoteOn {
        /// All numbers in order.
        List,
        /// The middle one alone.
        Middle,
    }
}

params! {
    /// What all nodes of a run have in common.
    pub struct Config {
        /// A vote among all versions, or a recovery block: one version after the other, until an answer passes the test.
        method: Method = Param::words("method", "Method", Method::WORDS, 0).live();
        /// How many requests hit the mistake of each version.
        errs: u64 = Param::of("errs_percent", "Each version errs on", "%", (0, 50), 10).live();
        /// In how many requests versions can only err together, since the mistake is one that they share.
        common: u64 = Param::of("common_percent", "Shared mistakes", "%", (0, 100), 0).live();
        /// Whether a mistake leads to a wrong answer or to an exception.
        mistakes: Mistakes = Param::words("mistakes", "Mistakes become", Mistakes::WORDS, 0).live();
        /// What a recovery block asks of an answer.
        test: Test = Param::words("test", "Acceptance test", Test::WORDS, 4).live();
        /// Whether the versions vote on all numbers in order, or on the middle one.
        vote_on: VoteOn = Param::words("vote_on", "Vote on", VoteOn::WORDS, 0);
        /// Middle numbers that differ by no more than this count as equal.
        tolerance: u64 = Param::of("tolerance", "Tolerance", "", (0, 9), 2).live();
        /// How long a version works on a request, at most.
        work: Span = Param::of("work_ms", "A version works", "ms", (1, 5_000), 500).live();
        /// How long after an answer the next request comes.
        pause: Span = Param::of("pause_ms", "Next request after", "ms", (1, 60_000), 4_000).live();
    }
}

impl Config {
    /// The course prints a recovery block, and only draws the vote.
    pub fn method(&self) -> Method {
        if self.is_printed() { Method::RecoveryBlock } else { self.method }
    }

    /// After so long a version is taken for failed.
    pub fn timeout(&self) -> Span {
        self.work + self.work + Span::from_ms(50)
    }

    /// After so long users give up: when every version could have had its turn.
    pub fn patience(&self) -> Span {
        Span(4 * self.timeout().0)
    }

    pub fn votes_on_middle(&self) -> bool {
        self.vote_on == VoteOn::Middle
    }

    /// Whether two answers count as the same vote.
    pub fn agree(&self, one: &Numbers, other: &Numbers) -> bool {
        match (self.vote_on, one.as_slice(), other.as_slice()) {
            (VoteOn::Middle, [one], [other]) => u64::from(one.abs_diff(*other)) <= self.tolerance,
            _ => one == other,
        }
    }

    /// How many of a thousand requests get no right answer, by probability theory, if every version has its mistake.
    pub fn expected_failures(&self) -> u64 {
        let errs = self.errs as f64 / 100.0;
        let common = self.common as f64 / 100.0;
        let all_err = errs * errs * errs;
        let throws = self.mistakes == Mistakes::Exceptions;
        let apart = match (self.method(), self.test) {
            (Method::Vote, _) => 3.0 * errs * errs - 2.0 * all_err,
            // It refuses every right answer that has two equal numbers, which are those that the first version errs on.
            (Method::RecoveryBlock, Test::Strict) => errs,
            (Method::RecoveryBlock, Test::AsMany | Test::Full) => all_err,
            (Method::RecoveryBlock, Test::Off | Test::InOrder) if throws => all_err,
            // The mistake of the first version passes.
            (Method::RecoveryBlock, Test::Off | Test::InOrder) => errs,
        };
        (1_000.0 * (common * errs + (1.0 - common) * apart)).round() as u64
    }
}

impl Test {
    /// What it has against an answer to `before`; nothing if the answer passes.
    pub fn objection(self, before: &Numbers, answer: &Numbers) -> Option<&'static str> {
        let has_pair = |is_so: fn(&i16, &i16) -> bool| {
            answer.as_slice().windows(2).any(|pair| is_so(&pair[0], &pair[1]))
        };
        let as_many = before.as_slice().len() == answer.as_slice().len();
        let same = before.sorted() == answer.sorted();
        match self {
            Test::Off => None,
            _ if has_pair(i16::gt) => Some("not in order"),
            Test::AsMany | Test::Strict | Test::Full if !as_many => Some("a number is missing"),
            Test::Strict | Test::Full if !same => Some("other numbers than before"),
            Test::Strict if has_pair(i16::eq) => Some("two are equal"),
            Test::InOrder | Test::AsMany | Test::Strict | Test::Full => None,
        }
    }

    /// What passes, in words.
    pub fn words(self) -> &'static str {
        match self {
            Test::Off => "anything does",
            Test::InOrder => "in order",
            Test::AsMany => "in order, as many as before",
            Test::Strict | Test::Full => "in order, same numbers",
        }
    }
}
