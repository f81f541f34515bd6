//! Tests that cover several labs.

mod cases;
mod catalogue;
mod deadlines;
mod detectors;
mod evidence;
mod live_settings;
mod request_path_flaws;
mod requests;
mod restarts;
mod scenario_timing;
mod services;
