//! Witnesses for the course's Raft code: one script per flaw, which reproduces that flaw.
//!
//! Most scripts use long timeouts and start elections manually, so that each script shows a single flaw. Otherwise the
//! servers constantly disrupt each other, because a new leader sends no immediate heartbeat (flaw RF-14).

use faultline_kit::Witness;

/// One reproducing script for each of the 14 flaws (RF-1 to RF-14) in the course's Raft code.
pub const WITNESSES: &[Witness] = &[
    Witness::from_file("RF-1", include_str!("../../content/witnesses/printed_rf_1.txt")),
    Witness::from_file("RF-2", include_str!("../../content/witnesses/printed_rf_2.txt")),
    Witness::from_file("RF-3", include_str!("../../content/witnesses/printed_rf_3.txt")),
    Witness::from_file("RF-4", include_str!("../../content/witnesses/printed_rf_4.txt")),
    Witness::from_file("RF-5", include_str!("../../content/witnesses/printed_rf_5.txt")),
    Witness::from_file("RF-6", include_str!("../../content/witnesses/printed_rf_6.txt")),
    Witness::from_file("RF-7", include_str!("../../content/witnesses/printed_rf_7.txt")),
    Witness::from_file("RF-8", include_str!("../../content/witnesses/printed_rf_8.txt")),
    Witness::from_file("RF-9", include_str!("../../content/witnesses/printed_rf_9.txt")),
    Witness::from_file("RF-10", include_str!("../../content/witnesses/printed_rf_10.txt")),
    Witness::from_file("RF-11", include_str!("../../content/witnesses/printed_rf_11.txt")),
    Witness::from_file("RF-12", include_str!("../../content/witnesses/printed_rf_12.txt")),
    Witness::from_file("RF-13", include_str!("../../content/witnesses/printed_rf_13.txt")),
    Witness::from_file("RF-14", include_str!("../../content/witnesses/printed_rf_14.txt")),
];
