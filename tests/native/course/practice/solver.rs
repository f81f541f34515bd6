//! A learner who reads only the displayed facts, and may share one mistake.

use faultline_sim::practice::Facts;

fn numbers(text: &str) -> Vec<u64> {
    text.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
}

/// Returns the index of the choice. Fields are taken by their position on the screen.
pub fn solve(lab: &str, facts: &Facts, mistake: &str) -> usize {
    let texts =
        |fields: &[(&str, String)]| fields.iter().map(|it| it.1.clone()).collect::<Vec<_>>();
    let event = texts(&facts.event);
    let memory = texts(&facts.memory);
    let number = |text: &str| numbers(text).first().copied();

    // “Entry 5 of term 1” and “number 5 of incarnation 1” are ordered by their last number first.
    let pair = |text: &str| {
        numbers(text).try_into().map_or((0, 0), |[minor, major]: [u64; 2]| (major, minor))
    };
    let tiles = facts.panel.as_ref().map_or(&[][..], |it| &it.1);
    let tile = |position: u64| number(&tiles.get((position as usize).checked_sub(1)?)?[0]);
    let from = facts.from.map(|it| u64::from(it.number()));
    let me = Some(u64::from(facts.me.number()));

    let first = |conditions: &[bool]| conditions.iter().take_while(|it| !**it).count();
    match (lab, facts.decision) {
        ("raft", "vote") => {
            let term = number(&event[0]);
            let own = number(&memory[1]);
            let length = tiles.len() as u64;
            let is_free = [None, from].contains(&number(&memory[2]))
                || term > own && mistake != "keeps-old-vote"
                || mistake == "two-votes";

            let is_current = match mistake {
                "no-log-check" => true,
                "longer-log-wins" => pair(&event[1]).1 >= length,
                _ => pair(&event[1]) >= (tile(length).unwrap_or(0), length),
            };
            first(&[term >= own && is_free && is_current])
        }
        ("raft", "append") => {
            let (term, index) = pair(&event[1]);
            let (previous_term, previous) = pair(&event[2]);
            let fits = previous == 0
                || tile(previous)
                    .is_some_and(|it| it == previous_term || mistake == "no-consistency-check");
            first(&[
                number(&event[0]) < number(&memory[1]) || !fits,
                tile(index).is_some_and(|it| it != term || mistake == "truncate-always"),
            ])
        }
        ("raft", "commit") => {
            let (term, index) = pair(&event[0]);
            let others = tiles.iter().filter(|it| number(&it[2]) != from);
            let copies = 2 + others.clone().filter(|it| number(&it[0]) >= Some(index)).count();
            let servers = 2 + others
                .filter(|it| mistake != "majority-of-the-living" || number(&it[1]) < Some(300))
                .count();
            let may_count = Some(term) == number(&memory[1]) || mistake == "count-old-terms";
            first(&[2 * copies > servers && may_count])
        }
        ("bully", "coordinator") => first(&[if from < me {
            mistake == "adopts-lower"
        } else {
            from >= number(&memory[0]) || number(&event[0]) > number(&memory[1])
        }]),
        ("bully", "rival") => {
            let leader = number(&memory[0]).filter(|_| mistake != "deaf-to-rivals");
            first(&[leader == me && from < me, leader.is_some() && from > leader])
        }
        ("breaker", "admit") => {
            first(&[Some(tiles.len() as u64) < number(&memory[1]) || mistake == "probes-unbounded"])
        }
        ("breaker", _) => {
            let counts =
                number(&event[1]) <= number(&memory[1]) || mistake == "late-failure-restarts";
            let is_failure =
                event[0] == "failed" || event[0] == "invalid" && mistake == "callers-errors-count";
            first(&[counts && is_failure, counts && event[0] == "OK"])
        }
        ("retry", "failure") => {
            let retries = (event[0] != "invalid" || mistake == "retries-hopeless")
                && number(&memory[0]) < number(&memory[1])
                && (memory[2] != "0" || mistake == "ignores-budget");
            first(&[
                retries
                    && (number(&event[1]) < number(&memory[3]) || mistake == "ignores-pushback"),
                retries,
            ])
        }
        ("retry", "execute") => {
            first(&[tiles.iter().all(|it| it[0] != event[0]) || mistake == "forgets-keys"])
        }
        ("shed", "admit") => {
            let class = number(&event[0]).unwrap();
            first(&[
                number(&memory[0]) < tile(if mistake == "high-first" { 10 - class } else { class })
            ])
        }
        ("shed", "dequeue") => {
            first(&[number(&event[1]) < number(&memory[0]) && mistake != "serves-expired"])
        }
        ("heartbeat", "heartbeat") => {
            first(&[pair(&event[0]) > pair(&memory[0]) || mistake == "takes-old-beats"])
        }
        ("heartbeat", "silence") => first(&[memory[2] == "0" || mistake == "asks-nobody"]),
        ("heartbeat", "write") => {
            first(&[number(&event[1]) >= number(&memory[0]) || mistake == "takes-any-token"])
        }
        unknown => panic!("the solver does not know {unknown:?}"),
    }
}
