//! Sessions, scripts, links, lessons, grading and the fault search. See [`faultline_play`].

pub use faultline_play::*;
#[doc(hidden)]
pub use faultline_play::{
    ActionFilter as Forbids, ActionResult as Acted, EditResult as Changed,
    ExpectationResult as Tried, MoveResult as Moved, ScheduledAction as Deed, UndoResult as Undone,
    WhySubject as About,
};

/// One script over many seeds. See [`faultline_play::batch`].
pub mod batch {
    pub use faultline_play::batch::*;
    #[doc(hidden)]
    pub use faultline_play::batch::{
        Distribution as Spread, RunResult as Played, setup_difference as apart,
    };
}

/// Marks and changes for a program's editor. See [`faultline_play::program`].
pub mod program {
    #[doc(hidden)]
    pub use crate::compat::text_area::{Change, Place, indent, new_line, outdent, places};
    pub use faultline_play::program::*;
}

/// Several runs on one clock. See [`faultline_play::compare`].
pub mod compare {
    pub use faultline_play::compare::*;
    #[doc(hidden)]
    pub use faultline_play::compare::{
        ActionResults as ActedAll, Divergence as Parting, MeasuredRun as RunBehind,
        SideSetup as Part,
    };
}

/// Embedding the page in a frame. See [`faultline_play::embed`].
pub mod embed {
    #[doc(hidden)]
    pub use faultline_play::embed::ParsedOptions as Asked;
    pub use faultline_play::embed::*;

    /// Messages between a frame and its host. See [`faultline_play::embed::messages`].
    pub mod messages {
        pub use faultline_play::embed::messages::*;
        #[doc(hidden)]
        pub use faultline_play::embed::messages::{HostRequest as Letter, RequestError as Unread};
    }

    /// URL options of a frame. See [`faultline_play::embed::options`].
    pub mod options {
        #[doc(hidden)]
        pub use faultline_play::embed::options::ParsedOptions as Asked;
        pub use faultline_play::embed::options::*;
    }
}

/// The headline above the stage, and suggested actions. See [`faultline_play::headline`].
pub mod headline {
    #[doc(hidden)]
    pub use faultline_play::headline::suggested_actions as acts;
    pub use faultline_play::headline::*;
}

/// Lessons, challenges and submissions. See [`faultline_play::lesson`].
pub mod lesson {
    pub use faultline_play::lesson::*;
    #[doc(hidden)]
    pub use faultline_play::lesson::{
        CardView as Shown, Criterion as Proof, GoalView as ShownGoal, LessonPlayer as Playing,
        MissedGoal as Missed, Prompt as Then, QuestionView as ShownQuestion,
        SeedsView as ShownSeeds, SolutionStep as Deed, TaskView as ShownTask,
    };

    #[doc(hidden)]
    pub use self::submission as hand_in;

    /// Every lesson, in course order.
    pub static LESSONS: &[Listed] = crate::labs::CATALOGUE.lessons;

    /// Every challenge, in course order.
    pub static CHALLENGES: &[Listed] = crate::labs::CATALOGUE.challenges;

    /// Submissions and grading. See [`faultline_play::lesson::submission`].
    pub mod submission {
        pub use faultline_play::lesson::submission::*;
        #[doc(hidden)]
        pub use faultline_play::lesson::submission::{
            CardWork as Done, Fraction as Share, InvalidSubmission as Broken, LessonRef as About,
            Submission as HandIn, TaskWork as Tried, TimedAction as Made, WorkRecorder as Record,
            name_seed_error as why_not, name_seed_error_with as why_not_with,
            normalize_name as tidy_name, saved_work as kept,
        };
    }

    /// The content of worksheets. See [`faultline_play::lesson::paper`].
    pub mod paper {
        pub use faultline_play::lesson::paper::*;
        #[doc(hidden)]
        pub use faultline_play::lesson::paper::{
            PaperCard as Leaf, PaperPrompt as OnPaper, paper_cards as leaves,
        };
    }
}

/// Runs as URLs. See [`faultline_play::link`].
pub mod link {
    pub use faultline_play::link::*;
    #[doc(hidden)]
    pub use faultline_play::link::{LinkActions as Acts, read_actions as read_acts};
}

/// The script language. See [`faultline_play::script`].
pub mod script {
    pub use faultline_play::script::*;
    #[doc(hidden)]
    pub use faultline_play::script::{Action as Act, read_action as read_act};
}

/// The fault search. See [`faultline_play::search`].
pub mod search {
    pub use faultline_play::search::*;
    #[doc(hidden)]
    pub use faultline_play::search::{
        AttackResult as Attacked, Counterexample as Found, DEFAULT_FAILURE_DURATION as LASTS,
        Search as Hunt, TimedInput as Act,
    };
}

/// Display names and formatting. See [`faultline_play::words`].
pub mod words {
    pub use faultline_play::words::*;
    #[doc(hidden)]
    pub use faultline_play::words::{
        format_clock as clock_words, format_kind as kind_words, format_metric as metric_words,
        format_span as brief, partition_groups as groups_apart, spoken_name as plain,
    };
}

/// The course: sections, notes for teachers, the plan of a term and progress.
pub mod course {
    use std::ops::RangeInclusive;

    pub use faultline_play::course::*;

    /// The possible lengths of a term, in weeks.
    pub const WEEKS: RangeInclusive<usize> = allowed_week_counts(crate::labs::LISTING.len());
}

/// Runs whose digests must be the same on every platform.
pub mod selftest {
    pub use faultline_play::selftest::*;

    /// The number of runs.
    pub const RUNS: u64 = runs(crate::labs::LISTING.len());
}

/// Exporting a run as text, a table or JSON lines.
pub mod export {
    #[doc(hidden)]
    pub use crate::draw::{preview as card, svg};
    pub use faultline_play::export::*;
}

/// A module of version 0.1 that has since been split into `draw`, `play::strip` and `play::words`.
#[doc(hidden)]
pub mod frame {
    pub use super::{strip::*, words::*};
    pub use crate::compat::chart::{Chart, NameAt, Polyline, Rule, chart};
    pub use crate::draw::*;
}
