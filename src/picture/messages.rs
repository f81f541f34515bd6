//! Draws the messages that travel along a path.

use faultline_kit::scene::SceneExt;
use faultline_sim::stage::{ClickAction, Key, Look, Tone};
use faultline_sim::view::{DeliveryOutcome, Flight};
use faultline_sim::{Latency, NodeId, Scene, SharedSort, Span, Topic, tr};

use crate::canvas::Canvas;
use crate::shapes::{path_length, point_along};
use crate::{Point, Rect};

/// Maximum number of messages drawn on one link.
const MESSAGES_PER_LINK_MAX: usize = 8;
/// Maximum number of labelled messages in a picture.
const LABELLED_MESSAGES_MAX: usize = 4;
/// While the run is playing, a lane that shows a stream of dots draws individual messages only if their latency is at
/// least this threshold.
const SLOW_MESSAGE_THRESHOLD: Span = Span::from_ms(100);
/// On a link whose latency has no upper bound, few messages take longer than this multiple of the usual latency.
const LATENCY_TAIL_FACTOR: u64 = 4;

/// Returns whether a message has reached a paused or slow node, and waits there to be handled.
///
/// A scene does not say when a message reached a slow node, so this assumes that it has once its link's latency is over.
pub fn is_queued(scene: &Scene, Flight { message, fate }: &Flight) -> bool {
    let is_slow = scene.node(message.to).is_some_and(|it| it.slow.max(it.slow_disk) > Span::ZERO);
    if *fate != DeliveryOutcome::Travelling || !is_slow || scene.is_network_manual() {
        return *fate == DeliveryOutcome::Waiting;
    }

    let link = scene.links.iter().find(|it| (it.from, it.to) == (message.from, message.to));
    let longest_us = match link.and_then(|it| it.settings).unwrap_or(scene.default_link).latency {
        Latency::Constant(max) | Latency::Uniform { max, .. } => max.us(),
        Latency::LogNormal { median: usual, .. } | Latency::Pareto { min: usual, .. } => {
            usual.us().saturating_mul(LATENCY_TAIL_FACTOR)
        }
    };
    scene.time.since(message.sent_at).us() > longest_us
}

impl Canvas<'_> {
    /// Draws the messages that travel between the nodes `from` and `to`. `path` leads from the first node to the
    /// second. Returns whether there are any such messages.
    pub fn draw_messages(
        &mut self,
        path: &[Point],
        (from, to): (NodeId, NodeId),
        has_stream: bool,
        is_two_way: bool,
    ) -> bool {
        let scene = self.style.scene;
        let hides_quick = has_stream && self.style.is_playing;
        let hides_quick = hides_quick && !scene.is_network_manual();
        let is_shown = |Flight { message, .. }: &&Flight| {
            let ends = (message.from, message.to);
            (ends == (from, to) || is_two_way && ends == (to, from))
                && !(hides_quick
                    && message.arrives_at.since(message.sent_at) < SLOW_MESSAGE_THRESHOLD)
        };

        let mut flights: Vec<&Flight> =
            scene.messages.iter().rev().filter(is_shown).take(MESSAGES_PER_LINK_MAX).collect();
        // The label of a lost message must not cover one that will arrive.
        flights.shared_sort_by_key(|it| it.fate == DeliveryOutcome::Cut);
        for flight in &flights {
            self.draw_message(flight, path, flight.message.from == from, !has_stream);
        }
        !flights.is_empty()
    }

    /// Draws one message on a path, unless the picture already contains it.
    pub fn draw_message(
        &mut self,
        flight: &Flight,
        path: &[Point],
        is_forward: bool,
        may_have_label: bool,
    ) {
        let Flight { message, fate } = flight;
        let scene = self.style.scene;
        let key = Key("message", message.id.0);
        if self.click_targets.iter().any(|target| target.key == key) {
            return;
        }

        let duration = message.arrives_at.since(message.sent_at).us().max(1) as f64;
        let progress = (scene.time.since(message.sent_at).us() as f64 / duration).min(1.0);
        let is_queued = is_queued(scene, flight);
        let progress =
            scene.waiting_place(message).unwrap_or(if is_queued { 1.0 } else { progress });
        let margin = (self.scaled(14.0) / path_length(path).max(1.0)).min(0.4);
        let is_lost = !matches!(
            fate,
            DeliveryOutcome::Travelling | DeliveryOutcome::Waiting | DeliveryOutcome::Corrupted
        );

        let is_blocked = !is_queued && scene.is_cut(message.from, message.to);
        // A doomed message stops short of the middle, where a cut is marked.
        let is_doomed = is_lost || is_blocked;
        let end = if is_doomed { 0.5 - margin } else { 1.0 - margin };
        let start = margin.min(end);
        let progress = start + progress * (end - start);
        let (at, direction) = point_along(path, if is_forward { progress } else { 1.0 - progress });
        let direction =
            if is_forward { direction } else { Point { x: -direction.x, y: -direction.y } };

        let labels = self
            .click_targets
            .iter()
            .filter(|target| target.key.0 == "message" && target.area.width() > 30.0)
            .count();

        let label = message.label.as_ref().filter(|label| {
            may_have_label && label.topic != Topic::Routine && labels < LABELLED_MESSAGES_MAX
        });
        let pills = label.into_iter().flat_map(|label| {
            label.texts().map(String::from).map(move |text| match label.topic {
                _ if is_queued => (tr!("Unread: {message}", message = text), (Tone::Quiet, false)),
                _ if is_doomed => (text, (Tone::Bad, true)),
                Topic::Election => (text, (Tone::Doubt, label.is_reply)),
                Topic::Work | Topic::Routine => (text, (Tone::Special, label.is_reply)),
            })
        });

        let pill = pills.into_iter().find(|(text, _)| {
            let area = self.pill_area(at, text, !is_queued);
            let hides_cut = self.cut_centres().any(|cut| Rect::around(cut, 6.0).overlaps(&area));
            self.is_area_free(area) && !(hides_cut && (is_doomed || is_queued))
        });

        self.with_key(key, |canvas| {
            let mut area = Rect::around(at, 12.0);
            match &pill {
                Some((text, style)) => {
                    canvas.draw_pill(at, text, *style, (!is_queued).then_some(direction));
                    area = canvas.pill_area(at, text, !is_queued);
                }
                None if is_lost || message.kind == "Error" => {
                    canvas.draw_request_dot(at, canvas.scaled(20.0).max(12.0), Look::Failed, None)
                }
                None => {
                    canvas.draw_request_dot(at, canvas.scaled(15.0).max(9.0), Look::Waits, None)
                }
            }

            let words = tr!(
                "{kind} from {from} to {to}: {contents}",
                kind = faultline_kit::words::kind_name(message.kind),
                from = message.from,
                to = message.to,
                contents = message.text
            );
            canvas.add_click_target(area, &ClickAction::Message(message.id), words);
        });
    }
}
