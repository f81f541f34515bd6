//! Builds the site for a deployment. `cargo xtask` runs this for `build`, `package` and `install`.
//!
//! It is a separate program because it draws pictures of the labs, and so must wait for the library to compile.

mod archive;
mod function_order;
#[cfg(test)]
mod glyph_widths;
mod landing_pages;
mod offline;
mod pictures;
mod single_file;
mod sizes;
mod split;
mod stills;
mod translations;
mod unsplit;

use anyhow::{Context, Result};
use bindings::Bindgen;
use clap::Parser;
use faultline_build::page::{self, BOOT_SCRIPT, BuildProfile};
use faultline_build::site_url::SiteUrl;
use faultline_build::{chapters, esbuild, languages, output, shell, sources};
use faultline_translation::{PSEUDO_TAG, pack};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Instant;

/// See `cargo xtask --help`.
#[derive(Parser)]
enum Task {
    Build {
        #[arg(long)]
        dev: bool,
        #[arg(long)]
        whole: bool,
        #[arg(long)]
        for_tests: bool,
        #[arg(long)]
        site: Option<SiteUrl>,
        #[arg(long)]
        out: Option<PathBuf>,
    },
    Pictures {
        #[arg(long)]
        accept: bool,
    },
    Single,
    Archive,
    CompleteTrunk,
    /// Maintain the PO files in `translations/`.
    #[command(subcommand)]
    Translations(translations::Task),
}

fn main() -> ExitCode {
    faultline_play::jobs::with_large_stack(run_task)
}

fn run_task() -> ExitCode {
    shell::exit_code(match Task::parse() {
        Task::Build { dev, whole, for_tests, site, out } => {
            let profile = if dev { BuildProfile::Quick } else { BuildProfile::Split };
            build(profile, whole, for_tests, site.as_ref(), &out.unwrap_or_else(page::dist_dir))
        }
        Task::Translations(task) => translations::run(&task),
        Task::Pictures { accept } => pictures::write_page(accept),
        Task::Single => build_single_file(),
        Task::Archive => archive::write_archive(),
        Task::CompleteTrunk => complete_trunk_build(),
    })
}

/// Returns an empty folder in which a build is assembled.
fn staging_dir() -> Result<PathBuf> {
    let folder = shell::target_dir().join("site-staging");
    page::remove_folder(&folder)?;
    Ok(folder)
}

fn build_single_file() -> Result<()> {
    let new = staging_dir()?;
    let wasm = unsplit::write_unsplit_program(&page::compile(BuildProfile::Split)?)?;
    single_file::write_single_file(&wasm, &new)?;
    output::add_files(&new, &page::dist_dir())
}

/// Builds the site into `dist`, with the program in one file if `whole` is true. A build that fails leaves the previous
/// site as it was.
fn build(
    profile: BuildProfile,
    whole: bool,
    for_tests: bool,
    site: Option<&SiteUrl>,
    dist: &Path,
) -> Result<()> {
    let started = Instant::now();
    output::ensure_replaceable(dist)?;

    let wasm = page::compile(profile)?;
    let unsplit = match profile {
        BuildProfile::Split => unsplit::write_unsplit_program(&wasm)?,
        BuildProfile::Quick => wasm.clone(),
    };
    let new = staging_dir()?;
    let manifest =
        format!("<link rel=\"manifest\" href=\"{}\" data-keeps-copy>", offline::MANIFEST_FILE_NAME);
    let mut parts = Vec::new();
    let program = page::assemble(&new, &sources::lab_ids()?, &manifest, |out| {
        match profile {
            BuildProfile::Split if !whole => parts = split::write_split_program(&wasm, out)?,
            _ => bindings::generate(&mut Bindgen::new(), &unsplit, out)?,
        }

        let modules = page::JS_MODULE_FILES.map(|file| out.join(file));
        modules.iter().filter(|file| file.exists()).try_for_each(|file| esbuild::minify(file))?;
        fs::write(
            out.join(languages::file_name(PSEUDO_TAG)),
            pack(&translations::pseudo_catalogue()?),
        )?;
        stills::write_prerendered_pages(out)
    })?;
    let index = new.join("index.html");
    let html = stills::with_front_page(&fs::read_to_string(&index)?)?;
    fs::write(&index, landing_pages::with_canonical_url(&html, "", site)?)?;
    landing_pages::write_landing_pages(&new, site)?;
    chapters::write_chapters(&new, &program)?;
    offline::write_offline_support(&new)?;
    if profile != BuildProfile::Quick {
        single_file::write_single_file(&unsplit, &new)?;
        eprintln!("compressing");
        sizes::compress(&new, for_tests)?;
        if !for_tests {
            sizes::print_size_report(&new, &program, &parts)?;
        }
    }
    offline::write_file_list(&new, &program)?;
    offline::write_service_worker(&new)?;
    output::replace_site(&new, dist)?;
    eprintln!("built {} in {:.1} s", dist.display(), started.elapsed().as_secs_f64());
    Ok(())
}

/// Adds the files that `index.html` does not list, and that Trunk therefore omits, to Trunk's output.
fn complete_trunk_build() -> Result<()> {
    let folder = std::env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from);
    let folder = folder.context("TRUNK_STAGING_DIR is not set: only Trunk runs this command")?;
    fs::write(folder.join(BOOT_SCRIPT), page::bundle_boot_script()?)?;
    fs::write(folder.join(page::JOB_WORKER_SCRIPT), page::read_asset(page::JOB_WORKER_SCRIPT)?)?;
    faultline_build::font::write_font(&folder)?;
    faultline_build::editor::write_script(&folder)?;
    languages::write_catalogues(&folder)?;
    offline::write_offline_support(&folder)?;
    landing_pages::write_landing_pages(&folder, None)?;
    chapters::write_chapters(&folder, ".")?;
    sources::write_source_files(&sources::lab_ids()?, &folder)
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_kit::VariantKind;
    use faultline_rulebook::listing::{self, SourceFile};
    use std::collections::BTreeSet;

    #[test]
    fn source_code_is_extracted_for_every_lab_rule() {
        for lab in faultline::labs::ALL {
            let files = listed_files(lab.id);
            let lines = files.iter().flat_map(|file| &file.lines);
            let rules: BTreeSet<_> = lab.rulebook().rules.into_iter().map(|it| it.name).collect();
            let found: BTreeSet<_> = lines.filter_map(|line| line.rule.clone()).collect();
            assert_eq!(found, rules, "{}", lab.id);
        }
    }

    const CORE_LABS: [&str; 6] = ["bully", "raft", "breaker", "retry", "shed", "detectors"];

    fn listed_files(lab: &str) -> Vec<SourceFile> {
        listing::parse(&sources::extract_rule_sources(lab).unwrap())
    }

    #[test]
    fn each_flawed_variant_of_a_core_lab_has_a_seeded_statement() {
        for lab in faultline::labs::ALL.iter().filter(|lab| CORE_LABS.contains(&lab.id)) {
            let files = listed_files(lab.id);
            let lines = files.iter().flat_map(|file| &file.lines);
            let seeded: BTreeSet<&str> = lines.filter_map(|line| line.bug.as_deref()).collect();

            for variant in lab.variants.iter().filter(|it| it.kind == VariantKind::Mutation) {
                assert!(seeded.contains(variant.name), "{}: {}", lab.id, variant.name);
            }
        }
    }

    #[test]
    fn the_folded_handlers_of_a_core_lab_test_for_no_flaw() {
        for lab in CORE_LABS {
            for file in listed_files(lab).iter().filter(|it| !it.path.ends_with("mutations.rs")) {
                for (number, line) in file.fold(|_| false) {
                    let is_flawed = line.html.contains("<var>Flaw</var>::")
                        || line.html.contains("mutations::") && !line.html.contains("<b>use</b>");
                    assert!(!is_flawed, "{}:{number}", file.path);
                }
            }
        }
    }
}
