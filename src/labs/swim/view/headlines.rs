//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, Condition, Input, NodeId, RequestLog, Span, Time, World, claim};

use crate::protocol::message::MemberStatus;
use crate::protocol::node::Node;
use crate::protocol::rules::Rule;
use crate::spec::trace::GossipTrace;

pub fn claims(world: &World<Node>, requests: &RequestLog, trace: &GossipTrace) -> Vec<Claim> {
    let ids = world.roster().ids();
    let (running, stopped): (Vec<NodeId>, Vec<NodeId>) =
        ids.iter().partition(|id| world.condition(**id) == Some(Condition::Up));

    // The suspicions and verdicts of the running members. Usually there are none.
    let members = running.iter().filter_map(|id| world.node(*id)).flat_map(|node| &node.members);
    let opinions: Vec<(NodeId, MemberStatus)> = members
        .filter(|member| member.status != MemberStatus::Alive)
        .map(|member| (member.node, member.status))
        .collect();
    let votes = |node: NodeId, status: MemberStatus| {
        opinions.iter().filter(|opinion| **opinion == (node, status)).count()
    };
    let doubts = |node| votes(node, MemberStatus::Suspect) + votes(node, MemberStatus::Failed);
    let running_with = |status| -> Vec<NodeId> {
        running.iter().copied().filter(|node| votes(*node, status) > 0).collect()
    };
    let suspected = running_with(MemberStatus::Suspect);

    let declared = running_with(MemberStatus::Failed);
    let restarted = if running.len() > 1 { trace.restarted_member(world) } else { None };
    let mut claims = Vec::new();
    let is_undisputed = stopped.is_empty() && suspected.is_empty() && declared.is_empty();
    if is_undisputed && requests.serves_everybody(world.now()) {
        claims.push(claim!(all_alive));
    }

    if let Some((prober, target, helper)) = trace.relayed_probe(world) {
        claims.push(claim!(probe_relayed, prober, target, helper));
    }
    claims.extend(restarted.filter(|node| doubts(*node) == 0).map(|node| claim!(back, node)));

    let others: Vec<NodeId> =
        suspected.iter().copied().filter(|it| !declared.contains(it)).collect();

    // A slow member keeps verdicts long after they were refuted.
    let prompt = running.iter().filter(|it| world.is_prompt(**it)).filter_map(|it| world.node(*it));
    let has_verdict = !declared.is_empty()
        && prompt
            .flat_map(|it| &it.members)
            .any(|it| it.status == MemberStatus::Failed && declared.contains(&it.node));

    if has_verdict
        && let &[node] = &declared[..]
        && let 1..=3 = others.len()
    {
        claims.push(claim!(declared_and_suspected, node, nodes = others));
    } else if has_verdict {
        // An isolated member declares all others failed, which matters less than their verdict on it.
        let support = |node: &NodeId| votes(*node, MemberStatus::Failed);
        // The verdict on a member that has just restarted was right at the time.
        let wronged =
            declared.iter().copied().filter(|it| declared.len() == 1 || Some(*it) != restarted);
        let most = wronged.clone().map(|it| support(&it)).max().unwrap_or_default();
        let threshold = if most * 2 > running.len() { running.len() + 1 } else { most };
        let nodes: Vec<NodeId> = wronged.filter(|it| support(it) * 2 >= threshold).collect();

        // Another fault that is appended would read as the cause of every verdict.
        let has_other_fault = world.ledger().faults().any(|it| it.present);
        let victim = nodes
            .iter()
            .copied()
            .find(|it| support(it) * 2 > running.len() && was_slandered(world, *it));
        claims.push(match victim.filter(|_| has_other_fault) {
            Some(node) => claim!(declared_after_slander, nodes, node),
            None => claim!(running_but_declared, nodes),
        });
    } else if !suspected.is_empty() {
        claims.push(claim!(running_but_suspected, nodes = suspected));
    }

    let absent = trace.stopped_member(world).or(stopped.first().copied());
    // Doubts from before a crash or pause are not its detection.
    let is_news = trace.informed.is_empty() || trace.informed.iter().any(|it| !it.is_early);
    if let Some(node) = absent
        && is_news
        && !running.is_empty()
    {
        let is_down = world.condition(node) == Some(Condition::Down);
        let is_declared = votes(node, MemberStatus::Failed) == running.len();
        claims.push(match (doubts(node), is_down) {
            (0, true) => claim!(crash_unnoticed, node),
            (0, false) => claim!(pause_unnoticed, node),
            (_, true) if is_declared => claim!(crash_declared, node),
            (_, false) if is_declared => claim!(pause_declared, node),
            (count, true) => claim!(crash_noticed, node, count),
            (count, false) => claim!(pause_noticed, node, count),
        });

        let mut excluded =
            declared.iter().filter(|it| votes(**it, MemberStatus::Failed) * 2 > running.len());
        if is_declared && let (Some(&other), None) = (excluded.next(), excluded.next()) {
            claims.push(claim!(another_declared, node, other));
        }

        // A member that has restarted or is cut off can stay unaware long after the others have agreed.
        if running.len() > 2 && votes(node, MemberStatus::Failed) + 1 == running.len() {
            let status = |id: NodeId| Some(world.node(id)?.member(node)?.status);
            let other =
                running.iter().copied().find(|id| status(*id) != Some(MemberStatus::Failed));
            claims.extend(other.map(|other| claim!(declared_by_all_but_one, node, other)));
        }
    }

    // A member that is stopped, or doubted more widely, explains more than the restart does.
    let matters_most = |node| {
        stopped.is_empty()
            && (declared == [node] || running.iter().all(|it| doubts(*it) <= doubts(node)))
    };
    if let Some(node) = restarted.filter(|node| doubts(*node) > 0 && matters_most(*node)) {
        claims.push(claim!(back_unnoticed, node));
    }
    claims
}

/// Returns whether a member that is neither slow nor cut off was falsely reported as failed in the last ten periods.
pub fn was_slandered(world: &World<Node>, node: NodeId) -> bool {
    let fault = format!("slander {node}");
    let recent = Span(10 * world.config().period.0);
    world.is_prompt(node)
        && !world.roster().ids().iter().any(|it| world.is_cut(node, *it))
        && world
            .ledger()
            .faults_from(|it| matches!(it, Input::Fault(_, own) if *own == fault))
            .any(|it| world.now().since(it.introduced().time) < recent)
}

/// The times of the members' indirect probes, taken from the rules that they fire.
#[derive(Clone)]
pub struct MemberFacts {
    /// For each roster slot, when the member last asked others to probe for it.
    pub asked_at: Vec<Option<Time>>,
    /// For each roster slot, when the member last passed on the answer to such a probe.
    pub relayed_at: Vec<Option<Time>>,
}

impl MemberFacts {
    pub fn new(world: &World<Node>) -> MemberFacts {
        let never = vec![None; world.roster().ids().len()];
        MemberFacts { asked_at: never.clone(), relayed_at: never }
    }

    pub fn observe(&mut self, world: &World<Node>) {
        for rule in world.fired().filter(|rule| matches!(rule, Rule::AskHelpers | Rule::PassOn)) {
            let times =
                if rule == Rule::PassOn { &mut self.relayed_at } else { &mut self.asked_at };
            if let Some(slot) = world.last().node.and_then(|id| world.roster().slot(id)) {
                times[slot] = Some(world.now());
            }
        }
    }
}
