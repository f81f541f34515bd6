//! Tests that supported Python behaves as in CPython, and that everything else stops with an error message and a line
//! number.

use faultline_kit::Setup;
use faultline_sim::program::ProgramState;
use faultline_sim::{Span, Time};
use faultline_testkit::effort;
use proptest::prelude::*;

use super::parse_cases;
use crate::LAB;

/// Runs a program for `seconds` simulated seconds, or until the first node stops.
fn run_program(text: &str, nodes: u64, seconds: u64) -> ProgramState {
    let mut setup = Setup::new(&LAB, 1);
    setup.set_param("nodes", nodes).unwrap();
    setup.set_program(text).unwrap();
    let mut run = setup.start().unwrap();
    let end = Time::ZERO + Span::from_secs(seconds);
    while run.next_at().is_some_and(|at| at <= end) && run.violations().is_empty() && run.skip() {}
    run.program().unwrap()
}

fn first_error(state: &ProgramState) -> String {
    let error = state.nodes.iter().find_map(|node| node.error.as_ref());
    error.map_or("none".into(), ToString::to_string)
}

/// Runs a program on two nodes for one second, and returns the first error, or "none".
fn program_error(text: &str) -> String {
    first_error(&run_program(text, 2, 1))
}

fn program_output(text: &str) -> String {
    let state = run_program(text, 1, 5);
    state.output.iter().map(|line| format!("{}\n", line.text)).collect()
}

#[test]
fn common_idioms_produce_the_same_output_as_cpython() {
    for (title, case) in parse_cases(include_str!("idioms.txt")) {
        let (text, expected) = case.split_once("-- output\n").unwrap();
        assert_eq!(program_output(text).trim_end(), expected.trim_end(), "{title}");
    }
}

#[test]
fn runaway_programs_are_terminated_with_an_error_message() {
    let mut wrong = Vec::new();
    for (title, text) in parse_cases(include_str!("runaways.txt")).take(effort(8, usize::MAX)) {
        let (_, expected) = title.split_once(" => ").unwrap();
        let error = first_error(&run_program(text, 2, 600));
        if !error.contains(expected) {
            wrong.push(format!("{title}: {error}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn unsupported_python_is_refused_before_anything_runs() {
    let programs = [
        ("def count():\n    yield 1", "list"),
        ("import socket", "send"),
        ("class Log(list):\n    pass", "attribute"),
        ("def later():\n    import hashlib", "hash"),
    ];

    for (text, advice) in programs {
        let state = run_program(&format!("print('ran')\n{text}"), 1, 1);
        let error = first_error(&state);
        assert!(error.starts_with("line ") && error.contains(advice), "{text}: {error}");
        assert!(state.output.iter().all(|line| &*line.text != "ran"), "{text}");
    }
}

#[test]
fn python_errors_include_a_line_number() {
    let mistakes = [
        ("x = (1,\n\n", "line 1: SyntaxError: unexpected EOF while parsing"),
        ("def start():\n    print(leader)", "line 2: NameError: name 'leader' is not defined"),
        ("def start():\n    x = 1 / 0\n", "line 2: ZeroDivisionError: division by zero"),
        ("def start():\n    if me:\n\treturn", "line 3: "),
        ("def f(x):\n    return f(x)\nf(1)", "line 1: RecursionError: "),
        ("x = [0] * 10 ** 10", "line 1: MemoryError: "),
        ("x = 7 ** 10 ** 10", "line 1: MemoryError: "),
        ("x = sum(range(10 ** 12))", "line 1: "),
        ("while True:\n    time.sleep(0)", "line "),
        ("x = 'a'\nwhile True:\n    x += x", "line 3: MemoryError: "),
        ("x = [1]\nwhile True:\n    x = x + x", "line 3: MemoryError: "),
        ("x = [1]\nwhile True:\n    x.extend(x)", "line 3: MemoryError: "),
        ("x = 'a'\nwhile True:\n    x = f'{x}{x}'", "line 3: MemoryError: "),
        ("random.randint(0.15, 0.3)", "line 1: ValueError: non-integer arg 1"),
        ("try:\n    1 / 0\nexcept Exception as e:\n    [e][1]\n    x = 1", "line 4: IndexError"),
        ("import math\nmath.log(0)", "line 2: ValueError: "),
        ("from time import (\n  sleep,\n)\n1 / 0", "line 4: ZeroDivisionError"),
        ("time.sleep(1e300)", "none"),
        ("def f(n):\n    return n if n < 2 else f(n - 1) + f(n - 2)\nf(99)", "line "),
        ("x = [0 for a in range(9999) for b in range(9999) if a < 0]", "line 1: "),
        ("class A:\n    pass\nsend(2, 'x', A())", "line 3: TypeError: "),
        ("call(7, 'x')", "line 1: ValueError: there is no node 7"),
        ("send(me, 'x')", "none"),
        ("def start():\n    if me == 1:\n        call(2, 'x')", "none"),
    ];

    let results = mistakes.map(|(text, expected)| (text, expected, program_error(text)));
    let wrong: Vec<_> =
        results.iter().filter(|(_, expected, error)| !error.starts_with(expected)).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn programs_that_are_deep_once_lowered_stop_with_a_short_error() {
    let programs = [
        format!("with {}a:\n    pass", "a,".repeat(30_000)),
        format!("print({})", "**a,".repeat(18_000)),
        format!("class A:\n{} def f(): pass", " @a\n".repeat(18_000)),
        format!("x = (1 {})", "for a,b in c ".repeat(6_000)),
        format!("import {}", "a".repeat(90_000)),
    ];

    for text in programs {
        let error = program_error(&text);
        assert!(error.starts_with("line ") && error.len() < 700, "{}: {error}", &text[..20]);
    }
}

#[test]
fn a_node_can_send_to_itself_and_call_itself() {
    let text = "def receive(sender, kind, value):\n    print(sender, kind)\n    return 7\n\
        def start():\n    send(me, 'a')\n    send(me, 'b')\n    print('sent')\n    print(call(me, 'c'), time.monotonic())";
    assert_eq!(program_output(text), "sent\n1 a\n1 b\n1 c\n7 0.0\n");
}

/// Only the interpreter's own check of a large result stops this format: see `VALUE_BYTES_MAX`.
#[test]
fn the_interpreter_refuses_one_huge_value() {
    let error = program_error("x = f'{1:>{10 ** 7}}'");
    assert!(error.contains("MemoryError") && error.contains(&(4 << 20).to_string()), "{error}");
}

#[test]
fn except_catches_the_error_of_one_oversized_value() {
    assert_eq!(program_output("try:\n    [0] * 200000\nexcept MemoryError:\n    print(1)"), "1\n");
}

#[test]
fn timers_fire_repeat_and_can_be_cancelled() {
    let text = "def on_timer(name):\n    print(name, time.monotonic())\n    if name == 'stop':\n        cancel_timer('beat')\n\
        set_timer('beat', 1, repeat=True)\nset_timer('stop', 9)\nset_timer('stop', 2.5)";
    assert_eq!(program_output(text), "beat 1.0\nbeat 2.0\nstop 2.5\n");
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(effort(32, 512)))]

    #[test]
    fn slice_assignment_and_deletion_match_vec_splice(start in 0..8usize, end in 0..8usize, count in 0..3usize) {
        let mut list: Vec<usize> = (0..6).collect();
        list.splice(start.min(6)..end.max(start).min(6), vec![9; count]);
        let change = match count {
            0 => format!("del xs[{start}:{end}]"),
            _ => format!("xs[{start}:{end}] = [9] * {count}"),
        };
        prop_assert_eq!(program_output(&format!("xs = list(range(6))\n{change}\nprint(xs)")), format!("{list:?}\n"));
    }

    /// Any program that parses goes through every lowering pass, and no pass may panic.
    #[test]
    fn a_program_with_a_deleted_line_runs_or_reports_an_error_line(
        case in any::<prop::sample::Index>(), cut in any::<prop::sample::Index>()
    ) {
        let idioms: Vec<_> = parse_cases(include_str!("idioms.txt")).collect();
        let text = case.get(&idioms).1.split("-- output").next().unwrap();
        let mut lines: Vec<&str> = text.lines().collect();
        lines.remove(cut.index(lines.len()));
        let error = first_error(&run_program(&lines.join("\n"), 1, 1));
        prop_assert!(error == "none" || error.starts_with("line "), "{}", error);
    }
}

#[test]
fn except_catches_ordinary_errors_but_not_the_infinite_loop_error() {
    let patient = "try:\n    x = missing\nexcept NameError:\n    time.sleep(5)";
    assert_eq!(program_error(patient), "none");
    let stubborn = "def start():\n    while True:\n        try:\n            x = 1\n        except:\n            pass";
    assert!(program_error(stubborn).contains("without waiting"));
}

#[test]
fn time_and_random_modules_work_with_or_without_an_import() {
    let ways = [
        "x = time.time() + random.random()",
        "import math, time\nx = math.floor(time.time())",
        "import time, random\nx = time.time() + random.random()",
        "import time as t\nfrom random import uniform as u\nx = t.time() + u(1, 2)",
        "def start():\n    import random\n    from time import sleep, time\n    sleep(random.choice([1, 2]))",
    ];

    for text in ways {
        assert_eq!(program_error(text), "none", "{text}");
    }
}

#[test]
fn a_run_restored_from_snapshots_has_the_same_digest() {
    for class in 0..9 {
        for variant in &LAB.variants[..2] {
            let mut setup = Setup::new(&LAB, 7);
            setup.set_param("class", class).unwrap();
            setup.set_variant(variant.name).unwrap();

            let mut whole = setup.start().unwrap();
            let mut copied = setup.start().unwrap();
            for _ in 0..effort(12, 300) {
                whole.skip();
                copied = copied.snapshot();
                copied.skip();
            }
            assert_eq!(whole.digest(), copied.digest(), "{setup}");
        }
    }
}

#[test]
fn operators_follow_python_semantics_and_float_results_are_platform_independent() {
    let claims = [
        "(1 + 1) ** (1 + 2) == 8 and -2 ** 2 == -4 and 2 ** 3 ** 2 == 512 and pow(2, 5, 7) == 4"
            .to_string(),
        "not'a' + 'b' * 2 != ''.join(x for x in 'abb') and [*range(2), 2] == [0, 1, 2]".into(),
        "sorted([1, 2], key=lambda x: x * -1) == [2, 1] and f'{1 * 2:02}' == '02'".into(),
        // The C library on Linux differs from `libm` in the last digit of exp(1), so this detects use of the
        // platform's function.
        format!("math.exp(1) == exp(1) == {:?}", libm::exp(1.0)),
        format!("x == 1.1 ** 2.5 == {:?}", libm::pow(1.1, 2.5)),
    ];

    for claim in claims {
        assert_eq!(
            program_error(&format!(
                "import math\nfrom math import exp\nx = 1.1\nx **= (2.5)\nassert {claim}"
            )),
            "none",
            "{claim}"
        );
    }
}

#[test]
fn every_mutation_changes_the_corrected_program() {
    let text = |variant: &str| {
        let mut setup = Setup::new(&LAB, 1);
        setup.set_variant(variant).unwrap();
        setup.program().unwrap()
    };
    for variant in &LAB.variants[2..] {
        assert_ne!(text(variant.name), text("corrected"), "{}", variant.name);
    }
}
