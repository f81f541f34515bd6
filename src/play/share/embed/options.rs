//! URL options that control how an embedded page looks and behaves.
//!
//! The manual's page `docs/frames.md` (`faultline::docs::frames`) lists each option with its values and default.

use crate::script::values;
use crate::share::link::{SPEEDS, encode};
use faultline_sim::{Input, Span, StepIndex, Time};

/// How an embedded page looks and behaves.
#[derive(Clone, Debug, PartialEq)]
pub struct Embed {
    /// The layout preset, which determines the default panels and controls.
    pub ui: Ui,
    /// The visible panels.
    pub panels: Vec<Part>,
    /// The visible playback controls.
    pub controls: Vec<Control>,
    /// The kinds of action that the learner may perform.
    pub actions: Vec<Action>,
    /// The colour theme.
    pub theme: Theme,
    /// Whether animations are shown.
    pub motion: Motion,
    /// How key presses are handled.
    pub keys: Keys,
    /// The run's initial position. If the URL has both `t` and `step`, the option that appears last applies.
    pub open: Open,
    /// The time at which playback stops.
    pub until: Option<Time>,
    /// Playback speed, as simulated time per real second.
    pub speed: Option<Span>,
    /// Whether playback starts immediately.
    pub play: bool,
    /// Whether all actions are disabled.
    pub lock: bool,
    /// The only origin whose requests are accepted: `https://lms.example.org`.
    pub origin: Option<String>,
    /// The frame's name, included in messages so that a host can distinguish several frames.
    pub id: Option<String>,
}

/// The initial position of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Open {
    /// At the start.
    Beginning,
    /// At a simulated time.
    Moment(Time),
    /// After this number of steps.
    Position(StepIndex),
}

macro_rules! words {
    ($(#[$about:meta])* $name:ident { $($(#[$of:meta])* $variant:ident = $word:literal),+ $(,)? }) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $name { $($(#[$of])* $variant),+ }

        impl $name {
            /// Every value, paired with its URL keyword. The default value comes first.
            pub const ALL: &'static [($name, &'static str)] = &[$(($name::$variant, $word)),+];

            /// Returns the keyword used in URLs.
            pub fn word(self) -> &'static str {
                match self { $($name::$variant => $word),+ }
            }
        }
    };
}

words! {
    /// A layout preset.
    Ui {
        /// The stage, diagram, lanes and playback controls, with the other panels in a drawer.
        Std = "std",
        /// Everything, as on the standalone page.
        Full = "full",
        /// The stage and basic playback controls.
        Min = "min",
        /// Only the stage.
        None = "none",
    }
}

words! {
    /// A panel that can be shown or hidden.
    Part {
        /// The picture of the nodes and their messages.
        Stage = "stage",
        /// The space–time diagram.
        Space = "space",
        /// The timeline's lanes and their lamps.
        Strip = "strip",
        /// The protocol's rules.
        Rules = "rules",
        /// The inspector.
        State = "state",
        /// The event log.
        Log = "log",
        /// The lab's metrics.
        Metrics = "metrics",
    }
}

words! {
    /// A playback control.
    Control {
        /// The play and pause button.
        Play = "play",
        /// The button that steps forward.
        Step = "step",
        /// The button that steps back.
        Back = "back",
        /// The button that advances to the next message delivery.
        Message = "msg",
        /// The timeline scrubber.
        Scrub = "scrub",
        /// The playback speed selector.
        Speed = "speed",
    }
}

words! {
    /// A category of actions that a frame can allow or forbid.
    Action {
        /// Crash, restart, wipe, pause or slow down a node, or skew its clock.
        Kill = "kill",
        /// Cut, heal or configure links.
        Cut = "cut",
        /// Split the network into groups.
        Partition = "part",
        /// Drop, delay, duplicate, corrupt or hurry a message, or fire a timer.
        Message = "msg",
        /// Send a client command, inject a lab-specific fault or change a parameter.
        Load = "load",
    }
}

impl Action {
    /// Returns the category of an input.
    pub fn of(input: &Input) -> Action {
        match input {
            Input::Crash(_)
            | Input::Restart(_)
            | Input::Wipe(_)
            | Input::Pause(_)
            | Input::Resume(_)
            | Input::Slow(..)
            | Input::SlowDisk(..)
            | Input::Skew(..) => Action::Kill,
            Input::Cut(..) | Input::Heal(..) | Input::HealAll | Input::Link(..) => Action::Cut,
            // Partitioning just two nodes from each other is the same as cutting their link in both directions.
            Input::Partition(groups) => match groups.as_slice() {
                [one, other] if one.len() == 1 && other.len() == 1 => Action::Cut,
                _ => Action::Partition,
            },
            Input::Drop(_)
            | Input::Duplicate(_)
            | Input::Delay(..)
            | Input::Hurry(_)
            | Input::Corrupt(_)
            | Input::FireTimer(..) => Action::Message,
            Input::Command(..) | Input::Fault(..) | Input::Set(..) => Action::Load,
        }
    }

    /// Returns the CSS class of the buttons in this category.
    pub fn class(self) -> &'static str {
        match self {
            Action::Kill => "act-kill",
            Action::Cut => "act-cut",
            Action::Partition => "act-part",
            Action::Message => "act-msg",
            Action::Load => "act-load",
        }
    }
}

words! {
    /// A colour theme.
    Theme {
        /// Follows the system setting.
        Auto = "auto",
        /// Dark text on a light background.
        Light = "light",
        /// Light text on a dark background.
        Dark = "dark",
        /// A theme for projecting in a lecture hall.
        Projector = "projector",
        /// A high-contrast theme.
        Contrast = "contrast",
    }
}

words! {
    /// The animation preference.
    Motion {
        /// Follows the system setting.
        Auto = "auto",
        /// Reduces animation, regardless of the system setting.
        Reduce = "reduce",
        /// Shows all animation, regardless of the system setting.
        Full = "full",
    }
}

words! {
    /// How the frame handles key presses.
    Keys {
        /// The page handles keys while it has the focus.
        Focus = "focus",
        /// Keys are also forwarded to the host, for use in slides.
        Forward = "forward",
        /// Single-key shortcuts are disabled.
        Off = "off",
    }
}

impl Default for Embed {
    fn default() -> Embed {
        Embed::of(Ui::Std)
    }
}

/// The names of all options. The list is separate from the parser, because every lab page must recognize the names, but
/// only an embedded frame needs the parsing code.
const OPTION_NAMES: [&str; 17] = [
    "ui", "panels", "controls", "actions", "theme", "motion", "keys", "lang", "t", "step", "until",
    "speed", "play", "lock", "answers", "origin", "id",
];

impl Embed {
    /// Returns the default options for a layout preset.
    pub fn of(ui: Ui) -> Embed {
        let (panels, controls) = default_panels_and_controls(ui);
        Embed {
            ui,
            panels,
            controls,
            actions: Action::ALL.iter().map(|(action, _)| *action).collect(),
            theme: Theme::Auto,
            motion: Motion::Auto,
            keys: Keys::Focus,
            open: Open::Beginning,
            until: None,
            speed: None,
            play: false,
            lock: false,
            origin: None,
            id: None,
        }
    }
}

/// Returns the default panels and controls of a layout preset.
fn default_panels_and_controls(ui: Ui) -> (Vec<Part>, Vec<Control>) {
    let parts: Vec<Part> = Part::ALL.iter().map(|(part, _)| *part).collect();
    let controls: Vec<Control> = Control::ALL.iter().map(|(control, _)| *control).collect();
    match ui {
        Ui::Full | Ui::Std => (parts, controls),
        Ui::Min => (vec![Part::Stage], vec![Control::Play, Control::Step, Control::Back]),
        Ui::None => (vec![Part::Stage], Vec::new()),
    }
}

/// The result of parsing an embedded page's query.
#[derive(Clone, Debug, PartialEq)]
pub struct ParsedOptions {
    /// The parsed options.
    pub embed: Embed,
    /// The remaining parameters, which describe the run.
    pub rest: Vec<(String, String)>,
    /// One message per invalid option. An invalid option keeps its default value.
    pub notices: Vec<String>,
}

impl Embed {
    /// Parses the query of an embedded page's URL.
    pub fn read(query: &[(String, String)]) -> ParsedOptions {
        let mut parsed =
            ParsedOptions { embed: Embed::default(), rest: Vec::new(), notices: Vec::new() };

        // Read `ui` first, because it sets the defaults for `panels` and `controls`.
        let ui = query.iter().filter(|(name, _)| name == "ui");
        let others = query.iter().filter(|(name, _)| name != "ui");
        for (name, value) in ui.chain(others) {
            match parsed.embed.apply_param(name, value) {
                Ok(true) => {}
                Ok(false) => parsed.rest.push((name.clone(), value.clone())),
                Err(notice) => parsed.notices.push(notice),
            }
        }
        parsed
    }

    /// Returns whether a query parameter is an embedding option.
    pub fn knows(name: &str) -> bool {
        OPTION_NAMES.contains(&name)
    }

    /// Applies one query parameter. Returns false if it is not an embedding option.
    fn apply_param(&mut self, name: &str, value: &str) -> Result<bool, String> {
        match name {
            _ if !Embed::knows(name) => return Ok(false),
            "ui" => {
                self.ui = parse_one(name, value, Ui::ALL)?;
                (self.panels, self.controls) = default_panels_and_controls(self.ui);
            }
            "panels" => self.panels = parse_list(name, value, Part::ALL)?,
            "controls" => self.controls = parse_list(name, value, Control::ALL)?,
            "actions" if value == "none" => self.actions.clear(),
            "actions" => self.actions = parse_list(name, value, Action::ALL)?,
            "theme" => self.theme = parse_one(name, value, Theme::ALL)?,
            "motion" => self.motion = parse_one(name, value, Motion::ALL)?,
            "keys" => self.keys = parse_one(name, value, Keys::ALL)?,
            // The page chooses the language before it reads these options.
            "lang" => {}
            "t" => self.open = Open::Moment(Time(parse_ms(name, value)?.0)),
            "step" => self.open = Open::Position(parse_number(name, value)?),
            "until" => self.until = Some(Time(parse_ms(name, value)?.0)),
            "speed" => self.speed = Some(parse_speed(name, value)?),
            "play" => self.play = parse_flag(name, value)?,
            "lock" => self.lock = parse_flag(name, value)?,
            "answers" => {
                reject_show_answers(parse_one(name, value, &[(false, "hide"), (true, "show")])?)?
            }
            "origin" => {
                let origin = parse_origin(value);
                // Fail closed: an invalid origin admits no host, rather than every host.
                self.origin =
                    Some(origin.clone().unwrap_or_else(|_| UNMATCHABLE_ORIGIN.to_string()));
                origin?;
            }
            "id" => self.id = Some(check_short_name(name, value)?),
            _ => unreachable!("the option `{name}` is not read"),
        }
        Ok(true)
    }

    /// Returns the query parameters for the options that differ from their defaults.
    pub fn query(&self) -> Vec<(&'static str, String)> {
        let defaults = Embed::default();
        let (panels, controls) = default_panels_and_controls(self.ui);
        let mut query: Vec<(&'static str, String)> = Vec::new();
        let mut push_if = |name, differs: bool, value: String| {
            if differs {
                query.push((name, value));
            }
        };

        push_if("ui", self.ui != defaults.ui, self.ui.word().into());
        push_if("panels", self.panels != panels, join_keywords(&self.panels, Part::word));
        push_if(
            "controls",
            self.controls != controls,
            join_keywords(&self.controls, Control::word),
        );

        let actions = if self.actions.is_empty() {
            "none".to_string()
        } else {
            join_keywords(&self.actions, Action::word)
        };
        push_if("actions", self.actions != defaults.actions, actions);
        push_if("theme", self.theme != defaults.theme, self.theme.word().into());
        push_if("motion", self.motion != defaults.motion, self.motion.word().into());
        push_if("keys", self.keys != defaults.keys, self.keys.word().into());

        match self.open {
            Open::Beginning => {}
            Open::Moment(time) => push_if("t", true, format_ms(time.0)),
            Open::Position(step) => push_if("step", true, step.to_string()),
        }

        if let Some(until) = self.until {
            push_if("until", true, format_ms(until.0));
        }
        if let Some(speed) = self.speed {
            push_if("speed", true, format_ms(speed.0));
        }

        push_if("play", self.play, "1".into());
        push_if("lock", self.lock, "1".into());
        for (name, value) in [("origin", &self.origin), ("id", &self.id)] {
            push_if(name, value.is_some(), value.clone().unwrap_or_default());
        }
        query
    }

    /// Converts a route to an embedded route with these options: `/lab/raft?seed=4` becomes
    /// `/embed/lab/raft?seed=4&ui=min`. The initial position is not included, because the route determines it.
    pub fn around(&self, route: &str) -> String {
        let frame = Embed { open: Open::Beginning, ..self.clone() };
        let mut address = format!("/embed{route}");
        for (name, value) in frame.query() {
            address.push(if address.contains('?') { '&' } else { '?' });
            address.push_str(&format!("{name}={}", encode(&value)));
        }
        address
    }

    /// Returns the reason why the frame forbids `input`, or `None` if the input is allowed.
    pub fn forbids(&self, input: &Input) -> Option<String> {
        if self.lock {
            return Some(LOCKED.into());
        }
        let action = Action::of(input);
        (!self.actions.contains(&action)).then(|| {
            format!("actions of the kind “{}” are switched off in this frame", action.word())
        })
    }
}

/// The message for an action attempted in a locked frame.
pub const LOCKED: &str = "this frame is view-only; open the run in its own page to change it";

/// Rejects `answers=show`, which is not supported, instead of silently ignoring it.
fn reject_show_answers(show: bool) -> Result<(), String> {
    if show { Err("`answers=show` is not supported".into()) } else { Ok(()) }
}

fn join_keywords<T: Copy>(values: &[T], word: impl Fn(T) -> &'static str) -> String {
    values.iter().map(|value| word(*value)).collect::<Vec<_>>().join(",")
}

fn parse_one<T: Copy>(name: &str, value: &str, all: &[(T, &'static str)]) -> Result<T, String> {
    let known = all.iter().find(|(_, word)| word.eq_ignore_ascii_case(value.trim()));
    known.map(|(value, _)| *value).ok_or_else(|| {
        let words: Vec<&str> = all.iter().map(|(_, word)| *word).collect();
        format!("`{name}` must be one of {}, not `{value}`", words.join(", "))
    })
}

fn parse_list<T: Copy>(
    name: &str,
    value: &str,
    all: &[(T, &'static str)],
) -> Result<Vec<T>, String> {
    let words = value.split([',', ' ']).filter(|word| !word.is_empty());
    words.map(|word| parse_one(name, word, all)).collect()
}

fn parse_number(name: &str, value: &str) -> Result<u64, String> {
    values::whole(value).map_err(|_| format!("`{name}` must be a whole number, not `{value}`"))
}

fn parse_ms(name: &str, value: &str) -> Result<Span, String> {
    let span = values::span(value, "ms");
    span.map_err(|_| {
        format!("`{name}` must be a number of milliseconds such as 1250, not `{value}`")
    })
}

/// Parses a playback speed between 0.1 ms and one minute of simulated time per second.
fn parse_speed(name: &str, value: &str) -> Result<Span, String> {
    let span = parse_ms(name, value)?;
    if SPEEDS.contains(&span) {
        return Ok(span);
    }
    Err(format!("`{name}` must be from 0.1 to 60000 milliseconds per second, not {value}"))
}

fn format_ms(us: u64) -> String {
    let whole = us / 1_000;
    let rest = us % 1_000;
    if rest == 0 { whole.to_string() } else { format!("{whole}.{rest:03}") }
}

fn parse_flag(name: &str, value: &str) -> Result<bool, String> {
    parse_one(name, value, &[(false, "0"), (true, "1")])
}

/// A placeholder that matches no real origin.
const UNMATCHABLE_ORIGIN: &str = "nobody";

/// Validates an origin and normalizes it as browsers do, so that it can be compared as a string.
fn parse_origin(value: &str) -> Result<String, String> {
    let plain = value.strip_suffix('/').unwrap_or(value).to_ascii_lowercase();
    let usual = if plain.starts_with("https:") { ":443" } else { ":80" };
    let plain = plain.strip_suffix(usual).unwrap_or(&plain).to_string();
    let host = plain.strip_prefix("https://").or_else(|| plain.strip_prefix("http://"));
    let named = |host: &&str| {
        let fits = |c: char| c.is_ascii_alphanumeric() || ".-:[]".contains(c);
        !host.is_empty() && host.len() < 254 && host.chars().all(fits)
    };

    match host.filter(named) {
        Some(_) => Ok(plain),
        None => Err(format!(
            "`origin` must be a scheme and a host such as https://lms.example.org, not `{value}`"
        )),
    }
}

/// Validates a short name that is safe to include in a message or in HTML.
fn check_short_name(name: &str, value: &str) -> Result<String, String> {
    let fits = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);
    if !value.is_empty() && value.len() <= 64 && value.chars().all(fits) {
        return Ok(value.to_string());
    }
    Err(format!("`{name}` must be at most 64 letters, digits, dots and dashes, not `{value}`"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_listed_option_is_parsed() {
        for name in OPTION_NAMES {
            assert_ne!(Embed::default().apply_param(name, ""), Ok(false), "{name}");
        }
    }
    use crate::share::link::pairs;

    fn parse_query(query: &str) -> ParsedOptions {
        Embed::read(&pairs(query))
    }

    #[test]
    fn options_round_trip_through_a_query() {
        let query = "ui=min&panels=stage,log&controls=play&actions=kill,cut&theme=dark&motion=reduce\
                     &keys=forward&t=1250.500&until=4000&speed=20&play=1&lock=1\
                     &origin=https://lms.example.org&id=one";
        let parsed = parse_query(query);
        assert_eq!(parsed.notices, Vec::<String>::new());
        assert_eq!(parsed.embed.panels, [Part::Stage, Part::Log]);
        assert_eq!(parsed.embed.open, Open::Moment(Time(1_250_500)));

        let again: Vec<String> =
            parsed.embed.query().iter().map(|(name, value)| format!("{name}={value}")).collect();
        assert_eq!(again.join("&"), query);
        assert_eq!(Embed::default().query(), []);
    }

    #[test]
    fn invalid_option_value_falls_back_to_the_default_with_a_notice() {
        for wrong in [
            "ui=huge",
            "panels=stage,stag",
            "actions=kill,nothing",
            "theme=pink",
            "t=soon",
            "play=yes",
            "speed=0",
            "speed=99999999",
            "id=%3Cb%3E",
            "step=-1",
            "answers=show",
        ] {
            let parsed = parse_query(wrong);
            assert_eq!(parsed.embed, Embed::default(), "{wrong}");
            assert_eq!(parsed.notices.len(), 1, "{wrong}");
        }
    }

    #[test]
    fn valid_origins_are_normalized_and_invalid_origins_match_no_host() {
        let admitted = |value: &str| parse_query(&format!("origin={value}")).embed.origin.unwrap();
        for same in ["https://lms.example.org/", "HTTPS://LMS.example.org:443"] {
            assert_eq!(admitted(same), "https://lms.example.org");
        }
        assert_eq!(admitted("http://localhost:8080"), "http://localhost:8080");

        for wrong in ["javascript:alert(1)", "https://", "lms.example.org"] {
            assert_eq!(
                (admitted(wrong).as_str(), parse_query(&format!("origin={wrong}")).notices.len()),
                (UNMATCHABLE_ORIGIN, 1)
            );
        }
    }

    #[test]
    fn panels_override_the_ui_preset_in_any_order() {
        assert_eq!(parse_query("panels=log&ui=min").embed, parse_query("ui=min&panels=log").embed);
    }

    #[test]
    fn run_parameters_are_passed_through() {
        let parsed = parse_query("seed=4&ui=none&f=k1@1000");
        assert_eq!(parsed.rest, pairs("seed=4&f=k1@1000"));
    }

    #[test]
    fn navigation_preserves_all_embed_options_except_the_playback_position() {
        let frame = parse_query("ui=full&lock=1&t=1250&origin=https://lms.example.org").embed;
        let options = "ui=full&lock=1&origin=https://lms.example.org";
        assert_eq!(frame.around("/lab/raft"), format!("/embed/lab/raft?{options}"));
        let place = "/lab/raft?seed=4&at=54";
        assert_eq!(frame.around(place), format!("/embed{place}&{options}"));
        assert_eq!(Embed::default().around(place), format!("/embed{place}"));
    }

    #[test]
    fn embed_forbids_disabled_actions_or_all_actions_when_locked() {
        let node = faultline_sim::NodeId::server(1);
        let crash = Input::Crash(node);
        let cut = Input::Cut(node, faultline_sim::NodeId::server(2));
        let forbids = |query: &str, input| parse_query(query).embed.forbids(input);
        assert_eq!(forbids("", &crash), None);
        assert_eq!(forbids("actions=kill", &crash), None);
        assert!(forbids("actions=kill", &cut).unwrap().contains("“cut” are switched off"));
        assert_eq!(forbids("actions=kill&lock=1", &crash).unwrap(), LOCKED);
    }

    #[test]
    fn setting_actions_to_none_disables_every_action() {
        assert_eq!(parse_query("actions=none").embed.actions, []);
        assert_eq!(parse_query("actions=none").embed.query(), [("actions", "none".to_string())]);
    }
}
