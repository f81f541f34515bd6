//! Data of release `4bf1cb8`.
//!
//! `links.tsv` has a link and its digest in each row (one digest for each run of a comparison). `LAB.txt` is a recorded
//! script.

use std::fs;

use faultline::labs::{ALL, find};
use faultline_play::Script;
use faultline_play::analysis::compare::ComparisonRequest;
use faultline_play::share::embed::messages::HostRequest;
use faultline_play::share::link::{Link, pairs, place, unpack};

use super::{expected_digest, run_digest};

const RELEASE_DATA_DIR: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released/4bf1cb8");

#[test]
fn v0_1_links_replay_identically_without_warnings() {
    let table = fs::read_to_string(format!("{RELEASE_DATA_DIR}/links.tsv")).expect("it is there");
    let mut labs = Vec::new();
    let mut compressed = 0;
    let mut compared = 0;
    let mut changed = Vec::new();
    for row in table.lines().skip(1) {
        let (address, digests) = row.split_once('\t').expect("a row has two cells");
        let hash = place(&format!("https://example.org/faultline/#{address}"))
            .expect("the URL has a route");
        let (path, query) = hash.split_once('?').expect("it has a query");
        let (kind, what) = path.trim_start_matches('/').split_once('/').expect("it has two parts");
        compressed += usize::from(query.contains("&z="));

        let (query, damaged) = unpack(&pairs(query));
        assert_eq!(damaged, [""; 0], "{address}");
        let given = if kind == "lab" {
            labs.push(what.to_string());
            let reading = Link::read(find(what).expect("the lab is there"), &query);
            assert_eq!(reading.notices, [""; 0], "{address}");
            run_digest(&reading.link.script().expect("the link has actions"))
        } else {
            compared += 1;
            let request = ComparisonRequest::read(what, &query, ALL).expect("the request is valid");
            assert_eq!(request.notices, [""; 0], "{address}");
            // A link that names a scenario plays the current version of that scenario, so its digest may differ.
            if query.iter().any(|(name, _)| name == "scenario") {
                continue;
            }
            let given = request.parts.iter().map(|part| run_digest(&part.script));
            given.collect::<Vec<_>>().join(" ")
        };

        let expected: Vec<_> = digests.split(' ').map(expected_digest).collect();
        if given != expected.join(" ") {
            changed.push(format!("{digests}\t{given}\t{address}"));
        }
    }

    assert!(changed.is_empty(), "{}", changed.join("\n"));
    assert!(ALL.len() >= 13 && compressed >= 13 && compared > 13, "{compressed}, {compared}");
    let released = "bully raft breaker retry bulkhead shed toggle heartbeat health swim phi detectors supervisor";
    assert!(released.split(' ').all(|lab| labs.iter().any(|known| known == lab)));
}

#[test]
fn v0_1_scripts_replay_identically() {
    let mut records = 0;
    for lab in ALL {
        let Ok(text) = fs::read_to_string(format!("{RELEASE_DATA_DIR}/{}.txt", lab.id)) else {
            continue;
        };
        let script: Script = text.parse().unwrap_or_else(|error| panic!("{}: {error}", lab.id));
        assert_eq!(script.to_string(), text, "the written format is unchanged");
        let recorded = script.digest.as_deref().expect("a recording has a digest");
        assert_eq!(run_digest(&script), expected_digest(recorded), "{}", lab.id);
        records += 1;
    }

    assert_eq!(records, 13, "one for each lab that was released");
}

#[test]
fn documented_v0_1_host_requests_still_parse() {
    let requests = include_str!("../../released/4bf1cb8/messages.jsonl").lines();
    let read = requests
        .map(|text| HostRequest::read(text).unwrap_or_else(|why| panic!("{text}: {why:?}")));
    assert_eq!(read.collect::<Vec<HostRequest>>().len(), 16);
}
