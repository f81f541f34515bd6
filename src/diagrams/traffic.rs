//! Messages on the ring. They are drawn individually while there are few. On a busy link, they are combined into a
//! single flow.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_sim::trace::{Cause, Loss};
use faultline_sim::view::{DeliveryOutcome, Envelope, Flight};
use faultline_sim::{MessageLabel, MsgId, NodeId, Scene, SharedSort, Span, Step, Time, Topic, tr};

use super::disc::fixed_label_areas;
use super::link_labels::link_notes;
use super::pills::{Pill, place_pills_with_backlogs};
use super::ring::{Point, Rect, Ring, Seat, message_path};
use faultline_picture::{is_queued, text_metrics};
use faultline_play::explain::names::labels;
use faultline_play::explain::names::words::{SceneExt, format_kind, format_span, initials};

/// If at least this many messages travel in one direction of a link, they are drawn as a flow instead of individually.
const MIN_MESSAGES_FOR_FLOW: usize = 5;
/// If more than this many messages are in flight in total, every link with at least two messages is drawn as a flow.
const SINGLE_MESSAGES_MAX: usize = 40;
/// While the run is paused, the messages of a flow are also drawn as dots, provided that at most this many messages are
/// in flight in total.
const MESSAGE_DOTS_MAX: usize = 200;
/// The fraction of its path at which a message ends if the link is cut.
const PATH_FRACTION_WHEN_CUT: f64 = 0.5;
const PATH_FRACTION_WHEN_LOST: f64 = 0.8;
const PATH_FRACTION_WHEN_REFUSED: f64 = ARRIVED_AT;
/// Maximum number of labelled messages. The newest messages get the labels.
const LABELLED_MESSAGES_MAX: usize = 4;

/// The font size of a message's label, at the default text size.
pub const LABEL_FONT_SIZE: f64 = 14.0;
pub(crate) const LABEL_HALF_HEIGHT: f64 = 14.0;
/// The fraction of its path at which a message is drawn when the user prefers reduced motion.
const PATH_FRACTION_FOR_REDUCED_MOTION: f64 = 0.5;

/// The messages in flight, laid out for the stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Traffic {
    /// The messages that are drawn individually, in drawing order.
    pub singles: Vec<SingleMessage>,
    /// The busy links, which are drawn as flows.
    pub flows: Vec<Flow>,
    /// The numbers on the flows.
    pub pills: Vec<Pill>,
    /// The areas covered by labels while the run is paused, which other text must avoid.
    pub taken: Vec<Rect>,
}

/// A message that is drawn individually.
#[derive(Clone, Debug, PartialEq)]
pub struct SingleMessage {
    /// The message's identifier.
    pub id: MsgId,
    /// The label, such as "Vote for me?". Empty if the message is drawn as a dot.
    pub tag: String,
    /// The category, which determines the colour.
    pub topic: Topic,
    /// Whether the message is a reply, and so is drawn outlined.
    pub is_reply: bool,
    /// The start and the end of the message's path.
    pub way: (Point, Point),
    /// The message's position at each time.
    pub path: FlightPath,
    /// What becomes of the message. One that a slow node has not handled yet is waiting.
    pub outcome: DeliveryOutcome,
    /// A note next to the message, if it has one and there is space.
    pub label: Option<Label>,
}

impl SingleMessage {
    /// Returns whether a line joins the message to its sender. A waiting message has none, because its sender may have
    /// crashed or been cut off since it arrived.
    pub fn has_trail(&self) -> bool {
        self.outcome != DeliveryOutcome::Waiting
    }
}

/// A text next to a message or a node.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    /// The offset of the baseline below the object's centre. It is negative for a label above.
    pub below: f64,
    /// The text to draw.
    pub text: String,
}

/// Many messages in one direction of a link.
#[derive(Clone, Debug, PartialEq)]
pub struct Flow {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The number or the rate of the messages.
    pub amount: Amount,
    /// The most common message type in the flow.
    pub kind: &'static str,
}

/// The volume of a [`Flow`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Amount {
    /// Number of messages currently in flight.
    Now(u64),
    /// Messages per simulated second.
    Rate {
        /// The rate of delivered messages.
        arrived: u64,
        /// The rate of lost messages.
        lost: u64,
    },
}

/// Returns the message rate of each busy link, computed from `steps`, which must be all steps since `since`. This is
/// for playback speeds at which individual messages cannot be seen.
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

    let rate = |count: u64| round_to_two_digits((count * 1_000_000).div_ceil(time));
    let flow = |((from, to), (messages, lost)): ((NodeId, NodeId), (Vec<&Envelope>, u64))| {
        let arrived = rate(messages.len() as u64 - lost);
        let kind = most_common_kind(messages.iter().map(|message| message.kind));
        Flow { from, to, amount: Amount::Rate { arrived, lost: rate(lost) }, kind }
    };

    links
        .into_iter()
        .filter(|(_, (messages, _))| messages.len() >= MIN_MESSAGES_FOR_FLOW)
        .map(flow)
        .collect()
}

/// Rounds to two significant digits, so that a constantly changing number stays readable.
fn round_to_two_digits(number: u64) -> u64 {
    let mut unit = 1;
    while number / unit >= 100 {
        unit *= 10;
    }
    (number + unit / 2) / unit * unit
}

/// Lays out the messages in flight.
///
/// The messages of a flow are drawn individually only while the run is paused. The selected message, `chosen`, is
/// always drawn individually. If `streams` are given, they replace the messages that are still travelling. Labels avoid
/// the crosses that mark the losses in the `recent` steps.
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
    let least = if scene.messages.len() > SINGLE_MESSAGES_MAX { 2 } else { MIN_MESSAGES_FOR_FLOW };
    let is_flow = |flights: &[&Flight]| streams.is_some() || flights.len() >= least;
    let mut backlogs = Vec::new();
    let mut flows = streams.unwrap_or_default().to_vec();
    for (&(from, to), flights) in links.iter().filter(|(_, flights)| is_flow(flights)) {
        let travelling = flights.iter().filter(|it| !is_queued(scene, it));
        let count = travelling.clone().count();
        if count < flights.len() {
            let unread =
                scene.messages.iter().filter(|it| it.message.to == to && is_queued(scene, it));
            // Prefer the link that still adds to the backlog.
            let latest = unread.clone().max_by_key(|it| it.message.id).map(|it| it.message.from);
            let index = if latest == Some(from) { 0 } else { backlogs.len() };
            backlogs.insert(index, (from, to, unread.count()));
        }

        if count > 0 && streams.is_none() {
            let kind = most_common_kind(travelling.map(|it| it.message.kind));
            flows.push(Flow { from, to, amount: Amount::Now(count as u64), kind });
        }
    }
    // A flow spans its whole link, so it would seem to pass the cut.
    flows.retain(|flow| !scene.is_cut(flow.from, flow.to));
    let pills = place_pills_with_backlogs(&flows, &backlogs, ring);
    let mut taken: Vec<Rect> = link_notes(scene, ring).into_iter().map(|note| note.rect).collect();
    taken.extend(fixed_label_areas(scene, ring));
    taken.extend(pills.iter().map(|pill| pill.rect(ring.unit)));
    let losses = recent.iter().filter_map(|step| loss_position(&step.cause, ring));
    taken.extend(losses.map(|at| Rect::around(at, 10.0 * ring.unit)));

    let has_dots = !moving && streams.is_none() && scene.messages.len() <= MESSAGE_DOTS_MAX;
    let mut flights: Vec<&Flight> = scene.messages.iter().collect();
    flights.shared_sort_by_key(|it| {
        (chosen != Some(it.message.id), std::cmp::Reverse(it.message.sent_at), it.message.id)
    });
    let mut singles = Vec::new();
    let mut labelled = 0;
    for flight in flights {
        let message = &flight.message;
        let is_chosen = chosen == Some(flight.message.id);
        let in_flow = !is_chosen && is_flow(&links[&(message.from, message.to)]);

        // Skip a message that its flow represents. Waiting messages are skipped even while paused, because they would
        // all be drawn at the same point.
        let is_queued = is_queued(scene, flight);
        if in_flow && (!has_dots || is_queued) {
            continue;
        }

        let label = stage_label(message, ring);
        let MessageLabel { topic, is_reply, .. } = label;
        let is_wanted = !in_flow && topic != Topic::Routine && labelled < LABELLED_MESSAGES_MAX;
        let fits = |(text, path): &(&str, FlightPath)| {
            let room = label_rect(path.position_at(scene.time, false), text, ring.unit);
            is_chosen
                || is_unobstructed(&room, ring, &taken)
                    && !(moving && will_cover_another_node(flight, text, ring, scene.time))
        };
        let texts = label.texts().filter(|_| is_chosen || is_wanted);
        let (tag, path) = texts
            .map(|text| (text, FlightPath::in_scene(flight, text, ring, scene)))
            .find(fits)
            .unwrap_or_else(|| ("", FlightPath::in_scene(flight, &label.text, ring, scene)));

        let at = path.position_at(scene.time, false);
        if !tag.is_empty() {
            taken.push(label_rect(at, tag, ring.unit));
            labelled += 1;
        }

        // A message in the lab's plain words also gets the name that textbooks use.
        let has_plain_words = !tag.is_empty() && message.label.is_some() && !ring.protocol_names;
        let outcome = if is_queued { DeliveryOutcome::Waiting } else { flight.fate };
        let note = visible_status(outcome)
            .map(str::to_string)
            .or_else(|| (is_chosen || has_plain_words).then(|| format_kind(message)));
        let label = note.filter(|_| !in_flow).and_then(|note| place_label(ring, at, note, &taken));
        taken.extend(label.iter().map(|(_, rect)| *rect));

        singles.push(SingleMessage {
            id: message.id,
            tag: tag.into(),
            topic,
            is_reply,
            way: message_path(ring, message.from, message.to),
            path,
            outcome,
            label: label.map(|(it, _)| it),
        });
    }
    // Draw labels on top of dots.
    singles.shared_sort_by_key(|single| (!single.tag.is_empty(), single.id));
    Traffic { singles, flows, pills, taken }
}

/// Returns whether a label covers no node, no caption and no other label.
fn is_unobstructed(label: &Rect, ring: &Ring, taken: &[Rect]) -> bool {
    let is_clear = |seat: &Seat| !covers(label, seat, ring) && !seat.card.rect().overlaps(label);
    label.is_within(ring.width, ring.height)
        && ring.seats.iter().all(is_clear)
        && taken.iter().all(|other| !other.overlaps(label))
}

/// Returns whether a message's label will pass over a node other than the message's sender and receiver. During playback,
/// a label moves along its path without being laid out again.
fn will_cover_another_node(flight: &Flight, text: &str, ring: &Ring, now: Time) -> bool {
    const SAMPLES: u32 = 16;
    let message = &flight.message;
    let path = FlightPath::new(flight, text, ring);
    let start = path.position_at(now, false);
    let end = path.position_at(message.arrives_at, false);

    let others = || ring.seats.iter().filter(|seat| ![message.from, message.to].contains(&seat.id));
    (1..=SAMPLES).any(|sample| {
        let at = start.towards(end, f64::from(sample) / f64::from(SAMPLES));
        let label = label_rect(at, text, ring.unit);
        others().any(|seat| covers(&label, seat, ring))
    })
}

/// Returns whether a label covers part of a node's disc.
fn covers(label: &Rect, seat: &Seat, ring: &Ring) -> bool {
    let nearest = Point {
        x: seat.at.x.clamp(label.left, label.right),
        y: seat.at.y.clamp(label.top, label.bottom),
    };
    nearest.distance(seat.at) < ring.radius_of(seat.id) - 2.0
}

/// Returns a message's label, which is its protocol name if the ring is set to show those.
pub fn stage_label(message: &Envelope, ring: &Ring) -> MessageLabel {
    let label = labels::message_label(message);
    if ring.protocol_names {
        MessageLabel { text: format_kind(message).into(), long_text: None, ..label }
    } else {
        label
    }
}

/// Returns the label of a message that is read `now`. It includes the age of a message that has waited for long.
pub(crate) fn arrival_label(message: &Envelope, ring: &Ring, now: Time) -> String {
    let label = stage_label(message, ring).text;
    let age = now.since(message.sent_at);
    if age < Span::from_ms(500) {
        label.into()
    } else {
        tr!("{label} (sent {age} ago)", age = format_span(age))
    }
}

/// Returns the bounding box of a label with its arrow.
pub fn label_rect(at: Point, text: &str, unit: f64) -> Rect {
    let wide = (text_metrics::width(text, LABEL_FONT_SIZE, true) / 2.0 + 19.0) * unit;
    let high = LABEL_HALF_HEIGHT * unit;
    Rect { left: at.x - wide, top: at.y - high, right: at.x + wide, bottom: at.y + high }
}

/// Returns an abbreviation of a message for a crowded diagram: its initials, such as `RV`, or `4/7` for one chunk of a
/// transfer.
pub fn tag(message: &Envelope) -> String {
    message.part.map_or_else(|| initials(message.kind), format_chunk_number)
}

fn format_chunk_number((part, of): (u32, u32)) -> String {
    format!("{part}/{of}")
}

/// Returns the status that is shown for a message in flight, if any.
fn visible_status(fate: DeliveryOutcome) -> Option<&'static str> {
    match fate {
        DeliveryOutcome::Travelling
        | DeliveryOutcome::Lost
        | DeliveryOutcome::Cut
        | DeliveryOutcome::Overflow => None,
        DeliveryOutcome::Waiting => Some(tr!("waiting")),
        DeliveryOutcome::Dropped => Some(tr!("dropped")),
        DeliveryOutcome::Corrupted => Some(tr!("damaged")),
    }
}

fn most_common_kind(kinds: impl Iterator<Item = &'static str>) -> &'static str {
    let mut counts: BTreeMap<&'static str, usize> = BTreeMap::new();
    for kind in kinds {
        *counts.entry(kind).or_default() += 1;
    }
    counts.into_iter().max_by_key(|&(_, count)| count).map_or("", |(kind, _)| kind)
}

/// Places a text above or below a point on a link. Returns `None` if it would cover a node, a caption or a `taken`
/// area.
pub(crate) fn label_at(ring: &Ring, at: Point, text: String, taken: &[Rect]) -> Option<Label> {
    place_label(ring, at, text, taken).map(|(label, _)| label)
}

/// Places a word above or below a node that has no caption, and adds its area to `taken`. Returns `None` if there is no
/// space.
pub(crate) fn label_of_node(
    ring: &Ring,
    seat: &Seat,
    text: &str,
    taken: &mut Vec<Rect>,
) -> Option<Label> {
    let (label, rect) = [ring.radius, -ring.radius].into_iter().find_map(|rim| {
        let at = Point { y: seat.at.y + rim, ..seat.at };
        let (label, rect) = place_label(ring, at, text.to_string(), taken)?;
        Some((Label { below: label.below + rim, ..label }, rect))
    })?;
    taken.push(rect);
    Some(label)
}

pub(super) fn place_label(
    ring: &Ring,
    at: Point,
    text: String,
    taken: &[Rect],
) -> Option<(Label, Rect)> {
    let half = text_metrics::columns(&text) as f64 * 3.7 * ring.unit;
    let places = [-19.0, 28.0].map(|below| below * ring.unit);
    let found = places.into_iter().find_map(|below| {
        let base = at.y + below;
        let top = base - 11.0 * ring.unit;
        let bottom = base + 3.0 * ring.unit;
        let rect = Rect { left: at.x - half, top, right: at.x + half, bottom };
        let free = ring.is_free(&rect) && !taken.iter().any(|other| other.overlaps(&rect));
        free.then_some((below, rect))
    });

    found.map(|(below, rect)| (Label { below, text }, rect))
}

/// The precomputed path of one message, which makes each animation frame cheap.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct FlightPath {
    endpoints: (Point, Point),
    send_and_arrival_times: (Time, Time),
    /// The fractions of the path between which the message is drawn, so that its label does not overlap the sender, the
    /// receiver or a cut in the link.
    path_fraction_range: (f64, f64),
    is_waiting: bool,
}

impl FlightPath {
    /// Computes the path of a message with this label.
    fn new(flight: &Flight, text: &str, ring: &Ring) -> FlightPath {
        let message = &flight.message;
        let way = message_path(ring, message.from, message.to);
        let label = stage_label(message, ring);
        let room = label_rect(Point { x: 0.0, y: 0.0 }, text, ring.unit);
        let across = (way.1.x - way.0.x).abs().max(1.0);
        let down = (way.1.y - way.0.y).abs().max(1.0);
        let inset = Some((room.right / across).min(room.bottom / down));
        let inset =
            inset.filter(|inset| *inset < 0.45 && label.topic != Topic::Routine).unwrap_or(0.0);

        let end = match flight.fate {
            DeliveryOutcome::Cut => ring.path_fraction_at_cut(message.from, message.to) - 0.04,
            DeliveryOutcome::Lost | DeliveryOutcome::Overflow => PATH_FRACTION_WHEN_LOST,
            DeliveryOutcome::Travelling
            | DeliveryOutcome::Waiting
            | DeliveryOutcome::Dropped
            | DeliveryOutcome::Corrupted => 1.0,
        };

        let path_fraction_range = (inset.min(end), end.min(1.0 - inset));
        let send_and_arrival_times = (message.sent_at, message.arrives_at);
        let is_waiting = flight.fate == DeliveryOutcome::Waiting;
        FlightPath { endpoints: way, send_and_arrival_times, path_fraction_range, is_waiting }
    }

    /// Like [`FlightPath::new`], but a message that waits at a slow node or in the manual network stands still.
    fn in_scene(flight: &Flight, text: &str, ring: &Ring, scene: &Scene) -> FlightPath {
        let mut path = FlightPath::new(flight, text, ring);
        path.is_waiting = is_queued(scene, flight);
        if let Some(place) = scene.waiting_place(&flight.message) {
            path.path_fraction_range = (place, place);
        }
        path
    }

    /// Returns the message's position at a time. Pass `still` for reduced motion.
    pub fn position_at(&self, now: Time, still: bool) -> Point {
        let whole =
            self.send_and_arrival_times.1.since(self.send_and_arrival_times.0).us().max(1) as f64;
        let gone = match (self.is_waiting, still) {
            (true, _) => 1.0,
            (false, true) => PATH_FRACTION_FOR_REDUCED_MOTION,
            (false, false) => {
                (now.since(self.send_and_arrival_times.0).us() as f64 / whole).min(1.0)
            }
        };

        self.endpoints.0.towards(
            self.endpoints.1,
            self.path_fraction_range.0
                + (self.path_fraction_range.1 - self.path_fraction_range.0) * gone,
        )
    }
}

/// The fraction of its path at which a message that has just arrived is drawn.
pub(crate) const ARRIVED_AT: f64 = 0.97;

/// Returns the position of the cross for a lost message, or `None` if this cause is not a loss.
pub(crate) fn loss_position(cause: &Cause, ring: &Ring) -> Option<Point> {
    let Cause::Undelivered { message, why } = cause else { return None };
    let share = if *why == Loss::Cut {
        ring.path_fraction_at_cut(message.from, message.to)
    } else {
        loss_label_and_fraction(*why).1
    };
    let (from, to) = message_path(ring, message.from, message.to);
    Some(from.towards(to, share))
}

/// Returns the label for a kind of loss, and the fraction of the path at which the message ends.
pub(crate) fn loss_label_and_fraction(why: Loss) -> (&'static str, f64) {
    match why {
        Loss::Lost => (tr!("lost"), PATH_FRACTION_WHEN_LOST),
        Loss::Cut => (tr!("cut off"), PATH_FRACTION_WHEN_CUT),
        Loss::Dropped => (tr!("dropped"), PATH_FRACTION_WHEN_REFUSED),
        Loss::Corrupted => (tr!("damaged: rejected"), PATH_FRACTION_WHEN_REFUSED),
        Loss::Down => (tr!("receiver down"), PATH_FRACTION_WHEN_REFUSED),
        Loss::Overflow => (tr!("overflow"), PATH_FRACTION_WHEN_LOST),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_sim::fixtures::scene;

    fn vote_request_in_flight(id: u64, from: u8, to: u8, fate: DeliveryOutcome) -> Flight {
        let message = Envelope {
            id: MsgId(id),
            from: NodeId::server(from),
            to: NodeId::server(to),
            kind: "RequestVote",
            text: "term 4".into(),
            part: None,
            label: Some(MessageLabel::request(Topic::Election, "Vote for me?")),
            sent_at: Time(1_240_000 + id),
            arrives_at: Time(1_260_000),
        };
        Flight { message, fate }
    }

    #[test]
    fn the_arrow_of_a_message_that_has_waited_has_its_age() {
        let (scene, ring) = scene_with_messages(&[(1, 2, 1)]);
        let message = &scene.messages[0].message;
        let label = |ms| arrival_label(message, &ring, message.sent_at + Span::from_ms(ms));
        assert_eq!([label(20), label(600)], ["Vote for me?", "Vote for me? (sent 600 ms ago)"]);
    }

    fn scene_with_messages(per_link: &[(u8, u8, u64)]) -> (Scene, Ring) {
        let mut scene = scene(5);
        let mut id = 0;
        for &(from, to, count) in per_link {
            for _ in 0..count {
                scene.messages.push(vote_request_in_flight(
                    id,
                    from,
                    to,
                    DeliveryOutcome::Travelling,
                ));
                id += 1;
            }
        }

        let ring = Ring::new(&scene.nodes, 720.0, 430.0, 1.0);
        (scene, ring)
    }

    #[test]
    fn busy_link_is_drawn_as_a_flow_with_a_message_count() {
        let (scene, ring) = scene_with_messages(&[(1, 2, 9), (2, 1, 2)]);
        let shown = traffic(&scene, &ring, Some(MsgId(3)), false, None, &[]);
        let from = NodeId::server(1);
        let to = NodeId::server(2);
        let flow = Flow { from, to, amount: Amount::Now(9), kind: "RequestVote" };
        assert_eq!(shown.flows, [flow]);

        let lettered = |shown: &Traffic| -> Vec<u64> {
            let singles = shown.singles.iter().filter(|single| !single.tag.is_empty());
            singles.map(|single| single.id.0).collect()
        };
        assert!(
            lettered(&shown).iter().all(|id| [3, 9, 10].contains(id)),
            "messages in the flow have no label"
        );
        assert!(lettered(&shown).contains(&3), "the selected message has a label");
        assert_eq!(shown.singles.len(), 11, "while paused, every message is drawn");
        let shown = traffic(&scene, &ring, Some(MsgId(3)), true, None, &[]);
        assert_eq!(shown.singles.len(), 3, "while playing, the flow replaces its messages");
    }

    #[test]
    fn no_flow_passes_a_cut() {
        let (mut scene, ring) = scene_with_messages(&[(1, 2, 9), (2, 1, 9)]);
        let from = NodeId::server(1);
        let to = NodeId::server(2);
        scene.links.push(faultline_sim::view::SceneLink { from, to, cut: true, settings: None });
        let flows = traffic(&scene, &ring, None, false, None, &[]).flows;
        assert_eq!(flows.iter().map(|flow| flow.from).collect::<Vec<_>>(), [to]);
    }

    #[test]
    fn message_labels_are_limited_to_four_and_never_overlap() {
        let all: Vec<(u8, u8, u64)> = (1..=5)
            .flat_map(|from| (1..=5).filter(move |&to| to != from).map(move |to| (from, to, 1)))
            .collect();
        let (mut scene, ring) = scene_with_messages(&all);

        for ms in 0..20 {
            scene.time = Time(1_240_100 + ms * 1_000);
            let singles = traffic(&scene, &ring, None, true, None, &[]).singles;
            assert_eq!(singles.len(), all.len());

            let room = |single: &SingleMessage| {
                let at = single.path.position_at(scene.time, false);
                label_rect(at, &single.tag, 1.0)
            };
            let rooms: Vec<Rect> =
                singles.iter().filter(|it| it.tag == "Vote for me?").map(room).collect();

            assert!((1..=4).contains(&rooms.len()), "{} labels", rooms.len());
            for (index, room) in rooms.iter().enumerate() {
                assert!(rooms[..index].iter().all(|other| !other.overlaps(room)));
                assert!(ring.seats.iter().all(|seat| !seat.card.rect().overlaps(room)));
            }
        }
    }

    #[test]
    fn moving_message_has_no_label_if_its_path_crosses_a_node() {
        let (mut scene, mut ring) = scene_with_messages(&[(1, 3, 1)]);
        scene.time = Time(1_244_000);
        let is_labelled = |ring: &Ring, moving| {
            !traffic(&scene, ring, None, moving, None, &[]).singles[0].tag.is_empty()
        };
        assert!(is_labelled(&ring, true));
        ring.seats[4].at = FlightPath::new(&scene.messages[0], "Vote for me?", &ring)
            .position_at(Time(1_260_000), false);
        assert!(!is_labelled(&ring, true));
        assert!(is_labelled(&ring, false), "while paused, only the current position counts");
    }

    #[test]
    fn message_labels_follow_the_protocol_names_setting_and_omit_heartbeats() {
        let (mut scene, mut ring) = scene_with_messages(&[(1, 3, 1)]);
        let tag = |scene: &Scene, ring: &Ring| {
            traffic(scene, ring, None, false, None, &[]).singles.remove(0).tag
        };
        assert_eq!(tag(&scene, &ring), "Vote for me?");
        ring.protocol_names = true;
        assert_eq!(tag(&scene, &ring), "RequestVote");
        scene.messages[0].message.label = Some(MessageLabel::request(Topic::Routine, "Heartbeat"));
        assert_eq!(tag(&scene, &ring), "");
    }

    #[test]
    fn blocked_message_stops_mid_link_and_lost_message_travels_further() {
        let (_, ring) = scene_with_messages(&[]);
        let way = message_path(&ring, NodeId::server(1), NodeId::server(3));
        let share = |fate| {
            let at = FlightPath::new(&vote_request_in_flight(0, 1, 3, fate), "Vote for me?", &ring)
                .position_at(Time(1_260_000), false);
            (way.0.distance(at) / way.0.distance(way.1) * 100.0).round() as u64
        };
        assert_eq!([share(DeliveryOutcome::Cut), share(DeliveryOutcome::Lost)], [46, 80]);
        assert!(share(DeliveryOutcome::Travelling) >= 90);
    }

    #[test]
    fn a_backlog_is_labelled_only_beside_its_receiver() {
        let (_, ring) = scene_with_messages(&[]);
        let receiver = NodeId::server(3);
        let backlogs = [1, 2, 4, 5].map(|it| (NodeId::server(it), receiver, 9)).repeat(2);
        let pills = place_pills_with_backlogs(&[], &backlogs, &ring);
        assert_eq!(pills.len(), 1, "{pills:?}");
        for pill in pills {
            let distance = pill.at.distance(ring.at(receiver));
            assert!(ring.seats.iter().all(|it| pill.at.distance(it.at) >= distance), "{pill:?}");
        }
    }

    #[test]
    fn a_backlog_is_labelled_on_the_link_of_its_latest_sender() {
        let (mut scene, ring) = scene_with_messages(&[(1, 3, 6), (5, 3, 6)]);
        scene.messages.iter_mut().for_each(|it| it.fate = DeliveryOutcome::Waiting);
        let latest = [(NodeId::server(5), NodeId::server(3), 12)];
        let pills = traffic(&scene, &ring, None, false, None, &[]).pills;
        assert_eq!(pills.len(), 1);
        assert_eq!(pills, place_pills_with_backlogs(&[], &latest, &ring));
    }
}
