//! The catalogue of the labs, lessons and challenges in a program.
//!
//! The layers above the labs need this list, for example to parse `lab raft` in a script, but must not depend on any
//! lab. The list is therefore supplied at link time, like a global allocator: exactly one crate of a program calls
//! [`register_catalogue!`](crate::register_catalogue). The `faultline` crate does so for all labs.
//!
//! A linker error that names `faultline_catalogue` means that no crate, or more than one, has registered a catalogue.

use faultline_sim::SharedSort;

use crate::pair::PairName;
use crate::{Lab, Listing};

/// A lesson or a challenge that ships with a lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Exercise {
    /// The name used in URLs and for the source file: `leader-in-the-minority`.
    pub id: &'static str,
    /// The title. It must match the first line of the source.
    pub title: &'static str,
    /// The expected duration in minutes. It must match the source.
    pub minutes: u64,
    /// The id of the lab under which the course lists the exercise. If empty, the exercise is listed under its own lab.
    pub topic: &'static str,
    /// The source, in the lesson language.
    pub text: &'static str,
}

/// The catalogue entry of a lesson or a challenge. The entry omits the exercise's text, so the page can list the
/// exercise without loading the lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Listed {
    /// See [`Exercise::id`].
    pub id: &'static str,
    /// The id of the lab that contains the exercise.
    pub lab: &'static str,
    /// The id of the lab under which the course lists the exercise.
    pub topic: &'static str,
    /// See [`Exercise::title`].
    pub title: &'static str,
    /// See [`Exercise::minutes`].
    pub minutes: u64,
}

/// The catalogue entry of an outage exercise. The entry must not reveal the outage's cause, which the learner has to
/// find.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OutageEntry {
    /// The outage's neutral id, such as `outage-3`, and its title, which names a symptom.
    pub exercise: Listed,
    /// The kind of service and the year: `A cloud database, 2015`.
    pub setting: &'static str,
    /// The failure rate over time if nobody intervenes, as shown on the outage's card. Each digit covers two seconds,
    /// and 9 means that all requests fail.
    pub failure_rate_digits: &'static str,
}

/// The outages of a lab. Declare them with [`outages!`](crate::outages!).
#[derive(Clone, Copy)]
pub struct Outages {
    /// The outages' catalogue entries.
    pub entries: &'static [OutageEntry],
    /// The outages' texts, in the same order as `entries`. They are stored separately, so that the page can list the
    /// entries without loading the texts.
    pub texts: &'static [&'static str],
}

/// The labs of a program, in course order. Build it with [`catalogue!`](crate::catalogue!).
#[derive(Clone, Copy)]
pub struct Catalogue {
    /// An entry for each lab.
    pub listing: &'static [Listing],
    /// An entry for each lesson.
    pub lessons: &'static [Listed],
    /// An entry for each challenge.
    pub challenges: &'static [Listed],
    /// The entries of each lab's outages.
    pub outages: &'static [&'static [OutageEntry]],
    /// Returns the labs that can be started now. On the page, which downloads labs on demand, this may be only some of
    /// the listed labs.
    pub loaded: fn() -> Vec<&'static Lab>,
}

#[allow(unsafe_code, reason = "`register_catalogue!` defines the function with this signature")]
unsafe extern "Rust" {
    safe fn faultline_catalogue() -> &'static Catalogue;
}

/// Returns an entry for each lab.
pub fn listing() -> &'static [Listing] {
    faultline_catalogue().listing
}

/// Returns the pairs whose labs are both listed.
pub fn pairs() -> impl Iterator<Item = PairName> {
    let is_listed = |id: &&str| listing().iter().any(|lab| lab.id == *id);
    listing().iter().filter_map(|lab| lab.pair).filter(move |pair| pair.labs.iter().all(is_listed))
}

/// Returns the listed pair with this id.
pub fn pair(id: &str) -> Option<PairName> {
    pairs().find(|pair| pair.id == id)
}

/// Returns an entry for each lesson.
pub fn lessons() -> &'static [Listed] {
    faultline_catalogue().lessons
}

/// Returns an entry for each challenge.
pub fn challenges() -> &'static [Listed] {
    faultline_catalogue().challenges
}

/// Returns an entry for each outage, in the order of their numbers.
pub fn outages() -> Vec<&'static OutageEntry> {
    let mut outages: Vec<_> = faultline_catalogue().outages.iter().copied().flatten().collect();
    outages.shared_sort_by_key(|outage| (outage.exercise.id.len(), outage.exercise.id));
    outages
}

/// Returns the labs that can be started now.
pub fn labs() -> Vec<&'static Lab> {
    (faultline_catalogue().loaded)()
}

/// Returns the lab with this id, if it can be started now.
pub fn find(id: &str) -> Option<&'static Lab> {
    labs().into_iter().find(|lab| lab.id == id)
}

/// Lists the exercises of several labs at compile time. `COUNT` must be their total number.
pub const fn list<const COUNT: usize>(labs: &[(&'static str, &[Exercise])]) -> [Listed; COUNT] {
    let mut listed = [Listed { id: "", lab: "", topic: "", title: "", minutes: 0 }; COUNT];
    let mut lab_index = 0;
    let mut index = 0;
    let mut filled = 0;
    while filled < COUNT {
        let (lab, exercises) = labs[lab_index];
        if index == exercises.len() {
            lab_index = lab_index + 1;
            index = 0;
            continue;
        }

        let Exercise { id, title, minutes, topic, .. } = exercises[index];
        let topic = if topic.is_empty() { lab } else { topic };
        listed[filled] = Listed { id, lab, topic, title, minutes };
        index = index + 1;
        filled = filled + 1;
    }
    listed
}

/// Builds a [`Catalogue`] at compile time: `catalogue!(bully::LAB, raft::LAB)`.
///
/// With `catalogue!(…; loaded: FUNCTION)`, the given function supplies the labs, so the catalogue itself holds no
/// reference to the labs' code.
#[macro_export]
macro_rules! catalogue {
    ($($lab:path),*) => {
        $crate::catalogue!($($lab),*; loaded: || vec![$(&$lab),*])
    };
    ($($lab:path),*; loaded: $loaded:expr) => {
        $crate::catalogue::Catalogue {
            listing: &[$($lab.listing()),*],
            lessons: &$crate::catalogue::list::<{ 0 $(+ $lab.lessons.len())* }>(
                &[$(($lab.id, $lab.lessons)),*],
            ),
            challenges: &$crate::catalogue::list::<{ 0 $(+ $lab.challenges.len())* }>(
                &[$(($lab.id, $lab.challenges)),*],
            ),
            outages: &[$($lab.outages.entries),*],
            loaded: $loaded,
        }
    };
}

/// Registers the [`Catalogue`] that this program uses.
#[macro_export]
macro_rules! register_catalogue {
    ($catalogue:expr) => {
        const _: () = {
            #[allow(unsafe_code, reason = "the kit declares the function with this signature")]
            #[unsafe(no_mangle)]
            fn faultline_catalogue() -> &'static $crate::catalogue::Catalogue {
                static REGISTERED: $crate::catalogue::Catalogue = $catalogue;
                &REGISTERED
            }
        };
    };
}

/// Declares [`Lab::lessons`]: `"no-answer": "No answer", 5 minutes;` reads `lessons/no-answer.txt`.
#[macro_export]
macro_rules! lessons {
    ($($rows:tt)*) => { $crate::exercises!("lessons/", $($rows)*) };
}

/// Declares [`Lab::challenges`] like [`lessons!`], from the folder `challenges`.
///
/// A row that ends in `, with "raft";` declares a challenge that the course lists under the named lab.
#[macro_export]
macro_rules! challenges {
    ($($rows:tt)*) => { $crate::exercises!("challenges/", $($rows)*) };
}

/// Declares [`Lab::earlier`]: `earlier! { "two-bosses" from "523e26e"; }` reads `earlier/two-bosses.523e26e.txt`.
/// That text names the releases that had it in a line such as `released 0.1.0`.
#[macro_export]
macro_rules! earlier {
    ($($id:literal from $release:literal;)*) => {
        &[$(($id, include_str!(concat!("earlier/", $id, ".", $release, ".txt")))),*]
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! exercises {
    ($folder:literal, $($id:literal: $title:literal, $minutes:literal minutes $(, with $topic:literal)?;)*) => {
        &[$($crate::catalogue::Exercise {
            id: $id,
            title: $title,
            minutes: $minutes,
            topic: concat!($($topic)?),
            text: include_str!(concat!($folder, $id, ".txt")),
        }),*]
    };
}

/// Declares [`Lab::outages`]. With `outages! { in "retry"; 3: "A shop, 2017", "Logins fail", 8 minutes, "0099"; }`
/// the text is `outages/outage-3.txt`. The last item is [`OutageEntry::failure_rate_digits`], which a test computes.
#[macro_export]
macro_rules! outages {
    (
        in $lab:literal;
        $($number:literal: $setting:literal, $title:literal, $minutes:literal minutes, $failures:literal;)*
    ) => {
        $crate::catalogue::Outages {
            entries: &[$($crate::catalogue::OutageEntry {
                exercise: $crate::catalogue::Listed {
                    id: concat!("outage-", $number),
                    lab: $lab,
                    topic: $lab,
                    title: $title,
                    minutes: $minutes,
                },
                setting: $setting,
                failure_rate_digits: $failures,
            }),*],
            texts: &[$(include_str!(concat!("outages/outage-", $number, ".txt"))),*],
        }
    };
}
