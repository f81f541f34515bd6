//! The `change` command, which alters a part while it runs.

use crate::language::settings::RATE_MAX;
use crate::language::syntax::{self, ColumnError, unknown_word_message};
use crate::language::{Clauses, Design, Part, apply_settings, read_clauses};

/// A part's current configuration. It includes the changes that an operator has made, and those changes survive a
/// crash.
#[derive(Clone, Debug, PartialEq)]
pub struct Deployment {
    /// The part, with its current settings.
    pub part: Part,
    /// For each outgoing call, the index of the called part and the call's current clauses.
    pub calls: Vec<(usize, Clauses)>,
}

impl Deployment {
    /// Returns the part's initial deployment, as declared in the design.
    pub fn new(design: &Design, index: usize) -> Deployment {
        let calls = design.calls_from(index).map(|call| (call.to, call.clauses.clone())).collect();
        Deployment { part: design.parts[index].clone(), calls }
    }

    /// Returns a copy of the deployment with `change` applied, such as `threads=16` or `db: timeout 200ms`.
    pub fn with_change(&self, design: &Design, change: &str) -> Result<Deployment, String> {
        let mut changed = self.clone();
        changed.apply(design, change).map_err(|(_, message)| message)?;
        Ok(changed)
    }

    fn apply(&mut self, design: &Design, change: &str) -> Result<(), ColumnError> {
        let (words, part) = (syntax::tokenize(change), &mut self.part);
        if let [callee, colon, clauses @ ..] = &words[..]
            && colon.text == ":"
        {
            let name = |index: usize| design.parts[index].name.as_str();
            if self.calls.is_empty() {
                return callee.error(format!("{} makes no calls", part.name));
            }
            if self.calls.iter().all(|(to, _)| name(*to) != callee.text) {
                let known = self.calls.iter().map(|(to, _)| name(*to));
                return callee.error(unknown_word_message(
                    &callee.text,
                    &format!("called by {}", part.name),
                    known,
                ));
            }
            let written = syntax::parse_clauses(clauses)?;
            let new = read_clauses(part.kind, &written)?;
            let has_share = written.iter().any(|clause| clause.keyword.text == "share");
            for (_, old) in self.calls.iter_mut().filter(|(to, _)| name(*to) == callee.text) {
                // Only the policies are replaced. Released outages also use a change to switch on a call with `share 0%`.
                *old = Clauses {
                    is_optional: old.is_optional || new.is_optional,
                    calls_each_replica: old.calls_each_replica || new.calls_each_replica,
                    share: if has_share || old.share.0 == 0 { new.share } else { old.share },
                    ..new.clone()
                };
            }
            return Ok(());
        }
        let replicas = part.replicas();
        apply_settings(&mut part.values, part.kind.keyword(), &syntax::parse_settings(&words)?)?;
        if part.replicas() != replicas {
            return Err((
                1,
                "replicas cannot be added or removed during a run; edit the design instead".into(),
            ));
        }
        let others: u64 = design
            .parts
            .iter()
            .filter(|other| other.id != part.id)
            .map(|other| other.values.count("rate"))
            .sum();
        if others + part.values.count("rate") > RATE_MAX {
            return Err((
                1,
                format!(
                    "all users together send at most {RATE_MAX} requests per second; use a surge for more"
                ),
            ));
        }
        Ok(())
    }
}
