//! The changes that a search can advise: what each says about the failing run, and how it edits the design.

use faultline_kit::design::{Advice, FormSubject};
use faultline_sim::{Span, tr, trn};

use super::Search;
use crate::protocol::language::{Call, Design, Part, Policy};
use crate::view::forms::edit;

/// A kind of change, in the order in which they are tried.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CureKind {
    AddBalancer,
    ShortenOpenTime,
    LimitMisses,
    ShortenQueue,
    DistrustChecks,
    LimitRetries,
    ShedLoad,
    LengthenTimeout,
    ShortenTimeout,
    CutTimeout,
    LimitWaiting,
    LimitNeighbour,
    DelayRedelivery,
    AddThreads,
}

use CureKind::*;

impl CureKind {
    pub const ALL: [CureKind; 14] = [
        AddBalancer,
        ShortenOpenTime,
        LimitMisses,
        ShortenQueue,
        DistrustChecks,
        LimitRetries,
        ShedLoad,
        LengthenTimeout,
        ShortenTimeout,
        CutTimeout,
        LimitWaiting,
        LimitNeighbour,
        DelayRedelivery,
        AddThreads,
    ];

    /// Returns whether the change keeps a present fault away from other requests.
    pub fn contains_fault(self) -> bool {
        matches!(
            self,
            AddBalancer
                | DistrustChecks
                | ShortenTimeout
                | CutTimeout
                | LimitWaiting
                | LimitNeighbour
                | DelayRedelivery
        )
    }
}

/// A change to a call or to one of its two parts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Cure {
    pub kind: CureKind,
    /// The index of the call.
    pub call: u8,
}

impl Cure {
    /// Returns a number other than 0.
    pub fn encode(self) -> u16 {
        u16::from_le_bytes([self.kind as u8 + 1, self.call])
    }

    pub fn decode(number: u16) -> Option<Cure> {
        let [kind, call] = number.to_le_bytes();
        Some(Cure { kind: *CureKind::ALL.get(usize::from(kind).checked_sub(1)?)?, call })
    }

    /// Returns the change, with the diagnosis as its explanation, or `None` if it does not apply to the design.
    pub fn advice(self, search: &Search) -> Option<Advice> {
        let design = &*search.design;
        let text = search.setup.program().unwrap_or_default();
        let call = &design.calls[usize::from(self.call)];
        let editor = Editor { design, text: &text, call };
        let from = &design.parts[call.from];
        let to = &design.parts[call.to];
        let caller = &from.name;
        let callee = &to.name;
        let limit = design.shortest_time_limit();

        let timeouts = || {
            call.clauses
                .policies
                .iter()
                .filter_map(|it| if let Policy::Timeout(time) = it { Some(*time) } else { None })
        };

        let timeout = timeouts().min()?;
        let threads = to.values.count("threads");
        let work = to.values.count("work").max(1);
        let whole_ms = |us: u64| Span::from_ms((us / 1_000).max(1));
        let wasted = || {
            tr!("Most threads of {callee} work on requests whose callers have already given up.")
        };
        let waiting =
            || tr!("Most threads of {caller} wait for {callee}, with a timeout of {timeout}.");

        let bulkhead = |diagnosis, permits: u64| {
            let permits = permits.clamp(1, 200);
            let label = tr!("Limit the calls in flight from {caller} to {callee} to {permits}");
            Some(Advice::new(diagnosis, label, editor.with_bulkhead(permits)?))
        };

        let retime = |diagnosis, time: Span| {
            let label = tr!("Set the timeout from {caller} to {callee} to {time}");
            let text = editor.with_policy(
                |it| *it == Policy::Timeout(timeout),
                "timeout",
                &time.to_script(),
            )?;
            Some(Advice::new(diagnosis, label, text))
        };

        let set = |diagnosis, label, part, name, value: String| {
            Some(Advice::new(diagnosis, label, editor.with_setting(part, name, &value)?))
        };
        match self.kind {
            AddBalancer => Some(Advice::new(
                tr!("Calls from {caller} keep going to a replica of {callee} that is down."),
                tr!("Put a balancer in front of {callee}"),
                editor.with_balancer(timeout)?,
            )),
            ShortenOpenTime => {
                let open_time = |it: &Policy| {
                    if let Policy::Breaker(values) = it { Some(values.span("open")) } else { None }
                };
                let open = call
                    .clauses
                    .policies
                    .iter()
                    .find_map(open_time)
                    .filter(|it| *it > Span::from_secs(2))?;

                Some(Advice::new(
                    tr!(
                        "The breaker of {caller} for {callee} is open, and stays open for {open} at a time."
                    ),
                    tr!("Keep the breaker of {caller} for {callee} open for only 2 s"),
                    editor.with_policy(|it| open_time(it).is_some(), "open", "2s")?,
                ))
            }
            LimitMisses => bulkhead(
                tr!(
                    "The misses of {caller} overload {callee}, whose answers come too late to refill the cache."
                ),
                2 * to.threads() + 2,
            ),
            ShortenQueue => {
                let length = threads * timeout.min(limit).us() * 3 / (10 * work);
                let label = tr!("Shorten the queue of {callee} to {length}");
                if length < to.values.count("queue") {
                    set(wasted(), label, to, "queue", length.to_string())
                } else {
                    None
                }
            }
            ShedLoad => {
                let time = whole_ms(timeout.min(limit).us() / 10);
                set(
                    wasted(),
                    tr!("Let {callee} drop requests that have waited for {time}"),
                    to,
                    "shed",
                    time.to_script(),
                )
            }
            DistrustChecks => set(
                tr!(
                    "Most replicas of {callee} fail their health checks, so {caller} has taken them out of rotation."
                ),
                tr!("Let {caller} ignore its checks while most replicas fail them"),
                from,
                "panic",
                "50%".into(),
            ),
            LimitRetries => Some(Advice::new(
                tr!(
                    "The retries of {caller} add to the load on {callee}, which is already overloaded."
                ),
                tr!("Give the retries from {caller} to {callee} a budget of 10%"),
                editor.with_policy(|it| matches!(it, Policy::Retry(_)), "budget", "10%")?,
            )),
            LengthenTimeout => retime(
                tr!(
                    "Calls from {caller} to {callee} reach their timeout of {timeout}, although {callee} has free threads and the goal allows {limit}."
                ),
                limit,
            ),
            ShortenTimeout => retime(waiting(), limit).filter(|_| limit < timeout),
            CutTimeout => retime(waiting(), whole_ms(timeout.min(limit).us() / 5)),
            LimitWaiting => bulkhead(waiting(), from.values.count("threads") / 2),
            LimitNeighbour => bulkhead(
                tr!(
                    "Most requests at {callee} come from {caller}, and those of other callers wait behind them."
                ),
                to.threads() / 2 / from.replicas() as u64,
            ),
            DelayRedelivery => set(
                tr!(
                    "In {caller}, failed jobs use up their deliveries before {callee} works again."
                ),
                tr!("Let {caller} wait 3 s before it delivers a failed job again"),
                from,
                "delay",
                "3s".into(),
            ),
            AddThreads => {
                let for_load =
                    1.5 * design.baseline_rate(call.to) * work as f64 / 1e6 / to.replicas() as f64;
                let threads = (2 * threads).max(for_load as u64 + 1).min(200);
                set(
                    tr!("Work waits for the threads of {callee}."),
                    trn!(
                        threads,
                        "Give {callee} {threads} threads",
                        "Give {callee} {threads} threads"
                    ),
                    to,
                    "threads",
                    threads.to_string(),
                )
            }
        }
    }
}

/// Edits a design's text as its forms would. Each method returns `None` if the design would not change.
struct Editor<'a> {
    design: &'a Design,
    text: &'a str,
    call: &'a Call,
}

impl Editor<'_> {
    fn apply(&self, text: &str, subject: FormSubject, key: &str, value: &str) -> Option<String> {
        let text = edit(text, subject, key, value).ok()?.text;
        (Design::parse(&text).ok()? != *self.design).then_some(text)
    }

    fn subject(&self) -> FormSubject {
        FormSubject::Call(self.design.parts[self.call.from].id, self.design.parts[self.call.to].id)
    }

    fn with_setting(&self, part: &Part, name: &str, value: &str) -> Option<String> {
        self.apply(self.text, FormSubject::Part(part.id), &format!("set {name}"), value)
    }

    fn with_policy(
        &self,
        is_meant: impl Fn(&Policy) -> bool,
        name: &str,
        value: &str,
    ) -> Option<String> {
        let index = self.call.clauses.policies.iter().position(is_meant)?;
        self.apply(self.text, self.subject(), &format!("policy {index} {name}"), value)
    }

    /// Adds a balancer that waits as long for the callee as the caller does.
    fn with_balancer(&self, timeout: Span) -> Option<String> {
        let callee = self.design.parts[self.call.to].id;
        let added = edit(self.text, FormSubject::Part(callee), "add balancer", "").ok()?;
        let FormSubject::Part(balancer) = added.subject else { return None };
        self.apply(
            &added.text,
            FormSubject::Call(balancer, callee),
            "policy 0 timeout",
            &timeout.to_script(),
        )
    }

    fn with_bulkhead(&self, permits: u64) -> Option<String> {
        let text = edit(self.text, self.subject(), "switch bulkhead", "on").ok()?.text;
        let design = Design::parse(&text).ok()?;
        let call = design.calls.iter().find(|it| it.line == self.call.line)?;
        let index =
            call.clauses.policies.iter().position(|it| matches!(it, Policy::Bulkhead(_)))?;
        self.apply(&text, self.subject(), &format!("policy {index} bulkhead"), &permits.to_string())
    }
}
