//! The picture: the shop, two attempts at the latest payment, and the payment service with the customer's card.
//!
//! [`Payment`] holds the facts of one instant. The modules below draw them in the [`Areas`] of the current layout.

pub mod actions;
mod exchange;
pub mod headlines;
mod machines;
mod stores;

use faultline_picture::{Rect, Sheet, Subject, xywh};
use faultline_sim::{Condition, RequestLog, Span, Time, World, tr};

use crate::protocol::node::{CLIENT, Client, Node, SERVER};
use crate::spec::history::{Attempt, Fate, PaymentHistory};
use stores::Stores;

/// Everything that the picture shows.
#[derive(PartialEq)]
pub struct Payment {
    /// Whether the count has the customer as served.
    pub is_served: bool,
    pub shop: ShopState,
    /// The two attempts that best explain the payment.
    pub attempts: [Option<Attempt>; 2],
    attempt_count: u64,
    pub charges: u64,
    pub duplicate_detected: bool,
    has_older_repeats: bool,
    /// Whether the second attempt has been read as a repeat, or is about to be.
    is_repeat_read: bool,
    timeout: Span,
    /// Where the service keeps the last payment's number, unless it ignores numbers.
    stores: Option<Stores>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ShopState {
    Idle,
    Waiting { since: Time },
    Confirmed,
    Stopped,
}

struct Areas {
    shop: Rect,
    timer: Rect,
    state: Rect,
    customer: Rect,
    exchange: Rect,
    service: Rect,
    /// The bank card, and below or beside it the result of a repeated request.
    results: [Rect; 2],
    /// The service's memory and its disk.
    stores: Rect,
}

const WIDE: Areas = Areas {
    shop: xywh(4.0, 4.0, 290.0, 526.0),
    timer: xywh(69.0, 96.0, 160.0, 160.0),
    state: xywh(16.0, 282.0, 266.0, 100.0),
    customer: xywh(20.0, 400.0, 258.0, 114.0),
    exchange: xywh(304.0, 70.0, 576.0, 440.0),
    service: xywh(890.0, 4.0, 482.0, 526.0),
    results: [xywh(1056.0, 72.0, 292.0, 160.0), xywh(1056.0, 248.0, 292.0, 112.0)],
    stores: xywh(1056.0, 378.0, 292.0, 136.0),
};

const COMPACT: Areas = Areas {
    shop: xywh(4.0, 4.0, 148.0, 310.0),
    timer: xywh(38.0, 62.0, 80.0, 80.0),
    state: xywh(10.0, 152.0, 136.0, 80.0),
    customer: xywh(10.0, 244.0, 136.0, 62.0),
    exchange: xywh(158.0, 34.0, 256.0, 276.0),
    service: xywh(420.0, 4.0, 216.0, 310.0),
    results: [xywh(488.0, 52.0, 140.0, 76.0), xywh(488.0, 136.0, 140.0, 86.0)],
    stores: xywh(476.0, 232.0, 154.0, 74.0),
};

const UPRIGHT: Areas = Areas {
    shop: xywh(4.0, 4.0, 350.0, 92.0),
    timer: xywh(16.0, 38.0, 48.0, 48.0),
    state: xywh(70.0, 44.0, 134.0, 46.0),
    customer: xywh(210.0, 20.0, 136.0, 60.0),
    exchange: xywh(20.0, 98.0, 280.0, 194.0),
    service: xywh(4.0, 298.0, 350.0, 146.0),
    results: [xywh(204.0, 330.0, 140.0, 70.0), xywh(14.0, 330.0, 182.0, 70.0)],
    stores: xywh(14.0, 405.0, 330.0, 34.0),
};

impl Payment {
    pub fn new(
        world: &World<Node>,
        history: &PaymentHistory,
        client: Option<&Client>,
        requests: &RequestLog,
    ) -> Payment {
        let all = &history.attempts;
        let shop = match all.last() {
            _ if matches!(world.condition(CLIENT), Some(Condition::Down | Condition::Paused)) => {
                ShopState::Stopped
            }
            Some(latest) if client.is_some_and(Client::is_waiting) => {
                ShopState::Waiting { since: latest.request.sent_at }
            }
            _ if history.is_confirmed => ShopState::Confirmed,
            _ => ShopState::Idle,
        };

        // Prefer the attempt that charged again or confirmed the payment, and before it the first that charged.
        let repeated = all.iter().position(|it| it.charge > Some(1));
        let confirmed =
            all.iter().position(|it| it.reply.is_some_and(|reply| reply.fate == Fate::Delivered));
        let second = repeated.or(confirmed).unwrap_or(all.len().saturating_sub(1)).max(1);
        let first = all.iter().take(second).position(|it| it.charge.is_some()).unwrap_or(0);
        Payment {
            is_served: world.user_count(requests).served > 0,
            shop,
            attempts: [first, second].map(|index| all.get(index).copied()),
            attempt_count: all.last().map_or(0, |it| it.ordinal),
            charges: history.charges,
            duplicate_detected: history.duplicate_detected,
            has_older_repeats: history.has_older_repeats,
            is_repeat_read: all.get(second).is_none_or(|it| match it.request.fate {
                Fate::Travelling => world.is_prompt(SERVER) && !world.is_cut(CLIENT, SERVER),
                _ => it.reply.is_some() && it.charge.is_none(),
            }),
            timeout: world.config().timeout,
            stores: Stores::of(world),
        }
    }
}

impl Subject for Payment {
    fn draw(&self, sheet: &mut Sheet) {
        let areas = sheet.pick(&WIDE, &COMPACT, &UPRIGHT);
        sheet.node(CLIENT, areas.shop, |sheet| machines::draw_shop(sheet, areas, self));
        sheet.node(SERVER, areas.service, |sheet| machines::draw_service(sheet, areas, self));
        sheet.part(&["exchange"], areas.exchange, |sheet| exchange::draw(sheet, areas, self));
    }

    fn table(&self) -> Vec<(String, String)> {
        let mut table = vec![
            (tr!("Shop").into(), machines::shop_caption(self).0.into()),
            (tr!("bank card" => "Card").into(), machines::card_label(self.charges)),
        ];
        let stores = self.stores.iter().flat_map(Stores::contents);
        table.extend(stores.map(|(name, content, _)| (name.into(), content)));
        table
    }
}
