//! Tests of `faultline-play` and `faultline-course` that need real labs.

mod blocks;
mod changes;
mod comparison;
mod course;
mod embedding;
mod goals;
mod guidance;
mod headline;
mod homework;
mod jumps;
mod lessons;
mod moments;
mod pacing;
mod progress;
mod reasons;
mod stories;
