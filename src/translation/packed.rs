//! A catalogue as the page downloads it. Only the build that wrote a file reads it, so the format may change.

use faultline_language::Catalogue;

// Translations cannot contain these control characters.
const SECTION: &str = "\u{1d}";
const RECORD: &str = "\u{1e}";
const FIELD: &str = "\u{1f}";

/// Writes a catalogue. Keys and texts are in separate sections, which compresses better.
pub fn pack(catalogue: &Catalogue) -> String {
    let Catalogue { language, plural_forms, contractions, entries, .. } = catalogue;
    let sections = [
        language.clone(),
        if catalogue.has_decimal_comma { "," } else { "." }.into(),
        plural_forms.iter().map(u8::to_string).collect(),
        contractions.iter().flat_map(|(words, merged)| [words, FIELD, merged, RECORD]).collect(),
        entries.iter().map(|(key, _)| format!("{key:x}") + RECORD).collect(),
        entries.iter().map(|(_, forms)| forms.join(FIELD) + RECORD).collect(),
        String::new(),
    ];
    sections.join(SECTION)
}

/// Reads what [`pack`] wrote. Returns `None` for anything else, such as an error page or half a download.
pub fn unpack(packed: &str) -> Option<Catalogue> {
    let [language, decimal_mark, plural_forms, contractions, keys, texts, ""] =
        packed.split(SECTION).collect::<Vec<_>>()[..]
    else {
        return None;
    };

    let mut catalogue = Catalogue {
        language: language.into(),
        has_decimal_comma: decimal_mark == ",",
        plural_forms: plural_forms.bytes().map(|digit| digit.wrapping_sub(b'0')).collect(),
        ..Default::default()
    };
    for contraction in contractions.split_terminator(RECORD) {
        let (words, merged) = contraction.split_once(FIELD)?;
        catalogue.contractions.push((words.into(), merged.into()));
    }

    for (key, forms) in keys.split_terminator(RECORD).zip(texts.split(RECORD)) {
        let forms = forms.split(FIELD).map(String::from).collect();
        catalogue.entries.push((u64::from_str_radix(key, 16).ok()?, forms));
    }
    Some(catalogue)
}
