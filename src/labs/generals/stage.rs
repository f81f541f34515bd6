//! The stage: what each general has told each other one, and what they make of it. Whatever a general says can be
//! changed with a click: then it lies.

use faultline_kit::words::listed;
use faultline_sim::stage::{
    Act, Card, Cell, Cells, Column, Grid, GridRow, Key, Part, Saying, Sign, Stage, Tone, Touch,
    Weight, What,
};
use faultline_sim::{Condition, Input, NodeId, World};

use super::council::{COMMANDER, Lie, Order, Way};
use super::lies::{AllLies, Tried, astray};
use super::node::General;
use super::spec::{GeneralsSpec, generals, place};

/// With more lies than this, each of them is no longer drawn.
const LIES_DRAWN: usize = 64;

pub fn stage(world: &World<General>, spec: &GeneralsSpec) -> Stage {
    let said = Part::new(Key("said", 0), What::Grid(grid(world, spec)));
    let beside: Vec<Part> = verdict(spec).into_iter().chain(tried(spec)).collect();
    let beside = Part::column(Key("beside", 0), beside);
    Stage {
        parts: vec![Part::row(Key("all", 0), vec![said, beside])],
        acts: acts(world, spec),
        sayings: sayings(world, spec),
    }
}

/// A column for each general, and a row for what each of them says to the others.
fn grid(world: &World<General>, spec: &GeneralsSpec) -> Grid {
    let all: Vec<NodeId> = world.config().plan(0).all().collect();
    let astray = astray(&spec.decided);
    let columns = all.iter().map(|id| column(world, *id, astray.contains(id))).collect();
    let says = |speaker: &NodeId| {
        let lies = world.node(*speaker).is_some_and(|it| !it.lies.is_empty());
        GridRow {
            text: match (is_crowded(world), lies) {
                (true, _) => speaker.to_string(),
                (false, true) => format!("{speaker} lies"),
                (false, false) => format!("{speaker} says"),
            },
            cells: all.iter().map(|hearer| cell(world, *speaker, *hearer)).collect(),
            does: format!("Let {speaker} say something else to"),
            note: String::new(),
            sign: None,
            lit: false,
        }
    };
    let speaks = |speaker: &&NodeId| **speaker == COMMANDER || world.config().reports > 0;
    Grid { columns, rows: all.iter().filter(speaks).map(says).collect() }
}

/// Whether there are so many generals that there is room for their names only.
fn is_crowded(world: &World<General>) -> bool {
    world.config().generals > 4
}

fn column(world: &World<General>, id: NodeId, is_astray: bool) -> Column {
    let general = world.node(id);
    let does = general.and_then(|it| it.does);
    let is_up = world.condition(id) == Some(Condition::Up);
    let is_loyal = general.is_some_and(|it| it.lies.is_empty());
    let (note, tone) = match (is_up, is_loyal, does) {
        (false, _, _) => ("is silent", Tone::Gone),
        (true, false, _) => ("traitor", Tone::Special),
        (true, true, None) => ("waits", Tone::Plain),
        (true, true, Some(order)) => {
            (acts_so(order), if is_astray { Tone::Bad } else { Tone::Plain })
        }
    };
    let head = match (is_crowded(world), id == COMMANDER) {
        (true, _) => id.to_string(),
        (false, true) => format!("Commander {id}"),
        (false, false) => format!("General {id}"),
    };
    Column {
        key: Key::node(id),
        head,
        note: note.into(),
        tone,
        framed: true,
        touch: Some((Touch::Node(id), format!("Select general {id}"))),
    }
}

fn acts_so(order: Order) -> &'static str {
    match order {
        Order::Attack => "attacks",
        Order::Retreat => "retreats",
    }
}

/// What one general has said to another in this battle, or, of a liar, what it is going to say.
fn cell(world: &World<General>, speaker: NodeId, hearer: NodeId) -> Cell {
    let key = Key("word", (place(speaker) * 10 + place(hearer)) as u64);
    let none = Cell {
        key,
        value: String::new(),
        computed: false,
        tone: Tone::Pending,
        sign: None,
        touch: None,
    };
    if (speaker, hearer) == (COMMANDER, COMMANDER) {
        let value = world.config().order.word().into();
        return Cell { value, computed: true, tone: Tone::Plain, ..none };
    }
    if speaker == hearer || hearer == COMMANDER {
        return none;
    }
    let lie = world.node(speaker).and_then(|it| it.lies.to(hearer));
    let heard = heard(world, speaker, hearer);
    let (value, other) = match (lie, heard) {
        (Some(Lie::Nothing), _) => ("nothing", Order::Attack),
        (Some(Lie::Order(order)), _) | (None, Some(order)) => (order.word(), order.opposite()),
        (None, None) => ("…", world.config().order.opposite()),
    };
    let touch = world.node(speaker).map(|_| Touch::Do(tell(speaker, hearer, other)));
    let (tone, sign) = match lie {
        Some(_) => (Tone::Special, Some(Sign::Liar)),
        None => (Tone::Plain, None),
    };
    Cell { value: value.into(), tone, sign, touch, ..none }
}

/// After the last round of reports, what the others have said of the speaker counts, too.
fn heard(world: &World<General>, speaker: NodeId, hearer: NodeId) -> Option<Order> {
    let general = world.node(hearer)?;
    let council = general.council.as_ref()?;
    let direct = Way::default().by(COMMANDER);
    let way = if speaker == COMMANDER { direct } else { direct.by(speaker) };
    let order = council.heard.get(&way).copied()?;
    let is_checked = speaker != COMMANDER && !council.plan.signed && !general.listens();
    Some(if is_checked { council.believe(way, world.config().flaw) } else { order })
}

fn tell(liar: NodeId, to: NodeId, order: Order) -> Input {
    Input::Fault(liar, format!("tell {to} {}", order.word()))
}

/// What the loyal generals do: `n1 attacks, n2 and n4 retreat`.
fn verdict(spec: &GeneralsSpec) -> Option<Part> {
    let (_, first) = spec.decided.first()?;
    let is_split = !astray(&spec.decided).is_empty();
    let (sign, tone, line) = match is_split {
        true => (Sign::Wrong, Tone::Bad, "The battle is lost."),
        false => (Sign::Right, Tone::Good, "The loyal generals act together."),
    };
    let head = match is_split {
        true => split(spec),
        false => format!("{} {}", names(spec, *first), does(spec, *first)),
    };
    let card = Card { sign: Some(sign), head, lines: vec![line.into()], tone };
    Some(Part::new(Key("verdict", 0), What::Card(card)))
}

fn those(spec: &GeneralsSpec, order: Order) -> Vec<NodeId> {
    spec.decided.iter().filter(|(_, does)| *does == order).map(|(general, _)| *general).collect()
}

/// `n1, n2 and n4`.
fn names(spec: &GeneralsSpec, order: Order) -> String {
    listed(&those(spec, order))
}

fn does(spec: &GeneralsSpec, order: Order) -> &'static str {
    match those(spec, order).len() {
        1 => acts_so(order),
        _ => order.word(),
    }
}

fn split(spec: &GeneralsSpec) -> String {
    let half = |order| format!("{} {}", names(spec, order), does(spec, order));
    format!("{}, {}", half(Order::Attack), half(Order::Retreat))
}

/// One cell for each battle that was played with another lie.
fn tried(spec: &GeneralsSpec) -> Option<Part> {
    let tried = spec.tried.as_ref()?;
    let cell = |(place, lost): (usize, &bool)| Cell {
        key: Key("lie", place as u64),
        value: String::new(),
        computed: false,
        tone: if *lost { Tone::Bad } else { Tone::Good },
        sign: None,
        touch: None,
    };
    let cells = match tried.lost.len() {
        0..=LIES_DRAWN => tried.lost.iter().enumerate().map(cell).collect(),
        _ => Vec::new(),
    };
    let cells = Cells { cells, across: 16, text: outcome(tried) };
    Some(Part::new(Key("tried", 0), What::Cells(cells)))
}

fn outcome(tried: &Tried) -> String {
    let lost = tried.lost.iter().filter(|lost| **lost).count();
    let liars = listed(&tried.liars);
    match tried.lost.is_empty() {
        _ if tried.liars.is_empty() => {
            format!("Nobody lies: {} battles, {lost} lost", tried.battles)
        }
        true => format!("{liars} could lie in {} ways: too many to try", tried.battles),
        false => format!("Every lie of {liars}: {} battles, {lost} lost", tried.battles),
    }
}

fn acts(world: &World<General>, spec: &GeneralsSpec) -> Vec<Act> {
    let config = world.config();
    let all: Vec<NodeId> = config.plan(0).all().collect();
    let is_down = |node: &&NodeId| world.condition(**node) == Some(Condition::Down);
    if let Some(down) = all.iter().find(is_down) {
        return vec![Act::new(format!("Start {down} again"), vec![Input::Restart(*down)])];
    }
    let liars = liars(world);
    let ask = |node: NodeId, what: &str| Input::Command(node, what.into());
    let (last, victim) = (all[all.len() - 1], NodeId::server(2));
    let is_lost = !astray(&spec.decided).is_empty();
    let tried = spec.tried.as_ref().filter(|tried| liars.iter().all(|it| tried.liars.contains(it)));
    let works = tried.and_then(|tried| Some((tried, tried.works.as_ref()?)));
    let mut acts = Vec::new();
    match works {
        _ if is_lost && all.len() == 3 && !config.signed => {
            let four = vec![Input::Set("generals".into(), 4)];
            acts.push(Act::new("Add a fourth general", four));
        }
        Some((tried, (order, lies))) if !is_lost => acts.push(tell_all(&tried.liars, *order, lies)),
        Some(_) | None => {}
    }
    let Some(liar) = liars.last().copied() else {
        let label = format!("Let {last} lie to {victim}");
        acts.push(lie(&[last], victim, config.order, label));
        if tried.is_none() {
            let label = format!("Try every lie of {last}");
            acts.push(Act::new(label, vec![ask(last, "try-every-lie")]));
        }
        let label = format!("Let the commander lie to {victim}");
        acts.push(lie(&[COMMANDER], victim, config.order, label));
        return acts;
    };
    if tried.is_none() {
        acts.push(Act::new("Try every lie", vec![ask(liar, "try-every-lie")]));
    }
    let loyal = |node: &&NodeId| !liars.contains(node) && **node != victim && **node != COMMANDER;
    if let (false, [one], Some(second)) = (is_lost, &liars[..], all.iter().rev().find(loyal)) {
        let label = format!("Let {second} lie, too");
        acts.push(lie(&[*one, *second], victim, config.order, label));
    }
    let truth = Act::new("Tell the truth", liars.iter().map(|it| ask(*it, "mend")).collect());
    acts.insert(acts.len().min(2), truth);
    let sign = |on| vec![Input::Set("signatures".into(), on)];
    acts.push(match config.signed {
        true => Act::new("Without signatures again", sign(0)),
        false => Act::new("Let them sign what they say", sign(1)),
    });
    acts
}

fn liars(world: &World<General>) -> Vec<NodeId> {
    generals(world).filter(|it| !it.lies.is_empty()).map(|it| it.me).collect()
}

/// Tells somebody the contrary of the order.
fn lie(liars: &[NodeId], to: NodeId, order: Order, label: String) -> Act {
    let lies = liars.iter().filter(|liar| **liar != to).map(|it| tell(*it, to, order.opposite()));
    Act::new(label, lies.collect())
}

/// Lets the traitors say what was found to work.
fn tell_all(liars: &[NodeId], order: Order, lies: &AllLies) -> Act {
    let mut inputs = vec![Input::Set("order".into(), order as u64)];
    for liar in liars {
        inputs.push(Input::Command(*liar, "mend".into()));
        for to in (1..=lies.len() as u8).map(NodeId::server) {
            if let Some(lie) = lies[place(*liar)].to(to) {
                inputs.push(Input::Fault(*liar, format!("tell {to} {lie}")));
            }
        }
    }
    Act::new("Tell the lie that works", inputs)
}

fn sayings(world: &World<General>, spec: &GeneralsSpec) -> Vec<Saying> {
    let liars = liars(world);
    let astray = astray(&spec.decided);
    let is_asked = |tried: &&std::rc::Rc<Tried>| {
        !tried.lost.is_empty() && liars.iter().all(|it| tried.liars.contains(it))
    };
    let mut sayings = Vec::new();
    if astray.is_empty() && !liars.is_empty() && !spec.decided.is_empty() {
        let lie = if liars.len() == 1 { "lies" } else { "lie" };
        let text = format!("{} {lie}, and the loyal generals still act together", listed(&liars));
        sayings.push(Saying::new(Weight::Wrong, text, ""));
    }
    if let Some(tried) = spec.tried.as_ref().filter(is_asked) {
        let who = listed(&tried.liars);
        let text = match tried.works {
            _ if tried.liars.is_empty() => "Without a lie, all generals act together".to_string(),
            Some(_) => format!("There is a lie of {who} that splits the loyal generals"),
            None => format!("Whatever {who} may say, the loyal generals stay together"),
        };
        sayings.push(Saying::new(Weight::Point, text, outcome(tried)));
    }
    let catches = |it: &General| Some((it.me, it.caught.filter(|_| it.lies.is_empty())?));
    if let Some((general, liar)) = generals(world).find_map(catches) {
        let text = format!("{general} can prove that {liar} has lied");
        sayings.push(Saying::new(Weight::Point, text, "A signature cannot be changed on its way"));
    }
    if !astray.is_empty() {
        let (text, more) = match spec.torn.filter(|_| !liars.is_empty()) {
            Some(torn) => (
                format!("{}: {torn} cannot know who lies", split(spec)),
                "It has heard both orders, and has no way to tell which is right",
            ),
            None => (split(spec), ""),
        };
        sayings.push(Saying::new(Weight::Point, text, more));
    }
    sayings
}
