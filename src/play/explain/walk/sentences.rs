//! The sentences of the moments that no rule and no claim words.

use faultline_kit::{Lab, Run};
use faultline_sim::faults::Harm;
use faultline_sim::language::markup::AuthorText;
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::stage::Priority;
use faultline_sim::{Outcome, Step, claim, msg};

use crate::Session;
use crate::explain::headline::{CheckedHeadline, HARMED, WORKS_AGAIN, unmet_need, user_noun};
use crate::explain::names::placeholders::expand_placeholders;
use crate::story::Caption;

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

/// Describes the first harm of a failure.
pub(crate) fn harm_sentence(lab: &Lab, harm: &Harm) -> CheckedHeadline {
    if let Some(clause) = unmet_need(&harm.service, harm.outcome == Some(Outcome::Wrong)) {
        return CheckedHeadline::stating(HARMED, Priority::Failing, clause);
    }

    let client = harm.client;
    let template = match (harm.outcome, client.is_some()) {
        (Some(Outcome::Unanswered | Outcome::Late), true) => {
            msg!("{client} *got no answer in time*.")
        }
        (Some(Outcome::Unanswered | Outcome::Late), false) => {
            msg!("A user *got no answer in time*.")
        }
        (Some(Outcome::Refused), true) => msg!("A request of {client} *failed*."),
        (Some(Outcome::Refused), false) => msg!("A user's request *failed*."),
        (Some(Outcome::Wrong), true) => msg!("{client} *got a wrong result*."),
        (Some(Outcome::Wrong), false) => msg!("A user *got a wrong result*."),
        (Some(Outcome::Correct | Outcome::Degraded) | None, _) => NOT_SERVED,
    };
    let template = user_noun(&harm.service).put_into(template);
    CheckedHeadline::filled(lab, Priority::Failing, translate(&template), &claim!(harmed, client))
}

pub(super) fn served_again(lab: &Lab, run: &dyn Run) -> CheckedHeadline {
    let service = run.service();
    if !service.has_requests() {
        return CheckedHeadline::stating("served_again", Priority::Calm, WORKS_AGAIN);
    }

    let (priority, template) = match run.user_count().waiting {
        0 => (Priority::Calm, user_noun(&service).put_into(SERVED_AGAIN)),
        _ => {
            (Priority::Notable, msg!("*The failure is over*, but users still have to wait.").into())
        }
    };
    CheckedHeadline::filled(lab, priority, translate(&template), &claim!(served_again))
}
