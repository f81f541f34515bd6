//! Generates the page's JavaScript bindings. This is not part of `xtask`, so that no other task waits for wasm-bindgen
//! to compile.

use anyhow::{Context, Result};
use std::path::Path;
pub use wasm_bindgen_cli_support::Bindgen;

/// Writes `page.js` and `page_bg.wasm` into `out`. The caller may have set further options on `bindgen`.
pub fn generate(bindgen: &mut Bindgen, wasm: &Path, out: &Path) -> Result<()> {
    bindgen
        .input_path(wasm)
        .out_name("page")
        .web(true)?
        .typescript(false)
        // `boot.js` passes the wasm's URL itself, so that it can download the wasm in parallel with the script.
        .omit_default_module_path(true)
        .generate(out)
        .with_context(|| format!("wasm-bindgen could not read {}", wasm.display()))
}
