//! Routing. Routes are in the URL's hash, so that any static host can serve the page.

use faultline_course::course::{Item, Record};
use faultline_course::lesson::outline;
use faultline_course::outage::{pack_text, unpack_text};
use faultline_kit::{Lab, Listing, Scenario, catalogue};
use faultline_play::share::link::{pairs, percent_decode};
use faultline_sim::language::translate;

use super::browser;
use super::settings::Theme;

/// The name-value pairs after the `?` of a hash.
pub type Query = [(String, String)];

/// A parsed URL hash.
#[derive(Clone, Debug, PartialEq)]
pub enum Route {
    Home,
    /// `#/course/raft`: the front page, scrolled to a lab's tile; `#/course/university`: showing a path.
    Course(String),
    /// `#/next/read-leaders`: whatever follows this item on the learner's path.
    Next(Item),
    /// `#/lab/raft?seed=4&nodes=5`
    Lab {
        id: String,
        query: Vec<(String, String)>,
    },
    /// `#/compare/bully-raft?story=minority-cut`, or `#/embed/compare/…` in a frame.
    Compare {
        id: String,
        query: Vec<(String, String)>,
        is_embedded: bool,
    },
    /// `#/embed/lab/raft?seed=4&ui=min`
    Embed {
        id: String,
        query: Vec<(String, String)>,
    },
    /// `#/embed/block?text=…`: a code block of a course page. An embedded lab with `ui=figure` is a block too.
    Block(Vec<(String, String)>),
    /// `#/glossary/split-brain`: the glossary, optionally with the given term shown first.
    Glossary(Option<String>),
    /// `#/learn/leader-in-the-minority`: a lesson; `#/embed/learn/…` in a frame.
    Learn(String),
    /// `#/learn?script=lesson%20Who%20leads%3F…`: a user-written lesson; `#/practice/raft`: a generated one.
    CustomLesson(String),
    /// `#/page-me?design=shop&level=2&number=4172`: a generated incident, or the form that chooses one.
    PageMe,
    /// `#/grade`: assigning tasks and grading submissions.
    Grade,
    /// `#/teach`: the teachers' overview; `#/teach/raft`: the notes for one lab.
    Teach(Option<String>),
    /// `#/worksheet/leader-in-the-minority`: a printable lesson; `#/worksheet`: the same for a user-written lesson.
    Worksheet(Option<String>),
    Keys,
    About,
    Bench,
    SelfTest,
    Unknown(String),
}

impl Route {
    /// Returns whether this is an `/embed/` route.
    pub fn is_embedded(&self) -> bool {
        match self {
            Route::Learn(_) | Route::CustomLesson(_) => is_framed(),
            Route::Block(_) => true,
            _ => matches!(self, Route::Embed { .. } | Route::Compare { is_embedded: true, .. }),
        }
    }

    /// Returns whether the page is in English for everybody, as the teachers' pages and the diagnostics are.
    pub fn is_english_only(&self) -> bool {
        matches!(
            self,
            Route::Grade | Route::Teach(_) | Route::Worksheet(_) | Route::Bench | Route::SelfTest
        )
    }

    /// Returns the theme that a lab's or a lesson's link requests. Embedded labs read theirs from the frame options.
    pub fn theme(&self) -> Option<Theme> {
        let asked = |query: &Query| {
            let (_, id) = query.iter().find(|(name, _)| name == "theme")?;
            Theme::from_id(id)
        };
        match self {
            Route::Lab { query, .. } => asked(query),
            // Classroom mode sets the projector theme this way.
            Route::Learn(_) | Route::CustomLesson(_) => {
                let hash = browser::hash();
                asked(&pairs(hash.split_once('?')?.1))
            }
            _ => None,
        }
    }

    /// Removes the link's theme, after the user has chosen another.
    pub fn clear_theme(&mut self) {
        if let Route::Lab { query, .. } = self {
            query.retain(|(name, _)| name != "theme");
        }
    }

    /// Parses a hash without its `#`. Unrecognized text gives `Route::Unknown`.
    pub fn parse(hash: &str) -> Route {
        let (path, query) = hash.split_once('?').unwrap_or((hash, ""));
        let parts: Vec<&str> = path.split('/').filter(|part| !part.is_empty()).collect();

        match parts.as_slice() {
            ["learn"] | ["embed", "learn"] if query.starts_with("script=") => {
                let text = pairs(query).into_iter().next().map(|(_, text)| text);
                Route::CustomLesson(text.unwrap_or_default())
            }
            ["learn"] | ["embed", "learn"] if query.starts_with("outage=") => {
                match pairs(query).first().and_then(|(_, packed)| unpack_text(packed)) {
                    Some(text) => Route::CustomLesson(text),
                    None => Route::Unknown("/learn?outage=…".into()),
                }
            }
            [] | ["learn"] => Route::Home,
            ["course", lab] => Route::Course(percent_decode(lab)),
            ["lab", id] => Route::Lab { id: percent_decode(id), query: pairs(query) },
            ["compare", what] | ["embed", "compare", what] => Route::Compare {
                id: percent_decode(what),
                query: pairs(query),
                is_embedded: parts.len() > 2,
            },
            ["embed", "block"] => Route::Block(pairs(query)),
            ["embed", "lab", id] if query.split('&').any(|part| part == "ui=figure") => {
                Route::Block(pairs(&format!("lab={id}&{query}")))
            }
            ["embed", "lab", id] => Route::Embed { id: percent_decode(id), query: pairs(query) },
            ["glossary"] => Route::Glossary(None),
            ["glossary", term] => Route::Glossary(Some(percent_decode(term))),
            ["learn", id] | ["embed", "learn", id] => Route::Learn(percent_decode(id)),
            ["practice", words @ ..] | ["embed", "practice", words @ ..] => {
                Route::CustomLesson(percent_decode(&format!("practice {}", words.join(" "))))
            }
            ["next", id] => Record::items()
                .find(|it| it.id() == *id)
                .map_or_else(|| Route::Unknown(hash.into()), Route::Next),
            ["page-me"] => Route::PageMe,
            ["grade"] => Route::Grade,
            ["worksheet"] => Route::Worksheet(None),
            ["worksheet", id] => Route::Worksheet(Some(percent_decode(id))),
            ["teach"] => Route::Teach(None),
            ["teach", page] => Route::Teach(Some(percent_decode(page))),
            ["keys"] => Route::Keys,
            ["about"] => Route::About,
            ["bench"] => Route::Bench,
            ["selftest"] => Route::SelfTest,
            _ => Route::Unknown(hash.to_string()),
        }
    }
}

/// Returns the value of a query parameter in the current URL.
pub fn query_param(name: &str) -> Option<String> {
    let hash = browser::hash();
    pairs(hash.split_once('?')?.1).into_iter().find(|(own, _)| own == name).map(|(_, value)| value)
}

/// Returns whether the current URL is an `/embed/` route.
pub fn is_framed() -> bool {
    browser::hash().starts_with("/embed/")
}

/// Returns whether the current URL is that of a lesson, a challenge, an outage or a round.
pub fn is_task() -> bool {
    let hash = browser::hash();
    let route = hash.strip_prefix("/embed").unwrap_or(&hash);
    route.starts_with("/learn") || route.starts_with("/practice")
}

/// Where a link enters a lesson, in place of the screen with which it was left.
#[derive(Clone, Copy)]
pub enum Entrance {
    /// At the card with this index.
    Card(usize),
    /// At the first mistake. All cards with one are asked again.
    Mistakes,
    /// At the first question. All questions are asked again.
    Questions,
}

impl Entrance {
    /// Returns the route that enters a lesson here. This parameter is its only one.
    pub fn hash(self, id: &str) -> String {
        let param = match self {
            Entrance::Card(index) => format!("card={}", index + 1),
            Entrance::Mistakes => "repeat=mistakes".into(),
            Entrance::Questions => "repeat=questions".into(),
        };
        format!("{}?{param}", learn_hash(id))
    }

    /// Returns the entrance that the address names, and removes it so that a reload does not return there.
    pub fn take() -> Option<Entrance> {
        let hash = browser::hash();
        let (route, query) = hash.split_once('?')?;
        let entrance = match query.split('&').next()?.split_once('=')? {
            ("card", number) => Entrance::Card(number.parse::<usize>().ok()?.checked_sub(1)?),
            ("repeat", "mistakes") => Entrance::Mistakes,
            ("repeat", "questions") => Entrance::Questions,
            _ => return None,
        };

        browser::replace_hash(route);
        Some(entrance)
    }
}

/// Returns the route of a lesson.
pub fn learn_hash(id: &str) -> String {
    format!("/learn/{id}")
}

/// Returns the route of a user-written lesson. The route contains the lesson's whole text.
pub fn custom_lesson_hash(text: &str) -> String {
    if let Ok(round) = faultline_course::practice::PracticeLine::read(text) {
        return format!("/{}", round.id());
    }
    if outline(text).is_outage {
        // Encode an outage's text, because a readable URL would reveal the outage's cause.
        format!("/learn?outage={}", pack_text(text))
    } else {
        format!("/learn?script={}", browser::percent_encode(text))
    }
}

/// Returns the route of the learner's next round of *Be the node*, if the lab has one.
pub fn practice_hash(lab: &str) -> Option<String> {
    faultline_course::practice::LABS.contains(&lab).then(|| format!("/practice/{lab}"))
}

/// The route of the form that chooses an incident.
pub const PAGE_ME_HASH: &str = "/page-me";

/// Returns the route of that form for the user's own design.
pub fn page_me_hash(design: &str) -> String {
    format!("{PAGE_ME_HASH}?text={}", faultline_play::share::link::encode(design))
}

/// Returns the route of a lab's tile in the course.
pub fn course_hash(lab: &str) -> String {
    format!("/course/{lab}")
}

/// Returns the route of a lab's notes for teachers.
pub fn teach_hash(lab: &str) -> String {
    format!("/teach/{lab}")
}

/// Returns the route of a lesson's worksheet.
pub fn worksheet_hash(id: &str) -> String {
    format!("/worksheet/{id}")
}

/// Returns the route of a lab with its default setup.
pub fn lab_hash(id: &str) -> String {
    format!("/lab/{id}")
}

/// Returns the route of a lab's story as a talk.
pub fn talk_hash(id: &str) -> String {
    format!("/lab/{id}?stop=0&theme={}", Theme::Projector.id())
}

/// Returns the route of a scenario.
pub fn scenario_hash(lab: &Lab, scenario: &Scenario) -> String {
    format!("/lab/{}?scenario={}", lab.id, scenario.id)
}

/// Returns the route of a lab with an arbitrary query.
pub fn query_hash(lab: &Lab, query: &Query) -> String {
    if query.is_empty() {
        lab_hash(lab.id)
    } else {
        format!("/lab/{}?{}", lab.id, encode_query(query))
    }
}

fn encode_query(query: &Query) -> String {
    let part =
        |(name, value): &(String, String)| format!("{name}={}", browser::percent_encode(value));
    query.iter().map(part).collect::<Vec<_>>().join("&")
}

/// Returns the route that plays a complete script.
pub fn script_hash(lab: &Lab, script: &str) -> String {
    format!("/lab/{}?script={}", lab.id, browser::percent_encode(script))
}

/// Returns the route of a comparison.
pub fn compare_hash(id: &str, query: &[(String, String)]) -> String {
    format!("/compare/{id}?{}", encode_query(query))
}

/// Returns the catalogue entry of the lab with this id.
pub fn find_listing(id: &str) -> Option<&'static Listing> {
    catalogue::listing().iter().find(|lab| lab.id == id)
}

/// Returns the titles of all labs, for the error message about an unknown lab.
pub fn lab_titles() -> String {
    let titles: Vec<_> = catalogue::listing().iter().map(|lab| translate(lab.title)).collect();
    titles.join(", ")
}
