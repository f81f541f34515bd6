//! A client's request as plain data, for export.

use serde::Serialize;

use super::{Object, Operation};
use crate::{NodeId, Time};

/// One request and its answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct RequestRecord {
    /// The client that sent it.
    pub client: NodeId,
    /// The key, if the object is one key of a store.
    pub key: Option<String>,
    /// The operation: `put 7`.
    pub request: String,
    /// The answer. A request without one may take effect at any later time, or never.
    pub answer: Option<String>,
    /// Time of the invocation.
    #[serde(rename = "begun_us")]
    pub begun: Time,
    /// Time of the answer.
    #[serde(rename = "ended_us")]
    pub ended: Option<Time>,
}

impl<O: Object> From<&Operation<O>> for RequestRecord {
    fn from(Operation { op, act, begun, answered }: &Operation<O>) -> RequestRecord {
        let (answer, ended) = answered.as_ref().map(|(it, at)| (it.to_string(), *at)).unzip();
        RequestRecord {
            client: op.client,
            key: None,
            request: act.to_string(),
            answer,
            begun: *begun,
            ended,
        }
    }
}
