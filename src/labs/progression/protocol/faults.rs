//! The twelve faults that the course lists, each with its activation condition and its effect.

use std::fmt;
use std::str::FromStr;

use faultline_kit::Definition;
use faultline_sim::msg;

/// The condition that activates a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActivationCondition {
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
pub enum FailureEffect {
    /// At the damage limit, the service stops answering until it is restarted.
    Hangs,
    /// At the damage limit, the service refuses orders.
    RefusesWhenFull,
    /// The service refuses the orders that need a damaged part.
    RefusesDamaged,
    /// Each order that meets the fault's activation condition is confirmed although its article is already sold.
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

/// A kind of fault. Each kind measures damage in its own unit, such as megabytes or locks, and damage is stored in
/// thousandths of that unit.
#[derive(Debug)]
pub struct FaultKind {
    /// The name used in scripts.
    pub name: &'static str,
    pub title: &'static str,
    /// One-sentence description of the defect.
    pub description: &'static str,
    pub condition: ActivationCondition,
    pub effect: FailureEffect,
    pub restart_clears: RestartClears,
    /// Damage added by each order that meets the activation condition.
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

/// One kind of fault, stored as an index into [`FAULT_KINDS`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fault(usize);

const fn cumulative_fault(
    [name, title, description, gauge]: [&'static str; 4],
    condition: ActivationCondition,
    (damage_per_order, cleanup_per_second): (u64, u64),
    (usual, limit): (u64, u64),
) -> FaultKind {
    FaultKind {
        name,
        title,
        description,
        condition,
        effect: FailureEffect::Hangs,
        restart_clears: RestartClears::Damage,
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
    cumulative_fault(texts, ActivationCondition::UnusualOrder, (1_000, 0), (0, 10))
        .with_effect(FailureEffect::RefusesDamaged)
}

/// Returns a fault that is activated by the next start of the service.
const fn startup_fault(
    name: &'static str,
    title: &'static str,
    description: &'static str,
) -> FaultKind {
    let texts = [name, title, description, "the service has loaded it"];
    cumulative_fault(texts, ActivationCondition::Restart, (1_000, 0), (0, 1))
        .with_effect(FailureEffect::RefusesDamaged)
}

/// All kinds of fault, software faults first. The memory leak is the course's own example.
pub static FAULT_KINDS: [FaultKind; 12] = [
    cumulative_fault(
        [
            "memory-leak",
            msg!("Memory leak"),
            "Each order leaves 1 MB in memory. A clean-up frees 4 MB per second.",
            "# of 512 MB are used",
        ],
        ActivationCondition::ManyOrders,
        (1_000, 4_000),
        (112, 400),
    ),
    cumulative_fault(
        [
            "race-condition",
            msg!("Race condition"),
            "Two simultaneous orders can sell the same article twice.",
            "# of the last 10 articles in stock are sold twice",
        ],
        ActivationCondition::ConcurrentOrders,
        (1_000, 0),
        (0, 10),
    )
    .with_effect(FailureEffect::SellsTwice),
    cumulative_fault(
        [
            "deadlock",
            msg!("Deadlock"),
            "Two simultaneous orders can wait for each other. They are retried, but a lock is \
             never released.",
            "# of 100 locks are stuck",
        ],
        ActivationCondition::ConcurrentOrders,
        (1_000, 0),
        (0, 100),
    ),
    unusual_order_fault(
        "buffer-overflow",
        msg!("Buffer overflow"),
        "A very long name overwrites the memory behind it.",
    ),
    cumulative_fault(
        [
            "overheating",
            msg!("Broken fan"),
            "Each order heats the processor. Without a fan it cools slowly.",
            "# °C, and it stops at 95",
        ],
        ActivationCondition::ManyOrders,
        (125, 500),
        (45, 50),
    )
    .with_restart_clears(RestartClears::Nothing),
    unusual_order_fault(
        "bad-sector",
        msg!("Bad disk sector"),
        "Old articles are stored on a broken part of the disk.",
    ),
    unusual_order_fault(
        "bit-flip",
        msg!("Flipped bit"),
        "A bit has flipped in memory, in a table that is rarely used.",
    )
    .with_restart_clears(RestartClears::Fault),
    unusual_order_fault(
        "packet-corruption",
        msg!("Damaged packets"),
        "The network card damages very long messages, and the service stores them.",
    ),
    startup_fault(
        "bad-config",
        msg!("Wrong configuration"),
        "The new configuration names a database that does not exist.",
    ),
    startup_fault(
        "bad-deployment",
        msg!("Bad deployment"),
        "A file is missing in the new version.",
    ),
    startup_fault(
        "wrong-command",
        msg!("Operator error"),
        "An operator has deleted a file that is needed at the start.",
    ),
    cumulative_fault(
        [
            "design-flaw",
            msg!("Design flaw"),
            "The list of open orders has 300 entries. 5 orders per second are closed.",
            "# of 300 entries are used",
        ],
        ActivationCondition::ManyOrders,
        (1_000, 5_000),
        (0, 300),
    )
    .with_effect(FailureEffect::RefusesWhenFull),
];

/// Names and descriptions of the [`FAULT_KINDS`], for the lab's list of faults.
pub static FAULT_DEFINITIONS: [Definition; FAULT_KINDS.len()] = {
    let mut definitions = [const { Definition { name: "", means: "" } }; FAULT_KINDS.len()];
    let mut index = 0;
    while index < FAULT_KINDS.len() {
        definitions[index] =
            Definition { name: FAULT_KINDS[index].name, means: FAULT_KINDS[index].description };
        index += 1;
    }
    definitions
};

/// Script names of the [`FAULT_KINDS`], used to declare which nodes accept these faults.
pub static FAULT_KEYWORDS: [&str; FAULT_KINDS.len()] = {
    let mut keywords = [""; FAULT_KINDS.len()];
    let mut index = 0;
    while index < FAULT_KINDS.len() {
        keywords[index] = FAULT_KINDS[index].name;
        index += 1;
    }
    keywords
};

impl Fault {
    pub fn kind(self) -> &'static FaultKind {
        &FAULT_KINDS[self.0]
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.kind().name)
    }
}

impl FromStr for Fault {
    type Err = String;

    fn from_str(text: &str) -> Result<Fault, String> {
        let names = || FAULT_KINDS.iter().map(|kind| kind.name).collect::<Vec<_>>().join(", ");
        let index = FAULT_KINDS.iter().position(|kind| kind.name == text);
        index.map(Fault).ok_or_else(|| format!("there is no fault `{text}`; there are {}", names()))
    }
}

impl FaultKind {
    const fn with_effect(self, effect: FailureEffect) -> FaultKind {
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
    use super::FAULT_KINDS;
    use crate::protocol::message::Command;

    #[test]
    fn fix_command_syntax_lists_every_fault() {
        let names = FAULT_KINDS.iter().map(|kind| kind.name).collect::<Vec<_>>().join("|");
        assert_eq!(Command::DEFINITIONS[2].name, format!("fix {names}"));
    }
}
