//! Runs a learner's Python on the interpreter Monty.
//!
//! [`compile()`] lowers the text to the interpreter's subset and links it with the runtime. A [`Program`] then runs
//! until it makes a [`Request`] of its node. It can be cloned there and resumed any number of times.

mod budget;
mod compile;
mod library;
mod lower;
mod math;
mod size;
mod snapshot;
mod source;

use std::borrow::Cow;
use std::cell::OnceCell;
use std::fmt;
use std::rc::Rc;

use faultline_sim::Time;
use faultline_sim::program::{Frame, ProgramError as Failure};
use monty::RunProgress;
use monty_types::{
    ExcType, ExtFunctionResult, MontyException, MontyObject, NameLookupResult, PrintWriter,
    PrintWriterCallback, ResourceLimits, ResourceTracker,
};

pub use budget::Budget;
pub use compile::{CompiledProgram, compile};
pub use size::size_of;
use snapshot::Snapshot;

/// Maximum size of the result of one built-in operation, in bytes. The interpreter checks it before allocating.
const VALUE_BYTES_MAX: usize = 4 << 20;
/// `time.time()` at the start of a run: 1 January 2025, in seconds.
const EPOCH: f64 = 1_735_689_600.0;

/// The name of a function of the host without its prefix, and the arguments.
pub type Request = (String, Vec<MontyObject>);

/// A program that has stopped at a request, or the error that has ended it.
pub type RunResult = Result<(Program, Request), Failure>;

/// The services that a program uses without suspending.
pub trait Host {
    /// Returns the time on the node's clock.
    fn now(&self) -> Time;
    /// Returns the budget that the program's work is charged to.
    fn budget(&mut self) -> &mut Budget;
    /// Draws a number from `0.0..1.0`.
    fn random(&mut self) -> f64;
    /// Takes text that was written to `sys.stdout` or `sys.stderr`.
    fn write(&mut self, text: &str, is_stderr: bool);
}

/// A program's inputs at its start.
pub struct Inputs {
    /// The number of its node.
    pub me: MontyObject,
    /// The numbers of all nodes that run it.
    pub nodes: Vec<MontyObject>,
    /// The value on the disk.
    pub saved: MontyObject,
    /// Whether this copy only evaluates the invariants.
    pub is_checker: bool,
}

/// A program that waits for the answer to a [`Request`].
pub struct Program {
    compiled: Rc<CompiledProgram>,
    /// `None` in a clone, which is restored from the snapshot when it resumes.
    progress: Option<Box<RunProgress>>,
    snapshot: OnceCell<Rc<Snapshot>>,
    origin: CaughtException,
}

/// The line and the message of the exception that was caught last. See `__caught` in the runtime.
type CaughtException = Option<(usize, Rc<str>)>;

/// Returns the values of `time.monotonic()` and `time.time()`. `set_back` is how far the wall clock has been set back.
pub fn clocks(now: Time, set_back: faultline_sim::Span) -> [MontyObject; 2] {
    let wall = EPOCH + (now.0 as f64 - set_back.0 as f64) / 1e6;
    [MontyObject::Float(now.0 as f64 / 1e6), MontyObject::Float(wall)]
}

/// Returns at most `limit` characters of a text, and an ellipsis if it has more.
pub fn truncate_text(text: &str, limit: usize) -> String {
    match text.char_indices().nth(limit) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_string(),
    }
}

impl Program {
    /// Runs a program up to its first request.
    pub fn start(compiled: Rc<CompiledProgram>, inputs: Inputs, host: &mut dyn Host) -> RunResult {
        let [now, wall] = clocks(host.now(), faultline_sim::Span::ZERO);
        let Inputs { me, nodes, saved, is_checker } = inputs;
        let inputs =
            vec![me, MontyObject::List(nodes), saved, now, wall, MontyObject::Bool(is_checker)];
        let limits = ResourceLimits::default().max_memory(VALUE_BYTES_MAX).gc_interval(20_000);
        let mut channel = HostBridge { host, origin: None };
        let next =
            compiled.run.clone().start(inputs, ResourceTracker::new(limits), channel.writer());
        channel.next_request(next, compiled)
    }

    /// Returns the compiled text.
    pub fn compiled(&self) -> &CompiledProgram {
        &self.compiled
    }

    /// Answers the request, and runs the program up to the next one.
    pub fn resume(self, answer: impl Into<ExtFunctionResult>, host: &mut dyn Host) -> RunResult {
        let Program { compiled, progress, snapshot, origin } = self;
        let restore = || snapshot.get().expect("a clone has a snapshot").restore(&compiled);
        let RunProgress::FunctionCall(call) = progress.map_or_else(restore, |it| *it) else {
            unreachable!("a program is only suspended at a request")
        };
        let mut channel = HostBridge { host, origin };
        let next = call.resume(answer, channel.writer());
        channel.next_request(next, compiled)
    }
}

impl Clone for Program {
    fn clone(&self) -> Program {
        let snapshot = self.snapshot.get_or_init(|| {
            let progress = self.progress.as_ref().expect("a clone has a snapshot");
            Rc::new(Snapshot::capture(progress, &self.compiled))
        });
        let (compiled, origin) = (self.compiled.clone(), self.origin.clone());
        Program { compiled, progress: None, snapshot: snapshot.clone().into(), origin }
    }
}

impl fmt::Debug for Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Program")
    }
}

/// Connects the interpreter to a [`Host`].
struct HostBridge<'a> {
    host: &'a mut dyn Host,
    origin: CaughtException,
}

impl HostBridge<'_> {
    fn writer(&mut self) -> PrintWriter<'_> {
        PrintWriter::Callback(self)
    }

    /// Describes an uncaught error. For a re-raised error, the traceback ends at the line that first raised it.
    fn failure(&self, error: &MontyException, compiled: &CompiledProgram) -> Failure {
        let mut failure = compiled.map_error(error);
        if let Some((line, message)) = &self.origin
            && error.message().unwrap_or_default() == &**message
            && failure.line() != Some(*line)
            && *line > 0
        {
            failure.frames.push(Frame { line: *line, function: None });
        }
        failure
    }

    /// Handles the suspensions that are not requests.
    fn next_request(
        &mut self,
        mut next: Result<RunProgress, MontyException>,
        compiled: Rc<CompiledProgram>,
    ) -> RunResult {
        loop {
            next = match next.map_err(|error| self.failure(&error, &compiled))? {
                RunProgress::FunctionCall(call) if call.function_name == "__host_work" => {
                    let [MontyObject::Int(work)] = call.args[..] else {
                        unreachable!("it is counted")
                    };
                    let now = self.host.now();
                    if let Err(message) =
                        self.host.budget().charge(work as u64, size_of(&call), now)
                    {
                        // Abort instead of raising, so that the program cannot catch the error. Aborting still yields
                        // a traceback.
                        let stop = MontyException::new(ExcType::SystemExit, None);
                        let error = call.abort(stop, PrintWriter::Disabled).err();
                        let frames =
                            error.map(|it| compiled.map_error(&it).frames).unwrap_or_default();
                        return Err(Failure { frames, message });
                    }
                    call.resume(MontyObject::None, self.writer())
                }
                RunProgress::FunctionCall(mut call) => {
                    match call.function_name.strip_prefix("__host_") {
                        Some(name) => {
                            let request = (name.to_string(), std::mem::take(&mut call.args));
                            let progress = Some(Box::new(RunProgress::FunctionCall(call)));
                            let (snapshot, origin) = (OnceCell::new(), self.origin.take());
                            return Ok((Program { compiled, progress, snapshot, origin }, request));
                        }
                        None => {
                            let missing = ExtFunctionResult::NotFound(call.function_name.clone());
                            call.resume(missing, self.writer())
                        }
                    }
                }
                RunProgress::NameLookup(lookup) => {
                    lookup.resume(NameLookupResult::Undefined, self.writer())
                }
                RunProgress::OsCall(call) => {
                    let message =
                        "there is no operating system here: use time.time() and save(value)";
                    let error = MontyException::new(ExcType::PermissionError, Some(message.into()));
                    call.resume(error, self.writer())
                }
                RunProgress::ResolveFutures(_) => {
                    let message = "nothing can be awaited here: use call() and time.sleep()".into();
                    return Err(Failure { frames: Vec::new(), message });
                }
                RunProgress::Complete(_) => unreachable!("the event loop never ends"),
            }
        }
    }
}

/// The runtime's `print` is also its way to reach the host from code that cannot suspend, such as `__repr__`. The
/// first character selects the service, and the answer comes back as a `ValueError`.
impl PrintWriterCallback for HostBridge<'_> {
    fn stdout_write(&mut self, output: Cow<'_, str>) -> Result<(), MontyException> {
        let answer = match output.split_at_checked(1) {
            Some(("r", _)) => format!("{:?}", self.host.random()),
            Some(("m", request)) => math::evaluate(request),
            Some(("l", origin)) => {
                let (line, message) = origin.split_once(' ').unwrap_or_default();
                self.origin = line.parse().ok().map(|line| (line, message.into()));
                return Ok(());
            }
            Some((stream, text)) => {
                self.host.write(text, stream == "e");
                return Ok(());
            }
            None => return Ok(()),
        };
        Err(MontyException::new(ExcType::ValueError, Some(answer)))
    }

    fn stdout_push(&mut self, _: char) -> Result<(), MontyException> {
        Ok(())
    }

    fn poll_flush(&mut self) -> Result<(), MontyException> {
        Ok(())
    }
}
