//! The facts of the lab's picture: a space-time diagram of one conversation, and the three screens.

mod actions;
mod diagram;
pub mod headlines;
mod labels;
mod screens;

use faultline_picture::{Rect, Sheet, Subject, xywh};
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::{RequestLog, Span, Time, World, msg, tr, trn};

pub use actions::suggested_actions;

use crate::LAB;
use crate::protocol::config::Order;
use crate::protocol::node::{Phone, Shift};
use crate::protocol::post::{Kind, NAMES, PHONES, Post, Vector, is_within, phone_id};
use crate::spec::history::{Fate, Trip, Written};
use crate::spec::reader::Mistake;
use crate::spec::{ClocksSpec, store};

/// The areas of the diagram and of the screens.
const WIDE: [Rect; 2] = [xywh(4.0, 4.0, 980.0, 528.0), xywh(1_000.0, 6.0, 370.0, 522.0)];
const COMPACT: [Rect; 2] = [xywh(4.0, 4.0, 378.0, 312.0), xywh(386.0, 4.0, 250.0, 309.0)];
const UPRIGHT: [Rect; 2] = [xywh(4.0, 4.0, 350.0, 304.0), xywh(4.0, 314.0, 350.0, 125.0)];

/// Number of recent posts that the diagram can show.
const DIAGRAM_POSTS: usize = 12;
const SCREEN_ROWS: usize = 3;
const DUE_NOTE: &str = msg!("Appears by the next sync");

#[derive(PartialEq)]
pub struct Chat {
    order: Order,
    is_causal: bool,
    latency: Span,
    /// The latest posts, and older ones that still cause trouble, oldest first.
    posts: Vec<Written>,
    /// The oldest of these posts that a phone has not shown yet.
    missing: Option<Written>,
    trips: Vec<Trip>,
    screens: [Screen; PHONES],
}

#[derive(PartialEq)]
struct Screen {
    rows: Vec<Row>,
    /// Number of posts on the phone that the rows neither show nor count.
    omitted: usize,
    mistake: Option<Mistake>,
    held: Option<Post>,
    /// The ids of the posts that were shown last, with their times.
    shown: Vec<(u64, Time)>,
    shift: Shift,
    shifted_at: Option<Time>,
    is_failing: bool,
    is_waiting: bool,
    is_disordered: bool,
    /// Whether the phone lacks posts while nobody counts as failing.
    is_excused: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum Row {
    Shown(Post),
    /// This many posts are left out.
    Gap(usize),
    Held(Post),
    /// Causal delivery is off, so the post above waits only for the next timer or post.
    Due,
    Counts {
        needs: Vector,
        has: Vector,
    },
}

/// Returns the bottom of a screen, or the part of it that has a mistake.
fn visible_rows(posts: &[&Post], mistake: Option<Mistake>) -> Vec<Row> {
    // An old answer above a repeated question would look like a mistake.
    let repeat = posts.windows(2).rposition(|it| mistake.is_none() && it[0].seems_to_answer(it[1]));
    let skipped = repeat.map_or(0, |row| row + 1);
    let posts = &posts[skipped..];
    let row_of = |post: Post| posts.iter().rposition(|it| it.id == post.id);
    let end = match mistake.map(|it| (row_of(it.answer), it.question.and_then(row_of))) {
        Some((Some(answer), Some(question))) if question >= answer + SCREEN_ROWS => {
            return vec![
                Row::Shown(*posts[answer]),
                Row::Gap(question - answer - 1),
                Row::Shown(*posts[question]),
            ];
        }
        Some((Some(answer), _)) => posts.len().min(answer + SCREEN_ROWS),
        _ => posts.len(),
    };

    // An answer whose question has scrolled away would look like a mistake.
    let mut start = end.saturating_sub(SCREEN_ROWS);
    while mistake.is_none() && start > 0 && start + 1 < end && posts[start].is_answer() {
        start += 1;
    }

    // An empty row would suggest that the phone has no other posts.
    let omitted = skipped + start;
    let gap = (omitted > 0 && end - start < SCREEN_ROWS).then_some(Row::Gap(omitted));
    gap.into_iter().chain(posts[start..end].iter().map(|post| Row::Shown(**post))).collect()
}

/// Returns whether the rows that the phones show differ, while no phone shows a mistake.
pub fn is_difference_visible(world: &World<Phone>) -> bool {
    let rows = |phone| visible_rows(&store(world, phone).screen(world.config(), usize::MAX), None);
    (1..PHONES).any(|it| rows(it) != rows(0))
}

impl Screen {
    fn new(phone: usize, spec: &ClocksSpec, world: &World<Phone>, log: &RequestLog) -> Screen {
        let store = store(world, phone);
        let mistake = spec.mistakes[phone];
        let config = world.config();
        let mut rows = visible_rows(&store.screen(config, usize::MAX), mistake);

        let held = store.held.first().copied();
        if let (Some(post), None) = (held, mistake) {
            rows.drain(..rows.len().saturating_sub(1));
            rows.extend([
                Row::Held(post),
                if config.causal {
                    Row::Counts { needs: post.causes(), has: store.shown_counts() }
                } else {
                    Row::Due
                },
            ]);
        }

        let shown = store.shown.iter().rev().zip(spec.readers[phone].shown_at.iter().rev());
        let covered = rows.iter().map(|row| match row {
            Row::Gap(count) => *count,
            _ => usize::from(matches!(row, Row::Shown(_))),
        });

        Screen {
            omitted: store.shown.len().saturating_sub(covered.sum()),
            rows,
            mistake,
            held,
            shown: shown.take(3 * DIAGRAM_POSTS).map(|(post, at)| (post.id, *at)).collect(),
            shift: world.node(phone_id(phone)).map(|it| it.shift).unwrap_or_default(),
            shifted_at: world
                .ledger()
                .faults_from(|it| it.injects(phone_id(phone), "clock"))
                .map(|it| it.introduced().time)
                .max(),
            is_failing: spec.expectations[phone].is_failing(world.now(), log),
            is_waiting: spec.is_waiting(phone, world),
            is_disordered: spec.is_disordered[phone],
            is_excused: store.shown.len() < spec.history.posts.len() && !log.service().failed,
        }
    }

    /// Returns the post that is misplaced or held.
    fn troubled_post(&self) -> Option<Post> {
        self.mistake.map(|it| it.answer).or(self.held)
    }

    fn shown_at(&self, post: u64) -> Option<Time> {
        self.shown.iter().find(|(id, _)| *id == post).map(|(_, at)| *at)
    }
}

impl Chat {
    pub fn new(spec: &ClocksSpec, world: &World<Phone>, log: &RequestLog) -> Chat {
        let screens: [Screen; PHONES] =
            std::array::from_fn(|phone| Screen::new(phone, spec, world, log));
        let mut posts: Vec<Written> =
            spec.history.posts.iter().rev().take(DIAGRAM_POSTS).copied().collect();
        for post in screens.iter().filter_map(Screen::troubled_post) {
            posts.extend(spec.history.find(post.id));
            if let Kind::Answer(question) = post.kind {
                posts.extend(spec.history.find(question));
            }
        }

        posts.sort_by_key(|it| it.post.id);
        posts.dedup();
        let awaits = |it: usize, post| screens[it].is_waiting && spec.expectations[it].awaits(post);
        Chat {
            missing: posts.iter().copied().find(|it| (0..PHONES).any(|to| awaits(to, it.post.id))),
            is_causal: world.config().causal,
            order: world.config().order,
            latency: world.config().latency,
            posts,
            trips: spec.history.visible_trips(world).collect(),
            screens,
        }
    }

    /// Returns when a phone last wrote or forwarded a post in the past of `focus`.
    fn last_cause(&self, focus: &Written, phone: usize) -> Time {
        let own = self.posts.iter().filter(|it| it.post.author == phone);
        let is_seen = |it: &&Written| is_within(it.past, focus.past);
        let limit = own.clone().find(|it| !is_seen(it)).unwrap_or(focus).at;
        let sent = self.trips.iter().filter(|it| (it.from, it.to) == (phone, focus.post.author));
        let read = sent.filter(|it| it.fate == Fate::Delivered && it.ends_at < focus.at.min(limit));
        own.filter(is_seen)
            .map(|it| it.at)
            .chain(read.map(|it| it.sent_at))
            .fold(Time::ZERO, Time::max)
    }

    fn written(&self, id: u64) -> Option<&Written> {
        self.posts.iter().find(|it| it.post.id == id)
    }
}

fn selected_phone(sheet: &Sheet) -> Option<usize> {
    (0..PHONES).find(|phone| sheet.selected_node() == Some(phone_id(*phone)))
}

impl Subject for Chat {
    fn draw(&self, sheet: &mut Sheet) {
        let [diagram, screens] = sheet.pick(WIDE, COMPACT, UPRIGHT);
        sheet.part(&["diagram"], diagram, |sheet| {
            diagram::Diagram::new(self, sheet, diagram).draw(sheet)
        });
        sheet.part(&["screens"], screens, |sheet| self.draw_screens(sheet, screens));
    }

    fn table(&self) -> Vec<(String, String)> {
        let describe = |row: &Row| match row {
            Row::Shown(post) => {
                tr!("{author}: {text}", author = NAMES[post.author], text = post.label())
            }
            Row::Gap(count) => trn!(*count, "{count} more post.", "{count} more posts."),
            Row::Held(post) => tr!("Not shown: {text}", text = post.label()),
            Row::Due => translate(DUE_NOTE).into(),
            Row::Counts { needs, has } => tr!("Needs {needs:?}, has {has:?}."),
        };

        let contents = |screen: &Screen| {
            if screen.rows.is_empty() {
                tr!("No posts yet").into()
            } else {
                join_sentences(&screen.rows.iter().map(describe).collect::<Vec<_>>())
            }
        };

        (0..PHONES)
            .map(|phone| (LAB.node_name(phone_id(phone)), contents(&self.screens[phone])))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use faultline_picture::MarkShape;
    use faultline_play::Session;

    use faultline_testkit::drawn::Drawn;

    use super::{Chat, Row};
    use crate::spec::history::Fate;

    /// Returns where a text begins, as a share of the time axis.
    fn position(drawn: &Drawn, words: &str) -> f64 {
        let left = |words: &str| {
            let mut marks = drawn.marks().iter();
            let mark =
                marks.find(|it| matches!(&it.ink, MarkShape::Text { text, .. } if text == words));
            mark.unwrap().area().left
        };
        left(words) / left("time")
    }

    #[test]
    fn post_needs_no_cause_after_causal_delivery_is_switched_off() {
        let held = "lab clocks talk_ms=0 causal=on; 500ms cut n1 n3; 1s command n1 ask";
        let rows = |end: &str| {
            Drawn::after(&format!("{held}; {end} stop")).subject::<Chat>().screens[2].rows.clone()
        };
        assert!(matches!(rows("2900ms")[..], [Row::Held(_), Row::Counts { .. }]));
        assert!(matches!(rows("2600ms set causal off; 2900ms")[..], [Row::Held(_), Row::Due]));
        assert!(matches!(rows("2600ms set causal off; 4010ms")[..], [Row::Shown(_)]));
    }

    #[test]
    fn the_count_agrees_with_the_screens_between_steps() {
        let script =
            "lab clocks seed=654\n1575ms slow n3 200ms\n4472ms partition n3 | n1 n2\n9877ms stop";
        let mut session = Session::play_script(&script.parse().unwrap()).unwrap();
        session.follow_script(10_000);
        assert_eq!(session.run().user_count().waiting, 0);
        faultline_testkit::moments::assert_always(&crate::LAB, |drawn, count| {
            let screens = drawn.subject::<Chat>().screens.iter();
            count.waiting as usize <= screens.filter(|it| it.is_waiting && !it.is_failing).count()
        });
    }

    #[test]
    fn a_post_never_travels_on_a_cut_link() {
        let at = |end| {
            Drawn::after(&format!("lab clocks talk_ms=0; 1s cut n1 n3; 1s command n1 say; {end}"))
        };
        assert!(at("1200ms stop").subject::<Chat>().trips.iter().any(|it| it.fate == Fate::Lost));
        assert!(at("1450ms stop").subject::<Chat>().screens[2].is_waiting);
    }

    #[test]
    fn a_clock_is_not_set_back_in_the_future() {
        let drawn = Drawn::after(
            "lab clocks seed=6727; 1421ms crash n1; 3556ms fault n2 clock -2s; 3779ms restart n1; 4161ms stop",
        );
        assert!(position(&drawn, "Ben's clock: set back 2 s") < 0.6);
    }

    #[test]
    fn the_note_marks_when_a_clock_was_set() {
        let drawn = Drawn::after("lab clocks seed=1295; 3611ms fault n2 clock -2s; 6s stop");
        assert!(position(&drawn, "Ben's clock: set back 2 s") < 0.5);
    }

    #[test]
    fn the_note_marks_a_pause_at_the_end_of_a_slow_trip() {
        let drawn = Drawn::after(
            "lab clocks seed=9222; 2957ms link n1 n3 latency=2s; 4318ms pause n3; 8037ms stop",
        );
        assert!(position(&drawn, "The receiver is paused") > 0.7);
    }

    #[test]
    fn a_forwarded_question_is_in_the_past_of_its_answer() {
        let drawn = Drawn::after("lab clocks seed=3378; 1991ms cut n1 n2; 6s stop");
        let chat = drawn.subject::<Chat>();
        let answer = chat.posts.last().unwrap();
        assert_eq!([0, 2].map(|it| chat.last_cause(answer, it).0), [3_500_000, 4_400_000]);
    }

    #[test]
    fn a_screen_with_a_free_row_counts_the_posts_that_it_omits() {
        let drawn = Drawn::after("lab clocks seed=2088; 2388ms command n1 ask; 6352ms stop");
        let rows = &drawn.subject::<Chat>().screens[1].rows;
        assert!(matches!(rows[..], [Row::Gap(_), Row::Shown(_), Row::Shown(_)]));
    }

    #[test]
    fn only_posts_on_both_screens_can_be_in_another_order() {
        let differences = |end| {
            let drawn = Drawn::after(&format!(
                "lab clocks seed=1 talk_ms=0; 1s command n1 say; 1100ms command n3 say; {end} stop"
            ));
            let screens = &drawn.subject::<Chat>().screens;
            screens.each_ref().map(|it| it.has_other_order(&screens[0]))
        };
        assert_eq!(differences("1200ms"), [false; 3]);
        assert_eq!(differences("2s"), [false, false, true]);
    }
}
