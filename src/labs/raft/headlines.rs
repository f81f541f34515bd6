//! Headlines that are specific to Raft.

use faultline_kit::words::format_list;
use faultline_sim::stage::{Headline, Priority};
use faultline_sim::{NodeId, World};

use super::goals::live_servers;
use super::node::{Node, Role, Server, ServerSet};

/// Returns a headline if the vote in the highest term is split: no candidate can win, even with all remaining votes.
pub(super) fn split_vote_headline(world: &World<Node>) -> Option<Headline> {
    let term = live_servers(world).map(|(_, server)| server.term()).max()?;
    let votes = |server: &Server| match server.role {
        Role::Candidate { votes, .. } if server.term() == term => Some(votes),
        _ => None,
    };
    let has_voted = |server: &Server| server.term() == term && server.disk.voted_for.is_some();
    let undecided: ServerSet =
        live_servers(world).filter(|(_, server)| !has_voted(server)).map(|(id, _)| id).collect();
    let candidates: Vec<(NodeId, &Server, ServerSet)> =
        live_servers(world).filter_map(|(id, server)| Some((id, server, votes(server)?))).collect();
    let [(_, first, _), _, ..] = candidates[..] else { return None };
    if candidates.iter().any(|(_, server, votes)| server.members.is_quorum(votes.union(undecided)))
    {
        return None;
    }
    let names: Vec<NodeId> = candidates.iter().map(|(id, ..)| *id).collect();
    let text = format!("Split vote: {} cannot win term {term}", format_list(&names));
    let votes = candidates.iter().map(|(id, _, votes)| match votes.len() {
        1 => format!("{id} has 1 vote"),
        count => format!("{id} has {count} votes"),
    });
    let detail = format!(
        "{}; {}. The first server whose election timer fires starts a new term.",
        format_list(&votes.collect::<Vec<_>>()),
        first.members.describe_quorum()
    );
    Some(Headline::new(Priority::Failing, text, detail))
}
