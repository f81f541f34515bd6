//! The address of a comparison.
//!
//! ```text
//! raft?a=SCRIPT&b=SCRIPT&question=three-servers&own=/lab/raft?…&draw=0&at=54@1250,61@1250
//! ```
//!
//! | parameter | meaning |
//! |---|---|
//! | `a` to `d` | the complete script of each side. A [shorthand](super::shorthand) is expanded to these when it is read |
//! | `at` | the [`Playhead`] of each side, or one time in milliseconds |
//! | `question` | the question that names the sides and the measures |
//! | `skipped` | a side, a microsecond and an action that this side could not take: `b 2000000 crash n5` |
//! | `own` | the link to the learner's run, to which the comparison returns |
//! | `draw` | the sides are replays of that run, with seeds that are higher by this number |
//! | `forks` | the sides are the learner's saved runs |
//!
//! An unknown parameter produces a notice and stays in the URL.

use faultline_kit::pair::Pair;
use faultline_kit::{Lab, catalogue};
use faultline_sim::language::translate;
use faultline_sim::{Time, tr};

use super::shorthand::{parse_lab_request, parse_pair_request};
use super::{ComparisonKind, ComparisonRequest, DRAWS, Question, Runs, SIDES_MAX, Skipped};
use crate::script::{LINES_MAX, values};
use crate::share::embed::Embed;
use crate::share::link::{Arrival, CUT, Link, Playhead, pairs, seal, unpack, unseal};

/// The query parameters that hold the sides.
pub(super) const SIDE_PARAMS: [&str; SIDES_MAX] = ["a", "b", "c", "d"];

/// The other query parameters of a comparison, apart from the [display options](Embed::knows).
const COMPARISON_PARAMS: [&str; 14] = [
    "script", "scenario", "witness", "story", "seed", "at", "sum", "end", "versus", "question",
    "skipped", "own", "draw", "forks",
];

/// Query parameters that the page accepts on every route.
const GLOBAL_PARAMS: [&str; 5] = ["v", "view", "fuzz", "fuzzboard", "fail"];

/// The learner's run beneath a comparison.
#[derive(Clone, PartialEq)]
pub struct OwnRun {
    /// The run's lab.
    pub lab: &'static Lab,
    /// The query of the link to the run.
    pub query: Vec<(String, String)>,
    /// The [draw](super::Alternative::draw), if the sides are replays of the run.
    pub draw: Option<u64>,
}

impl OwnRun {
    fn read(route: &str, labs: &[&'static Lab], draw: Option<u64>) -> Option<OwnRun> {
        let (path, query) = route.split_once('?').unwrap_or((route, ""));
        let id = path.strip_prefix("/lab/")?;
        let lab = labs.iter().copied().find(|lab| lab.id == id)?;
        Some(OwnRun { lab, query: unpack(&pairs(query)).0, draw })
    }
}

impl ComparisonRequest {
    /// Parses a URL whose path `id` names a lab or a pair from `labs`. If the name is unknown, the error lists the
    /// valid names.
    pub fn read(
        id: &str,
        query: &[(String, String)],
        labs: &[&'static Lab],
    ) -> Result<ComparisonRequest, String> {
        let (opened, arrival) = unseal(query);
        let address = (id.to_string(), query.to_vec());
        let query = &opened[..];
        let lab = labs.iter().copied().find(|lab| lab.id == id);
        let mut request = match (Pair::find(id, labs), lab) {
            (Some((pair, both)), _) => parse_pair_request(pair, both, query)?,
            (None, Some(lab)) => parse_lab_request(lab, query)?,
            (None, None) => return Err(unknown_name_error(id)),
        };

        if let Some(at) = query_value(query, "at") {
            let playheads =
                at.split(',').map(|it| Playhead::read(it).filter(|it| it.time.is_some()));
            request.playheads = playheads.collect::<Option<_>>().unwrap_or_default();
            request.at = request.playheads.iter().filter_map(|it| it.time).max();
            request.at = request.at.or(values::time(at, "ms").ok());
            if request.at.is_none() {
                request.notices.push(format!("`at={at:.30}` is not a time in ms"));
            }
        }

        if let Some(id) = query_value(query, "question") {
            let lab = request.parts[0].script.setup.lab();
            request.question = Question::all(lab).into_iter().find(|it| it.id == id);
            if request.kind == ComparisonKind::Runs {
                request.kind = ComparisonKind::Setups;
            }
        }
        if query_value(query, "forks").is_some() {
            request.kind = ComparisonKind::Runs;
            request
                .parts
                .iter_mut()
                .zip(0..)
                .for_each(|(part, id)| part.name = crate::RunId(id).name());
        }
        request.own = request.read_own_run(query);
        if request.kind == ComparisonKind::Runs
            && request.own.as_ref().is_some_and(|it| it.draw.is_some())
        {
            request.kind = ComparisonKind::Setups;
        }

        let skipped = query.iter().filter(|(name, _)| name == "skipped").take(LINES_MAX);
        let skipped = skipped.filter_map(|(_, text)| parse_skipped(text));
        request.skipped = skipped.filter(|it| it.side < request.parts.len()).collect();

        if arrival == Arrival::Cut {
            request.notices.push(translate(CUT).to_string());
        }

        let is_choice = |name: &str| lab.is_some_and(|lab| is_setup_param(lab, name));
        let unknown = query.iter().filter(|(name, _)| !is_known_param(name) && !is_choice(name));
        request.notices.extend(unknown.map(|(name, _)| {
            format!("a comparison has no `{name:.30}`; to change a side's setup, write for example `b=nodes=7`")
        }));
        request.address = address;
        Ok(request)
    }

    /// Reads the learner's run. An address from before 0.8.0 has none, but the first side of its question was that run.
    fn read_own_run(&mut self, query: &[(String, String)]) -> Option<OwnRun> {
        let labs: Vec<_> = self.parts.iter().map(|it| it.script.setup.lab()).collect();
        let Some(route) = query_value(query, "own") else {
            self.question.as_ref().filter(|_| self.story.is_none())?;
            let at = self.playheads.first().cloned().or(Some(0.into()));
            let link = Link { at, ..Link::of_script(&self.parts[0].script, None) };
            return OwnRun::read(&link.hash(), &labs, Some(0));
        };

        let draw =
            query_value(query, "draw").and_then(|it| it.parse().ok()).filter(|it| *it < DRAWS);
        let own = OwnRun::read(route, &labs, draw);
        if own.is_none() {
            self.notices
                .push(tr!("The link's own run belongs to none of the compared labs").into());
        }
        own
    }
}

impl Runs {
    /// Returns the query parameters that reproduce the current runs at these playheads, above the learner's `own` run.
    /// Runs that are still as a shorthand has `opened` them keep that.
    pub fn query(
        &self,
        opened: &[(String, String)],
        playheads: &[Playhead],
        own: Option<&Link>,
    ) -> Vec<(String, String)> {
        let at = playheads.iter().map(Playhead::to_string).collect::<Vec<_>>();
        let at = query_pair("at", at.join(","));
        if !self.has_actions() && !opened.is_empty() && own.is_none() {
            let (mut query, _) = unseal(opened);
            query.retain(|(name, _)| name != "at");
            query.push(at);
            return if query_value(opened, "sum").is_some() { seal(query) } else { query };
        }

        // Keep the scenario or script that a pair of labs shares, and any unknown parameters.
        let is_preserved = |(name, value): &&(String, String)| {
            let is_own =
                SIDE_PARAMS.contains(&name.as_str()) || COMPARISON_PARAMS.contains(&name.as_str());
            name == "story" || name == "script" && !value.starts_with("lab ") || !is_own
        };

        let scripts = self.sides().iter().zip(SIDE_PARAMS).map(|(side, name)| {
            let session = side.session();
            let left = session.waits_for().is_some();
            let script = if left { session.resumable() } else { session.script() };
            query_pair(name, script.to_string())
        });

        let question = self.question().map(|it| query_pair("question", it.id.into()));
        let skipped =
            self.skipped().take(LINES_MAX).map(|Skipped { side, time, action, .. }| {
                query_pair("skipped", format!("{} {} {action}", SIDE_PARAMS[*side], time.0))
            });

        let relation = match (self.alternative(), self.kind) {
            (Some(alternative), _) => Some(query_pair("draw", alternative.draw.to_string())),
            (None, ComparisonKind::Runs) => Some(query_pair("forks", "1".into())),
            (None, _) => None,
        };
        let own = own.map(|it| [Some(query_pair("own", it.short_hash())), relation]);

        let kept = opened.iter().filter(is_preserved).cloned();
        let query = kept.chain(scripts).chain(question).chain(skipped);
        seal(query.chain(own.into_iter().flatten().flatten()).chain([at]).collect())
    }
}

fn parse_skipped(text: &str) -> Option<Skipped> {
    let mut words = text.splitn(3, ' ');
    let name = words.next()?;
    let side = SIDE_PARAMS.iter().position(|it| *it == name)?;
    let time = Time(words.next()?.parse().ok()?);
    Some(Skipped { side, time, action: words.next()?.into(), number: None })
}

/// Returns whether a query parameter changes the base setup of all sides.
pub(super) fn is_setup_param(lab: &Lab, name: &str) -> bool {
    name == "seed" || name == "variant" || lab.param(name).is_some()
}

fn is_known_param(name: &str) -> bool {
    SIDE_PARAMS.contains(&name)
        || COMPARISON_PARAMS.contains(&name)
        || GLOBAL_PARAMS.contains(&name)
        || Embed::knows(name)
}

fn unknown_name_error(id: &str) -> String {
    let pairs = catalogue::pairs().map(|pair| pair.id);
    let all: Vec<&str> = catalogue::listing().iter().map(|lab| lab.id).chain(pairs).collect();
    tr!("There is nothing called “{id}” to compare. There are: {names}.", names = all.join(", "))
}

pub(super) fn query_value<'a>(query: &'a [(String, String)], name: &str) -> Option<&'a str> {
    query.iter().find(|(own, _)| own == name).map(|(_, value)| value.as_str())
}

pub(super) fn query_pair(name: &str, value: String) -> (String, String) {
    (name.to_string(), value)
}
