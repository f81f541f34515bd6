//! A mock cmi5 course over plain HTTP. It serves a package's files, issues tokens, stores statements and documents, and
//! enforces the cmi5 rules that a player can check.

use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard};
use std::thread;
use url::Url;

/// File contents by name.
pub type FilesByName = BTreeMap<String, Vec<u8>>;

const CMI5_CONTEXT_IRI: &str = "https://w3id.org/xapi/cmi5/context/";
const ACTIVITY_ID: &str = "https://lms.example.org/activities/7";
const REGISTRATION_ID: &str = "5b0a38ba-1b5e-4a5c-8d8f-7c6e8f2b7c11";
const AUTH_TOKEN: &str = "dG9rZW4=";

/// A mock learning management system (LMS). Its HTTP server runs until the process exits.
pub struct MockLms {
    pub url: String,
    records: Arc<Mutex<LmsRecords>>,
}

/// A way in which the record store fails to handle some requests.
#[derive(Clone, Copy, PartialEq)]
pub enum StoreFault {
    /// Requests with this method get this status, and have no effect.
    Refuses(&'static str, u16),
    /// Statements are stored, but the response is an error.
    LosesResponse,
}

/// The course's records for one learner.
pub struct LmsRecords {
    files: FilesByName,
    /// The launch data (§10), such as the pass mark and the launch mode.
    pub launch_data: Value,
    /// Whether the record store is unavailable.
    pub is_down: bool,
    /// A fault of the record store, which lasts until the test removes it.
    pub fault: Option<StoreFault>,
    /// Number of requests to the record store.
    pub request_count: usize,
    /// The rejected requests, each with the rule that it broke.
    pub rejections: Vec<String>,
    /// The statements of each visit.
    pub visits: Vec<Vec<Value>>,
    pub documents: BTreeMap<String, Value>,
    is_token_issued: bool,
}

fn learner_actor() -> Value {
    json!({ "objectType": "Agent", "account": { "homePage": "https://lms.example.org", "name": "42" } })
}

impl MockLms {
    pub fn start(files: FilesByName) -> MockLms {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a free port can be opened");
        let url = format!("http://{}/", listener.local_addr().expect("it has an address"));
        let records = Arc::new(Mutex::new(LmsRecords {
            files,
            launch_data: json!({ "launchMode": "Normal", "moveOn": "Passed", "masteryScore": 1.0 }),
            is_down: false,
            fault: None,
            request_count: 0,
            rejections: Vec::new(),
            visits: Vec::new(),
            documents: BTreeMap::new(),
            is_token_issued: false,
        }));

        let known = records.clone();
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let known = known.clone();
                // Ignore errors from a browser that closes its connection early.
                thread::spawn(move || handle_connection(&stream, &known));
            }
        });
        MockLms { url, records }
    }

    pub fn records(&self) -> MutexGuard<'_, LmsRecords> {
        self.records.lock().expect("the lock is not poisoned")
    }

    /// Starts a visit and returns its cmi5 launch URL (§8.1).
    pub fn start_visit(&self) -> String {
        let mut records = self.records();
        records.is_token_issued = false;
        records.visits.push(Vec::new());

        let mut url = Url::parse(&self.url).and_then(|url| url.join("index.html")).expect("a URL");
        url.query_pairs_mut()
            .append_pair("endpoint", &format!("{}xapi", self.url))
            .append_pair("fetch", &format!("{}token", self.url))
            .append_pair("actor", &learner_actor().to_string())
            .append_pair("registration", REGISTRATION_ID)
            .append_pair("activityId", ACTIVITY_ID);
        url.into()
    }

    /// Returns the verbs of the last visit, in order.
    pub fn last_visit_verbs(&self) -> Vec<String> {
        self.records().visits.last().into_iter().flatten().map(verb_name).collect()
    }
}

/// Returns a statement's short verb: `passed` for `http://adlnet.gov/expapi/verbs/passed`.
fn verb_name(statement: &Value) -> String {
    let id = statement["verb"]["id"].as_str().unwrap_or_default();
    id.rsplit('/').next().unwrap_or_default().to_owned()
}

impl LmsRecords {
    /// Returns the context that every statement of a visit must include (§10.2.1).
    fn context_template(&self) -> Value {
        json!({
            "contextActivities": { "grouping": [{ "id": "urn:faultline:bully" }] },
            "extensions": { (format!("{CMI5_CONTEXT_IRI}extensions/sessionid")): format!("s-{}", self.visits.len()) },
        })
    }

    /// Handles a request, and returns the response's status and body.
    fn respond(&mut self, method: &str, url: &Url, auth: &str, body: Value) -> (u16, Vec<u8>) {
        let path = url.path().trim_start_matches('/');
        let json = |status, value: Value| (status, value.to_string().into_bytes());
        if let Some(file) = self.files.get(path) {
            return (200, file.clone());
        }
        if path == "token" && method == "POST" {
            return if std::mem::replace(&mut self.is_token_issued, true) {
                json(200, json!({ "error-code": "1", "error-text": "Already in Use" }))
            } else {
                json(200, json!({ "auth-token": AUTH_TOKEN }))
            };
        }

        let Some(resource) = path.strip_prefix("xapi/") else { return (404, Vec::new()) };
        self.request_count += 1;
        if self.is_down {
            return (503, Vec::new());
        }
        if let Some(StoreFault::Refuses(refused, status)) = self.fault
            && refused == method
        {
            return (status, Vec::new());
        }

        let broken =
            if auth == format!("Basic {AUTH_TOKEN}") { None } else { Some("8.2.2: the token") };
        let query: BTreeMap<String, String> = url.query_pairs().into_owned().collect();
        let asked = |name: &str| query.get(name).map(String::as_str).unwrap_or_default();
        let is_agent =
            serde_json::from_str::<Value>(asked("agent")).is_ok_and(|it| it == learner_actor());
        match (method, resource) {
            _ if broken.is_some() => self.reject(broken.unwrap_or_default()),
            ("GET", "activities/state" | "agents/profile") if !is_agent => {
                self.reject("8.1.3: the actor")
            }
            ("GET", "activities/state") if asked("stateId") == "LMS.LaunchData" => {
                let mut launch = self.launch_data.clone();
                launch["contextTemplate"] = self.context_template();
                json(200, launch)
            }
            ("GET", "activities/state") => match self.documents.get(asked("stateId")) {
                Some(document) => json(200, document.clone()),
                None => (404, Vec::new()),
            },
            ("PUT", "activities/state") if asked("registration") == REGISTRATION_ID => {
                self.documents.insert(asked("stateId").to_owned(), body);
                (204, Vec::new())
            }
            ("GET", "agents/profile") => json(200, json!(self.documents.get(asked("profileId")))),
            ("GET", "statements") => {
                match self.visits.iter().flatten().find(|it| it["id"] == asked("statementId")) {
                    Some(statement) => json(200, statement.clone()),
                    None => (404, Vec::new()),
                }
            }
            ("POST", "statements") => {
                let statements = match body {
                    Value::Array(statements) => statements,
                    statement => vec![statement],
                };

                // A cmi5 player validates a statement against the stored statements, not against others in the same
                // request.
                let is_initialized = self.visits.last().is_some_and(|visit| !visit.is_empty());
                for statement in statements {
                    if let Err(rule) = self.validate_statement(&statement, is_initialized) {
                        return self.reject(&format!("{rule}: {statement}"));
                    }
                    self.visits.last_mut().expect("a visit was begun").push(statement);
                }

                json(
                    if self.fault == Some(StoreFault::LosesResponse) { 504 } else { 200 },
                    json!([]),
                )
            }
            _ => self.reject(&format!("{method} {url}")),
        }
    }

    fn reject(&mut self, why: &str) -> (u16, Vec<u8>) {
        self.rejections.push(why.to_owned());
        (403, Vec::new())
    }

    /// Validates a statement. The error names the rule that the statement breaks.
    fn validate_statement(
        &self,
        statement: &Value,
        is_initialized: bool,
    ) -> Result<(), &'static str> {
        let holds = |holds: bool, rule: &'static str| if holds { Ok(()) } else { Err(rule) };
        let verb_now = verb_name(statement);
        let verb_now = verb_now.as_str();
        let visit: Vec<String> = self.visits.last().into_iter().flatten().map(verb_name).collect();
        let ever: Vec<String> = self.visits.iter().flatten().map(verb_name).collect();
        let had = |list: &[String], verb: &str| list.iter().any(|one| one == verb);
        let judged = ["passed", "failed"].contains(&verb_now);
        let moves_on = judged || verb_now == "completed";

        let id = statement["id"].as_str().unwrap_or_default();
        let parts: Vec<usize> = id.split('-').map(str::len).collect();
        holds(parts == [8, 4, 4, 4, 12] && &id[14..15] == "4", "9.1: a UUID")?;
        let all = || self.visits.iter().flatten();
        holds(all().all(|other| other["id"] != statement["id"]), "9.1: an id of its own")?;
        holds(statement["actor"] == learner_actor(), "9.2: the actor")?;
        holds(statement["object"]["id"] == ACTIVITY_ID, "9.4: the object")?;
        holds(
            statement["timestamp"].as_str().is_some_and(|it| it.ends_with('Z')),
            "9.7: the time",
        )?;

        holds(is_initialized == (verb_now != "initialized"), "9.3: initialized comes first")?;
        holds(!had(&visit, "terminated"), "9.3: terminated comes last")?;
        holds(!had(&visit, verb_now), "9.3: once in a visit")?;
        holds(!judged || !(had(&visit, "passed") || had(&visit, "failed")), "9.3: one verdict")?;
        let once = ["completed", "passed"].contains(&verb_now);
        holds(!once || !had(&ever, verb_now), "9.3: once in a registration")?;
        holds(verb_now != "failed" || !had(&ever, "passed"), "9.3: passed before")?;
        holds(
            !moves_on || self.launch_data["launchMode"] == "Normal",
            "10.2.2: the visit does not count",
        )?;

        let context = &statement["context"];
        holds(context["registration"] == REGISTRATION_ID, "9.6.1: the registration")?;
        let template = self.context_template();
        let session = format!("{CMI5_CONTEXT_IRI}extensions/sessionid");
        let kept = context["extensions"][&session] == template["extensions"][&session]
            && context["contextActivities"]["grouping"]
                == template["contextActivities"]["grouping"];
        holds(kept, "10.2.1: the template")?;
        let categories: Vec<&str> = context["contextActivities"]["category"]
            .as_array()
            .into_iter()
            .flatten()
            .filter_map(|category| category["id"].as_str()?.rsplit('/').next())
            .collect();
        let expected: &[&str] = if moves_on { &["cmi5", "moveon"] } else { &["cmi5"] };
        holds(categories == expected, "9.6.2: the categories")?;

        let result = &statement["result"];
        let is = |value: Option<bool>| value.map_or(Value::Null, Value::Bool);
        let success = judged.then_some(verb_now == "passed");
        let completion = (verb_now == "completed").then_some(true);
        holds(result["success"] == is(success), "9.5.2: success")?;
        holds(result["completion"] == is(completion), "9.5.3: completion")?;
        let lasts = result["duration"].as_str().is_some_and(|it| it.starts_with("PT"));
        holds(lasts == (verb_now != "initialized"), "9.5.4: the duration")?;
        let mark = &self.launch_data["masteryScore"];
        if let (Some(scaled), Some(mark_value)) =
            (result["score"]["scaled"].as_f64(), mark.as_f64())
        {
            holds((scaled >= mark_value) == (verb_now == "passed"), "9.3.4: the pass mark")?;
            let told = &context["extensions"][format!("{CMI5_CONTEXT_IRI}extensions/masteryscore")];
            holds(told.as_f64() == Some(mark_value), "9.6.3.2: the pass mark is told")?;
        }
        holds(judged || result["score"].is_null(), "9.5.1: a score")
    }
}

fn handle_connection(mut stream: &TcpStream, records: &Mutex<LmsRecords>) -> std::io::Result<()> {
    let mut reader = BufReader::new(stream);
    let mut lines = reader.by_ref().lines();
    let first = lines.next().transpose()?.unwrap_or_default();
    let headers: Vec<_> = lines.map_while(Result::ok).take_while(|line| !line.is_empty()).collect();
    let header = |name: &str| {
        let of = |line: &String| {
            line.split_once(": ")
                .filter(|(own, _)| own.eq_ignore_ascii_case(name))
                .map(|(_, value)| value.to_owned())
        };
        headers.iter().find_map(of).unwrap_or_default()
    };

    let mut body = vec![0; header("Content-Length").parse().unwrap_or_default()];
    reader.read_exact(&mut body)?;
    let mut words = first.split(' ');
    let method = words.next().unwrap_or_default();
    let base = Url::parse("http://127.0.0.1/").expect("a URL");
    let url = base.join(words.next().unwrap_or_default()).unwrap_or(base);
    let body = serde_json::from_slice(&body).unwrap_or(Value::Null);
    let mut known = records.lock().expect("the lock is not poisoned");
    let (status, body) = known.respond(method, &url, &header("Authorization"), body);

    drop(known);
    let mime = match url.path() {
        path if path.ends_with(".js") => "text/javascript",
        path if path.starts_with("/xapi") || path == "/token" => "application/json",
        _ => "text/html; charset=utf-8",
    };

    let length = body.len();
    write!(
        stream,
        "HTTP/1.1 {status} -\r\nContent-Type: {mime}\r\nContent-Length: {length}\r\nConnection: close\r\n\r\n"
    )?;
    stream.write_all(&body)
}
