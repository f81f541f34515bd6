//! Build your own: a small architecture, written as text, under load and under faults.
//!
//! Start reading in `protocol/server.rs`, which serves requests, and `protocol/caller.rs`, which makes calls.
//!
//! # What it is for
//!
//! Each of the other labs covers a single technique. A real system has timeouts, retries, breakers, caches, queues and
//! health checks at once, and they interact: a retry that hides a rare failure can keep an overloaded database down
//! long after the cause has gone. That is a **metastable failure** (Bronson et al. 2021). Here you design a system, and
//! a search looks for the mildest fault that brings it down.
//!
//! # How it works
//!
//! ```text
//! users people rate=70
//! service web threads=200 work=2ms
//! database db threads=5 work=50ms queue=200
//! people -> web
//! web -> db: retry attempts=3 backoff=0ms, timeout 500ms
//! goal 95% within 500ms
//! ```
//!
//! Every replica is a node, and every request and answer is a message. The policies of a call wrap each other in the
//! order written. The policies use the kit's circuit breaker, backoff and retry budget, which are the same
//! implementations that the labs on those techniques use.
//!
//! | module | purpose |
//! |---|---|
//! | `language` | parses and checks the text |
//! | `engine` | the nodes |
//! | `spec`, `goals`, `readings`, `metrics` | invariants, goals and measurements |
//! | `stage` | the picture and its layout |
//! | `headlines` | the headline, and the call on which requests fail |
//! | `survey` | describes the design to on-call shifts |
//! | `forms` | the forms that edit the text |
//! | `search`, `audit` | "Break it for me", and the goals of challenges |
//!
//! # What it assumes
//!
//! * **Users do not slow down** when the system slows down.
//! * **Nobody tells a server that its caller has left.** The server therefore finishes work that nobody is waiting for.
//! * **Threads are the only resource.** There is no CPU, memory or bandwidth, so this is a model for learning and not
//!   a capacity planner.
//!
//! # What always holds
//!
//! The invariants check the simulator, not the design: limits hold, no request is answered twice, no cache hit returns
//! an entry that is older than its time to live, and no job is lost. The design itself is judged only by whether it
//! meets its goals.

mod content;
mod protocol;
mod spec;
#[cfg(test)]
mod tests;
mod view;

use std::any::Any;
use std::rc::Rc;

use faultline_kit::design::{DesignError, Designer};
use faultline_kit::{Definition, Lab, Run, Running, Setup, path};
use faultline_sim::{Latency, LinkSettings, Roster, Span, World};

use protocol::language::{Design, Part};
use protocol::variants;
use protocol::variants::Flaw;
use protocol::{Config, Node};
use spec::SystemSpec;
use spec::{audit, search, survey};
use view::forms;

/// The lab in which learners design a system.
pub static LAB: Lab = Lab {
    id: "system",
    title: "Build your own",
    section: "Whole systems",
    tagline: "Design a system, and find what breaks it.",
    thumbnail: include_str!("content/thumbnail.svg"),
    summary: "Connect users, balancers, services, caches, queues and databases. A search finds the mildest fault that brings your design down.",
    variants: variants::VARIANTS,
    rules: include_str!("protocol/rules.txt"),
    invariants: spec::INVARIANTS,
    readings: spec::READINGS,
    recovers_to: "goal-met",
    commands: &[
        Definition {
            name: "mend",
            means: "Ends the faults of a part. Users are all admitted again.",
        },
        Definition {
            name: "admit SHARE",
            means: "Only this share of the users is admitted. The others count as not served.",
        },
        Definition {
            name: "change SETTING",
            means: "Changes a part while it runs: `change threads=16`, or `change db: timeout 200ms` for a call.",
        },
    ],
    faults: &[
        path::SLOW,
        path::FAILING,
        path::CAPACITY,
        Definition {
            name: "refusing",
            means: "The server immediately refuses all requests except pings, until it is repaired.",
        },
        Definition { name: "flush", means: "The cache loses all of its entries." },
        Definition {
            name: "surge FACTOR",
            means: "The users send this share of their usual rate, up to 1000%. Example: 200%.",
        },
    ],
    labels: &[
        ("refusing", "{0} refuses all calls"),
        ("flush", "Flush {0}"),
        ("done=flush", "the cache {0} loses all of its entries"),
        ("surge", "Load of {0} at {1}"),
        ("done=surge", "the load from {0} is now {1} of the usual"),
        ("done=admit", "{1} of the requests from {0} are now admitted"),
        ("done=change", "the configuration of {0} changes: “{text}”"),
    ],
    scenarios: content::SCENARIOS,
    outages: content::OUTAGES,
    lessons: content::LESSONS,
    challenges: content::CHALLENGES,
    earlier: content::EARLIER,
    headlines: include_str!("view/headlines.txt"),
    story: include_str!("content/story.txt"),
    notes: include_str!("content/notes.md"),
    program: Some(|_| include_str!("content/shop.txt").into()),
    designer: Some(&DESIGNER),
    start: |setup| Ok(Box::new(start_run(setup)?)),
    ..Lab::EMPTY
};

static DESIGNER: Designer = Designer {
    check: |text| Design::parse(text).map(drop),
    form: forms::form,
    edit: |text, subject, key, value| {
        forms::edit(text, subject, key, value).map_err(DesignError::InvalidEdit)
    },
    search: |setup| Ok(Box::new(search::Search::new(setup).map_err(DesignError::InvalidDesign)?)),
    audit: audit::start_audit,
    map: |run| survey::system_map(world_of(run)),
    edge_labels: |run, from, to| view::call_labels(world_of(run), from, to),
    report_spans: |run, report| spec::report_spans(world_of(run), report),
};

/// The latency of every link.
const LINK_LATENCY: Span = Span::from_ms(2);

type SystemRun = Running<Node, SystemSpec>;

fn world_of(run: &dyn Run) -> &World<Node> {
    (run as &dyn Any).downcast_ref::<SystemRun>().expect("the run belongs to this lab").world()
}

fn parse_design(setup: &Setup) -> Result<Design, String> {
    Design::parse(&setup.program().unwrap_or_default()).map_err(|error| error.to_string())
}

fn start_run(setup: &Setup) -> Result<SystemRun, String> {
    let design = Rc::new(parse_design(setup)?);
    let roster = Roster::named(design.parts.iter().flat_map(Part::nodes).collect());
    let config = Config { design, flaw: Flaw::of(setup.variant()) };
    Ok(Running::new(World::new(
        setup.seed,
        roster,
        config,
        LinkSettings::reliable(Latency::Constant(LINK_LATENCY)),
    )))
}
