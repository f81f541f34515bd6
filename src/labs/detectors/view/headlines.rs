//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_kit::detection::stage::has_backlog;
use faultline_kit::headline::Obstacle;
use faultline_sim::{Claim, Condition, NodeId, RequestLog, Span, World, claim};

use super::DetectorResult;
use crate::protocol::ensemble::DetectorKind;
use crate::protocol::node::{MONITOR, Node};
use crate::spec::{detector_suspects, silent_nodes, suspecting_detector_count};

/// How long the headline mentions a false alarm.
const FALSE_ALARM_DISPLAY_TIME: Span = Span::from_secs(10);

/// Returns the candidates, given the results of the compared detectors.
pub fn claims(
    world: &World<Node>,
    requests: &RequestLog,
    mut results: Vec<DetectorResult>,
) -> Vec<Claim> {
    let is_up = |node| world.condition(node) == Some(Condition::Up);
    if !is_up(MONITOR) {
        return vec![claim!(monitor_stopped)];
    }
    if world.node(MONITOR).is_none() {
        return Vec::new();
    }
    if has_backlog(world, MONITOR, world.config().interval) {
        return vec![claim!(monitor_behind)];
    }

    // The fastest detector comes first, and those without a detection come last.
    results.sort_by_key(|it| (it.mean_detection_time.is_none(), it.mean_detection_time));

    let nodes = world.roster().all('n');
    let silent = silent_nodes(world);
    let suspecting = |node: NodeId| suspecting_detector_count(world, node);
    let least_suspected = silent.iter().map(|node| (suspecting(*node), *node)).min();
    let has_recent_alarm = results
        .iter()
        .filter_map(|it| it.last_false_alarm_at)
        .any(|at| world.now().since(at) <= FALSE_ALARM_DISPLAY_TIME);
    let alarms: u64 = results.iter().map(|it| it.false_alarms).sum();

    let is_reached_indirectly = |node: NodeId| {
        is_up(node)
            && results.iter().any(|it| it.hears_indirectly)
            && !detector_suspects(world, DetectorKind::Probe, world.config().setting_index(), node)
    };

    match least_suspected {
        // The slowdown would seem to be the reason why no heartbeats arrive.
        Some((_, node)) if is_up(node) && !world.is_prompt(node) => {
            suspected_running_node(world).into_iter().collect()
        }
        Some((0, node)) => vec![claim!(undetected, node)],
        Some((count, node)) if count + 1 == results.len() && is_reached_indirectly(node) => {
            vec![claim!(only_probe_trusts, node)]
        }
        Some((count, node)) if count < results.len() => {
            vec![claim!(partly_detected, node, count, total = results.len())]
        }
        Some((_, node))
            if silent.len() == 1
                && world.condition(node) == Some(Condition::Down)
                && tradeoff(&results).is_some() =>
        {
            let fast = results[0].false_alarms;
            let slow = results[results.len() - 1].false_alarms;
            // The general rule needs the fastest detector to be no better than the average.
            let claim = if fast * results.len() as u64 >= alarms {
                claim!(speed_costs_accuracy, node, fast, slow)
            } else {
                claim!(crash_detected, node)
            };
            vec![claim!(detected, nodes = silent), claim]
        }
        Some(_) => vec![claim!(detected, nodes = silent)],
        // The picture would show a slow node, and suspecting that is no false alarm.
        None if has_recent_alarm && nodes.iter().all(|it| world.is_prompt(*it)) => {
            [claim!(false_alarm, alarms)].into_iter().chain(tradeoff(&results)).collect()
        }
        None => {
            let is_calm = nodes.iter().all(|node| suspecting(*node) == 0)
                && requests.serves_everybody(world.now());
            let calm = is_calm.then(|| claim!(all_trusted));
            calm.or_else(|| suspected_running_node(world)).into_iter().collect()
        }
    }
}

/// Names the fault that makes the selected detector suspect a running node.
fn suspected_running_node(world: &World<Node>) -> Option<Claim> {
    let config = world.config();
    let is_suspected = |node: &NodeId| {
        world.condition(*node) == Some(Condition::Up)
            && detector_suspects(world, config.kind, config.setting_index(), *node)
    };

    world.roster().all('n').iter().copied().filter(is_suspected).find_map(|node| {
        let obstacle = Obstacle::on_path(world, &[node, MONITOR]).into_iter().min()?;
        Some(claim!(running_node_suspected, obstacle, node))
    })
}

/// Reports that speed has cost accuracy, if the results so far show it.
fn tradeoff(results: &[DetectorResult]) -> Option<Claim> {
    let fastest = results.first()?;
    let slowest = results.last()?;
    let fast = fastest.false_alarms;
    let slow = slowest.false_alarms;
    if fast <= slow || fastest.mean_detection_time? == slowest.mean_detection_time? {
        return None;
    }

    Some(if results.is_sorted_by(|one, next| one.false_alarms >= next.false_alarms) {
        claim!(faster_is_less_accurate, fast, slow)
    } else {
        claim!(fastest_is_less_accurate, fast, slow)
    })
}
