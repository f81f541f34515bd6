//! The four ways of assigning customers to servers.

use faultline_sim::rng::mix;

use super::customers::{CUSTOMERS, Customers};
use super::variants::Flaw;

pub const SERVERS: usize = 8;

/// A set of servers. Bit 0 stands for n1.
pub type Servers = u8;
pub const ALL_SERVERS: Servers = Servers::MAX;

/// The servers that each customer may use.
pub type Table = [Servers; CUSTOMERS];

/// Number of rounds after which the rotation within shards of one to four servers repeats.
const ROTATION: usize = 12;

pub fn includes(servers: Servers, server: usize) -> bool {
    servers & (1 << server) != 0
}

pub fn members(servers: Servers) -> impl Iterator<Item = usize> + Clone {
    (0..SERVERS).filter(move |server| includes(servers, *server))
}

pub fn servers_where(test: impl Fn(usize) -> bool) -> Servers {
    (0..SERVERS).filter(|server| test(*server)).map(|server| 1 << server).sum()
}

/// A placement with its settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scheme {
    Modulo,
    Ring { points: u64 },
    Pairs,
    Shuffle { size: usize },
}

impl Scheme {
    /// Returns the number of servers in a shard, or `None` if customers may move to any server.
    pub fn shard_size(self) -> Option<usize> {
        match self {
            Scheme::Modulo | Scheme::Ring { .. } => None,
            Scheme::Pairs => Some(2),
            Scheme::Shuffle { size } => Some(size),
        }
    }

    /// Assigns the customers to the `live` servers.
    pub fn table(self, live: Servers, flaw: Option<Flaw>) -> Table {
        let shards = match self {
            _ if live == 0 => vec![0],
            Scheme::Modulo => {
                let live: Vec<usize> = members(live).collect();
                return std::array::from_fn(|customer| 1 << live[customer % live.len()]);
            }
            Scheme::Ring { points } => return ring_table(points, live, flaw),
            Scheme::Pairs => (0..SERVERS / 2).map(|pair| 0b11 << (2 * pair)).collect(),
            Scheme::Shuffle { size } if flaw == Some(Flaw::RefillsShard) => {
                subsets(live, size.min(members(live).count()), false)
            }
            Scheme::Shuffle { size } => {
                subsets(ALL_SERVERS, size, flaw == Some(Flaw::SameServerTwice))
            }
        };

        std::array::from_fn(|customer| shards[customer * shards.len() / CUSTOMERS] & live)
    }
}

/// Returns all ways of choosing `size` servers, in lexicographic order.
fn subsets(pool: Servers, size: usize, may_repeat: bool) -> Vec<Servers> {
    if size == 0 {
        return vec![0];
    }
    let starting_with = |first: usize| {
        let later = servers_where(|server| server > first || may_repeat && server == first);
        subsets(pool & later, size - 1, may_repeat).into_iter().map(move |rest| rest | (1 << first))
    };
    members(pool).flat_map(starting_with).collect()
}

/// Returns the position, from 0 to 840, and the server of each live point on the ring.
pub fn ring_points(
    points: u64,
    live: Servers,
    flaw: Option<Flaw>,
) -> impl Iterator<Item = (f64, usize)> {
    members(live).enumerate().flat_map(move |(index, server)| {
        let name = 1 + if flaw == Some(Flaw::PointsByIndex) { index } else { server } as u64;
        let position = move |point| match point {
            0 => (CUSTOMERS / SERVERS) as f64 * name as f64 - 0.5,
            _ => CUSTOMERS as f64 * mix(460_000 + 1_000 * name + point) as f64 / u64::MAX as f64,
        };
        (0..points).map(move |point| (position(point), server))
    })
}

fn ring_table(points: u64, live: Servers, flaw: Option<Flaw>) -> Table {
    // Find the first point between each customer and the next one. Customers without one share their successor's.
    let mut table = [0; CUSTOMERS];
    let mut nearest = [f64::MAX; CUSTOMERS];
    for (position, server) in ring_points(points, live, flaw) {
        let customer = position as usize;
        if position < nearest[customer] {
            table[customer] = 1 << server;
            nearest[customer] = position;
        }
    }

    let first = table.iter().copied().find(|owner| *owner != 0);
    let mut next = first.filter(|_| flaw != Some(Flaw::NoWraparound)).unwrap_or(0);
    for owner in table.iter_mut().rev() {
        if *owner == 0 {
            *owner = next;
        }
        next = *owner;
    }
    table
}

/// The router's plan for one set of live servers.
#[derive(Debug, PartialEq)]
pub struct Routes {
    pub scheme: Scheme,
    pub live: Servers,
    /// The servers with which the placement began, and the assignment to them.
    pub first: Servers,
    pub original: Table,
    pub current: Table,
    /// The customers that use a server other than their original ones.
    pub moved: Customers,
    /// Each server's customers in each round of the rotation.
    rounds: Vec<[Customers; SERVERS]>,
}

impl Routes {
    pub fn new(scheme: Scheme, first: Servers, live: Servers, flaw: Option<Flaw>) -> Routes {
        let original = scheme.table(first, flaw);
        let current = scheme.table(live, flaw);
        let mut rounds =
            vec![[Customers::NONE; SERVERS]; scheme.shard_size().map_or(1, |_| ROTATION)];
        for (customer, servers) in current.iter().enumerate() {
            let first = customer % servers.count_ones().max(1) as usize;
            for (round, server) in rounds.iter_mut().zip(members(*servers).cycle().skip(first)) {
                round[server].insert(customer);
            }
        }

        let moved = Customers::matching(|customer| current[customer] & !original[customer] != 0);
        Routes { scheme, live, first, original, current, moved, rounds }
    }

    pub fn customers_of(&self, server: usize, round: u64) -> Customers {
        self.rounds[(round % self.rounds.len() as u64) as usize][server]
    }

    /// Returns all original servers of these customers.
    pub fn original_servers(&self, customers: Customers) -> Servers {
        customers.iter().fold(0, |all, customer| all | self.original[customer])
    }
}
