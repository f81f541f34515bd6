//! Turns the bytes of a user's file into text. This is a crate of its own because its tables are large: labs do not
//! compile them, and the page downloads them only when it opens a file.

use std::borrow::Cow;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, ISO_8859_2, UTF_8, WINDOWS_1250};

/// Number of bytes that the detector examines, from the first that is not ASCII. It is much slower than the decoder.
const SAMPLE_LEN: usize = 64 << 10;

/// Decodes a file as a browser does: by its byte order mark, or else by its contents.
pub fn decode_text(bytes: &[u8]) -> Cow<'_, str> {
    decode(bytes).0
}

/// Like [`decode_text`]. Also returns the name of the encoding unless it is Unicode, because any other is only a guess.
pub fn decode(bytes: &[u8]) -> (Cow<'_, str>, Option<&'static str>) {
    let end = bytes.len().min(Encoding::ascii_valid_up_to(bytes) + SAMPLE_LEN);
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(&bytes[..end], end == bytes.len());

    // These two differ in a few letters, such as “ą”. Web pages use both, but Excel writes only the second.
    let guess = detector.guess(None, Utf8Detection::Allow);
    let (text, encoding, _) = if guess == ISO_8859_2 { WINDOWS_1250 } else { guess }.decode(bytes);
    (text, (encoding.output_encoding() != UTF_8).then(|| encoding.name()))
}

#[cfg(test)]
mod tests {
    use encoding_rs::{GBK, WINDOWS_1252, WINDOWS_1254};

    use super::*;

    #[test]
    fn class_lists_read_as_excel_saves_them_in_each_country() {
        for (encoding, names) in [
            (WINDOWS_1252, "José Muñoz"),
            (WINDOWS_1252, "Zoë Müller\r\nFrançois Lefèvre\r\nSøren Åberg"),
            (WINDOWS_1252, "Þór Guðmundsson\r\nSigríður Jónsdóttir\r\nBjörn Ægisson"),
            (WINDOWS_1250, "Łukasz Wójcik\r\nMałgorzata Dąbrowska"),
            (WINDOWS_1250, "Győző Szűcs\r\nGergő Tóth"),
            (WINDOWS_1250, "Đuro Kovačić\r\nIvana Šimić"),
            (WINDOWS_1254, "Ayşe Yılmaz\r\nÇağrı Öztürk"),
            (WINDOWS_1250, "Jiří Dvořák\r\nTomáš Šťastný"),
            (GBK, "王小明\r\n李华\r\n张伟"),
            (UTF_8, "José Muñoz"),
        ] {
            let text = format!("Name\r\n{names}\r\n");
            assert_eq!(decode_text(&encoding.encode(&text).0), text);
        }
    }

    #[test]
    fn a_sample_may_end_inside_a_character() {
        let text = "王".repeat(SAMPLE_LEN);
        assert_eq!(decode_text(text.as_bytes()), text);
    }
}
