//! The cart and the tickets, as a single copy would handle them.

use std::fmt;
use std::str::FromStr;

use faultline_kit::Syntax;
use faultline_sim::language::{in_english, translate};
use faultline_sim::linearizability::Object;
use faultline_sim::{Phrase, msg, phrase, tr};

use super::config::{Config, Data};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Item {
    Milk,
    Eggs,
    Tea,
    Jam,
}

impl Item {
    pub const ALL: [Item; 4] = [Item::Milk, Item::Eggs, Item::Tea, Item::Jam];

    pub fn name(self) -> &'static str {
        [msg!("milk"), msg!("eggs"), msg!("tea"), msg!("jam")][self as usize]
    }

    /// Returns the name in the reader's language.
    pub fn label(self) -> &'static str {
        translate(self.name())
    }
}

impl fmt::Display for Item {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl FromStr for Item {
    type Err = String;

    fn from_str(text: &str) -> Result<Item, String> {
        let item = Item::ALL.into_iter().find(|item| item.name() == text);
        item.ok_or_else(|| format!("the shop has no `{text}`; choose milk, eggs, tea or jam"))
    }
}

/// A set of items, with one bit for each.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Cart(pub u8);

impl Cart {
    pub fn of(items: impl IntoIterator<Item = Item>) -> Cart {
        Cart(items.into_iter().fold(0, |bits, item| bits | 1 << item as u8))
    }

    pub fn has(self, item: Item) -> bool {
        self.0 & Cart::of([item]).0 != 0
    }

    pub fn items(self) -> impl Iterator<Item = Item> {
        Item::ALL.into_iter().filter(move |item| self.has(*item))
    }

    /// Returns the items that are in only one of the carts.
    pub fn difference(self, other: Cart) -> Cart {
        Cart(self.0 ^ other.0)
    }
}

/// The value that the clients share. A run changes only one of the fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Shop {
    pub cart: Cart,
    pub sold: u32,
}

impl Default for Shop {
    fn default() -> Shop {
        Shop { cart: Cart::of([Item::Milk, Item::Eggs]), sold: 0 }
    }
}

impl Shop {
    pub fn read(self, data: Data) -> Answer {
        match data {
            Data::Cart => Answer::Cart(self.cart),
            Data::Tickets => Answer::Count(self.sold),
        }
    }

    pub fn union(self, other: Shop) -> Shop {
        Shop { cart: Cart(self.cart.0 | other.cart.0), sold: self.sold.max(other.sold) }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Syntax)]
pub enum Command {
    /// Put an item into the cart.
    #[syntax("add tea|jam|milk|eggs")]
    Add(Item),
    /// Take an item out of the cart.
    #[syntax("remove eggs|milk|tea|jam")]
    Remove(Item),
    /// Read the cart, or the number of tickets sold.
    Read,
    /// Buy a ticket, if one is left.
    Buy,
}

impl Command {
    /// Describes the request in the reader's language.
    pub fn label(self) -> String {
        match self {
            Command::Add(item) => tr!("add {item}", item = item.label()),
            Command::Remove(item) => tr!("remove {item}", item = item.label()),
            Command::Read => tr!("a client's request" => "read").into(),
            Command::Buy => tr!("a client's request" => "buy").into(),
        }
    }

    pub fn item(self) -> Option<Item> {
        match self {
            Command::Add(item) | Command::Remove(item) => Some(item),
            Command::Read | Command::Buy => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// The change has been made.
    Done,
    SoldOut,
    Cart(Cart),
    Count(u32),
}

impl Answer {
    /// Describes the answer.
    pub fn phrase(self) -> Phrase {
        match self {
            Answer::Done => phrase!("done"),
            Answer::SoldOut => phrase!("sold out"),
            Answer::Cart(cart) => {
                let items = cart.items().map(|it| Phrase::key(it.name()));
                let list = items.reduce(|items, item| phrase!("{items}, {item}"));
                list.unwrap_or_else(|| phrase!("nothing"))
            }
            Answer::Count(sold) => phrase!([sold] "{sold} sold", "{sold} sold"),
        }
    }

    /// Describes the answer in the reader's language.
    pub fn label(self) -> String {
        self.phrase().to_string()
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&in_english(|| self.label()))
    }
}

/// A command, with the settings on which its answer depends.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Call {
    pub command: Command,
    data: Data,
    stock: u32,
}

impl Call {
    pub fn new(command: Command, config: &Config) -> Call {
        Call { command, data: config.data, stock: config.stock }
    }
}

impl fmt::Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.command.fmt(f)
    }
}

impl Object for Shop {
    type State = Shop;
    type Act = Call;
    type Answer = Answer;

    fn apply(before: &Shop, call: &Call) -> (Shop, Answer) {
        let mut shop = *before;
        match call.command {
            Command::Add(item) => shop.cart.0 |= Cart::of([item]).0,
            Command::Remove(item) => shop.cart.0 &= !Cart::of([item]).0,
            Command::Buy if shop.sold < call.stock => shop.sold += 1,
            Command::Buy => return (shop, Answer::SoldOut),
            Command::Read => return (shop, shop.read(call.data)),
        }
        (shop, Answer::Done)
    }

    fn is_same(one: &Call, other: &Call) -> bool {
        one == other
    }

    fn only_reads(call: &Call) -> bool {
        call.command == Command::Read
    }

    fn only_writes(_: &Call) -> bool {
        false
    }
}
