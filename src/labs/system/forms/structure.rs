//! Adds, connects, renames and removes parts. A new part is wired in at once, so the design stays valid.

use faultline_kit::design::Subject;
use faultline_sim::NodeId;

use super::document::Document;
use crate::language::syntax::{Statement, Token};
use crate::language::{CALLS_MAX, Design, Kind, NODES_MAX, Part};

/// Returns the names for new parts of a kind, in order. A name cannot end in a digit, which would denote a replica.
fn default_names(kind: Kind) -> &'static [&'static str] {
    match kind {
        Kind::Users => &["people", "guests", "admins", "bots"],
        Kind::Balancer => &["lb", "proxy", "router", "gateway"],
        Kind::Service => &["web", "api", "search", "pay", "mail", "ads"],
        Kind::Cache => &["cache", "sessions", "pages", "prices"],
        Kind::Queue => &["jobs", "tasks", "events"],
        Kind::Database => &["db", "orders", "accounts", "archive", "stock"],
    }
}

/// Returns an unused name for a new part.
fn fresh_name(design: &Design, kind: Kind, preferred: &[&str]) -> String {
    let lettered = ('b'..='z').map(|letter| format!("{}{letter}", kind.default_name()));
    let mut names = preferred.iter().map(|name| name.to_string()).chain(lettered);
    names
        .find(|name| design.parts.iter().all(|part| part.name != *name))
        .expect("there are more names than parts")
}

fn last_call_line(design: &Design) -> usize {
    design.calls.iter().map(|call| call.line).max().expect("users make a call")
}

/// Adds a part next to the selected one, or else where such a part usually goes. Returns the new part.
pub fn add(
    design: &Design,
    document: &mut Document,
    kind: Kind,
    selected: Option<usize>,
) -> Result<Subject, String> {
    if design.node_count() == NODES_MAX {
        return Err(format!(
            "a design has at most {NODES_MAX} nodes, counting replicas; remove one first"
        ));
    }
    let parts = &design.parts;
    let find = |fits: &dyn Fn(usize) -> bool| {
        selected.into_iter().chain(0..parts.len()).find(|index| fits(*index))
    };
    let is_behind = |index: usize, kinds: &[Kind]| {
        design.calls_to(index).any(|call| kinds.contains(&parts[call.from].kind))
    };
    let service = || {
        find(&|index| parts[index].kind == Kind::Service)
            .map(|index| &parts[index].name)
            .ok_or("add a service first")
    };
    let name = fresh_name(design, kind, default_names(kind));
    let (mut declarations, mut calls) = (vec![format!("{} {name}", kind.keyword())], Vec::new());
    // Redirects all calls to a part to the new part, which then calls the original one.
    let mut intercept = |index: usize| {
        design.calls_to(index).for_each(|call| document.redirect(call.line, &name));
        format!("{name} -> {}: timeout 1s", parts[index].name)
    };
    match kind {
        Kind::Users => {
            let first = design
                .calls
                .iter()
                .find(|call| parts[call.from].kind == Kind::Users)
                .expect("users make a call");
            declarations[0].push_str(" rate=10");
            calls.push(format!("{name} -> {}: timeout 2s", parts[first.to].name));
        }
        Kind::Balancer => {
            let server = find(&|index| {
                parts[index].kind.is_server() && !is_behind(index, &[Kind::Balancer, Kind::Queue])
            });
            calls.push(intercept(
                server.ok_or("every server already has a balancer or a queue in front of it")?,
            ));
        }
        Kind::Cache => match find(&|index| {
            parts[index].kind == Kind::Database
                && !is_behind(index, &[Kind::Cache, Kind::Balancer, Kind::Queue])
        }) {
            Some(database) => calls.push(intercept(database)),
            None => {
                let database = fresh_name(design, Kind::Database, default_names(Kind::Database));
                declarations.push(format!("database {database}"));
                calls.extend([
                    format!("{} -> {name}: timeout 1s", service()?),
                    format!("{name} -> {database}: timeout 1s"),
                ]);
            }
        },
        Kind::Queue => {
            let worker = fresh_name(design, Kind::Service, &["worker", "mailer", "indexer"]);
            declarations.push(format!("service {worker}"));
            calls.extend([
                format!("{} -> {name}: timeout 1s", service()?),
                format!("{name} -> {worker}"),
            ]);
        }
        Kind::Service | Kind::Database => {
            calls.extend(service().map(|caller| format!("{caller} -> {name}: timeout 1s")))
        }
    }
    let last_part = parts[parts.len() - 1].line;
    declarations.into_iter().for_each(|line| document.insert_after(last_part, line));
    calls.into_iter().for_each(|line| document.insert_after(last_call_line(design), line));
    Ok(NodeId::named(&name).map_or(Subject::Whole, Subject::Part))
}

/// Iterates over the parts that a part does not call yet, and may call.
pub fn connectable_targets(design: &Design, from: usize) -> impl Iterator<Item = &Part> {
    let kind = design.parts[from].kind;
    let is_allowed = move |(index, part): &(usize, &Part)| {
        let fits = match kind {
            Kind::Database => false,
            Kind::Balancer | Kind::Queue => part.kind.is_server(),
            Kind::Service => part.kind != Kind::Users && design.calls.len() < CALLS_MAX,
            Kind::Users | Kind::Cache => part.kind != Kind::Users,
        };
        fits && !design.reaches(*index, from)
            && design.calls_from(from).all(|call| call.to != *index)
    };
    design.parts.iter().enumerate().filter(is_allowed).map(|(_, part)| part)
}

/// Gives a service another call, or redirects the one call of any other part. Returns that call.
pub fn connect(
    design: &Design,
    document: &mut Document,
    from: usize,
    name: &str,
) -> Result<Subject, String> {
    let part = &design.parts[from];
    let to = connectable_targets(design, from)
        .find(|to| to.name == name)
        .ok_or_else(|| format!("{} cannot call {name}", part.name))?;
    match design.calls_from(from).next().filter(|_| part.kind != Kind::Service) {
        Some(call) => document.redirect(call.line, name),
        None => document
            .insert_after(last_call_line(design), format!("{} -> {name}: timeout 1s", part.name)),
    }
    Ok(Subject::Call(part.id, to.id))
}

/// Renames a part in all statements.
pub fn rename(document: &mut Document, old: &str, new: &str) {
    document.change_all(|statement| {
        let names = match statement {
            Statement::Part { name, .. } => vec![name],
            Statement::Call { from, to, .. } => vec![from, to],
            Statement::Goal { part, .. } => part.iter_mut().collect(),
        };
        names.into_iter().filter(|name| name.text == old).for_each(|name| *name = Token::new(new));
    });
}

/// Removes a part with its calls and goals. Where possible, its callers are redirected to the first of its callees that
/// they may call.
pub fn remove(design: &Design, document: &mut Document, index: usize) -> Result<(), String> {
    let part = &design.parts[index];
    if part.kind == Kind::Users
        && design.parts.iter().filter(|part| part.kind == Kind::Users).count() == 1
    {
        return Err("a design needs users".into());
    }
    for call in design.calls_to(index) {
        let caller = &design.parts[call.from];
        let is_reachable = |next: &&Part| {
            connectable_targets(design, call.from).any(|target| target.id == next.id)
        };
        match design.calls_from(index).map(|next| &design.parts[next.to]).find(is_reachable) {
            Some(next) => document.redirect(call.line, &next.name),
            None if caller.kind == Kind::Service => document.remove(call.line),
            None => {
                return Err(format!(
                    "{0} would have nothing to call; redirect or remove {0} first",
                    caller.name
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
