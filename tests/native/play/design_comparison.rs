//! The comparison of a design with its previous version.

use faultline_course::lesson::{LessonPlayer, read};
use faultline_kit::Setup;
use faultline_play::analysis::compare::{Alternative, ComparisonRequest, DesignBaseline, Runs};
use faultline_play::script::read_with;
use faultline_play::{Script, Session};
use faultline_sim::Time;
use faultline_system::LAB;

fn retry_storm(queue: u32) -> Script {
    let text = LAB.scenario("retry-storm").unwrap().script;
    read_with(&text.replace("queue=200", &format!("queue={queue}")), &[&LAB]).unwrap()
}

/// Compares the design of a script with the previous one.
fn designs(script: &Script, previous: &Setup) -> Runs {
    let session = Session::play_script(script).unwrap();
    let request =
        ComparisonRequest::of_alternative(&session, Alternative::of_design(&session, previous));
    let mut runs = Runs::open(&request).unwrap();
    while !runs.prepare(5_000) {}
    runs
}

#[test]
fn the_cure_of_the_retry_storm_is_reported_as_an_improvement() {
    let runs = designs(&retry_storm(15), &retry_storm(200).setup);

    let names: Vec<&str> = runs.sides().iter().map(|side| side.name.as_str()).collect();
    assert_eq!(names, ["Previous design", "This design"]);
    assert_eq!(runs.changed_design_lines(0), ["database db threads=5 work=50ms queue=200"]);
    assert_eq!(runs.changed_design_lines(1), ["database db threads=5 work=50ms queue=15"]);
    assert_eq!(runs.clock(), Time(43_000_000), "the last action is at 13 s");

    let result = runs.design_result().unwrap();
    let shares: Vec<f64> = result.split([' ', '%']).filter_map(|word| word.parse().ok()).collect();
    assert!(matches!(shares[..], [before, now] if before < 30.0 && now > 85.0), "{result}");
}

#[test]
fn the_previous_design_is_the_last_one_that_was_opened_searched_or_broken() {
    let mut session = Session::play_script(&retry_storm(200)).unwrap();
    let mut baseline = DesignBaseline::default();
    let edit = |baseline: &mut DesignBaseline, session: &mut Session, queue| -> Setup {
        baseline.before_edit(session);
        session.open_run(&retry_storm(queue), String::new()).unwrap();
        baseline.after_edit(session);
        baseline.previous().unwrap().clone()
    };

    for queue in [100, 90, 80] {
        assert!(edit(&mut baseline, &mut session, queue) == retry_storm(200).setup);
    }
    baseline.note_search();
    for queue in [70, 60] {
        assert!(edit(&mut baseline, &mut session, queue) == retry_storm(80).setup);
    }

    session.act_from_text("crash db").unwrap();
    assert!(edit(&mut baseline, &mut session, 50) == retry_storm(60).setup);
}

#[test]
fn a_solved_design_challenge_finds_the_recovery_of_its_run() {
    let text = LAB.challenges.iter().find(|it| it.id == "calm-the-storm").unwrap().text;
    let (mut player, given) = LessonPlayer::begin(read(text, &[&LAB]).unwrap(), 0).unwrap();
    let cured = given.setup().program().unwrap().replace("queue=200", "queue=14");
    let mut session = player.run_program(&cured).unwrap();
    session.seek_time_fully(Time(8_000_000)).unwrap();
    assert_eq!(player.design_recovery(&session), None, "the design has not been checked yet");

    while player.examine() {}
    player.follow(&session);
    assert!(session.service().failed);
    session.seek_time_fully(player.design_recovery(&session).unwrap()).unwrap();
    assert_eq!(session.holds("goal-met"), Some(true));
}

const WITH_JOBS: &str = "users people\nservice web\nservice api\nqueue jobs\nservice worker\npeople -> web\n\
    web -> api: retry attempts=2 replica=other, timeout 100ms\nweb -> jobs\njobs -> worker\n\
    goal 99% within 500ms\ngoal jobs 95% within 1s\n";

/// Applies an action to a design, edits the design as the page does, and compares both.
fn compared(design: &str, action: &str, edited: &str) -> Runs {
    let [before, after] = [design, edited].map(|text| read_with(text, &[&LAB]).unwrap().setup);
    let script = read_with(&format!("{before}\n1s {action}\n"), &[&LAB]).unwrap();
    designs(&Session::play_script(&script).unwrap().script_for(after).unwrap(), &before)
}

#[test]
fn a_fault_of_one_server_hits_one_server_of_each_design() {
    let with =
        |replicas| WITH_JOBS.replace("service api", &format!("service api replicas={replicas}"));
    for (design, action, edited, expected) in [
        (with(1), "crash api", with(3), ["crash api", "crash api1"]),
        (with(3), "crash api3", with(2), ["crash api2", "crash api2"]),
        (with(2), "crash api2", with(1), ["crash api1", "crash api"]),
        (with(2), "crash api", with(3), ["crash api", "crash api"]),
        (with(1), "crash api", with(1).replace("api", "backend"), ["crash api", "crash backend"]),
    ] {
        let runs = compared(&design, action, &edited);
        let inputs = runs.sides().iter().flat_map(|side| side.session().inputs());
        assert_eq!(inputs.map(|it| it.input.to_string()).collect::<Vec<_>>(), expected);
    }
}

#[test]
fn designs_with_different_faults_have_no_result() {
    let without_api: Vec<&str> = WITH_JOBS.lines().filter(|line| !line.contains("api")).collect();
    assert_eq!(compared(WITH_JOBS, "crash api", &without_api.join("\n")).decisive_goal(), None);
}

#[test]
fn the_result_is_about_the_goal_that_changed_most() {
    let edited = WITH_JOBS.replace("service worker", "service worker threads=32");
    let [before, now] =
        compared(WITH_JOBS, "fault worker slow 200ms", &edited).decisive_goal().unwrap();
    assert_eq!(
        (now.part.to_string().as_str(), before.is_met(), now.is_met()),
        ("jobs", false, true)
    );
}

#[test]
fn a_comparison_leads_with_damage_that_only_one_design_has() {
    let script = |call: &str| {
        let text = format!(
            "lab system seed=1\n| users people rate=10\n| queue jobs{call}\n| service worker\n\
             | people -> jobs\n| jobs -> worker\n1s fault worker failing 100%\n3s command worker mend"
        );
        read_with(&text, &[&LAB]).unwrap()
    };

    let runs = designs(&script(" delay=1s"), &script(" deliveries=1").setup);

    let dropped = runs.sides()[0].session().scene().damage.unwrap();
    assert_eq!(
        runs.design_result().unwrap(),
        format!("Before, {dropped}. Now nothing is lost for good.")
    );
}

#[test]
fn a_search_describes_only_the_fault_of_its_verdict() {
    let mut setup = faultline_kit::Setup::new(&LAB, 1);
    setup.set_program(include_str!("rides-design.txt")).unwrap();
    let mut search = (LAB.designer.unwrap().search)(&setup).unwrap();
    while search.advance(1_000_000) {}

    let report = search.report();
    assert_eq!(report.verdict, "stays-down");
    assert!(report.description.ends_with("none of the requests are served in time."));
    for detail in ["jobs are dropped", "If one of several replicas stays down"] {
        assert!(report.search_scope.contains(detail), "{}", report.search_scope);
    }
    assert!(!report.search_scope.contains("worst case"), "{}", report.search_scope);
}
