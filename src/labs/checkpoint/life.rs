//! What became of the worker's time: saved, lost, or spent on saving. Known to the spec alone.

use faultline_sim::Time;

use super::worker::Process;

/// At most so many stretches are kept; the oldest go.
const KEPT: usize = 60;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum What {
    /// Work of which no checkpoint knows yet.
    Work,
    Saved,
    /// It has to be done again.
    Lost,
    /// It was writing a checkpoint.
    Saving,
    /// There was no process.
    Down,
}

/// A stretch of time with one fate.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stretch {
    pub from: Time,
    pub until: Time,
    pub what: What,
    /// How many pieces were done when it began, and when it ended.
    done: (u64, u64),
}

#[derive(Clone, Debug, Default)]
pub struct Life(Vec<Stretch>);

impl Life {
    /// The stretches so far, the last one up to now.
    pub fn stretches(&self, now: Time) -> impl Iterator<Item = Stretch> + '_ {
        let last = self.0.len().saturating_sub(1);
        let up_to_now = move |(place, it): (usize, &Stretch)| {
            if place == last { Stretch { until: now, ..*it } } else { *it }
        };
        self.0.iter().enumerate().map(up_to_now)
    }

    /// Whether it was writing a checkpoint when it ended the last time.
    pub fn died_saving(&self) -> bool {
        let down = self.0.iter().rposition(|it| it.what == What::Down);
        down.and_then(|place| self.0.get(place.checked_sub(1)?))
            .is_some_and(|it| it.what == What::Saving)
    }

    /// The worker has done something. `restored` is how many pieces it goes on from, if it has just begun again, and
    /// `saved` how many a finished checkpoint has.
    pub fn observe(
        &mut self,
        now: Time,
        process: Option<Process>,
        restored: Option<u64>,
        saved: u64,
    ) {
        let (what, done) = match process {
            None => (What::Down, self.0.last().map_or(0, |last| last.done.1)),
            Some(process) if process.writing.is_some() => (What::Saving, process.done),
            Some(process) => (What::Work, process.done),
        };
        if let Some((last, before)) = self.0.split_last_mut() {
            for stretch in
                before.iter_mut().filter(|it| it.what == What::Work && it.done.1 <= saved)
            {
                stretch.what = What::Saved;
            }
            last.until = now;
            if last.what == what && restored.is_none() {
                last.done.1 = done;
                return;
            }
        }
        if let Some(restored) = restored {
            self.lose_after(restored);
        }
        self.0.push(Stretch { from: now, until: now, what, done: (done, done) });
        if self.0.len() > KEPT {
            self.0.remove(0);
        }
    }

    /// The worker goes on after this piece: what it did later is lost.
    fn lose_after(&mut self, piece: u64) {
        let is_work = |it: &&mut Stretch| matches!(it.what, What::Work | What::Saved);
        for stretch in self.0.iter_mut().filter(is_work) {
            if stretch.done.1 > piece {
                stretch.what = What::Lost;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(seconds: u64, done: u64) -> (Time, Option<Process>) {
        (Time(seconds * 1_000_000), Some(Process { done, ..Process::default() }))
    }

    #[test]
    fn work_after_the_last_checkpoint_is_lost_and_the_rest_is_saved() {
        let mut life = Life::default();
        let (now, process) = at(0, 0);
        life.observe(now, process, Some(0), 0);
        let (now, process) = at(5, 5);
        life.observe(now, process, None, 0);
        life.observe(Time(6_000_000), None, None, 0);
        let (now, process) = at(7, 0);
        life.observe(now, process, Some(0), 0);
        let whats: Vec<What> = life.stretches(Time(8_000_000)).map(|it| it.what).collect();
        assert_eq!(whats, [What::Lost, What::Down, What::Work]);
        let (now, process) = at(9, 2);
        life.observe(now, process, None, 0);
        life.observe(Time(10_000_000), None, None, 2);
        life.observe(Time(11_000_000), at(11, 2).1, Some(2), 2);
        let (now, process) = at(12, 3);
        life.observe(now, process, None, 2);
        let whats: Vec<What> = life.stretches(Time(12_000_000)).map(|it| it.what).collect();
        assert_eq!(whats, [What::Lost, What::Down, What::Saved, What::Down, What::Work]);
    }
}
