//! The programs that come with the lab: the course's versions, corrected versions, and mutations with one bug each.

use std::sync::Arc;

use faultline_kit::config::ParamValue;
use faultline_kit::{Setup, VariantKind, Witness, variants};

use super::config::ProgramClass;

variants! {
    corrected: "A corrected program that survives crashes, lost messages and cut links.",
    as_printed: "The course's class as printed, plus the few functions that it lacks. Where the course has none, a first draft.",
    witnesses: AS_PRINTED_WITNESSES,
    mutations: {
        LooksOnce {
            what: "A node holds one election when it starts, and never checks that the leader is still up.",
            shows: "The leader crashes, and the other nodes keep following it.",
            script: include_str!("../content/witnesses/the-leader-crashes.txt"),
            breaks: "agreed",
        }
        FollowsAnybody {
            what: "A node follows any node that claims to lead.",
            witness: "../content/witnesses/two-groups.txt",
        }
        CatchesNothing {
            what: "A node does not handle a failed call.",
            shows: "The leader crashes, and the node that calls it ends with a TimeoutError.",
            script: include_str!("../content/witnesses/the-leader-crashes.txt"),
            breaks: "runs-on",
        }
    }
}

/// Witnesses for those flaws of the course's programs that violate an invariant or a goal of this lab. The test cases
/// in `flaws/` also cover the flaws that violate neither.
static AS_PRINTED_WITNESSES: &[Witness] = &[
    Witness {
        flaw: "BU-9",
        shows: "No node notices that the leader has crashed, so all keep following it.",
        script: include_str!("../content/witnesses/the-leader-crashes.txt"),
        breaks: "agreed",
    },
    Witness::from_file("BU-1", include_str!("../content/witnesses/the-coordinator-is-lost.txt")),
    Witness::from_file("RF-1", include_str!("../content/witnesses/two-candidates.txt")),
    Witness::from_file("CB-1", include_str!("../content/witnesses/a-late-success.txt")),
    Witness::from_file("CB-3", include_str!("../content/witnesses/a-slow-probe.txt")),
    Witness::from_file("RT-4", include_str!("../content/witnesses/a-lost-receipt.txt")),
    Witness::from_file("HB-1", include_str!("../content/witnesses/a-worker-crashes.txt")),
];

/// Returns the text that a mutation replaces in the corrected program, and its replacement.
fn mutation_edit(flaw: Flaw) -> (&'static str, &'static str) {
    match flaw {
        Flaw::LooksOnce => ("time.monotonic() - self.last_heard > 1", "False"),
        Flaw::FollowsAnybody => ("if leader_id < self.node_id:", "if False:"),
        Flaw::CatchesNothing => ("except TimeoutError:", "except ValueError:"),
    }
}

/// Returns the class of program that a setup runs. All mutations modify the corrected Bully program, so they override
/// the `class` parameter.
pub fn effective_class(setup: &Setup) -> ProgramClass {
    match Flaw::of(setup.variant()) {
        Some(_) => ProgramClass::Bully,
        None => ProgramClass::chosen(setup, &["class"]),
    }
}

/// The initial and the corrected program of each class, in the order of [`ProgramClass`]. The first five initial
/// programs come from the course.
const PROGRAMS: [[&str; 2]; 9] = [
    [
        include_str!("../content/texts/bully.py"),
        include_str!("../content/texts/bully_corrected.py"),
    ],
    [include_str!("../content/texts/raft.py"), include_str!("../content/texts/raft_corrected.py")],
    [
        include_str!("../content/texts/breaker.py"),
        include_str!("../content/texts/breaker_corrected.py"),
    ],
    [
        include_str!("../content/texts/retry.py"),
        include_str!("../content/texts/retry_corrected.py"),
    ],
    [
        include_str!("../content/texts/heartbeat.py"),
        include_str!("../content/texts/heartbeat_corrected.py"),
    ],
    [
        include_str!("../content/texts/broadcast.py"),
        include_str!("../content/texts/broadcast_corrected.py"),
    ],
    [
        include_str!("../content/texts/commit.py"),
        include_str!("../content/texts/commit_corrected.py"),
    ],
    [
        include_str!("../content/texts/store.py"),
        include_str!("../content/texts/store_corrected.py"),
    ],
    [include_str!("../content/texts/custom.py"); 2],
];

/// Returns whether a program is one of the course's, whose message kinds are known.
pub fn is_course_program(text: &str) -> bool {
    PROGRAMS[..5].as_flattened().contains(&text)
}

/// Returns whether a program is exactly the mutation that never checks on its leader.
pub fn lacks_leader_timeout(text: &str) -> bool {
    let (right, wrong) = mutation_edit(Flaw::LooksOnce);
    text == PROGRAMS[ProgramClass::Bully as usize][1].replace(right, wrong)
}

/// Returns the number of the line in which the corrected Bully program checks on its leader.
pub fn leader_timeout_line() -> usize {
    let (check, _) = mutation_edit(Flaw::LooksOnce);
    let mut lines = PROGRAMS[ProgramClass::Bully as usize][1].lines();
    lines.position(|line| line.contains(check)).expect("the mutation edits this program") + 1
}

/// Returns the program that comes with the lab for this setup.
pub fn program_source(setup: &Setup) -> Arc<str> {
    let [printed, corrected] = PROGRAMS[effective_class(setup) as usize];
    match Flaw::of(setup.variant()) {
        Some(flaw) => {
            let (right, wrong) = mutation_edit(flaw);
            corrected.replace(right, wrong).into()
        }
        None if setup.variant().kind == VariantKind::AsPrinted => printed.into(),
        None => corrected.into(),
    }
}
