//! Detects identical and similar submissions. The running time is linear in the number of submissions.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::Row;
use crate::names::name_key;

/// Maximum number of students that one result row lists as having equal, or similar, submissions.
const SIMILAR_NAMES_MAX: usize = 20;

/// An action shared by at least this many different solutions is no evidence of copying.
const COMMON_ACTION_SOLUTIONS_MIN: usize = 200;

/// The data by which submissions are compared.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Fingerprint {
    pub lesson: String,
    /// Each action with its time. Empty if there is nothing to compare.
    pub acts: BTreeSet<String>,
}

/// Records in each row which other students' actions are equal or nearly equal. `fingerprints[i]` belongs to `rows[i]`.
pub(crate) fn mark_copies(rows: &mut [Row], fingerprints: &[&Fingerprint]) {
    let keys: Vec<String> = rows.iter().map(|row| name_key(&row.name)).collect();
    // For each distinct solution: all of its rows, and each student's first row.
    let mut solutions: BTreeMap<&Fingerprint, (Vec<usize>, BTreeMap<&str, usize>)> =
        BTreeMap::new();
    for (index, fingerprint) in
        fingerprints.iter().enumerate().filter(|(_, fingerprint)| !fingerprint.acts.is_empty())
    {
        let (all, people) = solutions.entry(fingerprint).or_default();
        all.push(index);
        people.entry(&keys[index]).or_insert(index);
    }

    let mut solutions: Vec<_> = solutions.into_iter().collect();
    solutions.sort_by_key(|(_, (all, _))| all[0]);
    let mut with_act: BTreeMap<(&str, &str), Vec<usize>> = BTreeMap::new();
    for (number, (fingerprint, _)) in solutions.iter().enumerate() {
        fingerprint
            .acts
            .iter()
            .for_each(|act| with_act.entry((&fingerprint.lesson, act)).or_default().push(number));
    }

    let mut groups = 0;
    for (number, (fingerprint, (all, people))) in solutions.iter().enumerate() {
        let sharing = fingerprint
            .acts
            .iter()
            .map(|act| &with_act[&(fingerprint.lesson.as_str(), act.as_str())]);
        let mut shared: BTreeMap<usize, usize> = BTreeMap::new();
        sharing
            .filter(|it| it.len() < COMMON_ACTION_SOLUTIONS_MIN)
            .flatten()
            .for_each(|other| *shared.entry(*other).or_default() += 1);
        shared.retain(|other, count| {
            *other != number
                && *count * 2 >= fingerprint.acts.len().max(solutions[*other].0.acts.len())
        });

        let near: Vec<usize> = shared
            .keys()
            .flat_map(|other| solutions[*other].1.1.values())
            .take(SIMILAR_NAMES_MAX + 1)
            .copied()
            .collect();

        let equal: Vec<usize> = people.values().take(SIMILAR_NAMES_MAX + 1).copied().collect();
        groups += usize::from(people.len() > 1);
        for &index in all {
            let others = |of: &[usize]| {
                of.iter()
                    .copied()
                    .filter(|other| keys[*other] != keys[index])
                    .take(SIMILAR_NAMES_MAX)
                    .collect::<Vec<_>>()
            };
            let names = |of: &[usize]| {
                others(of).into_iter().map(|other| rows[other].name.clone()).collect()
            };
            let digest = |index: usize| rows[index].score.as_ref().map(|score| &score.digest);
            let twin = others(&equal)
                .into_iter()
                .find(|other| digest(*other) == digest(index))
                .map(|other| rows[other].name.clone());
            let equal_to = names(&equal);
            let nearly_equal_to = names(&near);

            rows[index].equal_to = equal_to;
            rows[index].nearly_equal_to = nearly_equal_to;
            rows[index].group = (people.len() > 1).then_some(groups);
            if let Some(twin) = twin
                && rows[index].note.is_empty()
            {
                rows[index].note = format!("its work is the same as that of {twin}");
            }
        }
    }
}
