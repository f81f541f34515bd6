//! Tests of `faultline-play` that need real labs.

mod batch;
mod causes;
mod changes;
mod compare;
mod comparison;
mod conditions;
mod design_comparison;
mod embedding;
mod explanation;
mod export;
mod fault_search;
mod goals;
mod headline;
mod huge_inputs;
mod jumps;
mod links;
pub mod moments;
mod outcomes;
mod pacing;
mod parallel;
mod readings;
mod scripts;
mod stories;
mod tracing;
mod truthful_walks;
mod typed_scripts;
mod wording;
