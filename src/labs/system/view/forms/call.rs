//! The form for editing a call between two parts.

use faultline_kit::design::{Control, Form, Section};
use faultline_sim::language::translate;
use faultline_sim::{Ppm, Span, msg, tr};

use super::document::Document;
use super::{button, setting_control};
use crate::protocol::language::settings::{self, Value};
use crate::protocol::language::{Call, Design, DesignPartKind, Policy};

/// The policies that the form can switch on and off, each as (keyword, label).
const POLICY_SWITCHES: [(&str, &str); 3] = [
    ("retry", msg!("Retry")),
    ("breaker", msg!("Circuit breaker")),
    ("bulkhead", msg!("Limit calls in flight")),
];

/// Returns the form of a call. Its policies are listed in their order, outermost first.
pub fn form(design: &Design, text: &str, call: &Call) -> Form {
    let from = &design.parts[call.from];
    let to = &design.parts[call.to];
    let mut form = Form {
        eyebrow: tr!("Selected call").into(),
        title: format!("{} → {}", from.name, to.name),
        line: Some(call.line),
        ..Form::default()
    };

    if from.kind == DesignPartKind::Queue {
        let note = tr!(
            "A queue's call has no policies. Select {queue} to change how it delivers jobs.",
            queue = from.name
        );
        form.sections.push(Section::new("", vec![Control::Note(note)]));
        return form;
    }

    let policies = &call.clauses.policies;
    form.sections.push(Section::new("", vec![worst_case_attempts_diagram(design, policies)]));
    form.sections
        .extend((0..policies.len()).flat_map(|index| policy_sections(design, call, index)));
    form.sections.push(Section::new("", further_controls(text, call, from.kind)));

    if from.kind == DesignPartKind::Service {
        let mut flags =
            vec![switch("optional", tr!("Continue if this call fails"), call.clauses.is_optional)];
        flags.extend(
            (to.replicas() > 1 || call.clauses.calls_each_replica).then(|| {
                switch("each", tr!("Call every replica"), call.clauses.calls_each_replica)
            }),
        );

        flags.push(setting_control(
            "share".into(),
            &settings::SHARE[0],
            Value::Number(call.clauses.share.0.min(Ppm::ALWAYS.0).into()),
        ));

        form.sections.push(Section::new("", flags));
        form.header_buttons.push(button("remove", tr!("Remove")));
    }
    form
}

fn policy_name(policy: &Policy) -> &'static str {
    match policy {
        Policy::Timeout(_) => tr!("policy of a call" => "the timeout"),
        Policy::Retry(_) => tr!("policy of a call" => "the retry"),
        Policy::Breaker(_) => tr!("policy of a call" => "the breaker"),
        Policy::Bulkhead(_) => tr!("policy of a call" => "the bulkhead"),
    }
}

fn more_settings_title(policy: &Policy) -> &'static str {
    match policy {
        Policy::Timeout(_) => tr!("More timeout settings"),
        Policy::Retry(_) => tr!("More retry settings"),
        Policy::Breaker(_) => tr!("More breaker settings"),
        Policy::Bulkhead(_) => tr!("More bulkhead settings"),
    }
}

/// Returns a diagram of the attempts that a call makes if it is never answered. The diagram also shows the first goal's
/// time limit for comparison.
fn worst_case_attempts_diagram(design: &Design, policies: &[Policy]) -> Control {
    // Compute the start and end time of each attempt, applying the policies from the innermost to the outermost.
    let mut attempts = vec![(Span::ZERO, Span(u64::MAX))];
    for policy in policies.iter().rev() {
        match policy {
            Policy::Timeout(limit) => {
                attempts.retain(|(start, _)| start < limit);
                attempts.iter_mut().for_each(|(_, end)| *end = (*end).min(*limit));
            }
            Policy::Retry(values) => {
                let length = attempts[0].1;
                let mut wait = values.span("backoff");
                for _ in 1..values.count("attempts") {
                    let start = attempts[attempts.len() - 1].1 + wait.min(values.span("cap"));
                    attempts.push((start, start + length));
                    wait += wait;
                }
            }
            Policy::Breaker(_) | Policy::Bulkhead(_) => {}
        }
    }

    Control::Attempts { attempts, goal: design.goals[0].time_limit }
}

/// Returns the main and the collapsed controls of the call's policy at `index`.
fn policy_sections(design: &Design, call: &Call, index: usize) -> [Section; 2] {
    let policies = &call.clauses.policies;
    let policy = &policies[index];
    let setting = |(setting, value): (&'static settings::Setting, Value)| {
        setting_control(format!("policy {index} {}", setting.name), setting, value)
    };

    let on =
        |which: usize| switch(POLICY_SWITCHES[which].0, translate(POLICY_SWITCHES[which].1), true);
    let (mut controls, more): (Vec<Control>, Vec<Control>) = match policy {
        Policy::Timeout(time) => {
            let remove = (timeout_count(call) > 1)
                .then(|| button(format!("policy {index} remove"), tr!("Remove this timeout")));
            (
                [setting((&settings::TIMEOUT[0], Value::Number(time.us())))]
                    .into_iter()
                    .chain(remove)
                    .collect(),
                Vec::new(),
            )
        }
        Policy::Retry(values) => {
            let attempts = values.count("attempts");
            let rate = design.baseline_call_rate(call);
            let warning = tr!(
                "If every attempt fails, {rate:.0} calls a second become {most:.0}.",
                most = rate * attempts as f64
            );

            let warning = (attempts > 1 && values.has_keyword("budget", "none"))
                .then_some(Control::Warning(warning));
            (
                [on(0)]
                    .into_iter()
                    .chain(values.iter().take(3).map(setting))
                    .chain(warning)
                    .collect(),
                values.iter().skip(3).map(setting).collect(),
            )
        }
        Policy::Breaker(values) => (
            [on(1)].into_iter().chain(values.iter().take(1).map(setting)).collect(),
            values.iter().skip(1).map(setting).collect(),
        ),
        Policy::Bulkhead(permits) => {
            (vec![on(2), setting((&settings::BULKHEAD[0], Value::Number(*permits)))], Vec::new())
        }
    };

    if let Some(outer) = index.checked_sub(1).map(|outer| policy_name(&policies[outer])) {
        controls.push(button(
            format!("policy {index} outward"),
            // Translators: Both are nested policies of a call, such as "the retry" and "the breaker".
            tr!("Move {inner} outside {outer}", inner = policy_name(policy)),
        ));
    }

    let more = Section::new(more_settings_title(policy), more);
    [Section::new("", controls), Section { is_collapsed: true, ..more }]
}

/// Returns the controls that add a policy, a hedge or a deadline.
fn further_controls(text: &str, call: &Call, caller: DesignPartKind) -> Vec<Control> {
    let written = Document::new(text).clauses(call.line);
    let has = |word: &str| written.iter().any(|clause| clause.keyword.text == word);
    let mut controls: Vec<Control> = POLICY_SWITCHES
        .iter()
        .filter(|(word, _)| !has(word))
        .map(|(word, label)| switch(word, translate(label), false))
        .collect();

    if timeout_count(call) == 1 && has("retry") {
        controls.push(button("add-deadline", tr!("Add a deadline for all attempts")));
    }
    controls.push(switch("hedge", tr!("Hedge slow calls"), call.clauses.hedge.is_some()));
    controls.extend(call.clauses.hedge.map(|delay| {
        setting_control("hedge".into(), &settings::HEDGE[0], Value::Number(delay.us()))
    }));

    if caller != DesignPartKind::Users {
        controls.push(switch(
            "deadline",
            tr!("Pass the caller's deadline on"),
            call.clauses.passes_deadline,
        ));
    }
    controls
}

fn timeout_count(call: &Call) -> usize {
    call.clauses.policies.iter().filter(|policy| matches!(policy, Policy::Timeout(_))).count()
}

fn switch(key: &str, label: &'static str, is_on: bool) -> Control {
    Control::Switch { key: format!("switch {key}"), label, is_on }
}
