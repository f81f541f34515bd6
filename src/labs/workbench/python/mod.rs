//! A learner's Python program. It runs until it asks its world for something, and can be kept there: copied, and
//! gone on with later, as often as one likes.

pub mod math;
mod text;

use std::borrow::Cow;
use std::cell::OnceCell;
use std::fmt;
use std::rc::Rc;

use monty::{Dump, MontyRun, RunProgress, Session, SessionRef, dump};
use monty_types::{
    CompileOptions, ExcType, ExtFunctionResult, MontyException, MontyObject, NameLookupResult,
    PrintWriter, PrintWriterCallback, ResourceLimits, ResourceTracker,
};

/// A program may take so many times 256 steps before it waits.
const TURNS_MAX: u32 = 4_000;
/// No single value of it may be larger, in bytes.
const VALUE_MAX: usize = 1 << 20;
/// What is said of a program that does not wait.
const ENDLESS: &str = "this computes for ever: let it wait, as with `time.sleep(0.1)`";
/// What a program prints before it waits is cut after so many bytes.
const PRINT_MAX: usize = 10_000;

/// How the interpreter calls a program.
const NAME: &str = "program.py";

/// What a program wants of its world: a function's name, and what it is given.
pub type Request = (String, Vec<MontyObject>);

/// A program that waits for an answer to its [`Request`].
pub struct Program {
    /// Nothing in a copy, which is made from `kept` when it goes on.
    paused: Option<Box<RunProgress>>,
    kept: OnceCell<Rc<[u8]>>,
    /// See [`Program::lines`].
    lines: OnceCell<Vec<usize>>,
    effort: Effort,
}

/// What a program has computed since it last waited.
#[derive(Clone, Copy, Default)]
struct Effort {
    /// How many times 256 steps it has taken.
    turns: u32,
    /// The line of the last loop that it was in.
    line: Option<usize>,
}

/// Why a program has ended.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Failure {
    /// In the learner's text, from 1 upward; unknown where the interpreter does not say it.
    pub line: Option<usize>,
    /// `NameError: name 'leader' is not defined`.
    pub message: String,
}

/// What a program printed, and what it wants next, or why there is nothing more.
pub struct Turn {
    pub printed: Vec<String>,
    pub next: Result<(Program, Request), Failure>,
}

impl Program {
    /// Starts a text. Its world tells it these names.
    pub fn start(text: &str, names: Vec<(&str, MontyObject)>) -> Turn {
        let (names, values): (Vec<String>, Vec<MontyObject>) =
            names.into_iter().map(|(name, value)| (name.to_string(), value)).unzip();
        let options = CompileOptions::default();
        let mut console = Console::default();
        let run = MontyRun::new(text::program(text), NAME, names, options).map_err(|error| {
            // An open bracket is only noticed behind the text. By itself, the text says where it ends.
            MontyRun::new(text.to_string(), NAME, Vec::new(), options).err().unwrap_or(error)
        });
        let run = match run {
            Ok(run) => run,
            Err(error) => {
                let line = error.traceback().last().map(|frame| frame.start.line as usize);
                let failure = Failure { line, message: error.summary() };
                return Turn { printed: Vec::new(), next: Err(failure) };
            }
        };
        let limits = ResourceLimits { max_memory: Some(VALUE_MAX), ..ResourceLimits::default() };
        let next = run.start(values, ResourceTracker::new(limits), console.writer());
        console.turn(next, text)
    }

    /// Goes on with an answer. `text` is the one that it was started with.
    pub fn go_on(self, answer: impl Into<ExtFunctionResult>, text: &str) -> Turn {
        let mut console = Console { effort: self.effort, ..Console::default() };
        let RunProgress::FunctionCall(call) = self.into_paused() else {
            unreachable!("a program is only kept where it calls the world")
        };
        let next = call.resume(answer, console.writer());
        console.turn(next, text)
    }

    /// The program waits for time to pass, so its steps are counted anew.
    pub fn rested(self) -> Program {
        Program { effort: Effort::default(), ..self }
    }

    /// Ends a program that never waits.
    pub fn endless(self, text: &str) -> Failure {
        Failure { line: self.lines(text).last().copied(), message: ENDLESS.into() }
    }

    /// Where the program waits: the lines of the learner's text, the innermost last.
    pub fn lines(&self, text: &str) -> &[usize] {
        self.lines.get_or_init(|| self.traceback(text))
    }

    /// The interpreter tells lines only with an error, so a copy is ended with one.
    fn traceback(&self, text: &str) -> Vec<usize> {
        let RunProgress::FunctionCall(call) = self.clone().into_paused() else { return Vec::new() };
        let end = MontyException::new(ExcType::SystemExit, None);
        match call.abort(end, PrintWriter::Disabled) {
            Err(ended) => own_lines(&ended, text),
            Ok(_) => Vec::new(),
        }
    }

    fn kept(&self) -> &Rc<[u8]> {
        self.kept.get_or_init(|| {
            let paused = self.paused.as_ref().expect("a program is here or kept");
            let bytes = dump(NAME, None, SessionRef::Running(paused));
            bytes.expect("a program that waits can be kept").into()
        })
    }

    fn into_paused(self) -> RunProgress {
        let Program { paused, kept, .. } = self;
        if let Some(paused) = paused {
            return *paused;
        }
        let kept = kept.get().expect("a program is here or kept");
        match Dump::load(kept).expect("what was kept can be read").state {
            Session::Running(paused) => *paused,
            Session::Idle(_) | Session::Suspended(_) => unreachable!("only runs are kept"),
        }
    }
}

impl Clone for Program {
    fn clone(&self) -> Program {
        Program {
            paused: None,
            kept: OnceCell::from(self.kept().clone()),
            lines: self.lines.clone(),
            effort: self.effort,
        }
    }
}

impl fmt::Debug for Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a program that waits")
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            Some(line) => write!(f, "line {line}: {}", self.message),
            None => f.write_str(&self.message),
        }
    }
}

/// Where a program prints, and where its steps are counted.
#[derive(Default)]
struct Console {
    text: String,
    effort: Effort,
}

impl Console {
    fn writer(&mut self) -> PrintWriter<'_> {
        PrintWriter::Callback(self)
    }

    fn turn(mut self, next: Result<RunProgress, MontyException>, text: &str) -> Turn {
        let next = self.next(next, text);
        let printed = self.text.lines().map(str::to_string).collect();
        Turn { printed, next }
    }

    fn next(
        &mut self,
        mut next: Result<RunProgress, MontyException>,
        text: &str,
    ) -> Result<(Program, Request), Failure> {
        loop {
            next = match next {
                Ok(RunProgress::FunctionCall(call)) if call.function_name == "_endless" => {
                    let line = match call.args[..] {
                        [MontyObject::Int(line)] => {
                            usize::try_from(line).ok().filter(|line| *line > 0)
                        }
                        _ => None,
                    };
                    return Err(Failure { line, message: ENDLESS.into() });
                }
                Ok(RunProgress::FunctionCall(call)) => {
                    let request = (call.function_name.clone(), call.args.clone());
                    let paused = Some(Box::new(RunProgress::FunctionCall(call)));
                    return Ok((
                        Program {
                            paused,
                            kept: OnceCell::new(),
                            lines: OnceCell::new(),
                            effort: self.effort,
                        },
                        request,
                    ));
                }
                Ok(RunProgress::NameLookup(lookup)) => {
                    lookup.resume(NameLookupResult::Undefined, self.writer())
                }
                Ok(RunProgress::OsCall(call)) => {
                    let message = "there are no files and no other computers here".to_string();
                    let none = MontyException::new(ExcType::PermissionError, Some(message));
                    call.resume(none, self.writer())
                }
                Ok(RunProgress::ResolveFutures(_)) => {
                    let message = "nothing here can be awaited; use `call` and `time.sleep`".into();
                    return Err(Failure { line: None, message });
                }
                Ok(RunProgress::Complete(_)) => unreachable!("a program serves for ever"),
                Err(error) => return Err(self.failure(&error, text)),
            }
        }
    }

    fn failure(&self, error: &MontyException, text: &str) -> Failure {
        let is_endless = self.effort.turns > TURNS_MAX;
        let line =
            own_lines(error, text).last().copied().or(self.effort.line.filter(|_| is_endless));
        let message = if is_endless { ENDLESS.into() } else { error.summary() };
        Failure { line, message }
    }
}

/// The lines of the learner's text in which an error was, the innermost last.
fn own_lines(error: &MontyException, text: &str) -> Vec<usize> {
    let lines = error.traceback().iter().map(|frame| frame.start.line);
    lines.filter_map(|line| text::own_line(line, text)).collect()
}

impl PrintWriterCallback for Console {
    fn stdout_write(&mut self, output: Cow<'_, str>) -> Result<(), MontyException> {
        // Written by `_at` in `world.py`.
        if let Some(line) = output.strip_prefix('\0') {
            self.effort.line = line.parse().ok().filter(|line| *line > 0);
            return Ok(());
        }
        self.text.extend(output.chars().take(PRINT_MAX.saturating_sub(self.text.len())));
        Ok(())
    }

    fn stdout_push(&mut self, end: char) -> Result<(), MontyException> {
        self.stdout_write(Cow::Borrowed(end.encode_utf8(&mut [0; 4])))
    }

    /// Called every 256 steps of the program.
    fn poll_flush(&mut self) -> Result<(), MontyException> {
        self.effort.turns += 1;
        if self.effort.turns > TURNS_MAX {
            return Err(MontyException::new(ExcType::TimeoutError, None));
        }
        Ok(())
    }
}
