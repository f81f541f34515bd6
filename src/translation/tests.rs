//! PO files from extraction to lookup.

use std::fs;

use faultline_language::{Catalogue, Message, translate, translate_plural, with};
use proptest::prelude::{ProptestConfig, any, proptest};
use proptest::sample::Index;
use proptest::test_runner::RngSeed;

use crate::extract::{marked_literals, without_duplicates};
use crate::{
    FILE_SIZE_MAX, Templates, find_language, load, pack, plural, pseudo, read, unpack, update,
};

const POLISH: &str = r#"msgid ""
msgstr "Language: pl_PL\n"
"Plural-Forms: nplurals=3; plural=(n==1 ? 0 : n%10>=2 && n%10<=4 && (n%100<12 || n%100>14) ? 1 : 2);\n"

msgid "{count} file"
msgid_plural "{count} files"
msgstr[0] "jeden plik"
msgstr[1] "{count} pliki"
msgstr[2] "{count} plików"

#~ msgid "Gone"
#~ msgstr "Nie ma"

msgid "*{node}* waits"
msgstr "*{node}* czeka"
"#;

fn catalogue(files: &[&str]) -> &'static Catalogue {
    let mut catalogue = Catalogue::default();
    for file in files {
        read(file.as_bytes()).unwrap().apply_to(&mut catalogue);
    }
    catalogue.leak()
}

#[test]
fn a_file_gives_its_texts_and_conventions() {
    let polish = catalogue(&[POLISH]);
    assert_eq!((polish.language.as_str(), polish.has_decimal_comma), ("pl-PL", true));
    let files =
        |count| with(Some(polish), || translate_plural("{count} file", "{count} files", count));
    assert_eq!([1, 1_022, 1_012].map(files), ["jeden plik", "{count} pliki", "{count} plików"]);
    assert_eq!(
        with(Some(polish), || ["*{node}* waits", "Gone"].map(translate)),
        ["*{node}* czeka", "Gone"]
    );
}

#[test]
fn encodings_and_line_ends_make_no_difference() {
    let windows = format!("\u{feff}{}", POLISH.replace('\n', "\r\n"));
    let utf16: Vec<u8> = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [windows.as_bytes(), &utf16, POLISH.replace('\n', " \r").as_bytes()] {
        assert_eq!(read(bytes).unwrap(), read(POLISH.as_bytes()).unwrap());
    }
}

#[test]
fn a_faulty_entry_is_reported_with_its_line_and_falls_back_to_english() {
    let long = "{node}".repeat(700);
    for wrong in ["{węzeł} czeka", "czeka", "{node} czeka}", "*{node} czeka", "{node}\u{1e}", &long]
    {
        let file = POLISH.replace("*{node}* czeka", wrong);
        let translation = read(file.as_bytes()).unwrap();
        let lines: Vec<_> = translation.problems.iter().map(|problem| problem.line).collect();
        assert_eq!((lines, translation.translated), (vec![15], 1), "{wrong}");
        assert_eq!(
            with(Some(catalogue(&[POLISH, &file])), || translate("*{node}* waits")),
            "*{node}* waits"
        );
    }
}

#[test]
fn a_fuzzy_entry_is_left_out_without_a_problem() {
    let translation = read(POLISH.replace("msgid \"*", "#, fuzzy\nmsgid \"*").as_bytes()).unwrap();
    assert_eq!((translation.translated, translation.problems), (1, Vec::new()));
}

#[test]
fn a_broken_file_is_refused_with_its_line() {
    let cases = [
        ("czeka\"", "czeka", 15),
        ("jeden", "\"jeden\"", 7),
        ("msgid_plural", "plural", 6),
        ("msgstr[2]", "msgstr[99999999999]", 9),
        ("#~ msgstr \"Nie ma\"", "", 14),
        ("pl_PL", "<b>", 2),
        ("nplurals=3", "nplurals=2", 3),
        ("nplurals=3", "nplurals=99999999999", 3),
        ("n%10>=2", "n%0>=2", 3),
    ];

    for (right, wrong, line) in cases {
        assert_eq!(
            read(POLISH.replace(right, wrong).as_bytes()).unwrap_err().line,
            line,
            "{wrong}"
        );
    }

    assert_eq!(read(&[POLISH.as_bytes(), b"# \xf3"].concat()).unwrap_err().line, 16);
    assert!(read((POLISH.to_string() + &" ".repeat(FILE_SIZE_MAX)).as_bytes()).is_err());
    assert_ne!(read(b"\n").unwrap_err(), read(b"# no header").unwrap_err());
    assert_eq!(plural::table(&format!("nplurals=1; plural={}", "(".repeat(100_000))), None);
}

proptest! {
    #![
        proptest_config(
            ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() }
        )
    ]

    #[test]
    fn a_damaged_file_is_refused_or_survives_packing(at in any::<Index>(), junk in "[\"\\\\{}\n#~n?:%(0-9é\u{1e}]{0,3}") {
        let mut characters: Vec<char> = POLISH.chars().collect();
        let at = at.index(characters.len());
        characters.splice(at..=at, junk.chars());
        let file: String = characters.into_iter().collect();
        if let Err(problem) = read(file.as_bytes()) {
            assert!((1..=file.lines().count()).contains(&problem.line));
        } else {
            let catalogue = catalogue(&[&file]);
            let packed = pack(catalogue);
            assert_eq!(unpack(&packed).as_ref(), Some(catalogue));
            assert_eq!(unpack(&packed[..packed.len() - 1]), None);
        }
    }
}

#[test]
fn a_language_is_found_however_its_tag_is_written() {
    let found = ["ES", "es_MX", " zh-Hans", "en-GB", "est", ""].map(find_language);
    assert_eq!(found, [Some("es"), Some("es"), Some("zh-CN"), Some("en"), None, None]);
    let found =
        ["zh-TW", "zh_hk", "zh-Hant", "zh-Hans-HK", "zh-SG", "es-Latn-419"].map(find_language);
    assert_eq!(found, [None, None, None, Some("zh-CN"), Some("zh-CN"), Some("es")]);
}

#[test]
fn the_pseudo_locale_is_longer_and_keeps_what_code_reads() {
    assert_eq!(pseudo::accented("The shop has retried").chars().count(), 28);
    let ascii = pseudo::accented("Ask n1 {node} `crash it`").replace(|c: char| !c.is_ascii(), "");
    assert_eq!(ascii, " n1 {node} `crash it`");
}

#[test]
fn marked_literals_are_extracted_as_the_macros_look_them_up() {
    let code = r#"fn draw() {
        // tr!("in a comment")
        // Translators: A share.
        tr!("{share:.1} \
            \"up\"", share = x);
        trn!(get("a", 1), "One", "{n} more"); tr!("verb" => "Open"); format!("unmarked");
    }
    mod tests { msg!("in a test") }"#;

    let expected = [
        Message::new("{share} \"up\"", "A share.\na.rs: draw"),
        Message::new("One", "a.rs: draw").with_plural("{n} more"),
        Message::new("Open", "a.rs: draw").in_context("verb"),
    ];
    assert_eq!(marked_literals(code, "a.rs"), expected);
}

fn templates(files: &[(&str, &str)]) -> Templates {
    let list = |(file, english): &(&str, &str)| (file.to_string(), vec![Message::new(english, "")]);
    without_duplicates(files.iter().map(list).collect())
}

#[test]
fn a_message_of_two_labs_belongs_to_the_page() {
    let found = templates(&[("rules", "B"), ("raft", "A"), ("bully", "A"), ("raft", "B")]);
    assert_eq!(found, templates(&[("page", "A"), ("raft", "B")]));
}

#[test]
fn updating_loses_no_translation() {
    let folder = std::env::temp_dir().join(format!("faultline-translation-{}", std::process::id()));
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("page.po"), POLISH).unwrap();

    let after_update = |english| {
        update(&folder, "pl", &templates(&[("raft", english)])).unwrap();
        with(Some(load(&folder).unwrap().leak()), || translate(english))
    };
    assert_eq!(after_update("*{node}* is waiting"), "*{node}* is waiting");
    assert_eq!(after_update("*{node}* waits"), "*{node}* czeka");
    fs::remove_dir_all(folder).unwrap();
}
