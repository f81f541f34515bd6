//! Retry budgets, which limit a caller's retries across all requests. Each caller has its own budget.

use crate::choices;
use crate::path::Outcome;

choices! {
    /// The algorithm of a retry budget.
    pub enum BudgetKind {
        /// Unlimited retries.
        None,
        /// Limits retries to a fraction of the requests (SRE book, ch. 21; Finagle's RetryBudget). Each request
        /// deposits that fraction of a token, and each retry costs one token.
        Ratio,
        /// The retry quota of the AWS SDKs' standard mode, with 500 tokens. A retry costs 5 tokens, or 10 after a
        /// timeout. The cost is refunded if the retry succeeds. A successful first attempt adds 1 token.
        Aws,
        /// gRPC's retry throttling (proposal A6), with 10 tokens. A retryable failure costs 1 and a success adds 0.1.
        /// Retries stop at 5 tokens or fewer.
        Grpc,
    }
}

/// One caller's balance of retries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Budget {
    kind: BudgetKind,
    /// Current balance, in thousandths of a token.
    tokens: u64,
    /// Deposit per request for `BudgetKind::Ratio`, in thousandths of a token.
    deposit_per_request: u64,
}

/// The cost of a retry, in thousandths of a token. The AWS quota refunds it if the retry succeeds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RetryCost(u64);

impl RetryCost {
    /// The cost of a first attempt.
    pub const ZERO: RetryCost = RetryCost(0);
}

/// An event that can change a caller's budget.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BudgetEvent {
    /// A request begins.
    Request,
    /// A call failed with a retryable error. gRPC's retry design (A6) excludes other errors, such as INVALID_ARGUMENT,
    /// because an invalid request says nothing about the server.
    Failure,
    /// A call succeeded. Holds the cost of that attempt.
    Success(RetryCost),
    /// The caller is about to send a retry or a hedged call.
    Retry {
        /// Whether the previous attempt timed out.
        after_timeout: bool,
    },
}

/// The value of one token. Balances are stored in thousandths of a token.
pub const TOKEN: u64 = 1_000;
const AWS_CAPACITY: u64 = 500 * TOKEN;
const AWS_RETRY_COST: u64 = 5 * TOKEN;
const AWS_TIMEOUT_COST: u64 = 10 * TOKEN;
const GRPC_CAPACITY: u64 = 10 * TOKEN;
const GRPC_SUCCESS_DEPOSIT: u64 = TOKEN / 10;
/// Initial balance of the ratio budget, so that a caller with little traffic can still retry.
const RATIO_INITIAL_BALANCE: u64 = 10 * TOKEN;
const RATIO_CAPACITY: u64 = 100 * TOKEN;

impl BudgetEvent {
    /// Returns the event for a retry after `outcome`.
    pub fn retry_after(outcome: Outcome) -> BudgetEvent {
        BudgetEvent::Retry { after_timeout: outcome == Outcome::TimedOut }
    }
}

impl Budget {
    /// Creates a budget with its initial balance. `percent` applies only to the ratio budget.
    pub fn new(kind: BudgetKind, percent: u64) -> Budget {
        let tokens = match kind {
            BudgetKind::None => 0,
            BudgetKind::Ratio => RATIO_INITIAL_BALANCE,
            BudgetKind::Aws => AWS_CAPACITY,
            BudgetKind::Grpc => GRPC_CAPACITY,
        };
        Budget { kind, tokens, deposit_per_request: percent * TOKEN / 100 }
    }

    /// Returns whether the budget has this kind and ratio.
    pub fn has_settings(&self, (kind, percent): (BudgetKind, u64)) -> bool {
        self.kind == kind && self.deposit_per_request == percent * TOKEN / 100
    }

    /// Returns the balance, in thousandths of a token.
    pub fn tokens(&self) -> u64 {
        self.tokens
    }

    /// Returns the maximum balance, in thousandths of a token.
    pub fn capacity(&self) -> u64 {
        match self.kind {
            BudgetKind::None => 0,
            BudgetKind::Ratio => RATIO_CAPACITY,
            BudgetKind::Aws => AWS_CAPACITY,
            BudgetKind::Grpc => GRPC_CAPACITY,
        }
    }

    /// Applies an event to the budget and returns the event's cost. Returns `None` for a retry that the budget does not
    /// allow.
    pub fn apply(&mut self, event: BudgetEvent) -> Option<RetryCost> {
        let free = Some(RetryCost::ZERO);

        match (self.kind, event) {
            (BudgetKind::Ratio, BudgetEvent::Request) => self.deposit(self.deposit_per_request),
            (BudgetKind::Ratio, BudgetEvent::Retry { .. }) => return self.withdraw(TOKEN),
            (BudgetKind::Aws, BudgetEvent::Success(RetryCost::ZERO)) => self.deposit(TOKEN),
            (BudgetKind::Aws, BudgetEvent::Success(RetryCost(cost_paid))) => {
                self.deposit(cost_paid)
            }
            (BudgetKind::Aws, BudgetEvent::Retry { after_timeout: true }) => {
                return self.withdraw(AWS_TIMEOUT_COST);
            }
            (BudgetKind::Aws, BudgetEvent::Retry { after_timeout: false }) => {
                return self.withdraw(AWS_RETRY_COST);
            }
            (BudgetKind::Grpc, BudgetEvent::Failure) => {
                self.tokens = self.tokens.saturating_sub(TOKEN)
            }
            (BudgetKind::Grpc, BudgetEvent::Success(_)) => self.deposit(GRPC_SUCCESS_DEPOSIT),
            (BudgetKind::Grpc, BudgetEvent::Retry { .. }) => {
                return free.filter(|_| self.tokens * 2 > GRPC_CAPACITY);
            }
            (BudgetKind::None, _)
            | (BudgetKind::Ratio, BudgetEvent::Failure | BudgetEvent::Success(_))
            | (BudgetKind::Aws, BudgetEvent::Request | BudgetEvent::Failure)
            | (BudgetKind::Grpc, BudgetEvent::Request) => {}
        }
        free
    }

    fn deposit(&mut self, tokens: u64) {
        self.tokens = (self.tokens + tokens).min(self.capacity());
    }

    fn withdraw(&mut self, cost: u64) -> Option<RetryCost> {
        self.tokens = self.tokens.checked_sub(cost)?;
        Some(RetryCost(cost))
    }
}
