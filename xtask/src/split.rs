//! Takes the program apart into parts that the page fetches when it needs them.
//!
//! The places where it may be taken apart are marked in the source (`src/ui/chunk.rs`). What only one
//! part reaches goes into that part's file. What several reach, but not the start of the program, are
//! modules by themselves. Lest the page fetch dozens of small files they lie, as sections, in the file of each
//! part that needs them. What most labs share stays in the main file.
//!
//! Where it has to be one file, the parts of the same program are joined again: it is compiled only once.

use crate::lean;
use crate::page;
use anyhow::{Context, Result, anyhow, bail, ensure};
use faultline::labs;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::ops::Range;
use std::path::Path;
use walrus::ir::Value;
use walrus::{
    ConstExpr, DataKind, ExportItem, ImportKind, Module, ModuleConfig, RawCustomSection, ValType,
};
use wasm_encoder::reencode::{Reencode, RoundtripReencoder};
use wasm_encoder::{ExportKind, ExportSection, RawSection};
use wasm_split_cli_support::{Options, transform};
use wasmparser::{KnownCustom, Name, Parser, Payload};

/// What cargo is told: the linker shall say what refers to what, and what draws the page need not be as
/// fast as the worlds in it, which are compiled by the profile.
pub const CARGO: [&str; 5] =
    ["--features=split", "--", "-Clink-arg=--emit-relocs", "-Cstrip=none", "-Copt-level=z"];

/// The script that fetches the parts.
pub const SCRIPT: &str = "chunks.js";

/// How the names of exports begin that are only there to keep functions in the main file.
const KEPT: &str = "kept ";

/// How the names begin of what the program imports to fetch a part.
const LOAD: &str = "__wasm_split_load_";

/// What tells the name by which a part's function is called from that by which the part gives it.
const IMPORT: &str = "00_import_";
const EXPORT: &str = "00_export_";

/// Each part, and the shared modules in its file `PART.wasm`.
pub type Parts = BTreeMap<String, Vec<String>>;

/// A shared module of fewer bytes, as the splitter writes it, is not worth being one.
const SMALL: u64 = 3_000;

/// Writes the parts of `wasm` and the script that fetches them into `out`. Gives the rest, with which
/// the page starts; wasm-bindgen has not seen it yet.
pub fn split(wasm: &Path, bin: &str, out: &Path) -> Result<(Module, Parts)> {
    let folder = page::target().join("split");
    let main = folder.join(bin).with_extension("wasm");
    let (link, module) = (format!("./{SCRIPT}"), format!("./{bin}.js"));
    let input = fs::read(wasm).with_context(|| format!("{} cannot be read", wasm.display()))?;
    let cut = |input: &[u8]| {
        page::remove(&folder)?;
        let mut options = Options::new(input);
        options.output_dir = &folder;
        options.main_out_path = &main;
        options.link_name = &link;
        options.main_module = &module;
        let split = transform(options)
            .map_err(|error| anyhow!("the program cannot be taken apart: {error:#}"))?;
        anyhow::Ok(split.prefetch_map.into_iter().collect::<Parts>())
    };
    // What is fetched on every way into a lab, and what would be crumbs, compresses best with the rest
    // of the program: a second cut leaves it there.
    let needs = cut(&input)?;
    let mut kept = BTreeSet::new();
    for module in shared(&needs) {
        let path = folder.join(module).with_extension("wasm");
        if is_main(&needs, module) || fs::metadata(&path)?.len() < SMALL {
            let functions = read(&path)?.funcs;
            kept.extend(functions.iter().filter_map(|function| function.name.clone()));
        }
    }
    let needs = cut(&export(&input, &kept)?)?;

    for lab in needs.keys().filter(|part| labs::find(part).is_some()) {
        ensure!(
            folder.join(own(lab)).with_extension("wasm").exists(),
            "the lab `{lab}` is no part by itself: the start of the page reaches `labs::ALL` or \
             `labs::find`, perhaps by reading a script with `parse` rather than `script::read_with`"
        );
    }

    let constants = constants(&input)?;
    let mut parts = Parts::new();
    for (part, mut shared) in needs {
        shared.retain(|module| *module != own(&part));
        shared.sort();
        let (bytes, sections) = file(&folder, &part, &shared, &constants)?;
        fs::write(out.join(&part).with_extension("wasm"), bytes)?;
        parts.insert(part, sections);
    }
    fs::write(out.join(SCRIPT), script(&parts)?)?;
    Ok((rest(&main)?, parts))
}

/// The program in one piece again: each part is here at once. With names, a profiler can tell its functions.
pub fn join(wasm: &Path, names: bool) -> Result<Module> {
    let mut module = ModuleConfig::new()
        .generate_name_section(names)
        .parse_file(wasm)
        .with_context(|| format!("{} cannot be read", wasm.display()))?;
    // What only linkers and splitters read is no longer true.
    let stale = ["reloc.", "linking", "__wasm_split"];
    let customs = module.customs.iter();
    let customs = customs.filter(|(_, own)| stale.iter().any(|name| own.name().starts_with(name)));
    for id in customs.map(|(id, _)| id).collect::<Vec<_>>() {
        module.customs.delete(id);
    }
    let exported = module.exports.iter().filter_map(|export| match export.item {
        ExportItem::Function(function) => Some((export.name.clone(), (export.id(), function))),
        _ => None,
    });
    let exported: BTreeMap<_, _> = exported.collect();
    let imported = module.imports.iter().filter_map(|import| match import.kind {
        ImportKind::Function(function) => Some((import.name.clone(), function)),
        _ => None,
    });
    let told = module.types.add(&[ValType::I32, ValType::I32], &[]);
    let table = module.tables.main_function_table()?.context("the program has no table")?;
    for (name, import) in imported.collect::<Vec<_>>() {
        if name.starts_with(LOAD) {
            // It is given a function, and what to tell it: that the part has come.
            module.replace_imported_func(import, |(body, args)| {
                body.local_get(args[1]).i32_const(1).local_get(args[0]).call_indirect(told, table);
            })?;
        } else if let Some((export, function)) = exported.get(&name.replace(IMPORT, EXPORT)) {
            module.replace_imported_func(import, |(body, args)| {
                for argument in args {
                    body.local_get(*argument);
                }
                body.call(*function);
            })?;
            module.exports.delete(*export);
        }
    }
    Ok(module)
}

/// The program with which the page starts, without the exports that were only there for the cut.
fn rest(main: &Path) -> Result<Module> {
    let mut module = read(main)?;
    let kept = module.exports.iter().filter(|export| export.name.starts_with(KEPT));
    let kept: Vec<_> = kept.map(|export| export.id()).collect();
    for id in kept {
        module.exports.delete(id);
    }
    Ok(module)
}

/// The modules that several parts need.
fn shared(needs: &Parts) -> BTreeSet<&String> {
    needs
        .iter()
        .flat_map(|(part, modules)| modules.iter().filter(move |module| **module != own(part)))
        .collect()
}

/// Whether at least half of all labs need this module.
fn is_main(needs: &Parts, module: &String) -> bool {
    let labs: Vec<_> = needs.keys().filter(|part| labs::find(part).is_some()).collect();
    labs.iter().filter(|lab| needs[**lab].contains(module)).count() * 2 >= labs.len()
}

/// The splitter's name for what only this part reaches.
fn own(part: &str) -> String {
    format!("split_{part}")
}

/// A part's own module, and in it those that it shares, by name. Shared constants are just written down
/// in it: they may be written again by another part.
fn file(
    folder: &Path,
    name: &str,
    shared: &[String],
    constants: &Range<u32>,
) -> Result<(Vec<u8>, Vec<String>)> {
    let path = |module: &str| folder.join(module).with_extension("wasm");
    let own = path(&own(name));
    let mut module = if own.exists() { bare(&own)? } else { Module::default() };
    let memory = module.memories.iter().next().map(|memory| memory.id());
    let mut sections = Vec::new();
    for name in shared {
        let other = bare(&path(name))?;
        match memory.zip(only_constants(&other, constants)) {
            Some((memory, texts)) => {
                for (offset, bytes) in texts {
                    let offset = ConstExpr::Value(Value::I32(offset as i32));
                    module.data.add(DataKind::Active { memory, offset }, bytes);
                }
            }
            None => {
                let data = collected(other).emit_wasm();
                module.customs.add(RawCustomSection { name: "shared".into(), data });
                sections.push(name.clone());
            }
        }
    }
    Ok((collected(module).emit_wasm(), sections))
}

/// What a module writes into the memory, and where, if that is all it does, and nobody ever writes
/// there again.
fn only_constants(module: &Module, constants: &Range<u32>) -> Option<Vec<(u32, Vec<u8>)>> {
    let does_more =
        module.funcs.iter_local().next().is_some() || module.elements.iter().next().is_some();
    let filled = module.data.iter().filter(|data| !data.value.is_empty());
    let texts = filled.map(|data| match &data.kind {
        DataKind::Active { offset: ConstExpr::Value(Value::I32(offset)), .. } => {
            let (start, end) = (*offset as u32, *offset as u32 + data.value.len() as u32);
            (constants.start <= start && end <= constants.end).then(|| (start, data.value.clone()))
        }
        _ => None,
    });
    texts.collect::<Option<Vec<_>>>().filter(|_| !does_more)
}

/// Where the program's constants lie: the linker puts them before all that is written to.
fn constants(wasm: &[u8]) -> Result<Range<u32>> {
    let config = ModuleConfig::new();
    let module = config.parse(wasm)?;
    let first = module.data.iter().next().context("the program has no constants")?;
    ensure!(first.name.as_deref() == Some(".rodata"), "constants do not come first in memory");
    match &first.kind {
        DataKind::Active { offset: ConstExpr::Value(Value::I32(offset)), .. } => {
            Ok(*offset as u32..*offset as u32 + first.value.len() as u32)
        }
        _ => bail!("it is not said where constants lie in memory"),
    }
}

/// Without all that only tools read.
fn bare(path: &Path) -> Result<Module> {
    let mut module = read(path)?;
    let customs: Vec<_> = module.customs.iter().map(|(id, _)| id).collect();
    for id in customs {
        module.customs.delete(id);
    }
    Ok(module)
}

/// Without what nothing in it reaches. Written anew, it is also smaller: the linker left room in every
/// number that might have to be changed.
fn collected(mut module: Module) -> Module {
    walrus::passes::gc::run(&mut module);
    module
}

/// Without names when it is written again.
fn read(path: &Path) -> Result<Module> {
    let mut config = ModuleConfig::new();
    config.generate_name_section(false).generate_producers_section(false);
    config.parse_file(path).with_context(|| format!("{} cannot be read", path.display()))
}

/// The program with these functions among its exports, which the splitter leaves in the main file.
fn export(wasm: &[u8], names: &BTreeSet<String>) -> Result<Vec<u8>> {
    let mut functions = Vec::new();
    for payload in Parser::new(0).parse_all(wasm) {
        if let Payload::CustomSection(section) = payload?
            && let KnownCustom::Name(subsections) = section.as_known()
        {
            for subsection in subsections {
                if let Name::Function(all) = subsection? {
                    for naming in all {
                        let naming = naming?;
                        if names.contains(naming.name) {
                            functions.push(naming.index);
                        }
                    }
                }
            }
        }
    }
    let mut module = wasm_encoder::Module::new();
    for payload in Parser::new(0).parse_all(wasm) {
        let payload = payload?;
        if let Payload::ExportSection(reader) = payload {
            let mut exports = ExportSection::new();
            RoundtripReencoder.parse_export_section(&mut exports, reader)?;
            for index in &functions {
                exports.export(&format!("{KEPT}{index}"), ExportKind::Func, *index);
            }
            module.section(&exports);
        } else if let Some((id, range)) = payload.as_section() {
            let data = &wasm[range.start as usize..range.end as usize];
            module.section(&RawSection { id, data });
        }
    }
    Ok(module.finish())
}

/// `assets/chunks.js` with this build's parts, and a function for each.
fn script(parts: &Parts) -> Result<String> {
    let script = lean::script(&fs::read_to_string("assets/chunks.js")?);
    let pictured: Vec<_> =
        labs::LISTING.iter().filter(|lab| !lab.ring_only).map(|lab| lab.id).collect();
    let constants =
        [("const parts = {};", json!(parts)), ("const pictured = [];", json!(pictured))];
    let mut script = page::fill_in(SCRIPT, &script, &constants)?;
    for part in parts.keys() {
        script += &format!("export const __wasm_split_load_{part} = loader(\"{part}\");\n");
    }
    Ok(script)
}
