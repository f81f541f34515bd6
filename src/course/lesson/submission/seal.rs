//! The checksum after a submission's digest. Unlike the digest, it needs no replay, so it tells an edit from a corrected
//! lesson or simulation.
//!
//! Its first eight digits cover the version, the work and the totals. Since 0.8.0, four more cover the name. Neither
//! covers what may change in transit, such as case and punctuation.

use std::hash::Hasher;

use faultline_sim::Digest;

use super::names::{lowercase_alphanumerics, spellings};
use super::text::WorkEntry;
use super::{Score, Submission};
use crate::lesson::Release;

const WORK_DIGITS: usize = 8;
const NAME_DIGITS: usize = 4;

impl Submission {
    /// Returns whether the submission has a seal, or a version that always writes one.
    pub fn is_sealed(&self) -> bool {
        !self.seal.is_empty() || self.release() >= Some(Release::V0_7)
    }

    /// Returns whether the seal matches the work.
    pub fn has_valid_seal(&self) -> bool {
        self.seal.starts_with(&self.work_checksum())
    }

    /// Returns whether the submission's release keeps a seed after a correction of the name. Only its seal covers that.
    pub fn may_be_renamed(&self) -> bool {
        self.release() >= Some(Release::V0_8)
    }

    /// Returns whether the seal matches the work, but was made for another name.
    pub fn has_changed_name(&self) -> bool {
        let earlier_names = spellings(self.about.earlier_name.as_deref().unwrap_or_default());
        let matches =
            |(name, earlier): (&String, &String)| self.seal == self.seal_for(name, earlier);

        self.release() >= Some(Release::V0_8)
            && self.has_valid_seal()
            && !spellings(&self.name).iter().zip(&earlier_names).any(matches)
    }

    /// Returns the seal that this release writes.
    pub(super) fn expected_seal(&self) -> String {
        self.seal_for(&self.name, self.about.earlier_name.as_deref().unwrap_or_default())
    }

    fn seal_for(&self, name: &str, earlier_name: &str) -> String {
        let work = self.work_checksum();
        let mut names = Digest::default();
        for text in [work.as_str(), name, earlier_name] {
            // A file in a wrongly guessed encoding keeps only its ASCII letters.
            let has_ascii = text.contains(|it: char| it.is_ascii_alphabetic());
            let kept: String = text.chars().filter(|it| it.is_ascii() || !has_ascii).collect();
            lowercase_alphanumerics(&kept).chain([' ']).for_each(|it| names.write_u32(it.into()));
        }
        work + &names.text()[..NAME_DIGITS]
    }

    fn work_checksum(&self) -> String {
        let Score { answers, goals, seeds, digest } = &self.claims;
        let texts = [&self.version, &self.about.sum, digest].map(String::clone);

        let mut seal = Digest::default();
        for text in texts.into_iter().chain(self.done.iter().map(WorkEntry::to_string)) {
            let kept = text.bytes().filter(|it| it.is_ascii_alphanumeric() || b".|".contains(it));
            kept.chain(*b" ").for_each(|it| seal.write_u8(it.to_ascii_lowercase()));
        }

        let totals = [answers, goals, seeds].into_iter().flat_map(|it| [it.got, it.of]);
        totals.chain(self.about.seed).for_each(|it| seal.write_u64(it));
        seal.text()[..WORK_DIGITS].into()
    }
}
