//! The twelve faults that the course lists, each with its activation condition and its effect.

use std::str::FromStr;

use faultline_kit::Definition;

/// The condition that activates a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    /// Orders arrive faster than the service can clean up after them.
    ManyOrders,
    /// Two orders are in progress at the same time.
    ConcurrentOrders,
    /// An order has a very long name or is for a very old article.
    UnusualOrder,
    /// The service starts. Changed files are read only at startup.
    Restart,
}

/// How a fault's damage shows to users.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// At the damage limit, the service stops answering until it is restarted.
    Hangs,
    /// At the damage limit, the service refuses orders.
    RefusesWhenFull,
    /// The service refuses the orders that need a damaged part.
    RefusesDamaged,
    /// Each order that meets the condition is confirmed although its article is already sold.
    SellsTwice,
}

/// The part of a fault that a restart of the service clears.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RestartClears {
    /// Only the damage. The fault is in the code, the files or the hardware, so it remains.
    Damage,
    /// The damage and the fault, which was only in memory.
    Fault,
    /// Nothing: the damage is in the hardware.
    Nothing,
}

/// A kind of fault. Damage is counted in thousandths of its unit.
#[derive(Debug)]
pub struct FaultKind {
    /// The name used in scripts.
    pub name: &'static str,
    pub title: &'static str,
    /// One-sentence description of the defect.
    pub description: &'static str,
    pub condition: Condition,
    pub effect: Effect,
    pub restart_clears: RestartClears,
    /// Damage added by each order that meets the condition.
    pub damage_per_order: u64,
    /// Damage cleaned up per second.
    pub cleanup_per_second: u64,
    /// Damage at which the service fails, in whole units.
    pub damage_limit: u64,
    /// Gauge reading without any damage.
    pub base_reading: u64,
    /// Template for the gauge's text, in which `#` is replaced by the reading.
    pub gauge_template: &'static str,
}

/// An index into [`KINDS`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fault(usize);

const fn cumulative_fault(
    [name, title, description, gauge]: [&'static str; 4],
    condition: Condition,
    (damage_per_order, cleanup_per_second): (u64, u64),
    (usual, limit): (u64, u64),
) -> FaultKind {
    let (effect, restart) = (Effect::Hangs, RestartClears::Damage);
    FaultKind {
        name,
        title,
        description,
        condition,
        effect,
        restart_clears: restart,
        damage_per_order,
        cleanup_per_second,
        damage_limit: limit,
        base_reading: usual,
        gauge_template: gauge,
    }
}

/// Returns a fault that damages one of the ten price lists with each unusual order.
const fn unusual_order_fault(
    name: &'static str,
    title: &'static str,
    description: &'static str,
) -> FaultKind {
    let texts = [name, title, description, "# of 10 price lists are damaged"];
    cumulative_fault(texts, Condition::UnusualOrder, (1_000, 0), (0, 10))
        .with_effect(Effect::RefusesDamaged)
}

/// Returns a fault that is activated by the next start of the service.
const fn startup_fault(
    name: &'static str,
    title: &'static str,
    description: &'static str,
) -> FaultKind {
    let texts = [name, title, description, "the service has loaded it"];
    cumulative_fault(texts, Condition::Restart, (1_000, 0), (0, 1))
        .with_effect(Effect::RefusesDamaged)
}

/// All kinds of fault, software faults first. The memory leak is the course's own example.
pub static KINDS: [FaultKind; 12] = [
    cumulative_fault(
        [
            "memory-leak",
            "Memory leak",
            "Each order leaves 1 MB in memory. A clean-up frees 4 MB per second.",
            "# of 512 MB are used",
        ],
        Condition::ManyOrders,
        (1_000, 4_000),
        (112, 400),
    ),
    cumulative_fault(
        [
            "race-condition",
            "Race condition",
            "Two simultaneous orders can sell the same article twice.",
            "# of the last 10 articles in stock are sold twice",
        ],
        Condition::ConcurrentOrders,
        (1_000, 0),
        (0, 10),
    )
    .with_effect(Effect::SellsTwice),
    cumulative_fault(
        [
            "deadlock",
            "Deadlock",
            "Two simultaneous orders can wait for each other. They are retried, but a lock is \
             never released.",
            "# of 100 locks are stuck",
        ],
        Condition::ConcurrentOrders,
        (1_000, 0),
        (0, 100),
    ),
    unusual_order_fault(
        "buffer-overflow",
        "Buffer overflow",
        "A very long name overwrites the memory behind it.",
    ),
    cumulative_fault(
        [
            "overheating",
            "Broken fan",
            "Each order heats the processor. Without a fan it cools slowly.",
            "# °C, and it stops at 95",
        ],
        Condition::ManyOrders,
        (125, 500),
        (45, 50),
    )
    .with_restart_clears(RestartClears::Nothing),
    unusual_order_fault(
        "bad-sector",
        "Bad disk sector",
        "Old articles are stored on a broken part of the disk.",
    ),
    unusual_order_fault(
        "bit-flip",
        "Flipped bit",
        "A bit has flipped in memory, in a table that is rarely used.",
    )
    .with_restart_clears(RestartClears::Fault),
    unusual_order_fault(
        "packet-corruption",
        "Damaged packets",
        "The network card damages very long messages, and the service stores them.",
    ),
    startup_fault(
        "bad-config",
        "Wrong configuration",
        "The new configuration names a database that does not exist.",
    ),
    startup_fault("bad-deployment", "Bad deployment", "A file is missing in the new version."),
    startup_fault(
        "wrong-command",
        "Operator error",
        "An operator has deleted a file that is needed at the start.",
    ),
    cumulative_fault(
        [
            "design-flaw",
            "Design flaw",
            "The list of open orders has 300 entries. 5 orders per second are closed.",
            "# of 300 entries are used",
        ],
        Condition::ManyOrders,
        (1_000, 5_000),
        (0, 300),
    )
    .with_effect(Effect::RefusesWhenFull),
];

/// Names and descriptions of the [`KINDS`], for the lab's list of faults.
pub static DEFINITIONS: [Definition; KINDS.len()] = {
    let mut definitions = [const { Definition { name: "", means: "" } }; KINDS.len()];
    let mut index = 0;
    while index < KINDS.len() {
        definitions[index] =
            Definition { name: KINDS[index].name, means: KINDS[index].description };
        index += 1;
    }
    definitions
};

/// Names of the [`KINDS`], for the lab's targets.
pub static KEYWORDS: [&str; KINDS.len()] = {
    let mut keywords = [""; KINDS.len()];
    let mut index = 0;
    while index < KINDS.len() {
        keywords[index] = KINDS[index].name;
        index += 1;
    }
    keywords
};

/// Syntax of the command that removes a fault.
pub const FIX_SYNTAX: &str = "fix memory-leak|race-condition|deadlock|buffer-overflow|overheating|bad-sector|\
                       bit-flip|packet-corruption|bad-config|bad-deployment|wrong-command|design-flaw";

impl Fault {
    pub fn kind(self) -> &'static FaultKind {
        &KINDS[self.0]
    }
}

impl FromStr for Fault {
    type Err = String;

    fn from_str(text: &str) -> Result<Fault, String> {
        let names = || KINDS.iter().map(|kind| kind.name).collect::<Vec<_>>().join(", ");
        let index = KINDS.iter().position(|kind| kind.name == text);
        index.map(Fault).ok_or_else(|| format!("there is no fault `{text}`; there are {}", names()))
    }
}

impl FaultKind {
    const fn with_effect(self, effect: Effect) -> FaultKind {
        FaultKind { effect, ..self }
    }

    const fn with_restart_clears(self, restart: RestartClears) -> FaultKind {
        FaultKind { restart_clears: restart, ..self }
    }

    /// Returns the damage at which the fault counts as active.
    pub fn activation_threshold(&self) -> u64 {
        self.damage_limit * 20
    }

    /// Returns the damage at which the service's state counts as wrong.
    pub fn error_threshold(&self) -> u64 {
        self.damage_limit * 100
    }

    /// Returns the damage at which the service fails.
    pub fn failure_threshold(&self) -> u64 {
        self.damage_limit * 1_000
    }

    /// Formats `damage` for the gauge, for example `432 of 512 MB are used`.
    pub fn gauge_text(&self, damage: u64) -> String {
        self.gauge_template.replace('#', &(self.base_reading + damage / 1_000).to_string())
    }
}

#[cfg(test)]
mod tests {
    use super::{FIX_SYNTAX, KINDS};

    #[test]
    fn every_fault_can_be_fixed() {
        let names = KINDS.iter().map(|kind| kind.name).collect::<Vec<_>>().join("|");
        assert_eq!(FIX_SYNTAX, format!("fix {names}"));
    }
}
