//! Rewrites ordinary Python into the subset that the interpreter runs.
//!
//! Each pass handles one kind of construct and calls helpers in `runtime/`, whose names begin with two underscores. A
//! pass that only supplies missing syntax ([`patterns`], [`exceptions`], [`iteration`], [`assignments`], [`classes`])
//! can be deleted once the interpreter supports that syntax. [`operators`], [`calls`] and [`meter`] also count the work
//! that the program does.

mod assignments;
mod calls;
mod classes;
mod exceptions;
pub mod facts;
mod imports;
mod iteration;
mod meter;
mod operators;
mod patterns;
mod strings;
pub mod syntax;
pub mod unsupported;

use ruff_python_ast::Suite;

use super::source::LineIndex;
use facts::ProgramFacts;
use syntax::TemporaryNames;
use unsupported::UnsupportedConstruct;

pub use calls::{METHOD_METERING, Metering};
pub use imports::PRELOADED_MODULES;

/// Lowers a learner's program, and returns the names that it defines and uses.
pub fn lower_program(
    body: &mut Suite,
    lines: &LineIndex,
) -> Result<ProgramFacts, UnsupportedConstruct> {
    let temporaries = TemporaryNames::default();
    patterns::lower(body, &temporaries);
    exceptions::lower(body, &temporaries);
    let mut facts = ProgramFacts::collect(body);
    imports::lower(body, &mut facts)?;
    lower_statements(body, &facts, &temporaries);
    meter::insert_line_tracking(body, lines);
    lower_expressions(body, &facts, &temporaries);
    Ok(facts)
}

/// Lowers a module of the library, and returns the names that it defines and uses. The module's imports are left
/// unchanged, because they refer to the interpreter's own modules.
pub fn lower_library(body: &mut Suite) -> ProgramFacts {
    let temporaries = TemporaryNames::default();
    exceptions::lower(body, &temporaries);
    let facts = ProgramFacts { uses_only_basic_features: true, ..ProgramFacts::collect(body) };
    lower_statements(body, &facts, &temporaries);
    lower_expressions(body, &facts, &temporaries);
    facts
}

fn lower_statements(body: &mut Suite, facts: &ProgramFacts, temporaries: &TemporaryNames) {
    iteration::lower(body, facts, temporaries);
    assignments::lower(body, facts, temporaries);
    classes::lower(body, temporaries);
}

fn lower_expressions(body: &mut Suite, facts: &ProgramFacts, temporaries: &TemporaryNames) {
    strings::lower(body);
    operators::lower(body, facts, temporaries);
    calls::lower(body, facts);
    meter::insert_ticks(body);
}
