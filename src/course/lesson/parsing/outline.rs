//! Reads a lesson's metadata without loading its labs.

use faultline_play::script::parse::{join_prose, join_words};
use faultline_play::script::{clean, lab_of, values};

use crate::bullet::strip_bullet;
use crate::lesson::Release;
use crate::practice::{self, PracticeLine};

/// The metadata of a lesson or challenge.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outline {
    /// The title from the `lesson` or `challenge` line.
    pub title: String,
    /// Whether the text begins with `challenge` or `outage` rather than `lesson`.
    pub is_challenge: bool,
    /// Whether the text begins with `outage`.
    pub is_outage: bool,
    /// Estimated duration in minutes, or 0 if it is missing or invalid.
    pub minutes: u64,
    /// Whether the seed is derived from the learner's name.
    pub seed_from_name: bool,
    /// The checksum of the full text, if this text is homework with the solutions removed.
    pub homework: Option<String>,
    /// The releases that had this text, if it is an archived one.
    pub releases: Vec<Release>,
    /// The ids of the labs that the lesson uses, in order of appearance.
    pub labs: Vec<&'static str>,
}

/// Parses only a lesson's metadata. Errors are ignored here; [`read`](super::read::read) reports them.
pub fn outline(text: &str) -> Outline {
    let mut outline = Outline::default();
    if let Ok(PracticeLine { lab, number, .. }) = PracticeLine::read(text) {
        return Outline {
            title: practice::TITLE.into(),
            minutes: practice::MINUTES,
            seed_from_name: number.is_none(),
            labs: vec![lab],
            ..outline
        };
    }

    for line in clean::lines(text) {
        let words = line.words();
        let [first, rest @ ..] = strip_bullet(&words) else { continue };

        match first.text.to_lowercase().trim_end_matches(':') {
            kind @ ("lesson" | "challenge" | "outage") if outline.title.is_empty() => {
                outline.title = join_prose(rest);
                outline.is_challenge = kind != "lesson";
                outline.is_outage = kind == "outage";
            }
            "minutes" => outline.minutes = values::whole(&join_words(rest)).unwrap_or_default(),
            "seed" => outline.seed_from_name = true,
            "homework" => outline.homework = rest.first().map(|sum| sum.text.to_string()),
            "released" => {
                outline.releases.extend(rest.iter().flat_map(|it| it.text.parse::<Release>()))
            }
            "lab" => {
                if let Ok(lab) = lab_of(&format!("lab {}", join_words(rest)))
                    && !outline.labs.contains(&lab.id)
                {
                    outline.labs.push(lab.id);
                }
            }
            _ => {}
        }
    }
    outline
}
