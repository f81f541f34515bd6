//! The nouns for a service's users. Other words agree with a noun, so each text is translated once for each noun.

use faultline_sim::Service;
use faultline_sim::language::Message;

use crate::explain::narrate::capitalized_unless_name;

/// The noun for a lab's users.
#[derive(Clone, Copy)]
pub(crate) struct UserNoun {
    pub singular: &'static str,
    pub plural: &'static str,
}

impl UserNoun {
    /// Replaces `{audience}`, `{audiences}` and `{Audiences}` in an English template.
    pub(crate) fn put_into(self, template: &str) -> String {
        template
            .replace("{audience}", self.singular)
            .replace("{audiences}", self.plural)
            .replace("{Audiences}", &capitalized_unless_name(self.plural))
    }
}

/// The singular and the plural for each value of [`Service::users`] that sends requests.
const USER_NOUNS: &[(&str, &str, &str)] = &[
    ("clients", "client", "clients"),
    ("customers", "customer", "customers"),
    ("nodes", "node", "nodes"),
    ("pages of the last second", "page", "pages"),
    ("people", "person", "people"),
    ("processes that serve", "request", "requests"),
    ("records", "record", "records"),
    ("requests of the last 5 s", "request", "requests"),
    ("jobs of the last 5 s", "job", "jobs"),
    ("requests, usual failures aside", "request", "requests"),
    ("requests of the last second", "request", "requests"),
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
    let label =
        |users| Message::new(users, "those whom a system serves, as a label before a count");
    let mut messages = Vec::new();
    for &(users, singular, plural) in USER_NOUNS {
        let noun = UserNoun { singular, plural };
        messages.push(label(users));
        messages
            .extend(headlines.iter().map(|it| Message::new(&noun.put_into(&it.english), &it.note)));
    }
    messages
}
