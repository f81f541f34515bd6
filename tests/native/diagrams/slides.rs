//! Tests which moments of a run are exported as slide images, and that the images are compatible with presentation
//! programs.

use std::collections::BTreeSet;

use faultline::labs::ALL;
use faultline_diagrams::slides::{
    HEIGHT, Moments, PICTURES_MAX, Picture, Slide, WIDTH, caption_series, captions, deck,
    moment_series, pictures, series,
};
use faultline_play::explain::walk::walk;
use faultline_play::{Limits, Script, Session, watch_script};
use faultline_sim::Time;

fn parse_script(text: &str) -> Script {
    text.parse().expect("it is a script")
}

/// Returns the images of a run, and how many there would be without a limit.
fn render_series(text: &str, moments: Moments) -> (Vec<Picture>, usize) {
    let (slides, all) = series(&parse_script(text), moments).expect("it starts");
    (pictures("lab", &slides), all)
}

#[test]
fn a_deck_has_one_slide_for_each_moment_with_its_sentence() {
    let text = "lab raft seed=1\n1500ms partition n4 n5 c1 | n1 n2 n3 c2\n5s heal all\n8s stop";
    let script = parse_script(text);
    let moments = walk(&Session::play_script(&script).unwrap(), Time(8_000_000));
    let (slides, count) = moment_series(&script).unwrap();

    let told: Vec<_> = moments.iter().map(|it| (it.time, &it.headline.sentence.text)).collect();
    let shown: Vec<_> =
        slides.iter().map(|it| (it.scene().time, &it.headline().sentence.text)).collect();
    assert_eq!(shown, told);
    assert_eq!(count, moments.len());
    assert!(moments.iter().any(|it| it.headline.id == "truncate_conflict"));
}

#[test]
fn slides_cover_the_initial_state_and_each_change_in_numbered_order() {
    let scenario = "lab raft seed=42\n1s crash leader\n+1s stop\n";
    let mut turning = 0;
    watch_script(&parse_script(scenario), Limits::default(), &mut |step, _| {
        turning += usize::from(step.time > Time::ZERO && step.is_turning_point());
    })
    .expect("it starts");

    let (pictures, all) = render_series(scenario, Moments::Changes);
    assert_eq!((pictures.len(), all), (turning + 1, turning + 1));
    assert_eq!(pictures[0].name, "lab-01");
    assert!(pictures.iter().map(|picture| &picture.name).is_sorted());

    let crash = pictures.iter().find(|picture| picture.caption.starts_with("1.000 s"));
    let caption = &crash.expect("a node crashes at that time").caption;
    assert!(caption.contains("The leader n") && caption.contains(" crashes."), "{caption}");
    assert_eq!(captions(&pictures).lines().count(), pictures.len());
}

#[test]
fn headline_change_adds_a_slide_unless_only_numbers_differ() {
    let shed = ALL.iter().find(|lab| lab.id == "shed").expect("there is such a lab");
    let scenario = shed.scenario("unbounded").expect("the scenario exists").script;
    let (pictures, _) = render_series(scenario, Moments::Sentences);
    let sentence = |picture: &Picture| {
        let (_, sentence) =
            picture.caption.split_once(" s ").expect("the caption starts with the time");
        let words = sentence.split_inclusive('.').next().unwrap_or_default().split(' ');
        words.filter(|word| word.parse::<u64>().is_err()).collect::<Vec<_>>().join(" ")
    };

    let sentences: Vec<String> = pictures.iter().map(sentence).collect();
    assert!(sentences.len() > 2, "{sentences:#?}");
    assert!(sentences.windows(2).all(|two| two[0] != two[1]), "{sentences:#?}");
}

#[test]
fn long_slide_deck_is_truncated_and_reports_the_total_count() {
    let acts: String = (1..=70).map(|_| "+5ms crash n1\n+5ms restart n1\n").collect();
    let (pictures, all) =
        render_series(&format!("lab bully seed=1\n{acts}+1ms stop\n"), Moments::Changes);
    assert_eq!((pictures.len(), &*pictures[0].name), (PICTURES_MAX, "lab-001"));
    assert!(all > 140, "{all}");
}

#[test]
fn a_caption_describes_only_the_current_moment() {
    let scenario = parse_script("lab raft seed=42\n1s crash leader\n");
    let mut session = Session::play_script(&scenario).expect("it starts");
    let mut caption = |time| {
        session.seek_time(Time(time));
        pictures("lab", &[Slide::now(&mut session)]).remove(0).caption
    };
    assert!(caption(1_000_000).contains(" crashes."));
    let later = caption(1_000_001);
    assert!(later.ends_with("Nobody has noticed yet."), "{later}");
}

/// Presentation programs support neither style sheets nor patterns.
#[test]
fn slides_of_every_lab_use_portable_svg_and_large_text() {
    let shapes = BTreeSet::from(["svg", "title", "rect", "g", "path", "circle", "text"]);
    for lab in ALL {
        for Picture { name, svg, .. } in
            render_series(lab.scenarios[0].script, Moments::Sentences).0
        {
            let name = format!("{}: {name}", lab.id);
            for word in ["var(", "url(", "rgb(", "color-mix", "class=", "style="] {
                assert!(!svg.contains(word), "{name}: {word}");
            }

            let document = roxmltree::Document::parse(&svg).expect("it is XML");
            for shape in document.descendants().filter(roxmltree::Node::is_element) {
                assert!(shapes.contains(shape.tag_name().name()), "{name}: {shape:?}");
                let is_known = |name| RASTERIZED_ATTRIBUTES.split(' ').any(|it| it == name);
                assert!(shape.attributes().all(|it| is_known(it.name())), "{name}: {shape:?}");
            }
            for (size, x, y, text) in text_elements(&document) {
                assert!(size >= MIN_FONT_SIZE, "{name}: {text} is {size} high");
                assert!((0.0..WIDTH).contains(&x) && (size..HEIGHT).contains(&y), "{name}: {text}");
            }
        }
    }
}

/// The attributes that `src/ui/share/png.rs` draws, or that it may ignore.
const RASTERIZED_ATTRIBUTES: &str = "viewBox width height role x y cx cy r d transform opacity fill fill-opacity \
    fill-rule stroke stroke-width stroke-opacity stroke-dasharray stroke-linecap stroke-linejoin font-family \
    font-size font-weight text-anchor";

#[test]
fn no_label_in_a_core_labs_deck_is_below_14_points() {
    let mut decks = Vec::new();
    for id in ["bully", "raft", "breaker", "retry", "shed", "detectors"] {
        decks.push(
            deck::of_story(faultline::labs::find(id).unwrap(), &|route| Some(route.into()))
                .unwrap(),
        );
    }
    let partition = faultline::labs::find("raft").unwrap().scenario("leader-in-the-minority");
    decks.push(
        deck::of_run(&parse_script(partition.unwrap().script), &|route| Some(route.into()))
            .unwrap(),
    );

    let points = |size: f64| size / WIDTH * 960.0;
    for page in decks.concat() {
        assert!(points(page.title_size) >= 18.0, "{}", page.title);
        for (size, _, _, text) in text_elements(&roxmltree::Document::parse(&page.svg).unwrap()) {
            assert!(points(size) >= 14.0, "{}: {text} has {} points", page.title, points(size));
        }
    }
}

#[test]
fn a_slide_points_at_what_its_sentence_names() {
    let outlines =
        |page: &deck::Page| page.svg.matches(r##"stroke="#f7bb3c" stroke-width="3.0""##).count();
    let writes =
        deck::of_story(faultline::labs::find("bully").unwrap(), &|route| Some(route.into()))
            .unwrap();
    let two_clients = writes.iter().find(|it| it.title.starts_with("Two clients")).unwrap();
    assert_eq!(outlines(two_clients), 2);
}

#[test]
fn a_deck_with_too_many_slides_is_refused() {
    let run =
        |captions| parse_script(&format!("lab bully\n{}", "+1ms say Look.\n".repeat(captions)));
    assert_eq!(
        deck::of_run(&run(PICTURES_MAX), &|route| Some(route.into())).unwrap().len(),
        1 + PICTURES_MAX
    );

    let refusal = deck::of_run(&run(PICTURES_MAX + 1), &|route| Some(route.into())).unwrap_err();
    assert!(refusal.contains("101 slides") && refusal.contains("at most 100"), "{refusal}");
}

/// The minimum font size, which is 9 points on a 10-inch slide.
const MIN_FONT_SIZE: f64 = 20.0;

/// Returns each text in an image, with its absolute size and position.
fn text_elements<'a>(
    document: &'a roxmltree::Document<'a>,
) -> impl Iterator<Item = (f64, f64, f64, &'a str)> {
    document.descendants().filter(|node| node.tag_name().name() == "text").map(|text| {
        let number =
            |name| text.attribute(name).map_or(0.0, |value| value.parse().expect("a number"));
        let mut size: f64 = number("font-size");
        let mut x: f64 = number("x");

        let mut y: f64 = number("y");
        for group in text.ancestors().filter_map(|group| group.attribute("transform")) {
            let numbers: Vec<f64> =
                group.split(['(', ')', ' ']).filter_map(|word| word.parse().ok()).collect();
            let [left, top, scale] = numbers[..] else { panic!("{group}") };
            size *= scale;
            x = x * scale + left;
            y = y * scale + top;
        }

        (size, x, y, text.text().unwrap_or_default())
    })
}

#[test]
fn each_say_line_gets_one_picture_in_order() {
    let text = "lab raft seed=42\nwhen agreed: say The leader will crash now.\n+100ms crash leader\n+0ms say It is down.\n+500ms stop\n";
    let (slides, count) = caption_series(&parse_script(text)).expect("it starts");
    let is_all_up = |slide: &Slide| {
        slide.scene().nodes.iter().all(|node| node.condition == faultline_sim::Condition::Up)
    };
    assert_eq!((slides.iter().map(is_all_up).collect::<Vec<_>>(), count), (vec![true, false], 2));

    let all = [Moments::Changes, Moments::Sentences].map(|moments| render_series(text, moments).0);
    for pictures in all.into_iter().chain([pictures("lab", &slides)]) {
        let showing = |caption: &str| -> Vec<usize> {
            let shows = |it: &Picture| {
                it.caption.contains(caption) && it.svg.contains(&format!(">{caption}</text>"))
            };
            (0..pictures.len()).filter(|index| shows(&pictures[*index])).collect()
        };
        let first = showing("The leader will crash now.");
        let second = showing("It is down.");
        assert!(first.len() == 1 && second.len() == 1 && first < second, "{}", captions(&pictures));
    }
}
