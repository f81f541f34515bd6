//! Tests that need several labs or the whole program. They share one binary, so that it is linked only once.

mod cli;
mod controller;
mod course;
mod diagrams;
mod labs;
mod play;
mod released;
mod repository;
mod sim;
mod translation;
