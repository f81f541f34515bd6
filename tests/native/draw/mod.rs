//! Tests of `faultline-draw` that need real labs.

mod chain;
mod consistency;
mod cursor;
mod density;
mod flow_labels;
mod lab_page;
mod legend;
mod link_labels;
mod preview;
mod reader;
mod review;
mod stage;
mod streams;
mod worksheet;
