//! Text that is too long to read, compressed: deflate (RFC 1951), then base64 for addresses
//! (RFC 4648 §5) without padding.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};

use crate::script::TEXT_MAX;

/// The best compression that there is; the texts are short.
const LEVEL: u8 = 9;

/// What became of a compressed text.
#[derive(Debug, PartialEq)]
pub enum Unpacked {
    Whole(String),
    /// It was cut: this is how it begins.
    Begin(String),
    Damaged,
}

pub fn pack(text: &str) -> String {
    URL_SAFE_NO_PAD.encode(compress_to_vec(text.as_bytes(), LEVEL))
}

/// What [`pack`] was given. A hostile text cannot unfold to more than a script may have.
pub fn unpack(text: &str) -> Unpacked {
    let text = text.trim_end_matches(|c: char| !c.is_ascii_alphanumeric() && !"-_".contains(c));
    // Four letters are three bytes; of a text that was cut, the last letters may be fewer.
    let bytes = URL_SAFE_NO_PAD.decode(text);
    let bytes = bytes
        .or_else(|_| URL_SAFE_NO_PAD.decode(text.get(..text.len() / 4 * 4).unwrap_or_default()));
    let Ok(bytes) = bytes else { return Unpacked::Damaged };
    match decompress_to_vec_with_limit(&bytes, TEXT_MAX) {
        Ok(bytes) => String::from_utf8(bytes).map_or(Unpacked::Damaged, Unpacked::Whole),
        Err(error) => match error.status {
            TINFLStatus::FailedCannotMakeProgress | TINFLStatus::NeedsMoreInput => {
                // What was not written yet is zero.
                let begin = error.output.split(|byte| *byte == 0).next().unwrap_or_default();
                Unpacked::Begin(String::from_utf8_lossy(begin).into_owned())
            }
            _ => Unpacked::Damaged,
        },
    }
}
