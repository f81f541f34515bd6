//! The settings of parts and policies: their names, defaults and limits, and how their values are read.

use faultline_sim::{Ppm, Span, msg};

/// The value of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Value {
    /// A count, a time in microseconds, or a share in parts per million.
    Number(u64),
    /// One of the setting's keywords.
    Keyword(&'static str),
}

/// The numbers that a setting accepts. Both bounds are inclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NumericRange {
    /// Only keywords.
    None,
    /// A whole number.
    Count(u64, u64),
    /// A time. The bounds are in milliseconds.
    Time(u64, u64),
    /// A share from 0% to 100%, with up to four decimals.
    Share,
    /// A whole percentage from this minimum to 100%.
    Percent(u64),
}

/// The declaration of a setting.
#[derive(Debug, PartialEq)]
pub struct Setting {
    /// The setting's name in the design text.
    pub name: &'static str,
    /// The setting's label in a form.
    pub label: &'static str,
    /// The default, as it would be written in the text.
    pub default: &'static str,
    /// The numbers that the setting accepts.
    pub range: NumericRange,
    /// The keywords that the setting accepts, each with its label in a form.
    pub keywords: &'static [(&'static str, &'static str)],
}

const fn numeric_setting(
    name: &'static str,
    label: &'static str,
    default: &'static str,
    range: NumericRange,
) -> Setting {
    Setting { name, label, default, range, keywords: &[] }
}

/// Declares a setting whose value is one of several keywords. The first keyword is the default.
const fn choice_setting(
    name: &'static str,
    label: &'static str,
    words: &'static [(&'static str, &'static str)],
) -> Setting {
    Setting { name, label, default: words[0].0, range: NumericRange::None, keywords: words }
}

/// Other usual words for keywords, each with its keyword.
const KEYWORD_SYNONYMS: [(&str, &str); 9] = [
    ("fifo", "oldest"),
    ("lifo", "newest"),
    ("round-robin", "turn"),
    ("roundrobin", "turn"),
    ("least-connections", "least"),
    ("parallel", "together"),
    ("sequential", "in-turn"),
    ("off", "none"),
    ("coalesced", "merged"),
];

/// Maximum number of requests per second of all users together.
pub const RATE_MAX: u64 = 300;

const DURATION_UP_TO_ONE_MINUTE: NumericRange = NumericRange::Time(1, 60_000);
const UP_TO_ONE_MINUTE_OR_OFF: NumericRange = NumericRange::Time(0, 60_000);
const QUEUE_ORDER: Setting = choice_setting(
    "order",
    msg!("Serve first"),
    &[("oldest", msg!("Oldest")), ("newest", msg!("Newest"))],
);

/// The settings of `users`.
pub static USERS: [Setting; 2] = [
    numeric_setting("rate", msg!("Requests per second"), "50", NumericRange::Count(1, RATE_MAX)),
    choice_setting(
        "arrivals",
        msg!("Arrivals"),
        &[("poisson", msg!("Random")), ("constant", msg!("Evenly spaced"))],
    ),
];

const fn server_settings(threads: &'static str, work: &'static str) -> [Setting; 10] {
    [
        numeric_setting("replicas", msg!("Servers (replicas)"), "1", NumericRange::Count(1, 10)),
        numeric_setting(
            "threads",
            msg!("Threads per server"),
            threads,
            NumericRange::Count(1, 200),
        ),
        numeric_setting("queue", msg!("Queue length"), "100", NumericRange::Count(0, 1_000)),
        numeric_setting("work", msg!("Work per request"), work, NumericRange::Time(1, 10_000)),
        Setting {
            keywords: &[("none", msg!("Never")), ("late", msg!("If too late"))],
            ..numeric_setting(
                "shed",
                msg!("Drop waiting requests"),
                "none",
                DURATION_UP_TO_ONE_MINUTE,
            )
        },
        choice_setting(
            "spread",
            msg!("Work varies"),
            &[
                ("exponential", msg!("Randomly")),
                ("constant", msg!("Never")),
                ("lognormal", msg!("Long tail")),
            ],
        ),
        numeric_setting(
            "slowdown",
            msg!("Slowdown per waiting request"),
            "0%",
            NumericRange::Share,
        ),
        QUEUE_ORDER,
        choice_setting(
            "calls",
            msg!("Makes its calls"),
            &[("in-turn", msg!("In turn")), ("together", msg!("All at once"))],
        ),
        numeric_setting(
            "warmup",
            msg!("Slower after a restart for"),
            "0ms",
            UP_TO_ONE_MINUTE_OR_OFF,
        ),
    ]
}

/// The settings of a `service`.
pub static SERVICE: [Setting; 10] = server_settings("8", "10ms");

/// The settings of a `database`.
pub static DATABASE: [Setting; 10] = server_settings("4", "20ms");

/// The settings of a `balancer`.
pub static BALANCER: [Setting; 10] = [
    choice_setting(
        "pick",
        msg!("Picks a server"),
        &[("turn", msg!("In turn")), ("least", msg!("Least busy"))],
    ),
    choice_setting(
        "probe",
        msg!("Health check"),
        &[
            ("ping", msg!("Ping")),
            ("work", msg!("Work")),
            ("deep", msg!("Deep")),
            ("none", msg!("None")),
        ],
    ),
    numeric_setting("every", msg!("Check every"), "500ms", NumericRange::Time(100, 10_000)),
    numeric_setting(
        "panic",
        msg!("Ignore checks if healthy share is below"),
        "0%",
        NumericRange::Share,
    ),
    numeric_setting(
        "down",
        msg!("Failed checks to remove a server"),
        "3",
        NumericRange::Count(1, 10),
    ),
    numeric_setting("up", msg!("Passed checks to bring it back"), "2", NumericRange::Count(1, 10)),
    numeric_setting(
        "ramp",
        msg!("Slow start of a returning server"),
        "0ms",
        UP_TO_ONE_MINUTE_OR_OFF,
    ),
    Setting {
        keywords: &[("none", msg!("Off"))],
        ..numeric_setting(
            "scale",
            msg!("Autoscale to a utilization of"),
            "none",
            NumericRange::Percent(1),
        )
    },
    numeric_setting(
        "min",
        msg!("Fewest servers when autoscaling"),
        "1",
        NumericRange::Count(1, 10),
    ),
    numeric_setting("lag", msg!("Lag of autoscaling"), "10s", UP_TO_ONE_MINUTE_OR_OFF),
];

/// The settings of a `cache`.
pub static CACHE: [Setting; 3] = [
    numeric_setting("keys", msg!("Distinct keys"), "200", NumericRange::Count(1, 2_000)),
    numeric_setting("ttl", msg!("Keep entries for"), "30s", NumericRange::Time(1, 600_000)),
    choice_setting(
        "misses",
        msg!("Misses of one key"),
        &[("separate", msg!("Call separately")), ("merged", msg!("Share a call"))],
    ),
];

/// The settings of a `queue`.
pub static QUEUE: [Setting; 5] = [
    numeric_setting(
        "limit",
        msg!("Maximum number of jobs"),
        "5000",
        NumericRange::Count(1, 10_000),
    ),
    numeric_setting("redeliver", msg!("Deliver again after"), "2s", DURATION_UP_TO_ONE_MINUTE),
    numeric_setting(
        "deliveries",
        msg!("Deliveries before a job is dead"),
        "5",
        NumericRange::Count(1, 20),
    ),
    numeric_setting("delay", msg!("Wait after a failed delivery"), "0ms", UP_TO_ONE_MINUTE_OR_OFF),
    QUEUE_ORDER,
];

/// The settings of a `retry`.
pub static RETRY: [Setting; 6] = [
    numeric_setting("attempts", msg!("Attempts"), "3", NumericRange::Count(1, 10)),
    numeric_setting("backoff", msg!("First wait"), "100ms", NumericRange::Time(0, 10_000)),
    Setting {
        keywords: &[("none", msg!("No limit"))],
        ..numeric_setting("budget", msg!("Retry budget"), "none", NumericRange::Percent(0))
    },
    numeric_setting("cap", msg!("Longest wait"), "2s", NumericRange::Time(0, 60_000)),
    choice_setting(
        "jitter",
        msg!("Jitter"),
        &[("full", msg!("Random waits")), ("none", msg!("Exact waits"))],
    ),
    choice_setting(
        "replica",
        msg!("Retries go to"),
        &[("any", msg!("The next server")), ("other", msg!("An untried server"))],
    ),
];

/// The settings of a `breaker`.
pub static BREAKER: [Setting; 4] = [
    numeric_setting(
        "failures",
        msg!("Opens at a failure rate of"),
        "50%",
        NumericRange::Percent(1),
    ),
    numeric_setting("window", msg!("Window size in calls"), "20", NumericRange::Count(1, 100)),
    numeric_setting("open", msg!("Stays open for"), "2s", DURATION_UP_TO_ONE_MINUTE),
    numeric_setting("probes", msg!("Trial calls"), "3", NumericRange::Count(1, 10)),
];

/// The argument of `timeout`.
pub static TIMEOUT: [Setting; 1] =
    [numeric_setting("timeout", msg!("Give up after"), "5s", DURATION_UP_TO_ONE_MINUTE)];

/// The argument of `bulkhead`.
pub static BULKHEAD: [Setting; 1] = [numeric_setting(
    "bulkhead",
    msg!("Maximum calls in flight"),
    "8",
    NumericRange::Count(1, 200),
)];

/// The argument of `hedge`.
pub static HEDGE: [Setting; 1] = [numeric_setting(
    "hedge",
    msg!("Send a second copy after"),
    "100ms",
    DURATION_UP_TO_ONE_MINUTE,
)];

/// The argument of `share`.
pub static SHARE: [Setting; 1] =
    [numeric_setting("share", msg!("Requests that make this call"), "100%", NumericRange::Share)];

/// The two arguments of a `goal`.
pub static GOAL: [Setting; 2] = [
    numeric_setting("goal", msg!("Share served"), "99%", NumericRange::Share),
    numeric_setting("within", msg!("Within"), "500ms", DURATION_UP_TO_ONE_MINUTE),
];

impl Setting {
    /// Parses a value. The error says what is allowed, or what was probably meant.
    pub fn parse(&self, text: &str) -> Result<Value, String> {
        let keywords = || self.keywords.iter().map(|(word, _)| *word);
        let is_meant = |word: &&str| *word == text || KEYWORD_SYNONYMS.contains(&(text, word));
        if let Some(word) = keywords().find(is_meant) {
            return Ok(Value::Keyword(word));
        }
        if let Some(number) = self.range.parse(text) {
            return Ok(Value::Number(number));
        }

        let suggestion = self
            .with_likely_unit(text)
            .or_else(|| closest_match(text, keywords()).map(String::from));
        let name = self.name;
        let allowed = self.describe_allowed();

        let text = truncate_word(text);
        Err(match suggestion {
            Some(suggestion) => {
                format!("`{name}` cannot be `{text}`; did you mean `{suggestion}`?")
            }
            None => format!("`{name}` cannot be `{text}`; it must be {allowed}"),
        })
    }

    /// Returns a bare number with the unit that was probably meant. A fraction of 1 is a share. Of the units of time,
    /// the one that brings the value closest to the default is taken.
    fn with_likely_unit(&self, text: &str) -> Option<String> {
        if matches!(self.range, NumericRange::Share | NumericRange::Percent(_))
            && let Some(ppm @ ..10_000) = NumericRange::Share.parse(&format!("{text}%"))
        {
            return Some(Ppm(ppm as u32 * 100).to_string())
                .filter(|it| self.range.parse(it).is_some());
        }

        let usual = self.range.parse(self.default).filter(|it| *it > 0).unwrap_or(1_000_000);
        let with_units = ["ms", "s", "%"].map(|unit| format!("{text}{unit}"));
        let valid = with_units.into_iter().filter_map(|it| Some((self.range.parse(&it)?, it)));
        valid
            .min_by_key(|(number, _)| *number.max(&usual) / number.min(&usual).max(&1))
            .map(|(_, it)| it)
    }

    /// Returns the default value.
    pub fn default_value(&self) -> Value {
        self.parse(self.default).expect("defaults are within their range")
    }

    /// Formats a value so that [`Setting::parse`] accepts it.
    pub fn format(&self, value: Value) -> String {
        match (value, self.range) {
            (Value::Keyword(word), _) => word.into(),
            (Value::Number(us), NumericRange::Time(..)) if us > 0 => Span(us).to_script(),
            (Value::Number(_), NumericRange::Time(..)) => "0ms".into(),
            (Value::Number(ppm), NumericRange::Share | NumericRange::Percent(_)) => {
                Ppm(ppm as u32).to_string()
            }
            (Value::Number(count), NumericRange::Count(..) | NumericRange::None) => {
                count.to_string()
            }
        }
    }

    fn describe_allowed(&self) -> String {
        let time = |ms| self.format(Value::Number(ms * 1_000));
        let numbers = match self.range {
            NumericRange::None => None,
            NumericRange::Count(least, most) => {
                Some(format!("a whole number from {least} to {most}"))
            }
            NumericRange::Time(least, most) => {
                Some(format!("a time from {} to {}", time(least), time(most)))
            }
            NumericRange::Share => Some("a share from 0% to 100%".into()),
            NumericRange::Percent(least) => {
                Some(format!("a whole percentage from {least}% to 100%"))
            }
        };

        let words = self.keywords.iter().map(|(word, _)| format!("`{word}`"));
        words.chain(numbers).collect::<Vec<_>>().join(" or ")
    }
}

impl NumericRange {
    /// Returns the smallest and the largest number, in the unit of [`Value::Number`].
    pub fn bounds(self) -> Option<(u64, u64)> {
        match self {
            NumericRange::None => None,
            NumericRange::Count(least, most) => Some((least, most)),
            NumericRange::Time(least, most) => Some((least * 1_000, most * 1_000)),
            NumericRange::Share => Some((0, 1_000_000)),
            NumericRange::Percent(least) => Some((least * 10_000, 1_000_000)),
        }
    }

    fn parse(self, text: &str) -> Option<u64> {
        let share = || text.parse::<Ppm>().ok().map(|share| u64::from(share.0));
        let number = match self {
            NumericRange::None => return None,
            NumericRange::Count(..) => text.strip_suffix("/s").unwrap_or(text).parse().ok()?,
            _ if text == "0" => 0,
            NumericRange::Time(..) => match text.strip_suffix("min") {
                Some(minutes) => {
                    format!("{minutes}s").parse::<Span>().ok()?.us().checked_mul(60)?
                }
                None => text.parse::<Span>().ok()?.us(),
            },
            NumericRange::Share => share()?,
            NumericRange::Percent(_) => share().filter(|ppm| ppm.is_multiple_of(10_000))?,
        };

        self.bounds().filter(|(least, most)| (*least..=*most).contains(&number)).map(|_| number)
    }
}

/// A value for each setting of a table.
#[derive(Clone, Debug, PartialEq)]
pub struct SettingValues {
    table: &'static [Setting],
    values: Vec<Value>,
}

impl SettingValues {
    /// Returns the defaults of a table.
    pub fn new(table: &'static [Setting]) -> SettingValues {
        SettingValues { table, values: table.iter().map(Setting::default_value).collect() }
    }

    /// Iterates over the settings and their values.
    pub fn iter(&self) -> impl Iterator<Item = (&'static Setting, Value)> {
        self.table.iter().zip(self.values.iter().copied())
    }

    /// Returns the value of the setting `name`, or `None` if the table has no such setting.
    pub fn get(&self, name: &str) -> Option<Value> {
        self.iter().find(|(setting, _)| setting.name == name).map(|(_, value)| value)
    }

    /// Changes the setting at this index of the table.
    pub fn set(&mut self, index: usize, value: Value) {
        self.values[index] = value;
    }

    /// Returns the numeric value of the setting `name`, or 0 if the setting is missing or set to a keyword.
    pub fn count(&self, name: &str) -> u64 {
        match self.get(name) {
            Some(Value::Number(number)) => number,
            Some(Value::Keyword(_)) | None => 0,
        }
    }

    /// Returns the value of the duration setting `name`.
    pub fn span(&self, name: &str) -> Span {
        Span(self.count(name))
    }

    /// Returns the value of the percentage setting `name`.
    pub fn share(&self, name: &str) -> Ppm {
        Ppm(self.count(name) as u32)
    }

    /// Returns whether the setting `name` is set to the keyword `word`.
    pub fn has_keyword(&self, name: &str, word: &'static str) -> bool {
        self.get(name) == Some(Value::Keyword(word))
    }
}

/// Returns the known word that `word` is most likely a misspelling of.
pub fn closest_match<'a>(word: &str, known: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let tolerance = match word.chars().count() {
        0..=5 => 1,
        6..=40 => 2,
        _ => return None,
    };

    let distances = known.map(|known| (strsim::osa_distance(word, known), known));
    distances
        .filter(|(distance, _)| *distance <= tolerance)
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, known)| known)
}

/// Truncates a word for an error message.
pub fn truncate_word(word: &str) -> String {
    match word.char_indices().nth(30) {
        Some((end, _)) => format!("{}…", &word[..end]),
        None => word.into(),
    }
}
