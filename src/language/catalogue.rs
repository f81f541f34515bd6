//! The texts to translate, and their translations into one language.

/// The number of counts in [`Catalogue::plural_forms`]. Larger counts behave like those from 100 to 199.
pub const PLURAL_TABLE_LENGTH: u64 = 200;

/// An English text for translators.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Message {
    /// The text, or its singular form.
    pub english: String,
    /// The plural form, or an empty string.
    pub plural: String,
    /// Tells apart equal texts with different meanings. Usually empty.
    pub context: String,
    /// Tells the translator where the text appears.
    pub note: String,
}

impl Message {
    /// Creates a message without a plural form.
    pub fn new(english: &str, note: &str) -> Message {
        Message { english: english.into(), note: note.into(), ..Message::default() }
    }

    /// Adds the plural form.
    pub fn with_plural(self, plural: &str) -> Message {
        Message { plural: plural.into(), ..self }
    }

    /// Adds a context.
    pub fn in_context(self, context: &str) -> Message {
        Message { context: context.into(), ..self }
    }

    /// Returns the message's key in a catalogue.
    pub fn fingerprint(&self) -> u64 {
        fingerprint(&self.context, &self.english, &self.plural)
    }
}

/// Returns the key of a text: its FNV-1a hash. A downloaded catalogue therefore need not repeat the English.
pub fn fingerprint(context: &str, english: &str, plural: &str) -> u64 {
    let mix = |hash: u64, byte: u8| (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3);
    [context, english, plural]
        .iter()
        .fold(0xcbf2_9ce4_8422_2325, |hash, part| mix(part.bytes().fold(hash, mix), 0))
}

/// The translations and the conventions of one language. `faultline-translation` reads them from PO files.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Catalogue {
    /// The BCP 47 tag, such as `zh-CN`.
    pub language: String,
    /// Whether one half is written `0,5`. Thousands are then separated by a space.
    pub has_decimal_comma: bool,
    /// The index of the plural form for each count below [`PLURAL_TABLE_LENGTH`].
    pub plural_forms: Vec<u8>,
    /// Words that merge when a name is put into a sentence, such as `de el` and `del`.
    pub contractions: Vec<(String, String)>,
    /// Each [`fingerprint`] with its translated forms, sorted by fingerprint.
    pub entries: Vec<(u64, Vec<String>)>,
}

impl Catalogue {
    /// Keeps the catalogue for the rest of the program's life, because translated text is borrowed from it.
    pub fn leak(self) -> &'static Catalogue {
        Box::leak(Box::new(self))
    }

    pub(super) fn text(&self, context: &str, english: &str) -> Option<&str> {
        self.form(fingerprint(context, english, ""), 0)
    }

    pub(super) fn plural(&self, one: &str, other: &str, count: u64) -> Option<&str> {
        let count = if count < PLURAL_TABLE_LENGTH { count } else { 100 + count % 100 };
        self.form(fingerprint("", one, other), *self.plural_forms.get(count as usize)?)
    }

    fn form(&self, key: u64, form: u8) -> Option<&str> {
        let index = self.entries.binary_search_by_key(&key, |(key, _)| *key).ok()?;
        self.entries[index].1.get(usize::from(form)).map(String::as_str)
    }
}
