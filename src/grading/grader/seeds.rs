//! Checks that a corrected name does not hide another student's run.

use std::collections::BTreeMap;

use super::Origin;
use crate::Row;
use crate::names::{authors, name_key};
use crate::tables::withhold;

/// Maximum number of names with one seed that are remembered. One that is not an author is enough.
const NAMES_MAX: usize = 16;

/// Withholds the grade of each submission whose seed comes from an earlier name, if another student has that seed too.
/// `origins[i]` belongs to `rows[i]`.
pub(super) fn check_earlier_names(rows: &mut [Row], origins: &[Option<&Origin>]) {
    let mut by_seed: BTreeMap<(String, u64), BTreeMap<String, String>> = BTreeMap::new();
    for (row, seed) in rows.iter().filter_map(|row| Some((row, row.seed_of_name?))) {
        let names = by_seed.entry((row.task.clone(), seed)).or_default();
        if names.len() < NAMES_MAX {
            names.insert(row.student(), row.name.clone());
        }
    }

    for (row, origin) in rows.iter_mut().zip(origins) {
        let is_renamed = origin.is_some_and(|it| it.earlier_name.is_some());
        let Some(seed) = row.seed_of_name.filter(|_| is_renamed) else { continue };

        let student = row.student();
        let mut own_names: Vec<String> = authors(&row.name).into_iter().map(name_key).collect();
        own_names.push(name_key(&row.name));

        let mut users = by_seed[&(row.task.clone(), seed)].iter();
        let other =
            users.find(|(it, name)| **it != student && !own_names.contains(&name_key(name)));
        if let Some((_, name)) = other {
            withhold(row, &format!("{name} has the same seed, so the work may be theirs"));
        }
    }
}
