//! An author's text stays text in every SVG or XML file.

use std::io::{Cursor, Read};

use faultline_course::package::Package;
use faultline_diagrams::slides::{caption_series, pictures};
use faultline_diagrams::svg::{self, DiagramOptions};
use faultline_play::{Script, Session};
use faultline_sim::Time;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};

/// Returns the text in a file. Panics unless it is well-formed and has no element `b`.
fn text_in(xml: &str) -> String {
    let document = roxmltree::Document::parse(xml).unwrap_or_else(|why| panic!("{why}"));
    assert!(!document.descendants().any(|node| node.has_tag_name("b")));
    document.descendants().filter(|node| node.is_text()).filter_map(|node| node.text()).collect()
}

fn slides_of(script: &Script) -> Vec<String> {
    let (slides, _) = caption_series(script).unwrap();
    pictures("raft", &slides).into_iter().map(|picture| picture.svg).collect()
}

fn manifests_with(title: &str) -> [String; 3] {
    let package = Package { title, id: "raft", hash: "/embed/lab/raft", page: b"", graded: true };
    let mut zip = zip::ZipArchive::new(Cursor::new(package.zip())).unwrap();
    ["imsmanifest.xml", "cmi5.xml", "tincan.xml"].map(|name| {
        let mut xml = String::new();
        zip.by_name(name).unwrap().read_to_string(&mut xml).unwrap();
        xml
    })
}

#[test]
fn a_caption_may_contain_the_end_of_a_cdata_section() {
    let script = "lab raft seed=1 load=0\nwhen agreed: say Is term[log[i]]>1?\n+1s stop\n";
    let texts: Vec<_> = slides_of(&script.parse().unwrap()).iter().map(|it| text_in(it)).collect();
    assert!(texts.iter().any(|text| text.contains("Is term[log[i]]>1?")), "{texts:?}");
}

fn arbitrary_text() -> impl Strategy<Value = String> {
    let markup = vec!["]]>", "<b>", "</text>", "&", "&#0;", "<!--", "\"", "'", "\u{ffff}"];
    let piece = prop_oneof![
        prop::sample::select(markup).prop_map(String::from),
        prop::char::range('\0', '\u{9f}').prop_map(String::from),
        any::<char>().prop_map(String::from),
    ];
    prop::collection::vec(piece, 1..6).prop_map(|pieces| format!("Begin{}End", pieces.concat()))
}

proptest! {
    #![proptest_config(Config { cases: 48, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

    #[test]
    fn any_caption_or_title_gives_well_formed_files(text in arbitrary_text()) {
        let mut session = Session::play_script(&"lab raft\n1ms stop".parse().unwrap()).unwrap();
        let options = DiagramOptions { title: text.clone(), from: Time::ZERO, to: Time(1_000), blank: false };
        let diagram = svg::diagram(&mut session, &options);
        for xml in manifests_with(&text).iter().chain([&diagram]) {
            let shown = text_in(xml);
            prop_assert!(shown.contains("Begin") && shown.contains("End"), "{shown}");
        }

        // A script refuses some characters.
        if let Ok(script) = format!("lab raft\n1ms say {text}\n2ms stop").parse() {
            prop_assert!(slides_of(&script).iter().map(|svg| text_in(svg)).collect::<String>().contains("Begin"));
        }
    }
}
