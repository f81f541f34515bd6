//! The facts of the lab's picture: the customers and their servers on one side, and the servers' loads on the other.

mod actions;
mod grid;
pub mod headlines;
mod loads;
mod modulo;
mod ring;

use std::rc::Rc;

use faultline_picture::{Paint, Point, Rect, Sheet, Sign, Subject, Tone, bold, fill, stroke, xywh};
use faultline_sim::{Condition, World, tr};

pub use actions::suggested_actions;

use crate::protocol::customers::Customers;
use crate::protocol::node::{Node, ROUTER, server_id, server_index};
use crate::protocol::placement::{Routes, SERVERS, Scheme, Servers, includes, servers_where};
use crate::protocol::server::State;
use crate::protocol::variants::Flaw;
use crate::spec::router;
use crate::spec::{ShardsSpec, prompt_servers, workloads};

/// The areas of the customers and of the loads.
const WIDE: [Rect; 2] = [xywh(4.0, 4.0, 660.0, 528.0), xywh(700.0, 4.0, 672.0, 526.0)];
const COMPACT: [Rect; 2] = [xywh(4.0, 4.0, 312.0, 312.0), xywh(328.0, 4.0, 308.0, 309.0)];
const UPRIGHT: [Rect; 2] = [xywh(4.0, 4.0, 350.0, 268.0), xywh(4.0, 274.0, 350.0, 166.0)];

#[derive(PartialEq)]
pub struct Cluster {
    routes: Rc<Routes>,
    flaw: Option<Flaw>,
    down: Servers,
    suspected: Servers,
    spare: Servers,
    /// The servers that are slow or paused, so that their latest batch may be an old one.
    delayed: Servers,
    /// The servers whose next rounds can be predicted.
    prompt: Servers,
    capacity: u32,
    pub loads: [Load; SERVERS],
    pub served: Customers,
    harmed: Customers,
    waiting: Customers,
    hot: Customers,
    poisonous: Customers,
}

/// A server's requests in one round.
#[derive(Clone, Copy, PartialEq)]
pub struct Load {
    state: State,
    pub total: u32,
    /// The part that the server would also get without faults.
    own: u32,
    /// The part that hot customers send in excess.
    hot: u32,
    overloads: u32,
    /// The customers that get no answer because their data is not loaded yet.
    pub unloaded: u32,
}

impl Cluster {
    pub fn new(spec: &ShardsSpec, world: &World<Node>) -> Cluster {
        let workloads = workloads(world);
        let load = |server: usize| {
            // A slow server still works on old batches, so its load is what the router sends it now.
            let id = server_id(server);
            let is_slow = world.condition(id) == Some(Condition::Up) && !world.is_prompt(id);
            let work = router(world)
                .filter(|_| is_slow && world.is_prompt(ROUTER) && !world.is_cut(ROUTER, id))
                .map_or(workloads[server], |it| it.offered_workload(server, workloads[server]));
            let usual = spec.healthy_routes.customers_of(server, work.round);
            let own = match spec.routes.scheme.shard_size() {
                Some(_) => usual.len().min(work.customers.len()),
                None => (usual & work.customers).len(),
            };

            let hot = work.requests - work.customers.len();
            let unloaded = match world.node(id) {
                Some(Node::Server(it)) if work.requests > 0 && world.is_prompt(id) => {
                    it.unloaded().len()
                }
                _ => 0,
            };

            Load {
                state: work.state,
                total: work.requests,
                own,
                hot,
                overloads: work.overloads,
                unloaded,
            }
        };

        let (hot, poisonous, suspected) =
            router(world).map(|it| (it.hot, it.poisonous, !it.trusted)).unwrap_or_default();
        let harmed = spec.requests.harmed;
        let waiting = spec.waiting(world);
        Cluster {
            routes: Rc::clone(&spec.routes),
            flaw: world.config().flaw,
            down: spec.down,
            spare: !world.config().cluster(),
            suspected,
            delayed: servers_where(|it| !world.is_prompt(server_id(it))) & !spec.down,
            prompt: prompt_servers(world),
            capacity: world.config().capacity,
            loads: std::array::from_fn(load),
            served: spec.requests.ever_answered - harmed - waiting,
            harmed,
            waiting,
            hot,
            poisonous,
        }
    }

    /// Draws a dot for each customer at its place, and a sign on the hot and poisonous ones.
    fn draw_customers(&self, sheet: &mut Sheet, places: &[Point], radius: f64) {
        let selected = selected_server(sheet).map_or(0, |server| 1 << server);
        let highlighted = Customers::matching(|it| self.routes.current[it] & selected != 0);
        for (customers, scale, brush) in [
            (self.routes.moved, 2.1, fill(Paint::Doubt)),
            (highlighted, 2.1, fill(Paint::Special)),
            (self.served, 1.0, fill(Paint::Good)),
            (Customers::ALL - self.served - self.harmed, 1.1, stroke(Paint::Soft, 1.0)),
            (self.harmed, 1.6, fill(Paint::Bad)),
        ] {
            let dots: Vec<Rect> = ring::drawing_order()
                .filter(|it| customers.contains(*it))
                .map(|it| Rect::around(places[it], radius * scale))
                .collect();
            sheet.rects(&dots, radius * scale, brush);
        }

        let size = sheet.pick(22.0, 14.0, 14.0);
        for culprit in (self.hot | self.poisonous).iter().take(16) {
            sheet.circle(places[culprit], size * 0.6, fill(Paint::Surface));
            sheet.sign(places[culprit], size, Sign::Fault);
        }
    }

    /// Draws a server as a disc. A cracked disc has no room for the name, which then goes to `label`.
    fn draw_server(&self, sheet: &mut Sheet, server: usize, centre: Point, label: Point) {
        let id = server_id(server);
        let radius = sheet.pick(26.0, 15.0, 14.0);
        let tone = match self.loads[server].state {
            State::Overloaded => Tone::Doubt,
            _ if includes(self.spare, server) => Tone::Pending,
            _ => Tone::Plain,
        };

        sheet.node(id, Rect::around(centre, radius), |sheet| {
            sheet.process(centre, radius, tone, &id.to_string())
        });
        if includes(self.down, server) {
            let style = bold(sheet.pick(17.0, 12.0, 12.0), Paint::BadInk).centred();
            sheet.text_if_free(label.moved(0.0, 5.0), &id.to_string(), style);
        }
    }

    /// Writes the deciding number, centred on `at`, with its meaning below it.
    fn draw_count(&self, sheet: &mut Sheet, at: Point) {
        let (customers, paint, long, short) = match () {
            () if !self.harmed.is_empty() && !self.waiting.is_empty() => (
                self.harmed,
                Paint::BadInk,
                tr!("under a number of customers" => "of 840 overdue"),
                tr!("under a number of customers" => "overdue"),
            ),
            () if !self.harmed.is_empty() => (
                self.harmed,
                Paint::BadInk,
                tr!("under a number of customers" => "of 840 not served"),
                tr!("under a number of customers" => "not served"),
            ),
            () if !self.waiting.is_empty() => (
                self.waiting,
                Paint::DoubtInk,
                tr!("under a number of customers" => "of 840 waiting"),
                tr!("under a number of customers" => "waiting"),
            ),
            () if self.served.is_empty() => (
                self.served,
                Paint::Soft,
                tr!("under a number of customers" => "customers served"),
                tr!("under a number of customers" => "served"),
            ),
            () => (
                self.served,
                Paint::GoodInk,
                tr!("under a number of customers" => "customers served"),
                tr!("under a number of customers" => "served"),
            ),
        };

        let style = bold(sheet.pick(52.0, 28.0, 26.0), paint).centred();
        sheet.caption(
            at,
            &customers.len().to_string(),
            style,
            (sheet.pick(long, short, short), Tone::Plain),
        );
    }
}

fn selected_server(sheet: &Sheet) -> Option<usize> {
    sheet.selected_node().filter(|id| *id != ROUTER).map(server_index).filter(|it| *it < SERVERS)
}

impl Subject for Cluster {
    fn draw(&self, sheet: &mut Sheet) {
        let [customers, loads] = sheet.pick(WIDE, COMPACT, UPRIGHT);
        sheet.part(&["customers"], customers, |sheet| match self.routes.scheme {
            Scheme::Modulo => self.draw_remainders(sheet, customers),
            Scheme::Ring { points } => self.draw_ring(sheet, customers, points),
            Scheme::Pairs | Scheme::Shuffle { .. } => self.draw_grid(sheet, customers),
        });
        sheet.part(&["loads"], loads, |sheet| self.draw_loads(sheet, loads));
    }

    fn table(&self) -> Vec<(String, String)> {
        let counts = [
            (tr!("Customers not served"), self.harmed),
            (tr!("Customers waiting"), self.waiting),
            (tr!("Customers moved"), self.routes.moved),
        ];

        let counts = counts.map(|(name, customers)| (name.into(), customers.len().to_string()));
        let load = |server: usize| {
            if includes(self.down, server) {
                tr!("down").into()
            } else {
                tr!(
                    "load {load} of {capacity}",
                    load = self.loads[server].total,
                    capacity = self.capacity
                )
            }
        };

        counts
            .into_iter()
            .chain((0..SERVERS).map(|it| (server_id(it).to_string(), load(it))))
            .collect()
    }
}
