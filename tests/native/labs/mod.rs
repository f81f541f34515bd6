//! Tests that cover several labs.

mod cases;
mod catalogue;
mod deadlines;
mod detectors;
mod evidence;
mod request_path_flaws;
mod requests;
mod scenario_timing;
mod services;
