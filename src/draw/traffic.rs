//! Messages on the stage: one by one while they are few, as a flow where a link carries many.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_sim::trace::{Cause, Loss};
use faultline_sim::view::{Envelope, Fate, Flight};
use faultline_sim::{MsgId, NodeId, Scene, Step, Time};

use super::notes::link_notes;
use super::pills::{Pill, pill_at, pill_half, pills};
use super::ring::{Point, Rect, Ring, Seat, way};
use faultline_play::words::{initials, kind_words};

/// From so many messages in one direction of a link on, a flow is drawn.
const FLOW_MIN: usize = 5;
/// At most so many messages are drawn one by one; beyond that, every link shows its flow.
const SINGLES_MAX: usize = 40;
/// While time stands still, each message of a flow is seen in its place, if there are no more in all.
const BEADS_MAX: usize = 200;
/// How far along its way a message gets that meets a cut, that the link loses, or that nobody takes.
const CUT_AT: f64 = 0.5;
const LOST_AT: f64 = 0.8;
const REFUSED_AT: f64 = ARRIVED_AT;
/// What a message says stands beside its kind if it has no more letters.
const BRIEF: usize = 24;
/// Where on its way a message stands while motion is not wanted.
const STILL_AT: f64 = 0.42;

/// What is on its way, as the stage shows it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Traffic {
    pub singles: Vec<Single>,
    pub flows: Vec<Flow>,
    /// The numbers of the flows.
    pub pills: Vec<Pill>,
    /// Where messages and words are while time stands still, so that no other words are put there.
    pub taken: Vec<Rect>,
}

/// A message that is drawn by itself.
#[derive(Clone, Debug, PartialEq)]
pub struct Single {
    pub id: MsgId,
    /// What stands on it: its kind in letters; of something larger, how far that has come: `4/7`. Nothing where there is
    /// no room for letters: in a flow, or on another message.
    pub tag: String,
    /// What can be seen of its fate. That the link will lose it, nobody knows.
    pub fate: Option<&'static str>,
    pub label: Option<Label>,
}

/// Words beside a message, where there is room for them.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    /// How far below the message's middle they stand.
    pub below: f64,
    pub text: String,
}

/// Many messages in one direction of a link.
#[derive(Clone, Debug, PartialEq)]
pub struct Flow {
    pub from: NodeId,
    pub to: NodeId,
    pub amount: Amount,
    /// The kind that most of them are of.
    pub kind: &'static str,
}

/// How much flows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Amount {
    /// So many messages are on their way.
    Now(u64),
    /// So many a simulated second came to their end: arrived, and did not arrive.
    Rate { arrived: u64, lost: u64 },
}

/// What ended in these steps, which are all since a moment, for each link with several messages. Where so
/// many pass that nobody could see each, this is what there is to see.
pub fn streams(steps: &[Rc<Step>], since: Time, now: Time) -> Vec<Flow> {
    let time = now.since(since).us().max(1);
    let mut links: BTreeMap<(NodeId, NodeId), (Vec<&Envelope>, u64)> = BTreeMap::new();
    for step in steps {
        let (message, lost) = match &step.cause {
            Cause::Deliver(message) => (message, 0),
            Cause::Undelivered { message, .. } => (message, 1),
            Cause::Start | Cause::Timer(_) | Cause::Input { .. } | Cause::Held(_) => continue,
        };
        let (messages, all_lost) = links.entry((message.from, message.to)).or_default();
        messages.push(message);
        *all_lost += lost;
    }
    let rate = |count: u64| two_digits((count * 1_000_000).div_ceil(time));
    let flow = |((from, to), (messages, lost)): ((NodeId, NodeId), (Vec<&Envelope>, u64))| {
        let arrived = rate(messages.len() as u64 - lost);
        let kind = commonest(messages.iter().map(|message| message.kind));
        Flow { from, to, amount: Amount::Rate { arrived, lost: rate(lost) }, kind }
    };
    links.into_iter().filter(|(_, (messages, _))| messages.len() >= FLOW_MIN).map(flow).collect()
}

/// Rounded to two digits, so that a number that is renewed all the time can be read.
fn two_digits(number: u64) -> u64 {
    let mut unit = 1;
    while number / unit >= 100 {
        unit *= 10;
    }
    (number + unit / 2) / unit * unit
}

/// What to draw of the messages in flight. Words stand beside them, and those of a flow are told apart,
/// only while time stands still; `chosen` is always drawn by itself. With `streams`, those are shown in their place, and only what
/// waits at a node beside them. No words are put where the traces of `recent` messages are.
pub fn traffic(
    scene: &Scene,
    ring: &Ring,
    chosen: Option<MsgId>,
    moving: bool,
    streams: Option<&[Flow]>,
    recent: &[Rc<Step>],
) -> Traffic {
    let mut links: BTreeMap<(NodeId, NodeId), Vec<&Flight>> = BTreeMap::new();
    for flight in &scene.messages {
        links.entry((flight.message.from, flight.message.to)).or_default().push(flight);
    }
    let crowded = scene.messages.len() > SINGLES_MAX;
    let flows = |flights: &[&Flight]| {
        streams.is_some() || flights.len() >= if crowded { 2 } else { FLOW_MIN }
    };
    let beads = !moving && streams.is_none() && scene.messages.len() <= BEADS_MAX;
    let mut shown = Traffic::default();
    let mut labels = Labels::default();
    labels.taken.extend(link_notes(scene, ring).into_iter().map(|note| note.rect));
    let traces = recent.iter().filter_map(|step| trace_of(&step.cause, ring));
    labels.taken.extend(traces.map(|(at, half)| pill_at(at, half, ring.unit)));
    for flight in scene.messages.iter().filter(|flight| {
        let message = &flight.message;
        !flows(&links[&(message.from, message.to)]) || chosen == Some(message.id)
    }) {
        let at = flight_at(flight, ring, scene.time, false);
        labels.taken.push(pill_at(at, pill_half(&tag(&flight.message)), ring.unit));
    }
    shown.flows = streams.unwrap_or_default().to_vec();
    for (&(from, to), flights) in links.iter() {
        let mut flights = flights.clone();
        if streams.is_some() {
            let streams = |flow: &Flow| (flow.from, flow.to) == (from, to);
            flights.retain(|flight| flight.fate == Fate::Waiting);
            if flights.is_empty() || shown.flows.iter().any(streams) {
                continue;
            }
        }
        if flows(&flights) {
            let amount = Amount::Now(flights.len() as u64);
            let kind = commonest(flights.iter().map(|flight| flight.message.kind));
            shown.flows.push(Flow { from, to, amount, kind });
        }
    }
    shown.pills = pills(&shown.flows, ring);
    labels.taken.extend(shown.pills.iter().map(|pill| pill.rect(ring.unit)));
    // The chosen message keeps its letters.
    let place = |flight: &Flight| flight_at(flight, ring, scene.time, false);
    let is_chosen = |flight: &&Flight| chosen == Some(flight.message.id);
    let mut lettered: Vec<(Point, Rect)> = Vec::new();
    lettered.extend(scene.messages.iter().find(is_chosen).map(|it| room_of(it, place(it), ring)));
    for flight in &scene.messages {
        let message = &flight.message;
        let many = flows(&links[&(message.from, message.to)]);
        if many && chosen != Some(message.id) {
            // What waits lies at one place, where the flow's number tells it.
            if beads && flight.fate != Fate::Waiting {
                let (id, tag) = (message.id, String::new());
                shown.singles.push(Single { id, tag, fate: visible(flight.fate), label: None });
            }
            continue;
        }
        let at = place(flight);
        let chosen = chosen == Some(message.id);
        let room = room_of(flight, at, ring);
        if beads && !chosen && lettered.iter().any(|other| covers_half(other, &room, ring.unit)) {
            let (id, tag) = (message.id, String::new());
            shown.singles.push(Single { id, tag, fate: visible(flight.fate), label: None });
            continue;
        }
        lettered.push(room);
        let fate = visible(flight.fate);
        let wanted = chosen || fate.is_some() || !moving && labels.is_new(flight);
        let kind = kind_words(message);
        // The content of a learner's message begins with its kind.
        let own = message.text.strip_prefix(message.kind);
        let content = own.filter(|rest| rest.is_empty() || rest.starts_with(' '));
        let content = content.map_or_else(|| format!(" {}", message.text), str::to_string);
        let text = match fate {
            Some(fate) => format!("{kind} ({fate})"),
            None if chosen && !moving => format!("{kind}{content}"),
            None => kind,
        };
        // What it says too, if that is a word or two and has room.
        let whole = format!("{text}{content}");
        let brief = !moving && !chosen && fate.is_none() && message.text.len() <= BRIEF;
        let label = wanted.then(|| {
            let whole = if brief { labels.place(ring, at, whole) } else { None };
            whole.or_else(|| labels.place(ring, at, text))
        });
        let label = label.flatten();
        shown.singles.push(Single { id: message.id, tag: tag(message), fate, label });
    }
    shown.taken = labels.taken;
    // Whoever has letters lies on top of whoever has none.
    shown.singles.sort_by_key(|single| !single.tag.is_empty());
    shown
}

/// Where a message is, and the room that its letters take there.
fn room_of(flight: &Flight, at: Point, ring: &Ring) -> (Point, Rect) {
    (at, pill_at(at, pill_half(&tag(&flight.message)), ring.unit))
}

/// Whether of two messages one would hide half of the other's letters. At the same place, it hides them all.
fn covers_half(one: &(Point, Rect), other: &(Point, Rect), unit: f64) -> bool {
    one.1.meets(&other.1) && one.0.distance(other.0) > 3.0 * unit
}

/// What stands on a message: `RV`; `4/7`.
pub fn tag(message: &Envelope) -> String {
    message.part.map_or_else(|| initials(message.kind), in_parts)
}

fn in_parts((part, of): (u32, u32)) -> String {
    format!("{part}/{of}")
}

/// What can be seen of a message's fate while it travels.
fn visible(fate: Fate) -> Option<&'static str> {
    match fate {
        Fate::Travelling | Fate::Lost | Fate::Cut | Fate::Overflow => None,
        Fate::Waiting => Some("waiting"),
        Fate::Dropped => Some("dropped"),
        Fate::Corrupted => Some("damaged"),
    }
}

fn commonest(kinds: impl Iterator<Item = &'static str>) -> &'static str {
    let mut counts: BTreeMap<&'static str, usize> = BTreeMap::new();
    for kind in kinds {
        *counts.entry(kind).or_default() += 1;
    }
    counts.into_iter().max_by_key(|&(_, count)| count).map_or("", |(kind, _)| kind)
}

/// Labels that have their places, and what they name.
#[derive(Default)]
struct Labels {
    taken: Vec<Rect>,
    named: Vec<(NodeId, &'static str, Time)>,
}

impl Labels {
    /// Whether no message that was sent together with this one has its name beside it.
    fn is_new(&mut self, flight: &Flight) -> bool {
        let message = &flight.message;
        let name = (message.from, message.kind, message.sent_at);
        let new = !self.named.contains(&name);
        self.named.push(name);
        new
    }

    fn place(&mut self, ring: &Ring, at: Point, text: String) -> Option<Label> {
        let (label, rect) = free_label(ring, at, text, &self.taken)?;
        self.taken.push(rect);
        Some(label)
    }
}

/// Words over or under a place on a link, if they fit there without lying on a node, its words, or what
/// is taken already.
pub fn label_at(ring: &Ring, at: Point, text: String, taken: &[Rect]) -> Option<Label> {
    free_label(ring, at, text, taken).map(|(label, _)| label)
}

/// One word above or below a node that has no card, if there is room; it then takes that room. How far below
/// the node's middle it stands.
pub fn label_of_node(ring: &Ring, seat: &Seat, text: &str, taken: &mut Vec<Rect>) -> Option<Label> {
    let (label, rect) = [ring.radius, -ring.radius].into_iter().find_map(|rim| {
        let at = Point { y: seat.at.y + rim, ..seat.at };
        let (label, rect) = free_label(ring, at, text.to_string(), taken)?;
        Some((Label { below: label.below + rim, ..label }, rect))
    })?;
    taken.push(rect);
    Some(label)
}

pub(super) fn free_label(
    ring: &Ring,
    at: Point,
    text: String,
    taken: &[Rect],
) -> Option<(Label, Rect)> {
    let half = text.chars().count() as f64 * 3.7 * ring.unit;
    let places = [-14.0, 23.0].map(|below| below * ring.unit);
    let found = places.into_iter().find_map(|below| {
        let base = at.y + below;
        let (top, bottom) = (base - 11.0 * ring.unit, base + 3.0 * ring.unit);
        let rect = Rect { left: at.x - half, top, right: at.x + half, bottom };
        let free = ring.is_free(&rect) && !taken.iter().any(|other| other.meets(&rect));
        free.then_some((below, rect))
    });
    found.map(|(below, rect)| (Label { below, text }, rect))
}

/// Where a message is at a moment; `still` if nothing is to move.
pub fn flight_at(flight: &Flight, ring: &Ring, now: Time, still: bool) -> Point {
    let message = &flight.message;
    let whole = message.arrives_at.since(message.sent_at).us().max(1) as f64;
    let gone = (now.since(message.sent_at).us() as f64 / whole).min(1.0);
    let share = match (flight.fate, still) {
        (Fate::Waiting, _) => 1.0,
        (_, true) => STILL_AT,
        (Fate::Cut, false) => gone.min(CUT_AT - 0.04),
        (Fate::Lost | Fate::Overflow, false) => gone.min(LOST_AT),
        (Fate::Travelling | Fate::Dropped | Fate::Corrupted, false) => gone,
    };
    let (from, to) = way(ring, message.from, message.to);
    from.towards(to, share)
}

/// How far along its way the trace of a message stands that has just arrived.
pub const ARRIVED_AT: f64 = 0.97;

/// Where the trace of a message stands that ended so, and half its width in units.
fn trace_of(cause: &Cause, ring: &Ring) -> Option<(Point, f64)> {
    let (message, share) = match cause {
        Cause::Deliver(message) => (message, ARRIVED_AT),
        Cause::Undelivered { message, why } => (message, loss_at(*why).1),
        Cause::Start | Cause::Timer(_) | Cause::Input { .. } | Cause::Held(_) => return None,
    };
    let (from, to) = way(ring, message.from, message.to);
    Some((from.towards(to, share), pill_half(&tag(message))))
}

/// What became of a message that did not arrive, and how far along its way.
pub fn loss_at(why: Loss) -> (&'static str, f64) {
    match why {
        Loss::Lost => ("lost", LOST_AT),
        Loss::Cut => ("cut off", CUT_AT),
        Loss::Dropped => ("dropped", REFUSED_AT),
        Loss::Corrupted => ("damaged: rejected", REFUSED_AT),
        Loss::Down => ("nobody there", REFUSED_AT),
        Loss::Overflow => ("no room", LOST_AT),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_sim::fixtures::scene;

    fn flight(id: u64, from: u8, to: u8, fate: Fate) -> Flight {
        let message = Envelope {
            id: MsgId(id),
            from: NodeId::server(from),
            to: NodeId::server(to),
            kind: "RequestVote",
            text: "term 4".into(),
            part: None,
            sent_at: Time(1_240_000 + id),
            arrives_at: Time(1_260_000),
        };
        Flight { message, fate }
    }

    fn crowd(per_link: &[(u8, u8, u64)]) -> (Scene, Ring) {
        let mut scene = scene(5);
        let mut id = 0;
        for &(from, to, count) in per_link {
            for _ in 0..count {
                scene.messages.push(flight(id, from, to, Fate::Travelling));
                id += 1;
            }
        }
        let ring = Ring::new(&scene.nodes, 720.0, 430.0, 1.0);
        (scene, ring)
    }

    #[test]
    fn a_link_that_carries_many_messages_shows_a_flow_with_their_number() {
        let (scene, ring) = crowd(&[(1, 2, 9), (2, 1, 2)]);
        let shown = traffic(&scene, &ring, Some(MsgId(3)), false, None, &[]);
        let (from, to) = (NodeId::server(1), NodeId::server(2));
        let flow = Flow { from, to, amount: Amount::Now(9), kind: "RequestVote" };
        assert_eq!(shown.flows, [flow]);
        let lettered = |shown: &Traffic| -> Vec<u64> {
            let singles = shown.singles.iter().filter(|single| !single.tag.is_empty());
            singles.map(|single| single.id.0).collect()
        };
        assert_eq!(
            lettered(&shown),
            [3, 9, 10],
            "the chosen one, and those of the quiet direction"
        );
        assert_eq!(shown.singles.len(), 11, "while time stands still, each is seen");
        let shown = traffic(&scene, &ring, Some(MsgId(3)), true, None, &[]);
        assert_eq!(
            (lettered(&shown).len(), shown.singles.len()),
            (3, 3),
            "while it runs, the flow"
        );
    }

    #[test]
    fn words_stand_beside_a_message_only_where_they_lie_on_nothing() {
        let (scene, ring) = crowd(&[(1, 2, 1), (1, 3, 1), (3, 4, 1), (5, 2, 1)]);
        for width in [320.0, 390.0, 720.0] {
            let ring = Ring::new(&scene.nodes, width, 300.0, 1.0);
            for flight in &scene.messages {
                for ms in 0..20 {
                    let at = flight_at(flight, &ring, Time(1_240_000 + ms * 1_000), false);
                    let Some(label) = label_at(&ring, at, "RequestVote".into(), &[]) else {
                        continue;
                    };
                    let y = at.y + label.below;
                    let rect =
                        Rect { left: at.x - 38.0, top: y - 11.0, right: at.x + 38.0, bottom: y };
                    assert!(ring.is_free(&rect), "{width}: {label:?}");
                }
            }
        }
        let labels = |moving| {
            let shown = traffic(&scene, &ring, None, moving, None, &[]).singles;
            shown.iter().filter(|single| single.label.is_some()).count()
        };
        assert!(labels(false) > 0);
        assert_eq!(labels(true), 0, "nothing flickers while time runs");
    }

    #[test]
    fn what_a_message_says_stands_beside_its_kind_if_it_is_brief() {
        let says = |text: &str| {
            let (mut scene, ring) = crowd(&[(1, 3, 1)]);
            scene.messages[0].message.text = text.into();
            scene.time = Time(1_250_000);
            let shown = traffic(&scene, &ring, None, false, None, &[]).singles;
            shown[0].label.as_ref().map(|label| label.text.clone())
        };
        assert_eq!(says("term 2, granted").as_deref(), Some("RequestVote term 2, granted"));
        assert_eq!(says("term 2, my log ends with 7").as_deref(), Some("RequestVote"));
        assert_eq!(says("RequestVote").as_deref(), Some("RequestVote"));
        assert_eq!(says("RequestVote 2").as_deref(), Some("RequestVote 2"));
    }

    #[test]
    fn no_words_lie_on_a_message_or_on_other_words() {
        let all: Vec<(u8, u8, u64)> = (1..=5)
            .flat_map(|from| (1..=5).filter(move |&to| to != from).map(move |to| (from, to, 1)))
            .collect();
        let (mut scene, ring) = crowd(&all);
        for ms in 0..20 {
            scene.time = Time(1_240_100 + ms * 1_000);
            let Traffic { singles, taken, .. } =
                traffic(&scene, &ring, Some(MsgId(3)), false, None, &[]);
            let labels = singles.iter().filter(|single| single.label.is_some()).count();
            let (pills, words) = taken.split_at(taken.len() - labels);
            assert_eq!(pills.len(), all.len());
            for (place, word) in words.iter().enumerate() {
                assert!(!pills.iter().chain(&words[place + 1..]).any(|other| other.meets(word)));
            }
        }
    }

    #[test]
    fn the_letters_of_a_message_are_whole_or_not_there() {
        let all: Vec<(u8, u8, u64)> = (1..=5)
            .flat_map(|from| (1..=5).filter(move |&to| to != from).map(move |to| (from, to, 1)))
            .collect();
        let (mut scene, ring) = crowd(&all);
        for ms in 0..20 {
            scene.time = Time(1_240_100 + ms * 1_000);
            let shown = traffic(&scene, &ring, Some(MsgId(3)), false, None, &[]).singles;
            assert_eq!(shown.len(), all.len());
            let lettered = shown.iter().filter(|single| !single.tag.is_empty());
            let rooms: Vec<(Point, Rect)> = lettered
                .map(|single| {
                    let flight = &scene.messages[single.id.0 as usize];
                    room_of(flight, flight_at(flight, &ring, scene.time, false), &ring)
                })
                .collect();
            assert!(rooms.len() > 3, "some have letters");
            for (place, room) in rooms.iter().enumerate() {
                assert!(!rooms[..place].iter().any(|other| covers_half(other, room, 1.0)));
            }
        }
    }

    #[test]
    fn what_is_sent_into_a_cut_dies_halfway_and_a_lost_message_a_little_later() {
        let (_, ring) = crowd(&[]);
        let end = Time(1_259_999);
        let way = way(&ring, NodeId::server(1), NodeId::server(2));
        let share = |fate| {
            let at = flight_at(&flight(0, 1, 2, fate), &ring, end, false);
            (way.0.distance(at) / way.0.distance(way.1) * 100.0) as u64
        };
        assert_eq!([share(Fate::Cut), share(Fate::Lost)], [46, 80]);
        assert!(share(Fate::Travelling) >= 99);
    }
}
