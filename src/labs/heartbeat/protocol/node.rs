//! The nodes that send heartbeats and own one shard each, the spare that takes over, and the store that they write to.

use faultline_kit::detection::beat::{Beat, next_incarnation};
use faultline_kit::{NodeRole, fire, roles};
use faultline_sim::{Cx, LinkSettings, NodeId, NodeView, Protocol, Span, Time, exactly};

use super::config::Config;
use super::fields;
use super::message::{Command, Fault, FencingToken, Msg, Timer};
use super::monitor::Monitor;
use super::printed::PrintedMonitor;
use super::rules::{Rule, reasons};
use super::variants::Flaw;

/// A node of this lab.
#[derive(Clone, Debug)]
pub enum Node {
    Owner(Owner),
    Store(Store),
    Monitor(Monitor),
    AsPrintedMonitor(PrintedMonitor),
}

/// A monitored node or the spare. It writes to every shard for which it holds a token.
#[derive(Clone, Debug)]
pub struct Owner {
    pub me: NodeId,
    /// The last heartbeat sent. The spare sends none.
    pub last_heartbeat: Beat,
    pub tokens: Vec<ShardOwnership>,
}

/// A shard and the token under which it is owned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShardOwnership {
    pub shard: NodeId,
    pub token: FencingToken,
}

/// The shared store, which rejects writes with outdated tokens.
#[derive(Clone, Debug)]
pub struct Store {
    /// The newest token seen for each shard.
    pub newest_tokens: Vec<ShardOwnership>,
    /// Shard and writer of the last accepted write.
    pub last_write: Option<(NodeId, NodeId)>,
}

/// State that survives a crash.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Durable {
    /// The node's incarnation number, which increases with every start.
    pub incarnation: u64,
    /// The node's fencing tokens. An owner saves the tokens that it holds, the store saves the newest tokens that it
    /// has seen, and m1 saves the latest tokens that it has issued.
    pub tokens: Vec<ShardOwnership>,
}

impl Protocol for Node {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Fault;
    type Durable = Durable;
    type Rule = Rule;

    fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Node {
        match cx.me().letter() {
            's' => Node::Store(Store { newest_tokens: durable.tokens, last_write: None }),
            'm' if cx.config().is_printed() => Node::AsPrintedMonitor(PrintedMonitor::start(cx)),
            'm' => Node::Monitor(Monitor::start(durable.tokens, cx)),
            _ => Node::Owner(Owner::start(durable, cx)),
        }
    }

    roles!(Owner, Store, Monitor, AsPrintedMonitor);

    fn can_harm(command: &Command) -> bool {
        matches!(command, Command::Add(_))
    }

    fn view(&self) -> NodeView {
        fields::node_view(self)
    }

    fn network(config: &Config) -> Option<LinkSettings> {
        Some(config.network.link())
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set_live_param(name, value)
    }
}

/// The only store.
pub const STORE: NodeId = NodeId::new('s', 1);
/// The only spare.
pub const SPARE: NodeId = NodeId::new('r', 1);

/// Stores `new` if its token is newer than the shard's current token. Returns true if it was stored.
pub fn store_token_if_newer(held: &mut Vec<ShardOwnership>, new: ShardOwnership) -> bool {
    match held.binary_search_by_key(&new.shard, |holding| holding.shard) {
        Ok(index) if held[index].token >= new.token => return false,
        Ok(index) => held[index] = new,
        Err(index) => held.insert(index, new),
    }
    true
}

/// Returns the shard's token, or 0 if it has none.
pub fn token_of(held: &[ShardOwnership], shard: NodeId) -> FencingToken {
    held.iter().find(|holding| holding.shard == shard).map_or(0, |holding| holding.token)
}

impl NodeRole<Node> for Owner {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::TakeOver { shard, token } => {
                self.on_take_over(from, ShardOwnership { shard, token }, cx)
            }
            Msg::Refused { shard, newest } => self.on_write_refused(shard, newest, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        let Timer::Beat = timer else { panic!("this node never sets this timer") };
        self.send_heartbeat_and_writes(cx);
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match command {
            Command::Beat => self.send_heartbeat_and_writes(cx),
            _ => fire!(cx, NotItsBusiness::Unsupported),
        }
    }

    fn on_fault(&mut self, _: Fault, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness::NotMonitor);
    }
}

impl Owner {
    fn start(durable: Durable, cx: &mut Cx<'_, Node>) -> Owner {
        let me = cx.me();
        let incarnation = next_incarnation(durable.incarnation, cx.now());
        let mut held = durable.tokens;
        if cx.config().is_printed() && me != SPARE {
            // The course's code has no fencing tokens, so a running node always owns its shard.
            held = vec![ShardOwnership { shard: me, token: 0 }];
        }

        cx.save(Durable { incarnation, tokens: held.clone() });
        fire!(cx, BeginLife, incarnation);
        let every = cx.config().interval;
        cx.set_timer(Timer::Beat, Span::ZERO..every);
        Owner { me, last_heartbeat: Beat { incarnation, number: 0 }, tokens: held }
    }

    fn send_heartbeat_and_writes(&mut self, cx: &mut Cx<'_, Node>) {
        let me = self.me;
        if me != SPARE {
            self.last_heartbeat = self.last_heartbeat.next();
            let beat = self.last_heartbeat;
            fire!(cx, SendHeartbeat, beat);
            for monitor in cx.all('m').to_vec() {
                cx.send(monitor, Msg::Heartbeat(beat));
            }
        }

        for &ShardOwnership { shard, token } in &self.tokens {
            fire!(cx, WriteShard, shard, token);
            cx.send(STORE, Msg::Write { shard, token });
        }
        cx.set_timer(Timer::Beat, exactly(cx.config().interval));
    }

    fn on_take_over(&mut self, from: NodeId, new: ShardOwnership, cx: &mut Cx<'_, Node>) {
        let ShardOwnership { shard, token } = new;
        let printed = cx.config().is_printed() && !self.tokens.contains(&new);
        let is_first_assignment = shard == self.me && token <= 1;
        let is_new_owner = !is_first_assignment && self.tokens.iter().all(|it| it.shard != shard);

        if printed || store_token_if_newer(&mut self.tokens, new) {
            if printed {
                self.tokens.push(new);
            }
            cx.save(Durable {
                incarnation: self.last_heartbeat.incarnation,
                tokens: self.tokens.clone(),
            });
            if is_new_owner {
                fire!(cx, TakeOver::NewOwner, shard, token);
            } else {
                fire!(cx, TakeOver, shard, token);
            }
        } else {
            fire!(cx, RefuseOldToken::Takeover, token, mine = token_of(&self.tokens, shard));
        }

        if token_of(&self.tokens, shard) == token && !cx.config().is_printed() {
            cx.send(from, Msg::Took { shard, token });
        }
    }

    fn on_write_refused(&mut self, shard: NodeId, newest: FencingToken, cx: &mut Cx<'_, Node>) {
        let mine = token_of(&self.tokens, shard);
        if mine >= newest {
            return fire!(cx, RefuseOldToken::Rejection, mine);
        }

        self.tokens.retain(|holding| holding.shard != shard);
        cx.save(Durable {
            incarnation: self.last_heartbeat.incarnation,
            tokens: self.tokens.clone(),
        });
        fire!(cx, StepDown, shard, newest, mine);
    }
}

impl NodeRole<Node> for Store {
    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Write { shard, token } => self.on_write(from, ShardOwnership { shard, token }, cx),
            Msg::Fence { shard, token } => self.on_fence(from, ShardOwnership { shard, token }, cx),
            _ => {}
        }
    }

    fn on_command(&mut self, _: Command, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness::Unsupported);
    }

    fn on_fault(&mut self, _: Fault, cx: &mut Cx<'_, Node>) {
        fire!(cx, NotItsBusiness::NotMonitor);
    }
}

impl Store {
    fn on_write(&mut self, from: NodeId, write: ShardOwnership, cx: &mut Cx<'_, Node>) {
        let ShardOwnership { shard, token } = write;
        let newest = token_of(&self.newest_tokens, shard);
        if token < newest && !cx.config().has(Flaw::TakesAnyToken) {
            fire!(cx, RefuseWrite, from, token, shard, newest);
            return cx.send(from, Msg::Refused { shard, newest });
        }
        self.update_ownership(write, cx);
        self.last_write = Some((shard, from));
        fire!(cx, AcceptWrite, from, shard, token);
    }

    fn on_fence(&mut self, from: NodeId, fence: ShardOwnership, cx: &mut Cx<'_, Node>) {
        let ShardOwnership { shard, token } = fence;
        fire!(cx, FenceOff, shard, token);
        self.update_ownership(fence, cx);
        cx.send(from, Msg::Fenced { shard, token });
    }

    fn update_ownership(&mut self, new: ShardOwnership, cx: &mut Cx<'_, Node>) {
        if store_token_if_newer(&mut self.newest_tokens, new) {
            cx.save(Durable { incarnation: 0, tokens: self.newest_tokens.clone() });
        }
    }
}

/// Returns the time elapsed since `earlier`.
pub fn time_since(now: Time, earlier: Time) -> Span {
    now.since(earlier)
}
