//! How many retries a caller may make, all in all. Every caller has a budget of its own.

use faultline_kit::choices;
use faultline_kit::path::Outcome;

choices! {
    /// Which rule a budget follows.
    pub enum Kind {
        /// As many as you like.
        None,
        /// At most a share of the requests (SRE book, ch. 21; Finagle's RetryBudget): a request pays the
        /// share in, a retry takes one out.
        Ratio,
        /// The retry quota of the AWS SDKs' standard mode: 500 tokens; a retry takes 5, or 10 after a
        /// timeout, and gets them back if it succeeds; a first success gives 1.
        Aws,
        /// gRPC's retry throttling (A6): a failure that may be tried again takes 1 of 10, a success gives
        /// 0.1; no retries at half and below.
        Grpc,
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Budget {
    kind: Kind,
    /// In thousandths.
    tokens: u64,
    /// Ratio: how many thousandths of a token a request pays in.
    share: u64,
}

/// What a retry has taken, to be given back if it succeeds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Taken(u64);

impl Taken {
    pub const NOTHING: Taken = Taken(0);
}

/// What a caller does that its budget has to do with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Entry {
    /// A request begins.
    Request,
    /// A call failed in a way that may be tried again. A6 leaves out the others, such as INVALID_ARGUMENT: a
    /// request that is wrong says nothing about the server.
    Failure,
    /// A call succeeded, for whose attempt so much was taken.
    Success(Taken),
    /// A call is to be made again, or once more beside the first.
    Retry { after_timeout: bool },
}

pub const TOKEN: u64 = 1_000;
const AWS_MOST: u64 = 500 * TOKEN;
const AWS_RETRY: u64 = 5 * TOKEN;
const AWS_TIMEOUT: u64 = 10 * TOKEN;
const GRPC_MOST: u64 = 10 * TOKEN;
const GRPC_SUCCESS: u64 = TOKEN / 10;
/// What the ratio budget begins with, so that a caller with few requests can retry at all.
const RATIO_RESERVE: u64 = 10 * TOKEN;
const RATIO_MOST: u64 = 100 * TOKEN;

impl Entry {
    /// The retry that follows on such an outcome.
    pub fn after(outcome: Outcome) -> Entry {
        Entry::Retry { after_timeout: outcome == Outcome::TimedOut }
    }
}

impl Budget {
    /// A full one. `percent` is the share of the ratio budget.
    pub fn new(kind: Kind, percent: u64) -> Budget {
        let tokens = match kind {
            Kind::None => 0,
            Kind::Ratio => RATIO_RESERVE,
            Kind::Aws => AWS_MOST,
            Kind::Grpc => GRPC_MOST,
        };
        Budget { kind, tokens, share: percent * TOKEN / 100 }
    }

    /// Whether it follows this rule, with this share.
    pub fn is(&self, (kind, percent): (Kind, u64)) -> bool {
        self.kind == kind && self.share == percent * TOKEN / 100
    }

    /// In thousandths.
    pub fn tokens(&self) -> u64 {
        self.tokens
    }

    pub fn most(&self) -> u64 {
        match self.kind {
            Kind::None => 0,
            Kind::Ratio => RATIO_MOST,
            Kind::Aws => AWS_MOST,
            Kind::Grpc => GRPC_MOST,
        }
    }

    /// Keeps account of it. Nothing if it is a retry for which there is no token.
    pub fn enter(&mut self, entry: Entry) -> Option<Taken> {
        let free = Some(Taken::NOTHING);
        match (self.kind, entry) {
            (Kind::Ratio, Entry::Request) => self.gain(self.share),
            (Kind::Ratio, Entry::Retry { .. }) => return self.pay(TOKEN),
            (Kind::Aws, Entry::Success(Taken::NOTHING)) => self.gain(TOKEN),
            (Kind::Aws, Entry::Success(Taken(taken))) => self.gain(taken),
            (Kind::Aws, Entry::Retry { after_timeout: true }) => return self.pay(AWS_TIMEOUT),
            (Kind::Aws, Entry::Retry { after_timeout: false }) => return self.pay(AWS_RETRY),
            (Kind::Grpc, Entry::Failure) => self.tokens = self.tokens.saturating_sub(TOKEN),
            (Kind::Grpc, Entry::Success(_)) => self.gain(GRPC_SUCCESS),
            (Kind::Grpc, Entry::Retry { .. }) => {
                return free.filter(|_| self.tokens * 2 > GRPC_MOST);
            }
            (Kind::None, _)
            | (Kind::Ratio, Entry::Failure | Entry::Success(_))
            | (Kind::Aws, Entry::Request | Entry::Failure)
            | (Kind::Grpc, Entry::Request) => {}
        }
        free
    }

    fn gain(&mut self, tokens: u64) {
        self.tokens = (self.tokens + tokens).min(self.most());
    }

    fn pay(&mut self, cost: u64) -> Option<Taken> {
        self.tokens = self.tokens.checked_sub(cost)?;
        Some(Taken(cost))
    }
}
