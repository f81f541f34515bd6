//! A lab's prepared material: scenarios, and studies over many runs.

use crate::Setup;

/// A scripted demonstration of a lab.
pub struct Scenario {
    /// The name in URLs: `leader-in-the-minority`.
    pub id: &'static str,
    /// The name on the page.
    pub title: &'static str,
    /// One or two sentences on what the scenario demonstrates.
    pub shows: &'static str,
    /// The source, in the script language.
    pub script: &'static str,
    /// The heading under which it is listed. It is empty in a lab that has no groups.
    pub group: &'static str,
}

impl Scenario {
    /// Reads a scenario's file: a line `# title: …`, a line `# shows: …`, and the script. Panics, at compile time if
    /// the result is a constant, if one of the two lines is missing.
    ///
    /// ```
    /// let it = faultline_kit::Scenario::from_file("a", "# title: A\r\n# shows: B.\nlab raft");
    /// assert_eq!((it.title, it.shows, it.script), ("A", "B.", "lab raft"));
    /// ```
    pub const fn from_file(id: &'static str, file: &'static str) -> Scenario {
        let (title, rest) = take_header(file, b"# title:");
        let (shows, script) = take_header(rest, b"# shows:");
        Scenario { id, title, shows, script, group: "" }
    }
}

/// Returns the first line without `key`, and the remaining lines.
pub(crate) const fn take_header(text: &'static str, key: &[u8]) -> (&'static str, &'static str) {
    let bytes = text.as_bytes();
    let mut end = 0;
    while end < key.len() || bytes[end - 1] != b'\n' {
        assert!(
            end < bytes.len() && (end >= key.len() || bytes[end] == key[end]),
            "start a scenario with `# title:` and `# shows:`, and a witness with `# shows:` and `# breaks:`"
        );
        end += 1;
    }

    let (line, rest) = text.split_at(end);
    (line.split_at(key.len()).1.trim_ascii(), rest)
}

/// Lists a lab's scenarios, the best first: `scenarios!["lost-reply"]` [reads](Scenario::from_file)
/// `scenarios/lost-reply.txt`. A long list has groups: `scenarios! { "Elections": "split-vote", "pre-vote"; }`.
#[macro_export]
macro_rules! scenarios {
    ($($id:literal),* $(,)?) => {
        $crate::scenarios! { "": $($id),*; }
    };
    ($($group:literal: $($id:literal),*;)*) => {
        &[$($($crate::Scenario {
            group: $group,
            ..$crate::Scenario::from_file($id, include_str!(concat!("scenarios/", $id, ".txt")))
        },)*)*]
    };
}

/// A predefined experiment: many runs of a scenario, compared by a measure.
#[derive(PartialEq)]
pub struct Study {
    /// The name on the page.
    pub title: &'static str,
    /// The id of the scenario to run.
    pub scenario: &'static str,
    /// Number of seeds to run for each setup.
    pub seeds: u64,
    /// Other setups to compare on the same seeds, separated by semicolons.
    pub versus: &'static str,
    /// The parameter to sweep and its values, such as `rate=10,20`. Empty if there is no sweep.
    pub across: &'static str,
    /// The measure that is shown first, in the syntax of `faultline run --measure`.
    pub measure: &'static str,
    /// The measure on the horizontal axis, or `None` to use the swept parameter.
    pub against: Option<&'static str>,
}

/// The theoretical value of one of the lab's metrics.
pub struct Formula {
    /// The label shown next to the measured setups: "by the formula".
    pub name: &'static str,
    /// The name of the [`Metric`](faultline_sim::Metric) that the formula predicts.
    pub figure: &'static str,
    /// Computes the predicted value for a setup, in the metric's unit.
    pub value: fn(&Setup) -> u64,
}
