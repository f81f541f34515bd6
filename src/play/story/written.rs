//! Parts whose stops are the captions of a script:
//!
//! ```text
//! lab raft seed=89
//!
//! press: Kill the leader
//! 800ms crash n1
//! +100ms say The leader's heartbeats *have stopped*.
//! spotlight n1 error-lane
//! shows fault sign in n1
//! lamps fault error
//! ```

use faultline_kit::Lab;
use faultline_sim::{Span, Time};

use super::{Part, Stop, Story};
use crate::explain::faults::lanes::Lane;
use crate::explain::names::placeholders::check_placeholders;
use crate::script::{Action, Line, any_input, read_with};
use crate::{Recorded, Session};

/// How long before its first stop a new run begins, if no action comes earlier.
const LEAD: Span = Span::from_ms(500);

/// A `say` line, with the lines below it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Caption {
    /// The line's number in `story.txt`.
    pub line: usize,
    /// The sentence in English, with its emphasis between asterisks.
    pub text: String,
    /// The nodes and parts that the picture points at.
    pub spotlight: Vec<String>,
    /// The `shows` and `never` lines, which the lab's tests check.
    pub evidence: Vec<&'static str>,
    /// The lamps that must be lit, if the stop has a `lamps` line.
    pub lamps: Option<Vec<Lane>>,
    /// The lanes that the stop points at.
    pub lanes: Vec<Lane>,
    /// The lanes and the parts of the picture that the earlier stops do not show.
    pub introduces: Vec<&'static str>,
}

/// A line of a run, by its first word.
enum Statement {
    Key(&'static str, &'static str),
    Spotlight(&'static str),
    Evidence(&'static str),
    Lamps(&'static str),
    Introduces(&'static str),
    Script,
}

impl Statement {
    fn of(line: &'static str) -> Statement {
        let line = line.trim();
        if let Some((key, value)) = line.split_once(':')
            && key.trim_end().chars().all(char::is_alphabetic)
        {
            return Statement::Key(key.trim_end(), value.trim());
        }

        match line.split_once(char::is_whitespace) {
            Some(("spotlight", targets)) => Statement::Spotlight(targets),
            Some(("shows" | "never", _)) => Statement::Evidence(line),
            Some(("lamps", lanes)) => Statement::Lamps(lanes),
            Some(("introduces", targets)) => Statement::Introduces(targets),
            _ => Statement::Script,
        }
    }
}

pub(super) fn words(list: &str) -> impl Iterator<Item = &str> {
    list.split([' ', '\t', ',']).filter(|it| !it.is_empty())
}

fn begins_run(line: &str) -> bool {
    line.trim_start_matches('\u{feff}').split_whitespace().next() == Some("lab")
}

/// Returns the text before the first `lab` line, and the rest.
pub(super) fn split_at_first_run(text: &'static str) -> (&'static str, &'static str) {
    let head = text.split_inclusive('\n').take_while(|line| !begins_run(line));
    text.split_at(head.map(str::len).sum())
}

impl Story {
    /// Reads the runs of a file, which has `lines_before` other lines above them.
    pub(super) fn read_runs(
        &mut self,
        text: &'static str,
        lines_before: usize,
        lab: &'static Lab,
    ) -> Result<(), String> {
        let lines: Vec<_> = (lines_before + 1..).zip(text.lines()).collect();
        lines.chunk_by(|_, (_, next)| !begins_run(next)).try_for_each(|it| self.read_run(it, lab))
    }

    fn read_run(
        &mut self,
        lines: &[(usize, &'static str)],
        lab: &'static Lab,
    ) -> Result<(), String> {
        // Blank lines take the place of all others, so that the script has the file's line numbers.
        let mut text = "\n".repeat(lines[0].0 - 1);
        for (_, line) in lines {
            if matches!(Statement::of(line), Statement::Script) {
                text += line;
            }
            text.push('\n');
        }
        let script = read_with(&text, &[lab]).map_err(|error| error.to_string())?;

        let mut parts = Vec::new();
        for (number, line) in lines {
            let own = script.lines.iter().find(|it| it.number == *number);
            read_statement(&mut parts, Statement::of(line), own, self.scripts.len(), lab)
                .map_err(|why| format!("line {number}: {why}"))?;
        }
        if parts.is_empty() {
            return Err(format!("line {}: add a `press:` line to this run", lines[0].0));
        }

        self.parts.append(&mut parts);
        self.scripts.push(script);
        Ok(())
    }
}

/// Adds a statement to the parts of the run with the index `script`. `line` is its meaning in the script, if any.
fn read_statement(
    parts: &mut Vec<Part>,
    statement: Statement,
    line: Option<&Line>,
    script: usize,
    lab: &'static Lab,
) -> Result<(), String> {
    const NO_PRESS: &str = "add a `press:` line above this one";
    const NO_CAPTION: &str = "move this line below the `say` line that it belongs to";

    let part = parts.last_mut().ok_or(NO_PRESS);
    match (statement, line) {
        (Statement::Key("press", label), _) => {
            parts.push(Part { label, script, ..Part::default() })
        }
        (Statement::Key("result", label), _) => part?.result = Some(label),
        (Statement::Key("true", condition), _) => part?.expectation = Some(condition),
        (Statement::Key(..), _) => {
            return Err("expected `press:`, `result:`, `true:`, or a line of the script".into());
        }
        (Statement::Spotlight(targets), _) => {
            let caption = part?.captions.last_mut().ok_or(NO_CAPTION)?;
            for target in words(targets) {
                match Lane::of_target(target) {
                    Some(lane) => caption.lanes.push(lane),
                    None => caption.spotlight.push(target.into()),
                }
            }
        }
        (Statement::Lamps(names), _) => {
            let names = words(names).filter(|it| *it != "none");
            let lanes: Option<Vec<Lane>> = names.map(Lane::named).collect();
            let mut lanes = lanes.ok_or("list `fault`, `error` and `failure`, or write `none`")?;
            lanes.sort();
            part?.captions.last_mut().ok_or(NO_CAPTION)?.lamps = Some(lanes);
        }
        (Statement::Introduces(targets), _) => {
            let caption = part?.captions.last_mut().ok_or(NO_CAPTION)?;
            caption.introduces.extend(words(targets));
            caption.lanes.extend(words(targets).filter_map(Lane::of_target));
        }
        (Statement::Evidence(line), _) => {
            part?.captions.last_mut().ok_or(NO_CAPTION)?.evidence.push(line)
        }
        (Statement::Script, Some(Line { number, act: Action::Say(text), .. })) => {
            check_placeholders(text, lab)?;
            part?.captions.push(Caption {
                line: *number,
                text: text.clone(),
                ..Caption::default()
            });
        }
        (Statement::Script, Some(Line { act: act @ Action::Input(_), .. })) => {
            part?.inputs.extend(any_input(&act.to_string(), lab))
        }
        (Statement::Script, _) => {}
    }
    Ok(())
}

/// A session that follows one of the story's scripts ahead of the learner, to find the stops.
///
/// The learner's own session gets only the inputs up to the current stop, so nothing happens by itself after a takeover.
pub(super) struct Rehearsal {
    script: usize,
    session: Session,
}

impl Part {
    /// Returns the stops of the part with this number. `rehearsal` is what the previous part has left.
    pub(super) fn stops(
        &self,
        number: usize,
        story: &Story,
        previous: &Stop,
        rehearsal: &mut Option<Rehearsal>,
    ) -> Result<Vec<Stop>, String> {
        let script = &story.scripts[self.script];
        rehearsal.take_if(|it| it.script != self.script);
        let mut before = rehearsal.is_some().then_some(previous.time);
        let Rehearsal { session, .. } = match rehearsal {
            Some(rehearsal) => rehearsal,
            None => {
                let session = Session::play_script(script).map_err(|error| error.to_string())?;
                rehearsal.insert(Rehearsal { script: self.script, session })
            }
        };

        let mut stops = Vec::new();
        for caption in &self.captions {
            let time = play_to(caption, session)?;
            if before >= Some(time) {
                return Err(format!("line {}: leave a gap after the previous stop", caption.line));
            }

            // A press acts at once.
            let inputs = inputs_until(time, session);
            let action = inputs.iter().map(|it| it.time).find(|it| Some(*it) > before);
            let start = if stops.is_empty() { action.or(before) } else { before };
            let start = start.unwrap_or(Time(time.0.saturating_sub(LEAD.us())));

            let caption = Some(caption.clone());
            let setup = script.setup.clone();
            stops.push(Stop { part: number, time, caption, start, setup, inputs, figure: None });
            before = Some(time);
        }

        if let (Some(last), Some(_)) = (stops.last_mut(), self.result) {
            let run = session.run_at_time(last.time);
            last.figure = story.figure.read(run.as_ref());
        }
        Ok(stops)
    }
}

/// Plays at least to the end of a caption's instant, and returns its time.
fn play_to(caption: &Caption, session: &mut Session) -> Result<Time, String> {
    let mut lines = session.followed().into_iter().flat_map(|script| &script.lines);
    let index = lines.position(|it| it.number == caption.line);
    let time = index.and_then(|index| session.play_to_line(index));
    if let Some(problem) = session.problems().next() {
        return Err(format!("line {}: {}", problem.line, problem.message));
    }

    let time = time.ok_or_else(|| format!("line {}: the run never gets here", caption.line))?;
    session.play_through(time.max(session.clock()));
    Ok(time)
}

/// Returns the inputs up to a time. Those of one instant are one action.
fn inputs_until(time: Time, session: &Session) -> Vec<Recorded> {
    let mut inputs: Vec<Recorded> = Vec::new();
    for input in session.inputs().take_while(|it| it.time <= time) {
        let joined = inputs.last().is_some_and(|last| last.time == input.time);
        inputs.push(Recorded { joined, ..input.clone() });
    }
    inputs
}
