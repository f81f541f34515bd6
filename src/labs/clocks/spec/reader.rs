//! Judges one person's screen, and reports each post to the log as a request of that person.

use std::collections::BTreeSet;

use faultline_sim::{Outcome, Request, RequestLog, SharedVec, Span, Time};

use crate::protocol::config::{Config, Order};
use crate::protocol::post::{PHONES, Post, Vector};
use crate::protocol::store::Store;

pub const DEADLINE: Span = Span::from_secs(5);
/// A misplaced post misleads its reader until this many newer posts have been shown.
pub const RECENT_POSTS: usize = 6;

/// An answer that is shown without its question above it.
#[derive(Clone, Copy, PartialEq)]
pub struct Mistake {
    pub answer: Post,
    /// The question, if it stands below the answer.
    pub question: Option<Post>,
}

/// The contents of one screen, as the observer sees them.
#[derive(Clone, Default)]
pub struct Reader {
    /// When each post was shown.
    pub shown_at: SharedVec<Time>,
    /// Number of consecutive posts shown for each author, and the author and number of those beyond a gap.
    pub consecutive: Vector,
    beyond_gap: BTreeSet<(usize, u32)>,
    /// The arrival positions of the answers whose question is missing.
    orphans: Vec<usize>,
    /// For each sort order, the latest answer above its question, and the position of whichever arrived later.
    inversions: [Option<(Mistake, usize)>; 3],
}

impl Reader {
    /// Takes in the next post on the screen, whose true past is `past`. Returns whether it misleads the reader.
    pub fn read_next(&mut self, store: &Store, past: Vector, config: &Config, now: Time) -> bool {
        let shown = &store.shown;
        let newest = self.shown_at.len();
        let post = &shown[newest];
        self.shown_at.push(now);
        self.beyond_gap.insert((post.author, past[post.author]));

        while self.beyond_gap.remove(&(post.author, self.consecutive[post.author] + 1)) {
            self.consecutive[post.author] += 1;
        }

        let pair = if post.is_answer() {
            (0..newest).rfind(|it| post.answers(&shown[*it])).map(|question| (question, newest))
        } else {
            self.orphans
                .extract_if(.., |it| shown[*it].answers(post))
                .last()
                .map(|answer| (newest, answer))
        };

        let Some((question, answer)) = pair else {
            self.orphans.extend(post.is_answer().then_some(newest));
            return post.is_answer();
        };

        let is_inverted = |order| {
            shown[answer].sort_key(answer, order, config.flaw)
                < shown[question].sort_key(question, order, config.flaw)
        };
        for order in
            [Order::Arrival, Order::Wall, Order::Lamport].into_iter().filter(|it| is_inverted(*it))
        {
            self.inversions[order as usize] =
                Some((Mistake { answer: shown[answer], question: Some(shown[question]) }, newest));
        }

        post.is_answer() && is_inverted(config.order)
    }

    /// Returns the mistake that misleads the reader now, if any.
    pub fn mistake(&self, store: &Store, order: Order) -> Option<Mistake> {
        let orphan =
            self.orphans.last().map(|it| Mistake { answer: store.shown[*it], question: None });
        let recent = self.inversions[order as usize]
            .filter(|(_, at)| at + RECENT_POSTS >= self.shown_at.len());
        orphan.or(recent.map(|(mistake, _)| mistake))
    }

    pub fn has_inversion(&self, order: Order) -> bool {
        self.inversions[order as usize].is_some()
    }

    pub fn has_questions_first(&self, order: Order) -> bool {
        self.orphans.is_empty() && !self.has_inversion(order)
    }
}

/// One person's requests in the log.
#[derive(Clone, Default)]
pub struct Expectations {
    person: usize,
    /// The posts that the phone has not shown yet, each with its deadline.
    awaited: Vec<(u64, Time)>,
    /// The posts that the phone has shown in this step, and whether each was misleading.
    pub just_shown: Vec<(u64, bool)>,
    last_outcome: Option<Outcome>,
    is_misled: bool,
}

impl Expectations {
    pub fn new(person: usize) -> Expectations {
        Expectations { person, ..Expectations::default() }
    }

    fn request_id(&self, post: u64) -> u64 {
        post * PHONES as u64 + self.person as u64
    }

    pub fn expect(&mut self, post: u64, now: Time, log: &mut RequestLog) {
        self.awaited.push((post, now + DEADLINE));
        log.send(Request::new(self.request_id(post), DEADLINE).client(self.person).unattended());
    }

    pub fn withdraw(&mut self, now: Time, log: &mut RequestLog) {
        if self.is_overdue(now) {
            self.last_outcome = Some(Outcome::Unanswered);
        }
        self.awaited.clear();
        log.withdraw_all(self.person);
    }

    /// Reports the posts that were just shown. A new sort order that spoils or repairs the screen counts as one more
    /// request, for which no post has the id 0.
    pub fn report(&mut self, is_misled: bool, now: Time, log: &mut RequestLog) {
        let mut shown = std::mem::take(&mut self.just_shown);
        let was_wrong = self.last_outcome == Some(Outcome::Wrong);
        if shown.is_empty() && is_misled != self.is_misled && is_misled != was_wrong {
            shown.push((0, is_misled));
        }

        self.is_misled = is_misled;
        for (post, is_wrong) in shown {
            if !self.awaits(post) {
                self.expect(post, now, log);
            }
            self.awaited.retain(|(id, _)| *id != post);
            let outcome = if is_wrong && is_misled { Outcome::Wrong } else { Outcome::Correct };
            self.last_outcome = Some(outcome);
            log.answer(self.request_id(post), outcome);
        }
    }

    pub fn awaits(&self, post: u64) -> bool {
        self.awaited.iter().any(|(id, _)| *id == post)
    }

    pub fn awaited_count(&self) -> usize {
        self.awaited.len()
    }

    pub fn is_overdue(&self, now: Time) -> bool {
        self.awaited.first().is_some_and(|(_, deadline)| *deadline < now)
    }

    /// Returns whether the person has waited for a post for at least `least`.
    pub fn has_waited(&self, least: Span, now: Time) -> bool {
        self.awaited.first().is_some_and(|(_, deadline)| *deadline + least <= now + DEADLINE)
    }

    pub fn is_failing(&self, now: Time, log: &RequestLog) -> bool {
        let has_outcome = self.last_outcome.is_some() || self.is_overdue(now);
        self.is_misled || has_outcome && !log.serves_client(self.person)
    }
}
