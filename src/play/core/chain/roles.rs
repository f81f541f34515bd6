//! Measures how much of what is on screen each fault explains.
//!
//! The ledger tells what a fault has done at some time, but the page is about one moment. The symptoms of that moment
//! are therefore compared with those of a replay without the fault, and of one with only the fault. Whatever a replay
//! without any of the faults has as well is not counted.

use faultline_sim::faults::FaultStage;
use faultline_sim::{Scene, Span, Time};

use super::ShownFault;
use super::amend::{blame, moment};
use super::bearing::assign_bearings;
use super::pending::{are_clients_stopped, stops_client};
use super::relevance::NOVELTY;
use super::suspects::{Replays, Suspect};
use super::symptoms::{Symptom, Symptoms};
use crate::Session;

/// Symptoms are compared at multiples of this time, so that several frames share the work.
const INTERVAL: Span = Span::from_ms(50);

/// A fault with at least this [weight](Share::weight) is a cause.
const CAUSE_MIN: u64 = 35;

/// A smaller weight is negligible.
const WEIGHT_MIN: u64 = 5;

/// Weights that differ by no more than this are about equal.
const WEIGHT_MARGIN: u64 = 30;

/// A fault's part in the present symptoms. The default claims nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Role {
    /// Whether clearly fewer users would be failing or waiting without the fault.
    pub keeps_users_unserved: bool,
    /// Whether most failed requests met the fault, or the lab's headline is true only with it and another one.
    pub is_involved: bool,
    /// Whether fewer users would be unserved without the fault, even if by chance.
    pub may_keep_users_unserved: bool,
    /// Whether the failed requests met another fault instead, and would fail without this one too.
    pub is_bypassed: bool,
    /// Whether another fault explains clearly more of the most pressing symptom in which they differ.
    pub is_outweighed: bool,
    /// Whether other faults explain the most pressing symptom, and this one has no share in it or in the headline.
    pub is_unrelated: bool,
}

/// A fault's share in one symptom.
#[derive(Clone, Copy, Default)]
struct Share {
    /// The percentage that disappears without the fault.
    needed: u64,
    /// The percentage that the fault has alone.
    alone: u64,
}

impl Share {
    /// Returns 100 for a sole cause, and 50 for either of two that are both sufficient or both necessary.
    fn weight(self) -> u64 {
        self.needed.midpoint(self.alone)
    }
}

/// The replay results for one fault.
#[derive(Default)]
struct Evidence {
    index: usize,
    failing: Share,
    unserved: Share,
    damage: Share,
    headline: Share,
    error: Share,
    /// The percentage of the counted failures whose requests met the fault.
    met: u64,
    /// Whether the fault alone holds up every request.
    stalls: bool,
    is_new: bool,
    is_blamed: bool,
    /// Whether the fault has had a failure, or an error without which the headline would have other arguments.
    is_notable: bool,
}

impl Evidence {
    fn new(
        suspect: &Suspect,
        fault: &ShownFault,
        session: &Session,
        scene: &Scene,
        [actual, baseline, without, alone]: [&Symptoms; 4],
    ) -> Evidence {
        // A fault that another one has replaced never ends if it is alone.
        let is_replaced = !fault.record.present && suspect.alone.is_some_and(|it| it.is_present);
        let has_error = fault.record.has(FaultStage::Error);
        let has_failure = fault.record.has(FaultStage::Failure);
        let is_client = stops_client(scene, &fault.record);
        let share = |symptom| {
            // A fault that has ended without an error leaves individual users in another phase of their requests.
            let is_over = symptom == Symptom::Unserved
                && fault
                    .record
                    .ended
                    .is_some_and(|end| !has_error || scene.time.since(end) > NOVELTY)
                && !fault.record.harms()
                && !fault.relevance.has_held_up
                && !fault.relevance.has_window;
            let added = |it: &Symptoms| {
                it.amount(symptom, actual).saturating_sub(baseline.amount(symptom, actual))
            };
            let percent =
                |part: u64| (100 * part).checked_div(added(actual)).map_or(0, |it| it.min(100));
            let alone = if is_replaced || is_over { 0 } else { percent(added(alone)) };
            let only_shifts =
                alone == 0 && (is_over || is_client || !has_error && !suspect.is_destructive);
            let needed = percent(added(actual).saturating_sub(added(without)));
            Share { needed: if only_shifts { needed.min(2 * WEIGHT_MIN) } else { needed }, alone }
        };
        // A fault that only changes the load changes either the number or the fraction.
        let [number, fraction] = [Symptom::Failing, Symptom::FailingFraction].map(share);
        Evidence {
            index: suspect.index,
            failing: Share { needed: number.needed.min(fraction.needed), ..fraction },
            unserved: share(Symptom::Unserved),
            damage: share(Symptom::Damage),
            headline: match fault.relevance.was_isolated {
                true => Share { needed: 0, ..share(Symptom::Headline) },
                false => share(Symptom::Headline),
            },
            error: share(Symptom::Error),
            met: session.run().requests().map_or(0, |it| it.percent_harmed_by(fault.record.id)),
            stalls: fault.relevance.stalls,
            is_new: scene.time.since(fault.record.introduced().time) <= NOVELTY,
            is_blamed: has_failure && fault.record.harms() && !fault.relevance.is_cure,
            is_notable: has_failure || has_error && without.claims.last() != actual.claims.last(),
        }
    }

    fn harm(&self) -> u64 {
        self.failing.weight().max(self.unserved.weight())
    }

    /// Any fault can shift the phases of a protocol, so a headline counts only on both kinds of evidence.
    fn is_subject(&self) -> bool {
        self.headline.weight() == 100
    }
}

/// Returns the faults that explain most. Each symptom decides only what the more pressing ones have left open.
fn leaders<'a>(all: &'a [Evidence], scene: &Scene) -> Vec<&'a Evidence> {
    let mut leaders: Vec<&Evidence> = all.iter().collect();
    let mut narrow = |weight: fn(&Evidence) -> u64, is_exempt: &dyn Fn(&Evidence) -> bool| {
        if let Some(best) = leaders.iter().map(|it| weight(it)).max().filter(|it| *it >= CAUSE_MIN)
        {
            leaders.retain(|it| weight(it) + WEIGHT_MARGIN >= best || is_exempt(it));
        }
    };
    let has_failed = scene.service.failed;
    // A fault that would be harmful alone may never have met a request.
    narrow(|it| 100 * u64::from(it.is_blamed), &|_| !has_failed);
    narrow(|it| if it.met >= 2 * CAUSE_MIN { it.met } else { 0 }, &|it| it.stalls);
    narrow(|it| it.failing.weight(), &|it| {
        has_failed && it.is_subject() && it.harm() >= WEIGHT_MIN
    });
    narrow(|it| it.unserved.weight(), &|it| has_failed && it.is_subject());
    narrow(|it| it.damage.weight(), &|it| it.is_new);
    let subject = all.iter().find(|it| it.is_subject()).map(|it| it.index);
    narrow(|it| 100 * u64::from(it.is_subject()), &|it| {
        it.is_new || !has_failed && it.is_notable && Some(it.index) > subject
    });
    narrow(|it| it.error.weight(), &|it| it.is_new || has_failed);
    leaders
}

/// Gives each suspect its role. Returns `None` if there is nothing to explain, or a replay does not reach the present.
pub(super) fn assign_roles(
    replays: &mut Replays,
    session: &Session,
    scene: &Scene,
    suspects: &[Suspect],
    faults: &mut [ShownFault],
) -> Option<()> {
    let time = Time(scene.time.0 - scene.time.0 % INTERVAL.0);
    let has_changed = session.inputs().any(|it| (time..=scene.time).contains(&it.time));
    if suspects.len() < 2 || has_changed || are_clients_stopped(scene) && scene.service.failed {
        return None;
    }
    let actual =
        replays.actual_symptoms(session, &suspects[0], time).filter(|it| !it.is_healthy())?;
    // Most of those failures may have ended since then.
    if scene.service.failed
        && actual.amount(Symptom::Failing, &actual) > 2 * u64::from(scene.service.failing)
    {
        return None;
    }
    let baseline = replays.baseline_symptoms(session, suspects, time)?;
    let (mut all, mut symptoms) = (Vec::new(), Vec::new());
    for suspect in suspects {
        let [without, alone] =
            replays.symptoms_without_and_alone(session, suspect, suspects, time)?;
        all.push(Evidence::new(
            suspect,
            &faults[suspect.index],
            session,
            scene,
            [&actual, &baseline, &without, &alone],
        ));
        symptoms.push((suspect, [without, alone]));
    }
    assign_bearings(scene, [&actual, &baseline], &symptoms, faults);
    for it in all.iter_mut().filter(|it| it.damage.weight() == 100) {
        it.is_blamed |= blame_for_damage(&mut faults[it.index], session, scene);
    }
    retire_old_failures(&mut all, faults, scene);
    let leaders = leaders(&all, scene);
    let is_harmful = scene.service.failed || actual.amount(Symptom::Unserved, &actual) > 0;
    let is_explained =
        all.iter().any(|it| if is_harmful { it.harm() >= CAUSE_MIN } else { it.is_subject() });
    for it in &all {
        let is_cause = |share: Share| share.weight() >= CAUSE_MIN && share.needed >= WEIGHT_MARGIN;
        let is_outweighed = leaders.iter().all(|leader| leader.index != it.index);
        // A stopped node changes the number of users, and with it each fraction.
        let is_marginal = faults[it.index].relevance.hits_one_of_many
            && !faults[it.index].record.has(FaultStage::Error)
            && it.harm() < WEIGHT_MARGIN / 2
            && !it.is_subject()
            && scene.service.failed;
        let role = Role {
            keeps_users_unserved: is_cause(it.failing) || is_cause(it.unserved),
            is_involved: it.met >= 2 * CAUSE_MIN || it.headline.needed > it.headline.alone,
            may_keep_users_unserved: it
                .failing
                .needed
                .max(it.unserved.needed)
                .max(it.damage.needed)
                >= 2 * WEIGHT_MIN,
            is_bypassed: is_outweighed
                && it.met < WEIGHT_MIN
                && it.failing.needed < WEIGHT_MARGIN
                && all.iter().any(|it| it.met >= 2 * CAUSE_MIN),
            is_outweighed,
            is_unrelated: is_explained
                && is_outweighed
                && !it.is_new
                && !(faults[it.index].relevance.has_held_up && faults[it.index].record.harms())
                && (it.harm() < WEIGHT_MIN && it.headline.weight() == 0 || is_marginal)
                && (scene.service.failed || it.error.weight() == 0),
        };
        for index in it.index..faults.len() {
            if index == it.index || faults[index].repeats(&faults[it.index]) {
                faults[index].relevance.role = role;
            }
        }
    }
    if is_explained && scene.damage.is_none() && leaders.iter().any(|it| it.is_blamed) {
        acquit_setup(faults, &actual, &baseline);
    }
    Some(())
}

/// An individual user counts as failing until the next answer. If a present fault alone withholds that answer, one that
/// ended long ago explains nothing.
fn retire_old_failures(all: &mut [Evidence], faults: &[ShownFault], scene: &Scene) {
    let is_obstacle = |it: &Evidence| {
        let ShownFault { record, relevance, .. } = &faults[it.index];
        record.present && record.harms() && !relevance.has_window && it.failing.needed == 100
    };
    if scene.damage.is_none() && scene.service.total == 1 && all.iter().any(is_obstacle) {
        for it in all {
            let relevance = faults[it.index].relevance;
            if relevance.is_long_over && !relevance.keeps_node_down && !relevance.has_held_up {
                *it = Evidence { index: it.index, ..Evidence::default() };
            }
        }
    }
}

/// Gives the latest failure to the sole cause of lasting damage. Returns whether the fault lacked one.
fn blame_for_damage(fault: &mut ShownFault, session: &Session, scene: &Scene) -> bool {
    let failure = scene.failures.last().filter(|_| !fault.record.has(FaultStage::Failure));
    let Some((&(start, _), damage)) = failure.zip(scene.damage.as_ref()) else { return false };
    let time = start.max(fault.record.introduced().time);
    blame(&mut fault.record, moment(session, time), time, damage, scene);
    fault.untimed.extend([FaultStage::Error, FaultStage::Failure]);
    true
}

/// A weakness of the setup cannot be left out of a replay, but the baseline shows how many requests it fails alone.
fn acquit_setup(faults: &mut [ShownFault], actual: &Symptoms, baseline: &Symptoms) {
    let [usual, failing] = [baseline, actual].map(|it| it.amount(Symptom::Failing, actual));
    if 100 * usual < WEIGHT_MIN * failing {
        for fault in faults.iter_mut().filter(|it| {
            it.record.introduced().step == 0 && it.record.known > 0 && it.relevance.has_window
        }) {
            fault.relevance.role =
                Role { is_outweighed: true, is_unrelated: true, ..Role::default() };
        }
    }
}
