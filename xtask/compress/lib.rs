//! The site's compressors. Their libraries are generic, so their code is compiled in the crate that calls them. This
//! crate is optimized in every profile, and its functions must not be generic.

use brotli::enc::backward_references::{BrotliEncoderMode, BrotliEncoderParams};
use lzma_rust2::{CheckType, XzOptions, XzWriter};
use std::io::{Result, Write};

/// The highest quality of Brotli.
pub const BEST: i32 = 11;

/// A quality that is many times faster, and gives files that are about a tenth larger.
pub const QUICK: i32 = 7;

/// Compresses with Brotli.
pub fn brotli(mut bytes: &[u8], quality: i32, is_wasm: bool) -> Result<Vec<u8>> {
    let mut params = BrotliEncoderParams { quality, lgwin: 22, ..Default::default() };
    // WebAssembly gets smaller with short blocks, and with the low bits of the previous byte as its context.
    if is_wasm && quality == BEST {
        params.mode = BrotliEncoderMode::BROTLI_FORCE_LSB_PRIOR;
        params.lgblock = 16;
    }
    let mut packed = Vec::new();
    brotli::BrotliCompress(&mut bytes, &mut packed, &params)?;
    Ok(packed)
}

/// Compresses with gzip at its highest level.
pub fn gzip(bytes: &[u8]) -> Result<Vec<u8>> {
    let mut packed = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::best());
    packed.write_all(bytes)?;
    packed.finish()
}

/// Compresses with XZ, for the decompressor in `faultline.html`.
pub fn xz(bytes: &[u8]) -> Result<Vec<u8>> {
    let mut options = XzOptions::with_preset(9);
    // The labs repeat each other throughout the program. The browser needs this much memory while it unpacks.
    options.lzma_options.dict_size = 16 << 20;
    // WebAssembly and text have no alignment, so the previous byte predicts more than the position does.
    options.lzma_options.pb = 0;
    options.lzma_options.lc = 4;
    // The longest matches take more time to find, and save 25 kB.
    options.lzma_options.nice_len = 273;
    // The decompressor supports no other kind of checksum.
    options.set_check_sum_type(CheckType::Crc32);
    let mut packed = XzWriter::new(Vec::new(), options)?;
    packed.write_all(bytes)?;
    packed.finish()
}
