//! The lab's tests.

mod picture;

faultline_testkit::lab_tests!(crate::LAB);
