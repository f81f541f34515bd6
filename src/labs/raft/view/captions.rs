//! The captions of the nodes in the ring.

use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, NodeCaption, World, tr, trn};

use crate::protocol::client::Client;
use crate::protocol::node::{Node, Role, Server};
use crate::spec::RaftSpec;

pub(crate) fn node_caption(
    spec: &RaftSpec,
    world: &World<Node>,
    node: &SceneNode,
) -> Option<NodeCaption> {
    let part = world.node(node.id)?;
    if node.condition != Condition::Up {
        return None;
    }
    match part {
        Node::Server(it) => Some(server_caption(world, it, node)),
        Node::Client(it) => Some(client_caption(it, spec.is_overdue(node.id, world))),
        _ => None,
    }
}

fn server_caption(world: &World<Node>, server: &Server, node: &SceneNode) -> NodeCaption {
    let term = server.term();
    match server.role {
        Role::Leader { .. } => NodeCaption::new(tr!("term {term}")),
        Role::Candidate { votes, .. } | Role::PreCandidate { votes } => {
            let has = votes.len();
            let needs = server.members.majority_size();
            let text = trn!(
                has,
                "term {term}: {has} vote, needs {needs}",
                "term {term}: {has} votes, needs {needs}"
            );
            let short = trn!(has, "term {term}: {has} vote", "term {term}: {has} votes");

            // A candidate in a joint configuration needs two majorities, so it can reach `needs` votes without winning.
            // Show the progress only while the count is below `needs`.
            let progress = (has < needs).then_some((has, needs));
            NodeCaption { text, short, progress, ..NodeCaption::default() }
        }
        Role::Follower => {
            let is_misled = node.beliefs.first().is_some_and(|belief| !belief.right);
            let election = node.timers.iter().find(|timer| timer.name == "election");

            match (server.leader, server.disk.voted_for, election) {
                (Some(leader), ..) if !is_misled => NodeCaption::new(tr!("follows {leader}")),
                (None, Some(vote), _) if vote != node.id => {
                    let short = tr!("vote: {vote}");
                    NodeCaption { short, ..NodeCaption::new(tr!("voted for {vote}")) }
                }
                (Some(leader), ..) if world.condition(leader) == Some(Condition::Up) => {
                    let short = tr!("follows {leader}");
                    NodeCaption { short, ..NodeCaption::new(tr!("still follows {leader}")) }
                }
                (.., Some(timer)) => {
                    let left = timer.due.since(world.now()).us().div_ceil(1_000);
                    let short = tr!("{left} ms left");
                    NodeCaption {
                        text: tr!("times out in {left} ms"),
                        short,
                        ..NodeCaption::default()
                    }
                }
                (.., None) => NodeCaption::new(tr!("term {term}")),
            }
        }
    }
}

fn client_caption(client: &Client, is_trouble: bool) -> NodeCaption {
    let Some(request) = client.pending else {
        return match client.last_completed {
            // A late answer does not count as served.
            Some(_) => NodeCaption {
                short: tr!("answered").into(),
                ..NodeCaption::new(tr!("got an answer"))
            },
            None => NodeCaption::new(tr!("idle")),
        };
    };

    let text = if is_trouble {
        tr!("short caption of a client" => "no answer").into()
    } else {
        tr!("asks {server}", server = request.server)
    };
    NodeCaption { is_trouble, peer: Some(request.server), ..NodeCaption::new(text) }
}
