//! Scripts as people type, paste and save them. `typed/right.tsv` gives the expected result of `faultline run` for each
//! file:
//!
//! - `same`: the same run as `00-reference.txt`.
//! - `plays`: another run, without any message.
//! - `= WORDS`: a run whose script contains these words.
//! - anything else: phrases that the message must contain, separated by `&`.
//!
//! If the result is not what the writer intended, the last column explains why.

use std::collections::BTreeSet;
use std::fs;
use std::process::Command;

use faultline::labs::ALL;
use faultline_play::Script;
use faultline_play::script::LINES_MAX;
use faultline_sim::rng::{Purpose, Rng};
use serde_json::Value;

const FIXTURE_DIR: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/typed");

/// The result of playing a file.
#[derive(Debug, PartialEq)]
struct PlayResult {
    /// The digest of the run, if the script could be played.
    digest: Option<String>,
    /// The script of that run.
    script: String,
    /// All errors and warnings.
    diagnostics: String,
}

fn play_file(file: &str) -> PlayResult {
    let output = Command::new(env!("CARGO_BIN_EXE_faultline"))
        .args(["run", "--json", &format!("{FIXTURE_DIR}/{file}")])
        .output()
        .expect("the program starts");
    let out = String::from_utf8(output.stdout).expect("it writes UTF-8");
    let mut messages = String::from_utf8(output.stderr).expect("it writes UTF-8");
    let end: Option<Value> = out.lines().last().and_then(|line| serde_json::from_str(line).ok());

    let end = end.as_ref().map(|end| &end["end"]);
    for problem in end.and_then(|end| end["problems"].as_array()).into_iter().flatten() {
        messages.push_str(problem["message"].as_str().expect("a problem has a message"));
    }

    let text = |name: &str| Some(end?[name].as_str()?.to_string());
    PlayResult {
        digest: text("digest"),
        script: text("script").unwrap_or_default(),
        diagnostics: messages,
    }
}

#[test]
fn loosely_formatted_scripts_run_or_produce_a_helpful_error() {
    let table = fs::read_to_string(format!("{FIXTURE_DIR}/right.tsv")).expect("it is there");
    let reference = play_file("scripts/00-reference.txt");
    assert!(reference.digest.is_some() && reference.diagnostics.is_empty(), "{reference:?}");

    let mut seen = BTreeSet::new();
    let mut otherwise = 0;
    let mut wrong = Vec::new();
    for row in table.lines().skip(1) {
        let [file, right, reason] = row.split('\t').collect::<Vec<_>>()[..] else {
            panic!("a row has three cells: {row}")
        };

        seen.insert(file.to_string());
        otherwise += usize::from(!reason.is_empty());
        let played = play_file(file);
        let PlayResult { digest, script, diagnostics: messages } = &played;
        let is_right = match (right, right.strip_prefix("= ")) {
            ("same", _) => played == reference,
            ("plays", _) => digest.is_some() && messages.is_empty(),
            (_, Some(words)) => script.contains(words),
            (words, None) => words.split(" & ").all(|words| messages.contains(words)),
        };

        if !is_right {
            wrong.push(format!("{file}: not `{right}`, but {messages:?}"));
        }
    }

    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(otherwise * 10 <= seen.len(), "{otherwise} of {} give another result", seen.len());
    for folder in ["scripts", "silent"] {
        for entry in fs::read_dir(format!("{FIXTURE_DIR}/{folder}")).expect("it is there") {
            let name =
                entry.expect("it can be read").file_name().into_string().expect("it is text");
            assert!(seen.contains(&format!("{folder}/{name}")), "{name} is in no row");
        }
    }
}

/// Alters a line in one random way, as a program or a person might. The lab's own commands, faults and message kinds
/// keep their spelling.
fn mangle_line(line: &str, rng: &mut Rng) -> String {
    let words: Vec<&str> = line.split(' ').collect();
    let own = words
        .iter()
        .any(|word| ["command", "fault", "sent", "deliver", "drop", "duplicate"].contains(word));
    let (first, rest) = line.split_once(' ').unwrap_or((line, ""));
    let is_time = first.starts_with(|c: char| c.is_ascii_digit() || c == '+');

    // A line of an embedded program must stay verbatim, so only add text around the line, such as an email quote mark.
    let is_program = line.starts_with('|');
    match rng.below(20) {
        1 | 7.. if is_program => format!("> {line}"),
        0 => line.replace(' ', "\u{a0}"),
        1 => line.replace(' ', "\u{3000} "),
        2 => line.replace(' ', " \u{200b}"),
        3 => format!("\u{200e}{line}\u{feff}"),
        4 => format!("• {line}"),
        5 => format!("-\t{line}"),
        6 => format!("12) {line}"),
        7 => format!("“{line}”"),
        8 => format!("{line} # so"),
        9 => format!("> {line}"),
        10 => format!("`{line}`"),
        11 if !own => line.to_uppercase(),
        12 if !own => format!("{line}."),
        13 if !own => (1..10).fold(line.to_string(), |line, number| {
            line.replace(&format!(" n{number}"), &format!(" Node {number}"))
        }),
        14 if !own && !line.starts_with("lab") => line.replace("crash", "Kill"),
        15 if !own => line.replace('-', "–"),
        16 if is_time => format!("at {line}").replace("at +", "+ "),
        17 if is_time && !first.contains("us") => format!("{} {rest}", first.replace('.', ",")),
        18 if is_time => {
            let unit = first.trim_start_matches(|c: char| !c.is_alphabetic());
            format!("{} {unit} {rest}", &first[..first.len() - unit.len()])
        }
        19 => {
            line.chars().map(|c| if c.is_ascii_digit() { full_width_digit(c) } else { c }).collect()
        }
        _ => line.to_string(),
    }
}

/// Returns the full-width form of a digit, as typed on a Japanese keyboard.
fn full_width_digit(digit: char) -> char {
    char::from_u32(digit as u32 + 0xfee0).expect("it has a wide form")
}

#[test]
fn serialized_scripts_parse_after_common_formatting_changes() {
    let scripts = ALL.iter().flat_map(|lab| {
        let witnesses = lab.variants.iter().flat_map(|variant| variant.witnesses);
        let scenarios = lab.scenarios.iter().map(|scenario| scenario.script);
        scenarios.chain(witnesses.map(|witness| witness.script))
    });

    let forms = "lab raft seed=7 nodes=5 heartbeat_ms=60 variant=as-printed\n1.250s crash n3\n\
                 +200ms restart n3\n@54 cut n2 n3\nwhen leader n3: wipe n3\nwhen not leader: pause n1\n\
                 every agreed: resume n1\nwhen sent RequestVote n1 *: delay it 20ms\n\
                 2.000s slow n1 50ms\n2.000001s slow-disk n1 0s\n3.000s skew n1 -500ppm\n\
                 3.000s heal all\n3.000s partition n1 n2 | n3 n4 n5\n\
                 3.000s link n1 n2 latency=5ms..15ms loss=20%\n3.000s hurry m17\n\
                 3.000s fire n1 election\n3.000s command c1 put x 1\n3.000s set heartbeat_ms 50\n\
                 4.000s expect not leader\n8.000s stop\ndigest 0123456789abcdef\n";

    let ends = ["\n", "\r\n", "\r", "\u{b}", "\u{2028}", "\u{85}"];
    for (index, text) in scripts.chain([forms; 100]).enumerate() {
        let script: Script = text.parse().unwrap_or_else(|error| panic!("{error}\n{text}"));
        let mut rng = Rng::new(1, Purpose::Outside(21), index as u64);
        let mut typed = ["", "\u{feff}", "```text\n", "\n\n"][rng.below(4) as usize].to_string();
        for line in script.to_string().lines() {
            typed.push_str(&mangle_line(line, &mut rng));
            typed.push_str(ends[rng.below(ends.len() as u64) as usize]);
        }
        let read = typed.parse::<Script>();
        assert_eq!(read.as_ref(), Ok(&script), "{typed}");
    }
}

#[test]
fn a_description_finds_its_message_in_any_case() {
    let digest = |action: &str| {
        let script =
            format!("lab paxos network=manual\n+10ms fire p1 ask\n+10ms {action}\n+0ms stop");
        let outcome =
            faultline_play::run_script(&script.parse().unwrap(), Default::default()).unwrap();
        assert_eq!(outcome.problems, []);
        outcome.digest
    };
    assert_eq!(digest("DELIVER prepare from P1 to A2 ROUND 1."), digest("deliver PREPARE p1 a2"));
}

#[test]
fn an_oversized_script_is_rejected() {
    let text = format!("lab raft\n{}", "#\n".repeat(LINES_MAX));
    assert!(text.parse::<Script>().unwrap_err().message.contains("too long"));
}
