//! Encodes a complete, reproducible run in a URL fragment.
//!
//! ```text
//! #/lab/raft?seed=42&nodes=7&f=k1@1000~p12-345@1700.5~h@2050~1500ms_command_c1_put_x_1&d=…
//! ```
//!
//! The lab, seed, variant and non-default parameters appear by name, so that a teacher can read and edit them. `f=`
//! holds the script's lines, separated by `~`, with short codes for common actions. If `f=` would be long, it is
//! replaced by `z=`, which holds the same lines in compressed form. `d=` is the digest of the recorded run. It reveals
//! whether a later change to the lab's rules has made the link play a different run. `at=` is the [`Playhead`] at which
//! the page opens, and `stop=` or `presses=` the position in the lab's story, which `explore=1` puts aside. `own=`
//! lists the actions that were the learner's. `theme`, `speed` and `view` control the display.
//!
//! Parsing never fails: each invalid part is skipped with a notice, and the rest is played. All but the shortest links
//! are enclosed in two [markers](seal), so that truncation is detected.

mod compact;
pub mod packed;
mod playhead;
mod seal;
mod url;

use std::ops::RangeInclusive;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use crate::Session;
use crate::share::embed::Embed;
use crate::story::StoryAddress;
use faultline_kit::{Lab, Scenario, Setup};
use faultline_sim::language::translate;
use faultline_sim::quotation::abridge;
use faultline_sim::{Span, StepIndex, msg, tr, trn};

use crate::script::{
    Action, LINES_MAX, Line, Script, ScriptError, Trigger, choose, no_scenario, read_with, values,
};

use packed::Unpacked;
use seal::needs_markers;

pub use compact::read as read_actions;
pub use playhead::Playhead;
pub(crate) use seal::unseal;
pub use seal::{Arrival, seal};
pub use url::{other_version, pairs, percent_decode, place};

/// Maximum length, in bytes, up to which a link's encoded actions are left uncompressed.
pub(crate) const READABLE_MAX: usize = 240;

/// Maximum practical length of a link. Some programs reject longer URLs, so offer a file instead.
pub const HASH_MAX: usize = 2_000;

/// The query parameter for a compressed program.
const PACKED_PROGRAM_PARAM: &str = "zp";

/// The characters to percent-encode: everything except alphanumerics and the punctuation removed below.
const ESCAPED_CHARS: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~')
    .remove(b'!')
    .remove(b'*')
    .remove(b'(')
    .remove(b')')
    .remove(b'@')
    .remove(b':')
    .remove(b',')
    .remove(b'+')
    .remove(b'=')
    .remove(b'/')
    .remove(b'\'');

/// The contents of a link to a lab.
#[derive(Clone, Debug, PartialEq)]
pub struct Link {
    /// The lab, seed, variant and parameters.
    pub setup: Setup,
    /// The id of a scenario to play in place of `lines`.
    pub scenario: Option<&'static str>,
    /// The script's lines.
    pub lines: Vec<Line>,
    /// The digest of the recorded run: 16 hexadecimal digits.
    pub digest: Option<String>,
    /// The moment to open at, or `None` for the start.
    pub at: Option<Playhead>,
    /// The position in the lab's story.
    pub story: Option<StoryAddress>,
    /// Whether *Explore* has put the story aside, so that nothing is hidden.
    pub is_explored: bool,
    /// The actions that [were the learner's](Session::own_actions), and stay so after a reload.
    pub own_actions: Vec<RangeInclusive<usize>>,
    /// Display options.
    pub look: Look,
}

/// The display options in a link. The page validates the names of themes and views.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Look {
    /// The theme's name in links: `dark`.
    pub theme: Option<String>,
    /// Playback speed, as simulated time per real second.
    pub speed: Option<Span>,
    /// The name of the open view: `diagram`.
    pub view: Option<String>,
}

/// The range of playback speeds that a link may request.
pub const SPEEDS: RangeInclusive<Span> = Span(100)..=Span(60_000_000);

/// The result of parsing a link.
#[derive(Clone, Debug, PartialEq)]
pub struct ParsedLink {
    /// The valid parts of the link.
    pub link: Link,
    /// One message per invalid part. An invalid part keeps its default value.
    pub notices: Vec<String>,
}

/// The valid actions of a link, and a notice for each invalid action.
pub type LinkActions = (Vec<Line>, Vec<String>);

/// The parsers for a link's actions and script. The caller supplies them, so that a page can avoid loading them for the
/// many links that need neither.
#[derive(Clone, Copy)]
pub struct Reader {
    /// Parses the value of `f`: see [`read_actions`].
    pub acts: fn(&str, &'static Lab) -> LinkActions,
    /// Parses the value of `script`: see [`read_with`].
    pub script: fn(&str, &[&'static Lab]) -> Result<Script, ScriptError>,
}

impl Link {
    /// Creates a link to a setup without any actions.
    pub fn new(setup: Setup) -> Link {
        Link {
            setup,
            scenario: None,
            lines: Vec::new(),
            digest: None,
            at: None,
            story: None,
            is_explored: false,
            own_actions: Vec::new(),
            look: Look::default(),
        }
    }

    /// Creates a link to a script, which opens at position `at` or at the start.
    pub fn of_script(script: &Script, at: Option<StepIndex>) -> Link {
        let Script { setup, lines, digest } = script.clone();
        Link { lines, digest, at: at.map(Playhead::from), ..Link::new(setup) }
    }

    /// Creates a link to one of a lab's scenarios.
    pub fn of_scenario(lab: &'static Lab, scenario: &Scenario) -> Link {
        let scenario = lab.scenario(scenario.id).map(|scenario| scenario.id);
        Link { scenario, ..Link::new(Setup::new(lab, 1)) }
    }

    /// Creates a link to a written stop of a lab's story. Its run is fixed, so it needs none of the actions.
    pub fn of_stop(lab: &'static Lab, number: usize) -> Link {
        Link { story: Some(StoryAddress::Stop(number)), ..Link::new(Setup::new(lab, 1)) }
    }

    /// Creates a link to the start of a session's run. It names `scenario`, if the run is still that one.
    pub fn of_run(session: &Session, scenario: Option<&'static str>) -> Link {
        let followed = match (session.is_untouched(), session.followed()) {
            (false, _) => return Link::of_script(&session.shared(), None),
            (true, None) => return Link::new(session.setup().clone()),
            (true, Some(script)) => script,
        };

        let reader = Reader { acts: read_actions, script: read_with };
        let setups = [Setup::new(session.lab(), 1), session.setup().clone()];
        let mut named = setups.into_iter().map(|setup| Link { scenario, ..Link::new(setup) });
        named
            .find(|it| it.scenario_script(reader, &it.query()).as_ref() == Some(followed))
            .unwrap_or_else(|| Link::of_script(followed, None))
    }

    /// Returns the number of the story's stop, if the link has that in place of a run.
    pub fn stop(&self) -> Option<usize> {
        let Some(StoryAddress::Stop(number)) = self.story else { return None };
        (self.at.is_none() && self.scenario.is_none() && self.lines.is_empty()).then_some(number)
    }

    /// Returns the link's own script, or `None` if it has no lines.
    pub fn script(&self) -> Option<Script> {
        if self.lines.is_empty() {
            return None;
        }
        let Link { setup, lines, digest, .. } = self.clone();
        Some(Script { setup, lines, digest })
    }

    /// Returns the script of the link's scenario with the query's settings applied, or `None` if the link has no
    /// scenario. If those settings give an invalid setup, the scenario's original setup is used.
    pub fn scenario_script(&self, reader: Reader, query: &[(String, String)]) -> Option<Script> {
        let lab = self.setup.lab();
        let scenario = lab.scenario(self.scenario?)?;
        let mut script = (reader.script)(scenario.script, &[lab]).ok()?;
        let mut setup = script.setup.clone();
        for (name, value) in query {
            // Invalid settings were already reported when the link was parsed.
            let _ = choose(&mut setup, name, value);
        }

        if setup.start().is_ok() {
            script.setup = setup;
        }
        Some(script)
    }

    /// Returns whether the run has expectations, and therefore a grade.
    pub fn is_graded(&self) -> bool {
        let scenario = self.scenario.and_then(|id| self.setup.lab().scenario(id));
        let expects = |scenario: &Scenario| scenario.script.contains(" expect ");
        self.lines.iter().any(Line::is_one_time_expectation) || scenario.is_some_and(expects)
    }

    /// Returns the URL fragment without its `#`, uncompressed.
    pub fn hash(&self) -> String {
        self.format_fragment(|_, _| None)
    }

    /// Returns the URL fragment without its `#`, with long action lists and any program compressed.
    pub fn short_hash(&self) -> String {
        self.format_fragment(|name, value| {
            let short = match name {
                "f" if value.len() > READABLE_MAX => "z",
                "program" => PACKED_PROGRAM_PARAM,
                _ => return None,
            };
            Some((short, packed::pack(value)))
        })
    }

    /// Returns [`Link::short_hash`] for sharing. A link without a digest cannot detect that its run has changed, so
    /// Faultline's version is appended to such a link, unless it names a story's stop.
    pub fn share_route(&self) -> String {
        let mut route = self.short_hash();
        if self.digest.is_none() && self.stop().is_none() {
            route.push(if route.contains('?') { '&' } else { '?' });
            route.push_str(concat!("v=", env!("CARGO_PKG_VERSION")));
        }
        route
    }

    /// Formats the fragment. `pack` may replace a parameter with a compressed name and value.
    fn format_fragment(
        &self,
        pack: impl Fn(&str, &str) -> Option<(&'static str, String)>,
    ) -> String {
        let mut query = self.query();
        if self.stop().is_none() && needs_markers(&query) {
            query = seal(query);
        }

        let mut hash = format!("/lab/{}", self.setup.lab().id);
        for (index, (name, value)) in query.iter().enumerate() {
            let packed = pack(name, value);
            let (name, value) = match &packed {
                Some((name, packed)) => (*name, packed),
                None => (name.as_str(), value),
            };
            hash.push(if index == 0 { '?' } else { '&' });
            hash.push_str(name);

            if !value.is_empty() {
                hash.push('=');
                hash.push_str(&encode(value));
            }
        }
        hash
    }

    /// Returns the query parameters, without the `sum` and `end` markers.
    fn query(&self) -> Vec<(String, String)> {
        let setup = &self.setup;
        let lab = setup.lab();
        let mut query = Vec::new();
        let mut add = |name: &str, value: Option<String>| {
            query.extend(value.map(|value| (name.to_string(), value)));
        };

        add("scenario", self.scenario.map(str::to_string));
        let seed = self.scenario.is_none() && self.stop().is_none() || setup.seed != 1;
        add("seed", seed.then(|| setup.seed.to_string()));
        for param in lab.params {
            let value = setup.param(param.name);
            add(param.name, (value != param.default).then(|| param.text(value)));
        }

        let variant = setup.variant().name;
        add("variant", (variant != lab.variants[0].name).then(|| variant.to_string()));
        add("program", setup.written_program().map(str::to_string));
        add("f", (!self.lines.is_empty()).then(|| compact::write(&self.lines)));
        add("d", self.digest.clone());
        add("own", (!self.own_actions.is_empty()).then(|| write_ranges(&self.own_actions)));
        add("at", self.at.as_ref().map(Playhead::to_string));
        if let Some((name, value)) = self.story.map(StoryAddress::param) {
            add(name, Some(value));
        }
        add("explore", self.is_explored.then(|| "1".into()));
        add("theme", self.look.theme.clone());
        add("speed", self.look.speed.map(|speed| speed.to_script()));
        add("view", self.look.view.clone());
        query
    }

    /// Parses the query of a link to `lab`. Compressed parameters must be [unpacked](unpack) first.
    pub fn read(lab: &'static Lab, query: &[(String, String)]) -> ParsedLink {
        Link::read_by(Reader { acts: read_actions, script: read_with }, lab, query)
    }

    /// Like [`Link::read`], with the given parsers. Each parser is called only if the query contains the parameter that
    /// needs it.
    pub fn read_by(reader: Reader, lab: &'static Lab, query: &[(String, String)]) -> ParsedLink {
        let (query, arrival) = unseal(query);
        let mut reading = ParsedLink { link: Link::new(Setup::new(lab, 1)), notices: Vec::new() };
        reading.notices.extend(match arrival {
            Arrival::Whole | Arrival::Edited => None,
            Arrival::Unplaced => Some(translate(POSITION_LOST_NOTICE).to_string()),
            Arrival::Cut => Some(translate(CUT).to_string()),
        });

        for (name, value) in &query {
            if let Err(notice) = reading.apply_param(reader, name, value) {
                reading.notices.push(notice);
            }
        }

        // An edited or truncated link is expected to differ from the recording, so skip the digest check.
        if matches!(arrival, Arrival::Edited | Arrival::Cut) {
            reading.link.digest = None;
        }
        reading.drop_lines_after_stop();
        reading.notices.iter_mut().for_each(|notice| *notice = abridge(notice));
        reading
    }
}

impl ParsedLink {
    /// Makes the setup valid by dropping values that conflict with each other, and adds a notice for each dropped
    /// value. The other values, the seed and the actions are kept.
    pub fn startable(mut self) -> ParsedLink {
        let Link { setup, digest, .. } = &mut self.link;
        if setup.start().is_ok() {
            return self;
        }

        let wanted = std::mem::replace(setup, Setup::new(setup.lab(), setup.seed));
        *digest = None;
        let variant = ("variant", wanted.variant().name.to_string());
        let params =
            wanted.lab().params.iter().filter(|param| wanted.param(param.name) != param.default);
        let params = params.map(|param| (param.name, param.text(wanted.param(param.name))));

        let mut left: Vec<(&str, String)> = [variant].into_iter().chain(params).collect();
        // Repeat, because a value may become valid only after another has been applied.
        loop {
            let mut refused = Vec::new();
            let before = left.len();
            left.retain(|(name, value)| {
                let mut next = setup.clone();
                match choose(&mut next, name, value).and_then(|()| next.start().map(drop)) {
                    Ok(()) => *setup = next,
                    Err(why) => refused.push(tr!("{name}={value} is left out: {why}")),
                }
                setup.text(name).as_ref() != Some(value)
            });

            if left.len() == before || left.is_empty() {
                self.notices.extend(refused);
                return self;
            }
        }
    }

    /// Drops the lines after a `stop`, because the run ends there.
    fn drop_lines_after_stop(&mut self) {
        let stops =
            |line: &Line| line.act == Action::Stop && !matches!(line.trigger, Trigger::Every(_));
        let lines = &mut self.link.lines;
        let Some(stop) = lines.iter().position(stops) else { return };

        let left = lines.len() - stop - 1;
        lines.truncate(stop + 1);
        if left > 0 {
            self.notices.push(trn!(
                left,
                "the run ends at `stop`, which leaves out {left} action",
                "the run ends at `stop`, which leaves out {left} actions"
            ));
        }
    }

    fn apply_param(&mut self, reader: Reader, name: &str, value: &str) -> Result<(), String> {
        let link = &mut self.link;
        let lab = link.setup.lab();
        let name = name.trim().to_ascii_lowercase();
        let name = name.as_str();

        match name {
            "scenario" => link.scenario = Some(find_scenario(lab, value)?.id),
            "at" => {
                let at = Playhead::read(value);
                link.at = Some(at.ok_or_else(|| tr!("`at={value}` is not a position"))?);
            }
            _ if StoryAddress::PARAMS.contains(&name) && lab.param(name).is_none() => {
                let why = tr!("the story's stop must be a number, such as `stop=3`");
                link.story = Some(StoryAddress::read(name, value).ok_or(why)?);
            }
            "explore" if lab.param(name).is_none() => link.is_explored = value != "0",
            // Without a valid list, the actions are the script's, which gives the same run.
            "own" if lab.param(name).is_none() => {
                link.own_actions = read_ranges(value).unwrap_or_default();
            }
            "d" => link.digest = Some(parse_digest(value)?),
            "f" => {
                let (lines, notices) = (reader.acts)(value, lab);
                link.lines = lines;
                self.notices.extend(notices);
            }
            "script" => {
                let script = (reader.script)(value, &[lab]);
                let script = script.map_err(|error| tr!("the script: {error}"))?;
                let Script { setup, lines, digest } = script;
                *link = Link { setup, lines, digest, scenario: None, ..link.clone() };
            }
            "program" => link.setup.set_program(value)?,
            "theme" => link.look.theme = Some(parse_identifier(name, value)?),
            "view" => link.look.view = Some(parse_identifier(name, value)?),
            "speed" => {
                let speed = values::span(value, "ms")?;
                if !SPEEDS.contains(&speed) {
                    let least = SPEEDS.start();
                    let most = SPEEDS.end();
                    return Err(format!(
                        "`speed` must be from {least} to {most} per second, not {speed}"
                    ));
                }
                link.look.speed = Some(speed);
            }
            // Embedding options have no effect outside a frame.
            _ if lab.param(name).is_none() && Embed::knows(name) => {}
            _ => choose(&mut link.setup, name, value)?,
        }
        Ok(())
    }
}

/// The notice for a truncated link.
pub const CUT: &str =
    msg!("This link was cut short, so only part of the run is played. Ask for it again");
const POSITION_LOST_NOTICE: &str =
    msg!("This link was cut short: the run is complete, but opens at its beginning");

/// Validates a short lowercase identifier, such as a theme's name.
fn parse_identifier(name: &str, value: &str) -> Result<String, String> {
    let fits = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    let value = value.to_ascii_lowercase();
    if !value.is_empty() && value.len() <= 20 && value.bytes().all(fits) {
        return Ok(value);
    }
    Err(format!("`{name}` must be a single word"))
}

/// Formats ranges as `1,2-4`.
fn write_ranges(ranges: &[RangeInclusive<usize>]) -> String {
    let write = |range: &RangeInclusive<usize>| match (range.start(), range.end()) {
        (first, last) if first == last => first.to_string(),
        (first, last) => format!("{first}-{last}"),
    };
    ranges.iter().map(write).collect::<Vec<_>>().join(",")
}

fn read_ranges(text: &str) -> Option<Vec<RangeInclusive<usize>>> {
    let read = |range: &str| {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        Some(first.parse().ok()?..=last.parse().ok().filter(|it| *it <= LINES_MAX)?)
    };
    text.split(',').map(read).collect()
}

fn find_scenario(lab: &'static Lab, id: &str) -> Result<&'static Scenario, String> {
    lab.scenario(id).ok_or_else(|| no_scenario(lab, id))
}

fn parse_digest(text: &str) -> Result<String, String> {
    let is_hex = |byte: u8| byte.is_ascii_digit() || (b'a'..=b'f').contains(&byte);
    if text.len() == 16 && text.bytes().all(is_hex) {
        return Ok(text.to_string());
    }
    Err("`d` must be a digest of 16 hexadecimal digits; without it, the run is played unchecked"
        .into())
}

/// Returns whether a query must be [unpacked](unpack) before it is parsed.
pub fn is_packed(query: &[(String, String)]) -> bool {
    query.iter().any(|(name, _)| name == "z" || name == PACKED_PROGRAM_PARAM)
}

/// Decompresses the parameters `z` and `zp`. Returns the new query, and a notice for each damaged value.
pub fn unpack(query: &[(String, String)]) -> (Vec<(String, String)>, Vec<String>) {
    let mut pairs = Vec::new();
    let mut notices = Vec::new();
    for (name, value) in query {
        if name == PACKED_PROGRAM_PARAM {
            match packed::unpack(value) {
                Unpacked::Complete(program) => pairs.push(("program".to_string(), program)),
                Unpacked::Truncated(_) | Unpacked::Damaged => notices
                    .push(tr!("the program in this link is damaged; ask for it again").to_string()),
            }
            continue;
        }
        if name != "z" {
            pairs.push((name.clone(), value.clone()));
            continue;
        }

        match packed::unpack(value) {
            Unpacked::Complete(acts) => pairs.push(("f".to_string(), acts)),
            Unpacked::Truncated(acts) if acts.contains('~') => {
                // The last action may be incomplete.
                let whole = acts.rsplit_once('~').map_or("", |(whole, _)| whole);
                pairs.push(("f".to_string(), whole.to_string()));
                notices.push(CUT.to_string());
            }
            Unpacked::Truncated(_) | Unpacked::Damaged => notices.push(
                tr!("the compressed actions of the link are damaged; ask for it again").to_string(),
            ),
        }
    }

    // The notice already reports the damage, so skip the checksum and digest checks.
    if !notices.is_empty() {
        pairs.retain(|(name, _)| !["sum", "end", "d"].contains(&name.as_str()));
    }
    (pairs, notices)
}

/// Percent-encodes a value for a URL fragment.
pub fn encode(value: &str) -> String {
    utf8_percent_encode(value, ESCAPED_CHARS).to_string()
}
