//! The model for "Try every order": can two names be chosen?

use faultline_sim::orders::{Bounds, History, Model, Scope};
use faultline_sim::{NodeId, msg};

use crate::protocol::acceptor::Acceptor;
use crate::protocol::config::Config;
use crate::protocol::message::{Msg, Name, Vote};
use crate::protocol::node::Node;
use crate::protocol::proposer::{Phase, Proposer};
use crate::protocol::variants::Flaw;

const ROUNDS_MAX: u8 = 4;

/// An acceptor's history has one bit for each vote that it has ever cast.
fn bit(Vote { round, name }: Vote) -> History {
    1 << (2 * round + name as u64)
}

impl Model for Node {
    const SCOPE: Scope = Scope::new(
        "one-owner",
        (msg!("Rounds"), ROUNDS_MAX),
        Bounds::new(3, 1),
        msg!("No disk is erased."),
    );

    fn is_within(&self, rounds: u8) -> bool {
        !matches!(self, Node::Proposer(proposer) if proposer.round > rounds.into())
    }

    fn is_obsolete(&self, msg: &Msg, config: &Config, rounds: u8) -> bool {
        let Node::Proposer(Proposer { round, phase }) = *self else { return false };
        let is_old = msg.round() < round;
        let is_last_round = round + 2 > rounds.into();
        let is_preparing = matches!(phase, Phase::Preparing { .. });
        match msg {
            Msg::Promise { .. } if config.has(Flaw::StalePromise) => is_last_round && !is_preparing,
            Msg::Promise { .. } => is_old || !is_preparing,
            // In a proposer's last round, the other replies can only stop it.
            _ => is_old || is_last_round,
        }
    }

    fn record(&self, history: History, _: &[(NodeId, Msg)]) -> History {
        match self {
            Node::Acceptor(Acceptor { accepted: Some(vote), .. }) => history | bit(*vote),
            _ => history,
        }
    }

    fn is_broken(histories: &[History], config: &Config) -> bool {
        let is_chosen = |vote| {
            let voters = histories.iter().filter(|history| *history & bit(vote) != 0);
            voters.count() >= config.accept_quorum().into()
        };
        Name::BOTH
            .into_iter()
            .all(|name| (1..=ROUNDS_MAX.into()).any(|round| is_chosen(Vote { round, name })))
    }
}

#[cfg(test)]
mod tests {
    use faultline_play::analysis::orders::{FailingOrder, OrderSearch};
    use faultline_sim::orders::{Move, Search, System, Verdict};
    use faultline_sim::{Latency, LinkSettings, Roster, World};
    use faultline_testkit::effort;
    use faultline_testkit::orders::{
        assert_reductions_are_sound, fewest_deliveries, setup, system,
    };

    use super::*;
    use crate::LAB;

    #[test]
    fn default_bounds_expose_each_bug_and_clear_the_corrected_variant() {
        for (variant, deliveries) in [
            ("corrected", None),
            ("promise-not-saved", Some(12)),
            ("stale-promise", Some(12)),
            ("accept-keeps-promise", Some(17)),
            ("last-report", Some(17)),
        ] {
            let found = fewest_deliveries(&format!("paxos variant={variant}"), None);
            assert_eq!(found, deliveries, "{variant}");
        }
    }

    #[test]
    fn a_bug_beyond_the_bounds_is_not_found() {
        for (variant, crashes) in [("promise-not-saved", 0), ("stale-promise", 1)] {
            let bounds = Some(Bounds::new(2, crashes));
            assert_eq!(fewest_deliveries(&format!("paxos variant={variant}"), bounds), None);
        }
    }

    #[test]
    fn flexible_paxos_is_safe_exactly_when_the_quorums_sum_to_more_than_the_acceptors() {
        for count in 3..=5 {
            for (promise, accept) in
                (1..=count).flat_map(|it| (1..=count).map(move |other| (it, other)))
            {
                let words = format!(
                    "paxos acceptors={count} promise_quorum={promise} accept_quorum={accept}"
                );
                let found = fewest_deliveries(&words, Some(Bounds::new(2, effort(0, 2))));
                // Each of two rounds needs a PREPARE and a PROMISE per promise, and an ACCEPT per vote.
                let expected = (promise + accept <= count).then_some(2 * (2 * promise + accept));
                assert_eq!(found, expected, "{words}");
            }
        }
    }

    /// Without reductions, only fewer acceptors than the lab offers can be searched quickly.
    #[test]
    fn reductions_change_neither_the_reachable_votes_nor_their_deliveries() {
        for variant in LAB.variants {
            let setup = setup(&format!("paxos variant={}", variant.name));
            for (acceptors, rounds) in [(1, 3), (2, 2)] {
                let mut config = Config::new(&setup);
                config.acceptors = acceptors;
                let roster = Roster::new(&[('p', 2), ('a', acceptors)]);
                let link = LinkSettings::reliable(Latency::Constant(config.latency));
                let world = World::<Node>::new(1, roster, config, link);
                assert_reductions_are_sound(|| System::of(&world), Bounds::new(rounds, 1));
            }
        }
    }

    #[test]
    fn a_replay_duplicates_a_message_that_arrives_twice_and_refuses_a_run_that_does_not_fail() {
        let words = "paxos promise_quorum=1 accept_quorum=1";
        let verdict = Search::new(system(words), Bounds::new(2, 0)).unwrap().advance(usize::MAX);
        let Some(Verdict::Broken(mut moves)) = verdict else { panic!("{verdict:?}") };
        let first = moves.iter().position(|it| matches!(it, Move::Deliver { .. })).unwrap();
        moves.insert(first, moves[first].clone());
        let run = FailingOrder::new(&setup(words), &moves, "one-owner").unwrap();
        assert_eq!(run.script.to_string().matches(" duplicate ").count(), 1);
        moves.pop();
        assert!(FailingOrder::new(&setup(words), &moves, "one-owner").is_err());
    }

    #[test]
    fn a_search_that_runs_out_of_memory_is_incomplete() {
        let mut search = Search::new(system("paxos"), Bounds::new(3, 1)).unwrap();
        search.limit_memory(1);
        assert_eq!(search.advance(usize::MAX), Some(Verdict::Incomplete));
    }

    #[test]
    fn bounds_outside_the_offered_range_are_refused() {
        for (rounds, crashes) in [(0, 0), (ROUNDS_MAX + 1, 0), (1, u8::MAX)] {
            assert!(OrderSearch::new(&setup("paxos"), Bounds::new(rounds, crashes)).is_err());
        }
    }
}
