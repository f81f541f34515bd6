//! Code blocks of course pages: their options, their errors, and the figures that they describe.

use faultline::labs::{ALL, find};
use faultline_course::block::{self, BLOCK_MAX, Block, BlockKind, OFFERS_MAX};
use faultline_course::figure::Figure;
use faultline_course::lesson;
use faultline_course::prose::{NAMES_MAX, Prose};
use faultline_picture::{fit_to_area, height_range};
use faultline_play::Script;
use faultline_play::share::embed::Embed;
use faultline_play::share::embed::generators::{GENERATORS, block_text};
use faultline_play::share::link::{Link, pairs};
use faultline_sim::stage::Key;
use faultline_sim::{Span, Time};
use serde_json::{Value, json};

const MANUAL: &str = include_str!("../../../docs/course_pages.md");

const OUTAGE: &str =
    "lab breaker seed=1 rate=20\n1s fault s1 failing 100%\n+0ms say The service fails.\n6s stop";

fn start(text: &str) -> Figure {
    let block = Block::read(text).unwrap();
    Figure::new(&block, find(block.lab_id().unwrap()).unwrap()).unwrap()
}

fn outage(options: &str) -> Figure {
    start(&format!("# figure: {options}\n{OUTAGE}"))
}

fn error_lines(text: &str) -> Vec<usize> {
    block::check(text, ALL).iter().map(|error| error.line).collect()
}

fn play(figure: &mut Figure, seconds: u64) {
    for _ in 0..seconds * 50 {
        figure.advance(Span::from_ms(20));
        figure.sample();
    }
}

#[test]
fn the_first_statement_decides_the_kind_and_the_route() {
    let own = lesson::text_of("leader-in-the-minority").unwrap();
    for (text, kind, route) in [
        (OUTAGE, BlockKind::Script, "/embed/lab/breaker?script="),
        (own, BlockKind::Lesson, "/embed/learn?script="),
        (
            "# figure: learn=leader-in-the-minority",
            BlockKind::BuiltIn,
            "/embed/learn/leader-in-the-minority?",
        ),
        (
            "# figure: compare=bully-raft run=story=minority-cut",
            BlockKind::BuiltIn,
            "/embed/compare/bully-raft?story=minority-cut&",
        ),
    ] {
        let block = Block::read(&format!("# figure: theme=dark\n{text}")).unwrap();
        assert_eq!((block.kind, block.is_figure()), (kind, false));
        let found = block.route().unwrap();
        assert!(found.starts_with(route) && found.ends_with("theme=dark"), "{found}");
    }
}

#[test]
fn options_may_be_quoted_and_the_url_overrides_them() {
    let mut query = pairs("id=second");
    query.push(("text".into(), format!("# figure: id=first caption=\"a = b # c\" loop\n{OUTAGE}")));
    let block = Block::from_query(&query).unwrap();
    let values = ["id", "caption", "loop", "show"].map(|name| block.option(name));
    assert_eq!(values, [Some("second"), Some("a = b # c"), Some("1"), None]);
}

#[test]
fn each_mistake_is_reported_in_its_own_line() {
    for mistake in [
        "# figure: lop",
        "# figure: caption=\"open",
        "# figure: ui=huge",
        "# figure: speed=0",
        "# figure: height=tall",
        "# figure: show=braker",
        "# figure: show=n7",
        "# figure: show=all,logs",
        "# figure: caption=“Curly”",
        "# figure: chart=joy",
        "# figure: sliders=layers",
        "# figure: sliders=rate:50..10",
        "# offer No action",
        "# offer Crash: crash s9",
        "offer Stop: stop",
    ] {
        assert_eq!(error_lines(&format!("# figure: loop\n{mistake}\n{OUTAGE}")), [2], "{mistake}");
    }

    assert_eq!(error_lines("# figure:\noffer Kill: crash leader\nlab raft\n1s explode"), [4]);
    assert_eq!(error_lines("# figure:\n\nlab nothing"), [3]);
}

#[test]
fn contradictions_and_oversized_blocks_are_rejected() {
    for text in [
        "# figure:".to_string(),
        "# figure: learn=nothing".to_string(),
        "# figure: lab=raft run=scenario=nothing".to_string(),
        "# figure: compare=bully-raft loop".to_string(),
        "# figure: show=n1\nlab raft".to_string(),
        format!("# figure: lab=raft\n{OUTAGE}"),
        format!("# figure: ui=min loop\n{OUTAGE}"),
        format!("# figure: loop t=7000\n{OUTAGE}"),
        format!("#{}\n{OUTAGE}", "x".repeat(BLOCK_MAX)),
    ] {
        assert_eq!(error_lines(&text), [1], "{text:.60}");
    }

    let offers = "# offer Kill: crash s1\n".repeat(OFFERS_MAX + 1);
    assert_eq!(error_lines(&format!("{offers}{OUTAGE}")), [OFFERS_MAX + 1]);
}

#[test]
fn a_loop_repeats_the_same_run_from_t_to_its_end() {
    for (options, end) in [("loop t=500", 6_000_000), ("loop t=500 until=2000", 2_000_000)] {
        let mut figure = outage(options);
        play(&mut figure, 7);
        assert!(figure.has_ended());
        assert_eq!((figure.session.clock(), figure.scrubber.end), (Time(end), Time(end)));
        let digest = figure.session.digest();
        figure.restart();
        assert_eq!((figure.session.clock(), figure.session.caption(&[])), (Time(500_000), None));
        figure.seek(Time(60_000_000));
        assert_eq!(figure.session.digest(), digest);
    }
}

#[test]
fn a_setting_outlasts_the_loop_and_an_action_outlasts_the_stop() {
    let mut figure = outage("loop sliders=rate:5..40");
    assert_eq!(figure.sliders[0].stops, (5..=40).collect::<Vec<u64>>());
    figure.act("set rate 5").unwrap();
    play(&mut figure, 7);
    assert!(figure.has_ended());

    figure.restart();
    assert_eq!((figure.session.param("rate"), figure.is_changed()), (5, true));
    figure.act("crash s1; restart s1").unwrap();
    play(&mut figure, 8);
    assert!(!figure.has_ended() && figure.session.clock() > Time(7_000_000));

    figure.reset();
    assert_eq!((figure.session.param("rate"), figure.is_changed()), (20, false));
    assert!(outage("loop lock").act("crash s1").is_err());
}

#[test]
fn show_keeps_only_the_named_parts_at_any_width() {
    let mut figure = outage("show=outlook");
    for width in [358.0, 680.0] {
        let picture = fit_to_area(figure.session.lab(), &figure.sample(), None, (width, 200.0));
        assert!(picture.areas.iter().any(|(key, _)| *key == Key("outlook", 0)));
        assert!(picture.areas.iter().all(|(key, _)| key.0 == "outlook"), "{:?}", picture.areas);
    }
}

#[test]
fn every_lab_makes_a_figure_that_fits_a_column_and_a_phone_without_zoom() {
    let mut zoomed = Vec::new();
    for lab in ALL {
        let scene = start(&format!("# figure: ui=figure speed=1\nlab {}", lab.id)).sample();
        for width in [358.0, 680.0].into_iter().filter(|_| scene.has_picture()) {
            let size = (width, height_range(lab, &scene, width).0.ceil());
            if fit_to_area(lab, &scene, None, size).zoom < 1.0 {
                zoomed.push((lab.id, size));
            }
        }
    }

    assert!(zoomed.is_empty(), "{zoomed:?}");
}

#[test]
fn a_chart_keeps_its_axes_and_ends_at_the_current_value() {
    let mut figure = outage("chart=not-served");
    let top = figure.chart.as_ref().unwrap().top;
    play(&mut figure, 6);
    let value = figure.sample().metrics[0].value;
    let chart = figure.chart.unwrap();
    assert!(value > 0 && value <= top && chart.top == top);
    assert_eq!(chart.points[0], (Time::ZERO, 0));
    assert_eq!(chart.points.last(), Some(&(Time(6_000_000), value)));
}

#[test]
fn the_prose_hears_of_values_only_when_they_change() {
    let parse = |text: Option<String>| serde_json::from_str::<Value>(&text.unwrap()).unwrap();
    let watch = |names: Value| {
        json!({ "ns": "faultline", "v": 1, "type": "watch", "names": names }).to_string()
    };
    let mut figure = outage("loop");
    let mut prose = Prose::default();

    assert_eq!(parse(prose.answer(&watch(json!(["g1 breaker", "joy"]))))["type"], "done");
    let values = parse(prose.report(&figure.session, "one"))["values"].clone();
    assert_eq!(values, json!({ "g1 breaker": "closed", "joy": null }));
    assert_eq!(prose.report(&figure.session, "one"), None);

    play(&mut figure, 6);
    assert_ne!(parse(prose.report(&figure.session, "one"))["values"], values);
    figure.act("crash g1; set rate 7").unwrap();
    prose.answer(&watch(json!(["g1 breaker", "set rate"])));

    let values = json!({ "g1 breaker": "down", "set rate": "7" });
    assert_eq!(parse(prose.report(&figure.session, "one"))["values"], values);
    assert_eq!(parse(prose.answer(&watch(json!(vec!["time"; NAMES_MAX + 1]))))["type"], "error");
}

#[test]
fn references_in_the_prose_are_checked_against_the_figure() {
    let text = format!("# figure: show=outlook\n{OUTAGE}");
    for (attribute, right, wrong) in [
        ("data-act", "fault s1 slow 5s", "fault s9 slow 5s"),
        ("data-act", "set rate", "set layers"),
        ("data-value", "gateway breaker", "s1 breaker"),
        ("data-value", "times-opened", "times-closed"),
        ("data-spotlight", "outlook", "s1"),
    ] {
        assert_eq!(block::check_reference(&text, ALL, attribute, right), Ok(()));
        assert!(block::check_reference(&text, ALL, attribute, wrong).is_err(), "{wrong}");
    }
}

#[test]
fn a_shared_block_plays_the_shared_script() {
    let script: Script = OUTAGE.parse().unwrap();
    for is_figure in [false, true] {
        let text = block_text(&Link::of_script(&script, Some(9)), &Embed::default(), is_figure);
        let block = Block::read(&text).unwrap();
        assert_eq!(block.is_figure(), is_figure);
        assert_eq!(block.script(script.setup.lab()).unwrap(), script);
    }
}

#[test]
fn the_manual_has_valid_blocks_and_the_set_up_lines_of_the_share_dialog() {
    for rest in MANUAL.split("```faultline\n").skip(1) {
        assert_eq!(block::check(rest.split_once("```").unwrap().0, ALL), []);
    }
    for generator in GENERATORS {
        assert!(MANUAL.contains(&generator.setup("https://HOST/embed.js")), "{}", generator.name);
    }
}

#[test]
fn the_scrubber_reaches_each_caption_and_the_end() {
    let mut figure =
        start(&format!("# figure: ui=figure\n{}", OUTAGE.replace("6s", "1234ms say B.\n6s")));
    assert_eq!(figure.scrubber.marks, [Time(1_000_000), Time(1_234_000)]);
    assert_eq!(figure.scrubber.time_at(0.21), Time(1_234_000), "a pointer lands on a near mark");
    assert_eq!(figure.scrubber.next(Time(1_000_000), true, true), Time(1_200_000));

    let mut go = |is_forward| {
        figure.scrub(figure.scrubber.next(figure.session.clock(), is_forward, false));
        (figure.session.caption(&[]).map(String::from), figure.has_ended())
    };
    let at = |caption: &str, has_ended| (Some(caption.to_string()), has_ended);
    assert_eq!(
        [go(true), go(true), go(true)],
        [at("The service fails.", false), at("B.", false), at("B.", true)]
    );
    assert_eq!([go(false), go(false)], [at("B.", false), at("The service fails.", false)]);

    play(&mut figure, 7);
    assert_eq!(figure.session.clock(), Time(6_000_000), "it ends at `stop` again");
}

#[test]
fn the_link_of_a_figure_opens_its_moment_with_the_readers_actions() {
    let mut figure = outage("ui=figure");
    figure.scrub(Time(2_000_000));
    figure.act("crash s1").unwrap();
    figure.scrub(Time(3_500_000));
    figure.scrub(Time(2_500_000));

    let link = figure.link();
    let mut session = faultline_play::Session::play_script(&link.script().unwrap()).unwrap();
    link.at.unwrap().seek(&mut session);
    assert_eq!((session.clock(), session.digest()), (Time(2_500_000), figure.session.digest()));
    assert_eq!(session.inputs().len(), 2);
}

#[test]
fn a_pair_opens_the_comparison_and_is_checked() {
    let pair =
        |options: &str, script: &str| format!("# figure: caption=A\n# figure: {options}\n{script}");
    let text = pair("versus=\"breaker=off\"", OUTAGE);
    let route = Block::read(&text).unwrap().route().unwrap();
    assert!(route.starts_with("/embed/compare/breaker?script="), "{route}");
    assert!(route.contains("&versus=breaker=off"), "{route}");
    assert_eq!(error_lines(&text), [0; 0]);

    for (options, script, expected) in [
        ("versus=\"braker=off\"", OUTAGE, "did you mean `breaker`"),
        ("versus=\"breaker=on\"", OUTAGE, "must change a setting"),
        ("versus", OUTAGE, "expected name=value"),
        (
            "versus=clients=0",
            "lab raft\n1s crash c1\n2s stop",
            "could not take the action “Kill c1”",
        ),
    ] {
        let errors = block::check(&pair(options, script), ALL);
        assert!(errors[0].line == 2 && errors[0].message.contains(expected), "{errors:?}");
    }
    assert_eq!(error_lines(&pair("versus=seed=2 loop", OUTAGE)), [1]);
}
