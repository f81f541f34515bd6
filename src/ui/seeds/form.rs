//! The fields of the dialog's form, and the batch that they describe.

use faultline_kit::{Lab, Setup, Study};
use faultline_play::Limits;
use faultline_play::analysis::batch::{Batch, Sweep};
use faultline_play::analysis::compare::Question;
use faultline_play::analysis::measure::Measure;
use faultline_play::replay::PastActions;
use faultline_play::script::{self, values};
use faultline_sim::tr;
use yew::prelude::Event;

use crate::browser;

/// Maximum number of setups compared at once.
const MAX_COMPARED_SETUPS: usize = 7;

/// The form's fields, as typed.
pub(super) struct FormValues {
    pub seeds: String,
    pub other_setups: String,
    pub sweep: String,
    pub script: String,
}

impl FormValues {
    /// Returns the default values: the given script with 100 seeds.
    pub fn for_script(script: &str) -> FormValues {
        let nothing = String::new;
        FormValues {
            seeds: "100".into(),
            other_setups: nothing(),
            sweep: nothing(),
            script: script.into(),
        }
    }

    pub fn for_study(study: &Study, lab: &Lab) -> FormValues {
        FormValues {
            seeds: study.seeds.to_string(),
            other_setups: study.versus.to_string(),
            sweep: study.across.to_string(),
            script: lab.scenario(study.scenario).map_or_else(String::new, |it| it.script.into()),
        }
    }

    pub fn read(event: &Event) -> FormValues {
        let field = |name| browser::field_value(event, name);
        let seeds = field("seeds");
        let other_setups = field("versus");
        FormValues { seeds, other_setups, sweep: field("across"), script: field("script") }
    }

    /// Builds the batch. It records the standard measures, plus those of the lab's questions and of the study. If there
    /// are `actions`, each run replays them.
    pub fn to_batch(
        &self,
        lab: &'static Lab,
        study: Option<&Study>,
        actions: Option<&PastActions>,
    ) -> Result<Batch, String> {
        let seeds = values::whole(&self.seeds).map_err(|why| tr!("number of seeds: {why}"))?;
        let script = script::read_with(&self.script, &[lab]).map_err(|why| format!("{why}"))?;
        let mut others: Vec<Setup> = Vec::new();
        for text in self.other_setups.split(';').filter(|text| !text.trim().is_empty()) {
            let mut setup = script.setup.clone();
            script::change_setup(&mut setup, text)?;
            others.push(setup);
        }

        if others.len() >= MAX_COMPARED_SETUPS {
            return Err(tr!(
                "at most {count} setups can be compared at once",
                count = MAX_COMPARED_SETUPS
            ));
        }

        let mut measures = Measure::offered(&script)?;
        // A question's measure may need a setting that this run lacks.
        let is_measurable = |name: &&str| {
            let measures = Measure::read(name, lab).into_iter().collect();
            Batch::new(script.clone(), Vec::new(), measures, 1, Limits::default()).is_ok()
        };
        let asked = Question::all(lab).into_iter().flat_map(|it| it.measures);
        let studied =
            study.iter().flat_map(|study| study.against.into_iter().chain([study.measure]));
        for name in asked.map(|(it, _)| it.reading.name).filter(is_measurable).chain(studied) {
            let measure = Measure::read(name, lab)?;
            if !measures.contains(&measure) {
                measures.push(measure);
            }
        }

        let batch = if self.sweep.trim().is_empty() {
            Batch::new(script, others, measures, seeds, Limits::default())
        } else {
            let sweep = Sweep::read(&self.sweep, lab)?;
            Batch::swept(script, others, sweep, measures, seeds, Limits::default())
        };
        let batch = batch.map_err(|why| why.message)?;
        Ok(match actions {
            Some(actions) => batch.replaying(actions),
            None => batch,
        })
    }
}
