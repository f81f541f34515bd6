//! Every reading of every lab works in a script's `expect`, and every numeric one as a measure.

use faultline::labs::ALL;
use faultline_kit::condition::Facts;
use faultline_kit::{Lab, Run};
use faultline_play::analysis::batch::Batch;
use faultline_play::analysis::measure::Measure;
use faultline_play::script::{Script, check};
use faultline_play::{Limits, ProblemKind, run_script};
use faultline_sim::{Fact, Reading, ReadingKind, Unit};

/// Returns the text of a run in which the lab's last node has just crashed.
fn script_of(lab: &'static Lab) -> String {
    let setup = format!("lab {} seed=3\n", lab.id);
    let started = play(&format!("{setup}1ms stop"));
    let node = started.outline().nodes.last().expect("a lab has nodes").id;
    format!("{setup}1500ms crash {node}\n")
}

fn play(text: &str) -> Box<dyn Run> {
    run_script(&text.parse().unwrap(), Limits::default()).unwrap().run
}

/// Returns a reading as a script writes it, with an example of each argument, and its value.
fn sample(reading: &Reading, run: &dyn Run) -> (String, Option<Fact>) {
    let node = run.outline().nodes[0].id;
    let (words, arguments): (Vec<String>, Vec<Fact>) = (reading.parameters.iter())
        .map(|unit| match unit {
            Unit::Nodes => (node.to_string(), node.into()),
            Unit::Text => ("late".into(), "late".into()),
            _ => ("1".into(), 1_u64.into()),
        })
        .unzip();

    let name = reading.name.replace("not ", "not-").replace(" and ", "-and-");
    let term = if words.is_empty() { name } else { format!("{name}({})", words.join(", ")) };
    (term, Facts::of(run).value(reading, &arguments))
}

/// Returns a condition that the value satisfies, and one that it does not.
fn conditions(reading: &Reading, term: &str, value: Option<Fact>) -> [String; 2] {
    let compared = |value: String| [format!("{term} = {value}"), format!("{term} != {value}")];
    let is_bare = matches!(reading.kind, ReadingKind::Goal | ReadingKind::Selector);
    match value {
        Some(Fact::Flag(true)) => [term.into(), format!("not {term}")],
        Some(Fact::Flag(false)) => [format!("not {term}"), term.into()],
        Some(Fact::Nodes(nodes)) if nodes.is_empty() => [format!("not {term}"), term.into()],
        Some(Fact::Nodes(nodes)) if is_bare => {
            [format!("{term} {}", nodes[0]), format!("not {term}")]
        }
        Some(Fact::Nodes(nodes)) => {
            compared(nodes.iter().map(ToString::to_string).collect::<Vec<_>>().join(" "))
        }
        Some(Fact::Number(number)) if number >= 0 => compared(number.to_string()),
        Some(Fact::Number(_)) => [format!("{term} < 0"), format!("{term} >= 0")],
        Some(Fact::Span(span)) if span.us() < u64::MAX => compared(span.to_script()),
        Some(Fact::Span(_)) => [format!("{term} > 1000s"), format!("{term} < 1000s")],
        Some(Fact::Text(_)) => [format!("{term} != Nonsense"), format!("{term} = Nonsense")],
        None if reading.is_numeric() => [format!("not {term} >= 0"), format!("{term} >= 0")],
        None if reading.unit == Unit::Text => [format!("not {term} != x"), format!("{term} != x")],
        None => [format!("not {term}"), term.into()],
    }
}

/// Returns whether a reading is one of the lab's metrics that this run does not have.
fn is_left_out(reading: &Reading, run: &dyn Run) -> bool {
    reading.kind == ReadingKind::Metric
        && run.readings().contains(reading)
        && run.read(reading, &[]).is_none()
}

#[test]
fn every_reading_can_be_expected() {
    let mut wrong = Vec::new();
    for lab in ALL {
        let start = script_of(lab);
        let run = play(&format!("{start}2s stop"));
        let readings = lab.all_readings().filter(|it| !is_left_out(it, &*run));
        let pairs = readings.map(|reading| {
            let (term, value) = sample(reading, &*run);
            conditions(reading, &term, value)
        });

        // Each true condition is followed by a false one.
        let lines: Vec<String> = pairs.flatten().map(|it| format!("2s expect {it}\n")).collect();
        let text = format!("{start}{}2s stop", lines.concat());
        let errors = check(&text);
        wrong.extend(errors.iter().map(|it| format!("{}: {it}", lab.id)));
        let Ok(script) = text.parse::<Script>() else { continue };

        let problems = run_script(&script, Limits::default()).unwrap().problems;
        for (index, line) in lines.iter().enumerate() {
            let has_failed = problems
                .iter()
                .any(|it| it.kind == ProblemKind::Expectation && it.line == index + 3);
            wrong.extend((has_failed != (index % 2 == 1)).then(|| format!("{}: {line}", lab.id)));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn every_numeric_reading_can_be_measured() {
    for lab in ALL {
        let text = format!("{}2s stop", script_of(lab));
        let run = play(&text);
        let numeric = lab.all_readings().filter(|it| it.is_numeric() && !is_left_out(it, &*run));
        let (terms, values): (Vec<_>, Vec<_>) = numeric.map(|it| sample(it, &*run)).unzip();
        let read = |term: &String| {
            Measure::read(term, lab).unwrap_or_else(|why| panic!("{}: {why}", lab.id))
        };

        let mut batch = Batch::new(
            text.parse().unwrap(),
            Vec::new(),
            terms.iter().map(read).collect(),
            1,
            Limits::default(),
        )
        .unwrap();
        while batch.advance(100_000) {}
        let amounts: Vec<Option<u64>> = values.iter().map(|it| it.as_ref()?.amount()).collect();
        assert_eq!(batch.played()[0].values, amounts, "{}: {terms:?}", lab.id);
    }
}

/// Such metrics exist only with some settings, so each is tried in a scenario that has it.
#[test]
fn every_metric_of_a_lab_can_be_expected_and_measured_in_some_scenario() {
    for lab in ALL {
        let setups = lab.scenarios.iter().map(|it| it.script.parse::<Script>().unwrap().setup);
        let starts: Vec<String> = setups.map(|it| format!("{it}\n")).collect();
        let default = play(&format!("{}2s stop", script_of(lab)));

        for metric in lab.readings.iter().filter(|it| is_left_out(it, &*default)) {
            let has_it =
                |start: &&String| !is_left_out(metric, &*play(&format!("{start}1ms stop")));
            let start =
                starts.iter().find(has_it).unwrap_or_else(|| panic!("{}: {}", lab.id, metric.name));
            let script =
                format!("{start}1ms expect {} >= 0\n1ms stop", metric.name).parse().unwrap();
            assert_eq!(run_script(&script, Limits::default()).unwrap().problems, []);
            assert_eq!(Measure::read(metric.name, lab).unwrap().term.reading, metric);
        }
    }
}

#[test]
fn a_script_can_expect_what_a_comparison_shows() {
    let run = "lab request\n100ms crash s1\n5s expect ";
    let problem = |condition: &str| {
        let outcome =
            run_script(&format!("{run}{condition}\n5s stop").parse().unwrap(), Limits::default());
        outcome.unwrap().problems.pop().map(|it| it.message)
    };

    assert_eq!(problem("requests not served = 1"), None);
    assert_eq!(problem("downtime > 1s and down(s1)"), None);
    assert_eq!(
        problem("up-among(all) = s1").unwrap(),
        "expected `up-among(all) = s1`, but `up-among(all)` is c1"
    );
}
