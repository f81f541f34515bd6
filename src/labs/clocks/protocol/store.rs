//! A phone's saved posts and logical clocks.

use faultline_sim::SharedVec;

use super::config::Config;
use super::post::{PHONES, Post, Vector};

/// Maximum number of posts in the reply to one `HAVE`.
const REPAIR_POSTS_MAX: usize = 32;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Store {
    pub lamport: u32,
    pub vector: Vector,
    /// The posts on the screen, in the order in which they were shown.
    pub shown: SharedVec<Post>,
    pub held: Vec<Post>,
    /// Number of consecutive posts that are stored for each author.
    pub have: Vector,
    /// The shown and held posts of each author, sorted by number.
    by_author: [SharedVec<Post>; PHONES],
}

impl Store {
    /// Stores a post. Returns false if it is a duplicate.
    pub fn insert(&mut self, post: Post) -> bool {
        let posts = &mut self.by_author[post.author];
        let have = &mut self.have[post.author];
        let index = posts.partition_point(|it| it.number < post.number);
        if posts.get(index).is_some_and(|it| it.number == post.number) {
            return false;
        }

        posts.insert(index, post);
        while posts.get(*have as usize).is_some_and(|it| it.number == *have + 1) {
            *have += 1;
        }
        true
    }

    pub fn next_number(&self, author: usize) -> u32 {
        self.by_author[author].last().map_or(1, |post| post.number + 1)
    }

    /// Returns the number of consecutive posts that have been shown for each author.
    pub fn shown_counts(&self) -> Vector {
        let mut counts = self.have;
        for post in &self.held {
            counts[post.author] = counts[post.author].min(post.number - 1);
        }
        counts
    }

    /// Returns the oldest posts beyond a peer's counts, causes first.
    pub fn posts_beyond(&self, counts: Vector) -> Vec<Post> {
        let mut missing: Vec<Post> = Vec::new();
        for (posts, count) in self.by_author.iter().zip(counts) {
            let first = posts.partition_point(|post| post.number <= count);
            missing.extend(posts.range(first..posts.len()).take(REPAIR_POSTS_MAX));
        }
        missing.sort_by_key(|post| post.lamport);
        missing.truncate(REPAIR_POSTS_MAX);
        missing
    }

    /// Returns the last `count` posts that were shown, from the top of the screen to the bottom.
    pub fn screen(&self, config: &Config, count: usize) -> Vec<&Post> {
        let mut arrivals: Vec<usize> =
            (self.shown.len().saturating_sub(count)..self.shown.len()).collect();
        arrivals.sort_by_key(|it| self.shown[*it].sort_key(*it, config.order, config.flaw));
        arrivals.into_iter().map(|arrival| &self.shown[arrival]).collect()
    }
}
