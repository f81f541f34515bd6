//! Tests of `faultline-course` that need real labs.

mod attempts;
mod attribution;
mod blocks;
mod class_lists;
mod downloads;
mod editions;
mod ending;
mod goals;
mod grade;
mod gradebook;
mod guidance;
mod homework;
pub mod intake;
mod keys;
mod lessons;
mod outages;
mod plan;
mod practice;
mod progress;
mod properties;
mod reasons;
mod regrading;
mod releases;
mod search;
mod store;
mod submit;
