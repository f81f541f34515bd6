//! The stage: users, the gateway with its threads, the breaker as a lever, and the services behind it.

use faultline_kit::breaker::{Breaker, Settings, State, WindowKind};
use faultline_kit::path::flow::Counts;
use faultline_kit::path::{PathNode, stage};
use faultline_sim::panel::BreakerState;
use faultline_sim::stage::{
    Dot, Key, Look, Part, PartKind, Phases, Places, Size, Stage, Stream, SuggestedAction, Tank,
    Tone, Unit, VisibilityCondition,
};
use faultline_sim::{Input, NodeId, RequestLog, Span, World};

use super::LAB;
use super::guard::{BreakerGuard, BreakerImpl, GATEWAY, SERVICE};
use super::printed::StateKind;

/// Builds the stage. `last` holds the request counts of the last second.
pub fn stage(world: &World<PathNode<BreakerGuard>>, last: Counts, requests: &RequestLog) -> Stage {
    let gateway = world.node(GATEWAY);
    let settings = &world.config().breaker_settings();
    let [_, way] = stage::users(world, stage::with_logged_outcomes(last, requests), GATEWAY);
    let people = stage::users_or_waiting(world, last, requests);
    let threads = stage::threads(world, GATEWAY, 0, stage::no_letter);
    let mut row = vec![people, way, card(world, GATEWAY, vec![threads])];
    row.extend(gateway.and_then(breaker_lever).map(|lever| Part::new(Key("breaker", 0), lever)));
    let has_breaker = row.len() > 3;
    row.extend(
        (!has_breaker).then(|| service_lane(world, GATEWAY, SERVICE, last.reached, "No breaker")),
    );
    let (mut next, mut last_service) = (Some(SERVICE), SERVICE);
    while let Some(service) = next {
        let threads = stage::threads(world, service, 0, stage::no_letter);
        let queue = stage::waiting(world, service, 0, stage::no_letter);
        next = world.config().next_in_chain(service);
        row.push(match next {
            None => card(
                world,
                service,
                vec![
                    Part::stacked(vec![threads, queue]).only(VisibilityCondition::Wide),
                    portrait_queue(world, service),
                ],
            ),
            Some(_) => card(world, service, Vec::new()),
        });
        row.extend(next.map(|next| service_lane(world, service, next, last.reached, "")));
        last_service = service;
    }
    let mut parts = vec![Part::along(row)];
    if let Some(gateway) = gateway {
        let evidence = failure_count_display(gateway, settings)
            .map(|calls| breaker_window_section(gateway, calls));
        let below = evidence.into_iter().chain(state_diagram(gateway, settings, world)).collect();
        parts.push(Part::along(below).only(VisibilityCondition::Wide));
    }
    Stage { parts, acts: suggested_actions(world, last_service), ..Stage::default() }
}

fn card(world: &World<PathNode<BreakerGuard>>, node: NodeId, inside: Vec<Part>) -> Part {
    stage::as_node_part(world, node, Unit::card(LAB.node_name(node)).children(inside))
}

/// Returns a service's queue alone, for the portrait layout, which has no space for its threads.
fn portrait_queue(world: &World<PathNode<BreakerGuard>>, service: NodeId) -> Part {
    stage::waiting(world, service, 0, stage::no_letter).only(VisibilityCondition::Upright)
}

fn service_lane(
    world: &World<PathNode<BreakerGuard>>,
    from: NodeId,
    to: NodeId,
    per_second: u64,
    text: &str,
) -> Part {
    stage::lane_between(
        world,
        from,
        to,
        vec![Stream { look: Look::Waits, a_second: per_second, back: false, text: text.into() }],
    )
}

fn breaker_lever(gateway: &PathNode<BreakerGuard>) -> Option<PartKind> {
    let (position, text) = match gateway.mech.state_kind()? {
        StateKind::Closed => (BreakerState::Closed, "Breaker is closed: Calls go through"),
        StateKind::HalfOpen => {
            (BreakerState::HalfOpen, "Breaker is half-open: Trial calls go through")
        }
        StateKind::Open => (BreakerState::Open, "Breaker is open: No call gets through"),
    };
    Some(PartKind::Lever(position, text.into()))
}

/// Returns the calls in the breaker's window, under a heading.
fn breaker_window_section(gateway: &PathNode<BreakerGuard>, calls: Part) -> Part {
    let is_closed = gateway.mech.state_kind() == Some(StateKind::Closed);
    let heading = if is_closed { "What it watches" } else { "Why it opened" };
    let heading = Part::text(Key("evidence", 1), heading, Size::Normal, Tone::Plain);
    Part::column(Key("evidence", 0), vec![heading, calls])
}

/// Returns the diagram of the breaker's three states, with a description of the next transition.
fn state_diagram(
    gateway: &PathNode<BreakerGuard>,
    settings: &Settings,
    world: &World<PathNode<BreakerGuard>>,
) -> Option<Part> {
    let clock = world.clock(GATEWAY).unwrap_or(gateway.clock);
    let open = match &gateway.mech.breaker {
        BreakerImpl::Corrected(Breaker { state: State::Open { since, wait }, .. }) => {
            // Round up to tenths of a second, so that the countdown is readable.
            let left = Span((*since + *wait).since(clock).us().div_ceil(100_000) * 100_000);
            format!("Open for {left} more")
        }
        BreakerImpl::Corrected(_) | BreakerImpl::AsPrinted { .. } | BreakerImpl::None => {
            "Open".into()
        }
    };
    let trials = match gateway.mech.breaker {
        BreakerImpl::Corrected(_) => {
            stage::counted(settings.permits.into(), "trial call", "trial calls")
        }
        BreakerImpl::AsPrinted { .. } | BreakerImpl::None => "all calls".into(),
    };
    let (current, next) = match gateway.mech.state_kind()? {
        StateKind::Closed => (0, "It opens when too many calls fail".to_string()),
        StateKind::Open => (1, format!("Then it tests the service with {trials}")),
        StateKind::HalfOpen => (2, format!("It tests the service with {trials}")),
    };
    let names = vec!["Closed".into(), open, "Half-open".into()];
    let phases = Phases { names, current, is_normal: current == 0 };
    Some(Part::column(
        Key("outlook", 0),
        vec![
            Part::text(Key("outlook", 1), "What happens next", Size::Normal, Tone::Plain),
            Part::new(Key("outlook", 2), PartKind::Phases(phases)),
            Part::text(Key("outlook", 3), next, Size::Small, Tone::Quiet),
        ],
    ))
}

/// Returns the failures that the breaker has counted, with the threshold at which it opens.
fn failure_count_display(gateway: &PathNode<BreakerGuard>, settings: &Settings) -> Option<Part> {
    const INDIVIDUAL_CALLS_MAX: u32 = 30;
    let (failed, calls, limit, text) = match &gateway.mech.breaker {
        BreakerImpl::None => return None,
        BreakerImpl::AsPrinted { breaker, .. } => {
            let count = breaker.failure_count;
            (
                count,
                count.max(settings.size),
                settings.size,
                "Failures that the breaker has counted".to_string(),
            )
        }
        BreakerImpl::Corrected(breaker) => {
            let rates = breaker.window.last_rates();
            let limit = |calls: u32| (calls * settings.failure_percent).div_ceil(100).max(1);
            match settings.window {
                WindowKind::InARow => {
                    let count = breaker.window.consecutive_failures();
                    (
                        count,
                        count.max(settings.size),
                        settings.size,
                        "Failures in a row".to_string(),
                    )
                }
                WindowKind::Count => {
                    let all = rates.calls.max(settings.size);
                    (
                        rates.failed,
                        rates.calls,
                        limit(all),
                        format!("Failure rate of the last {} calls", settings.size),
                    )
                }
                WindowKind::Time => {
                    let of = format!("Failure rate of the last {} s", settings.size);
                    (rates.failed, rates.calls, limit(rates.calls), of)
                }
            }
        }
    };
    let key = Key("judged", 0);
    let in_a_row = matches!(gateway.mech.breaker, BreakerImpl::AsPrinted { .. })
        || settings.window == WindowKind::InARow;
    let by_time = !in_a_row && settings.window == WindowKind::Time;
    let opens = match settings.min_calls() {
        least if !in_a_row && calls < least => {
            format!("opens at {limit}, once there are {least} calls")
        }
        _ => format!("opens at {limit}"),
    };
    if calls > INDIVIDUAL_CALLS_MAX || by_time {
        let tone = if failed >= limit && (in_a_row || calls >= settings.min_calls()) {
            Tone::Bad
        } else {
            Tone::Plain
        };
        let (value, max) = (failed.into(), calls.into());
        let text = format!("{text}: {failed} of {calls} failed");
        let limit = Some((limit.into(), opens));
        return Some(Part::new(
            key,
            PartKind::Tank(Tank { value, max, limit, text, tone, upright: false }),
        ));
    }
    // Draw the failures first, so that the row of failures grows toward the threshold line.
    let looks = (0..if in_a_row { failed } else { calls })
        .map(|index| if index < failed { Look::Failed } else { Look::Served });
    let dots = looks.zip(0..).map(|(look, index)| Dot {
        key: Key("judged call", index.into()),
        look,
        letter: None,
        place: index,
        touch: None,
    });
    let mut places = Places::bare(dots.collect(), text);
    places.limit = Some((limit.into(), format!("{failed} failed; {opens}")));
    places.places = Some(calls.max(limit).into());
    Some(Part::new(key, PartKind::Places(places)))
}

fn suggested_actions(
    world: &World<PathNode<BreakerGuard>>,
    service: NodeId,
) -> Vec<SuggestedAction> {
    let mut acts: Vec<SuggestedAction> = [GATEWAY, service]
        .into_iter()
        .filter_map(|node| stage::repair_action(world, node, &LAB.node_in_sentence(node)))
        .collect();
    let is_healthy = acts.is_empty();
    if is_healthy {
        acts.push(stage::hang(service, &LAB.node_in_sentence(service)));
        acts.push(SuggestedAction::new(
            "Make 4 of 5 calls fail",
            vec![Input::Fault(service, "failing 80%".into())],
        ));
    }
    acts
}
