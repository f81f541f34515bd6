//! The ways in which platforms write the header of a column of grades.

use crate::class_list::find_column;

/// The suffix of the title of a Brightspace item that is graded in points.
const BRIGHTSPACE_POINTS: &str = " Points Grade";

/// The format of the headers in one sheet.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum HeaderFormat {
    /// `Title`, or Canvas's `Title (123)` with the assignment's id.
    Plain,
    /// `Title Points Grade <Numeric MaxPoints:10 Weight:5>`.
    Brightspace,
    /// `Title [10]`.
    Sakai,
}

impl HeaderFormat {
    pub fn of(headers: &[String]) -> HeaderFormat {
        let has = |names: &[&str]| find_column(headers, names).is_some();
        let has_maximum =
            |format: HeaderFormat| headers.iter().any(|header| format.maximum(header).is_some());

        if has(&["endoflineindicator", "orgdefinedid"]) || has_maximum(HeaderFormat::Brightspace) {
            HeaderFormat::Brightspace
        } else if has(&["studentid"]) && has_maximum(HeaderFormat::Sakai) {
            HeaderFormat::Sakai
        } else {
            HeaderFormat::Plain
        }
    }

    /// Returns the title in a header.
    pub fn title(self, header: &str) -> &str {
        let suffix = match self {
            HeaderFormat::Plain => " (",
            HeaderFormat::Brightspace => BRIGHTSPACE_POINTS,
            HeaderFormat::Sakai => " [",
        };
        header.rsplit_once(suffix).map_or(header, |(title, _)| title)
    }

    /// Returns the maximum grade in a header, as it is written there.
    pub fn maximum(self, header: &str) -> Option<&str> {
        let maximum = match self {
            HeaderFormat::Plain => return None,
            HeaderFormat::Brightspace => {
                header.split_once("MaxPoints:")?.1.trim_start().split([' ', '>']).next()?
            }
            HeaderFormat::Sakai => header.trim_end().strip_suffix(']')?.rsplit_once('[')?.1,
        };
        maximum.starts_with(|c: char| c.is_ascii_digit()).then_some(maximum)
    }

    /// Returns a title without the characters that have a meaning in the platform's headers, or that it may refuse.
    pub(crate) fn permitted_title(self, title: &str) -> String {
        let refused = match self {
            HeaderFormat::Plain => return title.into(),
            HeaderFormat::Brightspace => "/\"*<>+=|,%",
            HeaderFormat::Sakai => "[]*#",
        };
        let title = title.replace(|c| refused.contains(c), " ");
        title.split_whitespace().collect::<Vec<_>>().join(" ")
    }

    /// Returns the header from which the platform creates a new item.
    pub fn write(self, title: &str, maximum: &str) -> String {
        match self {
            HeaderFormat::Plain => title.into(),
            HeaderFormat::Brightspace => {
                format!("{title}{BRIGHTSPACE_POINTS} <Numeric MaxPoints:{maximum}>")
            }
            HeaderFormat::Sakai => format!("{title} [{maximum}]"),
        }
    }
}
