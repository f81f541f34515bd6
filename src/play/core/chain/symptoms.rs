//! The symptoms of a run at one moment, in a form that can be compared between replays.

use faultline_kit::Run;
use faultline_kit::headline::{Facts, HeadlineFile};
use faultline_sim::faults::NOT_SERVED;
use faultline_sim::stage::Priority;
use faultline_sim::{Claim, Condition};

use crate::headline::{ServedCount, clients};

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Symptom {
    /// The number of failing users or requests.
    Failing,
    /// Their fraction of all.
    FailingFraction,
    /// The fraction of users who are failing, waiting or without a server.
    Unserved,
    Damage,
    /// The lab's most important headline, whatever its arguments.
    Headline,
    Error,
}

#[derive(Clone)]
pub(super) struct Symptoms {
    failing: u32,
    failing_per_mille: u32,
    unserved_per_mille: u32,
    has_damage: bool,
    /// The lab's true headlines that are not calm, the most important last.
    pub claims: Vec<Claim>,
    error: Option<String>,
}

impl Symptoms {
    pub fn of(run: &dyn Run) -> Symptoms {
        let scene = run.outline();
        let (count, facts) = (ServedCount::new(run, &scene), Facts::new(Some(run), &scene));
        let (file, mut claims) = (HeadlineFile::cached(run.headlines()), run.claims());
        claims.retain(|claim| {
            file.entry(claim.id)
                .is_some_and(|it| it.priority > Priority::Calm && it.may_be_shown(claim, &facts))
        });
        let main =
            (0..claims.len()).max_by_key(|it| file.entry(claims[*it].id).map(|it| it.priority));
        claims.rotate_left(main.map_or(0, |it| it + 1));
        // The absence of a stopped client needs no explanation.
        let stopped = clients(&scene).filter(|it| it.condition != Condition::Up).count() as u32;
        let failing = if scene.service.failed { scene.service.failing } else { 0 };
        let per_mille = |part: u32, whole: u32| part.saturating_mul(1_000) / whole.max(1);
        Symptoms {
            failing,
            failing_per_mille: per_mille(failing, scene.service.total),
            unserved_per_mille: per_mille(
                count.total.saturating_sub(count.served + stopped),
                count.total,
            ),
            has_damage: scene.damage.is_some(),
            claims,
            error: scene.error.clone().filter(|it| it != NOT_SERVED),
        }
    }

    fn headline(&self) -> Option<&'static str> {
        self.claims.last().map(|it| it.id)
    }

    /// Returns the ids of the lab's claims, and that of the general claim that states its error.
    pub fn claim_ids(&self) -> impl Iterator<Item = &'static str> {
        self.claims.iter().map(|it| it.id).chain(self.error.as_ref().map(|_| "error"))
    }

    /// Returns whether this run has a claim of the `actual` run too, whatever its arguments.
    pub fn resembles(&self, actual: &Symptoms, id: &str) -> bool {
        self.claims.iter().any(|it| it.id == id) || id == "error" && self.error == actual.error
    }

    /// Returns whether it has that claim about the same nodes.
    pub fn agrees(&self, actual: &Symptoms, id: &str) -> bool {
        let [own, actual_nodes] = [self, actual].map(|it| {
            let claims = it.claims.iter().filter(|it| it.id == id);
            claims.flat_map(|it| &it.arguments).flat_map(|it| it.1.nodes())
        });
        self.resembles(actual, id) && own.eq(actual_nodes)
    }

    pub fn is_healthy(&self) -> bool {
        self.failing + self.unserved_per_mille == 0
            && !self.has_damage
            && self.claims.is_empty()
            && self.error.is_none()
    }

    /// Returns how much of a symptom of the `actual` run this run has.
    pub fn amount(&self, symptom: Symptom, actual: &Symptoms) -> u64 {
        match symptom {
            Symptom::Failing => self.failing.into(),
            Symptom::FailingFraction => self.failing_per_mille.into(),
            Symptom::Unserved => self.unserved_per_mille.into(),
            Symptom::Damage => self.has_damage.into(),
            Symptom::Headline => {
                self.claims.iter().any(|it| Some(it.id) == actual.headline()).into()
            }
            Symptom::Error => (self.error.is_some() && self.error == actual.error).into(),
        }
    }
}
