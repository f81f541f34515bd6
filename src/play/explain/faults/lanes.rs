//! The timeline's three lanes, which plot what was true when. They name no cause.

use faultline_kit::Lab;
use faultline_kit::words::{format_list, without_full_stop};
use faultline_sim::faults::{FaultStage, Harm, Obstruction, Period, Periods, SystemError};
use faultline_sim::requests::UserSet;
use faultline_sim::{Outcome, Phrase, Scene, SharedSort, Span, StepIndex, Time, tr, trn};

use crate::explain::faults::Fault;
use crate::explain::names::labels::{keyword_in_words, note_with_names};
use crate::explain::names::words::{format_clock, format_span};
use crate::explain::narrate::capitalized_unless_name;
use crate::explain::walk::harm_sentence;

/// A row of the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Lane {
    /// Injected faults and flaws of the setup.
    Fault,
    /// Incorrect state, and the times at which a node noticed something.
    Error,
    /// Harm to users.
    Failure,
}

impl Lane {
    /// All lanes, from the top.
    pub const ALL: [Lane; 3] = [Lane::Fault, Lane::Error, Lane::Failure];

    /// Returns the lane's name in stories and style sheets.
    pub fn id(self) -> &'static str {
        match self {
            Lane::Fault => "fault",
            Lane::Error => "error",
            Lane::Failure => "failure",
        }
    }

    /// Returns the lane with this [id](Lane::id).
    pub fn named(id: &str) -> Option<Lane> {
        Lane::ALL.into_iter().find(|it| it.id() == id)
    }

    /// Returns the lane that a spotlight's target names, such as `error-lane`.
    pub fn of_target(target: &str) -> Option<Lane> {
        Lane::named(target.strip_suffix("-lane")?)
    }

    /// Returns the lane's name on the screen.
    pub fn title(self) -> &'static str {
        match self {
            Lane::Fault => tr!("Fault"),
            Lane::Error => tr!("Error"),
            Lane::Failure => tr!("Failure"),
        }
    }

    /// Returns the stage that has the lane's icon and definition.
    pub fn stage(self) -> FaultStage {
        match self {
            Lane::Fault => FaultStage::Introduced,
            Lane::Error => FaultStage::Error,
            Lane::Failure => FaultStage::Failure,
        }
    }
}

/// The subject of a bar or a mark.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Subject<'a> {
    /// A fault, from its action to its repair.
    Fault(&'a Fault),
    /// Incorrect state that the lab reports, or else the users' obstacle.
    Error(&'a SystemError),
    /// A delay that has harmed nobody yet, with the individual clients that wait.
    Waiting(&'a UserSet),
    /// A failure, with its first harm.
    Failure(&'a Harm),
    /// Damage that outlasts a failure.
    Damage(&'a Phrase),
    /// A correct suspicion.
    Detection(&'a Phrase),
    /// A wrong suspicion.
    FalseAlarm(&'a Phrase),
    /// The end of a failure.
    Recovery,
}

impl Subject<'_> {
    /// Returns the name of this kind of subject in style sheets and tests.
    pub fn id(self) -> &'static str {
        match self {
            Subject::Fault(_) | Subject::Error(_) | Subject::Failure(_) => self.lane().id(),
            Subject::Waiting(_) => "waiting",
            Subject::Damage(_) => "damage",
            Subject::Detection(_) => "detected",
            Subject::FalseAlarm(_) => "false-alarm",
            Subject::Recovery => "recovered",
        }
    }

    /// Returns the lane on which it is drawn.
    pub fn lane(self) -> Lane {
        match self {
            Subject::Fault(_) => Lane::Fault,
            Subject::Error(_) | Subject::Detection(_) | Subject::FalseAlarm(_) => Lane::Error,
            Subject::Waiting(_) | Subject::Failure(_) | Subject::Damage(_) | Subject::Recovery => {
                Lane::Failure
            }
        }
    }

    /// Returns the stage whose icon is drawn, unless the subject is drawn as a bar.
    pub fn mark(self) -> Option<FaultStage> {
        match self {
            Subject::Detection(_) => Some(FaultStage::Detected),
            Subject::FalseAlarm(_) => Some(FaultStage::FalseAlarm),
            Subject::Recovery => Some(FaultStage::Recovered),
            _ => None,
        }
    }
}

/// A bar or a mark.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Entry<'a> {
    /// The subject of the entry.
    pub subject: Subject<'a>,
    /// When it began.
    pub start: Time,
    /// The step in which it began, unless that was between two steps.
    pub step: Option<StepIndex>,
    /// When it ended. It is `None` for a bar under the playhead.
    pub end: Option<Time>,
    /// The number of separate periods that it covers, which is above 1 after a merge.
    pub count: usize,
}

/// The lanes of a run, up to the time of a scene.
#[derive(Clone, Copy)]
pub struct Lanes<'a> {
    /// The run's lab.
    pub lab: &'a Lab,
    /// The scene at the playhead.
    pub scene: &'a Scene,
    /// The result of [`Fault::all`] for that scene.
    pub faults: &'a [Fault],
}

impl<'a> Lanes<'a> {
    /// Returns the bars and marks in the order of time. A concealed scene has only the faults that were injected.
    pub fn entries(&self) -> Vec<Entry<'a>> {
        let mut entries: Vec<_> = self.fault_entries().collect();
        if self.scene.is_concealed {
            return entries;
        }

        let seen = &self.scene.observations;
        entries.extend(entries_of(&seen.errors, Subject::Error));
        entries.extend(entries_of(&seen.waits, Subject::Waiting));
        entries.extend(entries_of(&seen.failures, Subject::Failure));
        entries.extend(entries_of(&seen.damage, Subject::Damage));
        entries.extend(entries_of(&seen.detections, Subject::Detection));
        entries.extend(entries_of(&seen.false_alarms, Subject::FalseAlarm));

        let recovery = |start| Entry {
            subject: Subject::Recovery,
            start,
            step: None,
            end: Some(start),
            count: 1,
        };
        // A tick on lasting damage would seem to say that the damage is repaired.
        let is_undamaged = |time: &Time| {
            !seen.damage.iter().any(|it| it.start <= *time && it.end.is_none_or(|end| *time < end))
        };
        entries.extend(
            seen.failures.iter().filter_map(|it| it.end).filter(is_undamaged).map(recovery),
        );
        entries.shared_sort_by_key(|it| it.start);
        entries
    }

    /// Returns the bar that lights a lane's lamp: the newest one under the playhead. Waiting lights none.
    pub fn ongoing(&self, lane: Lane) -> Option<Entry<'a>> {
        let seen = &self.scene.observations;
        let latest = match lane {
            Lane::Fault => self.fault_entries().rfind(|it| it.end.is_none()),
            _ if self.scene.is_concealed => None,
            Lane::Error => entries_of(&seen.errors, Subject::Error).next_back(),
            Lane::Failure => entries_of(&seen.failures, Subject::Failure).next_back(),
        };
        latest.filter(|it| it.end.is_none())
    }

    /// Returns the lanes whose lamps are lit.
    pub fn lit(&self) -> Vec<Lane> {
        Lane::ALL.into_iter().filter(|it| self.ongoing(*it).is_some()).collect()
    }

    fn fault_entries(&self) -> impl DoubleEndedIterator<Item = Entry<'a>> + use<'a> {
        let is_concealed = self.scene.is_concealed;
        let is_shown = move |fault: &&Fault| {
            let is_injected = fault.number.is_some() && !fault.is_change();
            !fault.is_harmless_change() && (is_injected || !is_concealed)
        };

        self.faults.iter().filter(is_shown).map(|fault| Entry {
            subject: Subject::Fault(fault),
            start: fault.time,
            step: fault.steps.clone().next_back(),
            end: fault.ended,
            count: 1,
        })
    }

    /// Returns the words that an entry may have on its bar, longest first.
    pub fn labels(&self, entry: &Entry<'_>) -> Vec<String> {
        let duration = self.duration(entry);
        let count = entry.count;
        match entry.subject {
            Subject::Fault(_) if count > 1 => vec![trn!(count, "{count} fault", "{count} faults")],
            Subject::Failure(_) if count > 1 => {
                vec![trn!(count, "{count} failure", "{count} failures")]
            }
            Subject::Fault(fault) => vec![fault.description(self.lab)],
            Subject::Error(error) => [self.error_label(error)]
                .into_iter()
                .chain(short_error_label(error).map(String::from))
                .collect(),
            Subject::Waiting(users) => {
                let whole = match self.names(*users) {
                    Some((count, users)) => trn!(count, "{users} waits", "{users} wait"),
                    None => tr!("Users wait").into(),
                };
                vec![
                    self.lab.with_node_names(&whole),
                    tr!("on the lane of failures" => "Waiting").into(),
                ]
            }
            Subject::Failure(_) if duration == Span::ZERO => vec![Lane::Failure.title().into()],
            Subject::Failure(harm) => {
                let duration = format_span(duration);
                let label = match (harm.outcome, self.names(harm.users)) {
                    _ if !harm.service.has_requests() => tr!("Failing for {duration}"),
                    (Some(Outcome::Wrong), _) => tr!("Wrong results for {duration}"),
                    (_, Some((1, user))) => {
                        self.lab.with_node_names(&tr!("{user}: not served for {duration}"))
                    }
                    _ => tr!("Not all served for {duration}"),
                };
                vec![label, duration]
            }
            Subject::Damage(damage) => vec![
                tr!("Lasting damage: {damage}", damage = self.note(damage)),
                tr!("Lasting damage").into(),
                tr!("Damage").into(),
            ],
            Subject::Detection(_) | Subject::FalseAlarm(_) | Subject::Recovery => Vec::new(),
        }
    }

    /// Describes an entry in whole sentences.
    pub fn description(&self, entry: &Entry<'_>) -> String {
        match entry.subject {
            Subject::Fault(fault) => fault.sentences(self.lab),
            Subject::Error(error) => tr!("{clause}.", clause = self.error_label(error)),
            Subject::Waiting(users) => match self.names(*users) {
                Some((count, users)) => self.lab.with_node_names(&trn!(
                    count,
                    "{users} has to wait for an answer.",
                    "{users} have to wait for an answer."
                )),
                None => tr!("Users have to wait for an answer.").into(),
            },
            Subject::Failure(harm) => match self.names(harm.users) {
                Some((2.., users)) => self.lab.with_node_names(&tr!("{users} were not served.")),
                _ => harm_sentence(self.lab, harm).sentence.text,
            },
            Subject::Damage(note) => tr!("Lasting damage: {note}.", note = self.note(note)),
            Subject::Detection(note) => tr!("Detected: {note}.", note = self.note(note)),
            Subject::FalseAlarm(note) => tr!("False alarm: {note}.", note = self.note(note)),
            Subject::Recovery => tr!("The failure ended.").into(),
        }
    }

    /// Says when an entry was true.
    pub fn period(&self, entry: &Entry<'_>) -> String {
        let start = format_clock(entry.start);
        let duration = format_span(self.duration(entry));
        match entry.end {
            end if entry.count > 1 => trn!(
                entry.count,
                "{count} of these lies between {start} and {end}.",
                "{count} of these lie between {start} and {end}.",
                count = entry.count,
                end = format_clock(end.unwrap_or(self.scene.time))
            ),
            None if self.duration(entry) == Span::ZERO => tr!("It began at {start}."),
            None => tr!("It began at {start}, and has lasted {duration} so far."),
            Some(end) if end == entry.start => tr!("It happened at {start}."),
            Some(end) => {
                tr!("It lasted {duration}, from {start} to {end}.", end = format_clock(end))
            }
        }
    }

    /// Returns how long an entry has lasted. An ongoing failure counts until its latest harm, as the downtime does.
    fn duration(&self, entry: &Entry<'_>) -> Span {
        let latest_harm = self.scene.observations.failures.spans().last().map(|(_, end)| *end);
        let latest_harm = latest_harm.filter(|_| matches!(entry.subject, Subject::Failure(_)));
        entry.end.or(latest_harm).unwrap_or(self.scene.time).since(entry.start)
    }

    /// Returns the number of some users and the list of their ids, if they have any.
    fn names(&self, users: UserSet) -> Option<(usize, String)> {
        let nodes = self.scene.observations.nodes(users);
        (!nodes.is_empty()).then(|| (nodes.len(), format_list(&nodes)))
    }

    fn error_label(&self, error: &SystemError) -> String {
        match error {
            SystemError::Violated(broken) => {
                tr!(
                    "The promise “{invariant}” was broken",
                    invariant = keyword_in_words(broken.invariant)
                )
            }
            _ => capitalized_unless_name(&self.note(&error.phrase())),
        }
    }

    fn note(&self, note: &Phrase) -> String {
        without_full_stop(&note_with_names(self.lab, note)).to_string()
    }
}

/// Returns the words for a narrow lane, if an error has any.
fn short_error_label(error: &SystemError) -> Option<&'static str> {
    let SystemError::Obstructed(obstruction) = error else { return None };
    match obstruction {
        Obstruction::LostAt(_) => Some(tr!("Requests are lost")),
        Obstruction::PiledUpAt(_) => Some(tr!("Requests pile up")),
        Obstruction::DelayedAt(_) => Some(tr!("Requests are delayed")),
        Obstruction::Blocked(_) => Some(tr!("Requests are blocked")),
        _ => None,
    }
}

fn entries_of<'a, T>(
    periods: &'a Periods<T>,
    subject: fn(&'a T) -> Subject<'a>,
) -> impl DoubleEndedIterator<Item = Entry<'a>> {
    periods.iter().map(move |Period { start, step, end, count, detail }| Entry {
        count,
        subject: subject(detail),
        start,
        step,
        end,
    })
}
