//! The line that determines a round: `practice raft two-votes longer-log-wins number=7`.

use std::fmt;

use faultline_play::script::{ScriptError, clean, lab_named, values};

use super::{LABS, MISTAKES_MAX};
use crate::bullet::strip_bullet;

/// Maximum size of the text, in bytes.
const TEXT_MAX: usize = 10_000;

/// A parsed line. Its mistakes are checked only once the lab is loaded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PracticeLine {
    /// The lab's id.
    pub lab: &'static str,
    /// The id of each mistake, with its line and column. If there are none, the number chooses them.
    pub(super) mistakes: Vec<(String, (usize, usize))>,
    /// The number, or `None` if it comes from the learner's name.
    pub number: Option<u64>,
}

/// Returns whether a text begins with `practice`.
pub fn is_request(text: &str) -> bool {
    words(text).next().is_some_and(|(word, _)| word == "practice")
}

/// Returns the line in a submission's id or in a route, where slashes separate its words.
pub fn line_of(id: &str) -> Option<String> {
    id.starts_with("practice/").then(|| id.replace('/', " "))
}

/// Iterates over the words in lower case, each with its line and column.
fn words(text: &str) -> impl Iterator<Item = (String, (usize, usize))> {
    clean::lines(text).flat_map(|line| {
        let mut words = Vec::new();
        for word in strip_bullet(&line.words()) {
            let parts = word.text.split([',', ':', '=', '#', '/']).filter(|it| !it.is_empty());
            words.extend(
                parts.map(|it| (it.to_lowercase().replace('_', "-"), (line.number, word.column))),
            );
        }
        words
    })
}

pub(super) fn error_at((line, column): (usize, usize), message: String) -> ScriptError {
    ScriptError::new(line, column, message)
}

impl PracticeLine {
    /// Parses a line that begins with `practice`.
    pub fn read(text: &str) -> Result<PracticeLine, ScriptError> {
        if text.len() > TEXT_MAX || !is_request(text) {
            return Err(error_at(
                (1, 1),
                "expected a line such as `practice raft`, in at most 10 kB".into(),
            ));
        }

        let mut words = words(text).skip(1);
        let (name, at) = words.next().unwrap_or((String::new(), (1, 1)));
        let Some(lab) = lab_named(&name).ok().filter(|it| LABS.contains(&it.id)) else {
            return Err(error_at(
                at,
                format!("expected a lab that has practice: {}", LABS.join(", ")),
            ));
        };

        let mut request = PracticeLine { lab: lab.id, mistakes: Vec::new(), number: Some(1) };
        while let Some((word, at)) = words.next() {
            if word == "number" {
                let value = words.next().unwrap_or_default().0;
                request.number = values::whole(&value).ok().filter(|it| u32::try_from(*it).is_ok());
                if request.number.is_none() && value != "name" {
                    return Err(error_at(
                        at,
                        format!("expected `number=name`, or a whole number from 0 to {}", u32::MAX),
                    ));
                }
            } else if request.mistakes.iter().all(|it| it.0 != word) {
                request.mistakes.push((word, at));
            }

            if request.mistakes.len() > MISTAKES_MAX {
                return Err(error_at(at, format!("a round has at most {MISTAKES_MAX} mistakes")));
            }
        }
        Ok(request)
    }

    /// Returns the round's name in a gradebook, such as `Be the node: raft, round 7`.
    pub fn title(&self) -> String {
        let mut title = format!("{}: {}", super::TITLE, self.lab);
        title.extend(self.mistakes.iter().map(|(mistake, _)| format!(", {mistake}")));
        title.extend(self.number.map(|number| format!(", round {number}")));
        title
    }

    /// Returns the id in submissions and routes, which [`line_of`] reverses.
    pub fn id(&self) -> String {
        self.to_string().replace(' ', "/")
    }
}

impl fmt::Display for PracticeLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mistakes: String = self.mistakes.iter().flat_map(|it| [" ", &it.0]).collect();
        write!(
            f,
            "practice {}{mistakes} number={}",
            self.lab,
            self.number.map_or("name".into(), |it| it.to_string())
        )
    }
}
