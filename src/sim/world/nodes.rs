//! The protocol-specific part of a world: the nodes' states and disks, the kinds of their timers, and the content of
//! the messages.
//!
//! [`ProtocolNodes`] is compiled once per protocol, so it contains as little code as possible. It stores timers and messages
//! at the same indices at which [`Core`] stores their metadata.

use std::fmt::Display;
use std::hash::Hash;
use std::rc::Rc;

use crate::id::NodeId;
use crate::input::Input;
use crate::network::LinkSettings;
use crate::protocol::{Cx, Effects, Message, Protocol, TimerEffect};
use crate::time::Span;
use crate::trace::Firing;
use crate::view::NodeView;

use super::core::{Core, reserve_if_empty};
use super::flights::{Flight, FormattedMessage};

/// The type-erased interface through which [`Core`] uses the nodes. A slot is a node's index in the roster.
pub trait Nodes {
    /// Begins a step by clearing the effects of the previous one.
    fn begin_step(&mut self);

    /// Calls a node's handler and applies its effects.
    fn handle(&mut self, core: &mut Core, slot: usize, call: HandlerCall);

    /// Returns the name of the node's timer at this index.
    fn timer_name(&self, slot: usize, index: usize) -> &dyn Display;

    /// Removes all timers of a node.
    fn forget_timers(&mut self, slot: usize);

    fn message_kind(&self, index: u32) -> &'static str;

    /// Formats a message, with `buffer` as scratch space.
    fn format_message(&self, index: u32, buffer: &mut String) -> FormattedMessage;

    /// Returns whether two messages have equal content.
    fn has_same_content(&self, index: u32, other: u32) -> bool;

    /// Sends `copy`, a duplicate message, with the same content as the message at `index`.
    fn copy_message(&mut self, core: &mut Core, index: u32, copy: Flight);

    fn forget_message(&mut self, index: u32);

    /// Returns a node's view, or `None` if it has not started.
    fn view(&self, slot: usize) -> Option<NodeView>;

    /// Returns the downstream nodes that a node calls, if it calls only some of them.
    fn downstream_nodes(&self, slot: usize) -> Option<Vec<NodeId>>;

    /// Returns whether a lab-specific fault still affects a node.
    fn has_active_fault(&self, slot: usize) -> bool;

    /// Returns whether the [parsed](Nodes::parse_input) fault has no effect until its trigger condition occurs.
    fn parsed_fault_is_dormant(&self) -> bool;

    /// Returns whether the [parsed](Nodes::parse_input) fault stays latent until the node activates it.
    fn parsed_fault_is_latent(&self) -> bool;

    /// Returns whether the [parsed](Nodes::parse_input) fault outlasts a crash.
    fn parsed_fault_is_stored(&self) -> bool;

    /// Returns the delay that the [parsed](Nodes::parse_input) fault adds to each request, if that is all that it does.
    fn parsed_fault_delay(&self) -> Option<Span>;

    /// Returns whether the [parsed](Nodes::parse_input) fault overwrites an earlier fault with the same keyword.
    fn parsed_fault_replaces(&self) -> bool;

    /// Returns whether the [parsed](Nodes::parse_input) command can cause an error or a failure.
    fn parsed_command_can_harm(&self) -> bool;

    /// Returns whether a node is too overloaded to answer in time.
    fn is_overloaded(&self, slot: usize) -> bool;

    /// Parses a protocol-specific input, and stores the result for [`HandlerCall::Input`] or [`apply_parsed_config`](Nodes::apply_parsed_config).
    /// The error is a sentence for the user.
    fn parse_input(&mut self, input: &Input) -> Result<(), String>;

    /// Checks whether the parsed command or fault applies to a node in its current state.
    fn validate_parsed_input(&self, slot: usize) -> Result<(), String>;

    /// Adopts the parsed configuration. Returns the new default link settings, if the configuration determines them.
    fn apply_parsed_config(&mut self) -> Option<LinkSettings>;

    fn is_network_manual(&self) -> bool;

    fn message_waits(&self, index: u32) -> bool;

    fn timer_waits(&self, slot: usize, index: usize) -> bool;

    fn timer_label(&self, slot: usize, index: usize) -> Option<&'static str>;

    fn is_request_timer(&self, name: &str) -> bool;

    fn disk_is_empty(&self, slot: usize) -> bool;

    fn wipe_disk(&mut self, slot: usize);
}

/// The reason for calling a handler.
#[derive(Clone, Copy)]
pub enum HandlerCall {
    Start,
    /// Delivers the message at this index. `Core` has already freed its own entry for the message.
    Message {
        from: NodeId,
        index: u32,
    },
    /// Fires the timer at this index, which `Core` has already removed with `swap_remove`.
    Timer(usize),
    /// Passes the most recently [parsed](Nodes::parse_input) command or fault to the node.
    Input,
}

/// The nodes of one protocol.
pub struct ProtocolNodes<P: Protocol> {
    pub config: Rc<P::Config>,
    pub slots: Vec<Slot<P>>,
    /// The content of the messages in flight, by index.
    pub messages: Vec<Option<P::Msg>>,
    /// The effects of the last step. Its buffers are reused.
    pub effects: Effects<P>,
    parsed_input: Option<ParsedInput<P>>,
}

/// A node's state and disk.
pub struct Slot<P: Protocol> {
    /// The node's state, or `None` until it first starts. A crashed node keeps its last state for display.
    pub node: Option<P>,
    pub durable: P::Durable,
    pub timers: Vec<P::Timer>,
}

/// An input, parsed into the protocol's types.
enum ParsedInput<P: Protocol> {
    Command(P::Command),
    Fault(P::Fault),
    Set(P::Config),
}

impl<P: Protocol> ProtocolNodes<P> {
    pub fn new(count: usize, config: P::Config) -> ProtocolNodes<P> {
        let slot = |_| Slot { node: None, durable: P::Durable::default(), timers: Vec::new() };
        ProtocolNodes {
            config: Rc::new(config),
            slots: (0..count).map(slot).collect(),
            messages: Vec::new(),
            effects: Effects::new(),
            parsed_input: None,
        }
    }

    fn timer(&self, slot: usize, index: usize) -> Option<P::Timer> {
        self.slots.get(slot)?.timers.get(index).copied()
    }

    fn run_handler(&mut self, core: &mut Core, slot: usize, call: HandlerCall) {
        let is_recording = core.full_record().is_some();
        let core_slot = &mut core.slots[slot];
        let mut cx = Cx {
            me: core_slot.id,
            now: core_slot.clock.local_time(core.now),
            roster: &core.roster,
            default_link: &core.default_link,
            link_overrides: &core.link_overrides,
            slot,
            config: &*self.config,
            seed: core.seed,
            draw_count: &mut core_slot.random_draws,
            step: core.last_step.index,
            restart_count: core_slot.restart_count,
            world_time: core.now,
            origin: core.origin,
            effects: &mut self.effects,
            is_recording,
        };

        let Slot { node, durable, timers } = &mut self.slots[slot];
        let Some(node) = node else {
            assert!(
                matches!(call, HandlerCall::Start),
                "{} is called before it has started",
                core_slot.id
            );
            *node = Some(P::start(durable.clone(), &mut cx));
            return;
        };

        match call {
            HandlerCall::Start => *node = P::start(durable.clone(), &mut cx),
            HandlerCall::Message { from, index } => {
                let msg = self.messages[index as usize]
                    .take()
                    .expect("a message in flight has its content");
                node.on_message(from, msg, &mut cx);
            }
            HandlerCall::Timer(index) => node.on_timer(timers.swap_remove(index), &mut cx),
            HandlerCall::Input => match self.parsed_input.take() {
                Some(ParsedInput::Command(command)) => node.on_command(command, &mut cx),
                Some(ParsedInput::Fault(fault)) => node.on_fault(fault, &mut cx),
                Some(ParsedInput::Set(_)) | None => {
                    panic!("no command or fault was parsed for {}", core_slot.id)
                }
            },
        }
    }

    fn apply_effects(&mut self, core: &mut Core, slot: usize) {
        for rule in &self.effects.fired_rules {
            rule.hash(&mut core.digest);
        }
        if let Some(trace) = self.effects.resumed {
            core.resume_request(trace);
        }

        let saved = self.effects.saved_state.take();
        let departs = core.schedule_departure(slot, saved.is_some());
        if let Some(durable) = saved {
            self.slots[slot].durable = durable;
        }

        let mut sends = std::mem::take(&mut self.effects.sends);
        if let Some(record) = core.full_record() {
            reserve_if_empty(&mut record.sent, sends.len());
        }

        for (to, msg) in sends.drain(..) {
            let (index, copy) = core.send(slot, to, departs);
            self.store_message(core, index, msg);
            if let Some(copy) = copy {
                self.copy_message(core, index, *copy);
            }
        }

        self.effects.sends = sends;
        for effect in self.effects.timers.drain(..) {
            let timers = &mut self.slots[slot].timers;
            match effect {
                TimerEffect::Set(timer, range) => {
                    let index = timers.iter().position(|pending| *pending == timer);
                    if index.is_none() {
                        timers.push(timer);
                    }
                    core.set_timer(slot, index, range, &timer);
                }
                TimerEffect::Cancel(timer) => {
                    if let Some(index) = timers.iter().position(|pending| *pending == timer) {
                        timers.remove(index);
                        core.slots[slot].timers.remove(index);
                    }
                }
            }
        }

        if let Some(reports) = &self.effects.reports {
            core.apply_reports(self, slot, reports);
            if reports.crashes {
                core.crash_as_side_effect(self, slot);
            }
        }
    }

    /// Stores the content of the message that was just launched at this index.
    fn store_message(&mut self, core: &mut Core, index: u32, msg: P::Msg) {
        msg.hash(&mut core.digest);
        match self.messages.get_mut(index as usize) {
            Some(free) => *free = Some(msg),
            None => self.messages.push(Some(msg)),
        }
        if core.full_record().is_some() {
            core.record_sent(index, self);
        }
    }

    /// Adds the node's random draws and fired rules to the step's record.
    fn record_effects(&mut self, core: &mut Core) {
        let Some(record) = core.full_record() else { return };
        record.picks.append(&mut self.effects.random_picks);
        reserve_if_empty(&mut record.fired, self.effects.fired_rules.len());
        let mut reasons = self.effects.reasons.drain(..);
        for rule in &self.effects.fired_rules {
            let because = reasons.next().unwrap_or_default();
            record.fired.push(Firing { rule: (*rule).into(), because });
        }
    }
}

impl<P: Protocol> Nodes for ProtocolNodes<P> {
    fn begin_step(&mut self) {
        self.effects.clear();
    }

    fn handle(&mut self, core: &mut Core, slot: usize, call: HandlerCall) {
        self.run_handler(core, slot, call);
        self.apply_effects(core, slot);
        self.record_effects(core);
    }

    fn timer_name(&self, slot: usize, index: usize) -> &dyn Display {
        &self.slots[slot].timers[index]
    }

    fn forget_timers(&mut self, slot: usize) {
        self.slots[slot].timers.clear();
    }

    fn format_message(&self, index: u32, buffer: &mut String) -> FormattedMessage {
        let msg =
            self.messages[index as usize].as_ref().expect("a message in flight has its content");
        buffer.clear();
        msg.append_text(buffer);
        FormattedMessage {
            kind: msg.kind(),
            text: buffer.as_str().into(),
            part: msg.part(),
            label: msg.label(),
        }
    }

    fn message_kind(&self, index: u32) -> &'static str {
        self.messages[index as usize].as_ref().map_or("", Message::kind)
    }

    fn has_same_content(&self, index: u32, other: u32) -> bool {
        self.messages[index as usize] == self.messages[other as usize]
    }

    #[cold]
    fn copy_message(&mut self, core: &mut Core, index: u32, copy: Flight) {
        if let Some(msg) = self.messages[index as usize].clone() {
            let index = core.launch(copy);
            self.store_message(core, index, msg);
        }
    }

    fn forget_message(&mut self, index: u32) {
        self.messages[index as usize] = None;
    }

    fn view(&self, slot: usize) -> Option<NodeView> {
        self.slots[slot].node.as_ref().map(P::view)
    }

    fn downstream_nodes(&self, slot: usize) -> Option<Vec<NodeId>> {
        self.slots[slot].node.as_ref().and_then(P::calls)
    }

    fn has_active_fault(&self, slot: usize) -> bool {
        self.slots[slot].node.as_ref().is_some_and(P::has_active_fault)
    }

    fn parsed_fault_is_dormant(&self) -> bool {
        matches!(&self.parsed_input, Some(ParsedInput::Fault(fault)) if P::is_dormant(fault))
    }

    fn parsed_fault_is_stored(&self) -> bool {
        matches!(&self.parsed_input, Some(ParsedInput::Fault(fault)) if P::is_stored(fault))
    }

    fn parsed_fault_is_latent(&self) -> bool {
        matches!(&self.parsed_input, Some(ParsedInput::Fault(fault)) if P::is_latent(fault))
    }

    fn parsed_fault_delay(&self) -> Option<Span> {
        let Some(ParsedInput::Fault(fault)) = &self.parsed_input else { return None };
        P::added_delay(fault)
    }

    fn parsed_fault_replaces(&self) -> bool {
        matches!(&self.parsed_input, Some(ParsedInput::Fault(fault)) if P::replaces_same_kind(fault))
    }

    fn parsed_command_can_harm(&self) -> bool {
        matches!(&self.parsed_input, Some(ParsedInput::Command(command)) if P::can_harm(command))
    }

    fn is_overloaded(&self, slot: usize) -> bool {
        self.slots[slot].node.as_ref().is_some_and(P::overloaded)
    }

    fn parse_input(&mut self, input: &Input) -> Result<(), String> {
        self.parsed_input = match input {
            Input::Command(node, text) => {
                let command = text.parse()?;
                P::accepts_command(*node, &command)?;
                Some(ParsedInput::Command(command))
            }
            Input::Fault(node, text) => {
                let fault = text.parse()?;
                P::accepts_fault(*node, &fault)?;
                Some(ParsedInput::Fault(fault))
            }
            Input::Set(name, value) => {
                let mut config = P::Config::clone(&self.config);
                P::set_param(&mut config, name, *value)?;
                for node in self.slots.iter().filter_map(|slot| slot.node.as_ref()) {
                    node.accepts_param_now(name)?;
                }
                Some(ParsedInput::Set(config))
            }
            other => panic!("`{other}` is not a protocol-specific input"),
        };
        Ok(())
    }

    fn validate_parsed_input(&self, slot: usize) -> Result<(), String> {
        match (&self.parsed_input, &self.slots[slot].node) {
            (Some(ParsedInput::Fault(fault)), Some(node)) => node.accepts_fault_now(fault),
            (Some(ParsedInput::Command(command)), Some(node)) => node.accepts_command_now(command),
            (_, _) => Ok(()),
        }
    }

    fn apply_parsed_config(&mut self) -> Option<LinkSettings> {
        if let Some(ParsedInput::Set(config)) = self.parsed_input.take() {
            self.config = Rc::new(config);
        }
        P::network(&self.config)
    }

    fn is_network_manual(&self) -> bool {
        P::is_network_manual(&self.config)
    }

    fn message_waits(&self, index: u32) -> bool {
        self.messages.get(index as usize).and_then(Option::as_ref).is_none_or(P::message_waits)
    }

    fn timer_waits(&self, slot: usize, index: usize) -> bool {
        self.timer(slot, index).is_none_or(P::timer_waits)
    }

    fn timer_label(&self, slot: usize, index: usize) -> Option<&'static str> {
        self.timer(slot, index).and_then(P::timer_label)
    }

    fn is_request_timer(&self, name: &str) -> bool {
        P::is_request_timer(name)
    }

    fn disk_is_empty(&self, slot: usize) -> bool {
        self.slots[slot].durable == P::Durable::default()
    }

    fn wipe_disk(&mut self, slot: usize) {
        self.slots[slot].durable = P::Durable::default();
    }
}

/// Takes a snapshot without the effects of the last step.
impl<P: Protocol> Clone for ProtocolNodes<P> {
    fn clone(&self) -> ProtocolNodes<P> {
        ProtocolNodes {
            config: Rc::clone(&self.config),
            slots: self.slots.clone(),
            messages: self.messages.clone(),
            effects: Effects::new(),
            parsed_input: None,
        }
    }
}

impl<P: Protocol> Clone for Slot<P> {
    fn clone(&self) -> Slot<P> {
        let Slot { node, durable, timers } = self;
        Slot { node: node.clone(), durable: durable.clone(), timers: timers.clone() }
    }
}
