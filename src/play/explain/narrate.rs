//! Describes each step in one plain sentence, for the log, "Why?" and the screen-reader announcements.
//!
//! A sentence has three parts: the event, from the step's cause; the node's reaction, from the `say:` lines of the
//! rules that fired; and the notable state changes. A change of fault stage or an invariant violation follows as a
//! separate sentence.

use std::collections::BTreeMap;
use std::fmt;

use faultline_kit::words::format_list;
use faultline_kit::{Lab, Param, say_why};
use faultline_rulebook::keyed;
use faultline_sim::faults::{FaultStage, StageChange};
use faultline_sim::language::{self, join_sentences, translate};
use faultline_sim::view::Envelope;
use faultline_sim::{
    Cause, Change, Held, Input, Latency, LinkSettings, Loss, NodeId, Ppm, Span, Step, Value, msg,
    tr, trn,
};

use crate::explain::actions::setting_clause;
use crate::explain::headline::note_without_requests;
use crate::explain::names::labels::keyword_label;
use crate::explain::names::words::{describe_field, field_name, kind_name, timer_name};

/// Maximum number of words for a node's reaction. Further rules are omitted.
const REACTION_WORDS_MAX: usize = 10;

/// The rule that fires for each line that a learner's program prints.
pub const PRINT_RULE: &str = "print";

/// Describes the steps of one lab.
#[derive(Clone)]
pub struct Narrator {
    /// The `say:` text of each rule, by rule name.
    rule_texts: BTreeMap<&'static str, &'static str>,
    /// The lab's parameters, which provide the label and the unit of each setting.
    params: &'static [Param],
    /// The lab's [`labels`](Lab::labels), which have the words for its settings.
    labels: &'static [(&'static str, &'static str)],
}

// Not derived, because `Param` does not implement `Debug`.
impl fmt::Debug for Narrator {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Narrator").field("rule_texts", &self.rule_texts).finish_non_exhaustive()
    }
}

impl Narrator {
    /// Creates a narrator from the lab's rules.
    pub fn new(lab: &Lab) -> Narrator {
        let sayings = keyed::fields(lab.rules).filter(|field| field.key == "say");
        Narrator {
            rule_texts: sayings.map(|field| (field.section, field.value)).collect(),
            params: lab.params,
            labels: lab.labels,
        }
    }

    /// Describes a step.
    pub fn sentence(&self, step: &Step) -> String {
        let mut sentence = self.with_reaction(describe_cause(step, self), step);
        let facts = describe_changes(step, &sentence);
        if !facts.is_empty() {
            sentence = tr!("{event} ({changes})", event = sentence, changes = facts.join(", "));
        }

        let mut sentences = vec![tr!("{clause}.", clause = sentence)];
        if let Some(violation) = &step.violation {
            let invariant = keyword_label(violation.invariant);
            let why = &violation.why;
            sentences.push(tr!("This breaks {invariant}: {why}."));
        }

        // If the step violated an invariant, the sentence already describes the error. Add the stage change only if it
        // is a failure.
        let is_news =
            |it: &&StageChange| step.violation.is_none() || it.stage == FaultStage::Failure;
        if let Some(change) = most_important_stage_change(&step.faults).filter(is_news) {
            sentences.push(describe_stage_change(change));
        }
        capitalized_unless_name(&join_sentences(&sentences))
    }

    /// Describes only what the node did. If a rule has no text, describes the changes instead.
    pub(crate) fn brief(&self, step: &Step) -> String {
        let texts = self.narration_texts(step);
        let event = describe_cause(step, self);
        let clause = match (&step.cause, step.node) {
            (Cause::Input { .. }, _) => event,
            _ if texts.is_empty() => {
                return self.sentence(&Step { faults: Vec::new(), ..step.clone() });
            }
            (Cause::Timer(_), Some(node)) => tr!("{node} {actions}", actions = format_list(&texts)),
            _ => self.with_reaction(event, step),
        };

        capitalized_unless_name(&tr!("{clause}."))
    }

    /// Adds the node's reaction to the clause about an event.
    fn with_reaction(&self, event: String, step: &Step) -> String {
        let texts = self.narration_texts(step);
        let by_timer = matches!(
            step.cause,
            Cause::Timer(_) | Cause::Input { input: Input::FireTimer(..), .. }
        );

        if !texts.is_empty() {
            let actions = format_list(&texts);
            return match (by_timer, texts.len()) {
                // Translators: here and below, {actions} is what the node does, such as "grants its vote". It may be in English.
                (true, _) => tr!("{event}: it {actions}"),
                (false, 1) => tr!("{event} and {actions}"),
                (false, _) => tr!("{event}, {actions}"),
            };
        }

        match (describe_sent(step), &step.cause) {
            (Some((kind, nodes)), _) if by_timer => tr!("{event}: it sends {kind} to {nodes}"),
            (Some((kind, nodes)), _) => tr!("{event} and sends {kind} to {nodes}"),
            (None, Cause::Deliver(_)) if step.changes.is_empty() => tr!("{event}; nothing changes"),
            (None, _) => event,
        }
    }

    /// Returns the distinct `say:` texts of the rules that fired, up to [`REACTION_WORDS_MAX`] words.
    fn narration_texts(&self, step: &Step) -> Vec<String> {
        let mut texts: Vec<String> = Vec::new();
        let mut words = 0;
        let printed = step.fired.iter().filter(|firing| firing.rule == PRINT_RULE).count();
        let several = trn!(printed, "prints {printed} line", "prints {printed} lines");

        for firing in &step.fired {
            let Some(say) = self.rule_texts.get(firing.rule) else { continue };
            // Summarize several printed lines as a count, to keep the sentence short. The console shows the full
            // output.
            let say = if firing.rule == PRINT_RULE && printed > 1 { &several } else { *say };
            // The text after a colon gives a reason, and does not count towards the word limit.
            words += say.split(": ").next().unwrap_or(say).split(' ').count();

            let say = say_why(translate(say), &firing.because);
            if texts.contains(&say) {
                continue;
            }
            if words > REACTION_WORDS_MAX && !texts.is_empty() {
                break;
            }
            texts.push(say);
        }
        texts
    }
}

/// Describes the step's cause, without the node's reaction.
fn describe_cause(step: &Step, narrator: &Narrator) -> String {
    let node = || step.node.map_or_else(String::new, |node| node.to_string());
    match &step.cause {
        Cause::Start => tr!("{node} starts", node = node()),
        Cause::Deliver(Envelope { kind, from, to, .. }) => {
            tr!("{to} gets {kind} from {from}", kind = kind_name(kind))
        }
        Cause::Timer(timer) => {
            tr!("{node}'s {timer} timer fires", timer = timer_name(timer), node = node())
        }
        Cause::Input { input, message, .. } => {
            let lab = Lab { params: narrator.params, labels: narrator.labels, ..Lab::EMPTY };
            describe_input(&lab, input, message.as_ref())
        }
        Cause::Undelivered { message, why } => describe_loss(message, *why),
        Cause::Held(Held::Message(Envelope { kind, from, to, .. })) => {
            tr!("{kind} from {from} waits at {to}, which is paused", kind = kind_name(kind))
        }
        Cause::Held(Held::Timer(timer)) => {
            tr!(
                "{node}'s {timer} timer is due, but {node} is paused",
                timer = timer_name(timer),
                node = node()
            )
        }
    }
}

fn describe_loss(Envelope { kind, from, to, .. }: &Envelope, why: Loss) -> String {
    let kind = kind_name(kind);
    match why {
        Loss::Lost => tr!("{kind} from {from} to {to} is lost in transit"),
        Loss::Cut => tr!("{kind} from {from} to {to} is lost: the link is cut"),
        Loss::Dropped => tr!("{kind} from {from} to {to} was dropped and never arrives"),
        Loss::Corrupted => {
            tr!(
                "{kind} from {from} arrives damaged; {to} detects this with the checksum and drops it"
            )
        }
        Loss::Down => tr!("{kind} from {from} is lost: {to} is down"),
        Loss::Overflow => tr!("{kind} from {from} to {to} is lost: the network is full"),
    }
}

/// Describes an input. `message` is the message that the input targets, if that is known.
pub(super) fn describe_input(lab: &Lab, input: &Input, message: Option<&Envelope>) -> String {
    let message = match message {
        Some(Envelope { kind, from, to, .. }) => {
            tr!("{kind} from {from} to {to}", kind = kind_name(kind))
        }
        None => tr!("a message").into(),
    };

    match input {
        Input::Crash(node) => tr!("{node} crashes"),
        Input::Restart(node) => tr!("{node} restarts"),
        Input::Wipe(node) => tr!("{node} loses the data on its disk"),
        Input::Pause(node) => tr!("{node} is paused"),
        Input::Resume(node) => tr!("{node} resumes"),
        Input::Slow(node, Span::ZERO) => tr!("{node} runs at normal speed again"),
        Input::Slow(node, span) => tr!("{node} slows down: each event takes it {span}"),
        Input::SlowDisk(node, Span::ZERO) => tr!("the disk of {node} is fast again"),
        Input::SlowDisk(node, span) => {
            tr!("the disk of {node} slows down: each write takes {span}")
        }
        Input::Skew(node, 0) => tr!("the clock of {node} is accurate again"),
        Input::Skew(node, ppm @ 1..) => {
            tr!("the clock of {node} runs {share} too fast", share = Ppm(ppm.unsigned_abs()))
        }
        Input::Skew(node, ppm) => {
            tr!("the clock of {node} runs {share} too slow", share = Ppm(ppm.unsigned_abs()))
        }
        Input::Cut(from, to) => tr!("the link from {from} to {to} is cut"),
        Input::Heal(from, to) => tr!("the link from {from} to {to} is healed"),
        Input::HealAll => tr!("all links are healed").into(),
        Input::Partition(groups) => {
            let groups = groups.iter().map(|group| match &group[..] {
                [] => tr!("nobody").to_string(),
                group => format_list(group),
            });
            let groups = groups.reduce(|nodes, others| tr!("{nodes} separated from {others}"));
            tr!("the network is partitioned: {groups}", groups = groups.unwrap_or_default())
        }
        Input::Link(from, to, settings) => {
            // Translators: {behaviour} is a list such as "takes 5 ms and loses 20%", where the share is of the messages.
            tr!(
                "the link from {from} to {to} now {behaviour}",
                behaviour = describe_link_settings(settings)
            )
        }
        Input::Drop(_) => tr!("{message} is dropped"),
        Input::Duplicate(_) => tr!("{message} is duplicated"),
        Input::Delay(_, span) => tr!("{message} is delayed by {span}"),
        Input::Hurry(_) => tr!("{message} is delivered manually"),
        Input::Corrupt(_) => tr!("{message} is damaged"),
        Input::FireTimer(node, timer) => {
            tr!("{node}'s {timer} timer is fired manually", timer = timer_name(timer))
        }
        Input::Command(node, command) => tr!("{node} gets command `{command}`"),
        Input::Fault(node, fault) => tr!("{node} gets fault `{fault}`"),
        Input::Set(name, value) => match lab.param(name) {
            Some(param) => setting_clause(lab, param, *value),
            None => tr!("{name} is now {value}"),
        },
    }
}

pub(crate) fn describe_latency(latency: Latency) -> String {
    match latency {
        Latency::Uniform { min, max } if min < max => tr!("takes {min} to {max}"),
        Latency::Constant(span) | Latency::Uniform { min: span, .. } => tr!("takes {span}"),
        Latency::LogNormal { median, .. } => tr!("takes about {median}"),
        Latency::Pareto { min, .. } => tr!("takes {min} or longer"),
    }
}

/// Describes a link's settings: `takes 5 ms to 15 ms and loses 20%`.
pub(crate) fn describe_link_settings(settings: &LinkSettings) -> String {
    let shares = [
        (msg!("loses {share}"), settings.loss),
        (msg!("doubles {share}"), settings.duplication),
        (msg!("damages {share}"), settings.corruption),
    ];

    let does = shares.into_iter().filter(|(_, share)| *share != Ppm::NEVER);
    let does = does.map(|(template, share)| language::format(template, &[&share]));
    format_list(&[describe_latency(settings.latency)].into_iter().chain(does).collect::<Vec<_>>())
}

/// Describes the first kind of message that the step sent, and its recipients.
fn describe_sent(step: &Step) -> Option<(String, String)> {
    let originals = || step.sent.iter().filter(|sent| sent.copy_of.is_none());
    let kind = originals().next()?.message.kind;
    let of_kind = originals().filter(|sent| sent.message.kind == kind);
    let to: Vec<NodeId> = of_kind.map(|sent| sent.message.to).collect();
    Some((kind_name(kind), format_list(&to)))
}

/// Describes the step's notable changes, except those that the sentence `so_far` already mentions.
fn describe_changes(step: &Step, so_far: &str) -> Vec<String> {
    let is_mentioned =
        |word: &str| so_far.split(|c: char| !c.is_ascii_alphanumeric()).any(|known| known == word);
    let fact = |change: &Change| match (change.field, &change.new) {
        // The description of the input already covers these fields.
        ("condition" | "disk", _) => None,
        ("role", Value::Word(role)) => (!is_mentioned(role)).then(|| translate(role).to_string()),
        (_, Value::Node(node)) if Some(*node) == step.node => None,
        (field, Value::None) => Some(tr!("no {field}", field = field_name(field))),
        (field, new) => Some(describe_field(field, new)),
    };

    step.changes.iter().filter(|change| change.notable).filter_map(fact).collect()
}

/// Returns the most important stage change, since a sentence mentions only one stage change.
fn most_important_stage_change(changes: &[StageChange]) -> Option<&StageChange> {
    let weight = |change: &&StageChange| match change.stage {
        FaultStage::Failure => 8,
        // Recovery ranks above an error, because the note on a recovery also mentions anything that is still wrong.
        FaultStage::Recovered => 7,
        FaultStage::Error => 6,
        FaultStage::FalseAlarm => 5,
        FaultStage::Detected => 4,
        FaultStage::Masked => 3,
        FaultStage::Latent => 2,
        FaultStage::Activated => 1,
        FaultStage::Introduced => 0,
    };

    changes.iter().filter(|change| weight(change) > 0).max_by_key(weight)
}

fn describe_stage_change(change: &StageChange) -> String {
    let StageChange { fault, stage, note, service, .. } = change;
    let note = match fault {
        Some(fault) if *note == faultline_sim::Phrase::default() => fault.to_string(),
        _ => service.as_deref().and_then(note_without_requests).unwrap_or_else(|| note.to_string()),
    };
    tr!("{stage}: {note}.", stage = capitalized_unless_name(translate(stage.word())))
}

/// Capitalizes the first letter, unless the text begins with a symbol, or the name of a node, a message or a parameter.
pub fn capitalized_unless_name(text: &str) -> String {
    let is_name = |word: &str| word.contains(|c: char| c.is_ascii_digit() || c == '_');
    let first = text.split(' ').next().unwrap_or_default();
    let is_symbol = first.starts_with(|c: char| !c.is_ascii() && !('À'..='ɏ').contains(&c));
    if is_symbol || is_name(first) {
        text.to_string()
    } else {
        faultline_kit::words::capitalized(text)
    }
}

#[cfg(test)]
mod tests {
    use crate::testing::parse_ring_script;
    use crate::{Limits, watch_script};
    use faultline_sim::{Cause, Step};

    use super::Narrator;

    /// Plays a script and returns the sentences of the steps that `choose` accepts.
    fn narrate_script(text: &str, choose: impl Fn(&Step) -> bool) -> Vec<String> {
        let script = parse_ring_script(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
        let narrator = Narrator::new(script.setup.lab());
        let mut narrated = Vec::new();
        watch_script(&script, Limits::default(), &mut |step, _| {
            if choose(step) {
                narrated.push(narrator.sentence(step));
            }
        })
        .unwrap();
        narrated
    }

    #[test]
    fn every_action_is_narrated() {
        let text = "lab ring
300ms partition n1 n2 | n3
+0ms heal all
+0ms cut n1 n2
+0ms heal n1 n2
+0ms link n1 n2 loss=20%
+0ms slow n1 50ms
+0ms slow n1 0s
+0ms slow-disk n1 50ms
+0ms slow-disk n1 0s
+0ms skew n1 +500ppm
+0ms skew n1 -500ppm
+0ms skew n1 +0ppm
+0ms fire n1 greet
+0ms command n1 add 2
+0ms fault n1 forget
+0ms set greet_ms 90
+0ms pause n1
+0ms resume n1
+0ms crash n1
+0ms restart n1
when sent Hello n2 *: drop it
when sent Hello n2 *: duplicate it
when sent Hello n2 *: delay it 5ms
when sent Hello n2 *: hurry it
when sent Hello n2 *: corrupt it
+0ms stop
";

        let acts = narrate_script(text, |step| matches!(step.cause, Cause::Input { .. }));
        let expected = [
            "The network is partitioned: n1 and n2 separated from n3.",
            "All links are healed.",
            "The link from n1 to n2 is cut.",
            "The link from n1 to n2 is healed.",
            "The link from n1 to n2 now takes 5 ms to 15 ms and loses 20%.",
            "n1 slows down: each event takes it 50 ms.",
            "n1 runs at normal speed again.",
            "The disk of n1 slows down: each write takes 50 ms.",
            "The disk of n1 is fast again.",
            "The clock of n1 runs 0.05% too fast.",
            "The clock of n1 runs 0.05% too slow.",
            "The clock of n1 is accurate again.",
            "n1's greet timer is fired manually: it greets a neighbour.",
            "n1 gets command `add 2`.",
            "n1 gets fault `forget`. Activated: it took effect at once.",
            "The time between greetings is now 90 ms.",
            "n1 is paused.",
            "n1 resumes.",
            "n1 crashes. Error: a node is down.",
            "n1 restarts.",
        ];

        assert_eq!(acts[..expected.len()], expected);
        let to_messages = &acts[expected.len()..];
        assert!(
            to_messages.iter().all(|narrated| narrated.starts_with("Hello from n2 to n")),
            "{acts:#?}"
        );

        let prefix_length = "Hello from n2 to n1 ".len();
        let verbs: Vec<&str> =
            to_messages.iter().map(|narrated| &narrated[prefix_length..]).collect();
        assert_eq!(
            verbs,
            [
                "is dropped.",
                "is duplicated.",
                "is delayed by 5 ms. Activated: m36 will arrive at another time.",
                "is delivered manually.",
                "is damaged."
            ]
        );
    }

    #[test]
    fn event_narration_uses_text_from_the_rulebook() {
        let steps = narrate_script("lab ring\n120ms stop\n", |_| true);
        let first = |part: &str| {
            let found = steps.iter().find(|narrated| narrated.contains(part));
            found.unwrap_or_else(|| panic!("no {part} in {steps:#?}")).clone()
        };
        assert_eq!(steps[0], "n1 starts.");
        assert_eq!(first("n1's greet timer"), "n1's greet timer fires: it greets a neighbour.");
        assert!(first("gets Hello").ends_with("and answers."), "{steps:#?}");
        assert!(first("gets Hi").ends_with("and counts the answer."), "{steps:#?}");
    }

    #[test]
    fn turning_point_narration_includes_the_state_change() {
        let steps = narrate_script("lab ring\n2s stop\n", Step::is_turning_point);
        assert_eq!(steps.len(), 3, "{steps:#?}");
        assert!(
            steps.iter().all(|narrated| narrated.ends_with("counts the answer (warm).")),
            "{steps:#?}"
        );
    }

    #[test]
    fn narration_explains_why_a_message_was_lost() {
        let losses = |text: &str| {
            let lost = narrate_script(text, |step| matches!(step.cause, Cause::Undelivered { .. }));
            lost.into_iter().next().expect("something is lost")
        };
        let lost = losses("lab ring nodes=2\n300ms crash n2\n+1s stop\n");
        assert!(lost.starts_with("Hello from n1 is lost: n2 is down."), "{lost}");

        let lost = losses("lab ring nodes=2\n300ms cut n1 n2\n+1s stop\n");
        assert!(lost.starts_with("Hello from n1 to n2 is lost: the link is cut."), "{lost}");
        let lost = losses("lab ring nodes=2\n300ms link n1 n2 loss=100%\n+1s stop\n");
        assert!(lost.starts_with("Hello from n1 to n2 is lost in transit."), "{lost}");

        let lost = losses("lab ring nodes=2\nwhen sent Hello n1 *: drop it\n+1s stop\n");
        assert!(lost.starts_with("Hello from n1 to n2 was dropped and never arrives."), "{lost}");
        let lost = losses("lab ring nodes=2\nwhen sent Hello n1 *: corrupt it\n+1s stop\n");
        assert!(lost.contains("n2 detects this with the checksum and drops it"), "{lost}");
    }

    #[test]
    fn events_held_at_a_paused_node_are_narrated() {
        let text = "lab ring nodes=2\n300ms pause n2\n+1s stop\n";
        let held = narrate_script(text, |step| matches!(step.cause, Cause::Held(_)));
        let timer = held
            .iter()
            .any(|narrated| narrated.starts_with("n2's greet timer is due, but n2 is paused"));
        let message = held
            .iter()
            .any(|narrated| narrated.starts_with("Hello from n1 waits at n2, which is paused."));
        assert!(timer && message, "{held:#?}");
    }

    #[test]
    fn step_narration_includes_the_invariant_violation() {
        let text = "lab ring variant=double\n1s stop\n";
        let [broken] = &narrate_script(text, |step| step.violation.is_some())[..] else { panic!() };
        assert!(broken.contains("This breaks even-handed: n"), "{broken}");
        assert!(broken.ends_with("times and counts 2."), "{broken}");
    }
}
