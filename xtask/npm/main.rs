//! `npm-install LOCK_FILE FOLDER GROUP` installs the locked `dependencies` or `devDependencies` into
//! `FOLDER/node_modules`.
//!
//! It runs no install scripts. The lock file names no registry, so a mirror can be chosen with `NPM_CONFIG_REGISTRY`.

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
    let lock = Lockfile::parse(&fs::read_to_string(lock)?)?;
    let registry = env::var("NPM_CONFIG_REGISTRY")
        .map_or_else(|_| Registry::npm(), |url| Registry::with_base_url(url.trim_end_matches('/')));
    let packages = lock.installable(env::consts::OS, env::consts::ARCH);
    for package in packages.into_iter().filter(|package| package.dev == dev) {
        let LockedPackage { name, version, .. } = package;
        eprintln!("  Downloading {name} v{version}");
        let archive = download::fetch(&registry.tarball_url(name, version)).map_err(|error| {
            format!("{name}: {error}\nCheck the network, or set NPM_CONFIG_REGISTRY to a mirror.")
        })?;
        unpack(package, &archive, folder)?;
    }
    Ok(())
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
