//! The bulkhead's logic: permits for each dependency, and the limit on waiting time. It sends no messages and has no
//! clock.

use faultline_kit::path::DecidingLine;
use faultline_sim::{Span, Time};

use super::config::DEPENDENCIES;
use super::variants::Flaw;

/// The gateway's semaphores, one per dependency.
#[derive(Clone, Copy, Debug)]
pub struct Permits {
    /// Total and free permits for each dependency. The free count is negative if the total was reduced below the number
    /// of permits in use.
    pub total_and_free: [(i64, i64); DEPENDENCIES],
    pub line: DecidingLine,
}

/// The result of requesting a permit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admission {
    /// A permit was acquired.
    Admitted,
    /// All of the dependency's permits are in use.
    NoPermit,
    /// Rejected by the `counts-all` mutation. Holds the number of calls in flight to all dependencies together.
    SharedLimitReached(i64),
}

impl Permits {
    pub fn new(sizes: [u32; DEPENDENCIES]) -> Permits {
        Permits {
            total_and_free: sizes.map(|size| (size.into(), size.into())),
            line: DecidingLine::default(),
        }
    }

    /// Changes the number of permits. Permits in use are not revoked.
    pub fn resize(&mut self, sizes: [u32; DEPENDENCIES]) {
        for ((total, free), size) in self.total_and_free.iter_mut().zip(sizes) {
            *free += i64::from(size) - *total;
            *total = size.into();
        }
    }

    /// Tries to acquire a permit for the dependency at index `dependency`.
    pub fn try_acquire(&mut self, dependency: usize, flaw: Option<Flaw>) -> Admission {
        let in_use: i64 = self.total_and_free.iter().map(|(total, free)| total - free).sum();
        let (total, free) = &mut self.total_and_free[dependency];
        if flaw == Some(Flaw::CountsAll) && in_use >= *total {
            return self.line.mark(Admission::SharedLimitReached(in_use));
        }
        if *free <= 0 {
            return self.line.mark(Admission::NoPermit);
        }

        *free -= 1;
        self.line.mark(Admission::Admitted)
    }

    /// Releases a permit. Returns false if the permit is lost instead, which happens in the `permit-leaks` mutation
    /// when `failed` is true.
    pub fn release(&mut self, dependency: usize, failed: bool, flaw: Option<Flaw>) -> bool {
        let leaks = failed && flaw == Some(Flaw::PermitLeaks);
        self.total_and_free[dependency].1 += i64::from(!leaks);
        !leaks
    }
}

/// Returns whether a request has waited for a thread for more than `max_wait`.
pub fn has_waited_too_long(now: Time, arrived_at: Time, max_wait: Span) -> bool {
    now.since(arrived_at) > max_wait
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: usize = 0;
    const B: usize = 1;

    /// Acquires permits until one is refused, and returns the number acquired.
    fn acquire_all(permits: &mut Permits, dependency: usize, flaw: Option<Flaw>) -> usize {
        (0..100)
            .take_while(|_| permits.try_acquire(dependency, flaw) == Admission::Admitted)
            .count()
    }

    #[test]
    fn permits_are_isolated_per_dependency() {
        let mut permits = Permits::new([3, 2, 1]);
        assert_eq!(acquire_all(&mut permits, A, None), 3);
        assert_eq!(permits.try_acquire(A, None), Admission::NoPermit);
        assert_eq!(acquire_all(&mut permits, B, None), 2);
    }

    #[test]
    fn a_permit_is_released_after_success_and_failure() {
        let mut permits = Permits::new([2; 3]);
        for failed in [true, false] {
            assert_eq!(acquire_all(&mut permits, A, None), 2);
            assert!(permits.release(A, failed, None) && permits.release(A, failed, None));
        }
        assert_eq!(permits.total_and_free, [(2, 2); 3]);
    }

    #[test]
    fn lowering_the_limit_rejects_calls_until_enough_permits_are_released() {
        let mut permits = Permits::new([5; 3]);
        acquire_all(&mut permits, A, None);
        permits.resize([3; 3]);
        assert_eq!(permits.total_and_free[A], (3, -2));

        for released in 1..=3 {
            permits.release(A, false, None);
            assert_eq!(
                permits.try_acquire(A, None) == Admission::Admitted,
                released == 3,
                "{released} have returned"
            );
        }
    }

    #[test]
    fn shared_limit_lets_a_busy_dependency_starve_other_dependencies() {
        let flaw = Some(Flaw::CountsAll);
        let mut permits = Permits::new([2; 3]);
        assert_eq!(acquire_all(&mut permits, A, flaw), 2);
        assert_eq!(permits.try_acquire(B, flaw), Admission::SharedLimitReached(2));
    }

    #[test]
    fn a_leaked_permit_is_never_recovered() {
        let mut permits = Permits::new([2; 3]);
        acquire_all(&mut permits, A, None);
        assert!(!permits.release(A, true, Some(Flaw::PermitLeaks)));
        assert_eq!(permits.try_acquire(A, None), Admission::NoPermit);
    }

    #[test]
    fn wait_times_out_only_after_exceeding_the_limit() {
        let arrived_at = Time(1_000);
        let longest = Span(500);
        assert!(!has_waited_too_long(Time(1_500), arrived_at, longest));
        assert!(has_waited_too_long(Time(1_501), arrived_at, longest));
    }
}
