//! Certificates: matching votes signed by a quorum. Any two quorums share an honest replica.

use std::collections::BTreeSet;
use std::rc::Rc;

use faultline_sim::NodeId;

use super::message::{Account, Digest};

/// Proof that a quorum has prepared the same request for a sequence number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PreparedCertificate {
    pub view: u64,
    pub digest: Digest,
    pub signers: Vec<NodeId>,
}

/// Proof that a quorum had the same state after a sequence number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Checkpoint {
    /// The sequence number. The initial state has number 0 and needs no proof.
    pub sequence: u64,
    pub account: Account,
    pub signers: Vec<NodeId>,
}

/// A replica's request to move to `view`, with the state that the new primary needs.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ViewChange {
    pub from: NodeId,
    pub view: u64,
    pub stable_checkpoint: Checkpoint,
    /// Certificates of all requests that may have been executed since the checkpoint, in ascending order of sequence
    /// number.
    pub prepared_certificates: Vec<(u64, PreparedCertificate)>,
}

/// The new primary's proof that a quorum requested the view, with the proposals that carry over.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NewView {
    pub view: u64,
    pub view_changes: Vec<Rc<ViewChange>>,
    pub proposals: Vec<(u64, Digest)>,
}

/// Returns whether at least `quorum` distinct replicas have signed.
pub fn is_signed_by_quorum(signers: &[NodeId], quorum: usize) -> bool {
    signers.iter().collect::<BTreeSet<_>>().len() >= quorum
}

impl ViewChange {
    /// Returns whether the checkpoint and every certificate are signed by a quorum.
    pub fn has_valid_proofs(&self, quorum: usize) -> bool {
        let stable = self.stable_checkpoint.sequence == 0
            || is_signed_by_quorum(&self.stable_checkpoint.signers, quorum);
        stable
            && self
                .prepared_certificates
                .iter()
                .all(|(_, it)| is_signed_by_quorum(&it.signers, quorum))
    }
}

/// Returns the latest stable checkpoint in `proofs`.
pub fn newest_checkpoint(proofs: &[Rc<ViewChange>]) -> &Checkpoint {
    let all = proofs.iter().map(|proof| &proof.stable_checkpoint);
    all.max_by_key(|stable| stable.sequence).expect("a new view has proofs")
}

/// Returns the proposals to repeat in a new view. The result depends only on `proofs`, so every replica can recompute
/// it to verify the new primary's proposals.
pub fn proposals_for_new_view(proofs: &[Rc<ViewChange>]) -> Vec<(u64, Digest)> {
    let first = newest_checkpoint(proofs).sequence + 1;
    let prepared = || proofs.iter().flat_map(|proof| &proof.prepared_certificates);
    let last = prepared().map(|(number, _)| *number).max().unwrap_or_default();
    let newest = |number| {
        let of_number = prepared().filter(|(other, _)| *other == number).map(|(_, it)| it);
        of_number.max_by_key(|it| it.view).map_or(Digest::Null, |it| it.digest)
    };
    (first..=last).map(|number| (number, newest(number))).collect()
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use faultline_sim::NodeId;

    use super::{Checkpoint, PreparedCertificate, ViewChange, proposals_for_new_view};
    use crate::protocol::message::{Digest, Request};

    fn view_change(from: u8, stable: u64, prepared: &[(u64, u64, Digest)]) -> Rc<ViewChange> {
        let certificate = |(number, view, digest): &(u64, u64, Digest)| {
            (*number, PreparedCertificate { view: *view, digest: *digest, signers: Vec::new() })
        };
        Rc::new(ViewChange {
            from: NodeId::server(from),
            view: 3,
            stable_checkpoint: Checkpoint { sequence: stable, ..Checkpoint::default() },
            prepared_certificates: prepared.iter().map(certificate).collect(),
        })
    }

    #[test]
    fn new_view_uses_latest_certificates_and_fills_gaps_with_null_requests() {
        let request = |stamp| {
            Digest::Request(Request { client: NodeId::client(1), timestamp: stamp, amount: 1 })
        };
        let proofs = [
            view_change(1, 5, &[(7, 0, request(1)), (9, 1, request(2))]),
            view_change(2, 6, &[(7, 2, request(3))]),
            view_change(3, 0, &[(5, 2, request(4))]),
        ];

        let expected = [(7, request(3)), (8, Digest::Null), (9, request(2))];
        assert_eq!(proposals_for_new_view(&proofs), expected);
    }
}
