//! Assigns the lessons, challenges and outages to the weeks of a term.

use faultline_kit::Listing;
use faultline_kit::catalogue::{self, Listed};

use super::{challenges_of, lessons_of, weeks};

/// One week of a term.
#[derive(Clone, Debug)]
pub struct Week {
    /// The labs that the week introduces.
    pub labs: &'static [Listing],
    /// The lessons for the class.
    pub lessons: Vec<&'static Listed>,
    /// The challenges and outages to do at home.
    pub homework: Vec<&'static Listed>,
}

impl Week {
    /// Returns the week's lessons, followed by its homework.
    pub fn tasks(&self) -> impl Iterator<Item = &'static Listed> {
        self.lessons.iter().chain(&self.homework).copied()
    }
}

/// Returns the schedule of a term with `count` [weeks](weeks()).
///
/// A task belongs to the week of its lab, except for the first programming assignments. The outages draw on many labs,
/// so they are spread over the last third of the term.
pub fn schedule(count: usize) -> Vec<Week> {
    let week = |labs: &'static [Listing]| Week {
        labs,
        lessons: labs.iter().flat_map(|lab| lessons_of(lab.id)).collect(),
        homework: labs.iter().flat_map(|lab| challenges_of(lab.id)).collect(),
    };

    let mut term: Vec<Week> = weeks(count).into_iter().map(week).collect();
    let outages = catalogue::outages();
    let first = term.len() * 2 / 3;
    for (index, outage) in outages.iter().enumerate() {
        let week = first + index * (term.len() - first) / outages.len();
        term[week].homework.push(&outage.exercise);
    }

    begin_programming_gently(&mut term);
    term
}

/// Makes programming begin with one of the shortest assignments, in the same week as the lesson that introduces the
/// editor. Each assignment that would come before it moves to the later week with the least homework.
fn begin_programming_gently(term: &mut [Week]) {
    let assignments = term.iter().enumerate().flat_map(|(index, week)| {
        week.homework.iter().filter(|task| is_assignment(task)).map(move |task| (index, *task))
    });
    let Some((start, first)) = assignments.min_by_key(|(_, task)| task.minutes) else { return };

    let (mut introductions, mut postponed): (Vec<&Listed>, Vec<&Listed>) = Default::default();
    for (index, week) in term.iter_mut().enumerate() {
        if index > start {
            introductions.extend(week.lessons.extract_if(.., |task| task.lab == first.lab));
        } else {
            postponed.extend(
                week.homework
                    .extract_if(.., |task| is_assignment(task) && task.minutes > first.minutes),
            );
        }
    }

    term[start].lessons.extend(introductions);
    let later = (start + 1).min(term.len() - 1);
    for task in postponed {
        let minutes = |week: &&mut Week| week.homework.iter().map(|it| it.minutes).sum::<u64>();
        if let Some(week) = term[later..].iter_mut().min_by_key(minutes) {
            week.homework.push(task);
        }
    }
}

/// Returns whether a task is a programming assignment, which the course lists under the lab of its topic.
fn is_assignment(task: &Listed) -> bool {
    task.lab != task.topic
}
