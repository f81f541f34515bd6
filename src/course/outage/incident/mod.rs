//! Generates an incident for a design, as an ordinary outage file.
//!
//! The generator draws causes until one passes the trials of the `fairness` module. The actions, the runbook and the
//! possible answers depend only on the design, so they say nothing about the cause.

mod actions;
mod cause;
mod changes;
mod explanation;
mod fairness;
mod text;
pub(crate) mod wording;

use faultline_kit::{Lab, Setup};
use faultline_play::script::read_with;
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{msg, tr};

use super::{OnCallShift, Sliced, Strategy};
use cause::{Cause, Story};
use text::Draft;

/// The id of the lab whose designs have incidents.
pub const LAB_ID: &str = "system";

/// The id and the title of each design that the page offers.
pub const DESIGNS: &[(&str, &str)] = &[
    ("photos", msg!("Photo site")),
    ("tickets", msg!("Ticket office")),
    ("shop", msg!("Web shop")),
];

/// Maximum number of causes that are drawn.
const DRAWS_MAX: usize = 120;

/// A story is tried in several places, so that those that are easily made fair do not crowd out the others.
const DRAWS_PER_STORY: usize = 4;

/// Number of seeds with which a design may try to run well without a fault.
const SEEDS_MAX: usize = 4;

/// The difficulty of an incident.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Level {
    /// One action cures the fault.
    Plain = 1,
    /// One replica, or a part behind other servers, is at fault. A harmless release coincides with it.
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
#[non_exhaustive]
pub struct Incident {
    /// The outage file.
    pub text: String,
    /// The right answer to the question about the cause.
    pub cause: String,
    /// The strategies that restore the service without a diagnosis.
    pub winning_strategies: Vec<Strategy>,
}

/// Returns one of the [`DESIGNS`], or the design of the lab's scenario with this id.
pub fn built_in_design(lab: &'static Lab, id: &str) -> Option<Setup> {
    let script = match id {
        "shop" => return Some(Setup::new(lab, 1)),
        "photos" => include_str!("designs/photos.txt"),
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
    design.start()?;
    let map = design
        .start()
        .ok()
        .and_then(|run| run.system_map())
        .ok_or(tr!("an incident needs a design of the lab `system`"))?;
    let mut rng = Rng::new(number.into(), Purpose::Outside(level as u64), 0);
    let mut draft = Draft::new(design, map, level, number);
    draft.start_minute = rng.below(24 * 60);
    calibrate(&mut draft, &mut rng).await?;
    for _ in 0..DRAWS_MAX / DRAWS_PER_STORY {
        let story = Story::draw(level, &mut rng);
        let mut tried = Vec::new();
        for _ in 0..DRAWS_PER_STORY {
            let Some(cause) = Cause::draw(story, level, &draft.map, &mut rng) else { continue };
            if tried.contains(&cause.node) {
                continue;
            }
            tried.push(cause.node);
            draft.events = changes::timeline(&cause, level, &draft.map, &mut rng);
            let shift = OnCallShift::new(draft.trial_outage()?.into())?;
            if let Some(proof) = fairness::prove(shift, &cause, &draft, &mut rng).await {
                let text = draft.finish(&cause, &proof);
                return Ok(Incident {
                    text,
                    cause: cause.story.choice(cause.node.group()),
                    winning_strategies: proof.winning_strategies,
                });
            }
        }
    }
    Err(match level {
        Level::Lasting => tr!("no fault that was tried gave a fair incident that outlasts its cause: choose a lower level, or add load or retries to the design").into(),
        _ => tr!("no fault that was tried gave a fair incident: choose another number or level, or add parts to the design").into(),
    })
}

/// Chooses a seed, and an availability goal that the design meets with that seed while it has no fault.
async fn calibrate(draft: &mut Draft, rng: &mut Rng) -> Result<(), String> {
    for _ in 0..SEEDS_MAX {
        // Such a seed does not delay the hidden lines, so the explanation can state their times.
        draft.design.seed = rng.below(1_000_000) * super::shift::FAULT_DELAY_RANGE_SECONDS;
        let shift = OnCallShift::new(draft.trial_outage()?.into())?;
        if let Some(percent) = fairness::attainable_goal(shift).await {
            draft.goal_percent = percent;
            return Ok(());
        }
    }
    Err(tr!(
        "too many requests fail in this design even without a fault: lower its load, or add threads"
    )
    .into())
}

fn pick<T: Copy>(items: &[T], rng: &mut Rng) -> Option<T> {
    items.get(rng.below(items.len().max(1) as u64) as usize).copied()
}
