//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, Condition, RequestLog, World, claim};

use crate::protocol::node::{CLIENT, Client, Msg, Node, SERVER};
use crate::protocol::rules::Rule;
use crate::spec::history::{Fate, PaymentHistory};

pub fn claims(
    world: &World<Node>,
    requests: &RequestLog,
    payment: &PaymentHistory,
    client: Option<&Client>,
) -> Vec<Claim> {
    let is_up = |node| world.condition(node) == Some(Condition::Up);
    let is_doubtful = client.is_some_and(|it| it.is_waiting() && it.attempts > 1);
    let is_connected =
        is_up(SERVER) && !world.is_cut(CLIENT, SERVER) && !world.is_cut(SERVER, CLIENT);
    let is_served = requests.serves_everybody(world.now()) && requests.damage().is_none();
    let mut replies = payment.attempts.iter().filter_map(|it| it.reply);

    let has_unread_reply =
        !world.is_prompt(CLIENT) && replies.any(|it| it.fate == Fate::Travelling);
    let claim = match payment.charges {
        _ if !is_up(CLIENT) => None,
        2.. if world.config().flaw.is_none() && payment.has_service_restarted => {
            Some(claim!(forgot_payment))
        }
        2.. => Some(claim!(charged_again)),
        1 if payment.duplicate_detected && client.is_some_and(|it| it.attempts > 1) => {
            Some(claim!(charged_once))
        }
        _ if is_doubtful && world.condition(SERVER) == Some(Condition::Down) => {
            Some(claim!(in_doubt_after_crash))
        }
        _ if is_doubtful => (!has_unread_reply).then(|| claim!(in_doubt)),
        _ => (is_connected && is_served).then(|| claim!(paying)),
    };

    claim.into_iter().collect()
}

/// The facts that the conditions ask for, counted from the messages and the server's rules.
#[derive(Clone, Default)]
pub struct LatestPayment {
    pub requests: usize,
    pub charges: usize,
    pub was_service_down: bool,
}

impl LatestPayment {
    /// Counts the events of the last step. Requests below `number` belong to earlier payments.
    pub fn observe(&mut self, world: &World<Node>, number: u64) {
        if world.fired().any(|rule| rule == Rule::Pay) {
            *self = LatestPayment::default();
        }
        self.was_service_down |= world.node(SERVER).is_none();
        self.requests += world.last_sent().filter(|(_, it)| matches!(it, Msg::Request(_))).count();
        if world.last_sent().any(|(_, it)| matches!(it, Msg::Reply(to) if *to >= number)) {
            self.charges += world.fired().filter(|rule| *rule == Rule::Charge).count();
        }
    }
}
