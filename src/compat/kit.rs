//! The building blocks of labs. See [`faultline_kit`].

pub use faultline_kit::*;

/// Failure detectors. See [`faultline_kit::detection`].
pub mod detection {
    pub use faultline_kit::detection::*;
    #[doc(hidden)]
    pub use faultline_kit::detection::{next_beat_within as still_due, remaining_wait as rest};

    /// Heartbeats. See [`faultline_kit::detection::beat`].
    pub mod beat {
        pub use faultline_kit::detection::beat::*;
        #[doc(hidden)]
        pub use faultline_kit::detection::beat::{
            BeatStatus as News, next_incarnation as next_life,
        };
    }

    /// Opinions of watchers about watched nodes. See [`faultline_kit::detection::pairs`].
    pub mod pairs {
        #[doc(hidden)]
        pub use faultline_kit::detection::pairs::Opinion as Verdict;
        pub use faultline_kit::detection::pairs::*;
    }

    /// Stage parts for failure detectors. See [`faultline_kit::detection::stage`].
    pub mod stage {
        #[doc(hidden)]
        pub use faultline_kit::detection::stage::repair_actions as cures;
        pub use faultline_kit::detection::stage::*;
    }

    /// Suspicions that other nodes can confirm. See [`faultline_kit::detection::suspicion`].
    pub mod suspicion {
        #[doc(hidden)]
        pub use faultline_kit::detection::suspicion::min_timeout as least;
        pub use faultline_kit::detection::suspicion::*;
    }

    /// One interface for all detectors. See [`faultline_kit::detection::watch`].
    pub mod watch {
        #[doc(hidden)]
        pub use faultline_kit::detection::watch::Thresholds as Patience;
        pub use faultline_kit::detection::watch::*;
    }
}

/// Jobs for a leader. See [`faultline_kit::jobs`].
pub mod jobs {
    pub use faultline_kit::jobs::*;
    #[doc(hidden)]
    pub use faultline_kit::jobs::{
        JobClient as Outsider, JobMonitor as Account, JobProtocol as Employer, JobView as Employed,
        LeaderState as Office,
    };
}

/// The request path. See [`faultline_kit::path`].
pub mod path {
    pub use faultline_kit::path::*;
    #[doc(hidden)]
    pub use faultline_kit::path::{
        AfterCall as Verdict, CallResult as Over, Capacity as Room, Dequeue as Next, PathCx as At,
        PathNode as Part, Rejection as Turned, SequenceMap as Numbered, Validity as Nature,
        callees_in_chain as calls_of_row, forwarded_outcome as passed_on, next_service as behind,
    };

    #[doc(hidden)]
    pub use self::validate as impossible;

    /// Request counts. See [`faultline_kit::path::flow`].
    pub mod flow {
        pub use faultline_kit::path::flow::*;
        #[doc(hidden)]
        pub use faultline_kit::path::flow::{
            LifetimeCount as Lasting, RECENT_BUCKETS as RECENT, active_node as acting,
            unhealthy_node as ailing,
        };
    }

    /// Checks for settings that cannot work. See [`faultline_kit::path::validate`].
    pub mod validate {
        #[doc(hidden)]
        pub use faultline_kit::path::validate::timeout_too_short as no_time;
        pub use faultline_kit::path::validate::*;
    }

    /// The interface for a lab's mechanism. See [`faultline_kit::path::mechanism`].
    pub mod mechanism {
        pub use faultline_kit::path::mechanism::*;
        #[doc(hidden)]
        pub use faultline_kit::path::mechanism::{
            AfterCall as Verdict, CallResult as Over, Capacity as Room, Dequeue as Next,
            PathCx as At, Rejection as Turned,
        };
    }

    /// The health of a service. See [`faultline_kit::path::health`].
    pub mod health {
        #[doc(hidden)]
        pub use faultline_kit::path::health::HEALTHY as WELL;
        pub use faultline_kit::path::health::*;
    }

    /// Latency percentiles. See [`faultline_kit::path::latency`].
    pub mod latency {
        #[doc(hidden)]
        pub use faultline_kit::path::latency::PERCENTILES as SHOWN;
        pub use faultline_kit::path::latency::*;
    }

    /// Arrivals, work and deadlines. See [`faultline_kit::path::load`].
    pub mod load {
        pub use faultline_kit::path::load::*;
        #[doc(hidden)]
        pub use faultline_kit::path::load::{
            DeadlineQueue as Agenda, first_arrival_delay as first, next_arrival_delay as next,
        };
    }

    /// Requests and replies. See [`faultline_kit::path::message`].
    pub mod message {
        #[doc(hidden)]
        pub use faultline_kit::path::message::Validity as Nature;
        pub use faultline_kit::path::message::*;
    }

    /// The clients' measurements. See [`faultline_kit::path::meter`].
    pub mod meter {
        pub use faultline_kit::path::meter::*;
        #[doc(hidden)]
        pub use faultline_kit::path::meter::{
            ClientLatencies as Waits, LATENCY_BUCKET_WIDTH as WAITS_WIDTH, LATENCY_BUCKETS as WAITS,
        };
    }

    /// Outcomes by request class. See [`faultline_kit::path::shares`].
    pub mod shares {
        #[doc(hidden)]
        pub use faultline_kit::path::shares::ClassCounts as Ended;
        pub use faultline_kit::path::shares::*;
    }

    /// Stage parts for the request path. See [`faultline_kit::path::stage`].
    pub mod stage {
        pub use faultline_kit::path::stage::*;
        #[doc(hidden)]
        pub use faultline_kit::path::stage::{
            PoolUsage as Room, describe_state as does, format_with_separators as grouped,
            lane_between as way, no_letter as plain, pool_usage as room, recent_outcomes as fates,
            repair_action as cure,
        };
    }
}

/// Numbered records and their client. See [`faultline_kit::records`].
pub mod records {
    pub use faultline_kit::records::*;
    #[doc(hidden)]
    pub use faultline_kit::records::{
        ClientSettings as Pace, ClientTimer as Wait, RecordProtocol as User,
    };
}
