//! What becomes of texts that learners write: right ones, wrong ones, and ones that are passed on.

mod assignments;

use faultline_kit::{Run, Setup};
use faultline_sim::{Span, Time, Value};

use super::LAB;

/// A run of this text on two nodes.
fn run(text: &str) -> Box<dyn Run> {
    let mut setup = Setup::new(&LAB, 1);
    setup.set_param("nodes", 2).unwrap();
    setup.set_program(text).unwrap();
    setup.start().unwrap()
}

/// What the first node shows as its error after a second.
fn error(text: &str) -> String {
    let mut run = run(text);
    while run.next_at().is_some_and(|at| at <= Time::ZERO + Span::from_secs(1)) && run.skip() {}
    let fields = &run.scene().nodes[0].view.fields;
    match fields.iter().find(|field| field.name == "error").map(|field| field.value.clone()) {
        Some(Value::Text(error)) => error,
        Some(Value::None) => "none".into(),
        other => panic!("{other:?}"),
    }
}

#[test]
fn every_mistake_is_told_with_its_line() {
    let mistakes = [
        ("x = (1,\n\n", "line 2: SyntaxError: unexpected EOF while parsing"),
        ("def start():\n    print(leader)", "line 2: NameError: name 'leader' is not defined"),
        ("def start():\n    x = 1 / 0\n", "line 2: ZeroDivisionError: division by zero"),
        ("def start():\n    if me:\n\treturn", "line 3: "),
        ("def start():\n    while me > 0:\n        x = 1", "line 2: this computes for ever"),
        ("def f(x):\n    return f(x)\nf(1)", "line 2: RecursionError: "),
        ("x = [0] * 10 ** 10", "line 1: MemoryError: "),
        ("x = 7 ** 10 ** 10", "line 1: MemoryError: "),
        ("x = sum(range(10 ** 12))", "line 1: MemoryError: a range of 1000000000000 numbers"),
        ("while True:\n    time.sleep(0)", "line 2: this computes for ever"),
        (
            "for a in range(9999):\n  for b in range(9999):\n    time.time()",
            "line 3: this computes for ever",
        ),
        (
            "for a in range(99999):\n  for b in range(99999):\n    pass",
            "line 2: this computes for ever",
        ),
        ("x = 'a'\nwhile True:\n    x += x", "line 3: MemoryError: "),
        ("x = [1]\nwhile True:\n    x = x + x", "line 3: MemoryError: "),
        ("x = [1]\nwhile True:\n    x.extend(x)", "line 3: MemoryError: "),
        ("x = 'a'\nwhile True:\n    x = f'{x}{x}'", "line 3: MemoryError: "),
        ("x = []\nwhile True:\n    x.append('a' * 90000)", "line 3: MemoryError: "),
        ("import math\nmath.log(0)", "line 2: ValueError: math domain error"),
        ("from time import (\n  sleep,\n)\n1 / 0", "line 4: ZeroDivisionError"),
        ("time.sleep(1e300)", "none"),
        (
            "def f(n):\n    return n if n < 2 else f(n - 1) + f(n - 2)\nf(99)",
            "line 2: this computes for ever",
        ),
        (
            "x = [0 for a in range(9999) for b in range(9999) if a < 0]",
            "line 1: this computes for ever",
        ),
        ("import itertools", "line 1: "),
        ("import os\nos.getenv('HOME')", "line 2: "),
        ("class A:\n    pass\nsend(2, 'x', A())", "line 3: TypeError: only numbers, "),
        ("call(7, 'x')", "line 1: ValueError: there is no node 7"),
        ("send(me, 'x')", "line 1: ValueError: n1 cannot send to itself"),
        ("def start():\n    if me == 1:\n        call(2, 'x')", "none"),
    ];
    let told = mistakes.map(|(text, expected)| (text, expected, error(text)));
    let wrong: Vec<_> =
        told.iter().filter(|(_, expected, error)| !error.starts_with(expected)).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn what_is_caught_goes_on_and_an_endless_loop_cannot_be_caught() {
    let patient = "try:\n    x = missing\nexcept NameError:\n    time.sleep(5)";
    assert_eq!(error(patient), "none");
    let stubborn = "def start():\n    while True:\n        try:\n            x = 1\n        except:\n            pass";
    assert!(error(stubborn).starts_with("line 2: this computes for ever"));
}

#[test]
fn the_clock_and_the_dice_may_be_imported_or_not() {
    let ways = [
        "x = time.time() + random.random()",
        "import math, time\nx = math.floor(time.time())",
        "import time, random\nx = time.time() + random.random()",
        "import time as t\nfrom random import uniform as u\nx = t.time() + u(1, 2)",
        "def start():\n    import random\n    from time import sleep, time\n    sleep(random.choice([1, 2]))",
    ];
    for text in ways {
        assert_eq!(error(text), "none", "{text}");
    }
}

#[test]
fn a_program_goes_on_from_a_copy_as_it_would_have_gone_on() {
    for class in 0..5 {
        for variant in &LAB.variants[..2] {
            let mut setup = Setup::new(&LAB, 7);
            setup.set_param("class", class).unwrap();
            setup.set_variant(variant.name).unwrap();
            let (mut whole, mut copied) = (setup.start().unwrap(), setup.start().unwrap());
            for _ in 0..300 {
                whole.skip();
                copied = copied.snapshot();
                copied.skip();
            }
            assert_eq!(whole.digest(), copied.digest(), "{setup}");
        }
    }
}

#[test]
fn what_is_rewritten_means_the_same_and_floats_are_those_of_every_computer() {
    let claims = [
        "(1 + 1) ** (1 + 2) == 8 and -2 ** 2 == -4 and 2 ** 3 ** 2 == 512 and pow(2, 5, 7) == 4"
            .to_string(),
        "not'a' + 'b' * 2 != ''.join(x for x in 'abb') and [*range(2), 2] == [0, 1, 2]".into(),
        "sorted([1, 2], key=lambda x: x * -1) == [2, 1] and f'{me * 2:02}' == '02'".into(),
        // The C library of Linux gives another last digit for exp(1).
        format!("math.exp(1) == exp(1) == {:?}", libm::exp(1.0)),
        format!("x == 1.1 ** 2.5 == {:?}", libm::pow(1.1, 2.5)),
    ];
    for claim in claims {
        assert_eq!(
            error(&format!(
                "import math\nfrom math import exp\nx = 1.1\nx **= (2.5)\nassert {claim}"
            )),
            "none",
            "{claim}"
        );
    }
}

#[test]
fn every_flaw_changes_a_line_of_the_mended_class() {
    let text = |variant: &str| {
        let mut setup = Setup::new(&LAB, 1);
        setup.set_variant(variant).unwrap();
        setup.program().unwrap()
    };
    for variant in &LAB.variants[2..] {
        assert_ne!(text(variant.name), text("corrected"), "{}", variant.name);
    }
}
