//! Collects a node's local knowledge for the decisions of `practice.txt`.

use faultline_sim::language::translate;
use faultline_sim::practice::{Facts, Viewpoint, ago};
use faultline_sim::tr;

use super::log::{Index, Position};
use super::message::{AppendOutcome, Msg};
use super::node::{Node, Role};

/// A longer log does not fit on a phone.
const ENTRIES_MAX: u64 = 8;

pub fn facts(view: &Viewpoint<Node>) -> Option<Facts> {
    let (Node::Server(server), (_, message)) = (view.node, view.message?) else { return None };
    let log = &server.disk.log;
    let term = server.disk.term;
    let entry = |at: Position| match at.index.0 {
        0 => tr!("no entry").into(),
        index => tr!("entry {index} of term {term}", term = at.term),
    };
    let with_role = |facts: Facts| {
        facts.memory(tr!("Role"), translate(server.role.name())).memory(tr!("Your term"), term)
    };

    let facts = match (message, &server.role) {
        (Msg::RequestVote(request), _) => with_role(view.facts("vote"))
            .event(tr!("Its term"), request.term)
            .event(tr!("Its log ends with"), entry(request.last_log_entry))
            .memory(
                tr!("Voted for"),
                server.disk.voted_for.map_or(tr!("nobody").into(), |it| it.to_string()),
            ),
        (Msg::AppendEntries(request), _) if request.entries.len() == 1 => {
            let (index, new) = request.entries.iter().next()?;
            with_role(view.facts("append"))
                .event(tr!("Its term"), request.term)
                .event(tr!("It sends"), entry(Position { index, term: new.term }))
                .event(tr!("That follows"), entry(request.prev))
        }
        (Msg::AppendEntriesReply(reply), Role::Leader { followers, .. }) => {
            let AppendOutcome::Matches(index) = reply.outcome else { return None };
            let tiles = followers.iter().map(|it| {
                [
                    tr!("entry {index}", index = it.match_index),
                    ago(view.now.since(it.last_reply_at)),
                    it.id.to_string(),
                ]
            });

            let facts = with_role(view.facts("commit"))
                .event(
                    tr!("It has your log up to"),
                    entry(Position { index, term: log.term(index)? }),
                )
                .memory(tr!("Servers"), followers.len() + 1);
            return Some(facts.panel(tr!("What the others last confirmed"), tiles));
        }
        _ => return None,
    };

    let entries = log.entries(Index(1), ENTRIES_MAX);
    let tiles = entries.iter().map(|(index, it)| {
        [tr!("term {term}", term = it.term), it.payload.to_string(), tr!("entry {index}")]
    });
    (log.last_index().0 <= ENTRIES_MAX).then(|| {
        facts.panel(
            tr!("Your log, committed up to entry {index}", index = server.commit_index),
            tiles,
        )
    })
}
