//! Lookup, arguments and conventions, with a small made-up catalogue.

use super::{Catalogue, fingerprint, grouped, in_english, join_sentences, number, set};
use crate::{tr, trn};

fn use_entries(entries: &[(&str, &str, &[&str])]) {
    let forms = |forms: &[&str]| forms.iter().map(ToString::to_string).collect();
    let mut entries: Vec<_> =
        entries.iter().map(|(one, other, all)| (fingerprint("", one, other), forms(all))).collect();
    entries.sort();

    let catalogue = Catalogue {
        has_decimal_comma: true,
        plural_forms: (0..200)
            .map(|count| u8::from(count % 10 != 1 || count % 100 == 11))
            .collect(),
        contractions: vec![("de el".into(), "del".into())],
        entries,
        ..Default::default()
    };
    set(Some(catalogue.leak()));
}

#[test]
fn arguments_follow_their_names_and_stay_text() {
    use_entries(&[("From {from} to {to}", "", &["{to} recibe de {from}"])]);
    let sentence = |from, to| tr!("From {from} to {to}");
    assert_eq!(sentence("el banco", "la tienda"), "La tienda recibe del banco");
    assert_eq!(sentence("{to}", "n1"), "n1 recibe de {to}");
    assert_eq!(in_english(|| sentence("{to}", "n1")), "From {to} to n1");
}

#[test]
fn a_missing_entry_or_context_falls_back_to_english() {
    use_entries(&[("Open", "", &["Abrir"])]);
    assert_eq!([tr!("Open"), tr!("state" => "Open"), tr!("Close")], ["Abrir", "Open", "Close"]);
}

#[test]
fn the_language_chooses_the_plural_form() {
    use_entries(&[("One call", "{count} calls", &["{count} a", "{count} b"])]);
    let calls = |count: u32| trn!(count, "One call", "{count} calls");
    assert_eq!([1, 11, 21, 1_011, 1_021].map(calls), ["1 a", "11 b", "21 a", "1011 b", "1021 a"]);
    assert_eq!(in_english(|| [1, 21].map(calls)), ["One call", "21 calls"]);
}

#[test]
fn only_quantities_get_a_decimal_comma() {
    use_entries(&[]);
    assert_eq!(["2.5 s", "+99.9%", "0.5–1.5 s"].map(number), ["2,5 s", "+99,9%", "0,5–1,5 s"]);
    for text in ["2.5s", "v1.2", "10.0.0.1", "Room 1.2", "1,500 s", "3.", ""] {
        assert_eq!(number(text), text);
    }
    assert_eq!(grouped(1_002_030), "1\u{a0}002\u{a0}030");
    assert_eq!(in_english(|| grouped(1_002_030)), "1,002,030");
}

#[test]
fn ideographs_are_joined_without_spaces() {
    use_entries(&[]);
    assert_eq!(
        join_sentences(&["数据库 已崩溃。", "", "n1 在等待。"]),
        "数据库已崩溃。n1 在等待。"
    );
}

#[test]
fn a_part_keeps_its_name_at_the_start_of_a_sentence() {
    use_entries(&[("At {part}", "", &["{part} falla"]), ("At {node}", "", &["{node} 出了什么事"])]);
    let part = "web";
    let node = "web";
    assert_eq!([tr!("At {part}"), tr!("At {node}")], ["web falla", "web 出了什么事"]);
}

#[test]
fn chinese_has_no_space_before_a_percent_sign() {
    for (language, expected) in [("zh-CN", "58%"), ("es", "58 %")] {
        let catalogue = Catalogue { language: language.into(), ..Default::default() };
        set(Some(catalogue.leak()));
        assert_eq!(number("58 %"), expected);
    }
}
