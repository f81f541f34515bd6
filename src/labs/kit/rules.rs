//! `rules!`: an enum with one variant for each `[rule]` of a `rules.txt`.

/// `rules!(Rule in "raft")` declares `enum Rule` for the folder `src/labs/raft`, with `Rule::GrantVote` for
/// `[grant_vote]`. An editor shows the rule's pseudo-code wherever the variant stands. The build script reads the
/// files, and names the line of a mistake.
///
/// | where | what | effect |
/// |---|---|---|
/// | after the folder | `, Job(JobRule)` | a variant for the rules of another enum |
/// | in `rules.txt` | `# prefix: job_` | all names begin so, and the enum leaves it out |
/// | beside it | `extensions.txt` | more rules |
/// | beside it | `rule-order.txt` | the order of the variants; rules that it does not name stand last |
///
/// The digest of a run counts a rule by its place in the enum, so a rule that moves changes every recorded run.
macro_rules! rules {
    ($Name:ident in $folder:literal $(, $Other:ident($other:ty))*) => {
        include!(concat!(env!("OUT_DIR"), "/rules/", $folder, "/rules.rs"));
        const _: () = assert!(
            include_str!("rules.txt").len() == RULES_BYTES,
            "`rules!` must name the folder that it stands in"
        );
        with_variants!($Name $($Other($other))*);
    };
    (
        [$($doc:literal $Rule:ident $word:literal,)*]
        [$($later_doc:literal $Later:ident $later_word:literal,)*]
        $Name:ident $($Other:ident($other:ty))*
    ) => {
        /// A decision of a node, refusals included: the rules of the text file.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum $Name {
            $(#[doc = $doc] $Rule,)*
            $($Other($other),)*
            $(#[doc = $later_doc] $Later,)*
        }

        impl From<$Name> for &'static str {
            fn from(rule: $Name) -> &'static str {
                match rule {
                    $($Name::$Rule => $word,)*
                    $($Name::$Other(rule) => rule.into(),)*
                    $($Name::$Later => $later_word,)*
                }
            }
        }

        $(impl From<$other> for $Name {
            fn from(rule: $other) -> $Name {
                $Name::$Other(rule)
            }
        })*
    };
}
pub(crate) use rules;
