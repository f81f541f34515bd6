//! Labels of messages and captions of nodes on the stage.

use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, MessageLabel, NodeCaption, Topic, World, tr, trn};

use super::client::Client;
use super::kv::Command;
use super::log::Payload;
use super::message::{AppendOutcome, Msg, Outcome};
use super::node::{Node, Role, Server};
use super::spec::RaftSpec;

pub(super) fn message_label(message: &Msg) -> Option<MessageLabel> {
    use Topic::{Election, Routine, Work};
    Some(match message {
        Msg::RequestVote(_) => MessageLabel::request(Election, tr!("Vote for me?")),
        Msg::RequestVoteReply(reply) => vote_label(reply.granted),
        Msg::PreVote(_) => MessageLabel::request(Election, tr!("Would you vote?")),
        Msg::PreVoteReply(reply) => vote_label(reply.granted),
        Msg::TimeoutNow(_) => MessageLabel::request(Election, tr!("Take over")),
        Msg::AppendEntries(request) => match request.entries.iter().next() {
            None => MessageLabel::request(Routine, tr!("Heartbeat")),
            Some((_, entry)) => {
                MessageLabel::request(Work, entries_label(request.entries.len(), &entry.payload))
            }
        },
        Msg::AppendEntriesReply(reply) => match reply.outcome {
            AppendOutcome::Matches(_) => MessageLabel::reply(Routine, tr!("OK")),
            AppendOutcome::Conflict(_) => MessageLabel::reply(Work, tr!("My log differs")),
            AppendOutcome::StaleTerm => MessageLabel::reply(Election, tr!("You are outdated")),
        },
        Msg::InstallSnapshot(_) => MessageLabel::request(Work, tr!("Snapshot")),
        Msg::InstallSnapshotReply(_) => MessageLabel::reply(Work, tr!("Received")),
        Msg::ClientRequest(request) => match request.command {
            Command::Put { key, value } => MessageLabel::request(Work, tr!("Write {key}={value}")),
            Command::Get { key } => MessageLabel::request(Work, tr!("Read {key}")),
        },
        Msg::ClientReply(reply) => match reply.outcome {
            Outcome::Done(_) => MessageLabel::reply(Work, tr!("message between nodes" => "Done")),
            Outcome::NotLeader(Some(leader)) => MessageLabel::reply(Work, tr!("Ask {leader}")),
            Outcome::NotLeader(None) => MessageLabel::reply(Work, tr!("No leader")),
        },
        Msg::Printed(rpc) => rpc.label(),
        Msg::Job(_) => return None,
    })
}

pub(super) fn vote_label(granted: bool) -> MessageLabel {
    MessageLabel::reply(Topic::Election, if granted { tr!("Yes") } else { tr!("No") })
}

fn entries_label(count: u64, first: &Payload) -> String {
    match (count, first) {
        (1, Payload::Command { command: Command::Put { key, value }, .. }) => {
            tr!("Store {key}={value}")
        }
        // A new leader appends an empty entry first.
        (1, Payload::NoOp) => tr!("I am the leader").into(),
        _ => trn!(count, "Store {count} entry", "Store {count} entries"),
    }
}

pub(super) fn node_caption(
    spec: &RaftSpec,
    world: &World<Node>,
    node: &SceneNode,
) -> Option<NodeCaption> {
    let part = world.node(node.id).filter(|_| node.condition == Condition::Up)?;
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
            let (has, needs) = (votes.len(), server.members.majority_size());
            // Translators: both are numbers of votes.
            let short = tr!("has {has}, needs {needs}");
            // A candidate in a joint configuration needs two majorities, so it can reach `needs` votes without winning.
            // Show the progress only while the count is below `needs`.
            let progress = (has < needs).then_some((has, needs));
            NodeCaption {
                text: trn!(has, "{has} vote, needs {needs}", "{has} votes, needs {needs}"),
                short,
                progress,
                ..NodeCaption::default()
            }
        }
        Role::Follower => {
            let is_misled = node.beliefs.first().is_some_and(|belief| !belief.right);
            let election = node.timers.iter().find(|timer| timer.name == "election");
            match (server.leader, server.disk.voted_for, election) {
                (Some(leader), ..) if !is_misled => NodeCaption::new(tr!("follows {leader}")),
                (None, Some(vote), _) if vote != node.id => {
                    NodeCaption::new(tr!("voted for {vote}"))
                }
                (Some(leader), ..) if world.condition(leader) == Some(Condition::Up) => {
                    NodeCaption::new(tr!("still follows {leader}"))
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
                peer: Some(client.leader),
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
