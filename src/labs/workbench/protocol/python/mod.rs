//! Runs a learner's Python on the interpreter Monty.
//!
//! [`compile()`] lowers the source code to the subset of Python that the interpreter supports, and links the result
//! with the runtime. A [`Program`] then runs until it sends a [`HostRequest`] to its node. At that point, the suspended
//! program can be cloned and resumed any number of times.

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

/// Maximum size of the result of one built-in operation, in bytes. The interpreter checks this limit before allocating.
///
/// Monty only promises to enforce `max_memory` with its own allocator, which is not used here. Its check of a single
/// large result works without that allocator in the pinned version, and a test fails if an update removes it.
const VALUE_BYTES_MAX: usize = 4 << 20;
/// `time.time()` at the start of a run: 1 January 2025, in seconds.
const START_UNIX_TIME: f64 = 1_735_689_600.0;

/// A program's call to the host: the function's name without the `__host_` prefix, and its arguments.
pub type HostRequest = (String, Vec<MontyObject>);

/// A program that has stopped at a request, or the error that has ended it.
pub type RunResult = Result<(Program, HostRequest), Failure>;

/// The services that a program uses without suspending.
pub trait Host {
    /// Returns the time on the node's clock.
    fn now(&self) -> Time;
    /// Returns the budget that the program's work is charged to.
    fn budget(&mut self) -> &mut Budget;
    /// Draws a number from `0.0..1.0`.
    fn random(&mut self) -> f64;
    /// Handles text that the program wrote to `sys.stdout` or `sys.stderr`.
    fn write(&mut self, text: &str, is_stderr: bool);
}

/// A program's inputs at its start.
pub struct ProgramInputs {
    /// The number of the node on which the program runs.
    pub me: MontyObject,
    /// The numbers of all nodes that run the program.
    pub nodes: Vec<MontyObject>,
    /// The value that the program last saved to disk, or Python's `None`.
    pub saved: MontyObject,
    /// Whether this copy of the program only evaluates the invariants.
    pub is_checker: bool,
}

/// A program that waits for the answer to a [`HostRequest`].
pub struct Program {
    compiled: Rc<CompiledProgram>,
    /// The interpreter's suspended state. It is `None` in a clone, which restores the state from `snapshot` when it
    /// resumes.
    progress: Option<Box<RunProgress>>,
    snapshot: OnceCell<Rc<Snapshot>>,
    last_caught: CaughtException,
}

/// The line and the message of the exception that was caught last. See `__caught` in the runtime.
type CaughtException = Option<(usize, Rc<str>)>;

/// Returns the values of `time.monotonic()` and `time.time()`. `set_back` is how far the wall clock has been set back.
pub fn clock_readings(now: Time, set_back: faultline_sim::Span) -> [MontyObject; 2] {
    let wall = START_UNIX_TIME + (now.0 as f64 - set_back.0 as f64) / 1e6;
    [MontyObject::Float(now.0 as f64 / 1e6), MontyObject::Float(wall)]
}

/// Returns the first `limit` characters of `text`, followed by an ellipsis if `text` is longer.
pub fn truncate_text(text: &str, limit: usize) -> String {
    match text.char_indices().nth(limit) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_string(),
    }
}

impl Program {
    /// Runs a program up to its first request.
    pub fn start(
        compiled: Rc<CompiledProgram>,
        inputs: ProgramInputs,
        host: &mut dyn Host,
    ) -> RunResult {
        let [now, wall] = clock_readings(host.now(), faultline_sim::Span::ZERO);
        let ProgramInputs { me, nodes, saved, is_checker } = inputs;
        let inputs =
            vec![me, MontyObject::List(nodes), saved, now, wall, MontyObject::Bool(is_checker)];
        let limits = ResourceLimits::default().max_memory(VALUE_BYTES_MAX).gc_interval(20_000);

        let mut channel = HostBridge { host, last_caught: None };
        let next = compiled.monty_run.clone().start(
            inputs,
            ResourceTracker::new(limits),
            channel.writer(),
        );
        channel.run_to_next_request(next, compiled)
    }

    /// Returns the compiled program.
    pub fn compiled(&self) -> &CompiledProgram {
        &self.compiled
    }

    /// Answers the pending request, and runs the program until it makes its next request.
    pub fn resume(self, answer: impl Into<ExtFunctionResult>, host: &mut dyn Host) -> RunResult {
        let Program { compiled, progress, snapshot, last_caught: origin } = self;
        let restore = || snapshot.get().expect("a clone has a snapshot").restore(&compiled);
        let RunProgress::FunctionCall(call) = progress.map_or_else(restore, |it| *it) else {
            unreachable!("a program is only suspended at a request")
        };
        let mut channel = HostBridge { host, last_caught: origin };
        let next = call.resume(answer, channel.writer());
        channel.run_to_next_request(next, compiled)
    }
}

impl Clone for Program {
    fn clone(&self) -> Program {
        let snapshot = self.snapshot.get_or_init(|| {
            let progress = self.progress.as_ref().expect("a clone has a snapshot");
            Rc::new(Snapshot::capture(progress, &self.compiled))
        });
        let compiled = self.compiled.clone();
        let last_caught = self.last_caught.clone();
        Program { compiled, progress: None, snapshot: snapshot.clone().into(), last_caught }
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
    last_caught: CaughtException,
}

impl HostBridge<'_> {
    fn writer(&mut self) -> PrintWriter<'_> {
        PrintWriter::Callback(self)
    }

    /// Describes an uncaught error. For a re-raised error, the traceback ends at the line that first raised it.
    fn describe_uncaught_error(
        &self,
        error: &MontyException,
        compiled: &CompiledProgram,
    ) -> Failure {
        let mut failure = compiled.map_error(error);
        if let Some((line, message)) = &self.last_caught
            && error.message().unwrap_or_default() == &**message
            && failure.line() != Some(*line)
            && *line > 0
        {
            failure.frames.push(Frame { line: *line, function: None });
        }
        failure
    }

    /// Runs the program until it makes a request that its node must answer. Other suspensions of the interpreter, such
    /// as work metering and name lookups, are handled here.
    fn run_to_next_request(
        &mut self,
        mut next: Result<RunProgress, MontyException>,
        compiled: Rc<CompiledProgram>,
    ) -> RunResult {
        loop {
            next = match next.map_err(|error| self.describe_uncaught_error(&error, &compiled))? {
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
                            let last_caught = self.last_caught.take();
                            return Ok((
                                Program {
                                    compiled,
                                    progress,
                                    snapshot: OnceCell::new(),
                                    last_caught,
                                },
                                request,
                            ));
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

/// The runtime also uses `print` to reach the host from code that cannot suspend, such as `__repr__`. The first
/// character of the output selects the host service, and the result is returned as the message of a `ValueError`.
impl PrintWriterCallback for HostBridge<'_> {
    fn stdout_write(&mut self, output: Cow<'_, str>) -> Result<(), MontyException> {
        let answer = match output.split_at_checked(1) {
            Some(("r", _)) => format!("{:?}", self.host.random()),
            Some(("m", request)) => math::evaluate(request),
            Some(("l", origin)) => {
                let (line, message) = origin.split_once(' ').unwrap_or_default();
                self.last_caught = line.parse().ok().map(|line| (line, message.into()));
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
