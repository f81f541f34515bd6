//! Derives the answer from the harm of each subset, and from nothing else.

use faultline_kit::words::format_list;
use faultline_sim::{tr, trn};
use serde::Serialize;

use super::{CauseQuestion, HarmedShare};

/// The form of an answer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum AnswerKind {
    /// There is no harm to explain.
    #[default]
    None,
    /// The harm needs none of the varied faults.
    Without,
    /// One fault is enough.
    Alone,
    /// One set is enough, and no replay without all of it does harm.
    Together,
    /// One set is enough, and less harm occurs without all of it.
    AddsUp,
    /// Each of several sets is enough.
    Either,
}

/// The sets of faults that are enough for the harm.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Verdict {
    /// The form of the answer.
    pub kind: AnswerKind,
    /// The sets that are enough and contain no smaller one that is, as the numbers of their faults.
    pub sets: Vec<Vec<usize>>,
    /// The numbers of the faults that stay in every replay, and so belong to every set.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub kept: Vec<usize>,
}

impl Verdict {
    /// `rows` has every subset, and ends with the full set.
    pub(super) fn of(rows: &[(Vec<usize>, HarmedShare)]) -> Verdict {
        let Some((_, full)) = rows.last().filter(|(_, harm)| harm.failing > 0) else {
            return Verdict::default();
        };

        let enough = || rows.iter().filter(|(_, harm)| is_enough(*harm, *full)).map(|(set, _)| set);
        let mut sets: Vec<_> = enough()
            .filter(|set| !enough().any(|it| it != *set && includes(set, it)))
            .cloned()
            .collect();
        sets.sort_by_key(|it| (it.len(), it.clone()));

        let kind = match &sets[..] {
            [set] if set.is_empty() => AnswerKind::Without,
            [set] if set.len() == 1 => AnswerKind::Alone,
            [set] if rows.iter().all(|(row, harm)| harm.failing == 0 || includes(row, set)) => {
                AnswerKind::Together
            }
            [_] => AnswerKind::AddsUp,
            _ => AnswerKind::Either,
        };
        Verdict { kind, sets, kept: Vec::new() }
    }

    /// Returns the answer in one sentence. Its only digits are the numbers of faults.
    pub fn sentence(&self, question: CauseQuestion) -> String {
        let sets = self.sets.iter().map(|it| format_list(it));
        let faults = sets.reduce(|first, second| tr!("{first}; {second}")).unwrap_or_default();
        let kept = format_list(&self.kept);

        match (self.kind, question) {
            (AnswerKind::Without, _) if !self.kept.is_empty() => trn!(
                self.kept.len(),
                "Fault {kept}, which stays in every replay, is enough.",
                "Faults {kept}, which stay in every replay, are enough."
            ),
            (AnswerKind::Alone, _) if !self.kept.is_empty() => {
                tr!("Fault {faults} is enough, in replays that also have {kept}.")
            }
            (AnswerKind::None, _) => {
                tr!("The replay with all faults shows no harm in this period.").into()
            }
            (AnswerKind::Without, CauseQuestion::Failure) => {
                tr!("Users also fail without these faults.").into()
            }
            (AnswerKind::Without, CauseQuestion::Damage) => {
                tr!("There is also damage without these faults.").into()
            }
            (AnswerKind::Alone, _) => tr!("Fault {faults} alone is enough."),
            (AnswerKind::Together, CauseQuestion::Failure) => {
                tr!("In these replays, users fail only with {faults} together.")
            }
            (AnswerKind::Together, CauseQuestion::Damage) => {
                tr!("In these replays, there is damage only with {faults} together.")
            }
            (AnswerKind::AddsUp, _) => tr!("Faults {faults} do more harm together."),
            (AnswerKind::Either, _) => tr!("Each of these is enough: {faults}."),
        }
    }
}

/// Returns whether harm exceeds three quarters of the full set's. Three of four equal parts are then not enough.
fn is_enough(harm: HarmedShare, full: HarmedShare) -> bool {
    4 * u128::from(harm.failing) * u128::from(full.total)
        > 3 * u128::from(full.failing) * u128::from(harm.total)
}

fn includes(set: &[usize], part: &[usize]) -> bool {
    part.iter().all(|it| set.contains(it))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the rows in which `failing[subset]` of four users fail.
    fn table(failing: &[u32]) -> Vec<(Vec<usize>, HarmedShare)> {
        let set = |subset: usize| (1..=4).filter(|it| subset >> (it - 1) & 1 == 1).collect();
        failing
            .iter()
            .enumerate()
            .map(|(subset, &failing)| (set(subset), HarmedShare { failing, total: 4 }))
            .collect()
    }

    #[test]
    fn three_of_four_equal_parts_are_not_enough() {
        let verdict = Verdict::of(&table(&(0..16).map(u32::count_ones).collect::<Vec<_>>()));
        assert_eq!(
            verdict,
            Verdict { kind: AnswerKind::AddsUp, sets: vec![vec![1, 2, 3, 4]], kept: Vec::new() }
        );
    }

    #[test]
    fn the_verdict_is_true_of_every_table_of_three_faults() {
        for code in 0..3_usize.pow(8) {
            let failing: Vec<_> =
                (0..8).map(|row| [0, 2, 4][code / 3_usize.pow(row) % 3]).collect();
            let rows = table(&failing);
            let verdict = Verdict::of(&rows);
            assert_eq!(verdict.kind == AnswerKind::None, failing[7] == 0);

            for (row, harm) in rows.iter().filter(|_| failing[7] > 0) {
                let contained = verdict.sets.iter().filter(|it| includes(row, it)).count();
                if verdict.sets.contains(row) {
                    assert!(harm.failing >= failing[7] && contained == 1, "{failing:?}")
                } else {
                    assert!(harm.failing < failing[7] || contained > 0, "{failing:?}")
                }

                assert!(
                    verdict.kind != AnswerKind::Together || harm.failing == 0 || contained == 1,
                    "{failing:?}"
                );
            }

            // A fourth fault that changes no row changes no answer.
            assert_eq!(Verdict::of(&table(&failing.repeat(2))), verdict);
        }
    }
}
