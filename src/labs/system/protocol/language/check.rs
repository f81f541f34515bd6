//! Parses and validates a text as a [`Design`], or reports its first error.

use faultline_kit::design::TextError;
use faultline_sim::{NodeId, Ppm};

use super::settings::{self, RATE_MAX, Setting, SettingValues, truncate_word};
use super::syntax::{
    self, Assignment, Clause, ColumnError, Statement, Token, unknown_word_message,
};
use super::{Call, Clauses, Design, DesignPartKind, Goal, Part, Policy};

/// Maximum number of nodes, counting replicas.
pub const NODES_MAX: usize = 24;
/// Maximum number of calls.
pub const CALLS_MAX: usize = 30;
/// Maximum number of goals.
pub const GOALS_MAX: usize = 3;

/// Names that a part cannot have, because scripts use them as keywords or selectors.
const RESERVED_NAMES: [&str; 8] = ["all", "down", "ejected", "it", "not", "say", "sent", "the"];

fn error_on_line(line: usize) -> impl Fn(ColumnError) -> TextError {
    move |(column, message)| TextError { line, column, message }
}

impl Design {
    /// Parses and checks a text. Parts may be declared after the calls that name them.
    pub fn parse(text: &str) -> Result<Design, TextError> {
        let mut design = Design { parts: Vec::new(), calls: Vec::new(), goals: Vec::new() };
        let mut others = Vec::new();
        for (line, code) in (1..).zip(text.lines()) {
            match syntax::parse_statement(code).map_err(error_on_line(line))? {
                Some(Statement::Part { kind, name, settings }) => {
                    design.add_part(kind, &name, &settings, line).map_err(error_on_line(line))?
                }
                Some(other) => others.push((line, other)),
                None => {}
            }
        }

        let Some(users) = design.parts.iter().position(|part| part.kind == DesignPartKind::Users)
        else {
            return Err(error_on_line(1)((
                1,
                "a design needs users; add a line such as `users people rate=50`".into(),
            )));
        };

        for (line, statement) in others {
            match statement {
                Statement::Call { from, to, clauses } => {
                    design.add_call(&from, &to, &clauses, line)
                }
                Statement::Goal { part, share, within } => {
                    design.add_goal(part.as_ref(), users, [&share, &within], line)
                }
                Statement::Part { .. } => Ok(()),
            }
            .map_err(error_on_line(line))?;
        }

        for (index, part) in design.parts.iter().enumerate() {
            if !part.kind.is_server() && design.calls_from(index).next().is_none() {
                let is_target = |(other, it): &(usize, &Part)| {
                    it.kind.is_server() && !design.reaches(*other, index)
                };
                let target = design
                    .parts
                    .iter()
                    .enumerate()
                    .find(is_target)
                    .map_or("NAME", |(_, it)| &it.name);

                let message = format!(
                    "`{0}` needs exactly one call; add a line such as `{0} -> {target}`",
                    part.name
                );
                return Err(error_on_line(part.line)((1, message)));
            }
        }

        if design.goals.is_empty() {
            let defaults = SettingValues::new(&settings::GOAL);
            design.goals.push(Goal {
                part: users,
                share: defaults.share("goal"),
                time_limit: defaults.span("within"),
                line: None,
            });
        }
        Ok(design)
    }

    fn add_part(
        &mut self,
        kind: DesignPartKind,
        name: &Token,
        settings: &[Assignment],
        line: usize,
    ) -> Result<(), ColumnError> {
        let id = read_name(name)?;
        if let Some(other) = self.parts.iter().find(|part| part.id == id) {
            return name.error(format!(
                "`{}` is already declared in line {}; choose another name",
                name.text, other.line
            ));
        }

        let mut values = SettingValues::new(super::settings_of(kind));
        apply_settings(&mut values, kind.keyword(), settings)?;
        self.parts.push(Part { kind, name: name.text.clone(), id, values, line });

        let value_of = |wanted: &str| {
            settings.iter().find(|(name, _)| name.text == wanted).map_or(name, |(_, value)| value)
        };
        let nodes = self.node_count();
        if nodes > NODES_MAX {
            let message = format!(
                "a design has at most {NODES_MAX} nodes, counting replicas, but this line brings the total to {nodes}"
            );
            return value_of("replicas").error(message);
        }

        let rate: u64 = self.parts.iter().map(|part| part.values.count("rate")).sum();
        if rate > RATE_MAX {
            return value_of("rate").error(format!(
                "all users together send at most {RATE_MAX} requests per second, not {rate}"
            ));
        }
        Ok(())
    }

    fn resolve_part_name(&self, name: &Token) -> Result<usize, ColumnError> {
        let index = |text: &str| self.parts.iter().position(|part| part.name == text);
        if let Some(index) = index(&name.text) {
            return Ok(index);
        }

        let bare = name.text.trim_end_matches(|letter: char| letter.is_ascii_digit());
        match index(bare) {
            Some(_) => name
                .error(format!("name the part, not one of its replicas; did you mean `{bare}`?")),
            None => name.error(unknown_word_message(
                &name.text,
                "a declared part",
                self.parts.iter().map(|part| part.name.as_str()),
            )),
        }
    }

    fn add_call(
        &mut self,
        from: &Token,
        to: &Token,
        clauses: &[Clause],
        line: usize,
    ) -> Result<(), ColumnError> {
        let caller = self.resolve_part_name(from)?;
        let callee = self.resolve_part_name(to)?;
        let kind = self.parts[caller].kind;
        let target = self.parts[callee].kind;
        let name = &from.text;
        let other = &to.text;

        if kind == DesignPartKind::Database {
            return from.error(format!("a database makes no calls; declare `{name}` as a service"));
        }
        if target == DesignPartKind::Users {
            return to.error(format!("users cannot be called; did you mean `{other} -> {name}`?"));
        }
        if matches!(kind, DesignPartKind::Balancer | DesignPartKind::Queue) && !target.is_server() {
            return to.error(format!(
                "a {} calls a service or a database, but `{other}` is a {}",
                kind.keyword(),
                target.keyword()
            ));
        }

        if let Some(earlier) = self.calls_from(caller).find(|_| kind != DesignPartKind::Service) {
            let line = earlier.line;
            return from.error(format!("`{name}` already has its one call in line {line}; only a service makes several calls"));
        }
        if let Some(earlier) = self.calls_from(caller).find(|call| call.to == callee) {
            return to.error(format!(
                "`{name}` already calls `{other}` in line {}; remove one of the calls",
                earlier.line
            ));
        }

        if self.reaches(callee, caller) {
            return to.error(format!("this call creates a cycle, because `{other}` leads back to `{name}`; remove one of the calls"));
        }
        if self.calls.len() == CALLS_MAX {
            return from.error(format!("a design has at most {CALLS_MAX} calls"));
        }

        self.calls.push(Call {
            from: caller,
            to: callee,
            clauses: read_clauses(kind, clauses)?,
            line,
        });
        Ok(())
    }

    fn add_goal(
        &mut self,
        name: Option<&Token>,
        users: usize,
        [share, within]: [&Token; 2],
        line: usize,
    ) -> Result<(), ColumnError> {
        let part = name.map_or(Ok(users), |name| self.resolve_part_name(name))?;
        let kind = self.parts[part].kind;
        if let Some(name) = name
            && !matches!(kind, DesignPartKind::Users | DesignPartKind::Queue)
        {
            return name.error(format!(
                "a goal applies to users or a queue, but `{}` is a {}",
                name.text,
                kind.keyword()
            ));
        }

        if self.goals.len() == GOALS_MAX {
            return Err((1, format!("a design has at most {GOALS_MAX} goals")));
        }

        let values = read_arguments(&settings::GOAL, &[share, within])?;
        self.goals.push(Goal {
            part,
            share: values.share("goal"),
            time_limit: values.span("within"),
            line: Some(line),
        });
        Ok(())
    }
}

fn read_name(name: &Token) -> Result<NodeId, ColumnError> {
    let text = name.text.as_str();
    let shown = truncate_word(&name.text);
    let letters: String = text.chars().filter(|letter| letter.is_alphabetic()).collect();
    if RESERVED_NAMES.contains(&text) {
        return name.error(format!("`{text}` is a reserved word in scripts; choose another name"));
    }

    match NodeId::named(&letters) {
        Some(id) if letters == text => Ok(id),
        Some(_) => name.error(format!(
            "`{shown}` is not a valid name: use only letters from a to z; did you mean `{letters}`?"
        )),
        None => name.error(format!(
            "`{shown}` is not a valid name: use 1 to {} letters from a to z",
            NodeId::NAME_MAX
        )),
    }
}

/// Applies the settings from the text to `values`. `owner` is the keyword of the part or policy to which the settings
/// belong, and is used in error messages.
pub fn apply_settings(
    values: &mut SettingValues,
    owner: &str,
    settings: &[Assignment],
) -> Result<(), ColumnError> {
    let table: Vec<&Setting> = values.iter().map(|(setting, _)| setting).collect();
    for (position, (name, value)) in settings.iter().enumerate() {
        let Some(index) = table.iter().position(|setting| setting.name == name.text) else {
            return name.error(unknown_word_message(
                &name.text,
                &format!("a setting of `{owner}`"),
                table.iter().map(|setting| setting.name),
            ));
        };
        if settings[..position].iter().any(|(earlier, _)| earlier.text == name.text) {
            return name.error(format!("`{}` is set twice; remove one", name.text));
        }

        values.set(index, table[index].parse(&value.text).or_else(|message| value.error(message))?);
    }
    Ok(())
}

fn read_arguments(
    table: &'static [Setting],
    arguments: &[&Token],
) -> Result<SettingValues, ColumnError> {
    let mut values = SettingValues::new(table);
    for (index, (setting, word)) in table.iter().zip(arguments).enumerate() {
        values.set(index, setting.parse(&word.text).or_else(|message| word.error(message))?);
    }
    Ok(values)
}

/// Checks the clauses of a call, and adds the default timeout if the call has no timeout. `caller` is the kind of part
/// that makes the call.
pub fn read_clauses(caller: DesignPartKind, written: &[Clause]) -> Result<Clauses, ColumnError> {
    let mut clauses = Clauses {
        policies: Vec::new(),
        is_optional: false,
        calls_each_replica: false,
        share: Ppm::ALWAYS,
        hedge: None,
        passes_deadline: false,
    };

    for (index, Clause { keyword, argument, settings }) in written.iter().enumerate() {
        let word = keyword.text.as_str();
        if caller == DesignPartKind::Queue {
            return keyword.error("a queue's call has no policies; set `redeliver` and `deliveries` on the queue instead");
        }

        let (most, times) = if word == "timeout" { (2, "twice") } else { (1, "once") };
        if written[..index].iter().filter(|earlier| earlier.keyword.text == word).count() == most {
            return keyword.error(format!("a call can have `{word}` at most {times}; remove one"));
        }
        if matches!(word, "optional" | "each" | "share") && caller != DesignPartKind::Service {
            return keyword.error(format!("only a service's calls can have `{word}`; remove it"));
        }
        if word == "deadline" && caller == DesignPartKind::Users {
            return keyword.error(
                "users have no caller whose deadline they could pass on; use a `timeout` instead",
            );
        }

        let read = |table| {
            let mut values = read_arguments(table, argument.as_ref().as_slice())?;
            apply_settings(&mut values, word, settings).map(|()| values)
        };
        match word {
            "timeout" => {
                clauses.policies.push(Policy::Timeout(read(&settings::TIMEOUT)?.span(word)))
            }
            "bulkhead" => {
                clauses.policies.push(Policy::Bulkhead(read(&settings::BULKHEAD)?.count(word)))
            }
            "retry" => clauses.policies.push(Policy::Retry(read(&settings::RETRY)?)),
            "breaker" => clauses.policies.push(Policy::Breaker(read(&settings::BREAKER)?)),
            "share" => clauses.share = read(&settings::SHARE)?.share(word),
            "hedge" => clauses.hedge = Some(read(&settings::HEDGE)?.span(word)),
            "deadline" => clauses.passes_deadline = true,
            "optional" => clauses.is_optional = true,
            _ => clauses.calls_each_replica = true,
        }
    }

    if !clauses.policies.iter().any(|policy| matches!(policy, Policy::Timeout(_))) {
        clauses
            .policies
            .push(Policy::Timeout(SettingValues::new(&settings::TIMEOUT).span("timeout")));
    }
    Ok(clauses)
}
