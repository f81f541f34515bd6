//! The front page's search, with the words that students type.

use faultline_course::course::{Item, Passages, search};

/// Queries from the course text, each with the lab that answers it.
const QUERIES: [(&str, &str); 30] = [
    ("fault vs failure", "progression"),
    ("difference between fault and failure", "progression"),
    ("latent fault", "progression"),
    ("canary deployment", "prevention"),
    ("hardware redundancy", "redundancy"),
    ("n-version programming", "versions"),
    ("erasure codes", "raid"),
    ("check sum", "ecc"),
    ("error correcting code", "ecc"),
    ("BFT", "pbft"),
    ("byzantine fault tolerance", "pbft"),
    ("bulkhead pattern", "bulkhead"),
    ("breaker circuit", "breaker"),
    ("half open state", "breaker"),
    ("exponential back-off", "retry"),
    ("time out and retry", "retry"),
    ("heart beat monitoring", "heartbeat"),
    ("liveness vs readiness", "health"),
    ("healthcheck", "health"),
    ("gossip protocol", "swim"),
    ("what is graceful degradation?", "toggle"),
    ("feature flags", "toggle"),
    ("back pressure", "shed"),
    ("loadshedding", "shed"),
    ("checkpointing", "checkpoint"),
    ("compensating transaction", "saga"),
    ("2PC", "commit"),
    ("Bully vs. Raft", "bully"),
    ("raft leader elction", "raft"),
    ("split-brain", "bully"),
];

/// Returns the labs of each of the first three results, in the order of the page.
fn first_results(query: &str) -> Vec<Vec<&'static str>> {
    let found = search(query);
    let definitions = found.definitions.iter().map(|it| it.labs.to_vec());
    let labs = found.labs.iter().map(|it| vec![it.id]);
    let tasks = found.tasks.iter().map(|it| vec![it.topic]);
    let terms = found.terms.iter().map(|it| it.labs.to_vec());
    definitions.chain(labs).chain(tasks).chain(terms).take(3).collect()
}

#[test]
fn the_right_result_is_among_the_first_three() {
    let is_missed = |(query, lab): &(&str, &str)| !first_results(query).concat().contains(lab);
    let missed: Vec<_> = QUERIES.into_iter().filter(is_missed).collect();
    assert!(missed.len() <= 3, "{missed:?}");
}

#[test]
fn the_definitions_of_the_terms_in_a_query_come_first() {
    let names = |query| search(query).definitions.iter().map(|it| it.name).collect::<Vec<_>>();
    assert_eq!(names("fault vs failure"), ["fault", "failure"]);
    assert_eq!(names("Split brain"), ["split brain"]);
}

#[test]
fn the_changelog_comes_last() {
    let passages = Passages::read(
        r#"[{"address": "manual/changelog/#a", "title": "Split brain", "source": "", "text": "Split brain, split brain"},
            {"address": "read/leaders/#b", "title": "Leaders", "source": "", "text": "A split brain"}]"#,
    );
    let passages = passages.unwrap();
    let found: Vec<_> = passages.search("split brain").iter().map(|it| &it.address[..4]).collect();
    assert_eq!(found, ["read", "manu"]);
}

#[test]
fn a_chapter_or_a_task_comes_first_for_its_own_title() {
    let items = faultline_course::course::Path::all().items().into_iter();
    for item in items.filter(|it| matches!(it, Item::Chapter(_) | Item::Task(_))) {
        assert!(search(item.title()).titled.contains(&item), "{}", item.title());
    }
    assert_eq!(search("leader").titled, []);
}
