//! A lab's promises: the guarantees that the fault search ("Break it for me") tries to break by default.

use faultline_sim::Span;

/// A guarantee that a lab is meant to provide, and the limits within which the fault search may try to break it.
///
/// ```
/// use faultline_kit::{Assumption, Promise};
///
/// const PROMISE: Promise = Promise::new("Charge a card twice", "charged-once").relying_on(Assumption::DisksSurvive);
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Promise {
    /// The attack in plain words, as an imperative without a full stop: `Charge a card twice`.
    pub challenge: &'static str,
    /// The name of the invariant or goal that the attack must break, or `not GOAL` if the attack must keep that goal
    /// true.
    pub target_property: &'static str,
    /// A clause that describes the failure, such as `a record is lost`. If it is empty, the explanation gives the facts
    /// of the violated invariant, or quotes the goal.
    pub failure_description: &'static str,
    /// How long a goal must stay unmet to count as a failure.
    pub min_duration: Span,
    /// How long a fault may need to take effect.
    pub effect_delay: Span,
    /// The allowed actions, each a keyword with an optional node: `crash`, `flip s1`, `set rate`. Repairs are always
    /// allowed. If the list is empty, the search uses node and link faults, and the lab's own faults and commands.
    pub actions: &'static [&'static str],
    /// Whether a failure counts only after all faults have ended.
    pub outlasts_faults: bool,
    /// An assumption that the promise relies on. If the search cannot break the promise while the assumption holds, the
    /// search drops the assumption.
    pub assumption: Option<Assumption>,
}

/// A condition under which a [`Promise`] holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Assumption {
    /// No node loses its disk.
    DisksSurvive,
    /// At most [`Lab::liars_max`](crate::Lab::liars_max) nodes lie.
    LiarsWithinLimit,
    /// The run does not use these settings, which are given in script syntax: `walls=shared`.
    WithoutSettings(&'static str),
}

impl Promise {
    /// Declares a promise that is broken as soon as its invariant or goal fails.
    pub const fn new(challenge: &'static str, breaks: &'static str) -> Promise {
        Promise {
            challenge,
            target_property: breaks,
            failure_description: "",
            min_duration: Span::from_ms(1),
            effect_delay: Span::from_secs(6),
            actions: &[],
            outlasts_faults: false,
            assumption: None,
        }
    }

    /// Sets the [`failure_description`](Promise::failure_description).
    pub const fn with_failure_description(self, outcome: &'static str) -> Promise {
        Promise { failure_description: outcome, ..self }
    }

    /// Sets [`min_duration`](Promise::min_duration).
    pub const fn with_min_duration(self, lasts: Span) -> Promise {
        Promise { min_duration: lasts, ..self }
    }

    /// Requires the failure to last this long after all faults have ended.
    pub const fn outlasting_faults_by(self, lasts: Span) -> Promise {
        Promise { min_duration: lasts, outlasts_faults: true, ..self }
    }

    /// Sets [`effect_delay`](Promise::effect_delay).
    pub const fn with_effect_delay(self, effect_delay: Span) -> Promise {
        Promise { effect_delay, ..self }
    }

    /// Sets the allowed [`actions`](Promise::actions).
    pub const fn with_actions(self, actions: &'static [&'static str]) -> Promise {
        Promise { actions, ..self }
    }

    /// Sets the [`assumption`](Promise::assumption).
    pub const fn relying_on(self, assumption: Assumption) -> Promise {
        Promise { assumption: Some(assumption), ..self }
    }
}
