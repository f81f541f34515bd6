//! Describes a script's expectations to the learner who has to meet them.

use crate::script::{Condition, Line, MessagePattern, Trigger};
use faultline_kit::{Definition, Lab};
use faultline_sim::language::translate;
use faultline_sim::tr;

/// Returns one sentence per graded expectation, in the order in which they are checked.
pub fn goals(lab: &Lab, lines: &[Line]) -> Vec<String> {
    let expected = lines.iter().filter(|line| line.is_one_time_expectation());
    expected.filter_map(|line| Some(describe_goal(lab, line, line.conditions()[1]?))).collect()
}

/// Describes when an expectation is checked and what must hold then.
fn describe_goal(lab: &Lab, line: &Line, condition: &Condition) -> String {
    let what = describe_condition(lab, condition);
    match &line.trigger {
        Trigger::At(time) => tr!("At {time}: {what}"),
        Trigger::After(span) => tr!("{span} later: {what}"),
        Trigger::Before(step) => tr!("Before step {step}: {what}"),
        Trigger::When(when) | Trigger::Every(when) => {
            tr!(
                "As soon as this is true: {condition} Then: {what}",
                condition = describe_condition(lab, when)
            )
        }
    }
}

/// Describes a condition as a complete sentence.
fn describe_condition(lab: &Lab, condition: &Condition) -> String {
    match condition {
        Condition::Invariant(name) => description_of(lab.invariants, name).into(),
        Condition::Goal(goal) => translate(goal.means).into(),
        Condition::Role(selector, Some(node)) => {
            tr!("{node} is the {role}.", role = translate(&hyphens_to_spaces(selector.name)))
        }
        Condition::Role(selector, None) => {
            tr!("There is a {role}.", role = translate(&hyphens_to_spaces(selector.name)))
        }
        Condition::Sent(MessagePattern { kind, from, to, content }) => {
            let kind = format!("{} {content}", kind.as_deref().unwrap_or("*"));
            tr!(
                "{from} sends {kind} to {to}.",
                kind = crate::explain::names::words::kind_name(kind.trim_end())
            )
        }
        Condition::Comparison(None, what) => tr!("The run shows “{what}”."),
        Condition::Comparison(Some(node), what) => tr!("{node} shows “{what}”."),
        Condition::Verdict(verdict) => verdict.describe(),
        Condition::Not(other) => {
            tr!("This is false: {condition}", condition = describe_condition(lab, other))
        }
        Condition::All(parts) => {
            let parts: Vec<String> = parts.iter().map(|it| describe_condition(lab, it)).collect();
            faultline_sim::language::join_sentences(&parts)
        }
    }
}

/// Returns the description of `name` in `definitions`, or `name` itself if there is no description.
fn description_of<'a>(definitions: &[Definition], name: &'a str) -> &'a str
where
    'static: 'a,
{
    definitions
        .iter()
        .find(|definition| definition.name == name)
        .map_or(name, |definition| translate(definition.means))
}

/// Replaces hyphens with spaces: `next-in-line` becomes `next in line`.
fn hyphens_to_spaces(name: &str) -> String {
    name.replace('-', " ")
}
