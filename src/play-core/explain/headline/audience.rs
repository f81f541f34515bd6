//! The nouns for a service's users. Other words agree with a noun, so each text is translated once for each noun.

use faultline_sim::Service;
use faultline_sim::language::Message;

use crate::explain::narrate::capitalized;

/// The noun for a lab's users.
#[derive(Clone, Copy)]
pub(crate) struct UserNoun {
    pub singular: &'static str,
    pub plural: &'static str,
}

impl UserNoun {
    /// Replaces `{audience}`, `{audiences}` and `{Audiences}` in an English template.
    pub fn put_into(self, template: &str) -> String {
        template
            .replace("{audience}", self.singular)
            .replace("{audiences}", self.plural)
            .replace("{Audiences}", &capitalized(self.plural))
    }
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
    ("requests of the last 5 s", "request", "requests"),
    ("jobs of the last 5 s", "job", "jobs"),
    ("requests, usual failures aside", "request", "requests"),
    ("requests of the last second", "request", "requests"),
    ("servers", "server", "servers"),
    ("shards that need an owner", "shard", "shards"),
    ("users", "user", "users"),
    ("users of the nodes", "user", "users"),
];

/// The keys in [`USER_NOUNS`] whose count is simply that of the latest requests.
pub(super) const REQUESTERS: [&str; 8] = [
    "clients",
    "customers",
    "people",
    "users",
    "records",
    "processes that serve",
    "pages of the last second",
    "requests of the last second",
];

/// Returns what the service's users are called.
pub(crate) fn user_noun(service: &Service) -> UserNoun {
    match USER_NOUNS.iter().find(|(users, ..)| *users == service.users) {
        Some(&(_, singular, plural)) => UserNoun { singular, plural },
        None => UserNoun { singular: "user", plural: service.users },
    }
}

/// Returns the `headlines` for each noun, and the names of the audiences.
pub(crate) fn audience_messages(headlines: &[Message]) -> Vec<Message> {
    let mut messages = Vec::new();
    for &(users, singular, plural) in USER_NOUNS {
        let noun = UserNoun { singular, plural };
        messages.push(Message::new(users, "those whom a system serves, as a label before a count"));
        messages
            .extend(headlines.iter().map(|it| Message::new(&noun.put_into(&it.english), &it.note)));
    }
    messages
}
