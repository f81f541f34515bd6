//! `bindings WASM FOLDER` writes the bindings of the page that `cargo xtask serve` has compiled.

fn main() -> anyhow::Result<()> {
    let [_, wasm, out] = &std::env::args_os().collect::<Vec<_>>()[..] else {
        anyhow::bail!("usage: bindings WASM FOLDER");
    };
    bindings::generate(&mut bindings::Bindgen::new(), wasm.as_ref(), out.as_ref())
}
