//! The `postMessage` protocol between an embedded page and its host.
//!
//! Every message is an object `{ns: "faultline", v: 1, id, type, …}`. The host sends [`FrameRequest`]s, and the page replies
//! with a [`Notice`] that has the same `id`. The page sends [`Public`] messages unprompted. A request that is malformed
//! or arrives before `hello` gets an `error` reply with the cause, and has no other effect. An `xapi` statement has a
//! verb, an object and a result. The host must add the actor, and the page sends statements only to the host.
//!
//! The manual's page `docs/frames.md` (`faultline::docs::frames`) has an example of every message.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use faultline_sim::{StepIndex, Time};

/// The `ns` field, which distinguishes these messages from others sent between windows.
pub const NAMESPACE: &str = "faultline";

/// The version of this protocol.
pub const VERSION: u64 = 1;

/// Maximum length of a message as JSON, in bytes.
pub const LENGTH_MAX: usize = 1 << 20;

/// A request from the host.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(tag = "type", rename_all = "camelCase")]
pub enum FrameRequest {
    /// The handshake. From then on, the page accepts requests from the sender's origin.
    Hello,
    /// Starts playback.
    Play,
    /// Pauses playback.
    Pause,
    /// Steps forward by one event.
    Step,
    /// Steps back by one event.
    Back,
    /// Seeks to a time or to a position.
    Seek {
        /// The simulated time, in milliseconds.
        #[serde(default)]
        t: Option<f64>,
        /// The position, as a number of steps from the start.
        #[serde(default)]
        step: Option<StepIndex>,
    },
    /// Restarts the run without the learner's actions.
    Reset,
    /// Performs an action.
    Inject {
        /// The action in script syntax: `crash leader`.
        act: String,
    },
    /// Requests the current state as a [`Notice::State`].
    GetState,
    /// Restores a saved state.
    SetState {
        /// A state returned by `getState`.
        state: String,
    },
    /// Requests the current grade as a [`Notice::Grade`].
    GetGrade,
    /// Subscribes to optional notices.
    Subscribe {
        /// The topics to receive: `event`, `stage`, `check`, `xapi` or `key`.
        to: Vec<Topic>,
    },
    /// Changes the colour theme.
    SetTheme {
        /// A value of the URL option `theme`, such as `dark`.
        theme: String,
    },
    /// Sets the page's language.
    SetLang {
        /// A language tag. Only `en` is supported.
        lang: String,
    },
    /// Moves keyboard focus into the page.
    Focus,
}

/// A category of notices that the host receives only after subscribing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Topic {
    /// Steps of the run: [`Notice::Event`].
    Event,
    /// Changes of a fault's stage: [`Notice::Stage`].
    Stage,
    /// Grading: [`Notice::Check`], [`Notice::Uncheck`] and [`Notice::Completed`].
    Check,
    /// Learning records: [`Notice::Xapi`].
    Xapi,
    /// Key presses: [`Notice::Key`].
    Key,
}

/// A request together with its id.
#[derive(Clone, Debug, PartialEq)]
pub struct HostRequest {
    /// The id to echo in the reply. Empty if the host sent none.
    pub id: String,
    /// The requested operation.
    pub request: FrameRequest,
}

/// The reason why a message could not be parsed.
#[derive(Clone, Debug, PartialEq)]
pub enum RequestError {
    /// The message belongs to some other program, and is silently ignored.
    NotOurs,
    /// The message has Faultline's namespace but is invalid.
    Malformed {
        /// The id to echo in the error reply.
        id: String,
        /// Description of the problem and of the expected form.
        why: String,
    },
}

impl std::fmt::Display for RequestError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            RequestError::NotOurs => f.write_str("the message is not addressed to Faultline"),
            RequestError::Malformed { why, .. } => f.write_str(why),
        }
    }
}

impl std::error::Error for RequestError {}

impl HostRequest {
    /// Parses a message from JSON.
    pub fn read(text: &str) -> Result<HostRequest, RequestError> {
        if text.len() > LENGTH_MAX {
            return Err(RequestError::NotOurs);
        }
        let Ok(Value::Object(mut fields)) = serde_json::from_str::<Value>(text) else {
            return Err(RequestError::NotOurs);
        };
        if fields.remove("ns").as_ref().and_then(Value::as_str) != Some(NAMESPACE) {
            return Err(RequestError::NotOurs);
        }

        let id = match fields.remove("id") {
            Some(Value::String(id)) if id.len() <= 64 => id,
            Some(Value::Number(id)) => id.to_string(),
            None | Some(Value::Null) => String::new(),
            Some(_) => {
                let why = "`id` must be a string of at most 64 characters, or a number".to_string();
                return Err(RequestError::Malformed { id: String::new(), why });
            }
        };

        match fields.remove("v").as_ref().and_then(Value::as_u64) {
            Some(VERSION) => {}
            _ => {
                let why = format!("`v` must be the protocol version, {VERSION}");
                return Err(RequestError::Malformed { id, why });
            }
        }

        match serde_json::from_value(Value::Object(fields)) {
            Ok(request) => Ok(HostRequest { id, request }),
            Err(error) => Err(RequestError::Malformed { id, why: error.to_string() }),
        }
    }
}

/// A message that the page sends to any host, without a handshake. It contains no learner data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "type", rename_all = "camelCase")]
pub enum Public {
    /// The page has loaded.
    Ready {
        /// The version of Faultline.
        version: &'static str,
        /// The id of the lab on display.
        lab: &'static str,
    },
    /// The page's preferred height.
    Height {
        /// The height in CSS pixels.
        px: u32,
    },
}

impl Public {
    /// Serializes the message as JSON. `id` is the frame's name.
    pub fn write(self, id: &str) -> String {
        write_message(Some(id), self)
    }
}

/// The message that tells a course package how far the learner is.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "type", rename = "progress")]
pub struct Progress {
    /// The saved state of the lesson.
    pub state: String,
    /// The score of that state, once it has been computed.
    pub score: Option<ProgressScore>,
}

/// The score in a [`Progress`] message.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ProgressScore {
    /// The points earned.
    pub points: u64,
    /// The points possible.
    pub of: u64,
    /// Whether the learner has reached the end.
    pub finished: bool,
    /// Whether a goal was missed.
    pub missed: bool,
    /// Whether the outage was solved, if the lesson is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub solved: Option<bool>,
}

impl Progress {
    /// Serializes the message as JSON.
    pub fn write(&self) -> String {
        write_message(None, self)
    }
}

fn write_message(id: Option<&str>, message: impl Serialize) -> String {
    #[derive(Serialize)]
    struct Envelope<'a, T> {
        ns: &'a str,
        v: u64,
        #[serde(skip_serializing_if = "Option::is_none")]
        id: Option<&'a str>,
        #[serde(flatten)]
        message: T,
    }

    let envelope = Envelope { ns: NAMESPACE, v: VERSION, id, message };
    serde_json::to_string(&envelope).expect("a message is plain data")
}

/// A message that the page sends to the host after the `hello` handshake.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "type", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum Notice {
    /// The request succeeded.
    Done,
    /// The run advanced by one step.
    Event {
        /// The index of the step.
        index: StepIndex,
        /// The simulated time of the step.
        #[serde(rename = "timeUs")]
        time: Time,
        /// A sentence that describes the step.
        text: String,
    },
    /// A fault reached a new stage.
    Stage {
        /// The fault's id, or empty if the change belongs to no fault.
        fault: String,
        /// The name of the stage, such as `detected`.
        stage: String,
        /// The simulated time at which the stage was reached.
        #[serde(rename = "timeUs")]
        time: Time,
    },
    /// The reply to `getState`.
    State {
        /// The saved state, which `setState` accepts.
        state: String,
    },
    /// The reply to `getGrade`.
    Grade(Grade),
    /// One of the script's expectations was checked.
    Check {
        /// The expectation's line number in the script. Line 1 is the setup.
        line: u64,
        /// Whether the expectation was met.
        pass: bool,
        /// The grade including this expectation.
        #[serde(flatten)]
        grade: Grade,
    },
    /// The learner rewound the run to a point before an expectation was checked, so that expectation is pending again.
    Uncheck {
        /// The expectation's line number in the script.
        line: u64,
        /// The grade without this expectation.
        #[serde(flatten)]
        grade: Grade,
    },
    /// The script has ended. Sent again if the learner goes back and finishes with a different grade.
    Completed(Grade),
    /// A statement for a learning record store.
    Xapi {
        /// The xAPI statement, without its actor.
        statement: Value,
    },
    /// The learner pressed a key that is forwarded to the host.
    Key {
        /// The name of the key, as in `KeyboardEvent.key`.
        key: String,
    },
    /// The learner pressed Escape to leave the page. The host should take the focus.
    FocusExit,
    /// The request failed.
    Error {
        /// The cause of the failure.
        why: String,
    },
}

impl Notice {
    /// Returns the topic that the host must subscribe to for this notice, or `None` if the notice is always sent.
    pub fn topic(&self) -> Option<Topic> {
        match self {
            Notice::Event { .. } => Some(Topic::Event),
            Notice::Stage { .. } => Some(Topic::Stage),
            Notice::Check { .. } | Notice::Uncheck { .. } | Notice::Completed(_) => {
                Some(Topic::Check)
            }
            Notice::Xapi { .. } => Some(Topic::Xapi),
            Notice::Key { .. } => Some(Topic::Key),
            Notice::Done
            | Notice::State { .. }
            | Notice::Grade(_)
            | Notice::FocusExit
            | Notice::Error { .. } => None,
        }
    }

    /// Serializes the message as JSON. `id` is the request's id, or the frame's name for an unprompted notice.
    pub fn write(&self, id: &str) -> String {
        let mut message = serde_json::to_value(self).expect("a notice is plain data");
        message["ns"] = NAMESPACE.into();
        message["v"] = VERSION.into();
        message["id"] = id.into();
        message.to_string()
    }
}

/// The grade of an exercise that is shared as a link: how many of the script's expectations were met.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Grade {
    /// Number of expectations met.
    pub met: u64,
    /// Total number of expectations.
    pub of: u64,
}

impl Grade {
    /// Returns the grade as a percentage, rounded down. It is 0 if there are no expectations.
    pub fn percent(self) -> u64 {
        (self.met.min(self.of) * 100).checked_div(self.of).unwrap_or(0)
    }
}

/// The verb of an xAPI statement (<http://adlnet.gov/expapi/verbs>).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    /// The activity started.
    Initialized,
    /// The learner performed an action.
    Interacted,
    /// The learner finished with every expectation met.
    Passed,
    /// The learner finished with at least one expectation unmet.
    Failed,
    /// The learner reached the end of the activity.
    Completed,
}

impl Verb {
    /// Returns the verb's name, which is also the last segment of its IRI.
    pub fn word(self) -> &'static str {
        match self {
            Verb::Initialized => "initialized",
            Verb::Interacted => "interacted",
            Verb::Passed => "passed",
            Verb::Failed => "failed",
            Verb::Completed => "completed",
        }
    }
}

/// Builds an Experience API statement (xAPI 1.0.3 §2.4), without an actor.
pub fn statement(verb: Verb, object: &str, name: &str, grade: Option<Grade>) -> Value {
    let word = verb.word();
    let mut statement = json!({
        "verb": {
            "id": format!("http://adlnet.gov/expapi/verbs/{word}"),
            "display": { "en": word },
        },
        "object": { "id": object, "definition": { "name": { "en": name } } },
    });

    if let Some(grade) = grade {
        statement["result"] = json!({
            "score": { "raw": grade.met, "min": 0, "max": grade.of },
            "success": grade.of > 0 && grade.met == grade.of,
        });
        if grade.of > 0 {
            let scaled = grade.met as f64 / grade.of as f64;
            statement["result"]["score"]["scaled"] = json!(scaled);
        }
    }
    statement
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_request(body: &str) -> Result<FrameRequest, String> {
        let text = format!(r#"{{"ns":"faultline","v":1,"id":"7",{body}}}"#);
        match HostRequest::read(&text) {
            Ok(parsed) => {
                assert_eq!(parsed.id, "7");
                Ok(parsed.request)
            }
            Err(RequestError::Malformed { id, why }) => {
                assert_eq!(id, "7");
                Err(why)
            }
            Err(RequestError::NotOurs) => panic!("{text}"),
        }
    }

    #[test]
    fn requests_are_parsed_from_json() {
        for (body, request) in [
            (r#""type":"hello""#, FrameRequest::Hello),
            (r#""type":"seek","t":1250"#, FrameRequest::Seek { t: Some(1250.0), step: None }),
            (r#""type":"seek","step":54"#, FrameRequest::Seek { t: None, step: Some(54) }),
            (
                r#""type":"inject","act":"crash n1""#,
                FrameRequest::Inject { act: "crash n1".into() },
            ),
            (r#""type":"getState""#, FrameRequest::GetState),
            (r#""type":"setState","state":"x""#, FrameRequest::SetState { state: "x".into() }),
            (
                r#""type":"subscribe","to":["event","stage"]"#,
                FrameRequest::Subscribe { to: vec![Topic::Event, Topic::Stage] },
            ),
        ] {
            assert_eq!(parse_request(body), Ok(request), "{body}");
        }
    }

    #[test]
    fn malformed_request_gives_a_descriptive_parse_error() {
        for (body, expected) in [
            (r#""type":"explode""#, "unknown variant `explode`, expected one of `hello`"),
            (r#""type":"inject""#, "missing field `act`"),
            (r#""type":"seek","t":"soon""#, "invalid type"),
            (r#""kind":"play""#, "missing field `type`"),
            (r#""type":"subscribe","to":["all"]"#, "unknown variant `all`"),
        ] {
            let why = parse_request(body).expect_err(body);
            assert!(why.contains(expected), "{body}: {why}");
        }

        let old = r#"{"ns":"faultline","v":2,"id":"7","type":"hello"}"#;
        assert!(matches!(HostRequest::read(old), Err(RequestError::Malformed { .. })));
        let deep = r#"{"ns":"faultline","v":1,"id":{"a":1},"type":"hello"}"#;
        assert!(matches!(HostRequest::read(deep), Err(RequestError::Malformed { .. })));
    }

    #[test]
    fn messages_outside_the_namespace_are_ignored() {
        for text in ["", "1", "null", "{}", "[]", r#"{"ns":"other","type":"play"}"#, "{\"ns\":1}"] {
            assert_eq!(HostRequest::read(text), Err(RequestError::NotOurs), "{text}");
        }
    }

    #[test]
    fn a_notice_includes_namespace_version_and_id() {
        let notice = Notice::Grade(Grade { met: 2, of: 3 });
        let message: Value = serde_json::from_str(&notice.write("9")).unwrap();
        let expected = json!({
            "ns": "faultline", "v": 1, "id": "9", "type": "grade", "met": 2, "of": 3
        });
        assert_eq!(message, expected);
    }

    #[test]
    fn public_messages_escape_the_frame_id() {
        let ready = Public::Ready { version: "0.1.0", lab: "raft" }.write("the \"first\"\n");
        let expected = json!({
            "ns": "faultline", "v": 1, "id": "the \"first\"\n", "type": "ready",
            "version": "0.1.0", "lab": "raft"
        });
        assert_eq!(serde_json::from_str::<Value>(&ready).unwrap(), expected);
    }

    #[test]
    fn a_grade_is_the_percentage_of_expectations_met() {
        assert_eq!(Grade { met: 2, of: 3 }.percent(), 66);
        assert_eq!(Grade { met: 0, of: 0 }.percent(), 0);
    }

    #[test]
    fn xapi_statement_has_a_verb_and_result_but_no_actor() {
        let statement_json =
            statement(Verb::Passed, "https://x/#/lab/raft", "Raft", Some(Grade { met: 3, of: 3 }));
        assert_eq!(statement_json["verb"]["id"], "http://adlnet.gov/expapi/verbs/passed");
        assert_eq!(statement_json["result"]["success"], true);
        assert_eq!(statement_json["result"]["score"]["scaled"], 1.0);
        assert!(statement_json.get("actor").is_none());
    }
}
