//! Keeps a lab's other runs in the browser's history entry, so that they outlast a reload but stay out of links.

use js_sys::Array;
use wasm_bindgen::JsValue;

use faultline_controller::SavedRun;
use faultline_kit::Lab;
use faultline_play::share::link::{Link, pairs};
use faultline_play::{Origin, RunId};
use faultline_sim::Time;

use crate::browser;

/// Stores the list of runs, as an array of strings for each.
pub fn store(runs: &[SavedRun]) {
    let row = |SavedRun { id, origin, link }: &SavedRun| {
        let mut fields = vec![id.0.to_string(), link.as_ref().map(Link::hash).unwrap_or_default()];
        if let Some(Origin { from, step, time, what }) = origin {
            fields.extend([from.0.to_string(), step.to_string(), time.0.to_string(), what.clone()]);
        }
        fields.into_iter().map(JsValue::from).collect::<Array>()
    };
    browser::set_history_state(&runs.iter().map(row).collect::<Array>());
}

/// Returns the stored runs of this lab.
pub fn load(lab: &'static Lab) -> Vec<SavedRun> {
    let Some(rows) = browser::history_state().filter(Array::is_array) else { return Vec::new() };
    let read = |row: JsValue| {
        let fields: Vec<String> =
            Array::from(&row).iter().filter_map(|it| it.as_string()).collect();
        read_run(lab, &fields)
    };
    Array::from(&rows).iter().filter(Array::is_array).filter_map(read).collect()
}

fn read_run(lab: &'static Lab, fields: &[String]) -> Option<SavedRun> {
    let [id, route, origin @ ..] = fields else { return None };
    let origin = match origin {
        [from, step, time, what] => Some(Origin {
            from: RunId(from.parse().ok()?),
            step: step.parse().ok()?,
            time: Time(time.parse().ok()?),
            what: what.clone(),
        }),
        _ => None,
    };

    let link = route.split_once('?').map(|(_, query)| Link::read(lab, &pairs(query)).link);
    Some(SavedRun { id: RunId(id.parse().ok()?), origin, link })
}
