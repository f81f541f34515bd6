//! `npm-install LOCK_FILE FOLDER GROUP` installs the locked `dependencies` or `devDependencies` into
//! `FOLDER/node_modules`.
//!
//! It runs no install scripts. The lock file names no registry, so the mirror is the one that npm would use.

use std::path::Path;
use std::process::ExitCode;
use std::{env, fs};

use npm_utils::package_json::lock::{LockedPackage, Lockfile};
use npm_utils::registry::Registry;
use npm_utils::{Result, download, extract, integrity, path_safety};

fn main() -> ExitCode {
    let result = match &env::args().collect::<Vec<_>>()[..] {
        [_, lock, folder, group] => {
            install(Path::new(lock), Path::new(folder), group == "devDependencies")
        }
        _ => Err("usage: npm-install LOCK_FILE FOLDER GROUP".into()),
    };

    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}

fn install(lock: &Path, folder: &Path, dev: bool) -> Result<()> {
    let npmrc_folders =
        [lock.parent().map(Path::to_path_buf), env::home_dir()].into_iter().flatten();
    let npmrc_files =
        npmrc_folders.filter_map(|folder| fs::read_to_string(folder.join(".npmrc")).ok());
    let variables = env::vars_os()
        .map(|(name, value)| (name.to_string_lossy().into(), value.to_string_lossy().into()));
    let registry = configured_registry(variables, npmrc_files)
        .map_or_else(Registry::npm, |url| Registry::with_base_url(url.trim_end_matches('/')));
    let lock = Lockfile::parse(&fs::read_to_string(lock)?)?;

    let packages = lock.installable(env::consts::OS, env::consts::ARCH);
    for package in packages.into_iter().filter(|package| package.dev == dev) {
        let LockedPackage { name, version, .. } = package;
        eprintln!("  Downloading {name} v{version}");
        let archive = fetch(&registry.tarball_url(name, version)).map_err(|error| {
            format!("{name}: {error}\nCheck the network, or set NPM_CONFIG_REGISTRY to a mirror.")
        })?;
        unpack(package, &archive, folder)?;
    }
    Ok(())
}

/// Returns the registry from the environment, where npm ignores the name's case, or else from the first `.npmrc` that
/// names one.
fn configured_registry(
    mut variables: impl Iterator<Item = (String, String)>,
    mut npmrc_files: impl Iterator<Item = String>,
) -> Option<String> {
    let in_line = |line: &str| {
        let (key, value) = line.split_once('=')?;
        (key.trim() == "registry").then(|| value.trim().trim_matches(['"', '\'']).to_string())
    };
    let variable = variables
        .find(|(name, url)| name.eq_ignore_ascii_case("npm_config_registry") && !url.is_empty());
    variable
        .map(|(_, url)| url)
        .or_else(|| npmrc_files.find_map(|text| text.lines().rev().find_map(in_line)))
}

/// Downloads an archive. A mirror without TLS is safe to use, because the lock file pins every archive's hash.
fn fetch(url: &str) -> Result<Vec<u8>> {
    const ARCHIVE_BYTES_MAX: u64 = 100 << 20;
    if !url.starts_with("http://") {
        return download::fetch(url);
    }
    Ok(ureq::get(url).call()?.body_mut().with_config().limit(ARCHIVE_BYTES_MAX).read_to_vec()?)
}

/// Unpacks an archive if it has the hash that the lock file pins.
fn unpack(package: &LockedPackage, archive: &[u8], folder: &Path) -> Result<()> {
    integrity::verify(&package.name, archive, package.integrity.as_deref().unwrap_or_default())?;
    let destination = path_safety::safe_join(folder, &package.key)?;
    if destination.exists() {
        fs::remove_dir_all(&destination)?;
    }
    extract::tar_gz(archive, &destination, Some("package/"), extract::Select::All)?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_mirror_is_chosen_as_npm_chooses_it() {
        let chosen = |variables: &[(&str, &str)], files: &[&str]| {
            let variables =
                variables.iter().map(|(name, value)| (name.to_string(), value.to_string()));
            configured_registry(variables, files.iter().map(|text| text.to_string()))
        };
        let files = ["; registry=comment\n@scope:registry=scoped", "registry = \"user\"\r\n"];
        assert_eq!(chosen(&[("npm_config_registry", "variable")], &files).unwrap(), "variable");
        assert_eq!(chosen(&[("PATH", "other")], &files).unwrap(), "user");
        assert_eq!(chosen(&[], &files[..1]), None);
    }

    #[test]
    fn an_archive_that_differs_from_the_pinned_hash_is_rejected() {
        let lock = Lockfile::parse(include_str!("../../package-lock.json")).unwrap();
        let packages = lock.installable(env::consts::OS, env::consts::ARCH);
        assert!(!packages.is_empty());
        for package in packages {
            let error = unpack(package, b"something else", Path::new("unused")).unwrap_err();
            assert!(error.to_string().contains("integrity mismatch"), "{error}");
        }
    }
}
