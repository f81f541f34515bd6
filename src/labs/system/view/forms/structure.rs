//! Adds, connects, renames and removes parts. A new part is immediately connected to the existing parts, so the design
//! stays valid.

use faultline_kit::design::FormSubject;
use faultline_sim::{NodeId, tr};

use super::document::Document;
use crate::protocol::language::syntax::{Statement, Token};
use crate::protocol::language::{CALLS_MAX, Design, DesignPartKind, GOALS_MAX, NODES_MAX, Part};

/// Returns the default names for new parts of this kind, in order of preference. A name cannot end in a digit, because
/// a trailing digit denotes a replica.
fn default_names(kind: DesignPartKind) -> &'static [&'static str] {
    match kind {
        DesignPartKind::Users => &["people", "guests", "admins", "bots"],
        DesignPartKind::Balancer => &["lb", "proxy", "router", "gateway"],
        DesignPartKind::Service => &["web", "api", "search", "pay", "mail", "ads"],
        DesignPartKind::Cache => &["cache", "sessions", "pages", "prices"],
        DesignPartKind::Queue => &["jobs", "tasks", "events"],
        DesignPartKind::Database => &["db", "orders", "accounts", "archive", "stock"],
    }
}

/// Returns an unused name for a new part.
fn fresh_name(design: &Design, kind: DesignPartKind, preferred: &[&str]) -> String {
    let lettered = ('b'..='z').map(|letter| format!("{}{letter}", kind.default_name()));
    let mut names = preferred.iter().map(|name| name.to_string()).chain(lettered);
    names
        .find(|name| design.parts.iter().all(|part| part.name != *name))
        .expect("there are more names than parts")
}

fn last_call_line(design: &Design) -> usize {
    design.calls.iter().map(|call| call.line).max().expect("users make a call")
}

/// Adds a part next to the selected part. If no suitable part is selected, the new part goes where parts of its kind
/// usually go. Returns the new part.
pub fn add_part(
    design: &Design,
    document: &mut Document,
    kind: DesignPartKind,
    selected: Option<usize>,
) -> Result<FormSubject, String> {
    if design.node_count() == NODES_MAX {
        return Err(tr!(
            "a design has at most {NODES_MAX} nodes, counting replicas; remove one first"
        ));
    }

    let name = fresh_name(design, kind, default_names(kind));
    declare_and_connect(design, document, kind, &name, selected)?;

    // Users do not wait for jobs, so only a goal of its own reveals a stalled queue.
    if kind == DesignPartKind::Queue && design.goals.len() < GOALS_MAX {
        if design.goals[0].line.is_none() {
            // The default goal applies only while no goal is written.
            document.append(format!("goal {}", design.goals[0]));
        }
        document.append(format!("goal {name} 95% within 1s"));
    }
    Ok(NodeId::named(&name).map_or(FormSubject::Whole, FormSubject::Part))
}

/// Iterates over the parts that the part `from` may call and does not call yet.
pub fn connectable_targets(design: &Design, from: usize) -> impl Iterator<Item = &Part> {
    let kind = design.parts[from].kind;
    let is_allowed = move |(index, part): &(usize, &Part)| {
        let fits = match kind {
            DesignPartKind::Database => false,
            DesignPartKind::Balancer | DesignPartKind::Queue => part.kind.is_server(),
            DesignPartKind::Service => {
                part.kind != DesignPartKind::Users && design.calls.len() < CALLS_MAX
            }
            DesignPartKind::Users | DesignPartKind::Cache => part.kind != DesignPartKind::Users,
        };
        fits && !design.reaches(*index, from)
            && design.calls_from(from).all(|call| call.to != *index)
    };

    design.parts.iter().enumerate().filter(is_allowed).map(|(_, part)| part)
}

/// Connects the part `from` to the part called `name`, and returns the call. If `from` is a service, it gains an
/// additional call. Any other kind of part can have only one call, so its existing call is redirected.
pub fn connect_parts(
    design: &Design,
    document: &mut Document,
    from: usize,
    name: &str,
) -> Result<FormSubject, String> {
    let part = &design.parts[from];
    let to = connectable_targets(design, from)
        .find(|to| to.name == name)
        .ok_or_else(|| connection_error(design, from, name))?;
    match design.calls_from(from).next().filter(|_| part.kind != DesignPartKind::Service) {
        Some(call) => document.redirect_call(call.line, name),
        None => document
            .insert_after(last_call_line(design), format!("{} -> {name}: timeout 1s", part.name)),
    }

    Ok(FormSubject::Call(part.id, to.id))
}

/// Says why the part `from` cannot be connected to the part called `name`.
fn connection_error(design: &Design, from: usize, name: &str) -> String {
    let Part { name: caller, kind, .. } = &design.parts[from];
    let Some(to) = design.parts.iter().position(|part| part.name == name) else {
        return tr!("there is no part called {name}");
    };

    match kind {
        _ if design.calls_from(from).any(|call| call.to == to) => {
            tr!("{caller} already calls {name}")
        }
        DesignPartKind::Database => {
            tr!("{caller} cannot call {name}: a database makes no calls")
        }
        _ if design.parts[to].kind == DesignPartKind::Users => {
            tr!("{caller} cannot call {name}: users only send requests")
        }
        _ if design.reaches(to, from) => {
            tr!("{caller} cannot call {name}: the calls would form a cycle")
        }
        DesignPartKind::Service => {
            tr!("a design has at most {CALLS_MAX} calls; remove one first")
        }
        _ => tr!("{caller} can call only a service or a database"),
    }
}

/// Renames a part in all statements.
pub fn rename_part(document: &mut Document, old: &str, new: &str) {
    document.edit_all_statements(|statement| {
        let names = match statement {
            Statement::Part { name, .. } => vec![name],
            Statement::Call { from, to, .. } => vec![from, to],
            Statement::Goal { part, .. } => part.iter_mut().collect(),
        };
        names.into_iter().filter(|name| name.text == old).for_each(|name| *name = Token::new(new));
    });
}

/// Removes a part with its calls and goals. Where possible, each caller of the removed part is redirected to one of the
/// removed part's callees: the first callee that this caller is allowed to call.
pub fn remove_part(design: &Design, document: &mut Document, index: usize) -> Result<(), String> {
    let part = &design.parts[index];
    if part.kind == DesignPartKind::Users
        && design.parts.iter().filter(|part| part.kind == DesignPartKind::Users).count() == 1
    {
        return Err(tr!("a design needs users").into());
    }

    for call in design.calls_to(index) {
        let caller = &design.parts[call.from];
        let is_reachable = |next: &&Part| {
            connectable_targets(design, call.from).any(|target| target.id == next.id)
        };
        match design.calls_from(index).map(|next| &design.parts[next.to]).find(is_reachable) {
            Some(next) => document.redirect_call(call.line, &next.name),
            None if caller.kind == DesignPartKind::Service => document.remove(call.line),
            None => {
                return Err(tr!(
                    "{caller} would have nothing to call; redirect or remove {caller} first",
                    caller = caller.name
                ));
            }
        }
    }

    let goals = design.goals.iter().filter(|goal| goal.part == index).filter_map(|goal| goal.line);
    design
        .calls_from(index)
        .map(|call| call.line)
        .chain(goals)
        .chain([part.line])
        .for_each(|line| document.remove(line));
    Ok(())
}

/// Writes a new part and its calls, next to the selected part if that fits.
fn declare_and_connect(
    design: &Design,
    document: &mut Document,
    kind: DesignPartKind,
    name: &str,
    selected: Option<usize>,
) -> Result<(), String> {
    use DesignPartKind::{Balancer, Cache, Database, Queue, Service, Users};
    let parts = &design.parts;
    let find = |fits: &dyn Fn(usize) -> bool| {
        selected.into_iter().chain(0..parts.len()).find(|index| fits(*index))
    };
    let is_behind = |index: usize, kinds: &[DesignPartKind]| {
        design.calls_to(index).any(|call| kinds.contains(&parts[call.from].kind))
    };

    let service = || {
        find(&|index| parts[index].kind == Service)
            .map(|index| &parts[index].name)
            .ok_or(tr!("add a service first"))
    };

    let mut declarations = vec![format!("{} {name}", kind.keyword())];
    let mut calls = Vec::new();

    // Inserts the new part in front of an existing part. All calls to the existing part are redirected to the new part,
    // and the new part calls the existing part.
    let mut intercept = |index: usize| {
        design.calls_to(index).for_each(|call| document.redirect_call(call.line, name));
        format!("{name} -> {}: timeout 1s", parts[index].name)
    };
    match kind {
        Users => {
            let first = design
                .calls
                .iter()
                .find(|call| parts[call.from].kind == Users)
                .expect("users make a call");
            declarations[0].push_str(" rate=10");
            calls.push(format!("{name} -> {}: timeout 2s", parts[first.to].name));
        }
        Balancer => {
            let server = find(&|index| {
                parts[index].kind.is_server() && !is_behind(index, &[Balancer, Queue])
            });
            calls
                .push(intercept(server.ok_or(tr!(
                    "every server already has a balancer or a queue in front of it"
                ))?));
        }
        Cache => match find(&|index| {
            parts[index].kind == Database && !is_behind(index, &[Cache, Balancer, Queue])
        }) {
            Some(database) => calls.push(intercept(database)),
            None => {
                let database = fresh_name(design, Database, default_names(Database));
                declarations.push(format!("database {database}"));
                calls.extend([
                    format!("{} -> {name}: timeout 1s", service()?),
                    format!("{name} -> {database}: timeout 1s"),
                ]);
            }
        },
        Queue => {
            let worker = fresh_name(design, Service, &["worker", "mailer", "indexer"]);
            declarations.push(format!("service {worker}"));
            calls.extend([
                format!("{} -> {name}: timeout 1s", service()?),
                format!("{name} -> {worker}"),
            ]);
        }
        Service | Database => {
            calls.extend(service().map(|caller| format!("{caller} -> {name}: timeout 1s")))
        }
    }

    let last_part = parts[parts.len() - 1].line;
    declarations.into_iter().for_each(|line| document.insert_after(last_part, line));
    calls.into_iter().for_each(|line| document.insert_after(last_call_line(design), line));
    Ok(())
}
