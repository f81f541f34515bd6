//! Splits the program into parts that the page downloads on demand: one for each lab and each rarely used feature.
//!
//! `src/ui/chunk.rs` marks the split points. The splitter writes one module per part for the code that only that part
//! uses, and one module for each set of parts that share code. A lab needs hundreds of these modules, so each part's
//! modules are concatenated into one file, each after its number and its size as little-endian `u32`s.
//! `assets/chunks.js` loads these files. The splitter's own loader would add a list of all modules to every visit.
//!
//! A lab's file repeats the code that it shares with other labs, so that it loads in one request. The player stays in the
//! main file, because it would split into dozens of modules that compress badly. There is no `wasm-opt` step, because it
//! saves almost nothing after compression.

use anyhow::{Context, Result, anyhow, ensure};
use bindings::Bindgen;
use faultline::labs;
use faultline_build::page::{self, BINARY_NAME};
use faultline_build::shell;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use walrus::ModuleConfig;
use wasm_split_cli_support::{Options, transform};

use crate::function_order::sort_functions;

/// The script from which the program imports one function for each part.
const LOADER_SCRIPT: &str = "loader.js";

/// The script that downloads and starts the parts.
const CHUNKS_SCRIPT: &str = "chunks.js";

/// Writes the main file, the parts and their scripts into `out`. Returns the names of the parts.
pub fn write_split_program(wasm: &Path, out: &Path) -> Result<Vec<String>> {
    let folder = shell::target_dir().join("split");
    page::remove_folder(&folder)?;
    let input = fs::read(wasm).with_context(|| format!("{} cannot be read", wasm.display()))?;
    let main = folder.join("main.wasm");
    let link = format!("./{LOADER_SCRIPT}");
    let glue = format!("./{BINARY_NAME}.js");
    let mut options = Options::new(&input);
    options.output_dir = &folder;
    options.main_out_path = &main;
    options.link_name = &link;
    options.main_module = &glue;
    let split = transform(options).map_err(|error| anyhow!("splitting failed: {error:#}"))?;

    let parts: BTreeMap<String, Vec<String>> = split.prefetch_map.into_iter().collect();
    write_parts(&parts, &folder, out)?;
    for lab in labs::LISTING {
        ensure!(
            parts.get(lab.id).is_some_and(|modules| !modules.is_empty()),
            "the lab `{}` is in the main file: `src/main.rs` must reach it only through its chunk",
            lab.id
        );
    }

    let names: Vec<String> = parts.into_keys().collect();
    write_scripts(&names, &glue, out)?;

    let mut bindgen = Bindgen::new();
    // The parts call each other through the exported function table.
    bindgen.keep_lld_exports(true).remove_producers_section(true).remove_name_section(true);
    bindings::generate(&mut bindgen, &main, out)?;

    let bound = out.join(format!("{BINARY_NAME}_bg.wasm"));
    fs::write(&bound, sort_functions(&fs::read(&bound)?)?)?;
    Ok(names)
}

/// Writes the file of each part, given the names of its modules in `folder`.
fn write_parts(parts: &BTreeMap<String, Vec<String>>, folder: &Path, out: &Path) -> Result<()> {
    let names: BTreeSet<&String> = parts.values().flatten().collect();
    let mut entries = BTreeMap::new();
    for (number, name) in (0_u32..).zip(names) {
        let module = strip_module(&folder.join(name).with_extension("wasm"))?;
        let header = [number, module.len().try_into()?].map(u32::to_le_bytes);
        entries.insert(name, [header.as_flattened(), &module].concat());
    }

    for (part, modules) in parts {
        let file: Vec<&[u8]> = modules.iter().map(|name| entries[name].as_slice()).collect();
        fs::write(out.join(part).with_extension("wasm"), file.concat())?;
    }
    Ok(())
}

fn write_scripts(parts: &[String], main_script: &str, out: &Path) -> Result<()> {
    let constants = [("const parts = [];", json!(parts))];
    let chunks = page::read_asset(CHUNKS_SCRIPT)?;
    fs::write(
        out.join(CHUNKS_SCRIPT),
        page::fill_in_constants(CHUNKS_SCRIPT, &chunks, &constants)?,
    )?;

    let mut loader = format!(
        "import {{ loader }} from './{CHUNKS_SCRIPT}';\nimport {{ initSync }} from '{main_script}';\n"
    );
    for part in parts {
        loader += &format!("export const __wasm_split_load_{part} = loader('{part}', initSync);\n");
    }
    Ok(fs::write(out.join(LOADER_SCRIPT), loader)?)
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
    sort_functions(&module.emit_wasm())
}
