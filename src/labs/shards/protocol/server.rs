//! A server, which must load a customer's data before it can answer, and has a limited capacity.

use std::collections::VecDeque;

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, Field, Look, NodeId, NodeView, Span, Time, exactly, msg};

use super::customers::Customers;
use super::node::{Batch, Msg, Node, ROUND, server_index};
use super::placement::{Scheme, includes};
use super::rules::reasons;

/// Number of consecutive batches above its capacity that crash a server.
pub const FATAL_OVERLOADS: u32 = 10;
/// Number of rounds without a request after which a server forgets a customer.
const REMEMBERED_ROUNDS: usize = 10;

/// The effect of the latest batch on a server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum State {
    #[default]
    Serving,
    /// Some of the customers are not loaded yet.
    Loading,
    Overloaded,
    /// The server has crashed from overload.
    Exhausted,
    /// The server has crashed on a poisonous request.
    Poisoned,
}

/// The latest batch of a server.
#[derive(Clone, Copy, Debug, Default)]
pub struct Workload {
    pub state: State,
    pub round: u64,
    pub customers: Customers,
    pub requests: u32,
    /// The arrival time, on the server's clock.
    pub received_at: Time,
    /// Number of consecutive batches above capacity, including this one.
    pub overloads: u32,
}

#[derive(Clone, Debug)]
pub struct Server {
    pub workload: Workload,
    scheme: Scheme,
    loaded: Customers,
    /// The customers of the latest batches, newest first.
    recent: VecDeque<Customers>,
}

impl Server {
    pub fn start(cx: &mut Cx<'_, Node>) -> Server {
        let (workload, loaded, recent) = Default::default();
        let mut server = Server { workload, scheme: cx.config().scheme(), loaded, recent };
        if cx.now() == Time::ZERO {
            server.preload(cx);
        }
        server
    }

    /// Loads the server's original customers at once, as an operator would before a planned change.
    fn preload(&mut self, cx: &Cx<'_, Node>) {
        self.scheme = cx.config().scheme();
        let table = self.scheme.table(cx.config().cluster(), cx.config().flaw);
        let me = server_index(cx.me());
        self.loaded = self.loaded | Customers::matching(|customer| includes(table[customer], me));
        self.recent.push_front(self.loaded);
    }

    fn load(&mut self, batch: &Batch, cx: &mut Cx<'_, Node>) {
        if self.scheme != cx.config().scheme() {
            self.preload(cx);
        }

        let customers = self.workload.customers;
        self.recent.push_front(customers);
        self.recent.truncate(REMEMBERED_ROUNDS);
        if self.loaded == customers {
            return;
        }

        self.loaded = self.loaded & self.recent.iter().fold(Customers::NONE, |all, it| all | *it);
        let missing = (customers - self.loaded).len();
        let mut budget = cx.config().loads_per_round;
        if missing > budget {
            self.workload.state = State::Loading;
        }

        if missing > 0 {
            fire!(cx, LoadCustomers, missing);
            for group in &batch.groups {
                self.loaded = self.loaded | (*group - self.loaded).take(&mut budget);
            }
        }
    }

    /// Returns the customers that get an answer. The additional requests of hot customers come last.
    fn answer(&self, batch: &Batch, mut capacity: u32) -> Customers {
        let answered = batch.groups.iter().map(|group| (*group & self.loaded).take(&mut capacity));
        answered.fold(Customers::NONE, |all, group| all | group)
    }

    /// Returns the customers in the latest batch whose data is not loaded yet.
    pub fn unloaded(&self) -> Customers {
        self.workload.customers - self.loaded
    }

    pub fn view(&self) -> NodeView {
        let role = match self.workload.state {
            State::Serving => msg!("server"),
            State::Loading => msg!("loading"),
            State::Overloaded => msg!("overloaded"),
            State::Exhausted => msg!("exhausted"),
            State::Poisoned => msg!("poisoned"),
        };

        let fields = vec![
            Field::new("requests", u64::from(self.workload.requests)),
            Field::new("loaded customers", u64::from(self.loaded.len())),
            Field::new("overloaded rounds", u64::from(self.workload.overloads)),
        ];
        NodeView { role, look: Look::Server, badge: msg!("field" => "requests"), fields }
    }
}

impl NodeRole<Node> for Server {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let Msg::Batch(batch) = msg else { return };
        let requests = batch.size();
        let capacity = cx.config().capacity;
        self.workload = Workload {
            state: State::Serving,
            round: batch.round,
            customers: batch.groups.iter().fold(Customers::NONE, |all, group| all | *group),
            requests,
            received_at: cx.now(),
            overloads: if requests > capacity { self.workload.overloads + 1 } else { 0 },
        };

        if let Some(customer) = batch.poison {
            fire!(cx, CrashOnPoison, customer);
            self.workload.state = State::Poisoned;
            return cx.crash();
        }
        if self.workload.overloads == FATAL_OVERLOADS {
            fire!(cx, CrashFromOverload, requests, capacity);
            self.workload.state = State::Exhausted;
            return cx.crash();
        }

        self.load(&batch, cx);
        if requests > capacity {
            self.workload.state = State::Overloaded;
        }
        fire!(cx, Answer, requests, capacity);
        cx.send(from, Msg::Done(batch.round, self.answer(&batch, capacity)));
        cx.set_timer("idle", exactly(Span(ROUND.0 * REMEMBERED_ROUNDS as u64) + ROUND));
    }

    fn on_timer(&mut self, _: &'static str, cx: &mut Cx<'_, Node>) {
        fire!(cx, ForgetCustomers);
        (self.workload, self.loaded) = Default::default();
    }
}
