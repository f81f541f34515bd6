//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{NodeId, World, readings};

use super::history::Round;
use super::{DEADLINE, PaxosSpec, Setback, agent_of, agents_without_quorum, holders};
use crate::protocol::message::Name;
use crate::protocol::node::Node;

readings! {
    |spec: &PaxosSpec, world: &World<Node>|

    /// A quorum has accepted Anna in one round.
    goal "anna-chosen" => spec.history.has_chosen(Name::Anna),
    /// A quorum has accepted Ben in one round.
    goal "ben-chosen" => spec.history.has_chosen(Name::Ben),
    /// At most one name has been chosen.
    goal "one-owner" => !spec.history.is_sold_twice(),
    /// Somebody has asked for the seat, and no name has been chosen.
    goal "undecided" => spec.clients.iter().any(|it| it.waiting_since.is_some()) && spec.history.owner().is_none(),
    /// At some moment, a majority of the acceptors held Anna, from any rounds.
    goal "majority-held-anna" => spec.has_majority_held_anna,
    /// Both clients were told that the seat is Anna's, and Ben was never chosen.
    goal "both-heard-anna" => {
        spec.clients.iter().all(|it| it.told == Some(Name::Anna)) && !spec.history.has_chosen(Name::Ben)
    },
    /// No client has been waiting for more than 5 s.
    goal "nobody-overdue" => {
        spec.clients.iter().filter_map(|it| it.waiting_since).all(|since| world.now().since(since) <= DEADLINE)
    },

    /// The agent with the highest round in progress.
    selector "proposer" => {
        let agents = Name::BOTH.into_iter().filter_map(|name| agent_of(world, name));
        agents.filter(|it| it.is_in_round()).map(|it| it.round).max().map(|round| Name::of_round(round).agent())
    },

    /// The rounds that the agents have started.
    metric count "rounds" => spec.history.rounds_started,
    /// The names that a quorum has accepted in one round.
    metric count "names chosen" => spec.history.choices.len(),
    /// The messages that have been sent.
    metric count "messages" => world.messages_sent(),

    /// The promises that an agent needs before it proposes.
    fact count "promise-quorum" => world.config().promise_quorum(),
    /// The acceptances that choose a name.
    fact count "accept-quorum" => world.config().accept_quorum(),
    /// The running agents that have too few acceptors within reach for a new round.
    fact nodes "stranded" => agents_without_quorum(world),
    /// The acceptors that have rejected this round.
    fact count "rejections"(round: u64) => spec.history.round(round)?.rejected.count(),
    /// The acceptors whose disks have ever been erased.
    fact nodes "erased" => spec.erased.clone(),
    /// The acceptors whose last vote is for this name.
    fact nodes "holders"(name: &str) => holders(world, parse_name(name)?),
    /// The clients that were told this name.
    fact count "told"(name: &str) => spec.clients.iter().filter(|it| it.told == parse_name(name)).count(),
    /// The agents whose latest setback since their last answer was a rejection.
    fact count "outbid" => spec.clients.iter().filter(|it| it.setback == Some(Setback::Rejected)).count(),
    /// The name that this agent last proposed, or an empty text.
    fact text "last-proposal"(agent: NodeId) => {
        spec.clients[Name::of_agent(agent) as usize].proposal.map_or("", |it| it.name.text())
    },
    /// The most acceptances of this name in one round.
    fact count "votes"(name: &str) => most_votes(&spec.history.rounds, parse_name(name)?),
    /// The acceptances of this name in this round.
    fact count "votes"(name: &str, round: u64) => most_votes(spec.history.round(round), parse_name(name)?),
}

fn parse_name(text: &str) -> Option<Name> {
    Name::BOTH.into_iter().find(|it| it.text() == text)
}

fn most_votes<'a>(rounds: impl IntoIterator<Item = &'a Round>, name: Name) -> u8 {
    rounds.into_iter().map(|it| it.accepted[name as usize].count()).max().unwrap_or(0)
}
