//! Estimates of request rates and dependencies, computed from the design without running it.

use super::{Call, Design, DesignPartKind};

impl Design {
    /// Returns the requests per second that a part receives while nothing fails.
    pub fn baseline_rate(&self, part: usize) -> f64 {
        let own = self.parts[part].values.count("rate") as f64;
        own + self.calls_to(part).map(|call| self.baseline_call_rate(call)).sum::<f64>()
    }

    /// Returns the calls per second on a connection while nothing fails.
    pub fn baseline_call_rate(&self, call: &Call) -> f64 {
        let copies =
            if call.clauses.calls_each_replica { self.parts[call.to].replicas() } else { 1 };
        let rate = self.baseline_rate(call.from);
        rate * self.call_share(call, rate) * copies as f64
    }

    /// Returns the share of the caller's requests that result in `call`. If the caller is a cache, this share is the
    /// cache's miss rate when it receives `rate` requests per second.
    fn call_share(&self, call: &Call, rate: f64) -> f64 {
        let caller = &self.parts[call.from];
        if caller.kind != DesignPartKind::Cache {
            return f64::from(call.clauses.share.0) / 1e6;
        }
        let ttl = caller.values.count("ttl") as f64 / 1e6;
        1.0 / (1.0 + rate * ttl / caller.values.count("keys") as f64)
    }

    /// Returns the share of the first goal's requests that depend on the given part.
    pub fn dependent_share(&self, part: usize) -> f64 {
        self.weighted_dependent_share(part, |_| 1.0)
    }

    /// Returns the share of the first goal's requests that depend on one particular replica of the given part.
    pub fn replica_dependent_share(&self, part: usize) -> f64 {
        let replicas = self.parts[part].replicas() as f64;
        self.weighted_dependent_share(part, |call| {
            if call.clauses.calls_each_replica { 1.0 } else { 1.0 / replicas }
        })
    }

    fn weighted_dependent_share(&self, part: usize, weight: impl Fn(&Call) -> f64) -> f64 {
        let source = self.goals[0].part;
        if part == source {
            return 1.0;
        }
        // Users do not wait for the parts behind a queue.
        let is_awaited = |call: &&Call| {
            !call.clauses.is_optional
                && (call.from == source || self.parts[call.from].kind != DesignPartKind::Queue)
        };
        let unaffected_share = |call: &Call| {
            1.0 - self.dependent_share(call.from)
                * self.call_share(call, self.baseline_rate(call.from))
                * weight(call)
        };
        1.0 - self.calls_to(part).filter(is_awaited).map(unaffected_share).product::<f64>()
    }

    /// Returns the names of the parts that are single points of failure. Such a part has a node that every request of
    /// the first goal depends on.
    pub fn single_points_of_failure(&self) -> Vec<String> {
        let parts = self.parts.iter().enumerate();
        let needed = parts.filter(|(index, part)| {
            part.kind != DesignPartKind::Users && self.replica_dependent_share(*index) >= 1.0
        });
        needed
            .map(|(_, part)| {
                if part.replicas() == 1 {
                    part.name.clone()
                } else {
                    format!("every replica of {}", part.name)
                }
            })
            .collect()
    }
}
