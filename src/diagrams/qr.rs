//! QR codes, for screens and for paper.

use qrcodegen::{QrCode, QrCodeEcc};

/// Encodes a text. Returns the code's width in modules and an SVG path of the dark modules, or `None` if the text is
/// too long.
pub fn code(text: &str) -> Option<(i32, String)> {
    let code = QrCode::encode_text(text, QrCodeEcc::Low).ok()?;
    let mut path = String::new();
    for y in 0..code.size() {
        for x in (0..code.size()).filter(|&x| code.get_module(x, y)) {
            path.push_str(&format!("M{x} {y}h1v1h-1z"));
        }
    }
    Some((code.size(), path))
}
