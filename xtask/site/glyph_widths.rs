//! Checks the table with which pictures measure text against the font. `FAULTLINE_UPDATE=1` rewrites the table.

use std::{env, fs};

use faultline_build::font::read_package_file;
use skrifa::instance::Size;
use skrifa::{FontRef, MetadataProvider};

/// The table ends after the mathematical operators.
const CODE_POINTS: usize = 0x2300;

#[test]
fn the_table_has_the_widths_of_the_font() {
    let mut table = vec![[1_000_u16; 2]; CODE_POINTS];
    for subset in
        ["cyrillic-ext", "cyrillic", "greek-ext", "greek", "vietnamese", "latin-ext", "latin"]
    {
        let packed = read_package_file(&format!("files/inter-{subset}-opsz-normal.woff2")).unwrap();
        let bytes = wuff::decompress_woff2(&packed).unwrap();
        let font = FontRef::new(&bytes).unwrap();
        for (index, weight) in [400.0, 700.0].into_iter().enumerate() {
            let location = font.axes().location([("wght", weight), ("opsz", 14.0)]);
            let metrics = font.glyph_metrics(Size::new(1_000.0), &location);
            for (code, glyph) in
                font.charmap().mappings().filter(|it| (it.0 as usize) < CODE_POINTS)
            {
                table[code as usize][index] = metrics.advance_width(glyph).unwrap().ceil() as u16;
            }
        }
    }

    let bytes: Vec<_> = table.as_flattened().iter().flat_map(|it| it.to_le_bytes()).collect();
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../src/picture/glyph_widths.bin");
    if env::var_os("FAULTLINE_UPDATE").is_some() {
        fs::write(file, &bytes).unwrap();
    }
    assert!(fs::read(file).unwrap() == bytes, "run this test with FAULTLINE_UPDATE=1");
}
