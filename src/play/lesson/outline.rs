//! What a lesson's text says of itself before any lab is here.

use crate::script::parse::joined;
use crate::script::{clean, lab_of, values};

use super::read::bare;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outline {
    pub title: String,
    pub is_challenge: bool,
    pub minutes: u64,
    pub seed_from_name: bool,
    /// The checksum of the full text, if this is one without solutions.
    pub homework: Option<String>,
    /// The ids of the labs that it is about, the first one first.
    pub labs: Vec<&'static str>,
}

/// Reads only the lines about the whole lesson. What is wrong with them, [`read`](super::read()) tells.
pub fn outline(text: &str) -> Outline {
    let mut outline = Outline::default();
    for line in clean::lines(text) {
        let words = line.words();
        let [first, rest @ ..] = bare(&words) else { continue };
        match first.text.to_lowercase().trim_end_matches(':') {
            kind @ ("lesson" | "challenge") if outline.title.is_empty() => {
                (outline.title, outline.is_challenge) = (joined(rest), kind == "challenge");
            }
            "minutes" => outline.minutes = values::whole(&joined(rest)).unwrap_or_default(),
            "seed" => outline.seed_from_name = true,
            "homework" => outline.homework = rest.first().map(|sum| sum.text.to_string()),
            "lab" => {
                if let Ok(lab) = lab_of(&format!("lab {}", joined(rest)))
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
