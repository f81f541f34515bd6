//! Turns the moves of a failing run into a script for the manual network, and confirms it in the simulator.

use faultline_kit::{NETWORK, Run, Setup};
use faultline_sim::language::translate;
use faultline_sim::orders::Move;
use faultline_sim::view::Envelope;
use faultline_sim::{Input, Span, tr};

use crate::script::{ScriptError, read_with};
use crate::{Limits, Script, run_script};

/// The simulated time between two moves of the script.
const MOVE_GAP: Span = Span::from_ms(10);

/// A run that the simulator has confirmed to fail.
#[derive(Clone, Debug)]
pub struct FailingOrder {
    /// The run on the manual network. The messages that it never delivers are lost or late.
    pub script: Script,
    /// One sentence for each action of the script.
    pub steps: Vec<String>,
    /// The harm that the simulator reports at the end.
    pub harm: Option<String>,
}

impl FailingOrder {
    /// Plays the moves in the simulator. Fails if a move is impossible, or if `goal` still holds at the end.
    pub fn new(setup: &Setup, moves: &[Move], goal: &str) -> Result<FailingOrder, String> {
        let mut setup = setup.clone();
        setup.set_param(NETWORK.name, 1)?;

        // A message that arrives twice needs no duplicate if its sender has repeated it.
        let Recorder { lines, steps, .. } = Recorder::play(&setup, moves, false)
            .or_else(|_| Recorder::play(&setup, moves, true))?;
        let text =
            format!("{setup}\n{lines}+0ms expect not {goal}\n+{} stop\n", MOVE_GAP.to_script());
        let describe = |error: ScriptError| error.to_string();
        let script = read_with(&text, &[setup.lab()]).map_err(describe)?;

        let outcome = run_script(&script, Limits::default()).map_err(describe)?;
        if !outcome.problems.is_empty() || outcome.run.holds(goal) != Some(false) {
            return Err(format!("this script should break `{goal}`: {text}"));
        }

        let with_names = |text: &String| setup.lab().with_node_names(text);
        let harm = outcome.run.requests().damage().map(|it| with_names(&it.to_string()));
        Ok(FailingOrder { script, steps: steps.iter().map(with_names).collect(), harm })
    }
}

/// Plays moves, and writes them down as script lines and as sentences.
struct Recorder {
    run: Box<dyn Run>,
    lines: String,
    steps: Vec<String>,
}

impl Recorder {
    fn play(setup: &Setup, moves: &[Move], may_duplicate: bool) -> Result<Recorder, String> {
        let mut recorder =
            Recorder { run: setup.start()?, lines: String::new(), steps: Vec::new() };
        recorder.wait();
        for (index, next) in moves.iter().enumerate() {
            recorder.make(next, may_duplicate && moves[index + 1..].contains(next))?;
        }
        Ok(recorder)
    }

    fn make(&mut self, next: &Move, keeps_copy: bool) -> Result<(), String> {
        let scene = self.run.outline_with_messages();
        match next {
            Move::Reboot(node) => {
                self.apply(Input::Crash(*node), None, tr!("{node} crashes."))?;
                self.apply(Input::Restart(*node), None, tr!("{node} restarts."))
            }
            Move::Fire(node, name) => {
                let timer =
                    scene.waiting_timers().iter().find(|it| it.node == *node && it.name == *name);
                // A timer that the manual network does not hold has already fired.
                let Some(timer) = timer else { return Ok(()) };
                let label = timer.label.map(translate).unwrap_or(name);
                self.apply(timer.fire(), None, tr!("The timer “{label}” fires at {node}."))
            }
            Move::Deliver { from, to, kind, content } => {
                let is_similar = |it: &&Envelope| {
                    (it.from, it.to, it.kind) == (*from, *to, *kind) && it.text.contains(content)
                };
                let words = format!("{kind} {from} {to} {}", content.replace(',', ""));
                let mut similar = scene.waiting_messages().filter(is_similar).enumerate();
                let (age, message) = similar
                    .find(|(_, it)| *it.text == **content)
                    .ok_or_else(|| format!("`{words}` is not waiting"))?;

                // Words select the oldest message that contains them.
                let name = if age == 0 { words } else { message.id.to_string() };
                let kind = crate::explain::names::words::kind_name(kind);
                if keeps_copy {
                    let step =
                        tr!("The network duplicates {kind} ({content}) from {from} to {to}.");
                    self.apply(
                        Input::Duplicate(message.id),
                        Some(format!("duplicate {name}")),
                        step,
                    )?;
                }

                let step = tr!("{to} receives {kind} ({content}) from {from}.");
                self.apply(Input::Hurry(message.id), Some(format!("deliver {name}")), step)
            }
        }
    }

    /// Applies an input. `action` replaces the input's own words in the script.
    fn apply(&mut self, input: Input, action: Option<String>, step: String) -> Result<(), String> {
        self.run.apply(&input).map_err(|error| error.to_string())?;
        let action = action.unwrap_or_else(|| input.to_string());
        self.lines += &format!("+{} {action}\n", MOVE_GAP.to_script());
        self.steps.push(step);
        self.wait();
        Ok(())
    }

    fn wait(&mut self) {
        let time = self.run.now() + MOVE_GAP;
        while self.run.next_at().is_some_and(|next| next <= time) {
            self.run.skip();
        }
        self.run.wait_until(time);
    }
}
