//! The local database of a participant in two-phase commit. It survives crashes, and the commit checker reads its log.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::rc::Rc;

use faultline_sim::SharedVec;

/// Maximum number of records in a log.
const MAX_LOG_RECORDS: usize = 100_000;

/// The state of a transaction in one database.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TransactionStatus {
    /// The database has promised to commit if it is told to.
    Prepared,
    Committed,
    Aborted,
}

/// Every change of a transaction's status, in order.
pub type TransactionLog = SharedVec<(u64, TransactionStatus)>;

/// The current status of each transaction.
#[derive(Clone, Debug, Default)]
pub struct Database {
    statuses: Rc<BTreeMap<u64, TransactionStatus>>,
    prepared: Rc<BTreeSet<u64>>,
}

impl Database {
    /// Rebuilds the database after a restart.
    pub fn recover(log: &TransactionLog) -> Database {
        let mut database = Database::default();
        log.iter().for_each(|(transaction, status)| database.set_status(*transaction, *status));
        database
    }

    /// Returns the transactions that are prepared and not yet decided.
    pub fn in_doubt_transactions(&self) -> impl Iterator<Item = u64> {
        self.prepared.iter().copied()
    }

    /// Applies `prepare`, `commit` or `abort`, and returns the new status. Repeating an operation changes nothing.
    pub fn apply(
        &mut self,
        operation: &str,
        transaction: u64,
        is_refused: bool,
        log: &mut TransactionLog,
    ) -> Result<TransactionStatus, String> {
        let old = self.statuses.get(&transaction).copied();
        let new = match (operation, old) {
            ("prepare", None) if is_refused => TransactionStatus::Aborted,
            ("prepare", old) => old.unwrap_or(TransactionStatus::Prepared),
            ("commit", Some(TransactionStatus::Prepared | TransactionStatus::Committed)) => {
                TransactionStatus::Committed
            }
            ("abort", None | Some(TransactionStatus::Prepared | TransactionStatus::Aborted)) => {
                TransactionStatus::Aborted
            }
            _ => {
                let status = old.map_or("not prepared".into(), |status| status.to_string());
                return Err(format!(
                    "cannot {operation} transaction {transaction}: it is {status} here"
                ));
            }
        };

        if old != Some(new) {
            if log.len() == MAX_LOG_RECORDS {
                return Err(format!("the database is full: it holds {MAX_LOG_RECORDS} records"));
            }
            log.push((transaction, new));
            self.set_status(transaction, new);
        }
        Ok(new)
    }

    fn set_status(&mut self, transaction: u64, status: TransactionStatus) {
        Rc::make_mut(&mut self.statuses).insert(transaction, status);
        let prepared = Rc::make_mut(&mut self.prepared);
        if status == TransactionStatus::Prepared {
            prepared.insert(transaction);
        } else {
            prepared.remove(&transaction);
        }
    }
}

impl fmt::Display for TransactionStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            TransactionStatus::Prepared => "prepared",
            TransactionStatus::Committed => "committed",
            TransactionStatus::Aborted => "aborted",
        })
    }
}
