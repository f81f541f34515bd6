//! [`Lab`], the static description of a lab.

use std::sync::Arc;

use faultline_sim::{Reading, Span};

use crate::catalogue::{Exercise, Outages};
use crate::{
    Definition, Formula, Param, Recipients, Rulebook, Run, Scenario, Setup, Study, Variant,
};

/// The static description of a lab: everything that does not depend on a run.
pub struct Lab {
    /// The lab's name in scripts and URLs: `raft`.
    pub id: &'static str,
    /// The lab's name on the page: `Raft`.
    pub title: &'static str,
    /// The course section that contains the lab: `Leader election`. The labs of a section must be adjacent in the
    /// catalogue.
    pub section: &'static str,
    /// One sentence on what the lab demonstrates.
    pub summary: &'static str,
    /// The lab's idea in fewer than ten words, for its tile on the front page.
    pub tagline: &'static str,
    /// The image on the lab's front-page tile: an SVG of 200 by 140, coloured by the classes in `styles/drawing.css`.
    pub thumbnail: &'static str,
    /// The parameters, declared with [`params!`](crate::params!).
    pub params: &'static [Param],
    /// The names of up to four parameters whose controls appear next to the stage. If the lab has a parameter for
    /// the load, that parameter comes first.
    pub beside_stage: &'static [&'static str],
    /// The variants. The first is the default, `corrected`.
    pub variants: &'static [Variant],
    /// The text of `rules.txt`, which [`Lab::rulebook`] parses.
    pub rules: &'static str,
    /// Properties that always hold in the corrected variant.
    pub invariants: &'static [Definition],
    /// The lab's goals, selectors, metrics and facts, declared with [`readings!`](crate::readings).
    pub readings: &'static [Reading],
    /// The goal that the corrected variant reaches once all faults have ended.
    pub recovers_to: &'static str,
    /// The guarantees that the fault search (“Break it for me”) can try to break. The first guarantee that applies to a
    /// setup is the default.
    pub promises: &'static [crate::Promise],
    /// The commands that nodes accept. Each name is the command's syntax, such as `put KEY VALUE`.
    pub commands: &'static [Definition],
    /// The lab-specific faults. As with commands, each name is the fault's syntax.
    pub faults: &'static [Definition],
    /// The nodes that each command and fault applies to. A command or fault that is not listed here applies to every
    /// node.
    pub targets: &'static [Recipients],
    /// Returns the maximum number of nodes that may ever have a lab-specific fault, such as lying. The invariants are
    /// only guaranteed within this limit.
    pub liars_max: fn(&Setup) -> usize,
    /// Scripted demonstrations of the lab.
    pub scenarios: &'static [Scenario],
    /// Predefined experiments over many runs.
    pub studies: &'static [Study],
    /// Theoretical values of metrics, which a study plots next to the measurements.
    pub formulas: &'static [Formula],
    /// The lab's lessons, declared with [`lessons!`](crate::lessons).
    pub lessons: &'static [Exercise],
    /// The lab's challenges, shortest first, declared with [`challenges!`](crate::challenges).
    pub challenges: &'static [Exercise],
    /// The outages that are modelled in this lab, declared with [`outages!`](crate::outages!).
    pub outages: Outages,
    /// Earlier released texts of the lessons and challenges that have since been edited, each with the exercise's id.
    /// Declare them with [`earlier!`](crate::earlier). Each names its releases in a line such as `released 0.6.0`.
    pub earlier: &'static [(&'static str, &'static str)],
    /// Plain labels for script keywords, as `(key, label)`. The key of a command or a fault is its first word, and its
    /// label may contain `{0}` for the node and `{1}`, `{2}` for the arguments. The key of a choice is `PARAMETER=WORD`.
    /// The key of a metric is `metric=NAME`, and that of a [node's name](Lab::node_name) is `node=ID`.
    pub labels: &'static [(&'static str, &'static str)],
    /// The text of `headlines.txt`, which has the words and the condition of each claim.
    pub headlines: &'static str,
    /// The text of `story.txt`, which has the lab's questions and the presses of the main button.
    pub story: &'static str,
    /// The text of `practice.txt`, which has the questions of *Be the node*.
    pub practice: &'static str,
    /// The simulated time to play per second, if the rate of messages is a poor guide to it.
    pub tempo: Option<Span>,
    /// The notes for teachers, from `notes.md`.
    pub notes: &'static str,
    /// Whether the stage always shows the generic ring of nodes instead of a [lab-specific
    /// picture](faultline_sim::stage).
    pub ring_only: bool,
    /// The comparison with another lab that solves the same problem.
    pub pair: Option<&'static crate::pair::Pair>,
    /// The invariants that forbid losing an acknowledged write. A comparison of two labs reports them.
    pub durability: &'static [&'static str],
    /// Returns the default program for a setup, in labs where learners write the nodes' code.
    pub program: Option<fn(&Setup) -> Arc<str>>,
    /// The hooks for editing the program and searching it for failures, in a lab whose program describes a system
    /// design.
    pub designer: Option<&'static crate::design::Designer>,
    /// Starts a run. Each value in the setup is already valid, so this function only has to reject invalid
    /// combinations.
    pub start: fn(&Setup) -> Result<Box<dyn Run>, String>,
}

/// Title of the panel that shows a node's position in its [program](Lab::program). Each row has a line number and that
/// line's text, with the innermost call last.
pub const PROGRAM_PLACE: &str = "Where the program is";

impl Lab {
    /// A lab with every field empty. End a declaration with `..Lab::EMPTY` to omit the fields that the lab does not
    /// need.
    pub const EMPTY: Lab = Lab {
        id: "",
        title: "",
        section: "",
        summary: "",
        tagline: "",
        thumbnail: "",
        params: &[],
        beside_stage: &[],
        variants: &[],
        rules: "",
        invariants: &[],
        readings: &[],
        recovers_to: "",
        promises: &[],
        commands: &[],
        faults: &[],
        targets: &[],
        liars_max: |_| usize::MAX,
        scenarios: &[],
        studies: &[],
        formulas: &[],
        lessons: &[],
        challenges: &[],
        outages: Outages { entries: &[], texts: &[] },
        earlier: &[],
        labels: &[],
        headlines: "",
        story: "",
        practice: "",
        tempo: None,
        notes: "",
        ring_only: false,
        pair: None,
        durability: &[],
        program: None,
        designer: None,
        start: |setup| Err(format!("{} has no start function", setup.lab().id)),
    };

    /// Returns the variant with this name, if any.
    pub fn variant(&self, name: &str) -> Option<&'static Variant> {
        self.variants.iter().find(|variant| variant.name == name)
    }

    /// Returns the parameter with this name, if any.
    pub fn param(&self, name: &str) -> Option<&'static Param> {
        self.params.iter().find(|param| param.name == name)
    }

    /// Returns the scenario with this id, if any.
    pub fn scenario(&self, id: &str) -> Option<&'static Scenario> {
        self.scenarios.iter().find(|scenario| scenario.id == id)
    }

    /// Returns the parameters named in [`Lab::beside_stage`].
    pub fn tunable_params(&self) -> impl Iterator<Item = &'static Param> {
        self.beside_stage.iter().filter_map(|name| self.param(name))
    }

    /// Parses the lab's rules. Panics if `rules.txt` is malformed, which every lab's tests rule out.
    pub fn rulebook(&self) -> Rulebook {
        match Rulebook::parse(self.rules) {
            Ok(book) => book,
            Err(error) => panic!("rules.txt of {}: {error}", self.id),
        }
    }
}

impl PartialEq for Lab {
    fn eq(&self, other: &Lab) -> bool {
        self.id == other.id
    }
}
