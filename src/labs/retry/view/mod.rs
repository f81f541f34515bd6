//! The picture: first tries and retries flow into the database's queue, and timeouts loop back to the users. A single
//! manual request is drawn as a tree of calls.

mod actions;
mod areas;
mod arrivals;
mod attempts;
mod callers;
mod database;
mod feedback;
pub mod headlines;
mod tree;

pub use actions::suggested_actions;

use faultline_kit::backoff::Backoff;
use faultline_kit::path::flow::Counts;
use faultline_kit::path::{Arrivals, PathNode, carries_answers, carries_calls, stage::is_awaited};
use faultline_picture::requests::{CLIENT, Passage, Pool, Server, Traffic, Users};
use faultline_picture::{Look, Sheet, StagedRequest, Subject};
use faultline_sim::requests::WINDOW;
use faultline_sim::{Condition, Input, NodeId, RequestLog, Span, Time, World, tr, trn};

use crate::LAB;
use crate::protocol::config::{DATABASE, REPLICA};
use crate::protocol::retrier::Retrier;
use crate::spec::call_tree::Call;
use crate::spec::call_tree::{Attempt, CallTree, nodes_in_call_order};

type RetryWorld = World<PathNode<Retrier>>;

/// Maximum number of dots in the queue.
const DOTS_MAX: u64 = 207;

/// A server, and the traffic from its caller.
#[derive(PartialEq)]
pub struct Hop {
    caller: NodeId,
    server: Server,
    pub calls: Passage,
}

#[derive(PartialEq)]
pub struct Facts {
    users: Users,
    /// Whether all users who count as not served have had a good answer since.
    were_all_answered: bool,
    /// Number of users who wait before a retry, or `None` if the settings have no such wait or the client is slow.
    pub backing_off: Option<u64>,
    /// The services in call order, and then the database.
    pub hops: Vec<Hop>,
    replica: Option<Hop>,
    /// The database's pool.
    pub pool: Pool,
    /// The database's average time for a call, including any slowdown.
    work: Span,
    /// The calls per second that the database can serve.
    capacity: u64,
    /// The length of the database's pause, if that is over and was the latest fault.
    pub past_pause: Option<Span>,
    /// How long users wait for a call before they give it up or hedge it.
    timeout: Span,
    attempts: u32,
    is_hedging: bool,
    /// Whether the retry budget has made a user give up in the last second.
    is_budget_empty: bool,
    /// Whether a new call waits for the work of all calls before it.
    serves_all_in_order: bool,
    /// Whether the counts of the last second are lasting rates.
    is_steady: bool,
    has_new_fault: bool,
    /// Whether calls get as far as the database's caller, and the loop cannot be taken for a cut link.
    is_database_in_loop: bool,
    /// The calls of a single request in each layer, beginning with the request itself.
    pub tree: Option<Vec<Vec<Call>>>,
    /// The replies to a single request that goes straight to the database.
    single_request: Vec<Attempt>,
    /// How often the database has executed that request.
    executions: u32,
    /// The calls that reached the database in each interval, from the first to the last. Only for bursts sent by hand.
    arrivals: Vec<u64>,
    /// The database's replies of the last second, newest first.
    replies: Vec<Look>,
    /// How often the running database has executed a request again.
    duplicates: u64,
}

impl Facts {
    pub fn of(
        world: &RetryWorld,
        requests: &RequestLog,
        traffic: &Traffic,
        tree: &CallTree,
        arrivals: &[u64],
        last: Counts,
        is_budget_empty: bool,
    ) -> Facts {
        let config = world.config();
        let path = nodes_in_call_order(world);
        let hop = |path: &[NodeId]| Hop {
            caller: path[path.len() - 2],
            server: Server::of(world, &LAB, path[path.len() - 1]),
            calls: traffic.passage(world, path),
        };

        let detour = config.replica.then(|| [&path[..path.len() - 1], &[REPLICA]].concat());
        let get_answers = detour.iter().chain([&path]).any(|path| carries_answers(world, path));
        let jobs = world.node(CLIENT).into_iter().flat_map(|client| client.jobs.values());
        let backing_off = jobs.filter(|job| job.calls > 0 && job.open == 0).count() as u64;
        let may_back_off = config.attempts > 1
            && (config.backoff_policy().backoff != Backoff::None || config.pushback > Span::ZERO);
        let users = Users::of(world, requests, get_answers);

        let has_burst = config.arrivals == Arrivals::ByHand && tree.is_unavailable();
        let last_fault = world.ledger().faults().last().map(|it| it.introduced().time);
        Facts {
            users,
            were_all_answered: last.bad == 0
                && requests.damage().is_none()
                && last.good >= users.served + users.failed
                && world.is_prompt(CLIENT)
                && world.node(CLIENT).is_some_and(|client| client.jobs.is_empty()),
            // A slow client keeps retries of requests that already count as failed.
            backing_off: (may_back_off && !users.is_client_slow).then_some(backing_off),
            hops: (1..path.len()).map(|end| hop(&path[..=end])).collect(),
            replica: detour.as_deref().map(hop),
            pool: database_pool(world, path[path.len() - 2]),
            capacity: headlines::database_capacity(world),
            work: config.work_time + world.node(DATABASE).map_or(Span::ZERO, |it| it.health.slow),
            past_pause: if world.is_sound() { past_pause(world) } else { None },
            timeout: [config.timeout, config.hedge]
                .into_iter()
                .filter(|it| *it > Span::ZERO)
                .fold(config.deadline, Span::min),
            attempts: config.attempts,
            is_budget_empty,
            is_hedging: config.hedge > Span::ZERO,
            serves_all_in_order: !config.newest_first && !config.propagate,
            is_steady: config.arrivals == Arrivals::Constant
                && world.now() >= Time::ZERO + WINDOW
                && get_answers
                && world.is_sound(),
            has_new_fault: last_fault.is_some_and(|it| world.now().since(it) < WINDOW),
            is_database_in_loop: carries_calls(world, &path[..path.len() - 1])
                && !world.is_cut(DATABASE, CLIENT),
            tree: tree.calls_by_layer(world),
            single_request: tree.attempts(world),
            executions: tree.executions(),
            arrivals: if has_burst { arrivals::trimmed(arrivals) } else { Vec::new() },
            replies: traffic.replies(DATABASE, path[path.len() - 2], world.now()).collect(),
            duplicates: world.node(DATABASE).map_or(0, |it| it.mech.store.duplicate_executions),
        }
    }

    pub fn database(&self) -> &Hop {
        &self.hops[self.hops.len() - 1]
    }

    /// Describes the queued calls that are still wanted, if that is known. A service waits even after its users are
    /// gone, and a faulty one even after its timeout.
    pub fn awaited_label(&self, count: u64) -> Option<String> {
        let is_service_faulty =
            self.hops.iter().rev().skip(1).any(|it| it.server.trouble.is_some());
        let is_known = self.users.condition != Condition::Down && !is_service_faulty;
        // Translators: Counts calls in a queue.
        is_known.then(|| trn!(count, "{count} still wanted", "{count} still wanted"))
    }

    /// Returns the time that the database needs for its queue.
    fn backlog(&self) -> Span {
        Span(self.pool.waiting().saturating_mul(self.work.us()) / self.pool.threads.max(1))
    }

    /// Returns whether the queue causes retries, and the retries sustain the queue.
    pub fn is_storm(&self) -> bool {
        self.serves_all_in_order
            && !self.is_hedging
            && self.users.get_answers
            && self.backlog() > self.timeout
            && self.pool.wasted() >= self.pool.threads
            && self.hops[0].calls.retries > 0
            && self.database().calls.flow() > self.capacity
    }
}

/// A paused or slow `caller` runs its timeouts late, so its oldest calls stay open although nobody waits for them.
fn database_pool(world: &RetryWorld, caller: NodeId) -> Pool {
    let mut pool = Pool::of(world, DATABASE, 0, DOTS_MAX);
    if let Some(node) = world.node(caller)
        && !world.is_prompt(caller)
    {
        let wanted =
            node.jobs.values().filter(|it| is_awaited(world, it)).map(|it| it.open as usize);
        let open = pool.running.iter_mut().chain(&mut pool.queued).filter(|it| !it.is_abandoned);
        open.rev().skip(wanted.sum()).for_each(|it| it.is_abandoned = true);
    }
    pool
}

/// Returns the length of the database's pause, if that is over and was the latest fault.
fn past_pause(world: &RetryWorld) -> Option<Span> {
    let latest = world.ledger().faults().last();
    let pause = latest.filter(|it| world.ledger().input(it.id) == Some(&Input::Pause(DATABASE)))?;
    Some(pause.ended?.since(pause.introduced().time))
}

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        if let Some(layers) = &self.tree {
            let area = sheet.area().inset(6.0);
            return sheet.part(&["fan"], area, |sheet| self.draw_tree(sheet, area, layers));
        }

        let areas = areas::Areas::new(sheet, self.hops.len() - 1, self.replica.is_some());
        self.draw_onward_lanes(sheet, &areas);
        sheet.part(&["way", "history", "fan"], areas.bands_with_rates(sheet), |sheet| {
            self.draw_bands(sheet, areas.bands)
        });
        self.draw_users(sheet, areas.users);

        for (hop, area) in self.hops.iter().zip(&areas.services) {
            hop.server.draw_chip(sheet, *area);
        }
        self.draw_database(sheet, areas.database);
        self.draw_replica(sheet, areas.replica);
        self.draw_feedback(sheet, areas.database.top);
    }

    fn table(&self) -> Vec<(String, String)> {
        let calls = self.database().calls;
        let rows = [
            (tr!("Users").into(), self.users_label().0),
            (tr!("First tries in the last second").into(), calls.first_tries.to_string()),
            (tr!("Retries in the last second").into(), calls.retries.to_string()),
            (tr!("Queue").into(), self.pool.queue_label().0),
            (tr!("Threads").into(), self.pool.threads_label().0),
        ];

        rows.into_iter()
            .chain(self.hops.iter().chain(&self.replica).map(|hop| hop.server.row()))
            .collect()
    }

    fn requests(&self) -> Vec<(StagedRequest, Look)> {
        if self.tree.is_some() { Vec::new() } else { self.pool.requests() }
    }
}
