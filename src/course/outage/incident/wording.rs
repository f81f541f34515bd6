//! The sentences of generated incidents. An incident's file is always English, because it identifies the incident and is
//! graded. For display, each sentence is recognized by its template, so a downloaded file is translated too.

use std::fmt::Display;

use faultline_sim::language::{self, fill, in_english, join_sentences, pieces, translate};
use faultline_sim::msg;

/// The lines that all incidents share.
pub(super) const RUNBOOK: &str = include_str!("runbook.txt");
pub(super) const ERRORS_LOG: &str = "{} errors per second";
pub(super) const CHECKS_LOG: &str = "servers that pass their health checks: {}";
pub(super) const QUEUE_LOG: &str = "{} requests wait for a thread";

/// The placeholders that stand for several words. Any other stands for one name or number.
const PHRASES: [&str; 3] = ["design", "cause", "usual"];

/// Declares each template, and the list of them all.
macro_rules! templates {
    ($($name:ident = $text:expr;)*) => {
        $(pub(super) const $name: &str = $text;)*
        const TEMPLATES: &[&str] = &[$($name),*];
    };
}

templates! {
    DRAIN = msg!("Take {node} out of rotation");
    UNDRAIN = msg!("Put {node} back in rotation");
    RESTART = msg!("Restart {node}");
    MOVE = msg!("Move {node} to a new host");
    ROLL_BACK = msg!("Roll back {node}");
    ADD_THREADS = msg!("Add threads to {node}");
    STOP_RETRIES = msg!("Turn off the retries of {node}");
    HALVE_TIMEOUTS = msg!("Halve the timeouts of {node}");
    RESTORE_SETTINGS = msg!("Restore the settings of {node}");
    REROUTE = msg!("Reroute the traffic of {node}");
    ADMIT = msg!("Admit {percent} % of the users");
    SICK_HOST = msg!("The host of {node} became faulty, and added {slow_ms} ms to the work on each request. A restart or a rollback leaves a server on its host.");
    STUCK_PROCESS = msg!("The process of {node} got stuck. It still answered pings, but its threads never finished their work.");
    SURGE = msg!("The requests from {node} rose to {percent} % of their usual rate, and stayed there. No server was faulty.");
    EMPTIED_CACHE = msg!("A cleanup job emptied {cache} once. The cache worked correctly, but its misses overloaded {node}, which did not catch up by itself.");
    BRIEF_BACKUP = msg!("A backup slowed {node} down for {minutes} minutes.");
    BRIEF_SURGE = msg!("The requests from {node} rose to {percent} % of their usual rate for {minutes} minutes.");
    LOSSY_LINK = msg!("The network began to lose {percent} % of the calls from {caller} to {callee}. No server was faulty.");
    MISLED_CHECK = msg!("A change of settings gave the health checks of {node} a timeout of {ms} ms. No answer is that quick, so working servers were taken out of rotation.");
    SHORT_TIMEOUT = msg!("A change of settings made {caller} try each call to {callee} once, with a timeout of only {ms} ms.");
    EAGER_RETRIES = msg!("A change of settings made {caller} try each call to {callee} up to {attempts} times, with a timeout of {ms} ms and no backoff.");
    EARLIER_CHANGE = msg!("That change came before the incident, and kept it going.");
    FAILING_RELEASE = msg!("A release made {node} fail about {percent} % of its requests. A restart or a new host runs the same release.");
    SLOW_RELEASE = msg!("A release raised the mean work of {node} from {usual} to {work_ms} ms per request. A restart or a new host runs the same release.");
    RELEASE = msg!("Release {number} of {part} went out.");
    PARTIAL_RELEASE = msg!("Release {number} of {part} went to one server.");
    FULL_RELEASE = msg!("Release {number} of {part} went to all servers.");
    BACKUP_STARTED = msg!("A backup of {part} started.");
    BACKUP_FINISHED = msg!("The backup of {part} finished.");
    CERTIFICATE = msg!("The certificate of {part} was renewed.");
    CLEANUP = msg!("A cleanup job ran on {part}.");
    LOG_LEVEL = msg!("The log level of {part} was changed.");
    ACCESS_KEYS = msg!("The access keys of {part} were rotated.");
    SETTINGS = msg!("The settings of {part} were changed.");
    NO_LOSSY_LINK = msg!("The network lost no call to or from {part}.");
    NO_SLOW_BACKUP = msg!("No backup slowed {part} down.");
    NO_RELEASE = msg!("No release changed how {part} works.");
    NO_SICK_HOST = msg!("No host of {part} was faulty.");
    NO_STUCK_PROCESS = msg!("No process of {part} was stuck.");
    NO_SURGE = msg!("New requests from {part} arrived at their usual rate.");
    ONLY_RETRIES = msg!("The retries of {part} kept the incident going, but did not start it.");
    ONLY_OVERLOAD = msg!("The overload of {part} kept the incident going, but did not start it.");
    BACKLOG = msg!("If nobody acts, requests pile up at {part}. A long queue makes new requests late too, and work for a caller that has timed out is wasted.");
    MORE_MISSES = msg!("A miss that fails does not refill {part}, so more misses follow.");
    MORE_LOAD = msg!("The retries of {part} turn failed calls into more load.");
    WHY_RESTART = msg!("Restarting {part} discards its queue of old requests.");
    WHY_ADD_THREADS = msg!("More threads let {part} work off its queue.");
    WHY_STOP_RETRIES = msg!("Without retries, {part} sends each call only once.");
    WHY_ADMIT_FEWER = msg!("Admitting fewer users for a while lets the queue drain.");
    HINT = msg!("Compare the charts of {part} before and after {time}, and read the changes.");
    ONSET = msg!("The incident began at {time}.");
    TITLE = msg!("{design}, level {level}, incident {number}");
    CHOICE = msg!("{part}: {cause}");
}

/// The question of every incident.
pub(crate) const QUESTION: &str = msg!("Which part started the incident?");

/// The question in the incident files of 0.4.0 and 0.5.0.
pub(crate) const RELEASED_QUESTION: &str =
    msg!("Which part started the incident, or kept it going?");

/// The texts that only the incident files of 2a7ccc9b contain.
const RELEASED: &[&str] = &[
    msg!(
        "A backup slowed {node} down for {minutes} minutes, and its queue grew. After the backup nothing was faulty, but {node} did not catch up by itself."
    ),
    msg!("That is the right kind of cause, but it was at {part}."),
    msg!("A lasting surge sent more requests than usual"),
    msg!("It stayed overloaded after a brief trigger had ended"),
    msg!("The trigger was not brief: it did not end by itself. Any overload was its consequence."),
    msg!(
        "Which part was the root cause? If a lasting fault or surge led to an overload, name the fault or the surge."
    ),
    msg!("It restarts on other hardware with the same release, and is down for half a minute."),
    msg!("It tries each of its calls only once, for the rest of the shift."),
    msg!("It waits half as long for each of its calls, for the rest of the shift."),
];

/// Fills a template for the file. `arguments` has a value for each placeholder, in order and with repetitions.
pub(super) fn english(template: &str, arguments: &[&dyn Display]) -> String {
    in_english(|| language::format(template, arguments))
}

/// Returns the displayed texts that all incidents share.
pub(crate) fn shared_texts() -> impl Iterator<Item = &'static str> {
    let texts = RUNBOOK.lines().filter_map(|line| match line.split_once(' ')? {
        ("show", _) => None,
        ("chart", chart) => chart.split(':').next(),
        (_, text) => Some(text),
    });
    texts.chain([ERRORS_LOG, QUEUE_LOG, CHECKS_LOG])
}

/// Translates a text of a built-in outage or of a generated incident. Any other text is returned as it is.
pub fn translate_text(text: &str) -> String {
    let translated = translate(text);
    if language::current().is_none() || translated != text {
        return translated.into();
    }

    let mut sentences = Vec::new();
    let mut rest = text;
    while !rest.is_empty() {
        let Some((sentence, after)) =
            TEMPLATES.iter().chain(RELEASED).find_map(|it| translate_start(it, rest))
        else {
            return text.into();
        };
        sentences.push(sentence);
        rest = after.trim_start();
    }

    join_sentences(&sentences)
}

/// If the text begins with a filled template, returns its translation and the rest of the text.
fn translate_start<'a>(template: &str, mut text: &'a str) -> Option<(String, &'a str)> {
    let mut values = Vec::new();
    let mut pieces = pieces(template).peekable();
    while let Some(piece) = pieces.next() {
        text = text.strip_prefix(piece.text)?;
        let (Some(name), Some(next)) = (piece.placeholder, pieces.peek()) else { break };

        let end = if next.text.is_empty() { text.len() } else { text.find(next.text)? };
        let (value, rest) = text.split_at(end);
        if PHRASES.contains(&name) {
            values.push((name, translate(value)))
        } else if value.contains(' ') {
            return None;
        } else {
            values.push((name, value))
        }
        text = rest;
    }

    let value = |name: &str| values.iter().find(|it| it.0 == name).map(|it| it.1.to_string());
    Some((fill(translate(template), &value), text))
}
