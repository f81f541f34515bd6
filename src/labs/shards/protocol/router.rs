//! The router, which sends the customers' requests to the servers that it trusts.

use std::rc::Rc;

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, Field, Look, NodeId, NodeView, exactly, msg};

use super::customers::{Customer, Customers};
use super::node::{
    Batch, Command, CustomerFaults, Fault, Msg, Node, ROUND, server_id, server_index,
};
use super::placement::{ALL_SERVERS, Routes, SERVERS, Servers, includes, members};
use super::rules::reasons;
use super::server::Workload;

/// Number of requests that a hot customer sends per round.
const HOT_REQUESTS: u32 = 100;

#[derive(Clone, Debug)]
pub struct Router {
    pub routes: Rc<Routes>,
    pub trusted: Servers,
    pub hot: Customers,
    pub poisonous: Customers,
    /// The customers whose open requests the latest `DONE` has answered.
    pub answered: Customers,
    faults: CustomerFaults,
    round: u64,
    is_first_round: bool,
    /// Number of batches that each server has been sent since its last reply.
    missed: [u64; SERVERS],
    /// The open requests, by the round in which they were first sent, oldest first.
    waiting: Vec<(u64, Customers)>,
}

impl Router {
    pub fn start(faults: CustomerFaults, cx: &mut Cx<'_, Node>) -> Router {
        let cluster = cx.config().cluster();
        let mut router = Router {
            routes: Rc::new(Routes::new(cx.config().scheme(), cluster, cluster, cx.config().flaw)),
            trusted: ALL_SERVERS,
            hot: Customers::NONE,
            poisonous: Customers::NONE,
            answered: Customers::NONE,
            round: cx.now().0 / ROUND.0,
            is_first_round: true,
            missed: [0; SERVERS],
            waiting: Vec::new(),
            faults,
        };

        router.mark_harmful_customers();
        router.send_round(cx);
        router
    }

    fn mark_harmful_customers(&mut self) {
        self.hot = Customers::NONE;
        self.poisonous = Customers::NONE;
        for (_, fault) in &self.faults {
            match *fault {
                Fault::Hot(Customer(customer)) => self.hot.insert(customer),
                Fault::Poison(Customer(customer)) => self.poisonous.insert(customer),
            }
        }
    }

    /// Ends the matching faults, and adds the one that this step injects, if any.
    fn replace_faults(
        &mut self,
        ends: impl Fn(Fault) -> bool,
        new: Option<Fault>,
        cx: &mut Cx<'_, Node>,
    ) {
        for (injected_in, _) in self.faults.extract_if(.., |(_, fault)| ends(*fault)) {
            cx.cure_dormant_fault(injected_in);
        }
        if let Some(fault) = new {
            self.faults.push((cx.unique(), fault));
            cx.activate_dormant_fault(cx.unique());
        }
        self.mark_harmful_customers();
        cx.save(self.faults.clone());
    }

    fn update_routes(&mut self, cx: &mut Cx<'_, Node>) {
        for server in members(self.trusted) {
            if self.missed[server] >= cx.config().missed_rounds {
                fire!(cx, Suspect, server = server_id(server), missed = self.missed[server]);
                self.trusted &= !(1 << server);
                cx.suspect(server_id(server));
            }
        }

        let scheme = cx.config().scheme();
        let cluster = cx.config().cluster();
        let live = self.trusted & cluster;
        if (scheme, live) != (self.routes.scheme, self.routes.live) {
            let first = if scheme == self.routes.scheme { self.routes.first } else { cluster };
            self.routes = Rc::new(Routes::new(scheme, first, live, cx.config().flaw));
            fire!(cx, Place, live = live.count_ones(), moved = self.routes.moved.len());
        }
    }

    fn send_round(&mut self, cx: &mut Cx<'_, Node>) {
        let idle = self.waiting.iter().fold(Customers::ALL, |idle, (_, group)| idle - *group);
        self.waiting.push((self.round, idle));
        self.waiting.retain(|(_, group)| !group.is_empty());
        fire!(cx, SendRound, round = self.round);
        for server in 0..SERVERS {
            self.missed[server] += 1;
            cx.send(server_id(server), Msg::Batch(self.batch_for(server)));
        }
        cx.set_timer("round", exactly(ROUND));
    }

    /// Returns the load that this round puts on a server, whether or not the server has handled it yet.
    pub fn offered_workload(&self, server: usize, handled: Workload) -> Workload {
        let (customers, extra) = self.demand_on(server);
        Workload { round: self.round, customers, requests: customers.len() + extra, ..handled }
    }

    /// Returns a server's customers in this round, and the additional requests of the hot ones.
    fn demand_on(&self, server: usize) -> (Customers, u32) {
        let mut customers = self.routes.customers_of(server, self.round);
        let mut extra = 0;
        for hot in self.hot.iter().filter(|hot| includes(self.routes.current[*hot], server)) {
            let shares = self.routes.current[hot].count_ones();
            let remainder = if customers.contains(hot) { HOT_REQUESTS % shares } else { 0 };
            extra += HOT_REQUESTS / shares + remainder - 1;
            customers.insert(hot);
        }
        (customers, extra)
    }

    fn batch_for(&self, server: usize) -> Batch {
        let (customers, extra) = self.demand_on(server);
        let groups = self.waiting.iter().map(|(_, group)| *group & customers);
        let groups = groups.filter(|group| !group.is_empty()).collect();
        let poison = self.poisonous.iter().find(|customer| customers.contains(*customer));
        Batch { round: self.round, groups, extra, poison }
    }

    pub fn view(&self) -> NodeView {
        let fields = vec![
            Field::notable("trusted", u64::from(self.trusted.count_ones())),
            Field::new("moved", u64::from(self.routes.moved.len())),
            Field::new("hot", u64::from(self.hot.len())),
            Field::new("poisonous", u64::from(self.poisonous.len())),
        ];

        NodeView {
            role: msg!("router"),
            look: Look::Relay,
            badge: msg!("field" => "trusted"),
            fields,
        }
    }
}

impl NodeRole<Node> for Router {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        let Msg::Done(round, answered) = msg else { return };
        let server = server_index(from);
        self.missed[server] = 0;
        if !includes(self.trusted, server) {
            fire!(cx, Trust, from);
            self.trusted |= 1 << server;
            cx.trust(from);
        }

        self.answered = Customers::NONE;
        for (_, group) in self.waiting.iter_mut().filter(|(since, _)| *since <= round) {
            self.answered = self.answered | (*group & answered);
            *group = *group - answered;
        }
        fire!(cx, ForwardAnswers, count = self.answered.len());
    }

    fn on_timer(&mut self, _: &'static str, cx: &mut Cx<'_, Node>) {
        self.round += 1;
        self.is_first_round = false;
        self.update_routes(cx);
        self.send_round(cx);
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        let is_blocked = |fault| match command {
            Command::Block(customer) => {
                [Fault::Hot(customer), Fault::Poison(customer)].contains(&fault)
            }
            Command::Mend => true,
        };
        self.replace_faults(is_blocked, None, cx);
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        self.replace_faults(|earlier| earlier == fault, Some(fault), cx);
    }

    fn has_active_fault(&self) -> bool {
        // The ledger would take a fault at the start for a crash that the restart has not ended.
        !self.is_first_round && !self.faults.is_empty()
    }
}
