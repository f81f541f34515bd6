//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, Condition, Input, NodeId, UserState, World, claim};

use super::{Outcome, State, generals_who_chose, liars, outcome, state};
use crate::protocol::battle::{COMMANDER, Order};
use crate::protocol::node::General;
use crate::spec::faults::Faults;
use crate::spec::{GeneralsSpec, live_generals};

pub fn claims(world: &World<General>, spec: &GeneralsSpec) -> Vec<Claim> {
    let liars: Vec<NodeId> = liars(world).into_iter().filter(|it| is_up(world, *it)).collect();
    let is_split = !spec.misled().is_empty();
    // A battle stays lost when the misled general stops.
    if is_split || spec.has_later_fault(world) && outcome(world, spec) == Outcome::Lost {
        if is_split && spec.have_settings_changed(world) {
            return vec![claim!(split_before_change)];
        }
        if spec.has_later_fault(world) {
            return vec![if spec.was_lie_heard {
                claim!(split_earlier_with_lie)
            } else {
                claim!(split_earlier)
            }];
        }

        // A traitor without an order has no truth to alter, but still reports what it had planned.
        let has_lied = |id: &NodeId| {
            spec.last_battle_liars.contains(id)
                || spec.untested_lie.is_none()
                    && !spec.absentees.contains(id)
                    && world
                        .node(*id)
                        .is_some_and(|it| it.missed_direct_order && !it.order_timed_out)
        };

        let liars: Vec<NodeId> =
            liars.into_iter().filter(|it| has_lied(it) && can_deceive(world, *it)).collect();
        if let Some(claim) = mixed_causes_claim(world, liars.clone()) {
            return vec![claim];
        }

        let attackers = generals_who_chose(spec, Order::Attack);
        let retreaters = generals_who_chose(spec, Order::Retreat);
        // One side may have left, if the number of generals was reduced.
        if attackers.is_empty() || retreaters.is_empty() {
            return Vec::new();
        }

        let conflicted =
            spec.conflicted_general.filter(|it| is_up(world, *it) && !liars.contains(it));
        return vec![match conflicted.filter(|_| !liars.is_empty()) {
            Some(general) => claim!(cannot_tell, attackers, retreaters, general),
            None if let Some(general) = left_out(world, spec) => {
                if attackers.contains(&general) {
                    claim!(split_by_old_order, retreaters, general)
                } else {
                    claim!(split_by_old_retreat, attackers)
                }
            }
            None => claim!(split, attackers, retreaters),
        }];
    }

    let proof = live_generals(world).find_map(|it| {
        let liar = it.proven_traitor.filter(|_| it.lies.is_empty() && is_up(world, it.me))?;
        Some(claim!(proof, general = it.me, liar))
    });
    let search =
        if spec.left_out_count(world) == 0 { search_claim(world, spec, &liars) } else { None };
    let claims =
        [battle_claim(world, spec, liars), unused_general_claim(world, spec), search, proof];
    claims.into_iter().flatten().collect()
}

/// Returns whether a fault concerns a general who is not in use.
pub fn is_in_reserve(world: &World<General>, fault: &Input) -> bool {
    let Faults { stopped, cuts, .. } = Faults::of(world);
    let has_cut = !cuts.is_empty();
    let unused = unused_generals(world);
    let may_be_unused = match fault {
        Input::Partition(_) => !has_cut,
        Input::Fault(..) => !has_cut && stopped.is_empty(),
        Input::Crash(_) | Input::Pause(_) | Input::Slow(..) | Input::Cut(..) => true,
        _ => false,
    };

    may_be_unused && fault.nodes().iter().any(|it| unused.contains(it))
}

/// Replaces the general headlines about faults, if they would name a general who is not in use.
fn unused_general_claim(world: &World<General>, spec: &GeneralsSpec) -> Option<Claim> {
    let Faults { stopped, cuts, .. } = Faults::of(world);
    let mut in_reserve = world.ledger().faults_from(|it| is_in_reserve(world, it));
    let fault = in_reserve.find(|it| it.present)?.id;
    let is_slow = |id: &NodeId| world.processing_delay(*id).us() > 0;
    let slowed: Vec<NodeId> = live_generals(world).map(|it| it.me).filter(is_slow).collect();
    Some(match () {
        () if !stopped.is_empty() && (cuts.is_empty() || spec.left_out_count(world) == 0) => {
            claim!(not_running, stopped)
        }
        () if !cuts.is_empty() => claim!(messages_blocked),
        () if spec.undecided_count(world) + spec.left_out_count(world) > 0
            && spec.last_battle_liars.is_empty() =>
        {
            claim!(decision_missing)
        }
        () if !slowed.is_empty() => claim!(slow_participants, slowed),
        () => claim!(fault_in_reserve, fault),
    })
}

/// Returns a running loyal general whose decision belongs to an earlier battle than the others'.
fn left_out(world: &World<General>, spec: &GeneralsSpec) -> Option<NodeId> {
    let mut generals = spec.loyal_decisions.iter().map(|(general, _)| *general);
    generals.find(|it| is_up(world, *it) && spec.absentees.contains(it))
}

pub fn unused_generals(world: &World<General>) -> Vec<NodeId> {
    let config = world.config();
    (config.generals + 1..=config.capacity).map(NodeId::server).collect()
}

/// Returns whether a traitor can reach a general to whom it lies.
fn can_deceive(world: &World<General>, liar: NodeId) -> bool {
    let lies_to = |id| world.node(liar).is_some_and(|it| it.lies.for_receiver(id).is_some());
    live_generals(world).any(|it| lies_to(it.me) && world.reaches(liar, it.me))
}

/// Names both a lie and a silence, because either may have split the generals.
fn mixed_causes_claim(world: &World<General>, liars: Vec<NodeId>) -> Option<Claim> {
    let Faults { stopped, mut cuts, .. } = Faults::of(world);
    // With one round of reports, nobody passes on what a lieutenant tells a traitor.
    cuts.retain(|(from, to)| {
        *from == COMMANDER || world.config().reports > 1 || !liars.contains(to)
    });

    let has_traitor = live_generals(world).any(|it| !it.lies.is_empty());
    let hides_lost_orders = !stopped.is_empty()
        && (2..=world.config().generals).all(|it| world.is_cut(COMMANDER, NodeId::server(it)));
    match () {
        () if liars.is_empty() && (has_traitor || hides_lost_orders) && !cuts.is_empty() => {
            Some(claim!(split_with_cut_only))
        }
        () if liars.is_empty() => None,
        () if !cuts.is_empty() => Some(claim!(split_with_cut, liars)),
        () => (!stopped.is_empty()).then(|| claim!(split_with_silence, liars, stopped)),
    }
}

/// Describes the last battle, in which no loyal general was misled.
fn battle_claim(world: &World<General>, spec: &GeneralsSpec, liars: Vec<NodeId>) -> Option<Claim> {
    let decisions = &spec.loyal_decisions;
    let is_untested =
        decisions.is_empty() || spec.untested_lie.is_some() || spec.is_result_outdated(world);
    let all = || world.config().battle_settings(0).participants();
    let generals: Vec<NodeId> =
        all().filter(|id| decisions.iter().all(|(it, _)| it != id)).collect();
    let Faults { stopped, cuts, .. } = Faults::of(world);
    let is_blocked = stopped.len() + cuts.len() > 0;

    let is_left_out = spec.left_out_count(world) > 0;
    match decisions[..] {
        // Without orders, a cut has nothing to lose.
        _ if stopped.contains(&COMMANDER) && !cuts.is_empty() && !is_left_out => {
            Some(claim!(not_running, stopped))
        }
        // A cut or a stopped general may decide the battle before any lie is told.
        _ if !liars.is_empty() && is_untested => {
            (!is_blocked && all().count() > liars.len() + 1).then(|| claim!(lying, liars))
        }
        _ if !liars.is_empty() && is_left_out => None,
        _ if is_left_out && !is_blocked => Some(claim!(decision_missing)),
        _ if !spec.was_lie_heard && !liars.is_empty() && is_blocked => None,
        _ if !liars.is_empty() && !cuts.is_empty() => None,
        [_, _, ..] if !liars.is_empty() => Some(claim!(outvoted, liars)),
        [(_, order), ..] if generals.is_empty() => Some(claim!(together, order = order.as_str())),
        _ if !spec.last_battle_liars.is_empty() => None,
        [_, ..] if liars.is_empty() && all().all(|it| is_up(world, it)) => {
            Some(if spec.is_battle_under_way(world) {
                claim!(deciding)
            } else {
                claim!(undecided, generals)
            })
        }
        _ => None,
    }
}

fn search_claim(world: &World<General>, spec: &GeneralsSpec, liars: &[NodeId]) -> Option<Claim> {
    let search =
        spec.lie_search.as_ref().filter(|it| !it.battles_lost.is_empty() && it.can_split())?;
    if search.liars.is_empty() || liars.iter().any(|it| !search.liars.contains(it)) {
        return None;
    }

    let liars = search.liars.clone();
    let battles = search.battles_lost.len();
    if search.first_successful_lie.is_some() {
        let lost = search.battles_lost.iter().filter(|is_lost| **is_lost).count();
        return (!Faults::of(world).block_messages())
            .then(|| claim!(a_lie_works, liars, battles, lost));
    }

    // The search assumes that every message of a loyal general arrives.
    let is_undisturbed = world.is_sound() && world.longest_down().is_none();
    is_undisturbed.then(|| claim!(no_lie_works, liars, battles))
}

fn is_up(world: &World<General>, general: NodeId) -> bool {
    world.condition(general) == Some(Condition::Up)
}

/// Counts the generals who are idle, or else those who wait.
pub fn generals_in(user_state: UserState, spec: &GeneralsSpec, world: &World<General>) -> u32 {
    let lacks_order =
        |id| spec.absentees.contains(&id) || state(world, spec, id) == State::TimedOut;

    // These generals no longer wait, but their retreat is judged only when the battle ends.
    let timed_out_count = || {
        let unjudged = live_generals(world).filter(|it| !spec.misled().contains(&it.me));
        unjudged.filter(|it| state(world, spec, it.me) == State::TimedOut).count() as u32
    };
    match user_state {
        UserState::Idle => timed_out_count(),
        _ if spec.undecided_count(world) + spec.left_out_count(world) == 0
            && !spec.right_generals().any(lacks_order) =>
        {
            0
        }
        // A non-zero count includes every general that the picture shows as waiting.
        _ => {
            let waits = |it: &NodeId| !matches!(state(world, spec, *it), State::Decided(_));
            (spec.undecided_count(world) + spec.right_generals().filter(waits).count() as u32)
                .saturating_sub(timed_out_count())
        }
    }
}
