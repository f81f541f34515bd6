//! The examples: nine weak designs, and then each cure where it helps and where it hurts or fails.

use faultline_kit::Scenario;

pub static SCENARIOS: &[Scenario] = &[
    Scenario {
        id: "retry-storm",
        title: "A retry storm",
        shows: "The database is slow for 3 s. Afterwards the retries alone keep it overloaded.",
        script: include_str!("scenarios/retry-storm.txt"),
    },
    Scenario {
        id: "cold-cache",
        title: "A cache that cannot refill",
        shows: "The cache is flushed once. Every database response then arrives too late to be cached.",
        script: include_str!("scenarios/cold-cache.txt"),
    },
    Scenario {
        id: "cascade",
        title: "A cascade",
        shows: "One of three replicas is down for 10 s. The others fail their health checks, and the system stays down.",
        script: include_str!("scenarios/cascade.txt"),
    },
    Scenario {
        id: "three-layers",
        title: "Retries multiply",
        shows: "Three layers make three attempts each, so one request can become 27 calls to the database.",
        script: include_str!("scenarios/three-layers.txt"),
    },
    Scenario {
        id: "fan-out",
        title: "The tail of a fan-out",
        shows: "A shard is slow for one call in 170, but a search waits for all ten. The design misses its goal without any fault.",
        script: include_str!("scenarios/fan-out.txt"),
    },
    Scenario {
        id: "backlog",
        title: "A backlog that outlasts the outage",
        shows: "The workers are down for 6 s. Only their spare capacity can drain the backlog.",
        script: include_str!("scenarios/backlog.txt"),
    },
    Scenario {
        id: "deep-check",
        title: "A health check that takes all servers out",
        shows: "One request in five needs the database, but every health check does.",
        script: include_str!("scenarios/deep-check.txt"),
    },
    Scenario {
        id: "breaker-order",
        title: "The order of retry and breaker",
        shows: "Inside the retry, the breaker counts attempts, opens, and rejects nearly all calls.",
        script: include_str!("scenarios/breaker-order.txt"),
    },
    Scenario {
        id: "optional",
        title: "An optional call is not harmless",
        shows: "The page can do without advertisements, but waiting for them takes all of its threads.",
        script: include_str!("scenarios/optional.txt"),
    },
    Scenario {
        id: "deadline-helps",
        title: "A deadline ends a retry storm",
        shows: "The balancer passes the users' deadline on, so the server drops the requests that it cannot answer in time.",
        script: include_str!("scenarios/deadline-helps.txt"),
    },
    Scenario {
        id: "deadline-hurts",
        title: "A deadline keeps a cache cold",
        shows: "The database answers after the users have left. The cache passes their deadline on, so it never gets an answer to keep.",
        script: include_str!("scenarios/deadline-hurts.txt"),
    },
    Scenario {
        id: "hedge-helps",
        title: "A hedge hides a slow replica",
        shows: "After 100 ms without an answer, a second copy goes to another replica.",
        script: include_str!("scenarios/hedge-helps.txt"),
    },
    Scenario {
        id: "hedge-hurts",
        title: "Hedges double an overload",
        shows: "After a short surge every call is slow, so every call is sent twice, and the overload lasts.",
        script: include_str!("scenarios/hedge-hurts.txt"),
    },
    Scenario {
        id: "other-replica-helps",
        title: "A retry avoids the dead replica",
        shows: "One of two replicas is down. Each retry goes to the replica that has not been tried.",
        script: include_str!("scenarios/other-replica-helps.txt"),
    },
    Scenario {
        id: "other-replica-fails",
        title: "Another replica has the same database",
        shows: "A retry on another replica cannot help if the fault is in a part that they share.",
        script: include_str!("scenarios/other-replica-fails.txt"),
    },
    Scenario {
        id: "delay-helps",
        title: "A delay saves the jobs",
        shows: "The worker refuses jobs for 2 s. The queue waits between deliveries, so the jobs outlast the fault.",
        script: include_str!("scenarios/delay-helps.txt"),
    },
    Scenario {
        id: "delay-hurts",
        title: "A delay makes jobs late",
        shows: "The worker fails now and then. An immediate second delivery would be in time, but the queue waits 2 s.",
        script: include_str!("scenarios/delay-hurts.txt"),
    },
    Scenario {
        id: "merged-misses-help",
        title: "Merged misses stop a stampede",
        shows: "After a flush, all requests for one key wait for a single call to the slow database.",
        script: include_str!("scenarios/merged-misses-help.txt"),
    },
    Scenario {
        id: "merged-misses-hurt",
        title: "Merged misses share one lost call",
        shows: "The one call for a key is lost, and every request for that key waits for its timeout.",
        script: include_str!("scenarios/merged-misses-hurt.txt"),
    },
    Scenario {
        id: "slow-start-helps",
        title: "A slow start protects a cold replica",
        shows: "A restarted replica is slow at first, so the balancer raises its share of the requests gradually.",
        script: include_str!("scenarios/slow-start-helps.txt"),
    },
    Scenario {
        id: "slow-start-hurts",
        title: "A slow start prolongs an overload",
        shows: "One replica cannot carry the load, and the balancer holds back the one that has returned.",
        script: include_str!("scenarios/slow-start-hurts.txt"),
    },
    Scenario {
        id: "autoscaling-helps",
        title: "Autoscaling follows a long surge",
        shows: "The load quadruples and stays high. A few seconds later the balancer uses more replicas.",
        script: include_str!("scenarios/autoscaling-helps.txt"),
    },
    Scenario {
        id: "autoscaling-fails",
        title: "Autoscaling arrives too late",
        shows: "The surge lasts 4 s, and new replicas need 8 s. They arrive when they are no longer needed.",
        script: include_str!("scenarios/autoscaling-fails.txt"),
    },
];
