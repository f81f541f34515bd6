//! The sentences of the moments that no rule and no claim words.

use std::rc::Rc;

use faultline_kit::Lab;
use faultline_sim::faults::incident::Harm;
use faultline_sim::language::markup::AuthorText;
use faultline_sim::language::{in_english, join_sentences, translate};
use faultline_sim::stage::Priority;
use faultline_sim::{Cause, Input, NodeId, Outcome, Scene, Step, claim, msg, tr};

use super::news::{WORDS_MAX, word_count};
use crate::Session;
use crate::explain::faults::describe;
use crate::explain::headline::{CheckedHeadline, user_noun};
use crate::explain::labels::command_description;
use crate::explain::narrate::capitalized;
use crate::explain::placeholders::expand_placeholders;
use crate::explain::story::Caption;

const NOT_SERVED: &str = "*Not every {audience} was served.*";
const SERVED_AGAIN: &str = "*{Audiences} are served again.*";

/// The sentences that are translated once for each noun for users.
pub(crate) const USER_SENTENCES: [&str; 2] = [NOT_SERVED, SERVED_AGAIN];

pub(super) fn caption(session: &Session) -> Option<CheckedHeadline> {
    let captions = session.captions();
    let due = captions
        .iter()
        .filter(|((step, time), _)| *time == session.clock() && *step <= session.position());
    let texts: Vec<_> = due.map(|(_, text)| AuthorText::new(translate(text)).to_plain()).collect();
    (!texts.is_empty()).then(|| CheckedHeadline::notice("say", &join_sentences(&texts)))
}

pub(super) fn written(session: &Session, caption: &Caption) -> CheckedHeadline {
    let text = expand_placeholders(translate(&caption.text), session.run());
    let nodes = caption.spotlight.iter().filter_map(|it| it.parse().ok().or(session.find(it)));
    CheckedHeadline::filled(session.lab(), Priority::Point, &text, &claim!(say)).about(nodes)
}

pub(super) fn trace(session: &Session, step: &Step) -> CheckedHeadline {
    let id = step.fired.last().map_or("event", |it| it.rule);
    let text = session.lab().with_node_names(&session.narrator.brief(step));
    CheckedHeadline::notice(id, &text).about(step.node)
}

/// Describes the inputs of one instant, in as many sentences as fit into a moment.
pub(super) fn action(session: &Session, steps: &[Rc<Step>]) -> CheckedHeadline {
    let lab = session.lab();
    let mut inputs: Vec<(&Step, &Input)> = Vec::new();
    for step in steps {
        let Cause::Input { input, .. } = &step.cause else { continue };
        // Restarting a running node begins with a crash.
        inputs.pop_if(
            |(_, last)| matches!((*last, input), (Input::Crash(a), Input::Restart(b)) if a == b),
        );
        inputs.push((step, input));
    }

    let sentence = |clause: &str| tr!("{clause}.", clause = capitalized(clause));
    let is_long = |step: &Step| {
        in_english(|| word_count(&lab.with_node_names(&session.narrator.brief(step)))) > WORDS_MAX
    };
    let own_sentence = |(step, input): &(&Step, &Input)| match input {
        Input::Command(node, words) => sentence(&command_description(lab, *node, words)),
        Input::Fault(..) => sentence(&describe(lab, &[input])),
        _ if is_long(step) => sentence(&describe(lab, &[input])),
        _ => session.narrator.brief(step),
    };
    let (faults, others): (Vec<_>, Vec<_>) = inputs.iter().partition(|(_, input)| input.is_fault());
    let first_sentences = |count: usize| {
        let mut sentences: Vec<String> = match faults[..] {
            [] => Vec::new(),
            [only] => vec![own_sentence(only)],
            _ => vec![sentence(&describe(lab, &faults.iter().map(|it| it.1).collect::<Vec<_>>()))],
        };
        sentences.extend(others.iter().copied().map(own_sentence));
        sentences.truncate(count);
        lab.with_node_names(&join_sentences(&sentences))
    };

    // The English text decides, so that every language tells the same inputs.
    let fits = |count: &usize| in_english(|| word_count(&first_sentences(*count))) <= WORDS_MAX;
    let count = (2..=inputs.len()).take_while(fits).last().unwrap_or(1);
    let text = first_sentences(count);
    CheckedHeadline::notice("action", &text).about(inputs.iter().filter_map(|(_, it)| it.node()))
}

/// Describes the first harm of an incident, in the past tense.
pub(crate) fn harm_sentence(lab: &Lab, scene: &Scene, harm: &Harm) -> CheckedHeadline {
    // A client has a name only if each user is a node.
    let clients: Vec<NodeId> =
        scene.nodes.iter().map(|it| it.id).filter(|it| it.letter() == 'c').collect();
    let has_names = clients.len() == harm.service.total as usize;
    let client =
        if has_names { harm.client.and_then(|index| clients.get(index).copied()) } else { None };

    let template = match (harm.outcome, client.is_some()) {
        (Some(Outcome::Unanswered | Outcome::Late), true) => {
            msg!("{client} *got no answer in time*.")
        }
        (Some(Outcome::Unanswered | Outcome::Late), false) => {
            msg!("A user *got no answer in time*.")
        }
        (Some(Outcome::Refused), true) => msg!("{client} *got an error* instead of an answer."),
        (Some(Outcome::Refused), false) => msg!("A user *got an error* instead of an answer."),
        (Some(Outcome::Wrong), true) => msg!("{client} *got a wrong result*."),
        (Some(Outcome::Wrong), false) => msg!("A user *got a wrong result*."),
        (Some(Outcome::Correct | Outcome::Degraded) | None, _) => NOT_SERVED,
    };
    let template = user_noun(&harm.service).put_into(template);
    CheckedHeadline::filled(lab, Priority::Failing, translate(&template), &claim!(harmed, client))
}

pub(super) fn served_again(lab: &Lab, scene: &Scene) -> CheckedHeadline {
    let template = user_noun(&scene.service).put_into(SERVED_AGAIN);
    CheckedHeadline::filled(lab, Priority::Calm, translate(&template), &claim!(served_again))
}
