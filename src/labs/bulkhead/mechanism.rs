//! The bulkhead itself: permits for calls to each dependency, and how long anybody may wait. No messages, no
//! clock of its own.

use faultline_sim::{Span, Time};

use super::config::DEPENDENCIES;
use super::variants::Flaw;

/// The permits of a gateway.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Permits {
    /// How many there are, and how many are free, for each dependency. Fewer than none are free while there
    /// are fewer permits than were given.
    pub of: [(i64, i64); DEPENDENCIES],
}

/// Whether a call may be made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admission {
    /// It has a permit now.
    Admitted,
    /// All of its dependency's permits are given.
    NoPermit,
    /// As a mutation: so many calls are under way, whomever they are to.
    TooManyOfAll(i64),
}

impl Permits {
    pub fn new(sizes: [u32; DEPENDENCIES]) -> Permits {
        Permits { of: sizes.map(|size| (size.into(), size.into())) }
    }

    /// There are so many from now on. Those that are given stay given.
    pub fn resize(&mut self, sizes: [u32; DEPENDENCIES]) {
        for ((all, free), size) in self.of.iter_mut().zip(sizes) {
            *free += i64::from(size) - *all;
            *all = size.into();
        }
    }

    /// Somebody wants to call this dependency.
    pub fn take(&mut self, which: usize, flaw: Option<Flaw>) -> Admission {
        let given: i64 = self.of.iter().map(|(all, free)| all - free).sum();
        let (all, free) = &mut self.of[which];
        if flaw == Some(Flaw::CountsAll) && given >= *all {
            return Admission::TooManyOfAll(given);
        }
        if *free <= 0 {
            return Admission::NoPermit;
        }
        *free -= 1;
        Admission::Admitted
    }

    /// A call that had a permit is over. False if the permit is lost, as a mutation does with those that
    /// `failed`.
    pub fn give_back(&mut self, which: usize, failed: bool, flaw: Option<Flaw>) -> bool {
        let leaks = failed && flaw == Some(Flaw::PermitLeaks);
        self.of[which].1 += i64::from(!leaks);
        !leaks
    }
}

/// Whether somebody who came then has waited for a thread for longer than anybody may.
pub fn has_waited_too_long(now: Time, came: Time, longest: Span) -> bool {
    now.since(came) > longest
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: usize = 0;
    const B: usize = 1;

    /// How many calls to a dependency are let through in a row.
    fn admitted(permits: &mut Permits, which: usize, flaw: Option<Flaw>) -> usize {
        (0..100).take_while(|_| permits.take(which, flaw) == Admission::Admitted).count()
    }

    #[test]
    fn one_dependency_cannot_take_the_permits_of_another() {
        let mut permits = Permits::new([3, 2, 1]);
        assert_eq!(admitted(&mut permits, A, None), 3);
        assert_eq!(permits.take(A, None), Admission::NoPermit);
        assert_eq!(admitted(&mut permits, B, None), 2);
    }

    #[test]
    fn a_permit_that_is_given_back_is_free_however_the_call_went() {
        let mut permits = Permits::new([2; 3]);
        for failed in [true, false] {
            assert_eq!(admitted(&mut permits, A, None), 2);
            assert!(permits.give_back(A, failed, None) && permits.give_back(A, failed, None));
        }
        assert_eq!(permits, Permits::new([2; 3]));
    }

    #[test]
    fn with_fewer_permits_than_were_given_nobody_is_let_through_until_enough_are_back() {
        let mut permits = Permits::new([5; 3]);
        admitted(&mut permits, A, None);
        permits.resize([3; 3]);
        assert_eq!(permits.of[A], (3, -2));
        for back in 1..=3 {
            permits.give_back(A, false, None);
            assert_eq!(permits.take(A, None) == Admission::Admitted, back == 3, "{back} are back");
        }
    }

    #[test]
    fn one_count_for_all_is_full_by_the_calls_of_others() {
        let flaw = Some(Flaw::CountsAll);
        let mut permits = Permits::new([2; 3]);
        assert_eq!(admitted(&mut permits, A, flaw), 2);
        assert_eq!(permits.take(B, flaw), Admission::TooManyOfAll(2));
    }

    #[test]
    fn a_permit_that_leaks_is_gone_for_good() {
        let mut permits = Permits::new([2; 3]);
        admitted(&mut permits, A, None);
        assert!(!permits.give_back(A, true, Some(Flaw::PermitLeaks)));
        assert_eq!(permits.take(A, None), Admission::NoPermit);
    }

    #[test]
    fn to_wait_as_long_as_one_may_is_not_too_long() {
        let (came, longest) = (Time(1_000), Span(500));
        assert!(!has_waited_too_long(Time(1_500), came, longest));
        assert!(has_waited_too_long(Time(1_501), came, longest));
    }
}
