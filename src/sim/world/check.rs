//! Validates an input before it is applied, so that a refused input changes nothing.

use crate::id::{MsgId, NodeId};
use crate::input::{DELAY_MAX, Input, InputError, SKEW_MAX_PPM};
use crate::network::LinkSettings;
use crate::time::Span;
use crate::tr;
use crate::view::{Condition, DeliveryOutcome};

use super::core::{Core, Link};
use super::nodes::Nodes;

type CheckResult<T> = Result<T, InputError>;

fn refuse<T>(why: impl Into<String>) -> CheckResult<T> {
    Err(InputError(why.into()))
}

/// A validated input, with its nodes and messages resolved to indices. Applying it cannot fail.
pub enum ValidatedInput {
    Crash(usize),
    Restart(usize),
    Wipe(usize),
    Pause(usize),
    Resume(usize),
    Slow(usize, Span),
    SlowDisk(usize, Span),
    Skew(usize, i32),
    /// The links to cut, and the links to heal.
    Rewire(Vec<(usize, usize)>, Vec<(usize, usize)>),
    HealAll,
    Link(usize, usize, LinkSettings),
    Message(u32, MessageEdit),
    Timer(usize, usize),
    /// A command for the node in this slot. `Nodes` stores the parsed command until it is applied.
    Command(usize),
    /// A lab-specific fault for the node in this slot. `Nodes` stores the parsed fault until it is applied.
    Fault(usize),
    /// A parameter change. `Nodes` stores the parsed change until it is applied.
    Set,
}

pub enum MessageEdit {
    Drop,
    Duplicate,
    Delay(Span),
    Hurry,
    Corrupt,
}

impl Core {
    /// Validates an input. `nodes` parses the input if it is protocol-specific.
    pub(crate) fn validate_input(
        &self,
        nodes: &mut dyn Nodes,
        input: &Input,
    ) -> CheckResult<ValidatedInput> {
        match input {
            Input::Crash(node) => {
                let slot = self.require_node(*node)?;
                if self.slots[slot].condition == Condition::Down {
                    return refuse(tr!("{node} is already down"));
                }
                Ok(ValidatedInput::Crash(slot))
            }
            Input::Restart(node) => Ok(ValidatedInput::Restart(self.require_down(*node)?)),
            Input::Wipe(node) => {
                let slot = self.require_down(*node)?;
                if nodes.disk_is_empty(slot) {
                    return refuse(tr!("{node} has nothing on its disk"));
                }
                Ok(ValidatedInput::Wipe(slot))
            }
            Input::Pause(node) => Ok(ValidatedInput::Pause(self.require_up(*node)?)),
            Input::Resume(node) => {
                let slot = self.require_node(*node)?;
                if self.slots[slot].condition != Condition::Paused {
                    return refuse(tr!("{node} is not paused"));
                }
                Ok(ValidatedInput::Resume(slot))
            }
            Input::Slow(node, span) => {
                let slot = self.require_node(*node)?;
                require_change(*span, self.slots[slot].processing_delay, || {
                    tr!("{node} already has this delay")
                })?;
                Ok(ValidatedInput::Slow(slot, require_bounded_delay(*span)?))
            }
            Input::SlowDisk(node, span) => {
                let slot = self.require_node(*node)?;
                let disk = self.slots[slot].disk_delay;
                require_change(*span, disk, || tr!("the disk of {node} already has this delay"))?;
                Ok(ValidatedInput::SlowDisk(slot, require_bounded_delay(*span)?))
            }
            Input::Skew(node, ppm) => {
                let slot = self.require_node(*node)?;
                if ppm.unsigned_abs() > SKEW_MAX_PPM.unsigned_abs() {
                    return refuse(tr!("a clock can be skewed by at most {SKEW_MAX_PPM} ppm"));
                }
                let now = self.slots[slot].clock.ppm;
                require_change(*ppm, now, || tr!("the clock of {node} already has this skew"))?;
                Ok(ValidatedInput::Skew(slot, *ppm))
            }
            Input::Cut(from, to) => {
                let link = self.require_link(*from, *to)?;
                if self.is_cut(*from, *to) {
                    return refuse(tr!("the link from {from} to {to} is already cut"));
                }
                Ok(ValidatedInput::Rewire(vec![link], Vec::new()))
            }
            Input::Heal(from, to) => {
                let link = self.require_link(*from, *to)?;
                if !self.is_cut(*from, *to) {
                    return refuse(tr!("the link from {from} to {to} is not cut"));
                }
                Ok(ValidatedInput::Rewire(Vec::new(), vec![link]))
            }
            Input::HealAll => {
                let healthy = |link: &Link| link.cut_fault.is_none() && !link.has_override;
                if self.links.iter().all(healthy) {
                    return refuse(tr!("no link is cut or altered"));
                }
                Ok(ValidatedInput::HealAll)
            }
            Input::Partition(groups) => self.validate_partition(groups),
            Input::Link(from, to, settings) => {
                let (from_slot, to_slot) = self.require_link(*from, *to)?;
                let now = self.link_settings(from_slot, to_slot).0;
                require_change(*settings, now, || {
                    tr!("the link from {from} to {to} already has these settings")
                })?;
                Ok(ValidatedInput::Link(from_slot, to_slot, *settings))
            }
            Input::Drop(msg) => self.validate_message_edit(*msg, MessageEdit::Drop),
            Input::Duplicate(msg) => self.validate_message_edit(*msg, MessageEdit::Duplicate),
            Input::Delay(msg, span) => {
                if *span == Span::ZERO {
                    return refuse(tr!("the delay must be greater than zero"));
                }
                self.validate_message_edit(*msg, MessageEdit::Delay(require_bounded_delay(*span)?))
            }
            Input::Hurry(msg) => self.validate_message_edit(*msg, MessageEdit::Hurry),
            Input::Corrupt(msg) => self.validate_message_edit(*msg, MessageEdit::Corrupt),
            Input::FireTimer(node, name) => self.validate_timer(nodes, *node, name),
            Input::Command(node, _) => {
                let slot = self.require_up(*node)?;
                nodes
                    .parse_input(input)
                    .and_then(|()| nodes.validate_parsed_input(slot))
                    .map_err(InputError)?;
                Ok(ValidatedInput::Command(slot))
            }
            Input::Fault(node, _) => {
                let slot = self.require_up(*node)?;
                nodes
                    .parse_input(input)
                    .and_then(|()| nodes.validate_parsed_input(slot))
                    .map_err(InputError)?;
                Ok(ValidatedInput::Fault(slot))
            }
            Input::Set(..) => {
                nodes.parse_input(input).map_err(InputError)?;
                Ok(ValidatedInput::Set)
            }
        }
    }

    fn validate_partition(&self, groups: &[Vec<NodeId>]) -> CheckResult<ValidatedInput> {
        if groups.iter().filter(|group| !group.is_empty()).count() < 2 {
            return refuse(tr!("a partition has at least two groups: partition n1 n2 | n3"));
        }

        let mut members: Vec<(usize, usize)> = Vec::new();
        for (group, nodes) in groups.iter().enumerate() {
            for &node in nodes {
                let slot = self.require_node(node)?;
                if members.iter().any(|&(other, _)| other == slot) {
                    return refuse(tr!("{node} is in the partition twice"));
                }
                members.push((slot, group));
            }
        }

        let mut cut = Vec::new();
        let mut heal = Vec::new();
        let mut kept = Vec::new();
        for &(from, from_group) in &members {
            for &(to, to_group) in members.iter().filter(|&&(to, _)| to != from) {
                let is_cut = self.links[self.link_index(from, to)].cut_fault.is_some();
                match (from_group == to_group, is_cut) {
                    (true, true) => heal.push((from, to)),
                    (false, false) => cut.push((from, to)),
                    (false, true) => kept.push((from, to)),
                    (true, false) => {}
                }
            }
        }

        if cut.is_empty() && heal.is_empty() {
            return refuse(tr!("the network already has this partition"));
        }

        // A partition that regroups the nodes of an earlier one takes over the links that stay cut.
        let owner = |&(from, to): &(usize, usize)| self.links[self.link_index(from, to)].cut_fault;
        kept.retain(|link| !cut.is_empty() && heal.iter().any(|it| owner(it) == owner(link)));
        cut.append(&mut kept);
        Ok(ValidatedInput::Rewire(cut, heal))
    }

    fn validate_message_edit(
        &self,
        msg: MsgId,
        tamper: MessageEdit,
    ) -> CheckResult<ValidatedInput> {
        let Some(index) = self.flights.find(msg) else {
            return refuse(if msg.0 >= self.next_msg_id || msg.0 == 0 {
                tr!("{msg} has not been sent yet")
            } else {
                tr!("{msg} is no longer in flight")
            });
        };

        let flight = self.flights.get(index).expect("the message was just found");
        match (flight.fate, &tamper) {
            (DeliveryOutcome::Waiting, _) => {
                refuse(tr!("{msg} has arrived and waits at {node}", node = flight.to))
            }
            (DeliveryOutcome::Dropped, MessageEdit::Drop) => {
                refuse(tr!("{msg} has already been dropped"))
            }
            (
                DeliveryOutcome::Dropped
                | DeliveryOutcome::Lost
                | DeliveryOutcome::Cut
                | DeliveryOutcome::Overflow,
                _,
            ) => refuse(tr!("{msg} will not arrive in any case")),
            (DeliveryOutcome::Corrupted, MessageEdit::Corrupt) => {
                refuse(tr!("{msg} is already damaged"))
            }
            (_, MessageEdit::Delay(_)) if flight.is_waiting() => {
                refuse(tr!("{msg} already waits until you deliver it"))
            }
            _ => Ok(ValidatedInput::Message(index, tamper)),
        }
    }

    fn validate_timer(
        &self,
        nodes: &dyn Nodes,
        node: NodeId,
        name: &str,
    ) -> CheckResult<ValidatedInput> {
        let slot = self.require_up(node)?;
        let indices = 0..self.slots[slot].timers.len();
        let names: Vec<String> = indices.map(|at| nodes.timer_name(slot, at).to_string()).collect();
        match names.iter().position(|pending| pending == name) {
            Some(index) => Ok(ValidatedInput::Timer(slot, index)),
            None if names.is_empty() => refuse(tr!("{node} has no timer pending")),
            None => refuse(tr!(
                "{node} has no `{name}` timer pending; it has {timers}",
                timers = names.join(", ")
            )),
        }
    }

    fn require_node(&self, node: NodeId) -> CheckResult<usize> {
        self.roster.slot(node).ok_or_else(|| {
            let ids = self.roster.ids().iter().map(NodeId::to_string).collect::<Vec<_>>();
            InputError(tr!("there is no {node} here; there are {nodes}", nodes = ids.join(", ")))
        })
    }

    fn require_down(&self, node: NodeId) -> CheckResult<usize> {
        let slot = self.require_node(node)?;
        match self.slots[slot].condition {
            Condition::Down => Ok(slot),
            Condition::Up | Condition::Paused => refuse(tr!("{node} is not down")),
        }
    }

    fn require_up(&self, node: NodeId) -> CheckResult<usize> {
        let slot = self.require_node(node)?;
        match self.slots[slot].condition {
            Condition::Up if !self.slots[slot].started => refuse(tr!("{node} has not started yet")),
            Condition::Up => Ok(slot),
            Condition::Paused => refuse(tr!("{node} is paused")),
            Condition::Down => refuse(tr!("{node} is down")),
        }
    }

    fn require_link(&self, from: NodeId, to: NodeId) -> CheckResult<(usize, usize)> {
        if from == to {
            return refuse(tr!("{from} has no link to itself"));
        }
        Ok((self.require_node(from)?, self.require_node(to)?))
    }
}

fn require_change<T: PartialEq>(new: T, old: T, why: impl FnOnce() -> String) -> CheckResult<()> {
    if new == old { refuse(why()) } else { Ok(()) }
}

fn require_bounded_delay(span: Span) -> CheckResult<Span> {
    if span > DELAY_MAX {
        return refuse(tr!("{span} is too long; the limit is {DELAY_MAX}"));
    }
    Ok(span)
}
