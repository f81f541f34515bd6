//! Turns the program that was linked for the splitter into one that needs no further files. Linking it again without
//! the split points would take minutes.
//!
//! At each split point the program calls two placeholder imports: one loads the part, and the other stands for the
//! part's entry point, which the program also exports. Here the first reports success at once, and the second calls
//! that export.

use anyhow::{Context, Result};
use faultline_build::page::BINARY_NAME;
use faultline_build::shell;
use std::path::{Path, PathBuf};
use walrus::{FunctionId, ImportKind, Module, ValType};

/// The module from which the placeholders are imported.
const PLACEHOLDER_MODULE: &str = "__wasm_split_placeholder__";

/// Writes the self-contained version of `wasm`, and returns its path.
pub fn write_unsplit_program(wasm: &Path) -> Result<PathBuf> {
    let mut module =
        Module::from_file(wasm).with_context(|| format!("{} cannot be read", wasm.display()))?;
    resolve_placeholders(&mut module)?;

    // Only wasm-bindgen's sections are still needed. The relocations no longer match the code.
    let is_needed = |name: &str| name.starts_with("__wasm_bindgen") || name == "target_features";
    let unneeded = module.customs.iter().filter(|(_, section)| !is_needed(section.name()));
    for id in unneeded.map(|(id, _)| id).collect::<Vec<_>>() {
        module.customs.delete(id);
    }

    let out = shell::target_dir().join(format!("{BINARY_NAME}.wasm"));
    module.emit_wasm_file(&out)?;
    Ok(out)
}

fn resolve_placeholders(module: &mut Module) -> Result<()> {
    let table = module.tables.main_function_table()?.context("there is no function table")?;
    let callback_type = module.types.add(&[ValType::I32, ValType::I32], &[]);

    for (name, placeholder) in placeholders(module) {
        if name.starts_with("__wasm_split_load_") {
            // The arguments are a callback and its data. The callback takes the data and whether the part has loaded.
            module.replace_imported_func(placeholder, |(body, arguments)| {
                body.local_get(arguments[1]).i32_const(1);
                body.local_get(arguments[0]).call_indirect(callback_type, table);
            })?;
        } else {
            let export = name.replace("00_import_", "00_export_");
            let entry_point = module.exports.get_func(&export)?;
            module.exports.remove(&export)?;
            module.replace_imported_func(placeholder, |(body, arguments)| {
                for argument in arguments {
                    body.local_get(*argument);
                }
                body.call(entry_point);
            })?;
        }
    }
    Ok(())
}

fn placeholders(module: &Module) -> Vec<(String, FunctionId)> {
    let imports = module.imports.iter().filter(|import| import.module == PLACEHOLDER_MODULE);
    imports
        .filter_map(|import| match import.kind {
            ImportKind::Function(function) => Some((import.name.clone(), function)),
            _ => None,
        })
        .collect()
}
