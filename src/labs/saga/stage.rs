//! The stage: the steps run to the right, their undoing to the left below them, and the purses always add up,
//! "nowhere" included.

use faultline_sim::stage::{
    Act, Chain, Key, Machine, Part as Shown, Saying, Sign, Size, Stage, Step as Box, Tone, Touch,
    Way, Weight, What,
};
use faultline_sim::{Condition, Input, NodeId, World};

use super::coordinator::{Journal, Phase};
use super::message::{ANNA, BEN, Deed, Msg, STEPS, TRANSFERS, node_of};
use super::node::Part;
use super::spec::{TOTAL, journal, missing, record};
use super::step::State;

pub fn stage(world: &World<Part>) -> Stage {
    let journal = journal(world);
    let steps = if world.config().is_printed() { 1..3 } else { 0..STEPS };
    let chain = |back| {
        let boxes = steps.clone().map(|step| one(world, journal, step, back));
        What::Chain(Chain { steps: boxes.collect(), back })
    };
    let missing = missing(world);
    Stage {
        parts: vec![
            Shown::new(Key("steps", 0), chain(false)),
            Shown::new(Key("steps", 1), chain(true)),
            purses(world, journal.phase, missing),
        ],
        acts: acts(world, journal),
        sayings: saying(world, journal, missing).into_iter().collect(),
    }
}

fn name(node: NodeId) -> &'static str {
    if node == ANNA { "Anna" } else { "Ben" }
}

/// A step, or what undoes it.
fn one(world: &World<Part>, journal: Journal, step: usize, back: bool) -> Box {
    let Journal { transfer, phase, step: asked } = journal;
    let node = node_of(step, transfer);
    let record = record(world, node);
    let state = if record.transfer == transfer && transfer > 0 { record.state } else { State::Not };
    let head = match (step, back) {
        (0, false) => "Record the transfer".to_string(),
        (0, true) => "Cancel the record".to_string(),
        (1, false) => format!("Take 30 from {}", name(node)),
        (1, true) => format!("Give {} 30 back", name(node)),
        (2, false) => format!("Give 30 to {}", name(node)),
        (2, true) => "Take the 30 back".to_string(),
        (_, false) => "Notify both".to_string(),
        (_, true) => "Report the failure".to_string(),
    };
    let is_asked = asked == step && phase == if back { Phase::Undoing } else { Phase::Doing };
    let (sign, tone) = match (state, back) {
        _ if is_asked => (Some(Sign::Unknown), Tone::Special),
        (State::Done | State::Confirmed, false) => (Some(Sign::Right), Tone::Plain),
        (State::Undone, false) => (None, Tone::Gone),
        (State::Undone, true) => (Some(Sign::Right), Tone::Plain),
        (State::Refused, false) => (Some(Sign::Wrong), Tone::Bad),
        (State::Not | State::Refused, _) | (State::Done | State::Confirmed, true) => {
            (None, Tone::Pending)
        }
    };
    let note = match world.condition(node) {
        Some(Condition::Down) => "crashed",
        Some(Condition::Paused) => "paused",
        _ if refuses(world, node, back) => "refuses",
        _ => "",
    };
    let note = (!note.is_empty()).then(|| {
        Shown::text(
            Key(if back { "undo" } else { "do" }, step as u64),
            note,
            Size::Small,
            Tone::Bad,
        )
    });
    Box {
        key: Key(if back { "undo step" } else { "step" }, step as u64),
        sign,
        head,
        tone,
        inside: note.into_iter().collect(),
        way: if tone == Tone::Pending { Way::Open } else { Way::Taken },
        touch: Some(Touch::Node(node)),
    }
}

fn refuses(world: &World<Part>, node: NodeId, back: bool) -> bool {
    match world.node(node) {
        Some(Part::Step(step)) if back => step.refuses_undo,
        Some(Part::Step(step)) => step.refuses,
        Some(Part::Coordinator(_)) | None => false,
    }
}

fn purses(world: &World<Part>, phase: Phase, missing: i64) -> Shown {
    let purse = |number: u64, title: String, note: String, amount: String, tone| {
        let amount = Shown::text(Key("amount", number), amount, Size::Large, Tone::Plain);
        let machine = Machine { title, note, tone, inside: vec![amount] };
        Shown::new(Key("purse", number), What::Machine(machine))
    };
    let account = |node: NodeId| {
        let record = record(world, node);
        let note = if record.spent > 0 { format!("{} spent", record.spent) } else { String::new() };
        let number = node.number().into();
        purse(number, name(node).into(), note, record.money.to_string(), Tone::Plain)
    };
    let sign =
        |number: u64, text: &str| Shown::text(Key("sign", number), text, Size::Large, Tone::Quiet);
    let (title, tone) = match missing {
        0 => ("In transfer", Tone::Pending),
        1.. if phase.is_over() => ("Lost", Tone::Bad),
        1.. => ("Missing", Tone::Bad),
        _ => ("Too much", Tone::Bad),
    };
    let nowhere = purse(0, title.into(), String::new(), missing.to_string(), tone);
    let seen = (TOTAL as i64 - missing).to_string();
    let sum = purse(9, "Both accounts".into(), String::new(), seen, Tone::Pending);
    let parts = vec![
        account(ANNA),
        sign(0, "+"),
        account(BEN),
        sign(1, "="),
        sum,
        Shown::text(Key("total", 0), format!("of {TOTAL}"), Size::Normal, Tone::Quiet),
        nowhere,
    ];
    Shown::row(Key("purses", 0), parts)
}

fn acts(world: &World<Part>, journal: Journal) -> Vec<Act> {
    let nodes = || std::iter::once(TRANSFERS).chain(world.roster().all('s').iter().copied());
    let down = nodes().find(|node| world.condition(*node) == Some(Condition::Down));
    if let Some(down) = down {
        let what =
            if down == TRANSFERS { "the transfer service".into() } else { format!("{down}") };
        return vec![Act::new(format!("Start {what} again"), vec![Input::Restart(down)])];
    }
    let mut acts = Vec::new();
    let ill = nodes().find(|node| refuses(world, *node, false) || refuses(world, *node, true));
    if let Some(ill) = ill {
        let mend = vec![Input::Command(ill, "mend".into())];
        acts.push(Act::new(format!("Let {ill} work again"), mend));
    }
    if ill.is_none() {
        // The transfer that will notice: this one, if both banks are still to be asked.
        let early = journal.phase == Phase::Doing && journal.step < 2;
        let next = journal.transfer + u64::from(!early);
        let (payer, payee) = (node_of(1, next), node_of(2, next));
        let fault = |node, what: &str| Input::Fault(node, what.into());
        acts.push(Act::new(
            format!("Let {}'s bank refuse", name(payee)),
            vec![fault(payee, "refuse")],
        ));
        acts.push(Act::new(
            "Refuse, and let the undo fail, too".to_string(),
            vec![fault(payee, "refuse"), fault(payer, "refuse-undo")],
        ));
    }
    let step = world.flights().find(|(flight, msg)| {
        matches!(msg, Msg::Ask(Deed::Do, _)) && (flight.to == ANNA || flight.to == BEN)
    });
    match step {
        Some((flight, _)) => {
            acts.push(Act::new("Deliver this step twice", vec![Input::Duplicate(flight.id)]));
        }
        None => acts.push(Act::new("Crash the transfer service", vec![Input::Crash(TRANSFERS)])),
    }
    acts
}

fn saying(world: &World<Part>, journal: Journal, missing: i64) -> Option<Saying> {
    let up = world.node(TRANSFERS).is_some();
    let sum = TOTAL as i64 - missing;
    let stuck = journal.phase == Phase::Undoing
        && refuses(world, node_of(journal.step, journal.transfer), true);
    let (weight, text, more) = match journal.phase {
        phase if phase.is_over() && missing > 0 && up => (
            Weight::Point,
            format!("The transfer is over, and {missing} are lost forever"),
            format!("Both accounts have {sum} together, and no service looks for the rest."),
        ),
        phase if phase.is_over() && missing < 0 && up => (
            Weight::Point,
            format!("The transfer is over, and {} have appeared from nowhere", -missing),
            format!("Both accounts have {sum} together."),
        ),
        _ if !up && missing != 0 => (
            Weight::Point,
            "The transfer service has crashed while 30 were in neither account".into(),
            "After a restart, it resumes the transfer from its disk.".to_string(),
        ),
        Phase::Undoing if stuck => (
            Weight::Point,
            "The undo fails and is retried until it works".into(),
            format!("Until then both accounts have only {sum} together."),
        ),
        Phase::Undoing => (
            Weight::Point,
            "The transfer cannot be completed: its steps are undone, the last one first".into(),
            format!("Both accounts have {sum} together at this moment."),
        ),
        _ if missing > 0 => (
            Weight::Notable,
            format!("{missing} are in neither account at this moment, and others can see that"),
            format!("Both accounts have {sum} together."),
        ),
        _ => return None,
    };
    Some(Saying::new(weight, text, more))
}
