//! Tests that compare the simulation with an independent model of the design language and with closed-form formulas,
//! and tests that run generated designs.

mod claims;
mod cures;
mod examples;
mod forms;
mod formulas;
mod generated;
mod picture;
mod scripts;
mod search;
mod spellings;

use faultline_kit::{Run, Setup};
use faultline_play::Script;
use faultline_play::script::{Action, Trigger, read_with};
use faultline_sim::NodeId;

use crate::protocol::Node;
use crate::spec::search::play_until;
use crate::{LAB, SystemRun, start_run};

/// An example design. Its text contains a comment `# Cure: OLD => NEW`, which names the text replacement that repairs
/// the design.
#[derive(Clone, Copy)]
struct Example {
    name: &'static str,
    text: &'static str,
}

macro_rules! example {
    ($name:literal) => {
        $crate::tests::Example { name: $name, text: include_str!(concat!($name, ".txt")) }
    };
}
use example;

faultline_testkit::lab_tests!(
    crate::LAB,
    // The default design can stay down permanently, which is intended. The tests that inject random faults expect
    // recovery, so they use a design that recovers.
    vary: |setup| setup.set_program(include_str!("resilient.txt")).expect("it is a valid design"),
    has_error_budget: true,
);

impl Example {
    fn script(self, is_fixed: bool, seed: u64) -> Script {
        let cure =
            self.text.lines().find_map(|line| line.strip_prefix("# Cure: ")?.split_once(" => "));
        let (old, new) = cure.expect("the example has a fix");
        let mut script = parse_script(&self.text.replace(old, if is_fixed { new } else { old }));
        script.setup.seed = seed;
        script
    }
}

fn parse_script(text: &str) -> Script {
    read_with(text, &[&LAB]).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

fn setup_with_design(design: &str, seed: u64) -> Setup {
    let mut setup = Setup::new(&LAB, seed);
    setup.set_program(design).unwrap_or_else(|error| panic!("{error}\n{design}"));
    setup
}

fn node_id(name: &str) -> NodeId {
    NodeId::named(name).unwrap()
}

fn node_named<'a>(run: &'a SystemRun, name: &str) -> &'a Node {
    run.world().node(node_id(name)).unwrap()
}

/// Plays a script whose lines are all scheduled at whole seconds, and calls `each_second` after every second up to
/// `seconds`.
fn play_script(
    script: &Script,
    seconds: u64,
    mut each_second: impl FnMut(u64, &SystemRun),
) -> SystemRun {
    let mut run = start_run(&script.setup).unwrap();
    for second in 0..=seconds {
        assert!(play_until(&mut run, second, &mut { u64::MAX }));
        for line in &script.lines {
            if let Action::Input(input) = &line.act
                && line.trigger == Trigger::At(run.now())
            {
                run.apply(input.fixed().unwrap()).unwrap();
            }
        }
        each_second(second, &run);
    }

    assert_eq!(run.violations(), []);
    run
}
