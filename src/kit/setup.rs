//! The initial conditions of a run: a lab, a seed, a variant and parameters.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use faultline_sim::language::translate;
use faultline_sim::tr;

use super::{Lab, Param, Run, Variant};

/// The initial conditions of a run. Every value has been validated against the lab's tables.
///
/// `Display` gives the first line of a script, such as `lab raft seed=42 nodes=5 variant=corrected`. A learner's
/// program follows below it, with `|` before each line.
#[derive(Clone)]
pub struct Setup {
    lab: &'static Lab,
    /// The seed from which all randomness of the run derives.
    pub seed: u64,
    variant: &'static Variant,
    /// The parameters that differ from their default.
    overrides: BTreeMap<&'static str, u64>,
    /// The learner's program, if it differs from the lab's default.
    program: Option<Arc<str>>,
}

/// Maximum length of a learner's program, in bytes.
const PROGRAM_BYTES_MAX: usize = 100_000;

impl Setup {
    /// Creates a setup with the lab's corrected variant and its default parameters.
    pub fn new(lab: &'static Lab, seed: u64) -> Setup {
        Setup { lab, seed, variant: &lab.variants[0], overrides: BTreeMap::new(), program: None }
    }

    /// Returns the lab that this setup starts.
    pub fn lab(&self) -> &'static Lab {
        self.lab
    }

    /// Returns the selected variant.
    pub fn variant(&self) -> &'static Variant {
        self.variant
    }

    /// Returns the same seed and parameters with the corrected variant, and without a learner's program.
    pub fn corrected(&self) -> Setup {
        Setup { variant: &self.lab.variants[0], program: None, ..self.clone() }
    }

    /// Returns the same setup with an automatic network, for runs in which nobody makes the moves.
    pub fn with_automatic_network(&self) -> Setup {
        let mut setup = self.clone();
        if self.lab.params.iter().any(Param::is_network_switch) {
            setup.overrides.remove(crate::NETWORK.name);
        }
        setup
    }

    /// Selects a variant by name. The error lists the available variants.
    pub fn set_variant(&mut self, name: &str) -> Result<(), String> {
        self.variant = self.lab.variant(name).ok_or_else(|| {
            let names = self.lab.variants.iter().map(|variant| variant.name);
            let names = names.collect::<Vec<_>>().join(", ");
            format!("{} has no variant `{name}`; it has {names}", self.lab.id)
        })?;
        Ok(())
    }

    /// Sets a parameter to a value in the parameter's own unit. The error states what is allowed.
    pub fn set_param(&mut self, name: &str, value: u64) -> Result<(), String> {
        let param = check_param(self.lab.id, self.lab.params, name, value)?;
        if value == param.default {
            self.overrides.remove(param.name);
        } else {
            self.overrides.insert(param.name, value);
        }
        Ok(())
    }

    /// Returns a parameter's value. Panics if the lab has no such parameter.
    pub fn param(&self, name: &str) -> u64 {
        let default = || match self.lab.param(name) {
            Some(param) => param.default,
            None => panic!("{} has no parameter {name}", self.lab.id),
        };
        self.overrides.get(name).copied().unwrap_or_else(default)
    }

    /// Returns a parameter's value as written in scripts. The name `variant` gives the variant's name.
    pub fn text(&self, name: &str) -> Option<String> {
        match self.lab.param(name) {
            _ if name == "variant" => Some(self.variant.name.to_string()),
            param => param.map(|param| param.text(self.param(name))),
        }
    }

    /// Returns the program that the nodes run, or `None` if the lab is not programmable.
    pub fn program(&self) -> Option<Arc<str>> {
        let own = self.lab.program?;
        Some(self.program.clone().unwrap_or_else(|| own(self)))
    }

    /// Returns the learner's program, or `None` if the nodes run the default.
    pub fn written_program(&self) -> Option<&str> {
        self.program.as_deref()
    }

    /// Sets the program that the nodes run. Trailing whitespace and the style of line endings are ignored.
    pub fn set_program(&mut self, text: &str) -> Result<(), String> {
        let Some(own) = self.lab.program else {
            return Err(format!("the nodes of {} cannot be programmed", self.lab.id));
        };
        if text.len() > PROGRAM_BYTES_MAX {
            return Err(tr!(
                "the program is too long: at most {size} kB",
                size = PROGRAM_BYTES_MAX / 1_000
            ));
        }

        if let Some(designer) = self.lab.designer {
            (designer.check)(text).map_err(|error| error.to_string())?;
        }

        let lines = |text: &str| text.lines().map(str::trim_end).collect::<Vec<_>>().join("\n");
        let text = lines(text);
        let own = lines(&own(self));
        let text = text.trim_end();
        let own = own.trim_end();
        self.program = (text != own).then(|| format!("{text}\n").into());
        Ok(())
    }

    /// Returns an error if the parameter `less` is greater than the parameter `more`.
    pub fn check_order(&self, less: &str, more: &str) -> Result<(), String> {
        if self.param(less) > self.param(more) {
            let label = |name| self.lab.param(name).map_or("", |it| translate(it.label));
            return Err(tr!(
                "the setting “{less}” must not be greater than “{more}”",
                less = label(less),
                more = label(more)
            ));
        }
        Ok(())
    }

    /// Starts the run.
    pub fn start(&self) -> Result<Box<dyn Run>, String> {
        let mut run = (self.lab.start)(self)?;
        run.declare_settings(
            self.lab.params.iter().map(|it| (it.name, self.param(it.name))).collect(),
        );
        Ok(run)
    }
}

impl fmt::Display for Setup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "lab {} seed={}", self.lab.id, self.seed)?;
        for (name, value) in &self.overrides {
            let param = self.lab.param(name).expect("only parameters of the lab are chosen");
            write!(f, " {name}={}", param.text(*value))?;
        }

        write!(f, " variant={}", self.variant.name)?;
        for line in self.program.iter().flat_map(|program| program.lines()) {
            write!(f, "\n{}", format!("| {line}").trim_end())?;
        }
        Ok(())
    }
}

impl fmt::Debug for Setup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl PartialEq for Setup {
    fn eq(&self, other: &Setup) -> bool {
        self.lab == other.lab
            && self.seed == other.seed
            && self.variant.name == other.variant.name
            && self.overrides == other.overrides
            && self.program == other.program
    }
}

/// Checks that a parameter can be set to `value` during a run. `lab` is the lab's id, for the error message.
pub fn check_live_param(
    lab: &str,
    params: &'static [Param],
    name: &str,
    value: u64,
) -> Result<(), String> {
    let param = check_param(lab, params, name, value)?;
    if param.live {
        return Ok(());
    }
    Err(tr!("`{name}` can only be chosen at the start"))
}

fn check_param(
    lab: &str,
    params: &'static [Param],
    name: &str,
    value: u64,
) -> Result<&'static Param, String> {
    let Some(param) = params.iter().find(|param| param.name == name) else {
        if params.is_empty() {
            return Err(format!("{lab} has no parameters, so `{name}` cannot be set"));
        }
        let names = params.iter().map(|param| param.name).collect::<Vec<_>>().join(", ");
        return Err(format!("{lab} has no parameter `{name}`; it has {names}"));
    };

    let (least, greatest) = param.range;
    if !(least..=greatest).contains(&value) {
        return Err(match param.choices {
            [] => tr!("`{name}` ranges from {least} to {greatest}, so it cannot be {value}"),
            words => tr!(
                "`{name}` is one of {choices}, so it cannot be {value}",
                choices = words.join(", ")
            ),
        });
    }
    Ok(param)
}
