//! Draws the lab's stage: the two banks, the money in transit between them, and the steps of the transfer with their
//! compensations.

use faultline_sim::stage::{
    Chain, ClickAction, Coins, Figure, Key, Part, PartKind, Route, Scale, Shape, Side, Sign, Size,
    Stage, Step, StepArrow, Stroke, SuggestedAction, Tone, Unit, VisibilityCondition, Wire,
};
use faultline_sim::{Condition, Input, NodeId, World};

use super::LAB;
use super::coordinator::{Journal, TransferPhase};
use super::message::{
    ANNAS_BANK, BENS_BANK, COORDINATOR, Msg, Operation, STEP_COUNT, TRANSFER_AMOUNT, node_for_step,
};
use super::node::Node;
use super::spec::{SagaSpec, TOTAL_MONEY, journal, missing_money, record};
use super::step::{StepRecord, StepState};

/// Value of one drawn coin, in dollars.
const COIN_VALUE: u64 = 10;
const MONEY_IN_TRANSIT_KEY: Key = Key("transit", 0);

pub fn build_stage(spec: &SagaSpec, world: &World<Node>) -> Stage {
    let (journal, missing) = (journal(world), missing_money(world));
    let numbers = if world.config().is_printed() { 1..3 } else { 0..STEP_COUNT };
    let steps: Vec<Step> =
        numbers.clone().map(|number| step_part(spec, world, journal, number)).collect();
    let keys: Vec<Key> = steps.iter().map(|step| step.key).collect();
    let (doing, tone) = match journal.phase {
        _ if world.node(COORDINATOR).is_none() => ("is down", Tone::Bad),
        _ if world.condition(COORDINATOR) == Some(Condition::Paused) => ("is paused", Tone::Bad),
        TransferPhase::Executing | TransferPhase::Confirming | TransferPhase::Undoing
            if !can_run_step(world, journal, journal.step_index) =>
        {
            ("is blocked", Tone::Bad)
        }
        TransferPhase::Executing => ("is transferring", Tone::Special),
        TransferPhase::Confirming => ("is confirming", Tone::Special),
        TransferPhase::Undoing => ("is undoing", Tone::Doubt),
        TransferPhase::AwaitingOutcome => ("only watches the steps", Tone::Quiet),
        TransferPhase::Undone | TransferPhase::Committed => ("is idle", Tone::Quiet),
    };
    let service = Figure::new(Shape::Disc)
        .scale(Scale::Small)
        .caption_side(Side::Right)
        .title("Transfer service", Tone::Plain)
        .note(doing, tone);
    let chain = Part::new(Key("steps", 0), PartKind::Chain(Chain { steps, back: false }));
    let mut parts = money_parts(world, journal, missing);
    parts.extend([
        Part::side_by_side(vec![service.into_node_part(COORDINATOR), chain]),
        Part::space().only(VisibilityCondition::Wide),
    ]);
    for (number, pair) in numbers.zip(keys.windows(2)) {
        let wire = |stroke, tone| Wire::new(pair[1], pair[0], stroke, tone).route(Route::ArcBelow);
        let wire = match step_state(world, journal, number) {
            StepState::Undone if was_executed(spec, journal, number) => {
                wire(Stroke::Arrow, Tone::Good).reply_label("Undone")
            }
            StepState::Done
                if journal.phase == TransferPhase::Undone
                    || journal.phase == TransferPhase::Undoing && journal.step_index < number =>
            {
                wire(Stroke::Dashed, Tone::Bad).label("Not undone")
            }
            StepState::Done
                if journal.phase == TransferPhase::Undoing
                    && journal.step_index == number
                    && can_run_step(world, journal, number) =>
            {
                match has_refusal_fault(world, node_for_step(number, journal.transfer_number), true)
                {
                    true => wire(Stroke::Arrow, Tone::Bad).label("Undo fails"),
                    false => wire(Stroke::Arrow, Tone::Doubt).label("Undo now"),
                }
            }
            StepState::Done if journal.phase == TransferPhase::Undoing => {
                wire(Stroke::Dashed, Tone::Quiet).label("To undo")
            }
            _ => continue,
        };
        parts.push(wire.into_part());
    }
    Stage { parts, acts: suggested_actions(world, journal), sayings: Vec::new() }
}

/// Returns whether the service of a step is running and can be asked. In a choreography, the previous step asks it.
fn can_run_step(world: &World<Node>, journal: Journal, step: usize) -> bool {
    let service = node_for_step(step, journal.transfer_number);
    let caller = match step.checked_sub(1).filter(|_| world.config().is_choreography()) {
        Some(previous) => node_for_step(previous, journal.transfer_number),
        None => COORDINATOR,
    };
    world.reaches(caller, service) && world.reaches(service, caller)
}

pub fn account_owner(node: NodeId) -> &'static str {
    if node == ANNAS_BANK { "Anna" } else { "Ben" }
}

pub fn step_state(world: &World<Node>, journal: Journal, step: usize) -> StepState {
    let record = record(world, node_for_step(step, journal.transfer_number));
    if record.transfer_number == journal.transfer_number && journal.transfer_number > 0 {
        record.state
    } else {
        StepState::NotRequested
    }
}

/// Returns whether a step took effect in the latest transfer. A service also acknowledges the undo of a step whose
/// request it never received.
fn was_executed(spec: &SagaSpec, journal: Journal, step: usize) -> bool {
    let service = node_for_step(step, journal.transfer_number);
    spec.last_executed_transfer[usize::from(service.number()) - 1] == journal.transfer_number
}

fn step_part(spec: &SagaSpec, world: &World<Node>, journal: Journal, number: usize) -> Step {
    // After a start without a journal, show the steps that the next transfer will take.
    let is_new = journal.phase == TransferPhase::Undone
        && spec.last_undone_transfer != Some(journal.transfer_number);
    let node = node_for_step(number, journal.transfer_number + u64::from(is_new));
    let (head, key) = match number {
        0 => ("Record".to_string(), Key::node(node)),
        1 => (format!("Take from {}", account_owner(node)), Key("step", 1)),
        2 => (format!("Give to {}", account_owner(node)), Key("step", 2)),
        _ => ("Notify".into(), Key::node(node)),
    };
    let (sign, tone) = match step_state(world, journal, number) {
        StepState::NotRequested
            if journal.step_index == number && journal.phase == TransferPhase::Executing =>
        {
            (Some(Sign::Unknown), Tone::Special)
        }
        StepState::NotRequested
            if journal.step_index == number && journal.phase == TransferPhase::Undoing =>
        {
            (Some(Sign::Unknown), Tone::Bad)
        }
        StepState::NotRequested => (None, Tone::Pending),
        StepState::Done | StepState::Confirmed => (Some(Sign::Right), Tone::Plain),
        StepState::Undone if was_executed(spec, journal, number) => (None, Tone::Plain),
        StepState::Undone | StepState::Refused => (Some(Sign::Wrong), Tone::Bad),
    };
    // The banks show their faults on their own cards.
    let is_faulty = key == Key::node(node)
        && (has_refusal_fault(world, node, false) || has_refusal_fault(world, node, true));
    let sign = sign.or(is_faulty.then_some(Sign::Fault));
    let way = if tone == Tone::Pending { StepArrow::Open } else { StepArrow::Taken };
    Step { key, sign, head, tone, inside: Vec::new(), way, touch: Some(ClickAction::Node(node)) }
}

pub fn has_refusal_fault(world: &World<Node>, node: NodeId, is_undo: bool) -> bool {
    match world.node(node) {
        Some(Node::Step(step)) if is_undo => step.refuses_undo,
        Some(Node::Step(step)) => step.refuses_step,
        Some(Node::Coordinator(_)) | None => false,
    }
}

/// Returns the banks and the money in transit between them. Coins are numbered from Anna's side to Ben's, so that each
/// coin keeps its identity and can be animated as it moves.
fn money_parts(world: &World<Node>, journal: Journal, missing: i64) -> Vec<Part> {
    let [anna, ben] = [ANNAS_BANK, BENS_BANK].map(|node| record(world, node).balance / COIN_VALUE);
    let between = missing.max(0) as u64 / COIN_VALUE;

    let (title, tone) = match missing {
        0 => ("No money is in transit".into(), Tone::Quiet),
        1.. if journal.phase.is_finished() => (format!("${missing} is lost"), Tone::Bad),
        1.. => (format!("${missing} is in neither account"), Tone::Plain),
        _ => (format!("${} came from nowhere", -missing), Tone::Bad),
    };
    let sum = Part::note(
        format!("Others see ${} of ${TOTAL_MONEY}", TOTAL_MONEY as i64 - missing),
        Tone::Quiet,
    )
    .only(VisibilityCondition::Revealed);
    let coins = Coins {
        ids: (anna..anna + between).collect(),
        empty_slots: (TRANSFER_AMOUNT / COIN_VALUE).saturating_sub(between),
        value: COIN_VALUE,
        tone: Tone::Doubt,
    };
    let inside = vec![
        Part::text(Key::NONE, title, Size::Normal, tone),
        Part::unkeyed(PartKind::Coins(coins)),
        sum,
    ];
    let all = anna + between + ben;
    let row = vec![
        bank_card(world, ANNAS_BANK, (0..anna).collect()),
        Unit::band(Tone::Plain, inside).into_part(MONEY_IN_TRANSIT_KEY),
        bank_card(world, BENS_BANK, (all - ben..all).rev().collect()),
    ];
    let flow = |step, tone| {
        let bank = node_for_step(step, journal.transfer_number);
        let is_refused = has_refusal_fault(world, bank, journal.phase == TransferPhase::Undoing);
        let is_blocked =
            !world.config().is_choreography() && !can_run_step(world, journal, journal.step_index);
        match can_run_step(world, journal, step) && !is_refused && !is_blocked {
            true => Wire::new(MONEY_IN_TRANSIT_KEY, bank, Stroke::Arrow, tone),
            false => Wire::new(MONEY_IN_TRANSIT_KEY, bank, Stroke::Dashed, Tone::Quiet),
        }
    };
    let arrow = match journal.phase {
        _ if between == 0 || journal.phase.is_finished() => None,
        TransferPhase::Undoing => Some(flow(1, Tone::Doubt)),
        _ => Some(flow(2, Tone::Special)),
    };
    [Part::along(row)]
        .into_iter()
        .chain(arrow.map(|wire| wire.route(Route::AxisAligned).into_part()))
        .collect()
}

/// Returns a bank's card, which holds the coins with these `ids`.
fn bank_card(world: &World<Node>, node: NodeId, ids: Vec<u64>) -> Part {
    let StepRecord { balance: money, total_spent: spent, .. } = record(world, node);
    let unit = Unit::card(LAB.node_name(node)).corner(Part::text(
        Key::NONE,
        format!("${money}"),
        Size::Large,
        Tone::Plain,
    ));
    let unit = match () {
        () if let Some(stopped) = world.condition(node).filter(|it| *it != Condition::Up) => {
            unit.note(format!("Is {}", stopped.word()), Tone::Bad)
        }
        () if has_refusal_fault(world, node, false) => {
            unit.note("Refuses its step", Tone::Bad).tone(Tone::Bad).sign(Sign::Fault)
        }
        () if has_refusal_fault(world, node, true) => {
            unit.note("Refuses to undo", Tone::Bad).tone(Tone::Bad).sign(Sign::Fault)
        }
        () if spent > 0 => unit.note(format!("${spent} spent"), Tone::Doubt),
        () => unit,
    };
    let coins = Coins {
        empty_slots: 10_u64.saturating_sub(ids.len() as u64),
        ids,
        value: COIN_VALUE,
        tone: Tone::Special,
    };
    unit.children(vec![Part::unkeyed(PartKind::Coins(coins))]).into_node_part(node)
}

fn suggested_actions(world: &World<Node>, journal: Journal) -> Vec<SuggestedAction> {
    let nodes = || std::iter::once(COORDINATOR).chain(world.roster().all('s').iter().copied());
    let down = nodes().find(|node| world.condition(*node) == Some(Condition::Down));
    if let Some(down) = down {
        let label = format!("Restart {}", LAB.node_in_sentence(down));
        return vec![SuggestedAction::new(label, vec![Input::Restart(down)])];
    }
    let mut actions = Vec::new();
    let faulty = nodes().find(|node| {
        has_refusal_fault(world, *node, false) || has_refusal_fault(world, *node, true)
    });
    if let Some(faulty) = faulty {
        let mend = vec![Input::Command(faulty, "mend".into())];
        actions.push(SuggestedAction::new(
            format!("Let {} work again", LAB.node_in_sentence(faulty)),
            mend,
        ));
    }
    if faulty.is_none() {
        // The undo fails in the current transfer if the payee's bank has not been asked yet, and otherwise
        // in the next transfer.
        let early = journal.phase == TransferPhase::Executing && journal.step_index < 2;
        let next = journal.transfer_number + u64::from(!early);
        let (payer, payee) = (node_for_step(1, next), node_for_step(2, next));
        let fault = |node, what: &str| Input::Fault(node, what.into());
        actions
            .push(SuggestedAction::new("Let Ben's bank refuse", vec![fault(BENS_BANK, "refuse")]));
        actions.push(SuggestedAction::new(
            "Refuse, and let the undo fail, too".to_string(),
            vec![fault(payee, "refuse"), fault(payer, "refuse-undo")],
        ));
    }
    let step = world.flights().find(|(flight, msg)| {
        matches!(msg, Msg::Ask(Operation::Do, _))
            && (flight.to == ANNAS_BANK || flight.to == BENS_BANK)
    });
    match step {
        Some((flight, _)) => {
            actions.push(SuggestedAction::new(
                "Deliver this step twice",
                vec![Input::Duplicate(flight.id)],
            ));
        }
        None => actions.push(SuggestedAction::new(
            "Kill the transfer service",
            vec![Input::Crash(COORDINATOR)],
        )),
    }
    actions
}
