//! Tests of the script parser.

use crate::testing;
use faultline_sim::rng::{Purpose, Rng};

/// A script with every form of line, in canonical syntax.
const SCRIPT_WITH_ALL_LINE_FORMS: &str = "\
lab ring seed=7 greet_ms=50 variant=double
1.250s crash n1
+200ms restart n1
@54 cut n2 n3
when first n3: wipe n3
when first: crash first
when not first: command n2 add 4
when not first n1: pause n1
every warm: resume n1
every not warm: expect not warm
when sent Hello n1 *: drop it
every sent Hi first n2: delay it 20ms
every sent Hi * *: duplicate it
0.000s slow n1 50ms
0.000001s slow-disk n1 0s
1.000s skew n1 +500ppm
1.000s heal n1 n2
1.000s heal all
1.000s partition n1 n2 | n3
1.000s partition first | n2 n3
1.000s link n1 n2 latency=5ms..15ms loss=20%
1.000s link n1 n2 loss=20%
1.000s hurry m17
1.000s corrupt m17
1.000s fire n1 greet
1.000s fault n1 forget
1.000s set greet_ms 50
1.000s expect first n2
1.000s expect first
1.000s expect failure
when not false-alarm: expect faults 2
every fault 2 latent: expect not damage
when unserved: expect requests wrong
1.000s expect requests late 0
1.000s say Two nodes, one of them: “first”.
when n1 answers 2: say It has two.
when not n2 answers: stop
8.000s stop
digest 0123456789abcdef
";

#[test]
fn all_script_syntax_round_trips_through_parse_and_format() {
    let script = testing::parse_ring_script(SCRIPT_WITH_ALL_LINE_FORMS).unwrap();
    assert_eq!(script.to_string(), SCRIPT_WITH_ALL_LINE_FORMS);
    assert_eq!(testing::parse_ring_script(&script.to_string()), Ok(script));
}

#[test]
fn parser_ignores_comments_and_extra_whitespace() {
    let text = "# A story.\n\n  lab  ring # three nodes\n 1s   partition n1|n2  n3 #so\n";
    let script = testing::parse_ring_script(text).unwrap();
    assert_eq!(
        script.to_string(),
        "lab ring seed=1 variant=corrected\n1.000s partition n1 | n2 n3\n"
    );
    assert_eq!(script.lines[0].number, 4);
}

#[test]
fn parse_error_reports_the_location_and_expected_syntax() {
    let lines = [
        ("crash n1", 1, "trigger"),
        ("1s", 4, "expected an action"),
        ("1s crash", 10, "expected a node"),
        ("1s crash n0", 10, "nodes are written like n3"),
        ("1s crash n0", 10, "first"),
        ("1s crash n1 n2", 13, "one node per action"),
        ("1s explode n1", 4, "`explode` is not an action"),
        ("1s slow n1 soon", 12, "50ms"),
        ("1s skew n1 500", 12, "+500ppm"),
        ("1s partition n1 n2", 20, "groups"),
        ("1s link n1 n2 loss=200%", 15, "100%"),
        ("1s drop it", 9, "sent"),
        ("1s command n1 fly", 15, "`add NUMBER`"),
        ("1s set nodes 4", 8, "at the start"),
        ("1s set greet_ms 0", 8, "from 1 to 10000"),
        ("@x crash n1", 1, "@54"),
        ("2d crash n1", 1, "1.25s"),
        ("90000s crash n1", 1, "one day"),
        ("when hot: crash n1", 6, "`warm`"),
        ("when n1: crash n1", 9, "n1 shows"),
        ("when warm crash n1", 20, "`:`"),
        ("when : crash n1", 6, "expected a condition"),
        ("when sent Hello n1: crash n1", 20, "a receiver"),
        ("when not sent Hello * *: crash n1", 10, "after `not`"),
        ("1s expect sent Hello * *", 11, "after `expect`"),
        ("1s expect faults", 18, "a number"),
        ("1s expect fault 0 error", 17, "from 1 upward"),
        ("1s expect fault 1 broken", 19, "detected"),
        ("1s expect requests bad", 20, "unanswered"),
        ("1s expect failur", 11, "did you mean `failure`"),
        ("digest 123", 8, "16 hexadecimal"),
    ];

    for (line, column, expected) in lines {
        let error = testing::parse_ring_script(&format!("lab ring\n{line}\n")).unwrap_err();
        assert_eq!((error.line, error.column), (2, column), "{line}: {error}");
        assert!(error.message.contains(expected), "{line}: {error}");
    }
}

#[test]
fn parse_error_in_the_lab_header_suggests_valid_values() {
    let texts = [
        ("", 1, "lab raft"),
        ("1s crash n1", 1, "lab raft"),
        ("lab", 5, "ring"),
        ("lab rong", 5, "ring"),
        ("lab ring seed", 10, "name=value"),
        ("lab ring seed=x", 10, "whole number"),
        ("lab ring seed=1 seed=2", 17, "twice"),
        ("lab ring nodes=99", 10, "from 2 to 9"),
        ("lab ring speed=1", 10, "did you mean `seed`"),
        ("lab ring colour=1", 10, "greet_ms"),
        ("lab ring variant=none", 10, "corrected, double"),
    ];

    for (text, column, expected) in texts {
        let error = testing::parse_ring_script(text).unwrap_err();
        assert_eq!((error.line, error.column), (1, column), "{text}: {error}");
        assert!(error.message.contains(expected), "{text}: {error}");
    }
}

#[test]
fn unambiguous_alternative_spellings_are_accepted() {
    let spellings = [
        ("lab: ring", "lab ring"),
        ("Lab:ring nodes:5 seed: 3 // five", "lab ring nodes=5 seed=3"),
        ("lab ring\n1s cut n1-n2", "lab ring\n1s cut n1 n2"),
        ("lab ring\n1s heal N1->N2", "lab ring\n1s heal n1 n2"),
        ("lab ring\n1s link n1–n2 loss=5%", "lab ring\n1s link n1 n2 loss=5%"),
        ("lab ring\n1s partition {n1 n2} {n3}", "lab ring\n1s partition n1 n2 | n3"),
        ("lab ring\n1s partition [n1, n2], [n3]", "lab ring\n1s partition n1 n2 | n3"),
        ("lab ring\n1s partition ( n1 ) | (n2 n3)", "lab ring\n1s partition n1 | n2 n3"),
        ("// why\nlab ring\n1s command n1 add 4 // now", "lab ring\n1s command n1 add 4"),
        ("lab ring\ncrash n3 at 1.250s", "lab ring\n1.250s crash n3"),
        ("lab ring\nslow n3 50 ms at 2 s", "lab ring\n2s slow n3 50ms"),
        ("lab ring\n1s expect no failure", "lab ring\n1s expect not failure"),
        ("lab ring\n1s expect 2 Faults", "lab ring\n1s expect faults 2"),
        ("lab ring\nwhen False alarm: stop", "lab ring\nwhen false-alarm: stop"),
    ];

    for (typed, suggestion) in spellings {
        let read = |text| testing::parse_ring_script(text).map(|script| script.to_string());
        assert_eq!(read(typed), Ok(read(suggestion).unwrap()), "{typed}");
    }

    let caption = testing::parse_ring_script("lab ring\n1s say this // stays").unwrap();
    assert_eq!(caption.lines[0].act, crate::script::Action::Say("this // stays".into()));
}

#[test]
fn every_suggested_correction_parses() {
    let pieces = [
        "crash", "slow", "disk", "stop", "add", "if", "when", "warm", "then", "n1", "n2", "at",
        "1s", "4", "x",
    ];

    let mut suggested = 0;
    for round in 0..3_000 {
        let mut rng = Rng::new(2, Purpose::Outside(0), round);
        let count = 1 + rng.below(5);
        let line: Vec<_> =
            (0..count).map(|_| pieces[rng.below(pieces.len() as u64) as usize]).collect();
        let Err(error) = testing::parse_ring_script(&format!("lab ring\n{}", line.join(" ")))
        else {
            continue;
        };
        let Some((_, suggestion)) = error.message.split_once("did you mean `") else {
            continue;
        };

        // Skip one-word suggestions, which replace only one word of the line.
        let Some(suggestion) =
            suggestion.strip_suffix("`?").filter(|suggestion| suggestion.contains(' '))
        else {
            continue;
        };

        let is_read =
            |start| testing::parse_ring_script(&format!("lab ring\n{start}{suggestion}")).is_ok();
        assert!(is_read("") || is_read("1s "), "{line:?}: {error}");
        suggested += 1;
    }

    assert!(suggested > 50, "only {suggested} suggestions");
}

#[test]
fn lines_after_a_digest_are_rejected() {
    let text = "lab ring\ndigest 0123456789abcdef\n1s stop\n";
    assert_eq!(testing::parse_ring_script(text).unwrap_err().line, 3);
}

#[test]
fn parser_never_panics_on_randomly_mutated_input() {
    let lines: Vec<&str> = SCRIPT_WITH_ALL_LINE_FORMS.lines().collect();
    let pieces: Vec<char> = " :#@+|=.,*mn190sxé%\u{1F4A5}\t".chars().collect();

    for round in 0..20_000 {
        let mut rng = Rng::new(1, Purpose::Outside(0), round);
        let mut line: Vec<char> = lines[rng.below(lines.len() as u64) as usize].chars().collect();
        for _ in 0..=rng.below(4) {
            let index = rng.below(line.len() as u64 + 1) as usize;
            let piece = pieces[rng.below(pieces.len() as u64) as usize];
            match rng.below(3) {
                0 => line.insert(index, piece),
                1 if index < line.len() => line[index] = piece,
                _ => line.truncate(index),
            }
        }

        let line: String = line.into_iter().collect();
        let text = format!("lab ring\n{line}\n");
        if let Ok(script) = testing::parse_ring_script(&text) {
            let again = testing::parse_ring_script(&script.to_string());
            assert_eq!(again.as_ref(), Ok(&script), "{text}");
        }
        let _ = testing::parse_ring_script(&line);
    }
}
