//! Generates an incident for a design, as an ordinary outage file.
//!
//! The generator chooses a story, and draws instances of it until one passes the trials of the `fairness` module.
//! The actions, the runbook and the possible answers depend only on the design, so they say nothing about the cause.
//! The availability goal includes the jobs of queues that have a goal. At level 3, a design that would recover by itself
//! gets an earlier change that makes a caller retry too eagerly.

mod actions;
mod cause;
mod changes;
mod explanation;
mod fairness;
mod story;
mod text;
pub(crate) mod wording;

use std::collections::VecDeque;

use faultline_kit::{Lab, Setup};
use faultline_play::script::read_with;
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{msg, tr};

use super::{OnCallShift, Sliced, Strategy};
use crate::shuffle::shuffled;
use cause::Cause;
use fairness::Rejection;
use story::Story;
use text::Draft;

/// The id of the lab whose designs have incidents.
pub const LAB_ID: &str = "system";

/// The id and the title of each design that the page offers.
pub const DESIGNS: &[(&str, &str)] = &[
    ("photos", msg!("Photo site")),
    ("tickets", msg!("Ticket office")),
    ("shop", msg!("Web shop")),
    ("meals", msg!("Meal delivery")),
];

/// Number of instances of a story that are tried before the next story.
const DRAWS_PER_STORY: usize = 8;

/// Number of seeds that are tried until the design is healthy without a fault, and raises the alert with one.
const SEEDS_MAX: usize = 4;

/// The difficulty of an incident.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    /// One action cures the fault.
    Plain = 1,
    /// One action cures the fault, but harmless changes coincide with it, or precede it in the same part.
    Misleading = 2,
    /// The failure outlasts its cause.
    Lasting = 3,
}

impl Level {
    /// Every level, easiest first.
    pub const ALL: &[Level] = &[Level::Plain, Level::Misleading, Level::Lasting];
}

impl std::str::FromStr for Level {
    type Err = String;

    fn from_str(text: &str) -> Result<Level, String> {
        let level = Level::ALL.iter().find(|level| text.trim().parse() == Ok(**level as u8));
        level.copied().ok_or_else(|| tr!("the level must be 1, 2 or 3").into())
    }
}

/// A generated incident.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Incident {
    /// The outage file.
    pub text: String,
    /// The answer that names what started the incident.
    pub cause: String,
    /// The strategies that restore the service without a diagnosis.
    pub winning_strategies: Vec<Strategy>,
    /// Whether the generator of 0.4.0 may have drawn another fault for this design, level and number.
    pub is_corrected: bool,
}

/// Returns one of the [`DESIGNS`], or the design of the lab's scenario with this id.
pub fn built_in_design(lab: &'static Lab, id: &str) -> Option<Setup> {
    let script = match id {
        "shop" => return Some(Setup::new(lab, 1)),
        "photos" => include_str!("designs/photos.txt"),
        "meals" => include_str!("designs/meals.txt"),
        "tickets" => include_str!("designs/tickets.txt"),
        _ => lab.scenarios.iter().find(|it| it.id == id)?.script,
    };
    Some(read_with(script, &[lab]).ok()?.setup)
}

/// Starts to generate the incident that a design, a level and a number determine. The setup's seed is ignored.
pub fn generate(design: &Setup, level: Level, number: u32) -> Sliced<Result<Incident, String>> {
    Sliced::new(search(design.clone(), level, number))
}

async fn search(design: Setup, level: Level, number: u32) -> Result<Incident, String> {
    let map = design
        .lab()
        .system_map(&*design.start()?)
        .ok_or(tr!("an incident needs a design of the lab `system`"))?;
    let mut rng = Rng::new(number.into(), Purpose::Outside(level as u64), 0);
    let start_minute = rng.below(24 * 60);

    let mut furthest = Rejection::FailsWithoutFault;
    for _ in 0..SEEDS_MAX {
        let mut draft = Draft::new(design.clone(), map.clone(), level, number);
        draft.start_minute = start_minute;

        // Such a seed does not delay the hidden lines, so the explanation can state their times.
        draft.design.seed = rng.below(1_000_000) * super::shift::FAULT_DELAY_RANGE_SECONDS;
        let shift = OnCallShift::new(draft.trial_outage()?.into())?;
        let Some(percent) = fairness::attainable_goal(shift).await else { continue };

        draft.goal_percent = percent;
        match try_stories(draft, level, &mut rng).await? {
            Ok(incident) => return Ok(incident),
            Err(why) => furthest = why,
        }

        if furthest > Rejection::NoAlert {
            break;
        }
    }

    Err(describe_lack(furthest).into())
}

/// Returns the first fair incident, or else the furthest trial that a candidate has reached.
async fn try_stories(
    mut draft: Draft,
    level: Level,
    rng: &mut Rng,
) -> Result<Result<Incident, Rejection>, String> {
    let map = draft.map.clone();
    let mut furthest = Rejection::NoAlert;
    let mut has_skipped_lasting = false;

    for story in shuffled(Story::ALL.into_iter().filter(|it| it.starts(level)), rng) {
        let mut places = VecDeque::from(shuffled(
            cause::places(story, level, &map).into_iter().map(|it| (it, false)),
            rng,
        ));
        for _ in 0..DRAWS_PER_STORY {
            let Some((place, has_recovered)) = places.pop_front() else { break };
            let mut cause = Cause::draw(story, place, level, &map, rng);
            if has_recovered {
                cause.add_eager_retries(place.1, &map, rng);
            }

            draft.events = changes::timeline(&cause, level, &map, rng);
            let shift = OnCallShift::new(draft.trial_outage()?.into())?;
            let why = match fairness::prove(shift, &cause, &draft, rng).await {
                Ok(proof) => {
                    let retrying = match proof.bottleneck {
                        Some(part) => explanation::retrying_callers(&draft, &cause, part).await?,
                        None => Vec::new(),
                    };

                    return Ok(Ok(Incident {
                        text: draft.finish(&cause, &proof, &retrying),
                        cause: story.choice(cause.parts[0]),
                        winning_strategies: proof.winning_strategies,
                        is_corrected: has_skipped_lasting,
                    }));
                }
                Err(why) => why,
            };

            furthest = furthest.max(why);
            has_skipped_lasting |= why == Rejection::OutlastsItsCause;
            match (why, has_recovered) {
                (Rejection::EndsWithItsCause, true) => {}
                (Rejection::EndsWithItsCause, false) => places.push_back((place, true)),
                _ => places.push_back((place, has_recovered)),
            }
        }
    }
    Ok(Err(furthest))
}

/// Says what a design lacks, given the furthest trial that a candidate has reached.
fn describe_lack(furthest: Rejection) -> &'static str {
    match furthest {
        Rejection::FailsWithoutFault => tr!(
            "too many requests fail in this design even without a fault: lower its load, or add threads"
        ),
        Rejection::NoAlert => tr!(
            "no fault that was tried raises the alert: the design needs a server on which most requests depend"
        ),
        Rejection::EndsWithItsCause => tr!(
            "every failure that was tried ends with its cause: level 3 needs a busy server with a long queue behind another server"
        ),
        Rejection::OutlastsItsCause | Rejection::NoSolution => tr!(
            "no short plan ends the failures that were tried: the design needs more threads or shorter queues"
        ),
        Rejection::Guessable => {
            tr!("guessing solves every incident that was tried: the design needs more parts")
        }
    }
}

fn pick<T: Copy>(items: &[T], rng: &mut Rng) -> Option<T> {
    items.get(rng.below(items.len().max(1) as u64) as usize).copied()
}
