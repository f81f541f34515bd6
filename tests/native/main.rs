//! Tests that need several labs or the whole program. They share one binary, so that it is linked only once.

mod batch;
mod breaking;
mod catalogue;
mod cli;
mod compare;
mod detectors;
mod determinism;
mod draw;
mod export;
mod golden;
mod grade;
mod jobs;
mod layers;
mod ledger;
mod links;
mod play;
mod printed_path;
mod regressions;
mod released;
mod requests;
mod scripts;
mod services;
mod slides;
mod stories;
mod tidy;
mod typed;
