//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{World, readings};

use super::{RequestSpec, client, is_payment_in_doubt};
use crate::protocol::node::{CLIENT, Node};

readings! {
    |spec: &RequestSpec, world: &World<Node>|

    /// Every payment is confirmed.
    goal "all-confirmed" => client(world).is_some_and(|it| !it.is_waiting()),
    /// The client has sent a request again and still has no reply.
    goal "in-doubt" => is_payment_in_doubt(world),
    /// There are as many charges as payments.
    goal "balanced" => spec.charges == spec.payments,

    /// The client, while it waits for a reply.
    selector "waiting" => client(world)?.is_waiting().then_some(CLIENT),

    /// The payments that the client has begun.
    metric count "payments" => spec.payments,
    /// The times that the card was charged.
    metric count "charges" => spec.charges,
    /// The requests that the client has repeated.
    metric count "asked again" in "requests" => spec.retries,

    /// The requests that the client has sent for the latest payment.
    fact count "latest-requests" => spec.headline_facts.requests,
    /// The charges for the latest payment.
    fact count "latest-charges" => spec.headline_facts.charges,
    /// The service was down during the latest payment.
    fact flag "service-was-down" => spec.headline_facts.was_service_down,
}
