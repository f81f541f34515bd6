//! The stage: who has heard the news, in the order in which it spread.

use std::rc::Rc;

use faultline_sim::stage::{
    Act, Card, Cell, Cells, Key, Part, Saying, Sign, Size, Stage, Tone, Touch, Weight, What,
};
use faultline_sim::world::Happening;
use faultline_sim::{Condition, Input, NodeId, Span, Time, World};

use super::message::Status;
use super::node::Node;

/// At most so many rounds have a row of their own.
const ROUNDS: u64 = 5;

/// The last thing that happened to a member, and who has heard of it.
#[derive(Clone, Debug, Default)]
pub struct News {
    about: Option<About>,
    /// In the order of hearing.
    heard: Rc<Vec<Heard>>,
}

#[derive(Clone, Copy, Debug)]
struct About {
    node: NodeId,
    /// Whether it is there again, rather than gone.
    back: bool,
}

/// Who heard it, when, and from whom, if it did not notice by itself.
#[derive(Clone, Copy, Debug)]
struct Heard {
    by: NodeId,
    at: Time,
    from: Option<NodeId>,
}

impl News {
    /// To be called after each step.
    pub fn observe(&mut self, world: &World<Node>) {
        let last = world.last();
        let Some(id) = last.node else { return };
        let gone = world.condition(id) != Some(Condition::Up);
        let back = last.happening == Happening::Start && self.about.is_some_and(|it| it.node == id);
        if last.happening == Happening::Disturbed && gone || back {
            *self = News { about: Some(About { node: id, back }), heard: Rc::default() };
            return;
        }
        let Some(about) = self.about.filter(|about| about.node != id) else { return };
        let Some(member) = world.node(id).and_then(|node| node.member(about.node)) else { return };
        let knows = match about.back {
            true => {
                let life = world.durable(about.node).map_or(0, |own| own.incarnation);
                member.status == Status::Alive && member.incarnation >= life
            }
            false => member.status != Status::Alive,
        };
        if knows && !self.heard.iter().any(|heard| heard.by == id) {
            let from = match last.happening {
                Happening::Deliver { from, .. } => Some(from),
                _ => None,
            };
            Rc::make_mut(&mut self.heard).push(Heard { by: id, at: world.now(), from });
        }
    }
}

pub fn stage(world: &World<Node>, news: &News) -> Stage {
    let ids = world.roster().ids();
    let Some(about) = news.about else {
        let cells = ids.iter().map(|id| cell(world, *id, Tone::Plain)).collect();
        let text = format!("{} members. In each period, each of them probes one other.", ids.len());
        let parts =
            vec![Part::new(Key("members", 0), What::Cells(Cells { cells, across: 0, text }))];
        return Stage { parts, acts: acts(world, None), sayings: Vec::new() };
    };
    let period = world.config().period;
    let first = news.heard.first().map_or(Time::ZERO, |heard| heard.at);
    let round = |heard: &Heard| (heard.at.since(first).us() / period.us().max(1)).min(ROUNDS - 1);
    let mut rows = Vec::new();
    let line = |number: u64, text: String, cells: Vec<Cell>| {
        let words = Part::text(Key("when", number), text, Size::Normal, Tone::Plain);
        let cells = Cells { cells, across: 0, text: String::new() };
        vec![words, Part::new(Key("round", number), What::Cells(cells))]
    };
    let mut known = 0;
    for number in 0..ROUNDS {
        let own: Vec<&Heard> = news.heard.iter().filter(|heard| round(heard) == number).collect();
        if own.is_empty() {
            continue;
        }
        known += own.len();
        let text = match number {
            0 => format!("at first: {known} know"),
            number if number + 1 == ROUNDS => format!("later: {known} know"),
            _ => format!("after {}: {known} know", Span(period.us() * number)),
        };
        let cells = own.iter().map(|heard| cell(world, heard.by, Tone::Special)).collect();
        rows.push(line(number, text, cells));
    }
    let waits =
        |id: &&NodeId| **id != about.node && !news.heard.iter().any(|heard| heard.by == **id);
    let cells: Vec<Cell> =
        ids.iter().filter(waits).map(|id| cell(world, *id, Tone::Pending)).collect();
    if !cells.is_empty() {
        rows.push(line(ROUNDS, format!("{} do not know yet", cells.len()), cells));
    }
    let table = What::Table { heads: vec!["", ""], rows };
    let parts = vec![subject(world, about), Part::new(Key("rounds", 0), table)];
    let sayings = saying(world, news, about).into_iter().collect();
    Stage { parts, acts: acts(world, Some(about)), sayings }
}

fn cell(world: &World<Node>, id: NodeId, tone: Tone) -> Cell {
    let up = world.condition(id) == Some(Condition::Up);
    Cell {
        key: Key::node(id),
        value: id.number().to_string(),
        computed: true,
        tone: if up { tone } else { Tone::Gone },
        sign: (!up).then_some(Sign::Fault),
        touch: Some(Touch::Node(id)),
    }
}

fn subject(world: &World<Node>, About { node, .. }: About) -> Part {
    let condition = world.condition(node);
    let (word, tone, sign) = match condition {
        Some(Condition::Up) => ("is up again", Tone::Plain, None),
        Some(Condition::Paused) => {
            ("is paused and does not answer", Tone::Plain, Some(Sign::Fault))
        }
        Some(Condition::Down) | None => ("has crashed", Tone::Gone, Some(Sign::Fault)),
    };
    let card = Card { sign, head: format!("Member {node}"), lines: vec![word.into()], tone };
    let card = Part::new(Key::node(node), What::Card(card)).touch(Touch::Node(node));
    let legend = "Blue members know about it. Each passes it on with the messages that it sends \
                  anyway.";
    Part::row(
        Key("subject", 0),
        vec![card, Part::text(Key("legend", 0), legend, Size::Small, Tone::Quiet)],
    )
}

fn saying(world: &World<Node>, news: &News, about: About) -> Option<Saying> {
    let (node, all) = (about.node, world.roster().ids().len() - 1);
    let what = match (about.back, world.condition(node)) {
        (true, Some(Condition::Up)) => format!("{node} is back"),
        (false, Some(Condition::Paused)) => format!("{node} is paused"),
        (false, Some(Condition::Down)) => format!("{node} has crashed"),
        _ => return None,
    };
    let heard = news.heard.len();
    let text = match heard {
        0 => format!("{what}, and no member has noticed yet"),
        heard if heard == all => format!("{what}, and all {all} others know about it"),
        heard => format!("{what}, and {heard} of {all} others know about it"),
    };
    let told = news.heard.iter().filter(|heard| heard.from.is_some()).count();
    let more =
        format!("{told} learned it from another member, from a message that was sent anyway.");
    Some(Saying::new(Weight::Point, text, if told > 0 { more } else { String::new() }))
}

fn acts(world: &World<Node>, about: Option<About>) -> Vec<Act> {
    let ids = world.roster().ids();
    let node = about.map_or(ids[ids.len() / 3], |about| about.node);
    let mut acts = vec![match world.condition(node) {
        Some(Condition::Up) => Act::new(format!("Crash member {node}"), vec![Input::Crash(node)]),
        Some(Condition::Paused) => {
            Act::new(format!("Resume member {node}"), vec![Input::Resume(node)])
        }
        Some(Condition::Down) | None => {
            Act::new(format!("Start member {node} again"), vec![Input::Restart(node)])
        }
    }];
    let others: Vec<NodeId> = ids.iter().copied().filter(|id| *id != node).collect();
    if let [liar, victim, ..] = others[..]
        && world.condition(liar) == Some(Condition::Up)
    {
        let lie = Input::Fault(liar, format!("slander {victim}"));
        acts.push(Act::new(format!("Let {liar} claim that {victim} has failed"), vec![lie]));
    }
    acts
}
