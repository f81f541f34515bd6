//! Compresses text for URLs: deflate (RFC 1951), then URL-safe base64 (RFC 4648 §5) without padding.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};

use crate::script::TEXT_MAX;

/// The highest standard compression level, affordable because the texts are short.
const COMPRESSION_LEVEL: u8 = 9;

/// The result of decompressing a text.
#[derive(Debug, PartialEq)]
pub enum Unpacked {
    /// The whole text.
    Complete(String),
    /// The input was truncated. This is the part that could be recovered.
    Truncated(String),
    /// The input is not a compressed text.
    Damaged,
}

/// Compresses a text into characters that are safe in a URL.
pub fn pack(text: &str) -> String {
    URL_SAFE_NO_PAD.encode(compress_to_vec(text.as_bytes(), COMPRESSION_LEVEL))
}

/// Reverses [`pack`]. The output is limited to the maximum script size, as a defence against decompression bombs.
pub fn unpack(text: &str) -> Unpacked {
    let text = text.trim_end_matches(|c: char| !c.is_ascii_alphanumeric() && !"-_".contains(c));
    // Base64 uses groups of four characters, and a truncated text may end in a partial group.
    let bytes = URL_SAFE_NO_PAD.decode(text);
    let bytes = bytes
        .or_else(|_| URL_SAFE_NO_PAD.decode(text.get(..text.len() / 4 * 4).unwrap_or_default()));
    let Ok(bytes) = bytes else { return Unpacked::Damaged };

    match decompress_to_vec_with_limit(&bytes, TEXT_MAX) {
        Ok(bytes) => String::from_utf8(bytes).map_or(Unpacked::Damaged, Unpacked::Complete),
        Err(error) => match error.status {
            TINFLStatus::FailedCannotMakeProgress | TINFLStatus::NeedsMoreInput => {
                // The part of the output buffer that was never written is filled with zeros, so the recovered text
                // ends at the first zero byte.
                let begin = error.output.split(|byte| *byte == 0).next().unwrap_or_default();
                Unpacked::Truncated(String::from_utf8_lossy(begin).into_owned())
            }
            _ => Unpacked::Damaged,
        },
    }
}
