//! The deterministic simulation. See [`faultline_sim`].

export! { [faultline_sim]
    items Audience Belief Broken Cause Change Claim Condition Cx Digest Fact FaultId Field Firing Held Input InputError
        Latency LinkSettings Look Loss Message MessageLabel Metric MsgId NodeCaption NodeId NodeView Outcome Panel Ppm
        Protocol Request RequestLog RequestTrace Roster Scene SentMessage Service SharedVec Span Spec Standing Step
        StepIndex Time Topic Value Violation World append claim exactly;
    aliases SentMessage as Sent;
    /// Stable sorting, now that of the standard library.
    #[doc(hidden)]
    pub mod sorting {
        use std::cmp::Ordering;

        /// Same as [`slice::sort_by`].
        pub fn sort_by<T>(items: &mut [T], compare: impl FnMut(&T, &T) -> Ordering) {
            items.sort_by(compare);
        }

        /// Same as [`slice::sort`].
        pub fn sort<T: Ord>(items: &mut [T]) {
            items.sort();
        }
    }
    /// The fault ledger, which tracks every fault from its introduction to the recovery.
    module faults {
        items Alarm FAILURES_MAX FaultRecord FaultStage Findings HISTORY_MAX HOLD_MAX HistoryEntry Ledger NOT_SERVED
            RECORDS_MAX SETUP StageChange;
        aliases FaultStage as Stage, HistoryEntry as Reached;
    }
    #[doc(hidden)]
    module fixtures { items node scene; }
    /// Identifiers for nodes, messages, faults and steps, and the `Ppm` type for proportions.
    module id { items FaultId MsgId NodeId Ppm StepIndex; }
    /// External inputs.
    module input { items DELAY_MAX Input InputError SKEW_MAX_PPM; }
    /// Plain-language labels for messages and nodes on the stage.
    module labels { items MessageLabel NodeCaption Topic; }
    /// An online linearizability checker.
    module linearizability {
        items Answer CONFIGURATIONS_MAX History Object OpId Operation PENDING_MAX Register RegisterOp Store Verdict;
        aliases PENDING_MAX as UNDER_WAY_MAX, RegisterOp as Act;
    }
    /// Links between nodes.
    module network { items LATENCY_MAX Latency LinkSettings; }
    /// Panels.
    module panel {
        items Block BreakerState Curve Demand Form Line LogEntry Mark NOW Panel PanelTable Passage Pool Scale Waiting
            format_time;
        aliases BreakerState as Lever, format_time as moment;
    }
    /// The state of the programs in a lab whose nodes run a learner's code, as an editor shows it.
    module program { items Frame NodeProgram OutputLine ProgramError ProgramState; }
    /// The interface between a protocol and the world.
    module protocol { items Cx Message Protocol Roster exactly; }
    /// The log of client requests and their outcomes.
    module requests { items Audience INTERVALS_MAX Outcome OutcomeCounts Request RequestHistory RequestLog WINDOW; }
    /// The only source of randomness in a world.
    module rng { items Purpose Rng mix; }
    /// A vector whose clones share their common prefix.
    module shared_vec { items SharedVec; }
    /// A lab's specification, separate from its nodes.
    module spec { items Broken Service Spec Violation; }
    /// A lab's picture at one instant, as plain data.
    module stage {
        items Barrier Bracket Call Card Cell Cells Chain ClickAction Coins Column Curve Dot Edge Emblem Fan Figure Graph
            GraphSlot Grid GridRow Headline Hop Key Lane Layer Look Machine NodeCard NodeGroup Part PartKind People
            Phases Pieces PlaceKind Places Plot Priority Race Range Ranges Request ResponsiveTable Ripples Route Runner
            Scale Shape Side Sign Size Stage Step StepArrow Stream Stroke SuggestedAction Tank Text Ticks Timeline
            TimelineInterval TimelineMarker Tone Transmission Unit UnitOutline VisibilityCondition Wire;
        aliases ClickAction as Touch, Headline as Saying, PartKind as What, Priority as Weight, StepArrow as Way,
            SuggestedAction as Act, TimelineInterval as Stretch, TimelineMarker as Post;
    }
    /// Simulated time, in integer microseconds so that it is identical on every machine.
    module time { items Span Time; }
    /// The record of each step as plain data, and the digest of a run.
    module trace {
        items Cause Change Digest Firing Held Loss SentMessage Step TimerSet;
        aliases SentMessage as Sent;
    }
    /// Distributed tracing.
    module tracing { items SpanEvent SpanId SpanKind SpanOutcome TraceId; }
    /// The visible state of a world, as plain data.
    module view {
        items Belief Condition DeliveryOutcome Envelope Field Flight Look Metric NodeView Scene SceneLink SceneNode
            SceneTimer Standing Value;
        aliases DeliveryOutcome as Fate;
    }
    /// The world.
    module world {
        items Flight FlightKey IN_FLIGHT_MAX LastStep StepKind World;
        aliases LastStep as Last, StepKind as Happening;
    }
}

/// Fast formatting for the text that almost every recorded step contains.
///
/// See [`mod@faultline_sim::text`].
pub mod text {
    export! { [faultline_sim text]
        items CAPACITY Text append_display;
    }
}

// The macro `text!` can only be imported together with the whole module of that name. Importing both through a glob
// lets the module above take precedence.
pub use shadowed::*;
mod shadowed {
    pub use faultline_sim::text;
}
