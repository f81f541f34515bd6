//! Lets a build of one lab share its libraries with a build of the whole workspace.
//!
//! Cargo gives a library the features that the packages of one command ask for, and compiles it again for each set,
//! with all that depends on it. A command for one lab therefore also names this package, whose manifest asks for the
//! features that the rest of the workspace adds. A test in `layers.rs` names each library that is missing here.
