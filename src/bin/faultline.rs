//! Entry point of the `faultline` command. The implementation is in `faultline-cli`.

// Links the catalogue of the labs.
use faultline as _;

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    // The list is empty if this program was built without the page: see `build.rs`.
    static PAGE: faultline_cli::server::Files = include!(concat!(env!("OUT_DIR"), "/page.rs"));

    faultline_cli::run(PAGE)
}

/// Does nothing: the WebAssembly build has no command line.
#[cfg(target_arch = "wasm32")]
fn main() {}
