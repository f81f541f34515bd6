//! Draws the messages that travel along a path.

use faultline_sim::stage::{ClickAction, Key, Look, Tone};
use faultline_sim::view::{DeliveryOutcome, Flight};
use faultline_sim::{NodeId, Span, Topic, tr};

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
        let (scene, hides_quick) = (self.style.scene, has_stream && self.style.is_playing);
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
        flights.sort_by_key(|it| it.fate == DeliveryOutcome::Cut);
        for flight in &flights {
            self.draw_message(flight, path, flight.message.from == from, !has_stream);
        }
        !flights.is_empty()
    }

    /// Draws one message on a path, unless the picture already contains it.
    pub fn draw_message(
        &mut self,
        Flight { message, fate }: &Flight,
        path: &[Point],
        is_forward: bool,
        may_have_label: bool,
    ) {
        let key = Key("message", message.id.0);
        if self.click_targets.iter().any(|target| target.key == key) {
            return;
        }
        let duration = message.arrives_at.since(message.sent_at).us().max(1) as f64;
        let progress =
            (self.style.scene.time.since(message.sent_at).us() as f64 / duration).min(1.0);
        let progress = self.style.scene.waiting_place(message).unwrap_or(progress);
        let margin = (self.scaled(14.0) / path_length(path).max(1.0)).min(0.4);
        let is_lost = !matches!(
            fate,
            DeliveryOutcome::Travelling | DeliveryOutcome::Waiting | DeliveryOutcome::Corrupted
        );
        let progress = margin + progress * if is_lost { 0.5 - margin } else { 1.0 - 2.0 * margin };
        let (at, direction) = point_along(path, if is_forward { progress } else { 1.0 - progress });
        let direction =
            if is_forward { direction } else { Point { x: -direction.x, y: -direction.y } };
        let labels = self
            .click_targets
            .iter()
            .filter(|target| target.key.0 == "message" && target.area.width() > 30.0)
            .count();
        let label = message.label.as_ref().filter(|label| {
            may_have_label
                && label.topic != Topic::Routine
                && labels < LABELLED_MESSAGES_MAX
                && self.is_area_free(self.pill_area(at, &label.text, true))
        });
        self.with_key(key, |canvas| {
            let mut area = Rect::around(at, 12.0);
            match label {
                Some(label) => {
                    let tone =
                        if label.topic == Topic::Election { Tone::Doubt } else { Tone::Special };
                    canvas.draw_pill(at, &label.text, (tone, label.is_reply), Some(direction));
                    area = canvas.pill_area(at, &label.text, true);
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
