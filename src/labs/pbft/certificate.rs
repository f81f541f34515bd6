//! Proofs: equal votes with the signatures of so many replicas that an honest one must be among any two groups.

use std::collections::BTreeSet;
use std::rc::Rc;

use faultline_sim::NodeId;

use super::message::{Account, Digest};

/// That enough replicas have heard of the same request under a number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Certificate {
    pub view: u64,
    pub digest: Digest,
    pub signers: Vec<NodeId>,
}

/// That enough replicas had the same state after a number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Checkpoint {
    /// Nothing has to be proved of the beginning, which is number 0.
    pub number: u64,
    pub account: Account,
    pub signers: Vec<NodeId>,
}

/// A replica wants the primary of `view`, and tells what the next one has to know.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ViewChange {
    pub from: NodeId,
    pub view: u64,
    pub stable: Checkpoint,
    /// By number, the lowest first: all that may have been carried out somewhere since the checkpoint.
    pub prepared: Vec<(u64, Certificate)>,
}

/// The new primary proves that it was asked to, and says how things go on.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NewView {
    pub view: u64,
    pub proofs: Vec<Rc<ViewChange>>,
    pub proposals: Vec<(u64, Digest)>,
}

/// Whether so many different replicas have signed.
pub fn is_signed(signers: &[NodeId], quorum: usize) -> bool {
    signers.iter().collect::<BTreeSet<_>>().len() >= quorum
}

impl ViewChange {
    /// Whether everything that it claims is signed by enough others.
    pub fn is_proved(&self, quorum: usize) -> bool {
        let stable = self.stable.number == 0 || is_signed(&self.stable.signers, quorum);
        stable && self.prepared.iter().all(|(_, it)| is_signed(&it.signers, quorum))
    }
}

/// The newest checkpoint that one of them proves.
pub fn newest_checkpoint(proofs: &[Rc<ViewChange>]) -> &Checkpoint {
    let all = proofs.iter().map(|proof| &proof.stable);
    all.max_by_key(|stable| stable.number).expect("a new view has proofs")
}

/// What has to be proposed again in a new view. Whoever has the same proofs comes to the same.
pub fn proposals(proofs: &[Rc<ViewChange>]) -> Vec<(u64, Digest)> {
    let first = newest_checkpoint(proofs).number + 1;
    let prepared = || proofs.iter().flat_map(|proof| &proof.prepared);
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

    use super::super::message::{Digest, Request};
    use super::{Certificate, Checkpoint, ViewChange, proposals};

    fn wish(from: u8, stable: u64, prepared: &[(u64, u64, Digest)]) -> Rc<ViewChange> {
        let certificate = |(number, view, digest): &(u64, u64, Digest)| {
            (*number, Certificate { view: *view, digest: *digest, signers: Vec::new() })
        };
        Rc::new(ViewChange {
            from: NodeId::server(from),
            view: 3,
            stable: Checkpoint { number: stable, ..Checkpoint::default() },
            prepared: prepared.iter().map(certificate).collect(),
        })
    }

    #[test]
    fn a_new_view_takes_the_latest_proof_of_each_number_and_fills_gaps_with_null_requests() {
        let request = |stamp| Digest::Of(Request { client: NodeId::client(1), stamp, amount: 1 });
        let proofs = [
            wish(1, 5, &[(7, 0, request(1)), (9, 1, request(2))]),
            wish(2, 6, &[(7, 2, request(3))]),
            wish(3, 0, &[(5, 2, request(4))]),
        ];
        let expected = [(7, request(3)), (8, Digest::Null), (9, request(2))];
        assert_eq!(proposals(&proofs), expected);
    }
}
