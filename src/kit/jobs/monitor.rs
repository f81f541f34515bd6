//! Checks the results of a job from outside the system.

use std::collections::BTreeSet;
use std::ops::Range;

use crate::Definition;
use faultline_sim::world::StepKind;
use faultline_sim::{
    Broken, Condition, NodeId, Outcome, Phrase, RequestLog, Service, SharedVec, Span, Time, World,
    msg, phrase,
};

use super::client::Activity;
use super::message::{JobRequest, TaskId};
use super::{Job, JobClient, JobView, LeaderState, Storage, node_index};

/// Invariant of the lock job: fencing rejects every stale token.
pub const FENCED: Definition = Definition {
    name: "fenced",
    means: "With fencing on, the storage accepts no write with a lower token than it has already seen.",
};

/// Observes a job throughout a run, for use in a lab's spec.
#[derive(Clone, Debug)]
pub struct JobMonitor {
    clients: Vec<ClientSnapshot>,
    /// Number of accepted writes.
    pub accepted_writes: u64,
    /// The most accepted writes that a [sole leader](sole_leader) has lacked.
    pub most_lost_writes: u64,
    /// The number that the latest sole leader lacked.
    present_loss: u64,
    /// When the last write was accepted. This time is used to find the longest gap between two writes. That gap
    /// measures the failover time.
    last_write_accepted_at: Option<Time>,
    longest_write_gap: Span,
    /// The newest version whose publication was confirmed.
    published_version: u32,
    /// Number of stale reads. A read is stale if a newer version than the one it returned had been confirmed before the
    /// read began.
    pub stale_reads: u64,
    /// Number of times that a reader used an older version after a newer one.
    pub non_monotonic_reads: u64,
    /// The tasks that workers have taken but that have had no effect yet.
    tasks_in_progress: Vec<TaskId>,
    /// Number of tasks that have taken effect more than once.
    duplicated_tasks: u64,
    /// Total number of completed requests and pieces of work.
    completed_operations: u64,
}

/// The state of a job client after its last step.
#[derive(Clone, Debug, Default)]
struct ClientSnapshot {
    latest_write_or_version: u32,
    /// The newest version that the client has ever used.
    highest_version: u32,
    completed_operations: u32,
    /// The numbers of the client's accepted writes in ascending order, each with the leader that accepted it.
    accepted_writes: SharedVec<(u32, NodeId)>,
    /// The newest confirmed version at the time when the client began its read.
    confirmed_at_read_start: u32,
    is_reading: bool,
    /// The client's request that has no outcome in the request log yet, and when the request was sent.
    open_request: Option<(JobRequest, Time)>,
}

impl JobMonitor {
    /// Creates a monitor for the job clients of a new world.
    pub fn new<P: JobView>(world: &World<P>) -> JobMonitor {
        let clients = vec![ClientSnapshot::default(); world.roster().all('w').len()];
        JobMonitor {
            clients,
            accepted_writes: 0,
            most_lost_writes: 0,
            present_loss: 0,
            last_write_accepted_at: None,
            longest_write_gap: Span::ZERO,
            published_version: 0,
            stale_reads: 0,
            non_monotonic_reads: 0,
            tasks_in_progress: Vec::new(),
            duplicated_tasks: 0,
            completed_operations: 0,
        }
    }

    /// Observes the last step and checks the fencing invariant. Returns immediately if there is no job.
    pub fn observe<P: JobView>(&mut self, world: &World<P>) -> Result<(), Broken> {
        let last = world.last();
        let (Some(id), false) = (last.node, self.clients.is_empty()) else { return Ok(()) };

        match id.letter() {
            'w' => {
                if last.happening == StepKind::Start {
                    let seen = &mut self.clients[node_index(id)];
                    seen.latest_write_or_version = 0;
                    seen.highest_version = 0;
                    seen.completed_operations = 0;
                    seen.is_reading = false;
                }

                if let Some(job_client) = world.node(id).and_then(P::outsider) {
                    self.observe_client(world, id, job_client);
                }
            }
            's' => {}
            _ => return Ok(()),
        }

        let Some(storage) = find_storage(world) else { return Ok(()) };
        if id.letter() == 's' {
            self.duplicated_tasks = storage.duplicated_tasks();
        }
        self.tasks_in_progress.retain(|task| !storage.effects.contains_key(task));

        if P::jobs(world.config()).fencing && storage.late > 0 {
            let why = phrase!("late writes accepted by the storage: {count}", count = storage.late);
            return Err(Broken { invariant: FENCED.name, why });
        }
        Ok(())
    }

    fn observe_client<P: JobView>(&mut self, world: &World<P>, id: NodeId, job_client: &JobClient) {
        let job = P::jobs(world.config()).job;
        let seen = &mut self.clients[node_index(id)];
        let done = job_client.done > seen.completed_operations;
        self.completed_operations +=
            u64::from(job_client.done.saturating_sub(seen.completed_operations));

        match job {
            Some(Job::Primary) if done => {
                let index = seen.accepted_writes.partition_point(|it| it.0 <= job_client.newest);
                seen.accepted_writes.insert(index, (job_client.newest, job_client.leader()));
                self.accepted_writes += 1;
                let since = self.last_write_accepted_at.replace(world.now());
                let gap = since.map_or(Span::ZERO, |since| world.now().since(since));
                self.longest_write_gap = self.longest_write_gap.max(gap);
            }
            Some(Job::Config) if done && id.number() == 1 => {
                self.published_version = self.published_version.max(job_client.newest);
            }
            Some(Job::Config) if done => {
                self.stale_reads += u64::from(job_client.newest < seen.confirmed_at_read_start);
                self.non_monotonic_reads +=
                    u64::from(job_client.newest < seen.latest_write_or_version);
            }
            Some(Job::Tasks) if done => {
                if let Activity::Working { task } = job_client.doing
                    && !self.tasks_in_progress.contains(&task)
                {
                    self.tasks_in_progress.push(task);
                }
            }
            Some(Job::Primary | Job::Config | Job::Lock | Job::Tasks) | None => {}
        }

        let asks =
            matches!(job_client.doing, Activity::AwaitingAnswer { request: JobRequest::Read, .. });
        if asks && !seen.is_reading {
            seen.confirmed_at_read_start = self.published_version;
        }

        seen.highest_version = seen.highest_version.max(job_client.newest);
        seen.latest_write_or_version = job_client.newest;
        seen.completed_operations = job_client.done;
        seen.is_reading = asks;
    }

    /// Returns the number of accepted writes that the leader lacks, or zero if there is no leader.
    pub fn lost_writes<P: JobView>(&self, world: &World<P>) -> u64 {
        self.gaps(world).map(|(_, gap)| gap.len() as u64).sum()
    }

    /// Returns the nodes that accepted the [lost writes](JobMonitor::lost_writes), in ascending order.
    pub fn acceptors_of_lost_writes<P: JobView>(&self, world: &World<P>) -> Vec<NodeId> {
        let lost = self.gaps(world).flat_map(|(seen, gap)| seen.accepted_writes.range(gap));
        BTreeSet::from_iter(lost.map(|(_, acceptor)| *acceptor)).into_iter().collect()
    }

    /// Returns the number of accepted writes that will be lost if the highest of several leaders prevails.
    pub fn writes_at_risk<P: JobView>(&self, world: &World<P>) -> u64 {
        if sole_leader(world).is_some() {
            0
        } else {
            self.lost_writes(world).saturating_sub(self.present_loss)
        }
    }

    /// Returns the ranges of each client's accepted writes that the leader lacks.
    fn gaps<'a, P: JobView>(
        &'a self,
        world: &'a World<P>,
    ) -> impl Iterator<Item = (&'a ClientSnapshot, Range<usize>)> {
        let state = leader_state(world);
        self.clients.iter().zip(1..).flat_map(move |(seen, number)| {
            let accepted_below = |end| seen.accepted_writes.partition_point(|it| it.0 < end);
            let gaps =
                state.into_iter().flat_map(move |it| it.missing_rows(NodeId::new('w', number)));
            gaps.map(move |gap| (seen, accepted_below(gap.start)..accepted_below(gap.end)))
        })
    }

    /// Returns the number of tasks that were done twice or forgotten. A task is forgotten if no worker has it and the
    /// current leader does not list it as open.
    pub fn duplicated_or_lost_tasks<P: JobView>(&self, world: &World<P>) -> u64 {
        let twice = self.duplicated_tasks;
        let Some(state) = leader_state(world) else { return twice };
        let forgotten = |&&task: &&TaskId| {
            let mut workers = world.living().filter_map(|(_, node)| node.outsider());
            !state.has_open(task) && !workers.any(|worker| worker.works_on(task))
        };
        twice + self.tasks_in_progress.iter().filter(forgotten).count() as u64
    }

    /// Returns the longest period without an accepted write, including the period since the last accepted write.
    pub fn longest_time_without_write<P: JobView>(&self, world: &World<P>) -> Span {
        let now = self.last_write_accepted_at.map_or(Span::ZERO, |since| world.now().since(since));
        self.longest_write_gap.max(now)
    }

    /// Returns how many wrong results the job's clients currently have.
    fn wrong_results<P: JobView>(&self, world: &World<P>) -> u64 {
        match P::jobs(world.config()).job {
            None => 0,
            Some(Job::Primary) => self.lost_writes(world),
            // At most one client is affected: the one whose write was overwritten.
            Some(Job::Lock) => {
                u64::from(find_storage(world).is_some_and(|storage| storage.holds_late()))
            }
            Some(Job::Tasks) => self.duplicated_or_lost_tasks(world),
            Some(Job::Config) => self
                .clients
                .iter()
                .filter(|seen| seen.latest_write_or_version < seen.highest_version)
                .count() as u64,
        }
    }

    /// Describes a temporary error in the job's result, if there is one. The storage may be stopped. It
    /// may hold a late write, which the lock holder's next write repairs. Or a reader may be using an old
    /// version, which the next version replaces. Lasting damage goes to the [request
    /// log](JobMonitor::update_request_log) instead.
    pub fn current_error<P: JobView>(&self, world: &World<P>) -> Option<Phrase> {
        let is_stopped = |id: &NodeId| world.condition(*id).is_some_and(|it| it != Condition::Up);
        let what = match P::jobs(world.config()).job? {
            _ if world.roster().all('s').iter().any(is_stopped) => {
                return Some(phrase!("the storage is not running"));
            }
            Job::Lock => phrase!("the storage holds a late write of an earlier lock holder"),
            Job::Config => phrase!("a reader got an older version than before"),
            Job::Primary => {
                let (leader, _) = leader(world).filter(|_| self.writes_at_risk(world) > 0)?;
                return Some(phrase!("accepted writes are at risk, because {leader} lacks them"));
            }
            Job::Tasks => return None,
        };

        (self.wrong_results(world) > 0).then_some(what)
    }

    /// Returns the number of job clients.
    pub fn client_count(&self) -> usize {
        self.clients.len()
    }

    /// Records the job clients' requests and any lasting damage in the request log. `first` is the index that the first
    /// job client has in the log.
    pub fn update_request_log<P: JobView>(
        &mut self,
        world: &World<P>,
        first: usize,
        log: &mut RequestLog,
    ) {
        let jobs = P::jobs(world.config());
        let Some(job) = jobs.job else { return };

        if let Some(node) = world.last().node.filter(|node| node.letter() == 'w') {
            let seen = &mut self.clients[node_index(node)];
            let client = first + node_index(node);
            let job_client = world.node(node).and_then(P::outsider);
            let asks = job_client.and_then(|job_client| match job_client.doing {
                Activity::AwaitingAnswer { request, since, .. } => Some((request, since)),
                _ => None,
            });

            if std::mem::replace(&mut seen.open_request, asks) != asks {
                let went_back =
                    job == Job::Config && seen.latest_write_or_version < seen.highest_version;
                match job_client {
                    None => log.withdraw_all(client),
                    Some(_) if went_back => log.answer(client as u64, Outcome::Wrong),
                    Some(_) => log.answer(client as u64, Outcome::Correct),
                }

                if asks.is_some() {
                    log.send(faultline_sim::Request::of(client, jobs.patience + jobs.patience));
                }
            }
        }

        // Writes and tasks are only at risk while the leader that has them may still prevail.
        let (amount, what) = match job {
            Job::Primary | Job::Tasks if sole_leader(world).is_none() => return,
            Job::Primary => (self.lost_writes(world), msg!("accepted writes lost")),
            Job::Tasks => {
                (self.duplicated_or_lost_tasks(world), msg!("tasks done twice or not at all"))
            }
            Job::Lock => (
                find_storage(world).map_or(0, |it| it.late),
                msg!("writes after the lock had expired"),
            ),
            Job::Config => return,
        };

        if job == Job::Primary {
            self.present_loss = amount;
            self.most_lost_writes = self.most_lost_writes.max(amount);
        }

        log.set_damage(amount, || {
            phrase!("{label}: {value}", label = Phrase::key(what), value = amount)
        });
    }

    /// Returns how many clients are waiting too long or got a wrong result, or `None` if the run has no job. The
    /// verdicts on a run are based on [`JobMonitor::update_request_log`] instead.
    pub fn service<P: JobView>(&self, world: &World<P>) -> Option<Service> {
        let jobs = P::jobs(world.config());
        jobs.job?;
        let total = self.clients.len() as u32;
        let patience = jobs.patience + jobs.patience;
        let waits = |id: NodeId| {
            let job_client = world.node(id).and_then(P::outsider);
            job_client.is_some_and(|job_client| match job_client.doing {
                Activity::AwaitingAnswer { since, .. } => {
                    world.clock(id).is_some_and(|now| now.since(since) > patience)
                }
                Activity::Idle
                | Activity::HoldingLock { .. }
                | Activity::LeaseChecked { .. }
                | Activity::Writing { .. }
                | Activity::Working { .. }
                | Activity::Delivering { .. } => false,
            })
        };

        let waiting = world.roster().all('w').iter().filter(|id| waits(**id)).count() as u64;
        let failing = waiting.max(self.wrong_results(world)).min(u64::from(total)) as u32;
        Some(Service { users: "users", failing, total, failed: failing > 0, unmet_need: None })
    }
}

/// Returns the storage, if the job has one and it is not down.
pub fn find_storage<P: JobView>(world: &World<P>) -> Option<&Storage> {
    let id = *world.roster().all('s').first()?;
    world.nodes().find(|(node, ..)| *node == id).and_then(|(_, _, node)| node.storage())
}

/// Returns the leader with the highest rank, if it is running and no other running node leads.
pub fn sole_leader<P: JobView>(world: &World<P>) -> Option<NodeId> {
    let (highest, _) = leader(world)?;
    let mut running = world
        .nodes()
        .filter(|(_, condition, node)| *condition == Condition::Up && node.in_charge().is_some());
    (running.next()?.0 == highest && running.next().is_none()).then_some(highest)
}

/// Returns the job state of the current leader, if there is one.
fn leader_state<P: JobView>(world: &World<P>) -> Option<&LeaderState> {
    leader(world).map(|(_, state)| state)
}

fn leader<P: JobView>(world: &World<P>) -> Option<(NodeId, &LeaderState)> {
    let in_charge = world.living().filter_map(|(id, node)| Some((id, node.in_charge()?)));
    in_charge.max_by_key(|(_, (rank, _))| *rank).map(|(id, (_, state))| (id, state))
}
