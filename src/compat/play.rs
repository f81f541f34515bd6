//! Sessions, scripts, links, lessons, grading and the fault search. See [`faultline_play`] and [`faultline_course`].

export! { [faultline_play]
    items ActionFilter ActionResult CHANGE_MAX Chip ChipEdit EditResult ExpectationResult FIRINGS_MAX Finder Halt Limits
        LogFilter METRICS_MAX Mark MarkKind Marks MoveResult Origin Outcome Problem ProblemKind REPLAY_MAX RUNS_MAX
        Recorded Rhythm RunId RunTab STEPS_MAX STEPS_PER_MOVE_MAX Samples ScheduledAction Script ScriptError Session
        UndoResult WhyLink WhySubject run_script watch_script;
    aliases ActionFilter as Forbids, ActionResult as Acted, EditResult as Changed, ExpectationResult as Tried,
        MoveResult as Moved, ScheduledAction as Deed, UndoResult as Undone, WhySubject as About;
    /// Screen-reader announcements.
    module announce { items Announcer Level PAUSE_MS WORDS_MAX; }
    /// Runs one script with many seeds to obtain distributions.
    module batch {
        items Axes Batch BatchPart Buckets Chart Curve Curves Distribution Measure Moment PartResult RunResult SEEDS_MAX
            SIDE Shape Sweep Tick figures setup_difference;
        aliases Distribution as Spread, RunResult as Played, setup_difference as apart;
    }
    /// Benchmark workloads.
    module bench { items LAB LONG_RUN WORKLOADS Workload long_session; }
    /// The five-step chain from fault to recovery, with a short caption for each step.
    module chain { items ChainStep chain service_status; }
    /// Side-by-side comparison of runs on a shared clock.
    module compare {
        items ActionResults AspectRow Comparison Difference Divergence Figure FigureCell Kind Measured MeasuredRun Move
            NOT_APPLICABLE Outcome Request Reversal SIDES_MAX Side SideSetup Sweep Tally story_for;
        aliases ActionResults as ActedAll, Divergence as Parting, MeasuredRun as RunBehind, SideSetup as Part;
        /// Pairs of labs that solve the same problem and can be compared side by side, declared as plain data.
        module pairs { items Aspect Measure PAIRS Pair Story available_pairs find_pair; }
        /// Suggests the few comparisons that are most instructive for a lab.
        module suggestions { items Suggestion suggestions; }
    }
    /// The structure of the course.
    module course {
        items Chapter HEADINGS Heading Place Progress TEXT allowed_week_counts challenges_of lessons_of notes_of
            sections tasks tasks_of tracked_tasks weeks;
        use std::ops::RangeInclusive;
        /// The possible lengths of a term, in weeks.
        pub const WEEKS: RangeInclusive<usize> = allowed_week_counts(crate::labs::LISTING.len());
    }
    /// Embedding Faultline in another page.
    module embed {
        items Embed Frame Keys Motion Notice ParsedOptions Public Request SNIPPETS Snippet Theme Ui;
        aliases ParsedOptions as Asked;
        pub use self::goals::goals;
        pub use self::package::{Package, Task};
        /// Describes a script's expectations to the learner who has to meet them.
        module goals { items goals; }
        /// The `postMessage` protocol between an embedded page and its host.
        module messages {
            items Grade HostRequest LENGTH_MAX NAMESPACE Notice Public Request RequestError Topic VERSION Verb
                statement;
            aliases HostRequest as Letter, RequestError as Unread;
        }
        /// URL options that control how an embedded page looks and behaves.
        module options {
            items Action Control Embed Keys LOCKED Motion Open ParsedOptions Part Theme Ui;
            aliases ParsedOptions as Asked;
        }
        /// Packages a lab for a learning management system (LMS).
        module package { items Item Lessons Package Task; }
        /// Copy-and-paste snippets that embed a lab in other platforms.
        module snippets { items Frame SNIPPETS Snippet; }
    }
    /// Exports a run's log as text, CSV, JSON Lines or a ShiViz log, and its metrics as CSV.
    module export {
        items Exporter FORMATS Format metrics quoted zip;
        #[doc(hidden)]
        pub use crate::draw::{preview as card, svg};
    }
    /// The glossary shown on the page.
    module glossary { items Term chapters; }
    /// The headline above the stage.
    module headline {
        items CheckedHeadline HeadlinePacer headline key_phrase leader suggested_actions;
        aliases suggested_actions as acts;
    }
    /// Imports a run from a script or from a JSON Lines export.
    module import { items FILE_MAX Import import; }
    /// Long computations, split into tasks that can run on any core.
    module jobs {
        items Job RunningTask Schedule Task available_cores decode encode pause run run_serialized run_through_json;
    }
    /// Short plain labels for actions, messages and settings, in place of script syntax and protocol codes.
    module labels {
        items action_label choice_label fault_label message_kind_label message_label metrics setting_label speed_label;
    }
    /// Lessons.
    module lesson {
        items Assignment AssignmentChecks Button Card CardView CheckOutcome CheckReport ChecksView Choice Criterion
            DesignGoal Failure Goal GoalReport GoalView GuessingStrategy Guidance Hint Lesson LessonCheck LessonPlayer
            LessonSource LessonSummary Listed MissedGoal Move NameSeedCheck Offers Outcome Outline PANELS Prompt
            Question QuestionView STEPS_MAX SavedState SeedsView SolutionCheckJob SolutionStep Spotlight Task TaskView
            Variation Version check earlier_texts giveaway_warnings is_lesson listed outline read shuffled_order text_of
            warnings without_solutions;
        aliases CardView as Shown, Criterion as Proof, GoalView as ShownGoal, LessonPlayer as Playing,
            MissedGoal as Missed, Prompt as Then, QuestionView as ShownQuestion, SeedsView as ShownSeeds,
            SolutionStep as Deed, TaskView as ShownTask;
        #[doc(hidden)]
        pub use self::submission as hand_in;
        /// Every lesson, in course order.
        pub static LESSONS: &[Listed] = crate::labs::CATALOGUE.lessons;
        /// Every challenge, in course order.
        pub static CHALLENGES: &[Listed] = crate::labs::CATALOGUE.challenges;
        /// The content of a printable worksheet.
        module paper {
            items PaperCard PaperChoice PaperPrompt PaperQuestion PaperTask link_of paper_cards;
            aliases PaperCard as Leaf, PaperPrompt as OnPaper, paper_cards as leaves;
        }
        /// Submissions.
        module submission {
            items Answer AttemptPolicy CardWork ClassList ClassListError FILE_MAX FILE_TOO_LARGE Fraction Gradebook
                Grading GradingOutput GradingTask InvalidSubmission Key LessonRef QuestionRow Replay Row SEEDS_TRIED
                Score Submission TaskWork TimedAction Work WorkRecorder csv decode_text find find_in_plain for_name
                gradebook is_hidden_path name_seed_error name_seed_error_with normalize_name questions questions_csv
                saved_work write;
            aliases CardWork as Done, Fraction as Share, InvalidSubmission as Broken, LessonRef as About,
                Submission as HandIn, TaskWork as Tried, TimedAction as Made, WorkRecorder as Record,
                name_seed_error as why_not, name_seed_error_with as why_not_with, normalize_name as tidy_name,
                saved_work as kept;
        }
    }
    /// Encodes a complete, reproducible run in a URL fragment.
    module link {
        items Arrival CUT HASH_MAX Link LinkActions Look READABLE_MAX Reader Reading SPEEDS encode is_packed
            other_version pairs place read_actions seal unpack unseal;
        aliases LinkActions as Acts, read_actions as read_acts;
    }
    /// Describes each step in one plain sentence, for the log, "Why?" and the screen-reader announcements.
    module narrate { items Narrator PRINT_RULE capital capitalized; }
    /// Outages.
    module outage {
        items Chart ChartSeries Counterfactual Dashboard Debrief ErrorBudget IncidentMessage IncidentReport
            IssueActionError IssuedAction IssuedActionView LogRule OnCallShift OperatorAction Outage OutageMetric Plan
            PlanError PlanStep RunSummary ShiftEnd ShiftError ShiftLink ShiftLinkError THINKING_TIME_SECONDS Traffic
            check check_seed format_time_of_day pack_text unpack_text;
    }
    /// Recovers the presses of buttons from a run's inputs.
    module press { items Press Presses; }
    /// Data for the program editor.
    module program {
        items DiffLine Mark MarkKind changes marks marks_as_json marks_at_start warnings;
        #[doc(hidden)]
        pub use crate::compat::text_area::{Change, Place, indent, new_line, outdent, places};
    }
    /// The script language.
    module script {
        items ACTS Action Condition Finding LINES_MAX Line Names Party Reviewed Script ScriptError TEXT_MAX TIME_MAX
            Template Trigger VERDICTS VerdictCondition any_input change_setup check choose comments find lab_named
            lab_of no_scenario read_action read_condition read_line read_with review;
        aliases Action as Act, read_action as read_act;
        /// Lenient parsers for typed values.
        module values { items link_setting node param share skew span time whole; }
    }
    /// The fault search.
    module search {
        items Attack AttackResult Counterexample DEFAULT_FAILURE_DURATION DesignJob DesignTrial Failure Plan Progress
            RUNS RUNS_MAX RoundReport Search SearchRound Target TimedInput Walkthrough applicable_promises attack
            heal_everything healing replay run_until script shrink;
        aliases AttackResult as Attacked, Counterexample as Found, DEFAULT_FAILURE_DURATION as LASTS, Search as Hunt,
            TimedInput as Act;
    }
    /// A determinism self-test.
    module selftest {
        items Outcome run runs setup;
        /// The number of runs.
        pub const RUNS: u64 = runs(crate::labs::LISTING.len());
    }
    /// The released format for excerpts of a lab's Rust source.
    module sources { items Source parse write; }
    /// The fault strip, which shows each fault's progress from introduction to recovery.
    module strip {
        items Cell CellState ROWS_MAX STAGES StripRow concern describe stage_meaning strip_faults strip_row;
    }
    /// Text for the elements of the stage, used in accessible names and tooltips.
    module words {
        items SceneExt cropped flight_name format_clock format_kind format_metric format_span initials link_differences
            link_name node_name node_states partition_groups role_badge short spoken_name summary;
        aliases format_clock as clock_words, format_kind as kind_words, format_metric as metric_words,
            format_span as brief, partition_groups as groups_apart, spoken_name as plain;
    }
}

/// A module of version 0.1 that has since been split into `draw`, `play::strip` and `play::words`.
#[doc(hidden)]
pub mod frame {
    pub use crate::compat::chart::{Chart, NameAt, Polyline, Rule, chart};
    export! { [super strip]
        items Cell CellState ROWS_MAX STAGES StripRow concern describe stage_meaning strip_faults strip_row;
    }
    export! { [super words]
        items SceneExt brief clock_words cropped flight_name format_clock format_kind format_metric format_span
            groups_apart initials kind_words link_differences link_name metric_words node_name node_states
            partition_groups plain role_badge short spoken_name summary;
    }
    export! { [crate draw]
        items ARRIVED_AT ActField ActionField Amount ArrowEnd Bar BarFill BeliefCrown CHART_SAMPLE CHART_WIDTH
            CaptionLine Card ChartLabel Cursor DataMiniature Density DensityBin Detail Diagram DiagramReader Direction
            FieldKind FlightPath Flow GROUPS Heap Ink LABEL_FONT_SIZE LOG_COLUMNS Label Lane LanePoint LaneState Limit
            LinkNote LogCell LogRow MessageArrow Newest NodeCard Pill Point PointKind Rect Region Ring RingLink Seat
            Side Sign Single SingleMessage Slant SlantEnd Stretch StripEntry Tank Tick Tie Toward Traffic Upright
            VerticalLine Words act_fields act_words action_fields action_text caption chart_name count_call_results
            describe_panel flight_at in_brief label_at label_of_node label_rect legend line link_notes log_rows loss_at
            loss_label_and_fraction loss_position message_path passages pill_half place_pills preview qr sequence
            short_badge slides spark_line stage stage_label streams svg tag timeline traffic way worksheet zigzag;
    }
}
