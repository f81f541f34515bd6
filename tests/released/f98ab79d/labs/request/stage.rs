//! Draws the lab's stage: the shop, the messages of the latest payment, and the payment service with the customer's
//! card.

use std::rc::Rc;

use faultline_sim::stage::{
    Emblem, Figure, Headline, Key, Part, PartKind, Priority, Scale, Shape, Side, Sign, Stage,
    SuggestedAction, Tone, Transmission, Unit, VisibilityCondition,
};
use faultline_sim::view::DeliveryOutcome;
use faultline_sim::world::{FlightKey, StepKind};
use faultline_sim::{Condition, Input, World};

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
    charges: u64,
    /// Whether the service has recognized a repeated request.
    duplicate_detected: bool,
}

impl PaymentHistory {
    /// Updates the history with the events of the simulation's last step.
    pub fn observe(&mut self, world: &World<Node>) {
        let fired = |rule| world.fired().any(|fired| fired == rule);
        if fired(Rule::Pay) {
            *self = PaymentHistory::default();
        }
        self.charges += u64::from(fired(Rule::Charge));
        self.duplicate_detected |= fired(Rule::ReplyAgain);
        let messages = Rc::make_mut(&mut self.messages);
        for (message, key, is_delivered) in
            messages.iter_mut().filter(|(.., is_delivered)| !is_delivered)
        {
            let kind = if message.is_reply { "Reply" } else { "Request" };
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
                _ => message.loss = Some(format!("{kind} lost")),
            }
        }
        for (flight, msg) in world.last_sent() {
            let (label, is_reply) = match msg {
                Msg::Request(number) => (format!("Charge payment {number}"), false),
                Msg::Reply(_) => ("Done".into(), true),
            };
            let reason = if fired(Rule::AskAgain) {
                format!("No reply after {}", world.config().timeout)
            } else {
                String::new()
            };
            let (id, sent_at, arrives_at) = (flight.id, flight.sent_at, world.arrival(flight));
            let reason = (reason, Tone::Doubt);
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
    let exchange = Part::new(
        Key("exchange", 0),
        PartKind::Exchange(payment.messages.iter().map(|(it, ..)| it.clone()).collect()),
    );
    let shop = shop_figure(world, payment, client);
    let (name, tone) = match payment.charges {
        0 => ("Not charged".into(), Tone::Plain),
        1 => ("Charged once".into(), Tone::Plain),
        2 => ("Charged twice".into(), Tone::Bad),
        charges => (format!("Charged {charges} times"), Tone::Bad),
    };
    let card = Figure::new(Shape::BankCard)
        .name(name)
        .tone(tone)
        .scale(Scale::Large)
        .into_part(Key("card", 0));
    let again = match payment.duplicate_detected {
        true => Figure::label("Not charged again", Tone::Plain)
            .note("Same payment number", Tone::Seen)
            .sign(Sign::Seen),
        false => Figure::default(),
    };
    let is_doubtful = client.is_some_and(|it| it.is_waiting() && it.attempts > 1);
    let doubt = if is_doubtful { "Cannot know what was lost" } else { "" };
    let wide = vec![
        Unit::card("Shop")
            .note(doubt, Tone::Doubt)
            .children(vec![shop.clone().scale(Scale::Large).into()])
            .into_node_part(CLIENT),
        exchange.clone(),
        Unit::card("Payment service")
            .children(vec![card.clone(), again.clone().into()])
            .into_node_part(SERVER),
    ];
    let service = Figure::process(SERVER)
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
    Stage {
        parts,
        acts: suggested_actions(world),
        sayings: headline(payment, is_doubtful).into_iter().collect(),
    }
}

/// Returns the shop's figure: the state of its payment, with the remaining timeout drawn as a ring.
fn shop_figure(world: &World<Node>, payment: &PaymentHistory, client: Option<&Client>) -> Figure {
    let disc = Figure::new(Shape::Disc);
    let asked = payment
        .messages
        .iter()
        .rfind(|(message, ..)| !message.is_reply)
        .map(|(message, ..)| message.sent_at);
    match (client, asked) {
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
        is_up.then(|| SuggestedAction::new("Crash the service", vec![Input::Crash(SERVER)])),
    );
    acts
}

fn headline(payment: &PaymentHistory, is_doubtful: bool) -> Option<Headline> {
    let text = match payment.charges {
        2.. => "The shop retries, and the card is charged again",
        1 if payment.duplicate_detected => "The shop retries, but the card is charged only once",
        _ if is_doubtful => "The shop has no reply, so it cannot know whether the card was charged",
        _ => return None,
    };
    Some(Headline::new(Priority::Point, text, ""))
}
