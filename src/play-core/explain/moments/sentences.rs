//! The sentence of each kind of moment.

use faultline_kit::headline::Sentence;
use faultline_sim::faults::FaultStage;
use faultline_sim::language::markup::AuthorText;
use faultline_sim::language::{join_sentences, translate, translate_plural};
use faultline_sim::stage::Priority;
use faultline_sim::{Claim, Scene, Step, tr};

use super::turns::Turn;
use crate::explain::chain::IncidentStep;
use crate::explain::faults::describe;
use crate::explain::headline::CheckedHeadline;
use crate::explain::narrate::capitalized;
use crate::{Recorded, Session};

/// Returns a headline from a text in which asterisks enclose the emphasis.
fn marked(id: &'static str, priority: Priority, text: &str) -> CheckedHeadline {
    CheckedHeadline::new(
        id,
        priority,
        Sentence::fill(text, &Claim::new(id, Vec::new())),
        String::new(),
    )
}

pub(super) fn caption(session: &Session) -> Option<CheckedHeadline> {
    let captions = session.captions();
    let due = captions
        .iter()
        .filter(|((step, time), _)| *time == session.clock() && *step <= session.position());
    let texts = Vec::from_iter(due.map(|(_, text)| AuthorText::new(translate(text)).to_plain()));
    (!texts.is_empty()).then(|| CheckedHeadline::notice("say", &join_sentences(&texts)))
}

fn event(id: &'static str, session: &Session, step: &Step) -> CheckedHeadline {
    CheckedHeadline::notice(id, &session.lab().with_node_names(&session.narrator.brief(step)))
}

pub(super) fn action(session: &Session, step: &Step, inputs: &[Recorded]) -> CheckedHeadline {
    let faults = Vec::from_iter(inputs.iter().map(|it| &it.input).filter(|it| it.is_fault()));
    if faults.is_empty() {
        return event("action", session, step);
    }
    let clause = capitalized(&describe(session.lab(), &faults));
    CheckedHeadline::notice("action", &tr!("{clause}."))
}

pub(super) fn turning_point(
    session: &Session,
    Turn { step, kind, nodes, own_sentence }: &Turn,
) -> CheckedHeadline {
    let id = kind.last().unwrap_or(&"event");
    let Some(([one, several], arguments)) = own_sentence.clone() else {
        return event(id, session, step);
    };
    let mut claim = Claim::new(id, arguments);
    claim.arguments.push(("nodes", Vec::from_iter(nodes.iter().copied()).into()));
    let sentence = Sentence::fill(translate_plural(one, several, nodes.len() as u64), &claim);
    CheckedHeadline::new(
        id,
        Priority::Notable,
        sentence.with_node_names(session.lab()),
        String::new(),
    )
}

pub(super) fn stage(step: &IncidentStep, scene: &Scene) -> CheckedHeadline {
    let (id, stage) = (step.stage.word(), step.title());
    match step.stage {
        FaultStage::Failure => marked(
            id,
            Priority::Failing,
            tr!("*The service has failed*: not everybody was served correctly and in time."),
        ),
        FaultStage::Masked => marked(
            id,
            Priority::Calm,
            tr!("*The latest fault is masked*: users have not noticed it."),
        ),
        FaultStage::Recovered if scene.error.is_some() => {
            marked(id, Priority::Calm, tr!("*The service has recovered*, but an error remains."))
        }
        FaultStage::Recovered => marked(id, Priority::Calm, tr!("*The system has recovered.*")),
        _ => CheckedHeadline::notice(id, &tr!("{stage}: {note}.", note = step.caption())),
    }
}
