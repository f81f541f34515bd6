//! Entry point of the `faultline` command. The implementation is in [`faultline::cli`].

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    faultline::cli::main()
}

/// Does nothing: the WebAssembly build has no command line.
#[cfg(target_arch = "wasm32")]
fn main() {}
