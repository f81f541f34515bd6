//! A link reproduces the run that it was made from, and parsing a link never fails, whatever its text.

use faultline::labs::{ALL, find};
use faultline_kit::{Lab, Setup};
use faultline_play::analysis::search::{Attack, attack};
use faultline_play::script::{Line, read_line, read_with};
use faultline_play::share::link::{
    self, HASH_MAX, Link, Look, ParsedLink, Reader, pairs, read_actions,
};
use faultline_play::{Halt, Limits, Script, Session, run_script};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Span, Time};

fn parse_link(lab: &'static Lab, hash: &str) -> ParsedLink {
    let (path, query) = hash.split_once('?').unwrap_or((hash, ""));
    assert_eq!(path, format!("/lab/{}", lab.id));
    let (query, damaged) = link::unpack(&link::pairs(query));
    assert_eq!(damaged, Vec::<String>::new(), "{hash}");
    Link::read(lab, &query)
}

/// Asserts that the plain and the shortest form of a link both parse back to the same link, and returns the shortest
/// form.
fn assert_round_trip(link: &Link) -> String {
    for hash in [link.hash(), link.short_hash()] {
        let reading = parse_link(link.setup.lab(), &hash);
        assert_eq!(reading.notices, Vec::<String>::new(), "{hash}");
        assert_eq!(&reading.link, link, "{hash}");
    }
    link.short_hash()
}

fn parse_script(text: &str) -> Script {
    text.parse().unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// Returns a setup with a random variant and random parameters.
fn random_setup(lab: &'static Lab, rng: &mut Rng) -> Setup {
    let mut setup = Setup::new(lab, rng.below(1 << 40));
    let variant = &lab.variants[rng.below(lab.variants.len() as u64) as usize];
    setup.set_variant(variant.name).expect("the variant exists");
    for param in lab.params {
        if rng.below(3) == 0 {
            let (least, greatest) = param.range;
            let value = least + rng.below(greatest - least + 1);
            setup.set_param(param.name, value).expect("it is in its range");
        }
    }
    setup
}

#[test]
fn the_language_in_a_copied_address_is_ignored() {
    let link = Link::of_script(&parse_script("lab raft seed=3\n1s crash n1\n2s stop\n"), None);
    for hash in [link.hash(), link.short_hash()] {
        for address in [format!("{hash}&lang=es"), hash.replacen('?', "?lang=xx&", 1)] {
            let reading = parse_link(link.setup.lab(), &address);
            assert_eq!((&reading.link, reading.notices), (&link, Vec::new()), "{address}");
        }
    }
}

#[test]
fn every_script_round_trips_through_a_link() {
    for lab in ALL {
        let scenarios = lab.scenarios.iter().map(|scenario| scenario.script.to_string());
        let witnesses = lab.variants.iter().flat_map(|variant| variant.witnesses);
        let texts = scenarios.chain(witnesses.map(|witness| witness.script.to_string()));
        for text in texts {
            assert_round_trip(&Link::of_script(&parse_script(&text), None));
        }
        for scenario in lab.scenarios {
            assert_round_trip(&Link::of_scenario(lab, scenario));
        }
    }
}

#[test]
fn every_setup_round_trips_through_a_link() {
    for lab in ALL {
        for index in 0..200 {
            let setup = random_setup(lab, &mut Rng::new(2, Purpose::Outside(11), index));
            assert_round_trip(&Link { at: Some(index.into()), ..Link::new(setup) });
        }
    }
}

#[test]
fn a_link_reproduces_a_recorded_run() {
    for lab in ALL {
        for seed in 0..faultline_testkit::effort(4, 12) {
            let plan = Attack { time: Span::from_secs(3), pace: Span::from_ms(80), wipe: true };
            let attacked = attack(&Setup::new(lab, seed), seed, plan).expect("it starts");
            if attacked.failure.is_some() {
                // A node with a wiped disk may violate an invariant, which ends the run between two events of the same
                // instant.
                continue;
            }

            let mut text = format!("{}\n", Setup::new(lab, seed));
            for act in &attacked.acts {
                text.push_str(&format!("{} {}\n", act.at.to_script(), act.input));
            }
            text.push_str(&format!("{} stop\n", attacked.run.now().to_script()));
            text.push_str(&format!("digest {}\n", attacked.run.digest()));

            let hash = assert_round_trip(&Link::of_script(&parse_script(&text), Some(3)));
            let again = parse_link(lab, &hash).link.script().expect("the link has actions");
            let outcome = run_script(&again, Limits::default()).expect("it starts");
            assert_eq!(outcome.run.digest(), attacked.run.digest(), "{hash}");
        }
    }
}

#[test]
fn links_are_short_and_readable() {
    let lab = &faultline::labs::raft::LAB;
    // People write whole milliseconds, but recorded actions have microseconds.
    let hash = |acts: u64, recorded: bool| {
        let mut text = String::from("lab raft seed=42\n");
        let acts_in_turn = ["crash n1", "restart n1", "partition n1 n2 | n3 n4 n5", "heal all"];
        for (index, act) in (0..acts).zip(acts_in_turn.iter().cycle()) {
            let us = if recorded { (7_919 * index + 123) % 1_000 } else { 0 };
            let time = Time(1_000_000 + 350_000 * index + us);
            text.push_str(&format!("{} {act}\n", time.to_script()));
        }

        if recorded {
            text.push_str(&format!("{} stop\n", Time(1_000_000 + 350_000 * acts + 77).to_script()));
        }
        text.push_str("digest 0123456789abcdef\n");
        assert_round_trip(&Link::of_script(&parse_script(&text), recorded.then_some(4_321)))
    };

    assert_eq!(Link::new(Setup::new(lab, 42)).hash(), "/lab/raft?seed=42");
    for (recorded, begins) in [
        (false, "f=k1@1000~r1@1350~p12-345@1700~h@2050"),
        (true, "f=k1@1000.123~r1@1350.042~p12-345@1700.961~h@2050.88~"),
    ] {
        let hash = |acts| hash(acts, recorded);
        assert!(hash(6).len() <= 150, "{}", hash(6));
        assert!(hash(20).len() <= 300, "{}", hash(20));
        assert!(hash(15).contains(begins), "{}", hash(15));
        assert!(hash(60).len() <= 600, "{}", hash(60));
        assert!(hash(60).contains("&z="), "{}", hash(60));
        assert!(hash(200).len() <= HASH_MAX);
    }
}

#[test]
fn link_parameters_override_the_scenario_setup() {
    let lab = &faultline::labs::raft::LAB;
    let story = |more: &str| {
        let query = pairs(&format!("scenario=leader-crash{more}"));
        let link = Link::read(lab, &query).link;
        let reader = Reader { acts: read_actions, script: read_with };
        link.scenario_script(reader, &query).expect("there is such a scenario").setup
    };

    let own = story("");
    let other = story("&nodes=7&seed=9&variant=as-printed");
    assert_eq!((other.param("nodes"), other.seed, other.variant().name), (7, 9, "as-printed"));
    assert_eq!(story("&variant=as-printed&job=lock"), own, "what does not start changes nothing");
}

#[test]
fn invalid_link_parameters_are_reported_and_skipped() {
    let lab = &faultline::labs::raft::LAB;
    let told = |query: &str| {
        let ParsedLink { link, notices } = parse_link(lab, &format!("/lab/raft?{query}"));
        assert!(link.setup.start().is_ok(), "{query}");
        (link, notices)
    };
    let (link, notices) = told("seed=7&nodes=99&colour=red&f=k1@1000~1s_crash_everybody~h@2000");
    assert_eq!(link.setup.seed, 7);
    let lines: Vec<String> = link.lines.iter().map(|line| line.to_string()).collect();
    assert_eq!(lines, ["1.000s crash n1", "2.000s heal all"]);
    assert_eq!(notices.len(), 3, "{notices:?}");
    assert!(notices[0].contains("`nodes` ranges from"), "{notices:?}");
    assert!(notices[1].contains("no `colour`"), "{notices:?}");
    assert!(notices[2].starts_with("action 2 of the link, `1s crash everybody`"), "{notices:?}");

    // Each value is valid, but their combination is not. The parser still keeps the link's seed and actions.
    let refused = "variant=as-printed&job=lock";
    let reading =
        parse_link(lab, &format!("/lab/raft?seed=7&{refused}&f=k1@1000&d=0123456789abcdef"));
    assert_eq!(reading.notices, [""; 0]);
    let ParsedLink { link, notices } = reading.startable();
    assert!(notices[0].contains("choose job=none") && notices.len() == 1, "{notices:?}");
    let printed = Setup::new(lab, 7).to_string().replace("corrected", "as-printed");
    assert_eq!((link.setup.to_string(), link.digest), (printed, None), "only the job is left out");
    assert_eq!(link.lines.len(), 1);
    let reading = parse_link(lab, "/lab/raft?nodes=7&election_ms_min=400&f=k6@1000").startable();
    assert_eq!(reading.notices.len(), 1, "{:?}", reading.notices);
    assert_eq!(reading.link.setup.to_string(), "lab raft seed=1 nodes=7 variant=corrected");
    let both = parse_link(lab, "/lab/raft?election_ms_min=400&election_ms_max=500").startable();
    assert_eq!(both.notices, [""; 0], "together they make sense");

    let (link, notices) = told("at=x&d=short&scenario=none");
    assert_eq!(link, Link::new(Setup::new(lab, 1)));
    assert_eq!(notices.len(), 3, "{notices:?}");

    for damaged in ["z=AAAA", "z=%00", "z=ü"] {
        let (query, notices) = link::unpack(&link::pairs(&format!("seed=4&{damaged}")));
        assert_eq!(query, link::pairs("seed=4"), "{damaged}");
        assert!(notices[0].contains("damaged"), "{damaged}");
    }
}

#[test]
fn a_decompression_bomb_is_rejected() {
    // 5 MiB of one repeated byte compress to about 5 kB.
    let bomb = miniz_oxide::deflate::compress_to_vec(&vec![b'~'; 5 << 20], 9);
    let text = base64::Engine::encode(&base64::engine::general_purpose::URL_SAFE_NO_PAD, bomb);
    assert!(text.len() < 10_000);
    assert_eq!(link::unpack(&link::pairs(&format!("z={text}"))).1.len(), 1);
}

/// Returns the number of random texts to parse: `FAULTLINE_LINKS`, or 20,000 by default.
fn random_text_count() -> u64 {
    match std::env::var("FAULTLINE_LINKS") {
        Ok(text) => text.parse().expect("FAULTLINE_LINKS is a number"),
        Err(_) => 20_000,
    }
}

#[test]
fn any_query_parses_into_a_link_that_round_trips() {
    let bits = [
        "&",
        "=",
        "~",
        "_",
        "!",
        "@",
        "%",
        "%2",
        "%7e",
        "+",
        "-",
        ".",
        "f=",
        "z=",
        "d=",
        "at=",
        "seed=",
        "nodes=",
        "variant=",
        "scenario=",
        "scenario=leader-crash&",
        "script=",
        "k1@1000",
        "p12-345@s9",
        "x1c1.2@+5",
        "h",
        "e@",
        "d17",
        "when_leader:_crash_leader",
        "every_",
        "lab raft\n",
        "1s",
        "18446744073709551616",
        "\u{0}",
        "ü",
        "🦀",
        "stop",
        "digest",
        "#",
        "c255",
        "n0",
        "|",
        " ",
        "\n",
        "999999999999s",
        "1us",
    ];

    let mut readable = 0;
    for index in 0..random_text_count() {
        let mut rng = Rng::new(3, Purpose::Outside(12), index);
        let lab = ALL[rng.below(ALL.len() as u64) as usize];
        let mut text = String::new();
        for _ in 0..rng.below(14) {
            text.push_str(bits[rng.below(bits.len() as u64) as usize]);
        }

        let (query, _) = link::unpack(&link::pairs(&text));
        let ParsedLink { link, notices } = Link::read(lab, &query);
        // Printing the parsed link gives a link that parses without notices.
        let again = parse_link(lab, &link.hash());
        assert_eq!(again, ParsedLink { link, notices: Vec::new() }, "{text}");
        readable += u64::from(notices.is_empty());
    }

    assert!(readable > 0, "some of the inputs are valid");
}

#[test]
fn standalone_line_is_parsed_with_script_syntax() {
    let lab = &faultline::labs::raft::LAB;
    assert_eq!(read_line("1s crash n1", lab).unwrap().to_string(), "1.000s crash n1");
    assert!(read_line("", lab).unwrap_err().contains("1s crash n1"));
}

#[test]
fn exercise_is_graded_by_expectations_encoded_in_the_link() {
    let lab = &faultline::labs::bully::LAB;
    let hash = "/lab/bully?seed=1&f=k5@1000~3s_expect_not_agreed~5s_expect_agreed~6s_stop";
    let script = parse_link(lab, hash).link.script().expect("the link has actions");
    let mut session = Session::play_script(&script).expect("it starts");
    assert_eq!(session.expectations(), (0, 2));
    session.seek_time(Time::ZERO + Span::from_ms(5_500));
    assert_eq!(session.expectations(), (1, 2), "all nodes agree by then");
}

#[test]
fn resuming_an_exercise_preserves_actions_grade_and_scheduled_lines() {
    let lab = &faultline::labs::bully::LAB;
    for acts in [
        "k5@1000~3s_expect_not_agreed~5s_expect_agreed~6s_restart_n5~9s_expect_agreed~10s_stop",
        "k5@1000~+2s_expect_not_agreed~+2s_expect_agreed~when_agreed:_restart_n5~+3s_expect_agreed~+1s_stop",
    ] {
        let script = parse_link(lab, &format!("/lab/bully?seed=1&f={acts}")).link.script().unwrap();
        let mut session = Session::play_script(&script).expect("it starts");
        session.seek_time(Time::ZERO + Span::from_ms(3_500));
        let act = session.input_of("crash n1").expect("the action parses");
        session.act(act).expect("n1 is up");
        session.seek_time(Time::ZERO + Span::from_ms(4_200));
        let position = session.position();
        let hash = assert_round_trip(&Link::of_script(&session.resumable(), Some(position)));

        let resumed = parse_link(lab, &hash).link.script().expect("the link has actions");
        let mut again = Session::play_script(&resumed).expect("it starts");
        again.seek_step(position);
        again.seek_time(session.clock());
        assert_eq!(again.digest(), session.digest(), "{hash}");
        assert_eq!(again.expectations(), session.expectations(), "{hash}");
        assert_eq!(session.expectations(), (0, 3), "{hash}");
        for session in [&mut session, &mut again] {
            session.seek_time(Time::ZERO + Span::from_secs(12));
        }
        assert_eq!(again.expectations(), session.expectations(), "{hash}");
        assert!(session.expectations().0 >= 1, "{hash}");
        let script = |session: &Session| session.script().digest;
        assert_eq!(script(&again), script(&session), "{hash}");
    }
}

#[test]
fn sharing_an_exercise_preserves_expectations_and_digest() {
    let lab = &faultline::labs::bully::LAB;
    let exercise = "/lab/bully?seed=1&f=k5@1000~3s_expect_not_agreed~5s_expect_agreed~6s_stop";
    let exercise = parse_link(lab, exercise).link.script().expect("the link has actions");

    for (seconds, is_over) in [(0, false), (4, false), (6, true)] {
        let mut session = Session::play_script(&exercise).expect("it starts");
        session.seek_time(Time::ZERO + Span::from_secs(seconds));
        let link = Link::of_script(&session.shared(), None);
        assert!(link.is_graded(), "after {seconds} s");
        assert_eq!(link.digest, session.script().digest.filter(|_| is_over), "after {seconds} s");

        let hash = assert_round_trip(&link);
        let shared = parse_link(lab, &hash).link.script().expect("the link has actions");
        let mut again = Session::play_script(&shared).expect("it starts");
        assert_eq!(again.expectations(), (0, 2), "{hash}");
        for session in [&mut session, &mut again] {
            session.follow_script(100_000);
        }
        assert_eq!(session.expectations(), (1, 2), "all nodes agree well before 3 s");
        assert_eq!(again.expectations(), session.expectations(), "{hash}");
        assert_eq!(again.digest(), session.digest(), "{hash}");
        assert!(!again.has_digest_mismatch(), "{hash}");
    }
}

#[test]
fn run_without_expectations_is_shared_unchanged_and_ungraded() {
    let lab = &faultline::labs::bully::LAB;
    let script = parse_link(lab, "/lab/bully?seed=1&f=k5@1000~6s_stop").link.script().unwrap();
    let mut session = Session::play_script(&script).expect("it starts");
    session.seek_time(Time::ZERO + Span::from_secs(2));
    assert_eq!(session.shared(), session.script());
    assert!(!Link::of_script(&session.shared(), None).is_graded());
    assert!(lab.scenarios.iter().all(|scenario| Link::of_scenario(lab, scenario).is_graded()));
}

/// Returns the link of a recorded run. Some of its actions have an abbreviated link syntax, and others are spelled out.
fn recorded_link() -> Link {
    let script = parse_script(
        "lab raft seed=42 nodes=7\n1s crash n1\n+500ms restart n1\n2s partition n1 n2 | n3 n4 n5\n\
         3s skew n2 +500ppm\n3100ms command c1 put x 1\n4s heal all\n5s stop\ndigest 0123456789abcdef\n",
    );
    Link::of_script(&script, Some(54))
}

/// Parses a possibly damaged fragment, and collects all notices.
fn parse_possibly_damaged_link(hash: &str) -> ParsedLink {
    let (_, query) = hash.split_once('?').unwrap_or((hash, ""));
    let (query, damaged) = link::unpack(&link::pairs(query));
    let reading = Link::read(&faultline::labs::raft::LAB, &query);
    ParsedLink { notices: [damaged, reading.notices].concat(), ..reading }
}

#[test]
fn truncation_is_detected_at_every_position() {
    let link = recorded_link();
    let (stop, acts) = link.lines.split_last().expect("the link has actions");
    let mut lines: Vec<Line> = acts.iter().cycle().take(100).cloned().collect();
    lines.push(stop.clone());

    let long = Link { lines, ..link.clone() };
    for (link, hash) in [(&link, link.hash()), (&long, long.short_hash())] {
        let whole = parse_possibly_damaged_link(&hash);
        let first = hash.find('?').expect("it has a query") + 1;
        for cut in first..hash.len() {
            let ParsedLink { link: read, notices } = parse_possibly_damaged_link(&hash[..cut]);
            let short = notices.len() == 1 && notices[0].len() < 100;

            // If there is no notice, the run must be unchanged. Only the position at which the run opens may be lost.
            let placed = Link { at: whole.link.at.clone(), ..read.clone() };
            let is_whole = notices.is_empty() && placed == whole.link;
            // Truncating within the first ten characters damages the `sum=` parameter, which is needed to detect
            // truncation. For these positions, the test therefore accepts any notices.
            assert!(short || is_whole || cut < first + 10, "{}: {notices:?}", &hash[..cut]);

            // No action is played that was not in the original link.
            let known = |line| link.lines.contains(line);
            assert!(read.lines.iter().all(known), "{}: {:?}", &hash[..cut], read.lines);
        }
    }
}

#[test]
fn a_link_survives_escaping_and_trailing_punctuation() {
    let link = recorded_link();
    for hash in [link.hash(), link.short_hash()] {
        for changed in [
            hash.replace('&', "&amp;"),
            hash.replace('+', " "),
            hash.replace('+', "%20"),
            hash.replace('~', "%7E").replace('@', "%40"),
            format!("{hash}."),
            format!("{hash})"),
        ] {
            assert_eq!(
                parse_possibly_damaged_link(&changed),
                ParsedLink { link: link.clone(), notices: Vec::new() },
                "{changed}"
            );
        }
    }

    // Links from version 0.1 lack the `sum` and `end` parameters that detect truncation.
    let lines = parse_possibly_damaged_link("/lab/raft?f=k1@1000~r1@ 500~ 250ms_skew_n2_ 500ppm")
        .link
        .lines;
    let lines: Vec<String> = lines.iter().map(ToString::to_string).collect();
    assert_eq!(lines, ["1.000s crash n1", "+500ms restart n1", "+250ms skew n2 +500ppm"]);
    let by_hand = parse_possibly_damaged_link("/lab/raft?f=1s crash n1~ 2s crash n2").link.lines;
    assert_eq!(by_hand[1].to_string(), "2.000s crash n2");
}

#[test]
fn editing_link_parameters_invalidates_the_digest() {
    let hash = recorded_link().hash();
    let edited = parse_possibly_damaged_link(&hash.replace("nodes=7", "nodes=5"));
    assert_eq!((edited.link.digest, edited.notices), (None, Vec::new()));
    let moved = parse_possibly_damaged_link(&hash.replace("at=54", "at=7&theme=dark"));
    assert!(
        moved.link.digest.is_some() && moved.link.at == Some(7.into()),
        "only what is shown was changed"
    );
}

#[test]
fn embed_options_do_not_change_the_run() {
    let link = recorded_link();
    for added in ["&lock=1&ui=min&panels=stage&id=one", "&until=4000", "&play=1"] {
        let reading = parse_possibly_damaged_link(&format!("{}{added}", link.hash()));
        assert_eq!(reading, ParsedLink { link: link.clone(), notices: Vec::new() }, "{added}");
    }
    let changed = parse_possibly_damaged_link(&format!("{}&nodes=5", link.hash())).link;
    assert_eq!((changed.setup.param("nodes"), changed.digest), (5, None), "that is another run");
}

#[test]
fn truncation_is_detected_in_links_with_many_parameters() {
    let mut setup = Setup::new(&faultline::labs::raft::LAB, 42);
    assert_eq!(Link::new(setup.clone()).hash(), "/lab/raft?seed=42");
    for (name, value) in [("nodes", 7), ("clients", 3), ("think_ms", 120), ("heartbeat_ms", 40)] {
        setup.set_param(name, value).expect("the lab has it");
    }
    let hash = assert_round_trip(&Link::new(setup));
    let cut = parse_possibly_damaged_link(&hash[..hash.len() - "0&end".len()]);
    assert!(cut.notices[0].contains("cut short"), "{hash}: {:?}", cut.notices);
}

#[test]
fn actions_after_stop_are_dropped_with_a_notice() {
    let reading = parse_possibly_damaged_link("/lab/raft?f=k1@1000~e@2000~r1@3000~h@4000");
    assert_eq!(reading.link.lines.len(), 2);
    assert_eq!(reading.notices, ["the run ends at `stop`, which leaves out 2 actions"]);
}

#[test]
fn a_link_can_include_display_options() {
    let look = Look {
        theme: Some("dark".into()),
        speed: Some(Span::from_ms(20)),
        view: Some("diagram".into()),
    };
    let link = Link { look, ..recorded_link() };
    assert!(assert_round_trip(&link).contains("&theme=dark&speed=20ms&view=diagram"));
    let reading = parse_possibly_damaged_link("/lab/raft?theme=a%20b&speed=0&view=");
    assert_eq!((reading.link.look, reading.notices.len()), (Look::default(), 3));
}

#[test]
fn run_opened_at_the_final_step_can_continue() {
    let query = "seed=1&think_ms=100&client_timeout_ms=120&f=e@214.258&at=29";
    let link = parse_possibly_damaged_link(&format!("/lab/raft?{query}")).link;
    let mut session = Session::play_script(&link.script().expect("it stops")).expect("it starts");
    link.at.expect("the link has a position").seek(&mut session);
    assert_eq!(session.position(), 29);
    session.act_from_text("crash n2").expect("n2 is up");
    let moved = session.play_for(Span::from_secs(1), 10_000);
    assert_eq!(moved.halt, Halt::There, "on the first playback");
    assert!(session.position() > 30);

    let mut empty = Session::play_script(&parse_script("lab raft\n0s stop\n")).expect("it starts");
    assert_eq!(empty.play_for(Span::from_secs(1), 10_000).halt, Halt::There);
}

#[test]
fn sharing_a_run_preserves_pending_scheduled_actions() {
    let prepared = parse_possibly_damaged_link("/lab/raft?seed=42&f=k1@1000~r1@2000~e@4000").link;
    let script = prepared.script().expect("the link has actions");
    for (seconds, own) in [(0, false), (1, false), (1, true)] {
        let mut session = Session::play_script(&script).expect("it starts");
        session.seek_time(Time::ZERO + Span::from_secs(seconds));
        if own {
            session.act_from_text("crash n3").expect("n3 is up");
        }
        let shared = session.shared().to_string();
        let all = ["crash n1", "restart n1", "4.000s stop"].iter().all(|act| shared.contains(act));
        assert!(all && shared.contains("crash n3") == own, "{shared}");
    }
}

#[test]
fn scripts_and_links_include_the_program() {
    let lab = find("workbench").expect("it is there");
    let text = "# Grüße ✅\ndef start():\n\n    print('a | b  # c')   \n\n\n";
    let mut setup = Setup::new(lab, 1);
    setup.set_program(text).unwrap();

    let kept = "# Grüße ✅\ndef start():\n\n    print('a | b  # c')\n";
    assert_eq!(setup.written_program(), Some(kept));
    let script: Script = format!("{setup}\n1s crash n1\n").parse().unwrap();
    assert_eq!(script.setup, setup);
    assert_eq!(script.lines.len(), 1);

    let hash = assert_round_trip(&Link::of_script(&script, None));
    assert!(hash.len() < 200, "{hash}");

    // A link omits the lab's default program.
    let own = setup.lab().program.unwrap()(&setup);
    setup.set_program(&own.replace('\n', "\r\n")).unwrap();
    assert_eq!(setup, Setup::new(lab, 1));
}

#[test]
fn retrying_a_resumed_exercise_preserves_expectation_times() {
    for goals in [
        "2s expect not agreed\n3s expect not agreed",
        "+2s expect not agreed\n+1s expect not agreed",
    ] {
        let script = format!("lab raft seed=1 load=0\n{goals}\n3s stop").parse().unwrap();
        let mut first = Session::play_script(&script).unwrap();
        first.seek_time(Time::ZERO + Span::from_secs(3));
        assert_eq!(first.expectations(), (0, 2));

        let mut second = Session::play_script(&first.resumable()).unwrap();
        second.seek_step(first.position());
        second.seek_time(Time::ZERO);
        for node in ["n1", "n2", "n3"] {
            second.act_from_text(&format!("crash {node}")).unwrap();
        }
        second.seek_time(Time::ZERO + Span::from_secs(3));
        assert_eq!(second.expectations(), (2, 2), "{goals}");
    }
}
