//! The keywords that a lab adds to the script language, and the `goals!` macro.

use crate::Placeholder;

/// A named invariant, goal, selector, command or fault, with its description.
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

/// The selector for a crashed node, available in every lab. It lets a script say `restart down` for any seed.
pub const DOWN: Definition = Definition {
    name: "down",
    means: "The node that is down. If several are, the one that has been down longest.",
};

/// Declares a lab's goals, each with the description that learners see. It generates `static GOALS` for the
/// [`Lab`](crate::Lab), and a private `enum Goal` for `Spec::holds`, so that a goal without a check does not compile.
/// The goal `InDoubt` is written `in-doubt` in scripts.
///
/// ```
/// faultline_kit::goals! {
///     AllConfirmed: "Every payment is confirmed.",
///     InDoubt: "The client has repeated a request and still has no reply.",
/// }
///
/// fn holds(goal: &str, attempts: u32) -> Option<bool> {
///     Some(match Goal::named(goal)? {
///         Goal::AllConfirmed => attempts == 0,
///         Goal::InDoubt => attempts > 1,
///     })
/// }
///
/// assert_eq!(GOALS[1].name, "in-doubt");
/// assert_eq!(holds("in-doubt", 2), Some(true));
/// assert_eq!(holds("all-confirmed", 2), Some(false));
/// assert_eq!(holds("InDoubt", 2), None);
/// ```
#[macro_export]
macro_rules! goals {
    ($($goal:ident: $means:expr),+ $(,)?) => {
        /// The lab's goals: conditions that scripts and lessons can wait for.
        pub static GOALS: &[$crate::Definition] =
            &[$($crate::Definition { name: $crate::script_word!($goal), means: $means }),+];

        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        enum Goal {
            $($goal),+
        }

        impl Goal {
            /// Returns the goal with this name in scripts, if any.
            fn named(name: &str) -> Option<Goal> {
                let index = GOALS.iter().position(|goal| goal.name == name)?;
                Some([$(Goal::$goal),+][index])
            }
        }
    };
}
