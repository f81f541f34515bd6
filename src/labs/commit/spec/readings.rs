//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{World, readings};

use super::CommitSpec;
use super::history::Source;
use super::state::{accounts, coordinator, total_money};
use crate::protocol::bank::{State, TOTAL, payer};
use crate::protocol::coordinator::Phase;
use crate::protocol::message::Decision::{Abort, Commit};
use crate::protocol::message::{BANKS, Kind};
use crate::protocol::node::Node;
use crate::view::headlines::{
    banks_where, have_one_transfer, is_decision_travelling, never_decides_alone,
};

readings! {
    |spec: &CommitSpec, world: &World<Node>|

    /// No transfer has committed at one bank only.
    goal "agreed" => spec.history.last_split.is_none(),
    /// The two accounts add up to $150 at this moment.
    goal "balanced" => total_money(world) == TOTAL,
    /// No account is locked.
    goal "unlocked" => accounts(world).iter().all(|it| !it.is_locked()),
    /// Both accounts are locked.
    goal "both-locked" => accounts(world).iter().all(|it| it.is_locked()),
    /// Money has been lost for good.
    goal "money-lost" => spec.history.surplus < 0,
    /// Money has appeared from nowhere.
    goal "money-created" => spec.history.surplus > 0,
    /// The transfer service has counted the votes, and has told no bank yet.
    goal "votes-counted" => {
        let is_news = !world.config().has_three_phases || spec.history.latest().decision != Some(Commit);
        is_news && coordinator(world).is_some_and(|it| matches!(it.phase, Phase::Announcing(_, 0)))
    },

    /// The first bank whose account is locked.
    selector "locked" => accounts(world).iter().position(|it| it.is_locked()).map(|it| BANKS[it]),
    /// The bank that the newest transfer takes money from.
    selector "payer" => Some(BANKS[payer(spec.history.latest().number.max(1))]),
    /// The bank that the newest transfer gives money to.
    selector "payee" => Some(BANKS[1 - payer(spec.history.latest().number.max(1))]),

    /// The transfers that both banks have committed.
    metric count "transfers committed" => spec.committed,
    /// The transfers that were aborted.
    metric count "transfers aborted" => spec.aborted,
    /// The sum of both balances.
    metric count "dollars in total" => total_money(world),

    /// The money that has been created for good. It is negative if money was lost.
    fact count "surplus" => spec.history.surplus,
    /// The protocol is three-phase commit.
    fact flag "three-phases" => world.config().has_three_phases,
    /// Both banks are at the same transfer.
    fact flag "one-transfer" => have_one_transfer(world),
    /// A bank in doubt never decides alone.
    fact flag "patient" => never_decides_alone(world),
    /// A decision is in flight, or waits at a paused node.
    fact flag "decision-travels" => is_decision_travelling(world),
    /// A node has aborted the newest transfer, and none has committed it.
    fact flag "aborted" => spec.history.latest().has(Abort) && !spec.history.latest().has(Commit),
    /// The transfer service aborted the newest transfer because a vote did not arrive in time.
    fact flag "vote-timed-out" => spec.history.latest().is_vote_failed && !spec.history.latest().is_vetoed,
    /// The transfer service restarted without having decided the newest transfer.
    fact flag "abandoned" => spec.history.latest().is_abandoned,
    /// The paying bank, if its account lacks the money for the newest transfer.
    fact nodes "poor" => spec.history.latest().lacks_funds.then(|| BANKS[payer(spec.history.latest().number)]),
    /// The banks whose accounts are locked.
    fact nodes "locked-banks" => banks_where(|it| accounts(world)[it].is_locked()),
    /// The banks that have committed their latest transfer.
    fact nodes "committed" => banks_where(|it| accounts(world)[it].state.outcome() == Some(Commit)),
    /// The banks that have guessed the outcome of their latest transfer.
    fact nodes "guessed" => banks_where(|it| matches!(accounts(world)[it].state, State::Guessed(_))),
    /// The banks whose outcome is missing, or differs from the decision on the newest transfer.
    fact nodes "dissenters" => {
        let decision = spec.history.latest().decision;
        banks_where(|it| decision.is_some() && accounts(world)[it].state.outcome() != decision)
    },
    /// The banks that have voted against the newest transfer.
    fact nodes "voted-no" => banks_where(|it| spec.history.latest().parts[it].vote == Some(Kind::No)),
    /// The banks that have decided the newest transfer alone, after a timeout.
    fact nodes "timed-out" => banks_where(|it| spec.history.latest().parts[it].source == Source::Timeout),
    /// The banks that have learned the outcome of the newest transfer from the other bank.
    fact nodes "told-by-peer" => banks_where(|it| spec.history.latest().parts[it].source == Source::OtherBank),
    /// The bank that committed the latest transfer on which the banks disagree.
    fact nodes "split-committed" => {
        banks_where(|bank| spec.history.last_split.is_some_and(|it| it.parts[bank].outcome == Some(Commit)))
    },
    /// The bank that aborted the latest transfer on which the banks disagree.
    fact nodes "split-aborted" => {
        banks_where(|bank| spec.history.last_split.is_some_and(|it| it.parts[bank].outcome == Some(Abort)))
    },
}
