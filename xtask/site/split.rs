//! Splits the program into parts that the page downloads on demand: one for each lab and each rarely used feature.
//!
//! `src/ui/chunk.rs` marks the split points. The splitter writes one module per part for the code that only that part
//! uses, and one module for each set of parts that share code. A lab needs dozens of these modules, so each part's
//! modules are concatenated into one file. `assets/chunks.js` extracts the modules from that file when the splitter's
//! loader requests them.

use anyhow::{Context, Result, anyhow, ensure};
use faultline::labs;
use faultline_build::page::{self, BINARY_NAME, Bindgen};
use faultline_build::shell;
use serde_json::json;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use walrus::ModuleConfig;
use wasm_split_cli_support::{Options, transform};

/// The splitter's script, which the program calls to load a part.
const LOADER_SCRIPT: &str = "loader.js";

/// Our own script, which downloads the files of the parts for the splitter's loader.
const CHUNKS_SCRIPT: &str = "chunks.js";

/// Writes the main file, the parts and their scripts into `out`. Returns the names of the parts.
pub fn write_split_program(wasm: &Path, out: &Path) -> Result<Vec<String>> {
    let folder = shell::target_dir().join("split");
    page::remove_folder(&folder)?;
    let input = fs::read(wasm).with_context(|| format!("{} cannot be read", wasm.display()))?;
    let (main, link, glue) =
        (folder.join("main.wasm"), format!("./{LOADER_SCRIPT}"), format!("./{BINARY_NAME}.js"));
    let mut options = Options::new(&input);
    options.output_dir = &folder;
    options.main_out_path = &main;
    options.link_name = &link;
    options.main_module = &glue;
    let split = transform(options).map_err(|error| anyhow!("splitting failed: {error:#}"))?;

    // For each part, the names and lengths of the modules in its file.
    let mut parts: BTreeMap<String, Vec<(String, usize)>> = BTreeMap::new();
    for (part, modules) in split.prefetch_map {
        let mut file = Vec::new();
        let contents = parts.entry(part.clone()).or_default();
        for module in modules {
            let bytes = strip_module(&folder.join(&module).with_extension("wasm"))?;
            contents.push((module, bytes.len()));
            file.extend(bytes);
        }
        fs::write(out.join(part).with_extension("wasm"), file)?;
    }
    for lab in labs::LISTING {
        ensure!(
            parts.get(lab.id).is_some_and(|modules| !modules.is_empty()),
            "the lab `{}` is in the main file: `src/main.rs` must reach it only through its chunk",
            lab.id
        );
    }

    let chunks = page::fill_in_constants(
        CHUNKS_SCRIPT,
        &page::read_asset(CHUNKS_SCRIPT)?,
        &[("const parts = {};", json!(parts))],
    )?;
    fs::write(out.join(CHUNKS_SCRIPT), chunks)?;
    let loader = fs::read_to_string(folder.join(LOADER_SCRIPT))?;
    fs::write(
        out.join(LOADER_SCRIPT),
        format!("import {{ fetch }} from \"./{CHUNKS_SCRIPT}\";\n{loader}"),
    )?;

    let mut bindgen = Bindgen::new();
    // The parts call each other through the exported function table.
    bindgen.keep_lld_exports(true).remove_producers_section(true).remove_name_section(true);
    page::generate_bindings(&mut bindgen, &main, out)?;
    Ok(parts.into_keys().collect())
}

/// Returns a module without names, custom sections, unused imports and the linker's padding.
fn strip_module(path: &Path) -> Result<Vec<u8>> {
    let mut config = ModuleConfig::new();
    config.generate_name_section(false).generate_producers_section(false);
    let mut module =
        config.parse_file(path).with_context(|| format!("{} cannot be read", path.display()))?;
    for id in module.customs.iter().map(|(id, _)| id).collect::<Vec<_>>() {
        module.customs.delete(id);
    }
    walrus::passes::gc::run(&mut module);
    Ok(module.emit_wasm())
}
