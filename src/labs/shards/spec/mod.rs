//! The observer of a run, which checks the router's placement and finds out who is harmed.
//!
//! A customer waits after 250 ms, or as soon as none of its servers runs.

mod readings;
pub mod requests;

use std::rc::Rc;

use faultline_kit::Definition;
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::world::StepKind;
use faultline_sim::{
    Belief, Broken, Claim, Condition, Input, NodeId, Phrase, RequestLog, Service, Span, Spec, Time,
    UserState, World, msg, phrase,
};

use crate::protocol::customers::{CUSTOMERS, Customers};
use crate::protocol::node::{Node, ROUND, ROUTER, server_id, server_index};
use crate::protocol::placement::{
    ALL_SERVERS, Routes, SERVERS, Scheme, Servers, members, servers_where,
};
use crate::protocol::router::Router;
use crate::protocol::server::{State, Workload};
use crate::view::{self, headlines};
pub use readings::READINGS;
use requests::Requests;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "only-orphans-move",
        means: "On a ring, a customer moves only from a server that has left, or to one that was added.",
    },
    Definition {
        name: "stays-in-shard",
        means: "With pairs or shuffle, a customer never leaves its shard.",
    },
    Definition { name: "distinct-members", means: "No shard contains the same server twice." },
    Definition {
        name: "everyone-placed",
        means: "With modulo or a ring, every customer has a server while any server is trusted.",
    },
];

/// How long a batch counts as its server's current load.
const LOAD_LIFETIME: Span = Span::from_ms(250);

#[derive(Clone)]
pub struct ShardsSpec {
    pub requests: Requests,
    /// The router's latest routes, and those that it would have without failures.
    pub routes: Rc<Routes>,
    pub healthy_routes: Rc<Routes>,
    pub down: Servers,
    pub peak_load: u32,
    states: [State; SERVERS],
    /// The servers that have had an injected fault, or a fault on their links.
    touched: Servers,
    /// The customers that have ever been hot or poisonous.
    culprits: Customers,
    pub ever_hot: Customers,
    has_harmed_bystander: bool,
}

/// Returns each server's current workload, or the last one if the server is down.
pub fn workloads(world: &World<Node>) -> [Workload; SERVERS] {
    let mut workloads = [Workload::default(); SERVERS];
    for (id, condition, node) in world.nodes() {
        let Node::Server(server) = node else { continue };
        let age = world.clock(id).unwrap_or_default().since(server.workload.received_at);
        if condition == Condition::Down || age <= LOAD_LIFETIME {
            workloads[server_index(id)] = server.workload;
        }
    }
    workloads
}

/// Returns the servers that can exchange messages with the router.
pub fn connected_servers(world: &World<Node>) -> Servers {
    servers_where(|it| world.reaches(ROUTER, server_id(it)) && world.reaches(server_id(it), ROUTER))
}

/// Returns the servers that get and answer a batch in every round.
pub fn prompt_servers(world: &World<Node>) -> Servers {
    connected_servers(world)
        & servers_where(|it| world.is_prompt(ROUTER) && world.is_prompt(server_id(it)))
}

fn applies_to(scheme: Scheme, property: &str) -> bool {
    match property {
        "only-orphans-move" => matches!(scheme, Scheme::Ring { .. }),
        "stays-in-shard" | "distinct-members" => scheme.shard_size().is_some(),
        "everyone-placed" => scheme.shard_size().is_none(),
        _ => true,
    }
}

fn check_routes(
    Routes { scheme, live, first, original, current, moved, .. }: &Routes,
) -> Result<(), Broken> {
    let check = |invariant, label: &'static str, is_wrong: &dyn Fn(usize) -> bool| {
        let count = applies_to(*scheme, invariant)
            .then(|| (0..CUSTOMERS).filter(|it| is_wrong(*it)).count());
        match count {
            Some(count @ 1..) => Err(Broken {
                invariant,
                why: phrase!("{label}: {value}", label = Phrase::key(label), value = count),
            }),
            _ => Ok(()),
        }
    };

    check("everyone-placed", msg!("customers without a server"), &|it| {
        *live != 0 && current[it] == 0
    })?;
    check("only-orphans-move", msg!("customers that left a trusted server"), &|it| {
        moved.contains(it) && original[it] & live != 0 && current[it] & first != 0
    })?;
    check("stays-in-shard", msg!("customers outside their shard"), &|it| moved.contains(it))?;
    check("distinct-members", msg!("customers whose shard repeats a server"), &|it| {
        Some(original[it].count_ones() as usize) != scheme.shard_size()
    })
}

impl ShardsSpec {
    /// Returns the customers that are not harmed yet, but have waited noticeably or are bound to: they have no reachable
    /// server, only the slow ones that delayed their last answer, or only one that lacks their data.
    pub fn waiting(&self, world: &World<Node>) -> Customers {
        let without =
            |servers: Servers| Customers::matching(|it| self.routes.current[it] & servers == 0);
        let mut stranded = without(connected_servers(world))
            | without(prompt_servers(world)) & self.requests.answered_late;
        for index in members(prompt_servers(world)) {
            if let Some(Node::Server(server)) = world.node(server_id(index)) {
                stranded = stranded | server.unloaded() & without(!(1 << index));
            }
        }

        self.requests.waiting(world.now()) | (stranded - self.requests.harmed)
    }

    fn observe_server(&mut self, id: NodeId, world: &World<Node>) {
        let index = server_index(id);
        if let Some(Node::Server(server)) = world.node(id) {
            self.down &= !(1 << index);
            self.states[index] = server.workload.state;
            self.peak_load = self.peak_load.max(server.workload.requests);
        } else if self.down & (1 << index) == 0 {
            self.down |= 1 << index;
            self.states[index] = match workloads(world)[index].state {
                fatal @ (State::Exhausted | State::Poisoned) => fatal,
                _ => State::Serving,
            };
        }
    }

    /// Looks for a bystander among the harmed customers that were not harmed `before`.
    fn observe_harm(&mut self, before: Customers) {
        if !self.has_harmed_bystander && self.requests.harmed != before {
            let involved = self.touched | self.routes.original_servers(self.culprits);
            self.has_harmed_bystander =
                self.routes.original_servers(self.requests.harmed - before) & !involved != 0;
        }
    }

    fn observe_injection(&mut self, world: &World<Node>) {
        // A partition also names the servers on the router's side.
        let fault = world.ledger().faults().last().and_then(|it| world.ledger().input(it.id));
        let fault = fault.filter(|it| !matches!(it, Input::Partition(_)));
        self.touched |= servers_where(|server| {
            let id = server_id(server);
            let is_named = fault.is_some_and(|it| it.nodes().contains(&id));
            is_named || world.is_cut(ROUTER, id) || world.is_cut(id, ROUTER)
        });
    }
}

impl Spec<Node> for ShardsSpec {
    fn new(world: &World<Node>) -> ShardsSpec {
        let cluster = world.config().cluster();
        let routes =
            Rc::new(Routes::new(world.config().scheme(), cluster, cluster, world.config().flaw));
        ShardsSpec {
            requests: Requests::default(),
            healthy_routes: Rc::clone(&routes),
            routes,
            down: 0,
            peak_load: 0,
            states: Default::default(),
            touched: 0,
            culprits: Customers::NONE,
            ever_hot: Customers::NONE,
            has_harmed_bystander: false,
        }
    }

    fn observe(&mut self, world: &World<Node>) -> Result<(), Broken> {
        if world.last().happening == StepKind::Disturbed {
            self.observe_injection(world);
        }
        if let Some(server) = world.last().node.filter(|id| *id != ROUTER) {
            self.observe_server(server, world);
            return Ok(());
        }
        let Some(router) = router(world) else { return Ok(()) };

        if world.last().happening == StepKind::Asked {
            self.culprits = self.culprits | router.hot | router.poisonous;
            self.ever_hot = self.ever_hot | router.hot;
        }
        if Rc::ptr_eq(&self.routes, &router.routes) {
            return Ok(());
        }

        let Routes { scheme, first, .. } = *router.routes;
        if (self.routes.scheme, self.routes.first) != (scheme, first) {
            self.healthy_routes = Rc::new(Routes::new(scheme, first, first, world.config().flaw));
        }
        self.routes = Rc::clone(&router.routes);
        check_routes(&self.routes)
    }

    fn current_error(&self, world: &World<Node>) -> Option<Phrase> {
        // A server that gets no more batches keeps the state of its last one.
        let is_any = |state| {
            (0..SERVERS).any(|it| self.states[it] == state && world.reaches(ROUTER, server_id(it)))
        };
        Some(match () {
            // The first round counts as start-up.
            () if world.now().0 < ROUND.0 => return None,
            () if self.down != ALL_SERVERS && world.condition(ROUTER) != Some(Condition::Up) => {
                phrase!("no request is routed")
            }
            () if self.states.contains(&State::Poisoned) => phrase!("poison crashed a server"),
            () if is_any(State::Overloaded) => phrase!("a server is overloaded"),
            () if self.states.contains(&State::Exhausted) => phrase!("overload crashed a server"),
            () if is_any(State::Loading) => phrase!("customers are not loaded"),
            () if self.down & self.routes.live != 0 => phrase!("a dead server has customers"),
            () => return None,
        })
    }

    fn record(&mut self, world: &World<Node>, log: &mut RequestLog) {
        let before = self.requests.harmed;
        self.requests.record(world, log);
        self.observe_harm(before);
    }

    fn next_client_deadline(&self, world: &World<Node>) -> Option<Time> {
        // A step at the deadline applies it too, but may first bring the answer.
        self.requests.next_deadline().filter(|due| world.next_at().is_none_or(|next| *due < next))
    }

    fn record_deadline(&mut self, now: Time, log: &mut RequestLog) {
        let before = self.requests.harmed;
        self.requests.expire(now, log);
        self.observe_harm(before);
    }

    fn service(&self, _: &World<Node>) -> Service {
        self.requests.service()
    }

    fn settle(&self, world: &World<Node>) -> Span {
        Span(ROUND.0 * world.config().missed_rounds) + Span::from_secs(2)
    }

    fn applies(&self, claim: &str, world: &World<Node>) -> bool {
        applies_to(world.config().scheme(), claim)
    }

    fn beliefs(&self, world: &World<Node>, node: NodeId) -> Vec<Belief> {
        let Some(router) = router(world) else { return Vec::new() };
        if node != ROUTER {
            return Vec::new();
        }

        let ids = |servers| members(servers).map(server_id).collect::<Vec<_>>().into();
        vec![Belief {
            about: "crashed servers",
            believes: ids(!router.trusted),
            truth: ids(self.down),
            right: self.down == !router.trusted,
            note: format!("servers that are down: {count}", count = self.down.count_ones()),
        }]
    }

    fn stage(&self, world: &World<Node>) -> Stage {
        Stage { acts: view::suggested_actions(world, self.down) }
    }

    fn drawing(&self, world: &World<Node>, _: &RequestLog) -> Option<Drawing> {
        Some(faultline_picture::drawing(view::Cluster::new(self, world)))
    }

    fn claims(&self, world: &World<Node>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claims(self, world, requests)
    }

    fn dependents_in(&self, state: UserState, world: &World<Node>) -> Option<u32> {
        (state == UserState::Waiting).then(|| self.waiting(world).len())
    }
}

/// Returns the router, unless it is down.
pub fn router(world: &World<Node>) -> Option<&Router> {
    if let Node::Router(router) = world.node(ROUTER)? { Some(router) } else { None }
}
