//! Rasterizes SVG drawings to PNG.
//!
//! The Content Security Policy forbids loading generated images, because `blob:` and `data:` URLs do not match
//! `'self'`. The SVG is therefore drawn on a canvas shape by shape. Only the subset that `draw::svg` and `draw::slides`
//! produce is supported. The tests in `tests/native/diagrams/slides.rs` list its elements and attributes.

use js_sys::{Array, Number, Promise, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, CanvasRenderingContext2d, CanvasWindingRule, DomParser, Element, HtmlCanvasElement,
    Path2d, SupportedType,
};

use crate::browser;
use crate::files::create_blob;

/// Renders an SVG as a PNG with `scale` pixels per unit. Returns `None` if the browser has no canvas.
pub async fn rasterize(svg: &str, scale: f64) -> Option<Blob> {
    create_blob("image/png", &Uint8Array::from(png_bytes(svg, scale).await?.as_slice()))
}

/// Like [`rasterize`], but returns the file's bytes.
pub async fn png_bytes(svg: &str, scale: f64) -> Option<Vec<u8>> {
    // The page stays responsive during a series.
    let pause = Promise::new(&mut |done, _| _ = browser::window().set_timeout_with_callback(&done));
    JsFuture::from(pause).await.ok()?;

    // `toBlob` waits for an idle page, for up to a second for each picture.
    let url = render_to_canvas(svg, scale).ok()?.to_data_url().ok()?;
    let bytes = browser::window().atob(url.strip_prefix("data:image/png;base64,")?).ok()?;
    Some(bytes.chars().map(|it| it as u8).collect())
}

fn render_to_canvas(svg: &str, scale: f64) -> Result<HtmlCanvasElement, JsValue> {
    let document = DomParser::new()?.parse_from_string(svg, SupportedType::ImageSvgXml)?;
    let root = document.document_element().ok_or(JsValue::NULL)?;
    let canvas: HtmlCanvasElement = browser::document().create_element("canvas")?.unchecked_into();
    canvas.set_width((number_attribute(&root, "width", 0.0) * scale).round() as u32);
    canvas.set_height((number_attribute(&root, "height", 0.0) * scale).round() as u32);

    let context = canvas.get_context("2d")?.ok_or(JsValue::NULL)?;
    let context: CanvasRenderingContext2d = context.unchecked_into();
    context.scale(scale, scale)?;

    let shapes = document.query_selector_all("rect, path, circle, text")?;
    for index in 0..shapes.length() {
        if let Some(shape) = shapes.item(index) {
            context.save();
            let drawn = draw_shape(&context, &shape.unchecked_into());
            context.restore();
            drawn?;
        }
    }
    Ok(canvas)
}

/// Draws one shape.
fn draw_shape(context: &CanvasRenderingContext2d, shape: &Element) -> Result<(), JsValue> {
    apply_transforms(context, shape)?;
    let fill = inherited_attribute(shape, "fill").unwrap_or_default();
    context.set_fill_style_str(&fill);

    let stroke = inherited_attribute(shape, "stroke").filter(|it| it != "none");
    context.set_stroke_style_str(stroke.as_deref().unwrap_or_default());
    context.set_line_width(inherited_number(shape, "stroke-width"));
    context.set_line_dash(&dash_pattern(shape))?;
    context.set_line_cap(&inherited_attribute(shape, "stroke-linecap").unwrap_or_default());
    context.set_line_join(&inherited_attribute(shape, "stroke-linejoin").unwrap_or_default());

    let at = |name: &str| number_attribute(shape, name, 0.0);
    let path = match shape.tag_name().as_str() {
        "rect" => {
            let path = Path2d::new()?;
            path.rect(at("x"), at("y"), at("width"), at("height"));
            path
        }
        "circle" => {
            let path = Path2d::new()?;
            path.arc(at("cx"), at("cy"), at("r"), 0.0, std::f64::consts::TAU)?;
            path
        }
        "text" => return draw_text(context, shape, stroke.is_some()),
        _ => Path2d::new_with_path_string(&shape.get_attribute("d").unwrap_or_default())?,
    };

    let opacity = inherited_number(shape, "opacity");
    if fill != "none" {
        let is_even_odd = inherited_attribute(shape, "fill-rule").is_some_and(|it| it == "evenodd");
        let rule =
            if is_even_odd { CanvasWindingRule::Evenodd } else { CanvasWindingRule::Nonzero };
        context.set_global_alpha(opacity * inherited_number(shape, "fill-opacity"));
        context.fill_with_path_2d_and_winding(&path, rule);
    }

    if stroke.is_some() {
        context.set_global_alpha(opacity * inherited_number(shape, "stroke-opacity"));
        context.stroke_with_path(&path);
    }
    Ok(())
}

/// Applies the transforms of a shape's ancestors, and its own.
fn apply_transforms(context: &CanvasRenderingContext2d, shape: &Element) -> Result<(), JsValue> {
    let around = std::iter::successors(Some(shape.clone()), |group| group.parent_element());
    let transforms: Vec<String> =
        around.filter_map(|group| group.get_attribute("transform")).collect();
    for part in transforms.iter().rev().flat_map(|transform| transform.split(')')) {
        let (what, numbers) = part.split_once('(').unwrap_or_default();
        let numbers: Vec<f64> = numbers.split(' ').map(Number::parse_float).collect();
        match (what.trim(), &numbers[..]) {
            ("translate", [x, y]) => context.translate(*x, *y)?,
            ("scale", [by]) => context.scale(*by, *by)?,
            ("rotate", [degrees]) => context.rotate(degrees.to_radians())?,
            _ => {}
        }
    }
    Ok(())
}

/// Draws text. The outline comes first, to separate the text from the lines behind it.
fn draw_text(
    context: &CanvasRenderingContext2d,
    shape: &Element,
    outlined: bool,
) -> Result<(), JsValue> {
    let given = |name: &str, usual: &str| {
        inherited_attribute(shape, name).unwrap_or_else(|| usual.to_string())
    };
    let weight = given("font-weight", "400");
    let size = given("font-size", "16");
    context.set_font(&format!("{weight} {size}px {}", given("font-family", "sans-serif")));

    context.set_text_align(match shape.get_attribute("text-anchor").as_deref() {
        Some("middle") => "center",
        Some("end") => "right",
        Some(_) | None => "left",
    });

    let words = shape.text_content().unwrap_or_default();
    let x = number_attribute(shape, "x", 0.0);
    let y = number_attribute(shape, "y", 0.0);
    if outlined {
        context.stroke_text(&words, x, y)?;
    }
    context.fill_text(&words, x, y)
}

/// Returns an attribute of a shape, or of the nearest ancestor that has it.
fn inherited_attribute(shape: &Element, name: &str) -> Option<String> {
    shape.closest(&format!("[{name}]")).ok()??.get_attribute(name)
}

/// Returns an inherited number whose default is 1.
fn inherited_number(shape: &Element, name: &str) -> f64 {
    inherited_attribute(shape, name).map_or(1.0, |text| Number::parse_float(&text))
}

fn number_attribute(element: &Element, name: &str, default: f64) -> f64 {
    let number = element.get_attribute(name).map(|text| Number::parse_float(&text));
    number.filter(|number| number.is_finite()).unwrap_or(default)
}

fn dash_pattern(shape: &Element) -> Array {
    let dashes = shape.get_attribute("stroke-dasharray").unwrap_or_default();
    dashes.split(' ').filter(|dash| !dash.is_empty()).map(JsValue::from_str).collect()
}
