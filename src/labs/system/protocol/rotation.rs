//! The replicas of a connection. A replica is *in use* unless it is spare or drained. It is a *member* of the rotation if
//! it is in use and passes its health checks, which panic mode ignores.

use faultline_sim::{NodeId, Ppm, Span, Time};

use super::language::Part;

/// A replica that can be called.
#[derive(Clone, Debug)]
pub struct Target {
    /// The replica.
    pub node: NodeId,
    /// The number of attempts that are waiting for this replica's reply.
    pub in_flight: u64,
    /// Whether the replica passes its health checks. Only a balancer ever sets this to false.
    pub is_healthy: bool,
    /// Whether an operator has taken the replica out of rotation.
    pub is_drained: bool,
    /// Whether the autoscaler holds the replica back.
    pub is_spare: bool,
    /// The replica's number of threads, as it last reported them.
    pub threads: u64,
    /// The time that its threads have worked for this caller, summed up to `measured_at`.
    busy_time: Span,
    measured_at: Time,
    /// When the replica last returned to the rotation.
    pub joined_at: Option<Time>,
    /// The fraction of a request that the replica has earned during its slow start, as time on the ramp.
    credit: Span,
}

impl Target {
    fn is_in_use(&self) -> bool {
        !self.is_spare && !self.is_drained
    }

    fn is_member(&self, is_panicking: bool) -> bool {
        self.is_in_use() && (self.is_healthy || is_panicking)
    }

    /// Changes the number of open attempts. Those beyond the number of threads only wait.
    pub fn add_attempts(&mut self, count: i64, now: Time) {
        self.busy_time += Span(self.in_flight.min(self.threads) * now.since(self.measured_at).us());
        self.in_flight = self.in_flight.saturating_add_signed(count);
        self.measured_at = now;
    }

    /// Returns whether the replica takes its turn. During a slow start it takes a share of its turns that rises
    /// linearly from 0 to 1.
    fn takes_turn(&mut self, ramp: Span, now: Time) -> bool {
        let Some(age) = self.joined_at.map(|at| now.since(at)).filter(|age| *age < ramp) else {
            return true;
        };
        self.credit += age;
        let has_earned = self.credit >= ramp;
        self.credit = Span(self.credit.us() % ramp.us());
        has_earned
    }
}

/// Decides which replicas get calls, and whose turn it is.
#[derive(Clone, Debug)]
pub struct Rotation {
    /// All declared replicas.
    pub targets: Vec<Target>,
    /// Whether the replica with the fewest open attempts is preferred.
    pub picks_least_busy: bool,
    /// Health checks are ignored while a smaller share of the replicas in use passes them.
    pub panic_threshold: Ppm,
    /// The duration of a slow start.
    pub ramp: Span,
    next_turn: usize,
}

impl Rotation {
    /// Returns a rotation with all replicas of a part.
    pub fn new(part: &Part) -> Rotation {
        let target = |node| Target {
            node,
            in_flight: 0,
            is_healthy: true,
            is_drained: false,
            is_spare: false,
            threads: part.values.count("threads"),
            busy_time: Span::ZERO,
            measured_at: Time::ZERO,
            joined_at: None,
            credit: Span::ZERO,
        };

        Rotation {
            targets: part.nodes().map(target).collect(),
            picks_least_busy: false,
            panic_threshold: Ppm::NEVER,
            ramp: Span::ZERO,
            next_turn: 0,
        }
    }

    /// Iterates over the replicas in use.
    pub fn in_use(&self) -> impl Iterator<Item = &Target> {
        self.targets.iter().filter(|it| it.is_in_use())
    }

    /// Iterates over the replicas that get calls.
    pub fn members(&self) -> impl Iterator<Item = NodeId> + Clone {
        self.targets.iter().filter(|it| it.is_member(self.is_in_panic_mode())).map(|it| it.node)
    }

    /// Iterates over the replicas in use that fail their health checks.
    pub fn ejected(&self) -> impl Iterator<Item = NodeId> {
        self.in_use().filter(|it| !it.is_healthy).map(|it| it.node)
    }

    /// Counts the replicas in use that pass their health checks.
    pub fn healthy_count(&self) -> usize {
        self.in_use().filter(|it| it.is_healthy).count()
    }

    /// Returns whether too few replicas are healthy for the checks to be trusted.
    pub fn is_in_panic_mode(&self) -> bool {
        self.healthy_count() * 1_000_000 < self.panic_threshold.0 as usize * self.in_use().count()
    }

    /// Returns the mean busy time of a thread since the last call, summed over the replicas.
    pub fn take_busy_time(&mut self, now: Time) -> Span {
        let per_thread = |it: &mut Target| {
            it.add_attempts(0, now);
            std::mem::take(&mut it.busy_time).us() / it.threads.max(1)
        };
        Span(self.targets.iter_mut().map(per_thread).sum())
    }

    /// Picks a member for a call that has made `attempts` so far, and returns its index. Only a first attempt uses up a
    /// turn. The replicas in the bit set `avoided`, and those that skip a turn of their slow start, come last.
    pub fn pick(&mut self, attempts: u8, mut avoided: u16, now: Time) -> Option<usize> {
        let mut turn = self.next_turn;
        for _ in 1..attempts {
            turn = self.next_member(turn, 0)? + 1;
        }

        let picked = loop {
            let Some(index) = self.next_member(turn, avoided) else {
                break self.next_member(turn, 0)?;
            };
            if self.targets[index].takes_turn(self.ramp, now) {
                break index;
            }
            turn = index + 1;
            avoided |= 1 << index;
        };

        if attempts == 0 {
            self.next_turn = picked + 1;
        }
        Some(picked)
    }

    fn next_member(&self, turn: usize, avoided: u16) -> Option<usize> {
        let is_panicking = self.is_in_panic_mode();
        let in_turn = (turn..self.targets.len()).chain(0..turn);
        let members = in_turn
            .filter(|it| avoided >> it & 1 == 0 && self.targets[*it].is_member(is_panicking));
        members.min_by_key(|it| self.picks_least_busy.then(|| self.targets[*it].in_flight))
    }
}
