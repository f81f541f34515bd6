//! Maps the headings of the course text to the labs that demonstrate them.

/// A heading and the ids of its labs.
pub type Heading = (&'static str, &'static [&'static str]);

/// The headings that introduce a concept, in the order of the course text.
pub const TEXT: &[Heading] = &[
    ("Fault", &["progression"]),
    ("Failure", &["progression"]),
    ("Fault-to-Failure Progression", &["progression"]),
    ("Design-Time Prevention", &["prevention"]),
    ("Operational Prevention", &["prevention"]),
    ("Hardware Redundancy", &["redundancy"]),
    ("Software Redundancy", &["versions"]),
    ("Data Redundancy", &["replication", "raid"]),
    ("Checksums and Hash Functions", &["ecc"]),
    ("Error Correcting Codes (ECC)", &["ecc"]),
    ("Byzantine Fault Tolerance", &["generals", "pbft"]),
    ("Bulkheads", &["bulkhead"]),
    ("Circuit Breakers", &["breaker"]),
    ("Timeouts and Retries", &["request", "retry"]),
    ("Heartbeat Monitoring", &["heartbeat"]),
    ("Health Checks", &["health"]),
    ("Distributed Failure Detection", &["phi", "swim", "detectors"]),
    ("Feature Toggles", &["toggle"]),
    ("Service Mesh and Load Shedding", &["shed"]),
    ("Restart and Retry", &["supervisor"]),
    ("State Recovery", &["checkpoint"]),
    ("Rollback and Compensation", &["saga"]),
    ("Database Master Selection", &["bully", "raft"]),
    ("Distributed Lock Management", &["bully", "raft"]),
    ("Task Coordination", &["bully", "raft"]),
    ("Configuration Management", &["bully", "raft"]),
    ("Bully Algorithm", &["bully"]),
    ("Raft Algorithm", &["raft", "workbench"]),
    ("Comparison: Bully vs Raft", &["bully", "raft"]),
    ("Conclusion", &["system"]),
];
