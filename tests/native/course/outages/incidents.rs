//! Generated incidents, and the defects and remedies of which they are made.

use std::collections::BTreeMap;

use faultline::labs::{ALL, find};
use faultline_course::lesson::check;
use faultline_course::outage::incident::{DESIGNS, Level, built_in_design, generate};
use faultline_course::outage::{ShiftEnd, Strategy, has_failed_call, silent_replicas};
use faultline_kit::Setup;
use faultline_play::analysis::tracing::Recorder;
use faultline_sim::NodeId;
use faultline_testkit::effort;

use super::par::points;
use super::{documented_text, parse_outage, play_shift, shift_at_alert};

fn design(id: &str) -> Setup {
    built_in_design(find("system").unwrap(), id).unwrap()
}

#[test]
fn incidents_are_valid_outages_whose_page_does_not_depend_on_the_cause() {
    for (id, _) in &DESIGNS[..effort(1, DESIGNS.len())] {
        let mut pages = Vec::new();
        for &level in Level::ALL {
            let incident = generate(&design(id), level, 2).finish().unwrap();
            assert_eq!(check(&incident.text, ALL), [], "{id}, {level:?}");
            let outage = parse_outage(&incident.text);
            for strategy in Strategy::ALL {
                let wins = strategy.play(&outage).unwrap().end() == Some(ShiftEnd::Restored);
                assert_eq!(wins, incident.winning_strategies.contains(strategy));
            }
            let count = |word| incident.text.lines().filter(|it| it.starts_with(word)).count();

            assert!(level != Level::Lasting || count("answer ") == 2);
            let shown =
                ["alert", "runbook", "chart", "log", "action", "about", "takes", "right", "wrong"];
            let lines = incident.text.lines().filter_map(|line| line.split_once(' '));
            pages.push(
                lines
                    .filter(|(word, _)| shown.contains(word))
                    .map(|(_, text)| text)
                    .collect::<String>(),
            );
        }

        assert!(pages.iter().all(|page| *page == pages[0]));
    }
}

/// Blames the rightmost part that the map shows in red: its release if it has one, and otherwise its host.
fn lazy_diagnosis(text: &str) -> String {
    let outage = parse_outage(text);
    let mut recorder = Recorder::new(&outage.setup).unwrap();
    shift_at_alert(&outage).update_recorder(&mut recorder);

    let map = outage.setup.lab().system_map(&*outage.setup.start().unwrap()).unwrap();
    let now = recorder.seconds() - 1;
    let red = map.parts.iter().rfind(|part| {
        let metrics = recorder.metrics(part.id, now);
        part.is_users()
            || metrics.errors >= 2
            || metrics.p99 > Some(map.time_limit)
            || silent_replicas(part, &recorder, now) > 0
    });

    let part = red.unwrap().id;
    format!(
        "{part}: {}",
        if text.contains(&format!(" of {part} went ")) { "A bad release" } else { "A faulty host" }
    )
}

#[test]
fn causes_vary_and_the_rightmost_red_part_does_not_give_them_away() {
    for (id, _) in &DESIGNS[..effort(1, DESIGNS.len())] {
        for &level in effort(&[Level::Misleading][..], Level::ALL) {
            let mut causes = BTreeMap::<String, u32>::new();
            let mut lazy_wins = 0;
            let count = effort(16, 60);
            for number in 1..=count {
                let incident = generate(&design(id), level, number).finish().unwrap();
                *causes.entry(incident.cause.split_once(':').unwrap().1.into()).or_default() += 1;
                lazy_wins += u32::from(incident.cause.starts_with(&lazy_diagnosis(&incident.text)));
            }

            let commonest = *causes.values().max().unwrap();
            println!("{id}, {level:?}: {lazy_wins} lazy wins, {causes:?}");

            // Below level 3, one action must cure the fault, which rules out some causes.
            let causes_min = match level {
                Level::Plain => 3,
                Level::Misleading => 5,
                _ => 6,
            };
            assert!(causes.len() >= causes_min);
            assert!(level == Level::Plain || 3 * commonest <= count && 2 * lazy_wins < count);
        }
    }
}

#[test]
fn admitting_in_steps_and_draining_before_a_repair_meets_par() {
    let mut texts = (1..20)
        .map(|number| generate(&design("shop"), Level::Misleading, number).finish().unwrap().text);
    let text = texts.find(|it| it.contains("solution Take ")).unwrap();
    let server = &text.split_once("solution Take ").unwrap().1[..4];
    let plan = format!(
        "Admit 60 % of the users > Admit all users > Take {server} out of rotation > Move {server} to a new host"
    );
    let shift = play_shift(&parse_outage(&text), &plan);
    assert_eq!((shift.issued_actions().len(), points(&text, &shift, false)), (4, 4));
    assert_eq!(points(&text.replace("par free", ""), &shift, false), 2);
}

#[test]
fn a_design_that_recovers_by_itself_has_incidents_at_every_level() {
    let mut boutique = design("shop");
    boutique.set_program(include_str!("../../../authoring/boutique.txt")).unwrap();
    for &level in effort(&[Level::Lasting][..], Level::ALL) {
        assert_eq!(generate(&boutique, level, 7).finish().err(), None);
    }
}

#[test]
fn a_number_whose_first_seed_raises_no_alert_has_an_incident() {
    assert_eq!(generate(&design("photos"), Level::Lasting, 35).finish().err(), None);
}

#[test]
fn an_incident_depends_on_neither_the_seed_nor_the_slicing() {
    let mut setup = design("photos");
    let whole = generate(&setup, Level::Plain, 2).finish().unwrap();
    setup.seed += 1;
    let mut work = generate(&setup, Level::Plain, 2);
    assert_eq!(work.advance(|| true), None);
    assert_eq!(std::iter::repeat_with(|| work.advance(|| true)).flatten().next(), Some(Ok(whole)));
}

#[test]
fn an_overloaded_design_and_another_lab_have_no_incident() {
    let mut overloaded = design("shop");
    overloaded.set_program("users people\nservice web threads=1 work=1s\npeople -> web").unwrap();
    for setup in [overloaded, Setup::new(find("raft").unwrap(), 1)] {
        assert!(generate(&setup, Level::Plain, 1).finish().is_err());
    }
}

#[test]
fn defects_and_draining_survive_a_restart() {
    let actions = "action Restart\ndo crash web\ndo crash lb\ndo +100ms restart web\ndo restart lb\n\
        action Drain\ndo command lb change drain=web2\naction Undrain\ndo command lb change undrain=web2";
    for defect in ["errors=100%", "stall=600ms"] {
        let outage = parse_outage(&(documented_text().replace("errors=100%", defect) + actions));
        let restores = |plan| play_shift(&outage, plan).end() == Some(ShiftEnd::Restored);
        assert_eq!(
            ["Restart", "Drain > Restart", "Drain > Undrain"].map(restores),
            [false, true, false]
        );
    }
}

#[test]
fn the_charts_of_the_parts_show_the_run_of_the_shift() {
    let outage = parse_outage(&documented_text().replace(": db waiting", ": web2 errors"));
    let mut shift = shift_at_alert(&outage);
    let mut recorder = Recorder::new(&outage.setup).unwrap();
    for action in [0, 1] {
        shift.issue_action(action).unwrap();
        for _ in 0..8 {
            shift.advance();
            shift.update_recorder(&mut recorder);
        }
    }

    let errors = (0..recorder.seconds())
        .map(|it| Some(recorder.metrics(NodeId::named("web2").unwrap(), it).errors));
    assert_eq!(errors.collect::<Vec<_>>(), shift.dashboard().charts[1].values);
}

#[test]
fn the_forecast_at_the_alert_is_no_later_than_the_latest_failures_imply() {
    let dashboard = shift_at_alert(&parse_outage(documented_text())).dashboard();
    let seconds = (dashboard.budget.remaining * 1_000_000)
        .div_ceil(dashboard.traffic.last().unwrap().failed_share);
    assert!(dashboard.budget.exhausted_at.unwrap() <= dashboard.now + seconds);
}

#[test]
fn the_map_shows_a_replica_that_never_answers() {
    let outage = parse_outage(&documented_text().replace("errors=100%", "stall=600s"));
    let mut recorder = Recorder::new(&outage.setup).unwrap();
    shift_at_alert(&outage).update_recorder(&mut recorder);
    let map = outage.setup.lab().system_map(&*outage.setup.start().unwrap()).unwrap();
    let [_, lb, web, _] = &map.parts[..] else { panic!("the design has four parts") };
    let signs = |second| {
        (silent_replicas(web, &recorder, second), has_failed_call(lb, web.id, &recorder, second))
    };
    assert_eq!([5, recorder.seconds() - 1].map(signs), [(0, false), (1, true)]);
}

#[test]
fn turned_away_users_are_counted_apart_from_failures() {
    let cure = "do command web change errors=0%";
    let text = documented_text().replace(cure, &format!("{cure}\ndo command people admit 25%"));
    let mut shift = shift_at_alert(&parse_outage(&text));
    assert_eq!((shift.turned_away(), shift.counts_jobs()), (0, false));
    shift.issue_action(1).unwrap();
    (0..9).for_each(|_| shift.advance());
    assert!(shift.turned_away() > 0);
    assert_eq!(shift.turned_away(), shift.dashboard().traffic.last().unwrap().failed);
}

#[test]
fn the_hold_counts_down_and_the_replay_names_the_cause_instead_of_the_changes() {
    let mut shift = shift_at_alert(&parse_outage(documented_text()));
    shift.issue_action(1).unwrap();
    (0..8).for_each(|_| shift.advance());
    for _ in 0..shift.remaining_hold() {
        assert_eq!(shift.end(), None);
        shift.advance();
    }

    assert_eq!(shift.end(), Some(ShiftEnd::Restored));
    let script = shift.summary().script_with_cause("Gremlins").to_string();
    assert!(script.contains("Gremlins") && !script.contains("backup"));
}

fn lines_of<'a>(text: &'a str, keyword: &str) -> Vec<&'a str> {
    text.lines().filter_map(|line| line.strip_prefix(keyword)).collect()
}

#[test]
fn one_action_ends_an_incident_of_level_2() {
    for number in effort(612..=612, 601..=612) {
        let incident = generate(&design("meals"), Level::Misleading, number).finish().unwrap();
        let solution = lines_of(&incident.text, "solution ")[0];
        assert!(!solution.contains('>'), "{number}: {solution}");
        assert!(number != 612 || incident.is_corrected);
    }
}

/// Returns the parts whose retries the debrief blames.
fn blamed_callers(text: &str) -> Vec<&str> {
    let sentences = lines_of(text, "answer ").into_iter().flat_map(|line| line.split(". "));
    sentences.filter_map(|it| it.strip_prefix("The retries of ")?.split(' ').next()).collect()
}

#[test]
fn only_what_started_an_incident_is_a_right_answer() {
    for (id, _) in DESIGNS {
        for number in effort(7201..=7202, 7201..=7220) {
            let incident = generate(&design(id), Level::Lasting, number).finish().unwrap();
            assert_eq!(lines_of(&incident.text, "ask "), ["Which part started the incident?"]);

            // Either end of a lossy link is right.
            let right = lines_of(&incident.text, "right ");
            let (_, story) = incident.cause.split_once(": ").unwrap();
            let count = if story.contains("network") { 2 } else { 1 };
            assert!(right.contains(&incident.cause.as_str()), "{id}, {number}: {right:?}");
            assert_eq!(right.len(), count, "{id}, {number}: {right:?}");

            // The designs give these parts no retries, except for the calls of `app` to `login` and `menu`.
            let blamed = blamed_callers(&incident.text);
            let is_innocent = |part: &str| {
                let is_changed = incident.text.contains(&format!("made {part} try each call"));
                let reaches_login = incident.text.contains("pile up at login");
                let reaches_menu = incident.text.contains("pile up at recipes");
                ["app", "gate", "api"].contains(&part)
                    && !(is_changed || reaches_login || reaches_menu)
            };
            assert!(!blamed.iter().any(|it| is_innocent(it)), "{id}, {number}: {blamed:?}");
        }
    }
}

#[test]
fn a_debrief_blames_only_retries_that_lead_to_the_overloaded_part() {
    // `app` retries its calls to `login` and `menu`, but not its call to `orders`.
    let incident = generate(&design("meals"), Level::Lasting, 7146).finish().unwrap();
    assert_eq!(blamed_callers(&incident.text), ["orders"]);
    assert_eq!(lines_of(&incident.text, "right "), ["ledger: A backup slowed it down for a while"]);

    let replies = lines_of(&incident.text, "but ");
    let replies: Vec<_> = replies.into_iter().filter(|it| it.contains("did not start")).collect();
    assert_eq!(
        replies,
        [
            "The retries of orders kept the incident going, but did not start it.",
            "The overload of ledger kept the incident going, but did not start it."
        ]
    );
}

#[test]
fn an_incident_asks_what_started_it_and_keeps_its_released_checksum() {
    use faultline_course::lesson::submission::LessonRef;

    let today = generate(&design("photos"), Level::Plain, 2).finish().unwrap().text;
    assert_eq!(lines_of(&today, "ask "), ["Which part started the incident?"]);

    let released =
        today.replace("started the incident?", "started the incident, or kept it going?");
    assert_eq!(LessonRef::new(None, &today), LessonRef::new(None, &released));
}

#[test]
fn a_corrected_incident_keeps_the_run_and_the_choices_of_its_released_file() {
    let released = include_str!("../../../released/5b1c6d75/own/incident.txt");
    let today = generate(&design("meals"), Level::Lasting, 1).finish().unwrap().text;
    let without_key = |text: &str| -> Vec<String> {
        let is_key =
            |line: &&str| ["ask ", "but ", "answer "].iter().any(|it| line.starts_with(it));
        let lines = text.lines().filter(|line| !is_key(line));
        lines.map(|line| line.replacen("right ", "wrong ", 1)).collect()
    };

    assert_eq!(without_key(&today), without_key(released));
}
