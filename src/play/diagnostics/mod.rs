//! Checks of the machine that runs the simulator: its speed, and its determinism.

pub mod bench;
pub mod selftest;
