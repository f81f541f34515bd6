//! The nouns for a service's users. Other words agree with a noun, so each text is translated once for each noun.

use faultline_sim::Service;
use faultline_sim::language::{Message, fill, translate_plural};

pub(crate) const SERVED: &str = "{served} of {total} {audience} served";
pub(crate) const WAITING: &str = "{waiting} {audience} waiting";
pub(crate) const SERVED_AND_WAITING: &str =
    "{served} of {total} {audience} served, {waiting} waiting";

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
    ("nodes that need the leader", "running node", "running nodes"),
    ("nodes with a leader", "running node", "running nodes"),
    ("pages of the last second", "page", "pages"),
    ("people", "person", "people"),
    ("processes that serve", "request", "requests"),
    ("programs", "program", "programs"),
    ("records", "record", "records"),
    (GOAL_WINDOW_USERS, "request", "requests"),
    (GOAL_WINDOW_JOBS, "job", "jobs"),
    ("requests of the last second", "request", "requests"),
    ("servers", "server", "servers"),
    ("shards that need an owner", "shard", "shards"),
    ("users", "user", "users"),
    ("users of the nodes", "user", "users"),
];

/// The key in [`USER_NOUNS`] of a design's service, which is measured over the window of its goal.
pub(super) const GOAL_WINDOW_USERS: &str = "requests of the last 5 s";

/// The same for the goal of a queue.
pub(super) const GOAL_WINDOW_JOBS: &str = "jobs of the last 5 s";

/// Returns what the service's users are called.
pub(crate) fn user_noun(service: &Service) -> UserNoun {
    match USER_NOUNS.iter().find(|(users, ..)| *users == service.users) {
        Some(&(_, singular, plural)) => UserNoun { singular, plural },
        None => UserNoun { singular: "user", plural: service.users },
    }
}

impl UserNoun {
    /// Fills in one of the counts, such as [`SERVED`].
    pub fn count(self, template: &str, [served, waiting, total]: [u32; 3]) -> String {
        let [one, other] =
            [self.singular, self.plural].map(|it| template.replace("{audience}", it));
        let value = |name: &str| match name {
            "served" => served,
            "waiting" => waiting,
            _ => total,
        };
        fill(translate_plural(&one, &other, total.into()), &|name| Some(value(name).to_string()))
    }
}

/// Returns the counts and the `headlines` for each noun, and the names of the audiences.
pub(crate) fn audience_messages(headlines: &[Message]) -> Vec<Message> {
    let mut messages = Vec::new();
    for (users, singular, plural) in USER_NOUNS {
        messages.push(Message::new(users, "those whom a system serves, as a label before a count"));
        for template in [SERVED, WAITING, SERVED_AND_WAITING] {
            let [one, other] = [singular, plural].map(|it| template.replace("{audience}", it));
            messages.push(
                Message::new(&one, "short count; the total selects the form").with_plural(&other),
            );
        }
        messages.extend(
            headlines
                .iter()
                .map(|it| Message::new(&it.english.replace("{audience}", singular), &it.note)),
        );
    }
    messages
}
