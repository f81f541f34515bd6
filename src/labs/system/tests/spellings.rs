//! Tests that the usual ways to write a design are read correctly, and that suggestions do no harm.

use super::formulas::build_script;
use super::{node_named, play_script};
use crate::protocol::Role;
use crate::protocol::language::Design;

const PLAIN: &str = "users people rate=50\nbalancer lb pick=turn\nservice web order=oldest\ncache items ttl=30s\ndatabase db order=newest\n\
                     people -> lb\nlb -> web\nweb -> items: breaker, bulkhead 8, timeout 1s\nitems -> db\ngoal 99% within 500ms";

fn parse_with(old: &str, new: &str) -> Result<Design, String> {
    assert!(PLAIN.contains(old), "{old}");
    Design::parse(&PLAIN.replace(old, new)).map_err(|error| error.message)
}

#[test]
fn other_spellings_mean_the_same() {
    for (old, new) in [
        ("timeout 1s", "timeout: 1s"),
        ("bulkhead 8", "bulkhead: 8"),
        ("items -> db", "items -> db // the slow call # really"),
        ("rate=50", "rate=50rps"),
        ("rate=50", "rate=50 req/s"),
        ("order=oldest", "order=FIFO"),
        ("order=newest", "order=lifo"),
        ("pick=turn", "pick=round-robin"),
        ("breaker", "circuit breaker"),
        ("breaker", "circuit-breaker"),
    ] {
        assert_eq!(parse_with(old, new), Ok(Design::parse(PLAIN).unwrap()), "{new}");
    }
}

#[test]
fn a_bare_number_gets_the_unit_that_was_probably_meant() {
    for (old, new, suggestion) in [
        ("99%", "0.99", "`99%`"),
        ("99%", "0.999", "`99.9%`"),
        ("99%", "95", "`95%`"),
        ("breaker", "breaker failures=0.5", "`50%`"),
        ("ttl=30s", "ttl=30", "`30s`"),
        ("timeout 1s", "timeout 2", "`2s`"),
        ("timeout 1s", "timeout 500", "`500ms`"),
        ("order=oldest", "work=20", "`20ms`"),
        ("service web", "service café", "a to z"),
    ] {
        let error = parse_with(old, new).unwrap_err();
        assert!(error.contains(suggestion), "{new}: {error}");
    }
}

#[test]
fn changing_the_policies_of_a_call_keeps_its_other_clauses() {
    let design = "users people; service web threads=200; database recs; people -> web; web -> recs: optional, share 10%, timeout 300ms";
    let run = play_script(
        &build_script(design, "2s crash recs\n5s command web change recs: timeout 200ms", 1),
        15,
        |_, _| {},
    );
    assert_eq!(run.as_dyn().holds("goal-met"), Some(true));
    assert_eq!(node_named(&run, "web").base.caller.routes[0].clauses.share.0, 100_000);
}

#[test]
fn a_signed_surge_is_a_change_of_the_load() {
    for (surge, rate) in [("+100%", 100), ("-50%", 25), ("200%", 100)] {
        let script = build_script(
            "users people; service web; people -> web",
            &format!("1s fault people surge {surge}"),
            1,
        );

        let run = play_script(&script, 1, |_, _| {});
        assert!(
            matches!(&node_named(&run, "people").role, Role::Users(it) if it.rate() == rate),
            "{surge}"
        );
    }
}
