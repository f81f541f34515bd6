//! The connection between a run and the text around its frame: the values that the text shows, and the parts that it
//! highlights.

use faultline_kit::condition::Facts;
use faultline_kit::words::format_list;
use faultline_kit::{Lab, Param};
use faultline_play::Session;
use faultline_play::explain::names::labels;
use faultline_play::explain::names::words::format_metric;
use faultline_play::script::ActionWords;
use faultline_play::script::Term;
use faultline_play::share::embed::messages::{LENGTH_MAX, NAMESPACE, Notice, VERSION};
use faultline_sim::{Condition, Fact, NodeId, Reading, ReadingKind, Scene, tr};
use serde_json::{Map, Value, json};

use crate::lesson::Spotlight;

/// Maximum number of names in a `watch` or `spotlight` request.
pub const NAMES_MAX: usize = 64;

/// The values that the host watches, and the parts that it highlights.
#[derive(Debug, Default)]
pub struct Prose {
    watched: Vec<String>,
    highlighted: Vec<String>,
    reported: Map<String, Value>,
}

impl Prose {
    /// Handles a `watch` or `spotlight` request, and returns the reply as JSON. Returns `None` for any other message.
    pub fn answer(&mut self, message: &str) -> Option<String> {
        if message.len() > LENGTH_MAX {
            return None;
        }

        let request: Value = serde_json::from_str(message).ok()?;
        if request["ns"] != NAMESPACE || request["v"] != VERSION {
            return None;
        }

        let list = match request["type"].as_str()? {
            "watch" => &mut self.watched,
            "spotlight" => &mut self.highlighted,
            _ => return None,
        };

        let names = request["names"].as_array().filter(|names| names.len() <= NAMES_MAX);
        let names: Option<Vec<String>> =
            names.and_then(|all| all.iter().map(|it| it.as_str().map(str::to_string)).collect());
        let reply = match names {
            Some(names) => {
                *list = names;
                Notice::Done
            }
            None => Notice::Error {
                why: format!("`names` must be a list of at most {NAMES_MAX} strings"),
            },
        };

        self.reported.clear();
        Some(match &request["id"] {
            Value::Number(id) => reply.write(&id.to_string()),
            id => reply.write(id.as_str().unwrap_or_default()),
        })
    }

    /// Returns a `values` message as JSON, if a watched value has changed since the last call.
    pub fn report(&mut self, session: &Session, frame_id: &str) -> Option<String> {
        if self.watched.is_empty() {
            return None;
        }

        let scene = session.scene();
        let values = self.watched.iter().map(|it| (it.clone(), json!(value(session, &scene, it))));
        let values: Map<String, Value> = values.collect();
        if values == self.reported {
            return None;
        }

        let message = json!({ "ns": NAMESPACE, "v": VERSION, "id": frame_id, "type": "values", "values": values });
        self.reported = values;
        Some(message.to_string())
    }

    /// Returns the highlighted parts of the run's picture.
    pub fn spotlight(&self, session: &Session) -> Spotlight {
        Spotlight::new(&self.highlighted, session.run())
    }
}

/// Returns the parameter that an input field edits. The field names it as an action without a value: `set rate`.
pub(crate) fn param_of_field(lab: &Lab, action: &str) -> Option<&'static Param> {
    lab.param(ActionWords::parse(action)?.param_without_value()?)
}

/// Returns the text of `time`, a parameter, a reading or a node's field (`g1 breaker`), if it has a value now.
fn value(session: &Session, scene: &Scene, name: &str) -> Option<String> {
    let lab = session.lab();
    if name == "time" {
        return Some(format!("{}.{} s", scene.time.0 / 1_000_000, scene.time.0 / 100_000 % 10));
    }

    // An input field needs the value as `set` takes it.
    if let Some(param) = param_of_field(lab, name) {
        return Some(param.text(session.param(param.name)));
    }
    if let Some(param) = lab.param(name) {
        return Some(labels::setting_label(param, session.param(name)));
    }
    if let Some(Ok(term)) = Term::parse(name, lab) {
        let value = term.value(&Facts::new(session.run(), scene))?;
        return Some(in_words(lab, term.reading, value));
    }

    let (node, field) = name.split_once(' ')?;
    let id = session.find(node).or_else(|| node.parse().ok())?;
    let node = scene.nodes.iter().find(|node| id.covers(node.id))?;

    // The view of a crashed node is its last state before the crash.
    if node.condition == Condition::Down {
        return Some(node.condition.word().to_string());
    }
    node.view.fields.iter().find(|it| it.name == field).map(|it| it.value.to_string())
}

fn in_words(lab: &Lab, reading: &Reading, value: Fact) -> String {
    match value {
        Fact::Flag(true) => tr!("yes").into(),
        Fact::Flag(false) => tr!("no").into(),
        Fact::Text(text) => lab.with_node_names(&text),
        Fact::Nodes(nodes) if nodes.is_empty() => tr!("nobody").into(),
        Fact::Nodes(nodes) => {
            format_list(&nodes.iter().map(|it| lab.node_name(*it)).collect::<Vec<_>>())
        }
        Fact::Number(_) | Fact::Span(_) => match reading.metric(&value) {
            Some(metric) => format_metric(&labels::metrics(lab, &[metric])[0]),
            None => value.number().unwrap_or_default().to_string(),
        },
    }
}

/// Checks that `name` has a value in one of the scenes.
pub(crate) fn check_value(lab: &Lab, scenes: &[Scene], name: &str) -> Result<(), String> {
    let is_role = |word: &str| lab.all_selectors().any(|selector| selector.name == word);
    let is_measured = |reading: &Reading| {
        let is_own_metric = reading.kind == ReadingKind::Metric && lab.readings.contains(reading);
        !is_own_metric || scenes.iter().flat_map(|it| &it.metrics).any(|it| it.name == reading.name)
    };
    let is_reading = Term::parse(name, lab).transpose()?.is_some_and(|it| is_measured(it.reading));
    if name == "time" || lab.param(name).is_some() || is_reading {
        return Ok(());
    }

    let (owner, field) = name.split_once(' ').unwrap_or((name, ""));
    let id = owner.parse::<NodeId>().ok().or_else(|| NodeId::named(owner));
    let nodes = scenes.iter().flat_map(|scene| &scene.nodes);
    let nodes = nodes.filter(|node| is_role(owner) || id.is_some_and(|id| id.covers(node.id)));
    let mut fields: Vec<&str> = nodes.flat_map(|it| &it.view.fields).map(|it| it.name).collect();
    fields.sort_unstable();
    fields.dedup();

    if fields.contains(&field) {
        return Ok(());
    }

    Err(if fields.is_empty() {
        format!(
            "there is no value `{name}`; use `time`, a parameter, a role, a node and its field, or one of the metrics {}",
            scenes.last().map(metric_names).unwrap_or_default()
        )
    } else {
        format!("`{owner}` has no field `{field}`; it has {}", fields.join(", "))
    })
}

/// Lists the names of a scene's metrics, for an error message.
pub(crate) fn metric_names(scene: &Scene) -> String {
    scene.metrics.iter().map(|metric| dashed(metric.name)).collect::<Vec<_>>().join(", ")
}

/// Splits a list whose items are separated by commas or spaces.
pub(crate) fn split_names(list: &str) -> Vec<String> {
    list.split([',', ' ']).filter(|name| !name.is_empty()).map(str::to_string).collect()
}

/// Joins a name's words with dashes, in lower case.
fn dashed(name: &str) -> String {
    let words = name.split(|it: char| !it.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-").to_ascii_lowercase()
}
