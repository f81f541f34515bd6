//! The served count: how many users are served, in the same noun that the headline uses.

use faultline_kit::Run;
use faultline_kit::headline::Facts;
use faultline_sim::view::SceneNode;
use faultline_sim::{Audience, Condition, Scene, Service};

/// The noun for a lab's users.
#[derive(Clone, Copy)]
pub(crate) struct UserNoun {
    pub singular: &'static str,
    pub plural: &'static str,
}

/// The singular and the plural for each value of [`Service::users`].
const USER_NOUNS: &[(&str, &str, &str)] = &[
    ("branches", "branch", "branches"),
    ("clients", "client", "clients"),
    ("customers", "customer", "customers"),
    ("loyal generals", "loyal general", "loyal generals"),
    ("nodes", "node", "nodes"),
    ("nodes that need the leader", "node", "nodes"),
    ("nodes with a leader", "node", "nodes"),
    ("pages of the last second", "page", "pages"),
    ("people", "person", "people"),
    ("processes that serve", "request", "requests"),
    ("programs", "program", "programs"),
    ("records", "record", "records"),
    ("requests of the last 5 s", "request", "requests"),
    ("requests of the last second", "request", "requests"),
    ("servers", "server", "servers"),
    ("shards that need an owner", "shard", "shards"),
    ("users", "user", "users"),
    ("users of the nodes", "user", "users"),
];

/// Returns what the service's users are called.
pub(crate) fn user_noun(service: &Service) -> UserNoun {
    match USER_NOUNS.iter().find(|(users, ..)| *users == service.users) {
        Some(&(_, singular, plural)) => UserNoun { singular, plural },
        None => UserNoun { singular: "user", plural: service.users },
    }
}

/// Returns the nodes that send the users' requests.
pub(super) fn clients(scene: &Scene) -> impl Iterator<Item = &SceneNode> {
    scene.nodes.iter().filter(|node| node.id.letter() == 'c')
}

/// How many users are served, for the status beside the fault chain.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ServedCount {
    /// Number of users that are served.
    pub served: u32,
    /// Number of users that are waiting for an answer, and are neither served nor failing.
    pub waiting: u32,
    /// Number of users in all.
    pub total: u32,
    /// The count in words: "63 of 64 requests served".
    pub text: String,
}

impl ServedCount {
    /// Counts the users of a run in its current scene.
    pub fn new(run: &dyn Run, scene: &Scene) -> ServedCount {
        let service = &scene.service;
        let waiting = Facts::new(Some(run), scene).waiting();
        let stopped = clients(scene).filter(|node| node.condition != Condition::Up).count() as u32;
        let unharmed = service.total.saturating_sub(service.failing);
        let has_no_client = stopped > 0 && stopped as usize == clients(scene).count();
        // A stopped client gets no answers, but that is not a failure of the service.
        let (served, total) = match run.requests().map(|log| log.audience()) {
            Some(Audience::Clients(_, count))
                if count == clients(scene).count() && !service.failed =>
            {
                (unharmed.saturating_sub(waiting + stopped), service.total)
            }
            Some(Audience::Clients(..) | Audience::Items(..)) => {
                (if has_no_client { 0 } else { unharmed.saturating_sub(waiting) }, service.total)
            }
            // The last window of requests can be long past, because it advances only with the steps of a node.
            _ if has_no_client && !service.failed && waiting == 0 => (0, 0),
            _ => (unharmed, service.total + waiting),
        };
        let has_outcome = service.failed || scene.requests.totals().served() > 0;
        let served = if has_outcome { served } else { 0 };
        let noun = user_noun(service);
        let users = if total == 1 { noun.singular } else { noun.plural };
        let text = match (served, waiting) {
            (0, 1..) if waiting == total => format!("{waiting} {users} waiting"),
            (_, 0) if !has_outcome => "No answers yet".into(),
            (_, 0) if total == 0 => "No requests".into(),
            (_, 0) => format!("{served} of {total} {users} served"),
            _ => format!("{served} of {total} {users} served, {waiting} waiting"),
        };
        ServedCount { served, waiting, total, text }
    }
}
