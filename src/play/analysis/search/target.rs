//! The properties that a search can try to break.

use std::fmt;

use crate::script::suggest::nearest_match;
use faultline_kit::{Definition, Lab, Run, Setup};
use faultline_sim::language::translate;
use faultline_sim::{Reading, Span, Time, Violation, tr};

/// Default time for which a goal must be missed, or users must go unserved, before this counts as a failure.
pub const DEFAULT_FAILURE_DURATION: Span = Span::from_secs(5);

/// A property to break. [`Target::read`] parses its `Display` form: `users`, `one-leader-a-term`, `not agreed`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// Any invariant of the lab.
    Invariants,
    /// The invariant with this name.
    Invariant(&'static str),
    /// The service. It is broken if users go unserved for the required time.
    Users,
    /// A goal of the lab. It is broken if it is missed for the required time.
    Goal(&'static Reading),
    /// The negation of a goal that describes a bad state, such as two leaders. This target is broken if that state lasts
    /// for the required time.
    Not(&'static Reading),
}

/// Duration of the fault-free run that determines which goals normally hold.
const BASELINE_DURATION: Time = Time(5_000_000);

/// Maximum number of events in that fault-free run.
const BASELINE_EVENTS_MAX: u64 = 50_000;

/// Keywords for the targets that every lab has.
const INVARIANTS_KEYWORD: &str = "invariants";
const USERS_KEYWORD: &str = "users";

impl Target {
    /// Parses a target of `lab`. The error lists the available targets.
    pub fn read(text: &str, lab: &'static Lab) -> Result<Target, String> {
        let plain = text.trim().to_lowercase().replace([' ', '_'], "-");
        let named = |definitions: &'static [Definition], name: &str| {
            definitions
                .iter()
                .find(|definition| definition.name == name)
                .map(|definition| definition.name)
        };

        match plain.as_str() {
            INVARIANTS_KEYWORD | "invariant" | "any-invariant" | "any" => {
                return Ok(Target::Invariants);
            }
            USERS_KEYWORD | "user" | "service" => return Ok(Target::Users),
            _ => {}
        }

        let goal = |name: &str| lab.goals().find(|it| it.name.eq_ignore_ascii_case(name));
        if let Some(name) = named(lab.invariants, &plain) {
            return Ok(Target::Invariant(name));
        }
        if let Some(name) = goal(&plain) {
            return Ok(Target::Goal(name));
        }
        if let Some(name) = plain.strip_prefix("not-").and_then(goal) {
            return Ok(Target::Not(name));
        }

        let names = |definitions: &'static [Definition]| {
            definitions.iter().map(|definition| definition.name)
        };
        let all: Vec<&str> = [INVARIANTS_KEYWORD, USERS_KEYWORD]
            .into_iter()
            .chain(names(lab.invariants))
            .chain(lab.goals().map(|it| it.name))
            .collect();

        let meant = nearest_match(&plain, all.iter().copied());
        let meant =
            meant.map_or_else(|| ".".to_string(), |name| format!("; did you mean `{name}`?"));
        Err(format!(
            "{} has no target `{}` to break{meant} Targets: {}",
            lab.id,
            text.trim(),
            all.join(", ")
        ))
    }

    /// Returns the most promising target for a setup: the property that its variant is known to break, or else the
    /// service.
    pub fn likely(setup: &Setup) -> Target {
        let lab = setup.lab();
        let is_invariant =
            |name: &str| lab.invariants.iter().any(|definition| definition.name == name);
        let mut breaks: Vec<&str> = setup.variant().witnesses.iter().map(|it| it.breaks).collect();
        if let Ok(run) = setup.start() {
            breaks.retain(|definition| run.applies(definition));
        }

        match breaks[..] {
            [] => Target::Users,
            [name, ..]
                if !breaks.iter().any(|it| is_invariant(it))
                    && let Some(goal) = lab.goal(name) =>
            {
                Target::Goal(goal)
            }
            [..] => Target::Invariants,
        }
    }

    /// Returns all targets for a setup. A goal that holds in a fault-free run is offered as [`Target::Goal`], and any
    /// other goal as [`Target::Not`].
    pub fn offered(setup: &Setup) -> Result<Vec<Target>, String> {
        let mut run = setup.with_automatic_network().start()?;
        for _ in 0..BASELINE_EVENTS_MAX {
            if run.next_at().is_none_or(|next| next > BASELINE_DURATION) {
                break;
            }
            run.skip();
        }

        let lab = setup.lab();
        let goal = |goal| if run.is_met(goal) { Target::Goal(goal) } else { Target::Not(goal) };
        let mut offered = vec![Target::Users, Target::Invariants];
        let applies = |definition: &&Definition| run.applies(definition.name);

        offered.extend(lab.goals().filter(|it| run.applies(it.name)).map(goal));
        offered.extend(
            lab.invariants
                .iter()
                .filter(applies)
                .map(|definition| Target::Invariant(definition.name)),
        );

        // A goal that the variant is known to break may fail even without faults, and is then listed as `Not` above.
        // Offer it as `Goal` instead.
        let likely = Target::likely(setup);
        if let Target::Goal(name) = likely
            && let Some(index) = offered.iter().position(|it| *it == Target::Not(name))
        {
            offered[index] = likely;
        }
        Ok(offered)
    }

    /// Describes in one sentence what counts as breaking this target.
    pub fn means(&self, lab: &Lab, lasts: Span) -> String {
        let means = |definitions: &[Definition], name: &str| {
            let definition = definitions.iter().find(|definition| definition.name == name);
            definition
                .map_or_else(String::new, |definition| translate(definition.means).replace('`', ""))
        };

        match self {
            Target::Users => tr!("Users are not served for {lasts}."),
            Target::Invariants => {
                tr!("Something happens that should never happen in this lab.").into()
            }
            Target::Invariant(name) => {
                tr!("This is violated: “{property}”", property = means(lab.invariants, name))
            }
            Target::Goal(goal) => {
                tr!("This stays false for {lasts}: “{property}”", property = translate(goal.means))
            }
            Target::Not(goal) => {
                tr!("This stays true for {lasts}: “{property}”", property = translate(goal.means))
            }
        }
    }

    /// Returns whether the target must stay broken for some time before this counts as a failure.
    pub fn lasts(&self) -> bool {
        match self {
            Target::Invariants | Target::Invariant(_) => false,
            Target::Users | Target::Goal(_) | Target::Not(_) => true,
        }
    }

    /// Returns the violation that breaks this target in a run, if the target is an invariant.
    pub(super) fn violation<'a>(&self, run: &'a dyn Run) -> Option<&'a Violation> {
        run.violations().iter().find(|violation| match self {
            Target::Invariants => true,
            Target::Invariant(name) => violation.invariant == *name,
            Target::Users | Target::Goal(_) | Target::Not(_) => false,
        })
    }

    /// Returns whether a failure counts only if the corrected variant survives the same actions. Some actions, such as
    /// crashing every node, break any service. The comparison excludes such failures, and leaves those that the
    /// variant's flaw causes. Invariants need no comparison, because they always hold in the corrected variant.
    pub(super) fn needs_comparison(&self, setup: &Setup) -> bool {
        self.lasts() && *setup != setup.corrected()
    }
}

impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Target::Invariants => f.write_str(INVARIANTS_KEYWORD),
            Target::Users => f.write_str(USERS_KEYWORD),
            Target::Invariant(name) => f.write_str(name),
            Target::Goal(goal) => f.write_str(goal.name),
            Target::Not(goal) => write!(f, "not {}", goal.name),
        }
    }
}
