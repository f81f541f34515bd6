//! Places the names of a small chart's lines beside their ends.

/// Distance between two names, in percent of the chart's height.
const PITCH: u64 = 20;

/// Number of names that fit.
const NAMES_MAX: usize = 5;

/// Returns the index and the height of each line that gets a name, from bottom to top. Heights are in percent, and `ends`
/// has that of each line's last value. If not all names fit, the lowest, the highest and the `chosen` line get one.
pub fn place_line_names(ends: &[Option<u64>], chosen: Option<usize>) -> Vec<(usize, u64)> {
    let mut names: Vec<(usize, u64)> = Vec::new();
    for (index, end) in ends.iter().enumerate() {
        if let Some(end) = *end {
            names.insert(names.partition_point(|(_, other)| *other < end), (index, end));
        }
    }

    if names.len() > NAMES_MAX {
        let kept = [Some(names[0].0), Some(names[names.len() - 1].0), chosen];
        names.retain(|(index, _)| kept.contains(&Some(*index)));
    }

    let mut floor = 0;
    for (above, (_, height)) in (0..names.len() as u64).rev().zip(&mut names) {
        *height = (*height).clamp(floor, 100 - above * PITCH);
        floor = *height + PITCH;
    }
    names
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_keep_the_order_of_their_lines_and_do_not_overlap() {
        let ends = [Some(0), Some(100), None, Some(0), Some(95)];
        assert_eq!(place_line_names(&ends, None), [(3, 0), (0, 20), (4, 80), (1, 100)]);
    }

    #[test]
    fn a_crowded_chart_names_its_outliers_and_the_chosen_line() {
        let ends = [50, 51, 5, 52, 90, 53].map(Some);
        assert_eq!(place_line_names(&ends, Some(1)), [(2, 5), (1, 51), (4, 90)]);
    }
}
