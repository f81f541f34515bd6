//! The keywords that a lab adds to the script language.

use faultline_sim::Reading;

use crate::Placeholder;

/// A named invariant, command or fault, with its description.
#[derive(Clone, Copy)]
pub struct Definition {
    /// The name in scripts. For a command or a fault, this is its syntax, with [`Placeholder`]s in capitals.
    pub name: &'static str,
    /// The description that learners see.
    pub means: &'static str,
}

impl Definition {
    /// Returns the first word of the syntax: `slow` for `slow SPAN`.
    pub fn keyword(&self) -> &'static str {
        self.name.split(' ').next().unwrap_or(self.name)
    }

    /// Returns whether this fault applies to a single request in progress, as `drop REQUEST` does.
    pub fn needs_request(&self) -> bool {
        Placeholder::all_in(self).any(|placeholder| placeholder == Placeholder::Request)
    }

    /// Returns a valid example of the syntax, with the placeholders filled in: `slow 200ms` for `slow SPAN`.
    pub fn example(&self) -> String {
        Placeholder::fill(self, &mut |placeholder| placeholder.example().into())
    }
}

impl From<&Definition> for Definition {
    fn from(definition: &Definition) -> Definition {
        *definition
    }
}

impl From<&Reading> for Definition {
    fn from(reading: &Reading) -> Definition {
        Definition { name: reading.name, means: reading.means }
    }
}
