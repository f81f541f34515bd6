//! Suggests the few comparisons that are most instructive for a lab.

use crate::explain::names::labels::{keyword_in_words, labelled, setting_label};

use faultline_kit::{Setup, VariantKind, Witness};
use faultline_sim::language::translate;
use faultline_sim::tr;

/// Maximum number of suggestions.
const SUGGESTIONS_MAX: usize = 3;

/// A setup worth comparing with the current setup.
pub struct Suggestion {
    /// Display title, such as "Another random seed".
    pub title: String,
    /// Description of what the comparison demonstrates.
    pub shows: String,
    /// The setup for the second side.
    pub setup: Setup,
    /// The script to play in both runs. If `None`, both runs replay the learner's actions in the lab.
    pub witness: Option<&'static Witness>,
}

/// Returns two or three suggested comparisons. Flawed variants come first, each with a script that exposes its flaw.
/// They are followed by a doubled setting and another seed, if there is room.
pub fn suggestions(setup: &Setup) -> Vec<Suggestion> {
    let lab = setup.lab();
    let flawed = lab.variants.iter().filter(|variant| variant.kind != VariantKind::Corrected);
    let variants = flawed.filter_map(|variant| {
        let witness = variant.witnesses.first()?;
        let mut setup = setup.clone();
        setup.set_variant(variant.name).ok()?;

        let title = match variant.kind {
            VariantKind::Mutation => {
                tr!("With a bug: {variant}", variant = keyword_in_words(variant.name))
            }
            VariantKind::AsPrinted | VariantKind::Corrected => {
                tr!("As printed in the course").into()
            }
        };

        Some(Suggestion {
            title,
            shows: translate(witness.shows).into(),
            setup,
            witness: Some(witness),
        })
    });

    let mut suggestions: Vec<Suggestion> = variants.take(SUGGESTIONS_MAX).collect();
    let doubled = lab.tunable_params().filter(|param| param.choices.is_empty()).find_map(|param| {
        let mut other = setup.clone();
        let value = setup.param(param.name).checked_mul(2)?;
        other
            .set_param(param.name, value)
            .ok()
            .filter(|()| other != *setup && other.start().is_ok())?;
        let title = labelled(param.label, &setting_label(param, value));
        let shows = tr!("The same actions, with this setting doubled.").into();
        Some(Suggestion { title, shows, setup: other, witness: None })
    });

    let mut reseeded = setup.clone();
    reseeded.seed = setup.seed.wrapping_add(1);
    let title = tr!("Another random seed").into();
    let shows = tr!("The same actions, with different random timing.").into();
    suggestions.extend(doubled);
    suggestions.push(Suggestion { title, shows, setup: reseeded, witness: None });
    suggestions.truncate(SUGGESTIONS_MAX);
    suggestions
}
