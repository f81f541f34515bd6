//! Parameters of the lab.

use faultline_kit::{Param, SWITCH, choices, params};
use faultline_sim::rng::mix;
use faultline_sim::{Ppm, Span, Time, tr};

use super::post::PHONES;
use super::variants::Flaw;

/// The time of the first automatic question, and the shortest interval between two.
const FIRST_TALK: Span = Span::from_ms(500);

choices! {
    /// How a screen is sorted.
    pub enum Order {
        /// In the order in which the phone showed the posts.
        Arrival,
        /// By the time on the author's phone.
        Wall,
        /// By the Lamport clock.
        Lamport,
    }
}

params! {
    /// Settings shared by all phones.
    pub struct Config {
        /// How each screen is sorted. A change also rearranges the posts that are already shown.
        order: Order = Param::words("order", "Sort by", Order::WORDS, 0).live();
        /// Whether a phone holds a post until it has shown all posts that the post's vector clock counts.
        causal: bool = Param::words("causal", "Causal delivery", SWITCH, 0).live();
        /// How often a random person asks a question. With 0, people ask only when you tell them to.
        talk: Span = Param::of("talk_ms", "Question every", "ms", (0, 60_000), 3_000);
        /// How long the next person takes to answer a question.
        reply: Span = Param::of("reply_ms", "Time to answer", "ms", (100, 10_000), 600);
        /// How often each phone asks the others for posts that it has missed.
        sync: Span = Param::of("sync_ms", "Repair every", "ms", (500, 60_000), 4_000);
        /// How long a message takes to arrive.
        latency: Span = Param::of("latency_ms", "Latency", "ms", (10, 2_000), 400).group(Param::LINKS);
        /// The share of messages that the network loses.
        loss: Ppm = Param::of("loss_percent", "Message loss", "%", (0, 50), 0).group(Param::LINKS);
    }
}

impl Config {
    pub fn validate(&self) -> Result<(), String> {
        if self.talk > Span::ZERO && self.talk < FIRST_TALK {
            return Err(tr!(
                "a question every {interval} is too fast to follow; use at least {FIRST_TALK}, or 0 for none",
                interval = self.talk
            ));
        }
        Ok(())
    }

    /// Returns who asks in the current turn, and the time until the next turn. Returns `None` if nobody talks.
    pub fn turn(&self, now: Time) -> Option<(usize, Span)> {
        let elapsed = (now.0 + self.talk.0).saturating_sub(FIRST_TALK.0);
        let speaker = mix(mix(self.setup.seed) ^ elapsed.checked_div(self.talk.0)?) % PHONES as u64;
        Some((speaker as usize, Span(self.talk.0 - elapsed % self.talk.0)))
    }
}
