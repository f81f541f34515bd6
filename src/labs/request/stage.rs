//! Draws the lab's stage: the shop, the messages of the latest payment, and the payment service with the customer's
//! card.

use std::rc::Rc;

use faultline_sim::stage::{
    Emblem, Figure, Key, Part, PartKind, Scale, Shape, Side, Sign, Stage, SuggestedAction, Tone,
    Transmission, Unit, VisibilityCondition,
};
use faultline_sim::view::DeliveryOutcome;
use faultline_sim::world::{FlightKey, StepKind};
use faultline_sim::{Condition, Input, NodeId, Time, World};

use super::node::{CLIENT, Client, Msg, Node, SERVER};
use super::rules::Rule;

/// Maximum number of messages shown.
const MAX_DISPLAYED_MESSAGES: usize = 4;

/// The history of the latest payment.
#[derive(Clone, Debug, Default)]
pub struct PaymentHistory {
    /// The payment's latest messages. Each message is stored with the key that identifies it among the messages in
    /// flight, and with a flag that says whether the message was delivered.
    messages: Rc<Vec<(Transmission, FlightKey, bool)>>,
    /// When the latest request was sent. Later replies may have pushed it out of `messages`.
    requested_at: Option<Time>,
    pub charges: u64,
    /// Whether the service has recognized a repeated request.
    pub duplicate_detected: bool,
    /// Whether the service has restarted since it first charged the card.
    pub has_service_restarted: bool,
}

impl PaymentHistory {
    /// Updates the history with the events of the simulation's last step.
    pub fn observe(&mut self, world: &World<Node>) {
        let fired = |rule| world.fired().any(|fired| fired == rule);
        if fired(Rule::Pay) {
            *self = PaymentHistory::default();
        }
        self.charges += u64::from(fired(Rule::Charge));
        self.has_service_restarted |= self.charges > 0
            && world.last().node == Some(SERVER)
            && world.last().happening == StepKind::Start;
        self.duplicate_detected |= fired(Rule::ReplyAgain);
        self.update_undelivered(world);
        self.record_sent(world);
    }

    /// Records which messages have arrived or were lost, and when the others will arrive.
    fn update_undelivered(&mut self, world: &World<Node>) {
        let fired = |rule| world.fired().any(|fired| fired == rule);
        let messages = Rc::make_mut(&mut self.messages);
        for (message, key, is_delivered) in
            messages.iter_mut().filter(|(.., is_delivered)| !is_delivered)
        {
            let (kind, from, to, receiver) = match message.is_reply {
                true => ("Reply", SERVER, CLIENT, "Shop"),
                false => ("Request", CLIENT, SERVER, "Service"),
            };
            match world.flight(*key) {
                _ if matches!(world.last().happening, StepKind::Deliver { msg, .. } if msg == message.id) =>
                {
                    (*is_delivered, message.loss) = (true, None);
                    let charged = fired(Rule::Charge).then_some(if self.charges > 1 {
                        Sign::Wrong
                    } else {
                        Sign::Right
                    });
                    message.result = charged.or(fired(Rule::ReplyAgain).then_some(Sign::Seen));
                }
                Some(flight)
                    if matches!(
                        flight.fate,
                        DeliveryOutcome::Travelling | DeliveryOutcome::Waiting
                    ) =>
                {
                    message.arrives_at = world.arrival(flight)
                }
                _ if message.loss.is_some() => {}
                None if world.condition(to) == Some(Condition::Down) && !world.is_cut(from, to) => {
                    message.loss = Some(format!("{receiver} was down"))
                }
                _ => message.loss = Some(format!("{kind} lost")),
            }
        }
    }

    /// Adds the messages of the last step, and forgets those that no longer fit.
    fn record_sent(&mut self, world: &World<Node>) {
        let messages = Rc::make_mut(&mut self.messages);
        for (flight, msg) in world.last_sent() {
            let (label, is_reply) = match msg {
                Msg::Request(number) => (format!("Charge payment {number}"), false),
                Msg::Reply(_) => ("Done".into(), true),
            };
            let reason = if world.fired().any(|rule| rule == Rule::AskAgain) {
                format!("No reply after {}", world.config().timeout)
            } else {
                String::new()
            };
            let (id, sent_at, arrives_at) = (flight.id, flight.sent_at, world.arrival(flight));
            let reason = (reason, Tone::Doubt);
            if !is_reply {
                self.requested_at = Some(sent_at);
            }
            messages.push((
                Transmission {
                    id,
                    label,
                    is_reply,
                    sent_at,
                    arrives_at,
                    loss: None,
                    result: None,
                    reason,
                },
                flight.key(),
                false,
            ));
        }
        messages.drain(..messages.len().saturating_sub(MAX_DISPLAYED_MESSAGES));
    }
}

pub fn build_stage(
    world: &World<Node>,
    payment: &PaymentHistory,
    client: Option<&Client>,
) -> Stage {
    let exchange = exchange_part(world, payment);
    let shop = shop_figure(world, payment, client);
    let card = card_part(payment.charges);
    let again = match payment.duplicate_detected {
        true => Figure::label(
            if payment.charges > 1 { "Latest retry ignored" } else { "Not charged again" },
            Tone::Plain,
        )
        .note("Same payment number", Tone::Seen)
        .sign((world.condition(SERVER) != Some(Condition::Down)).then_some(Sign::Seen)),
        false => Figure::default(),
    };
    let is_doubtful = client.is_some_and(|it| it.is_waiting() && it.attempts > 1);
    let doubt = if is_doubtful { "Cannot know what happened" } else { "" };
    let wide = vec![
        Unit::card("Shop")
            .note(doubt, Tone::Doubt)
            .children(vec![shop.clone().scale(Scale::Large).into()])
            .into_node_part(CLIENT),
        exchange.clone(),
        Unit::card("Payment service")
            .note(stopped_note(world, SERVER), Tone::Bad)
            .children(vec![card.clone(), again.clone().into()])
            .into_node_part(SERVER),
    ];
    let service = Figure::new(Shape::Disc)
        .scale(Scale::Small)
        .title("Payment service", Tone::Plain)
        .caption_side(Side::Left)
        .into_node_part(SERVER);
    let shop = shop
        .scale(Scale::Small)
        .caption_side(Side::Right)
        .title("Shop", Tone::Plain)
        .into_node_part(CLIENT);
    let upright = [
        Part::side_by_side(vec![shop, service]),
        exchange,
        Part::side_by_side(vec![card, again.into()]),
    ];
    let parts = [Part::along(wide).only(VisibilityCondition::Wide)]
        .into_iter()
        .chain(upright.map(|part| part.only(VisibilityCondition::Upright)))
        .collect();
    Stage { parts, acts: suggested_actions(world), ..Stage::default() }
}

/// Returns the messages between the shop and the service.
fn exchange_part(world: &World<Node>, payment: &PaymentHistory) -> Part {
    let row = |(message, _, is_delivered): &(Transmission, FlightKey, bool)| {
        let mut message = message.clone();
        let receiver = if message.is_reply { CLIENT } else { SERVER };
        if !is_delivered
            && message.loss.is_none()
            && world.condition(receiver) == Some(Condition::Paused)
        {
            message.reason = ("Not read yet".into(), Tone::Doubt);
        }
        message
    };
    Part::new(Key("exchange", 0), PartKind::Exchange(payment.messages.iter().map(row).collect()))
}

/// Returns the customer's bank card.
fn card_part(charges: u64) -> Part {
    let (name, tone) = match charges {
        0 => ("Not charged".into(), Tone::Plain),
        1 => ("Charged once".into(), Tone::Plain),
        2 => ("Charged twice".into(), Tone::Bad),
        charges => (format!("Charged {charges} times"), Tone::Bad),
    };
    Figure::new(Shape::BankCard).name(name).tone(tone).scale(Scale::Large).into_part(Key("card", 0))
}

/// Returns the caption of a node that has crashed or is paused. It is empty for a running node.
fn stopped_note(world: &World<Node>, node: NodeId) -> &'static str {
    match world.condition(node) {
        Some(Condition::Up) | None => "",
        Some(Condition::Paused) => "Is paused",
        Some(Condition::Down) => "Has crashed",
    }
}

/// Returns the shop's figure: the state of its payment, with the remaining timeout drawn as a ring.
fn shop_figure(world: &World<Node>, payment: &PaymentHistory, client: Option<&Client>) -> Figure {
    let disc = Figure::new(Shape::Disc);
    match (client, payment.requested_at) {
        _ if world.condition(CLIENT) == Some(Condition::Paused) => disc.title("Paused", Tone::Bad),
        (None, _) => disc.tone(Tone::Gone).title("Crashed", Tone::Bad),
        (Some(client), Some(asked)) if client.is_waiting() => {
            let elapsed = world.now().since(asked).us() * 100 / world.config().timeout.us().max(1);
            let timer = Some(100 - elapsed.min(100) as u8);
            Figure {
                timer,
                ..disc
                    .name("?")
                    .title("Paid or not?", Tone::Plain)
                    .note("still waiting", Tone::Quiet)
            }
        }
        (Some(_), Some(_)) => disc
            .emblem(Emblem::Card)
            .sign(Sign::Right)
            .title("Paid", Tone::Good)
            .note("confirmed", Tone::Quiet),
        (Some(_), None) => disc.emblem(Emblem::Card).title("No payment yet", Tone::Plain),
    }
}

fn suggested_actions(world: &World<Node>) -> Vec<SuggestedAction> {
    let repair = |(node, name)| match world.condition(node)? {
        Condition::Down => {
            Some(SuggestedAction::new(format!("Restart the {name}"), vec![Input::Restart(node)]))
        }
        Condition::Paused => {
            Some(SuggestedAction::new(format!("Resume the {name}"), vec![Input::Resume(node)]))
        }
        Condition::Up => None,
    };
    let mut acts: Vec<SuggestedAction> =
        [(SERVER, "service"), (CLIENT, "shop")].into_iter().filter_map(repair).collect();
    let is_up = acts.is_empty();
    acts.push(match world.is_cut(SERVER, CLIENT) || world.is_cut(CLIENT, SERVER) {
        true => SuggestedAction::new("Heal the network", vec![Input::HealAll]),
        false => SuggestedAction::new("Lose all replies", vec![Input::Cut(SERVER, CLIENT)]),
    });
    acts.extend(
        is_up.then(|| SuggestedAction::new("Kill the service", vec![Input::Crash(SERVER)])),
    );
    acts
}
