//! An online linearizability checker: it tests whether some sequential order of the operations explains every response.
//!
//! A history is *linearizable* (Herlihy & Wing 1990) if each operation appears to take effect atomically, at some
//! instant between its invocation and its response. Each key is a separate object, because a history is linearizable if
//! and only if it is linearizable for every key (locality, ibid. §3.1).
//!
//! For each key, the checker keeps every *configuration* that is consistent with the responses so far. A configuration
//! consists of the register's value and the pending operations that have already taken effect. An
//! operation is linearized as late as possible, when some response requires it (just-in-time linearization, Lowe 2017,
//! after Wing & Gong 1993). If no configuration is left, the history is not linearizable.
//!
//! * An operation whose client [gave up](Store::abandon) has an unknown outcome: it may take effect at any later time,
//!   or never. It therefore stays pending.
//! * Abandoned operations and many concurrent clients increase the number of configurations. Beyond [`PENDING_MAX`] or
//!   [`CONFIGURATIONS_MAX`], the checker stops checking that key and reports [`Verdict::Unknown`]. The checker never
//!   reports a false violation.
//! * The operations are kept, so that those which prove a violation can be shown.
//! * Cloning is cheap: clones share the keys that have not changed, and a key usually has one configuration.
//!
//! ```
//! use faultline_sim::NodeId;
//! use faultline_sim::linearizability::{Answer, OpId, RegisterOp, Store};
//!
//! let op = |client, number| OpId { client: NodeId::client(client), number };
//! let mut store: Store<char> = Store::default();
//! store.invoke(op(1, 1), 'x', RegisterOp::Put(7));
//! store.respond(op(1, 1), 'x', Answer::Done).unwrap();
//! store.invoke(op(2, 1), 'x', RegisterOp::Get);
//! let why = store.respond(op(2, 1), 'x', Answer::Value(None)).unwrap_err();
//! assert_eq!(
//!     why,
//!     "no order of the operations on x explains that c2's get answered nothing: it could only \
//!      answer 7"
//! );
//! ```
//!
//! For an operation that times out, call [`Store::abandon`] instead of [`Store::respond`].

mod bars;
mod history;
mod record;
mod register;
mod search;

use std::fmt;
use std::rc::Rc;

use super::id::NodeId;
use super::time::Time;

pub use bars::{Bar, ClientHistory, Finding};
pub use history::{CONFIGURATIONS_MAX, History, Object, Operation, PENDING_MAX, Verdict};
pub use record::RequestRecord;
pub use register::{Answer, Register, RegisterOp};

/// An operation's identifier.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OpId {
    /// The client that invoked the operation.
    pub client: NodeId,
    /// A number that this client uses for no other operation.
    pub number: u64,
}

/// The history of a key–value store, checked for linearizability at each response.
#[derive(Clone, Debug)]
pub struct Store<K: Ord> {
    /// The timestamp given to the next invocation or response. The caller advances it.
    pub now: Time,
    /// The history of each key, sorted by key. A sorted list is enough, because users type the keys by hand and so
    /// there are few.
    histories: Vec<(K, Rc<History<Register>>)>,
}

impl<K: Ord + Clone + fmt::Display> Store<K> {
    /// Records an invocation. An id that is already pending on this key is ignored, because a retry is the same
    /// operation.
    pub fn invoke(&mut self, op: OpId, key: K, act: RegisterOp) {
        let index = match self.index_of(&key) {
            Ok(index) => index,
            Err(index) => {
                self.histories.insert(index, (key, Rc::default()));
                index
            }
        };
        Rc::make_mut(&mut self.histories[index].1).invoke(op, act, self.now);
    }

    /// Records a response. If the response violates linearizability, returns an explanation. Only the first violation
    /// on each key is reported. A response to an unknown or abandoned operation is ignored.
    pub fn respond(&mut self, op: OpId, key: K, answer: Answer) -> Result<(), crate::Phrase> {
        let Ok(index) = self.index_of(&key) else { return Ok(()) };
        Rc::make_mut(&mut self.histories[index].1).respond(op, &answer, self.now, &key)
    }

    /// Records that a client has given up. Its operation may take effect at any later time, or never.
    pub fn abandon(&mut self, op: OpId, key: K) {
        if let Ok(index) = self.index_of(&key) {
            Rc::make_mut(&mut self.histories[index].1).abandon(op);
        }
    }

    /// Returns the verdict for a key. An unused key is [`Verdict::Explained`].
    pub fn verdict(&self, key: &K) -> Verdict {
        self.index_of(key).map_or(Verdict::Explained, |index| self.histories[index].1.verdict())
    }

    /// Returns every checked operation on a key: first the pending operations, then the finished operations in the
    /// order in which they ended. If the key is [`Verdict::Broken`], the last operation is the violation.
    pub fn operations(&self, key: &K) -> impl Iterator<Item = &Operation<Register>> {
        let known = self.histories.iter().filter(move |(other, _)| other == key);
        known.flat_map(|(_, history)| history.operations())
    }

    /// Returns the requests to all keys.
    pub fn records(&self) -> Vec<RequestRecord> {
        let all =
            self.histories.iter().flat_map(|(key, it)| it.recorded().map(move |it| (key, it)));
        all.map(|(key, it)| RequestRecord { key: Some(key.to_string()), ..it.into() }).collect()
    }

    /// Returns the keys whose verdict is [`Verdict::Unknown`], in order.
    pub fn given_up(&self) -> impl Iterator<Item = &K> {
        let unknown = |(_, history): &&(K, Rc<History<Register>>)| match history.verdict() {
            Verdict::Unknown => true,
            Verdict::Explained | Verdict::Broken => false,
        };
        self.histories.iter().filter(unknown).map(|(key, _)| key)
    }

    /// Returns the index of a key, or else the index at which to insert it.
    fn index_of(&self, key: &K) -> Result<usize, usize> {
        self.histories.binary_search_by(|(other, _)| other.cmp(key))
    }
}

impl<K: Ord> Default for Store<K> {
    fn default() -> Store<K> {
        Store { now: Time::ZERO, histories: Vec::new() }
    }
}

#[cfg(test)]
mod tests;
