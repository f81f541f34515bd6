//! The observer of a run, which compares the stamps and the screens with the true causal history.

pub mod history;
pub mod reader;
mod readings;

use faultline_kit::Definition;
use faultline_sim::stage::{Drawing, Stage};
use faultline_sim::world::StepKind;
use faultline_sim::{
    Audience, Belief, Broken, Claim, Condition, FieldType, FieldTypes, NodeId, Phrase, RequestLog,
    Span, Spec, World, phrase,
};

use crate::protocol::node::Phone;
use crate::protocol::post::{NAMES, PHONES, is_within, phone_id, phone_index};
use crate::protocol::rules::Rule;
use crate::protocol::store::Store;
use crate::view::{self, headlines};
use history::{Fate, History};
use reader::{DEADLINE, Expectations, Mistake, RECENT_POSTS, Reader};
pub use readings::READINGS;

pub static INVARIANTS: &[Definition] = &[
    Definition {
        name: "clock-condition",
        means: "A post has a higher Lamport clock than all of its causes.",
    },
    Definition {
        name: "vectors-exact",
        means: "A post's vector counts exactly the post and its causes.",
    },
    Definition {
        name: "causes-first",
        means: "With causal delivery, a received post is shown only after all of its causes.",
    },
];

#[derive(Clone, Default)]
pub struct ClocksSpec {
    pub history: History,
    pub readers: [Reader; PHONES],
    pub expectations: [Expectations; PHONES],
    /// The mistake on each screen. A phone that is down shows none.
    pub mistakes: [Option<Mistake>; PHONES],
    pub has_misled: bool,
    /// Whether each screen has a recent post above one of its causes.
    pub is_disordered: [bool; PHONES],
    /// Whether the log counts each person as failing.
    pub is_failing: [bool; PHONES],
    holds: u64,
}

pub fn store(world: &World<Phone>, phone: usize) -> &Store {
    world.durable(phone_id(phone)).expect("the roster has three phones")
}

pub fn is_down(world: &World<Phone>, phone: usize) -> bool {
    world.condition(phone_id(phone)) == Some(Condition::Down)
}

pub fn has_same_screens(world: &World<Phone>) -> bool {
    let screen = |phone| store(world, phone).screen(world.config(), usize::MAX);
    (1..PHONES).all(|it| store(world, it).shown.len() == store(world, 0).shown.len())
        && (1..PHONES).all(|it| screen(it) == screen(0))
}

impl ClocksSpec {
    fn observe_phone(&mut self, phone: usize, world: &World<Phone>) -> Result<(), Broken> {
        let store = store(world, phone);
        let reader = &mut self.readers[phone];
        let config = world.config();
        if store.shown.len() == reader.shown_at.len()
            && !matches!(world.last().happening, StepKind::Disturbed | StepKind::Start)
        {
            return Ok(());
        }

        // The disk was wiped.
        if store.shown.len() < reader.shown_at.len() {
            *reader = Reader::default();
        }

        let mut result = Ok(());
        while let Some(post) = store.shown.get(reader.shown_at.len()) {
            let is_new = post.id == world.last().index;
            if is_new {
                result = result.and(self.history.write(*post, world.now()));
            }

            let past = self.history.read(phone, post);
            self.expectations[phone]
                .just_shown
                .push((post.id, reader.read_next(store, past, config, world.now())));
            if config.causal && !is_new && !is_within(past, reader.consecutive) {
                let why = phrase!(
                    "{reader} sees a post by {author} before one of its causes",
                    reader = NAMES[phone],
                    author = NAMES[post.author]
                );
                result = Err(Broken { invariant: "causes-first", why });
            }
        }

        self.mistakes[phone] =
            reader.mistake(store, config.order).filter(|_| !is_down(world, phone));
        self.has_misled |= self.mistakes[phone].is_some();

        let recent = store.screen(config, RECENT_POSTS).into_iter();
        let pasts: Vec<_> =
            recent.filter_map(|post| Some(self.history.find(post.id)?.past)).collect();
        self.is_disordered[phone] = (0..pasts.len())
            .any(|row| pasts[..row].iter().any(|above| is_within(pasts[row], *above)));
        result
    }

    /// Returns whether a post has taken longer than usual to appear on a phone.
    pub fn is_waiting(&self, phone: usize, world: &World<Phone>) -> bool {
        self.expectations[phone]
            .has_waited(world.config().latency + Span::from_ms(100), world.now())
            || self.has_missed_posts(phone, world)
            || self.lacks_lost_post(phone)
    }

    /// Returns whether a restarted phone lacks posts from before its restart, which the log does not await.
    pub fn has_missed_posts(&self, phone: usize, world: &World<Phone>) -> bool {
        let known = self.readers[phone].shown_at.len() + self.expectations[phone].awaited_count();
        !is_down(world, phone) && known < self.history.posts.len()
    }

    /// Returns whether a person waits for a post that was lost on its way to their phone.
    fn lacks_lost_post(&self, phone: usize) -> bool {
        self.history.trips.iter().any(|(_, trip)| {
            trip.to == phone
                && trip.fate == Fate::Lost
                && self.expectations[phone].awaits(trip.post)
        })
    }

    pub fn has_questions_first(&self, world: &World<Phone>) -> bool {
        self.readers.iter().all(|reader| reader.has_questions_first(world.config().order))
    }

    fn is_caught_up(&self, world: &World<Phone>) -> bool {
        let posts = &self.history.posts;
        let due = posts.range(0..posts.partition_point(|it| it.at + DEADLINE < world.now()));
        due.rev().all(|it| self.readers.iter().all(|reader| is_within(it.past, reader.consecutive)))
    }
}

impl Spec<Phone> for ClocksSpec {
    const FIELD_TYPES: FieldTypes = &[("vector clock", FieldType::Text)];

    fn new(_: &World<Phone>) -> ClocksSpec {
        ClocksSpec { expectations: std::array::from_fn(Expectations::new), ..ClocksSpec::default() }
    }

    fn observe(&mut self, world: &World<Phone>) -> Result<(), Broken> {
        self.history.follow_trips(world);
        self.holds += world.fired().filter(|rule| *rule == Rule::Hold).count() as u64;
        let results: [_; PHONES] = std::array::from_fn(|phone| self.observe_phone(phone, world));
        results.into_iter().collect()
    }

    fn current_error(&self, world: &World<Phone>) -> Option<Phrase> {
        if self.mistakes.iter().any(Option::is_some) {
            return Some(phrase!("posts are out of order"));
        }
        if self.is_disordered.contains(&true) {
            return Some(phrase!("a post stands above an older one"));
        }

        let mut behind =
            (0..PHONES).filter(|it| self.lacks_lost_post(*it) || self.has_missed_posts(*it, world));
        let phone = phone_id(behind.next()?);

        // On a slow link, a post counts as lost only when it would have arrived.
        let is_cut = |to| (0..PHONES).any(|from| world.is_cut(phone_id(from), phone_id(to)));
        let is_also_waiting =
            |it: &usize| phone_id(*it) != phone && is_cut(*it) && self.is_waiting(*it, world);
        Some(match behind.next().or((0..PHONES).find(is_also_waiting)) {
            None => phrase!("{phone} is out of date"),
            Some(_) => phrase!("phones are out of date"),
        })
    }

    fn audience(&self, _: &World<Phone>) -> Audience {
        Audience::Clients("people", PHONES)
    }

    fn record(&mut self, world: &World<Phone>, log: &mut RequestLog) {
        let now = world.now();
        let is_new_post = world.fired().any(|rule| rule == Rule::Post);
        for (phone, expectations) in self.expectations.iter_mut().enumerate() {
            if is_down(world, phone) {
                expectations.withdraw(now, log);
                continue;
            }
            if is_new_post {
                expectations.expect(world.last().index, now, log);
            }
            expectations.report(self.mistakes[phone].is_some(), now, log);
        }

        self.is_failing =
            std::array::from_fn(|phone| self.expectations[phone].is_failing(now, log));
        log.set_wronged(self.is_failing.iter().filter(|it| **it).count() as u32);
        if !self.readers.iter().any(|it| it.has_inversion(world.config().order)) {
            log.clear_damage();
        } else if log.damage().is_none() {
            log.report_damage(phrase!("an answer was placed above its question"));
        }
    }

    fn settle(&self, _: &World<Phone>) -> Span {
        DEADLINE
    }

    fn applies(&self, claim: &str, world: &World<Phone>) -> bool {
        claim != "causes-first" || world.config().causal || world.config().flaw.is_some()
    }

    fn beliefs(&self, world: &World<Phone>, node: NodeId) -> Vec<Belief> {
        let shown = store(world, phone_index(node)).shown.len() as u64;
        let written = self.history.posts.len() as u64;
        let note = format!("posts written so far: {written}");
        vec![Belief {
            about: "posts",
            believes: shown.into(),
            truth: written.into(),
            right: shown == written,
            note,
        }]
    }

    fn stage(&self, world: &World<Phone>) -> Stage {
        Stage { acts: view::suggested_actions(world) }
    }

    fn drawing(&self, world: &World<Phone>, requests: &RequestLog) -> Option<Drawing> {
        Some(faultline_picture::drawing(view::Chat::new(self, world, requests)))
    }

    fn claims(&self, world: &World<Phone>, requests: &RequestLog) -> Vec<Claim> {
        headlines::claims(self, world, requests)
    }
}
