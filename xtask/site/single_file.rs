//! Builds all of Faultline as one HTML file, which opens from a disk or an email without a server.
//!
//! Browsers load no modules and fetch nothing from `file://`, so everything is inlined. The style sheets are inlined as
//! text, and the program's script as a classic script. The wasm and the files that the page would fetch are compressed
//! with XZ and encoded in base 85. XZ's output is a quarter smaller than that of the formats that browsers can
//! decompress natively, so the file also includes an XZ decompressor. Base 85 is 6 % shorter than base64.

use anyhow::{Context, Result};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use bindings::Bindgen;
use faultline_build::index::{self, TrunkLink};
use faultline_build::page::{self, BINARY_NAME};
use faultline_build::{editor, esbuild, font, languages, notices, npm, shell, sources};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use crate::function_order::sort_functions;

/// The file's name in `dist/`.
pub const HTML_FILE_NAME: &str = "faultline.html";

/// The character of the digit 0 in base 85. The digits follow in ASCII order, without `<`, which could end the element.
const FIRST_DIGIT: u8 = b'#';

/// The script that starts the inlined program. It also answers the program's fetches with the inlined files, or with
/// the page's original HTML.
const STARTUP_JS: &str = r#"
const unpacked = (id) => {
  const text = document.getElementById(id).textContent;
  const packed = new DataView(new ArrayBuffer((text.length / 5) * 4));
  for (let group = 0; group < text.length / 5; group++) {
    let value = 0;
    for (let at = group * 5; at < group * 5 + 5; at++) {
      const code = text.charCodeAt(at);
      value = value * 85 + code - (code > 60 ? 36 : 35);
    }
    packed.setUint32(group * 4, value);
  }
  return new Response(new window["xz-decompress"].XzReadableStream(new Blob([packed]).stream()));
};
const page = document.documentElement.cloneNode(true);
const beside = window.fetch;
window.fetch = async (file) => {
  if (file === "faultline.html") return new Response(`<!doctype html>\n${page.outerHTML}\n`);
  const files = await unpacked("files").json();
  return Object.hasOwn(files, file) ? new Response(files[file]) : beside(file);
};
unpacked("program")
  .arrayBuffer()
  .then((wasm) => wasm_bindgen({ module_or_path: wasm }))
  .catch((error) => {
    console.error(error);
    const loading = document.getElementById("loading");
    if (loading) loading.textContent = "Faultline could not start. It needs a current browser, in a mode that does not block WebAssembly. " + error;
  });
"#;

/// Builds the single HTML file from the unsplit program `wasm`, and writes it into `folder`.
pub fn write_single_file(wasm: &Path, folder: &Path) -> Result<()> {
    let root = shell::repo_root();
    let html = fs::read_to_string(root.join("index.html")).context("index.html cannot be read")?;
    let mut failed = None;
    let single = index::rewrite_links(&html, |link| {
        inline_link(link, root, wasm).unwrap_or_else(|error| {
            failed = Some(error);
            String::new()
        })
    })?;

    if let Some(error) = failed {
        return Err(error);
    }

    fs::create_dir_all(folder)?;
    Ok(fs::write(folder.join(HTML_FILE_NAME), single)?)
}

/// Returns the inline HTML that replaces a link.
fn inline_link(link: &TrunkLink, root: &Path, wasm: &Path) -> Result<String> {
    let read = |file: &Path| {
        fs::read_to_string(root.join(file))
            .with_context(|| format!("{} cannot be read", file.display()))
    };
    Ok(match link {
        TrunkLink::Css(file, _) => {
            let font = format!("data:font/woff2;base64,{}", STANDARD.encode(font::font_bytes()?));
            let css = esbuild::style_sheet(&root.join(file))?;
            format!("<style>{}</style>", css.replace(font::FONT_FILE_NAME, &font))
        }
        TrunkLink::Icon(file, mime) => {
            let icon = STANDARD.encode(read(file)?);
            format!("<link rel=\"icon\" href=\"data:{mime};base64,{icon}\">")
        }
        // Only the site's other pages use the copied files, so the single file omits them.
        TrunkLink::CopyFile(_) | TrunkLink::CopyDir(_) => String::new(),
        TrunkLink::Rust(_) => inline_program(wasm)?,
    })
}

/// Returns the HTML elements that hold the program's script and wasm. The startup script waits for the document to
/// load, because the script reads the document's elements.
fn inline_program(wasm: &Path) -> Result<String> {
    let out = shell::target_dir().join("single");
    page::remove_folder(&out)?;
    Bindgen::new()
        .input_path(wasm)
        .remove_name_section(true)
        .no_modules(true)?
        .typescript(false)
        .remove_producers_section(true)
        .generate(&out)
        .with_context(|| format!("wasm-bindgen could not read {}", wasm.display()))?;

    let script = esbuild::classic_script(&out.join(BINARY_NAME).with_extension("js"))?;
    let unpacker = fs::read_to_string(
        npm::dependency_dir("xz-decompress")?.join("dist/package/xz-decompress.min.js"),
    )?;
    let wasm = fs::read(out.join(format!("{BINARY_NAME}_bg.wasm")))?;
    let wasm = compressed_element("program", &sort_functions(&wasm)?)?;
    let files = compressed_element("files", &serde_json::to_vec(&embedded_files()?)?)?;
    let check = esbuild::bundle("assets/single_file.js")?;

    let start = "addEventListener('DOMContentLoaded', () => {";
    Ok(format!(
        "{wasm}\n{files}\n<script>{}</script>\n<script>{}\n{start}{STARTUP_JS}{check}}});</script>",
        escape_script(&unpacker),
        escape_script(&script)
    ))
}

/// Returns the files that the page may fetch, by URL.
fn embedded_files() -> Result<BTreeMap<String, String>> {
    let labs = sources::lab_ids()?;
    let sources =
        labs.iter().map(|lab| Ok((sources::file_name(lab), sources::extract_rule_sources(lab)?)));
    sources
        .chain([editor::bundle_script().map(|script| (editor::SCRIPT_FILE_NAME.into(), script))])
        .chain(languages::packed_files())
        .chain([notices::read().map(|text| (notices::FILE_NAME.into(), text))])
        .collect()
}

/// Returns an element that holds these bytes, compressed and in base 85.
fn compressed_element(id: &str, bytes: &[u8]) -> Result<String> {
    let packed = encode_base85(&compress::xz(bytes)?);
    Ok(format!("<script type=\"application/x-xz\" id=\"{id}\">{packed}</script>"))
}

/// Encodes every four bytes as five digits, the most significant first. An XZ stream needs no padding, because its
/// length is a multiple of four.
fn encode_base85(bytes: &[u8]) -> String {
    let (groups, rest) = bytes.as_chunks::<4>();
    assert!(rest.is_empty(), "the length is a multiple of four");
    let digits = groups.iter().flat_map(|group| {
        let value = u32::from_be_bytes(*group);
        [4, 3, 2, 1, 0].map(|place| FIRST_DIGIT + (value / 85_u32.pow(place) % 85) as u8)
    });
    digits.map(|code| char::from(code + u8::from(code >= b'<'))).collect()
}

/// Escapes a script so that it cannot close its `<script>` element early.
fn escape_script(script: &str) -> String {
    script.replace("</script", "<\\/script")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn base85_has_five_digits_for_four_bytes_and_cannot_start_a_tag() {
        assert_eq!(encode_base85(&[0, 0, 0, 24, 0, 0, 0, 25, 0, 0, 0, 85]), "####;####=###$#");
        assert_eq!(encode_base85(&[255; 4]), "v:Z/#");
    }

    #[test]
    fn closing_script_tags_are_escaped_in_inline_scripts() {
        assert_eq!(escape_script("a('</script>')"), "a('<\\/script>')");
    }
}
