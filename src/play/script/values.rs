//! Lenient parsers for typed values: `50 ms`, `1,25 s`, `20 %`, `Node 3`. Scripts, links, form fields and the command
//! line all use them, and so accept the same input.
//!
//! The `unit` argument is the default unit, which a form shows next to its field: `50` in an `ms` field is 50 ms. If
//! `unit` is empty, the text must include a unit. Each error quotes the text and shows a valid form.

use faultline_kit::Param;
pub use faultline_kit::scene::parse_partition as partition;
use faultline_sim::language::translate;
use faultline_sim::{NodeId, Ppm, Span, Time, tr};

use super::TIME_MAX;
use super::clean::clean_line;

/// Each canonical unit with its accepted spellings.
const UNITS: &[(&str, &[&str])] = &[
    ("us", &["us", "µs", "usec", "usecs", "microsecond", "microseconds"]),
    ("ms", &["ms", "msec", "msecs", "milli", "millis", "millisecond", "milliseconds"]),
    ("s", &["s", "sec", "secs", "second", "seconds"]),
    ("min", &["m", "min", "mins", "minute", "minutes"]),
    ("%", &["%", "percent"]),
    ("ppm", &["ppm"]),
];

/// Parses a duration: `50 ms`, `0,05 s`.
pub fn span(text: &str, unit: &str) -> Result<Span, String> {
    let typed = clean_value(text);
    let (number, typed_unit) = split_number_and_unit(&typed);
    let written = canonical_unit(if typed_unit.is_empty() { unit } else { typed_unit });
    let error_message = || tr!("`{typed}` is not a time; write it like 1.25s, 150ms or 20us");
    let (Some(written), false) = (written, number.is_empty()) else { return Err(error_message()) };

    let seconds = |number: &str| number.parse::<Span>().map_err(|_| error_message());
    if written == "min" {
        let minutes = seconds(&format!("{}s", normalize_decimal(number, "s")?))?;
        let seconds = Span(minutes.0.saturating_mul(60)).to_script();
        return Err(format!(
            "`{typed}` is in minutes, which scripts do not support; write {seconds}"
        ));
    }

    let read = format!("{}{written}", normalize_decimal(number, written)?).parse();
    read.map_err(|why: String| {
        if why.contains("finer") {
            tr!("`{typed}` is finer than a microsecond")
        } else {
            error_message()
        }
    })
}

/// Parses a simulated time of at most one day: `1.25 s`.
pub fn time(text: &str, unit: &str) -> Result<Time, String> {
    let span = span(text, unit);
    let span = if unit.is_empty() {
        span.map_err(|why| time_suggestion(&clean_value(text)).unwrap_or(why))
    } else {
        span
    };

    let time = Time(span?.0);
    if time > TIME_MAX {
        return Err(format!("`{}` is too late; the limit is one day", clean_value(text)));
    }
    Ok(time)
}

/// Parses a percentage: `20 %`, `0,5 %`.
pub fn share(text: &str, unit: &str) -> Result<Ppm, String> {
    let typed = clean_value(text);
    let (number, typed_unit) = split_number_and_unit(&typed);
    let typed_unit = if typed_unit.is_empty() { unit } else { typed_unit };
    if canonical_unit(typed_unit) == Some("%") && !number.is_empty() {
        return format!("{}%", normalize_decimal(number, "%")?).parse();
    }

    let whole = typed_unit.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit());
    match format!("{number}%").parse::<Ppm>() {
        Ok(share) if whole => Err(tr!("`{typed}` has no unit; did you mean {share}?")),
        _ => typed.parse(),
    }
}

/// Formats a link setting in script syntax: `loss` and `20 %` become `loss=20%`. An invalid value is passed through for
/// the script parser to reject.
pub fn link_setting(name: &str, text: &str) -> String {
    super::normalize::normalize_link_setting(&format!("{name}={}", clean_value(text)))
}

/// Parses a non-negative integer: `5`, `10 000`.
pub fn whole(text: &str) -> Result<u64, String> {
    let typed = clean_value(text);
    let digits = strip_separators(&typed).unwrap_or_default();
    if digits.is_empty() || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(tr!("`{typed}` is not a whole number from 0 upward"));
    }
    digits.parse().map_err(|_| format!("`{typed}` is too large; at most {}", u64::MAX))
}

/// Parses a clock skew, in parts per million: `+500 ppm`, `-0,05 %`.
pub fn skew(text: &str, unit: &str) -> Result<i32, String> {
    let typed = clean_value(text);
    let error_message = || tr!("`{typed}` is not a skew; write it like +500ppm or -20ppm");
    let (sign, size) = match typed.strip_prefix('-') {
        Some(size) => (-1, size),
        None => (1, typed.strip_prefix('+').unwrap_or(&typed)),
    };

    let (number, typed_unit) = split_number_and_unit(size);
    let ppm = match canonical_unit(if typed_unit.is_empty() { unit } else { typed_unit }) {
        Some("%") => share(number, "%").ok().and_then(|share| i32::try_from(share.0).ok()),
        Some("ppm") => number.trim().parse::<u32>().ok().and_then(|ppm| i32::try_from(ppm).ok()),
        _ => None,
    };
    ppm.map(|ppm| sign * ppm).ok_or_else(error_message)
}

/// Parses a node id or its display name: `n3`, `Node 3`, `client 1`.
pub fn node(text: &str) -> Result<NodeId, String> {
    node_or_correction(text).map_err(|correction| {
        let typed = clean_value(text);
        match correction {
            Some(node) => format!("`{typed}` is not a node; did you mean {node}?"),
            None => format!("`{typed}` is not a node; nodes are written like n3 or c1"),
        }
    })
}

/// Parses a node. The error is the node that was probably meant, if there is one.
pub(super) fn node_or_correction(text: &str) -> Result<NodeId, Option<NodeId>> {
    let typed = clean_value(text);
    let name = typed.to_ascii_lowercase();
    let called = |&(word, letter): &(&str, &'static str)| Some((letter, name.strip_prefix(word)?));
    let called = [("node", "n"), ("client", "c")].iter().find_map(called);
    let (letter, rest) = called.unwrap_or(("", &name));
    let rest = rest.trim_start();
    let digits = rest.trim_start_matches(|c: char| c.is_ascii_lowercase());

    // A letter before the number overrides the letter that the word "node" or "client" implies. For example, the user
    // interface calls gateway g1 "node g1".
    let letter =
        if rest.len() > digits.len() { &rest[..rest.len() - digits.len()] } else { letter };
    format!("{letter}{digits}").parse().map_err(|_| {
        let letter = if letter.is_empty() { "n" } else { letter };
        format!("{letter}{}", digits.trim_start_matches('0')).parse().ok()
    })
}

/// Returns an error with a suggestion for a word that resembles a time: `1250`, `t=1.25s`, `00:01.250`.
pub(super) fn time_suggestion(word: &str) -> Option<String> {
    let digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    if digits(word) {
        return Some(format!(
            "`{word}` has no unit; write {word}ms, or {word}s if it is in seconds"
        ));
    }

    let suggestion = match (word.rsplit_once('='), word.split_once(':')) {
        (Some((_, time)), _) => parse_seconds(time)?,
        (None, Some((minutes, seconds))) if digits(minutes) => {
            let minutes: u64 = minutes.parse().ok().filter(|minutes| *minutes < 1_440)?;
            parse_seconds(seconds)? + Span::from_secs(60 * minutes)
        }
        (None, _) => parse_seconds(word)?,
    };

    Some(format!("`{word}` is not a time; did you mean {}?", suggestion.to_script()))
}

/// Parses a time whose default unit is seconds.
fn parse_seconds(text: &str) -> Option<Time> {
    time(text, "s").ok()
}

/// Parses a value in the parameter's unit. A parameter in milliseconds accepts `50`, `50 ms` or `0.05 s`.
pub fn param(param: &Param, text: &str) -> Result<u64, String> {
    let typed = clean_value(text);
    let typed = typed.as_str();
    if let Ok(value) = param.read(typed).or_else(|_| param.read(&typed.to_ascii_lowercase())) {
        return Ok(value);
    }
    if !param.choices.is_empty() {
        let switch = |word| param.choices.contains(&word).then_some(word);
        let suggestion = match typed.to_ascii_lowercase().as_str() {
            "true" | "yes" => switch("on"),
            "false" | "no" => switch("off"),
            _ => super::suggest::nearest_match(typed, param.choices.iter().copied()),
        };

        let words = param.choices.join(", ");
        return Err(match suggestion {
            Some(suggestion) => {
                format!("`{}` must be one of {words}; did you mean {suggestion}?", param.name)
            }
            None => tr!("`{name}` must be one of {words}, not `{typed}`", name = param.name),
        });
    }

    let (number, typed_unit) = split_number_and_unit(typed);
    let fits = |value: u64, unit: u64| value.is_multiple_of(unit).then_some(value / unit);
    let value = match param.unit {
        "ms" => span(typed, "ms").ok().and_then(|span| fits(span.us(), 1_000)),
        "s" => span(typed, "s").ok().and_then(|span| fits(span.us(), 1_000_000)),
        "%" => share(typed, "%").ok().and_then(|share| fits(share.0.into(), 10_000)),
        unit => whole(if typed_unit.eq_ignore_ascii_case(unit) { number } else { typed }).ok(),
    };

    let (least, greatest) = param.range;
    value.ok_or_else(|| {
        let unit = if param.unit.is_empty() {
            String::new()
        } else {
            format!(" {}", translate(param.unit))
        };
        tr!(
            "`{name}` must be a whole number from {least} to {greatest}{unit}, not `{typed}`",
            name = param.name
        )
    })
}

/// Removes invisible characters and surrounding spaces and quotes, and normalizes the minus and micro signs.
pub(super) fn clean_value(text: &str) -> String {
    let quotes = |c: char| c.is_whitespace() || super::normalize::is_quote(c);
    clean_line(text)
        .text
        .trim_matches(quotes)
        .chars()
        .map(super::normalize::canonical_char)
        .collect()
}

/// Returns the canonical spelling of a unit.
pub(super) fn canonical_unit(unit: &str) -> Option<&'static str> {
    let unit = unit.to_lowercase();
    UNITS.iter().find(|(_, names)| names.contains(&unit.as_str())).map(|(written, _)| *written)
}

/// Splits a text into its number and its unit, both trimmed.
fn split_number_and_unit(text: &str) -> (&str, &str) {
    let digits = |c: char| c.is_ascii_digit() || c == '.' || c == ',' || is_thousands_separator(c);
    let unit = text.trim_start_matches(digits);
    (text[..text.len() - unit.len()].trim(), unit.trim())
}

/// Returns whether `c` is a thousands separator: a space or an apostrophe.
fn is_thousands_separator(c: char) -> bool {
    c == '\'' || c.is_whitespace()
}

/// Removes the thousands separators from a number. Returns `None` if a separator is misplaced.
fn strip_separators(typed: &str) -> Option<String> {
    let digits = |part: &str| part.bytes().take_while(u8::is_ascii_digit).count();
    let mut groups = typed.split(is_thousands_separator);
    let first = groups.next().unwrap_or_default();
    let is_valid = groups.all(|group| digits(group) == 3) && (digits(first) < 4 || first == typed);
    is_valid.then(|| typed.chars().filter(|c| !is_thousands_separator(*c)).collect())
}

/// Normalizes a number to use a decimal point and no thousands separators.
fn normalize_decimal(typed: &str, unit: &str) -> Result<String, String> {
    let error_message = || tr!("`{typed}` is not a number; write it like 1.25");
    let plain = strip_separators(typed).ok_or_else(error_message)?;
    let commas = plain.matches(',').count();

    match (plain.rfind(','), plain.rfind('.')) {
        (None, _) => Ok(plain),
        // A single comma is a decimal separator. `1,250` is accepted in seconds, because the page shows seconds with
        // three decimals. In ms or µs, a comma before exactly three digits could also separate thousands, so such a
        // number is rejected.
        (Some(comma), None) if commas == 1 => {
            if plain.len() - comma == 4 && matches!(unit, "ms" | "us") {
                let whole = plain.replace(',', "");
                return Err(format!("`{typed}{unit}` is ambiguous; did you mean {whole}{unit}?"));
            }
            Ok(plain.replace(',', "."))
        }
        (Some(comma), Some(point)) if commas == 1 && comma > point => {
            Ok(plain.replace('.', "").replace(',', "."))
        }
        (Some(comma), Some(point)) if comma < point => Ok(plain.replace(',', "")),
        (Some(_), _) => Err(error_message()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn duration_parses_with_an_explicit_or_default_unit() {
        for text in [
            "50ms",
            "50 ms",
            "50 MS",
            "0.05s",
            "0,05 s",
            "50\u{a0}ms",
            "50.000 ms",
            "50 milliseconds",
            "50000us",
            "50 000 µs",
            "50000\u{3bc}s",
            "５０ms",
            " “50 ms” ",
        ] {
            assert_eq!(span(text, ""), Ok(Span::from_ms(50)), "{text}");
            assert_eq!(span(text, "s"), Ok(Span::from_ms(50)), "{text}");
        }

        assert_eq!(span("50", "ms"), Ok(Span::from_ms(50)));
        assert_eq!(span("1,25", "s"), Ok(Span::from_ms(1_250)));
        assert_eq!(time("1,250 s", ""), Ok(Time(1_250_000)));
        assert_eq!(time("1.250,5 ms", ""), Ok(Time(1_250_500)));
        assert_eq!(time("1,250.5 ms", ""), Ok(Time(1_250_500)));
    }

    #[test]
    fn an_ambiguous_or_invalid_duration_is_rejected_with_a_suggestion() {
        for (text, says) in [
            ("50", "150ms"),
            ("", "150ms"),
            ("soon", "150ms"),
            ("1m", "60s"),
            ("1,250ms", "did you mean 1250ms"),
            ("0.5us", "finer"),
            ("-5ms", "150ms"),
            ("1,2,3s", "like 1.25"),
            ("99999999999999999999 s", "150ms"),
        ] {
            let why = span(text, "").unwrap_err();
            assert!(why.contains(says), "{text}: {why}");
        }

        assert!(time("90000 s", "").unwrap_err().contains("one day"));
    }

    #[test]
    fn percentages_skews_and_integers_are_parsed_leniently() {
        for text in ["20%", "20 %", "20 percent", "20,0 %", "20.0\u{202f}%"] {
            assert_eq!(share(text, ""), Ok(Ppm::percent(20)), "{text}");
        }
        assert_eq!(share("0,5", "%"), Ok(Ppm(5_000)));
        assert!(share("20", "").unwrap_err().contains("did you mean 20%"));
        assert!(share("200 %", "").unwrap_err().contains("100%"));
        assert_eq!((skew("\u{2212}500 ppm", ""), skew("5%", "")), (Ok(-500), Ok(50_000)));
        assert!(skew("500", "").is_err() && skew("--5ppm", "").is_err());
        assert_eq!(
            (whole("10 000"), whole(" 7 "), whole("10'000")),
            (Ok(10_000), Ok(7), Ok(10_000))
        );
        assert!(
            whole("99999999999999999999").unwrap_err().contains("at most 18446744073709551615")
        );
        assert!(whole("-1").is_err() && whole("").is_err());
    }

    #[test]
    fn node_id_parses_from_a_display_name() {
        for text in ["n3", "N3", "node 3", "Node 3", "node3", "‘n3’", "ｎ３"] {
            assert_eq!(node(text), Ok(NodeId::server(3)), "{text}");
        }
        assert_eq!(node("Client 1"), Ok(NodeId::client(1)));
        assert_eq!(node("node g1"), Ok(NodeId::new('g', 1)));
        for text in ["3", "n03", "node 03"] {
            assert!(node(text).unwrap_err().contains("did you mean n3"), "{text}");
        }
        assert!(node("everybody").unwrap_err().contains("like n3"));
    }
}
