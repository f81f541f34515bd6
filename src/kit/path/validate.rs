//! Checks for settings that cannot work. A run with such settings still starts, but reports the settings as a fault
//! that is present from the beginning.

use faultline_sim::{Phrase, Span, phrase};

use super::load::{Arrivals, Plan};

/// Returns a warning if the load needs more than `threads` threads, given that each request holds a thread for the
/// duration `work`.
pub fn overload(plan: Plan, work: Span, threads: u32) -> Option<Phrase> {
    let Plan { arrivals, rate, .. } = plan;
    let is_open_loop = match arrivals {
        Arrivals::Constant | Arrivals::Poisson | Arrivals::Burst | Arrivals::Ramp => true,
        // These patterns cannot sustain an overload: the users either wait for their answers or send only once.
        Arrivals::ByHand | Arrivals::Batch | Arrivals::Closed => false,
    };

    let needed = (rate * work.us()).div_ceil(1_000_000);
    (is_open_loop && needed > threads.into()).then(|| {
        phrase!(
            [needed] "{rate} requests/s need {needed} threads, but the limit is {threads}",
            "{rate} requests/s need {needed} threads, but the limit is {threads}"
        )
    })
}

/// Returns a warning if a timeout expires before any answer can arrive. Zero means no timeout.
pub fn timeout_too_short(name: Phrase, timeout: Span, latency: Span) -> Option<Phrase> {
    let soonest = latency + latency;
    (timeout > Span::ZERO && timeout <= soonest).then(|| {
        let ms = timeout.us() / 1_000;
        // Translators: {name} is a setting, such as "the call timeout".
        phrase!("{name} is {ms} ms, but a round trip takes {soonest}")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn overload_is_reported_when_thread_demand_exceeds_the_limit() {
        let plan = |arrivals, rate| Plan { arrivals, rate, think: Span::ZERO };
        let work = Span::from_ms(40);
        assert_eq!(overload(plan(Arrivals::Poisson, 100), work, 4), None);
        let wrong = overload(plan(Arrivals::Poisson, 200), work, 4).unwrap().to_string();
        assert!(wrong.ends_with("need 8 threads, but the limit is 4"), "{wrong}");
        assert_eq!(overload(plan(Arrivals::Closed, 200), work, 4), None);
    }

    #[test]
    fn a_timeout_must_exceed_the_round_trip() {
        assert_eq!(
            timeout_too_short(Phrase::key("the timeout"), Span::from_ms(5), Span::from_ms(2)),
            None
        );
        let wrong =
            timeout_too_short(Phrase::key("the timeout"), Span::from_ms(4), Span::from_ms(2))
                .unwrap()
                .to_string();
        assert_eq!(wrong, "the timeout is 4 ms, but a round trip takes 4 ms");
    }
}
