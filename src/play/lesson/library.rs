//! The lessons and challenges that come with the labs. Each text lies in its lab's folder.

/// What a list says of a lesson. It leads to no text, so that a page can list all lessons and hold none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Listed {
    /// Its name in links: `leader-in-the-minority`.
    pub id: &'static str,
    /// The lab that it is about.
    pub lab: &'static str,
    pub title: &'static str,
    pub minutes: u64,
}

macro_rules! texts {
    ($(#[$about:meta])* $list:ident, $text:ident, $folder:literal;
     $($lab:literal $id:literal $title:literal $minutes:literal;)*) => {
        $(#[$about])*
        pub static $list: &[Listed] =
            &[$(Listed { id: $id, lab: $lab, title: $title, minutes: $minutes }),*];

        fn $text(id: &str) -> Option<&'static str> {
            match id {
                $($id => Some(include_str!(concat!("../../labs/", $lab, $folder, $id, ".txt"))),)*
                _ => None,
            }
        }
    };
}

texts! {
    /// Every lesson, in the order in which they are best taken.
    LESSONS, lesson, "/lessons/";
    "progression" "a-quiet-night-and-a-sale" "A quiet night, and a sale" 5;
    "prevention" "bad-build-or-bad-luck" "Bad build, or bad luck?" 7;
    "versions" "three-programs-one-mistake" "Three programs, one mistake" 8;
    "replication" "who-has-the-newest" "Who has the newest?" 8;
    "redundancy" "a-spare-that-is-no-spare" "A spare that is no spare" 8;
    "request" "no-answer" "No answer" 5;
    "heartbeat" "slow-or-wrong" "Slow or wrong" 7;
    "raft" "leader-in-the-minority" "The leader in the minority" 8;
    "bully" "find-the-bug-in-bully" "Find the bug in Bully" 10;
    "retry" "a-pause-without-end" "A pause without end" 7;
    "breaker" "hang-up-early" "Hang up early" 7;
    "bulkhead" "one-slow-neighbour" "One slow neighbour" 6;
    "shed" "the-queue-that-serves-nobody" "The queue that serves nobody" 8;
    "toggle" "off-for-ever" "Off for ever" 5;
    "health" "the-check-that-kills" "The check that kills" 6;
    "phi" "a-number-for-suspicion" "A number for suspicion" 6;
    "swim" "others-have-other-ways" "Others have other ways" 6;
    "detectors" "seven-opinions" "Seven opinions" 5;
    "supervisor" "what-a-restart-cures" "What a restart cures" 6;
    "checkpoint" "how-often-to-save" "How often to save" 6;
    "ecc" "the-code-that-lies" "The code that lies" 6;
    "raid" "any-two-of-four" "Any two of four" 6;
    "saga" "the-money-in-the-middle" "The money in the middle" 6;
    "generals" "who-is-lying" "Who is lying?" 7;
    "pbft" "who-lies" "Who lies?" 8;
    "workbench" "right-on-paper" "Right on paper" 6;
}

texts! {
    /// Every challenge, the shorter one of each lab first.
    CHALLENGES, challenge, "/challenges/";
    "progression" "night-watch" "The night watch" 4;
    "progression" "silence-spreads" "Silence spreads" 4;
    "prevention" "quick-back" "Quick back" 3;
    "prevention" "large-enough-and-long-enough" "Large enough, and long enough" 5;
    "redundancy" "as-much-as-they-can-bear" "As much as they can bear" 3;
    "redundancy" "two-heads" "Two heads" 3;
    "versions" "outvoted" "Outvoted" 3;
    "versions" "the-right-test" "The right test" 4;
    "replication" "the-one-right-number" "The one right number" 4;
    "replication" "semi-safe" "Semi-safe" 5;
    "request" "nothing-lost" "Charged twice, and nothing lost" 3;
    "request" "one-payment-two-charges" "One payment, two charges" 4;
    "heartbeat" "a-second-opinion" "A second opinion" 4;
    "heartbeat" "neither-slow-nor-wrong" "Neither slow nor wrong" 5;
    "raft" "nobody-leads" "Nobody leads, and nobody is dead" 3;
    "raft" "nobody-voted-for-it" "Nobody voted for it" 4;
    "bully" "half-a-link" "Half a link" 3;
    "bully" "two-bosses" "Two leaders" 3;
    "retry" "time-for-a-second-try" "Time for a second try" 3;
    "retry" "some-failures-and-an-outage" "Some failures, and an outage" 5;
    "breaker" "nothing-fails" "Nothing fails, and nobody is served" 3;
    "breaker" "four-of-five" "Four of five" 4;
    "bulkhead" "one-pool" "One pool for all" 4;
    "bulkhead" "without-bulkheads" "The price of no bulkheads" 4;
    "shed" "a-queue-for-a-burst" "A queue for a burst" 4;
    "shed" "twice-as-much" "Twice as much" 4;
    "toggle" "before-you-go-home" "Before you go home" 4;
    "toggle" "what-goes-first" "What goes first?" 4;
    "health" "half-a-page" "Better than nothing" 4;
    "health" "polite-zombie" "The polite zombie" 4;
    "phi" "pause-or-crash" "A pause is no crash" 4;
    "phi" "taught-wrong" "Taught the wrong thing" 4;
    "swim" "slow-accuser" "The slow accuser" 4;
    "swim" "time-to-object" "Time to object" 4;
    "detectors" "ask-somebody-else" "Ask somebody else" 3;
    "detectors" "regards-from-the-dead" "Regards from the dead" 4;
    "supervisor" "more-than-three" "More than three" 3;
    "supervisor" "ready-and-no-use" "Ready, and no use" 4;
    "checkpoint" "half-a-file" "Half a file" 3;
    "checkpoint" "the-best-interval" "The best interval" 5;
    "ecc" "every-bit-is-right" "Every bit is right" 4;
    "ecc" "three-flips" "A lie with a certificate" 4;
    "raid" "the-wrong-two" "The wrong two" 3;
    "raid" "one-disk-and-one-sector" "One disk and one sector" 4;
    "saga" "lost-answer" "The sum is wrong" 4;
    "saga" "spent-already" "Spent already" 4;
    "generals" "a-single-word" "A single word" 3;
    "generals" "one-liar-is-not-enough" "One liar is not enough" 4;
    "pbft" "a-new-primary" "A new primary, and nobody is dead" 3;
    "pbft" "two-histories" "Two histories" 5;
    "workbench" "two-winners" "Two winners" 3;
    "workbench" "one-crash-too-many" "One crash too many" 3;
    "workbench" "survive-a-lost-coordinator" "Make Bully survive a lost COORDINATOR" 10;
    "workbench" "retry-without-harm" "Retry without charging twice" 10;
    "workbench" "one-recovery-per-crash" "Start one recovery per crash" 10;
    "workbench" "open-at-eighty-percent" "Make the breaker open at 80 % failures" 15;
    "workbench" "one-leader-per-term" "Give Raft one leader per term" 20;
}

/// The text of a lesson or a challenge.
pub fn text_of(id: &str) -> Option<&'static str> {
    lesson(id).or_else(|| challenge(id))
}

/// What is listed of the lesson or the challenge with this id.
pub fn listed(id: &str) -> Option<&'static Listed> {
    LESSONS.iter().chain(CHALLENGES).find(|listed| listed.id == id)
}
