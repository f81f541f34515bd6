//! What a person does on the page, in a real browser.
//!
//! All in one program, so that browsers are always busy; one file's tests alone run by
//! `cargo test --workspace --test page FILE`.

mod acts;
mod axe;
mod breaking;
mod busy;
mod chips;
mod compare;
mod course;
mod deployment;
mod determinism;
mod element;
mod embed;
mod faults;
mod first_minutes;
mod fuzz;
mod hand_in;
mod handed;
mod harness;
mod keys;
mod lessons;
mod linked;
mod load;
mod narration;
mod offline;
mod packages;
mod panels;
mod paper;
mod sample;
mod seeds;
mod share;
mod single;
mod site;
mod stage;
mod states;
mod through;
mod workbench;
