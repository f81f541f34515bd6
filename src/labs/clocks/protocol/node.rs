//! A phone, which stamps, sends, holds and shows posts.

use std::collections::VecDeque;
use std::fmt;
use std::str::FromStr;

use faultline_kit::{Message, Syntax, fire};
use faultline_sim::{
    Cx, Field, Look, NodeId, NodeView, Protocol, Span, Time, exactly, msg, phrase,
};

use super::config::{Config, Order};
use super::post::{Kind, NAMES, PHONES, Post, Vector, is_within, merged, phone_index};
use super::rules::{Rule, reasons};
use super::store::Store;
use super::variants::Flaw;

const SHIFT_MAX: Span = Span::from_secs(3_600);

#[derive(Clone, Debug)]
pub struct Phone {
    store: Store,
    pub shift: Shift,
    /// The questions that the owner is answering, each with the time at which the answer is ready.
    drafts: VecDeque<(Time, Post)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Message)]
pub enum Msg {
    Post(Post),
    Have(Vector),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Talk,
    Reply,
    Sync,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Command {
    /// Post a question, which the next person answers.
    Ask,
    /// Post a remark, which nobody answers.
    Say,
    /// Undo a shift of the wall clock.
    Mend,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Syntax)]
pub enum Fault {
    /// Shift the wall clock until a restart: 2s sets it ahead, and -2s sets it back.
    #[syntax("clock SPAN")]
    Clock(Shift),
}

/// The offset of a wall clock, in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Shift(pub i64);

impl Protocol for Phone {
    type Config = Config;
    type Msg = Msg;
    type Timer = Timer;
    type Command = Command;
    type Fault = Fault;
    type Durable = Store;
    type Rule = Rule;

    fn start(mut store: Store, cx: &mut Cx<'_, Phone>) -> Phone {
        if cx.config().has(Flaw::ClockNotSaved) {
            store.lamport = 0;
        }
        cx.set_timer(Timer::Sync, exactly(cx.config().sync));
        if let Some((_, wait)) = cx.config().turn(cx.now()) {
            cx.set_timer(Timer::Talk, exactly(wait));
        }
        Phone { store, shift: Shift(0), drafts: VecDeque::new() }
    }

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Phone>) {
        match msg {
            Msg::Post(post) => self.receive(post, cx),
            Msg::Have(counts) => {
                let missing = self.store.posts_beyond(counts);
                fire!(cx, SendMissing, from, count = missing.len());
                missing.into_iter().for_each(|post| cx.send(from, Msg::Post(post)));
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Phone>) {
        // Causal delivery may have been switched off.
        self.show_ready_posts(cx);
        match timer {
            Timer::Talk => {
                let Some((speaker, wait)) = cx.config().turn(cx.now()) else { return };
                cx.set_timer(Timer::Talk, exactly(wait));
                if speaker == phone_index(cx.me()) {
                    self.on_command(Command::Ask, cx);
                }
            }
            Timer::Reply => {
                let Some((_, question)) = self.drafts.pop_front() else { return };
                self.post(Kind::Answer(question.id), question.topic, cx);
                self.schedule_reply(cx);
            }
            Timer::Sync => {
                fire!(cx, AskForMissing, have = format!("{:?}", self.store.have));
                cx.broadcast(Msg::Have(self.store.have));
                cx.set_timer(Timer::Sync, exactly(cx.config().sync));
            }
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Phone>) {
        let me = phone_index(cx.me());
        let topic = me + PHONES * (self.store.next_number(me) as usize - 1);
        match command {
            Command::Ask => self.post(Kind::Question, topic, cx),
            Command::Say => self.post(Kind::Remark, topic, cx),
            Command::Mend => self.shift = Shift(0),
        }
    }

    fn on_fault(&mut self, Fault::Clock(shift): Fault, _: &mut Cx<'_, Phone>) {
        self.shift = shift;
    }

    fn has_active_fault(&self) -> bool {
        self.shift != Shift(0)
    }

    fn is_latent(_: &Fault) -> bool {
        true
    }

    fn replaces_same_kind(_: &Fault) -> bool {
        true
    }

    fn view(&self) -> NodeView {
        let fields = vec![
            Field::notable("shown", self.store.shown.len() as u64),
            Field::notable("held", self.store.held.len() as u64),
            Field::new("Lamport clock", u64::from(self.store.lamport)),
            Field::new("vector clock", format!("{:?}", self.store.vector)),
        ];

        NodeView {
            role: msg!("phone"),
            look: Look::Server,
            badge: msg!("field" => "shown"),
            fields,
        }
    }

    fn set_param(config: &mut Config, name: &str, value: u64) -> Result<(), String> {
        config.set(name, value)
    }
}

impl Phone {
    fn post(&mut self, kind: Kind, topic: usize, cx: &mut Cx<'_, Phone>) {
        let author = phone_index(cx.me());
        let store = &mut self.store;
        store.lamport += 1;
        store.vector[author] += 1;

        let number = store.next_number(author);
        let lamport = store.lamport;
        let vector = store.vector;
        let wall = (cx.now().0 as i64).saturating_add(self.shift.0);
        let post = Post { id: cx.unique(), author, number, kind, topic, wall, lamport, vector };
        fire!(cx, Post, lamport, vector = format!("{vector:?}"));
        store.insert(post);
        store.shown.push(post);
        cx.save(store.clone());
        cx.begin_request();
        cx.broadcast(Msg::Post(post));

        if cx.config().order == Order::Wall {
            cx.activate_fault("clock");
        }
    }

    fn receive(&mut self, post: Post, cx: &mut Cx<'_, Phone>) {
        if !self.store.insert(post) {
            return fire!(cx, IgnoreDuplicate, number = post.number, author = NAMES[post.author]);
        }

        self.store.held.push(post);
        self.show_ready_posts(cx);
        if self.store.held.last() == Some(&post) {
            fire!(
                cx,
                Hold,
                needs = format!("{:?}", post.causes()),
                has = format!("{:?}", self.store.shown_counts())
            );
            cx.report_detection(phrase!("a vector clock reveals a missing post"));
            cx.save(self.store.clone());
        }
    }

    fn show_ready_posts(&mut self, cx: &mut Cx<'_, Phone>) {
        while let Some(index) = self.first_ready_post(cx.config()) {
            let post = self.store.held.remove(index);
            self.show(post, cx);
        }
    }

    fn first_ready_post(&self, config: &Config) -> Option<usize> {
        let shown = self.store.shown_counts();
        self.store.held.iter().position(|post| match config.flaw {
            _ if !config.causal => true,
            Some(Flaw::ChecksAuthorOnly) => post.causes()[post.author] <= shown[post.author],
            _ => is_within(post.causes(), shown),
        })
    }

    fn show(&mut self, post: Post, cx: &mut Cx<'_, Phone>) {
        let me = phone_index(cx.me());
        let store = &mut self.store;
        if !cx.config().has(Flaw::IgnoresTimestamps) {
            store.lamport = store.lamport.max(post.lamport) + 1;
        }

        store.vector = merged(store.vector, post.vector);
        if cx.config().has(Flaw::CountsReceipts) {
            store.vector[me] += 1;
        }
        fire!(cx, Show, lamport = store.lamport, vector = format!("{:?}", store.vector));
        store.shown.push(post);
        cx.save(store.clone());

        if post.kind == Kind::Question && me == (post.author + 1) % PHONES {
            self.drafts.push_back((cx.now() + cx.config().reply, post));
            self.schedule_reply(cx);
        }
    }

    fn schedule_reply(&self, cx: &mut Cx<'_, Phone>) {
        if let Some((due, _)) = self.drafts.front() {
            cx.set_timer(Timer::Reply, exactly(due.since(cx.now())));
        }
    }
}

impl FromStr for Shift {
    type Err = String;

    fn from_str(text: &str) -> Result<Shift, String> {
        let span: Span = text.strip_prefix(['-', '+']).unwrap_or(text).parse()?;
        if span > SHIFT_MAX {
            return Err(format!("`{text}` is too far; shift a clock by at most {SHIFT_MAX}"));
        }
        Ok(Shift(span.0 as i64 * if text.starts_with('-') { -1 } else { 1 }))
    }
}

impl fmt::Display for Shift {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{}{}",
            if self.0 < 0 { "-" } else { "" },
            Span(self.0.unsigned_abs()).to_script()
        )
    }
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Post(post) => {
                write!(f, "“{}” L={} V={:?}", post.text(), post.lamport, post.vector)
            }
            Msg::Have(counts) => write!(f, "{counts:?}"),
        }
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Talk => "talk",
            Timer::Reply => "reply",
            Timer::Sync => "sync",
        })
    }
}
