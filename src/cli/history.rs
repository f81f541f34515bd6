//! Exports the clients' requests of a run.

use std::io::{self, Write};

use faultline_kit::Run;
use faultline_sim::linearizability::{Finding, RequestRecord};
use serde::Serialize;

#[derive(Serialize)]
pub(super) struct History {
    /// `None` if the check has no verdict.
    pub linearizable: Option<bool>,
    requests: Vec<RequestRecord>,
}

impl History {
    /// Returns the requests in the order in which they began, if the lab records them.
    pub fn of(run: &dyn Run) -> Option<History> {
        let mut requests = run.request_records()?;
        requests.sort_by_key(|it| (it.begun, it.client));
        let linearizable = match run.client_history().map(|it| it.finding) {
            Some(Finding::Contradiction { .. }) => Some(false),
            Some(Finding::Undecided) => None,
            _ => (!run.is_undecided("linearizable")).then_some(true),
        };
        Some(History { linearizable, requests })
    }

    pub fn write_csv(&self, out: &mut impl Write) -> io::Result<()> {
        let mut table = csv::WriterBuilder::new().has_headers(false).from_writer(Vec::new());
        table.write_record(["client", "key", "request", "answer", "begun_us", "ended_us"])?;
        self.requests.iter().try_for_each(|request| table.serialize(request))?;
        table.flush()?;
        out.write_all(table.get_ref())
    }
}
