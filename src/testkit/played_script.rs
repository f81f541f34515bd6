//! Helpers that run a script and query its steps.

use faultline_kit::{Lab, Setup, catalogue};
use faultline_play::{Limits, Script, watch_script};
use faultline_sim::{Cause, Scene, Span, Step, Value};

/// The result of running a script.
pub struct PlayedScript {
    lab: &'static Lab,
    /// Every step of the run, in order.
    pub steps: Vec<Step>,
    /// The final scene.
    pub scene: Scene,
}

/// Runs `start` followed by `lines`, which are separated by semicolons, and lets the run settle for one second. Panics
/// if an expectation fails or an invariant is violated.
pub fn play_script(start: &str, lines: &str) -> PlayedScript {
    let lines: Vec<&str> = lines.split("; ").collect();
    let text = format!("{start}{}\n", lines.join("\n"));
    let script: Script = text.parse().unwrap_or_else(|error| panic!("{error}\n{text}"));
    let mut steps = Vec::new();
    let limits = Limits { settle: Span::from_secs(1), ..Limits::default() };
    let outcome = watch_script(&script, limits, &mut |step, _| steps.push(step.clone())).unwrap();
    assert_eq!(outcome.problems, [], "{text}");
    assert_eq!(outcome.violations, [], "{text}");
    PlayedScript { lab: script.setup.lab(), steps, scene: outcome.scene() }
}

impl PlayedScript {
    /// Returns the steps in which a rule fired at a node, each with the reason. Panics if the lab has no such rule, so
    /// that a typo cannot pass as "never fired".
    #[track_caller]
    pub fn firings(&self, node: &str, rule: &str) -> Vec<(&Step, &str)> {
        assert!(self.lab.rulebook().get(rule).is_some(), "{} has no rule {rule}", self.lab.id);
        let at =
            self.steps.iter().filter(|step| step.node.is_some_and(|id| id.to_string() == node));
        at.flat_map(|step| step.fired.iter().map(move |firing| (step, firing)))
            .filter(|(_, firing)| firing.rule == rule)
            .map(|(step, firing)| (step, firing.because.as_str()))
            .collect()
    }

    /// Returns the first step in which a rule fired at a node, with the reason. Panics if there is none.
    #[track_caller]
    pub fn first_firing(&self, node: &str, rule: &str) -> (&Step, &str) {
        let firings = self.firings(node, rule);
        *firings.first().unwrap_or_else(|| panic!("{rule} never fired at {node}"))
    }

    /// Returns the steps from the first occurrence of `input` onwards. Panics if `input` never occurs.
    #[track_caller]
    pub fn steps_from(&self, input: &str) -> &[Step] {
        let is_it = |step: &Step| match &step.cause {
            Cause::Input { input: said, .. } => said.to_string() == input,
            _ => false,
        };
        let index = self.steps.iter().position(is_it);
        &self.steps[index.unwrap_or_else(|| panic!("the run has no input {input}"))..]
    }

    /// Returns the final value of a field in a node's view.
    pub fn field(&self, node: &str, field: &str) -> Value {
        let node = self.scene.nodes.iter().find(|it| it.id.to_string() == node).unwrap();
        node.view.fields.iter().find(|it| it.name == field).unwrap().value.clone()
    }
}

/// Returns the recipients of the messages of this `kind` that a step sent. Panics if no lab has that kind of message,
/// so that a typo cannot pass as "never sent".
#[track_caller]
pub fn recipients(step: &Step, kind: &str) -> Vec<String> {
    let start = |lab| Setup::new(lab, 1).start().expect("the defaults are valid");
    let is_known = catalogue::labs().into_iter().any(|lab| start(lab).kinds().contains(&kind));
    assert!(is_known, "no lab has messages called {kind}");
    let of_kind = step.sent.iter().filter(|sent| sent.message.kind == kind);
    of_kind.map(|sent| sent.message.to.to_string()).collect()
}

/// Returns the text of a step's first message of this kind.
pub fn message_text(step: &Step, kind: &str) -> String {
    step.sent.iter().find(|sent| sent.message.kind == kind).unwrap().message.text.to_string()
}

/// Returns whether a step sets the timer with this name.
pub fn sets_timer(step: &Step, timer: &str) -> bool {
    step.timers.iter().any(|set| set.name == timer)
}
