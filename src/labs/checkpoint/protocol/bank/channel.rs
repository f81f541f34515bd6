//! A reliable FIFO channel on top of a network that loses and reorders messages. The Chandy–Lamport algorithm assumes
//! such channels.

use std::collections::{BTreeMap, VecDeque};

use super::ChannelMsg;

/// One branch's end of its connection to another branch. It holds the state for both sending and receiving.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Channel {
    /// Unacknowledged messages with their sequence numbers, oldest first.
    pub unacknowledged: VecDeque<(u64, ChannelMsg)>,
    /// Number of messages sent, which is also the latest sequence number.
    sent_count: u64,
    pub delivered_count: u64,
    /// Messages that arrived out of order, by sequence number.
    out_of_order: BTreeMap<u64, ChannelMsg>,
}

/// Maximum number of unacknowledged messages. At this limit, a branch sends no more money on the channel.
pub const MAX_UNACKNOWLEDGED_MESSAGES: usize = 16;

impl Channel {
    /// Stores a message until it is acknowledged, and returns its sequence number.
    pub fn enqueue(&mut self, payload: ChannelMsg) -> u64 {
        self.sent_count += 1;
        self.unacknowledged.push_back((self.sent_count, payload));
        self.sent_count
    }

    /// Accepts a message, and returns all messages that can now be delivered in order. The result is empty for a
    /// duplicate, or if an earlier message is missing.
    pub fn receive(&mut self, number: u64, payload: ChannelMsg) -> Vec<ChannelMsg> {
        if number > self.delivered_count {
            self.out_of_order.insert(number, payload);
        }
        let mut ready = Vec::new();
        while let Some(payload) = self.out_of_order.remove(&(self.delivered_count + 1)) {
            self.delivered_count += 1;
            ready.push(payload);
        }
        ready
    }

    /// Drops the messages up to and including `number`, which the other branch has acknowledged.
    pub fn acknowledge(&mut self, number: u64) {
        self.unacknowledged.retain(|(open, _)| *open > number);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_are_delivered_once_and_in_order() {
        let payload = ChannelMsg::Money;
        let mut channel = Channel::default();
        assert_eq!(channel.receive(2, payload(2)), []);
        assert_eq!(channel.receive(1, payload(1)), [payload(1), payload(2)]);
        assert_eq!(channel.receive(2, payload(2)), []);
        assert_eq!(channel.receive(3, payload(3)), [payload(3)]);
    }
}
