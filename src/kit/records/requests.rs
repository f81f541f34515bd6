//! Reports the client's reads and writes to the request log.

use faultline_sim::{Audience, NodeId, Outcome, Request, RequestLog, World};

use super::{Client, RecordProtocol, RecordRule, Truth};

/// The id of the client's read in the request log. The client has at most one read and one write open at a time.
const READ_ID: u64 = 0;
const WRITE_ID: u64 = 1;

impl Truth {
    /// Returns the description of the users for the request log. The log counts each record as one item, which is
    /// either served or not served.
    pub fn audience(&self) -> Audience {
        Audience::Items("records", self.record_count())
    }

    /// Reports what the client sent and received in the last step. `client` is `None` while the client is down.
    pub fn record<P: RecordProtocol>(
        &self,
        world: &World<P>,
        client: Option<&Client>,
        log: &mut RequestLog,
    ) {
        if world.last().node != Some(NodeId::client(1)) {
            return;
        }
        let Some(client) = client else {
            return [READ_ID, WRITE_ID].into_iter().for_each(|id| log.withdraw(id));
        };

        let patience = P::pace(world.config()).patience;
        let request = |id, record: u8| Request::new(id, patience).client(usize::from(record) - 1);
        for rule in world.fired() {
            let is = |other: RecordRule| rule == other.into();
            if is(RecordRule::ReadRecord) {
                log.send(request(READ_ID, client.last_read_record()));
            } else if is(RecordRule::WriteRecord) {
                log.send(request(WRITE_ID, client.last_written_record()));
            } else if is(RecordRule::HearWritten) {
                log.answer(WRITE_ID, Outcome::Correct);
            } else if is(RecordRule::HearLost) {
                log.answer(READ_ID, Outcome::Refused);
            } else if is(RecordRule::HearValue) {
                let is_wrong = client
                    .last_read_result()
                    .is_some_and(|(record, value)| self.was_wrong(record, value));
                log.answer(READ_ID, if is_wrong { Outcome::Wrong } else { Outcome::Correct });
            }
        }
    }
}
