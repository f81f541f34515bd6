//! Runs the fault search on a learner's system [design](faultline_kit::design), as a job.

use serde::{Deserialize, Serialize};

use faultline_kit::Setup;
use faultline_kit::design::DesignSearch;

use crate::jobs::{Job, Task, pause, wire};

/// Number of events in a slice of work.
const EVENTS_PER_SLICE: u64 = 500;

/// A design's search, together with the setup that it was started with.
pub struct DesignJob<'a> {
    /// The setup that is searched.
    pub setup: &'a Setup,
    /// The state of the search, which lists the trials to run and accepts their results.
    pub search: &'a mut dyn DesignSearch,
}

/// One run of a design's search.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct DesignTrial {
    key: u64,
    #[serde(with = "wire::setup")]
    setup: Setup,
}

impl DesignTrial {
    /// Lists the upcoming trials of a search.
    pub fn upcoming<'a>(
        setup: &'a Setup,
        search: &dyn DesignSearch,
    ) -> impl Iterator<Item = DesignTrial> + use<'a> {
        search.upcoming().into_iter().map(|key| DesignTrial { key, setup: setup.clone() })
    }
}

impl Task for DesignTrial {
    type Output = Vec<u64>;

    fn labs(&self) -> Vec<&'static str> {
        vec![self.setup.lab().id]
    }

    async fn run(self) -> Vec<u64> {
        let designer = self.setup.lab().designer.expect("only labs with designs have trials");
        let mut trial = (designer.search)(&self.setup)
            .expect("the design has started before")
            .start_run(self.key);
        loop {
            match trial(EVENTS_PER_SLICE) {
                Some(result) => return result,
                None => pause().await,
            }
        }
    }
}

impl Job for DesignJob<'_> {
    type Task = DesignTrial;

    fn upcoming(&self) -> impl Iterator<Item = DesignTrial> {
        DesignTrial::upcoming(self.setup, self.search)
    }

    fn accept(&mut self, result: Vec<u64>) {
        self.search.accept(&result);
    }
}
