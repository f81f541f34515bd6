//! End-to-end tests of the command line.

pub mod authoring;
mod compare;
mod markdown;
mod stories;

use std::io::Write;
use std::process::{Command, Output, Stdio};

use serde_json::Value;

/// Runs `faultline` with these arguments and this standard input.
pub fn run_faultline(args: &[&str], input: &str) -> Output {
    let mut child = Command::new(env!("CARGO_BIN_EXE_faultline"))
        .args(args)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");

    let mut stdin = child.stdin.take().expect("it has an input");
    // Some commands exit without reading their input.
    let _ = stdin.write_all(input.as_bytes());
    drop(stdin);
    child.wait_with_output().expect("the program ends")
}

pub fn stdout_of(output: &Output) -> String {
    String::from_utf8(output.stdout.clone()).expect("it writes UTF-8")
}

fn stderr_of(output: &Output) -> String {
    String::from_utf8(output.stderr.clone()).expect("it writes UTF-8")
}

pub fn exit_code(output: &Output) -> i32 {
    output.status.code().expect("it is not killed")
}

fn json_lines(output: &Output) -> Vec<Value> {
    stdout_of(output)
        .lines()
        .map(|line| serde_json::from_str(line).expect("a line is JSON"))
        .collect()
}

const RAFT_SCRIPT: &str = "lab raft seed=42\n1s crash leader\n+1s expect leader\n+100ms stop\n";

#[test]
fn licences_are_printed_under_both_spellings() {
    for command in ["licences", "licenses"] {
        let output = run_faultline(&[command], "");
        assert_eq!(exit_code(&output), 0, "{}", stderr_of(&output));
        assert!(output.stdout == include_bytes!("../../../src/cli/licences.txt"), "{command}");
    }
}

/// Windows gives the main thread 1 MiB, and the Python interpreter is recursive.
#[cfg(unix)]
#[test]
fn a_long_python_expression_runs_with_a_small_main_stack() {
    let sum = ["1"; 150].join(" + ");
    let script = format!("lab workbench nodes=1\n| def start():\n|     total = {sum}\n1s stop\n");
    let command = r#"ulimit -s 1024 && printf %s "$1" | "$0" run -"#;

    let mut shell = Command::new("sh");
    let output =
        shell.args(["-c", command, env!("CARGO_BIN_EXE_faultline"), &script]).output().unwrap();
    assert!(output.status.success(), "{}", stderr_of(&output));
}

#[test]
fn the_json_result_has_a_damage_field_without_damage() {
    let output = run_faultline(&["run", "-", "--json"], "lab request seed=1\n1s stop\n");
    let end = json_lines(&output).pop().unwrap();
    assert_eq!(end["end"]["scene"].get("damage"), Some(&Value::Null));
}

#[test]
fn the_json_result_has_the_headline() {
    let output =
        run_faultline(&["run", "-", "--json"], "lab request seed=1\n1s crash s1\n6s stop\n");
    let headline = json_lines(&output).pop().unwrap()["end"]["headline"].take();
    assert_eq!(headline["id"], "in_doubt_after_crash");
    assert_eq!(headline["added"], serde_json::json!(["none_served"]));
    assert!(headline["text"].as_str().unwrap().contains("The payment service"), "{headline}");
}

#[test]
fn a_picture_shows_the_requested_time_however_many_steps_it_takes() {
    let script = "lab shed seed=1 rate=1000\n59s crash s1\n60s stop\n";
    let file = std::env::temp_dir().join(format!("faultline-late-{}.svg", std::process::id()));
    let output = run_faultline(&["slides", "-", file.to_str().unwrap(), "--at", "59.5s"], script);
    assert_eq!(exit_code(&output), 0, "{}", stderr_of(&output));
    let svg = std::fs::read_to_string(&file).unwrap();
    std::fs::remove_file(file).unwrap();
    assert!(svg.contains("59.500 s"));
}

#[test]
fn a_run_prints_each_step_as_a_sentence() {
    let output = run_faultline(&["run", "-"], RAFT_SCRIPT);
    assert_eq!(exit_code(&output), 0, "{}", stderr_of(&output));
    let text = stdout_of(&output);
    assert!(text.contains("@0     n1 starts"), "{text}");
    assert!(text.contains(" crashes. Error: no leader"), "{text}");
    assert!(text.contains("The run ends at"), "{text}");
    let changes = stdout_of(&run_faultline(&["run", "-", "--changes"], RAFT_SCRIPT));
    assert!(changes.lines().count() < text.lines().count() / 2, "{changes}");
    assert!(changes.contains(" crashes. Error: no leader"), "{changes}");
}

#[test]
fn json_output_has_a_line_per_step_and_a_final_summary() {
    let output = run_faultline(&["run", "-", "--json"], RAFT_SCRIPT);
    assert_eq!(exit_code(&output), 0, "{}", stderr_of(&output));
    let lines = json_lines(&output);
    let (end, steps) = lines.split_last().expect("there are lines");

    let fields = ["time_us", "node", "cause", "fired", "sent", "changes", "faults", "violation"];
    for (index, step) in steps.iter().enumerate() {
        assert_eq!(step["index"], index);
        for field in fields {
            assert!(step.get(field).is_some(), "step {index} has no {field}");
        }
    }

    let end = &end["end"];
    assert_eq!(end["steps"], steps.len());
    assert_eq!(end["digest"].as_str().map(str::len), Some(16));
    assert!(end["time_us"].is_u64() && end["scene"]["nodes"].is_array());
    assert_eq!(end["violations"], Value::Array(Vec::new()));
    assert!(end["goals"].as_object().is_some_and(|goals| goals.values().all(Value::is_boolean)));
}

#[test]
fn the_same_script_gives_the_same_output() {
    let first = run_faultline(&["run", "-", "--json"], RAFT_SCRIPT);
    let again = run_faultline(&["run", "-", "--json"], RAFT_SCRIPT);
    assert!(first.stdout == again.stdout && !first.stdout.is_empty());
    let other = run_faultline(&["run", "-", "--json", "--seed", "43"], RAFT_SCRIPT);
    assert!(first.stdout != other.stdout);
}

#[test]
fn failed_expectation_exits_with_code_1_and_reports_the_line_number() {
    let output = run_faultline(&["run", "-"], "lab raft\n1s expect not leader\n");
    assert_eq!(exit_code(&output), 1);
    assert!(
        stdout_of(&output).contains("Line 2, at 1.000 s: expected `not leader`"),
        "{}",
        stdout_of(&output)
    );

    let output = run_faultline(&["run", "-"], "lab raft\n1s stop\ndigest 0123456789abcdef\n");
    assert_eq!(exit_code(&output), 1);
    assert!(stdout_of(&output).contains("not the recorded one"), "{}", stdout_of(&output));
}

#[test]
fn invalid_script_exits_with_code_2_and_reports_the_error_position() {
    let output = run_faultline(&["run", "-"], "lab raft\n1s explode n1\n");
    assert_eq!(exit_code(&output), 2);
    assert!(
        stderr_of(&output).starts_with("standard input:2:4: `explode` is not an action"),
        "{output:?}"
    );
    assert!(stdout_of(&output).is_empty());

    let output = run_faultline(&["run", "-"], "lab raft election_ms_min=400\n");
    assert_eq!((exit_code(&output), stderr_of(&output).contains("Shortest election")), (2, true));
    let output = run_faultline(&["run", "-"], "lab raft\n1s restart n1\n");
    assert_eq!((exit_code(&output), stdout_of(&output).contains("n1 is not down")), (2, true));

    let output = run_faultline(&["run", "no-such-file"], "");
    assert_eq!((exit_code(&output), stderr_of(&output).contains("no-such-file")), (2, true));
    let output = run_faultline(&["run", "-", "--variant", "none"], RAFT_SCRIPT);
    assert_eq!((exit_code(&output), stderr_of(&output).contains("corrected")), (2, true));
}

#[test]
fn check_command_reports_semantic_errors_in_a_script() {
    let output = run_faultline(&["check", "-"], RAFT_SCRIPT);
    assert_eq!((exit_code(&output), stdout_of(&output).as_str()), (0, "standard input is valid\n"));
    let wrong =
        "lab raft nodes=3\n1s crash n4\nwhen leader n9: stop\n2s command c1 put x\n3s cut n1 n2\n";
    let output = run_faultline(&["check", "-"], wrong);
    assert_eq!(exit_code(&output), 2);

    let errors = stderr_of(&output);
    let place = |line: &str| line.split(':').skip(1).take(2).collect::<Vec<_>>().join(":");
    let places: Vec<String> = errors.lines().map(place).collect();
    assert_eq!(places, ["2:10", "3:6", "4:15"], "{errors}");
}

#[test]
fn check_validates_rule_files() {
    let output = run_faultline(&["check", "src/labs/raft/protocol/rules.txt"], "");
    assert_eq!(exit_code(&output), 0, "{}", stderr_of(&output));
    let output = run_faultline(&["check", "-"], "[a_rule]\nwhy: So.\n");
    assert_eq!((exit_code(&output), stderr_of(&output).contains("[a_rule] lacks")), (2, true));
}

#[test]
fn labs_command_lists_every_lab_with_metadata() {
    let output = run_faultline(&["labs", "--json"], "");
    let catalogue: Value = serde_json::from_str(&stdout_of(&output)).expect("it is JSON");
    let labs = catalogue["labs"].as_array().expect("there is a list");
    assert_eq!(labs.len(), faultline::labs::ALL.len());
    for lab in labs {
        for field in
            ["params", "variants", "rules", "goals", "invariants", "selectors", "scenarios"]
        {
            assert!(lab[field].is_array(), "{} has no {field}", lab["id"]);
        }
        for param in lab["params"].as_array().expect("`params` is a list") {
            assert!(param["min"].as_u64() <= param["max"].as_u64() && param["default"].is_u64());
        }
    }
    assert!(catalogue["inputs"].as_array().is_some_and(|inputs| inputs.len() > 20));

    let all = stdout_of(&run_faultline(&["labs"], ""));
    let raft = stdout_of(&run_faultline(&["labs", "raft"], ""));
    assert!(all.contains("crash NODE") && raft.contains("heartbeat_ms"), "{all}\n{raft}");
    assert_eq!(exit_code(&run_faultline(&["labs", "none"], "")), 2);
}

#[test]
fn help_documents_the_script_syntax_and_exit_codes() {
    let help = stdout_of(&run_faultline(&["run", "--help"], ""));
    assert!(help.contains("when leader n3") && help.contains("Exit status"), "{help}");
}

#[test]
fn run_command_exports_csv_and_shiviz_formats() {
    let table = stdout_of(&run_faultline(&["run", "-", "--export", "csv"], RAFT_SCRIPT));
    assert!(table.starts_with("step,time_us,node,cause,rules,event\r\n"), "{table}");
    let log = stdout_of(&run_faultline(&["run", "-", "--export", "shiviz"], RAFT_SCRIPT));
    assert!(log.lines().nth(3).is_some_and(|line| line.starts_with("n1 {\"n1\":1}")), "{log}");
    assert_eq!(exit_code(&run_faultline(&["run", "-", "--export", "pdf"], RAFT_SCRIPT)), 2);
}

#[test]
fn run_command_exports_traces_only_from_a_lab_that_has_them() {
    let export = |script| run_faultline(&["run", "-", "--export", "otlp"], script);
    let lines = json_lines(&export("lab system\n1s stop\n"));
    assert!(matches!(&lines[..], [only] if only["resourceSpans"][0].is_object()));
    let refused = export(RAFT_SCRIPT);
    assert!(stderr_of(&refused).contains("`raft` has no traces"), "{}", stderr_of(&refused));
    assert_eq!((exit_code(&refused), stdout_of(&refused).as_str()), (2, ""));
}

// ---- slides ----

#[test]
fn slides_command_exports_a_zip_of_slides_or_a_single_svg() {
    let folder = env!("CARGO_TARGET_TMPDIR");
    let zip = format!("{folder}/slides.zip");
    let svg = format!("{folder}/moment.svg");
    let output = run_faultline(&["slides", "-", &zip], RAFT_SCRIPT);
    assert_eq!(exit_code(&output), 0, "{}", stderr_of(&output));
    assert!(
        stdout_of(&output).contains("slides.zip: ") && stdout_of(&output).contains(" pictures")
    );
    let file = std::fs::File::open(&zip).expect("it was written");
    let archive = zip::ZipArchive::new(file).expect("it is a zip");
    let names: Vec<_> = archive.file_names().map(Result::unwrap).collect();
    assert!(
        names.contains(&"raft-01.svg".into()) && names.contains(&"captions.txt".into()),
        "{names:?}"
    );

    let output = run_faultline(&["slides", "-", &svg, "--at", "1s"], RAFT_SCRIPT);
    assert_eq!(exit_code(&output), 0, "{}", stderr_of(&output));
    let picture = std::fs::read_to_string(&svg).expect("it was written");
    assert!(picture.starts_with("<svg") && picture.contains(" has crashed."), "{picture}");
}

#[test]
fn slides_command_rejects_an_output_path_with_the_wrong_extension() {
    let script = format!("{}/story.txt", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&script, RAFT_SCRIPT).expect("it can be written");
    let output = run_faultline(&["slides", &script, &script], "");
    assert_eq!(exit_code(&output), 2);
    assert!(stderr_of(&output).contains("must be a .zip"), "{}", stderr_of(&output));
    assert_eq!(std::fs::read_to_string(&script).expect("it is there"), RAFT_SCRIPT);
    let output = run_faultline(&["slides", &script, "all.svg"], "");
    assert!(stderr_of(&output).contains("--at"), "{}", stderr_of(&output));
}

// ---- many seeds ----

const LEADER_CRASH_SCRIPT: &str =
    "lab raft seed=1 clients=0\nwhen agreed: crash leader\nwhen leader: stop\n";

#[test]
fn a_multi_seed_run_prints_the_distribution_of_a_measure() {
    let args = ["run", "-", "--seeds", "40", "--measure", "last act to leader"];
    let output = run_faultline(&args, LEADER_CRASH_SCRIPT);
    assert_eq!(exit_code(&output), 0, "{}", stderr_of(&output));
    let text = stdout_of(&output);
    assert!(text.contains("last act to leader, 40 runs of lab raft clients=0"), "{text}");
    assert!(text.contains("median ") && text.contains("100 % █"), "{text}");
    let all = stdout_of(&run_faultline(&args[..4], LEADER_CRASH_SCRIPT));
    assert!(all.contains("elections") && all.contains("introduced to detected"), "{all}");
    assert!(!all.contains("last act to follower"), "an immediate change is not reported: {all}");
}

#[test]
fn batch_json_has_a_line_per_run_followed_by_distributions() {
    let args = ["run", "-", "--json", "--seeds", "5", "--measure", "last act to leader"];
    let more = ["--measure", "elections", "--versus", "election_ms_max=155", "--set", "nodes=3"];
    let output = run_faultline(&[&args[..], &more].concat(), LEADER_CRASH_SCRIPT);
    assert_eq!(exit_code(&output), 0, "{}", stderr_of(&output));

    let lines = json_lines(&output);
    let (end, runs) = lines.split_last().expect("there are lines");
    assert_eq!(runs.len(), 10);
    assert_eq!((&runs[3]["run"]["seed"], &runs[3]["run"]["setup"]), (&2.into(), &1.into()));
    assert!(runs[3]["run"]["values"][0].as_u64().is_some_and(|time_us| time_us > 100_000));
    assert_eq!(end["end"]["measures"][1]["name"], "elections");

    let setup = end["end"]["setups"][1].as_str().unwrap_or_default();
    assert!(setup.contains("nodes=3") && setup.contains("election_ms_max=155"), "{setup}");
    let spread = &end["end"]["spreads"][0][1];
    assert_eq!((&spread["runs"], &spread["never"]), (&5.into(), &0.into()));
}

#[test]
fn a_sweep_prints_one_measure_against_another() {
    let script = "lab detectors seed=1 loss_percent=10\n6s crash n1\n+7s restart n1\n14s stop\n";
    let args = ["run", "-", "--seeds", "3", "--measure", "false alarms"];
    let args = [&args[..], &["--against", "mean detection"]].concat();
    let output = run_faultline(&[&args[..], &["--across", "setting=2,6"]].concat(), script);
    assert_eq!(exit_code(&output), 0, "{}", stderr_of(&output));

    let text = stdout_of(&output);
    let title = "false alarms against mean detection, medians over setting";
    assert!(text.contains(title) && text.matches(" at ").count() == 2, "{text}");
    assert_eq!(exit_code(&run_faultline(&args, script)), 2, "there is no parameter");

    let itself = ["--against", "false alarms", "--across", "setting=2,6"];
    let output = run_faultline(&[&args[..6], &itself].concat(), script);
    assert!(
        exit_code(&output) == 2 && stderr_of(&output).contains("against itself"),
        "{}",
        stderr_of(&output)
    );
}

#[test]
fn an_invalid_measure_or_setup_is_reported_before_running() {
    for (more, expected) in [
        (["--measure", "speed"], "`speed` is not a measure"),
        (["--versus", "nodes=99"], "`nodes` ranges from 3 to 25"),
        (["--set", "colour=red"], "no `colour`"),
        (["--set", "nodes"], "name=value"),
    ] {
        let output = run_faultline(
            &[&["run", "-", "--seeds", "3"][..], &more].concat(),
            LEADER_CRASH_SCRIPT,
        );
        assert_eq!((exit_code(&output), stdout_of(&output).as_str()), (2, ""));
        assert!(stderr_of(&output).contains(expected), "{}", stderr_of(&output));
    }
}

#[test]
fn compare_reports_where_runs_diverge() {
    let args = ["compare", "raft", "--scenario", "leader-crash", "--with", "variant=as-printed"];
    let output = run_faultline(&args, "");
    assert_eq!(exit_code(&output), 0, "{}", stderr_of(&output));

    let text = stdout_of(&output);
    assert!(text.contains("First difference: step "), "{text}");
    assert!(text.contains("as-printed: broken at 0."), "{text}");

    let output =
        run_faultline(&["compare", "raft", "--script", "-", "--with", "seed=7"], RAFT_SCRIPT);
    assert!(stdout_of(&output).contains("seed 7: lab raft seed=7"), "{}", stdout_of(&output));
    let output = run_faultline(&["compare", "nothing"], "");
    assert_eq!((exit_code(&output), stderr_of(&output).contains("bully-raft")), (2, true));
}

#[test]
fn compare_command_prints_a_results_table_for_a_lab_pair() {
    let text = stdout_of(&run_faultline(&["compare", "bully-raft", "--table"], ""));
    assert!(text.contains("two leaders in 10 of 10"), "{text}");
    assert!(text.contains("“Critical consensus”"), "{text}");
    let output = run_faultline(&["compare", "raft", "--table"], "");
    assert_eq!((exit_code(&output), stderr_of(&output).contains("has no table")), (2, true));
}

// ---- errors and warnings ----

#[test]
fn an_unknown_comparison_argument_gets_a_suggestion() {
    for (args, expected) in [
        (["--scenario", "Leader-crash"], "did you mean `leader-crash`?"),
        (["--scenario", "no-such-thing"], "it has "),
        (["--with", "variant=as_printed"], "did you mean `as-printed`?"),
        (["--witness", "as-printed:99"], "no witness"),
    ] {
        let output = run_faultline(&[&["compare", "raft"][..], &args].concat(), "");
        assert_eq!((exit_code(&output), stdout_of(&output).as_str()), (2, ""), "{args:?}");
        assert!(stderr_of(&output).contains(expected), "{args:?}: {}", stderr_of(&output));
    }

    let output = run_faultline(&["compare", "Raft", "--with", "seed=7"], "");
    assert_eq!(exit_code(&output), 0, "{}", stderr_of(&output));
}

#[test]
fn an_export_reports_script_problems_on_standard_error() {
    let script = "lab raft\n1s restart n1\n2s expect not leader\n3s stop\n";
    let output = run_faultline(&["run", "-", "--export", "csv"], script);
    let stderr = stderr_of(&output);
    assert!(
        stderr.contains("Line 2, at 1.000 s: `restart n1` was refused: n1 is not down."),
        "{stderr}"
    );
    assert!(stderr.contains("Line 3, at 2.000 s: expected `not leader`"), "{stderr}");
    assert!(!stdout_of(&output).contains("n1 is not down"), "{}", stdout_of(&output));
    assert_eq!(exit_code(&output), 1);
}

#[test]
fn result_rows_show_a_setup_number_only_with_multiple_setups() {
    let args = ["run", "-", "--seeds", "3", "--versus", "heartbeat_ms=20"];
    let text = stdout_of(&run_faultline(&args, LEADER_CRASH_SCRIPT));
    assert!(text.contains("setup 2: heartbeat_ms=20"), "{text}");
    let rows: Vec<&str> = text.lines().filter(|line| line.starts_with("elections")).collect();
    let number = |row: &str| row.split_whitespace().nth(1).map(str::to_string);
    assert_eq!([number(rows[0]), number(rows[1])], [Some("1".into()), Some("2".into())], "{text}");
    let alone = stdout_of(&run_faultline(&args[..4], LEADER_CRASH_SCRIPT));
    assert!(!alone.contains("setup"), "{alone}");
}

#[test]
fn unreachable_lines_are_reported_before_the_run() {
    let script = "lab raft\n1250ms crash n1\n500ms restart n1\n3s stop\n3s expect two-believe\n";
    let output = run_faultline(&["run", "-"], script);
    let stderr = stderr_of(&output);
    assert!(stderr.contains("3:1: warning: 500ms is before the line above"), "{stderr}");
    assert!(stderr.contains("5:1: warning: the run ends at the `stop` in line 4"), "{stderr}");
    assert_eq!(exit_code(&output), 0, "it is played as ever: {}", stdout_of(&output));
    assert_eq!(exit_code(&run_faultline(&["check", "-"], script)), 2);

    // Whether n6 exists depends on the setup.
    let script = "lab raft\nevery leader: crash n6\n1s stop\n";
    let output = run_faultline(&["run", "-"], script);
    assert_eq!((exit_code(&output), stdout_of(&output).as_str()), (2, ""));
    assert_eq!(exit_code(&run_faultline(&["run", "-", "--set", "nodes=7"], script)), 0);
}

#[test]
fn a_lesson_is_exported_as_a_worksheet_and_an_answer_key() {
    let known = run_faultline(&["worksheet", "no-answer", "--site", "https://example.org/"], "");
    assert_eq!(exit_code(&known), 0, "{}", stderr_of(&known));
    let sheet = stdout_of(&known);
    assert!(sheet.starts_with("<!doctype html>") && sheet.contains("QR code"), "{sheet}");

    let own = "lesson Mine\nlab raft seed=1 load=0\nstep One\nwhen agreed: ask Who leads?\n\
        if agreed: Somebody\nif not agreed: Nobody\n+1s answer {leader} does.\n";
    let key = stdout_of(&run_faultline(&["worksheet", "-", "--key"], own));
    assert!(key.contains("✔ Somebody"), "{key}");

    let broken = run_faultline(&["worksheet", "-"], &own.replace("if agreed", "if agred"));
    assert_eq!((exit_code(&broken), stdout_of(&broken)), (2, String::new()));
    assert!(stderr_of(&broken).starts_with("standard input:5:"), "{}", stderr_of(&broken));

    let missing = run_faultline(&["worksheet", "no-such-lesson"], "");
    assert_eq!(exit_code(&missing), 2);
    assert!(
        stderr_of(&missing).contains("such as `leader-in-the-minority`"),
        "{}",
        stderr_of(&missing)
    );
}

#[test]
fn the_break_command_prints_a_script_that_reproduces_the_failure() {
    let output = run_faultline(&["break", "Raft", "--variant", "two-votes"], "");
    assert_eq!(exit_code(&output), 1, "{}", stderr_of(&output));
    let script = stdout_of(&output);
    let why = script.lines().next().unwrap();
    assert!(why.starts_with("# ") && why.contains("were both elected in term"), "{script}");

    let played = run_faultline(&["run", "-", "--changes"], &script);
    assert_eq!(
        (exit_code(&played), stdout_of(&played).contains("Violated at")),
        (1, true),
        "{script}"
    );

    // `break` also accepts a script instead of a lab name, and uses the script's setup.
    let input = "lab raft variant=two-votes\n1s crash leader\n";
    let output = run_faultline(&["break", "-", "--json"], input);
    let answer = &json_lines(&output)[0];
    assert_eq!(answer["found"]["script"], script);
    assert!(answer["runs"].is_u64() && answer["events"].is_u64(), "{answer}");
}

#[test]
fn break_command_reports_when_nothing_fails_and_rejects_invalid_arguments() {
    let output = run_faultline(&["break", "raft", "--what", "invariants", "--seeds", "10"], "");
    assert_eq!((exit_code(&output), stderr_of(&output).as_str()), (0, ""));
    assert!(stdout_of(&output).starts_with("Nothing broke in 10 runs"), "{}", stdout_of(&output));

    for (args, expected) in [
        (&["break", "rafft"][..], "did you mean `raft`?"),
        (&["break", "raft", "--what", "agred"], "did you mean `agreed`?"),
        (&["break", "raft", "--what", "invariants", "--for", "5s"], "--for requires"),
        (&["break", "raft", "--for", "soon"], "`soon` is not a time"),
        (&["break", "raft", "--seeds", "0"], "from 1 to"),
        (&["break", "raft", "--variant", "none"], "corrected"),
    ] {
        let output = run_faultline(args, "");
        assert_eq!((exit_code(&output), stdout_of(&output).as_str()), (2, ""), "{args:?}");
        assert!(stderr_of(&output).contains(expected), "{args:?}: {}", stderr_of(&output));
    }
}

#[test]
fn serve_command_prints_build_instructions_if_no_site_is_embedded() {
    let output = run_faultline(&["serve"], "");
    assert_eq!(exit_code(&output), 2);
    assert!(stderr_of(&output).contains("cargo xtask serve"), "{}", stderr_of(&output));
}

#[test]
fn the_exit_status_of_a_design_search_tells_broken_and_unfinished_apart() {
    let overloaded = "users people rate=20\nservice web threads=1 work=1s\npeople -> web\n";
    // This search takes a minute to reach its limit.
    let endless = include_str!("../../../src/labs/system/tests/searches/unfinished-search.txt");
    for (design, status) in
        [(overloaded, 1), (endless, 3)].into_iter().take(faultline_testkit::effort(1, 2))
    {
        let output = run_faultline(&["break", "-"], design);
        assert_eq!(exit_code(&output), status, "{}", stdout_of(&output));
    }
}

#[test]
fn explore_prints_a_failing_script_or_the_bounds_that_it_has_cleared() {
    let broken = run_faultline(&["explore", "commit", "--variant", "forgets-early"], "");
    assert_eq!(exit_code(&broken), 1, "{}", stderr_of(&broken));
    let replay = json_lines(&run_faultline(&["run", "-", "--json"], &stdout_of(&broken)));
    assert_eq!(replay.last().unwrap()["end"]["violations"][0]["invariant"], "all-or-nothing");

    let safe = run_faultline(&["explore", "paxos", "--rounds", "2", "--json"], "");
    assert_eq!(exit_code(&safe), 0, "{}", stderr_of(&safe));
    let result = &json_lines(&safe)[0];
    assert_eq!(result["verdict"], "safe");
    assert_eq!(result["bounds"]["rounds"], 2);

    for invalid in [&["explore", "raft"][..], &["explore", "commit", "--transfers", "0"]] {
        assert_eq!(exit_code(&run_faultline(invalid, "")), 2, "{invalid:?}");
    }
}
