//! The `change` command, which alters a part while it runs.

use faultline_sim::{NodeId, Ppm, Span, tr};

use super::language::settings::RATE_MAX;
use super::language::syntax::{self, ColumnError, unknown_word_message};
use super::language::{
    Clauses, Design, DesignPartKind, Part, Policy, apply_settings, read_clauses,
};

/// A part's current configuration. It includes the changes that an operator has made, and those changes survive a
/// crash.
#[derive(Clone, Debug, PartialEq)]
pub struct Deployment {
    /// The part, with its current settings.
    pub part: Part,
    /// For each outgoing call, the index of the called part and the call's current clauses.
    pub calls: Vec<(usize, Clauses)>,
    /// The replicas to which this part sends no calls.
    pub drained: Vec<NodeId>,
    /// The defects of a server.
    pub defects: Defects,
    /// A balancer counts a health check as failed if its answer takes longer.
    pub check_timeout: Option<Span>,
}

/// The defects of a server's release or host. Unlike faults, they survive a restart.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Defects {
    /// The share of requests whose work fails.
    pub error_share: Ppm,
    /// The time that is added to the work of each request.
    pub stall: Span,
}

impl Defects {
    /// The state of a sound server.
    pub const NONE: Defects = Defects { error_share: Ppm::NEVER, stall: Span::ZERO };
}

impl Deployment {
    /// Returns the part's initial deployment, as declared in the design.
    pub fn new(design: &Design, index: usize) -> Deployment {
        let calls = design.calls_from(index).map(|call| (call.to, call.clauses.clone())).collect();
        Deployment {
            part: design.parts[index].clone(),
            calls,
            drained: Vec::new(),
            defects: Defects::NONE,
            check_timeout: None,
        }
    }

    /// Returns a copy of the deployment with `change` applied, such as `threads=16` or `db: timeout 200ms`.
    pub fn with_change(&self, design: &Design, change: &str) -> Result<Deployment, String> {
        let mut changed = self.clone();
        if let [name, sign, value] = &syntax::tokenize(change)[..]
            && sign.text == "="
            && changed.apply_runtime_setting(design, &name.text, &value.text)?
        {
            return Ok(changed);
        }
        changed.apply(design, change).map_err(|(_, message)| message)?;
        Ok(changed)
    }

    /// Applies a setting that exists only during a run. Returns false if `name` is not such a setting.
    fn apply_runtime_setting(
        &mut self,
        design: &Design,
        name: &str,
        value: &str,
    ) -> Result<bool, String> {
        let policies = self.calls.iter_mut().map(|(_, clauses)| &mut clauses.policies);

        match (name, value) {
            ("errors", _) if self.part.kind.is_server() => {
                self.defects.error_share = value.parse()?
            }
            ("stall", _) if self.part.kind.is_server() => match value.parse()? {
                stall if stall <= Span::from_secs(600) => self.defects.stall = stall,
                _ => return Err("a server can stall for at most 600s".into()),
            },
            ("retries", "off") => {
                policies.for_each(|all| all.retain(|it| !matches!(it, Policy::Retry(_))))
            }
            ("retries", _) => return Err("expected `retries=off`".into()),
            ("timeouts", "half") => {
                for policy in policies.flatten() {
                    if let Policy::Timeout(time) = policy {
                        *time = Span(time.us() / 2).max(Span::from_ms(1));
                    }
                }
            }
            ("timeouts", _) => return Err("expected `timeouts=half`".into()),
            ("checks", _) if self.part.kind == DesignPartKind::Balancer => {
                self.check_timeout = Some(value.parse()?)
            }
            ("policies", "designed") => {
                let index = design.index_of(self.part.id).expect("the part is from this design");
                self.calls = Deployment::new(design, index).calls;
                self.check_timeout = None;
            }
            ("policies", _) => return Err("expected `policies=designed`".into()),
            ("drain" | "undrain", _) => {
                let calls = self.calls.iter().filter(|(_, clauses)| !clauses.calls_each_replica);
                let mut replicas = calls.flat_map(|(to, _)| design.parts[*to].nodes());
                let replica = replicas.find(|it| it.to_string() == value).ok_or_else(|| {
                    format!(
                        "`{name}` needs one replica that {} calls without `each`, such as `web2`",
                        self.part.name
                    )
                })?;
                self.drained.retain(|it| *it != replica);
                self.drained.extend((name == "drain").then_some(replica));
            }
            _ => return Ok(false),
        }
        Ok(true)
    }

    fn apply(&mut self, design: &Design, change: &str) -> Result<(), ColumnError> {
        let words = syntax::tokenize(change);
        let part = &mut self.part;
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
                tr!("replicas cannot be added or removed during a run; edit the design instead")
                    .into(),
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
                tr!(
                    "all users together send at most {RATE_MAX} requests per second; use a surge for more"
                ),
            ));
        }
        Ok(())
    }
}
