//! The claims that every lab has. Their words and conditions are in `headlines.txt`.

use faultline_kit::Lab;
use faultline_kit::words::without_full_stop;
use faultline_sim::faults::SystemError;
use faultline_sim::language::translate;
use faultline_sim::{
    Claim, Condition, Input, NodeId, Scene, Span, Time, UserCount, Violation, claim,
};

use super::user_noun;
use crate::explain::actions::tell_inputs;

/// How long an invariant violation stays in the headline.
const VIOLATION_DISPLAY_TIME: Span = Span::from_secs(5);

/// Returns the service sentence, which says what the count shows.
pub(super) fn service(scene: &Scene, count: &UserCount) -> Claim {
    let audience = user_noun(&scene.service).singular;
    match count.failed {
        _ if scene.time == Time::ZERO => claim!(starting),
        _ if count.are_clients_stopped => claim!(no_requests),
        1.. if count.is_unused_since_harm && scene.damage.is_none() => claim!(not_asked_again),
        failing @ 1.. if failing >= scene.service.total => claim!(none_served, audience),
        1.. => claim!(some_not_served, audience),
        0 if count.waiting > 0 => claim!(waiting),
        0 if count.late > 0 => claim!(late),
        0 if scene.requests.totals().served() == 0 => claim!(no_answer_yet),
        0 => claim!(served),
    }
}

/// Returns the claims about the only present fault, the error, the damage and a recent violation.
pub(super) fn claims(lab: &Lab, scene: &Scene) -> impl Iterator<Item = Claim> {
    let error = match &scene.error {
        Some(SystemError::Described(error)) => Some(claim!(error, error)),
        Some(_) | None => None,
    };
    let damage = scene.damage.as_ref().map(|damage| claim!(damage, damage));
    [only_fault(lab, scene), error, damage, violation(lab, scene)].into_iter().flatten()
}

/// Names the present faults, if they were all injected at one time.
fn only_fault(lab: &Lab, scene: &Scene) -> Option<Claim> {
    let present: Vec<_> = scene.faults_from(|it| it.is_fault()).filter(|it| it.present).collect();
    let first = present
        .first()
        .filter(|first| present.iter().all(|it| it.introduced().time == first.introduced().time))?;

    let inputs: Vec<_> = present.iter().filter_map(|it| scene.fault_input(it.id)).collect();
    let stopped = |condition| {
        let nodes =
            scene.nodes.iter().filter(|node| node.condition == condition).map(|node| node.id);
        let nodes: Vec<_> = nodes.filter(|node| inputs.iter().any(|it| it.stops(*node))).collect();
        (!nodes.is_empty()).then_some(nodes)
    };

    let delayed = |node: NodeId, delay: fn(&faultline_sim::view::SceneNode) -> Span| {
        let nodes = scene.nodes.iter().filter(|it| node.covers(it.id) && delay(it) > Span::ZERO);
        Some(nodes.map(|it| it.id).collect::<Vec<_>>()).filter(|it| !it.is_empty())
    };
    match inputs[0] {
        Input::Crash(_) => stopped(Condition::Down).map(|nodes| claim!(crashed, nodes)),
        Input::Pause(_) => stopped(Condition::Paused).map(|nodes| claim!(paused, nodes)),
        Input::Slow(node, _) => delayed(*node, |it| it.slow).map(|nodes| claim!(slow, nodes)),
        Input::SlowDisk(node, _) => {
            delayed(*node, |it| it.slow_disk).map(|nodes| claim!(slow_disk, nodes))
        }
        Input::Cut(..) | Input::Partition(_) => cut_links(scene),
        _ if inputs.len() > 1 => None,
        _ => {
            let sentence = tell_inputs(lab, inputs);
            Some(claim!(fault_present, fault = first.id, label = without_full_stop(&sentence)))
        }
    }
}

/// Describes the cut links as precisely as one short sentence can.
fn cut_links(scene: &Scene) -> Option<Claim> {
    let cuts: Vec<_> = scene.links.iter().filter(|it| it.cut).map(|it| (it.from, it.to)).collect();
    let &(from, to) = cuts.first()?;
    let cut_off = |node: NodeId| {
        let is_cut =
            |other: &NodeId| cuts.contains(&(node, *other)) && cuts.contains(&(*other, node));
        let others: Vec<NodeId> = scene.nodes.iter().map(|it| it.id).filter(is_cut).collect();
        (2 * others.len() == cuts.len()).then(|| match scene.nodes.len() - others.len() {
            1 if others.len() > 1 => claim!(cut_off_from_all, node),
            _ => claim!(cut_off, node, others),
        })
    };

    Some(match cuts.len() {
        1 => claim!(link_cut, from, to),
        _ => cut_off(from).or_else(|| cut_off(to)).unwrap_or_else(|| claim!(links_cut)),
    })
}

fn violation(lab: &Lab, scene: &Scene) -> Option<Claim> {
    let violation = scene.violations.last()?;
    broken_promise(lab, violation)
        .filter(|_| scene.time.since(violation.time) <= VIOLATION_DISPLAY_TIME)
}

pub(super) fn broken_promise(lab: &Lab, violation: &Violation) -> Option<Claim> {
    let invariant = violation.invariant;
    let definition = lab.invariants.iter().find(|it| it.name == invariant)?;
    let promise = without_full_stop(translate(definition.means)).replace('`', "");
    Some(claim!(violation, invariant, promise, why = without_full_stop(&violation.why.to_string())))
}
