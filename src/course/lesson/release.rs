//! The versions of Faultline, which submissions and archived lessons name.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

/// A version number such as 0.5.0. It need not have been released.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Release([u32; 3]);

impl Release {
    pub(crate) const V0_1: Release = Release([0, 1, 0]);
    pub(crate) const V0_2: Release = Release([0, 2, 0]);
    pub(crate) const V0_4: Release = Release([0, 4, 0]);
    pub(crate) const V0_7: Release = Release([0, 7, 0]);
    pub(crate) const V0_8: Release = Release([0, 8, 0]);

    /// The releases before this one.
    const EARLIER: [Release; 7] = [
        Release::V0_1,
        Release::V0_2,
        Release([0, 3, 0]),
        Release::V0_4,
        Release([0, 5, 0]),
        Release([0, 6, 0]),
        Release::V0_7,
    ];

    /// Returns the version of this build.
    pub fn current() -> Release {
        env!("CARGO_PKG_VERSION").parse().expect("the package's version has three numbers")
    }

    /// Returns whether this is the version of this build or of a release before it.
    pub fn is_known(self) -> bool {
        self == Release::current() || Release::EARLIER.contains(&self)
    }
}

impl FromStr for Release {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Release, Self::Err> {
        let numbers: Option<Vec<u32>> = text.split('.').map(|it| it.parse().ok()).collect();
        let numbers = numbers.and_then(|it| it.try_into().ok());
        numbers.map(Release).ok_or("expected a version such as 0.5.0")
    }
}

impl fmt::Display for Release {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let [major, minor, patch] = self.0;
        write!(out, "{major}.{minor}.{patch}")
    }
}
