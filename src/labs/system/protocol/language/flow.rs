//! Estimates of request rates, computed from the design without running it.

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
}
