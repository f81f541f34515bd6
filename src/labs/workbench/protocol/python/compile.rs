//! Compiles a learner's source code into a program for the interpreter, and maps the interpreter's errors back to lines
//! of that source code.

use std::cell::{OnceCell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;

use faultline_sim::quotation::abridge;
use monty::MontyRun;
use monty_types::{AssertMessageAnnotations, CompileOptions, MontyException};
use ruff_python_ast::Stmt;
use ruff_python_parser::parse_module;
use ruff_text_size::{Ranged, TextSize};

use super::lower::facts::ProgramFacts;
use super::lower::syntax::{AstNode, inspect_all, is_generated_name};
use super::lower::{self, PRELOADED_MODULES, unsupported};
use super::source::{self, LineIndex};
use super::{Failure, Frame, library};

/// The variables that the host supplies, in order.
const INPUT_VARIABLES: [&str; 6] = ["me", "nodes", "saved", "__now", "__wall", "__is_checker"];
/// The functions that the runtime calls.
const HOOK_FUNCTIONS: [&str; 4] = ["start", "receive", "show", "on_timer"];
/// Number of compiled programs cached per thread. Caching pays off because all nodes, on all seeds, run the same
/// program.
const MAX_CACHED_PROGRAMS: usize = 16;
/// Number of frames kept at each end of a long traceback. The frames in between are dropped.
const TRACEBACK_FRAMES_PER_END: usize = 10;

/// A program that is ready to start.
pub struct CompiledProgram {
    pub(super) monty_run: MontyRun,
    /// Maps each statement's line in the generated code to its line in the learner's source.
    line_map: Vec<(usize, usize)>,
    /// The line of the generated code at which the epilogue starts, just after the learner's code.
    epilogue_line: usize,
    /// Whether the program defines invariants.
    pub has_invariants: bool,
    /// The line that defines `show`.
    pub show_line: Option<usize>,
    /// A probable mistake that does not keep the program from running.
    pub hook_warning: Option<Failure>,
    /// The first snapshot taken of this program. Later snapshots store only their differences from this first snapshot;
    /// see [`Snapshot`](super::snapshot::Snapshot).
    pub(super) reference_snapshot: OnceCell<Vec<u8>>,
}

type CompileResult = Result<Rc<CompiledProgram>, Failure>;

thread_local! {
    static CACHE: RefCell<VecDeque<(String, CompileResult)>> = const { RefCell::new(VecDeque::new()) };
}

/// Compiles a program's source. The result is cached.
pub fn compile(text: &str) -> CompileResult {
    CACHE.with_borrow_mut(|cache| {
        if let Some((_, outcome)) = cache.iter().find(|(known, _)| known == text) {
            return outcome.clone();
        }
        let outcome = CompiledProgram::new(text).map(Rc::new);
        cache.push_front((text.to_string(), outcome.clone()));
        cache.truncate(MAX_CACHED_PROGRAMS);
        outcome
    })
}

impl CompiledProgram {
    fn new(text: &str) -> Result<CompiledProgram, Failure> {
        let (mut body, lines) = source::parse(text)?;
        let refused = |it: unsupported::UnsupportedConstruct| {
            Failure::at(lines.line_number(it.offset), it.message)
        };
        unsupported::check_supported(&body).map_err(refused)?;
        let functions = body.iter().filter_map(Stmt::as_function_def_stmt);
        let functions: Vec<(String, usize)> =
            functions.map(|it| (it.name.to_string(), lines.line_number(it.name.start()))).collect();
        let facts = lower::lower_program(&mut body, &lines).map_err(refused)?;

        let learner_code: String = body.iter().map(library::statement_to_source).collect();
        let invariants = functions
            .iter()
            .filter(|(name, _)| name == "invariant" || name.starts_with("invariant_"));
        let invariants: String =
            invariants.map(|(name, line)| format!("('{name}', {line}, {name}), ")).collect();
        let prologue = prologue(&facts);
        let epilogue = format!("__main([{invariants}])\n");
        let is_wanted = |name: &str| {
            facts.attributes.contains(name) || facts.read_variables.contains("getattr")
        };
        let before =
            library::link(&[&*prologue, &learner_code, &epilogue].concat(), &is_wanted) + &prologue;

        let offset = before.lines().count();
        let generated_lines = LineIndex::new(&learner_code);
        let reparsed = parse_module(&learner_code).map_err(|error| Failure {
            message: format!("SyntaxError: {}", error.error),
            frames: Vec::new(),
        })?;
        let pairs = statement_offsets(reparsed.suite()).into_iter().zip(statement_offsets(&body));
        let mut map: Vec<(usize, usize)> = pairs
            .map(|(new, old)| (offset + generated_lines.line_number(new), lines.line_number(old)))
            .collect();
        map.sort_unstable();
        let end = offset + learner_code.lines().count() + 1;

        let options = CompileOptions { assert_message_annotations: AssertMessageAnnotations::Off };
        let inputs = INPUT_VARIABLES.map(str::to_string).to_vec();
        let monty_run =
            MontyRun::new([before, learner_code, epilogue].concat(), "program.py", inputs, options)
                .map_err(|error| map_error(&error, &map, end))?;
        let has_invariants = !invariants.is_empty();
        let hook_warning = hook_warning(&functions, &facts);
        let show_line = functions.iter().rfind(|(name, _)| name == "show").map(|(_, line)| *line);
        Ok(CompiledProgram {
            monty_run,
            line_map: map,
            epilogue_line: end,
            has_invariants,
            show_line,
            hook_warning,
            reference_snapshot: OnceCell::new(),
        })
    }

    /// Converts an interpreter error into a failure whose line numbers refer to the learner's source code.
    pub(super) fn map_error(&self, error: &MontyException) -> Failure {
        map_error(error, &self.line_map, self.epilogue_line)
    }
}

/// Binds the built-ins and modules that a program uses without defining them.
fn prologue(facts: &ProgramFacts) -> String {
    let mut code = String::new();
    // Bind each function name to a stub until the function's definition runs. Otherwise the interpreter would forward a
    // call to the still undefined name to the host, and that call's arguments could be of unlimited size.
    for name in facts.functions.iter().filter(|name| !is_generated_name(name)) {
        code += &format!("{name} = __undefined('{name}')\n");
    }

    for name in facts.read_variables.iter().map(String::as_str).chain(HOOK_FUNCTIONS) {
        if library::has_builtin(name) {
            code += &format!("{name} = __builtin_{name}\n");
        } else if PRELOADED_MODULES.contains(&name) {
            code += &format!("{name} = __module_{name}\n");
        }
    }
    code
}

/// Returns the offset of each statement and `elif`, in the order in which the syntax tree is traversed.
fn statement_offsets(body: &[Stmt]) -> Vec<TextSize> {
    let mut starts = Vec::new();
    inspect_all(body, &mut |node| {
        let AstNode::Stmt(stmt) = node else { return };
        starts.push(stmt.start());
        if let Stmt::If(it) = stmt {
            starts.extend(it.elif_else_clauses.iter().map(Ranged::start));
        }
    });
    starts
}

fn map_error(error: &MontyException, lines: &[(usize, usize)], end: usize) -> Failure {
    let frame = |frame: &monty_types::StackFrame| {
        let generated = Some(frame.start.line as usize).filter(|line| *line < end)?;
        let index = lines.partition_point(|(line, _)| *line <= generated).checked_sub(1)?;
        let function = frame.frame_name.clone().filter(|name| !name.starts_with('<'));
        Some(Frame { line: lines[index].1, function })
    };

    let mut frames: Vec<Frame> = error.traceback().iter().filter_map(frame).collect();
    frames.dedup_by_key(|frame| frame.line);
    if frames.len() > 2 * TRACEBACK_FRAMES_PER_END {
        frames.drain(TRACEBACK_FRAMES_PER_END..frames.len() - TRACEBACK_FRAMES_PER_END);
    }

    // The runtime encodes the message of an exception after a NUL-delimited prefix; see `__raised` in
    // runtime/exceptions.py.
    let own = error.message().and_then(|text| text.strip_prefix('\0')?.split_once('\0'));
    let message = own.map_or_else(|| error.summary(), |(_, message)| message.to_string());
    let message = message.replace("__builtin_", "").replace("__Lazy", "generator").replace(
        " and no __dict__ for setting new attributes",
        "; keep the value in a variable, a dictionary or an object of your own class",
    );
    Failure { frames, message: abridge(&message) }
}

/// Returns a warning if a function's name is probably a misspelling of a function that the runtime calls, such as
/// `receive`.
fn hook_warning(functions: &[(String, usize)], facts: &ProgramFacts) -> Option<Failure> {
    functions.iter().find_map(|(name, line)| {
        let is_missing =
            |hook: &&str| facts.is_builtin(hook) && !facts.read_variables.contains(name);
        let hook = HOOK_FUNCTIONS
            .into_iter()
            .filter(is_missing)
            .find(|hook| is_misspelling(name, hook))?;
        Some(Failure::at(*line, format!("{name}() is never called: did you mean {hook}()?")))
    })
}

/// Returns whether `name` differs from `hook` only in letter case, in an `on_` prefix, or by about one letter.
fn is_misspelling(name: &str, hook: &str) -> bool {
    let name = name.to_lowercase();
    let name = name.trim_start_matches("on_");
    let hook = hook.trim_start_matches("on_");
    let same = |pair: &(u8, u8)| pair.0 == pair.1;
    let prefix = name.bytes().zip(hook.bytes()).take_while(same).count();
    let suffix = name.bytes().rev().zip(hook.bytes().rev()).take_while(same).count();
    let different = name.len().max(hook.len()).saturating_sub(prefix + suffix);
    different <= 1 || (different == 2 && name.len() == hook.len())
}
