//! The walk of a run: the moments at which *Step*, *Back* and a clicker stop, each with its sentence.
//!
//! Take a Raft leader that the learner kills:
//!
//! 1. `scanner` plays a copy of the run from that action, one instant at a time. It collects *news*: the action, claims
//!    that begin to hold, violations, and the harm and recovery of users, which `sentences` words.
//! 2. `decisions` records each *firing* of a rule that has a sentence. n1 and n3 both time out, but only n1's
//!    `start_election` is *new*, because it is the first with that sentence. `requests` adds those for the learner's write.
//! 3. After ten quiet seconds, `firings` chooses the new ones and their causes. n3 wins, so its own timeout is chosen too.
//!    The votes of n2 and n5 are alike, so they form a *group* with one sentence.
//! 4. `news` joins the sentences of each instant into one *moment*, and `outcome` adds the last: "n3 is the new leader".
//!
//! Causes are found for each node that a sentence names, through its step's parents, back to the last action or a repeated
//! rule. A decision is not told twice in the same words, except for the first change of state that a node repeats. The
//! headline tells the learner's own action at once, so the next *Step* tells only the new decisions of that instant. If
//! users fail again within the ten seconds, the outcome shows that failure, and says whether it keeps happening. While
//! users fail in a core lab, the outcome is one of the lab's claims.
//!
//! Moments depend only on the run, so both directions visit the same ones. A comment beside each rule that leaves
//! something out names the sentence that it prevents, and the case in the lab's `tests/cases` that fails without it.

mod decisions;
mod firings;
mod key;
mod news;
mod outcome;
mod requests;
mod scanner;
mod sentences;

use faultline_sim::{Span, Time};
use serde::Serialize;

use crate::explain::headline::CheckedHeadline;
use crate::story::Caption;
use crate::{RunId, Session};
use news::News;
use scanner::Scanner;

pub(crate) use decisions::sentence_lines;
pub use key::SentenceKey;
pub(crate) use sentences::{USER_SENTENCES, harm_sentence};

/// The time between two checks of the claim, and the longest gap between decisions that merge.
const INTERVAL: Span = Span::from_ms(100);

/// The time from the last news to the outcome.
const OUTCOME_DELAY: Span = Span::from_secs(1);

/// The reason why something is told. Within one instant, this is also the order of the sentences.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Source {
    /// A `say` line of the script.
    Caption,
    /// An input of the learner or of the script.
    Action,
    /// A rule that has a sentence.
    Decision,
    /// The first harm to users, or their recovery.
    Users,
    /// A claim of the lab that has begun to hold, or a violation.
    Claim,
    /// A notable change, in a lab whose rules have no sentences.
    Trace,
    /// The state once nothing more happens.
    Outcome,
}

impl Source {
    /// Returns the name in the output of `faultline run --moments`.
    pub fn word(self) -> &'static str {
        match self {
            Source::Caption => "caption",
            Source::Action => "action",
            Source::Decision => "decision",
            Source::Users => "users",
            Source::Claim => "claim",
            Source::Trace => "trace",
            Source::Outcome => "outcome",
        }
    }
}

/// The subject of one sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Topic {
    /// Why the sentence is told.
    pub source: Source,
    /// The name of the rule or the claim, or `say`, `action`, `harmed`, `served_again`, `keeps_happening`,
    /// `more_changes` or `nothing_new`.
    pub id: &'static str,
    /// The rule's reason, if the sentence belongs only to some reasons.
    pub reason: Option<&'static str>,
}

/// An instant at which a move stops. The run is shown after all events of that instant.
#[derive(Clone, Debug, PartialEq)]
pub struct Moment {
    /// The simulated time.
    pub time: Time,
    /// The source of the main sentence.
    pub source: Source,
    /// The words, with the id of the main sentence.
    pub headline: CheckedHeadline,
    /// The subject of each sentence, in order.
    pub topics: Vec<Topic>,
    /// The key with which a link names the sentence.
    pub key: SentenceKey,
    /// The sentences of rules, including a node's reaction to an action.
    decisions: Vec<News>,
}

/// Finds the moments around a session's playhead. It plays a copy, so the session's future stays open.
#[derive(Default)]
pub struct Moments {
    /// The scanned run with its number of the learner's inputs, and the scan.
    scan: Option<((RunId, usize), Scanner)>,
    /// The steps that are left of the current slice, if the work is done in slices.
    steps_left: Option<u64>,
}

impl Moments {
    /// Limits the steps of the following calls. Their results count only if [`end_slice`](Self::end_slice) says so.
    pub fn begin_slice(&mut self, steps: u64) {
        self.steps_left = Some(steps);
    }

    /// Returns the time that the scan has reached, if the slice was too short. The same calls then continue the scan.
    pub fn end_slice(&mut self) -> Option<Time> {
        let reached = self.scan.as_ref().filter(|_| self.is_interrupted()).map(|it| it.1.clock());
        self.steps_left = None;
        reached
    }

    fn is_interrupted(&self) -> bool {
        self.steps_left == Some(0)
    }

    /// Returns the next moment. If there is none within [`CHANGE_MAX`](crate::CHANGE_MAX), or within less at a high load, returns an outcome
    /// that says so.
    pub fn next(&mut self, session: &Session) -> Moment {
        self.after(session, session.clock())
    }

    /// Like [`next`](Self::next), from a time that is not before the playhead.
    pub fn after(&mut self, session: &Session, now: Time) -> Moment {
        let scanner = self.scan(session, session.clock(), |it| it.horizon(now), |it| it.time > now);
        let limit = scanner.horizon(now);

        match scanner.found.iter().find(|it| now < it.time && it.time <= limit) {
            Some(next) => next.clone(),
            None if scanner.steps_left == 0 => {
                Moment::new(now, Source::Trace, CheckedHeadline::notice("", ""))
            }
            None => scanner.moment_without_news(now, limit).with_key(SentenceKey::Quiet(now)),
        }
    }

    /// Returns the latest moment before the playhead.
    pub fn previous(&mut self, session: &Session) -> Option<Moment> {
        let before = Time(session.clock().0.checked_sub(1)?);
        self.up_to(session, before).last().cloned()
    }

    /// Returns the moments from the last action up to `until`. Earlier ones are included if they are already known.
    pub fn up_to(&mut self, session: &Session, until: Time) -> &[Moment] {
        let time = until.min(session.clock());
        let scanner = self.scan(session, time, |_| until, |latest| latest.time >= until);
        &scanner.found[..scanner.found.partition_point(|it| it.time <= until)]
    }

    /// Continues a scan that begins no later than the last action up to `time`.
    fn scan(
        &mut self,
        session: &Session,
        time: Time,
        limit: impl Fn(&Scanner) -> Time,
        is_enough: impl Fn(&Moment) -> bool,
    ) -> &Scanner {
        let run = (session.run_id(), session.inputs().filter(|it| !it.is_scripted()).count());
        let actions = session.inputs().map(|it| it.time).take_while(|it| *it <= time);
        let start = actions.last().unwrap_or(Time::ZERO);

        // The calls after an interruption must not discard the scan that the next slice continues.
        let may_discard = !self.is_interrupted();
        self.scan.take_if(|(known, scanner)| {
            may_discard && (*known != run || !(scanner.start..=scanner.clock()).contains(&start))
        });
        let new = || (run, Scanner::new(session, start, None, true));
        let (_, scanner) = self.scan.get_or_insert_with(new);

        scanner.steps_left = self.steps_left.unwrap_or(u64::MAX);
        scanner.scan(limit, is_enough);
        self.steps_left = self.steps_left.and(Some(scanner.steps_left));
        scanner
    }
}

/// Returns all moments of a run whose script ends at `end`. Unless the script stops there, the last outcome follows.
pub fn walk(session: &Session, end: Time) -> Vec<Moment> {
    let mut lines = session.followed().into_iter().flat_map(|script| &script.lines);
    let stops = lines.any(|line| line.act == crate::script::Action::Stop);

    let mut scanner = Scanner::new(session, Time::ZERO, stops.then_some(end), true);
    scanner.scan(|_| end, |_| false);
    scanner.found
}

/// Returns what happens from the playhead up to `end`, without the script's captions and without an outcome.
pub fn events(session: &Session, end: Time) -> Vec<Moment> {
    let mut scanner = Scanner::new(session, session.clock(), Some(end), false);
    scanner.scan(|_| end, |_| false);
    scanner.found.retain(|it| it.source != Source::Outcome);
    scanner.found
}

impl Moment {
    /// Returns the moment of the script's captions at the playhead, if there are any.
    pub fn caption(session: &Session) -> Option<Moment> {
        let headline = sentences::caption(session)?;
        Some(Moment::new(session.clock(), Source::Caption, headline).with_key(SentenceKey::Caption))
    }

    /// Returns a story's written stop, at which the session is.
    pub(crate) fn written(session: &Session, number: usize, caption: &Caption) -> Moment {
        Moment::new(session.clock(), Source::Caption, sentences::written(session, caption))
            .with_key(SentenceKey::Stop(number))
    }

    /// Returns the single event before the playhead as a moment.
    pub fn last_event(session: &mut Session) -> Option<Moment> {
        let step = session.step_at(session.position().checked_sub(1)?)?;
        let headline = CheckedHeadline::notice("event", &session.sentence(&step));
        Some(Moment::new(session.clock(), Source::Trace, headline).with_key(SentenceKey::Event))
    }

    fn new(time: Time, source: Source, headline: CheckedHeadline) -> Moment {
        let topics = vec![Topic { source, id: headline.id, reason: None }];
        Moment { time, source, headline, topics, key: SentenceKey::Walk, decisions: Vec::new() }
    }

    fn with_key(self, key: SentenceKey) -> Moment {
        Moment { key, ..self }
    }
}
