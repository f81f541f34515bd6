//! The forms that edit a design's text. They hold no state: [`form`] reads the text, and [`edit`] rewrites it.
//!
//! The key of a control is an action and its arguments, such as `set threads` or `policy 0 attempts`.

mod call;
mod document;
mod edit;
mod structure;

use faultline_kit::design::{Control, Form, FormSubject, Section, Slider};
use faultline_kit::words::comma_list;
use faultline_sim::language::translate;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Input, tr, trn};

use super::clause_labels;
use crate::protocol::language::settings::{self, NumericRange, Setting, Value};
use crate::protocol::language::{Design, DesignPartKind, GOALS_MAX, NODES_MAX, Part};
pub use edit::edit;

/// The smallest design, from which a learner can build their own design.
pub const BLANK_DESIGN: &str =
    "users people rate=50\nservice web\npeople -> web: timeout 2s\ngoal 99% within 500ms\n";

/// Returns the form for `subject`, or the overview form if the subject is not in the design.
pub fn form(text: &str, subject: FormSubject) -> Form {
    let Ok(design) = Design::parse(text) else { return Form::default() };
    let own = match subject {
        FormSubject::Whole => None,
        FormSubject::Part(node) => {
            design.index_of(node).map(|index| part_form(&design, index, node))
        }
        FormSubject::Call(from, to) => {
            document::call_between(&design, from, to).map(|call| call::form(&design, text, call))
        }
    };

    let form = own.unwrap_or_else(|| overview_form(&design));
    let users = design.parts.iter().find(|part| part.kind == DesignPartKind::Users);
    let load_slider = users.map(|part| Slider {
        label: tr!("Load"),
        ..setting_slider(
            "load".into(),
            &settings::USERS[0],
            Value::Number(part.values.count("rate")),
        )
    });

    Form { load_slider, add_part_buttons: buttons_for_adding_parts(), ..form }
}

fn buttons_for_adding_parts() -> Vec<Control> {
    let kinds = [
        (DesignPartKind::Balancer, tr!("Balancer"), tr!("Spreads requests over healthy servers")),
        (DesignPartKind::Service, tr!("Service"), tr!("Does work, and calls other parts")),
        (
            DesignPartKind::Cache,
            tr!("Cache"),
            tr!("Answers from memory; adds a database if needed"),
        ),
        (DesignPartKind::Database, tr!("Database"), tr!("Does work, and calls nothing")),
        (DesignPartKind::Queue, tr!("Queue"), tr!("Stores jobs; adds a worker for them")),
        (DesignPartKind::Users, tr!("Users"), tr!("Another source of requests")),
    ];

    kinds
        .map(|(kind, label, about)| Control::Button {
            key: format!("add {}", kind.keyword()),
            label: label.into(),
            about,
        })
        .into()
}

fn button(key: impl Into<String>, label: impl Into<String>) -> Control {
    Control::Button { key: key.into(), label: label.into(), about: "" }
}

/// Returns a slider that stops at round values, at the setting's keywords and at its present value.
fn setting_slider(key: String, setting: &'static Setting, value: Value) -> Slider {
    let (least, most) = setting.range.bounds().unwrap_or_default();
    let round = |unit: u64| {
        (0..6).flat_map(move |power| {
            [10, 15, 20, 30, 40, 50, 60, 80].map(|step| step * 10_u64.pow(power) / 10 * unit)
        })
    };

    let mut numbers: Vec<u64> = match setting.range {
        NumericRange::Count(..) => (0..=10).chain(round(1)).collect(),
        NumericRange::Time(..) => round(1_000).collect(),
        _ if setting.name == "goal" => vec![
            500_000, 700_000, 800_000, 850_000, 900_000, 950_000, 970_000, 990_000, 995_000,
            999_000,
        ],
        _ => [1, 2, 3]
            .into_iter()
            .chain((5..100).step_by(5))
            .map(|percent| percent * 10_000)
            .collect(),
    };

    numbers.extend([least, most]);
    numbers.extend(if let Value::Number(number) = value { Some(number) } else { None });
    numbers.retain(|number| (least..=most).contains(number));
    numbers.sort_unstable();
    numbers.dedup();

    let values: Vec<Value> = setting
        .keywords
        .iter()
        .map(|(word, _)| Value::Keyword(word))
        .chain(numbers.into_iter().map(Value::Number))
        .collect();

    let step = |value: &Value| {
        let text = setting.format(*value);
        let label =
            match (setting.keywords.iter().find(|(word, _)| *word == text), value, setting.range) {
                (Some((_, label)), ..) => translate(label).to_string(),
                (None, Value::Number(us @ 1..), NumericRange::Time(..)) => {
                    faultline_sim::Span(*us).to_string()
                }
                _ => text.clone(),
            };
        (text, label)
    };

    Slider {
        key,
        label: translate(setting.label),
        position: values.iter().position(|it| *it == value).unwrap_or(0),
        steps: values.iter().map(step).collect(),
    }
}

fn setting_control(key: String, setting: &'static Setting, value: Value) -> Control {
    match (setting.range, value) {
        (NumericRange::None, Value::Keyword(chosen)) => Control::Choice {
            key,
            label: translate(setting.label),
            options: setting.keywords,
            chosen,
        },
        _ => Control::Slider(setting_slider(key, setting, value)),
    }
}

/// Returns a slider that ends at the most replicas for which the design has room.
fn replicas_slider(design: &Design, part: &Part, setting: &Setting) -> Control {
    let room = (part.replicas() + NODES_MAX - design.node_count()) as u64;
    let most = room.min(setting.range.bounds().unwrap_or_default().1);
    Control::Slider(Slider {
        key: "set replicas".into(),
        label: translate(setting.label),
        position: part.replicas() - 1,
        steps: (1..=most).map(|count| (count.to_string(), count.to_string())).collect(),
    })
}

fn selection_title(kind: DesignPartKind) -> &'static str {
    match kind {
        DesignPartKind::Users => tr!("Selected users"),
        DesignPartKind::Balancer => tr!("Selected balancer"),
        DesignPartKind::Service => tr!("Selected service"),
        DesignPartKind::Cache => tr!("Selected cache"),
        DesignPartKind::Queue => tr!("Selected queue"),
        DesignPartKind::Database => tr!("Selected database"),
    }
}

fn part_link(part: &Part) -> Control {
    let detail = match part.replicas() {
        1 => translate(part.kind.keyword()).into(),
        replicas => format!("{} × {replicas}", translate(part.kind.keyword())),
    };
    Control::Link { label: part.name.clone(), detail, subject: FormSubject::Part(part.id) }
}

fn call_link(design: &Design, call: &crate::protocol::language::Call) -> Control {
    let from = &design.parts[call.from];
    let to = &design.parts[call.to];
    let detail = if from.kind == DesignPartKind::Queue {
        tr!("jobs").into()
    } else {
        comma_list(&clause_labels(&call.clauses))
    };

    Control::Link {
        label: format!("{} → {}", from.name, to.name),
        detail,
        subject: FormSubject::Call(from.id, to.id),
    }
}

fn overview_form(design: &Design) -> Form {
    let mut sections = vec![
        Section::new(tr!("Parts"), design.parts.iter().map(part_link).collect()),
        Section::new(
            tr!("Calls"),
            design.calls.iter().map(|call| call_link(design, call)).collect(),
        ),
    ];

    for (index, goal) in design.goals.iter().enumerate() {
        let values = [Value::Number(goal.share.0.into()), Value::Number(goal.time_limit.us())];
        let sliders = settings::GOAL.iter().zip(values).map(|(setting, value)| {
            setting_control(format!("goal {index} {}", setting.name), setting, value)
        });
        let remove = (design.goals.len() > 1)
            .then(|| button(format!("goal {index} remove"), tr!("Remove this goal")));

        sections.push(Section::new(
            tr!("Goal for {part}", part = design.parts[goal.part].name),
            sliders.chain(remove).collect(),
        ));
    }

    let header_buttons = vec![button("blank", tr!("Start from scratch"))];
    Form {
        eyebrow: tr!("Select a part or a call to change it").into(),
        title: tr!("Your design").into(),
        header_buttons,
        sections,
        ..Form::default()
    }
}

fn part_form(design: &Design, index: usize, node: faultline_sim::NodeId) -> Form {
    let part = &design.parts[index];
    let settings = part
        .values
        .iter()
        .filter(|(setting, _)| part.kind != DesignPartKind::Database || setting.name != "calls");

    let mut main: Vec<Control> = settings
        .map(|(setting, value)| match setting.name {
            "replicas" => replicas_slider(design, part, setting),
            name => setting_control(format!("set {name}"), setting, value),
        })
        .collect();

    let mut more = main.split_off(main.len().min(if part.kind.is_server() { 5 } else { 4 }));
    more.push(Control::Name { key: "rename".into(), label: tr!("Name"), value: part.name.clone() });
    if part.kind.is_server() && design.calls_from(index).next().is_none() {
        let capacity = part.threads() * 1_000_000 / part.values.count("work");
        main.push(Control::Note(trn!(
            capacity,
            "It can serve about {capacity} requests a second, and usually gets {rate:.0}.",
            "It can serve about {capacity} requests a second, and usually gets {rate:.0}.",
            rate = design.baseline_rate(index)
        )));
    }

    let calls = design
        .calls_to(index)
        .chain(design.calls_from(index))
        .map(|call| call_link(design, call))
        .collect();

    let label = |name: &str| match part.kind {
        DesignPartKind::Service => tr!("Connect to {name}"),
        _ => tr!("Redirect to {name}"),
    };
    let connections = structure::connectable_targets(design, index)
        .map(|to| button(format!("connect {}", to.name), label(&to.name)));
    let has_goal = design.goals.iter().any(|goal| goal.part == index);
    let may_have_goal = matches!(part.kind, DesignPartKind::Users | DesignPartKind::Queue)
        && !has_goal
        && design.goals.len() < GOALS_MAX;

    let header_buttons = may_have_goal
        .then(|| button("add-goal", tr!("Add a goal")))
        .into_iter()
        .chain([button("remove", tr!("Remove"))])
        .collect();

    // The buttons come first, because the sliders alone fill the panel.
    let sections = vec![
        fault_section(part, node),
        Section::new("", connections.collect()),
        Section::new("", main),
        Section { is_collapsed: true, ..Section::new(tr!("More settings"), more) },
        Section::new(tr!("Calls"), calls),
    ];

    Form {
        eyebrow: selection_title(part.kind).into(),
        title: part.name.clone(),
        line: Some(part.line),
        header_buttons,
        sections,
        ..Form::default()
    }
}

fn fault_section(part: &Part, node: faultline_sim::NodeId) -> Section {
    let faults: &[(&str, &str)] = match part.kind {
        DesignPartKind::Service | DesignPartKind::Database => &[
            (tr!("200 ms slower"), "slow 200ms"),
            (tr!("Fail half"), "failing 50%"),
            (tr!("Refuse all"), "refusing"),
        ],
        DesignPartKind::Cache => &[(tr!("a cache" => "Flush"), "flush")],
        DesignPartKind::Users => &[(tr!("Double the load"), "surge 200%")],
        DesignPartKind::Balancer | DesignPartKind::Queue => &[],
    };

    let action = |label: &str, input| Control::Action(SuggestedAction::new(label, vec![input]));
    let mut controls = Vec::new();
    if part.kind != DesignPartKind::Users {
        controls.push(action(tr!("Kill"), Input::Crash(node)));
        controls.push(action(tr!("a node" => "Restart"), Input::Restart(node)));
    }

    controls.extend(
        faults.iter().map(|(label, words)| action(label, Input::Fault(node, words.to_string()))),
    );
    if part.kind.is_server() || part.kind == DesignPartKind::Users {
        let label = if part.kind.is_server() {
            tr!("End slowness and errors")
        } else {
            tr!("End the surge")
        };
        controls.push(action(label, Input::Command(node, "mend".into())));
    }

    Section::new(tr!("Faults of {node}"), controls)
}
