//! Entry point of the web page that contains all labs.
//!
//! Clippy checks this code for the native target, which avoids checking every dependency again for wasm.

/// Replaces the default allocator, which is slow for the roughly ten small allocations that each recorded step makes.
#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: wasmalloc::WasmAlloc = wasmalloc::WasmAlloc::new();

#[cfg(any(target_arch = "wasm32", clippy))]
macro_rules! page {
    ($($lab:ident)*) => {
        faultline_ui::page!(
            concat!(include_str!("../docs/lessons.md"), "\n#", include_str!("../docs/lesson_files.md"));
            $($lab: faultline::labs::$lab::LAB),
            *
        );
    };
}

#[cfg(any(target_arch = "wasm32", clippy))]
faultline::every_lab!(page);

#[cfg(not(any(target_arch = "wasm32", clippy)))]
fn main() {
    eprintln!("This program is a web page. Build and open it with: cargo xtask serve");
    std::process::exit(2);
}
