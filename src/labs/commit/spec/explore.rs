//! The model for "Try every order": can a transfer commit at one bank only?

use faultline_sim::orders::{Bounds, History, Model, Scope};
use faultline_sim::{NodeId, msg};

use crate::protocol::bank::Bank;
use crate::protocol::config::Config;
use crate::protocol::message::{ABORT, Decision, Kind, Msg, Timer};
use crate::protocol::node::Node;

const TRANSFERS_MAX: u8 = 3;

/// A bank's history has one bit for each transfer and each of these marks.
#[derive(Clone, Copy)]
enum Mark {
    Prepared,
    Committed,
    /// The bank has aborted, or has acknowledged a commit that it never applied.
    Aborted,
}

impl Mark {
    fn of(self, transfer: u64) -> History {
        1 << (3 * transfer + self as u64)
    }
}

impl Model for Node {
    const SCOPE: Scope = Scope::new(
        "agreed",
        (msg!("Transfers"), TRANSFERS_MAX),
        Bounds::new(1, 2),
        msg!(
            "No disk is erased, no bank is told to refuse or to guess, and customers' reads are left out."
        ),
    );

    fn is_within(&self, transfers: u8) -> bool {
        !matches!(self, Node::Coordinator(it) if it.transfer > transfers.into())
    }

    fn may_fire(timer: Timer) -> bool {
        timer != Timer::Read
    }

    fn is_obsolete(&self, msg: &Msg, _: &Config, _: u8) -> bool {
        match (self, msg.kind) {
            (_, Kind::Ask(_)) => false,
            (Node::Coordinator(coordinator), _) => msg.transfer < coordinator.transfer,
            (Node::Bank(_), Kind::Unsure(_)) if !msg.reports_precommit() => true,
            (Node::Bank(Bank { account, .. }), ABORT | Kind::Precommit | Kind::Unsure(_)) => {
                !account.is_locked() && msg.transfer <= account.transfer
            }
            (Node::Bank(_), _) => false,
        }
    }

    fn record(&self, mut history: History, sent: &[(NodeId, Msg)]) -> History {
        let Node::Bank(Bank { account, .. }) = self else { return history };
        history |= match account.state.outcome() {
            Some(Decision::Commit) => Mark::Committed.of(account.transfer),
            Some(Decision::Abort) => Mark::Aborted.of(account.transfer),
            None if account.is_locked() => Mark::Prepared.of(account.transfer),
            None => 0,
        };

        for &(_, Msg { kind, transfer }) in sent {
            if kind == Kind::Ack && history & Mark::Committed.of(transfer) == 0 {
                history |= Mark::Aborted.of(transfer);
            }
        }
        history
    }

    fn is_broken(histories: &[History], _: &Config) -> bool {
        let all = histories.iter().fold(0, |all, history| all | history);
        (1..=TRANSFERS_MAX.into())
            .any(|it| all & Mark::Committed.of(it) != 0 && all & Mark::Aborted.of(it) != 0)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use faultline_sim::orders::Search;
    use faultline_testkit::effort;
    use faultline_testkit::orders::{assert_reductions_are_sound, fewest_deliveries, system};

    use super::*;
    use crate::LAB;

    #[test]
    fn default_bounds_expose_each_bug_and_clear_the_corrected_variant() {
        for variant in LAB.variants {
            for peers in ["on", "off"] {
                let words = format!("commit peers={peers} variant={}", variant.name);
                assert_eq!(
                    fewest_deliveries(&words, None).is_none(),
                    variant.name == "corrected",
                    "{words}"
                );
            }
        }
    }

    #[test]
    fn messages_of_an_earlier_transfer_do_no_harm() {
        let words = effort("commit peers=off", "commit");
        assert_eq!(fewest_deliveries(words, Some(Bounds::new(2, 1))), None);
    }

    #[test]
    fn guesses_and_three_phases_break_without_a_crash() {
        for words in ["commit guess=abort", "commit guess=commit", "commit phases=3"] {
            assert!(fewest_deliveries(words, Some(Bounds::new(1, 0))).is_some(), "{words}");
        }
    }

    #[test]
    fn the_banks_reach_twelve_of_the_sixteen_pairs_of_states() {
        let state = |history: History| {
            let marks = [
                (Mark::Committed, "committed"),
                (Mark::Aborted, "aborted"),
                (Mark::Prepared, "prepared"),
            ];
            marks.iter().find(|(mark, _)| history & mark.of(1) != 0).map_or("working", |it| it.1)
        };

        let search = Search::new(system("commit"), Bounds::new(1, 2)).unwrap();
        let reached = search.reachable_histories().unwrap();
        let pairs: BTreeSet<_> = reached.keys().map(|it| (state(it[1]), state(it[2]))).collect();
        assert_eq!(pairs.len(), 12);

        for other in ["working", "aborted"] {
            assert!(
                !pairs.contains(&("committed", other)) && !pairs.contains(&(other, "committed"))
            );
        }
    }

    #[test]
    fn reductions_change_neither_the_reachable_outcomes_nor_their_deliveries() {
        let check = |words: &str, transfers, crashes| {
            assert_reductions_are_sound(|| system(words), Bounds::new(transfers, crashes));
        };
        for variant in LAB.variants {
            check(&format!("commit peers=off variant={}", variant.name), 1, 1);
        }

        check("commit", 1, 0);
        if effort(false, true) {
            check("commit peers=off", 2, 0);
            check("commit phases=3", 1, 0);
        }
    }
}
